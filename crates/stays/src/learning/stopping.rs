//! How much people stop in each district and at each mast. A brief run beside a motorway is a pass, and one in a shopping
//! centre is often a stay.
//!
//! A stay now and then leaves two sightings that are 10 to 30 minutes apart, and a pass never does. Stays of any length
//! leave such *lasting* runs in about the same proportion to brief ones. So the lasting runs of a place are compared with
//! its brief runs that the model takes for stays, leaving out people's homes and workplaces.
//!
//! Example: the usual district has 100 lasting runs for 300 brief stays. One that has 10 for 300 has the level 1/10, and
//! there the chance that a brief run is a stay is a tenth of what its length alone gives.
//!
//! A district has many masts, and so stands out of the noise long before they do. A mast that is not busy enough for a level
//! of its own has that of its district.

use std::f32::consts::SQRT_2;

use super::{NoisySum, Vector};
use crate::learned::{AS_AROUND, Learned, USUAL_STOPPING, normalised};
use crate::model::stays::chance_of_stay;
use crate::model::{Context, Month};
use crate::numbers::{self, float, greatest, index, quantile};
use crate::parameters::{
    BRIEF_RUN_MINUTES, BRIEF_RUN_WEIGHT, DISTRICTS_SHARE_OF_NORM, MAST_LEVEL_SIGMAS, STOP_MINUTES,
    WITHIN_LEVEL,
};

/// The standard deviations of noise by which a place's people must exceed the floor. Noise reaches it with a chance of 10⁻⁹.
const QUORUM_SIGMAS: f32 = 6.0;
const _: () = assert!(MAST_LEVEL_SIGMAS >= QUORUM_SIGMAS);

/// The levels are the powers of √2 from 1/64 to 2, and the usual one is at this position.
const LEVELS: usize = 15;
const USUAL_LEVEL: u8 = 12;

/// The rounds of expectation maximisation that find how common each level is.
const ROUNDS: usize = 50;

/// The lasting runs and the brief stays of each district, and then of each mast. There are no more districts than masts.
pub const fn coordinates(masts: usize) -> usize {
    4 * masts
}

pub fn vector(month: &Month, context: &Context) -> Vector {
    let (mut by_district, mut by_mast) = (Vector::new(), Vector::new());
    let unfamiliar = month.runs.iter().filter(|run| !run.kind.is_familiar());
    for run in unfamiliar.filter(|run| run.span() <= STOP_MINUTES) {
        let antenna = context.network.antenna(month.places[run.place].antenna);
        let Some(mast) = antenna.mast else { continue };
        let is_brief = run.span() < BRIEF_RUN_MINUTES;
        let count =
            if is_brief { BRIEF_RUN_WEIGHT * chance_of_stay(run, antenna, context) } else { 1.0 };
        by_district.push((2 * index(antenna.district) + usize::from(is_brief), count));
        by_mast.push((2 * (context.network.masts() + index(mast)) + usize::from(is_brief), count));
    }
    let mut vector = scaled(by_district, DISTRICTS_SHARE_OF_NORM);
    vector.extend(scaled(by_mast, 1.0 - DISTRICTS_SHARE_OF_NORM));
    vector
}

/// The sum of the counts of each coordinate, scaled to a squared norm. What weighs less than one brief stay stays smaller.
fn scaled(mut counts: Vector, squared_norm: f32) -> Vector {
    counts.sort_by_key(|(coordinate, _)| *coordinate);
    let sums = counts.chunk_by(|one, next| one.0 == next.0);
    let sums: Vector =
        sums.map(|same| (same[0].0, same.iter().map(|(_, count)| count).sum())).collect();
    let norm = sums.iter().map(|(_, sum)| sum * sum).sum::<f32>().sqrt().max(BRIEF_RUN_WEIGHT);
    let factor = squared_norm.sqrt() / norm;
    sums.into_iter().map(|(coordinate, sum)| (coordinate, sum * factor)).collect()
}

/// The noisy runs in one district or at one mast.
#[derive(Clone, Copy)]
struct Runs {
    lasting: f32,
    brief: f32,
}

impl Runs {
    fn all(self) -> f32 {
        self.lasting + self.brief
    }

