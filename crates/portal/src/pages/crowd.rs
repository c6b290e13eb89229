//! An event's crowd for an analyst, without SQL: a form, its price, and then the brief.
//!
//! An address only ever shows the price. Budget is spent by the button under it, which sends what was priced.

use std::collections::BTreeSet;
use std::sync::Arc;

use access::Act;
use axum::Extension;
use axum::http::StatusCode;
use engine::run::of_access;
use jiff::civil::Date;
use planning::policy::Within;
use query::event::{EventRequest, districts_around, like_day, loaded_days};
use serde_json::{Value, json};

use super::console;
use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};

/// The fields of the form, each with its default.
const FIELDS: [(&str, &str); 6] = [
    ("place", ""),
    ("day", ""),
    ("from", "19"),
    ("to", "22"),
    ("ordinary_day", ""),
    ("within", "100"),
];

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    page(&page_request, false).await
}

pub async fn ask(Extension(page_request): RequestExtension) -> Answer {
    page(&page_request, true).await
}

fn field<'page_request>(
    page_request: &'page_request PageRequest,
    name: &str,
) -> &'page_request str {
    let default = FIELDS.iter().find(|(own, _)| *own == name).map_or("", |(_, default)| default);
    Some(page_request.field(name).trim()).filter(|it| !it.is_empty()).unwrap_or(default)
}

async fn page(page_request: &Arc<PageRequest>, pays: bool) -> Answer {
    page_request.login()?.user.role.check(Act::Questions).map_err(of_access)?;
    let (asker, service) = (console::asker(page_request)?, page_request.portal.service);
    let known = service.reading(&asker, move |session, _| {
        // This refuses a partner without questions, before it learns which days are loaded.
        let remaining = session.remaining()?;
        Ok((remaining, loaded_days(service.run().instance)?, console::has_census(session)?))
    });
    let (remaining, loaded, has_census) = known.await?;
    let form: Value = FIELDS.iter().map(|(name, _)| (*name, field(page_request, name))).collect();
    let mut page = Page::new(
        "crowd.html",
        json!({
            "form": form, "remaining": remaining, "purpose": asker.purpose, "purposes": console::purposes(page_request),
            "days": loaded.iter().rev().map(Date::to_string).collect::<Vec<_>>(),
            "accuracies": Within::all().map(Within::people).filter(|it| (50..=500).contains(it)).collect::<Vec<_>>(),
        }),
    );
    if field(page_request, "place").is_empty() {
        return Ok(page);
    }
    let mut request = match request(page_request, &loaded) {
        Ok(request) => request,
        Err(text) => return page.refusing(Refusal::of(StatusCode::BAD_REQUEST, text)),
    };
    request.is_weighted = has_census;
    let name = |code| json!({ "code": code, "name": page_request.portal.gazetteer.district(code).map(|it| &it.called) });
    page.values["districts"] = request.districts.iter().map(String::as_str).map(name).collect();
    page.values["ordinary_day"] = request.ordinary_day.to_string().into();
    let user = asker.user.name.as_str().to_owned();
    let outcome = service.reading(&asker, move |_, partner| {
        Ok(if pays {
            json!({ "report": request.ask(service.run(), partner, Some(&user))? })
        } else {
            json!({ "rho": request.cost_at_most(service.run(), partner)?.rho.to_string() })
        })
    });
    match outcome.await {
        Ok(outcome) => page.values["outcome"] = outcome,
        Err(cause) => return page.refusing(cause.into()),
    }
    Ok(page)
}

/// The event of the form, or the text that says what is wrong with it.
fn request(
    page_request: &PageRequest,
    loaded: &BTreeSet<Date>,
) -> Result<EventRequest, &'static str> {
    let date = |name| field(page_request, name).parse().ok().filter(|it| loaded.contains(it));
    let hour = |name| field(page_request, name).parse().ok().filter(|it: &u8| *it <= 24);
    let day = date("day").ok_or("crowd.no_day")?;
    let hours = hour("from").zip(hour("to")).map(|(from, to)| from..to).filter(|it| it.len() >= 2);
    let mut request = EventRequest::new(
        venue(page_request).ok_or("crowd.no_place")?,
        day,
        hours.ok_or("crowd.no_hours")?,
    );
    let ordinary = if field(page_request, "ordinary_day").is_empty() {
        like_day(loaded, day, page_request.portal.gazetteer.geography.calendar())
    } else {
        date("ordinary_day")
    };
    request.ordinary_day = ordinary.filter(|it| *it != day).ok_or("crowd.no_ordinary_day")?;
    request.within = field(page_request, "within").parse().map_err(|_| "crowd.no_accuracy")?;
    Ok(request)
}

/// The districts that are listed, or else those around one district, a postcode or a town's centre: masts next door serve a crowd too.
fn venue(page_request: &PageRequest) -> Option<BTreeSet<String>> {
    let (gazetteer, typed) = (&page_request.portal.gazetteer, field(page_request, "place"));
    let district =
        |code: &str| gazetteer.district(code).or_else(|| gazetteer.district(&code.to_uppercase()));
    let listed = typed
        .split(',')
        .map(|code| district(code.trim()).filter(|it| it.is_covered).map(|it| it.code.clone()));
    let mut districts: BTreeSet<String> = listed.collect::<Option<_>>().unwrap_or_default();
    if districts.len() < 2 {
        let around = gazetteer
            .locate(typed)
            .and_then(|(lon, lat)| districts_around(&gazetteer.geography, lat, lon).ok());
        let is_covered = |code: &String| district(code).is_some_and(|entry| entry.is_covered);
        districts.extend(around.into_iter().flatten().filter(is_covered));
    }
    Some(districts).filter(|districts| !districts.is_empty())
}
