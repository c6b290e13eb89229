"""Makes the worlds on which the estimator is fitted and scored (docs/estimates.md).

    python make.py QUORATE DATA FOLDER [WORLD ...]

DATA is the folder of public data (../README.md). Each world becomes FOLDER/WORLD, with the `releases` of the default
policy and their true values in `cells.csv`; those of an earlier month are in `cells-before.csv`.
Without names, all worlds are made. They derive from other people's data:
do not commit them. Needs duckdb, numpy, pandas, pyarrow and scipy.
"""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory

import lives
import numpy as np
import pandas as pd
import truth

# The priors of the model of stays were chosen with the worlds named `fit-`; the `fresh-` ones score the measures.
WORLDS = {
    "fit-diaries-12": "diaries --events 12 --people 40000 --days 14 --seed 21",
    "fit-diaries-48": "diaries --events 48 --people 30000 --days 7 --seed 22 --coupled",
    "fit-diaries-200": "diaries --events 200 --people 14000 --days 7 --seed 25",
    "fit-real-masts-12": "diaries --events 12 --people 40000 --days 7 --seed 24 --coupled --radio diaries/hangzhou.csv",
    "fit-leeds-12": "leeds --events 12 --people 100000 --days 7 --seed 23",
    "fit-leeds-48": "leeds --events 48 --people 60000 --days 7 --seed 26 --coupled",
    "fit-postcodes-18": "leeds --events 18 --people 100000 --days 7 --seed 27 --postcodes",
    "fit-simulator-12": "demo --subscribers 30000 --days 6 --months 1 --seed 5",
    "fit-demo": "demo",
    "fit-simulator-west-end": "demo --subscribers 150000 --days 7 --months 1 --seed 6 --west-end",
    "fresh-simulator-12": "demo --subscribers 40000 --days 20 --months 1 --seed 9",
    "fresh-diaries-48": "diaries --events 48 --people 30000 --days 14 --seed 31 --burst 4 --pingpong 1.5 --spacing 1.3",
    "fresh-leeds-24": "leeds --events 24 --people 90000 --days 7 --seed 32 --spacing 0.7 --burst 3",
    "fresh-diaries-200": "diaries --events 200 --people 16000 --days 7 --seed 33 --coupled --habits 3",
    "fresh-slow-12": "diaries --events 12 --people 40000 --days 14 --seed 35 --slow",
    "fresh-slow-48": "diaries --events 48 --people 30000 --days 7 --seed 36 --slow",
    "fresh-short-48": "diaries --events 48 --people 30000 --days 7 --seed 37 --distances 0.3",
    "fresh-even-48": "diaries --events 48 --people 30000 --days 7 --seed 38 --even",
    "other-city-24": "city --events 24 --people 100000 --days 7 --seed 1",
    "other-postcodes-12": "leeds --events 12 --people 100000 --days 14 --seed 34 --postcodes --pingpong 1.5",
    "sparse-diaries-5": "diaries --events 5 --people 40000 --days 14 --seed 51",
    "phones-students": "diaries --people 30000 --days 14 --seed 52 --district-km 2.5 --own "
    "--stops traces/sl-stops.csv --times traces/sl-calls.csv",
    "phones-copenhagen": "diaries --people 30000 --days 14 --seed 53 --times traces/cns-calls.csv",
    "months-steady": "diaries --events 18 --people 50000 --days 16 --days-before 8 --seed 41 --coupled",
    "months-rising": "diaries --events 24 --people 50000 --days 16 --days-before 8 --seed 42 --rise 1.2",
    "months-demo": "demo --seed 43",
}

# The products whose truth follows from diaries.
PRODUCTS = [
    "footfall",
    "visitors",
    "trips",
    "commuting",
    "cross_visit",
    "catchment",
    "present_population",
    "daily_presence",
]
ZONE_PRODUCTS = ["zone_footfall", "zone_visitors"]

# The radii of the zones in a world of postcodes, in metres.
ZONE_RADII = [1000, 400, 1000, 400, 1500, 400, 1000, 400, 2500, 1000, 400, 1500]


