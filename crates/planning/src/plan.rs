//! The private plan: what is asked, of whom, how bounded, and what it costs, before any row is read.
//!
//! Products and SQL questions meet here; there is no second door (ARCHITECTURE.md, invariant 1).
//! A plan is plain data with a canonical form; its hash is what a receipt opens.

pub mod calibration;
pub mod coarse_totals;
#[doc(hidden)]
pub mod crowd;
mod family;
mod mechanism;
mod pools;
mod priced;
mod repeated;
mod rules;
mod selection;
mod series;
mod shape;
pub mod strata;
mod top_up;
mod zones;

pub use coarse_totals::CoarseTotals;
use error::Code;
pub use family::{
    BiasAtMost, Family, Marginal, Quality, Quantiles, Refinement, Remainder, Sum, Weights,
};
pub use mechanism::{Mechanism, Opened};
pub(crate) use pools::adds_up_with;
use publication::product::Properties;
pub use rules::{ListPairs, Rules, Subtraction};
pub use selection::Selected;
pub use series::{snapshot_hours, snapshot_hours_in};
pub use shape::{Untied, untied};
pub use top_up::{DRAWS, Draws, TopUp};
pub use zones::beside_zone;

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use ledger::Subject;
use privacy::{
    AmountClass, BinnedQuantile, Budget, CellLimit, CellsPerPerson, ClampedSum, ClippedSum, Floor,
    MechanismError, NormClass, Proportion, Quorum, RelativeWeight, Rho, WeightedSum,
};
use publication::dimension::{CodeList, Codes, Dimension, bands};
use publication::pools::ReleasePools;
use publication::{Days, Filter, Measure, Period, Publication, Selection, View, measured};
use serde::Serialize;

use error::{Error, Result};

/// A request for released cells of one product and period.
#[derive(Clone, Debug)]
pub struct PrivatePlan {
    /// The product or the question.
    pub subject: Subject,
    /// The series that it belongs to: releases of one product whose code lists are the same.
    pub edition: NonZeroU32,
    /// The period whose budget pays.
    pub period: Period,
    /// The snapshot that is read.
    pub snapshot: String,
    /// The smallest group that may be published.
    pub floor: Floor,
    /// How it is suppressed and laid out.
    pub rules: Rules,
    /// The registered view whose rows are bounded and counted.
    pub view: View,
    /// What people and rows are confined to before anything is bounded; none in products.
    pub filters: Vec<Filter>,
    /// The combinations of bins, groups of bins and cohorts of a question, if it has any.
    pub selected: Option<Arc<Selected>>,
    /// The clip families; marginals of one family share each person's kept cells.
    pub families: Vec<Family>,
    /// Digest of the policy that allotted the budget: noted, and no part of what is asked, so
    /// that another policy which asks the same is not charged again.
    pub policy_hash: String,
    /// The public code lists.
    pub codes: Codes,
    /// The answer whose published cells get further sums or quantiles; people are then neither drawn nor charged.
    pub extends: Option<Arc<Publication>>,
    /// The answer whose draws are pooled with this plan's, which has the difference of the prices.
    pub tops_up: Option<Arc<TopUp>>,
}

/// The most cells that all tables of a question may have: a site by day or a sector by gender and age fits, and an answer stays a file that can be opened.
pub const QUESTION_CELLS_MAX: u64 = 500_000;

/// The same for a question by site, so that 1,500 sites fit with every authority; that takes about 500 MB.
const SITE_CELLS_MAX: u64 = 600_000;

/// The most counters of a question: 256 MB for each thread that counts.
const QUESTION_COUNTERS_MAX: u64 = 64_000_000;

/// The parts of a plan that decide what is drawn, in a fixed order.
#[derive(Serialize)]
struct Canonical<'plan> {
    version: u8,
    product: &'plan str,
    #[serde(skip_serializing_if = "is_first")]
    edition: NonZeroU32,
    period: String,
    snapshot: &'plan str,
    unit: &'static str,
    floor: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    subtraction: Option<Subtraction>,
    view: View,
    #[serde(skip_serializing_if = "<[Filter]>::is_empty")]
    filters: &'plan [Filter],
    #[serde(skip_serializing_if = "Selection::is_empty")]
    selection: &'plan Selection,
    families: &'plan [Family],
    codes_hash: String,
    /// The zones of a product; a question names its zones in its filters.
    #[serde(skip_serializing_if = "Option::is_none")]
    zones: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    extends: Option<&'plan str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    tops_up: Option<&'plan str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pools: Option<String>,
}

