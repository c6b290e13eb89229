"""What the scorers share: a data folder of the program, and a world's files that are kept for the next run."""

import json
import os
import subprocess
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory

import pandas as pd


class NotPublished(Exception):
    """The program has left out the table of an estimate, because its groups would have too few people."""


class DataFolder:
    """A new data folder in `scratch`, with the default policy. The program keeps its other state there too."""

    def __init__(self, program: Path, scratch: Path) -> None:
        self.program, self.scratch = program.resolve(), scratch
        self.run("init", scratch / "data")

    def run(self, *words: str | Path) -> str:
        command = [self.program, "--config", self.scratch / "data/quorate.toml", *words]
        environment = os.environ | {"XDG_STATE_HOME": str(self.scratch / "state")}
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        if done.returncode and "is not published in this form" in done.stderr:
            raise NotPublished(done.stderr)
        if done.returncode:
            sys.exit(f"quorate {' '.join(map(str, words))} failed:\n{done.stdout}{done.stderr}")
        return done.stdout

    def release(self, month: str, *products: str) -> None:
        for product in products:
            self.run("release", "run", product, "--period", month, "--partial")

    def estimate(self, *words: str) -> pd.DataFrame:
        """Counts customers, as the truth does."""
        return pd.read_csv(StringIO(self.run("estimate", *words, "--basis", "customers", "--csv")))


def add_keep(parser: ArgumentParser) -> None:
    parser.add_argument("--keep", type=Path, help="write the world to this folder, or read it if it is there")


@contextmanager
def loaded(options: Namespace, write: Callable[[Path], None]) -> Iterator[tuple[DataFolder, Path]]:
    """Yields a temporary data folder that has loaded a world, and the world's folder.

    `write` fills that folder, with the operator's files in `raw`. It is not called if --keep has them already.
    """
    with TemporaryDirectory() as name:
        world = (options.keep or Path(name) / "world").resolve()
        asked = {key: str(value) for key, value in vars(options).items() if key not in ("quorate", "keep")}
        written = world / "options.json"
        if not world.exists():
            world.mkdir(parents=True)
            write(world)
            written.write_text(json.dumps(asked))
        if not written.exists() or json.loads(written.read_text()) != asked:
            sys.exit(f"{world} has no finished world with these options. Delete it, or name a new folder.")
        folder = DataFolder(options.quorate, Path(name))
        folder.run("ingest", world / "raw")
        yield folder, world
