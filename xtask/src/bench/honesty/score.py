"""What a world's releases and answers print, held against its people, who are counted here from the raw files.

score.py WORLD PACK, with the questions on the standard input as JSON: name, month, SQL. WORLD/draws/<n> has what the n-th
draw published and <question>.csv. Says, for each month, table and size of the true number: how many cells there are, which
share of them was printed, how many intervals hold the truth, the median relative error, and its parts; and what each
release says of how it bounded people.
"""
import csv, glob, json, os, re, sys
import duckdb, numpy

world, pack = sys.argv[1:3]
questions = json.load(sys.stdin)
duck = duckdb.connect()
duck.execute("set enable_progress_bar=false")
SIZES = [("under 50", 0), ("50 to 200", 50), ("200 to 1,000", 200), ("1,000 to 10,000", 1_000), ("over 10,000", 10_000)]
BANDS = {2005: "18-24", 1996: "25-34", 1986: "35-44", 1976: "45-54", 1966: "55-64", 1956: "65-74", 1945: "75+"}
ROWS = {"site", "category", "present_in", "hour", "daypart", "day_type"}
MEASURES = ["people", "average_day", "reach", "composition", "index"]


def load(raw):
    """The views that questions are asked of, over the raw files of a month."""
    duck.execute(f"""create or replace table subscriber as
        select subscriber_id, gender, gender || '+' as gender_plus, map {BANDS}[birth_year] as age_band, region
        from '{raw}/customers.parquet' join (select sector, region from read_csv('{pack}/sectors.csv.gz'))
             on sector = left(postcode, length(postcode) - 2)""")
    at = "make_timestamp({} * 1000)"
    day, hour = f"{at}::date as day", f"hour({at}) as hour"
    duck.execute(f"""create or replace table visit as
        select subscriber_id, site, category, {day.format('time')}, {hour.format('time')}, duration_s // 60 as minutes
        from '{raw}/web/*.parquet' join read_csv('{world}/sites.csv', all_varchar=true) on site = host""")
    if os.path.exists(f"{raw}/events"):
        duck.execute(f"""create or replace table presence as
            select subscriber_id, cell_id[6:] as area, area as present_in, {day.format('event_time')}, {hour.format('event_time')},
                   case when isodow(day) > 5 then 'weekend' else 'weekday' end as day_type,
                   case when hour < 6 then '00-06' when hour < 10 then '06-10' when hour < 16 then '10-16'
                        when hour < 20 then '16-20' else '20-24' end as daypart
            from '{raw}/events/*.parquet'""")


def labelled(query):
    """The last column by the others, as text."""
    return {tuple(str(it) for it in row[:-1]): row[-1] for row in duck.execute(query).fetchall()}


counted = {}


def people(month, view, dimensions, average_day=False):
    """Distinct people by some dimensions; on an average day of those loaded."""
    key = month, view, dimensions, average_day
    if key not in counted:
        by = ", ".join(dimensions) or "'all'"
        query = f"select {by}, count(distinct subscriber_id) from {view} join subscriber using (subscriber_id) group by all"
        if average_day:
            days = f"(select day_type, count(distinct day) as days from {view} group by all)"
            query = f"""select {by}, sum(n) / any_value(days) from (
                select {by}, day, count(distinct subscriber_id) as n from {view} group by all) join {days} using (day_type) group by all"""
        counted[key] = labelled(query)
    return counted[key]


def true_number(measure, month, view, labels):
    """What a measure of the cell with these labels should be."""
    def of(names):
        names = tuple(names)
        found = people(month, view, names, measure == "average_day")
        return float(found.get(tuple(labels[it] for it in names) or ("all",), 0))
    rows, others = [it for it in labels if it in ROWS], [it for it in labels if it not in ROWS]
    if measure in ("people", "average_day"):
        return of(labels)
    if measure == "reach":
        return of(labels) / of(others)
    composition = of(labels) / of(rows)
    return composition if measure == "composition" else 100 * composition / (of(others) / of(()))


found = {}  # (month, table, size) -> cell -> [(true number, printed, holds)]
cells = {}  # (month, table, size) -> how many
limits = {}  # (month, rows) -> L of each draw, and the share of people's cells that it took


def size_of(true):
    return [name for name, least in SIZES if true >= least][-1]


def hold(month, table, size, cell, true, printed):
    value, low, high = printed
    own = found.setdefault((month, table, size), {}).setdefault(cell, [])
    own.append((true, value, low <= true <= high))


def count_cells(month, table, truth):
    for true in truth.values():
        key = month, table, size_of(true)
        cells[key] = cells.get(key, 0) + 1


