//! Many drivers prepare what they repeat, and never end their transaction. Such a statement finds new copies and new months.

use std::path::Path;

use tempfile::TempDir;
use tokio::runtime::Runtime;
use tokio_postgres::{Client, SimpleQueryMessage};

use super::copies::{SCANS, connect, text};
use super::hidden_cells::{edit, run};
use super::{Serving, add_user, programs};

const MONTHS: &str = "SELECT string_agg(DISTINCT period, ' ' ORDER BY period) FROM residents";

fn release_residents(root: &Path, month: &str) {
    let simulation =
        format!("--first-day {month}-05 --days 1 --subscribers 3000 --pages 0 --seed 7");
    run(root, &format!("simulate --dir {month} {simulation}"));
    run(&root.join("data"), &format!("ingest ../{month}/raw"));
    run(&root.join("data"), &format!("release run residents --period {month}"));
}

/// Runs the statement that was prepared as `months`, over the simple protocol.
async fn reads_a_stream(session: &Client) -> bool {
    let plan = session.simple_query("EXPLAIN ANALYZE EXECUTE months").await.unwrap();
    plan.iter().any(|message| {
        matches!(message, SimpleQueryMessage::Row(line) if line.get(0).unwrap().contains("Foreign Scan"))
    })
}

#[test]
fn a_prepared_statement_finds_copies_and_months_that_came_during_its_transaction() {
    let Some(programs) = programs() else { return };
    let root = TempDir::new().unwrap();
    let data = root.path().join("data");
    run(root.path(), "init data --fixed-prices --keys keys");
    edit(
        &data.join("quorate.toml"),
        "rows = 92, stays = 40, people = 92",
        "rows = 36500, stays = 36500, people = 36500",
    );
    edit(&data.join("policy/policy.toml"), "coverage = []", "coverage = [\"BL\"]");
    release_residents(root.path(), "2026-10");
    add_user(&data, "olga", &["officer"]);
    let serving = Serving::start(&data, programs, true);
    serving.until_ready("olga");
    Runtime::new().unwrap().block_on(async {
        let reader = connect(&serving, "olga").await;
        reader.batch_execute(&format!("BEGIN; PREPARE months AS {MONTHS}")).await.unwrap();
        assert!(reads_a_stream(&reader).await);
        for _ in 0..SCANS {
            reads_a_stream(&reader).await;
        }
        assert!(!reads_a_stream(&reader).await, "its plan has the copies");

        let (recovering, idle) = (connect(&serving, "olga").await, connect(&serving, "olga").await);
        idle.batch_execute("BEGIN").await.unwrap();
        recovering.batch_execute("BEGIN").await.unwrap();
        let mut prepared = Vec::new();
        for session in [&reader, &recovering] {
            let months = session.prepare(MONTHS).await.unwrap();
            assert_eq!(session.query_one(&months, &[]).await.unwrap().get::<_, &str>(0), "2026-10");
            prepared.push((session, months));
        }
        recovering.batch_execute("SAVEPOINT before; SELECT 1 / 0").await.unwrap_err();

        release_residents(root.path(), "2026-11");
        recovering.batch_execute("ROLLBACK TO before").await.unwrap();
        for (session, months) in &prepared {
            let months = session.query_one(months, &[]).await.unwrap();
            assert_eq!(months.get::<_, &str>(0), "2026-10 2026-11");
        }
        // This is refused once a transaction has run anything.
        idle.batch_execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ").await.unwrap();
        assert_eq!(text(&idle, MONTHS).await, "2026-10 2026-11");
    });
}
