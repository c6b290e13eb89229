//! A rise is called; the calendar, a crowd next door, a new census and a new method are not.

use jiff::civil::Date;
use publication::dimension::Dimension as D;
use publication::{Weighted, WeightsRecord};

use super::operator::{DISTRICTS, Operator, Release, days, is_weekend};
use crate::measure::{DAILY_VISITORS, PRESENT, VISITORS, VISITS};
use crate::{Against, Break, Change, Comparison, Estimator, Request, finding};

fn habit(day: Date) -> f64 {
    if is_weekend(day) { 8_000.0 } else { 20_000.0 }
}

fn compared(operator: &Operator, request: Request, place: &str) -> Comparison {
    operator.one(&request.only(D::PresentIn, [place]).against(Against::Before)).comparison.unwrap()
}

fn change(operator: &Operator, request: Request, place: &str) -> Change {
    compared(operator, request, place).change().unwrap().clone()
}

#[test]
fn a_rise_of_a_fifth_is_called_in_one_place_and_in_all() {
    for rising in [&["LU2"][..], &DISTRICTS] {
        let risen = |place: &str, day: Date| {
            habit(day) * if day.day() > 11 && rising.contains(&place) { 1.2 } else { 1.0 }
        };
        let operator = Operator::of([Release::footfall("2026-10", "1-21", risen)]);
        let week = change(&operator, Request::new(&VISITS).during(days("2026-10-12", 7)), "LU2");
        assert!(week.is_clear() && (week.percent.value - 20.0).abs() < 0.1, "{week:?}");
    }
}

#[test]
fn a_week_has_no_change_against_one_that_lacks_most_days() {
    let against = |loaded: &str| {
        let operator = Operator::of([Release::footfall("2026-10", loaded, |_, day| habit(day))]);
        compared(&operator, Request::new(&VISITS).during(days("2026-10-12", 7)), "LU2")
    };
    assert!(matches!(against("11-18"), Comparison::Break(Break::OtherDays)));
    assert_eq!(against("8-18").change().unwrap().days, Some(4));
}

#[test]
fn unchanged_habits_are_no_change_whichever_days_two_months_have() {
    let mut rng = fastrand::Rng::with_seed(1);
    for _ in 0..10 {
        let [before, now] = ["2026-09", "2026-10"].map(|month| {
            let first = rng.u8(1..10);
            Release::footfall(month, &format!("{first}-{}", first + rng.u8(4..20)), |_, day| {
                habit(day)
            })
        });
        let snapshots = format!("{} against {}", now.manifest.snapshot, before.manifest.snapshot);
        let operator = Operator::of([before, now]);
        let daily = Request::new(&DAILY_VISITORS);
        for request in [Request::new(&VISITS), daily.clone().only(D::DayType, ["weekday"]), daily] {
            let month = change(&operator, request, "LU1");
            assert!(month.percent.value.abs() < 0.1 && !month.is_clear(), "{snapshots}: {month:?}");
        }
    }
}

#[test]
fn different_people_of_unlike_parts_of_months_are_not_compared() {
    let obstacle = |september, october| {
        let months = [("2026-09", september), ("2026-10", october)]
            .map(|(month, days)| Release::footfall(month, days, |_, _| 9_000.0));
        match compared(&Operator::of(months), Request::new(&VISITORS), "LU1") {
            Comparison::Break(obstacle) => Some(obstacle),
            Comparison::Change(_) => None,
        }
    };
    // Monday to Friday against Thursday to Monday; one week against two; whole weeks; whole months; a month that lacks a day.
    let found = [
        obstacle("14-18", "1-5"),
        obstacle("1-7", "1-14"),
        obstacle("1-7", "1-7"),
        obstacle("1-30", "1-31"),
        obstacle("1-29", "1-31"),
    ];
    assert_eq!(found, [Some(Break::OtherDays), Some(Break::OtherDays), None, None, None]);
}

