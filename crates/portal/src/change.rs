//! The change of a published number between two months.

use serde::Serialize;

use crate::cells::Cell;

/// A change between two months, with its range.
#[derive(Debug, PartialEq, Serialize)]
pub struct Change {
    pub before: f64,
    pub value: f64,
    pub lo: f64,
    pub hi: f64,
}

/// The share of a figure by which the method's error may differ between two months.
const UNSHARED_ERROR: f64 = 0.05;

/// Whose phones happen to be seen differs too: by up to so many times the root of a figure.
const CHANCE_ROOTS: f64 = 4.0;

/// Those who make a change, such as a crowd, are seen better or worse than the usual people. That alters its size, and never its sign.
const ERROR_OF_CHANGE: f64 = 0.2;

impl Change {
    /// The difference of two published cells, whose noise is independent; `None` unless both are published.
    ///
    /// A method that misses half of the visitors does so in both months, and clipping takes about the same from both.
    /// These errors cancel, so the ranges and the upper ends of the intervals, which allow for them, play no part.
    pub fn between(before: &Cell, now: &Cell) -> Option<Self> {
        let (old, new) = (before.value?, now.value?);
        let noise = (old - before.lo).hypot(new - now.lo);
        let (size, is_inferred) = (old.midpoint(new), before.range.or(now.range).is_some());
        let method = if is_inferred {
            (UNSHARED_ERROR * size).hypot(CHANCE_ROOTS * size.sqrt())
        } else {
            0.0
        };
        // Rounded up, so the range is never too narrow.
        let (value, half) = (new - old, noise.hypot(method).ceil());
        let (mut lo, mut hi) = (value - half, value + half);
        if is_inferred && (lo > 0.0 || hi < 0.0) {
            (lo, hi) = (lo - ERROR_OF_CHANGE * lo.abs(), hi + ERROR_OF_CHANGE * hi.abs());
        }
        Some(Self { before: old, value, lo: lo.max(-old), hi })
    }

    /// Whether one place clearly has more than another. Two places do not share the method's error as two months do.
    pub fn is_clearly_larger(one: &Cell, other: &Cell) -> bool {
        one.ranged().zip(other.ranged()).is_some_and(|(one, other)| {
            one.value - other.value > (one.value - one.lo).hypot(other.hi - other.value)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cell(value: f64, noise: f64) -> Cell {
        Cell { value: Some(value), lo: value - noise, hi: value + noise, ..Cell::default() }
    }

    #[test]
    fn the_noise_of_two_months_adds_up_and_no_more_can_leave_than_were_there() {
        let change = Change { before: 1_000.0, value: 200.0, lo: 150.0, hi: 250.0 };
        assert_eq!(Change::between(&cell(1_000.0, 30.0), &cell(1_200.0, 40.0)), Some(change));
        assert_eq!(Change::between(&Cell::default(), &cell(1_200.0, 40.0)), None);
        assert!(
            Change::between(&cell(1_000.0, 950.0), &cell(500.0, 450.0)).unwrap().lo >= -1_000.0
        );
    }

    #[test]
    fn what_the_method_and_clipping_miss_in_both_months_hides_no_rise() {
        let visitors = |value: f64| Cell {
            hi: 2.0 * value,
            range: Some((0.85 * value, Some(2.9 * value))),
            ..cell(value, 200.0)
        };
        let lowest = |now| Change::between(&visitors(6_877.0), &visitors(now)).unwrap().lo;
        assert!(lowest(1.2 * 6_877.0) > 0.0);
        assert!((-400.0..0.0).contains(&lowest(1.05 * 6_877.0)));
    }
}
