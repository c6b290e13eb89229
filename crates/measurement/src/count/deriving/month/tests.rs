//! Worked examples of months on a line of masts, 2 km apart, each with a district of its own.

mod journeys;

use jiff::civil::Date;
use jiff::tz::TimeZone;
use publication::dimension::Dimension as D;
use reference::{Antennas, Geography, Mast, Network, SectorShare};
use stays::learning;
use vault::stay::{ABROAD, LocalDay};

use super::present::EVERY_HOUR;
use super::*;
use crate::count::rows::derived_row::{DerivedRow, NO_HOUR, NO_SECTOR, time};
use crate::count::rows::layout::{AMOUNT, COPY_OF_TRIP, UNSEEN_OF_STAY, part, take};
use crate::count::rows::person::Person;

/// The sector of a mast.
fn sector(mast: u16) -> u16 {
    Geography::built_in().sectors_of(reference::Level::District, mast).next().unwrap().0
}

/// Mast 15 gives most people to the district of mast 16; mast 18 is shut.
fn ground(days: impl Iterator<Item = i8>) -> Arc<Ground> {
    let share = |mast, weight| SectorShare { sector: sector(mast), weight };
    let mast = |it: u16| Mast {
        lat: 0.0,
        lon: f64::from(2 * it) / 111.19,
        near: it.checked_sub(1).into_iter().chain([it + 1]).map(u32::from).collect(),
        shares: match it {
            15 => vec![share(15, 1), share(16, 9_999)],
            18 => Vec::new(),
            _ => vec![share(it, 1_000)],
        },
    };
    let day = |number: i8| {
        let date = Date::new(2026, 10, number).unwrap();
        let local = LocalDay::new(date, &TimeZone::get("Europe/London").unwrap()).unwrap();
        let is_free = date.weekday().to_monday_one_offset() > 5;
        Day { number: u8::try_from(number - 1).unwrap(), is_free, local }
    };
    let network = Network::new((0..80).map(mast).collect());
    let antennas = Antennas::of_masts(&network);
    Arc::new(Ground::new(
        (network, antennas),
        Arc::clone(Geography::built_in()),
        days.map(day).collect(),
    ))
}

/// A day as `7:00-8:30@3`: the phone is seen at mast 3 in every step from 07:00 to 08:25. `*` marks a country abroad.
fn sightings(day: &str) -> Vec<Sighting> {
    let step = |time: &str| {
        let (hour, minute) = time.split_once(':').unwrap();
        hour.parse::<u16>().unwrap() * 12 + minute.parse::<u16>().unwrap() / 5
    };
    let sighting = |text: &str| {
        let parts: Vec<&str> = text.trim_start_matches('*').split(['-', '@']).collect();
        let abroad = if text.starts_with('*') { ABROAD } else { 0 };
        Sighting::new(
            0,
            step(parts[0]),
            step(parts[1]) - 1,
            parts[2].parse::<u32>().unwrap() | abroad,
            0,
        )
    };
    day.split_whitespace().map(sighting).collect()
}

/// Somebody with an address at a mast.
fn living_at(mast: u16) -> Person {
    Person { token: 7, sector: sector(mast).into(), ..Person::FIRST }
}

/// With a network whose resting phones never change their antennas.
fn derivation(view: View, form: RowForm) -> Derivation {
    let (mut learned, overlap) = (Learned::default(), learning::Aggregate::Overlap);
    let mut values = vec![0.0; overlap.coordinates(0)];
    values[0] = 1e7;
    learned.update(overlap, &learning::NoisySum { values, sigma: 0.0 }, 50);
    Derivation { view, form, zones: Zones::default(), learned: Arc::new(learned) }
}

/// The rows of a person.
fn derived(
    ground: &Arc<Ground>,
    derivation: &Derivation,
    person: Person,
    days: &[&str],
) -> Vec<u64> {
    let (mut month, mut rows) = (Month::new(Arc::clone(ground)), Vec::new());
    let deriver = derivation.on(&mut month);
    // Somebody else first: nothing of one person may remain for the next.
    let other = sightings("0:00-9:00@15 9:05-9:10@12 9:30-24:00@9");
    month.of(living_at(15), &vec![&other[..]; days.len()]).append(&deriver, &[], &mut Vec::new());
    let days: Vec<Vec<Sighting>> = days.iter().map(|day| sightings(day)).collect();
    let days: Vec<&[Sighting]> = days.iter().map(Vec::as_slice).collect();
    month.of(person, &days).append(&deriver, &[], &mut rows);
    rows
}

