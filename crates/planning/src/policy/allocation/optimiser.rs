//! Gives each table the ρ at which one more unit buys as much as anywhere else. Source: privacy model §13.

use std::collections::BTreeMap;

use privacy::{Delta, Floor, Rho};
use publication::product::Properties;
use publication::{Measure, View};
use support::float;

use super::demand::{Demand, Setting, SumBound};
use super::offers::{Offers, Terms};
use super::{Facts, Shown};
use crate::plan::{Family, Marginal, PrivatePlan, Quality};
use crate::policy::ProductPolicy;
use crate::policy::clip::can_weigh;
use crate::policy::margins::whole;

/// A table gives way if less than a fifth of its people are expected in accurate cells.
const WORTH_MEASURING: f64 = 0.2;

/// A product whose tables are all nearly empty gets a third of what a division by importance alone would give it.
const LEAST_OF_EVEN_SHARE: f64 = 1.0 / 3.0;

/// A table of more cells is measured only once the operator's size is known.
const CELLS_UNSEEN_MAX: f64 = 2e6;

/// A threshold lies about eight standard deviations above the floor.
const THRESHOLD_SIGMAS: f64 = 8.0;

/// With noise of 1.8 floors a table protects a subtraction although two others measure the same again; with 1.1, by itself.
const PROTECTING_FLOORS: [f64; 2] = [1.8, 1.1];

/// A table can bear noise that leaves this share of its people in accurate cells.
const BEARABLE: f64 = 0.8;

/// The price of a table that repeats another. It is not drawn, but every table of a plan has a mechanism.
const REPEATED_NANO: f64 = 1_000.0;

/// The share of the budget for the quality figures of the residents. By default it leaves a noise of about 45 people.
const KINDS_OF_CUSTOMER: f64 = 0.012;

/// A table with its offers.
struct Valued {
    demand: Demand,
    /// If its own cells are only forecast: those of the coarser tables that were published.
    coarser: Vec<Demand>,
    offers: Offers,
    /// The most that its people may cost, in billionths.
    most: f64,
    /// Whether its earlier release published no cell.
    was_empty: bool,
    is_established: bool,
    /// The bound of its first sum, if the table is only as good as that sum.
    main_sum: Option<SumBound>,
}

/// One month's allocation.
pub(super) struct Optimiser<'own> {
    facts: &'own Facts,
    setting: Setting<'own>,
    floor: f64,
    /// The ρ that is allocated, in billionths.
    budget: f64,
    tables: BTreeMap<(&'static str, String), Valued>,
}

impl<'own> Optimiser<'own> {
    pub(super) fn new(
        facts: &'own Facts,
        setting: Setting<'own>,
        floor: Floor,
        budget: Rho,
    ) -> Self {
        let (floor, budget) = (floor.people().into(), float(budget.nano()));
        Self { facts, setting, floor, budget, tables: BTreeMap::new() }
    }

