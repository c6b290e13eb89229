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
use super::{Wish, Zoning, preview};
use crate::door::{self, Demo};
use crate::page::{Answer, Page, Refusal};
use crate::visit::{Visit, Visiting};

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

pub async fn show(Extension(visit): Visiting) -> Answer {
    page(&visit).await
}

/// The list of requests, with the one that is named or else the oldest.
async fn page(visit: &Arc<Visit>) -> Answer {
    let values = visit.acting(Act::Approve, |visit, run| {
        let (all, gazetteer) = (waiting(run.instance)?, &visit.portal.gazetteer);
        let listed = |it: &Request| {
            json!({
                "id": it.digest(), "name": it.zone.name, "partner": it.partner, "user": it.user, "sent": it.sent,
                "is_private": it.is_private,
            })
        };
        let shown = all.iter().find(|it| it.digest() == visit.field("id")).or(all.first());
        let is_guest = visit.login.as_ref().is_some_and(|it| Demo::USERS.contains(&it.user.name.as_str()));
        Ok(json!({
            "demo_password": door::near(visit).filter(|_| is_guest).map(|it| &it.password),
            "requests": all.iter().map(listed).collect::<Vec<_>>(), "request": shown.map(listed),
            "preview": shown.map(|it| preview(gazetteer, &it.zone)), "level": gazetteer.level(Level::Sector),
            "done": (["approve", "decline"].into_iter().find(|it| *it == visit.field("done"))), "reason": visit.field("reason"),
        }))
    });
    Ok(Page::new("areas.html", values.await?))
}

pub async fn decide(
    Extension(visit): Visiting,
    zoning: Option<Extension<Zoning>>,
) -> Answer<Response> {
    let (page, zoning) = (page(&visit).await?, zoning.ok_or_else(Refusal::not_found)?.0);
    Ok(match confirmed(&visit, zoning).await {
        Ok(step) => Redirect::to(&format!("/areas?done={step}")).into_response(),
        Err(refusal) => page.refusing(refusal)?.into_response(),
    })
}

async fn confirmed(visit: &Arc<Visit>, zoning: Zoning) -> Answer<&'static str> {
    let (service, user) = (visit.portal.service, visit.login()?.user.name.to_string());
    let step = if visit.field("step") == "approve" { "approve" } else { "decline" };
    if visit.field("reason").trim().is_empty() {
        return Err(Refusal::of(StatusCode::BAD_REQUEST, "areas.no_reason"));
    }
    service.by_password(&visit.from, user.clone(), visit.field("password").to_owned()).await?;
    let is_taken = visit.acting(Act::Approve, move |visit, run| {
        let accounts = service.accounts();
        accounts.confirmed(&user, visit.field("password")).map_err(of_access)?;
        let named = waiting(run.instance)?.into_iter().find(|it| it.digest() == visit.field("id"));
        let Some(request) = named else { return Ok(false) };
        let state = if step == "approve" { State::Approved } else { State::Declined };
        if state == State::Approved {
            if !add(run, &request, zoning)? {
                return Ok(false);
            }
            let what = format!("zone {} of {}", request.zone.name, request.partner);
            let from = Some(visit.from.address());
            accounts
                .trail()
                .note(Happened::Approved, Some(&user), from, Some(&what))
                .map_err(of_access)?;
        }
        Request { state, reason: visit.field("reason").trim().to_owned(), ..request }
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
    let wish = Wish { name, drawing, partner: Some(&partner), is_dry_run: true };
    if add(run.instance, wish)?.sectors != request.zone.sectors {
        return Ok(false);
    }
    let partner = wish.partner.filter(|_| request.is_private);
    add(run.instance, Wish { partner, is_dry_run: false, ..wish }).map(|_| true)
}
