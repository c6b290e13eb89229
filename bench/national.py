"""A week of a whole country: its loads, its releases, its pages, and its estimates beside the truth (docs/limits.md).

    python national.py QUORATE SCRATCH [--sims 27000000] [--seed 1] > national.json    # needs pandas, duckdb, pynacl

The settings are the defaults. Each day's files are deleted once they are loaded, so SCRATCH needs about 45 GB.
A step that SCRATCH has finished is not repeated. The server listens on the loopback address only.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import time
import urllib.parse
import urllib.request
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pandas as pd
from month import PERIOD, Figures, timed
from record import record

DAYS = [f"{PERIOD}-{day:02}" for day in range(2, 9)]
# Districts in the middle of London and of twelve other cities. Many are smaller than the reach of an antenna.
CENTRES = r"(EC|WC)\w+|W1[A-Z]?|SW1[A-Z]?|M[1-4]|B[1-5]|L[1-3]|LS[12]|G[1-5]|EH[1-3]|S1|BS1|NE1|NG1|LE1|CF10"
PAGES = [
    "/places",
    "/place?code=M1",
    "/place?lad=E08000003",
    "/place?code=LS1&vs=M1",
    "/explore?show=map&by=present_in",
    "/explore?of=Leeds&by=hour",
    "/flows",
    "/site?domain=bbc.co.uk",
]
PEOPLE = "SELECT COUNT(DISTINCT subscriber_id) FROM"
QUESTIONS = {
    "the first question about stays": f"{PEOPLE} stay WHERE district = 'M1' AND day = '{DAYS[2]}'",
    "the week of stays": f"{PEOPLE} stay WHERE district = 'LS1'",
}


class Country:
    """A simulated operator and its data folder, in `scratch`."""

    def __init__(self, program: Path, scratch: Path) -> None:
        self.program, self.scratch = program, scratch
        self.raw, self.truth = scratch / "operator/raw", scratch / "operator/truth"

    def once(self, name: str, step: Callable[[], Figures]) -> Figures:
        """Runs a step, or returns the figures of its earlier run."""
        done = self.scratch / "done" / f"{name}.json"
        if not done.exists():
            figures = step()
            done.parent.mkdir(exist_ok=True)
            done.write_text(json.dumps(figures))
        return dict(json.loads(done.read_text()))

    def run(self, *arguments: str) -> Figures:
        return timed(self.program, self.scratch, *arguments)

    def output(self, *arguments: str) -> Path:
        """Runs a command, and returns the file with what it printed."""
        file = self.scratch / "output"
        with file.open("w") as printed:
            if self.start(*arguments, stdout=printed.fileno()).wait() != 0:
                raise SystemExit(f"quorate {arguments[0]} failed")
        return file

    def start(self, *arguments: str, stdout: int | None = None, stderr: int | None = None) -> subprocess.Popen[str]:
        environment = os.environ | {"XDG_STATE_HOME": str(self.scratch / "state")}
        command = [str(self.program), *arguments]
        return subprocess.Popen(
            command, cwd=self.scratch / "data", env=environment, stdout=stdout, stderr=stderr, text=True
        )

    def simulate(self, sims: int, seed: int) -> Figures:
        world = f"--subscribers {sims} --days {len(DAYS)} --first-day {DAYS[0]} --varied --spread gb --pages 1"
        used = self.run("simulate", "--dir", str(self.raw.parent), "--seed", str(seed), *world.split())
        return used | {"gb": gigabytes(self.raw)}

    def load(self, day: str) -> Figures:
        """Delivers a day, the first with the lists, and deletes it afterwards."""
        delivery = self.scratch / "delivery" / day
        for file in [*self.raw.glob("*.*"), *self.raw.glob(f"*/{day}.*")]:
            delivered = delivery / file.relative_to(self.raw)
            delivered.parent.mkdir(parents=True, exist_ok=True)
            file.rename(delivered)
        (delivery / "_SUCCESS").touch()
        used = self.run("ingest", str(delivery))
        shutil.rmtree(delivery)
        return used

    def release(self) -> Figures:
        used = self.run("release", "run", "--all", "--period", PERIOD, "--partial")
        manifests = [json.loads(file.read_text()) for file in self.scratch.glob("data/releases/*/manifest.json")]
        return used | {"releases": len(manifests), "cells": sum(manifest["cells_released"] for manifest in manifests)}

    def explore(self) -> Figures:
        """The seconds of a partner's first visit to each page."""
        partner = "partner add city --kind research --purpose study --products all --from 2000-01 --json"
        password = json.loads(self.output(*partner.split()).read_text())["password"]
        ports = ["--postgres", "off", "--flight", "off", "--http", "127.0.0.1:0"]
        with self.start("serve", *ports, stderr=subprocess.PIPE) as server:
            try:
                addresses = (re.findall(r"http://[\d.:]+", line) for line in server.stderr or ())
                return browse(next(filter(None, addresses))[0], {"name": "city", "password": password})
            finally:
                server.terminate()

    def scores(self) -> dict[str, Figures]:
        estimates = self.output("estimate", "daily_visitors", "--by", "place", "--basis", "customers", "--csv")
        districts = pd.read_csv(estimates, index_col="present_in").rename(columns={"daily_visitors": "value"})
        true = true_daily_visitors(self.truth)
        districts = districts.reindex(true.index).assign(true=true)
        return {"all": score(districts), "centres": score(districts[districts.index.str.fullmatch(CENTRES)])}


