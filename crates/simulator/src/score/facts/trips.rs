//! The ways that people really took, and their routines. Source: products §10.

use super::stays::{length, workplace};
use super::{Scene, hour_of};
use crate::diary::{Diary, Stay};
use crate::score::bands::{RADIUS_BY_KM, TRIP_BY_KM, TRIPS_A_DAY};
use crate::score::tally::{Counter, Fact};
use crate::score::town::Position;

/// A shorter way is no trip.
const TRIP_KM_MIN: f64 = 0.5;

/// A nearer workplace makes no commuter.
const COMMUTE_KM_MIN: f64 = 1.0;

struct Trip<'diary> {
    from: &'diary Stay,
    to: &'diary Stay,
    km: f64,
}

/// Each change of place, also one at midnight: unless the world is varied, a run of night shifts begins and ends then.
fn trips<'diary>(scene: &Scene, diary: &'diary Diary) -> impl Iterator<Item = Trip<'diary>> {
    let moves = diary
        .stays
        .array_windows()
        .filter(|[from, to]| !diary.is_outsider && from.spot != to.spot && to.day <= from.day + 1);
    moves.filter_map(|[from, to]| {
        let km = scene.position(from.spot).distance_km(scene.position(to.spot));
        (km >= TRIP_KM_MIN).then_some(Trip { from, to, km })
    })
}

pub(super) fn each_trip(scene: &Scene, diary: &Diary, table: &mut Counter) {
    let work = workplace(scene, diary);
    let activity = |stay: &Stay| match stay.spot {
        spot if spot == diary.home => "home",
        spot if Some(spot) == work => "work",
        _ => "other",
    };
    for Trip { from, to, km } in trips(scene, diary) {
        let purpose = match (activity(from), activity(to)) {
            ("home", "work") | ("work", "home") => "home_work",
            ("home", _) | (_, "home") => "home_other",
            _ => "other",
        };
        let (origin, destination) = (scene.zones(from.spot), scene.zones(to.spot));
        table.add(&Fact {
            day: Some(from.day),
            hour: hour_of(from.minutes.end),
            labels: &[
                ("origin", &origin.district),
                ("origin_lad", &origin.lad),
                ("destination", &destination.district),
                ("destination_lad", &destination.lad),
                ("origin_activity", activity(from)),
                ("destination_activity", activity(to)),
                ("purpose", purpose),
                ("distance_band", TRIP_BY_KM.label(km)),
            ],
            sums: &[("rows", 1.0), ("average_day", 1.0), ("kilometres", km)],
        });
    }
}

pub(super) fn commute(scene: &Scene, diary: &Diary, table: &mut Counter) {
    let is_commute = |work: &usize| {
        !diary.is_outsider
            && scene.position(diary.home).distance_km(scene.position(*work)) >= COMMUTE_KM_MIN
    };
    let Some(work) = workplace(scene, diary).filter(is_commute) else {
        return;
    };
    table.count_people_as_rows();
    let (home, work) = (scene.zones(diary.home), scene.zones(work));
    table.add_person(&[
        ("night_home", &home.district),
        ("night_home_lad", &home.lad),
        ("workplace", &work.district),
        ("workplace_lad", &work.lad),
    ]);
}

pub(super) fn routine(scene: &Scene, diary: &Diary, table: &mut Counter) {
    if diary.stays.is_empty() {
        return;
    }
    let days: f64 = diary.stays.chunk_by(|one, next| one.day == next.day).map(|_| 1.0).sum();
    let trips: f64 = trips(scene, diary).map(|_| 1.0).sum();
    table.add_person(&[
        ("trips_a_day", TRIPS_A_DAY.label((trips / days).round())),
        ("radius", RADIUS_BY_KM.label(gyration_km(scene, diary))),
    ]);
}

/// The root mean square of a person's distance from their mean position, over time.
fn gyration_km(scene: &Scene, diary: &Diary) -> f64 {
    let minutes: f64 = diary.stays.iter().map(length).sum();
    let mean = |value: &dyn Fn(&Position) -> f64| {
        let weighted =
            diary.stays.iter().map(|stay| length(stay) * value(scene.position(stay.spot)));
        weighted.sum::<f64>() / minutes
    };
    let centre = Position {
        lat: mean(&|at| at.lat),
        lon: mean(&|at| at.lon),
        ..*scene.position(diary.home)
    };
    mean(&|at| at.distance_km(&centre).powi(2)).sqrt()
}
