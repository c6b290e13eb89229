"""Holds the estimates of visitors, trips and commuters against travel diaries, at the default budget.

    python totals.py QUORATE DIARIES.csv.gz [--events 48] [--slow] [--radio hangzhou.csv] ... [--keep FOLDER]

`cells` is the number of scored districts or pairs, and `covered` their share of the truth. `total` is estimate / truth
of these together, and `error` their mean |ln(estimate / truth)|. A trip counts half at each end, and a district's
trips lack its hidden flows. Commuters are those whom the diaries call so, 1 km or more from home.
Needs duckdb, numpy, pandas, pyarrow and scipy.
"""

import importlib
from pathlib import Path
from typing import Any

import lives
import numpy as np
import pandas as pd
import truth

program: Any = importlib.import_module("program")

# For each measure: the least truth of a scored cell, and the query of its true cells.
# A smaller cell has a figure only where noise has lifted it over its threshold.
MEASURES = {
    "daily visitors": (100, "present_in, count(DISTINCT 32 * person + d) / {days} FROM away"),
    "different visitors": (500, "present_in, count(DISTINCT person) FROM away"),
    "all trips": (1, "'all', count(*) FROM trip"),
    "trips of 2 km or more": (1, "'all', count(*) FROM trip WHERE km >= 2"),
    "trips by district": (5000, "origin, count(*) / 2 FROM two_way"),
    "commuters by home district": (500, "night_home, count(*) FROM commuter"),
    "commuters by pair of authorities": (600, "night_home_lad || '>' || workplace_lad, count(*) FROM commuter"),
}


def true_cells(lived: lives.Lives, days: int) -> pd.DataFrame:
    db, rows = truth.database(lived, range(days)), []
    for measure, (_, sql) in MEASURES.items():
        rows += [(measure, *row) for row in db.sql(f"SELECT {sql.format(days=days)} GROUP BY ALL").fetchall()]
    return pd.DataFrame(rows, columns=["measure", "cell", "true"])


def commuters_by_home(folder: Any) -> pd.Series:
    """Of the districts with only one pool. Where there are several, some may be hidden."""
    rows = folder.estimate("commuters", "--by", "place,to").dropna(subset="commuters")
    return rows.groupby("night_home").commuters.sum()[rows.night_home[rows.workplace == "others anywhere"]]


def commuters_by_pair(folder: Any) -> pd.Series:
    authorities = ",".join(lives.diaries.zones().query("level == 'lad'").id)
    rows = folder.estimate("commuters", "--place", authorities, "--to", authorities, "--by", "place,to")
    return rows.commuters.set_axis(rows.night_home_lad + ">" + rows.workplace_lad)


def estimated_cells(folder: Any) -> dict[str, pd.Series]:
    def by(measure: str, key: str) -> pd.Series:
        rows = folder.estimate(measure, "--by", key)
        return rows.set_index(rows.columns[0])[measure]

    return {
        "daily visitors": by("daily_visitors", "place"),
        "different visitors": by("visitors", "place"),
        "all trips": pd.Series({"all": folder.estimate("trips").trips.sum()}),
        "trips of 2 km or more": pd.Series(
            {"all": by("trips", "distance_band").drop("0.5-2 km", errors="ignore").sum()}
        ),
        "trips by district": by("trips", "place"),
        "commuters by home district": commuters_by_home(folder),
        "commuters by pair of authorities": commuters_by_pair(folder),
    }


def score(found: pd.Series, true: pd.Series, least: float) -> dict[str, float]:
    cells = pd.DataFrame({"found": found, "true": true})
    cells = cells[(cells.found > 0) & (cells.true >= least)]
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
        found, true = estimated_cells(folder), pd.read_csv(world / "truth.csv", index_col=["measure", "cell"]).true
    scores = {measure: score(found[measure], true[measure], least) for measure, (least, _) in MEASURES.items()}
    print(pd.DataFrame.from_dict(scores, orient="index").to_string(na_rep="hidden", float_format="{:.2f}".format))


if __name__ == "__main__":
    main()
