//! An officer approves or declines the areas that partners have sent, with a reason and the officer's password.

use std::sync::Arc;

use access::{Act, Happened, Name};
use axum::Extension;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use engine::run::{Partner, Party, Run, of_access};
use error::Result;
use reference::Level;
use serde_json::json;
use vault::instance::Instance;

use super::request::{Request, State};
use super::{ZoneDraft, Zoning, preview};
use crate::door::{self, Demo};
use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};

/// The requests that no officer has decided, the oldest first.
fn waiting(instance: &Instance) -> Result<Vec<Request>> {
    Ok(Request::all(instance)?.into_iter().filter(|it| it.state == State::Waiting).collect())
}

/// How many requests wait.
///
/// # Errors
/// A fault when one cannot be read.
pub fn count(instance: &Instance) -> Result<usize> {
    Ok(waiting(instance)?.len())
}

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    page(&page_request).await
}

/// The list of requests, with the one that is named or else the oldest.
async fn page(page_request: &Arc<PageRequest>) -> Answer {
    let values = page_request.acting(Act::Approve, |page_request, run| {
        let (all, gazetteer) = (waiting(run.instance)?, &page_request.portal.gazetteer);
        let listed = |it: &Request| {
            json!({
                "id": it.digest(), "name": it.zone.name, "partner": it.partner, "user": it.user, "sent": it.sent,
                "is_private": it.is_private,
            })
        };
        let shown = all.iter().find(|it| it.digest() == page_request.field("id")).or(all.first());
        let is_guest = page_request.login.as_ref().is_some_and(|it| Demo::USERS.contains(&it.user.name.as_str()));
        Ok(json!({
            "demo_password": door::near(page_request).filter(|_| is_guest).map(|it| &it.password),
            "requests": all.iter().map(listed).collect::<Vec<_>>(), "request": shown.map(listed),
            "preview": shown.map(|it| preview(gazetteer, &it.zone)), "level": gazetteer.level(Level::Sector),
            "done": (["approve", "decline"].into_iter().find(|it| *it == page_request.field("done"))), "reason": page_request.field("reason"),
        }))
    });
    Ok(Page::new("areas.html", values.await?))
}

pub async fn decide(
    Extension(page_request): RequestExtension,
    zoning: Option<Extension<Zoning>>,
) -> Answer<Response> {
    let (page, zoning) = (page(&page_request).await?, zoning.ok_or_else(Refusal::not_found)?.0);
    Ok(match confirmed(&page_request, zoning).await {
        Ok(step) => Redirect::to(&format!("/areas?done={step}")).into_response(),
        Err(refusal) => page.refusing(refusal)?.into_response(),
    })
}

async fn confirmed(page_request: &Arc<PageRequest>, zoning: Zoning) -> Answer<&'static str> {
    let (service, user) =
        (page_request.portal.service, page_request.login()?.user.name.to_string());
    let step = if page_request.field("step") == "approve" { "approve" } else { "decline" };
    if page_request.field("reason").trim().is_empty() {
        return Err(Refusal::of(StatusCode::BAD_REQUEST, "areas.no_reason"));
    }
    service
        .by_password(&page_request.from, user.clone(), page_request.field("password").to_owned())
        .await?;
    let is_taken = page_request.acting(Act::Approve, move |page_request, run| {
        let accounts = service.accounts();
        accounts.confirmed(&user, page_request.field("password")).map_err(of_access)?;
        let named =
            waiting(run.instance)?.into_iter().find(|it| it.digest() == page_request.field("id"));
        let Some(request) = named else { return Ok(false) };
        let state = if step == "approve" { State::Approved } else { State::Declined };
        if state == State::Approved {
            if !add(run, &request, zoning)? {
                return Ok(false);
            }
            let what = format!("zone {} of {}", request.zone.name, request.partner);
            let from = Some(page_request.from.address());
            accounts
                .trail()
                .note(Happened::Approved, Some(&user), from, Some(&what))
                .map_err(of_access)?;
        }
        Request { state, reason: page_request.field("reason").trim().to_owned(), ..request }
            .store(run.instance)?;
        Ok(true)
    });
    if is_taken.await? { Ok(step) } else { Err(Refusal::of(StatusCode::CONFLICT, "areas.changed")) }
}

/// Adds the zone, unless its shape would now get other sectors than the officer was shown.
fn add(run: &Run<'_>, request: &Request, Zoning(add): Zoning) -> Result<bool> {
    let party = Party::buyer(Name::new(&request.partner).map_err(of_access)?);
    let partner = Partner::of(run.instance, run.policy, party)?;
    let (name, drawing) = (request.zone.name.as_str(), &request.drawing);
    let wish = ZoneDraft { name, drawing, partner: Some(&partner), is_dry_run: true };
    if add(run.instance, wish)?.sectors != request.zone.sectors {
        return Ok(false);
    }
    let partner = wish.partner.filter(|_| request.is_private);
    add(run.instance, ZoneDraft { partner, is_dry_run: false, ..wish }).map(|_| true)
}
