"""Scores the estimates of a generated city's visitors at the default budget, by district.

    python score.py QUORATE [--map] [--no-directions] [--keep FOLDER]

It exits with 0 if the daily and the different visitors meet the limits, both in the centre and outside it.
`found` is the geometric mean of estimate / truth, and `error` the mean |ln(estimate / truth)|. `hold` is the share of
ranges with the truth, `width` their median width over the estimate, and `score` their interval score
(docs/estimates.md). Needs numpy, pandas, pyarrow and scipy.
"""

import json
import sys
from argparse import ArgumentParser, Namespace, RawDescriptionHelpFormatter
from pathlib import Path

import city
import numpy as np
import pandas as pd
from land import Array, Land
from people import DAYS

sys.path.append(str(Path(__file__).parents[1]))
from program import DataFolder, NotPublished, add_keep, loaded

MOST_ERROR, LEAST_HOLD, MOST_SCORE = 0.15, 0.9, 1.0
# Districts are scored within so many metres. Those beyond lack the visitors from outside the city.
CENTRE_M, SCORED_M = 1600, 7500
# A smaller truth is not scored, and a smaller estimate counts as this.
LEAST_PEOPLE = 50
# Zones as buyers would draw them: latitude, longitude and radius.
ZONES = [
    "53.4810,-2.2420,800",
    "53.4660,-2.3480,1000",
    "53.4085,-2.1600,1000",
    "53.4715,-2.2975,700",
    "53.4640,-2.2300,700",
]
# The day of a figure that is of the whole week.
ALL_DAYS = -1


def add_zones(folder: DataFolder, land: Land) -> Array:
    """Returns the zone of each sector, or an empty name."""
    zone = np.full(len(land.sectors), "", object)
    for number, circle in enumerate(ZONES):
        added = json.loads(folder.run("zones", "add", f"zone{number}", "--json", "--snap", "--circle", circle))
        zone[np.isin(land.sectors, added[0]["sectors"])] = f"zone{number}"
    return zone


def true_visitors(stays: pd.DataFrame, place_of_sector: Array) -> pd.DataFrame:
    """A visitor lives elsewhere, and counts once a day in a place. No stay away from home spans three dates."""
    place, home = place_of_sector[stays.sector], place_of_sector[stays.home_sector]
    away = stays.assign(place=place)[(place != home) & (place != "")]
    days = pd.concat(away.assign(day=away[end]) for end in ("first_day", "last_day"))
    days = days.drop_duplicates(["person", "place", "day"])
    week = days.assign(day=ALL_DAYS).groupby(["place", "day"]).person
    measures = {
        "daily_visitors": week.size() / DAYS,
        "visitors": week.nunique(),
        "visits": days.groupby(["place", "day"]).size(),
    }
    return pd.concat(measures, names=["measure"]).rename("true").reset_index()


def truth(stays: pd.DataFrame, land: Land, zone_of_sector: Array) -> pd.DataFrame:
    """The true figures that are scored, each with `where` its place lies."""
    districts = true_visitors(stays, land.districts)
    metres = districts.place.map(pd.Series(land.middles).groupby(land.districts).mean().abs())
    districts = districts.assign(where=np.where(metres < CENTRE_M, "centre", "others"))[metres < SCORED_M]
    return pd.concat([districts, true_visitors(stays, zone_of_sector).assign(where="zones")])


def beside_estimates(folder: DataFolder, true: pd.DataFrame) -> pd.DataFrame:
    """Adds each figure's estimate and range. One command takes either districts or zones."""
    found = []
    for (measure, _), own in true.groupby(["measure", true["where"] == "zones"]):
        by = "place,day" if measure == "visits" else "place"
        try:
            rows = folder.estimate(measure, "--place", ",".join(own.place.unique()), "--by", by)
        except NotPublished:
            continue
        day = (pd.to_datetime(rows.day) - city.MONDAY).dt.days if "day" in rows else ALL_DAYS
        found.append(rows[["low", "high"]].assign(measure=measure, place=rows.iloc[:, 0], day=day, value=rows[measure]))
    return true.merge(pd.concat(found), "left")


def summary(rows: pd.DataFrame) -> pd.Series:
    shown = rows[rows.high.notna() & (rows.true >= LEAST_PEOPLE)]
    value, low, high, true = (
        np.log(np.maximum(shown[column].astype(float), LEAST_PEOPLE)) for column in ("value", "low", "high", "true")
    )
    outside = np.maximum(low - true, 0) + np.maximum(true - high, 0)
    return pd.Series(
        {
            "scored": len(shown),
            "left out": len(rows) - len(shown),
            "found": np.exp((value - true).mean()),
            "error": abs(value - true).mean(),
            "least": np.exp((value - true).min()),
            "most": np.exp((value - true).max()),
            "width": ((shown.high - shown.low) / shown.value).median(),
            "hold": (outside == 0).mean(),
            "score": (high - low + 40 * outside).mean(),
        }
    )


def report(rows: pd.DataFrame) -> bool:
    """Prints the scores, and returns whether they meet the limits."""
    table = rows.groupby(["measure", "where"]).apply(summary, include_groups=False)
    print(table.astype({"scored": int, "left out": int}).to_string(float_format="{:.2f}".format))
    weeks = rows[(rows.day == ALL_DAYS) & (rows["where"] != "zones")]
    scores = {where: summary(own) for where, own in weeks.groupby("where")}
    for where, own in scores.items():
        print(f"{where}: error {own.error:.2f}, hold {own.hold:.2f}, score {own.score:.1f}")
    return all(
        own.error <= MOST_ERROR and own.hold >= LEAST_HOLD and own.score <= MOST_SCORE for own in scores.values()
    )


def arguments() -> Namespace:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("quorate", type=Path)
    parser.add_argument("--map", action="store_true", help="load each cell's true coverage too")
    parser.add_argument("--no-directions", action="store_true", help="list the cells without azimuths and types")
    add_keep(parser)
    return parser.parse_args()


def main() -> None:
    options, land = arguments(), Land()

    def write(world: Path) -> None:
        made = city.make()
        city.write(made, world / "raw", has_directions=not options.no_directions, has_map=options.map)
        city.stays(made).to_parquet(world / "stays.parquet")

    with loaded(options, write) as (folder, world):
        true = truth(pd.read_parquet(world / "stays.parquet"), land, add_zones(folder, land))
        folder.release(f"{city.MONDAY:%Y-%m}", "residents", "footfall", "zone_footfall")
        rows = beside_estimates(folder, true)
    sys.exit(not report(rows))


if __name__ == "__main__":
    main()
