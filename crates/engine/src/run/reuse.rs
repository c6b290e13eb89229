//! Which stored answers may serve a question in any way: as they are, in part, extended or topped up.
//!
//! Every kind of reuse chooses among the answers that this module admits, and then compares its own tables and filters.
//! Reads published answers and declared days alone. Source: privacy model §8 (order of answers).

use std::collections::BTreeSet;
use std::sync::Arc;

use error::Code;
use ledger::History;
use ledger::disk::Machine;
use publication::dimension::Dimension;
use publication::{Days, Filter, Manifest, View};

use super::Run;
use super::folder_listing::names_in;
use super::published::{Folder, PublishedIndex};
use error::Result;
use planning::plan::PrivatePlan;
use vault::Vault;
use vault::instance::Instance;
use vault::manifest::NamedState;

/// Answers with their locations, the oldest first.
type Stored = Vec<(Arc<Manifest>, Folder)>;

impl Run<'_> {
    /// The answers about the rows of a plan that format 3 stored under the name of a state of the vault.
    ///
    /// # Errors
    /// As [`Self::answers`].
    pub fn answers_of_named_state(&self, plan: &PrivatePlan) -> Result<Stored> {
        let (history, folder) = (self.history()?, self.instance.answers_dir());
        let Some(state) = named_state(self.instance, &history, plan)? else {
            return Ok(Vec::new());
        };
        let index = PublishedIndex { disk: &Machine, releases: &folder, history: &history };
        let mut all = self.manifests(index.about(plan.period, &state.name))?;
        all.retain(|it| has_the_rows(&it.0, &state.about(plan.view), plan));
        Ok(all)
    }

    /// The answers about the rows of a plan.
    pub(super) fn answers_in(
        &self,
        index: &PublishedIndex<'_>,
        plan: &PrivatePlan,
    ) -> Result<Stored> {
        let mut all = self.manifests(index.about(plan.period, &plan.snapshot))?;
        // An answer that took numbers from one about other rows is about neither.
        let mut others = BTreeSet::new();
        all.retain(|(it, _)| {
            let is_own = has_the_rows(it, &it.snapshot, plan)
                && (it.coverage == plan.codes.coverage() || !reads_places(plan))
                && !it.extends.iter().chain(&it.tops_up).any(|it| others.contains(it));
            others.extend((!is_own).then(|| it.id.clone()));
            is_own
        });
        Ok(all)
    }

    /// A lost folder blocks no other answer.
    fn manifests(&self, folders: impl Iterator<Item = Folder>) -> Result<Stored> {
        // One listing tells which of thousands of folders are still there.
        let present = names_in(&self.instance.answers_dir());
        let read = folders.map(|folder| {
            let (path, digest) = &folder;
            let is_present = path.file_name().is_some_and(|name| present.contains(name));
            let remembered = self.known.remembered(digest).filter(|_| is_present);
            Ok((remembered.map_or_else(|| self.known.manifest(&folder), Ok)?, folder))
        });
        read.filter(|it: &Result<_>| it.as_ref().err().is_none_or(|it| it.code() != Code::F21))
            .collect()
    }
}

/// The state of the plan's month that charges of format 3 name, if there are any.
pub(super) fn named_state(
    instance: &Instance,
    history: &History,
    plan: &PrivatePlan,
) -> Result<Option<NamedState>> {
    let is_name = |it: &str| it.bytes().all(|it| it.is_ascii_hexdigit());
    let names =
        |it: &ledger::Record| matches!(it, ledger::Record::Charge(it) if is_name(&it.snapshot));
    if !history.entries().iter().any(|it| names(&it.record)) {
        return Ok(None);
    }
    Ok(Vault::open(instance)?.record(plan.period).named_state)
}

/// Whether an answer that was measured on the `loaded` days has the view, the days and the selection of a plan.
fn has_the_rows(answer: &Manifest, loaded: &str, plan: &PrivatePlan) -> bool {
    let days = |loaded: &str, filters: &[Filter]| -> Vec<String> {
        let named = filters.iter().find(|it| it.dimension == Dimension::Day);
        let loaded = Days::of(loaded, &answer.period);
        let all = loaded.iter().flat_map(Days::positions);
        let all = all.map(|at| format!("{}-{:02}", answer.period, at + 1));
        all.filter(|day| named.is_none_or(|it| it.bins.contains(day))).collect()
    };
    let has_all_days = |filters: &[Filter]| filters.iter().all(|it| it.dimension != Dimension::Day);
    answer.question.as_ref().is_some_and(|it| {
        let is_plainly_same =
            loaded == plan.snapshot && has_all_days(&it.filters) && has_all_days(&plan.filters);
        it.view == plan.view
            && it.selection == *plan.selection()
            && (is_plainly_same || days(loaded, &it.filters) == days(&plan.snapshot, &plan.filters))
    })
}

/// Whether the coverage decides which rows a plan counts, or in which cells.
fn reads_places(plan: &PrivatePlan) -> bool {
    plan.passes().iter().any(|pass| {
        let grouped = pass.marginals().flat_map(|it| it.1.by.iter().copied());
        !matches!(pass.view, View::Subscriber | View::Visit)
            || pass.filtered().chain(grouped).any(Dimension::is_home)
    })
}