def browse(address: str, login: dict[str, str]) -> Figures:
    browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
    token = re.findall(r'name="token" value="([^"]+)', browser.open(address + "/sign-in").read().decode())[0]
    browser.open(address + "/sign-in", urllib.parse.urlencode(login | {"token": token}).encode())
    seconds = {}
    for page in PAGES:
        began = time.monotonic()
        with browser.open(address + page) as response:
            response.read()
            if "/sign-in" in response.url:
                raise SystemExit(f"{page} asks for a password")
        seconds[page] = round(time.monotonic() - began, 2)
    return seconds


def score(districts: pd.DataFrame) -> Figures:
    shown = districts.dropna(subset=["value", "low", "high"])
    figures = {
        "districts": len(districts),
        "shown": len(shown),
        "found/true": shown.value.sum() / shown.true.sum(),
        "median error": (shown.value / shown.true - 1).abs().median(),
        "hold": shown.true.between(shown.low, shown.high).mean(),
        "width": ((shown.high - shown.low) / shown.value).median(),
    }
    return {name: round(figure, 3) for name, figure in figures.items()}


def true_daily_visitors(truth: Path) -> pd.Series:
    """Customers who stayed in a district and live elsewhere, on an average day."""
    visits = pd.read_csv(truth / "visit_days.csv")
    of_inhabitants = (visits.days * visits.people).groupby(visits.district).sum()
    # Outsiders are only in the count of everybody present. A day has at least those of its fullest hour.
    keys = ["district", "day", "hour"]
    everybody = pd.read_csv(truth / "adults_present.csv", index_col=keys).customers
    moved = pd.read_csv(truth / "present.csv", index_col=keys).people_beyond_residents
    residents_and_outsiders = (everybody - moved.reindex(everybody.index, fill_value=0)).groupby(keys[:2])
    of_outsiders = (residents_and_outsiders.max() - residents_and_outsiders.min()).groupby("district").sum()
    return of_inhabitants.add(of_outsiders, fill_value=0) / len(DAYS)


def gigabytes(folder: Path) -> float:
    return round(sum(file.stat().st_size for file in folder.rglob("*")) / 1e9, 1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    for name in "quorate", "scratch":
        parser.add_argument(name, type=lambda path: Path(path).resolve())
    parser.add_argument("--sims", type=int, default=27_000_000)
    parser.add_argument("--seed", type=int, default=1)
    given = parser.parse_args()
    country = Country(given.quorate, given.scratch)
    found: dict[str, object] = {"sims": given.sims}
    country.once("init", partial(country.run, "init", "."))
    found["simulate"] = country.once("simulate", partial(country.simulate, given.sims, given.seed))
    found["loads"] = [country.once(day, partial(country.load, day)) for day in DAYS]
    found["vault"] = country.once("vault", lambda: {"gb": gigabytes(given.scratch / "data/vault")})
    found["release"] = country.once("release", country.release)
    found["pages"] = country.once("pages", country.explore)
    found["daily visitors"] = country.scores()
    found["questions"] = {
        name: country.once(name, partial(country.run, "query", sql)) for name, sql in QUESTIONS.items()
    }
    record(f"national.py QUORATE SCRATCH --sims {given.sims} --seed {given.seed}", found)


if __name__ == "__main__":
    main()