/// The privacy unit of every plan.
pub const UNIT: &str = "person-month";

impl PrivatePlan {
    /// The canonical JSON whose digest names this plan.
    ///
    /// # Errors
    /// A fault when it cannot be written, which no plan made by this crate causes.
    pub fn canonical(&self) -> Result<String> {
        // A question is the same whichever release weighs its cells, and coarse totals are drawn after the charge.
        let is_coarse = self.families.iter().any(|it| it.coarse_totals().is_some());
        let unweighed = (self.is_question() || is_coarse)
            .then(|| self.families.iter().map(Family::unweighed).collect::<Vec<_>>());
        let pools = Some(self.codes.pools()).filter(|pools| !pools.tables.is_empty());
        let pools = pools.map(ReleasePools::to_json).transpose()?;
        serde_json::to_string(&Canonical {
            pools: pools.map(|json| blake3::hash(&json).to_hex().to_string()),
            version: 2,
            product: self.subject.name(),
            edition: self.edition,
            period: self.period.to_string(),
            snapshot: &self.snapshot,
            unit: UNIT,
            floor: self.floor.people(),
            subtraction: Some(self.rules.subtraction).filter(|it| *it != Subtraction::Range),
            view: self.view,
            filters: &self.filters,
            selection: self.selection(),
            families: unweighed.as_deref().unwrap_or(&self.families),
            codes_hash: self.codes.hash() + &self.brands_hash() + &self.dayparts_hash(),
            zones: (!self.is_question() && self.names(Dimension::Zone))
                .then(|| self.codes.hash_of(Dimension::Zone)),
            extends: self.extends.as_ref().map(|it| it.manifest.id.as_str()),
            tops_up: self.tops_up.as_ref().map(|it| it.answer.as_str()),
        })
        .map_err(|cause| Error::fault(Code::F03, format!("plan cannot be written: {cause}")))
    }

    /// The digests of the brands and of the owners, each if cells or filters name any.
    fn brands_hash(&self) -> String {
        let is_named = |key: &Dimension| {
            self.families.iter().any(|family| family.rows.contains(key))
                || self.filters.iter().any(|filter| filter.dimension == *key)
        };
        let named = Dimension::of_sites().filter(|key| key.is_of_brands()).filter(is_named);
        named.map(|key| self.codes.hash_of(key)).collect()
    }

    /// The digest of the operator's own dayparts, if cells are by them; else nothing. A filter's labels say their hours.
    fn dayparts_hash(&self) -> String {
        let is_by_them = self.families.iter().any(|it| it.rows.contains(&Dimension::Daypart));
        if is_by_them && !self.codes.dayparts().are_usual() {
            self.codes.hash_of(Dimension::Daypart)
        } else {
            String::new()
        }
    }

    /// The digest that a receipt must carry to open this plan.
    ///
    /// # Errors
    /// As [`Self::canonical`].
    pub fn hash(&self) -> Result<[u8; 32]> {
        Ok(*blake3::hash(self.canonical()?.as_bytes()).as_bytes())
    }

    /// The plan of its `number`th measurement, from 1: each after the first is asked for by name and charged.
    #[must_use]
    pub fn measured(&self, number: u32) -> Self {
        Self { snapshot: measured(&self.snapshot, number), ..self.clone() }
    }

    /// What every person pays when this plan is released.
    ///
    /// # Errors
    /// [`Error`] `P04` when the parts add up beyond what a budget can hold.
    pub fn cost(&self) -> Result<Budget> {
        let costs: Vec<Option<Budget>> = match self.extends {
            Some(_) => self.marginals().map(|it| it.1.cost_of_amounts()).collect(),
            None => self.families.iter().map(Family::cost).collect(),
        };
        costs
            .into_iter()
            .try_fold(Budget::ZERO, |sum, cost| sum.checked_add(cost?))
            .ok_or_else(|| Error::policy(Code::P04, "the costs of this plan overflow"))
    }

    /// Whether it answers a question of a partner, and is no product.
    #[must_use]
    pub fn is_question(&self) -> bool {
        self.subject.is_question()
    }

