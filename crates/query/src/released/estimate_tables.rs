//! The schema `estimates`: which of the estimator's tidy tables a reader has, and which products they are read under.
//!
//! Listing and describing them reads no row.

use std::sync::Arc;

use arrow::datatypes::{DataType, Field, Schema};

use estimator::tidy::{Column, Kind, TABLES, TidyTable};
use estimator::{Measure, Request};

use super::Released;
use super::estimates::TidyRows;
use super::free_table::{Contents, FreeTable};
use crate::error::Result;
use crate::schema::fixed_table::Fixed;
use crate::schema::table_description::{Described, ESTIMATES};

impl Released {
    /// The tables whose measure has a release, whether or not the reader may read it.
    pub(crate) fn tidy_tables(&self) -> impl Iterator<Item = &'static TidyTable> {
        TABLES.iter().filter(|table| !self.released_for(table.measure).is_empty())
    }

    /// The products that measure a measure and have a release, the best first.
    fn released_for(&self, measure: &Measure) -> Vec<&'static str> {
        let mut products = measure.measured_by();
        products.retain(|product| self.published.contains_key(*product));
        products
    }

    fn may_read(&self, measure: &Measure) -> bool {
        self.released_for(measure).iter().any(|product| self.is_open(product))
    }

    /// The products that the gate must allow for a request.
    ///
    /// One that measures it is enough, and estimates then rest on the agreed products alone. A reader who has none is
    /// refused for the best of them.
    pub(crate) fn products_behind(&self, request: &Request) -> Vec<&'static str> {
        if !self.may_read(request.measure) {
            return self.released_for(request.measure).into_iter().take(1).collect();
        }
        let mut products = request.products();
        products.retain(|product| self.is_open(product) && self.published.contains_key(*product));
        products
    }

    /// The tables of estimates that the reader may read; no row is computed.
    pub(crate) fn estimate_tables(&self) -> Result<Vec<FreeTable>> {
        let tables = self.tidy_tables().filter(|table| self.may_read(table.measure));
        self.with_sources(&tables.collect::<Vec<_>>())
    }

    /// The rows of the table of estimates with that name; `None` if there is no such table.
    pub(crate) fn estimates(&self, name: &str) -> Result<Option<Fixed>> {
        let named: Vec<_> = self.tidy_tables().filter(|table| table.name == name).collect();
        self.with_sources(&named)?.pop().map(|table| table.packed(&self.tables)).transpose()
    }

    fn with_sources(&self, tables: &[&'static TidyTable]) -> Result<Vec<FreeTable>> {
        let mut products: Vec<&'static str> =
            tables.iter().flat_map(|table| table.measure.products()).collect();
        products.sort_unstable();
        products.dedup();
        let (parts, reader) = (Arc::new(self.open_parts(&products)?), self.reader());
        let free = |&table: &&'static TidyTable| FreeTable {
            about: Described::of_estimates(table),
            has_primary_key: true,
            contents: Contents::Estimates(Arc::new(TidyRows {
                table,
                parts: Arc::clone(&parts),
                facts: Arc::clone(&self.facts),
                has_only_some_places: self.has_only_some_places(),
                cache: Arc::clone(&self.tables),
            })),
            parts: Arc::default(),
            reader: Arc::clone(&reader),
        };
        Ok(tables.iter().map(free).collect())
    }

    /// The recent corrections and withdrawals of the releases behind some estimates.
    pub(crate) fn notices_behind<'all>(
        &self,
        measures: impl IntoIterator<Item = &'all Measure>,
    ) -> Vec<String> {
        let products: Vec<&str> = measures.into_iter().flat_map(Measure::products).collect();
        let behind = self.notices.iter().filter(|notice| {
            products.contains(&notice.product.as_str()) && self.is_open(&notice.product)
        });
        let clock = products.iter().find_map(|product| self.clock_note(product));
        behind.map(ToString::to_string).chain(clock).collect()
    }
}

/// The tables of estimates that a text names with their schema. It is not parsed, so a literal or a comment counts too.
#[doc(hidden)]
#[must_use]
pub fn estimates_named_in(text: &str) -> Vec<&'static TidyTable> {
    let text = text.to_ascii_lowercase();
    let name_after = |rest: &str| {
        let is_padding = |character: char| character == '"' || character.is_whitespace();
        let rest = rest.trim_start_matches(is_padding).strip_prefix('.')?;
        let mut words = rest
            .trim_start_matches(is_padding)
            .split(|character: char| !character.is_alphanumeric() && character != '_');
        TidyTable::named(words.next()?)
    };
    text.split(ESTIMATES).skip(1).filter_map(name_after).collect()
}

impl Described {
    /// A table of estimates.
    pub(crate) fn of_estimates(table: &TidyTable) -> Self {
        let field = |column: &Column| {
            let kind = match column.kind {
                Kind::Text => DataType::Utf8,
                Kind::Date => DataType::Date32,
                Kind::Integer => DataType::Int64,
                Kind::Number => DataType::Float64,
            };
            Field::new(column.name, kind, true)
        };
        let columns = table.columns();
        Self {
            schema: ESTIMATES,
            name: table.name.to_owned(),
            summary: format!("estimates of {}: {}", table.measure.name, table.summary),
            columns: Arc::new(Schema::new(columns.iter().map(field).collect::<Vec<_>>())),
            comments: columns.iter().map(|column| column.summary.to_owned()).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_of_estimates_is_named_only_with_its_schema() {
        let named = |text| -> Vec<&str> {
            estimates_named_in(text).into_iter().map(|table| table.name).collect()
        };
        assert_eq!(named("SELECT visits FROM estimates.visits_by_week"), ["visits_by_week"]);
        assert_eq!(named("TABLE \"estimates\" . \"trips\", ESTIMATES.Visits"), ["trips", "visits"]);
        assert!(named("SELECT 1 AS estimates FROM residents, estimates.nothing").is_empty());
    }
}
