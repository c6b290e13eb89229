//! Figures of different requests agree, even where the released cells are drawn at random and contradict each other.

use std::cell::RefCell;
use std::collections::BTreeSet;

use publication::View;
use publication::dimension::bands::{JOURNEYS, STAYERS};
use publication::dimension::{DAY_TYPES, Dimension as D};

use super::one_number::lists;
use super::operator::{DISTRICTS, Operator, Release, days};
use crate::measure::{
    self, AUDIENCE, DAILY_AUDIENCE, DAILY_VISITORS, Formula, LOCAL_AUDIENCE, PEOPLE, PRESENT,
    PRESENT_ON_ANY_DAY, RESIDENTS, SHARED_AUDIENCE, SHARED_PEOPLE, VISITORS, VISITS,
};
use crate::{
    Against, Comparison, Correction, Estimate, Estimator, Form, Measure, Request, When,
    measured_days,
};

const PLACES: (D, &[&str]) = (D::PresentIn, &DISTRICTS);
const HOMES: (D, &[&str]) = (D::District, &DISTRICTS);
const GENDERS: (D, &[&str]) = (D::Gender, &["F", "M"]);
const DOMAINS: &[&str] = &["bbc.co.uk", "sky.com", "tesco.com"];
const SITES: (D, &[&str]) = (D::Site, DOMAINS);
const HOURS: (D, &[&str]) = (D::Hour, &["3", "13", "18"]);
const KINDS_OF_DAY: (D, &[&str]) = (D::DayType, &DAY_TYPES);

/// Two months of every product that has a measure. No cell knows of another, so about half of all parts exceed their wholes.
fn contradictory(seed: u64) -> Operator {
    let rng = RefCell::new(fastrand::Rng::with_seed(seed));
    let draw = |_: &[String]| (200.0 + 20_000.0 * rng.borrow_mut().f64()).round();
    let month = |(period, loaded): (&str, &str)| {
        let of_view = |product, view| {
            let mut release = Release::new(product, period, loaded);
            release.manifest.inference.iter_mut().for_each(|inference| inference.view = view);
            release
        };
        let new = |product| of_view(product, View::Stay);
        let dates: Vec<String> =
            measured_days(&new("footfall").manifest).iter().map(ToString::to_string).collect();
        let dates: Vec<&str> = dates.iter().map(String::as_str).collect();
        let (sums, of_trips) = (["rows", "average_day"], ["rows", "kilometres", "average_day"]);
        let (origins, ends) = ((D::Origin, &DISTRICTS[..]), (D::Destination, &DISTRICTS[..]));
        let (nights, work) = ((D::NightHome, &DISTRICTS[..]), (D::Workplace, &DISTRICTS[..]));
        let abroad = (D::Mcc, &["208", "262"][..]);
        let (kinds, of_journeys) = ((D::Journey, &JOURNEYS[..]), ["rows", "nights"]);
        let lengths = (D::LENGTH_OF_STAY.unwrap(), &["1 night", "2-3 nights"][..]);
        let (regions, each_date) =
            ((D::Region, &["E12000006", "E12000007"][..]), (D::Day, &dates[..]));
        let authorities = &["E06000032", "E06000056"][..];
        let (left, reached) = ((D::OriginLad, authorities), (D::DestinationLad, authorities));
        vec![
            new("residents")
                .with(&[], &[], draw)
                .with(&[HOMES], &[], draw)
                .with(&[GENDERS], &[], draw)
                .with(&[HOMES, GENDERS], &[], draw),
            new("footfall")
                .with(&[PLACES], &sums, draw)
                .with(&[PLACES, (D::Day, &dates)], &["rows"], draw)
                .with(&[PLACES, KINDS_OF_DAY, HOURS], &sums[1..], draw),
            new("footfall_profiles").with(&[PLACES, GENDERS], &sums, draw),
            new("visitors").with(&[PLACES], &["rows"], draw).with(
                &[PLACES, (D::Segment, &STAYERS)],
                &["rows"],
                draw,
            ),
            new("profiles").with(&[PLACES, GENDERS], &[], draw),
            new("catchment").with(&[PLACES], &[], draw).with(&[HOMES, PLACES], &[], draw),
            of_view("cross_visit", View::Pair).with(&[PLACES, (D::AlsoIn, &DISTRICTS)], &[], draw),
            of_view("present_population", View::Present).with(
                &[PLACES, KINDS_OF_DAY, HOURS],
                &sums[1..],
                draw,
            ),
            of_view("presence", View::Presence).with(&[PLACES, HOURS], &sums[1..], draw),
            of_view("trips", View::Trip).with(&[origins], &of_trips, draw).with(
                &[origins, ends],
                &of_trips,
                draw,
            ),
            of_view("commuting", View::Routine).with(&[nights], &["rows"], draw).with(
                &[nights, work],
                &["rows"],
                draw,
            ),
            new("inbound").with(&[PLACES], &["nights"], draw).with(
                &[PLACES, abroad],
                &["nights"],
                draw,
            ),
            of_view("tourism", View::Journey)
                .with(&[PLACES, kinds], &of_journeys, draw)
                .with(&[PLACES, kinds, regions], &["rows"], draw)
                .with(&[PLACES, lengths], &["rows"], draw)
                .with(&[PLACES, each_date], &["rows"], draw),
            new("outbound").with(&[kinds], &of_journeys, draw).with(
                &[abroad, kinds],
                &of_journeys,
                draw,
            ),
            of_view("displacement", View::NightAway).with(&[HOMES, each_date], &[], draw).with(
                &[HOMES, PLACES, each_date],
                &[],
                draw,
            ),
            of_view("migration", View::Migration).with(&[left], &[], draw).with(
                &[left, reached],
                &[],
                draw,
            ),
            of_view("place_web", View::StaySite).with(&[PLACES, SITES], &[], draw),
            new("web_audience")
                .with(&[], &[], draw)
                .with(&[SITES], &[], draw)
                .with(&[GENDERS], &[], draw)
                .with(&[SITES, GENDERS], &[], draw),
            new("web_usage").with(&[SITES], &["rows", "minutes", "average_day"], draw),
            new("web_cross_visit").with(&[SITES, (D::ALSO_SITE.unwrap(), DOMAINS)], &[], draw),
        ]
    };
    Operator::of([("2026-09", "1-13"), ("2026-10", "1-14")].into_iter().flat_map(month)).modelled()
}

