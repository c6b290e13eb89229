//! A copy in a database as operators have it: with readers, replicas and certificates.

use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use tokio::runtime::Runtime;

use super::{Postgres, operator, quorate};

/// Makes an owner who is no superuser, and names its database in the settings; returns its address.
pub fn owned(database: &Postgres, data: &Path) -> String {
    database.ask("CREATE ROLE owner LOGIN CREATEROLE; GRANT CREATE ON DATABASE postgres TO owner");
    let address = database.address().replace("//quorate@", "//owner@");
    let settings = fs::read_to_string(data.join("quorate.toml")).unwrap();
    fs::write(data.join("quorate.toml"), format!("{settings}\n[run]\nmirror = \"{address}\"\n"))
        .unwrap();
    address
}

pub fn succeeds(data: &Path, arguments: &[&str]) -> String {
    let reply = quorate(data, arguments);
    assert!(reply.status.success(), "{arguments:?}: {reply:?}");
    String::from_utf8(reply.stdout).unwrap()
}

/// A reader under `REPEATABLE READ` would still see deleted rows.
#[test]
fn an_open_transaction_holds_up_no_run_and_keeps_no_access() {
    let Some(database) = Postgres::start() else { return };
    let (operator, runtime) = (operator(), Runtime::new().unwrap());
    let data = operator.path().join("demo/data");
    let address = owned(&database, &data);
    let file = data.join("agreements/uni-leeds.toml");
    let agreement = fs::read_to_string(&file).unwrap();
    let copy = || succeeds(&data, &["mirror", &address]);
    let reader = runtime.block_on(server::mirror::connect(&database.address())).unwrap();
    let say = |sql: &str| {
        let told = runtime.block_on(reader.batch_execute(sql));
        told.map_err(|it| it.code().unwrap().code().to_owned())
    };
    let read = "TABLE released_uni_leeds.residents";
    let changed = |part: &str, other: &str| {
        fs::write(&file, agreement.replace(part, other)).unwrap();
        assert!(copy().contains("released_uni_leeds.residents: emptied"));
    };
    let ways: [(&dyn Fn(), bool); 3] = [
        (&|| changed("residents", "presence"), true),
        (&|| changed("2999", "2020"), true),
        (&|| drop(succeeds(&data, &["freeze", "--reason", "drill"])), false),
    ];
    for (way, (take, is_dropped)) in ways.into_iter().enumerate() {
        fs::write(&file, &agreement).unwrap();
        copy();
        say("BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL ROLE quorate_uni_leeds").unwrap();
        say(read).unwrap();
        take();
        assert_eq!(say(read), Err("42501".to_owned()), "{way}");
        assert_eq!(database.ask("SELECT count(*) FROM released_uni_leeds.residents"), "0");
        say("ROLLBACK").unwrap();
        if is_dropped {
            assert!(copy().contains("released_uni_leeds.residents: removed"), "{way}");
        }
    }
}

#[test]
fn what_leaves_a_copy_leaves_its_replica() {
    let Some(database) = Postgres::with(5432, "true", &["wal_level=logical"]) else { return };
    let (replica, operator) = (Postgres::start().unwrap(), operator());
    let data = operator.path().join("demo/data");
    let address = owned(&database, &data);
    succeeds(&data, &["mirror", &address]);
    let tables = ["released.residents", "released_uni_leeds.residents"];
    let mut dump = Command::new(database.programs.join("pg_dump"));
    let dump = dump.args(["-sxO", "-d", &database.address(), "-f"]).arg(data.join("../dump"));
    assert!(dump.status().unwrap().success());
    replica.ask(&format!("\\i {}", data.join("../dump").display()));
    // As earlier versions made a table whose key has nulls.
    let keyless = "released.presence";
    database.ask(&format!("ALTER TABLE {keyless} DROP CONSTRAINT presence_pkey"));
    database.ask(&format!("CREATE PUBLICATION copy FOR TABLE {keyless}, {}", tables.join(", ")));
    let of = database.address();
    replica.ask(&format!("CREATE SUBSCRIPTION copy CONNECTION '{of}' PUBLICATION copy"));
    let until = |table: &str, has_rows: &str| {
        let begun = Instant::now();
        while replica.ask(&format!("SELECT EXISTS (SELECT FROM {table} t)")) != has_rows {
            assert!(begun.elapsed() < Duration::from_mins(2), "{table}");
        }
    };
    for table in tables.into_iter().chain([keyless]) {
        until(table, "t");
    }
    until("(SELECT FROM pg_subscription_rel WHERE srsubstate <> 'r')", "f");
    fs::remove_file(data.join("agreements/uni-leeds.toml")).unwrap();
    succeeds(&data, &["mirror", &address]);
    until(tables[1], "f");
    // A reader's lock leaves only DELETE, which needs rows that identify themselves.
    let runtime = Runtime::new().unwrap();
    let reader = runtime.block_on(server::mirror::connect(&of)).unwrap();
    runtime.block_on(reader.batch_execute(&format!("BEGIN; TABLE {keyless}"))).unwrap();
    succeeds(&data, &["freeze", "--reason", "drill"]);
    until(tables[0], "f");
    until(keyless, "f");
}

