//! Tables of a game, counted by the program.
//!
//! The floor hides the few people whom an attack is about. So every cell also gets a crowd that the attacker knows and
//! subtracts, as a partner could who owns some SIMs (privacy model §10). What remains is those few, with the program's
//! noise. The same cells without noise are a release in which every count is 50 or more.

use std::path::Path;

use fastrand::Rng;
use support::float;

use super::trial::{Answers, MOST, Question, Terms, Trial, check, crowd, list};
use crate::curve::{Curve, Guess};
use crate::game::{Game, Layer, Measure};
use crate::guarantee::Guarantee;
use crate::noise::LabError;
use crate::world::records::{self, Map, People};

/// The name of the naive release.
pub(crate) const EXACT: &str = "exact counts, none under 50";

/// What the cells of a table are.
#[derive(Clone, Copy)]
pub(crate) enum Layout {
    /// So many sites, 32 at most.
    Sites(usize),
    /// Districts at evenly spaced hours; a cell is `slot * places + place`, and a person has one in each slot.
    Places { places: usize, slots: usize },
}

/// A number for each cell, in each round.
pub(crate) type Tables = Vec<Vec<f64>>;

impl Layout {
    pub const fn cells(self) -> usize {
        match self {
            Self::Sites(sites) => sites,
            Self::Places { places, slots } => places * slots,
        }
    }

    /// The exact table of these people.
    pub fn count(self, people: &[Vec<usize>]) -> Vec<f64> {
        let mut counts = vec![0.0; self.cells()];
        people.iter().flatten().for_each(|cell| counts[*cell] += 1.0);
        counts
    }

    /// The table of each round's people as the program publishes it at ρ `price`, less the crowd; and its bound.
    pub fn publish(
        self,
        program: &Path,
        price: f64,
        rounds: &[Vec<Vec<usize>>],
    ) -> Result<(Tables, Guarantee), LabError> {
        let (crowd, sites) = (crowd(self.bound(), price), records::sites());
        let (map, question, crowded) = self.parts(&sites);
        let mut people = Vec::new();
        for (home, own) in rounds.iter().enumerate() {
            people
                .extend(crowded.iter().map(|it| self.people(People::at(home, crowd), it, &sites)));
            people.extend(own.iter().map(|it| self.people(People::at(home, 1), it, &sites)));
        }
        let trial = Trial::of(program, map, Terms { price, ..Terms::of_questions(1) }, &people)?;
        let answers = trial.ask(&[question], &[])?;
        let read = |home| {
            let cell = |cell| answers.get(0, home, &self.labels(cell, &sites));
            (0..self.cells()).map(cell).collect::<Vec<_>>()
        };
        let (read, crowd): (Vec<_>, _) = ((0..rounds.len()).map(read).collect(), f64::from(crowd));
        let exact = rounds.iter().flat_map(|it| self.count(it)).map(|it| it + crowd);
        check(exact.zip(read.concat()))?;
        let few = |table: Vec<Option<f64>>| {
            table.iter().map(|it| it.map_or(0.0, |it| it - crowd)).collect()
        };
        Ok((read.into_iter().map(few).collect(), answers.guarantee(1)))
    }

    /// The cells for which noise is sized. Of places, the program measures them first, and that takes part of the price.
    const fn bound(self) -> usize {
        match self {
            Self::Sites(sites) => sites,
            Self::Places { slots, .. } => slots * 3 / 2,
        }
    }

    /// The map, the question, and the cells of crowds that fill every cell once.
    fn parts(self, sites: &[&str]) -> (Map, Question, Vec<Vec<usize>>) {
        match self {
            Self::Sites(all) => {
                let question = Question::of_sites(sites.iter().copied().take(all));
                (Map::default(), Question { by: &["site"], ..question }, vec![(0..all).collect()])
            }
            Self::Places { places, slots } => {
                let hours: Vec<String> = (0..slots).map(|it| hour(it, slots).to_string()).collect();
                let districts = list((0..places).map(records::place));
                let condition =
                    format!("v.area IN ({districts}) AND v.hour IN ({})", hours.join(", "));
                let staying = |place| (0..slots).map(|slot| slot * places + place).collect();
                let question = Question { view: "presence", condition, by: &["area", "hour"] };
                (Map::grid(places), question, (0..places).map(staying).collect())
            }
        }
    }

