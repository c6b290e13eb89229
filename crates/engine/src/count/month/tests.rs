//! Hand-computed months on a line of masts, 2 km apart: each is near its two neighbours, and has a district of its own.

use jiff::tz::TimeZone;
use publication::dimension::bands::{ends, night_and_frequency};
use reference::{Mast, SectorShare};

use super::*;
use crate::count::derived_row::{DerivedRow, NO_SECTOR};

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
    let network = Network::new((0..20).map(mast).collect());
    Arc::new(Ground {
        network,
        geography: Arc::clone(Geography::built_in()),
        days: days.map(day).collect(),
        zones: Zones::default(),
    })
}

/// A day as `7:00-8:30@3`; `>` marks a move, `?` an undetermined segment and `*` one in a country abroad.
fn segments(day: &str) -> Vec<Segment> {
    let step = |time: &str| {
        let (hour, minute) = time.split_once(':').unwrap();
        hour.parse::<u16>().unwrap() * 12 + minute.parse::<u16>().unwrap() / 5
    };
    let segment = |text: &str| {
        let kind = match &text[..1] {
            ">" => SegmentKind::Move,
            "?" => SegmentKind::Undetermined,
            "*" => SegmentKind::Abroad,
            _ => SegmentKind::Stay,
        };
        let parts: Vec<&str> = text.trim_start_matches(['>', '?', '*']).split(['-', '@']).collect();
        let (start, end) = (step(parts[0]), step(parts[1]));
        let abroad = if kind == SegmentKind::Abroad { crate::vault::stay::ABROAD } else { 0 };
        Segment {
            person: 0,
            start,
            steps: end - start,
            mast: parts[2].parse::<u32>().unwrap() | abroad,
            kind,
        }
    };
    day.split_whitespace().map(segment).collect()
}

/// The rows of a person with an address at mast `home`, whose days begin on Thursday, 1 October, or on `first`.
fn rows_from(first: i8, view: View, home: u16, days: &[&str]) -> Vec<u64> {
    let days: Vec<Vec<Segment>> = days.iter().map(|it| segments(it)).collect();
    let mut month = Month::new(ground((first..).take(days.len())), view);
    // Somebody else first: nothing of one person may remain for the next.
    let other = segments("0:00-9:00@15 >9:05-9:10@12 9:30-24:00@9");
    let person = |home| Person { token: 7, gender: 0, age_band: 0, sector: sector(home) };
    month.rows(person(15), days.iter().map(|_| &other[..]));
    month.rows(person(home), days.iter().map(Vec::as_slice)).to_vec()
}

fn rows(view: View, home: u16, days: &[&str]) -> Vec<u64> {
    rows_from(1, view, home, days)
}

/// A row by date, hour, minutes, masts and bands.
fn row((day, hour, minutes): (u8, u8, u16), masts: &[u16], bands: [u8; 3]) -> u64 {
    let sectors = [0, 1].map(|at| masts.get(at).map_or(NO_SECTOR, |it| sector(*it)));
    let weekend = matches!(day % 7, 3 | 4);
    DerivedRow { sectors, weekend, day: day - 1, hour, minutes, bands }.pack()
}

/// The stays of a person, without their rings.
fn stays_from(first: i8, home: u16, days: &[&str]) -> Vec<u64> {
    let no_ring = DerivedRow { sectors: [0, NO_SECTOR], ..DerivedRow::default() }.pack();
    rows_from(first, View::Stay, home, days).into_iter().map(|it| it | no_ring).collect()
}

/// The routine of somebody whose night home, if there is one, is in the sector of the address.
fn routine(masts: &[u16], bands: [u8; 3]) -> [u64; 1] {
    [row((1, if masts.is_empty() { 0 } else { 2 }, 0), masts, bands)]
}

const COMMUTE: &str = "0:00-7:30@0 >7:45-7:55@3 8:10-17:00@6 17:30-18:30@9 19:00-24:00@0";
const AT_HOME: &str = "0:00-24:00@0";

