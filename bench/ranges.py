"""Holds figures of place, and their ranges, against real travel diaries (docs/place-accuracy.md).

    python ranges.py QUORATE DIARIES [WORLD ...]

DIARIES is a folder with nhts2022.csv.gz (README.md). A WORLD is the options of diaries/diaries.py
in quotes; without any, eight varied ones are made. Needs numpy, pandas, pyarrow and scipy.
"""

import importlib
import os
import re
import subprocess
import sys
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import numpy as np
import pandas as pd

WORLDS = [
    "--events 12 --seed 12",
    "--events 12 --seed 13 --coupled --burst 3",
    "--events 24 --seed 14 --spacing 1.5 --days 7",
    "--events 24 --seed 15 --pingpong 1.5 --coupled",
    "--events 48 --seed 16 --burst 4 --spacing 0.7",
    "--events 48 --seed 17 --coupled --habits 3",
    "--events 100 --seed 18 --people 5000 --pingpong 0.7",
    "--events 200 --seed 19 --people 4000 --coupled",
]
PEOPLE = "COUNT(DISTINCT subscriber_id)"
# The columns of a cell, the measure and the rows.
QUESTIONS = {
    "trips by distance": ("distance_band", "COUNT(*)", "trip"),
    "trips by origin and daypart": ("from_lad, daypart", "COUNT(*)", "trip"),
    "trips by pair": ("from_lad, to_lad", "COUNT(*)", "trip"),
    "people by pair": ("from_lad, to_lad", PEOPLE, "trip"),
    "stays by length": ("dwell", "COUNT(*)", "stay"),
    "stays by district": ("district", "COUNT(*)", "stay"),
    "minutes by district": ("district", "SUM(minutes)", "stay"),
    "people by district": ("district, segment", PEOPLE, "stay"),
    "commuting": ("home_lad, work_lad", PEOPLE, "routine"),
}
# A cell is large from this many people, and from this many rows.
LARGE = {"people": 120, "rows": 2000}


def truths(diaries: Any, options: Any) -> dict[str, Any]:
    """The true cells of each table."""
    people, stops = diaries.lives(options)
    stays = stops[stops.end - stops.start >= 14.99]
    trips, visits = diaries.trips_of(stays), diaries.visits_of(stays)
    trips = trips.assign(
        origin=trips.origin.map("L{:04}".format),
        destination=trips.destination.map("L{:04}".format),
        daypart=np.array(list(diaries.DAYPARTS))[trips.daypart],
        distance=np.array(list(diaries.DISTANCES))[trips.distance],
    )
    home, work = (diaries.zone(people[it].values, "D")[visits.person] for it in ("home", "work"))
    is_work = (visits.district == work) & people.commutes.values[visits.person]
    visits = visits.assign(
        segment=np.select([visits.district == home, is_work], ["resident", "worker"], "visitor"),
        district=visits.district.map("D{:04}".format),
        dwell=np.array(list(diaries.DWELL))[visits.dwell],
    )
    commuters = people[people.commutes]
    ends = {it: [f"L{own:04}" for own in diaries.zone(commuters[it].values, "L")] for it in ("home", "work")}
    return {
        "trips by distance": trips.groupby("distance").size(),
        "trips by origin and daypart": trips.groupby(["origin", "daypart"]).size(),
        "trips by pair": trips.groupby(["origin", "destination"]).size(),
        "people by pair": trips.groupby(["origin", "destination"]).person.nunique(),
        "stays by length": visits.groupby("dwell").size(),
        "stays by district": visits.groupby("district").size(),
        "minutes by district": visits.groupby("district").minutes.sum(),
        "people by district": visits.groupby(["district", "segment"]).person.nunique(),
        "commuting": pd.DataFrame(ends).value_counts(),
    }


