//! A release as its report page displays it: the same rows, with estimates and ranges in the place of measurements.
//!
//! The page lies in the release's folder, and so may say nothing of another product. Where the estimator would take a
//! figure from another column or product, a second estimate would give one thing two numbers. Such a column keeps its
//! measurement, under another name.
//!
//! Example: footfall's `rows` become the measure `visitors`. Its `people` stay the people who were seen.

mod metrics;

use std::collections::{BTreeMap, HashMap};

use error::Result;
use publication::dimension::Dimension;
use publication::{Publication, Ratio, Row, Sheet};

use crate::estimate::{Estimate, Figure};
use crate::estimator::Estimator;
use crate::in_memory::{HeldRelease, InMemory};
use crate::measure::Measure;
use crate::published::Table;
use crate::released_columns::{SHARES, counts_by};
use crate::request::Request;
use crate::sheet::SheetTable;

/// What the numbers of a column are.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Meaning {
    /// Estimates of a measure.
    Measure(&'static Measure),
    /// Estimates of something that no request can name.
    Estimates,
    /// What was seen, with the interval of its noise.
    Seen,
}

/// A release with estimates. A lower bound has the largest number as its upper end.
#[non_exhaustive]
pub struct Restated {
    /// Its sheet and its metrics have the estimates.
    pub release: Publication,
    /// By table and column.
    meanings: BTreeMap<String, BTreeMap<&'static str, Meaning>>,
}

impl Restated {
    /// That of a column of a table; none if it publishes nothing.
    #[must_use]
    pub fn meaning(&self, table: &str, column: &str) -> Option<Meaning> {
        self.meanings.get(table)?.get(column).copied()
    }
}

/// Whether the operator measures a product by just these keys.
pub type Catalogue<'policy> = &'policy dyn Fn(&str, &[Dimension]) -> bool;

/// Restates the releases of one page.
pub struct Reporter<'page> {
    estimator: Estimator<'page>,
    releases: &'page InMemory,
    catalogue: Catalogue<'page>,
}

/// The figures of a request by their labels; none where one is not published.
type Figures = HashMap<Vec<String>, Option<Figure>>;

impl<'page> Reporter<'page> {
    /// Of the releases that the page shows.
    ///
    /// # Errors
    /// As [`Estimator::new`].
    pub fn new(releases: &'page InMemory, catalogue: Catalogue<'page>) -> Result<Self> {
        Ok(Self { estimator: Estimator::new(releases)?, releases, catalogue })
    }

    /// Those releases, given in the order in which they were added.
    ///
    /// # Errors
    /// A fault when the pools of one cannot be read.
    pub fn restate(&self, releases: &[Publication]) -> Result<Vec<Restated>> {
        let restate = |(release, held): (&Publication, &HeldRelease)| {
            let mut sheet = held.weighted.as_ref().map_or_else(
                || Sheet::clone(&held.sheet),
                |weighted| weighted.applied_to(&held.sheet),
            );
            let (mut meanings, mut metrics) =
                (BTreeMap::new(), self.metrics(held, &release.metrics)?);
            for table in SheetTable::all(&held.sheet, held.weighted.as_ref()) {
                let columns = self.restate_table(held, &table, &mut sheet)?;
                self.add_dated_metrics(held, &table, &sheet, &columns, &mut metrics)?;
                meanings.insert(table.name().to_owned(), columns);
            }
            let (path, manifest) = (release.path.clone(), release.manifest.clone());
            Ok(Restated { release: Publication { path, manifest, sheet, metrics }, meanings })
        };
        releases.iter().zip(&self.releases.releases).map(restate).collect()
    }

    /// Each row of a request for the newest month, as a sheet would have it.
    ///
    /// # Errors
    /// As [`Estimator::estimate`].
    pub fn rows(
        &self,
        request: &Request,
    ) -> Result<Vec<(Vec<String>, Option<publication::Estimate>)>> {
        let estimates =
            self.estimator.estimate(request)?.into_iter().flat_map(|answer| answer.estimates);
        let row = |estimate: Estimate| {
            let figure = estimate.figure().map(|figure| whole(figure, estimate.is_near_threshold));
            (estimate.labels, figure)
        };
        Ok(estimates.map(row).collect())
    }

