//! Questions in a session of a user's own PostgreSQL. This server answers each question, and sends PostgreSQL a
//! statement that reads the answer instead. PostgreSQL itself runs all other statements, and any computation on an
//! answer.
//!
//! (1) A text that names a view of people, or one of our functions, is a question; it may occur in COPY, in a cursor or
//! in CREATE TABLE. (2) A prepared question is described by a statement without rows, and asked when its values are
//! bound. (3) A refused statement becomes a name that PostgreSQL does not know, and our error replaces PostgreSQL's.
//! docs/design/sql.md.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, SchemaRef};
use arrow_pg::datatypes::into_pg_type;
use bytes::{Bytes, BytesMut};
use datafusion::sql::sqlparser::tokenizer::Token;
use pgwire::api::Type;
use pgwire::api::portal::Portal;
use pgwire::api::stmt::StoredStatement;
use pgwire::error::{ErrorInfo, PgWireError, PgWireResult};
use pgwire::messages::extendedquery::{Bind, Close, Parse, TARGET_TYPE_BYTE_STATEMENT};
use pgwire::messages::simplequery::Query;
use pgwire::messages::{DecodeContext, Message, ProtocolVersion};
use postgres_protocol::message::frontend;
use query::split::{Around, Question, pieces, question_in, tokens, with_hidden_last};
use query::{Notices, split, view};

use super::answers::{nothing, reading_of};
use super::handler::signed_columns;
use super::instead::{Instead, REFUSED};
use super::parameters::Values;
use super::relay::database::{Database, Names, Probe, bind};
use super::session::{Kind, Session, misspelt};
use super::statement::{Command, command};
use super::wrong;
use crate::catalog::{FRESH, INTERVALS, RANGES, WEIGHTED, WITHIN};
use crate::literal::{typed, written_into};
use crate::route::is_of_people;
use crate::service::{Asker, Service};

/// The prepared statement that reads the answer of the question that was bound last.
const ANSWER: &str = "answer of quorate";

/// The position, in a session's state, of the text of the prepared statement that a message names. The next field says
/// whether PostgreSQL refuses what the message creates.
const STATEMENT: usize = 9;

/// The message for a statement whose calculations cannot be separated from its question for PostgreSQL to run.
const APART: &str = "calculations or numbers are not supported in a question of this form: name the view in the FROM of the \
                     aggregate itself, and calculate around it, as in SELECT n * 2 FROM (SELECT COUNT(*) AS n FROM visit) AS answer";

/// Handles the questions of one session.
pub struct Questions {
    service: &'static Service,
    session: Session,
    /// By name; PostgreSQL knows which of several is current under one name.
    prepared: BTreeMap<String, Vec<Prepared>>,
    /// How many were prepared, or refused.
    number: u64,
    /// Views of people whose unqualified names refer to other tables in the session.
    taken: Vec<String>,
}

