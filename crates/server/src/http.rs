//! HTTP: statements, estimates, maps, tables, releases and their files; health and metrics; the API description.
//!
//! Source: interfaces §10; governance §7; OpenAPI 3.1; RFC 7617, RFC 6750, RFC 9457.

mod answer;
mod desk;
mod estimate;
mod login;
mod origin;
mod written;

use std::io;

use axum::body::Body;
use axum::extract::{Path, Request, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{any, get};
use axum::{Json, Router};
use engine::run::Life;
use futures::{StreamExt, TryStreamExt};
use serde_json::json;
use tower_http::services::ServeFile;
use utoipa::{OpenApi, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

pub use self::answer::Problem;
use self::login::{Caller, Said, Schemes};
pub use self::origin::is_own;
use self::written::Format;
use crate::listen::Port;
use crate::literal::written_into;
use crate::postgres::client;
use crate::service::{Asker, Service};
use crate::{Answered, body, headers, web};

/// Serves a port until `stop` completes, then finishes the requests in progress.
///
/// # Errors
/// An I/O error when the socket fails.
pub async fn run(port: Port, stop: impl Future<Output = ()> + Send) -> io::Result<()> {
    let routes = routes(port.service);
    web::run(port, "http", routes, stop).await
}

/// The same with `pages` at every path that the interface does not have; they set their own headers.
///
/// # Errors
/// An I/O error when the socket fails.
pub async fn run_with(
    port: Port,
    pages: Router,
    stop: impl Future<Output = ()> + Send,
) -> io::Result<()> {
    let routes = routes(port.service).fallback_service(pages);
    web::run(port, "http", routes, stop).await
}

/// An answer as CSV, written while the client reads it.
///
/// # Errors
/// An answer that cannot be written.
pub fn csv(told: Answered) -> Result<Response, Problem> {
    answer::response(told, Format::Csv)
}

type Served = State<&'static Service>;
type Answer = std::result::Result<Response, Problem>;

/// What is described at `/openapi.json`.
#[derive(OpenApi)]
#[openapi(
    info(
        title = "Quorate",
        description = "Statistics about groups of 50 people or more. Released tables are free; questions are \
                       charged. Log in with Basic (user and password) or Bearer (a token)."
    ),
    modifiers(&Schemes),
    security(("password" = []), ("token" = []))
)]
struct Description;

/// The endpoints, and their description.
fn described() -> (Router<&'static Service>, utoipa::openapi::OpenApi) {
    OpenApiRouter::with_openapi(Description::openapi())
        .routes(routes!(query))
        .routes(routes!(estimate::estimate))
        .routes(routes!(estimate::places))
        .routes(routes!(tables))
        .routes(routes!(releases))
        .routes(routes!(release_file))
        .routes(routes!(notices))
        .routes(routes!(desk::object))
        .routes(routes!(desk::code))
        .split_for_parts()
}

/// The OpenAPI description that `/openapi.json` serves.
#[must_use]
pub fn description() -> serde_json::Value {
    json!(described().1)
}

fn routes(service: &'static Service) -> Router {
    let (described, description) = described();
    let routes = described
        .route("/openapi.json", get(move || std::future::ready(Json(description.clone()))))
        .route("/healthz", get(|| async { "ok\n" }))
        .route("/readyz", get(ready))
        .route("/metrics", get(metrics))
        .with_state(service)
        .route("/v1/{*unknown}", any(unknown))
        .fallback(unknown);
    headers::with(routes, headers::SERVICE, "no-store")
}

async fn unknown() -> Problem {
    Problem::not_found("not found; /docs lists the endpoints")
}

async fn ready(State(service): Served) -> Answer {
    service.ready().await?;
    Ok("ready\n".into_response())
}

async fn metrics(State(service): Served, caller: Caller) -> Answer {
    login::operator(service, &caller).await?;
    let kind = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    Ok(([(header::CONTENT_TYPE, kind)], service.watched().await).into_response())
}

