//! The releases of one month, and the true value of their cells.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use estimator::model::Origin;
use estimator::{Basis, Cell, Published, SheetTable, Table};
use jiff::civil::{Date, Weekday};
use publication::dimension::Dimension;
use publication::pools::ReleasePools;
use publication::{Manifest, Publication, Weighted};
use reference::Geography;
use serde::Deserialize;

use crate::Result;

/// Releases with their truth.
pub struct World {
    /// The name of its folder.
    pub name: String,
    releases: Vec<Release>,
    /// The true cells of each figure, by their labels in the order of their keys' names.
    truth: BTreeMap<Figure, HashMap<String, f64>>,
}

struct Release {
    folder: PathBuf,
    manifest: Manifest,
    customers: Vec<Rc<dyn Table>>,
    adults: Vec<Rc<dyn Table>>,
}

/// One column of one table.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Figure {
    pub product: String,
    pub table: String,
    pub column: String,
    pub basis: Basis,
}

/// A row of `cells.csv`.
#[derive(Deserialize)]
struct TrueCell {
    product: String,
    table: String,
    measure: String,
    /// Such as `present_in=LU1|day=2026-10-07`.
    labels: String,
    counts: String,
    value: f64,
}

/// A published cell and its truth.
pub(crate) struct Judged<'world> {
    pub figure: &'world Figure,
    pub origin: Origin<'world>,
    pub cell: Cell,
    pub truth: f64,
}

impl World {
    /// A folder that `bench/worlds/make.py` wrote: the newest month of its `releases`, and `cells.csv`.
    ///
    /// # Errors
    /// A file that cannot be read.
    pub fn read(folder: &Path) -> Result<Self> {
        let releases = folder.join("releases");
        let entries = std::fs::read_dir(&releases)
            .map_err(|cause| format!("{}: {cause}", releases.display()))?;
        let mut dated = Vec::new();
        for entry in entries {
            let path = entry?.path();
            dated.push((Manifest::read(&|file| std::fs::read(file), &path, None)?.period, path));
        }
        dated.sort();
        let newest = dated.last().map(|(period, _)| period.clone()).unwrap_or_default();
        let folders: Vec<PathBuf> = dated
            .into_iter()
            .filter(|(period, _)| *period == newest)
            .map(|(_, path)| path)
            .collect();
        let name = folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
        Self::of(name, &folders, &folder.join("cells.csv"))
    }

    /// Some release folders of one month, and a file of their true cells.
    ///
    /// # Errors
    /// A file that cannot be read.
    pub fn of(name: String, folders: &[PathBuf], cells: &Path) -> Result<Self> {
        let mut truth: BTreeMap<Figure, HashMap<String, f64>> = BTreeMap::new();
        for row in csv::Reader::from_path(cells)
            .map_err(|cause| format!("{}: {cause}", cells.display()))?
            .deserialize()
        {
            let TrueCell { product, table, measure, labels, counts, value } = row?;
            let basis = if counts == "adults" { Basis::Adults } else { Basis::Customers };
            let labels = joined(labels.split('|').filter_map(|label| label.split_once('=')));
            truth
                .entry(Figure { product, table, column: measure, basis })
                .or_default()
                .insert(labels, value);
        }
        let releases = folders.iter().map(|folder| Release::read(folder)).collect::<Result<_>>()?;
        Ok(Self { name, releases, truth })
    }

    /// Whether it knows the truth of any figure on a basis.
    pub(crate) fn knows(&self, basis: Basis) -> bool {
        self.truth.keys().any(|figure| figure.basis == basis)
    }

    /// The truth of a cell; none if its figure has no truth. A cell that a known figure lacks has nobody.
    pub(crate) fn truth<'label>(
        &self,
        figure: &Figure,
        labels: impl Iterator<Item = (Dimension, &'label str)>,
    ) -> Option<f64> {
        let cells = self.truth.get(figure)?;
        Some(
            cells
                .get(&joined(labels.map(|(key, label)| (key.name(), label))))
                .copied()
                .unwrap_or(0.0),
        )
    }

