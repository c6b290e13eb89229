//! Published answers stay the same in every protocol, whoever objects, and are measured again only on explicit request.

use arrow::util::display::{ArrayFormatter, FormatOptions};
use engine::run::read_ledger;
use ingest::rights::{Request, leave_out};
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;
use prost::bytes::Bytes;
use serde_json::{Value, json};
use vault::clock::SystemClock;

use super::raw::{basic, request, session_with, transcript};
use super::serving::{PURPOSE, Serving};
use super::world::{Operator, partner};
use super::{flight, http};

const BY_GENDER: &str =
    "SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender";
const BY_HOUR: &str = "SELECT hour, COUNT(*) AS n FROM visit GROUP BY hour ORDER BY hour";

/// Asks over HTTP, with these headers and request fields in addition to the statement.
fn posted(serving: &Serving, headers: &str, more: &Value) -> (u16, Value) {
    let mut asked = json!({ "sql": BY_GENDER, "database": "protected", "purpose": PURPOSE });
    asked.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    let head = format!("POST /v1/query HTTP/1.1\r\n{}{headers}", basic("analyst"));
    let came = request(serving.http, &head, asked.to_string().as_bytes());
    (came.status, serde_json::from_slice(&came.body).unwrap())
}

#[test]
fn a_question_is_measured_anew_where_that_is_said_on_every_wire() {
    let serving = Serving::new();
    let charges = || read_ledger(&serving.operator.instance).unwrap().charges().len();
    let client = serving.analyst();
    let said = |text: &str| serving.block_on(client.simple_query(text)).map(drop);
    for (text, expected) in [
        (BY_GENDER, 1),
        (BY_GENDER, 1),
        ("SET quorate.fresh = on", 1),
        (BY_GENDER, 2),
        ("SET quorate.fresh TO 'false'", 2),
        (BY_GENDER, 2),
        ("BEGIN; SET LOCAL quorate.fresh = on; COMMIT", 2),
        (BY_GENDER, 2),
    ] {
        said(text).unwrap();
        assert_eq!(charges(), expected, "{text}");
    }
    let wrong = said("SET quorate.fresh = 'perhaps'").unwrap_err();
    assert_eq!(wrong.code().unwrap().code(), "22023");
    let mut config = serving.config("analyst", "protected");
    config.options(format!("-c quorate.purpose={PURPOSE} -c quorate.fresh=on"));
    let anew = serving.client(&config).unwrap();
    serving.block_on(anew.simple_query(BY_GENDER)).unwrap();
    assert_eq!(charges(), 3);

    assert_eq!(posted(&serving, "", &json!({ "fresh": true })).0, 200);
    assert_eq!(charges(), 4);
    let (status, last) = posted(&serving, "Quorate-Fresh: on\r\n", &json!({}));
    assert_eq!((status, charges()), (200, 5));
    // The request body takes precedence over its headers.
    assert_eq!(
        posted(&serving, "Quorate-Fresh: on\r\n", &json!({ "fresh": false })).1["rows"],
        last["rows"]
    );
    assert_eq!(posted(&serving, "Quorate-Fresh: perhaps\r\n", &json!({})).0, 400);
    assert_eq!(charges(), 5);

    let anew = flight::ask_anew(&serving, BY_GENDER, "on").unwrap();
    assert_eq!(charges(), 6);
    assert!(flight::ask_anew(&serving, BY_GENDER, "perhaps").is_err());
    // The newest measurement applies, for everybody.
    assert_eq!(flight::ask_anew(&serving, BY_GENDER, "off").unwrap(), anew);
    assert_eq!(http::ask(&serving, BY_GENDER).unwrap().1, anew);
    assert_eq!(charges(), 6);
}

