"""The city's antennas, and the events of its phones. All of it is assumed."""

from dataclasses import dataclass

import numpy as np
import pandas as pd
from land import Array, nearest, plane, scatter
from people import DAY, DAYS, Places
from scipy.spatial import cKDTree

# For each band of a mast: its gain in dB, and the dB that it loses at ten times the distance. Higher bands fade sooner.
BANDS = [(0, 33), (2, 37), (4, 41)]
SMALL_CELLS, SMALL_POWER, SMALL_FADING = 90, -15, 42
# An antenna loses 3 dB at the edges of its beam, and so much at most behind it.
BEAM_WIDTH, MOST_LOSS = 65, 22
# Of so many nearest cells, so many strongest may serve a place.
HEARD, SERVING = 90, 10
USE_BY_HOUR = np.array(
    [20, 10, 6, 5, 5, 10, 25, 55, 80, 90, 95, 100, 105, 100, 100, 100, 105, 115, 115, 105, 95, 80, 60, 38.0]
)
SESSION_EVENTS = 3
# More minutes than the week has. A `moment` is person * LIFE + minute, so that one number sorts by both.
LIFE = 2e4


def draw_masts(rng: np.random.Generator, places: Places) -> Array:
    """Masts stand where the traffic is: at least 260 m apart in the busiest streets, and 750 m in quiet ones."""
    points, custom = places.points, places.jobs + places.shops
    demand = np.concatenate([np.full(len(places.homes), 1 / len(places.homes)), custom / custom.sum()])
    around = cKDTree(plane(points)).query_ball_point(plane(points), 400)
    room = np.clip(40 / np.sqrt([demand[near].sum() for near in around]), 260, 750)
    masts: list[complex] = []
    for place in rng.choice(len(points), 4000, p=demand / demand.sum()):
        site = points[place] + 120 * scatter(rng, 1)[0]
        if not masts or abs(np.array(masts) - site).min() > room[place]:
            masts.append(site)
    return np.array(masts)


def draw_cells(rng: np.random.Generator, places: Places) -> pd.DataFrame:
    """Each mast has three antennas on two or three bands. Small cells, without a direction, serve the busiest shops."""
    masts, rows = draw_masts(rng, places), []
    for mast, site in enumerate(masts):
        bands = BANDS if abs(site) < 3000 or rng.random() < 0.35 else BANDS[:2]
        first, power = rng.uniform(0, 120), rng.normal(0, 3)
        for gain, fading in bands:
            rows += [(mast, site, first + turn, "macrocell", power + gain, fading) for turn in (0, 120, 240)]
    shops = rng.choice(places.venues, SMALL_CELLS, replace=False, p=places.shops**2 / (places.shops**2).sum())
    for mast, site in enumerate(shops + 25 * scatter(rng, SMALL_CELLS), len(masts)):
        rows.append((mast, site, np.nan, "microcell", SMALL_POWER, SMALL_FADING))
    return pd.DataFrame(rows, columns=["mast", "point", "azimuth", "type", "power", "fading"])


def shadows(rng: np.random.Generator, points: Array, mast: Array, masts: int) -> Array:
    """What buildings add to each mast's signal at each point: four waves of some 500 m, with a σ of 7 dB together."""
    waves, phases = 2 * np.pi / 500 * scatter(rng, (masts, 4)), rng.uniform(0, 7, (masts, 4))
    return sum(np.cos((points[:, None] * waves[mast, n]).real + phases[mast, n]) for n in range(4)) * 7 / np.sqrt(2)


@dataclass(frozen=True)
class Reception:
    """For each place: its point, its strongest cells in order, and their signals in dB."""

    points: Array
    cells: Array
    signals: Array


def draw_reception(rng: np.random.Generator, points: Array, cells: pd.DataFrame) -> Reception:
    heard = nearest(cells.point.to_numpy(), points, HEARD)
    mast, site, azimuth, power, fading = (
        cells[column].to_numpy()[heard] for column in ("mast", "point", "azimuth", "power", "fading")
    )
    way = points[:, None] - site
    degrees_off = (np.degrees(np.arctan2(way.real, way.imag)) - azimuth + 180) % 360 - 180
    by_direction = np.nan_to_num(np.minimum(12 * (degrees_off / BEAM_WIDTH) ** 2, MOST_LOSS))
    # An antenna is 40 m above the ground, and has its nominal power at 300 m.
    by_distance = fading * np.log10(np.hypot(abs(way), 40) / 300)
    signals = power - by_distance - by_direction + shadows(rng, points, mast, cells.mast.max() + 1)
    best = np.argsort(-signals, 1)[:, :SERVING]
    return Reception(points, np.take_along_axis(heard, best, 1), np.take_along_axis(signals, best, 1).astype("f4"))


