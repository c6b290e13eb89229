//! Default questions whose forecast is wrong: the price follows the groups that are there.

use privacy::Budget;

use super::accuracy::{ask, with_percent};
use super::world::Operator;

const RESERVE: u64 = 4_500_000;

/// 3,500 of the 9,099 people read this site, whatever the policy says of their number.
const READERS: &str = "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE site = 'gov.uk'";

fn operator(stated: Option<u32>) -> Operator {
    with_percent(Operator::fresh().with_reserve("0.0045"), stated)
}

fn in_ledger(operator: &Operator) -> Vec<u64> {
    let history = operator.run().history().unwrap();
    history.charges().iter().map(|entry| entry.charge.cost().unwrap().rho.nano()).collect()
}

#[test]
fn a_count_gets_its_accuracy_at_about_the_least_price_whatever_was_expected() {
    // ± 350 people cost 1.96² / 2 / 350².
    let needed = 15_680;
    for stated in [None, Some(9_000), Some(300_000), Some(27_000_000)] {
        let operator = operator(stated);
        let (paid, rows) = ask(&operator, READERS);
        let [people, low, high] = [0, 1, 2].map(|column| rows[0][column].parse::<u32>().unwrap());
        assert!(people.abs_diff(3_500) < 1_100 && high - low <= people / 4, "{stated:?}: {rows:?}");
        let charges = in_ledger(&operator);
        assert_eq!(charges.iter().sum::<u64>(), paid.charged.rho.nano());
        assert!(paid.charged.rho.nano() <= 5 * needed, "{stated:?}: {charges:?}");
        let (again, same) = ask(&operator, READERS);
        assert_eq!((again.charged, same), (Budget::ZERO, rows));
    }
}

#[test]
fn a_contained_question_reads_the_last_step_and_not_the_first() {
    let operator = operator(Some(27_000_000));
    let (_, all) = ask(&operator, "SELECT gender, COUNT(*) FROM subscriber GROUP BY 1 ORDER BY 1");
    assert!(in_ledger(&operator).len() > 1);
    let (paid, women) = ask(&operator, "SELECT COUNT(*) FROM subscriber WHERE gender = 'F'");
    // An earlier step serves only if it has the accuracy that was asked for.
    let [people, low, high] = [0, 1, 2].map(|column| women[0][column].parse::<u32>().unwrap());
    assert!(women[0] == all[0][1..] || high - low <= people / 4, "{women:?} {all:?}");
    assert_eq!(paid.charged, Budget::ZERO);
}

#[test]
fn groups_that_were_not_asked_for_decide_no_step() {
    // It is read from a table of all districts of Aberdeen, of which the others are hidden and would ask for every step.
    let operator = operator(None);
    ask(&operator, "SELECT COUNT(*) FROM subscriber WHERE district = 'AB10'");
    assert!(in_ledger(&operator).iter().sum::<u64>() <= 15_625, "{:?}", in_ledger(&operator));
}

#[test]
fn no_statement_takes_over_a_tenth_of_the_reserve_or_more_than_its_dry_run_says() {
    for sql in [
        "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE site = 'tesco.com'",
        "SELECT site, COUNT(*), SUM(minutes), AVG(minutes) FROM visit GROUP BY 1",
        "SELECT (SELECT COUNT(*) FROM visit WHERE hour = 3), (SELECT COUNT(*) FROM presence WHERE hour = 4)",
        "SELECT age_band, gender_plus, COUNT(*) FROM subscriber GROUP BY CUBE (age_band, gender_plus)",
    ] {
        for stated in [None, Some(300_000)] {
            let operator = operator(stated);
            let most = operator.in_session(|session| {
                let decision = session.decide(sql).unwrap();
                let most = session.due_at_most(&decision).unwrap();
                let most = most.unwrap_or(session.cost(&decision).unwrap().due.rho);
                session.answer(&decision).unwrap();
                most.nano()
            });
            let charged: u64 = in_ledger(&operator).iter().sum();
            assert!(
                0 < charged && charged <= most && most <= RESERVE / 10,
                "{sql}: {charged} of {most}"
            );
        }
    }
}

#[test]
fn the_intervals_hold_although_an_answer_decides_whether_it_is_kept() {
    const DRAWS: usize = 60;
    let holds = |_: &usize| {
        let (_, rows) = ask(&operator(None), READERS);
        (rows[0][1].parse().unwrap()..=rows[0][2].parse().unwrap()).contains(&3_500)
    };
    // With 94 in 100 holding, fewer than 46 do so once in a million runs.
    assert!((0..DRAWS).filter(holds).count() >= 46);
}
