//! The default accuracy of a new policy: prices by expected size, releases as answers, and questions that are stopped.

use std::fs;

use engine::policy::Policy;
use privacy::Budget;
use query::Paid;

use super::wire::rows;
use super::world::Operator;

const BY_GENDER: &str = "SELECT gender, COUNT(*) FROM subscriber GROUP BY 1";

fn with_percent(mut operator: Operator, people: Option<u32>) -> Operator {
    operator.policy.questions.within_percent = 10.try_into().ok();
    operator.policy.people = people;
    operator
}

fn ask(operator: &Operator, sql: &str) -> (Paid, Vec<Vec<String>>) {
    let answer = operator.in_session(|it| it.answer(&it.decide(sql).unwrap()).unwrap());
    (answer.paid[0].clone(), answer.rows.iter().flat_map(rows).collect())
}

fn due(operator: &Operator, sql: &str) -> u64 {
    operator.in_session(|it| it.cost(&it.decide(sql).unwrap()).unwrap().due.rho.nano())
}

#[test]
fn the_price_follows_the_stated_customers_and_never_the_loaded_ones() {
    let price = |people| due(&with_percent(Operator::fresh(), people), BY_GENDER);
    assert_eq!(
        [None, Some(1_000), Some(9_000), Some(27_000_000)].map(price),
        [500_000, 500_000, 15_625, 3_906]
    );
    // The first answer says how many customers there are.
    let operator = with_percent(Operator::fresh(), None);
    ask(&operator, "SELECT COUNT(*) FROM subscriber");
    assert_eq!(due(&operator, BY_GENDER), 15_625);
}

#[test]
fn a_stored_answer_stays_free_and_the_same_whatever_is_expected_later() {
    let rollup = "SELECT gender, COUNT(*) FROM subscriber GROUP BY ROLLUP (gender)";
    for (sql, first) in
        [(BY_GENDER, None), (BY_GENDER, Some(9_000)), (rollup, None), (rollup, Some(9_000))]
    {
        let mut operator = with_percent(Operator::fresh(), first);
        let (_, stored) = ask(&operator, sql);
        for later in [100, 2_000, 27_000_000] {
            operator.policy.people = Some(later);
            let (paid, again) = ask(&operator, sql);
            assert_eq!((paid.charged, &again), (Budget::ZERO, &stored), "{sql}: {later}");
        }
    }
}

#[test]
fn a_release_answers_its_own_groups_for_nothing() {
    let released = |says_who_is_left_out: bool| {
        let mut operator = Operator::fresh().with_products();
        if !says_who_is_left_out {
            let file = operator.instance.policy_dir().join("residents.toml");
            let text = fs::read_to_string(&file).unwrap();
            fs::write(file, text.replace("quality_rho", "# quality_rho")).unwrap();
            operator.policy = Policy::read(&operator.instance).unwrap();
        }
        let operator = with_percent(operator, None);
        operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
        operator
    };
    let sql = "SELECT COUNT(*) FROM subscriber WHERE district = 'AB10'";
    // A ninth of these people have no home: a release that says so stands for no question.
    assert!(due(&released(true), sql) > 0);
    let operator = released(false);
    let (paid, found) = ask(&operator, sql);
    assert!(paid.is_of_release() && paid.charged == Budget::ZERO, "{paid:?}");
    assert!(found[0][0].parse::<u32>().unwrap().abs_diff(6_000) < 300, "{found:?}");
    assert!(due(&operator, &format!("{sql} AND gender = 'F'")) > 0);
    operator.in_session(|session| {
        session.planner.within = "200".parse().ok();
        let explained = session.explain(&session.decide(sql).unwrap()).unwrap();
        assert!(
            explained.contains("cost rho") && explained.contains("free of charge"),
            "{explained}"
        );
    });
}

#[test]
fn a_question_that_is_expected_to_publish_nothing_is_charged_only_with_a_stated_accuracy() {
    let operator = with_percent(Operator::fresh(), Some(9_000));
    let sql = "SELECT age_band, COUNT(*) FROM subscriber WHERE area = 'M' GROUP BY 1";
    operator.in_session(|session| {
        let decision = session.decide(sql).unwrap();
        assert!(session.explain(&decision).unwrap().contains("no group is published"));
        assert_eq!(session.answer(&decision).err().unwrap().code(), "Q16");
        assert!(operator.run().history().unwrap().charges().is_empty());
        session.planner.within = "100".parse().ok();
        assert_eq!(session.answer(&session.decide(sql).unwrap()).unwrap().paid[0].shown, 2);
    });
}
