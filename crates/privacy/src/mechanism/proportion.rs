//! The proportion of people, or of their rows, that has something and that lacks it.
//!
//! (1) Each person adds to what is left, to what is lost, or to both: at most K_c·2^20 together. (2) Each sum gets
//! N_Z(0, K_c²·4^20/2ρ), once the gate of the total has opened. (3) G/(B + G) is released if both sums cover many
//! people.
//! Guarantee: ρ-zCDP, no further δ. Integers only, except for display. Proof: proportion.md. Source:
//! privacy model §2, §4; products §5.

use num_bigint::{BigInt, BigUint};

use super::quorum::Shown;
use crate::clip::{CellWeight, LATTICE_BITS};
use crate::derived;
use crate::noise::{DiscreteGaussian, Entropy, EntropyFailed, Variance};
use crate::unit::{CellLimit, OutOfRange, Rho};

/// The measurement of one proportion.
#[derive(Clone, Copy, Debug)]
pub struct Proportion {
    cap: CellLimit,
    noise: DiscreteGaussian,
}

/// The two exact sums over everybody, in units of 2^−20 rows or people. No `Debug` or serialisation.
#[derive(Clone, Copy, Default)]
pub struct PartSums {
    left: u64,
    lost: u64,
}

/// The two sums as they were measured: public.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoisyParts {
    /// B and G; nothing where the total of people is silent, or B is not positive.
    measured: Option<(BigUint, BigUint)>,
    variance: Variance,
    cap: CellLimit,
}

/// A share with its 95 % interval, 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ShareLost {
    /// G/(B + G).
    pub value: f64,
    /// Its lower end.
    pub low: f64,
    /// Its upper end.
    pub high: f64,
}

impl PartSums {
    /// Adds what one person adds who has `left` of `rows` rows left: all rows, or the same share of
    /// K_c = `cap` of them.
    ///
    /// Guarantee: neither is negative, and together they are at most K_c·2^20.
    #[inline]
    pub fn add_rows(&mut self, cap: CellLimit, left: u64, rows: u64) {
        let all = rows.min(cap.cells().into()) << LATTICE_BITS;
        let part = u128::from(all) * u128::from(left.min(rows)) / u128::from(rows.max(1));
        let left = u64::try_from(part).unwrap_or(all);
        self.merge(Self { left, lost: all - left });
    }

    /// Adds one person to what is left, or to what is lost.
    #[inline]
    pub fn count(&mut self, is_left: bool) {
        self.add_rows(CellLimit::ONE, u64::from(is_left), 1);
    }

    /// The sums of different people together.
    #[inline]
    pub fn merge(&mut self, other: Self) {
        self.left = self.left.saturating_add(other.left);
        self.lost = self.lost.saturating_add(other.lost);
    }

    /// (B, G) as counters that are sent from one thread to another.
    #[must_use]
    pub const fn parts(self) -> [u64; 2] {
        [self.left, self.lost]
    }

    /// The sums that [`Self::parts`] were taken from.
    #[must_use]
    pub const fn of_parts([left, lost]: [u64; 2]) -> Self {
        Self { left, lost }
    }
}

impl Proportion {
    /// The measurement that counts at most K_c = `cap` rows a person, for `rho`.
    ///
    /// # Errors
    /// [`OutOfRange`] when ρ is zero.
    pub fn new(cap: CellLimit, rho: Rho) -> Result<Self, OutOfRange> {
        // Weight one: the pair of sums of one person is at most K_c·2^20 long.
        let whole = CellWeight::full(CellLimit::ONE);
        let variance = Variance::of_clipped(u64::from(cap.cells()), whole, rho, LATTICE_BITS)?;
        Ok(Self { cap, noise: DiscreteGaussian::new(variance) })
    }