def draw_preferences(rng: np.random.Generator, reception: Reception, stops: pd.DataFrame) -> Array:
    """For each stop, the summed chances of its place's cells.

    A person has one desk or room at a place, which adds its own loss to each cell. The phone prefers the strong ones.
    """
    places = len(reception.points)
    rooms, room = np.unique(stops.person.to_numpy() * places + stops.place.to_numpy(), return_inverse=True)
    signals = reception.signals[rooms % places] + 4 * rng.standard_normal((len(rooms), SERVING), "f4")
    ladder = np.cumsum(np.exp((signals - signals.max(1)[:, None]) / 3), 1)
    return (ladder / ladder[:, -1:])[room]


def draw_moments(rng: np.random.Generator, people: int, events_a_day: float) -> tuple[Array, Array]:
    """The moments of all events in order, and for each the draw that chooses its cell. Rates vary by person and day."""
    rate = rng.lognormal(0, 0.85, people)[:, None] * rng.gamma(4, size=(people, DAYS))
    sessions = rng.poisson(rate * events_a_day / SESSION_EVENTS / rate.mean()).ravel()
    person, day = np.divmod(np.repeat(np.arange(people * DAYS), sessions), DAYS)
    hour = rng.choice(24, len(day), p=USE_BY_HOUR / USE_BY_HOUR.sum()) + rng.random(len(day))
    begins = np.sort(person * LIFE + DAY * day + 60 * hour)
    size = rng.geometric(1 / SESSION_EVENTS, len(begins))
    moment, draw = begins.repeat(size), rng.random(len(begins), "f4").repeat(size)
    moment += rng.exponential(4, len(moment))
    # Seven events in ten keep the cell of their session.
    draw = np.where(rng.random(len(moment), "f4") < 0.3, rng.random(len(moment), "f4"), draw)
    order = np.argsort(moment, kind="stable")
    return moment[order], draw[order]


def on_the_way(stops: pd.DataFrame, stop: Array, minute: Array) -> Array:
    """Where people are who have left these stops for the next."""
    points, to = stops.point.to_numpy(), np.minimum(stop + 1, len(stops) - 1)
    left, start = stops.left.to_numpy()[to], stops.start.to_numpy()[to]
    return points[stop] + (points[to] - points[stop]) * np.clip((minute - left) / (start - left + 1e-9), 0, 1)


def draw_events(
    rng: np.random.Generator, reception: Reception, stops: pd.DataFrame, events_a_day: float
) -> pd.DataFrame:
    """Each event's person, minute and cell, and the point at which the phone truly was."""
    ladder = draw_preferences(rng, reception, stops)
    moment, draw = draw_moments(rng, stops.person.nunique(), events_a_day)
    stop = np.searchsorted(stops.person.to_numpy() * LIFE + stops.start.to_numpy(), moment, "right") - 1
    minute, rank = moment % LIFE, sum(ladder[stop, below] < draw for below in range(SERVING - 1))
    cell, point = reception.cells[stops.place.to_numpy()[stop], rank], stops.point.to_numpy()[stop]
    # A moving phone has the cells of the nearest place, each half as often as the next stronger one.
    moves = np.flatnonzero(minute > stops.end.to_numpy()[stop])
    point[moves] = on_the_way(stops, stop[moves], minute[moves])
    rank = rng.geometric(0.5, len(moves)).clip(1, SERVING) - 1
    cell[moves] = reception.cells[nearest(reception.points, point[moves]), rank]
    events = pd.DataFrame({"person": moment // LIFE, "minute": minute, "cell": cell, "point": point})
    events = events.astype({"person": "i4", "minute": "f4", "cell": "i4", "point": "c8"})
    return events[events.minute < DAYS * DAY]
