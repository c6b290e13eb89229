"""Holds `migration` against simulated people of whom some exchange their lives in July (docs/place.md).

    python migration.py PROGRAM FOLDER     # FOLDER is new

It simulates 3 days in each month of a year. From July on, pairs of customers have each other's events, and so each other's homes.
The release is made twice: at 100 times the price, which stands in for the exact figures, and at the default. Needs duckdb and pandas.
"""

import re
import shutil
import subprocess
import sys
from pathlib import Path

import duckdb
import pandas as pd

program, folder = sys.argv[1], Path(sys.argv[2]).absolute()
YEAR, MOVERS, data = 2025, 12_000, folder / "data"
sectors = pd.read_csv(Path(__file__).parents[2] / "crates/reference/pack/sectors.csv.gz")


def run(*arguments, cwd=data):
    done = subprocess.run([program, *map(str, arguments)], cwd=cwd, capture_output=True, text=True)
    if done.returncode:
        sys.exit(done.stderr)


def edit(name, *changes):
    text = (data / name).read_text()
    for old, new in changes:
        text = re.sub(old, new, text, flags=re.M)
    (data / name).write_text(text)


folder.mkdir()
run("init", data, "--keys", folder / "keys", cwd=folder)
edit("quorate.toml", ("rows = 92, stays = 40, people = 92", "rows = 3650, stays = 3650, people = 3650"))
edit("policy/policy.toml", ("^# link_months", "link_months"), ("^# migration =", "migration ="), ("^(residents|presence|web_audience) = .*", ""), ('^rho = "0.05"', 'rho = "0.3"'))
for month in range(1, 13):
    raw = folder / f"{month}/raw"
    run("simulate", "--dir", raw.parent, "--subscribers", 40_000, "--first-day", f"{YEAR}-{month:02}-10", "--days", 3, "--pages", 0, "--origin", "M", "--varied")
    if month == 1:
        duckdb.sql(f"""
            create table pairs as
            with customers as (from '{raw}/customers.parquet'),
            movers as (
                select subscriber_id, lad, row_number() over (order by hash(subscriber_id)) - 1 as number
                from customers join sectors on sector = postcode[:-3]
                where sim_role = 'phone' and user_is_holder::boolean and not opt_out::boolean and birth_year::int < {YEAR - 19} and end_date is null
                  and start_date::date < '{YEAR - 1}-12-01' and account_id in (select account_id from customers group by 1 having count(*) = 1)
                  and subscriber_id not in (select subscriber_id from read_csv('{raw}/opt_out.csv', all_varchar = true))
                qualify number < {MOVERS})
            select one.subscriber_id, other.subscriber_id as mover, other.lad as origin_lad, one.lad as destination_lad
            from movers one join movers other on other.number = xor(one.number, 1)""")
    for path in raw.glob("events/*.parquet") if month >= 7 else ():
        events = duckdb.sql(f"select it.* replace (coalesce(mover, subscriber_id) as subscriber_id) from '{path}' it left join pairs using (subscriber_id)")
        events.to_parquet(str(folder / "events"))
        (folder / "events").replace(path)
    shutil.rmtree(raw / "web")
    run("ingest", raw)


def released(*more):
    run("release", "run", "migration", "--period", f"{YEAR}-12", *more)
    table = pd.read_csv(max(data.glob("releases/migration-*/data.csv")), dtype=str).set_index(["origin_lad", "destination_lad"])
    return table.people[table.people.str.isdigit()].astype(int)


true = duckdb.sql("select origin_lad, destination_lad, count(*) as people from pairs where origin_lad <> destination_lad group by all").df()
true = true.set_index(["origin_lad", "destination_lad"]).people
printed = released()
edit("policy/migration.toml", ('"0.001"', '"0.1"'))
exact = released("--correct", "--reason", "A comparison")
true = true.reindex(exact.index, fill_value=0)
share, error = exact.sum() / true.sum(), lambda found, true: (found - true).abs().sum() / true.sum()
print(f"{len(exact)} pairs of authorities, {(true == 0).sum()} of them without a true move: found {share:.2f}, error {error(exact, true):.2f}, pattern {error(exact / share, true):.2f}")
print(f"{len(printed)} pairs at the default price: noise {error(printed, exact[printed.index]):.2f}")
