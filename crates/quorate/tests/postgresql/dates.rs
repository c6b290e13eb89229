//! Seeded filters and groupings of time, in the spellings of drivers: every engine gives what a plain PostgreSQL gives on
//! columns of dates, or refuses.

use std::error::Error;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use bytes::BytesMut;
use fastrand::Rng;
use serde_json::json;
use tokio_postgres::types::{Format, IsNull, ToSql, Type, to_sql_checked};
use tokio_postgres::{Client, Config};

use super::differential::connect;
use super::mirror::succeeds;
use super::{PASSWORD, Postgres, Serving, add_user};

const STATEMENTS: usize = 300;

pub const PEOPLE: usize = 6_000;

/// Their homes. Each spends the day in the next one.
const SECTORS: [(&str, &str); 3] =
    [("LU1 3", "51.87199,-0.41124"), ("LU3 3", "51.91973,-0.4582"), ("LU7 2", "51.91761,-0.67965")];

/// A table, its column of time, that column as a date, and its figure. A mirror has no rows for some hidden figures.
const COLUMNS: [[&str; 4]; 7] = [
    ["released.footfall__lad_day", "day", "day::date", "people"],
    ["released.footfall", "day", "nullif(day::text, 'all')::date", "people"],
    ["released.residents", "period", "(period || '-01')::date", "people"],
    ["estimates.residents", "period", "(period || '-01')::date", "residents"],
    ["estimates.visits_by_day", "day", "day", "visits"],
    ["figures.visits_by_day", "day", "day", "visits"],
    ["figures.residents", "month", "month", "residents"],
];

const DATES: [&str; 7] = [
    "2026-10-01",
    "2026-10-30",
    "2026-10-31",
    "2026-11-01",
    "2026-11-02",
    "2026-11-30",
    "2026-12-01",
];

/// `#` is the date. They are those of psql, psycopg, JDBC, ODBC, pandas, Metabase, Superset and Grafana.
const LITERALS: [&str; 13] = [
    "'#'",
    "'# 00:00:00'",
    "'#T00:00:00'",
    "'# 00:00:00.000000'",
    "'#T00:00:00.000Z'",
    "'# 00:00:00+01'",
    "'# 23:59:59'",
    "DATE '#'",
    "'#'::date",
    "CAST('# 12:00:00' AS timestamp)",
    "'#T00:00:00+00:00'::timestamptz",
    "DATE '#' - 1",
    "DATE '#' + INTERVAL '1 day'",
];

/// The type that a driver declares for a parameter, and its text.
const PARAMETERS: [(Type, &str); 7] = [
    (Type::UNKNOWN, "#"),
    (Type::UNKNOWN, "# 00:00:00"),
    (Type::TEXT, "# 00:00:00"),
    (Type::DATE, "#"),
    (Type::TIMESTAMP, "# 00:00:00"),
    (Type::TIMESTAMPTZ, "# 00:00:00+00"),
    (Type::VARCHAR, "#T00:00:00"),
];

/// `@` is the column, and each `?` a value.
const CONDITIONS: [&str; 12] = [
    "@ = ?",
    "@ < ?",
    "@ <= ?",
    "@ > ?",
    "t.@ >= ?",
    "? <= @",
    "@ BETWEEN ? AND ?",
    "@ NOT BETWEEN ? AND ?",
    "@ >= ? AND @ < ?",
    "NOT (\"@\" < ?)",
    "@ IN (?, ?)",
    "@ < ? OR @ > ?",
];

const GROUPS: [&str; 5] = [
    "0",
    "0",
    "to_char(date_trunc('week', @), 'YYYY-MM-DD')",
    "to_char(@, 'YYYY-MM')",
    "CAST(extract(month FROM @) AS integer)",
];

/// Loads three days of October and three of November, and releases `residents` and `footfall`.
pub fn two_months(folder: &Path) {
    succeeds(folder, &["init", "data", "--keys", "keys"]);
    let (data, policy) = (folder.join("data"), folder.join("data/policy/policy.toml"));
    let rules = fs::read_to_string(&policy).unwrap().replace("coverage = []", "coverage = ['LU']");
    fs::write(policy, rules).unwrap();
    for (month, days) in [("2026-10", 29..=31), ("2026-11", 1..=3)] {
        let raw = folder.join(month);
        write_people(&raw);
        for day in days {
            write_day(&raw, &format!("{month}-{day:02}"));
        }
        succeeds(&data, &["ingest", raw.to_str().unwrap(), "--period", month]);
        for product in ["residents", "footfall"] {
            succeeds(&data, &["release", "run", product, "--period", month, "--partial"]);
        }
    }
    add_user(&data, "olga", &["officer"]);
}

