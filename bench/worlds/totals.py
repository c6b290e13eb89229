"""Holds the estimates of visitors, trips and commuters against travel diaries, at the default budget.

    python totals.py QUORATE DIARIES.csv.gz [--events 48] [--slow] [--radio hangzhou.csv] ... [--keep FOLDER]

`cells` is the number of scored districts or pairs, and `covered` their share of the truth. `total` is estimate / truth
of these together, and `error` their mean |ln(estimate / truth)|. A trip counts half at each end, and a district's
trips lack its hidden flows. Commuters are those whom the diaries call so, 1 km or more from home.
Needs duckdb, numpy, pandas, pyarrow and scipy.
"""

import importlib
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import lives
import numpy as np
import pandas as pd
import truth

program: Any = importlib.import_module("program")


def by(folder: Any, measure: str, key: str = "place") -> pd.Series:
    rows = folder.estimate(measure, "--by", key)
    return rows.set_index(rows.columns[0])[measure]


def all_trips(folder: Any) -> pd.Series:
    return pd.Series({"all": folder.estimate("trips").trips.sum()})


def long_trips(folder: Any) -> pd.Series:
    return pd.Series({"all": by(folder, "trips", "distance_band").drop("0.5-2 km", errors="ignore").sum()})


def commuters_by_home(folder: Any) -> pd.Series:
    """Of the districts with only one pool. Where there are several, some may be hidden."""
    rows = folder.estimate("commuters", "--by", "place,to").dropna(subset="commuters")
    return rows.groupby("night_home").commuters.sum()[rows.night_home[rows.workplace == "others anywhere"]]


def commuters_by_pair(folder: Any) -> pd.Series:
    authorities = ",".join(lives.diaries.zones().query("level == 'lad'").id)
    rows = folder.estimate("commuters", "--place", authorities, "--to", authorities, "--by", "place,to")
    return rows.commuters.set_axis(rows.night_home_lad + ">" + rows.workplace_lad)


class Measure(NamedTuple):
    """How its cells are estimated, the query of their truth, and the least truth of a scored cell.

    A smaller cell has a figure only where noise has lifted it over its threshold.
    """

    estimate: Callable[[Any], pd.Series]
    sql: str
    least: int = 1


MEASURES = {
    "daily visitors": Measure(
        partial(by, measure="daily_visitors"), "present_in, count(DISTINCT 32 * person + d) / {days} FROM away", 100
    ),
    "different visitors": Measure(partial(by, measure="visitors"), "present_in, count(DISTINCT person) FROM away", 500),
    "all trips": Measure(all_trips, "'all', count(*) FROM trip"),
    "trips of 2 km or more": Measure(long_trips, "'all', count(*) FROM trip WHERE km >= 2"),
    "trips by district": Measure(partial(by, measure="trips"), "origin, count(*) / 2 FROM two_way", 5000),
    "commuters by home district": Measure(commuters_by_home, "night_home, count(*) FROM commuter", 500),
    "commuters by pair of authorities": Measure(
        commuters_by_pair, "night_home_lad || '>' || workplace_lad, count(*) FROM commuter", 600
    ),
}


def true_cells(lived: lives.Lives, days: int) -> pd.DataFrame:
    db, rows = truth.database(lived, range(days)), []
    for name, measure in MEASURES.items():
        rows += [(name, *row) for row in db.sql(f"SELECT {measure.sql.format(days=days)} GROUP BY ALL").fetchall()]
    return pd.DataFrame(rows, columns=["measure", "cell", "true"])


def score(folder: Any, measure: Measure, true: pd.Series) -> dict[str, float]:
    try:
        found = measure.estimate(folder)
    except program.NotPublished:
        found = pd.Series(dtype=float)
    cells = pd.DataFrame({"found": found, "true": true})
    cells = cells[(cells.found > 0) & (cells.true >= measure.least)]
    return {
        "total": cells.found.mean() / cells.true.mean(),
        "error": abs(np.log(cells.found / cells.true)).mean(),
        "cells": len(cells),
        "covered": cells.true.sum() / true.sum(),
    }


def main() -> None:
    parser = lives.arguments("quorate", "diaries")
    parser.description = __doc__
    # The default budget publishes few districts of a smaller town.
    parser.set_defaults(people=100_000, days=7)
    program.add_keep(parser)
    options = parser.parse_args()

    def write(world: Path) -> None:
        lived = lives.in_model_town(world, options, options.diaries.parent)
        true_cells(lived, options.days).to_csv(world / "truth.csv", index=False)

    with program.loaded(options, write) as (folder, world):
        folder.release(f"{lives.diaries.FIRST_DAY:%Y-%m}", "residents", "footfall", "trips", "commuting")
        true = pd.read_csv(world / "truth.csv", index_col=["measure", "cell"]).true
        scores = {name: score(folder, measure, true[name]) for name, measure in MEASURES.items()}
    print(pd.DataFrame.from_dict(scores, orient="index").to_string(na_rep="hidden", float_format="{:.2f}".format))


if __name__ == "__main__":
    main()
