"""Writes the Rust interface of the checked-out version as code that compiles only while it holds.

Run it at a release, in the root of the workspace, after a build (docs/releasing.md).
"""

import argparse
import re
from pathlib import Path

from paths import Paths
from rustdoc import Json, Workspace
from syntax import Syntax
from uses import uses

# Exhaustive matches of the enums that grow with the feature `additions`, and the lengths of their lists.
GROWS = re.compile(
    r"fn matches\(it: &(publication::(model::)?(Dimension|Measure|View)|reference::Level)\)"
    r"|typed\(&(publication::dimension::|<publication::(model::)?(Dimension|Measure|View)>::|<reference::Level>::)ALL\)"
)


def guarded(line: str) -> str:
    return f"publication::without_additions! {{ {line} }}" if GROWS.search(line) else line


def record(file: Path, lines: list[str]) -> None:
    """Writes a crate's uses, and keeps those of earlier releases: rustdoc omits what has moved into a hidden module."""
    current = set(lines)
    earlier = [line for line in file.read_text().splitlines() if line not in current] if file.exists() else []
    file.write_text("\n".join(lines + earlier) + "\n")


def write(crates: dict[str, Json], module: Path) -> None:
    """Writes a module with a file for each crate."""
    paths = Paths(crates)
    module.mkdir(exist_ok=True)
    for crate, offered in paths.offered.items():
        lines = [f"//! The released interface of `{crate}`. Generated; never edit it.", "", "use crate::{any, typed};"]
        for path, item in offered:
            lines += ["", f"use {path} as _;"]
            if item:
                lines += [guarded(f"const _: () = {{ {it} }};") for it in uses(Syntax(paths, item.crate), path, item)]
        record(module / f"{crate}.rs", lines)
    modules = "".join(f"mod {it};\n" for it in sorted(crates))
    module.with_suffix(".rs").write_text(f"//! The crates of all releases. Generated; never edit it.\n\n{modules}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("built", type=Path, help="the libraries of a build of this version: target/debug/deps")
    parser.add_argument("module", type=Path, help="the record to extend: xtask/compatibility/src/released")
    arguments = parser.parse_args()
    workspace = Workspace(arguments.built)
    write({it["name"].removeprefix("quorate-"): workspace.describe(it) for it in workspace.shipped}, arguments.module)


if __name__ == "__main__":
    main()
