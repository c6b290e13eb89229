//! Allocates a month's budget to the products that have no prices.
//!
//! (1) The sizes of each table's cells are forecast (`demand.rs`). (2) Each count and sum gets the ρ at which one more
//! unit buys as much as anywhere else, times the importance of its product. (3) A table that would be nearly empty gives
//! way (`layout.rs`), and step 2 is repeated. (4) If earlier charges of the month took more than their share, all that is
//! still to be paid shrinks alike.
//! Guarantee: a function of the policy, public lists, published figures and the ledger; the ledger enforces the caps
//! whatever comes out. Source: privacy model §13.

mod demand;
mod known;
mod layout;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use error::{Code, Error, Result};
use privacy::{Budget, Delta, Rho};
use publication::dimension::Codes;
use publication::Period;
use serde::Deserialize;

use super::{MONTHS, Policy, ProductPolicy, file};
use crate::plan::{Family, Marginal};
use demand::{Demand, Setting};
pub(super) use known::float;
pub use known::{Known, Shown, Size};

/// One part in twenty is not allocated: it pays for a correction, an interrupted run, or a product whose data arrives.
const SPARE_PARTS: u64 = 20;

/// Products without prices need ρ 0.0005 together; below that their noise is wider than a mechanism allows.
const POOL_LEAST: u64 = 500_000;

/// Prices that are tried, as parts of the budget: from 1/8192 to 1/4, each a fourth root of two above the one before.
const STEPS: i32 = 45;

/// A table gives way if less than a tenth of its people are expected in accurate cells.
const WORTH_MEASURING: f64 = 0.1;

/// A table of more cells is measured only once the operator's size is known.
const CELLS_UNSEEN_MAX: f64 = 2e6;

/// The customers of a district, while nothing is known.
const PEOPLE_A_DISTRICT: f64 = 3_000.0;

/// A threshold lies about eight standard deviations above the floor.
const THRESHOLD_SIGMAS: f64 = 8.0;

/// What is left of a month is used in 64ths of a product's share, and not below four of them.
const FRACTIONS: u64 = 64;
const FRACTION_LEAST: u64 = 4;

/// How much a product matters beside others: 0.1 to 100.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
#[serde(try_from = "f64")]
pub struct Importance(f64);

impl Importance {
    /// The number.
    #[must_use]
    pub const fn get(self) -> f64 {
        self.0
    }
}

impl Default for Importance {
    fn default() -> Self {
        Self(1.0)
    }
}

impl TryFrom<f64> for Importance {
    type Error = &'static str;

    fn try_from(value: f64) -> Result<Self, Self::Error> {
        (0.1..=100.0)
            .contains(&value)
            .then_some(Self(value))
            .ok_or("importance is a number of 0.1 to 100")
    }
}

/// What the policy demands of one table.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Limits {
    /// Its threshold is no higher, if the budget allows.
    pub shown_from: Option<u32>,
    /// The standard deviation of its noise is no lower.
    pub noise_at_least: Option<u32>,
}

/// What a product without prices asks of the budget.
#[derive(Clone, Debug)]
pub struct Claim {
    /// How much it matters.
    pub importance: Importance,
    /// The share of people that each measured table is expected to publish within ±10 %.
    pub outlook: BTreeMap<String, f64>,
    /// The L that each measured table is expected to have.
    expected_limits: BTreeMap<String, f64>,
    /// The families that a large operator measures.
    usual: Vec<Family>,
    /// Families that replace a table, by its name.
    coarser: Vec<(String, Family)>,
    limits: BTreeMap<String, Limits>,
    keeps_tables: bool,
}

impl Claim {
    pub(super) fn new(
        usual: Vec<Family>,
        coarser: Vec<(String, Family)>,
        limits: BTreeMap<String, Limits>,
        keeps_tables: bool,
    ) -> Self {
        let (outlook, expected_limits) = Default::default();
        Self {
            importance: Importance::default(),
            outlook,
            expected_limits,
            usual,
            coarser,
            limits,
            keeps_tables,
        }
    }

