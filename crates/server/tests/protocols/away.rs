//! Revoked rights take effect at the next rows of a cursor, a portal or a stream, not only at the next statement.

use std::io::{Read, Write};
use std::net::TcpStream;

use futures::TryStreamExt;

use super::raw::{JSON, PASSWORD, basic};
use super::serving::{Serving, either};

/// More rows than the buffers on the way to a client can hold.
fn many() -> &'static str {
    either(
        "SELECT a.* FROM pg_catalog.pg_proc a CROSS JOIN (SELECT oid FROM pg_catalog.pg_type LIMIT 60) b",
        "SELECT repeat('x', 10000) FROM generate_series(1, 3000)",
    )
}

type Take = fn(&Serving);

/// The ways to revoke the analyst's rights.
const WAYS: [(&str, Take); 4] = [
    ("the user is disabled", |it| it.disable("analyst")),
    ("the password is another", |it| it.set_password("analyst", "another horse battery")),
    ("the agreement is another", |it| it.agree("questions = true", "questions = false")),
    ("the agreement has expired", |it| it.agree("expires = 2099-12-31", "expires = 2020-12-31")),
];

#[test]
fn rows_of_cursors_and_portals_end_with_what_they_were_read_by() {
    for (way, take) in WAYS {
        let serving = Serving::new();
        let (mut client, other) = (serving.analyst(), serving.analyst());
        let rows = "SELECT typname FROM pg_catalog.pg_type";
        serving
            .block_on(other.simple_query(&format!("BEGIN; DECLARE c CURSOR FOR {rows}")))
            .unwrap();
        serving.block_on(other.simple_query("FETCH 1 FROM c")).unwrap();
        serving.block_on(async {
            let transaction = client.transaction().await.unwrap();
            let portal = transaction.bind(rows, &[]).await.unwrap();
            assert_eq!(transaction.query_portal(&portal, 1).await.unwrap().len(), 1);
            take(&serving);
            let ended = transaction.query_portal(&portal, 1).await.unwrap_err();
            assert_eq!(ended.code().unwrap().code(), "42501", "{way}: {ended:?}");
            let ended = other.simple_query("FETCH 1 FROM c").await.unwrap_err();
            assert_eq!(ended.code().unwrap().code(), "42501", "{way}: {ended:?}");
        });
    }
}

#[test]
fn a_stream_ends_where_its_rows_were_taken_away() {
    for (way, take) in WAYS {
        let serving = Serving::new();
        let mut socket = TcpStream::connect(serving.http).unwrap();
        let asked = format!("{{\"sql\":\"{}\"}}", many());
        let head = format!("POST /v1/query HTTP/1.1\r\nHost: q\r\n{JSON}{}", basic("analyst"));
        let head = format!("{head}Content-Length: {}\r\n\r\n{asked}", asked.len());
        socket.write_all(head.as_bytes()).unwrap();
        let mut first = [0; 12];
        socket.read_exact(&mut first).unwrap();
        assert_eq!(&first, b"HTTP/1.1 200");
        let flight = super::flight::stream(&serving, many());
        take(&serving);
        let mut rest = Vec::new();
        drop(socket.read_to_end(&mut rest));
        assert!(!rest.ends_with(b"\r\n0\r\n\r\n"), "{way}: all of it was sent");
        let ended = serving.block_on(flight.try_collect::<Vec<_>>()).unwrap_err().to_string();
        assert!(ended.contains("A07") || ended.contains("A08"), "{way}: {ended}");
    }
}

/// Revoking a token also ends what was started with it.
#[test]
fn a_stream_ends_with_its_token() {
    let serving = Serving::new();
    let flight = super::flight::stream_by_token(&serving, many());
    serving.revoke();
    let ended = serving.block_on(flight.try_collect::<Vec<_>>()).unwrap_err().to_string();
    assert!(ended.contains("A08"), "{ended}");
    assert!(super::flight::ask(&serving, "SELECT 1").is_err());
}

/// A login that began with the old password does not end with the new one's rights.
#[test]
fn a_session_that_said_nothing_yet_ends_with_its_password() {
    let serving = Serving::new();
    let client = serving.analyst();
    serving.set_password("analyst", "another horse battery");
    let ended = serving.block_on(client.simple_query("SELECT 1")).unwrap_err();
    assert_eq!(ended.code().unwrap().code(), "42501");
    serving.set_password("analyst", PASSWORD);
    serving.block_on(serving.analyst().simple_query("SELECT 1")).unwrap();
}
