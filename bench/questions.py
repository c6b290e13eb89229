"""What a default month pays for, and how honest its forecasts are: 200 seeded questions.

usage: questions.py QUORATE FOLDER SIMS DAYS [--towns]

It simulates an operator in FOLDER, releases the catalogue, and asks each question by default. The
true groups come from a copy that pays 20 times the full price, unless the answer's own intervals
and threshold show that 97 % of its people are within 10 %. A second run reuses both.
With --towns it asks 60 questions, half of them about one district, and counts those that return a figure.
"""

import json
import random
import re
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import Any

PROGRAM, FOLDER = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
SIMS, DAYS = sys.argv[3:5]
PEOPLE = "COUNT(DISTINCT s.subscriber_id)"
OF_PEOPLE = ["gender", "age_band", "s.area"]

# For each view, its groups and its conditions.
VIEWS = {
    "subscriber": (["s.district", "s.lad"], ["age_band >= '55'", "s.area = 'SG'"]),
    "visit": (
        ["category", "site", "hour", "day"],
        ["category = 'News'", "site = 'bbc.co.uk'", "hour >= 18", "minutes >= 2"],
    ),
    "presence": (["v.district", "hour", "day"], ["v.district = 'SG1'", "hour BETWEEN 7 AND 9"]),
    "stay": (
        ["v.district", "v.lad", "segment", "dwell", "daypart", "day"],
        ["segment = 'visitor'", "minutes >= 60", "v.district = 'SG1'"],
    ),
    "trip": (
        ["purpose", "distance_band", "hour", "day_type", "from_lad", "to_district"],
        ["purpose = 'home_other'", "daypart = '06-10'", "from_district = 'SG1'"],
    ),
    "routine": (["radius", "trips_a_day", "home_lad"], ["age_band < '35'"]),
}


def question(rng: random.Random) -> str:
    """One or two groups, a condition in half of all, and a sum in a third of those about rows."""
    view = rng.choices(list(VIEWS), [2, 5, 2, 5, 5, 1])[0]
    groups, conditions = VIEWS[view]
    keys = {rng.choice(groups + OF_PEOPLE)}
    if rng.random() < 0.25:
        keys.add(rng.choice(OF_PEOPLE))
    if keys & {"s.district", "s.lad"}:
        keys.discard("s.area")
    number = PEOPLE
    if view in ("visit", "stay", "trip") and rng.random() < 1 / 3:
        number = rng.choice(["COUNT(*)", "COUNT(*)", "SUM(minutes)", "AVG(minutes)"])
    rows = "subscriber s"
    if view != "subscriber":
        rows += f" JOIN {view} v USING (subscriber_id)"
    if rng.random() < 0.5:
        rows += " WHERE " + rng.choice([*conditions, "gender = 'F'"])
    by = ", ".join(sorted(keys))
    columns = f"concat_ws('|', {by}) AS key, {number} AS n, {PEOPLE} + 0 AS people"
    return f"SELECT {columns} FROM {rows} GROUP BY {by}"


def run(folder: str, *words: str) -> subprocess.CompletedProcess[str]:
    command = [str(PROGRAM), *words]
    return subprocess.run(command, cwd=FOLDER / folder, capture_output=True, text=True, check=False)


def ask(operator: str, *words: str) -> dict[str, Any]:
    done = run(f"{operator}/data", "query", "--json", *words)
    if done.returncode:
        print("refused:", words[-1], done.stdout, done.stderr)
        return {"rows": [], "questions": []}
    return dict(json.loads(done.stdout))


def copy(source: str, target: str) -> None:
    shutil.rmtree(FOLDER / target, ignore_errors=True)
    shutil.copytree(FOLDER / source, FOLDER / target)
    config = FOLDER / target / "data/quorate.toml"
    config.write_text(config.read_text().replace(str(FOLDER / source), str(FOLDER / target)))


def prepare() -> None:
    (FOLDER / "released").mkdir(parents=True)
    size = ["--subscribers", SIMS, "--days", DAYS, "--pages", "3", "--origin", "SG"]
    world = run(".", "simulate", "--dir", "world", "--first-day", "2026-10-02", *size)
    world.check_returncode()
    run("released", "init", "data", "--keys", str(FOLDER / "released/keys")).check_returncode()
    run("released/data", "ingest", str(FOLDER / "world/raw")).check_returncode()
    # Among all districts of Britain, nearly all empty, any forecast would be within 20 points.
    areas = world.stdout.splitlines()[0].split(" in ")[-1].split()
    policy = FOLDER / "released/data/policy/policy.toml"
    policy.write_text(policy.read_text().replace("coverage = []", f"coverage = {areas}"))
    copy("released", "generous")
    policy = FOLDER / "generous/data/policy/policy.toml"
    text = policy.read_text().split("[importance]")[0].replace("within_percent = 10", "")
    for old, new in [("0.05", "0.4"), ("0.0045", "0.4"), ("0.0005", "0.01")]:
        text = text.replace(f'"{old}"', f'"{new}"')
    policy.write_text(text + "[products]\n")
    run("released/data", "release", "run", "--all", "--partial", "--period", "2026-10")


