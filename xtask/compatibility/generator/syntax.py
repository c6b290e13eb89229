"""Writes rustdoc's types, bounds and generics as Rust that means the same outside their crate."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace

from paths import Paths
from rustdoc import Json

# Names that need no path.
PRELUDE = re.compile(
    r"std::(result::Result|\w+::(Box|Clone|Copy|Default|Eq|Fn|FnMut|FnOnce|From|Into|IntoIterator|Iterator|Option"
    r"|Ord|PartialEq|PartialOrd|Send|Sized|String|Sync|Vec))"
)


def is_inferred(written: str) -> bool:
    """Whether a type has a part without a public path, which is written `_`."""
    return bool(re.search(r"(?<![\w'])_(?!\w)", written))


def angled(parts: Iterable[str]) -> str:
    joined = ", ".join(parts)
    return f"<{joined}>" if joined else ""


@dataclass(frozen=True)
class Syntax:
    """Writes the types of one crate."""

    paths: Paths
    crate: Json
    # What `Self` stands for.
    self_type: str = "Self"
    # What an elided lifetime stands for.
    elided: str = "'_"

    def type(self, of: Json) -> str:
        match of:
            case None:
                return "()"
            case {"generic": "Self"}:
                return self.self_type
            case {"primitive": "never"}:
                return "!"
            case {"generic": name} | {"primitive": name}:
                return str(name)
            case {"resolved_path": path}:
                return self.path(path)
            case {"tuple": [only]}:
                return f"({self.type(only)},)"
            case {"tuple": parts}:
                return f"({', '.join(map(self.type, parts))})"
            case {"slice": element}:
                return f"[{self.type(element)}]"
            case {"array": array}:
                return f"[{self.type(array['type'])}; {array['len']}]"
            case {"borrowed_ref": reference}:
                target = self.type(reference["type"])
                if target.startswith(("dyn ", "impl ")) and " + " in target:
                    target = f"({target})"
                lifetime = f"{self.lifetime(reference['lifetime'])} ".removeprefix("'_ ")
                return f"&{lifetime}{'mut ' * reference['is_mutable']}{target}"
            case {"impl_trait": bounds}:
                return f"impl {self.bounds(bounds)}"
            case {"dyn_trait": dynamic}:
                bounds = [self.binder(it) + self.path(it["trait"]) for it in dynamic["traits"]]
                return "dyn " + " + ".join(bounds + [self.lifetime(it) for it in [dynamic["lifetime"]] if it])
            case {"function_pointer": pointer}:
                inputs = [argument for _, argument in pointer["sig"]["inputs"]]
                return f"{self.binder(pointer)}fn{self.call(inputs, pointer['sig']['output'])}"
            case {"qualified_path": path}:
                return f"<{self.type(path['self_type'])} as {self.path(path['trait'])}>::{path['name']}"
        raise SystemExit(f"the generator cannot write the type {of}")

    def lifetime(self, name: str | None) -> str:
        return self.elided if name is None or name == "'_" else name

    def call(self, inputs: list[Json], output: Json) -> str:
        # `Fn(&str) -> &str` elides lifetimes of its own.
        inner = replace(self, elided="'_")
        arguments = ", ".join(map(inner.type, inputs))
        result = inner.type(output)
        if not re.search("[&']", arguments) and re.search("&(?!')|'_", result):
            # Rustdoc has expanded a private alias, and lost which lifetime the result has.
            result = "_"
        return f"({arguments}) -> {result}" if output else f"({arguments})"

    def path(self, path: Json, associated_types: Iterable[str] = ()) -> str:
        name = self.paths.of(self.crate, path["id"])
        if name is None:
            return "_"
        if PRELUDE.fullmatch(name):
            name = name.rpartition("::")[2]
        match path["args"]:
            case {"parenthesized": call}:
                return name + self.call(call["inputs"], call["output"])
            case {"angle_bracketed": given}:
                return name + angled([*map(self.argument, given["args"] + given["constraints"]), *associated_types])
        return name + angled(associated_types)

    def argument(self, of: Json) -> str:
        match of:
            case {"lifetime": name}:
                return self.lifetime(name)
            case {"const": constant}:
                return str(constant["expr"])
            case {"name": name, "binding": {"equality": term}}:
                return f"{name} = {self.argument(term)}"
            case {"name": name, "binding": {"constraint": bounds}}:
                return f"{name}: {self.bounds(bounds)}"
        return self.type(of["type"])

    def binder(self, of: Json) -> str:
        return f"for{angled(it['name'] for it in of['generic_params'])} " if of["generic_params"] else ""

    def bounds(self, bounds: list[Json]) -> str:
        return " + ".join(map(self.bound, bounds))

    def bound(self, of: Json) -> str:
        match of:
            case {"outlives": name}:
                return self.lifetime(name)
            case {"use": captured}:
                return f"use<{', '.join(self.lifetime(name) for it in captured for name in it.values())}>"
        bound = of["trait_bound"]
        return self.binder(bound) + ("?" if bound["modifier"] == "maybe" else "") + self.path(bound["trait"])

    def generics(self, of: Json) -> "Generics":
        parameters, conditions = [], []
        for parameter in of["params"]:
            name = parameter["name"]
            match parameter["kind"]:
                case {"lifetime": {"outlives": others}}:
                    parameters.append(name)
                    conditions += [f"{name}: {it}" for it in others]
                case {"const": constant}:
                    parameters.append(f"const {name}: {self.type(constant['type'])}")
                # A synthetic parameter stands for an `impl Trait` among the arguments.
                case {"type": {"is_synthetic": False, "bounds": bounds}}:
                    parameters.append(name)
                    conditions += [f"{name}: {self.bound(it)}" for it in bounds]
        for predicate in of["where_predicates"]:
            match predicate:
                case {"bound_predicate": bound}:
                    conditions.append(f"{self.binder(bound)}{self.type(bound['type'])}: {self.bounds(bound['bounds'])}")
                case {"lifetime_predicate": bound}:
                    conditions += [f"{bound['lifetime']}: {it}" for it in bound["outlives"]]
        return Generics(tuple(parameters), tuple(conditions))


@dataclass(frozen=True)
class Generics:
    """Generic parameters, with all their bounds as conditions of a `where`."""

    parameters: tuple[str, ...] = ()
    conditions: tuple[str, ...] = ()

    def __add__(self, other: "Generics") -> "Generics":
        return Generics(self.parameters + other.parameters, self.conditions + other.conditions)

    @property
    def names(self) -> list[str]:
        return [it.removeprefix("const ").partition(":")[0] for it in self.parameters]

    @property
    def declared(self) -> str:
        # Lifetimes must come first.
        return angled(sorted(self.parameters, key=lambda it: not it.startswith("'")))

    @property
    def where(self) -> str:
        return f" where {', '.join(self.conditions)}" if self.conditions else ""
