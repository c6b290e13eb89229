//! Clip families: the marginals between which anything is divided or subtracted.
//!
//! One family keeps one set of row cells a person; its marginals are projections of those kept
//! cells, crossed with dimensions that partition their people (privacy model §2, clip family).

use std::collections::BTreeSet;
use std::num::NonZeroU64;
use std::sync::Arc;

use privacy::{Budget, CellLimit, CellWeight, Delta, NormClass, RelativeWeight, Rho};
use publication::Measure;
use publication::dimension::Dimension;
use serde::{Deserialize, Serialize, Serializer};

/// Marginals that share each person's kept row cells.
#[derive(Clone, Debug, Serialize)]
pub struct Family {
    /// The dimensions of a row cell; empty when a person has one cell by nature.
    pub rows: Vec<Dimension>,
    /// How many row cells of one person are kept.
    #[serde(serialize_with = "as_cells")]
    pub limit: CellLimit,
    /// The quality figures of the family.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quality: Option<Quality>,
    /// The marginals, each paid for by itself.
    pub marginals: Vec<Marginal>,
    /// Remainders that are measured, each paid for whether it is needed or not.
    pub remainders: Vec<Remainder>,
}

/// The quality figures of a family, which are gated and charged like its cells (products §5).
///
/// Each figure is a share of two sums, beside one gate of everybody who has a cell.
#[derive(Clone, Debug, Serialize)]
pub struct Quality {
    /// K_c: how many web records of a person the visibility looks at.
    #[serde(serialize_with = "as_cells")]
    pub cap: CellLimit,
    /// What the gate costs in ρ.
    #[serde(serialize_with = "as_text")]
    pub gate_rho: Rho,
    /// What the gate costs in δ.
    #[serde(serialize_with = "as_text")]
    pub delta: Delta,
    /// What it costs to measure how many cells people have, so that L follows from it; absent where nobody is clipped.
    #[serde(serialize_with = "as_text_if_any", skip_serializing_if = "Option::is_none")]
    pub cells_rho: Option<Rho>,
    /// What the share of people costs who have any cell; absent where everybody has one.
    #[serde(serialize_with = "as_text_if_any", skip_serializing_if = "Option::is_none")]
    pub coverage_rho: Option<Rho>,
    /// What the share of people costs who have all attributes that the tables are by.
    #[serde(serialize_with = "as_text_if_any", skip_serializing_if = "Option::is_none")]
    pub frame_rho: Option<Rho>,
    /// What the share of visits costs whose host could be read; absent where rows are not by site.
    #[serde(serialize_with = "as_text_if_any", skip_serializing_if = "Option::is_none")]
    pub visibility_rho: Option<Rho>,
    /// The release whose numbers weigh the cells, by id: the weights already contain what follows from it.
    #[serde(skip)]
    pub weighed_by: Option<String>,
    /// The most that clipping may take of people's cells, where L follows from how many they have.
    #[serde(skip_serializing_if = "BiasAtMost::is_ordinary")]
    pub bias_at_most: BiasAtMost,
}

/// The most that clipping may take of people's cells, as a share: 0.005 unless the policy says another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "f64")]
pub struct BiasAtMost {
    /// In ten-thousandths, so that a plan holds no floating-point number.
    parts: u16,
    /// Whether bounds are the smallest that it allows, and not those with the least error in a large cell.
    is_spent: bool,
}

impl Serialize for BiasAtMost {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        if self.is_spent {
            ("spent", self.parts).serialize(out)
        } else {
            self.share().serialize(out)
        }
    }
}

impl BiasAtMost {
    /// The same share, all of which is used to make bounds small.
    #[must_use]
    pub const fn spent(self) -> Self {
        Self { is_spent: true, ..self }
    }

    /// Whether bounds are the smallest that it allows.
    #[must_use]
    pub const fn is_spent(self) -> bool {
        self.is_spent
    }

    /// The share, 0 to 1.
    #[must_use]
    pub fn share(self) -> f64 {
        f64::from(self.parts) / 1e4
    }

    /// Whether it is what policies say that do not name it.
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "as serde calls it")]
    fn is_ordinary(&self) -> bool {
        *self == Self::default()
    }
}

