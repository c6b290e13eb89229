//! One thing has one number, however it is asked for.

use std::collections::BTreeSet;

use publication::dimension::bands::{ACTIVITIES, PURPOSES};
use publication::dimension::{DAY_TYPES, Dimension as D};
use reference::AgeBand;

use super::operator::{DISTRICTS, Operator, Release, days};
use crate::measure::{self, DAILY_VISITORS, PEOPLE, VISITORS, VISITS};
use crate::{Against, Basis, Estimate, Estimator, Form, Request, When, measured_days};

/// Two months of six products, with cells of all sizes; about a tenth of them are hidden.
pub fn generated(seed: u64) -> Operator {
    let rng = std::cell::RefCell::new(fastrand::Rng::with_seed(seed));
    let draw = |most: f64| (most * rng.borrow_mut().f64().powi(2)).round();
    let (places, ages) = ((D::PresentIn, &DISTRICTS[..]), AgeBand::ALL.map(AgeBand::label));
    let sites = (D::Site, &["bbc.co.uk", "sky.com", "tesco.com"][..]);
    let month = |period| {
        let mut web = Release::new("web_audience", period, "1-14")
            .with(&[], &[], |_| 500_000.0)
            .with(&[(D::AgeBand, &ages)], &[], |_| 70_000.0)
            .with(&[sites], &[], |_| 150_000.0)
            .with(&[sites, (D::AgeBand, &ages)], &[], |_| draw(20_000.0));
        web.manifest.cells_withdrawn = seed % 2;
        let mut series = Release::of_instants("daily_presence", period, "1-14");
        series.weight_of = |row| Some(1.0 + row[0].strip_prefix("LU")?.parse::<f64>().ok()? / 2.0);
        let dates: Vec<String> =
            measured_days(&series.manifest).iter().map(ToString::to_string).collect();
        let dates: Vec<&str> = dates.iter().map(String::as_str).collect();
        let instants = [places, (D::Day, &dates[..]), (D::Daypart, &["00-06", "10-16"][..])];
        [
            Release::footfall(period, "1-14", |_, _| draw(20_000.0)),
            Release::new("visitors", period, "1-14").with(&[places], &["rows"], |_| 90_000.0).with(
                &[places, (D::Segment, &["resident", "worker", "visitor"])],
                &["rows"],
                |_| draw(20_000.0),
            ),
            Release::new("catchment", period, "1-14").with(&[places], &[], |_| 90_000.0).with(
                &[(D::District, &DISTRICTS), places],
                &[],
                |row| if row[0] == row[1] { 30_000.0 } else { draw(9_000.0) },
            ),
            web,
            Release::new("residents", period, "1-14").with(
                &[(D::District, &DISTRICTS)],
                &[],
                |_| 40_000.0,
            ),
            // Many a night is hidden, and many a day looks like a crowd.
            series.with(&instants, &[], |row| {
                draw(if row[2] == "00-06" { 1_500.0 } else { 6_000.0 })
            }),
        ]
    };
    Operator::of(["2026-09", "2026-10"].into_iter().flat_map(month))
}

/// Every request for whole lists that the tables of an operator answer, in every form.
pub fn lists(operator: &Operator) -> Vec<Request> {
    let (estimator, mut requests) = (Estimator::new(operator).unwrap(), Vec::new());
    for measure in measure::ALL {
        for layout in estimator.layouts(measure, &When::Newest, Basis::Adults).unwrap() {
            let mut keys = layout.keys().to_vec();
            keys.sort_by_key(|key| !measure.subjects.contains(key));
            let request = keys.into_iter().fold(Request::new(measure), Request::by);
            let forms = [Form::Count, Form::Share, Form::Index, Form::PerResident]
                .map(|form| request.clone().in_form(form));
            let all = forms.into_iter().chain([request.against(Against::Before)]);
            requests.extend(all.filter(|request| {
                estimator.estimate(request).is_ok_and(|answer| answer.is_some())
            }));
        }
    }
    requests
}

fn stated(estimate: &Estimate) -> String {
    format!(
        "{:?} {:?} {}",
        estimate.state,
        estimate.figure(),
        serde_json::to_string(&estimate.comparison).unwrap()
    )
}

