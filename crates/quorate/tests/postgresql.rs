//! What was published, in a PostgreSQL: in a copy that an operator keeps, and in those that `quorate serve` has for its users.
//!
//! `QUORATE_POSTGRESQL` names the folder of its programs; `cargo xtask check` makes one where it can. Without it, and where none
//! is installed, the tests report a skip.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

#[path = "postgresql/agreements.rs"]
mod agreements;
#[path = "postgresql/certificates.rs"]
mod certificates;
#[path = "postgresql/copies.rs"]
mod copies;
#[path = "postgresql/database.rs"]
mod database;
#[path = "postgresql/dates.rs"]
mod dates;
#[path = "postgresql/differential.rs"]
mod differential;
#[path = "postgresql/estimates.rs"]
mod estimates;
#[path = "postgresql/figures.rs"]
mod figures;
#[path = "postgresql/hidden_cells.rs"]
mod hidden_cells;
#[path = "postgresql/limits.rs"]
mod limits;
#[path = "../../server/tests/protocols/logs.rs"]
mod logs;
#[path = "postgresql/mirror.rs"]
mod mirror;
#[path = "postgresql/open_transactions.rs"]
mod open_transactions;
#[path = "postgresql/promises.rs"]
mod promises;
#[path = "postgresql/statements.rs"]
mod statements;
#[path = "postgresql/withdrawal.rs"]
mod withdrawal;

use database::{Postgres, programs};
use statements::Statements;

/// The program under test; long runs name an optimised one in `QUORATE_PROGRAM`.
fn program() -> PathBuf {
    std::env::var_os("QUORATE_PROGRAM")
        .unwrap_or_else(|| env!("CARGO_BIN_EXE_quorate").into())
        .into()
}

fn quorate(folder: &Path, arguments: &[&str]) -> Output {
    let mut command = Command::new(program());
    command.args(arguments).current_dir(folder).env("XDG_STATE_HOME", folder.join("state"));
    command.output().unwrap()
}

/// An operator who has published, and has an agreement with one partner about one product in one place.
fn operator() -> TempDir {
    static PUBLISHED: LazyLock<PathBuf> = LazyLock::new(|| {
        let folder = TempDir::new_in(env!("CARGO_TARGET_TMPDIR")).unwrap().keep();
        let demo = [
            "demo",
            "--subscribers",
            "20000",
            "--days",
            "1",
            "--months",
            "1",
            "--fixed-prices",
            "--no-serve",
            "--dir",
            "demo",
        ];
        assert!(quorate(&folder, &demo).status.success());
        folder.canonicalize().unwrap()
    });
    let folder = TempDir::new().unwrap();
    assert!(
        Command::new("cp")
            .arg("-a")
            .arg(PUBLISHED.join("demo"))
            .arg(folder.path())
            .status()
            .unwrap()
            .success()
    );
    let data = folder.path().join("demo/data");
    // The copy has keys of its own.
    let config = fs::read_to_string(data.join("quorate.toml")).unwrap();
    let config = config.replace(PUBLISHED.to_str().unwrap(), folder.path().to_str().unwrap());
    fs::write(data.join("quorate.toml"), config).unwrap();
    let agreement = "purposes = [\"transport\"]\nproducts = [\"residents\"]\nquestions = false\nareas = [\"SG\"]\n\
                     share = \"0\"\nexpires = 2999-12-31\nauthority = false\n[periods]\nfrom = \"2026-01\"\n";
    fs::create_dir_all(data.join("agreements")).unwrap();
    fs::write(data.join("agreements/uni-leeds.toml"), agreement).unwrap();
    folder
}

#[test]
fn a_copy_is_what_was_published_and_each_partner_sees_its_own() {
    let Some(database) = Postgres::start() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    let address = database.address();
    let run = |arguments: &[&str]| {
        let reply = quorate(&data, &[&["mirror"], arguments, &[&address]].concat());
        (reply.status.code(), String::from_utf8([reply.stdout, reply.stderr].concat()).unwrap())
    };
    let (code, reply) = run(&[]);
    assert_eq!(code, Some(0), "{reply}");
    assert_eq!(run(&["check"]).0, Some(0));
    let (_, json) = run(&["check", "--json"]);
    for key in ["table", "rows", "written", "state"] {
        assert!(json.contains(&format!("\"{key}\":")), "{json}");
    }
    // As the files have it, row by row.
    let released = quorate(
        &data,
        &["query", "SELECT count(*), sum(people), count(people) FROM released.residents", "--csv"],
    );
    let released = String::from_utf8(released.stdout).unwrap();
    let copied =
        database.ask("SELECT count(*), sum(people), count(people) FROM released.residents");
    assert_eq!(released.lines().nth(1).unwrap().replace(',', "|"), copied);
    // A partner has what its agreement says, and no more.
    assert_eq!(database.ask("SELECT string_agg(tablename, ' ' ORDER BY 1) FROM pg_tables WHERE schemaname = 'released_uni_leeds' AND tablename !~ '^residents__|^dim_'"), "residents residents_all");
    assert_eq!(database.ask("SELECT count(*) FROM released_uni_leeds.residents__district WHERE district NOT LIKE 'SG%'"), "0");
    assert_eq!(database.ask("SELECT count(*) FROM released_uni_leeds.residents WHERE district NOT IN ('all') AND district NOT LIKE 'SG%'"), "0");
    assert_eq!(
        database.ask(
            "SET ROLE quorate_uni_leeds; SELECT count(*) > 0 FROM released_uni_leeds.residents"
        ),
        "t"
    );
    let may = "SELECT has_schema_privilege('quorate_uni_leeds', 'released', 'USAGE'), \
               has_table_privilege('quorate_uni_leeds', 'released_uni_leeds.residents', 'UPDATE')";
    assert_eq!(database.ask(may), "f|f");
    // What somebody changes is found, and put right.
    database.ask(
        "UPDATE released.presence SET people = people + 1 WHERE people IS NOT NULL; \
         GRANT USAGE ON SCHEMA released TO quorate_uni_leeds; GRANT UPDATE ON released_uni_leeds.residents TO quorate_uni_leeds",
    );
    let (code, reply) = run(&["check"]);
    let found = [
        "[M01]",
        "released.presence",
        "privileges on released,",
        "privileges on released_uni_leeds",
    ];
    assert!(code == Some(5) && found.iter().all(|it| reply.contains(it)), "{reply}");
    assert_eq!(run(&[]).0, Some(0));
    assert_eq!(database.ask(may), "f|f");
    what_is_withdrawn_or_frozen_leaves_at_once(&database, &data);
    // Neither a view nor an invalid agreement keeps rows readable, and the view stays.
    database.ask("CREATE VIEW own AS TABLE released_uni_leeds.residents");
    fs::write(data.join("agreements/uni-leeds.toml"), "wrong").unwrap();
    let (code, reply) = run(&[]);
    assert!(
        code != Some(0) && reply.contains("residents: emptied") && reply.contains("[A06]"),
        "{reply}"
    );
    assert_eq!(database.ask("SELECT count(*) FROM own"), "0");
    // An agreement that is gone takes its schema with it.
    fs::remove_file(data.join("agreements/uni-leeds.toml")).unwrap();
    assert_eq!(run(&["check"]).0, Some(0));
    database.ask("DROP VIEW own");
    assert_eq!(run(&[]).0, Some(0));
    assert_eq!(
        database.ask("SELECT count(*) FROM pg_namespace WHERE nspname LIKE 'released%'"),
        "1"
    );
    on_the_map(&database, &|| run(&[]).0, &|| run(&["check"]).0);
    // A schema of somebody else is never touched.
    database.ask(
        "DROP SCHEMA released CASCADE; CREATE SCHEMA released; CREATE TABLE released.own (a int)",
    );
    let (code, reply) = run(&[]);
    assert!(code == Some(1) && reply.contains("[M02]"), "{reply}");
    assert_eq!(database.ask("SELECT count(*) FROM released.own"), "0");
}

