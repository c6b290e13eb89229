//! Whom each cell counts, as a formula: the conditions and cohorts of its question, and the bins of its group.
//!
//! Under `GROUP BY district`, a filter on gender is related to its total alike in every row, so all rows share two
//! formulas. A filter on the area is not: in some districts it is the total. Proof: ../../analyse/parts.md.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use publication::amounts::{PersonTotal, TOTAL_MAX, filters_of_rows, total_of};
use publication::dimension::{self, Dimension};
use publication::{Cohort, JointFilter, Partition, Period, View};

use super::formula::{Formula, Variable};
use super::measured::{MeasuredCell, Quantity};
use super::selected_rows::{SelectedRows, is_of_person};
use super::stored_values::{StoredValues, amounts, base};
use crate::analyse::question::{Asked, Question};
use crate::plan::snapshot_cache::QueryContext;

/// The most combinations of a condition on several dimensions that are written out. A larger one, such as
/// `from_area <> to_area`, is known to equal itself and to lie inside the total.
const COMBINATIONS_MAX: usize = 256;

/// All that the formula of a cell depends on.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct FormulaKey {
    question: usize,
    /// The dimensions of its group, with the labels that matter.
    labels: Vec<(Dimension, Option<String>)>,
    is_of_people: bool,
    /// Whether all cells of the row are of the same district, in which a person has one segment and one frequency.
    is_of_one_district: bool,
    /// The formula of the row's total, where the conditions do not show that the cell lies inside it.
    total: Option<usize>,
}

/// The formulas of the cells of one aggregate; an id is a position among them.
pub struct Conditions<'ask> {
    context: &'ask QueryContext,
    values: BTreeMap<Period, StoredValues>,
    /// For each question, its rows and its cohorts.
    questions: Vec<(SelectedRows<'ask>, Vec<Rc<Formula>>)>,
    /// The [`base`] of each dimension by which the questions may differ.
    deciding: BTreeSet<Dimension>,
    /// The number of each condition that is not written out.
    opaque: BTreeMap<&'ask JointFilter, usize>,
    /// The number of each total, by the rows that it adds up.
    totals: BTreeMap<(PersonTotal, Cohort), usize>,
    ids: BTreeMap<FormulaKey, usize>,
    formulas: Vec<Rc<Formula>>,
}

