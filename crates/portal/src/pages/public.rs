//! Pages for everybody: the transparency report, the register with its verifier, objections and their receipts.
//!
//! Phone numbers, codes and receipts travel in forms and never in addresses, which browsers and proxies keep.

use std::sync::Arc;

use axum::Extension;
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use engine::run::public_briefs;
use engine::texts;
use serde_json::{Value, json};
use vault::requests;

use super::shown::paged;
use crate::page::{Answer, HTML, Page, Refusal, compressed};
use crate::visit::{Visit, Visiting};

pub async fn transparency(Extension(visit): Visiting) -> Answer {
    let values = visit.publicly(|_, run| {
        let history = run.history()?;
        Ok(json!({
            "report": texts::transparency(run.instance, run.policy, &history, None)?, "briefs": public_briefs(&history),
            "venues": run.policy.event_venues().into_iter().map(|it| it.name).collect::<Vec<_>>(),
        }))
    });
    Ok(Page::new("transparency.html", values.await?))
}

pub async fn register(Extension(visit): Visiting) -> Answer {
    let values = visit.publicly(|visit, _| {
        let (log, wanted) = (visit.portal.register.read()?, visit.field("release"));
        let is_wanted = |it: &&register::Leaf| match &it.fact {
            register::Fact::Release { release, supersedes, .. } => {
                wanted.is_empty() || release == wanted || supersedes.as_deref() == Some(wanted)
            }
            register::Fact::Withdrawal { release } | register::Fact::Loss { release } => {
                wanted.is_empty() || release == wanted
            }
            register::Fact::Approval { of } if wanted == "event-briefs" => ledger::BriefName::parse(of).is_some(),
            _ => wanted.is_empty(),
        };
        let leaves: Vec<_> = log.leaves().iter().rev().filter(is_wanted).collect();
        let page = paged(visit, &leaves);
        let entries = page.rows.iter().filter_map(|it| serde_json::from_str::<Value>(&it.to_json()).ok());
        Ok(json!({
            "entries": entries.collect::<Vec<_>>(), "page": page.page, "pages": page.pages, "wanted": wanted,
            "size": log.checkpoint().size(), "root": log.checkpoint().root(), "key": log.key().to_string(),
            "witnessed": log.witnessed().map(|it| json!({ "size": it.size(), "names": it.cosigners() })),
        }))
    });
    Ok(Page::new("register.html", values.await?))
}

/// A checkpoint, a tile or the key, as C2SP tlog-tiles names them.
pub async fn tile(Extension(visit): Visiting, Path(path): Path<String>) -> Answer<Response> {
    let found = visit.publicly(move |visit, _| Ok(visit.portal.register.read()?.resource(&path)));
    let found = found.await?.ok_or_else(Refusal::not_found)?;
    let headers =
        [(header::CONTENT_TYPE, found.content_type), (header::CACHE_CONTROL, found.cache_control)];
    Ok((headers, found.bytes).into_response())
}

/// The verifier is one file that also works from a disk. Its own policy admits its script by digest, and no request.
pub async fn verifier(Extension(visit): Visiting) -> Answer<Response> {
    let response = visit.publicly(|visit, _| {
        let page = register::page(Some(visit.portal.register.read()?.key()));
        let headers =
            [(header::CONTENT_TYPE, HTML), (header::CONTENT_SECURITY_POLICY, &page.policy)];
        let accepted = visit.header(header::ACCEPT_ENCODING.as_str());
        Ok(compressed(accepted, headers.into_response(), page.html.into_bytes()))
    });
    response.await
}

pub async fn objection(Extension(visit): Visiting) -> Answer {
    objection_form(&visit, visit.field("step") == "code").await
}

async fn objection_form(visit: &Arc<Visit>, has_code: bool) -> Answer {
    let can_send = visit.portal.service.desk()?.can_send();
    let values = json!({
        "can_send": can_send, "has_code": has_code || !can_send, "number": visit.field("number"),
        "demo_customer": crate::door::customer(visit).await,
    });
    Ok(Page::new("object.html", values))
}

pub async fn object(Extension(visit): Visiting) -> Answer {
    let has_code = visit.field("step") != "send";
    let done = visit.publicly(move |visit, _| {
        let (desk, number) = (visit.portal.service.desk()?, visit.field("number"));
        if has_code {
            return Ok(json!({ "receipt": desk.object_with_code(number, visit.field("code"))? }));
        }
        let forwarded = visit.headers.get_all("x-forwarded-for").iter();
        let forwarded: Vec<&str> = forwarded.map(|it| it.to_str().unwrap_or_default()).collect();
        desk.send_code(number, desk.client(visit.from.address(), &forwarded))?;
        Ok(json!({ "can_send": true, "has_code": true, "is_sent": true, "number": number }))
    });
    match done.await {
        Ok(values) => Ok(Page::new("object.html", values)),
        Err(refusal) => objection_form(&visit, has_code).await?.refusing(refusal),
    }
}

pub async fn receipt_form() -> Page {
    Page::new("receipt.html", json!({}))
}

pub async fn receipt(Extension(visit): Visiting) -> Answer {
    let found = visit.publicly(|visit, run| {
        requests::find(run.instance, &*run.history()?, visit.field("receipt"))
    });
    match found.await {
        Ok(found) => Ok(Page::new("receipt.html", json!({ "found": found }))),
        Err(refusal) => {
            Page::new("receipt.html", json!({ "typed": visit.field("receipt") })).refusing(refusal)
        }
    }
}
