//! Arrow Flight SQL: statements, prepared statements and metadata calls.
//!
//! Only logins are kept between calls: a handle is the statement itself, with its bound values. The database, the
//! purpose and the options are call headers (`database`, `purpose`, `fresh`, `intervals`, `ranges`, `weighted`, `period`,
//! `within`). Source: interfaces §9; Arrow Flight SQL.

mod admission;
mod framing;
mod info;
mod login;
mod plain;
mod values;

use std::io;
use std::pin::Pin;
use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use arrow_flight::encode::FlightDataEncoderBuilder;
use arrow_flight::error::FlightError;
use arrow_flight::flight_service_server::{FlightService, FlightServiceServer};
use arrow_flight::sql::server::{FlightSqlService, PeekableFlightDataStream};
use arrow_flight::sql::{
    ActionClosePreparedStatementRequest, ActionCreatePreparedStatementRequest,
    ActionCreatePreparedStatementResult, Any, CommandGetCatalogs, CommandGetCrossReference,
    CommandGetDbSchemas, CommandGetExportedKeys, CommandGetImportedKeys, CommandGetPrimaryKeys,
    CommandGetSqlInfo, CommandGetTableTypes, CommandGetTables, CommandGetXdbcTypeInfo,
    CommandPreparedStatementQuery, CommandStatementQuery, CommandStatementUpdate,
    DoPutPreparedStatementResult, ProstMessageExt, SqlInfo, TicketStatementQuery,
};
use arrow_flight::{
    Action, FlightDescriptor, FlightEndpoint, FlightInfo, HandshakeRequest, HandshakeResponse,
    IpcMessage, SchemaAsIpc, Ticket,
};
use axum::middleware::from_fn_with_state;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use error::Error;
use futures::{Stream, TryStreamExt, stream};
use prost::Message;
use prost::bytes::Bytes;
use query::Database;
use tonic::service::Routes;
use tonic::{Request, Response, Status, Streaming};

use self::login::{Logins, nobody};
use self::plain::Plain;
use self::values::Values;
use crate::catalog::flag;
use crate::guarded::taken;
use crate::limits::places::Visitor;
use crate::listen::Port;
use crate::literal::{numbered, written_into};
use crate::numeric::{rows_with_doubles, with_doubles};
use crate::postgres::client::{self, Wrong};
use crate::postgres::wrong;
use crate::service::rows::Answer;
use crate::service::{Asker, Call, Login, Service, month};
use crate::{body, statuses, web};

type Got = Response<<Answers as FlightService>::DoGetStream>;
type Answered<T> = std::result::Result<T, Status>;

/// Serves a port until `stop` completes, then finishes the requests in progress.
///
/// # Errors
/// An I/O error when the socket fails.
pub async fn run(port: Port, stop: impl Future<Output = ()> + Send) -> io::Result<()> {
    let answers = Answers { service: port.service, logins: Arc::new(Logins::default()) };
    let calls =
        FlightServiceServer::new(Plain(answers.clone())).max_decoding_message_size(body::MOST);
    let routes = Routes::new(calls).into_axum_router();
    let routes = routes.layer(from_fn_with_state(answers, admission::admit));
    web::run(port, "flight", routes, stop).await
}

/// Answers calls.
#[derive(Clone)]
pub struct Answers {
    service: &'static Service,
    logins: Arc<Logins>,
}

/// A statement with its bound values, as a handle.
#[derive(Debug, Default, serde::Deserialize, serde::Serialize)]
struct Handle {
    sql: String,
    bound: bool,
    /// Its announced columns, Arrow IPC in Base64: a client that changes them misleads only itself.
    columns: String,
}

impl Handle {
    fn bytes(&self) -> Answered<Bytes> {
        let text = serde_json::to_vec(self).map_err(|it| Status::internal(it.to_string()))?;
        Ok(text.into())
    }

    fn of(bytes: &[u8]) -> Answered<Self> {
        serde_json::from_slice(bytes)
            .map_err(|_| Status::invalid_argument("this is not a valid handle"))
    }
}

