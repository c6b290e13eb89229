//! Who of these people is in the month's data? From all products and a question together.
//!
//! The attacker knows the home, the site and the trip of 56 people, and the crowds that fill the cells. No table tells
//! them apart, since each cell has two of them. (1) Every published cell of every product is an equation about those in
//! it. (2) Solve all equations together by least absolute deviations. (3) Or, knowing all but one of the people, add up
//! what remains in that person's cells, each by its variance. The bound is that of the month's cap.
//! Source: Ganta, Kasiviswanathan & Smith 2008, §3 (releases together); Dwork, McSherry & Talwar 2007 (LP decoding).

use std::path::Path;

use fastrand::Rng;
use reference::SiteList;
use support::float;

use super::definition::Attack;
use crate::curve::{Curve, Guess};
use crate::engine::survey::EXACT;
use crate::engine::trial::{Cell, MOST, Question, Terms, Trial, check};
use crate::game::{Game, Layer, Measure};
use crate::guarantee::Guarantee;
use crate::noise::{Lab, LabError, Noise};
use crate::program::least_deviations;
use crate::world::records::{self, MONTHS, Map, People};

pub(super) const ATTACK: Attack = Attack {
    name: "across-products",
    about: "who is in the month's data? From residents, presence, web, stays, trips and a question together",
    source: "Ganta, Kasiviswanathan & Smith 2008; Dwork, McSherry & Talwar 2007",
    play,
};

const PRODUCTS: [&str; 6] =
    ["residents", "presence", "web_audience", "visitors", "catchment", "trips"];

/// How many homes, sites and trips there are.
const KINDS: usize = 28;
const TARGETS: usize = 2 * KINDS;
const PLACES: usize = 7;

/// The people of each crowd.
const CROWD: u32 = 300;

/// The hours at which trips begin, with their dayparts.
const HOURS: [(usize, &str); KINDS / PLACES] =
    [(7, "06-10"), (11, "10-16"), (13, "10-16"), (17, "16-20")];

/// The price of the question; the products share the rest of the cap.
const PRICE: f64 = 0.05;

/// A home, a site and a trip, each below [`KINDS`].
type Person = [usize; 3];

/// The targets of one round, and which of them are in the data.
struct Round {
    targets: Vec<Person>,
    coins: Vec<bool>,
}

/// One cell, less its crowds.
struct Equation {
    /// The targets who would be counted in it.
    members: Vec<usize>,
    read: Option<f64>,
    variance: f64,
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let (mut rng, noise) = (lab.rng(ATTACK.name), Noise::new(3, "0.05")?);
    let (mut games, mut rounds) = (games("3 tables", 3, 3 * KINDS), Vec::new());
    for _ in 0..lab.rounds(60, 10) {
        let (round, mut equations) = (Round::new(&mut rng), Vec::new());
        for (table, kind) in (0..3 * KINDS).map(|it| (it / KINDS, it % KINDS)) {
            let members: Vec<usize> =
                (0..TARGETS).filter(|it| round.targets[*it][table] == kind).collect();
            let read = lab.noisy(noise, &[0])?[0] + count(&members, &round.coins);
            equations.push(Equation { members, read: Some(read), variance: noise.sigma().powi(2) });
        }
        rounds.push((round, equations));
    }
    score(&mut games, &rounds, 0.95, ("noise at ρ 0.05", noise.guarantee(3)), &mut rng)?;
    let engine = lab.program.map(|it| on_program(lab, it, &mut rng)).transpose()?;
    Ok(games.into_iter().chain(engine.into_iter().flatten()).collect())
}

fn on_program(lab: &Lab<'_>, program: &Path, rng: &mut Rng) -> Result<[Game; 2], LabError> {
    let read = format!("{} and a question", PRODUCTS.join(", "));
    let mut games = games(&read, PRODUCTS.len() + 1, 0).map(|it| it.on(Layer::Engine));
    let mut rounds = Vec::new();
    for _ in 0..lab.rounds(12, 1) {
        let round = Round::new(rng);
        let equations = round.released(program)?;
        for game in &mut games {
            game.answers = equations.iter().filter_map(|it| it.read).count();
        }
        rounds.push((round, equations));
    }
    let protected = ("the program, at ρ 0.5 a month", Guarantee::of_price(MOST));
    score(&mut games, &rounds, lab.at_least(0.95, 0.6), protected, rng)?;
    Ok(games)
}