    /// The L that a table is expected to have.
    pub(super) fn expected_limit(&self, table: &str) -> Option<privacy::CellLimit> {
        privacy::CellLimit::new(super::margins::whole(*self.expected_limits.get(table)?)).ok()
    }

    /// The usual tables that are not among `measured`.
    pub fn given_way<'own>(&'own self, measured: &'own [&str]) -> impl Iterator<Item = &'own str> {
        let tables = self.usual.iter().flat_map(|it| &it.marginals).map(|it| it.name.as_str());
        tables.filter(|it| !measured.contains(it))
    }
}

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
    /// The charge of a series that goes on, and its tables if a release names them.
    pub series: Option<(Budget, Option<Vec<String>>)>,
    /// The product that is measured once more.
    pub again: Option<&'static str>,
    /// What the ledger has left for products; all of the month if `None`.
    pub left: Option<Budget>,
}

/// A count or a sum that has a price.
struct Figure {
    /// Each price in billionths, and what it buys.
    offers: Vec<(f64, f64)>,
}

impl Figure {
    /// The price at which more would buy less than `rate` for each unit.
    fn price(&self, rate: f64) -> f64 {
        let gain = |it: &(f64, f64)| it.1 - rate * it.0;
        self.offers
            .iter()
            .max_by(|one, other| gain(one).total_cmp(&gain(other)))
            .map_or(0.0, |it| it.0)
    }
}

/// A table with its figures: its people, then its sums.
struct Valued {
    demand: Demand,
    figures: Vec<Figure>,
    /// The most that its people may cost, in billionths.
    most: f64,
}

/// One month's allocation.
struct Market<'own> {
    facts: &'own Facts,
    setting: Setting<'own>,
    floor: f64,
    /// The ρ that is allocated, in billionths.
    budget: f64,
    tables: BTreeMap<(&'static str, String), Valued>,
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
                .remedy("lower a price, or remove a product with `quorate policy remove`"));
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
        let codes = Codes::new(&self.geography, &self.sites, &self.coverage);
        let known = facts.size.clone().or(self.people.map(Size::stated));
        let districts = codes.list(publication::dimension::Dimension::District).labels().len();
        let supposed = Size { people: PEOPLE_A_DISTRICT * float(districts), ..Size::stated(0) };
        let mut market = Market {
            facts,
            setting: Setting { size: known.as_ref().unwrap_or(&supposed), codes: &codes },
            floor: self.floor.people().into(),
            budget: float(pool.rho.nano()),
            tables: BTreeMap::new(),
        };
        let mut products: Vec<&mut ProductPolicy> =
            self.products.iter_mut().filter(|it| it.is_allocated()).collect();
        for own in &mut products {
            own.families = own.claim.iter().flat_map(|it| it.usual.clone()).collect();
            market.value(own);
        }
        let (rate, level) = loop {
            let taking: Vec<&ProductPolicy> =
                products.iter().map(|it| &**it).filter(|it| takes_part(it)).collect();
            let (rate, level) = market.clear(&taking);
            let mut is_settled = true;
            for own in &mut products {
                if let Some(families) =
                    market.with_fewer_tables(own, (rate, level), known.is_some())
                {
                    (own.families, is_settled) = (families, false);
                    market.value(own);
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
            market.price(own, (rate, level));
            own.set_deltas(each);
            own.weighings = own.families.iter().map(file::weighing).collect();
            for quality in own.families.iter_mut().filter_map(|it| it.quality.as_mut()) {
                quality.bias_at_most = self.bias_at_most.spent();
            }
        }
    }
}

