//! Estimates the shares of ordered classes from a noisy histogram, where neighbours deviate alike from a prior.
//!
//! The *level* of a class is the logarithm of its count over what the prior expects. From class to class it takes a random
//! walk, whose steps have a Laplace distribution: most are small, and a jump stays possible. The first level is unknown.
//! This is a hidden Markov model, so the forward-backward algorithm on a grid of levels gives each class's mean level.
//!
//! Example, with a flat prior and noise of 100: the counts 1,000, 1,100, 900, 1,000 and 1,000 give about a fifth each.
//! The counts 0, 200, −100, 0 and 0 give nearly the same, because noise explains them. A hundred times less noise would not.

use crate::learned::normalised;
use crate::numbers::{float, single};
use crate::parameters::PRIOR_LEVEL_STEP;

/// The levels of the grid are one per cent apart, and so many lie on each side of zero.
const GRID_SPACING: f64 = 0.01;
const LEVELS_A_SIDE: i32 = 1_500;

/// The shares of a histogram whose counts have noise with the standard deviation `sigma`.
pub fn shares<const N: usize>(noisy: &[f32], sigma: f32, prior: [f32; N]) -> [f32; N] {
    let levels: Vec<f64> =
        (-LEVELS_A_SIDE..=LEVELS_A_SIDE).map(|point| f64::from(point) * GRID_SPACING).collect();
    // This only centres the grid.
    let total = noisy.iter().map(|count| count.max(0.0)).sum::<f32>() + float(N);
    let expected = normalised(prior).map(|share| f64::from(share * total));
    let evidence: Vec<Vec<f64>> =
        (0..N).map(|class| likelihoods(noisy[class], sigma, expected[class], &levels)).collect();
    let from_before = predictions(evidence.iter(), levels.len());
    let from_after = predictions(evidence.iter().rev(), levels.len());
    normalised(std::array::from_fn(|class| {
        let neighbours = product(&from_before[class], &from_after[N - 1 - class]);
        let posterior = product(&neighbours, &evidence[class]);
        let mean: f64 = posterior.iter().zip(&levels).map(|(chance, level)| chance * level).sum();
        single(expected[class] * mean.exp())
    }))
}

/// How likely each level makes a noisy count, as a share of the likeliest.
fn likelihoods(count: f32, sigma: f32, expected: f64, levels: &[f64]) -> Vec<f64> {
    // Even without noise, a count of a few people varies by chance.
    let variance = f64::from(sigma).powi(2) + f64::from(count.abs()) + 1.0;
    let misfit = |level: &f64| (f64::from(count) - expected * level.exp()).powi(2) / variance;
    let misfits: Vec<f64> = levels.iter().map(misfit).collect();
    let least = misfits.iter().copied().fold(f64::INFINITY, f64::min);
    misfits.iter().map(|misfit| ((least - misfit) / 2.0).exp()).collect()
}

/// For each class in turn, the weights of its levels given the evidence of the classes that came before it.
fn predictions<'a>(evidence: impl Iterator<Item = &'a Vec<f64>>, levels: usize) -> Vec<Vec<f64>> {
    let mut all = vec![vec![1.0; levels]];
    for (class, likelihoods) in evidence.enumerate() {
        all.push(after_a_step(&product(&all[class], likelihoods)));
    }
    all
}

/// The weights of the levels one class further. A Laplace step is an exponential decay upwards, and then downwards.
fn after_a_step(weights: &[f64]) -> Vec<f64> {
    let decay = (-GRID_SPACING / f64::from(PRIOR_LEVEL_STEP)).exp();
    let (mut after, mut carried) = (Vec::with_capacity(weights.len()), 0.0);
    for weight in weights {
        carried = carried * decay + weight;
        after.push(carried);
    }
    carried = 0.0;
    for (sum, weight) in after.iter_mut().zip(weights).rev() {
        *sum += carried;
        carried = (carried + weight) * decay;
    }
    after
}

/// The product of two lists of weights, scaled to a sum of one.
fn product(one: &[f64], other: &[f64]) -> Vec<f64> {
    let products = || one.iter().zip(other).map(|(one, other)| one * other);
    let sum: f64 = products().sum();
    products().map(|product| product / sum).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assert_near<const N: usize>(found: [f32; N], true_shares: [f32; N], tolerance: f32) {
        let mut pairs = found.into_iter().zip(normalised(true_shares));
        assert!(pairs.all(|(found, truth)| (found - truth).abs() < tolerance), "{found:?}");
    }

    #[test]
    fn what_noise_explains_leaves_the_prior() {
        let flat = [1.0; 5];
        assert_near(shares(&[1e3, 1.1e3, 900.0, 1e3, 1e3], 100.0, flat), flat, 0.02);
        assert_near(shares(&[0.0, 200.0, -100.0, 0.0, 0.0], 100.0, flat), flat, 0.04);
        assert_near(shares(&[0.0; 3], 0.0, [6.0, 3.0, 1.0]), [6.0, 3.0, 1.0], 0.03);
    }

    #[test]
    fn counts_far_above_the_noise_overrule_any_prior() {
        let counts = [0.0, 2e7, 0.0, 5e6, 1e5];
        assert_near(shares(&counts, 400.0, [1.0, 1e-4, 1.0, 0.1, 1e-3]), counts, 0.003);
        assert!(shares(&[0.0, 200.0, -100.0, 0.0, 0.0], 1.0, [1.0; 5])[1] > 0.95);
    }

    #[test]
    fn a_lone_count_of_two_deviations_is_noise_and_a_run_of_them_is_not() {
        let prior = [1.0, 0.1, 0.03, 0.01, 0.003, 0.003, 0.003, 0.003];
        let far = |counts: [f32; 8]| shares(&counts, 100.0, prior)[4..].iter().sum::<f32>();
        // The prior has 1 % there, and the counts 3 % and 12 %.
        assert!(far([5e3, 500.0, 150.0, 50.0, 0.0, 0.0, 0.0, 200.0]) < 0.02);
        assert!(far([5e3, 500.0, 200.0, 200.0, 200.0, 200.0, 200.0, 200.0]) > 0.05);
    }
}
