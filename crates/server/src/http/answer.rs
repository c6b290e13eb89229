//! Answers and problems, as bytes.

use std::io;
use std::path::Path;

use arrow::error::ArrowError;
use axum::Json;
use axum::body::Body;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use error::{Code, Error};
use futures::stream;
use query::{Described, sql_type};
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::written::{Column, Format, Written};
use crate::body::{self, Unread};
use crate::guarded::taken;
use crate::postgres::client::Wrong;
use crate::postgres::wrong;
use crate::service::Refused;
use crate::service::rows::Answer;
use crate::statuses;

const FORMATS: [(Format, &str); 4] = [
    (Format::Json, "application/json"),
    (Format::Csv, "text/csv"),
    (Format::Arrow, "application/vnd.apache.arrow.stream"),
    (Format::Parquet, "application/vnd.apache.parquet"),
];

impl Format {
    /// The first format that the client accepts; JSON by default.
    ///
    /// # Errors
    /// 406 if the client accepts none of our formats.
    pub fn of(headers: &HeaderMap) -> Result<Self, Problem> {
        let accepted = headers.get(header::ACCEPT).and_then(|it| it.to_str().ok()).unwrap_or("*/*");
        let mut accepted = accepted.split(',').filter_map(|it| it.split(';').next()).map(str::trim);
        let known = |it: &str| match it {
            "*/*" | "application/*" => Some(Self::Json),
            "text/*" => Some(Self::Csv),
            it => FORMATS.iter().find(|known| known.1 == it).map(|known| known.0),
        };
        accepted.find_map(known).ok_or_else(|| Problem {
            status: StatusCode::NOT_ACCEPTABLE,
            told: json!({ "what": "none of the accepted formats is available",
                          "allowed": FORMATS.map(|it| it.1).join(", ") }),
        })
    }

    fn content_type(self) -> &'static str {
        FORMATS.iter().find(|it| it.0 == self).map_or("application/octet-stream", |it| it.1)
    }
}

fn failed(cause: &ArrowError) -> Error {
    Error::fault(Code::F20, cause.to_string())
}

/// The rows of an answer in JSON.
#[derive(ToSchema)]
#[expect(dead_code, clippy::struct_field_names, reason = "it describes what is written")]
pub struct Rows {
    /// Names and types of the columns.
    columns: Vec<Column>,
    /// One object per row, keyed by column name.
    #[schema(value_type = Vec<Object>)]
    rows: Value,
    /// What was charged, and how many groups are not published.
    notices: Vec<String>,
}

/// An answer in a format.
///
/// # Errors
/// An answer that cannot be written.
pub fn response(answer: Answer, format: Format) -> Result<Response, Problem> {
    let notices = answer.notices.clone();
    let written = Written::new(answer, format).map_err(|cause| failed(&cause))?;
    let late = || io::Error::from(io::ErrorKind::TimedOut);
    // Writing a long value takes long, and must not hold a thread that serves requests.
    let parts = stream::try_unfold(written, |mut written| async {
        let next = tokio::task::spawn_blocking(move || (written.next(), written));
        let (part, written) = next.await?;
        Ok::<_, io::Error>(part.transpose()?.map(|it| (it, written)))
    });
    let body = Body::from_stream(taken(parts, late));
    let mut response = ([(header::CONTENT_TYPE, format.content_type())], body).into_response();
    for notice in notices {
        if let Ok(value) = HeaderValue::try_from(notice) {
            response.headers_mut().append(HeaderName::from_static("quorate-notice"), value);
        }
    }
    Ok(response)
}

/// A table, described.
pub fn table(of: &Described) -> Value {
    let columns = of.columns.fields().iter().zip(&of.comments).map(|(field, comment)| {
        json!({ "name": field.name(), "type": sql_type(field.data_type()), "comment": comment })
    });
    let kind = if of.is_released() { "released" } else { "question" };
    json!({ "schema": of.schema, "name": of.name, "kind": kind, "comment": of.summary,
            "columns": columns.collect::<Vec<_>>() })
}

