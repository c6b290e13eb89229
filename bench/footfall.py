"""Holds footfall, different visitors, commuters and attendance against the truth (docs/footfall.md).

    python footfall.py QUORATE [--diaries DIARIES] [--events 12] [--people 8000] [--default-budget]

The people are the simulator's, or live the travel diaries of the folder DIARIES (see ranges.py);
further options go to their generator. Each figure is the sum of the published cells over their true sum.
Needs numpy, pandas, pyarrow and scipy.
"""

import argparse
import importlib
import json
import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import numpy as np
import pandas as pd

MATCH_DAY, ORDINARY_DAY = "2026-11-04", "2026-11-03"
MATCH_MINUTES = (2 * 1440 + 19 * 60, 2 * 1440 + 22 * 60)
LARGEST_BUDGET = """
floor = 50
dpia = "generated people"
caps = { rho = "0.5", delta = "1e-8" }
reserve = { rho = "0.2", delta = "5e-9" }
questions = { rho = "0.0005", delta = "1e-12", within_at_least = 20 }
products = { footfall = "footfall.toml", commuting = "commuting.toml" }
"""


@dataclass
class Truth:
    """Non-residents by district, commuters by pair of authorities, and the match."""

    person_days: Any
    visitors: Any
    commuters: Any
    venue: list[str]
    attendance: int