/// Everything that a partner receives over every protocol, byte for byte, without the date in HTTP headers.
fn everything(serving: &Serving) -> Vec<(String, Vec<u8>)> {
    let options = format!("-c quorate.purpose={PURPOSE}");
    let options = [("user", "analyst"), ("database", "protected"), ("options", options.as_str())];
    let mut socket = session_with(serving.address, &options).unwrap();
    let hidden = "SELECT district, COUNT(DISTINCT subscriber_id) FROM subscriber WHERE area = 'AB' GROUP BY district";
    let costed = format!("SELECT dp_cost('{}'), dp_budget()", BY_HOUR.replace('\'', "\'\'"));
    let statements = [
        BY_GENDER,
        BY_HOUR,
        hidden,
        &costed,
        "EXPLAIN PRIVACY SELECT site, SUM(minutes) FROM visit GROUP BY site",
        "SELECT COUNT(*) FROM (SELECT * FROM visit LIMIT 5) v",
        "SELECT * FROM released.residents ORDER BY 1, 2, 3, 4, 5, 6, 7, 8",
        "SELECT * FROM released.residents_all WHERE people IS NOT NULL ORDER BY people, level",
        "SELECT table_name, column_name, data_type FROM information_schema.columns ORDER BY 1, 2, 3",
        "SELECT relname, reltuples FROM pg_catalog.pg_class ORDER BY 1, 2",
        "SHOW TABLES",
    ];
    let mut all: Vec<(String, Vec<u8>)> =
        statements.map(|it| (it.to_owned(), transcript(&mut socket, it))).to_vec();
    let mut told = |name: &str, head: &str, body: &str| {
        let came = request(serving.http, head, body.as_bytes());
        let head = came.headers.lines().filter(|it| !it.starts_with("date:"));
        let head = head.collect::<Vec<_>>().join("\n").into_bytes();
        all.push((name.to_owned(), [head, came.body].concat()));
    };
    let login = basic("analyst");
    for sql in [BY_GENDER, hidden] {
        let asked = json!({ "sql": sql, "database": "protected", "purpose": PURPOSE });
        told(sql, &format!("POST /v1/query HTTP/1.1\r\n{login}"), &asked.to_string());
    }
    let release = {
        let published = read_ledger(&serving.operator.instance).unwrap();
        let id = published
            .charges()
            .into_iter()
            .find(|it| it.charge.subject == "residents")
            .unwrap()
            .charge
            .id;
        format!("/v1/releases/residents-2026-10-{id}")
    };
    let files = ["data.csv", "data.parquet", "manifest.json", "report.html"];
    let files = files.map(|it| format!("{release}/{it}"));
    let pages = ["/v1/tables?database=protected", "/v1/releases"].map(str::to_owned);
    for page in pages.iter().chain(&files) {
        let head = format!("GET {page} HTTP/1.1\r\n{login}Quorate-Purpose: {PURPOSE}\r\n");
        told(page, &head, "");
    }
    let rows = flight::ask(serving, BY_GENDER).unwrap();
    all.push(("flight".to_owned(), format!("{rows:?}").into_bytes()));
    all
}

/// Two operators differ only in people who objected or were erased: a partner sees no difference.
#[test]
fn nothing_tells_a_partner_that_somebody_objected() {
    let first = Operator::fresh().with_products();
    first.in_session(|session| {
        let hidden =
            "SELECT district, COUNT(DISTINCT subscriber_id) FROM subscriber GROUP BY district";
        for sql in [BY_GENDER, BY_HOUR, hidden] {
            session.answer(&session.decide(sql).unwrap()).unwrap();
        }
    });
    assert_eq!(partner().name, "partner-1");
    let released = first.run().product("residents", "2026-10".parse().unwrap()).unwrap();
    // File modification times would reveal how long the cells took to compute.
    let minute: jiff::Timestamp = released.publication.manifest.created.parse().unwrap();
    let minute = std::time::Duration::from_secs(minute.as_second().try_into().unwrap());
    for file in std::fs::read_dir(&released.publication.path).unwrap().flatten() {
        let changed = file.metadata().unwrap().modified().unwrap();
        assert_eq!(changed, std::time::UNIX_EPOCH + minute, "{file:?}");
    }
    let other = Operator::copy(&first.instance);
    for (id, request) in [
        ("north-a-000001", Request::Object),
        ("canary-50-000001", Request::Erase),
        ("nobody-000001", Request::Object),
    ] {
        leave_out(&other.instance, id, request, &SystemClock).unwrap();
    }
    let worlds = [first, other].map(|it| Serving::of(it, None));
    let [one, two] = worlds.each_ref().map(everything);
    let assert_same = |other: &[(String, Vec<u8>)]| {
        for ((name, one), (_, other)) in one.iter().zip(other) {
            let texts = [one, other].map(|bytes| String::from_utf8_lossy(bytes));
            assert!(one == other, "{name}:\n{}\n{}", texts[0], texts[1]);
            assert!(!one.is_empty(), "{name}");
        }
    };
    assert_same(&two);
    let page = one.iter().find(|it| it.0.ends_with("manifest.json")).unwrap();
    let head = String::from_utf8_lossy(&page.1).into_owned();
    assert!(head.contains("\netag: \"") && !head.contains("last-modified"), "{head}");
    // Also of somebody who objects while partners ask.
    leave_out(&worlds[1].operator.instance, "south-b-000007", Request::Object, &SystemClock)
        .unwrap();
    assert_same(&everything(&worlds[1]));
}

