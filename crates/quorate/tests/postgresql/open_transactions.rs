//! Many drivers prepare what they repeat, and never end their transaction. Such a statement follows copies, months and withdrawals.

use std::io::Write;
use std::net::TcpStream;
use std::path::Path;

use tempfile::TempDir;
use tokio::runtime::Runtime;
use tokio_postgres::{Client, Config, NoTls, SimpleQueryMessage, Statement};

use super::copies::{SCANS, connect, text};
use super::hidden_cells::{edit, run};
use super::withdrawal::withdraw;
use super::{PASSWORD, Serving, add_user, programs};

const MONTHS: &str = "SELECT string_agg(DISTINCT period, ' ' ORDER BY period) FROM residents";

/// A message that leaves a series of messages open. psycopg ends a pipeline with it, and asyncpg prepares with it.
const FLUSH: &[u8] = b"H\0\0\0\x04";

/// A session, and its socket for messages that this driver never sends.
async fn connect_with_socket(serving: &Serving) -> (Client, TcpStream) {
    let socket = TcpStream::connect(format!("127.0.0.1:{}", serving.port)).unwrap();
    socket.set_nonblocking(true).unwrap();
    let stream = tokio::net::TcpStream::from_std(socket.try_clone().unwrap()).unwrap();
    let mut config = Config::new();
    config.user("olga").password(PASSWORD).dbname("quorate");
    let (session, connection) = config.connect_raw(stream, NoTls).await.unwrap();
    tokio::spawn(connection);
    (session, socket)
}

/// Returns the release's id.
fn release_residents(root: &Path, month: &str) -> String {
    let simulation =
        format!("--first-day {month}-05 --days 1 --subscribers 3000 --pages 0 --seed 7");
    run(root, &format!("simulate --dir {month} {simulation}"));
    run(&root.join("data"), &format!("ingest ../{month}/raw"));
    run(&root.join("data"), &format!("release run residents --period {month}"));
    let releases = std::fs::read_dir(root.join("data/releases")).unwrap();
    let mut ids = releases.map(|it| it.unwrap().file_name().into_string().unwrap());
    ids.find(|id| id.starts_with(&format!("residents-{month}"))).unwrap()
}

async fn execute(session: &Client, prepared: &Statement) -> String {
    session.query_one(prepared, &[]).await.unwrap().get(0)
}

/// Runs the statement that was prepared as `months`, over the simple protocol.
async fn reads_a_stream(session: &Client) -> bool {
    let plan = session.simple_query("EXPLAIN ANALYZE EXECUTE months").await.unwrap();
    plan.iter().any(|message| {
        matches!(message, SimpleQueryMessage::Row(line) if line.get(0).unwrap().contains("Foreign Scan"))
    })
}

#[test]
fn a_statement_follows_what_happened_while_its_transaction_or_series_was_open() {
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
        let (reader, mut socket) = connect_with_socket(&serving).await;
        reader.batch_execute(&format!("BEGIN; PREPARE months AS {MONTHS}")).await.unwrap();
        assert!(reads_a_stream(&reader).await);
        for _ in 0..SCANS {
            reads_a_stream(&reader).await;
        }
        assert!(!reads_a_stream(&reader).await, "its plan has the copies");

        let (recovering, idle) = (connect(&serving, "olga").await, connect(&serving, "olga").await);
        idle.batch_execute("BEGIN").await.unwrap();
        recovering.batch_execute("BEGIN").await.unwrap();
        let of_reader = reader.prepare(MONTHS).await.unwrap();
        let of_recovering = recovering.prepare(MONTHS).await.unwrap();
        assert_eq!(execute(&reader, &of_reader).await, "2026-10");
        assert_eq!(execute(&recovering, &of_recovering).await, "2026-10");
        recovering.batch_execute("SAVEPOINT before; SELECT 1 / 0").await.unwrap_err();

        socket.write_all(FLUSH).unwrap();
        let november = release_residents(root.path(), "2026-11");
        // The reader comes first, so that no other session has brought the database up to date.
        assert_eq!(execute(&reader, &of_reader).await, "2026-10 2026-11");
        recovering.batch_execute("ROLLBACK TO before").await.unwrap();
        assert_eq!(execute(&recovering, &of_recovering).await, "2026-10 2026-11");
        // This is refused once a transaction has run anything.
        idle.batch_execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ").await.unwrap();
        assert_eq!(text(&idle, MONTHS).await, "2026-10 2026-11");

        reader.batch_execute("COMMIT").await.unwrap();
        socket.write_all(FLUSH).unwrap();
        withdraw(&data, &november);
        assert_eq!(text(&reader, MONTHS).await, "2026-10");
    });
}
