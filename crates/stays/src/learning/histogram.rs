//! Histograms as parts of a person's vector, and as noisy sums.

use super::Vector;
use super::smoothing::shares;
use crate::numbers::float;
use crate::parameters::{PACE_MIN, PRIOR_SIGMAS};

/// The people that a prior counts as, beside what it counts for the noise.
const PRIOR_PEOPLE: f32 = 10.0;

/// Ratios are stated from so many standard deviations of people on; below that, they are mostly noise.
pub const STATED_FROM_SIGMAS: f32 = 7.0;

/// Appends a person's `counts` to a vector from the coordinate `first` on, scaled to a norm.
///
/// Everybody with any count then weighs about the same, and uses all of the sensitivity that the noise is made for.
pub fn append(vector: &mut Vector, first: usize, counts: &[f32], norm: f32) {
    let length = counts.iter().map(|count| count * count).sum::<f32>().sqrt();
    let filled = (first..).zip(counts).filter(|(_, count)| **count > 0.0);
    vector.extend(filled.map(|(coordinate, count)| (coordinate, count * norm / length)));
}

/// A noisy count that is not negative. Cutting at zero would add to every empty class, so small counts shrink to zero.
pub fn denoised(count: f32, sigma: f32) -> f32 {
    // Breiman's non-negative garrote, which leaves large counts almost whole.
    let threshold = 1.5 * sigma;
    if count > threshold { count - threshold * threshold / count } else { 0.0 }
}

/// The counts that the prior of a histogram with so many classes stands for.
pub fn prior_strength(classes: usize, sigma: f32) -> f32 {
    PRIOR_PEOPLE + PRIOR_SIGMAS * sigma * (float(classes) / 16.0).sqrt()
}

/// The pace in each hour as a share of the busiest, from a noisy histogram of hours.
pub fn pace(noisy: &[f32], sigma: f32, prior: [f32; 24]) -> [f32; 24] {
    let shares = shares(noisy, sigma, prior);
    let busiest = shares.iter().copied().fold(0.0, f32::max);
    shares.map(|share| (share / busiest).max(PACE_MIN))
}
