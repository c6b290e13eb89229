//! An outside program that uses every public item of each release, and so compiles only while they all hold.
//!
//! If it fails, a change broke docs/compatibility.md. Leave the generated files alone, and keep the item: re-export what
//! moved, add a function beside one whose arguments must change, and put new fields or variants into a new type.
//! docs/recipes.md says how the model and the errors grow. `generator/generate.py` adds a release to the record.

#![allow(warnings, clippy::all, reason = "generated code that is never called")]

// Its few lines that additions contradict are compiled by `xtask/src/compatibility.rs` alone.
mod released;

/// A value of whichever type is wanted.
const fn any<T>() -> T {
    unreachable!()
}

/// Shows a value's exact type: `&Box<u8>` would pass for `&u8`, but `&[Box<u8>]` does not pass for `&[u8]`.
fn typed<T>(_: &T) -> &[T] {
    &[]
}