impl Market<'_> {
    /// Forecasts what each price buys in the tables of a product.
    fn value(&mut self, own: &ProductPolicy) {
        let (Some(claim), name) = (&own.claim, own.product.name) else { return };
        let earlier = self.facts.earlier.get(name).map_or(&[][..], Vec::as_slice);
        for (family, table) in tables(own) {
            let key = (name, table.name.clone());
            if self.tables.contains_key(&key) {
                continue;
            }
            let shown = earlier.iter().find_map(|it| it.tables.get(&table.name));
            let mut demand = Demand::of((own.product.view, family, table), &self.setting, shown);
            if shown.is_some_and(|it| !it.is_weighed) && super::clip::can_weigh(family, table) {
                // Weights take a third off L in most tables.
                demand.limit = (demand.limit / 1.5).max(1.0);
            }
            let limits = claim.limits.get(&table.name).copied().unwrap_or_default();
            let at_sigma = |sigma: f64| 1e9 * demand.limit / (2.0 * sigma * sigma);
            let most = limits.noise_at_least.map_or(f64::INFINITY, |it| at_sigma(it.into()));
            let least = limits.shown_from.map_or(0.0, |it| {
                at_sigma((f64::from(it) - self.floor).max(1.0) / THRESHOLD_SIGMAS)
                    .min(self.budget / 4.0)
            });
            // A sum is published only beside its people, and a part only beside its total.
            let parts = family.marginals.iter().filter(|it| family.contains(table, it)).count();
            let counts =
                if table.rows { 1.0 + 0.5 * float(table.sums.len() + parts.min(2)) } else { 0.5 };
            let weight = claim.importance.get();
            let people = self.figure((least, most), |rho| {
                weight * counts * demand.worth(demand.needed(self.floor, rho))
            });
            let sums = table.sums.iter().map(|sum| {
                self.figure((0.0, f64::INFINITY), |rho| {
                    weight * demand.worth(demand.needed_by(sum.measure, shown, rho))
                })
            });
            let figures = std::iter::once(people).chain(sums).collect();
            self.tables.insert(key, Valued { demand, figures, most });
        }
    }

    fn figure(&self, (least, most): (f64, f64), worth: impl Fn(f64) -> f64) -> Figure {
        let prices = (0..STEPS).map(|it| self.budget * libm::exp2(f64::from(it) / 4.0 - 13.0));
        Figure {
            offers: prices
                .map(|it| it.max(least).min(most))
                .map(|it| (it, worth(it / 1e9)))
                .collect(),
        }
    }

    fn valued(&self, own: &ProductPolicy, table: &Marginal) -> &Valued {
        &self.tables[&(own.product.name, table.name.clone())]
    }

    /// The price of a family's quality figures. Bounds are measured from all people together, so more of them need less.
    fn quality(&self) -> f64 {
        self.budget * (0.7 / self.setting.size.people.sqrt()).clamp(0.000_2, 0.002_5)
    }

    /// The rate at which the products ask for about the whole budget, and the factor that makes it fit exactly.
    fn clear(&self, products: &[&ProductPolicy]) -> (f64, f64) {
        let (mut figures, mut qualities) = (Vec::new(), 0.0);
        for own in products {
            for (family, table) in tables(own) {
                let others = family
                    .remainders
                    .iter()
                    .filter(|it| family.marginals[it.refinement.parts].name == table.name);
                let times = 1.0 + OF_OTHER * float(others.count());
                let all = self.valued(own, table).figures.iter();
                figures.extend(all.zip(std::iter::once(times).chain(std::iter::repeat(1.0))));
            }
            qualities += self.quality()
                * float(own.families.iter().filter(|it| it.quality.is_some()).count());
        }
        let asked =
            |rate: f64| qualities + figures.iter().map(|it| it.1 * it.0.price(rate)).sum::<f64>();
        let (mut low, mut high) = (-30.0, 20.0);
        let rate = |exponent: f64| libm::exp2(exponent) / self.budget;
        for _ in 0..12 {
            let middle = f64::midpoint(low, high);
            if asked(rate(middle)) > self.budget { low = middle } else { high = middle }
        }
        // What a few products cannot use stays unspent.
        (rate(high), (self.budget / asked(rate(high)).max(1.0)).min(1.25))
    }

    /// The share of a table's people who are expected in accurate cells.
    fn outlook(&self, table: &Valued, (rate, level): (f64, f64)) -> f64 {
        let rho = (level * table.figures[0].price(rate)).min(table.most) / 1e9;
        table.demand.accurate(table.demand.needed(self.floor, rho))
    }

    /// The families of a product without its emptiest table, if that should give way.
    fn with_fewer_tables(
        &self,
        own: &ProductPolicy,
        at: (f64, f64),
        is_known: bool,
    ) -> Option<Vec<Family>> {
        let claim = own.claim.as_ref().filter(|it| !it.keeps_tables)?;
        let each = tables(own).map(|(_, it)| (it, self.valued(own, it)));
        let mut poor: Vec<(f64, &str)> = each
            .map(|(table, valued)| {
                (self.outlook(valued, at), table.name.as_str(), valued.demand.cells)
            })
            .filter(|it| if is_known { it.0 < WORTH_MEASURING } else { it.2 > CELLS_UNSEEN_MAX })
            .map(|it| (it.0, it.1))
            .collect();
        poor.sort_by(|one, other| one.0.total_cmp(&other.0));
        poor.into_iter().find_map(|it| claim.without(own, it.1))
    }

    /// Writes the ρ of everything that a product measures.
    fn price(&self, own: &mut ProductPolicy, (rate, level): (f64, f64)) {
        let name = own.product.name;
        let (mut outlook, mut limits) = (BTreeMap::new(), BTreeMap::new());
        let mut most = f64::INFINITY;
        for family in &mut own.families {
            for table in &mut family.marginals {
                let valued = &self.tables[&(name, table.name.clone())];
                let mut prices = valued.figures.iter().map(|it| level * it.price(rate));
                table.rho = rho(prices.next().unwrap_or_default().min(valued.most));
                table.sums.iter_mut().zip(prices).for_each(|(sum, price)| sum.rho = rho(price));
                outlook.insert(table.name.clone(), self.outlook(valued, (rate, level)));
                limits.insert(table.name.clone(), valued.demand.limit);
                most = most.min(valued.most);
            }
            for other in &mut family.remainders {
                other.rho =
                    rho(OF_OTHER * float(family.marginals[other.refinement.parts].rho.nano()));
            }
            let has_visibility = family.quality.as_ref().map(|it| it.visibility_rho.is_some());
            family.quality = has_visibility.map(|it| {
                file::quality(
                    rho(level * self.quality()),
                    Delta::ZERO,
                    (!family.rows.is_empty(), it),
                )
            });
        }
        if own.product.is_series() {
            let all = float(tables(own).map(|it| it.1.rho.nano()).sum::<u64>());
            let most = own.series_rho_max().map_or(most, |it| most.min(float(it)));
            own.set_series(rho((all / float(own.families.len())).min(most)));
        }
        if let Some(claim) = &mut own.claim {
            (claim.outlook, claim.expected_limits) = (outlook, limits);
        }
    }
}

