//! The report page: one self-contained file for a release or for an overview.
//!
//! Takes released figures and public facts ([`Report`]); gives HTML that loads nothing from anywhere.
//! Guarantee: a cell that is not published is printed `[c]` and never as a number; no text of the data is read as
//! markup or script. Every published figure appears in a table that needs no script; the charts are drawn from the same
//! figures.

mod account;
mod audience;
mod compact;
mod figures;
pub mod html;
mod movement;
mod number;
mod tables;
pub mod template;
#[cfg(test)]
mod tests;

pub use audience::{Curve, Drawing, Grid, Picture};
pub use figures::{
    BudgetUse, DistrictPeople, Grounds, GroupIndex, Headline, Horizon, MapShapes, MarginalCost,
    Presence, PresenceDay, Provenance, PyramidGroup, QualityFigures, Report, Residents, Shape,
    Spent, TruthRow, Web, WebKind, WebRow,
};

pub use movement::{Explorer, Figures, Key, Movement, MovementCell, Spot};
pub use number::{bound, scientific, thousands};

use html::Html;
use template::Slots;

/// The colours and typefaces of the page, as CSS variables; the portal has the same.
pub const PALETTE: &str = include_str!("report/palette.css");

const TEMPLATE: &str = include_str!("report/page.html");
const STYLE: &str = concat!(
    include_str!("report/palette.css"),
    include_str!("report/page.css"),
    include_str!("report/audience.css")
);
const SCRIPT: &str = concat!(
    include_str!("report/page.js"),
    include_str!("report/map.js"),
    include_str!("report/day.js"),
    include_str!("report/pyramid.js"),
    include_str!("report/sites.js"),
    include_str!("report/pictures.js"),
    include_str!("report/explorer.js"),
    "start();\n",
);

/// The page of `report`, complete in itself.
#[must_use]
pub fn render(report: &Report) -> String {
    let mut slots = Slots::new();
    assets(&mut slots, report);
    headline(&mut slots, report);
    people(&mut slots, report);
    web(&mut slots, report);
    if !report.movement.is_empty() {
        slots.insert("movement", movement::tables(&report.movement));
    }
    if !report.movement.is_empty() && report.costs.iter().any(|it| it.product != "activity") {
        // The last release has the newest measurement.
        let quality = report.movement.iter().rev().find_map(|it| it.quality.as_deref());
        let lines: Vec<&str> = quality.into_iter().chain([publication::INFERRED]).collect();
        slots.insert("inferred", Html::default().text(&lines.join(" ")));
    }
    if report.costs.iter().any(|it| it.product == "inbound") {
        slots.insert("guests", Html::default());
    }
    if !report.explorer.towns.is_empty() {
        slots.insert("towns", Html::of(reference::TOWNS_ATTRIBUTION));
    }
    accounts(&mut slots, report);
    template::fill(TEMPLATE, &slots)
}

fn assets(slots: &mut Slots, report: &Report) {
    slots.insert("style", Html::of(STYLE));
    slots.insert("script", Html::of(SCRIPT));
    slots.insert("data", Html::json(report));
}

fn headline(slots: &mut Slots, report: &Report) {
    let top = &report.headline;
    let text = [
        ("title", report.title.clone()),
        ("period", report.period.clone()),
        ("about", report.about.clone()),
        ("generated_by", report.generated_by.clone()),
        ("instance", report.instance.clone()),
        ("floor", number::thousands(top.floor)),
        ("released", number::thousands(top.cells_released)),
        ("code_list", number::thousands(top.cells_in_code_list)),
        ("share", number::percent_of(top.cells_released, top.cells_in_code_list)),
        ("withdrawn", number::thousands(top.cells_withdrawn)),
        ("rho", top.rho.clone()),
        ("delta", number::scientific_text(&top.delta)),
        ("epsilon", number::bound(top.epsilon)),
        ("epsilon_delta", number::scientific(top.epsilon_delta)),
    ];
    slots.extend(text.map(|(name, text)| (name, Html::escaped(&text))));
    if report.synthetic {
        slots.insert("synthetic", Html::default());
    }
    let facts = [("consent", report.grounds.by_consent), ("kept_out", report.grounds.keeps_out)];
    slots.extend(facts.into_iter().filter(|it| it.1).map(|it| (it.0, Html::default())));
    slots.insert(if report.weighted { "weighted" } else { "unweighted" }, Html::default());
    if let Some(covers) = &report.covers {
        slots.insert("covers", Html::escaped(covers));
    }
    if !report.omissions.is_empty() {
        slots.insert("omissions", Html::escaped(&report.omissions.join(" ")));
    }
    if let Some((citation, files)) = &report.source {
        let link = |links: Html, it: &&str| {
            links.raw(" <a href=\"").text(it).raw("\">").text(it).raw("</a>")
        };
        slots.insert("citation", Html::escaped(citation));
        slots.insert("files", Html::default().each(files, link));
    }
}

