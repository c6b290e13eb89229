//! Journeys within the land, abroad and from abroad. Those across the border are simulated in whole days, and their nights
//! are those between the days. Source: products §10.

use super::Scene;
use crate::diary::{DAY_MINUTES, Diary, Journey, Stay};
use crate::land::spot_of;
use crate::score::bands::STAY_BY_NIGHTS;
use crate::score::tally::{Counter, Fact};
use crate::variety::Visit;

/// The usual environment reaches so far from the home, and from a place that is visited so often in a week.
const VICINITY_KM: f64 = 20.0;
const ROUTINE_VISITS_A_WEEK: f64 = 0.75;

/// Three hours: the shortest same-day visit.
const DAY_VISIT_MINUTES_MIN: u32 = 180;

/// Every stay beyond the vicinity of the home, over all its days; those of routine are no journeys.
pub(super) fn within_the_land(scene: &Scene, diary: &Diary, table: &mut Counter) {
    let kilometres = |from: usize, to: usize| scene.position(from).distance_km(scene.position(to));
    let is_away = |stays: &&[Stay]| {
        let spot = stays[0].spot;
        !diary.is_outsider
            && kilometres(diary.home, spot) > VICINITY_KM
            && scene.zones(spot).lad != scene.zones(diary.home).lad
    };
    let absences: Vec<&[Stay]> =
        diary.stays.chunk_by(|one, next| one.spot == next.spot).filter(is_away).collect();
    let weeks: f64 = scene.town.days.iter().map(|_| 1.0 / 7.0).sum();
    for stays in &absences {
        let near =
            absences.iter().filter(|other| kilometres(other[0].spot, stays[0].spot) <= VICINITY_KM);
        let visits: f64 = near.map(|_| 1.0).sum();
        if visits < (ROUTINE_VISITS_A_WEEK * weeks).max(2.0) {
            add_domestic(scene, stays, table);
        }
    }
}

fn add_domestic(scene: &Scene, stays: &[Stay], table: &mut Counter) {
    let zones = scene.zones(stays[0].spot);
    let place = [("present_in", zones.district.as_str()), ("present_lad", zones.lad.as_str())];
    let evenings = stays.iter().filter(|stay| stay.minutes.end == DAY_MINUTES);
    if table.has("day") {
        for evening in evenings {
            table.add(&Fact {
                day: Some(evening.day),
                labels: &place,
                sums: &[("rows", 1.0)],
                ..Fact::default()
            });
        }
        return;
    }
    let nights: f64 = evenings.map(|_| 1.0).sum();
    // A stay that only ends on the first day had its nights in the month before.
    let Stay { minutes, .. } = &stays[0];
    let is_day_visit = minutes.start > 0 && minutes.end - minutes.start >= DAY_VISIT_MINUTES_MIN;
    if nights > 0.0 || is_day_visit && table.has("journey") {
        let kind = if nights > 0.0 { "overnight" } else { "excursion" };
        table.add(&Fact {
            labels: &[
                &place[..],
                &[("journey", kind), ("length_of_stay", STAY_BY_NIGHTS.label(nights.max(1.0)))],
            ]
            .concat(),
            sums: &[("rows", 1.0), ("nights", nights)],
            ..Fact::default()
        });
    }
}

pub(super) fn abroad(_: &Scene, diary: &Diary, table: &mut Counter) {
    if let Some(journey) = &diary.abroad {
        add(journey, &[], table);
    }
}

pub(super) fn from_abroad(scene: &Scene, visitor: u32, visit: &Visit, table: &mut Counter) {
    let place = scene.zones(spot_of(scene.town.world.seed, visitor, visit.place));
    let journey =
        Journey { country: visit.country, days: (visit.days.end - visit.days.start).into() };
    add(&journey, &[("present_in", &place.district), ("present_lad", &place.lad)], table);
}

fn add(journey: &Journey, place: &[(&'static str, &str)], table: &mut Counter) {
    let nights = journey.days - 1;
    // A table without the kind of journey is of the overnight ones.
    if nights > 0 || table.has("journey") {
        let kind = if nights > 0 { "overnight" } else { "excursion" };
        let country = journey.country.to_string();
        table.add(&Fact {
            labels: &[place, &[("mcc", &country), ("journey", kind)]].concat(),
            sums: &[("rows", 1.0), ("nights", nights.into())],
            ..Fact::default()
        });
    }
}
