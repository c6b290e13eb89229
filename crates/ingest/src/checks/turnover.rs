//! Finds ids that do not last for the month, with which one person would count as several.
//!
//! A crowd or a growing operator only adds ids, and an outage only takes some away. A new hashing key does both at once:
//! **known ids vanish, and ids never seen before take their place**. The smaller of these two numbers is the *turnover*.
//!
//! | file | finds |
//! |---|---|
//! | `seam.rs` | an hour at which all ids of a group turn over |
//! | `part.rs` | a day on which more turn over than silence, churn and tourists explain |
//! | `twins.rs` | a customer list in which the same people have other ids |
//!
//! The first two read the whole month from its sealed tables (`sample.rs`), so it does not matter in which order or on
//! which machines its days were loaded. Source: inputs §8.

mod part;
mod sample;
mod seam;
#[cfg(test)]
mod tests;
mod trace;
mod twins;

use std::collections::BTreeMap;

use crate::record::id_patterns::IDS_MIN;
pub use sample::{Layout, Sample};
use seam::Group;
use trace::{DAY, Feed, Trace};
pub use trace::{Finding, MonthDays};
pub use twins::renamed_customers;

/// What makes the ids of a feed persons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// One customer file. An export has one key, so only the plainest evidence counts against it.
    OneList,
    /// Their rows, or several customer files.
    Open,
    /// They are visitors from abroad, of whom any share may leave on one day.
    Abroad,
}

/// The turnover that holds a feed, if any; none is looked for on the days that the operator has `accepted`.
pub fn find(traces: &[Trace], origin: Origin, accepted: MonthDays) -> Option<Finding> {
    let feed = Feed::new(traces, accepted);
    let seam_among = |ids: &[&Trace], group| {
        (ids.len() >= IDS_MIN).then(|| seam::find(&feed, ids, group)).flatten()
    };
    let among_brief = || {
        // An id needs three hours to be seen on both sides of one.
        let is_brief = |id: &&Trace| (2..=DAY / 2).contains(&(id.last - id.first));
        seam_among(&feed.ids.iter().copied().filter(is_brief).collect::<Vec<_>>(), Group::Brief)
    };
    let in_a_district = || {
        let mut districts = BTreeMap::<u16, Vec<&Trace>>::new();
        for id in &feed.ids {
            districts.entry(id.first_district?).or_default().push(id);
        }
        districts.values().find_map(|ids| seam_among(ids, Group::District))
    };
    match origin {
        _ if feed.ids.len() < IDS_MIN => None,
        Origin::OneList => seam_among(&feed.ids, Group::Listed),
        Origin::Abroad => seam_among(&feed.ids, Group::Visitors),
        Origin::Open => seam_among(&feed.ids, Group::All)
            .or_else(|| part::find(&feed))
            .or_else(|| seam_among(&feed.ids, Group::AllOverAWeek))
            .or_else(among_brief)
            .or_else(in_a_district),
    }
}