    /// Returns the meaning of each published column.
    fn restate_table(
        &self,
        held: &HeldRelease,
        table: &SheetTable,
        sheet: &mut Sheet,
    ) -> Result<BTreeMap<&'static str, Meaning>> {
        let mut meanings = BTreeMap::new();
        for sum in [None].into_iter().chain((0..sheet.measures.len()).map(Some)) {
            let summed = sum.map(|sum| sheet.measures[sum]);
            let column = summed.map_or("people", publication::Measure::name);
            if !table.publishes(column)? {
                continue;
            }
            let meaning = self.meaning(held, table, column)?;
            meanings.insert(column, meaning);
            if meaning == Meaning::Seen {
                continue;
            }
            let estimates = self.estimator.of_column(&held.manifest, table, column, &[])?;
            for &position in &table.rows {
                let figure = estimates
                    .as_ref()
                    .and_then(|estimates| estimates.figure(|key| table.label(position, key)));
                let row = &mut sheet.rows[position];
                let number = sum.map_or(Some(&mut row.people), |sum| row.sums.get_mut(sum));
                if let Some(number) = number {
                    *number = number
                        .zip(figure)
                        .map(|(measured, figure)| whole(figure, measured.near_threshold));
                }
            }
        }
        if sheet.shares {
            self.restate_shares(held, table, meanings.get("people").copied(), sheet)?;
        }
        Ok(meanings)
    }

    fn meaning(&self, held: &HeldRelease, table: &SheetTable, column: &str) -> Result<Meaning> {
        let Some(measure) = self.estimator.measure_in(&held.manifest, table, column)? else {
            return Ok(Meaning::Estimates);
        };
        let request = counts_by(&held.manifest, measure, table.keys())?;
        let is_absent = |product: &str, keys: &[Dimension]| {
            self.estimator.published.releases(product).is_empty() && (self.catalogue)(product, keys)
        };
        let is_chosen = self.estimator.choose(&request, None)?.iter().any(|layout| {
            layout.release.id == held.manifest.id
                && layout.table.name() == table.name()
                && layout.reading.column == column
                && !layout.gives_way_to(&request, &is_absent)
        });
        Ok(if is_chosen { Meaning::Measure(measure) } else { Meaning::Seen })
    }

    /// Gives the rows of a table the estimator's reach, composition and index, where they have any.
    fn restate_shares(
        &self,
        held: &HeldRelease,
        table: &SheetTable,
        people: Option<Meaning>,
        sheet: &mut Sheet,
    ) -> Result<()> {
        let mut columns = [None, None, None];
        if matches!(people, Some(Meaning::Measure(_))) {
            for (estimates, column) in columns.iter_mut().zip(SHARES) {
                *estimates = self.estimator.of_column(&held.manifest, table, column, &[])?;
            }
        }
        for &position in &table.rows {
            let Row { shares, people: Some(_), .. } = &mut sheet.rows[position] else {
                continue;
            };
            let [reach, composition, index] = columns.each_ref().map(|estimates| {
                estimates.as_ref()?.figure(|key| table.label(position, key)).map(ratio)
            });
            shares.reach = shares.reach.and_then(|(base, _)| Some((base, reach?.times(0.01))));
            shares.composition =
                shares.composition.and_then(|(base, _)| Some((base, composition?.times(0.01))));
            shares.index = shares.index.and(index);
        }
        Ok(())
    }

    /// None for a request that makes no sense, such as the share of a key that divides nothing.
    fn figures(&self, request: &Request) -> Result<Figures> {
        let answer = if request.check().is_ok() { self.estimator.estimate(request)? } else { None };
        let figure = |estimate: Estimate| {
            let figure = estimate.figure();
            (estimate.labels, figure)
        };
        Ok(answer.into_iter().flat_map(|answer| answer.estimates).map(figure).collect())
    }
}

fn labels(row: &Row, table: &SheetTable) -> Vec<String> {
    table.key_positions.iter().map(|key| row.labels[*key].to_string()).collect()
}

fn ratio(Figure { value, low, high }: Figure) -> Ratio {
    Ratio { value, lo: low, hi: high.unwrap_or(f64::INFINITY) }
}

#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    reason = "whole numbers; infinity saturates"
)]
fn whole(figure: Figure, near_threshold: bool) -> publication::Estimate {
    let Ratio { value, lo, hi } = ratio(figure);
    publication::Estimate { value: value as i64, lo: lo as i64, hi: hi as i64, near_threshold }
}
