"""Answers statements with DuckDB from the raw files of `readers.rs`, in the working folder.

Prints one line for each statement: rows are separated by `;` and values by `|`.
A statement that names no day of October is about November, the newest month.
"""

import sys

import duckdb

VIEWS = """
CREATE TABLE subscriber AS
  SELECT subscriber_id, gender, split_part(postcode, ' ', 1) AS district FROM 'customers.csv';
CREATE TABLE visit AS
  SELECT subscriber_id, replace(host, 'www.', '') AS site, #6 // 60 AS minutes,
    epoch_ms("time")::date AS day, hour(epoch_ms("time")) AS hour
  FROM 'web/{days}.csv';
"""

both, november = (duckdb.connect().execute(VIEWS.format(days=it)) for it in ["*", "2026-11-*"])
for sql in sys.argv[1:]:
    database = both if "2026-10" in sql else november
    rows = database.execute(f"SELECT coalesce(COLUMNS(*)::text, 'NULL') FROM ({sql})").fetchall()
    print(";".join("|".join(row) for row in rows))
