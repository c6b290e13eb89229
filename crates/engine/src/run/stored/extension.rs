//! A question about groups that were counted before pays only for the sums and quantiles that it adds.
//!
//! (1) The oldest answer that has all of its numbers is reused. (2) Otherwise the newest answer about the same groups
//! at the same accuracy is extended: its cells and numbers stay, and the rest is measured. (3) Otherwise a less
//! accurate answer is topped up, where it can be. Reads published answers alone. Source: privacy model §8 (extended
//! answers).

use std::sync::Arc;

use ledger::PlanHash;
use privacy::{CellLimit, Rho};
use publication::dimension::Dimension;
use publication::{Filter, Inference, Manifest, MarginalRecord, Publication};

use super::top_up;
use crate::publish;
use crate::run::published::{Folder, PublishedIndex};
use error::Result;
use measurement::count::Stage;
use planning::plan::{Family, Marginal, PrivatePlan};
use vault::Vault;
use vault::instance::Instance;
use vault::markings::names_withheld_site;

/// What remains to be done for a question.
#[derive(Clone, Debug)]
pub enum Due {
    /// Nothing: this answer has all of its numbers.
    Nothing(Box<Publication>),
    /// This plan must be paid for: the question's own, or one that extends or tops up an answer.
    Plan(Box<PrivatePlan>),
}

/// What is due for `plan` over the customer records of version `records`; `answers` are those about its days, the oldest first.
///
/// # Errors
/// A fault when an answer differs from what was published.
pub(crate) fn due(
    (plan, records): (&PrivatePlan, &str),
    answers: &[(Arc<Manifest>, Folder)],
    index: &PublishedIndex<'_>,
    instance: &Instance,
) -> Result<Due> {
    let read = |(path, digest): &Folder| publish::read(index.disk, path, digest);
    if let Some(own) = index.newest(plan)? {
        return Ok(Due::Nothing(own.into()));
    }
    let same = answers.iter().filter(|it| has_the_groups(&it.0, plan));
    let alike = same.clone().filter(|it| is_as_accurate(&it.0, plan));
    if let Some((_, folder)) = alike.clone().find(|it| has_the_numbers(&it.0, plan)) {
        return Ok(Due::Nothing(read(folder)?.into()));
    }
    // Later days change what the stays of a named day are, so old and new numbers could be of different groups.
    if plan.view.is_of_stays() && plan.filters.iter().any(|it| it.dimension == Dimension::Day) {
        return Ok(Due::Plan(plan.clone().into()));
    }
    // An answer whose stays only select a cohort does not say by which version of the method they were found.
    if !plan.view.is_of_stays() && Stage::matters_to(plan) {
        return Ok(Due::Plan(plan.clone().into()));
    }
    // Another version of the method found other stays.
    let is_same = |it: &&(Arc<Manifest>, Folder)| {
        !plan.view.is_of_stays() || it.0.method == Inference::METHOD
    };
    let same = same.filter(is_same);
    let mut alike =
        alike.filter(is_same).filter(|(answer, _)| has_room_for_quantiles(answer, plan));
    // A mean of counts over two customer records would be true of neither.
    let is_current = |it: &Manifest| it.question.as_ref().is_some_and(|it| it.records == records);
    let further = match alike.next_back() {
        Some((_, folder)) => Some(extending(plan, read(folder)?)),
        None => top_up::plan(plan, same.filter(|it| is_current(&it.0)), index)?,
    };
    let Some(further) = further else { return Ok(Due::Plan(plan.clone().into())) };
    let basis = further.extends.as_ref().map(|answer| &answer.manifest.id);
    let basis = basis.or(further.tops_up.as_ref().map(|top_up| &top_up.answer));
    if let Some((_, folder)) = answers.iter().find(|(answer, _)| Some(&answer.id) == basis)
        && exclusions_have_changed(plan, &read(folder)?, instance)?
    {
        return Ok(Due::Plan(plan.clone().into()));
    }
    // One whose count stopped stays unanswered.
    let stopped = index.answer(&PlanHash(further.hash()?))?;
    Ok(stopped.map_or_else(|| Due::Plan(further.into()), |it| Due::Nothing(it.into())))
}

