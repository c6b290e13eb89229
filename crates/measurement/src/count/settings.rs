//! What the operator counts, and how: plain data that says nothing of anybody.

use std::sync::Arc;

use publication::{Measure, View};
use serde::{Deserialize, Serialize};

use super::counters::Counters;
use super::crossing::Crossing;
use super::inputs::{self, PEOPLE};
use super::joint::Joint;
use super::list_cells::ListCells;
use super::month::Ground;
use super::sorted_rows::RowKind;
use super::tally::TallySpec;
use super::weighting::Constants;
use error::Result;
use planning::plan::PrivatePlan;
use vault::Snapshot;

/// What is counted of the people of a plan.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Counting {
    /// Its cells, with these constants for the weights of stays and trips.
    Cells(Constants),
    /// What its calibration needs.
    Thinning,
}

/// The passes of a count, in the order of [`PrivatePlan::passes`].
#[derive(Clone, Serialize, Deserialize)]
pub struct Settings {
    /// The pass of each cohort, and whether the cohort is negated.
    pub cohorts: Vec<(Pass, bool)>,
    /// The pass that counts.
    pub own: Pass,
    /// What it counts.
    pub counting: Counting,
}

/// One reading of the people and of the rows of a view.
#[derive(Clone, Serialize, Deserialize)]
pub struct Pass {
    /// What to count.
    pub spec: TallySpec,
    /// How to read each row input, in order.
    pub kinds: Vec<RowKind>,
    /// The view: people themselves, or rows of people.
    pub view: View,
    /// What the rows are derived with, if the inputs are days of stays.
    pub ground: Option<Arc<Ground>>,
    /// Whether the length of a trip is its kilometres, and not its minutes.
    pub in_kilometres: bool,
    /// What turns a person's visits into cells, if the plan is by named lists.
    pub lists: Option<ListCells>,
    /// What pairs stays with visits, if the view is crossed.
    pub crossing: Option<Crossing>,
    /// The joint filter, unless the crossing applies it.
    pub joint: Option<Joint>,
}

impl Settings {
    /// The settings of a plan.
    ///
    /// # Errors
    /// `P03` when the plan asks for what its view does not have; `F10` when the masts cannot be read.
    pub fn of(plan: &PrivatePlan, snapshot: &Snapshot, counting: Counting) -> Result<Self> {
        let cohorts = plan
            .passes()
            .into_iter()
            .zip(&plan.selection().cohorts)
            .map(|(own, it)| Ok((Pass::of(&own, snapshot, TallySpec::of(&own)?)?, it.negated)));
        let (cohorts, mut own) =
            (cohorts.collect::<Result<_>>()?, Pass::of(plan, snapshot, TallySpec::of(plan)?)?);
        if let Counting::Cells(constants) = counting {
            own.spec = own.spec.weighted(plan.view, constants);
        }
        Ok(Self { cohorts, own, counting })
    }

    /// Its counters at zero.
    ///
    /// # Errors
    /// As [`TallySpec::counters`].
    pub fn counters(&self) -> Result<Counters> {
        match self.counting {
            Counting::Cells(_) => self.own.spec.counters(),
            Counting::Thinning => Ok(super::thinning::counters()),
        }
    }

    /// All passes, in order.
    pub fn passes(&self) -> impl Iterator<Item = &Pass> {
        self.cohorts.iter().map(|it| &it.0).chain([&self.own])
    }

    /// The columns of each input: for each pass those of people, and then those of its tables of rows.
    pub fn columns(&self) -> impl Iterator<Item = Vec<&'static str>> {
        self.passes().flat_map(|pass| {
            std::iter::once(PEOPLE.to_vec()).chain(pass.kinds.iter().map(|it| it.columns()))
        })
    }
}

impl Pass {
    fn of(plan: &PrivatePlan, snapshot: &Snapshot, spec: TallySpec) -> Result<Self> {
        let (view, days) = (plan.view, snapshot.days(plan.view));
        Ok(Self {
            spec,
            kinds: inputs::of(plan, snapshot).iter().map(|it| it.kind).collect(),
            view,
            ground: view
                .is_of_stays()
                .then(|| Ground::of(snapshot, plan).map(Arc::new))
                .transpose()?,
            in_kilometres: plan.sums(Measure::Kilometres),
            lists: ListCells::of(plan, &days),
            crossing: view.is_crossed().then(|| Crossing::of(plan, &days)).transpose()?,
            joint: Joint::of(plan).filter(|_| !view.is_crossed()),
        })
    }
}
