"""Turns real travel diaries into an operator's raw files, and the truth about them.

    python diaries.py DIARIES.csv.gz FOLDER [--events 12] [--coupled] ...      # writes FOLDER/raw and FOLDER/truth.csv

Needs numpy, pandas, pyarrow and scipy; ../README.md says where the diaries come from.
The same arguments give the same files, and the truth does not depend on the events.
Real: the times, lengths and order of each day's stays and trips. Assumed: which days one person lives (a diary has one
day), the town, its masts, and the events. Points are complex numbers, in metres from the centre; times are minutes.
"""

import itertools
from argparse import ArgumentParser, Namespace, RawDescriptionHelpFormatter
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TypeAlias

import numpy as np
import pandas as pd
from scipy.spatial import cKDTree
from scipy.stats import norm, rankdata

Array: TypeAlias = np.ndarray

FIRST_DAY = pd.Timestamp("2026-11-02")  # A Monday; London has UTC all month.
DAY = 1440
DAYPARTS = {"00-06": 0, "06-10": 360, "10-16": 600, "16-20": 960, "20-24": 1200}
DISTANCES = {"0.5-2 km": 500, "2-10 km": 2e3, "10-50 km": 10e3, "50 km or more": 50e3}
DWELL = {"under 30 min": 0, "30-60 min": 30, "1-2 h": 60, "2-4 h": 120, "4-8 h": 240, "8 h or more": 480}
TRIPS_A_DAY = {"none": 0, "one": 0.5, "two": 1.5, "three or more": 2.5}
INSTANTS = (3, 8, 13, 18, 22)
# The edges of 24 by 24 sectors. A district has 2 by 2 of them, and an authority 4 by 4.
EDGES = 1e3 * np.array([-130, -70, -40, -28, *np.arange(-20, 21, 2.5), 28, 40, 70, 130])
SIDE = {"S": 1, "D": 2, "L": 4}
CENTRE = ["D0505", "D0506", "D0605", "D0606"]
USE_BY_HOUR = np.array(
    [20, 10, 6, 5, 5, 10, 25, 55, 80, 90, 95, 100, 105, 100, 100, 100, 105, 115, 115, 105, 95, 80, 60, 38.0]
)
# The share of sessions at a place that each of its usual masts serves; the last share goes to a random, farther mast.
SERVING = [0.75, 0.14, 0.07, 0.035, 0.005]
# The same with --even. A mast may have several of these shares, so that two masts get a half each, or three a third.
SERVING_EVENLY = [*(0.995 * np.array([2, 1, 1, 2]) / 6), 0.005]
EVEN_MASTS = np.array([[0, 0, 1, 1, 0], [0, 1, 1, 2, 0]])


