//! Fits the constants of the estimator to some worlds. Each world weighs the same.
//!
//! 1. The corrections get the least absolute error of logarithms.
//! 2. The deviations get the least interval score: of cells, and of the quotients of two cells that differ in one key.
//!    Those quotients tell what dates, places and bands share, which no single cell shows.
//!
//! Each constant in turn moves to its best value within a span, and the span shrinks from round to round.

use std::collections::BTreeMap;

use estimator::model::{PARTS, Traits, noise_deviations};
use estimator::{Basis, Model, Z95};
use toml_edit::DocumentMut;

use crate::score::{interval_score, is_scored, weights};
use crate::{Result, World};

/// How far a constant may move in each round.
const SPANS: [f64; 8] = [0.4, 0.2, 0.1, 0.1, 0.05, 0.05, 0.02, 0.01];

/// The quotients of a world together weigh this share of its cells.
const WEIGHT_OF_QUOTIENTS: f64 = 0.5;

/// An error that all cells of a world share is drawn once in each world, and a few worlds cannot show it to be smaller.
const SPREAD_MIN: f64 = 0.04;

/// Most worlds take the lengths of their trips from one survey, and so agree more than towns do.
const SPREAD_OF_KILOMETRES_MIN: f64 = 0.08;

/// A constant keeps its value unless a move lowers the loss by this share. One that few cells bear on would follow their noise.
const GAIN_MIN: f64 = 2e-4;

/// A cell as the fit needs it.
struct Sample {
    traits: Traits,
    /// The logarithm of its truth over its published value.
    missed: f64,
    /// The variance of its noise, below and above.
    noise: [f64; 2],
    weight: f64,
}

/// Two samples of one figure whose labels differ in one key.
struct Quotient {
    dividend: usize,
    divisor: usize,
    weight: f64,
}

/// The tables of `constants.toml` that the first step fits, and those of the second, whose constants are never negative.
const CORRECTIONS: &[&str] = &["correction", "adjustment"];
const DEVIATIONS: &[&str] = &["spread", "seen", "weighted"];

/// The text of `constants.toml` with the constants that fit some worlds best.
///
/// # Errors
/// A release that cannot be read, or a text that is not of constants.
pub fn fit(worlds: &[World], text: &str) -> Result<String> {
    let (mut samples, mut quotients) = (Vec::new(), Vec::new());
    for world in worlds {
        add_samples(world, &mut samples, &mut quotients)?;
    }
    let mut constants: DocumentMut = text.parse()?;
    let model = descend(&mut constants, CORRECTIONS, &|model| {
        samples
            .iter()
            .map(|sample| {
                sample.weight * (sample.missed - model.factor(&sample.traits).ln()).hypot(0.02)
            })
            .sum()
    })?;
    let errors: Vec<f64> =
        samples.iter().map(|sample| sample.missed - model.factor(&sample.traits).ln()).collect();
    descend(&mut constants, DEVIATIONS, &|model| score(model, &samples, &errors, &quotients))?;
    Ok(constants.to_string())
}

fn add_samples(
    world: &World,
    samples: &mut Vec<Sample>,
    quotients: &mut Vec<Quotient>,
) -> Result<()> {
    let mut cells = world.cells()?;
    cells.retain(|judged| {
        is_scored(judged)
            && judged.figure.basis == Basis::Customers
            && Traits::of(&judged.origin, &judged.cell).is_some()
    });
    let weights = weights(&cells);
    let (total, first_quotient) = (weights.iter().sum::<f64>(), quotients.len());
    // The last sample that had the same labels in all keys but one.
    let mut last_alike = BTreeMap::new();
    for (judged, weight) in cells.iter().zip(weights) {
        let Some((traits, measured)) =
            Traits::of(&judged.origin, &judged.cell).zip(judged.cell.measured)
        else {
            continue;
        };
        let (weight, labels) = (weight / total, &judged.cell.labels);
        for key in 0..labels.len() {
            let others = [&labels[..key], &labels[key + 1..]];
            if let Some(divisor) = last_alike.insert((judged.figure, others), samples.len()) {
                quotients.push(Quotient { dividend: samples.len(), divisor, weight });
            }
        }
        let noise = noise_deviations(measured.interval).map(|deviation| deviation * deviation);
        samples.push(Sample {
            traits,
            missed: (judged.truth / measured.interval.value).ln(),
            noise,
            weight,
        });
    }
    let total: f64 = quotients[first_quotient..].iter().map(|quotient| quotient.weight).sum();
    quotients[first_quotient..]
        .iter_mut()
        .for_each(|quotient| quotient.weight *= WEIGHT_OF_QUOTIENTS / total);
    Ok(())
}

/// The interval score of all samples and quotients; `errors` is what the corrections leave of each sample's.
fn score(model: &Model, samples: &[Sample], errors: &[f64], quotients: &[Quotient]) -> f64 {
    let deviations: Vec<[f64; PARTS]> =
        samples.iter().map(|sample| model.deviations(&sample.traits)).collect();
    let of_range = |variance: f64, [below, above]: [f64; 2], error: f64| {
        interval_score(-Z95 * (variance + below).sqrt(), Z95 * (variance + above).sqrt(), error)
    };
    let of_cells =
        samples.iter().zip(&deviations).zip(errors).map(|((sample, deviations), error)| {
            sample.weight
                * of_range(
                    deviations.iter().map(|deviation| deviation * deviation).sum(),
                    sample.noise,
                    *error,
                )
        });
    let of_quotients = quotients.iter().map(|&Quotient { dividend, divisor, weight }| {
        let (upper, lower) = (&samples[dividend], &samples[divisor]);
        let variance = |part: usize| {
            let (first, second) = (deviations[dividend][part], deviations[divisor][part]);
            if upper.traits.sources[part] == lower.traits.sources[part] {
                (first - second).powi(2)
            } else {
                first * first + second * second
            }
        };
        let noise = [upper.noise[0] + lower.noise[1], upper.noise[1] + lower.noise[0]];
        weight * of_range((0..PARTS).map(variance).sum(), noise, errors[dividend] - errors[divisor])
    });
    of_cells.chain(of_quotients).sum()
}

/// Moves the constants of some tables so that a loss falls.
fn descend(
    constants: &mut DocumentMut,
    tables: &[&str],
    loss: &dyn Fn(&Model) -> f64,
) -> Result<Model> {
    let mut least = loss(&Model::parse(&constants.to_string())?);
    let mut moved = Vec::new();
    for table in tables {
        moved.extend(
            constants[table]
                .as_table()
                .into_iter()
                .flatten()
                .map(|(key, _)| (*table, key.to_owned())),
        );
    }
    for span in SPANS {
        for (table, key) in &moved {
            let least_value = match (*table, key.as_str()) {
                ("spread", "kilometres") => SPREAD_OF_KILOMETRES_MIN,
                ("spread", _) => SPREAD_MIN,
                _ => 0.0,
            };
            for step in [1.0, -1.0, 0.5, -0.5, 0.25, -0.25] {
                let (mut tried, value) = (
                    constants.clone(),
                    constants[table][key].as_float().unwrap_or_default() + step * span,
                );
                tried[table][key] = toml_edit::value((value * 1e3).round() / 1e3);
                let model = Model::parse(&tried.to_string())
                    .ok()
                    .filter(|_| value >= least_value || CORRECTIONS.contains(table));
                if let Some(lower) = model
                    .map(|model| loss(&model))
                    .filter(|lower| *lower < least * (1.0 - GAIN_MIN))
                {
                    (*constants, least) = (tried, lower);
                }
            }
        }
    }
    Ok(Model::parse(&constants.to_string())?)
}
