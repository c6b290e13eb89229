//! What a request is answered with: a page, a refusal or a file, and the headers of all of them.
//!
//! Source: Content Security Policy Level 3; OWASP Secure Headers.

use std::io::Write;

use axum::Extension;
use axum::body::Body;
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use error::{Error, Kind};
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};
use server::Refused;
use server::http::Problem;

use crate::visible::is_invisible;

/// Pages use this server's own files and nothing else: no inline script or style, no other host, no frame.
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; \
     form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// The media type of pages.
pub const HTML: &str = "text/html; charset=utf-8";

/// The media type of tables.
pub const CSV: &str = "text/csv; charset=utf-8";

/// What a page's function returns.
pub type Answer<T = Page> = Result<T, Refusal>;

/// A template and its values.
#[derive(Clone)]
pub struct Page {
    pub template: &'static str,
    pub values: Value,
    status: StatusCode,
}

impl Page {
    pub const fn new(template: &'static str, values: Value) -> Self {
        Self { template, values, status: StatusCode::OK }
    }

    /// The same page with a refusal at its top, so that what was typed into it is not lost.
    ///
    /// # Errors
    /// The refusal itself, if it leads to the sign-in page.
    pub fn refusing(mut self, refusal: Refusal) -> Answer {
        let Refusal::Page(status, told) = refusal else { return Err(refusal) };
        self.values["refusal"] = told;
        Ok(Self { status, ..self })
    }
}

impl IntoResponse for Page {
    fn into_response(self) -> Response {
        (self.status, Extension(self)).into_response()
    }
}

/// Why a page is not shown.
#[derive(Clone, Debug)]
pub enum Refusal {
    /// Nobody is signed in.
    SignIn,
    /// The parts of an error of the service, or the key of a text as `text`.
    Page(StatusCode, Value),
}

impl Refusal {
    /// A refusal in the portal's own words.
    pub fn of(status: StatusCode, text: &str) -> Self {
        Self::Page(status, json!({ "text": text }))
    }

    pub fn not_found() -> Self {
        Self::of(StatusCode::NOT_FOUND, "refusal.not_found")
    }

    /// An error for the operator's staff, who are also told what is wrong with their input or their files.
    pub fn for_staff(cause: Error) -> Self {
        match cause.kind() {
            Kind::Input => Self::Page(StatusCode::BAD_REQUEST, cause.to_json()["error"].take()),
            _ => cause.into(),
        }
    }
}

impl From<Problem> for Refusal {
    fn from(cause: Problem) -> Self {
        Self::Page(cause.status(), cause.into_told())
    }
}

impl From<Error> for Refusal {
    fn from(cause: Error) -> Self {
        if !cause.is_for_clients() {
            // The browser learns only the code.
            tracing::error!(code = cause.code().as_str(), what = %cause, "portal");
        }
        Problem::from(cause).into()
    }
}

impl From<Refused> for Refusal {
    fn from(cause: Refused) -> Self {
        match cause {
            Refused::Wrong => Self::of(StatusCode::FORBIDDEN, "sign_in.wrong"),
            cause => Problem::from(cause).into(),
        }
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        match Page::new("refusal.html", json!({})).refusing(self) {
            Ok(page) => page.into_response(),
            Err(sign_in) => Extension(sign_in).into_response(),
        }
    }
}

/// A file that the browser saves and never opens as a page of this server.
pub fn attachment(name: &str, kind: &'static str, content: impl Into<Body>) -> Response {
    saved(name, ([(header::CONTENT_TYPE, kind)], content.into()).into_response())
}

/// Marks a response as a file to save.
pub fn saved(name: &str, mut response: Response) -> Response {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let mut header = format!("attachment; filename=\"{}\"", name.replace(|it| !is_plain(it), "_"));
    // Browsers prefer the name in any script (RFC 6266).
    if !name.is_ascii() {
        let name = name.replace(|it: char| it.is_ascii() && !is_plain(it) || is_invisible(it), "_");
        header.push_str("; filename*=UTF-8''");
        header.extend(form_urlencoded::byte_serialize(name.as_bytes()));
    }
    if let Ok(value) = HeaderValue::try_from(header) {
        response.headers_mut().insert(header::CONTENT_DISPOSITION, value);
    }
    response
}

/// Whether a value of `Accept-Encoding` names gzip.
pub fn accepts_gzip(accepted: &str) -> bool {
    accepted.split(',').any(|it| it.trim() == "gzip")
}

/// Gives a response its content, with gzip if the client accepts it.
pub fn compressed(accepted: &str, mut response: Response, content: Vec<u8>) -> Response {
    let gzip = || {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(&content).and_then(|()| encoder.finish()).ok()
    };
    let packed = accepts_gzip(accepted).then(gzip).flatten();
    let headers = response.headers_mut();
    headers.remove(header::CONTENT_LENGTH);
    headers.insert(header::VARY, HeaderValue::from_static("accept-encoding"));
    if packed.is_some() {
        headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    }
    response.map(|_| packed.unwrap_or(content).into())
}

/// Adds the security headers that a response does not set itself.
pub async fn secured(mut response: Response) -> Response {
    for (name, value) in [
        (header::CONTENT_SECURITY_POLICY, POLICY),
        (header::CACHE_CONTROL, "no-store"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::X_FRAME_OPTIONS, "DENY"),
        // With `no-referrer`, browsers hide the origin of our own forms.
        (header::REFERRER_POLICY, "same-origin"),
        (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
        (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
    ] {
        response.headers_mut().entry(name).or_insert(HeaderValue::from_static(value));
    }
    response
}
