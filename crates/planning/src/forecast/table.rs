//! The expected people of each group of one table of a question, after its conditions and cohorts.

use std::collections::{BTreeMap, BTreeSet};

use crate::plan::{Family, Marginal, PrivatePlan};
use publication::amounts::{filters_of_rows, total_of};
use publication::dimension::Dimension;
use publication::{Cohort, Filter, JointFilter, View};
use support::float;

use super::correction::Correction;
use super::figures::{self, PublicFigures};
use super::habits::{self, Share};
use super::model::{Model, Part, Scope};
use super::sample::combinations;

/// The most cells of a table that are looked at.
const CELLS_MAX: usize = 3_000;

/// The bins that are read from a table, for the dimensions of which not all are.
pub type BinsRead = BTreeMap<Dimension, BTreeSet<String>>;

pub struct ExpectedTable {
    /// The people of its largest group, which a sample may lack.
    pub largest: f64,
    /// Whether no release tells of its rows, or of those of a cohort. None tells of a person's totals.
    pub rests_on_habits: bool,
    /// The people of the groups that were asked for, or of a sample of them; the largest first.
    pub groups: Vec<f64>,

    pub groups_a_person: f64,
    /// How many groups `groups` stands for, with those in places that can have nobody.
    pub asked: f64,
}

impl ExpectedTable {
    /// Adds the releases that it uses to `sources`.
    pub fn of(
        plan: &PrivatePlan,
        family: &Family,
        marginal: &Marginal,
        read: Option<&BinsRead>,
        figures: &PublicFigures<'_>,
        sources: &mut BTreeSet<String>,
    ) -> Self {
        let model = &figures.model;
        let (view, selection, by) =
            (plan.view, plan.selection(), PrivatePlan::dimensions(family, marginal));
        let mut axes: Vec<Vec<Part>> =
            by.iter().map(|it| model.parts(view, *it, groups(plan, read, *it))).collect();
        // A condition on the groups themselves decides each of them; any other thins all alike.
        let deciding =
            selection.joint.as_ref().filter(|it| it.dimensions().all(|it| by.contains(&it)));
        let filters = plan.filters.iter().filter(|it| !by.contains(&it.dimension));
        let mut own = Selected::new(
            figures,
            view,
            filters,
            selection.joint.as_ref().filter(|_| deciding.is_none()),
            &by,
            zones_of(&plan.filters),
        );
        let mut cohorts: Vec<_> = selection
            .cohorts
            .iter()
            .map(|it| {
                (
                    it,
                    Selected::new(
                        figures,
                        it.view,
                        filters_of_rows(it),
                        it.joint.as_ref(),
                        &[],
                        zones_of(&it.filters),
                    ),
                )
            })
            .collect();
        sources.extend(own.corrections.iter().map(|it| figures::name(it.table)));
        let possible = axes.iter_mut().map(|it| own.keep_possible(it, model)).product::<f64>();
        let lengths: Vec<usize> = axes.iter().map(Vec::len).collect();
        let all = lengths.iter().product::<usize>().max(1);
        let mut group_at = |positions: Vec<usize>| {
            let cell: Vec<&Part> = axes
                .iter()
                .zip(&positions)
                .map(|(axis, at)| &axis[*at])
                .chain(&own.filters)
                .collect();
            // Days that are not loaded are no groups.
            if view != View::Subscriber && own.scope.days_of(&cell) < 1.0 {
                return None;
            }
            let people = if deciding.is_none_or(|it| holds(it, &by, &cell)) {
                model.people(&own.scope, &cell)
            } else {
                0.0
            };
            let factors = own.corrections.iter_mut().map(|it| it.factor(&cell, all));
            let members =
                cohorts.iter_mut().map(|(cohort, rows)| rows.members(cohort, plan, &cell, model));
            Some(Group {
                positions,
                people: people * factors.chain(members).product::<f64>(),
                uncorrected: people,
            })
        };
        let sample: Vec<Group> = combinations(&lengths, CELLS_MAX)
            .filter_map(|(_, positions)| group_at(positions))
            .collect();
        let uncorrected: f64 = sample.iter().map(|group| group.uncorrected).sum();
        let mut groups: Vec<f64> = sample.iter().map(|group| group.people).collect();
        let mut largest = Group::largest(sample);
        // From the largest of the sample, each axis in turn is searched for a larger group.
        for (axis, length) in lengths.iter().enumerate().filter(|_| all > CELLS_MAX) {
            let Some(start) = largest else { break };
            let along = (0..*length).filter_map(|at| {
                let mut positions = start.positions.clone();
                positions[axis] = at;
                group_at(positions)
            });
            largest = Group::largest(along);
        }
        groups.sort_by(|one, other| other.total_cmp(one));
        let united = |(dimension, axis): (&Dimension, &Vec<Part>)| {
            model.parts(view, *dimension, [axis.iter().flat_map(|it| it.labels.clone()).collect()])
        };
        let is_confined = |(dimension, _): &(&Dimension, _)| {
            dimension.partitions_people()
                || plan.filters.iter().any(|it| it.dimension == **dimension)
        };
        let whole: Vec<Part> = by.iter().zip(&axes).filter(is_confined).flat_map(united).collect();
        let in_any =
            model.people(&own.scope, &whole.iter().chain(&own.filters).collect::<Vec<_>>());
        let scale = float(all) / float(all.min(CELLS_MAX));
        let groups_a_person = (scale * uncorrected / in_any.max(1.0)).max(1.0);
        Self {
            rests_on_habits: own.rests_on_habits()
                || cohorts
                    .iter()
                    .any(|(cohort, rows)| rows.rests_on_habits() || total_of(cohort).is_some()),
            largest: largest.map_or(0.0, |group| group.people),

            asked: float(groups.len()) / possible.max(f64::MIN_POSITIVE),
            groups,
            groups_a_person,
        }
    }

