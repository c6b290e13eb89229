//! A single message harms nobody: whatever it claims, another user is answered meanwhile.

use std::io::{Read, Write};
use std::net::TcpStream;

use arrow_flight::FlightData;
use arrow_flight::flight_service_client::FlightServiceClient;
use futures::stream;
use prost::Message;
use tonic::Code;
use tonic::transport::Endpoint;

use super::raw::{JSON, basic, claims, half_calls, message, request, session};
use super::serving::{Serving, either};

#[test]
fn a_flight_message_is_read_of_who_may_ask_and_for_what_came() {
    let serving = Serving::new();
    let put = |user: &str, messages: Vec<FlightData>| {
        serving.block_on(async {
            let to = Endpoint::new(format!("http://{}", serving.flight)).unwrap();
            let mut client = FlightServiceClient::new(to.connect().await.unwrap());
            let mut request = tonic::Request::new(stream::iter(messages));
            let header = basic(user);
            let header = header.trim().strip_prefix("Authorization: ").unwrap();
            request.metadata_mut().insert("authorization", header.parse().unwrap());
            client.do_put(request).await.map(drop).unwrap_err()
        })
    };
    let claims = serving.block_on(claims());
    assert!(claims.iter().map(Message::encoded_len).sum::<usize>() < 1_000);
    serving.beside(|| {
        assert_eq!(put("nobody", claims.clone()).code(), Code::Unauthenticated);
        assert_eq!(put("engineer", claims.clone()).code(), Code::PermissionDenied);
        let told = put("analyst", claims.clone());
        assert!(told.message().contains("compressed values are not supported"), "{told}");
        let long = FlightData { data_body: vec![0; 2_000_000].into(), ..claims[1].clone() };
        assert_eq!(put("analyst", vec![claims[0].clone(), long]).code(), Code::ResourceExhausted);
    });
}

#[test]
fn a_message_that_never_comes_takes_nothing() {
    let serving = Serving::new();
    serving.beside(|| {
        let mut begun = Vec::new();
        for _ in 0..10 {
            let mut socket = TcpStream::connect(serving.flight).unwrap();
            socket.write_all(&half_calls("analyst")).unwrap();
            begun.push(socket);
        }
        // The maximum size is reserved from the analyst's own memory, and released again.
        assert!(kept(&serving) <= 330_000_000);
        drop(begun);
        let left = (0..1_000).any(|_| kept(&serving) < 1_000_000);
        assert!(left);
    });
}

/// The bytes that are reserved for users.
fn kept(serving: &Serving) -> u64 {
    serving.watched("quorate_kept_bytes")
}

/// Says it all, and reads to the end of what is said.
fn told(mut socket: TcpStream, said: &[u8]) -> String {
    socket.write_all(said).unwrap();
    socket.write_all(&[message(b'S', b""), message(b'X', b"")].concat()).unwrap();
    let mut told = Vec::new();
    socket.read_to_end(&mut told).unwrap();
    String::from_utf8_lossy(&told).into_owned()
}

#[test]
fn what_a_session_has_open_counts_until_it_is_closed() {
    let serving = Serving::new();
    let value = vec![b'x'; 900_000];
    let parse = message(b'P', b"s\0SELECT $1::text\0\0\0");
    let bind = |name: u32| {
        let length = u32::try_from(value.len()).unwrap().to_be_bytes();
        let body =
            [format!("p{name}\0s\0").as_bytes(), b"\0\0\0\x01", &length, &value, b"\0\0"].concat();
        message(b'B', &body)
    };
    let close = |name: u32| message(b'C', format!("Pp{name}\0").as_bytes());
    serving.beside(|| {
        let mut socket = session(serving.address, "analyst");
        socket.write_all(&parse).unwrap();
        for name in 0..40 {
            socket.write_all(&bind(name)).unwrap();
        }
        socket.write_all(&message(b'S', b"")).unwrap();
        let mut said = Vec::new();
        while !said.ends_with(b"Z\0\0\0\x05I") {
            let mut part = [0; 4096];
            let more = socket.read(&mut part).unwrap();
            said.extend(&part[..more]);
        }
        let open = kept(&serving);
        // A private PostgreSQL holds them in the memory of its session, which has its own limit.
        assert!(either(36_000_000..60_000_000, 0..1_000_000).contains(&open), "{open}");
        // One by the name of another takes its place.
        let closing: Vec<u8> = (0..39).flat_map(close).collect();
        let said = told(socket, &[bind(39), closing].concat());
        assert!(!said.contains("ERROR"), "{said}");
        assert!((0..1_000).any(|_| kept(&serving) < 1_000_000), "all of it was given back");
    });
}

