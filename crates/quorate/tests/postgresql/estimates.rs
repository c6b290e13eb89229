//! One thing has one number: a row of `estimates.*` is what HTTP and the command give for that figure alone, in every engine.

#[path = "estimates/reports.rs"]
pub mod reports;

use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;

use base64::Engine;
use jiff::ToSpan;
use jiff::civil::Date;
use serde_json::Value;

use super::mirror::{owned, succeeds};
use super::{PASSWORD, Postgres, Serving, add_user, operator, quorate};

/// So many rows of each kind of place and breakdown of a table are asked for.
const SAMPLE: usize = 4;

/// The fields of a request.
type Fields = Vec<(String, String)>;

pub struct Reply {
    pub status: u16,
    pub body: String,
}

impl Reply {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap()
    }
}

/// What `/v1/estimate` answers a user, in a format.
pub fn get(serving: &Serving, user: &str, query: &str, format: &str) -> Reply {
    get_path(serving, user, &format!("/v1/estimate?{query}"), format)
}

pub fn get_path(serving: &Serving, user: &str, path: &str, format: &str) -> Reply {
    let login = base64::engine::general_purpose::STANDARD.encode(format!("{user}:{PASSWORD}"));
    let (mut socket, mut reply) = (TcpStream::connect(&serving.http).unwrap(), String::new());
    let request = format!(
        "GET {path} HTTP/1.0\r\nHost: q\r\nAuthorization: Basic {login}\r\nAccept: {format}\r\n\r\n"
    );
    socket.write_all(request.as_bytes()).unwrap();
    socket.read_to_string(&mut reply).unwrap();
    let (head, body) = reply.split_once("\r\n\r\n").unwrap();
    Reply { status: head[9..12].parse().unwrap(), body: body.to_owned() }
}

pub const JSON: &str = "application/json";

fn json_of(data: &Path, arguments: &[&str]) -> Value {
    let output = quorate(data, &[arguments, &["--json"]].concat());
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// A table of estimates, as a private PostgreSQL gives it.
struct Table {
    name: String,
    measure: String,
    rows: Vec<Value>,
}

/// The rows of a table in a fixed order, whichever engine gave them.
fn sorted(lines: &str) -> Vec<Value> {
    assert!(!lines.contains("ERROR"), "{lines}");
    let lines: BTreeSet<&str> = lines.lines().filter(|line| !line.starts_with("NOTICE")).collect();
    lines.into_iter().map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn tables(serving: &Serving) -> Vec<Table> {
    let measures = "SELECT value.table_name, value.column_name FROM information_schema.columns value \
                    JOIN information_schema.columns low USING (table_schema, table_name) \
                    WHERE table_schema = 'estimates' AND low.column_name = 'low' \
                    AND low.ordinal_position = value.ordinal_position + 1 ORDER BY 1";
    let table = |line: &str| {
        let (name, measure) = line.split_once('|').unwrap();
        let rows = serving.ask("olga", &format!("SELECT to_jsonb(t) FROM estimates.{name} t"));
        Table { name: name.to_owned(), measure: measure.to_owned(), rows: sorted(&rows) }
    };
    serving.ask("olga", measures).lines().map(table).collect()
}

/// The request for the figure of one row.
fn request_for(table: &Table, row: &Value) -> Fields {
    let label = |column: &str| row.get(column).map(text);
    let week = label("week").map(|monday| {
        format!("{monday}..{}", monday.parse::<Date>().unwrap().saturating_add(6.days()))
    });
    let named = [
        ("measure", Some(table.measure.clone())),
        ("period", week.or_else(|| label("day")).or_else(|| label("period"))),
        ("place", label("place")),
        ("to", label("to_place")),
        ("day_type", label("day_type")),
        ("hour", label("hour")),
        ("gender", label("gender")),
        ("age_band", label("age_band")),
        ("against", row.get("against").map(|_| "before".to_owned())),
    ];
    let named = named.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?)));
    let keyed = [label("kind").zip(label("site")), label("breakdown").zip(label("value"))];
    named.chain(keyed.into_iter().flatten()).collect()
}

