//! The response to each command, and the simple protocol; the extended one is in [`super::extended`].
//!
//! Parameters are written into the statement before it is planned: a bound value is a literal like any other, and gives
//! the same question.

use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch};
use arrow::compute::{CastOptions, cast_with_options};
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use arrow::error::ArrowError;
use arrow_pg::datatypes::{arrow_schema_to_pg_fields, encode_recordbatch};
use async_trait::async_trait;
use futures::{Sink, SinkExt, stream};
use pgwire::api::portal::Format;
use pgwire::api::query::SimpleQueryHandler;
use pgwire::api::results::{FieldFormat, FieldInfo, QueryResponse, Response, Tag};
use pgwire::api::store::PortalStore;
use pgwire::api::{ClientInfo, ClientPortalStore};
use pgwire::error::{PgWireError, PgWireResult};
use pgwire::messages::PgWireBackendMessage;
use pgwire::messages::data::DataRow;
use pgwire::messages::response::TransactionStatus;
use pgwire::messages::simplequery::Query;
use pgwire::types::format::FormatOptions;
use query::{heading, split, times_as_text};

use super::parameters::Values;
use super::session::{Kind, Session};
use super::statement::{Command, command};
use super::{copy, wrong};
use crate::catalog::signed as signed_type;
use crate::literal::written_into;
use crate::service::Service;
use crate::service::rows::Rows;

/// Reads the statements of the extended protocol.
pub struct Reader {
    /// The service that describes them.
    pub service: &'static Service,
}

impl Reader {
    /// A reader that gets its columns from the service.
    pub const fn new(service: &'static Service) -> Self {
        Self { service }
    }
}

/// Answers the queries of every connection.
pub struct Handler {
    /// The service that answers.
    pub service: &'static Service,
    /// What reads the statements of the extended protocol.
    pub parser: Arc<Reader>,
}

impl Handler {
    /// A handler of the service.
    pub fn new(service: &'static Service) -> Self {
        Self { service, parser: Arc::new(Reader::new(service)) }
    }

    /// Executes one command and returns the response.
    pub async fn respond<C>(
        &self,
        client: &mut C,
        session: &Session,
        command: &Command,
        (format, values, described): (&Format, &Values, Option<&SchemaRef>),
    ) -> PgWireResult<Response>
    where
        C: ClientInfo + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let done = |tag: &str| Ok(Response::Execution(Tag::new(tag)));
        let has_failed = client.transaction_status() == TransactionStatus::Error;
        if has_failed && !matches!(command, Command::End { .. } | Command::RollbackTo) {
            let what =
                "current transaction is aborted, commands ignored until end of transaction block";
            return Err(wrong::error("25P02", what));
        }
        match command {
            Command::Read(sql) => {
                let found = self.read(client, session, sql, values).await?;
                rows(client, (found, described), format).map(Response::Query)
            }
            Command::Copy { sql, layout } => {
                let found = self.read(client, session, sql, values).await?;
                let format = match layout.kind {
                    copy::Kind::Binary => Format::UnifiedBinary,
                    copy::Kind::Text | copy::Kind::Csv => Format::UnifiedText,
                };
                let schema = signed_columns(&found.schema);
                let fields = Arc::new(fields(client, &schema, &format)?);
                let is_empty = found.is_empty();
                let rows = (signed(found, (schema, Arc::clone(&fields))), is_empty);
                copy::response(fields, rows, layout).map(Response::CopyOut)
            }
            Command::Declare { name, is_binary, sql } => {
                let found = self.read(client, session, sql, values).await?;
                session.declare(name, found, *is_binary)?;
                done("DECLARE CURSOR")
            }
            Command::Fetch { name, rows: wanted } => {
                let (found, is_binary) = session.fetch(name, *wanted)?;
                let format = if is_binary { &Format::UnifiedBinary } else { format };
                let mut response = rows(client, (found, None), format)?;
                response.set_command_tag("FETCH");
                Ok(Response::Query(response))
            }
            Command::CloseCursor(name) => {
                if session.close(name.as_deref()) {
                    return done("CLOSE CURSOR");
                }
                let name = name.as_deref().unwrap_or_default();
                Err(wrong::error(
                    wrong::INVALID_CURSOR_NAME,
                    format!("cursor \"{name}\" does not exist"),
                ))
            }
            Command::Set { name, value } => {
                session.set(name, value.as_deref())?;
                done(if value.is_some() { "SET" } else { "RESET" })
            }
            Command::Show(name) => {
                let told = shown(session, name)?;
                let fields = Arc::new(fields(client, &told.schema(), format)?);
                let row = encode_recordbatch(Arc::clone(&fields), told);
                let mut response = QueryResponse::new(fields, stream::iter(row));
                response.set_command_tag("SHOW");
                Ok(Response::Query(response))
            }
            Command::SetLocal { name, value } => {
                session.set_local(name, value.as_deref())?;
                done("SET")
            }
            Command::ResetAll => {
                session.reset();
                done("RESET")
            }
            Command::Begin => {
                session.begin_transaction();
                Ok(Response::TransactionStart(Tag::new("BEGIN")))
            }
            Command::RollbackTo => done("ROLLBACK"),
            Command::End { commit } => {
                let is_kept = *commit && !has_failed;
                session.close(None);
                session.end_transaction(is_kept);
                Ok(Response::TransactionEnd(Tag::new(if is_kept { "COMMIT" } else { "ROLLBACK" })))
            }
            Command::Nothing(tag) => done(tag),
            Command::Deallocate(_) => done("DEALLOCATE"),
            Command::Discard => {
                session.forget();
                done("DISCARD ALL")
            }
        }
    }

    /// The rows that a statement reads, within the time that the client gives it.
    async fn read<C>(
        &self,
        client: &mut C,
        session: &Session,
        sql: &str,
        values: &Values,
    ) -> PgWireResult<Rows>
    where
        C: ClientInfo + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let sql = written_into(sql, &values.0).map_err(|cause| wrong::of_ours(&cause))?;
        let reading = async {
            let asker = session.asker();
            let told = self.service.read(&asker, session, sql).await;
            told.inspect(|_| self.service.count_use(&asker.user, access::UseKind::Statement))
                .map_err(|cause| wrong::of_ours(&cause))
        };
        let told = match session.statement_timeout() {
            None => reading.await?,
            Some(limit) => tokio::time::timeout(limit, reading).await.map_err(|_| {
                let what = "canceling statement due to statement timeout";
                wrong::error(wrong::QUERY_CANCELED, what)
            })??,
        };
        for notice in told.notices {
            let notice = wrong::info("NOTICE", "00000", notice);
            client.feed(PgWireBackendMessage::NoticeResponse(notice.into())).await?;
        }
        Ok(told.rows)
    }
}

