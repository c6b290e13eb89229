//! Runs the statements of the engine's `tests/slt`, unchanged, over every protocol.
//!
//! `postgresql.slt` has what a private PostgreSQL answers otherwise.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch};
use arrow::datatypes::{FieldRef, Schema};
use arrow::util::display::{ArrayFormatter, FormatOptions};
use sqllogictest::{
    DB, DBOutput, DefaultColumnType, Record, Runner, parse_file, strict_column_validator,
};
use tokio_postgres::types::Type;
use tokio_postgres::{Client, Row, SimpleQueryMessage};

use super::serving::{Serving, has_postgresql};

/// Which way statements go.
#[derive(Clone, Copy, Debug)]
enum Protocol {
    Simple,
    Extended,
    Flight,
    Http,
}

/// A connection as the driver of files knows one.
#[derive(Clone)]
struct Wire {
    serving: Arc<Serving>,
    client: Arc<Client>,
    protocol: Protocol,
}

/// Rows of a batch as the files write them.
fn of_batches(batches: &[RecordBatch]) -> Vec<Vec<String>> {
    let options = FormatOptions::default().with_null("NULL");
    let mut rows = Vec::new();
    for batch in batches {
        let columns: Vec<_> = batch
            .columns()
            .iter()
            .map(|it| ArrayFormatter::try_new(it, &options).unwrap())
            .collect();
        for row in 0..batch.num_rows() {
            let value = |(column, values): (&ArrayFormatter<'_>, &ArrayRef)| {
                let text = column.value(row).to_string();
                match text.parse::<f64>() {
                    Ok(number) if values.data_type().is_floating() => format!("{number:.3}"),
                    _ if text.is_empty() => "(empty)".to_owned(),
                    _ => text,
                }
            };
            rows.push(columns.iter().zip(batch.columns()).map(value).collect());
        }
    }
    rows
}

fn of_schema(schema: &Schema) -> Vec<DefaultColumnType> {
    let kind = |it: &FieldRef| match it.data_type() {
        it if it.is_floating() => DefaultColumnType::FloatingPoint,
        it if it.is_integer() => DefaultColumnType::Integer,
        _ => DefaultColumnType::Text,
    };
    schema.fields().iter().map(kind).collect()
}

/// A refusal or fault, worded as in every other protocol.
#[derive(Debug)]
struct Refusal(String);

impl std::fmt::Display for Refusal {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str(&self.0)
    }
}

impl std::error::Error for Refusal {}

impl From<tokio_postgres::Error> for Refusal {
    fn from(cause: tokio_postgres::Error) -> Self {
        let Some(cause) = cause.as_db_error() else { return Self(cause.to_string()) };
        let ours = cause.message().split_once(": ").filter(|it| it.0.len() == 3);
        let (code, what) = ours.unwrap_or((cause.code().code(), cause.message()));
        let faults = ["XX000", "53000", "22023"];
        let refused = !faults.contains(&cause.code().code());
        let family = if refused { "refused" } else { "error" };
        let mut text = format!("{family}[{code}]: {what}");
        for line in cause.detail().into_iter().flat_map(str::lines) {
            let indented = line.starts_with("where: ") || line.starts_with("allowed: ");
            text += &format!("\n{}{line}", if indented { "  " } else { "" });
        }
        if let Some(hint) = cause.hint() {
            text += &format!("\n  do: {hint}");
        }
        Self(text)
    }
}

impl DB for Wire {
    type Error = Refusal;
    type ColumnType = DefaultColumnType;

    fn run(&mut self, sql: &str) -> Result<DBOutput<DefaultColumnType>, Refusal> {
        let answered = match self.protocol {
            Protocol::Flight => Some(super::flight::ask(&self.serving, sql)),
            Protocol::Http => Some(super::http::ask(&self.serving, sql)),
            Protocol::Simple | Protocol::Extended => None,
        };
        if let Some(answered) = answered {
            let (schema, batches) = answered.map_err(Refusal)?;
            return Ok(DBOutput::Rows { types: of_schema(&schema), rows: of_batches(&batches) });
        }
        let statement = self.serving.block_on(self.client.prepare(sql))?;
        let types: Vec<Type> = statement.columns().iter().map(|it| it.type_().clone()).collect();
        let rows = if matches!(self.protocol, Protocol::Extended) {
            let rows = self.serving.block_on(self.client.query(&statement, &[]))?;
            rows.iter().map(|it| binary(it, &types)).collect()
        } else {
            let told = self.serving.block_on(self.client.simple_query(sql))?;
            let rows = told.iter().filter_map(|it| match it {
                SimpleQueryMessage::Row(row) => Some(row),
                _ => None,
            });
            let text = |row: &tokio_postgres::SimpleQueryRow| {
                let values = types.iter().enumerate();
                values.map(|(at, of)| shown(row.get(at).map(str::to_owned), of)).collect()
            };
            rows.map(text).collect()
        };
        Ok(DBOutput::Rows { types: types.iter().map(kind).collect(), rows })
    }

