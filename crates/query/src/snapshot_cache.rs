//! Caches what statements are planned against.
//!
//! The cache keeps the query context (sealed months and their public lists) until the state of the vault changes.
//! It keeps released tables by their digests in the ledger, and verifies each table once, when it reads it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use engine::policy::Policy;
use engine::run::Run;
use engine::vault::{Snapshot, Vault};
use publication::Period;
use reference::SiteList;

use super::bins::Lists;
use super::released::Tables;
use crate::error::Result;

/// The snapshots and released tables that earlier statements have read.
#[derive(Debug, Default)]
pub struct SnapshotCache {
    /// The last state of the vault, and what it holds.
    context: Mutex<Option<(Vault, Arc<QueryContext>)>>,
    pub(super) tables: Arc<Tables>,
}

/// The sealed months, and the public lists that go with them.
#[derive(Debug)]
pub struct QueryContext {
    pub(super) snapshots: BTreeMap<Period, Snapshot>,
    pub(super) lists: Lists,
}

impl QueryContext {
    /// The context for these months, which are distinct.
    #[must_use]
    pub fn of(policy: &Policy, snapshots: Vec<Snapshot>) -> Self {
        let snapshots: BTreeMap<Period, Snapshot> =
            snapshots.into_iter().map(|it| (it.period, it)).collect();
        let held = snapshots.keys().copied().collect();
        let lists = match snapshots.values().next_back() {
            Some(it) => Lists::new(&it.geography, &it.sites, &policy.coverage, held),
            None => Lists::new(&policy.geography, SiteList::built_in(), &policy.coverage, held),
        };
        Self { snapshots, lists }
    }
}

impl SnapshotCache {
    /// What the vault holds now.
    ///
    /// # Errors
    /// A fault when the vault cannot be read.
    pub(super) fn context(&self, run: &Run<'_>) -> Result<Arc<QueryContext>> {
        let vault = Vault::open(run.instance)?;
        let mut kept = self.context.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((state, context)) = kept.as_ref()
            && *state == vault
        {
            return Ok(Arc::clone(context));
        }
        let months = vault.periods()?.into_iter().map(|it| vault.snapshot(it));
        let context = Arc::new(QueryContext::of(run.policy, months.collect::<Result<_>>()?));
        *kept = Some((vault, Arc::clone(&context)));
        Ok(context)
    }
}
