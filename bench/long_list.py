"""Loads, releases and asks the same number of web records under a short and a long list of sites (docs/audience-accuracy.md).

    python long_list.py QUORATE [PEOPLE [SITES ...]]

Needs duckdb, which makes the files and counts the truth. Each person has 30 records in two days, at subdomains of sites
whose popularity follows Zipf's law. Four sites share a brand, and categories are IAB ids. The policy is the default one.
"""

import csv
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import duckdb

program, people = Path(sys.argv[1]).resolve(), int(sys.argv[2]) if len(sys.argv) > 2 else 200_000
pack = Path(__file__).parents[1] / "crates/reference/pack"
LIST = """[sites]
list = "sites.csv"
key = "domain"
label = "domain"
brand = "brand"
category = "iab"
categories = "iab"
none_sensitive = "made up"
"""
PEOPLE_BY = "SELECT {0}, COUNT(DISTINCT subscriber_id) AS people FROM visit GROUP BY {0}"


def make(folder, sites):
    raw = folder / "raw"
    (raw / "web").mkdir(parents=True)
    (raw / "_SUCCESS").touch()
    duckdb.sql(f"""create or replace table site as select range as number, 's' || range || '.example' as domain,
        'Brand ' || range // 4 as brand, (['179', '473', '483', '653', '1', '210'])[1 + range % 6] as iab from range({sites})""")
    duckdb.sql(f"""create or replace table web as select 'p' || range // 30 as subscriber_id,
        1790895600000 + (hash(range, 1) % 172800000)::bigint as time, 60 as duration_s,
        floor(pow({sites} + 1, hash(range, 2) % 1000003 / 1000003))::int - 1 as number from range({30 * people})""")
    duckdb.sql(f"""with home as (select list(sector) as sectors from read_csv('{pack}/sectors.csv.gz'))
        select 'p' || range as subscriber_id, 'a' || range as account_id, (['F', 'M'])[1 + range % 2] as gender,
        1945 + range % 59 as birth_year, sectors[1 + range % len(sectors)] || 'AA' as postcode, '2020-01-01' as start_date,
        null as end_date, true as user_is_holder, false as opt_out, true as consent_vas, 'phone' as sim_role
        from range({people}), home""").write_csv(str(raw / "customers.csv"))
    records = "select subscriber_id, time, duration_s, (['www.', 'm.', ''])[1 + time % 3] || domain as host from web join site using (number)"
    duckdb.sql(records).write_parquet(str(raw / "web/2026-10-02..2026-10-03.parquet"))
    run(folder, "init", "data", "--fixed-prices")
    duckdb.sql("select domain, brand, iab from site order by number").write_csv(str(folder / "data/mapping/sites.csv"))
    with open(folder / "data/mapping/web.toml", "a") as mapping:
        mapping.write(LIST)


def run(folder, *arguments):
    """What a command prints, and its CPU time and peak memory."""
    keys = {**os.environ, "XDG_STATE_HOME": str(folder / "keys")}
    config = [] if arguments[0] == "init" else ["--config", "data/quorate.toml"]
    with open(folder / "out", "w") as out, open(folder / "err", "w") as err:
        child = subprocess.Popen([program, *config, *arguments], cwd=folder, env=keys, stdout=out, stderr=err)
        _, status, used = os.wait4(child.pid, 0)
    if status:
        sys.exit((folder / "err").read_text())
    return (folder / "out").read_text(), f"{used.ru_utime + used.ru_stime:.1f} s, {used.ru_maxrss // 1024} MB"


def held(rows, key, column):
    """How many of the published intervals hold the true audience."""
    truth = dict(duckdb.sql(f"select {column}, count(distinct subscriber_id) from web join site using (number) group by 1").fetchall())
    shown = [it for it in rows if it["people"].isdigit()]
    return f"{sum(int(it['people_lo']) <= truth[it[key]] <= int(it['people_hi']) for it in shown)} of {len(shown)}"


print("| sites | load | release | page | sites whose interval holds | question by brand | brands whose interval holds |\n|---|---|---|---|---|---|---|")
for sites in map(int, sys.argv[3:] or [200, 20_000]):
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch)
        make(folder, sites)
        _, load = run(folder, "ingest", "raw")
        _, release = run(folder, "release", "run", "web_audience", "--period", "2026-10")
        (page,) = folder.glob("data/releases/*/report.html")
        rows = [it for it in csv.DictReader(page.with_name("data.csv").read_text().splitlines()) if it["level"] == "site"]
        answer, question = run(folder, "query", PEOPLE_BY.format("brand"), "--period", "2026-10", "--csv")
        brands = held(csv.DictReader(answer.splitlines()), "brand", "brand")
        size = f"{page.stat().st_size / 1e6:.1f} MB"
        print(f"| {sites:,} | {load} | {release} | {size} | {held(rows, 'site', 'domain')} | {question} | {brands} |", flush=True)
