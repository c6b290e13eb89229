//! `codes.json`: the code lists of a release whose files list only published cells. Its hidden cells follow from them.
//!
//! A table has a cell for each combination of its codes, and the last dimension changes fastest. With the districts
//! A and B and the genders F and M, the cells 0 to 3 are AF, AM, BF and BM. If `data.csv` has AF and BM, the other two
//! are hidden. The file holds public lists and outages, and so says nothing of people.

mod cells;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::Path;

use error::{Code, Error, Result};
use serde::{Deserialize, Serialize};

pub use self::cells::{GridCells, LabelFilter, LabelTest};
use crate::accuracy::shares::Shares;
use crate::dimension::{Codes, Dimension};
use crate::files::sheet::{Row, Sheet};
use crate::language::marker::{ALL, OTHER};
use crate::language::word::{Word, Words};
use crate::records::manifest::{Absent, Manifest, Read, changed};
use crate::records::missing::Missing;

/// A page can show so many places or sites even if none has a figure.
const SHORT_LIST: usize = 200;

/// All cells of a release, except those of tables of pairs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grid {
    codes: BTreeMap<Dimension, Vec<String>>,
    /// The labels that nothing was loaded of.
    missing: BTreeMap<Dimension, BTreeSet<String>>,
    tables: BTreeMap<String, GridTable>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct GridTable {
    by: Vec<Dimension>,
    /// The dimensions in which a remainder has the label `other`.
    other: Vec<Dimension>,
    outages: Vec<OutageRun>,
}

/// Consecutive cells that lost the same share of their radio cells' hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct OutageRun {
    first: usize,
    last: usize,
    thousandths: u16,
}

impl Grid {
    /// The name of the file.
    pub const FILE: &str = "codes.json";

    /// Adds a table; if it is a remainder, it sums over the dimensions `other`.
    pub fn add(&mut self, name: &str, by: Vec<Dimension>, other: Vec<Dimension>, codes: &Codes) {
        for key in &by {
            self.codes.entry(*key).or_insert_with(|| codes.list(*key).labels().to_vec());
        }
        self.tables.insert(name.to_owned(), GridTable { by, other, outages: Vec::new() });
    }

    /// The grid of a release folder; `None` if its files list hidden cells.
    ///
    /// # Errors
    /// `F08` when the file is not what was published; a fault when it cannot be read.
    pub fn read(read: Read<'_>, folder: &Path, manifest: &Manifest) -> Result<Option<Self>> {
        if !manifest.files.contains_key(Self::FILE) {
            return Ok(None);
        }
        let bytes = manifest.file(read, folder, Self::FILE)?;
        let grid = serde_json::from_slice::<Option<Self>>(&bytes).ok();
        let grid = grid.filter(|grid| grid.as_ref().is_none_or(Self::can_number_its_cells));
        grid.ok_or_else(|| changed(folder, Self::FILE))
    }

    /// Whether each cell has a number that fits a `usize`, as in any grid that was published.
    fn can_number_its_cells(&self) -> bool {
        self.tables.values().all(|table| {
            let mut lengths = table.by.iter().map(|key| self.codes(*key).len().max(1));
            lengths.try_fold(1, usize::checked_mul).is_some()
        })
    }

    /// The file.
    ///
    /// # Errors
    /// None known.
    pub fn to_json(&self) -> Result<Vec<u8>> {
        serde_json::to_vec(self).map_err(|cause| Error::fault_from(Code::F20, cause))
    }

    /// The codes of a dimension; none if no table is by it.
    #[must_use]
    pub fn codes(&self, key: Dimension) -> &[String] {
        self.codes.get(&key).map_or(&[], Vec::as_slice)
    }

    /// Whether it has the cells of a table.
    #[must_use]
    pub fn has(&self, table: &str) -> bool {
        self.tables.contains_key(table)
    }

