"""The real postcode sectors around the centre of Manchester. Points are complex numbers, in metres from that centre."""

from pathlib import Path
from typing import TypeAlias

import numpy as np
import pandas as pd
from scipy.spatial import cKDTree

Array: TypeAlias = np.ndarray

SECTORS = Path(__file__).parents[2] / "crates/reference/pack/sectors.csv.gz"
LATITUDE, LONGITUDE = 53.4794, -2.2453
# The metres of a degree, northwards and eastwards.
NORTH_M = 111_200
EAST_M = NORTH_M * np.cos(np.radians(LATITUDE))
# Nobody in the city goes so far.
REACH_M = 30_000


def point(latitude: Array | float, longitude: Array | float) -> Array:
    return (longitude - LONGITUDE) * EAST_M + 1j * NORTH_M * (latitude - LATITUDE)


def degrees(points: Array) -> tuple[Array, Array]:
    return LATITUDE + points.imag / NORTH_M, LONGITUDE + points.real / EAST_M


def plane(points: Array) -> Array:
    return np.column_stack([points.real, points.imag])


def nearest(among: Array, points: Array, count: int = 1) -> Array:
    """For each point, the positions in `among` of the nearest ones."""
    return cKDTree(plane(among)).query(plane(points), count)[1]


def scatter(rng: np.random.Generator, shape: int | tuple[int, int]) -> Array:
    return rng.normal(size=shape) + 1j * rng.normal(size=shape)


class Land:
    """As in the program, a point lies in the sector with the nearest middle."""

    def __init__(self) -> None:
        sectors = pd.read_csv(SECTORS)
        middles = point(sectors.lat.to_numpy(), sectors.lon.to_numpy())
        is_near = abs(middles) < REACH_M
        self.middles, self.sectors = middles[is_near], sectors.sector.to_numpy()[is_near]
        self.districts = sectors.sector.str.split().str[0].to_numpy()[is_near]

    def sector_at(self, points: Array) -> Array:
        """Positions in `middles`, `sectors` and `districts`."""
        different, position = np.unique(points, return_inverse=True)
        return nearest(self.middles, different)[position]
