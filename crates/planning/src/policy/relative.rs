//! Weights that make the noise of a large cell a fixed share of its last released value, so that small cells need less.
//!
//! A function of the policy, public lists and published figures. Source: privacy model §14.

use std::collections::BTreeMap;

use privacy::{CellLimit, RelativeWeight};
use publication::Publication;
use publication::pools::{ReleasePools, is_pool};
use support::float;

use super::margins::whole;
use crate::plan::{Family, Marginal, PrivatePlan};

/// σ of a large cell is 1.5 % of its people: ±3 %, and somewhat more for its sums.
const NOISE_SHARE: f64 = 0.015;

/// Where small pairs are pooled, 3 %: what the pools save makes more pairs single.
const NOISE_SHARE_OF_POOLED: f64 = 0.03;

/// Weights are a fourth root of two apart, since each has a gate of its own; the least is 1/64.
const STEPS: u8 = 24;

/// The weight of each cell of a table whose L is expected to be `limit`; none if all are full. A hidden cell has a full one.
pub(super) fn weights(
    plan: &PrivatePlan,
    (family, table): (&Family, &Marginal),
    limit: CellLimit,
    earlier: &Publication,
) -> Vec<RelativeWeight> {
    let sigma = (1e9 * f64::from(limit.cells()) / (2.0 * float(table.rho.nano()))).sqrt();
    let dimensions = PrivatePlan::dimensions(family, table);
    let lists: Vec<BTreeMap<&str, usize>> = dimensions
        .iter()
        .map(|it| plan.codes.list(*it).labels().iter().map(String::as_str).zip(0..).collect())
        .collect();
    let of_step = |step: u8| {
        let alpha = f64::from(RelativeWeight::FULL.alpha()) * libm::exp2(-f64::from(step) / 4.0);
        RelativeWeight::new(u16::try_from(whole(alpha)).ok()?).ok()
    };
    let of_size = |people: i64, noise_share: f64| {
        let steps = 4.0 * libm::log2(noise_share * float(people) / sigma);
        of_step((1..=STEPS).take_while(|it| f64::from(*it) <= steps).last()?)
    };
    let published = earlier
        .sheet
        .level(&table.name, &dimensions)
        .filter_map(|(labels, row)| Some((labels, row.people?.value)));
    if let Some(pools) = plan.pools_of(table) {
        // A pool that was chosen anew may have its old name and fewer members.
        let before = ReleasePools::read(&earlier.path, &earlier.manifest).unwrap_or_default();
        let are_same = before.tables.get(&table.name) == Some(pools);
        let known: BTreeMap<Vec<&str>, i64> =
            published.filter(|(labels, _)| are_same || !is_pool(labels[1])).collect();
        let weight = |cell: u64| {
            let labels = plan.pooled_labels(family, pools, cell);
            let people = known.get(&labels.iter().map(String::as_str).collect::<Vec<_>>());
            people
                .and_then(|people| of_size(*people, NOISE_SHARE_OF_POOLED))
                .unwrap_or(RelativeWeight::FULL)
        };
        return (0..plan.cells(family, table)).map(weight).collect();
    }
    let lighter = published.filter_map(|(labels, people)| {
        let weight = of_size(people, NOISE_SHARE)?;
        let mut places = lists.iter().zip(labels);
        let cell =
            places.try_fold(0, |cell, (list, label)| Some(cell * list.len() + list.get(label)?))?;
        Some((cell, weight))
    });
    let mut all = Vec::new();
    for (cell, weight) in lighter {
        all.resize(lists.iter().map(BTreeMap::len).product(), RelativeWeight::FULL);
        all[cell] = weight;
    }
    all
}