    /// Whether it measures the crowd of an event (`plan/crowd.rs`).
    #[doc(hidden)]
    #[must_use]
    pub fn is_of_event(&self) -> bool {
        self.filters.iter().any(|filter| filter.dimension == crowd::CELL)
    }

    /// What its product declares.
    #[doc(hidden)]
    #[must_use]
    pub fn properties(&self) -> Properties {
        Properties::of(self.subject.name())
    }

    /// Whether any of its tables sums a measure.
    #[must_use]
    pub fn sums(&self, measure: Measure) -> bool {
        self.marginals().flat_map(|it| &it.1.sums).any(|it| it.measure == measure)
    }

    /// All marginals with their families, in release order.
    pub fn marginals(&self) -> impl Iterator<Item = (&Family, &Marginal)> {
        self.families.iter().flat_map(|family| family.marginals.iter().map(move |it| (family, it)))
    }

    /// The plan with L as it was measured, where it was: one a family.
    #[must_use]
    pub fn clipped_at(mut self, limits: &[Option<CellLimit>]) -> Self {
        for (family, limit) in self.families.iter_mut().zip(limits) {
            if let Some(limit) = limit {
                *family = family.clipped_at(*limit);
            }
        }
        self
    }

    /// The mechanism of one marginal.
    ///
    /// # Errors
    /// [`Error`] `P05` when its numbers allow no mechanism.
    pub fn mechanism(&self, family: &Family, marginal: &Marginal) -> Result<Mechanism> {
        let limit = marginal.contribution_bound(family);
        let used = Budget { rho: self.rho_used_by_people(family, marginal), delta: marginal.delta };
        Mechanism::new(self.floor, limit, used, marginal.weights.as_ref())
            .map_err(|cause| self.no_mechanism(&marginal.name, &cause))
    }

    /// The mechanism of a marginal's sum with a cap of `cap` units.
    ///
    /// # Errors
    /// [`Error`] `P05` when its numbers allow no mechanism.
    pub fn capped_sum(
        &self,
        family: &Family,
        marginal: &Marginal,
        (cap, rho): (u64, Rho),
    ) -> Result<ClampedSum> {
        ClampedSum::new(cap, marginal.cells_of_norm(family), rho)
            .map_err(|cause| self.no_mechanism(&marginal.name, &cause.into()))
    }

    /// The mechanism of a marginal's sum whose people are clipped as it is measured.
    ///
    /// # Errors
    /// [`Error`] `P05` when its price allows no mechanism.
    pub fn clipped_sum(&self, marginal: &Marginal, sum: &Sum) -> Result<ClippedSum> {
        let most = sum.most.unwrap_or(u64::MAX);
        let family = self.marginals().find(|it| it.1.name == marginal.name);
        family
            .and_then(|it| it.0.bias_spent())
            // The heaviest stays and trips are those of seldom seen phones, whose owners are spread like everybody else.
            .map(
                |bias| {
                    if self.view.is_weighted() { (4.0 * bias).min(bias.max(0.02)) } else { bias }
                },
            )
            .map_or_else(
                || ClippedSum::new(sum.rho, most),
                |it| ClippedSum::tight(sum.rho, most, it),
            )
            .map_err(|cause| self.no_mechanism(&marginal.name, &cause.into()))
    }

    /// The mechanism of a marginal's quantiles.
    ///
    /// # Errors
    /// [`Error`] `P05` when its numbers allow no mechanism.
    pub fn quantile_mechanism(
        &self,
        family: &Family,
        marginal: &Marginal,
        quantiles: &Quantiles,
    ) -> Result<BinnedQuantile> {
        let limit = marginal.cells_of_norm(family);
        BinnedQuantile::new(quantiles.edges.len(), limit, quantiles.rho)
            .map_err(|cause| self.no_mechanism(&marginal.name, &cause.into()))
    }

    /// The rows in the bins of quantiles of rows, as the sum that they are counted and drawn like.
    #[doc(hidden)]
    #[must_use]
    pub fn rows_in_bins(&self, quantiles: &Quantiles) -> Sum {
        let days = Days::of(&self.snapshot, &self.period.to_string()).map_or(1, |it| it.loaded);
        let most = self.view.most_a_day(Measure::Rows) * u64::try_from(days).unwrap_or(1);
        Sum { measure: Measure::Rows, cap: None, most: Some(most), rho: quantiles.rho, days: None }
    }