/// A withdrawal and a freeze reach the copy by themselves, the freeze even without a valid policy.
fn what_is_withdrawn_or_frozen_leaves_at_once(database: &Postgres, data: &Path) {
    let run = |words: &str| {
        let mut command = Command::new(program());
        command
            .args(words.split(' '))
            .current_dir(data)
            .stdin(fs::File::open(data.join("../typed")).unwrap());
        let reply = command.output().unwrap();
        assert!(reply.status.success(), "{words}: {reply:?}");
    };
    let has = |table: &str| database.ask(&format!("SELECT count(*) > 0 FROM {table}")) == "t";
    let [config, policy] = ["quorate.toml", "policy/policy.toml"].map(|it| data.join(it));
    let [settings, rules] = [&config, &policy].map(|it| fs::read_to_string(it).unwrap());
    fs::write(&config, format!("{settings}\n[run]\nmirror = \"{}\"\n", database.address()))
        .unwrap();
    fs::write(data.join("../typed"), "correct horse battery\n").unwrap();
    run("user add ada --role officer --password-stdin");
    fs::write(data.join("../typed"), "correct horse battery\n".repeat(2)).unwrap();
    let id = database.ask("SELECT DISTINCT release FROM released.web_audience_all");
    run(&format!("release withdraw {id} --by ada --reason wrong"));
    assert!(
        !has("released.web_audience")
            && !has("released.web_audience_all")
            && has("released.presence")
    );
    fs::write(&policy, "wrong").unwrap();
    run("freeze --partner uni-leeds --reason drill");
    assert!(!has("released_uni_leeds.residents") && has("released.residents"));
    run("freeze --reason drill");
    assert!(!has("released.residents_all"));
    fs::write(&policy, rules).unwrap();
    run("user add dan --role officer --password-stdin --by ada");
    for words in
        ["--by ada", "--by dan", "--partner uni-leeds --by ada", "--partner uni-leeds --by dan"]
    {
        run(&format!("thaw {words} --reason over"));
    }
    run(&format!("mirror {}", database.address()));
    assert!(has("released_uni_leeds.residents"));
}

/// Where the database has PostGIS, places are there with their outlines, and tables on the map.
fn on_the_map(
    database: &Postgres,
    copies: &dyn Fn() -> Option<i32>,
    checks: &dyn Fn() -> Option<i32>,
) {
    let known = "SELECT count(*) FROM pg_available_extensions WHERE name = 'postgis'";
    if database.ask(known) == "0" {
        return testkit::skip("postgis");
    }
    database.ask("CREATE EXTENSION postgis");
    assert_eq!(checks(), Some(5), "the map is missing");
    for _ in 0..2 {
        assert_eq!(copies(), Some(0));
        assert_eq!(checks(), Some(0));
    }
    let layers = "SELECT string_agg(f_table_name || ' ' || type, ', ' ORDER BY f_table_name) FROM geometry_columns \
                  WHERE f_table_name LIKE 'residents_map%' OR f_table_name LIKE 'places%'";
    let expected = "places_district MULTIPOLYGON, places_sector POINT, residents_map_district MULTIPOLYGON, \
                    residents_map_sector POINT";
    assert_eq!(database.ask(layers), expected);
    let drawn = "SELECT count(*) = (SELECT count(*) FROM released.residents WHERE district <> 'all'), bool_and(ST_IsValid(geom)), \
                 count(DISTINCT id) = count(*) FROM released.residents_map_district";
    assert_eq!(database.ask(drawn), "t|t|t");
    database.ask("UPDATE released.places_sector SET geom = ST_SetSRID(ST_Point(0, 0), 4326) WHERE code = 'AB10 1'");
    assert_eq!(checks(), Some(5));
}

/// `quorate serve` with a PostgreSQL, until the test ends.
struct Serving {
    server: Child,
    /// Has a link to the programs, where nobody else may look.
    _closed: TempDir,
    port: String,
    /// The address of HTTP.
    http: String,
    programs: PathBuf,
}

impl Drop for Serving {
    fn drop(&mut self) {
        let _ = self.server.kill();
        let _ = self.server.wait();
    }
}

const PASSWORD: &str = "one that nobody guesses";

/// `olga` with it, in Base64.
const OLGA: &str = "b2xnYTpvbmUgdGhhdCBub2JvZHkgZ3Vlc3Nlcw==";

