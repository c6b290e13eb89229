//! Finds deliveries below a source: folders with the completeness marker `_SUCCESS`, and Delta tables.
//!
//! Only names, sizes and times are read, never the bytes of a file. A folder inside a delivery is part of it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use error::Result;
use jiff::Timestamp;
use jiff::civil::Date;
use publication::Period;
use vault::Vault;
use vault::instance::Instance;

use crate::record::schema::Class;
use crate::sources::companions::is_about_delivery;
use crate::sources::load_options::IngestOptions;
use crate::sources::months::Months;
use crate::sources::{delta, discovery};
use crate::store::name_dates::dates;
use crate::store::name_parts::PartName;
use crate::store::{Listed, Stores, is_hidden};

const MARKER: &str = "_SUCCESS";

/// What is below a source.
#[derive(Clone, Debug, Default)]
pub struct Found {
    /// The complete folders.
    pub deliveries: Vec<Delivery>,
    /// The folders that have data files and belong to no delivery.
    pub incomplete: Vec<PathBuf>,
}

/// A complete folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Delivery {
    /// The folder.
    pub folder: PathBuf,
    /// When it was marked as complete.
    pub marked: Timestamp,
    /// Whether a data file outside tables was written after that.
    pub has_newer_files: bool,
    /// The digest of the names, sizes and times of its files.
    pub listing: String,
}

/// What the names of a delivery's files say.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Contents {
    /// How many data files it has.
    pub files: usize,
    /// The days in the names of its files, for each class of days that it has files of.
    pub days: BTreeMap<&'static str, BTreeSet<Date>>,
    /// Its lists of objections, each with the time at which it was written.
    pub objections: Vec<(Timestamp, PathBuf)>,
}

/// Which lists a delivery has, and which months need some for its records.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Brings {
    /// Whether it has customers, or records that need none.
    pub customers: bool,
    /// Whether it has cells.
    pub cells: bool,
    /// Its customer files that say who objects.
    pub objections: Vec<PathBuf>,
    /// The months of its events and web records, due or not.
    pub months: BTreeSet<Period>,
}

/// Lists the deliveries at or below `source`, and the folders that are not complete.
///
/// # Errors
/// `I20` when there is no such source, `I25` when its address is invalid; a fault when it cannot be listed.
pub fn deliveries(source: &Path) -> Result<Found> {
    let stores = Stores::new()?;
    let mut files = stores.open(source)?.files()?;
    let roots = files.iter().filter_map(|it| root_of(&it.label)).filter(|it| !is_hidden(it));
    let mut found = Found::default();
    // A folder is sorted before those inside it, and takes their files.
    for root in roots.collect::<BTreeSet<String>>() {
        let prefix = if root.is_empty() { String::new() } else { format!("{root}/") };
        let own: Vec<Listed> = files.extract_if(.., |it| it.label.starts_with(&prefix)).collect();
        let markers = own.iter().filter(|it| root_of(&it.label).is_some());
        let Some(marked) = markers.map(|it| it.object.modified).max() else { continue };
        let mut listing = blake3::Hasher::new();
        for Listed { label, object, .. } in &own {
            listing.update(format!("{label}\0{} {}\n", object.bytes, object.modified).as_bytes());
        }
        // A file in a table counts once it is committed.
        let tables: BTreeSet<String> =
            own.iter().filter_map(|it| delta::root_of(&it.label)).collect();
        let is_loose =
            |it: &&Listed| !tables.iter().any(|table| Path::new(&it.label).starts_with(table));
        found.deliveries.push(Delivery {
            folder: below(source, &root),
            marked,
            has_newer_files: own
                .iter()
                .filter(is_loose)
                .any(|it| !is_hidden(&it.label) && it.object.modified > marked),
            listing: listing.finalize().to_hex().to_string(),
        });
    }
    let data = files.iter().filter(|it| !is_hidden(&it.label));
    let folders: BTreeSet<&str> =
        data.map(|it| it.label.split_once('/').map_or("", |it| it.0)).collect();
    found.incomplete = folders.into_iter().map(|it| below(source, it)).collect();
    Ok(found)
}

impl Delivery {
    /// Whether all that came after its marker are parts of days, such as hourly files, that have rested for an hour.
    /// Probes add late files without writing the marker again.
    #[doc(hidden)]
    #[must_use]
    pub fn has_only_late_parts(&self, now: Timestamp) -> bool {
        let is_whole = |file: &Listed| {
            let is_part = PartName::has_interval(&file.label) || is_about_delivery(&file.label);
            is_hidden(&file.label)
                || file.object.modified <= self.marked
                || is_part && now.duration_since(file.object.modified).as_hours() >= 1
        };
        let files = Stores::new().and_then(|stores| stores.open(&self.folder)?.files());
        files.is_ok_and(|files| files.iter().all(is_whole))
    }

