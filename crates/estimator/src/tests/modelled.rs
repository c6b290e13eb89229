//! The corrections and ranges of this program's releases, in which 40 % of trips leave no trace and a day has six spells.

use jiff::civil::{Date, date};
use publication::dimension::Dimension as D;
use publication::dimension::bands::STAYERS;
use publication::facts::Fact;
use publication::{ANY, View, first_days};

use super::operator::{DISTRICTS, Operator, Release, days};
use crate::measure::{DAILY_VISITORS, PEOPLE, PRESENT, TRIPS, VISITS};
use crate::{Against, Correction, Estimate, Estimator, Request, finding, measured_days};

const PLACES: (D, &[&str]) = (D::PresentIn, &DISTRICTS);
const MATCH: Date = date(2026, 10, 14);

fn of_footfall(visitors: impl Fn(&str, Date) -> f64) -> Operator {
    Operator::of([Release::footfall_of_dates("2026-10", "1-28", visitors)]).modelled()
}

fn in_place(measure: &'static crate::Measure, place: &str) -> Request {
    Request::new(measure).only(D::PresentIn, [place])
}

fn stated(estimate: &Estimate) -> (f64, Vec<Correction>) {
    (estimate.figure().unwrap().value, estimate.corrections())
}

#[test]
fn a_weighted_sum_keeps_its_value_and_fewer_masts_widen_its_range() {
    let operator = of_footfall(|_, _| 10_000.0);
    let [many, few] = ["LU1", "LU7"].map(|place| operator.one(&in_place(&DAILY_VISITORS, place)));
    assert_eq!([stated(&many), stated(&few)], [(10_000.0, vec![]), (10_000.0, vec![])]);
    let width = |estimate: &Estimate| {
        estimate.figure().map(|figure| figure.high.unwrap() - figure.low).unwrap()
    };
    assert!(width(&few) > 1.5 * width(&many), "{few:?} {many:?}");

    let (estimator, release) = (Estimator::new(&operator).unwrap(), &operator.releases[0].manifest);
    assert_eq!(estimator.unresolved_place(release, D::PresentIn, "LU1"), None);
    let unresolved = estimator.unresolved_place(release, D::PresentIn, "LU7").unwrap();
    // Leighton Buzzard lies in Central Bedfordshire.
    assert_eq!(unresolved.larger_place.as_deref(), Some("E06000056"));
}

#[test]
fn twice_the_blur_widens_a_range_as_a_quarter_of_the_masts_does() {
    let range = |blur: f64, masts: f64| {
        let mut operator = of_footfall(|_, _| 10_000.0);
        let manifest = &mut operator.releases[0].manifest;
        manifest.record(Fact::Blur(blur));
        manifest.record(Fact::MastsOfPlaces(&[("LU1".to_owned(), masts)].into()));
        let estimate = operator.one(&in_place(&DAILY_VISITORS, "LU1"));
        estimate.figure().map(|figure| figure.high.unwrap() - figure.low).unwrap()
    };
    assert!((range(3.0, 16.0) - range(1.5, 4.0)).abs() < 1.0);
    assert!(range(3.0, 16.0) > 1.2 * range(1.5, 16.0));
}

#[test]
fn the_people_of_any_place_are_all_seen() {
    let keys = [(D::PresentIn, &["LU1", ANY][..]), (D::Category, &["News", ANY][..])];
    let mut release = Release::new("place_web", "2026-10", "1-28").with(&keys, &[], |_| 10_000.0);
    release.manifest.inference.as_mut().unwrap().view = View::StaySite;
    let operator = Operator::of([release]).modelled();
    let estimator = Estimator::new(&operator).unwrap();
    let estimates = estimator.of_release(&operator.releases[0].manifest).unwrap();
    let of_news = |place| {
        let label_of = |key| Some(if key == D::Category { "News" } else { place });
        estimates.of_table("table0")[0].figure(label_of).unwrap().value
    };
    assert!((of_news(ANY) - 10_000.0).abs() < 1.0, "{}", of_news(ANY));
}

#[test]
fn people_who_were_seen_get_those_who_were_not() {
    let segments = Release::new("visitors", "2026-10", "1-28").with(
        &[PLACES, (D::Segment, &STAYERS)],
        &[],
        |_| 10_000.0,
    );
    let operator = Operator::of([segments]).modelled();
    let [resident, _, visitor] = STAYERS.map(|segment| {
        stated(&operator.one(&in_place(&PEOPLE, "LU1").only(D::Segment, [segment])))
    });
    // Between 1 / (1 − 0.4²) and 1 / (1 − 0.4).
    assert_eq!(
        [resident, visitor],
        [(10_000.0, vec![]), (14_086.0, vec![Correction::UnseenPeople])]
    );
}

#[test]
fn a_place_has_its_residents_and_the_visitors_of_its_footfall() {
    let visitors = Release::new("visitors", "2026-10", "1-28")
        .with(&[PLACES], &[], |_| 30_000.0)
        .with(&[PLACES, (D::Segment, &STAYERS)], &[], |_| 10_000.0);
    let operator =
        Operator::of([visitors, Release::footfall("2026-10", "1-28", |_, _| 35_000.0)]).modelled();
    let (people, corrections) = stated(&operator.one(&in_place(&PEOPLE, "LU1")));
    assert_eq!((people, corrections.last()), (45_000.0, Some(&Correction::ShareOfFootfall)));
}

