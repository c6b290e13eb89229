//! The public facts that estimates need beside the releases: places, holidays, the labels of sites, and what counts show.

use std::collections::BTreeMap;
use std::sync::Arc;

use engine::run::Run;
use estimator::counts::Calibration;
use planning::policy::Policy;
use reference::Geography;
use vault::Vault;

use crate::error::Result;
use crate::released::StoredCounts;

/// They are the same for every reader.
#[derive(Clone, Debug)]
pub struct PublicFacts {
    /// The vault's, whose calendar may be newer than that of the policy's.
    pub(in crate::released) geography: Arc<Geography>,
    /// By domain.
    pub(in crate::released) site_labels: Arc<BTreeMap<String, String>>,
    pub calibration: Calibration,
}

impl PublicFacts {
    pub fn new(policy: &Policy, geography: Arc<Geography>) -> Self {
        let labelled = policy.sites.sites.iter().filter(|site| !site.label.is_empty());
        Self {
            geography,
            site_labels: Arc::new(
                labelled.map(|site| (site.domain.clone(), site.label.clone())).collect(),
            ),
            calibration: Calibration::default(),
        }
    }

    /// With the holidays of the vault's months.
    pub fn read(run: &Run<'_>) -> Result<Self> {
        let facts = Self::new(run.policy, Vault::open(run.instance)?.geography()?);
        Ok(facts.with_calibration(StoredCounts::of(run.instance).calibration()?))
    }

    pub fn with_calibration(&self, calibration: Calibration) -> Self {
        Self { calibration, ..self.clone() }
    }
}

impl Default for PublicFacts {
    fn default() -> Self {
        Self {
            geography: Arc::clone(Geography::built_in()),
            site_labels: Arc::default(),
            calibration: Calibration::default(),
        }
    }
}