#[test]
fn a_figure_is_the_same_alone_and_in_a_list() {
    let mut compared = 0;
    for (seed, operator) in [(0, generated(0)), (1, generated(1).modelled())] {
        let mut rng = fastrand::Rng::with_seed(seed);
        for list in lists(&operator) {
            let mut rows = operator.all(&list);
            rng.shuffle(&mut rows);
            for row in rows.iter().take(4) {
                let mut alone = Request { by: Vec::new(), ..list.clone() };
                for (key, label) in list.by.iter().zip(&row.labels) {
                    alone = match key {
                        D::Day if list.against.is_some() => alone.by(D::Day),
                        D::Day => alone.during(days(label, 1)),
                        _ => alone.only(*key, [label]),
                    };
                }
                alone.by.extend(list.by.last().filter(|_| list.form == Form::Share));
                let is_the_row =
                    |other: &Estimate| other.labels.iter().all(|label| row.labels.contains(label));
                let found = operator.all(&alone).into_iter().find(is_the_row).unwrap();
                assert_eq!(
                    stated(&found),
                    stated(row),
                    "seed {seed}: {:?} of {} {:?}",
                    row.labels,
                    list.measure.name,
                    list.form
                );
                compared += 1;
            }
        }
    }
    assert!(compared > 200, "{compared}");
}

/// The portal reads all products, but the route, the command and SQL only those that a request names.
#[test]
fn a_figure_is_the_same_from_the_products_that_its_request_names_as_from_all() {
    let (of_all, mut from_two_products) = (generated(6).modelled(), BTreeSet::new());
    for request in lists(&of_all) {
        let (mut of_named, named) = (generated(6).modelled(), request.products());
        of_named.releases.retain(|release| named.contains(&release.manifest.product.as_str()));
        let [all, named] = [&of_all, &of_named].map(|operator| {
            let answer = Estimator::new(operator).unwrap().answer(&request).unwrap();
            if answer.releases.iter().any(|other| other.product != answer.releases[0].product) {
                from_two_products.insert(request.measure.name);
            }
            answer.estimates.iter().map(stated).collect::<Vec<_>>()
        });
        assert!(all == named, "{} by {:?} as {:?}", request.measure.name, request.by, request.form);
    }
    assert!(from_two_products.contains("present") && from_two_products.contains("visits"));
}

#[test]
fn a_hidden_night_is_weighed_alike_whichever_places_are_asked_for() {
    let operator = generated(7);
    let list = Request::new(&measure::PRESENT).by(D::PresentIn).by(D::Day).by(D::Daypart);
    let of_all = operator.all(&list);
    for place in DISTRICTS {
        let alone = operator.all(&list.clone().only(D::PresentIn, [place]));
        let in_list = of_all.iter().filter(|row| row.labels[0] == place);
        assert!(alone.len() == 28 && alone.iter().map(stated).eq(in_list.map(stated)), "{place}");
    }
}

#[test]
fn workers_and_other_visitors_add_up_to_the_visitors_in_every_measure_that_has_them() {
    let (operator, mut whole) = (generated(2), 0);
    for place in DISTRICTS {
        let visitors = Request::new(&VISITORS).only(D::PresentIn, [place]);
        let total = operator.one(&visitors).value().unwrap();
        let parts = operator.all(&visitors.clone().by(D::Segment));
        if parts.iter().all(|part| part.value().is_some()) {
            assert!(
                (parts.iter().filter_map(Estimate::value).sum::<f64>() - total).abs() < 1e-6,
                "{place}"
            );
            whole += 1;
        }
        for key in [D::Segment, D::District] {
            let people = operator.all(&visitors.clone().of(&PEOPLE).by(key));
            for part in operator.all(&visitors.clone().by(key)) {
                assert_eq!(
                    stated(people.iter().find(|other| other.labels == part.labels).unwrap()),
                    stated(&part)
                );
            }
        }
    }
    assert!(whole > 2, "{whole}");
}

