//! Where 70 % of a place's visitors live, and how far the catchments of several places overlap.

use std::collections::BTreeSet;

use error::Result;
use estimator::Catchment;
use publication::dimension::Dimension;
use reference::{Level, OwnZone};
use serde_json::json;

use crate::brief::{Form, Label, Panel, Series, Shelf, Subject, origin};
use crate::cells::Cell;
use crate::map::Map;

/// The map of the first subject, and what the others share with it.
pub fn panels(
    shelf: &Shelf<'_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
) -> Result<Vec<Panel>> {
    let (gazetteer, place) = (&shelf.visit.portal.gazetteer, &subjects[0].label);
    let Some(catchment) = read(shelf, &subjects[0])? else { return Ok(Vec::new()) };
    let (core, reached) = (catchment.core(), catchment.core_share());
    if core.is_empty() {
        return Ok(Vec::new());
    }
    let shares: Vec<Cell> = catchment.homes.iter().map(Cell::of).collect();
    let level = catchment.by.level().unwrap_or(Level::District);
    let inside: BTreeSet<&str> = core.iter().flat_map(|home| catchment.members(home)).collect();

    let shaded = &shares[..core.len()];
    let mut pools = catchment.pools.clone();
    pools.retain(|pool, _| shaded.iter().any(|it| it.code == *pool));
    let (map, field) = if level == Level::Lad {
        (Map::of(level, shaded, shaded.iter().filter_map(|it| it.value).collect()), "lad")
    } else {
        (Map::of_partners(shaded, pools), "code")
    };
    let mut map = map.leading_to(Some(shelf.link("/place", (field, ""))));
    map.chosen = subjects.iter().map(|it| it.label.code.clone()).collect();
    map.is_catchment = true;
    if let Some(zone) = zone {
        map.add_zone(gazetteer, zone, None);
    }

    let blank = |id, form| Panel {
        id,
        form,
        measure: if catchment.has_residents { "people_share" } else { "visitor_share" },
        words: "non_residents",
        ..Panel::default()
    };
    let mut series = Series {
        about: Some(place.clone()),
        origins: vec![origin(catchment.release)],
        ..Series::default()
    };
    let mut panel = Panel {
        by: catchment.by.name(),
        level: gazetteer.level(level),
        ..blank("catchment_map", Form::Map)
    };
    panel.rows = shares.iter().map(|share| shelf.label(catchment.by, &share.code)).collect();
    panel.series.push(Series { cells: shares, ..series.clone() });
    panel.defined_by = if catchment.has_residents { "people" } else { "visitors" };
    let fields = [
        ("measure", panel.defined_by),
        ("of", place.token()),
        ("period", &catchment.release.period),
        ("by", panel.by),
        ("form", "share"),
    ];
    panel.explorer = fields.map(|(field, value)| (field, value.to_owned())).into();
    // A pool of one place is that place.
    for row in &mut panel.rows {
        if let Some([only]) = catchment.pools.get(&row.code).map(Vec::as_slice) {
            *row = shelf.label(Dimension::District, only);
        }
    }
    panel.more = map.shown(gazetteer);
    panel.more["core"] = json!({
        "share": Cell::of(&reached), "is_reached": catchment.is_core_whole(), "rows": core.len(),
        "places": inside.len(), "has_residents": catchment.has_residents,
    });

    let mut overlap = Panel { by: "place", ..blank("catchment_overlap", Form::Bars) };
    for subject in &subjects[1..] {
        if let Some(other) = read(shelf, subject)?.filter(|other| other.by == catchment.by) {
            // A site draws on its own residents too.
            let share = other.share_living_in(|code| inside.contains(code) || code == place.code);
            series.cells.push(Cell { code: subject.label.code.clone(), ..Cell::of(&share) });
            overlap.rows.push(Label { key: "place", ..subject.label.clone() });
        }
    }
    overlap.series.push(series);
    Ok([panel, overlap].into_iter().filter(|it| !it.rows.is_empty()).collect())
}

fn read<'page>(shelf: &Shelf<'page>, subject: &Subject) -> Result<Option<Catchment<'page>>> {
    shelf.estimator.catchment(subject.anchors[0].key, &subject.label.code, &shelf.when())
}
