"""Holds `migration` against simulated people of whom some exchange their lives in July (docs/place-accuracy.md).

    python migration.py PROGRAM FOLDER     # FOLDER is new

It simulates 3 days in each month of a year. From July on, pairs of customers have each other's events, and so each other's homes.
It finds their homes and moves in the vault by itself, splits the error against the truth, and compares releases at the default price and at
100 times that. Needs what place.py needs, and blake3.
"""

import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

import duckdb
import pandas as pd
from blake3 import blake3
from stays import LAD, STAY, Month, periods, sectors

program, folder = sys.argv[1], Path(sys.argv[2]).absolute()
YEAR, MOVERS, data = 2025, 12_000, folder / "data"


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
    run("ingest", raw)


def one_place(one, other):
    return 4 * len({*one} & {*other}) >= len(one) + len(other)


def usual(homes):
    """The home of some months, the latest first."""
    known = [it for it in homes if it]
    return max(known, key=lambda own: sum(one_place(own, it) for it in known)) if len(known) >= 3 else None


def homes(month, ids, is_nearest):
    """The home of each subscriber who is a person of a month: its sectors, the person's own first."""
    found = {}
    for person, _, address, locate in month.located(is_nearest):
        pieces = month.pieces(month.sealed.get(person, {}))
        found[person] = ()
        if (mast := month.home([it for it in pieces if it[4] == STAY])) is not None:
            own = month.sectors(pieces, address, locate)[mast]
            tile = [it for it, _ in sorted(month.shares[mast], key=lambda it: (-it[1], it[0])) if it != own]
            found[person] = (own,) if own == address or is_nearest else (own, *tile[:2])
    key, known = (month.keys / f"pseudonym-{month.period}.key").read_bytes()[:32], month.table("pseudonyms")
    person_of = dict(zip(known.pseudonym, known.person))
    persons = {it: person_of.get(blake3(it.encode(), key=key).digest(16)) for it in ids}
    return {it: found[person] for it, person in persons.items() if person in found}


def moves(months):
    """The exact people by the authorities of both half-years."""
    counts = Counter()
    for it in set.intersection(*map(set, months)):
        after, before = (usual([own[it] for own in reversed(half)]) for half in (months[6:], months[:6]))
        if before and after and not one_place(before, after) and LAD[before[0]] != LAD[after[0]]:
            counts[LAD[before[0]], LAD[after[0]]] += 1
    return pd.Series(counts)


def released(*more):
    run("release", "run", "migration", "--period", f"{YEAR}-12", *more)
    table = pd.read_csv(max(data.glob("releases/migration-*/data.csv")), dtype=str).set_index(["origin_lad", "destination_lad"])
    return table[table.people.str.isdigit()][["people", "people_lo", "people_hi"]].astype(int).rename_axis([None, None])


# One phone of each account stands for its person.
ids = duckdb.sql(f"select min(subscriber_id) from '{raw}/customers.parquet' where sim_role = 'phone' and user_is_holder::boolean group by account_id")
ids = [it for (it,) in ids.fetchall()]
year = [[homes(month, ids, it) for it in (False, True)] for month in (Month(data, *it) for it in periods(data))]
exact, at_masts = map(moves, zip(*year))
true = pd.Series(Counter(duckdb.sql("select origin_lad, destination_lad from pairs where origin_lad <> destination_lad").fetchall()))
share, error = exact.sum() / true.sum(), lambda found, other, of=true: found.sub(other, fill_value=0).abs().sum() / of.sum()
print(f"{true.sum()} true moves: found {share:.2f}, error {error(exact, true):.2f}, pattern {error(exact / share, true):.2f}; method {error(at_masts, true):.2f}, place {error(exact, at_masts):.2f}")
for price, more in ("0.001", ()), ("0.1", ("--correct", "--reason", "A comparison")):
    edit("policy/migration.toml", ('"0.001"', f'"{price}"'))
    table = released(*more)
    own = exact.reindex(table.index, fill_value=0)
    print(f"at rho {price}: {len(table)} pairs, {own.between(table.people_lo, table.people_hi).sum()} intervals hold the exact count, noise {error(table.people, own, own):.3f}")
