//! Ordinary statements whose answers the generator cannot judge: hidden parts, the calendar, stays, and the notices.

use engine::run::Run;
use query::{Database, Notices, QuerySession, SnapshotCache};
use vault::clock::Clock;

use super::readers::{READERS, nearly_exact, nearly_exact_in, with_little_noise};
use super::towns::TOWNS;
use super::world::{Operator, partner};
use crate::loading::World;

fn text(world: &World, sql: &str) -> String {
    let rows = nearly_exact(world, sql).unwrap_or_else(|cause| panic!("{sql}: {cause}"));
    rows.iter().map(|it| it.join(" ")).collect::<Vec<_>>().join("; ")
}

#[test]
fn a_sum_with_a_hidden_month_is_null_and_sorts_last_unless_the_statement_says_otherwise() {
    let sql = "SELECT site, COUNT(*) AS n FROM visit WHERE day >= '2026-10-01' GROUP BY 1 ORDER BY n DESC";
    let found = text(&READERS, sql);
    assert!(found.starts_with("bbc.co.uk") && found.ends_with("itpro.co.uk NULL"), "{found}");
    assert_eq!(text(&READERS, &format!("{sql} NULLS FIRST LIMIT 1")), "itpro.co.uk NULL");
}

#[test]
fn facts_of_the_calendar_and_of_code_lists_are_exact_and_free() {
    let operator = Operator::copy(&TOWNS.instance);
    for (sql, expected) in [
        ("SELECT MIN(day), MAX(day), COUNT(DISTINCT day) FROM visit", "2026-10-30 2026-11-03 5"),
        ("SELECT MAX(day) FROM trip WHERE day_type = 'weekend'", "2026-11-01"),
        (
            "SELECT day_type, COUNT(DISTINCT day) FROM trip GROUP BY 1 ORDER BY 1",
            "weekday 2; weekend 1",
        ),
        ("SELECT DISTINCT to_char(day, 'YYYY-MM') FROM stay ORDER BY 1", "2026-10; 2026-11"),
        ("SELECT DISTINCT purpose FROM trip ORDER BY 1", "home_other; home_work; other"),
    ] {
        assert_eq!(text(&TOWNS, sql), expected);
        assert!(operator.decide(sql).unwrap().starts_with("free: true"), "{sql}");
    }
    for depends_on_rows in [
        "SELECT MIN(day) FROM visit WHERE site = 'bbc.co.uk'",
        "SELECT site, MAX(day), COUNT(*) FROM visit GROUP BY 1",
        "SELECT site, COUNT(DISTINCT day) FROM visit GROUP BY 1",
        "SELECT DISTINCT purpose FROM trip WHERE hour = 3",
        "SELECT DISTINCT day FROM visit WHERE subscriber_id IN (SELECT subscriber_id FROM trip)",
    ] {
        operator.decide(depends_on_rows).unwrap_err();
    }
}

#[test]
fn a_relative_date_is_the_same_question_as_its_value() {
    struct Noon;
    impl Clock for Noon {
        fn now(&self) -> jiff::Timestamp {
            "2026-11-04T12:00Z".parse().unwrap()
        }
    }
    let operator = Operator::copy(&TOWNS.instance);
    let run = Run { clock: &Noon, ..operator.run() };
    let session =
        QuerySession::open(&run, &SnapshotCache::default(), (Database::Protected, None), partner())
            .unwrap();
    let plans = |first: &str| {
        let decision = session.decide(&format!("SELECT COUNT(*) FROM visit WHERE day >= {first}"));
        decision.unwrap().plans().map(|it| it.hash().unwrap()).collect::<Vec<_>>()
    };
    for first in [
        "current_date - 2",
        "now()::date - 2",
        "current_date - INTERVAL '2 days'",
        "now() - INTERVAL '3 days'",
        "date_trunc('week', current_date)",
        "(SELECT MAX(day) - 1 FROM visit)",
    ] {
        assert_eq!(plans(first), plans("'2026-11-02'"), "{first}");
    }
    assert_eq!(
        plans("'2026-11-02' AND day < now()::date"),
        plans("'2026-11-02' AND day < '2026-11-04'")
    );
}

#[test]
fn the_lengths_of_stays_and_trips_agree_with_their_bands_and_their_median() {
    for view in ["stay", "trip", "located_visit"] {
        // In one folder, the first answer learns from the network for all that follow.
        let operator = with_little_noise(&TOWNS);
        let first_row = |sql: &str| nearly_exact_in(&operator, sql).unwrap().remove(0);
        let rows = |from: &str| {
            first_row(&format!("SELECT COUNT(*) FROM {from}"))[0].parse::<f64>().unwrap()
        };
        let half = 0.48 * rows(view);
        let ends =
            first_row(&format!("SELECT lo(MEDIAN(minutes)), hi(MEDIAN(minutes)) FROM {view}"));
        assert!(rows(&format!("{view} WHERE minutes >= {}", ends[0])) > half, "{view}: {ends:?}");
        assert!(rows(&format!("{view} WHERE minutes <= {}", ends[1])) > half, "{view}: {ends:?}");
        if view == "stay" {
            let (long, banded) =
                (rows("stay WHERE minutes >= 480"), rows("stay WHERE dwell = '8 h or more'"));
            assert!((long / banded - 1.0).abs() < 0.03, "{long} {banded}");
        }
    }
}

