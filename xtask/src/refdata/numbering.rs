//! How countries write their numbers, from libphonenumber's data as its Python package carries it.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::Failure;

const SCRIPT: &str = include_str!("numbering.py");

/// What the script imports.
const PACKAGES: [&str; 2] = ["phonenumbers==9.0.33", "regex"];

/// The file of examples that test the loader's parser of phone numbers.
const SPELLINGS: &str = "crates/ingest/src/subscriber_id/spellings.csv";

/// Writes the pack's members, and the examples for the tests.
pub(super) fn write(root: &Path, pack: &Path, scratch: &Path) -> Result<(), Failure> {
    let packages = scratch.join("packages");
    let pip = ["-m", "pip", "install", "--quiet", "--target"];
    let status = Command::new("python3").args(pip).arg(&packages).args(PACKAGES).status()?;
    if !status.success() {
        return Err(format!("pip could not install {}", PACKAGES.join(" and ")).into());
    }
    for (what, path) in [
        (None, pack.join("numbering.csv")),
        (Some("given"), pack.join("mobile.csv")),
        (Some("spellings"), root.join(SPELLINGS)),
    ] {
        let mut python = Command::new("python3");
        let output =
            python.args(["-c", SCRIPT]).args(what).env("PYTHONPATH", &packages).output()?;
        if !output.status.success() {
            return Err(String::from_utf8_lossy(&output.stderr).into_owned().into());
        }
        fs::write(path, output.stdout)?;
    }
    Ok(())
}
