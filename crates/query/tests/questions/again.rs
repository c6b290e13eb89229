//! A repeated question is free and has the same answer; a question that exceeds the reserve costs nothing.

use std::collections::BTreeMap;

use engine::run::{Outcome, read_ledger};
use privacy::Budget;
use query::{Database, QuerySession, SnapshotCache};
use reference::{Geography, SiteList};

use super::wire::rows;
use super::world::{Operator, partner};

/// The rows of a statement, and how many charges it made.
fn ask(session: &QuerySession<'_>, sql: &str) -> (Vec<Vec<String>>, usize) {
    let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
    let charged = answer.paid.iter().filter(|it| it.charged != Budget::ZERO).count();
    (answer.rows.iter().flat_map(rows).collect(), charged)
}

/// The first is charged; all others are the same question in other words.
fn check(statements: &[&str]) {
    let operator = Operator::fresh();
    operator.in_session(|session| {
        let mut first = None;
        for sql in statements {
            let (rows, charged) = ask(session, sql);
            assert!(!rows.is_empty(), "{sql}");
            match &first {
                None => {
                    assert_eq!(charged, 1, "{sql}");
                    first = Some(rows);
                }
                Some(first) => assert_eq!((first, charged), (&rows, 0), "{sql}"),
            }
        }
    });
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 1);
}

#[test]
fn a_question_in_other_words_is_not_charged_again() {
    check(&[
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber WHERE gender = 'F'",
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber WHERE gender = 'F'",
        "select count(distinct id) as n from SUBSCRIBER where 'F'=gender",
        "SELECT COUNT(DISTINCT id) AS n FROM subscriber WHERE gender = 'F' AND 1 = 1",
        "SELECT COUNT(DISTINCT id) AS n FROM subscriber WHERE TRUE AND gender IN ('F')",
        "SELECT COUNT(DISTINCT id) AS n FROM subscriber WHERE gender IN ('F', 'F', 'M') AND NOT gender = 'M'",
        "SELECT COUNT(DISTINCT s.id) AS n FROM subscriber AS s WHERE s.gender = 'F'",
        "SELECT COUNT(DISTINCT x.who) AS n FROM (SELECT id AS who, gender AS g FROM subscriber) x WHERE g = 'F'",
        "WITH f AS (SELECT * FROM subscriber WHERE gender = 'F') SELECT COUNT(DISTINCT id) AS n FROM f",
    ]);
}

#[test]
fn a_share_of_an_answer_s_rows_can_be_asked_before_that_stands() {
    let operator = Operator::fresh();
    operator.in_session(|session| {
        let sql = "SELECT 100 * COUNT(*) FILTER (WHERE n > 0) / COUNT(*) AS share FROM \
                   (SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender) g";
        assert_eq!(ask(session, sql), (vec![vec!["100".to_owned()]], 1));
    });
}

#[test]
fn a_window_is_its_hours_and_days_however_it_is_written() {
    check(&[
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE hour BETWEEN 7 AND 9 AND day BETWEEN DATE '2026-10-05' AND DATE '2026-10-06'",
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE day IN ('2026-10-06', '2026-10-05') AND hour IN (9, 8, 7)",
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE day >= '2026-10-05' AND day < DATE '2026-10-07' AND hour > 6 AND hour < 10",
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE (day = '2026-10-05' OR day = '2026-10-06') AND 7 <= hour AND 10 > hour",
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE day IN ('2026-10-06', '2026-10-05') AND (hour = 7.0 OR hour = 8 OR hour = 9)",
    ]);
}

/// Values as a list of SQL.
fn listed<'all>(values: impl Iterator<Item = &'all str>) -> String {
    values.map(|it| format!("'{it}'")).collect::<Vec<_>>().join(", ")
}

