//! A table that is free to read. It holds no rows: each scan reads them from the files of its releases.
//!
//! Claim: a scan returns only what the reader's agreement covers. Every row passes [`engine::visibility::Sight`], and a cached
//! month is found only by a version that includes the reader's limits.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io::Write;
use std::sync::{Arc, OnceLock};

use arrow::array::{Array, AsArray, RecordBatch};
use arrow::datatypes::{Schema, SchemaRef};
use bytes::Bytes;
use error::Code;
use estimator::tidy::Row;
use publication::Period;
use publication::baselines::first_day_searched;
use publication::combined::windows;
use publication::dimension::Dimension;
use publication::scan::{Cells, Column, TakeRow, push_csv_line};

use super::batches::BatchBuilder;
use super::cache::Tables;
use super::columns::{NAME_SUFFIX, level_names};
use super::combined;
use super::estimates::TidyRows;
use super::lists::ListRows;
use super::part::Part;
use crate::error::{Error, Result};
use crate::schema::dim_area::Placed;
use crate::schema::fixed_table::{Fixed, packed};
use crate::schema::table_description::Described;

/// 64 kB: what a pipe holds.
const CSV_CHUNK: usize = 65_536;

/// A released table, a table of estimates, or a public list.
#[derive(Clone, Debug)]
pub struct FreeTable {
    /// Its name and columns.
    pub about: Described,
    /// Whether none of the columns before its figures is ever NULL.
    pub has_primary_key: bool,
    pub(super) contents: Contents,
    pub(super) parts: Arc<[Part]>,
    pub(super) reader: Arc<Reader>,
}

#[derive(Clone, Debug)]
pub(super) enum Contents {
    Cells,
    /// The published cells of one level.
    Level(String),
    /// With all releases of the product, which baselines may be made of.
    Metrics(Arc<[Part]>),
    /// Weeks, quarters and years, which take the place of months.
    Combined,
    List(Fixed),
    /// A list of the schema `figures`, and the cache of its rows.
    Computed(Arc<ListRows>, Arc<Tables>),
    /// It has no parts of its own: each month is made from releases of several products.
    Estimates(Arc<TidyRows>),
}

/// What the tables of one reader share.
#[derive(Debug, Default)]
pub(super) struct Reader {
    /// A digest of the reader's limits.
    pub limits: String,
    /// The codes of the agreement's places; none for all places.
    pub areas: Vec<String>,
    pub is_authority: bool,
    pub places: Arc<[Placed]>,
    pub names: OnceLock<HashMap<String, String>>,
}

/// Some rows of a table; all by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slice {
    /// Their `period`.
    pub month: Option<String>,
    /// Their `level`.
    pub level: Option<String>,
    /// Whether hidden ones are among them; metrics and the rows of lists count as published.
    pub cells: Cells,
}

/// What a table has of one month.
#[derive(Clone, Debug, Default)]
pub struct TableMonth {
    /// It changes whenever the rows do.
    pub version: String,
    /// About how many rows are published, before the reader's limits.
    pub published: u64,
    /// The cells of its code lists; 0 in a table that cannot be sliced by level.
    pub cells: u64,
    /// The levels by which it can be sliced, in the order of its files; none if it has only published rows.
    pub levels: Vec<String>,
    /// The cells of each of these levels.
    cells_by_level: BTreeMap<String, u64>,
}

/// What the rows of one period of a table are made from, so that a copy of them can be recalled.
#[derive(Clone, Debug)]
pub struct PeriodSources {
    /// Their `period`: a month, week, quarter or year.
    pub period: String,
    /// The ids of the releases.
    pub releases: Vec<String>,
    /// The codes of the places that they were chosen for; none for all places.
    pub areas: Vec<String>,
    /// Whether they were chosen for a public authority.
    pub is_coarse: bool,
}

impl TableMonth {
    /// About how many rows it has in one level or in all, hidden ones included, before the reader's limits.
    #[doc(hidden)]
    #[must_use]
    pub fn rows(&self, level: Option<&str>) -> u64 {
        match level {
            Some(level) => self.cells_by_level.get(level).copied().unwrap_or_default(),
            None => self.published.max(self.cells),
        }
    }
}

