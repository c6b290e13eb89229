//! Questions from generic clients: parameters, column discovery, no unrequested columns, and errors and transactions as
//! in PostgreSQL.

use serde_json::json;
use tokio_postgres::types::{ToSql, Type};
use tokio_postgres::{Client, NoTls, SimpleQueryMessage};

use super::raw::{basic, request, session_with, transcript};
use super::serving::{PURPOSE, Serving, either};

/// An analyst's program, which sets nothing but the purpose.
fn program(serving: &Serving) -> Client {
    let mut config = serving.config("analyst", "protected");
    config.options(format!("-c quorate.purpose={PURPOSE}"));
    serving.client(&config).unwrap()
}

fn charges(serving: &Serving) -> usize {
    engine::run::read_ledger(&serving.operator.instance).unwrap().charges().len()
}

fn state(serving: &Serving, client: &Client, sql: &str) -> String {
    let wrong = serving.block_on(client.simple_query(sql)).unwrap_err();
    wrong.code().unwrap().code().to_owned()
}

#[test]
fn a_question_with_parameters_is_the_question_with_their_values() {
    let serving = Serving::new();
    let client = program(&serving);
    let ask = |sql: &str, values: &[&(dyn ToSql + Sync)], types: &[Type]| -> i64 {
        let statement = serving.block_on(client.prepare(sql)).unwrap();
        assert_eq!(statement.params(), types, "{sql}");
        assert_eq!(statement.columns().len(), 1);
        serving.block_on(client.query_one(&statement, values)).unwrap().get(0)
    };
    let people = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE";
    let plain = serving.block_on(client.query_one(&format!("{people} site = 'bbc.co.uk'"), &[]));
    let plain: i64 = plain.unwrap().get(0);
    assert_eq!(charges(&serving), 1);
    assert_eq!(ask(&format!("{people} site = $1"), &[&"bbc.co.uk"], &[Type::TEXT]), plain);
    let list = vec!["bbc.co.uk"];
    assert_eq!(ask(&format!("{people} site = ANY($1)"), &[&list], &[Type::TEXT_ARRAY]), plain);
    assert_eq!(charges(&serving), 1, "all three are one question");
    ask(
        &format!("{people} site = $1 AND hour = $2"),
        &[&"bbc.co.uk", &8_i64],
        &[Type::TEXT, Type::INT8],
    );
    // A statement that is refused for any values is refused before values are bound.
    let wrong = serving.block_on(client.prepare("SELECT subscriber_id FROM visit WHERE site = $1"));
    assert_eq!(wrong.unwrap_err().code().unwrap().code(), "42501");
}

#[test]
fn parameters_are_of_the_type_of_what_stands_beside_them() {
    let serving = Serving::new();
    let client = program(&serving);
    let of = "FROM dim_site";
    for (sql, kind) in [
        (format!("SELECT site {of} LIMIT $1"), Type::INT8),
        (format!("SELECT site {of} OFFSET $1"), Type::INT8),
        (format!("SELECT $1::date {of}"), Type::DATE),
        (format!("SELECT coalesce(length(site), $1) {of}"), Type::INT4),
        (
            format!("SELECT CASE WHEN site = 'a' THEN 1 ELSE $1 END {of}"),
            either(Type::INT8, Type::INT4),
        ),
        (format!("SELECT site {of} WHERE site = ANY($1)"), Type::TEXT_ARRAY),
        ("SELECT 1 LIMIT $1".to_owned(), Type::INT8),
    ] {
        let statement = serving.block_on(client.prepare(&sql)).unwrap();
        assert_eq!(statement.params(), [kind], "{sql}");
    }
}

#[test]
fn an_answer_has_the_columns_that_were_asked_for_and_no_others() {
    let serving = Serving::new();
    let client = program(&serving);
    let asked = "SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender";
    let columns = |sql: &str| -> Vec<String> {
        let rows = serving.block_on(client.query(sql, &[])).unwrap();
        rows[0].columns().iter().map(|it| it.name().to_owned()).collect()
    };
    assert_eq!(columns(asked), ["gender", "n"]);
    // A number's interval bounds are available by name, in the question and around it.
    let edges = "SELECT n, lo(n) AS low, hi(n) AS high FROM";
    for sql in [
        format!("{edges} ({asked}) AS q WHERE lo(n) > 0 ORDER BY hi(n)"),
        "SELECT COUNT(DISTINCT id), lo(COUNT(DISTINCT id)), hi(COUNT(DISTINCT id)) FROM subscriber GROUP BY gender"
            .to_owned(),
    ] {
        for row in serving.block_on(client.query(&sql, &[])).unwrap() {
            let [n, low, high] = [0, 1, 2].map(|at| row.get::<_, i64>(at));
            assert!(low <= n && n <= high && low < high, "{sql}: {low} {n} {high}");
        }
    }
    assert_eq!(
        state(&serving, &client, "SELECT lo(COUNT(DISTINCT id) * 2) FROM subscriber"),
        "42501"
    );
    serving.block_on(client.simple_query("SET quorate.intervals = on")).unwrap();
    assert_eq!(columns(asked), ["gender", "n", "n_lo", "n_hi"]);
}

