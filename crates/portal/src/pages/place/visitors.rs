//! The visitors of a place: the people who stay there and live elsewhere.

use error::Result;
use estimator::measure::{DAILY_VISITORS, VISITOR_HOURS, VISITORS};
use estimator::{Estimate, finding};
use publication::dimension::Dimension;
use reference::OwnZone;
use serde_json::{Value, json};

use super::footfall::{DAYS, DIFFERENT, FOOTFALL};
use super::{catchment, changes, everybody, figures, peers, profile, week};
use crate::brief::{Axis, Brief, Cut, Form, Line, Panel, Question, Series, Shelf, Subject, View};
use crate::cells::Cell;
use crate::pages::explore::nearest_to;

const HOURS: Question<'_> = Question {
    id: "footfall_hours",
    measures: &[&DAILY_VISITORS, &VISITORS],
    may_widen: true,
    ..everybody::HOURS
};

const DAYPARTS: Question<'_> = Question {
    id: "footfall_dayparts",
    form: Form::Bars,
    by: &[Dimension::Daypart],
    needs: None,
    measures: FOOTFALL.measures,
    ..HOURS
};

/// `zone` is the first subject, if that is an own zone.
pub fn describe(shelf: &Shelf<'_>, subjects: &[Subject], zone: Option<&OwnZone>) -> Result<Brief> {
    let (figures, _) = figures(shelf, &[FOOTFALL, DIFFERENT], subjects)?;
    let footfall = shelf.cuts(&FOOTFALL, subjects)?;
    let mut panels = week::panels(shelf, subjects)?;
    panels.extend(catchment::panels(shelf, subjects, zone)?);
    if let Some(mut hours) = shelf.ask(&HOURS, subjects)? {
        hours.series.iter_mut().for_each(add_peak);
        panels.push(hours);
    }
    panels.extend(shelf.ask(&DAYPARTS, subjects)?);
    panels.extend(spans(shelf, subjects)?);
    panels.extend(shelf.ask(&Question { may_widen: true, ..DAYS }, subjects)?);
    panels.extend(profile::panels(shelf, subjects)?);
    if let Some((0, own)) = footfall.first() {
        panels.extend(peers::panel(shelf, own)?);
    }
    panels.extend(shelf.trend(&footfall)?);
    for (preset, id) in [("week", "nearest_days"), ("footfall_dayparts", "nearest_hours")] {
        let preset = panels.iter().find(|panel| panel.id == preset);
        panels.extend(preset.map(|preset| nearest_to(shelf, preset, id)).transpose()?.flatten());
    }
    let values = json!({ "changes": changes(shelf, &footfall)?, "leaders": leaders(&footfall), "day_type": shelf.time.day_type });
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
fn leaders(footfall: &[(usize, Cut<'_>)]) -> Option<Value> {
    let (subjects, estimates): (Vec<usize>, Vec<Estimate>) = footfall
        .iter()
        .filter_map(|(subject, cut)| Some((*subject, cut.estimates.first()?.clone())))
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
fn spans(shelf: &Shelf<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let cuts = shelf
        .cuts(&Question { measures: FOOTFALL.measures, may_widen: false, ..HOURS }, subjects)?;
    let Some((_, first)) = cuts.first() else { return Ok(None) };
    let line = |(subject, cut): &(usize, Cut<'_>)| {
        Line { request: cut.request.clone().of(&VISITOR_HOURS), ..Line::of(*subject, cut) }
            .by(Axis::Hours)
    };
    let blank = Panel { measure: "visitor_hours", ..first.blank("spans", Form::Bars) };
    let mut panel = View::of(shelf, cuts.iter().map(line))?.panel(shelf, blank);
    panel.retain(|it| it.value.is_some());
    Ok(Some(panel))
}
