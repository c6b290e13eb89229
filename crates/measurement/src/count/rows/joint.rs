//! Decides whether a row has one of the combinations of bins that a question selects. Proof: ../bounding/tally.md.

use std::ops::Range;

use publication::amounts::{LENGTH, LENGTH_MAX, Ranges};
use publication::dimension::{Dimension, NOWHERE};
use publication::{JointFilter, Partition};
use serde::{Deserialize, Serialize};

use super::derived_row::{DerivedRow, NO_HOUR, NO_SECTOR, bits, take};
use super::layout::AMOUNT;
use super::person::Person;
use super::row_map::part;
use planning::plan::PrivatePlan;

/// A joint filter over values as the vault stores them.
#[derive(Clone, Serialize, Deserialize)]
pub struct Joint {
    axes: Vec<Axis>,
    edges: Vec<u64>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Axis {
    value: Value,
    /// The group of each stored value, or [`NOWHERE`].
    positions: Vec<u32>,
    groups: u64,
}

/// Where the stored value of a dimension is.
#[derive(Clone, Serialize, Deserialize)]
enum Value {
    Person(Dimension),
    Detailed(Dimension),
    Derived(Range<u32>),
    /// The minutes of the row; in a pair, those of the visit.
    Length,
}

impl Joint {
    /// The joint filter of a plan, if it has one.
    pub fn of(plan: &PrivatePlan) -> Option<Self> {
        let selected = plan.selected.as_ref()?;
        let (joint, codes) = (selected.selection.joint.as_ref()?, &selected.codes);
        let axis = |partition: &Partition| {
            let dimension = partition.dimension;
            let groups = u64::try_from(partition.groups.len()).unwrap_or(u64::MAX);
            if dimension == LENGTH {
                return Axis {
                    value: Value::Length,
                    positions: groups_of_lengths(partition),
                    groups,
                };
            }
            let mut positions = codes.list(dimension).merged(partition).positions().to_vec();
            let value = if dimension.partitions_people() {
                Value::Person(dimension)
            } else if dimension.is_of_sites() || !plan.view.is_of_stays() {
                Value::Detailed(dimension)
            } else {
                if dimension.level().is_some() {
                    let group =
                        |it: u16| positions.get(codes.of_row(dimension, it.into())).copied();
                    positions = (0..=NO_SECTOR).map(|it| group(it).unwrap_or(NOWHERE)).collect();
                }
                Value::Derived(bits(dimension))
            };

            Axis { value, positions, groups }
        };
        Some(Self { axes: joint.axes.iter().map(axis).collect(), edges: joint.edges.clone() })
    }

    /// Whether it holds for a person's row: one that is derived from stays, one in detail, or a pair of both.
    pub fn holds(&self, person: Person, derived: u64, detailed: u64) -> bool {
        let reads_hour = |axis: &Axis| matches!(&axis.value, Value::Derived(own) if *own == bits(Dimension::Hour));
        if part(derived, Dimension::Hour) == usize::from(NO_HOUR)
            && self.axes.iter().any(reads_hour)
        {
            // As with NULL in SQL, `hour > 20 OR night = 'yes'` can hold for a stay without an arrival.
            let at = |hour: u8| DerivedRow::unpack(derived).with(Dimension::Hour, hour).pack();
            return (0..24).all(|hour| self.holds(person, at(hour), detailed));
        }
        let combination = self.axes.iter().try_fold(0_u64, |before, axis| {
            let stored = match &axis.value {
                Value::Person(dimension) => person.stored(*dimension),
                Value::Detailed(dimension) => part(detailed, *dimension),
                Value::Derived(bits) => take(derived, bits),
                Value::Length => take(detailed, &AMOUNT),
            };
            let group = axis.positions.get(stored).filter(|it| **it != NOWHERE)?;
            before.checked_mul(axis.groups)?.checked_add((*group).into())
        });
        combination.is_some_and(|it| JointFilter::holds(&self.edges, it))
    }
}

/// The group of each stored length. A glance counts as one minute.
fn groups_of_lengths(partition: &Partition) -> Vec<u32> {
    let groups: Vec<(u32, Ranges)> = (0..).zip(partition.groups.iter().map(Ranges::read)).collect();
    let group = |minutes: u32| groups.iter().find(|(_, lengths)| lengths.contains(minutes.max(1)));
    (0..=LENGTH_MAX).map(|minutes| group(minutes).map_or(NOWHERE, |(at, _)| *at)).collect()
}
