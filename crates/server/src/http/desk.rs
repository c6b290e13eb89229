//! The endpoints of the operator's care desk, which has verified that its caller holds a number.

use axum::Json;
use axum::extract::{Request, State};
use axum::response::IntoResponse;
use error::{Code, Error};
use serde_json::json;
use utoipa::ToSchema;

use super::answer::{Failure, Problem};
use super::login::{Caller, login};
use super::{Answer, Served, origin};
use crate::body;
use crate::service::{Login, Service};

/// A subscriber.
#[derive(serde::Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct Subscriber {
    /// The number, in any format that files may have.
    #[schema(example = "07700 900001")]
    number: String,
}

/// Excludes a person from everything that is counted from now on. Needs a token for objections.
#[utoipa::path(
    post,
    path = "/v1/objections",
    request_body = Subscriber,
    responses(
        (status = 200, description = "`held`, `receipt` (null where nothing is held), and `effect` to read to the person", body = Object),
        (status = 400, description = "The number is invalid", body = Failure),
        (status = 403, description = "The login is not for objections", body = Failure),
        (status = 503, description = "Records are being loaded; send it again later", body = Failure),
    )
)]
pub(super) async fn object(State(service): Served, caller: Caller, request: Request) -> Answer {
    let (login, number) = read(service, &caller, request).await?;
    Ok(Json(service.at_desk(login, move |desk| desk.object(&number)).await?).into_response())
}

/// The code with which a person objects on the public page, today or tomorrow. Needs a token for objections.
#[utoipa::path(
    post,
    path = "/v1/objection-codes",
    request_body = Subscriber,
    responses(
        (status = 200, description = "`code`", body = Object),
        (status = 400, description = "The number is invalid", body = Failure),
        (status = 403, description = "The login is not for objections", body = Failure),
    )
)]
pub(super) async fn code(State(service): Served, caller: Caller, request: Request) -> Answer {
    let (login, number) = read(service, &caller, request).await?;
    let code = service.at_desk(login, move |desk| desk.code(&number)).await?;
    Ok(Json(json!({ "code": code })).into_response())
}

async fn read(
    service: &'static Service,
    caller: &Caller,
    request: Request,
) -> Result<(Login, String), Problem> {
    let login = login(service, caller).await?;
    origin::check(request.headers(), request.uri())?;
    let (body, _held) =
        body::whole(&service.limits, login.user.name.as_str(), request.into_body()).await?;
    // The parser's message may repeat the number.
    let unread =
        |_| Error::input(Code::I54, "the request cannot be read").allowed("{\"number\": \"…\"}");
    let Subscriber { number } = serde_json::from_slice(&body).map_err(unread)?;
    Ok((login, number))
}
