//! Does this person have the secret? A program searches for questions that reveal it.
//!
//! Nobody needs to know how the system protects answers. The attacker knows five attributes of the person and people
//! like those in the data. (1) Ten questions: each attribute is the person's, is another, or is not asked about, and so
//! is the secret. (2) Over many invented data sets, in half of which the person has the secret, the direction w that
//! separates the answers best (Fisher 1936). (3) Change a question; keep the change if both kinds are no nearer to each other.
//! (4) Ask the best ten questions of the real data.
//! Source: Cretu et al. 2022, §4 (QuerySnout), with one solution in place of a population (Stevanoski et al. 2024, §4).

use fastrand::Rng;

use super::definition::Attack;
use crate::curve::Curve;
use crate::game::{Game, Measure, coins};
use crate::linear::{add, dot, solve};
use crate::noise::{Lab, LabError, Noise};
use crate::number::real;
use crate::world::census::Census;
use crate::world::chance::normal;

pub(super) const ATTACK: Attack = Attack {
    name: "query-search",
    about: "does this person have the secret? A program searches for questions that reveal it",
    source: "Cretu et al. 2022; Stevanoski et al. 2024",
    play,
};

/// Attributes that the attacker knows.
const KNOWN: usize = 5;

/// People by which of the known attributes they share with the target, and by the secret.
const KINDS: usize = 1 << (KNOWN + 1);

const QUESTIONS: usize = 10;
const PEOPLE: usize = 8_000;
const TARGETS: usize = 12;

/// Invented data sets to learn from.
const INVENTED: usize = 400;

/// What is asked of the five attributes and the secret: the target's, another, or nothing.
type Question = [Option<bool>; KNOWN + 1];

/// Which kinds of people there are how often, cumulated.
struct Population(Vec<f64>);

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let census = Census::generated(30_000, &mut lab.rng(ATTACK.name));
    Ok(vec![game(lab, &census)?])
}

fn game(lab: &mut Lab<'_>, census: &Census) -> Result<Game, LabError> {
    let world = format!(
        "{PEOPLE} people, with {KNOWN} attributes that can be queried; the person has the secret in one of two scenarios"
    );
    let question = "Does this person have the secret?";
    let mut game = Game::new(question, world, Measure::GuessedRight, QUESTIONS);
    let exact = found(lab, census, None)?;
    game.unprotected("exact counts, none under 50", exact, 0.65);
    let noise = Noise::new(u32::try_from(QUESTIONS).unwrap_or(u32::MAX), "0.05")?;
    game.protected(
        "noise at ρ 0.05",
        found(lab, census, Some(noise))?,
        noise.guarantee(noise.cells()),
    );
    Ok(game)
}

fn found(lab: &mut Lab<'_>, census: &Census, noise: Option<Noise>) -> Result<Curve, LabError> {
    let mut rng = lab.rng(ATTACK.name);
    let mut unique = census.unique(KNOWN);
    rng.shuffle(&mut unique);
    let people = unique.iter().take(TARGETS).map(|it| Population::around(census, *it));
    let people: Vec<Population> = people.collect();
    let changes = lab.rounds(1_500, 300);
    let searches: Vec<Search> =
        people.iter().map(|it| Search::new(it, noise, changes, &mut rng)).collect();
    coins(TARGETS, lab.rounds(200, 100), |target, secret| {
        let data = people[target].draw(secret, &mut rng);
        let search = &searches[target];
        let counts: Vec<u32> = search.questions.iter().map(|it| count(&data, *it)).collect();
        let answers = match noise {
            Some(noise) => lab.noisy(noise, &counts)?,
            None => counts.into_iter().map(floored).collect(),
        };
        Ok(dot(&search.direction, &answers) - search.middle)
    })
}

impl Population {
    /// Everybody but the target, by what they share with the target.
    fn around(census: &Census, target: usize) -> Self {
        let traits = census.0[target].traits;
        let mut kinds = vec![0.0; KINDS];
        for (_, person) in census.0.iter().enumerate().filter(|it| it.0 != target) {
            let shared = (0..KNOWN).filter(|it| person.traits[*it] == traits[*it]);
            let kind: usize = shared.map(|it| 1 << it).sum();
            kinds[kind + (usize::from(person.secret) << KNOWN)] += 1.0;
        }
        let mut sum = 0.0;
        for it in &mut kinds {
            sum += *it / real(census.0.len() - 1);
            *it = sum;
        }
        Self(kinds)
    }