/// A statement with questions in it.
struct Asking {
    /// The whole text, and the range of the question in it.
    text: String,
    place: Range<usize>,
    /// Its questions and what PostgreSQL computes from their answers; `None` if all of it is one question.
    around: Option<Around>,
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
        Self { service, session, prepared: BTreeMap::new(), number: 0, taken: Vec::new() }
    }

    /// What is sent to PostgreSQL in place of a message whose question the client cancelled.
    ///
    /// # Errors
    /// A malformed message.
    pub fn cancelled(&mut self, kind: u8, message: &Bytes) -> PgWireResult<Instead> {
        let mut instead = Instead::default();
        let cause = wrong::error(wrong::QUERY_CANCELED, "canceling statement due to user request");
        let text = self.refuse(cause, &mut instead);
        match kind {
            // In a series that has already failed, it is skipped.
            b'Q' => {
                frontend::parse("", &text, [], &mut instead.messages)?;
                frontend::sync(&mut instead.messages);
            }
            b'P' => {
                let Parse { name, type_oids, .. } = read(message)?;
                Parse::new(name, text, type_oids).encode(&mut instead.messages)?;
            }
            _ => {
                let answer = Some(ANSWER.to_owned());
                Parse::new(answer, text, Vec::new()).encode(&mut instead.messages)?;
            }
        }
        Ok(instead)
    }

    /// What is sent to PostgreSQL in place of a client's message; `None` if the message is passed on unchanged.
    ///
    /// # Errors
    /// A malformed message.
    pub async fn instead(
        &mut self,
        kind: u8,
        message: &Bytes,
        database: &mut Database<'_>,
    ) -> PgWireResult<Option<Instead>> {
        if database.went_wrong() {
            // It is unknown whether an unnamed statement was parsed before that.
            self.forget(Some(""));
        }
        match kind {
            // Only PostgreSQL can decode other encodings; reading a view of people gives an error there.
            b'Q' | b'P' if std::str::from_utf8(text_of(kind, message)).is_err() => Ok(None),
            b'Q' => {
                let Query { query, .. } = read(message)?;
                self.texts(&query, database).await
            }
            b'P' => self.prepare(read(message)?, database).await,
            b'B' => self.bind(read(message)?, database).await,
            b'C' => {
                let Close { target_type, name, .. } = read(message)?;
                if target_type == TARGET_TYPE_BYTE_STATEMENT {
                    self.forget(Some(&name.unwrap_or_default()));
                }
                Ok(None)
            }
            _ => Ok(None),
        }
    }

    /// A text of the simple protocol.
    async fn texts(
        &mut self,
        text: &str,
        database: &mut Database<'_>,
    ) -> PgWireResult<Option<Instead>> {
        // PostgreSQL reports invalid SQL with its own message.
        let Ok(statements) = split::statements(text) else { return Ok(None) };
        // Any simple query discards the unnamed statement.
        self.forget(Some(""));
        if let Some(cause) = statements.iter().find_map(|it| misspelt(it)) {
            let mut instead = Instead::default();
            Query::new(self.refuse(cause, &mut instead)).encode(&mut instead.messages)?;
            return Ok(Some(instead));
        }
        if !statements.iter().any(|it| is_of_people(it)) {
            return Ok(None);
        }
        let [statement] = statements.as_slice() else {
            return self.series(statements, database).await.map(Some);
        };
        let mut instead = Instead::default();
        let is_in_transaction = database.is_in_transaction();
        match self.next(statement, &mut instead, (database, (true, is_in_transaction))).await? {
            Some(text) => Query::new(text).encode(&mut instead.messages)?,
            None => instead.is_over = true,
        }
        Ok(Some(instead))
    }

    /// A text of several statements, each of which is executed before the next question is asked: after a failure,
    /// later questions are not charged.
    async fn series(
        &mut self,
        statements: Vec<String>,
        database: &mut Database<'_>,
    ) -> PgWireResult<Instead> {
        let mut instead = Instead::default();
        if statements.iter().any(|it| takes_rows(it)) {
            let what = "COPY … FROM STDIN cannot be combined with a question: send them as separate queries";
            let text = self.refuse(wrong::error(wrong::FEATURE_NOT_SUPPORTED, what), &mut instead);
            Query::new(text).encode(&mut instead.messages)?;
            return Ok(instead);
        }
        let others = statements.iter().filter(|it| !is_of_people(it));
        // A comment at the end of one statement must not extend into the next.
        let others = others.map(String::as_str).collect::<Vec<_>>().join("\n;\n");
        let probe = (Probe::of_texts(&others)?, true);
        if database.state(&Names::Nothing, probe).await?.is_none() {
            instead.is_over = true;
            return Ok(instead);
        }
        database.begins_text();
        let mut is_in_transaction = database.is_in_transaction();
        for statement in statements {
            let text = if is_of_people(&statement) {
                database.does(&mut instead).await?;
                let place = (&mut *database, (false, is_in_transaction));
                match self.next(&statement, &mut instead, place).await? {
                    Some(text) => text,
                    None => break,
                }
            } else {
                match command(&statement) {
                    Ok(Command::Begin) => is_in_transaction = true,
                    Ok(Command::End { .. }) => is_in_transaction = false,
                    _ => {}
                }
                with_hidden_last(&statement).unwrap_or(statement)
            };
            frontend::parse("", &text, [], &mut instead.messages)?;
            bind(("", ""), &mut instead.messages)?;
            frontend::describe(b'P', "", &mut instead.messages)?;
            frontend::execute("", 0, &mut instead.messages)?;
            instead.unheard += 1;
        }
        frontend::sync(&mut instead.messages);
        Ok(instead)
    }

    /// The messages for the next question of a text, which may be the whole text; `None` if the client has already
    /// received an error for it or for an earlier statement.
    async fn next(
        &mut self,
        statement: &str,
        instead: &mut Instead,
        (database, (is_alone, is_in_transaction)): (&mut Database<'_>, (bool, bool)),
    ) -> PgWireResult<Option<String>> {
        let names = made_by(statement);
        let nothing = (Probe::default(), is_alone);
        let Some(state) = database.state(&names, nothing).await? else { return Ok(None) };
        if let Err(cause) = self.take(&state) {
            return Ok(Some(self.refuse(cause, instead)));
        }
        let has_no_place = matches!(names, Names::Cursor(_, false)) && !is_in_transaction;
        let is_refused = has_no_place || is_refused(&state);
        match self.described(statement, &[]).await {
            // PostgreSQL reports the error itself, and no question is asked.
            Ok((described, _)) if is_refused => return Ok(Some(described)),
            Ok((described, _)) => {
                let probe = (Probe::of_text(&described)?, is_alone);
                if database.state(&Names::Nothing, probe).await?.is_none() {
                    return Ok(None);
                }
            }
            Err(cause) if is_refused => return Ok(Some(self.refuse(cause, instead))),
            Err(_) => {}
        }
        database.waits();
        let asked = self.asked(statement, instead).await;
        Ok(Some(asked.unwrap_or_else(|cause| self.refuse(cause, instead))))
    }

    /// A prepared question is described, and not asked yet.
    async fn prepare(
        &mut self,
        message: Parse,
        database: &mut Database<'_>,
    ) -> PgWireResult<Option<Instead>> {
        let Parse { name, query, mut type_oids, .. } = message;
        let key = name.clone().unwrap_or_default();
        if key.is_empty() {
            self.forget(Some(""));
        }
        if let Some(cause) = misspelt(&query) {
            let mut instead = Instead::default();
            Parse::new(name, self.refuse(cause, &mut instead), type_oids)
                .encode(&mut instead.messages)?;
            return Ok(Some(instead));
        }
        if !is_of_people(&query) {
            return Ok(None);
        }
        // An earlier failure in its series prevents it from being parsed.
        let nothing = (Probe::default(), false);
        let Some(state) = database.state(&Names::Nothing, nothing).await? else { return Ok(None) };
        database.waits();
        let mut instead = Instead::default();
        let described = match self.take(&state) {
            Ok(()) => self.described(&query, &type_oids).await,
            Err(cause) => Err(cause),
        };
        let described = match described {
            Ok((text, prepared)) => {
                // Its text is stored twice, plus its columns.
                let bytes = 4 * (query.len() + text.len());
                let opened = self.session.open(self.service, (Kind::Statement, &key), bytes);
                opened.map(|()| (text, prepared))
            }
            Err(cause) => Err(cause),
        };
        let text = match described {
            Ok((text, prepared)) => {
                type_oids =
                    prepared.types.iter().map(|it| it.as_ref().map_or(0, Type::oid)).collect();
                // Two questions may be described alike.
                self.number += 1;
                let text = format!("{text} /* question {} */", self.number);
                let all = self.prepared.entry(key).or_default();
                all.push(Prepared { text: text.clone(), ..prepared });
                all.drain(..all.len().saturating_sub(2));
                text
            }
            Err(cause) => self.refuse(cause, &mut instead),
        };
        Parse::new(name, text, type_oids).encode(&mut instead.messages)?;
        Ok(Some(instead))
    }

    /// Asks a question when its values are bound; the SQL that PostgreSQL runs over the answer gets them too.
    async fn bind(
        &mut self,
        mut message: Bind,
        database: &mut Database<'_>,
    ) -> PgWireResult<Option<Instead>> {
        let name = message.statement_name.clone().unwrap_or_default();
        if !self.prepared.contains_key(&name) {
            return Ok(None);
        }
        let portal = message.portal_name.clone().unwrap_or_default();
        // An earlier failure in its series prevents it from being executed.
        let made = self.prepared.get(&name).and_then(|it| it.last());
        let made = made.map_or(Names::Nothing, |it| made_by(&it.asking.text));
        let names = Names::Prepared(name.clone(), portal, Box::new(made));
        // PostgreSQL itself reports the values and formats that it rejects, and no question is asked.
        let probe = (Probe::of_bound(&mut message)?, false);
        let Some(state) = database.state(&names, probe).await? else { return Ok(None) };
        if is_refused(&state) {
            return Ok(None);
        }
        database.waits();
        let taken = self.take(&state);
        let all = self.prepared.get(&name).map(Vec::as_slice).unwrap_or_default();
        let there = state.get(STATEMENT).and_then(Option::as_ref);
        let own = if name.is_empty() {
            all.last()
        } else {
            all.iter().find(|it| Some(&it.text) == there)
        };
        let Some(own) = own else { return Ok(None) };
        let mut instead = Instead { unheard: 2, ..Instead::default() };
        // Values that no question uses go only to PostgreSQL.
        let named = own.asking.named();
        let formats = message.parameter_format_codes.clone();
        let mut wanted = Bind::new(None, None, formats, Vec::new(), Vec::new());
        let values = message.parameters.iter().enumerate();
        wanted.parameters =
            values.map(|(at, it)| it.clone().filter(|_| named.contains(&at))).collect();
        let values = Arc::new(StoredStatement::new(String::new(), (), own.given.clone()));
        let types: Vec<Type> =
            own.types.iter().map(|it| it.clone().unwrap_or(Type::TEXT)).collect();
        let values = Portal::try_new(&wanted, values).and_then(|it| Values::of(&it, &types));
        let oids = own.types.iter().map(|it| it.as_ref().map_or(0, Type::oid)).collect();
        let text = match (taken, values) {
            (Ok(()), Ok(values)) => {
                self.answered(&own.asking, &values, Some(&own.columns), &mut instead).await
            }
            (Err(cause), _) | (_, Err(cause)) => Err(cause),
        };
        let text = text.unwrap_or_else(|cause| self.refuse(cause, &mut instead));
        let answer = || Some(ANSWER.to_owned());
        Close::new(TARGET_TYPE_BYTE_STATEMENT, answer()).encode(&mut instead.messages)?;
        Parse::new(answer(), text, oids).encode(&mut instead.messages)?;
        message.statement_name = answer();
        message.encode(&mut instead.messages)?;
        Ok(Some(instead))
    }

    /// Forgets a prepared question, or all.
    fn forget(&mut self, name: Option<&str>) {
        for name in self.session.closed(Kind::Statement, name) {
            self.prepared.remove(&name);
        }
    }

    /// Adopts the session's current settings, which only PostgreSQL knows.
    fn take(&mut self, state: &[Option<String>]) -> PgWireResult<()> {
        let value = |at: usize| state.get(at).and_then(Option::as_deref).unwrap_or_default();
        for (at, name) in
            ["quorate.purpose", FRESH, WITHIN, INTERVALS, RANGES, WEIGHTED, "statement_timeout"]
                .iter()
                .enumerate()
        {
            let own = Some(value(at)).filter(|it| !it.is_empty());
            self.session.set(name, own)?;
        }
        let refused = |what: String| Err(wrong::error(wrong::FEATURE_NOT_SUPPORTED, what));
        if value(7) != "UTF8" {
            let what = "questions require client_encoding = 'UTF8' and array_nulls = on";
            return refused(what.to_owned());
        }
        self.taken = value(8).split(", ").map(str::to_owned).collect();
        Ok(())
    }

    /// Replaces a statement with a name that PostgreSQL does not know, to carry one of our errors.
    fn refuse(&mut self, cause: PgWireError, instead: &mut Instead) -> String {
        self.number += 1;
        let name = format!("{REFUSED}{}", self.number);
        let text = format!("SELECT \"{name}\"");
        instead.refused.push((name, ErrorInfo::from(cause)));
        text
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
    async fn described(&self, text: &str, oids: &[u32]) -> PgWireResult<(String, Prepared)> {
        let given: Vec<Option<Type>> = oids.iter().map(|it| Type::from_oid(*it)).collect();
        // A fractional parameter makes the expression around it fractional.
        let has_point = |at: usize| {
            let of = given.get(at).cloned().flatten();
            let of = of.filter(|it| [Type::FLOAT4, Type::FLOAT8, Type::NUMERIC].contains(it));
            of.map(|_| "double precision")
        };
        let described = async |sql: &str, asker: &Asker| {
            let own = typed(sql, &has_point).map_err(|cause| wrong::of_ours(&cause))?;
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
        let described = asking.with(&nothing);
        let text = String::new();
        Ok((described, Prepared { text, asking, given, types, columns: parts }))
    }

    /// A statement that reads the answers of the questions in `text`.
    async fn asked(&self, text: &str, beside: &mut Instead) -> PgWireResult<String> {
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
        beside: &mut Instead,
    ) -> PgWireResult<String> {
        if let Some(name) = self.taken.iter().find(|it| names_plainly(&asking.text, it)) {
            let what = format!(
                "{name} refers to another table here: drop it, write protected.{name}, or set search_path = protected, \
                 released"
            );
            return Err(wrong::error(wrong::FEATURE_NOT_SUPPORTED, what));
        }
        let written =
            |sql: &str| written_into(sql, &values.0).map_err(|cause| wrong::of_ours(&cause));
        let whole = written(asking.question())?;
        let own = self.session.asker();
        let questions = match &asking.around {
            Some(around) => around.questions.clone(),
            None => vec![Question { text: asking.question().to_owned(), has_edges: own.intervals }],
        };
        let asked = match self.service.asks(&own, vec![whole]).await {
            Ok(asked) if asked.computes && asking.around.is_none() => {
                return Err(wrong::error(wrong::FEATURE_NOT_SUPPORTED, APART));
            }
            Ok(asked) => asked,
            // PostgreSQL may be able to run the SQL around the answers, as long as each question is valid.
            Err(cause) if cause.kind() != error::Kind::Budget && asking.around.is_some() => {
                let all = questions.iter().map(|it| written(&it.text)).collect::<Result<_, _>>()?;
                let asked = self.service.asks(&own, all).await;
                asked.map_err(|cause| wrong::of_ours(&cause))?
            }
            Err(cause) => return Err(wrong::of_ours(&cause)),
        };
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
        beside: &mut Instead,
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
        let told = told.map_err(|cause| {
            // Only a rule of SQL may judge the client's own text otherwise than our rewrite of it.
            beside.has_failed |= !cause.code().as_str().starts_with('Q');
            wrong::of_ours(&cause)
        })?;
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

/// Whether PostgreSQL refuses what a message creates, whatever the answer to its question is.
fn is_refused(state: &[Option<String>]) -> bool {
    state.get(STATEMENT + 1).is_some_and(|it| it.as_deref() == Some("t"))
}

/// Whether a statement takes rows from its client.
fn takes_rows(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let words: Vec<&str> = lower.split_whitespace().collect();
    words.first() == Some(&"copy") && words.windows(2).any(|it| *it == ["from", "stdin"])
}

/// The object that a statement creates, which may already exist or may not be allowed now.
fn made_by(text: &str) -> Names {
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
