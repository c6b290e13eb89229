"""A load of one day whose files are in order of time, beside DuckDB (docs/performance.md).

    python load.py QUORATE SCRATCH SIMS > load.json    # needs duckdb, pynacl

The simulator writes person by person, and operators deliver by time, so the files are sorted first.
DuckDB only reads the events and web records, hashes the id, and writes them sorted by it. Times are processor seconds.
"""

import shutil
import sys
import time
from pathlib import Path

import duckdb
from month import PERIOD, load, timed
from record import record

TIMES = {"events": "event_time", "web": "time"}


def main() -> None:
    program, scratch = (Path(it).resolve() for it in sys.argv[1:3])
    sims, day = int(sys.argv[3]), f"{PERIOD}-02"
    world = ["--dir", str(scratch / "operator"), "--subscribers", str(sims), "--days", "1", "--first-day", day]
    timed(program, scratch / "simulated", "simulate", *world, "--varied")
    raw, out = scratch / "operator/raw", scratch / "sorted.parquet"
    files = [raw / folder / f"{day}.parquet" for folder in TIMES]
    for file, column in zip(files, TIMES.values(), strict=True):
        duckdb.execute(f"COPY (FROM '{file}' ORDER BY {column}) TO '{out}' (COMPRESSION zstd)")
        out.replace(file)
    found = {"quorate": load(program, raw, scratch / "quorate")}
    began = time.process_time()
    for file in files:
        hashed = f"SELECT * REPLACE (sha256(subscriber_id) AS subscriber_id) FROM '{file}' ORDER BY subscriber_id"
        duckdb.execute(f"COPY ({hashed}) TO '{out}' (COMPRESSION zstd)")
    found["duckdb"] = {"seconds": round(time.process_time() - began, 2)}
    rows = sum(duckdb.sql(f"SELECT count(*) FROM '{it}'").fetchall()[0][0] for it in files)
    shutil.rmtree(scratch)
    record(f"load.py QUORATE SCRATCH {sims}", {"sims": sims, "rows": rows, **found})


if __name__ == "__main__":
    main()
