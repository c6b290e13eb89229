//! Was this person among the travellers? Asked of a release that pays for trips, not for people.
//!
//! Each trip has noise enough to hide one trip, and a person makes many. (1) For each of the person's trips, the ratio of
//! the likelihoods of its count with and without it. (2) Their logarithms, added up.
//! Source: Dwork & Roth 2014, Theorem 2.2 (privacy of groups: k trips cost k times ε).

use fastrand::Rng;

use super::definition::Attack;
use crate::curve::Curve;
use crate::game::{Game, Measure, coins};
use crate::guarantee::Guarantee;
use crate::noise::{Lab, LabError, Noise};
use crate::world::chance::laplace;

pub(super) const ATTACK: Attack = Attack {
    name: "trips",
    about: "was this person among the travellers? The noise hides a trip, not a person",
    source: "Dwork & Roth 2014",
    play,
};

/// What a trip costs elsewhere.
const EPSILON: f64 = 0.66;

/// Trips of a person in a month, each from and to somewhere else.
const TRIPS: u32 = 32;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = format!(
        "{TRIPS} trips per person; everybody else is known; the person is absent in one of two scenarios"
    );
    let question = "Was this person among the travellers?";
    let mut game = Game::new(question, world, Measure::GuessedRight, 32);
    let rounds = lab.rounds(20_000, 4_000);
    let mut rng = lab.rng(ATTACK.name);
    let one = by_trip(1, rounds, &mut rng)?;
    let guarantee = Guarantee::Epsilon { epsilon: EPSILON, delta: 0.0 };
    game.protected("ε 0.66 per trip, one trip", one, guarantee);
    let all = by_trip(TRIPS, rounds, &mut rng)?;
    game.unprotected("ε 0.66 per trip, 32 trips", all, 0.93);
    let noise = Noise::new(TRIPS, "0.05")?;
    let reached = coins(1, rounds, |_, there| {
        let counts: Vec<u32> = (0..TRIPS).map(|_| u32::from(there)).collect();
        Ok(lab.noisy(noise, &counts)?.iter().map(|it| it - 0.5).sum())
    })?;
    game.protected("ρ 0.05 per person-month, 32 trips", reached, noise.guarantee(TRIPS));
    Ok(vec![game])
}

fn by_trip(trips: u32, rounds: usize, rng: &mut Rng) -> Result<Curve, LabError> {
    coins(1, rounds, |_, there| {
        let ratio = |_| {
            let count = f64::from(u32::from(there)) + laplace(1.0 / EPSILON, rng);
            (count.abs() - (count - 1.0).abs()) * EPSILON
        };
        Ok((0..trips).map(ratio).sum())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_accuracy_is_as_published() {
        for (trips, expected) in [(1, 0.640), (8, 0.801), (16, 0.887), (32, 0.955)] {
            let found = by_trip(trips, 100_000, &mut Rng::with_seed(1)).unwrap().accuracy.value;
            assert!((found - expected).abs() < 0.005, "{trips}: {found}");
        }
    }
}