    /// The likelihood of each level, up to a factor, where the `usual` place has so many lasting runs for each brief one.
    fn likelihoods(self, usual: f32, sigma: f32) -> [f32; LEVELS] {
        let logarithms: [f32; LEVELS] = std::array::from_fn(|level| {
            let ratio = usual * SQRT_2.powf(float(level) - f32::from(USUAL_LEVEL));
            let share = ratio / (1.0 + ratio);
            let expected = share * self.all();
            // The noise, the chance of who was seen, and the place's own mix of lengths.
            let variance = sigma.powi(2) * (share.powi(2) + (1.0 - share).powi(2))
                + expected * (1.0 - share)
                + (WITHIN_LEVEL * expected * (1.0 - share)).powi(2);
            -0.5 * ((self.lasting - expected).powi(2) / variance + variance.ln())
        });
        let likeliest = logarithms[greatest(&logarithms)];
        logarithms.map(|logarithm| (logarithm - likeliest).exp())
    }
}

/// Gives a level to each district and mast that is busy enough.
pub fn learn(learned: &mut Learned, sum: &NoisySum, floor: u32) {
    let (pairs, _) = sum.values.as_chunks();
    let runs: Vec<Runs> = pairs.iter().map(|&[lasting, brief]| Runs { lasting, brief }).collect();
    let (districts, masts) = runs.split_at(runs.len() / 2);
    let districts = busy_places(districts, floor, QUORUM_SIGMAS * sum.sigma);
    let masts = busy_places(masts, floor, MAST_LEVEL_SIGMAS * sum.sigma);

    let lasting: f32 = districts.iter().flatten().map(|runs| runs.lasting).sum();
    let brief: f32 = districts.iter().flatten().map(|runs| runs.brief).sum();
    let is_usual_known = lasting > 0.0 && brief > 0.0;
    [learned.stopping_by_district, learned.stopping_by_mast] = [districts, masts].map(|places| {
        if is_usual_known { levels(&places, lasting / brief, sum.sigma) } else { String::new() }
    });
}

/// The runs of each place whose people exceed the floor by a `margin` for noise, and none for any other.
fn busy_places(places: &[Runs], floor: u32, margin: f32) -> Vec<Option<Runs>> {
    // A vector of norm one adds no more than √2 to the two coordinates of a place.
    let busy_from = SQRT_2 * (float(index(floor)) + margin);
    places.iter().map(|runs| (runs.all() > busy_from).then_some(*runs)).collect()
}

/// The letter of each place's posterior median level. The prior of the levels is that of all these places: empirical Bayes.
fn levels(places: &[Option<Runs>], usual: f32, sigma: f32) -> String {
    let likelihoods: Vec<Option<[f32; LEVELS]>> =
        places.iter().map(|runs| runs.map(|runs| runs.likelihoods(usual, sigma))).collect();
    let mut prior = [1.0; LEVELS];
    for _ in 0..ROUNDS {
        // One more place is the usual one, and no level becomes impossible.
        let mut expected = [1.0 / float(LEVELS); LEVELS];
        expected[usize::from(USUAL_LEVEL)] += 1.0;
        for likelihood in likelihoods.iter().flatten() {
            for (expected, chance) in expected.iter_mut().zip(posterior(&prior, likelihood)) {
                *expected += chance;
            }
        }
        prior = normalised(expected);
    }
    let mut letters = String::new();
    for likelihood in likelihoods {
        let letter = likelihood.and_then(|likelihood| letter(&posterior(&prior, &likelihood)));
        letters.push(letter.unwrap_or(AS_AROUND).into());
    }
    letters.trim_end_matches(char::from(AS_AROUND)).to_owned()
}

/// The letter of the median level.
fn letter(chances: &[f32; LEVELS]) -> Option<u8> {
    let level = u8::try_from(numbers::floor(quantile(chances, 0.5))).ok()?;
    Some(USUAL_STOPPING - USUAL_LEVEL + level)
}

fn posterior(prior: &[f32; LEVELS], likelihood: &[f32; LEVELS]) -> [f32; LEVELS] {
    normalised(std::array::from_fn(|level| prior[level] * likelihood[level]))
}
