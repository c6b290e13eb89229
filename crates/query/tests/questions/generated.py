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
    epoch_ms("time")::date AS day, hour(epoch_ms("time")) AS hour,
    if(isodow(day) > 5, 'weekend', 'weekday') AS day_type,
    CASE WHEN hour < 10 THEN '06-10' WHEN hour < 16 THEN '10-16' WHEN hour < 20 THEN '16-20'
      ELSE '20-24' END AS daypart
  FROM 'web/{days}.csv';
"""

both, november = (duckdb.connect().execute(VIEWS.format(days=it)) for it in ["*", "2026-11-*"])
for sql in sys.argv[1:]:
    database = both if "2026-10" in sql else november
    rows = database.execute(f"SELECT coalesce(COLUMNS(*)::text, 'NULL') FROM ({sql})").fetchall()
    print(";".join("|".join(row) for row in rows))
