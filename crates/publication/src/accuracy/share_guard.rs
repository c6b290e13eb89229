//! The one guard of shares: a share is printed only if the floor's people remain outside it, beyond what noise explains.
//!
//! Releases, their metrics, estimates and the rows of a statement all ask it. It reads released numbers alone, and so costs
//! nothing. `privacy/src/derived.md` proves the margin. Source: privacy model §4 (derived-count guard).
//!
//! Example: 23,500 of 24,000 people use a site, and each number has noise of σ = 100. Their difference has σ = 141, and
//! noise exceeds 6.44 σ = 910 once in 10⁹ times. So the rest of 500 may be nobody, and 97.9 % is not printed.

use crate::language::estimate::Ratio;

/// √(2·ln 10⁹), rounded up: noise exceeds so many standard deviations with probability 10⁻⁹ at most.
const MARGIN_IN_SIGMAS: f64 = 6.437_898_1;

/// How far a 95 % interval reaches to each side.
const INTERVAL_IN_SIGMAS: f64 = 1.96;

/// Above this share, a part is taken with all that clipping may have removed. That allowance is a worst case of several
/// hundred very active people, which would withhold most shares of small groups; and a lower share says little of each member.
const LARGE_SHARE: f64 = 0.75;

/// A released number of people.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct NoisyCount {
    /// The number.
    pub people: f64,
    /// That of its noise.
    pub variance: f64,
    /// By how much it may be too low for other reasons, such as clipping.
    pub shortfall: f64,
}

impl NoisyCount {
    /// A number whose only error is noise.
    #[must_use]
    pub const fn new(people: f64, variance: f64) -> Self {
        Self { people, variance, shortfall: 0.0 }
    }

    /// A printed figure of a table whose noise is `sigma`.
    ///
    /// A large or rescaled cell has more noise than its table states, which the shorter side of its interval shows. What the
    /// upper side has beyond that allows for clipping.
    #[must_use]
    pub fn printed(Ratio { value, lo, hi }: Ratio, sigma: f64) -> Self {
        let shorter_side = (value - lo).min(hi - value);
        Self {
            people: value,
            variance: sigma.max(shorter_side / INTERVAL_IN_SIGMAS).powi(2),
            shortfall: hi - value - shorter_side,
        }
    }

    /// The people that `whole` surely has besides those of this part; negative if it may have none.
    #[must_use]
    pub fn sure_rest_of(self, whole: Self) -> f64 {
        let margin = MARGIN_IN_SIGMAS * (self.variance + whole.variance).sqrt();
        let is_large = self.people > LARGE_SHARE * whole.people;
        whole.people - self.people - margin - if is_large { self.shortfall } else { 0.0 }
    }

    /// Whether its share of `whole` may be printed.
    #[must_use]
    pub fn leaves_floor_of(self, whole: Self, floor: f64) -> bool {
        self.sure_rest_of(whole) >= floor
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_needs_the_floor_the_margin_and_what_clipping_may_have_taken() {
        let whole = NoisyCount::new(24_000.0, 100.0 * 100.0);
        let is_printed = |value: f64, clipped: f64| {
            let part = Ratio { value, lo: value - 196.0, hi: value + 196.0 + clipped };
            NoisyCount::printed(part, 10.0).leaves_floor_of(whole, 50.0)
        };
        // √(2 · ln 10⁹ · 2 · 100²) = 910.5, so the rest must be 961.
        assert!(is_printed(23_039.0, 0.0) && !is_printed(23_040.0, 0.0));
        assert!(is_printed(22_739.0, 300.0) && !is_printed(22_740.0, 300.0));
        assert!(is_printed(18_000.0, 6_000.0) && !is_printed(18_001.0, 6_000.0));
    }
}