fn assert_same_figure(table: &Table, row: &Value, answer: &Value) {
    let context = format!("estimates.{}: {row}\n{answer}", table.name);
    assert_eq!(answer["estimates"].as_array().map(Vec::len), Some(1), "{context}");
    let estimate = &answer["estimates"][0];
    let change = &estimate["comparison"]["change"]["percent"];
    for (column, given) in [
        (table.measure.as_str(), &estimate["value"]),
        ("low", &estimate["low"]),
        ("high", &estimate["high"]),
        ("change", &change["value"]),
        ("change_low", &change["low"]),
        ("change_high", &change["high"]),
    ] {
        assert_eq!(row[column].as_f64(), given.as_f64(), "{column} of {context}");
    }
    assert_eq!(row["not_comparable"], estimate["comparison"]["break"], "{context}");
    assert_eq!(row["counts"], answer["counts"], "{context}");
}

/// Asks over HTTP for some rows of each kind in each table, and the command for one; returns the tables that have rows.
pub fn rows_are_single_estimates(data: &Path, serving: &Serving) -> Vec<String> {
    let (mut random, mut filled) = (fastrand::Rng::with_seed(98), Vec::new());
    for table in tables(serving) {
        let kind_of = |row: &Value| format!("{} {}", row["kind"], row["breakdown"]);
        for kind in table.rows.iter().map(kind_of).collect::<BTreeSet<_>>() {
            let of_kind = table.rows.iter().filter(|row| kind_of(row) == kind);
            for row in random.choose_multiple(of_kind, SAMPLE) {
                let mut query = form_urlencoded::Serializer::new(String::new());
                let query = query.extend_pairs(request_for(&table, row)).finish();
                assert_same_figure(&table, row, &get(serving, "olga", &query, JSON).json());
                if let Some(key) = row["breakdown"].as_str() {
                    let share =
                        get(serving, "olga", &format!("{query}&by={key}&form=share"), JSON).json();
                    assert_eq!(
                        ["share", "share_low", "share_high"].map(|column| row[column].as_f64()),
                        ["value", "low", "high"].map(|key| share["estimates"][0][key].as_f64()),
                        "{row}\n{share}"
                    );
                }
            }
        }
        let Some(row) = random.choice(&table.rows) else { continue };
        let flags: Vec<String> = request_for(&table, row)
            .into_iter()
            .map(|(name, value)| match name.as_str() {
                "measure" => value,
                "period" | "place" | "to" | "site" | "against" => format!("--{name}={value}"),
                _ => format!("--where={name}={value}"),
            })
            .collect();
        let arguments: Vec<&str> = flags.iter().map(String::as_str).collect();
        assert_same_figure(&table, row, &json_of(data, &[&["estimate"], &arguments[..]].concat()));
        filled.push(table.name);
    }
    filled
}

fn every_engine_has_the_same_rows(data: &Path, serving: &Serving, mirror: &Postgres) {
    for Table { name, measure, rows } in tables(serving) {
        let mirrored = mirror.ask(&format!("SELECT to_jsonb(t) FROM estimates.{name} t"));
        assert!(sorted(&mirrored) == rows, "the mirror differs in {name}");
        let totals = format!(
            "SELECT count(*) AS n, sum({measure}) AS v, sum(low) AS l, sum(high) AS h FROM estimates.{name}"
        );
        let built_in = quorate(data, &["query", "--released", "--csv", &totals]).stdout;
        let built_in = String::from_utf8(built_in).unwrap().replace(',', "|");
        assert_eq!(built_in.lines().nth(1), Some(mirror.ask(&totals).as_str()), "{name}");
    }
}

fn wrong_requests_are_explained(data: &Path, serving: &Serving) {
    for (query, cause) in [
        ("", "no measure is named"),
        ("measure=visit", "`visit` is no measure"),
        ("measure=residents&period=October", "`October` is no period"),
        ("measure=residents&colour=red", "`colour` is no key"),
        ("measure=residents&place=SG&age_band=old", "the age_band `old`"),
        ("measure=residents&period=1999-01", "1999-01"),
    ] {
        let reply = get(serving, "olga", query, JSON);
        let error = &reply.json()["error"];
        assert!(reply.status == 400 && error["code"] == "I52", "{query}: {error}");
        assert!(text(&error["what"]).contains(cause) && !error["allowed"].is_null(), "{error}");
    }
    assert_eq!(get(serving, "nobody", "measure=residents", JSON).status, 401);
    let refused = quorate(data, &["estimate", "visit"]);
    assert!(String::from_utf8(refused.stderr).unwrap().contains("[I52]"));
    let measures = json_of(data, &["estimate"]);
    assert!(measures["measures"].as_array().unwrap().iter().any(|it| it["name"] == "visits"));
}

