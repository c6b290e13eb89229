//! Arrow Flight SQL: statements, prepared statements, logins.

use arrow::array::{ArrayRef, Int64Array, RecordBatch};
use arrow::datatypes::SchemaRef;
use arrow_flight::decode::FlightRecordBatchStream;
use arrow_flight::error::FlightError;
use arrow_flight::sql::client::FlightSqlServiceClient;
use arrow_flight::sql::{CommandGetDbSchemas, CommandGetTables};
use arrow_flight::{FlightClient, FlightInfo};
use futures::TryStreamExt;
use tonic::Code;
use tonic::transport::{Channel, Endpoint};

use super::raw::PASSWORD;
use super::serving::{PURPOSE, Serving};

/// The same, where the header `fresh` says whether it is measured again.
pub fn ask_anew(serving: &Serving, sql: &str, fresh: &str) -> Result<Vec<RecordBatch>, String> {
    serving.block_on(async {
        let mut client = client(serving, "protected").await;
        client.set_header("fresh", fresh);
        client.set_token(serving.token.clone());
        let info = client.execute(sql.to_owned(), None).await.map_err(|it| told(&it))?;
        Ok(rows(&mut client, info).await.map_err(|it| told(&it))?.1)
    })
}

async fn client(serving: &Serving, database: &str) -> FlightSqlServiceClient<Channel> {
    let channel =
        Endpoint::new(format!("http://{}", serving.flight)).unwrap().connect().await.unwrap();
    let mut client = FlightSqlServiceClient::new(channel);
    client.set_header("database", database);
    client.set_header("purpose", PURPOSE);
    client.set_header("intervals", "on");
    client
}

async fn analyst(serving: &Serving, database: &str) -> FlightSqlServiceClient<Channel> {
    logged_in(serving, "analyst", database).await
}

/// A client that is logged in.
pub async fn logged_in(
    serving: &Serving,
    user: &str,
    database: &str,
) -> FlightSqlServiceClient<Channel> {
    let mut client = client(serving, database).await;
    let token = client.handshake(user, PASSWORD).await.unwrap();
    client.set_token(String::from_utf8(token.to_vec()).unwrap());
    client
}

/// Whether somebody who comes is answered.
pub fn answers(serving: &Serving, user: &str, sql: &str) -> bool {
    serving.block_on(async {
        let mut client = client(serving, "protected").await;
        let Ok(token) = client.handshake(user, PASSWORD).await else { return false };
        client.set_token(String::from_utf8(token.to_vec()).unwrap());
        let Ok(info) = client.execute(sql.to_owned(), None).await else { return false };
        rows(&mut client, info).await.is_ok()
    })
}

/// Somebody comes, logs in, and looks around.
pub fn log_in(serving: &Serving, user: &str) {
    serving.block_on(async {
        logged_in(serving, user, "quorate").await.get_table_types().await.unwrap();
    });
}

pub async fn rows(
    client: &mut FlightSqlServiceClient<Channel>,
    info: FlightInfo,
) -> Result<(SchemaRef, Vec<RecordBatch>), FlightError> {
    let ticket = info.endpoint[0].ticket.clone().unwrap();
    let mut stream = client.do_get(ticket).await?;
    let mut batches = Vec::new();
    while let Some(batch) = stream.try_next().await? {
        batches.push(batch);
    }
    let schema = stream.schema().cloned().unwrap();
    Ok((schema, batches))
}

/// The message of a refusal.
fn told(cause: &impl std::fmt::Display) -> String {
    let text = cause.to_string();
    let from = text.find("refused[").or_else(|| text.find("error[")).unwrap_or(0);
    let text = text[from..].to_owned();
    // What wraps a status writes it with its quotes.
    let text = text.split("\", details").next().unwrap_or_default().trim_end_matches('"');
    text.replace("\\n", "\n").replace("\\\"", "\"").replace("\\\\", "\\")
}

