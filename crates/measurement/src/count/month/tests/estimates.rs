//! People whose true days are known are seen only in part, and the estimates must add up to the truth.

use super::*;
use crate::count::headcount::{Headcount, SeenInCell};
use crate::count::weighting::WEIGHT_UNITS;

fn resident(token: u32) -> Person {
    Person { token, sector: sector(0).into(), silence: Silence::of(7.5, 1.0, 0.0), ..Person::FIRST }
}

/// The rows of somebody who lives at mast 0.
fn rows_in(month: &mut Month, view: View, form: RowForm, token: u32, days: &[&str]) -> Vec<u64> {
    let deriver = Derivation { view, form, zones: Zones::default() }.on(&month.ground);
    let (days, mut rows) = (days.iter().map(|day| segments(day)).collect::<Vec<_>>(), Vec::new());
    month.of(resident(token), &days.iter().map(Vec::as_slice).collect::<Vec<_>>()).append(
        &deriver,
        &[],
        &mut rows,
    );
    rows
}

fn rows_at(rows: &[u64], hour: usize, mast: u16) -> usize {
    let place = usize::from(sector(mast));
    rows.iter()
        .filter(|row| part(**row, D::Hour) == hour && part(**row, D::PresentIn) == place)
        .map(|row| take(*row, &AMOUNT).max(1))
        .sum()
}

#[test]
fn a_crowd_of_which_two_fifths_are_never_seen_is_whole_on_an_average_day() {
    let (mut month, mut rng) = (Month::new(ground(5..6)), fastrand::Rng::with_seed(1));
    let mut found = 0;
    for token in 0..2_000 {
        // All are at mast 6 from 19:00 to 21:00, and each hour has an event with the chance 0.37.
        let hours = (0..24).filter(|hour| *hour < 4 || rng.f64() < 0.37);
        let events: Vec<_> = hours
            .map(|hour| {
                format!("?{hour}:25-{hour}:30@{}", if (19..21).contains(&hour) { 6 } else { 0 })
            })
            .collect();
        found += rows_at(
            &rows_in(&mut month, View::Present, RowForm::AverageDay, token, &[&events.join(" ")]),
            20,
            6,
        );
    }
    // The 60 % who were seen would be 1,200.
    assert!((1_600..2_300).contains(&found), "{found}");
}

#[test]
fn a_silent_day_off_does_not_become_a_working_day() {
    let day_off = "0:00-7:00@0 21:00-24:00@0";
    let rows = rows_in(
        &mut Month::new(ground(5..9)),
        View::Present,
        RowForm::AverageDay,
        7,
        &[COMMUTE, day_off, COMMUTE, day_off],
    );
    assert_eq!([6, 0].map(|mast| rows_at(&rows, 13, mast)), [2, 2]);
}

/// The days of somebody who is at mast 6 from 09:00 to 17:00 on nine working days of ten, and has about three spells a day.
fn days_of_a_quiet_worker(days: usize, rng: &mut fastrand::Rng) -> Vec<String> {
    let day = |_| {
        let works = rng.f64() < 0.9;
        let mast = |hour| if works && (9..17).contains(&hour) { 6 } else { 0 };
        let hours = (7..24).filter(|hour| ![8, 17].contains(hour) && rng.f64() < 0.2);
        let events: Vec<_> =
            hours.map(|hour| format!("?{hour}:25-{hour}:30@{}", mast(hour))).collect();
        events.join(" ")
    };
    (0..days).map(day).collect()
}

#[test]
fn workers_whose_phones_are_quiet_are_at_work_on_an_average_day_and_come_often() {
    let (mut month, mut rng) = (Month::new(ground(5..10)), fastrand::Rng::with_seed(2));
    let (mut at_work, mut frequent) = (0, 0);
    for token in 0..1_000 {
        let days = days_of_a_quiet_worker(5, &mut rng);
        let days: Vec<&str> = days.iter().map(String::as_str).collect();
        at_work +=
            rows_at(&rows_in(&mut month, View::Present, RowForm::AverageDay, token, &days), 13, 6);
        let stays = rows_in(&mut month, View::Stay, RowForm::Footfall, token, &days);
        frequent += usize::from(stays.iter().any(|stay| part(*stay, D::VisitFrequency) == 2));
    }
    // Truly 4,500 and 590. Without their silent days they would be under 3,500 and 250.
    assert!((3_900..4_800).contains(&at_work), "{at_work}");
    assert!((400..700).contains(&frequent), "{frequent}");
}

#[test]
fn a_visit_near_home_also_stands_for_those_that_pass_for_echoes() {
    let mut ground = (*ground(3..4)).clone();
    let apart = ground.network.masts().iter().map(|mast| Mast { near: Vec::new(), ..mast.clone() });
    ground.network = Arc::new(Network::new(apart.collect()));
    let mut month = Month::new(Arc::new(ground));
    let mut tenths = |visit: &str| {
        let rows = rows_in(
            &mut month,
            View::Stay,
            RowForm::Footfall,
            7,
            &[&format!("0:00-10:00@0 {visit} 14:00-24:00@0")],
        );
        let mut seen = SeenInCell::default();
        seen.add(*rows.first()?, 0);
        Some(10 * Headcount::OfMonth.amount(Measure::Rows, resident(7), seen) / WEIGHT_UNITS)
    };
    assert_eq!(["?11:00-11:05@6", "11:00-12:00@6"].map(&mut tenths), [Some(16), Some(10)]);
    assert_eq!(["?11:00-11:05@1", "11:00-12:00@1"].map(&mut tenths), [None, Some(28)]);
}

#[test]
fn whoever_sleeps_near_the_address_lives_there_even_if_the_tile_misses_it() {
    let (mut ground, address) =
        ((*ground(5..6)).clone(), &Geography::built_in().sectors[usize::from(sector(0))]);
    // The line of masts runs north from the address.
    let moved = ground.network.masts().iter().map(|mast| Mast {
        lat: address.lat + mast.lon,
        lon: address.lon,
        ..mast.clone()
    });
    ground.network = Arc::new(Network::new(moved.collect()));
    let home = |ground: &Ground, day| {
        Month::new(Arc::new(ground.clone())).of(resident(7), &[&segments(day)]).night_home()
    };
    assert_eq!(
        ["0:00-24:00@1", "0:00-24:00@2"].map(|day| home(&ground, day)),
        [0, 2].map(|mast| u32::from(sector(mast)))
    );
    ground.network = Arc::new((*ground.network).clone().without_positions(|mast, _| mast == 0));
    assert_eq!(
        home(&ground, "0:00-24:00@1"),
        u32::from(sector(1)),
        "nobody is put into a district that is shut"
    );
}
