//! Allocates a month's budget to the products that have no prices.
//!
//! (1) The sizes of each table's cells are forecast (`demand.rs`). (2) Each table, with its sums, gets the ρ at which one more
//! unit buys as much as anywhere else, times the importance of its product. (3) A table that would be nearly empty gives
//! way (`claim.rs`), and step 2 is repeated; a product that has only such tables gets a least price. (4) If earlier charges of the month took more than their share, all that is
//! still to be paid shrinks alike.
//! Guarantee: a function of the policy, public lists, published figures and the ledger; the ledger enforces the caps
//! whatever comes out. Source: privacy model §13.

mod demand;
mod known;
mod offers;
mod optimiser;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use error::{Code, Error, Result};
use privacy::{Budget, Delta, Rho};
use publication::Period;
use publication::dimension::Dimension;

use super::clip::weighing;
use super::shared_codes::shared_codes;
use super::{MONTHS, Policy, ProductPolicy};
use crate::plan::{Family, Subtraction, adds_up_with};
use demand::Setting;
pub use known::{Known, Shown, Size};
use optimiser::{Optimiser, rounded, set_series, tables};
use support::float;

/// One part in twenty is not allocated: it pays for a correction, an interrupted run, or a product whose data arrives.
const SPARE_PARTS: u64 = 20;

/// Products without prices need ρ 0.0005 together; below that their noise is wider than a mechanism allows.
const POOL_LEAST: u64 = 500_000;

/// The customers of a district, while nothing is known.
const PEOPLE_A_DISTRICT: f64 = 3_000.0;

/// What is left of a month is used in 64ths of a product's share, and not below four of them.
const FRACTIONS: u64 = 64;
const FRACTION_LEAST: u64 = 4;

/// A series keeps the price of the month before, unless its share is over four times that: it would have half the noise.
const SERIES_SHORTFALL_MAX: u64 = 4;

/// What is public when a month is planned.
#[derive(Debug, Default)]
pub struct Facts {
    /// The summaries of each product's earlier releases, the newest first.
    pub earlier: BTreeMap<&'static str, Vec<Arc<Known>>>,
    /// The operator's size by a release of residents.
    pub size: Option<Size>,
    /// Products that no budget is held for, because their data is missing as it was the month before.
    pub idle: BTreeSet<&'static str>,
    /// Products that have a release of the month.
    pub paid: BTreeSet<&'static str>,
    /// The charge of a series that goes on, and its tables if a release names them; until it is paid, those of the month before.
    pub series: Option<(Budget, Option<Vec<String>>)>,
    /// The product that is measured once more.
    pub again: Option<&'static str>,
    /// What the ledger has left for products; all of the month if `None`.
    pub left: Option<Budget>,
}

impl Policy {
    /// Whether any product has no prices of its own.
    #[must_use]
    pub fn allocates(&self) -> bool {
        self.products.iter().any(ProductPolicy::is_allocated)
    }

    /// The policy with the tables and prices of a month.
    #[must_use]
    pub fn allocated(&self, period: Period, facts: &Facts) -> Self {
        let month = period.month();
        let takes_part = |it: &ProductPolicy| {
            it.is_allocated() && it.schedule.is_due(month) && !facts.idle.contains(it.product.name)
        };
        let mut own = self.clone();
        own.allocate(self.pool(month), facts, &takes_part);
        let Some(left) = facts.left else { return own };
        let is_unpaid = |it: &ProductPolicy| !facts.paid.contains(it.product.name);
        if let Some(before @ (cost_before, _)) = &facts.series {
            let begins =
                |it: &&mut ProductPolicy| it.product.is_series() && takes_part(it) && is_unpaid(it);
            for series in own.products.iter_mut().filter(begins) {
                let share = series.cost().unwrap_or_default().rho;
                if share.nano() <= SERIES_SHORTFALL_MAX * cost_before.rho.nano() {
                    series.go_on(before);
                }
            }
        }
        let fixed = self.paid_by(month).filter(|it| is_unpaid(it)).map(ProductPolicy::fixed_cost);
        let free = fixed.fold(left, Budget::saturating_sub);
        let waits = |it: &ProductPolicy| takes_part(it) && is_unpaid(it);
        let waiting = own.products.iter().filter(|it| waits(it)).filter_map(ProductPolicy::cost);
        let waiting = waiting.fold(Budget::ZERO, Budget::saturating_add);
        for product in own.products.iter_mut().filter(|it| it.is_allocated()) {
            let is_again = facts.again == Some(product.product.name);
            if waits(product) {
                product.shrink(free, waiting);
            } else if is_unpaid(product) || is_again {
                product.shrink(free.saturating_sub(waiting), product.cost().unwrap_or(Budget::MAX));
            } else if let Some(series) =
                facts.series.as_ref().filter(|_| product.product.is_series())
            {
                product.go_on(series);
            }
        }
        own
    }