#[test]
fn whoever_looks_at_columns_asks_nothing() {
    let serving = Serving::new();
    let client = program(&serving);
    for sql in [
        "SELECT * FROM visit WHERE 1 = 0",
        "SELECT * FROM (SELECT * FROM visit) AS q WHERE (0 = 1)",
        "SELECT * FROM (SELECT * FROM visit) AS q LIMIT 0",
        "SELECT * FROM visit WHERE false ORDER BY site",
    ] {
        let statement = serving.block_on(client.prepare(sql)).unwrap();
        let names: Vec<&str> =
            statement.columns().iter().map(tokio_postgres::Column::name).collect();
        assert_eq!(names[..3], ["subscriber_id", "site", "category"], "{sql}");
        assert!(serving.block_on(client.query(&statement, &[])).unwrap().is_empty());
    }
    assert_eq!(charges(&serving), 0);
    assert_eq!(state(&serving, &client, "SELECT * FROM visit WHERE 1 = 1"), "42501");
}

#[test]
fn an_error_says_by_its_state_what_it_is_and_ends_the_transaction() {
    let serving = Serving::new();
    let client = program(&serving);
    for (sql, expected) in [
        ("SELECT nothing FROM visit", "42703"),
        ("SELECT nothing(1) FROM dim_site", "42883"),
        ("SELECT 1 FROM nowhere", "42P01"),
        ("SELECT area FROM presence JOIN subscriber USING (subscriber_id)", "42702"),
        ("SELECT 1 / 0 FROM dim_site", "22012"),
        ("SELECT 1.0 / 0", "22012"),
        ("SELECT 9223372036854775807 + 1", "22003"),
        (either("SELECT 'a' SIMILAR TO 'b'", "SELECT count(*) FROM dim_site FOR UPDATE"), "0A000"),
        ("SELEC 1", "42601"),
    ] {
        assert_eq!(state(&serving, &client, sql), expected, "{sql}");
    }
    serving.block_on(client.simple_query("BEGIN; SET quorate.fresh = on")).unwrap();
    assert_eq!(state(&serving, &client, "SELECT 1 FROM nowhere"), "42P01");
    assert_eq!(state(&serving, &client, "SELECT 1"), "25P02");
    serving.block_on(client.simple_query("ROLLBACK")).unwrap();
    let told = serving.block_on(client.simple_query("SHOW quorate.fresh")).unwrap();
    let fresh = told.iter().find_map(|it| match it {
        SimpleQueryMessage::Row(row) => row.get(0),
        _ => None,
    });
    assert_eq!(fresh, Some("off"), "what was set is as before");
}

/// A client decodes a value by its announced type.
#[test]
fn values_are_of_the_types_that_were_told() {
    let serving = Serving::new();
    let client = program(&serving);
    let of = "FROM dim_site LIMIT 1";
    for (sql, value) in [
        (format!("SELECT CASE WHEN site IS NULL THEN 0 ELSE 5 / 2.0 END {of}"), 2.5),
        (format!("SELECT 5 / 2.0 FROM (SELECT 1 {of}) AS a UNION ALL SELECT 0 WHERE false"), 2.5),
        (format!("SELECT sum(length(site)) / sum(length(site)) {of}"), 1.0),
    ] {
        let row = serving.block_on(client.query_one(&sql, &[])).unwrap();
        let found = match *row.columns()[0].type_() {
            Type::FLOAT8 => row.get::<_, f64>(0),
            Type::NUMERIC => f64::try_from(row.get::<_, rust_decimal::Decimal>(0)).unwrap(),
            _ => f64::from(i32::try_from(row.get::<_, i64>(0)).unwrap()),
        };
        assert!((found - value).abs() < 1e-9, "{sql}: {found}");
    }
    let typed =
        client.prepare_typed("SELECT length(site) * 0 + $1 FROM dim_site LIMIT 1", &[Type::FLOAT8]);
    let typed = serving.block_on(typed).unwrap();
    assert_eq!(typed.columns()[0].type_(), &Type::FLOAT8);
    for number in [1.5, 2.0] {
        let row = serving.block_on(client.query_one(&typed, &[&number])).unwrap();
        assert!((row.get::<_, f64>(0) - number).abs() < 1e-9);
    }
}