/// `data.csv`, `data.parquet` and the released table hold the same numbers, cell by cell, over every wire.
#[test]
fn a_release_is_one_table_in_its_files_in_sql_and_over_http() {
    let operator = Operator::fresh().with_products();
    let released = operator.run().product("web_audience", "2026-10".parse().unwrap()).unwrap();
    let serving = Serving::of(operator, None);
    let login = basic("analyst");
    let get = |accept: &str, sql: &str| {
        let asked = json!({ "sql": sql, "purpose": PURPOSE }).to_string();
        let head = format!("POST /v1/query HTTP/1.1\r\n{login}Accept: {accept}\r\n");
        request(serving.http, &head, asked.as_bytes()).body
    };
    let sheet = std::fs::read_to_string(released.publication.path.join("data.csv")).unwrap();
    let mut lines = sheet.lines().map(|it| it.split(',').collect::<Vec<_>>());
    let header = lines.next().unwrap();
    let columns = header.iter().map(|it| format!("\"{it}\"")).collect::<Vec<_>>().join(", ");
    let sql = format!("SELECT {columns} FROM released.web_audience");
    let plain = |text: &str| match text {
        "[c]" | "[x]" => String::new(),
        text => text.parse::<f64>().map_or_else(|_| text.to_owned(), |it| it.to_string()),
    };
    let status = header.len() - 1;
    let expected: Vec<Vec<String>> = lines
        .map(|row| {
            let cells = row.iter().enumerate();
            cells.map(|(at, it)| if at == status { (*it).to_owned() } else { plain(it) }).collect()
        })
        .collect();
    let is_shown = |name: &str| {
        let at = header.iter().position(|it| *it == name).unwrap();
        expected.iter().any(|it| !it[at].is_empty())
    };
    assert!(["people", "reach", "composition"].into_iter().all(is_shown));
    let told = String::from_utf8(get("text/csv", &sql)).unwrap();
    let told: Vec<Vec<String>> = told
        .lines()
        .skip(1)
        .map(|it| {
            let cells = it.split(',').enumerate();
            cells.map(|(at, it)| if at == status { it.to_owned() } else { plain(it) }).collect()
        })
        .collect();
    // Without ORDER BY, SQL promises no order.
    let sorted = |mut rows: Vec<Vec<String>>| {
        rows.sort();
        rows
    };
    assert_eq!(sorted(told), sorted(expected.clone()), "HTTP");
    let texts = |bytes: Vec<u8>| -> Vec<Vec<String>> {
        let reader =
            ParquetRecordBatchReaderBuilder::try_new(Bytes::from(bytes)).unwrap().build().unwrap();
        let mut rows = Vec::new();
        for batch in reader.map(Result::unwrap) {
            let all = batch
                .columns()
                .iter()
                .map(|it| ArrayFormatter::try_new(it, &FormatOptions::new()).unwrap());
            let all: Vec<_> = all.collect();
            rows.extend((0..batch.num_rows()).map(|row| {
                let cells = all.iter().enumerate();
                let text = |(at, it): (usize, &ArrayFormatter<'_>)| {
                    let text = it.value(row).to_string();
                    if at == status { text } else { plain(&text) }
                };
                cells.map(text).collect::<Vec<_>>()
            }));
        }
        rows
    };
    let file = std::fs::read(released.publication.path.join("data.parquet")).unwrap();
    assert_eq!(texts(file), expected, "data.parquet");
    assert_eq!(
        sorted(texts(get("application/vnd.apache.parquet", &sql))),
        sorted(expected),
        "SQL as Parquet"
    );
}
