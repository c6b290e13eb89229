//! Does this person have the secret? Asked of a system whose noise depends on the question and its people.
//!
//! Such noise cannot be averaged out, and gives away whether two questions have the same people. For each of k known
//! attributes: (1) count those with all other attributes and the secret; (2) count them again without whoever has the
//! person's value of this attribute, which is the person alone. If the person lacks the secret, both have the same
//! people and their difference is of N(0, 2); else of N(1, 2k + 2). (3) Add up the logarithms of both likelihoods' ratio.
//! Source: Gadotti et al. 2019, §4.1 (differential noise exploitation attack).

use fastrand::Rng;

use super::definition::Attack;
use crate::game::{Game, Measure, coins};
use crate::noise::{Lab, LabError, Noise};
use crate::world::chance::normal;

pub(super) const ATTACK: Attack = Attack {
    name: "sticky-noise",
    about: "does this person have the secret? The noise is determined by the question and the people counted",
    source: "Gadotti et al. 2019",
    play,
};

/// Attributes that the attacker knows of the person.
const KNOWN: u32 = 5;

/// People with all but one of the attributes and the secret.
const OTHERS: u32 = 80;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = format!(
        "{KNOWN} attributes are known, {OTHERS} others share all but one; the person has the secret in one of two scenarios"
    );
    let question = "Does this person have the secret?";
    let mut game = Game::new(question, world, Measure::GuessedRight, 10);
    let mut rng = lab.rng(ATTACK.name);
    let rounds = lab.rounds(20_000, 10_000);
    let sticky = coins(1, rounds, |_, secret| Ok(sticky(KNOWN, secret, f64::round, &mut rng)))?;
    game.unprotected("noise by question and people", sticky, 0.88);
    // The person is in one answer of each pair.
    let noise = Noise::new(KNOWN, "0.05")?;
    let reached = coins(1, rounds, |_, secret| {
        let counts: Vec<u32> =
            (0..KNOWN).flat_map(|_| [OTHERS + u32::from(secret), OTHERS]).collect();
        let answers = lab.noisy(noise, &counts)?;
        Ok(answers.chunks(2).map(|pair| pair[0] - pair[1] - 0.5).sum())
    })?;
    game.protected("noise at ρ 0.05", reached, noise.guarantee(KNOWN));
    Ok(vec![game])
}

/// The score after `known` pairs of answers, which pass through `printed`.
fn sticky(known: u32, secret: bool, printed: fn(f64) -> f64, rng: &mut Rng) -> f64 {
    let wide = f64::from(2 * known + 2);
    let mut score = 0.0;
    for _ in 0..known {
        // Each condition has two layers of noise: one by its words, one by its words and people.
        let conditions = |rng: &mut Rng| (0..known).map(|_| normal(rng)).sum::<f64>();
        let words = conditions(rng);
        let people = conditions(rng);
        let others = if secret { conditions(rng) } else { people };
        let first = printed(f64::from(OTHERS + u32::from(secret)) + words + people);
        let second = printed(f64::from(OTHERS) + words + others + normal(rng) + normal(rng));
        let apart = first - second;
        let without = -apart.powi(2) / 4.0 - 2_f64.ln() / 2.0;
        score += -(apart - 1.0).powi(2) / (2.0 * wide) - wide.ln() / 2.0 - without;
    }
    score
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn as_many_are_found_out_as_was_published() {
        // Computed elsewhere for answers that are not rounded.
        for (known, expected) in [(3, 0.811), (4, 0.876), (5, 0.921), (7, 0.972)] {
            let mut rng = Rng::with_seed(1);
            let curve = coins(1, 100_000, |_, secret| Ok(sticky(known, secret, |it| it, &mut rng)));
            let found = curve.unwrap().accuracy.value;
            assert!((found - expected).abs() < 0.005, "{known}: {found}");
        }
    }
}