class World:
    """The raw files of some days, and their truth."""

    def __init__(self, folder: Path, days: int, events: int, has_match: bool = False) -> None:
        self.folder, self.days, self.events, self.has_match = folder, days, events, has_match
        self.data = folder / "data"
        self.truth = self.live_diaries() if OPTIONS.diaries else self.simulate()

    def quorate(self, *words: object) -> str:
        command = map(str, [OPTIONS.quorate.resolve(), "--config", self.data / "quorate.toml", *words])
        state = {"XDG_STATE_HOME": str(self.folder / "state")}
        done = subprocess.run(list(command), env=os.environ | state, capture_output=True, text=True, check=False)
        return sys.exit(done.stderr) if done.returncode else done.stdout

    def simulate(self) -> Truth:
        # The file of true commuters has shift workers too, so their week is of a world without any.
        people = "--rate night_shift=0" if self.days == 7 else "--varied"
        words = f"--origin {OPTIONS.area} --first-day 2026-11-02 --days {self.days} --events {self.events}"
        words += " --pages 0 --idle 0"
        words += f" --subscribers {OPTIONS.people} {people} --rate stadium={20 if self.has_match else 1}"
        self.quorate("simulate", "--dir", self.folder, *words.split(), *FURTHER)
        visits, commutes, present = (
            pd.read_csv(self.folder / f"truth/{name}.csv") for name in ("visit_days", "commutes", "adults_present")
        )
        visits, evening = visits[visits.days > 0], present[present.hour == 20].set_index(["day", "district"]).customers
        gain = evening[3] - evening[2]
        return Truth(
            (visits.days * visits.people).groupby(visits.district).sum(),
            visits.groupby("district").people.sum(),
            commutes.set_index(["home_lad", "work_lad"]).people,
            *self.venue_of(gain),
        )

    def venue_of(self, gain: Any) -> tuple[list[str], int]:
        """The districts that the program counts around the match's busiest cell, and what its own truly gains."""
        if not self.has_match:
            return [], 0
        rows = self.match_day()
        cell = (
            pd.read_csv(self.folder / "raw/cells.csv")
            .set_index("cell_id")
            .loc[rows[during_match(rows)].cell_id.mode()[0]]
        )
        self.load("venue")
        venue = self.event("--at", f"{cell.latitude},{cell.longitude}", "--within", 5000)["districts"]
        return venue, int(gain.max())

    def live_diaries(self) -> Truth:
        diaries: Any = importlib.reload(importlib.import_module("diaries"))
        words = f"--days {self.days} --events {self.events} --people {OPTIONS.people}".split()
        options = diaries.arguments("", "diaries").parse_args(
            [str(OPTIONS.diaries / "nhts2022.csv.gz"), *words, *FURTHER]
        )
        people, stops = diaries.lives(options)
        if self.has_match:
            stops = with_match(stops, 7500 + 2500j)
        diaries.lives = lambda _: (people, stops)
        commuters = diaries.write(self.folder, options)["commuting"]
        commuters.index = commuters.index.str.split(">", expand=True)
        stays = stops[stops.end - stops.start >= 14.99].assign(district=lambda it: diaries.zone(it.point.values, "D"))
        away = stays[stays.district != diaries.zone(people.home.values, "D")[stays.person]]
        dates = [range(int(start // 1440), int(np.ceil(end / 1440))) for start, end in away[["start", "end"]].values]
        visits = away.assign(day=dates, district=away.district.map("D{:04}".format)).explode("day")
        visits = visits.drop_duplicates(["person", "district", "day"]).groupby("district").person
        there, middle = stays[stays.district == 706], np.mean(MATCH_MINUTES)
        crowd, usual = (((there.start < minute) & (there.end > minute)).sum() for minute in (middle, middle - 1440))
        return Truth(visits.size(), visits.nunique(), commuters, ["D0706"], crowd - usual)

    def load(self, name: str = "data") -> None:
        self.data = self.folder / name
        self.quorate("init", self.data)
        settings, policy = self.data / "quorate.toml", self.data / "policy/policy.toml"
        if OPTIONS.diaries:
            settings.write_text(re.sub(r"(?m)^numbers = .*", "", settings.read_text()))
        if not OPTIONS.default_budget:
            policy.write_text(LARGEST_BUDGET)
        self.quorate("ingest", self.folder / "raw")
        if OPTIONS.default_budget and not self.has_match:
            self.release("residents")

    def release(self, product: str) -> Any:
        self.quorate("release", "run", product, "--period", "2026-11", "--partial")
        return pd.read_csv(
            next(self.data.glob(f"releases/{product}-*/data.csv")), na_values=["[c]", "[x]"], low_memory=False
        )

    def event(self, *words: object) -> Any:
        days = ["--day", MATCH_DAY, "--ordinary-day", ORDINARY_DAY]
        return json.loads(self.quorate("--json", "event", "--hours", "19-22", *days, *words))

    def match_day(self) -> Any:
        return pd.read_parquet(self.folder / f"raw/events/{MATCH_DAY}.parquet")


def during_match(rows: Any) -> Any:
    return (rows.event_time // 3_600_000 % 24).between(19, 21)


def with_match(stops: Any, venue: complex) -> Any:
    """Two in five are at the venue from 15 minutes before the match until 10 after it, and travel 30 each way."""
    start, end, is_fan = MATCH_MINUTES[0] - 15, MATCH_MINUTES[1] + 10, stops.person % 5 < 2
    own = stops[is_fan]
    rest = pd.concat([own.assign(end=own.end.clip(upper=start - 30)), own.assign(start=own.start.clip(lower=end + 30))])
    match = pd.DataFrame({"person": own.person.unique(), "start": start, "end": end, "point": venue})
    return pd.concat([stops[~is_fan], rest[rest.start < rest.end], match]).sort_values(
        ["person", "start"], ignore_index=True
    )


def tell(name: str, found: Any, true: Any) -> None:
    found = found.dropna()
    shown = true.reindex(found.index).sum()
    ratio = f"{found.sum() / shown:.2f}" if shown else "hidden"
    print(f"{name}: {ratio} in {len(found)} cells with {shown / true.sum():.0%} of all", flush=True)


def footfall(root: Path) -> None:
    month = World(root / "month", 28, OPTIONS.events)
    month.load()
    districts = month.release("footfall").query("level == 'district'").set_index("present_in")
    tell("footfall of a month", 28 * districts.average_day, month.truth.person_days)
    tell("different visitors of a month", districts.rows, month.truth.visitors)


def commuters(root: Path) -> None:
    week = World(root / "week", 7, OPTIONS.events)
    week.load()
    pairs = week.release("commuting").query("level == 'home_work'").set_index(["night_home_lad", "workplace_lad"])
    tell("commuters of a week", pairs.rows, week.truth.commuters)
    # Few pairs of a small world are published. A question counts all who were seen; they weigh as in those pairs.
    places = ", ".join(f"'{code}'" for code in week.truth.commuters.index.unique(1))
    sql = f"SELECT COUNT(*) AS people FROM routine WHERE work_lad IN ({places})"
    seen = json.loads(week.quorate("--json", "query", "--within", 50, sql))["rows"][0]["people"]
    if pairs.rows.isna().all():
        return
    weight = pairs.rows.sum() / pairs.people[pairs.rows.notna()].sum()
    print(f"all commuters of a week: {seen * weight / week.truth.commuters.sum():.2f}", flush=True)


def attendance(root: Path) -> None:
    match, busy = (World(root / f"match{times}", 3, times * OPTIONS.events, has_match=True) for times in (1, 2))
    for name in "attendance", "attendance with busy phones":
        match.load(name)
        within = 100 if OPTIONS.default_budget else 20
        found = match.event("--districts", ",".join(match.truth.venue), "--within", within)["attendance"]
        ratios = np.round(np.array(found) / match.truth.attendance, 2) if found else "hidden"
        print(f"{name}, with its range: {ratios} of {match.truth.attendance}", flush=True)
        # The cells of the crowd serve many times their usual share. All their phones become twice as busy.
        usual, double = match.match_day(), busy.match_day()
        is_crowded = during_match(usual).groupby(usual.cell_id).mean() > 0.4
        in_usual, in_double = (
            during_match(it) & it.cell_id.isin(is_crowded.index[is_crowded]) for it in (usual, double)
        )
        rows = pd.concat([usual[~in_usual], double[in_double]]).astype({"event_time": "Int64"})
        rows.to_parquet(match.folder / f"raw/events/{MATCH_DAY}.parquet", index=False)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("quorate", type=Path)
    parser.add_argument("--diaries", type=Path)
    parser.add_argument("--events", type=int, default=12)
    parser.add_argument("--people", type=int, default=8000)
    parser.add_argument("--area", default="SG", help="the simulator's postcode area")
    parser.add_argument("--default-budget", action="store_true")
    parts = {part.__name__: part for part in (footfall, commuters, attendance)}
    parser.add_argument("--only", choices=parts, nargs="+", default=parts)
    parser.add_argument("--keep", type=Path, help="work in this new folder, and leave it")
    OPTIONS, FURTHER = parser.parse_known_args()
    sys.path.insert(0, str(Path(__file__).with_name("diaries")))
    with TemporaryDirectory() as folder_name:
        for chosen in OPTIONS.only:
            parts[chosen](OPTIONS.keep or Path(folder_name))
