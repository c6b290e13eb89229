"""Compares a round of many local clients with one client's release of its own, at the same price for each.

usage: run.py QUORATE NEW-FOLDER [CLIENTS]
Each client has one town centre. A modelled person stays in 3.2 neighbouring centres on average, and one in a
hundred in 13 or more. Prices are the defaults for 27 million customers.
"""

import collections
import csv
import gzip
import json
import math
import os
import pathlib
import random
import statistics
import subprocess
import sys
import time

PROGRAM, TOP = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
CLIENTS = int(sys.argv[3]) if len(sys.argv) > 3 else 300
PACK = pathlib.Path(__file__).resolve().parents[2] / "crates/reference/pack"
RAW, DATA = TOP / "raw", TOP / "data"
PEOPLE, DAYS, MEAN_CENTRES = 100_000, 5, 3.2
# 1 October 2026, 08:00 local time.
MORNING_S = 1_790_838_000


def run(*words: str, folder: pathlib.Path = DATA) -> None:
    environment = {**os.environ, "XDG_STATE_HOME": str(TOP / "state")}
    done = subprocess.run([PROGRAM, *words], cwd=folder, env=environment, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(done.stderr)


def write(name: str, header: str, rows: list[str]) -> None:
    (RAW / name).write_text("\n".join([header, *rows]) + "\n")


def centres() -> list[tuple[float, float]]:
    """The latitude and longitude of the largest towns that lie apart, one more than there are clients."""
    with gzip.open(PACK / "sectors.csv.gz", "rt") as file:
        sectors = {row["sector"]: (float(row["lat"]), float(row["lon"])) for row in csv.DictReader(file)}
    found: list[tuple[float, float]] = []
    for line in (PACK / "towns.csv").read_text().splitlines()[2:]:
        centre = sectors[line.split(";")[1]]
        if all(math.dist(centre, other) > 0.09 for other in found):
            found.append(centre)
    return found[: CLIENTS + 1]


def write_records(towns: list[tuple[float, float]]) -> collections.Counter[str]:
    """Returns the true people of each zone."""
    (RAW / "events").mkdir(parents=True)
    # Eight masts around the one in use keep its coverage inside the zone.
    masts = [
        f"c{town}_{mast},{lat + (mast // 3 - 1) * 0.003:.5f},{lon + (mast % 3 - 1) * 0.005:.5f},2019-01-01,"
        for town, (lat, lon) in enumerate(towns)
        for mast in range(9)
    ]
    write("cells.csv", "cell_id,latitude,longitude,valid_date_start,valid_date_end", masts)
    columns = "gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role"
    customers = [f"00101{who:010},a{who},F,1980,BL0 9ZZ,2020-01-01,,true,false,true,phone" for who in range(PEOPLE)]
    write("customers.csv", f"subscriber_id,account_id,{columns}", customers)
    near = [sorted((math.dist(home, other), town) for town, other in enumerate(towns)) for home in towns]
    chance, truth = random.Random(1), collections.Counter[str]()
    days: list[list[str]] = [[] for _ in range(DAYS)]
    homes = chance.choices(range(len(towns)), [1 / (rank + 3) for rank in range(len(towns))], k=PEOPLE)
    for who, home in enumerate(homes):
        visited = min(1 + int(chance.expovariate(-math.log(1 - 1 / MEAN_CENTRES))), 4 * DAYS)
        for visit, (_, town) in enumerate(near[home][:visited]):
            truth[f"town{town}"] += 1
            day = (who + visit) % DAYS
            start = MORNING_S + day * 86_400 + visit // DAYS * 12_000 + chance.randrange(3_600)
            days[day] += [f"00101{who:010},{(start + step * 1_200) * 1_000},c{town}_4,1" for step in range(3)]
    for day, events in enumerate(days):
        write(f"events/2026-10-{day + 1:02}.csv", "subscriber_id,event_time,cell_id,mcc", events)
    (RAW / "_SUCCESS").touch()
    return truth


def main() -> None:
    towns = centres()
    truth = write_records(towns)
    run("init", "data", folder=TOP)
    policy = DATA / "policy/policy.toml"
    head = policy.read_text().split("\n[importance]")[0]
    products = '[products]\nresidents = "residents.toml"\nzone_visitors = "zone_visitors.toml"'
    policy.write_text(f"people = 27_000_000\n{head}\n{products}\n")
    run("ingest", str(RAW))
    share = f"{math.floor(10_000 / len(towns)) / 10_000}"
    terms = ["--kind", "commercial", "--purpose", "retail", "--products", "zone_visitors", "--from", "2026-10"]
    for town, (lat, lon) in enumerate(towns):
        run("partner", "add", f"client{town}", *terms, "--questions", share)
        run("zones", "add", f"town{town}", "--circle", f"{lat},{lon},1500", "--snap", "--partner", f"client{town}")
    month = ["--period", "2026-10", "--partial"]
    run("release", "run", "zone_visitors", "--for", "client0", *month)
    began = time.monotonic()
    run("release", "run", "--all", *month)
    alone, *members = sorted((DATA / "answers").glob("zone_visitors-*"))
    print(f"{len(members)} members in {time.monotonic() - began:.0f} s")
    before, after = (json.loads((folder / "manifest.json").read_text()) for folder in [alone, members[0]])
    print(f"each pays rho {before['rho']} alone, and {after['rho']} in the round")
    for single, joint in zip(before["marginals"], after["marginals"], strict=True):
        pairs = zip([single, *single.get("sums", [])], [joint, *joint.get("sums", [])], strict=True)
        # A sum has no noise where none of its cells is published.
        parts = ", ".join(f"1/{(old['sigma'] / new['sigma']) ** 2:.0f}" for old, new in pairs if old["sigma"])
        print(f"{single['name']}: variance {parts}; threshold {single['threshold']} to {joint['threshold']}")
    rows = [row for folder in members for row in csv.DictReader((folder / "data.csv").read_text().splitlines())]
    totals = [row for row in rows if row["level"] == "zone"]
    held = sum(int(row["people_lo"]) <= truth[row["zone"]] <= int(row["people_hi"]) for row in totals)
    ratio = statistics.median(int(row["people"]) / truth[row["zone"]] for row in totals)
    print(f"{len(totals)} zones are published, at {ratio:.2f} of the truth; {held} intervals hold it")


main()