impl Answers {
    async fn columns(
        &self,
        call: &Call,
        sql: &str,
    ) -> Answered<(SchemaRef, Vec<Option<DataType>>)> {
        let described = client::described(self.service, call, sql).await;
        let (columns, parameters) = described.map_err(|it| refused(&it))?;
        Ok((with_doubles(&columns), parameters))
    }

    async fn rows(&self, call: &Call, sql: &str) -> Answered<Got> {
        let told = client::read(self.service, call, sql.to_owned()).await;
        let Answer { rows, notices } = told.map_err(|it| refused(&it))?;
        let schema = with_doubles(&rows.schema);
        let rows = rows.map(|it| {
            let rows = it.map_err(|it| FlightError::Tonic(Box::new(status(&it))))?;
            Ok(rows_with_doubles(&rows)?)
        });
        let mut got = sent(schema, rows);
        // Notices about charges and suppressed groups come before the rows.
        for notice in notices {
            if let Ok(value) = notice.parse() {
                got.metadata_mut().append("notice", value);
            }
        }
        Ok(got)
    }
}

/// The caller of a statement, and the month that the call states.
fn call<T>(request: &Request<T>) -> Answered<Call> {
    let period = request
        .metadata()
        .get("period")
        .map(|value| String::from_utf8_lossy(value.as_encoded_bytes()));
    Ok(Call {
        asker: asker(request)?,
        period: month(&period.unwrap_or_default()).map_err(|cause| status(&cause))?,
    })
}

/// The caller, database and purpose that a call states.
fn asker<T>(request: &Request<T>) -> Answered<Asker> {
    let header = |name: &str| {
        let value =
            request.metadata().get(name).map(tonic::metadata::MetadataValue::as_encoded_bytes);
        String::from_utf8_lossy(value.unwrap_or_default()).into_owned()
    };
    let login = request.extensions().get::<Login>().cloned().ok_or_else(nobody)?;
    let database = header("database");
    let database = Database::named(&database).ok_or_else(|| {
        Status::not_found(format!(
            "there is no database {database}; there are {}",
            Database::names()
        ))
    })?;
    let is_on = |name: &str| match header(name).as_str() {
        "" => Ok(false),
        text => flag(text).ok_or_else(|| {
            Status::invalid_argument(format!("the header {name} must be on or off"))
        }),
    };
    let (fresh, intervals) = (is_on("fresh")?, is_on("intervals")?);
    let (ranges, weighted) = (is_on("ranges")?, is_on("weighted")?);
    let within = match header("within").as_str() {
        "" => None,
        text => Some(text.parse().map_err(|cause| status(&cause))?),
    };
    Ok(Asker {
        fresh,
        intervals,
        ranges,
        weighted,
        within,
        ..login.asker(database, header("purpose"))
    })
}

/// The flight information for a metadata call.
fn found<T: ProstMessageExt>(
    request: &Request<FlightDescriptor>,
    schema: &Schema,
    ticket: &T,
) -> Answered<Response<FlightInfo>> {
    asker(request)?;
    described(request.get_ref(), schema, &ticket.as_any())
}

fn described(
    descriptor: &FlightDescriptor,
    schema: &Schema,
    ticket: &Any,
) -> Answered<Response<FlightInfo>> {
    Ok(informed(descriptor, ipc(schema)?, ticket))
}

/// The flight information for fetching rows, with their schema in Arrow IPC.
fn informed(descriptor: &FlightDescriptor, columns: Bytes, ticket: &Any) -> Response<FlightInfo> {
    let endpoint = FlightEndpoint::new().with_ticket(Ticket::new(ticket.encode_to_vec()));
    let info = FlightInfo { schema: columns, ..FlightInfo::new() };
    Response::new(info.with_descriptor(descriptor.clone()).with_endpoint(endpoint))
}

fn sent(
    schema: SchemaRef,
    rows: impl Iterator<Item = Result<RecordBatch, FlightError>> + Send + 'static,
) -> Got {
    let data = FlightDataEncoderBuilder::new().with_schema(schema).build(stream::iter(rows));
    let late = || Status::deadline_exceeded("the client did not read the rows in time");
    Response::new(Box::pin(taken(data.map_err(Status::from), late)))
}

