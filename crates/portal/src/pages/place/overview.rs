//! A place at a glance: its main figure, a trend, its busy times, its catchment, and who comes.
//!
//! Each part has several candidates, from the finest to the coarsest, and shows the first that the place is large enough
//! for. All are of the place itself, and a part without figures is left out.

use error::Result;
use estimator::Estimate;
use estimator::measure::{ACTIVE_PHONES, DAILY_VISITORS, PRESENT};
use jiff::ToSpan;
use jiff::civil::Date;
use publication::Period;
use publication::dimension::Dimension;
use publication::dimension::bands::PASSER;
use reference::OwnZone;
use serde_json::json;

use super::footfall::{DAYS, DIFFERENT, FOOTFALL, TIMES};
use super::{catchment, everybody, peers, profile, week};
use crate::brief::Axis::{self, Key};
use crate::brief::{
    Brief, Entry, Form, Label, PageContext, Panel, Preset, Subject, Tables, View, dates_of,
};

/// With so many points, a trend by a longer period says more than one by a shorter.
const POINTS_OF_TREND: usize = 6;

/// The single numbers, the most telling first.
const FIGURES: [Preset<'_>; 6] = [
    FOOTFALL,
    DIFFERENT,
    everybody::PRESENT,
    everybody::PRESENT_IN_PART,
    everybody::MONTHLY,
    everybody::RESIDENTS,
];

const BY_KIND_OF_DAY: Preset<'_> = Preset { by: &[Key(Dimension::DayType)], ..TIMES };

const GRIDS: [Preset<'_>; 5] = [
    TIMES,
    Preset { measures: &[&PRESENT], ..TIMES },
    Preset { measures: &[&DAILY_VISITORS], ..BY_KIND_OF_DAY },
    Preset { measures: &[&PRESENT], ..BY_KIND_OF_DAY },
    Preset { measures: &[&ACTIVE_PHONES], ..BY_KIND_OF_DAY },
];

