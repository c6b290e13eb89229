"""Turns public traces into the two tables that score.py reads. Needs numpy and pandas.

    convert.py studentlife DATASET OUT    # OUT-stops.csv, OUT-calls.csv, OUT-use.csv, OUT-fixes.csv
    convert.py copenhagen FOLDER OUT      # OUT-calls.csv

stops: life, start, end (minutes from a Monday's local midnight), x, y (metres from the home, turned at random).
times: life, minute. A life is a fortnight of one person. No id, date or coordinate of the source is written.
"""

import sys
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

# The name of a table, and some of its rows.
Tables = Iterator[tuple[str, pd.DataFrame]]

DAY, FORTNIGHT = 1440, 14 * 1440


def stops_of(minute: np.ndarray, point: np.ndarray, length: int, radius: float = 200) -> pd.DataFrame:
    """Runs of fixes within a radius of one place. A lone fix is a stop of 4 minutes, and so no stay."""
    places: list[complex] = []
    runs: list[list[complex]] = []
    for now, here in zip(minute, point, strict=True):
        if runs and abs(here - runs[-1][2]) <= radius:
            runs[-1][1] = now
            continue
        place = min(places, key=lambda known: abs(known - here), default=np.inf)
        if abs(place - here) > radius:
            places.append(place := here)
        runs.append([now, now, place])
    rows = pd.DataFrame(runs, columns=["start", "end", "point"])
    start, end, lasts = rows.start.values.copy(), rows.end.values.copy(), (rows.end > rows.start).values
    km = abs(np.diff(rows.point)) / 1000
    spare = np.maximum(start[1:] - end[:-1] - 8 * np.sqrt(km) - km / 2, 0) / 2
    end[:-1] += np.where(lasts[:-1] | (spare > 15), spare, np.minimum(spare, 2))
    start[1:] -= np.where(lasts[1:] | (spare > 15), spare, np.minimum(spare, 2))
    start[0], end[-1] = 0, length
    nights = np.arange(4 * 60, length, DAY)
    home = rows.point.iloc[np.searchsorted(start, nights, "right") - 1].value_counts().index[0]
    away = (rows.point.values - home) * np.exp(2j * np.pi * np.random.default_rng().random())
    away *= np.minimum(1, 1e5 / np.maximum(abs(away), 1))  # The town ends at 130 km.
    return pd.DataFrame({"start": start, "end": end, "x": away.real.round(), "y": away.imag.round()})


def studentlife(folder: Path) -> Tables:
    """Fortnights with a fix in 85 % of their hours. `calls` has calls and texts; `use` adds unlocking."""
    monday, life = pd.Timestamp("2013-04-01", tz="America/New_York").timestamp(), 0
    for file in sorted(folder.glob("sensing/gps/*.csv")):
        user, fixes = file.stem[-3:], pd.read_csv(file, index_col=False).sort_values("time").drop_duplicates("time")
        fixes = fixes[(fixes.accuracy <= 200) & (fixes.network_type != "cell")]
        point = (80_400 * fixes.longitude + 111_195j * fixes.latitude).values
        logs = [
            pd.read_csv(folder / f"{log}/{log}_{user}.csv", usecols=lambda name: name.endswith("_date"))
            for log in ("call_log", "sms")
        ]
        calls = np.unique(np.concatenate([log.dropna().values.ravel() for log in logs]).astype(float)) / 1000
        locks = pd.read_csv(folder / f"sensing/phonelock/phonelock_{user}.csv").values.ravel()
        for first in range(0, 4 * FORTNIGHT, FORTNIGHT):
            minute = (fixes.time.values - monday) / 60 - first
            inside = (minute >= 0) & (minute < FORTNIGHT)
            if len(set(minute[inside] // 60)) < 0.85 * 336:
                continue
            life += 1
            yield "stops", stops_of(minute[inside], point[inside], FORTNIGHT).assign(life=life)
            for name, seconds in ("calls", calls), ("use", np.r_[calls, locks]), ("fixes", fixes.time.values):
                times = pd.DataFrame({"life": life, "minute": np.sort(seconds - monday) / 60 - first}).query(
                    f"0 <= minute < {FORTNIGHT}"
                )
                if len(times) >= 14:
                    yield name, times


def copenhagen(folder: Path) -> Tables:
    """Calls and texts of the participants with one a day or more. The study's clock begins on a Sunday."""
    logs = [pd.read_csv(folder / f"{log}.csv").values for log in ("calls", "sms")]
    rows = pd.concat(
        pd.DataFrame({"life": log[:, side], "minute": log[:, 0] / 60 - DAY}) for log in logs for side in (1, 2)
    )
    rows = rows.query(f"0 <= minute < {FORTNIGHT}").groupby("life").filter(lambda life: len(life) >= 14)
    yield "calls", rows.assign(life=pd.factorize(rows.life)[0]).sort_values(["life", "minute"])


def write(made: Tables, prefix: str) -> None:
    tables = list(made)
    for name in sorted({name for name, _ in tables}):
        rows = pd.concat(part for table, part in tables if table == name)
        rows.round(2).to_csv(f"{prefix}-{name}.csv", index=False)
        print(f"{name}: {len(rows)} rows of {rows.life.nunique()} lives")


if __name__ == "__main__":
    write({"studentlife": studentlife, "copenhagen": copenhagen}[sys.argv[1]](Path(sys.argv[2])), sys.argv[3])