def zone(points: Array, level: str) -> Array:
    column, row = (np.clip(np.searchsorted(EDGES, it) - 1, 0, 23) // SIDE[level] for it in (points.real, points.imag))
    return 100 * column + row


def band(values: Array, bands: Mapping[str, float]) -> Array:
    return np.searchsorted(list(bands.values()), values, "right") - 1


def plane(points: Array) -> Array:
    return np.column_stack([points.real, points.imag])


def scatter(rng: np.random.Generator, size: int) -> Array:
    return rng.normal(size=size) + 1j * rng.normal(size=size)


def ranks(counts: Array) -> Array:
    """0, 1, ... within each of some consecutive groups."""
    return np.arange(counts.sum()) - np.repeat(np.cumsum(counts) - counts, counts)


def spacing(points: Array, options: Namespace) -> Array:
    """Masts are 400 m apart in the centre, 1.3 km at 10 km from it, and 4 km in the country."""
    return options.spacing * np.minimum(400 + 0.09 * abs(points), 4000)


def network(options: Namespace) -> Array:
    rng, rings, radius = np.random.default_rng([options.seed, 0]), [np.zeros(1)], 0
    while (radius := radius + spacing(radius, options)) < 120e3:
        count = int(2 * np.pi * radius / spacing(radius, options))
        rings.append(radius * np.exp(2j * np.pi * (np.arange(count) / count + rng.random())))
    masts = np.concatenate(rings)
    masts += 0.2 * spacing(masts, options) * scatter(rng, len(masts))
    return np.delete(masts, cKDTree(plane(masts)).query_pairs(120, output_type="ndarray")[:, 1])


def lives(options: Namespace) -> tuple[pd.DataFrame, pd.DataFrame]:
    """People and their stops. A person draws each day from a few diaries; a worker's have one commute."""
    rng, count, days = np.random.default_rng([options.seed, 1]), options.people, options.days
    rows = pd.read_csv(options.diaries).assign(point=lambda it: options.distances * (it.x + 1j * it.y))
    book = rows.groupby("diary").agg(weight=("weight", "first"), weekend=("weekend", "first"), stops=("kind", "size"))
    commute, at_work = np.zeros(len(book), complex), rows[rows.kind == "work"]
    commute[at_work.diary] = at_work.point
    weight, works, weekend = book.weight.values, commute != 0, book.weekend.values == 1

    def similar(pool: Array, key: Array, quantile: Array, spread: float) -> Array:
        """Each person's diaries from a pool, near their quantile of a key; over all people, by the survey's weights."""
        order = np.flatnonzero(pool)[np.argsort(key[pool], kind="stable")]
        own = 1 - abs(1 - abs(quantile[:, None] + rng.uniform(-spread, spread, (count, options.habits))))
        return order[np.searchsorted(np.cumsum(weight[order]) / weight[order].sum(), own)]

    attendance = rng.choice([0.95, 0.6, 0.4], count, p=[0.7, 0.2, 0.1])
    attendance *= rng.random(count) < np.average(works[~weekend], weights=weight[~weekend]) / attendance.mean()
    mobile, stops = rng.random(count), book.stops.values
    on_duty = similar(works & ~weekend, abs(commute), rng.random(count), 0.01)
    off_duty = similar(~works & ~weekend, stops, mobile, 0.5)
    free = similar(~works & (weekend | ~weekend.any()), stops, mobile, 0.5)
    home = (rng.gamma(2, 5e3, count) % 35e3) * np.exp(2j * np.pi * rng.random(count))
    inwards = -home / abs(home)
    way = abs(commute[on_duty[:, 0]]) * inwards * np.exp(1j * rng.vonmises(0, 2, count))

    person, day = np.divmod(np.arange(count * days), days)
    liking = 1 / np.arange(2, options.habits + 2)
    habit = rng.choice(options.habits, len(day), p=liking / liking.sum())
    goes = (day % 7 < 5) & (rng.random(len(day)) < attendance[person])
    diary = np.select([goes, day % 7 < 5], [on_duty[person, habit], off_duty[person, habit]], free[person, habit])
    turn = np.exp(2j * np.pi * rng.random((count, options.habits)))[person, habit]
    turn[goes] = (way[person[goes]] / commute[diary[goes]]) / abs(way[person[goes]] / commute[diary[goes]])
    shift = day * DAY + rng.uniform(-15, 15, len(day))

    of, rank = np.repeat(np.arange(len(day)), stops[diary]), ranks(stops[diary])
    own = rows.iloc[(np.cumsum(stops) - stops)[diary][of] + rank]
    point = home[person[of]] + np.where(own.kind == "work", way[person[of]], own.point.values * turn[of])
    start, end = (
        np.clip(own[it].values + shift[of], day[of] * DAY + 240, day[of] * DAY + 1680) for it in ("start", "end")
    )
    # A day begins where the one before ended. Whoever slept away and has no trip today is taken home at 10:00.
    begins = (rank == 0) & (day[of] > 0)
    returns = begins & (stops[diary][of] == 1) & (point != np.roll(point, 1))
    start[returns], end[np.roll(returns, -1)] = day[of][returns] * DAY + 630, day[of][returns] * DAY + 600
    start[(rank == 0) & ~begins] = 0
    first = np.flatnonzero(~begins | returns)
    end = np.minimum(np.maximum.reduceat(end, first), days * DAY)
    table = pd.DataFrame({"person": person[of][first], "start": start[first], "end": end, "point": point[first]})
    # A commuter works 500 m or more from home, on two working days of five or more.
    commutes = (np.bincount(person, goes) >= 0.4 * (np.arange(days) % 7 < 5).sum()) & (abs(way) >= 500)
    people = pd.DataFrame({"home": home, "work": home + way, "commutes": commutes})
    table = table[table.start < days * DAY].reset_index(drop=True)
    return people, slowed(table) if options.slow else table


def slowed(stops: pd.DataFrame) -> pd.DataFrame:
    """Trips take twice as long, as far as the stops at their ends can spare the time. Every stay remains one."""
    takes = np.r_[(stops.start.values[1:] - stops.end.values[:-1]).clip(0), 0]
    spare = (stops.end - stops.start - 15).clip(lower=0) / 3
    later, earlier = np.minimum(np.roll(takes, 1) / 2, spare), np.minimum(takes / 2, spare)
    return stops.assign(start=stops.start + later, end=stops.end - earlier)


def whereabouts(stops: pd.DataFrame, person: Array, minute: Array) -> tuple[Array, Array]:
    """The last stop that began, and the share of the way from it to the next that is done."""
    who, start, end = stops.person.values, stops.start.values, stops.end.values
    at = np.searchsorted(who * 1e5 + start, person * 1e5 + minute, "right") - 1
    lasts = np.where(np.roll(who, -1) == who, np.maximum(np.roll(start, -1) - end, 1e-6), np.inf)
    return at, np.clip((minute - end[at]) / lasts[at], 0, 1)


def events(
    people: pd.DataFrame, stops: pd.DataFrame, masts: Array, options: Namespace
) -> Iterator[tuple[Array, Array, Array]]:
    """Yields each day's (person, second, mast), in order and in bursts. Rates vary by person, day and spell."""
    rng, count, tree = np.random.default_rng([options.seed, 2]), len(people), cKDTree(plane(masts))
    point = stops.point.values

    def served(points: Array, reach: float) -> Array:
        error = np.hypot(200, reach * spacing(points, options)) * scatter(rng, len(points))
        return tree.query(plane(points + error))[1]

    places, place = np.unique(point, return_inverse=True)
    usual = np.column_stack([served(places, it * options.pingpong) for it in (0.15, 0.5, 0.5, 0.5, 0.5)])
    serving = SERVING_EVENLY if options.even else SERVING
    if options.even:
        nearest = tree.query(plane(places), 3)[1]
        usual = np.take_along_axis(nearest, rng.choice(EVEN_MASTS, len(places)), 1)
    way, bow = np.roll(point, -1) - point, rng.normal(0, 0.2, len(point))
    # Coupled: heavy users travel more, and a phone is 1.5 times as busy away from home and 3 times on the way.
    link, away, moving = (0.3, 1.5, 3) if options.coupled else (0, 1, 1)
    at_stop = np.where(point == people.home.values[stops.person], 1, away)
    mobility = norm.ppf(rankdata(np.bincount(stops.person)) / (count + 1))
    rate = np.exp(0.9 * (link * mobility + np.sqrt(1 - link**2) * rng.normal(size=count)))
    by_hour = USE_BY_HOUR[(np.arange(24) + rng.integers(-1, 2, (count, 1))) % 24]

    def sessions(day: int, total: float) -> tuple[Array, Array]:
        spells = rng.gamma(4, size=(count, 1)) * rng.gamma(1.5, size=(count, 12)).repeat(2, axis=1)
        mean = (rate[:, None] * by_hour * spells).ravel()
        hours = np.repeat(np.arange(mean.size), rng.poisson(mean * total / mean.sum()))
        person, minute = hours // 24, day * DAY + 60 * (hours % 24 + rng.random(len(hours)))
        at, done = whereabouts(stops, person, minute)
        kept = moving * rng.random(len(at)) < np.where(done > 0, moving, at_stop[at])
        return person[kept], minute[kept]

    kept_share = np.mean([len(sessions(it, 2e4)[0]) / 2e4 for it in range(options.days)])
    for day in range(options.days):
        person, minute = sessions(day, count * options.events / options.burst / kept_share)
        size = rng.geometric(1 / options.burst, len(person))
        person, minute, choice = (it.repeat(size) for it in (person, minute, rng.choice(5, len(size), p=serving)))
        minute += (ranks(size) > 0) * rng.lognormal(np.log(2), 1.3, len(minute))
        changes = rng.random(len(choice)) < 0.3
        choice[changes] = rng.choice(5, changes.sum(), p=serving)
        at, done = whereabouts(stops, person, minute)
        mast, stray, moves = usual[place[at], choice], choice == 4, done > 0
        mast[stray] = served(point[at[stray]], 1.5 * options.pingpong)
        at, done = at[moves], done[moves]
        mast[moves] = served(point[at] + way[at] * (done + 1j * bow[at] * np.sin(np.pi * done)), 0.4 * options.pingpong)
        second = (60 * (minute - day * DAY)).astype(int)
        order = np.unique(np.where(second < 86_400, person * 86_400 + second, -1), return_index=True)[1]
        order = order[second[order] < 86_400]
        yield person[order], second[order], mast[order]


def trips_of(stays: pd.DataFrame) -> pd.DataFrame:
    """The ways of 500 m or more from each stay to the next."""
    person, point = stays.person.values, stays.point.values
    at = np.flatnonzero((person[1:] == person[:-1]) & (abs(np.diff(point)) >= 500))
    return pd.DataFrame(
        {
            "at": at,
            "person": person[at],
            "daypart": band(stays.end.values[at] % DAY, DAYPARTS),
            "distance": band(abs(point[at + 1] - point[at]), DISTANCES),
            "origin": zone(point[at], "L"),
            "destination": zone(point[at + 1], "L"),
        }
    )


def visits_of(stays: pd.DataFrame) -> pd.DataFrame:
    """The rows of the view `stay`: cut at midnight, and joined within a district over gaps of at most 30 minutes."""
    first = (stays.start.values // DAY).astype(int)
    days = np.maximum(np.ceil(stays.end.values / DAY).astype(int) - first, 1)
    own, day = stays.iloc[np.arange(len(stays)).repeat(days)], first.repeat(days) + ranks(days)
    start, end = np.maximum(own.start.values, day * DAY), np.minimum(own.end.values, (day + 1) * DAY)
    person, district = own.person.values, zone(own.point.values, "D")
    goes_on = (np.diff(person) == 0) & (np.diff(day) == 0) & (np.diff(district) == 0) & (start[1:] - end[:-1] <= 30.01)
    at = np.flatnonzero(np.r_[True, ~goes_on])
    minutes = 5 * np.round((np.maximum.reduceat(end, at) - start[at]) / 5)
    return pd.DataFrame(
        {"person": person[at], "district": district[at], "minutes": minutes, "dwell": band(minutes, DWELL)}
    )


def truth(people: pd.DataFrame, stops: pd.DataFrame, days: int) -> pd.Series:
    """Counts by (table, cell). A stay is a stop of 15 minutes or more; masts and events play no part."""
    stays = stops[stops.end - stops.start >= 14.99]
    trips, visits, commuters = trips_of(stays), visits_of(stays), people[people.commutes]

    def named(values: Array, bands: Mapping[str, float]) -> dict[str, int]:
        return dict(zip(bands, np.bincount(values, minlength=len(bands)), strict=False))

    def pairs(one: Array, other: Array) -> dict[str, int]:
        return {f"L{a:04}>L{b:04}": it for (a, b), it in pd.DataFrame({0: one, 1: other}).value_counts().items()}

    working = np.flatnonzero(np.arange(days) % 7 < 5)
    present: dict[str, float] = {}
    for hour in INSTANTS:
        at, done = whereabouts(
            stops, np.arange(len(people)).repeat(len(working)), np.tile(working * DAY + 60 * hour, len(people))
        )
        point = stops.point.values[at] * (1 - done) + np.roll(stops.point.values, -1)[at] * done
        present |= {
            f"D{place:04} {hour}": it / len(working)
            for place, it in zip(*np.unique(zone(point, "D"), return_counts=True), strict=False)
        }
    tables = {
        "trips": {"all": len(trips)},
        "trips with short stops": {"all": len(trips_of(stops))},
        "daypart": named(trips.daypart, DAYPARTS),
        "distance": named(trips.distance, DISTANCES),
        "flow": pairs(trips.origin, trips.destination),
        "trips a day": named(band(np.bincount(trips.person, minlength=len(people)) / days, TRIPS_A_DAY), TRIPS_A_DAY),
        "dwell": named(visits.dwell, DWELL),
        "stay minutes": {"all": visits.minutes.sum()},
        "commuters": {"all": len(commuters)},
        "commuting": pairs(zone(commuters.home.values, "L"), zone(commuters.work.values, "L")),
        "present": present,
    }
    cells = {(table, cell): it for table, own in tables.items() for cell, it in own.items()}
    return pd.Series(cells, name="true").rename_axis(["table", "cell"])


def degrees(point: Array) -> tuple[Array, Array]:
    return np.round(53 + point.imag / 111_195, 6), np.round(-1.5 + point.real / 66_919, 6)


def zones() -> pd.DataFrame:
    rows: dict[str, tuple[object, ...]] = {"C": ("country", ""), "R": ("region", "C"), "A": ("area", "R")}
    for west, east in itertools.pairwise(EDGES):
        for south, north in itertools.pairwise(EDGES):
            ring = np.array([west, east, east, west, west]) + 1j * np.array([south, south, north, north, south])
            sector, district, lad = (f"{it}{zone(ring[:4].mean(), it):04}" for it in "SDL")
            shape = "POLYGON((" + ",".join(f"{lon} {lat}" for lat, lon in zip(*degrees(ring), strict=False)) + "))"
            rows |= {
                district: ("district", "A"),
                lad: ("lad", ""),
                sector: ("sector", district, lad, *degrees(ring[:4].mean()), shape),
            }
    return pd.DataFrame(
        [(code, code, *it, *[""] * (6 - len(it))) for code, it in rows.items()],
        columns=["id", "name", "level", "parent", "lad", "latitude", "longitude", "geometry"],
    )


def write(folder: Path, options: Namespace) -> pd.Series:
    """Writes the files in the layout of the mappings of `quorate init`, and returns the truth."""
    raw, masts, (people, stops) = folder / "raw", network(options), lives(options)
    (raw / "events").mkdir(parents=True)
    zones().to_csv(raw / "zones.csv", index=False)
    ids, cells = [f"sim{it:07}" for it in people.index], [f"cell{it}" for it in range(len(masts))]
    latitude, longitude = degrees(masts)
    topology = {
        "cell_id": cells,
        "latitude": latitude,
        "longitude": longitude,
        "valid_date_start": "2020-01-01",
        "valid_date_end": "",
    }
    pd.DataFrame(topology).to_csv(raw / "cells.csv", index=False)
    pd.DataFrame(
        {
            "subscriber_id": ids,
            "account_id": ids,
            "gender": np.resize(["F", "M"], len(ids)),
            "birth_year": 1945 + people.index % 59,
            "postcode": [f"S{it:04}" for it in zone(people.home.values, "S")],
            "start_date": "2020-01-01",
            "end_date": "",
            "user_is_holder": True,
            "opt_out": False,
            "consent_vas": True,
            "sim_role": "phone",
        }
    ).to_csv(raw / "customers.csv", index=False)
    (raw / "opt_out.csv").write_text("subscriber_id\n")
    for day, (person, second, mast) in zip(
        pd.date_range(FIRST_DAY, periods=options.days), events(people, stops, masts, options), strict=False
    ):
        pd.DataFrame(
            {
                "subscriber_id": pd.Categorical.from_codes(person, ids),
                "event_time": 1000 * (int(day.timestamp()) + second),
                "cell_id": pd.Categorical.from_codes(mast, cells),
                "mcc": 1,
            }
        ).to_parquet(raw / f"events/{day.date()}.parquet", store_schema=False)
    (raw / "_SUCCESS").touch()
    true = truth(people, stops, options.days)
    true.to_csv(folder / "truth.csv")
    return true


def arguments(description: str, *paths: str) -> ArgumentParser:
    parser = ArgumentParser(description=description, formatter_class=RawDescriptionHelpFormatter)
    for name in paths:
        parser.add_argument(name, type=Path)
    parser.add_argument("--events", type=float, default=12, help="mean events a person and day")
    parser.add_argument("--people", type=int, default=8000)
    parser.add_argument("--days", type=int, default=14, choices=range(1, 30), metavar="1..29")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--coupled", action="store_true", help="events go with movement")
    parser.add_argument("--burst", type=float, default=2, help="mean events a session")
    parser.add_argument("--pingpong", type=float, default=1, help="scales how far a serving mast may be")
    parser.add_argument("--spacing", type=float, default=1, help="scales the distance between masts")
    parser.add_argument("--habits", type=int, default=8, help="diaries a person has for each kind of day")
    parser.add_argument("--slow", action="store_true", help="trips take up to twice as long")
    parser.add_argument("--distances", type=float, default=1, help="scales the lengths of trips, and not their times")
    parser.add_argument("--even", action="store_true", help="a place's two or three nearest masts serve it equally")
    return parser


if __name__ == "__main__":
    given = arguments(__doc__, "diaries", "folder").parse_args()
    write(given.folder, given)
