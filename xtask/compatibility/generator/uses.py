"""Writes, for one public item, lines of Rust that use it in every way that an outside program may.

`pub struct Span { pub days: u8 }` with `Clone` and a method `fn name(&self) -> &str` gives, each in a scope of its own:

    fn fields(it: &Span) { let _: &[u8] = typed(&it.days); }
    fn literal() -> Span { Span { days: any() } }
    fn calls<'this>(a0: &'this Span) -> &'this str { <Span>::name(a0) }
    fn implements(it: Span) -> impl Clone + Send + Sync { it }
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace

from paths import Item
from rustdoc import Json
from syntax import Generics, Syntax, angled, is_inferred

# Traits that are unstable or hidden, or that follow from private fields and are not promised.
UNPROMISED_TRAITS = {
    "ComposeSchema",
    "Drop",
    "Freeze",
    "RefUnwindSafe",
    "StructuralPartialEq",
    "TrivialClone",
    "Unpin",
    "UnsafeUnpin",
    "UnwindSafe",
}


def function(name: str, generics: Generics, signature: str, body: str) -> str:
    return f"fn {name}{generics.declared}{signature}{generics.where} {{ {body} }}"


def has_type(reference: str, expected: str) -> str:
    return f"let _: &[{expected}] = typed({reference});"


def uses(syntax: Syntax, path: str, item: Item) -> Iterator[str]:
    main_path = syntax.paths.main.get(item.definition, path)
    if item.kind in ("function", "constant", "static"):
        yield value(syntax, path, item, Generics())
    elif item.kind == "trait" and path == main_path:
        yield from trait(syntax, path, item)
    elif item.kind in ("struct", "enum", "type_alias"):
        generics = syntax.generics(item.inner["generics"])
        syntax = replace(syntax, self_type=path + angled(generics.names))
        if item.kind == "type_alias" or path != main_path:
            same = syntax.type(item.inner["type"]) if path == main_path else main_path + angled(generics.names)
            body = f"let _: std::marker::PhantomData<{same}> = std::marker::PhantomData::<{syntax.self_type}>;"
            yield function("is_same", generics, f"(_: &{syntax.self_type})", body)
        else:
            yield from (struct if item.kind == "struct" else enum)(syntax, path, item, generics)
            yield from implementations(syntax, item)
        if path == main_path:
            yield from defaults(syntax, path, item)


def defaults(syntax: Syntax, path: str, item: Item) -> Iterator[str]:
    """`Fit<N = u16>` may be written `Fit`, and then means `Fit<u16>`."""
    parameters = item.inner["generics"]["params"]
    required = [it for it in parameters if not it["kind"].get("type", {}).get("default")]
    if left_out := [syntax.type(it["kind"]["type"]["default"]) for it in parameters[len(required) :]]:
        generics = syntax.generics({"params": required, "where_predicates": []})
        signature = f"(it: {path}{angled(generics.names)}) -> {path}{angled(generics.names + left_out)}"
        yield function("defaults", generics, signature, "it")


def value(syntax: Syntax, path: str, item: Item, outer: Generics) -> str:
    """Calls a function, or reads a constant."""
    if item.kind == "function":
        return call(syntax, path, item, outer)
    expected = replace(syntax, elided="'static").type(item.inner["type"])
    return function("reads", outer, "()", has_type(f"&{path}", expected))


def call(syntax: Syntax, path: str, item: Item, outer: Generics) -> str:
    """A function with the released signature, which passes its arguments on."""
    inputs, output, header = item.inner["sig"]["inputs"], item.inner["sig"]["output"], item.inner["header"]
    own = syntax.generics(item.inner["generics"])
    generics, result = outer + own, syntax.type(output)
    types = [syntax.type(argument) for _, argument in inputs]
    # A result borrows from `&self`. Outside a method, that must be spelled out.
    if inputs and inputs[0][0] == "self" and (receiver := inputs[0][1].get("borrowed_ref")):
        borrowing = replace(syntax, elided=receiver["lifetime"] or "'this")
        if borrowing.type(output) != result:
            types[0], result = borrowing.type(inputs[0][1]), borrowing.type(output)
            generics += Generics(() if receiver["lifetime"] else ("'this",))
    # No value can stand for a closure whose arguments have no public path.
    if any(is_inferred(argument) and argument.startswith("impl ") for argument in types):
        return ""
    parameters = ", ".join(f"a{at}: {it}" for at, it in enumerate(types) if not is_inferred(it))
    arguments = ", ".join("any()" if is_inferred(it) else f"a{at}" for at, it in enumerate(types))
    explicit = angled(it for it in own.names if not it.startswith("'"))
    body = f"{path}{explicit and '::' + explicit}({arguments}){'.await' * header['is_async']}"
    if is_inferred(result):
        body, result = f"let _: {'_' if 'impl ' in result else result} = {body};", "()"
    signature = f"({parameters}) -> {result}".removesuffix(" -> ()")
    qualifiers = "".join(f"{it} " for it in ("const", "async") if header[f"is_{it}"])
    return qualifiers + function("calls", generics, signature, body)


def fields_of(item: Item) -> tuple[list[Item], bool]:
    """The public fields of a struct or variant, and whether an outside program can build it from them."""
    match item.inner["kind"]:
        case {"tuple": ids}:
            return item.children(ids), None not in ids and item.is_exhaustive
        case {"plain": named} | {"struct": named}:
            return item.children(named["fields"]), not named["has_stripped_fields"] and item.is_exhaustive
    return [], item.is_exhaustive


def literal(path: str, item: Item) -> str:
    fields, _ = fields_of(item)
    match item.inner["kind"]:
        case str():
            return path
        case {"tuple": _}:
            return f"{path}({', '.join('any()' for _ in fields)})"
    return f"{path} {{ {', '.join(f'{it.name}: any()' for it in fields)} }}"


def struct(syntax: Syntax, path: str, item: Item, generics: Generics) -> Iterator[str]:
    fields, is_open = fields_of(item)
    if fields:
        checks = " ".join(has_type(f"&it.{it.name}", syntax.type(it.inner)) for it in fields)
        yield function("fields", generics, f"(it: &{syntax.self_type})", checks)
    if is_open:
        yield function("literal", generics, f"() -> {syntax.self_type}", literal(path, item))


def enum(syntax: Syntax, path: str, item: Item, generics: Generics) -> Iterator[str]:
    arms = []
    for variant in item.children(item.inner["variants"]):
        fields, is_open = fields_of(variant)
        pattern = f"{path}::{variant.name}"
        if is_open and fields:
            yield function("literal", generics, f"() -> {syntax.self_type}", literal(pattern, variant))
        if variant.inner["kind"] != "plain" or not is_open:
            pattern += f" {{ {''.join(f'{it.name}: a{at}, ' for at, it in enumerate(fields))}.. }}"
        checks = " ".join(has_type(f"a{at}", syntax.type(it.inner)) for at, it in enumerate(fields))
        arms.append(f"{pattern} => {{{checks}}}")
    if item.inner["has_stripped_variants"] or not item.is_exhaustive:
        arms.append("_ => {}")
    yield function("matches", generics, f"(it: &{syntax.self_type})", f"match it {{ {' '.join(arms)} }}")


def in_block(syntax: Syntax, block: Item) -> tuple[Syntax, Generics]:
    """How types are written within an `impl`, and its generics; that of `impl Run<'_>` gets a name."""
    implementor: Json = block.inner["for"]
    syntax = replace(syntax, self_type=replace(syntax, elided="'any").type(implementor))
    elided = Generics(("'any",) if syntax.self_type != syntax.type(implementor) else ())
    return syntax, syntax.generics(block.inner["generics"]) + elided


def implementations(outer: Syntax, item: Item) -> Iterator[str]:
    """Calls a type's methods, and requires its traits; of a trait, requires it of its implementors."""
    traits: dict[tuple[str, Generics], list[str]] = defaultdict(list)
    for block in item.children(item.inner["implementations" if item.kind == "trait" else "impls"]):
        implemented = block.inner["trait"]
        is_unpromised = implemented and implemented["path"] in UNPROMISED_TRAITS
        if block.inner["blanket_impl"] or block.inner["is_negative"] or is_unpromised:
            continue
        syntax, generics = in_block(outer, block)
        members = block.children(block.inner["items"])
        if not implemented:
            yield from (value(syntax, f"<{syntax.self_type}>::{it.name}", it, generics) for it in members)
            continue
        if block.inner["is_synthetic"]:
            # Rustdoc leaves the type's own bounds out of `Send` and `Sync`.
            generics += Generics((), syntax.generics(item.inner["generics"]).conditions)
        types = [f"{it.name} = {syntax.type(it.inner['type'])}" for it in members if it.kind == "assoc_type"]
        bound = replace(syntax, elided="'static").path(implemented, types)
        if not is_inferred(f"{syntax.self_type}: {bound}{generics.where}"):
            traits[syntax.self_type, generics].append(bound)
    for (implementor, generics), bounds in traits.items():
        yield function("implements", generics, f"(it: {implementor}) -> impl {' + '.join(sorted(bounds))}", "it")


