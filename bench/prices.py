"""What default questions pay, beside the least that their results needed (docs/default-accuracy.md).

    python prices.py QUORATE --real FOLDER       # FOLDER has msweb_visits.csv.gz and msweb_vroots.csv
    python prices.py QUORATE --simulated SIMS

Each seeded question is asked by default, after the catalogue is released if it can be. Its *error* is the half-width,
as a share, within which the numbers of nine tenths of its published people are. What it *needed* is found by bisection
in a copy whose policy has one fixed price: the least price at which the same groups have that error, or 10 % if that
is more. Steps are a factor of √2.
"""

import csv
import gzip
import json
import math
import os
import random
import re
import shutil
import subprocess
from argparse import ArgumentParser, Namespace
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from typing import Any

RESERVE, FULL_PRICE, FULL_DELTA, AIM = 0.0045, 0.0005, 1e-12, 0.1
PEOPLE = "COUNT(DISTINCT subscriber_id)"
Row = dict[str, Any]


class Operator:
    """A data folder with its keys, which can be put back as it was after its releases."""

    def __init__(self, program: Path, scratch: Path) -> None:
        self.program, self.live, self.kept = program.resolve(), scratch / "live", scratch / "kept"
        self.live.mkdir()
        self.policy = self.live / "data/policy/policy.toml"
        self.run("init", "data").check_returncode()

    def run(self, *words: str | Path) -> subprocess.CompletedProcess[str]:
        command = [self.program, "--config", "data/quorate.toml", *words]
        environment = os.environ | {"XDG_STATE_HOME": str(self.live / "state")}
        return subprocess.run(command, cwd=self.live, env=environment, capture_output=True, text=True, check=False)

    def keep(self) -> None:
        shutil.rmtree(self.kept, ignore_errors=True)
        shutil.copytree(self.live, self.kept)

    def restore(self) -> None:
        shutil.rmtree(self.live)
        shutil.copytree(self.kept, self.live)

    def ask(self, sql: str, *flags: str) -> Row:
        return dict(json.loads(self.run("query", "--json", *flags, sql).stdout or "{}"))

    def fix_price(self, rho: float) -> None:
        text = self.policy.read_text().replace("within_percent = 10", "")
        price = f'rho = "{rho:.9f}"\ndelta = "{FULL_DELTA * rho / FULL_PRICE:.18f}"\ncells'
        self.policy.write_text(re.sub(r'rho = "[^"]*"\ndelta = "[^"]*"\ncells', price, text))


@dataclass
class World:
    """What its questions are made of: by view, the groups and the conditions."""

    views: dict[str, tuple[list[str], list[str]]]
    sums: list[str]


def load_real(operator: Operator, folder: Path) -> World:
    shutil.copy(Path(__file__).parents[1] / "examples/msweb.toml", operator.live / "data/mapping")
    shutil.copy(folder / "msweb_vroots.csv", operator.live / "data/mapping")
    operator.run("ingest", folder.resolve() / "msweb_visits.csv.gz").check_returncode()
    # Without customer records no product can be released, so this count is all that a forecast knows.
    operator.ask(f"SELECT {PEOPLE} FROM subscriber")
    with gzip.open(folder / "msweb_visits.csv.gz", "rt") as visits:
        sites = [site for site, _ in Counter(row["vroot"] for row in csv.DictReader(visits)).most_common(20)]
    conditions = [f"site = '{site}'" for site in sites]
    conditions += [f"site IN {tuple(sites[first::4])}" for first in range(4)]
    return World({"visit": (["site"], conditions)}, ["COUNT(*)"])


def load_simulated(operator: Operator, sims: str) -> World:
    size = ["--subscribers", sims, "--days", "3", "--pages", "3", "--origin", "LU", "--first-day", "2026-10-05"]
    made = operator.run("simulate", "--dir", operator.live.parent / "world", *size)
    operator.run("ingest", operator.live.parent / "world/raw").check_returncode()
    areas = made.stdout.splitlines()[0].split(" in ")[-1].split()
    operator.policy.write_text(operator.policy.read_text().replace("coverage = []", f"coverage = {areas}"))
    operator.run("release", "run", "--all", "--partial", "--period", "2026-10")
    days = ["day = '2026-10-05'", "day = '2026-10-06'"]
    views = {
        "visit": (["category", "hour", "day"], ["category = 'News'", "site = 'bbc.co.uk'", "hour >= 18", *days]),
        "stay": (["segment", "daypart", "day"], ["segment = 'visitor'", "minutes >= 60", *days]),
        "trip": (["purpose", "distance_band", "day"], ["purpose = 'home_other'", "daypart = '06-10'", *days]),
    }
    of_people = ["gender", "age_band"]
    return World({view: (keys + of_people, rest) for view, (keys, rest) in views.items()}, ["COUNT(*)", "SUM(minutes)"])