impl Serving {
    /// With the PostgreSQL of `programs`, or without one.
    fn start(data: &Path, programs: PathBuf, with: bool) -> Self {
        let mut server = Command::new(program());
        server.args(["serve", "--flight", "off", "--http", "127.0.0.1:0"]);
        server.args(["--postgres", "127.0.0.1:0"]);
        let closed = TempDir::new().unwrap();
        symlink(&programs, closed.path().join("bin")).unwrap();
        let own = if with { closed.path().join("bin") } else { PathBuf::from("off") };
        server.arg("--postgres-programs").arg(own);
        server.current_dir(data).env("XDG_STATE_HOME", data.join("state"));
        let mut server = server.stderr(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(server.stderr.take().unwrap()).lines().map(Result::unwrap);
        let reply: Vec<String> =
            lines.by_ref().take_while(|it| !it.contains("answering")).collect();
        let part = |before: &str, end: char| {
            let mut found = reply.iter().filter_map(|it| it.split(before).nth(1));
            found.next().and_then(|it| it.split(end).next()).unwrap().to_owned()
        };
        let (port, http) = (part("port=", ' '), part("http://", '/'));
        // Whatever else it says is read, so that it may say it.
        std::thread::spawn(move || lines.for_each(drop));
        Self { server, _closed: closed, port, http, programs }
    }

    /// What each statement answers in a database, one session for all: its columns and rows, or the state of its error.
    fn each(&self, database: &str, statements: &[String]) -> Vec<String> {
        let mut psql = self.psql("olga");
        psql.args(["-d", database, "-v", "ON_ERROR_STOP=0", "-v", "VERBOSITY=sqlstate"]);
        psql.args(["-P", "tuples_only=off", "-P", "footer=off"]);
        let mut psql = psql
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let ends =
            ";\n\\if :ERROR\n\\echo ERROR :SQLSTATE :LAST_ERROR_MESSAGE\n\\endif\n\\echo =====\n";
        let text: String = statements.iter().flat_map(|it| [it.as_str(), ends]).collect();
        let mut says = psql.stdin.take().unwrap();
        let saying = std::thread::spawn(move || says.write_all(text.as_bytes()).unwrap());
        let reply = psql.wait_with_output().unwrap();
        saying.join().unwrap();
        let reply = String::from_utf8(reply.stdout).unwrap();
        reply.split("=====\n").take(statements.len()).map(str::to_owned).collect()
    }

    /// Waits until a user has a PostgreSQL: on a busy machine the first who comes is answered by the server itself.
    fn until_ready(&self, user: &str) {
        let begun = Instant::now();
        while self.ask(user, "SELECT 'ab' SIMILAR TO 'a'") != "f" {
            assert!(begun.elapsed() < Duration::from_mins(2));
        }
    }

    /// What a statement about released tables answers over HTTP, as [`Self::each`] has it, but for the names of columns.
    fn over_http(&self, asked: &Value) -> String {
        let asked = asked.to_string();
        let mut stream = TcpStream::connect(&self.http).unwrap();
        let head = format!(
            "POST /v1/query HTTP/1.0\r\nHost: {}\r\nAuthorization: Basic {OLGA}\r\nContent-Type: application/json\r\n\
             Content-Length: {}\r\n\r\n{asked}",
            self.http,
            asked.len()
        );
        stream.write_all(head.as_bytes()).unwrap();
        let mut reply = String::new();
        stream.read_to_string(&mut reply).unwrap();
        let reply: Value = serde_json::from_str(reply.split_once("\r\n\r\n").unwrap().1).unwrap();
        if let Some(code) = reply["error"]["code"].as_str() {
            return format!("ERROR {code}");
        }
        let names =
            reply["columns"].as_array().unwrap().iter().map(|it| it["name"].as_str().unwrap());
        let names: Vec<&str> = names.collect();
        let value = |it: &Value| match it {
            Value::Null => String::new(),
            Value::Bool(it) => if *it { "t" } else { "f" }.to_owned(),
            Value::String(it) => it.clone(),
            other => other.to_string(),
        };
        let rows = reply["rows"].as_array().unwrap().iter();
        let rows =
            rows.map(|row| names.iter().map(|it| value(&row[*it])).collect::<Vec<_>>().join("|"));
        rows.collect::<Vec<_>>().join("\n")
    }

    fn psql(&self, user: &str) -> Command {
        let mut psql = Command::new(self.programs.join("psql"));
        psql.args(["-XAtq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=verbose", "-h", "127.0.0.1"]);
        psql.args(["-p", &self.port, "-d", "quorate", "-U", user]).env("PGPASSWORD", PASSWORD);
        psql
    }

    /// The output that a user receives, including errors with their SQLSTATE.
    fn ask(&self, user: &str, sql: &str) -> String {
        let reply = self.psql(user).args(["-c", sql]).output().unwrap();
        String::from_utf8([reply.stdout, reply.stderr].concat()).unwrap().trim().to_owned()
    }
}

/// Whether a session computes, by the beginning of its process's title.
fn computes(session: &str) -> bool {
    let processes = fs::read_dir("/proc").unwrap().flatten();
    let mut said = processes.filter_map(|it| fs::read_to_string(it.path().join("cmdline")).ok());
    said.any(|it| it.starts_with(session) && it.contains("SELECT"))
}

/// What is done about a user who is given a password.
fn with_password(data: &Path, arguments: &[&str], password: &str) {
    let mut done = Command::new(program());
    done.arg("user").args(arguments).arg("--password-stdin");
    done.current_dir(data).env("XDG_STATE_HOME", data.join("state"));
    let mut done = done.stdin(Stdio::piped()).stdout(Stdio::null()).spawn().unwrap();
    done.stdin.take().unwrap().write_all(password.as_bytes()).unwrap();
    assert!(done.wait().unwrap().success());
}

fn add_user(data: &Path, name: &str, role: &[&str]) {
    with_password(data, &[&["add", name, "--role"], role].concat(), PASSWORD);
}

fn set_password(data: &Path, name: &str, password: &str) {
    with_password(data, &["password", name], password);
}

#[test]
fn whoever_reads_released_tables_has_a_postgresql_of_his_own() {
    let Some(programs) = programs() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    add_user(&data, "olga", &["officer"]);
    add_user(&data, "ada", &["analyst", "--partner", "uni-leeds"]);
    let serving = Serving::start(&data, programs, true);
    serving.until_ready("olga");
    // It is PostgreSQL: what it answers, and what it refuses, is PostgreSQL's.
    let of_two = "FROM (VALUES (3::bigint, 8::bigint), (4, 9)) t(a, b)";
    for (sql, answer) in [
        (format!("SELECT round(sum(a) / sum(b), 4), round(avg(a), 1) {of_two}"), "0.4118|3.5"),
        (format!("SELECT count(*) {of_two} WHERE a = ANY ('{{3,5}}')"), "1"),
        ("SELECT 2.5::int, -2 ^ 2, 'abc' SIMILAR TO 'b', current_user".to_owned(), "3|4|f|olga"),
        ("CREATE TEMP TABLE own AS SELECT 1 AS a; SELECT a FROM own".to_owned(), "1"),
        // pgAdmin hides databases that PostgreSQL begins with.
        ("SELECT string_agg(datname, ' ' ORDER BY datname), min(oid::int) >= 16384 FROM pg_database".to_owned(), "figures protected quorate|t"),
    ] {
        assert_eq!(serving.ask("olga", &sql), answer, "{sql}");
    }
    for (sql, state) in [
        ("SELECT 9223372036854775807 + 1", "22003"),
        ("SELECT 1.0 / 0", "22012"),
        ("DELETE FROM released.residents", "42501"),
        ("CREATE TABLE own (a int)", "42501"),
        ("SELECT count(*) FROM visit", "42P01"),
        ("SELECT pg_read_file('/etc/passwd')", "42501"),
    ] {
        let reply = serving.ask("olga", sql);
        assert!(reply.contains(&format!("ERROR:  {state}: ")), "{sql}: {reply}");
        assert_eq!(reply.contains("dbname=protected"), sql.contains("visit"), "{reply}");
    }
    // The rows are those that were published; a partner has those of its agreement.
    let all = "SELECT count(*), sum(people), count(people) FROM released.residents";
    let reply = quorate(&data, &["query", all, "--csv"]);
    let reply = String::from_utf8(reply.stdout).unwrap();
    let own = serving.ask("olga", all);
    let (row, notice) = own.split_once('\n').unwrap();
    assert_eq!(reply.lines().nth(1).unwrap().replace(',', "|"), row);
    assert!(notice.contains("count the same people again"), "{notice}");
    let elsewhere = "SELECT count(*) > 0, count(*) FILTER (WHERE district <> 'all' AND district NOT LIKE 'SG%') \
                     FROM residents";
    assert_eq!(serving.ask("ada", elsewhere), "t|0");
    assert!(serving.ask("ada", "SELECT 1 FROM released.presence").contains("42P01"));
    let users =
        "SELECT string_agg(rolname, ' ' ORDER BY 1) FROM pg_roles WHERE rolname NOT LIKE 'pg%'";
    assert_eq!(serving.ask("ada", users), "_quorate ada", "nobody learns who else reads");
    // What else is agreed is there soon.
    let agreement = data.join("agreements/uni-leeds.toml");
    let more = fs::read_to_string(&agreement)
        .unwrap()
        .replace("[\"residents\"]", "[\"residents\", \"presence\"]");
    fs::write(agreement, more).unwrap();
    let begun = Instant::now();
    while serving.ask("ada", "SELECT count(*) > 0 FROM presence WHERE present_in LIKE 'SG%'") != "t"
    {
        assert!(begun.elapsed() < Duration::from_mins(1));
    }
    // Whoever is not let in any more reads nothing more, in a session that is open too.
    let mut open = serving
        .psql("ada")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let (mut says, reply) = (open.stdin.take().unwrap(), open.stdout.take().unwrap());
    says.write_all(b"SELECT 'in';\n").unwrap();
    assert_eq!(BufReader::new(reply).lines().next().unwrap().unwrap(), "in");
    assert!(quorate(&data, &["user", "disable", "ada"]).status.success());
    says.write_all(b"SELECT 'still in';\n").unwrap();
    drop(says);
    let reply = open.wait_with_output().unwrap();
    assert!(String::from_utf8_lossy(&reply.stderr).contains("A08"), "{reply:?}");
    // What hears nobody while it computes ends all the same when its client has left.
    let mut deaf = serving.psql("olga");
    deaf.args(["-c", "SELECT strpos(repeat('a', 20000000), 'b' || repeat('a', 2000000))"]);
    let mut deaf = deaf.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
    let begun = Instant::now();
    for is_wanted in [true, false] {
        while computes("postgres: olga quorate") != is_wanted {
            assert!(begun.elapsed() < Duration::from_mins(1), "{is_wanted}");
            std::thread::yield_now();
        }
        deaf.kill().unwrap();
    }
    deaf.wait().unwrap();
    // A server that is killed leaves no database behind.
    let prefix = format!("quorate-postgresql-{}-", serving.server.id());
    let left = || {
        let all = fs::read_dir(std::env::temp_dir()).unwrap().flatten();
        all.filter(|it| it.file_name().to_string_lossy().starts_with(&prefix)).count()
    };
    assert!(left() > 0);
    drop(serving);
    let begun = Instant::now();
    while left() > 0 {
        assert!(begun.elapsed() < Duration::from_mins(1));
        std::thread::yield_now();
    }
}

/// What a question comes to on the command line, and what PostgreSQL makes of it in `protected`.
#[test]
fn questions_are_asked_in_a_postgresql_of_ones_own() {
    let Some(programs) = programs() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    let agreement = fs::read_to_string(data.join("agreements/uni-leeds.toml")).unwrap();
    let agreement = agreement.replace("questions = false", "questions = true");
    let agreement = agreement.replace("\"SG\"", "").replace("share = \"0\"", "share = \"1\"");
    fs::write(data.join("agreements/uni-leeds.toml"), agreement).unwrap();
    add_user(&data, "ada", &["analyst", "--partner", "uni-leeds"]);
    let serving = Serving::start(&data, programs, true);
    serving.until_ready("ada");
    let ask = |sql: &str| {
        let mut psql = serving.psql("ada");
        psql.args(["-d", "protected"]).env("PGOPTIONS", "-c quorate.purpose=transport");
        let reply = psql.args(["-c", sql]).output().unwrap();
        (
            String::from_utf8(reply.stdout).unwrap().trim().to_owned(),
            String::from_utf8(reply.stderr).unwrap(),
        )
    };
    let of = "SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender ORDER BY gender";
    let (answer, notices) = ask(of);
    assert!(notices.contains("charged rho 0.0005"), "{answer}{notices}");
    let printed = quorate(&data, &["query", of, "--csv"]);
    let printed = String::from_utf8(printed.stdout).unwrap();
    let printed: Vec<String> = printed
        .lines()
        .skip(1)
        .map(|it| it.split(',').take(2).collect::<Vec<_>>().join("|"))
        .collect();
    assert_eq!(answer, printed.join("\n"));
    // What was asked is free, and PostgreSQL makes of it what it makes of any number.
    let inner =
        "(SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender)";
    let sum: i64 =
        printed.iter().map(|it| it.split('|').nth(1).unwrap().parse::<i64>().unwrap()).sum();
    for (sql, expected) in [
        (format!("SELECT sum(n), pg_typeof(sum(n)), 'ab' SIMILAR TO 'a' FROM {inner} q"), format!("{sum}|numeric|f")),
        (
            format!("CREATE TEMP TABLE own AS SELECT * FROM {inner} q; SELECT sum(n) * 1.5 FROM own"),
            format!("{}", sum * 3 / 2) + if sum % 2 == 0 { ".0" } else { ".5" },
        ),
        (format!("SELECT bool_and(lo(n) < n AND n < hi(q.n)) FROM {inner} q"), "t".to_owned()),
        // One question within what is made of another.
        (
            format!(
                "SELECT COUNT(DISTINCT subscriber_id) - (SELECT min(n) FROM {inner} q) FROM subscriber GROUP BY gender \
                 ORDER BY 1 LIMIT 1"
            ),
            "0".to_owned(),
        ),
        (
            format!("WITH v AS (SELECT * FROM subscriber) {}", of.replace("FROM subscriber", "FROM v")),
            printed.join("\n"),
        ),
        (format!("COPY {inner} TO STDOUT (FORMAT csv, DELIMITER '|')"), String::new()),
        (format!("SELECT * FROM {inner} q LIMIT 0"), String::new()),
        ("SELECT count(*) > 0 FROM residents".to_owned(), "t".to_owned()),
        (
            "SELECT string_agg(table_name, ' ' ORDER BY table_name) FROM information_schema.tables WHERE table_schema = 'protected'".to_owned(),
            "dim_area dim_site located_visit presence routine stay stay_site subscriber trip visit zone_presence".to_owned(),
        ),
    ] {
        let (reply, notices) = ask(&sql);
        assert!(!notices.contains("charged rho"), "{sql}: {notices}");
        if sql.starts_with("COPY") {
            let mut rows: Vec<&str> = reply.lines().collect();
            rows.sort_unstable();
            assert_eq!(rows, printed, "{notices}");
        } else {
            assert_eq!(reply.trim_start_matches("SELECT 2\n"), expected, "{sql}: {notices}");
        }
    }
    let exact =
        "SELECT AVG(minutes) = SUM(minutes) / COUNT(*), pg_typeof(hi(SUM(minutes))) FROM visit";
    let (reply, notices) = ask(exact);
    assert_eq!(reply, "t|numeric", "{notices}");
    let (reply, notices) =
        ask("SELECT 2 * percentile_cont(0.5) WITHIN GROUP (ORDER BY minutes) < 60 FROM visit");
    assert_eq!(reply, "t", "{notices}");
    let budget = ask("SELECT dp_budget()").0;
    let explained =
        ask("EXPLAIN PRIVACY SELECT site, COUNT(DISTINCT subscriber_id) FROM visit GROUP BY site");
    assert!(
        explained.0.contains("cost rho") && ask("SELECT dp_budget()").0 == budget,
        "{explained:?}"
    );
    let misspelt = ask("/* tag */ SET quorate.withn = 5000").1;
    assert!(misspelt.contains("unknown setting \"quorate.withn\""), "{misspelt}");
    around_a_question(&ask, inner);
    refused_without_charge(&ask);
    assert_eq!(ask("SELECT dp_budget()").0, budget, "what cannot be done is not charged");
    refused_beforehand(&serving, &|| ask("SELECT dp_budget()").0);
    // All questions of one text are asked before any of its statements runs.
    for (sql, state) in [
        ("SELECT COUNT(*) FROM visit; SELECT nothing", "42703"),
        ("BEGIN; SELECT 1 / 0; SELECT COUNT(*) FROM visit", "22012"),
    ] {
        assert!(ask(sql).1.contains(&format!("ERROR:  {state}: ")), "{sql}");
    }
    prepared(&serving, &printed);
}

/// A statement means the same over a question as over a table with its answer, whether intervals are on or off.
fn around_a_question(ask: &dyn Fn(&str) -> (String, String), question: &str) {
    let table = format!(
        "CREATE TEMP TABLE own AS SELECT gender, generate_series(1, n) AS subscriber_id FROM {question} q"
    );
    for sql in [
        "SELECT *, rank() OVER (ORDER BY n DESC) FROM (#) q ORDER BY 3, 1",
        "SELECT c FROM (SELECT *, 7 FROM (#) q) z(a, b, c)",
        "SELECT row_to_json(q) FROM (#) q ORDER BY gender",
        "WITH a AS (#) SELECT b::text FROM a b ORDER BY 1",
        "SELECT * FROM (#) q UNION ALL SELECT 'X', 1 ORDER BY 1",
        "SELECT (SELECT count(*) FROM (# HAVING EXISTS (SELECT 1 WHERE gender = 'F')) z) FROM (VALUES ('F')) o(gender)",
        "SELECT w, gender FROM (VALUES ('F', 12345678901234567890.5)) t(g, w), LATERAL (# HAVING gender = t.g) q",
        "SELECT gender FROM (#) q WHERE 1 = 1.0 ORDER BY 1",
    ] {
        let sql = sql.replace('#', question.trim_matches(['(', ')']));
        let expected = ask(&format!("{table}; {}", sql.replace("FROM subscriber", "FROM own")));
        assert!(!expected.0.is_empty(), "{sql}: {}", expected.1);
        let reply = ask(&format!("{sql}; SET quorate.intervals = on; {sql}"));
        assert_eq!(reply.0, format!("{0}\n{0}", expected.0), "{sql}: {}", reply.1);
    }
}

/// What is refused with its code, and charges nobody.
fn refused_without_charge(ask: &dyn Fn(&str) -> (String, String)) {
    for name in query::view::ALL.map(|it| it.name) {
        let reply = ask(&format!(
            "DO $$ BEGIN EXECUTE 'CREATE TEMP TABLE {name} (subscriber_id int)'; END $$; \
             SELECT COUNT(DISTINCT subscriber_id) FROM {name}"
        ));
        assert!(
            reply.0.is_empty() && reply.1.contains(&format!("{name} refers to another table")),
            "{reply:?}"
        );
    }
    for (sql, state) in [
        ("SELECT * FROM visit", "42501"),
        ("COPY subscriber TO STDOUT", "42501"),
        ("SELECT site, COUNT(*) FROM visit GROUP BY hour", "42803"),
        ("SELECT hour, COUNT(*) FROM visit GROUP BY 3", "42P10"),
        ("SET quorate.purpose = 'another'; SELECT COUNT(*) FROM presence", "42501"),
        ("SET search_path = released; SELECT 1; SELECT COUNT(*) FROM nosuch", "42P01"),
        ("SET search_path = released; SELECT COUNT(*) FROM presence, subscriber", "0A000"),
        ("WITH visit AS (SELECT 1) SELECT COUNT(*) FROM visit", "0A000"),
        ("EXPLAIN ANALYZE SELECT COUNT(*) FROM visit", "0A000"),
        ("SELECT COUNT(*) FROM U&\"v\\0069sit\" WHERE hour = 8", "42501"),
        ("SELECT nosuch(hour), COUNT(DISTINCT subscriber_id) FROM visit GROUP BY hour", "42883"),
    ] {
        let (_, reply) = ask(sql);
        assert!(reply.contains(&format!("ERROR:  {state}: ")), "{sql}: {reply}");
        assert!(!reply.contains("charged rho"), "{sql}: {reply}");
    }
}

/// What is refused whatever the answer is, is refused before anybody is asked.
fn refused_beforehand(serving: &Serving, left: &dyn Fn() -> String) {
    let before_all = left();
    let new = "SELECT hour, COUNT(DISTINCT subscriber_id) AS n FROM presence WHERE hour > 20 GROUP BY hour";
    for (before, sql, state) in [
        ("SELECT 1", format!("DECLARE c CURSOR FOR {new}"), "25P01"),
        ("BEGIN; DECLARE c CURSOR FOR SELECT 1", format!("DECLARE c CURSOR FOR {new}"), "42P03"),
        ("CREATE TEMP TABLE own (a int)", format!("CREATE TEMP TABLE own AS {new}"), "42P07"),
        ("BEGIN READ ONLY", format!("CREATE TEMP TABLE own AS {new}"), "25006"),
        ("SELECT 1", new.replace("FROM", "INTO TEMP own FROM"), "0A000"),
        ("SELECT 1", format!("SELECT 1 / 0 FROM ({new}) q"), "22012"),
        // Of several in one text each is done before the next is asked.
        ("SELECT 1", format!("SELECT 1 / 0; {new}"), "22012"),
        ("SELECT 1", format!("SELECT 1; {new}; SELEC 1"), "42601"),
        (
            "SELECT 1",
            format!("CREATE TEMP TABLE own (a int); CREATE TEMP TABLE own AS {new}"),
            "42P07",
        ),
        ("SELECT 1", format!("SELECT 1; SELECT 1 / 0 FROM ({new}) q"), "22012"),
    ] {
        let mut psql = serving.psql("ada");
        psql.args(["-d", "protected"]).env("PGOPTIONS", "-c quorate.purpose=transport");
        let reply = psql.args(["-c", before, "-c", &sql]).output().unwrap();
        let reply = String::from_utf8(reply.stderr).unwrap();
        assert!(reply.contains(&format!("ERROR:  {state}: ")), "{sql}: {reply}");
        assert_eq!(left(), before_all, "not charged: {sql}: {reply}");
    }
}

/// The same questions with values that are bound, as programs ask them.
fn prepared(serving: &Serving, printed: &[String]) {
    let mut config = tokio_postgres::Config::new();
    config.host("127.0.0.1").port(serving.port.parse().unwrap()).dbname("protected");
    config.user("ada").password(PASSWORD).options("-c quorate.purpose=transport");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let (mut client, connection) = config.connect(tokio_postgres::NoTls).await.unwrap();
        tokio::spawn(connection);
        let sql = "SELECT gender, COUNT(DISTINCT subscriber_id) + $2 AS n FROM subscriber WHERE gender = $1 GROUP BY gender";
        let statement = client.prepare(sql).await.unwrap();
        for row in printed {
            let (gender, people) = row.split_once('|').unwrap();
            let reply = client.query_one(&statement, &[&gender, &7_i64]).await.unwrap();
            assert_eq!(reply.get::<_, String>(0), gender);
            assert_eq!(reply.get::<_, i64>(1), people.parse::<i64>().unwrap() + 7);
        }
        // Values of other types, in the question and around it; each question has its own answer.
        let hours = "SELECT hour, COUNT(DISTINCT subscriber_id) AS n FROM presence WHERE hour = ANY ($1) GROUP BY hour";
        let of_hours = client.query(hours, &[&vec![8_i64, 9]]).await.unwrap();
        assert_eq!(of_hours.len(), 2);
        let half = format!("SELECT to_char(n * $1::float8, 'FM999999999.0') FROM ({}) q WHERE hour = 8", hours.replace("$1", "'{8,9}'"));
        let half = client.query_one(&half, &[&0.5_f64]).await.unwrap();
        let eight = of_hours.iter().find(|it| it.get::<_, i64>(0) == 8).unwrap().get::<_, i64>(1);
        let expected = format!("{}.{}", eight / 2, if eight % 2 == 0 { 0 } else { 5 });
        assert_eq!(half.get::<_, String>(0), expected);
        // A failure before a question in a pipeline is reported, and the question is still answered.
        let one = client.prepare("SELECT 1 / $1::int").await.unwrap();
        let (gender, people) = printed[0].split_once('|').unwrap();
        for _ in 0..5 {
            let bad = async { client.query(&one, &[&0_i32]).await };
            let good = async { client.query_one(&statement, &[&gender, &0_i64]).await };
            let (failed, reply) = futures::join!(bad, good);
            assert_eq!(failed.unwrap_err().code().unwrap().code(), "22012");
            assert_eq!(reply.unwrap().get::<_, i64>(1), people.parse::<i64>().unwrap());
        }
        // In a transaction whose rows are those of its beginning, a row at a time.
        let transaction = client
            .build_transaction()
            .isolation_level(tokio_postgres::IsolationLevel::RepeatableRead)
            .start()
            .await
            .unwrap();
        let gender = printed[0].split('|').next().unwrap();
        let portal = transaction.bind(&statement, &[&gender, &0_i64]).await.unwrap();
        assert_eq!(transaction.query_portal(&portal, 1).await.unwrap().len(), 1);
        assert!(transaction.query_portal(&portal, 1).await.unwrap().is_empty());
        let refused = transaction.query("SELECT site FROM visit WHERE site = $1", &[&"a"]).await;
        assert_eq!(refused.unwrap_err().code().unwrap().code(), "42501");
        assert_eq!(transaction.query("SELECT 1", &[]).await.unwrap_err().code().unwrap().code(), "25P02");
        transaction.rollback().await.unwrap();
        assert_eq!(client.query_one("SELECT $1::int + 1", &[&1]).await.unwrap().get::<_, i32>(0), 2);
        // What is there already costs nothing, whoever asks.
        let left = async || client.query_one("SELECT dp_budget()", &[]).await.unwrap().get::<_, String>(0);
        let before = left().await;
        let probe = "SELECT * FROM (SELECT COUNT(*) FROM presence WHERE hour = 21) q LIMIT $1";
        assert!(client.query(probe, &[&0_i64]).await.unwrap().is_empty());
        let optional = "SELECT * FROM (SELECT gender, COUNT(DISTINCT subscriber_id) FROM subscriber \
                        WHERE $1::text IS NULL OR gender = $1 GROUP BY gender) q WHERE $2 = 'yes'";
        for (gender, rows) in [(None, printed.len()), (Some("F"), 1)] {
            assert_eq!(client.query(optional, &[&gender, &"yes"]).await.unwrap().len(), rows);
        }
        client.batch_execute("CREATE TEMP TABLE taken (a int)").await.unwrap();
        let made = "CREATE TEMP TABLE taken AS SELECT COUNT(DISTINCT subscriber_id) FROM presence WHERE hour = 22";
        assert_eq!(client.execute(made, &[]).await.unwrap_err().code().unwrap().code(), "42P07");
        assert_eq!(left().await, before);
    });
}

