//! Derived metrics: ratios and sums of the published cells of one release, each with its interval.
//!
//! Guarantee: a function of `data.csv`, the manifest and public lists, so it costs nothing and reveals nothing more.
//! A derived count of people is a sum of published cells, and so has a quorum; none is a difference.
//! Source: products §12, §13.

mod market;
mod overlap;
mod place;
mod profile;
mod reach;
#[cfg(test)]
mod tests;
mod uplift;
mod usage;

pub use market::on_all_networks;
pub use place::derived_from;
pub use uplift::Baselines;

use publication::dimension::Dimension;
use publication::share_guard::NoisyCount;
use publication::{Manifest, Measure, Metric, Metrics, Ratio, Row, Sheet};

use planning::plan::PrivatePlan;

use super::tables::Tables;

/// Each adds the metrics of the tables that it knows, and nothing for others.
const DERIVATIONS: &[fn(&Source<'_>, &mut Metrics)] =
    &[usage::add, reach::add, overlap::add, profile::of_lists, profile::of_places, place::add];

/// The denominator of reach.
const BASE: &str = "people who visited any listed site";

/// What metrics are computed from.
struct Source<'release> {
    plan: &'release PrivatePlan,
    tables: Tables<'release>,
    manifest: &'release Manifest,
}

/// The metrics of a release of `plan`.
#[must_use]
pub fn metrics(plan: &PrivatePlan, sheet: &Sheet, manifest: &Manifest) -> Metrics {
    let source = Source { plan, tables: Tables { sheet, families: &plan.families }, manifest };
    let mut metrics = Metrics::default();
    let has_lists = sheet.keys.contains(&Dimension::List);
    if plan.view.is_crossed() || has_lists || plan.view.is_of_web() && !sheet.measures.is_empty() {
        metrics.columns = sheet.keys.iter().map(|it| it.name().into()).collect();
    }
    for add in DERIVATIONS {
        add(&source, &mut metrics);
    }
    metrics.columns = metrics.keys().into_iter().map(Into::into).collect();
    metrics
}

impl Source<'_> {
    /// The published sum of a row.
    fn sum(&self, row: &Row, measure: Measure) -> Option<Ratio> {
        let at = self.tables.sheet.measures.iter().position(|it| *it == measure)?;
        row.sums.get(at).copied().flatten().map(Ratio::from)
    }

    /// Whether the table of a row measures a sum.
    fn measures(&self, row: &Row, measure: Measure) -> bool {
        let own = self.plan.marginals().filter(|it| row.level == *it.1.name);
        own.flat_map(|it| &it.1.sums).any(|it| it.measure == measure)
    }

    /// The most people that a hidden cell of a table is taken to have: its threshold and two standard deviations.
    fn hidden_most(&self, level: &str) -> f64 {
        let table = self.manifest.marginals.iter().find(|it| it.name == level);
        table.map_or(f64::MAX, publication::MarginalRecord::hidden_at_most)
    }

    /// The share of some people in a whole that contains them, if the guard of shares allows it; `level` is the part's table.
    fn share_of_people(
        &self,
        level: &str,
        part: Option<Ratio>,
        whole: Option<Ratio>,
    ) -> Option<Ratio> {
        let table = self.manifest.marginals.iter().find(|table| table.name == level);
        let sigma = table.map_or(0.0, |table| table.sigma);
        let is_allowed = NoisyCount::printed(part?, sigma)
            .leaves_floor_of(NoisyCount::printed(whole?, sigma), self.manifest.floor.into());
        share_of_amount(part, whole).filter(|_| is_allowed)
    }

    /// A metric about the cell of a row.
    fn metric(&self, name: &str, row: &Row, value: Option<Ratio>, base: &str) -> Metric {
        let keys = self.tables.sheet.keys.iter().map(|it| it.name());
        let labels = keys.zip(row.labels.iter().map(publication::Word::as_str));
        let labels = labels.filter(|it| it.1 != publication::ALL);
        let is_near_threshold = value.and(row.people).is_some_and(|it| it.near_threshold);
        Metric { is_near_threshold, ..Metric::new(name, &row.level, labels, value, base) }
    }

    /// The published rows of the table by exactly `keys`, each with its labels in that order and its people.
    fn published(&self, keys: &[Dimension]) -> impl Iterator<Item = (Vec<&str>, &Row, Ratio)> {
        self.tables.by(keys).filter_map(|(labels, row)| Some((labels, row, row.people?.into())))
    }
}

/// The quotient of two figures, if both are published.
fn quotient(part: Option<Ratio>, whole: Option<Ratio>) -> Option<Ratio> {
    part?.over(whole?)
}

/// The same where each of the people has one at least: a visit, or its minute.
fn per_person(amount: Option<Ratio>, people: Option<Ratio>) -> Option<Ratio> {
    quotient(amount, people).map(|it| it.at_least(1.0))
}

/// The same of a part of all visits or minutes. People have [`Source::share_of_people`].
fn share_of_amount(part: Option<Ratio>, whole: Option<Ratio>) -> Option<Ratio> {
    quotient(part, whole).map(|it| it.at_most(1.0))
}

/// Gross rating points: visits for every 100 people of the base, which is reach in per cent times frequency.
fn grp(visits: Option<Ratio>, base: Option<Ratio>) -> Option<Ratio> {
    quotient(visits, base).map(|it| it.times(100.0))
}