    /// The gate of a family's quality figures.
    ///
    /// # Errors
    /// [`Error`] `P05` when its numbers allow no mechanism.
    pub fn quality_gate(&self, quality: &Quality) -> Result<Quorum> {
        Quorum::new(self.floor, CellLimit::ONE, quality.gate_rho, quality.delta)
            .map_err(|cause| self.no_mechanism("quality", &cause))
    }

    /// The measurement of one share of a family for `rho`: of visits up to `cap`, or of people where that is one.
    ///
    /// # Errors
    /// [`Error`] `P05` when its numbers allow no mechanism.
    pub fn share(&self, cap: CellLimit, rho: Rho) -> Result<Proportion> {
        Proportion::new(cap, rho).map_err(|cause| self.no_mechanism("quality", &cause.into()))
    }

    /// The measurement of how many cells of a family people have, for `rho`.
    ///
    /// # Errors
    /// [`Error`] `P05` when its numbers allow no mechanism.
    pub fn cells_of_people(&self, family: &Family, rho: Rho) -> Result<CellsPerPerson> {
        CellsPerPerson::new(family.limit, rho)
            .map_err(|cause| self.no_mechanism("quality", &cause.into()))
    }

    /// Checks that everything in the plan can be drawn: asked before a charge, which nothing gives back.
    ///
    /// # Errors
    /// [`Error`] `P05` naming the first table that allows no mechanism; `P03` for tables of a question that
    /// cannot be protected together by complementary suppression.
    pub fn check(&self) -> Result<()> {
        self.check_tables()?;
        if let Some(totals) = self.coarse_totals() {
            totals.check_tables()?;
            self.weighed_lightest().check_tables()?;
        }
        if self.calibration_rho().is_some() {
            self.after_calibration().check_tables()?;
        }
        self.check_cells()?;
        self.check_pools()?;
        // The tables of an event share a list of labels, and none is the total of another.
        if self.is_question()
            && !self.is_of_event()
            && let Some(Untied { what, allowed }) = untied(&self.families)
        {
            return Err(Error::policy(Code::P03, what).allowed(allowed));
        }
        for (family, other) in self.remainders() {
            self.remainder_mechanism(family, other)?;
        }
        for (family, quality) in
            self.families.iter().filter_map(|it| Some((it, it.quality.as_ref()?)))
        {
            self.quality_gate(quality)?;
            if let Some(rho) = quality.cells_rho {
                self.cells_of_people(family, rho)?;
            }
            for rho in quality.shares() {
                self.share(quality.cap, rho)?;
            }
        }
        Ok(())
    }

    fn check_tables(&self) -> Result<()> {
        self.marginals().try_for_each(|(family, marginal)| {
            self.mechanism(family, marginal)?;
            self.check_amounts(family, marginal)
        })
    }

    /// The most cells that it may have as a question.
    #[doc(hidden)]
    #[must_use]
    pub fn cells_max(&self) -> u64 {
        let is_by_site = self.marginals().any(|(family, table)| {
            Self::dimensions(family, table)
                .iter()
                .any(|key| *key == Dimension::Site || key.is_of_brands())
        });
        if is_by_site { SITE_CELLS_MAX } else { QUESTION_CELLS_MAX }
    }

    /// Limits the size of a question, whose tables a partner chooses; the policy decides the size of products.
    fn check_cells(&self) -> Result<()> {
        if !self.is_question() {
            return Ok(());
        }
        let wide = |it: usize| u64::try_from(it).unwrap_or(u64::MAX);
        let all = |of: &dyn Fn(&Family, &Marginal) -> u64| {
            let each = self
                .marginals()
                .map(|(family, it)| self.cells(family, it).saturating_mul(of(family, it)));
            each.fold(0, u64::saturating_add)
        };
        let cells = all(&|_, _| 1);
        let counters = all(&|family, it| {
            let classes = it.weights.as_ref().map_or(1, |_| NormClass::all(family.limit).len());
            let (bins, bins_of_rows) = match &it.quantiles {
                Some(own) if own.are_of_rows() => (0, own.edges.len()),
                own => (own.as_ref().map_or(0, |it| it.edges.len()), 0),
            };
            let capped = it.sums.iter().filter(|it| it.cap.is_some()).count();
            let clipped = (it.sums.len() - capped + bins_of_rows) * AmountClass::COUNT;
            wide(classes) * (1 + 2 * wide(capped) + wide(bins)) + 2 * wide(clipped)
        });
        let (what, most) = if cells > self.cells_max() {
            (format!("the tables of the question have {cells} cells together"), self.cells_max())
        } else if counters > QUESTION_COUNTERS_MAX {
            let what = format!("the tables of the question take {counters} counters together");
            (what, QUESTION_COUNTERS_MAX)
        } else {
            return Ok(());
        };
        Err(Error::policy(Code::P05, what)
            .allowed(format!("at most {most}"))
            .remedy("group by fewer or coarser dimensions"))
    }