#[test]
fn a_crowd_is_a_finding_in_its_own_district_and_not_next_door() {
    let with_match = |extra: &'static [(&str, f64)]| {
        let visitors = |place: &str, day: Date| {
            let crowd = extra.iter().find(|(code, _)| *code == place && day.day() == 14);
            habit(day) + crowd.map_or(0.0, |(_, people)| *people)
        };
        Operator::of([Release::footfall("2026-10", "1-21", visitors)])
    };
    let standout = |operator: &Operator, place: &str| {
        let week = Request::new(&VISITS).only(D::PresentIn, [place]).during(days("2026-10-12", 7));
        finding::standout(&operator.all(&week.by(D::Day).against(Against::Before)))
    };
    let next_door = with_match(&[("LU3", 60_000.0), ("LU2", 16_000.0)]);
    let busiest = |place: &str| {
        let week = Request::new(&VISITS).only(D::PresentIn, [place]).during(days("2026-10-12", 7));
        finding::busiest_day(&Estimator::new(&next_door).unwrap(), &week)
            .unwrap()
            .map(|day| day.labels.concat())
    };
    assert_eq!([busiest("LU3"), busiest("LU2")], [Some("2026-10-14".to_owned()), None]);
    assert_eq!([standout(&next_door, "LU3"), standout(&next_door, "LU2")], [Some(2), None]);
    assert_eq!(
        standout(&with_match(&[("LU2", 16_000.0)]), "LU2"),
        Some(2),
        "the same rise without a crowd next door"
    );
}

#[test]
fn a_crowd_next_door_is_taken_out_of_a_date_and_nothing_else_is() {
    let mut rng = fastrand::Rng::with_seed(2);
    for _ in 0..10 {
        // On the day of a match, everybody else goes out a little less.
        let (crowd, spill, level) =
            (30_000.0 + 40_000.0 * rng.f64(), 0.3 * rng.f64(), 1.0 - 0.15 * rng.f64());
        let visits = |spill: f64, crowd: f64, place: &str| {
            let counted = |place: &str, day: Date| match (place, day.day()) {
                ("LU3", 14) => level * habit(day) + crowd,
                ("LU2" | "LU4", 14) => level * habit(day) + spill,
                (_, 14) => level * habit(day),
                _ => habit(day),
            };
            let request =
                Request::new(&VISITS).only(D::PresentIn, [place]).during(days("2026-10-14", 1));
            Operator::of([Release::footfall("2026-10", "1-21", counted)])
                .one(&request)
                .figure()
                .unwrap()
        };
        for place in DISTRICTS {
            let (found, truth) = (visits(spill * crowd, crowd, place), visits(0.0, crowd, place));
            assert!((found.value / truth.value - 1.0).abs() < 0.05, "{place}: {found:?} {truth:?}");
        }
        let by_itself = visits(spill * crowd, 0.0, "LU2").value;
        assert!(
            by_itself - visits(0.0, 0.0, "LU2").value > 0.85 * spill * crowd,
            "a rise without a crowd next door stays"
        );
        assert!(visits(spill * crowd, crowd, "LU2").high > Some(by_itself), "two crowds can meet");
    }
}

#[test]
fn a_reader_who_sees_no_neighbour_is_told_of_a_weeks_rise_and_not_of_a_days() {
    let is_called = |risen: std::ops::RangeInclusive<i8>, period| {
        let visitors = |place: &str, day: Date| {
            f64::from(place == "LU2")
                * habit(day)
                * if risen.contains(&day.day()) { 1.25 } else { 1.0 }
        };
        let mut operator = Operator::of([Release::footfall("2026-10", "1-21", visitors)]);
        operator.sees_some_places_only = true;
        change(&operator, Request::new(&VISITS).during(period), "LU2").is_clear()
    };
    assert!(
        is_called(12..=18, days("2026-10-12", 7)) && !is_called(14..=14, days("2026-10-14", 1))
    );
}

#[test]
fn a_new_census_or_method_is_a_break_and_no_change() {
    fn weigh(release: &mut Release, census: &str) {
        release.manifest.files.insert(Weighted::PARQUET.to_owned(), String::new());
        release.manifest.weights = Some(WeightsRecord {
            residents_release: String::new(),
            population_hash: census.to_owned(),
            w_max: 100,
        });
    }
    let obstacle = |alter: fn(&mut Release)| {
        let mut months = ["2026-09", "2026-10"]
            .map(|month| Release::footfall(month, "1-14", |_, day| habit(day)));
        for release in &mut months {
            weigh(release, "2021");
        }
        alter(&mut months[0]);
        match compared(&Operator::of(months), Request::new(&VISITS), "LU1") {
            Comparison::Break(obstacle) => Some(obstacle),
            Comparison::Change(_) => None,
        }
    };
    assert_eq!(obstacle(|_| ()), None);
    assert_eq!(obstacle(|release| weigh(release, "2011")), Some(Break::OtherCensus));
    assert_eq!(obstacle(|release| release.manifest.files.clear()), Some(Break::OneWeighted));
    assert_eq!(
        obstacle(|release| release.manifest.method = std::num::NonZeroU32::MIN),
        Some(Break::OtherMethod)
    );
}

