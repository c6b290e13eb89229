//! Requests from texts, and what a wrong one is told.

use publication::dimension::Dimension as D;
use reference::Geography;

use super::operator::{Operator, Release, days};
use crate::{Against, Estimator, Filter, Request};

fn parse(query: &str) -> error::Result<Request> {
    let fields = query.split('&').filter_map(|field| field.split_once('='));
    let fields: Vec<_> = fields.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    Request::from_fields(&fields, Geography::built_in())
}

#[test]
fn a_place_gets_the_key_that_its_measure_has_for_its_level() {
    for (query, key) in [
        ("measure=visits&place=LU1", D::PresentIn),
        ("measure=visits&place=E06000032", D::PresentLad),
        ("measure=visits&place=the mall", D::Zone),
        ("measure=residents&place=LU", D::Area),
        ("measure=trips&to=LU1", D::Destination),
        ("measure=trips&to=others anywhere&place=E06000032", D::DestinationLad),
        ("measure=commuters&place=E06000032", D::NightHomeLad),
    ] {
        assert_eq!(parse(query).unwrap().filters[0].key, key, "{query}");
    }
    let week =
        parse("measure=visits&place=LU1, LU2&period=2026-W41&by=place,day&against=LU3").unwrap();
    assert_eq!((week.when, week.by), (days("2026-10-05", 7), vec![D::PresentIn, D::Day]));
    assert_eq!(week.against, Some(Against::Subject(Filter::new(D::PresentIn, ["LU3"]))));
}

#[test]
fn a_wrong_request_is_told_its_fault() {
    for (query, told) in [
        ("place=LU1", "no measure is named"),
        ("measure=footfall", "`footfall` is no measure"),
        ("measure=visitors&place=LU1,LU2", "cannot be added over `present_in`"),
        ("measure=visitors&period=2026-W41", "cannot be added over days"),
        ("measure=residents&place=Atlantis", "is not measured for Atlantis"),
        ("measure=visits&period=2026-10-09..2026-10-01", "is no span of days"),
        ("measure=visits&period=0001-01-01..9999-12-31", "is no span of days"),
        ("measure=visits&period=October", "is no period"),
        ("measure=visits&by=day&form=share", "a last breakdown that divides it"),
        ("measure=trips&by=purpose&form=index", "has no index"),
        ("measure=visits&colour=red", "`colour` is no key"),
        ("measure=visits&measure=trips", "more than once"),
    ] {
        let error = parse(query).unwrap_err();
        assert!(error.what().contains(told), "{query}: {error}");
    }
}

#[test]
fn a_request_without_a_table_is_told_the_cause() {
    let operator = Operator::of([Release::footfall("2026-10", "1-14", |_, _| 5_000.0)]);
    for (query, cause) in [
        ("measure=visits&place=Luton", "`Luton` is no code of a place"),
        ("measure=visits&place=LU1&period=2026-08", "such as 2026-10"),
        ("measure=visits&place=LU1&by=dwell", "is not published in this form"),
        ("measure=visitor_hours&place=LU1", "`footfall` is released without the table"),
        ("measure=trips&place=LU1", "it comes with the product `trips`"),
    ] {
        let answer = Estimator::new(&operator).unwrap().answer(&parse(query).unwrap());
        let error = answer.err().unwrap().to_string();
        assert!(error.contains(cause), "{query}: {error}");
    }
}
