//! What statements are read against, kept as long as it is the same.
//!
//! The sealed months and their public lists are kept for one state of the vault, released tables for what the
//! ledger has of them: a digest each. What was checked when it was read is what was published.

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

/// What was read before.
#[derive(Debug, Default)]
pub struct Shelf {
    /// The last state of the vault, and what it holds.
    ground: Mutex<Option<(Vault, Arc<Ground>)>>,
    pub(super) tables: Arc<Tables>,
}

/// The sealed months, and the public lists that go with them.
#[derive(Debug)]
pub struct Ground {
    pub(super) snapshots: BTreeMap<Period, Snapshot>,
    pub(super) lists: Lists,
}

impl Ground {
    /// These months; each is another.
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

impl Shelf {
    /// What the vault holds now.
    ///
    /// # Errors
    /// A fault when the vault cannot be read.
    pub(super) fn ground(&self, run: &Run<'_>) -> Result<Arc<Ground>> {
        let vault = Vault::open(run.instance)?;
        let mut kept = self.ground.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((state, ground)) = kept.as_ref()
            && *state == vault
        {
            return Ok(Arc::clone(ground));
        }
        let months = vault.periods()?.into_iter().map(|it| vault.snapshot(it));
        let ground = Arc::new(Ground::of(run.policy, months.collect::<Result<_>>()?));
        *kept = Some((vault, Arc::clone(&ground)));
        Ok(ground)
    }
}