def releases(draw, month):
    for folder in sorted(glob.glob(f"{draw}/*-{month}-*")):
        view = "presence" if os.path.basename(folder).startswith("presence") else "visit"
        with open(f"{folder}/data.csv") as file:
            for row in csv.DictReader(file):
                # What is left of a cell depends on what was hidden: nobody else can count it.
                if "_other_in_" in row["level"] or not row["people"][0].isdigit():
                    continue
                names = list(row)[1:list(row).index("people")]
                labels = {it: row[it] for it in names if row[it] != "all"}
                size = size_of(true_number("people", month, view, labels))
                if (month, row["level"]) not in counted:
                    counted[month, row["level"]] = True
                    count_cells(month, row["level"], people(month, view, tuple(labels)))
                for measure in MEASURES:
                    printed = [row.get(measure + end, "[x]") for end in ("", "_lo", "_hi")]
                    if not any(it.startswith("[") for it in printed):
                        true = true_number(measure, month, view, labels)
                        table = row["level"] if measure == "people" else measure
                        hold(month, table, size, (row["level"], *labels.values()), true, [float(it) for it in printed])


def quality(draw, month):
    """What is told of a family as a whole."""
    for file in sorted(glob.glob(f"{draw}/*-{month}-*/manifest.json")):
        with open(file) as manifest:
            manifest = json.load(manifest)
        view = "presence" if manifest["product"] == "presence" else "visit"
        everybody = duck.execute("select count(*) from subscriber").fetchone()[0]
        there = people(month, view, ())[("all",)]
        for told in manifest.get("quality", []):
            if "coverage" in told:
                share = [told["coverage"][it] for it in ("value", "lo", "hi")]
                hold(month, "coverage", size_of(there), told["rows"], there / everybody, share)
            if "limit" in told:
                own = limits.setdefault((month, told["rows"]), {"limit": [], "taken": []})
                own["limit"].append(told["limit"])
                own["taken"].append(told["bounding_loss"]["value"])


def answers(draw, question):
    truth = people_asked[question["name"]]
    with open(f"{draw}/{question['name']}.csv") as file:
        for row in csv.DictReader(file):
            if not row["n"]:  # One person could hold much of a sum.
                continue
            cell = tuple(it for name, it in row.items() if not re.fullmatch("n(_lo|_hi)?", name))
            true = truth.get(cell, 0)
            hold(question["month"], question["name"], size_of(true), cell, true, [float(row[it]) for it in ("n", "n_lo", "n_hi")])


def scored(key, found_in):
    month, table, size = key
    own = [it for it in found_in.values() if it[0][0] > 0]
    errors = [numpy.array([printed / true - 1 for true, printed, _ in it]) for it in own]
    again = [it for it in errors if len(it) > 1]
    noise = numpy.mean([it.var(ddof=1) for it in again]) if again else None
    # The part that all draws of a cell share; its own noise is taken out.
    stays = numpy.mean([it.mean() ** 2 - it.var(ddof=1) / len(it) for it in again]) if again else None
    said = {"month": month, "table": table, "size": size, "printed": sum(map(len, found_in.values())),
            "held": sum(it[2] for own in found_in.values() for it in own)}
    if key in cells:
        said["cells"], said["shown"] = cells[key], round(said["printed"] / cells[key] / len(draws), 3)
    if errors:
        said["bias"] = round(float(numpy.median(numpy.concatenate(errors))), 5)
    if again:
        said["noise"], said["bounding"] = round(noise ** .5, 5), round(max(stays, 0) ** .5, 5)
    return said


draws = sorted(glob.glob(f"{world}/draws/*"))
for month in sorted(os.path.basename(it) for it in glob.glob(f"{world}/20*")):
    load(f"{world}/{month}")
    for draw in draws:
        releases(draw, month)
        quality(draw, month)
    own = [it for it in questions if it["month"] == month]
    people_asked = {it["name"]: labelled(it["sql"]) for it in own}
    for question in own:
        count_cells(month, question["name"], people_asked[question["name"]])
        for draw in draws:
            answers(draw, question)
order = [name for name, _ in SIZES]
rows = [scored(key, it) for key, it in found.items()]
rows.sort(key=lambda it: (it["month"], it["table"], order.index(it["size"])))
limits = [{"month": month, "rows": rows, **it} for (month, rows), it in sorted(limits.items())]
everybody = duck.execute("select count(*) from subscriber").fetchone()[0]
print(json.dumps({"rows": rows, "limits": limits, "people": everybody}))