fn one(batch: std::result::Result<RecordBatch, impl std::fmt::Display>) -> Answered<Got> {
    let batch = batch.map_err(|it| Status::internal(it.to_string()))?;
    Ok(sent(batch.schema(), std::iter::once(Ok(batch))))
}

fn ipc(schema: &Schema) -> Answered<Bytes> {
    let options = arrow::ipc::writer::IpcWriteOptions::default();
    let IpcMessage(bytes) = SchemaAsIpc::new(schema, &options)
        .try_into()
        .map_err(|it: arrow::error::ArrowError| Status::internal(it.to_string()))?;
    Ok(bytes)
}

/// Converts one of our errors to a gRPC status: its text in the message, its code and reason in headers.
fn status(cause: &Error) -> Status {
    let status = Status::new(statuses::of_error(cause).grpc, told(cause));
    let reason = cause.reason().filter(|_| cause.is_for_clients());
    with_headers(status, cause.code().as_str(), reason.map(error::Reason::as_str))
}

fn with_headers(mut status: Status, code: &str, reason: Option<&str>) -> Status {
    for (name, text) in [("code", Some(code)), ("reason", reason)] {
        if let Some(value) = text.and_then(|text| text.parse().ok()) {
            status.metadata_mut().insert(name, value);
        }
    }
    status
}

/// Converts the reason why a statement is not answered to a gRPC status.
fn refused(cause: &Wrong) -> Status {
    let said = match cause {
        Wrong::Ours(cause) => return status(cause),
        Wrong::Said(said) => said,
    };
    let parts = wrong::parts(said);
    let part = |name: &str| parts[name].as_str();
    let family = if said.code.starts_with("XX") { "error" } else { "refused" };
    let code = part("code").unwrap_or_default();
    let mut text = format!("{family}[{code}]: {}", part("what").unwrap_or_default());
    for (name, label) in
        [("place", ""), ("where", "  where: "), ("allowed", "  allowed: "), ("do", "  do: ")]
    {
        if let Some(own) = part(name) {
            text += &format!("\n{label}{own}");
        }
    }
    with_headers(Status::new(statuses::of_sqlstate(&said.code).grpc, text), code, part("reason"))
}

/// The message for a client; what failed, and where, goes only to the operator.
fn told(cause: &Error) -> String {
    if cause.is_for_clients() {
        cause.to_string()
    } else {
        format!("{}: the service cannot answer now; tell the operator this code", cause.code())
    }
}

#[tonic::async_trait]
impl FlightSqlService for Answers {
    type FlightService = Self;

    async fn do_handshake(
        &self,
        request: Request<Streaming<HandshakeRequest>>,
    ) -> Answered<Response<Pin<Box<dyn Stream<Item = Answered<HandshakeResponse>> + Send>>>> {
        let header = request.metadata().get("authorization").and_then(|it| it.to_str().ok());
        let from = request.extensions().get::<Visitor>().ok_or_else(nobody)?;
        let token = self.logins.begin(self.service, from, header.unwrap_or_default()).await?;
        let answer = HandshakeResponse { protocol_version: 0, payload: token.clone().into() };
        let answers: Pin<Box<dyn Stream<Item = _> + Send>> = Box::pin(stream::iter([Ok(answer)]));
        let mut response = Response::new(answers);
        let bearer = format!("Bearer {token}").parse();
        let bearer =
            bearer.map_err(|_| Status::internal("invalid token: it cannot be sent as a header"))?;
        response.metadata_mut().insert("authorization", bearer);
        Ok(response)
    }

    async fn get_flight_info_statement(
        &self,
        query: CommandStatementQuery,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        let call = call(&request)?;
        let (schema, _) = self.columns(&call, &query.query).await?;
        let handle = Handle { sql: query.query, bound: true, columns: String::new() };
        let statement_handle = handle.bytes()?;
        let ticket = TicketStatementQuery { statement_handle }.as_any();
        described(request.get_ref(), &schema, &ticket)
    }

    async fn do_get_statement(
        &self,
        ticket: TicketStatementQuery,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        let call = call(&request)?;
        self.rows(&call, &Handle::of(&ticket.statement_handle)?.sql).await
    }

