//! Where did each person go? From counts by place and hour alone.
//!
//! (1) In each hour, lay the counts out as one place for each person. (2) Through a day, give each path so far a place
//! of the next hour, so that the sum of distances is least. (3) Join the paths of one day to those of the next, so that
//! the places of the whole are least spread (the entropy of both less that of each). A path counts by the share of
//! hours in which it is right. The control is people who were never there: everybody sleeps at night, and a path that
//! is right about that alone has found nobody.
//! The attack breaks a small group, but not a table in which every count is 50 or more. Theory has no bound for this
//! measure: its ceilings are those that an independent implementation stayed under.
//! Source: Xu et al. 2017, §4 (recovery by assignment); Giomi et al. 2023, §4 (control).

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::Path;

use fastrand::Rng;
use pathfinding::kuhn_munkres::{kuhn_munkres, kuhn_munkres_min};
use pathfinding::matrix::Matrix;
use support::float;

use super::definition::Attack;
use crate::engine::survey::{EXACT, Layout};
use crate::game::{Game, Layer, Measure, Wanted};
use crate::interval::{Interval, TAIL};
use crate::noise::{Lab, LabError, Noise};
use crate::number::whole;
use crate::world::town::{Town, Trace};

pub(super) const ATTACK: Attack = Attack {
    name: "trajectories",
    about: "where did each person go? From counts by place and hour alone",
    source: "Xu et al. 2017",
    play,
};

const QUESTION: &str = "How much of a path is found, beyond what chance would find?";

#[derive(Clone, Copy)]
struct Group {
    town: Town,
    days: usize,
    /// The counts of a day, at even steps.
    slots: usize,
    people: usize,
}

/// The traces of a group's members.
type World = Vec<Trace>;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let mut rng = lab.rng(ATTACK.name);
    let mut games = group_of_sixty(lab, &mut rng)?;
    if !lab.is_quick() {
        games.push(cells_of_fifty(lab, &mut lab.rng("cells of fifty"))?);
    }
    games.extend(lab.program.map(|it| on_program(lab, it, &mut rng)).transpose()?);
    Ok(games)
}

fn group_of_sixty(lab: &mut Lab<'_>, rng: &mut Rng) -> Result<Vec<Game>, LabError> {
    let group = Group { town: Town { width: 20, height: 20 }, days: 7, slots: 24, people: 60 };
    let (mut game, worlds) = (group.game(QUESTION), group.worlds(lab.rounds(40, 6), rng));
    let paths: Vec<World> = worlds.iter().map(|it| group.recover(&group.exact(it))).collect();
    let naive = "exact counts of a group of 60";
    game.share(naive, group.found(&paths, &worlds, rng), Wanted::AtLeast(lab.at_least(0.6, 0.5)));
    let strangers = group.worlds(worlds.len(), rng);
    game.share(
        "the same, of other people",
        group.found(&paths, &strangers, rng),
        Wanted::Chance(0.0),
    );
    let noise = Noise::new(168, "0.05")?;
    let noisy = worlds.iter().take(lab.rounds(40, 2)).map(|it| group.noisy(lab, noise, it));
    let noisy = noisy.collect::<Result<Vec<_>, _>>()?;
    game.share("noise at ρ 0.05", group.found(&noisy, &worlds, rng), Wanted::AtMost(0.05));
    let mut unique = group.game("How many found paths are singled out by their two main places?");
    let reached = Interval::of_tries(paths.iter().flat_map(|it| singled_out(it)));
    unique.share(naive, reached, Wanted::AtLeast(lab.at_least(0.9, 0.8)));
    Ok(vec![game, unique])
}

/// About 100 people a place, so that few counts are hidden. A smaller world would measure mostly chance.
fn cells_of_fifty(lab: &mut Lab<'_>, rng: &mut Rng) -> Result<Game, LabError> {
    let group = Group { town: Town { width: 5, height: 2 }, days: 3, slots: 24, people: 1_000 };
    let (mut game, worlds) = (group.game(QUESTION), group.worlds(4, rng));
    // A hidden count is taken as half of the floor.
    let read = |it: f64| if it < 50.0 { 25.0 } else { it };
    let floor = |world: &World| {
        group.recover(&group.exact(world).into_iter().map(read).collect::<Vec<_>>())
    };
    let paths: Vec<World> = worlds.iter().map(floor).collect();
    game.share(EXACT, group.found(&paths, &worlds, rng), Wanted::AtMost(0.08));
    let noise = Noise::new(3 * 24, "0.05")?;
    let noisy =
        worlds.iter().map(|it| group.noisy(lab, noise, it)).collect::<Result<Vec<_>, _>>()?;
    game.share("noise at ρ 0.05", group.found(&noisy, &worlds, rng), Wanted::AtMost(0.05));
    Ok(game)
}