/// The SQLSTATE of the reported error, if there is one.
fn state(reply: &str) -> Option<&str> {
    reply.rsplit('\n').find_map(|it| it.strip_prefix("ERROR ")).and_then(|it| it.get(..5))
}

/// Whether two answers are the same but for digits that `double precision` has not.
fn are_same(one: &str, other: &str) -> bool {
    let is_same = |(one, other): (&str, &str)| match (one.parse::<f64>(), other.parse::<f64>()) {
        (Ok(one), Ok(other)) => (one - other).abs() <= 1e-9 * one.abs().max(other.abs()).max(1.0),
        _ => one == other,
    };
    let values = |it: &str| it.split(['|', '\n']).map(str::to_owned).collect::<Vec<_>>();
    let (one, other) = (values(one), values(other));
    one.len() == other.len() && one.iter().zip(&other).all(|it| is_same((it.0, it.1)))
}

/// How many statements are generated: `QUORATE_STATEMENTS`, or else a sample.
fn many() -> usize {
    std::env::var("QUORATE_STATEMENTS").map_or(testkit::cases(60, 200), |it| it.parse().unwrap())
}

/// The statements of these files, whose answers were once other ones.
fn cases(files: &[&str]) -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/postgresql/cases");
    let texts: Vec<String> =
        files.iter().map(|it| fs::read_to_string(folder.join(it)).unwrap()).collect();
    let lines = texts.iter().flat_map(|it| it.lines());
    lines.map(|it| it.trim().trim_end_matches(';').to_owned()).collect()
}

