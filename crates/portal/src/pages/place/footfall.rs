//! The counts of visitors that the parts of a place's page share.

use estimator::measure::{DAILY_VISITORS, VISITORS, VISITS};
use publication::dimension::Dimension;

use crate::brief::Axis::{self, Key};
use crate::brief::{Form, Preset};

pub const FOOTFALL: Preset<'_> =
    Preset { id: "footfall", measures: &[&DAILY_VISITORS], ..Preset::PEOPLE };

pub const DIFFERENT: Preset<'_> =
    Preset { id: "non_residents", measures: &[&VISITORS], ..FOOTFALL };

pub const DAYS: Preset<'_> = Preset {
    id: "footfall_days",
    form: Form::Columns,
    measures: &[&VISITS],
    by: &[Key(Dimension::Day)],
    ..FOOTFALL
};

/// The days of the week by the parts of the day.
pub const TIMES: Preset<'_> = Preset {
    id: "times",
    form: Form::Matrix,
    by: &[Axis::Weekday],
    and: Some(Key(Dimension::Daypart)),
    ..FOOTFALL
};
