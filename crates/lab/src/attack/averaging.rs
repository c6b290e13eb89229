//! Is this person in the count? Asked again and again, until the noise has averaged out.
//!
//! Everybody else is known. (1) Ask the same as often as it is answered. (2) The mean of all answers says whether the
//! person is there. The privacy accountant stops it: each answer is paid for, and the 101st is refused. (A stored
//! answer is returned unchanged, at no cost, and reveals nothing new.)
//! Source: Denning 1980, §4 (averaging of repeated random answers).

use fastrand::Rng;
use privacy::{Accountant, Budget};

use super::definition::Attack;
use crate::curve::Curve;
use crate::game::{Game, Measure, coins};
use crate::noise::{Lab, LabError, Noise};
use crate::number::real;
use crate::world::chance::laplace;

pub(super) const ATTACK: Attack = Attack {
    name: "averaging",
    about: "is this person in the count? The same question, asked until noise averages out",
    source: "Denning 1980",
    play,
};

/// The other people in the count.
const OTHERS: u32 = 400;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world =
        format!("{OTHERS} others, who are known; the person is absent in one of two scenarios");
    let question = "Is this person in the count?";
    let mut game = Game::new(question, world, Measure::GuessedRight, 500);
    let rounds = lab.rounds(4_000, 2_000);
    let mut rng = lab.rng(ATTACK.name);
    let fresh = coins(1, rounds, |_, inside| Ok(unmetered(inside, &mut rng)))?;
    game.unprotected("ε 0.5 an answer, 500 answers", fresh, 0.99);
    let reached = under_budget(lab, rounds)?;
    game.protected(
        "ρ 0.0005 per answer, 0.05 per month",
        reached,
        Noise::new(1, "0.05")?.guarantee(1),
    );
    Ok(vec![game])
}

/// Laplace noise, new for each answer.
fn unmetered(inside: bool, rng: &mut Rng) -> f64 {
    let people = f64::from(OTHERS + u32::from(inside));
    let sum: f64 = (0..500).map(|_| people + laplace(2.0, rng)).sum();
    sum / 500.0 - f64::from(OTHERS) - 0.5
}

fn under_budget(lab: &mut Lab<'_>, rounds: usize) -> Result<Curve, LabError> {
    let of = |rho: &str| Ok::<_, LabError>(Budget { rho: rho.parse()?, ..Budget::ZERO });
    let (cost, month) = (of("0.0005")?, of("0.05")?);
    let noise = Noise::new(1, "0.0005")?;
    coins(1, rounds, |_, inside| {
        let mut accountant = Accountant::new(month, Budget::ZERO);
        let mut answers = Vec::new();
        while accountant.charge(cost).is_ok() {
            answers.extend(lab.noisy(noise, &[OTHERS + u32::from(inside)])?);
        }
        Ok(answers.iter().sum::<f64>() / real(answers.len()) - f64::from(OTHERS) - 0.5)
    })
}
