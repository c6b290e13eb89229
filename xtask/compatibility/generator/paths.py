"""Finds the public paths of every item, through re-exports and across our crates."""

from collections.abc import Iterator
from dataclasses import dataclass

from rustdoc import Json

# Rustdoc names a foreign item by where it is defined, often a private module. The first prefix that fits gives its
# public one. If generated code names a private module of a library, add a line.
OFFERED_BY = {
    "alloc::collections": "std::collections",
    "arrow_array::types": "arrow::datatypes",
    "arrow_array": "arrow::array",
    "arrow_schema::error": "arrow::error",
    "arrow_schema": "arrow::datatypes",
    "axum_core::body": "axum::body",
    "axum_core::response": "axum::response",
    "bytes": "bytes",
    "clap_builder": "clap",
    "csv": "csv",
    "datafusion_common": "datafusion::common",
    "datafusion_expr": "datafusion::logical_expr",
    "datafusion_session": "datafusion::catalog",
    "geo_types": "geo",
    "geozero": "geozero",
    "http": "axum::http",
    "jiff::civil": "jiff::civil",
    "jiff::tz": "jiff::tz",
    "jiff": "jiff",
    "minijinja": "minijinja",
    "num_bigint": "num_bigint",
    "serde_core::de": "serde::de",
    "serde_core": "serde",
    "sqlparser::ast": "datafusion::sql::sqlparser::ast",
    "sqlparser::tokenizer": "datafusion::sql::sqlparser::tokenizer",
    "tokio::net": "tokio::net",
    "tokio::sync::semaphore": "tokio::sync",
    "tokio::time": "tokio::time",
    "tokio_postgres": "tokio_postgres",
}


@dataclass
class Item:
    """An entry of rustdoc's index, with the description of the crate in which its ids are valid."""

    crate: Json
    json: Json

    @property
    def name(self) -> str:
        return str(self.json["name"])

    @property
    def kind(self) -> str:
        return str(next(iter(self.json["inner"])))

    @property
    def inner(self) -> Json:
        return self.json["inner"][self.kind]

    @property
    def is_exhaustive(self) -> bool:
        return "non_exhaustive" not in self.json["attrs"]

    @property
    def definition(self) -> str:
        return definition(self.crate, self.json["id"])

    def children(self, ids: list[int | None]) -> list["Item"]:
        """The items with these ids, without the private and hidden ones."""
        index = self.crate["index"]
        return [Item(self.crate, index[str(it)]) for it in ids if str(it) in index]


def definition(crate: Json, item_id: int | str) -> str:
    """What identifies an item in all crates, such as `struct quorate_vault::keys::tables::TableKeys`."""
    summary = crate["paths"].get(str(item_id))
    return f"{summary['kind']} {'::'.join(summary['path'])}" if summary else ""


class Paths:
    """The public paths of some crates, which are given by their short names."""

    def __init__(self, crates: dict[str, Json]) -> None:
        items = (Item(crate, it) for crate in crates.values() for it in crate["index"].values() if it["crate_id"] == 0)
        self.defined = {it.definition: it for it in items if it.definition}
        roots = {name: Item(crate, crate["index"][str(crate["root"])]) for name, crate in crates.items()}
        self.own_crates = {it.name for it in roots.values()}
        self.offered = {name: sorted(self.below(name, root), key=lambda it: it[0]) for name, root in roots.items()}
        # An item's main path is the shortest in the crate that defines it.
        self.main: dict[str, str] = {}
        for name, offered in self.offered.items():
            for path, item in sorted(offered, key=lambda it: len(it[0])):
                if item and item.crate is crates[name]:
                    self.main.setdefault(item.definition, path)

    def below(self, path: str, module: Item) -> Iterator[tuple[str, Item | None]]:
        """Every path below a module, with its item if that is ours."""
        for child in module.children(module.inner["items"]):
            item: Item | None = child
            name = child.name
            if child.kind == "use":
                name, target = child.inner["name"], child.inner["id"]
                # A private module has no definition, but is in the index of its own crate.
                local = [it for it in child.children([target]) if it.json["crate_id"] == 0]
                item = local[0] if local else self.defined.get(definition(child.crate, target))
                if child.inner["is_glob"]:
                    if not item or item.kind != "module":
                        raise SystemExit(f"{path} re-exports {child.inner['source']}::*, which is no module of ours")
                    yield from self.below(path, item)
                    continue
            yield f"{path}::{name}", item
            if item and item.kind == "module":
                yield from self.below(f"{path}::{name}", item)

    def of(self, crate: Json, item_id: int) -> str | None:
        """The path by which an outside program names an item, if it can."""
        defined = definition(crate, item_id)
        path = defined.partition(" ")[2]
        parts = path.split("::")
        if not defined or parts[0] in self.own_crates:
            return self.main.get(defined)
        for prefix, module in OFFERED_BY.items():
            if path.startswith(f"{prefix}::"):
                return f"{module}::{parts[-1]}"
        if parts[0] in ("alloc", "core", "std"):
            return f"std::{parts[1]}::{parts[-1]}"
        return path
