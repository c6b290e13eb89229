//! Gives each count and sum the ρ at which one more unit buys as much as anywhere else. Source: privacy model §13.

use std::collections::BTreeMap;

use privacy::{Delta, Floor, Rho};
use publication::{Measure, View};

use super::demand::{Demand, Setting};
use super::{Facts, Shown};
use crate::plan::{Family, Marginal, Quality};
use crate::policy::ProductPolicy;
use crate::policy::clip::can_weigh;
use crate::policy::margins::{float, whole};

/// Prices that are tried, as parts of the budget: from 1/8192 to 1/4, each a fourth root of two above the one before.
const STEPS: i32 = 45;

/// A table gives way if less than a fifth of its people are expected in accurate cells.
const WORTH_MEASURING: f64 = 0.2;

/// A product whose tables are all nearly empty gets a third of what a division by importance alone would give it.
const LEAST_OF_EVEN_SHARE: f64 = 1.0 / 3.0;

/// A table of more cells is measured only once the operator's size is known.
const CELLS_UNSEEN_MAX: f64 = 2e6;

/// A threshold lies about eight standard deviations above the floor.
const THRESHOLD_SIGMAS: f64 = 8.0;

/// A count or a sum that has a price.
struct Figure {
    /// Each price in billionths, and what it buys.
    offers: Vec<(f64, f64)>,
}

impl Figure {
    /// Drops the offers below a price, except the dearest of all; says whether there were any.
    fn drop_offers_below(&mut self, least: f64) -> bool {
        let cheaper = self.offers.partition_point(|(price, _)| *price < least);
        self.offers.drain(..cheaper.min(self.offers.len().saturating_sub(1))).count() > 0
    }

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
    /// For each sum, the lowest price at which it is worth measuring.
    useful_from: Vec<Option<f64>>,
    /// Whether its earlier release published no cell.
    was_empty: bool,
    /// Its first sum with its earlier release, if that sum corrects its people: the table is then only as good as the sum.
    headcount: Option<(Measure, Option<Shown>)>,
}

impl Valued {
    /// Gives each sum a useful price if that is no more than its people cost, and says whether a price rose.
    ///
    /// A sum is worth nothing below its threshold, so a little noise in the forecast would else decide between a good
    /// price and the lowest.
    fn support_sums(&mut self, rate: f64) -> bool {
        let of_people = self.figures[0].price(rate);
        let mut is_changed = false;
        for (sum, useful) in self.figures[1..].iter_mut().zip(&self.useful_from) {
            if let Some(least) = useful.filter(|it| sum.price(rate) < *it && *it <= of_people) {
                is_changed |= sum.drop_offers_below(least);
            }
        }
        is_changed
    }
}

/// One month's allocation.
pub(super) struct Market<'own> {
    facts: &'own Facts,
    setting: Setting<'own>,
    floor: f64,
    /// The ρ that is allocated, in billionths.
    budget: f64,
    tables: BTreeMap<(&'static str, String), Valued>,
}

impl<'own> Market<'own> {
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
        let earlier = self.facts.earlier.get(name).map_or(&[][..], Vec::as_slice);
        for (family, table) in tables(own) {
            let key = (name, table.name.clone());
            if self.tables.contains_key(&key) {
                continue;
            }
            let shown = earlier.iter().find_map(|it| it.tables.get(&table.name));
            let mut demand = Demand::of((own.product.view, family, table), &self.setting, shown);
            if shown.is_some_and(|it| !it.is_weighed) && can_weigh(family, table) {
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
            let sums_people = publication::is_footfall(name) || own.product.view == View::Routine;
            // A headcount needs about twice the price of its people to be published in the same cells.
            let least_of_sums =
                if sums_people { (2.0 * least).min(self.budget / 8.0) } else { 0.0 };
            let sums = table.sums.iter().map(|sum| {
                self.figure((least_of_sums, f64::INFINITY), |rho| {
                    weight * demand.worth(demand.needed_by(sum.measure, shown, rho))
                })
            });
            let figures: Vec<Figure> = std::iter::once(people).chain(sums).collect();
            let useful_from = table.sums.iter().zip(&figures[1..]).map(|(sum, figure)| {
                figure.offers.iter().map(|(price, _)| *price).find(|price| {
                    demand.accurate(demand.needed_by(sum.measure, shown, price / 1e9))
                        >= WORTH_MEASURING
                })
            });
            let useful_from = useful_from.collect();
            let was_empty = shown.is_some_and(|it| it.cells.is_empty());
            let headcount =
                table.sums.first().filter(|_| sums_people).map(|sum| (sum.measure, shown.cloned()));
            let valued = Valued { demand, figures, most, useful_from, was_empty, headcount };
            self.tables.insert(key, valued);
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
    fn quality(&self, product: &str) -> f64 {
        // The first residents must measure consent even if the operator turns out to be small.
        let may_be_small = product == "residents" && self.facts.size.is_none();
        let share = if may_be_small { 1.0 } else { 0.7 / self.setting.size.people.sqrt() };
        self.budget * share.clamp(0.000_2, 0.002_5)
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
                let times = 1.0 + OF_OTHER * float(others.count());
                let all = self.valued(own, table).figures.iter();
                figures.extend(all.zip(std::iter::once(times).chain(std::iter::repeat(1.0))));
            }
            qualities += self.quality(own.product.name)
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
        let for_headcount = table.headcount.as_ref().map_or(0.0, |(measure, shown)| {
            table.demand.needed_by(
                *measure,
                shown.as_ref(),
                level * table.figures[1].price(rate) / 1e9,
            )
        });
        table.demand.accurate(table.demand.needed(self.floor, rho).max(for_headcount))
    }

    /// The families of a product without its emptiest table, if that should give way.
    pub(super) fn with_fewer_tables(
        &self,
        own: &ProductPolicy,
        at: (f64, f64),
        is_known: bool,
    ) -> Option<Vec<Family>> {
        let claim = own.claim.as_ref().filter(|it| !it.keeps_tables)?;
        let each = tables(own).map(|(_, it)| (it, self.valued(own, it)));
        let mut poor: Vec<(f64, &str)> = each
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

    /// Sets a least price for the nearly empty tables that a product keeps and for its sums, and says whether that changed anything.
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
        let mut is_changed = false;
        for (_, table) in measured {
            // A series is planned before the operator's size is known, so its outlook may be far too good.
            let is_poor = own.product.is_series()
                || self.outlook(self.valued(own, table), at) < WORTH_MEASURING;
            let valued = self.tables.get_mut(&(own.product.name, table.name.clone()));
            if let Some(valued) = valued {
                let (rate, _) = at;
                let needed = if valued.headcount.is_some() { valued.figures.len() } else { 1 };
                for figure in &mut valued.figures[..needed] {
                    is_changed |= is_poor && figure.drop_offers_below(least);
                }
                is_changed |= valued.support_sums(rate);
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
