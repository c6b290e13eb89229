//! A public authority asks for the brief of an event, and reads it once two officers have released it.

use std::sync::Arc;

use access::Role;
use axum::Extension;
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use engine::run::{BriefRequest, Partner, Party, Run, Who};
use error::{Code, Error, Result};
use jiff::civil::Date;
use query::event::{like_day, loaded_days, request_brief};
use serde_json::{Value, json};

use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};

/// The requests that a caller may know of, without figures.
fn summaries(run: &Run<'_>, caller: &Partner) -> Result<Vec<Value>> {
    let history = run.history()?;
    let all = run.event_briefs(caller)?.into_iter().map(|it| {
        json!({
            "id": it.id(), "stage": it.stage(&history), "approvals": it.approvals(&history), "request": it.request,
            "reason": it.reason,
        })
    });
    Ok(all.collect())
}

/// All requests, for a page that only officers reach.
pub fn for_officers(run: &Run<'_>) -> Result<Vec<Value>> {
    let party =
        Party { role: Role::Officer, partner: None, purpose: String::new(), questions: false };
    summaries(run, &Partner { who: Who::Party(party), ..Partner::nobody() })
}

pub async fn list(Extension(page_request): RequestExtension) -> Answer {
    page(&page_request).await
}

async fn page(page_request: &Arc<PageRequest>) -> Answer {
    let values = page_request.for_partner(|page_request, run, caller| {
        let mut values = json!({
            "briefs": summaries(run, caller)?, "days": loaded_days(run.instance)?,
            "venues": run.policy.event_venues().into_iter().map(|it| it.name).collect::<Vec<_>>(),
        });
        // Anybody else has been refused by now.
        let is_officer = caller.authority.is_none();
        if is_officer {
            let approved = run
                .recipients()?
                .into_iter()
                .filter(|it| it.class == "public authority" && it.missing == 0);
            values["authorities"] = approved.map(|it| it.partner).collect();
        }
        for name in ["authority", "venue", "occasion", "day", "from", "to", "ordinary_day"] {
            values["typed"][name] = page_request.field(name).into();
        }
        Ok(values)
    });
    Ok(Page::new("authority_briefs.html", values.await?))
}

pub async fn request(Extension(page_request): RequestExtension) -> Answer<Response> {
    let page = page(&page_request).await?;
    let id = page_request.for_partner(|page_request, run, caller| {
        let day = |name| {
            page_request.field(name).parse::<Date>().map_err(|_| {
                Error::input(Code::I52, "a day is invalid").remedy("choose one of the list")
            })
        };
        let mut request = BriefRequest::default();
        request.authority =
            if caller.authority.is_some() { &caller.name } else { page_request.field("authority") }
                .into();
        (request.venue, request.occasion) =
            (page_request.field("venue").into(), page_request.field("occasion").trim().into());
        // Hours that cannot be read are refused with those that are too few.
        let hours =
            page_request.field("from").parse().ok().zip(page_request.field("to").parse().ok());
        request.hours = hours.map_or_default(|(from, to)| from..to);
        request.day = day("day")?;
        request.ordinary_day = match page_request.field("ordinary_day") {
            "" => {
                like_day(&loaded_days(run.instance)?, request.day, run.policy.geography.calendar())
                    .unwrap_or(request.day)
            }
            _ => day("ordinary_day")?,
        };
        request_brief(run, caller, request)
    });
    Ok(match id.await {
        Ok(id) => Redirect::to(&format!("/event-briefs/{id}")).into_response(),
        Err(refusal) => page.refusing(refusal)?.into_response(),
    })
}

pub async fn show(Extension(page_request): RequestExtension, Path(id): Path<String>) -> Answer {
    let values = page_request.for_partner(move |page_request, run, caller| {
        let Some(brief) = summaries(run, caller)?.into_iter().find(|it| it["id"] == id) else {
            return Ok(None);
        };
        let report =
            run.brief_report(caller, &id)?.and_then(|it| serde_json::from_str::<Value>(&it).ok());
        if let Some(login) = page_request.login.as_ref().filter(|_| report.is_some()) {
            let trail = page_request.portal.service.accounts().trail();
            trail
                .download(login.user.name.as_str(), format!("event brief {id}"))
                .map_err(engine::run::of_access)?;
        }
        Ok(Some(json!({ "asked": brief, "report": report })))
    });
    Ok(Page::new("authority_brief.html", values.await?.ok_or_else(Refusal::not_found)?))
}
