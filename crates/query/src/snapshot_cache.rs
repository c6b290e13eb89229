//! Caches what statements are planned against.
//!
//! The cache keeps the query context (sealed months and their public lists) until the state of the vault changes.
//! It keeps released tables by their digests in the ledger, and verifies each table once, when it reads it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use engine::policy::Policy;
use engine::run::{Partner, Run};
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
    pub(super) snapshots: Arc<BTreeMap<Period, Snapshot>>,
    pub(super) lists: Lists,
}

impl QueryContext {
    /// The context for these months, which are distinct.
    #[must_use]
    pub fn of(policy: &Policy, snapshots: Vec<Snapshot>) -> Self {
        let snapshots: BTreeMap<Period, Snapshot> =
            snapshots.into_iter().map(|it| (it.period, it)).collect();
        let held = snapshots.keys().copied().collect();
        let mut lists = match snapshots.values().next_back() {
            Some(it) => Lists::new(&it.geography, &it.sites, &policy.coverage, held),
            None => Lists::new(&policy.geography, SiteList::built_in(), &policy.coverage, held),
        };
        lists.codes = lists.codes.with_dayparts(&policy.dayparts);
        Self { snapshots: snapshots.into(), lists }
    }

    /// The context with the own zones that a partner may know of.
    pub(super) fn seen_by(self: &Arc<Self>, partner: &Partner) -> Arc<Self> {
        let newest = self.snapshots.values().next_back().into_iter();
        let zones =
            newest.flat_map(|of| of.zones.iter().filter(|it| partner.sees(it, &of.geography)));
        let zones: Vec<_> = zones.collect();
        if zones.is_empty() {
            return Arc::clone(self);
        }
        let mut lists = self.lists.clone();
        lists.codes = lists.codes.with_zones(zones);
        Arc::new(Self { snapshots: Arc::clone(&self.snapshots), lists })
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