impl Default for BiasAtMost {
    /// Half a percent (privacy model §14).
    fn default() -> Self {
        Self { parts: 50, is_spent: false }
    }
}

impl TryFrom<f64> for BiasAtMost {
    type Error = &'static str;

    fn try_from(share: f64) -> Result<Self, Self::Error> {
        let is_it = |parts: &u16| (f64::from(*parts) / 1e4 - share).abs() < 1e-9;
        let parts = (1..=1_000).find(is_it);
        parts
            .map(|parts| Self { parts, is_spent: false })
            .ok_or("bias_at_most is a share of 0.0001 to 0.1, e.g. 0.005")
    }
}

impl From<BiasAtMost> for f64 {
    fn from(it: BiasAtMost) -> Self {
        it.share()
    }
}

/// The public weights by which people are clipped in a table (privacy model §2, soft bounding).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Weights {
    /// L: a full weight is 1/√L. Supposed until it is measured, and so no part of what is asked.
    #[serde(skip)]
    pub limit: CellLimit,
    /// One for each cell of the code list; none where all are full.
    #[serde(rename = "digest", serialize_with = "as_digest")]
    pub cells: Arc<[RelativeWeight]>,
    /// The price of the coarse totals that give the weights after the charge; absent where they are known before it.
    #[serde(serialize_with = "as_texts_if_any", skip_serializing_if = "Option::is_none")]
    pub coarse_totals: Option<Budget>,
    /// The least standard deviation of a cell, in people, however low L turns out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub noise_at_least: Option<u32>,
}

/// A cell of this many people or fewer has the full weight: smaller cells rarely pass the threshold.
const ORDINARY: NonZeroU64 = NonZeroU64::new(200).unwrap();

impl Weights {
    /// Every cell has a full weight.
    #[must_use]
    pub fn full(limit: CellLimit) -> Self {
        Self { limit, cells: Arc::default(), coarse_totals: None, noise_at_least: None }
    }

    /// What the draws of a table use of its price: σ² is L/2ρ, so a low L may leave a part unused. It is paid all the same.
    pub(super) fn used_of(&self, price: Rho) -> Rho {
        let most = self.noise_at_least.map(u64::from).and_then(|sigma| {
            (500_000_000 * u64::from(self.limit.cells())).checked_div(sigma * sigma)
        });
        most.and_then(|it| Rho::from_nano(it.max(1)).ok()).map_or(price, |it| it.min(price))
    }

    /// The weight of a product's cell that is expected to have this many people.
    #[must_use]
    pub fn of_people(people: u64) -> RelativeWeight {
        RelativeWeight::of_prior(people, ORDINARY)
    }

    /// The weight of a cell beside a full one.
    #[must_use]
    pub fn relative(&self, cell: u64) -> RelativeWeight {
        let own = usize::try_from(cell).ok().and_then(|it| self.cells.get(it));
        own.copied().unwrap_or(RelativeWeight::FULL)
    }

    /// The weight of a cell at L.
    #[must_use]
    pub fn of(&self, cell: u64) -> CellWeight {
        self.relative(cell).within(self.limit)
    }
}

/// OTHER: the people of a table's cells who are in no published cell of a finer table (privacy model §6).
#[derive(Clone, Debug, Serialize)]
pub struct Remainder {
    /// The name in plans and files, e.g. `sector_gender_age_other_in_sector`.
    pub name: String,
    /// The tables, by position in the family.
    #[serde(flatten)]
    pub refinement: Refinement,
    /// What it costs in ρ.
    #[serde(serialize_with = "as_text")]
    pub rho: Rho,
    /// What it costs in δ.
    #[serde(serialize_with = "as_text")]
    pub delta: Delta,
}

/// Two tables of a family of which each cell of one is the sum of cells of the other, person by person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Refinement {
    /// The coarser table.
    pub whole: usize,
    /// The finer table.
    pub parts: usize,
}

impl Family {
    /// Every refinement with no table in between; the others follow from these.
    #[must_use]
    pub fn refinements(&self) -> Vec<Refinement> {
        let all = || self.marginals.iter().enumerate().filter(|it| !self.is_non_nested(it.1));
        let pairs = all().flat_map(|whole| all().map(move |parts| (whole, parts)));
        let direct = pairs.filter(|((_, whole), (_, parts))| {
            let between = |it: &Marginal| self.is_sum(whole, it) && self.is_sum(it, parts);
            self.is_sum(whole, parts) && !all().any(|it| between(it.1))
        });
        direct.map(|((whole, _), (parts, _))| Refinement { whole, parts }).collect()
    }