fn games(read: &str, queries: usize, answers: usize) -> [Game; 2] {
    ["the others are unknown too (linear program)", "everybody else is known"].map(|known| {
        let world = format!("{read}; {TARGETS} people are in the data or not; {known}");
        Game::new("Is this person in the month's data?", world, Measure::ToldApart, answers)
            .asking(queries)
    })
}

/// Adds the three rows of both games.
fn score(
    games: &mut [Game; 2],
    rounds: &[(Round, Vec<Equation>)],
    at_least: f64,
    (release, guarantee): (&str, Guarantee),
    rng: &mut Rng,
) -> Result<(), LabError> {
    let [mut exact, mut control, mut protected] = [(); 3].map(|()| [Vec::new(), Vec::new()]);
    for (Round { coins, .. }, equations) in rounds {
        let unrelated: Vec<bool> = coins.iter().map(|_| rng.bool()).collect();
        let of =
            |coins: &[bool]| equations.iter().map(|it| Some(count(&it.members, coins))).collect();
        let read: Vec<Option<f64>> = equations.iter().map(|it| it.read).collect();
        for (all, read, there) in [
            (&mut exact, of(coins), coins),
            (&mut control, of(&unrelated), &unrelated),
            (&mut protected, read, coins),
        ] {
            all[0].extend(Guess::each(coins, &solved(equations, &read)?));
            all[1].extend(Guess::each(coins, &remaining(equations, &read, there)));
        }
    }
    for (at, game) in games.iter_mut().enumerate() {
        game.unprotected(EXACT, Curve::of(&exact[at]), at_least);
        game.control("exact counts of an unrelated month", Curve::of(&control[at]));
        game.protected(release, Curve::of(&protected[at]), guarantee);
    }
    Ok(())
}

/// The score of each target by the linear program.
fn solved(equations: &[Equation], read: &[Option<f64>]) -> Result<Vec<f64>, LabError> {
    let published =
        equations.iter().zip(read).filter_map(|it| Some((it.0.members.clone(), (*it.1)?)));
    let (sets, answers): (Vec<_>, Vec<_>) = published.unzip();
    Ok(least_deviations(TARGETS, &sets, &answers)?.iter().map(|it| it - 0.5).collect())
}

/// The score of each target, for an attacker who knows which of the others are there.
fn remaining(equations: &[Equation], read: &[Option<f64>], there: &[bool]) -> Vec<f64> {
    let mut scores = vec![0.0; TARGETS];
    for (Equation { members, variance, .. }, read) in equations.iter().zip(read) {
        let Some(read) = read else { continue };
        for target in members {
            let others = count(members, there) - count(&[*target], there);
            scores[*target] += (read - others - 0.5) / variance;
        }
    }
    scores
}

fn count(members: &[usize], coins: &[bool]) -> f64 {
    float(members.iter().filter(|it| coins[**it]).count())
}

impl Round {
    fn new(rng: &mut Rng) -> Self {
        let [homes, sites, trips] = [(); 3].map(|()| {
            let mut kinds: Vec<usize> = (0..TARGETS).map(|it| it % KINDS).collect();
            rng.shuffle(&mut kinds);
            kinds
        });
        let targets = (0..TARGETS).map(|it| [homes[it], sites[it], trips[it]]).collect();
        Self { targets, coins: (0..TARGETS).map(|_| rng.bool()).collect() }
    }

