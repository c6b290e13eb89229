//! The extended protocol: statements that are prepared, bound to values, and read piece by piece.
//!
//! A statement is planned when it is parsed; it is answered and charged when it is executed. Open statements and
//! portals count against their user's memory, and stay readable only while the user has the right to read them.

use std::sync::Arc;

use arrow::datatypes::SchemaRef;
use arrow_pg::datatypes::{arrow_schema_to_pg_fields, into_pg_type};
use async_trait::async_trait;
use bytes::Bytes;
use futures::{Sink, SinkExt};
use pgwire::api::portal::{Format, Portal, PortalExecutionState};
use pgwire::api::query::{
    ExtendedQueryHandler, send_execution_response, send_partial_query_response,
};
use pgwire::api::results::{
    DescribePortalResponse, DescribeStatementResponse, FieldInfo, Response, Tag,
};
use pgwire::api::stmt::{QueryParser, StoredStatement};
use pgwire::api::store::{Entry, PortalStore};
use pgwire::api::{
    ClientInfo, ClientPortalStore, ConnectionHandle, DEFAULT_NAME, PgWireConnectionState, Type,
};
use pgwire::error::{PgWireError, PgWireResult};
use pgwire::messages::PgWireBackendMessage;
use pgwire::messages::data::RowDescription;
use pgwire::messages::extendedquery::{
    Bind, BindComplete, Close, CloseComplete, Describe, Execute, Parse, ParseComplete,
    TARGET_TYPE_BYTE_PORTAL,
};
use query::split;

use super::handler::{
    Handler, Reader, deallocate, fields, go_on, session, show_columns, signed_columns,
};
use super::parameters::Values;
use super::session::Kind;
use super::statement::{Command, command, unread};
use super::wrong;
use crate::literal::typed;

/// A prepared statement.
#[derive(Clone)]
pub struct Prepared {
    command: Arc<Command>,
    /// The types of its parameters.
    parameters: Vec<Type>,
    /// Its columns; `None` if it returns no rows, or if its columns depend on its parameters.
    columns: Option<SchemaRef>,
}

/// What a column of a prepared statement, or a parameter's type, takes in memory.
const COLUMN: usize = 400;

/// The memory that a portal's value needs in addition to its bytes.
const VALUE: usize = 80;

impl Prepared {
    /// An upper bound on its memory, for a text of this many bytes.
    fn bytes(&self, text: usize) -> usize {
        let columns = self.columns.as_ref().map_or(0, |it| it.fields().len());
        text * 2 + (columns + self.parameters.len()) * COLUMN
    }
}

#[async_trait]
impl QueryParser for Reader {
    type Statement = Prepared;

    async fn parse_sql<C>(
        &self,
        client: &C,
        sql: &str,
        types: &[Option<Type>],
    ) -> PgWireResult<Option<Prepared>>
    where
        C: ClientInfo + Unpin + Send + Sync,
    {
        let session = session(self.service, client)?;
        let reading = self.service.text(&session.asker()).await;
        let mut texts = split::statements(sql).map_err(|cause| wrong::of_ours(&cause))?;
        let Some(text) = texts.pop() else { return Ok(None) };
        // Several statements are not prepared as one: the planner says so.
        let command = if texts.is_empty() { command(&text) } else { Ok(unread(sql)) };
        let command = command.map_err(|cause| wrong::of_statement(&cause))?;
        drop(reading);
        let mut prepared =
            Prepared { command: Arc::new(command), parameters: Vec::new(), columns: None };
        let sql = match &*prepared.command {
            Command::Read(sql) | Command::Copy { sql, .. } | Command::Declare { sql, .. } => sql,
            Command::Fetch { name, .. } => {
                prepared.columns = session.columns(name);
                return Ok(Some(prepared));
            }
            Command::Show(name) => {
                prepared.columns = Some(show_columns(name));
                return Ok(Some(prepared));
            }
            _ => return Ok(Some(prepared)),
        };
        let given = |at: usize| types.get(at).cloned().flatten();
        // A fractional parameter makes the expression around it fractional.
        let has_point = |at: usize| {
            let of =
                given(at).filter(|it| [Type::FLOAT4, Type::FLOAT8, Type::NUMERIC].contains(it));
            of.map(|_| "double precision")
        };
        let sql = typed(sql, &has_point).map_err(|cause| wrong::of_ours(&cause))?;
        let described = self.service.described(&session.asker(), &*session, sql).await;
        let (columns, parameters) = described.map_err(|cause| wrong::of_ours(&cause))?;
        let typed = parameters.iter().enumerate().map(|(at, inferred)| {
            let own = || inferred.as_ref().map_or(Ok(Type::TEXT), into_pg_type);
            given(at).map_or_else(own, Ok)
        });
        prepared.parameters = typed.collect::<PgWireResult<_>>()?;
        let has_rows = matches!(&*prepared.command, Command::Read(_));
        prepared.columns = has_rows.then(|| signed_columns(&columns));
        Ok(Some(prepared))
    }

