"""Scores homes, stays, trips, footfall and commuters on real movements and real times of events.

    PYTHONPATH=bench/diaries score.py QUORATE nhts2022.csv.gz [--stops S.csv] [--times T.csv [--own]] [--peer 300]

--stops: people are clones of these lives (convert.py), moved and turned at random; without it they live the diaries.
--times: phones have these times; with --own each life has its own. Without it, events are generated.
The town, its masts and the choice of a mast are always those of diaries.py. The policy is the default, or with
--largest has the largest budget. --peer gives the events of so many people to trackintel, without noise or weights.
--homes withholds addresses. --city cuts the geography to the central 20 km.
Figures are found / true; footfall is scored in the published districts only. Commuters work 1 km or more from home.
Needs numpy, pandas, pyarrow and scipy, and trackintel for --peer.
"""

import os
import re
import subprocess
import sys
import warnings
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory

import diaries
import numpy as np
import pandas as pd
from diaries import DAY, Array, ranks, zone
from scipy.spatial import cKDTree

# Masts cannot tell a nearer workplace from the home.
COMMUTE_M = 1000

# Stops within so many metres of a place count towards it as a workplace.
WORKPLACE_M = 500

LARGEST = """floor = 50
dpia = "clones"
caps = { rho = "0.5", delta = "1e-8" }
reserve = { rho = "0.2", delta = "5e-9" }
questions = { rho = "0.004", delta = "1e-11", within_at_least = 20 }
products = { footfall = "footfall.toml", commuting = "commuting.toml" }
"""


def cloned(rows: pd.DataFrame, lives: Array) -> pd.DataFrame:
    """The rows of each person's life."""
    rows = rows.sort_values("life", kind="stable")
    first, last = (np.searchsorted(rows.life, lives, side) for side in ("left", "right"))
    return rows.iloc[first.repeat(last - first) + ranks(last - first)].assign(
        person=np.arange(len(lives)).repeat(last - first)
    )


def workplace(stops: pd.DataFrame, days: int) -> complex:
    """500 m or more from home, for two hours between 09:00 and 17:00 on two working days of five."""
    mornings = DAY * np.flatnonzero(np.arange(days) % 7 < 5) + 540
    minutes = np.maximum(
        np.minimum.outer(stops.end.values, mornings + 480) - np.maximum.outer(stops.start.values, mornings), 0
    )
    places = np.unique(stops.point[abs(stops.point) >= 500])
    counts = [
        (minutes[(abs(stops.point - place) < WORKPLACE_M) & (abs(stops.point) >= 500)].sum(0) >= 120).sum()
        for place in places
    ]
    return places[np.argmax(counts)] if counts and max(counts) >= 0.4 * len(mornings) else 0j


def real_lives(options: Namespace, lives: Array) -> tuple[pd.DataFrame, pd.DataFrame]:
    rows = pd.read_csv(options.stops).assign(point=lambda table: table.x + 1j * table.y)
    rng, count = np.random.default_rng(options.seed), options.people
    home, turn = rng.uniform(-5e3, 5e3, (count, 2)) @ [1, 1j], np.exp(2j * np.pi * rng.random(count))
    way = pd.Series({life: workplace(lived, options.days) for life, lived in rows.groupby("life")})[lives].values
    stops = cloned(rows, lives).reset_index(drop=True)
    stops["point"] = home[stops.person] + turn[stops.person] * stops.point
    return pd.DataFrame({"home": home, "work": home + turn * way, "commutes": way != 0}), stops[
        ["person", "start", "end", "point"]
    ]