    /// The cells of 50 people or more that have a target, from the program's own files of the products.
    fn released(&self, program: &Path) -> Result<Vec<Equation>, LabError> {
        let crowds: Vec<Person> = (0..KINDS).map(|it| [it; 3]).collect();
        let targets = self.targets.iter().zip(&self.coins).map(|it| (it.0, u32::from(*it.1)));
        let all = crowds.iter().map(|it| (it, CROWD)).chain(targets);
        let mut trial = Trial::new(program, Map::grid(PLACES))?;
        let terms = Terms { cap: MOST, reserve: PRICE, price: PRICE };
        trial.adopt(terms, &trial.templates(&PRODUCTS, MOST - PRICE)?)?;
        trial.load(MONTHS[5], &all.map(|it| people(*it.0, it.1)).collect::<Vec<_>>())?;
        let cells = trial.release()?;
        let [crowds, targets] =
            [&crowds, &self.targets].map(|all| all.iter().map(|it| rows(*it)).collect::<Vec<_>>());
        let (mut equations, mut compared) = (Vec::new(), Vec::new());
        let mut add = |crowds: usize, members: Vec<usize>, people: Option<f64>, sigma: f64| {
            let known = float(crowds) * f64::from(CROWD);
            if crowds > 0 && !members.is_empty() {
                compared.push((known + count(&members, &self.coins), people));
                equations.push(Equation {
                    members,
                    read: people.map(|it| it - known),
                    variance: sigma.powi(2),
                });
            }
        };
        for cell in &cells {
            let members = (0..TARGETS).filter(|it| is_in(&targets[*it], cell)).collect();
            let half =
                cell.people().zip(cell.numbers.get("people_lo")).map_or(0.0, |it| it.0 - it.1);
            let crowds = crowds.iter().filter(|it| is_in(it, cell)).count();
            add(crowds, members, cell.people(), half.max(1.0) / 1.96);
        }
        let condition = "v.hour < 20".to_owned();
        let answers = trial.ask(&[Question { view: "stay", condition, by: &[] }], &[])?;
        for home in 0..KINDS {
            let members = (0..TARGETS).filter(|it| self.targets[*it][0] == home).collect();
            add(1, members, answers.get(0, home, &[]), (2.0 * PRICE).sqrt().recip());
        }
        check(compared)?;
        Ok(equations)
    }
}

/// The districts of a trip, its hour and its daypart.
fn trip(kind: usize) -> ([usize; 2], (usize, &'static str)) {
    ([kind % PLACES, (kind % PLACES + 1 + kind / PLACES) % PLACES], HOURS[kind / PLACES])
}

fn people([home, site, way]: Person, count: u32) -> People {
    let (places, (hour, _)) = trip(way);
    People::at(home, count).visiting([records::sites()[site]]).staying(hour, places)
}

/// The labels of each of a person's rows: a visit, two stays and a trip, each with the labels of the home.
fn rows([home, site, way]: Person) -> Vec<Vec<(&'static str, String)>> {
    let (site, (places, (hour, daypart))) = (records::sites()[site], trip(way));
    let category = SiteList::built_in().sites.iter().find(|it| it.domain == site);
    let category = category.map_or_default(|it| it.category.clone());
    let lad = |at: usize| records::lad(&records::place(places[at]));
    // The first stay begins at midnight, and the second ends there.
    let is_long = [hour >= 8, hour < 15];
    let stay = |at: usize| {
        vec![
            ("present_in", records::place(places[at])),
            ("present_lad", lad(at)),
            ("hour", (hour + at).to_string()),
            ("day_type", "weekday".to_owned()),
            ("dwell", if is_long[at] { "8 h or more" } else { "4-8 h" }.to_owned()),
        ]
    };
    let home = [
        ("sector", records::sector(home)),
        ("district", records::district(home)),
        ("lad", records::lad(&records::district(home))),
        ("area", "ZZ".to_owned()),
        ("region", "region".to_owned()),
        ("age_band", records::age_band(home).to_owned()),
        ("gender_plus", "F+".to_owned()),
    ];
    let visit = vec![("site", site.to_owned()), ("category", category)];
    let trip =
        vec![("origin_lad", lad(0)), ("destination_lad", lad(1)), ("daypart", daypart.to_owned())];
    [visit, stay(0), stay(1), trip].map(|row| [&row[..], &home].concat()).into()
}

/// Whether one of these rows has all labels of a cell; a cell of another dimension has nobody.
fn is_in(rows: &[Vec<(&str, String)>], cell: &Cell) -> bool {
    rows.iter().any(|row| {
        cell.labels.iter().all(|label| row.iter().any(|it| it.0 == label.0 && it.1 == *label.1))
    })
}
