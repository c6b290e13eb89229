//! An audience's figures from releases: the explorer's views of several measures, side by side.

use std::collections::BTreeMap;

use error::Result;
use estimator::measure::{AUDIENCE, MINUTES_PER_USER, REACH, VISITS_PER_USER, WEB_VISITS};
use estimator::{Estimate, Form, Request, When};
use publication::Manifest;
use publication::dimension::Dimension;

use super::Row;
use super::target::Target;
use crate::brief::{Axis, Line, PageContext, Panel, Preset, Subject, Tables, View};
use crate::cells::Cell;
use crate::subjects::Names;

/// The release whose days a page is about.
pub fn leading<'page>(context: &PageContext<'page>) -> Option<&'page Manifest> {
    let newest =
        ["web_audience", "web_usage"].into_iter().filter_map(|product| context.newest(product));
    newest.min_by_key(|release| std::cmp::Reverse(&release.period))
}

/// The request for everybody's audience on those days.
pub fn everybody(context: &PageContext<'_>) -> Result<Option<Request>> {
    leading(context)
        .map(|release| Ok(Request::new(&AUDIENCE).during(When::Month(release.period.parse()?))))
        .transpose()
}

/// A figure of each release that a page draws on, from which it takes its caveats and its citation.
pub fn sources(context: &PageContext<'_>) -> Result<Vec<Panel>> {
    let (mut figures, everybody) = (Vec::new(), [Subject::everybody()]);
    let names = Names::new(context)?;
    let tables = Tables::new(context, &names);
    let sites = &[Dimension::Site, Dimension::Category, Dimension::Region].map(Axis::Key)[..];
    for (measure, by) in [
        (&AUDIENCE, sites),
        (&WEB_VISITS, sites),
        (&AUDIENCE, &[Axis::Key(Dimension::Combination)]),
    ] {
        figures.extend(
            tables.panel(&Preset { measures: &[measure], by, ..Preset::PEOPLE }, &everybody)?,
        );
    }
    let month = leading(context).map(|release| &release.period);
    figures.retain(|panel| panel.origins().all(|origin| Some(&origin.month) == month));
    Ok(figures)
}

/// The estimates of a request that are published and whole, by their first label.
fn whole(context: &PageContext<'_>, request: &Request) -> Result<BTreeMap<String, Estimate>> {
    let line = Line::new(request.clone(), request.by.iter().copied().map(Axis::Key));
    let estimates = View::of(context, [line])?.entries.into_iter().map(|entry| entry.estimate);
    let whole = estimates.filter(|estimate| estimate.value().is_some() && !estimate.lacks_parts);
    Ok(whole.map(|estimate| (estimate.labels[0].clone(), estimate)).collect())
}

/// The published sites or categories of an audience.
pub fn rows(context: &PageContext<'_>, by: Dimension, target: &Target) -> Result<Vec<Row>> {
    let Some(request) = everybody(context)? else { return Ok(Vec::new()) };
    let request = target
        .conditions()
        .into_iter()
        .fold(request.by(by), |request, (key, codes)| request.only(key, codes));
    let mut reaches = whole(context, &request.clone().of(&REACH))?;
    let indexes = if target.is_everybody() {
        BTreeMap::new()
    } else {
        whole(context, &request.clone().in_form(Form::Index))?
    };
    let row = |(code, people): (String, Estimate)| Row {
        people: Some(Cell::of(&people)),
        index: indexes.get(&code).map(Cell::of),
        ..Row::of(context.page_request, &code).with_reach(reaches.remove(&code))
    };
    Ok(whole(context, &request)?.into_iter().map(row).collect())
}

/// The address at which the explorer has the people of the same sites or categories.
pub fn in_explorer(
    context: &PageContext<'_>,
    by: Dimension,
    category: &str,
    target: &Target,
) -> Option<String> {
    let mut fields = vec![
        ("measure", AUDIENCE.name),
        ("of", category),
        ("period", &leading(context)?.period),
        ("by", by.name()),
    ];
    for (key, codes) in target.conditions() {
        fields.push((key.name(), codes[0]));
        // Only ages have several values.
        fields.extend(codes[1..].last().map(|oldest| ("age_band_to", *oldest)));
    }
    Some(crate::page_request::address(
        "/explore",
        fields.into_iter().filter(|(_, value)| !value.is_empty()),
    ))
}

/// The published sites or categories of everybody, with the time that their users spend.
pub fn of_everybody(context: &PageContext<'_>, by: Dimension) -> Result<Vec<Row>> {
    let Some(request) = everybody(context)? else { return Ok(Vec::new()) };
    let [minutes, visits] = [&MINUTES_PER_USER, &VISITS_PER_USER]
        .map(|measure| whole(context, &request.clone().of(measure).by(by)));
    let (minutes, visits, mut rows) = (minutes?, visits?, rows(context, by, &Target::default())?);
    for row in &mut rows {
        (row.minutes, row.visits) =
            (minutes.get(&row.code).map(Cell::of), visits.get(&row.code).map(Cell::of));
    }
    Ok(rows)
}
