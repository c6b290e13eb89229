//! People present by day, of whom a place's gain since the night is corrected.

use publication::dimension::Dimension as D;

use super::operator::{Operator, Release, days};
use crate::measure::PRESENT;
use crate::{Estimate, Request};

const PLACES: [&str; 3] = ["LU1", "LU2", "LU3"];

/// All have 6,000 people at night. By day the first gains 3,000, whom the second loses.
fn counted(place: &str, is_night: bool) -> f64 {
    match place {
        "LU1" if !is_night => 9_000.0,
        "LU2" if !is_night => 3_000.0,
        _ => 6_000.0,
    }
}

fn of_instants(product: &str) -> Release {
    Release::of_instants(product, "2026-10", "5-9")
}

fn values(estimates: &[Estimate]) -> [f64; 3] {
    std::array::from_fn(|place| estimates[place].value().unwrap())
}

#[test]
fn a_centres_gain_is_raised_and_a_date_lacks_more_of_it_than_an_average_day() {
    let (hours, dates) = (["3", "13"], ["2026-10-05", "2026-10-06", "2026-10-07"]);
    let average = of_instants("present_population").with(
        &[(D::PresentIn, &PLACES), (D::Hour, &hours), (D::DayType, &["weekday"])],
        &["average_day"],
        |row| counted(&row[0], row[1] == "3"),
    );
    let series = of_instants("daily_presence").with(
        &[(D::PresentIn, &PLACES), (D::Day, &dates), (D::Daypart, &["00-06", "10-16"])],
        &[],
        |row| counted(&row[0], row[2] == "00-06"),
    );
    let operator = Operator::of([average, series]);
    let by_place = Request::new(&PRESENT).by(D::PresentIn);
    let at = |hour| {
        values(&operator.all(&by_place.clone().only(D::DayType, ["weekday"]).only(D::Hour, [hour])))
    };
    let on_date = by_place.clone().during(days("2026-10-06", 1)).only(D::Daypart, ["10-16"]);
    let (by_night, by_day, of_date) = (at("3"), at("13"), values(&operator.all(&on_date)));

    assert!(by_night.iter().all(|people| (people - 6_000.0).abs() < 1.0), "{by_night:?}");
    assert!(9_200.0 < by_day[0] && by_day[0] < of_date[0], "{by_day:?}, {of_date:?}");
    assert!((by_day[1] - 3_000.0).abs() < 400.0, "{by_day:?}");
    assert!((of_date[2] - 6_000.0).abs() < 1.0, "a place without a gain stays as it is");
}

#[test]
fn one_instant_that_noise_ran_high_is_no_crowd_unless_footfall_rose_too() {
    let dates = ["2026-10-05", "2026-10-06", "2026-10-07", "2026-10-08", "2026-10-09"];
    let present = |more_visitors: f64| {
        let series = of_instants("daily_presence").with(
            &[(D::PresentIn, &PLACES), (D::Day, &dates), (D::Daypart, &["00-06", "16-20"])],
            &[],
            |row| if row == ["LU3", dates[2], "16-20"] { 7_000.0 } else { 6_000.0 },
        );
        let footfall = Release::footfall("2026-10", "5-9", |place, date| {
            5_000.0 + if (place, date.day()) == ("LU3", 7) { more_visitors } else { 0.0 }
        });
        let request = Request::new(&PRESENT).during(days(dates[2], 1));
        let request = request.only(D::PresentIn, ["LU3"]).only(D::Daypart, ["16-20"]);
        Operator::of([series, footfall]).one(&request).value().unwrap()
    };
    assert!(present(0.0) < 7_100.0, "{}", present(0.0));
    assert!(present(3_000.0) > 8_500.0, "{}", present(3_000.0));
}

#[test]
fn the_range_of_a_months_first_saturday_allows_for_the_silent_part_of_a_crowd() {
    let dates = ["2026-10-01", "2026-10-02", "2026-10-03"];
    let series = of_instants("daily_presence").with(
        &[(D::PresentIn, &PLACES), (D::Day, &dates), (D::Daypart, &["00-06", "16-20"])],
        &[],
        |row| if row == ["LU3", dates[2], "16-20"] { 7_000.0 } else { 6_000.0 },
    );
    let operator = Operator::of([series]);
    let highest = |place| {
        let request = Request::new(&PRESENT).during(days(dates[2], 1));
        let request = request.only(D::PresentIn, [place]).only(D::Daypart, ["16-20"]);
        operator.one(&request).figure().unwrap().high.unwrap()
    };
    assert!(highest("LU3") > 11_000.0 && highest("LU2") < 7_000.0, "{}", highest("LU3"));
}
