//! Questions in a session of a user's own PostgreSQL. This server answers each question, and sends PostgreSQL a
//! statement that reads the answer instead. PostgreSQL itself runs all other statements, and any computation on an
//! answer.
//!
//! (1) A text that names a view of people, or one of our functions, is a question; it may occur in COPY, in a cursor or
//! in CREATE TABLE. (2) A prepared question is described by a statement without rows, and asked when its values are
//! bound. (3) A refused statement becomes a name that PostgreSQL does not know, and our error replaces PostgreSQL's.
//! docs/design/sql.md.

mod own_lists;
mod prepared;
mod simple;
mod state;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::panic::AssertUnwindSafe;

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, SchemaRef};
use arrow_pg::datatypes::into_pg_type;
use bytes::{Bytes, BytesMut};
use datafusion::sql::sqlparser::tokenizer::Token;
use pgwire::api::Type;
use pgwire::error::{PgWireError, PgWireResult};
use pgwire::messages::simplequery::Query;
use pgwire::messages::{DecodeContext, Message, ProtocolVersion};
use query::split::{Around, Question, pieces, question_in, tokens, with_hidden_last};
use query::{Notices, view};

use self::own_lists::OwnLists;
use super::answers::{nothing, reading_of};
use super::handler::signed_columns;
use super::parameters::Values;
use super::relay::database::Database;
use super::session::{Session, misspelt};
use super::statement::{Command, command};
use super::wrong;
use crate::catalog::PERIOD;
use crate::limits::Held;
use crate::literal::{typed, written_into};
use crate::service::{Asker, Service};

/// The message for a statement whose calculations cannot be separated from its question for PostgreSQL to run.
const APART: &str = "calculations or numbers are not supported in a question of this form: name the view in the FROM of the \
                     aggregate itself, and calculate around it, as in SELECT n * 2 FROM (SELECT COUNT(*) AS n FROM visit) AS answer";

/// Handles the questions of one session.
pub struct Questions {
    service: &'static Service,
    session: Session,
    /// By name.
    prepared: BTreeMap<String, Prepared>,
    /// How many were prepared.
    number: u64,
    /// Views of people whose unqualified names refer to other tables in the session.
    taken: Vec<String>,
    /// The temporary tables that the questions of the current statement name.
    lists: OwnLists,
}

/// A statement with questions in it.
struct Asking {
    /// The whole text, and the range of the question in it.
    text: String,
    place: Range<usize>,
    /// Its questions and what PostgreSQL computes from their answers; `None` if all of it is one question.
    around: Option<Around>,
}

/// What comes with the answers of one statement.
#[derive(Default)]
struct Beside {
    notices: Vec<String>,
    /// Their memory, until they are sent.
    held: Vec<Held>,
    /// Whether a question has failed for another cause than its SQL; something may have been charged.
    has_failed: bool,
}

impl Beside {
    /// Only a rule of SQL may judge the client's own text otherwise than our rewrite of it.
    fn failure(&mut self, cause: &error::Error) -> PgWireError {
        self.has_failed |=
            !cause.code().as_str().starts_with('Q') || cause.code() == error::Code::Q16;
        wrong::of_ours(cause)
    }
}

/// A prepared question.
struct Prepared {
    /// The statement that PostgreSQL has in its place.
    text: String,
    asking: Asking,
    /// The parameter types that its client declared, and the actual ones.
    given: Vec<Option<Type>>,
    types: Vec<Option<Type>>,
    /// The columns of each answer.
    columns: Vec<SchemaRef>,
}

impl Questions {
    /// Those of a session.
    pub const fn new(service: &'static Service, session: Session) -> Self {
        Self {
            service,
            session,
            prepared: BTreeMap::new(),
            number: 0,
            taken: Vec::new(),
            lists: OwnLists::new(),
        }
    }