    /// The smallest of the largest groups that together have this share of the people.
    pub fn smallest_holding(&self, share: f64) -> f64 {
        let mut left = share * self.groups.iter().sum::<f64>();
        let last = self.groups.iter().find(|people| {
            left -= *people;
            left <= 0.0
        });
        last.copied().unwrap_or_default()
    }
}

struct Group {
    /// Its position on each axis.
    positions: Vec<usize>,
    people: f64,
    /// By the model alone.
    uncorrected: f64,
}

impl Group {
    fn largest(groups: impl IntoIterator<Item = Self>) -> Option<Self> {
        groups.into_iter().max_by(|one, other| one.people.total_cmp(&other.people))
    }
}

/// The rows of a view that some conditions leave.
struct Selected<'all> {
    scope: Scope,
    filters: Vec<Part>,
    corrections: Vec<Correction<'all>>,
}

impl<'all> Selected<'all> {
    fn new<'plan>(
        figures: &'all PublicFigures<'all>,
        view: View,
        filters: impl Iterator<Item = &'plan Filter>,
        joint: Option<&JointFilter>,
        by: &[Dimension],
        zones: &[String],
    ) -> Self {
        let model = &figures.model;
        let filters: Vec<Part> =
            filters.flat_map(|it| model.parts(view, it.dimension, [it.bins.clone()])).collect();
        let mut scope = model.scope(view, model.snapshot.days(view));
        scope.share = joint.map_or(scope.share, |it| share_of(it, view, model));
        let dimensions = filters.iter().map(|it| it.dimension).chain(by.iter().copied()).collect();
        Self {
            scope,
            filters,
            corrections: Correction::all(model, &figures.tables, view, &dimensions, zones),
        }
    }

    fn rests_on_habits(&self) -> bool {
        self.scope.view != View::Subscriber
            && self.corrections.iter().all(|correction| correction.table.view == View::Subscriber)
    }

    /// Drops the places that can have nobody, so that a sample finds the others; returns the share that remains.
    fn keep_possible(&self, axis: &mut Vec<Part>, model: &Model<'_>) -> f64 {
        let all = float(axis.len().max(1));
        axis.retain(|part| {
            let cell: Vec<&Part> = self.filters.iter().chain([part]).collect();
            part.dimension.level().is_none() || model.people(&self.scope, &cell) > 0.0
        });
        float(axis.len()) / all
    }

    /// The share of a cell's people who are in the cohort of these rows; it depends on who they are and where they live.
    fn members(
        &mut self,
        cohort: &Cohort,
        plan: &PrivatePlan,
        cell: &[&Part],
        model: &Model<'_>,
    ) -> f64 {
        let person: Vec<&Part> =
            cell.iter().copied().filter(|it| it.dimension.partitions_people()).collect();
        let filters: Vec<&Part> = self.filters.iter().collect();
        // Whoever has a row of the question has one of a cohort that asks for no more, and must not be thinned twice.
        let is_implied = cohort.view == plan.view
            && filters_of_rows(cohort).all(|filter| plan.filters.contains(filter))
            && (cohort.joint.is_none() || cohort.joint == plan.selection().joint);
        let mut share = 1.0;
        if !is_implied {
            let everybody = model.people(&model.scope(View::Subscriber, []), &person).max(1.0);
            let factor: f64 =
                self.corrections.iter_mut().map(|it| it.factor(&filters, 1)).product();
            let members = factor * model.people(&self.scope, &[&person[..], &filters].concat());
            share = (members / everybody).min(0.98);
        }
        if let Some((total, ranges)) = total_of(cohort) {
            share *= habits::of_totals(
                cohort.view,
                total,
                &ranges,
                model.rows_each(&self.scope, &filters),
                &self.scope.days_of_month(&filters),
            );
        }
        if cohort.negated { 1.0 - share } else { share }
    }
}