#[test]
fn all_sites_of_a_category_are_the_category_by_column_and_by_join() {
    let sites = &SiteList::built_in().sites;
    let news = &sites.iter().find(|it| it.domain == "bbc.co.uk").unwrap().category;
    let own = sites.iter().filter(|it| it.category == *news && !it.sensitive);
    let own = listed(own.map(|it| it.domain.as_str()));
    let count = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit";
    check(&[
        &format!("{count} WHERE category = '{news}'"),
        &format!("{count} WHERE site IN ({own})"),
        &format!("{count} JOIN dim_site USING (site) WHERE dim_site.category = '{news}'"),
        &format!("{count} WHERE category = '{news}' AND site IN ({own}) AND site <> 'gov.uk'"),
    ]);
    let (by, of) = ("COUNT(DISTINCT subscriber_id) AS n FROM visit", "ORDER BY 1");
    check(&[
        &format!("SELECT category, {by} GROUP BY category {of}"),
        &format!("SELECT d.category, {by} v JOIN dim_site d ON v.site = d.site GROUP BY 1 {of}"),
    ]);
}

#[test]
fn places_that_are_another_whole_are_that_place() {
    let sectors = Geography::built_in().sectors.iter().map(|it| it.code.as_str());
    let of = |start: &str| listed(sectors.clone().filter(|it| it.starts_with(start)));
    let count = "SELECT COUNT(DISTINCT id) AS n FROM subscriber";
    check(&[
        &format!("{count} WHERE district = 'AB10'"),
        &format!("{count} WHERE sector IN ({})", of("AB10 ")),
        &format!("{count} WHERE area = 'AB' AND district = 'AB10'"),
    ]);
    // The table by sector holds each of its places.
    let by = "SELECT sector, COUNT(DISTINCT id) AS n FROM subscriber";
    check(&[
        &format!("{by} WHERE district = 'AB10' GROUP BY sector"),
        &format!("{by} WHERE sector IN ({}) GROUP BY sector", of("AB10 ")),
    ]);
}

#[test]
fn all_bins_are_no_condition_whatever_is_asked_beside() {
    let sites = SiteList::built_in().sites.iter().filter(|it| !it.sensitive);
    let sites = listed(sites.map(|it| it.domain.as_str()));
    check(&[
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit",
        &format!("SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE site IN ({sites})"),
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE hour BETWEEN 0 AND 23",
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE category IS NOT NULL",
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE day BETWEEN '2026-10-01' AND '2026-10-31'",
    ]);
    let operator = Operator::fresh();
    operator.in_session(|session| {
        let beside = "SELECT COUNT(DISTINCT subscriber_id) AS n, COUNT(*) AS r, SUM(minutes) AS m FROM visit";
        let (rows, charged) = ask(session, beside);
        assert_eq!(charged, 1);
        for sql in ["SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit", "SELECT COUNT(*) AS r FROM visit"] {
            let (own, charged) = ask(session, sql);
            let at = usize::from(sql.contains("(*)"));
            assert_eq!((&own[0][0], charged), (&rows[0][at], 0), "{sql}");
        }
    });
}

#[test]
fn conditions_that_leave_nothing_of_a_list_hold_for_nobody_and_cost_nothing() {
    let operator = Operator::fresh();
    operator.in_session(|session| {
        for sql in [
            "SELECT COUNT(DISTINCT id) FROM subscriber WHERE district = 'AB10' AND area = 'M'",
            "SELECT COUNT(*) FROM visit WHERE category = 'Automotive' AND site = 'bbc.co.uk'",
        ] {
            assert_eq!(ask(session, sql), (Vec::new(), 0), "{sql}");
        }
    });
}

/// A question that occurs twice in a statement is measured again once, and charged once.
#[test]
fn what_is_measured_anew_is_measured_once_a_statement() {
    let operator = Operator::fresh();
    let run = operator.run();
    let mut session =
        QuerySession::open(&run, &SnapshotCache::default(), (Database::Protected, None), partner())
            .unwrap();
    session.fresh = true;
    let one = "SELECT COUNT(DISTINCT id) AS n FROM subscriber";
    let both = format!("SELECT a.n = b.n FROM ({one}) a CROSS JOIN ({one}) b");
    assert_eq!(ask(&session, &both), (vec![vec!["true".to_owned()]], 1));
    assert_eq!(ask(&session, &both).1, 1);
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 2);
}

