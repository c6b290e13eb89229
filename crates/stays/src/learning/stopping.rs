//! How much people stop at each mast. One sighting beside a motorway is a pass, and one in a shopping centre a stay.
//!
//! At each mast, the runs of 30 minutes or more are compared with the shorter ones, leaving out people's homes and workplaces.
//! If that ratio is an eighth of the usual one, the odds that a run there is a stay are an eighth of the usual ones.

use super::{NoisySum, Vector};
use crate::learned::{Learned, USUAL_STOPPING, normalised};
use crate::model::{Context, Month};
use crate::numbers::{self, float, greatest, index, quantile};
use crate::parameters::STOP_MINUTES;

/// The standard deviations of noise by which a mast's people must exceed the floor. Noise reaches it with a chance of 10⁻⁹.
const QUORUM_SIGMAS: f32 = 6.0;

/// The standard deviations of noise that all stops and all brief runs must exceed, for their ratio to be known.
const CLEAR_SIGMAS: f32 = 3.0;

/// The odds of a stop that a mast may have, over the usual ones: powers of two from 1/128 to 2.
const HALVINGS_MAX: u8 = 7;
const LEVELS: usize = 9;

/// The rounds of expectation maximisation that find how common each level is.
const ROUNDS: usize = 50;

/// How far the odds of a mast may lie from those of its level, as a share.
const WITHIN_LEVEL: f32 = 0.25;

pub fn vector(month: &Month, context: &Context) -> Vector {
    let mut coordinates: Vec<usize> = Vec::new();
    for run in month.runs.iter().filter(|run| !run.kind.is_familiar()) {
        let mast = context.network.antenna(month.places[run.place].antenna).mast;
        coordinates
            .extend(mast.map(|mast| 2 * index(mast) + usize::from(run.span() < STOP_MINUTES)));
    }
    coordinates.sort_unstable();
    let counted = coordinates.chunk_by(|one, next| one == next);
    let norm = counted.clone().map(|same| float(same.len()).powi(2)).sum::<f32>().sqrt();
    counted.map(|same| (same[0], float(same.len()) / norm)).collect()
}

/// The noisy runs at one mast.
#[derive(Clone, Copy)]
struct Runs {
    stopping: f32,
    brief: f32,
}

impl Runs {
    /// The likelihood of each level, up to a factor, where the `usual` mast has so many who stop for each brief one.
    fn likelihoods(self, usual: f32, sigma: f32) -> [f32; LEVELS] {
        let all = self.stopping + self.brief;
        let logarithms: [f32; LEVELS] = std::array::from_fn(|level| {
            let odds = usual * (float(level) - f32::from(HALVINGS_MAX)).exp2();
            let share = odds / (1.0 + odds);
            let expected = share * all;
            // The noise, the chance of who was seen, and the width of the level.
            let variance = sigma.powi(2) * (share.powi(2) + (1.0 - share).powi(2))
                + expected * (1.0 - share)
                + (WITHIN_LEVEL * expected * (1.0 - share)).powi(2);
            -0.5 * ((self.stopping - expected).powi(2) / variance + variance.ln())
        });
        let likeliest = logarithms[greatest(&logarithms)];
        logarithms.map(|logarithm| (logarithm - likeliest).exp())
    }
}

/// Gives each busy mast its posterior median level. The prior of the levels is that of all busy masts: empirical Bayes.
pub fn learn(learned: &mut Learned, sum: &NoisySum, floor: u32) {
    let masts: Vec<Runs> =
        sum.values.chunks_exact(2).map(|pair| Runs { stopping: pair[0], brief: pair[1] }).collect();
    let all_stopping: f32 = masts.iter().map(|mast| mast.stopping).sum();
    let all_brief: f32 = masts.iter().map(|mast| mast.brief).sum();
    learned.stopping.clear();
    if all_stopping.min(all_brief) < 1.0 + CLEAR_SIGMAS * sum.sigma * float(masts.len()).sqrt() {
        return;
    }
    // Nobody adds more than √2 to a mast, so such a mast has at least the floor's people.
    let busy_from = std::f32::consts::SQRT_2 * (float(index(floor)) + QUORUM_SIGMAS * sum.sigma);
    let likelihoods = |mast: &Runs| {
        (mast.stopping + mast.brief > busy_from)
            .then(|| mast.likelihoods(all_stopping / all_brief, sum.sigma))
    };
    let likelihoods: Vec<Option<[f32; LEVELS]>> = masts.iter().map(likelihoods).collect();
    let mut prior = [1.0; LEVELS];
    for _ in 0..ROUNDS {
        // One more mast is the usual one, and no level becomes impossible.
        let mut expected = [1.0 / float(LEVELS); LEVELS];
        expected[usize::from(HALVINGS_MAX)] += 1.0;
        for likelihood in likelihoods.iter().flatten() {
            for (expected, chance) in expected.iter_mut().zip(posterior(&prior, likelihood)) {
                *expected += chance;
            }
        }
        prior = normalised(expected);
    }
    for likelihood in likelihoods {
        let level = likelihood
            .map(|likelihood| numbers::floor(quantile(&posterior(&prior, &likelihood), 0.5)));
        let level = level.and_then(|level| u8::try_from(level).ok()).unwrap_or(HALVINGS_MAX);
        learned.stopping.push((USUAL_STOPPING - HALVINGS_MAX + level).into());
    }
    let kept = learned.stopping.trim_end_matches(char::from(USUAL_STOPPING)).len();
    learned.stopping.truncate(kept);
}

fn posterior(prior: &[f32; LEVELS], likelihood: &[f32; LEVELS]) -> [f32; LEVELS] {
    normalised(std::array::from_fn(|level| prior[level] * likelihood[level]))
}