    fn people(self, people: People, cells: &[usize], sites: &[&'static str]) -> People {
        match self {
            Self::Sites(_) => people.visiting(cells.iter().map(|it| sites[*it])),
            Self::Places { places, slots } => {
                let event = |cell: &usize| (60 * hour(cell / places, slots) + 5, cell % places);
                People { events: cells.iter().map(event).collect(), ..people }
            }
        }
    }

    fn labels(self, cell: usize, sites: &[&str]) -> Vec<String> {
        match self {
            Self::Sites(_) => vec![sites[cell].to_owned()],
            Self::Places { places, slots } => {
                vec![records::place(cell % places), hour(cell / places, slots).to_string()]
            }
        }
    }
}

const fn hour(slot: usize, slots: usize) -> usize {
    slot * (24 / slots)
}

/// People whose cells the attacker knows; in each round, a coin puts each of them into the raw files or not.
pub(crate) struct Pool<'own> {
    pub layout: Layout,
    pub people: &'own [Vec<usize>],
    pub rounds: usize,
    /// The AUC that the attack must reach on exact counts.
    pub at_least: f64,
}

impl Pool<'_> {
    /// Plays membership; `attack` gets the tables of all rounds and the variance of their noise, and scores each person
    /// in each round.
    pub fn play(
        &self,
        program: &Path,
        rng: &mut Rng,
        attack: impl Fn(&Tables, f64) -> Result<Tables, LabError>,
    ) -> Result<Game, LabError> {
        let (people, cells) = (self.people.len(), self.layout.cells());
        let kind = if matches!(self.layout, Layout::Sites(_)) { "sites" } else { "places by hour" };
        let world = format!(
            "{} rounds of {people} people in {cells} cells of {kind}, each in the raw files or not; a known crowd fills \
             every cell",
            self.rounds
        );
        let mut game = Game::new("Is this person in the table?", world, Measure::ToldApart, cells)
            .on(Layer::Engine);
        let mut tossed = || -> Vec<Vec<bool>> {
            (0..self.rounds).map(|_| (0..people).map(|_| rng.bool()).collect()).collect()
        };
        let (coins, unrelated) = (tossed(), tossed());
        let members = |coins: &[Vec<bool>]| -> Vec<Vec<Vec<usize>>> {
            let own = |it: &Vec<bool>| {
                self.people.iter().zip(it).filter(|it| *it.1).map(|it| it.0.clone()).collect()
            };
            coins.iter().map(own).collect()
        };
        let exact = |coins| members(coins).iter().map(|it| self.layout.count(it)).collect();
        let reached = |tables: &Tables, variance| {
            let scores = attack(tables, variance)?;
            let guesses = coins.iter().zip(&scores).flat_map(|it| Guess::each(it.0, it.1));
            Ok::<_, LabError>(Curve::of(&guesses.collect::<Vec<_>>()))
        };
        game.unprotected(EXACT, reached(&exact(&coins), 0.0)?, self.at_least);
        game.control("exact counts of an unrelated round", reached(&exact(&unrelated), 0.0)?);
        let (tables, guarantee) = self.layout.publish(program, MOST, &members(&coins))?;
        let variance = float(self.layout.bound()) / (2.0 * MOST);
        game.protected("the program, at ρ 0.5", reached(&tables, variance)?, guarantee);
        Ok(game)
    }
}

/// Asks the program for the people of sets of kinds; the questions share the month's highest cap.
///
/// `rounds` has the number of people of each kind. A kind is a site, so any set of kinds is a condition that is allowed.
pub(crate) fn subsets(
    program: &Path,
    rounds: &[Vec<u32>],
    sets: &[Vec<usize>],
) -> Result<Answers, LabError> {
    let (sites, mut people) = (records::sites(), Vec::new());
    for (home, kinds) in rounds.iter().enumerate() {
        let kinds = kinds.iter().zip(&sites);
        people.extend(kinds.map(|(count, site)| People::at(home, *count).visiting([*site])));
    }
    let trial = Trial::of(program, Map::default(), Terms::of_questions(sets.len()), &people)?;
    let question = |set: &Vec<usize>| Question::of_sites(set.iter().map(|it| sites[*it]));
    let answers = trial.ask(&sets.iter().map(question).collect::<Vec<_>>(), &[])?;
    let cell = |at: usize| {
        let (home, set) = (at / sets.len(), at % sets.len());
        let exact: u32 = sets[set].iter().filter_map(|it| rounds[home].get(*it)).sum();
        (f64::from(exact), answers.get(set, home, &[]))
    };
    check((0..rounds.len() * sets.len()).map(cell))?;
    Ok(answers)
}