/// Of each, the visitors or else everybody.
const PROFILES: [&[Preset<'_>]; 3] =
    [&[profile::AGE, everybody::AGE], &[profile::GENDER, everybody::GENDER], &[everybody::SEGMENT]];

/// `zone` is the subject, if that is an own zone.
pub fn describe(
    tables: &Tables<'_, '_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
) -> Result<Brief> {
    let context = tables.context;
    let (figures, main) = figures(tables, subjects)?;
    // The week gives the main figure if all its days are published.
    let week = week::panels(tables, subjects)?.into_iter().next();
    let mut panels = Vec::from_iter(week.map(|week| Panel { form: Form::Table, ..week }));
    panels.retain(Panel::has_figure);
    panels.extend(trend(tables, subjects, main.as_ref())?);
    panels.extend(grid(tables, subjects)?);
    let catchment = catchment::panels(context, subjects, zone)?;
    if let Some(zone) = zone.filter(|_| catchment.is_empty()) {
        panels.push(everybody::zone_map(tables, zone, subjects)?);
    }
    panels.extend(catchment);
    for candidates in PROFILES {
        panels.extend(first_filled(tables, candidates, subjects)?);
    }
    let of_visitors = main.as_ref().filter(|_| figures[0].id == FOOTFALL.id);
    let rank = of_visitors.map(|view| peers::panel(tables, &view.lines[0])).transpose()?.flatten();
    let change = main.as_ref().map(|view| context.change(&view.lines[0])).transpose()?;
    let values = json!({ "changes": [change], "rank": rank, "day_type": context.time.day_type });
    Ok(Brief { template: "place_overview.html", values, figures, panels })
}

/// The single numbers that are published whole, or else the first that is not; and the view of the first, if it is of one month.
fn figures<'page>(
    tables: &Tables<'_, 'page>,
    subjects: &[Subject],
) -> Result<(Vec<Panel>, Option<View<'page>>)> {
    let (mut figures, mut main, mut hidden) = (Vec::<Panel>::new(), None, None);
    for preset in &FIGURES {
        let is_new = figures.iter().all(|figure| figure.id != preset.id);
        let Some(view) = tables.view(preset, subjects)?.filter(|_| is_new) else { continue };
        let figure = view.panel(tables.context, view.blank(preset.id, Form::Figure));
        if whole_figures(&figure) > 0 {
            main = main.or(figures.is_empty().then_some(view));
            figures.push(figure);
        } else {
            hidden = hidden.or(Some(figure));
            if preset.id == FOOTFALL.id {
                figures.extend(quarter(tables.context, &view)?);
            }
        }
    }
    figures.extend(hidden.filter(|_| figures.is_empty()));
    Ok((figures, main))
}

/// For a month that is hidden: the mean of the three months up to it, or else the newest of them that is published.
///
/// Example: a village has 310 and 290 visitors a day in August and September, and too few to publish in October. That month
/// counts with a range from nothing up to its threshold.
fn quarter(context: &PageContext<'_>, hidden: &View<'_>) -> Result<Option<Panel>> {
    let line = &hidden.lines[0];
    let Some(last) = dates_of(&line.request.when).pop() else { return Ok(None) };
    let first = Period::of(last.first_of_month().saturating_sub(2.months()));
    let mut view = View::of(context, [line.clone().by(Axis::Month)])?;
    view.entries.retain(|month| month.estimate.labels[0] >= first.to_string());
    let Some(newest) = view.published().last().cloned() else { return Ok(None) };
    let months = view.entries.iter().map(|month| month.estimate.clone()).collect();
    let mean = Estimate::mean(Vec::new(), months);
    let is_whole = view.entries.len() == 3 && !mean.lacks_parts;
    let mut blank = hidden.blank(FOOTFALL.id, Form::Figure);
    let entry = if is_whole {
        blank.period = Some(Label::plain("period", &format!("{}..{last}", first.first_day())));
        let releases = view.entries.iter().rev().flat_map(|month| month.releases.clone());
        Entry { estimate: mean, releases: releases.collect(), ..newest }
    } else {
        newest
    };
    (view.lines[0], view.entries) = (line.clone(), vec![entry]);
    Ok(Some(view.panel(context, blank)))
}

/// The visits by week, the main figure by month, or the visits by date.
fn trend(
    tables: &Tables<'_, '_>,
    subjects: &[Subject],
    main: Option<&View<'_>>,
) -> Result<Option<Panel>> {
    let (context, days) = (tables.context, tables.view(&DAYS, subjects)?);
    let mut candidates = Vec::new();
    if let Some(days) = &days {
        let mut weeks = View::of(context, [days.lines[0].clone().by(Axis::Week)])?;
        keep_last_run(&mut weeks);
        let blank = Panel { measure: "visits", ..days.blank("weeks", Form::Columns) };
        candidates.push(weeks.panel(context, blank));
    }
    candidates.extend(main.map(|main| context.trend(main)).transpose()?.flatten());
    candidates.extend(tables.panel(&DAYS, subjects)?);
    candidates.retain(|panel| whole_figures(panel) > 1 && is_filled(panel));
    // Of equals, the last is taken.
    Ok(candidates.into_iter().rev().max_by_key(|panel| whole_figures(panel).min(POINTS_OF_TREND)))
}

/// Keeps the newest weeks that follow each other, since a chart would not show a gap between two.
fn keep_last_run(weeks: &mut View<'_>) {
    let start = |week: &Entry<'_>| week.estimate.labels[0].parse::<Date>().ok();
    let is_gap = |pair: &[Entry<'_>]| {
        start(&pair[0]).map(|day| day.saturating_add(1.week())) != start(&pair[1])
    };
    if let Some(last_gap) = weeks.entries.windows(2).rposition(is_gap) {
        weeks.entries.drain(..=last_gap);
    }
}

fn grid(tables: &Tables<'_, '_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    for preset in &GRIDS {
        let Some(mut grid) = tables.panel(preset, subjects)? else { continue };
        let has_parts = grid.series.len() > 1;
        if has_parts && is_filled(&grid) {
            // Few visitors are there at night.
            grid.series.retain(|part| part.cells.iter().any(|cell| cell.value.is_some()));
            grid.note_highest_cell();
            return Ok(Some(grid));
        }
    }
    Ok(None)
}

fn first_filled(
    tables: &Tables<'_, '_>,
    candidates: &[Preset<'_>],
    subjects: &[Subject],
) -> Result<Option<Panel>> {
    for preset in candidates {
        let Some(mut panel) = tables.panel(preset, subjects)? else { continue };
        // Those who only pass through are in no other figure of the page.
        panel.retain(|cell| cell.code != PASSER);
        if is_filled(&panel) {
            return Ok(Some(panel));
        }
    }
    Ok(None)
}

fn whole_figures(panel: &Panel) -> usize {
    let cells = panel.series.iter().flat_map(|series| &series.cells);
    cells.filter(|cell| cell.value.is_some() && !cell.is_partial).count()
}

/// Whether a third of its figures are published. With fewer, a chart shows mostly gaps.
fn is_filled(panel: &Panel) -> bool {
    panel.has_figure() && 3 * whole_figures(panel) >= panel.rows.len() * panel.series.len()
}
