//! Ordinary statements whose answers the generator cannot judge: hidden parts, the calendar, stays, and the notices.

use engine::clock::Clock;
use engine::run::Run;
use query::{Database, Notices, QuerySession, SnapshotCache};

use super::readers::{READERS, nearly_exact};
use super::towns::TOWNS;
use super::world::{Operator, partner};
use crate::door::World;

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
        "current_date - INTERVAL '2 days'",
        "now() - INTERVAL '3 days'",
        "date_trunc('week', current_date)",
        "(SELECT MAX(day) - 1 FROM visit)",
    ] {
        assert_eq!(plans(first), plans("'2026-11-02'"), "{first}");
    }
}

#[test]
fn the_lengths_of_stays_and_trips_agree_with_their_bands_and_their_median() {
    let number = |sql: &str| text(&TOWNS, sql).parse::<f64>().unwrap();
    let rows = |from: &str| number(&format!("SELECT COUNT(*) FROM {from}"));
    let (long, banded) =
        (rows("stay WHERE minutes >= 480"), rows("stay WHERE dwell = '8 h or more'"));
    assert!((long / banded - 1.0).abs() < 0.03, "{long} {banded}");
    for view in ["stay", "trip", "located_visit"] {
        let ends =
            text(&TOWNS, &format!("SELECT lo(MEDIAN(minutes)), hi(MEDIAN(minutes)) FROM {view}"));
        let (low, high) = ends.split_once(' ').unwrap();
        let half = 0.48 * rows(view);
        assert!(rows(&format!("{view} WHERE minutes >= {low}")) > half, "{view}: {ends}");
        assert!(rows(&format!("{view} WHERE minutes <= {high}")) > half, "{view}: {ends}");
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
