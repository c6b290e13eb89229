//! The releases of an operator, and the true value of their cells.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

use estimator::model::Origin;
use estimator::{Basis, Cell, InMemory, Published, Table};
use publication::dimension::Dimension;
use publication::facts::Fact;
use publication::product::Properties;
use publication::uncertainty::ErrorModel;
use publication::{Manifest, Publication, Weighted};
use reference::{Geography, Level, Levels, System, Zone};
use serde::Deserialize;

use crate::Result;

/// The true cells of each figure, by their labels in the order of their keys' names.
type Truth = BTreeMap<Figure, HashMap<String, f64>>;

/// Releases with their truth.
pub struct World {
    /// The name of its folder.
    pub name: String,
    /// Those of all months.
    pub(crate) published: InMemory,
    /// The tables of the newest month.
    tables: Vec<NewestTable>,
    truth: Truth,
    /// That of the month before, as far as it is known.
    truth_before: Truth,
}

struct NewestTable {
    release: Manifest,
    basis: Basis,
    table: Rc<dyn Table>,
}

impl NewestTable {
    fn has(&self, figure: &Figure) -> bool {
        self.release.product == figure.product
            && self.basis == figure.basis
            && self.table.name() == figure.table
    }
}

/// One column of one table.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Figure {
    pub product: String,
    pub table: String,
    pub column: String,
    pub basis: Basis,
}

impl Figure {
    /// The one that an answer was read from.
    pub fn of(answer: &estimator::Answer<'_>) -> Self {
        Self {
            product: answer.releases[0].product.clone(),
            table: answer.table.clone(),
            column: answer.column.to_owned(),
            basis: answer.basis,
        }
    }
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
    /// A folder that `bench/worlds/make.py` wrote.
    ///
    /// # Errors
    /// A file that cannot be read.
    pub fn read(folder: &Path) -> Result<Self> {
        let releases = folder.join("releases");
        let entries = std::fs::read_dir(&releases)
            .map_err(|cause| format!("{}: {cause}", releases.display()))?;
        let mut folders = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
        folders.sort();
        let name = folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let [districts, before] =
            ["districts.csv", "cells-before.csv"].map(|file| folder.join(file));
        let geography = if districts.exists() {
            Arc::new(read_districts(&districts)?)
        } else {
            Arc::clone(Geography::built_in())
        };
        let truth_before = if before.exists() { read_truth(&before)? } else { Truth::new() };
        Ok(Self {
            truth_before,
            ..Self::in_geography(name, &folders, &folder.join("cells.csv"), geography)?
        })
    }

    /// Some release folders of one month, and a file of their true cells.
    ///
    /// # Errors
    /// A file that cannot be read.
    pub fn of(name: String, folders: &[PathBuf], cells: &Path) -> Result<Self> {
        Self::in_geography(name, folders, cells, Arc::clone(Geography::built_in()))
    }