fn write_people(raw: &Path) {
    let mut customers = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role\n".to_owned();
    for person in 0..PEOPLE {
        let (gender, born, home) =
            (["F", "M"][person % 2], 1950 + person % 49, SECTORS[person % 3].0);
        writeln!(
            customers,
            "s{person},a{person},{gender},{born},{home}AA,2020-01-01,,true,false,true,phone"
        )
        .unwrap();
    }
    let mut cells = "cell_id,latitude,longitude,valid_date_start,valid_date_end\n".to_owned();
    let mut coverage = "cell_id,zone,share\n".to_owned();
    for (cell, (sector, point)) in SECTORS.iter().enumerate() {
        writeln!(cells, "c{cell},{point},2020-01-01,").unwrap();
        writeln!(coverage, "c{cell},{sector},1").unwrap();
    }
    fs::create_dir_all(raw.join("events")).unwrap();
    for (name, text) in [
        ("customers.csv", customers),
        ("cells.csv", cells),
        ("coverage.csv", coverage),
        ("_SUCCESS", String::new()),
    ] {
        fs::write(raw.join(name), text).unwrap();
    }
}

fn write_day(raw: &Path, date: &str) {
    let midnight: jiff::Timestamp = format!("{date}T00:10:00Z").parse().unwrap();
    let mut events = "subscriber_id,event_time,cell_id,mcc\n".to_owned();
    for person in 0..i64::try_from(PEOPLE).unwrap() {
        for hour in [1, 7, 9, 11, 13, 16, 18, 21] {
            let time = midnight.as_millisecond() + (hour * 3_600 + person % 999) * 1_000;
            let cell = (person + i64::from((9..=16).contains(&hour))) % 3;
            writeln!(events, "s{person},{time},c{cell},1").unwrap();
        }
    }
    fs::write(raw.join(format!("events/{date}.csv")), events).unwrap();
}

/// A parameter of any type, sent as text.
#[derive(Debug)]
struct AsText(String);

impl ToSql for AsText {
    fn to_sql(&self, _: &Type, out: &mut BytesMut) -> Result<IsNull, Box<dyn Error + Sync + Send>> {
        out.extend_from_slice(self.0.as_bytes());
        Ok(IsNull::No)
    }

    fn accepts(_: &Type) -> bool {
        true
    }

    fn encode_format(&self, _: &Type) -> Format {
        Format::Text
    }

    to_sql_checked!();
}

struct Statement {
    /// A position in [`COLUMNS`].
    column: usize,
    /// With `~` for the table.
    sql: String,
    parameters: Vec<(Type, AsText)>,
}

impl Statement {
    fn new(rng: &mut Rng) -> Self {
        let (column, mut parameters) = (rng.usize(..COLUMNS.len()), Vec::new());
        let (mut condition, binds) = (rng.choice(CONDITIONS).unwrap().to_owned(), rng.u8(..3) == 0);
        let (literal, (kind, text)) =
            (rng.choice(LITERALS).unwrap(), rng.choice(PARAMETERS).unwrap());
        while condition.contains('?') {
            let date = rng.choice(DATES).unwrap();
            let value = if binds {
                parameters.push((kind.clone(), AsText(text.replace('#', date))));
                format!("${}", parameters.len())
            } else {
                literal.replace('#', date)
            };
            condition = condition.replacen('?', &value, 1);
        }
        let (group, [_, time, _, figure]) = (rng.choice(GROUPS).unwrap(), COLUMNS[column]);
        let sql = format!(
            "SELECT concat(k, ':', n) AS line FROM (SELECT {group} AS k, count({figure}) AS n FROM ~ t WHERE {condition} GROUP BY 1) g WHERE n > 0 ORDER BY 1"
        );
        Self { column, sql: sql.replace('@', time), parameters }
    }