    /// The error for a `SET` that would make the next question fail.
    fn misspelt(&self, statement: &str) -> Option<PgWireError> {
        misspelt(statement, self.service.run().policy)
    }

    /// Deals with a client's message that has a question; false for one that is to be passed on.
    ///
    /// # Errors
    /// A malformed message, or an I/O error.
    pub async fn take_over(
        &mut self,
        kind: u8,
        message: &Bytes,
        database: &mut Database<'_>,
    ) -> PgWireResult<bool> {
        let discarded = match (kind, &message[5..]) {
            (b'Q', _) | (b'P', [0, ..]) => Some(""),
            (b'C', [b'S', name @ .., 0]) => std::str::from_utf8(name).ok(),
            _ => None,
        };
        // A message that the database skips discards nothing.
        if let Some(name) = discarded.filter(|name| self.prepared.contains_key(*name))
            && database.settle().await?
        {
            self.forget(name);
        }
        match kind {
            // Only PostgreSQL can decode other encodings; reading a view of people gives an error there.
            b'Q' | b'P' if std::str::from_utf8(text_of(kind, message)).is_err() => Ok(false),
            b'Q' => Box::pin(self.text(&read::<Query>(message)?.query, database)).await,
            b'P' => Box::pin(self.prepare(read(message)?, database)).await,
            b'B' => Box::pin(self.bind(read(message)?, database)).await,
            _ => Ok(false),
        }
    }

    /// The questions of a text, and the SQL around them.
    fn asking(&self, text: &str) -> PgWireResult<Asking> {
        let text = &of_table(text);
        if let Some(name) = named_as_view(text) {
            let what = format!(
                "{name} is a view of people, and WITH uses the same name: choose another name"
            );
            return Err(wrong::error(wrong::FEATURE_NOT_SUPPORTED, what));
        }
        let place = question_in(text).map_err(|cause| wrong::of_ours(&cause))?;
        let question = text.get(place.clone()).unwrap_or_default();
        // The cost of a question refers to the statement as a whole.
        let is_whole = calls_own(question);
        let intervals = self.session.asker().intervals;
        let levels = self.service.levels().map_err(|cause| wrong::of_ours(&cause))?;
        let sorted = with_hidden_last(question);
        let around = if is_whole {
            None
        } else {
            Around::of(sorted.as_deref().unwrap_or(question), intervals, levels)
        };
        Ok(Asking { text: text.to_owned(), place, around })
    }

    /// The caller of one question in a statement: its answer has intervals if they are read.
    fn asker(&self, question: &Question) -> Asker {
        Asker { intervals: question.has_edges, ..self.session.asker() }
    }

