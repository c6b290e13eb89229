//! Product files without prices: they name tables and measures, and the program allocates the budget.

use std::collections::BTreeMap;
use std::path::Path;

use error::{Code, Error, Result};
use privacy::{Delta, Rho};
use publication::Measure;
use publication::dimension::Dimension;

use super::{DAYS_MAX, FamilyPart, ProductFile, TablePart};
use crate::plan::{Family, untied};
use crate::policy::ProductPolicy;
use crate::policy::claim::{Claim, Coarser, Limits, Pooling};
use crate::policy::clip::weighing;
use crate::product::Product;

/// 64: an average day allows for a person who is in as many cells on every day.
const CELLS_A_DAY: u64 = 64;

/// Stands for a price until the budget is allocated.
const UNALLOCATED_NANO: u64 = 10_000;

impl ProductFile {
    /// Whether it names no price for the people of any table.
    pub(super) fn is_unpriced(&self) -> bool {
        let mut tables = self.family.iter().flat_map(|it| &it.tables).peekable();
        self.rho.is_none() && tables.peek().is_some() && tables.all(|it| it.rho.is_none())
    }

    /// Refuses what only a file without prices may say.
    pub(super) fn check_priced(&self, path: &Path) -> Result<()> {
        let of_table = |it: &TablePart| {
            let has_limits = it.shown_from.or(it.noise_at_least).is_some();
            !it.measures.is_empty()
                || it.other
                || it.for_shares
                || it.optional
                || has_limits
                || it.noisy_if_large
                || it.importance.is_some()
                || it.pools
                || it.both_ways
        };
        let of_family = |it: &FamilyPart| {
            it.quality.is_some() || it.finer_table().is_some() || it.tables.iter().any(of_table)
        };
        if self.keep_tables || self.family.iter().any(of_family) {
            return Err(mixed(path));
        }
        if self.family.iter().all(|it| it.delta.is_some()) {
            return Ok(());
        }
        Err(Error::policy(Code::P06, "missing field `delta`")
            .at(path.display())
            .allowed("delta in each family of a file with prices, e.g. delta = \"1e-12\""))
    }

    /// Checks a file without prices; its families are those that a large operator measures.
    pub(super) fn check_unpriced(
        mut self,
        path: &Path,
        product: &'static Product,
    ) -> Result<ProductPolicy> {
        if !product.is_default() {
            let why = if product.view.earlier_months() > 0 {
                "is charged to earlier months"
            } else {
                "cannot be forecast"
            };
            let what = format!("{} {why}, and needs prices", product.name);
            return Err(Error::policy(Code::P06, what)
                .at(path.display())
                .allowed("rho for each table, and delta for each family"));
        }
        let tables = self.family.iter().flat_map(|it| &it.tables);
        let limits = tables.map(|it| {
            let TablePart {
                shown_from, noise_at_least, for_shares, optional, noisy_if_large, ..
            } = *it;
            let importance = it.importance.unwrap_or_default();
            let pooling = it.pools.then_some(Pooling { both_ways: it.both_ways });
            (
                it.name.clone(),
                Limits {
                    shown_from,
                    noise_at_least,
                    for_shares,
                    optional,
                    noisy_if_large,
                    importance,
                    pooling,
                },
            )
        });
        let limits: BTreeMap<String, Limits> = limits.collect();
        if limits.len() < self.family.iter().map(|it| it.tables.len()).sum() {
            let what = "two tables have the same name";
            return Err(Error::policy(Code::P06, what)
                .at(path.display())
                .allowed("each name once"));
        }
        self.family.iter().try_for_each(|it| it.check_pools(path))?;
        // Pooled families come last, as in every plan.
        self.family.sort_by_key(FamilyPart::has_pools);
        self.family.iter_mut().try_for_each(|it| it.unallocated(path))?;
        let (usual, coarser): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.family).into_iter().partition(|it| it.finer_table().is_none());
        let keeps_tables = self.keep_tables;
        let mut own = Self { family: usual, ..self }.check_tables(path, product)?;
        own.families.iter_mut().for_each(clip_average_days);
        own.weighings = own.families.iter().map(weighing).collect();
        let substitute = |part: FamilyPart| {
            let finer = part.finer_table().cloned().unwrap_or_default();
            let replaces = part.instead_of.is_some();
            let key = if replaces { "instead_of" } else { "beside" };
            if replaces && part.beside.is_some() {
                return Err(Error::policy(Code::P06, "a family has both instead_of and beside")
                    .at(path.display())
                    .allowed("one of the two"));
            }
            if !own.families.iter().flat_map(|it| &it.marginals).any(|it| it.name == finer) {
                return Err(Error::policy(Code::P06, format!("there is no table `{finer}`"))
                    .at(format!("{}: {key}", path.display()))
                    .allowed("a table of a family without instead_of or beside"));
            }
            let mut family = part.check(path, product)?;
            clip_average_days(&mut family);
            match untied(std::slice::from_ref(&family)) {
                Some(it) => {
                    Err(Error::policy(Code::P03, it.what).at(path.display()).allowed(it.allowed))
                }
                None => Ok(Coarser { finer, family, replaces }),
            }
        };
        let coarser = coarser.into_iter().map(substitute).collect::<Result<_>>()?;
        own.claim = Some(Claim::new(own.families.clone(), coarser, limits, keeps_tables));
        Ok(own)
    }
}

