//! A partner whose agreement covers only some places can ask and read only about those.

use std::sync::Mutex;
use std::time::Instant;

use engine::run::{Partner, Places, Run, read_ledger};
use query::{Database, QuerySession, SnapshotCache};
use reference::Geography;

use super::wire::rows;
use super::world::{Operator, partner};

/// The partner, for these places alone.
pub fn confined(codes: &[&str]) -> Partner {
    let codes: Vec<String> = codes.iter().map(|it| (*it).to_owned()).collect();
    let places = Places::new(Geography::built_in(), &codes).unwrap();
    Partner { places: Some(places), ..partner() }
}

#[test]
fn questions_are_about_the_places_of_the_agreement() {
    let operator = Operator::fresh();
    let run = operator.run();
    let session = |of| {
        QuerySession::open(&run, &SnapshotCache::default(), (Database::Protected, None), of)
            .unwrap()
    };
    let own = session(confined(&["AB10"]));
    for sql in [
        "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber WHERE district = 'AB10'",
        "SELECT gender, COUNT(*) FROM subscriber WHERE sector IN ('AB10 1') GROUP BY gender",
        "SELECT hour, COUNT(*) FROM presence WHERE area = 'AB10' GROUP BY hour",
        "SELECT COUNT(*) FROM visit JOIN subscriber USING (subscriber_id) WHERE district = 'AB10'",
        "SELECT COUNT(*) FROM subscriber WHERE district = 'AB10' AND gender = 'F'",
    ] {
        own.decide(sql).unwrap_or_else(|cause| panic!("{sql}: {cause}"));
    }
    let outside = [
        "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber",
        "SELECT district, COUNT(DISTINCT subscriber_id) FROM subscriber GROUP BY district",
        "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber WHERE district IN ('AB10', 'M1')",
        "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber WHERE area = 'AB'",
        "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber WHERE gender = 'F'",
        "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber WHERE district IS NULL",
        "SELECT COUNT(*) FROM presence",
        "SELECT COUNT(*) FROM presence WHERE area = 'M1'",
        "SELECT COUNT(*) FROM visit",
        "SELECT COUNT(*) FROM subscriber WHERE district = 'AB10' UNION ALL SELECT COUNT(*) FROM visit",
        "EXPLAIN PRIVACY SELECT COUNT(*) FROM visit",
    ];
    for sql in outside {
        let refused = own.decide(sql).err().unwrap_or_else(|| panic!("{sql} is decided"));
        assert_eq!(refused.code(), "A07", "{sql}");
    }
    let priced =
        own.decide("SELECT dp_cost('SELECT COUNT(*) FROM visit')").and_then(|it| own.answer(&it));
    assert_eq!(priced.err().unwrap().code(), "A07");
    // The restriction also applies to stored answers.
    let whole = session(partner());
    whole.answer(&whole.decide(outside[1]).unwrap()).unwrap();
    assert_eq!(own.decide(outside[1]).err().unwrap().code(), "A07");
    let all = session(confined(&["AB", "M", "EH"]));
    all.decide("SELECT COUNT(DISTINCT subscriber_id) FROM subscriber WHERE area = 'AB'").unwrap();
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 1);
}

#[test]
fn released_tables_have_the_rows_of_the_places_of_the_agreement() {
    let operator = Operator::fresh().with_products();
    let run = operator.run();
    run.product("residents", "2026-10".parse().unwrap()).unwrap();
    // Tables are cached separately for each partner's places.
    let cache = SnapshotCache::default();
    let read = |of: Partner| -> Vec<Vec<String>> {
        let session = QuerySession::open(&run, &cache, (Database::Released, None), of).unwrap();
        let sql =
            "SELECT sector, district, area, region, people FROM residents ORDER BY 1, 2, 3, 4";
        let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
        answer.rows.iter().flat_map(rows).collect()
    };
    let whole = read(partner());
    let own = read(confined(&["AB10"]));
    assert!(!own.is_empty() && own.len() < whole.len());
    for row in &own {
        assert!(row[0].starts_with("AB10 ") || row[1] == "AB10", "{row:?}");
    }
    let is_own = |row: &&Vec<String>| row[0].starts_with("AB10 ") || row[1] == "AB10";
    assert_eq!(own, whole.iter().filter(is_own).cloned().collect::<Vec<_>>());
    assert_eq!(read(partner()), whole);
    // A group's share of a site's people would reveal the site's total over all places.
    run.product("web_audience", "2026-10".parse().unwrap()).unwrap();
    let geography = Geography::built_in();
    let sector = geography.sectors.iter().find(|it| it.code == "AB10 1").unwrap();
    let region = &geography.regions[usize::from(sector.region)].code;
    let shares = |of: Partner| -> Vec<Vec<String>> {
        let session = QuerySession::open(&run, &cache, (Database::Released, None), of).unwrap();
        let sql = "SELECT COUNT(*), COUNT(composition_of), COUNT(composition), COUNT(index), COUNT(reach_of) \
                   FROM web_audience";
        let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
        answer.rows.iter().flat_map(rows).collect()
    };
    let (own, all) = (shares(confined(&[region])), shares(partner()));
    let number = |of: &[Vec<String>], at: usize| of[0][at].parse::<u32>().unwrap();
    assert!(number(&own, 0) > 0, "{own:?}");
    assert!(number(&all, 1) > 0, "{all:?}");
    assert_eq!([1, 2, 3].map(|at| number(&own, at)), [0; 3], "{own:?}");
}