#[test]
fn so_has_a_place_whose_segments_were_not_measured() {
    let operator = Operator::of([
        Release::new("visitors", "2026-10", "1-28").with(&[PLACES], &[], |_| 30_000.0),
        Release::new("residents", "2026-10", "1-28").with(
            &[(D::District, &DISTRICTS)],
            &[],
            |_| 9_000.0,
        ),
        Release::footfall("2026-10", "1-28", |_, _| 35_000.0),
    ]);
    let people = operator.modelled().one(&in_place(&PEOPLE, "LU1"));
    assert_eq!(people.figure().map(|figure| figure.value), Some(44_000.0));
}

#[test]
fn a_flow_without_its_weekend_is_a_lower_bound_although_no_row_has_a_weekend() {
    let ends =
        [(D::Origin, &["LU1"][..]), (D::Destination, &["LU2"][..]), (D::DayType, &["weekday"][..])];
    let mut trips = Release::new("trips", "2026-10", "1-28").with(&ends, &["rows"], |_| 5_000.0);
    trips.manifest.marginals[0].cells_in_code_list = 98;
    let request = Request::new(&TRIPS).only(D::Origin, ["LU1"]).only(D::Destination, ["LU2"]);
    assert!(Operator::of([trips]).modelled().one(&request).lacks_parts);
}

#[test]
fn the_people_present_on_a_first_day_get_the_phones_that_were_not_yet_seen() {
    let mut release = Release::of_instants("present_population", "2026-10", "1").with(
        &[PLACES, (D::Hour, &["3"])],
        &["average_day"],
        |_| 8_400.0,
    );
    first_days::record_month(&mut release.manifest);
    let present =
        Operator::of([release]).modelled().one(&in_place(&PRESENT, "LU1").only(D::Hour, ["3"]));
    // 8,400 × (1 + 1/6 × 13/14).
    assert_eq!(stated(&present), (9_700.0, vec![Correction::FirstDays]));
}

/// LU4 has so many more than its usual 2,000 on the evening of the match.
fn evening_with(crowd: f64) -> Estimate {
    let series = Release::of_instants("daily_presence", "2026-10", "1-28");
    let dates: Vec<String> =
        measured_days(&series.manifest).iter().map(ToString::to_string).collect();
    let dates: Vec<&str> = dates.iter().map(String::as_str).collect();
    let keys = [PLACES, (D::Day, &dates[..]), (D::Daypart, &["10-16", "20-24"][..])];
    let series = series.with(&keys, &[], |row| {
        2_000.0 + if row == ["LU4", "2026-10-14", "20-24"] { crowd } else { 0.0 }
    });
    Operator::of([series])
        .modelled()
        .one(&in_place(&PRESENT, "LU4").during(days("2026-10-14", 1)).only(D::Daypart, ["20-24"]))
}

#[test]
fn a_crowd_gets_its_silent_part_and_the_highest_of_many_noisy_cells_is_none() {
    // 1,000 / (1 − exp(−6/16)).
    assert_eq!(stated(&evening_with(1_000.0)), (5_198.0, vec![Correction::SilentCrowd]));
    // Five standard deviations would be a crowd in a single test.
    assert_eq!(stated(&evening_with(150.0)), (2_150.0, vec![]));
}

#[test]
fn a_partner_without_the_stadium_gets_a_range_that_allows_for_its_crowd() {
    let visitors = |place: &str, day| match place {
        "LU1" if day == MATCH => 40_000.0,
        "LU4" if day == MATCH => 14_300.0,
        _ => 10_000.0,
    };
    let request = in_place(&VISITS, "LU4").during(days("2026-10-14", 1));
    let of_all = of_footfall(visitors).one(&request);
    assert!(
        of_all.value().unwrap() < 10_500.0
            && of_all.corrections().contains(&Correction::CrowdNextDoor),
        "{of_all:?}"
    );
    let of_lu4 = of_footfall(|place, day| if place == "LU4" { visitors(place, day) } else { 0.0 });
    let figure = Operator { sees_some_places_only: true, ..of_lu4 }.one(&request).figure().unwrap();
    assert!(figure.value > 14_000.0 && figure.low < 9_900.0, "{figure:?}");
}

#[test]
fn a_large_fall_is_named_as_a_rise_is() {
    let week = in_place(&VISITS, "LU1").by(D::Day);
    for (left, is_published) in [(1_400.0, true), (100.0, false)] {
        // Every district is quiet on that day, each in its own way.
        let operator = of_footfall(|place, day| match (place, day == MATCH) {
            (_, false) => 10_000.0,
            ("LU1", _) => left,
            ("LU2" | "LU3", _) => 2_000.0,
            _ => 7_000.0,
        });
        let now =
            operator.all(&week.clone().during(days("2026-10-12", 7)).against(Against::Before));
        let before = operator.all(&week.clone().during(days("2026-10-05", 7)));
        let named = [finding::standout(&now), finding::fall_below_threshold(&now, &before)];
        assert_eq!(named, if is_published { [Some(2), None] } else { [None, Some(2)] });
    }
}

#[test]
fn the_longest_part_of_the_day_does_not_win_by_its_length() {
    let parts = (D::Daypart, &["10-16", "16-20"][..]);
    let release = Release::new("footfall", "2026-10", "1-28").with(
        &[PLACES, parts],
        &["average_day"],
        |row| if row[1] == "10-16" { 12_000.0 } else { 10_000.0 },
    );
    let estimates =
        Operator::of([release]).modelled().all(&in_place(&DAILY_VISITORS, "LU1").by(D::Daypart));
    let tops = [finding::peak(&estimates), finding::peak_by_the_hour(&estimates)]
        .map(|peak| peak.unwrap().top);
    assert_eq!(tops, [0, 1]);
}