def true_groups(sql: str) -> list[dict[str, Any]]:
    stored = FOLDER / "truth.json"
    truths = json.loads(stored.read_text()) if stored.exists() else {}
    if sql not in truths:
        # A copy's reserve pays for 13 of the dearest questions.
        if len(truths) % 13 == 0 or not (FOLDER / "exact").exists():
            copy("generous", "exact")
        truths[sql] = ask("exact", sql)["rows"]
        stored.write_text(json.dumps(truths))
    return list(truths[sql])


def is_sure(row: dict[str, Any]) -> bool:
    return bool(row["n"] and row["n_hi"] - row["n_lo"] <= row["n"] / 5)


def score(sql: str) -> dict[str, float]:
    """The price, and the shares of the people whose number, or its interval, is within 10 %."""
    plan = ask("asked", "--dry-run", sql).get("plan", "")
    expected = re.search(r"expected: (?:under )?([\d.]+|no) ", plan)
    threshold = re.search(r"published if at least (\d+)", plan)
    answer = ask("asked", sql)
    rho, shown, groups = (
        sum(float(it[key]) for it in answer["questions"]) for key in ["rho", "groups_published", "groups_asked"]
    )
    hidden_at_most = (groups - shown) * int(threshold[1]) if threshold else 0
    people = max(1, hidden_at_most + sum(row["people"] for row in answer["rows"]))
    near = sure = sum(row["people"] for row in answer["rows"] if is_sure(row))
    if sure < 0.97 * people:
        truth = true_groups(sql)
        found = {row["key"]: row for row in answer["rows"] if row["n"]}
        pairs = [(row, found[row["key"]]) for row in truth if row["key"] in found and row["n"]]
        near = sum(row["people"] for row, own in pairs if abs(own["n"] / row["n"] - 1) <= 0.1)
        sure = sum(row["people"] for row, own in pairs if is_sure(own))
        people = max(1, sum(row["people"] for row in truth))
    figures = {"rho": rho, "near": near / people, "sure": sure / people, "people": people}
    figures["shown"] = 100 * shown / max(1, groups)
    if expected:
        figures["expected"] = float(expected[1].replace("no", "0"))
    print(*(f"{name} {it:.3g}" for name, it in figures.items()), sql, flush=True)
    return figures


def count_figures(statements: list[str], rng: random.Random) -> None:
    """Whether each charged question returns a figure, and each offer after a refusal."""
    districts = ask("asked", "SELECT district FROM released.residents__district ORDER BY 1")["rows"]
    outcomes: Counter[str] = Counter()
    for number, sql in enumerate(statements):
        if number % 2:
            town = rng.choice(districts)["district"]
            place = (
                "to_district"
                if " trip " in sql
                else "v.district"
                if re.search(" (stay|presence) ", sql)
                else "s.district"
            )
            sql = sql.replace("SG1", town).replace("s.area = 'SG'", "true")
            sql = sql.replace(" GROUP BY", f" {'AND' if 'WHERE' in sql else 'WHERE'} {place} = '{town}' GROUP BY")
        sql, kind = sql.replace(f", {PEOPLE} + 0 AS people", ""), "question"
        done = run("asked/data", "query", "--json", sql)
        if offer := re.search(r'coarser question: ([^"\n]*)', done.stdout + done.stderr):
            done, kind = (run("asked/data", "query", "--json", offer[1].replace("AS people", "AS n")), "offer")
        outcome = f"{kind} refused"
        if not done.returncode:
            answer = json.loads(done.stdout)
            price = "charged" if any(float(paid["rho"]) for paid in answer["questions"]) else "free"
            has_figure = any(row["n"] for row in answer["rows"])
            outcome = f"{kind} {price}, {'with' if has_figure else 'without'} a figure"
        outcomes[outcome] += 1
        print(outcome, sql, flush=True)
    print(*(f"{count} x {outcome}" for outcome, count in sorted(outcomes.items())), sep="\n")


def main() -> None:
    rng = random.Random(1)
    statements = list(dict.fromkeys(question(rng) for _ in range(1000)))[:200]
    if not FOLDER.exists():
        prepare()
    copy("released", "asked")
    if "--towns" in sys.argv:
        count_figures(statements[:60], rng)
        return
    scores = [score(sql) for sql in statements]
    print(f"{len(scores)} questions cost rho {sum(it['rho'] for it in scores):.5f}")
    for name, what in [("near", "numbers"), ("sure", "intervals")]:
        pooled = sum(it[name] * it["people"] for it in scores) / sum(it["people"] for it in scores)
        mean = sum(it[name] for it in scores) / len(scores)
        print(f"people in {what} within 10 %: {pooled:.0%} of all, {mean:.0%} of a mean question")
    honest = [abs(it["shown"] - it["expected"]) <= 20 for it in scores if "expected" in it]
    print(f"forecasts within 20 points: {sum(honest)} of {len(honest)}")


main()
