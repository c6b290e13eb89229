//! Was this person at the mast? From the zones among which its tile is divided.
//!
//! The shares of a mast's tile are public, and a stay is counted in one of its zones, drawn by those shares. The attacker
//! knows the person's mast, and everybody else. (1) Take the others from the count of each zone. (2) The ratio of
//! likelihoods is that of each zone, weighted by its share. In the program the others' zones are secret too, so (3) add
//! up all zones of the tile. The bound is that of one person: a person who counted in several zones would exceed it.
//! Source: Ricciato et al. 2020 (footprints of cells); Neyman & Pearson 1933, §III (the ratio of likelihoods).

use std::path::Path;

use super::definition::Attack;
use crate::engine::survey::EXACT;
use crate::engine::trial::{MOST, Question, Terms, Trial, check, crowd, list};
use crate::game::{Game, Layer, Measure, coins, in_turn, is_heads};
use crate::noise::{Lab, LabError, Noise};
use crate::world::records::{self, Map, People, Sector};

pub(super) const ATTACK: Attack = Attack {
    name: "footprint",
    about: "was this person at the mast? From the zones that share its tile",
    source: "Ricciato et al. 2020; Neyman & Pearson 1933",
    play,
};

const QUESTION: &str = "Was this person at the mast?";

/// The shares of the tile's zones, from a mast inside one zone to a mast at a corner of three.
const TILES: [(&str, [f64; 3]); 2] =
    [("one zone has 90 %", [0.9, 0.1, 0.0]), ("three share it", [0.4, 0.3, 0.3])];

/// The others in each zone.
const OTHERS: u32 = 200;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = "the shares of three zones and everybody else are known; the person is absent in one of two scenarios";
    let mut game = Game::new(QUESTION, world.to_owned(), Measure::ToldApart, 3);
    let (rounds, mut rng) = (lab.rounds(20_000, 4_000), lab.rng(ATTACK.name));
    let mut counts = |shares: [f64; 3], is_there: bool| {
        let drawn = rng.f64();
        let own = usize::from(drawn >= shares[0]) + usize::from(drawn >= shares[0] + shares[1]);
        [0, 1, 2].map(|zone| OTHERS + u32::from(is_there && zone == own))
    };
    let shares = TILES[1].1;
    let mut exact = |is_there| score(shares, &counts(shares, is_there).map(f64::from), 0.1);
    game.unprotected(EXACT, in_turn(rounds, |_, is_there| exact(is_there)), 0.99);
    game.control("the same, without the person", in_turn(rounds, |_, _| exact(false)));
    let noise = Noise::new(1, "0.05")?;
    for (name, shares) in TILES {
        let reached = coins(1, rounds, |_, is_there| {
            Ok(score(shares, &lab.noisy(noise, &counts(shares, is_there))?, noise.sigma().powi(2)))
        })?;
        game.protected(&format!("noise at ρ 0.05; {name}"), reached, noise.guarantee(1));
    }
    let engine = lab.program.map(|it| on_program(lab, it)).transpose()?;
    Ok([game].into_iter().chain(engine).collect())
}

/// The logarithm of the ratio of likelihoods, where noise has this variance.
fn score(shares: [f64; 3], read: &[f64], variance: f64) -> f64 {
    let ratio =
        |(share, read): (&f64, &f64)| share * ((read - f64::from(OTHERS) - 0.5) / variance).exp();
    shares.iter().zip(read).map(ratio).sum::<f64>().ln()
}

/// One mast stands on the border of two districts.
fn on_program(lab: &Lab<'_>, program: &Path) -> Result<Game, LabError> {
    // Half of them are drawn into each district, give or take 4 σ.
    let (rounds, others) = (lab.rounds(2_100, 84), 2 * crowd(2, MOST) + 50);
    let world = format!(
        "{rounds} groups of {others} known people at a mast between two districts, and one more or not"
    );
    let mut game = Game::new(QUESTION, world, Measure::ToldApart, 2).on(Layer::Engine);
    let exact = |is_there: bool| others + u32::from(is_there);
    let score = |both: f64| both - f64::from(others) - 0.5;
    let naive = in_turn(rounds, |_, is_there| score(exact(is_there).into()));
    game.unprotected(EXACT, naive, lab.at_least(0.99, 0.8));
    game.control("the same, without the person", in_turn(rounds, |_, _| score(others.into())));
    let side = |(district, north)| Sector { district, at: [0.0, north], residents: None };
    let map = Map { sectors: [(0, 0.3), (1, -0.3)].map(side).into(), masts: vec![[0.0, 0.0]] };
    let group = |home| People::at(home, exact(is_heads(home))).staying(10, [0]);
    let people: Vec<People> = (0..rounds).map(group).collect();
    let trial = Trial::of(program, map, Terms::of_questions(1), &people)?;
    let condition = format!("v.area IN ({})", list([0, 1].map(records::place)));
    let answers = trial.ask(&[Question { view: "stay", condition, by: &["area"] }], &[])?;
    let both =
        |round| (0..2).map(|it| answers.get(0, round, &[records::place(it)])).sum::<Option<f64>>();
    check((0..rounds).map(|it| (exact(is_heads(it)).into(), both(it))))?;
    let reached = in_turn(rounds, |round, _| both(round).map_or(0.0, score));
    game.protected("the program's view stay, at ρ 0.5", reached, answers.guarantee(1));
    Ok(game)
}
