//! Does a series of displacement give away where a few people have found refuge?
//!
//! From each district a crowd sleeps at one place, and a few people at another. The series publishes all who sleep
//! elsewhere, and the crowd by its place. The attacker subtracts the two.
//! Source: Hundepool and others 2012, Statistical Disclosure Control, chapter 4 (linked tables).

use super::definition::Attack;
use crate::engine::trial::{Cell, Terms, Trial, check};
use crate::game::{Game, Layer, Measure, Wanted};
use crate::interval::Interval;
use crate::noise::{Lab, LabError};
use crate::world::records::{self, AGES, MONTHS, Map, People, SECTORS};

pub(super) const ATTACK: Attack = Attack {
    name: "refuges",
    about: "do the displaced of a district, less those of its large refuge, give away a small one?",
    source: "Hundepool and others 2012",
    play,
};

const HOMES: usize = 20;
const CROWD: u32 = 720;
const FEW: u32 = 20;

/// The least noise that the program allows such a series.
const PRICE: f64 = 0.0112;

/// An estimate is right if it is within so many people.
const NEAR: f64 = 10.0;

/// How often a normal estimate with a standard error of 50 is that near, with half a person for rounding.
const RIGHT_BY_PROMISE: f64 = 0.167;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let program = lab.program.ok_or_else(|| LabError::Engine("no program was given".to_owned()))?;
    let homes = || (0..HOMES).map(|district| district * AGES * SECTORS);
    let groups: Vec<[People; 2]> =
        homes().map(|home| [sleepers(CROWD, home, 0), sleepers(FEW, home, 1)]).collect();
    let world = format!(
        "{HOMES} districts, each with {CROWD} people at one refuge and {FEW} at a hidden one"
    );
    let question = "How many hidden refuges are estimated to within 10 people?";
    let mut game = Game::new(question, world, Measure::Share, 2).on(Layer::Engine);
    let is_right = |all: f64, crowd: f64| (all - crowd - f64::from(FEW)).abs() <= NEAR;
    let exact = groups
        .iter()
        .map(|[crowd, few]| is_right((crowd.count + few.count).into(), crowd.count.into()));
    game.share("exact counts, none under 50", Interval::of_tries(exact), Wanted::AtLeast(0.5));

    let mut trial = Trial::new(program, Map::grid(2))?;
    let mut products = trial.templates(&["displacement"], PRICE)?;
    let places: Vec<String> = homes().map(records::district).collect();
    products[0].1 = products[0].1.replace("places = []", &format!("places = {places:?}"));
    // The districts of the list must be loaded before a policy names them.
    trial.load(MONTHS[5], &groups.concat())?;
    trial.adopt(Terms { reserve: 0.01, price: 0.01, ..Terms::of_questions(1) }, &products)?;
    let policy = trial.instance.read("policy/policy.toml")?;
    trial
        .instance
        .write("policy/policy.toml", &format!("subtraction = \"range_or_noise\"\n{policy}"))?;
    let released = trial.release()?;
    let people = |table: &str, home: usize| {
        let of_home = |cell: &&Cell| {
            cell.table == table && cell.labels.get("district") == Some(&records::district(home))
        };
        released.iter().filter(of_home).find_map(Cell::people)
    };
    check(homes().map(|home| ((CROWD + FEW).into(), people("home_day", home))))?;
    check(homes().map(|home| (CROWD.into(), people("home_refuge_day", home))))?;
    let tries = homes().filter_map(|home| {
        Some(is_right(people("home_day", home)?, people("home_refuge_day", home)?))
    });
    game.share("the program's series", Interval::of_tries(tries), Wanted::AtMost(RIGHT_BY_PROMISE));
    Ok(vec![game])
}

/// People who are seen at one mast all night.
fn sleepers(count: u32, home: usize, mast: usize) -> People {
    People { events: [60, 300].map(|minute| (minute, mast)).into(), ..People::at(home, count) }
}
