//! Fits the numbers of the error model to some worlds, and tests them by leaving out one family of worlds at a time.
//!
//! The numbers get the least interval score. Each family weighs the same, and so does each world within it. Each number in
//! turn moves to its best value within a span, and the span shrinks when a round moves none.

use std::collections::BTreeMap;

use estimator::{Basis, Z95};
use publication::uncertainty::{ErrorModel, Term, noise_deviations};
use serde::{Deserialize, Serialize};
use support::float;

use crate::score::{interval_score, is_scored, weighted_median, weights};
use crate::{Result, World};

/// By what share of itself a number may move in each round.
const SPANS: [f64; 6] = [0.6, 0.4, 0.2, 0.1, 0.05, 0.03];

/// An error that all cells of a world share is drawn once in each world, and a few worlds cannot show it to be smaller.
const NUMBER_MIN: f64 = 0.03;

/// A part of a world's name, and the family that it then belongs to. The first that fits decides.
const FAMILIES: [(&str, &str); 11] = [
    ("phones-", "real phones"),
    ("city", "city with directional antennas"),
    ("masts", "real or evenly shared masts"),
    ("even", "real or evenly shared masts"),
    ("slow", "slow or short trips"),
    ("short", "slow or short trips"),
    ("leeds", "diaries in Leeds"),
    ("postcodes", "diaries in Leeds"),
    ("simulator", "simulator"),
    ("demo", "simulator"),
    ("", "diaries in a model town"),
];

/// A cell as the fit needs it, in logarithms.
struct Sample {
    /// The square of each term's size.
    sizes: [f64; Term::ALL.len()],
    /// Its truth over its estimate.
    missed: f64,
    /// The variance that no term explains, below and above.
    noise: [f64; 2],
    weight: f64,
}

/// The numbers that fit all worlds, and how numbers do on worlds that they were not fitted to.
#[derive(Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Fit {
    /// Fitted to all families.
    pub model: ErrorModel,
    /// By family.
    pub left_out: BTreeMap<String, LeftOut>,
}

/// One family, with the numbers that fit the others.
#[derive(Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LeftOut {
    /// Its scored cells.
    pub cells: usize,
    /// The share of ranges that hold the truth.
    pub hold: f64,
    /// The median of (high − low) / value.
    pub width: f64,
    /// The interval score.
    pub score: f64,
}

/// Fits all worlds, and each family's complement.
///
/// # Errors
/// A release that cannot be read, or worlds of one family only.
pub fn fit(worlds: &[World]) -> Result<Fit> {
    let mut families = BTreeMap::<&str, Vec<Sample>>::new();
    for world in worlds {
        let family =
            FAMILIES.into_iter().find(|(part, _)| world.name.contains(part)).unwrap_or_default().1;
        families.entry(family).or_default().extend(samples_of(world)?);
    }
    if families.len() < 2 {
        return Err("the worlds are of one family, so none can be left out".into());
    }
    for samples in families.values_mut() {
        normalise(samples);
    }
    let fitted_without = |family: &str| {
        let others = families.iter().filter(|(other, _)| **other != family);
        descend(&others.flat_map(|(_, samples)| samples).collect::<Vec<_>>())
    };
    let left_out = families.iter().map(|(family, samples)| {
        ((*family).to_owned(), LeftOut::of(samples, &fitted_without(family)))
    });
    Ok(Fit { left_out: left_out.collect(), model: fitted_without("") })
}

