"""The month: its load, `release run --all` and five questions, beside DuckDB (docs/performance.md).

    python month.py QUORATE SCRATCH SIMS [--events 12] [--beside OTHER] [FLAGS OF SIMULATE]    # needs duckdb, pynacl

Quorate releases its default catalogue of 28 days. DuckDB counts exactly and protects nobody. It has only the tables
that need no inferred stays, so it is compared with those products alone, and it reads the vault decrypted beforehand.
OTHER is another version of Quorate, which loads its own vault. SCRATCH keeps the raw files for the next run.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import time
from contextlib import chdir
from pathlib import Path

import duckdb
from record import record
from tables import plain

Figures = dict[str, float]

PERIOD = "2026-11"
DAYS = 28
PLAIN = "residents|presence|web_audience|web_usage"
PEOPLE = "SELECT COUNT(DISTINCT subscriber_id) FROM"
QUESTIONS = {
    "a day of presence": PEOPLE + " presence WHERE district = 'BL1' AND day = '{day}'",
    "the first question about stays": PEOPLE + " stay WHERE district = 'BL1' AND day = '{day}'",
    "a day of stays": PEOPLE + " stay WHERE district = 'BL2' AND day = '{day}'",
    "the month of stays": PEOPLE + " stay WHERE district = 'BL3'",
    "the month's routines": PEOPLE + " routine GROUP BY days_away",
}

# Groups of about the right size stand for districts, areas and categories, whose lists are not in the vault.
VIEWS = """
CREATE VIEW people AS SELECT person, gender, age_band AS age, sector, sector // 4 AS district, sector // 80 AS area
    FROM 'people*.parquet';
CREATE VIEW presence AS SELECT *, parse_filename(filename, true)::DATE AS day FROM 'presence/*.parquet';
CREATE VIEW visit AS SELECT *, site % 19 AS category, parse_filename(filename, true)::DATE AS day
    FROM 'visit/*.parquet' WHERE hour < 24;
"""
# Each groups by person first, which DuckDB does much faster than distinct counts in grouping sets.
TABLES = [
    "SELECT count(*) FROM people GROUP BY GROUPING SETS ((sector, age), sector, (district, gender, age),"
    " (district, age), district, (area, gender, age), (area, age), area)",
    "SELECT count(*), sum(n) FROM (SELECT district, hour, isodow(day) > 5 AS free, count(*) AS n FROM presence"
    " GROUP BY person, district, hour, free) GROUP BY district, hour, free",
    *(
        f"SELECT count(*), sum(n), sum(minutes), sum(days) FROM (SELECT person, {of} AS kind, count(*) AS n,"
        f" sum(minutes) AS minutes, bit_count(bit_or(1 << day(day) - 1)) AS days FROM visit GROUP BY ALL)"
        " JOIN people USING (person) GROUP BY GROUPING SETS (kind, (kind, gender), (kind, age), (kind, area))"
        for of in ("site", "category", "0")
    ),
    "SELECT count(*), sum(n) FROM (SELECT category, hour // 5 AS part, count(*) AS n FROM visit"
    " GROUP BY person, category, part) GROUP BY category, part",
]


def timed(program: Path, folder: Path, *arguments: str, variables: dict[str, str] | None = None) -> Figures:
    """The processor seconds and the peak memory of one command."""
    (folder / "data").mkdir(parents=True, exist_ok=True)
    environment = {**os.environ, "XDG_STATE_HOME": str(folder / "state"), **(variables or {})}
    with (folder / "log").open("w") as log:
        child = subprocess.Popen([program, *arguments], cwd=folder / "data", env=environment, stdout=log, stderr=log)
        _, status, used = os.wait4(child.pid, 0)
    if status != 0:
        sys.exit(f"{program} {arguments[0]} failed: {(folder / 'log').read_text()}")
    return {"seconds": round(used.ru_utime + used.ru_stime, 2), "mb": used.ru_maxrss // 1024}


def edit(file: Path, pattern: str, text: str) -> None:
    file.write_text(re.sub(f"(?m){pattern}", text, file.read_text()))


def load(program: Path, raw: Path, folder: Path) -> Figures:
    """Loads raw files into a new folder, which has its keys beside it."""
    timed(program, folder, "init", ".")
    edit(folder / "data/quorate.toml", "^# keys_dir = .*", 'keys_dir = "../keys"')
    return timed(program, folder, "ingest", str(raw))


def copy(loaded: Path, folder: Path) -> Path:
    """A copy of the loaded folder. No command here changes a table, so these are linked."""

    def put(file: str, to: str) -> None:
        (os.link if file.endswith(".enc") else shutil.copy2)(file, to)

    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(loaded, folder, copy_function=put)
    return folder


def size(folder: Path, tables: str) -> int:
    """The bytes of some of the month's tables."""
    return sum(file.stat().st_size for file in folder.glob(f"data/vault/{PERIOD}/{tables}.enc"))


