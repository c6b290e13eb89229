//! Tables whose small pairs are pooled: their cells, and the noise that protects sums between them and other tables.
//!
//! A cell of such a table is a slot of its pools, by the table's further dimensions. Proof: pools.md.

use std::sync::Arc;

use error::{Code, Error, Result};
use privacy::Rho;
use publication::View;
use publication::pools::Pools;

use super::{Family, Marginal, PrivatePlan, Subtraction};

impl PrivatePlan {
    /// The pools of a table, if it has any.
    #[doc(hidden)]
    #[must_use]
    pub fn pools_of(&self, table: &Marginal) -> Option<&Arc<Pools>> {
        self.codes.pools().tables.get(&table.name)
    }

    /// The cells that a pooled table has for each pair or pool.
    #[doc(hidden)]
    #[must_use]
    pub fn cells_of_slot(&self, family: &Family) -> u64 {
        self.cells_of(family.rows.get(2..).unwrap_or_default()).max(1)
    }

    /// The labels of a cell of a pooled table, in the order of [`Self::dimensions`].
    #[doc(hidden)]
    #[must_use]
    pub fn pooled_labels(&self, family: &Family, pools: &Pools, cell: u64) -> Vec<String> {
        let width = self.cells_of_slot(family);
        let ends = usize::try_from(cell / width).ok().and_then(|slot| pools.labels(slot));
        let further = self.labels(family.rows.get(2..).unwrap_or_default(), cell % width);
        ends.into_iter().flatten().chain(further.into_iter().map(str::to_owned)).collect()
    }

    /// The plan without its pooled families, which come last.
    #[doc(hidden)]
    #[must_use]
    pub fn without_pooled(&self) -> Self {
        let plain = self.families.iter().take_while(|family| !self.is_pooled(family));
        Self { families: plain.cloned().collect(), ..self.clone() }
    }

    fn is_pooled(&self, family: &Family) -> bool {
        family.marginals.iter().any(|table| self.pools_of(table).is_some())
    }

    /// The tables whose people add up to the same totals as those of a pooled one.
    fn beside_pools(&self) -> impl Iterator<Item = (&Family, &Marginal)> {
        let pooled = self.families.iter().find(|family| self.is_pooled(family));
        self.marginals().filter(move |(family, table)| {
            !self.is_pooled(family)
                && pooled.is_some_and(|pooled| adds_up_with(self.view, pooled, family, table))
        })
    }

    /// The least variance of each of these tables.
    fn variance_beside_pools(&self) -> u64 {
        let (mut tables, mut dividing) = (0_u64, 0_u64);
        for (family, table) in self.beside_pools() {
            tables += 1;
            dividing += u64::from(Self::dimensions(family, table).len() > 1);
        }
        let cells_changed = tables.max((2 * dividing).saturating_sub(1));
        cells_changed * u64::from(self.floor.people()).pow(2)
    }

    /// Gives these tables that variance, unless they have more.
    pub(crate) fn with_noise_beside_pools(mut self) -> Self {
        let variance = self.variance_beside_pools();
        let names: Vec<String> = self.beside_pools().map(|(_, table)| table.name.clone()).collect();
        for family in &mut self.families {
            for table in family.marginals.iter_mut().filter(|table| names.contains(&table.name)) {
                if let Some(weights) = &mut table.weights {
                    let sigma = u32::try_from(variance.isqrt() + 1).ok();
                    weights.noise_at_least = weights.noise_at_least.max(sigma);
                } else {
                    // σ² is L/2ρ.
                    let most = 500_000_000 * u64::from(family.limit.cells()) / variance;
                    table.rho = Rho::from_nano(most).map_or(table.rho, |most| most.min(table.rho));
                }
            }
        }
        self
    }

    /// Refuses a plan in which a pooled table and another could be subtracted with little noise.
    pub(crate) fn check_pools(&self) -> Result<()> {
        let least = u32::try_from(self.variance_beside_pools()).map_or(f64::INFINITY, f64::from);
        for (family, table) in self.beside_pools() {
            let variance = match &table.weights {
                // L is measured later, and only this limit holds whatever it is.
                Some(weights) => f64::from(weights.noise_at_least.unwrap_or_default()).powi(2),
                None => self.mechanism(family, table)?.ordinary().variance.to_f64(),
            };
            let is_covered = self.rules.subtraction == Subtraction::RangeOrNoise
                && family.remainders.is_empty()
                && self.codes.pools().tables.len() == 1;
            if variance < least || !is_covered {
                let what = format!(
                    "a hidden group could be computed from table `{}` and one with pools",
                    table.name
                );
                return Err(Error::policy(Code::P03, what)
                    .allowed("one table with pools, beside tables without `other`, under subtraction = \"range_or_noise\""));
            }
        }
        Ok(())
    }
}

/// Whether a table divides the same people as a pooled family does. People who make trips are in many cells of a place.
pub(crate) fn adds_up_with(view: View, pooled: &Family, family: &Family, table: &Marginal) -> bool {
    match view {
        View::Trip => false,
        View::Routine => true,
        _ => table.rows && family.rows.first() == pooled.rows.first(),
    }
}