/// A remainder costs an eighth of its table.
const OF_OTHER: f64 = 0.125;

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

    /// The tables of a series cost the same, so that its plan follows from its charge.
    fn set_series(&mut self, each: Rho) {
        self.families.iter_mut().flat_map(|it| &mut it.marginals).for_each(|it| it.rho = each);
    }

    /// Gives a series the plan that it was charged for.
    fn go_on(&mut self, (cost, tables): &(Budget, Option<Vec<String>>)) {
        if let Some((claim, tables)) = self.claim.as_ref().zip(tables.as_ref()) {
            self.families = claim.of_tables(tables);
            self.weighings = vec![None; self.families.len()];
        }
        let each = scaled(*cost, 1, self.gates());
        self.set_series(each.rho);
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

fn tables(own: &ProductPolicy) -> impl Iterator<Item = (&Family, &Marginal)> {
    own.families.iter().flat_map(|family| family.marginals.iter().map(move |it| (family, it)))
}

/// So many `parts` of a budget in `whole`, rounded down.
fn scaled(budget: Budget, parts: u64, whole: u64) -> Budget {
    Budget {
        rho: Rho::from_nano(budget.rho.nano() / whole * parts).unwrap_or_default(),
        delta: Delta::from_atto(budget.delta.atto() / whole * parts).unwrap_or_default(),
    }
}

/// A price in billionths, rounded down to three digits.
fn rho(nano: f64) -> Rho {
    Rho::from_nano(rounded(super::margins::whole(nano.floor()).into())).unwrap_or_default()
}

fn rounded(number: u64) -> u64 {
    let unit = 10_u64.pow(number.max(1).ilog10().saturating_sub(2));
    number / unit * unit
}

#[cfg(test)]
mod tests;
