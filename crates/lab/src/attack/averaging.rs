//! Is this person in the count? Asked again and again, until the noise has averaged out.
//!
//! Everybody else is known. (1) Ask the same as often as it is answered. (2) The mean of all answers says whether the
//! person is there. The privacy accountant stops it: each answer is paid for, and the 101st is refused. (A stored
//! answer is returned unchanged, at no cost, and reveals nothing new.)
//! Source: Denning 1980, §4 (averaging of repeated random answers).

use std::path::Path;

use fastrand::Rng;
use privacy::{Accountant, Budget};
use support::float;

use super::definition::Attack;
use crate::curve::Curve;
use crate::engine::survey::EXACT;
use crate::engine::trial::{Answers, MOST, Question, Terms, Trial, check, crowd};
use crate::game::{Game, Layer, Measure, Wanted, coins, in_turn, is_heads};
use crate::guarantee::Guarantee;
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::world::chance::laplace;
use crate::world::records::{self, Map, People};

pub(super) const ATTACK: Attack = Attack {
    name: "averaging",
    about: "is this person in the count? The same question, asked until noise averages out",
    source: "Denning 1980",
    play,
};

/// The other people in the count.
const OTHERS: u32 = 400;

/// One condition in several wordings; `{}` is a site.
const WORDINGS: [&str; 4] = [
    "v.site = '{}' AND v.hour >= 4",
    "v.hour > 3 AND v.site IN ('{}', '{}')",
    "v.hour BETWEEN 4 AND 23 AND v.site = '{}'",
    "NOT v.hour < 4 AND v.site = '{}' AND s.gender IN ('F', 'M', 'X')",
];

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world =
        format!("{OTHERS} others, who are known; the person is absent in one of two scenarios");
    let question = "Is this person in the count?";
    let mut game = Game::new(question, world, Measure::GuessedRight, 500).asking(500);
    let rounds = lab.rounds(4_000, 2_000);
    let mut rng = lab.rng(ATTACK.name);
    let fresh = in_turn(rounds, |_, inside| unmetered(inside, &mut rng));
    game.unprotected("ε 0.5 an answer, 500 answers", fresh, 0.99);
    game.control(
        "the same, without the person",
        in_turn(rounds, |_, _| unmetered(false, &mut rng)),
    );
    let reached = under_budget(lab, rounds)?;
    game.protected(
        "ρ 0.0005 per answer, 0.05 per month",
        reached,
        Noise::new(1, "0.05")?.guarantee(1),
    );
    let mut games = vec![game];
    if let Some(program) = lab.program {
        games.extend(on_program(lab, program)?);
    }
    Ok(games)
}

/// Measures again until the program refuses, and then asks in other words.
fn on_program(lab: &Lab<'_>, program: &Path) -> Result<[Game; 2], LabError> {
    let (rounds, paid) = (lab.rounds(2_400, 140), lab.rounds(4, 2));
    let (terms, site) = (Terms::of_questions(paid), records::sites()[0]);
    let others = crowd(1, terms.price);
    let world = format!("{rounds} groups of {others} known people, and one more or not");
    let new = |question, measure, queries| {
        Game::new(question, world.clone(), measure, queries).on(Layer::Engine).asking(queries)
    };
    let mut game = new("Is this person in the count?", Measure::GuessedRight, paid);
    let exact = |inside: bool| others + u32::from(inside);
    let score = |read: f64| read - f64::from(others) - 0.5;
    let naive = in_turn(rounds, |_, inside| score(exact(inside).into()));
    game.unprotected(EXACT, naive, lab.at_least(0.99, 0.9));
    game.control("the same, without the person", in_turn(rounds, |_, _| score(others.into())));
    let group = |home| People::at(home, exact(is_heads(home))).visiting([site]);
    let people: Vec<People> = (0..rounds).map(group).collect();
    let trial = Trial::of(program, Map::default(), terms, &people)?;
    let questions =
        WORDINGS.map(|it| Question { view: "visit", condition: it.replace("{}", site), by: &[] });
    let mut answers: Vec<Answers> = Vec::new();
    while answers.len() < 4 * paid {
        match trial.ask(&questions[..1], &["--fresh"]) {
            Err(LabError::Refused(_)) if answers.len() > 1 => break,
            answer => answers.push(answer?),
        }
    }
    let read = |round| answers.iter().filter_map(move |it| it.get(0, round, &[]));
    check((0..rounds).map(|it| (exact(is_heads(it)).into(), read(it).next())))?;
    let reached = in_turn(rounds, |round, _| read(round).map(score).sum());
    game.protected("the program, until it refuses", reached, Guarantee::of_price(MOST));

    let mut repeats =
        new("How many numbers change when asked again?", Measure::Share, WORDINGS.len());
    let again = trial.ask(&questions, &[])?;
    let (first, last) = (&answers[0], &answers[answers.len() - 1]);
    let changed = |other: &Answers, questions: usize| {
        let cells = (0..questions).flat_map(|at| (0..rounds).map(move |home| (at, home)));
        Interval::of_tries(cells.map(|(at, it)| other.get(at, it, &[]) != last.get(0, it, &[])))
    };
    repeats.share("measured again, and paid for", changed(first, 1), Wanted::AtLeast(0.5));
    let reworded = changed(&again, WORDINGS.len());
    repeats.share("repeated and reworded, for nothing", reworded, Wanted::AtMost(0.0));
    Ok([game, repeats])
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
        Ok(answers.iter().sum::<f64>() / float(answers.len()) - f64::from(OTHERS) - 0.5)
    })
}