    async fn do_action_create_prepared_statement(
        &self,
        query: ActionCreatePreparedStatementRequest,
        request: Request<Action>,
    ) -> Answered<ActionCreatePreparedStatementResult> {
        let call = call(&request)?;
        let sql = numbered(&query.query);
        let (schema, parameters) = self.columns(&call, &sql).await?;
        let fields = parameters.iter().zip(1..).map(|(of, at)| {
            Field::new(format!("${at}"), of.clone().unwrap_or(DataType::Utf8), true)
        });
        let (bound, dataset_schema) = (parameters.is_empty(), ipc(&schema)?);
        let columns = STANDARD.encode(&dataset_schema);
        Ok(ActionCreatePreparedStatementResult {
            prepared_statement_handle: Handle { sql, bound, columns }.bytes()?,
            dataset_schema,
            parameter_schema: ipc(&Schema::new(fields.collect::<Vec<_>>()))?,
        })
    }

    async fn do_put_prepared_statement_query(
        &self,
        query: CommandPreparedStatementQuery,
        request: Request<PeekableFlightDataStream>,
    ) -> Answered<DoPutPreparedStatementResult> {
        let call = call(&request)?;
        let handle = Handle::of(&query.prepared_statement_handle)?;
        let (mut values, mut messages) = (Values::default(), request.into_inner());
        while let Some(message) = messages.try_next().await? {
            values.read(&message)?;
        }
        let values = values.into_row();
        let sql = written_into(&handle.sql, &values).map_err(|it| status(&it))?;
        // The type of a column may follow from a value.
        let columns = if handle.bound {
            handle.columns
        } else {
            STANDARD.encode(ipc(&self.columns(&call, &sql).await?.0)?)
        };
        let handle = Handle { sql, bound: true, columns }.bytes()?;
        Ok(DoPutPreparedStatementResult { prepared_statement_handle: Some(handle) })
    }

    async fn get_flight_info_prepared_statement(
        &self,
        query: CommandPreparedStatementQuery,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        asker(&request)?;
        let handle = Handle::of(&query.prepared_statement_handle)?;
        let columns = STANDARD.decode(handle.columns);
        let columns =
            columns.map_err(|_| Status::invalid_argument("this is not a valid handle"))?;
        Ok(informed(request.get_ref(), columns.into(), &query.as_any()))
    }

    async fn do_get_prepared_statement(
        &self,
        query: CommandPreparedStatementQuery,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        let call = call(&request)?;
        let handle = Handle::of(&query.prepared_statement_handle)?;
        if !handle.bound {
            return Err(Status::invalid_argument("the statement has parameters without values"));
        }
        self.rows(&call, &handle.sql).await
    }

    async fn do_action_close_prepared_statement(
        &self,
        _: ActionClosePreparedStatementRequest,
        request: Request<Action>,
    ) -> Answered<()> {
        asker(&request).map(drop)
    }

    async fn do_put_statement_update(
        &self,
        _: CommandStatementUpdate,
        request: Request<PeekableFlightDataStream>,
    ) -> Answered<i64> {
        asker(&request)?;
        Err(Status::unimplemented("only read-only statements are allowed"))
    }

    async fn get_flight_info_catalogs(
        &self,
        query: CommandGetCatalogs,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        let schema = query.into_builder().schema();
        found(&request, &schema, &query)
    }

    async fn do_get_catalogs(
        &self,
        query: CommandGetCatalogs,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        let asker = asker(&request)?;
        let mut builder = query.into_builder();
        builder.append(asker.database.name());
        one(builder.build())
    }

    async fn get_flight_info_schemas(
        &self,
        query: CommandGetDbSchemas,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        let schema = query.clone().into_builder().schema();
        found(&request, &schema, &query)
    }

    async fn do_get_schemas(
        &self,
        query: CommandGetDbSchemas,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        let asker = asker(&request)?;
        let tables = self.service.tables(asker.database).await.map_err(|it| status(&it))?;
        let schemas: std::collections::BTreeSet<_> = tables.iter().map(|it| it.schema).collect();
        let mut builder = query.into_builder();
        for schema in schemas {
            builder.append(asker.database.name(), schema);
        }
        one(builder.build())
    }

    async fn get_flight_info_tables(
        &self,
        query: CommandGetTables,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        let schema = query.clone().into_builder().schema();
        found(&request, &schema, &query)
    }