/// A statement.
#[derive(Debug, serde::Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct Asked {
    /// One statement.
    #[schema(example = "SELECT * FROM released.presence LIMIT 10")]
    sql: String,
    /// `figures` or `quorate`, where nothing is charged, or `protected`.
    #[serde(default)]
    database: Option<String>,
    /// What the numbers are for, in the words of the agreement; needed for a question.
    #[serde(default)]
    purpose: Option<String>,
    /// Whether to measure the questions again, each with a new charge, even if an answer is stored.
    #[serde(default)]
    fresh: Option<bool>,
    /// Whether to add the interval of each number, as `<name>_lo` and `<name>_hi`; true by default.
    #[serde(default)]
    intervals: Option<bool>,
    /// Whether these bounds of numbers about stays are their ranges, which include the method's error.
    #[serde(default)]
    ranges: Option<bool>,
    /// Whether counts and sums are of the adult population, and not of customers.
    #[serde(default)]
    weighted: Option<bool>,
    /// The month of questions that name no day; the newest of the agreement by default.
    #[serde(default)]
    #[schema(example = "2026-10")]
    period: Option<String>,
    /// The required accuracy: half the width of the 95 % interval, in people, as `200` or `2% of 10000`. Lower accuracy costs less.
    #[serde(default)]
    #[schema(example = "200", value_type = Option<String>)]
    within: Option<Accuracy>,
    /// The values of `$1`, `$2` and so on.
    #[serde(default)]
    #[schema(value_type = Vec<Option<answer::Parameter>>)]
    parameters: Vec<Box<serde_json::value::RawValue>>,
}

/// An accuracy, as written in JSON.
#[derive(Debug, serde::Deserialize)]
#[serde(untagged)]
enum Accuracy {
    People(u32),
    Text(String),
}

impl Accuracy {
    fn text(self) -> String {
        match self {
            Self::People(people) => people.to_string(),
            Self::Text(text) => text,
        }
    }
}

/// Answers a statement in JSON, CSV, an Arrow stream or Parquet, depending on `Accept`.
///
/// What was charged, and how many groups are not published, is reported in the header `Quorate-Notice`, and in JSON as
/// `notices`.
#[utoipa::path(
    post,
    path = "/v1/query",
    request_body = Asked,
    responses(
        (status = 200, description = "The answer", content(
            (answer::Rows = "application/json"),
            (String = "text/csv"),
            (Vec<u8> = "application/vnd.apache.arrow.stream"),
            (Vec<u8> = "application/vnd.apache.parquet"),
        )),
        (status = 400, description = "The request cannot be understood", body = answer::Failure),
        (status = 401, description = "Not logged in", body = answer::Failure),
        (status = 403, description = "Refused by a rule, the policy, a role or an agreement", body = answer::Failure),
        (status = 415, description = "The request is not marked as JSON", body = answer::Failure),
        (status = 429, description = "The budget does not allow it", body = answer::Failure),
        (status = 500, description = "Internal error; the operator can find the cause in the log", body = answer::Failure),
    )
)]
async fn query(State(service): Served, caller: Caller, request: Request) -> Answer {
    let format = Format::of(request.headers())?;
    let login = login::partner(service, &caller).await?;
    origin::check(request.headers(), request.uri())?;
    let user = login.user.name.as_str();
    let (body, _held) = body::whole(&service.limits, user, request.into_body()).await?;
    let (asked, sql) = Asked::read(&body)?;
    let within = asked.within.map(Accuracy::text);
    let said = Said {
        database: asked.database.as_deref(),
        purpose: asked.purpose.as_deref(),
        fresh: asked.fresh,
        intervals: asked.intervals,
        ranges: asked.ranges,
        weighted: asked.weighted,
        within: within.as_deref(),
    };
    let call = caller.call(caller.asker(login, said)?, asked.period.as_deref())?;
    let told = client::read(service, &call, sql).await?;
    answer::response(told, format)
}

impl Asked {
    /// Parses the request and writes the values into the statement; they are not kept afterwards.
    fn read(body: &[u8]) -> std::result::Result<(Self, String), Problem> {
        let mut asked: Self =
            serde_json::from_slice(body).map_err(|cause| Problem::body(&cause))?;
        let values = std::mem::take(&mut asked.parameters);
        let sql = written_into(&asked.sql, &values)?;
        Ok((asked, sql))
    }
}

/// The tables that a statement can use, with their columns and descriptions.
#[utoipa::path(
    get,
    path = "/v1/tables",
    params(("database" = Option<String>, Query, description = "`figures`, `quorate` or `protected`")),
    responses(
        (status = 200, description = "The tables", body = answer::Tables),
        (status = 401, description = "Not logged in", body = answer::Failure),
        (status = 404, description = "There is no such database", body = answer::Failure),
    )
)]
async fn tables(
    State(service): Served,
    caller: Caller,
    axum::extract::Query(of): axum::extract::Query<Database>,
) -> Answer {
    let login = login::partner(service, &caller).await?;
    let asker =
        caller.asker(login, Said { database: of.database.as_deref(), ..Said::default() })?;
    let tables = service.tables(asker.database).await?;
    let tables: Vec<_> = tables.iter().map(answer::table).collect();
    Ok(Json(json!({ "tables": tables })).into_response())
}

/// The database to describe.
#[derive(serde::Deserialize)]
struct Database {
    database: Option<String>,
}