/// The rows of a person with an address at mast `home`, whose days begin on Thursday, 1 October, or on `first`.
fn rows_from(first: i8, view: View, home: u16, days: &[&str]) -> Vec<u64> {
    let ground = ground((first..).take(days.len()));
    let form = if view == View::Present { RowForm::AtHours(EVERY_HOUR) } else { RowForm::Usual };
    derived(&ground, &derivation(view, form), living_at(home), days)
}

fn rows(view: View, home: u16, days: &[&str]) -> Vec<u64> {
    rows_from(1, view, home, days)
}

/// A row by date, hour and minutes, with other values.
fn row((day, hour, minutes): (u8, u8, u16), dimensions: &[D], values: &[u16]) -> u64 {
    let row = DerivedRow::default().with(D::Day, day - 1).with(D::Hour, hour).adding(minutes);
    let row = row.with(D::DayType, matches!(day % 7, 3 | 4));
    dimensions.iter().zip(values).fold(row, |row, it| row.with(*it.0, *it.1)).pack()
}

/// A stay at a mast, with its segment, dwell, night and frequency.
fn stay(when: (u8, u8, u16), mast: u16, bands: &[u16]) -> u64 {
    let all = [D::PresentIn, D::Segment, D::Dwell, D::Night, D::VisitFrequency];
    row(when, &all, &[&[sector(mast)], bands].concat())
}

/// A trip between two places, with its purpose, distance and the activities at its ends.
fn trip(when: (u8, u8, u16), ends: [u16; 2], bands: [u16; 4]) -> u64 {
    let all = [
        D::Origin,
        D::Destination,
        D::Purpose,
        D::DistanceBand,
        D::OriginActivity,
        D::DestinationActivity,
    ];
    row(when, &all, &[&ends[..], &bands].concat())
}

/// The stays of a person, without their rings.
fn stays_from(first: i8, home: u16, days: &[&str]) -> Vec<u64> {
    let ring = DerivedRow::default().with(D::HomeDistance, u8::MAX).pack();
    rows_from(first, View::Stay, home, days).into_iter().map(|it| it & !ring).collect()
}

/// The routine of somebody whose night home, if there is one, is in the sector of the address.
fn routine(masts: &[u16], bands: [u16; 3]) -> [u64; 1] {
    let [home, work] = [0, 1].map(|at| masts.get(at).map_or(NO_SECTOR, |it| sector(*it)));
    let all = [D::NightHome, D::Workplace, D::HomeAgreement, D::DaysAway, D::TripsADay, D::Radius];
    [row((1, 0, 0), &all, &[[home, work, if masts.is_empty() { 0 } else { 2 }], bands].concat())]
}

/// The phone is seen all day, and travels in five minutes. So no coin has a choice.
const COMMUTE: &str = "0:00-7:30@0 7:35-7:40@3 8:00-17:00@6 17:05-18:30@9 18:35-24:00@0";
const AT_HOME: &str = "0:00-24:00@0";

/// The mast whose sector is in the bits from `at` of a row.
fn mast(row: u64, at: u32) -> u16 {
    (0..80).find(|it| u64::from(sector(*it)) == row >> at & 0xffff).unwrap()
}

/// The masts at both ends of each trip that was seen, of somebody who lives at mast 0.
fn trips(days: &[&str]) -> Vec<[u16; 2]> {
    let seen = rows(View::Trip, 0, days).into_iter().filter(|row| take(*row, &COPY_OF_TRIP) == 0);
    seen.map(|row| [mast(row, 22), mast(row, 38)]).collect()
}

/// The rows without their amounts, which the silences around a stay leave open by a few minutes.
fn without_amounts(rows: &[u64]) -> Vec<u64> {
    rows.iter().map(|row| DerivedRow::unpack(*row).adding(0).pack()).collect()
}

