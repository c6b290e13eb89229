//! Sealed rows from sorted ones: presence as hours in districts, the table `stay` as sightings, visits as sessions.
//!
//! Rows come by day, person, then device, site or time. Guarantee: the sealed rows of a person's day depend on that
//! person's rows of that day and on public facts alone, so any range of people can be sealed by itself.

use std::sync::Arc;

use reference::SiteList;
use serde::{Deserialize, Serialize};

use crate::record::calendar::{Calendar, DaySet};
use crate::record::sort_key::{Row, day_of};
use crate::seal::cleaning::Dropped;
use vault::sighting::Sighting;

mod attention;
mod burst;
pub(crate) mod cleaning;
mod day;
pub(crate) mod held_rows;
pub(crate) mod intake;
mod joining;
pub(crate) mod on_cluster;
mod presence;
mod session;
pub(crate) mod sort;
mod stay;
pub(crate) mod table_pipeline;
mod visit;

pub use day::{DayTable, DayWriter, SealedDays};
pub use joining::AntennaId;
pub use presence::{Places, PresenceTable};
pub use stay::{Masts, StayGround, StayTable};
pub use visit::VisitTable;

/// What the rows of one table are sealed with; it holds no key.
#[derive(Serialize, Deserialize)]
pub struct Sealer {
    /// Days and hours of the period.
    pub calendar: Arc<Calendar>,
    /// The days whose rows are sealed; the others are held back.
    pub taken: DaySet,
    /// What the rows are.
    pub of: Of,
}

/// What rows are, with the public facts that they need.
#[derive(Serialize, Deserialize)]
pub enum Of {
    /// Events.
    Events(Box<Places>),
    /// Web records.
    Web(#[serde(with = "crate::mapping::for_workers::sites")] Arc<SiteList>),
}

/// What the rows of one day and some whole persons became.
#[derive(Default, Serialize, Deserialize)]
pub struct SealedRows {
    /// The day.
    pub day: u8,
    /// The rows as they came, if the day is not sealed yet.
    pub held: Vec<Row>,
    /// Hours in districts.
    pub presence: Vec<presence::Presence>,
    /// Sightings.
    pub stays: Vec<Sighting>,
    /// Visits, and the counts of other web records.
    pub visits: Vec<session::Visit>,
    /// Rows that were rejected after sorting.
    pub dropped: Dropped,
    /// Records of listed sites that were no use of them.
    pub not_used: u64,
    /// Rows of subscribers who had too many for a person.
    pub of_machines: u64,
}

impl Sealer {
    /// Seals the sorted rows of one day and some whole persons.
    #[must_use]
    pub fn seal(&self, sort::Sorted { rows, of_machines }: sort::Sorted<'_>) -> SealedRows {
        let day = rows.first().map_or(0, |it| day_of(it.key));
        let mut sealed = SealedRows { day, of_machines, ..SealedRows::default() };
        let is_held = self.taken >> day & 1 == 0;
        match &self.of {
            Of::Web(_) if is_held => visit::hold(rows, &mut sealed),
            Of::Events(_) if is_held => sealed.held = rows.to_vec(),
            Of::Events(places) => places.seal(rows, &self.calendar, &mut sealed),
            Of::Web(sites) => visit::seal(rows, (&self.calendar, sites), &mut sealed),
        }
        sealed
    }
}
