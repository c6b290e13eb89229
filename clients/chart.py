"""Superset in its own environment: a database, its tables, and a chart's question of one of them.

usage: chart.py FOLDER URL
"""

import os
import sys
from datetime import datetime
from pathlib import Path

folder, url = Path(sys.argv[1]), sys.argv[2]
folder.mkdir(exist_ok=True)
config = folder / "superset_config.py"
config.write_text(
    f"SECRET_KEY = 'for the length of this check'\nSQLALCHEMY_DATABASE_URI = 'sqlite:///{folder}/superset.db'\n"
    "FILTER_STATE_CACHE_CONFIG = EXPLORE_FORM_DATA_CACHE_CONFIG = {'CACHE_TYPE': 'SimpleCache'}\n")
os.environ["SUPERSET_CONFIG_PATH"] = str(config)

from superset.app import create_app  # noqa: E402

app = create_app()
with app.app_context():
    from flask_migrate import upgrade
    from superset import db
    from superset.connectors.sqla.models import SqlaTable
    from superset.models.core import Database

    upgrade(directory=str(Path(sys.modules["superset"].__file__).parent / "migrations"))
    own = Database(database_name="quorate", sqlalchemy_uri=url)
    own.set_sqlalchemy_uri(url)
    db.session.add(own)
    db.session.commit()
    names = {it[0] for it in own.get_all_table_names_in_schema(catalog=None, schema="released")}
    assert "presence" in names, names
    table = SqlaTable(table_name="presence", schema="released", database=own)
    db.session.add(table)
    db.session.commit()
    table.fetch_metadata()
    db.session.commit()
    sum_of = {"expressionType": "SIMPLE", "column": {"column_name": "people"}, "aggregate": "SUM", "label": "people"}
    period = table.get_column("period")
    period.is_dttm, period.python_date_format = True, "%Y-%m"

    def rows(since, until):
        chart = table.query({
            "columns": ["hour"], "groupby": ["hour"], "metrics": [sum_of], "is_timeseries": False, "row_limit": 100,
            "filter": [{"col": "people", "op": ">=", "val": 50}], "extras": {}, "orderby": [["people", False]],
            "granularity": "period", "from_dttm": since, "to_dttm": until})
        assert chart.error_message is None, chart.error_message
        return len(chart.df)

    within, before = (rows(datetime(2026, month, 1), datetime(2026, month + 1, 1)) for month in (10, 9))
    assert within > 0 and before == 0, (within, before)
    print(f"{within} rows")
