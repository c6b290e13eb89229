//! HTTP: formats, logins, tables, releases, the API description.

use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::SchemaRef;
use arrow::ipc::reader::StreamReader;
use serde_json::{Value, json};

use super::raw::{Came, basic, request};
use super::serving::{PURPOSE, Serving};

/// The response to a user's query.
pub fn query(serving: &Serving, user: &str, accept: &str, asked: &Value) -> Came {
    let head = format!("POST /v1/query HTTP/1.1\r\n{}Accept: {accept}\r\n", basic(user));
    request(serving.http, &head, asked.to_string().as_bytes())
}

/// The rows of a statement about people, or the message of its refusal.
pub fn ask(serving: &Serving, sql: &str) -> Result<(SchemaRef, Vec<RecordBatch>), String> {
    let asked = json!({ "sql": sql, "database": "protected", "purpose": PURPOSE });
    let head = format!(
        "POST /v1/query HTTP/1.1\r\nAuthorization: Bearer {}\r\nAccept: application/vnd.apache.arrow.stream\r\n",
        serving.token
    );
    let came = request(serving.http, &head, asked.to_string().as_bytes());
    if came.status == 200 {
        let reader = StreamReader::try_new(came.body.as_slice(), None).unwrap();
        let schema = reader.schema();
        return Ok((schema, reader.map(Result::unwrap).collect()));
    }
    let told: Value = serde_json::from_slice(&came.body).unwrap();
    let part = |name: &str| told["error"][name].as_str();
    let family = if came.status == 500 { "error" } else { "refused" };
    let (code, what) = (part("code").unwrap_or("?"), part("what").unwrap_or_default());
    let mut text = format!("{family}[{code}]: {what}");
    for place in part("place").into_iter().flat_map(str::lines) {
        text += &format!("\n{place}");
    }
    for (name, label) in [("where", "where"), ("allowed", "allowed"), ("do", "do")] {
        if let Some(value) = part(name) {
            text += &format!("\n  {label}: {value}");
        }
    }
    Err(text)
}

#[test]
fn an_answer_comes_in_each_format() {
    let serving = Arc::new(Serving::new());
    let sql =
        "SELECT gender, COUNT(DISTINCT subscriber_id) AS people FROM subscriber GROUP BY gender";
    let asked = json!({ "sql": sql, "database": "protected", "purpose": PURPOSE });
    let first = query(&serving, "analyst", "application/json", &asked);
    assert_eq!(first.status, 200);
    assert!(first.headers.contains("quorate-notice: ") && first.headers.contains("charged rho"));
    let told: Value = serde_json::from_slice(&first.body).unwrap();
    let rows = told["rows"].as_array().unwrap().len();
    assert!(
        rows > 0
            && told["columns"][0]["name"] == "gender"
            && told["columns"][1]["type"] == "bigint"
    );
    assert!(String::from_utf8(first.body).unwrap().contains("[{\"gender\":"), "in their order");
    let csv = query(&serving, "analyst", "text/csv", &asked);
    let csv = String::from_utf8(csv.body).unwrap();
    assert!(csv.starts_with("gender,people,people_lo,people_hi\n"), "{csv}");
    assert_eq!(csv.lines().count(), rows + 1);
    let parquet = query(&serving, "analyst", "application/vnd.apache.parquet", &asked);
    assert!(parquet.body.starts_with(b"PAR1"));
    assert_eq!(
        ask(&serving, sql).unwrap().1.iter().map(RecordBatch::num_rows).sum::<usize>(),
        rows
    );
    assert_eq!(query(&serving, "analyst", "image/png", &asked).status, 406);
    let charges = engine::run::read_ledger(&serving.operator.instance).unwrap().charges().len();
    assert_eq!(charges, 1);
}

/// PostgreSQL writes an `oidvector` as no array is written.
#[test]
fn every_column_of_a_catalog_has_a_value_over_http() {
    let serving = Serving::new();
    let rows = ask(&serving, "SELECT * FROM pg_catalog.pg_proc LIMIT 3").unwrap().1;
    assert_eq!(rows.iter().map(RecordBatch::num_rows).sum::<usize>(), 3);
}

#[test]
fn who_may_not_is_told_so_by_status() {
    let serving = Serving::new();
    let sql =
        "SELECT gender, COUNT(DISTINCT subscriber_id) AS people FROM subscriber GROUP BY gender";
    let asked = json!({ "sql": sql, "database": "protected", "purpose": PURPOSE });
    for (user, status) in [("stranger", 403), ("buyer", 403), ("engineer", 403), ("nobody", 401)] {
        assert_eq!(query(&serving, user, "*/*", &asked).status, status, "{user}");
    }
    assert_eq!(request(serving.http, "POST /v1/query HTTP/1.1\r\n", b"{}").status, 401);
    assert_eq!(query(&serving, "analyst", "*/*", &json!({ "sql": 1 })).status, 400);
    assert_eq!(query(&serving, "analyst", "*/*", &json!({ "sql": "nonsense" })).status, 400);
    assert_eq!(
        query(&serving, "analyst", "*/*", &json!({ "sql": "SELECT 1", "database": "x" })).status,
        404
    );
    let charges = engine::run::read_ledger(&serving.operator.instance).unwrap().charges();
    assert!(charges.is_empty());
}