    async fn do_get_tables(
        &self,
        query: CommandGetTables,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        let asker = asker(&request)?;
        let tables = self.service.tables(asker.database).await.map_err(|it| status(&it))?;
        let mut builder = query.into_builder();
        for table in tables {
            let kind = if table.is_released() { "TABLE" } else { "VIEW" };
            let catalog = asker.database.name();
            builder
                .append(catalog, table.schema, &table.name, kind, &table.columns)
                .map_err(|it| Status::internal(it.to_string()))?;
        }
        one(builder.build())
    }

    async fn get_flight_info_table_types(
        &self,
        query: CommandGetTableTypes,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        let schema = query.into_builder().schema();
        found(&request, &schema, &query)
    }

    async fn do_get_table_types(
        &self,
        query: CommandGetTableTypes,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        asker(&request)?;
        let mut builder = query.into_builder();
        for kind in ["TABLE", "VIEW"] {
            builder.append(kind);
        }
        one(builder.build())
    }

    async fn get_flight_info_sql_info(
        &self,
        query: CommandGetSqlInfo,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        let schema = info::sql()?.schema();
        found(&request, &schema, &query)
    }

    async fn do_get_sql_info(
        &self,
        query: CommandGetSqlInfo,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        asker(&request)?;
        one(query.into_builder(info::sql()?).build())
    }

    async fn get_flight_info_xdbc_type_info(
        &self,
        query: CommandGetXdbcTypeInfo,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        let schema = info::types()?.schema();
        found(&request, &schema, &query)
    }

    async fn do_get_xdbc_type_info(
        &self,
        query: CommandGetXdbcTypeInfo,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        asker(&request)?;
        one(query.into_builder(info::types()?).build())
    }

    async fn get_flight_info_primary_keys(
        &self,
        query: CommandGetPrimaryKeys,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        found(&request, &info::PRIMARY_KEYS, &query)
    }

    async fn do_get_primary_keys(
        &self,
        _: CommandGetPrimaryKeys,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        asker(&request)?;
        Ok(sent(SchemaRef::clone(&info::PRIMARY_KEYS), std::iter::empty()))
    }

    async fn get_flight_info_exported_keys(
        &self,
        query: CommandGetExportedKeys,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        found(&request, &info::FOREIGN_KEYS, &query)
    }

    async fn do_get_exported_keys(
        &self,
        _: CommandGetExportedKeys,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        asker(&request)?;
        Ok(sent(SchemaRef::clone(&info::FOREIGN_KEYS), std::iter::empty()))
    }

    async fn get_flight_info_imported_keys(
        &self,
        query: CommandGetImportedKeys,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        found(&request, &info::FOREIGN_KEYS, &query)
    }

    async fn do_get_imported_keys(
        &self,
        _: CommandGetImportedKeys,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        asker(&request)?;
        Ok(sent(SchemaRef::clone(&info::FOREIGN_KEYS), std::iter::empty()))
    }

    async fn get_flight_info_cross_reference(
        &self,
        query: CommandGetCrossReference,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        found(&request, &info::FOREIGN_KEYS, &query)
    }

    async fn do_get_cross_reference(
        &self,
        _: CommandGetCrossReference,
        request: Request<Ticket>,
    ) -> Answered<Got> {
        asker(&request)?;
        Ok(sent(SchemaRef::clone(&info::FOREIGN_KEYS), std::iter::empty()))
    }

    async fn register_sql_info(&self, _: i32, _: &SqlInfo) {}
}

#[cfg(test)]
mod tests {
    use error::{Code, Reason};

    use super::*;

    #[test]
    fn a_refusal_has_its_code_and_reason_in_headers_directly_and_through_postgresql() {
        let cause = Error::policy(Code::Q16, "no day is loaded").with_reason(Reason::NotLoaded);
        let said = pgwire::error::ErrorInfo::from(wrong::of_ours(&cause));
        for status in [status(&cause), refused(&Wrong::Said(said.into()))] {
            let header = |name: &str| status.metadata().get(name).unwrap().to_str().unwrap();
            assert_eq!([header("code"), header("reason")], ["Q16", "not_loaded"]);
        }
    }
}
