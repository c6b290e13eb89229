"""Holds what Quorate publishes against real travel diaries.

    python score.py QUORATE DIARIES.csv.gz [--events 12] [--coupled] ...

It generates raw files (diaries.py), loads them into a temporary data folder, asks, releases, and prints found / true.
The budget is the largest that a policy may have; noise, bounding and thresholds apply, so runs differ a little.
With --events 200, add --people 4000 to stay within two minutes.
Error is the sum of absolute differences over the true total; pattern is the error after scaling to that total.
"""

import os
import re
import subprocess
import sys
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory

import diaries
import numpy as np
import pandas as pd
from diaries import Array

POLICY = """
floor = 50
dpia = "generated people"
approval = "none"
coverage = []
caps = { rho = "0.5", delta = "1e-8" }
reserve = { rho = "0.29", delta = "5e-9" }
products = { present_population = "present_population.toml" }
[questions]
rho = "0.02"
delta = "1e-10"
cells = { site = 16, category = 32, present_in = 8, day = 31, hour = 24, day_type = 2 }
minutes = 10
"""
PRESENT = """
product = "present_population"
purpose = "Benchmark"
[[family]]
rows = ["present_in", "daypart", "day_type"]
contribution_bound = 16
quality_rho = "0.01"
delta = "1e-9"
tables = [{ name = "district_daypart", rho = "0.05", average_day_rho = "0.15" }]
"""
# For each table of the truth: the columns of a cell, the measure and the view.
QUESTIONS = {
    "trips": ([], "COUNT(*)", "trip"),
    "daypart": (["daypart"], "COUNT(*)", "trip"),
    "distance": (["distance_band"], "COUNT(*)", "trip"),
    "flow": (["from_lad", "to_lad"], "COUNT(*)", "trip"),
    "dwell": (["dwell"], "COUNT(*)", "stay"),
    "stay minutes": ([], "SUM(minutes)", "stay"),
    "trips a day": (["trips_a_day"], "COUNT(*)", "routine"),
    "commuters": ([], "COUNT(*)", "routine WHERE work_lad IN ({lads}) AND home_lad IN ({lads})"),
}


def published(program: Path, folder: Path) -> dict[str, pd.Series]:
    """Loads FOLDER/raw, and returns the published numbers of each table."""
    data, found = folder / "data", {}

    def quorate(*words: str | Path) -> str:
        command = [program.resolve(), "--config", data / "quorate.toml", *words]
        done = subprocess.run(
            command,
            env=os.environ | {"XDG_STATE_HOME": str(folder / "state")},
            capture_output=True,
            text=True,
            check=False,
        )
        return sys.exit(f"quorate {words} failed:\n{done.stdout}{done.stderr}") if done.returncode else done.stdout

    def edit(name: str, pattern: str, replacement: str) -> None:
        (data / name).write_text(re.sub(pattern, replacement, (data / name).read_text()))

    quorate("init", data)
    edit("quorate.toml", r"(?m)^numbers = .*", "")
    (data / "policy/present_population.toml").write_text(PRESENT)
    (data / "policy/policy.toml").write_text(POLICY)
    quorate("ingest", folder / "raw")
    lads = ", ".join(f"'{it}'" for it in diaries.zones().query("level == 'lad'").id)
    for table, (keys, measure, view) in QUESTIONS.items():
        sql = f"SELECT {', '.join([*keys, measure])} AS n FROM {view.format(lads=lads)}" + (
            f" GROUP BY {', '.join(keys)}" if keys else ""
        )
        rows = pd.read_csv(StringIO(quorate("query", "--csv", sql))).dropna(subset=[*keys, "n"])
        found[table] = pd.Series(rows.n.values, [">".join(it) or "all" for it in rows[keys].values], float)
    quorate("release", "run", "present_population", "--period", f"{diaries.FIRST_DAY:%Y-%m}")
    rows = pd.read_csv(next(data.glob("releases/present_population-*/data.csv")), dtype=str)
    rows = rows[rows.day_type == "weekday"].assign(
        hour=lambda it: it.daypart.map(dict(zip(diaries.DAYPARTS, map(str, diaries.INSTANTS), strict=False)))
    )
    found["present"] = (
        pd.to_numeric(rows.average_day, errors="coerce").set_axis(rows.present_in + " " + rows.hour).dropna()
    )
    return found


def compare(found: dict[str, pd.Series], truth: pd.Series) -> pd.Series:
    """Flows and present people are scored in large cells. A hidden cell is 0, except among flows."""
    true = {table: it.droplevel(0) for table, it in truth.groupby("table")}
    true["flow"] = true["flow"][lambda it: (it >= 0.01 * it.sum()) & (it.index.str[:5] != it.index.str[6:])]
    shown = true["flow"].index.isin(found["flow"].index)
    true["flow"] = true["flow"][shown]
    true["present"] = true["present"][lambda it: it >= 200]
    found = {table: it.reindex(true[table].index, fill_value=0) for table, it in found.items()}

    def ratio(table: str, cells: slice | list[str] = slice(None)) -> np.float64:
        return found[table][cells].sum() / true[table][cells].sum()

    def error(table: str, scale: float = 1) -> np.float64:
        return abs(found[table] / scale - true[table]).sum() / true[table].sum()

    def by_cell(name: str, table: str) -> dict[str, float | None]:
        return {f"  {name} {it}": ratio(table, [it]) or None for it in true[table].index}

    def gain(counts: Array) -> np.float64:
        return sum(counts.get(f"{it} 13", 0) - counts.get(f"{it} 3", 0) for it in diaries.CENTRE)

    return pd.Series(
        {
            "trips": ratio("trips"),
            "trips, if stops under 15 minutes count": found["trips"].sum() / true["trips with short stops"].sum(),
            "trips of 2 km or more": ratio("distance", list(diaries.DISTANCES)[1:]),
            **by_cell("trips", "distance"),
            "dayparts: pattern": error("daypart", ratio("daypart")),
            **by_cell("trips", "daypart"),
            "large flows: share published": shown.mean(),
            "  those flows": ratio("flow") if shown.any() else None,
            "  their error": error("flow") if shown.any() else None,
            "people by trips a day: error": error("trips a day"),
            "minutes in stays": ratio("stay minutes"),
            "stays by length: error": error("dwell"),
            **by_cell("stays", "dwell"),
            "commuters": ratio("commuters"),
            "present": ratio("present"),
            "present: error": error("present"),
            "centre's gain, 03:00 to 13:00 (noisy)": gain(found["present"]) / gain(true["present"]),
        }
    )


if __name__ == "__main__":
    options = diaries.arguments(__doc__, "quorate", "diaries").parse_args()
    with TemporaryDirectory() as name:
        truth = diaries.write(Path(name), options)
        print(
            compare(published(options.quorate, Path(name)), truth).to_string(
                na_rep="hidden", float_format="{:.2f}".format
            )
        )
