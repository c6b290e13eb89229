//! Compiles the record of released Rust items as an outside program would: without the feature `additions`.
//!
//! Cargo builds a library once, with the features that any selected package asks for. Our program asks for
//! additions, so a build of the workspace leaves out the record's exhaustive matches of the model. They need a build of their own.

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

    /// The generator merges a release into the record line by line. An item on several lines would lose some of them.
    #[test]
    fn the_record_has_one_item_a_line_and_the_formatter_skips_it() {
        let record = crate::root().join("xtask/compatibility/src/released");
        let modules = std::fs::read_to_string(record.with_extension("rs")).unwrap();
        let mut items = 0;
        for file in std::fs::read_dir(record).unwrap().map(|entry| entry.unwrap().path()) {
            let name = file.file_stem().unwrap().display();
            assert!(modules.contains(&format!("#[rustfmt::skip]\nmod {name};")), "{name}");
            let text = std::fs::read_to_string(&file).unwrap();
            let (heading, code) = text.split_once('\n').unwrap();
            assert!(heading.contains("@generated"), "{name}");
            for line in code.lines().filter(|line| !line.is_empty()) {
                let is_whole = line.matches('{').count() == line.matches('}').count();
                assert!(is_whole && line.ends_with([';', '}']), "{name} was formatted: {line}");
                items += 1;
            }
        }
        assert!(items > 5_000, "{items}");
    }

    /// The build without the feature is a slow step, so this catches its usual failure in every check.
    #[test]
    fn each_variant_of_the_model_is_released_or_needs_the_feature() {
        let read = |path: &str| std::fs::read_to_string(crate::root().join(path)).unwrap();
        let record = read("xtask/compatibility/src/released/publication.rs");
        let model = read("crates/publication/src/language/model.rs");
        let lines: Vec<&str> = model.lines().map(str::trim).collect();
        let (mut added, mut enumeration) = (0, "");
        for [before, line] in lines.array_windows() {
            enumeration = line.split_once(": Of").map_or(enumeration, |(name, _)| name);
            let declared =
                line.split_once(" = ").filter(|(name, _)| name.chars().all(char::is_alphanumeric));
            let Some((variant, _)) = declared else { continue };
            let is_added = before.starts_with("#[cfg(feature = \"additions\")]");
            let is_released = record.contains(&format!("::{enumeration}::{variant} => "));
            assert_ne!(is_released, is_added, "{enumeration}::{variant}");
            added += usize::from(is_added);
        }
        assert!(added >= 2, "the lines of the model are no longer recognised");
    }
}
