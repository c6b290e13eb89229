//! Bounds one person's cells and adds them to the counters: the loop that everything else feeds.
//!
//! For each person whom the plan does not exclude: (1) map row cells to a family's cells, (2) keep at most L of them by
//! keyed rank, (3) add one to each kept cell of every marginal of the family, within the person's class if people are
//! clipped (a table by a band of districts takes that band from the kept cell), (4) add the person's capped total in the cell to each sum, and one to its bin if quantiles are requested.
//! No set of people is built. A person who lacks an attribute that any marginal of the plan groups by is in no
//! marginal, so that parts add up to their totals.
//! Guarantee: one person changes a marginal by at most one in at most L cells, and in the same cells a sum by at most
//! its cap and one bin by one. If people are clipped, the change has a norm of at most one, whatever L is chosen later
//! (`bounded`).
//! Proof: tally.md. Source: privacy model §2 (bounding, clip family).

use error::Code;
use privacy::{AmountClass, BoundingKey, CellLimit, NormClass, PartSums, RelativeWeight, keep};
use publication::dimension::Dimension;
use publication::{Measure, View};
use serde::{Deserialize, Serialize};

use super::amounts::{Amounts, Gathered};
use super::counters::{Counters, Counts, QualityCounts};
use super::person::Person;
use super::row_map::RowMap;
use super::terms::Term;
use super::weighting::{Constants, Weighting};
use error::{Error, Result};
use planning::plan::{Family, Marginal, PrivatePlan, Sum};
use vault::visit::Records;

