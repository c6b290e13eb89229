//! The preset of a place's visitors by home, with two findings: where 70 % live, and how far several catchments overlap.

use std::collections::BTreeSet;

use error::Result;
use estimator::measure::{PEOPLE, VISITORS};
use estimator::{Catchment, Request, When};
use publication::dimension::Dimension;
use reference::OwnZone;
use serde_json::json;

use crate::brief::{Axis, Form, Label, Line, PageContext, Panel, Series, Subject, View};
use crate::cells::Cell;

/// The map of the first subject, and what the others share with it.
pub fn panels(
    context: &PageContext<'_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
) -> Result<Vec<Panel>> {
    let (gazetteer, place) = (&context.page_request.portal.gazetteer, &subjects[0].label);
    let Some(catchment) = read(context, &subjects[0])? else { return Ok(Vec::new()) };
    let (core, reached) = (catchment.core(), catchment.core_share());
    if core.is_empty() {
        return Ok(Vec::new());
    }
    let inside: BTreeSet<&str> = core.iter().flat_map(|home| catchment.members(home)).collect();
    let blank = |id, form| Panel {
        id,
        form,
        measure: if catchment.has_residents { "people_share" } else { "visitor_share" },
        words: "non_residents",
        ..Panel::default()
    };
    let view = shares_by_home(context, &subjects[0], &catchment)?;
    let mut panel = view.panel(context, blank("catchment_map", Form::Map));

    let (mut shaded, mut pools) = (panel.clone(), catchment.pools.clone());
    shaded.truncate(core.len());
    pools.retain(|pool, _| shaded.rows.iter().any(|row| row.code == *pool));
    let Some(mut map) = shaded.map(context, pools) else { return Ok(Vec::new()) };
    map.chosen = subjects.iter().map(|it| it.label.code.clone()).collect();
    map.is_catchment = true;
    if let Some(zone) = zone {
        map.add_zone(gazetteer, zone, None);
    }
    // A pool of one place is that place.
    for row in &mut panel.rows {
        if let Some([only]) = catchment.pools.get(&row.code).map(Vec::as_slice) {
            *row = context.label(Dimension::District, only);
        }
    }
    panel.show_map(map, gazetteer);
    panel.more["core"] = json!({
        "share": Cell::of(&reached), "is_reached": catchment.is_core_whole(), "rows": core.len(),
        "places": inside.len(), "has_residents": catchment.has_residents,
        // An authority's visitors include those of its other districts, whom its catchment leaves out.
        "is_of_outsiders": catchment.by == Dimension::Lad,
    });

    let mut series = Series { cells: Vec::new(), estimates: Vec::new(), ..panel.series[0].clone() };
    let mut overlap = Panel { by: "place", ..blank("catchment_overlap", Form::Bars) };
    for subject in &subjects[1..] {
        if let Some(other) = read(context, subject)?.filter(|other| other.by == catchment.by) {
            // A site draws on its own residents too.
            let share = other.share_living_in(|code| inside.contains(code) || code == place.code);
            series.cells.push(Cell { code: subject.label.code.clone(), ..Cell::of(&share) });
            overlap.rows.push(Label { key: "place", ..subject.label.clone() });
        }
    }
    overlap.series.push(series);
    Ok([panel, overlap].into_iter().filter(|it| !it.rows.is_empty()).collect())
}

/// The explorer's view of the homes of a catchment, in its order.
fn shares_by_home<'page>(
    context: &PageContext<'page>,
    subject: &Subject,
    catchment: &Catchment<'_>,
) -> Result<View<'page>> {
    let request = Request::new(if catchment.has_residents { &PEOPLE } else { &VISITORS })
        .during(When::Month(catchment.release.period.parse()?))
        .only(subject.anchors[0].key, [&subject.label.code])
        .in_form(estimator::Form::Share);
    let mut line = Line::new(request, [Axis::Key(catchment.by)]);
    line.series.about = Some(subject.label.clone());
    let mut view = View::of(context, [line])?;
    view.keep_in_order(catchment.homes.iter().map(|home| home.labels[0].as_str()));
    Ok(view)
}

fn read<'page>(
    context: &PageContext<'page>,
    subject: &Subject,
) -> Result<Option<Catchment<'page>>> {
    context.estimator.catchment(subject.anchors[0].key, &subject.label.code, &context.when())
}
