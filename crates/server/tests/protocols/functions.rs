//! Calls each allowed function with unsuitable arguments. The result is an answer, a refusal or an ended worker, always
//! with a message.
//!
//! `QUORATE_SEEDS=0..1000` draws other arguments, so many times; a failure prints its statement.

use fastrand::Rng;
use query::allowed::{AGGREGATE, OF_CATALOG, SCALAR, TABLE, WINDOW};
use tokio_postgres::Client;

use super::harm::published;
use super::hostile::lives;
use super::serving::{Serving, either};

/// Huge counts, negative ones, NaN, long texts, NULL, and values of other types.
const ARGUMENTS: [&str; 22] = [
    "1000000000000000",
    "2147483648",
    "-1",
    "-9223372036854775807",
    "0",
    "3",
    "'NaN'::float8",
    "'Infinity'::float8",
    "1e308",
    "NULL",
    "''",
    "'é-a,b'",
    "'((((((((((a*)*)*)*)*)*)*)*)*)*)*$'",
    "lpad('x', 1000000, 'ab')",
    "true",
    "DATE '2026-10-05'",
    "TIMESTAMP '0001-01-01 00:00:00'",
    "INTERVAL '1 day'",
    "ARRAY[1, NULL, 3]",
    "string_to_array(lpad('x', 100000, 'a,'), ',')",
    "a.text",
    "a.number",
];

/// The SQLSTATEs that a statement may get: for its names, its values, its size or its resource usage.
const STATES: [&str; 14] = [
    "0A000", "2201E", "2201F", "22003", "22008", "22012", "22023", "22P02", "42601", "42703",
    "42883", "42P01", "53000", "54001",
];

fn called(rng: &mut Rng, form: &str, name: &str, count: usize) -> String {
    let arguments: Vec<&str> =
        (0..count).map(|_| ARGUMENTS[rng.usize(..ARGUMENTS.len())]).collect();
    form.replace('#', &format!("{name}({})", arguments.join(", ")))
}

/// Checks that the outcome of a statement is reported, and that the connection survives.
fn check(serving: &Serving, client: &Client, sql: &str) {
    let told = serving.block_on(client.simple_query(sql));
    let state = told.err().map(|it| it.code().map_or("lost", |it| it.code()).to_owned());
    // PostgreSQL has more states in the classes of these.
    let is_like = |it: &str| STATES.iter().any(|state| state[..2] == it[..2]);
    let is_told = |it: &str| either(STATES.contains(&it), is_like(it)) || it == "57014";
    assert!(state.as_deref().is_none_or(is_told), "{state:?} for {sql}");
}

#[test]
fn no_function_does_more_harm_than_to_its_statement() {
    let serving = published();
    let client = serving.client(&serving.config("analyst", "quorate")).unwrap();
    serving.block_on(client.simple_query("SET statement_timeout = '5s'")).unwrap();
    let catalog = "(SELECT relname AS text, oid AS number FROM pg_catalog.pg_class) a";
    let released =
        "(SELECT district AS text, people AS number FROM released.residents LIMIT 100) a";
    let (whole, window) = ("SELECT # FROM", "SELECT # OVER (ORDER BY a.number) FROM");
    let all = [
        (SCALAR, whole, [catalog, released]),
        (AGGREGATE, whole, [catalog, released]),
        (WINDOW, window, [catalog, released]),
        (TABLE, "SELECT COUNT(*) FROM # AS b,", [catalog, released]),
        (OF_CATALOG, whole, [catalog, catalog]),
    ];
    for mut rng in seeds().map(Rng::with_seed) {
        for (names, form, grounds) in all {
            for (at, name) in names.iter().filter(|it| **it != "pg_sleep").enumerate() {
                for count in testkit::cases(1 + at % 3..=1 + at % 3, 1..=3) {
                    // Each over both, by turns.
                    let form = format!("{form} {}", grounds[(at + count) % 2]);
                    check(&serving, &client, &called(&mut rng, &form, name, count));
                }
            }
        }
    }
    let late =
        format!("SELECT {}(400000000000000000)", either("to_timestamp_micros", "to_timestamp"));
    let late = serving.block_on(client.simple_query(&late));
    assert_eq!(
        late.unwrap_err().code().unwrap().code(),
        "22008",
        "a time is never NULL for being late"
    );
    lives(&serving);
}

fn seeds() -> std::ops::Range<u64> {
    let text = std::env::var("QUORATE_SEEDS").unwrap_or_else(|_| "21..22".to_owned());
    let (from, to) = text.split_once("..").unwrap();
    from.parse().unwrap()..to.parse().unwrap()
}