#[test]
fn names_values_and_settings_have_an_end() {
    let serving = Serving::new();
    let long = "x".repeat(300);
    let all = [
        message(b'P', format!("{long}\0SELECT 1\0\0\0").as_bytes()),
        [
            message(b'P', b"s\0SELECT 1\0\0\0"),
            message(b'B', format!("{long}\0s\0\0\0\0\0\0\0").as_bytes()),
        ]
        .concat(),
        message(b'Q', format!("DECLARE {long} CURSOR FOR SELECT 1\0").as_bytes()),
        message(b'Q', format!("SET application_name = '{}'\0", "x".repeat(60_000)).as_bytes()),
        // Two formats for one value.
        [
            message(b'P', b"s\0SELECT $1::text\0\0\0"),
            message(b'B', b"\0s\0\0\x02\0\0\0\x01\0\x01\0\0\0\x01x\0\0"),
        ]
        .concat(),
    ];
    // PostgreSQL cuts names short, and has cursors only in transactions.
    let are_refused = either([true; 5], [false, false, true, false, true]);
    for (said, is_refused) in all.iter().zip(are_refused) {
        let told = told(session(serving.address, "analyst"), said);
        assert!(told.contains("ERROR") == is_refused && told.ends_with('I'), "{told:.1000}");
    }
    let client = serving.analyst();
    // However often a transaction sets it, it is as before when it ends.
    let often = "SET LOCAL application_name = 'x';".repeat(1_000);
    serving.block_on(client.simple_query(&format!("BEGIN; {often} COMMIT"))).unwrap();
}

/// A statement that is short, and says that it has four thousand million parameters, or one value in every place.
#[test]
fn parameters_are_as_many_as_there_are() {
    let serving = Serving::new();
    serving.beside(|| {
        for sql in ["SELECT $4000000000", "SELECT $99999999999999999999 FROM released.presence"] {
            let client = serving.analyst();
            for told in [
                serving.block_on(client.prepare(sql)).map(drop).unwrap_err().to_string(),
                super::flight::ask(&serving, sql).unwrap_err(),
                super::http::ask(&serving, sql).unwrap_err(),
            ] {
                assert!(!told.is_empty());
            }
        }
        let sql = format!("SELECT {}$1", "$1,".repeat(15_000));
        let body = format!("{{\"sql\":\"{sql}\",\"parameters\":[\"{}\"]}}", "x".repeat(900_000));
        let head = format!("POST /v1/query HTTP/1.1\r\n{}", basic("analyst"));
        assert_eq!(request(serving.http, &head, body.as_bytes()).status, 400);
    });
}

#[test]
fn half_a_body_holds_up_nobody() {
    let serving = Serving::new();
    let head = format!("POST /v1/query HTTP/1.1\r\nHost: q\r\n{JSON}{}", basic("analyst"));
    let half = format!("{head}Content-Length: 900000\r\n\r\n{{\"sql\":\"{}", "x".repeat(400_000));
    serving.beside(|| {
        let begun: Vec<TcpStream> = (0..60)
            .map(|_| {
                let mut socket = TcpStream::connect(serving.http).unwrap();
                socket.write_all(half.as_bytes()).unwrap();
                socket
            })
            .collect();
        assert!(kept(&serving) <= 65_000_000);
        drop(begun);
    });
    // A client that announces too long a body is refused before it sends it.
    let mut socket = TcpStream::connect(serving.http).unwrap();
    socket.write_all(format!("{head}Content-Length: 1100000\r\n\r\n").as_bytes()).unwrap();
    let mut first = [0; 12];
    socket.read_exact(&mut first).unwrap();
    assert_eq!(&first, b"HTTP/1.1 413");
}
