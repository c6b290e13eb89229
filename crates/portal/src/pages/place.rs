//! A place, or up to five side by side. One place opens on its overview; the details are in a view of its visitors, and
//! one of everybody, with its residents.

mod catchment;
mod everybody;
mod footfall;
mod overview;
mod peers;
mod profile;
mod tourism;
mod visitors;
mod week;

use axum::Extension;
use axum::response::Response;
use error::Result;
use publication::dimension::Dimension;
use reference::OwnZone;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::explore;
use crate::brief::{self, Brief, Label, PageContext, Panel, Preset, Subject, Tables, View};
use crate::find;
use crate::page::Answer;
use crate::page_request::RequestExtension;
use crate::subjects::Names;

/// The fields that name the other places.
const RIVALS: [&str; 4] = ["vs", "vs2", "vs3", "vs4"];

/// The numbers that describe a place, the most telling first.
pub const FIGURES: [Preset<'_>; 5] = [
    footfall::FOOTFALL,
    everybody::PRESENT,
    everybody::PRESENT_IN_PART,
    everybody::MONTHLY,
    everybody::RESIDENTS,
];

pub async fn show(Extension(page_request): RequestExtension) -> Answer<Response> {
    brief::answer(&page_request, describe).await
}

fn describe(context: &PageContext<'_>) -> Result<Option<Brief>> {
    let (page_request, gazetteer) = (context.page_request, &context.page_request.portal.gazetteer);
    let names = Names::new(context)?;
    let zones = &names.zones;
    let is_known = |&(field, key): &(&str, Dimension)| match key.level() {
        Some(level) => gazetteer.geography.position(level, page_request.field(field)).is_some(),
        None => zones.iter().any(|it| it.name == page_request.field(field)),
    };
    let fields =
        [("code", Dimension::PresentIn), ("lad", Dimension::PresentLad), ("zone", Dimension::Zone)];
    let by_code = fields
        .into_iter()
        .find(is_known)
        .map(|(field, key)| (field, names.place(key, page_request.field(field))));
    let by_name =
        || Some(("of", names.read(page_request.field("of")).subjects.into_iter().find(is_place)?));
    let Some((field, first)) = by_code.or_else(by_name) else { return Ok(None) };
    let (key, code, mut subjects) = (first.anchors[0].key, page_request.field(field), vec![first]);
    let unknown = add_rivals(context, &names, key, &mut subjects);
    let zone = zones.iter().find(|it| key.is_zone() && it.name == code);

    let tables = Tables::new(context, &names);
    let footfall = tables.view(&footfall::FOOTFALL, &subjects)?.unwrap_or_default();
    let chosen = Tab::chosen(context, &subjects, &footfall);
    let mut brief = chosen.describe(&tables, &subjects, zone)?;
    let table = page_request.field("csv");
    if !table.is_empty() && !brief.has(table) {
        brief.panels.extend(table_elsewhere(&tables, &subjects, zone, table)?);
    }
    let hidden = leave_out_empty_panels(context, &mut brief);
    let of_first = footfall.entries.first().filter(|_| footfall.lines[0].series.subject == 0);
    let release = of_first.map(|entry| entry.releases[0]);
    let unresolved =
        release.and_then(|release| context.estimator.unresolved_place(release, key, code));
    let larger = unresolved.as_ref().and_then(|place| place.larger_place.as_ref());
    if chosen == Tab::Overview && page_request.field("view") != "overview" {
        brief.values["implied"] = "view=overview&".into();
    }
    brief.values["place"] = json!({
        "is_unresolved": unresolved.is_some(), "larger": larger.map(|code| context.label(Dimension::PresentLad, code)),
        "field": field, "code": code, "rival_fields": RIVALS, "unknown": unknown,
        "subjects": subjects.iter().map(|it| &it.label).collect::<Vec<_>>(),
        "view": chosen, "hidden": hidden, "around": subjects[0].wider().map(|anchor| &anchor.label),
        "has_visitors": tables.view(&footfall::DIFFERENT, &subjects)?.is_some() || !footfall.lines.is_empty(),
        "level": key.level().map(|it| gazetteer.level(it)),
        "area": gazetteer.district(code).filter(|_| field == "code").map(|it| &it.area),
        "flows": (!key.is_zone() && field != "of").then(|| context.link("/flows", ("place", code))),
        "awaited": zone.filter(|_| brief.figures.is_empty()).and_then(|zone| brief::Coming::of_zone(context, zone)),
    });
    Ok(Some(brief))
}

/// The views of a place, by their names in addresses.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
enum Tab {
    Overview,
    Visitors,
    Everybody,
}

impl Tab {
    fn chosen(context: &PageContext<'_>, subjects: &[Subject], footfall: &View<'_>) -> Self {
        let (page_request, is_single) = (context.page_request, subjects.len() == 1);
        let has_time = ["hour", "day_type"].iter().any(|name| !page_request.field(name).is_empty());
        // A file whose address names no view has the details.
        let is_file = brief::wants_document(page_request) || brief::wants_all_numbers(page_request);
        let has_visitors =
            page_request.field("hour").is_empty() && footfall.published().next().is_some();
        match serde_json::from_value(page_request.field("view").into()).ok() {
            Some(Self::Overview) if is_single => Self::Overview,
            None if is_single && !has_time && !is_file => Self::Overview,
            None | Some(Self::Overview) if has_visitors => Self::Visitors,
            Some(Self::Visitors) => Self::Visitors,
            _ => Self::Everybody,
        }
    }

