//! What is already published around a drawn area: the figures of the districts that it lies in, and of the nearest others.
//!
//! They are never scaled to the area, since people are not spread evenly over a district.

use std::collections::BTreeSet;

use error::Result;
use publication::dimension::Dimension;
use reference::{Level, OwnZone};
use serde_json::json;

use crate::brief::Axis::Key;
use crate::brief::{Form, Panel, Preset, Subject, Tables};
use crate::map;
use crate::pages::place::FIGURES;

/// Neighbours fill the list up to the first number; a large area shows no more districts than the second.
const ROWS: (usize, usize) = (4, 8);

/// Some of the figures that lead a place's page. Each panel lists the area's own districts first, and names them in `more`.
pub fn panels(tables: &Tables<'_, '_>, zone: &OwnZone, most: usize) -> Result<Vec<Panel>> {
    let context = tables.context;
    let (gazetteer, everybody) = (&context.page_request.portal.gazetteer, [Subject::everybody()]);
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
    for preset in FIGURES {
        if panels.len() == most || panels.iter().any(|it| it.id == preset.id) {
            continue;
        }
        let by = &[Key(Dimension::PresentIn), Key(Dimension::District)];
        let Some(view) = tables.view(&Preset { by, ..preset }, &everybody)? else { continue };
        let panel = context.among(
            &view.lines[0],
            &near,
            Panel { more: json!({ "own": own }), ..view.blank(preset.id, Form::Bars) },
        )?;
        if panel.has_figure() {
            panels.push(panel);
        }
    }
    Ok(panels)
}