def cells(program: Path, diaries: Any, score: Any, options: Any) -> pd.DataFrame:
    """The published large cells of one world, each with its truth."""
    with TemporaryDirectory() as name:
        folder = Path(name)
        data, present = folder / "data", diaries.write(folder, options)["present"]

        def quorate(*words: object) -> str:
            command = [str(it) for it in (program.resolve(), "--config", data / "quorate.toml", *words)]
            environment = os.environ | {"XDG_STATE_HOME": str(folder / "state")}
            done = subprocess.run(command, env=environment, capture_output=True, text=True)
            return sys.exit(done.stderr) if done.returncode else done.stdout

        quorate("init", data, "--fixed-prices")
        (data / "quorate.toml").write_text(re.sub(r"(?m)^numbers = .*", "", (data / "quorate.toml").read_text()))
        (data / "policy/present_population.toml").write_text(score.PRESENT)
        (data / "policy/policy.toml").write_text(score.POLICY.replace('rho = "0.02"', 'rho = "0.018"'))
        quorate("ingest", folder / "raw")
        found = []
        for table, true in truths(diaries, options).items():
            keys, measure, view = QUESTIONS[table]
            sql = f"SELECT {keys}, {measure} AS n FROM {view} GROUP BY {keys}"
            rows = pd.read_csv(StringIO(quorate("query", "--csv", "--ranges", sql)))
            rows = rows.set_index(keys.split(", ")).rename(columns={"n_lo": "n_range_lo", "n_hi": "n_range_hi"})
            rows = rows.assign(true=true.reindex(rows.index).values, table=table)
            rows = rows[rows.true >= LARGE["people" if measure == PEOPLE else "rows"]]
            found.append(rows.assign(cell=[str(it) for it in rows.index]))
        quorate("release", "run", "present_population", "--period", f"{diaries.FIRST_DAY:%Y-%m}")
        release = next(data.glob("releases/present_population-*"))
        rows = pd.read_csv(release / "data.csv", na_values=["[c]", "[x]"]).query("day_type == 'weekday'")
        rows = rows.rename(columns=lambda it: it.replace("average_day", "n"))
        cell = (
            rows.present_in
            + " "
            + rows.daypart.map(dict(zip(diaries.DAYPARTS, map(str, diaries.INSTANTS), strict=True)))
        )
        rows = rows.filter(regex="^n($|_)").assign(cell=cell, true=cell.map(present), table="present")
        unseen = re.search(r'"unseen": ([\d.]+)', (release / "manifest.json").read_text())
        found.append(rows[rows.true >= LARGE["people"]])
    return pd.concat(found, ignore_index=True).dropna(subset="n").assign(unseen=unseen and float(unseen[1]))


def report(all: pd.DataFrame) -> None:
    """Prints found over true for each world, and how often the range holds the truth."""
    segment = all.cell.str.extract("(resident|worker|visitor)")[0].fillna("")
    all = all.assign(table=(all.table + " " + segment).str.strip(), world=pd.factorize(all.world)[0] + 1)
    sums = all.groupby(["table", "world"])[["n", "true"]].sum()
    holds = (all.n_range_lo <= all.true) & ~(all.true > all.n_range_hi)
    by_table = all.assign(holds=holds, below=all.n_range_lo / all.n, above=all.n_range_hi / all.n).groupby("table")
    summary = by_table.agg(
        cells=("holds", "size"), holds=("holds", "mean"), lo=("below", "median"), hi=("above", "median")
    )
    print(pd.concat([(sums.n / sums.true).unstack(), summary], axis=1).to_string(float_format="{:.2f}".format))
    print(f"The range holds the truth in {holds.sum()} of {len(holds)} large cells.")


def main() -> None:
    program, shared = map(Path, sys.argv[1:3])
    sys.path.insert(0, str(Path(__file__).with_name("diaries")))
    diaries, score = (importlib.import_module(it) for it in ("diaries", "score"))
    found = []
    for world in sys.argv[3:] or WORLDS:
        options = diaries.arguments("", "diaries").parse_args([str(shared / "nhts2022.csv.gz"), *world.split()])
        found.append(cells(program, diaries, score, options).assign(world=world))
    report(pd.concat(found, ignore_index=True))


if __name__ == "__main__":
    main()
