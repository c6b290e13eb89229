//! What was measured about an event, in customers.

use std::collections::{BTreeMap, BTreeSet};

use estimator::crowd::{Groups, HomeWeights};
use publication::Ratio;

/// A tenth: if the ordinary day lacks so much more of its masts' time than the event does, that may be why a group is hidden.
pub const LOST_SHARE_HIDING: f64 = 0.1;

/// Figures of the venue are the excess over the ordinary day.
#[derive(Default)]
pub struct EventCounts {
    /// None if every home has too few customers.
    pub weights: Option<HomeWeights>,
    pub seen: Option<Ratio>,
    /// Seen or not; none if too few were seen again.
    pub customers: Option<Ratio>,
    /// By [`clock`].
    pub by_hour: Groups,
    /// The active phones of the whole network on the ordinary day.
    pub anywhere_by_hour: Groups,
    pub homes: Groups,
    pub ages: Groups,
    pub genders: Groups,
    /// The share of each home's customers who count as at the venue because they live near it; none in format 7.
    pub counted_at_home: Option<BTreeMap<String, f64>>,
    /// Whether masts had failed, or were shut.
    pub has_outage: bool,
    /// The ids of the answers.
    pub answers: BTreeSet<String>,
}

/// The label of an hour.
pub fn clock(hour: impl Into<u64>) -> String {
    format!("{:02}:00", hour.into())
}
