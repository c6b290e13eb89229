//! A published figure with its interval, and a quotient of two.

use serde::{Serialize, Serializer};

/// Published people with their 95% interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Estimate {
    /// The published figure.
    pub value: i64,
    /// Lower end.
    pub lo: i64,
    /// Upper end.
    pub hi: i64,
    /// Whether it lies so near the threshold that it is likely too high.
    pub near_threshold: bool,
}

impl Estimate {
    /// The same for a sum, which is likely too high if its interval reaches zero, because smaller sums are not published.
    #[must_use]
    pub const fn of_sum(self) -> Self {
        Self { near_threshold: self.lo == 0, ..self }
    }
}

/// A number that is computed from published figures, such as a quotient, with its 95% interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ratio {
    /// The quotient.
    pub value: f64,
    /// Lower end.
    pub lo: f64,
    /// Upper end.
    pub hi: f64,
}

impl From<Estimate> for Ratio {
    #[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "exact below 2^53")]
    fn from(it: Estimate) -> Self {
        Self { value: it.value as f64, lo: it.lo as f64, hi: it.hi as f64 }
    }
}

impl Ratio {
    /// A number without an error.
    #[must_use]
    pub const fn exact(value: f64) -> Self {
        Self { value, lo: value, hi: value }
    }

    /// A positive function of figures whose errors are independent; `None` if its interval has no upper end.
    ///
    /// Each figure is moved to both ends of its interval, and the changes of the logarithm add in quadrature.
    /// Source: Zou & Donner 2008 (the method of variance estimates recovery).
    #[must_use]
    pub fn of<const N: usize>(
        figures: [Self; N],
        formula: impl Fn([f64; N]) -> f64,
    ) -> Option<Self> {
        let values = figures.map(|it| it.value);
        let value = formula(values);
        let (mut below, mut above) = (0.0_f64, 0.0_f64);
        for (at, figure) in figures.iter().enumerate() {
            let [one, other] = [figure.lo, figure.hi].map(|end| {
                let mut moved = values;
                moved[at] = end;
                (formula(moved) / value).ln()
            });
            below = below.hypot(one.min(other).min(0.0));
            above = above.hypot(one.max(other).max(0.0));
        }
        let own = Self { value, lo: value / below.exp(), hi: value * above.exp() };
        (value > 0.0 && own.hi.is_finite()).then_some(own)
    }

    /// The quotient by an independent figure; `None` if that may be zero.
    #[must_use]
    pub fn over(self, whole: Self) -> Option<Self> {
        Self::of([self, whole], |[part, whole]| part / whole)
    }

    /// The share of `part` in itself and `rest`, which have nobody in common.
    #[must_use]
    pub fn share(part: Self, rest: Self) -> Option<Self> {
        Self::of([part, rest], |[part, rest]| part / (part + rest)).map(|it| it.at_most(1.0))
    }

    /// The sum of independent figures: the half-widths add in quadrature, around the sum of the intervals' middles.
    #[must_use]
    pub fn sum(figures: impl IntoIterator<Item = Self>) -> Self {
        let (mut value, mut middle, mut half) = (0.0, 0.0, 0.0_f64);
        for it in figures {
            value += it.value;
            middle += f64::midpoint(it.lo, it.hi);
            half = half.hypot((it.hi - it.lo) / 2.0);
        }
        Self { value, lo: (middle - half).min(value), hi: (middle + half).max(value) }
    }

    /// The same times a positive constant.
    #[must_use]
    pub fn times(self, factor: f64) -> Self {
        self.map(|it| it * factor)
    }

    /// The same, cut at a known upper limit.
    #[must_use]
    pub fn at_most(self, most: f64) -> Self {
        self.map(|it| it.min(most))
    }

    /// The same, raised to a known lower limit.
    #[must_use]
    pub fn at_least(self, least: f64) -> Self {
        self.map(|it| it.max(least))
    }

    /// The same with so many digits after the point.
    #[must_use]
    pub fn rounded(self, digits: i32) -> Self {
        self.map(|it| rounded(it, 10_f64.powi(digits)))
    }

    fn map(self, change: impl Fn(f64) -> f64) -> Self {
        Self { value: change(self.value), lo: change(self.lo), hi: change(self.hi) }
    }
}

/// `[value, lo, hi]`, with a fourth `1` near the threshold.
impl Serialize for Estimate {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let Self { value, lo, hi, near_threshold } = *self;
        if near_threshold {
            (value, lo, hi, 1).serialize(to)
        } else {
            (value, lo, hi).serialize(to)
        }
    }
}

/// `[value, lo, hi]`: four decimals under ten, one from there on.
impl Serialize for Ratio {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let short = |it: f64| if it.abs() < 10.0 { rounded(it, 1e4) } else { rounded(it, 10.0) };
        (short(self.value), short(self.lo), short(self.hi)).serialize(to)
    }
}

fn rounded(value: f64, scale: f64) -> f64 {
    (value * scale).round() / scale
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn ratio(value: f64, lo: f64, hi: f64) -> Ratio {
        Ratio { value, lo, hi }
    }

    #[test]
    fn errors_add_in_quadrature_and_an_unbounded_quotient_is_not_given() {
        let parts = [ratio(100.0, 70.0, 130.0), ratio(200.0, 160.0, 240.0)];
        assert_eq!(Ratio::sum(parts), ratio(300.0, 250.0, 350.0));
        // A factor of 2 either way in both is a factor of 2^√2.
        let twice = ratio(10.0, 5.0, 20.0);
        assert_eq!(twice.over(twice).unwrap().rounded(3), ratio(1.0, 0.375, 2.665));
        let share = Ratio::share(twice, Ratio::exact(30.0)).unwrap();
        assert_eq!(share.rounded(3), ratio(0.25, 0.143, 0.4));
        let small = ratio(10.0, 0.0, 20.0);
        assert_eq!(small.over(Ratio::exact(10.0)).unwrap().rounded(3), ratio(1.0, 0.0, 2.0));
        assert_eq!(twice.over(small), None);
    }
}