/// Those that have one right answer in any engine.
fn compared_statements() -> Vec<String> {
    let mut all = cases(&["beside-postgresql.sql", "beside-postgresql-2.sql"]);
    // Without an order, any of the rows may be returned.
    all.retain(|it| {
        it.to_lowercase().starts_with("select")
            && !it.contains("DISTINCT ON (present_in) present_in, hour")
    });
    all
}

/// A statement has one answer, whatever wire it came over.
#[test]
fn what_is_asked_over_http_is_answered_as_over_postgresql() {
    let Some(programs) = programs() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    add_user(&data, "olga", &["officer"]);
    let serving = Serving::start(&data, programs, true);
    let mut made = Statements(fastrand::Rng::with_seed(25));
    let more = (0..60).map(|_| made.next()).collect::<Vec<_>>();
    let own = "SELECT sum(people) / count(*), -2 ^ 2, 'abc' SIMILAR TO 'b', 0.1 + 0.2 = 0.3 FROM released.residents";
    let statements: Vec<String> = compared_statements()
        .into_iter()
        .chain(more)
        .chain(made.refused())
        .chain([own.to_owned()])
        .collect();
    // Arrays and times are written otherwise in JSON.
    let plain = |it: &str| {
        let value = |it: &str| {
            let own = it.replace(['"', '[', ']', '{', '}', ' ', 'T', 'Z'], "").replace("+00", "");
            if own.contains(':') { own.trim_end_matches(['0', '.']).to_owned() } else { own }
        };
        let row = |it: &str| it.split(['|', ',']).map(value).collect::<Vec<_>>().join("|");
        it.split('\n').map(row).collect::<Vec<_>>().join("\n")
    };
    serving.until_ready("olga");
    // A parameter may be a list, of which one may be empty.
    for (list, answer) in [(json!(["district", null]), "true"), (json!([]), "false")] {
        let sql = "SELECT (count(*) > 0)::text AS n FROM released.residents WHERE level = ANY($1)";
        let reply = serving.over_http(&json!({ "sql": sql, "parameters": [list] }));
        assert_eq!(reply, answer);
    }
    let sql = "SELECT ($1 - 9007199254740992)::text AS n";
    assert_eq!(
        serving.over_http(&json!({ "sql": sql, "parameters": [(1_u64 << 63) + 1] })),
        "9214364837600034817"
    );
    let theirs = serving.each("quorate", &statements);
    let mut other = Vec::new();
    for (sql, theirs) in statements.iter().zip(theirs) {
        let ours = serving.over_http(&json!({ "sql": sql }));
        let rows = theirs.split_once('\n').map_or("", |it| it.1);
        let rows = rows.strip_suffix('\n').unwrap_or(rows);
        let is_same = match state(&theirs) {
            Some(state) => ours == format!("ERROR {state}"),
            None => are_same(&plain(rows), &plain(&ours)),
        };
        if !is_same {
            other.push(format!("{sql}\n--- PostgreSQL\n{theirs:.300}--- HTTP\n{ours:.300}\n"));
        }
    }
    assert!(
        other.is_empty(),
        "{} of {} differ:\n{}",
        other.len(),
        statements.len(),
        other.join("\n")
    );
}

