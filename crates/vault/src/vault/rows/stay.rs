//! The days of the table `stay`, their steps of five minutes, and their rows as segments at masts.
//!
//! Formats up to 8 stored segments: runs of events at neighbouring masts. A day now has sightings (`sighting.rs`). Read
//! as a segment, a sighting covers each step that it touches, so it may share a step with the next. Source: products §10.

use std::ops::Range;
use std::path::{Path, PathBuf};

use arrow::array::{RecordBatch, UInt8Array, UInt16Array, UInt32Array};
use error::Code;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use publication::{Measure, View};
use serde::{Deserialize, Serialize};

use crate::keys::StayKey;
use crate::vault::table::{Source, column};
use error::{Error, Result};

/// 5 minutes: the finest time that is stored.
pub const STEP_MINUTES: u16 = 5;

/// The steps of an hour.
pub const HOUR_STEPS: u16 = 60 / STEP_MINUTES;

/// 15 minutes: the shortest stay.
pub const STAY_STEPS_MIN: u16 = 15 / STEP_MINUTES;

/// 12 for each loaded day: the most stays or trips of one person that a sum allows for. Its interval grows with this.
pub const STAYS_A_DAY_MAX: u64 = View::Stay.most_a_day(Measure::Rows);

/// 400 for each loaded day: the most kilometres of one person that a sum allows for.
pub const KILOMETRES_A_DAY_MAX: u64 = View::Trip.most_a_day(Measure::Kilometres);

/// 2 hours: the longest gap within a move, and the most daytime in a gap within a stay.
pub const GAP_STEPS_MAX: u16 = 2 * HOUR_STEPS;

/// 12 hours: the longest gap within a stay.
pub const NIGHT_GAP_STEPS_MAX: u16 = 12 * HOUR_STEPS;

/// The local hours in which a long silence ends a stay.
pub const DAYTIME: Range<u8> = 8..22;

/// 30 minutes: an event opens a spell if the last one was opened so long before.
pub const SPELL_SECONDS: u32 = 1_800;

/// The local hours whose spells say how well a person was seen.
pub const SPELL_HOURS: Range<u8> = 6..22;

/// 30 spells: whoever has so many in a day is seen all the time.
pub const SPELLS_MAX: u8 = 30;

/// In the place of a mast's number: this bit and the code of a country (ITU-T E.212).
pub const ABROAD: u32 = 1 << 30;

/// In the place of a mast's number: anywhere in the country but outside the geography. It is no country's code.
#[doc(hidden)]
pub const OUTSIDE: u32 = ABROAD | 1 << 16;

/// The sealed stays of a period.
#[derive(Clone, Debug)]
pub struct Stays {
    /// Sealed days, ascending.
    pub days: Vec<(Date, PathBuf)>,
    /// The night homes of earlier months; together sorted by person.
    pub earlier_homes: Vec<PathBuf>,
    /// How many months directly before this one they cover.
    pub months_linked: Option<u8>,
    /// The network that mast numbers point into.
    pub masts: Option<PathBuf>,
    /// The zone of local days and hours.
    pub zone: TimeZone,
    /// The persons who are visitors from abroad and did not object, ascending, each with the code of a country.
    pub guests: Vec<(u32, u16)>,
    /// The key of the days; `None` if it is missing.
    pub key: Option<StayKey>,
}

impl Stays {
    /// One of the days, to be read.
    #[must_use]
    pub const fn table<'day>(&'day self, path: &'day Path) -> Source<'day> {
        Source { path, key: self.key.as_ref() }
    }
}

impl Default for Stays {
    fn default() -> Self {
        Self {
            days: Vec::new(),
            earlier_homes: Vec::new(),
            months_linked: None,
            masts: None,
            zone: TimeZone::UTC,
            guests: Vec::new(),
            key: None,
        }
    }
}

/// What a person did during a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SegmentKind {
    /// Remained at one place for 15 minutes or more.
    Stay,
    /// Passed a place on the way to another.
    Move,
    /// Was seen briefly, and may have stayed or passed.
    Undetermined,
    /// Used a network of another country, or a mast outside the geography.
    Abroad,
}

impl SegmentKind {
    /// Its number in the vault.
    #[must_use]
    pub const fn code(self) -> u8 {
        match self {
            Self::Stay => 0,
            Self::Move => 1,
            Self::Undetermined => 2,
            Self::Abroad => 3,
        }
    }

    #[inline]
    const fn of(code: u8) -> Self {
        match code {
            0 => Self::Stay,
            1 => Self::Move,
            3 => Self::Abroad,
            _ => Self::Undetermined,
        }
    }
}

/// A time in which a person was seen at one place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Segment {
    /// The person.
    pub person: u32,
    /// Steps since the local day began, counted through a clock change.
    pub start: u16,
    /// Its length, at least one step.
    pub steps: u16,
    /// The mast with most of its time, or a country ([`ABROAD`]).
    pub mast: u32,
    /// What the person did.
    pub kind: SegmentKind,
}

impl Segment {
    /// The step after its last.
    #[must_use]
    #[inline]
    pub const fn end(&self) -> u16 {
        self.start.saturating_add(self.steps)
    }

    /// The code of its country, if it lies abroad.
    #[must_use]
    pub fn country(&self) -> Option<u16> {
        u16::try_from(self.mast ^ ABROAD).ok()
    }

    /// The segments among some rows of a batch of the table at `path`, without the thinned ones.
    ///
    /// # Errors
    /// `F10` when the table has other columns.
    pub fn rows<'batch>(
        batch: &'batch RecordBatch,
        rows: Range<usize>,
        path: &Path,
    ) -> Result<impl Iterator<Item = Self> + use<'batch>> {
        Ok(StayRow::rows(batch, rows, path)?.filter(|it| !it.is_thinned).map(|it| it.segment))
    }
}

