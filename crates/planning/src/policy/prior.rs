//! Weights for the cells of a question from a release: a large cell bears more noise, so that small ones need less.
//!
//! The expected people of a cell are those that a release has for its sites or places, times the population's share of its other
//! columns. Reads published numbers and public lists. Source: privacy model §14.

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use privacy::RelativeWeight;
use publication::dimension::Dimension;
use publication::{ALL, OTHER, Publication};

use super::Expected;
use super::margins::{Margins, whole};
use crate::plan::{Family, Marginal, PrivatePlan};

/// No cell has more than three times the noise of a small one: lighter weights would save a ninth of a person's norm at most.
pub const NOISE_MOST: u16 = 3;

/// Any number of people: shares of the population are the same.
pub const ANY_SIZE: u32 = 1_000_000;

/// The one table of a question whose cells a release can weight: people are clipped in it, and each condition on rows
/// names its cells.
#[must_use]
pub fn table(plan: &PrivatePlan) -> Option<(&Family, &Marginal)> {
    let mut tables = plan.marginals();
    let (Some((family, table)), None) = (tables.next(), tables.next()) else { return None };
    let is_known = |it: Dimension| it.partitions_people() || family.rows.contains(&it);
    let is_whole =
        plan.selection().is_empty() && plan.filters.iter().all(|it| is_known(it.dimension));
    (table.weights.is_some() && family.is_on_rows(table) && is_whole).then_some((family, table))
}

/// The plan with weights from `release`; `None` where that has no table by the same rows.
#[must_use]
pub fn weighed(
    plan: &PrivatePlan,
    release: &Publication,
    population: &Expected<'_>,
) -> Option<PrivatePlan> {
    let (family, table) = table(plan)?;
    let known = published(release, &family.rows);
    if known.is_empty() {
        return None;
    }
    // The measured L is often above the supposed one. No cell below twice its threshold gets more noise, so that none is lost.
    let ordinary = NonZeroU64::new(2 * plan.mechanism(family, table).ok()?.ordinary().threshold)?;
    let least = RelativeWeight::new(RelativeWeight::FULL.alpha().div_ceil(NOISE_MOST)).ok()?;
    let (margins, shares) = (Margins::of(&known), shares(plan, table, population));
    let (mut by_people, mut cells) = (BTreeMap::new(), Vec::new());
    for row in 0..plan.cells_of(&family.rows) {
        let labels = plan.labels(&family.rows, row);
        let people = known.get(&labels).copied().unwrap_or_else(|| margins.people(&labels));
        for share in &shares {
            // In steps of a tenth of that: few different weights, each with a gate of its own.
            let step = ordinary.get().div_ceil(10);
            let people = (u64::from(whole(f64::from(people) * share)) / step * step)
                .min(30 * ordinary.get());
            cells.push(
                *by_people
                    .entry(people)
                    .or_insert_with(|| RelativeWeight::of_prior(people, ordinary).max(least)),
            );
        }
    }
    let mut own = plan.clone();
    let family = own.families.first_mut()?;
    family.quality.as_mut()?.weighed_by = Some(release.manifest.id.clone());
    family.marginals.first_mut()?.weights.as_mut()?.cells = cells.into();
    Some(own)
}

/// The most people that a release has for each combination of `rows`, in tables that group by no attribute of people.
fn published<'sheet>(
    release: &'sheet Publication,
    rows: &[Dimension],
) -> BTreeMap<Vec<&'sheet str>, u32> {
    let (keys, mut known) = (&release.sheet.keys, BTreeMap::<Vec<&str>, u32>::new());
    for row in &release.sheet.rows {
        let labels = || keys.iter().zip(&row.labels).map(|it| (it.0, it.1.as_str()));
        let own = |of: &Dimension| {
            labels().find(|it| it.0 == of && ![ALL, OTHER].contains(&it.1)).map(|it| it.1)
        };
        let is_of_all = labels().all(|it| !it.0.partitions_people() || it.1 == ALL);
        let people = row.people.filter(|_| is_of_all).and_then(|it| u32::try_from(it.value).ok());
        if let Some((people, labels)) = people.zip(rows.iter().map(own).collect::<Option<Vec<_>>>())
        {
            let most = known.entry(labels).or_default();
            *most = people.max(*most);
        }
    }
    known
}

/// The population's share of each group of people of a table, within the conditions; 0 if no census has it.
fn shares(plan: &PrivatePlan, table: &Marginal, population: &Expected<'_>) -> Vec<f64> {
    let share = |by: &[Dimension], labels: &[&str]| {
        population.people(by, labels).unwrap_or_default() / f64::from(ANY_SIZE)
    };
    let is_grouped =
        |of: Dimension| table.by.iter().any(|it| *it == of || it.is_home() && of.is_home());
    let conditions = plan
        .filters
        .iter()
        .filter(|it| it.dimension.partitions_people() && !is_grouped(it.dimension));
    let chosen: f64 = conditions
        .map(|it| it.bins.iter().map(|bin| share(&[it.dimension], &[bin])).sum::<f64>())
        .product();
    (0..plan.cells_of(&table.by))
        .map(|it| chosen * share(&table.by, &plan.labels(&table.by, it)))
        .collect()
}
