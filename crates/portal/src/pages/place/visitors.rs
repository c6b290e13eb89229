//! The visitors of a place: the people who stay there and live elsewhere.

use std::ops::Range;

use error::Result;
use publication::dimension::{DAY_TYPES, Dimension};
use reference::OwnZone;
use serde_json::{Value, json};

use super::footfall::{DAYS, DIFFERENT, FOOTFALL};
use super::{catchment, changes, everybody, figures, peers, profile, week};
use crate::brief::{Brief, Cut, Form, Label, Panel, Question, Shelf, Subject};
use crate::cells::Cell;
use crate::change::Change;

const HOURS: Question<'_> = Question {
    id: "footfall_hours",
    products: FOOTFALL.products,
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
    panels.extend(panels.first().map(|it| week::by_kind_of_day(shelf, it)));
    panels.extend(catchment::panels(shelf, subjects, zone)?);
    panels.extend(shelf.ask(&HOURS, subjects)?);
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

/// The two subjects with most visitors, and whether the first is clearly ahead.
fn leaders(footfall: &[(usize, Cut<'_>)]) -> Option<Value> {
    let published = footfall
        .iter()
        .filter_map(|(subject, cut)| Some((cut.cells.first()?.value?, subject, &cut.cells[0])));
    let mut ranked: Vec<_> = published.collect();
    ranked.sort_by(|(one, ..), (other, ..)| other.total_cmp(one));
    let [(_, first, most), (_, second, next), ..] = ranked[..] else { return None };
    Some(
        json!({ "first": first, "second": second, "cell": most, "is_clear": Change::is_clearly_larger(most, next) }),
    )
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
        let mut sums = Vec::new();
        for day_type in DAY_TYPES {
            cut.at = vec![(Dimension::DayType, day_type.to_owned())];
            let hours = cut.read(&cut.table)?;
            if hours.iter().all(|it| it.status == publication::MISSING) {
                continue;
            }
            sums.extend(SPANS.map(|(name, span)| {
                let is_inside =
                    |it: &&Cell| span.clone().any(|hour| it.code.parse() == Ok(hour % 24));
                let inside = || hours.iter().filter(is_inside);
                let stand_in =
                    hidden_hour(&hours).filter(|_| inside().any(|it| it.value.is_some()));
                let filled = inside()
                    .map(|it| stand_in.as_ref().filter(|_| it.value.is_none()).unwrap_or(it));
                Cell::sum(&format!("{day_type}_{name}"), filled)
            }));
        }
        (cut.at, cut.cells) = (Vec::new(), sums);
        panel.add(shelf.series(subject, &cut), |code| Label {
            key: "hours",
            code: code.to_owned(),
            ..Label::default()
        });
    }
    panel.retain(|it| it.value.is_some());
    Ok(Some(panel))
}

/// What stands for a hidden hour in a sum: between nobody and the quietest published hour. Most hours of a night are hidden.
fn hidden_hour(hours: &[Cell]) -> Option<Cell> {
    let quietest = hours
        .iter()
        .filter_map(Cell::ranged)
        .min_by(|one, other| one.value.total_cmp(&other.value))?;
    let half = Cell::computed("", Some(publication::Ratio::exact(quietest.value / 2.0)), 0);
    Some(Cell { range: Some((0.0, Some(quietest.hi))), ..half })
}
