//! This server as a client of a user's PostgreSQL. A statement from Flight SQL or HTTP is answered there, in its own
//! session, by the same path as one from the PostgreSQL protocol, so it has the same answer. docs/design/sql.md.
//!
//! (1) The statement is parsed first: one that returns no rows is refused before any question is asked. (2) Rows arrive
//! as text and are converted to Arrow types. Source: PostgreSQL 16, 55.2.3.

use std::io;
use std::sync::Arc;

use arrow::array::{
    ArrayRef, AsArray, ListBuilder, RecordBatch, RecordBatchOptions, StringBuilder,
};
use arrow::datatypes::{DataType, Field, FieldRef, Schema, SchemaRef, TimeUnit};
use arrow::error::ArrowError;
use bytes::{Bytes, BytesMut};
use error::{Code, Error, Result};
use pgwire::api::{ConnectionManager, Type};
use pgwire::error::{ErrorInfo, PgWireError};
use pgwire::messages::startup::SecretKey;
use pgwire::tokio::server::MaybeTls;
use postgres_protocol::IsNull;
use postgres_protocol::message::backend::{DataRowBody, Message, RowDescriptionBody};
use postgres_protocol::message::frontend;
use query::{Database, elements, headed, split};
use tokio::io::AsyncWriteExt;
use tokio::net::UnixStream;
use tokio::sync::watch;
use tokio_postgres::fallible_iterator::FallibleIterator;
use tokio_postgres::types::Kind;

use super::connection::{CROWDED, found};
use super::messages::{Messages, said};
use super::questions::Questions;
use super::relay::{Relay, opening};
use super::session;
use super::wrong::{INSUFFICIENT_RESOURCES, QUERY_CANCELED};
use crate::catalog::{FRESH, INTERVALS, RANGES, WEIGHTED, WITHIN};
use crate::numeric::{exactly, marked};
use crate::postmasters::role;
use crate::route::is_of_people;
use crate::service::rows::Answer;
use crate::service::{Asker, Service, Told};

/// The number of rows in one batch.
const PART: usize = 8_192;

/// Why a statement is not answered.
#[derive(Debug)]
pub enum Wrong {
    /// An error of ours.
    Ours(Error),
    /// An error that the session reported.
    Said(Box<ErrorInfo>),
}

impl From<Error> for Wrong {
    fn from(cause: Error) -> Self {
        Self::Ours(cause)
    }
}

impl From<PgWireError> for Wrong {
    fn from(cause: PgWireError) -> Self {
        Self::Said(Box::new(ErrorInfo::from(cause)))
    }
}

impl From<io::Error> for Wrong {
    fn from(cause: io::Error) -> Self {
        Self::Ours(Error::fault(Code::F18, format!("a session has ended: {cause}")))
    }
}

impl From<ArrowError> for Wrong {
    fn from(cause: ArrowError) -> Self {
        let what = format!("invalid value for its column type in the answer: {cause}");
        Self::Ours(Error::policy(Code::Q01, what).remedy("cast it to text: value::text"))
    }
}

/// The columns of a statement, and the types of its parameters; nothing is charged.
///
/// # Errors
/// As the statement would be refused.
pub async fn described(
    service: &'static Service,
    asker: &Asker,
    sql: &str,
) -> Result<(SchemaRef, Vec<Option<DataType>>), Wrong> {
    let session =
        if is_answered_there(asker, sql) { Session::begin(service, asker).await? } else { None };
    let Some(mut session) = session else {
        return Ok(service.described(asker, asker, sql.to_owned()).await?);
    };
    let (columns, parameters) = session.prepare(sql).await?;
    Ok((columns, parameters.into_iter().map(|it| Some(kind(it))).collect()))
}

