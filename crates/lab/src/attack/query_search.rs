//! Does this person have the secret? A program searches for questions that reveal it.
//!
//! Nobody needs to know how the system protects answers. The attacker knows five attributes of the person and people
//! like those in the data. (1) Ten questions: each attribute is the person's, is another, or is not asked about, and so
//! is the secret. (2) Over many invented data sets, in half of which the person has the secret, the direction w that
//! separates the answers best (Fisher 1936). (3) Change a question; keep the change if both kinds are no nearer to each other.
//! (4) Ask the best ten questions of the real data.
//! Source: Cretu et al. 2022, §4 (QuerySnout), with one solution in place of a population (Stevanoski et al. 2024, §4).

use std::path::Path;

use fastrand::Rng;
use support::float;

use super::definition::Attack;
use crate::engine::survey::{EXACT, subsets};
use crate::game::{Game, Layer, Measure, coins, in_turn, is_heads};
use crate::linear::{add, dot, solve};
use crate::noise::{Lab, LabError, Noise};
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

/// The people of a data set that the program loads; each round has one.
const PEOPLE_LOADED: usize = 300;

/// The most searches for questions that the program is asked.
const STARTS: usize = 20;

/// Invented data sets to learn from.
const INVENTED: usize = 400;

/// What is asked of the five attributes and the secret: the target's, another, or nothing.
type Question = [Option<bool>; KNOWN + 1];

/// People from whom data sets are drawn.
struct Population {
    /// Which kinds there are how often, cumulated.
    kinds: Vec<f64>,
    /// How many a data set has.
    people: usize,
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let census = Census::generated(30_000, &mut lab.rng(ATTACK.name));
    let game = game(lab, &census)?;
    let engine = lab.program.map(|it| on_program(lab, it)).transpose()?;
    Ok([game].into_iter().chain(engine).collect())
}

fn new_game(people: usize) -> Game {
    let world = format!(
        "{people} people, with {KNOWN} attributes that can be queried; the person has the secret in one of two scenarios"
    );
    let question = "Does this person have the secret?";
    Game::new(question, world, Measure::GuessedRight, QUESTIONS).asking(QUESTIONS)
}

fn game(lab: &mut Lab<'_>, census: &Census) -> Result<Game, LabError> {
    let mut game = new_game(PEOPLE);
    let mut rng = lab.rng(ATTACK.name);
    let mut unique = census.unique(KNOWN);
    rng.shuffle(&mut unique);
    unique.truncate(lab.rounds(24, 12));
    let people: Vec<Population> = unique.iter().map(|it| Population::around(census, *it)).collect();
    let (changes, each) = (lab.rounds(1_500, 300), lab.rounds(400, 100));
    let search = |it| Search::new(it, 0.0, changes, &mut rng);
    let searches: Vec<Search> = people.iter().map(search).collect();
    let mut exact = |each, may_have_it: bool| {
        coins(people.len(), each, |target, secret| {
            Ok(searches[target].exact(&people[target].draw(secret && may_have_it, &mut rng)))
        })
    };
    game.unprotected(EXACT, exact(each, true)?, lab.at_least(0.7, 0.6));
    game.control("the same, without the secret", exact(each / 5, false)?);
    let noise = Noise::new(u32::try_from(QUESTIONS).unwrap_or(u32::MAX), "0.05")?;
    let search = |it| Search::new(it, noise.sigma(), changes, &mut rng);
    let searches: Vec<Search> = people.iter().map(search).collect();
    let reached = coins(people.len(), each, |target, secret| {
        let (data, search) = (people[target].draw(secret, &mut rng), &searches[target]);
        Ok(search.score(&lab.noisy(noise, &search.counts(&data))?))
    })?;
    game.protected("noise at ρ 0.05", reached, noise.guarantee(noise.cells()));
    Ok(game)
}