#[test]
fn a_new_measurement_changes_the_repeats_of_its_own_partner_alone() {
    let operator = Operator::fresh();
    let run = operator.run();
    let whole = "SELECT gender, area, COUNT(DISTINCT id) FROM subscriber GROUP BY 1, 2";
    let part = "SELECT gender, COUNT(DISTINCT id) FROM subscriber WHERE area = 'M' GROUP BY 1";
    let source = |name: &str, fresh: bool, sql: &str| {
        let asker = engine::run::Partner { name: name.to_owned(), ..partner() };
        let mut session =
            QuerySession::open(&run, &SnapshotCache::default(), (Database::Protected, None), asker)
                .unwrap();
        session.fresh = fresh;
        session.answer(&session.decide(sql).unwrap()).unwrap().paid.remove(0).id
    };
    let sources = |name: &str| [whole, part].map(|sql| source(name, false, sql));
    let first = sources("bus");
    assert_eq!(first[0], first[1], "the part is read from the whole");
    let second = source("shop", true, whole);
    assert_ne!(second, first[0]);
    assert_eq!(sources("shop"), [second.clone(), second.clone()]);
    assert_eq!(sources("bus"), first);
    let third = source("bus", true, whole);
    assert_eq!(sources("bus"), [third.clone(), third]);
    assert_eq!(sources("shop"), [second.clone(), second]);
}

#[test]
fn released_tables_show_what_is_current_and_with_all_what_took_whose_place() {
    let operator = Operator::fresh().with_products();
    let run = operator.run();
    let first = run.product("residents", "2026-10".parse().unwrap()).unwrap();
    let read = |sql: &str| operator.in_session(|session| ask(session, sql).0);
    let of = "SELECT DISTINCT period, release, superseded FROM released.residents_all ORDER BY 2";
    let row = |it: &Outcome, superseded: &str| {
        ["2026-10", &it.publication.manifest.id, superseded].map(str::to_owned).to_vec()
    };
    assert_eq!(read(of), [row(&first, "false")]);
    let all = "SELECT level, sector, district, area, gender_plus, age_band, people FROM released.residents";
    let before = read(all);
    // Views take precedence over released tables of the same name; other tables need no schema.
    assert_eq!(read(&all.replace("released.", "")), before);
    let second = run.correct("residents", "2026-10".parse().unwrap(), "late rows").unwrap();
    let mut both = [row(&first, "true"), row(&second, "false")];
    both.sort();
    assert_eq!(read(of), both);
    let now = read(all);
    assert_eq!(now.len(), before.len(), "one release of a month");
    assert_eq!(read(&format!("{all}_all WHERE NOT superseded")), now);
    assert_eq!(read(&format!("{all}_all WHERE superseded")), before);
}

#[test]
fn columns_in_another_order_are_the_same_question() {
    let operator = Operator::fresh();
    operator.in_session(|session| {
        let (one, charged) = ask(
            session,
            "SELECT gender AS g, age_band AS a, COUNT(DISTINCT id) AS n FROM subscriber GROUP BY 1, 2 ORDER BY 1, 2",
        );
        assert_eq!(charged, 1);
        let (other, charged) = ask(
            session,
            "SELECT COUNT(DISTINCT subscriber_id) AS n, age_band, gender FROM subscriber \
             GROUP BY age_band, gender ORDER BY gender, age_band",
        );
        assert_eq!(charged, 0);
        let turned: Vec<Vec<String>> = other
            .iter()
            .map(|it| [2, 1, 0, 3, 4].iter().map(|&at: &usize| it[at].clone()).collect())
            .collect();
        assert_eq!(one, turned);
    });
}