/// The rows of a statement, from the caller's PostgreSQL if one is available.
///
/// # Errors
/// The refusal or failure of the statement.
pub async fn read(service: &'static Service, asker: &Asker, sql: String) -> Result<Answer, Wrong> {
    // The relay counts what PostgreSQL answers.
    let count = |_: &Answer| service.count_use(&asker.user, access::UseKind::Statement);
    if service.postmasters.is_none() || !is_answered_there(asker, &sql) {
        return Ok(service.read(asker, asker, sql).await.inspect(count)?);
    }
    let reader = service.reader(asker);
    let Some(mut session) = Session::begin(service, asker).await? else {
        let mut answer = service.read(asker, asker, sql).await.inspect(count)?;
        answer.notices.push(CROWDED.to_owned());
        return Ok(answer);
    };
    let (schema, parameters) = session.prepare(&sql).await?;
    if !parameters.is_empty() {
        let wrong = Error::input(Code::I68, "a parameter has no value");
        return Err(wrong.remedy("bind a value to each parameter").into());
    }
    let told = session.rows(schema, service, asker.user.name.as_str()).await?;
    Ok(Answer::new(told, reader))
}

/// Whether a text is one statement that a PostgreSQL answers. The planner reports other texts, and questions on a
/// database without people, with its own message.
fn is_answered_there(asker: &Asker, sql: &str) -> bool {
    let is_one = split::statements(sql).is_ok_and(|it| it.len() == 1);
    is_one && (asker.database == Database::Protected || !is_of_people(sql))
}

/// An open session, which ends when this value is dropped.
struct Session {
    messages: Messages<UnixStream>,
    /// The notices that came with the answer.
    notices: Vec<String>,
    /// Why a statement was cancelled, if it exceeded a limit.
    spent: Option<ErrorInfo>,
    /// The error of the current series of messages.
    failed: Option<Wrong>,
}

impl Session {
    /// Opens a session as the caller; `None` if no PostgreSQL is available.
    async fn begin(service: &'static Service, asker: &Asker) -> Result<Option<Self>, Wrong> {
        let Some(postmasters) = &service.postmasters else { return Ok(None) };
        let turn = service.limits.session(asker.user.name.as_str()).await;
        let asker = service.still(asker)?;
        let Some(kept) = found(service, postmasters, &asker).await? else { return Ok(None) };
        let ended = || Error::fault(Code::F18, "the PostgreSQL instance of this user has ended");
        let socket = kept.get().ok_or_else(ended)?.socket();
        let (user, within) = (role(asker.user.name.as_str()), asker.within);
        let within = within.map(|it| it.to_string()).unwrap_or_default();
        let is_on = |it: bool| if it { "on" } else { "off" };
        // The parser here relies on these output formats, whatever is set for the user.
        let given = [
            ("user", user.as_str()),
            ("database", asker.database.name()),
            ("client_encoding", "UTF8"),
            ("datestyle", "ISO"),
            ("timezone", "UTC"),
            ("extra_float_digits", "1"),
            ("quorate.purpose", asker.purpose.as_str()),
            (FRESH, is_on(asker.fresh)),
            (INTERVALS, is_on(asker.intervals)),
            (RANGES, is_on(asker.ranges)),
            (WEIGHTED, is_on(asker.weighted)),
            (WITHIN, within.as_str()),
        ];
        let begun = opening::begin(&socket, given.into_iter()).await?;
        let questions = match asker.database {
            Database::Protected => Some(Questions::new(service, session::Session::new(&asker)?)),
            Database::Released => None,
        };
        let (own, other) = UnixStream::pair()?;
        tokio::spawn(async move {
            // The session ends when its client leaves: nobody else cancels its statements, and it is over before the
            // server stops.
            let (cancels, _registered) =
                Arc::new(ConnectionManager::new()).register(0, SecretKey::default());
            let (_stop, stopping) = watch::channel(false);
            let (who, at) = ((service, asker, questions), (Arc::clone(&kept), begun));
            let client = (MaybeTls::Unix(other), BytesMut::new());
            Relay::run(who, at, client, &cancels, (stopping, std::future::pending())).await;
            if let Some(postmaster) = kept.get() {
                postmaster.touch();
            }
            drop(turn);
        });
        let messages = Messages::new(own, BytesMut::new());
        Ok(Some(Self { messages, notices: Vec::new(), spent: None, failed: None }))
    }

    /// The next message of a series; none at its end.
    async fn next(&mut self) -> Result<Option<Message>, Wrong> {
        loop {
            let Some(message) = self.messages.whole().await? else {
                let ended = io::Error::from(io::ErrorKind::UnexpectedEof);
                return Err(self.failed.take().unwrap_or_else(|| ended.into()));
            };
            match Message::parse(&mut BytesMut::from(&message[..]))? {
                Some(Message::ReadyForQuery(_)) => return self.failed.take().map_or(Ok(None), Err),
                Some(Message::ErrorResponse(_)) => self.fails(&message),
                Some(Message::NoticeResponse(_)) => {
                    let notice = said(&message);
                    if notice.code == INSUFFICIENT_RESOURCES {
                        self.spent = Some(notice);
                    } else {
                        self.notices.push(notice.message);
                    }
                }
                message => return Ok(message),
            }
        }
    }

