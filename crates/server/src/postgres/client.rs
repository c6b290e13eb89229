//! This server as a client of a user's PostgreSQL. A statement from Flight SQL or HTTP is answered there, in a clean
//! session, by the same path as one from the PostgreSQL protocol, so it has the same answer. docs/design/sql.md.
//!
//! (1) The statement is parsed first: one that returns no rows is refused before any question is asked. (2) Rows arrive
//! as text and are converted to Arrow types. Source: PostgreSQL 16, 55.2.3.

mod session;

use std::io;
use std::sync::Arc;

use arrow::array::{
    ArrayRef, AsArray, ListBuilder, RecordBatch, RecordBatchOptions, StringBuilder,
};
use arrow::datatypes::{DataType, Field, FieldRef, Schema, SchemaRef, TimeUnit};
use arrow::error::ArrowError;
use error::{Code, Error, Result};
use pgwire::api::Type;
use pgwire::error::{ErrorInfo, PgWireError};
use postgres_protocol::message::backend::{DataRowBody, RowDescriptionBody};
use query::{Database, elements, headed, split};
use tokio_postgres::fallible_iterator::FallibleIterator;
use tokio_postgres::types::Kind;

use self::session::Prepared;
use super::connection::CROWDED;
use crate::numeric::{exactly, marked};
use crate::route::is_of_people;
use crate::service::rows::Answer;
use crate::service::{Asker, Call, Service};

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
    call: &Call,
    sql: &str,
) -> Result<(SchemaRef, Vec<Option<DataType>>), Wrong> {
    let asker = &call.asker;
    if is_answered_there(asker, sql) {
        let _turn = service.limits.session(asker.user.name.as_str()).await;
        if let Some(Prepared { session, columns, parameters }) =
            Prepared::of(service, call, sql).await?
        {
            session.leave(service);
            return Ok((columns, parameters.into_iter().map(|it| Some(kind(it))).collect()));
        }
    }
    Ok(service.described(asker, call, sql.to_owned()).await?)
}

/// The rows of a statement, from the caller's PostgreSQL if one is available.
///
/// # Errors
/// The refusal or failure of the statement.
pub async fn read(service: &'static Service, call: &Call, sql: String) -> Result<Answer, Wrong> {
    let asker = &call.asker;
    // The relay counts what PostgreSQL answers.
    let count = |_: &Answer| service.count_use(&asker.user, access::UseKind::Statement);
    if service.postmasters.is_none() || !is_answered_there(asker, &sql) {
        return Ok(service.read(asker, call, sql).await.inspect(count)?);
    }
    let reader = service.reader(asker);
    let turn = service.limits.session(asker.user.name.as_str()).await;
    let Some(prepared) = Prepared::of(service, call, &sql).await? else {
        drop(turn);
        let mut answer = service.read(asker, call, sql).await.inspect(count)?;
        answer.notices.push(CROWDED.to_owned());
        return Ok(answer);
    };
    if !prepared.parameters.is_empty() {
        let wrong = Error::input(Code::I68, "a parameter has no value");
        return Err(wrong.remedy("bind a value to each parameter").into());
    }
    let told = prepared.rows(service, asker.user.name.as_str()).await?;
    Ok(Answer::new(told, reader))
}

/// Whether a text is one statement that a PostgreSQL answers. The planner reports other texts, and questions on a
/// database without people, with its own message.
fn is_answered_there(asker: &Asker, sql: &str) -> bool {
    let is_one = split::statements(sql).is_ok_and(|it| it.len() == 1);
    is_one && (asker.database == Database::Protected || !is_of_people(sql))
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