    /// Draws both sums, given the total of the same people; nothing is released if that total is hidden.
    ///
    /// # Errors
    /// [`EntropyFailed`] when there is no randomness; nothing is released then.
    pub fn release(
        &self,
        total: Option<&Shown>,
        sums: PartSums,
        entropy: &mut dyn Entropy,
    ) -> Result<NoisyParts, EntropyFailed> {
        let mut noisy = |sum: u64| -> Result<BigInt, EntropyFailed> {
            Ok(BigInt::from(sum) + self.noise.sample_for(sum.into(), entropy)?)
        };
        let measured = if total.is_some() {
            let (left, lost) = (noisy(sums.left)?, noisy(sums.lost)?);
            let lost = lost.max(BigInt::ZERO).magnitude().clone();
            left.to_biguint().filter(|it| *it > BigUint::ZERO).map(|left| (left, lost))
        } else {
            None
        };
        Ok(NoisyParts { measured, variance: self.noise.variance(), cap: self.cap })
    }
}

impl Proportion {
    /// Draws the people of groups of which each person is in one at most, given their total. The price is the same.
    ///
    /// # Errors
    /// [`EntropyFailed`] when there is no randomness; nothing is released then.
    #[doc(hidden)]
    pub fn release_groups(
        &self,
        _total: &Shown,
        people: &[u32],
        entropy: &mut dyn Entropy,
    ) -> Result<NoisyGroups, EntropyFailed> {
        let one = f64::from(1_u32 << LATTICE_BITS);
        let noisy = people.iter().map(|people| {
            let units = u64::from(*people) << LATTICE_BITS;
            let noisy = BigInt::from(units) + self.noise.sample_for(units.into(), entropy)?;
            Ok(num_traits::ToPrimitive::to_f64(&noisy).unwrap_or_default() / one)
        });
        let variance = self.noise.variance();
        Ok(NoisyGroups {
            people: noisy.collect::<Result<_, _>>()?,
            sigma: variance.to_f64().sqrt() / one,
            variance,
        })
    }
}

/// The people of some groups as they were measured. Only a [`Self::part`] of them may be printed.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct NoisyGroups {
    /// Of each group; noise may make it negative.
    pub people: Vec<f64>,
    /// The standard deviation of each.
    pub sigma: f64,
    variance: Variance,
}

impl NoisyGroups {
    /// So many of `all` people, where they are the sum of so many `groups`. Its share is told of many alone, as any other.
    #[must_use]
    pub fn part(&self, people: f64, groups: u32, all: f64) -> Option<NoisyParts> {
        let units = |people: f64| {
            <BigUint as num_traits::FromPrimitive>::from_f64(
                people * f64::from(1_u32 << LATTICE_BITS),
            )
        };
        let each = self.variance.numerator().div_ceil(self.variance.denominator());
        let variance = Variance::new(each.checked_mul(groups.into())?, 1).ok()?;
        let measured = units(all - people).zip(units(people));
        Some(NoisyParts { measured, variance, cap: CellLimit::ONE })
    }
}

impl NoisyParts {
    /// The share of people, or of their rows, that is lost; `None` unless each side is shared by so many that nobody
    /// holds more than a fiftieth of it, but for a chance of 10⁻⁹ each (privacy model §4).
    #[must_use]
    pub fn share_lost(&self) -> Option<ShareLost> {
        let (left, lost) = self.measured.as_ref()?;
        let one = BigUint::from(self.cap.cells()) << LATTICE_BITS;
        let is_of_many = |sum| derived::sum_is_of_many(sum, one.clone(), self.variance);
        if !is_of_many(left) || !is_of_many(lost) {
            return None;
        }
        // G/B has the standard error σ√(B² + G²)/B², to first order.
        let ratio = display(lost) / display(left);
        let half = 1.959_964 * self.variance.to_f64().sqrt() / display(left) * ratio.hypot(1.0);
        let share = |ratio: f64| ratio / (1.0 + ratio);
        let low = share((ratio - half).max(0.0));
        Some(ShareLost { value: share(ratio), low, high: share(ratio + half) })
    }
}

/// The nearest floating-point number: for display only.
fn display(units: &BigUint) -> f64 {
    num_traits::ToPrimitive::to_f64(units).unwrap_or(f64::INFINITY)
}