/// Converts rows to signed numbers, since PostgreSQL has no others, and formats times as it does if they are sent as
/// text.
fn signed(
    rows: Rows,
    (schema, fields): (SchemaRef, Arc<Vec<FieldInfo>>),
) -> impl Iterator<Item = PgWireResult<RecordBatch>> + Send + 'static {
    rows.map(move |batch| {
        let batch = batch.map_err(|cause| wrong::of_ours(&cause))?;
        if batch.schema_ref().fields() == schema.fields() {
            return with_times(batch, &fields);
        }
        let columns = batch.columns().iter().zip(schema.fields());
        let columns = columns.map(|(it, field)| cast_with_options(it, field.data_type(), &STRICT));
        let columns = columns.collect::<Result<_, ArrowError>>();
        let batch = columns.and_then(|it| RecordBatch::try_new(Arc::clone(&schema), it));
        with_times(batch.map_err(|cause| wrong::error("22003", cause.to_string()))?, &fields)
    })
}

/// Rows whose times are text where a client reads text.
fn with_times(batch: RecordBatch, fields: &[FieldInfo]) -> PgWireResult<RecordBatch> {
    let is_text = |it: &(&Arc<Field>, &FieldInfo)| {
        matches!(it.0.data_type(), DataType::Timestamp(..)) && it.1.format() == FieldFormat::Text
    };
    let schema = batch.schema();
    if !schema.fields().iter().zip(fields).any(|it| is_text(&it)) {
        return Ok(batch);
    }
    let wrong = |cause: String| wrong::error("XX000", cause);
    let columns = batch.columns().iter().zip(schema.fields().iter().zip(fields));
    let columns = columns.map(|(column, field)| {
        if !is_text(&field) {
            return Ok((Arc::clone(field.0), Arc::clone(column)));
        }
        let text =
            times_as_text(column).map_err(|it| wrong::error("22008", it.strip_backtrace()))?;
        let field = field.0.as_ref().clone().with_data_type(DataType::Utf8);
        let text: ArrayRef = Arc::new(text);
        Ok((Arc::new(field), text))
    });
    let (fields, columns): (Vec<_>, Vec<_>) =
        columns.collect::<PgWireResult<Vec<_>>>()?.into_iter().unzip();
    let schema = Arc::new(Schema::new(fields));
    RecordBatch::try_new(schema, columns).map_err(|it| wrong(it.to_string()))
}

const STRICT: CastOptions<'static> =
    CastOptions { safe: false, format_options: arrow::util::display::FormatOptions::new() };

/// Columns with PostgreSQL's types.
pub fn signed_columns(schema: &SchemaRef) -> SchemaRef {
    let own =
        |it: &Field| it.clone().with_name(heading(it)).with_data_type(signed_type(it.data_type()));
    Arc::new(Schema::new(schema.fields().iter().map(|it| own(it)).collect::<Vec<_>>()))
}

