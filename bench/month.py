"""The month: `release run --all` and four questions, beside an earlier program and DuckDB (docs/design/scale.md).

    python month.py QUORATE EARLIER SCRATCH SIMS DAYS > month.json    # needs duckdb, pynacl; both programs optimised

Each program loads the same simulated files into a folder of its own, and releases the same 18 products at fixed prices,
since an earlier program knows no others. Times are processor seconds. DuckDB counts exactly and protects nobody. It has
only the tables that need no inferred stays, so it is compared with those products alone. It reads the vault's own
tables, decrypted beforehand.
"""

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

PERIOD = "2026-11"
LEFT_OUT = "migration|zone_visitors|inbound|activity"  # they need other inputs
PLAIN = ["residents", "presence", "web_audience", "web_usage"]
PEOPLE = "SELECT COUNT(DISTINCT subscriber_id) FROM"
QUESTIONS = {
    "a day of presence": f"{PEOPLE} presence WHERE day = '{PERIOD}-01'",
    "a day of stays, asked first": f"{PEOPLE} stay WHERE day = '{PERIOD}-01'",
    "a day of stays": f"{PEOPLE} stay WHERE day = '{PERIOD}-02'",
    "the month of stays": f"{PEOPLE} stay",
}

# Groups of about the right size stand for districts, areas and categories, whose lists are not in the vault.
VIEWS = """
CREATE VIEW people AS SELECT person, gender, age_band AS age, sector, sector // 4 AS district, sector // 80 AS area
    FROM 'people*.parquet';
CREATE VIEW presence AS SELECT *, parse_filename(filename, true)::DATE AS day FROM 'presence/*.parquet';
CREATE VIEW visit AS SELECT *, site % 24 AS category, parse_filename(filename, true)::DATE AS day
    FROM 'visit/*.parquet' WHERE hour < 24;
"""
TABLES = [
    "SELECT count(*) FROM people GROUP BY GROUPING SETS ((sector, age), sector, (district, gender, age),"
    " (district, age), district, (area, gender, age), (area, age), area)",
    "SELECT count(DISTINCT person), count(*) FROM presence GROUP BY district, hour, isodow(day) > 5",
    *(
        f"SELECT count(DISTINCT person) FROM visit JOIN people USING (person) GROUP BY GROUPING SETS"
        f" ((), gender, age, area, {of}, ({of}, gender), ({of}, age), ({of}, area))"
        for of in ("site", "category")
    ),
    "SELECT count(DISTINCT person), count(*), sum(minutes), count(DISTINCT (person, day)) FROM visit"
    " GROUP BY GROUPING SETS ((), site, category)",
    "SELECT count(DISTINCT person), count(*) FROM visit GROUP BY category, hour // 5",
]


def timed(program: str, folder: Path, *arguments: str) -> dict[str, float]:
    """The processor seconds and the peak memory of one command."""
    environment = {**os.environ, "XDG_STATE_HOME": str(folder / "state")}
    with (folder / "log").open("w") as log:
        child = subprocess.Popen([program, *arguments], cwd=folder / "data", env=environment, stdout=log, stderr=log)
        _, status, used = os.wait4(child.pid, 0)
    if status != 0:
        sys.exit(f"{program} {arguments[0]} failed: {(folder / 'log').read_text()}")
    return {"seconds": round(used.ru_utime + used.ru_stime, 1), "mb": used.ru_maxrss // 1024}


def measure(program: str, policy: Path, raw: Path, folder: Path) -> dict[str, dict[str, float]]:
    """Loads the month with one program, asks, and then releases on a new copy each time."""
    (folder / "data").mkdir(parents=True)
    timed(program, folder, "init", ".")
    shutil.rmtree(folder / "data/policy")
    shutil.copytree(policy, folder / "data/policy")
    found = {"load": timed(program, folder, "ingest", str(raw))}
    loaded = folder.with_suffix(".loaded")
    shutil.copytree(folder, loaded)
    for name, sql in QUESTIONS.items():
        found[name] = timed(program, folder, "query", sql)
    for name, products in [("all products", r"\w+"), ("products without stays", "|".join(PLAIN))]:
        shutil.rmtree(folder)
        shutil.copytree(loaded, folder)
        file = folder / "data/policy/policy.toml"
        file.write_text(re.sub(rf'(?m)^(?!(?:{products}) )\w+ = "\w+\.toml".*$', "", file.read_text()))
        found[name] = timed(program, folder, "release", "run", "--all", "--period", PERIOD, "--partial")
    return found


def write_policy(earlier: str, folder: Path) -> Path:
    """The earlier program's policy, with every product in every month and caps that pay for them."""
    (folder / "data").mkdir(parents=True)
    timed(earlier, folder, "init", ".")
    for file in (folder / "data/policy").glob("*.toml"):
        text = re.sub(r"(?m)^(every|starts) = .*$", "", file.read_text())
        if file.name == "policy.toml":
            text = re.sub(rf'(?m)^# (?!{LEFT_OUT})(\w+ = "\w+\.toml")', r"\1", text)
            text = text.replace('rho = "0.05"', 'rho = "0.2"').replace('delta = "1e-10"', 'delta = "1e-9"')
        file.write_text(text)
    return folder / "data/policy"


def peer(loaded: Path, folder: Path) -> dict[str, dict[str, float]]:
    month = loaded / "data/vault" / PERIOD
    for kept, pattern in [("people", "people-*"), ("rows", "presence/*"), ("rows", "visit/*")]:
        key = next(loaded.glob(f"state/quorate/*/{kept}-{PERIOD}.key"))
        for table in month.glob(pattern):
            copy = folder / table.relative_to(month).with_suffix("")
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(plain(table, key).getvalue())
    os.chdir(folder)
    with duckdb.connect() as connection:
        connection.execute(VIEWS)
        began = time.process_time()
        for statement in TABLES:
            connection.execute(statement).fetchall()
        return {"products without stays": {"seconds": round(time.process_time() - began, 1)}}


def main() -> None:
    program, earlier, scratch = (Path(it).resolve() for it in sys.argv[1:4])
    sims, days = sys.argv[4:6]
    policy, raw = write_policy(str(earlier), scratch / "policy"), scratch / "operator/raw"
    world = ["--dir", str(raw.parent), "--subscribers", sims, "--days", days, "--first-day", f"{PERIOD}-01", "--varied"]
    if not raw.exists():
        timed(str(earlier), scratch / "policy", "simulate", *world)
    programs = {"quorate": program, "earlier": earlier}
    found = {name: measure(str(it), policy, raw, scratch / name) for name, it in programs.items()}
    found["duckdb"] = peer(scratch / "quorate.loaded", scratch / "peer")
    print(json.dumps({"sims": int(sims), "days": int(days), **found}, indent=1))


if __name__ == "__main__":
    main()