/// The same people are seen as often in both months, and only the measured share of unseen trips differs.
#[test]
fn another_calibration_is_no_change_but_quieter_phones_are_allowed_for() {
    let percent = |measure, spells, unseen| {
        let mut releases = Vec::new();
        for month in ["2026-09", "2026-10"] {
            releases.push(Release::footfall(month, "1-14", |_, day| habit(day)));
            releases.push(Release::new("visitors", month, "1-14").with(
                &[(D::PresentIn, &DISTRICTS)],
                &[],
                |_| 50_000.0,
            ));
        }
        for release in &mut releases[2..] {
            let calibration =
                release.manifest.inference.as_mut().unwrap().calibration.as_mut().unwrap();
            calibration.density = Some(publication::Density { spells, unseen });
        }
        change(&Operator::of(releases), Request::new(measure), "LU1").percent.value
    };
    for measure in [&VISITS, &VISITORS, &crate::measure::PEOPLE] {
        assert!(percent(measure, 6.0, 0.51).abs() < 0.1, "{}", measure.name);
    }
    assert!(percent(&crate::measure::PEOPLE, 4.0, 0.5) > 5.0, "as many were seen by fewer events");
    assert!(
        percent(&VISITORS, 4.0, 0.5).abs() < 0.1,
        "each phone's weight allows for that already"
    );
}

#[test]
fn a_withheld_day_is_no_fall() {
    let mut release =
        Release::footfall(
            "2026-10",
            "1-21",
            |_, day| {
                if day.day() == 18 { 0.0 } else { habit(day) }
            },
        );
    release.manifest.cells_withdrawn = 1;
    let request = Request::new(&VISITS).during(days("2026-10-12", 7));
    let week = change(&Operator::of([release]), request, "LU1");
    assert!(week.days == Some(6) && week.percent.value.abs() < 0.1, "{week:?}");
}

#[test]
fn a_crowd_counts_although_its_day_of_the_week_is_usually_too_small() {
    let visitors = |_: &str, day: Date| match day.weekday() {
        _ if day == jiff::civil::date(2026, 10, 14) => 3_050.0,
        jiff::civil::Weekday::Wednesday => 250.0,
        _ => 425.0,
    };
    let operator = Operator::of(
        ["2026-09", "2026-10"].map(|month| Release::footfall(month, "1-21", visitors)),
    );
    let week = Request::new(&VISITS).during(days("2026-10-12", 7));
    for (request, truth) in [(week, 100.0), (Request::new(&VISITS), 33.3)] {
        let percent = change(&operator, request, "LU1").percent;
        assert!((percent.value / truth - 1.0).abs() < 0.1, "{percent:?} for {truth}");
    }
}

#[test]
fn the_busiest_day_is_named_only_if_it_stands_out() {
    let contenders = |extra: f64| {
        let visitors = |_: &str, day: Date| 10_000.0 + if day.day() == 3 { extra } else { 0.0 };
        let operator = Operator::of([Release::footfall("2026-10", "1-7", visitors)]);
        finding::peak(&operator.all(&Request::new(&VISITS).only(D::PresentIn, ["LU1"]).by(D::Day)))
            .unwrap()
            .contenders
    };
    assert_eq!((contenders(300.0).len(), contenders(20_000.0)), (7, vec![2]));
}

#[test]
fn a_weekend_is_compared_with_working_days_by_its_average_day() {
    let operator = Operator::of([Release::footfall("2026-10", "1-21", |_, day| habit(day))]);
    let compared = |measure| {
        let weekend =
            Request::new(measure).only(D::PresentIn, ["LU1"]).during(days("2026-10-10", 2));
        operator.one(&weekend.against(Against::When(days("2026-10-05", 5)))).comparison.unwrap()
    };
    assert!((compared(&DAILY_VISITORS).change().unwrap().percent.value + 60.0).abs() < 0.1);
    assert!(matches!(compared(&VISITS), Comparison::Break(Break::OtherDays)));
}