    /// Whether a table is by places that cut those of another table. It is outside the lattice: what is
    /// published of it follows from what the lattice publishes (`release/non_nested.rs`).
    #[must_use]
    pub fn is_non_nested(&self, table: &Marginal) -> bool {
        let Some(own) = table.by.iter().find(|it| it.is_home()) else { return false };
        // Of two levels that cut each other, the earlier one stays in the lattice.
        let cuts = |it: &Dimension| it.cuts(*own) && it.level() < own.level();
        self.marginals.iter().any(|it| it.by.iter().any(cuts))
    }

    /// Whether a table counts the same people clipped whom another counts whole: it is the other side of shares, and
    /// is not written to any file.
    #[must_use]
    pub fn is_twin(&self, table: &Marginal) -> bool {
        let is_whole =
            |it: &Marginal| it.weights.is_none() && !self.is_on_rows(it) && it.by == table.by;
        table.weights.is_some() && !self.is_on_rows(table) && self.marginals.iter().any(is_whole)
    }

    /// Whether its rows are pairs of sites.
    #[doc(hidden)]
    #[must_use]
    pub fn pairs_sites(&self) -> bool {
        self.rows.iter().any(|key| key.is_second_site())
    }

    /// The service that it sums, if it is of activity: only rows of that service are in its cells.
    #[must_use]
    pub fn service(&self) -> Option<Measure> {
        let mut sums = self.marginals.iter().flat_map(|it| &it.sums).map(|it| it.measure);
        sums.find(|it| Measure::SERVICES.contains(it))
    }

    /// The bands of districts that its tables are by, each once; a kept cell is a row cell with its bands.
    #[must_use]
    pub fn bands(&self) -> Vec<Dimension> {
        let bands: BTreeSet<Dimension> = self.marginals.iter().filter_map(Marginal::band).collect();
        bands.into_iter().collect()
    }

    /// The dimensions of a kept cell, slowest first.
    #[must_use]
    pub fn finest(&self) -> Vec<Dimension> {
        [self.rows.clone(), self.bands()].concat()
    }

    /// How many classes of people are counted apart: one where nobody is clipped.
    #[must_use]
    pub fn classes(&self) -> usize {
        let clipped = self.marginals.iter().any(|it| it.weights.is_some());
        if clipped { NormClass::all(self.limit).len() } else { 1 }
    }

    /// L where people are clipped: how many full row cells fill a norm.
    #[must_use]
    pub fn limit_of_clip(&self) -> CellLimit {
        let on_rows = self.marginals.iter().filter(|it| self.is_on_rows(it));
        on_rows
            .filter_map(|it| it.weights.as_ref())
            .map(|it| it.limit)
            .max()
            .unwrap_or(CellLimit::ONE)
    }

    /// The family with L = `limit` where people are clipped.
    #[must_use]
    pub fn clipped_at(&self, limit: CellLimit) -> Self {
        let table = |it: &Marginal| {
            let own = if self.is_on_rows(it) { limit } else { CellLimit::ONE };
            let weights = it.weights.as_ref();
            Marginal {
                weights: weights.map(|it| Weights { limit: own, ..it.clone() }),
                ..it.clone()
            }
        };
        Self { marginals: self.marginals.iter().map(table).collect(), ..self.clone() }
    }

    /// The share that clipping is to take, if its bounds are the smallest that allow it.
    #[must_use]
    pub fn bias_spent(&self) -> Option<f64> {
        self.quality
            .as_ref()
            .map(|it| it.bias_at_most)
            .filter(|it| it.is_spent())
            .map(BiasAtMost::share)
    }