def real_events(
    times: pd.DataFrame, lives: Array, stops: pd.DataFrame, masts: Array, options: Namespace
) -> Iterator[tuple[Array, Array, Array]]:
    rng, tree, point = np.random.default_rng(options.seed), cKDTree(diaries.plane(masts)), stops.point.values

    def served(points: Array, reach: float) -> Array:
        error = np.hypot(200, reach * diaries.spacing(points, options)) * diaries.scatter(rng, len(points))
        return tree.query(diaries.plane(points + error))[1]

    places, place = np.unique(point, return_inverse=True)
    usual = np.column_stack([served(places, reach) for reach in (0.15, 0.5, 0.5, 0.5, 1.5)])
    for day in range(options.days):
        rows = cloned(times[times.minute // DAY == day], lives)
        person, minute = rows.person.values, rows.minute.values
        at, done = diaries.whereabouts(stops, person, minute)
        # Within ten minutes a phone keeps its mast seven times in ten.
        chooses = (abs(np.diff(person * 1e5 + minute, prepend=-99)) > 10) | (rng.random(len(at)) < 0.3)
        mast, moves = usual[place[at], rng.choice(5, len(at), p=diaries.SERVING)[np.cumsum(chooses) - 1]], done > 0
        mast[moves] = served((point[at] * (1 - done) + np.roll(point, -1)[at] * done)[moves], 0.4)
        yield person, (60 * (minute - day * DAY)).astype(int), mast


def figures(people: pd.DataFrame, stops: pd.DataFrame) -> tuple[dict[str, float], pd.DataFrame]:
    """Totals, and for each district the person-days and different people of non-residents."""
    stays = stops[stops.end - stops.start >= 14.99].assign(district=lambda table: zone(table.point.values, "D"))
    trips, away = diaries.trips_of(stays), stays[stays.district != zone(people.home.values, "D")[stays.person]]
    first = (away.start.values // DAY).astype(int)
    days = np.maximum(np.ceil(away.end.values / DAY).astype(int) - first, 1)
    visits = away.iloc[np.arange(len(away)).repeat(days)].assign(day=first.repeat(days) + ranks(days))
    visits = visits.drop_duplicates(["person", "district", "day"]).groupby("district").person
    districts = pd.DataFrame({"footfall": visits.size(), "different visitors": visits.nunique()}).rename(
        "D{:04}".format
    )
    totals = {
        "trips": len(trips),
        "trips under 2 km": (trips.distance == 0).sum(),
        "trips of 2 km or more": (trips.distance > 0).sum(),
    }
    totals |= {f"trips {name}": (trips.daypart == at).sum() for at, name in enumerate(diaries.DAYPARTS)}
    totals |= {"stays": len(diaries.visits_of(stays)), "commuters seen": people.commutes.sum()}
    return totals | districts.sum().to_dict(), districts


def peer(raw: Path, people: pd.DataFrame, stops: pd.DataFrame, count: int) -> dict[str, float]:
    import geopandas
    import trackintel

    warnings.simplefilter("ignore")
    rows = pd.read_parquet(raw / "events", filters=[("subscriber_id", "<", f"sim{count:07}")]).merge(
        pd.read_csv(raw / "cells.csv")
    )
    columns = {
        "user_id": rows.subscriber_id.str[3:].astype(int),
        "tracked_at": pd.to_datetime(rows.event_time, unit="ms", utc=True),
    }
    fixes = trackintel.Positionfixes(
        geopandas.GeoDataFrame(columns, geometry=geopandas.points_from_xy(rows.longitude, rows.latitude), crs=4326)
    )
    _, stays = fixes.generate_staypoints(
        dist_threshold=1000, time_threshold=15, gap_threshold=4 * DAY, include_last=True
    )
    stays, _ = stays.generate_locations(epsilon=500)
    stays = trackintel.analysis.location_identifier(stays, method="OSNA", pre_filter=False).sort_values(
        ["user_id", "started_at"]
    )
    point = 66_919 * (stays.geometry.x + 1.5) + 111_195j * (stays.geometry.y - 53)
    inferred = pd.DataFrame(
        {"person": stays.user_id, "start": minutes(stays.started_at), "end": minutes(stays.finished_at), "point": point}
    )
    home = inferred[stays.purpose == "home"].groupby("person").point.mean().reindex(range(count), fill_value=1e6)
    people = people[:count]
    work = inferred[stays.purpose == "work"].groupby("person").point.mean().reindex(range(count))
    found, _ = figures(people.assign(commutes=abs(work - home) >= COMMUTE_M), inferred)
    true, _ = figures(people, stops[stops.person < count])
    return {name: found[name] / true[name] for name in true} | {
        "home district right": (zone(home.values, "D") == zone(people.home.values, "D")).mean()
    }


def point_of(rows: pd.DataFrame) -> Array:
    return (66_919 * (rows.longitude + 1.5) + 111_195j * (rows.latitude - 53)).values


def minutes(times: pd.Series) -> pd.Series:
    return (times.dt.tz_localize(None) - diaries.FIRST_DAY).dt.total_seconds() / 60


def cut_to_the_city(raw: Path) -> None:
    """Keeps the zones within 10 km of the centre, and the masts within 55 km."""
    zones, cells, customers = (pd.read_csv(raw / f"{name}.csv") for name in ("zones", "cells", "customers"))
    sectors, cells = zones[is_in_the_city(point_of(zones))], cells[abs(point_of(cells)) < 55e3]
    zones[zones.id.isin([*"CRA", *sectors.id, *sectors.parent, *sectors.lad])].to_csv(raw / "zones.csv", index=False)
    cells.to_csv(raw / "cells.csv", index=False)
    customers.assign(postcode=customers.postcode.where(customers.postcode.isin(sectors.id))).to_csv(
        raw / "customers.csv", index=False
    )
    for file in raw.glob("events/*"):
        pd.read_parquet(file).loc[lambda table: table.cell_id.isin(cells.cell_id)].to_parquet(file, index=False)


def is_in_the_city(points: Array) -> Array:
    return np.maximum(abs(points.real), abs(points.imag)) < 10e3


def measure(root: Path, people: pd.DataFrame, stops: pd.DataFrame, options: Namespace) -> pd.DataFrame:
    def quorate(*words: str) -> str:
        command = [options.quorate.resolve(), "--config", "data/quorate.toml", *words]
        done = subprocess.run(
            command,
            cwd=root,
            env=os.environ | {"XDG_STATE_HOME": str(root / "state")},
            capture_output=True,
            text=True,
            check=False,
        )
        return sys.exit(done.stdout + done.stderr) if done.returncode else done.stdout

    def release(product: str) -> pd.DataFrame:
        quorate("release", "run", product, "--period", "2026-11", "--partial")
        return pd.read_csv(
            next(root.glob(f"data/releases/{product}-*/data.csv")), na_values=["[c]", "[x]"], low_memory=False
        )

    def ask(sql: str) -> pd.DataFrame:
        return pd.read_csv(StringIO(quorate("query", "--csv", "--ranges", sql)))

    result: dict[str, dict[str, object]] = {}
    (true, districts), homes = figures(people, stops), zone(people.home.values, "D")

    def tell(
        name: str, rows: pd.DataFrame, truth: float, column: str = "n", ends: tuple[str, str] = ("_lo", "_hi")
    ) -> None:
        found, low, high = (rows[column + end].sum(min_count=1) / truth for end in ("", *ends))
        result[name] = {"true": truth, "quorate": found, "range from": low, "to": high}

    if options.homes:  # No addresses. Gender and age say in which column and row of districts the true home lies.
        customers = pd.read_csv(root / "raw/customers.csv")
        customers = customers.drop(columns="postcode").assign(
            gender=np.array(["F", "M"])[homes // 100 % 2], birth_year=1995 - 10 * (homes % 100 % 4)
        )
        customers.to_csv(root / "raw/customers.csv", index=False)
    quorate("init", "data")
    settings = root / "data/quorate.toml"
    settings.write_text(re.sub(r"(?m)^numbers = .*", "", settings.read_text()))
    if options.homes:
        mapping = root / "data/mapping/customers.toml"
        mapping.write_text(re.sub(r"(?m)^postcode = .*", "", mapping.read_text()))
    if options.city:
        cut_to_the_city(root / "raw")
    if options.largest:
        (root / "data/policy/policy.toml").write_text(LARGEST)
    quorate("ingest", "raw")
    if options.homes:
        rows = ask(
            "SELECT home_district, gender, age_band, COUNT(*) n "
            "FROM routine JOIN subscriber USING (subscriber_id) GROUP BY 1, 2, 3"
        ).dropna(subset="n")
        code = rows.home_district.str[1:].astype(int)
        is_right = ((rows.gender == "M") == code // 100 % 2) & (rows.age_band.str[0].astype(int) - 2 == code % 100 % 4)
        tell("home district right", rows[is_right], np.isin(homes, code[is_right]).sum())
    if options.city:
        tell(
            "night homes",
            ask("SELECT COUNT(*) n FROM routine WHERE home_lad IS NOT NULL"),
            is_in_the_city(people.home.values).sum(),
        )
        tell(
            "workers",
            ask("SELECT COUNT(*) n FROM routine WHERE work_lad IS NOT NULL"),
            (people.commutes & is_in_the_city(people.work.values)).sum(),
        )
    else:
        tell("trips", ask("SELECT COUNT(*) n FROM trip"), true["trips"])
        for name, sign in ("trips under 2 km", "="), ("trips of 2 km or more", "<>"):
            tell(name, ask(f"SELECT COUNT(*) n FROM trip WHERE distance_band {sign} '0.5-2 km'"), true[name])
        if options.largest:
            for daypart, rows in ask("SELECT daypart, COUNT(*) n FROM trip GROUP BY 1").groupby("daypart"):
                tell(f"trips {daypart}", rows, true[f"trips {daypart}"])
        tell("stays", ask("SELECT COUNT(*) n FROM stay"), true["stays"])
        tell("commuters seen", ask("SELECT COUNT(*) n FROM routine WHERE work_lad IS NOT NULL"), true["commuters seen"])
    if not options.largest:
        release("residents")
    rows, ends = release("commuting").query("level == 'home_work'").dropna(subset="rows"), ("_range_lo", "_range_hi")
    pairs = pd.read_csv(root / "truth.csv").query("table == 'commuting'").set_index("cell").true
    if len(rows):
        tell(
            "commuting, published pairs",
            rows,
            pairs.reindex(rows.night_home_lad + ">" + rows.workplace_lad).sum(),
            "rows",
            ends,
        )
    footfall = release("footfall").query("level == 'district'")
    for name, column, days in ("footfall", "average_day", options.days), ("different visitors", "rows", 1):
        if len(rows := footfall.dropna(subset=column)):
            truth = districts[name].reindex(rows.present_in).values / days
            tell(name, rows, truth.sum(), column, ends)
            holds = (rows[column + ends[0]] <= truth) & ~(truth > rows[column + ends[1]])
            result[name]["ranges hold"] = f"{holds.sum()} of {len(rows)}"
    return pd.DataFrame.from_dict(result, orient="index")


def add_arguments(parser: ArgumentParser) -> None:
    """Those that `lives` reads, beside --times."""
    parser.add_argument("--stops", type=Path)
    parser.add_argument("--own", action="store_true")
    parser.add_argument("--district-km", type=float, default=5, help="the side of the inner districts")


def lives(options: Namespace) -> tuple[pd.DataFrame, pd.DataFrame]:
    """The people and their stops. From then on the module of diaries has their districts and their phones."""
    rng = np.random.default_rng(7)
    diaries.EDGES[4:-4] *= options.district_km / 5

    def dealt(file: Path) -> Array:
        return rng.permutation(np.resize(pd.read_csv(file).life.unique(), options.people))

    if options.times and options.even or options.stops and (options.slow or options.distances != 1):
        sys.exit("--even changes only generated events, and --slow and --distances only diaries. Leave them out.")
    if options.times:
        times, phones = pd.read_csv(options.times), dealt(options.times)
        rates = times[times.minute < options.days * DAY].groupby("life").size() / options.days
        print(
            f"{len(rates)} real series of events: mean {rates.mean():.1f} a day, median {rates.median():.1f}",
            file=sys.stderr,
        )
        diaries.events = lambda people, stops, masts, options: real_events(times, phones, stops, masts, options)
    people, stops = (
        real_lives(options, phones if options.own else dealt(options.stops))
        if options.stops
        else diaries.lives(options)
    )
    people["commutes"] &= abs(people.work - people.home) >= COMMUTE_M
    return people, stops


def main() -> None:
    parser = diaries.arguments(__doc__, "quorate", "diaries")
    add_arguments(parser)
    for name in "--times", "--keep":
        parser.add_argument(name, type=Path)
    for name in "--largest", "--homes", "--city", "--json":
        parser.add_argument(name, action="store_true")
    parser.add_argument("--peer", type=int, default=0)
    options = parser.parse_args()
    people, stops = lives(options)
    diaries.lives = lambda options: (people, stops)
    with TemporaryDirectory() as name:
        root = (options.keep or Path(name)).resolve()
        diaries.write(root, options)
        table = measure(root, people, stops, options)
        if options.peer:
            table["trackintel"] = pd.Series(peer(root / "raw", people, stops, options.peer))
        if options.json:
            print(table.to_json(orient="index", double_precision=3))
        else:
            print(table.astype({"true": int}).to_string(na_rep="", float_format="{:.2f}".format))


if __name__ == "__main__":
    main()