#[test]
fn a_commuter_has_a_home_a_workplace_a_visit_and_a_pass() {
    let stays = [
        row((1, 0, 450), &[0], [0, 4, 1]),
        row((1, 8, 530), &[6], [1, 5, 0]),
        row((1, 17, 60), &[9], [2, 2, 0]),
        row((1, 19, 300), &[0], [0, 4, 1]),
        row((1, 7, 10), &[3], [3, 0, 1]),
    ];
    assert_eq!(stays_from(1, 0, &[COMMUTE]), stays);
    let trips = [
        row((1, 7, 40), &[0, 6], [0, 2, ends([0, 1])]),
        row((1, 17, 30), &[6, 9], [2, 1, ends([1, 2])]),
        row((1, 18, 30), &[9, 0], [1, 2, ends([2, 0])]),
    ];
    assert_eq!(rows(View::Trip, 0, &[COMMUTE]), trips);
    // 750 minutes at 0 km, 530 at 12 and 60 at 18: the centre is at 5.55 km, and the radius is 6.4 km.
    assert_eq!(rows(View::Routine, 0, &[COMMUTE]), routine(&[0, 6], [1, 3, 3]));
}

#[test]
fn somebody_who_never_moves_is_a_resident_without_trips_or_work() {
    let month = [AT_HOME; 20];
    assert_eq!(
        stays_from(1, 0, &month)[19],
        row((20, 0, 1_440), &[0], [0, 5, night_and_frequency(false, 2)])
    );
    assert!(rows(View::Trip, 0, &month).is_empty());
    assert_eq!(
        rows(View::Routine, 5, &month),
        [row((1, 4, 0), &[0], [0; 3])],
        "an address in the same authority"
    );
    assert!(rows(View::Routine, 0, &["?9:00-9:10@0"]).is_empty());
}

#[test]
fn a_night_without_events_is_a_stay_if_both_ends_are_near() {
    let stays = |days: [&str; 2]| stays_from(1, 0, &days);
    let night = [row((1, 21, 180), &[0], [0, 3, 1]), row((2, 0, 430), &[1], [0, 4, 1])];
    assert_eq!(stays(["?21:00-21:10@0", "?7:00-7:10@1"]), night);
    assert!(stays(["?21:00-21:10@0", "?7:00-7:10@2"]).is_empty(), "not near");
    assert_eq!(stays(["?20:50-21:00@0", "?9:00-9:10@0"]).len(), 2);
    assert!(stays(["?20:50-21:00@0", "?9:05-9:15@0"]).is_empty(), "over two hours of daytime");
    assert!(stays_from(1, 0, &["?23:00-23:10@0", "", "?1:00-1:10@0"]).is_empty());
}

#[test]
fn the_day_on_which_the_clocks_go_back_has_twenty_five_hours() {
    let found = stays_from(25, 0, &["0:00-8:00@0 8:30-24:00@0", "?6:00-6:10@0"]);
    assert_eq!(found[0], row((25, 0, 1_500), &[0], [0, 5, night_and_frequency(true, 1)]));
    let found = rows_from(25, View::Trip, 0, &["0:00-8:00@0 8:30-9:30@4"]);
    assert_eq!(
        found,
        [row((25, 7, 30), &[0, 4], [1, 1, ends([0, 2])])],
        "8 hours after midnight it is 07:00"
    );
}

#[test]
fn a_trip_needs_two_stays_that_are_not_near_and_no_gap_of_over_two_hours() {
    let trips = |day: &str| rows(View::Trip, 0, &[day]).len();
    assert_eq!(trips("6:00-7:00@0 9:00-10:00@4"), 1);
    assert_eq!(trips("6:00-7:00@0 9:05-10:00@4"), 0);
    assert_eq!(trips("6:00-7:00@0 ?8:00-8:10@2 10:00-11:00@4"), 1);
    assert_eq!(trips("6:00-7:00@0 >7:20-7:30@4 8:00-9:00@1"), 0);
    let late = rows(View::Trip, 0, &["20:00-23:30@5", "0:20-7:00@0"]);
    assert_eq!(
        late,
        [row((1, 23, 50), &[5, 0], [1, 2, ends([2, 0])])],
        "on the day of its departure"
    );
}