#[test]
fn a_crowd_in_the_daily_series_has_its_silent_people_and_an_ordinary_day_has_none_added() {
    let dates = ["2026-10-12", "2026-10-13", "2026-10-14", "2026-10-15"];
    // Of 20,000, so many are seen at 18:00 and at 22:00: a short crowd, one at its very end, and a long one.
    for (early, late) in [(1_400.0, 5_600.0), (1_200.0, 3_400.0), (9_000.0, 10_000.0)] {
        let series = || {
            let keys: [(D, &[&str]); 3] =
                [(D::PresentIn, &DISTRICTS), (D::Day, &dates), (D::Daypart, &["16-20", "20-24"])];
            let mut series =
                Release::new("daily_presence", "2026-10", "12-15").with(&keys, &[], |row| {
                    25_000.0
                        + f64::from(row[0] == "LU3" && row[1] == dates[2])
                            * if row[2] == "16-20" { early } else { late }
                });
            series.manifest.inference.as_mut().unwrap().view = publication::View::Present;
            series
        };
        let present = |operator: &Operator, date: &str| {
            let request =
                Request::new(&PRESENT).only(D::PresentIn, ["LU3"]).only(D::Daypart, ["20-24"]);
            operator.one(&request.during(days(date, 1))).figure().unwrap()
        };
        let alone = present(&Operator::of([series()]), dates[2]);
        assert!(alone.low < 45_000.0 && alone.high > Some(45_000.0), "{alone:?}");
        let visitors = |place: &str, day: Date| {
            habit(day) + 17_000.0 * f64::from(place == "LU3" && day.day() == 14)
        };
        let both = Operator::of([series(), Release::footfall("2026-10", "12-15", visitors)]);
        let [usual, crowded] = [dates[1], dates[2]].map(|date| present(&both, date).value);
        assert!(
            (usual - 25_000.0).abs() < 1.0 && (crowded - 45_000.0).abs() < 2_000.0,
            "{usual}, {crowded}"
        );
    }
}

/// Phones differ in their rates as the studied ones do, and a fifth of them is off on two days of five.
#[test]
fn the_first_days_of_a_month_have_the_people_whose_phones_were_still_silent() {
    const PEOPLE: usize = 5_000;
    let mut random = fastrand::Rng::with_seed(1);
    for spells in [2.0, 5.0, 12.0] {
        let mut silent_days = || {
            let rate = spells * ((0..12).map(|_| random.f64()).sum::<f64>() - 6.5).exp();
            let on = if random.u8(..5) == 0 { 0.6 } else { 1.0 };
            (0..14).take_while(|_| random.f64() > -on * (-rate / on).exp_m1()).count()
        };
        let silences: Vec<usize> = (0..PEOPLE).map(|_| silent_days()).collect();
        let seen_after =
            |days| support::float(silences.iter().filter(|silent| **silent < days).count());
        let dates = ["2026-10-01", "2026-10-02", "2026-10-03", "2026-10-04", "2026-10-05"];
        let days_until = |date: &str| 1 + dates.iter().position(|other| *other == date).unwrap();
        let mut series = Release::new("daily_presence", "2026-10", "1-5").with(
            &[(D::PresentIn, &["LU1"]), (D::Day, &dates), (D::Daypart, &["00-06"])],
            &[],
            |row| seen_after(days_until(&row[1])),
        );
        let mut manifest = serde_json::to_value(&series.manifest).unwrap();
        manifest["inference"]["view"] = "present".into();
        manifest["inference"]["calibration"]["density"]["spells"] = spells.into();
        manifest["series"] =
            serde_json::json!({ "charge": "", "rho": "0", "delta": "0", "added": [], "lost": [] });
        series.manifest = serde_json::from_value(manifest).unwrap();
        for date in dates {
            let drawn = std::iter::once(date.parse().unwrap());
            publication::first_days::record(&mut series.manifest, drawn, days_until(date));
        }
        let request = Request::new(&crate::measure::PRESENT)
            .only(D::PresentIn, ["LU1"])
            .only(D::Daypart, ["00-06"]);
        let estimates = Operator::of([series]).all(&request.by(D::Day));
        assert_eq!(estimates.len(), dates.len());
        for estimate in estimates {
            let found = estimate.value().unwrap() / seen_after(14);
            assert!(
                (0.93..1.07).contains(&found),
                "{spells} spells, {:?}: {found}",
                estimate.labels
            );
        }
    }
}
