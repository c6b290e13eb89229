//! The pages, by who reads them. Each asks the service, which decides, and hands values to a template.

mod api;
pub mod area;
mod catalogue;
mod console;
mod decision;
mod downloads;
mod flows;
mod inbox;
mod metrics;
mod operations;
mod place;
mod policy;
mod product;
mod public;
mod search;
pub mod shown;
mod site;
mod twin;

use access::Act;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use axum::{Extension, Router};
use serde_json::json;

use crate::page::{Page, Refusal};
use crate::visit::Visiting;

pub fn routes() -> Router {
    Router::new()
        .route("/", get(door))
        // Buyers, and everybody else who reads releases.
        .route("/places", get(search::show))
        .route("/place", get(place::show))
        .route("/site", get(site::show))
        .route("/flows", get(flows::show))
        .route("/area", get(area::show).post(area::send))
        .route("/areas", get(area::approval::show).post(area::approval::decide))
        .route("/map.json", get(crate::map::outlines))
        .route("/products", get(product::list))
        .route("/products/{product}", get(product::show))
        .route("/products/{product}/rows.csv", get(downloads::rows))
        .route("/files/{release}", get(downloads::archive))
        .route("/files/{release}/{file}", get(downloads::file))
        .route("/exports/{release}/{file}", get(downloads::export))
        .route("/twin", get(twin::show))
        .route("/twin/sample.csv", get(twin::download))
        // Analysts.
        .route("/catalogue", get(catalogue::show))
        .route("/console", get(console::show).post(console::run))
        .route("/docs", get(api::show))
        .route("/docs/", get(api::show))
        // Officers.
        .route("/inbox", get(inbox::show))
        .route("/inbox/{release}", get(inbox::review))
        .route("/evidence", get(inbox::evidence_file))
        .route("/decide", get(decision::show).post(decision::take))
        .route("/budget", get(policy::budget))
        .route("/requests", get(policy::requests))
        .route("/policy", get(policy::show))
        .route("/freeze", get(policy::freeze))
        // Engineers.
        .route("/operations", get(operations::show))
        .route("/operations/{load}", get(operations::load))
        .route("/operations/{load}/report", get(operations::report))
        // The public.
        .route("/transparency", get(public::transparency))
        .route("/register", get(public::register))
        .route("/register/verify.html", get(public::verifier))
        .route("/register/{*path}", get(public::tile))
        .route("/object", get(public::objection).post(public::object))
        .route("/receipt", get(public::receipt_form).post(public::receipt))
        .fallback(|| async { Refusal::not_found() })
}

/// The public's start page; a user goes on to the page of the role.
async fn door(Extension(visit): Visiting) -> Response {
    let Some(role) = visit.login.as_ref().map(|it| it.user.role) else {
        if crate::door::is_open(&visit).await {
            return crate::door::page(&visit).into_response();
        }
        return Page::new("door.html", json!({})).into_response();
    };
    let waits = visit.acting(Act::Released, |visit, run| {
        Ok(crate::twin::is_waiting(visit, run).then(|| crate::twin::is_offered(visit, run)))
    });
    if let Ok(Some(has_twin)) = waits.await {
        return Redirect::to(if has_twin { "/places" } else { "/twin" }).into_response();
    }
    let own =
        [(Act::Approve, "/inbox"), (Act::Health, "/operations"), (Act::Questions, "/console")];
    Redirect::to(own.iter().find(|it| role.may(it.0)).map_or("/places", |it| it.1)).into_response()
}