impl FreeTable {
    pub(crate) fn of_list(about: Described, rows: Fixed) -> Self {
        let has_primary_key = rows.rows().columns().iter().all(|it| it.null_count() == 0);
        Self {
            about,
            has_primary_key,
            contents: Contents::List(rows),
            parts: Arc::default(),
            reader: Arc::default(),
        }
    }

    /// Each release with each period that it gives rows to.
    fn periods(&self) -> impl Iterator<Item = (&Part, String)> {
        self.parts.iter().flat_map(|part| {
            let periods = match self.contents {
                Contents::Combined => windows(&part.files),
                Contents::Cells | Contents::Level(_) | Contents::Metrics(_) => {
                    vec![part.listed.period.clone()]
                }
                Contents::List(_) | Contents::Computed(..) | Contents::Estimates(_) => Vec::new(),
            };
            periods.into_iter().map(move |period| (part, period))
        })
    }

    /// What each of its periods is made from; a public list has none.
    #[must_use]
    pub fn sources(&self) -> Vec<PeriodSources> {
        let mut by_period = BTreeMap::<String, BTreeSet<String>>::new();
        if let Contents::Estimates(rows) = &self.contents {
            for month in rows.months() {
                let parts = rows.sources(month).into_values().flatten();
                let releases = parts.map(|part| part.files.manifest.id.clone());
                by_period.insert(month.to_owned(), releases.collect());
            }
        }
        for (part, period) in self.periods() {
            let (releases, manifest) = (by_period.entry(period).or_default(), &part.files.manifest);
            releases.insert(manifest.id.clone());
            if let (Contents::Metrics(all), Some(_), Ok(month)) =
                (&self.contents, &manifest.series, manifest.period.parse())
            {
                let searched =
                    Period::of(first_day_searched(month)).to_string()..=manifest.period.clone();
                let earlier = all.iter().filter(|other| searched.contains(&other.listed.period));
                releases.extend(earlier.map(|other| other.files.manifest.id.clone()));
            }
        }
        let sources = by_period.into_iter().map(|(period, releases)| PeriodSources {
            period,
            releases: releases.into_iter().collect(),
            areas: self.reader.areas.clone(),
            is_coarse: self.reader.is_authority,
        });
        sources.collect()
    }

    /// Its months; a list has one without a name.
    ///
    /// # Errors
    /// A fault when the constants of estimates cannot be read.
    pub fn months(&self) -> Result<BTreeMap<Option<String>, TableMonth>> {
        let mut months = BTreeMap::<_, TableMonth>::new();
        if let Contents::List(list) = &self.contents {
            let month = months.entry(None).or_default();
            month.version += list.digest().map_err(unwritten)?;
            month.published = u64::try_from(list.rows().num_rows()).unwrap_or(u64::MAX);
        }
        if let Contents::Computed(list, _) = &self.contents {
            let month = months.entry(None).or_default();
            month.version = list.version();
            month.published = u64::try_from(list.expected_rows()).unwrap_or(u64::MAX);
        }
        if let Contents::Estimates(rows) = &self.contents {
            for period in rows.months() {
                let month = months.entry(Some(period.to_owned())).or_default();
                month.version = rows.version(period)?;
                month.published = rows.expected_rows(period);
            }
        }
        for (Part { listed, files, .. }, period) in self.periods() {
            let month = months.entry(Some(period.clone())).or_default();
            if period != listed.period {
                // A week and a quarter may come from the same releases.
                month.version += &period;
            }
            month.version += &format!("{} {} ", listed.digest, listed.is_superseded);
            if matches!(self.contents, Contents::Metrics(_)) {
                month.version += &format!("{:?} ", listed.barred_days);
            }
            let tables = files.manifest.marginals.iter().filter(|it| it.cells_in_code_list > 0);
            month.published += match &self.contents {
                Contents::Level(level) => {
                    tables.filter(|it| it.name == *level).map(|it| it.cells_released).sum()
                }
                Contents::Cells => {
                    for table in tables {
                        if !month.levels.contains(&table.name) {
                            month.levels.push(table.name.clone());
                        }
                        *month.cells_by_level.entry(table.name.clone()).or_default() +=
                            table.cells_in_code_list;
                    }
                    month.cells += files.manifest.cells_in_code_list;
                    files.manifest.cells_released
                }
                Contents::Combined => files.manifest.cells_released,
                Contents::Metrics(_) => files.metrics_estimate(),
                Contents::List(_) | Contents::Computed(..) | Contents::Estimates(_) => 0,
            };
        }
        let columns: Vec<&String> =
            self.about.columns.fields().iter().map(|it| it.name()).collect();
        let shape = format!("{} {columns:?} {}", self.about.name, self.reader.limits);
        for month in months.values_mut() {
            month.version =
                blake3::hash(format!("{shape} {}", month.version).as_bytes()).to_hex().to_string();
        }
        Ok(months)
    }

