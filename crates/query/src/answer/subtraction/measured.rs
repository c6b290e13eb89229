//! The published numbers of a cell with their noise, and the test of a difference between cells. Proof: ../../analyse/parts.md.

use std::collections::{BTreeMap, BTreeSet};

use privacy::Floor;
use publication::dimension::Dimension;
use publication::share_guard::NoisyCount;
use publication::{Estimate, Measure, Publication, View};
use support::float;

use crate::analyse::question::{Answered, Asked, Output};
use crate::answer::{Placement, groups};
use crate::price::Readings;

/// How far a 95 % interval reaches to each side.
const INTERVAL_IN_SIGMAS: f64 = 1.96;

/// What can be subtracted from its like. Averages and quantiles cannot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Quantity {
    People,
    Sum(View, Measure),
}

/// A published number of customers, before any weighting.
#[derive(Clone, Copy)]
pub struct NoisyNumber {
    pub value: i64,
    variance: f64,
    /// The most that one person adds to it.
    most_of_one: i64,
}

/// What one question says about the group of one row.
pub struct MeasuredCell<'ask> {
    /// The position of its question among those of the aggregate.
    pub question: usize,
    pub asked: &'ask Asked,
    pub row: usize,
    /// The position of its grouping set.
    pub set: usize,
    /// Its label in each dimension that it is grouped by.
    pub labels: BTreeMap<Dimension, String>,
    pub people: NoisyNumber,
    sums: BTreeMap<Measure, NoisyNumber>,
}

impl NoisyNumber {
    /// The sum of some figures of a table whose noise is `sigma`; `None` if one is hidden.
    fn of(
        figures: impl Iterator<Item = Option<Estimate>>,
        sigma: f64,
        most_of_one: i64,
    ) -> Option<Self> {
        let mut sum = Self { value: 0, variance: 0.0, most_of_one };
        for figure in figures {
            let Estimate { value, lo, hi, .. } = figure?;
            // A large cell may have more noise than its table states. The longer side of its interval allows for bias.
            let of_interval = float((value - lo).min(hi - value)) / INTERVAL_IN_SIGMAS;
            sum.value += value;
            sum.variance += sigma.max(of_interval).powi(2);
        }
        Some(sum)
    }
}

impl<'ask> MeasuredCell<'ask> {
    /// The cells of an answer that were placed in rows.
    pub fn all(
        question: usize,
        asked: &'ask Asked,
        answer: &Publication,
        readings: &Readings,
        placements: &[Placement],
    ) -> Vec<Self> {
        let (sheet, mut cells) = (&answer.sheet, Vec::new());
        for (table, (dimensions, reading)) in readings.iter().enumerate() {
            let groups = groups(sheet, dimensions, reading);
            let record = answer.manifest.marginals.iter().find(|it| it.name == reading.table);
            for &Placement { row, set, group, .. } in
                placements.iter().filter(|it| it.table == table)
            {
                let figures = &groups[group];
                let sum = |(at, measure): (usize, &Measure)| {
                    let record =
                        record.and_then(|it| it.sums.iter().find(|it| it.measure == *measure));
                    let most = record.and_then(|it| i64::try_from(it.clipped_at.or(it.cap)?).ok());
                    let own = figures.iter().map(|it| it.sums.get(at).copied().flatten());
                    Some((
                        *measure,
                        NoisyNumber::of(
                            own,
                            record.map_or(0.0, |it| it.sigma),
                            most.unwrap_or(i64::MAX),
                        )?,
                    ))
                };
                let sums = sheet.measures.iter().enumerate().filter_map(sum).collect();
                let labels = sheet
                    .keys
                    .iter()
                    .zip(&figures[0].labels)
                    .filter(|(key, _)| dimensions.contains(key));
                let labels = labels.map(|(key, label)| (*key, label.as_str().to_owned())).collect();
                let people = NoisyNumber::of(
                    figures.iter().map(|it| it.people),
                    record.map_or(0.0, |it| it.sigma),
                    1,
                );
                cells.extend(people.map(|people| Self {
                    question,
                    asked,
                    row,
                    set,
                    labels,
                    people,
                    sums,
                }));
            }
        }
        cells
    }

    /// What it prints.
    pub fn quantities(&self) -> BTreeSet<Quantity> {
        let asked = self.asked.outputs.iter().filter_map(|it| self.quantity(it));
        asked.filter(|it| self.number(*it).is_some()).collect()
    }

    /// Whether it prints a sum in place of its people, of which each of them may have just one: that sum counts heads.
    pub fn counts_heads_by_sum(&self) -> bool {
        let quantities = self.quantities();
        let is_near_people = |sum: NoisyNumber| {
            // People and sums are clipped differently: a quarter more does not distinguish them.
            let excess = sum.value - self.people.value - self.people.value / 4;
            !exceeds(excess, sum.variance + self.people.variance, 0.0)
        };
        !quantities.contains(&Quantity::People)
            && quantities.into_iter().filter_map(|sum| self.number(sum)).any(is_near_people)
    }

    /// The columns in which it prints a quantity.
    pub fn columns(&self, quantity: Quantity) -> impl Iterator<Item = usize> {
        let outputs = &self.asked.outputs;
        (0..outputs.len()).filter(move |at| self.quantity(&outputs[*at]) == Some(quantity))
    }

    const fn quantity(&self, output: &Output) -> Option<Quantity> {
        match output {
            Output::Answer(Answered::People) => Some(Quantity::People),
            Output::Answer(Answered::Sum(measure)) => {
                Some(Quantity::Sum(self.asked.question.view, *measure))
            }
            _ => None,
        }
    }

    fn number(&self, quantity: Quantity) -> Option<NoisyNumber> {
        match quantity {
            Quantity::People => Some(self.people),
            Quantity::Sum(_, measure) => self.sums.get(&measure).copied(),
        }
    }
}

/// Whether some cells less others are about `floor` people or more, beyond doubt.
///
/// Nearly everybody may have a visit before noon, and yet the visits after noon are those of many. So a sum also passes
/// if more is left of it than fewer people could have.
pub fn leaves_a_quorum(
    added: &[&MeasuredCell<'_>],
    taken: &[&MeasuredCell<'_>],
    quantity: Quantity,
    floor: Floor,
) -> bool {
    [Quantity::People, quantity].into_iter().any(|quantity| {
        let (mut rest, mut variance, mut most_of_one) = (0, 0.0, 1);
        for (sign, cells) in [(1, added), (-1, taken)] {
            for number in cells.iter().filter_map(|it| it.number(quantity)) {
                rest += sign * number.value;
                variance += number.variance;
                most_of_one = number.most_of_one.max(most_of_one);
            }
        }
        exceeds(rest, variance, f64::from(floor.people()) * float(most_of_one))
    })
}

/// Whether a difference of cells is `least` or more, by the guard of shares. `variance` is that of all these cells.
fn exceeds(difference: i64, variance: f64, least: f64) -> bool {
    NoisyCount::default().leaves_floor_of(NoisyCount::new(float(difference), variance), least)
}
