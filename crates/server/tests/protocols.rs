//! Tests every protocol from the client's side, on an operator whose data was loaded from raw files.

#![expect(clippy::unwrap_used, clippy::panic, reason = "a test may fail and say why")]

#[path = "../../ingest/tests/loading/fixture.rs"]
#[expect(dead_code, reason = "the tests of the door use the rest")]
mod loading;

#[path = "../../quorate/tests/postgresql/database.rs"]
mod plain;

mod protocols {
    mod away;
    mod binding;
    mod clients;
    mod files;
    mod flight;
    mod functions;
    mod fuzz;
    mod generic;
    mod harm;
    mod hostile;
    mod http;
    mod leaving;
    mod life;
    mod login;
    mod logs;
    mod messages;
    mod monitoring;
    mod months;
    mod places;
    mod protocol;
    mod raw;
    mod repeats;
    mod replay;
    mod roles;
    mod sequences;
    mod serving;
    mod standing;
    mod ticks;
    mod trail;
    #[path = "../../../query/tests/questions/world.rs"]
    #[expect(dead_code, reason = "the tests of questions use the rest")]
    mod world;
}
