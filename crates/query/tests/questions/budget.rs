//! Who pays for a question: only the people it is about, and only for what was not measured before.

use std::fs;

use error::Result;
use ingest::{IngestOptions, ingest_on_terms};
use privacy::Budget;
use publication::Publication;
use publication::View;
use query::Paid;
use vault::Vault;
use vault::clock::SystemClock;

use super::wire::rows;
use super::within::in_session;
use super::world::Operator;
use crate::loading::CUSTOMERS;

/// The rows of an answer as numbers, and what was paid.
fn ask(operator: &Operator, within: &str, sql: &str) -> Result<(Vec<Vec<i64>>, Paid)> {
    in_session(operator, within, |session| {
        let mut answer = session.answer(&session.decide(sql)?)?;
        let numbers = |row: Vec<String>| {
            row.iter()
                .filter_map(|it| it.parse::<f64>().ok())
                .map(|it| format!("{it:.0}").parse().unwrap())
                .collect()
        };
        Ok((answer.rows.iter().flat_map(rows).map(numbers).collect(), answer.paid.remove(0)))
    })
}

fn people(condition: &str) -> String {
    format!(
        "SELECT COUNT(DISTINCT subscriber_id) FROM visit JOIN subscriber USING (subscriber_id) WHERE {condition}"
    )
}

/// Who paid the newest charge.
fn payers(operator: &Operator) -> String {
    operator.run().history().unwrap().charges().pop().unwrap().charge.paid_by()
}

#[test]
fn a_condition_on_the_home_confines_the_charge_and_no_other_condition_does() {
    let operator = Operator::fresh();
    for (sql, expected) in [
        (people("area = 'AB'"), "residents of AB"),
        (people("sector = 'M1 1' AND gender = 'F'"), "residents of M"),
        (people("district IN ('AB10', 'M1')"), "residents of AB, M"),
        (people("area IS NULL"), "residents of (unknown)"),
        (people("gender = 'F' AND site = 'gov.uk'"), "everybody"),
        (
            "SELECT COUNT(DISTINCT subscriber_id) FROM presence WHERE area = 'AB10'".to_owned(),
            "everybody",
        ),
    ] {
        ask(&operator, "", &sql).unwrap();
        assert_eq!(payers(&operator), expected, "{sql}");
    }
}

#[test]
fn an_area_spends_its_own_reserve_and_leaves_that_of_the_others() {
    let operator = Operator::fresh().with_reserve("0.001");
    let about = |area: &str, hour: u8| {
        ask(&operator, "", &people(&format!("area = '{area}' AND hour >= {hour}")))
    };
    for area in ["AB", "M"] {
        let (found, paid) = about(area, 1).unwrap();
        let truth = if area == "AB" { 6_000 } else { 2_000 };
        assert!((found[0][0] - truth).abs() < 200, "{found:?}");
        assert!(
            paid.notes.concat().contains("their budget of 2026-10 allows 1 more question"),
            "{paid:?}"
        );
        about(area, 2).unwrap();
        assert_eq!(about(area, 3).unwrap_err().code(), "L06");
    }
    let refused = ask(&operator, "", &people("hour >= 3")).unwrap_err().to_string();
    assert!(refused.contains("residents of other areas may have more left"), "{refused}");
    assert_eq!(operator.run().history().unwrap().spent("2026-10").rho.to_string(), "0.001");
    let left = in_session(&operator, "", |session| {
        let answer = session.answer(&session.decide("SELECT dp_budget()").unwrap()).unwrap();
        answer.rows.iter().flat_map(rows).flatten().collect::<String>()
    });
    let (everybody, elsewhere) = left.split_once(';').unwrap();
    assert!(!everybody.contains("± 500") && elsewhere.contains("130 of ± 500"), "{left}");
}

#[test]
fn one_statement_about_two_areas_fits_a_reserve_for_one_question() {
    let operator = Operator::fresh().with_reserve("0.0005");
    let both = format!("{} UNION ALL {}", people("area = 'AB'"), people("area = 'M'"));
    assert_eq!(ask(&operator, "", &both).unwrap().0.len(), 2);
}

