//! People whose days are known and whose phones are mostly silent: what is inferred, weighted and calibrated of them.

use std::sync::LazyLock;

use arrow::array::{AsArray, Int64Array};
use planning::product;
use publication::{Inference, Manifest};

use super::stays::{HOME, SHOP, WORK};
use super::world::{Operator, generous, number_of};
use crate::loading::{CELLS, CUSTOMERS, EVENTS, World, cell, event};

const PEOPLE: i64 = 1_500;
const DAYS: i64 = 5;

/// From Monday to Friday, every other person works, and everybody makes an errand on three days in five. A phone has 4 to
/// 24 events a day, nearly all of them by day. Returns the operator and the true number of trips.
pub static SILENT: LazyLock<(Operator, i64)> = LazyLock::new(|| {
    let (world, mut rng) = (World::new(), fastrand::Rng::with_seed(63));
    let (mut customers, mut events, mut trips) = (Vec::new(), Vec::new(), 0);
    for person in 0..PEOPLE {
        let (id, rate) = (format!("silent-{person:06}"), rng.u32(4..=24));
        customers.push(format!(
            "{id},{id}-account,F,1980,{HOME}AA,consumer,2020-01-01,,true,false,true,phone"
        ));
        for date in 5..5 + DAYS {
            // Minutes of UTC, an hour behind the clock.
            let (start, errand) = (rng.u32(360..480), rng.u32(600..1_080));
            let work = if person % 2 == 0 { start..start + 510 } else { 0..0 };
            let errand = errand.max(work.end + 90);
            let errand = errand..errand + if rng.u8(..5) < 3 { rng.u32(60..210) } else { 0 };
            trips += 2 * (i64::from(!work.is_empty()) + i64::from(!errand.is_empty()));
            for _ in 0..rng.u32(rate / 2..=rate * 3 / 2) {
                let minute =
                    if rng.u8(..10) == 0 { rng.u32(0..1_380) } else { rng.u32(300..1_320) };
                let places = [(&work, WORK), (&errand, SHOP)];
                let at =
                    places.into_iter().find(|it| it.0.contains(&minute)).map_or(HOME, |it| it.1);
                let time = format!("2026-10-{date:02}T{:02}:{:02}:00Z", minute / 60, minute % 60);
                events.push(event(&id, &time, at));
            }
        }
    }
    world.write("customers.csv", CUSTOMERS, &customers);
    world.write("cells.csv", CELLS, &[HOME, WORK, SHOP].map(|it| cell(it, number_of(it), "", "")));
    world.write("events/1.csv", EVENTS, &events);
    world.ingest_as("2026-10", Some("2026-10-05..2026-10-09")).unwrap();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    generous(&world.instance.policy_dir().join("policy.toml"));
    (Operator::copy(&world.instance), trips)
});

/// A copy whose questions have this price.
fn operator(rho: &str) -> Operator {
    let mut operator = Operator::copy(&SILENT.0.instance);
    operator.policy.questions.rho = rho.parse().unwrap();
    operator
}

/// The first number of an answer with its bounds, and the manifest of the answer.
fn ask(operator: &Operator, sql: &str, in_ranges: bool) -> ([Option<i64>; 3], Manifest) {
    operator.in_session(|session| {
        session.ranges = in_ranges;
        let decision = session.decide(sql).unwrap();
        let rows = session.answer(&decision).unwrap().rows.remove(0);
        let number = |at: usize| -> Option<i64> {
            let column: &Int64Array = rows.column(at).as_primitive();
            column.iter().next()?
        };
        let stored = operator.run().answered(decision.plans().next().unwrap()).unwrap().unwrap();
        ([0, 1, 2].map(number), stored.manifest)
    })
}

#[test]
fn trips_and_commuters_are_those_of_people_and_not_of_sightings() {
    let percent =
        |sql: &str, truth: i64| 100 * ask(&operator("0.1"), sql, false).0[0].unwrap() / truth;
    let found = [
        percent("SELECT COUNT(*) FROM trip", SILENT.1),
        percent("SELECT SUM(observed) FROM trip", SILENT.1),
        percent("SELECT COUNT(*) FROM routine WHERE work_area = 'MK44'", PEOPLE / 2),
        percent("SELECT SUM(minutes) FROM stay", PEOPLE * DAYS * 1_440),
    ];
    assert!(matches!(found, [88..=112, 60..=85, 90..=105, 88..=105]), "{found:?}");
}

