//! The published cells of a release folder, read from its manifest and its CSV files alone.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::path::{Path, PathBuf};

use csv::StringRecord;
use reference::Levels;
use serde::Deserialize;

use super::ScoreError;
use super::pools::{PoolsFile, TablePools};

/// Ends each label in the key of a cell: `HX1|weekday|`.
pub(super) const LABEL_END: char = '|';

/// The measure that every table has.
pub(super) const PEOPLE: &str = "people";

/// Columns of `data.csv` that are quotients of its other figures.
const SHARES: [&str; 3] = ["reach", "composition", "index"];

type Parsed<T> = Result<T, Box<dyn Error>>;

pub(super) struct Release {
    pub id: String,
    pub product: String,
    pub tables: Vec<Table>,
    /// The names of its shares and metrics.
    pub derived: BTreeSet<String>,
}

pub(super) struct Table {
    pub name: String,
    /// The columns that split it, with the roles of levels in their names; learnt from its first published row.
    pub columns: Vec<String>,
    /// `people`, and its sums.
    pub measures: Vec<String>,
    pub figures: Vec<Figure>,
    /// Whether its cells pool what another table hides. Which cells those are is not published.
    pub has_remainders: bool,
    /// Whether it publishes people who only pass through. Diaries lack the ways, so these rows are left out.
    pub has_passers: bool,
    pub threshold: u32,
    pub pools: Option<TablePools>,
}

/// One measure of a table, for customers or for the population.
pub(super) struct Figure {
    pub measure: String,
    pub is_population: bool,
    pub cells: BTreeMap<String, PublishedCell>,
}

/// A number with its range, or with its interval if it has no range.
pub(super) struct PublishedCell {
    pub value: f64,
    pub low: f64,
    /// Infinite for a lower bound.
    pub high: f64,
}

#[derive(Deserialize)]
struct Manifest {
    id: String,
    product: String,
    #[serde(default)]
    levels: BTreeMap<String, String>,
    marginals: Vec<ManifestTable>,
}

#[derive(Deserialize)]
struct ManifestTable {
    name: String,
    threshold: u32,
    #[serde(default)]
    sums: Vec<ManifestSum>,
}

#[derive(Deserialize)]
struct ManifestSum {
    measure: String,
}

impl Release {
    /// Consecutive folders of one product are the days of a series, and make one release.
    pub fn read_all(folders: &[PathBuf]) -> Result<Vec<Self>, ScoreError> {
        let mut all: Vec<Self> = Vec::new();
        for folder in folders {
            let mut release = Self::read(folder)?;
            let earlier =
                all.pop_if(|it| it.product == release.product).into_iter().flat_map(|it| it.tables);
            for (table, earlier) in
                release.tables.iter_mut().zip(earlier).filter(|(_, it)| it.publishes())
            {
                table.columns = earlier.columns;
                for (figure, earlier) in table.figures.iter_mut().zip(earlier.figures) {
                    figure.cells.extend(earlier.cells);
                }
            }
            all.push(release);
        }
        Ok(all)
    }

    pub fn read(folder: &Path) -> Result<Self, ScoreError> {
        let manifest: Manifest = parse(&folder.join("manifest.json"), |path| {
            Ok(serde_json::from_slice(&std::fs::read(path)?)?)
        })?;
        let levels = Levels::of_roles(&manifest.levels);
        let mut release = Self {
            id: manifest.id,
            product: manifest.product,
            tables: manifest.marginals.into_iter().map(Table::new).collect(),
            derived: BTreeSet::new(),
        };
        parse(&folder.join("data.csv"), |path| release.read_cells(path, &levels))?;
        let (weighted, metrics) = (folder.join("weighted.csv"), folder.join("metrics.csv"));
        if weighted.exists() {
            parse(&weighted, |path| release.read_cells(path, &levels))?;
        }
        let pools = folder.join("pools.json");
        if pools.exists() {
            let mut file: PoolsFile =
                parse(&pools, |path| Ok(serde_json::from_slice(&std::fs::read(path)?)?))?;
            release
                .tables
                .iter_mut()
                .for_each(|table| table.pools = file.tables.remove(&table.name));
        }
        if metrics.exists() {
            parse(&metrics, |path| release.read_names_of_metrics(path))?;
        }
        Ok(release)
    }

