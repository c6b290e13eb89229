//! Worked examples of months on a line of masts, 2 km apart: each is near its two neighbours, and has a district of its own.

mod away;
mod echoes;
mod estimates;
mod silences;

use jiff::tz::TimeZone;
use publication::dimension::Dimension as D;
use reference::{Mast, SectorShare};

use super::*;
use crate::count::derived_row::{NO_HOUR, NO_SECTOR, time};
use crate::count::layout::part;
use crate::count::layout::{AMOUNT, TRACE_OF_STAY, TRACE_OF_TRIP, take};
use vault::stay::Segment;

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
    Arc::new(Ground {
        network: Arc::new(network),
        geography: Arc::clone(Geography::built_in()),
        days: days.map(day).collect(),
        has_night_homes: false,
        is_outside: Arc::default(),
        zones: Zones::default(),
    })
}

/// A day as `7:00-8:30@3`; `>` marks a move, `?` an undetermined segment and `*` one in a country abroad.
fn segments(day: &str) -> Vec<StayRow> {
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
        let abroad = if kind == SegmentKind::Abroad { vault::stay::ABROAD } else { 0 };
        Segment {
            person: 0,
            start,
            steps: end - start,
            mast: parts[2].parse::<u32>().unwrap() | abroad,
            kind,
        }
    };
    let stored = |segment| StayRow { segment, is_thinned: false, spells: None };
    day.split_whitespace().map(segment).map(stored).collect()
}

/// The rows of a view without their traces, and how well the person was seen.
fn derived(
    ground: &Arc<Ground>,
    view: View,
    person: Person,
    days: &[Vec<StayRow>],
) -> (Vec<u64>, Seen) {
    let deriver = Deriver {
        view,
        is_of_journeys: view.is_of_journeys(),
        form: RowForm::Usual,
        ground: (**ground).clone(),
    };
    let (mut month, mut rows) = (Month::new(Arc::clone(ground)), Vec::new());
    // Somebody else first: nothing of one person may remain for the next.
    let other = segments("0:00-9:00@15 >9:05-9:10@12 9:30-24:00@9");
    let others = vec![&other[..]; days.len()];
    month.of(Person { sector: sector(15).into(), ..person }, &others).append(
        &deriver,
        &[],
        &mut Vec::new(),
    );
    let days: Vec<&[StayRow]> = days.iter().map(Vec::as_slice).collect();
    let mut lived = month.of(person, &days);
    lived.append(&deriver, &[], &mut rows);
    let traced = match view {
        View::Trip => Some(TRACE_OF_TRIP),
        View::Stay | View::ZonePresence => Some(TRACE_OF_STAY),
        _ => None,
    };
    let plain = |row| {
        traced
            .as_ref()
            .map_or(row, |bits| DerivedRow::unpack(row).traced(Trace::Clear, bits).pack())
    };
    (rows.into_iter().map(plain).collect(), lived.infer(false).1)
}

