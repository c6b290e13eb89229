//! A person's first or last day as a total, whose list is the whole numbers.
//!
//! A statement is read before its month is known, so days are numbered through all months of the vault. With September
//! and October there, 5 October is 35. A cohort of October then gets that as its day 5.

use std::collections::BTreeSet;

use arrow::datatypes::DataType;
use datafusion::logical_expr::{Expr, cast, lit};
use jiff::civil::Date;
use publication::Period;

use crate::analyse::statement_inputs::Asking;
use crate::schema::dates::EPOCH;

pub struct DayNumbers {
    /// The day with the number 1.
    first: Date,
}

impl DayNumbers {
    pub fn of(asking: &Asking<'_>) -> Self {
        Self { first: asking.lists.held.first().map_or(EPOCH, |month| month.first_day()) }
    }

    /// The date of a column of numbers.
    pub fn date_of(&self, numbers: Expr) -> Expr {
        let days_since_epoch = numbers + lit(i64::from((self.first - EPOCH).get_days()) - 1);
        cast(cast(days_since_epoch, DataType::Int32), DataType::Date32)
    }

    /// The number of a day, as a label of the list.
    pub fn label(&self, day: Date) -> String {
        ((day - self.first).get_days() + 1).to_string()
    }

    /// The days of a month that have one of some numbers, as its own numbers from 1.
    pub fn within(&self, month: Period, labels: &BTreeSet<String>) -> BTreeSet<String> {
        let days = month.days().filter(|day| labels.contains(&self.label(*day)));
        days.map(|day| day.day().to_string()).collect()
    }
}