#[test]
fn a_place_is_answered_from_the_table_of_its_area_or_of_the_country() {
    let operator = Operator::fresh();
    let of =
        |district: &str| format!("SELECT COUNT(*) FROM subscriber WHERE district = '{district}'");
    let is_free = |sql: &str| ask(&operator, "", sql).unwrap().1.charged == Budget::ZERO;
    assert!(!is_free(&of("AB10")) && is_free(&of("AB11")));
    assert!(!is_free("SELECT district, COUNT(*) FROM subscriber GROUP BY district"));
    let (found, paid) = ask(&operator, "", &of("M1")).unwrap();
    assert!(paid.charged == Budget::ZERO && (found[0][0] - 2_000).abs() < 200, "{found:?}");
}

#[test]
fn a_count_from_a_wider_table_keeps_its_value_beside_a_sum() {
    for (wider, paid_by) in
        [("", "everybody"), ("WHERE district IN ('AB10', 'M1')", "residents of AB, M")]
    {
        let operator = Operator::fresh();
        let table = people("true").replace("WHERE true", &format!("{wider} GROUP BY district"));
        ask(&operator, "", &table).unwrap();
        let (count, paid) = ask(&operator, "", &people("district = 'M1'")).unwrap();
        assert_eq!(paid.charged, Budget::ZERO, "{wider}");
        let with_sum = people("district = 'M1'").replace(" FROM", ", SUM(minutes) FROM");
        let (both, paid) = ask(&operator, "", &with_sum).unwrap();
        assert_eq!((both[0][0], paid.charged.rho.to_string()), (count[0][0], "0.0005".to_owned()));
        assert_eq!(payers(&operator), paid_by);
        let (again, paid) = ask(&operator, "", &with_sum).unwrap();
        assert_eq!((again, paid.charged), (both, Budget::ZERO));
    }
}

#[test]
fn a_statement_fits_if_it_fits_every_area() {
    let operator = Operator::fresh().with_reserve("0.001");
    ask(&operator, "", &people("area = 'M'")).unwrap();
    let both = |area: &str| {
        format!(
            "{} UNION ALL {}",
            people("hour >= 1"),
            people(&format!("area = '{area}' AND hour >= 2"))
        )
    };
    assert_eq!(ask(&operator, "", &both("M")).unwrap_err().code(), "L06");
    ask(&operator, "", &both("AB")).unwrap();
}

/// The people whom a count of an area's residents would find, before noise.
fn exact_residents(operator: &Operator, condition: &str) -> i128 {
    let sql = format!("SELECT COUNT(*) FROM subscriber WHERE {condition}");
    let plan = in_session(operator, "", |session| {
        session.decide(&sql).unwrap().plans().next().unwrap().clone()
    });
    let snapshot = Vault::open(&operator.instance).unwrap().snapshot(plan.period).unwrap();
    super::replay::exact_draws(&plan, &snapshot).iter().sum()
}

#[test]
fn areas_share_their_cost_through_nightly_lists_and_no_mover_pays_in_two() {
    let operator = Operator::fresh().with_reserve("0.0005");
    let residents = || {
        ["area = 'AB'", "area = 'M'", "true"].map(|condition| exact_residents(&operator, condition))
    };
    let [north, south, all] = residents();
    // Before any area has paid, a move is simply a move.
    load_homes(&operator, 1..3, "M1 1AA", "account", None).unwrap();
    assert_eq!(residents(), [north - 2, south + 2, all]);
    ask(&operator, "", &people("area = 'AB'")).unwrap();
    load_homes(&operator, 3..6, "M1 1AA", "account", None).unwrap();
    // The marks outlast a move within the area, and a number that gets another account.
    load_homes(&operator, 1..6, "M1 2AA", "account", None).unwrap();
    load_homes(&operator, 6..7, "M1 1AA", "second-account", None).unwrap();
    // Nor does the holder of an unknown number count, or the mark would tell whether anybody had it before.
    load_homes(&operator, 900_000..900_001, "M1 1AA", "account", None).unwrap();
    assert_eq!(residents()[1], south + 2);
    assert!(residents()[2] >= all - 1);
    ask(&operator, "", &people("area = 'M'")).unwrap();
    assert_eq!(operator.run().history().unwrap().spent("2026-10").rho.to_string(), "0.0005");
}

#[test]
fn many_movers_wait_for_a_decision_and_then_anybody_may_have_lived_in_the_dearest_area() {
    let operator = Operator::fresh().with_reserve("0.0005");
    let south = exact_residents(&operator, "area = 'M'");
    ask(&operator, "", &people("area = 'AB'")).unwrap();
    move_somebody(&operator);
    assert_eq!(load_homes(&operator, 1..201, "M1 1AA", "account", None).unwrap_err().code(), "I27");
    load_homes(&operator, 1..201, "M1 1AA", "account", Some("students")).unwrap();
    assert_eq!(exact_residents(&operator, "area = 'M'"), south + 200);
    let refused = ask(&operator, "", &people("area = 'M'")).unwrap_err();
    assert!(
        refused.code() == "L06" && refused.to_string().contains("Homes were corrected"),
        "{refused}"
    );
    assert_eq!(ask(&operator, "", &people("area = 'AB'")).unwrap().1.charged, Budget::ZERO);
}

