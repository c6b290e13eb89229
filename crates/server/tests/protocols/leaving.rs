//! Abandoned statements end, however their clients leave and however many do.

use std::io::Write;
use std::net::TcpStream;

use super::flight::logged_in;
use super::raw::{JSON, basic, message, session};
use super::serving::{Serving, either};

/// Longer than anybody waits here.
const LONG: &str = "SELECT pg_sleep(80)";

/// The statements that are being answered.
fn answering(serving: &Serving) -> u64 {
    serving.watched("quorate_answering")
}

/// Whether all that was begun has ended, long before it would by itself.
fn ended(serving: &Serving) -> bool {
    (0..500).any(|_| answering(serving) == 0)
}

fn until(serving: &Serving, begun: u64) {
    assert!((0..2_000).any(|_| answering(serving) >= begun), "{} begun", answering(serving));
}

/// More than one user may have, so that some wait for their turn.
#[test]
fn a_crowd_that_leaves_is_noticed_whole() {
    let serving = Serving::new();
    serving.agree_with_stranger();
    let ask = |user: &str| {
        let mut socket = session(serving.address, user);
        socket.write_all(&message(b'Q', format!("{LONG}\0").as_bytes())).unwrap();
        socket
    };
    let mut crowd: Vec<TcpStream> = (0..100).map(|_| ask("analyst")).collect();
    crowd.extend((0..20).map(|_| ask("stranger")));
    // In PostgreSQL, two statements of each user begin at once, and more as those sleep.
    until(&serving, either(32, 8));
    drop(crowd);
    assert!(ended(&serving));
}

#[test]
fn a_flight_call_ends_when_it_is_cancelled_and_when_its_client_leaves() {
    let serving = Serving::new();
    serving.block_on(async {
        let mut client = logged_in(&serving, "analyst", "quorate").await;
        let info = client.execute(LONG.to_owned(), None).await.unwrap();
        let ticket = info.endpoint[0].ticket.clone().unwrap();
        let begun = async {
            while answering(&serving) == 0 {
                tokio::task::yield_now().await;
            }
        };
        // Cancelled by a client that stays connected.
        tokio::select! {
            told = client.do_get(ticket) => panic!("answered: {:?}", told.map(drop)),
            () = begun => {}
        }
        assert!(ended(&serving));
        // Its connection is closed with it.
        let ticket = info.endpoint[0].ticket.clone().unwrap();
        let asked = tokio::spawn(async move { client.do_get(ticket).await.map(drop) });
        until(&serving, 1);
        asked.abort();
        assert!(ended(&serving));
    });
}

#[test]
fn a_request_over_http_ends_when_its_client_leaves() {
    let serving = Serving::new();
    let body = format!("{{\"sql\":\"{LONG}\"}}");
    let head = format!("POST /v1/query HTTP/1.1\r\nHost: q\r\n{JSON}{}", basic("analyst"));
    let mut socket = TcpStream::connect(serving.http).unwrap();
    let asked = format!("{head}Content-Length: {}\r\n\r\n{body}", body.len());
    socket.write_all(asked.as_bytes()).unwrap();
    until(&serving, 1);
    drop(socket);
    assert!(ended(&serving));
}