/// Counters for one plan: serialisable, so that the same operator runs anywhere.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TallySpec {
    /// The filters on people.
    people: Vec<Term>,
    /// How many numbers the site list has.
    sites: usize,
    /// The home region of a person, and how many regions there are.
    regions: (Vec<Term>, u64),
    families: Vec<FamilySpec>,
    weighting: Option<Weighting>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct FamilySpec {
    rows: RowMap,
    /// Cells of the rows with their bands.
    row_cells: u64,
    /// How many combinations of bands a row cell has: one where no table is by a band.
    bands: u64,
    /// How far the kept cells of two segments lie apart, and how many segments there are; passers are the last.
    segments: Option<(u64, u64)>,
    limit: u32,
    /// How many classes of people there are: one where nobody is clipped.
    classes: usize,
    /// Whether quality is measured.
    measured: bool,
    /// K_c, where it is measured how many web records have a readable host.
    visits_cap: Option<u32>,
    marginals: Vec<MarginalSpec>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct MarginalSpec {
    rows: bool,
    terms: Vec<Term>,
    /// Cells of the partitioning dimensions alone.
    width: u64,
    /// What each combination of the family's bands adds to a cell, or `None` for no cell; empty without bands.
    of_bands: Vec<Option<u64>>,
    cells: u64,
    /// α² of each cell where people are clipped by it; none where all cells are full.
    clip: Option<Vec<u32>>,
    /// Whether people are clipped by the same weights in its sums.
    weighs_sums: bool,
    /// Whether people are counted by their class.
    by_class: bool,
    /// What is summed, and one person's cap in a cell of each kind of day. There are no caps if people are clipped by
    /// amounts; the last number then limits a person's total.
    sums: Vec<(Measure, Vec<u64>, u64)>,
    /// The stride between cells of two kinds of day.
    kind_stride: u64,
    /// The measure whose quantiles are requested, and the greatest amount of each bin.
    quantiles: Option<(Measure, Vec<u64>)>,
}

impl TallySpec {
    /// The counters that `plan` asks for.
    ///
    /// # Errors
    /// [`Error`] `P03` when something is asked that the plan's view does not have; `P05` for more cells than
    /// can be numbered.
    pub fn of(plan: &PrivatePlan) -> Result<Self> {
        let people = plan.filters.iter().filter(|it| it.dimension.partitions_people());
        let people = people.map(|it| Term::confined(plan, it)).collect::<Result<_>>()?;
        let families = plan
            .families
            .iter()
            .map(|family| {
                Ok(FamilySpec {
                    rows: RowMap::of(plan, family)?,
                    row_cells: Term::by(plan, &family.finest())?.1,
                    bands: plan.cells_of(&family.bands()),
                    segments: plan.axis(&family.finest(), Dimension::Segment),
                    limit: family.limit.cells(),
                    classes: family.classes(),
                    measured: family.quality.is_some(),
                    visits_cap: family
                        .quality
                        .as_ref()
                        .and_then(|it| it.visibility_rho.map(|_| it.cap.cells())),
                    marginals: family
                        .marginals
                        .iter()
                        .map(|marginal| MarginalSpec::of(plan, family, marginal))
                        .collect::<Result<_>>()?,
                })
            })
            .collect::<Result<_>>()?;
        let sites = plan.codes.list(Dimension::Site).positions().len();
        let regions = Term::by(plan, &[Dimension::Region])?;
        let weighting = Weighting::of(plan.view, Constants::PRIOR);
        Ok(Self { people, sites, regions, families, weighting })
    }

    /// The same, with other constants for the weights of its view.
    #[must_use]
    pub fn weighted(self, view: View, constants: Constants) -> Self {
        Self { weighting: Weighting::of(view, constants), ..self }
    }

    /// Whether a person passes the filters on people.
    pub fn admits(&self, person: Person) -> bool {
        Term::cell(&self.people, |dimension| person.stored(dimension)).is_some()
    }

    /// Whether a person passes the filters, and has a row in any cell.
    pub fn has_cell(&self, person: Person, mut rows: impl Iterator<Item = u64>) -> bool {
        self.admits(person)
            && rows.any(|row| self.families.iter().any(|it| it.rows.cell(row).is_some()))
    }

    /// Allocates the counts of every marginal, in plan order, and of every family's quality.
    ///
    /// # Errors
    /// [`Error`] `P05` when a table is larger than memory can address.
    pub fn counters(&self) -> Result<Counters> {
        let marginals =
            self.families.iter().flat_map(|it| it.marginals.iter().map(|of| of.zero(it.classes)));
        let tables = marginals.collect::<Option<_>>().ok_or_else(|| {
            Error::policy(Code::P05, "a marginal has more cells than memory can address")
        })?;
        let regions = usize::try_from(self.regions.1).unwrap_or_default();
        let quality = self.families.iter().map(|it| QualityCounts {
            classes: vec![0; it.classes],
            visibility_by_region: vec![PartSums::default(); it.visits_cap.map_or(0, |_| regions)],
            ..QualityCounts::default()
        });
        Ok(Counters { tables, quality: quality.collect() })
    }
}

impl MarginalSpec {
    fn of(plan: &PrivatePlan, family: &Family, marginal: &Marginal) -> Result<Self> {
        let (mut terms, width) = Term::by(plan, &marginal.by)?;
        terms.retain(|it| it.dimension().partitions_people());
        let bands = family.bands();
        let of_bands = |it: u64| match marginal.band() {
            Some(Dimension::Segment) => plan.position(&bands, Dimension::Segment, it),
            _ if plan.is_of_passers(&bands, it) => None,
            Some(band) => plan.position(&bands, band, it),
            None => Some(0),
        };
        let combinations = if bands.is_empty() { 0 } else { plan.cells_of(&bands) };
        let of_bands = (0..combinations).map(of_bands).collect();
        let (_, cells) = Term::by(plan, &PrivatePlan::dimensions(family, marginal))?;
        let square = |it: &RelativeWeight| u32::try_from(it.square()).unwrap_or(u32::MAX);
        // A person in any row cell is in exactly one cell of people, which takes no more of the norm.
        let on_rows = marginal.weights.as_ref().filter(|_| family.is_on_rows(marginal));
        let clip = on_rows.map(|it| it.cells.iter().map(square).collect());
        let by_class = marginal.weights.is_some();
        let (kind_stride, kinds) = plan.kinds_of_day(family, marginal);
        let kinds = usize::try_from(kinds).unwrap_or(1);
        let caps = |it: &Sum| match it.cap {
            Some(_) => (0..kinds).map(|kind| it.cap_on(kind)).collect(),
            None => Vec::new(),
        };
        let sums = marginal.sums.iter();
        let sums = sums.map(|it| (it.measure, caps(it), it.most.unwrap_or(u64::MAX))).collect();
        let quantiles = marginal.quantiles.as_ref().map(|it| (it.measure, it.edges.to_vec()));
        Ok(Self {
            rows: marginal.rows,
            terms,
            width,
            of_bands,
            cells,
            clip,
            weighs_sums: family.weights_of_sums(marginal).is_some(),
            by_class,
            sums,
            kind_stride,
            quantiles,
        })
    }

    /// The person's cell among the partitioning dimensions; `None` when an attribute is unknown
    /// or outside the code list.
    fn person_cell(&self, person: Person) -> Option<u64> {
        Term::cell(&self.terms, |dimension| person.stored(dimension))
    }
}

/// The counters themselves, with scratch space for one person at a time.
pub struct Tally {
    spec: TallySpec,
    limits: Vec<CellLimit>,
    key: BoundingKey,
    counters: Counters,
    /// Whether any family's quality is measured.
    measures_quality: bool,
    kept: Vec<u64>,
    /// The person's totals in each cell before bounding.
    gathered: Gathered,
    /// The person's totals in each kept cell.
    amounts: Vec<Amounts>,
    /// The person's cell among the partitioning dimensions of each marginal.
    places: Vec<u64>,
    /// The kept cells as one marginal of a family with bands has them, and their totals.
    projected: (Vec<u64>, Vec<Amounts>),
}

impl Tally {
    /// Counters at zero.
    ///
    /// # Errors
    /// [`Error`] `P05` when a limit or a table is out of range.
    pub fn new(spec: TallySpec, key: BoundingKey) -> Result<Self> {
        let limit = |cells: u32| {
            CellLimit::new(cells).map_err(|cause| Error::policy(Code::P05, cause.to_string()))
        };
        let limits = spec.families.iter().map(|it| limit(it.limit)).collect::<Result<_>>()?;
        let counters = spec.counters()?;
        let measures_quality = spec.families.iter().any(|it| it.measured);
        Ok(Self {
            spec,
            limits,
            key,
            counters,
            measures_quality,
            kept: Vec::new(),
            gathered: Gathered::default(),
            amounts: Vec::new(),
            places: Vec::new(),
            projected: Default::default(),
        })
    }

    /// Counts one person whose row cells are `rows` (any order, one per row of the view).
    pub fn add(&mut self, person: Person, rows: &(impl ExactSizeIterator<Item = u64> + Clone)) {
        if Term::cell(&self.spec.people, |dimension| person.stored(dimension)).is_none() {
            return;
        }
        let marginals = self.spec.families.iter().flat_map(|it| &it.marginals);
        self.places.clear();
        self.places.extend(marginals.map_while(|it| it.person_cell(person)));
        let in_frame = self.places.len() == self.counters.tables.len();
        if self.measures_quality {
            self.counters.quality.iter_mut().for_each(|it| it.frame.count(in_frame));
        }
        if !in_frame {
            return;
        }
        let mut tables = &mut self.counters.tables[..];
        let mut places = &self.places[..];
        let families = self.spec.families.iter().zip(&self.limits);
        for ((family, &limit), quality) in families.zip(&mut self.counters.quality) {
            let own = family.marginals.len();
            let (counts, more) = std::mem::take(&mut tables).split_at_mut(own);
            let (at, further) = places.split_at(own);
            (tables, places) = (more, further);
            let measured = family.marginals.iter().any(MarginalSpec::has_amounts);
            let (map, weighting) = (&family.rows, self.spec.weighting.as_ref());
            self.kept.clear();
            if measured {
                self.gathered.gather((map, rows.clone()), &mut self.kept, |own, row| {
                    own.add(map, row);
                    weighting.inspect(|it| it.add(person, row, &mut own.unseen));
                });
            } else {
                family.cells(rows.clone(), &mut self.gathered, &mut self.kept);
            }
            keep(&mut self.kept, limit, &self.key, person.token);
            if family.bands > 1 {
                // A person has one band of each kind in a district; the guarantee does not rely on that.
                self.kept.dedup_by_key(|it| *it / family.bands);
            }
            let class = family.class(at, &self.kept);
            self.amounts.clear();
            self.amounts.extend(self.kept.iter().take_while(|_| measured).map(|&cell| {
                let mut own = self.gathered.of(cell);
                weighting.inspect(|_| Weighting::round(person, cell, &mut own.unseen));
                own
            }));
            for ((marginal, counts), place) in family.marginals.iter().zip(counts).zip(at) {
                let first = if marginal.by_class { class.1 * marginal.cells } else { 0 };
                let (kept, amounts, width) = if family.bands > 1 {
                    marginal.project(&self.kept, &self.amounts, &mut self.projected);
                    (&self.projected.0, &self.projected.1, 1)
                } else {
                    (&self.kept, &self.amounts, marginal.width)
                };
                let cells = marginal.row_cells(kept).iter().map(|it| it * width + place);
                marginal.add(counts, first, &cells, amounts);
            }
            if !family.measured {
                continue;
            }
            quality.coverage.count(self.kept.iter().any(|it| !family.is_of_passers(*it)));
            if let Some(cap) = family.visits_cap {
                let cap = CellLimit::new(cap).unwrap_or(limit);
                let records =
                    Records::of_rows(rows.clone().map(|it| family.rows.site(it)), self.spec.sites);
                let region = Term::cell(&self.spec.regions.0, |it| person.stored(it));
                quality.add_records(cap, records, region);
            }
            if !self.kept.is_empty() {
                quality.people += 1;
                quality.classes.get_mut(class.0).into_iter().for_each(|it| *it += 1);
            }
        }
    }

    /// The memory that its counters hold.
    pub(super) fn bytes(&self) -> usize {
        self.counters.bytes()
    }

    /// The exact counts.
    #[must_use]
    pub(crate) fn into_counters(mut self) -> Counters {
        self.counters.tables.iter_mut().for_each(Counts::settle);
        self.counters
    }
}

/// 20 rows are sorted as fast as they are hashed.
const SORTED_MAX: usize = 20;

impl FamilySpec {
    /// Appends the cells of some rows to `kept`, in the quickest way that leaves few to be sorted.
    #[inline]
    fn cells(
        &self,
        rows: impl ExactSizeIterator<Item = u64>,
        room: &mut Gathered,
        kept: &mut Vec<u64>,
    ) {
        if self.row_cells <= u64::BITS.into() {
            let cells =
                rows.filter_map(|it| self.rows.cell(it)).filter(|it| *it < u64::BITS.into());
            let mut set = cells.fold(0_u64, |set, it| set | 1 << it);
            while set != 0 {
                kept.push(set.trailing_zeros().into());
                set &= set - 1;
            }
        } else if rows.len() <= SORTED_MAX {
            kept.extend(rows.filter_map(|it| self.rows.cell(it)));
        } else {
            room.gather((&self.rows, rows), kept, |_, _| ());
        }
    }

    /// Whether a kept cell is a passer's; coverage leaves it out, since two families would otherwise differ by hidden passers.
    fn is_of_passers(&self, kept: u64) -> bool {
        self.segments.is_some_and(|(stride, values)| kept / stride % values + 1 == values)
    }

    /// The class of a person, by place and number: the heaviest that any clipped marginal asks for.
    fn class(&self, places: &[u64], kept: &[u64]) -> (usize, u64) {
        if self.classes == 1 {
            return (0, 0);
        }
        let mut norm = 0;
        for (marginal, place) in self.marginals.iter().zip(places) {
            let own = match &marginal.clip {
                None => 0,
                Some(squares) if squares.is_empty() => u64::try_from(kept.len())
                    .unwrap_or(u64::MAX)
                    .saturating_mul(RelativeWeight::FULL.square()),
                Some(squares) => {
                    let cells =
                        kept.iter().filter_map(|it| Some(marginal.first_cell(*it)? + place));
                    let own = cells.filter_map(|it| squares.get(usize::try_from(it).ok()?));
                    own.map(|it| u64::from(*it)).sum()
                }
            };
            norm = norm.max(own);
        }
        let class = NormClass::of(norm).index().min(self.classes - 1);
        (class, u64::try_from(class).unwrap_or_default())
    }
}

impl MarginalSpec {
    /// Its counters at zero; `None` for more cells than memory can address.
    fn zero(&self, classes: usize) -> Option<Counts> {
        let classes = if self.by_class { classes } else { 1 };
        let cells = usize::try_from(self.cells).ok()?.checked_mul(classes)?;
        let bins = self.quantiles.as_ref().map_or(0, |it| it.1.len());
        let by_amount = usize::try_from(self.cells).ok()?.checked_add(1)?;
        let by_amount = by_amount.checked_mul(AmountClass::COUNT)?;
        let sums = self.sums.iter().map(|it| if it.1.is_empty() { by_amount } else { cells });
        Some(Counts::zero(cells, &sums.collect::<Vec<_>>(), bins))
    }

    /// The cell of the first group of people in a kept cell; `None` if the marginal does not count it.
    fn first_cell(&self, kept: u64) -> Option<u64> {
        let Some(bands) = u64::try_from(self.of_bands.len()).ok().filter(|it| *it > 0) else {
            return Some(kept * self.width);
        };
        let own = (*self.of_bands.get(usize::try_from(kept % bands).ok()?)?)?;
        Some(kept / bands * self.width + own)
    }

    /// Replaces `out` by the first cells of the kept cells that the marginal counts, and by their totals.
    fn project(&self, kept: &[u64], amounts: &[Amounts], out: &mut (Vec<u64>, Vec<Amounts>)) {
        out.0.clear();
        out.1.clear();
        for (at, cell) in kept.iter().enumerate() {
            let Some(cell) = self.first_cell(*cell) else { continue };
            out.0.push(cell);
            out.1.extend(amounts.get(at).filter(|_| self.has_amounts()));
        }
    }

    /// Counts a person in each of their cells, with their sums and bins; the cells of their class begin at `first`.
    #[inline]
    fn add(
        &self,
        counts: &mut Counts,
        first: u64,
        own_cells: &(impl Iterator<Item = u64> + Clone),
        amounts: &[Amounts],
    ) {
        let cells = || own_cells.clone().map(|it| first + it);
        counts.count(cells());
        for (which, (measure, caps, most)) in self.sums.iter().enumerate() {
            let own = self.row_amounts(amounts, *measure);
            if caps.is_empty() {
                self.add_clipped(counts, (which, *most), own_cells.clone().zip(own));
                continue;
            }
            for (cell, amount) in cells().zip(own) {
                let kind = usize::try_from(cell / self.kind_stride).unwrap_or_default();
                let cap = caps.get(kind % caps.len().max(1)).copied().unwrap_or_default();
                counts.add_amount(which, cell, amount.min(cap));
            }
        }
        if let Some((measure, edges)) = &self.quantiles {
            let own = self.row_amounts(amounts, *measure);
            cells().zip(own).for_each(|it| counts.add_bin(bin(edges, it.1), it.0));
        }
    }

    /// The person's kept row cells as the marginal has them: themselves, or a single cell for all rows.
    const fn row_cells<'kept>(&self, kept: &'kept [u64]) -> &'kept [u64] {
        match kept {
            _ if self.rows => kept,
            [] => &[],
            _ => &[0],
        }
    }

    /// Adds a person's amounts to the sums of the class that their total puts them in, and counts the person in that
    /// class.
    fn add_clipped(
        &self,
        counts: &mut Counts,
        (which, most): (usize, u64),
        amounts: impl Iterator<Item = (u64, u64)> + Clone,
    ) {
        let squares = self.clip.as_ref().filter(|_| self.weighs_sums);
        let weighed = amounts.clone().map(|(cell, amount)| {
            let square = squares.and_then(|it| it.get(usize::try_from(cell).ok()?));
            (amount, square.map_or(RelativeWeight::FULL.square(), |it| u64::from(*it)))
        });
        let (class, most) = AmountClass::weighted(weighed, AmountClass::holding(most));
        let first = u64::try_from(class.index()).unwrap_or_default() * (self.cells + 1);
        let mut is_anywhere = false;
        for (cell, amount) in amounts {
            counts.add_amount(which, first + cell, amount.min(most));
            is_anywhere = true;
        }
        if is_anywhere {
            counts.add_amount(which, first + self.cells, 1);
        }
    }

    /// Whether any sums or bins of people's amounts are counted.
    const fn has_amounts(&self) -> bool {
        !self.sums.is_empty() || self.quantiles.is_some()
    }

    /// What the person adds in each of these cells before the cap: over all rows, if the marginal has a single cell for
    /// them.
    fn row_amounts(
        &self,
        amounts: &[Amounts],
        measure: Measure,
    ) -> impl Iterator<Item = u64> + Clone {
        let each = amounts.iter().map(move |it| it.of_measure(measure));
        let all = (!self.rows).then(|| each.clone().fold(0, u64::saturating_add));
        all.into_iter().chain(each.take(if self.rows { amounts.len() } else { 0 }))
    }
}

/// The bin of an amount: the first that has it, or the last.
fn bin(edges: &[u64], amount: u64) -> usize {
    edges.partition_point(|it| *it < amount).min(edges.len().saturating_sub(1))
}