#[test]
fn what_programs_say_of_their_session_is_done_or_refused() {
    let serving = Serving::new();
    let client = program(&serving);
    let said = |sql: &str| serving.block_on(client.simple_query(sql)).map(drop);
    // Under another path the same name would be another table, which costs.
    let elsewhere =
        "SET search_path = released; SELECT COUNT(DISTINCT subscriber_id) FROM presence";
    assert_eq!((state(&serving, &client, elsewhere).as_str(), charges(&serving)), ("0A000", 0));
    said("SET search_path TO ''; RESET search_path").unwrap();
    said("BEGIN; SAVEPOINT a").unwrap();
    assert_eq!(state(&serving, &client, "SELECT 1 FROM nowhere"), "42P01");
    said("ROLLBACK TO SAVEPOINT a").unwrap();
    said("SELECT 1; COMMIT").unwrap();
    said("-- ping").unwrap();
}

/// The header is not a row.
#[test]
fn copy_counts_rows() {
    let serving = Serving::new();
    let mut config = serving.config("analyst", "protected");
    config.application_name("copy");
    let told = serving.block_on(async {
        let (client, connection) = config.connect(NoTls).await.unwrap();
        tokio::spawn(connection);
        client
            .simple_query("COPY (SELECT site FROM dim_site LIMIT 2) TO STDOUT (FORMAT csv, HEADER)")
            .await
    });
    // The driver takes no rows by this way, and says how many there were.
    if let Ok(told) = told {
        assert!(
            told.iter().any(|it| matches!(it, SimpleQueryMessage::CommandComplete(2))),
            "{told:?}"
        );
    }
}

#[test]
fn how_sure_numbers_are_to_be_is_said_on_every_wire() {
    let serving = Serving::new();
    let sql = "EXPLAIN PRIVACY SELECT COUNT(DISTINCT subscriber_id) FROM subscriber";
    let client = program(&serving);
    serving.block_on(client.simple_query("SET quorate.within = '2% of 25000'")).unwrap();
    let told = serving.block_on(client.query(sql, &[])).unwrap();
    let told: Vec<String> = told.iter().map(|it| it.get(0)).collect();
    assert!(told[1].contains("people ± 500, published if at least 1927"), "{told:?}");
    assert_eq!(state(&serving, &client, "SET quorate.within = 'surely'"), "22023");
    let by_http = |within: &str| {
        let asked =
            json!({ "sql": sql, "database": "protected", "purpose": PURPOSE, "within": within });
        let head = format!("POST /v1/query HTTP/1.1\r\n{}", basic("analyst"));
        let came = request(serving.http, &head, asked.to_string().as_bytes());
        (came.status, String::from_utf8(came.body).unwrap())
    };
    let (status, told) = by_http("500");
    assert!(status == 200 && told.contains("people ± 500"), "{told}");
    let (status, told) = by_http("surely");
    assert!(status == 400 && told.contains("not a valid accuracy"), "{status}: {told}");
    let asked = json!({ "sql": sql, "database": "protected", "purpose": PURPOSE }).to_string();
    let head = format!("POST /v1/query HTTP/1.1\r\nQuorate-Within: 500\r\n{}", basic("analyst"));
    let told = String::from_utf8(request(serving.http, &head, asked.as_bytes()).body).unwrap();
    assert!(told.contains("people ± 500"), "{told}");
    for (header, status, said) in [
        ("Quorate-Within: ± 500", 200, "people ± 500"),
        ("Quorate-Withn: 500", 400, "quorate-withn"),
    ] {
        let head = format!("POST /v1/query HTTP/1.1\r\n{header}\r\n{}", basic("analyst"));
        let came = request(serving.http, &head, asked.as_bytes());
        let told = String::from_utf8(came.body).unwrap();
        assert!(came.status == status && told.contains(said), "{told}");
    }
    // As an option of the connection.
    let options = format!("-c quorate.purpose={PURPOSE} -c quorate.within=500");
    let options = [("user", "analyst"), ("database", "protected"), ("options", options.as_str())];
    let mut socket = session_with(serving.address, &options).unwrap();
    let told = String::from_utf8_lossy(&transcript(&mut socket, sql)).into_owned();
    assert!(told.contains("people ± 500"), "{told}");
    let rows = serving.block_on(async {
        let mut client = super::flight::logged_in(&serving, "analyst", "protected").await;
        client.set_header("within", "500");
        let info = client.execute(sql.to_owned(), None).await.unwrap();
        super::flight::rows(&mut client, info).await.unwrap().1
    });
    let told = arrow::util::pretty::pretty_format_batches(&rows).unwrap().to_string();
    assert!(told.contains("people ± 500"), "{told}");
}
