//! Detects two versions of one file: a correction delivered together with the original, whose rows would count twice.

use std::collections::BTreeMap;

use crate::sources::discovery::SourceFile;
use crate::store::name_marks::unmarked;
use error::Code;
use error::{Error, Result};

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
