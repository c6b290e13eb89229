//! What noise alone guarantees against any subtraction, whichever cells are published and however their people overlap.
//!
//! Proof: subtraction.md. Source: privacy model §6. A figure for display, never a budget.

use crate::unit::Budget;

/// 10⁸: an estimate of a group is taken to lie between nobody and so many people.
const PEOPLE_MAX: f64 = 1e8;

/// The least standard error, in people, of an unbiased estimate of any group from all that was published for `spent`.
///
/// Zero where nothing was spent, since nothing is then estimated.
#[must_use]
#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "display only")]
pub fn least_standard_error(spent: Budget) -> f64 {
    let (rho, delta) = (spent.rho.nano() as f64 / 1e9, spent.delta.atto() as f64 / 1e18);
    let bound = (1.0 - delta * PEOPLE_MAX).max(0.0) * ((1.0 - delta) / (2.0 * rho).exp_m1()).sqrt();
    if bound.is_finite() { bound } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{CellLimit, Floor, Quorum, SeededEntropy};

    fn cost(rho: &str, delta: &str) -> Budget {
        Budget { rho: rho.parse().unwrap(), delta: delta.parse().unwrap() }
    }

    #[test]
    fn the_default_cap_leaves_three_people() {
        assert!((least_standard_error(cost("0.05", "1e-10")) - 3.0527).abs() < 1e-4);
        assert!(least_standard_error(Budget::ZERO) <= 0.0);
    }

    /// The best case for a reader: all of the price is spent on the one group.
    #[test]
    fn one_count_is_a_little_noisier_than_the_bound_and_would_not_be_for_twice_the_price() {
        let error = |rho: &str| {
            let Budget { rho, delta } = cost(rho, "1e-12");
            let quorum = Quorum::new(Floor::QUORUM, CellLimit::ONE, rho, delta).unwrap();
            let mut entropy = SeededEntropy::new(5);
            let mut miss =
                || quorum.release(900, &mut entropy).unwrap().unwrap().people().abs_diff(900);
            let squares: u64 = (0..20_000).map(|_| miss().pow(2)).sum();
            (f64::from(u32::try_from(squares).unwrap()) / 20_000.0).sqrt()
        };
        let bound = least_standard_error(cost("0.05", "1e-12"));
        assert!((bound..1.05 * bound).contains(&error("0.05")) && error("0.1") < bound);
    }
}
