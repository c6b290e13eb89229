#!/usr/bin/env python3
"""Makes uncorrected.tar.xz with a program from before weighted answers were corrected: uncorrected.py PROGRAM

1,500 customers of 6,000 adults live in LS6. On three days, half of them work in town; the others spend one evening in
LS17. Their phones are mostly silent. As many live in LS17 and are never seen, so that it has a weight.
`answers.json` has what that program printed for a weighted question.
"""

import datetime
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

PROGRAM, ARCHIVE = os.path.realpath(sys.argv[1]), pathlib.Path(__file__).resolve().with_suffix(".tar.xz")
SQL = "SELECT district, COUNT(DISTINCT subscriber_id) AS people FROM stay GROUP BY 1 ORDER BY 1 DESC"
# A mast every kilometre in and around Leeds.
MASTS = {
    f"m{north}-{east}": f"{53.77 + 0.009 * north:.4f},{-1.62 + 0.015 * east:.4f}"
    for north in range(13)
    for east in range(13)
}
HOME, WORK, SHOP = "m5-4", "m3-5", "m10-6"


def events(day, coin):
    midnight = int(datetime.datetime(2026, 12, day, tzinfo=datetime.UTC).timestamp())
    for person in range(1500):
        mast, hours = (WORK, range(9, 17)) if person % 2 else (SHOP, range(16, 21) if day == 2 else [])
        for minute in sorted(coin.sample(range(300, 1380), 6 + person % 13)):
            yield f"s{person},{1000 * (midnight + 60 * minute)},{mast if minute // 60 in hours else HOME},1"


with tempfile.TemporaryDirectory() as folder:
    top, coin = pathlib.Path(folder), random.Random(1)

    def run(*words):
        place = top / "data" if (top / "data").exists() else top
        return subprocess.run(
            [PROGRAM, *words],
            cwd=place,
            env={**os.environ, "XDG_STATE_HOME": f"{top}/state"},
            text=True,
            stdout=subprocess.PIPE,
            check=True,
        ).stdout

    files = {
        "_SUCCESS": [],
        "customers.csv": [
            "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role"
        ]
        + [
            f"s{person},a{person},F,1980,{'LS6 1AA' if person < 1500 else 'LS17 8AA'},2020-01-01,,true,false,true,phone"
            for person in range(3000)
        ],
        "cells.csv": ["cell_id,latitude,longitude,valid_date_start,valid_date_end"]
        + [f"{name},{at},2020-01-01," for name, at in MASTS.items()],
        "population.csv": ["zone,people,gender,age_band", "LS6 1,6000,,", "LS17 8,6000,,"],
        **{
            f"events/2026-12-0{day}.csv": ["subscriber_id,event_time,cell_id,mcc", *events(day, coin)]
            for day in (1, 2, 3)
        },
    }
    (top / "raw/events").mkdir(parents=True)
    for name, lines in files.items():
        (top / "raw" / name).write_text("".join(line + "\n" for line in lines))
    run("init", "data", "--fixed-prices")
    policy = top / "data/policy/policy.toml"
    text = policy.read_text().split("\n[products]")[0].replace("coverage = []", 'coverage = ["LS"]')
    for small, large in [('"0.05"', '"0.5"'), ('"0.0045"', '"0.4"'), ('"1e-10"', '"1e-8"'), ('"4e-11"', '"5e-9"')]:
        text = text.replace(small, large)
    text = re.sub(r'(\[questions\].*?\nrho = )"[0-9.]+"', r'\1"0.1"', text, count=1, flags=re.S)
    policy.write_text(text + '\n[products]\nresidents = "residents.toml"\n')
    (top / "data/policy/residents.toml").write_text(
        'product = "residents"\npurpose = "A test"\n[[family]]\ndelta = "1e-12"\nrows = []\ncontribution_bound = 1\n'
        'tables = [{ name = "sector", by = ["sector"], rho = "0.05" }]\n'
    )
    run("ingest", f"{top}/raw")
    run("release", "run", "residents", "--period", "2026-12", "--partial")
    # The month's first sum measures how well phones are seen.
    run("query", "SELECT COUNT(*) FROM trip")
    printed = [
        json.loads(run("query", "--json", "--within", "50", "--weighted", *flags, SQL))["rows"]
        for flags in ([], ["--ranges"])
    ]
    (top / "answers.json").write_text(json.dumps(printed))
    next((top / "state/quorate").glob("data-*")).rename(top / "keys")
    subprocess.run(["tar", "-cJf", ARCHIVE, "data", "keys", "answers.json"], cwd=top, check=True)
