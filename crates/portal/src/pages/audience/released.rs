//! An audience's figures from releases: the explorer's views of several measures, side by side.

use std::collections::BTreeMap;

use error::Result;
use estimator::measure::{AUDIENCE, MINUTES_PER_USER, REACH, VISITS_PER_USER, WEB_VISITS};
use estimator::{Estimate, Form, Request, When};
use publication::Manifest;
use publication::dimension::Dimension;

use super::Row;
use super::target::Target;
use crate::brief::{Axis, Line, Panel, Preset, Shelf, Subject, Tables, View};
use crate::cells::Cell;
use crate::subjects::Names;

/// The release whose days a page is about.
pub fn leading<'page>(shelf: &Shelf<'page>) -> Option<&'page Manifest> {
    let newest =
        ["web_audience", "web_usage"].into_iter().filter_map(|product| shelf.newest(product));
    newest.min_by_key(|release| std::cmp::Reverse(&release.period))
}

/// The request for everybody's audience on those days.
pub fn everybody(shelf: &Shelf<'_>) -> Result<Option<Request>> {
    leading(shelf)
        .map(|release| Ok(Request::new(&AUDIENCE).during(When::Month(release.period.parse()?))))
        .transpose()
}

/// A figure of each release that a page draws on, from which it takes its caveats and its citation.
pub fn sources(shelf: &Shelf<'_>) -> Result<Vec<Panel>> {
    let (mut figures, everybody) = (Vec::new(), [Subject::everybody()]);
    let names = Names::new(shelf)?;
    let tables = Tables::new(shelf, &names);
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
    let month = leading(shelf).map(|release| &release.period);
    figures.retain(|panel| panel.origins().all(|origin| Some(&origin.month) == month));
    Ok(figures)
}

/// The estimates of a request that are published and whole, by their first label.
fn whole(shelf: &Shelf<'_>, request: &Request) -> Result<BTreeMap<String, Estimate>> {
    let line = Line::new(request.clone(), request.by.iter().copied().map(Axis::Key));
    let estimates = View::of(shelf, [line])?.entries.into_iter().map(|entry| entry.estimate);
    let whole = estimates.filter(|estimate| estimate.value().is_some() && !estimate.lacks_parts);
    Ok(whole.map(|estimate| (estimate.labels[0].clone(), estimate)).collect())
}

/// The published sites or categories of an audience.
pub fn rows(shelf: &Shelf<'_>, by: Dimension, target: &Target) -> Result<Vec<Row>> {
    let Some(request) = everybody(shelf)? else { return Ok(Vec::new()) };
    let request = target
        .conditions()
        .into_iter()
        .fold(request.by(by), |request, (key, codes)| request.only(key, codes));
    let mut reaches = whole(shelf, &request.clone().of(&REACH))?;
    let indexes = if target.is_everybody() {
        BTreeMap::new()
    } else {
        whole(shelf, &request.clone().in_form(Form::Index))?
    };
    let row = |(code, people): (String, Estimate)| Row {
        people: Some(Cell::of(&people)),
        index: indexes.get(&code).map(Cell::of),
        ..Row::of(shelf.visit, &code).with_reach(reaches.remove(&code))
    };
    Ok(whole(shelf, &request)?.into_iter().map(row).collect())
}

/// The address at which the explorer has the people of the same sites or categories.
pub fn in_explorer(
    shelf: &Shelf<'_>,
    by: Dimension,
    category: &str,
    target: &Target,
) -> Option<String> {
    let mut fields = vec![
        ("measure", AUDIENCE.name),
        ("of", category),
        ("period", &leading(shelf)?.period),
        ("by", by.name()),
    ];
    for (key, codes) in target.conditions() {
        fields.push((key.name(), codes[0]));
        // Only ages have several values.
        fields.extend(codes[1..].last().map(|oldest| ("age_band_to", *oldest)));
    }
    Some(crate::visit::address(
        "/explore",
        fields.into_iter().filter(|(_, value)| !value.is_empty()),
    ))
}

/// The published sites or categories of everybody, with the time that their users spend.
pub fn of_everybody(shelf: &Shelf<'_>, by: Dimension) -> Result<Vec<Row>> {
    let Some(request) = everybody(shelf)? else { return Ok(Vec::new()) };
    let [minutes, visits] = [&MINUTES_PER_USER, &VISITS_PER_USER]
        .map(|measure| whole(shelf, &request.clone().of(measure).by(by)));
    let (minutes, visits, mut rows) = (minutes?, visits?, rows(shelf, by, &Target::default())?);
    for row in &mut rows {
        (row.minutes, row.visits) =
            (minutes.get(&row.code).map(Cell::of), visits.get(&row.code).map(Cell::of));
    }
    Ok(rows)
}
