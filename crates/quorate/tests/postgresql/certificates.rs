//! Under each setting of TLS, the mirror connects to the servers that `psql` connects to, and to no others.

use std::net::TcpListener;
use std::process::Command;

use tokio::runtime::Runtime;

use super::Postgres;

/// The server's certificate, the root, a further parameter, and the reason of the refusal if there is one.
const CASES: [(&str, &str, &str, Option<&str>); 14] = [
    ("server", "root", "", None),
    ("server", "root", "sslcrl=both.crl", None),
    ("wildcard", "root", "", None),
    ("address", "root", "", None),
    ("of_middle", "root", "", None),
    ("of_middle", "middle", "", Some("issuer")),
    ("of_middle", "root", "sslcrl=both.crl", Some("revoked")),
    ("elsewhere", "root", "", Some("not for this host")),
    ("client", "root", "", Some("purpose")),
    ("of_old", "old", "", Some("expired")),
    ("of_pinned", "pinned", "", Some("invalid CA")),
    ("of_narrow", "narrow", "", Some("permitted subtree")),
    ("revoked", "root", "sslcrl=both.crl", Some("revoked")),
    ("revoked", "root", "sslcrldir=lists", Some("revoked")),
];

#[test]
fn a_certificate_is_refused_where_psql_refuses_it() {
    if !testkit::has("openssl") {
        return;
    }
    let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    let (script, settings) =
        (include_str!("certificates.sh"), ["listen_addresses=127.0.0.1", "ssl=on"]);
    let Some(database) = Postgres::with(port, script, &settings) else { return };
    let runtime = Runtime::new().unwrap();
    let in_folder = format!("={}", database.file("").display());
    for (own, root, further, refusal) in CASES {
        database.ask(&format!("ALTER SYSTEM SET ssl_cert_file = '{own}.crt'"));
        database.ask(&format!("ALTER SYSTEM SET ssl_key_file = '{own}.key'"));
        database.ask("SELECT pg_reload_conf()");
        while database.ask("SHOW ssl_key_file") != format!("{own}.key") {}
        // `hostaddr` is where the connection goes; `host` is only the name to verify.
        let host = if own == "address" { "127.0.0.1" } else { "db.own.test" };
        let files = format!("sslrootcert={root}.crt {further}").replace('=', &in_folder);
        let address = format!(
            "host={host} hostaddr=127.0.0.1 port={port} user=quorate dbname=postgres sslmode=verify-full {files}"
        );
        let mut psql = Command::new(database.programs.join("psql"));
        let psql = psql.args(["-Xd", &address, "-c", ""]).output().unwrap();
        assert_eq!(psql.status.success(), refusal.is_none(), "{own}: {address}: {psql:?}");
        let ours =
            runtime.block_on(server::mirror::connect(&address)).err().map(|it| it.to_string());
        assert_eq!(ours.is_some(), refusal.is_some(), "{own}: {address}: {ours:?}");
        let told = ours.unwrap_or_default();
        assert!(told.contains(refusal.unwrap_or_default()), "{own}: {told}");
    }
}

/// Parameters of the address and variables, and the reason of the refusal if there is one.
const SETTINGS: [(&str, Option<&str>); 21] = [
    ("user=certified sslcert=user.crt sslkey=user.key", None),
    ("user=certified PGSSLCERT=user.crt PGSSLKEY=der.key", None),
    ("user=certified sslcert=user.crt sslkey=locked.key sslpassword=sesame", None),
    ("user=certified HOME=home", None),
    ("user=certified", Some("client certificate")),
    ("user=certified sslcert=user.crt sslkey=locked.key sslpassword=barley", Some("sslpassword")),
    ("user=certified sslcert=user.crt sslkey=open.key", Some("chmod 600")),
    ("user=certified sslcert=user.crt sslkey=server.key", Some("is not the key")),
    ("user=certified sslcert=user.crt", Some("has no key")),
    ("user=certified sslcert=client.crt sslkey=client.key", Some("authentication failed")),
    ("user=secret PGPASSWORD=word PGCHANNELBINDING=require", None),
    (
        "user=secret PGPASSWORD=word PGCHANNELBINDING=require sslmode=disable",
        Some("channel binding"),
    ),
    ("user=quorate PGCHANNELBINDING=require", Some("channel binding")),
    ("user=quorate PGCHANNELBINDING=require channel_binding=prefer", None),
    (
        "user=quorate sslmode=require PGSSLMINPROTOCOLVERSION=tlsv1.3 sslsni=0 sslcompression=0",
        None,
    ),
    ("user=quorate sslmode=require PGSSLMAXPROTOCOLVERSION=TLSv1.2", Some("protocol version")),
    ("user=quorate ssl_max_protocol_version=TLSv1.1", Some("is below")),
    ("user=quorate PGGSSENCMODE=require", Some("PGGSSENCMODE")),
    ("user=plain", None),
    ("user=plain PGREQUIRESSL=1", Some("pg_hba.conf")),
    ("user=plain requiressl=1", Some("pg_hba.conf")),
];

#[test]
fn settings_variables_and_client_certificates_work_as_in_psql() {
    if !testkit::has("openssl") {
        return;
    }
    let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    let settings = [
        "listen_addresses=127.0.0.1",
        "ssl=on",
        "ssl_ca_file=root.crt",
        "ssl_min_protocol_version=TLSv1.3",
    ];
    let Some(database) = Postgres::with(port, include_str!("certificates.sh"), &settings) else {
        return;
    };
    for user in ["certified", "secret", "plain"] {
        database.ask(&format!("CREATE USER {user} SUPERUSER PASSWORD 'word'"));
    }
    let folder = tempfile::tempdir().unwrap();
    assert!(super::quorate(folder.path(), &["init", "data"]).status.success());
    // Without a policy the mirror connects, takes out what is withdrawn, and stops before the slow copy.
    std::fs::write(folder.path().join("data/policy/policy.toml"), "").unwrap();
    for (case, refusal) in SETTINGS {
        let (variables, parameters): (Vec<&str>, Vec<&str>) =
            case.split(' ').partition(|word| word.starts_with(char::is_uppercase));
        let address =
            format!("host=127.0.0.1 port={port} dbname=postgres {}", parameters.join(" "));
        let run = |command: &mut Command| {
            command.arg(&address).current_dir(database.file(""));
            command.env("HOME", folder.path()).env("XDG_STATE_HOME", folder.path().join("state"));
            command.envs(variables.iter().filter_map(|word| word.split_once('='))).output().unwrap()
        };
        let psql = run(Command::new(database.programs.join("psql")).args(["-Xwc", "", "-d"]));
        assert_eq!(psql.status.success(), refusal.is_none(), "{case}: {psql:?}");
        let ours = run(Command::new(super::program())
            .arg("--config")
            .arg(folder.path().join("data/quorate.toml"))
            .arg("mirror"));
        let message = String::from_utf8_lossy(&ours.stderr);
        assert!(
            message.contains(refusal.unwrap_or("policy.toml")) && !message.contains("barley"),
            "{case}: {message}"
        );
    }
}
