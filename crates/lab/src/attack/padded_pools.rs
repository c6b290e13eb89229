//! Can fewer than 50 people fill a pool, by travelling to many of its places?
//!
//! Somebody who goes to four places of a pool is in four of its pairs. If a pool were the sum of its pairs, 49 such people
//! would read as 196, and their trips would be published. Each home has 49 of them, or a crowd that shows that the table works.
//! Source: Hundepool and others 2012, Statistical Disclosure Control, chapter 4 (one holding in several cells).

use support::float;

use super::definition::Attack;
use crate::engine::trial::{Terms, Trial, check};
use crate::game::{Game, Layer, Measure, Wanted, is_heads};
use crate::interval::Interval;
use crate::noise::{Lab, LabError};
use crate::world::records::{self, MONTHS, Map, People};

pub(super) const ATTACK: Attack = Attack {
    name: "padded-pools",
    about: "can fewer than 50 people fill a pool, by travelling to many of its places?",
    source: "Hundepool and others 2012",
    play,
};

/// Before any release gives the places a size, each has one pool.
const TRIPS: &str = r#"product = "trips"
purpose = "Laboratory"
keep_tables = true

[[family]]
rows = ["origin", "destination"]
contribution_bound = 8
quality = false
tables = [{ name = "flow", pools = true, both_ways = true, shown_from = 90 }]"#;

const PLACES: usize = 48;

/// The places in the middle of the map, to which everybody goes.
const GOALS: [usize; 4] = [19, 20, 27, 28];

const FEW: u32 = 49;
const CROWD: u32 = 130;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let program = lab.program.ok_or_else(|| LabError::Engine("no program was given".to_owned()))?;
    let homes = (0..PLACES).filter(|place| !GOALS.contains(place));
    let (small, large): (Vec<usize>, Vec<usize>) = homes.partition(|home| is_heads(*home));
    let travellers = |home: usize, count| {
        People::at(0, count)
            .staying(8, GOALS.into_iter().flat_map(|goal| [home, goal]).chain([home]))
    };
    let few: Vec<People> = small.iter().map(|home| travellers(*home, FEW)).collect();
    let crowds = large.iter().map(|home| travellers(*home, CROWD)).collect();

    let world =
        format!("{} pools in which {FEW} people each go to {} places", few.len(), GOALS.len());
    let question = "How many pools of fewer than 50 people are published?";
    let mut game = Game::new(question, world, Measure::Share, 1).on(Layer::Engine);
    let share = |published: usize| Interval::of_share(float(published), float(small.len()));
    let padded = few.iter().filter(|group| sum_of_pairs(group) >= 50).count();
    game.share("sums of exact pairs, none under 50", share(padded), Wanted::AtLeast(0.5));

    let mut trial = Trial::new(program, Map::grid(PLACES))?;
    let terms = Terms { reserve: 0.01, price: 0.01, ..Terms::of_questions(1) };
    trial.adopt(terms, &[("trips", TRIPS.to_owned())])?;
    trial.load(MONTHS[5], &[few, crowds].concat())?;
    let released = trial.release()?;
    let pool_of = |home: &usize| {
        let labels = [("origin", &*records::place(*home)), ("destination", "others anywhere")];
        released.iter().find(|cell| cell.is(&labels))?.people()
    };
    let published = small.iter().filter_map(pool_of).count();
    if published == 0 {
        check(large.iter().map(|home| (CROWD.into(), pool_of(home))))?;
    }
    game.share("the program's pools", share(published), Wanted::AtMost(0.0));
    Ok(vec![game])
}

fn sum_of_pairs(group: &People) -> u32 {
    let visited = GOALS.iter().filter(|goal| group.events.iter().any(|(_, mast)| mast == *goal));
    visited.map(|_| group.count).sum()
}
