//! The pages, by who reads them. Each asks the service, which decides, and hands values to a template.

macro_rules! templates {
    ($($name:literal),* $(,)?) => {
        &[$((concat!($name, ".html"), include_str!(concat!("../../templates/", $name, ".html")))),*]
    };
}

mod api;
pub mod area;
mod audience;
mod catalogue;
mod console;
mod counts;
mod crowd;
mod decision;
mod downloads;
mod event_briefs;
mod explore;
mod figures_routes;
mod flows;
mod governance_routes;
mod inbox;
mod lists;
mod metrics;
mod operations;
mod place;
mod policy;
mod product;
mod public;
pub mod resale;
mod search;
mod search_routes;
pub mod shown;
mod site;
mod terms;
mod twin;

use access::Act;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use axum::{Extension, Router};
use serde_json::json;

use crate::page::{Page, Refusal};
use crate::page_request::RequestExtension;

/// The name and the source of every template.
pub fn templates() -> impl Iterator<Item = &'static (&'static str, &'static str)> {
    [figures_routes::TEMPLATES, search_routes::TEMPLATES, governance_routes::TEMPLATES]
        .into_iter()
        .flatten()
}

pub fn routes() -> Router {
    Router::new()
        .route("/", get(door))
        .merge(figures_routes::routes())
        .merge(search_routes::routes())
        .merge(governance_routes::routes())
        .fallback(|| async { Refusal::not_found() })
}

/// The public's start page; a user goes on to the page of the role.
async fn door(Extension(page_request): RequestExtension) -> Response {
    let Some(role) = page_request.login.as_ref().map(|it| it.user.role) else {
        if crate::door::is_open(&page_request).await {
            return crate::door::page(&page_request).into_response();
        }
        return Page::new("door.html", json!({})).into_response();
    };
    let waits = page_request.acting(Act::Released, |page_request, run| {
        Ok(crate::twin::is_waiting(page_request, run)
            .then(|| crate::twin::is_offered(page_request, run)))
    });
    if let Ok(Some(has_twin)) = waits.await {
        return Redirect::to(if has_twin { "/places" } else { "/twin" }).into_response();
    }
    let own =
        [(Act::Approve, "/inbox"), (Act::Health, "/operations"), (Act::Questions, "/console")];
    Redirect::to(own.iter().find(|it| role.may(it.0)).map_or("/places", |it| it.1)).into_response()
}
