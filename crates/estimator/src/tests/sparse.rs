//! Figures of which much is not seen: with call records alone, and where most trips are short.

use publication::View;
use publication::dimension::Dimension as D;

use super::operator::{Operator, Release, days};
use crate::measure::{DAILY_VISITORS, PEOPLE, TRIPS};
use crate::{Figure, Request};

fn release(product: &str, view: View, unseen: f64) -> Release {
    let mut release = Release::new(product, "2026-10", "1-14");
    let mut manifest = serde_json::to_value(&release.manifest).unwrap();
    manifest["method"] = 4.into();
    manifest["inference"]["calibration"]["density"]["unseen"] = unseen.into();
    release.manifest = serde_json::from_value(manifest).unwrap();
    release.manifest.inference.as_mut().unwrap().view = view;
    release
}

fn holds(figure: &Figure, truth: f64) -> bool {
    figure.low <= truth && truth <= figure.high.unwrap()
}

/// With five events a day, 0.9 of the people are seen where most are residents, and half where most are visitors.
#[test]
fn the_people_of_an_authority_are_in_range_whatever_share_of_them_live_there() {
    let keys = [(D::PresentLad, &["E06000032"][..])];
    let seen = release("profiles", View::Stay, 0.64).with(&keys, &[], |_| 9_000.0);
    let figure = Operator::of([seen]).one(&Request::new(&PEOPLE).only(keys[0].0, ["E06000032"]));
    let figure = figure.figure().unwrap();
    assert!(holds(&figure, 10_000.0) && holds(&figure, 18_000.0), "{figure:?}");
}

/// At the times of Copenhagen's calls, a date's files have 0.93 of its visitors.
#[test]
fn a_dates_footfall_is_not_raised_beyond_a_fifth_of_its_truth_where_half_of_all_days_are_silent() {
    let keys = [(D::PresentLad, &["E06000032"][..]), (D::Day, &["2026-10-06"])];
    let counted = release("footfall", View::Stay, 0.72).with(&keys, &["rows"], |_| 9_300.0);
    let request = Request::new(&DAILY_VISITORS).during(days("2026-10-06", 1));
    let figure = Operator::of([counted]).one(&request.only(keys[0].0, ["E06000032"]));
    assert!((9_300.0..12_000.0).contains(&figure.value().unwrap()), "{figure:?}");
}

/// Of the students' 67,500 trips from 10:00 to 16:00 in an authority, masts show 36,700.
#[test]
fn the_range_of_midday_trips_reaches_those_of_a_campus() {
    let keys = [(D::OriginLad, &["E06000032"][..]), (D::Daypart, &["06-10", "10-16"])];
    let counted = release("trips", View::Trip, 0.36).with(&keys, &["rows"], |_| 36_700.0);
    let operator = Operator::of([counted]);
    let [morning, midday] = ["06-10", "10-16"].map(|daypart| {
        let request = Request::new(&TRIPS).only(keys[0].0, ["E06000032"]);
        operator.one(&request.only(D::Daypart, [daypart])).figure().unwrap()
    });
    assert!(holds(&midday, 67_500.0) && !holds(&morning, 67_500.0), "{midday:?} {morning:?}");
}