/// The digest of a release file, from its manifest if that lists it.
pub fn tag(folder: &Path, name: &str) -> Option<HeaderValue> {
    let manifest = std::fs::read(folder.join("manifest.json")).ok()?;
    let digest = match name {
        "manifest.json" => blake3::hash(&manifest).to_hex().to_string(),
        // A proof is written after the manifest, and again when a witness has signed.
        name if register::is_proof(name) => {
            blake3::hash(&std::fs::read(folder.join(name)).ok()?).to_hex().to_string()
        }
        name => {
            let told: Value = serde_json::from_slice(&manifest).ok()?;
            told["files"][name].as_str()?.to_owned()
        }
    };
    HeaderValue::try_from(format!("\"{digest}\"")).ok()
}

/// The content type of a file, by its name.
pub fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("csv") => "text/csv; charset=utf-8",
        Some("json") => "application/json",
        Some("js") => "text/javascript; charset=utf-8",
        Some("html") => "text/html; charset=utf-8",
        Some("tlog-proof" | "note") => "text/plain; charset=utf-8",
        Some("parquet") => "application/vnd.apache.parquet",
        _ => "application/octet-stream",
    }
}

/// An error response.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what is written")]
pub struct Failure {
    /// The error.
    error: ErrorDetails,
}

/// What went wrong, and what to do.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what is written")]
#[schema(as = Told)]
struct ErrorDetails {
    /// The error message.
    what: String,
    /// The code of docs/errors.md, or the SQLSTATE of PostgreSQL.
    code: Option<String>,
    /// The line of the statement, and the position in it.
    place: Option<String>,
    /// The file or setting that it is about.
    r#where: Option<String>,
    /// What would have been allowed.
    allowed: Option<String>,
    /// What to do.
    r#do: Option<String>,
}

/// A value of a parameter, or a list of values, as for `= ANY($1)`; null means no value.
#[derive(ToSchema)]
#[serde(untagged)]
#[expect(dead_code, reason = "it describes what is read")]
pub enum Parameter {
    /// One value.
    One(Plain),
    /// Values of one type.
    List(Vec<Option<Plain>>),
}

/// A string, a number or a boolean.
#[derive(ToSchema)]
#[serde(untagged)]
#[expect(dead_code, reason = "it describes what is read")]
pub enum Plain {
    /// A string, or a date: `2026-10-05`.
    Text(String),
    /// An integer.
    Whole(i64),
    /// A decimal: `numeric`, with all its digits.
    Number(f64),
    /// True or false.
    Flag(bool),
}

/// The tables of a database.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what is written")]
pub struct Tables {
    tables: Vec<Table>,
}

/// A table.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what is written")]
struct Table {
    schema: String,
    name: String,
    /// `released`, which costs nothing, or `question`.
    kind: String,
    comment: String,
    columns: Vec<Field>,
}

/// A column of a table.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what is written")]
struct Field {
    name: String,
    r#type: String,
    comment: String,
}

/// What was published.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what is written")]
pub struct Releases {
    releases: Vec<Release>,
}

/// A release.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what is written")]
struct Release {
    id: String,
    product: String,
    /// The month.
    period: String,
    /// The release that replaces it, if any.
    superseded_by: Option<String>,
    /// The names of its files.
    files: Vec<String>,
}

/// Why a request is not answered: what, where, what is allowed and what to do.
#[derive(Debug)]
pub struct Problem {
    status: StatusCode,
    told: Value,
}

impl Problem {
    /// The resource does not exist.
    pub(crate) fn not_found(what: &str) -> Self {
        Self { status: StatusCode::NOT_FOUND, told: json!({ "what": what }) }
    }

    /// A request that is wrong in a way that the client may be told in full.
    pub(super) fn wrong_request(cause: &Error) -> Self {
        Self { status: StatusCode::BAD_REQUEST, told: cause.to_json()["error"].take() }
    }

    /// Its status.
    #[must_use]
    pub const fn status(&self) -> StatusCode {
        self.status
    }

    /// What the client may be told: `what`, and where known `code`, `place`, `where`, `allowed` and `do`.
    #[must_use]
    pub fn into_told(self) -> Value {
        self.told
    }

    /// Nobody is logged in.
    pub(crate) fn nobody() -> Self {
        let told = json!({ "what": "the login failed: wrong user, password or token",
                           "do": "send Authorization: Basic or Bearer" });
        Self { status: StatusCode::UNAUTHORIZED, told }
    }

