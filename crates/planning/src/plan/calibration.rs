//! What a plan pays for what the model of stays learns from the network: a tenth of the price of each of its sums.
//!
//! Its cost and its digest are the same whether it measures these values or takes published ones. Proof: ../../../measurement/src/release.md.
//! Source: products §10.

use privacy::Rho;
use publication::View;

use super::PrivatePlan;

/// A sum gives up one of so many parts.
const PARTS: u64 = 10;

/// A hundred billionths: the least that gives each aggregate its percentage.
const NANO_MIN: u64 = 100;

/// The part of a sum's price that a calibration takes.
#[must_use]
pub fn part_of(price: Rho) -> Rho {
    Rho::from_nano(price.nano() / PARTS).unwrap_or_default()
}

impl PrivatePlan {
    /// What its calibration may cost; `None` if it cannot have one.
    #[must_use]
    pub fn calibration_rho(&self) -> Option<Rho> {
        let sums = self.marginals().flat_map(|it| &it.1.sums);
        let nano: u64 = sums.map(|it| part_of(it.rho).nano()).sum();
        let is_inferred = self.view.is_weighted() || self.view == View::Present;
        let may = is_inferred && nano >= NANO_MIN && self.coarse_totals().is_none();
        Rho::from_nano(nano).ok().filter(|_| may)
    }

    /// What is left to draw after its calibration.
    #[must_use]
    pub fn after_calibration(&self) -> Self {
        let mut plan = self.clone();
        let tables = plan.families.iter_mut().flat_map(|it| &mut it.marginals);
        for sum in tables.flat_map(|it| &mut it.sums) {
            sum.rho = sum.rho.checked_sub(part_of(sum.rho)).unwrap_or_default();
        }
        plan
    }
}