    /// Whether it has nothing but side files, such as outages, for which no release has to wait.
    #[doc(hidden)]
    #[must_use]
    pub fn has_only_side_files(&self, instance: &Instance) -> bool {
        self.claimed(instance)
            .is_ok_and(|all| all.iter().all(|(_, mapping)| mapping.class.is_side_file()))
    }

    /// What it brings; nothing if its files cannot be matched, which its load reports.
    #[doc(hidden)]
    #[must_use]
    pub fn brings(&self, instance: &Instance) -> Brings {
        let mut brings = Brings::default();
        for (file, mapping) in self.claimed(instance).unwrap_or_default() {
            brings.customers |= mapping.class == Class::Customers || mapping.people_from_rows;
            brings.cells |= mapping.class == Class::Cells || mapping.has_positions();
            if mapping.class.is_of_days() {
                brings.months.extend(dates(&file.label).into_iter().map(Period::of));
            } else if mapping.class == Class::Customers && mapping.columns.contains_key("opt_out") {
                brings.objections.push(file.path);
            }
        }
        brings
    }

    /// Its files that are named after the day before a month's `first` day, and have hours of that day, which is not sealed.
    #[doc(hidden)]
    #[must_use]
    pub fn files_before(&self, instance: &Instance, first: Date) -> Vec<PathBuf> {
        let month = Period::of(first);
        let Ok(record) = Vault::open(instance).map(|vault| vault.record(month)) else {
            return Vec::new();
        };
        let mut files = self.claimed(instance).unwrap_or_default();
        files.retain(|(file, mapping)| {
            Months::of(mapping, &file.label).is_beside(month)
                && dates(&file.label).iter().all(|named| *named < first)
                && file.beside.logged.is_none()
                && !record.days_of_class(mapping.class.name()).contains_key(&first.to_string())
        });
        files.into_iter().map(|(file, _)| file.path).collect()
    }

    fn claimed(&self, instance: &Instance) -> Result<Vec<discovery::Claimed>> {
        discovery::discover(
            &Stores::new()?,
            std::slice::from_ref(&self.folder),
            &crate::mapping::folder::mappings(instance)?,
        )
    }

    /// Matches its files with the mappings of an instance; of a table, those that were due at its last commit.
    ///
    /// # Errors
    /// As a load, before any file is read: `I20` to `I22`, `I26`, `I30`.
    pub fn contents(&self, instance: &Instance) -> Result<Contents> {
        let claimed = self.claimed(instance)?;
        let (options, vault) = (IngestOptions::default(), Vault::open(instance)?);
        let claimed = delta::due(claimed, &options, (instance, &vault), self.marked)?.files;
        let mut contents = Contents { files: claimed.len(), ..Contents::default() };
        for (file, mapping) in claimed {
            if mapping.class.is_of_days() {
                contents.days.entry(mapping.class.name()).or_default().extend(dates(&file.label));
            } else if mapping.class == Class::OptOut {
                contents.objections.push((file.object.modified, file.path));
            }
        }
        Ok(contents)
    }
}

/// The folder that a file marks as complete.
fn root_of(label: &str) -> Option<String> {
    match label.rsplit_once('/').unwrap_or(("", label)) {
        (folder, MARKER) => Some(folder.to_owned()),
        _ => delta::root_of(label),
    }
}

fn below(source: &Path, folder: &str) -> PathBuf {
    if folder.is_empty() { source.to_owned() } else { source.join(folder) }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn check(files: &[&str], complete: &[&str], incomplete: &[&str]) {
        let root = tempfile::tempdir().unwrap();
        for file in files.iter().map(|it| root.path().join(it)) {
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, "").unwrap();
        }
        let found = deliveries(root.path()).unwrap();
        let paths = |all: &[&str]| all.iter().map(|it| below(root.path(), it)).collect::<Vec<_>>();
        let folders: Vec<_> = found.deliveries.into_iter().map(|it| it.folder).collect();
        assert_eq!((folders, found.incomplete), (paths(complete), paths(incomplete)), "{files:?}");
    }

    #[test]
    fn the_outermost_marked_folders_are_deliveries() {
        check(&[], &[], &[]);
        check(&["a.csv"], &[], &[""]);
        check(&["_SUCCESS", "a/_SUCCESS", "b/c.csv"], &[""], &[]);
        check(
            &["a/_SUCCESS", "a/b/_SUCCESS", "a-2/c.csv", "d/e/_SUCCESS"],
            &["a", "d/e"],
            &["a-2"],
        );
        check(&["t/_delta_log/0.json", "t/a.parquet"], &["t"], &[]);
        check(&["_temporary/_SUCCESS", ".upload/a.csv"], &[], &[]);
    }
}
