//! What thirteen client programs sent to a PostgreSQL, sent to us: simple and extended, each statement is understood
//! and costs nothing.

use std::collections::BTreeSet;

use super::logs;
use super::serving::{Serving, has_postgresql};

#[test]
fn what_client_programs_send_is_understood_and_free() {
    let logs = logs::all();
    if logs.is_empty() {
        return;
    }
    let serving = Serving::new();
    let (mut asked, mut wrong) = (0, Vec::new());
    for (log, all) in logs {
        let client = serving.client(&serving.config("analyst", "quorate")).unwrap();
        if has_postgresql() {
            // Only the built-in catalog takes the name of a table that is not there.
            serving.block_on(client.simple_query("CREATE TEMP TABLE footfall (a int)")).unwrap();
        }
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
            wrong.extend(told.err().map(|it| format!("{}: {sql}\n{it:?}", log.display())));
            if !sql.trim().trim_end_matches(';').contains(';') {
                let told = serving.block_on(client.prepare(&sql));
                wrong.extend(
                    told.err().map(|it| format!("{} prepared: {sql}\n{it:?}", log.display())),
                );
            }
            asked += 1;
        }
    }
    assert!(asked > 60 && wrong.is_empty(), "{asked}: {}", wrong.join("\n"));
    let charges = engine::run::read_ledger(&serving.operator.instance).unwrap().charges();
    assert!(charges.is_empty());
}
