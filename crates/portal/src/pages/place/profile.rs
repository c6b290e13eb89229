//! Who the visitors of a place are and how they use it, as shares, so that places of any size compare.

use error::Result;
use publication::dimension::Dimension;
use serde_json::json;

use super::footfall::FOOTFALL;
use crate::brief::{Form, Panel, Question, Shelf, Subject, origin};
use crate::cells::{Cell, Partition};

/// The share by which one age or gender may be missed more than another, since they use their phones differently.
const UNSHARED_ERROR: f64 = 0.15;

const PROFILE: Question<'_> = Question {
    form: Form::Bars,
    products: &["footfall_profiles", "zone_footfall"],
    measures: &["rows", "average_day", "people"],
    may_widen: true,
    ..Question::PEOPLE
};

const SHARES: [Question<'_>; 4] = [
    Question { id: "footfall_age", by: &[Dimension::AgeBand], ..PROFILE },
    Question { id: "footfall_gender", by: &[Dimension::GenderPlus, Dimension::Gender], ..PROFILE },
    Question { id: "footfall_dwell", by: &[Dimension::Dwell], ..PROFILE },
    Question { id: "footfall_frequency", by: &[Dimension::VisitFrequency], ..PROFILE },
];

/// Stays are weighted for the phones that were silent, and people are not.
const ROLES: Question<'_> = Question {
    id: "roles",
    products: &["visitors", "zone_visitors"],
    by: &[Dimension::Segment, Dimension::ZoneSegment],
    measures: &["rows", "people"],
    ..PROFILE
};

pub fn panels(shelf: &Shelf<'_>, subjects: &[Subject]) -> Result<Vec<Panel>> {
    let mut panels = Vec::new();
    for question in &SHARES {
        if let Some(counts) = shelf.ask(question, subjects)? {
            panels.push(as_shares(shelf, question, subjects, &counts)?.unwrap_or(counts));
        }
    }
    if let Some(mut roles) = shelf.ask(&ROLES, subjects)? {
        roles.retain(|it| it.code != publication::dimension::bands::PASSER);
        panels.push(roles);
    }
    Ok(panels)
}

/// `None` if the whole of a subject is unknown.
fn as_shares(
    shelf: &Shelf<'_>,
    question: &Question<'_>,
    subjects: &[Subject],
    counts: &Panel,
) -> Result<Option<Panel>> {
    let everybody = Subject::everybody();
    let base = shelf.cut(
        &Question { products: &["profiles", "residents"], by: question.by, ..Question::PEOPLE },
        &everybody,
    )?;
    let mut panel = Panel { measure: "visitor_share", ..counts.clone() };
    for series in panel.series.iter_mut().filter(|it| it.cells.iter().any(|it| it.value.is_some()))
    {
        let total = shelf.cut(
            &Question { measures: &[counts.measure], ..FOOTFALL },
            &subjects[series.subject],
        )?;
        let total = total.as_ref().and_then(|it| it.cells.first()).filter(|_| !series.is_wider);
        if [Dimension::AgeBand, Dimension::GenderPlus].iter().any(|it| question.by.contains(it)) {
            series.cells.iter_mut().for_each(keep_unshared_error);
        }
        let Some(whole) = Partition::new(&series.cells, total) else { return Ok(None) };
        let whole =
            if question.by == [Dimension::Dwell] { whole.with_small_hidden_cells() } else { whole };
        if subjects.len() == 1 {
            let returning = whole
                .share(|it| it.code != "new")
                .filter(|_| counts.by == Dimension::VisitFrequency.name());
            let median =
                median(&whole.percentages()).filter(|_| counts.by == Dimension::Dwell.name());
            panel.more = json!({ "returning": returning.map(|it| Cell::percentage("", Some(it))), "median": median });
        }
        series.cells = whole.percentages();
        // Adults are indexed on adults, and customers on customers.
        let alike = base
            .as_ref()
            .filter(|it| origin(it.release, it.measure).whom == series.origins[0].whom);
        if let Some(base) = alike.and_then(|it| Partition::new(&it.cells, None)) {
            for cell in &mut series.cells {
                add_index(cell, &base);
            }
        }
    }
    Ok(Some(panel))
}

/// What the method misses of all ages and genders alike cancels in their shares.
fn keep_unshared_error(cell: &mut Cell) {
    if let Some(value) = cell.value {
        let error = (value - cell.lo).hypot(UNSHARED_ERROR * value);
        (cell.lo, cell.hi, cell.range) = ((value - error).max(0.0), value + error, None);
    }
}

fn add_index(percentage: &mut Cell, base: &Partition<'_>) {
    let shares = percentage.ranged().zip(base.share(|it| it.code == percentage.code));
    if let Some(index) = shares.and_then(|(own, base)| own.over(base)).map(|it| it.rounded(0)) {
        (percentage.index, percentage.index_ends) = (Some(index.value), (index.lo, index.hi));
    }
}

/// The band that holds the middle person, if it does so wherever the hidden people are.
fn median(percentages: &[Cell]) -> Option<String> {
    let middle = |bands: &mut dyn Iterator<Item = &Cell>| {
        let mut passed = 0.0;
        for band in bands {
            passed += band.value.unwrap_or_default();
            if passed >= 50.0 {
                return Some(band.code.clone());
            }
        }
        None
    };
    middle(&mut percentages.iter())
        .filter(|it| middle(&mut percentages.iter().rev()).as_ref() == Some(it))
}
