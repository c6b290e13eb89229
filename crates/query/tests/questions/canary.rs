//! A group of forty-nine people never appears, for any question: real noise, over several ledgers.

use super::wire::rows;
use super::world::Operator;

/// A ledger is charged for each question once, so the test draws from this many ledgers.
const LEDGERS: usize = 5;

/// A statement, the bins that must appear in its first column, and the bin of forty-nine.
const QUESTIONS: [(&str, &[&str], &str); 6] = [
    (
        "SELECT sector, COUNT(DISTINCT id) FROM subscriber GROUP BY sector",
        &["AB10 1", "M1 1", "NULL"],
        "EH1 1",
    ),
    ("SELECT age_band, COUNT(*) FROM subscriber GROUP BY age_band", &["25-34", "45-54"], "65-74"),
    (
        "SELECT district, COUNT(DISTINCT subscriber_id) FROM subscriber WHERE gender = 'F' GROUP BY district",
        &["AB10", "M1"],
        "EH1",
    ),
    (
        "SELECT site, COUNT(*), SUM(minutes) FROM visit GROUP BY site",
        &["bbc.co.uk", "gov.uk"],
        "theregister.co.uk",
    ),
    (
        "SELECT area, COUNT(DISTINCT subscriber_id) FROM presence WHERE day = '2026-10-05' GROUP BY area",
        &["AB10", "M1"],
        "EH1",
    ),
    (
        "SELECT s.age_band, AVG(v.minutes) FROM visit v JOIN subscriber s ON v.subscriber_id = s.id GROUP BY s.age_band",
        &["25-34", "45-54"],
        "65-74",
    ),
];

#[test]
fn a_group_of_forty_nine_is_in_no_answer_and_a_large_one_in_every() {
    for _ in 0..LEDGERS {
        Operator::fresh().in_session(|session| {
            for (sql, always, never) in QUESTIONS {
                let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
                let shown: Vec<_> = answer.rows.iter().flat_map(rows).collect();
                let bins: Vec<&str> = shown.iter().map(|it| it[0].as_str()).collect();
                assert!(always.iter().all(|it| bins.contains(it)), "{sql}: {shown:?}");
                assert!(!bins.contains(&never), "{sql}: {shown:?}");
            }
        });
    }
}

/// 8,000 people have ten minutes each, and the heavy one 14,880: noise hides one person, who then counts up to the
/// bound that the answer states. An interval misses that sum one time in twenty at most, so that
/// three of five would miss it by chance once in many thousand runs.
#[test]
fn the_interval_of_a_sum_with_somebody_heavy_holds_what_it_says_it_covers() {
    let missed = (0..LEDGERS).filter(|_| {
        let mut operator = Operator::fresh();
        operator.policy.questions.rho = "0.2".parse().unwrap();
        operator.in_session(|session| {
            let sql = "SELECT SUM(minutes) FROM visit WHERE site = 'bbc.co.uk'";
            let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
            let shown: Vec<_> = answer.rows.iter().flat_map(rows).flatten().collect();
            let covered = answer.paid[0].notes.iter().find_map(|note| {
                note.split_once("people with more than ")?
                    .1
                    .split(' ')
                    .next()?
                    .replace(',', "")
                    .parse::<i64>()
                    .ok()
            });
            let truth = 80_000 + covered.unwrap_or(i64::MAX).min(14_880);
            // Where noise makes it look small it could be one person's, and is not shown.
            let edges = [1, 2].map(|it| shown[it].parse::<i64>());
            matches!(edges, [Ok(low), Ok(high)] if !(low..=high).contains(&truth))
        })
    });
    assert!(missed.count() < 3);
}