    /// Gives the products without prices those that fit every month, by the policy alone.
    pub(super) fn allocate_evenly(&mut self, path: &std::path::Path) -> Result<()> {
        if !self.allocates() {
            return Ok(());
        }
        let pool = MONTHS.into_iter().map(|it| self.pool(it)).fold(Budget::MAX, Budget::least);
        if pool.rho.nano() < POOL_LEAST || pool.delta.atto() < 1_000 {
            let what =
                "the reserve and the products with prices leave too little for those without";
            return Err(Error::policy(Code::P02, what)
                .at(path.display())
                .allowed("rho 0.0005 and delta 1e-15 or more in every month")
                .remedy("lower a price, remove a product, or let one share the budget with `quorate policy add PRODUCT --importance 1`"));
        }
        self.allocate(pool, &Facts::default(), &ProductPolicy::is_allocated);
        Ok(())
    }

    /// What the reserve, the products with prices and the caps of a year leave of a month.
    fn pool(&self, month: u8) -> Budget {
        let taken = |it| {
            self.paid_by(it)
                .map(ProductPolicy::fixed_cost)
                .fold(self.reserve, Budget::saturating_add)
        };
        let of_year = self.caps_year.map(|caps| {
            scaled(MONTHS.into_iter().map(taken).fold(caps, Budget::saturating_sub), 1, 12)
        });
        self.caps.saturating_sub(taken(month)).least(of_year.unwrap_or(Budget::MAX))
    }

    fn allocate(
        &mut self,
        pool: Budget,
        facts: &Facts,
        takes_part: &dyn Fn(&ProductPolicy) -> bool,
    ) {
        let pool = scaled(pool, SPARE_PARTS - 1, SPARE_PARTS);
        let codes = shared_codes(&self.geography, &self.sites, &self.coverage);
        let known = facts.size.clone().or(self.people.map(Size::stated));
        let districts = codes.list(Dimension::District).labels().len();
        let supposed = Size { people: PEOPLE_A_DISTRICT * float(districts), ..Size::stated(0) };
        let setting = Setting { size: known.as_ref().unwrap_or(&supposed), codes: &codes };
        let mut products: Vec<&mut ProductPolicy> =
            self.products.iter_mut().filter(|it| it.is_allocated()).collect();
        for own in &mut products {
            own.families = own.possible_families(&setting, self.rules.subtraction);
        }
        let mut optimiser = Optimiser::new(facts, setting, self.floor, pool.rho);
        for own in &products {
            optimiser.value(own);
        }
        let claims = products.iter().filter(|it| takes_part(it)).filter_map(|it| it.claim.as_ref());
        let importance_of_all: f64 = claims.map(|it| it.importance.get()).sum();
        let (rate, level) = loop {
            let taking: Vec<&ProductPolicy> =
                products.iter().map(|it| &**it).filter(|it| takes_part(it)).collect();
            let (rate, level) = optimiser.clear(&taking);
            let mut is_settled = true;
            for own in &mut products {
                if let Some(families) = optimiser
                    .with_coarser_tables(own, (rate, level))
                    .or_else(|| optimiser.with_fewer_tables(own, (rate, level), known.is_some()))
                {
                    (own.families, is_settled) = (families, false);
                    optimiser.value(own);
                }
            }
            if is_settled {
                for own in &products {
                    is_settled &= !optimiser.support(own, importance_of_all, (rate, level));
                }
            }
            if is_settled {
                break (rate, level);
            }
        };
        let gates = products.iter().filter(|it| takes_part(it)).map(|it| it.gates()).sum::<u64>();
        let each = rounded(
            pool.delta.atto() / gates.max(products.iter().map(|it| it.gates()).max().unwrap_or(1)),
        );
        for own in products {
            optimiser.price(own, (rate, level));
            own.set_deltas(each);
            own.weighings = own.families.iter().map(weighing).collect();
            for quality in own.families.iter_mut().filter_map(|it| it.quality.as_mut()) {
                quality.bias_at_most = self.bias_at_most.spent();
            }
        }
    }
}

impl ProductPolicy {
    /// Whether the program gives it its prices.
    #[must_use]
    pub const fn is_allocated(&self) -> bool {
        self.claim.is_some()
    }

    /// What must be kept free for it: nothing if it is allocated, since it then takes a share of what is left.
    #[must_use]
    pub fn fixed_cost(&self) -> Budget {
        if self.is_allocated() { Budget::ZERO } else { self.cost().unwrap_or(Budget::MAX) }
    }

