//! Was this person among those whose places were counted?
//!
//! The attacker knows where the person was in each hour, and the traces of others like those who were counted.
//! (1) From these, the mean μ of a trace (one 0 or 1 for each place and hour) and its covariance Σ.
//! (2) d = x − μ for the person's trace x: by this the counts differ if the person took somebody's place.
//! (3) w = (Σ + (λ + σ²/m)·I)⁻¹ d for m people and noise σ.
//! (4) Score: w·(y − m·μ) − w·d/2 for the published counts y; hidden ones are taken at their mean, under 50.
//! Source: Pyrgelis, Troncoso & De Cristofaro 2018, §IV (the game); the likelihood ratio of two normal
//! distributions (Neyman & Pearson 1933) in place of their classifiers.

use std::path::Path;

use fastrand::Rng;
use support::float;

use super::definition::Attack;
use crate::curve::Curve;
use crate::engine::survey::{EXACT, Layout, Pool};
use crate::game::{Game, Measure, Wanted, coins};
use crate::interval::Interval;
use crate::linear::{add, dot, solve};
use crate::noise::{Lab, LabError, Noise};
use crate::world::town::Town;

pub(super) const ATTACK: Attack = Attack {
    name: "membership-of-places",
    about: "was this person among those whose places were counted?",
    source: "Pyrgelis, Troncoso & De Cristofaro 2018",
    play,
};

/// λ: what little is known of places that nobody known went to.
const RIDGE: f64 = 0.005;

/// A group of which a table of places by the hour is published.
struct Group {
    town: Town,
    days: usize,
    /// The hours from one count to the next.
    step: usize,
    people: usize,
}

#[derive(Clone, Copy)]
enum Release {
    Exact,
    /// Exact counts of others: the person is in neither world.
    OfOthers,
    Floor,
    /// Noise, where somebody else replaces the person.
    Noise(Noise),
    /// Noise, where nobody does.
    Removed(Noise),
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let week = Group { town: Town { width: 10, height: 10 }, days: 7, step: 1, people: 60 };
    let month = Group { town: Town { width: 2, height: 1 }, days: 28, step: 1, people: 150 };
    let mut games = group_of_sixty(lab, &week)?;
    games.push(cells_of_fifty(lab, &month)?);
    games.extend(lab.program.map(|it| on_program(lab, it)).transpose()?);
    Ok(games)
}

/// A group of more than 50 people whose cells are smaller: what "groups of 50" alone allows.
fn group_of_sixty(lab: &mut Lab<'_>, group: &Group) -> Result<Vec<Game>, LabError> {
    let known = Known::new(lab, group, lab.rounds(20, 10));
    let world =
        format!("{}; somebody else replaces the person in one of two scenarios", group.describe());
    let question = "Was this person in the group?";
    let mut game = Game::new(question, world.clone(), Measure::ToldApart, group.cells());
    let searches = known.searches(0.0);
    let exact = known.rounds(lab, &searches, Release::Exact, lab.rounds(500, 100))?;
    game.unprotected("exact counts of a group of 60", exact, 0.97);
    let control = known.rounds(lab, &searches, Release::OfOthers, lab.rounds(100, 20))?;
    game.control("exact counts of other people only", control);
    let (each, hours) = (lab.rounds(100, 16), group.hours());
    for rho in ["0.5", "0.045"].into_iter().take(lab.rounds(2, 1)) {
        let noise = Noise::new(hours, rho)?;
        let searches = known.searches(noise.sigma().powi(2));
        let reached = known.rounds(lab, &searches, Release::Noise(noise), each)?;
        game.protected(&format!("noise at ρ {rho}"), reached, noise.guarantee(2 * hours));
        let reached = known.rounds(lab, &searches, Release::Removed(noise), each)?;
        game.protected("the same, and nobody replaces them", reached, noise.guarantee(hours));
    }
    if lab.is_quick() {
        return Ok(vec![game]);
    }
    let question = "How many members are found, at one false alarm in a hundred?";
    let mut found = Game::new(question, world, Measure::Share, group.cells());
    let reached = exact.true_alarms_at_1_percent.unwrap_or(Interval::of_share(0.0, 0.0));
    found.share("exact counts of a group of 60", reached, Wanted::AtLeast(0.9));
    Ok(vec![game, found])
}

/// Exact counts, each of 50 people at least.
fn cells_of_fifty(lab: &mut Lab<'_>, group: &Group) -> Result<Game, LabError> {
    let known = Known::new(lab, group, lab.rounds(40, 10));
    let world =
        format!("{}; somebody else replaces the person in one of two scenarios", group.describe());
    let question = "Was this person in the group, if every count is 50 or more?";
    let mut game = Game::new(question, world, Measure::ToldApart, group.cells());
    let searches = known.searches(0.0);
    let exact = known.rounds(lab, &searches, Release::Floor, lab.rounds(200, 100))?;
    game.unprotected(EXACT, exact, lab.at_least(0.72, 0.6));
    let control = known.rounds(lab, &searches, Release::OfOthers, lab.rounds(50, 20))?;
    game.control("exact counts of other people only", control);
    let noise = Noise::new(group.hours(), "0.05")?;
    let searches = known.searches(noise.sigma().powi(2));
    let reached = known.rounds(lab, &searches, Release::Noise(noise), lab.rounds(50, 16))?;
    game.protected("noise at ρ 0.05", reached, noise.guarantee(2 * group.hours()));
    Ok(game)
}

