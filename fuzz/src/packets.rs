//! Packets of the PostgreSQL protocol, before a login and behind one: as pgwire decodes them, and as the server relays
//! them between a client and its private PostgreSQL. The first byte of an input is the stage of the connection.

#![no_main]

// The relay names two crates that would bring DataFusion and a network client with them.
extern crate self as query;
extern crate self as tokio_postgres;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::pin;
use std::task::{Context, Poll, Waker};

use bytes::{Bytes, BytesMut};
pub use fallible_iterator;
use libfuzzer_sys::fuzz_target;
use pgwire::messages::{DecodeContext, PgWireFrontendMessage, ProtocolVersion};

#[path = "../../crates/server/src/postgres/instead.rs"]
mod instead;
#[path = "../../crates/server/src/postgres/messages.rs"]
mod messages;
#[path = "shared/panics.rs"]
mod panics;

/// Stands in for the views of people.
pub mod view {
    pub struct ViewSpec {
        pub name: &'static str,
    }

    pub const ALL: [&ViewSpec; 1] = [&ViewSpec { name: "visit" }];
}

/// Stands in for the server's limits of time and size.
mod guarded {
    pub const SHORT: usize = 64_000;
    pub const STALLED: std::time::Duration = std::time::Duration::from_secs(60);
}

/// Stands in for the wording of errors, which needs the statuses of HTTP and gRPC.
mod wrong {
    use pgwire::error::ErrorInfo;

    pub const CONFIGURATION_LIMIT_EXCEEDED: &str = "53400";
    pub const UNDEFINED_TABLE: &str = "42P01";

    pub fn info(severity: &str, state: &str, what: &str) -> ErrorInfo {
        ErrorInfo::new(severity.to_owned(), state.to_owned(), what.to_owned())
    }

    pub fn with_severity(severity: &str, cause: &error::Error) -> ErrorInfo {
        info(severity, "53000", &cause.to_string())
    }
}

fuzz_target!(init: panics::allow_catching(), |data: &[u8]| {
    let Some((stage, packets)) = data.split_first() else { return };
    // pgwire panics at a packet that is cut short. The server catches that, so it is no finding.
    drop(catch_unwind(AssertUnwindSafe(|| decode(*stage, packets))));
    panics::report_uncaught(|| relay(packets));
});

fn decode(stage: u8, packets: &[u8]) {
    let mut context = DecodeContext::new(ProtocolVersion::PROTOCOL3_0);
    context.awaiting_frontend_ssl = stage.is_multiple_of(3);
    context.awaiting_frontend_startup = stage % 3 < 2;
    let mut packets = BytesMut::from(packets);
    while let Ok(Some(_)) = PgWireFrontendMessage::decode(&mut packets, &context) {
        context.awaiting_frontend_ssl = false;
        context.awaiting_frontend_startup = false;
    }
}

fn relay(packets: &[u8]) {
    let (mut stream, mut unread) = (messages::Messages::new(packets, BytesMut::new()), packets);
    // Reading from memory never waits, so it needs no runtime.
    let mut context = Context::from_waker(Waker::noop());
    while let Poll::Ready(Ok(Some(message))) = pin!(stream.whole()).poll(&mut context) {
        unread = unread.strip_prefix(&message[..]).expect("messages are passed on unchanged");
        match message[0] {
            b'D' => drop(messages::values(&message)),
            b'E' | b'N' => error_of_database(&message),
            kind => request_of_client(kind, &message),
        }
    }
}

fn error_of_database(message: &Bytes) {
    let reworded = messages::of_disk(message).unwrap_or_else(|| messages::with_way(message));
    if reworded != *message {
        assert_is_one_message(&reworded);
    }
}

fn request_of_client(kind: u8, message: &Bytes) {
    const OTHER: &str = "SELECT 1";
    let rewritten = instead::rewritten(kind, message.clone(), |sql| {
        // What is checked and what is rewritten must be the same text.
        assert_eq!(messages::statement_text(kind, message), Some(sql.as_bytes()));
        Some(OTHER.to_owned())
    });
    if rewritten != *message {
        assert_is_one_message(&rewritten);
        assert_eq!(messages::statement_text(kind, &rewritten), Some(OTHER.as_bytes()));
    }
}

/// With a wrong length, the receiver would take a part of this message for the next.
fn assert_is_one_message(message: &[u8]) {
    assert_eq!(message[1..5], (message.len() as u32 - 1).to_be_bytes());
}