#[test]
fn an_estimate_is_the_same_in_sql_in_the_mirror_over_http_and_at_the_command_line() {
    let Some(mirror) = Postgres::start() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    add_user(&data, "olga", &["officer"]);
    succeeds(&data, &["mirror", &owned(&mirror, &data)]);
    let serving = Serving::start(&data, mirror.programs.clone(), true);
    serving.until_ready("olga");
    let filled = rows_are_single_estimates(&data, &serving);
    assert_eq!(filled, ["audience", "audience_by_group", "residents", "residents_by_group"]);
    every_engine_has_the_same_rows(&data, &serving, &mirror);
    let reported = reports::have_the_numbers_of_the_route(&data, &serving);
    assert!(
        ["residents", "audience", "reach"].iter().all(|name| reported.contains(*name)),
        "{reported:?}"
    );
    wrong_requests_are_explained(&data, &serving);

    let printed = quorate(&data, &["estimate", "residents", "--by", "place", "--csv"]).stdout;
    let served = get(&serving, "olga", "measure=residents&by=place", "text/csv").body;
    assert!(served.lines().count() > 1 && served.contains("_name,residents,low,high,state\n"));
    assert_eq!(String::from_utf8(printed).unwrap(), served);
}

#[test]
#[ignore = "makes the whole demo; `cargo xtask check --slow --step estimates`"]
fn every_table_and_report_of_the_whole_demo_has_one_number_for_each_thing() {
    let Some(mirror) = Postgres::start() else { return };
    let folder = tempfile::TempDir::new().unwrap();
    succeeds(folder.path(), &["demo", "--no-serve", "--dir", "demo"]);
    let data = folder.path().join("demo/data");
    add_user(&data, "olga", &["officer"]);
    succeeds(&data, &["mirror", &mirror.address()]);
    let serving = Serving::start(&data, mirror.programs.clone(), true);
    serving.until_ready("olga");
    let all: Vec<String> = tables(&serving).into_iter().map(|table| table.name).collect();
    assert_eq!(rows_are_single_estimates(&data, &serving), all);
    every_engine_has_the_same_rows(&data, &serving, &mirror);
    let reported = reports::have_the_numbers_of_the_route(&data, &serving);
    for measure in [
        "present",
        "people",
        "stays",
        "visitors",
        "daily_visitors",
        "trips",
        "kilometres",
        "commuters",
    ] {
        assert!(reported.contains(measure), "{measure} is not among {reported:?}");
    }
}

#[test]
#[ignore = "makes a demo of a whole month; `cargo xtask check --slow --step estimates`"]
fn a_month_publishes_two_thirds_of_the_towns_cells_by_weekday_from_six_to_midnight() {
    let folder = tempfile::TempDir::new().unwrap();
    succeeds(
        folder.path(),
        &["demo", "--no-serve", "--dir", "demo", "--days", "31", "--months", "1"],
    );
    let sql = "SELECT count(daily_visitors) AS published FROM figures.daily_visitors_by_day_of_week_and_daypart \
               WHERE kind = 'district' AND place LIKE 'LU%' AND daypart >= '06'";
    let answer = quorate(&folder.path().join("demo/data"), &["--json", "query", sql]);
    let answer: Value = serde_json::from_slice(&answer.stdout).unwrap();
    // Seven districts, seven days, and four parts of a day.
    assert!(3 * answer["rows"][0]["published"].as_u64().unwrap() >= 2 * 7 * 7 * 4, "{answer}");
}

#[test]
fn a_schema_of_the_databases_own_that_is_called_estimates_does_not_stop_the_mirror() {
    let Some(mirror) = Postgres::start() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    mirror.ask("CREATE SCHEMA estimates; CREATE TABLE estimates.kept AS SELECT 7 AS number");
    let copied = quorate(&data, &["mirror", &mirror.address()]);
    let notes = String::from_utf8(copied.stderr).unwrap();
    assert!(copied.status.success() && notes.contains("estimates are left out"), "{notes}");
    assert_eq!(mirror.ask("TABLE estimates.kept"), "7");
    assert_eq!(mirror.ask("SELECT count(*) > 0 FROM estimates_uni_leeds.residents"), "t");
}
