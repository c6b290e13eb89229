//! Those who stay overnight in a place or come for the day, from within the country and from abroad.

use error::Result;
use estimator::measure::{
    DAY_VISITORS, FOREIGN_NIGHTS, FOREIGN_VISITORS, NIGHTS, OVERNIGHT_VISITORS,
};
use publication::dimension::Dimension;

use crate::brief::Axis::{self, Key};
use crate::brief::{Form, Panel, Preset, Subject, Tables};

const TOTAL: Preset<'_> = Preset::PEOPLE;
const OF_GUESTS: Preset<'_> = Preset { measures: &[&OVERNIGHT_VISITORS], ..TOTAL };

const PRESETS: [Preset<'_>; 8] = [
    Preset { id: "overnight_visitors", ..OF_GUESTS },
    Preset { id: "foreign_visitors", measures: &[&FOREIGN_VISITORS], ..TOTAL },
    Preset { id: "nights", measures: &[&NIGHTS], ..TOTAL },
    Preset { id: "foreign_nights", measures: &[&FOREIGN_NIGHTS], ..TOTAL },
    Preset { id: "day_visitors", measures: &[&DAY_VISITORS], ..TOTAL },
    Preset {
        id: "nights_by_day",
        form: Form::Columns,
        measures: &[&NIGHTS],
        by: &[Key(Dimension::Day)],
        ..TOTAL
    },
    Preset { id: "guest_homes", form: Form::Ranked, by: &[Key(Dimension::Region)], ..OF_GUESTS },
    Preset {
        id: "guest_lengths",
        form: Form::Bars,
        by: Axis::of_added(Dimension::LENGTH_OF_STAY).as_slice(),
        ..OF_GUESTS
    },
];

/// Those that have a published figure: most places have few tourists.
pub fn panels(tables: &Tables<'_, '_>, subjects: &[Subject]) -> Result<Vec<Panel>> {
    let mut panels = Vec::new();
    for preset in &PRESETS {
        panels.extend(tables.panel(preset, subjects)?.filter(Panel::has_figure));
    }
    Ok(panels)
}
