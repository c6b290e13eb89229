//! Counts as fractions and back: the only casts of this crate.

use support::float;

/// The whole part of a number that is not negative; 0 for one that is.
#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "what is cut off is the point of it; the cast saturates"
)]
pub(crate) fn whole(value: f64) -> usize {
    value as usize
}

/// A cost for arithmetic.
pub(crate) fn rho(rho: privacy::Rho) -> f64 {
    float(rho.nano()) / 1e9
}