    /// A statement without rows whose columns and parameters are those of a question.
    async fn described(&self, text: &str, oids: &[u32]) -> PgWireResult<Prepared> {
        let given: Vec<Option<Type>> = oids.iter().map(|it| Type::from_oid(*it)).collect();
        // A fractional parameter makes the expression around it fractional.
        let has_point = |at: usize| {
            let of = given.get(at).cloned().flatten();
            let of = of.filter(|it| [Type::FLOAT4, Type::FLOAT8, Type::NUMERIC].contains(it));
            of.map(|_| "double precision")
        };
        let described = async |sql: &str, asker: &Asker| {
            let own = typed(&self.lists.written_into(sql)?, &has_point)
                .map_err(|cause| wrong::of_ours(&cause))?;
            let described = self.service.described(asker, &self.session, own).await;
            described.map_err(|cause| wrong::of_ours(&cause))
        };
        let mut asking = self.asking(text)?;
        let whole = described(asking.question(), &self.session.asker()).await;
        let mut parts = Vec::new();
        let mut of_parts: Vec<Option<DataType>> = Vec::new();
        for question in asking.around.iter().flat_map(|it| &it.questions) {
            let asker = self.asker(question);
            parts.push(described(&question.text, &asker).await.map(|(columns, parameters)| {
                of_parts.resize(of_parts.len().max(parameters.len()), None);
                for (known, own) in of_parts.iter_mut().zip(parameters) {
                    *known = known.take().or(own);
                }
                signed_columns(&columns)
            }));
        }
        let parts: PgWireResult<Vec<SchemaRef>> = parts.into_iter().collect();
        if parts.is_err() {
            asking.around = None;
        }
        let mut parts = parts.unwrap_or_default();
        let mut is_known = true;
        let parameters = match whole {
            Ok((columns, parameters)) => {
                if asking.around.is_none() {
                    parts = vec![signed_columns(&columns)];
                }
                parameters
            }
            // PostgreSQL may be able to plan the SQL around the answers, and to infer the types of its values.
            Err(_) if asking.around.is_some() => {
                is_known = false;
                of_parts
            }
            Err(cause) => return Err(cause),
        };
        let count = parameters.len().max(given.len());
        let types = (0..count).map(|at| {
            let inferred = parameters.get(at).and_then(Option::as_ref);
            match given.get(at).cloned().flatten() {
                Some(own) => Ok(Some(own)),
                None if inferred.is_none() && !is_known => Ok(None),
                None => inferred.map_or(Ok(Type::TEXT), into_pg_type).map(Some),
            }
        });
        let types = types.collect::<PgWireResult<Vec<Option<Type>>>>()?;
        // Executing this instead of an answer is an error; OFFSET prevents constant folding of its NULLs.
        let nobody = |it: &SchemaRef| {
            format!("SELECT * FROM ({}) AS nobody", nothing(it, "FROM people.rows() OFFSET 0"))
        };
        let nothing: Vec<String> = parts.iter().map(nobody).collect();
        Ok(Prepared { text: asking.with(&nothing), asking, given, types, columns: parts })
    }

    /// A statement that reads the answers of the questions in `text`.
    async fn asked(&self, text: &str, beside: &mut Beside) -> PgWireResult<String> {
        let mut asking = self.asking(text)?;
        let answered = self.answered(&asking, &Values::none(), None, beside).await;
        // What was paid for is not asked a second time.
        let is_asked = !beside.held.is_empty() || beside.has_failed;
        if answered.is_ok() || asking.around.is_none() || is_asked {
            return answered;
        }
        // A refusal quotes the client's SQL, not our rewrite of it.
        asking.around = None;
        self.answered(&asking, &Values::none(), None, beside).await
    }

    /// A statement that reads the answers of questions, each with the columns that it was described with, if it was.
    async fn answered(
        &self,
        asking: &Asking,
        values: &Values,
        described: Option<&[SchemaRef]>,
        beside: &mut Beside,
    ) -> PgWireResult<String> {
        if let Some(name) = self.taken.iter().find(|it| names_plainly(&asking.text, it)) {
            let what = format!(
                "{name} refers to another table here: drop it, write protected.{name}, or set search_path = protected, \
                 released"
            );
            return Err(wrong::error(wrong::FEATURE_NOT_SUPPORTED, what));
        }
        let written = |sql: &str| {
            written_into(&self.lists.written_into(sql)?, &values.0)
                .map_err(|cause| wrong::of_ours(&cause))
        };
        let whole = written(asking.question())?;
        let own = self.session.asker();
        let questions = match &asking.around {
            Some(around) => around.questions.clone(),
            None => vec![Question { text: asking.question().to_owned(), has_edges: own.intervals }],
        };
        let asked = match self.service.asks_in(&own, &self.session, vec![whole]).await {
            Ok(asked) if asked.computes && asking.around.is_none() => {
                return Err(wrong::error(wrong::FEATURE_NOT_SUPPORTED, APART));
            }
            Ok(asked) => asked,
            // PostgreSQL may be able to run the SQL around the answers, as long as each question is valid.
            Err(cause) if cause.kind() != error::Kind::Budget && asking.around.is_some() => {
                let all = questions.iter().map(|it| written(&it.text)).collect::<Result<_, _>>()?;
                let asked = self.service.asks_in(&own, &self.session, all).await;
                asked.map_err(|cause| beside.failure(&cause))?
            }
            Err(cause) => return Err(wrong::of_ours(&cause)),
        };
        // Each question is asked by itself. The next statement takes the session's own month again.
        if let Some(month) = asked.month_of_customers.filter(|_| questions.len() > 1) {
            self.session.set(PERIOD, Some(&month.to_string()))?;
        }
        let mut answers = Vec::new();
        for (at, question) in questions.iter().enumerate() {
            let (sql, asker) = (written(&question.text)?, self.asker(question));
            let columns = described.and_then(|it| it.get(at));
            answers.push(if asked.anybody || asking.around.is_none() {
                self.answer(&asker, sql, columns, beside).await?
            } else {
                let own = self.service.described(&asker, &self.session, sql).await;
                let own = signed_columns(&own.map_err(|cause| wrong::of_ours(&cause))?.0);
                nothing(columns.unwrap_or(&own), "WHERE false")
            });
        }
        if asked.anybody && asking.around.as_ref().is_some_and(|it| it.lacks_intervals) {
            Notices::add_lack_of_intervals(&mut beside.notices);
        }
        Ok(asking.with(&answers))
    }