    /// A data set with the target in it.
    fn draw(&self, secret: bool, rng: &mut Rng) -> Vec<u32> {
        let mut data = vec![0; KINDS];
        for _ in 1..PEOPLE {
            let at = rng.f64();
            data[self.0.partition_point(|it| *it <= at).min(KINDS - 1)] += 1;
        }
        data[(1 << KNOWN) - 1 + (usize::from(secret) << KNOWN)] += 1;
        data
    }
}

fn count(data: &[u32], question: Question) -> u32 {
    let asked = |kind: &usize| {
        question.iter().enumerate().all(|(at, it)| it.is_none_or(|it| it == (kind >> at & 1 == 1)))
    };
    (0..KINDS).filter(asked).map(|kind| data[kind]).sum()
}

/// An exact answer; nothing is published about fewer than 50.
fn floored(count: u32) -> f64 {
    if count < 50 { 0.0 } else { f64::from(count) }
}

/// The questions to ask, and what their answers say.
struct Search {
    questions: Vec<Question>,
    direction: Vec<f64>,
    middle: f64,
}

impl Search {
    fn new(people: &Population, noise: Option<Noise>, changes: usize, rng: &mut Rng) -> Self {
        let sets: Vec<Vec<u32>> = (0..INVENTED).map(|at| people.draw(at % 2 == 0, rng)).collect();
        let answers = |question: Question, rng: &mut Rng| {
            let answer = |data: &Vec<u32>| match noise {
                Some(noise) => f64::from(count(data, question)) + noise.sigma() * normal(rng),
                None => floored(count(data, question)),
            };
            sets.iter().map(answer).collect::<Vec<f64>>()
        };
        let mut questions: Vec<Question> = (0..QUESTIONS).map(|_| any(rng)).collect();
        let mut table: Vec<Vec<f64>> = questions.iter().map(|it| answers(*it, rng)).collect();
        let (mut best, mut direction, mut middle) = separate(&table);
        for _ in 0..changes {
            let at = rng.usize(..QUESTIONS);
            let mut question = match rng.usize(..4) {
                0 => any(rng),
                _ => questions[rng.usize(..QUESTIONS)],
            };
            question[rng.usize(..=KNOWN)] = any(rng)[0];
            let column = std::mem::replace(&mut table[at], answers(question, rng));
            let found = separate(&table);
            if found.0 >= best {
                questions[at] = question;
                (best, direction, middle) = found;
            } else {
                table[at] = column;
            }
        }
        Self { questions, direction, middle }
    }
}

fn any(rng: &mut Rng) -> Question {
    std::array::from_fn(|_| [None, Some(true), Some(false)][rng.usize(..3)])
}

/// How far both kinds of data sets are apart, by which direction, and what lies between; `table` has a column for each
/// question, heads and tails in turn.
fn separate(table: &[Vec<f64>]) -> (f64, Vec<f64>, f64) {
    let mean = |column: &Vec<f64>, from: usize| {
        column.iter().skip(from).step_by(2).sum::<f64>() / real(INVENTED / 2)
    };
    let means: Vec<[f64; 2]> = table.iter().map(|it| [mean(it, 0), mean(it, 1)]).collect();
    let apart: Vec<f64> = means.iter().map(|[heads, tails]| heads - tails).collect();
    let centred: Vec<Vec<f64>> = (0..INVENTED)
        .map(|set| table.iter().zip(&means).map(|(it, mean)| it[set] - mean[set % 2]).collect())
        .collect();
    let direction = solve(&apart, 1e-16, |weights| {
        // A little of everything, so that questions that are asked twice do no harm.
        let mut image: Vec<f64> = weights.iter().map(|it| it * 1e-3).collect();
        for answers in &centred {
            add(&mut image, dot(answers, weights) / real(INVENTED), answers);
        }
        image
    });
    let middle =
        direction.iter().zip(&means).map(|(it, mean)| it * f64::midpoint(mean[0], mean[1])).sum();
    (dot(&direction, &apart), direction, middle)
}

#[cfg(test)]
mod tests {
    use privacy::SeededEntropy;

    use super::*;
    use crate::world::shared;

    #[test]
    fn questions_about_a_real_census_are_found() {
        let Some(census) = shared::adult() else { return };
        let mut entropy = SeededEntropy::new(1);
        let curve = found(&mut Lab::new(1, false, &mut entropy), &census, None).unwrap();
        assert!(curve.accuracy.value >= 0.70, "{curve:?}");
        assert!(curve.worst_target.is_some_and(|it| it.value > 0.99), "{curve:?}");
    }
}
