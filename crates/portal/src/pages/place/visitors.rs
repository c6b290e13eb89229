//! The visitors of a place: the people who stay there and live elsewhere.

use std::ops::Range;

use error::Result;
use estimator::measure::{DAILY_VISITORS, VISITOR_HOURS, VISITORS};
use estimator::{Estimate, State, finding};
use publication::dimension::{DAY_TYPES, Dimension};
use reference::OwnZone;
use serde_json::{Value, json};

use super::footfall::{DAYS, DIFFERENT, FOOTFALL};
use super::{catchment, changes, everybody, figures, peers, profile, week};
use crate::brief::{Brief, Cut, Form, Label, Panel, Question, Series, Shelf, Subject};
use crate::cells::Cell;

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

/// Trading hours, and the evening economy as town centres report it; hours from 24 are those after midnight.
const SPANS: [(&str, Range<u8>); 2] = [("trading", 9..18), ("evening", 18..30)];

/// `zone` is the first subject, if that is an own zone.
pub fn describe(shelf: &Shelf<'_>, subjects: &[Subject], zone: Option<&OwnZone>) -> Result<Brief> {
    let (figures, _) = figures(shelf, &[FOOTFALL, DIFFERENT], subjects)?;
    let footfall = shelf.cuts(&FOOTFALL, subjects)?;
    let mut panels = Vec::from_iter(week::panel(shelf, subjects)?);
    panels.extend(panels.first().map(|it| week::by_kind_of_day(shelf, it, subjects)).transpose()?);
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
    let mut panel = Panel {
        by: "hours",
        measure: "visitor_hours",
        ..shelf.panel(("spans", Form::Bars), first)
    };
    for (subject, mut cut) in cuts {
        let of_place = cut.request.without(|key| key == Dimension::Hour).of(&VISITOR_HOURS);
        (cut.at, cut.estimates) = (Vec::new(), Vec::new());
        for day_type in DAY_TYPES {
            for (name, span) in SPANS {
                let hours = span.map(|hour| (hour % 24).to_string());
                let sum = shelf.figure(
                    &of_place
                        .clone()
                        .only(Dimension::DayType, [day_type])
                        .only(Dimension::Hour, hours),
                )?;
                if let Some(mut sum) = sum.filter(|sum| sum.state != State::NotMeasured) {
                    sum.labels = vec![format!("{day_type}_{name}")];
                    cut.estimates.push(sum);
                }
            }
        }
        panel.add(shelf.series(subject, &cut), |code| Label {
            key: "hours",
            code: code.to_owned(),
            ..Label::default()
        });
    }
    panel.retain(|it| it.value.is_some());
    Ok(Some(panel))
}