    /// The weights by which people's amounts are clipped in a table; `None` where all cells count alike.
    #[must_use]
    pub fn weights_of_sums<'own>(&self, table: &'own Marginal) -> Option<&'own Weights> {
        self.bias_spent()?;
        table.weights.as_ref().filter(|it| self.is_on_rows(table) && !it.cells.is_empty())
    }

    /// The family with a full weight for every cell.
    #[must_use]
    pub fn unweighed(&self) -> Self {
        let mut own = self.clone();
        own.quality.iter_mut().for_each(|it| it.weighed_by = None);
        own.marginals
            .iter_mut()
            .flat_map(|it| &mut it.weights)
            .for_each(|it| it.cells = Arc::default());
        own
    }

    /// Whether a table's cells are row cells; never where a person has one by nature.
    #[must_use]
    pub const fn is_on_rows(&self, table: &Marginal) -> bool {
        table.rows && !self.rows.is_empty()
    }

    /// Whether each cell of `whole` is the sum of other cells, those of `parts`.
    fn is_sum(&self, whole: &Marginal, parts: &Marginal) -> bool {
        whole.weights.is_some() == parts.weights.is_some()
            && self.is_on_rows(whole) == self.is_on_rows(parts)
            && whole.is_coarser(parts)
            && !parts.is_coarser(whole)
    }

    /// Whether whoever is in a cell of `parts` is in that cell of `whole` which it lies in.
    #[must_use]
    pub fn contains(&self, whole: &Marginal, parts: &Marginal) -> bool {
        self.is_sum(whole, parts)
            || whole.weights.is_some() == parts.weights.is_some()
                && self.is_on_rows(parts)
                && !self.is_on_rows(whole)
                && whole.is_coarser(parts)
    }

    /// The family as if it had only the tables that are `kept`, and the remainders between them.
    #[must_use]
    pub fn only(&self, kept: &[bool]) -> Self {
        let place = |at: usize| kept[..at].iter().filter(|it| **it).count();
        let tables = self.marginals.iter().zip(kept).filter(|it| *it.1);
        let between = |it: &&Remainder| kept[it.refinement.whole] && kept[it.refinement.parts];
        let moved = |it: &Remainder| Remainder {
            refinement: Refinement {
                whole: place(it.refinement.whole),
                parts: place(it.refinement.parts),
            },
            ..it.clone()
        };
        Self {
            rows: self.rows.clone(),
            limit: self.limit,
            quality: self.quality.clone(),
            marginals: tables.map(|it| it.0.clone()).collect(),
            remainders: self.remainders.iter().filter(between).map(moved).collect(),
        }
    }

    /// What every person pays for all tables and remainders; `None` on overflow.
    #[must_use]
    pub fn cost(&self) -> Option<Budget> {
        self.parts().try_fold(Budget::ZERO, Budget::checked_add)
    }

    /// The price of each mechanism.
    pub fn parts(&self) -> impl Iterator<Item = Budget> {
        let tables = self
            .marginals
            .iter()
            .flat_map(|it| std::iter::once(it.gate_cost()).chain(it.amounts()));
        let others = self.remainders.iter().map(Remainder::cost);
        let quality = self.quality.iter().flat_map(Quality::costs);
        tables.chain(others).chain(quality).chain(self.coarse_totals())
    }

    /// The price of the coarse totals that weigh its table on rows, if they do.
    #[must_use]
    pub fn coarse_totals(&self) -> Option<Budget> {
        self.marginals.iter().find_map(|it| it.weights.as_ref()?.coarse_totals)
    }

    /// The most cells of a remainder that one person is in: as of its whole.
    #[must_use]
    pub fn cells_of_remainder(&self, remainder: &Remainder) -> CellLimit {
        let whole = self.marginals.get(remainder.refinement.whole);
        whole.map_or(self.limit, |it| it.contribution_bound(self))
    }
}

/// One measured table.
#[derive(Clone, Debug, Serialize)]
pub struct Marginal {
    /// The name in plans and files, e.g. `site_gender`.
    pub name: String,
    /// Whether cells are row cells, or people with at least one row cell.
    pub rows: bool,
    /// The dimensions that partition the people of a cell: their attributes, or one band of a district.
    pub by: Vec<Dimension>,
    /// How people are clipped; absent when each counts whole in the cells that are kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weights: Option<Weights>,
    /// What it costs in ρ.
    #[serde(serialize_with = "as_text")]
    pub rho: Rho,
    /// What it costs in δ.
    #[serde(serialize_with = "as_text")]
    pub delta: Delta,
    /// Sums over the people of each cell, behind the same gate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub sums: Vec<Sum>,
    /// Quantiles over the people of each cell, behind the same gate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quantiles: Option<Quantiles>,
}

