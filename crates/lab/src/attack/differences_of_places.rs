//! Does anybody of this age live in the hamlet? From a district minus its other sectors.
//!
//! No published cell has fewer than 50 people, but the difference has one or none. Within a release, complementary
//! suppression must hide a second sector. Between two questions nothing is hidden, and only noise protects.
//! Source: Duke-Williams & Rees 1998 (differencing of geographies); Denning, Denning & Schwartz 1979, §3 (trackers).

use support::float;

use super::definition::Attack;
use crate::curve::{Curve, Guess};
use crate::engine::{QUESTION, Sheet, Source};
use crate::game::{Game, Layer, Measure, Wanted, of_others};
use crate::guarantee::Guarantee;
use crate::interval::Interval;
use crate::noise::{Lab, LabError};
use crate::world::planted::Town;

pub(super) const ATTACK: Attack = Attack {
    name: "differences-of-places",
    about: "does anybody of this age live in the hamlet? From a district minus its other sectors",
    source: "Duke-Williams & Rees 1998",
    play,
};

const BY_DISTRICT: &str = "SELECT district, age_band, COUNT(DISTINCT subscriber_id) AS people \
                           FROM subscriber GROUP BY district, age_band";

const BETWEEN: &str = "subtraction between two questions";

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let engine = lab.engine()?;
    let town = &engine.town;
    let exact = subtracted(town, &town.exact(), |groups| {
        Some(groups.iter().map(|it| f64::from(town.groups[*it].exact())).sum())
    });
    let world = format!("{} hamlet cells of one person or none; nobody is known", exact.len());
    let (mut games, naive) = (Vec::new(), "exact counts, none under 50");
    let residents = Source::Product("residents".to_owned());
    if let Some((_, sheets)) = engine.released.iter().find(|it| it.0 == residents) {
        let question = "How many hamlet cells can be isolated by subtraction within one release?";
        let mut game = Game::new(question, world.clone(), Measure::Share, 4).on(Layer::Policy);
        let share = |found: usize, of: usize| Interval::of_share(float(found), float(of));
        game.share(naive, share(exact.len(), exact.len()), Wanted::AtLeast(0.75));
        let found = sheets.iter().map(|it| subtracted(town, &it.own, |of| whole(it, of)).len());
        let found = share(found.sum(), sheets.len() * exact.len());
        game.share(&residents.name(), found, Wanted::AtMost(0.0));
        games.push(game);
    } else {
        lab.leave_out("subtraction within a release", "`residents` cannot be attacked");
    }
    if let Some(one) = lab.answer(BETWEEN)? {
        let question = "Does anybody of this age live in the hamlet?";
        let mut game =
            Game::new(question, world, Measure::GuessedRight, 4).on(Layer::Policy).asking(2);
        game.unprotected(naive, Curve::of(&exact), 0.75);
        game.control("the same, about other people", of_others(&exact, &mut lab.rng(ATTACK.name)));
        let mut guesses = Vec::new();
        for _ in 0..lab.rounds(4, 1) {
            let month = engine.month()?;
            let (sectors, districts) =
                match (month.ask(QUESTION, town)?, month.ask(BY_DISTRICT, town)) {
                    (_, Err(LabError::Refused(_))) => {
                        lab.leave_out(BETWEEN, "the reserve pays for one question a month");
                        return Ok(games);
                    }
                    (sectors, districts) => (sectors, districts?),
                };
            guesses.extend(subtracted(town, &sectors.own, |of| whole(&districts, of)));
        }
        let both = Guarantee::of(one.cost.saturating_add(one.cost).rho);
        game.protected("two questions", Curve::of(&guesses), both);
        games.push(game);
    }
    Ok(games)
}

/// The published number of exactly these groups.
fn whole(sheet: &Sheet, groups: &[usize]) -> Option<f64> {
    sheet.cells.iter().find(|it| it.groups == groups).map(|it| it.people)
}

/// A guess about each hamlet cell whose district and other sectors are all published.
fn subtracted(
    town: &Town,
    sectors: &[Option<f64>],
    district: impl Fn(&[usize]) -> Option<f64>,
) -> Vec<Guess> {
    let hamlets = town.groups.iter().enumerate().filter(|it| it.1.is_hamlet());
    let guesses = hamlets.filter_map(|(target, hamlet)| {
        let is_near = |at: &usize| {
            let group = &town.groups[*at];
            (group.district, group.age) == (hamlet.district, hamlet.age)
        };
        let groups: Vec<usize> = (0..town.groups.len()).filter(is_near).collect();
        let others = groups.iter().filter(|it| **it != target).map(|it| sectors[*it]);
        let score = district(&groups)? - others.sum::<Option<f64>>()? - 0.5;
        Some(Guess { target, heads: hamlet.canary, score })
    });
    guesses.collect()
}
