//! Many drivers prepare what they repeat, and never end their transaction. Such a statement follows copies, months and withdrawals.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::time::Duration;

use tempfile::TempDir;
use tokio::runtime::Runtime;
use tokio_postgres::{Config, NoTls};

use super::copies::SCANS;
use super::hidden_cells::{edit, run};
use super::withdrawal::withdraw;
use super::{PASSWORD, Serving, add_user, programs};

const MONTHS: &str = "SELECT string_agg(DISTINCT period, ' ' ORDER BY period) FROM residents";

const BOTH_MONTHS: [&str; 1] = ["2026-10 2026-11"];

/// A session that sends each message as the test says, because no single driver uses all these orders.
struct Session {
    socket: TcpStream,
}

impl Session {
    fn connect(serving: &Serving) -> Self {
        let socket = TcpStream::connect(format!("127.0.0.1:{}", serving.port)).unwrap();
        socket.set_nonblocking(true).unwrap();
        Runtime::new().unwrap().block_on(async {
            let stream = tokio::net::TcpStream::from_std(socket.try_clone().unwrap()).unwrap();
            let mut config = Config::new();
            config.user("olga").password(PASSWORD).dbname("quorate");
            // The driver only logs in.
            drop(config.connect_raw(stream, NoTls).await.unwrap());
        });
        socket.set_nonblocking(false).unwrap();
        socket.set_read_timeout(Some(Duration::from_mins(2))).unwrap();
        Self { socket }
    }

    /// A session whose open transaction has planned the prepared statement `months`.
    fn with_plan(serving: &Serving) -> Self {
        let mut session = Self::connect(serving);
        let text = format!("BEGIN; PREPARE months AS {MONTHS}; EXECUTE months");
        assert_eq!(session.ask(&text), ["2026-10"]);
        session
    }

    /// The same, whose transaction has then failed after the savepoint `before`.
    fn failed(serving: &Serving) -> Self {
        let mut session = Self::with_plan(serving);
        assert_eq!(session.ask("SAVEPOINT before; SELECT 1 / 0"), ["error 22012"]);
        session
    }

    fn send(&mut self, kind: u8, body: &str) -> &mut Self {
        let length = u32::try_from(body.len() + 4).unwrap().to_be_bytes();
        self.socket.write_all(&[&[kind][..], &length, body.as_bytes()].concat()).unwrap();
        self
    }

    fn query(&mut self, text: &str) -> &mut Self {
        self.send(b'Q', &format!("{text}\0"))
    }

    /// Binds and executes a prepared statement.
    fn execute(&mut self, name: &str) -> &mut Self {
        self.send(b'B', &format!("\0{name}\0\0\0\0\0\0\0")).send(b'E', "\0\0\0\0\0")
    }

    fn parse_and_execute(&mut self, text: &str) -> &mut Self {
        self.send(b'P', &format!("\0{text}\0\0\0")).execute("")
    }

    /// Leaves the series open. psycopg ends a pipeline with this, and asyncpg prepares with it.
    fn flush(&mut self) -> &mut Self {
        self.send(b'H', "")
    }

    fn sync(&mut self) -> &mut Self {
        self.send(b'S', "")
    }

    /// The values and the errors of the next series; each row has one column.
    fn answer(&mut self) -> Vec<String> {
        let mut lines = Vec::new();
        loop {
            let mut head = [0; 5];
            self.socket.read_exact(&mut head).unwrap();
            let [kind, length @ ..] = head;
            let mut body = vec![0; usize::try_from(u32::from_be_bytes(length)).unwrap() - 4];
            self.socket.read_exact(&mut body).unwrap();
            match kind {
                b'D' => lines.push(String::from_utf8_lossy(&body[6..]).into_owned()),
                b'E' => {
                    let fields = String::from_utf8_lossy(&body);
                    let state = fields.split('\0').find_map(|field| field.strip_prefix('C'));
                    lines.push(format!("error {}", state.unwrap()));
                }
                b'Z' => return lines,
                _ => {}
            }
        }
    }

    fn ask(&mut self, text: &str) -> Vec<String> {
        self.query(text).answer()
    }

    fn reads_a_stream(&mut self) -> bool {
        self.ask("EXPLAIN ANALYZE EXECUTE months").iter().any(|line| line.contains("Foreign Scan"))
    }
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

    let mut reader = Session::with_plan(&serving);
    assert!(reader.reads_a_stream());
    for _ in 0..SCANS {
        reader.reads_a_stream();
    }
    assert!(!reader.reads_a_stream(), "its plan has the copies");

    let [mut ahead, mut failing] = [(); 2].map(|()| Session::with_plan(&serving));
    let [mut by_texts, mut by_one_text, mut by_one_series, mut beginning_anew] =
        [(); 4].map(|()| Session::failed(&serving));
    let mut idle = Session::connect(&serving);
    assert!(idle.ask("BEGIN").is_empty());
    // This statement stays unanswered until `reader` commits.
    reader.ask("SELECT pg_advisory_xact_lock(1)");
    ahead.query("SELECT pg_advisory_xact_lock(1)");
    failing.parse_and_execute("SAVEPOINT before").parse_and_execute("SELECT 1 / 0").flush();
    reader.flush();

    let november = release_residents(root.path(), "2026-11");
    // The reader comes first, so that no other session has brought the database up to date.
    assert_eq!(reader.execute("months").sync().answer(), BOTH_MONTHS);
    ahead.execute("months").sync();

    assert_eq!(by_texts.ask("EXECUTE months"), ["error 25P02"]);
    assert!(by_texts.ask("ROLLBACK TO before").is_empty());
    assert_eq!(by_texts.ask("EXECUTE months"), BOTH_MONTHS);
    assert_eq!(by_one_text.ask("ROLLBACK TO other; EXECUTE months"), ["error 3B001"]);
    assert_eq!(by_one_text.ask("ROLLBACK TO before; EXECUTE months"), BOTH_MONTHS);
    by_one_series.parse_and_execute("ROLLBACK TO before").execute("months").sync();
    assert_eq!(by_one_series.answer(), BOTH_MONTHS);
    assert_eq!(failing.execute("months").sync().answer(), ["error 22012"]);
    assert!(failing.ask("ROLLBACK TO before").is_empty());
    assert_eq!(failing.ask("EXECUTE months"), BOTH_MONTHS);

    assert!(beginning_anew.ask("ROLLBACK AND CHAIN").is_empty());
    for session in [&mut idle, &mut beginning_anew] {
        // This is refused once a transaction has run anything.
        assert!(session.ask("SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED").is_empty());
        assert_eq!(session.ask(MONTHS), BOTH_MONTHS);
    }

    reader.ask("COMMIT");
    assert_eq!(ahead.answer(), [""]);
    assert_eq!(ahead.answer(), BOTH_MONTHS);

    reader.flush();
    withdraw(&data, &november);
    assert_eq!(reader.parse_and_execute(MONTHS).sync().answer(), ["2026-10"]);
}
