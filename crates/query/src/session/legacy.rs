//! Finds the answers of format 3, which were planned from a question as it was written, and priced in another way.

use std::collections::BTreeSet;

use engine::publish;
use ledger::disk::Machine;
use publication::{Manifest, MarginalRecord, Publication};

use super::QuerySession;
use crate::error::Result;
use crate::price::priced_question::Planned;
use crate::price::{Lifted, Readings};

impl QuerySession<'_> {
    /// The answer of format 3 to a question, or one that contains it. None of them has a stated accuracy.
    pub(super) fn of_format_3(&self, planned: &Planned) -> Result<Option<(Publication, Readings)>> {
        let answers = self.run.answers_of_named_state(&planned.priced.plan)?;
        if answers.is_empty() || planned.priced.within.is_some() {
            return Ok(None);
        }
        let read =
            |(path, digest): &(std::path::PathBuf, String)| publish::read(&Machine, path, digest);
        for question in [&planned.asked.question, &planned.canonical] {
            let codes =
                self.context.lists_of(question.period).codes.clone().with_days(question.period);
            let asked = Lifted::of(question, &codes, None);
            let (filters, readings) = (asked.filters(), asked.readings());
            let tables: BTreeSet<&String> = readings.values().map(|it| &it.table).collect();
            let has_numbers = |table: &MarginalRecord| {
                table.sums.iter().map(|it| it.measure).eq(question.sums.iter().copied())
                    && table.quantiles.as_ref().map(|it| it.measure) == question.quantiles
            };
            let is_own = |it: &Manifest| {
                it.question.as_ref().is_some_and(|it| it.filters == filters)
                    && it.floor == planned.priced.plan.floor.people()
                    && it.marginals.iter().map(|it| &it.name).collect::<BTreeSet<_>>() == tables
                    && it.marginals.iter().all(has_numbers)
            };
            if let Some((_, folder)) = answers.iter().find(|it| is_own(&it.0)) {
                return Ok(Some((read(folder)?, readings)));
            }
        }
        self.containing(&planned.priced, &answers)
    }
}
