"""Writes raw files for people whose true stays are known: in a model town, in Leeds or in a generated city."""

import importlib
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from scipy.spatial import cKDTree

sys.path += [str(Path(__file__).parents[1] / folder) for folder in ("diaries", "leeds", "cities", ".")]
diaries: Any = importlib.import_module("diaries")
replay: Any = importlib.import_module("score_replay")
leeds: Any = importlib.import_module("world")
traces: Any = importlib.import_module("traces.score")
city: Any = importlib.import_module("city")

LEEDS_ADULTS = 632_000
SECTORS = Path(__file__).parents[2] / "crates/reference/pack/sectors.csv.gz"


@dataclass(frozen=True)
class Lives:
    """`zones` gives the district and the authority of points; `init` has the geography's options of `quorate init`.

    `sectors` gives the rows of the built-in geography's sectors for points, if the world lies in it.
    `workplace_m` is the radius of a workplace: a diary has one point, and a trace has the buildings of a campus.
    """

    people: pd.DataFrame
    stops: pd.DataFrame
    zones: Callable[[np.ndarray], tuple[pd.Categorical, pd.Categorical]]
    init: list[str]
    sectors: Callable[[np.ndarray], pd.DataFrame] | None = None
    workplace_m: float = 0


def arguments(*paths: str) -> ArgumentParser:
    """The options of a world in one month, after some paths."""
    parser: ArgumentParser = replay.arguments(*paths)
    traces.add_arguments(parser)
    parser.set_defaults(days_before=0, rise=1)
    return parser


def write_events(folder: Path, options: Namespace, people: pd.DataFrame, stops: pd.DataFrame) -> None:
    """The diaries' phones and masts, for these people. Their own truth is not needed.

    For a rise, some of them stay at home throughout the earlier month.
    """
    homebodies = np.random.default_rng([options.seed, 3]).random(len(people)) < 1 - 1 / options.rise
    stays_in = homebodies[stops.person] & (stops.start < options.days_before * diaries.DAY)
    stops.loc[stays_in, "point"] = people.home.values[stops.person[stays_in]]
    diaries.lives, diaries.truth = lambda _: (people, stops), lambda *_: pd.Series([0])
    diaries.write(folder, options)


def district_middles(lives: Lives) -> pd.DataFrame:
    """The mean of the homes and workplaces of each district."""
    points = np.concatenate([lives.people.home, lives.people.work])
    latitude, longitude = diaries.degrees(points)
    places = pd.DataFrame({"code": lives.zones(points)[0], "latitude": latitude, "longitude": longitude})
    return places.groupby("code", observed=True).mean()


def in_model_town(folder: Path, options: Namespace, _data: Path) -> Lives:
    if options.radio:
        replay.replace(options)
    people, stops = traces.lives(options) if options.times else diaries.lives(options)
    write_events(folder, options, people, stops)

    def codes(points: np.ndarray, level: str) -> pd.Categorical:
        return pd.Categorical.from_codes(diaries.zone(points, level), [f"{level}{code:04}" for code in range(1200)])

    workplace_m = traces.WORKPLACE_M if options.stops else 0
    return Lives(people, stops, lambda points: (codes(points, "D"), codes(points, "L")), [], workplace_m=workplace_m)


def by_postcodes(raw: Path, people: pd.DataFrame, stops: pd.DataFrame) -> Lives:
    """In the built-in geography, where a place belongs to the sector with the nearest middle."""
    sectors = pd.read_csv(SECTORS)
    districts, lads = pd.Categorical(sectors.sector.str.split().str[0]), pd.Categorical(sectors.lad)
    tree = cKDTree(np.column_stack([111.2 * sectors.lat, 65.7 * sectors.lon]))

    def sector_of(points: np.ndarray) -> Any:
        return tree.query(np.column_stack(diaries.degrees(points)) * [111.2, 65.7])[1]

    postcodes = sectors.sector.to_numpy()[sector_of(people.home.to_numpy())] + "AA"
    pd.read_csv(raw / "customers.csv").assign(postcode=postcodes).to_csv(raw / "customers.csv", index=False)
    return Lives(
        people,
        stops,
        lambda points: (districts[sector_of(points)], lads[sector_of(points)]),
        [],
        lambda points: sectors.iloc[sector_of(points)],
    )