    fn engine_name(&self) -> &'static str {
        match self.protocol {
            Protocol::Simple | Protocol::Extended => "postgres",
            Protocol::Flight | Protocol::Http => "quorate",
        }
    }
}

fn kind(of: &Type) -> DefaultColumnType {
    match *of {
        Type::FLOAT8 => DefaultColumnType::FloatingPoint,
        Type::NUMERIC if has_postgresql() => DefaultColumnType::FloatingPoint,
        Type::INT2 | Type::INT4 | Type::INT8 => DefaultColumnType::Integer,
        _ => DefaultColumnType::Text,
    }
}

fn binary(row: &Row, types: &[Type]) -> Vec<String> {
    let value = |(at, of): (usize, &Type)| {
        let text = match *of {
            Type::FLOAT8 => row.get::<_, Option<f64>>(at).map(|it| it.to_string()),
            Type::INT8 => row.get::<_, Option<i64>>(at).map(|it| it.to_string()),
            Type::INT4 => row.get::<_, Option<i32>>(at).map(|it| it.to_string()),
            Type::BOOL => row.get::<_, Option<bool>>(at).map(|it| it.to_string()),
            Type::DATE => row.get::<_, Option<chrono::NaiveDate>>(at).map(|it| it.to_string()),
            Type::NUMERIC => {
                row.get::<_, Option<rust_decimal::Decimal>>(at).map(|it| it.to_string())
            }
            _ => row.try_get::<_, Option<String>>(at).unwrap_or_else(|it| panic!("{of}: {it}")),
        };
        shown(text, of)
    };
    types.iter().enumerate().map(value).collect()
}

/// A value as the files write it.
fn shown(text: Option<String>, of: &Type) -> String {
    match text {
        None => "NULL".to_owned(),
        Some(text) if kind(of) == DefaultColumnType::FloatingPoint => {
            format!("{:.3}", text.parse::<f64>().unwrap())
        }
        Some(text) if *of == Type::BOOL && text == "t" => "true".to_owned(),
        Some(text) if *of == Type::BOOL && text == "f" => "false".to_owned(),
        Some(text) if text.is_empty() => "(empty)".to_owned(),
        Some(text) => text,
    }
}

/// Runs each file of a kind over one of the protocols, which take turns; returns what went wrong.
fn check(kind: &str, protocols: &[Protocol]) -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../query/tests/slt");
    let all = std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
    let named = |it: &PathBuf| it.file_name().unwrap().to_string_lossy().starts_with(kind);
    let mut all: Vec<PathBuf> = all.filter(named).collect();
    all.sort();
    assert!(!all.is_empty(), "{kind}");
    let mut wrong = Vec::new();
    let sample = all.into_iter().step_by(testkit::cases(2, 1));
    for (file, &protocol) in sample.zip(protocols.iter().cycle()) {
        let serving = Arc::new(Serving::new());
        let client = Arc::new(serving.analyst());
        let wire = Wire { serving, client, protocol };
        let mut runner = Runner::new(|| async { Ok(wire.clone()) });
        runner.with_column_validator(strict_column_validator);
        runner.add_label(testkit::cases("quick", "slow"));
        for record in records(&file) {
            let told = runner.run(record).err();
            wrong.extend(told.map(|it| format!("{protocol:?}: {}", it.display(false))));
        }
    }
    wrong
}

/// The records of a file; with a private PostgreSQL, those of `postgresql.slt` replace any with the same statement.
fn records(file: &Path) -> Vec<Record<DefaultColumnType>> {
    let sql = |it: &Record<_>| match it {
        Record::Statement { sql, .. } | Record::Query { sql, .. } => Some(sql.clone()),
        _ => None,
    };
    let others = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/protocols/postgresql.slt");
    let others = if has_postgresql() { parse_file(others).unwrap() } else { Vec::new() };
    let replaced = |own: Record<_>| {
        let same = others.iter().filter(|it| sql(it).is_some() && sql(it) == sql(&own));
        let same: Vec<_> = same.cloned().collect();
        if same.is_empty() { vec![own] } else { same }
    };
    parse_file(file).unwrap().into_iter().flat_map(replaced).collect()
}

/// Every second file goes over one protocol, and in the slow check each goes over all. `query/questions` runs each file.
fn check_in_turns(kind: &str, protocols: &[Protocol]) {
    let (mut protocols, mut wrong) = (protocols.to_vec(), Vec::new());
    for _ in 0..testkit::cases(1, protocols.len()) {
        wrong.extend(check(kind, &protocols));
        protocols.rotate_left(1);
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

const ALL: [Protocol; 4] = [Protocol::Simple, Protocol::Extended, Protocol::Flight, Protocol::Http];

#[test]
fn plans_are_the_same_over_every_wire() {
    check_in_turns("plan_", &ALL);
}

#[test]
fn refusals_are_the_same_over_every_wire() {
    check_in_turns("refuse_", &ALL[1..]);
}

#[test]
fn answers_are_the_same_over_every_wire() {
    check_in_turns("answer_", &ALL);
}
