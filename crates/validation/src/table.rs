//! The tables of a release, found by their keys and summed over the others: an officer may rename and reshape them.

use std::collections::BTreeMap;

use error::{Code, Error, Result};
use publication::dimension::Dimension;
use publication::pools::ReleasePools;
use publication::{ALL, Manifest, Measure, Period, Publication, Ratio, Row};
use reference::{Geography, Level};
use support::float;

use crate::report::{Lacking, Point};

const WEIGHTED: &str = "weighted.csv";

/// A column of figures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Column {
    People,
    Trips,
    Kilometres,
    /// People, expanded to the population.
    AllPeople,
    /// Trips, expanded to the population.
    AllTrips,
}

/// The release of a product, if there is one.
pub(crate) struct Release<'own> {
    product: &'static str,
    period: Period,
    manifest: Option<&'own Manifest>,
    tables: Vec<Table<'own>>,
}

/// One table.
pub(crate) struct Table<'own> {
    pub name: &'own str,
    /// Its keys, with their positions in a row.
    keys: Vec<(usize, Dimension)>,
    /// Each cell that something was loaded of, with its figures by [`Column`].
    cells: Vec<(&'own Row, [Option<Ratio>; 5])>,
    /// How many cells were measured, if hidden ones have no row.
    measured: Option<usize>,
}

/// The sums of the published cells by their labels.
pub(crate) type Sums<'own, const N: usize> = BTreeMap<[&'own str; N], Ratio>;

impl<'own> Release<'own> {
    pub fn read(
        product: &'static str,
        publication: Option<&'own Publication>,
        period: Period,
    ) -> Result<Self> {
        let manifest = publication.map(|it| &it.manifest);
        let mut release = Self { product, period, manifest, tables: Vec::new() };
        let Some(publication) = publication else { return Ok(release) };
        let (sheet, mut weighted) = (&publication.sheet, weighted(publication)?.into_iter());
        let pools = ReleasePools::read(&publication.path, &publication.manifest)?.tables;
        for rows in sheet.rows.chunk_by(|one, other| one.level == other.level) {
            let cell = |row: &'own Row| {
                let sum = |measure: Measure| {
                    *row.sums.get(sheet.measures.iter().position(|it| *it == measure)?)?
                };
                let own = [row.people, sum(Measure::Rows), sum(Measure::Kilometres)];
                let [people, trips, kilometres] = own.map(|it| it.map(Ratio::from));
                let [all_people, all_trips] = weighted.next().unwrap_or_default();
                (row, [people, trips, kilometres, all_people, all_trips])
            };
            let keys = sheet.keys.iter().copied().enumerate();
            release.tables.push(Table {
                name: rows[0].level.as_str(),
                measured: publication.manifest.measured_of_sparse(&rows[0].level),
                keys: keys.filter(|it| rows[0].labels[it.0] != *ALL).collect(),
                cells: rows.iter().map(cell).filter(|it| !sheet.is_missing(it.0)).collect(),
            });
        }
        // The checks compare places, and both directions of a pair. Pools are neither, so any other table serves better.
        if release.tables.iter().any(|table| !pools.contains_key(table.name)) {
            release.tables.retain(|table| !pools.contains_key(table.name));
        }
        Ok(release)
    }

    pub fn manifest(&self) -> Result<&'own Manifest, Lacking> {
        let Self { product, period, .. } = self;
        self.manifest.ok_or_else(|| format!("`{product}` is not released for {period}."))
    }

    /// Its loaded days.
    pub fn days(&self) -> Result<f64, Lacking> {
        let days = self.manifest()?.days().ok_or("the release names no days.")?;
        Ok(float(days.loaded))
    }

    /// Of the tables that have these keys, the one that publishes most of a column, and so hides least.
    pub fn table(&self, keys: &[Dimension], column: Column) -> Result<&Table<'own>, Lacking> {
        let id = &self.manifest()?.id;
        let has_keys = |it: &&Table<'_>| keys.iter().all(|key| it.position(*key).is_some());
        let totals = self.tables.iter().filter(has_keys).map(|it| (it.total(column).value, it));
        let best = totals.filter(|it| it.0 > 0.0).max_by(|one, other| one.0.total_cmp(&other.0));
        best.map(|it| it.1).ok_or_else(|| {
            let what = match column {
                Column::People | Column::AllPeople => "people",
                Column::Trips | Column::AllTrips => "trips",
                Column::Kilometres => "kilometres",
            };
            let keys: Vec<&str> = keys.iter().map(|it| it.name()).collect();
            let by = if keys.is_empty() { "" } else { " by " };
            format!("{id} publishes no {what}{by}{}.", keys.join(" and "))
        })
    }
}