def in_city(folder: Path, options: Namespace, _data: Path) -> Lives:
    """The city has its own lives and phones, and always one week."""
    made = city.make(options.seed, options.people, options.events)
    city.write(made, folder / "raw")
    diaries.degrees = city.degrees
    return by_postcodes(folder / "raw", made.people, made.stops)


def in_leeds(folder: Path, options: Namespace, data: Path) -> Lives:
    """Each place is near the middle of an LSOA of its MSOA. The four quarters of the city stand for authorities."""
    town, rng = leeds.town(data, options.people / LEEDS_ADULTS, options.seed), np.random.default_rng(options.seed)
    where = leeds.whereabouts(data, town, 0, options.days, options.seed).reshape(len(town.home), -1)
    centre = town.points[town.commuting.sum(0).argmax()]
    middles = 1000 * (town.lsoas.point.to_numpy() - centre)
    msoa_of_lsoa = np.searchsorted(town.msoas, town.lsoas.msoa.to_numpy(str))
    liking, offset = rng.random(len(where)), 70 * diaries.scatter(rng, len(where))

    def spot(person: np.ndarray, msoa: np.ndarray) -> Any:
        favourite = np.searchsorted(msoa_of_lsoa, msoa) + (liking[person] * np.bincount(msoa_of_lsoa)[msoa]).astype(int)
        return middles[np.where(msoa == town.home[person], town.lsoa[person], favourite)] + offset[person]

    person, hour = np.nonzero(np.diff(where, prepend=np.uint8(255)))
    point, moved = spot(person, where[person, hour]), 60 * hour - 30 + rng.uniform(-8, 8, len(hour))
    km = abs(point - np.roll(point, 1)) / 1000
    half_way = np.minimum(5 + 5 * km**0.5 + km / 2, 28) / 2
    end = np.roll(np.where(hour == 0, options.days * diaries.DAY, moved - half_way), -1)
    start = np.where(hour == 0, 0, moved + half_way)
    stops = pd.DataFrame({"person": person, "start": start, "end": end, "point": point})
    everybody, commutes = np.arange(len(where)), (town.work >= 0) & (town.work != town.home)
    homes, workplaces = spot(everybody, town.home), spot(everybody, np.maximum(town.work, 0))
    people = pd.DataFrame({"home": homes, "work": workplaces, "commutes": commutes})

    def degrees(points: np.ndarray) -> tuple[Any, Any]:
        kilometres = points / 1000 + centre
        return np.round(kilometres.imag / 111.2, 6), np.round(kilometres.real / 65.7, 6)

    tree, masts = cKDTree(diaries.plane(middles)), diaries.network(options)
    diaries.network, diaries.degrees = lambda _: masts[tree.query(diaries.plane(masts))[0] < 2500], degrees
    write_events(folder, options, people, stops)
    raw = folder / "raw"
    (raw / "zones.csv").unlink()
    if options.postcodes:
        return by_postcodes(raw, people, stops)
    postcodes = np.array([f"LS{1 + lsoa // 10} {lsoa % 10}AA" for lsoa in town.lsoas.index])
    pd.DataFrame({"postcode": postcodes, "sector": town.lsoas.lsoa}).to_csv(raw / "postcodes.csv", index=False)
    pd.read_csv(raw / "customers.csv").assign(postcode=postcodes[town.lsoa]).to_csv(raw / "customers.csv", index=False)
    quarter = 2 * (town.points.real > np.median(town.points.real)) + (town.points.imag > np.median(town.points.imag))
    lads = pd.Categorical.from_codes(quarter[msoa_of_lsoa], [f"E080000{32 + number}" for number in range(4)])
    town.lsoas[["lsoa", "msoa", "lat", "lon"]].assign(lad=lads).to_csv(folder / "lookup.csv", index=False)

    def zones(points: np.ndarray) -> tuple[pd.Categorical, pd.Categorical]:
        lsoa = tree.query(diaries.plane(points))[1]
        return pd.Categorical.from_codes(msoa_of_lsoa[lsoa], town.msoas), lads[lsoa]

    return Lives(people, stops, zones, ["--geography", "census", "--zones", str(folder / "lookup.csv")])