/// A row of the table of stays. In formats 6 to 8 a person's day is there twice: as all its events show it, and as half of
/// its spells do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StayRow {
    /// The segment.
    pub segment: Segment,
    /// Whether it was found in half of the spells.
    pub is_thinned: bool,
    /// The spells that its day was found in, up to [`SPELLS_MAX`]; only in days of formats 6 to 8.
    pub spells: Option<u8>,
}

impl StayRow {
    /// Its value in the column `kind`: two bits of the kind, one for thinning, and five of one more than the spells.
    #[must_use]
    pub fn code(&self) -> u8 {
        let spells = self.spells.map_or(0, |it| it.min(SPELLS_MAX) + 1);
        self.segment.kind.code() | u8::from(self.is_thinned) << 2 | spells << 3
    }

    /// Some rows of a batch of the table at `path`.
    ///
    /// # Errors
    /// `F10` when the table has other columns.
    pub fn rows<'batch>(
        batch: &'batch RecordBatch,
        rows: Range<usize>,
        path: &Path,
    ) -> Result<impl Iterator<Item = Self> + use<'batch>> {
        let (person, mast): (&UInt32Array, &UInt32Array) =
            (column(batch, 0, path)?, column(batch, 3, path)?);
        let (start, steps): (&UInt16Array, &UInt16Array) =
            (column(batch, 1, path)?, column(batch, 2, path)?);
        let codes: &UInt8Array = column(batch, 4, path)?;
        let (person, mast) = (&person.values()[rows.clone()], &mast.values()[rows.clone()]);
        let (start, steps) = (&start.values()[rows.clone()], &steps.values()[rows.clone()]);
        let columns = person.iter().zip(mast).zip(start.iter().zip(steps));
        Ok(columns.zip(&codes.values()[rows]).map(
            |(((&person, &mast), (&start, &steps)), &code)| {
                let segment =
                    Segment { person, start, steps, mast, kind: SegmentKind::of(code & 3) };
                Self { segment, is_thinned: code & 4 != 0, spells: (code >> 3).checked_sub(1) }
            },
        ))
    }
}

/// The hours of a local day in steps: the day of a clock change has 23 or 25 hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalDay {
    /// The first hour whose start a change of the clocks moves.
    moved_from: u8,
    /// By how many steps it moves them.
    moved_by: i16,
}

impl LocalDay {
    /// The hours of `date` in `zone`.
    ///
    /// # Errors
    /// A fault when the zone cannot place the day.
    pub fn new(date: Date, zone: &TimeZone) -> Result<Self> {
        let fault = |cause| Error::fault_from(Code::F02, cause);
        let instant = |date: Date, hour: i8| zone.to_timestamp(date.at(hour, 0, 0, 0));
        let (midnight, next) = (instant(date, 0).map_err(fault)?, date.tomorrow().map_err(fault)?);
        let mut starts = [0; 25];
        for (hour, start) in (0..).zip(&mut starts) {
            let at = if hour < 24 { instant(date, hour) } else { instant(next, 0) };
            let minutes = at.map_err(fault)?.duration_since(midnight).as_mins();
            *start = u16::try_from(minutes).unwrap_or_default() / STEP_MINUTES;
        }
        let moved = |hour: u8| {
            starts[usize::from(hour)].wrapping_sub(u16::from(hour) * HOUR_STEPS).cast_signed()
        };
        let moved_from = (0..24).find(|hour| moved(*hour) != 0).unwrap_or(24);
        Ok(Self { moved_from, moved_by: moved(24) })
    }

    /// Its length in steps.
    #[must_use]
    #[inline]
    pub const fn steps(&self) -> u16 {
        (24 * HOUR_STEPS).saturating_add_signed(self.moved_by)
    }

    /// The local hour of a step; 23 from the last hour on.
    #[must_use]
    #[inline]
    pub fn hour(&self, step: u16) -> u8 {
        if self.moved_by == 0 {
            return u8::try_from(step / HOUR_STEPS).map_or(23, |it| it.min(23));
        }
        (1..24).rfind(|hour| self.span(*hour..24).start <= step).unwrap_or_default()
    }

    /// The steps of some local hours.
    #[must_use]
    #[inline]
    pub fn span(&self, hours: Range<u8>) -> Range<u16> {
        let start = |hour: u8| {
            let moved = if hour < self.moved_from { 0 } else { self.moved_by };
            (u16::from(hour.min(24)) * HOUR_STEPS).saturating_add_signed(moved)
        };
        start(hours.start)..start(hours.end)
    }

    /// How many of `steps` lie in some local hours.
    #[must_use]
    #[inline]
    pub fn within(&self, steps: Range<u16>, hours: Range<u8>) -> u16 {
        let span = self.span(hours);
        steps.end.min(span.end).saturating_sub(steps.start.max(span.start))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_day_of_a_clock_change_has_an_hour_more_or_less() {
        let london = TimeZone::get("Europe/London").unwrap();
        let check = |date: &str, steps: u16, hours: [u8; 4]| {
            let day = LocalDay::new(date.parse().unwrap(), &london).unwrap();
            assert_eq!((day.steps(), [11, 12, 24, steps].map(|it| day.hour(it))), (steps, hours));
            assert_eq!(day.within(0..steps, DAYTIME), 14 * 12, "{date}");
        };
        check("2026-10-24", 288, [0, 1, 2, 23]);
        check("2026-10-25", 300, [0, 1, 1, 23]);
        check("2026-03-29", 276, [0, 2, 3, 23]);
    }
}