#[test]
fn a_commuter_has_a_home_a_workplace_a_visit_and_a_pass() {
    let day = "0:00-7:30@0 7:35-7:40@3 7:45-17:00@6 17:05-18:30@9 18:35-24:00@0";
    let stays = [
        stay((1, NO_HOUR, 450), 0, &[0, 4, 1]),
        stay((1, 7, 555), 6, &[1, 5, 0]),
        stay((1, 17, 85), 9, &[2, 2, 0]),
        stay((1, 18, 325), 0, &[0, 4, 1]),
        stay((1, 7, 5), 3, &[3, 0, 1]),
    ];
    let found = stays_from(1, 0, &[day]);
    assert_eq!(without_amounts(&found), without_amounts(&stays));
    assert!(
        found
            .iter()
            .zip(stays)
            .all(|(found, planted)| take(*found, &AMOUNT).abs_diff(take(planted, &AMOUNT)) <= 10)
    );
    let trips = [
        trip((1, 7, 0), [0, 6].map(sector), [0, 2, 0, 1]),
        trip((1, 17, 0), [6, 9].map(sector), [2, 1, 1, 2]),
        trip((1, 18, 0), [9, 0].map(sector), [1, 2, 2, 0]),
    ];
    assert_eq!(without_amounts(&rows(View::Trip, 0, &[day])), trips);
    // 775 minutes at 0 km, 555 at 12 and 85 at 18: the centre is at 5.8 km, and the radius is 6.5 km.
    assert_eq!(rows(View::Routine, 0, &[day]), routine(&[0, 6], [1, 3, 3]));
}

#[test]
fn somebody_who_never_moves_is_a_resident_without_trips_or_work() {
    let month = [AT_HOME; 20];
    assert_eq!(stays_from(1, 0, &month)[19], stay((20, NO_HOUR, 1_440), 0, &[0, 5, 0, 2]));
    assert!(rows(View::Trip, 0, &month).is_empty());
    assert_eq!(
        rows(View::Routine, 5, &month),
        [row(
            (1, 0, 0),
            &[D::NightHome, D::Workplace, D::HomeAgreement],
            &[sector(0), NO_SECTOR, 4]
        )],
        "an address in the same authority"
    );
    assert!(rows(View::Routine, 0, &[""]).is_empty());
}

#[test]
fn a_silent_night_is_spent_at_home_unless_that_is_far_away() {
    let after_home = |days: [&str; 2]| trips(&[AT_HOME, AT_HOME, days[0], days[1]]);
    assert_eq!(after_home(["14:00-17:00@4", "11:00-14:00@4"]), [[0, 4], [4, 0]].repeat(2));
    assert_eq!(after_home(["14:00-22:00@79", "8:00-24:00@79"]), [[0, 79]], "158 km away");
}

#[test]
fn the_day_on_which_the_clocks_go_back_has_twenty_five_hours() {
    let found = stays_from(25, 0, &["0:00-8:00@0 8:30-24:00@0", "6:00-6:10@0"]);
    assert_eq!(found[0], stay((25, NO_HOUR, 1_500), 0, &[0, 5, 1, 1]));
    let found = rows_from(25, View::Trip, 0, &["0:00-8:20@0 8:25-25:00@4"]);
    assert_eq!(time(found[0]), (24, 7), "8 hours after midnight it is 07:00");
}

#[test]
fn a_working_day_at_the_next_mast_is_a_place_and_a_stray_event_there_is_none() {
    let day = "0:00-8:55@0 9:00-17:00@1 17:05-24:00@0";
    assert_eq!(trips(&[day, day]), [[0, 1], [1, 0]].repeat(2));
    assert!(trips(&["0:00-9:00@0 9:30-9:35@1 10:00-24:00@0"]).is_empty());
}

