//! The numbers in one row of an answer leave no small group by subtraction.
//!
//! The small group is the canary of 49 women in EH1, aged 65-74, who alone read theregister.co.uk.

use arrow::util::display::array_value_to_string;

use super::world::Operator;

const READS_CANARY: &str =
    "subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'theregister.co.uk')";
const READS_LAW: &str =
    "subscriber_id IN (SELECT subscriber_id FROM visit WHERE site LIKE '%gov.uk')";

/// The values of each row, with an empty text for NULL.
fn rows(sql: &str) -> Vec<Vec<String>> {
    let mut operator = Operator::fresh();
    operator.policy.questions.rho = "0.02".parse().unwrap();
    let answer = operator.in_session(|session| {
        session.planner.intervals = false;
        session.answer(&session.decide(sql).unwrap()).unwrap()
    });
    let rows = answer.rows.iter().flat_map(|batch| {
        (0..batch.num_rows()).map(|row| {
            batch.columns().iter().map(|it| array_value_to_string(it, row).unwrap()).collect()
        })
    });
    rows.collect()
}

/// Each row with `#` for a value and `-` for NULL.
fn shown(sql: &str) -> String {
    let row = |values: &Vec<String>| {
        values.iter().map(|it| if it.is_empty() { '-' } else { '#' }).collect()
    };
    rows(sql).iter().map(row).collect::<Vec<String>>().join(" ")
}

#[test]
fn a_part_is_hidden_exactly_where_it_would_leave_a_small_group() {
    let [not_canary, not_law] = [READS_CANARY, READS_LAW].map(|it| format!("NOT {it}"));
    let cases: [(&str, &[&str], &str); 14] = [
        ("subscriber", &["age_band <> '65-74'"], "#-"),
        ("subscriber", &["gender = 'F'", "gender = 'M'"], "###"),
        ("subscriber", &["gender = 'F'", "gender <> 'F'"], "###"),
        ("subscriber", &["area = 'AB'", "district IN ('M1', 'EH2') OR district IS NULL"], "##-"),
        ("subscriber", &["gender = 'F'", "gender = 'F' AND age_band <> '65-74'"], "##-"),
        ("subscriber", &["gender <> 'F' OR age_band <> '65-74'"], "#-"),
        // The canary is in both, and then in neither.
        ("subscriber", &["gender = 'F'", "gender <> 'F' OR age_band = '65-74'"], "##-"),
        (
            "subscriber",
            &[
                "gender = 'M' OR age_band <> '65-74' AND gender = 'F'",
                "gender <> 'F'",
                "gender = 'M'",
            ],
            "###-",
        ),
        ("subscriber", &[&not_canary], "#-"),
        ("subscriber", &[READS_LAW, &not_law], "###"),
        ("visit", &["site <> 'theregister.co.uk'"], "#-"),
        ("visit", &["hour > 12"], "##"),
        (
            "visit JOIN subscriber USING (subscriber_id)",
            &["hour > 12 OR age_band <> '65-74'"],
            "#-",
        ),
        ("presence", &[&not_canary, READS_LAW], "#-#"),
    ];
    for (view, conditions, expected) in cases {
        let people = "COUNT(DISTINCT subscriber_id)";
        let parts: Vec<String> =
            conditions.iter().map(|it| format!("{people} FILTER (WHERE {it})")).collect();
        let sql = format!("SELECT {people}, {} FROM {view}", parts.join(", "));
        assert_eq!(shown(&sql), expected, "{sql}");
    }
}

#[test]
fn rows_that_count_heads_are_guarded_beside_people() {
    let (people, visits) = ("COUNT(DISTINCT subscriber_id)", "COUNT(*)");
    for (whole, part, condition, expected) in [
        (people, visits, "site <> 'theregister.co.uk'", "#-"),
        (visits, people, "site <> 'theregister.co.uk'", "#-"),
        (people, visits, "gender = 'F'", "##"),
    ] {
        let sql = format!(
            "SELECT {whole}, {part} FILTER (WHERE {condition}) FROM visit JOIN subscriber USING (subscriber_id) \
             WHERE day = '2026-10-05'"
        );
        assert_eq!(shown(&sql), expected, "{sql}");
    }
}

#[test]
fn a_share_leaves_a_quorum_outside_it() {
    for (view, condition, expected) in [
        ("subscriber", "age_band <> '65-74'", "-"),
        ("subscriber", "gender = 'F'", "#"),
        ("visit WHERE day = '2026-10-05'", "site <> 'theregister.co.uk'", "-"),
        // Everybody has a visit before noon, and 3,500 have one after it.
        ("visit", "hour < 12", "#"),
    ] {
        let sql = format!("SELECT AVG(CASE WHEN {condition} THEN 1 ELSE 0 END) FROM {view}");
        assert_eq!(shown(&sql), expected, "{sql}");
    }
}

#[test]
fn a_part_that_is_its_whole_by_the_lists_has_a_share_of_exactly_one() {
    let share = "AVG(CASE WHEN area IN ('AB', 'M') THEN 1 ELSE 0 END)";
    let found = rows(&format!("SELECT district, {share} FROM subscriber GROUP BY 1 ORDER BY 1"));
    assert_eq!(found, [["AB10", "1.0"], ["M1", "1.0"], ["", ""]]);
}

#[test]
fn a_hidden_part_does_not_follow_from_its_subtotal() {
    // All men are 25-34; 1,500 of 4,599 women are.
    let sql = "SELECT gender, COUNT(*), COUNT(*) FILTER (WHERE age_band = '25-34') FROM subscriber \
               WHERE gender <> 'X' GROUP BY";
    assert_eq!(shown(&format!("{sql} gender ORDER BY 1")), "### ##-");
    assert_eq!(shown(&format!("{sql} ROLLUP (gender) ORDER BY 1")), "##- ##- -##");
}

/// Only the heavy person has more than two visits, and any of more than ten minutes.
#[test]
fn a_length_or_a_total_singles_nobody_out() {
    let totals = "(SELECT subscriber_id, COUNT(*) AS n FROM visit GROUP BY 1) v";
    for (filters, from, expected) in [
        (&["n < 3"][..], totals, "#-"),
        (&["n = 1", "n = 2"], totals, "##-"),
        (&["n = 1", "n > 1"], totals, "###"),
        (&["minutes < 15"], "visit", "#-"),
    ] {
        let people = "COUNT(DISTINCT subscriber_id)";
        let parts: Vec<_> =
            filters.iter().map(|it| format!("{people} FILTER (WHERE {it})")).collect();
        assert_eq!(
            shown(&format!("SELECT {people}, {} FROM {from}", parts.join(", "))),
            expected,
            "{filters:?}"
        );
    }
}