/// The rows of a statement about people, or the message of its refusal.
pub fn ask(serving: &Serving, sql: &str) -> Result<(SchemaRef, Vec<RecordBatch>), String> {
    serving.block_on(async {
        let mut client = client(serving, "protected").await;
        client.set_token(serving.token.clone());
        let mut statement = client.prepare(sql.to_owned(), None).await.map_err(|it| told(&it))?;
        let info = statement.execute().await.map_err(|it| told(&it))?;
        rows(&mut client, info).await.map_err(|it| told(&it))
    })
}

/// The rows of a statement, of which the first are taken.
pub fn stream(serving: &Serving, sql: &str) -> FlightRecordBatchStream {
    serving.block_on(async {
        let client = analyst(serving, "quorate").await;
        begun(client, sql).await
    })
}

/// The same with the analyst's token.
pub fn stream_by_token(serving: &Serving, sql: &str) -> FlightRecordBatchStream {
    serving.block_on(async {
        let mut client = client(serving, "quorate").await;
        client.set_token(serving.token.clone());
        begun(client, sql).await
    })
}

async fn begun(mut client: FlightSqlServiceClient<Channel>, sql: &str) -> FlightRecordBatchStream {
    let info = client.execute(sql.to_owned(), None).await.unwrap();
    let mut stream = client.do_get(info.endpoint[0].ticket.clone().unwrap()).await.unwrap();
    assert!(stream.try_next().await.unwrap().is_some());
    stream
}

#[test]
fn statements_run_prepared_and_at_once_and_a_handle_is_all_there_is() {
    let serving = Serving::new();
    serving.block_on(async {
        let mut client = analyst(&serving, "protected").await;
        let sql = "SELECT gender, COUNT(DISTINCT subscriber_id) AS people FROM subscriber GROUP BY gender";
        let info = client.execute(sql.to_owned(), None).await.unwrap();
        let first = rows(&mut client, info).await.unwrap();
        assert_eq!(first.0.field(0).name(), "gender");
        let mut statement = client.prepare(sql.to_owned(), None).await.unwrap();
        assert_eq!(statement.dataset_schema().unwrap().fields().len(), 4);
        let info = statement.execute().await.unwrap();
        assert_eq!(rows(&mut client, info).await.unwrap().1, first.1, "it stands");
        statement.close().await.unwrap();
        let mut bound = client.prepare("SELECT $1::bigint + 1 AS n".to_owned(), None).await.unwrap();
        assert_eq!(bound.parameter_schema().unwrap().fields().len(), 1);
        let values: ArrayRef = std::sync::Arc::new(Int64Array::from(vec![41]));
        bound.set_parameters(RecordBatch::try_from_iter([("$1", values)]).unwrap()).unwrap();
        let info = bound.execute().await.unwrap();
        let (_, found) = rows(&mut client, info).await.unwrap();
        assert_eq!(found[0].column(0).as_ref(), &Int64Array::from(vec![42]));
    });
    let charges = engine::run::read_ledger(&serving.operator.instance).unwrap().charges().len();
    assert_eq!(charges, 1);
}

#[test]
fn what_clients_look_up_first_is_there() {
    let serving = Serving::new();
    serving.block_on(async {
        let mut client = analyst(&serving, "protected").await;
        let info = client.get_catalogs().await.unwrap();
        assert_eq!(rows(&mut client, info).await.unwrap().1[0].num_rows(), 1);
        let schemas = CommandGetDbSchemas { catalog: None, db_schema_filter_pattern: None };
        let info = client.get_db_schemas(schemas).await.unwrap();
        assert!(rows(&mut client, info).await.unwrap().1[0].num_rows() >= 1);
        let tables = CommandGetTables {
            catalog: None,
            db_schema_filter_pattern: Some("protected".to_owned()),
            table_name_filter_pattern: None,
            table_types: Vec::new(),
            include_schema: true,
        };
        let info = client.get_tables(tables).await.unwrap();
        assert!(rows(&mut client, info).await.unwrap().1[0].num_rows() >= 3);
        let info = client.get_table_types().await.unwrap();
        assert_eq!(rows(&mut client, info).await.unwrap().1[0].num_rows(), 2);
    });
}