#[test]
fn a_stay_between_long_silences_stands_for_more_and_its_trips_have_copies() {
    let [silent, busy] =
        ["0:00-8:00@0 13:00-13:45@9 20:00-24:00@0", "0:00-12:55@0 13:00-13:45@9 13:50-24:00@0"];
    let unseen = |day| {
        let stays = rows_from(3, View::Stay, 0, &[day]);
        take(stays.into_iter().find(|row| mast(*row, 22) == 9).unwrap(), &UNSEEN_OF_STAY)
    };
    // The stay lasts about an hour and a half, and the silences five or six: it stands for about four, in twelfths.
    assert!((12..60).contains(&unseen(silent)) && unseen(busy) == 0, "{}", unseen(silent));
    let [silent, busy] = [silent, busy].map(|day| rows_from(3, View::Trip, 0, &[day]));
    assert!(busy.len() == 2 && (3..10).contains(&silent.len()), "{}", silent.len());
    let seen: Vec<u64> =
        silent.iter().copied().filter(|row| take(*row, &COPY_OF_TRIP) == 0).collect();
    let is_copy =
        |row: &u64| seen.iter().any(|seen| DerivedRow::unpack(*seen).as_copy().pack() == *row);
    assert_eq!(
        (seen.len(), silent.iter().filter(|row| is_copy(row)).count()),
        (2, silent.len() - 2)
    );
}

#[test]
fn footfall_has_the_full_hours_of_workers_and_visitors() {
    let day = "0:00-7:30@0 7:35-7:40@3 7:45-11:10@6 11:15-11:50@9 11:55-24:00@0";
    let found =
        derived(&ground(1..2), &derivation(View::Stay, RowForm::Footfall), living_at(0), &[day]);
    let hours: Vec<_> = found.into_iter().map(|row| (mast(row, 22), time(row).1)).collect();
    assert_eq!(hours, [(6, 8), (6, 9), (6, 10), (6, 11), (9, NO_HOUR.into())]);
}

#[test]
fn no_trip_crosses_a_day_that_is_not_loaded() {
    let trips = |loaded: [i8; 2]| {
        let trips = derivation(View::Trip, RowForm::Usual);
        derived(
            &ground(loaded.into_iter()),
            &trips,
            living_at(0),
            &[AT_HOME, "0:00-9:00@6 9:05-24:00@0"],
        )
        .len()
    };
    assert_eq!([[1, 2], [1, 3]].map(trips), [2, 1]);
}

#[test]
fn a_workplace_needs_two_days_of_five_and_a_firm_home_ten_nights() {
    let month = |day: &'static str, dates: &[usize], other: &'static str| {
        let days: Vec<&str> =
            (1..=30).map(|it| if dates.contains(&it) { day } else { other }).collect();
        let &[own] = &rows(View::Routine, 0, &days)[..] else { panic!("one routine") };
        let work = (own >> 38 & 0xffff != u64::from(NO_SECTOR)).then(|| mast(own, 38));
        (mast(own, 22), work, part(own, D::HomeAgreement))
    };
    let nights = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
    assert_eq!(month("1:00-6:00@0", &nights, ""), (0, None, 2));
    assert_eq!(
        month("1:00-6:00@0", &nights[1..], ""),
        (0, None, 0),
        "it says nothing of the address"
    );
    // October has 22 working days.
    let work = "0:00-8:55@0 9:00-13:00@6 13:05-24:00@0";
    let working_days = [1, 2, 5, 6, 7, 8, 9, 12, 13];
    assert_eq!(month(work, &working_days, AT_HOME).1, Some(6));
    assert_eq!(month(work, &working_days[1..], AT_HOME).1, None);
    assert_eq!(month(work, &[3, 4, 10, 11, 17, 18, 24, 25, 26], AT_HOME).1, None, "weekends");
}

#[test]
fn the_home_counts_in_the_sector_of_the_address_if_its_mast_serves_that() {
    let at = |mast| [stay((1, NO_HOUR, 1_440), mast, &[0, 5, 0])];
    assert_eq!(stays_from(1, 15, &["1:00-6:00@15 12:00-13:00@15"]), at(15));
    assert_eq!(stays_from(1, 2, &["1:00-6:00@15"]), at(16), "by the coin");
}

