//! A table of the evaluation twin in the shape of a release, so that the same pages can show it.
//!
//! Guarantee: it has only rows that a public authority may read, and every number in them is counted from synthetic
//! people. Of the release it takes the columns and the manifest, and no cell. A twin's fine tables are left out because
//! they come close to the published ones.

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, StringArray};
use arrow::compute::cast;
use arrow::datatypes::{Field, Schema};
use csv::StringRecord;
use engine::run::{Partner, Run};
use engine::visibility::Sight;
use error::Code;
use parquet::arrow::ArrowWriter;
use planning::product;
use publication::{HIDDEN, Manifest};

use super::part::Part;
use super::{Current, Released, Table};
use crate::error::{Error, Result};

/// A table of a twin.
#[derive(Clone, Copy, Debug)]
pub struct TwinTable<'own> {
    /// The product of the release that it repeats.
    pub product: &'own str,
    /// The id of that release.
    pub release: &'own str,
    /// Its file.
    pub csv: &'own [u8],
    /// How many people one synthetic person stands for.
    pub stands_for: f64,
}

impl Current {
    /// A twin's table as a product with one release; `None` if it has no coarse number, or its release is no longer current.
    ///
    /// # Errors
    /// `I10` when the file is no such table; a fault when the release differs from what was published.
    pub fn of_twin(run: &Run<'_>, twin: TwinTable<'_>) -> Result<Option<Self>> {
        let Ok(product) = product::named(twin.product) else { return Ok(None) };
        let all = Released::of_run(run, &Partner::operator())?;
        let Some(real) = all.current(product.name, false)? else { return Ok(None) };
        let Some(manifest) = real.manifests.iter().find(|it| it.id == twin.release) else {
            return Ok(None);
        };
        let mut tables = real.tables(&manifest.period)?;
        tables.retain(|it| !it.keys.iter().any(|key| key.is_fine()));
        let Some(columns) = tables.first().map(Table::columns) else { return Ok(None) };
        let rows = Rows::read(&manifest.plain(twin.csv.to_vec()), &tables).map_err(unread)?;
        if rows.all.iter().all(|it| rows.number(it, "people").is_none()) {
            return Ok(None);
        }
        let file = parquet(&columns, |column| rows.column(column, manifest, twin.stands_for));
        let limit = Some(all.tables.limit(&all.geography, &manifest.coverage));
        let part = real.parts.iter().find(|it| it.files.manifest.id == manifest.id);
        let part = part.map(|it| Part {
            sight: Sight { is_partner: true, limit, ..Sight::default() },
            ..it.clone()
        });
        Ok(Some(Self {
            product: real.product,
            manifests: vec![Manifest {
                synthetic: true,
                files: BTreeMap::new(),
                ..manifest.clone()
            }],
            parts: part.into_iter().collect(),
            twin: Some(file.map_err(unread)?.into()),
        }))
    }

    /// The same product with only the rows of a partner's places.
    #[must_use]
    pub fn within(mut self, partner: &Partner) -> Self {
        if let Some(places) = partner.places.clone().map(Arc::new) {
            for part in &mut self.parts {
                part.sight.places = Some(Arc::clone(&places));
            }
        }
        self
    }
}

/// The coarse rows of a twin's table.
struct Rows {
    header: StringRecord,
    all: Vec<StringRecord>,
}

impl Rows {
    fn read(csv: &[u8], coarse: &[Table]) -> csv::Result<Self> {
        let mut reader = csv::Reader::from_reader(csv);
        let mut rows = Self { header: reader.headers()?.clone(), all: Vec::new() };
        for row in reader.into_records() {
            let row = row?;
            if coarse.iter().any(|it| rows.text(&row, "level") == Some(it.name.as_str())) {
                rows.all.push(row);
            }
        }
        Ok(rows)
    }

    fn at(&self, column: &str) -> Option<usize> {
        self.header.iter().position(|it| it == column)
    }

    fn text<'row>(&self, row: &'row StringRecord, column: &str) -> Option<&'row str> {
        row.get(self.at(column)?)
    }

    fn number(&self, row: &StringRecord, column: &str) -> Option<f64> {
        self.text(row, column)?.parse().ok()
    }

    /// A column as text. People are scaled to the operator's size, and have the interval that their table's noise gives.
    fn column(&self, column: &str, release: &Manifest, stands_for: f64) -> StringArray {
        let people = |row: &StringRecord, counted: &str, sigmas: f64| {
            let table =
                release.marginals.iter().find(|it| self.text(row, "level") == Some(&it.name))?;
            let value = self.number(row, counted)? * stands_for + sigmas * table.sigma;
            Some(format!("{:.0}", value.max(release.floor.into())))
        };
        let value = |row: &StringRecord| match column {
            "people_lo" => people(row, "people", -1.96),
            "people_hi" => people(row, "people", 1.96),
            "people" | "reach_of" | "composition_of" => people(row, column, 0.0),
            _ => self
                .text(row, column)
                .filter(|it| column == "status" || *it != HIDDEN)
                .map(Into::into),
        };
        self.all.iter().map(value).collect()
    }
}

/// A Parquet file with these columns; a text that is no value of its column's type becomes NULL, as `all` does in `hour`.
fn parquet(
    columns: &Schema,
    text: impl Fn(&str) -> StringArray,
) -> parquet::errors::Result<Vec<u8>> {
    let fields = columns.fields().iter().map(|it| Field::clone(it).with_nullable(true));
    let schema = Arc::new(Schema::new(fields.collect::<Vec<_>>()));
    let arrays = schema.fields().iter().map(|it| cast(&text(it.name()), it.data_type()));
    let arrays = arrays.collect::<std::result::Result<Vec<ArrayRef>, _>>()?;
    let mut writer = ArrowWriter::try_new(Vec::new(), Arc::clone(&schema), None)?;
    writer.write(&RecordBatch::try_new(schema, arrays)?)?;
    writer.into_inner()
}

fn unread(cause: impl std::error::Error + Send + Sync + 'static) -> Error {
    Error::input(Code::I10, "a table of the twin cannot be read")
        .remedy("make the twin again with `quorate-twin`")
        .caused_by(cause)
}
