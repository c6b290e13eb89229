//! What is hidden stays hidden, and only a cell that is known to be small is taken for small.

use jiff::civil::Date;
use publication::dimension::Dimension as D;

use super::one_number::{generated, lists};
use super::operator::{DISTRICTS, Operator, Release, THRESHOLD, days};
use crate::measure::{AUDIENCE, REACH, STAYS, TRIPS, Unit, VISITS};
use crate::{Estimator, Form, Request, State};

fn week_with_a_hidden_day(change: impl Fn(&mut Release)) -> crate::Estimate {
    let mut release =
        Release::footfall(
            "2026-10",
            "1-14",
            |_, day: Date| if day.day() == 7 { 0.0 } else { 1_000.0 },
        );
    change(&mut release);
    Operator::of([release])
        .one(&Request::new(&VISITS).only(D::PresentIn, ["LU1"]).during(days("2026-10-05", 7)))
}

#[test]
fn a_small_day_is_bounded_and_a_withheld_one_leaves_its_week_without_an_upper_end() {
    let small = week_with_a_hidden_day(|_| ());
    assert!(small.figure().unwrap().high.is_some());
    let withheld = week_with_a_hidden_day(|release| release.manifest.cells_withdrawn = 1);
    assert_eq!(withheld.figure().unwrap().high, None);
    assert!(
        (THRESHOLD / 4.0..THRESHOLD)
            .contains(&(small.value().unwrap() - withheld.value().unwrap()))
    );
    let with_a_sensitive_site = week_with_a_hidden_day(|release| {
        release.manifest.snapshot = "presence 1-14".to_owned();
        release.manifest.record(publication::facts::Fact::Markings(1));
    });
    assert!(with_a_sensitive_site.lacks_parts);
}

#[test]
fn the_total_of_a_table_of_pairs_bounds_its_few_small_cells() {
    let total = |cells_withdrawn| {
        let mut release = Release::new("trips", "2026-10", "1-14").with(
            &[(D::Origin, &DISTRICTS), (D::Destination, &DISTRICTS)],
            &["rows"],
            |pair| if pair[0] == pair[1] { 100.0 } else { 1_000.0 },
        );
        release.manifest.cells_withdrawn = cells_withdrawn;
        Operator::of([release]).one(&Request::new(&TRIPS))
    };
    let (small, withheld) = (total(0), total(1));
    assert!(small.figure().unwrap().high.is_some());
    assert_eq!(withheld.figure().unwrap().high, None);
    assert!((1.0..1.1).contains(&(small.value().unwrap() / withheld.value().unwrap())));
}

#[test]
fn a_month_that_lacks_a_place_is_the_sum_of_its_dates_where_those_lack_none() {
    let (places, dates) = ((D::PresentIn, &DISTRICTS[..]), ["2026-10-01", "2026-10-02"]);
    let mut release = Release::new("footfall", "2026-10", "1-2")
        .with(&[places], &["rows"], |row| if row[0] == "LU7" { 0.0 } else { 2_000.0 })
        .with(&[places, (D::Day, &dates)], &["rows"], |_| 1_000.0);
    release.manifest.cells_withdrawn = 1;
    let operator = Operator::of([release]);
    let month = operator.one(&Request::new(&VISITS));
    let by_day = operator.all(&Request::new(&VISITS).by(D::Day));
    let of_dates: f64 = by_day.iter().filter_map(crate::Estimate::value).sum();
    assert!(
        !month.lacks_parts && (month.value().unwrap() / of_dates - 1.0).abs() < 0.01,
        "{month:?}"
    );
}

#[test]
fn a_day_that_was_not_measured_makes_a_sum_a_lower_bound() {
    let operator = Operator::of([Release::footfall("2026-10", "1-14", |_, _| 1_000.0)]);
    let week = operator
        .one(&Request::new(&VISITS).only(D::PresentIn, ["LU1"]).during(days("2026-10-12", 7)));
    assert_eq!(week.figure().unwrap().high, None);
}

/// In any form, a row whose count is hidden has no figure. No count of people is under the floor.
#[test]
fn no_form_gives_a_hidden_cell_a_figure() {
    let mut hidden = 0;
    for operator in (0..4).map(generated) {
        for request in lists(&operator).into_iter().filter(|request| request.against.is_none()) {
            let counts = operator.all(&request.without(|_| false));
            for estimate in operator.all(&request) {
                let count = counts.iter().find(|count| count.labels == estimate.labels).unwrap();
                if count.state != State::Published {
                    assert_eq!(
                        (estimate.figure(), estimate.interval(), estimate.value()),
                        (None, None, None)
                    );
                    hidden += 1;
                }
                assert!(
                    estimate.unit != Unit::People
                        || estimate.figure().is_none_or(|figure| figure.low >= 50.0)
                );
            }
        }
    }
    assert!(hidden > 50, "{hidden}");
}

