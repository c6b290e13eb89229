//! A question about groups that were counted before pays only for the sums and quantiles that it adds.
//!
//! (1) The oldest answer that has all of its numbers stands. (2) Else the newest answer about the same groups at the same
//! accuracy is extended: its cells and numbers stay, and the rest is measured. Reads published answers alone.
//! Source: privacy model §8 (extended answers).

use std::sync::Arc;

use ledger::PlanHash;
use privacy::{CellLimit, Rho};
use publication::dimension::Dimension;
use publication::{Filter, Manifest, MarginalRecord, Publication};

use super::standing::{Folder, Standing};
use crate::error::Result;
use crate::plan::{Marginal, PrivatePlan};
use crate::publish;

/// What remains to be done for a question.
#[derive(Clone, Debug)]
pub enum Due {
    /// Nothing: this answer has all of its numbers.
    Nothing(Box<Publication>),
    /// This plan must be paid for: the question's own, or one that extends an answer.
    Plan(Box<PrivatePlan>),
}

/// What is due for `plan`; `answers` are those about its days, the oldest first.
///
/// # Errors
/// A fault when an answer is not what was published.
pub(super) fn due(
    plan: &PrivatePlan,
    answers: &[(Arc<Manifest>, Folder)],
    standing: &Standing<'_>,
) -> Result<Due> {
    let read = |(path, digest): &Folder| publish::read(standing.disk, path, digest);
    if let Some(own) = standing.newest(plan)? {
        return Ok(Due::Nothing(own.into()));
    }
    let mut alike = answers.iter().filter(|it| has_the_groups(&it.0, plan));
    if let Some((_, folder)) = alike.clone().find(|it| has_the_numbers(&it.0, plan)) {
        return Ok(Due::Nothing(read(folder)?.into()));
    }
    let Some((_, folder)) = alike.next_back() else { return Ok(Due::Plan(plan.clone().into())) };
    let extension = extending(plan, read(folder)?);
    // An extension whose count stopped stays unanswered.
    let stopped = standing.answer(&PlanHash(extension.hash()?))?;
    Ok(stopped.map_or_else(|| Due::Plan(extension.into()), |it| Due::Nothing(it.into())))
}

/// Whether an answer counted the groups of `plan`, at the same accuracy.
fn has_the_groups(answer: &Manifest, plan: &PrivatePlan) -> bool {
    // Both are about the same days, whether a condition names them or no others are loaded.
    let is_kept = |it: &&Filter| it.dimension != Dimension::Day;
    let is_asked = answer.question.as_ref().is_some_and(|it| {
        it.view == plan.view
            && it.filters.iter().filter(is_kept).eq(plan.filters.iter().filter(is_kept))
    });
    let tables = answer.marginals.iter().map(|it| (&it.name, it.rho.parse::<Rho>().ok()));
    is_asked
        && !answer.unanswered
        && answer.floor == plan.floor.people()
        && tables.eq(plan.marginals().map(|(_, it)| (&it.name, Some(it.rho))))
        && answer.codes_hash == plan.codes_hash()
}

/// Whether an answer about the same groups lacks nothing; without a published cell there is nothing to add.
fn has_the_numbers(answer: &Manifest, plan: &PrivatePlan) -> bool {
    let mut tables = plan.marginals().zip(&answer.marginals);
    answer.cells_released == 0 || tables.all(|(own, record)| !lacking(own.1, record).has_amounts())
}

/// A table with only the sums and quantiles that `record` does not have.
fn lacking(table: &Marginal, record: &MarginalRecord) -> Marginal {
    let mut table = table.clone();
    table.sums.retain(|own| record.sums.iter().all(|it| it.measure != own.measure));
    table.quantiles.take_if(|own| record.quantiles.iter().any(|it| it.measure == own.measure));
    table
}

/// The plan that adds to `answer` what `plan` asks for besides; people are clipped at the L of that answer.
fn extending(plan: &PrivatePlan, answer: Publication) -> PrivatePlan {
    let limits = answer.manifest.quality.iter().map(|it| CellLimit::new(it.limit?).ok());
    let mut plan = plan.clone().clipped_at(&limits.collect::<Vec<_>>());
    let mut records = answer.manifest.marginals.iter();
    for family in &mut plan.families {
        family.quality = None;
        for (table, record) in family.marginals.iter_mut().zip(&mut records) {
            *table = lacking(table, record);
        }
    }
    PrivatePlan { extends: Some(Arc::new(answer)), ..plan }
}
