"""Writes the Rust interface of the checked-out version as code that compiles only while it holds.

Run it at a release, in the root of the workspace, after a build (docs/releasing.md).
"""

import argparse
from pathlib import Path

from paths import Paths
from rustdoc import Json, Workspace
from syntax import Syntax
from uses import uses


def write(crates: dict[str, Json], module: Path) -> None:
    """Writes a module with a file for each crate."""
    paths = Paths(crates)
    module.mkdir()
    for crate, offered in paths.offered.items():
        lines = [f"//! The released interface of `{crate}`. Generated; never edit it.", "", "use crate::{any, typed};"]
        for path, item in offered:
            lines += ["", f"use {path} as _;"]
            if item:
                lines += [f"const _: () = {{ {it} }};" for it in uses(Syntax(paths, item.crate), path, item)]
        (module / f"{crate}.rs").write_text("\n".join(lines) + "\n")
    modules = "".join(f"mod {it};\n" for it in sorted(crates))
    module.with_suffix(".rs").write_text(f"//! The crates of one release. Generated; never edit it.\n\n{modules}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("built", type=Path, help="the libraries of a build of this version: target/debug/deps")
    parser.add_argument("module", type=Path, help="the folder to make: xtask/compatibility/src/release_NAME")
    arguments = parser.parse_args()
    if arguments.module.exists():
        parser.error(f"{arguments.module} exists; the record of a release is written once")
    workspace = Workspace(arguments.built)
    write({it["name"].removeprefix("quorate-"): workspace.describe(it) for it in workspace.shipped}, arguments.module)


if __name__ == "__main__":
    main()