#[test]
fn a_share_is_withheld_if_the_rest_may_be_fewer_than_the_floor() {
    let with_audience = |audience: f64| {
        let site = (D::Site, &["bbc.co.uk"][..]);
        let women = |row: &[String]| if row[1] == "F+" { audience } else { 0.0 };
        let release = Release::new("web_audience", "2026-10", "1-7")
            .with(&[], &[], |_| 10_000.0)
            .with(&[site], &[], |_| audience);
        Operator::of([release.with(&[site, (D::GenderPlus, &["F+", "M+"])], &[], women)])
    };
    let of_site = Request::new(&REACH).only(D::Site, ["bbc.co.uk"]);
    // The noise of both has σ = 43.3, and exceeds 6.44 σ = 279 once in 10⁹ times. So 9,671 leave just 50.
    let reach = |audience| with_audience(audience).one(&of_site).state;
    assert_eq!([reach(9_670.0), reach(9_675.0)], [State::Published, State::Withheld]);
    let genders = with_audience(5_000.0)
        .all(&of_site.clone().of(&AUDIENCE).by(D::Gender).in_form(Form::Share));
    assert!(
        genders.iter().all(|share| share.figure().is_none()),
        "nearly all are women: {genders:?}"
    );
}

#[test]
fn a_rest_that_noise_explains_gives_no_share_and_no_index() {
    // All but 200 use the site. That is more than the floor and both intervals, and less than the guard's margin.
    let (site, ages) = ((D::Site, &["bbc.co.uk"][..]), (D::AgeBand, &["18-24", "25-34"][..]));
    let release = Release::new("web_audience", "2026-10", "1-7")
        .with(&[], &[], |_| 20_000.0)
        .with(&[ages], &[], |_| 10_000.0)
        .with(&[site], &[], |_| 14_800.0)
        .with(&[site, ages], &[], |row| if row[1] == "18-24" { 9_800.0 } else { 5_000.0 });
    let operator = Operator::of([release]);
    let by_age = Request::new(&REACH).only(D::Site, ["bbc.co.uk"]).by(D::AgeBand);
    for request in [by_age.clone(), by_age.of(&AUDIENCE).in_form(Form::Index)] {
        let states: Vec<State> = operator.all(&request).iter().map(|it| it.state).collect();
        assert_eq!(states, [State::Withheld, State::Published]);
    }
}

#[test]
fn a_reader_of_some_places_gets_no_total_of_all() {
    let release = Release::new("visitors", "2026-10", "1-7").with(
        &[(D::PresentIn, &DISTRICTS)],
        &["rows"],
        |_| 1_000.0,
    );
    let mut operator = Operator::of([release]);
    assert_eq!(operator.one(&Request::new(&STAYS)).value(), Some(7_000.0));
    operator.sees_some_places_only = true;
    assert!(Estimator::new(&operator).unwrap().estimate(&Request::new(&STAYS)).unwrap().is_none());
}

/// These are the people seen in a simulated town centre. The first home has its residents, and the second truly has more people.
#[test]
fn the_home_of_a_zones_residents_is_no_clear_leader_by_being_seen_better() {
    let contenders = |of_first: f64| {
        let keys = [(D::District, &["LU1", "LU2"][..]), (D::Zone, &["Centre"])];
        let release = Release::new("zone_visitors", "2026-10", "1-7")
            .with(&keys, &[], |row| if row[0] == "LU1" { of_first } else { 10_200.0 });
        let request =
            Request::new(&crate::measure::PEOPLE).only(D::Zone, ["Centre"]).by(D::District);
        crate::finding::peak(&Operator::of([release]).all(&request)).unwrap().contenders.len()
    };
    assert_eq!([contenders(15_100.0), contenders(30_000.0)], [2, 1]);
}

#[test]
fn a_sum_of_adults_with_an_unserved_town_is_a_lower_bound() {
    for unserved in [&["LU1"][..], &["LU1", "LU4", "LU5", "LU6", "LU7"]] {
        let customers =
            |place: &str, _| if ["LU1", "LU2"].contains(&place) { 10.0 } else { 4_000.0 };
        let mut footfall = Release::footfall("2026-10", "1-7", customers);
        footfall.manifest.files.insert(publication::Weighted::PARQUET.to_owned(), String::new());
        let served: Vec<&str> =
            DISTRICTS.into_iter().filter(|code| !unserved.contains(code)).collect();
        footfall.manifest.record(publication::facts::Fact::Service { served: &served, unserved });
        let operator = Operator::of([footfall]);
        let has_upper_end = |hidden: &str, basis| {
            let mut request =
                Request::new(&crate::measure::VISITS).only(D::PresentIn, [hidden, "LU3"]);
            request.basis = basis;
            operator.one(&request).figure().unwrap().high.is_some()
        };
        assert!(!has_upper_end("LU1", crate::Basis::Adults));
        assert!(has_upper_end("LU2", crate::Basis::Adults));
        assert!(has_upper_end("LU1", crate::Basis::Customers));
    }
}

#[test]
fn hidden_trips_are_at_least_their_people_and_give_no_length_of_stay() {
    let keys = [(D::PresentIn, &DISTRICTS[..]), (D::Journey, &["overnight"][..])];
    let operator =
        Operator::of([
            Release::new("tourism", "2026-10", "1-14").with(&keys, &["nights"], |_| 2_000.0)
        ]);
    let of = |measure| operator.one(&Request::new(measure).only(D::PresentIn, ["LU1"])).figure();
    let trips = of(&crate::measure::OVERNIGHT_VISITORS).unwrap();
    assert!(trips.value >= 2_000.0 && trips.high.is_none(), "{trips:?}");
    assert!(of(&crate::measure::NIGHTS).unwrap().high.is_some());
    assert_eq!(of(&crate::measure::NIGHTS_PER_VISITOR), None);
}
