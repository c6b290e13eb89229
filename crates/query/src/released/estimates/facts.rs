//! The public facts that estimates need beside the releases: places, holidays and the labels of sites.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use engine::run::Run;
use jiff::civil::Date;
use planning::policy::Policy;
use reference::Geography;
use vault::Vault;

use crate::error::Result;

/// They are the same for every reader.
#[derive(Debug)]
pub struct PublicFacts {
    pub(in crate::released) geography: Arc<Geography>,
    /// Those that the loaded months were counted with.
    pub(in crate::released) holidays: BTreeSet<Date>,
    /// By domain.
    pub(super) site_labels: BTreeMap<String, String>,
}

impl PublicFacts {
    pub fn new(policy: &Policy, holidays: BTreeSet<Date>) -> Self {
        let labelled = policy.sites.sites.iter().filter(|site| !site.label.is_empty());
        Self {
            geography: Arc::clone(&policy.geography),
            holidays,
            site_labels: labelled.map(|site| (site.domain.clone(), site.label.clone())).collect(),
        }
    }

    /// With the holidays of the vault's months.
    pub fn read(run: &Run<'_>) -> Result<Self> {
        let vault = Vault::open(run.instance)?;
        let holidays = vault.manifest().periods.values().flat_map(|month| &month.holidays);
        Ok(Self::new(run.policy, holidays.filter_map(|day| day.parse().ok()).collect()))
    }
}

impl Default for PublicFacts {
    fn default() -> Self {
        Self {
            geography: Arc::clone(Geography::built_in()),
            holidays: BTreeSet::new(),
            site_labels: BTreeMap::new(),
        }
    }
}
