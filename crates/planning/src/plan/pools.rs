//! Tables whose small pairs are pooled: their cells, and the noise that protects sums between them and other tables.
//!
//! A cell of such a table is a slot of its pools, by the table's further dimensions. Proof: pools.md.

use std::sync::Arc;

use error::{Code, Error, Result};
use privacy::Rho;
use publication::View;
use publication::pools::Pools;
use support::float;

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

    /// The least variance with which a cell of these tables may tell its people, by all its figures together.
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

    /// Whether noise protects any sum between a pooled table and another.
    #[doc(hidden)]
    #[must_use]
    pub fn has_tables_beside_pools(&self) -> bool {
        self.beside_pools().next().is_some()
    }

    /// That variance, for a table beside pools whose sums count its people a second time.
    fn variance_shared_with_sums(&self, table: &Marginal) -> Option<u64> {
        let is_beside = || self.beside_pools().any(|(_, beside)| beside.name == table.name);
        (!table.sums.is_empty() && is_beside()).then(|| self.variance_beside_pools())
    }

    /// What the people of a table use of their price: beside pools they leave half of the precision to its sums.
    pub(super) fn rho_used_by_people(&self, family: &Family, table: &Marginal) -> Rho {
        let least = 2 * self.variance_shared_with_sums(table).unwrap_or_default();
        table.rho_for_variance(family, table.rho, least)
    }

    /// The least variance of each sum of a table, in squares of people; zero unless the table is beside pools.
    ///
    /// Precisions add, and the sums share what the people leave. If 50 is allowed, people with a noise of 100 leave
    /// 1/50² − 1/100², so one sum needs a noise of 58.
    #[doc(hidden)]
    pub fn least_variance_of_sums(&self, family: &Family, table: &Marginal) -> Result<u64> {
        let Some(together) = self.variance_shared_with_sums(table).map(u128::from) else {
            return Ok(0);
        };
        let of_people = self.mechanism(family, table)?.ordinary().variance;
        let of_people = of_people.numerator() / of_people.denominator();
        let of_one = (together * of_people).div_ceil(of_people.saturating_sub(together).max(1));
        let each: u128 = table.sums.iter().map(|_| of_one).sum();
        Ok(u64::try_from(each).unwrap_or(u64::MAX))
    }

    /// Refuses a plan in which a pooled table and another could be subtracted with little noise.
    pub(crate) fn check_pools(&self) -> Result<()> {
        let least = float(self.variance_beside_pools());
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

impl Marginal {
    /// As much of a price as leaves its cells a variance of `least` squared people. The rest is paid all the same.
    #[doc(hidden)]
    #[must_use]
    pub fn rho_for_variance(&self, family: &Family, price: Rho, least: u64) -> Rho {
        // σ² is L/2ρ, and ρ is in billionths.
        let most = (500_000_000 * u64::from(self.cells_of_norm(family).cells())).checked_div(least);
        most.and_then(|nano| Rho::from_nano(nano).ok()).map_or(price, |most| most.min(price))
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