fn whole_value(estimate: &Estimate) -> Option<f64> {
    estimate.value().filter(|_| !estimate.lacks_parts && !estimate.is_lower_bound)
}

/// Asserts it of each figure of a list. `keys` has, for each breakdown of the wholes, its position among those of the parts.
fn assert_within(operator: &Operator, parts: &Request, wholes: &Request, keys: &[usize]) -> usize {
    let Some(of_wholes) = Estimator::new(operator).unwrap().estimate(wholes).unwrap() else {
        return 0;
    };
    let mut compared = 0;
    for part in operator.all(parts) {
        let labels: Vec<&str> = keys.iter().map(|key| part.labels[*key].as_str()).collect();
        if let Some((value, whole)) =
            part.value().zip(of_wholes.find(&labels).and_then(whole_value))
        {
            assert!(
                value <= whole * 1.000_001,
                "{} {:?}: {value} of {} {whole}",
                parts.measure.name,
                part.labels,
                wholes.measure.name
            );
            compared += 1;
        }
    }
    compared
}

fn by(measure: &'static Measure, keys: &[D]) -> Request {
    keys.iter().copied().fold(Request::new(measure), Request::by)
}

#[test]
fn no_part_exceeds_its_whole_in_any_measure_or_month_for_any_reader() {
    let (mut compared, mut measures) = (0, BTreeSet::new());
    for seed in 0..3 {
        let operator = Operator { sees_some_places_only: seed == 1, ..contradictory(seed) };
        let month = When::Month(["2026-10", "2026-09"][usize::from(seed == 2)].parse().unwrap());
        for list in lists(&operator) {
            if list.form != Form::Count
                || list.against.is_some()
                || !matches!(list.measure.formula, Formula::Counted(_))
            {
                continue;
            }
            measures.insert(list.measure.name);
            let list = list.during(month.clone());
            for (dropped, key) in list.by.iter().enumerate() {
                // An average is no whole of what it is taken over.
                if list.measure.is_of_average_day() && [D::Day, D::DayType].contains(key)
                    || *list.measure == PRESENT && *key == D::Hour
                {
                    continue;
                }
                let kept: Vec<usize> =
                    (0..list.by.len()).filter(|position| *position != dropped).collect();
                let whole = list.without(|other| other == *key);
                compared += assert_within(&operator, &list, &whole, &kept);
            }
        }
    }
    assert_eq!(
        measures.len(),
        measure::ALL.iter().filter(|measure| measure.quotient().is_none()).count(),
        "{measures:?}"
    );
    assert!(compared > 1_000, "{compared}");
}

