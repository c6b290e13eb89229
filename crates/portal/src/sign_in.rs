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
use crate::page_request::{LANGUAGE, PageRequest, RequestExtension, SESSION, local};
use crate::secret;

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
            get(|Extension(page_request): RequestExtension| async move { form(&page_request) })
                .post(by_password),
        )
        .route("/sign-in/provider", get(to_provider))
        .route(CALLBACK, get(from_provider))
        .route("/sign-out", post(sign_out))
        .route("/language/{code}", get(language))
}

fn form(page_request: &PageRequest) -> Page {
    let provider = page_request.portal.provider.as_ref().map(Provider::name);
    let next = local(page_request.field("next"));
    Page::new(
        "sign_in.html",
        json!({ "provider": provider, "next": next, "name": page_request.field("name") }),
    )
}

async fn by_password(Extension(page_request): RequestExtension) -> Answer<Response> {
    let [name, password] = ["name", "password"].map(|it| page_request.field(it).to_owned());
    match page_request.portal.service.by_password(&page_request.from, name, password).await {
        Ok(login) => begin(&page_request, login, page_request.field("next")),
        Err(cause) => Ok(form(&page_request).refusing(cause.into())?.into_response()),
    }
}

/// Begins a session under a new cookie, and goes on to the page that was wanted.
pub fn begin(page_request: &PageRequest, login: Login, next: &str) -> Answer<Response> {
    let cookie = secret::random()?;
    page_request.portal.sessions.end(&page_request.browser);
    page_request.portal.sessions.begin(&cookie, login, page_request.now());
    let mut response = Redirect::to(local(next)).into_response();
    page_request.set_cookie(&mut response, SESSION, &cookie);
    Ok(response)
}

async fn to_provider(Extension(page_request): RequestExtension) -> Answer<Response> {
    let provider = page_request.portal.provider.as_ref().ok_or_else(Refusal::not_found)?;
    let next = BASE64_URL_SAFE_NO_PAD.encode(local(page_request.field("next")));
    let cookie = format!("{}.{}.{next}", secret::random()?, page_request.now().as_second());
    match provider.address(&Attempt::of(&page_request.portal.key, &cookie)).await {
        Ok(address) => {
            let mut response = Redirect::to(&address).into_response();
            page_request.set_cookie(&mut response, ATTEMPT, &cookie);
            Ok(response)
        }
        Err(cause) => Ok(form(&page_request).refusing(failed(&cause))?.into_response()),
    }
}

async fn from_provider(Extension(page_request): RequestExtension) -> Answer<Response> {
    let mut response = match returned(&page_request).await {
        Ok((login, next)) => begin(&page_request, login, &next)?,
        Err(refusal) => form(&page_request).refusing(refusal)?.into_response(),
    };
    page_request.set_cookie(&mut response, ATTEMPT, "");
    Ok(response)
}

/// The user whom the provider sent back to the browser that began the attempt, and the page that follows.
async fn returned(page_request: &PageRequest) -> Answer<(Login, String)> {
    let (portal, cookie) = (page_request.portal, page_request.cookie(ATTEMPT).unwrap_or_default());
    let provider = portal.provider.as_ref().ok_or_else(Refusal::not_found)?;
    let mut parts = cookie.split('.').skip(1);
    let began = parts.next().and_then(|it| it.parse::<i64>().ok());
    let age = began.map(|it| page_request.now().as_second().saturating_sub(it));
    let is_recent = age.is_some_and(|it| (0..ATTEMPT_SECONDS).contains(&it));
    let is_own = Attempt::has_state(&portal.key, cookie, page_request.field("state"));
    if is_own && !page_request.field("error").is_empty() {
        let what =
            oidc::reason(page_request.field("error"), page_request.field("error_description"));
        tracing::warn!(what, "the identity provider refused a sign-in");
    }
    if !is_recent || !is_own || page_request.field("code").is_empty() {
        return Err(Refusal::of(StatusCode::FORBIDDEN, "sign_in.unfinished"));
    }
    let attempt = Attempt::of(&portal.key, cookie);
    let account = provider.account(page_request.field("code"), &attempt).await;
    let account = account.map_err(|cause| failed(&cause))?.unwrap_or_default();
    let login =
        portal.service.by_provider(&page_request.from, &account).map_err(|cause| match cause {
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

async fn sign_out(Extension(page_request): RequestExtension) -> Response {
    page_request.portal.sessions.end(&page_request.browser);
    let mut response = Redirect::to("/").into_response();
    page_request.set_cookie(&mut response, SESSION, "");
    response
}

async fn language(Extension(page_request): RequestExtension, Path(code): Path<String>) -> Response {
    let chosen = page_request.portal.languages.choose(std::iter::once(code.as_str()));
    let mut response = Redirect::to(local(page_request.field("next"))).into_response();
    page_request.set_cookie(&mut response, LANGUAGE, chosen.code);
    response
}
