//! Short arrays for what a page holds tens of thousands of.

use serde::Serializer;

/// Rings with four decimals, about ten metres.
pub(super) fn rings<S: Serializer>(rings: &[Vec<(f64, f64)>], to: S) -> Result<S::Ok, S::Error> {
    let point = |&(lon, lat): &(f64, f64)| (rounded(lon, 1e4), rounded(lat, 1e4));
    to.collect_seq(rings.iter().map(|ring| ring.iter().map(point).collect::<Vec<_>>()))
}

fn rounded(value: f64, scale: f64) -> f64 {
    (value * scale).round() / scale
}