    /// Writes some rows as CSV without a header, in whole lines; a column that the table lacks is NULL.
    ///
    /// # Errors
    /// A fault when a release differs from what was published; `F20` when `out` fails.
    pub fn write_csv(&self, slice: &Slice, columns: &Schema, out: &mut dyn Write) -> Result<()> {
        let mut lines = Vec::new();
        self.scan(slice, columns, &mut |row| {
            push_csv_line(row, &mut lines);
            if lines.len() >= CSV_CHUNK {
                out.write_all(&lines).map_err(unwritten)?;
                lines.clear();
            }
            Ok(())
        })?;
        out.write_all(&lines).map_err(unwritten)
    }

    /// Some rows and columns, in memory.
    ///
    /// # Errors
    /// A fault when a release differs from what was published.
    pub fn batch(&self, slice: &Slice, columns: &SchemaRef) -> Result<RecordBatch> {
        let mut batch = BatchBuilder::new(columns);
        self.scan(slice, columns, &mut |row| batch.push(row))?;
        batch.finish()
    }

    /// All rows, packed month by month for the built-in engine.
    pub(super) fn packed(&self, cache: &Tables) -> Result<Fixed> {
        let (mut segments, mut digest) = (Vec::new(), blake3::Hasher::new());
        for (month, TableMonth { version, .. }) in self.months()? {
            segments
                .push(cache.packed(&version, || self.pack(&Slice { month, ..Slice::default() }))?);
            digest.update(version.as_bytes());
        }
        Ok(Fixed::packed(
            Arc::clone(&self.about.columns),
            segments,
            digest.finalize().to_hex().to_string(),
        ))
    }

    fn pack(&self, slice: &Slice) -> Result<Bytes> {
        let columns = &self.about.columns;
        let (mut batch, mut writer) =
            (BatchBuilder::new(columns), packed::writer(columns).map_err(unwritten)?);
        self.scan(slice, columns, &mut |row| {
            if batch.rows == packed::BATCH_ROWS {
                writer.write(&batch.finish()?).map_err(unwritten)?;
            }
            batch.push(row)
        })?;
        writer.write(&batch.finish()?).map_err(unwritten)?;
        Ok(writer.into_inner().map_err(unwritten)?.into())
    }

    fn scan(&self, slice: &Slice, columns: &Schema, take: TakeRow<'_>) -> Result<()> {
        let (level, cells) = match &self.contents {
            Contents::Cells => (slice.level.as_deref(), slice.cells),
            Contents::List(list) => return scan_list(list.rows(), columns, take),
            Contents::Computed(list, cache) => {
                return self.scan_computed(cache, |_| Ok(list.rows()), slice, columns, take);
            }
            Contents::Estimates(rows) => {
                return self.scan_computed(
                    &rows.cache,
                    |month| rows.computed(month),
                    slice,
                    columns,
                    take,
                );
            }
            Contents::Level(level) => (Some(level.as_str()), Cells::Published),
            Contents::Metrics(_) | Contents::Combined => (None, Cells::Published),
        };
        let levels = level_names(&self.parts);
        let names: Vec<_> = columns.fields().iter().map(|it| levels.plain(it.name())).collect();
        if matches!(self.contents, Contents::Combined) {
            let all = self.months()?.into_keys().flatten();
            let mut wanted =
                all.filter(|window| slice.month.as_ref().is_none_or(|own| own == window));
            return wanted
                .try_for_each(|window| combined::scan(&self.parts, &window, &names, take));
        }
        let of_month =
            |it: &&Part| slice.month.as_ref().is_none_or(|month| *month == it.listed.period);
        for part in self.parts.iter().filter(of_month) {
            let columns: Vec<Column<'_>> = names.iter().map(|it| self.column(part, it)).collect();
            if matches!(self.contents, Contents::Metrics(_)) {
                part.scan_metrics(&columns, take)?;
            } else {
                part.scan(level, cells, columns, take)?;
            }
        }
        Ok(())
    }