fn zones_of(filters: &[Filter]) -> &[String] {
    filters
        .iter()
        .find(|filter| filter.dimension == Dimension::Zone)
        .map_or(&[], |filter| &filter.bins)
}

/// The bins of each group of a dimension that is read from a table.
fn groups(plan: &PrivatePlan, read: Option<&BinsRead>, dimension: Dimension) -> Vec<Vec<String>> {
    if let Some(merge) = plan.selection().merge(dimension) {
        return merge.groups.clone();
    }
    let only = read.and_then(|bins| bins.get(&dimension));
    let labels = plan.codes.list(dimension).labels().iter();
    labels
        .filter(|it| only.is_none_or(|only| only.contains(*it)))
        .map(|it| vec![it.clone()])
        .collect()
}

/// Whether a joint filter holds for the first bins of a cell, whose first parts are of the dimensions `by`.
fn holds(joint: &JointFilter, by: &[Dimension], cell: &[&Part]) -> bool {
    let combination = joint.axes.iter().try_fold(0, |before, axis| {
        let label = cell[by.iter().position(|it| *it == axis.dimension)?].labels.first()?;
        Some(before * axis.groups.len() + axis.groups.iter().position(|it| it.contains(label))?)
    });
    combination
        .and_then(|it| it.try_into().ok())
        .is_some_and(|it| JointFilter::holds(&joint.edges, it))
}

/// The share of the rows within the filters that a joint filter leaves.
fn share_of(joint: &JointFilter, view: View, model: &Model<'_>) -> Share {
    let axes: Vec<Vec<Part>> =
        joint.axes.iter().map(|it| model.parts(view, it.dimension, it.groups.clone())).collect();
    let (mut passed, mut all) = (0.0, f64::MIN_POSITIVE);
    for (number, positions) in
        combinations(&axes.iter().map(Vec::len).collect::<Vec<_>>(), CELLS_MAX)
    {
        let share =
            Model::share_of(axes.iter().zip(positions).map(|(axis, at)| &axis[at])).elsewhere;
        all += share;
        if number.try_into().is_ok_and(|it| JointFilter::holds(&joint.edges, it)) {
            passed += share;
        }
    }
    // Two places of one row are far from unrelated: half of all trips stay within their own.
    let is_of_pairs = joint
        .axes
        .iter()
        .filter(|it| it.dimension.level().is_some() && it.groups.len() > 2)
        .count()
        > 1;
    // No filter says which lengths are left.
    let lengths = axes
        .iter()
        .flatten()
        .filter(|it| it.dimension == publication::amounts::LENGTH)
        .map(|it| Model::share_of([it]));
    Share::all(if is_of_pairs { 0.5 } else { passed / all })
        .times(lengths.reduce(Share::plus).unwrap_or(Share::all(1.0)))
}
