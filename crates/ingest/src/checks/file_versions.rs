//! Detects two versions of one file: a correction delivered together with the original, whose rows would count twice.

use std::collections::BTreeMap;

use crate::sources::discovery::SourceFile;
use error::Code;
use error::{Error, Result};

/// Words that mark a file name as a later or earlier version.
const MARKS: [&str; 34] = [
    "corrected",
    "correction",
    "corr",
    "fixed",
    "fix",
    "new",
    "newer",
    "old",
    "final",
    "rerun",
    "resend",
    "resent",
    "again",
    "copy",
    "update",
    "updated",
    "revised",
    "rev",
    "replacement",
    "backup",
    "bak",
    "orig",
    "original",
    "korrigiert",
    "korrektur",
    "neu",
    "kopie",
    "corregido",
    "corregida",
    "nuevo",
    "copia",
    "corrige",
    "corretto",
    "corrigido",
];

/// Refuses files of events or web records whose names differ by such a mark alone, as `a.csv` and `a_corrected.csv` do.
///
/// # Errors
/// `I27` naming both.
pub fn check(files: &[SourceFile]) -> Result<()> {
    let mut seen = BTreeMap::<(&str, Vec<String>), &SourceFile>::new();
    let of_days = |it: &&SourceFile| it.mapping.class.is_of_days() && it.only.is_none();
    for file in files.iter().filter(of_days) {
        let Some(other) = seen.insert((&file.mapping.name, unmarked(&file.label)), file) else {
            continue;
        };
        let what = format!("`{}` and `{}` are two versions of one file", other.label, file.label);
        return Err(Error::input(Code::I27, what)
            .at(file.path.display())
            .allowed("one version: a row that is in both with a different time or cell would count twice")
            .remedy("remove the older one from the source; if both are parts of a day, number them, as in _1 and _2"));
    }
    Ok(())
}

/// The words and numbers of a name without the marks of a version: `v2`, `(1)`, and [`MARKS`].
pub fn unmarked(label: &str) -> Vec<String> {
    let name = label.to_lowercase();
    let mut words = Vec::new();
    let mut is_bracketed = false;
    for word in name.split_inclusive(|it: char| !it.is_alphanumeric()) {
        let bare = word.trim_end_matches(|it: char| !it.is_alphanumeric());
        let is_number = |it: &str| !it.is_empty() && it.bytes().all(|it| it.is_ascii_digit());
        let is_version = bare.strip_prefix('v').is_some_and(is_number)
            || MARKS.contains(&bare)
            || is_bracketed && is_number(bare) && word.ends_with(')');
        is_bracketed = word.ends_with('(');
        if !bare.is_empty() && !is_version {
            words.push(bare.to_owned());
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use super::unmarked;

    #[test]
    fn names_of_versions_are_one_and_names_of_parts_are_not() {
        let first = unmarked("events/events_2026-10-01.csv");
        for other in ["_corrected", " (1)", "_v2", "-final", " - Copy", ".new"] {
            assert_eq!(unmarked(&format!("events/events_2026-10-01{other}.csv")), first, "{other}");
        }
        for other in ["_1", "_north", "_10", "_part2"] {
            assert_ne!(unmarked(&format!("events/events_2026-10-01{other}.csv")), first, "{other}");
        }
        assert_ne!(unmarked("events/events_2026-10-02.csv"), first);
    }
}