#[test]
fn a_row_of_a_table_and_the_question_about_it_alone_are_one_number() {
    let operator = Operator::fresh();
    operator.in_session(|session| {
        let (table, charged) = ask(
            session,
            "SELECT gender, COUNT(DISTINCT id) AS n FROM subscriber GROUP BY gender ORDER BY gender",
        );
        assert_eq!(charged, 1);
        for row in &table {
            let sql =
                format!("SELECT COUNT(DISTINCT id) AS n FROM subscriber WHERE gender = '{}'", row[0]);
            assert_eq!(ask(session, &sql), (vec![row[1..].to_vec()], 0), "{sql}");
        }
    });
}

#[test]
fn a_statement_of_two_questions_of_which_one_fits_charges_nothing() {
    let operator = Operator::fresh().with_reserve("0.0007");
    operator.in_session(|session| {
        let (one, other) = (
            "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit",
            "SELECT COUNT(DISTINCT subscriber_id) AS n FROM presence",
        );
        let both = session.decide(&format!("{one} UNION ALL {other}")).unwrap();
        let Err(refusal) = session.answer(&both) else { panic!("both were paid for") };
        assert_eq!(refusal.code(), "L06");
        assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 0);
        assert_eq!(ask(session, one).1, 1);
        let Err(refusal) = session.answer(&session.decide(other).unwrap()) else {
            panic!("the second was paid for")
        };
        assert_eq!(refusal.code(), "L06");
        assert_eq!(ask(session, one).1, 0);
    });
}

#[test]
fn what_was_published_stands_whoever_objects_and_whatever_comes_later() {
    let operator = Operator::fresh().with_products();
    let days = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE day BETWEEN '2026-10-05' AND '2026-10-06'";
    let homes =
        "SELECT gender, COUNT(DISTINCT id) AS n FROM subscriber GROUP BY gender ORDER BY gender";
    let first = operator.in_session(|session| [ask(session, days), ask(session, homes)]);
    assert!(first.iter().all(|it| it.1 == 1));
    let released = operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
    // Somebody who is there, and somebody who is not.
    for id in ["north-a-000001", "nobody-000001"] {
        let objection = ingest::rights::Request::Object;
        let clock = vault::clock::SystemClock;
        ingest::rights::leave_out(&operator.instance, id, objection, &clock).unwrap();
        let again = operator.in_session(|session| [ask(session, days), ask(session, homes)]);
        assert_eq!(again, first.clone().map(|it| (it.0, 0)), "{id}");
        let same = operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
        assert!(same.existed() && same.publication.manifest == released.publication.manifest);
    }
    // A new measurement must be requested explicitly; it is charged, and becomes the stored answer.
    let fresh = |sql: &str| {
        let run = operator.run();
        let mut session = QuerySession::open(
            &run,
            &SnapshotCache::default(),
            (Database::Protected, None),
            partner(),
        )
        .unwrap();
        session.fresh = true;
        ask(&session, sql)
    };
    let anew = fresh(days);
    assert_eq!(anew.1, 1);
    assert_eq!(operator.in_session(|session| ask(session, days)), (anew.0, 0));
    let corrected =
        operator.run().correct("residents", "2026-10".parse().unwrap(), "late rows").unwrap();
    assert!(
        !corrected.existed()
            && corrected.publication.manifest.id != released.publication.manifest.id
    );
    let now = operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
    assert_eq!(now.publication.manifest.id, corrected.publication.manifest.id);
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 5);
}

#[test]
fn an_explanation_charges_nothing() {
    let operator = Operator::fresh();
    operator.in_session(|session| {
        assert_eq!(
            ask(session, "EXPLAIN PRIVACY SELECT COUNT(DISTINCT subscriber_id) FROM visit").1,
            0
        );
        assert_eq!(ask(session, "EXPLAIN SELECT COUNT(DISTINCT subscriber_id) FROM visit").1, 0);
    });
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 0);
}

