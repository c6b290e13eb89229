//! Who the visitors of a place are and how they use it, as shares, so that places of any size compare.

use error::Result;
use estimator::measure::{DAILY_VISITORS, PEOPLE, STAYS, VISITORS};
use estimator::{Estimate, finding};
use publication::dimension::Dimension;
use serde_json::{Value, json};

use crate::brief::Axis::Key;
use crate::brief::{Form, Panel, Preset, Subject, Tables};
use crate::cells::Cell;

const PROFILE: Preset<'_> =
    Preset { form: Form::Bars, measures: &[&VISITORS], prefers_shares: true, ..Preset::PEOPLE };

pub const AGE: Preset<'_> =
    Preset { id: "footfall_age", by: &[Key(Dimension::AgeBand)], ..PROFILE };
pub const GENDER: Preset<'_> =
    Preset { id: "footfall_gender", by: &[Key(Dimension::GenderPlus)], ..PROFILE };

const SHARES: [Preset<'_>; 4] = [
    AGE,
    GENDER,
    Preset {
        id: "footfall_dwell",
        by: &[Key(Dimension::Dwell)],
        measures: &[&DAILY_VISITORS, &VISITORS],
        ..PROFILE
    },
    Preset { id: "footfall_frequency", by: &[Key(Dimension::VisitFrequency)], ..PROFILE },
];

const ROLES: Preset<'_> = Preset {
    id: "roles",
    by: &[Key(Dimension::Segment)],
    measures: &[&STAYS, &PEOPLE],
    prefers_shares: false,
    ..PROFILE
};

pub fn panels(tables: &Tables<'_, '_>, subjects: &[Subject]) -> Result<Vec<Panel>> {
    let mut panels = Vec::new();
    for preset in &SHARES {
        let Some(mut panel) = tables.panel(preset, subjects)? else { continue };
        if let ([series], "visitor_share", 1) = (&panel.series[..], panel.measure, subjects.len()) {
            panel.more = findings(panel.by, &series.estimates);
        }
        panels.push(panel);
    }
    if let Some(mut roles) = tables.panel(&ROLES, subjects)? {
        roles.retain(|it| it.code != publication::dimension::bands::PASSER);
        panels.push(roles);
    }
    Ok(panels)
}

/// The share who return, or the median stay.
fn findings(by: &str, shares: &[Estimate]) -> Value {
    let others = || shares.iter().filter(|share| share.labels != ["new"]).cloned().collect();
    let returning =
        (by == Dimension::VisitFrequency.name()).then(|| Estimate::joint_share(others()));
    let median = finding::median(shares).filter(|_| by == Dimension::Dwell.name());
    let band = |position: usize| &shares[position].labels[0];
    json!({
        "returning": returning.filter(|share| !share.lacks_parts && share.value().is_some()).as_ref().map(Cell::of),
        "median": median.map(|median| band(median.band)),
        "median_range": median.filter(|median| median.least < median.most).map(|median| [band(median.least), band(median.most)]),
    })
}