    fn describe(
        self,
        tables: &Tables<'_, '_>,
        subjects: &[Subject],
        zone: Option<&OwnZone>,
    ) -> Result<Brief> {
        let mut brief = match self {
            Self::Overview => return overview::describe(tables, &subjects[..1], zone),
            Self::Visitors => visitors::describe(tables, subjects, zone)?,
            Self::Everybody => everybody::describe(tables, subjects, zone)?,
        };
        brief.panels.extend(tourism::panels(tables, subjects)?);
        Ok(brief)
    }
}

/// Tables that only files have, each with the panel that it stands in for where that has hidden figures.
const STAND_INS: [(&str, &str); 2] =
    [("nearest_days", "week"), ("nearest_hours", "footfall_dayparts")];

/// The table that an address names, if the view that it opens lacks it.
///
/// A saved address need not name its view. It may also name a table that only the larger place has, whose rows then
/// carry that place's name.
fn table_elsewhere(
    tables: &Tables<'_, '_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
    id: &str,
) -> Result<Option<Panel>> {
    if let Some((id, hiding)) = STAND_INS.into_iter().find(|(stand_in, _)| *stand_in == id) {
        let Some(panel) = table_elsewhere(tables, subjects, zone, hiding)? else { return Ok(None) };
        return explore::nearest_to(tables, &panel, id);
    }
    let larger = tables.names.larger(subjects);
    for (subjects, zone) in [(subjects, zone), (&larger, None)] {
        let tabs = [Tab::Visitors, Tab::Everybody, Tab::Overview];
        for tab in tabs.into_iter().filter(|_| !subjects.is_empty()) {
            let brief = tab.describe(tables, subjects, zone)?;
            let mut panels = brief.figures.into_iter().chain(brief.panels);
            if let Some(panel) = panels.find(|panel| panel.id == id) {
                return Ok(Some(panel));
            }
        }
    }
    Ok(None)
}

/// Returns their names, for one sentence in their place. Files of data keep them, and a map has its outlines to show.
fn leave_out_empty_panels(context: &PageContext<'_>, brief: &mut Brief) -> Vec<&'static str> {
    let is_empty = |panel: &mut Panel| {
        !panel.has_figure()
            && panel.shown_map.is_none()
            && !brief::wants_all_numbers(context.page_request)
    };
    brief.panels.extract_if(.., is_empty).map(|panel| panel.id).collect()
}

fn is_place(subject: &Subject) -> bool {
    subject.anchors.iter().all(|anchor| !anchor.key.is_of_sites())
}

/// Adds the other places that a request names, each once; returns the texts that name none.
fn add_rivals<'page>(
    context: &PageContext<'page>,
    names: &Names<'_, '_>,
    kind: Dimension,
    subjects: &mut Vec<Subject>,
) -> Vec<&'page str> {
    let mut unknown = Vec::new();
    for typed in RIVALS
        .map(|it| context.page_request.field(it).trim())
        .into_iter()
        .filter(|it| !it.is_empty())
    {
        // Of several places, that with this code, or else one of the page's kind.
        let found = find::places(context, &names.zones, typed)
            .into_iter()
            .min_by_key(|(key, code)| (code != typed, *key != kind));
        let by_name = names.read(typed).subjects.into_iter().find(is_place);
        let single = found.map(|(key, code)| names.place(key, &code));
        match if subjects[0].label.key == Label::TERRITORY || names.referenced(typed).is_some() {
            by_name.or(single)
        } else {
            single.or(by_name)
        } {
            Some(rival) if subjects.iter().any(|it| it.label.token() == rival.label.token()) => {}
            Some(rival) => subjects.push(rival),
            None => unknown.push(typed),
        }
    }
    unknown
}

/// The single numbers of a page, with the first that most subjects have in front; and its view.
pub fn figures<'page>(
    tables: &Tables<'_, 'page>,
    presets: &[Preset<'_>],
    subjects: &[Subject],
) -> Result<(Vec<Panel>, View<'page>)> {
    let mut all = Vec::new();
    for preset in presets {
        if let Some(view) = tables.view(preset, subjects)? {
            all.push((view.panel(tables.context, view.blank(preset.id, preset.form)), view));
        }
    }
    all.sort_by_key(|(_, view)| subjects.len() - view.lines.len());
    let (figures, views): (Vec<Panel>, Vec<View<'_>>) = all.into_iter().unzip();
    Ok((figures, views.into_iter().next().unwrap_or_default()))
}

/// How each subject's answer has changed.
pub fn changes(context: &PageContext<'_>, figures: &View<'_>) -> Result<Vec<Value>> {
    let mut changes = vec![Value::Null; 1 + RIVALS.len()];
    for line in &figures.lines {
        changes[line.series.subject] = context.change(line)?;
    }
    Ok(changes)
}