/// About ten of 20 targets are in the files, and the attacker knows nothing of the others but what people are like.
fn on_program(lab: &Lab<'_>, program: &Path) -> Result<Game, LabError> {
    let group = Group { town: Town { width: 4, height: 4 }, days: 1, step: 3, people: 10 };
    let known = Known::new(lab, &group, 2 * group.people);
    let layout = Layout::Places { places: group.town.places(), slots: 24 / group.step };
    let (rounds, at_least) = (lab.rounds(110, 5), lab.at_least(0.75, 0.55));
    let pool = Pool { layout, people: &known.targets, rounds, at_least };
    pool.play(program, &mut known.rng.clone(), |tables, variance| {
        let searches = known.searches(variance);
        let scores = |table: &Vec<f64>| {
            let centred = known.centred(table.clone());
            searches.iter().map(|it| it.score(&centred)).collect()
        };
        Ok(tables.iter().map(scores).collect())
    })
}

impl Group {
    fn hours(&self) -> u32 {
        u32::try_from(self.days * 24 / self.step).unwrap_or(u32::MAX)
    }

    fn cells(&self) -> usize {
        self.days * 24 / self.step * self.town.places()
    }

    fn describe(&self) -> String {
        let (people, places, days) = (self.people, self.town.places(), self.days);
        format!("{people} people in {places} places, counted each hour for {days} days")
    }

    /// The cells of somebody: one for each count.
    fn somebody(&self, rng: &mut Rng) -> Vec<usize> {
        let trace = self.town.somebody(self.days, rng).into_iter().step_by(self.step).enumerate();
        trace.map(|(hour, place)| hour * self.town.places() + place).collect()
    }
}

/// What the attacker knows of people, and who the targets are.
struct Known<'group> {
    group: &'group Group,
    targets: Vec<Vec<usize>>,
    others: Vec<Vec<usize>>,
    mean: Vec<f64>,
    rng: Rng,
}

/// What the attacker looks for: the direction w, and the score that separates both worlds.
struct Search {
    direction: Vec<f64>,
    middle: f64,
}

impl<'group> Known<'group> {
    fn new(lab: &Lab<'_>, group: &'group Group, targets: usize) -> Self {
        let mut rng = lab.rng(ATTACK.name);
        let mut people = |count| (0..count).map(|_| group.somebody(&mut rng)).collect::<Vec<_>>();
        let (targets, others) = (people(targets), people(1_500));
        let mut mean = vec![0.0; group.cells()];
        for cell in others.iter().flatten() {
            mean[*cell] += 1.0 / float(others.len());
        }
        Self { group, targets, others, mean, rng }
    }

    /// What to look for, of each target, where noise has this variance.
    fn searches(&self, variance: f64) -> Vec<Search> {
        let ridge = RIDGE + variance / float(self.group.people);
        self.targets.iter().map(|it| self.search(it, ridge)).collect()
    }

    fn rounds(
        &self,
        lab: &mut Lab<'_>,
        searches: &[Search],
        release: Release,
        each: usize,
    ) -> Result<Curve, LabError> {
        let mut rng = self.rng.clone();
        coins(self.targets.len(), each, |target, inside| {
            let mut counts = vec![0_u32; self.group.cells()];
            let mut add = |cells: &[usize]| cells.iter().for_each(|cell| counts[*cell] += 1);
            // People of the release are drawn anew: the attacker knows others like them.
            (1..self.group.people).for_each(|_| add(&self.group.somebody(&mut rng)));
            let mut other = self.group.somebody(&mut rng);
            other.retain(|_| !matches!(release, Release::Removed(_)));
            let inside = inside && !matches!(release, Release::OfOthers);
            add(if inside { &self.targets[target] } else { &other });
            let published = self.publish(lab, release, &counts)?;
            Ok(searches[target].score(&published))
        })
    }

    /// What the attacker reads, less what it expects.
    fn publish(
        &self,
        lab: &mut Lab<'_>,
        release: Release,
        counts: &[u32],
    ) -> Result<Vec<f64>, LabError> {
        let expected = |cell: usize| float(self.group.people) * self.mean[cell];
        let read: Vec<f64> = match release {
            Release::Exact | Release::OfOthers => counts.iter().map(|it| f64::from(*it)).collect(),
            Release::Noise(noise) | Release::Removed(noise) => lab.noisy(noise, counts)?,
            Release::Floor => {
                let shown = |(cell, count): (usize, &u32)| match count {
                    0..50 => expected(cell).min(49.0),
                    _ => f64::from(*count),
                };
                counts.iter().enumerate().map(shown).collect()
            }
        };
        Ok(self.centred(read))
    }

    fn centred(&self, mut read: Vec<f64>) -> Vec<f64> {
        add(&mut read, -float(self.group.people), &self.mean);
        read
    }

    fn search(&self, target: &[usize], ridge: f64) -> Search {
        let mut signal: Vec<f64> = self.mean.iter().map(|it| -it).collect();
        for cell in target {
            signal[*cell] += 1.0;
        }
        let direction = self.solve(&signal, ridge);
        let middle = dot(&direction, &signal) / 2.0;
        Search { direction, middle }
    }

    /// The w with (Σ + `ridge`·I) w = `signal`, to a thousandth.
    fn solve(&self, signal: &[f64], ridge: f64) -> Vec<f64> {
        solve(signal, 1e-6, |weights| {
            let mut image = self.covariance(weights);
            add(&mut image, ridge, weights);
            image
        })
    }

    /// Σ·`weights`, without Σ: a trace has one cell an hour.
    fn covariance(&self, weights: &[f64]) -> Vec<f64> {
        let middle = dot(&self.mean, weights);
        let mut image = vec![0.0; weights.len()];
        for trace in &self.others {
            let own = trace.iter().map(|cell| weights[*cell]).sum::<f64>() - middle;
            for cell in trace {
                image[*cell] += own / float(self.others.len());
            }
        }
        image
    }
}

impl Search {
    fn score(&self, published: &[f64]) -> f64 {
        dot(&self.direction, published) - self.middle
    }
}
