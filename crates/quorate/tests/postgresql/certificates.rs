//! Under `verify-full`, the mirror connects to the servers that `psql` connects to, and to no others.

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