impl FamilyPart {
    /// The table that must be nearly empty for this family to be measured.
    fn finer_table(&self) -> Option<&String> {
        self.instead_of.as_ref().or(self.beside.as_ref())
    }

    pub(super) fn has_pools(&self) -> bool {
        self.tables.iter().any(|table| table.pools)
    }

    fn check_pools(&self, path: &Path) -> Result<()> {
        use Dimension::{
            DayType, Destination, District, NightHome, Origin, PresentIn, Purpose, Workplace,
        };
        let Some(table) = self.tables.iter().find(|table| table.pools || table.both_ways) else {
            return Ok(());
        };
        let fits = match (&self.rows[..], &table.by[..]) {
            // Only whole days are about as busy in both directions.
            ([Origin, Destination, further @ ..], []) => {
                !table.both_ways || further.iter().all(|it| [DayType, Purpose].contains(it))
            }
            ([PresentIn], [District]) | ([NightHome, Workplace], []) => !table.both_ways,
            _ => false,
        };
        if fits && table.pools && table.rows && self.tables.len() == 1 {
            return Ok(());
        }
        Err(Error::policy(Code::P03, format!("table `{}` cannot be pooled in this way", table.name))
.at(path.display())
.allowed("pools in a table of two districts that is alone in its family; both_ways beside it, for trips of whole days"))
    }

    /// Gives a price to all that it names, so that it is checked like any other family.
    fn unallocated(&mut self, path: &Path) -> Result<()> {
        let price = Rho::from_nano(UNALLOCATED_NANO).ok();
        let is_priced = self.delta.is_some() || self.quality_rho.is_some();
        if is_priced || self.coarse_totals || self.clip_cells.is_some() {
            return Err(mixed(path));
        }
        self.delta = Delta::from_atto(1).ok();
        self.quality_rho = price.filter(|_| self.quality != Some(false));
        for table in &mut self.tables {
            let is_priced = table.prices().iter().any(|(_, stated)| stated.is_some());
            if is_priced || table.other_rho.is_some() || table.weight.is_some() {
                return Err(mixed(path));
            }
            (table.rho, table.other_rho) = (price, price.filter(|_| table.other));
            let measures = table.measures.clone();
            for (measure, stated) in table.prices() {
                *stated = price.filter(|_| measures.contains(&measure));
            }
        }
        Ok(())
    }
}

/// Few people are in all their cells on every day, so the days of a person are clipped by their own norm.
pub(super) fn clip_average_days(family: &mut Family) {
    let sums = family.marginals.iter_mut().flat_map(|it| &mut it.sums);
    for sum in sums.filter(|it| it.measure == Measure::AverageDay) {
        (sum.cap, sum.most) = (None, Some(DAYS_MAX * CELLS_A_DAY));
    }
}

fn mixed(path: &Path) -> Error {
    Error::policy(Code::P06, "the file has prices for some things and none for others")
        .at(path.display())
        .allowed(
            "rho for each table and delta for each family; or no rho, delta, weight, clip_cells and coarse_totals at \
             all, and then measures, other, quality, shown_from, noise_at_least, noisy_if_large, importance, pools, both_ways, for_shares, optional, instead_of, beside and keep_tables",
        )
        .remedy("to give a product more of the budget, use `quorate policy add PRODUCT --importance N`")
}
