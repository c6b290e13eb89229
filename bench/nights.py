"""What a night costs early, in the middle and at the end of a month (docs/performance.md).

    python nights.py QUORATE SCRATCH [--beside OTHER] > nights.json    # needs faketime, duckdb, pynacl

SCRATCH is a folder in which month.py has run. A night is one `quorate run`: it loads one day, adds it to the daily
series, and prepares the month for questions. The days between two measured nights arrive together, and are not timed.
"""

import argparse
import json
import os
import shutil
import subprocess
from datetime import UTC, datetime
from pathlib import Path

from month import PERIOD, Figures, edit, timed
from record import record

NIGHTS = [2, 14, 28]


def deliver(raw: Path, export: Path, days: range) -> None:
    """The files of some days, with the lists if they begin the month, as they arrive on the next morning."""
    arrival = datetime.fromisoformat(f"{PERIOD}-{days.stop:02} 06:00").replace(tzinfo=UTC).timestamp()
    dated = [file for day in days for file in raw.glob(f"*/{PERIOD}-{day:02}.*")]
    lists = [file for file in raw.glob("*.*") if days.start == 1 or file.stem == "opt_out"]
    folder = export / f"{days.stop:02}"
    for file in [*dated, *lists]:
        delivered = folder / file.relative_to(raw)
        delivered.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, delivered)
    (folder / "_SUCCESS").touch()
    for file in folder.rglob("*"):
        os.utime(file, (arrival, arrival))


def on_morning(program: Path, folder: Path, day: int, *arguments: str) -> Figures:
    library = subprocess.check_output(["faketime", "now", "printenv", "LD_PRELOAD"], text=True).strip()
    clock = {"FAKETIME": f"@{PERIOD}-{day:02} 07:00:00", "NO_FAKE_STAT": "1", "DONT_FAKE_MONOTONIC": "1"}
    return timed(program, folder, *arguments, variables={"LD_PRELOAD": library, "TZ": "UTC", **clock})


def measure(program: Path, raw: Path, folder: Path, sims: int) -> list[Figures]:
    shutil.rmtree(folder, ignore_errors=True)
    (export := folder / "export").mkdir(parents=True)
    on_morning(program, folder, 1, "init", ".", "--source", str(export), "--release-from", PERIOD)
    edit(folder / "data/policy/policy.toml", "^# people = .*", f"people = {sims}")
    found, first = [], 1
    for night in NIGHTS:
        for days in (range(first, night), range(night, night + 1)):
            deliver(raw, export, days)
            used = on_morning(program, folder, days.stop, "run")
        found.append({"day": night, **used})
        first = night + 1
    shutil.rmtree(folder)
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    for name in "quorate", "scratch", "--beside":
        parser.add_argument(name, type=lambda path: Path(path).resolve())
    given = parser.parse_args()
    world = json.loads((given.scratch / "world.json").read_text())
    found = {
        name: measure(program, given.scratch / "operator/raw", given.scratch / "nights", world["sims"])
        for name, program in {"quorate": given.quorate, "other": given.beside}.items()
        if program
    }
    record("nights.py QUORATE SCRATCH" + " --beside OTHER" * bool(given.beside), world | found)


if __name__ == "__main__":
    main()