/// The session of a connection.
pub fn session<C: ClientInfo + ?Sized>(
    service: &'static Service,
    client: &C,
) -> PgWireResult<Arc<Session>> {
    if let Some(session) = client.session_extensions().get::<Session>() {
        return Ok(session);
    }
    let session = Session::of(service, client)?;
    client.session_extensions().insert(session);
    client
        .session_extensions()
        .get::<Session>()
        .ok_or_else(|| wrong::fatal("XX000", "the session is gone"))
}

/// The fields of columns, as a client reads them.
pub fn fields<C: ClientInfo + ?Sized>(
    client: &C,
    schema: &Schema,
    format: &Format,
) -> PgWireResult<Vec<FieldInfo>> {
    let options = Arc::new(FormatOptions::from_client_metadata(client.metadata()));
    arrow_schema_to_pg_fields(schema, format, Some(options))
}

type Encoded = Box<dyn Iterator<Item = PgWireResult<DataRow>> + Send>;

/// Rows, each encoded when the client reads it.
fn rows<C: ClientInfo + ?Sized>(
    client: &C,
    (found, described): (Rows, Option<&SchemaRef>),
    format: &Format,
) -> PgWireResult<QueryResponse> {
    // Use the described types, if there are any: a client decodes values by the announced type.
    let own = signed_columns(&found.schema);
    let described = described.filter(|it| it.fields().len() == own.fields().len());
    let schema = described.cloned().unwrap_or(own);
    let fields = Arc::new(fields(client, &schema, format)?);
    let own = Arc::clone(&fields);
    let rows = signed(found, (schema, Arc::clone(&fields))).flat_map(move |part| -> Encoded {
        match part {
            Ok(part) => encode_recordbatch(Arc::clone(&own), part),
            Err(cause) => Box::new(std::iter::once(Err(cause))),
        }
    });
    Ok(QueryResponse::new(fields, stream::iter(rows)))
}

/// Forgets prepared statements: one, or all.
pub fn deallocate<C>(client: &C, session: &Session, command: &Command)
where
    C: ClientPortalStore + ?Sized,
    C::PortalStore: PortalStore,
{
    let name = match command {
        Command::Deallocate(name) => name.as_deref(),
        Command::Discard => None,
        _ => return,
    };
    for name in session.closed(Kind::Statement, name) {
        client.portal_store().rm_statement(&name);
    }
}

/// The answer of SHOW.
fn shown(session: &Session, name: &str) -> PgWireResult<RecordBatch> {
    let value = session.setting(name)?;
    let column = Arc::new(arrow::array::StringArray::from(vec![value]));
    let batch = RecordBatch::try_new(show_columns(name), vec![column]);
    batch.map_err(|cause| PgWireError::ApiError(Box::new(cause)))
}

/// The column of SHOW.
pub fn show_columns(name: &str) -> SchemaRef {
    let name = match name {
        "transaction isolation level" => "transaction_isolation",
        "time zone" => "TimeZone",
        name => name,
    };
    Arc::new(Schema::new(vec![Field::new(name, DataType::Utf8, false)]))
}

/// Resumes a failed transaction if a command requests it; the protocol library has no such transition.
pub fn go_on<C: ClientInfo + ?Sized>(client: &mut C, command: &Command) {
    if *command == Command::RollbackTo && client.transaction_status() == TransactionStatus::Error {
        client.set_transaction_status(TransactionStatus::Transaction);
    }
}

#[async_trait]
impl SimpleQueryHandler for Handler {
    async fn on_query<C>(&self, client: &mut C, query: Query) -> PgWireResult<()>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        if client.transaction_status() == TransactionStatus::Error
            && let Ok(command) = command(query.query.trim().trim_end_matches(';'))
        {
            go_on(client, &command);
        }
        self._on_query(client, query).await
    }

    async fn do_query<C>(&self, client: &mut C, query: &str) -> PgWireResult<Vec<Response>>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let session = session(self.service, client)?;
        let text = self.service.text(&session.asker()).await;
        let texts = split::statements(query).map_err(|cause| wrong::of_ours(&cause))?;
        drop(text);
        if texts.is_empty() {
            return Ok(vec![Response::EmptyQuery]);
        }
        let mut responses = Vec::new();
        for text in texts {
            let reading = self.service.text(&session.asker()).await;
            let read = command(&text).map_err(|cause| wrong::of_statement(&cause));
            drop(reading);
            let done = match read {
                Ok(command) => {
                    deallocate(client, &session, &command);
                    let how = (&Format::UnifiedText, &Values::none(), None);
                    self.respond(client, &session, &command, how).await
                }
                Err(cause) => Err(cause),
            };
            match done {
                Ok(response) => responses.push(response),
                // Earlier results are sent; later statements are not executed.
                Err(cause) if responses.is_empty() => return Err(cause),
                Err(cause) => {
                    responses.push(Response::Error(Box::new(cause.into())));
                    break;
                }
            }
        }
        Ok(responses)
    }
}
