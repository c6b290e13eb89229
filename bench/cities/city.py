"""A generated city with directional antennas, and its operator's raw files.

It is a week in the postcode sectors within 9 km of the centre of Manchester, whose central districts are smaller than
the reach of an antenna. All draws come from one stream, so a change of their order gives another city.
"""

from dataclasses import dataclass
from pathlib import Path

import numpy as np
import pandas as pd
import radio
from land import Land, degrees
from people import DAY, DAYS, draw_lives, draw_places

MONDAY = pd.Timestamp("2026-11-02")  # London has UTC all month.


@dataclass(frozen=True)
class City:
    land: Land
    people: pd.DataFrame
    stops: pd.DataFrame
    cells: pd.DataFrame
    events: pd.DataFrame


def make(seed: int = 1, count: int = 100_000, events_a_day: float = 24) -> City:
    rng, land = np.random.default_rng(seed), Land()
    places = draw_places(rng, land)
    people, stops = draw_lives(rng, places, count)
    cells = radio.draw_cells(rng, places)
    reception = radio.draw_reception(rng, places.points, cells)
    return City(land, people, stops, cells, radio.draw_events(rng, reception, stops, events_a_day))


def cell_ids(city: City) -> list[str]:
    return [f"c{number}" for number in city.cells.index]


def subscriber_ids(city: City) -> list[str]:
    return [f"sim{number:07}" for number in city.people.index]


def list_of_cells(city: City, has_directions: bool) -> pd.DataFrame:
    latitude, longitude = degrees(city.cells.point.to_numpy())
    cells = pd.DataFrame({"cell_id": cell_ids(city), "latitude": latitude, "longitude": longitude})
    cells = cells.assign(valid_date_start="2020-01-01", valid_date_end="")
    return cells.assign(azimuth_angle=city.cells.azimuth, cell_type=city.cells.type) if has_directions else cells


def true_coverage(city: City) -> pd.DataFrame:
    """The best map that an operator could have: where each cell's phones truly are when they are not at home."""
    sample = city.events[::5]
    away = sample[abs(sample.point.to_numpy() - city.people.home.to_numpy()[sample.person]) > 1]
    zone = city.land.sectors[city.land.sector_at(away.point.to_numpy())]
    rows = pd.DataFrame({"cell_id": np.array(cell_ids(city))[away.cell], "zone": zone})
    return rows.value_counts().rename("share").reset_index()


def write_customers(city: City, raw: Path) -> None:
    """Everybody may be counted. The census has the adults for whom they stand."""
    ids, sector = subscriber_ids(city), city.land.sectors[city.land.sector_at(city.people.home.to_numpy())]
    pd.DataFrame(
        {
            "subscriber_id": ids,
            "account_id": ids,
            "gender": np.resize(["F", "M"], len(ids)),
            "birth_year": 1945 + city.people.index % 59,
            "postcode": sector + "AA",
            "start_date": "2020-01-01",
            "end_date": "",
            "user_is_holder": True,
            "opt_out": False,
            "consent_vas": True,
            "sim_role": "phone",
        }
    ).to_csv(raw / "customers.csv", index=False)
    city.people.adults.groupby(sector).sum().round().astype(int).rename_axis("sector").to_csv(raw / "population.csv")
    (raw / "opt_out.csv").write_text("subscriber_id\n")


def write_events(city: City, folder: Path) -> None:
    subscribers, cells = subscriber_ids(city), cell_ids(city)
    for day, events in city.events.groupby((city.events.minute // DAY).astype(int)):
        second = (60 * events.minute.to_numpy(float)).astype(int)
        pd.DataFrame(
            {
                "subscriber_id": pd.Categorical.from_codes(events.person, subscribers),
                "event_time": 1000 * (int(MONDAY.timestamp()) + second),
                "cell_id": pd.Categorical.from_codes(events.cell, cells),
                "mcc": 1,
            }
        ).to_parquet(folder / f"{MONDAY + pd.Timedelta(days=day):%F}.parquet", store_schema=False)


def write(city: City, raw: Path, has_directions: bool = True, has_map: bool = False) -> None:
    """Writes the files in the layout of the mappings of `quorate init`."""
    (raw / "events").mkdir(parents=True)
    list_of_cells(city, has_directions).to_csv(raw / "cells.csv", index=False)
    if has_map:
        true_coverage(city).to_csv(raw / "coverage.csv", index=False)
    write_customers(city, raw)
    write_events(city, raw / "events")
    (raw / "_SUCCESS").touch()


def stays(city: City) -> pd.DataFrame:
    """The stops of 15 minutes or more, with their first and last day, their sector and that of the person's home."""
    stops = city.stops[(city.stops.end - city.stops.start >= 15) & (city.stops.start < DAYS * DAY)]
    return pd.DataFrame(
        {
            "person": stops.person,
            "first_day": (stops.start // DAY).astype(int),
            "last_day": (stops.end // DAY).astype(int).clip(upper=DAYS - 1),
            "sector": city.land.sector_at(stops.point.to_numpy()),
            "home_sector": city.land.sector_at(city.people.home.to_numpy())[stops.person],
        }
    )
