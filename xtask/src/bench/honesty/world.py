"""Two months of a world in which everybody is to be counted: raw files in the layout of `quorate simulate`.

world.py OUT WORLD PEOPLE PACK [REAL]: reads the program's sites from OUT/listed.csv, and writes OUT/2026-01, OUT/2026-02
and OUT/sites.csv. A person has one SIM, is grown up, has a gender and a home, and objects to nothing.
The same world and size give the same rows.
"""
import os, sys, zlib
import duckdb, numpy

out, world, people, pack = sys.argv[1], sys.argv[2], int(sys.argv[3]), sys.argv[4]
real = sys.argv[5] if len(sys.argv) > 5 else None
duck = duckdb.connect()
duck.execute("set enable_progress_bar=false")
# Postcode areas of three regions, with the share of people who live there and how active they are.
REGIONS = {"regions": [("CF", .03, .5), ("CO", .12, 2.), ("BL", .85, 1.)]}.get(
    world, [("CF", .2, 1.), ("CO", .3, 1.), ("BL", .5, 1.)])
BORN = numpy.array([2005, 1996, 1986, 1976, 1966, 1956, 1945], "u2")  # in the middle of each age band
MONTHS = {"2026-01": "2026-01-08", "2026-02": "2026-02-05"}  # Thursday to Monday, in winter time
DAYS, HOURS = 5, numpy.array([2, 1, 1, 1, 1, 2, 4, 7, 9, 8, 7, 7, 8, 8, 7, 7, 8, 9, 10, 10, 9, 8, 6, 4]) / 144


def seeded(*of):
    return numpy.random.default_rng([zlib.crc32(repr(it).encode()) for it in (world, *of)])


def chosen(rng, weights, size):
    edges = numpy.cumsum(weights)
    return numpy.searchsorted(edges[:-1], rng.random(size) * edges[-1], side="right")


def popular(count, power):
    return numpy.arange(1, count + 1.) ** -power


rng = seeded("people")
if real:
    pairs = duck.execute(f"""select dense_rank() over (order by "user") - 1 as person, vroot::varchar as site
                             from (select distinct "user", vroot from read_csv('{real}'))""").fetchnumpy()
    people = int(pairs["person"].max()) + 1
    sites, where = numpy.unique(pairs["site"].astype(str), return_inverse=True)
    categories = numpy.full(len(sites), "All")
else:
    listed = duck.execute(f"""select domain, category from read_csv('{out}/listed.csv') where not sensitive
                              order by weight desc, domain""").fetchnumpy()
    sites, categories = listed["domain"].astype(str), listed["category"].astype(str)
ordinary = len(sites)
if world == "heavy":
    sites = numpy.append(sites, [f"further-{it}.example" for it in range(500)])
    categories = numpy.append(categories, numpy.full(500, categories[0]))
women, band = rng.integers(0, 2, people), rng.integers(0, 7, people)
activity = rng.lognormal(-.18, .6, people)
if world == "few":
    activity *= .4
patience = seeded("patience").lognormal(0, .8, people)
light = rng.random(people) < (.4 if world == "light" else 0)
heavy = rng.random(people) < {"heavy": .01, "few": .002}.get(world, 0)
# Where people live and work: a few districts of one postcode area, the first with most people.
sectors = duck.execute(f"""select split_part(sector, ' ', 1) as district, sector, lat, lon
                           from read_csv('{pack}/sectors.csv.gz') order by sector""").fetchnumpy()
region = chosen(rng, [it[1] for it in REGIONS], people)
activity *= numpy.array([it[2] for it in REGIONS])[region]
home, work = numpy.empty(people, "O"), numpy.empty(people, "O")
postcode = numpy.empty(people, "O")
towns = []
for at, (area, _, _) in enumerate(REGIONS):
    own = [it for it in numpy.unique(sectors["district"].astype(str)) if it.rstrip("0123456789") == area][:10]
    towns.append(numpy.array(own, "O"))
    here = numpy.flatnonzero(region == at)
    for place in (home, work):
        place[here] = towns[at][chosen(rng, popular(len(own), 1), len(here))]
for district in numpy.unique(home.astype(str)):
    of, here = sectors["sector"][sectors["district"] == district], numpy.flatnonzero(home == district)
    postcode[here] = of[rng.integers(0, len(of), len(here))] + "AA"
# What share of people visits a site in a month, and how groups differ in it.
taste = -numpy.log1p(-.85 * popular(ordinary, .75)) * rng.lognormal(0, .3, (14, ordinary))


