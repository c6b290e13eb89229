"""How many people are counted in the wrong district with Voronoi tiles, and with coverage maps.

    python bench/coverage.py PROGRAM [--masts 30] [--seeds 3]

A town of 8 by 8 km has districts of 1 km and sectors of 500 m, on the British National Grid. Its people stay at one
point for a morning, and use the strongest cell: three antennas a mast, unequal power, distance, and shadows. The
operator's plan knows the antennas and the large shadows, but not the small ones. The same events are loaded without a
map, with the plan's polygons, and with its shares weighted by a census of sectors. The program answers a question with
little noise; the truth is where the people were put. Needs numpy and scipy.
"""

import argparse
import csv
import json
import subprocess
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import TypeAlias

import numpy as np
from numpy.typing import NDArray
from scipy.ndimage import gaussian_filter

Array: TypeAlias = NDArray[np.float64]
Numbers: TypeAlias = NDArray[np.intp]

EAST, NORTH, SIDE, PIXEL, PEOPLE = 380_000, 394_000, 8_000, 100, 50_000
PIXELS = SIDE // PIXEL
Y, X = (np.indices((PIXELS, PIXELS)).reshape(2, -1) + 0.5) * PIXEL
SECTOR = (Y // 500 * 16 + X // 500).astype(int)
DISTRICT = (Y // 1000 * 8 + X // 1000).astype(int)
MORNING_MS = 1_791_187_200_000  # 5 October 2026, 08:00 UTC


def field(chance: np.random.Generator, metres: float) -> Array:
    """A smooth random field of variance one."""
    own = gaussian_filter(chance.normal(size=(PIXELS, PIXELS)), metres / PIXEL).ravel()
    return np.asarray((own - own.mean()) / own.std())


def network(chance: np.random.Generator, masts: Array) -> tuple[Numbers, Numbers]:
    """The strongest cell of each pixel, by the plan and in fact."""
    planned, real = [], []
    for x, y in masts:
        loss = 35 * np.log10(np.hypot(X - x, Y - y) + 30) - chance.normal(0, 4) - 5 * field(chance, 500)
        unknown, first = 4 * field(chance, 100), chance.uniform(0, 120)
        for bearing in first + np.array([0, 120, 240]):
            off = (np.degrees(np.arctan2(X - x, Y - y)) - bearing + 180) % 360 - 180
            planned.append(-loss - np.minimum(12 * (off / 65) ** 2, 25))
            real.append(planned[-1] + unknown)
    return np.argmax(planned, axis=0), np.argmax(real, axis=0)


def ring(x: float, y: float, side: float) -> list[list[float]]:
    """A square from its south-west corner."""
    return [[EAST + x + side * dx, NORTH + y + side * dy] for dx, dy in ((0, 0), (1, 0), (1, 1), (0, 1), (0, 0))]


def shapes(path: Path, features: Iterable[tuple[dict[str, str], list[list[list[float]]]]]) -> None:
    """Writes GeoJSON of fields and their squares."""
    own = [
        {"type": "Feature", "properties": it, "geometry": {"type": "MultiPolygon", "coordinates": [[r] for r in rings]}}
        for it, rings in features
    ]
    crs = {"type": "name", "properties": {"name": "EPSG:27700"}}
    path.write_text(json.dumps({"type": "FeatureCollection", "crs": crs, "features": own}))


def table(path: Path, header: str, rows: Iterable[str]) -> None:
    """Writes CSV."""
    path.parent.mkdir(exist_ok=True)
    path.write_text("\n".join([header, *rows, ""]))


def write(folder: Path, seed: int, count: int) -> Numbers:
    """Writes a town's files, and returns the true people of each district."""
    chance, raw = np.random.default_rng(seed), folder / "raw"
    density = np.exp(0.5 * field(chance, 400))
    people = chance.choice(X.size, PEOPLE, p=density / density.sum())
    sites = chance.choice(X.size, count, replace=False, p=density / density.sum())
    masts = np.column_stack([X[sites], Y[sites]])
    planned, real = network(chance, masts)
    levels = ({"s": f"S{it}", "d": f"D{it // 32 * 8 + it % 16 // 2}", "c": "town"} for it in range(256))
    shapes(folder / "zones.geojson", ((it, [ring(at % 16 * 500, at // 16 * 500, 500)]) for at, it in enumerate(levels)))
    cells = (f"c{at},{NORTH + y},{EAST + x},2020-01-01," for at, (x, y) in enumerate(masts.repeat(3, axis=0)))
    table(raw / "cells.csv", "cell_id,latitude,longitude,valid_date_start,valid_date_end", cells)
    columns = "gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role"
    record = (f"00101{it:010},A{it},F,1970,,2018-03-01,,true,false,true,phone" for it in range(PEOPLE))
    table(raw / "customers.csv", f"subscriber_id,account_id,{columns}", record)
    times = [MORNING_MS + 3_600_000 * it for it in range(3)]
    events = (f"00101{at:010},{ms + at},c{real[it]},1" for at, it in enumerate(people) for ms in times)
    table(raw / "events/2026-10-05.csv", "subscriber_id,event_time,cell_id,mcc", events)
    (raw / "_SUCCESS").touch()
    served = {it: np.flatnonzero(planned == it) for it in np.unique(planned)}
    pixels = {cell: [ring(X[it] - 50, Y[it] - 50, PIXEL) for it in own] for cell, own in served.items()}
    shapes(folder / "coverage.geojson", (({"cell_id": f"c{cell}"}, own) for cell, own in pixels.items()))
    census = np.bincount(SECTOR, density)
    shares = (f"c{cell},S{it},{census[it]:.3f}" for cell, own in served.items() for it in SECTOR[own])
    table(folder / "coverage.csv", "cell_id,zone,share", shares)
    return np.bincount(DISTRICT[people], minlength=64)


def counted(program: Path, folder: Path, name: str, maps: list[str]) -> Array:
    """The people of each district as the program publishes them; none where it hides them."""

    def run(*arguments: str) -> str:
        config = [] if arguments[0] == "init" else ["--config", f"{name}/quorate.toml"]
        done = subprocess.run([program, *config, *arguments], cwd=folder, capture_output=True, text=True, check=False)
        if done.returncode:
            raise SystemExit(done.stderr)
        return done.stdout

    def edit(file: str, old: str, new: str) -> None:
        path = folder / name / file
        assert old in path.read_text(), (file, old)
        path.write_text(path.read_text().replace(old, new, 1))

    run("init", name, "--fixed-prices")
    edit("mapping/cells.toml", "[columns]", 'crs = "EPSG:27700"\n[columns]')
    edit("mapping/customers.toml", 'postcode = "postcode"', "")
    edit("policy/policy.toml", 'rho = "0.05"', 'rho = "0.2"')
    edit("policy/policy.toml", 'rho = "0.0045"', 'rho = "0.1"')
    edit("policy/policy.toml", 'rho = "0.0005"', 'rho = "0.1"')
    run("zones", "geography", "zones.geojson", "--sector", "s", "--district", "d", "--area", "c", "--country", "c")
    run("ingest", "raw", *maps, "--period", "2026-10")
    sql = "SELECT area, COUNT(DISTINCT subscriber_id) FROM stay GROUP BY area"
    found = np.zeros(64)
    for code, people, *_ in csv.reader(run("query", "--csv", sql).splitlines()[1:]):
        if code and people.isdigit():
            found[int(code[1:])] = int(people)
    return found


def main() -> None:
    """Prints the errors of each kind of map, over all towns."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path)
    parser.add_argument("--masts", type=int, default=30)
    parser.add_argument("--seeds", type=int, default=3)
    options = parser.parse_args()
    kinds = {"tiles": [], "polygons": ["coverage.geojson"], "shares": ["coverage.csv"]}
    errors: dict[str, list[Array]] = {it: [] for it in kinds}
    truths = []
    for seed in range(options.seeds):
        with tempfile.TemporaryDirectory() as temporary:
            truths.append(write(Path(temporary), seed, options.masts))
            for name, maps in kinds.items():
                errors[name].append(counted(options.program.resolve(), Path(temporary), name, maps) - truths[-1])
    print("| map | people in the wrong district | median error of a district | districts within 20 % |")
    for name, own in errors.items():
        misplaced, off = np.abs(own).sum() / 2 / np.sum(truths), np.abs(own) / truths
        print(f"| {name} | {misplaced:.1%} | {np.median(off):.1%} | {np.mean(off <= 0.2):.0%} |")


main()
