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

impl Change {
    /// The difference of two published cells, whose noise is independent; `None` unless both are published.
    ///
    /// It combines their ranges, since each month has its own error of weights. That is cautious: the error of the
    /// method is partly the same in both.
    ///
    /// Source: Zou and Donner 2008, Statistics in Medicine 27, 1693, the limits of a difference.
    pub fn between(before: &Cell, now: &Cell) -> Option<Self> {
        let (old, new) = (before.value?, now.value?);
        // Rounded up, so the interval is never too narrow.
        let both = |one: f64, other: f64| (one * one + other * other).sqrt().ceil();
        let value = new - old;
        let ends = |it: &Cell| (it.ends().0, it.ends().1.unwrap_or(it.hi));
        let (then, now) = (ends(before), ends(now));
        let lo = value - both(new - now.0, then.1 - old);
        Some(Self { before: old, value, lo, hi: value + both(now.1 - new, old - then.0) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ends_of_a_change_combine_the_opposite_ends_of_its_months() {
        let cell = |value, lo, hi| Cell { value: Some(value), lo, hi, ..Cell::default() };
        // 30, 40, 50 below and 50, 120, 130 above.
        let (before, now) = (cell(1_000.0, 880.0, 1_040.0), cell(1_200.0, 1_170.0, 1_250.0));
        let change = Change { before: 1_000.0, value: 200.0, lo: 150.0, hi: 330.0 };
        assert_eq!(Change::between(&before, &now), Some(change));
        assert_eq!(Change::between(&Cell::default(), &now), None);
        // Ranges of 120 below and 160 above reach down to no change.
        let before = Cell { range: Some((880.0, Some(1_160.0))), ..before };
        let now = Cell { range: Some((1_080.0, Some(1_250.0))), ..now };
        assert!(Change::between(&before, &now).is_some_and(|it| it.lo.abs() < 0.5));
    }
}
