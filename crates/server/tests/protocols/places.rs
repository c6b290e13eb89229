//! Connection slots: no address or user can take those of others, before or after a login.

use std::io::{Read, Write};
use std::net::{IpAddr, SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::raw::{basic, request, session};
use super::serving::Serving;

/// Somebody who comes from another address of loopback.
fn come(serving: &Serving, from: &str, to: SocketAddr) -> TcpStream {
    let from: IpAddr = from.parse().unwrap();
    let socket = serving.block_on(async {
        let socket = tokio::net::TcpSocket::new_v4().unwrap();
        socket.bind(SocketAddr::new(from, 0)).unwrap();
        socket.connect(to).await.unwrap()
    });
    let socket = socket.into_std().unwrap();
    socket.set_nonblocking(false).unwrap();
    socket
}

#[test]
fn whoever_comes_and_says_nothing_shuts_no_wire() {
    let serving = Serving::new();
    serving.beside(|| {
        for to in [serving.address, serving.flight, serving.http] {
            let idle: Vec<TcpStream> = (0..1_300)
                .map(|at| come(&serving, &format!("127.0.0.{}", 2 + at % 4), to))
                .collect();
            drop(idle);
        }
    });
    // From where others wait in vain, too; only who is in the middle of a login when they come may have to come again.
    let idle: Vec<TcpStream> =
        (0..400).map(|_| TcpStream::connect(serving.address).unwrap()).collect();
    serving.block_on(serving.analyst().simple_query("SELECT 1")).unwrap();
    drop(idle);
}

#[test]
fn one_user_has_a_hundred_connections_of_a_wire_and_is_told_so() {
    let serving = Serving::new();
    serving.beside(|| {
        let open: Vec<TcpStream> = (0..100).map(|_| session(serving.address, "analyst")).collect();
        let more = serving.client(&serving.config("analyst", "quorate")).unwrap();
        let told = serving.block_on(more.simple_query("SELECT 1")).unwrap_err();
        assert_eq!(told.code().unwrap().code(), "53300", "{told:?}");
        drop(open);
        let again = (0..200).any(|_| {
            let client = serving.client(&serving.config("analyst", "quorate")).unwrap();
            serving.block_on(client.simple_query("SELECT 1")).is_ok()
        });
        assert!(again);
        // Over HTTP each has its own.
        let login = format!("Authorization: Bearer {}\r\n", serving.token);
        let head = format!("GET /v1/tables HTTP/1.1\r\nHost: q\r\n{login}\r\n");
        let ask = |socket: &mut TcpStream| {
            socket.write_all(head.as_bytes()).unwrap();
            let mut status = [0; 12];
            socket.read_exact(&mut status).unwrap();
            String::from_utf8(status.to_vec()).unwrap()
        };
        let mut open: Vec<TcpStream> =
            (0..101).map(|_| TcpStream::connect(serving.http).unwrap()).collect();
        let told: Vec<String> = open.iter_mut().map(ask).collect();
        assert!(told[..100].iter().all(|it| it == "HTTP/1.1 200"), "{told:?}");
        assert_eq!(told[100], "HTTP/1.1 429");
    });
}

/// The right password gets in at once while others guess, and guesses get slower.
#[test]
fn whoever_guesses_waits_and_locks_out_nobody() {
    let serving = Serving::new();
    let guess = |from: &str| {
        let mut socket = come(&serving, from, serving.http);
        let login = STANDARD.encode("analyst:wrong horse battery");
        let head =
            format!("GET /v1/tables HTTP/1.1\r\nHost: q\r\nAuthorization: Basic {login}\r\n\r\n");
        socket.write_all(head.as_bytes()).unwrap();
        let mut status = [0; 12];
        socket.read_exact(&mut status).unwrap();
        assert_eq!(&status, b"HTTP/1.1 401");
    };
    let many = |times: usize| {
        let begun = Instant::now();
        std::thread::scope(|scope| {
            for _ in 0..times {
                scope.spawn(|| guess("127.0.0.9"));
            }
        });
        begun.elapsed()
    };
    serving.beside(|| {
        let first = many(10);
        let later = many(1);
        assert!(
            first < Duration::from_secs(5) && later > Duration::from_secs(3),
            "{first:?} {later:?}"
        );
        let begun = Instant::now();
        let head = format!("GET /v1/tables HTTP/1.1\r\n{}", basic("analyst"));
        assert_eq!(request(serving.http, &head, b"").status, 200);
        serving.block_on(serving.analyst().simple_query("SELECT 1")).unwrap();
        assert!(begun.elapsed() < Duration::from_secs(3), "{:?}", begun.elapsed());
        // Nor from where the guesses come from, and while they do.
        std::thread::scope(|scope| {
            for _ in 0..50 {
                scope.spawn(|| guess("127.0.0.9"));
            }
            let mut socket = come(&serving, "127.0.0.9", serving.http);
            socket.write_all(format!("{head}\r\n").as_bytes()).unwrap();
            let mut status = [0; 12];
            socket.read_exact(&mut status).unwrap();
            assert_eq!(&status, b"HTTP/1.1 200");
        });
    });
}
