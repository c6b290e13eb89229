//! Seals stays from the plausible events of each person and day.
//!
//! A person with several devices is followed on one of them each day: one that left its first place if there is any,
//! and then the one with the most events. A tablet at home therefore does not interrupt a day at work.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, UInt8Array, UInt16Array, UInt32Array};
use arrow::datatypes::DataType;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use reference::Network;
use serde::{Deserialize, Serialize};

use super::day::DayTable;
use super::segment::{Segmenter, Sighting};
use super::spells;
use crate::places::cells::COARSE;
use error::Result;
use vault::stay::{ABROAD, LocalDay, StayRow};

/// The segments of people's days.
pub struct StayTable;

impl DayTable for StayTable {
    const NAME: &'static str = "stay";
    const IS_ENCRYPTED: bool = true;
    const COLUMNS: &'static [(&'static str, DataType)] = &[
        ("person", DataType::UInt32),
        ("start", DataType::UInt16),
        ("steps", DataType::UInt16),
        ("mast", DataType::UInt32),
        ("kind", DataType::UInt8),
    ];
    type Row = StayRow;

    fn columns(rows: &[StayRow]) -> impl Iterator<Item = ArrayRef> {
        let all: [ArrayRef; _] = [
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.segment.person))),
            Arc::new(UInt16Array::from_iter_values(rows.iter().map(|it| it.segment.start))),
            Arc::new(UInt16Array::from_iter_values(rows.iter().map(|it| it.segment.steps))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.segment.mast))),
            Arc::new(UInt8Array::from_iter_values(rows.iter().map(StayRow::code))),
        ];
        all.into_iter()
    }

    fn rows(batch: &RecordBatch, path: &Path) -> Result<Vec<StayRow>> {
        Ok(StayRow::rows(batch, 0..batch.num_rows(), path)?.collect())
    }

    /// The events behind stored segments are gone, so a person's day is kept whole when more rows of it are replayed.
    fn order(row: &StayRow) -> (u32, u32, u8) {
        (row.segment.person, 0, 0)
    }
}

/// The masts that events are at.
#[derive(Serialize, Deserialize)]
pub struct Masts {
    /// All masts of the period.
    pub network: Network,
    /// The mast of each deployment; none at a sensitive place.
    pub of_deployment: Vec<Option<u32>>,
    /// Whether the people at each mast are outside the geography.
    pub is_outside: Vec<bool>,
}

/// The public facts that stays are found with.
#[derive(Serialize, Deserialize)]
pub struct StayGround {
    masts: Masts,
    /// The days that get stays, by number.
    days: BTreeMap<u8, LocalDay>,
}

impl StayGround {
    /// The ground of some days, each with its number and date.
    ///
    /// # Errors
    /// A fault when the zone cannot place a day.
    pub fn new(
        masts: Masts,
        days: impl Iterator<Item = (u8, Date)>,
        zone: &TimeZone,
    ) -> Result<Self> {
        let days = days.map(|(number, date)| Ok((number, LocalDay::new(date, zone)?)));
        Ok(Self { masts, days: days.collect::<Result<_>>()? })
    }

    /// Whether the people at a deployment are outside the geography.
    pub fn is_outside(&self, deployment: usize) -> bool {
        let mast = self.masts.of_deployment.get(deployment).copied().flatten();
        mast.and_then(|mast| self.masts.is_outside.get(usize::try_from(mast).ok()?)) == Some(&true)
    }
}

/// Finds the segments of one person and day after another.
pub struct StaySealer<'ground> {
    ground: &'ground StayGround,
    segmenter: Segmenter,
    /// The events of the device that is followed so far, and of the one that is compared with it.
    followed: Vec<Sighting>,
    other: Vec<Sighting>,
}

impl<'ground> StaySealer<'ground> {
    /// Starts with nothing.
    pub fn new(ground: &'ground StayGround) -> Self {
        Self { ground, segmenter: Segmenter::default(), followed: Vec::new(), other: Vec::new() }
    }

    /// Takes the events of one of a person's devices, ascending: second and number of the deployment.
    pub fn take_device(&mut self, events: &[(u32, u32)]) {
        let Masts { network, of_deployment, .. } = &self.ground.masts;
        self.other.clear();
        self.other.extend(events.iter().filter_map(|&(second, deployment)| {
            let mast = match deployment & !COARSE {
                country if country & ABROAD != 0 => country,
                own => (*of_deployment.get(usize::try_from(own).ok()?)?)?,
            };
            Some(Sighting { second, mast, is_coarse: deployment & COARSE != 0 })
        }));
        let rank = |all: &[Sighting]| {
            (all.iter().any(|it| !network.are_near(all[0].mast, it.mast)), all.len())
        };
        if self.followed.is_empty() || rank(&self.other) > rank(&self.followed) {
            std::mem::swap(&mut self.followed, &mut self.other);
        }
    }

    /// Appends the segments of the person whose devices were taken, and then those of half of the spells.
    pub fn end_day(&mut self, (day, person): (u8, u32), out: &mut Vec<StayRow>) {
        if let Some(&local) = self.ground.days.get(&day) {
            let [all, half] = spells::thin(&self.followed, local, &mut self.other);
            for (events, spells, is_thinned) in
                [(&self.followed, all, false), (&self.other, half, true)]
            {
                let found =
                    self.segmenter.segments(person, events, local, &self.ground.masts.network);
                out.extend(found.map(|segment| StayRow {
                    segment,
                    is_thinned,
                    spells: Some(spells),
                }));
            }
        }
        self.followed.clear();
    }
}
