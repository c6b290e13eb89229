//! A website, or two side by side: audience, reach, profile, hours, map, overlap and trend.

use std::collections::BTreeSet;

use axum::Extension;
use axum::response::Response;
use error::Result;
use estimator::measure::{self, DAILY_AUDIENCE, LOCAL_AUDIENCE, REACH};
use publication::dimension::Dimension;
use serde_json::json;

use super::place::{changes, figures};
use crate::brief::Axis::{self, Key};
use crate::brief::{self, Anchor, Brief, Form, PageContext, Panel, Preset, Subject, Tables};
use crate::cells::PoolMembers;
use crate::find;
use crate::page::Answer;
use crate::page_request::RequestExtension;
use crate::subjects::Names;

pub const AUDIENCE: Preset<'_> =
    Preset { id: "audience", measures: &[&measure::AUDIENCE], ..Preset::PEOPLE };

const FIGURES: [Preset<'_>; 3] = [
    AUDIENCE,
    Preset { id: "reach", measures: &[&REACH], ..AUDIENCE },
    Preset { id: "daily", measures: &[&DAILY_AUDIENCE], ..AUDIENCE },
];

const PROFILE: Preset<'_> = Preset { form: Form::Bars, prefers_shares: true, ..AUDIENCE };

const HOURS: Preset<'_> = Preset {
    id: "site_hours",
    form: Form::Columns,
    by: &[Key(Dimension::Hour), Key(Dimension::Daypart)],
    ..AUDIENCE
};

const PANELS: [Preset<'_>; 4] = [
    Preset { id: "age", by: &[Key(Dimension::AgeBand)], ..PROFILE },
    HOURS,
    Preset { id: "gender", by: &[Key(Dimension::GenderPlus)], ..PROFILE },
    Preset {
        id: "homes",
        form: Form::Ranked,
        by: &[Key(Dimension::Area), Key(Dimension::Region)],
        ..PROFILE
    },
];

const MAP: Preset<'_> = Preset {
    id: "site_map",
    form: Form::Map,
    measures: &[&LOCAL_AUDIENCE],
    by: &[Key(Dimension::PresentIn), Key(Dimension::PresentLad)],
    ..Preset::PEOPLE
};

const OVERLAP: Preset<'_> = Preset {
    id: "overlap",
    form: Form::Bars,
    measures: &[&measure::AUDIENCE],
    by: &[Key(Dimension::Combination)],
    ..Preset::PEOPLE
};

const OTHER_SITES: Preset<'_> = Preset {
    id: "other_sites",
    form: Form::Ranked,
    measures: &[&measure::SHARED_AUDIENCE],
    by: Axis::of_added(Dimension::ALSO_SITE).as_slice(),
    ..PROFILE
};

pub async fn show(Extension(page_request): RequestExtension) -> Answer<Response> {
    brief::answer(&page_request, describe).await
}

fn subject(context: &PageContext<'_>, domain: &str, category: &str) -> Subject {
    let anchors = [(Dimension::Site, domain, false), (Dimension::Category, category, true)];
    let anchors =
        anchors.map(|(key, code, is_wider)| Anchor { is_wider, ..Anchor::new(context, key, code) });
    Subject { label: context.label(Dimension::Site, domain), anchors: anchors.into() }
}

