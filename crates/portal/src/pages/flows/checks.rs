//! What a transport planner checks before using a matrix, from the tables that the reader may see.

use error::Result;
use estimator::measure::{TRAVELLERS, TRIP_LENGTH, TRIP_RATE, TRIPS, Unit};
use estimator::{Estimate, finding};
use publication::dimension::Dimension::{
    DayType, DestinationLad, DistanceBand, OriginLad, Purpose,
};
use publication::pools::is_pool;
use serde_json::{Value, json};

use super::Flow;
use crate::brief::{Cut, Form, Panel, Shelf};
use crate::cells::Cell;

/// All trips of the month of a cut, by purpose and by length.
pub fn panels(shelf: &Shelf<'_>, shown: &Cut<'_>) -> Result<Vec<Panel>> {
    let mut panels = Vec::new();
    for (id, by) in [("purposes", Purpose), ("lengths", DistanceBand)] {
        if let Some(cut) =
            shelf.run(shown.request.without(|_| true).of(&TRIPS).by(by))?.filter(Cut::has_figure)
        {
            let mut panel = Panel { words: "flow", ..shelf.panel((id, Form::Bars), &cut) };
            shelf.add(&mut panel, cut.by, shelf.series(0, &cut));
            panels.push(panel);
        }
    }
    Ok(panels)
}

/// Trip rate, mean length, symmetry, and how much of all trips the `flows` of a cut hold.
/// `None` for a reader of some places only, who lacks the totals.
pub fn figures(shelf: &Shelf<'_>, shown: &Cut<'_>, flows: &[Flow]) -> Result<Option<Value>> {
    if shelf.source.partner.places.is_some() {
        return Ok(None);
    }
    let of_all = shown.request.without(|_| true);
    // Pairs of districts are counted two-way, so only those of authorities can show a lack of symmetry.
    let Some(pairs) =
        shelf.estimator.estimate(&of_all.clone().of(&TRIPS).by(OriginLad).by(DestinationLad))?
    else {
        return Ok(None);
    };
    let mean = |measure| -> Result<Cell> {
        let estimate = shelf.figure(&of_all.clone().of(measure))?;
        Ok(Cell { decimals: 2, ..estimate.as_ref().map(Cell::of).unwrap_or_default() })
    };
    let has_total = shown.by != Some(OriginLad)
        && *shown.request.measure != TRAVELLERS
        && matches!(shown.at[..], [(DayType, _)]);
    let total =
        if has_total { shelf.figure(&shown.request.without(|key| key != DayType))? } else { None };
    let held = |with_pools: bool| {
        let share = |total: &Estimate| {
            let counted = flows.iter().filter(|flow| with_pools || !is_pool(flow.end()));
            let mut sum =
                Estimate::sum(Vec::new(), counted.map(|flow| flow.estimate.clone()).collect());
            // What even the total lacks, these pairs lack too.
            sum.lacks_parts = total.lacks_parts;
            Cell::of(&sum.over(total, Unit::Percent))
        };
        total.as_ref().map(share).unwrap_or_default()
    };
    Ok(Some(json!({
        "rate": mean(&TRIP_RATE)?, "length": mean(&TRIP_LENGTH)?, "asymmetry": finding::asymmetry(&pairs),
        "published": held(true), "in_pairs": held(false),
    })))
}
