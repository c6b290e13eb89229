//! Seals the table `stay`: the sightings among the plausible events of each person and day.
//!
//! A person with several devices is followed on one of them each day: one that left its first place if there is any,
//! and then the one with the most events. A tablet at home therefore does not interrupt a day at work.

use std::path::Path;

use arrow::array::{ArrayRef, RecordBatch};
use arrow::datatypes::DataType;
use reference::Network;
use serde::{Deserialize, Serialize};

use super::day::DayTable;
use super::joining::{self, AntennaId, Event};
use crate::places::cells::COARSE;
use crate::record::calendar::DaySet;
use error::Result;
use vault::sighting::{self, Sighting};
use vault::stay::ABROAD;

/// The sightings of people's days.
pub struct StayTable;

impl DayTable for StayTable {
    const NAME: &'static str = "stay";
    const IS_ENCRYPTED: bool = true;
    const COLUMNS: &'static [(&'static str, DataType)] = &sighting::COLUMNS;
    type Row = Sighting;

    fn columns(rows: &[Sighting]) -> impl Iterator<Item = ArrayRef> {
        Sighting::columns(rows).into_iter()
    }

    /// A day of an earlier format that gets more rows is thus written in the present one, as every count reads it.
    fn rows(batch: &RecordBatch, path: &Path) -> Result<Vec<Sighting>> {
        Ok(Sighting::rows(batch, 0..batch.num_rows(), path)?.collect())
    }

    /// The events behind stored sightings are gone, so a person's day is kept whole when more rows of it are replayed.
    fn order(row: &Sighting) -> (u32, u32, u8) {
        (row.person, 0, 0)
    }
}

/// The masts that events are at.
#[derive(Serialize, Deserialize)]
pub struct Masts {
    /// All masts of the period.
    pub network: Network,
    /// The antenna of each deployment; none at a sensitive place.
    pub of_deployment: Vec<Option<AntennaId>>,
    /// Whether the people at each mast are outside the geography.
    pub is_outside: Vec<bool>,
}

/// The public facts that sightings are made with.
#[derive(Serialize, Deserialize)]
pub struct StayGround {
    /// Where events are.
    pub masts: Masts,
    /// The days that get sightings.
    pub days: DaySet,
}

impl StayGround {
    /// Whether the people at a deployment are outside the geography.
    pub fn is_outside(&self, deployment: usize) -> bool {
        let place = self.masts.of_deployment.get(deployment).copied().flatten();
        place.and_then(|place| self.masts.is_outside.get(usize::try_from(place.mast).ok()?))
            == Some(&true)
    }
}

/// Makes the sightings of one person and day after another.
pub struct StaySealer<'ground> {
    ground: &'ground StayGround,
    /// The events of the device that is followed so far, and of the one that is compared with it.
    followed: Vec<Event>,
    other: Vec<Event>,
}

impl<'ground> StaySealer<'ground> {
    /// Starts with nothing.
    pub const fn new(ground: &'ground StayGround) -> Self {
        Self { ground, followed: Vec::new(), other: Vec::new() }
    }

    /// Takes the events of one of a person's devices, ascending: second and number of the deployment.
    pub fn take_device(&mut self, events: &[(u32, u32)]) {
        let Masts { network, of_deployment, .. } = &self.ground.masts;
        self.other.clear();
        self.other.extend(events.iter().filter_map(|&(second, deployment)| {
            let place = match deployment & !COARSE {
                country if country & ABROAD != 0 => AntennaId { mast: country, antenna: 0 },
                number => (*of_deployment.get(usize::try_from(number).ok()?)?)?,
            };
            Some(Event { second, place })
        }));
        let rank = |all: &[Event]| {
            let has_left =
                all.iter().any(|event| !network.are_near(all[0].place.mast, event.place.mast));
            (has_left, all.len())
        };
        if self.followed.is_empty() || rank(&self.other) > rank(&self.followed) {
            std::mem::swap(&mut self.followed, &mut self.other);
        }
    }

    /// Appends the sightings of the person whose devices were taken.
    pub fn end_day(&mut self, (day, person): (u8, u32), out: &mut Vec<Sighting>) {
        if self.ground.days >> day & 1 == 1 {
            joining::join(person, &mut self.followed, out);
        }
        self.followed.clear();
    }
}
