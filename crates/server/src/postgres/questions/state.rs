//! What only PostgreSQL knows of a session. It is asked before each question, so savepoints, errors and pipelines need no imitation.

use bytes::BytesMut;
use datafusion::sql::sqlparser::tokenizer::Token;
use pgwire::error::PgWireResult;
use query::split::tokens;

use super::Questions;
use crate::catalog::{FRESH, INTERVALS, PERIOD, RANGES, WEIGHTED, WITHIN};
use crate::postgres::answers::dollars;
use crate::postgres::relay::database::Database;
use crate::postgres::wrong;

/// The settings that a question depends on.
const SETTINGS: [&str; 8] =
    ["quorate.purpose", FRESH, WITHIN, INTERVALS, RANGES, WEIGHTED, PERIOD, "statement_timeout"];

pub(super) struct State {
    /// Whether an answer can be written into the text of a statement.
    reads_answers: bool,
    /// Views of people whose unqualified names refer to other tables.
    taken: Vec<String>,
    /// The text of the prepared statement that the message names.
    pub statement: String,
    /// Whether PostgreSQL refuses what the message creates, whatever the answer to its question is.
    pub is_refused: bool,
    settings: Vec<String>,
}

impl State {
    /// Asks a settled database, after the messages of a `probe`; `None` if the client has heard an error instead.
    pub async fn read(
        database: &mut Database<'_>,
        probe: BytesMut,
        names: &Names,
    ) -> PgWireResult<Option<Self>> {
        let sql = format!(
            "SELECT pg_catalog.current_setting('client_encoding') = 'UTF8' AND pg_catalog.current_setting('array_nulls') = 'on', \
             (SELECT pg_catalog.string_agg(v, ',') FROM pg_catalog.unnest('{{{}}}'::pg_catalog.text[]) v \
             WHERE pg_catalog.to_regclass(v) IS DISTINCT FROM pg_catalog.to_regclass('protected.' || v)), {}, {}",
            query::view::ALL.map(|view| view.name).join(","),
            names.asked(),
            SETTINGS.map(|name| format!("pg_catalog.current_setting('{name}', true)")).join(", ")
        );
        let Some(row) = database.execute(probe, &sql).await? else { return Ok(None) };
        let mut values = row.into_iter().map(Option::unwrap_or_default);
        let mut next = || values.next().unwrap_or_default();
        Ok(Some(Self {
            reads_answers: next() == "t",
            taken: next().split(',').map(str::to_owned).collect(),
            statement: next(),
            is_refused: next() == "t",
            settings: values.collect(),
        }))
    }
}

impl Questions {
    pub(super) fn adopt(&mut self, state: &State) -> PgWireResult<()> {
        for (name, value) in SETTINGS.iter().zip(&state.settings) {
            self.session.set(name, Some(value.as_str()).filter(|value| !value.is_empty()))?;
        }
        self.taken.clone_from(&state.taken);
        let what = "questions require client_encoding = 'UTF8' and array_nulls = on";
        state
            .reads_answers
            .then_some(())
            .ok_or_else(|| wrong::error(wrong::FEATURE_NOT_SUPPORTED, what))
    }
}

/// The object that a message names or creates, whose state is also queried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Names {
    /// Nothing.
    Nothing,
    /// A prepared statement that is bound, the portal that is made of it, and what that makes.
    Prepared(String, String, Box<Self>),
    /// A cursor that is declared, and whether it outlives its transaction.
    Cursor(String, bool),
    /// A temporary table that is made.
    Table(String),
}

impl Names {
    /// Two more columns: the text of the prepared statement; whether PostgreSQL refuses to create the rest, or skips
    /// it.
    fn asked(&self) -> String {
        let is_there = |name: &str| {
            format!(
                "EXISTS (SELECT FROM pg_catalog.pg_cursors WHERE name <> '' AND name = {})",
                dollars(name)
            )
        };
        match self {
            Self::Nothing => "NULL, false".to_owned(),
            Self::Prepared(name, portal, made) => format!(
                "(SELECT statement FROM pg_catalog.pg_prepared_statements WHERE name = {}), {} OR {}",
                dollars(name),
                is_there(portal),
                made.asked().trim_start_matches("NULL, ")
            ),
            Self::Cursor(name, _) => format!("NULL, {}", is_there(name)),
            Self::Table(name) => format!(
                "NULL, pg_catalog.current_setting('transaction_read_only')::pg_catalog.bool OR EXISTS \
                 (SELECT FROM pg_catalog.pg_class WHERE relname = {} AND relnamespace = pg_catalog.pg_my_temp_schema())",
                dollars(name)
            ),
        }
    }
}

/// The object that a statement creates, which may already exist or may not be allowed now.
pub(super) fn made_by(text: &str) -> Names {
    let all = tokens(text).unwrap_or_default();
    let own = all.iter().map(|it| &it.0);
    let names = own.map(|it| match it {
        Token::Word(it) if it.quote_style.is_some() => it.value.clone(),
        other => other.to_string().to_lowercase(),
    });
    let names: Vec<String> = names.collect();
    let behind = |word: &str| names.iter().position(|it| it == word).map(|it| it + 1);
    let name = |at: usize| names.get(at).cloned().unwrap_or_default();
    match names.first().map(String::as_str) {
        Some("declare") => {
            let query = behind("for").unwrap_or_default();
            let holds = names.get(..query).unwrap_or_default().windows(2);
            Names::Cursor(name(1), holds.into_iter().any(|it| *it == ["with", "hold"]))
        }
        Some("create") => behind("table").map_or(Names::Nothing, |at| {
            let at = if name(at) == "if" { at + 3 } else { at };
            Names::Table(name(if name(at + 1) == "." { at + 2 } else { at }))
        }),
        _ => Names::Nothing,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_statement_makes_is_known_before_it_is_done() {
        for (text, made) in [
            ("DECLARE \"C\" CURSOR FOR SELECT 1", Names::Cursor("C".to_owned(), false)),
            ("declare C cursor with hold for select 1", Names::Cursor("c".to_owned(), true)),
            ("CREATE TEMP TABLE T AS SELECT 1", Names::Table("t".to_owned())),
            (
                "CREATE TEMPORARY TABLE IF NOT EXISTS pg_temp.t (a) AS SELECT 1",
                Names::Table("t".to_owned()),
            ),
            ("SELECT 1", Names::Nothing),
        ] {
            assert_eq!(made_by(text), made, "{text}");
        }
    }
}
