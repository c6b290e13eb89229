//! Routes and templates for search, maps, drawn areas and web audiences.

use axum::Router;
use axum::routing::get;

use super::{area, search, site};

pub const TEMPLATES: &[(&str, &str)] = templates!["places", "area", "areas"];

pub fn routes() -> Router {
    Router::new()
        .route("/places", get(search::show))
        .route("/site", get(site::show))
        .route("/area", get(area::show).post(area::send))
        .route("/areas", get(area::approval::show).post(area::approval::decide))
        .route("/map.json", get(crate::map::outlines))
}
