//! Bounds each person's cells and adds them to the counters: the loop that everything else feeds.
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

use std::collections::BTreeSet;

use error::{Code, Error, Result};
use planning::plan::{Family, PrivatePlan};
use privacy::{BoundingKey, CellLimit, NormClass, PartSums, keep};
use publication::amounts::PersonTotal;
use publication::customers::CustomerKind;
use publication::dimension::Dimension;
use publication::{Measure, View};
use serde::{Deserialize, Serialize};
use stays::{Learned, UnseenScale};
use vault::visit::Records;

use super::counters::{Counters, Counts, QualityCounts};
use super::distinct_cells::{DistinctCells, Gatherer, Waiting};
use super::headcount::Headcount;
use super::marginal::{MarginalSpec, Owners};
use crate::count::deriving::pooled_cells::PooledCells;
use crate::count::rows::person::Person;
use crate::count::rows::row_map::{RowMap, minutes};
use crate::count::rows::terms::Term;
use crate::count::weighting::Weighting;

/// Counters for one plan: serialisable, so that the same operator runs anywhere.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TallySpec {
    /// The filters on people.
    people: Vec<Term>,
    /// The dimensions of people that any table is by.
    attributes: Vec<Term>,
    /// How many numbers the site list has.
    sites: usize,
    /// The home region of a person, and how many regions there are.
    regions: (Vec<Term>, u64),
    /// The same of districts, if their customers are counted by kind.
    districts: Option<(Vec<Term>, u64)>,
    families: Vec<FamilySpec>,
    weighting: Option<Weighting>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct FamilySpec {
    rows: RowMap,
    pooled: Option<PooledCells>,
    /// What its tables sum or rank.
    measures: Vec<Measure>,
    headcount: Option<Headcount>,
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

impl TallySpec {
    /// The counters that `plan` asks for.
    ///
    /// # Errors
    /// [`Error`] `P03` when something is asked that the plan's view does not have; `P05` for more cells than
    /// can be numbered.
    pub fn of(plan: &PrivatePlan) -> Result<Self> {
        let people = plan.filters.iter().filter(|it| it.dimension.partitions_people());
        let people = people.map(|it| Term::confined(plan, it)).collect::<Result<_>>()?;
        let mut attributes = Vec::new();
        let families = plan.families.iter().map(|it| FamilySpec::of(plan, it, &mut attributes));
        let families = families.collect::<Result<_>>()?;
        let attributes = attributes.into_iter().map(|it| Term::listed(plan, it)).collect();
        let sites = plan.codes.list(Dimension::Site).positions().len();
        let regions = Term::by(plan, &[Dimension::Region])?;
        let weighting = Weighting::of(plan.view, Learned::default().unseen_scale);
        let districts = plan
            .properties()
            .is_base_of_weights
            .then(|| Term::by(plan, &[Dimension::District]))
            .transpose()?;
        Ok(Self { people, attributes, sites, regions, districts, families, weighting })
    }

    /// The same, with the scales that were measured for the weights of its view.
    #[must_use]
    pub fn weighted(self, view: View, scale: UnseenScale) -> Self {
        Self { weighting: Weighting::of(view, scale), ..self }
    }

    /// The same where so many days are loaded.
    #[must_use]
    pub fn with_days(mut self, loaded: usize) -> Self {
        for headcount in self.families.iter_mut().filter_map(|family| family.headcount.as_mut()) {
            // The different visitors of a single date are its footfall.
            if *headcount == Headcount::OfMonth && loaded == 1 {
                *headcount = Headcount::OfDate;
            }
        }
        self
    }

    /// How many numbers the site list has.
    pub const fn sites(&self) -> usize {
        self.sites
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

    /// A total over those rows of one person that are in a cell. Distinct values and days are cells of the cohort's only family.
    pub fn total(&self, total: PersonTotal, rows: &[u64]) -> u32 {
        let seen = rows.iter().filter(|row| self.weighting.is_none_or(|it| it.is_seen(**row)));
        let passed = seen.filter_map(|row| Some((*row, self.families.first()?.rows.cell(*row)?)));
        let found = match total {
            PersonTotal::Rows => passed.count().try_into(),
            PersonTotal::Minutes => {
                let total = passed.map(|(row, _)| minutes(row)).reduce(|sum, more| sum + more);
                total.map_or(0, |total| total.max(1)).try_into()
            }
            PersonTotal::Distinct(_) => {
                passed.map(|(_, cell)| cell).collect::<BTreeSet<_>>().len().try_into()
            }
            PersonTotal::FirstDay => passed.map(|(_, day)| day + 1).min().unwrap_or(0).try_into(),
            PersonTotal::LastDay => passed.map(|(_, day)| day + 1).max().unwrap_or(0).try_into(),
        };
        found.unwrap_or(u32::MAX)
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
        let mut quality: Vec<QualityCounts> = quality.collect();
        if let Some((first, (_, districts))) = quality.first_mut().zip(self.districts.as_ref()) {
            let districts = usize::try_from(*districts).unwrap_or_default();
            first.kinds_by_district = vec![0; districts * CustomerKind::ALL.len()];
        }
        Ok(Counters { tables, quality })
    }

    /// The position of a person among the customers by district and kind, if these are counted.
    fn district_and_kind(&self, person: Person, in_frame: bool) -> Option<usize> {
        let (terms, _) = self.districts.as_ref()?;
        let district =
            usize::try_from(Term::cell(terms, |dimension| person.stored(dimension))?).ok()?;
        let kind = CustomerKind::new(person.standing, in_frame);
        Some(
            district * CustomerKind::ALL.len()
                + CustomerKind::ALL.iter().position(|other| *other == kind)?,
        )
    }
}

/// The counters themselves, with the people who wait to be counted.
pub struct Tally {
    spec: TallySpec,
    limits: Vec<CellLimit>,
    key: BoundingKey,
    counters: Counters,
    /// People who have every attribute, and the others.
    frame: PartSums,
    waiting: Waiting,
    /// For each attribute, the position of each waiting person in its list.
    positions: Vec<Vec<u64>>,
    room: Room,
}

/// Room for one family after another.
#[derive(Default)]
struct Room {
    gatherer: Gatherer,
    kept: DistinctCells,
    /// The kept cells as one table of a family with bands has them.
    projected: DistinctCells,
    /// One cell for all kept ones of a person.
    merged: DistinctCells,
    /// The cells of one person.
    cells: Vec<u64>,
    /// For each table, each person's cell among its dimensions of people.
    places: Vec<Vec<u64>>,
    norms: Vec<u64>,
    classes: Vec<u64>,
    /// The positions of the counters that are added to.
    counters: Vec<usize>,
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
        Ok(Self {
            limits: spec.families.iter().map(|it| limit(it.limit)).collect::<Result<_>>()?,
            key,
            counters: spec.counters()?,
            frame: PartSums::default(),
            waiting: Waiting::default(),
            positions: vec![Vec::new(); spec.attributes.len()],
            room: Room::default(),
            spec,
        })
    }

    /// Counts one person whose row cells are `rows` (any order, one per row of the view).
    #[inline]
    pub fn add(&mut self, person: Person, rows: &(impl ExactSizeIterator<Item = u64> + Clone)) {
        if !self.spec.admits(person) {
            return;
        }
        let mut in_frame = true;
        for (term, positions) in self.spec.attributes.iter().zip(&mut self.positions) {
            let position = term.position(person.stored(term.dimension()));
            in_frame &= position.is_some();
            positions.push(position.unwrap_or_default());
        }
        self.frame.count(in_frame);
        if let Some(group) = self.spec.district_and_kind(person, in_frame) {
            self.counters.quality[0].kinds_by_district[group] += 1;
        }
        if !in_frame {
            return self.positions.iter_mut().for_each(|it| it.truncate(self.waiting.people.len()));
        }
        self.waiting.push(person, rows.clone());
        if self.waiting.is_full() {
            self.settle();
        }
    }

    /// Counts those who wait.
    fn settle(&mut self) {
        let Self { spec, waiting, room, .. } = self;
        let weighting = spec.weighting.as_ref();
        let mut tables = &mut self.counters.tables[..];
        let families = spec.families.iter().zip(&self.limits);
        for ((family, &limit), quality) in families.zip(&mut self.counters.quality) {
            let counts;
            (counts, tables) = std::mem::take(&mut tables).split_at_mut(family.marginals.len());
            let how = (&family.rows, &family.measures[..], weighting);
            room.gatherer.find(waiting, &family.rows);
            if let Some(pooled) = &family.pooled {
                room.gatherer.move_found(waiting, pooled.mover(&self.positions));
            }
            room.gatherer.gather(waiting, how, family.headcount, &mut room.kept);
            if let Some(edges) = family.marginals.iter().find_map(MarginalSpec::edges_of_lengths) {
                room.gatherer.add_rows_by_length(waiting, edges, weighting, &mut room.kept);
            }
            family.bound(room, (limit, &self.key), &waiting.people);
            room.places.resize(room.places.len().max(counts.len()), Vec::new());
            for (marginal, places) in family.marginals.iter().zip(&mut room.places) {
                marginal.place((&self.positions, waiting.people.len()), places);
            }
            family.classify(room, waiting.people.len());
            family.add(counts, room);
            if family.measured {
                family.add_quality(quality, (spec, waiting), room);
            }
        }
        waiting.clear();
        self.positions.iter_mut().for_each(Vec::clear);
    }

    /// The memory that its counters hold.
    pub(in crate::count) fn bytes(&self) -> usize {
        self.counters.bytes()
    }

    /// The exact counts.
    #[must_use]
    pub(crate) fn into_counters(mut self) -> Counters {
        self.settle();
        if self.spec.families.iter().any(|it| it.measured) {
            self.counters.quality.iter_mut().for_each(|it| it.frame = self.frame);
        }
        self.counters
    }
}

impl FamilySpec {
    fn of(plan: &PrivatePlan, family: &Family, attributes: &mut Vec<Dimension>) -> Result<Self> {
        let (rows, mut measures) = (RowMap::of(plan, family)?, Vec::new());
        let marginal = |it| MarginalSpec::of((plan, family, it), attributes, &mut measures);
        let marginals = family.marginals.iter().map(marginal).collect::<Result<_>>()?;
        if plan.view == View::Present || family.rows == [Dimension::List] {
            // These rows carry their number of days or visits where others carry minutes.
            measures.fill(Measure::Minutes);
        }
        let quality = family.quality.as_ref();
        Ok(Self {
            rows,
            measures,
            pooled: PooledCells::of(plan, family, attributes),
            headcount: Headcount::of(plan, family),
            bands: plan.cells_of(&family.bands()),
            segments: plan.axis(&family.finest(), Dimension::Segment),
            limit: family.limit.cells(),
            classes: family.classes(),
            measured: quality.is_some(),
            visits_cap: quality.and_then(|it| it.visibility_rho.map(|_| it.cap.cells())),
            marginals,
        })
    }

    /// Leaves each person at most `limit` cells, and one in each district of a family with bands.
    fn bound(&self, room: &mut Room, (limit, key): (CellLimit, &BoundingKey), people: &[Person]) {
        let Room { kept, projected, cells, .. } = room;
        let most = if self.bands > 1 { 1 } else { usize::try_from(limit.cells()).unwrap_or(1) };
        let mut dropped = Vec::new();
        for (own, person) in kept.spans().zip(people).filter(|it| it.0.len() > most) {
            cells.clear();
            cells.extend(kept.entries[own.clone()].iter().map(|it| it.cell()));
            keep(cells, limit, key, person.token);
            if self.bands > 1 {
                // A person has one band of each kind in a district; the guarantee does not rely on that.
                cells.dedup_by_key(|it| *it / self.bands);
            }
            if cells.len() < own.len() {
                dropped.resize(kept.entries.len(), false);
                for at in own {
                    dropped[at] = cells.binary_search(&kept.entries[at].cell()).is_err();
                }
            }
        }
        if !dropped.is_empty() {
            let mut dropped = dropped.into_iter();
            projected.select(kept, |it| (dropped.next() == Some(false)).then_some(it.cell()));
            std::mem::swap(kept, projected);
        }
    }

    /// Gives each of so many people a class: the heaviest that any clipped marginal asks for.
    fn classify(&self, Room { kept, places, norms, classes, .. }: &mut Room, people: usize) {
        classes.clear();
        classes.resize(people, 0);
        if self.classes == 1 {
            return;
        }
        for (marginal, places) in self.marginals.iter().zip(&*places) {
            marginal.norms(kept, places, norms);
            classes.iter_mut().zip(&*norms).for_each(|(norm, own)| *norm = (*norm).max(*own));
        }
        for own in classes {
            let class = NormClass::of(*own).index().min(self.classes - 1);
            *own = u64::try_from(class).unwrap_or_default();
        }
    }

    /// Adds the kept cells to the counts of each marginal.
    fn add(&self, counts: &mut [Counts], room: &mut Room) {
        let Room { kept, projected, merged, places, classes, counters, .. } = room;
        let mut is_merged = false;
        for ((marginal, counts), places) in self.marginals.iter().zip(counts).zip(&*places) {
            let (mut own, mut width) = (&*kept, marginal.width);
            if self.bands > 1 {
                projected.select(kept, |it| marginal.first_cell(it.cell()));
                (own, width, is_merged) = (&*projected, 1, false);
            }
            if !marginal.rows {
                if !std::mem::replace(&mut is_merged, true) {
                    merged.merge(own);
                }
                own = merged;
            }
            marginal.add(counts, (own, width), Owners { places, classes }, counters);
        }
    }

    fn add_quality(
        &self,
        quality: &mut QualityCounts,
        (spec, waiting): (&TallySpec, &Waiting),
        Room { kept, classes, .. }: &Room,
    ) {
        for (own, class) in kept.spans().zip(classes) {
            let has_cell = !own.is_empty();
            let stays = || kept.entries[own].iter().any(|it| !self.is_of_passers(it.cell()));
            quality.coverage.count(if self.segments.is_some() { stays() } else { has_cell });
            quality.people += u32::from(has_cell);
            if let Some(own) = quality.classes.get_mut(usize::try_from(*class).unwrap_or_default())
            {
                *own += u32::from(has_cell);
            }
        }
        let Some(cap) = self.visits_cap else { return };
        let cap = CellLimit::new(cap).unwrap_or(CellLimit::ONE);
        for (at, person) in waiting.people.iter().enumerate() {
            let sites = waiting.rows_of(at).iter().map(|it| self.rows.site(*it));
            let region = Term::cell(&spec.regions.0, |it| person.stored(it));
            quality.add_records(cap, Records::of_rows(sites, spec.sites), region);
        }
    }

    /// Whether a kept cell is a passer's; coverage leaves it out, since two families would otherwise differ by hidden passers.
    fn is_of_passers(&self, kept: u64) -> bool {
        self.segments.is_some_and(|(stride, values)| kept / stride % values + 1 == values)
    }
}
