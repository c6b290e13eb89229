//! A release in two steps under one charge: the weights of stays and trips are measured, and the plan is counted with them.
//!
//! Each constant moves from its prior as far as the measurement outweighs it: first all of trips and all of stays
//! together, and then each by itself. Proof: ../release.md. Source: products §10.

use std::ops::Range;

use error::Code;
use ledger::Receipt;
use privacy::{ClippedVector, Entropy, Rho};
use publication::{Calibration, Density};

use super::{Released, drawn, no_randomness, not_counted, opened};
use crate::count::thinning::{NORMS, Thinning, UNITS};
use crate::count::weighting::{GROUPS, TRIP_GROUPS};
use crate::count::{Constants, Sealed};
use error::{Error, Result};
use planning::plan::PrivatePlan;
use vault::stay::SPELLS_MAX;

/// How far the constants of a network are expected to lie from the prior, as a share: all together, and each beside that.
const SPREAD: [f64; 2] = [0.18, 0.25];

/// The variance of a loss among people, for each row a day that weights put back.
const SCATTER: f64 = 0.5;

/// Density is told from this many standard deviations of people on; below, its ratios are mostly noise.
const TOLD_FROM: f64 = 20.0;

/// Opens `plan` with its receipt, draws its calibration, and releases what `count` finds with those constants.
///
/// `thinning` was counted on so many loaded `days`. Where `count` has nothing, there is no answer. Guarantee: as
/// [`super::release`]; the calibration is part of the plan's cost.
///
/// # Errors
/// As [`super::release`], or what `count` says; the charge stays in both cases.
pub fn release_calibrated(
    plan: PrivatePlan,
    (thinning, days): (Sealed, usize),
    receipt: Receipt,
    count: impl FnOnce(Constants) -> Result<Option<Sealed>>,
    entropy: &mut dyn Entropy,
) -> Result<Released> {
    let charge = opened(&plan, receipt)?;
    let calibration = measure(&plan, (thinning, days), entropy)?;
    let Some(sealed) = count(Constants::of(&calibration))? else {
        return not_counted(plan, charge);
    };
    let mut released = drawn(plan.after_calibration(), sealed, charge, entropy)?;
    // The manifest has the prices that were paid.
    let tables = released.plan.families.iter_mut().flat_map(|it| &mut it.marginals);
    tables.zip(plan.marginals()).for_each(|(own, paid)| own.sums.clone_from(&paid.1.sums));
    // The people of a published cell are among those who were summed.
    let has_quorum = released.tables.iter().any(|it| !it.cells.is_empty());
    released.calibration = has_quorum.then_some(calibration);
    Ok(released)
}

fn measure(
    plan: &PrivatePlan,
    (sealed, days): (Sealed, usize),
    entropy: &mut dyn Entropy,
) -> Result<Calibration> {
    let fault = || Error::fault(Code::F03, "the counts are not the calibration of the plan");
    let exact = Thinning::of(&sealed.into_counters()).ok_or_else(fault)?;
    let rho = plan.calibration_rho().ok_or_else(fault)?;
    let mut draw = |sums: &[i64], norm: u32, nano: u64| {
        let mechanism = Rho::from_nano(nano).and_then(|it| ClippedVector::new(norm, it));
        let mechanism = mechanism.map_err(|cause| Error::fault_from(Code::F03, cause))?;
        let noisy = mechanism.release(sums, entropy).map_err(no_randomness)?;
        let noisy: Vec<f64> = noisy.into_iter().map(rows).collect();
        Ok::<_, Error>((noisy, mechanism.sigma() / f64::from(UNITS)))
    };
    let of_density = rho.nano() / 4;
    let (losses, noise) = draw(&exact.losses, NORMS[0], rho.nano() - of_density)?;
    let (density, sigma) = draw(&exact.density, NORMS[1], of_density)?;
    let (scale, mut trips) = fitted(&losses, noise, 0..TRIP_GROUPS);
    // A night trip is found by a habit over all days, so what half of the spells lose says little about its constant.
    for night in [0, TRIP_GROUPS / 2] {
        trips[night] = Constants::PRIOR.get(night);
    }
    Ok(Calibration {
        period: plan.period.to_string(),
        days,
        rho: rho.to_string(),
        of_everybody: !plan.filters.iter().any(|it| it.dimension.partitions_people()),
        trips,
        stays: fitted(&losses, noise, TRIP_GROUPS..GROUPS).1,
        density: told(&density, sigma, scale),
    })
}

#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "a released number")]
fn rows(units: i64) -> f64 {
    units as f64 / f64::from(UNITS)
}

/// The common factor on the prior constants of some groups, and their constants.
fn fitted(losses: &[f64], noise: f64, groups: Range<usize>) -> (f64, Vec<f64>) {
    let (lost, put_back) = losses.split_at(GROUPS);
    // The posterior mean of d, where lost = d · put back + error, and d is 0 ± spread.
    let shrunk = |lost: f64, put_back: f64, draws: f64, spread: f64| {
        let put_back = (put_back - noise * draws.sqrt()).max(0.0);
        let variance = draws * noise.powi(2) + SCATTER * put_back;
        lost * put_back / (put_back.powi(2) + variance / spread.powi(2))
    };
    let all = |of: &[f64]| of[groups.clone()].iter().sum::<f64>();
    let draws = groups.clone().map(|_| 1.0).sum();
    let common = shrunk(all(lost), all(put_back), draws, SPREAD[0]);
    let constant = |at: usize| {
        let own = shrunk(lost[at] - common * put_back[at], put_back[at], 1.0, SPREAD[1]);
        Constants::nearest(Constants::PRIOR.get(at) * (1.0 + common + own))
    };
    (1.0 + common, groups.clone().map(constant).collect())
}

/// How well people were seen, if they are enough to tell.
fn told(density: &[f64], sigma: f64, scale: f64) -> Option<Density> {
    let &[people, spells, found, added] = density else { return None };
    let added = (added * scale).max(0.0);
    (people > TOLD_FROM * sigma && found > 0.0).then(|| Density {
        spells: ((spells / people).clamp(0.0, 1.0) * f64::from(SPELLS_MAX) * 10.0).round() / 10.0,
        unseen: (100.0 * added / (found + added)).round() / 100.0,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The constants of trips over their priors, where each group loses so much more than `put_back`.
    fn factors(more: [f64; TRIP_GROUPS], put_back: f64, noise: f64) -> Vec<f64> {
        let mut losses = [put_back; 2 * GROUPS];
        losses.iter_mut().zip(more).for_each(|(lost, more)| *lost *= more);
        let constants = fitted(&losses, noise, 0..TRIP_GROUPS).1.into_iter().enumerate();
        constants.map(|(at, it)| it / Constants::PRIOR.get(at)).collect()
    }

    #[test]
    fn many_people_decide_the_constants_and_few_leave_the_prior() {
        let more = [0.5, 0.5, 0.5, 0.5, 0.5, -0.2, -0.2, 0.0, 0.0, 1.0];
        let of_many = factors(more, 1e6, 200.0);
        assert!(of_many.iter().zip(more).all(|it| (it.0 - 1.0 - it.1).abs() < 0.01), "{of_many:?}");
        assert!(factors(more, 20.0, 200.0).iter().all(|it| (it - 1.0).abs() < 0.01));
        assert!(
            factors([-9.0; TRIP_GROUPS], 1e6, 1.0).iter().all(|it| *it <= 0.0),
            "none below zero"
        );
    }
}