#[test]
fn whoever_shows_nothing_is_let_in_nowhere() {
    let serving = Serving::new();
    serving.block_on(async {
        let mut client = client(&serving, "quorate").await;
        for (user, password) in [("analyst", "wrong"), ("nobody", PASSWORD), ("", "")] {
            let refused = client.handshake(user, password).await.unwrap_err().to_string();
            assert!(refused.contains("the login failed"), "{refused}");
        }
        for token in ["", "nonsense"] {
            client.set_token(token.to_owned());
            let refused =
                client.execute("SELECT 1".to_owned(), None).await.unwrap_err().to_string();
            assert!(refused.contains("the login failed"), "{refused}");
        }
        assert_eq!(
            Code::Unauthenticated.description(),
            "The request does not have valid authentication credentials"
        );
    });
}

/// The token from a password handshake becomes invalid when the password changes.
#[test]
fn a_login_ends_with_its_password() {
    let serving = Serving::new();
    serving.block_on(async {
        let mut client = analyst(&serving, "quorate").await;
        client.execute("SELECT 1".to_owned(), None).await.unwrap();
        serving.set_password("analyst", "another horse battery");
        let refused = client.execute("SELECT 1".to_owned(), None).await.unwrap_err().to_string();
        assert!(refused.contains("the login failed"), "{refused}");
        client.set_token(serving.token.clone());
        client.execute("SELECT 1".to_owned(), None).await.unwrap();
    });
}

/// A handshake with a token that is for released tables alone gives no login for questions.
pub fn a_token_of_released_tables_stays_one(serving: &Serving) {
    let token = serving.token_for_released();
    serving.block_on(async {
        let channel =
            Endpoint::new(format!("http://{}", serving.flight)).unwrap().connect().await.unwrap();
        let mut raw = arrow_flight::flight_service_client::FlightServiceClient::new(channel);
        let mut request =
            tonic::Request::new(futures::stream::iter([arrow_flight::HandshakeRequest::default()]));
        request.metadata_mut().insert("authorization", format!("Bearer {token}").parse().unwrap());
        let told = raw.handshake(request).await.unwrap();
        let bearer = told.metadata().get("authorization").unwrap().to_str().unwrap().to_owned();
        let mut client = client(serving, "protected").await;
        client.set_token(bearer.strip_prefix("Bearer ").unwrap().to_owned());
        let sql = "SELECT gender, COUNT(DISTINCT subscriber_id) FROM subscriber GROUP BY gender";
        let refused = client.execute(sql.to_owned(), None).await.unwrap_err().to_string();
        assert!(refused.contains("A08"), "{refused}");
    });
}

/// What plain Flight clients ask: which tables there are, what columns they have, and their rows.
#[test]
fn released_tables_are_flights() {
    let serving = super::harm::published();
    let token = serving.token.clone();
    serving.block_on(async {
        let channel = Endpoint::new(format!("http://{}", serving.flight)).unwrap();
        let mut client = FlightClient::new(channel.connect().await.unwrap());
        client.add_header("authorization", &format!("Bearer {token}")).unwrap();
        let all: Vec<FlightInfo> =
            client.list_flights("").await.unwrap().try_collect().await.unwrap();
        let paths: Vec<String> =
            all.iter().map(|it| it.flight_descriptor.clone().unwrap().path.join(".")).collect();
        let whole: Vec<_> = paths
            .iter()
            .filter(|it| {
                !["released.residents__", "released.dim_", "figures."]
                    .iter()
                    .any(|start| it.starts_with(start))
            })
            .collect();
        assert!(paths.iter().any(|path| path == "figures.residents"));
        let estimates = ["estimates.residents", "estimates.residents_by_group"];
        assert_eq!(whole, [["released.residents", "released.residents_all"], estimates].concat());
        let columns = all[0].clone().try_decode_schema().unwrap();
        let descriptor = all[0].flight_descriptor.clone().unwrap();
        assert_eq!(client.get_schema(descriptor).await.unwrap(), columns);
        let ticket = all[0].endpoint[0].ticket.clone().unwrap();
        let rows: Vec<RecordBatch> =
            client.do_get(ticket).await.unwrap().try_collect().await.unwrap();
        assert!(
            rows[0].num_rows() > 0 && rows[0].schema().field(0).name() == columns.field(0).name()
        );
    });
}
