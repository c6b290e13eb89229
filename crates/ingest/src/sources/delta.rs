//! Delta Lake tables as sources: which files of a folder are the table now.
//!
//! A folder with a `_delta_log` is a table: its log says which files belong to it, even while it is being written, so
//! it needs no `_SUCCESS`. Each file carries the metadata that only the log has: values of partition columns, the
//! table's columns and their names in files, rows that a deletion vector removed. The log is read by the Delta kernel.
//! Source: Delta transaction log protocol (add and remove, column mapping, deletion vectors, partition values).

mod due;
mod history;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use buoyant_kernel::Snapshot;
use buoyant_kernel::scan::state::ScanFile;
use buoyant_kernel::schema::{DataType, MetadataValue, StructField, StructType};
use buoyant_kernel::table_features::ColumnMappingMode;
use buoyant_kernel_engine::DefaultEngineBuilder;
use error::Code;
use object_store::path::Path as Key;
use roaring::RoaringTreemap;

use crate::store::logged::{History, Logged};
use crate::store::{Beside, Listed, Place, Stores};
use error::{Error, Result};

pub use due::{Due, due};
pub use history::loaded;

/// The folder of a table's log.
const LOG: &str = "_delta_log";

/// Partition columns that make a date together, in its order.
const DATE_PARTS: [&str; 3] = ["year", "month", "day"];

/// What a folder holds: the data files of its tables, and everything else.
pub struct Tables {
    /// Files of tables, in the order of their labels.
    pub files: Vec<Listed>,
    /// Files of no table.
    pub others: Vec<Listed>,
}

/// Splits the files below `place` into those of Delta tables and the others.
///
/// # Errors
/// `I26` when a log, or what it says of a file, cannot be read.
pub fn tables(source: &Path, place: &Place, mut listed: Vec<Listed>) -> Result<Tables> {
    let roots: BTreeSet<String> = listed.iter().filter_map(|it| root_of(&it.label)).collect();
    let mut files = Vec::new();
    // A table inside the folder of another takes its files first.
    for root in roots.iter().rev() {
        let prefix = if root.is_empty() { String::new() } else { format!("{root}/") };
        let own = listed.extract_if(.., |it| it.label.starts_with(&prefix));
        let mut own: BTreeMap<_, _> = own.map(|it| (it.label, it.object)).collect();
        let log = format!("{prefix}{LOG}/");
        let commits = own.iter().filter(|it| it.0.strip_prefix(&log).is_some_and(is_commit));
        let history = Arc::new(History::new(source.join(root), commits.map(|it| it.1.clone())));
        let table = place.below(root)?;
        for mut beside in active_files(&table, &history).map_err(|it| unreadable(source, &it))? {
            let Some(logged) = &mut beside.logged else { continue };
            logged.path = below(&table, &logged.path).map_err(|it| unreadable(source, &it))?;
            let label = format!("{prefix}{}", logged.path);
            let object = match own.remove(&label) {
                // It was committed after the folder was listed.
                None => table.below(&logged.path).ok().map(|it| it.file()).transpose()?.flatten(),
                found => found,
            };
            let missing = || unreadable(source, &format!("its file {label} is missing"));
            let object = object.ok_or_else(missing)?;
            files.push(Listed { path: source.join(&label), label, object, beside });
        }
    }
    files.sort_by(|one, other| one.label.cmp(&other.label));
    Ok(Tables { files, others: listed })
}

/// The path below its table of a file that the log names by a URI.
fn below(table: &Place, uri: &str) -> Result<String, String> {
    if uri.starts_with('/') || uri.contains(":/") {
        let outside = || format!("its file {uri} lies outside its folder, as in a shallow clone");
        return table.label_of(uri).ok_or_else(outside);
    }
    Key::from_url_path(uri).map(String::from).map_err(|it| it.to_string())
}

fn is_commit(name: &str) -> bool {
    name.strip_suffix(".json").is_some_and(|it| it.bytes().all(|it| it.is_ascii_digit()))
}

/// The logs of the tables around files that are given one by one; each is read once.
#[derive(Default)]
pub struct Logs {
    searched: BTreeSet<PathBuf>,
    files: BTreeMap<PathBuf, Beside>,
}

impl Logs {
    /// What its table's log says of a file; nothing if the file belongs to no table.
    ///
    /// # Errors
    /// As [`tables`].
    pub fn beside(&mut self, stores: &Stores, file: &Path) -> Result<Option<Beside>> {
        if file.extension().is_none_or(|it| it != "parquet") {
            return Ok(None);
        }
        let file = std::fs::canonicalize(file).unwrap_or_else(|_| file.to_owned());
        for folder in file.ancestors().skip(1).filter(|it| self.searched.insert(it.to_path_buf())) {
            // Folders above a source need not be readable.
            let log = stores.open(&folder.join(LOG)).and_then(|it| it.files());
            if log.is_ok_and(|it| !it.is_empty()) {
                let place = stores.open(folder)?;
                let files = tables(folder, &place, place.files()?)?.files;
                self.files.extend(files.into_iter().map(|it| (it.path, it.beside)));
            }
        }
        Ok(self.files.get(&file).cloned())
    }
}