    /// Its usual families, without those whose pools the geography or the rule of subtraction does not allow, and those by
    /// a level of homes that has one place.
    fn possible_families(&self, setting: &Setting<'_>, subtraction: Subtraction) -> Vec<Family> {
        let Some(claim) = &self.claim else { return Vec::new() };
        let plain = || claim.usual.iter().filter(|family| claim.pooling(family).is_none());
        let needs_noise = |pooled: &Family| {
            plain().any(|family| {
                family
                    .marginals
                    .iter()
                    .any(|table| adds_up_with(self.product.view, pooled, family, table))
            })
        };
        let is_possible = |family: &&Family| {
            claim.pooling(family).is_none()
                || setting.can_number(family)
                    && (subtraction == Subtraction::RangeOrNoise || !needs_noise(family))
        };
        // Such a family says nothing, and would take the people from outside out of all other tables.
        let is_by_the_only_home = |family: &&Family| {
            let is_only =
                |key: &Dimension| key.is_home() && setting.codes.list(*key).labels().len() == 1;
            !claim.keeps_tables && family.marginals.iter().all(|table| table.by.iter().any(is_only))
        };
        let has_others = !claim.usual.iter().all(|family| is_by_the_only_home(&family));
        claim
            .usual
            .iter()
            .filter(|family| !(has_others && is_by_the_only_home(family)))
            .filter(is_possible)
            .cloned()
            .collect()
    }

    /// How many of its mechanisms cost δ.
    fn gates(&self) -> u64 {
        let each = self
            .families
            .iter()
            .map(|it| it.marginals.len() + it.remainders.len() + it.quality.iter().count());
        u64::try_from(each.sum::<usize>()).unwrap_or(u64::MAX).max(1)
    }

    fn set_deltas(&mut self, atto: u64) {
        let delta = Delta::from_atto(atto).unwrap_or_default();
        for family in &mut self.families {
            family.marginals.iter_mut().for_each(|it| it.delta = delta);
            family.remainders.iter_mut().for_each(|it| it.delta = delta);
            family.quality.iter_mut().for_each(|it| it.delta = delta);
        }
    }

    /// Gives a series the plan that it was charged for.
    fn go_on(&mut self, (cost, tables): &(Budget, Option<Vec<String>>)) {
        if let Some((claim, tables)) = self.claim.as_ref().zip(tables.as_ref()) {
            self.families = claim.of_tables(tables);
            self.weighings = vec![None; self.families.len()];
        }
        let each = scaled(*cost, 1, self.gates());
        set_series(self, each.rho);
        self.set_deltas(each.delta.atto());
    }

    /// Lowers its prices by the part of `asked` that is not `free`; too small a part is of no use, and changes nothing.
    fn shrink(&mut self, free: Budget, asked: Budget) {
        let part = |free: u64, asked: u64| {
            let part = u128::from(free) * u128::from(FRACTIONS) / u128::from(asked.max(1));
            u64::try_from(part).unwrap_or(FRACTIONS).min(FRACTIONS)
        };
        let of_rho = part(free.rho.nano(), asked.rho.nano());
        let of_delta = part(free.delta.atto(), asked.delta.atto());
        if of_rho < FRACTION_LEAST || of_delta == 0 {
            return;
        }
        let delta = tables(self).next().map_or(0, |it| it.1.delta.atto());
        self.set_deltas(delta * of_delta / FRACTIONS);
        let lower =
            |it: &mut Rho| *it = Rho::from_nano(it.nano() * of_rho / FRACTIONS).unwrap_or_default();
        for family in &mut self.families {
            for table in &mut family.marginals {
                lower(&mut table.rho);
                table.sums.iter_mut().for_each(|it| lower(&mut it.rho));
            }
            family.remainders.iter_mut().for_each(|it| lower(&mut it.rho));
            if let Some(it) = &mut family.quality {
                let shares = [
                    &mut it.cells_rho,
                    &mut it.coverage_rho,
                    &mut it.frame_rho,
                    &mut it.visibility_rho,
                ];
                shares.into_iter().flatten().chain([&mut it.gate_rho]).for_each(lower);
            }
        }
    }
}

/// So many `parts` of a budget in `whole`, rounded down.
fn scaled(budget: Budget, parts: u64, whole: u64) -> Budget {
    Budget {
        rho: Rho::from_nano(budget.rho.nano() / whole * parts).unwrap_or_default(),
        delta: Delta::from_atto(budget.delta.atto() / whole * parts).unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests;
