//! Streams the rows of a release as texts, for SQL: `data.csv` beside `weighted.csv`, or `metrics.csv`.
//!
//! One row is in memory at a time. Hidden cells come from the file, or else from its [`Grid`], and look the same.

mod file;

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use csv::StringRecord;
use error::Result;
use reference::from_sheet;

use self::file::CsvFile;
use crate::dimension::Dimension;
use crate::files::metrics::{Metric, Metrics};
use crate::files::weighted::Weighted;
use crate::grid::{Grid, GridCells, LabelFilter};
use crate::language::marker::{ALL, HIDDEN};
use crate::records::manifest::{Manifest, changed};
use crate::records::missing::MISSING;
use crate::records::outages::OUTAGE;

const DATA: &str = "data.csv";

/// The column of SQL with the most people that a hidden cell is likely to have; 0 where it is published.
pub const HIDDEN_AT_MOST: &str = "hidden_at_most";

/// About the length of a line of `metrics.csv`.
const BYTES_A_METRIC: u64 = 80;

/// The tables of a release folder.
#[derive(Debug)]
pub struct ReleaseFiles {
    /// The folder.
    pub folder: PathBuf,
    /// Its facts.
    pub manifest: Manifest,
    keys: Vec<Dimension>,
    /// Each table with its [`HIDDEN_AT_MOST`]; one that is hidden whole has none.
    hidden_at_most: Vec<(String, String)>,
    data: CsvFile,
    weighted: Option<CsvFile>,
    metrics: Option<CsvFile>,
}

/// Which cells a scan returns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cells {
    /// Published, hidden and missing ones.
    #[default]
    All,
    /// Those that have a line in `data.csv`.
    Listed,
    /// Those that have a figure.
    Published,
}