    /// Forecasts what each price buys in the tables of a product.
    pub(super) fn value(&mut self, own: &ProductPolicy) {
        let (Some(claim), name) = (&own.claim, own.product.name) else { return };
        for (family, table) in tables(own) {
            let key = (name, table.name.clone());
            if self.tables.contains_key(&key) {
                continue;
            }
            let shown = self.shown(own, table);
            let limits = claim.limits.get(&table.name).copied().unwrap_or_default();
            let forecast = |shown| Demand::of(own.product, family, table, &self.setting, shown);
            let mut demand = match limits.pooling {
                Some(_) if shown.is_none_or(|it| !it.cells.is_empty()) => {
                    forecast(None).pooled(&self.setting, shown)
                }
                _ => forecast(shown),
            };
            if shown.is_some_and(|it| !it.is_weighed) && can_weigh(family, table) {
                // Weights take a third off L in most tables.
                demand.limit = (demand.limit / 1.5).max(1.0);
            }
            let at_sigma = |sigma: f64| 1e9 * demand.limit / (2.0 * sigma * sigma);
            let protecting =
                limits.noisy_if_large.then(|| self.protecting_noise(&demand)).flatten();
            let mut most =
                limits.noise_at_least.map(f64::from).or(protecting).map_or(f64::INFINITY, at_sigma);
            // A total that stands for the authorities too takes their noise, or it might be hidden to protect its parts.
            for copy in family.marginals.iter().filter(|other| other.by.len() == 1) {
                let original = family.original_of(copy, self.setting.codes);
                if original.is_some_and(|it| family.marginals[it.table].name == table.name)
                    && let Some(sigma) =
                        claim.limits.get(&copy.name).and_then(|it| it.noise_at_least)
                {
                    most = most.min(at_sigma(sigma.into()));
                }
            }
            if family.quality.is_some() && family.original_of(table, self.setting.codes).is_some() {
                most = REPEATED_NANO;
            }
            let least = limits.shown_from.map_or(0.0, |it| {
                at_sigma((f64::from(it) - self.floor).max(1.0) / THRESHOLD_SIGMAS)
                    .min(self.budget / 4.0)
            });
            // A part is published only beside its total.
            let parts = family.marginals.iter().filter(|it| family.contains(table, it)).count();
            let of_people = if table.rows { 1.0 + 0.5 * float(parts.min(2)) } else { 0.5 };
            let weight = claim.importance.get() * limits.importance.get();
            let sums: Vec<SumBound> =
                table.sums.iter().map(|sum| demand.bound_of(sum.measure, shown)).collect();
            let offers = Offers::new(&Terms {
                demand: &demand,
                floor: self.floor,
                budget: self.budget,
                least,
                most,
                worth_of_people: weight * of_people,
                worth_of_sum: weight,
                sums: &sums,
                minutes: table.sums.iter().position(|sum| sum.measure == Measure::Minutes),
                sums_by_one_factor: own.product.view == View::Routine,
            });
            let needs_sum = own.product.properties().counts_non_residents()
                || limits.pooling.is_some() && own.product.view != View::Routine;
            let main_sum = sums.first().copied().filter(|_| needs_sum);
            let was_empty = shown.is_some_and(|it| it.cells.is_empty());
            let is_established = shown.is_some_and(|it| it.is_established);
            let is_forecast = shown.is_none() && limits.pooling.is_none();
            let coarser =
                if is_forecast { self.published_coarser(own, family, table) } else { Vec::new() };
            self.tables.insert(
                key,
                Valued { demand, coarser, offers, most, was_empty, is_established, main_sum },
            );
        }
    }

