//! Plain Arrow Flight calls that Flight SQL does not cover: listing tables and reading a schema.
//!
//! A path `schema, table` denotes all rows of that table. Source: Arrow Flight RPC, `ListFlights` and `GetSchema`.

use std::pin::Pin;

use arrow_flight::flight_service_server::FlightService;
use arrow_flight::sql::{CommandStatementQuery, ProstMessageExt, TicketStatementQuery};
use arrow_flight::{
    Action, Criteria, FlightData, FlightDescriptor, FlightInfo, HandshakeRequest, PollInfo,
    SchemaResult, Ticket,
};
use futures::{Stream, stream};
use prost::Message;
use query::Described;
use tonic::{Request, Response, Streaming};

use super::{Answered, Answers, Handle, asker, informed, ipc, status};

/// All calls; those of Flight SQL go to [`Answers`].
#[derive(Clone)]
pub struct Plain(pub Answers);

/// Converts a request for a path into a request for the statement that reads it.
fn as_statement(mut request: Request<FlightDescriptor>) -> Request<FlightDescriptor> {
    let descriptor = request.get_mut();
    if descriptor.cmd.is_empty() && !descriptor.path.is_empty() {
        let query = all_of(&descriptor.path);
        let command = CommandStatementQuery { query, transaction_id: None };
        *descriptor = FlightDescriptor::new_cmd(command.as_any().encode_to_vec());
    }
    request
}

fn all_of(path: &[String]) -> String {
    let names: Vec<String> =
        path.iter().map(|it| format!("\"{}\"", it.replace('"', "\"\""))).collect();
    format!("SELECT * FROM {}", names.join("."))
}

fn listed(table: &Described) -> Answered<FlightInfo> {
    let path = vec![table.schema.to_owned(), table.name.clone()];
    let handle = Handle { sql: all_of(&path), bound: true, columns: String::new() };
    let ticket = TicketStatementQuery { statement_handle: handle.bytes()? }.as_any();
    Ok(informed(&FlightDescriptor::new_path(path), ipc(&table.columns)?, &ticket).into_inner())
}

#[tonic::async_trait]
impl FlightService for Plain {
    type HandshakeStream = <Answers as FlightService>::HandshakeStream;
    type ListFlightsStream = Pin<Box<dyn Stream<Item = Answered<FlightInfo>> + Send>>;
    type DoGetStream = <Answers as FlightService>::DoGetStream;
    type DoPutStream = <Answers as FlightService>::DoPutStream;
    type DoExchangeStream = <Answers as FlightService>::DoExchangeStream;
    type DoActionStream = <Answers as FlightService>::DoActionStream;
    type ListActionsStream = <Answers as FlightService>::ListActionsStream;

    async fn handshake(
        &self,
        request: Request<Streaming<HandshakeRequest>>,
    ) -> Answered<Response<Self::HandshakeStream>> {
        FlightService::handshake(&self.0, request).await
    }

    /// The released tables, each with a ticket for its rows.
    async fn list_flights(
        &self,
        request: Request<Criteria>,
    ) -> Answered<Response<Self::ListFlightsStream>> {
        let database = asker(&request)?.database;
        let tables = self.0.service.tables(database).await.map_err(|it| status(&it))?;
        let released = tables.iter().filter(|it| it.is_released()).map(listed);
        Ok(Response::new(Box::pin(stream::iter(released.collect::<Vec<_>>()))))
    }

    async fn get_flight_info(
        &self,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<FlightInfo>> {
        FlightService::get_flight_info(&self.0, as_statement(request)).await
    }

    async fn poll_flight_info(
        &self,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<PollInfo>> {
        FlightService::poll_flight_info(&self.0, request).await
    }

    async fn get_schema(
        &self,
        request: Request<FlightDescriptor>,
    ) -> Answered<Response<SchemaResult>> {
        let info = self.get_flight_info(request).await?.into_inner();
        Ok(Response::new(SchemaResult { schema: info.schema }))
    }

    async fn do_get(&self, request: Request<Ticket>) -> Answered<Response<Self::DoGetStream>> {
        FlightService::do_get(&self.0, request).await
    }

    async fn do_put(
        &self,
        request: Request<Streaming<FlightData>>,
    ) -> Answered<Response<Self::DoPutStream>> {
        FlightService::do_put(&self.0, request).await
    }

    async fn do_exchange(
        &self,
        request: Request<Streaming<FlightData>>,
    ) -> Answered<Response<Self::DoExchangeStream>> {
        FlightService::do_exchange(&self.0, request).await
    }

    async fn do_action(
        &self,
        request: Request<Action>,
    ) -> Answered<Response<Self::DoActionStream>> {
        FlightService::do_action(&self.0, request).await
    }

    async fn list_actions(
        &self,
        request: Request<arrow_flight::Empty>,
    ) -> Answered<Response<Self::ListActionsStream>> {
        FlightService::list_actions(&self.0, request).await
    }
}
