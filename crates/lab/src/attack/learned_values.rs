//! Is this phone in the data? Asked of what the model of stays learns from the network, which each manifest publishes.
//!
//! The target is as conspicuous as a phone can be: it is used in one hour only, and at another mast each time. So all of
//! its vector lies on that hour. The attacker knows everybody else, lets the program learn from them alone, and compares
//! that hour's share of phone use in the two manifests.
//! Source: Nasr, Song, Thakurta, Papernot & Carlini 2021 (a planted vector among clipped ones).

use std::path::Path;

use serde_json::Value;
use support::float;

use super::definition::Attack;
use crate::engine::Instance;
use crate::engine::survey::EXACT;
use crate::engine::trial::{Terms, Trial, check};
use crate::game::{Game, Layer, Measure, coins, in_turn, is_heads};
use crate::guarantee::Guarantee;
use crate::noise::{Lab, LabError};
use crate::number;
use crate::world::records::{MONTHS, Map, Month, People};

pub(super) const ATTACK: Attack = Attack {
    name: "learned-values",
    about: "is this phone in the data? From the values that the model of stays learns from the network",
    source: "Nasr, Song, Thakurta, Papernot & Carlini 2021",
    play,
};

const QUESTION: &str = "Is this phone among those that the model learned from?";

/// The norm that a person's vector is clipped to, in units.
const NORM: u32 = 4_096;

/// What the target would add without clipping: thirty norms.
const EXTREME: i32 = 30 * NORM.cast_signed();

/// Each hour of the day is a round. The number is even, so that its coin is the same in each manifest.
const HOURS: usize = 24;

/// The known phones of an hour: about seven standard deviations of the noise.
const KNOWN: u32 = 120;

const MASTS: usize = 4;

/// The month of the known phones alone, and the one that has the targets too.
const WITHOUT_TARGETS: Month = MONTHS[4];
const WITH_TARGETS: Month = MONTHS[5];

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = "everybody else is known; a person with thirty times the usual vector, or not";
    let mut game = Game::new(QUESTION, world.to_owned(), Measure::ToldApart, 1);
    let (rounds, rho) = (lab.rounds(20_000, 4_000), "0.05".parse()?);
    let whole = |is_there: bool| [EXTREME * i32::from(is_there)];
    let clipped = |is_there: bool| {
        let mut vector = whole(is_there);
        privacy::ClippedVector::clip(&mut vector, NORM);
        vector
    };
    let mut told_apart = |vector: &dyn Fn(bool) -> [i32; 1]| {
        coins(1, rounds, |_, is_there| {
            Ok(lab.noisy_sum(&vector(is_there), (NORM, rho))?[0] - f64::from(NORM) / 2.0)
        })
    };
    game.unprotected("noise at ρ 0.05, without clipping", told_apart(&whole)?, 0.99);
    game.control("the same, without the person", told_apart(&|_| whole(false))?);
    game.protected("noise at ρ 0.05, with clipping", told_apart(&clipped)?, Guarantee::of(rho));
    let engine = lab.program.map(|program| on_program(lab, program)).transpose()?;
    Ok([game].into_iter().chain(engine).collect())
}

fn on_program(lab: &Lab<'_>, program: &Path) -> Result<Game, LabError> {
    let pairs = lab.rounds(20, 2);
    let rounds = pairs * HOURS;
    let world = format!(
        "{pairs} pairs of manifests with {KNOWN} known phones in each hour, and one more or not"
    );
    let mut game =
        Game::new(QUESTION, world, Measure::ToldApart, 2 * HOURS).on(Layer::Engine).asking(2);
    let exact = |is_there: bool| f64::from(u8::from(is_there)) - 0.5;
    game.unprotected(EXACT, in_turn(rounds, |_, it| exact(it)), lab.at_least(0.95, 0.7));
    game.control("the same, without the person", in_turn(rounds, |_, _| exact(false)));

    let trial = loaded(program)?;
    let (mut differences, mut paid) = (Vec::new(), 0.0_f64);
    for _ in 0..pairs {
        // A copy has its own ledger, and so draws new noise.
        let copy = trial.instance.copy(&[])?;
        let (without, with) = (learn(&copy, WITHOUT_TARGETS)?, learn(&copy, WITH_TARGETS)?);
        // The prior has few phones by night, so a program that learns nothing fails this check.
        let phones = |share: &f64| Some(share * float(HOURS) * f64::from(KNOWN));
        check(without.use_by_hour.iter().map(|share| (KNOWN.into(), phones(share))))?;
        differences.extend((0..HOURS).map(|at| with.use_by_hour[at] - without.use_by_hour[at]));
        paid = paid.max(with.rho);
    }
    let reached = in_turn(rounds, |round, _| differences[round]);
    game.protected("the program's use of phones by hour", reached, Guarantee::of_price(paid));
    Ok(game)
}

/// An instance with both months, whose whole budget pays for one sum: its gate, and the sum with its calibration.
fn loaded(program: &Path) -> Result<Trial, LabError> {
    let mut trial = Trial::new(program, Map::grid(MASTS))?;
    trial.adopt(Terms::of_questions(2), &[])?;
    let known = || (0..HOURS).map(|hour| used_in(hour, KNOWN));
    let targets = (0..HOURS).filter(|hour| is_heads(*hour)).map(|hour| used_in(hour, 1));
    trial.load(WITHOUT_TARGETS, &known().collect::<Vec<_>>())?;
    trial.load(WITH_TARGETS, &known().chain(targets).collect::<Vec<_>>())?;
    Ok(trial)
}

/// Phones that are used in one hour only, every ten minutes and each time at another mast.
fn used_in(hour: usize, count: u32) -> People {
    let events = (0..6).map(|turn| (60 * hour + 10 * turn, turn % MASTS)).collect();
    People { events, ..People::at(0, count) }
}

/// What a manifest says of a calibration.
struct Learned {
    /// The share of each hour in the use of phones.
    use_by_hour: [f64; HOURS],
    /// Its price.
    rho: f64,
}

/// Asks for the first sum of a month, which pays for a calibration, and reads the manifest of its answer.
fn learn(instance: &Instance, month: Month) -> Result<Learned, LabError> {
    let answer = instance.run(&["query", "SELECT COUNT(*) FROM stay", "--period", month.0], "")?;
    let id = answer["questions"][0]["id"].as_str().unwrap_or_default();
    let manifest = instance.read(&format!("answers/{id}/manifest.json"))?;
    learned_in(&manifest).ok_or_else(|| LabError::Engine(format!("{id} has no learned values")))
}

fn learned_in(manifest: &str) -> Option<Learned> {
    let manifest: Value = serde_json::from_str(manifest).ok()?;
    let rho = manifest["inference"]["calibration"]["rho"].as_str()?.parse().ok()?;
    let values = manifest["codes_hash"]["learned_of_network"].as_str()?;
    let mut values: Value = serde_json::from_str(values).ok()?;
    let pace: [f64; HOURS] = serde_json::from_value(values["use_by_hour"].take()).ok()?;
    let all: f64 = pace.iter().sum();
    Some(Learned { use_by_hour: pace.map(|of_hour| of_hour / all), rho: number::rho(rho) })
}