    /// A statement that reads the answer of a question.
    async fn answer(
        &self,
        asker: &Asker,
        sql: String,
        described: Option<&SchemaRef>,
        beside: &mut Beside,
    ) -> PgWireResult<String> {
        let reading = self.service.read(asker, &self.session, sql);
        let told = match self.session.statement_timeout() {
            None => reading.await,
            Some(limit) => tokio::time::timeout(limit, reading).await.map_err(|_| {
                beside.has_failed = true;
                let what = "canceling statement due to statement timeout";
                wrong::error(wrong::QUERY_CANCELED, what)
            })?,
        };
        let told = told.map_err(|cause| beside.failure(&cause))?;
        Notices::merge(&mut beside.notices, told.notices);
        let own = signed_columns(&told.rows.schema);
        let columns = described.filter(|it| it.fields().len() == own.fields().len());
        let rows = told.rows.map(|it| it.map_err(|cause| wrong::of_ours(&cause)));
        let rows = rows.collect::<PgWireResult<Vec<RecordBatch>>>()?;
        let text = reading_of(columns.unwrap_or(&own), &rows)?;
        // It is in memory once for each time that it is copied into another text and sent.
        let held = self.service.limits.keep(asker.user.name.as_str(), 3 * text.len());
        beside.held.push(held.map_err(|cause| wrong::of_ours(&cause))?);
        Ok(text)
    }
}

impl Asking {
    /// The numbers of the values that its questions and limits name, from 0.
    fn named(&self) -> BTreeSet<usize> {
        let own = self.around.iter().flat_map(|it| it.questions.iter().map(|it| it.text.as_str()));
        let whole = self.around.is_none().then(|| self.question());
        let all = own.chain(whole).filter_map(|it| pieces(it).ok()).flatten();
        let number = |it: (Token, Range<usize>)| match it.0 {
            Token::Placeholder(name) => {
                name.strip_prefix('$')?.parse::<usize>().ok()?.checked_sub(1)
            }
            _ => None,
        };
        // `LIMIT 0` asks for columns alone.
        let words = tokens(self.question()).unwrap_or_default();
        let limits =
            words.windows(2).filter(|it| it[0].0.to_string().eq_ignore_ascii_case("limit"));
        all.chain(limits.map(|it| it[1].clone())).filter_map(number).collect()
    }

    fn question(&self) -> &str {
        self.text.get(self.place.clone()).unwrap_or_default()
    }