/// The sum of a measure over the people of each cell.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Sum {
    /// What is summed.
    pub measure: Measure,
    /// C: the most that one person adds to one cell, in units of the measure. None where people are clipped by what all
    /// their amounts come to, which is measured first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cap: Option<u64>,
    /// What nobody has more of in all, where that is measured.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub most: Option<u64>,
    /// What it costs in ρ, beside the gate.
    #[serde(serialize_with = "as_text")]
    pub rho: Rho,
    /// The days of each kind that were loaded, by the place of the kind on its list: an average day is the sum divided by them,
    /// and nobody adds more to a cell. Trips with them are printed for an average day too. None for other sums.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub days: Option<[u32; 2]>,
}

/// Quantiles of a measure over the people of each cell: each person's amount in a cell lies in one public bin.
///
/// The requested shares do not affect what is drawn: one draw of the bins serves all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Quantiles {
    /// Whose quantiles: each person's total of it, or with [`Measure::Rows`] the minutes of single rows.
    pub measure: Measure,
    /// The greatest amount of each bin, ascending, in units of the measure; the last bin has all that is more.
    pub edges: &'static [u64],
    /// What the bins cost in ρ, beside the gate.
    #[serde(serialize_with = "as_text")]
    pub rho: Rho,
}

impl Sum {
    /// The most that one person adds to a cell of a kind of day.
    #[must_use]
    pub fn cap_on(&self, kind: usize) -> u64 {
        let days = self.days.and_then(|it| it.get(kind).copied());
        days.map_or(self.cap.unwrap_or_default(), |it| u64::from(it.max(1)))
    }
}

impl Quantiles {
    /// Whether its bins count rows by their length, and not people by their total.
    #[doc(hidden)]
    #[must_use]
    pub fn are_of_rows(&self) -> bool {
        self.measure == Measure::Rows
    }

    /// The least amount of a bin: one unit more than the bin before has.
    #[must_use]
    pub fn least(&self, bin: usize) -> u64 {
        bin.checked_sub(1).and_then(|it| self.edges.get(it)).map_or(1, |it| it + 1)
    }

    /// The greatest amount of a bin.
    #[must_use]
    pub fn greatest(&self, bin: usize) -> u64 {
        self.edges.get(bin).or(self.edges.last()).copied().unwrap_or_default()
    }

    /// Whether amounts of one unit and more lie in one bin each.
    #[must_use]
    pub fn partition(&self) -> bool {
        self.edges.first().is_some_and(|it| *it >= 1) && self.edges.is_sorted_by(|a, b| a < b)
    }
}

impl Quality {
    /// 128: the web records of a person that the visibility looks at.
    pub(crate) const VISITS: u32 = 128;

    /// Divides the price of a family's quality figures: a tenth each for the gate, coverage, the frame and visibility, and the
    /// rest for how many cells people have. Without rows the gate has a sixth, and the frame the rest.
    pub(crate) fn of_price(price: Rho, delta: Delta, (has_rows, is_visible): (bool, bool)) -> Self {
        let nano = price.nano();
        let rho = |nano: u64| Rho::from_nano(nano).unwrap_or_default();
        let with_rows = |part: u64| has_rows.then(|| rho(part));
        // Most is for how many cells people have: a few who have far more are to be seen beside the noise.
        let part = nano / if has_rows { 10 } else { 6 };
        let of_visits = if is_visible { part } else { 0 };
        Self {
            cap: CellLimit::new(Self::VISITS).unwrap_or(CellLimit::ONE),
            gate_rho: rho(part),
            delta,
            cells_rho: with_rows(nano - 3 * part - of_visits),
            coverage_rho: with_rows(part),
            frame_rho: Some(rho(if has_rows { part } else { nano - part })),
            visibility_rho: (of_visits > 0).then(|| rho(of_visits)),
            weighed_by: None,
            bias_at_most: BiasAtMost::default(),
        }
    }

    /// What every person pays for all of it; `None` on overflow.
    #[must_use]
    pub fn cost(&self) -> Option<Budget> {
        self.costs().try_fold(Budget::ZERO, Budget::checked_add)
    }