    /// Its lines; `None` if it is refused. A column of dates takes a text only without a type.
    async fn ask(&self, client: &Client, table: &str, is_truth: bool) -> Option<String> {
        let kinds = self.parameters.iter().map(|(kind, _)| match *kind {
            Type::TEXT | Type::VARCHAR if is_truth => Type::UNKNOWN,
            _ => kind.clone(),
        });
        let prepared =
            client.prepare_typed(&self.sql.replace('~', table), &kinds.collect::<Vec<_>>()).await;
        let values = self.parameters.iter().map(|(_, text)| -> &(dyn ToSql + Sync) { text });
        let rows = client.query(&prepared.ok()?, &values.collect::<Vec<_>>()).await.ok()?;
        Some(rows.iter().map(|row| row.get(0)).collect::<Vec<String>>().join("\n"))
    }

    fn over_http(&self, serving: &Serving) -> Option<String> {
        let texts: Vec<&str> = self.parameters.iter().map(|(_, text)| text.0.as_str()).collect();
        let sql = self.sql.replace('~', COLUMNS[self.column][0]);
        Some(serving.over_http(&json!({ "sql": sql, "parameters": texts })))
            .filter(|it| !it.starts_with("ERROR"))
    }
}

pub async fn client_of(serving: &Serving, user: &str, database: &str) -> Client {
    let mut config = Config::new();
    config.host("127.0.0.1").port(serving.port.parse().unwrap());
    connect(config.user(user).password(PASSWORD).dbname(database)).await
}

#[test]
fn a_filter_or_a_grouping_of_time_is_that_of_a_column_of_dates_or_is_refused() {
    let Some(mirror) = Postgres::start() else { return };
    let folder = tempfile::TempDir::new().unwrap();
    let data = folder.path().join("data");
    two_months(folder.path());
    succeeds(&data, &["mirror", &mirror.address()]);
    for (number, [table, column, date, figure]) in COLUMNS.iter().enumerate() {
        mirror.ask(&format!(
            "CREATE TABLE typed_{number} AS SELECT {date} AS {column}, {figure} FROM {table}"
        ));
        let months =
            format!("SELECT count(DISTINCT date_trunc('month', {column})) FROM typed_{number}");
        assert_eq!(mirror.ask(&months), "2", "{table}");
    }
    let [private, built_in] =
        [true, false].map(|with| Serving::start(&data, mirror.programs.clone(), with));
    private.until_ready("olga");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let (wrong, answered) = runtime.block_on(compare(&mirror, &private, &built_in));
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n\n"));
    // Only the mirror refuses any: it has no functions of dates for its texts, and compares them with no typed date.
    let least = [100, 100, 100, 100, 45].map(|percent| STATEMENTS * percent / 100);
    assert!(answered.iter().zip(least).all(|(count, least)| *count >= least), "{answered:?}");
}

/// The differences, and how many statements each engine has answered.
async fn compare(
    mirror: &Postgres,
    private: &Serving,
    built_in: &Serving,
) -> (Vec<String>, [usize; 5]) {
    let plain = connect(&mirror.address().parse().unwrap()).await;
    plain.batch_execute("SET TimeZone = 'UTC'").await.unwrap();
    let free = client_of(private, "olga", "quorate").await;
    let protected = client_of(private, "olga", "protected").await;
    let planned = client_of(built_in, "olga", "quorate").await;
    let (mut rng, mut wrong, mut answered) = (Rng::with_seed(129), Vec::new(), [0; 5]);
    for _ in 0..STATEMENTS {
        let statement = Statement::new(&mut rng);
        let table = COLUMNS[statement.column][0];
        let truth =
            statement.ask(&plain, &format!("typed_{}", statement.column), true).await.unwrap();
        // No operator of a mirror may take a `varchar`, as `mirror/dates.rs` explains.
        let is_varchar = statement.parameters.iter().any(|(kind, _)| *kind == Type::VARCHAR);
        let outcomes = [
            ("PostgreSQL", statement.ask(&free, table, false).await),
            ("protected", statement.ask(&protected, table, false).await),
            ("built-in", statement.ask(&planned, table, false).await),
            ("HTTP", statement.over_http(private)),
            ("mirror", statement.ask(&plain, table, false).await.filter(|_| !is_varchar)),
        ];
        for ((engine, outcome), count) in outcomes.into_iter().zip(&mut answered) {
            *count += usize::from(outcome.is_some());
            if let Some(found) = outcome.filter(|found| *found != truth) {
                let Statement { sql, parameters, .. } = &statement;
                wrong.push(format!(
                    "{engine}, {table}: {sql} {parameters:?}\n{found:?}, not {truth:?}"
                ));
            }
        }
    }
    (wrong, answered)
}
