//! What thirteen client programs sent to a PostgreSQL, sent to us: simple and extended, each statement is understood
//! and costs nothing.

use std::collections::BTreeSet;

use super::logs;
use super::serving::Serving;

#[test]
fn what_client_programs_send_is_understood_and_free() {
    let logs = logs::all();
    if logs.is_empty() {
        return;
    }
    let serving = Serving::new();
    let mut asked = 0;
    for (log, all) in logs {
        let client = serving.client(&serving.config("analyst", "quorate")).unwrap();
        for sql in BTreeSet::from_iter(all) {
            // Nothing is published here, and what makes a view is refused; the rest must do.
            let other =
                ["footfall", "CREATE", "DROP", "ERROR:", "FETCH", "CLOSE"].iter().any(|it| {
                    sql.contains(it)
                        && !sql.contains("pg_catalog")
                        && !sql.contains("information_schema")
                });
            if other || sql.trim().is_empty() {
                continue;
            }
            let told = serving.block_on(client.simple_query(&sql));
            assert!(told.is_ok(), "{}: {sql}\n{:?}", log.display(), told.err());
            if !sql.trim().trim_end_matches(';').contains(';') {
                let told = serving.block_on(client.prepare(&sql));
                assert!(told.is_ok(), "{} prepared: {sql}\n{:?}", log.display(), told.err());
            }
            asked += 1;
        }
    }
    assert!(asked > 60, "{asked}");
    let charges = engine::run::read_ledger(&serving.operator.instance).unwrap().charges();
    assert!(charges.is_empty());
}
