//! The public values of one dimension.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::language::selection::Partition;

/// The position of a value that belongs to no cell.
pub const NOWHERE: u32 = u32::MAX;

/// The bin of those of whom a value is not known; NULL in SQL.
pub const UNKNOWN: &str = "";

/// The public values of one dimension, and the position of each value of the vault among them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeList {
    pub(super) labels: Arc<[String]>,
    pub(super) positions: Arc<[u32]>,
}

impl CodeList {
    /// All `values` of the vault, in order, as they are.
    pub(super) fn whole(values: impl IntoIterator<Item = String>) -> Self {
        Self::filtered(values.into_iter().map(Some))
    }

    /// Keeps the values that are `Some`; the others have no position.
    pub(super) fn filtered(values: impl IntoIterator<Item = Option<String>>) -> Self {
        let (mut labels, mut positions) = (Vec::new(), Vec::new());
        for value in values {
            positions.push(match value {
                Some(label) => {
                    labels.push(label);
                    u32::try_from(labels.len() - 1).unwrap_or(NOWHERE)
                }
                None => NOWHERE,
            });
        }
        Self { labels: labels.into(), positions: positions.into() }
    }

    /// Sends each source value to the position that `parent` has for it, dropping unused parents.
    pub(super) fn grouped(
        source: impl IntoIterator<Item = Option<usize>>,
        parents: &[String],
    ) -> Self {
        let source: Vec<Option<usize>> = source.into_iter().collect();
        let mut used = vec![false; parents.len()];
        for parent in source.iter().flatten() {
            if let Some(flag) = used.get_mut(*parent) {
                *flag = true;
            }
        }
        let kept = Self::filtered(
            parents.iter().zip(&used).map(|(label, used)| used.then(|| label.clone())),
        );
        let position = |parent: usize| kept.positions.get(parent).copied().unwrap_or(NOWHERE);
        let positions = source.iter().map(|parent| parent.map_or(NOWHERE, position)).collect();
        Self { labels: kept.labels, positions }
    }

    /// The same with one more label, [`UNKNOWN`], for every value below `values` that had no position.
    pub(super) fn with_unknown(self, values: usize) -> Self {
        let unknown = u32::try_from(self.labels.len()).unwrap_or(NOWHERE);
        let known = self.positions.iter().map(|it| if *it == NOWHERE { unknown } else { *it });
        let beyond = values.saturating_sub(self.positions.len());
        let positions = known.chain(std::iter::repeat_n(unknown, beyond)).collect();
        let labels = self.labels.iter().cloned().chain([UNKNOWN.to_owned()]).collect();
        Self { labels, positions }
    }

    /// The same without the labels that are not `kept`; their values have no position.
    pub(super) fn only(&self, kept: &BTreeSet<String>) -> Self {
        let labels = || self.labels.iter().filter(|it| kept.contains(*it));
        let mut ranks = BTreeMap::new();
        for (rank, label) in (0_u32..).zip(labels()) {
            ranks.entry(label).or_insert(rank);
        }
        let places: Vec<u32> =
            self.labels.iter().map(|it| ranks.get(it).copied().unwrap_or(NOWHERE)).collect();
        let moved = |it: &u32| {
            let at = usize::try_from(*it).ok();
            at.and_then(|at| places.get(at)).copied().unwrap_or(NOWHERE)
        };
        Self {
            labels: labels().cloned().collect(),
            positions: self.positions.iter().map(moved).collect(),
        }
    }

    /// The list with one label for each group; a value in no group has no position.
    #[must_use]
    pub fn merged(&self, partition: &Partition) -> Self {
        let groups: BTreeMap<&str, usize> = partition.members().collect();
        let group = |it: &String| u32::try_from(*groups.get(it.as_str())?).ok();
        let places: Vec<Option<u32>> = self.labels.iter().map(group).collect();
        let moved = |it: &u32| *places.get(usize::try_from(*it).ok()?)?;
        Self {
            labels: partition.groups.iter().map(|it| Partition::label(it)).collect(),
            positions: self.positions.iter().map(|it| moved(it).unwrap_or(NOWHERE)).collect(),
        }
    }

    /// The public labels, in cell order.
    #[must_use]
    pub fn labels(&self) -> &[String] {
        &self.labels
    }

    /// For each value as the vault stores it: its position among the labels, or [`NOWHERE`].
    #[must_use]
    pub fn positions(&self) -> &[u32] {
        &self.positions
    }
}
