//! Totals of flows in both directions, and rates for each resident.

use publication::dimension::Dimension as D;

use super::operator::{DISTRICTS, Operator, Release};
use crate::measure::{RESIDENTS, TRIPS, VISITS};
use crate::{Form, Request};

#[test]
fn a_total_of_flows_is_whole_exactly_if_none_of_its_own_pairs_is_hidden() {
    let trips = |pair: &[String]| if pair == ["LU1", "LU7"] { 100.0 } else { 2_000.0 };
    let mut release = Release::new("trips", "2026-10", "1-7").with(
        &[(D::Origin, &DISTRICTS), (D::Destination, &DISTRICTS)],
        &["rows"],
        trips,
    );
    release.manifest.coverage = vec!["LU".to_owned()];
    let operator = Operator::of([release]);
    for (end, lacking) in [(D::Origin, "LU1"), (D::Destination, "LU7")] {
        for total in operator.all(&Request::new(&TRIPS).by(end)) {
            assert_eq!(total.lacks_parts, total.labels == [lacking], "{end:?} {:?}", total.labels);
        }
        let territories = [["LU2", "LU3"], ["LU2", lacking]];
        assert_eq!(
            territories
                .map(|codes| operator.one(&Request::new(&TRIPS).only(end, codes)).lacks_parts),
            [false, true]
        );
    }
}

#[test]
fn a_territory_is_divided_by_the_residents_of_all_its_parts() {
    let residents = |home: &[String]| if home == ["LU1"] { 10_000.0 } else { 30_000.0 };
    let operator = Operator::of([
        Release::footfall("2026-10", "1-7", |_, _| 4_000.0),
        Release::new("residents", "2026-09", "1-7").with(
            &[(D::District, &DISTRICTS)],
            &[],
            residents,
        ),
    ]);
    for codes in [&["LU1"][..], &["LU2"], &["LU1", "LU2"]] {
        let visits = Request::new(&VISITS).only(D::PresentIn, codes.iter().copied());
        let of_residents = Request::new(&RESIDENTS).only(D::District, codes.iter().copied());
        let [rate, visits, residents] =
            [visits.clone().in_form(Form::PerResident), visits, of_residents]
                .map(|request| operator.one(&request).value().unwrap());
        assert!((rate - 100.0 * visits / residents).abs() < 1e-6, "{codes:?}: {rate}");
    }
}