/// Whether PostgreSQL fails before it reads a row, in a statement with a branch that no row may take.
fn is_of_unused_constant(serving: &Serving, sql: &str) -> bool {
    let has_branch =
        ["case ", "coalesce(", " and ", " or "].map(|it| sql.to_lowercase().contains(it));
    has_branch.contains(&true)
        && serving.ask("olga", &format!("EXPLAIN {sql}")).contains("ERROR:  22")
}

/// Where no PostgreSQL is installed the server computes itself; it returns the same as a PostgreSQL with the same rows,
/// or refuses. `QUORATE_STATEMENTS` says how many are asked.
#[test]
fn what_the_server_computes_is_what_postgresql_does() {
    let Some(programs) = programs() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    add_user(&data, "olga", &["officer"]);
    let serving = Serving::start(&data, programs.clone(), true);
    let alone = Serving::start(&data, programs, false);
    serving.until_ready("olga");
    let mut made = Statements(fastrand::Rng::with_seed(24));
    let each = made.each();
    let statements = each
        .into_iter()
        .chain(Statements::once_different())
        .chain(compared_statements())
        .chain((0..many()).map(|_| made.next()));
    let statements: Vec<String> = statements.collect();
    let (mut other, mut refused) = (Vec::new(), Vec::new());
    for part in statements.chunks(1_000) {
        let (theirs, ours) = (serving.each("quorate", part), alone.each("protected", part));
        for ((sql, theirs), ours) in part.iter().zip(theirs).zip(ours) {
            let reply = format!("{sql}\n--- PostgreSQL\n{theirs:.300}--- here\n{ours:.300}\n");
            let (theirs_is, ours_is) = (state(&theirs), state(&ours));
            // A value that cannot be is an error there whether or not a row has it.
            let is_of_no_row = theirs_is.is_some_and(|it| it.starts_with("22"))
                && (ours_is.is_some_and(|it| it.starts_with("22"))
                    || ours.trim_end().lines().count() < 2
                    || is_of_unused_constant(&serving, sql));
            if theirs_is.is_none() && ours_is.is_some_and(|it| it != "XX000") {
                refused.push(reply);
            } else if !is_of_no_row && (theirs_is, ours_is) != (ours_is, theirs_is)
                || theirs_is.is_none() && !are_same(&theirs, &ours)
            {
                other.push(reply);
            }
        }
    }
    let known = made.refused();
    let reply = alone.each("protected", &known);
    let reply: Vec<_> = known.iter().zip(reply).filter(|it| state(&it.1).is_none()).collect();
    assert!(reply.is_empty(), "these are not refused any more: compare them\n{reply:?}");
    let all = Path::new(env!("CARGO_TARGET_TMPDIR")).join("statements.txt");
    let (other, refused) = (other.join("\n"), refused);
    fs::write(&all, format!("{other}\n===== refused\n{}", refused.join("\n"))).unwrap();
    assert!(other.is_empty(), "these differ, and are all in {}:\n{other:.3000}", all.display());
    // Those of other programs call what is not there on purpose.
    let theirs = compared_statements();
    let is_made = |it: &&String| !theirs.iter().any(|sql| it.starts_with(sql));
    let (refused, many) = (refused.iter().filter(is_made).count(), statements.len());
    assert!(refused * 50 <= many, "{refused} of {many} are refused");
}

