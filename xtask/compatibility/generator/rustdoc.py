"""Has rustdoc describe our libraries as JSON.

`cargo doc` would check every dependency again, so rustdoc is called directly, with the libraries of a finished build.
It gets no features: those of our libraries are for tests.
"""

import json
import os
import subprocess
from pathlib import Path
from typing import Any

Json = Any

# The version of rustdoc's JSON that the generator understands, that of Rust 1.100.
FORMAT_VERSION = 61

# The crates for tests and tasks, and `estimator` and `stays`, which are hidden as a whole.
NOT_PROMISED = {"accuracy", "compatibility", "estimator", "fuzzer", "peers", "rehearsal", "stays", "testkit"}


def output(*command: str | Path) -> str:
    # JSON from rustdoc, and the list of a library's dependencies, are unstable options.
    environment = os.environ | {"RUSTC_BOOTSTRAP": "1", "CARGO_PKG_VERSION": "0"}
    return subprocess.run(command, env=environment, check=True, text=True, stdout=subprocess.PIPE).stdout


def library_of(package: Json) -> Json:
    return next((it for it in package["targets"] if {"lib", "rlib", "proc-macro"} & set(it["kind"])), None)


class Workspace:
    """The workspace in the current folder, and the folder of its build."""

    def __init__(self, built: Path) -> None:
        metadata = json.loads(output("cargo", "metadata", "--format-version=1", "--filter-platform=host-tuple"))
        self.built = built
        self.search_paths = [f"-Ldependency={folder}" for folder in built.glob("build/*/*/out")]
        self.packages = {it["id"]: it for it in metadata["packages"]}
        self.dependencies = {it["id"]: it["deps"] for it in metadata["resolve"]["nodes"]}
        members = [self.packages[it] for it in metadata["workspace_members"]]
        libraries = [it for it in members if library_of(it)]
        self.shipped = [it for it in libraries if it["name"].removeprefix("quorate-") not in NOT_PROMISED]

    def builds(self, package: Json) -> list[Path]:
        """The compiled libraries of a package, the newest first."""
        library = library_of(package)
        ending = "so" if "proc-macro" in library["kind"] else "rlib"
        files = list(self.built.glob(f"build/{package['name']}/*/out/lib{library['name']}*.{ending}"))
        if package["source"]:
            # Several versions may share the name; the file of prerequisites tells them apart.
            files = [it for it in files if library["src_path"] in it.with_name(f"{it.stem[3:]}.d").read_text()]
        # Most libraries keep what rustdoc needs in a file of metadata beside them.
        files = [it.with_suffix(".rmeta") if it.with_suffix(".rmeta").exists() else it for it in files]
        return sorted(files, key=lambda it: it.stat().st_mtime, reverse=True)

    def describe(self, package: Json) -> Json:
        builds = self.builds(package)
        if not builds:
            raise SystemExit(f"{self.built} has no build of {package['name']}: run `cargo build --workspace`")
        linked = output("rustc", "-Zls=root", builds[0]).split()
        externs = [
            f"--extern={dependency['name']}={file}"
            for dependency in self.dependencies[package["id"]]
            for file in self.builds(self.packages[dependency["pkg"]])
            if file.stem.removeprefix("lib") in linked
        ]
        library = library_of(package)
        crate = [library["src_path"], f"--crate-name={library['name']}", f"--edition={library['edition']}"]
        as_json = ["--crate-type=lib", "--cap-lints=allow", "-Zunstable-options", "--output-format=json", "--output=-"]
        description = json.loads(output("rustdoc", *crate, *as_json, *self.search_paths, *externs))
        if description["format_version"] != FORMAT_VERSION:
            raise SystemExit(f"rustdoc writes format {description['format_version']}, and not {FORMAT_VERSION}")
        return description
