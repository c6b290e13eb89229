//! Where people really stayed, whether or not their phones showed it. Source: products §10.

use super::{Scene, hour_of};
use crate::diary::{Diary, Stay};
use crate::score::bands::{DWELL_BY_MINUTES, FREQUENCY_BY_DAYS, RING_BY_KM};
use crate::score::tally::{Counter, Fact};

/// Two stays in one place with no longer a gap are one.
const GAP_MINUTES_MAX: u32 = 30;

/// Adds the facts of a stay with these labels.
type AddStay = fn(&Stay, &[(&'static str, &str)], &mut Counter);

pub(super) fn in_districts(scene: &Scene, diary: &Diary, table: &mut Counter) {
    each_in_districts(scene, diary, table, add_stay);
}

pub(super) fn footfall_of_districts(scene: &Scene, diary: &Diary, table: &mut Counter) {
    each_in_districts(scene, diary, table, add_footfall);
}

pub(super) fn in_own_zones(scene: &Scene, diary: &Diary, table: &mut Counter) {
    each_in_own_zones(scene, diary, table, add_stay);
}

pub(super) fn footfall_of_own_zones(scene: &Scene, diary: &Diary, table: &mut Counter) {
    each_in_own_zones(scene, diary, table, add_footfall);
}

fn each_in_districts(scene: &Scene, diary: &Diary, table: &mut Counter, add: AddStay) {
    let work = workplace(scene, diary);
    let mut districts = scene.places_of(diary);
    districts.sort_unstable_by_key(|zones| &zones.district);
    districts.dedup_by_key(|zones| &zones.district);
    for place in districts {
        let contains = |spot| scene.zones(spot).district == place.district;
        let stays = stays_in(diary, contains);
        let days = stays.iter().fold(0_u32, |days, stay| days | 1 << stay.day).count_ones();
        let from_home_m = scene.zones(diary.home).sector_middle.distance_m(place.district_middle);
        let role = segment(diary, work, contains);
        for stay in &stays {
            let labels = [
                ("present_in", place.district.as_str()),
                ("present_lad", &scene.zones(stay.spot).lad),
                ("segment", role),
                ("dwell", DWELL_BY_MINUTES.label(length(stay))),
                ("visit_frequency", FREQUENCY_BY_DAYS.label(days)),
                ("home_distance", RING_BY_KM.label(from_home_m / 1_000.0)),
            ];
            add(stay, &labels, table);
        }
    }
}

fn each_in_own_zones(scene: &Scene, diary: &Diary, table: &mut Counter, add: AddStay) {
    let work = workplace(scene, diary);
    for (name, sectors) in scene.choices.own_zones {
        let contains = |spot| sectors.contains(&scene.zones(spot).sector);
        for stay in &stays_in(diary, contains) {
            let labels = [
                ("zone", name.as_str()),
                ("zone_segment", segment(diary, work, contains)),
                ("dwell", DWELL_BY_MINUTES.label(length(stay))),
            ];
            add(stay, &labels, table);
        }
    }
}

pub(super) fn pairs_of_places(scene: &Scene, diary: &Diary, table: &mut Counter) {
    let places = scene.places_of(diary);
    for one in &places {
        for other in &places {
            table.add_person(&[
                ("present_in", &one.district),
                ("present_lad", &one.lad),
                ("also_in", &other.district),
                ("also_in_lad", &other.lad),
            ]);
        }
    }
}

pub(super) fn at_full_hours(scene: &Scene, diary: &Diary, table: &mut Counter) {
    let work = workplace(scene, diary);
    // A part of the day is counted at its middle, and a whole day at 13:00.
    let hours: Vec<u8> = match (table.has("hour"), table.has("daypart")) {
        (true, _) => (0..24).collect(),
        (_, true) => vec![3, 8, 13, 18, 22],
        _ => vec![13],
    };
    for stay in &diary.stays {
        let place = scene.zones(stay.spot);
        let labels = &[
            ("present_in", place.district.as_str()),
            ("present_lad", &place.lad),
            ("segment", segment(diary, work, |spot| scene.zones(spot).district == place.district)),
        ];
        // Nobody is on the way at a full hour, so exactly one stay has each.
        let minutes = stay.minutes.start..=stay.minutes.end;
        for &hour in hours.iter().filter(|hour| minutes.contains(&(60 * u32::from(**hour)))) {
            table.add(&Fact { day: Some(stay.day), hour: Some(hour), labels, sums: &[] });
        }
    }
}

/// The stays in a place; a move within it ends none.
fn stays_in(diary: &Diary, contains: impl Fn(usize) -> bool) -> Vec<Stay> {
    let mut stays: Vec<Stay> =
        diary.stays.iter().filter(|stay| contains(stay.spot)).cloned().collect();
    stays.dedup_by(|next, stay| {
        let continues =
            next.day == stay.day && next.minutes.start <= stay.minutes.end + GAP_MINUTES_MAX;
        if continues {
            stay.minutes.end = next.minutes.end;
        }
        continues
    });
    stays
}

fn segment(diary: &Diary, work: Option<usize>, contains: impl Fn(usize) -> bool) -> &'static str {
    if contains(diary.home) && !diary.is_outsider {
        "resident"
    } else if work.is_some_and(contains) {
        "worker"
    } else {
        "visitor"
    }
}

/// In minutes.
pub(super) fn length(stay: &Stay) -> f64 {
    f64::from(stay.minutes.end - stay.minutes.start)
}

fn add_footfall(stay: &Stay, labels: &[(&'static str, &str)], table: &mut Counter) {
    if labels.iter().any(|(column, label)| column.ends_with("segment") && *label == "resident") {
        return;
    }
    table.count_people_as_rows();
    let fact = Fact { day: Some(stay.day), hour: None, labels, sums: &[] };
    if !table.has("hour") && !table.has("daypart") {
        return table.add(&fact);
    }
    let minutes = stay.minutes.start..=stay.minutes.end;
    for hour in (0..24).filter(|hour: &u8| minutes.contains(&(60 * u32::from(*hour)))) {
        table.add(&Fact { hour: Some(hour), ..fact });
    }
}

fn add_stay(stay: &Stay, labels: &[(&'static str, &str)], table: &mut Counter) {
    // Nobody arrives because a day begins.
    if stay.minutes.start == 0 && (table.has("hour") || table.has("daypart")) {
        return;
    }
    let sums = &[("rows", 1.0), ("minutes", length(stay))];
    table.add(&Fact { day: Some(stay.day), hour: hour_of(stay.minutes.start), labels, sums });
}

/// The workplace as the products define it; whoever works only by night has none.
pub(super) fn workplace(scene: &Scene, diary: &Diary) -> Option<usize> {
    diary.work.filter(|spot| is_daytime_workplace(scene, diary, *spot))
}

/// Whether a spot has two working days, and three tenths of the person's time from 09:00 to 17:00 on such days.
fn is_daytime_workplace(scene: &Scene, diary: &Diary, spot: usize) -> bool {
    let (mut all_minutes, mut minutes_there, mut days_there) = (0, 0, 0_u32);
    for stay in diary.stays.iter().filter(|stay| !scene.town.days[usize::from(stay.day)].weekend) {
        let minutes = stay.minutes.end.min(17 * 60).saturating_sub(stay.minutes.start.max(9 * 60));
        all_minutes += minutes;
        if stay.spot == spot && minutes > 0 {
            minutes_there += minutes;
            days_there |= 1 << stay.day;
        }
    }
    let days_needed: u32 =
        scene.town.days.iter().filter(|day| !day.weekend).take(2).map(|_| 1).sum();
    days_there.count_ones() >= days_needed.max(1) && 10 * minutes_there >= 3 * all_minutes
}