/// Another site's page cannot spend budget, whatever login its browser sends, and cannot embed our pages.
#[test]
fn pages_from_elsewhere_ask_nothing_and_frame_nothing() {
    let serving = Serving::new();
    let sql = "SELECT gender, COUNT(DISTINCT subscriber_id) FROM subscriber GROUP BY gender";
    let asked = json!({ "sql": sql, "database": "protected", "purpose": PURPOSE }).to_string();
    let own = format!(
        "Origin: http://{}\r\nHost: {}\r\nSec-Fetch-Site: same-origin\r\n",
        serving.http, serving.http
    );
    for (headers, status) in [
        ("Content-Type: text/plain\r\n", 415),
        ("Content-Type: application/x-www-form-urlencoded\r\n", 415),
        ("Origin: https://example.org\r\n", 403),
        ("Sec-Fetch-Site: cross-site\r\n", 403),
        (own.as_str(), 200),
    ] {
        let head = format!("POST /v1/query HTTP/1.1\r\n{}{headers}", basic("analyst"));
        assert_eq!(request(serving.http, &head, asked.as_bytes()).status, status, "{headers}");
        let charges = engine::run::read_ledger(&serving.operator.instance).unwrap().charges();
        assert_eq!(charges.len(), usize::from(status == 200), "{headers}");
    }
    for page in ["/openapi.json", "/healthz", "/v1/query", "/nothing"] {
        let told = request(serving.http, &format!("GET {page} HTTP/1.1\r\n"), b"").headers;
        for header in [
            "content-security-policy: default-src 'none'; ",
            "frame-ancestors 'none'",
            "x-frame-options: deny",
            "x-content-type-options: nosniff",
            "referrer-policy: no-referrer",
        ] {
            assert!(told.contains(header), "{page} has no {header}: {told}");
        }
    }
}

#[test]
fn health_is_open_and_metrics_are_the_operators() {
    let serving = Serving::new();
    assert_eq!(request(serving.http, "GET /healthz HTTP/1.1\r\n", b"").status, 200);
    assert_eq!(request(serving.http, "GET /readyz HTTP/1.1\r\n", b"").status, 200);
    let metrics = |user: &str| {
        request(serving.http, &format!("GET /metrics HTTP/1.1\r\n{}", basic(user)), b"")
    };
    assert_eq!(metrics("analyst").status, 403);
    query(&serving, "analyst", "*/*", &json!({ "sql": "SELECT 1" }));
    let told = metrics("engineer");
    let text = String::from_utf8(told.body).unwrap();
    assert!(text.contains("quorate_statements_total{outcome=\"free\"} 1"), "{text}");
    assert!(text.contains("quorate_connections{wire=\"http\"} 1"), "{text}");
    assert!(text.contains("quorate_objections_known_ratio 1.0"), "{text}");
    assert!(!text.contains("partner") && !text.contains("analyst"), "nobody is named: {text}");
}

#[test]
fn the_service_describes_itself_offline() {
    let serving = Serving::new();
    let told = request(serving.http, "GET /openapi.json HTTP/1.1\r\n", b"");
    let told: Value = serde_json::from_slice(&told.body).unwrap();
    for path in
        ["/v1/query", "/v1/estimate", "/v1/tables", "/v1/releases", "/v1/releases/{id}/{file}"]
    {
        assert!(told["paths"][path].is_object(), "{path}");
    }
    let tables = request(
        serving.http,
        &format!("GET /v1/tables?database=protected HTTP/1.1\r\n{}", basic("analyst")),
        b"",
    );
    let tables: Value = serde_json::from_slice(&tables.body).unwrap();
    assert!(tables["tables"].as_array().unwrap().iter().any(|it| it["name"] == "visit"));
}

/// A client resumes a large file where the connection broke, and downloads nothing if it already has the file.
#[test]
fn a_part_of_a_file_is_sent_and_nothing_of_one_that_is_there_already() {
    let serving = super::harm::published();
    let get = |path: &str, more: &str| {
        let head = format!("GET {path} HTTP/1.1\r\n{}{more}", basic("analyst"));
        request(serving.http, &head, b"")
    };
    let listed: Value = serde_json::from_slice(&get("/v1/releases", "").body).unwrap();
    let file = format!("/v1/releases/{}/data.csv", listed["releases"][0]["id"].as_str().unwrap());
    let whole = get(&file, "");
    assert_eq!(whole.status, 200);
    let tag = whole.headers.lines().find_map(|it| it.strip_prefix("etag: ")).unwrap().to_owned();
    let part = get(&file, "Range: bytes=5-14\r\n");
    assert_eq!((part.status, &part.body[..]), (206, &whole.body[5..15]));
    assert!(part.headers.contains(&format!("content-range: bytes 5-14/{}", whole.body.len())));
    let same = get(&file, &format!("Range: bytes=5-14\r\nIf-Range: {tag}\r\n"));
    assert_eq!(same.status, 206);
    let other = get(&file, "Range: bytes=5-14\r\nIf-Range: \"another\"\r\n");
    assert_eq!((other.status, other.body.len()), (200, whole.body.len()));
    let known = get(&file, &format!("If-None-Match: {tag}\r\n"));
    assert_eq!((known.status, known.body.len()), (304, 0));
}