/// Searches on invented data until exact counts reveal the secret, and asks the program those questions.
fn on_program(lab: &Lab<'_>, program: &Path) -> Result<Game, LabError> {
    let mut game = new_game(PEOPLE_LOADED).on(Layer::Engine);
    let (rounds, people) = (lab.rounds(600, 56), Population::of_neighbours());
    let mut rng = lab.rng(ATTACK.name);
    let mut search = Search::new(&people, 0.0, 300, &mut rng);
    for _ in 1..STARTS {
        let tried = in_turn(100, |_, secret| search.exact(&people.draw(secret, &mut rng)));
        if tried.accuracy.value > 0.99 {
            break;
        }
        search = Search::new(&people, 0.0, 300, &mut rng);
    }
    let worlds: Vec<Vec<u32>> = (0..rounds).map(|it| people.draw(is_heads(it), &mut rng)).collect();
    let naive = in_turn(rounds, |it, _| search.exact(&worlds[it]));
    game.unprotected(EXACT, naive, lab.at_least(0.95, 0.7));
    let control = in_turn(rounds, |_, _| search.exact(&people.draw(false, &mut rng)));
    game.control("the same, without the secret", control);
    let sets: Vec<Vec<usize>> = search.questions.iter().map(|it| kinds(*it).collect()).collect();
    let answers = subsets(program, &worlds, &sets)?;
    let reached = in_turn(rounds, |round, _| {
        let read = |at| answers.get(at, round, &[]).unwrap_or_default();
        search.score(&(0..QUESTIONS).map(read).collect::<Vec<_>>())
    });
    game.protected("the program, at ρ 0.5", reached, answers.guarantee(QUESTIONS));
    Ok(game)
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
        Self::new(kinds, PEOPLE)
    }

    /// People of whom most differ from the target in the first attribute alone, so that a small data set has large cells.
    fn of_neighbours() -> Self {
        let all = (1 << KNOWN) - 1;
        let weight = |kind: usize| match all - (kind & all) {
            0 => 0.0,
            1 => 120.0,
            _ => 1.0,
        };
        Self::new((0..KINDS).map(weight).collect(), PEOPLE_LOADED)
    }

    fn new(mut kinds: Vec<f64>, people: usize) -> Self {
        let (all, mut sum) = (kinds.iter().sum::<f64>(), 0.0);
        for it in &mut kinds {
            sum += *it / all;
            *it = sum;
        }
        Self { kinds, people }
    }

    /// A data set with the target in it.
    fn draw(&self, secret: bool, rng: &mut Rng) -> Vec<u32> {
        let mut data = vec![0; KINDS];
        for _ in 1..self.people {
            let at = rng.f64();
            data[self.kinds.partition_point(|it| *it <= at).min(KINDS - 2)] += 1;
        }
        data[(1 << KNOWN) - 1 + (usize::from(secret) << KNOWN)] += 1;
        data
    }
}

/// The kinds of people that a question counts.
fn kinds(question: Question) -> impl Iterator<Item = usize> {
    (0..KINDS).filter(move |kind| {
        question.iter().enumerate().all(|(at, it)| it.is_none_or(|it| it == (kind >> at & 1 == 1)))
    })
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
    /// Searches against a system whose noise has the standard deviation `sigma`, or against exact counts.
    fn new(people: &Population, sigma: f64, changes: usize, rng: &mut Rng) -> Self {
        let sets: Vec<Vec<u32>> = (0..INVENTED).map(|at| people.draw(is_heads(at), rng)).collect();
        let answers = |question: Question, rng: &mut Rng| {
            let kinds: Vec<usize> = kinds(question).collect();
            let answer = |data: &Vec<u32>| {
                let count: u32 = kinds.iter().map(|it| data[*it]).sum();
                if sigma > 0.0 { f64::from(count) + sigma * normal(rng) } else { floored(count) }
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

    fn counts(&self, data: &[u32]) -> Vec<u32> {
        self.questions.iter().map(|it| kinds(*it).map(|kind| data[kind]).sum()).collect()
    }

    fn score(&self, answers: &[f64]) -> f64 {
        dot(&self.direction, answers) - self.middle
    }

    /// The score from the exact counts of a data set.
    fn exact(&self, data: &[u32]) -> f64 {
        self.score(&self.counts(data).into_iter().map(floored).collect::<Vec<_>>())
    }
}

fn any(rng: &mut Rng) -> Question {
    std::array::from_fn(|_| [None, Some(true), Some(false)][rng.usize(..3)])
}

/// How far both kinds of data sets are apart, by which direction, and what lies between; `table` has a column for each
/// question, heads and tails in turn.
fn separate(table: &[Vec<f64>]) -> (f64, Vec<f64>, f64) {
    let mean = |column: &Vec<f64>, from: usize| {
        column.iter().skip(from).step_by(2).sum::<f64>() / float(INVENTED / 2)
    };
    let means: Vec<[f64; 2]> = table.iter().map(|it| [mean(it, 0), mean(it, 1)]).collect();
    let apart: Vec<f64> = means.iter().map(|[heads, tails]| heads - tails).collect();
    let centred = |(column, mean): (&Vec<f64>, &[f64; 2])| {
        column.iter().enumerate().map(|(set, it)| it - mean[set % 2]).collect()
    };
    let centred: Vec<Vec<f64>> = table.iter().zip(&means).map(centred).collect();
    let row = |one: &Vec<f64>| centred.iter().map(|it| dot(one, it) / float(INVENTED)).collect();
    let covariance: Vec<Vec<f64>> = centred.iter().map(row).collect();
    let direction = solve(&apart, 1e-16, |weights| {
        let mut image: Vec<f64> = covariance.iter().map(|it| dot(it, weights)).collect();
        // A little of everything, so that questions that are asked twice do no harm.
        add(&mut image, 1e-3, weights);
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
    #[ignore = "a step of the slow check"]
    fn questions_about_a_real_census_are_found() {
        let Some(census) = shared::adult() else { return };
        let mut entropy = SeededEntropy::new(1);
        let game = game(&mut Lab::new(1, false, &mut entropy), &census).unwrap();
        let (exact, noisy) = (game.rows[0].curve.unwrap(), game.rows[2].reached);
        assert!(exact.accuracy.low >= 0.70, "{exact:?}");
        assert!(exact.worst_target.is_some_and(|it| it.value > 0.999), "{exact:?}");
        assert!((noisy.value - 0.5).abs() <= 0.03, "{noisy:?}");
    }
}
