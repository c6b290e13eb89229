//! Independent counts beside estimates, and what they do to the ranges.

use publication::View;
use publication::dimension::{DAY_TYPES, Dimension as D};

use super::operator::{DISTRICTS, Operator, Release};
use crate::counts::{Check, Count, What};
use crate::measure::DAILY_VISITORS;
use crate::{Figure, Request};

const LEEDS: [&str; 10] = ["LS1", "LS2", "LS3", "LS4", "LS5", "LS6", "LS7", "LS8", "LS9", "LS10"];

fn count(what: What, place: &str, period: &str, count: f64) -> Count {
    let [name, place, period] = ["door", place, period].map(str::to_owned);
    Count { name, what, place, from: None, period, hour: None, count, people_per_unit: 1.0 }
}

/// Each district has 10,000 visitors on each of 14 days.
fn leeds() -> Operator {
    let dates: Vec<String> = (1..=14).map(|day| format!("2026-10-{day:02}")).collect();
    let dates: Vec<&str> = dates.iter().map(String::as_str).collect();
    let release = Release::new("footfall", "2026-10", "1-14").with(
        &[(D::PresentIn, &LEEDS), (D::Day, &dates)],
        &["rows"],
        |_| 10_000.0,
    );
    Operator::of([release]).modelled()
}

/// The figure of a district without a count, after counts that are off by this logarithm in alternate directions.
fn after(places: &[&str], error: f64) -> Figure {
    let counts: Vec<Count> = (1..)
        .zip(places)
        .map(|(day, place): (i32, _)| {
            count(
                What::Visitors,
                place,
                &format!("2026-10-{day:02}"),
                10_000.0 * (error * f64::from(day % 2 * 2 - 1)).exp(),
            )
        })
        .collect();
    let operator =
        Operator { calibration: Check::of(&leeds(), &counts).unwrap().calibration, ..leeds() };
    let request = Request::new(&DAILY_VISITORS)
        .only(D::PresentIn, ["LS9"])
        .during(super::operator::days("2026-10-14", 1));
    operator.one(&request).figure().unwrap()
}

#[test]
fn ten_counts_give_ranges_their_error_and_nine_change_nothing() {
    assert_eq!(after(&LEEDS[..9], 0.6), after(&[], 0.0));
    for error in [0.1, 0.6] {
        let figure = after(&LEEDS, error);
        // Student's t for ten is 2.23.
        let reach = (figure.high.unwrap() / figure.value).ln() / (2.23 * error);
        assert!(
            (reach - 1.0).abs() < 0.03 && (figure.value - 10_000.0).abs() < 0.5,
            "{error}: {figure:?}"
        );
    }
}

#[test]
fn a_blocked_sensor_is_named_and_changes_no_range() {
    let mut counts: Vec<Count> =
        LEEDS.iter().map(|place| count(What::Visitors, place, "2026-10-05", 10_500.0)).collect();
    let sound = Check::of(&leeds(), &counts).unwrap();
    counts.push(count(What::Visitors, "LS1", "2026-10-06", 40.0));
    let check = Check::of(&leeds(), &counts).unwrap();
    assert_eq!(check.calibration, sound.calibration);
    let outliers = check.comparisons.iter().filter(|comparison| comparison.is_outlier);
    assert_eq!(outliers.map(|outlier| outlier.counted).collect::<Vec<_>>(), [40.0]);
}

#[test]
fn the_days_of_one_place_can_widen_a_range_but_hardly_narrow_it() {
    let usual = after(&[], 0.0).low;
    assert!(after(&["LS1"; 10], 0.6).low < 0.6 * usual);
    assert!(after(&["LS1"; 10], 0.01).low < 1.05 * usual);
}

#[test]
fn each_kind_of_count_meets_its_own_estimate() {
    let footfall = Release::footfall_of_dates("2026-10", "1-28", |place, day| {
        if (place, day.day()) == ("LU4", 14) { 25_000.0 } else { 10_000.0 }
    });
    let kinds = (D::DayType, &DAY_TYPES[..]);
    let mut trips = Release::new("trips", "2026-10", "1-28").with(
        &[(D::Origin, &DISTRICTS), (D::Destination, &DISTRICTS), kinds],
        &["average_day"],
        |row| if row[2] == DAY_TYPES[0] { 1_000.0 } else { 500.0 },
    );
    trips.manifest.inference.as_mut().unwrap().view = View::Trip;
    let present = Release::of_instants("present_population", "2026-10", "1-28").with(
        &[(D::PresentIn, &DISTRICTS), kinds, (D::Hour, &["11"])],
        &["average_day"],
        |_| 7_000.0,
    );
    let counts = [
        Count {
            people_per_unit: 0.5,
            ..count(What::Entries, "LU1", "2026-10-05..2026-10-07", 60_000.0)
        },
        count(What::Attendance, "LU4", "2026-10-14", 15_000.0),
        Count { hour: Some(11), ..count(What::Present, "LU2", "2026-10-06", 7_000.0) },
        // From the six other districts, on a Friday and a Saturday.
        count(What::Trips, "LU3", "2026-10-09..2026-10-10", 9_000.0),
        Count { from: Some("LU1".to_owned()), ..count(What::Trips, "LU3", "2026-10-09", 1_000.0) },
        // Three days of this month were not measured.
        count(What::Visitors, "LU1", "2026-10", 310_000.0),
    ];
    let check = Check::of(&Operator::of([footfall, trips, present]).modelled(), &counts).unwrap();
    let found: Vec<_> = check
        .comparisons
        .iter()
        .map(|comparison| comparison.estimate.map(|figure| figure.value / comparison.counted))
        .collect();
    assert_eq!(found, [Some(1.0), Some(1.0), Some(1.0), Some(1.0), Some(1.0), None]);
}
