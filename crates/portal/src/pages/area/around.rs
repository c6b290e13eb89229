//! What is already published around a drawn area: the figures of the districts that it lies in, and of the nearest others.
//!
//! They are never scaled to the area, since people are not spread evenly over a district.

use std::collections::BTreeSet;

use error::Result;
use publication::dimension::Dimension;
use reference::{Level, OwnZone};
use serde_json::json;

use crate::brief::{Form, Panel, Question, Shelf, Subject};
use crate::map;
use crate::pages::place::FIGURES;

/// Neighbours fill the list up to the first number; a large area shows no more districts than the second.
const ROWS: (usize, usize) = (4, 8);

/// Some of the figures that lead a place's page. Each panel lists the area's own districts first, and names them in `more`.
pub fn panels(shelf: &Shelf<'_>, zone: &OwnZone, most: usize) -> Result<Vec<Panel>> {
    let (gazetteer, everybody) = (&shelf.visit.portal.gazetteer, Subject::everybody());
    let sectors = || zone.members().filter_map(|it| gazetteer.geography.sectors.get(it));
    let Some(middle) = crate::gazetteer::mean(sectors()) else { return Ok(Vec::new()) };
    let own: BTreeSet<&str> = sectors()
        .filter_map(|it| gazetteer.geography.code(Level::District, it.district.into()))
        .collect();
    let mut near: Vec<&str> =
        map::nearest(gazetteer, middle).iter().map(|(_, entry)| entry.code.as_str()).collect();
    near.sort_by_key(|it| !own.contains(it));
    near.truncate(own.len().clamp(ROWS.0, ROWS.1));
    let mut panels: Vec<Panel> = Vec::new();
    for question in FIGURES {
        if panels.len() == most || panels.iter().any(|it| it.id == question.id) {
            continue;
        }
        let by = &[Dimension::PresentIn, Dimension::District];
        let Some(cut) = shelf.cut(&Question { by, ..question }, &everybody)? else { continue };
        let panel = shelf.among(
            &cut,
            &near,
            Panel { more: json!({ "own": own }), ..cut.blank(question.id, Form::Bars) },
        )?;
        if panel.series.iter().flat_map(|series| &series.cells).any(|cell| cell.value.is_some()) {
            panels.push(panel);
        }
    }
    Ok(panels)
}
