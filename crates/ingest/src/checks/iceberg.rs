//! Refuses the data files of an Apache Iceberg table.
//!
//! Such a table keeps the files of its earlier versions beside the current ones, and only its metadata tells them apart.
//! It is known by its layout: `TABLE/data/` beside `TABLE/metadata/*.metadata.json`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use error::{Code, Error, Result};

use crate::sources::discovery::Claimed;
use crate::store::Stores;

/// Checks where the files of a batch lie.
///
/// # Errors
/// `I26` naming the table.
pub fn check_no_table(stores: &Stores, files: &[Claimed]) -> Result<()> {
    let paths = files.iter().map(|(file, _)| file.path.as_path());
    let folders: BTreeSet<&Path> = paths
        .filter(|path| path.extension().is_some_and(|extension| extension == "parquet"))
        .filter_map(Path::parent)
        .collect();
    let tables: BTreeSet<PathBuf> = folders.into_iter().flat_map(possible_tables).collect();
    let Some(table) = tables.iter().find(|table| has_metadata(stores, table)) else {
        return Ok(());
    };
    let what =
        "the files belong to an Iceberg table, and may hold rows that it has replaced or deleted";
    Err(Error::input(Code::I26, what)
        .at(table.display())
        .allowed("plain files, or a Delta table")
        .remedy("export the table's current rows to a folder outside it, and load that; nothing of this batch was loaded"))
}

/// The parent of each folder called `data` at or above `folder`.
fn possible_tables(folder: &Path) -> Vec<PathBuf> {
    // A relative path may begin inside the table. An address of S3 has no canonical form, and stays as it is.
    let whole = Path::new(".").join(folder).canonicalize().unwrap_or_else(|_| folder.to_owned());
    let of_data = whole.ancestors().filter(|above| above.ends_with("data"));
    of_data.filter_map(Path::parent).map(Path::to_owned).collect()
}

/// A folder that is missing or may not be listed shows no table: it lies outside the sources.
fn has_metadata(stores: &Stores, table: &Path) -> bool {
    let files = stores.open(&table.join("metadata")).and_then(|folder| folder.files());
    files.is_ok_and(|files| files.iter().any(|file| file.label.contains(".metadata.json")))
}