#[test]
fn the_first_sum_of_a_month_pays_for_the_calibration_and_later_figures_take_it() {
    let operator = operator("0.04");
    let inference = |sql: &str| -> Inference { ask(&operator, sql, false).1.inference.unwrap() };
    let people = "SELECT COUNT(DISTINCT subscriber_id) FROM";
    assert_eq!(inference(&format!("{people} stay")).calibration, None);
    let of_some = inference(
        "SELECT COUNT(*) FROM stay JOIN subscriber USING (subscriber_id) WHERE gender <> 'M'",
    );
    assert_eq!((of_some.calibration, of_some.paid_for_calibration), (None, false));
    let (_, first) = ask(&operator, "SELECT COUNT(*) FROM trip", false);
    let own = first.inference.clone().unwrap();
    assert_eq!(
        (first.method.get(), first.rho.as_str(), own.paid_for_calibration),
        (5, "0.08", true)
    );
    assert_eq!(own.calibration.as_ref().unwrap().rho, "0.004");
    let sum = &first.marginals[0].sums[0];
    // Half of the remaining nine tenths pays for the sum itself.
    let sigma = f64::from(u32::try_from(sum.clipped_at.unwrap()).unwrap()) / 0.036_f64.sqrt();
    assert!((sum.sigma / sigma - 1.0).abs() < 0.001, "{sum:?}");
    let later = inference(&format!("{people} trip WHERE hour < 12"));
    assert_eq!((later.calibration, later.paid_for_calibration), (own.calibration, false));
}

#[test]
fn a_calibration_reads_only_the_people_who_pay_and_is_not_published_without_a_quorum() {
    let elsewhere =
        "SELECT COUNT(*) FROM trip JOIN subscriber s USING (subscriber_id) WHERE s.area = 'MK'";
    let operator = operator("0.1");
    operator.in_session(|session| {
        let decision = session.decide(elsewhere).unwrap();
        let plan = decision.plans().next().unwrap();
        let whole = vault::Vault::open(&operator.instance).unwrap().snapshot(plan.period).unwrap();
        let fewer = vault::Snapshot { excluded: (0..100).collect(), ..whole.clone() };
        let [one, other] = [&whole, &fewer].map(|it| super::replay::exact_draws(plan, it));
        assert!(
            plan.strata(&whole).is_some() && one == other,
            "people of SG change a draw that MK pays for"
        );
        session.answer(&decision).unwrap();
        let stored = operator.run().answered(plan).unwrap().unwrap();
        assert_eq!(stored.manifest.inference.unwrap().calibration, None);
    });
}

#[test]
fn a_range_lies_around_its_interval_and_holds_the_truth() {
    let operator = operator("0.1");
    let [([value, lo, hi], _), ([same, least, most], manifest)] =
        [false, true].map(|it| ask(&operator, "SELECT COUNT(*) FROM trip", it));
    assert!(value == same && least < lo && hi < most && (least..=most).contains(&Some(SILENT.1)));
    assert!(manifest.quality_line().unwrap().contains("half-hours a day"));
    let bound = ask(&operator, "SELECT SUM(observed) FROM stay", true).0;
    assert!(matches!(bound, [Some(_), Some(_), None]), "{bound:?}");
}

#[test]
fn nobody_arrives_because_a_day_begins() {
    let people = |condition: &str| {
        let sql = format!(
            "SELECT COUNT(DISTINCT subscriber_id) FROM stay WHERE day = '2026-10-05' AND {condition}"
        );
        ask(&operator("0.1"), &sql, false).0[0]
    };
    let [with_midnight, without] =
        ["hour <= 9", "hour BETWEEN 1 AND 9"].map(|it| people(it).unwrap());
    assert!(with_midnight.abs_diff(without) < 30, "{with_midnight}, {without}");
    let at_home = people("(hour = 0 OR segment = 'resident')").unwrap();
    assert!(at_home.abs_diff(PEOPLE) < 25, "{at_home}");
}