    /// A header that is neither on nor off.
    pub(crate) fn no_flag() -> Self {
        let told = json!({ "what": "the headers Quorate-Fresh, Quorate-Intervals, Quorate-Ranges and Quorate-Weighted must be on or off", "allowed": "on, off" });
        Self { status: StatusCode::BAD_REQUEST, told }
    }

    /// A header of ours that is unknown, or whose value is not UTF-8.
    pub(crate) fn no_header(name: &str, known: &[&str]) -> Self {
        let told = json!({ "what": format!("the header {name} is unknown, or its value is not UTF-8"), "allowed": known.join(", ") });
        Self { status: StatusCode::BAD_REQUEST, told }
    }

    /// A body that is not declared as JSON.
    pub(crate) fn no_json(kind: &str) -> Self {
        let told = json!({ "what": format!("the request has the type {:?}", kind.trim()),
                           "allowed": "application/json",
                           "do": "send Content-Type: application/json; with curl, use --json" });
        Self { status: StatusCode::UNSUPPORTED_MEDIA_TYPE, told }
    }

    /// A browser request on behalf of another site's page.
    pub(crate) fn elsewhere() -> Self {
        let told = json!({ "what": "the request comes from a page of another site",
                           "allowed": "programs, and pages of this server" });
        Self { status: StatusCode::FORBIDDEN, told }
    }

    /// A body that is not a valid request.
    pub(crate) fn body(cause: &serde_json::Error) -> Self {
        let told = json!({ "what": format!("the request cannot be read: {cause}"),
                           "allowed": "{\"sql\": …, \"database\": …, \"purpose\": …, \"fresh\": …, \"intervals\": …, \"ranges\": …, \"weighted\": …, \"period\": …, \"within\": …, \"parameters\": […]}" });
        Self { status: StatusCode::BAD_REQUEST, told }
    }
}

impl From<Refused> for Problem {
    fn from(cause: Refused) -> Self {
        match cause {
            Refused::Wrong => Self::nobody(),
            Refused::Error(cause) => cause.into(),
            Refused::TooMany(cause) => {
                let told = json!({ "what": cause.to_string() });
                Self { status: StatusCode::TOO_MANY_REQUESTS, told }
            }
        }
    }
}

impl From<Unread> for Problem {
    fn from(cause: Unread) -> Self {
        let told = |what: &str, allowed: String| json!({ "what": format!("the request was not read: {what}"), "allowed": allowed });
        match cause {
            Unread::Full(cause) => cause.into(),
            Unread::Late => {
                let told = told("it did not arrive in time", format!("{} s", body::TIME.as_secs()));
                Self { status: StatusCode::REQUEST_TIMEOUT, told }
            }
            Unread::Long => {
                let told = told("it is too long", format!("{} bytes", body::MOST));
                Self { status: StatusCode::PAYLOAD_TOO_LARGE, told }
            }
            Unread::Broken(cause) => {
                let told = told(&cause, "a complete request".to_owned());
                Self { status: StatusCode::BAD_REQUEST, told }
            }
        }
    }
}

impl From<Error> for Problem {
    fn from(cause: Error) -> Self {
        let status = statuses::of_error(&cause).http;
        let told = if cause.is_for_clients() {
            cause.to_json()["error"].clone()
        } else {
            json!({ "code": cause.code().as_str(),
                    "what": "the service cannot answer now; tell the operator this code" })
        };
        Self { status, told }
    }
}

impl From<Wrong> for Problem {
    fn from(cause: Wrong) -> Self {
        let said = match cause {
            Wrong::Ours(cause) => return cause.into(),
            Wrong::Said(said) => said,
        };
        Self { status: statuses::of_sqlstate(&said.code).http, told: wrong::parts(&said) }
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = (self.status, Json(json!({ "error": self.told }))).into_response();
        if self.status == StatusCode::UNAUTHORIZED {
            let ways = HeaderValue::from_static("Basic realm=\"quorate\", Bearer");
            response.headers_mut().insert(header::WWW_AUTHENTICATE, ways);
        }
        response
    }
}
