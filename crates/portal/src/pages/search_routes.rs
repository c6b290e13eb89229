//! Routes and templates for search, maps, drawn areas and web audiences.

use axum::Router;
use axum::routing::get;

use super::{area, audience, search, site};

pub const TEMPLATES: &[(&str, &str)] = templates![
    "places",
    "area",
    "area_preview",
    "areas",
    "audience",
    "audience_parts",
    "joint_reach"
];

pub fn routes() -> Router {
    Router::new()
        .route("/places", get(search::show))
        .route("/site", get(site::show))
        .route("/area", get(area::show).post(area::send))
        .route("/areas", get(area::approval::show).post(area::approval::decide))
        .route("/map.json", get(crate::map::outlines))
        .route("/map.pmtiles", get(crate::map::base::part))
        .route("/locate.json", get(crate::map::locate))
        .route("/audience", get(audience::ranking::show).post(audience::ranking::show))
        .route("/audience/joint", get(audience::joint::show).post(audience::joint::show))
}
