//! Bodies of requests: messages of gRPC with the values of a statement, and credentials.

#![no_main]

// `binding.rs` names two constants of pgwire, which has them only together with a library for TLS.
extern crate self as pgwire;

use arrow_flight::FlightData;
use libfuzzer_sys::fuzz_target;
use prost::Message;

#[path = "../../crates/server/src/basic.rs"]
mod basic;
#[path = "../../crates/server/src/postgres/binding.rs"]
mod binding;
#[path = "../../crates/server/src/flight/framing.rs"]
mod framing;
#[path = "shared/panics.rs"]
mod panics;
#[path = "../../crates/server/src/flight/values.rs"]
mod values;

pub mod api {
    pub mod auth {
        pub mod sasl {
            pub const SCRAM_SHA_256_METHOD: &str = "SCRAM-SHA-256";
            pub const SCRAM_SHA_256_PLUS_METHOD: &str = "SCRAM-SHA-256-PLUS";
        }
    }
}

use api::auth::sasl::{SCRAM_SHA_256_METHOD, SCRAM_SHA_256_PLUS_METHOD};

// A panic of arrow is caught in `values.rs`.
fuzz_target!(init: panics::allow_catching(), |data: &[u8]| {
    panics::report_uncaught(|| {
        flight_call(data);
        credentials(data);
    });
});

fn flight_call(body: &[u8]) {
    let Ok(messages) = framing::messages(body) else { return };
    let mut values = values::Values::default();
    for message in messages {
        let Ok(message) = FlightData::decode(message) else { return };
        if values.read(&message).is_err() {
            return;
        }
    }
    drop(values.into_row());
}

/// What follows `Basic`, or the first message of SCRAM.
fn credentials(bytes: &[u8]) {
    if let Some(login) = str::from_utf8(bytes).ok().and_then(basic::credentials) {
        assert!(!login.name.contains(':'));
    }
    for is_offered in [false, true] {
        let [plain, bound] = [SCRAM_SHA_256_METHOD, SCRAM_SHA_256_PLUS_METHOD]
            .map(|mechanism| binding::check(is_offered, mechanism, bytes).is_ok());
        assert!(!(plain && bound), "a bound login can be passed off as a plain one");
        assert!(is_offered || !bound);
    }
}
