//! A statement can harm only its own user: others are served meanwhile, and the server survives.
//!
//! Statements that were found to end or starve a whole server, and similar ones, over the catalog and over released
//! tables.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};

use tokio_postgres::Client;

use super::hostile::lives;
use super::raw::{JSON, basic};
use super::serving::{Serving, either, has_postgresql};
use super::world::Operator;

/// What others may wait at most for a small statement, on a machine that builds and tests besides.
const SOON: Duration = Duration::from_secs(20);

/// A server that has published something.
pub fn published() -> Serving {
    let operator = Operator::fresh().with_products();
    operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
    Serving::of(operator, None)
}

/// A table with a column of text and one of numbers.
const GROUNDS: [(&str, &str, &str); 2] =
    [("pg_catalog.pg_class", "relname", "oid"), ("released.residents", "district", "people")];

/// Runs `hostile` while another user asks and is answered; returns the response to it.
fn beside(serving: &Serving, client: &Client, hostile: &str) -> Option<String> {
    serving.agree_with_stranger();
    let other = serving.client(&serving.config("stranger", "quorate")).unwrap();
    serving.block_on(async {
        other.simple_query("SELECT 1").await.unwrap();
        let asked = client.simple_query(hostile);
        let others = async {
            for _ in 0..3 {
                let begun = Instant::now();
                other.simple_query("SELECT COUNT(*) FROM pg_catalog.pg_class").await.unwrap();
                assert!(begun.elapsed() < SOON, "{:?} beside {hostile:.100}", begun.elapsed());
            }
        };
        let told = futures::join!(asked, others).0;
        told.err().map(|it| it.code().map_or("lost", |it| it.code()).to_owned())
    })
}

/// Each takes too much of something: it is refused before it is planned, by what computes it, or when its worker has ended.
#[test]
fn a_statement_that_takes_too_much_is_refused_alone() {
    let serving = published();
    let client = serving.client(&serving.config("analyst", "quorate")).unwrap();
    let (not_there, too_complex, too_much) = ("42883", "54001", "53000");
    let too_large = "22003";
    let long = format!("replace('{}', 'a', 'aaaaaaaaaa')", "a".repeat(10_000));
    let nested = format!("replace({long}, 'a', {long})");
    let doubled = (1..20).map(|at| {
        let before = at - 1;
        format!(", t{at} AS (SELECT a.n FROM t{before} a, t{before} b)")
    });
    let doubled = doubled.collect::<String>();
    for (table, text, number) in GROUNDS {
        for (hostile, states) in [
            (format!("repeat(arrow_cast('x','LargeUtf8'),1e15) FROM {table}"), vec![not_there]),
            (
                format!("repeat('x', 1000000000000000) FROM {table}"),
                vec![not_there, too_large, too_much],
            ),
            (format!("repeat('x', 2000000000) FROM {table}"), vec![not_there, too_large, too_much]),
            (
                format!("length(repeat({text}, 200000000)) FROM {table}"),
                vec![not_there, too_large, too_much],
            ),
            (format!("approx_percentile_cont({number},0.5,1e14) FROM {table}"), vec![too_much]),
            (
                format!("approx_percentile_cont({number},0.5,100000000000000) FROM {table}"),
                vec![not_there, too_large, too_much],
            ),
            (format!("{nested} FROM {table}"), vec![not_there, too_large, too_much]),
            (format!("{}1 FROM {table}", "1+".repeat(32_000)), vec![too_complex]),
            (
                format!("array_repeat({text}, 2000000000) FROM {table}"),
                vec![not_there, too_large, too_much],
            ),
            (
                format!("lpad({text}, 2000000000) FROM {table}"),
                vec![not_there, too_large, too_much],
            ),
            (
                format!(
                    "n FROM (WITH t0 AS (SELECT {number} AS n FROM {table}){doubled} SELECT * FROM t19) a"
                ),
                vec![too_complex],
            ),
        ] {
            if has_postgresql() {
                // It limits the size of a value and of a session, and computes a complex statement until its time is over.
                let limit = if states == [too_complex] { "1s" } else { "0" };
                let sql = format!("SET statement_timeout = '{limit}'");
                serving.block_on(client.simple_query(&sql)).unwrap();
                let told = beside(&serving, &client, &format!("SELECT {hostile} ORDER BY 1"));
                let states = [not_there, too_complex, "53200", "54000", "57014"];
                assert!(
                    told.as_deref().is_some_and(|it| states.contains(&it)),
                    "{told:?} for {hostile:.200}"
                );
                continue;
            }
            let told = beside(&serving, &client, &format!("SELECT {hostile}"));
            // A function's error about its arguments is passed on unchanged.
            let says = |it: &str| ["22023", "42601"].contains(&it);
            let is_said = told.as_deref().is_some_and(says) && states.contains(&not_there);
            let is_told = is_said || told.as_deref().is_some_and(|it| states.contains(&it));
            assert!(is_told, "{told:?} for {hostile:.200}");
        }
    }
    lives(&serving);
}

