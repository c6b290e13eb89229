//! Routes and templates for officers, engineers and the public.

use axum::Router;
use axum::routing::get;

use super::{decision, inbox, operations, policy, public};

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
    "transparency",
    "register",
    "object",
    "receipt"
];

pub fn routes() -> Router {
    Router::new()
        .route("/inbox", get(inbox::show))
        .route("/inbox/{release}", get(inbox::review))
        .route("/evidence", get(inbox::evidence_file))
        .route("/decide", get(decision::show).post(decision::take))
        .route("/budget", get(policy::budget))
        .route("/requests", get(policy::requests))
        .route("/policy", get(policy::show))
        .route("/freeze", get(policy::freeze))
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
