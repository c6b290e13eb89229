//! Does the one person with these attributes have the secret?
//!
//! No answer counts fewer than 50 people, and still: for C, which is true of the person alone, and T, which is true of
//! about half of everybody, count(C and secret) = count((C and secret) or T) + count((C and secret) or not T) − count(T)
//! − count(not T).
//! Source: Denning, Denning & Schwartz 1979, §3 (general tracker).

use super::definition::Attack;
use crate::curve::Curve;
use crate::game::{Game, Measure, coins};
use crate::noise::{Lab, LabError, Noise};
use crate::world::census::{Census, GENDER, Person, TRAITS};

pub(super) const ATTACK: Attack = Attack {
    name: "differencing",
    about: "does the one person with these attributes have the secret?",
    source: "Denning, Denning & Schwartz 1979",
    play,
};

/// A person is in one of the counts by T, and in one or two of the others.
const COUNTS_OF_ONE: u32 = 3;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let census = Census::generated(20_000, &mut lab.rng(ATTACK.name));
    Ok(vec![game(lab, &census)?])
}

fn game(lab: &mut Lab<'_>, census: &Census) -> Result<Game, LabError> {
    let world =
        format!("{} people; the person has the secret in one of two scenarios", census.0.len());
    let question = "Does the one person with these attributes have the secret?";
    let mut game = Game::new(question, world, Measure::GuessedRight, 4);
    let rounds = lab.rounds(2_000, 1_000);
    let exact = rounds_of(lab, census, None, rounds)?;
    game.unprotected("exact counts, none under 50", exact, 0.99);
    let noise = Noise::new(COUNTS_OF_ONE, "0.05")?;
    let reached = rounds_of(lab, census, Some(noise), rounds)?;
    game.protected("noise at ρ 0.05", reached, noise.guarantee(1));
    Ok(game)
}

fn rounds_of(
    lab: &mut Lab<'_>,
    census: &Census,
    noise: Option<Noise>,
    rounds: usize,
) -> Result<Curve, LabError> {
    let mut unique = census.unique(TRAITS);
    lab.rng("targets").shuffle(&mut unique);
    unique.truncate(rounds);
    let each = rounds.div_ceil(unique.len().max(1)).next_multiple_of(2);
    unique.truncate(rounds / each);
    coins(unique.len(), each, |target, heads| {
        let target = census.0[unique[target]];
        let count = |asked: &dyn Fn(&Person, bool) -> bool| {
            let is = |person: &&Person| {
                let found = person.traits == target.traits;
                asked(person, found && heads)
            };
            u32::try_from(census.0.iter().filter(is).count()).unwrap_or(u32::MAX)
        };
        let half = |person: &Person| person.traits[GENDER] == target.traits[GENDER];
        let counts = [
            count(&|person, found| found || half(person)),
            count(&|person, found| found || !half(person)),
            count(&|person, _| half(person)),
            count(&|person, _| !half(person)),
        ];
        let answers = match noise {
            Some(noise) => lab.noisy(noise, &counts)?,
            // What an answer of fewer would say is never needed.
            None if counts.iter().any(|it| *it < 50) => return Ok(0.0),
            None => counts.iter().map(|it| f64::from(*it)).collect(),
        };
        Ok(answers[0] + answers[1] - answers[2] - answers[3] - 0.5)
    })
}

#[cfg(test)]
mod tests {
    use privacy::SeededEntropy;

    use super::*;
    use crate::game::Verdict;
    use crate::world::shared;

    #[test]
    fn everybody_unique_of_a_real_census_is_found_out() {
        let Some(census) = shared::adult() else { return };
        assert_eq!(census.unique(TRAITS).len(), 19_818);
        let mut entropy = SeededEntropy::new(1);
        let game = game(&mut Lab::new(1, true, &mut entropy), &census).unwrap();
        assert!((game.rows[0].reached.value - 1.0).abs() < 1e-12, "{:?}", game.rows[0]);
        assert_eq!(game.rows[1].verdict, Verdict::Holds);
    }
}
