//! Keeps from the counters the people outside a question's cohorts, and the rows outside its joint filter.
//!
//! The pass of a cohort only marks people; the last pass counts those who remain. Proof: tally.md.

use std::ops::Range;

use super::joint::Joint;
use super::person::Person;
use super::tally::{Tally, TallySpec};

/// The people of a range whom a cohort has left out.
pub struct Outside {
    first: u32,
    /// By ordinal from the first, as far as anybody is marked.
    marks: Vec<bool>,
}

impl Outside {
    pub const fn nobody(range: &Range<u32>) -> Self {
        Self { first: range.start, marks: Vec::new() }
    }

    fn position(&self, ordinal: u32) -> usize {
        usize::try_from(ordinal.saturating_sub(self.first)).unwrap_or_default()
    }

    fn has(&self, ordinal: u32) -> bool {
        self.marks.get(self.position(ordinal)).is_some_and(|it| *it)
    }

    fn mark(&mut self, ordinal: u32) {
        let at = self.position(ordinal);
        self.marks.resize(self.marks.len().max(at + 1), false);
        self.marks[at] = true;
    }
}

/// What a pass does with a person's rows.
pub enum Purpose<'pass> {
    /// It leaves out the people without a row in a cell; or, if negated, those with one.
    Cohort {
        spec: &'pass TallySpec,
        negated: bool,
    },
    Count(&'pass mut Tally),
}

/// Takes the rows of one person after another.
pub struct Sieve<'pass> {
    purpose: Purpose<'pass>,
    joint: Option<&'pass Joint>,
    outside: &'pass mut Outside,
    /// Room for one person's rows.
    rows: Vec<u64>,
}

impl<'pass> Sieve<'pass> {
    pub const fn new(
        purpose: Purpose<'pass>,
        joint: Option<&'pass Joint>,
        outside: &'pass mut Outside,
    ) -> Self {
        Self { purpose, joint, outside, rows: Vec::new() }
    }

    /// Takes all rows of a person.
    #[inline]
    pub fn add(
        &mut self,
        (ordinal, person): (u32, Person),
        rows: &(impl ExactSizeIterator<Item = u64> + Clone),
    ) {
        if self.outside.has(ordinal) {
            return;
        }
        let passes = |row: &u64| self.joint.is_none_or(|it| it.holds(person, *row, *row));
        match &mut self.purpose {
            Purpose::Cohort { spec, negated } => {
                if spec.has_cell(person, rows.clone().filter(passes)) == *negated {
                    self.outside.mark(ordinal);
                }
            }
            Purpose::Count(tally) if self.joint.is_none() => tally.add(person, rows),
            Purpose::Count(tally) => {
                self.rows.clear();
                self.rows.extend(rows.clone().filter(passes));
                tally.add(person, &self.rows.iter().copied());
            }
        }
    }
}
