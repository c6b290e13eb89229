//! Questions in a text of the simple protocol.
//!
//! Each statement of a text runs before the next question is asked, so nothing is charged after a failure. PostgreSQL would parse
//! the whole text first, and run it in an implicit transaction block. So the relay has it parsed, and opens a block of its own:
//! `SET LOCAL …; <question>` is sent as `BEGIN`, `SET LOCAL …`, the answer and `COMMIT`, of which the client hears the middle two.
//! Source: PostgreSQL 16, §55.2.2.1.

use bytes::BytesMut;
use pgwire::error::PgWireResult;
use postgres_protocol::message::frontend;
use query::split::{self, tokens};

use super::state::{Names, State, made_by};
use super::{Beside, Questions};
use crate::postgres::relay::database::{Database, REFUSED, bind};
use crate::postgres::relay::protocol::{Block, Hears};
use crate::postgres::rewrites::for_postgres;

use crate::route::is_of_people;

const NO_SUCH_SAVEPOINT: &str = "3B001";
const IN_FAILED_TRANSACTION: &str = "25P02";

/// What a statement does to an implicit block.
enum Control {
    /// It makes the block the client's own.
    Adopts,
    /// It ends the block in this way, with the warning or error that it has outside any.
    Ends(&'static str),
}

impl Questions {
    /// Answers a text; false if it has no question.
    pub(super) async fn text(
        &mut self,
        text: &str,
        database: &mut Database<'_>,
    ) -> PgWireResult<bool> {
        // PostgreSQL reports invalid SQL with its own message.
        let Ok(statements) = split::statements(text) else { return Ok(false) };
        if let Some(cause) = statements.iter().find_map(|statement| self.misspelt(statement)) {
            database.refuse(cause.into()).await?;
            return Ok(true);
        }
        if !statements.iter().any(|statement| is_of_people(statement)) || !database.settle().await?
        {
            return Ok(false);
        }
        match &statements[..] {
            [question] => drop(self.question(question, database).await?),
            _ => self.several(&statements, database).await?,
        }
        database.end().await?;
        Ok(true)
    }

    async fn several(
        &mut self,
        statements: &[String],
        database: &mut Database<'_>,
    ) -> PgWireResult<()> {
        if database.block() != Block::None {
            database.sync().await?;
        }
        let (mut is_implicit, mut succeeds) = (false, true);
        for (position, statement) in statements.iter().enumerate() {
            if succeeds && database.block() == Block::None {
                is_implicit = true;
                succeeds = database.query("BEGIN", Hears::Errors).await?.is_none();
            }
            succeeds = succeeds && (position > 0 || are_valid(statements, database).await?);
            if !succeeds {
                break;
            }
            succeeds = match control(statement).filter(|_| is_implicit) {
                Some(Control::Adopts) => {
                    is_implicit = database.query(statement, Hears::QuietResults).await?.is_some();
                    !is_implicit
                }
                Some(Control::Ends(how)) => {
                    database.query(how, Hears::Errors).await?.is_none()
                        && database.query(statement, Hears::Results).await?.is_none()
                }
                None if is_of_people(statement) => self.question(statement, database).await?,
                None => database
                    .query(
                        for_postgres(self.session.database, statement)
                            .as_ref()
                            .unwrap_or(statement),
                        Hears::Results,
                    )
                    .await?
                    .is_none(),
            };
        }
        if is_implicit && succeeds && database.block() == Block::Open {
            database.query("COMMIT", Hears::Errors).await?;
        }
        // A late request to cancel may hit this statement too.
        while is_implicit && database.block() != Block::None {
            database.query("ROLLBACK", Hears::Nothing).await?;
        }
        Ok(())
    }

    /// Runs one statement with a question; whether it succeeds.
    async fn question(
        &mut self,
        statement: &str,
        database: &mut Database<'_>,
    ) -> PgWireResult<bool> {
        let names = made_by(statement);
        let Some(state) = State::read(database, BytesMut::new(), &names).await? else {
            return Ok(false);
        };
        if !self.read_lists(statement, database).await? {
            return Ok(false);
        }
        let is_refused = state.is_refused
            || matches!(names, Names::Cursor(_, false)) && database.block() == Block::None;
        let mut beside = Beside::default();
        let sql = match self.adopt(&state) {
            Err(cause) => Err(cause.into()),
            Ok(()) => {
                match database.answering(async { Ok(self.described(statement, &[]).await) }).await?
                {
                    Err(cancellation) => Err(cancellation),
                    // PostgreSQL reports the error itself, and no question is asked.
                    Ok(described) if is_refused => {
                        described.map(|described| described.text).map_err(Into::into)
                    }
                    Ok(Ok(described)) if !database.probe(planning(&described.text)?).await? => {
                        return Ok(false);
                    }
                    Ok(_) => database.answering(self.asked(statement, &mut beside)).await?,
                }
            }
        };
        database.notify(std::mem::take(&mut beside.notices));
        let sql = sql.unwrap_or_else(|cause| database.refusing(cause));
        Ok(database.query(&sql, Hears::Results).await?.is_none())
    }
}

/// The messages that parse and plan a statement without executing it. An unnamed one leaves nothing behind.
fn planning(sql: &str) -> PgWireResult<BytesMut> {
    let mut messages = BytesMut::new();
    frontend::parse("", sql, [], &mut messages)?;
    bind("", &mut messages)?;
    frontend::close(b'P', "", &mut messages)?;
    Ok(messages)
}

/// Has PostgreSQL parse the statements that are no questions, within a block. They follow one that always fails, so none runs.
/// Nothing here takes a snapshot, which would forbid `SET TRANSACTION`.
async fn are_valid(statements: &[String], database: &mut Database<'_>) -> PgWireResult<bool> {
    let others: Vec<&str> = statements
        .iter()
        .map(String::as_str)
        .filter(|statement| !is_of_people(statement))
        .collect();
    // A comment at the end of one statement must not extend into the next.
    let sql = format!("SAVEPOINT quorate; RELEASE \"{REFUSED}\"; {}", others.join("\n;\n"));
    Ok(match database.query(&sql, Hears::Nothing).await? {
        Some(error) if error.code == NO_SUCH_SAVEPOINT => {
            database.query("ROLLBACK TO quorate; RELEASE quorate", Hears::Errors).await?.is_none()
        }
        Some(error) if error.code != IN_FAILED_TRANSACTION => {
            database.report(error);
            false
        }
        _ => true,
    })
}

fn control(statement: &str) -> Option<Control> {
    let words: Vec<String> = tokens(statement)?
        .iter()
        .take(5)
        .map(|(token, _)| token.to_string().to_ascii_lowercase())
        .collect();
    let chains = words.windows(2).any(|pair| *pair == ["and", "chain"]);
    match words.first()?.as_str() {
        "begin" | "start" => Some(Control::Adopts),
        "commit" | "end" if !chains => Some(Control::Ends("COMMIT")),
        "commit" | "end" | "rollback" | "abort" | "savepoint" | "release" => {
            Some(Control::Ends("ROLLBACK"))
        }
        _ => None,
    }
}