    /// Both files of cells have `level`, then the labels, then `people` or `people_weighted` and the other numbers.
    fn read_cells(&mut self, path: &Path, levels: &Levels) -> Parsed<()> {
        let mut reader = csv::Reader::from_path(path)?;
        let header: Vec<String> =
            reader.headers()?.iter().map(|name| levels.plain(name).into_owned()).collect();
        let people_at = header.iter().position(|name| name.starts_with(PEOPLE));
        let people_at = people_at.ok_or("it has no column of people")?;
        let is_population = header[people_at] != PEOPLE;
        self.derived.extend(header.iter().filter(|name| SHARES.contains(&name.as_str())).cloned());
        for table in &mut self.tables {
            for measure in table.measures.iter().cloned() {
                table.figures.push(Figure { measure, is_population, cells: BTreeMap::new() });
            }
        }
        let mut record = StringRecord::new();
        while reader.read_record(&mut record)? {
            if record[people_at].parse::<f64>().is_err() {
                continue;
            }
            let table = self.tables.iter_mut().find(|table| table.name == record[0]);
            let table = table.ok_or_else(|| format!("the manifest lacks `{}`", &record[0]))?;
            table.add(&Row { header: &header, record: &record, people_at })?;
        }
        Ok(())
    }

    fn read_names_of_metrics(&mut self, path: &Path) -> Parsed<()> {
        let mut reader = csv::Reader::from_path(path)?;
        let column = reader.headers()?.iter().position(|name| name == "metric");
        let column = column.ok_or("it has no column `metric`")?;
        for record in reader.records() {
            self.derived.insert(record?[column].to_owned());
        }
        Ok(())
    }
}

fn parse<T>(path: &Path, read: impl FnOnce(&Path) -> Parsed<T>) -> Result<T, ScoreError> {
    read(path).map_err(|cause| ScoreError::new(path, &cause))
}

impl Table {
    fn new(listed: ManifestTable) -> Self {
        let sums = listed.sums.into_iter().map(|sum| sum.measure);
        Self {
            has_remainders: listed.name.contains("_other_in_"),
            name: listed.name,
            columns: Vec::new(),
            measures: std::iter::once(PEOPLE.to_owned()).chain(sums).collect(),
            figures: Vec::new(),
            has_passers: false,
            threshold: listed.threshold,
            pools: None,
        }
    }

    pub fn publishes(&self) -> bool {
        self.figures.iter().any(|figure| !figure.cells.is_empty())
    }

    fn add(&mut self, row: &Row) -> Parsed<()> {
        if row.labels().any(|(_, label)| label == "passer") {
            self.has_passers = true;
            return Ok(());
        }
        let columns: Vec<String> = row.labels().map(|(column, _)| column.clone()).collect();
        if self.publishes() && columns != self.columns {
            return Err(
                format!("the rows of `{}` are split by different columns", self.name).into()
            );
        }
        self.columns = columns;
        let key: String =
            row.labels().flat_map(|(_, label)| label.chars().chain([LABEL_END])).collect();
        for figure in &mut self.figures {
            if let Some(cell) = row.cell(&figure.column())? {
                figure.cells.insert(key.clone(), cell);
            }
        }
        Ok(())
    }
}

impl Figure {
    pub fn column(&self) -> String {
        format!("{}{}", self.measure, if self.is_population { "_weighted" } else { "" })
    }
}

struct Row<'file> {
    header: &'file [String],
    record: &'file StringRecord,
    people_at: usize,
}

impl Row<'_> {
    /// The columns that split its table, each with its label.
    fn labels(&self) -> impl Iterator<Item = (&String, &str)> {
        let fields = self.header.iter().zip(self.record).take(self.people_at).skip(1);
        fields.filter(|(_, label)| *label != "all")
    }

    /// None if the number is hidden, or is in the other file.
    fn cell(&self, column: &str) -> Parsed<Option<PublishedCell>> {
        let number = |suffix: &str| -> Option<f64> {
            let at =
                self.header.iter().position(|name| name.strip_prefix(column) == Some(suffix))?;
            self.record[at].parse().ok()
        };
        let Some(value) = number("") else { return Ok(None) };
        let range =
            number("_range_lo").map(|low| (low, number("_range_hi").unwrap_or(f64::INFINITY)));
        let bounds = range.or_else(|| number("_lo").zip(number("_hi")));
        let (low, high) = bounds.ok_or_else(|| format!("a value of `{column}` has no interval"))?;
        Ok(Some(PublishedCell { value, low, high }))
    }
}