#[test]
fn a_vault_that_lacks_a_charged_list_does_not_keep_its_strata() {
    let operator = Operator::fresh().with_reserve("0.001");
    ask(&operator, "", &people("area = 'AB'")).unwrap();
    let (vault, backup) = (operator.instance.vault_dir(), Operator::copy(&operator.instance));
    move_somebody(&operator);
    ask(&operator, "", &people("area = 'AB' AND hour >= 1")).unwrap();
    fs::remove_dir_all(&vault).unwrap();
    fs::rename(backup.instance.vault_dir(), &vault).unwrap();
    load_homes(&operator, 2..3, "M1 1AA", "account", None).unwrap();
    assert_eq!(ask(&operator, "", &people("area = 'M'")).unwrap_err().code(), "L06");
}

#[test]
fn a_count_is_not_topped_up_across_a_new_customer_record() {
    let operator = Operator::fresh().with_reserve("0.0045");
    ask(&operator, "200", BY_AREA).unwrap();
    move_somebody(&operator);
    let (_, paid) = ask(&operator, "100", BY_AREA).unwrap();
    assert_eq!(paid.charged.rho.to_string(), "0.00019208");
    assert!(!paid.notes.concat().contains("topped up"), "{:?}", paid.notes);
}

#[test]
fn days_that_are_not_loaded_cost_nothing_and_an_unaffordable_question_is_explained() {
    let operator = Operator::fresh().with_reserve("0.0005");
    let by_day = "SELECT day, COUNT(DISTINCT subscriber_id) FROM visit GROUP BY day";
    let snapshot = Vault::open(&operator.instance).unwrap().snapshot("2026-10".parse().unwrap());
    let days = u64::try_from(snapshot.unwrap().days(View::Visit).len()).unwrap();
    let cost = in_session(&operator, "200", |session| {
        session.cost(&session.decide(by_day).unwrap()).unwrap()
    });
    assert_eq!(cost.whole.rho.nano(), 48_020 * days);
    in_session(&operator, "50", |session| {
        assert!(session.affords(&[session.decide(by_day).unwrap()]).is_err());
        session.affords(&[session.decide(&format!("EXPLAIN PRIVACY {by_day}")).unwrap()]).unwrap();
    });
}

/// Loads a customer record in which one person has another home.
fn move_somebody(operator: &Operator) {
    assert_eq!(load_homes(operator, 1..2, "M1 1AA", "account", None).unwrap(), 1);
}

/// Loads a list that gives some people of the north a postcode; returns how many it corrects.
fn load_homes(
    operator: &Operator,
    numbers: std::ops::Range<u32>,
    postcode: &str,
    account: &str,
    accepted: Option<&str>,
) -> Result<u32> {
    let record = operator.instance.root.with_file_name("customers.csv");
    let row = |number| {
        format!(
            "north-a-{number:06},north-a-{number:06}-{account},F,1975,{postcode},consumer,2020-01-01,,true,false,true,phone\n"
        )
    };
    fs::write(&record, format!("{CUSTOMERS}\n{}", numbers.map(row).collect::<String>())).unwrap();
    let options = IngestOptions { period: "2026-10".parse().ok(), ..IngestOptions::default() };
    let (mut terms, mut corrected) = (ingest::Terms::from(options), 0);
    terms.accepted = accepted;
    ingest_on_terms(
        &operator.instance,
        &[record],
        terms,
        &SystemClock,
        &mut |_| (),
        &mut |report| {
            corrected = report.people.corrected;
            Ok(())
        },
    )?;
    Ok(corrected)
}

const BY_AREA: &str = "SELECT COUNT(DISTINCT subscriber_id) AS n, lo(COUNT(DISTINCT subscriber_id)), \
                       hi(COUNT(DISTINCT subscriber_id)), area FROM subscriber GROUP BY area ORDER BY n DESC";

