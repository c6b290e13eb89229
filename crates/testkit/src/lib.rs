//! What tests need from outside the repository: programs, and other people's data.
//!
//! A test that lacks one of them reports a skip here, and `cargo xtask check` counts and names every skip.

use std::env;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The start of a report, which continues with the need, a colon and the test.
pub const SKIPPED: &str = "SKIPPED for lack of ";

/// Reports that the running test, or a part of it, does not run because `need` is missing.
pub fn skip(need: &str) {
    let thread = std::thread::current();
    let line = format!("\n{SKIPPED}{need}: {}\n", thread.name().unwrap_or("a test"));
    // The harness would hide an `eprintln!` of a test that passes.
    drop(std::io::stderr().write_all(line.as_bytes()));
}

/// Passes on what was `found`, and reports a skip if that is nothing.
pub fn or_skip<T>(need: &str, found: Option<T>) -> Option<T> {
    if found.is_none() {
        skip(need);
    }
    found
}

/// The variable with which the slow check asks for all cases.
pub const ALL_CASES: &str = "QUORATE_ALL_CASES";

/// The size of a long test: a `sample`, or `all` if [`ALL_CASES`] is set.
pub fn cases<T>(sample: T, all: T) -> T {
    if env::var_os(ALL_CASES).is_some() { all } else { sample }
}

/// Whether a program is on the path; reports a skip if it is not.
#[must_use]
pub fn has(program: &str) -> bool {
    let path = env::var_os("PATH").unwrap_or_default();
    or_skip(program, env::split_paths(&path).find(|it| it.join(program).is_file())).is_some()
}

/// The Python that has third-party readers and validators; reports a skip if `QUORATE_TOOLS` names none.
#[must_use]
pub fn python() -> Option<PathBuf> {
    or_skip("python", env::var_os("QUORATE_TOOLS").map(PathBuf::from))
}

/// A file or folder of other people's data, below `QUORATE_SHARED` or `../shared`; reports a skip if it is not there.
#[must_use]
pub fn public_data(name: &str) -> Option<PathBuf> {
    let beside = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../shared");
    let path = env::var_os("QUORATE_SHARED").map_or_else(beside, PathBuf::from).join(name);
    or_skip("public-data", path.exists().then_some(path))
}