/// Sixteen of one user hold two workers; each ends within a second of being cancelled or left.
#[test]
fn what_nobody_waits_for_ends() {
    let serving = published();
    serving.agree_with_stranger();
    let long = either(
        "levenshtein(repeat('a', 200000), repeat('b', 200000))",
        "(SELECT count(*) FROM (SELECT generate_series(1, 1000000000000)) AS numbers)",
    );
    for (table, text, _) in GROUNDS {
        let slow = format!("SELECT {long}, {text} FROM {table} LIMIT 1");
        let clients: Vec<Client> = (0..16)
            .map(|_| serving.client(&serving.config("analyst", "quorate")).unwrap())
            .collect();
        let own = serving.client(&serving.config("analyst", "quorate")).unwrap();
        for client in &clients {
            serving.block_on(client.simple_query("SELECT 1")).unwrap();
        }
        // Out of time.
        serving.block_on(own.simple_query("SET statement_timeout = '300ms'")).unwrap();
        let late = serving.block_on(own.simple_query(&slow)).unwrap_err();
        assert_eq!(late.code().unwrap().code(), "57014");
        serving.block_on(own.simple_query("SET statement_timeout = 0")).unwrap();
        soon(&serving, &own);
        // Cancelled.
        let told = serving.block_on(async {
            let all = clients.iter().map(|it| it.simple_query(&slow));
            let cancel = async {
                tokio::time::sleep(Duration::from_millis(500)).await;
                let config = serving.config("stranger", "quorate");
                let (other, connection) = config.connect(tokio_postgres::NoTls).await.unwrap();
                tokio::spawn(connection);
                other.simple_query("SELECT 1").await.unwrap();
                let begun = Instant::now();
                other.simple_query("SELECT COUNT(*) FROM pg_catalog.pg_class").await.unwrap();
                assert!(begun.elapsed() < SOON, "{:?}", begun.elapsed());
                for client in &clients {
                    client.cancel_token().cancel_query(tokio_postgres::NoTls).await.unwrap();
                }
            };
            futures::join!(futures::future::join_all(all), cancel).0
        });
        assert!(told.iter().all(Result::is_err));
        soon(&serving, &own);
        // Left, on each wire: by a connection that is closed while it is answered.
        serving.block_on(async {
            for _ in 0..3 {
                let config = serving.config("analyst", "quorate");
                let (client, connection) = config.connect(tokio_postgres::NoTls).await.unwrap();
                let asked = futures::future::join(client.simple_query(&slow), connection);
                assert!(tokio::time::timeout(Duration::from_millis(300), asked).await.is_err());
            }
        });
        soon(&serving, &own);
        let body = serde_json::json!({ "sql": slow }).to_string();
        for _ in 0..3 {
            let head = format!("POST /v1/query HTTP/1.1\r\nHost: q\r\n{JSON}{}", basic("analyst"));
            let mut socket = TcpStream::connect(serving.http).unwrap();
            let asked = format!("{head}Content-Length: {}\r\n\r\n{body}", body.len());
            socket.write_all(asked.as_bytes()).unwrap();
            socket.set_read_timeout(Some(Duration::from_millis(300))).unwrap();
            assert!(socket.read_exact(&mut [0]).is_err(), "it is answered already");
        }
        soon(&serving, &own);
    }
    lives(&serving);
}

/// A user whose statements have ended gets the workers back.
fn soon(serving: &Serving, client: &Client) {
    let begun = Instant::now();
    serving.block_on(client.simple_query("SELECT COUNT(*) FROM pg_catalog.pg_class")).unwrap();
    assert!(begun.elapsed() < SOON, "{:?}", begun.elapsed());
}
