//! Hands plans and the stored census to the estimator's weights, which know neither.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use estimator::weights::{self, CensusZone, Scope};
use planning::plan::PrivatePlan;
use publication::dimension::Codes;
use publication::{Manifest, Sheet, Weighted, WeightsRecord, first_days};
use vault::population::Census;

/// Weighs the cells of releases and answers.
pub struct Weigher {
    weights: weights::Weigher,
    /// Whether the residents were released since there are corrections.
    inherits_mixes: bool,
}

impl Weigher {
    /// From a release of residents and a census; `codes` list all covered places.
    #[must_use]
    pub fn new(codes: &Codes, residents: &Sheet, manifest: &Manifest, census: &Census) -> Self {
        let zones = census.zones.iter().map(|zone| CensusZone {
            sectors: zone.members().collect(),
            groups: zone.groups.clone(),
        });
        let inherits_mixes = manifest.facts().corrections().is_some();
        let census = weights::Census {
            hash: census.hash.clone(),
            zones: zones.collect(),
            is_regional: census.is_regional(),
            adds_uncounted: inherits_mixes,
        };
        Self { weights: weights::Weigher::new(codes, residents, manifest, &census), inherits_mixes }
    }

    /// What the weights are based on.
    #[must_use]
    pub const fn record(&self) -> &WeightsRecord {
        self.weights.record()
    }

    /// Notes in the manifest of a weighted release what its weights are based on, and whom they lack.
    pub(crate) fn record_in(&self, codes: &Codes, manifest: &mut Manifest) {
        manifest.weights = Some(self.record().clone());
        self.weights.days_seen().inspect(|days| first_days::record_weights(manifest, *days));
        if self.inherits_mixes {
            self.weights.record_lacking(codes, manifest);
        }
    }

    /// Of the customers in use who live in each local authority, the share whose address is known.
    #[doc(hidden)]
    #[must_use]
    pub fn shares_with_address(&self, codes: &Codes) -> BTreeMap<String, f64> {
        self.weights.shares_with_address(codes)
    }

    /// The population figures of a sheet that answers `plan`.
    #[must_use]
    pub fn weigh(&self, plan: &PrivatePlan, sheet: &Sheet) -> Weighted {
        let scope = Scope {
            codes: &plan.codes,
            view: plan.view,
            filters: &plan.filters,
            properties: plan.properties(),
            floor: plan.floor.people(),
            is_question: plan.is_question(),
            inherits_mixes: self.inherits_mixes,
            merges_labels: !plan.selection().merges.is_empty(),
        };
        self.weights.weigh(&scope, sheet)
    }
}
