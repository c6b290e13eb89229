//! The rows that a question or a cohort selects, as a formula about a person or about one row.
//!
//! `gender = 'F' OR hour < 12` becomes "if a woman, has any visit; otherwise has a visit before noon": what a person has
//! only once is decided outside [`Formula::HasRow`]. Proof: ../../analyse/parts.md.

use std::rc::Rc;

use publication::dimension::Dimension;
use publication::{JointFilter, View};
use roaring::RoaringBitmap;

use super::formula::{Formula, Variable};
use super::stored_values::{StoredValues, base};

/// The rows of a view that pass some tests.
#[derive(Clone)]
pub struct SelectedRows<'ask> {
    pub view: View,
    /// Each test with a dimension that it reads.
    pub tests: Vec<(Dimension, Rc<Formula>)>,
    /// Those of a condition on several dimensions; without any, the only combination is 0.
    axes: Vec<Rc<Axis>>,
    edges: &'ask [u64],
}

/// One dimension of a condition on several.
struct Axis {
    dimension: Dimension,
    /// What the next group adds to the number of a combination.
    stride: u64,
    groups: Vec<RoaringBitmap>,
    /// The values of no group.
    others: RoaringBitmap,
}

/// Whether a person has only one value of a dimension in a month.
pub const fn is_of_person(dimension: Dimension) -> bool {
    dimension.partitions_people() || dimension.is_of_routine()
}

impl<'ask> SelectedRows<'ask> {
    pub const fn all(view: View) -> Self {
        Self { view, tests: Vec::new(), axes: Vec::new(), edges: &[0] }
    }

    /// Keeps the rows that pass a condition on several dimensions.
    pub fn require(&mut self, joint: &'ask JointFilter, values: &mut StoredValues) {
        let mut stride = 1;
        for axis in joint.axes.iter().rev() {
            let dimension = axis.dimension;
            let groups: Vec<_> = axis.groups.iter().map(|it| values.of(dimension, it)).collect();
            let others = groups.iter().fold(values.all(dimension), |others, group| others - group);
            self.axes.push(Rc::new(Axis { dimension, stride, groups, others }));
            stride *= u64::try_from(axis.groups.len()).unwrap_or_default();
        }
        self.edges = &joint.edges;
    }

    /// That a person has such a row; `is_fixed` says which dimensions have the same value in all of them.
    pub fn formula(&self, is_fixed: impl Fn(Dimension) -> bool) -> Rc<Formula> {
        let with_tests = |fixed: bool, last: Rc<Formula>| {
            let tests = self.tests.iter().filter(|(dimension, _)| is_fixed(*dimension) == fixed);
            Rc::new(Formula::All(tests.map(|(_, test)| Rc::clone(test)).chain([last]).collect()))
        };
        let (fixed, varying): (Vec<&Axis>, Vec<&Axis>) =
            self.axes.iter().map(|it| &**it).partition(|it| is_fixed(it.dimension));
        let passes = |combination| Formula::constant(JointFilter::holds(self.edges, combination));
        let has_row = |combination| {
            let row = with_tests(false, cases(&varying, combination, &passes));
            // Everybody has exactly one row there.
            if self.view == View::Subscriber {
                row
            } else {
                Rc::new(Formula::HasRow(self.view, row))
            }
        };
        with_tests(true, cases(&fixed, 0, &has_row))
    }
}

/// A case for each combination of the groups of some axes; `then` gets its number, added to `before`.
fn cases(axes: &[&Axis], before: u64, then: &dyn Fn(u64) -> Rc<Formula>) -> Rc<Formula> {
    let Some((axis, rest)) = axes.split_first() else { return then(before) };
    let groups = (0..)
        .zip(&axis.groups)
        .map(|(at, values)| (values.clone(), cases(rest, before + at * axis.stride, then)));
    let all = groups.chain([(axis.others.clone(), Formula::constant(false))]);
    Rc::new(Formula::Cases(Variable::Stored(base(axis.dimension)), all.collect()))
}
