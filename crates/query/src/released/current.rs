//! The current releases of one product, as pages read them.

use std::sync::Arc;

use arrow::datatypes::{DataType, Field, Schema};
use engine::publish::month::joined_manifest;
use publication::grid::Grid;
use publication::pools::ReleasePools;
use publication::{Manifest, Metric, Metrics, Weighted};

use super::columns;
use super::part::{Part, share_days};
use super::table::{Table, TableFile};
use crate::error::Result;
use crate::schema::table_description::Described;

/// The current release of each month of a product, as far as a partner may see it.
#[derive(Clone, Debug)]
pub struct Current {
    /// The product.
    pub product: &'static str,
    /// The facts of each release, the oldest month first; those of a series cover all its days.
    pub manifests: Vec<Manifest>,
    pub(super) parts: Vec<Part>,
    /// The rows that a twin has in the place of the release's, as Parquet.
    pub(super) twin: Option<Arc<[u8]>>,
}

impl Current {
    /// Of releases that are in the order of their months; `None` if there is none.
    pub(super) fn of_parts(product: &'static str, parts: Vec<Part>) -> Option<Self> {
        let months = parts.chunk_by(|one, other| one.listed.period == other.listed.period);
        let manifests = months.filter_map(|month| {
            joined_manifest(&month.iter().map(|it| &it.files.manifest).collect::<Vec<_>>())
        });
        let manifests: Vec<_> = manifests.collect();
        (!parts.is_empty()).then_some(Self { product, manifests, parts, twin: None })
    }

    /// The tables of a month's release, whose rows are read on demand; none if the month has no release.
    ///
    /// # Errors
    /// A fault when its `data.parquet` differs from what was published.
    pub fn tables(&self, month: &str) -> Result<Vec<Table>> {
        self.tables_in(month, "data.parquet")
    }

    /// The same tables and rows with adults in the place of customers; none if the release has no `weighted.parquet`.
    ///
    /// # Errors
    /// A fault when that file differs from what was published.
    pub fn weighted_tables(&self, month: &str) -> Result<Vec<Table>> {
        let has_file =
            self.manifest(month).is_some_and(|it| it.files.contains_key(Weighted::PARQUET));
        if has_file { self.tables_in(month, Weighted::PARQUET) } else { Ok(Vec::new()) }
    }

    fn tables_in(&self, month: &str, name: &str) -> Result<Vec<Table>> {
        let (mut files, mut unlisted) = (Vec::new(), Vec::new());
        let parts: Vec<Part> = self.parts_of(month).collect();
        for part in &parts {
            let (folder, manifest) = (&part.files.folder, &part.files.manifest);
            let (bytes, grid) = match &self.twin {
                Some(file) => (file.to_vec(), None),
                None => (
                    manifest.file(&|it| std::fs::read(it), folder, name)?,
                    Grid::read(&|it| std::fs::read(it), folder, manifest)?,
                ),
            };
            if grid.is_some() {
                unlisted = part.files.tables()?;
            }
            files.push(TableFile::open(bytes, grid, part.sight.clone())?);
        }
        Table::all(files, unlisted)
    }

    /// The rows of `released.<product>_metrics` of a month.
    ///
    /// # Errors
    /// A fault when its `metrics.csv` differs from what was published.
    pub fn metrics(&self, month: &str) -> Result<Vec<Metric>> {
        let mut rows = Vec::new();
        for Part { files, sight, .. } in self.parts_of(month).filter(|_| self.twin.is_none()) {
            let own = Metrics::read(&|it| std::fs::read(it), &files.folder, &files.manifest)?.rows;
            rows.extend(own.into_iter().filter(sight.metric_test(&files.folder, &files.manifest)?));
        }
        Ok(rows)
    }

    /// The pools of a month's release.
    ///
    /// # Errors
    /// A fault when their file differs from what was published.
    #[doc(hidden)]
    pub fn pools(&self, month: &str) -> Result<ReleasePools> {
        let part = self.parts_of(month).last();
        part.map_or(Ok(ReleasePools::default()), |it| {
            ReleasePools::read(&it.files.folder, &it.files.manifest)
        })
    }

    fn manifest(&self, month: &str) -> Option<&Manifest> {
        self.manifests.iter().find(|it| it.period == month)
    }

    /// They get their days only now, since a page reads few of all months.
    fn parts_of(&self, month: &str) -> impl Iterator<Item = Part> {
        let is_shown = self.manifest(month).is_some();
        let mut parts: Vec<Part> = self
            .parts
            .iter()
            .filter(|part| is_shown && part.listed.period == month)
            .cloned()
            .collect();
        share_days(&mut parts);
        parts.into_iter()
    }

    /// The columns that the newest release gives `released.<product>`, without reading its rows.
    ///
    /// # Errors
    /// As [`Self::tables`].
    pub fn described(&self) -> Result<Described> {
        let newest = self.manifests.last();
        let month = newest.map_or("", |it| &it.period);
        let levels = newest.map_or_default(Manifest::level_names);
        let mut fields = vec![Field::new("period", DataType::Utf8, true)];
        if let Some(table) = self.tables(month)?.first() {
            fields.extend(
                table
                    .columns()
                    .fields()
                    .iter()
                    .map(|it| Field::clone(it).with_name(levels.own(it.name()))),
            );
        }
        if let Some((part, manifest)) = self.parts_of(month).last().zip(newest)
            && let Some(measures) = Weighted::measures_in(&part.files.folder, manifest)?
        {
            fields.extend(columns::of_population(&measures));
        }
        fields.push(Field::new(publication::scan::HIDDEN_AT_MOST, DataType::Int64, true));
        Ok(Described::released(self.product.to_owned(), Arc::new(Schema::new(fields))))
    }
}
