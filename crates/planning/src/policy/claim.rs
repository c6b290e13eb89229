//! What a product without prices asks of the budget, and which of its tables may give way to coarser ones.

use std::collections::BTreeMap;
use std::path::Path;

use privacy::CellLimit;
use serde::Deserialize;

use super::ProductPolicy;
use super::margins::whole;
use crate::plan::{Family, Marginal, untied};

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
    /// It goes with the last table that divides it.
    pub for_shares: bool,
    /// It may give way although its product keeps its tables.
    pub optional: bool,
    /// It keeps the noise that protects subtractions, where its cells can bear that.
    pub noisy_if_large: bool,
    /// How much it matters within its product.
    pub importance: Importance,
    pub pooling: Option<Pooling>,
}

/// How the small pairs of a table are pooled.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pooling {
    pub both_ways: bool,
}

/// What a product without prices asks of the budget.
#[derive(Clone, Debug)]
pub struct Claim {
    /// How much it matters.
    pub importance: Importance,
    /// The share of people that each measured table is expected to publish within ±10 %.
    pub outlook: BTreeMap<String, f64>,
    /// The L that each measured table is expected to have.
    pub(super) expected_limits: BTreeMap<String, f64>,
    /// The families that a large operator measures.
    pub(super) usual: Vec<Family>,
    coarser: Vec<Coarser>,
    pub(super) limits: BTreeMap<String, Limits>,
    pub(super) keeps_tables: bool,
}

/// A family that is measured only where a finer table would be nearly empty.
#[derive(Clone, Debug)]
pub(super) struct Coarser {
    /// The name of that table.
    pub finer: String,
    pub family: Family,
    /// Whether that table then gives way. One that stays keeps its columns for the programs that read them.
    pub replaces: bool,
}

impl Claim {
    pub(super) fn new(
        usual: Vec<Family>,
        coarser: Vec<Coarser>,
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
    pub(super) fn expected_limit(&self, table: &str) -> Option<CellLimit> {
        CellLimit::new(whole(*self.expected_limits.get(table)?)).ok()
    }

    /// How the one table of a family is pooled, if it is.
    pub(super) fn pooling(&self, family: &Family) -> Option<Pooling> {
        self.limits.get(&family.marginals.first()?.name)?.pooling
    }

    /// The usual tables that are not among `measured`.
    pub fn given_way<'own>(&'own self, measured: &'own [&str]) -> impl Iterator<Item = &'own str> {
        let tables = self.usual.iter().flat_map(|it| &it.marginals).map(|it| it.name.as_str());
        tables.filter(|it| !measured.contains(it))
    }

    /// The families without the table `name`; `None` if it is a total of others, or the last one.
    pub(super) fn without(&self, own: &ProductPolicy, name: &str) -> Option<Vec<Family>> {
        let has = |it: &Family| it.marginals.iter().any(|it| it.name == name);
        let at = own.families.iter().position(has)?;
        let family = &own.families[at];
        let table = family.marginals.iter().find(|it| it.name == name)?;
        // A table that was put beside another would only be put there again.
        let is_beside =
            self.coarser.iter().any(|coarser| !coarser.replaces && has(&coarser.family));
        let is_kept = self.keeps_tables && !self.limits.get(name)?.optional;
        if is_kept
            || is_beside
            || !table.rows
            || family.marginals.iter().any(|it| family.contains(table, it))
        {
            return None;
        }
        // All families have the same bases, so these go with the last table that has their groups.
        let mut tables = own.families.iter().flat_map(|family| &family.marginals);
        let keeps_base = self.keeps_tables
            && tables.any(|other| other.rows && other.by == table.by && other.name != name);
        let mut families = own.families.clone();
        for (position, family) in families.iter_mut().enumerate() {
            let loses_base = !keeps_base && (self.keeps_tables || position == at);
            let stays =
                |other: &Marginal| other.name != name && !(loses_base && other.by == table.by);
            *family = family.only(&family.marginals.iter().map(stays).collect::<Vec<_>>());
        }
        let left = families[at].marginals.iter().filter(|it| it.rows).map(|it| it.name.clone());
        let mut gone: Vec<String> = left.collect();
        if gone.iter().all(|it| self.limits.get(it).is_some_and(|it| it.for_shares)) {
            families.remove(at);
        } else {
            gone.clear();
        }
        let coarser = self.coarser.iter().filter(|coarser| {
            coarser.replaces && (coarser.finer == name || gone.contains(&coarser.finer))
        });
        families.extend(coarser.map(|coarser| coarser.family.clone()));
        self.in_order(own, families)
    }

    /// The families with those that go beside the table `name`; `None` if that adds none.
    pub(super) fn joined(&self, product: &ProductPolicy, name: &str) -> Option<Vec<Family>> {
        let mut families = product.families.clone();
        let first_table =
            |family: &Family| family.marginals.first().map(|table| table.name.clone());
        for Coarser { finer, family, replaces } in &self.coarser {
            if !replaces
                && finer == name
                && families.iter().all(|other| first_table(other) != first_table(family))
            {
                families.push(family.clone());
            }
        }
        (families.len() > product.families.len()).then(|| self.in_order(product, families))?
    }

    /// The families in the order of a plan, if they make one.
    fn in_order(&self, product: &ProductPolicy, mut families: Vec<Family>) -> Option<Vec<Family>> {
        families.sort_by_key(|family| self.pooling(family).is_some());
        let unpooled = families.partition_point(|family| self.pooling(family).is_none());
        let changed = ProductPolicy { families, ..product.clone() };
        let is_valid = untied(&changed.families[..unpooled]).is_none()
            && changed.check_place(Path::new("")).is_ok();
        (is_valid && !changed.families.is_empty()).then_some(changed.families)
    }

    /// The families of which a release has these tables.
    pub(super) fn of_tables(&self, tables: &[String]) -> Vec<Family> {
        let all = self.usual.iter().chain(self.coarser.iter().map(|coarser| &coarser.family));
        all.filter(|it| it.marginals.iter().all(|it| tables.contains(&it.name))).cloned().collect()
    }
}