    fn in_geography(
        name: String,
        folders: &[PathBuf],
        cells: &Path,
        geography: Arc<Geography>,
    ) -> Result<Self> {
        let (mut published, mut tables) = (InMemory::new(geography), Vec::new());
        for folder in folders {
            let mut release = Publication::read(folder)?;
            // The worlds take long to make, so they are judged with the numbers of this program.
            if release.manifest.facts().error_model().is_some() {
                release.manifest.record(Fact::ErrorModel(&ErrorModel::BUILT_IN));
            }
            let weighted = Weighted::read(&|file| std::fs::read(file), folder, &release.manifest)?;
            published.add(&release, weighted.as_ref())?;
            for basis in [Basis::Customers].into_iter().chain(weighted.map(|_| Basis::Adults)) {
                let of_basis = published.tables(&release.manifest, basis)?.into_iter();
                tables.extend(of_basis.map(|table| NewestTable {
                    release: release.manifest.clone(),
                    basis,
                    table,
                }));
            }
        }
        let newest =
            tables.iter().map(|table| table.release.period.clone()).max().unwrap_or_default();
        tables.retain(|table| table.release.period == newest);
        Ok(Self { name, published, tables, truth: read_truth(cells)?, truth_before: Truth::new() })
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

    /// The sum of a figure's true cells, or of those with a label; none unless they are several.
    pub(crate) fn true_sum(
        &self,
        figure: &Figure,
        label: Option<(Dimension, &String)>,
    ) -> Option<f64> {
        let wanted = label.map(|(key, label)| format!("{}={label}", key.name()));
        let has_label = |labels: &str| {
            wanted.as_ref().is_none_or(|wanted| labels.split('|').any(|label| label == wanted))
        };
        let cells = self.truth.get(figure)?.iter().filter(|(labels, _)| has_label(labels));
        (cells.clone().count() > 1).then(|| cells.map(|(_, value)| value).sum())
    }

    /// The sum of a figure's true cells with a label, or else of all without `any`, which is a whole of its own.
    pub(crate) fn true_total(&self, figure: &Figure, label: Option<(Dimension, &str)>) -> f64 {
        let wanted = label.map(|(key, label)| format!("{}={label}", key.name()));
        let whole = format!("={}", publication::ANY);
        let is_counted = |labels: &str| match &wanted {
            Some(wanted) => labels.split('|').any(|label| label == wanted),
            None => !labels.split('|').any(|label| label.ends_with(&whole)),
        };
        let cells = self.truth.get(figure).into_iter().flatten();
        cells.filter(|(labels, _)| is_counted(labels)).map(|(_, value)| value).sum()
    }

    /// Whether its people are the simulator's. Only that knows what all adults did.
    pub(crate) fn is_simulated(&self) -> bool {
        self.knows(Basis::Adults)
    }

    /// The figures with a truth and the keys of their tables: those of adults, where that truth is known. Adult residents
    /// are the census's own, so of residents only the customers say anything.
    pub(crate) fn figures_as_shown(&self) -> impl Iterator<Item = (&Figure, &[Dimension])> {
        let is_shown = |figure: &&Figure| {
            let of_adults = Figure { basis: Basis::Adults, ..(*figure).clone() };
            let shows_adults = self.truth.contains_key(&of_adults)
                && !Properties::of(&figure.product).is_base_of_weights;
            (figure.basis == Basis::Adults) == shows_adults
        };
        self.truth.keys().filter(is_shown).filter_map(|figure| {
            let newest = self.tables.iter().find(|newest| newest.has(figure))?;
            Some((figure, newest.table.keys()))
        })
    }

    /// The truth of a cell in the month before, if it had anybody.
    pub(crate) fn truth_before<'label>(
        &self,
        figure: &Figure,
        labels: impl Iterator<Item = (Dimension, &'label str)>,
    ) -> Option<f64> {
        self.truth_before
            .get(figure)?
            .get(&joined(labels.map(|(key, label)| (key.name(), label))))
            .copied()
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
            let tables = self.tables.iter().filter(|newest| newest.has(figure));
            for NewestTable { release, table, .. } in tables {
                let origin = Origin::new(release, table.name(), table.keys(), &figure.column);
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
}

fn joined<'text>(labels: impl Iterator<Item = (&'text str, &'text str)>) -> String {
    let mut labels: Vec<String> = labels.map(|(key, label)| format!("{key}={label}")).collect();
    labels.sort();
    labels.join("|")
}

fn read_truth(cells: &Path) -> Result<Truth> {
    let mut truth = Truth::new();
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
    Ok(truth)
}

/// A geography with one sector in the middle of each district, which is all that finding neighbours needs.
fn read_districts(file: &Path) -> Result<Geography> {
    let zone = |level, code: &str, parent: Option<&str>| {
        let mut zone = Zone::new(level, code.to_owned());
        zone.parent = parent.map(str::to_owned);
        zone
    };
    let mut zones = vec![
        zone(Level::Country, "C", None),
        zone(Level::Region, "R", Some("C")),
        zone(Level::Area, "A", Some("R")),
        zone(Level::Lad, "L", None),
    ];
    for row in csv::Reader::from_path(file)?.deserialize() {
        let (code, latitude, longitude): (String, f64, f64) = row?;
        let mut sector = zone(Level::Sector, &format!("S{code}"), Some(&code));
        (sector.lad, sector.point) = (Some("L".to_owned()), Some((longitude, latitude)));
        zones.extend([zone(Level::District, &code, Some("A")), sector]);
    }
    Ok(Geography::of_system(Levels::new(System::Hierarchy, []), &zones)?)
}
