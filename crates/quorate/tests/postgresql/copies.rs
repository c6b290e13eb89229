//! What is read often is copied into a user's PostgreSQL, however the client reads it, and a copy has the rows of its stream.

use std::fs;

use tokio::runtime::Runtime;
use tokio_postgres::Client;

use super::{PASSWORD, Serving, add_user, operator, programs};

/// So many whole scans pay for a copy of any stream, which the next statement finds.
pub const SCANS: usize = 4;

pub async fn connect(serving: &Serving, user: &str) -> Client {
    let address = format!(
        "host=127.0.0.1 port={} dbname=quorate user={user} password='{PASSWORD}'",
        serving.port
    );
    server::mirror::connect(&address).await.unwrap()
}

fn digest_of(table: &str) -> String {
    format!(
        "SELECT count(*) || ' ' || md5(string_agg(own::text, '' ORDER BY own::text)) FROM {table} own"
    )
}

pub async fn text(session: &Client, sql: &str) -> String {
    session.query_one(sql, &[]).await.unwrap().get(0)
}

async fn is_streamed(session: &Client, table: &str) -> bool {
    let plan = session.query(&format!("EXPLAIN TABLE {table}"), &[]).await.unwrap();
    plan.iter().any(|line| line.get::<_, &str>(0).contains("Foreign Scan"))
}

/// Reads a table until it is copied, in a transaction whose snapshot is older than the copy.
async fn copy_during_a_transaction(session: &Client, table: &str) {
    session.batch_execute("BEGIN ISOLATION LEVEL REPEATABLE READ").await.unwrap();
    let streamed = text(session, &digest_of(table)).await;
    assert!(is_streamed(session, table).await, "a first look copies nothing");
    let planned_before = session.prepare(&digest_of(table)).await.unwrap();
    for _ in 0..SCANS {
        assert_eq!(
            session.query_one(&planned_before, &[]).await.unwrap().get::<_, &str>(0),
            streamed
        );
    }
    assert!(!is_streamed(session, table).await);
    assert_eq!(text(session, &digest_of(table)).await, streamed);
    session.batch_execute("COMMIT").await.unwrap();
}

#[test]
fn a_table_that_is_read_often_is_copied_and_follows_the_agreement() {
    let Some(programs) = programs() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    let agreement = data.join("agreements/uni-leeds.toml");
    let terms = fs::read_to_string(&agreement).unwrap();
    fs::write(&agreement, terms.replace("[\"SG\"]", "[\"SG1\", \"SG2\"]")).unwrap();
    add_user(&data, "olga", &["officer"]);
    add_user(&data, "ada", &["analyst", "--partner", "uni-leeds"]);
    let serving = Serving::start(&data, programs, true);
    serving.until_ready("olga");
    serving.until_ready("ada");
    Runtime::new().unwrap().block_on(async {
        // A prepared statement names its table only once.
        let session = connect(&serving, "olga").await;
        let prepared = session.prepare(&digest_of("residents")).await.unwrap();
        let streamed: String = session.query_one(&prepared, &[]).await.unwrap().get(0);
        for _ in 0..SCANS {
            assert_eq!(
                session.query_one(&prepared, &[]).await.unwrap().get::<_, &str>(0),
                streamed
            );
        }
        assert!(!is_streamed(&session, "residents").await);

        // A row at a time pays only for the smallest stream of a small table, and the others follow it.
        session.batch_execute("BEGIN").await.unwrap();
        for _ in 0..SCANS {
            session.batch_execute("TABLE web_audience LIMIT 1").await.unwrap();
        }
        assert!(!is_streamed(&session, "web_audience").await);
        session.batch_execute("COMMIT").await.unwrap();

        // A sample needs the rows in the table itself, so the copies of its streams go.
        copy_during_a_transaction(&session, "presence").await;
        let copied = text(&session, &digest_of("presence")).await;
        assert_eq!(
            text(&session, &digest_of("(SELECT * FROM presence TABLESAMPLE SYSTEM (100))")).await,
            copied
        );
        let children =
            "SELECT count(*)::text FROM pg_inherits WHERE inhparent = 'presence'::regclass";
        assert_eq!(text(&session, children).await, "0");

        let districts =
            "SELECT string_agg(DISTINCT district, ' ') FROM residents WHERE district <> 'all'";
        let session = connect(&serving, "ada").await;
        copy_during_a_transaction(&session, "residents").await;
        assert_eq!(text(&session, districts).await, "SG1 SG2");
        fs::write(&agreement, terms.replace("[\"SG\"]", "[\"SG1\"]")).unwrap();
        let session = connect(&serving, "ada").await;
        assert!(!is_streamed(&session, "residents").await, "the copy was filled anew");
        assert_eq!(text(&session, districts).await, "SG1");
    });
}
