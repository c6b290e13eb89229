//! Compiles the record of released Rust items as an outside program would: without the feature `additions`.
//!
//! Cargo builds a library once, with the features that any selected package asks for. Once our program asks for
//! additions, a build of the workspace has them everywhere and leaves the record out, so the record needs a build of its own.

use std::error::Error;
use std::path::Path;

use crate::Outcome;
use crate::bench::said;
use crate::cargo::{cargo, succeeds};

const RECORD: &str = "--package=quorate-compatibility";

/// Fails if a released item is broken. `target` is the build folder, if not the usual one.
pub(crate) fn compile_record(root: &Path, target: Option<&Path>) -> Outcome {
    if has_additions(root, RECORD)? {
        return Err("a library asks for the feature `additions`, which breaks its users".into());
    }
    let mut check = cargo(root);
    check.args(["check", "--locked", "--quiet", RECORD]);
    succeeds(check.envs(target.map(|folder| ("CARGO_TARGET_DIR", folder))))
}

/// Whether a build of the workspace leaves the record out.
pub(crate) fn needs_own_build(root: &Path) -> Result<bool, Box<dyn Error>> {
    has_additions(root, "--workspace")
}

fn has_additions(root: &Path, selection: &str) -> Result<bool, Box<dyn Error>> {
    let arguments = ["tree", "--locked", "--prefix=none", "--format={p} {f}", selection];
    let packages = said(cargo(root).args(arguments).output()?)?;
    // `publication` passes the feature on to this crate.
    let mut lines = packages.lines().filter(|line| line.starts_with("quorate-reference "));
    let line = lines.next().ok_or("`cargo tree` does not list quorate-reference")?;
    Ok(line.split([' ', ',']).any(|word| word == "additions"))
}

#[cfg(test)]
mod tests {
    #[test]
    fn no_library_asks_for_additions() {
        assert!(!super::has_additions(&crate::root(), super::RECORD).unwrap());
    }
}