    /// What every person pays in ρ for each share of people or visits.
    pub fn shares(&self) -> impl Iterator<Item = Rho> {
        [self.coverage_rho, self.frame_rho, self.visibility_rho].into_iter().flatten()
    }

    /// What every person pays for the gate and for each share.
    fn costs(&self) -> impl Iterator<Item = Budget> {
        let gate = Budget { rho: self.gate_rho, delta: self.delta };
        let beside = self.cells_rho.into_iter().chain(self.shares());
        std::iter::once(gate).chain(beside.map(|rho| Budget { rho, delta: Delta::ZERO }))
    }
}

impl Remainder {
    /// What every person pays for it.
    #[must_use]
    pub const fn cost(&self) -> Budget {
        Budget { rho: self.rho, delta: self.delta }
    }
}

impl Marginal {
    /// What every person pays for the people of this table.
    #[must_use]
    pub const fn gate_cost(&self) -> Budget {
        Budget { rho: self.rho, delta: self.delta }
    }

    /// What every person pays for the sums and quantiles of this table; `None` on overflow.
    #[must_use]
    pub fn cost_of_amounts(&self) -> Option<Budget> {
        self.amounts().try_fold(Budget::ZERO, Budget::checked_add)
    }

    /// The price of each sum, and of the quantiles.
    fn amounts(&self) -> impl Iterator<Item = Budget> {
        let beside = self.sums.iter().map(|it| it.rho);
        let beside = beside.chain(self.quantiles.iter().map(|it| it.rho));
        beside.map(|rho| Budget { rho, delta: Delta::ZERO })
    }

    /// The band of districts that it is by, if any.
    #[must_use]
    pub fn band(&self) -> Option<Dimension> {
        self.by.iter().copied().find(|it| it.divides_districts())
    }

    /// Whether anything of people's amounts is drawn beside the people.
    #[must_use]
    pub const fn has_amounts(&self) -> bool {
        !self.sums.is_empty() || self.quantiles.is_some()
    }

    /// Whether each person counts whole in both tables, and each group of this one is groups of `other`.
    #[must_use]
    pub fn covers(&self, other: &Self) -> bool {
        self.weights.is_none() && other.weights.is_none() && self.is_coarser(other)
    }

    /// Whether each group of this table is one or more groups of `other`.
    fn is_coarser(&self, other: &Self) -> bool {
        self.by.iter().all(|it| other.by.iter().any(|of| of.is_within(*it)))
    }

    /// The most cells of this table that one person changes: L of privacy model §2, K where people are clipped.
    #[must_use]
    pub const fn contribution_bound(&self, family: &Family) -> CellLimit {
        if self.rows { family.limit } else { CellLimit::ONE }
    }

    /// How many full cells share the norm of a person: what the noise of a cell is for.
    #[must_use]
    pub fn cells_of_norm(&self, family: &Family) -> CellLimit {
        self.weights.as_ref().map_or_else(|| self.contribution_bound(family), |it| it.limit)
    }
}

fn as_digest<S: Serializer>(cells: &[RelativeWeight], out: S) -> Result<S::Ok, S::Error> {
    let mut hasher = blake3::Hasher::new();
    // A table of pairs has millions of weights, and BLAKE3 is fast only on long inputs.
    for some in cells.chunks(1 << 14) {
        hasher.update(
            some.iter().map(|it| it.alpha().to_le_bytes()).collect::<Vec<_>>().as_flattened(),
        );
    }
    out.serialize_str(&hasher.finalize().to_hex())
}

fn as_text<T: ToString, S: Serializer>(value: &T, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_str(&value.to_string())
}

#[expect(clippy::ref_option, reason = "the signature is serde's")]
fn as_text_if_any<S: Serializer>(value: &Option<Rho>, out: S) -> Result<S::Ok, S::Error> {
    value.map(|it| it.to_string()).serialize(out)
}

#[expect(clippy::ref_option, reason = "the signature is serde's")]
fn as_texts_if_any<S: Serializer>(cost: &Option<Budget>, out: S) -> Result<S::Ok, S::Error> {
    cost.map(|it| [it.rho.to_string(), it.delta.to_string()]).serialize(out)
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "the signature is serde's")]
fn as_cells<S: Serializer>(limit: &CellLimit, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_u32(limit.cells())
}
