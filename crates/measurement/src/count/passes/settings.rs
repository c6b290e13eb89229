//! What one pass over the vault counts, and how: plain data that says nothing of anybody.

use std::sync::Arc;

use publication::View;
use publication::amounts::{self, PersonTotal, Ranges};
use serde::{Deserialize, Serialize};
use stays::learning::Round;

use crate::count::bounding::counters::Counters;
use crate::count::bounding::tally::TallySpec;
use crate::count::deriving::crossing::Crossing;
use crate::count::deriving::crowd_cells::CrowdCells;
use crate::count::deriving::list_cells::ListCells;
use crate::count::deriving::month::{Derivation, Ground};
use crate::count::reading::blocks::{Rows, Sources, shared};
use crate::count::reading::inputs;
use crate::count::reading::sorted_rows::RowKind;
use crate::count::reading::withheld;
use crate::count::rows::joint::Joint;
use crate::count::rows::night_home_row;
use crate::count::rows::person::Person;
use crate::count::rows::row_map::in_detail;
use crate::count::rows::stage::Stage;
use error::Result;
use planning::plan::PrivatePlan;
use vault::Snapshot;

/// The counts of a pass, and the rows that they share.
#[derive(Default, Serialize, Deserialize)]
pub struct Settings {
    pub sources: Sources,
    /// What stays are read with, if any are.
    pub ground: Option<Arc<Ground>>,
    /// Each list of rows that is derived from stays, and the list of the sources with the earlier homes that it needs.
    pub derived: Vec<(Derivation, Option<usize>)>,
    /// The lists of the sources whose visits are added up by site.
    pub by_site: Vec<usize>,
    pub counts: Vec<Count>,
    is_recalled: bool,
}

/// The count of one plan.
#[derive(Serialize, Deserialize)]
pub struct Count {
    /// The rows of each cohort, and whether the cohort is negated.
    pub cohorts: Vec<(Feed, bool)>,
    /// The rows that are counted.
    pub own: Feed,
    pub stage: Stage,
}

/// The rows of a view, as one plan sees them.
#[derive(Serialize, Deserialize)]
pub struct Feed {
    /// What to count.
    pub spec: TallySpec,
    /// The view: people themselves, or rows of people.
    pub view: View,
    /// The position of its stored rows among the lists of the sources.
    pub stored: usize,
    /// The position of its rows among the derived lists, if it is a view of stays.
    pub derived: Option<usize>,
    /// The position of its visits among those that are added up by site, if it reads no single visits.
    pub by_site: Option<usize>,
    /// What turns a person's visits into cells, if the plan is by named lists.
    pub lists: Option<ListCells>,
    /// What turns a person's presence into cells, if the plan is of an event.
    pub crowd: Option<CrowdCells>,
    /// Whether only some strata pay, so that whoever has changed stratum must be left out.
    pub has_strata: bool,
    /// What pairs stays with visits, if the view is crossed.
    pub crossing: Option<Crossing>,
    /// The joint filter, unless the crossing applies it.
    pub joint: Option<Joint>,
    /// The position of the night homes among the derived lists, if they take the place of missing addresses.
    pub night_homes: Option<usize>,
    /// The total that a person must have, if it is of a cohort for which one row is not enough.
    pub total: Option<(PersonTotal, Ranges)>,
}

impl Feed {
    /// A person with the home that it reads; `at` is their position in a block with these `derived` lists.
    #[inline]
    pub fn housed(&self, person: Person, derived: &[Rows], at: usize) -> Person {
        self.night_homes.map_or(person, |list| night_home_row::housed(person, derived[list].of(at)))
    }

    /// Whether the charge of its plan is sure to reach a person whom the filters admit (privacy strata.md).
    pub const fn is_paid_by(&self, person: Person) -> bool {
        !(self.has_strata && person.has_moved)
    }
}

impl Settings {
    /// The settings of some plans of one snapshot.
    ///
    /// # Errors
    /// `P03` when a plan asks for what its view does not have; `F10` when the masts cannot be read.
    pub fn of<'plan>(
        plans: impl IntoIterator<Item = (&'plan PrivatePlan, Stage)>,
        snapshot: &Snapshot,
    ) -> Result<Self> {
        Self::default().with(plans, snapshot)
    }

    /// The same of plans whose derived rows are recalled, so that they read no stays.
    ///
    /// # Errors
    /// As [`Self::of`].
    pub fn recalling<'plan>(
        plans: impl IntoIterator<Item = (&'plan PrivatePlan, Stage)>,
        snapshot: &Snapshot,
    ) -> Result<Self> {
        Self { is_recalled: true, ..Self::default() }.with(plans, snapshot)
    }

