//! What does the one who joined do? From what changed between two releases.
//!
//! One member of a group has left and another has joined since the last table; whoever left is known. (1) Take the old
//! count of a site from the new one. (2) Add what the one who left did: what remains is the one who joined.
//! Source: Fung et al. 2008, §3 (correspondence between releases); Denning 1980, §2 (differences over time).

use fastrand::Rng;

use super::definition::Attack;
use crate::curve::Curve;
use crate::game::{Game, Measure, coins};
use crate::noise::{Lab, LabError, Noise};

pub(super) const ATTACK: Attack = Attack {
    name: "releases-over-time",
    about: "what does the person who joined do? From what changed between two releases",
    source: "Fung et al. 2008; Denning 1980",
    play,
};

const PEOPLE: u32 = 500;

/// Sites of one person that count.
const LIMIT: u32 = 16;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = format!(
        "{PEOPLE} people; one left and one joined; the new member visits the site in one of two scenarios"
    );
    let question = "Does the new member visit this site?";
    let mut game = Game::new(question, world, Measure::GuessedRight, 2);
    let rounds = lab.rounds(8_000, 2_000);
    game.unprotected("exact counts, none under 50", changed(lab, None, 1, rounds)?, 0.99);
    game.unprotected("the same, plus one unknown change", changed(lab, None, 2, rounds)?, 0.7);
    let noise = Noise::new(LIMIT, "0.05")?;
    game.protected(
        "noise at ρ 0.05 each",
        changed(lab, Some(noise), 1, rounds)?,
        noise.guarantee(1),
    );
    Ok(vec![game])
}

/// Plays with two tables between which so many members changed.
fn changed(
    lab: &mut Lab<'_>,
    noise: Option<Noise>,
    members: usize,
    rounds: usize,
) -> Result<Curve, LabError> {
    let mut rng = lab.rng(ATTACK.name);
    coins(1, rounds, |_, visits| {
        // A site that a fifth to a half of all people visit: its count is of 50 people and more.
        let popularity = 0.2 + 0.3 * rng.f64();
        let visitor = |rng: &mut Rng| u32::from(rng.f64() < popularity);
        let stayed: u32 = (1..PEOPLE).map(|_| visitor(&mut rng)).sum::<u32>().max(50);
        let left = visitor(&mut rng);
        let (mut before, mut after) = (stayed + left, stayed + u32::from(visits));
        for _ in 1..members {
            before += visitor(&mut rng);
            after += visitor(&mut rng);
        }
        let published = match noise {
            Some(noise) => lab.noisy(noise, &[before, after])?,
            None => vec![f64::from(before), f64::from(after)],
        };
        Ok(published[1] - published[0] + f64::from(left) - 0.5)
    })
}
