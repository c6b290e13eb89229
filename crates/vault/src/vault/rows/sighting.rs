//! Sightings: the rows of the table `stay`. Each says that a person was seen at one antenna from one step to another.
//!
//! Loading decides nothing about where somebody stayed. It only joins events at one antenna that are under 10 minutes
//! apart. Days of formats up to 8 have segments at masts instead, and are read as sightings of whole masts.
//! Source: products §10.

use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, UInt8Array, UInt16Array, UInt32Array};
use arrow::datatypes::{DataType, Schema};
use error::Result;
use serde::{Deserialize, Serialize};

use super::stay::{ABROAD, HOUR_STEPS, STAY_STEPS_MIN, Segment, SegmentKind, StayRow};
use crate::vault::table::column;

/// 10 minutes: events at one antenna that are less far apart are one sighting, since nobody stays elsewhere between them.
pub const JOIN_SECONDS: u32 = 600;

/// 8: the most sightings that lie wholly within one step. More antennas in five minutes say nothing more of a place.
pub const WITHIN_A_STEP_MAX: usize = 8;

/// The name of the column that days of formats up to 8 lack.
pub const ANTENNA: &str = "antenna";

/// The columns of a day. The first five also describe each sighting as a [`Segment`].
pub const COLUMNS: [(&str, DataType); 6] = [
    ("person", DataType::UInt32),
    ("start", DataType::UInt16),
    ("steps", DataType::UInt16),
    ("mast", DataType::UInt32),
    ("kind", DataType::UInt8),
    (ANTENNA, DataType::UInt8),
];

/// Whether a day has sightings at antennas, and not the segments of formats up to 8.
#[must_use]
pub fn has_antennas(schema: &Schema) -> bool {
    schema.column_with_name(ANTENNA).is_some()
}

/// The columns that a scan of a file must ask for. Without [`ANTENNA`], a new day would be read as an old one.
#[must_use]
pub fn columns_to_scan(schema: &Schema) -> Vec<&'static str> {
    let names = COLUMNS.iter().map(|(name, _)| *name);
    names.filter(|name| *name != ANTENNA || has_antennas(schema)).collect()
}

/// A time in which a person was seen at one antenna.
///
/// Those of a person and day are in order of time, and share no steps but their first and last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Sighting {
    /// The person.
    pub person: u32,
    /// The step of its first event, since the local day began and counted through a clock change.
    pub first: u16,
    /// The step of its last event.
    pub last: u16,
    /// The mast, a country ([`ABROAD`]), or [`OUTSIDE`](super::stay::OUTSIDE).
    pub mast: u32,
    /// The number of the antenna at its mast; 0 is the whole mast.
    pub antenna: u8,
}

impl Sighting {
    /// A sighting from the step `first` to the step `last`.
    #[must_use]
    #[inline]
    pub const fn new(person: u32, first: u16, last: u16, mast: u32, antenna: u8) -> Self {
        Self { person, first, last, mast, antenna }
    }

    /// The code of its country, if it lies abroad.
    #[must_use]
    #[inline]
    pub fn country(&self) -> Option<u16> {
        u16::try_from(self.mast ^ ABROAD).ok()
    }

