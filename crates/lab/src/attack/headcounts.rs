//! Do the headcounts of commuters give away a hidden flow that their `people` protect?
//!
//! From each home a crowd commutes to one place, and a few people to another. The home's pool has both, and the table of
//! authorities publishes the crowd alone. The attacker subtracts it from the pool, and takes for each the best mean of
//! `people` and `rows`. Source: Hundepool and others 2012, Statistical Disclosure Control, chapter 4 (linked tables).

use super::definition::Attack;
use crate::engine::trial::{Cell, Terms, Trial, check};
use crate::game::{Game, Layer, Measure, Wanted};
use crate::interval::Interval;
use crate::noise::{Lab, LabError};
use crate::world::records::{self, MONTHS, Map, People};

pub(super) const ATTACK: Attack = Attack {
    name: "headcounts",
    about: "do people and headcounts together give away a hidden flow of commuters?",
    source: "Hundepool and others 2012",
    play,
};

/// Both tables ask for far less noise than the floor.
const COMMUTING: &str = r#"product = "commuting"
purpose = "Laboratory"
keep_tables = true

[[family]]
rows = ["night_home_lad", "workplace_lad"]
contribution_bound = 1
quality = false
tables = [{ name = "authorities", measures = ["rows"], shown_from = 66 }]

[[family]]
rows = ["night_home", "workplace"]
contribution_bound = 1
quality = false
tables = [{ name = "districts", measures = ["rows"], pools = true, shown_from = 66 }]"#;

const HOMES: usize = 20;
const CROWD: u32 = 720;
const FEW: u32 = 20;

/// An estimate is right if it is within so many people.
const NEAR: f64 = 10.0;

/// How often a normal estimate with a standard error of 50 is that near, with half a person for rounding.
const RIGHT_BY_PROMISE: f64 = 0.167;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let program = lab.program.ok_or_else(|| LabError::Engine("no program was given".to_owned()))?;
    let (of_crowd, of_few) = (HOMES, HOMES + 1);
    let flows: Vec<[People; 2]> = (0..HOMES)
        .map(|home| [commuters(CROWD, home, of_crowd), commuters(FEW, home, of_few)])
        .collect();
    let world =
        format!("{HOMES} homes, each with a flow of {CROWD} commuters and a hidden one of {FEW}");
    let question = "How many hidden flows are estimated to within 10 people?";
    let mut game = Game::new(question, world, Measure::Share, 4).on(Layer::Engine);
    let is_right = |pool: f64, crowd: f64| (pool - crowd - f64::from(FEW)).abs() <= NEAR;
    let exact = flows
        .iter()
        .map(|[crowd, few]| is_right((crowd.count + few.count).into(), crowd.count.into()));
    game.share("exact headcounts, none under 50", Interval::of_tries(exact), Wanted::AtLeast(0.5));

    let mut trial = Trial::new(program, Map::grid(HOMES + 2))?;
    let terms = Terms { reserve: 0.01, price: 0.01, ..Terms::of_questions(1) };
    trial.adopt(terms, &[("commuting", COMMUTING.to_owned())])?;
    let policy = trial.instance.read("policy/policy.toml")?;
    trial
        .instance
        .write("policy/policy.toml", &format!("subtraction = \"range_or_noise\"\n{policy}"))?;
    trial.load(MONTHS[5], &flows.concat())?;
    let released = trial.release()?;
    let find = |labels: [(&str, &str); 2]| released.iter().find(|cell| cell.is(&labels));
    let lad = |place| records::lad(&records::place(place));
    let crowd_of = |home| find([("night_home_lad", &lad(home)), ("workplace_lad", &lad(of_crowd))]);
    let pool_of =
        |home| find([("night_home", &records::place(home)), ("workplace", "others anywhere")]);
    let headcount = |cell: Option<&Cell>| cell?.numbers.get("rows").copied();
    check((0..HOMES).map(|home| (CROWD.into(), headcount(crowd_of(home)))))?;
    check((0..HOMES).map(|home| ((CROWD + FEW).into(), headcount(pool_of(home)))))?;
    let tries = (0..HOMES).filter_map(|home| {
        let pool = pool_of(home)?;
        Some(is_right(best_mean(pool).or_else(|| pool.people())?, best_mean(crowd_of(home)?)?))
    });
    game.share(
        "the program's people and headcounts",
        Interval::of_tries(tries),
        Wanted::AtMost(RIGHT_BY_PROMISE),
    );
    Ok(vec![game])
}

/// People who are seen every hour, so that each is one head.
fn commuters(count: u32, home: usize, work: usize) -> People {
    let seen = |hour: usize| (60 * hour + 10, if (9..17).contains(&hour) { work } else { home });
    let is_travelling = |hour: &usize| [8, 17].contains(hour);
    People {
        events: (0..24).filter(|hour| !is_travelling(hour)).map(seen).collect(),
        ..People::at(0, count)
    }
}

/// The mean of `people` and `rows` by their precisions; `None` where `rows` was raised to `people`, and so adds nothing.
fn best_mean(cell: &Cell) -> Option<f64> {
    let number = |column: &str| cell.numbers.get(column).copied();
    let (people, rows) = (number("people")?, number("rows")?);
    let [of_people, of_rows] = [people - number("people_lo")?, rows - number("rows_lo")?]
        .map(|reach| reach.max(1.0).powi(-2));
    (rows > people).then(|| (of_people * people + of_rows * rows) / (of_people + of_rows))
}