    fn fails(&mut self, message: &Bytes) {
        let cause = said(message);
        let spent = self.spent.take().filter(|_| cause.code == QUERY_CANCELED);
        self.failed = Some(Wrong::Said(Box::new(spent.unwrap_or(cause))));
    }

    /// Prepares a statement without executing it; returns its columns and parameter types.
    async fn prepare(&mut self, sql: &str) -> Result<(SchemaRef, Vec<u32>), Wrong> {
        let mut text = BytesMut::new();
        frontend::parse("", sql, [], &mut text)?;
        frontend::describe(b'S', "", &mut text)?;
        frontend::sync(&mut text);
        self.messages.from.write_all(&text).await?;
        let (mut columns, mut parameters) = (None, Vec::new());
        while let Some(message) = self.next().await? {
            match message {
                Message::ParameterDescription(it) => parameters = it.parameters().collect()?,
                Message::RowDescription(it) => columns = Some(schema(&it)?),
                _ => {}
            }
        }
        let columns = columns.ok_or_else(|| {
            Error::policy(
                Code::Q01,
                "this statement returns no rows, and its effects would not be kept",
            )
            .allowed("SELECT, WITH, VALUES, TABLE, SHOW, EXPLAIN")
            .remedy("to create your own tables, connect with the PostgreSQL protocol")
        })?;
        Ok((columns, parameters))
    }

    /// The rows of the statement that was prepared last.
    async fn rows(
        &mut self,
        schema: SchemaRef,
        service: &'static Service,
        user: &str,
    ) -> Result<Told, Wrong> {
        let mut text = BytesMut::new();
        let none = |(), _: &mut BytesMut| Ok(IsNull::Yes);
        let bound = frontend::bind("", "", [], [], none, [], &mut text);
        bound.map_err(|_| io::Error::from(io::ErrorKind::InvalidInput))?;
        frontend::execute("", 0, &mut text)?;
        frontend::sync(&mut text);
        self.messages.from.write_all(&text).await?;
        let (mut rows, mut held) = service.limits.hold(user, Vec::new())?;
        let mut part = Part::new(&schema);
        loop {
            let message = self.next().await?;
            if let Some(Message::DataRow(row)) = &message {
                part.push(row)?;
            }
            if part.count == PART || message.is_none() && part.count > 0 {
                let batch = std::mem::replace(&mut part, Part::new(&schema)).batch(&schema)?;
                let (more, memory) = service.limits.hold(user, vec![batch])?;
                rows.extend(more);
                held.join(memory);
            }
            if message.is_none() {
                let notices = std::mem::take(&mut self.notices);
                return Ok(Told { schema, rows, notices, charged: false, held });
            }
        }
    }
}

/// Rows as texts, column by column.
struct Part {
    columns: Vec<StringBuilder>,
    count: usize,
}

impl Part {
    fn new(schema: &SchemaRef) -> Self {
        Self { columns: schema.fields().iter().map(|_| StringBuilder::new()).collect(), count: 0 }
    }

    fn push(&mut self, row: &DataRowBody) -> io::Result<()> {
        let mut places = row.ranges();
        for column in &mut self.columns {
            let value = places.next()?.flatten().and_then(|it| row.buffer().get(it));
            let value = value.map(std::str::from_utf8).transpose().map_err(io::Error::other)?;
            column.append_option(value);
        }
        self.count += 1;
        Ok(())
    }

    fn batch(self, schema: &SchemaRef) -> Result<RecordBatch, ArrowError> {
        let columns = self.columns.into_iter().zip(schema.fields());
        let columns = columns.map(|(mut it, field)| {
            let texts: ArrayRef = Arc::new(it.finish());
            typed(&texts, field.data_type())
        });
        let count = RecordBatchOptions::new().with_row_count(Some(self.count));
        let columns = columns.collect::<Result<_, _>>()?;
        RecordBatch::try_new_with_options(SchemaRef::clone(schema), columns, &count)
    }
}

