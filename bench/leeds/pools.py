"""Adds up true pairs of places as a release's `pools.json` says (docs/pools.md). It shares no code with the program."""

import itertools
import math
from dataclasses import dataclass
from typing import Any

import numpy as np
import world
from scipy.sparse import csr_array


@dataclass(frozen=True)
class PrintedCells:
    """The labels of the cells that a release may print, and what each person truly adds to them."""

    labels: list[tuple[str, ...]]
    amounts: csr_array
    # Both directions of a single pair print the people of both, and half of their trips.
    directions: world.Floats


def partner_label(places: list[Any], near: int, far: int) -> str:
    """The partner's code if the pair is single, or else the name of its pool."""
    place, partner = places[near], places[far]
    if far in place["singles"]:
        return str(partner["code"])
    north, east = partner["lat"] - place["lat"], (partner["lon"] - place["lon"]) * place["lon_length"] / 1e5
    km = math.hypot(north, east) * 111.2 / 1e5
    (pool,) = (
        pool
        for pool in place["pools"]
        if pool["from_km"] <= km < (pool["to_km"] or math.inf)
        and pool["is_north"] in (None, north > 0)
        and pool["is_east"] in (None, east > 0)
    )
    start, end = pool["from_km"], pool["to_km"]
    ring = (
        (f"{start}-{end} km" if start else f"within {end} km") if end else f"over {start} km" if start else "anywhere"
    )
    sides = {True: "north", False: "south"}.get(pool["is_north"]), {True: "east", False: "west"}.get(pool["is_east"])
    return f"others {ring} {'-'.join(filter(None, sides))}".strip()


def printed_cells(figure: world.Figure, pools: Any) -> PrintedCells:
    """Those of a figure; `pools` is None for a table without any."""
    cells = list(itertools.product(*figure.axes))
    if pools is None:
        return PrintedCells(cells, figure.amounts, np.ones(len(cells)))
    position = {place["code"]: at for at, place in enumerate(pools["places"])}
    printed: dict[tuple[str, ...], int] = {}
    sources, targets, two_way = [], [], []
    for source, (near, far, *further) in enumerate(cells):
        partner = partner_label(pools["places"], position[near], position[far])
        ends = {(near, partner), (far, near)} if pools["both_ways"] and partner == far else {(near, partner)}
        for pair in ends:
            sources.append(source)
            targets.append(printed.setdefault((*pair, *further), len(printed)))
            if len(ends) == 2:
                two_way.append(targets[-1])
    into = csr_array((np.ones(len(sources), np.float32), (sources, targets)))
    return PrintedCells(list(printed), figure.amounts @ into, 1.0 + np.isin(np.arange(len(printed)), two_way))
