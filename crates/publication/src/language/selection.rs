//! What a question selects beyond bins of single dimensions: combinations of bins, groups of bins, and cohorts.
//!
//! All of it is made of labels of public lists, and is known before a row is read. Source: privacy model §9.

use serde::{Deserialize, Serialize};

use crate::language::view::{Filter, View};
use crate::model::Dimension;

/// The part of a question's identity that its filters and tables do not state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Selection {
    /// The combinations of bins that a row must have.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub joint: Option<JointFilter>,
    /// The dimensions whose tables have one cell for each group of bins.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub merges: Vec<Partition>,
    /// The cohorts that a person must be in, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cohorts: Vec<Cohort>,
}

/// Disjoint groups of bins of a dimension, in list order.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Partition {
    /// The dimension.
    pub dimension: Dimension,
    /// The labels of each group.
    pub groups: Vec<Vec<String>>,
}

/// A condition on several dimensions, as the set of the combinations for which it holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct JointFilter {
    /// The bins that it does not tell apart. Combinations of groups are numbered with the first axis slowest.
    pub axes: Vec<Partition>,
    /// The numbers at which it begins and ceases to hold, in turn and ascending.
    pub edges: Vec<u64>,
}

/// The people who have a row of a view that passes some filters, or those who have none.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cohort {
    /// The view.
    pub view: View,
    /// The loaded days that it reads, in the form of a manifest's snapshot.
    pub snapshot: String,
    /// The bins that the row must have.
    pub filters: Vec<Filter>,
    /// The combinations that it must have.
    pub joint: Option<JointFilter>,
    /// Whether its people are those without such a row.
    pub negated: bool,
}

impl Selection {
    /// Whether filters and tables say everything.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.joint.is_none() && self.merges.is_empty() && self.cohorts.is_empty()
    }

    /// The groups of a dimension, if its bins are merged.
    #[must_use]
    pub fn merge(&self, dimension: Dimension) -> Option<&Partition> {
        self.merges.iter().find(|it| it.dimension == dimension)
    }
}

impl Partition {
    /// The label of a group's cell: that of its only bin, or one that no bin has.
    #[must_use]
    pub fn label(group: &[String]) -> String {
        match group {
            [first, rest @ ..] if !rest.is_empty() => format!("[{first} and {} more]", rest.len()),
            _ => group.concat(),
        }
    }

    /// Each bin with the position of its group.
    pub fn members(&self) -> impl Iterator<Item = (&str, usize)> {
        let groups = self.groups.iter().enumerate();
        groups.flat_map(|(at, group)| group.iter().map(move |it| (it.as_str(), at)))
    }
}

impl JointFilter {
    /// Whether a filter with these edges holds for a combination.
    #[must_use]
    pub fn holds(edges: &[u64], combination: u64) -> bool {
        edges.partition_point(|it| *it <= combination) % 2 == 1
    }

    /// The dimensions that it reads.
    pub fn dimensions(&self) -> impl Iterator<Item = Dimension> {
        self.axes.iter().map(|it| it.dimension)
    }
}
