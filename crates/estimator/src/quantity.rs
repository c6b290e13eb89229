//! A number that remembers its sources of error, so that those which two numbers share cancel in their quotient.
//!
//! For each source it keeps how the value shifts if that source alone lies at either end of its 95 % range. Any formula
//! is evaluated again at those ends, and the shifts of different sources add in quadrature.
//! Source: Zou & Donner 2008 (the method of variance estimates recovery).
//!
//! Example: two Mondays have 1,000 and 1,200 visitors, each ± 30 of noise, and the method may miss a fifth of both.
//! Each range is about ± 21 %. Their quotient is 1.2 ± 4 %, since only the noise is left.

use std::cmp::Ordering;

use crate::correction::{Correction, Corrections};

/// No end of a positive number lies under this share of it; the logarithm needs some.
const LEAST_SHARE: f64 = 0.01;

/// A correction by a smaller share than this is not worth naming.
const SAME_WITHIN: f64 = 1e-4;

/// The name of one cause of error. Numbers with the same source err together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Source {
    digest: u64,
    is_noise: bool,
}

impl Source {
    /// A cause in the method, the weights or chance.
    #[must_use]
    pub fn named(name: &str) -> Self {
        Self { digest: 0xcbf2_9ce4_8422_2325, is_noise: false }.of(name)
    }

    /// A draw of the noise that protects people.
    #[must_use]
    pub fn noise() -> Self {
        Self { is_noise: true, ..Self::named("noise") }
    }

    /// The same cause, confined to something such as a place. The digest is FNV-1a.
    #[must_use]
    pub fn of(self, part: &str) -> Self {
        let step =
            |digest: u64, byte: u8| (digest ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        Self { digest: part.bytes().chain([0xff]).fold(self.digest, step), ..self }
    }
}

/// What one source does to a value.
#[derive(Clone, Copy, Debug)]
struct Effect {
    source: Source,
    /// At the source's low end, and at its high end.
    shifts: [f64; 2],
}

/// A value with its sources of error.
#[derive(Clone, Debug)]
pub struct Quantity {
    value: f64,
    /// In the order of their sources.
    effects: Vec<Effect>,
    pub(crate) corrections: Corrections,
}

impl Quantity {
    /// A number without error.
    #[must_use]
    pub const fn exact(value: f64) -> Self {
        Self { value, effects: Vec::new(), corrections: Corrections::NONE }
    }

    /// Notes that a correction has moved it from the value `before`, unless that is the same.
    pub(crate) fn corrected_from(mut self, before: f64, correction: Correction) -> Self {
        if (self.value - before).abs() > SAME_WITHIN * before.abs() {
            self.corrections = self.corrections.union(Corrections::of(correction));
        }
        self
    }

    /// This number times the exact factor of a correction.
    pub(crate) fn corrected_by(&self, factor: f64, correction: Correction) -> Self {
        self.times(factor).corrected_from(self.value, correction)
    }

    /// The best guess.
    #[must_use]
    pub const fn value(&self) -> f64 {
        self.value
    }

    /// The same with a further source, which can lower it by `below` and raise it by `above`.
    #[must_use]
    pub fn with_error(mut self, source: Source, below: f64, above: f64) -> Self {
        if below > 0.0 || above > 0.0 {
            let position = self.effects.partition_point(|effect| effect.source < source);
            match self.effects.get_mut(position).filter(|effect| effect.source == source) {
                Some(Effect { shifts: [low, high], .. }) => {
                    (*low, *high) = (*low - below, *high + above);
                }
                None => self.effects.insert(position, Effect { source, shifts: [-below, above] }),
            }
        }
        self
    }

    /// The same with a further source that multiplies it by up to `exp(±logarithm)`.
    #[must_use]
    pub fn with_factor_error(self, source: Source, logarithm: f64) -> Self {
        let (below, above) = (-(-logarithm).exp_m1() * self.value, logarithm.exp_m1() * self.value);
        self.with_error(source, below, above)
    }

    /// The same with so many times its noise.
    #[must_use]
    pub fn with_noise_times(mut self, factor: f64) -> Self {
        for effect in self.effects.iter_mut().filter(|effect| effect.source.is_noise) {
            effect.shifts = effect.shifts.map(|shift| factor * shift);
        }
        self
    }

    /// A formula of this number.
    #[must_use]
    pub fn map(&self, formula: impl Fn(f64) -> f64) -> Self {
        self.combine(&Self::exact(0.0), |number, _| formula(number))
    }

    /// This number times an exact one.
    #[must_use]
    pub fn times(&self, factor: f64) -> Self {
        self.map(|number| number * factor)
    }