/// The rows of a person with an address at mast `home`, whose days begin on Thursday, 1 October, or on `first`.
fn rows_from(first: i8, view: View, home: u16, days: &[&str]) -> Vec<u64> {
    let days: Vec<Vec<StayRow>> = days.iter().map(|it| segments(it)).collect();
    let person = Person { token: 7, sector: sector(home).into(), ..Person::FIRST };
    derived(&ground((first..).take(days.len())), view, person, &days).0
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

/// No gap is longer than its trip takes, so no coin has a choice.
const COMMUTE: &str = "0:00-7:30@0 >7:40-7:50@3 8:00-17:00@6 17:20-18:30@9 19:00-24:00@0";
const AT_HOME: &str = "0:00-24:00@0";

/// The mast whose sector is in the bits from `at` of a row.
fn mast(row: u64, at: u32) -> u16 {
    (0..80).find(|it| u64::from(sector(*it)) == row >> at & 0xffff).unwrap()
}

/// The masts at both ends of each trip of somebody who lives at mast 0.
fn trips(days: &[&str]) -> Vec<[u16; 2]> {
    rows(View::Trip, 0, days).into_iter().map(|it| [mast(it, 22), mast(it, 38)]).collect()
}

#[test]
fn a_commuter_has_a_home_a_workplace_a_visit_and_a_pass() {
    let stays = [
        stay((1, NO_HOUR, 450), 0, &[0, 4, 1]),
        stay((1, 8, 540), 6, &[1, 5, 0]),
        stay((1, 17, 70), 9, &[2, 2, 0]),
        stay((1, 19, 300), 0, &[0, 4, 1]),
        stay((1, 7, 10), 3, &[3, 0, 1]),
    ];
    assert_eq!(stays_from(1, 0, &[COMMUTE]), stays);
    let trips = [
        trip((1, 7, 30), [0, 6].map(sector), [0, 2, 0, 1]),
        trip((1, 17, 20), [6, 9].map(sector), [2, 1, 1, 2]),
        trip((1, 18, 30), [9, 0].map(sector), [1, 2, 2, 0]),
    ];
    assert_eq!(rows(View::Trip, 0, &[COMMUTE]), trips);
    // 750 minutes at 0 km, 540 at 12 and 70 at 18: the centre is at 5.69 km, and the radius is 6.4 km.
    assert_eq!(rows(View::Routine, 0, &[COMMUTE]), routine(&[0, 6], [1, 3, 3]));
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
fn a_silent_night_is_spent_at_home_unless_the_person_is_seen_on_both_sides_of_it() {
    let after_home = |days: [&str; 2]| trips(&[AT_HOME, AT_HOME, days[0], days[1]]);
    assert_eq!(after_home(["20:00-21:00@4", "7:00-24:00@4"]), [[0, 4]], "slept there");
    assert_eq!(
        after_home(["16:00-17:00@4", "8:05-24:00@4"]),
        [[0, 4], [4, 0], [0, 4]],
        "over 14 hours"
    );
    assert_eq!(after_home(["20:00-21:00@4", "8:00-24:00@8"]), [[0, 4], [4, 0], [0, 8]]);
    assert_eq!(
        after_home(["20:00-21:00@4", "7:00-24:00@8"]),
        [[0, 4], [4, 8]],
        "seen there early and late"
    );
    assert_eq!(
        after_home(["16:00-17:00@60", "14:00-15:00@64"]),
        [[0, 60], [60, 64]],
        "120 km away"
    );
    let work = "9:00-19:00@6";
    assert_eq!(
        trips(&[work, work, AT_HOME, AT_HOME]),
        [[0, 6], [6, 0], [0, 6], [6, 0]],
        "not at work"
    );
}

#[test]
fn the_day_on_which_the_clocks_go_back_has_twenty_five_hours() {
    let found = stays_from(25, 0, &["0:00-8:00@0 8:30-24:00@0", "?6:00-6:10@0"]);
    assert_eq!(found[0], stay((25, NO_HOUR, 1_500), 0, &[0, 5, 1, 1]));
    let found = rows_from(25, View::Trip, 0, &["0:00-8:00@0 8:20-25:00@4"]);
    assert_eq!(
        found,
        [trip((25, 7, 20), [0, 4].map(sector), [1, 1, 0, 2])],
        "8 hours after midnight it is 07:00"
    );
}

#[test]
fn a_brief_sighting_is_a_visit_if_there_is_time_for_one_and_it_is_not_on_the_way() {
    // On a Saturday, so that none of them is a workplace.
    let between =
        |middle: &str| trips(&[AT_HOME, AT_HOME, &format!("0:00-9:00@0 {middle} 19:00-24:00@0")]);
    assert_eq!(between("?13:00-13:10@6"), [[0, 6], [6, 0]]);
    assert_eq!(
        between("9:30-10:00@0 ?10:20-10:30@6 11:05-12:00@0"),
        [[0; 2]; 0],
        "57 minutes of travel in 65"
    );
    assert_eq!(between("?11:00-11:10@5 13:00-14:00@10"), [[0, 10], [10, 0]], "on the way");
    assert_eq!(
        between("?11:00-11:10@14 13:00-14:00@10"),
        [[0, 14], [14, 10], [10, 0]],
        "beyond it"
    );
    assert_eq!(
        between("?11:00-11:10@5 ?11:20-11:30@5 13:00-14:00@10").len(),
        3,
        "seen for 25 minutes"
    );
}

#[test]
fn neighbouring_masts_and_echoes_are_one_place() {
    assert!(trips(&["0:00-9:00@0 12:00-14:00@1 19:00-24:00@0"]).is_empty());
    assert!(trips(&["0:00-9:00@0 ?12:00-12:10@2 19:00-24:00@0"]).is_empty(), "an echo");
    assert_eq!(
        trips(&["0:00-9:00@0 12:00-14:00@2 19:00-24:00@0"]).len(),
        2,
        "a stay two masts away"
    );
}

/// The trips of somebody who lives at mast 0, where the masts of the line stand at these kilometres.
fn trips_among(kilometres: impl Fn(f64) -> f64, day: &str) -> usize {
    let mut ground = Arc::into_inner(ground(1..2)).unwrap();
    let masts = (0..).zip(ground.network.masts());
    let moved =
        masts.map(|(at, mast)| Mast { lon: kilometres(f64::from(at)) / 111.19, ..mast.clone() });
    ground.network = Arc::new(Network::new(moved.collect()));
    let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
    derived(&Arc::new(ground), View::Trip, person, &[segments(day)]).0.len()
}

#[test]
fn an_echo_reaches_over_the_masts_of_a_city_and_a_neighbour_not_into_the_next_town() {
    let seen_at = |mast| format!("0:00-18:00@0 ?20:00-20:10@{mast} 22:00-24:00@0");
    assert_eq!([7, 8].map(|mast| trips_among(|at| 0.4 * at, &seen_at(mast))), [0, 2], "3 km");
    // Mast 0 has one neighbour, 400 m away; the neighbour of that is 10 km further.
    assert_eq!(trips_among(|at| 0.4 * at + if at > 1.5 { 10.0 } else { 0.0 }, &seen_at(2)), 2);
}

#[test]
fn a_near_mast_that_serves_only_in_working_hours_is_a_place_of_its_own() {
    for mast in [1, 2] {
        let day = format!("0:00-7:00@0 ?12:00-12:10@{mast} 19:00-24:00@0");
        assert_eq!(trips(&[&day, &day]), [[0, mast], [mast, 0]].repeat(2));
        let also_by_night = day
            .replace("19:00-24:00@0", &format!("13:00-14:00@0 ?22:00-22:10@{mast} 23:00-24:00@0"));
        assert!(trips(&[&also_by_night, &also_by_night]).is_empty());
    }
}

#[test]
fn footfall_has_the_full_hours_of_workers_and_visitors() {
    let (ground, mut found) = (ground(1..2), Vec::new());
    let deriver = Derivation { view: View::Stay, form: RowForm::Footfall, zones: Zones::default() }
        .on(&ground);
    let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
    let day = segments("0:00-7:30@0 >7:40-7:50@3 8:00-11:00@6 11:20-11:50@9 12:20-24:00@0");
    Month::new(ground).of(person, &[&day]).append(&deriver, &[], &mut found);
    let hours: Vec<_> = found.into_iter().map(|row| (mast(row, 22), time(row).1)).collect();
    assert_eq!(hours, [(6, 8), (6, 9), (6, 10), (9, NO_HOUR.into())]);
}

#[test]
fn departures_are_drawn_within_the_silence_and_stays_fill_the_rest_of_the_day() {
    let (mut month, day) = (Month::new(ground(1..2)), segments("0:00-5:00@0 12:00-24:00@6"));
    let mut hours = [0; 24];
    for token in 0..1_000 {
        let person = Person { token, sector: sector(0).into(), ..Person::FIRST };
        let days = [&day[..]];
        let mut lived = month.of(person, &days);
        let ([&[trip], stays], _) = lived.trips_and_stays(false) else { panic!("one trip") };
        assert_eq!((trip & 0x7ff, stays.iter().map(|it| it & 0x7ff).sum()), (30, 1_410));
        hours[time(trip).1] += 1;
    }
    assert_eq!(hours[5..12].iter().sum::<u32>(), 1_000);
    // To work, 260 of the 735 weights from 06:00 on lie from 07:00 to 08:00.
    assert!(hours[5] == 0 && hours[7].abs_diff(354) < 60, "{hours:?}");
}

#[test]
fn nobody_is_placed_more_than_three_days_from_a_sighting_and_no_trip_crosses_such_days() {
    let mut month = [""; 20];
    (month[4], month[15]) = (AT_HOME, "10:00-12:00@6");
    let days: Vec<usize> =
        rows(View::Present, 0, &month).into_iter().step_by(24).map(|it| time(it).0).collect();
    assert_eq!(days, [1, 2, 3, 4, 5, 6, 7, 12, 13, 14, 15, 16, 17, 18]);
    let days = ["0:00-24:00@0", "0:00-24:00@6"].map(segments);
    let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
    let trips =
        |loaded: [i8; 2]| derived(&ground(loaded.into_iter()), View::Trip, person, &days).0.len();
    assert_eq!([[1, 2], [1, 3]].map(trips), [1, 0]);
}

#[test]
fn stays_in_one_district_are_one_visit() {
    let visit =
        |day: &str| stays_from(3, 0, &[day]).into_iter().filter(|it| mast(*it, 22) == 4).count();
    assert_eq!(visit("0:00-9:40@0 10:00-11:00@4 15:00-16:00@4 16:20-24:00@0"), 1);
    assert_eq!(visit("0:00-9:40@0 10:00-11:00@4 12:00-14:00@0 15:00-16:00@4 16:20-24:00@0"), 2);
}

#[test]
fn a_workplace_needs_two_days_and_a_firm_home_ten_nights() {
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
    let (work, night) = ("1:00-6:00@0 10:00-15:00@6", "1:00-6:00@0");
    assert_eq!(month(work, &[1, 2], night).1, Some(6));
    assert_eq!(month(work, &[2, 3, 4], night).1, None, "two are of the weekend");
    assert_eq!(month(work, &[1, 2], AT_HOME).1, None, "a sixteenth of the working hours");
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
    for view in [View::Stay, View::Trip, View::Present, View::Routine, View::Pair] {
        let [with, without] = ["11:00-15:00@18", ""].map(|middle| {
            let mut day = segments(&format!("0:00-9:00@0 {middle} 16:00-17:00@6 20:00-24:00@0"));
            // A day's number of spells was stored before the mast was shut, and names no place.
            for row in &mut day {
                row.spells = Some(8);
            }
            let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
            derived(&ground(1..2), view, person, &[day]).0
        });
        assert_eq!(with, without, "{view:?}");
    }
}

#[test]
fn a_person_is_new_in_a_district_with_one_day_and_has_returned_with_two() {
    let twice = "0:00-9:40@0 10:00-11:00@4 12:00-14:40@0 15:00-16:00@4 16:20-24:00@0";
    let last =
        |days: &[&str]| stays_from(3, 0, days).into_iter().rfind(|it| mast(*it, 22) == 4).unwrap();
    let stay = |day, frequency| stay((day, 15, 60), 4, &[2, 2, 0, frequency]);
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
        let sector = land.sector_index(home).unwrap_or(NO_SECTOR).into();
        let day = segments("10:00-11:00@0");
        let person = Person { token: 7, sector, ..Person::FIRST };
        part(derived(&ground(3..4), View::Stay, person, &[day]).0[0], D::HomeDistance)
    };
    // Mast 0 is in AB10, in Aberdeen: Stonehaven is 20 km from there, and Manchester 400.
    assert_eq!(
        ["AB10 6", "AB39 2", "M1 1", "none"].map(ring),
        [0, 3, 5, 0],
        "the last by the night home"
    );
}

#[test]
fn kilometres_are_those_between_the_masts() {
    let (ground, mut found) = (ground(1..2), Vec::new());
    let deriver = Deriver {
        view: View::Trip,
        is_of_journeys: false,
        form: RowForm::Kilometres,
        ground: (*ground).clone(),
    };
    let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
    let day = segments(COMMUTE);
    Month::new(ground).of(person, &[&day]).append(&deriver, &[], &mut found);
    assert_eq!(found.iter().map(|it| it & 0x7ff).collect::<Vec<_>>(), [12, 6, 18]);
}

#[test]
fn each_place_with_a_stay_pairs_with_each() {
    let pairs = [[0, 0], [0, 6], [6, 0], [6, 6]]
        .map(|it| row((1, 0, 0), &[D::PresentIn, D::AlsoIn], &it.map(sector)));
    assert_eq!(rows(View::Pair, 0, &["1:00-7:00@0 >7:30-7:40@3 9:00-12:00@6", AT_HOME]), pairs);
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
    let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
    let (found, _) = derived(&ground(1..2), View::Present, person, &[segments(COMMUTE)]);
    assert_eq!([3, 12, 18, 22].map(|hour| part(found[hour], D::Segment)), [0, 1, 2, 0]);
}

#[test]
fn a_person_is_in_one_place_at_each_hour_and_nowhere_while_abroad() {
    let segment = DerivedRow::default().with(D::Segment, u8::MAX).pack();
    let hours = |day: &str| -> Vec<u64> {
        rows(View::Present, 0, &[day]).into_iter().map(|it| it & !segment).collect()
    };
    assert_eq!(hours(COMMUTE), present(1, &[(0..=7, 0), (8..=17, 6), (18..=18, 9), (19..=23, 0)]));
    assert_eq!(hours("?11:35-12:25@4"), present(1, &[(0..=23, 4)]));
    assert_eq!(hours("0:00-10:25@4 *10:30-20:00@208"), present(1, &[(0..=10, 4)]));
    assert!(hours("").is_empty());
    assert_eq!(
        rows_from(25, View::Present, 0, &[AT_HOME]),
        present(25, &[(0..=23, 0)]),
        "25 hours"
    );
    let tour = ["0:00-8:00@0 *8:05-9:00@208", "", "*22:00-22:55@208 23:00-24:00@0"];
    assert!(trips(&tour).is_empty());
    assert_eq!(
        rows(View::Present, 0, &tour),
        [present(1, &[(0..=8, 0)]), present(3, &[(23..=23, 0)])].concat()
    );
}

#[test]
fn the_newest_day_is_like_any_other() {
    let day = "0:00-7:30@0 8:00-15:00@6";
    for view in [View::Trip, View::Present] {
        let (alone, earlier) = (rows(view, 0, &[day]), rows(view, 0, &[day, day]));
        assert_eq!(alone, earlier[..alone.len()], "{view:?}");
    }
    assert_eq!(trips(&[day]), [[0, 6], [6, 0]]);
}

#[test]
fn a_day_without_an_event_is_spent_at_home() {
    let both = [1, 2].map(|it| present(it, &[(0..=23, 0)])).concat();
    assert_eq!(rows(View::Present, 0, &["?21:00-21:10@0", ""]), both);
}

#[test]
fn a_zone_has_a_row_for_each_time_in_it_and_zones_may_overlap() {
    // Zone 0 has the masts 3 and 6; zone 1 has 6 and 9; zone 2 has 3 and 12.
    let members = [(3, vec![0, 2]), (6, vec![0, 1]), (9, vec![1]), (12, vec![2])];
    let members = members.into_iter().map(|(mast, zones)| (sector(mast).into(), zones)).collect();
    let mut ground = Arc::into_inner(ground(1..2)).unwrap();
    ground.zones = Zones([Some(members), None]);
    let (ground, person) =
        (Arc::new(ground), Person { token: 7, sector: sector(0).into(), ..Person::FIRST });
    let day = segments(&COMMUTE.replace("19:00-24:00@0", "18:50-19:25@12 19:50-24:00@0"));
    let rows = |view| derived(&ground, view, person, std::slice::from_ref(&day)).0;
    let time_in = |hour, minutes, values: [u16; 4]| {
        row((1, hour, minutes), &[D::Zone, D::ZoneSegment, D::Dwell, D::Night], &values)
    };
    let times = [
        // From the pass at 7:40 to the end of work at 17:00, and from work to the end of the errand at 18:30.
        time_in(7, 560, [0, 1, 5, 0]),
        time_in(8, 630, [1, 1, 5, 0]),
        time_in(7, 10, [2, 3, 0, 1]),
        time_in(18, 35, [2, 2, 1, 0]),
    ];
    assert_eq!(rows(View::ZonePresence), times);
    let trips = [
        trip((1, 17, 20), [0, sector(9)], [2, 1, 1, 2]),
        trip((1, 17, 20), [1, sector(9)], [2, 1, 1, 2]),
        trip((1, 18, 20), [1, sector(12)], [2, 1, 2, 2]),
        trip((1, 19, 25), [2, sector(0)], [1, 2, 2, 0]),
    ];
    assert_eq!(rows(View::Trip), trips);
}

/// The main destination and the nights of each journey.
fn journeys(view: View, days: &[&str]) -> Vec<(u16, u64)> {
    let place = |row: u64| {
        u16::try_from(part(row, if view == View::Inbound { D::PresentIn } else { D::Mcc })).unwrap()
    };
    let found = rows(view, 0, days);
    assert!(
        found.iter().all(|it| part(*it, D::Journey) == usize::from(it & 0x7ff > 0)),
        "overnight or not"
    );
    found.into_iter().map(|it| (place(it), it & 0x7ff)).collect()
}

#[test]
fn a_visitor_has_a_night_for_each_four_o_clock_in_a_journey_of_five_hours() {
    let inbound = |days: &[&str]| journeys(View::Inbound, days);
    let weekend = ["14:00-16:00@9 20:00-23:00@4", "7:00-23:00@4", "8:00-9:00@4 >10:00-10:10@12"];
    assert_eq!(inbound(&weekend), [(sector(4), 2)]);
    assert_eq!(inbound(&["1:00-6:00@4"]), [(sector(4), 1)]);
    assert_eq!(inbound(&["1:05-6:00@4"]), [(sector(4), 0)], "an excursion");
    assert!(inbound(&["9:00-11:55@4 12:30-14:00@9"]).is_empty(), "a transit");
    assert_eq!(inbound(&["?9:00-9:10@4", "", "?12:00-12:10@4"]), [(sector(4), 2)], "silent nights");
    assert_eq!(
        inbound(&["9:00-12:00@4", "", "", "12:05-15:05@4"]).len(),
        2,
        "over three days of silence"
    );
    assert_eq!(inbound(&["7:00-16:30@4"; 2]), [(sector(4), 1)], "seldom seen");
    assert_eq!(
        inbound(&["6:00-18:00@4", "10:00-22:00@4"]),
        [(sector(4), 0); 2],
        "a busy phone slept elsewhere"
    );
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

#[test]
fn a_day_of_an_earlier_format_has_spells_estimated_from_its_segments() {
    let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
    let seen = |day: &[StayRow]| derived(&ground(1..2), View::Trip, person, &[day.to_vec()]).1;
    // Three segments begin by day, two of them within a spell. A quarter of the day is covered.
    let mut day = segments("?3:00-3:10@0 ?8:00-8:10@4 ?8:20-8:30@8 12:00-16:00@8");
    let old = seen(&day);
    assert!(old.lacks_spells && (old.spells - 5.05).abs() < 0.01, "{}", old.spells);
    for row in &mut day {
        row.spells = Some(7);
    }
    assert!(!seen(&day).lacks_spells && (seen(&day).spells - 7.0).abs() < 0.01);
}

#[test]
fn silent_hours_of_an_average_day_follow_the_days_that_were_seen() {
    let ground = ground(5..11);
    let deriver =
        Derivation { view: View::Present, form: RowForm::AverageDay, zones: Zones::default() }
            .on(&ground);
    let (silent, at_match) =
        ("0:00-18:00@0 23:00-24:00@0", "0:00-18:00@0 19:30-20:30@6 23:00-24:00@0");
    // Monday to Saturday; Friday is spent abroad.
    let days = [AT_HOME, silent, at_match, silent, "*0:00-24:00@208", silent].map(segments);
    let person = Person { token: 7, sector: sector(0).into(), ..Person::FIRST };
    let mut rows = Vec::new();
    Month::new(ground).of(person, &days.each_ref().map(Vec::as_slice)).append(
        &deriver,
        &[],
        &mut rows,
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