    fn get_parameter_types(&self, prepared: &Prepared) -> PgWireResult<Vec<Type>> {
        Ok(prepared.parameters.clone())
    }

    fn get_result_schema(
        &self,
        prepared: &Prepared,
        format: Option<&Format>,
    ) -> PgWireResult<Vec<FieldInfo>> {
        let format = format.unwrap_or(&Format::UnifiedText);
        match &prepared.columns {
            Some(columns) => arrow_schema_to_pg_fields(columns, format, None),
            None => Ok(Vec::new()),
        }
    }
}

#[async_trait]
impl ExtendedQueryHandler for Handler {
    type Statement = Prepared;
    type QueryParser = Reader;

    fn query_parser(&self) -> Arc<Reader> {
        Arc::clone(&self.parser)
    }

    async fn do_query<C>(
        &self,
        client: &mut C,
        portal: &Portal<Prepared>,
        _max_rows: usize,
    ) -> PgWireResult<Response>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let session = session(self.service, client)?;
        let prepared = &portal.statement.statement;
        deallocate(client, &session, &prepared.command);
        let values = Values::of(portal, &prepared.parameters)?;
        let how = (&portal.result_column_format, &values, prepared.columns.as_ref());
        self.respond(client, &session, &prepared.command, how).await
    }

    /// A prepared statement counts against its user's memory.
    async fn on_parse<C>(&self, client: &mut C, message: Parse) -> PgWireResult<()>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let session = session(self.service, client)?;
        let name = message.name.as_deref().unwrap_or(DEFAULT_NAME);
        let parsed = StoredStatement::parse(client, &message, self.query_parser()).await?;
        let bytes = parsed.as_ref().map_or(0, |it| it.statement.bytes(message.query.len()));
        session.open(self.service, (Kind::Statement, name), bytes)?;
        match parsed {
            Some(parsed) => client.portal_store().put_statement(Arc::new(parsed)),
            None => client.portal_store().put_empty_statement(name),
        }
        client.send(PgWireBackendMessage::ParseComplete(ParseComplete::new())).await?;
        Ok(())
    }

    /// So does a portal, which keeps only its values, not the message that carried them.
    async fn on_bind<C>(&self, client: &mut C, mut message: Bind) -> PgWireResult<()>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let session = session(self.service, client)?;
        let statement = message.statement_name.as_deref().unwrap_or(DEFAULT_NAME);
        let Some(statement) = client.portal_store().get_statement(statement) else {
            return Err(PgWireError::StatementNotFound(statement.to_owned()));
        };
        let name = message.portal_name.clone().unwrap_or_else(|| DEFAULT_NAME.to_owned());
        let values = &mut message.parameters;
        for value in values.iter_mut().flatten() {
            *value = Bytes::copy_from_slice(value);
        }
        let formats = [&message.parameter_format_codes, &message.result_column_format_codes];
        let bytes =
            values.iter().map(|it| VALUE + it.as_ref().map_or(0, Bytes::len)).sum::<usize>()
                + formats.map(|it| it.len() * 2).iter().sum::<usize>();
        let columns = statement.value().and_then(|it| it.statement.columns.as_ref());
        let columns = columns.map_or(0, |it| it.fields().len());
        let is_wrong = |codes: &[i16], of: usize| codes.len() > 1 && codes.len() != of;
        if is_wrong(formats[0], values.len()) || is_wrong(formats[1], columns) {
            return Err(wrong::error("08P01", "expected one format, or one for each value"));
        }
        session.open(self.service, (Kind::Portal, &name), bytes)?;
        match statement {
            Entry::Value(statement) => {
                let portal = Portal::try_new(&message, statement)?;
                client.portal_store().put_portal(Arc::new(portal));
            }
            Entry::Empty if message.parameters.is_empty() => {
                client.portal_store().put_empty_portal(&name);
            }
            Entry::Empty => {
                return Err(wrong::error("08P01", "there is no statement that has parameters"));
            }
        }
        client.send(PgWireBackendMessage::BindComplete(BindComplete::new())).await?;
        Ok(())
    }

    async fn on_close<C>(&self, client: &mut C, message: Close) -> PgWireResult<()>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let name = message.name.as_deref().unwrap_or(DEFAULT_NAME);
        let session = session(self.service, client)?;
        if message.target_type == TARGET_TYPE_BYTE_PORTAL {
            client.portal_store().rm_portal(name);
            session.closed(Kind::Portal, Some(name));
        } else {
            client.portal_store().rm_statement(name);
            session.closed(Kind::Statement, Some(name));
        }
        client.send(PgWireBackendMessage::CloseComplete(CloseComplete::new())).await?;
        Ok(())
    }

    /// Rows are sent as they are produced: pgwire's default collects as many as the client requests.
    async fn on_execute<C>(&self, client: &mut C, message: Execute) -> PgWireResult<()>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let name = message.name.as_deref().unwrap_or(DEFAULT_NAME);
        let portal = match client.portal_store().get_portal(name) {
            Some(Entry::Value(portal)) if portal.statement.statement.command.has_rows() => portal,
            Some(Entry::Value(portal)) => {
                go_on(client, &portal.statement.statement.command);
                return self._on_execute(client, message).await;
            }
            _ => return self._on_execute(client, message).await,
        };
        if !matches!(client.state(), PgWireConnectionState::ReadyForQuery) {
            return Err(PgWireError::NotReadyForQuery);
        }
        client.set_state(PgWireConnectionState::QueryInProgress);
        // A limit of zero or less means all rows.
        let most = usize::try_from(message.max_rows).unwrap_or(0);
        let state = portal.state();
        let mut state = state.lock().await;
        let session = session(self.service, client)?;
        if matches!(*state, PortalExecutionState::Initial) {
            session.begin(name, self.service.reader(&session.asker()));
            let cancel = client.session_extensions().get::<Arc<ConnectionHandle>>();
            let cancelled = async {
                match cancel {
                    Some(handle) => drop(handle.start_query().await.await),
                    None => std::future::pending().await,
                }
            };
            let answered = tokio::select! {
                biased;
                () = cancelled => return Err(PgWireError::QueryCanceled),
                answered = ExtendedQueryHandler::do_query(self, client, &portal, most) => answered?,
            };
            let Response::Query(rows) = answered else {
                return Err(wrong::error(
                    "XX000",
                    "a statement that should return rows gave no result",
                ));
            };
            *state = PortalExecutionState::Suspended(rows);
        } else if let Err(cause) = session.go_on(name) {
            *state = PortalExecutionState::Finished;
            return Err(cause);
        }
        let is_left = match &mut *state {
            PortalExecutionState::Suspended(rows) => {
                send_partial_query_response(client, rows, most).await?
            }
            PortalExecutionState::Initial | PortalExecutionState::Finished => {
                send_execution_response(client, Tag::new("SELECT").with_rows(0)).await?;
                false
            }
        };
        if !is_left {
            *state = PortalExecutionState::Finished;
        }
        client.set_state(PgWireConnectionState::ReadyForQuery);
        Ok(())
    }

    async fn on_describe<C>(&self, client: &mut C, message: Describe) -> PgWireResult<()>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        // A declared cursor is also a portal of that name, for clients that ask for its columns.
        let session = session(self.service, client)?;
        let cursor = message.name.as_deref().and_then(|it| session.columns(it));
        match cursor {
            Some(columns) if message.target_type == TARGET_TYPE_BYTE_PORTAL => {
                let columns = fields(client, &columns, &Format::UnifiedText)?;
                let columns = columns.iter().map(Into::into).collect();
                let columns = PgWireBackendMessage::RowDescription(RowDescription::new(columns));
                Ok(client.feed(columns).await?)
            }
            _ => self._on_describe(client, message).await,
        }
    }

    async fn do_describe_portal<C>(
        &self,
        client: &mut C,
        portal: &Portal<Prepared>,
    ) -> PgWireResult<DescribePortalResponse>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let columns = match &portal.statement.statement.columns {
            Some(columns) => fields(client, columns, &portal.result_column_format)?,
            None => Vec::new(),
        };
        Ok(DescribePortalResponse::new(columns))
    }

    async fn do_describe_statement<C>(
        &self,
        client: &mut C,
        statement: &StoredStatement<Prepared>,
    ) -> PgWireResult<DescribeStatementResponse>
    where
        C: ClientInfo + ClientPortalStore + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::PortalStore: PortalStore<Statement = Prepared>,
        C::Error: std::fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let prepared = &statement.statement;
        let columns = match &prepared.columns {
            Some(columns) => fields(client, columns, &Format::UnifiedText)?,
            None => Vec::new(),
        };
        Ok(DescribeStatementResponse::new(prepared.parameters.clone(), columns))
    }
}
