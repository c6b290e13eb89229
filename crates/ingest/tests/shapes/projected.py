"""Writes small squares in many coordinate systems with GDAL, and prints where PROJ has their middles."""

import json
import sys
from pathlib import Path

import geopandas
from pyproj import CRS, Transformer
from shapely import box

# A code, and longitudes and latitudes far apart in its area.
SYSTEMS = {
    27700: [(-2.24, 53.48), (-5.5, 50.1), (-1.15, 60.15), (1.7, 52.6)],
    4277: [(-2.24, 53.48)],
    3035: [(-9.1, 38.7), (25.0, 60.2)],
    3857: [(-2.24, 53.48), (151.2, -33.9)],
    32630: [(-2.24, 53.48), (-5.9, 36.5)],
    32756: [(151.2, -33.9)],
    25832: [(7.0, 51.0), (14.9, 51.2)],
    2154: [(2.35, 48.85)],
    2157: [(-6.26, 53.35)],
    2263: [(-74.0, 40.7)],
    29902: [(-6.26, 53.35)],
    29903: [(-8.5, 51.9)],
    28992: [(4.9, 52.4)],
    31370: [(4.35, 50.85)],
    2056: [(8.54, 47.37)],
    21781: [(6.14, 46.2)],
    31287: [(16.37, 48.2)],
    31467: [(8.7, 50.1), (10.0, 53.55)],
    3021: [(18.07, 59.33)],
    2100: [(23.7, 38.0)],
}

# Datums that no single shift converts, and a projection that the library lacks.
REFUSED = {23030: [(-3.7, 40.4)], 26718: [(-74.0, 40.7)], 2039: [(34.8, 32.1)], 27200: [(174.8, -41.3)]}


def main(folder: Path) -> None:
    """Prints the middles of the squares by file, or none for a file that must be refused."""
    found: dict[str, list[tuple[float, float]]] = {}
    for code, places in (SYSTEMS | REFUSED).items():
        there = Transformer.from_crs(4326, code, always_xy=True)
        half = 0.001 if CRS.from_epsg(code).is_geographic else 100
        middles = [there.transform(*place) for place in places]
        squares = [box(x - half, y - half, x + half, y + half) for x, y in middles]
        frame = geopandas.GeoDataFrame({"name": ["a"] * len(squares)}, geometry=squares, crs=code)
        for ending in ("shp", "gpkg", "geojson"):
            frame.to_file(folder / f"{code}.{ending}")
            found[f"{code}.{ending}"] = places if code in SYSTEMS else []
    print(json.dumps(found))


main(Path(sys.argv[1]))
