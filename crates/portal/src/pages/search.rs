//! The one search box, for places, own zones and websites; and without a search, where to begin.

use std::collections::BTreeSet;

use axum::Extension;
use axum::response::Response;
use engine::run::Places;
use error::Result;
use publication::dimension::Dimension;
use publication::product::{Properties, Rows};
use reference::{Level, OwnZone};
use serde_json::{Value, json};

use super::{place, site};
use crate::brief::Axis::Key;
use crate::brief::{self, Brief, Form, Label, PageContext, Panel, Preset, Subject, Tables};
use crate::cells::PoolMembers;
use crate::find::{self, districts, is_agreed, places, site_of_address, sites, zones};
use crate::gazetteer::{Found, plain};
use crate::page::Answer;
use crate::page_request::RequestExtension;
use crate::subjects::Names;

/// The most results of each kind.
const LISTED: usize = 30;

pub async fn show(Extension(page_request): RequestExtension) -> Answer<Response> {
    brief::answer(&page_request, describe).await
}

fn describe(context: &PageContext<'_>) -> Result<Option<Brief>> {
    let (page_request, partner) = (context.page_request, &context.source.partner);
    let (q, zones) = (page_request.field("q").trim(), zones(page_request, partner)?);
    let (districts, places) = (districts(context, q), places(context, &zones, q));
    let labels = |key: Dimension| -> Vec<Value> {
        let own = places.iter().filter(|it| it.0 == key).take(LISTED);
        own.map(|it| json!(context.label(key, &it.1))).collect()
    };
    let has_web = context
        .source
        .readable
        .products
        .iter()
        .any(|it| Properties::of(it.product).rows == Rows::Visits);
    let (sites, sees_sites) = (sites(context, q), has_web && partner.authority.is_none());
    let is_named =
        |category: &&String| has_web && plain(q).len() > 2 && plain(category).contains(&plain(q));
    let categories: BTreeSet<&String> =
        sites.iter().map(|it| &it.category).filter(is_named).collect();
    let site_barred = if site_of_address(context, q).is_some_and(|it| it.sensitive) {
        Some("sensitive")
    } else {
        // A town's name is often part of a site's, which whoever finds the town need not hear.
        let reason = if partner.authority.is_some() { "authority_site" } else { "no_web" };
        (!sees_sites && !sites.is_empty() && places.is_empty()).then_some(reason)
    };
    // A reader's own zone may have the name of a place elsewhere.
    let is_own_zone =
        places.iter().any(|(key, code)| *key == Dimension::Zone && plain(code) == plain(q));
    let place_barred = why_place_is_barred(context, q).filter(|_| !is_own_zone);
    let barred: Vec<&str> = place_barred.into_iter().chain(site_barred).collect();
    let sites = sites.into_iter().filter(|_| sees_sites);
    let sites = sites
        .take(LISTED)
        .map(|it| json!({ "domain": it.domain, "label": it.label, "category": it.category }));
    let levels = [Level::District, Level::Lad].map(|it| page_request.portal.gazetteer.level(it));
    let names = Names::new(context)?;
    let town =
        names.exactly(q).map(|subject| subject.label).filter(|label| label.key == Label::TERRITORY);
    let lists =
        names.lists.iter().filter(|list| !q.is_empty() && plain(&list.name).contains(&plain(q)));
    let values = json!({
           "town": town, "shorter": q.split_whitespace().find(|word| *word != q && !find::districts(context, word).is_empty() && names.exactly(word).is_some()),
    "lists": lists.map(|list| &list.name).collect::<Vec<_>>(),
           "q": q, "count": districts.len(), "found": districts.iter().take(LISTED).collect::<Vec<_>>(),
           "zones": labels(Dimension::Zone), "lads": labels(Dimension::PresentLad), "sites": sites.collect::<Vec<_>>(),
           "levels": levels, "credit": reference::TOWNS_ATTRIBUTION, "areas": partner.places.as_ref().map(Places::codes),
           "barred": barred, "categories": categories, "has_products": !context.source.readable.products.is_empty(),
       });
    let panels =
        if q.is_empty() { overview(&Tables::new(context, &names), &zones)? } else { Vec::new() };
    Ok(Some(Brief { template: "places.html", values, figures: Vec::new(), panels }))
}

/// The text that says why a place that exists is not among the results. It rests on public lists and the reader's own agreement.
fn why_place_is_barred(context: &PageContext<'_>, text: &str) -> Option<&'static str> {
    let (gazetteer, partner) = (&context.page_request.portal.gazetteer, &context.source.partner);
    let found = gazetteer.search_everywhere(text);
    let covered = || found.iter().map(|it| it.entry).filter(|it| it.is_covered);
    let is_seen_lad = |code: &str| is_agreed(partner, Dimension::PresentLad, code);
    if found.is_empty()
        || covered().any(|it| is_agreed(partner, Dimension::PresentIn, &it.code))
        || gazetteer.authorities(text).into_iter().any(is_seen_lad)
    {
        None
    } else if covered().next().is_none() {
        // A few letters are part of some place's name anywhere; `sky` is no search for Skye.
        let is_meant = |it: &Found<'_>| {
            it.has_postcode
                || it.town.is_some()
                || [&it.entry.code, &it.entry.name].iter().any(|it| plain(it) == plain(text))
        };
        found.iter().any(is_meant).then_some("not_covered")
    } else if partner.authority.is_some()
        && covered().filter_map(|it| it.within(Level::Lad)).any(is_seen_lad)
    {
        Some("authority")
    } else {
        Some("not_agreed")
    }
}

/// All places on a map, the busiest of them, and the largest websites.
fn overview(tables: &Tables<'_, '_>, zones: &[OwnZone]) -> Result<Vec<Panel>> {
    let context = tables.context;
    let (gazetteer, everybody) = (&context.page_request.portal.gazetteer, [Subject::everybody()]);
    let by = [
        Key(Dimension::PresentIn),
        Key(Dimension::District),
        Key(Dimension::PresentLad),
        Key(Dimension::Lad),
    ];
    let mut panels = Vec::new();
    for preset in place::FIGURES {
        let preset = Preset { id: "all_places", form: Form::Map, by: &by, ..preset };
        let Some(mut panel) = tables.panel(&preset, &everybody)?.filter(|it| !it.rows.is_empty())
        else {
            continue;
        };
        let Some(mut map) = panel.map(context, PoolMembers::default()) else { continue };
        for zone in zones.iter().take(LISTED) {
            map.add_zone(
                gazetteer,
                zone,
                context.label(Dimension::Zone, &zone.name).link.as_deref(),
            );
        }
        let mut busiest = Panel { id: "busiest", form: Form::Ranked, ..panel.clone() };
        busiest.retain(|it| it.value.is_some());
        busiest.truncate(LISTED);
        panel.show_map(map, gazetteer);
        panels = vec![panel, busiest];
        break;
    }
    let sites = Preset {
        id: "top_sites",
        form: Form::Ranked,
        by: &[Key(Dimension::Site)],
        ..site::AUDIENCE
    };
    panels.extend(tables.panel(&sites, &everybody)?);
    Ok(panels)
}
