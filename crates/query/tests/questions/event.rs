//! Two equal days have no crowd, whichever of them lacks the venue's people because of a sensitive place.

use std::collections::BTreeSet;

use error::{Code, Result};
use jiff::civil::date;
use planning::product;
use query::event::EventRequest;
use reference::Geography;
use serde_json::{Value, json};
use vault::clock::SystemClock;

use super::kinds::analyst;
use super::world::{Operator, generous, number_of, partner};
use crate::loading::{CELLS, CUSTOMERS, EVENTS, World, adult, cell, event};

const VENUE: &str = "LS17 5";
/// A mast of the same district that nobody uses.
const CLINIC: &str = "LS17 9";
const ORDINARY_DAY: &str = "2026-10-05";

/// The event's question about its ordinary day.
const AT_VENUE: &str = "SELECT COUNT(DISTINCT subscriber_id) FROM presence p JOIN subscriber s USING (subscriber_id) \
    WHERE p.day = DATE '2026-10-05' AND p.hour IN (12, 13) AND p.district = 'LS17' AND (s.district <> 'LS17' OR s.district IS NULL)";

/// Loads a day on which 1,000 people from elsewhere are at the venue from 12:00 to 14:00.
fn load(world: &World, day: &str, replaces: bool) {
    let ids = || (0..1_000).map(|number| format!("guest-{number:06}"));
    let events = ids()
        .flat_map(|id| [11, 12].map(|hour| event(&id, &format!("{day}T{hour}:10:00Z"), VENUE)));
    let sectors =
        Geography::built_in().sectors.iter().filter(|sector| sector.code.starts_with("LS"));
    let masts: Vec<String> =
        sectors.map(|sector| cell(&sector.code, number_of(&sector.code), "", "")).collect();
    let files = [
        world.write("customers.csv", CUSTOMERS, &ids().map(|id| adult(&id)).collect::<Vec<_>>()),
        world.write("cells.csv", CELLS, &masts),
        world.write(&format!("events/{day}.csv"), EVENTS, &events.collect::<Vec<_>>()),
    ];
    let options = ingest::IngestOptions {
        replace: replaces.then(|| day.parse().unwrap()),
        ..Default::default()
    };
    ingest::ingest(&world.instance, &files, &options, &SystemClock, &mut |_| ()).unwrap();
}

/// The clinic is listed between the loads of the two days. The world loads into the operator.
fn listed_between() -> (World, Operator) {
    let mut world = World::new();
    load(&world, ORDINARY_DAY, false);
    let clinic = &Geography::built_in().sectors[number_of(CLINIC)];
    let row = format!("{},{},50", clinic.lat, clinic.lon);
    let list = world.write("../sensitive_places.csv", "latitude,longitude,radius_m", &[row]);
    let options = ingest::IngestOptions { period: "2026-10".parse().ok(), ..Default::default() };
    ingest::ingest(&world.instance, &[list], &options, &SystemClock, &mut |_| ()).unwrap();
    load(&world, "2026-10-12", false);
    product::write_templates(&world.instance.policy_dir()).unwrap();
    generous(&world.instance.policy_dir().join("policy.toml"));
    let operator = Operator::copy(&world.instance);
    world.instance = operator.instance.clone();
    (world, operator)
}

fn request() -> EventRequest {
    EventRequest::new(BTreeSet::from(["LS17".to_owned()]), date(2026, 10, 12), 12..14)
}

fn report(operator: &Operator, request: &EventRequest) -> Result<Value> {
    request.ask(&operator.run(), &partner(), None).map(|report| json!(report))
}

#[test]
fn a_withheld_day_is_refused_before_any_charge_until_it_is_loaded_again() {
    let (world, operator) = listed_between();
    let mut reversed = request();
    std::mem::swap(&mut reversed.day, &mut reversed.ordinary_day);
    for request in [request(), reversed] {
        let refusal = report(&operator, &request).unwrap_err();
        assert_eq!(refusal.code(), Code::I52);
        assert!(refusal.what().contains("LS17 on 2026-10-05 are withheld"), "{refusal}");
    }
    assert_eq!(std::fs::read_dir(operator.instance.answers_dir()).map_or(0, Iterator::count), 0);
    load(&world, ORDINARY_DAY, true);
    let report = report(&operator, &request()).unwrap();
    assert!(report["seen"].is_null() && report["attendance"].is_null(), "{report}");
}

#[test]
fn an_answer_that_was_stored_while_its_day_was_withheld_is_not_taken_for_an_empty_venue() {
    let (world, operator) = listed_between();
    operator.in_session(|session| {
        session.planner.within = Some(request().within);
        assert_eq!(session.answer(&session.decide(AT_VENUE).unwrap()).unwrap().paid[0].shown, 0);
    });
    load(&world, ORDINARY_DAY, true);
    let report = report(&operator, &request()).unwrap();
    assert!(report["seen"].is_null() && report["attendance"].is_null(), "{report}");
}

#[test]
fn an_event_is_a_question_about_location_even_if_it_is_stored() {
    let (world, operator) = listed_between();
    load(&world, ORDINARY_DAY, true);
    let run = operator.run();
    request().ask(&run, &analyst(&run, "ask_about = ['location']"), None).unwrap();
    let refusal = request().ask(&run, &analyst(&run, "ask_about = ['browsing']"), None).err();
    assert_eq!(refusal.unwrap().code(), Code::A07);
}

#[test]
fn an_event_is_one_charge_of_about_five_counts_and_serves_every_lesser_request() {
    let (world, operator) = listed_between();
    load(&world, ORDINARY_DAY, true);
    let price = request().cost_at_most(&operator.run(), &partner()).unwrap();
    assert!(price.rho.nano() <= 1_020_000, "{price:?}");
    assert_eq!(request().ask(&operator.run(), &partner(), None).unwrap().charged, price);
    load(&world, "2026-10-13", false);
    let mut lesser = request();
    (lesser.within, lesser.has_profile) = (500.try_into().unwrap(), false);
    for request in [request(), lesser] {
        report(&operator, &request).unwrap();
    }
    assert_eq!(operator.run().history().unwrap().charges().len(), 1);
}

#[test]
fn an_event_whose_questions_are_stored_stays_free() {
    let (world, operator) = listed_between();
    load(&world, ORDINARY_DAY, true);
    operator.in_session(|session| {
        session.planner.within = Some(request().within);
        for day in [ORDINARY_DAY, "2026-10-12"] {
            session.answer(&session.decide(&AT_VENUE.replace(ORDINARY_DAY, day)).unwrap()).unwrap();
        }
    });
    assert_eq!(request().ask(&operator.run(), &partner(), None).unwrap().charged.rho.nano(), 0);
}
