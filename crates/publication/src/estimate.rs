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

/// A quotient of published figures with its 95% interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ratio {
    /// The quotient.
    pub value: f64,
    /// Lower end.
    pub lo: f64,
    /// Upper end.
    pub hi: f64,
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
