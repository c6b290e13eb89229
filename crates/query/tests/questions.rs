//! Questions in SQL, from the statement to the answer, on an operator whose data was loaded from raw files.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::print_stderr,
    reason = "a test may fail and say why"
)]

#[path = "../../ingest/tests/loading/fixture.rs"]
#[expect(dead_code, reason = "the tests of the door use the rest")]
mod loading;

mod questions {
    mod accuracy;
    mod again;
    mod audiences;
    mod batch;
    mod budget;
    mod canary;
    mod corrections;
    mod database;
    mod event;
    mod evidence;
    mod files;
    mod frozen;
    mod functions;
    mod generated;
    mod incident;
    mod inference;
    mod kinds;
    mod learning;
    mod night_homes;
    mod oracle;
    mod ordinary;
    mod page;
    mod person;
    mod places;
    mod readers;
    mod replay;
    mod reuse;
    mod sensitive;
    mod site_lists;
    mod stays;
    mod steps;
    mod subtraction;
    mod towns;
    mod truth;
    mod visits;
    mod wire;
    mod within;
    mod words;
    mod world;
    mod zones;
}
