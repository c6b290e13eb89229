//! A website, or two side by side: audience, reach, profile, hours, map, overlap and trend.

use std::collections::BTreeSet;

use axum::Extension;
use axum::response::Response;
use error::Result;
use estimator::measure::{self, DAILY_AUDIENCE, LOCAL_AUDIENCE, REACH};
use publication::dimension::Dimension;
use serde_json::json;

use super::place::{changes, figures};
use crate::brief::{self, Anchor, Brief, Form, Panel, Question, Shelf, Subject};
use crate::cells::PoolMembers;
use crate::find;
use crate::page::Answer;
use crate::visit::Visiting;

pub const AUDIENCE: Question<'_> =
    Question { id: "audience", measures: &[&measure::AUDIENCE], ..Question::PEOPLE };

const FIGURES: [Question<'_>; 3] = [
    AUDIENCE,
    Question { id: "reach", measures: &[&REACH], ..AUDIENCE },
    Question { id: "daily", measures: &[&DAILY_AUDIENCE], ..AUDIENCE },
];

const PROFILE: Question<'_> = Question { form: Form::Bars, prefers_shares: true, ..AUDIENCE };

const PANELS: [Question<'_>; 4] = [
    Question { id: "age", by: &[Dimension::AgeBand], ..PROFILE },
    Question {
        id: "site_hours",
        form: Form::Columns,
        by: &[Dimension::Hour, Dimension::Daypart],
        may_widen: true,
        ..AUDIENCE
    },
    Question { id: "gender", by: &[Dimension::GenderPlus, Dimension::Gender], ..PROFILE },
    Question {
        id: "homes",
        form: Form::Ranked,
        by: &[Dimension::Area, Dimension::Region],
        ..PROFILE
    },
];

const MAP: Question<'_> = Question {
    id: "site_map",
    form: Form::Map,
    measures: &[&LOCAL_AUDIENCE],
    by: &[Dimension::PresentIn, Dimension::PresentLad],
    may_widen: true,
    ..Question::PEOPLE
};

const OVERLAP: Question<'_> = Question {
    id: "overlap",
    form: Form::Bars,
    measures: &[&measure::AUDIENCE],
    by: &[Dimension::Combination],
    ..Question::PEOPLE
};

const OTHER_SITES: Question<'_> = Question {
    id: "other_sites",
    form: Form::Ranked,
    measures: &[&measure::SHARED_AUDIENCE],
    by: Dimension::ALSO_SITE.as_slice(),
    ..PROFILE
};

pub async fn show(Extension(visit): Visiting) -> Answer<Response> {
    brief::answer(&visit, describe).await
}

fn subject(shelf: &Shelf<'_>, domain: &str, category: &str) -> Subject {
    let anchors = [(Dimension::Site, domain, false), (Dimension::Category, category, true)];
    let anchors =
        anchors.map(|(key, code, is_wider)| Anchor { is_wider, ..Anchor::new(shelf, key, code) });
    Subject { label: shelf.label(Dimension::Site, domain), anchors: anchors.into() }
}

fn describe(shelf: &Shelf<'_>) -> Result<Option<Brief>> {
    let (domain, typed) = (shelf.visit.field("domain"), shelf.visit.field("vs").trim());
    let Some(site) = find::sites(shelf, domain).into_iter().find(|it| it.domain == domain) else {
        return Ok(None);
    };
    let sites: Vec<_> =
        [site].into_iter().chain(find::sites(shelf, typed).first().copied()).collect();
    let subjects: Vec<Subject> =
        sites.iter().map(|it| subject(shelf, &it.domain, &it.category)).collect();
    let (figures, cuts) = figures(shelf, &FIGURES, &subjects)?;
    let mut answers = Vec::new();
    for question in &PANELS {
        answers.push((question.id, shelf.ask(question, &subjects)?));
    }
    let (other_sites, combinations) =
        (shelf.ask(&OTHER_SITES, &subjects)?, overlap(shelf, &subjects)?);
    // Either answers the question, so it is lacking only without both.
    if other_sites.is_none() && combinations.is_none() {
        answers.push((OTHER_SITES.id, None));
    }
    answers
        .extend(other_sites.into_iter().chain(combinations).map(|panel| (panel.id, Some(panel))));
    for (subject, id) in subjects.chunks(1).zip([MAP.id, "other_map"]) {
        answers.push((MAP.id, map(shelf, subject)?.map(|it| Panel { id, ..it })));
    }
    let mut lacking: Vec<&str> =
        answers.iter().filter(|it| it.1.is_none()).map(|it| it.0).collect();
    lacking.dedup();
    let panels = answers.into_iter().filter_map(|it| it.1).chain(shelf.trend(&cuts)?).collect();
    let mut rivals = super::audience::ranking::rivals(shelf, &sites)?;
    for rival in &mut rivals {
        if let Some(cut) = shelf.cut(&AUDIENCE, &subject(shelf, &rival.code, &rival.category))? {
            rival.change = shelf.change(&cut)?;
        }
    }
    let values = json!({
        "vs": typed, "lacking": lacking,
        "subjects": subjects.iter().map(|it| &it.label).collect::<Vec<_>>(), "changes": changes(shelf, &cuts)?,
        "category": site.category, "rivals": rivals,
    });
    Ok(Some(Brief { template: "brief.html", values, figures, panels }))
}

/// Where the users of one site stay.
fn map(shelf: &Shelf<'_>, subject: &[Subject]) -> Result<Option<Panel>> {
    let Some(mut panel) = shelf.ask(&MAP, subject)? else { return Ok(None) };
    let map = panel
        .map(shelf, PoolMembers::default())
        .map(|map| map.shown(&shelf.visit.portal.gazetteer));
    panel.more = map.into();
    Ok(panel.more.is_object().then_some(panel))
}

/// The list and the members of a combination, such as `news: bbc.co.uk + sky.com`.
pub fn members(combination: &str) -> (&str, Vec<&str>) {
    let (list, members) = combination.split_once(": ").unwrap_or_default();
    (list, members.split(" + ").collect())
}

/// The combinations with these sites, in the list that has most of them.
fn overlap(shelf: &Shelf<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let Some(mut panel) = shelf.ask(&OVERLAP, &[Subject::everybody()])? else { return Ok(None) };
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