#[test]
fn a_mast_that_was_shut_later_changes_no_row() {
    assert!(stays_from(1, 0, &["1:00-9:00@18 10:00-11:00@99"]).is_empty());
    for view in View::ALL.into_iter().filter(|view| view.is_of_stays()) {
        let [with, without] = ["11:00-15:00@18", ""].map(|middle| {
            let days = [
                &format!("0:00-9:00@0 {middle} 16:00-17:00@6 20:00-24:00@0"),
                "*9:00-14:00@208 20:00-24:00@0",
            ];
            rows(view, 0, &days)
        });
        assert_eq!(with, without, "{view:?}");
    }
}

#[test]
fn a_person_is_new_in_a_district_with_one_day_and_has_returned_with_two() {
    let twice = "0:00-9:55@0 10:00-11:00@4 11:05-14:55@0 15:00-16:00@4 16:05-24:00@0";
    let frequency = |days: &[&str]| {
        let visits: Vec<u64> =
            stays_from(3, 0, days).into_iter().filter(|it| mast(*it, 22) == 4).collect();
        (visits.len(), part(visits[0], D::VisitFrequency))
    };
    assert_eq!(frequency(&[twice]), (2, 0), "two visits of one day");
    assert_eq!(frequency(&[twice, twice]), (4, 1));
    let weekends: Vec<&str> = (0..15).map(|it| if it % 7 < 2 { twice } else { AT_HOME }).collect();
    assert_eq!(frequency(&weekends[..9]), (8, 1), "four days");
    assert_eq!(frequency(&weekends), (10, 2));
    let glimpse = "2:00-2:05@0 10:00-11:00@4";
    assert_eq!(frequency(&[glimpse; 4]), (4, 1), "silences add no fifth day to four");
}

#[test]
fn a_ring_is_the_distance_from_the_address_to_the_middle_of_the_district() {
    let land = Geography::built_in();
    let ring = |home: &str| {
        let person =
            Person { sector: land.sector_index(home).unwrap_or(NO_SECTOR).into(), ..living_at(0) };
        let stays =
            derived(&ground(3..4), &derivation(View::Stay, RowForm::Usual), person, &[AT_HOME]);
        part(stays[0], D::HomeDistance)
    };
    // Mast 0 is in AB10, in Aberdeen: Stonehaven is 20 km from there, and Manchester 400.
    assert_eq!(
        ["AB10 6", "AB39 2", "M1 1", "none"].map(ring),
        [0, 3, 5, 0],
        "the last by the night home"
    );
}

#[test]
fn kilometres_are_those_between_the_places() {
    let found = derived(
        &ground(1..2),
        &derivation(View::Trip, RowForm::Kilometres),
        living_at(0),
        &[COMMUTE],
    );
    assert_eq!(found.iter().map(|row| take(*row, &AMOUNT)).collect::<Vec<_>>(), [12, 6, 18]);
}

#[test]
fn each_place_with_a_stay_pairs_with_each() {
    let pairs = [[0, 0], [0, 6], [6, 0], [6, 6]]
        .map(|it| row((1, 0, 0), &[D::PresentIn, D::AlsoIn], &it.map(sector)));
    assert_eq!(rows(View::Pair, 0, &["1:00-7:30@0 7:35-7:40@3 7:45-12:00@6", AT_HOME]), pairs);
}

/// The present rows of a day: each run of hours with its mast.
fn present(day: u8, runs: &[(std::ops::RangeInclusive<u8>, u16)]) -> Vec<u64> {
    let of_run = |(hours, mast): (std::ops::RangeInclusive<u8>, u16)| {
        hours.map(move |it| stay((day, it, 0), mast, &[]))
    };
    runs.iter().cloned().flat_map(of_run).collect()
}

#[test]
fn the_present_population_has_the_segment_of_its_district() {
    let found = rows(View::Present, 0, &[COMMUTE]);
    assert_eq!([3, 12, 18, 22].map(|hour| part(found[hour], D::Segment)), [0, 1, 2, 0]);
}

