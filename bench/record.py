"""Prints the result of a benchmark with its command, commit and machine, as `cargo xtask bench --page` reads it."""

import json
import os
import re
import subprocess
from collections.abc import Mapping
from pathlib import Path


def record(command: str, figures: Mapping[str, object]) -> None:
    commit = subprocess.check_output(["git", "rev-parse", "--short", "HEAD"], cwd=Path(__file__).parent, text=True)
    processors = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text())
    machine = {"cores": os.cpu_count(), "cpu": next(iter(processors), None)}
    facts = {"again": f"python bench/{command}".strip(), "commit": commit.strip(), "machine": machine}
    print(json.dumps({**facts, **figures}, indent=1))
