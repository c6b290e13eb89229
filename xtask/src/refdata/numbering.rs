//! How countries write their numbers, from libphonenumber's data as its Python package carries it.

use std::ffi::OsStr;
use std::fs;
use std::path::Path;

use super::{Failure, python};

const SCRIPT: &str = include_str!("numbering.py");

/// What the script imports.
const PACKAGES: [&str; 2] = ["phonenumbers==9.0.33", "regex"];

/// The file of examples that test the loader's parser of phone numbers.
const SPELLINGS: &str = "crates/ingest/src/record/subscriber_id/spellings.csv";

/// Writes the pack's members, and the examples for the tests.
pub(super) fn write(root: &Path, pack: &Path, scratch: &Path) -> Result<(), Failure> {
    python::install(&PACKAGES, scratch)?;
    for (what, path) in [
        (None, pack.join("numbering.csv")),
        (Some("given"), pack.join("mobile.csv")),
        (Some("spellings"), root.join(SPELLINGS)),
    ] {
        fs::write(path, python::run(SCRIPT, what.map(OsStr::new), scratch)?)?;
    }
    Ok(())
}
