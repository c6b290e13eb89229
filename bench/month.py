"""The month: `release run --all` and four questions, beside an earlier program and DuckDB (docs/performance.md).

    python month.py QUORATE EARLIER SCRATCH SIMS DAYS [--of WHO] [FLAGS OF SIMULATE]    # needs duckdb, pynacl

All three read one vault. Quorate releases its default catalogue. The earlier program has none, so it releases the same
18 products at their fixed prices, with fewer tables. DuckDB counts exactly and protects nobody. It has only the tables
that need no inferred stays, so it is compared with those products alone, and it reads the vault decrypted beforehand.
Times are processor seconds. SCRATCH keeps the vault and the results, so `--of` can measure one program again.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

import duckdb
from tables import plain

Figures = dict[str, float]

PERIOD = "2026-11"
LEFT_OUT = "migration|zone_visitors|inbound|activity"  # they need other inputs
PLAIN = "residents|presence|web_audience|web_usage"
PEOPLE = "SELECT COUNT(DISTINCT subscriber_id) FROM"
QUESTIONS = {
    "a day of presence": PEOPLE + " presence WHERE district = 'BL1' AND day = '{day}'",
    "the first question about stays": PEOPLE + " stay WHERE district = 'BL1' AND day = '{day}'",
    "a day of stays": PEOPLE + " stay WHERE district = 'BL2' AND day = '{day}'",
    "the month of stays": PEOPLE + " stay WHERE district = 'BL3'",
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


def timed(program: Path, folder: Path, *arguments: str) -> Figures:
    """The processor seconds and the peak memory of one command."""
    (folder / "data").mkdir(parents=True, exist_ok=True)
    environment = {**os.environ, "XDG_STATE_HOME": str(folder / "state")}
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


def write_policy(program: Path, folder: Path, sims: int) -> Path:
    """A program's own policy. One with fixed prices gets every product in every month, and caps that pay for them."""
    shutil.rmtree(folder, ignore_errors=True)
    timed(program, folder, "init", ".")
    policy = folder / "data/policy"
    if "\ntrips = " in (policy / "policy.toml").read_text():
        edit(policy / "policy.toml", "^# people = .*", f"people = {sims}")
        return policy
    for file in policy.glob("*.toml"):
        edit(file, "^(every|starts) = .*$", "")
    edit(policy / "policy.toml", rf'^# (?!{LEFT_OUT})(\w+ = "\w+\.toml")', r"\1")
    edit(policy / "policy.toml", '^rho = "0.05"\ndelta = "1e-10"', 'rho = "0.2"\ndelta = "1e-9"')
    return policy


def copy(loaded: Path, policy: Path, folder: Path) -> Path:
    """A copy of the loaded folder with a policy. No command here changes a table, so these are linked."""

    def put(file: str, to: str) -> None:
        (os.link if file.endswith(".enc") else shutil.copy2)(file, to)

    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(loaded, folder, copy_function=put)
    shutil.rmtree(folder / "data/policy")
    shutil.copytree(policy, folder / "data/policy")
    return folder


def measure(program: Path, loaded: Path, folder: Path, sims: int, runs: dict[str, str]) -> dict[str, Figures]:
    """Asks the questions, and then releases each set of products on a new copy."""
    policy = write_policy(program, folder.with_suffix(".policy"), sims)
    day = max(loaded.glob(f"data/vault/{PERIOD}/stay/*")).name[:10]
    copy(loaded, policy, folder)
    found = {name: timed(program, folder, "query", sql.format(day=day)) for name, sql in QUESTIONS.items()}
    for name, products in runs.items():
        file = copy(loaded, policy, folder) / "data/policy/policy.toml"
        edit(file, rf'^(?!(?:{products}) )\w+ = "\w+\.toml".*$', "")
        found[name] = timed(program, folder, "release", "run", "--all", "--period", PERIOD, "--partial")
    return found


def peer(loaded: Path, folder: Path) -> dict[str, Figures]:
    month = loaded / "data/vault" / PERIOD
    for kept, pattern in [("people", "people-*"), ("rows", "presence/*"), ("rows", "visit/*")]:
        for table in month.glob(pattern):
            own = folder / table.relative_to(month).with_suffix("")
            own.parent.mkdir(parents=True, exist_ok=True)
            own.write_bytes(plain(table, loaded / f"keys/{kept}-{PERIOD}.key").getvalue())
    os.chdir(folder)
    with duckdb.connect() as connection:
        connection.execute(VIEWS)
        began = time.process_time()
        for statement in TABLES:
            connection.execute(statement).fetchall()
        seconds = round(time.process_time() - began, 2)
    shutil.rmtree(folder)
    return {"products without stays": {"seconds": seconds}}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    for name in "quorate", "earlier", "scratch":
        parser.add_argument(name, type=lambda it: Path(it).resolve())
    parser.add_argument("sims", type=int)
    parser.add_argument("days", type=int)
    parser.add_argument("--of", choices=["quorate", "earlier", "duckdb"])
    given, flags = parser.parse_known_args()
    scratch, sims = given.scratch, given.sims
    loaded, file = scratch / "loaded", scratch / "result.json"
    found: dict[str, object] = {}
    if not loaded.exists():
        world = ["--dir", str(scratch / "operator"), "--subscribers", str(sims), "--days", str(given.days), "--varied"]
        first = [] if "--first-day" in flags else ["--first-day", f"{PERIOD}-01"]
        timed(given.quorate, scratch / "simulated", "simulate", *world, *first, *flags)
        found["load"] = load(given.quorate, scratch / "operator/raw", loaded)
    everything = {"all products": r"\w+"}
    if given.of in (None, "earlier"):
        found["earlier"] = measure(given.earlier, loaded, scratch / "earlier", sims, everything)
    if given.of in (None, "duckdb"):
        found["duckdb"] = peer(loaded, scratch / "duckdb")
    if given.of in (None, "quorate"):
        runs = {"products without stays": PLAIN, **everything}
        found["quorate"] = measure(given.quorate, loaded, scratch / "quorate", sims, runs)
    before = json.loads(file.read_text()) if file.exists() else {}
    file.write_text(json.dumps({**before, "sims": sims, "days": given.days, "flags": flags, **found}, indent=1))
    print(file.read_text())


if __name__ == "__main__":
    main()