def trait(syntax: Syntax, path: str, item: Item) -> Iterator[str]:
    generics, members = syntax.generics(item.inner["generics"]), item.children(item.inner["items"])
    name = path + angled(generics.names)
    any_implementor = generics + Generics(("This",), (f"This: {name}",))
    types = [it for it in members if it.kind == "assoc_type"]
    for member in members:
        if member.kind != "assoc_type":
            yield value(replace(syntax, self_type="This"), f"<This as {name}>::{member.name}", member, any_implementor)
    if item.inner["is_dyn_compatible"] and not types:
        yield function("is_object", generics, f"(_: &dyn {name})", "")
    yield from implementations(syntax, item)
    # An outside implementation with only what is required. It borrows associated types and constants from another one.
    required = " ".join(filter(None, (required_member(syntax, f"<This as {name}>", it) for it in members)))
    own = any_implementor + Generics((), tuple(f"Self: {syntax.bound(it)}" for it in item.inner["bounds"]))
    outside = f"struct Outside<T>(T); impl{own.declared} {name} for Outside<This>{own.where} {{ {required} }}"
    if not is_inferred(outside):
        yield outside


def required_member(syntax: Syntax, model: str, member: Item) -> str | None:
    inner = member.inner
    if member.kind == "assoc_type":
        return f"type {member.name} = {model}::{member.name};"
    if member.kind == "assoc_const":
        return (
            None if inner["value"] else f"const {member.name}: {syntax.type(inner['type'])} = {model}::{member.name};"
        )
    if inner["has_body"]:
        return None
    parameters = ", ".join(f"{name}: {syntax.type(argument)}" for name, argument in inner["sig"]["inputs"])
    signature = f"({parameters}) -> {syntax.type(inner['sig']['output'])}"
    written = function(member.name, syntax.generics(inner["generics"]), signature, "any()")
    return f"async {written}" if inner["header"]["is_async"] else written