#[test]
fn no_measure_exceeds_one_of_more_people_or_the_population() {
    let (operator, place, also_site) = (contradictory(3), D::PresentIn, D::ALSO_SITE.unwrap());
    let (people, audience) = (by(&PEOPLE, &[place]), by(&AUDIENCE, &[D::Site]));
    let instants = [place, D::DayType, D::Hour];
    let cases: [(Request, &Request, &[usize]); 12] = [
        (by(&VISITORS, &[place]), &people, &[0]),
        (by(&DAILY_VISITORS, &[place]), &by(&VISITORS, &[place]), &[0]),
        (by(&VISITS, &[place, D::Day]), &by(&VISITORS, &[place]), &[0]),
        (by(&SHARED_PEOPLE, &[place, D::AlsoIn]), &people, &[0]),
        (by(&SHARED_PEOPLE, &[place, D::AlsoIn]), &people, &[1]),
        (by(&LOCAL_AUDIENCE, &[place, D::Site]), &people, &[0]),
        (by(&PRESENT, &instants), &by(&PRESENT_ON_ANY_DAY, &instants), &[0, 1, 2]),
        (by(&DAILY_AUDIENCE, &[D::Site]), &audience, &[0]),
        (by(&SHARED_AUDIENCE, &[D::Site, also_site]), &audience, &[0]),
        (by(&SHARED_AUDIENCE, &[D::Site, also_site]), &audience, &[1]),
        (by(&PEOPLE, &[place, D::District]), &by(&RESIDENTS, &[D::District]), &[1]),
        (by(&VISITORS, &[place, D::District]), &by(&RESIDENTS, &[D::District]), &[1]),
    ];
    for (parts, wholes, keys) in cases {
        assert!(assert_within(&operator, &parts, wholes, keys) >= 3, "{}", parts.measure.name);
    }
}

#[test]
fn a_place_beside_itself_has_its_people_and_says_why() {
    let cross_visit = Release::new("cross_visit", "2026-10", "1-14").with(
        &[PLACES, (D::AlsoIn, &DISTRICTS)],
        &[],
        |_| 9_000.0,
    );
    let visitors = Release::new("visitors", "2026-10", "1-14").with(&[PLACES], &[], |_| 20_000.0);
    let operator = Operator::of([cross_visit, visitors]).modelled();
    let of_lu1 = |measure| Request::new(measure).only(D::PresentIn, ["LU1"]);
    let twice = operator.one(&of_lu1(&SHARED_PEOPLE).only(D::AlsoIn, ["LU1"]));
    assert_eq!(twice.figure(), operator.one(&of_lu1(&PEOPLE)).figure());
    assert_eq!(twice.corrections(), [Correction::UnseenPeople, Correction::PartAndWhole]);
}

#[test]
fn a_report_of_pairs_gives_no_second_estimate_of_a_places_people() {
    let pairs = [PLACES, (D::AlsoIn, &DISTRICTS)];
    let release = Release::new("cross_visit", "2026-10", "1-14").with(&pairs, &[], |_| 9_000.0);
    let operator = Operator::of([release]).modelled();
    let request = Request::new(&SHARED_PEOPLE).by(D::PresentIn).by(D::AlsoIn);
    let layouts = Estimator::new(&operator).unwrap().choose(&request, None).unwrap();
    // The report knows only its own release, while the operator also publishes the people of each district.
    let has_visitors = |product: &str, keys: &[D]| product == "visitors" && keys == [D::PresentIn];
    assert!(layouts[0].gives_way_to(&request, &has_visitors));
    assert!(!layouts[0].gives_way_to(&request, &|_, _| false));
}