fn describe(context: &PageContext<'_>) -> Result<Option<Brief>> {
    let (domain, typed) =
        (context.page_request.field("domain"), context.page_request.field("vs").trim());
    let Some(site) = find::sites(context, domain).into_iter().find(|it| it.domain == domain) else {
        return Ok(None);
    };
    let sites: Vec<_> =
        [site].into_iter().chain(find::sites(context, typed).first().copied()).collect();
    let subjects: Vec<Subject> =
        sites.iter().map(|it| subject(context, &it.domain, &it.category)).collect();
    let names = Names::new(context)?;
    let tables = &Tables::new(context, &names);
    let (figures, main) = figures(tables, &FIGURES, &subjects)?;
    let mut answers = Vec::new();
    for preset in &PANELS {
        let panel = if preset.id == HOURS.id {
            or_of_categories(tables, preset, &subjects)?
        } else {
            tables.panel(preset, &subjects)?
        };
        answers.push((preset.id, panel));
    }
    let (other_sites, combinations) =
        (tables.panel(&OTHER_SITES, &subjects)?, overlap(tables, &subjects)?);
    // Either answers the preset, so it is lacking only without both.
    if other_sites.is_none() && combinations.is_none() {
        answers.push((OTHER_SITES.id, None));
    }
    answers
        .extend(other_sites.into_iter().chain(combinations).map(|panel| (panel.id, Some(panel))));
    for (subject, id) in subjects.chunks(1).zip([MAP.id, "other_map"]) {
        answers.push((MAP.id, map(tables, subject)?.map(|it| Panel { id, ..it })));
    }
    let mut lacking: Vec<&str> =
        answers.iter().filter(|it| it.1.is_none()).map(|it| it.0).collect();
    lacking.dedup();
    let panels = answers.into_iter().filter_map(|it| it.1).chain(context.trend(&main)?).collect();
    let mut rivals = super::audience::ranking::rivals(context, &sites)?;
    for rival in &mut rivals {
        if let Some(view) =
            tables.view(&AUDIENCE, &[subject(context, &rival.code, &rival.category)])?
        {
            rival.change = context.change(&view.lines[0])?;
        }
    }
    let values = json!({
        "vs": typed, "lacking": lacking,
        "subjects": subjects.iter().map(|it| &it.label).collect::<Vec<_>>(), "changes": changes(context, &main)?,
        "category": site.category, "rivals": rivals,
    });
    Ok(Some(Brief { template: "brief.html", values, figures, panels }))
}

/// Tables by time or place mostly have whole categories. The panel then says which.
fn or_of_categories(
    tables: &Tables<'_, '_>,
    preset: &Preset<'_>,
    sites: &[Subject],
) -> Result<Option<Panel>> {
    let of_sites = tables.panel(preset, sites)?;
    if of_sites.as_ref().is_some_and(Panel::has_figure) {
        return Ok(of_sites);
    }
    let category = |anchor: &Anchor| Subject {
        label: anchor.label.clone(),
        anchors: vec![Anchor { is_wider: false, ..anchor.clone() }],
    };
    let mut categories: Vec<Subject> =
        sites.iter().filter_map(Subject::wider).map(category).collect();
    categories.dedup_by(|first, second| first.label.code == second.label.code);
    let Some(mut panel) = tables.panel(preset, &categories)? else { return Ok(of_sites) };
    for series in &mut panel.series {
        series.is_wider = true;
    }
    Ok(Some(panel))
}

/// Where the users of one site stay.
fn map(tables: &Tables<'_, '_>, subject: &[Subject]) -> Result<Option<Panel>> {
    let context = tables.context;
    let Some(mut panel) = or_of_categories(tables, &MAP, subject)? else { return Ok(None) };
    let map = panel
        .map(context, PoolMembers::default())
        .map(|map| map.shown(&context.page_request.portal.gazetteer));
    panel.more = map.into();
    Ok(panel.more.is_object().then_some(panel))
}

/// The list and the members of a combination, such as `news: bbc.co.uk + sky.com`.
pub fn members(combination: &str) -> (&str, Vec<&str>) {
    let (list, members) = combination.split_once(": ").unwrap_or_default();
    (list, members.split(" + ").collect())
}

/// The combinations with these sites, in the list that has most of them.
fn overlap(tables: &Tables<'_, '_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let Some(mut panel) = tables.panel(&OVERLAP, &[Subject::everybody()])? else { return Ok(None) };
    let shared = |code: &str| {
        subjects.iter().filter(|it| members(code).1.contains(&it.label.code.as_str())).count()
    };
    let codes: Vec<String> = panel.rows.iter().map(|it| it.code.clone()).collect();
    let best = codes.iter().rev().max_by_key(|it| shared(it)).filter(|it| shared(it) > 0);
    let Some((list, _)) = best.map(|it| members(it)) else { return Ok(None) };
    let own = codes.iter().map(|it| members(it)).filter(|it| it.0 == list);
    panel.more = json!({ "among": own.flat_map(|it| it.1).collect::<BTreeSet<_>>() });
    panel.retain(|it| members(&it.code).0 == list && shared(&it.code) > 0);
    panel.rank();
    Ok(Some(panel))
}