/// A reader of the ledger sees the charge of a running count only when it may become visible, not earlier.
#[test]
fn a_charge_is_seen_when_its_count_may_be() {
    let operator = Operator::fresh();
    let seen = Mutex::new(Vec::new());
    let pace = |_: Instant| {
        let charges = read_ledger(&operator.instance).unwrap().charges().len();
        seen.lock().unwrap().push(charges);
    };
    let run = Run { pace: &pace, ..operator.run() };
    let session =
        QuerySession::open(&run, &SnapshotCache::default(), (Database::Protected, None), partner())
            .unwrap();
    for sql in [
        "SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender",
        "SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender",
        "SELECT hour, COUNT(*) AS n FROM visit GROUP BY hour",
    ] {
        session.answer(&session.decide(sql).unwrap()).unwrap();
    }
    assert_eq!(*seen.lock().unwrap(), [0, 1]);
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 2);
}

#[test]
fn a_charge_and_its_answer_have_their_minute_and_no_second() {
    let operator = Operator::fresh();
    let sql = "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber";
    let plan = operator.in_session(|it| it.decide(sql).unwrap().plans().next().unwrap().clone());
    let answer = operator.run().question(&plan, (&partner(), false)).unwrap();
    let history = read_ledger(&operator.instance).unwrap();
    let mut times = history.entries().iter().map(|it| &it.at);
    assert!(answer.publication.manifest.created.ends_with(":00Z"));
    assert!(times.all(|it| it.ends_with(":00Z")));
}

#[test]
fn a_release_waits_for_a_tick_before_its_charge_and_before_its_publication() {
    let operator = Operator::fresh().with_products();
    let seen = Mutex::new(Vec::new());
    let pace = |_: Instant| {
        let charges = read_ledger(&operator.instance).unwrap().charges();
        let published = charges.iter().filter(|it| matches!(it.state, ledger::State::Published(_)));
        seen.lock().unwrap().push((charges.len(), published.count()));
    };
    Run { pace: &pace, ..operator.run() }.product("residents", "2026-10".parse().unwrap()).unwrap();
    assert_eq!(*seen.lock().unwrap(), [(0, 0), (1, 0)]);
}

/// Pages read `data.parquet` and statements read `data.csv`: both give each partner the same rows.
#[test]
fn the_tables_of_pages_have_the_rows_of_the_released_tables() {
    let operator = Operator::fresh().with_products();
    let (run, cache) = (operator.run(), SnapshotCache::default());
    let geography = Geography::built_in();
    let region = &geography.regions[usize::from(geography.sectors[0].region)].code;
    for product in ["presence", "web_audience"] {
        run.product(product, "2026-10".parse().unwrap()).unwrap();
    }
    for of in [partner(), confined(&["AB10"]), confined(&[region])] {
        let session = QuerySession::open(&run, &cache, (Database::Released, None), of).unwrap();
        for current in session.current(None).unwrap() {
            let whole = session.planner.released().table(current.product).unwrap().unwrap();
            let (whole, mut start) = (whole.rows(), 0);
            let names: Vec<&str> =
                whole.schema_ref().fields().iter().map(|it| it.name().as_str()).collect();
            assert_eq!(current.described().unwrap().columns.fields().len(), names.len());
            for table in current.tables("2026-10").unwrap() {
                let own = table.rows(&[], &names).unwrap();
                let same = whole.slice(start, own.num_rows());
                // SQL adds `period` before the columns of the file, and `hidden_at_most` after them.
                for name in &names[1..names.len() - 1] {
                    assert_eq!(
                        own.column_by_name(name),
                        same.column_by_name(name),
                        "{}",
                        table.name
                    );
                }
                start += own.num_rows();
            }
            assert_eq!(start, whole.num_rows(), "{}", current.product);
        }
    }
}