    /// What the newest earlier release that has a table showed of it.
    fn shown(&self, product: &ProductPolicy, table: &Marginal) -> Option<&'own Shown> {
        let earlier = self.facts.earlier.get(product.product.name)?;
        earlier.iter().find_map(|release| release.tables.get(&table.name))
    }

    /// The cells of the product's tables that are by some of a table's keys, and have published any.
    fn published_coarser(
        &self,
        product: &ProductPolicy,
        family: &Family,
        table: &Marginal,
    ) -> Vec<Demand> {
        let keys = PrivatePlan::dimensions(family, table);
        let mut coarser = Vec::new();
        for (family, other) in tables(product) {
            let shown = self.shown(product, other).filter(|shown| !shown.cells.is_empty());
            let is_coarser =
                PrivatePlan::dimensions(family, other).iter().all(|key| keys.contains(key));
            if shown.is_some() && is_coarser {
                coarser.push(Demand::of(product.product, family, other, &self.setting, shown));
            }
        }
        coarser
    }

    /// The most noise of use against subtraction that a table's cells can bear. It spares further cells from being hidden.
    fn protecting_noise(&self, demand: &Demand) -> Option<f64> {
        // Until residents are published, the cells may be half as large as supposed.
        let caution = if self.facts.size.is_some() { 1.0 } else { 2.0 };
        let mut sigmas = PROTECTING_FLOORS.into_iter().map(|floors| floors * self.floor);
        sigmas.find(|sigma| {
            demand.accurate(caution * Demand::needed_at(self.floor, *sigma)) >= BEARABLE
        })
    }

    fn valued(&self, own: &ProductPolicy, table: &Marginal) -> &Valued {
        &self.tables[&(own.product.name, table.name.clone())]
    }

    /// The price of a family's quality figures. Bounds are measured from all people together, so more of them need less.
    fn quality(&self, product: &str) -> f64 {
        let share = (0.7 / self.setting.size.people.sqrt()).clamp(0.000_2, 0.002_5);
        if !Properties::of(product).is_base_of_weights {
            return self.budget * share;
        }
        // The residents also measure the kinds of customer in each district, which is no larger for a large operator.
        self.budget * KINDS_OF_CUSTOMER
    }

    /// The rate at which the products ask for about the whole budget, and the factor that makes it fit exactly.
    pub(super) fn clear(&self, products: &[&ProductPolicy]) -> (f64, f64) {
        let (mut figures, mut qualities) = (Vec::new(), 0.0);
        for own in products {
            for (family, table) in tables(own) {
                let others = family
                    .remainders
                    .iter()
                    .filter(|it| family.marginals[it.refinement.parts].name == table.name);
                figures.push((&self.valued(own, table).offers, OF_OTHER * float(others.count())));
            }
            qualities += self.quality(own.product.name)
                * float(own.families.iter().filter(|it| it.quality.is_some()).count());
        }
        let asked = |rate: f64| {
            let each = figures.iter().map(|(offers, remainders)| {
                let offer = offers.at(rate);
                offer.price + remainders * offer.people
            });
            qualities + each.sum::<f64>()
        };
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
        let offer = table.offers.at(rate);
        let for_people =
            table.demand.needed(self.floor, (level * offer.people).min(table.most) / 1e9);
        let for_sum = table.main_sum.map_or(0.0, |bound| bound.needed(level * offer.sums[0] / 1e9));
        // A cell has no more people than the coarser one in which it lies, whatever the forecast says.
        let demands = table.coarser.iter().chain([&table.demand]);
        demands.map(|demand| demand.accurate(for_people.max(for_sum))).fold(f64::INFINITY, f64::min)
    }

    /// The families of a product with those that go beside a nearly empty table, if any is still to be added.
    pub(super) fn with_coarser_tables(
        &self,
        product: &ProductPolicy,
        at: (f64, f64),
    ) -> Option<Vec<Family>> {
        let claim = product.claim.as_ref()?;
        tables(product).find_map(|(_, table)| {
            let families = claim.joined(product, &table.name)?;
            (self.outlook(self.valued(product, table), at) < WORTH_MEASURING).then_some(families)
        })
    }

    /// The families of a product without its emptiest table, if that should give way.
    pub(super) fn with_fewer_tables(
        &self,
        own: &ProductPolicy,
        at: (f64, f64),
        is_known: bool,
    ) -> Option<Vec<Family>> {
        let claim = own.claim.as_ref()?;
        let each = tables(own).map(|(_, it)| (it, self.valued(own, it)));
        let mut poor: Vec<(f64, &str)> = each
            .filter(|(_, valued)| !valued.is_established)
            .filter(|(_, valued)| {
                if is_known || valued.was_empty {
                    self.outlook(valued, at) < WORTH_MEASURING
                } else {
                    valued.demand.cells > CELLS_UNSEEN_MAX
                }
            })
            .map(|(table, valued)| (self.outlook(valued, at), table.name.as_str()))
            .collect();
        poor.sort_by(|one, other| one.0.total_cmp(&other.0));
        // Within one authority, tables by authority alone would leave nothing to release.
        poor.into_iter()
            .filter_map(|(_, table)| claim.without(own, table))
            .find(|families| families.iter().any(|it| self.setting.can_measure(it)))
    }

    /// Sets a least price for the tables of a product that are all nearly empty, and says whether that changed anything.
    ///
    /// Such a table buys little at any price, so it would get the lowest, and a threshold that no cell can reach.
    pub(super) fn support(
        &mut self,
        own: &ProductPolicy,
        importance_of_all: f64,
        at: (f64, f64),
    ) -> bool {
        let Some(importance) = own.claim.as_ref().map(|it| it.importance.get()) else {
            return false;
        };
        let even_share = self.budget * importance / importance_of_all.max(importance);
        let measured: Vec<_> =
            tables(own).filter(|(family, _)| self.setting.can_measure(family)).collect();
        let least = LEAST_OF_EVEN_SHARE * even_share / float(measured.len());
        // A series is planned before the operator's size is known, so its outlook may be far too good.
        let is_poor = own.product.is_series()
            || measured.iter().all(|(_, table)| {
                !table.rows || self.outlook(self.valued(own, table), at) < WORTH_MEASURING
            });
        let mut is_changed = false;
        for (_, table) in measured.into_iter().filter(|_| is_poor) {
            if let Some(valued) = self.tables.get_mut(&(own.product.name, table.name.clone())) {
                is_changed |= valued.offers.drop_below(least);
            }
        }
        is_changed
    }

    /// Writes the ρ of everything that a product measures.
    pub(super) fn price(&self, own: &mut ProductPolicy, (rate, level): (f64, f64)) {
        let name = own.product.name;
        let (mut outlook, mut limits) = (BTreeMap::new(), BTreeMap::new());
        let mut most = f64::INFINITY;
        for family in &mut own.families {
            for table in &mut family.marginals {
                let valued = &self.tables[&(name, table.name.clone())];
                let offer = valued.offers.at(rate);
                table.rho = rho((level * offer.people).min(valued.most));
                table
                    .sums
                    .iter_mut()
                    .zip(&offer.sums)
                    .for_each(|(sum, price)| sum.rho = rho(level * price));
                outlook.insert(table.name.clone(), self.outlook(valued, (rate, level)));
                limits.insert(table.name.clone(), valued.demand.limit);
                most = most.min(valued.most);
            }
            for other in &mut family.remainders {
                other.rho =
                    rho(OF_OTHER * float(family.marginals[other.refinement.parts].rho.nano()));
            }
            for table in &family.marginals {
                if let Some(original) = family.original_of(table, self.setting.codes) {
                    outlook.insert(
                        table.name.clone(),
                        outlook[&family.marginals[original.table].name],
                    );
                }
            }
            let has_visibility = family.quality.as_ref().map(|it| it.visibility_rho.is_some());
            family.quality = has_visibility.map(|it| {
                Quality::of_price(
                    rho(level * self.quality(name)),
                    Delta::ZERO,
                    (!family.rows.is_empty(), it),
                )
            });
        }
        if own.product.is_series() {
            let all = float(tables(own).map(|it| it.1.rho.nano()).sum::<u64>());
            let most = own.series_rho_max().map_or(most, |it| most.min(float(it)));
            set_series(own, rho((all / float(own.families.len())).min(most)));
        }
        if let Some(claim) = &mut own.claim {
            (claim.outlook, claim.expected_limits) = (outlook, limits);
        }
    }
}

/// A remainder costs an eighth of its table.
const OF_OTHER: f64 = 0.125;

pub(super) fn tables(own: &ProductPolicy) -> impl Iterator<Item = (&Family, &Marginal)> {
    own.families.iter().flat_map(|family| family.marginals.iter().map(move |it| (family, it)))
}

/// The tables of a series cost the same, so that its plan follows from its charge.
pub(super) fn set_series(own: &mut ProductPolicy, each: Rho) {
    own.families.iter_mut().flat_map(|it| &mut it.marginals).for_each(|it| it.rho = each);
}

/// A price in billionths, rounded down to three digits.
fn rho(nano: f64) -> Rho {
    Rho::from_nano(rounded(whole(nano.floor()).into())).unwrap_or_default()
}

/// A number rounded down to three digits.
pub(super) fn rounded(number: u64) -> u64 {
    let unit = 10_u64.pow(number.max(1).ilog10().saturating_sub(2));
    number / unit * unit
}
