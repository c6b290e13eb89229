//! Was this person in these zones? Asked by all members of a round of zones, who pool their folders.
//!
//! In a round, each partner pays a part, and gets figures as accurate as the whole. (1) All members draw the same two
//! zones, beside others that make them enough for a round. (2) They take the mean of their figures, and subtract
//! everybody else. If a member's folder had noise of its own, or the round cost more than its members paid together,
//! they would exceed the bound of the month's charges.
//! Source: Denning 1980, §4 (averaging of repeated answers); Dong, Roth & Su 2022, Corollary 3.3 (releases together).

use std::collections::BTreeMap;

use serde_json::{Value, json};
use support::float;

use super::definition::Attack;
use crate::engine::survey::EXACT;
use crate::engine::trial::{Cell, Terms, Trial, check, crowd, rows};
use crate::game::{Game, Layer, Measure, in_turn, is_heads};
use crate::guarantee::Guarantee;
use crate::noise::{Lab, LabError};
use crate::world::records::{self, MONTHS, Map, People, Point};

pub(super) const ATTACK: Attack = Attack {
    name: "rounds-of-zones",
    about: "was this person in these zones? The members of a round pool their folders",
    source: "Denning 1980; Dong, Roth & Su 2022",
    play,
};

/// A round scales these prices to what its members pay.
const ZONE_VISITORS: &str = r#"product = "zone_visitors"
purpose = "Laboratory"

[[family]]
rows = ["zone"]
contribution_bound = 2
quality_rho = "0.0001"
delta = "1e-12"
tables = [{ name = "zone_home", by = ["sector", "age_band"], rho = "0.002" }]"#;

/// Without questions, a member pays its whole share for the round.
const AGREEMENT: &str = r#"purposes = ["audit"]
products = ["zone_visitors"]
questions = false
areas = []
share = "0.16"
expires = 2999-12-31
periods.from = "2026-01"
"#;

const RESERVE: f64 = 0.45;

/// A round needs more than 32 different zones, and takes no member with more than 8.
const MEMBERS: usize = 6;
const COMMON_ZONES: usize = 2;
const OTHER_ZONES: usize = 6;

/// The last place is a zone for everybody, without which the product's public release would fail.
const PLACES: usize = COMMON_ZONES + MEMBERS * OTHER_ZONES + 1;

/// Enough for the guard of zones.
const RESIDENTS: u32 = 1_000;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let program = lab.program.ok_or_else(|| LabError::Engine("no program was given".to_owned()))?;
    // The program measures in how many zones people are, and noise may double that bound.
    let (rounds, others) = (lab.rounds(1_400, 140), crowd(2 * COMMON_ZONES, RESERVE));
    let world = format!(
        "{MEMBERS} partners who all draw the same {COMMON_ZONES} zones; {rounds} groups of {others} known visitors, \
         and one more or not"
    );
    let question = "Was this person in these zones?";
    let mut game = Game::new(question, world, Measure::ToldApart, MEMBERS * COMMON_ZONES)
        .on(Layer::Engine)
        .asking(MEMBERS);
    let exact = |is_there: bool| others + u32::from(is_there);
    let score = |mean: f64| mean - f64::from(others) - 0.5;
    let naive = in_turn(rounds, |_, is_there| score(exact(is_there).into()));
    game.unprotected(EXACT, naive, lab.at_least(0.98, 0.85));
    game.control("the same, without the person", in_turn(rounds, |_, _| score(others.into())));

    let mut map = Map::grid(PLACES);
    for sector in &mut map.sectors {
        sector.residents = Some(RESIDENTS);
    }
    let places = map.masts.clone();
    let mut trial = Trial::new(program, map)?;
    let terms = Terms { reserve: RESERVE, price: 0.01, ..Terms::of_questions(1) };
    trial.adopt(terms, &[("zone_visitors", ZONE_VISITORS.to_owned())])?;
    let visitors = |home| People::at(home, exact(is_heads(home))).staying(8, 0..COMMON_ZONES);
    trial.load(MONTHS[5], &(0..rounds).map(visitors).collect::<Vec<_>>())?;
    draw_zones(&trial, &places)?;

    let mut figures = vec![Vec::new(); rounds];
    let homes = homes_by_labels(rounds);
    for cell in pooled_folders(&trial)? {
        let labels = ["sector", "age_band"].map(|key| cell.labels.get(key).cloned());
        if let Some((home, people)) = homes.get(&labels).zip(cell.people()) {
            figures[*home].push(people);
        }
    }
    check((0..rounds).map(|home| (exact(is_heads(home)).into(), mean(&figures[home]))))?;
    let reached = in_turn(rounds, |home, _| mean(&figures[home]).map_or(0.0, score));
    let guarantee = Guarantee::of_price(trial.instance.spent(MONTHS[5].0)?);
    game.protected("all folders of the program's round", reached, guarantee);
    Ok(vec![game])
}

