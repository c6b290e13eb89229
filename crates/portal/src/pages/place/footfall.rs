//! The counts of visitors that the parts of a place's page share.

use estimator::measure::{DAILY_VISITORS, VISITORS, VISITS};
use publication::dimension::Dimension;

use crate::brief::{Form, Question};

pub const FOOTFALL: Question<'_> =
    Question { id: "footfall", measures: &[&DAILY_VISITORS], ..Question::PEOPLE };

pub const DIFFERENT: Question<'_> =
    Question { id: "non_residents", measures: &[&VISITORS], ..FOOTFALL };

pub const DAYS: Question<'_> = Question {
    id: "footfall_days",
    form: Form::Columns,
    measures: &[&VISITS],
    by: &[Dimension::Day],
    ..FOOTFALL
};
