//! Stays, trips and routines from raw events to answers, for groups of people whose days are known.

use std::collections::BTreeMap;

use arrow::util::display::array_value_to_string;
use planning::product;

use super::world::{Operator, generous, number_of};
use crate::loading::{CELLS, CUSTOMERS, EVENTS, World, cell, event};

/// Sectors in the middle of large districts, so that the tile of a mast there lies in one.
pub const HOME: &str = "SG19 2";
pub const WORK: &str = "MK44 2";
pub const SHOP: &str = "PE28 4";

/// 400 commute, 300 go shopping at noon, and 49 do so in the evening. Times are UTC, an hour behind the clock.
const GROUPS: [(usize, [(&str, &str); 4]); 3] = [
    (400, [("00:10", HOME), ("06:00", HOME), ("07:00", WORK), ("09:00", WORK)]),
    (300, [("00:10", HOME), ("09:00", HOME), ("10:30", SHOP), ("11:10", SHOP)]),
    (49, [("16:00", HOME), ("17:30", HOME), ("19:30", SHOP), ("20:00", SHOP)]),
];

/// The groups on Monday and Tuesday, with noise of a few people.
pub fn operator() -> Operator {
    let world = World::new();
    let (mut customers, mut events) = (Vec::new(), Vec::new());
    for (group, (people, day)) in GROUPS.into_iter().enumerate() {
        for id in (0..people).map(|it| format!("group-{group}-{it:06}")) {
            customers.push(format!(
                "{id},{id}-account,F,1980,{HOME}AA,consumer,2020-01-01,,true,false,true,phone"
            ));
            // Shoppers shop on Monday only: on Tuesday they stay at home.
            for (date, seen) in [(5, 4), (6, if group == 0 { 4 } else { 2 })] {
                let at =
                    |it: &(&str, &str)| event(&id, &format!("2026-10-0{date}T{}:00Z", it.0), it.1);
                events.extend(day[..seen].iter().map(at));
            }
        }
    }
    world.write("customers.csv", CUSTOMERS, &customers);
    world.write("cells.csv", CELLS, &[HOME, WORK, SHOP].map(|it| cell(it, number_of(it), "", "")));
    world.write("events/1.csv", EVENTS, &events);
    world.ingest_as("2026-10", Some("2026-10-05..2026-10-06")).unwrap();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    generous(&world.instance.policy_dir().join("policy.toml"));
    let mut operator = Operator::copy(&world.instance);
    operator.policy.questions.rho = "0.04".parse().unwrap();
    operator
}

/// Checks the groups of an answer, and that its number is within `slack` of what is expected.
///
/// The noise has no seed, so each question has a reserve of its own, and a high price.
pub fn check(operator: &Operator, sql: &str, expected: &[(&str, f64)], slack: f64) {
    let mut operator = Operator::copy(&operator.instance);
    operator.policy.questions.rho = "0.2".parse().unwrap();
    let answer = operator.in_session(|it| it.answer(&it.decide(sql).unwrap()).unwrap());
    let mut found = BTreeMap::new();
    for (batch, row) in
        answer.rows.iter().flat_map(|it| (0..it.num_rows()).map(move |row| (it, row)))
    {
        let mut values: Vec<String> =
            batch.columns().iter().map(|it| array_value_to_string(it, row).unwrap()).collect();
        // The last two columns are the ends of the interval.
        values.truncate(values.len() - 2);
        let number: f64 = values.pop().unwrap().parse().unwrap();
        found.insert(values.join("|"), number);
    }
    let is_near = |it: &(&str, f64)| found.get(it.0).is_some_and(|own| (own - it.1).abs() <= slack);
    assert!(found.len() == expected.len() && expected.iter().all(is_near), "{sql}: {found:?}");
}

#[test]
fn answers_are_the_known_groups_and_never_the_forty_nine() {
    let operator = operator();
    let people = |columns: &str, from: &str, expected: &[(&str, f64)]| {
        let sql = format!(
            "SELECT {columns}, COUNT(DISTINCT subscriber_id) FROM {from} GROUP BY {columns}"
        );
        check(&operator, &sql, expected, 60.0);
    };
    people(
        "area, segment",
        "stay WHERE area IN ('MK44', 'PE28') AND day = DATE '2026-10-05' AND daypart IN ('06-10', '20-24')",
        &[("MK44|worker", 400.0)],
    );
    people(
        "to_area, daypart",
        "trip WHERE from_area = 'SG19' AND to_area IN ('MK44', 'PE28')",
        &[("MK44|06-10", 400.0), ("PE28|10-16", 300.0)],
    );
    people(
        "purpose",
        "trip WHERE to_area = 'MK44' AND distance_band = '10-50 km'",
        &[("home_work", 400.0)],
    );
    people("home_area", "routine WHERE work_area = 'MK44'", &[("SG19", 400.0)]);
    people(
        "s.district",
        "stay t JOIN subscriber s USING (subscriber_id) WHERE t.area = 'PE28' AND daypart = '10-16'",
        &[("SG19", 300.0)],
    );
    check(
        &operator,
        "SELECT SUM(observed) FROM trip WHERE to_area = 'MK44'",
        &[("", 800.0)],
        150.0,
    );
    // 749 people and two days, less about 2,300 trips of 40 minutes.
    check(&operator, "SELECT SUM(minutes) FROM stay", &[("", 2_065_000.0)], 80_000.0);
}

#[test]
fn an_answer_about_named_days_is_not_extended_since_later_days_change_its_groups() {
    let operator = operator();
    let is_extended = |condition: &str| {
        let sql = |what: &str| format!("SELECT {what} FROM stay WHERE {condition}");
        operator.in_session(|it| {
            it.answer(&it.decide(&sql("COUNT(DISTINCT subscriber_id)")).unwrap()).unwrap();
        });
        let cost =
            operator.in_session(|it| it.cost(&it.decide(&sql("COUNT(*)")).unwrap()).unwrap());
        cost.due != cost.whole
    };
    assert!(is_extended("segment = 'worker'"));
    assert!(!is_extended("segment = 'worker' AND day = DATE '2026-10-05'"));
}

#[test]
fn what_would_reveal_a_hidden_group_or_join_two_views_is_refused() {
    let operator = Operator::fresh();
    let refused = |sql: &str| operator.decide(sql).unwrap_err().to_string();
    assert!(
        refused("SELECT radius, COUNT(*) FROM routine GROUP BY ROLLUP (radius)")
            .contains("hidden group")
    );
    let total = "SELECT COUNT(*) FROM stay WHERE area = 'MK44' GROUP BY ROLLUP (segment)";
    assert!(refused(total).contains("hidden group"));
    assert!(
        refused("SELECT COUNT(*) FROM trip JOIN stay USING (subscriber_id)")
            .contains("`trip` and `stay`")
    );
    assert!(refused("SELECT COUNT(*) FROM stay WHERE segment = 'passer'").contains("visitor"));
}