    /// Scans rows that are computed month by month. They are cached, because PostgreSQL scans a table for each statement.
    fn scan_computed(
        &self,
        cache: &Tables,
        rows_of: impl Fn(&str) -> Result<Vec<Row>>,
        slice: &Slice,
        columns: &Schema,
        take: TakeRow<'_>,
    ) -> Result<()> {
        let fields = columns.fields().iter();
        let positions: Vec<Option<usize>> =
            fields.map(|field| self.about.columns.index_of(field.name()).ok()).collect();
        let months = self.months()?.into_iter();
        for (month, about) in
            months.filter(|(month, _)| slice.month.is_none() || slice.month == *month)
        {
            let cached = cache.packed(&format!("{} as texts", about.version), || {
                let rows = rows_of(month.as_deref().unwrap_or_default())?;
                Ok(serde_json::to_vec(&rows).map_err(unwritten)?.into())
            })?;
            for row in serde_json::from_slice::<Vec<Row>>(&cached).map_err(unwritten)? {
                let text = |position: &Option<usize>| row.get((*position)?)?.as_deref();
                take(&positions.iter().map(text).collect::<Vec<_>>())?;
            }
        }
        Ok(())
    }

    fn column<'own>(&'own self, part: &'own Part, name: &str) -> Column<'own> {
        if let Some(key) = name.strip_suffix(NAME_SUFFIX).and_then(Dimension::named) {
            let named = self.reader.places.iter().filter(|it| it.name != it.code);
            let names = || named.map(|it| (it.code.clone(), it.name.clone())).collect();
            return Column::PlaceName(key, self.reader.names.get_or_init(names));
        }
        match name {
            "period" => Column::Constant(Some(&part.listed.period)),
            "release" => Column::Constant(Some(&part.files.manifest.id)),
            "superseded" => {
                Column::Constant(Some(if part.listed.is_superseded { "true" } else { "false" }))
            }
            _ => Column::Named(name.to_owned()),
        }
    }
}

/// The dimensions of each level, as the first release that has it splits it; and whether some level lacks the hour.
pub(super) fn levels_of(parts: &[Part]) -> Result<(BTreeMap<&str, Vec<Dimension>>, bool)> {
    let (mut levels, mut plans, mut lacks_hour) = (BTreeMap::new(), BTreeSet::new(), false);
    // The releases of a series have one plan, and so the same tables.
    for part in parts.iter().rev().filter(|it| plans.insert(&it.files.manifest.plan_hash)) {
        for (name, by) in part.files.tables()? {
            lacks_hour |= !by.contains(&Dimension::Hour);
            // A table of pairs without any row has all keys of its product, and programs may name them.
            let manifest = &part.files.manifest;
            let is_empty = manifest
                .marginals
                .iter()
                .any(|it| it.name == name && it.absent.is_some() && it.cells_released == 0);
            let places = by.iter().filter(|it| it.level().is_some() || it.is_zone()).count();
            if is_empty && places > 1 && manifest.series.is_none() && !name.contains("_other_in_") {
                continue;
            }
            levels.insert(name, by);
        }
    }
    Ok((levels, lacks_hour))
}

/// The columns of public lists are all texts.
fn scan_list(list: &RecordBatch, columns: &Schema, take: TakeRow<'_>) -> Result<()> {
    let texts = |name: &String| Some(list.column_by_name(name)?.as_string_opt::<i32>()?.iter());
    let mut columns: Vec<_> = columns.fields().iter().map(|it| texts(it.name())).collect();
    (0..list.num_rows()).try_for_each(|_| {
        take(&columns.iter_mut().map(|it| it.as_mut()?.next()?).collect::<Vec<_>>())
    })
}

fn unwritten(cause: impl std::error::Error + Send + Sync + 'static) -> Error {
    Error::fault_from(Code::F20, cause)
}
