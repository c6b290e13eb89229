//! How sure a measured share is.
//!
//! Source: Clopper & Pearson 1934, by the beta distribution: the lower limit p solves
//! I_p(x, n − x + 1) = α, the upper one I_p(x + 1, n − x) = 1 − α.

use serde::Serialize;
use statrs::function::beta::beta_reg;
use statrs::function::gamma::gamma_lr;

use crate::guarantee::quantile;

/// 0.1 %: how often the truth lies below the lower limit, and how often above the upper one.
pub const TAIL: f64 = 0.001;

/// Enough to bring two doubles side by side.
const HALVINGS: u32 = 60;

/// A measured share with its two limits, each one-sided at 99.9 %.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Interval {
    /// What was measured, 0 to 1.
    pub value: f64,
    /// The truth is below this with a probability of [`TAIL`] at most.
    pub low: f64,
    /// The truth is above this with a probability of [`TAIL`] at most.
    pub high: f64,
}

impl Interval {
    /// The share of `hits` in `of` independent tries; anything is possible after none.
    ///
    /// A fraction of a hit is allowed: an average over pairings has one.
    #[must_use]
    pub fn of_share(hits: f64, of: f64) -> Self {
        Self::with_tail(hits, of, TAIL)
    }

    /// The same with limits that are each wrong with a probability of `tail` at most.
    pub(crate) fn with_tail(hits: f64, of: f64, tail: f64) -> Self {
        if of <= 0.0 {
            return Self { value: 0.5, low: 0.0, high: 1.0 };
        }
        let low = if hits > 0.0 { solve(hits, of - hits + 1.0, tail) } else { 0.0 };
        let high = if hits < of { solve(hits + 1.0, of - hits, 1.0 - tail) } else { 1.0 };
        Self { value: hits / of, low, high }
    }

    /// How many of some tries have a property.
    pub(crate) fn of_tries(tries: impl IntoIterator<Item = bool>) -> Self {
        let count = |(hits, of): (f64, f64), hit: bool| (hits + f64::from(u8::from(hit)), of + 1.0);
        let (hits, of) = tries.into_iter().fold((0.0, 0.0), count);
        Self::of_share(hits, of)
    }

    /// One share minus another, each as hits and tries; each takes half of the risk.
    pub(crate) fn of_difference(one: [f64; 2], other: [f64; 2]) -> Self {
        let [one, other] = [one, other].map(|[hits, of]| Self::with_tail(hits, of, TAIL / 2.0));
        let (low, high) = (one.low - other.high, one.high - other.low);
        Self { value: one.value - other.value, low, high }
    }

    /// The score interval of a share, with its centre as the value, as residual risks are usually computed.
    ///
    /// Source: Wilson 1927; Giomi et al. 2023.
    pub(crate) fn wilson(hits: f64, of: f64, tail: f64) -> Self {
        let square = quantile(tail).powi(2);
        let value = (hits + square / 2.0) / (of + square);
        let half = (square * (hits * (of - hits) / of + square / 4.0)).sqrt() / (of + square);
        Self { value, low: value - half, high: value + half }
    }

    /// What is left of this share beyond `control`, what is reached where there is nothing to find: (a − c) / (1 − c).
    ///
    /// Source: Giomi et al. 2023, §4.1 (residual risk, its error by propagation).
    #[must_use]
    pub fn above(self, control: Self) -> Self {
        let rest = 1.0 - control.value;
        let value = (self.value - control.value) / rest;
        let by_control = (1.0 - self.value) / (rest * rest);
        let low =
            ((self.value - self.low) / rest).hypot((control.high - control.value) * by_control);
        let high =
            ((self.high - self.value) / rest).hypot((control.value - control.low) * by_control);
        Self { value, low: (value - low).max(-1.0), high: (value + high).min(1.0) }
    }

    /// Whether `value` may be the truth.
    #[must_use]
    pub fn holds(&self, value: f64) -> bool {
        (self.low..=self.high).contains(&value)
    }
}

/// The value below which this share of the χ² distribution lies.
pub(crate) fn chi_squared(freedom: f64, share: f64) -> f64 {
    let (mut low, mut high) = (0.0, 10.0 * freedom + 100.0);
    for _ in 0..60 {
        let middle = f64::midpoint(low, high);
        if gamma_lr(freedom / 2.0, middle / 2.0) < share { low = middle } else { high = middle }
    }
    high
}

/// The p with I_p(a, b) = `wanted`.
fn solve(a: f64, b: f64, wanted: f64) -> f64 {
    let (mut low, mut high) = (0.0, 1.0);
    for _ in 0..HALVINGS {
        let middle = f64::midpoint(low, high);
        if beta_reg(a, b, middle) < wanted { low = middle } else { high = middle }
    }
    f64::midpoint(low, high)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(hits: f64, of: f64, low: f64, high: f64) {
        let found = Interval::of_share(hits, of);
        assert!((found.low - low).abs() < 1e-9 && (found.high - high).abs() < 1e-9, "{found:?}");
    }

    #[test]
    fn a_share_beyond_control_is_as_uncertain_as_both() {
        let about =
            |value: f64, half: f64| Interval { value, low: value - half, high: value + half };
        let found = about(0.9, 0.0).above(about(0.8, 0.0));
        assert!((found.value - 0.5).abs() < 1e-9, "{found:?}");
        let found = about(0.9, 0.02).above(about(0.85, 0.02));
        assert!((found.value - 0.333).abs() < 0.001, "{found:?}");
        assert!((found.high - found.value - 0.16).abs() < 0.001, "{found:?}");
    }

    /// The cases of Anonymeter's own tests, at 95 %.
    #[test]
    fn wilson_intervals_are_those_of_another_implementation() {
        for (of, hits, value, half, digit) in [
            (1_000.0, 850.0, 0.849, 0.022, 5e-4),
            (1_000.0, 0.0, 0.002, 0.002, 5e-4),
            (100.0, 23.0, 0.239_99, 0.081_56, 5e-6),
        ] {
            let found = Interval::wilson(hits, of, 0.025);
            assert!((found.value - value).abs() < digit, "{found:?}");
            assert!((found.high - found.value - half).abs() < digit, "{found:?}");
        }
    }

    #[test]
    fn the_quantiles_are_those_of_the_tables() {
        // NIST/SEMATECH e-Handbook, section 1.3.6.7.4.
        for (freedom, share, expected) in [(10.0, 0.001, 1.479), (100.0, 0.999, 149.449)] {
            assert!((chi_squared(freedom, share) - expected).abs() < 0.001);
        }
    }

    #[test]
    fn limits_are_those_of_the_binomial_distribution() {
        // P[Bin(n, p) = n] = pⁿ and P[Bin(n, p) = 0] = (1 − p)ⁿ.
        check(10.0, 10.0, TAIL.powf(0.1), 1.0);
        check(0.0, 10.0, 0.0, 1.0 - TAIL.powf(0.1));
        // P[Bin(2, p) ≥ 1] = 1 − (1 − p)² and P[Bin(2, p) ≤ 1] = 1 − p².
        check(1.0, 2.0, 1.0 - (1.0 - TAIL).sqrt(), (1.0 - TAIL).sqrt());
        check(0.0, 0.0, 0.0, 1.0);
    }
}