#[test]
fn a_person_is_in_one_place_at_each_hour_and_nowhere_while_abroad() {
    let segment = DerivedRow::default().with(D::Segment, u8::MAX).pack();
    let hours = |day: &str| -> Vec<u64> {
        rows(View::Present, 0, &[day]).into_iter().map(|it| it & !segment).collect()
    };
    assert_eq!(hours(COMMUTE), present(1, &[(0..=7, 0), (8..=17, 6), (18..=18, 9), (19..=23, 0)]));
    assert_eq!(hours("11:35-12:25@0"), present(1, &[(0..=23, 0)]));
    assert_eq!(hours("0:00-10:25@0 *10:30-24:00@208"), present(1, &[(0..=10, 0)]));
    assert!(hours("").is_empty());
    assert_eq!(
        rows_from(25, View::Present, 0, &[AT_HOME]),
        present(25, &[(0..=23, 0)]),
        "25 hours"
    );
    let tour = ["0:00-8:10@0 *8:15-21:00@208", "", "*9:00-22:40@208 22:45-24:00@0"];
    assert!(trips(&tour).is_empty());
    assert_eq!(
        rows(View::Present, 0, &tour),
        [present(1, &[(0..=8, 0)]), present(3, &[(23..=23, 0)])].concat()
    );
}

#[test]
fn a_day_without_an_event_is_spent_at_home() {
    let both = [1, 2].map(|it| present(it, &[(0..=23, 0)])).concat();
    assert_eq!(rows(View::Present, 0, &["21:00-21:10@0", ""]), both);
}

#[test]
fn a_zone_has_a_row_for_each_time_in_it_and_zones_may_overlap() {
    // Zone 0 has the masts 3 and 6; zone 1 has 6 and 9; zone 2 has 3 and 12.
    let members = [(3, vec![0, 2]), (6, vec![0, 1]), (9, vec![1]), (12, vec![2])];
    let members = members.into_iter().map(|(mast, zones)| (sector(mast).into(), zones)).collect();
    let zones = Zones([Some(members), None]);
    let day = "0:00-7:30@0 7:35-7:40@3 7:45-17:00@6 17:05-18:30@9 18:35-19:20@12 19:25-24:00@0";
    let rows = |view| {
        let derivation = Derivation { zones: zones.clone(), ..derivation(view, RowForm::Usual) };
        without_amounts(&derived(&ground(1..2), &derivation, living_at(0), &[day]))
    };
    let time_in = |hour, values: [u16; 4]| {
        row((1, hour, 0), &[D::Zone, D::ZoneSegment, D::Dwell, D::Night], &values)
    };
    let times = [
        // From the pass at 7:35 to the end of work at 17:00, and from work to the end of the errand at 18:30.
        time_in(7, [0, 1, 5, 0]),
        time_in(7, [1, 1, 5, 0]),
        time_in(7, [2, 3, 0, 1]),
        time_in(18, [2, 2, 1, 0]),
    ];
    assert_eq!(rows(View::ZonePresence), times);
    let trips = [
        trip((1, 17, 0), [0, sector(9)], [2, 1, 1, 2]),
        trip((1, 17, 0), [1, sector(9)], [2, 1, 1, 2]),
        trip((1, 18, 0), [1, sector(12)], [2, 1, 2, 2]),
        trip((1, 19, 0), [2, sector(0)], [1, 2, 2, 0]),
    ];
    assert_eq!(rows(View::Trip), trips);
}

#[test]
fn silent_hours_of_an_average_day_follow_the_days_that_were_seen() {
    let (silent, at_match) =
        ("0:00-18:00@0 23:00-24:00@0", "0:00-19:10@0 19:15-20:45@6 20:50-24:00@0");
    // Monday to Saturday; Friday is spent abroad.
    let days = [AT_HOME, silent, at_match, silent, "*0:00-24:00@208", silent];
    let rows = derived(
        &ground(5..11),
        &derivation(View::Present, RowForm::AverageDay),
        living_at(0),
        &days,
    );
    let days_at = |hour: usize, mast: u16| {
        rows.iter()
            .filter(|it| {
                part(**it, D::Hour) == hour && part(**it, D::PresentIn) == usize::from(sector(mast))
            })
            .map(|row| take(*row, &AMOUNT))
            .sum::<usize>()
    };
    assert_eq!([days_at(20, 6), days_at(20, 0), days_at(12, 0)], [2, 3, 5]);
}