#[test]
fn more_accuracy_costs_the_difference_however_often_it_is_wanted() {
    let operator = Operator::fresh().with_reserve("0.0045");
    let mut ids = Vec::new();
    for (within, rho) in [("1000", "0.000001921"), ("200", "0.000046099"), ("100", "0.00014406")] {
        let (found, paid) = ask(&operator, within, BY_AREA).unwrap();
        assert_eq!(paid.charged.rho.to_string(), rho);
        assert_eq!(
            ids.last()
                .is_some_and(|it| paid.notes.concat().contains(&format!("{it} was topped up"))),
            !ids.is_empty()
        );
        assert_eq!(ask(&operator, within, BY_AREA).unwrap().0, found, "it stands");
        ids.push(paid.id);
    }
    assert_eq!(operator.run().history().unwrap().spent("2026-10").rho.to_string(), "0.00019208");
    let (found, paid) = ask(&operator, "100", BY_AREA).unwrap();
    assert_eq!(paid.charged, Budget::ZERO);
    // The mean of the draws in the folder, by hand.
    let folder = operator.instance.answers_dir().join(&ids[2]);
    let table = &Publication::read(&folder).unwrap().manifest.marginals[0];
    assert_eq!(
        (table.rho.as_str(), format!("{:.0}", 1.96 * table.sigma).as_str()),
        ("0.00019208", "100")
    );
    let draws = fs::read_to_string(folder.join("draws.csv")).unwrap();
    let draws = draws
        .lines()
        .skip(1)
        .map(|it| it.split(',').map(|it| it.parse().unwrap()).collect::<Vec<f64>>());
    let north: Vec<Vec<f64>> = draws.filter(|it| it[0] < 0.5).collect();
    let precision = |it: &Vec<f64>| it[4] / it[3];
    let mean = north.iter().map(|it| it[1] * precision(it)).sum::<f64>()
        / north.iter().map(precision).sum::<f64>();
    assert_eq!(found[0][0].to_string(), format!("{mean:.0}"));
    assert!(
        (found[0][0] - 6_000).abs() < 350 && (198..=204).contains(&(found[0][2] - found[0][1])),
        "{found:?}"
    );
}

#[test]
fn the_difference_is_explained_and_a_sum_is_added_to_the_pooled_people() {
    let operator = Operator::fresh().with_reserve("0.0045");
    let count = people("site = 'bbc.co.uk'");
    let first = ask(&operator, "500", &count).unwrap().1.id;
    let explained = in_session(&operator, "100", |session| {
        session.explain(&session.decide(&count).unwrap()).unwrap()
    });
    assert!(
        explained.contains("cost rho 0.000184396")
            && explained.contains(&format!("the extra cost of topping up {first}")),
        "{explained}"
    );
    let pooled = ask(&operator, "100", &count).unwrap().0;
    let (found, paid) =
        ask(&operator, "100", &count.replace(" FROM", ", SUM(minutes) FROM")).unwrap();
    assert_eq!((found[0][0], paid.charged.rho.to_string().as_str()), (pooled[0][0], "0.00019208"));
}

#[test]
fn a_release_weighs_the_cells_of_a_question_which_stays_the_same_question() {
    let by_site = |gender: &str| {
        format!(
            "SELECT COUNT(DISTINCT subscriber_id) AS n, site FROM visit JOIN subscriber USING (subscriber_id) \
             WHERE gender IN ({gender}) GROUP BY site ORDER BY n DESC"
        )
    };
    let operator = Operator::fresh().with_products();
    let is_weighed =
        |paid: &Paid| paid.notes.concat().contains("are large in web_audience-2026-10");
    let (before, paid) = ask(&operator, "", &by_site("'F', 'X'")).unwrap();
    assert!(!is_weighed(&paid));
    operator.run().product("web_audience", "2026-10".parse().unwrap()).unwrap();
    let (again, paid) = ask(&operator, "", &by_site("'F', 'X'")).unwrap();
    assert_eq!((again, paid.charged), (before, Budget::ZERO));
    let (found, paid) = ask(&operator, "", &by_site("'F', 'M'")).unwrap();
    assert!(is_weighed(&paid) && (found[0][0] - 8_000).abs() < 900, "{found:?} {paid:?}");
    assert_eq!(ask(&operator, "", &by_site("'F', 'M'")).unwrap().0, found);
    // A stated accuracy holds for large groups too.
    let (_, paid) = ask(&operator, "500", &by_site("'F', 'M'")).unwrap();
    assert!(!is_weighed(&paid) && paid.charged != Budget::ZERO, "{paid:?}");
}