/// Whether an earlier answer may have counted people at a place or site that is sensitive now, or the reverse.
fn exclusions_have_changed(
    plan: &PrivatePlan,
    answer: &Publication,
    instance: &Instance,
) -> Result<bool> {
    let vault = Vault::open(instance)?;
    let sites = vault.with_markings(plan.period, vault.sites_of(plan.period)?);
    if vault.outdates(&answer.manifest)
        || names_withheld_site(&sites, &answer.sheet, &answer.sheet.rows)
    {
        return Ok(true);
    }
    // New cells or maps can shut a mast without a marking.
    if !plan.passes().iter().any(|it| it.view.is_of_stays() || it.view.is_of_presence()) {
        return Ok(false);
    }
    let (masts, sealed) =
        (vault.month_masts(plan.period)?, vault.record(plan.period).presence.days);
    Ok(sealed.keys().filter_map(|it| it.parse().ok()).any(|day| masts.has_changed_since(day)))
}

/// Whether an answer counted the groups of `plan`.
fn has_the_groups(answer: &Manifest, plan: &PrivatePlan) -> bool {
    // `reuse.rs` has compared the days.
    let is_kept = |it: &&Filter| it.dimension != Dimension::Day;
    let is_asked = answer.question.as_ref().is_some_and(|it| {
        it.view == plan.view
            && it.filters.iter().filter(is_kept).eq(plan.filters.iter().filter(is_kept))
    });
    is_asked
        && !answer.unanswered
        && answer.floor == plan.floor.people()
        && answer.marginals.iter().map(|it| &it.name).eq(plan.marginals().map(|it| &it.1.name))
        && answer.facts().code_lists() == plan.codes_hash()
}

/// Whether an answer about the same groups has the price of `plan` in each table.
fn is_as_accurate(answer: &Manifest, plan: &PrivatePlan) -> bool {
    let prices = answer.marginals.iter().map(|it| it.rho.parse::<Rho>().ok());
    prices.eq(plan.marginals().map(|it| Some(it.1.rho)))
}

/// Whether an answer about the same groups lacks nothing; without a published cell there is nothing to add.
fn has_the_numbers(answer: &Manifest, plan: &PrivatePlan) -> bool {
    let mut tables = plan.marginals().zip(&answer.marginals);
    answer.cells_released == 0 || tables.all(|(own, record)| !lacking(own.1, record).has_amounts())
}

/// An answer holds quantiles of rows or of people, and not both.
fn has_room_for_quantiles(answer: &Manifest, plan: &PrivatePlan) -> bool {
    let mut tables = plan.marginals().zip(&answer.marginals);
    tables.all(|((_, own), record)| {
        record.quantiles.is_none() || lacking(own, record).quantiles.is_none()
    })
}

/// A table with only the sums and quantiles that `record` does not have.
fn lacking(table: &Marginal, record: &MarginalRecord) -> Marginal {
    let mut table = table.clone();
    table.sums.retain(|own| record.sums.iter().all(|it| it.measure != own.measure));
    table.quantiles.take_if(|own| record.quantiles.iter().any(|it| it.measure == own.measure));
    table
}

/// The plan that adds to `answer` what `plan` asks for besides; people are clipped at the L of that answer, unless it had weights.
fn extending(plan: &PrivatePlan, answer: Publication) -> PrivatePlan {
    let limits = answer
        .manifest
        .quality
        .iter()
        .map(|it| CellLimit::new(it.limit.filter(|_| it.weighed_by.is_none())?).ok());
    let mut plan = plan.clone().clipped_at(&limits.collect::<Vec<_>>());
    let mut records = answer.manifest.marginals.iter();
    for family in &mut plan.families {
        *family = Family { quality: None, ..family.unweighed() };
        for (table, record) in family.marginals.iter_mut().zip(&mut records) {
            *table = lacking(table, record);
        }
    }
    PrivatePlan { extends: Some(Arc::new(answer)), ..plan }
}