    /// Those of a pass that derives what most questions read at a stage, and counts nothing.
    ///
    /// # Errors
    /// `F10` when the masts cannot be read.
    pub fn deriving(snapshot: &Snapshot, stage: &Stage) -> Result<Self> {
        let mut sources = Sources::default();
        sources.add(&inputs::of_stays(snapshot, false), &withheld::WithheldTables::new());
        let mut settings =
            Self { sources, ground: Some(Arc::new(Ground::of(snapshot)?)), ..Self::default() };
        settings.derive_for_questions(snapshot, stage);
        Ok(settings)
    }

    /// Lets a pass over stays also derive what most questions read at a stage: stays, trips, routines, and the night homes
    /// of a month without addresses.
    pub fn derive_for_questions(&mut self, snapshot: &Snapshot, stage: &Stage) {
        let night_homes = snapshot.has_night_homes().then(Derivation::of_night_homes);
        for derivation in Derivation::for_questions(stage).into_iter().chain(night_homes) {
            shared(&mut self.derived, (derivation, None));
        }
    }

    /// Whether it reads the sightings although each customer's placement is kept.
    pub fn needs_sightings(&self) -> bool {
        let learns_from_them =
            |count: &Count| count.stage.round.is_some_and(|round| round != Round::Runs);
        self.counts.iter().any(learns_from_them)
            || self.derived.iter().any(|(derivation, _)| derivation.needs_sightings())
    }

    fn with<'plan>(
        mut self,
        plans: impl IntoIterator<Item = (&'plan PrivatePlan, Stage)>,
        snapshot: &Snapshot,
    ) -> Result<Self> {
        for (plan, stage) in plans {
            let mut cohorts = Vec::new();
            // A calibration is of all rows of the people who pay.
            if !stage.is_of_learning() {
                for (own, it) in plan.passes().iter().zip(&plan.selection().cohorts) {
                    let feed = self.feed(own, snapshot, &stage)?;
                    cohorts.push((Feed { total: amounts::total_of(it), ..feed }, it.negated));
                }
            }
            let own = self.feed(plan, snapshot, &stage)?;
            self.counts.push(Count { cohorts, own, stage });
        }
        Ok(self)
    }

    /// Whether it counts cells alone, and derives some rows and only such as are worth keeping.
    pub fn is_kept(&self) -> bool {
        let is_of_cells = self.counts.iter().all(|count| !count.stage.is_of_learning());
        is_of_cells
            && !self.derived.is_empty()
            && self.derived.iter().all(|(derivation, _)| derivation.is_kept())
    }

    /// The counters of each count, at zero.
    ///
    /// # Errors
    /// As [`TallySpec::counters`].
    pub fn counters(&self) -> Result<Vec<Counters>> {
        let zero = |count: &Count| match count.stage.round {
            None => count.own.spec.counters(),
            Some(round) => Ok(crate::count::learning::counters(round, self.masts())),
        };
        self.counts.iter().map(zero).collect()
    }

    /// The masts of the month, if it reads stays.
    pub fn masts(&self) -> usize {
        self.ground.as_ref().map_or(0, |ground| ground.masts())
    }

    fn feed(&mut self, plan: &PrivatePlan, snapshot: &Snapshot, stage: &Stage) -> Result<Feed> {
        let (view, days) = (plan.view, snapshot.days(plan.view));
        let (mut spec, mut derived) = (TallySpec::of(plan)?, None);
        let mut inputs = inputs::of(plan, snapshot)?;
        inputs.retain(|it| !self.is_recalled || it.kind != RowKind::Stay);
        let stored = self.sources.add(&inputs, &withheld::of_plan(plan, snapshot)?);
        let night_homes = inputs::reads_night_homes(plan, snapshot)
            .then(|| shared(&mut self.derived, (Derivation::of_night_homes(), None)));
        if (view.is_of_stays() || night_homes.is_some()) && self.ground.is_none() {
            self.ground = Some(Arc::new(Ground::of(snapshot)?));
        }
        if !stage.is_of_learning() {
            spec = spec.weighted(view, stage.learned.unseen_scale).with_days(days.len());
            let own = (Derivation::of(plan, stage), (view == View::Migration).then_some(stored));
            derived = view.is_of_stays().then(|| shared(&mut self.derived, own));
        }
        let lists = ListCells::of(plan, &days);
        let reads_sites = view == View::StaySite || lists.is_some() || !in_detail(plan);
        let by_site = (view.is_of_web() && view != View::LocatedVisit && reads_sites)
            .then(|| shared(&mut self.by_site, stored));
        Ok(Feed {
            spec,
            view,
            stored,
            derived,
            by_site,
            lists,
            crowd: CrowdCells::of(plan, &snapshot.geography),
            has_strata: plan.strata(snapshot).is_some(),
            crossing: view.is_crossed().then(|| Crossing::of(plan, &days)).transpose()?,
            joint: Joint::of(plan).filter(|_| !view.is_crossed()),
            night_homes,
            total: None,
        })
    }
}
