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
use crate::page_request::{PageRequest, RequestExtension};

pub async fn transparency(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.publicly(|_, run| {
        let history = run.history()?;
        Ok(json!({
            "report": texts::transparency(run.instance, run.policy, &history, None)?, "briefs": public_briefs(&history),
            "venues": run.policy.event_venues().into_iter().map(|it| it.name).collect::<Vec<_>>(),
        }))
    });
    Ok(Page::new("transparency.html", values.await?))
}

pub async fn register(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.publicly(|page_request, _| {
        let (log, wanted) = (page_request.portal.register.read()?, page_request.field("release"));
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
        let page = paged(page_request, &leaves);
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
pub async fn tile(
    Extension(page_request): RequestExtension,
    Path(path): Path<String>,
) -> Answer<Response> {
    let found = page_request
        .publicly(move |page_request, _| Ok(page_request.portal.register.read()?.resource(&path)));
    let found = found.await?.ok_or_else(Refusal::not_found)?;
    let headers =
        [(header::CONTENT_TYPE, found.content_type), (header::CACHE_CONTROL, found.cache_control)];
    Ok((headers, found.bytes).into_response())
}

/// The verifier is one file that also works from a disk. Its own policy admits its script by digest, and no request.
pub async fn verifier(Extension(page_request): RequestExtension) -> Answer<Response> {
    let response = page_request.publicly(|page_request, _| {
        let page = register::page(Some(page_request.portal.register.read()?.key()));
        let headers =
            [(header::CONTENT_TYPE, HTML), (header::CONTENT_SECURITY_POLICY, &page.policy)];
        let accepted = page_request.header(header::ACCEPT_ENCODING.as_str());
        Ok(compressed(accepted, headers.into_response(), page.html.into_bytes()))
    });
    response.await
}

pub async fn objection(Extension(page_request): RequestExtension) -> Answer {
    objection_form(&page_request, page_request.field("step") == "code").await
}

async fn objection_form(page_request: &Arc<PageRequest>, has_code: bool) -> Answer {
    let can_send = page_request.portal.service.desk()?.can_send();
    let values = json!({
        "can_send": can_send, "has_code": has_code || !can_send, "number": page_request.field("number"),
        "demo_customer": crate::door::customer(page_request).await,
    });
    Ok(Page::new("object.html", values))
}

pub async fn object(Extension(page_request): RequestExtension) -> Answer {
    let has_code = page_request.field("step") != "send";
    let done = page_request.publicly(move |page_request, _| {
        let (desk, number) = (page_request.portal.service.desk()?, page_request.field("number"));
        if has_code {
            return Ok(
                json!({ "receipt": desk.object_with_code(number, page_request.field("code"))? }),
            );
        }
        let forwarded = page_request.headers.get_all("x-forwarded-for").iter();
        let forwarded: Vec<&str> = forwarded.map(|it| it.to_str().unwrap_or_default()).collect();
        desk.send_code(number, desk.client(page_request.from.address(), &forwarded))?;
        Ok(json!({ "can_send": true, "has_code": true, "is_sent": true, "number": number }))
    });
    match done.await {
        Ok(values) => Ok(Page::new("object.html", values)),
        Err(refusal) => objection_form(&page_request, has_code).await?.refusing(refusal),
    }
}

pub async fn receipt_form() -> Page {
    Page::new("receipt.html", json!({}))
}

pub async fn receipt(Extension(page_request): RequestExtension) -> Answer {
    let found = page_request.publicly(|page_request, run| {
        requests::find(run.instance, &*run.history()?, page_request.field("receipt"))
    });
    match found.await {
        Ok(found) => Ok(Page::new("receipt.html", json!({ "found": found }))),
        Err(refusal) => {
            Page::new("receipt.html", json!({ "typed": page_request.field("receipt") }))
                .refusing(refusal)
        }
    }
}
