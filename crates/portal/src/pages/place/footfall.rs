//! The counts of visitors that the parts of a place's page share.

use publication::dimension::Dimension;

use crate::brief::{Form, Question};

pub const FOOTFALL: Question<'_> = Question {
    id: "footfall",
    products: &["footfall", "zone_footfall"],
    measures: &["average_day"],
    ..Question::PEOPLE
};

pub const DIFFERENT: Question<'_> =
    Question { id: "non_residents", measures: &["rows"], ..FOOTFALL };

pub const DAYS: Question<'_> =
    Question { id: "footfall_days", form: Form::Columns, by: &[Dimension::Day], ..DIFFERENT };