def measure(program: Path, raw: Path, loaded: Path, sims: int) -> dict[str, Figures]:
    """Loads the files, asks the questions, and then releases each set of products on a new copy."""
    shutil.rmtree(loaded, ignore_errors=True)
    found = {"load": load(program, raw, loaded)}
    edit(loaded / "data/policy/policy.toml", "^# people = .*", f"people = {sims}")
    day = max(loaded.glob(f"data/vault/{PERIOD}/stay/*")).name[:10]
    folder = copy(loaded, loaded.with_name("copy"))
    found |= {name: timed(program, folder, "query", sql.format(day=day)) for name, sql in QUESTIONS.items()}
    sizes = {"sightings": size(loaded, "stay/*"), "loaded": size(loaded, "**/*"), "with stays": size(folder, "**/*")}
    for name, products in {"products without stays": PLAIN, "all products": r"\w+"}.items():
        file = copy(loaded, folder) / "data/policy/policy.toml"
        edit(file, rf'^(?!(?:{products}) )\w+ = "\w+\.toml".*$', "")
        found[name] = timed(program, folder, "release", "run", "--all", "--period", PERIOD, "--partial")
    return found | {"bytes a SIM and day": {name: round(total / (sims * DAYS), 1) for name, total in sizes.items()}}


def peer(loaded: Path, folder: Path) -> dict[str, Figures]:
    month = loaded / "data/vault" / PERIOD
    for kept, pattern in [("people", "people-*"), ("rows", "presence/*"), ("rows", "visit/*")]:
        for table in month.glob(pattern):
            own = folder / table.relative_to(month).with_suffix("")
            own.parent.mkdir(parents=True, exist_ok=True)
            own.write_bytes(plain(table, loaded / f"keys/{kept}-{PERIOD}.key").getvalue())
    with chdir(folder), duckdb.connect() as connection:
        connection.execute("SET enable_progress_bar = false;" + VIEWS)
        began = time.process_time()
        for statement in TABLES:
            connection.execute(statement).fetchall()
        seconds = round(time.process_time() - began, 2)
    shutil.rmtree(folder)
    return {"products without stays": {"seconds": seconds}}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    for name in "quorate", "scratch", "--beside":
        parser.add_argument(name, type=lambda it: Path(it).resolve())
    parser.add_argument("sims", type=int)
    parser.add_argument("--events", type=int, default=12)
    given, flags = parser.parse_known_args()
    flags = ["--events", str(given.events), *flags]
    scratch, sims = given.scratch, given.sims
    if not (scratch / "operator").exists():
        world = f"--subscribers {sims} --days {DAYS} --first-day {PERIOD}-01 --varied".split()
        timed(given.quorate, scratch / "simulated", "simulate", "--dir", str(scratch / "operator"), *world, *flags)
    found: dict[str, object] = {"sims": sims, "events": given.events}
    (scratch / "world.json").write_text(json.dumps(found))
    for name, program in {"quorate": given.quorate, "other": given.beside}.items():
        if program:
            found[name] = measure(program, scratch / "operator/raw", scratch / name, sims)
    found["duckdb"] = peer(scratch / "quorate", scratch / "duckdb")
    record(f"month.py QUORATE SCRATCH {sims} {' '.join(flags)}" + " --beside OTHER" * bool(given.beside), found)


if __name__ == "__main__":
    main()
