//! My area: a partner draws or uploads a shape, sees the zone that it becomes and what that costs, and sends it to the officers.
//!
//! Nothing here reads a customer's row: a zone follows from public figures. Only an officer's approval adds one.

pub mod approval;
pub mod around;
mod request;

use std::sync::Arc;

use access::Use;
use axum::Extension;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use engine::run::{OWN_PRODUCT, Partner};
use error::{Code, Error, Result};
use reference::{Level, OwnZone, Ring};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use vault::instance::Instance;

use self::request::{Request, State};
use crate::brief::{Brief, PageContext, Tables};
use crate::gazetteer::{Gazetteer, coordinates};
use crate::map::{Map, size};
use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension, address};
use crate::subjects::Names;
use crate::{find, source};

/// The most requests of a partner that wait at once.
const WAITING: usize = 20;

/// The most zones on the map.
const DRAWN: usize = 50;

/// How many published figures a preview has of each district.
const FIGURES_AROUND: usize = 3;

/// A shape as a partner gave it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Drawing {
    /// A circle.
    Circle {
        /// Its longitude and latitude.
        centre: (f64, f64),
        /// Its radius.
        metres: f64,
    },
    /// Polygons in GeoJSON, KML or well-known text.
    Text(String),
}

/// A zone to add.
#[derive(Clone, Copy)]
pub struct ZoneDraft<'own> {
    /// Its name.
    pub name: &'own str,
    /// Its shape, whose border is moved where the guard of zones demands it.
    pub drawing: &'own Drawing,
    /// The only partner who may ask about it.
    pub partner: Option<&'own Partner>,
    /// Whether nothing is stored.
    pub is_dry_run: bool,
}

/// The zone that a shape becomes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Fitted {
    /// Its name as it is stored.
    pub name: String,
    /// The codes of its sectors.
    pub sectors: Vec<String>,
    /// Its residents by public figures; 0 if there are none.
    pub residents: f64,
    /// The share of the shape's area that lies in it.
    pub covered: f64,
    /// The outline of the shape.
    pub outline: Vec<Ring>,
}