/// Certificates as PostgreSQL's manual makes them, and as authorities do; each with the file that vouches for it.
const CERTIFICATES: [(&str, &str, &str); 3] = [
    ("new -x509 -subj /CN=localhost -out server.crt -keyout server.key", "server.crt", "TLSv1.3"),
    ("signed", "root.crt", "TLSv1.2"),
    ("echo subjectAltName=DNS:localhost > names; signed -extfile names", "root.crt", "TLSv1.3"),
];

const OPENSSL: &str = r#"
new() { openssl req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 "$@"; }
signed() {
    new -subj /CN=localhost -out server.csr -keyout server.key
    openssl x509 -req -in server.csr -CA root.crt -CAkey root.key -CAcreateserial -out server.crt "$@"
}
new -x509 -subj /CN=root -out root.crt -keyout root.key
new -x509 -subj /CN=root -out other.crt -keyout other.key
"#;

/// For each address, `psql` and Quorate both connect with TLS, both without, or both refuse.
#[test]
fn sslmode_and_sslrootcert_are_those_of_libpq() {
    if !testkit::has("openssl") {
        return;
    }
    let runtime = Runtime::new().unwrap();
    let is_encrypted = "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()";
    for (script, root, version) in CERTIFICATES {
        let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
        let version = format!("ssl_max_protocol_version={version}");
        let settings = ["listen_addresses=127.0.0.1", "ssl=on", &version];
        let Some(database) = Postgres::with(port, &format!("{OPENSSL}{script}"), &settings) else {
            return;
        };
        let (right, other) = (database.file(root), database.file("other.crt"));
        let none = PathBuf::new();
        for (host, mode, roots, expected) in [
            ("localhost", "disable", &right, Some(false)),
            ("localhost", "allow", &none, Some(false)),
            ("localhost", "prefer", &none, Some(true)),
            ("localhost", "prefer", &other, Some(false)),
            ("127.0.0.1", "require", &none, Some(true)),
            ("127.0.0.1", "require", &right, Some(true)),
            ("localhost", "require", &other, None),
            ("127.0.0.1", "verify-ca", &right, Some(true)),
            ("localhost", "verify-ca", &other, None),
            ("localhost", "verify-ca", &none, None),
            ("localhost", "verify-full", &right, Some(true)),
            ("127.0.0.1", "verify-full", &right, None),
            ("localhost", "verify-full", &other, None),
            ("localhost", "verify-full", &"system".into(), None),
            ("localhost", "verify-full", &"missing".into(), None),
        ] {
            let roots = roots.display();
            let address = format!(
                "postgres://quorate@{host}:{port}/postgres?sslmode={mode}&sslrootcert={roots}"
            );
            let ours = runtime.block_on(async {
                let client = server::mirror::connect(&address).await?;
                Ok::<bool, error::Error>(client.query_one(is_encrypted, &[]).await.unwrap().get(0))
            });
            let mut psql = Command::new(database.programs.join("psql"));
            let psql = psql.args(["-XAtd", &address, "-c", is_encrypted]).output().unwrap();
            let libpq = psql.status.success().then(|| psql.stdout == b"t\n");
            let found = (ours.as_ref().ok().copied(), libpq);
            assert_eq!(found, (expected, expected), "{script}: {address}: {ours:?}");
        }
    }
}