impl<'own> Table<'own> {
    fn position(&self, key: Dimension) -> Option<usize> {
        self.keys.iter().find(|it| it.1 == key).map(|it| it.0)
    }

    pub fn has(&self, key: Dimension) -> bool {
        self.position(key).is_some()
    }

    /// The sums of a column, over the cells that publish it and the column `with`.
    pub fn sums_with<const N: usize>(
        &self,
        keys: [Dimension; N],
        [column, with]: [Column; 2],
    ) -> Sums<'own, N> {
        let (positions, mut sums) = (keys.map(|it| self.position(it)), Sums::new());
        for (row, figures) in self.cells.iter().filter(|it| with.of(&it.1).is_some()) {
            if let Some(figure) = column.of(figures) {
                let labels = positions.map(|at| at.map_or(ALL, |at| row.labels[at].as_str()));
                let sum = sums.entry(labels).or_insert(Ratio::exact(0.0));
                *sum = total([*sum, figure]);
            }
        }
        sums
    }

    pub fn sums<const N: usize>(&self, keys: [Dimension; N], column: Column) -> Sums<'own, N> {
        self.sums_with(keys, [column; 2])
    }

    /// The labels of a key, published or not, ascending.
    pub fn labels(&self, key: Dimension) -> std::collections::BTreeSet<&'own str> {
        let at = self.position(key);
        self.cells.iter().filter_map(|it| Some(it.0.labels[at?].as_str())).collect()
    }

    pub fn total(&self, column: Column) -> Ratio {
        total(self.sums([], column).into_values())
    }

    /// Says that a check read it, and how much of it is hidden.
    pub fn note(&self, column: Column) -> String {
        let (name, all) = (self.name, self.measured.unwrap_or(self.cells.len()));
        let hidden =
            all.saturating_sub(self.cells.iter().filter_map(|it| column.of(&it.1)).count());
        format!("Table {name}: {hidden} of its {all} cells are hidden or empty, and add nothing.")
    }
}

impl Column {
    const fn of(
        self,
        [people, trips, km, all_people, all_trips]: &[Option<Ratio>; 5],
    ) -> Option<Ratio> {
        *match self {
            Self::People => people,
            Self::Trips => trips,
            Self::Kilometres => km,
            Self::AllPeople => all_people,
            Self::AllTrips => all_trips,
        }
    }
}

/// The people and the trips of each row, expanded to the population; nothing of a release without weights.
fn weighted(publication: &Publication) -> Result<Vec<[Option<Ratio>; 2]>> {
    let Publication { path, manifest, .. } = publication;
    if !manifest.files.contains_key(WEIGHTED) {
        return Ok(Vec::new());
    }
    let bytes = manifest.file(&|it| std::fs::read(it), path, WEIGHTED)?;
    let fault = |cause: csv::Error| Error::fault_from(Code::F08, cause);
    let mut reader = csv::Reader::from_reader(bytes.as_slice());
    let header = reader.headers().map_err(fault)?;
    let columns = ["people", Measure::Rows.name()].map(|name| {
        ["", "_lo", "_hi"]
            .map(|end| header.iter().position(|it| it == format!("{name}_weighted{end}")))
    });
    let figures = |row: csv::StringRecord| {
        columns.map(|own| {
            let [value, lo, hi] = own.map(|at| row.get(at?)?.parse().ok());
            Some(Ratio { value: value?, lo: lo?, hi: hi? })
        })
    };
    reader.records().map(|it| it.map(figures).map_err(fault)).collect()
}

/// A sum whose ends are the sums of the ends: the errors of clipping are not independent.
pub(crate) fn total(all: impl IntoIterator<Item = Ratio>) -> Ratio {
    all.into_iter().fold(Ratio::exact(0.0), |sum, it| Ratio {
        value: sum.value + it.value,
        lo: sum.lo + it.lo,
        hi: sum.hi + it.hi,
    })
}

/// A quotient between its most distant ends.
pub(crate) fn quotient(part: Ratio, whole: Ratio) -> Ratio {
    Ratio { value: part.value / whole.value, lo: part.lo / whole.hi, hi: part.hi / whole.lo }
}

/// The point of a place, or of the way from one to another.
pub(crate) fn point(places: (&Geography, Level), codes: &[&str], x: f64, y: f64) -> Point {
    let names = codes.iter().map(|it| places.0.label_of(places.1, it).unwrap_or(it));
    let label = names.collect::<Vec<_>>().join(" → ");
    Point { codes: codes.iter().map(|&it| it.to_owned()).collect(), label, x, y }
}