def add_zones(quorate: Callable[..., str], lived: lives.Lives) -> Callable[[np.ndarray], pd.Categorical] | None:
    """Draws circles around the sectors that most people visit, as buyers would; returns the zone of points."""
    if not (sectors := lived.sectors):
        return None
    away = lived.stops[lived.stops.point.values != lived.people.home.values[lived.stops.person]]
    zone_of: dict[str, str] = {}
    radii = list(ZONE_RADII)
    for sector, latitude, longitude in sectors(away.point.to_numpy()).value_counts(["sector", "lat", "lon"]).index:
        if not radii:
            break
        circle = ["zones", "add", sector, "--json", "--snap", "--circle", f"{latitude},{longitude},{radii[0]}"]
        if sector in zone_of or zone_of.keys() & json.loads(quorate(*circle, "--dry-run"))[0]["sectors"]:
            continue
        zone_of |= dict.fromkeys(json.loads(quorate(*circle))[0]["sectors"], sector)
        radii.pop(0)
    names = [*sorted(set(zone_of.values())), "elsewhere"]
    return lambda points: pd.Categorical(sectors(points).sector.map(zone_of).fillna("elsewhere"), names)


def make(program: Path, data: Path, world: Path, scratch: Path) -> None:
    def quorate(*words: str | Path) -> str:
        environment = os.environ | {"XDG_STATE_HOME": str(scratch / "state")}
        return subprocess.run([program, *words], env=environment, check=True, stdout=subprocess.PIPE, text=True).stdout

    kind, *words = WORLDS[world.name].split()
    world.mkdir(parents=True)
    if kind == "demo":
        quorate("demo", "--no-serve", "--dir", scratch / "demo", *words)
        shutil.copytree(scratch / "demo/data/releases", world / "releases")
        shutil.copy(scratch / "demo/operator/truth/cells.csv", world)
        for september in scratch.glob("demo/operator-september/truth/cells.csv"):
            shutil.copy(september, world / "cells-before.csv")
        return
    words = [str(data / word) if word.endswith(".csv") else word for word in words]
    parser = lives.arguments("diaries")
    parser.add_argument("--days-before", type=int, choices=[0, 8, 15], help="in the earlier month")
    parser.add_argument("--rise", type=float, help="how many times as many people go out afterwards")
    parser.add_argument("--postcodes", action="store_true", help="Leeds by postcodes instead of census areas")
    options = parser.parse_args([str(data / "diaries/nhts2022.csv.gz"), *words])
    if options.days_before:
        lives.diaries.FIRST_DAY = pd.Timestamp("2026-12-01") - pd.Timedelta(days=options.days_before)
    write = {"diaries": lives.in_model_town, "leeds": lives.in_leeds, "city": lives.in_city}[kind]
    lived = write(scratch, options, data)
    folder = ["--config", str(scratch / "data/quorate.toml")]
    quorate("init", scratch / "data", *lived.init)
    own_zones = add_zones(lambda *words: quorate(*folder, *words), lived)
    lives.district_middles(lived).to_csv(world / "districts.csv")
    events = (scratch / "raw/events").rename(scratch / "events")
    months = {"cells-before.csv": range(options.days_before), "cells.csv": range(options.days_before, options.days)}
    for file, days in months.items():
        if not days:
            continue
        month = f"{lives.diaries.FIRST_DAY + pd.Timedelta(days=days.start):%Y-%m}"
        delivery = shutil.copytree(scratch / "raw", scratch / month)
        (delivery / "events").mkdir()
        for day in list(events.glob(f"{month}-*")):
            day.rename(delivery / "events" / day.name)
        quorate(*folder, "ingest", delivery)
        quorate(*folder, "release", "run", "--all", "--period", month, "--partial")
        databases = dict.fromkeys(PRODUCTS, truth.database(lived, days))
        if own_zones:
            databases |= dict.fromkeys(ZONE_PRODUCTS, truth.database(lived, days, own_zones))
        cells = pd.concat(
            table
            for product, db in databases.items()
            for release in scratch.glob(f"data/releases/{product}-{month}-*")
            for table in truth.true_cells(db, release, days)
        )
        cells[["product", "table", "measure", "labels", "counts", "value"]].to_csv(world / file, index=False)
    shutil.copytree(scratch / "data/releases", world / "releases")


if __name__ == "__main__":
    if len(sys.argv) < 4 or not set(sys.argv[4:]) <= WORLDS.keys():
        sys.exit(f"{__doc__}\nWorlds: {', '.join(WORLDS)}")
    program, data, folder = (Path(path).resolve() for path in sys.argv[1:4])
    if len(sys.argv) == 5:
        with TemporaryDirectory() as scratch:
            make(program, data, folder / sys.argv[4], Path(scratch))
    else:
        # A world changes the module of diaries, so each has a process of its own.
        for name in sys.argv[4:] or WORLDS:
            subprocess.run([sys.executable, *sys.argv[:4], name], check=True)
