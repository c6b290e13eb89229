//! Lets a question be joined with a temporary table, by writing its rows into the question as `VALUES`.
//!
//! `FROM visit JOIN mine m USING (site)` is asked as `FROM visit JOIN (VALUES ('a.com', 'A')) AS m (site, tier) USING (site)`.
//! The caller could have typed that, so no rule of privacy knows of temporary tables. One that is joined only with an
//! answer stays in PostgreSQL, and may have any size.

use std::collections::BTreeMap;

use bytes::BytesMut;
use datafusion::sql::sqlparser::tokenizer::Token;
use pgwire::error::PgWireResult;
use query::split::{quoted, tokens};
use query::{TableName, table_names, view};
use serde_json::Value;

use super::Questions;
use crate::mirror::literal;
use crate::postgres::answers::dollars;
use crate::postgres::relay::database::Database;
use crate::postgres::wrong;

/// Their text must fit into a question.
const ROWS_MAX: usize = 3_000;
const BYTES_MAX: usize = 60_000;

pub(super) struct OwnLists(BTreeMap<String, OwnList>);

struct OwnList {
    /// The name and the type of each.
    columns: Vec<(String, String)>,
    /// None if they are too many.
    rows: Option<Vec<Value>>,
}

impl Questions {
    /// Reads the temporary tables that the questions of a text name; false if the client has heard an error instead.
    pub(super) async fn read_lists(
        &mut self,
        text: &str,
        database: &mut Database<'_>,
    ) -> PgWireResult<bool> {
        self.lists.0.clear();
        if candidates(text).is_empty() {
            return Ok(true);
        }
        let Ok(asking) = self.asking(text) else { return Ok(true) };
        let tables = match &asking.around {
            Some(around) => around.questions.iter().flat_map(|it| candidates(&it.text)).collect(),
            None => candidates(asking.question()),
        };
        for TableName { name, .. } in tables {
            let Some(columns) = json_of(&columns_query(&name), database).await? else {
                return Ok(false);
            };
            let Ok(columns) = serde_json::from_value(columns) else { continue };
            let Some(rows) = json_of(&rows_query(&name), database).await? else { return Ok(false) };
            self.lists.0.insert(name, OwnList { columns, rows: serde_json::from_value(rows).ok() });
        }
        Ok(true)
    }
}

/// The tables of a text that may be temporary ones.
fn candidates(sql: &str) -> Vec<TableName> {
    let mut tables = table_names(sql);
    tables.retain(|table| match &table.schema {
        Some(schema) => schema == "pg_temp",
        None => view::named(&table.name).is_none() && !is_given_by_with(sql, &table.name),
    });
    tables
}

fn is_given_by_with(sql: &str, name: &str) -> bool {
    let is_word = |token: &Token, word: &str| matches!(token, Token::Word(it) if it.value.eq_ignore_ascii_case(word));
    tokens(sql).unwrap_or_default().array_windows().any(
        |[(before, _), (given, _), (next, _), (open, _)]| {
            let is_listed =
                *before == Token::Comma && is_word(next, "as") && *open == Token::LParen;
            is_word(given, name) && (is_word(before, "with") || is_listed)
        },
    )
}

/// NULL if there is no such table.
fn columns_query(table: &str) -> String {
    format!(
        "SELECT pg_catalog.json_agg(ARRAY[attname, typname] ORDER BY attnum) FROM pg_catalog.pg_attribute \
         JOIN pg_catalog.pg_class c ON c.oid = attrelid JOIN pg_catalog.pg_type t ON t.oid = atttypid \
         WHERE relname = {} AND relnamespace = pg_catalog.pg_my_temp_schema() AND relkind = 'r' \
         AND attnum > 0 AND NOT attisdropped",
        dollars(table)
    )
}

/// NULL if they are too many.
fn rows_query(table: &str) -> String {
    format!(
        "SELECT list FROM (SELECT coalesce(pg_catalog.json_agg(t.*), '[]') AS list, pg_catalog.count(*) AS size \
         FROM (SELECT * FROM pg_temp.{} LIMIT {}) t) rows_read \
         WHERE size <= {ROWS_MAX} AND pg_catalog.octet_length(list::text) < 10 * {BYTES_MAX} \
         UNION ALL SELECT NULL LIMIT 1",
        quoted(table),
        ROWS_MAX + 1
    )
}

async fn json_of(sql: &str, database: &mut Database<'_>) -> PgWireResult<Option<Value>> {
    let row = database.execute(BytesMut::new(), sql).await?;
    Ok(row.map(|row| {
        let text = row.into_iter().flatten().next().unwrap_or_default();
        serde_json::from_str(&text).unwrap_or_default()
    }))
}

impl OwnLists {
    pub const fn new() -> Self {
        Self(BTreeMap::new())
    }

    /// A question with the rows of its temporary tables.
    pub fn written_into(&self, sql: &str) -> PgWireResult<String> {
        let (mut written, mut copied) = (String::new(), 0);
        for table in if self.0.is_empty() { Vec::new() } else { candidates(sql) } {
            let Some(list) = self.0.get(&table.name) else { continue };
            let values = list.values().filter(|values| values.len() <= BYTES_MAX).ok_or_else(|| {
                let what = format!(
                    "{} is too large to be joined with people: the limit is {ROWS_MAX} rows and {BYTES_MAX} bytes; \
                     leave out some of its rows or columns, or join it with the answer",
                    table.name
                );
                wrong::error("54000", what)
            })?;
            let names: Vec<String> = list.columns.iter().map(|(name, _)| quoted(name)).collect();
            written += &sql[copied..table.span.start];
            written += &format!("({values}) AS {} ({})", quoted(&table.called), names.join(", "));
            copied = table.span.end;
        }
        Ok(written + &sql[copied..])
    }
}

impl OwnList {
    fn values(&self) -> Option<String> {
        let row = |values: &Value| {
            let literals =
                self.columns.iter().map(|(name, kind)| typed_literal(&values[name], kind));
            literals.collect::<Vec<_>>().join(", ")
        };
        let rows: Vec<String> = self.rows.as_ref()?.iter().map(row).collect();
        Some(if rows.is_empty() {
            format!("SELECT * FROM (VALUES ({})) AS no_rows WHERE false", row(&Value::Null))
        } else {
            format!("VALUES ({})", rows.join("), ("))
        })
    }
}

/// A value in PostgreSQL's JSON, by the name of its type.
fn typed_literal(value: &Value, kind: &str) -> String {
    let cast = match kind {
        "int2" | "int4" | "int8" => "bigint",
        "float4" | "float8" | "numeric" => "double precision",
        "bool" => "boolean",
        "date" | "timestamp" | "timestamptz" => kind,
        _ => "text",
    };
    match (value, cast) {
        (Value::Null, _) => format!("CAST(NULL AS {cast})"),
        (Value::String(text), "text") => literal(text),
        (Value::String(text), _) => format!("CAST({} AS {cast})", literal(text)),
        (_, "text") => literal(&value.to_string()),
        (_, "double precision") => format!("CAST({value} AS {cast})"),
        _ => value.to_string(),
    }
}