fn people(slots: &mut Slots, report: &Report) {
    let word = report.geography.as_ref().map_or("district", |it| it.word);
    slots.insert("district", Html::escaped(word));
    let shapes = report.geography.as_ref().map_or(&[][..], |it| &it.districts);
    if let Some(geography) = &report.geography {
        slots.insert("map", Html::default());
        slots.insert("attribution", Html::escaped(&geography.attribution));
    }
    if let Some(residents) = &report.residents {
        if !residents.districts.is_empty() {
            slots.insert("places", Html::default());
            slots.insert("districts", tables::districts(residents, shapes));
        }
        if !residents.pyramid.is_empty() {
            slots.insert("pyramid", tables::pyramid(&residents.pyramid));
        }
    }
    // Residents alone are where they live, and most phones are silent in any one hour.
    let places = match report.presence.first() {
        None => "Where people live",
        Some(it) if it.is_of_phones => "Where phones are active",
        Some(_) => "Where people are",
    };
    slots.insert("places_title", Html::of(places));
    for it in &report.presence {
        slots.insert(if it.is_of_phones { "phones" } else { "present" }, Html::default());
    }
    if !report.presence.is_empty() {
        slots.insert("places", Html::default());
        slots.insert("presence", tables::presence(&report.presence, shapes));
    }
}

fn web(slots: &mut Slots, report: &Report) {
    slots.insert("comparable", Html::escaped(publication::COMPARABLE));
    if !report.audience.is_empty() {
        slots.insert("audience", audience::pictures(&report.audience));
    }
    let Some(web) = &report.web else { return };
    slots.insert("web", tables::sites(web));
    if let Ok(count @ 1..) = i64::try_from(web.left_out) {
        slots.insert("web_left_out", Html::escaped(&number::thousands(count)));
    }
    if let Some(indices) = tables::indices(web) {
        slots.insert("indices", indices);
    }
    if let Some(base) = web.base {
        slots.insert("base", Html::escaped(&number::thousands(base.value)));
        slots.insert("base_interval", Html::escaped(&number::interval(base)));
    }
    if let Some(base) = web.category_base {
        slots.insert("category_base", Html::escaped(&number::thousands(base.value)));
    }
}

fn accounts(slots: &mut Slots, report: &Report) {
    if !report.costs.is_empty() {
        slots.insert("costs", account::costs(&report.costs));
        slots.insert("hidden", account::hidden(&report.costs));
    }
    if !report.quality.is_empty() {
        slots.insert("quality", account::quality(&report.quality));
    }
    if let Some(budget) = account::budget(&report.budget) {
        slots.insert("budget", budget);
        slots.insert("cap_rho", Html::escaped(&number::decimal(report.budget.cap_rho)));
        slots.insert("cap_delta", Html::escaped(&number::scientific(report.budget.cap_delta)));
    }
    if let Some(horizons) = account::horizons(&report.budget) {
        slots.insert("horizons", horizons);
    }
    if let Some(rows) = &report.truth {
        slots.insert("truth", account::truth(rows));
    }
    slots.insert("provenance", account::provenance(report));
}