#[test]
fn both_engines_sort_hidden_figures_last_and_know_districts_and_dates() {
    let Some(programs) = programs() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    add_user(&data, "olga", &["officer"]);
    let statements = [
        "SELECT people > 0 FROM released.web_audience ORDER BY people DESC LIMIT 1",
        "SELECT people IS NULL FROM released.web_audience ORDER BY people DESC NULLS FIRST LIMIT 1",
        "SELECT first_value(people) OVER (ORDER BY people DESC) > 0 FROM released.web_audience LIMIT 1",
        "SELECT COUNT(*) > 0 FROM released.presence WHERE district = 'SG1'",
        "SELECT bool_and(day > current_date - 40000 AND to_char(day, 'Dy') = 'Fri' AND extract(dow FROM day) = 5 \
         AND date_trunc('week', day) = DATE '2026-09-28') FROM (VALUES ('all'), ('2026-10-02')) t (day), released.residents",
        "SELECT COUNT(DISTINCT t.day) = 1 FROM (VALUES ('all'), ('2026-10-02'), ('2026-10-09')) t (day), released.residents \
         WHERE t.day BETWEEN DATE '2026-10-01' AND DATE '2026-10-01' + INTERVAL '1 day'",
    ].map(str::to_owned);
    for (has_postgresql, database) in [(true, "quorate"), (false, "protected")] {
        let serving = Serving::start(&data, programs.clone(), has_postgresql);
        if has_postgresql {
            serving.until_ready("olga");
        }
        for (sql, reply) in statements.iter().zip(serving.each(database, &statements)) {
            assert!(reply.lines().any(|it| it == "t"), "{database}: {sql}: {reply}");
        }
    }
}