#[test]
fn shares_add_up_and_indexes_average_100() {
    let mut checked = 0;
    for operator in [contradictory(4), contradictory(5)] {
        for (measure, subject, base) in [
            (&VISITORS, D::PresentIn, &RESIDENTS),
            (&PEOPLE, D::PresentIn, &RESIDENTS),
            (&AUDIENCE, D::Site, &AUDIENCE),
        ] {
            let values = |request: Request| -> Vec<Option<f64>> {
                operator.all(&request).iter().map(Estimate::value).collect()
            };
            let of_everybody = values(by(base, &[D::Gender]).in_form(Form::Share));
            let [shares, indexes] = [Form::Share, Form::Index]
                .map(|form| values(by(measure, &[subject, D::Gender]).in_form(form)));
            for (shares, indexes) in shares.chunks(2).zip(indexes.chunks(2)) {
                let ([Some(women), Some(men)], [Some(of_women), Some(of_men)]) = (shares, indexes)
                else {
                    continue;
                };
                let mean = (of_women * of_everybody[0].unwrap()
                    + of_men * of_everybody[1].unwrap())
                    / 100.0;
                assert!(
                    (women + men - 100.0).abs() < 0.01 && (mean - 100.0).abs() < 0.01,
                    "{}: {shares:?} {indexes:?}",
                    measure.name
                );
                checked += 1;
            }
        }
    }
    assert!(checked > 8, "{checked}");
}

#[test]
fn a_change_is_the_ratio_of_the_figures_shown_or_names_its_days() {
    let (operator, mut plain, mut named) = (contradictory(6), 0, 0);
    let week = by(&VISITS, &[D::PresentIn]).during(days("2026-10-08", 7)).against(Against::Before);
    for request in
        lists(&operator).into_iter().filter(|request| request.against.is_some()).chain([week])
    {
        let when = if request.when == When::Newest {
            When::Month("2026-09".parse().unwrap())
        } else {
            days("2026-10-01", 7)
        };
        let before = operator.all(&request.without(|_| false).during(when));
        for now in operator.all(&request).iter().filter(|_| !request.by.contains(&D::Day)) {
            let Some(change) = now.comparison.as_ref().and_then(Comparison::change) else {
                continue;
            };
            let earlier = before.iter().find(|earlier| earlier.labels == now.labels).unwrap();
            let shown = 100.0 * (now.value().unwrap() / earlier.value().unwrap() - 1.0);
            let is_plain = (change.percent.value - shown).abs() < 0.1;
            assert!(
                is_plain || change.days.is_some(),
                "{} {:?}: {shown} and {change:?}",
                request.measure.name,
                now.labels
            );
            (plain, named) = (plain + usize::from(is_plain), named + usize::from(!is_plain));
        }
    }
    assert!(plain > 100 && named > 20, "{plain} {named}");
}

#[test]
fn the_people_of_several_groups_lie_between_the_largest_and_their_sum() {
    let operator = contradictory(7);
    for (measure, key, labels) in [
        (&PEOPLE, D::Segment, &STAYERS[1..]),
        (&VISITORS, D::Gender, GENDERS.1),
        (&PEOPLE, D::District, &DISTRICTS[2..5]),
    ] {
        for place in DISTRICTS {
            let request =
                Request::new(measure).only(D::PresentIn, [place]).only(key, labels.iter().copied());
            let union = operator.one(&request);
            let Some(parts) = operator
                .all(&request.by(key))
                .iter()
                .map(Estimate::value)
                .collect::<Option<Vec<f64>>>()
            else {
                continue;
            };
            let (union, sum) = (union.value().unwrap(), parts.iter().sum::<f64>());
            assert!(
                parts.iter().all(|part| *part <= union + 1e-6) && union <= sum + 1e-6,
                "{place} {key:?}: {union} of {parts:?}"
            );
        }
    }
}