#[test]
fn all_measured_days_are_their_month_and_visits_are_its_daily_visitors_times_those_days() {
    let operator = generated(3);
    let month = Request::new(&VISITS).only(D::PresentIn, ["LU2"]);
    assert_eq!(
        stated(&operator.one(&month.clone().during(days("2026-10-01", 14)))),
        stated(&operator.one(&month))
    );
    let daily = operator.one(&month.clone().of(&DAILY_VISITORS)).value().unwrap();
    assert!((operator.one(&month).value().unwrap() - 14.0 * daily).abs() < 1e-6);
}

/// The labels are the product's own, among which `other` is a purpose and an activity.
#[test]
fn every_division_of_trips_gives_the_same_total_and_a_withheld_part_gives_way_to_a_whole_one() {
    let divisions = [
        (D::Purpose, &PURPOSES[..]),
        (D::OriginActivity, &ACTIVITIES[..]),
        (D::DayType, &DAY_TYPES[..]),
    ];
    let total = |release: Release| {
        let total = Operator::of([release])
            .one(&Request::new(&measure::TRIPS).only(D::Origin, ["LU1"]))
            .figure()
            .unwrap();
        format!("{} {}", total.value, total.high.is_some())
    };
    for (position, division @ (_, labels)) in divisions.into_iter().enumerate() {
        let (origins, other) = ((D::Origin, &DISTRICTS[..]), divisions[(position + 1) % 3]);
        // The other districts are hidden, so that this is not the table that hides least.
        let whole = || {
            Release::new("trips", "2026-10", "1-14").with(&[origins, division], &["rows"], |row| {
                f64::from(row[0] == "LU1") * 60_000.0 / support::float(labels.len())
            })
        };
        let mut both = whole()
            .with(&[origins, other], &["rows"], |row| f64::from(row[1] != other.1[0]) * 9_000.0);
        both.manifest.cells_withdrawn = 7;
        assert_eq!([total(whole()), total(both)], ["60000 true"; 2], "{labels:?}");
    }
}

#[test]
fn the_shares_of_homes_are_those_of_the_catchment() {
    let operator = generated(4);
    for place in DISTRICTS {
        let catchment = Estimator::new(&operator)
            .unwrap()
            .catchment(D::PresentIn, place, &When::Newest)
            .unwrap()
            .unwrap();
        let shares = operator.all(
            &Request::new(&VISITORS)
                .only(D::PresentIn, [place])
                .by(D::District)
                .in_form(Form::Share),
        );
        assert!(catchment.homes.len() > 1);
        for home in &catchment.homes {
            assert_eq!(
                stated(home),
                stated(shares.iter().find(|share| share.labels == home.labels).unwrap())
            );
        }
    }
}

#[test]
fn a_share_of_pairs_holds_its_truth_or_is_withheld_whichever_pairs_are_hidden() {
    let (mut rng, mut published) = (fastrand::Rng::with_seed(5), 0);
    for hidden_share in [0.0, 0.2, 0.5, 0.7] {
        // Every pair truly has 1,000 commuters.
        let mut release = Release::new("commuting", "2026-10", "1-14").with(
            &[(D::NightHome, &DISTRICTS), (D::Workplace, &DISTRICTS)],
            &["rows"],
            |_| f64::from(rng.f64() >= hidden_share) * 1_000.0,
        );
        release.manifest.cells_withdrawn = 1;
        let request = Request::new(&measure::COMMUTERS)
            .by(D::Workplace)
            .by(D::NightHome)
            .in_form(Form::Share);
        for share in Operator::of([release]).all(&request).iter().filter_map(Estimate::figure) {
            assert!((share.value - 100.0 / 7.0).abs() < 0.1, "{share:?}");
            published += 1;
        }
    }
    assert!(published >= 49);
}

#[test]
fn the_average_weekend_is_the_mean_of_its_dates() {
    let operator =
        Operator::of([Release::footfall("2026-10", "1-9", |_, day| 900.0 * f64::from(day.day()))]);
    let place = Request::new(&DAILY_VISITORS).only(D::PresentIn, ["LU1"]);
    let of_dates = stated(&operator.one(&place.clone().during(days("2026-10-03", 2))));
    assert_eq!(stated(&operator.all(&place.clone().by(D::DayType))[1]), of_dates);
    assert_eq!(stated(&operator.one(&place.only(D::DayType, ["weekend"]))), of_dates);
}

