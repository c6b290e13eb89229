//! My area: a partner draws or uploads a shape, sees the zone that it becomes and what that costs, and sends it to the officers.
//!
//! Nothing here reads a customer's row: a zone follows from public figures. Only an officer's approval adds one.

pub mod approval;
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
use crate::find;
use crate::gazetteer::Gazetteer;
use crate::map::Map;
use crate::page::{Answer, Page, Refusal};
use crate::visit::{Visit, Visiting, address};

/// The most requests of a partner that wait at once.
const WAITING: usize = 20;

/// The most zones on the map.
const DRAWN: usize = 50;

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
pub struct Wish<'own> {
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
pub struct Zoning(pub fn(&Instance, Wish<'_>) -> Result<Fitted>);

/// What became of a form.
enum Outcome {
    Shown(Value),
    Refused(Value, Refusal),
    Sent,
}

pub async fn show(Extension(visit): Visiting) -> Answer<Response> {
    answer(visit, None).await
}

pub async fn send(
    Extension(visit): Visiting,
    zoning: Option<Extension<Zoning>>,
) -> Answer<Response> {
    answer(visit, Some(zoning.ok_or_else(Refusal::not_found)?.0)).await
}

async fn answer(visit: Arc<Visit>, zoning: Option<Zoning>) -> Answer<Response> {
    let (reader, service) = (visit.reader()?, visit.portal.service);
    let outcome = service.reading(&reader, move |_, partner| {
        service.run().allow(partner, &Use::default())?;
        let mut values = form(&visit, partner)?;
        let Some(zoning) =
            zoning.filter(|_| values["uses"][0].is_string() && visit.field("step") != "edit")
        else {
            return Ok(Outcome::Shown(values));
        };
        Ok(match propose(&visit, partner, zoning, &mut values) {
            Ok(true) => Outcome::Sent,
            Ok(false) => Outcome::Shown(values),
            Err(refusal) => Outcome::Refused(values, refusal),
        })
    });
    let page = |values| Page::new("area.html", values);
    Ok(match outcome.await? {
        Outcome::Shown(values) => page(values).into_response(),
        Outcome::Refused(values, refusal) => page(values).refusing(refusal)?.into_response(),
        Outcome::Sent => Redirect::to("/area?sent=1").into_response(),
    })
}

/// The form as it was filled in, with the partner's zones and requests.
fn form(visit: &Visit, partner: &Partner) -> Result<Value> {
    let (service, gazetteer) = (visit.portal.service, &visit.portal.gazetteer);
    let (run, zones) = (service.run(), find::zones(visit, partner)?);
    let agreement = visit.login.as_ref().and_then(|it| service.agreement(&it.user));
    let agreement = agreement.filter(|it| !it.authority);
    let is_released = run.policy.product(OWN_PRODUCT).is_ok()
        && run.allow(partner, &Use { products: &[OWN_PRODUCT], ..Use::default() }).is_ok();
    // Only uses that would give this partner a number are offered.
    let uses = [
        ("shared", is_released),
        ("private", partner.allowance.is_some_and(|it| it.rho.nano() > 0)),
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
        .map(|it| (it.to_owned(), json!(visit.field(it))));
    Ok(json!({
        "uses": uses, "typed": Value::Object(typed.into_iter().collect()), "is_sent": !visit.field("sent").is_empty(),
        "map": map.shown(gazetteer), "level": gazetteer.level(Level::Sector),
        "zones": zones.iter().rev().map(zone).collect::<Vec<_>>(), "requests": requests.iter().map(request).collect::<Vec<_>>(),
        "asks": agreement.is_some_and(|it| it.questions),
    }))
}

/// Adds the zone of the form to the values; returns whether it was also sent.
fn propose(visit: &Visit, partner: &Partner, zoning: Zoning, values: &mut Value) -> Answer<bool> {
    let (instance, gazetteer) = (visit.portal.service.run().instance, &visit.portal.gazetteer);
    let refused = |text| Refusal::of(StatusCode::BAD_REQUEST, text);
    let drawing = drawing(visit).ok_or_else(|| refused("area.no_shape"))?;
    let is_offered = |it: &Vec<Value>| it.iter().any(|it| it == visit.field("use"));
    if !values["uses"].as_array().is_some_and(is_offered) {
        return Err(refused("area.no_use"));
    }
    let wish = Wish {
        name: visit.field("name").trim(),
        drawing: &drawing,
        partner: Some(partner),
        is_dry_run: true,
    };
    let zone = zoning.0(instance, wish).map_err(told)?;
    values["preview"] = preview(gazetteer, &zone);
    if visit.field("step") != "send" {
        return Ok(false);
    }
    let is_waiting = |it: &&Request| it.partner == partner.name && it.state == State::Waiting;
    if Request::all(instance)?.iter().filter(is_waiting).count() >= WAITING {
        return Err(refused("area.too_many"));
    }
    let request = Request {
        partner: partner.name.clone(),
        user: visit.login()?.user.name.to_string(),
        sent: visit.now().to_string(),
        is_private: visit.field("use") == "private",
        drawing,
        zone,
        state: State::Waiting,
        reason: String::new(),
    };
    request.store(instance)?;
    Ok(true)
}

/// The outline of the form, or else its circle around a postcode or a place.
fn drawing(visit: &Visit) -> Option<Drawing> {
    let shape = visit.field("shape").trim_start_matches('\u{feff}').trim();
    if !shape.is_empty() {
        return Some(Drawing::Text(shape.to_owned()));
    }
    let centre = visit.portal.gazetteer.locate(visit.field("near"))?;
    let metres = visit.field("metres").trim().parse().ok().filter(|it: &f64| it.is_finite())?;
    Some(Drawing::Circle { centre, metres })
}

/// A zone with its map.
fn preview(gazetteer: &Gazetteer, zone: &Fitted) -> Value {
    let sectors =
        zone.sectors.iter().filter_map(|it| gazetteer.geography.position(Level::Sector, it));
    let mut map = Map::of(Level::District, &[], Vec::new());
    map.add_zone(gazetteer, &OwnZone::of(zone.name.clone(), None, sectors), None);
    map.drawn.clone_from(&zone.outline);
    map.around = zone.outline.iter().flatten().next().copied();
    json!({
        "name": zone.name, "sectors": zone.sectors, "residents": zone.residents, "covered": zone.covered,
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