    /// The statement with each answer replaced by a statement.
    fn with(&self, answers: &[String]) -> String {
        let own = match &self.around {
            Some(around) => around.with(answers),
            None => answers.concat(),
        };
        let before = self.text.get(..self.place.start).unwrap_or_default();
        format!("{before}{own}{}", self.text.get(self.place.end..).unwrap_or_default())
    }
}

/// The texts of a message, without the type OIDs after them.
fn text_of(kind: u8, message: &Bytes) -> &[u8] {
    let body = message.get(5..).unwrap_or_default();
    let texts = if kind == b'P' { 2 } else { 1 };
    let ends = body.iter().enumerate().filter(|it| *it.1 == 0).map(|it| it.0);
    body.get(..ends.take(texts).last().unwrap_or(body.len())).unwrap_or_default()
}

/// Decodes a client's message.
fn read<M: Message>(message: &Bytes) -> PgWireResult<M> {
    let context = DecodeContext::new(ProtocolVersion::PROTOCOL3_0);
    // A message that is shorter than it declares is read past its end, which makes the decoder panic.
    let decode = || M::decode(&mut BytesMut::from(&message[..]), &context);
    let read = std::panic::catch_unwind(AssertUnwindSafe(decode)).unwrap_or(Ok(None))?;
    read.ok_or_else(|| wrong::fatal("08P01", "invalid message: it is truncated"))
}

/// Whether a statement calls one of this server's functions, such as `dp_budget()`.
fn calls_own(sql: &str) -> bool {
    let all = tokens(sql).unwrap_or_default();
    let own: Vec<&Token> = all.iter().map(|it| &it.0).collect();
    let is_own = |it: &Token| matches!(it, Token::Word(it) if it.value.to_ascii_lowercase().starts_with("dp_"));
    own.windows(2).any(|it| is_own(it[0]) && *it[1] == Token::LParen)
}

/// Whether a text uses a name without a schema.
fn names_plainly(text: &str, name: &str) -> bool {
    let Some(all) = tokens(text) else { return false };
    let own = all.iter().map(|it| &it.0);
    let own: Vec<&Token> = std::iter::once(&Token::EOF).chain(own).collect();
    let is_it = |it: &Token| matches!(it, Token::Word(it) if it.value.eq_ignore_ascii_case(name));
    own.windows(2).any(|it| *it[0] != Token::Period && is_it(it[1]))
}

/// The view of people whose name WITH gives to something else.
fn named_as_view(text: &str) -> Option<String> {
    let all = tokens(text)?;
    let own: Vec<&Token> = all.iter().map(|it| &it.0).collect();
    let name = |it: &Token| match it {
        Token::Word(it) => Some(it.value.to_lowercase()),
        _ => None,
    };
    let is_given = |it: &&[&Token]| {
        let before = name(it[0]);
        let is_behind = matches!(it[0], Token::Comma)
            || before.is_some_and(|it| ["with", "recursive"].contains(&it.as_str()));
        is_behind
            && name(it[1]).is_some_and(|it| view::ALL.iter().any(|of| of.name == it))
            && name(it[2]).as_deref() == Some("as")
            && matches!(it[3], Token::LParen)
    };
    own.windows(4).find(is_given).and_then(|it| name(it[1]))
}

/// Rewrites COPY of a table as COPY of a SELECT: only then can it be a question, or be refused with a reason.
fn of_table(text: &str) -> String {
    match (command(text), pieces(text)) {
        (Ok(Command::Copy { sql, .. }), Ok(pieces)) => {
            let own = pieces.iter().filter(|it| !matches!(it.0, Token::Whitespace(_)));
            let is_select = own.clone().nth(1).is_some_and(|it| it.0 == Token::LParen);
            let to = own.clone().find(|it| it.0.to_string().eq_ignore_ascii_case("to"));
            match to.filter(|_| !is_select) {
                Some(to) => format!("COPY ({sql}) {}", text.get(to.1.start..).unwrap_or_default()),
                None => text.to_owned(),
            }
        }
        _ => text.to_owned(),
    }
}
