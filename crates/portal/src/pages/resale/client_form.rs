//! The form in which a reseller proposes a client's terms. It offers what the reseller has; the engine refuses anything more.

use std::collections::BTreeSet;
use std::sync::Arc;

use access::{Agreement, Draft, Organisation};
use axum::Extension;
use axum::response::{IntoResponse, Redirect, Response};
use engine::run::Partner;
use error::{Code, Error, Result};
use jiff::ToSpan;
use publication::dimension::Dimension;
use reference::Level;
use serde_json::{Value, json};

use super::clients;
use crate::gazetteer::plain;
use crate::page::{Answer, Page};
use crate::page_request::{PageRequest, RequestExtension};
use crate::visible::is_invisible;

/// The kinds of client, as the ledger names their classes. A public authority needs an agreement with the operator.
const KINDS: [(&str, Organisation); 4] = [
    ("commercial", Organisation::Commercial),
    ("non-profit", Organisation::NonProfit),
    ("research", Organisation::Research),
    ("government", Organisation::Government),
];

const LINE_LETTERS_MAX: usize = 200;

/// 200 places: the gate compares each with the seller's, for every statement.
const PLACES_MAX: usize = 200;

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    form(&page_request).await
}

async fn form(page_request: &Arc<PageRequest>) -> Answer {
    let values = page_request.for_partner(|page_request, run, caller| {
        let seller = run.reseller(caller)?;
        let known = clients::find(run, caller, page_request.field("client"))?;
        let filled = match known.as_ref().and_then(|(_, files)| files.newest()) {
            _ if !page_request.field("token").is_empty() => as_typed(page_request, &seller),
            Some(terms) => json!({
                "title": terms.client_title(), "kind": terms.class(), "contact": terms.terms.contact,
                "identification": terms.terms.identification, "purpose": terms.purposes.first(),
                "places": terms.areas.join(", "), "products": terms.products, "expires": terms.expires,
            }),
            None => json!({ "products": [], "expires": seller.expires.min(page_request.today().saturating_add(1.year())) }),
        };
        Ok(json!({
            "filled": filled, "client": known.map(|(name, _)| name.to_string()), "kinds": KINDS.map(|(name, _)| name),
            "purposes": seller.purposes, "products": seller.products, "areas": seller.areas,
            "today": page_request.today(), "last_day": seller.expires,
        }))
    });
    Ok(Page::new("client_form.html", values.await?))
}

fn as_typed(page_request: &PageRequest, seller: &Agreement) -> Value {
    let mut typed = json!({ "products": products(page_request, seller) });
    for name in ["title", "kind", "contact", "identification", "purpose", "places", "expires"] {
        typed[name] = page_request.field(name).into();
    }
    typed
}

pub async fn propose(Extension(page_request): RequestExtension) -> Answer<Response> {
    let proposed = page_request.for_partner(|page_request, run, caller| {
        let terms = draft(page_request, &run.reseller(caller)?, caller)?;
        run.propose_client(caller, &line(page_request.field("title"), "the client's name")?, &terms)
    });
    Ok(match proposed.await {
        Ok(proposal) => Redirect::to(&format!("/clients/{}", proposal.partner)).into_response(),
        Err(refusal) => form(&page_request).await?.refusing(refusal)?.into_response(),
    })
}