    /// The sightings among some rows of a batch of the table at `path`, which has the [`columns_to_scan`].
    ///
    /// # Errors
    /// `F10` when the table has other columns.
    pub fn rows<'batch>(
        batch: &'batch RecordBatch,
        rows: Range<usize>,
        path: &Path,
    ) -> Result<impl Iterator<Item = Self> + use<'batch>> {
        let antennas = has_antennas(batch.schema_ref())
            .then(|| column::<UInt8Array>(batch, COLUMNS.len() - 1, path))
            .transpose()?;
        let stored = StayRow::rows(batch, rows.clone(), path)?.zip(rows);
        Ok(stored.filter(|(row, _)| !row.is_thinned).map(move |(row, position)| match antennas {
            Some(antennas) => Self::of_new_row(row.segment, antennas.value(position)),
            None => Self::of_old_segment(row.segment),
        }))
    }

    /// Sightings as the [`COLUMNS`] of a day.
    #[must_use]
    pub fn columns(rows: &[Self]) -> [ArrayRef; 6] {
        [
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|row| row.person))),
            Arc::new(UInt16Array::from_iter_values(rows.iter().map(|row| row.first))),
            Arc::new(UInt16Array::from_iter_values(rows.iter().map(Self::steps))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|row| row.mast))),
            Arc::new(UInt8Array::from_iter_values(rows.iter().map(|row| row.kind().code()))),
            Arc::new(UInt8Array::from_iter_values(rows.iter().map(|row| row.antenna))),
        ]
    }

    /// How many steps it touches.
    const fn steps(&self) -> u16 {
        self.last.saturating_sub(self.first).saturating_add(1)
    }

    /// What it shows by itself, for readers of [`Segment`]s.
    const fn kind(&self) -> SegmentKind {
        if self.mast & ABROAD != 0 {
            SegmentKind::Abroad
        } else if self.steps() > STAY_STEPS_MIN {
            SegmentKind::Stay
        } else {
            SegmentKind::Undetermined
        }
    }

    #[inline]
    const fn of_new_row(row: Segment, antenna: u8) -> Self {
        let last = row.start.saturating_add(row.steps.saturating_sub(1));
        Self::new(row.person, row.start, last, row.mast, antenna)
    }

    /// A segment ran between the boundaries of steps that were nearest to its first and its last event. If these were
    /// one, it was padded by a step on each side that was free.
    #[inline]
    const fn of_old_segment(segment: Segment) -> Self {
        let (start, end) = (segment.start, segment.end());
        let (first, last) = match segment.steps {
            0 | 1 => (start, start),
            2 => (start + 1, start + 1),
            // The boundary at midnight begins no step of this day, which a clock change may make longer or shorter.
            _ if end >= 23 * HOUR_STEPS && end % (HOUR_STEPS / 2) == 0 => (start, end - 1),
            _ => (start, end),
        };
        Self::new(segment.person, first, last, segment.mast, 0)
    }
}

#[cfg(test)]
mod tests {
    use arrow::datatypes::Field;

    use super::*;

    fn batch(columns: Vec<ArrayRef>) -> RecordBatch {
        let fields = COLUMNS.into_iter().map(|(name, kind)| Field::new(name, kind, false));
        let schema = Schema::new(fields.take(columns.len()).collect::<Vec<_>>());
        RecordBatch::try_new(Arc::new(schema), columns).unwrap()
    }

    fn read(batch: &RecordBatch, rows: Range<usize>) -> Vec<Sighting> {
        Sighting::rows(batch, rows, Path::new("")).unwrap().collect()
    }

    #[test]
    fn a_new_day_gives_back_its_sightings_and_reads_as_segments_too() {
        let written = [
            Sighting::new(7, 10, 10, 4, 2),
            Sighting::new(7, 10, 13, 5, 255),
            Sighting::new(8, 287, 287, ABROAD + 208, 0),
        ];
        let day = batch(Sighting::columns(&written).to_vec());
        assert_eq!(read(&day, 1..3), written[1..]);
        assert_eq!((written[2].country(), written[0].country()), (Some(208), None));
        assert_eq!(columns_to_scan(day.schema_ref()).last(), Some(&ANTENNA));
        let segments = Segment::rows(&day, 0..3, Path::new("")).unwrap();
        let segments: Vec<_> = segments.map(|row| (row.start, row.end(), row.kind)).collect();
        let expected = [
            (10, 11, SegmentKind::Undetermined),
            (10, 14, SegmentKind::Stay),
            (287, 288, SegmentKind::Abroad),
        ];
        assert_eq!(segments, expected);
    }

    #[test]
    fn an_old_day_is_read_without_its_padding_and_its_thinned_rows() {
        // A stay from 01:00 to 07:00, one event at 09:00, a stay from 20:00 to midnight, and a thinned copy of the first.
        let day = batch(vec![
            Arc::new(UInt32Array::from(vec![7; 4])),
            Arc::new(UInt16Array::from(vec![12, 107, 240, 12])),
            Arc::new(UInt16Array::from(vec![72, 2, 48, 72])),
            Arc::new(UInt32Array::from(vec![1, 2, 1, 1])),
            Arc::new(UInt8Array::from(vec![0, 2, 0, 4])),
        ]);
        let expected = [(12, 84, 1), (108, 108, 2), (240, 287, 1)];
        let expected = expected.map(|(first, last, mast)| Sighting::new(7, first, last, mast, 0));
        assert_eq!(read(&day, 0..4), expected);
        assert_eq!(columns_to_scan(day.schema_ref()), ["person", "start", "steps", "mast", "kind"]);
    }
}
