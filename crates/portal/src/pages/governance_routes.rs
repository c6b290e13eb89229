//! Routes and templates for officers, engineers, resellers, authorities and the public.

use axum::Router;
use axum::routing::get;

use super::resale::{brand, client_form, clients, reports, usage};
use super::{counts, decision, event_briefs, inbox, operations, policy, public, terms};

pub const TEMPLATES: &[(&str, &str)] = templates![
    "refusal",
    "sign_in",
    "door",
    "officer",
    "inbox",
    "review",
    "decision",
    "budget",
    "requests",
    "policy",
    "freeze",
    "operations",
    "load",
    "counts",
    "transparency",
    "register",
    "object",
    "receipt",
    "terms",
    "agreements",
    "clients",
    "client",
    "client_form",
    "brand",
    "reports",
    "event_brief",
    "authority_briefs",
    "authority_brief",
    "customer"
];

pub fn routes() -> Router {
    Router::new()
        .route("/inbox", get(inbox::show))
        .route("/inbox/{release}", get(inbox::review))
        .route("/evidence", get(inbox::evidence_file))
        .route("/decide", get(decision::show).post(decision::take))
        .route("/agreements", get(terms::list))
        .route("/clients", get(clients::list))
        .route("/clients/terms", get(client_form::show).post(client_form::propose))
        .route("/clients/use", get(usage::file))
        .route("/clients/{client}", get(clients::show).post(clients::change))
        .route("/brand", get(brand::show).post(brand::change))
        .route("/reports", get(reports::list))
        .route("/brand/logo", get(brand::logo))
        .route("/event-briefs", get(event_briefs::list).post(event_briefs::request))
        .route("/event-briefs/{id}", get(event_briefs::show))
        .route("/budget", get(policy::budget))
        .route("/requests", get(policy::requests))
        .route("/policy", get(policy::show))
        .route("/freeze", get(policy::freeze))
        .route("/counts", get(counts::show))
        .route("/operations", get(operations::show))
        .route("/operations/{load}", get(operations::load))
        .route("/operations/{load}/report", get(operations::report))
        .route("/transparency", get(public::transparency))
        .route("/register", get(public::register))
        .route("/register/verify.html", get(public::verifier))
        .route("/register/{*path}", get(public::tile))
        .route("/object", get(public::objection).post(public::object))
        .route("/receipt", get(public::receipt_form).post(public::receipt))
}