    /// A sum is of people who count whole, and of one measure each; so are quantiles, by bins that ascend.
    fn check_amounts(&self, family: &Family, marginal: &Marginal) -> Result<()> {
        let wrong = |what: &str| {
            let name = format!("{} / {}", self.subject, marginal.name);
            Err(Error::policy(Code::P05, format!("{name}: {what}")))
        };
        if let Some(quantiles) = &marginal.quantiles {
            if !quantiles.partition() {
                return wrong("the quantile bins are not in ascending order from one unit");
            }
            self.quantile_mechanism(family, marginal, quantiles)?;
            if quantiles.are_of_rows() {
                self.clipped_sum(marginal, &self.rows_in_bins(quantiles))?;
            }
        }
        for (at, sum) in marginal.sums.iter().enumerate() {
            if marginal.sums[..at].iter().any(|it| it.measure == sum.measure) {
                return wrong("the same measure is summed twice");
            }
            let Some(cap) = sum.cap else {
                self.clipped_sum(marginal, sum)?;
                continue;
            };
            self.capped_sum(family, marginal, (cap, sum.rho))?;
            // L is measured after the charge: each that may come out must have noise.
            let clipped = marginal.weights.iter().flat_map(|_| NormClass::all(family.limit));
            let lightest = marginal.weights.iter().flat_map(|it| it.cells.iter()).min();
            let lightest = lightest.copied().unwrap_or(RelativeWeight::FULL);
            for limit in clipped.map(NormClass::edge) {
                let drawn = WeightedSum::new(cap, sum.rho).variance(lightest.within(limit));
                drawn.map_err(|cause| self.no_mechanism(&marginal.name, &cause.into()))?;
            }
        }
        Ok(())
    }

    fn no_mechanism(&self, name: &str, cause: &MechanismError) -> Error {
        Error::policy(Code::P05, format!("{} / {name}: {cause}", self.subject))
    }

    /// The plan as if it had only the marginals that are `kept`, and the remainders between them.
    #[must_use]
    pub fn only(&self, kept: &[bool]) -> Self {
        let mut kept = kept.iter().copied();
        let families = self.families.iter().map(|family| {
            let own: Vec<bool> = kept.by_ref().take(family.marginals.len()).collect();
            family.only(&own)
        });
        let families = families.collect();
        Self { families, ..self.clone() }
    }

    /// All remainders with their families, in release order.
    pub fn remainders(&self) -> impl Iterator<Item = (&Family, &Remainder)> {
        self.families.iter().flat_map(|family| family.remainders.iter().map(move |it| (family, it)))
    }

    /// The mechanism of one remainder.
    ///
    /// # Errors
    /// [`Error`] `P05` when its numbers allow no mechanism.
    pub fn remainder_mechanism(&self, family: &Family, other: &Remainder) -> Result<Mechanism> {
        let limit = family.cells_of_remainder(other);
        let whole = family.marginals.get(other.refinement.whole);
        let weights = whole.and_then(|it| it.weights.as_ref());
        Mechanism::new(self.floor, limit, other.cost(), weights)
            .map_err(|cause| self.no_mechanism(&other.name, &cause))
    }

    /// The digest of each code list that a table is by, by the dimension's name.
    #[must_use]
    pub fn codes_hash(&self) -> BTreeMap<String, String> {
        let all = self.marginals().flat_map(|(family, it)| Self::dimensions(family, it));
        let used: BTreeSet<Dimension> = all.collect();
        used.into_iter().map(|it| (it.name().to_owned(), self.codes.hash_of(it))).collect()
    }

    /// The dimensions of a marginal's cells, slowest first.
    #[must_use]
    pub fn dimensions(family: &Family, marginal: &Marginal) -> Vec<Dimension> {
        let rows = if marginal.rows { family.rows.as_slice() } else { &[] };
        rows.iter().chain(&marginal.by).copied().collect()
    }

