//! The visitors of a place: the people who stay there and live elsewhere.

use error::Result;
use estimator::measure::{DAILY_VISITORS, VISITOR_HOURS, VISITORS};
use estimator::{Estimate, finding};
use publication::dimension::Dimension;
use reference::OwnZone;
use serde_json::{Value, json};

use super::footfall::{DAYS, DIFFERENT, FOOTFALL};
use super::{catchment, changes, everybody, figures, peers, profile, week};
use crate::brief::Axis::{self, Key};
use crate::brief::{Brief, Form, Panel, Preset, Series, Subject, Tables, View};
use crate::cells::Cell;

const HOURS: Preset<'_> =
    Preset { id: "footfall_hours", measures: &[&DAILY_VISITORS, &VISITORS], ..everybody::HOURS };

const DAYPARTS: Preset<'_> = Preset {
    id: "footfall_dayparts",
    form: Form::Bars,
    by: &[Key(Dimension::Daypart)],
    measures: FOOTFALL.measures,
    ..HOURS
};

/// `zone` is the first subject, if that is an own zone.
pub fn describe(
    tables: &Tables<'_, '_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
) -> Result<Brief> {
    let context = tables.context;
    let (figures, _) = figures(tables, &[FOOTFALL, DIFFERENT], subjects)?;
    let footfall = tables.view(&FOOTFALL, subjects)?.unwrap_or_default();
    let mut panels = week::panels(tables, subjects)?;
    panels.extend(catchment::panels(context, subjects, zone)?);
    if let Some(mut hours) = tables.panel(&HOURS, subjects)? {
        hours.series.iter_mut().for_each(add_peak);
        panels.push(hours);
    }
    panels.extend(tables.panel(&DAYPARTS, subjects)?);
    panels.extend(spans(tables, subjects)?);
    panels.extend(tables.panel(&DAYS, subjects)?);
    panels.extend(profile::panels(tables, subjects)?);
    if let Some(first) = footfall.lines.first().filter(|line| line.series.subject == 0) {
        panels.extend(peers::panel(tables, first)?);
    }
    panels.extend(context.trend(&footfall)?);
    let values = json!({ "changes": changes(context, &footfall)?, "leaders": leaders(&footfall), "day_type": context.time.day_type });
    Ok(Brief { template: "place_visitors.html", values, figures, panels })
}

/// Names the hours that may be the busiest, unless that is most of the day.
fn add_peak(series: &mut Series) {
    let hours = &series.estimates;
    let Some(peak) = finding::peak(hours) else { return };
    let (Some(first), Some(last)) = (peak.contenders.first(), peak.contenders.last()) else {
        return;
    };
    if 2 * (last - first) < hours.len() {
        let [first, last] = [first, last].map(|position| &hours[*position].labels[0]);
        series.peak = json!({ "cell": Cell::of(&hours[peak.top]), "first": first, "last": last });
    }
}

/// The two subjects with most visitors, and whether the first is clearly ahead of all others.
fn leaders(footfall: &View<'_>) -> Option<Value> {
    let (subjects, estimates): (Vec<usize>, Vec<Estimate>) = footfall
        .entries
        .iter()
        .map(|entry| (footfall.lines[entry.line].series.subject, entry.estimate.clone()))
        .unzip();
    let peak = finding::peak(&estimates)?;
    let others = estimates.iter().enumerate().filter(|(position, _)| *position != peak.top);
    let others = others.filter_map(|(position, estimate)| Some((position, estimate.value()?)));
    let (second, _) = others.max_by(|(_, first), (_, second)| first.total_cmp(second))?;
    Some(json!({
        "first": subjects[peak.top], "second": subjects[second], "cell": Cell::of(&estimates[peak.top]),
        "is_clear": peak.contenders.len() == 1,
    }))
}

/// The hours that visitors spend in each place in trading hours and in the evening, on each kind of day.
fn spans(tables: &Tables<'_, '_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let preset = Preset { measures: &[&VISITOR_HOURS], by: &[Axis::Hours], ..FOOTFALL };
    let Some(view) = tables.view(&preset, subjects)? else { return Ok(None) };
    let blank = Panel { measure: "visitor_hours", ..view.blank("spans", Form::Bars) };
    let mut panel = view.panel(tables.context, blank);
    panel.retain(|cell| cell.value.is_some());
    Ok(Some(panel))
}