/// Where a column of a scan comes from.
pub enum Column<'own> {
    /// The same value in every row.
    Constant(Option<&'own str>),
    /// The column of a file, with the role of its level.
    Named(String),
    /// The name of the place in a key, or its code if it has none.
    PlaceName(Dimension, &'own HashMap<String, String>),
}

/// Receives a row; `None` is NULL.
pub type TakeRow<'own> = &'own mut dyn FnMut(&[Option<&str>]) -> Result<()>;

/// A [`Column`] in one release.
enum Source<'own> {
    Constant(Option<&'own str>),
    Level,
    Label(usize),
    Hour(usize),
    PlaceName(usize, &'own HashMap<String, String>),
    Status,
    Outage,
    /// With its value in each table.
    HiddenAtMost(&'own [(String, String)]),
    Figure(usize),
    WeightedFigure(usize),
}

/// A cell, whether a file lists it or not.
struct Cell<'own> {
    table: &'own str,
    labels: &'own [&'own str],
    status: &'own str,
    outage: &'own str,
    /// Its lines of `data.csv` and `weighted.csv`, if it is published.
    lines: Option<[&'own StringRecord; 2]>,
}

impl ReleaseFiles {
    /// Reads the headers of a folder's files.
    ///
    /// # Errors
    /// A fault when one cannot be read.
    pub fn open(folder: &Path, manifest: Manifest) -> Result<Self> {
        let file = |name| CsvFile::of(folder, &manifest, name);
        let data = file(DATA)?.ok_or_else(|| changed(folder, DATA))?;
        let keys = data.header.iter().skip(1).map_while(|it| Dimension::named(it)).collect();
        let (weighted, metrics) = (file(Weighted::FILE)?, file(Metrics::FILE)?);
        let tables = manifest.marginals.iter().filter(|table| !table.left_out);
        let hidden_at_most =
            tables.map(|it| (it.name.clone(), format!("{:.0}", it.hidden_at_most()))).collect();
        Ok(Self {
            folder: folder.to_owned(),
            manifest,
            keys,
            hidden_at_most,
            data,
            weighted,
            metrics,
        })
    }

    /// The dimensions that any of its tables has.
    #[must_use]
    pub fn keys(&self) -> &[Dimension] {
        &self.keys
    }

    /// The headers of `data.csv` and `weighted.csv`.
    #[must_use]
    pub fn headers(&self) -> [&[String]; 2] {
        [&self.data.header, self.weighted.as_ref().map_or(&[], |it| &it.header)]
    }

    /// The keys of `metrics.csv`, which stand between `level` and `value`; `None` without that file.
    #[must_use]
    pub fn metric_keys(&self) -> Option<&[String]> {
        let file = self.metrics.as_ref()?;
        file.header.get(2..file.position("value")?)
    }

    /// About how many metrics it has.
    #[must_use]
    pub fn metrics_estimate(&self) -> u64 {
        self.metrics.as_ref().map_or(0, |it| it.bytes / BYTES_A_METRIC)
    }

    /// Each table that has cells, with the dimensions that it is split by.
    ///
    /// # Errors
    /// `F08` when `data.csv` is not what was published.
    pub fn tables(&self) -> Result<Vec<(&str, Vec<Dimension>)>> {
        let records = || self.manifest.marginals.iter().filter(|it| it.cells_in_code_list > 0);
        let is_described = records().all(|it| it.absent.is_some());
        let sections = if is_described { Arc::default() } else { self.data.open()?.sections };
        let tables = records().filter_map(|record| {
            let by = if let Some(absent) = &record.absent {
                self.keys.iter().copied().filter(|it| absent.by.contains(it)).collect()
            } else {
                let row = &sections.iter().find(|it| it.table == record.name)?.first_row;
                let labelled = self.keys.iter().zip(row.iter().skip(1));
                labelled.filter(|(_, label)| *label != ALL).map(|(key, _)| *key).collect()
            };
            Some((record.name.as_str(), by))
        });
        Ok(tables.collect())
    }

    /// Passes on some cells of one table, or of all, in the order of tables and codes.
    ///
    /// # Errors
    /// `F08` when a file is not what was published; any error from `take`.
    pub fn scan(
        &self,
        only_table: Option<&str>,
        cells: Cells,
        filter: LabelFilter<'_>,
        columns: &[Column<'_>],
        take: TakeRow<'_>,
    ) -> Result<()> {
        let sources: Vec<Source<'_>> = columns.iter().map(|it| self.source(it)).collect();
        let grid = match cells {
            Cells::All => Grid::read(&|it| std::fs::read(it), &self.folder, &self.manifest)?,
            Cells::Listed | Cells::Published => None,
        };
        let mut data = self.data.open()?;
        let mut weighted = self.weighted.as_ref().map(CsvFile::open).transpose()?;
        let (outage, sections) = (self.data.position(OUTAGE), Arc::clone(&data.sections));
        let (mut line, mut weighted_line) = (StringRecord::new(), StringRecord::new());
        let tables = self.manifest.marginals.iter().map(|it| it.name.as_str());
        for table in tables.filter(|it| only_table.is_none_or(|only| only == *it)) {
            let mut unlisted = grid.as_ref().and_then(|it| it.cells(table, &self.keys, filter));
            for (number, section) in sections.iter().enumerate().filter(|(_, it)| it.table == table)
            {
                data.seek(number)?;
                weighted.iter_mut().try_for_each(|it| it.seek(number))?;
                for _ in 0..section.rows {
                    data.read(&mut line)?;
                    weighted.iter_mut().try_for_each(|it| it.read(&mut weighted_line))?;
                    let labels: Vec<&str> =
                        line.iter().skip(1).take(self.keys.len()).map(from_sheet).collect();
                    if !filter.admits(&self.keys, &labels) {
                        continue;
                    }
                    pass_unlisted(unlisted.as_mut(), Some(&labels), table, &sources, take)?;
                    let status = &line[line.len() - 1];
                    let is_published = figure(status).is_some();
                    if is_published || cells != Cells::Published {
                        let outage = outage.map_or("0", |at| &line[at]);
                        let lines = is_published.then_some([&line, &weighted_line]);
                        take(
                            &Cell { table, labels: &labels, status, outage, lines }.row(&sources),
                        )?;
                    }
                }
            }
            pass_unlisted(unlisted.as_mut(), None, table, &sources, take)?;
        }
        Ok(())
    }

    /// Passes on the metrics that `is_open` accepts by their names and labels.
    ///
    /// # Errors
    /// As [`Self::scan`].
    pub fn scan_metrics(
        &self,
        is_open: Option<&dyn Fn(&Metric) -> bool>,
        columns: &[Column<'_>],
        take: TakeRow<'_>,
    ) -> Result<()> {
        let Some((about, keys)) = self.metrics.as_ref().zip(self.metric_keys()) else {
            return Ok(());
        };
        let source = |column| match column {
            &Column::Constant(value) => Source::Constant(value),
            Column::Named(name) => match about.position(name) {
                Some(at) if name.starts_with("value") => Source::Figure(at),
                Some(at) => Source::Label(at),
                None => Source::Constant(Some(ALL)),
            },
            Column::PlaceName(..) => Source::Constant(None),
        };
        let sources: Vec<Source<'_>> = columns.iter().map(source).collect();
        let (mut file, mut line) = (about.open()?, StringRecord::new());
        for _ in 0..file.sections.iter().map(|it| it.rows).sum::<usize>() {
            file.read(&mut line)?;
            let texts: Vec<&str> = line.iter().map(from_sheet).collect();
            let labels = keys.iter().map(String::as_str).zip(texts[2..].iter().copied());
            let labels = labels.filter(|(_, label)| *label != ALL);
            if is_open.is_none_or(|test| test(&Metric::new(texts[0], texts[1], labels, None, ""))) {
                let cell = Cell {
                    table: "",
                    labels: &texts,
                    status: "",
                    outage: "",
                    lines: Some([&line; 2]),
                };
                take(&cell.row(&sources))?;
            }
        }
        Ok(())
    }

    fn source<'own>(&'own self, column: &Column<'own>) -> Source<'own> {
        let position = |key: Dimension| self.keys.iter().position(|it| *it == key);
        let found = match column {
            Column::Constant(value) => Some(Source::Constant(*value)),
            Column::PlaceName(key, names) => position(*key).map(|at| Source::PlaceName(at, names)),
            Column::Named(name) => {
                match (name.as_str(), Dimension::named(name)) {
                    ("level", _) => Some(Source::Level),
                    ("status", _) => Some(Source::Status),
                    (OUTAGE, _) => Some(Source::Outage),
                    (HIDDEN_AT_MOST, _) => Some(Source::HiddenAtMost(&self.hidden_at_most)),
                    (_, Some(Dimension::Hour)) => position(Dimension::Hour).map(Source::Hour),
                    (_, Some(key)) => position(key).map(Source::Label),
                    (_, None) => self.data.position(name).map(Source::Figure).or_else(|| {
                        self.weighted.as_ref()?.position(name).map(Source::WeightedFigure)
                    }),
                }
            }
        };
        found.unwrap_or(Source::Constant(None))
    }
}

/// Passes on the cells of a grid that come before the next listed one: both are in the same order.
fn pass_unlisted(
    cells: Option<&mut GridCells<'_>>,
    listed: Option<&[&str]>,
    table: &str,
    sources: &[Source<'_>],
    take: TakeRow<'_>,
) -> Result<()> {
    let Some(cells) = cells else { return Ok(()) };
    while cells.advance() && Some(cells.labels()) != listed {
        let outage = Some(cells.outage()).filter(|it| *it > 0.0).map(|it| it.to_string());
        let outage = outage.as_deref().unwrap_or("0");
        take(
            &Cell { table, labels: cells.labels(), status: cells.status(), outage, lines: None }
                .row(sources),
        )?;
    }
    Ok(())
}

impl<'own> Cell<'own> {
    fn row(&self, sources: &[Source<'own>]) -> Vec<Option<&'own str>> {
        let value = |source: &Source<'own>| match *source {
            Source::Constant(value) => value,
            Source::Level => Some(self.table),
            Source::Label(at) => Some(self.labels[at]),
            Source::Hour(at) => Some(self.labels[at]).filter(|it| it.parse::<u8>().is_ok()),
            Source::PlaceName(at, names) => {
                Some(names.get(self.labels[at]).map_or(self.labels[at], String::as_str))
            }
            Source::Status => Some(self.status),
            Source::Outage => Some(self.outage),
            Source::HiddenAtMost(tables) if self.status == HIDDEN => {
                tables.iter().find(|(table, _)| table == self.table).map(|(_, most)| most.as_str())
            }
            Source::HiddenAtMost(_) => self.lines.map(|_| "0"),
            Source::Figure(at) => figure(self.lines?[0].get(at)?),
            Source::WeightedFigure(at) => figure(self.lines?[1].get(at)?),
        };
        sources.iter().map(value).collect()
    }
}

fn figure(field: &str) -> Option<&str> {
    (field != HIDDEN && field != MISSING).then_some(field)
}

/// Appends a row as a line of CSV in which NULL is an empty field, and an empty text is quoted.
pub fn push_csv_line(row: &[Option<&str>], out: &mut Vec<u8>) {
    for (at, value) in row.iter().enumerate() {
        if at > 0 {
            out.push(b',');
        }
        match value {
            Some(text)
                if text.is_empty()
                    || text.bytes().any(|it| matches!(it, b',' | b'"' | b'\r' | b'\n')) =>
            {
                out.extend_from_slice(format!("\"{}\"", text.replace('"', "\"\"")).as_bytes());
            }
            Some(text) => out.extend_from_slice(text.as_bytes()),
            None => {}
        }
    }
    out.push(b'\n');
}