    /// The cells of a table that pass a filter, with a label for each of `keys`; `None` for a table of pairs.
    #[must_use]
    pub fn cells(
        &self,
        table: &str,
        keys: &[Dimension],
        filter: LabelFilter<'_>,
    ) -> Option<GridCells<'_>> {
        Some(GridCells::new(self, self.tables.get(table)?, keys, filter))
    }

    /// The cells of all tables, except the missing ones.
    pub fn loaded_cells<'own>(
        &'own self,
        keys: &'own [Dimension],
    ) -> impl Iterator<Item = GridCells<'own>> {
        self.tables.values().map(|table| {
            let is_loaded = |key, label: &str| !self.is_missing(key, label);
            GridCells::new(self, table, keys, LabelFilter::every(&is_loaded))
        })
    }

    /// Notes what is missing, and says in the manifest that its tables lack their hidden cells.
    pub fn describe(&mut self, missing: &Missing, manifest: &mut Manifest) {
        self.missing.clone_from(&missing.0);
        for record in &mut manifest.marginals {
            if let Some(table) = self.tables.get(&record.name) {
                record.absent = Some(Absent::of([&table.by[..], &table.other].concat()));
            }
        }
    }

    /// The same with only those codes of `key` that `names` gives a new name, sorted, and the outages of `sheet`.
    #[doc(hidden)]
    #[must_use]
    pub fn renamed(&self, key: Dimension, names: &BTreeMap<&str, &str>, sheet: &Sheet) -> Self {
        let mut grid = self.clone();
        let kept = self.codes(key).iter().filter_map(|code| names.get(code.as_str()));
        let kept: BTreeSet<String> = kept.map(|name| (*name).to_owned()).collect();
        grid.codes.insert(key, kept.into_iter().collect());
        grid.tables.values_mut().for_each(|table| table.outages.clear());
        grid.note_outages(sheet);
        grid
    }

    /// Keeps the outages of a sheet, which hidden cells have too.
    pub fn note_outages(&mut self, sheet: &Sheet) {
        if !sheet.has_outages() {
            return;
        }
        let marks: HashMap<Vec<&str>, u16> =
            sheet.outages.0.iter().map(|(labels, share)| (texts(labels), *share)).collect();
        let runs_of = |mut cells: GridCells<'_>| {
            let mut runs: Vec<OutageRun> = Vec::new();
            while cells.advance() {
                let Some(&thousandths) = marks.get(cells.labels()) else { continue };
                let cell = cells.number();
                match runs.last_mut() {
                    Some(run) if run.last + 1 == cell && run.thousandths == thousandths => {
                        run.last = cell;
                    }
                    _ => runs.push(OutageRun { first: cell, last: cell, thousandths }),
                }
            }
            runs
        };
        let all: Vec<_> = self.loaded_cells(&sheet.keys).map(runs_of).collect();
        for (table, runs) in self.tables.values_mut().zip(all) {
            table.outages = runs;
        }
    }

    /// Tells a sheet that was read from `data.csv` what only its absent rows would have said.
    pub(crate) fn complete(&self, sheet: &mut Sheet) {
        sheet.missing = Missing(self.missing.clone());
        let mut words = Words::default();
        for (table, mut cells) in self.tables.values().zip(self.loaded_cells(&sheet.keys)) {
            while !table.outages.is_empty() && cells.advance() {
                if cells.outage() > 0.0 {
                    let labels: Vec<Word> = cells.labels().iter().map(|it| words.of(it)).collect();
                    sheet.outages.note(&labels, cells.outage());
                }
            }
        }
    }

    /// The sheet with the hidden cells of those places and sites that have any figure: a share or a chart needs to
    /// know which of a place's cells are hidden, and nothing of places without figures.
    #[must_use]
    pub fn with_hidden_neighbours(&self, sheet: &Sheet, manifest: &Manifest) -> Sheet {
        let is_long = |key: Dimension| {
            (key.level().is_some() || key.is_of_sites()) && self.codes(key).len() > SHORT_LIST
        };
        let long_keys = sheet.keys.iter().enumerate().filter(|(_, key)| is_long(**key));
        let with_figures: BTreeMap<Dimension, HashSet<&str>> = long_keys
            .map(|(at, key)| {
                let labels = sheet.rows.iter().map(|row| row.labels[at].as_str());
                (*key, labels.chain([ALL, OTHER]).collect())
            })
            .collect();
        let is_wanted = |key: Dimension, label: &str| {
            with_figures.get(&key).is_none_or(|labels| labels.contains(label))
                && !(manifest.series.is_some() && self.is_missing(key, label))
        };
        self.with_hidden(sheet, manifest, LabelFilter::every(&is_wanted))
    }

    /// The sheet with a row for each cell that passes a filter, in the order of tables and codes.
    #[must_use]
    pub fn with_hidden(
        &self,
        sheet: &Sheet,
        manifest: &Manifest,
        filter: LabelFilter<'_>,
    ) -> Sheet {
        let (mut rows, mut words) = (Vec::new(), Words::default());
        for table in &manifest.marginals {
            let listed = sheet.rows.iter().filter(|row| row.level == *table.name);
            let Some(mut cells) = self.cells(&table.name, &sheet.keys, filter) else {
                rows.extend(listed.cloned());
                continue;
            };
            let listed: HashMap<Vec<&str>, &Row> =
                listed.map(|row| (texts(&row.labels), row)).collect();
            while cells.advance() {
                rows.push(listed.get(cells.labels()).copied().cloned().unwrap_or_else(|| Row {
                    level: words.of(&table.name),
                    labels: cells.labels().iter().map(|it| words.of(it)).collect(),
                    people: None,
                    sums: vec![None; sheet.measures.len()].into(),
                    quantiles: Box::default(),
                    shares: Shares::default(),
                    bias: 0,
                }));
            }
        }
        Sheet {
            rows,
            keys: sheet.keys.clone(),
            measures: sheet.measures.clone(),
            missing: sheet.missing.clone(),
            places: sheet.places.clone(),
            outages: sheet.outages.clone(),
            ..*sheet
        }
    }

    fn is_missing(&self, key: Dimension, label: &str) -> bool {
        self.missing.get(&key).is_some_and(|labels| labels.contains(label))
    }
}

fn texts(labels: &[Word]) -> Vec<&str> {
    labels.iter().map(Word::as_str).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_with_more_cells_than_can_be_numbered_is_no_grid() {
        let by_days = |times: usize| {
            let by = vec![Dimension::Day; times];
            let table = GridTable { by, other: Vec::new(), outages: Vec::new() };
            Grid {
                codes: [(Dimension::Day, vec!["1".to_owned(), "2".to_owned()])].into(),
                missing: BTreeMap::new(),
                tables: [("days".to_owned(), table)].into(),
            }
        };
        assert!(by_days(20).can_number_its_cells());
        assert!(!by_days(64).can_number_its_cells());
    }
}
