"""Lets the travel diaries be seen as a real network sees phones, and scores the program as score.py does.

    python score_replay.py QUORATE DIARIES/nhts2022.csv.gz [--radio hangzhou.csv] [--times EVENTS.csv --offset 8]

--radio: the masts are the real ones. Each place moves to the nearest GPS fix, and is served by the masts that really
served fixes within 100 m of it. --stretch 3 enlarges that network, which is then no longer a measurement.
--times: each person has the times of a real phone's week (columns person, time), wherever they are then.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Iterator
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory

import diaries
import numpy as np
import pandas as pd
import score
from diaries import Array
from scipy.spatial import cKDTree

LIVES, EVENTS, WEEK = diaries.lives, diaries.events, 7 * 86_400


def real_radio(options: Namespace) -> Callable[[Array, float], Array]:
    """Replaces the masts and the places; returns a function from points to serving masts."""
    rows, rng = pd.read_csv(options.radio), np.random.default_rng(1)

    def metres(lat: Array, lon: Array) -> Array:
        return options.stretch * ((lon - rows.LNG.median()) * 96_020 + 1j * (lat - rows.LAT.median()) * 111_195).values

    fixes, (masts, mast) = (
        metres(rows.LAT, rows.LNG),
        np.unique(metres(rows.CELLLAT, rows.CELLLNG), return_inverse=True),
    )
    tree = cKDTree(diaries.plane(fixes))

    def nearest(points: Array) -> Array:
        return tree.query(diaries.plane(points))[1]

    away, around = tree.query(diaries.plane(fixes), 30)
    close = (away <= 100 * options.stretch).sum(axis=1)

    def lives(options: Namespace) -> tuple[pd.DataFrame, pd.DataFrame]:
        people, stops = LIVES(options)
        shift = rng.choice(fixes[abs(fixes) < 15e3], len(people)) - people.home.values
        people["home"], people["work"] = (fixes[nearest(people[it].values + shift)] for it in ("home", "work"))
        people["commutes"] &= abs(people.home - people.work) >= 500
        return people, stops.assign(point=fixes[nearest(stops.point.values + shift[stops.person])])

    def served(points: Array, _: float) -> Array:
        at = nearest(points)
        return mast[around[at, rng.integers(close[at])]]

    diaries.network, diaries.lives = lambda options: masts, lives
    return served


def real_times(options: Namespace, count: int) -> Iterator[tuple[Array, Array]]:
    """Yields each day's (person, second), from the weeks in which the source has events on all days."""
    rows = pd.read_csv(options.times)
    rows["week"], rows["second"] = np.divmod(rows.time + int(3600 * options.offset) - 4 * 86_400, WEEK)
    rows = rows[(rows.second // 86_400).groupby(rows.week).transform("nunique") == 7]
    weeks = [np.unique(it) for _, it in rows.groupby(["person", "week"]).second]
    own = [weeks[it % len(weeks)] for it in range(count)]
    person, second = np.repeat(np.arange(count), list(map(len, own))), np.concatenate(own)
    print(f"{len(weeks)} real weeks, {len(person) / count / 7:.1f} events a day")
    for day in range(options.days):
        today = second // 86_400 == day % 7
        yield person[today], second[today] % 86_400


def replace(options: Namespace) -> None:
    if options.even:
        sys.exit("--even needs the events of diaries.py, and this script replaces them. Leave it out.")
    real, rng = real_radio(options) if options.radio else None, np.random.default_rng(2)

    def events(
        people: pd.DataFrame, stops: pd.DataFrame, masts: Array, options: Namespace
    ) -> Iterator[tuple[Array, Array, Array]]:
        tree, point = cKDTree(diaries.plane(masts)), stops.point.values

        def error(points: Array, reach: float) -> Array:
            return np.hypot(200, reach * diaries.spacing(points, options)) * diaries.scatter(rng, len(points))

        served = real or (lambda points, reach: tree.query(diaries.plane(points + error(points, reach)))[1])
        _, first, place = np.unique(point + 1e6 * stops.person.values, return_index=True, return_inverse=True)
        usual = np.column_stack([served(point[first], it) for it in (0.15, 0.5, 0.5, 0.5, 1.5)])
        days = real_times(options, len(people)) if options.times else EVENTS(people, stops, masts, options)
        for day, (person, second, *_) in enumerate(days):
            at, done = diaries.whereabouts(stops, person, day * diaries.DAY + second / 60)
            mast, moves = usual[place[at], rng.choice(5, len(at), p=diaries.SERVING)], done > 0
            mast[moves] = served((point[at] * (1 - done) + np.roll(point, -1)[at] * done)[moves], 0.4)
            yield person, second, mast

    diaries.events = events


def ranges(program: Path, folder: Path, truth: pd.Series) -> None:
    """Prints in how many published cells the range holds the truth, and the first cells in which it does not."""

    def ask(*words: str | Path) -> pd.DataFrame:
        command = [program, "--config", folder / "data/quorate.toml", "query", "--csv", "--ranges", *words]
        done = subprocess.run(
            command,
            env=os.environ | {"XDG_STATE_HOME": str(folder / "state")},
            capture_output=True,
            text=True,
            check=False,
        )
        return sys.exit(done.stderr) if done.returncode else pd.read_csv(StringIO(done.stdout)).dropna(subset="n")

    for table in "distance", "daypart", "flow":
        keys = score.QUESTIONS[table][0]
        rows = ask(f"SELECT {', '.join(keys)}, COUNT(*) AS n FROM trip GROUP BY {', '.join(keys)}")
        rows["true"] = truth[table].reindex([">".join(it) for it in rows[keys].values], fill_value=0).values
        wrong = rows[(rows.true < rows.n_lo) | (rows.true > rows.n_hi)]
        print(f"ranges by {table}: {len(rows) - len(wrong)} of {len(rows)} hold", *wrong.head(3).values.tolist())
    homes = (
        ask("--within", "50", "SELECT home_lad, COUNT(*) AS n FROM routine GROUP BY home_lad").set_index("home_lad").n
    )
    true = (
        pd.read_csv(folder / "raw/customers.csv")
        .postcode.map(diaries.zones().set_index("id").lad)
        .value_counts()
        .reindex(homes.index)
    )
    print(f"homes by authority: error {abs(homes - true).sum() / true.sum():.2f}")


def arguments(*paths: str) -> ArgumentParser:
    parser = diaries.arguments(__doc__, *paths)
    parser.add_argument("--radio", type=Path)
    parser.add_argument("--stretch", type=float, default=1)
    parser.add_argument("--times", type=Path)
    parser.add_argument("--offset", type=float, default=0, help="hours from UTC to the local time of --times")
    return parser


if __name__ == "__main__":
    options = arguments("quorate", "diaries").parse_args()
    replace(options)
    with TemporaryDirectory() as name:
        truth = diaries.write(Path(name), options)
        print(
            score.compare(score.published(options.quorate, Path(name)), truth).to_string(
                na_rep="hidden", float_format="{:.2f}".format
            )
        )
        ranges(options.quorate, Path(name), truth)
