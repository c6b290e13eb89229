//! A tighter ε for mechanisms whose prices are fixed beforehand, from their privacy-loss distribution.
//!
//! Discrete Gaussian noise is nearly a rounding of narrower continuous noise. So one continuous Gaussian dominates all mechanisms
//! together, and its privacy loss has a closed form. Proof: accounting.md. Source: Peikert 2010, Theorem 3.1; Balle & Wang 2018,
//! Theorem 8; Dong, Roth & Su 2022, Corollary 3.3. Figures for display, never a budget.

use std::f64::consts::FRAC_1_SQRT_2;

use crate::conversion::{sum_delta, value};
use crate::unit::Budget;

/// r²: the variance of the rounding, in units of the lattice.
const ROUNDING: f64 = 2.0;

/// What the rounding, which is not exact, adds to ε, and as a share to δ.
const INEXACT: f64 = 1e-6;

/// Relative margin over the error of `erfc` and of its argument.
const OUTWARD: f64 = 1e-10;

/// No ε is sought above it: e^ε stays a number.
const EPSILON_MAX: f64 = 500.0;

/// Enough to bring two doubles side by side.
const HALVINGS: u32 = 100;

/// An upper bound of ε at `delta` for one release of each of `parts`, the prices of single mechanisms.
///
/// `None` where a part has ρ above 1/8, or where `delta` is not above their Σδ: `conversion::epsilon` may still have a bound then.
#[must_use]
pub fn epsilon(parts: impl IntoIterator<Item = Budget>, delta: f64) -> Option<f64> {
    let (mut rho, mut outright) = (0.0, 0.0);
    for part in parts {
        let kept = 1.0 - 2.0 * ROUNDING * value(part.rho);
        rho += value(part.rho) / Some(kept).filter(|it| *it >= 0.5)?;
        outright += sum_delta(part);
    }
    let mu = libm::sqrt(2.0 * rho * (1.0 + OUTWARD));
    let fits = |epsilon: f64| (outright + gaussian(mu, epsilon)) * (1.0 + INEXACT) <= delta;
    if rho <= 0.0 {
        return (outright < delta).then_some(0.0);
    }
    let (mut low, mut high) = (0.0, Some(EPSILON_MAX).filter(|it| outright < 0.5 && fits(*it))?);
    for _ in 0..HALVINGS {
        let middle = f64::midpoint(low, high);
        if fits(middle) { high = middle } else { low = middle }
    }
    Some(high + INEXACT + 2.0 * outright)
}

/// An upper bound of δ(ε) between N(0, 1) and N(μ, 1).
fn gaussian(mu: f64, epsilon: f64) -> f64 {
    let tail = |at: f64| 0.5 * libm::erfc(at * FRAC_1_SQRT_2);
    let (first, second) = (tail(epsilon / mu - mu / 2.0), tail(epsilon / mu + mu / 2.0));
    // A number too small to be exact is left out, which only raises the bound.
    let second = if second.is_normal() { libm::exp(epsilon) * second } else { 0.0 };
    first * (1.0 + OUTWARD) - second + f64::MIN_POSITIVE
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::conversion;

    fn parts(rhos: &[&str]) -> Vec<Budget> {
        rhos.iter().map(|it| Budget { rho: it.parse().unwrap(), ..Budget::ZERO }).collect()
    }

    /// Figures of tests/peers/accounting.py: dp-accounting's distribution of the discrete noise, rounded down and up, and OpenDP's conversion.
    #[test]
    fn the_bound_lies_just_above_the_distribution_and_below_the_conversion() {
        for (rhos, [below, above, opendp]) in [
            (&["0.0005"][..], [0.161_647, 0.161_648, 0.171_170]),
            (
                &["0.0075", "0.0025", "0.0035", "0.0015", "0.001"][..],
                [0.982_192, 0.982_230, 1.035_243],
            ),
            (
                &[
                    "0.0075", "0.0057", "0.0053", "0.0023", "0.0023", "0.0023", "0.0023", "0.0008",
                    "0.0008", "0.0008", "0.0008", "0.0008",
                ][..],
                [1.406_097, 1.406_162, 1.480_704],
            ),
        ] {
            let found = epsilon(parts(rhos), 1e-9).unwrap();
            let whole = parts(rhos).into_iter().fold(Budget::ZERO, Budget::saturating_add);
            let converted = conversion::epsilon(whole, 1e-9).unwrap();
            assert!(below <= found && found < 1.03 * above, "{rhos:?}: {found}");
            assert!(
                found < converted && (converted / opendp - 1.0).abs() < 1e-5,
                "{rhos:?}: {converted}"
            );
        }
    }

    #[test]
    fn there_is_no_bound_for_a_dear_part_or_a_delta_that_is_spent() {
        assert_eq!(epsilon(parts(&["0.2"]), 1e-9), None);
        let spent = Budget { delta: "1e-9".parse().unwrap(), ..parts(&["0.001"])[0] };
        assert_eq!(epsilon([spent], 1e-9), None);
        assert_eq!(epsilon([], 1e-9), Some(0.0));
    }
}