/// Adds a zone as `quorate zones add --snap` does; the portal cannot reach the code that reads shapes.
#[derive(Clone, Copy)]
pub struct Zoning(pub fn(&Instance, ZoneDraft<'_>) -> Result<Fitted>);

pub async fn show(Extension(page_request): RequestExtension) -> Answer<Response> {
    answer(page_request, None).await
}

pub async fn send(
    Extension(page_request): RequestExtension,
    zoning: Option<Extension<Zoning>>,
) -> Answer<Response> {
    answer(page_request, Some(zoning.ok_or_else(Refusal::not_found)?.0)).await
}

async fn answer(page_request: Arc<PageRequest>, zoning: Option<Zoning>) -> Answer<Response> {
    let made = source::reading(&page_request, move |page_request, source| {
        let (run, partner) = (page_request.portal.service.run(), &source.partner);
        run.allow(partner, &Use::default())?;
        let values = form(page_request, partner)?;
        let zoning = zoning
            .filter(|_| values["uses"][0].is_string() && page_request.field("step") != "edit");
        let zone = match zoning.map(|it| propose(page_request, partner, it, &values)) {
            Some(Ok(_)) if page_request.field("step") == "send" => {
                return Ok(Redirect::to("/area?sent=1").into_response());
            }
            Some(Ok(zone)) => Some(zone),
            Some(Err(refusal)) => {
                return Ok(Page::new("area.html", values).refusing(refusal).into_response());
            }
            None => {
                let is_named = |it: &Request| {
                    it.partner == partner.name && it.zone.name == page_request.field("request")
                };
                Request::all(run.instance)?.into_iter().find(is_named).map(|it| it.zone)
            }
        };
        let page = match zone {
            Some(zone) => preview_page(&PageContext::new(page_request, source)?, &zone, values)?,
            None => Page::new("area.html", values),
        };
        Ok(page.into_response())
    });
    made.await
}

/// What will be counted, and what is published around it.
fn preview_page(context: &PageContext<'_>, zone: &Fitted, mut values: Value) -> Result<Page> {
    let (page_request, gazetteer) = (context.page_request, &context.page_request.portal.gazetteer);
    values["preview"] = preview(gazetteer, zone);
    values["is_request"] = json!(!page_request.field("request").is_empty());
    values["is_by_name"] = json!(
        page_request.field("shape").trim().is_empty()
            && coordinates(page_request.field("near")).is_none()
    );
    let names = Names::new(context)?;
    let panels =
        around::panels(&Tables::new(context, &names), &own_zone(gazetteer, zone), FIGURES_AROUND)?;
    Ok(Brief { template: "area_preview.html", values, figures: Vec::new(), panels }.page(context))
}

/// The form as it was filled in, with the partner's zones and requests.
fn form(page_request: &PageRequest, partner: &Partner) -> Result<Value> {
    let (service, gazetteer) = (page_request.portal.service, &page_request.portal.gazetteer);
    let (run, zones) = (service.run(), find::zones(page_request, partner)?);
    let agreement = page_request.login.as_ref().and_then(|it| service.agreement(&it.user));
    let agreement = agreement.filter(|it| !it.authority);
    let is_released = run.policy.product(OWN_PRODUCT).is_ok()
        && run.allow(partner, &Use { products: &[OWN_PRODUCT], ..Use::default() }).is_ok();
    // Only uses that would give this partner a number are offered.
    let uses = [
        ("private", partner.allowance.is_some_and(|it| it.rho.nano() > 0)),
        ("shared", is_released),
    ];
    let uses: Vec<&str> =
        uses.iter().filter(|it| it.1 && agreement.is_some()).map(|it| it.0).collect();
    let link = |it: &OwnZone| address("/place", [("zone", it.name.as_str())]);
    let mut map = Map::of(Level::District, &[], Vec::new());
    for zone in zones.iter().rev().take(DRAWN) {
        map.add_zone(gazetteer, zone, Some(&link(zone)));
    }
    let mut requests = Request::all(run.instance)?;
    requests.retain(|it| it.partner == partner.name && it.state != State::Approved);
    let request = |it: &Request| json!({ "name": it.zone.name, "state": it.state, "reason": it.reason, "sent": it.sent });
    let zone = |it: &OwnZone| json!({ "name": it.name, "link": link(it), "is_private": it.partner.is_some() });
    let typed = ["name", "shape", "near", "metres", "use"]
        .map(|it| (it.to_owned(), json!(page_request.field(it))));
    Ok(json!({
        "uses": uses, "typed": Value::Object(typed.into_iter().collect()), "is_sent": !page_request.field("sent").is_empty(),
        "map": map.shown(gazetteer), "level": gazetteer.level(Level::Sector),
        "zones": zones.iter().rev().map(zone).collect::<Vec<_>>(), "requests": requests.iter().map(request).collect::<Vec<_>>(),
        "asks": agreement.is_some_and(|it| it.questions),
    }))
}

/// The zone of the form; at the last step, it is sent to the officers.
fn propose(
    page_request: &PageRequest,
    partner: &Partner,
    zoning: Zoning,
    values: &Value,
) -> Answer<Fitted> {
    let instance = page_request.portal.service.run().instance;
    let refused = |text| Refusal::of(StatusCode::BAD_REQUEST, text);
    let drawing = drawing(page_request).ok_or_else(|| refused("area.no_shape"))?;
    // Other partners learn of an area only if its partner chose that.
    let wanted = Some(page_request.field("use")).filter(|it| !it.is_empty()).unwrap_or("private");
    let is_offered = |it: &Vec<Value>| it.iter().any(|it| it == wanted);
    if !values["uses"].as_array().is_some_and(is_offered) {
        return Err(refused("area.no_use"));
    }
    let wish = ZoneDraft {
        name: page_request.field("name").trim(),
        drawing: &drawing,
        partner: Some(partner),
        is_dry_run: true,
    };
    let zone = zoning.0(instance, wish).map_err(told)?;
    if page_request.field("step") != "send" {
        return Ok(zone);
    }
    let is_waiting = |it: &&Request| it.partner == partner.name && it.state == State::Waiting;
    if Request::all(instance)?.iter().filter(is_waiting).count() >= WAITING {
        return Err(refused("area.too_many"));
    }
    let request = Request {
        partner: partner.name.clone(),
        user: page_request.login()?.user.name.to_string(),
        sent: page_request.now().to_string(),
        is_private: wanted == "private",
        drawing,
        zone,
        state: State::Waiting,
        reason: String::new(),
    };
    request.store(instance)?;
    Ok(request.zone)
}

/// The outline of the form, or else its circle around a postcode or a place.
fn drawing(page_request: &PageRequest) -> Option<Drawing> {
    let shape = page_request.field("shape").trim_start_matches('\u{feff}').trim();
    if !shape.is_empty() {
        return Some(Drawing::Text(shape.to_owned()));
    }
    let centre = page_request.portal.gazetteer.locate(page_request.field("near"))?;
    let metres =
        page_request.field("metres").trim().parse().ok().filter(|it: &f64| it.is_finite())?;
    Some(Drawing::Circle { centre, metres })
}

fn own_zone(gazetteer: &Gazetteer, zone: &Fitted) -> OwnZone {
    let sectors =
        zone.sectors.iter().filter_map(|it| gazetteer.geography.position(Level::Sector, it));
    OwnZone::of(zone.name.clone(), None, sectors)
}

/// A zone with its map, and its size beside that of its outline.
fn preview(gazetteer: &Gazetteer, zone: &Fitted) -> Value {
    let (mut map, counted) = (Map::of(Level::District, &[], Vec::new()), own_zone(gazetteer, zone));
    let size =
        |rings: &[Ring]| json!({ "km2": size::area_km2(rings), "km": size::length_km(rings) });
    map.add_zone(gazetteer, &counted, None);
    map.drawn.clone_from(&zone.outline);
    map.around = zone.outline.iter().flatten().next().copied();
    json!({
        "name": zone.name, "sectors": zone.sectors, "residents": zone.residents, "covered": zone.covered,
        "drawn": size(&zone.outline), "counted": size(&reference::ground_of(&gazetteer.geography, counted.members())),
        "map": map.shown(gazetteer),
    })
}

/// A refusal in the portal's words. The operator's own message would name sensitive places and other partners' zones.
fn told(cause: Error) -> Refusal {
    let text = match cause.code() {
        Code::I90 => "area.bad_shape",
        Code::I91 => "area.bad_name",
        Code::P40 => "area.same",
        Code::P41 => "area.sensitive",
        Code::A07 => "area.outside",
        _ => return cause.into(),
    };
    Refusal::of(StatusCode::BAD_REQUEST, text)
}