    /// Which kind of day a cell is of, by its place on the list of kinds; the first where the table is not by it.
    #[must_use]
    pub fn kind_of_day(&self, family: &Family, marginal: &Marginal, cell: u64) -> usize {
        let kind = self.position(&Self::dimensions(family, marginal), Dimension::DayType, cell);
        kind.and_then(|it| usize::try_from(it).ok()).unwrap_or_default()
    }

    /// The loaded days over which a cell's average day is taken: those of its day of the week, of its kind of day, or all.
    #[doc(hidden)]
    #[must_use]
    pub fn days_averaged(&self, family: &Family, marginal: &Marginal, sum: &Sum, cell: u64) -> u64 {
        let dimensions = Self::dimensions(family, marginal);
        let position = Dimension::DAY_OF_WEEK.and_then(|key| self.position(&dimensions, key, cell));
        let of_day_of_week = position.and_then(|position| {
            self.codes.days_by_day_of_week().get(usize::try_from(position).ok()?).copied()
        });
        of_day_of_week
            .map_or_else(|| sum.cap_on(self.kind_of_day(family, marginal, cell)), u64::from)
    }

    /// How far cells of two kinds of day lie apart, and how many kinds there are.
    #[must_use]
    pub fn kinds_of_day(&self, family: &Family, marginal: &Marginal) -> (u64, u64) {
        self.axis(&Self::dimensions(family, marginal), Dimension::DayType).unwrap_or((1, 1))
    }

    /// How far the cells of two neighbouring values of `of` lie apart, and how many values it has.
    #[must_use]
    pub fn axis(&self, dimensions: &[Dimension], of: Dimension) -> Option<(u64, u64)> {
        let at = dimensions.iter().position(|it| *it == of)?;
        Some((self.cells_of(&dimensions[at + 1..]).max(1), length(self.codes.list(of)).max(1)))
    }

    /// The position of a cell's value on the code list of `of`; `None` if `dimensions` lack it.
    #[must_use]
    pub fn position(&self, dimensions: &[Dimension], of: Dimension, cell: u64) -> Option<u64> {
        self.axis(dimensions, of).map(|(stride, values)| cell / stride % values)
    }

    /// Whether a cell is of people who only pass a district; they count in no table but one by segment.
    #[must_use]
    pub fn is_of_passers(&self, dimensions: &[Dimension], cell: u64) -> bool {
        let segment = self.position(dimensions, Dimension::Segment, cell);
        segment.is_some_and(|it| usize::try_from(it) == Ok(bands::STAYERS.len()))
    }

    /// The number of cells in a marginal's public code list.
    #[must_use]
    pub fn cells(&self, family: &Family, marginal: &Marginal) -> u64 {
        match self.pools_of(marginal) {
            Some(pools) => {
                u64::try_from(pools.slots()).unwrap_or_default() * self.cells_of_slot(family)
            }
            None => self.cells_of(&Self::dimensions(family, marginal)),
        }
    }

    /// The number of cells by these dimensions.
    #[must_use]
    pub fn cells_of(&self, dimensions: &[Dimension]) -> u64 {
        let lengths = dimensions.iter().map(|&it| length(self.codes.list(it)));
        lengths.fold(1, u64::saturating_mul)
    }

    /// The labels of one cell, in the order of [`Self::dimensions`].
    #[must_use]
    pub fn labels(&self, dimensions: &[Dimension], cell: u64) -> Vec<&str> {
        let mut rest = cell;
        let mut labels: Vec<&str> = dimensions
            .iter()
            .rev()
            .map(|&dimension| {
                let list = self.codes.list(dimension);
                let size = length(list).max(1);
                let position = usize::try_from(rest % size).unwrap_or(usize::MAX);
                rest /= size;
                list.labels().get(position).map_or("", String::as_str)
            })
            .collect();
        labels.reverse();
        labels
    }
}

/// The first edition is not named, so that plans of before there were editions keep their digests.
#[expect(clippy::trivially_copy_pass_by_ref, reason = "the signature is serde's")]
fn is_first(edition: &NonZeroU32) -> bool {
    *edition == NonZeroU32::MIN
}

fn length(list: &CodeList) -> u64 {
    u64::try_from(list.labels().len()).unwrap_or(u64::MAX)
}