#[test]
fn stays_in_one_district_are_one_visit_until_half_an_hour_lies_between_them() {
    let saturday = |day: &str| stays_from(3, 0, &[day]);
    assert_eq!(saturday("10:00-11:00@4 11:30-12:00@4"), [row((3, 10, 120), &[4], [2, 3, 0])]);
    assert_eq!(saturday("10:00-11:00@4 11:35-12:00@4").len(), 2);
}

#[test]
fn a_home_needs_ten_nights_and_a_workplace_six_days() {
    let month = |day: &'static str, dates: &[usize]| {
        let days: Vec<&str> =
            (1..=30).map(|it| if dates.contains(&it) { day } else { "" }).collect();
        rows(View::Routine, 0, &days)
    };
    let nights = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
    assert_eq!(month("1:00-6:00@0", &nights), routine(&[0], [0, 0, 0]));
    assert_eq!(month("1:00-6:00@0", &nights[1..]), routine(&[], [0, 0, 0]));
    let unknown = |work: Option<u16>, away| {
        let sectors = [NO_SECTOR, work.map_or(NO_SECTOR, sector)];
        [DerivedRow { sectors, bands: [away, 0, 0], ..DerivedRow::default() }.pack()]
    };
    assert_eq!(month("10:00-15:00@6", &nights[..8]), unknown(Some(6), 2));
    assert_eq!(month("10:00-15:00@6", &nights[..7]), unknown(None, 2), "two are of the weekend");
    let three_homes: Vec<&str> = ["1:00-6:00@0", "1:00-6:00@4", "1:00-6:00@8"].repeat(10);
    assert_eq!(rows(View::Routine, 0, &three_homes), routine(&[], [4, 0, 3]));
}

#[test]
fn the_mast_of_the_nights_counts_in_the_home_sector_by_day_too() {
    let day = "1:00-6:00@15 12:00-13:00@15";
    let at = |mast| [row((1, 1, 300), &[mast], [0, 4, 1]), row((1, 12, 60), &[mast], [0, 2, 0])];
    assert_eq!(stays_from(1, 15, &[day]), at(15));
    assert_eq!(stays_from(1, 2, &[day]), at(16), "by the coin");
}

#[test]
fn nothing_counts_at_a_mast_that_was_shut_later() {
    assert!(stays_from(1, 0, &["1:00-9:00@18 10:00-11:00@99"]).is_empty());
}

#[test]
fn a_person_is_new_in_a_district_with_one_day_and_has_returned_with_two() {
    let twice = "10:00-11:00@4 15:00-16:00@4";
    let last = |days: &[&str]| stays_from(3, 0, days).last().copied().unwrap();
    let stay =
        |day, frequency| row((day, 15, 60), &[4], [2, 2, night_and_frequency(false, frequency)]);
    assert_eq!(last(&[twice]), stay(3, 0), "two visits of one day");
    assert_eq!(last(&[twice, twice]), stay(4, 1));
    let weekends: Vec<&str> = (0..15).map(|it| if it % 7 < 2 { twice } else { "" }).collect();
    assert_eq!(last(&weekends[..9]), stay(11, 1), "four days");
    assert_eq!(last(&weekends), stay(17, 2));
}

#[test]
fn a_ring_is_the_distance_from_the_address_to_the_middle_of_the_district() {
    let land = Geography::built_in();
    let ring = |home: &str| {
        let sector = land.sector_index(home).unwrap_or(NO_SECTOR);
        let mut month = Month::new(ground(3..4), View::Stay);
        let day = segments("10:00-11:00@0");
        let person = Person { token: 7, gender: 0, age_band: 0, sector };
        month.rows(person, std::iter::once(&day[..]))[0] >> 38 & 0xffff
    };
    // Mast 0 is in AB10, in Aberdeen: Stonehaven is 20 km from there, and Manchester 400.
    assert_eq!(["AB10 6", "AB39 2", "M1 1", "none"].map(ring), [0, 3, 5, 255]);
}

