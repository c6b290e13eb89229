//! The marks by which a name says that its file is another version of one, such as `_v2` or `_corrected`.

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

/// The label without the mark that ends its name before the extensions; none if it has none.
pub fn without_last_mark(label: &str) -> Option<String> {
    let name_start = label.rfind('/').map_or(0, |slash| slash + 1);
    let stem_end = name_start + label[name_start..].find('.')?;
    let mark_start = name_start + label[name_start..stem_end].rfind(['_', '-', ' '])?;
    unmarked(&label[mark_start..stem_end])
        .is_empty()
        .then(|| [&label[..mark_start], &label[stem_end..]].concat())
}

#[cfg(test)]
mod tests {
    use super::{unmarked, without_last_mark};

    #[test]
    fn only_the_mark_of_a_version_is_taken_off_a_name() {
        for mark in ["_v2", "_RESEND", " (1)"] {
            let label = format!("s_1/PRB02_20261027T1400Z{mark}.csv.gz");
            assert_eq!(without_last_mark(&label).unwrap(), "s_1/PRB02_20261027T1400Z.csv.gz");
        }
        assert_eq!(without_last_mark("PRB02_20261027T1400Z_rejected.csv.gz"), None);
    }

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