/// Texts as values of a type.
fn typed(texts: &ArrayRef, of: &DataType) -> Result<ArrayRef, ArrowError> {
    if !matches!(of, DataType::List(_)) {
        return exactly(texts, of);
    }
    let mut lists = ListBuilder::new(StringBuilder::new());
    for text in texts.as_string::<i32>() {
        let all = text.map(|it| {
            elements(it).ok_or_else(|| {
                ArrowError::CastError(format!("an array of several dimensions: {it:.100}"))
            })
        });
        lists.append_option(all.transpose()?);
    }
    let lists: ArrayRef = Arc::new(lists.finish());
    exactly(&lists, of)
}

/// The described columns, each with a distinct name.
fn schema(described: &RowDescriptionBody) -> io::Result<SchemaRef> {
    let columns: Vec<(Field, u32)> = described
        .fields()
        .map(|it| Ok((Field::new(it.name(), kind(it.type_oid()), true), it.type_oid())))
        .collect()?;
    let (fields, kinds): (Vec<Field>, Vec<u32>) = columns.into_iter().unzip();
    let named = headed(&Schema::new(fields), &None);
    let column = |(field, of): (&FieldRef, u32)| {
        let plain = Field::new(field.name(), field.data_type().clone(), true);
        if of == Type::NUMERIC.oid() { marked(plain.with_data_type(DataType::Utf8)) } else { plain }
    };
    Ok(Arc::new(Schema::new(named.fields().iter().zip(kinds).map(column).collect::<Vec<_>>())))
}

/// The Arrow type for a PostgreSQL type; text if there is none.
fn kind(of: u32) -> DataType {
    let Some(of) = Type::from_oid(of) else { return DataType::Utf8 };
    match of {
        Type::BOOL => DataType::Boolean,
        Type::INT2 => DataType::Int16,
        Type::INT4 => DataType::Int32,
        Type::INT8 | Type::OID => DataType::Int64,
        Type::FLOAT4 => DataType::Float32,
        Type::FLOAT8 | Type::NUMERIC => DataType::Float64,
        Type::DATE => DataType::Date32,
        Type::TIMESTAMP => DataType::Timestamp(TimeUnit::Microsecond, None),
        Type::TIMESTAMPTZ => DataType::Timestamp(TimeUnit::Microsecond, Some("+00:00".into())),
        // Their text is not that of an array.
        Type::OID_VECTOR | Type::INT2_VECTOR => DataType::Utf8,
        of => match of.kind() {
            Kind::Array(element) => DataType::new_list(kind(element.oid()), true),
            _ => DataType::Utf8,
        },
    }
}

#[cfg(test)]
mod tests {
    use arrow::array::StringArray;
    use arrow::util::display::array_value_to_string;

    use super::*;

    #[test]
    fn texts_of_postgresql_become_values() {
        for (of, text, value) in [
            (Type::BOOL, "t", "true"),
            (Type::INT8, "-5", "-5"),
            (Type::FLOAT8, "Infinity", "inf"),
            (Type::DATE, "2026-10-05", "2026-10-05"),
            (Type::TIMESTAMP, "2026-10-05 09:08:07.25", "2026-10-05T09:08:07.250"),
            (Type::TIMESTAMPTZ, "2026-10-05 09:08:07+00", "2026-10-05T09:08:07Z"),
            (Type::TEXT_ARRAY, "{a,\"b,c\",NULL}", "[a, b,c, ]"),
            (Type::INT8_ARRAY, "{1,2}", "[1, 2]"),
            (Type::OID_VECTOR, "23 25", "23 25"),
            (Type::INTERVAL, "1 day 02:00:00", "1 day 02:00:00"),
        ] {
            let texts: ArrayRef = Arc::new(StringArray::from(vec![text]));
            let values = typed(&texts, &kind(of.oid())).unwrap();
            assert_eq!(array_value_to_string(&values, 0).unwrap(), value, "{of}");
        }
        for (of, text) in [(Type::DATE, "infinity"), (Type::INT8_ARRAY, "{{1},{2}}")] {
            let texts: ArrayRef = Arc::new(StringArray::from(vec![text]));
            assert!(typed(&texts, &kind(of.oid())).is_err());
        }
    }
}
