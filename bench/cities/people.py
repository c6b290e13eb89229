"""Where the city's people live, work and go out in a week. Times are minutes from Monday 00:00.

Real: the postcode sectors, and roughly where the busiest quarters are. Everything else is assumed.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np
import pandas as pd
from land import Array, Land, nearest, plane, point, scatter
from scipy.spatial import cKDTree

DAY, DAYS = 1440, 7
RADIUS_M, HOMES, HIGH_STREETS, LONE_VENUES = 9000, 14_000, 70, 1200
# From Monday to Sunday: the share of workers who go to work, of the others who go out, and of all who go out at night.
ATTEND = [0.75, 0.85, 0.85, 0.85, 0.68, 0.14, 0.08]
OUT_BY_DAY = [0.6, 0.6, 0.6, 0.62, 0.68, 0.8, 0.6]
OUT_AT_NIGHT = [0.15, 0.15, 0.15, 0.15, 0.3, 0.3, 0.15]
WORKERS = 0.58
# A trip takes so many minutes to begin, and then goes at 20 km/h in a straight line.
SETTING_OUT, METRES_A_MINUTE = 4, 330
# Every stop is long enough to be a stay.
SHORTEST_STOP = 16


class Quarter(NamedTuple):
    """Venues around a point. `jobs` and `shops` are their weights together; shops include leisure."""

    middle: complex
    spread_m: float
    jobs: float
    shops: float
    venues: int = 160


BUSY_QUARTERS = [
    Quarter(point(53.4805, -2.2445), 230, 55, 20),
    Quarter(point(53.4803, -2.2520), 150, 30, 8),
    Quarter(point(53.4835, -2.2405), 140, 14, 60),
    Quarter(point(53.4785, -2.2335), 300, 35, 25),
    Quarter(point(53.4835, -2.2335), 200, 10, 18),
    Quarter(point(53.4745, -2.2430), 250, 18, 20),
    Quarter(point(53.4660, -2.2320), 400, 45, 12),
    Quarter(point(53.4715, -2.2975), 250, 18, 10),
    Quarter(point(53.4660, -2.3480), 200, 12, 45),
    Quarter(point(53.4680, -2.3150), 800, 25, 2),
    Quarter(point(53.4835, -2.2000), 250, 4, 8),
    Quarter(point(53.4085, -2.1600), 350, 15, 20),
]


@dataclass(frozen=True)
class Places:
    """A place is a position in `points`, which has the homes and then the venues."""

    sector_middles: Array
    sector_of_home: Array
    homes: Array
    venues: Array
    jobs: Array
    shops: Array

    @property
    def points(self) -> Array:
        return np.concatenate([self.homes, self.venues])


def draw_places(rng: np.random.Generator, land: Land) -> Places:
    middles = land.middles[abs(land.middles) < RADIUS_M]
    spacing = cKDTree(plane(land.middles)).query(plane(middles), 4)[0][:, 1:].mean(1)
    # Small sectors are offices and shops, so few people live there.
    housing = np.minimum(spacing / 600, 1) ** 2
    sector = rng.choice(len(middles), HOMES, p=housing / housing.sum())
    homes = middles[sector] + 0.35 * spacing[sector] * scatter(rng, HOMES)
    # The suburbs have high streets, and scattered schools and works.
    streets = zip(rng.choice(homes, HIGH_STREETS), rng.lognormal(-0.3, 0.8, HIGH_STREETS), strict=True)
    quarters = BUSY_QUARTERS + [Quarter(middle, 130, 2.2 * size, 3.5 * size, 20) for middle, size in streets]
    lone = rng.choice(homes, LONE_VENUES) + 200 * scatter(rng, LONE_VENUES)
    quarters += [Quarter(middle, 30, 0.2, 0.2, 1) for middle in lone]
    counts = [quarter.venues for quarter in quarters]
    middle, spread_m, jobs, shops, count = (np.repeat(column, counts) for column in zip(*quarters, strict=True))
    venues = middle + spread_m * scatter(rng, len(middle))
    jobs, shops = (weight / count * rng.lognormal(-0.5, 1, len(venues)) for weight in (jobs, shops))
    return Places(middles, sector, homes, venues, jobs, shops)


def gravity(
    rng: np.random.Generator, places: Places, origins: Array, weight: Array, reach_m: float, floor: float = 0
) -> Callable[[Array], Array]:
    """Returns a function that draws a venue from each of some places, by its weight and its distance.

    The nearest of `origins` stands for a place, which keeps the table of chances small.
    """
    pull = weight * (np.exp(-abs(origins[:, None] - places.venues) / reach_m) + floor)
    # The chances from origin n are summed from n to n + 1, so that one search serves all origins.
    ladder = (np.cumsum(pull, 1) / pull.sum(1)[:, None] + np.arange(len(origins))[:, None]).ravel()
    origin = nearest(origins, places.points)

    def draw(start: Array) -> Array:
        return len(places.homes) + np.searchsorted(ladder, origin[start] + rng.random(len(start))) % len(places.venues)

    return draw


class Week:
    """All people at once, who live one day after another. Each array has an entry for each person."""

    def __init__(self, rng: np.random.Generator, places: Places, count: int) -> None:
        self.rng, self.points, self.count = rng, places.points, count
        workplace = gravity(rng, places, places.sector_middles, places.jobs, 6000)
        self.outing = gravity(rng, places, places.sector_middles, places.shops, 1500, floor=0.03)
        self.nearby = gravity(rng, places, places.venues[::4], places.shops, 250)
        market_share = np.clip(0.2 * rng.lognormal(0, 0.3, len(places.sector_middles)), 0.08, 0.45)
        of_home = market_share[places.sector_of_home]
        self.home = rng.choice(len(places.homes), count, p=of_home / of_home.sum())
        self.adults = 1 / of_home[self.home]
        self.work = workplace(self.home)
        self.favourites = np.column_stack([self.outing(self.home) for _ in range(3)])
        self.works, self.leaves_for_work = self.chance(WORKERS), rng.normal(470, 55, count)
        self.weekdays_at_work = np.zeros(count, int)
        self.here, self.free_from = self.home.copy(), np.zeros(count)
        self.arrivals = [pd.DataFrame({"person": np.arange(count), "left": 0.0, "start": 0.0, "place": self.home})]

    def chance(self, share: float) -> Array:
        return self.rng.random(self.count) < share

    def minutes(self, median: float, sigma: float = 0.6) -> Array:
        return np.maximum(SHORTEST_STOP, self.rng.lognormal(np.log(median), sigma, self.count))

    def somewhere(self) -> Array:
        is_habit = self.chance(0.55)
        favourite = self.favourites[np.arange(self.count), self.rng.integers(0, 3, self.count)]
        return np.where(is_habit, favourite, self.outing(self.home))

    def next_errand(self, start: Array, share_nearby: float) -> Array:
        return np.where(self.chance(share_nearby), self.nearby(start), self.somewhere())

    def go(self, goes: Array, to: Array, *, not_before: Array | float = 0, stay: Array | float = 0) -> None:
        """Those who go leave as soon as they are free, and stay for at least so many minutes."""
        left = np.maximum(not_before, self.free_from)
        start = left + SETTING_OUT + abs(self.points[to] - self.points[self.here]) / METRES_A_MINUTE
        self.arrivals.append(
            pd.DataFrame({"person": range(self.count), "left": left, "start": start, "place": to})[goes]
        )
        self.free_from[goes], self.here[goes] = (start + stay)[goes], to[goes]

    def go_to_work(self, goes: Array, midnight: int) -> None:
        """A fifth go out for lunch, and a fifth run an errand afterwards."""
        leaves = midnight + self.leaves_for_work + self.rng.normal(0, 15, self.count)
        self.go(goes, self.work, not_before=leaves, stay=self.minutes(225, 0.15))
        lunches = goes & self.chance(0.2)
        self.go(lunches, self.nearby(self.work), stay=self.minutes(28, 0.3))
        self.go(lunches, self.work)
        self.free_from[goes] += self.minutes(240, 0.2)[goes]
        self.go(goes & self.chance(0.2), self.next_errand(self.work, 0.5), stay=self.minutes(50))

    def go_out(self, goes: Array, midnight: int) -> None:
        """Between 09:00 and 16:00, and two in five to a second place."""
        to, leaves = self.somewhere(), midnight + self.rng.uniform(540, 960, self.count)
        self.go(goes, to, not_before=leaves, stay=self.minutes(70))
        self.go(goes & self.chance(0.4), self.next_errand(self.here, 0.6), stay=self.minutes(45))

    def go_out_at_night(self, goes: Array, midnight: int) -> None:
        """Between 18:00 and 20:00, or as soon as they are free, but not after 20:30."""
        to, leaves = self.somewhere(), midnight + self.rng.uniform(1080, 1200, self.count)
        self.go(goes & (self.free_from < midnight + 1230), to, not_before=leaves, stay=self.minutes(115, 0.35))

    def live(self, day: int) -> None:
        on_duty = self.works & self.chance(ATTEND[day])
        self.weekdays_at_work += on_duty & (day < 5)
        self.go_to_work(on_duty, day * DAY)
        self.go_out(~on_duty & self.chance(OUT_BY_DAY[day]), day * DAY)
        self.go(self.here != self.home, self.home, stay=45)
        self.go_out_at_night(self.chance(OUT_AT_NIGHT[day]), day * DAY)
        self.go(self.here != self.home, self.home, stay=240)


def draw_lives(rng: np.random.Generator, places: Places, count: int) -> tuple[pd.DataFrame, pd.DataFrame]:
    """People, and their stops in order. A person stands for so many `adults`; `left` is when a stop's trip began."""
    week, points = Week(rng, places, count), places.points
    for day in range(DAYS):
        week.live(day)
    stops = pd.concat(week.arrivals).sort_values(["person", "start"], ignore_index=True)
    stops["end"] = np.where(stops.person.shift(-1) == stops.person, stops.left.shift(-1), DAYS * DAY + 60)
    people = {"home": points[week.home], "work": points[week.work], "commutes": week.weekdays_at_work >= 2}
    return pd.DataFrame(people | {"adults": week.adults}), stops.assign(point=points[stops.place])
