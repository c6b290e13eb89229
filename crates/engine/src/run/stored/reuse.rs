//! Which stored answers may serve a question in any way: as they are, in part, extended or topped up.
//!
//! Every kind of reuse chooses among the answers that this module admits, and then compares its own tables and filters.
//! Reads published answers and declared days alone. Source: privacy model §8 (order of answers).

use std::collections::BTreeSet;
use std::sync::Arc;

use error::Code;
use ledger::History;
use ledger::disk::Machine;

use super::answers::{Search, Stored};
use super::wanted_rows::WantedRows;
use crate::run::Run;
use crate::run::history::folder_listing::{Names, names_in};
use crate::run::published::{Folder, PublishedIndex};
use error::Result;
use planning::plan::PrivatePlan;
use vault::Vault;
use vault::instance::Instance;
use vault::manifest::NamedState;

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
        let mut all = self.manifests(index.about(plan.period, &state.name), &names_in(&folder))?;
        let wanted = WantedRows::of(plan);
        all.retain(|(answer, _)| wanted.are_in(answer, &state.about(plan.view)));
        Ok(all)
    }

    /// The answers about the rows of a plan.
    pub(crate) fn answers_in(
        &self,
        index: &PublishedIndex<'_>,
        plan: &PrivatePlan,
    ) -> Result<Arc<Stored>> {
        // One listing tells which of thousands of folders are still there.
        let folders = names_in(&self.instance.answers_dir());
        let ledger_head = index.history.head().to_owned();
        let search = Search { wanted: WantedRows::of(plan), ledger_head, folders };
        if let Some(found) = self.known.found_by(&search) {
            return Ok(found);
        }
        let Search { wanted, folders, .. } = &search;
        let published: Vec<Folder> = index.about(plan.period, &plan.snapshot).collect();
        let published_count = published.len();
        let mut found = self.manifests(published.into_iter(), folders)?;
        // A lost file can come back without a change to the ledger or the listing.
        let is_complete = found.len() == published_count;
        // An answer that took numbers from one about other rows is about neither.
        let mut others = BTreeSet::new();
        found.retain(|(it, _)| {
            let is_own = wanted.are_in(it, &it.snapshot)
                && wanted.have_the_coverage_of(it)
                && !it.extends.iter().chain(&it.tops_up).any(|it| others.contains(it));
            others.extend((!is_own).then(|| it.id.clone()));
            is_own
        });
        let found = Arc::new(found);
        if is_complete {
            self.known.remember_search(search, &found);
        }
        Ok(found)
    }

    /// A lost folder blocks no other answer.
    fn manifests(&self, folders: impl Iterator<Item = Folder>, present: &Names) -> Result<Stored> {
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
pub(crate) fn named_state(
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