/// The folder of the table in whose log a file is.
pub fn root_of(label: &str) -> Option<String> {
    let (before, _) = label.split_once(&format!("{LOG}/"))?;
    before.strip_suffix('/').or(before.is_empty().then_some("")).map(str::to_owned)
}

/// What the log says of each file that the table has now; paths are still URIs.
fn active_files(table: &Place, history: &Arc<History>) -> buoyant_kernel::Result<Vec<Beside>> {
    // The kernel is not told the table's own path: it would take `%3A` in it for a colon.
    let engine = DefaultEngineBuilder::new(table.store()).build();
    let snapshot = Snapshot::builder_for("file:///").build(&engine)?;
    let root = snapshot.table_root().clone();
    let mode = snapshot.table_properties().column_mapping_mode;
    let all = columns(&snapshot.schema(), mode.is_some_and(|it| it != ColumnMappingMode::None));
    let names: BTreeMap<_, _> = all.iter().filter(|it| it.0 != it.1).cloned().collect();
    let columns: BTreeSet<String> = all.iter().map(|it| it.1.clone()).collect();
    let mut files: Vec<ScanFile> = Vec::new();
    for part in snapshot.scan_builder().build()?.scan_metadata(&engine)? {
        files = part?.visit_scan_files(files, Vec::push)?;
    }
    let beside = |file: ScanFile| {
        let mut constants: BTreeMap<String, String> = file.partition_values.into_iter().collect();
        // An empty partition value is null.
        constants.retain(|_, it| !it.is_empty());
        let mut values: Vec<_> =
            all.iter().filter_map(|it| Some((&it.0, constants.get(&it.1)?))).collect();
        values.sort_by_key(|it| DATE_PARTS.iter().position(|own| it.0.eq_ignore_ascii_case(own)));
        let folders =
            values.iter().map(|it| format!("{}={}/", it.0.to_lowercase(), it.1.replace('/', "-")));
        let partition = folders.collect();
        let deleted = file.dv_info.get_row_indexes(&engine, &root)?;
        let deleted = deleted.map(|rows| rows.into_iter().map(|it| it + 1).collect());
        let deleted = deleted.map(Arc::<RoaringTreemap>::new);
        let gone = deleted.as_ref().map_or(0, |it| it.len());
        let rows = file.stats.map(|it| it.num_records.saturating_sub(gone));
        let logged =
            Some(Logged { history: Arc::clone(history), path: file.path, partition, rows });
        Ok(Beside {
            constants,
            names: names.clone(),
            columns: columns.clone(),
            deleted,
            logged,
            checksum: None,
        })
    };
    files.into_iter().map(beside).collect()
}

/// The columns of a table, nested ones as `a.b`: each with the name that files have for it.
fn columns(schema: &StructType, is_mapped: bool) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for field in schema.fields() {
        let name = field.name();
        let stored = physical_name(field).filter(|_| is_mapped).unwrap_or(name);
        if let DataType::Struct(inner) = field.data_type() {
            let inner = columns(inner, is_mapped).into_iter();
            all.extend(inner.map(|it| (format!("{name}.{}", it.0), format!("{stored}.{}", it.1))));
        } else {
            all.push((name.clone(), stored.to_owned()));
        }
    }
    all
}

/// The name of a column in the files, where the log says another.
fn physical_name(field: &StructField) -> Option<&str> {
    match field.metadata().get("delta.columnMapping.physicalName") {
        Some(MetadataValue::String(name)) => Some(name),
        _ => None,
    }
}

fn unreadable(source: &Path, cause: &dyn std::fmt::Display) -> Error {
    Error::input(Code::I26, format!("the Delta table cannot be read: {cause}"))
        .at(source.display())
        .allowed("a table with a complete log and complete files, which uses only reader features that the Delta kernel supports")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_is_the_folder_of_its_log() {
        let check = |label: &str, expected: Option<&str>| {
            assert_eq!(root_of(label).as_deref(), expected, "{label}");
        };
        check("_delta_log/00000.json", Some(""));
        check("events/_delta_log/00000.json", Some("events"));
        check("a/b/_delta_log/_last_checkpoint", Some("a/b"));
        check("events/my_delta_log/1.json", None);
        check("events/part.parquet", None);
    }
}
