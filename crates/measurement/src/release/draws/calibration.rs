//! A release in several steps under one charge: the model of stays learns from the network, and the plan is counted with it.
//!
//! Each round of learning is counted with what the rounds before it have released. Its aggregates divide the price of the
//! calibration among them. Proof: ../../release.md. Source: products §10.

use std::sync::Arc;

use error::{Code, Error, Result};
use ledger::Receipt;
use planning::plan::PrivatePlan;
use privacy::{ClippedVector, Entropy, Rho};
use publication::{Calibration, Density};
use stays::Learned;
use stays::learning::{Aggregate, NoisySum, Round};

use crate::count::learning::{self, NORM};
use crate::count::{Constants, Sealed, Stage};
use crate::release::{Released, drawn, no_randomness, not_counted, opened};

/// Opens `plan` with its receipt, lets the model learn, and releases the cells that `count` then finds. Also returns the
/// stage that they were counted with.
///
/// `first` is the count of [`Stage::first_round`] on so many loaded `days`. Where `count` has nothing, there is no answer.
/// Guarantee: as [`crate::release::release`]; the learning is part of the plan's cost.
///
/// # Errors
/// As [`crate::release::release`], or what `count` says; the charge stays in both cases.
#[doc(hidden)]
pub fn release_after_learning(
    plan: PrivatePlan,
    (first, days): (Sealed, usize),
    receipt: Receipt,
    mut count: impl FnMut(Stage) -> Result<Option<Sealed>>,
    entropy: &mut dyn Entropy,
) -> Result<(Released, Stage)> {
    let charge = opened(&plan, receipt)?;
    let rho = plan.calibration_rho().ok_or_else(not_of_plan)?;
    let (mut learned, mut sealed) = (Learned::default(), first);
    for (position, round) in Round::ALL.into_iter().enumerate() {
        let sums = learning::sums(round, &sealed.into_counters()).ok_or_else(not_of_plan)?;
        for (aggregate, exact) in round.aggregates().iter().zip(sums) {
            if let Some(noisy) = with_noise(&exact, price_of(*aggregate, rho), entropy)? {
                learned.update(*aggregate, &noisy, plan.floor.people());
            }
        }
        let round = Round::ALL.get(position + 1).copied();
        let Some(next) = count(Stage { learned: Arc::new(learned.clone()), round })? else {
            return Ok((not_counted(plan, charge)?, Stage::default()));
        };
        sealed = next;
    }
    let mut released = drawn(plan.after_calibration(), sealed, charge, entropy)?;
    // The manifest has the prices that were paid.
    let tables = released.plan.families.iter_mut().flat_map(|it| &mut it.marginals);
    tables.zip(plan.marginals()).for_each(|(own, paid)| own.sums.clone_from(&paid.1.sums));
    // The people of a published cell are among those who were summed. Without one, nothing is said of them.
    if released.tables.iter().all(|table| table.cells.is_empty()) {
        return Ok((released, Stage::default()));
    }
    released.calibration = Some(summary(&plan, &learned, (rho, days)));
    Ok((released, Stage { learned: Arc::new(learned), round: None }))
}

/// Releases what `count` finds with the prior of the model, which cannot learn in one further count. Nothing is drawn
/// of the first.
///
/// # Errors
/// As [`crate::release::release`], or what `count` says; the charge stays in both cases.
pub fn release_calibrated(
    plan: PrivatePlan,
    _first: (Sealed, usize),
    receipt: Receipt,
    count: impl FnOnce(Constants) -> Result<Option<Sealed>>,
    entropy: &mut dyn Entropy,
) -> Result<Released> {
    let charge = opened(&plan, receipt)?;
    match count(Constants::PRIOR)? {
        Some(sealed) => drawn(plan, sealed, charge, entropy),
        None => not_counted(plan, charge),
    }
}

/// The billionths of ρ that an aggregate gets of a calibration's price.
fn price_of(aggregate: Aggregate, rho: Rho) -> u64 {
    rho.nano() / 100 * aggregate.percent()
}

/// An exact sum with the noise that a price buys; none if that is nothing.
fn with_noise(exact: &[i64], nano: u64, entropy: &mut dyn Entropy) -> Result<Option<NoisySum>> {
    let Ok(mechanism) = Rho::from_nano(nano).and_then(|rho| ClippedVector::new(NORM, rho)) else {
        return Ok(None);
    };
    let noisy = mechanism.release(exact, entropy).map_err(no_randomness)?;
    #[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "released numbers")]
    let values = noisy.into_iter().map(|units| in_norms(units as f64)).collect();
    Ok(Some(NoisySum { values, sigma: in_norms(mechanism.sigma()) }))
}

#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "a released number")]
fn in_norms(units: f64) -> f32 {
    (units / f64::from(NORM)) as f32
}

/// What a manifest says of a calibration.
fn summary(plan: &PrivatePlan, learned: &Learned, (rho, days): (Rho, usize)) -> Calibration {
    let rounded = |value: f32, parts: f64| (f64::from(value) * parts).round() / parts;
    Calibration {
        period: plan.period.to_string(),
        days,
        rho: rho.to_string(),
        of_everybody: !plan.filters.iter().any(|it| it.dimension.partitions_people()),
        trips: vec![rounded(learned.unseen_scale.trips, 100.0)],
        stays: vec![rounded(learned.unseen_scale.visits, 100.0)],
        density: learned.share_of_trips_unseen().map(|unseen| Density {
            spells: rounded(learned.half_hours_by_day(), 10.0),
            unseen: rounded(unseen, 100.0),
        }),
    }
}

fn not_of_plan() -> Error {
    Error::fault(Code::F03, "the counts are not the calibration of the plan")
}

#[cfg(test)]
mod tests {
    use privacy::SeededEntropy;

    use super::*;

    #[test]
    fn all_aggregates_together_cost_no_more_than_the_calibration() {
        for nano in [4, 99, 100, 12_345, 5_000_000] {
            let rho = Rho::from_nano(nano).unwrap();
            let aggregates = Round::ALL.iter().flat_map(|round| round.aggregates());
            let spent: u64 = aggregates.map(|aggregate| price_of(*aggregate, rho)).sum();
            assert_eq!(spent, nano - nano % 100);
        }
    }

    #[test]
    fn a_sum_has_the_noise_of_its_price_and_none_is_released_for_nothing() {
        let mut entropy = SeededEntropy::new(3);
        // ρ = 0.005 buys a variance of 1 / 2ρ = 100 norms².
        let noisy = with_noise(&[7 * 4_096; 2_000], 5_000_000, &mut entropy).unwrap().unwrap();
        let variance = noisy.values.iter().map(|value| (value - 7.0).powi(2)).sum::<f32>() / 2e3;
        assert!(
            (90.0..110.0).contains(&variance) && (noisy.sigma - 10.0).abs() < 0.01,
            "{variance}"
        );
        assert!(with_noise(&[7], 0, &mut entropy).unwrap().is_none());
    }
}
