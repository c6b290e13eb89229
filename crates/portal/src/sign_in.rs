//! Signing in with a password or with an identity provider, signing out, and choosing a language.
//!
//! Either way ends at a local account, which alone has a role. Every sign-in replaces the session cookie.

mod oidc;
mod settings;

use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use axum::{Extension, Router};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::json;
use server::Login;

use self::oidc::Attempt;
pub use self::oidc::Provider;
use crate::page::{Answer, Page, Refusal};
use crate::secret;
use crate::visit::{LANGUAGE, SESSION, Visit, Visiting, local};

/// The cookie of a sign-in that is under way at the provider: random bytes, its start, and the page that follows.
const ATTEMPT: &str = "quorate-attempt";

/// 600 s: the time for signing in at the provider.
const ATTEMPT_SECONDS: i64 = 600;

/// Where the provider sends the browser back to.
const CALLBACK: &str = "/sign-in/callback";

pub fn routes() -> Router {
    Router::new()
        .route(
            "/sign-in",
            get(|Extension(visit): Visiting| async move { form(&visit) }).post(by_password),
        )
        .route("/sign-in/provider", get(to_provider))
        .route(CALLBACK, get(from_provider))
        .route("/sign-out", post(sign_out))
        .route("/language/{code}", get(language))
}

fn form(visit: &Visit) -> Page {
    let provider = visit.portal.provider.as_ref().map(Provider::name);
    let next = local(visit.field("next"));
    Page::new(
        "sign_in.html",
        json!({ "provider": provider, "next": next, "name": visit.field("name") }),
    )
}

async fn by_password(Extension(visit): Visiting) -> Answer<Response> {
    let [name, password] = ["name", "password"].map(|it| visit.field(it).to_owned());
    match visit.portal.service.by_password(&visit.from, name, password).await {
        Ok(login) => begin(&visit, login, visit.field("next")),
        Err(cause) => Ok(form(&visit).refusing(cause.into())?.into_response()),
    }
}

/// Begins a session under a new cookie, and goes on to the page that was wanted.
pub fn begin(visit: &Visit, login: Login, next: &str) -> Answer<Response> {
    let cookie = secret::random()?;
    visit.portal.sessions.end(&visit.browser);
    visit.portal.sessions.begin(&cookie, login, visit.now());
    let mut response = Redirect::to(local(next)).into_response();
    visit.set_cookie(&mut response, SESSION, &cookie);
    Ok(response)
}

async fn to_provider(Extension(visit): Visiting) -> Answer<Response> {
    let provider = visit.portal.provider.as_ref().ok_or_else(Refusal::not_found)?;
    let next = BASE64_URL_SAFE_NO_PAD.encode(local(visit.field("next")));
    let cookie = format!("{}.{}.{next}", secret::random()?, visit.now().as_second());
    match provider.address(&Attempt::of(&visit.portal.key, &cookie)).await {
        Ok(address) => {
            let mut response = Redirect::to(&address).into_response();
            visit.set_cookie(&mut response, ATTEMPT, &cookie);
            Ok(response)
        }
        Err(cause) => Ok(form(&visit).refusing(failed(&cause))?.into_response()),
    }
}

async fn from_provider(Extension(visit): Visiting) -> Answer<Response> {
    let mut response = match returned(&visit).await {
        Ok((login, next)) => begin(&visit, login, &next)?,
        Err(refusal) => form(&visit).refusing(refusal)?.into_response(),
    };
    visit.set_cookie(&mut response, ATTEMPT, "");
    Ok(response)
}

/// The user whom the provider sent back to the browser that began the attempt, and the page that follows.
async fn returned(visit: &Visit) -> Answer<(Login, String)> {
    let (portal, cookie) = (visit.portal, visit.cookie(ATTEMPT).unwrap_or_default());
    let provider = portal.provider.as_ref().ok_or_else(Refusal::not_found)?;
    let mut parts = cookie.split('.').skip(1);
    let began = parts.next().and_then(|it| it.parse::<i64>().ok());
    let age = began.map(|it| visit.now().as_second().saturating_sub(it));
    let is_recent = age.is_some_and(|it| (0..ATTEMPT_SECONDS).contains(&it));
    let is_own = Attempt::has_state(&portal.key, cookie, visit.field("state"));
    if is_own && !visit.field("error").is_empty() {
        let what = oidc::reason(visit.field("error"), visit.field("error_description"));
        tracing::warn!(what, "the identity provider refused a sign-in");
    }
    if !is_recent || !is_own || visit.field("code").is_empty() {
        return Err(Refusal::of(StatusCode::FORBIDDEN, "sign_in.unfinished"));
    }
    let attempt = Attempt::of(&portal.key, cookie);
    let account = provider.account(visit.field("code"), &attempt).await;
    let account = account.map_err(|cause| failed(&cause))?.unwrap_or_default();
    let login = portal.service.by_provider(&visit.from, &account).map_err(|cause| match cause {
        server::Refused::Wrong => Refusal::of(StatusCode::FORBIDDEN, "sign_in.no_account"),
        cause => cause.into(),
    })?;
    let next = parts.next().and_then(|it| BASE64_URL_SAFE_NO_PAD.decode(it).ok());
    Ok((login, next.and_then(|it| String::from_utf8(it).ok()).unwrap_or_default()))
}

/// The operator finds the cause in the log.
fn failed(cause: &error::Error) -> Refusal {
    tracing::error!(code = cause.code().as_str(), what = %cause, "identity provider");
    Refusal::of(StatusCode::BAD_GATEWAY, "sign_in.provider_failed")
}

async fn sign_out(Extension(visit): Visiting) -> Response {
    visit.portal.sessions.end(&visit.browser);
    let mut response = Redirect::to("/").into_response();
    visit.set_cookie(&mut response, SESSION, "");
    response
}

async fn language(Extension(visit): Visiting, Path(code): Path<String>) -> Response {
    let chosen = visit.portal.languages.choose(std::iter::once(code.as_str()));
    let mut response = Redirect::to(local(visit.field("next"))).into_response();
    visit.set_cookie(&mut response, LANGUAGE, chosen.code);
    response
}
