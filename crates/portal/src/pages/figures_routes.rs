//! Routes and templates for published figures, and the console.

use axum::Router;
use axum::routing::get;

use super::{
    api, catalogue, console, crowd, downloads, explore, flows, lists, place, product, twin,
};

pub const TEMPLATES: &[(&str, &str)] = templates![
    "frame",
    "parts",
    "figures",
    "demo",
    "brief_parts",
    "brief",
    "findings",
    "explore",
    "lists",
    "definitions",
    "annex",
    "annex_parts",
    "document",
    "slides",
    "slide_parts",
    "place",
    "place_everybody",
    "place_overview",
    "place_visitors",
    "difference",
    "flows",
    "products",
    "product",
    "metrics",
    "twin",
    "catalogue",
    "console",
    "crowd",
    "api"
];

pub fn routes() -> Router {
    Router::new()
        .route("/place", get(place::show))
        .route("/explore", get(explore::show).post(explore::show))
        .route("/definitions", get(explore::definitions))
        .route("/lists", get(lists::show).post(lists::show))
        .route("/flows", get(flows::show))
        .route("/products", get(product::list))
        .route("/products/{product}", get(product::show))
        .route("/products/{product}/rows.csv", get(downloads::rows))
        .route("/files/{release}", get(downloads::archive))
        .route("/files/{release}/{file}", get(downloads::file))
        .route("/exports/{release}/{file}", get(downloads::export))
        .route("/twin", get(twin::show))
        .route("/twin/sample.csv", get(twin::download))
        .route("/catalogue", get(catalogue::show))
        .route("/console", get(console::show).post(console::run))
        .route("/event", get(crowd::show).post(crowd::ask))
        .route("/docs", get(api::show))
        .route("/docs/", get(api::show))
}
