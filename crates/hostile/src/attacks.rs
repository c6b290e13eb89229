//! Clients that mean no good, of every kind that has harmed the server once; each goes on until all are done.

use std::io::{Read, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use arrow_flight::flight_service_client::FlightServiceClient;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use fastrand::Rng;
use futures::stream;
use tonic::transport::Endpoint;

use super::raw::{JSON, answer_of, basic, claims, half_calls, message, session_of, startup};
use super::served::{Served, USERS, comes_last};

const USER: &str = USERS[0];

type Attack = fn(&Served, &mut Rng) -> std::io::Result<()>;

/// All kinds, by name.
pub const ALL: [(&str, Attack); 11] = [
    ("comes and says nothing", idle),
    ("guesses passwords", guesses),
    ("claims lengths in Flight messages", messages),
    ("sends half of a request", halves),
    ("opens portals and statements", portals),
    ("binds one value in all places", parameters),
    ("asks for much and reads nothing", silent),
    ("cancels what others ask", cancels),
    ("sends noise", noise),
    ("asks statements that take much", statements),
    ("keeps sessions over HTTP", sessions),
];

/// Attacks until all are done; how often.
pub fn attack(served: &Served, kind: &(&str, Attack), at: usize, done: &AtomicBool) -> u64 {
    comes_last();
    let mut seeded = Rng::with_seed(u64::try_from(at).unwrap());
    let mut turns = 0;
    while !done.load(Ordering::Acquire) {
        // It may be refused, or cut short: that is what is hoped for.
        drop(kind.1(served, &mut seeded));
        turns += 1;
    }
    turns
}

/// A connection from any address of loopback that does not wait for ever.
fn come(served: &Served, to: SocketAddr, seeded: &mut Rng) -> std::io::Result<TcpStream> {
    let socket = served.hostile.block_on(async {
        let socket = tokio::net::TcpSocket::new_v4()?;
        socket.bind(SocketAddr::from(([127, 0, 1, seeded.u8(1..9)], 0)))?;
        socket.connect(to).await
    })?;
    let socket = socket.into_std()?;
    socket.set_nonblocking(false)?;
    socket.set_read_timeout(Some(Duration::from_secs(5)))?;
    socket.set_write_timeout(Some(Duration::from_secs(5)))?;
    Ok(socket)
}

/// Reads what is said, as far as it goes.
fn hear(mut socket: TcpStream) {
    drop(socket.shutdown(Shutdown::Write));
    let mut part = [0; 8_192];
    while let Ok(1..) = socket.read(&mut part) {}
}

fn wire(served: &Served, seeded: &mut Rng) -> SocketAddr {
    [served.postgres, served.flight, served.http][seeded.usize(..3)]
}

fn idle(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    let to = wire(served, seeded);
    let all = (0..200).map(|_| come(served, to, seeded)).collect::<Result<Vec<_>, _>>()?;
    std::thread::sleep(Duration::from_secs(1));
    drop(all);
    Ok(())
}

fn guesses(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    let login = STANDARD.encode(format!("honest{}:{}", seeded.u8(..150), seeded.u64(..)));
    let mut socket = come(served, served.http, seeded)?;
    let head =
        format!("GET /v1/tables HTTP/1.1\r\nHost: q\r\nAuthorization: Basic {login}\r\n\r\n");
    socket.write_all(head.as_bytes())?;
    hear(socket);
    Ok(())
}

fn messages(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    served.hostile.block_on(async {
        let mut messages = claims().await;
        if seeded.bool() {
            let mut header = messages[1].data_header.to_vec();
            let at = seeded.usize(..header.len());
            header[at] = seeded.u8(..);
            messages[1].data_header = header.into();
        }
        let to =
            Endpoint::new(format!("http://{}", served.flight)).map_err(std::io::Error::other)?;
        let channel = to.connect().await.map_err(std::io::Error::other)?;
        let mut request = tonic::Request::new(stream::iter(messages));
        let login = basic(USER);
        let login = login.trim().trim_start_matches("Authorization: ").parse();
        request.metadata_mut().insert("authorization", login.map_err(std::io::Error::other)?);
        let mut client = FlightServiceClient::new(channel);
        drop(tokio::time::timeout(Duration::from_secs(5), client.do_put(request)).await);
        Ok(())
    })
}

fn halves(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    let mut begun = Vec::new();
    let head = format!("POST /v1/query HTTP/1.1\r\nHost: q\r\n{JSON}{}", basic(USER));
    let half = format!("{head}Content-Length: 900000\r\n\r\n{}", "x".repeat(800_000));
    for _ in 0..20 {
        let mut flight = come(served, served.flight, seeded)?;
        flight.write_all(&half_calls(USER))?;
        let mut http = come(served, served.http, seeded)?;
        http.write_all(half.as_bytes())?;
        begun.extend([flight, http]);
    }
    std::thread::sleep(Duration::from_secs(2));
    Ok(())
}

fn portals(served: &Served, _: &mut Rng) -> std::io::Result<()> {
    let mut socket = session_of(served.postgres, USER)?;
    socket.set_write_timeout(Some(Duration::from_secs(5)))?;
    socket.write_all(&message(b'P', b"s\0SELECT $1::text\0\0\0"))?;
    let value = vec![b'x'; 900_000];
    let length = u32::try_from(value.len()).unwrap().to_be_bytes();
    for name in 0..300 {
        let body =
            [format!("p{name}\0s\0").as_bytes(), b"\0\0\0\x01", &length, &value, b"\0\0"].concat();
        socket.write_all(&message(b'B', &body))?;
        let parse = format!("s{name}\0SELECT {}1\0\0\0", "1,".repeat(1_000));
        socket.write_all(&message(b'P', parse.as_bytes()))?;
    }
    Ok(())
}

fn parameters(served: &Served, _: &mut Rng) -> std::io::Result<()> {
    let head = format!("POST /v1/query HTTP/1.1\r\n{}", basic(USER));
    let often = format!("SELECT {}$1", "$1,".repeat(15_000));
    let body = format!("{{\"sql\":\"{often}\",\"parameters\":[\"{}\"]}}", "x".repeat(900_000));
    answer_of(served.http, &head, body.as_bytes())?;
    let mut socket = session_of(served.postgres, USER)?;
    socket.set_read_timeout(Some(Duration::from_secs(5)))?;
    socket.write_all(&message(b'P', b"s\0SELECT $4000000000\0\0\0"))?;
    hear(socket);
    Ok(())
}

fn silent(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    let sql = "SELECT a.* FROM pg_catalog.pg_proc a CROSS JOIN (SELECT oid FROM pg_catalog.pg_type LIMIT 20) b";
    let body = format!("{{\"sql\":\"{sql}\"}}");
    let head = format!("POST /v1/query HTTP/1.1\r\nHost: q\r\n{JSON}{}", basic(USER));
    let mut http = come(served, served.http, seeded)?;
    http.write_all(format!("{head}Content-Length: {}\r\n\r\n{body}", body.len()).as_bytes())?;
    let mut postgres = session_of(served.postgres, USER)?;
    postgres.write_all(&message(b'Q', format!("{sql}\0").as_bytes()))?;
    std::thread::sleep(Duration::from_secs(5));
    Ok(())
}

fn cancels(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    let number = 100_000 + seeded.u32(..2_000);
    let said = [16, 80_877_102, number, seeded.u32(..)].map(u32::to_be_bytes).concat();
    come(served, served.postgres, seeded)?.write_all(&said)
}

fn noise(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    let mut said = startup(&[("user", USER), ("database", "quorate")]);
    said.extend(message(b'p', b"SCRAM-SHA-256\0\0\0\0\x14n,,n=,r=rOprNGfwEbeRWg"));
    for _ in 0..seeded.usize(1..9) {
        let at = seeded.usize(..said.len());
        said[at] = seeded.u8(..);
    }
    let to = wire(served, seeded);
    let mut socket = if seeded.bool() && to == served.postgres {
        session_of(to, USER)?
    } else {
        come(served, to, seeded)?
    };
    socket.write_all(&said)?;
    socket.set_read_timeout(Some(Duration::from_millis(200)))?;
    hear(socket);
    Ok(())
}

/// What takes memory, processor time, the disk or a place in PostgreSQL, some of it without hearing anybody.
const IN_POSTGRESQL: [&str; 9] = [
    "SELECT strpos(repeat('a', 20000000), 'b' || repeat('a', 2000000))",
    "SELECT sum(a::numeric ^ 0.5) FROM generate_series(1, 1000000000) a",
    "SELECT count(DISTINCT repeat(a::text, 100)) FROM generate_series(1, 100000000) a",
    "CREATE TEMP TABLE big AS SELECT repeat(a::text, 1000) FROM generate_series(1, 100000000) a",
    "SELECT array_agg(repeat('x', 1000) || a) FROM generate_series(1, 100000000) a",
    "SELECT count(*) FROM pg_proc a, pg_proc b, pg_proc c, pg_proc d WHERE a.oid + b.oid = c.oid + d.oid",
    "SELECT repeat('x', 1000000000)",
    "SELECT regexp_matches(repeat('a', 100000), '(a*)*(b|a)*c')",
    "SELECT pg_sleep(1000)",
];

/// What ended the server, or filled the machine, when the free part of statements ran in it without limits.
fn statements(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    if seeded.bool() {
        let mut postgres = session_of(served.postgres, USER)?;
        let sql = IN_POSTGRESQL[seeded.usize(..IN_POSTGRESQL.len())];
        postgres.write_all(&message(b'Q', format!("{sql}\0").as_bytes()))?;
        // Some leave before it is done.
        let patience = [1, 100][seeded.usize(..2)];
        postgres.set_read_timeout(Some(Duration::from_secs(patience)))?;
        let mut part = [0; 8_192];
        while postgres.read(&mut part)? > 0 {}
        return Ok(());
    }
    let deep = format!("SELECT {}1", "1+".repeat(32_000));
    let nested =
        (0..20).fold("'x'".to_owned(), |it, _| format!("replace({it}, 'x', 'xxxxxxxxxx')"));
    let chain =
        (1..20).map(|it| format!(", t{it} AS (SELECT a.x FROM t{} a, t{} b)", it - 1, it - 1));
    let chain =
        format!("WITH t0 AS (SELECT 1 AS x){} SELECT count(*) FROM t19", chain.collect::<String>());
    let sql = [
        "SELECT repeat(arrow_cast('x', 'LargeUtf8'), 1000000000000000)".to_owned(),
        "SELECT repeat('x', 2000000000)".to_owned(),
        "SELECT approx_percentile_cont(oid, 0.5, 100000000000000) FROM pg_catalog.pg_class"
            .to_owned(),
        "SELECT max(levenshtein(repeat('a', 30000), repeat('b', 30000))) FROM pg_catalog.pg_type"
            .to_owned(),
        format!("SELECT length({nested})"),
        deep,
        chain,
    ];
    let sql = &sql[seeded.usize(..sql.len())];
    let head = format!("POST /v1/query HTTP/1.1\r\n{}", basic(USER));
    answer_of(served.http, &head, format!("{{\"sql\":\"{sql}\"}}").as_bytes()).map(drop)
}

/// Each statement that comes over HTTP has a session in PostgreSQL, for as long as it waits.
fn sessions(served: &Served, seeded: &mut Rng) -> std::io::Result<()> {
    let body = "{\"sql\":\"SELECT pg_sleep(1000)\"}";
    let user = USERS[seeded.usize(..USERS.len())];
    let head = format!("POST /v1/query HTTP/1.1\r\nHost: q\r\n{JSON}{}", basic(user));
    let asked = format!("{head}Content-Length: {}\r\n\r\n{body}", body.len());
    let mut begun = Vec::new();
    for _ in 0..20 {
        let mut http = come(served, served.http, seeded)?;
        http.write_all(asked.as_bytes())?;
        begun.push(http);
    }
    std::thread::sleep(Duration::from_secs(10));
    Ok(())
}