    /// This number divided by a positive one.
    #[must_use]
    pub fn over(&self, divisor: &Self) -> Self {
        self.combine(divisor, |number, by| number / by.max(LEAST_SHARE * divisor.value))
    }

    /// A formula of two numbers.
    #[must_use]
    pub fn combine(&self, other: &Self, formula: impl Fn(f64, f64) -> f64) -> Self {
        let value = formula(self.value, other.value);
        let corrections = self.corrections.union(other.corrections);
        let mut effects = Vec::with_capacity(self.effects.len().max(other.effects.len()));
        let (mut left, mut right) =
            (self.effects.iter().peekable(), other.effects.iter().peekable());
        loop {
            let order = match (left.peek(), right.peek()) {
                (Some(first), Some(second)) => first.source.cmp(&second.source),
                (Some(_), None) => Ordering::Less,
                (None, Some(_)) => Ordering::Greater,
                (None, None) => return Self { value, effects, corrections },
            };
            let (first, second) =
                (left.next_if(|_| order.is_le()), right.next_if(|_| order.is_ge()));
            let shifts = [0, 1].map(|end| {
                let shift =
                    |effect: Option<&Effect>| effect.map_or(0.0, |effect| effect.shifts[end]);
                formula(self.value + shift(first), other.value + shift(second)) - value
            });
            effects.extend(first.or(second).map(|effect| Effect { source: effect.source, shifts }));
        }
    }

    /// The sum of some numbers.
    #[must_use]
    pub fn sum<'all>(terms: impl IntoIterator<Item = &'all Self>) -> Self {
        let mut sum = Self::exact(0.0);
        for term in terms {
            sum.value += term.value;
            sum.effects.extend(&term.effects);
            sum.corrections = sum.corrections.union(term.corrections);
        }
        sum.effects.sort_by_key(|effect| effect.source);
        sum.effects.dedup_by(|later, kept| {
            let is_same = later.source == kept.source;
            if is_same {
                kept.shifts = [0, 1].map(|end| kept.shifts[end] + later.shifts[end]);
            }
            is_same
        });
        sum
    }

    /// The 95 % range of a positive number, whose errors multiply it.
    #[must_use]
    pub fn range(&self) -> [f64; 2] {
        self.ends_of(|_| true)
    }

    /// The same for the noise alone.
    #[must_use]
    pub fn noise_range(&self) -> [f64; 2] {
        self.ends_of(|source| source.is_noise)
    }

    fn ends_of(&self, is_counted: impl Fn(Source) -> bool) -> [f64; 2] {
        if self.value <= 0.0 {
            return self.signed_range();
        }
        let logarithm = |shift: f64| (1.0 + shift / self.value).max(LEAST_SHARE).ln();
        let counted = self.effects.iter().filter(|effect| is_counted(effect.source));
        let [below, above] = in_quadrature(counted.map(|effect| effect.shifts.map(logarithm)));
        [self.value / below.exp(), self.value * above.exp()]
    }

    /// The 95 % range of a difference, which may have either sign.
    #[must_use]
    pub fn signed_range(&self) -> [f64; 2] {
        let [below, above] = in_quadrature(self.effects.iter().map(|effect| effect.shifts));
        [self.value - below, self.value + above]
    }
}

/// How far independent shifts reach down, and up.
fn in_quadrature(shifts: impl Iterator<Item = [f64; 2]>) -> [f64; 2] {
    let squares = shifts.fold([0.0, 0.0], |[below, above], [first, second]: [f64; 2]| {
        [below + first.min(second).min(0.0).powi(2), above + first.max(second).max(0.0).powi(2)]
    });
    squares.map(f64::sqrt)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn monday(name: &str, visitors: f64) -> Quantity {
        Quantity::exact(visitors)
            .with_error(Source::noise().of(name), 30.0, 30.0)
            .with_factor_error(Source::named("method"), 0.2)
    }

    #[test]
    fn a_shared_error_cancels_in_a_quotient_and_adds_up_in_a_sum() {
        let (before, now) = (monday("first", 1_000.0), monday("second", 1_200.0));
        assert_eq!(format!("{:.0?}", before.range()), "[817, 1224]");
        assert_eq!(format!("{:.2?}", now.over(&before).range()), "[1.15, 1.25]");
        let sum = Quantity::sum([&before, &now]);
        assert_eq!(
            format!("{:.0?}", [sum.range(), sum.noise_range()]),
            "[[1800, 2690], [2158, 2243]]"
        );
    }

    #[test]
    fn a_number_over_itself_is_exactly_one() {
        let number = monday("only", 700.0);
        assert_eq!(format!("{:.6?}", number.over(&number).range()), "[1.000000, 1.000000]");
    }
}
