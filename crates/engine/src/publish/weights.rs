//! Hands plans and the stored census to the estimator's weights, which know neither.

#[cfg(test)]
mod tests;

use estimator::weights::{self, CensusZone, Scope};
use planning::plan::PrivatePlan;
use publication::dimension::Codes;
use publication::{Manifest, Sheet, Weighted, WeightsRecord};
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
        let census = weights::Census {
            hash: census.hash.clone(),
            zones: zones.collect(),
            is_regional: census.is_regional(),
        };
        Self {
            weights: weights::Weigher::new(codes, residents, manifest, &census),
            inherits_mixes: super::corrections::version_of(manifest).is_some(),
        }
    }

    /// What the weights are based on.
    #[must_use]
    pub const fn record(&self) -> &WeightsRecord {
        self.weights.record()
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
