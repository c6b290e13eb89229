//! What a release says, free of any format: facts, and tables over public code lists.
//!
//! A table has one cell for every combination of its keys' codes, in code-list order, the last key
//! fastest. So a cell's place is its key. A table of pairs may list only its published cells, each with its place.

mod check;
mod model;
mod synthetic;

use jiff::Timestamp;
use jiff::civil::Date;

use crate::error::Result;

pub use model::{
    Cell, Code, Facts, Key, Level, Licence, Measure, MonthBudget, Shape, Status, Table, Value,
};

/// A release; see [`Tables::new`] for what is known of it.
#[derive(Clone, Debug, PartialEq)]
pub struct Tables {
    facts: Facts,
    list: Vec<Table>,
    created: Timestamp,
    month: Date,
    budget: Option<MonthBudget>,
}

impl Tables {
    /// Checks a release once, so that no format needs to.
    ///
    /// Known afterwards: names are plain and unique, text has no control characters, codes are
    /// unique, cells are complete and as wide as the measures, values have their measure's shape,
    /// hidden cells are hidden throughout and others show their first measure, the period is a
    /// calendar month. Titles, description and notes say so when people are simulated. Numbers are cut to the digits that their measure prints, so that no format
    /// says more than another.
    ///
    /// # Errors
    /// [`crate::Wrong`] naming the first thing that is not so.
    pub fn new(facts: Facts, mut tables: Vec<Table>) -> Result<Self> {
        let facts = synthetic::marked(facts);
        let (created, month) = check::facts(&facts)?;
        check::tables(&tables)?;
        for table in &mut tables {
            if facts.synthetic {
                table.title.push_str(synthetic::MARK);
            }
            for cell in &mut table.cells {
                let values = table.measures.iter().zip(&mut cell.values);
                values.for_each(|(measure, value)| *value = measure.printed(*value));
            }
        }
        Ok(Self { facts, list: tables, created, month, budget: None })
    }

    /// The same with the budget of their month, which a release's own files do not state.
    #[doc(hidden)]
    #[must_use]
    pub fn with_budget(self, budget: Option<MonthBudget>) -> Self {
        Self { budget, ..self }
    }

    pub(crate) const fn budget(&self) -> Option<&MonthBudget> {
        self.budget.as_ref()
    }

    /// The metadata of the release as a whole.
    #[must_use]
    pub const fn facts(&self) -> &Facts {
        &self.facts
    }

    /// Its tables.
    #[must_use]
    pub fn tables(&self) -> &[Table] {
        &self.list
    }

    /// When it was made.
    pub(crate) const fn created(&self) -> Timestamp {
        self.created
    }

    /// The first and the last day of the period.
    pub(crate) fn days(&self) -> (Date, Date) {
        (self.month, self.month.last_of_month())
    }
}
