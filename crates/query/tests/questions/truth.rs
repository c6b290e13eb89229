//! Expressions, cohorts and months: each answer is held against DuckDB's for the same statement on the raw rows.

use std::collections::BTreeMap;
use std::process::Command;

use arrow::util::display::array_value_to_string;
use privacy::Budget;
use query::Answer;

use super::towns::TOWNS;
use super::world::Operator;

/// The noise has no seed. At this price it stays below this many people in all but one run in a million.
const RHO: &str = "0.2";
const SLACK: i64 = 45;

/// A group this large passes the threshold.
const SHOWN: i64 = 160;

/// The counts of each group.
fn counts(answer: &Answer, rows: impl Iterator<Item = Vec<String>>) -> BTreeMap<String, i64> {
    let names: Vec<&str> = answer.schema.fields().iter().map(|it| it.name().as_str()).collect();
    let mut all = BTreeMap::new();
    for row in rows {
        let group = row[..names.iter().position(|it| *it == "n").unwrap()].join("|");
        for (name, value) in names.iter().zip(&row).filter(|it| ["n", "m"].contains(it.0)) {
            if !value.is_empty() {
                assert_eq!(all.insert(format!("{name} of {group}"), value.parse().unwrap()), None);
            }
        }
    }
    all
}

#[test]
fn every_answer_is_that_of_duckdb_on_the_raw_rows() {
    let Some(python) = testkit::python() else { return };
    let statements: Vec<&str> =
        include_str!("truth.sql").lines().filter(|it| !it.starts_with("--")).collect();
    let mut duckdb = Command::new(python);
    duckdb.args(["-c", include_str!("truth.py")]).args(&statements).current_dir(&TOWNS.raw);
    let output = duckdb.output().unwrap();
    let truths = String::from_utf8(output.stdout).unwrap();
    assert_eq!(
        truths.lines().count(),
        statements.len(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    let wrong = statements.iter().zip(truths.lines()).filter_map(|(sql, truth)| {
        let mut operator = Operator::copy(&TOWNS.instance);
        operator.policy.questions.rho = RHO.parse().unwrap();
        let answer = match operator.in_session(|it| it.answer(&it.decide(sql)?)) {
            Ok(answer) => answer,
            Err(refusal) => return Some(format!("{sql}\n{refusal}")),
        };
        let rows = answer.rows.iter().flat_map(|batch| {
            let row = |at| {
                batch.columns().iter().map(|it| array_value_to_string(it, at).unwrap()).collect()
            };
            (0..batch.num_rows()).map(row)
        });
        let found = counts(&answer, rows);
        let truth =
            counts(&answer, truth.split(';').map(|it| it.split('|').map(str::to_owned).collect()));
        // Rows are a sum, whose noise is wider.
        let slack = if sql.contains("SUM(observed) AS n FROM trip") { 3 * SLACK } else { SLACK };
        let is_near = |(group, own): (&String, &i64)| {
            truth.get(group).is_some_and(|it| *it >= 50 && (it - own).abs() <= slack)
        };
        let is_whole = truth.iter().all(|it| *it.1 < SHOWN || found.contains_key(it.0));
        let is_right = !found.is_empty() && is_whole && found.iter().all(is_near);
        (!is_right).then(|| format!("{sql}\nfound {found:?}\ntruth {truth:?}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn each_month_pays_for_its_own_days_and_nobody_is_counted_across_months() {
    let operator = Operator::copy(&TOWNS.instance);
    let ask = |rest: &str| {
        let sql = format!("SELECT COUNT(DISTINCT subscriber_id) FROM presence WHERE {rest}");
        operator.in_session(|it| it.answer(&it.decide(&sql)?))
    };
    let both = "day BETWEEN '2026-10-01' AND '2026-11-30'";
    for rest in [
        both,
        &format!("{both} GROUP BY date_trunc('quarter', day)"),
        "day = '2026-11-01' AND subscriber_id IN (SELECT subscriber_id FROM visit WHERE day = '2026-10-31')",
    ] {
        assert!(ask(rest).err().unwrap().to_string().contains("month"), "{rest}");
    }
    ask(&format!("{both} GROUP BY day")).unwrap();
    let history = operator.run().history().unwrap();
    let months: Vec<String> = history.charges().iter().map(|it| it.charge.period.clone()).collect();
    assert_eq!(months, ["2026-10", "2026-11"]);
    assert_eq!(ask("day < '2026-11-01' GROUP BY day").unwrap().paid[0].charged, Budget::ZERO);
}

#[test]
fn the_quorum_applies_to_the_people_who_remain_in_a_cohort() {
    let mut operator = Operator::fresh();
    operator.policy.questions.rho = RHO.parse().unwrap();
    // 9,099 were seen, of whom 49 read the first site, and 3,500 the second.
    let shown = ["theregister.co.uk", "gov.uk"].map(|site| {
        let sql = format!(
            "SELECT COUNT(DISTINCT subscriber_id) FROM presence \
             WHERE subscriber_id IN (SELECT subscriber_id FROM visit WHERE site LIKE '%{site}')"
        );
        operator.in_session(|it| it.answer(&it.decide(&sql).unwrap()).unwrap().paid[0].shown)
    });
    assert_eq!(shown, [0, 1]);
}

#[test]
fn equal_sets_are_one_question() {
    Operator::copy(&TOWNS.instance).in_session(|session| {
        let plan = |rest: &str| {
            let decision = session.decide(&format!("SELECT COUNT(DISTINCT v.subscriber_id) FROM visit v {rest}"));
            decision.unwrap().plans().map(|it| it.hash().unwrap()).collect::<Vec<_>>()
        };
        let cohort = "WHERE subscriber_id IN (SELECT subscriber_id FROM stay WHERE area = 'MK44')";
        for (one, other) in [
            ("WHERE hour IN (0, 12)", "WHERE hour % 12 = 0"),
            ("WHERE site = 'bbc.co.uk'", "WHERE upper(site) LIKE 'BBC.CO._K'"),
            ("WHERE hour < 3 OR site = 'bbc.co.uk'", "WHERE NOT (site <> 'bbc.co.uk' AND hour + 1 > 3)"),
            ("WHERE site LIKE 'bb%' OR site LIKE 'it%'", "WHERE site ILIKE ANY (ARRAY['BB%', 'It%'])"),
            ("WHERE site LIKE '_b%'", "WHERE substring(site FROM '^.(.)(.)') = 'b'"),
            ("WHERE site LIKE 'bbc.%'", "WHERE substring(site FROM '^[^.]+') = 'bbc'"),
            ("GROUP BY hour", "GROUP BY hour + 1"),
            ("GROUP BY hour / 12", "GROUP BY CASE WHEN hour > 11 THEN 'a' ELSE 'b' END"),
            (cohort, "JOIN stay s USING (subscriber_id) WHERE s.district = 'MK44'"),
            (cohort, "WHERE EXISTS (SELECT 1 FROM stay s WHERE s.subscriber_id = v.subscriber_id AND area = 'MK44')"),
            ("WHERE site = 'bbc.co.uk'", "WHERE site = 'bbc.co.uk' AND subscriber_id IN (SELECT subscriber_id FROM visit WHERE category = 'News')"),
            ("GROUP BY day", "WHERE day >= '2026-11-01' GROUP BY day, extract(week FROM day)"),
            (
                "WHERE subscriber_id NOT IN (SELECT subscriber_id FROM stay WHERE day = '2026-11-03')",
                "WHERE subscriber_id NOT IN (SELECT subscriber_id FROM stay WHERE day > '2026-11-02')",
            ),
        ] {
            assert_eq!(plan(one), plan(other), "{other}");
            assert_ne!(plan(one), plan(""), "{one}");
        }
        // All loaded days are in one group.
        assert_eq!(plan("WHERE day >= '2026-11-01' GROUP BY day < '2026-11-10'"), plan(""));
    });
}

#[test]
fn the_groups_of_a_statement_share_the_default_price_however_many_questions_they_take() {
    let operator = Operator::copy(&TOWNS.instance);
    let rho = operator.policy.questions.rho.nano();
    operator.in_session(|session| {
        for (key, from, questions) in [
            ("CASE WHEN gender = 'F' AND age_band < '45' THEN 1 WHEN gender = 'M' THEN 2 END", "", 3),
            ("s.subscriber_id IN (SELECT subscriber_id FROM visit)", "", 2),
            ("radius, site", "JOIN visit USING (subscriber_id) JOIN routine USING (subscriber_id)", 6),
        ] {
            let sql = format!("SELECT {key}, COUNT(DISTINCT s.subscriber_id) FROM subscriber s {from} GROUP BY {key}");
            let decision = session.decide(&sql).unwrap();
            assert_eq!(decision.plans().count(), questions, "{sql}");
            let paid = session.cost(&decision).unwrap().due.rho.nano();
            assert!((rho - 10..=rho).contains(&paid), "{sql}: {paid}");
            session.answer(&decision).unwrap();
            assert_eq!(session.cost(&session.decide(&sql).unwrap()).unwrap().due, Budget::ZERO);
        }
    });
}
