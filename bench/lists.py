"""Weighs one row a person, with lists, against one row a visit (docs/design/storage.md). Needs numpy and pyarrow.

    python lists.py FOLDER     # writes 2.7 million people with 10 visits each, as workload W1 draws them, in each layout

It prints bytes and the least processor time of five decodes on one thread. pyarrow's reader stands in for the program's.
"""

import sys
import time
from pathlib import Path

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq

PEOPLE, VISITS, GROUP = 2_700_000, 10, 131_072
LIST = pa.list_(pa.field("item", pa.uint32(), False))
sites = np.sort((np.random.default_rng(1).random((PEOPLE, VISITS)) ** 3 * 10_000).astype(np.uint32)).ravel()
persons = np.arange(PEOPLE, dtype=np.uint32)
rows = pa.table({"person": persons.repeat(VISITS), "site": sites})
lists = pa.table({"person": persons, "site": pa.ListArray.from_arrays(np.arange(PEOPLE + 1, dtype=np.int32) * VISITS, sites)})
for name, table, group in [
    ("one row a visit", rows, GROUP),
    ("one row a person", lists, GROUP // VISITS),
    ("the sites alone", rows.select(["site"]), GROUP),
]:
    path = Path(sys.argv[1]) / "layout.parquet"
    required = pa.schema([pa.field(it.name, LIST if pa.types.is_list(it.type) else it.type, False) for it in table.schema])
    pq.write_table(table.cast(required), path, row_group_size=group, compression="zstd", compression_level=1, use_dictionary=False)
    times = []
    for _ in range(5):
        started = time.process_time()
        for batch in pq.ParquetFile(path).iter_batches(batch_size=group // 16, use_threads=False):
            pass
        times.append(time.process_time() - started)
    print(f"{name}: {path.stat().st_size / len(sites):.2f} bytes and {min(times) / len(sites) * 1e9:.1f} ns a visit")
    path.unlink()
