//! Who of these people has the secret? All of them at once, from many counts of random halves.
//!
//! (1) Each answer a_i counts those of a known set S_i who have the secret. (2) Find 0 ≤ x ≤ 1 for which Σ|Σ_{j ∈ S_i}
//! x_j − a_i| is least, a linear program. (3) Whoever has x_j above a half is guessed to have the secret.
//! Source: Dinur & Nissim 2003, Theorem 4 (that it must work); Dwork, McSherry & Talwar 2007, §3 (least absolute
//! deviations); Cohen & Nissim 2020 (against a real system).

use fastrand::Rng;

use super::definition::Attack;
use crate::curve::{Curve, Guess};
use crate::game::{Game, Measure};
use crate::noise::{Lab, LabError, Noise};
use crate::program::{Program, Row};

pub(super) const ATTACK: Attack = Attack {
    name: "reconstruction",
    about: "who has the secret? Reconstructed for everybody at once, from counts of large groups",
    source: "Dinur & Nissim 2003; Cohen & Nissim 2020",
    play,
};

const PEOPLE: usize = 200;
const QUESTIONS: u32 = 1_600;

#[derive(Clone, Copy)]
enum Release {
    Exact,
    Tens,
    Noise(Noise),
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = format!(
        "{PEOPLE} people, {QUESTIONS} counts of about 100 of them; the two scenarios differ in one person's secret"
    );
    let question = "Does this person have the secret?";
    let mut game = Game::new(question, world, Measure::GuessedRight, 1_600);
    let mut rng = lab.rng(ATTACK.name);
    let exact = worlds(lab, Release::Exact, 1, &mut rng)?;
    game.unprotected("exact counts", exact.1, 0.95);
    let tens = worlds(lab, Release::Tens, lab.rounds(5, 1), &mut rng)?;
    game.unprotected("exact counts rounded to tens", tens.1, 0.9);
    for rho in ["0.5", "0.1"] {
        let noise = Noise::new(QUESTIONS, rho)?;
        let (changed, reached) = worlds(lab, Release::Noise(noise), lab.rounds(5, 1), &mut rng)?;
        game.protected(&format!("noise at ρ {rho}"), reached, noise.guarantee(changed));
    }
    Ok(vec![game])
}

/// The most questions that one person was in, and what was guessed of everybody.
fn worlds(
    lab: &mut Lab<'_>,
    release: Release,
    worlds: usize,
    rng: &mut Rng,
) -> Result<(u32, Curve), LabError> {
    let (mut guesses, mut changed) = (Vec::new(), 0);
    for _ in 0..worlds {
        let secrets: Vec<bool> = (0..PEOPLE).map(|_| rng.bool()).collect();
        let half = |_| (0..PEOPLE).filter(|_| rng.bool()).collect::<Vec<usize>>();
        let asked: Vec<Vec<usize>> = (0..QUESTIONS).map(half).collect();
        for person in 0..PEOPLE {
            let times = asked.iter().filter(|it| it.binary_search(&person).is_ok()).count();
            changed = changed.max(u32::try_from(times).unwrap_or(u32::MAX));
        }
        let count = |set: &Vec<usize>| set.iter().map(|it| u32::from(secrets[*it])).sum::<u32>();
        let counts: Vec<u32> = asked.iter().map(count).collect();
        let answers = match release {
            Release::Exact => counts.iter().map(|it| f64::from(*it)).collect(),
            Release::Tens => counts.iter().map(|it| f64::from((it + 5) / 10 * 10)).collect(),
            Release::Noise(noise) => lab.noisy(noise, &counts)?,
        };
        let found = least_deviations(PEOPLE, &asked, &answers)?;
        let guess = |(target, &heads)| Guess { target, heads, score: found[target] - 0.5 };
        guesses.extend(secrets.iter().enumerate().map(guess));
    }
    Ok((changed, Curve::of(&guesses)))
}

/// The x between 0 and 1, one for each of `people`, that errs least over all sums of `sets`.
fn least_deviations(
    people: usize,
    sets: &[Vec<usize>],
    answers: &[f64],
) -> Result<Vec<f64>, LabError> {
    // After the people's variables come two for each answer: how far it is too high, and how far too low.
    let mut program = Program { cost: vec![0.0; people], ..Program::default() };
    for (set, &answer) in sets.iter().zip(answers) {
        let error = program.cost.len();
        program.cost.extend([1.0, 1.0]);
        let errors = [(error, 1.0), (error + 1, -1.0)];
        let terms = set.iter().map(|person| (*person, 1.0)).chain(errors).collect();
        program.equal.push(Row { terms, sum: answer });
        program.at_most.push(Row { terms: vec![(error, -1.0)], sum: 0.0 });
        program.at_most.push(Row { terms: vec![(error + 1, -1.0)], sum: 0.0 });
    }
    for person in 0..people {
        program.at_most.push(Row { terms: vec![(person, 1.0)], sum: 1.0 });
        program.at_most.push(Row { terms: vec![(person, -1.0)], sum: 0.0 });
    }
    let mut found = program.solve()?;
    found.truncate(people);
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::world::shared;

    /// The answers that a real system gave, with the truth: everybody's secret follows.
    #[test]
    fn the_answers_of_a_real_system_give_everybody_away() {
        for range in ["2000_3000", "5000_7000"] {
            let Some(truth) = shared::rows(&format!("oracles/diffix/truth_{range}.csv")) else {
                return;
            };
            let people: Vec<(f64, f64)> =
                truth.iter().map(|it| (it[0].parse().unwrap(), it[1].parse().unwrap())).collect();
            let answers = shared::rows(&format!("oracles/diffix/answers_{range}.csv")).unwrap();
            let (mut sets, mut counts) = (Vec::new(), Vec::new());
            for row in &answers {
                let [power, factor, offset] =
                    [0, 1, 2].map(|column| row[column].parse::<f64>().unwrap());
                // Suppressed answers say nothing; powers of 1 and 2 ask of everybody.
                let (Ok(answer), false) = (
                    row[3].parse::<f64>(),
                    [1.0_f64, 2.0].iter().any(|it| (it - power).abs() < 1e-9),
                ) else {
                    continue;
                };
                let asked = |id: f64| {
                    let place = offset * (id * factor).powf(power);
                    ((place + 0.5).floor() - place.floor()).abs() < 0.5
                };
                sets.push((0..people.len()).filter(|it| asked(people[*it].0)).collect::<Vec<_>>());
                counts.push(answer);
            }
            assert!(sets.len() > 3_400, "{}", sets.len());
            let found = least_deviations(people.len(), &sets, &counts).unwrap();
            let right =
                people.iter().zip(&found).filter(|(it, found)| (it.1 > 0.5) == (**found > 0.5));
            assert_eq!(right.count(), people.len(), "{range}");
        }
    }
}