#[test]
fn visitors_from_beyond_the_geography_are_given_to_no_home_in_it() {
    let places = (D::PresentIn, &DISTRICTS[..]);
    for outsiders in [0.0, 1_500.0, 6_000.0] {
        let footfall =
            Release::new("footfall", "2026-10", "1-14")
                .with(&[places], &["rows"], |_| 6_000.0 + outsiders);
        let mut catchment = Release::new("catchment", "2026-10", "1-14")
            .with(&[places], &[], |_| 7_000.0)
            .with(&[(D::District, &DISTRICTS), places], &[], |_| 1_000.0);
        let lacks_some = serde_json::json!({ "rows": "present_in", "kept": 8, "outside": { "value": 0.2, "lo": 0.1, "hi": 0.3 } });
        catchment.manifest.quality.push(serde_json::from_value(lacks_some).unwrap());
        let request = Request::new(&VISITORS)
            .only(D::PresentIn, ["LU1"])
            .by(D::District)
            .in_form(Form::Share);
        let shares = Operator::of([footfall, catchment]).all(&request);
        let housed: f64 = shares.iter().filter_map(Estimate::value).sum();
        assert!((housed - 600_000.0 / (6_000.0 + outsiders)).abs() < 7.0, "{outsiders}: {housed}");
    }
}

#[test]
fn visits_are_no_sum_of_lengths_and_two_products_give_no_change() {
    let places = (D::PresentIn, &DISTRICTS[..]);
    let profiles = Release::new("footfall_profiles", "2026-10", "1-14")
        .with(&[places], &[], |_| 1_000.0)
        .with(&[places, (D::Dwell, &["1-2 h", "2-4 h"])], &["average_day"], |_| 1_000.0);
    let operator = Operator::of([Release::footfall("2026-09", "1-14", |_, _| 1_000.0), profiles]);
    let of_october = |measure| {
        Request::new(measure)
            .only(D::PresentIn, ["LU1"])
            .during(When::Month("2026-10".parse().unwrap()))
    };
    assert!(Estimator::new(&operator).unwrap().answer(&of_october(&measure::VISITS)).is_err());
    let visitors = operator.one(&of_october(&VISITORS).against(Against::Before));
    assert!(matches!(
        visitors.comparison,
        Some(crate::Comparison::Break(crate::Break::OtherMethod))
    ));
}

#[test]
fn the_share_of_the_only_published_part_keeps_the_noise_of_that_part() {
    let sites = (D::Site, &["argos.co.uk"][..]);
    let mut release = Release::new("web_audience", "2026-10", "1-14")
        .with(&[sites], &[], |_| 2_000.0)
        .with(&[sites, (D::AgeBand, &["18-24", "25-34"])], &[], |row| {
            if row[1] == "18-24" { 400.0 } else { 0.0 }
        });
    release.manifest.cells_withdrawn = 1;
    let request = Request::new(&measure::AUDIENCE).by(D::Site).by(D::AgeBand).in_form(Form::Share);
    let share = Operator::of([release]).all(&request).iter().find_map(Estimate::figure).unwrap();
    // 340 to 460 people of 2,000.
    assert!(
        (16.0..=17.1).contains(&share.low) && (22.9..24.0).contains(&share.high.unwrap()),
        "{share:?}"
    );
}

publication::with_additions! {
    #[test]
    fn a_shared_audience_is_a_share_of_each_of_its_sites() {
        let sites = ["a.example", "b.example"];
        let people = |pair: &[String]| match (pair[0] == pair[1], pair[0] == sites[0]) {
            (true, true) => 10_000.0,
            (true, false) => 4_000.0,
            (false, _) => 1_000.0,
        };
        let release = Release::new("web_cross_visit", "2026-10", "1-7");
        let operator = Operator::of([release.with(&[(D::Site, &sites), (D::AlsoSite, &sites)], &[], people)]);
        let shares = sites.map(|site| {
            let others = Request::new(&crate::measure::SHARED_AUDIENCE).only(D::Site, [site]).by(D::AlsoSite);
            operator.one(&others.in_form(crate::Form::Share)).value()
        });
        assert_eq!(shares, [Some(10.0), Some(25.0)]);
    }
}