#[test]
fn kilometres_are_those_between_the_masts() {
    let mut month = Month::new(ground(1..2), View::Trip).in_kilometres(true);
    let person = Person { token: 7, gender: 0, age_band: 0, sector: sector(0) };
    let day = segments(COMMUTE);
    let found = month.rows(person, std::iter::once(&day[..]));
    assert_eq!(found.iter().map(|it| it & 0x7ff).collect::<Vec<_>>(), [12, 6, 18]);
}

#[test]
fn each_place_with_a_stay_pairs_with_each() {
    let pairs = [[0, 0], [0, 6], [6, 0], [6, 6]].map(|it| row((1, 0, 0), &it, [0; 3]));
    assert_eq!(rows(View::Pair, 0, &["1:00-7:00@0 >7:30-7:40@3 9:00-12:00@6", AT_HOME]), pairs);
}

/// The present rows of a day: each run of hours with its mast.
fn present(day: u8, runs: &[(std::ops::RangeInclusive<u8>, u16)]) -> Vec<u64> {
    let of_run = |(hours, mast): (std::ops::RangeInclusive<u8>, u16)| {
        hours.map(move |it| row((day, it, 0), &[mast], [0; 3]))
    };
    runs.iter().cloned().flat_map(of_run).collect()
}

#[test]
fn a_person_is_in_one_place_at_each_hour_of_a_day_with_a_segment() {
    let hours = |day: &str| rows(View::Present, 0, &[day]);
    assert_eq!(
        hours(COMMUTE),
        present(1, &[(0..=7, 0), (8..=8, 3), (9..=17, 6), (18..=18, 9), (19..=23, 0)])
    );
    assert_eq!(
        hours("11:00-11:30@4 12:30-13:25@8"),
        present(1, &[(0..=12, 4), (13..=23, 8)]),
        "the earlier of two"
    );
    assert_eq!(hours("?11:35-12:25@4"), present(1, &[(0..=23, 4)]));
    assert_eq!(
        hours("6:00-8:00@4 *12:00-20:00@208"),
        present(1, &[(0..=10, 4)]),
        "not while abroad"
    );
    assert!(hours("").is_empty());
}

#[test]
fn a_silent_night_is_spent_at_home_and_no_day_depends_on_another() {
    let hours = |day: &str| rows(View::Present, 15, &[day]);
    assert_eq!(hours("?10:00-10:10@15 ?19:50-20:00@15"), present(1, &[(0..=23, 15)]));
    assert_eq!(
        hours("?10:05-10:15@15 ?19:45-19:55@15"),
        present(1, &[(0..=23, 16)]),
        "by the mast's shares"
    );
    let (evening, morning) = ("20:00-21:00@5", "6:00-7:00@9");
    let both = [present(1, &[(0..=23, 5)]), present(2, &[(0..=23, 9)])].concat();
    assert_eq!(rows(View::Present, 0, &[evening, morning]), both, "away from home");
    assert_eq!(
        rows_from(25, View::Present, 0, &[AT_HOME]),
        present(25, &[(0..=23, 0)]),
        "25 hours"
    );
}

