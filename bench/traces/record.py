"""Prints bench/traces.json: the figures on real phones that docs/accuracy.md shows, at the default budget.

    PYTHONPATH=bench/diaries record.py QUORATE nhts2022.csv.gz TRACES

TRACES is the folder in which convert.py wrote sl-stops.csv, sl-calls.csv and cns-calls.csv. Needs what score.py needs.
"""

import json
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple


class World(NamedTuple):
    title: str
    flags: str
    # The manual's name of each figure, by that of score.py.
    figures: dict[str, str]


MOVEMENT = {
    "trips of 2 km or more": "trips of 2 km or more",
    "footfall": "footfall",
    "different visitors": "different visitors",
    "commuters seen": "commuters who were seen",
    "commuting, published pairs": "commuters in published pairs",
}

WORLDS = [
    World(
        "the diaries in one city, whose network sees nothing outside",
        "--times sl-calls.csv --city --people 30000",
        {
            "footfall": "footfall",
            "night homes": "night homes",
            "commuting, published pairs": "commuters in published pairs",
        },
    ),
    World(
        "the diaries at Copenhagen's times, with half of all days silent",
        "--times cns-calls.csv --people 30000 --peer 100",
        MOVEMENT,
    ),
    World(
        "the students' own stops and calls",
        "--stops sl-stops.csv --times sl-calls.csv --own --district-km 2.5 --people 30000 --peer 100",
        MOVEMENT,
    ),
]


def main() -> None:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    program, diaries, traces = sys.argv[1:]
    rows = []
    for world in WORLDS:
        flags = [str(Path(traces, flag)) if flag.endswith(".csv") else flag for flag in world.flags.split()]
        command = [sys.executable, str(Path(__file__).with_name("score.py")), program, diaries, "--json", *flags]
        scores = json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)
        for name, title in world.figures.items():
            if name in scores:
                found = {by: scores[name].get(by) for by in ("quorate", "trackintel")}
                rows.append({"world": world.title, "figure": title} | found)
    print(json.dumps(rows, indent=1))


if __name__ == "__main__":
    main()