/// A known crowd lifts every cell over the floor, so the counts of a small group remain.
fn on_program(lab: &Lab<'_>, program: &Path, rng: &mut Rng) -> Result<Game, LabError> {
    let group = Group { town: Town { width: 7, height: 7 }, days: 1, slots: 4, people: 20 };
    let (mut game, worlds) =
        (group.game(QUESTION).on(Layer::Engine), group.worlds(lab.rounds(50, 3), rng));
    game.world += "; a known crowd fills every cell";
    let paths: Vec<World> = worlds.iter().map(|it| group.recover(&group.exact(it))).collect();
    game.share(EXACT, group.found(&paths, &worlds, rng), Wanted::AtLeast(lab.at_least(0.5, 0.2)));
    let strangers = group.worlds(worlds.len(), rng);
    game.share(
        "the same, of other people",
        group.found(&paths, &strangers, rng),
        Wanted::Chance(0.0),
    );
    let cells: Vec<_> = worlds.iter().map(|it| group.cells(it)).collect();
    let (tables, _) = group.layout().publish(program, 0.125, &cells)?;
    let paths: Vec<World> = tables.iter().map(|it| group.recover(it)).collect();
    game.share("the program, at ρ 0.125", group.found(&paths, &worlds, rng), Wanted::AtMost(0.05));
    Ok(game)
}

/// Whether no other path has the same two most frequent places, for each path.
fn singled_out(paths: &[Trace]) -> Vec<bool> {
    let main = |path: &Trace| {
        let mut hours = BTreeMap::<usize, usize>::new();
        for place in path {
            *hours.entry(*place).or_default() += 1;
        }
        let mut places: Vec<usize> = hours.keys().copied().collect();
        places.sort_by_key(|it| Reverse(hours[it]));
        places.truncate(2);
        places
    };
    let all: Vec<Vec<usize>> = paths.iter().map(main).collect();
    all.iter().map(|own| all.iter().filter(|it| *it == own).count() == 1).collect()
}

impl Group {
    fn game(self, question: &str) -> Game {
        let (Self { days, slots, people, .. }, places) = (self, self.town.places());
        let world = format!(
            "{people} people in {places} places, counted {slots} times a day; days: {days}"
        );
        Game::new(question, world, Measure::Share, self.layout().cells())
    }

    const fn layout(self) -> Layout {
        Layout::Places { places: self.town.places(), slots: self.days * self.slots }
    }

    fn worlds(self, worlds: usize, rng: &mut Rng) -> Vec<World> {
        let mut somebody =
            || self.town.somebody(self.days, rng).into_iter().step_by(24 / self.slots).collect();
        (0..worlds).map(|_| (0..self.people).map(|_| somebody()).collect()).collect()
    }

    /// The cells of each person.
    fn cells(self, world: &[Trace]) -> Vec<Vec<usize>> {
        let cell = |(slot, place): (usize, &usize)| slot * self.town.places() + place;
        world.iter().map(|it| it.iter().enumerate().map(cell).collect()).collect()
    }

    fn exact(self, world: &[Trace]) -> Vec<f64> {
        self.layout().count(&self.cells(world))
    }

    /// The paths that are found in counts with noise.
    fn noisy(self, lab: &mut Lab<'_>, noise: Noise, world: &[Trace]) -> Result<World, LabError> {
        let count = |it: f64| u32::try_from(whole(it)).unwrap_or(u32::MAX);
        let counts: Vec<u32> = self.exact(world).into_iter().map(count).collect();
        Ok(self.recover(&lab.noisy(noise, &counts)?))
    }

    /// The share of paths that is right, above that of people who were not there.
    fn found(self, paths: &[World], worlds: &[World], rng: &mut Rng) -> Interval {
        let share = |worlds: &[World]| {
            let right = paths.iter().zip(worlds).map(|it| matched(it.0, it.1)).sum();
            Interval::wilson(right, float(paths.len() * self.people), TAIL)
        };
        share(worlds).above(share(&self.worlds(paths.len(), rng)))
    }

    fn recover(self, published: &[f64]) -> World {
        let days = published.chunks(self.slots * self.town.places());
        let mut days = days.map(|day| self.through(day));
        let first = days.next().unwrap_or_default();
        days.fold(first, |known, next| self.join(known, &next))
    }

    /// The paths of one day.
    fn through(self, day: &[f64]) -> World {
        let mut paths: World = vec![Vec::new(); self.people];
        for counts in day.chunks(self.town.places()) {
            // Whoever can stay, stays: by the triangle inequality, no assignment is shorter.
            let (mut places, mut moving) = (laid_out(counts, self.people), Vec::new());
            for path in &mut paths {
                match path.last().and_then(|it| places.binary_search(it).ok()) {
                    Some(same) => path.push(places.remove(same)),
                    None => moving.push(path),
                }
            }
            let mut chosen: Vec<usize> = (0..moving.len()).collect();
            if moving.first().is_some_and(|it| !it.is_empty()) {
                let cost = |(path, place): (usize, usize)| {
                    let last = moving[path].last();
                    last.map_or(0, |last| grain(self.town.distance(*last, places[place])))
                };
                chosen = kuhn_munkres_min(&Matrix::from_fn(moving.len(), places.len(), cost)).1;
            }
            moving.into_iter().zip(chosen).for_each(|(path, place)| path.push(places[place]));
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
            shares[*place] += 1.0 / float(path.len());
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
        while places.len() < people && (float(places.len()) + 0.5) * total < sum * float(people) {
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
    let hours = float(usize::try_from(hours).unwrap_or(0));
    hours / float(people.first().map_or(1, Vec::len))
}

fn entropy(shares: impl Iterator<Item = f64>) -> f64 {
    shares.filter(|it| *it > 0.0).map(|it| -it * it.ln()).sum()
}

/// A cost in millionths: assignments are of whole numbers.
fn grain(cost: f64) -> i64 {
    i64::try_from(whole(cost * 1e6)).unwrap_or(i64::MAX)
}