#[test]
fn a_column_with_one_bin_left_and_a_row_for_each_person_tell_nothing_apart() {
    let operator = Operator::fresh();
    operator.in_session(|session| {
        let people = "COUNT(DISTINCT subscriber_id)";
        let (alone, charged) =
            ask(session, &format!("SELECT {people} FROM visit WHERE category = 'News'"));
        assert_eq!(charged, 1);
        let grouped = format!(
            "SELECT category, {people} FROM visit WHERE category = 'News' GROUP BY category"
        );
        let (rows, charged) = ask(session, &grouped);
        assert_eq!((rows[0][0].as_str(), &rows[0][1], charged), ("News", &alone[0][0], 0));
        let (all, charged) = ask(session, &format!("SELECT {people} FROM subscriber"));
        assert_eq!(charged, 1);
        let (rows, charged) = ask(session, &format!("SELECT COUNT(*), {people} FROM subscriber"));
        assert_eq!((&rows[0][0], &rows[0][1], charged), (&all[0][0], &all[0][0], 0));
    });
}

#[test]
fn a_new_measurement_replaces_the_old_one_in_every_question_that_reads_it() {
    let operator = Operator::fresh();
    let run = operator.run();
    let mut session = QuerySession::open(
        &run,
        &query::SnapshotCache::default(),
        (query::Database::Protected, None),
        super::world::partner(),
    )
    .unwrap();
    let mut paid = |numbers: &str, fresh: bool| {
        session.fresh = fresh;
        let answer = session
            .answer(&session.decide(&format!("SELECT {numbers} FROM visit")).unwrap())
            .unwrap();
        let names: Vec<String> =
            answer.schema.fields().iter().map(|it| it.name().clone()).collect();
        assert!(answer.paid[0].measured_on.parse::<jiff::civil::Date>().is_ok());
        (answer.paid[0].id.clone(), names)
    };
    let both = "COUNT(DISTINCT subscriber_id), COUNT(*)";
    assert_eq!(paid(both, false).1[2..], ["count_lo", "count_hi", "count_2_lo", "count_2_hi"]);
    assert_eq!(paid(both, true).0, paid("COUNT(DISTINCT subscriber_id)", false).0);
}

/// Asks the aggregates one after the other; each costs only what no earlier one has, and keeps its values.
fn check_extended(columns: &str, groups: &str) {
    let operator = Operator::fresh().with_reserve("0.0045");
    let mut first = BTreeMap::new();
    let mut costs = Vec::new();
    let people = "COUNT(DISTINCT subscriber_id)";
    let all = [people, "COUNT(*)", "SUM(minutes)", "MEDIAN(minutes)"];
    for asked in [&all[..1], &all[..2], &all[1..3], &all[3..], &all[..], &all[1..2], &all[..1]] {
        operator.in_session(|session| {
            let sql = format!(
                "SELECT {columns}, {} FROM visit JOIN subscriber USING (subscriber_id) GROUP BY {groups} ORDER BY 1",
                asked.join(", ")
            );
            let decision = session.decide(&sql).unwrap();
            let (due, answer) = (session.cost(&decision).unwrap().due, session.answer(&decision).unwrap());
            assert_eq!(due, answer.paid[0].charged, "{sql}");
            costs.push(due);
            let rows: Vec<Vec<String>> = answer.rows.iter().flat_map(rows).collect();
            assert!(!rows.is_empty(), "{sql}");
            for (at, aggregate) in (1..).zip(asked) {
                let own: Vec<_> = rows.iter().map(|it| [it[0].clone(), it[at].clone()]).collect();
                assert_eq!(first.entry(*aggregate).or_insert(own.clone()), &own, "{sql}");
            }
        });
    }
    let amount = Budget { rho: costs[0].rho, ..Budget::ZERO };
    assert_eq!(costs[1..], [amount, amount, amount, Budget::ZERO, Budget::ZERO, Budget::ZERO]);
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 4);
}

#[test]
fn an_aggregate_has_one_value_and_one_charge_alone_and_beside_others() {
    check_extended("gender", "gender");
    check_extended("gender", "ROLLUP (gender)");
    check_extended("site", "site");
}