    /// The labels that the truth of an answer's table has in a key.
    pub(crate) fn true_labels(
        &self,
        answer: &estimator::Answer<'_>,
        key: Dimension,
    ) -> Vec<String> {
        let is_of_answer = |figure: &Figure| {
            figure.product == answer.releases[0].product && figure.table == answer.table
        };
        let cells = self
            .truth
            .iter()
            .filter(|(figure, _)| is_of_answer(figure))
            .flat_map(|(_, cells)| cells.keys());
        let labels =
            cells.flat_map(|labels| labels.split('|')).filter_map(|label| label.split_once('='));
        let distinct: BTreeSet<&str> =
            labels.filter(|(name, _)| *name == key.name()).map(|(_, label)| label).collect();
        distinct.into_iter().map(str::to_owned).collect()
    }

    /// Every published cell whose truth is known. Pools differ from run to run, and diaries have no passers.
    pub(crate) fn cells(&self) -> Result<Vec<Judged<'_>>> {
        let mut judged = Vec::new();
        for figure in self.truth.keys() {
            for release in
                self.releases.iter().filter(|release| release.manifest.product == figure.product)
            {
                let Some(table) =
                    release.tables(figure.basis).iter().find(|table| table.name() == figure.table)
                else {
                    continue;
                };
                let origin =
                    Origin::new(&release.manifest, table.name(), table.keys(), &figure.column);
                let has_truth =
                    |label: &String| !publication::pools::is_pool(label) && label != "passer";
                for cell in table.cells(&figure.column, &[])? {
                    if cell.measured.is_some() && cell.labels.iter().all(has_truth) {
                        let labels = table
                            .keys()
                            .iter()
                            .copied()
                            .zip(cell.labels.iter().map(String::as_str));
                        let truth = self.truth(figure, labels).unwrap_or_default();
                        judged.push(Judged { figure, origin, cell, truth });
                    }
                }
            }
        }
        Ok(judged)
    }

    fn release(&self, manifest: &Manifest) -> Option<&Release> {
        self.releases.iter().find(|release| release.manifest.id == manifest.id)
    }
}

fn joined<'text>(labels: impl Iterator<Item = (&'text str, &'text str)>) -> String {
    let mut labels: Vec<String> = labels.map(|(key, label)| format!("{key}={label}")).collect();
    labels.sort();
    labels.join("|")
}

impl Release {
    fn read(folder: &Path) -> Result<Self> {
        let Publication { manifest, sheet, .. } = Publication::read(folder)?;
        let weighted = Weighted::read(&|file| std::fs::read(file), folder, &manifest)?.map(Rc::new);
        let sheet = Rc::new(sheet);
        let tables = |weighted| {
            SheetTable::all(&sheet, weighted)
                .into_iter()
                .map(|table| -> Rc<dyn Table> { Rc::new(table) })
                .collect()
        };
        let adults = weighted.as_ref().map(|weighted| tables(Some(weighted))).unwrap_or_default();
        Ok(Self { folder: folder.to_owned(), manifest, customers: tables(None), adults })
    }

    fn tables(&self, basis: Basis) -> &[Rc<dyn Table>] {
        if basis == Basis::Adults { &self.adults } else { &self.customers }
    }
}

impl Published for World {
    fn releases(&self, product: &str) -> Vec<&Manifest> {
        self.releases
            .iter()
            .map(|release| &release.manifest)
            .filter(|manifest| manifest.product == product)
            .collect()
    }

    fn tables(&self, release: &Manifest, basis: Basis) -> error::Result<Vec<Rc<dyn Table>>> {
        Ok(self.release(release).map(|release| release.tables(basis).to_vec()).unwrap_or_default())
    }

    fn pools(&self, release: &Manifest) -> error::Result<ReleasePools> {
        self.release(release)
            .map_or(Ok(ReleasePools::default()), |found| ReleasePools::read(&found.folder, release))
    }

    /// Worlds with a geography of their own have no crowds, so they need no neighbours.
    fn geography(&self) -> &Geography {
        Geography::built_in()
    }

    fn is_free_day(&self, day: Date) -> bool {
        matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
    }

    fn sees_all_places(&self) -> bool {
        true
    }

    fn name(&self, _key: Dimension, _code: &str) -> Option<String> {
        None
    }
}