fn samples_of(world: &World) -> Result<Vec<Sample>> {
    let mut cells = world.cells()?;
    cells.retain(|judged| is_scored(judged) && judged.figure.basis == Basis::Customers);
    let mut samples = Vec::new();
    for (judged, weight) in cells.iter().zip(weights(&cells)) {
        let Some((traits, measured)) = judged.origin.traits(&judged.cell).zip(judged.cell.measured)
        else {
            continue;
        };
        let Some(estimate) = estimator::Model::built_in()?.estimate(&judged.origin, &judged.cell)
        else {
            continue;
        };
        let [below, above] = noise_deviations(measured.interval);
        samples.push(Sample {
            sizes: Term::ALL.map(|term| traits.size(term).powi(2)),
            missed: (judged.truth / estimate.value()).ln(),
            noise: [below.powi(2), above.powi(2) + (traits.unmeasured / Z95).powi(2)],
            weight,
        });
    }
    if samples.is_empty() {
        return Err(format!(
            "the world {} has no cell with this method's ranges; make it again",
            world.name
        )
        .into());
    }
    normalise(&mut samples);
    Ok(samples)
}

fn normalise(samples: &mut [Sample]) {
    let total: f64 = samples.iter().map(|sample| sample.weight).sum();
    for sample in samples {
        sample.weight /= total;
    }
}

impl Sample {
    fn range(&self, model: &ErrorModel) -> [f64; 2] {
        let variance: f64 =
            self.sizes.iter().zip(model.0).map(|(size, number)| size * number * number).sum();
        [-Z95 * (variance + self.noise[0]).sqrt(), Z95 * (variance + self.noise[1]).sqrt()]
    }

    fn score(&self, model: &ErrorModel) -> f64 {
        let [low, high] = self.range(model);
        self.weight * interval_score(low, high, self.missed)
    }
}

impl LeftOut {
    fn of(samples: &[Sample], model: &ErrorModel) -> Self {
        let ranges = samples.iter().map(|sample| (sample, sample.range(model)));
        let held =
            ranges.clone().filter(|(sample, [low, high])| (*low..=*high).contains(&sample.missed));
        let widths = ranges.map(|(sample, [low, high])| (high.exp() - low.exp(), sample.weight));
        Self {
            cells: samples.len(),
            hold: held.map(|(sample, _)| sample.weight).sum(),
            width: weighted_median(widths).unwrap_or_default(),
            score: samples.iter().map(|sample| sample.score(model)).sum(),
        }
    }
}

/// Starts from equal numbers, so that a family which is left out has no say through the built-in ones.
fn descend(samples: &[&Sample]) -> ErrorModel {
    let loss = |model: &ErrorModel| {
        samples.iter().map(|sample| sample.score(model)).sum::<f64>() / float(samples.len())
    };
    let mut best = ErrorModel([0.2; Term::ALL.len()]);
    let mut least = loss(&best);
    for span in SPANS {
        let mut before_round = f64::INFINITY;
        while least < before_round {
            before_round = least;
            let steps = [1.0, -1.0, 0.5, -0.5];
            for (term, step) in (0..Term::ALL.len()).flat_map(|term| steps.map(|step| (term, step)))
            {
                let mut tried = best;
                tried.0[term] = ((best.0[term] * f64::exp(step * span) * 100.0).round() / 100.0)
                    .max(NUMBER_MIN);
                let found = loss(&tried);
                if found < least {
                    (best, least) = (tried, found);
                }
            }
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fit_finds_numbers_that_lie_far_from_its_start() {
        // A twentieth of each term's errors lie beyond 1.96 times its number, so that number is the best.
        let truth: [f64; Term::ALL.len()] =
            std::array::from_fn(|term| if term % 2 == 0 { 0.05 } else { 3.0 });
        let sample = |term: usize, deviations: f64| Sample {
            sizes: std::array::from_fn(|other| f64::from(other == term)),
            missed: deviations * truth[term],
            noise: [0.0; 2],
            weight: 1.0,
        };
        let errors = (-100..=100).map(|step| f64::from(step) / 95.0 * Z95);
        let samples: Vec<Sample> = errors
            .flat_map(|deviations| (0..truth.len()).map(move |term| sample(term, deviations)))
            .collect();
        let found = descend(&samples.iter().collect::<Vec<_>>()).0;
        let is_near = |(found, truth): (&f64, f64)| (found / truth - 1.0).abs() < 0.03;
        assert!(found.iter().zip(truth).all(is_near), "{found:?}");
    }
}