#[test]
fn an_answer_has_two_notices_at_most_and_says_whom_it_counts() {
    Operator::copy(&TOWNS.instance).in_session(|session| {
        let sql = "SELECT district, AVG(minutes) / 60, COUNT(*) FILTER (WHERE hour > 9) FROM stay GROUP BY 1";
        let mut notices = Notices::default();
        let answer = session.answer_and_tell(&session.decide(sql).unwrap(), &mut notices).unwrap();
        let lines = notices.lines(&answer.paid, |all| all.id.clone());
        assert!(lines.len() <= 2 && lines.concat().len() < 700, "{lines:?}");
        assert!(lines[0].contains("customers, not the population, in 2026-11 (days 1-3)"), "{lines:?}");
        assert!(session.explain(&session.decide(sql).unwrap()).unwrap().contains(publication::INFERRED));
    });
}

#[test]
fn another_wording_is_the_same_question() {
    let own = "(SELECT COUNT(*) FROM visit v WHERE v.subscriber_id = s.subscriber_id)";
    let frequent = "(SELECT subscriber_id FROM visit GROUP BY 1 HAVING COUNT(*) >= 3)";
    let people = |condition: String| format!("SELECT COUNT(*) FROM subscriber s WHERE {condition}");
    let visits =
        |with: &str, rest: &str| format!("WITH p AS ({with}) SELECT COUNT(*) FROM visit {rest}");
    let last_day = "SELECT COUNT(*) FROM visit WHERE day = '2026-11-02'".to_owned();
    let by = |key: &str| format!("SELECT hour < 12 AS daypart, COUNT(*) FROM visit GROUP BY {key}");
    Operator::copy(&READERS.instance).in_session(|session| {
        let plans = |sql: &str| {
            let decision = session.decide(sql).unwrap_or_else(|cause| panic!("{sql}: {cause}"));
            decision.plans().map(|it| it.hash().unwrap()).collect::<Vec<_>>()
        };
        for (one, other) in [
            (people(format!("{own} > 2")), people(format!("subscriber_id IN {frequent}"))),
            (people(format!("{own} < 3")), people(format!("subscriber_id NOT IN {frequent}"))),
            (visits("SELECT MAX(day) AS d FROM visit", ", p WHERE day = d"), last_day.clone()),
            (visits("SELECT DATE '2026-11-02' AS d", "WHERE day = (SELECT d FROM p)"), last_day),
            (by("daypart"), by("1")),
        ] {
            assert_eq!(plans(&one), plans(&other), "{one}");
        }
        for depends_on_others in [
            people("(SELECT COUNT(*) FROM visit) > 2".to_owned()),
            people(own.replace('=', "<>") + " > 2"),
            people("(SELECT COUNT(*) FROM presence p WHERE p.area = s.district) < 3".to_owned()),
            visits("SELECT MAX(day) AS d FROM visit WHERE hour = 7", ", p WHERE day = d"),
            visits("SELECT MAX(day) AS d, COUNT(*) AS n FROM visit", ", p WHERE minutes < n"),
            visits("SELECT EXISTS (SELECT 1 FROM visit WHERE hour = 3) AS b", ", p WHERE b"),
        ] {
            assert!(session.decide(&depends_on_others).is_err(), "{depends_on_others}");
        }
    });
}

#[test]
fn a_week_in_two_months_has_its_visits_but_no_people() {
    let sql = "SELECT COUNT(*) > 0, COUNT(DISTINCT subscriber_id) > 0, MEDIAN(minutes) > 0 FROM visit \
               WHERE day >= '2026-10-01' GROUP BY date_trunc('week', day) ORDER BY COUNT(*) DESC";
    assert_eq!(text(&READERS, sql), "true NULL NULL; true true true");
}

#[test]
fn amounts_are_groups_where_a_condition_leaves_few_of_them() {
    let totals = "(SELECT subscriber_id, COUNT(*) AS n FROM visit GROUP BY 1) p";
    for (from, key) in [("visit", "minutes"), (totals, "n")] {
        let groups = format!(
            "SELECT {key} AS k, COUNT(*) FROM {from} WHERE {key} BETWEEN 4 AND 5 GROUP BY 1"
        );
        assert_eq!(text(&READERS, &format!("SELECT k FROM ({groups}) g ORDER BY 1")), "4; 5");
    }
}

#[test]
fn kinds_of_days_and_hours_have_the_rows_of_their_days_and_hours() {
    for view in ["visit", "presence", "located_visit"] {
        let rows = |rest: &str| {
            text(&TOWNS, &format!("SELECT COUNT(*) FROM {view} {rest}")).parse::<f64>().unwrap()
        };
        let listed = rows("WHERE day > '2026-11-01' AND hour BETWEEN 10 AND 15");
        for clause in ["WHERE", "GROUP BY day_type, daypart HAVING"] {
            let named = rows(&format!("{clause} day_type = 'weekday' AND daypart = '10-16'"));
            assert!(
                (named - listed).abs() < 60.0 + 0.03 * listed,
                "{view} {clause}: {named} {listed}"
            );
        }
    }
}