def question(rng: random.Random, world: World) -> tuple[str, str]:
    """Its kind and its SQL. Half have a group, a third are sums, and a third have a cohort."""
    view = rng.choice(list(world.views))
    keys, conditions = world.views[view]
    first, second = rng.sample(conditions, 2)
    kind, number, where = "count", PEOPLE, [first] if rng.random() < 0.7 else []
    if rng.random() < 1 / 3:
        kind, number = "sum", rng.choice(world.sums)
    if rng.random() < 1 / 3:
        negation = rng.choice(["", "NOT ", "NOT "])
        kind = "negated cohort" if negation else "cohort"
        where.append(f"subscriber_id {negation}IN (SELECT subscriber_id FROM {view} WHERE {second})")
    key = rng.choice(keys) if rng.random() < 0.5 else None
    columns = f"{key or 0} AS key, {number} AS n, {PEOPLE} + 0 AS people"
    sql = f"SELECT {columns} FROM {view} JOIN subscriber USING (subscriber_id)"
    return kind, sql + (f" WHERE {' AND '.join(where)}" if where else "") + (f" GROUP BY {key}" if key else "")


def error(rows: list[Row], people: dict[Any, int]) -> float:
    """Of the groups that have these people; a group without a number has an infinite one."""
    widths = {row["key"]: (row["n_hi"] - row["n_lo"]) / 2 / row["n"] for row in rows if row["n"]}
    missing = 0.9 * sum(people.values())
    for key in sorted(people, key=lambda key: widths.get(key, math.inf)):
        missing -= people[key]
        if missing <= 0:
            return float(widths.get(key, math.inf))
    return math.inf


def needed(operator: Operator, sql: str, people: dict[Any, int], aim: float) -> float:
    too_cheap, enough = 28, 0
    while too_cheap - enough > 1:
        middle = (too_cheap + enough) // 2
        operator.fix_price(FULL_PRICE / math.sqrt(2) ** middle)
        rows = operator.ask(sql, "--fresh").get("rows", [])
        too_cheap, enough = (too_cheap, middle) if error(rows, people) <= aim else (middle, enough)
    operator.fix_price(FULL_PRICE / math.sqrt(2) ** enough)
    return float(operator.ask(sql, "--fresh", "--dry-run")["rho"])


def score(operator: Operator, kind: str, sql: str) -> Row:
    operator.restore()
    answer = operator.ask(sql)
    paid = sum(float(it["rho"]) for it in answer.get("questions", []))
    people = {row["key"]: row["people"] for row in answer.get("rows", []) if row["people"]}
    result: dict[str, Any] = {"kind": kind, "paid": paid, "error": error(answer.get("rows", []), people)}
    if paid and result["error"] < math.inf:
        result["ratio"] = paid / needed(operator, sql, people, max(AIM, result["error"]))
    print(*(f"{name} {result[name]:.3g}" for name in ["paid", "error", "ratio"] if name in result), sql, flush=True)
    return result


def report(results: list[Row]) -> None:
    charged = [it for it in results if it["paid"]]
    print(f"{len(charged)} of {len(results)} were charged, {sum('ratio' not in it for it in charged)} without a figure")
    print(f"the dearest took {max(it['paid'] for it in charged) / RESERVE:.1%} of the reserve")
    print(f"median error {median(it['error'] for it in charged):.1%}")
    for kind in ["all", *sorted({it["kind"] for it in charged})]:
        ratios = [it["ratio"] for it in charged if "ratio" in it and kind in ("all", it["kind"])]
        if len(ratios) > 1:
            quartiles = ", ".join(f"{it:.2f}" for it in quantiles(ratios))
            print(f"{kind}: paid over needed, quartiles of {len(ratios)}: {quartiles}")


def main(options: Namespace) -> None:
    with TemporaryDirectory() as scratch:
        operator = Operator(options.quorate, Path(scratch))
        world = load_real(operator, options.real) if options.real else load_simulated(operator, options.simulated)
        operator.keep()
        rng = random.Random(options.seed)
        questions = list(dict.fromkeys(question(rng, world) for _ in range(10 * options.questions)))
        report([score(operator, kind, sql) for kind, sql in questions[: options.questions]])


if __name__ == "__main__":
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("quorate", type=Path)
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--real", type=Path)
    source.add_argument("--simulated")
    parser.add_argument("--questions", type=int, default=60)
    parser.add_argument("--seed", type=int, default=1)
    main(parser.parse_args())