impl<'ask> Conditions<'ask> {
    pub fn new(questions: &[&'ask Asked], context: &'ask QueryContext) -> Self {
        let is_deciding = |it: &Dimension| {
            questions.iter().any(|own| may_differ(&own.question, &questions[0].question, *it))
        };
        let mut own = Self {
            context,
            values: BTreeMap::new(),
            questions: Vec::new(),
            deciding: dimension::ALL.into_iter().filter(is_deciding).map(base).collect(),
            opaque: BTreeMap::new(),
            totals: BTreeMap::new(),
            ids: BTreeMap::new(),
            formulas: Vec::new(),
        };
        for asked in questions {
            own.add_question(&asked.question);
        }
        own
    }

    pub fn formulas(&self) -> &[Rc<Formula>] {
        &self.formulas
    }

    /// The ids of the formulas of the cells of one row, whose total comes first if it has one.
    pub fn of_row(&mut self, cells: &[&MeasuredCell<'_>], quantity: Quantity) -> Vec<usize> {
        let is_of_one_district =
            cells.iter().all(|it| district(it).is_some() && district(it) == district(cells[0]));
        let mut ids = Vec::new();
        for cell in cells {
            let labels = cell.labels.iter().map(|(dimension, label)| {
                (*dimension, self.deciding.contains(&base(*dimension)).then(|| label.clone()))
            });
            let key = FormulaKey {
                question: cell.question,
                labels: labels.collect(),
                is_of_people: quantity == Quantity::People,
                is_of_one_district,
                total: ids
                    .first()
                    .copied()
                    .filter(|_| cells[0].asked.is_total && !self.opaque.is_empty()),
            };
            ids.push(self.id(key, &cell.asked.question));
        }
        ids
    }

    fn id(&mut self, key: FormulaKey, question: &Question) -> usize {
        if let Some(known) = self.ids.get(&key) {
            return *known;
        }
        let (mut rows, mut all) = self.questions[key.question].clone();
        for (dimension, label) in &key.labels {
            let test = match label {
                Some(label) => {
                    self.values(question.period).test(*dimension, bins(question, *dimension, label))
                }
                None => Formula::flag(Variable::InGroup(*dimension)),
            };
            rows.tests.push((*dimension, test));
        }
        // A sum counts single rows, and a row has one value of every dimension.
        all.push(rows.formula(|it| {
            !key.is_of_people
                || is_of_person(it)
                || key.is_of_one_district && it.divides_districts()
        }));
        all.extend(key.total.map(|total| Rc::clone(&self.formulas[total])));
        self.formulas.push(Rc::new(Formula::All(all)));
        *self.ids.entry(key).or_insert(self.formulas.len() - 1)
    }

    fn add_question(&mut self, question: &'ask Question) {
        let (period, mut cohorts) = (question.period, Vec::new());
        for cohort in &question.selection.cohorts {
            let mut rows = self.loaded_rows(period, cohort.view, cohort.joint.as_ref());
            for filter in filters_of_rows(cohort) {
                rows.tests.push((
                    filter.dimension,
                    self.values(period).test(filter.dimension, &filter.bins),
                ));
            }
            let mut has_row = rows.formula(is_of_person);
            if let Some((total, ranges)) = total_of(cohort) {
                let filters = filters_of_rows(cohort).cloned().collect();
                let (added_up, next) =
                    (Cohort { filters, negated: false, ..cohort.clone() }, self.totals.len());
                let variable =
                    Variable::Total(*self.totals.entry((total, added_up)).or_insert(next));
                let has_total = Formula::among(
                    variable,
                    amounts(&ranges, TOTAL_MAX),
                    &(1..=TOTAL_MAX).collect(),
                );
                has_row = Rc::new(Formula::All(vec![has_row, has_total]));
            }
            cohorts.push(if cohort.negated { Rc::new(Formula::Not(has_row)) } else { has_row });
        }
        let mut rows = self.loaded_rows(period, question.view, question.selection.joint.as_ref());
        for (dimension, bins) in &question.filters {
            rows.tests.push((*dimension, self.values(period).test(*dimension, bins)));
        }
        self.questions.push((rows, cohorts));
    }

    /// The rows of the loaded days that pass a condition on several dimensions.
    fn loaded_rows(
        &mut self,
        period: Period,
        view: View,
        joint: Option<&'ask JointFilter>,
    ) -> SelectedRows<'ask> {
        let mut rows = SelectedRows::all(view);
        let has_days = view != View::Subscriber && self.deciding.contains(&Dimension::Day);
        if let Some(snapshot) = self.context.snapshots.get(&period).filter(|_| has_days) {
            let days: Vec<String> = snapshot.days(view).iter().map(ToString::to_string).collect();
            rows.tests.push((Dimension::Day, self.values(period).test(Dimension::Day, &days)));
        }
        if let Some(joint) = joint.filter(|it| is_small(it)) {
            rows.require(joint, self.values(period));
        } else if let Some(joint) = joint {
            let next = self.opaque.len();
            let flag = Formula::flag(Variable::Opaque(*self.opaque.entry(joint).or_insert(next)));
            // It may differ between the rows of a person if any of its dimensions does.
            let varying =
                joint.dimensions().min_by_key(|it| (is_of_person(*it), it.divides_districts()));
            rows.tests.extend(varying.map(|dimension| (dimension, flag)));
        }
        rows
    }

    fn values(&mut self, period: Period) -> &mut StoredValues {
        let codes = &self.context.lists_of(period).codes;
        self.values
            .entry(period)
            .or_insert_with(|| StoredValues::new(codes.clone().with_days(period)))
    }
}

fn is_small(joint: &JointFilter) -> bool {
    joint.axes.iter().map(|it| it.groups.len()).fold(1, usize::saturating_mul) <= COMBINATIONS_MAX
}

/// Whether the bin of a dimension may decide how a question is related to others.
fn may_differ(own: &Question, other: &Question, dimension: Dimension) -> bool {
    let cohorts = &own.selection.cohorts;
    let joints = cohorts.iter().map(|it| &it.joint).chain([&own.selection.joint]).flatten();
    own.filters.get(&dimension) != other.filters.get(&dimension)
        || own.selection.merge(dimension) != other.selection.merge(dimension)
        || own.constants.get(&dimension) != other.constants.get(&dimension)
        || joints
            .filter(|it| is_small(it))
            .flat_map(JointFilter::dimensions)
            .any(|it| it == dimension)
        || cohorts.iter().flat_map(|it| &it.filters).any(|it| it.dimension == dimension)
}

/// The bins behind the label of a cell: several where an expression merges them.
fn bins<'all>(
    question: &'all Question,
    dimension: Dimension,
    label: &'all String,
) -> &'all [String] {
    let mut groups = question.selection.merge(dimension).into_iter().flat_map(|it| &it.groups);
    groups
        .find(|it| Partition::label(it) == *label)
        .map_or(std::slice::from_ref(label), Vec::as_slice)
}

/// The only district in which the rows of a cell lie.
fn district<'cell>(cell: &'cell MeasuredCell<'_>) -> Option<&'cell String> {
    let (question, place) = (&cell.asked.question, Dimension::PresentIn);
    let of_group = cell.labels.get(&place).filter(|_| question.selection.merge(place).is_none());
    of_group.or_else(|| question.filters.get(&place).filter(|it| it.len() == 1)?.first())
}
