//! Authenticates the caller first, then reads the body and checks its declared lengths. No message of an
//! unauthenticated caller is read.
//!
//! tonic reads a message before it authenticates the sender, and allocates the length that its first bytes claim.

use std::sync::Arc;

use access::Act;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use engine::run::of_access;
use tonic::Status;

use super::login::{nobody, refused};
use super::{Answered, Answers, framing, status};
use crate::body::{self, Unread};
use crate::limits::places::Visitor;

/// Answers a call if its caller is authenticated.
pub async fn admit(State(answers): State<Answers>, request: Request, next: Next) -> Response {
    match admitted(&answers, request).await {
        Ok(request) => next.run(request).await,
        Err(cause) => cause.into_http(),
    }
}

/// The call with its body read and its caller attached as a [`crate::service::Login`].
async fn admitted(answers: &Answers, request: Request) -> Answered<Request> {
    // A handshake needs only its header: its body is never read.
    if request.uri().path().ends_with("/Handshake") {
        return Ok(request);
    }
    let service = answers.service;
    let visitor = request.extensions().get::<Visitor>().ok_or_else(nobody)?;
    let header = request.headers().get("authorization").and_then(|it| it.to_str().ok());
    let login = answers.logins.who(service, visitor, header.unwrap_or_default()).await;
    let login = login.map_err(refused)?;
    login.user.role.check(Act::Released).map_err(|cause| status(&of_access(cause)))?;
    let (mut parts, body) = request.into_parts();
    let body = body::whole(&service.limits, login.user.name.as_str(), body).await;
    let (body, held) = body.map_err(unread)?;
    framing::messages(&body)?;
    parts.extensions.insert(login);
    parts.extensions.insert(Arc::new(held));
    Ok(Request::from_parts(parts, Body::from(body)))
}

fn unread(cause: Unread) -> Status {
    match cause {
        Unread::Late => Status::deadline_exceeded(format!(
            "the call did not arrive within {} s",
            body::TIME.as_secs()
        )),
        Unread::Long => {
            Status::resource_exhausted(format!("a call has at most {} bytes", body::MOST))
        }
        Unread::Broken(cause) => Status::cancelled(format!("the call was not read: {cause}")),
        Unread::Full(cause) => status(&cause),
    }
}