def visits(rng):
    """Distinct people and sites of a month."""
    if real:
        return pairs["person"], where
    found = []
    for some in numpy.array_split(numpy.flatnonzero(~light), people // 5_000 + 1):
        rate = activity[some, None] * taste[women[some] * 7 + band[some]]
        person, site = numpy.nonzero(rng.random(rate.shape) < -numpy.expm1(-rate))
        found.append((some[person], site))
    one_or_two = numpy.repeat(numpy.flatnonzero(light), rng.integers(1, 3, light.sum()))
    found.append((one_or_two, chosen(rng, taste.mean(0), len(one_or_two))))
    for one in numpy.flatnonzero(heavy):
        own = 60 if world == "few" else 430
        there = rng.permutation(80)[:own] if world == "few" else ordinary + rng.permutation(500)[:own]
        found.append((numpy.full(own, one), there))
    return (numpy.concatenate(it) for it in zip(*found))


def presences(rng):
    """Person, day, hour and place, one place an hour."""
    found = []
    for some in numpy.array_split(numpy.arange(people), people // 5_000 + 1):
        often = numpy.where(heavy[some], 18, numpy.minimum(4 * activity[some], 12))
        often = numpy.where(light[some], 0, often)
        seen = rng.random((len(some), DAYS, 24)) < often[:, None, None] * HOURS
        person, day, hour = numpy.nonzero(seen)
        found.append((some[person], day, hour))
    once_or_twice = numpy.repeat(numpy.flatnonzero(light), rng.integers(1, 3, light.sum()))
    size = len(once_or_twice)
    found.append((once_or_twice, rng.integers(0, DAYS, size), chosen(rng, HOURS, size)))
    person, day, hour = (numpy.concatenate(it) for it in zip(*found))
    place = numpy.where((hour > 8) & (hour < 18), work[person], home[person])
    away = (rng.random(len(person)) < .1) | heavy[person]
    for at, town in enumerate(towns):
        there = numpy.flatnonzero(away & (region[person] == at))
        place[there] = town[chosen(rng, popular(len(town), 1), len(there))]
    # Nobody is at two places in one hour.
    _, first = numpy.unique((person * DAYS + day) * 24 + hour, return_index=True)
    return person[first], day[first], hour[first], place[first]


def table(file, columns, select):
    """Writes `select` over `columns`, which stand as the table `own`."""
    own = {name: it.astype(str) if it.dtype == object else it for name, it in columns.items()}
    form = "format parquet, compression zstd" if file.endswith("parquet") else "header"
    duck.execute(f"copy ({select}) to '{file}' ({form})")


NAMED = "'00101' || lpad(person::varchar, 10, '0') as subscriber_id"
table(f"{out}/sites.csv", {"site": sites, "category": categories}, "select * from own")
for month, first in MONTHS.items():
    raw, rng = f"{out}/{month}", seeded(month)
    os.makedirs(f"{raw}/web")
    table(f"{raw}/customers.parquet",
          {"person": numpy.arange(people), "gender": numpy.where(women, "F", "M"), "born": BORN[band], "postcode": postcode},
          f"""select {NAMED}, 'A' || person as account_id, gender, born as birth_year, postcode, '2014-01-01' as start_date,
              null::varchar as end_date, true as user_is_holder, false as opt_out, true as consent_vas, 'phone' as sim_role
              from own""")
    with open(f"{raw}/opt_out.csv", "w") as file:
        file.write("subscriber_id\n")
    person, site = visits(rng)
    # Some come again, on another day or at another hour.
    times = 1 + numpy.where(light[person], 0, rng.poisson(.3, len(person)))
    person, site = numpy.repeat(person, times), numpy.repeat(site, times)
    day, hour = rng.integers(0, DAYS, len(person)), chosen(rng, HOURS, len(person))
    # Who comes twice in one hour is still there.
    _, first_row = numpy.unique(((person * len(sites) + site) * DAYS + day) * 24 + hour, return_index=True)
    person, site, day, hour = (it[first_row] for it in (person, site, day, hour))
    # Whole minutes; some people stay far longer than others.
    stay = seeded(month, "minutes").lognormal(numpy.log(3 * patience[person]), .8)
    web = {"person": person, "site": sites[site], "day": day, "hour": hour, "stays": numpy.clip(numpy.round(stay), 1, 25)}
    hour_begins = f"epoch_ms(timestamp '{first}') + (day * 24 + hour) * 3600000"
    instant = f"{hour_begins} + 1800000"
    # Nobody uses two sites at once, so the visits of an hour share it in turn.
    in_turn = """select *, row_number() over (of_hour order by site) - 1 as turn, greatest(60 // count(*) over of_hour, 1) as slot
                 from own window of_hour as (partition by person, day, hour)"""
    for day in range(DAYS):
        name = duck.execute(f"select (date '{first}' + {day})::varchar").fetchone()[0]
        table(f"{raw}/web/{name}.parquet", web,
              f"""select {hour_begins} + turn * slot * 60000 as time, {NAMED}, site as host, 60 * least(stays, slot)::int as duration_s
                  from ({in_turn}) where day = {day} and turn < 60""")
    if not real:
        os.makedirs(f"{raw}/events")
        seen = dict(zip(("person", "day", "hour", "place"), presences(rng)))
        for day in range(DAYS):
            name = duck.execute(f"select (date '{first}' + {day})::varchar").fetchone()[0]
            table(f"{raw}/events/{name}.parquet", seen,
                  f"select {NAMED}, {instant} as event_time, 'mast-' || place as cell_id, 1 as mcc from own where day = {day}")
        at = [int(numpy.flatnonzero(sectors["district"] == it)[0]) for it in numpy.concatenate(towns)]
        table(f"{raw}/cells.csv", {"place": numpy.concatenate(towns), "lat": sectors["lat"][at], "lon": sectors["lon"][at]},
              """select 'mast-' || place as cell_id, lat as latitude, lon as longitude, 'lte' as technology,
                 '2019-01-01' as valid_date_start, null as valid_date_end from own""")
    open(f"{raw}/_SUCCESS", "w").close()
