//! What a transport planner checks before using a matrix, from the tables that the reader may see.

use error::Result;
use estimator::measure::{TRAVELLERS, TRIP_LENGTH, TRIP_RATE, TRIPS, Unit};
use estimator::{Estimate, finding};
use publication::dimension::Dimension::{
    DayType, DestinationLad, DistanceBand, OriginLad, Purpose,
};
use publication::pools::is_pool;
use serde_json::{Value, json};

use crate::brief::{Axis, Form, Line, PageContext, Panel, View};
use crate::cells::Cell;

/// All trips of the month of a line, by purpose and by length.
pub fn panels(context: &PageContext<'_>, shown: &Line) -> Result<Vec<Panel>> {
    let mut panels = Vec::new();
    for (id, by) in [("purposes", Purpose), ("lengths", DistanceBand)] {
        let view = View::of(
            context,
            [Line::new(shown.request.without(|_| true).of(&TRIPS), [Axis::Key(by)])],
        )?;
        let blank =
            Panel { id, form: Form::Bars, measure: view.column, words: "flow", ..Panel::default() };
        panels.extend(view.published().next().map(|_| view.panel(context, blank)));
    }
    Ok(panels)
}

/// Trip rate, mean length, symmetry, and how much of all trips the flows of a view hold.
/// `None` for a reader of some places only, who lacks the totals.
pub fn figures(context: &PageContext<'_>, view: &View<'_>) -> Result<Option<Value>> {
    let (shown, flows) = (&view.lines[0], &view.entries);
    if context.source.partner.places.is_some() {
        return Ok(None);
    }
    let of_all = shown.request.without(|_| true);
    // Pairs of districts are counted two-way, so only those of authorities can show a lack of symmetry.
    let Some(pairs) =
        context.estimator.estimate(&of_all.clone().of(&TRIPS).by(OriginLad).by(DestinationLad))?
    else {
        return Ok(None);
    };
    let mean = |measure| -> Result<Cell> {
        let estimate = context.figure(&of_all.clone().of(measure))?;
        Ok(estimate.as_ref().map_or_default(Cell::of))
    };
    let has_total = shown.axes[0] != Axis::Key(OriginLad)
        && *shown.request.measure != TRAVELLERS
        && matches!(shown.at[..], [(DayType, _)]);
    let total = if has_total {
        context.figure(&shown.request.without(|key| key != DayType))?
    } else {
        None
    };
    let held = |with_pools: bool| {
        let share = |total: &Estimate| {
            let counted = flows.iter().filter(|flow| with_pools || !is_pool(flow.end()));
            let mut sum =
                Estimate::sum(Vec::new(), counted.map(|flow| flow.estimate.clone()).collect());
            // What even the total lacks, these pairs lack too.
            sum.lacks_parts = total.lacks_parts;
            Cell::of(&sum.over(total, Unit::Percent))
        };
        total.as_ref().map_or_default(share)
    };
    Ok(Some(json!({
        "rate": mean(&TRIP_RATE)?, "length": mean(&TRIP_LENGTH)?, "asymmetry": finding::asymmetry(&pairs),
        "published": held(true), "in_pairs": held(false),
    })))
}
