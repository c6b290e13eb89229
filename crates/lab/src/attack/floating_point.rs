//! Is this person in the count? From the last digits of noise in floating point.
//!
//! The usual sampler adds λ·ln(U) for a U of 53 bits, so that of all numbers near a count only some can come out, and
//! other ones for the next count. (1) For each count that it may be, look whether some U within four steps of the right
//! one gives exactly this number. (2) Where only one count can, it is that.
//! The kernel draws whole numbers, exactly: all of them can come out, whatever the count.
//! Source: Mironov 2012, §4.

use std::path::Path;

use fastrand::Rng;
use support::float;

use super::definition::Attack;
use crate::engine::survey::subsets;
use crate::engine::trial::{MOST, crowd};
use crate::game::{Game, Layer, Measure, Wanted, coins, in_turn, is_heads};
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::number::whole;

pub(super) const ATTACK: Attack = Attack {
    name: "floating-point",
    about: "is this person in the count? From the last digits of its noise",
    source: "Mironov 2012",
    play,
};

/// 2⁻⁵³: the step of U.
const STEP: f64 = 1.0 / 9_007_199_254_740_992.0;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let question = "Is this person in the count?";
    let world = "nobody else; the person is absent in one of two scenarios".to_owned();
    let mut game = Game::new(question, world, Measure::ToldApart, 1);
    let rounds = lab.rounds(20_000, 10_000);
    let mut rng = lab.rng(ATTACK.name);
    // The same noise in whole numbers would let 0.73 through.
    let naive = coins(1, rounds, |_, there| Ok(score(drawn(there, 1.0, &mut rng), 1.0)))?;
    game.unprotected("ε 1 in floating point", naive, 0.87);
    let noise = Noise::new(1, "0.5")?;
    let mut kernel = |there: bool| Ok(score(lab.noisy(noise, &[u32::from(there)])?[0], 1.0));
    game.protected(
        "ρ 0.5 by the kernel",
        coins(1, rounds, |_, it| kernel(it))?,
        noise.guarantee(1),
    );
    let control = coins(1, rounds, |_, _| Ok(score(drawn(false, 1.0, &mut rng), 1.0)))?;
    game.control("floating point, without the person", control);
    let engine = lab.program.map(|it| on_program(lab, it, &mut rng)).transpose()?;
    Ok([game].into_iter().chain(engine.into_iter().flatten()).collect())
}

/// The digits of the program's answers, as JSON prints them, less a crowd that the attacker knows.
///
/// Adding a crowd rounds the telling digits away, so a second game checks what rules the attack out: whole numbers.
fn on_program(lab: &Lab<'_>, program: &Path, rng: &mut Rng) -> Result<[Game; 2], LabError> {
    let (rounds, others) = (lab.rounds(2_400, 112), crowd(1, MOST));
    let world = format!("{rounds} groups of {others} known people, and one more or not");
    let mut game =
        Game::new("Is this person in the count?", world, Measure::ToldApart, 1).on(Layer::Engine);
    let mut naive = |there| score(drawn(there, 1.0, rng), 1.0);
    game.unprotected(
        "ε 1 in floating point",
        in_turn(rounds, |_, it| naive(it)),
        lab.at_least(0.87, 0.6),
    );
    game.control("floating point, without the person", in_turn(rounds, |_, _| naive(false)));
    let worlds: Vec<Vec<u32>> =
        (0..rounds).map(|it| vec![others + u32::from(is_heads(it))]).collect();
    let answers = subsets(program, &worlds, &[vec![0]])?;
    let read =
        |round, _| answers.get(0, round, &[]).map_or(0.0, |it| score(it - f64::from(others), 1.0));
    game.protected("the program, at ρ 0.5", in_turn(rounds, read), answers.guarantee(1));
    let question = "How many answers have digits after the point?";
    let mut digits = Game::new(question, game.world.clone(), Measure::Share, 1).on(Layer::Engine);
    let share = |all: Vec<f64>| Interval::of_tries(all.iter().map(|it| it.fract() != 0.0));
    let floating = (0..rounds).map(|it| drawn(is_heads(it), 1.0, rng) + f64::from(others));
    digits.share("ε 1 in floating point", share(floating.collect()), Wanted::AtLeast(0.9));
    let published = (0..rounds).filter_map(|it| answers.get(0, it, &[]));
    digits.share("the program, at ρ 0.5", share(published.collect()), Wanted::AtMost(0.0));
    Ok([game, digits])
}

/// A count with Laplace noise as most programs draw it.
fn drawn(there: bool, scale: f64, rng: &mut Rng) -> f64 {
    let unit = float(1 + rng.usize(..1 << 53)) * STEP;
    let noise = scale * unit.ln();
    f64::from(u8::from(there)) + if rng.bool() { noise } else { -noise }
}

/// 1 where only a count of one can have given this, −1 where only a count of none can.
fn score(found: f64, scale: f64) -> f64 {
    let possible = |count: f64| {
        let away = found - count;
        let near = whole((-away.abs() / scale).exp() / STEP + 0.5);
        let gives = |step: usize| {
            let noise = scale * (float(step) * STEP).ln();
            let given = count + if away < 0.0 { noise } else { -noise };
            given.to_bits() == found.to_bits()
        };
        f64::from(u8::from((near.saturating_sub(4).max(1)..=(near + 4).min(1 << 53)).any(gives)))
    };
    possible(1.0) - possible(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_in_three_single_outputs_are_decided_and_none_wrongly() {
        for (scale, expected) in [(1.0, 0.634), (10.0, 0.621)] {
            let (mut rng, mut decided) = (Rng::with_seed(1), 0);
            for round in 0..20_000 {
                let there = round % 2 == 0;
                let score = score(drawn(there, scale, &mut rng), scale);
                if score.abs() > 0.5 {
                    assert_eq!(score > 0.0, there);
                    decided += 1;
                }
            }
            let share = f64::from(decided) / 20_000.0;
            assert!((share - expected).abs() < 0.02, "λ {scale}: {share}");
        }
    }
}
