//! Where did each person go? From counts by place and hour alone.
//!
//! (1) In each hour, lay the counts out as one place for each person. (2) Through a day, give each path so far a place
//! of the next hour, so that the sum of distances is least. (3) Join the paths of one day to those of the next, so that
//! the places of the whole are least spread (the entropy of both less that of each). A path counts by the share of
//! hours in which it is right. The control is people who were never there: everybody sleeps at night, and a path that
//! is right about that alone has found nobody.
//! Source: Xu et al. 2017, §3 (recovery by assignment); Giomi et al. 2023, §4 (control).

use fastrand::Rng;
use pathfinding::kuhn_munkres::{kuhn_munkres, kuhn_munkres_min};
use pathfinding::matrix::Matrix;

use super::definition::Attack;
use crate::game::{Game, Measure, Wanted};
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::number::{real, whole};
use crate::world::town::{Town, Trace};

pub(super) const ATTACK: Attack = Attack {
    name: "trajectories",
    about: "where did each person go? From counts by place and hour alone",
    source: "Xu et al. 2017",
    play,
};

const DAY: usize = 24;

#[derive(Clone, Copy)]
struct Group {
    town: Town,
    days: usize,
    people: usize,
}

#[derive(Clone, Copy)]
enum Release {
    Exact,
    Noise(Noise),
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let group = Group { town: Town { width: 20, height: 20 }, days: 7, people: 60 };
    let world = "60 people in 400 places, counted each hour for a week".to_owned();
    let question = "How much of a path is found, beyond what chance would find?";
    let mut game = Game::new(question, world, Measure::Share, 67_200);
    let exact = found(lab, group, Release::Exact, lab.rounds(20, 8))?;
    game.share("exact counts of a group of 60", exact, Wanted::AtLeast(0.5));
    let noise = Noise::new(168, "0.05")?;
    let noisy = found(lab, group, Release::Noise(noise), lab.rounds(5, 2))?;
    game.share("noise at ρ 0.05", noisy, Wanted::AtMost(0.05));
    Ok(vec![game])
}

/// The share of paths that is right, above that of people who were not there.
fn found(
    lab: &mut Lab<'_>,
    group: Group,
    release: Release,
    worlds: usize,
) -> Result<Interval, LabError> {
    let mut rng = lab.rng(ATTACK.name);
    let (mut right, mut by_chance) = (0.0, 0.0);
    for _ in 0..worlds {
        let people = group.somebodies(&mut rng);
        let published = group.publish(lab, release, &people)?;
        let paths = group.recover(&published);
        right += matched(&paths, &people);
        by_chance += matched(&paths, &group.somebodies(&mut rng));
    }
    let all = real(worlds * group.people);
    Ok(Interval::of_share(right, all).above(Interval::of_share(by_chance, all)))
}

impl Group {
    fn somebodies(self, rng: &mut Rng) -> Vec<Trace> {
        (0..self.people).map(|_| self.town.somebody(self.days, rng)).collect()
    }

    /// What is published of each hour.
    fn publish(
        self,
        lab: &mut Lab<'_>,
        release: Release,
        people: &[Trace],
    ) -> Result<Vec<Vec<f64>>, LabError> {
        let hour = |hour: usize| {
            let mut counts = vec![0_u32; self.town.places()];
            for trace in people {
                counts[trace[hour]] += 1;
            }
            Ok(match release {
                Release::Exact => counts.iter().map(|it| f64::from(*it)).collect(),
                Release::Noise(noise) => lab.noisy(noise, &counts)?,
            })
        };
        (0..self.days * DAY).map(hour).collect()
    }

    fn recover(self, published: &[Vec<f64>]) -> Vec<Trace> {
        let mut days = published.chunks(DAY).map(|day| self.through(day));
        let first = days.next().unwrap_or_default();
        days.fold(first, |known, next| self.join(known, &next))
    }

    /// The paths of one day.
    fn through(self, day: &[Vec<f64>]) -> Vec<Trace> {
        let mut paths: Vec<Trace> = vec![Vec::with_capacity(self.days * DAY); self.people];
        for counts in day {
            let places = laid_out(counts, self.people);
            let cost = |(path, place): (usize, usize)| {
                let last = paths[path].last();
                last.map_or(0, |last| grain(self.town.distance(*last, places[place])))
            };
            let costs = Matrix::from_fn(self.people, self.people, cost);
            let (_, chosen) = kuhn_munkres_min(&costs);
            paths.iter_mut().zip(chosen).for_each(|(path, place)| path.push(places[place]));
        }
        paths
    }

    /// Each known path with that of the next day whose places are most alike.
    fn join(self, mut known: Vec<Trace>, next: &[Trace]) -> Vec<Trace> {
        let spread = |paths: &[Trace]| paths.iter().map(|it| self.spread(it)).collect::<Vec<_>>();
        let (before, after) = (spread(&known), spread(next));
        let cost = |(one, other): (usize, usize)| {
            let (one, other) = (&before[one], &after[other]);
            let both = one.iter().zip(other).map(|(one, other)| f64::midpoint(*one, *other));
            let each = f64::midpoint(entropy(one.iter().copied()), entropy(other.iter().copied()));
            grain(entropy(both) - each)
        };
        let costs = Matrix::from_fn(self.people, self.people, cost);
        let (_, chosen) = kuhn_munkres_min(&costs);
        known.iter_mut().zip(chosen).for_each(|(path, other)| path.extend(&next[other]));
        known
    }

    /// The share of hours at each place.
    fn spread(self, path: &[usize]) -> Vec<f64> {
        let mut shares = vec![0.0; self.town.places()];
        for place in path {
            shares[*place] += 1.0 / real(path.len());
        }
        shares
    }
}

/// One place for each of `people`, in proportion to the counts.
fn laid_out(counts: &[f64], people: usize) -> Vec<usize> {
    let total: f64 = counts.iter().map(|it| it.max(0.0)).sum();
    let (mut sum, mut places) = (0.0, Vec::with_capacity(people));
    for (place, count) in counts.iter().enumerate() {
        sum += count.max(0.0);
        while places.len() < people && (real(places.len()) + 0.5) * total < sum * real(people) {
            places.push(place);
        }
    }
    places.resize(people, 0);
    places
}

/// The sum over all people of the share of hours in which the path is right that fits them best.
fn matched(paths: &[Trace], people: &[Trace]) -> f64 {
    let same = |(path, person): (usize, usize)| {
        let hours = paths[path].iter().zip(&people[person]);
        i64::try_from(hours.filter(|(found, true_one)| found == true_one).count()).unwrap_or(0)
    };
    let (hours, _) = kuhn_munkres(&Matrix::from_fn(paths.len(), people.len(), same));
    let hours = real(usize::try_from(hours).unwrap_or(0));
    hours / real(people.first().map_or(1, Vec::len))
}

fn entropy(shares: impl Iterator<Item = f64>) -> f64 {
    shares.filter(|it| *it > 0.0).map(|it| -it * it.ln()).sum()
}

/// A cost in millionths: assignments are of whole numbers.
fn grain(cost: f64) -> i64 {
    i64::try_from(whole(cost * 1e6)).unwrap_or(i64::MAX)
}