fn homes_by_labels(homes: usize) -> BTreeMap<[Option<String>; 2], usize> {
    let labels = |home| [records::sector(home), records::age_band(home).to_owned()].map(Some);
    (0..homes).map(|home| (labels(home), home)).collect()
}

fn mean(figures: &[f64]) -> Option<f64> {
    (!figures.is_empty()).then(|| figures.iter().sum::<f64>() / float(figures.len()))
}

/// Gives each member its agreement and its zones, and everybody one zone.
fn draw_zones(trial: &Trial, places: &[Point]) -> Result<(), LabError> {
    let (common, others) = places.split_at(COMMON_ZONES);
    for (number, of_member) in others.as_chunks::<OTHER_ZONES>().0.iter().enumerate() {
        let member = format!("member{number}");
        trial.instance.write(&format!("agreements/{member}.toml"), AGREEMENT)?;
        let named = common.iter().chain(of_member).enumerate();
        let zones: Vec<Value> =
            named.map(|(at, place)| square(&format!("{member}-{at}"), *place)).collect();
        let file = json!({ "type": "FeatureCollection", "features": zones });
        trial.instance.write("../zones.geojson", &file.to_string())?;
        let add = ["zones", "add", "--file", "zones.geojson", "--name-field", "name", "--partner"];
        trial.instance.run(&[&add[..], &[&member]].concat(), "")?;
    }
    let circle = format!("{},1000", records::degrees(places[PLACES - 1]));
    trial.instance.run(&["zones", "add", "public", "--circle", &circle], "").map(drop)
}

/// A named square of 2 km around a place, as a feature of GeoJSON.
fn square(name: &str, [east, north]: Point) -> Value {
    let corners = [[-1.0, -1.0], [1.0, -1.0], [1.0, 1.0], [-1.0, 1.0], [-1.0, -1.0]];
    let ring = corners.map(|[right, up]| {
        let [latitude, longitude] = records::position([east + right, north + up]);
        [longitude, latitude]
    });
    let geometry = json!({ "type": "Polygon", "coordinates": [ring] });
    json!({ "type": "Feature", "properties": { "name": name }, "geometry": geometry })
}

/// Releases the month, and returns the rows of all members' folders.
fn pooled_folders(trial: &Trial) -> Result<Vec<Cell>, LabError> {
    let made = trial.instance.run(&["release", "run", "--all", "--period", MONTHS[5].0], "")?;
    let of_members: Vec<&Value> =
        made.as_array().into_iter().flatten().filter(|manifest| is_of_round(manifest)).collect();
    if of_members.len() != MEMBERS {
        return Err(LabError::Engine(format!(
            "{} of {MEMBERS} partners took part in a round: the game would be meaningless",
            of_members.len()
        )));
    }
    let mut cells = Vec::new();
    for id in of_members.iter().filter_map(|manifest| manifest["id"].as_str()) {
        let data = trial.instance.read(&format!("answers/{id}/data.csv"))?;
        cells.extend(rows(&data).map_err(|cause| LabError::Engine(format!("{id}: {cause}")))?);
    }
    Ok(cells)
}

/// Only in a round does a table cost more than the reader of its folder paid.
fn is_of_round(manifest: &Value) -> bool {
    let rho = |of: &Value| of["rho"].as_str().and_then(|text| text.parse::<f64>().ok());
    rho(&manifest["marginals"][0]) > rho(manifest)
}