/// The published releases that the agreement names.
#[utoipa::path(
    get,
    path = "/v1/releases",
    responses(
        (status = 200, description = "Releases", body = answer::Releases),
        (status = 401, description = "Not logged in", body = answer::Failure),
    )
)]
async fn releases(State(service): Served, caller: Caller) -> Answer {
    let asker = caller.asker(login::partner(service, &caller).await?, Said::default())?;
    let releases = service.releases(&asker).await?;
    let files = service.listed_files(&asker, &releases).await?;
    let listed = |it: &Life| {
        let files = files.get(&it.id).map_or(&[][..], Vec::as_slice);
        json!({ "id": it.id, "product": it.product, "period": it.period, "superseded_by": it.superseded_by, "files": files })
    };
    let listed: Vec<_> = releases.iter().map(listed).collect();
    Ok(Json(json!({ "releases": listed })).into_response())
}

/// The notices that releases were superseded or withdrawn, with the reasons.
#[utoipa::path(
    get,
    path = "/v1/notices",
    responses(
        (status = 200, description = "`notices`: each with `at`, `release`, `superseded_by` and `reason`", body = Object),
        (status = 401, description = "Not logged in", body = answer::Failure),
    )
)]
async fn notices(State(service): Served, caller: Caller) -> Answer {
    let asker = caller.asker(login::partner(service, &caller).await?, Said::default())?;
    Ok(Json(json!({ "notices": service.notices(&asker).await? })).into_response())
}

/// A file of a release, as it was published; a part of it if a byte range is requested.
#[utoipa::path(
    get,
    path = "/v1/releases/{id}/{file}",
    params(("id" = String, Path, description = "The release"), ("file" = String, Path, description = "One of its files")),
    responses(
        (status = 200, description = "The file", body = Vec<u8>, content_type = "application/octet-stream"),
        (status = 206, description = "The requested part", body = Vec<u8>, content_type = "application/octet-stream"),
        (status = 304, description = "Unchanged, by its ETag"),
        (status = 401, description = "Not logged in", body = answer::Failure),
        (status = 404, description = "No such release or file for this login", body = answer::Failure),
    )
)]
async fn release_file(
    State(service): Served,
    caller: Caller,
    Path((id, file)): Path<(String, String)>,
    headers: HeaderMap,
) -> Answer {
    let asker = caller.asker(login::partner(service, &caller).await?, Said::default())?;
    let mut response = published_file(service, &asker, (&id, &file), &headers).await?;
    // A report needs its inline script, so a browser saves it and never opens it as a page of this server.
    let saved = HeaderValue::from_static("attachment");
    response.headers_mut().insert(header::CONTENT_DISPOSITION, saved);
    Ok(response)
}

/// A file of a release for a reader, whose download is recorded first; `headers` may ask for a range of it.
///
/// # Errors
/// 404 for a release or a file that the reader may not have; as [`Service::download`].
pub async fn published_file(
    service: &'static Service,
    asker: &Asker,
    (id, file): (&str, &str),
    headers: &HeaderMap,
) -> Answer {
    let reader = service.reader(asker);
    let known = service.releases(asker).await?;
    let missing = || Problem::not_found("there is no such release or file for this login");
    // Only names that are in both the ledger and the folder are ever opened.
    let release = known.iter().find(|it| it.id == id).ok_or_else(missing)?;
    let folder = service.run().folder(&release.id);
    let files = service.files(&release.id).await?;
    let name = files.into_iter().find(|it| *it == file).ok_or_else(missing)?;
    // Stream in parts: many clients together should not hold whole files in memory.
    let tag = answer::tag(&folder, &name);
    let said = |name| headers.get(name).filter(|it| Some(*it) == tag.as_ref());
    if let Some(tag) = said(header::IF_NONE_MATCH) {
        return Ok((StatusCode::NOT_MODIFIED, [(header::ETAG, tag.clone())]).into_response());
    }
    service.download(asker, (&release.id, &name)).await?;
    let mut file = ServeFile::new(folder.join(&name));
    let mut asked = Request::new(axum::body::Body::empty());
    // A range is useless if the client has the rest of a different file.
    let is_same = !headers.contains_key(header::IF_RANGE) || said(header::IF_RANGE).is_some();
    if let Some(range) = headers.get(header::RANGE).filter(|_| is_same) {
        asked.headers_mut().insert(header::RANGE, range.clone());
    }
    let response = file.try_call(asked).await.map_err(|_| missing())?.into_response();
    let mut response = response.map(|file| {
        let parts = file.into_data_stream().map_err(io::Error::other);
        Body::from_stream(parts.map(move |part| {
            reader.check().map_err(io::Error::other)?;
            part
        }))
    });
    let kind = answer::content_type(&name);
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(kind));
    if let Some(tag) = tag {
        response.headers_mut().insert(header::ETAG, tag);
    }
    Ok(response)
}
