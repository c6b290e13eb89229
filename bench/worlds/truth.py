"""The true cells of published tables, counted from people's real stays by the definitions of docs/spec/products.md."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import duckdb
import numpy as np
import pandas as pd
from lives import Lives, diaries

# These tables count both directions of a pair, and halve the sum.
TWO_WAY = ["district_flow_day_type", "district_flow_day_type_purpose"]
# Diaries have no postcode areas, and no sectors to measure rings from.
KEYS_WITHOUT_TRUTH = {"area", "home_distance"}
# It counts the hour at which a visit began.
TABLES_WITHOUT_TRUTH = {"zone_arrivals"}


def band(value: str, bands: dict[str, float]) -> str:
    cases = " ".join(f"WHEN {value} >= {least} THEN '{name}'" for name, least in reversed(bands.items()))
    return f"CASE {cases} END"


def database(
    lives: Lives, days: range, own_zones: Callable[[np.ndarray], pd.Categorical] | None = None
) -> duckdb.DuckDBPyConnection:
    """Has a table for each kind of row that a product counts. Times are minutes, and `d` is the day from 0.

    With `own_zones`, people stay in those and not in districts; their homes remain districts.
    """
    first, last = days.start * diaries.DAY, days.stop * diaries.DAY
    stops = lives.stops.assign(start=lives.stops.start.clip(first, last), end=lives.stops.end.clip(first, last))
    people, stays = lives.people, stops[stops.end - stops.start >= 14.99]
    person, point = stays.person.values, stays.point.values
    place, place_lad = lives.zones(point)
    (home, home_lad), (work, work_lad) = lives.zones(people.home.values), lives.zones(people.work.values)
    works, home_place, work_place = people.commutes.values[person], home, work
    if own_zones:
        place, home_place, work_place = map(own_zones, (point, people.home.values, people.work.values))

    def first_that_holds(tests: list[np.ndarray], names: list[str]) -> pd.Categorical:
        return pd.Categorical.from_codes(np.select(tests, [0, 1], 2), names)

    at_home = point == people.home.values[person]
    at_work = works & (abs(point - people.work.values[person]) <= lives.workplace_m)
    in_own_district = [place == home_place[person], works & (place == work_place[person])]
    stay = {"person": person, "arrives": stays.start.values, "leaves": stays.end.values}
    stay |= {"x": point.real, "y": point.imag, "present_in": place, "present_lad": place_lad}
    stay |= {"district": home[person], "lad": home_lad[person]}
    stay["segment"] = first_that_holds(in_own_district, ["resident", "worker", "visitor"])
    stay["activity"] = first_that_holds([at_home, at_work], ["home", "work", "other"])
    commuter = {"person": people.index, "d": 0, "night_home": home, "night_home_lad": home_lad}
    commuter |= {"workplace": work, "workplace_lad": work_lad}
    is_far = abs(people.work.values - people.home.values) >= 1000
    db = duckdb.connect(config={"threads": 1, "memory_limit": "1GB"})
    db.register("stay", pd.DataFrame(stay))
    db.register("commuter", pd.DataFrame(commuter)[people.commutes.values & is_far])
    kept = "person, present_in, present_lad, district, lad, segment"
    dwell = band("least(leaves, 1440 * d + 1440) - greatest(arrives, 1440 * d) + 2.5", diaries.DWELL)
    frequency = band("times", {"new": 1, "2-4 days": 2, "5 days or more": 5})
    db.sql(f"""
        CREATE TABLE linked AS SELECT *, lag(leaves) OVER w AS left_last, lead(arrives) OVER w AS arrives_next,
          lag(present_in) OVER w AS origin, lag(present_lad) OVER w AS origin_lad,
          lag(activity) OVER w AS origin_activity,
          sqrt((x - lag(x) OVER w) ^ 2 + (y - lag(y) OVER w) ^ 2) AS metres
          FROM stay WINDOW w AS (PARTITION BY person ORDER BY arrives);
        CREATE TABLE visit AS WITH
          run AS (SELECT *, sum(coalesce(origin != present_in OR arrives - left_last > 30.01, true)::INT)
            OVER (PARTITION BY person ORDER BY arrives) AS run FROM linked),
          joined AS (SELECT {kept}, min(arrives) AS arrives, max(leaves) AS leaves FROM run GROUP BY {kept}, run),
          cut AS (SELECT *, unnest(range(floor(arrives / 1440)::INT, ceil(leaves / 1440)::INT)) AS d FROM joined),
          often AS (SELECT person, present_in, count(DISTINCT d) AS times FROM cut GROUP BY ALL)
          SELECT {kept}, d, {dwell} AS dwell, {frequency} AS visit_frequency
          FROM cut JOIN often USING (person, present_in);
        CREATE TABLE trip AS SELECT person, origin, origin_lad, present_in AS destination,
          present_lad AS destination_lad, origin_activity, activity AS destination_activity,
          floor(left_last / 1440)::INT AS d, floor(left_last / 60)::INT % 24 AS hour, metres / 1000 AS km,
          {band("metres", diaries.DISTANCES)} AS distance_band,
          CASE WHEN 'home' NOT IN (activity, origin_activity) THEN 'other'
            WHEN 'work' IN (activity, origin_activity) THEN 'home_work' ELSE 'home_other' END AS purpose
          FROM linked WHERE metres >= 500;
        CREATE VIEW two_way AS FROM trip
          UNION ALL SELECT * REPLACE (destination AS origin, origin AS destination) FROM trip;
        CREATE VIEW away AS FROM visit WHERE segment != 'resident';
        CREATE VIEW away_hour AS SELECT *, h // 24 AS d, h % 24 AS hour FROM (SELECT {kept},
          unnest(range(ceil(arrives / 60)::INT, ceil(leaves / 60)::INT)) AS h FROM linked WHERE segment != 'resident');
        CREATE VIEW present AS SELECT *, h // 24 AS d, h % 24 AS hour FROM (SELECT {kept},
          unnest(range(ceil(coalesce((arrives + left_last) / 120, {24 * days.start}))::INT,
            ceil(coalesce((leaves + arrives_next) / 120, {24 * days.stop}))::INT)) AS h FROM linked);
        CREATE VIEW pair AS SELECT *, 0 AS d FROM (SELECT DISTINCT person, present_lad FROM visit)
          JOIN (SELECT DISTINCT person, present_lad AS also_in_lad FROM visit) USING (person)""")
    return db


def rows_of(product: str, table: str, by: list[str]) -> str:
    instants = "" if "hour" in by else " WHERE hour IN (3, 8, 13, 18, 22)" if "daypart" in by else " WHERE hour = 13"
    return {
        "footfall": "away_hour" if {"hour", "daypart"} & set(by) else "away",
        "trips": "two_way" if table in TWO_WAY else "trip",
        "commuting": "commuter",
        "cross_visit": "pair",
        "present_population": "present" + instants,
        "daily_presence": "present" + instants,
    }.get(product, "visit")


def true_cells(db: duckdb.DuckDBPyConnection, release: Path, days: range) -> Iterator[pd.DataFrame]:
    """The rows of `cells.csv` for each table of a release that publishes anything."""
    manifest = json.loads((release / "manifest.json").read_text())
    # A product of zones counts as that of districts does.
    product, weekdays = manifest["product"].removeprefix("zone_"), (np.array(days) % 7 < 5).sum()
    data = pd.read_csv(release / "data.csv", dtype=str, keep_default_na=False)
    data.columns = [name.replace("msoa", "district") for name in data.columns]
    derived = {
        "day": f"DATE '{diaries.FIRST_DAY:%F}' + d::INT",
        "day_type": "if(d % 7 < 5, 'weekday', 'weekend')",
        "daypart": band("60 * hour", diaries.DAYPARTS),
        "zone": "present_in",
        "zone_segment": "segment",
    }
    for table in manifest["marginals"]:
        published = data[(data.level == table["name"]) & data.people.str.isdigit()]
        by = [key for key in data.columns[1 : data.columns.get_loc("people")] if (published[key] != "all").any()]
        if not by or KEYS_WITHOUT_TRUTH & set(by) or table["name"] in TABLES_WITHOUT_TRUTH:
            continue
        rows = rows_of(product, table["name"].replace("msoa", "district"), by)
        count = "count(*) / 2" if rows == "two_way" else "count(*)"
        sums = {
            "people": "count(*)" if product == "daily_presence" else "count(DISTINCT person)",
            "kilometres": "sum(km)",
            "rows": "count(DISTINCT person)" if product == "footfall" else count,
            "average_day": "count(DISTINCT 32 * person + d)" if product == "footfall" else count,
        }
        measures = ["people", *(summed["measure"] for summed in table.get("sums", []))]
        columns = [f'{derived.get(key, key)} AS "{key}"' for key in by]
        columns += [f'{sums[measure]} AS "{measure}"' for measure in measures]
        true = db.sql(f"SELECT {', '.join(columns)} FROM {rows} GROUP BY ALL").df()
        if "average_day" in true:
            free_days = len(days) - weekdays
            of_kind = np.where(true.day_type == "weekday", weekdays, free_days) if "day_type" in by else len(days)
            true["average_day"] /= of_kind
        labels = true[by].astype(str).to_numpy()
        true["labels"] = ["|".join(f"{key}={label}" for key, label in zip(by, row, strict=True)) for row in labels]
        cells = true.melt("labels", measures, "measure", "value")
        yield cells.assign(product=manifest["product"], table=table["name"], counts="customers")