#[test]
fn a_zone_has_a_row_for_each_time_in_it_and_zones_may_overlap() {
    // Zone 0 has the masts 3 and 6; zone 1 has 6 and 9; zone 2 has 3 and 12.
    let members = [(3, vec![0, 2]), (6, vec![0, 1]), (9, vec![1]), (12, vec![2])];
    let members = members.into_iter().map(|(mast, zones)| (sector(mast), zones)).collect();
    let mut ground = Arc::into_inner(ground(1..2)).unwrap();
    ground.zones = Zones([Some(members), None]);
    let (ground, person) =
        (Arc::new(ground), Person { token: 7, gender: 0, age_band: 0, sector: sector(0) });
    let day = segments(&COMMUTE.replace("19:00-24:00@0", "19:05-19:25@12 19:50-24:00@0"));
    let rows =
        |view| Month::new(Arc::clone(&ground), view).rows(person, [&day[..]].into_iter()).to_vec();
    let row = |sectors, hour, minutes, bands| {
        DerivedRow { sectors, hour, minutes, bands, ..DerivedRow::default() }.pack()
    };
    let times = [
        // From the pass at 7:45 to the end of work at 17:00, and from work to the end of the errand at 18:30.
        row([0, NO_SECTOR], 7, 555, [1, 5, 0]),
        row([1, NO_SECTOR], 8, 620, [1, 5, 0]),
        row([2, NO_SECTOR], 7, 10, [3, 0, 1]),
        row([2, NO_SECTOR], 19, 20, [2, 0, 0]),
    ];
    assert_eq!(rows(View::ZonePresence), times);
    let trips = [
        row([0, sector(9)], 17, 30, [2, 1, ends([1, 2])]),
        row([1, sector(9)], 17, 30, [2, 1, ends([1, 2])]),
        row([1, sector(12)], 18, 35, [2, 1, ends([2, 2])]),
        row([2, sector(0)], 19, 25, [1, 2, ends([2, 0])]),
    ];
    assert_eq!(rows(View::Trip), trips);
}

/// The main destination and the nights of each journey.
fn journeys(view: View, days: &[&str]) -> Vec<(u16, u64)> {
    let place = |row: u64| {
        u16::try_from(row >> if view == View::Inbound { 22 } else { 38 } & 0xffff).unwrap()
    };
    let found = rows(view, 0, days);
    assert!(found.iter().all(|it| it >> 54 == u64::from(it & 0x7ff > 0)), "overnight or not");
    found.into_iter().map(|it| (place(it), it & 0x7ff)).collect()
}

#[test]
fn a_visitor_has_a_night_for_each_four_o_clock_in_a_stay_of_five_hours() {
    let inbound = |days: &[&str]| journeys(View::Inbound, days);
    let weekend = ["14:00-16:00@9 20:00-23:00@4", "7:00-23:00@4", "8:00-9:00@4 >10:00-10:10@12"];
    assert_eq!(inbound(&weekend), [(sector(4), 2)]);
    assert_eq!(inbound(&["1:00-6:00@4"]), [(sector(4), 1)]);
    assert_eq!(inbound(&["1:05-6:00@4"]), [(sector(4), 0)], "an excursion");
    assert!(inbound(&["9:00-11:55@4 12:30-14:00@9"]).is_empty(), "a transit");
    assert_eq!(inbound(&["9:00-12:00@4", "12:00-15:00@4"]).len(), 1);
    assert_eq!(inbound(&["9:00-12:00@4", "12:05-15:05@4"]).len(), 2, "over 24 hours of silence");
}

#[test]
fn a_journey_abroad_ends_at_home_or_after_three_silent_days() {
    let outbound = |days: &[&str]| journeys(View::Outbound, days);
    let tour =
        ["0:00-8:00@0 *12:00-14:00@208", "", "*9:00-20:00@214", "*9:00-10:00@208 15:00-24:00@0"];
    assert_eq!(outbound(&tour), [(214, 3)]);
    assert_eq!(outbound(&["*9:00-12:00@208 20:00-24:00@0", "*9:00-11:55@208"]), [(208, 0)]);
    assert_eq!(outbound(&["*2:00-5:20@208"]), [(208, 1)], "200 minutes");
    assert_eq!(outbound(&["*2:00-5:15@208"]), [(208, 0)]);
    assert_eq!(outbound(&["*9:00-12:00@208", "", "", "*12:00-15:00@208"]), [(208, 3)]);
    assert_eq!(outbound(&["*9:00-12:00@208", "", "", "*12:05-15:05@208"]), [(208, 0), (208, 0)]);
    assert!(
        outbound(&[COMMUTE]).is_empty() && rows(View::Present, 0, &["*0:00-24:00@208"]).is_empty()
    );
}
