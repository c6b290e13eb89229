//! A cache of thresholds: pricing one question needs dozens, and each takes milliseconds of big-integer arithmetic.
//!
//! Keys are parameters of plans and values are a function of them, so nothing here depends on a row.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use super::tail::{self, TailError};
use super::variance::Variance;
use crate::unit::{CellLimit, Delta};

/// 4,096 thresholds take under a megabyte; beyond that the memory starts afresh.
const MOST: usize = 1 << 12;

/// Numerator and denominator of σ², L and δ.
type Key = (u128, u128, CellLimit, Delta);

static KNOWN: Mutex<BTreeMap<Key, u64>> = Mutex::new(BTreeMap::new());

/// The least t such that L independent draws all stay below t with probability at least 1 − δ.
///
/// Guarantee: that of the exact tail (tail.md); a repeated call returns the same without calculating it.
///
/// # Errors
/// [`TailError`] when δ is zero or σ is above 100,000.
pub fn least_excess(variance: Variance, limit: CellLimit, delta: Delta) -> Result<u64, TailError> {
    let key = (variance.numerator(), variance.denominator(), limit, delta);
    let known = || KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(excess) = known().get(&key) {
        return Ok(*excess);
    }
    let excess = tail::least_excess(variance, limit, delta)?;
    let mut known = known();
    if known.len() >= MOST {
        known.clear();
    }
    known.insert(key, excess);
    Ok(excess)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_threshold_is_remembered_for_its_own_parameters_alone() {
        let cases =
            [("0.01", 1, "1e-9"), ("0.03", 1, "1e-9"), ("0.01", 9, "1e-9"), ("0.01", 1, "1e-12")];
        for (rho, cells, delta) in cases.into_iter().cycle().take(8) {
            let variance = Variance::of_people(CellLimit::ONE, rho.parse().unwrap()).unwrap();
            let (limit, delta) = (CellLimit::new(cells).unwrap(), delta.parse().unwrap());
            assert_eq!(
                least_excess(variance, limit, delta),
                tail::least_excess(variance, limit, delta)
            );
        }
    }
}
