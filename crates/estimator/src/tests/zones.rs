//! Own zones, whose figures depend on how many masts serve them.

use publication::dimension::Dimension as D;
use publication::facts::{Fact, MastCounts};

use super::operator::{Operator, Release};
use crate::measure::{DAILY_VISITORS, VISITORS};
use crate::{Figure, Measure, Request};

/// The figure of a zone of so many masts, in which 10,000 were counted. Without masts, the release does not name them.
fn figure(measure: &'static Measure, masts: Option<f64>) -> Figure {
    let mut release = Release::new("zone_footfall", "2026-10", "1-7").with(
        &[(D::Zone, &["Centre", "County"])],
        &["rows", "average_day"],
        |_| 10_000.0,
    );
    release.manifest.method = serde_json::from_str("4").unwrap();
    let of_both = masts.into_iter().flat_map(|masts| [("Centre", masts), ("County", 900.0)]);
    let zones: MastCounts = of_both.map(|(zone, masts)| (zone.to_owned(), masts)).collect();
    release.manifest.record(Fact::MastsOfZones(&zones));
    Operator::of([release]).one(&Request::new(measure).only(D::Zone, ["Centre"])).figure().unwrap()
}

#[test]
fn the_fewer_masts_a_zone_has_the_more_of_its_visitors_are_put_back_and_the_less_sure_it_is() {
    let width = |figure: &Figure| figure.high.unwrap() / figure.low;
    for measure in [&VISITORS, &DAILY_VISITORS] {
        let by_size = [3.0, 10.0, 60.0].map(|masts| figure(measure, Some(masts)));
        for [smaller, larger] in by_size.array_windows() {
            assert!(smaller.value > larger.value && width(smaller) > width(larger), "{by_size:?}");
        }
        assert!(
            width(&by_size[2]) < width(&figure(measure, None)),
            "a large zone is no small place"
        );
    }
}

/// The simulator's centre of Leighton Buzzard has 9,610 different visitors, of whom its three masts count 3,784.
#[test]
fn the_range_of_a_small_town_centre_reaches_its_different_visitors() {
    assert!(figure(&VISITORS, Some(3.0)).high.unwrap() > 10_000.0 * 9_610.0 / 3_784.0);
}

/// Of the 13,259 who arrive in the simulator's Luton centre on a weekday's evening, its eight masts see about 4,500.
#[test]
fn those_who_arrive_in_an_evening_are_missed_as_other_visitors_are() {
    let keys = [(D::Zone, &["Centre"][..]), (D::Daypart, &["20-24"]), (D::DayType, &["weekday"])];
    let mut release = Release::new("zone_visitors", "2026-10", "1-7").with(&keys, &[], |_| 4_500.0);
    release.manifest.method = serde_json::from_str("4").unwrap();
    release.manifest.record(Fact::MastsOfZones(&[("Centre".to_owned(), 8.0)].into()));
    let request = Request::new(&crate::measure::PEOPLE);
    let request =
        keys.iter().fold(request, |request, (key, labels)| request.only(*key, [labels[0]]));
    let figure = Operator::of([release]).one(&request).figure().unwrap();
    assert!(figure.value > 6_000.0 && figure.high.unwrap() > 13_259.0, "{figure:?}");
}

#[test]
fn a_zones_visitors_by_length_of_stay_lack_its_residents_and_those_who_pass() {
    let segments = (D::ZoneSegment, &["resident", "worker", "visitor", "passer"][..]);
    let keys = [(D::Zone, &["Centre"][..]), segments, (D::Dwell, &["4-8 h"])];
    let operator =
        Operator::of([
            Release::new("zone_visitors", "2026-10", "1-7").with(&keys, &[], |_| 5_000.0)
        ]);
    let of_segments = |measure: &'static Measure, segments: &[&str]| {
        let request = Request::new(measure).only(D::Zone, ["Centre"]).only(D::Dwell, ["4-8 h"]);
        let request = if segments.is_empty() {
            request
        } else {
            request.only(D::ZoneSegment, segments.iter().copied())
        };
        operator.one(&request).figure().unwrap().value
    };
    let everybody = &crate::measure::PEOPLE;
    for (measure, counted) in [(&VISITORS, &segments.1[1..3]), (everybody, &segments.1[..3])] {
        assert!(
            (of_segments(measure, &[]) - of_segments(everybody, counted)).abs() < 1.0,
            "{}",
            measure.name
        );
    }
}

#[test]
fn zones_do_not_add_up_to_the_total_of_a_month_that_has_no_districts() {
    let release = Release::new("zone_footfall", "2026-10", "1-7");
    let release =
        release.with(&[(D::Zone, &["Centre", "County"])], &["rows", "average_day"], |_| 10_000.0);
    let operator = Operator::of([release]);
    let (estimator, total) =
        (crate::Estimator::new(&operator).unwrap(), Request::new(&crate::measure::VISITS));
    assert!(estimator.estimate(&total).unwrap().is_none());
    assert_eq!(operator.all(&total.by(D::Zone)).len(), 2);
}