/// The terms of the form, with the seller's months and licence.
fn draft(page_request: &PageRequest, seller: &Agreement, caller: &Partner) -> Result<Draft> {
    let expires = page_request
        .field("expires")
        .parse()
        .ok()
        .filter(|it| (page_request.today()..=seller.expires).contains(it));
    let expires = expires.ok_or_else(|| {
        wrong("the last day is not within your own agreement").remedy(format!(
            "choose a day from {} to {}",
            page_request.today(),
            seller.expires
        ))
    })?;
    let kind = KINDS
        .into_iter()
        .find_map(|(name, kind)| (name == page_request.field("kind")).then_some(kind));
    let products = products(page_request, seller);
    if products.is_empty() {
        return Err(wrong("the client has none of your products").remedy("tick at least one"));
    }
    let areas = places(page_request, caller)?;
    Ok(Draft {
        products,
        areas: if areas.is_empty() { seller.areas.clone() } else { areas },
        to: seller.periods.to().map(str::to_owned),
        kind: Some(kind.ok_or_else(|| {
            wrong("the kind of organisation is unknown").remedy("choose one of the list")
        })?),
        contact: Some(line(page_request.field("contact"), "the address for notices")?),
        identification: Some(line(page_request.field("identification"), "its data about people")?),
        licence: seller.terms.licence.clone(),
        ..Draft::new(
            vec![page_request.field("purpose").to_owned()],
            seller.periods.from().to_owned(),
            expires,
        )
    })
}

fn products(page_request: &PageRequest, seller: &Agreement) -> Vec<String> {
    let is_ticked = |name: &&String| !page_request.field(&format!("product.{name}")).is_empty();
    seller.products.iter().filter(is_ticked).cloned().collect()
}

/// The codes of the places that were typed.
fn places(page_request: &PageRequest, seller: &Partner) -> Result<Vec<String>> {
    let typed = page_request
        .field("places")
        .split([',', ';', '\n'])
        .map(str::trim)
        .filter(|it| !it.is_empty());
    let mut codes = BTreeSet::new();
    for (count, text) in typed.enumerate() {
        let found = codes_of(page_request, seller, &line(text, "a place")?);
        if found.is_empty() {
            return Err(wrong(format!("`{text}` is not one of your places"))
                .remedy("write codes, towns or local authorities, with commas between them"));
        }
        codes.extend(found);
        if count >= PLACES_MAX || codes.len() > PLACES_MAX {
            return Err(
                wrong(format!("a client can have {PLACES_MAX} places")).remedy("name larger ones")
            );
        }
    }
    Ok(codes.into_iter().collect())
}

/// A code stands for itself. A name stands for its authority or region, and for the districts that pages call so: most
/// figures are by district, and few districts lie wholly within an authority. Of these, only the seller's are taken.
fn codes_of(page_request: &PageRequest, seller: &Partner, text: &str) -> Vec<String> {
    let (gazetteer, wanted) = (&page_request.portal.gazetteer, plain(text));
    let land = &gazetteer.geography;
    if let Some(code) =
        [text.to_owned(), text.to_uppercase()].into_iter().find(|it| land.find(it).is_some())
    {
        return vec![code];
    }
    // Commas part the places, so "Bristol" stands for "Bristol, City of".
    let is_named = |name: &str| {
        !wanted.is_empty() && name.split(',').next().is_some_and(|it| plain(it) == wanted)
    };
    let wider = [(Level::Lad, Dimension::Lad), (Level::Region, Dimension::Region)]
        .into_iter()
        .flat_map(|(level, key)| {
            land.places(level).iter().filter(|it| is_named(&it.name)).map(move |it| (key, &it.code))
        });
    let districts = gazetteer.districts().map(|(_, entry)| entry);
    let districts =
        districts.filter(|it| it.is_covered && (is_named(&it.name) || is_named(&it.called)));
    let named = wider.chain(districts.map(|it| (Dimension::District, &it.code)));
    let sold =
        named.filter(|(key, code)| seller.places.as_ref().is_none_or(|it| it.hold(*key, code)));
    sold.map(|(_, code)| code.clone()).collect()
}

fn line(text: &str, called: &str) -> Result<String> {
    let text = text.trim();
    if (1..=LINE_LETTERS_MAX).contains(&text.chars().count()) && !text.contains(is_invisible) {
        return Ok(text.to_owned());
    }
    Err(wrong(format!("{called} is empty or too long"))
        .remedy(format!("write 1 to {LINE_LETTERS_MAX} characters on one line")))
}

fn wrong(what: impl Into<String>) -> Error {
    Error::input(Code::A06, what.into())
}
