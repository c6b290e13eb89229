//! The rows of `stay`, `trip` and `routine`, packed into one number each, and the cells that they are in.
//!
//! Each part of a row has its own bits and its own public table of cells. A row with a part that is on no code list is
//! in no cell. Proof: ../bounding/tally.md.

use std::ops::Range;

use error::Code;
use publication::dimension::{Codes, Dimension, NOWHERE, Role, bands};
use publication::model::{Holds, Values};
use publication::{Filter, Measure, View};
use serde::{Deserialize, Serialize};

use super::layout::{AMOUNT, COPY_OF_TRIP, DAY, HOUR, PARTS, find, mask, part, place};
pub use super::layout::{bits, take};
use super::terms::Term;
use super::weighting::{UNSEEN_UNITS, whole};
use error::{Error, Result};
use planning::plan::{PrivatePlan, snapshot_hours_in};

/// A row that is derived from a person's stays. A value too large for its bits becomes the largest that fits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DerivedRow(u64);

/// The number of a sector that is not known.
pub const NO_SECTOR: u16 = u16::MAX;

/// The hour of a row that has none. It is on no list, so the row is in no cell by hour or daypart.
pub const NO_HOUR: u8 = 31;

/// The same for the day, and for the length of a journey.
pub const NO_DAY: u8 = 31;
pub const NO_LENGTH: u8 = u8::MAX;
const _: () =
    assert!(!bands::LENGTHS_OF_STAY.edges().len().is_power_of_two(), "its bits need a spare value");

/// Positions in the code list of `segment`.
pub const RESIDENT: u8 = 0;
pub const WORKER: u8 = 1;
pub const VISITOR: u8 = 2;
pub const PASSER: u8 = 3;

/// The position of commutes in the code list of `purpose`.
pub const HOME_WORK: u8 = 0;

impl DerivedRow {
    #[inline]
    fn put(self, value: u16, at: &Range<u32>) -> Self {
        Self(self.0 & !(mask(at) << at.start) | u64::from(value).min(mask(at)) << at.start)
    }

    /// With the stored value of a dimension.
    #[inline]
    pub fn with(self, dimension: Dimension, value: impl Into<u16>) -> Self {
        self.put(value.into(), &bits(dimension))
    }

    /// With the band of a dimension that has a quantity; the first for one below all.
    #[inline]
    pub fn banded(self, dimension: Dimension, quantity: impl Into<f64>) -> Self {
        let Values::Bands(bands) = dimension.facts().values else { return self };
        self.with(dimension, bands.of(quantity.into()).unwrap_or_default())
    }

    /// With the sector of a place, or its zone where a plan names zones.
    #[inline]
    pub fn at(self, role: Role, number: impl Into<u16>) -> Self {
        self.put(number.into(), &place(role))
    }

    /// With what it adds to the measure that its plan sums.
    #[inline]
    pub fn adding(self, amount: u16) -> Self {
        self.put(amount, &AMOUNT)
    }

    /// With the unseen ones that it stands for, in the bits of a stay or of a routine.
    #[inline]
    pub fn standing_for(self, unseen: f32, bits: &Range<u32>) -> Self {
        let units = whole(f64::from(unseen) * f64::from(UNSEEN_UNITS));
        self.put(u16::try_from(units).unwrap_or_default(), bits)
    }

    /// The copy of a trip that stands for an unseen one.
    #[inline]
    pub fn as_copy(self) -> Self {
        self.put(1, &COPY_OF_TRIP)
    }

    /// The row of a number.
    #[inline]
    pub const fn unpack(row: u64) -> Self {
        Self(row)
    }

    /// The row as one number.
    #[inline]
    #[must_use]
    pub const fn pack(self) -> u64 {
        self.0
    }
}

/// The position of a packed row's day in the period, and its hour.
#[must_use]
pub fn time(row: u64) -> (usize, usize) {
    (take(row, &DAY), take(row, &HOUR))
}

/// Refuses `rows` and filters that the view of a plan does not have, and a dimension that is named twice.
pub fn check_dimensions(plan: &PrivatePlan, rows: &[Dimension]) -> Result<()> {
    let lacks = |it: &Dimension| !plan.view.has(Holds::Bin(*it));
    if rows.iter().any(lacks) || (1..rows.len()).any(|at| rows[..at].contains(&rows[at])) {
        return Err(no_such(plan.view, &format!("grouped by {rows:?}")));
    }
    let mut filters = plan.filters.iter().map(|it| it.dimension);
    let wrong = filters.find(|it| !it.partitions_people() && lacks(it));
    wrong.map_or(Ok(()), |it| Err(no_such(plan.view, &format!("filtered by {it}"))))
}

/// The refusal of something that the rows of a view cannot be.
pub fn no_such(view: View, what: &str) -> Error {
    let sums = Measure::ALL.into_iter().filter(|it| view.has(Holds::Amount(*it)));
    let names: Vec<&str> =
        view.dimensions().map(Dimension::name).chain(sums.map(Measure::name)).collect();
    Error::policy(Code::P03, format!("rows of view {view:?} cannot be {what}"))
        .allowed(format!("{}, each once", names.join(", ")))
}

/// What each part of a row adds to its cell, or [`NOWHERE`]; empty for a part that no term reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DerivedLookups([Vec<u32>; PARTS.len()]);

impl DerivedLookups {
    /// The tables for a family of `plan` with these rows.
    ///
    /// # Errors
    /// [`Error`] `P03` for a dimension that the view does not have, or one that is named twice; `P05` for more cells
    /// than can be numbered.
    pub fn of(plan: &PrivatePlan, rows: &[Dimension]) -> Result<Self> {
        let filters = || plan.filters.iter().filter(|it| !it.dimension.partitions_people());
        check_dimensions(plan, rows)?;
        plan.check_zones(rows)?;
        let (mut terms, cells) = Term::by(plan, rows)?;
        if cells >= NOWHERE.into() {
            return Err(Error::policy(
                Code::P05,
                "a table has more row cells than can be numbered",
            ));
        }
        terms.extend(filters().map(|it| Term::confined(plan, it)).collect::<Result<Vec<_>>>()?);
        if plan.view == View::Stay || plan.view.is_crossed() {
            let has_sectors = !plan.names(Dimension::Zone);
            terms.extend(has_sectors.then(|| Term::listed(plan, Dimension::PresentIn)));
            // Somebody who only passes has no stay, and counts only in a table that says so.
            if !rows.contains(&Dimension::Segment) {
                let bins = bands::STAYERS.map(str::to_owned).to_vec();
                terms.push(Term::confined(plan, &Filter { dimension: Dimension::Segment, bins })?);
            }
        }
        // An excursion has no night, and counts only in a table that says so.
        if plan.view.is_of_journeys() && !rows.contains(&Dimension::Journey) {
            let bins = vec![bands::JOURNEYS[1].to_owned()];
            terms.push(Term::confined(plan, &Filter { dimension: Dimension::Journey, bins })?);
        }
        // The row of a night has a day and no length, and that of its journey a length and no day.
        if plan.view.has_domestic_journeys() && !rows.contains(&Dimension::Day) {
            terms.extend(Dimension::LENGTH_OF_STAY.map(|length| Term::listed(plan, length)));
        }
        if plan.view == View::Present {
            let bins =
                snapshot_hours_in(rows, &plan.codes.dayparts()).iter().map(u8::to_string).collect();
            terms.push(Term::confined(plan, &Filter { dimension: Dimension::Hour, bins })?);
        }
        let table = |part: Range<u32>| {
            let own = terms.iter().filter(|it| part.contains(&bits(it.dimension()).start));
            let own: Vec<Term> = own.cloned().collect();
            if own.is_empty() { Vec::new() } else { table(&own, &part, &plan.codes) }
        };
        Ok(Self(PARTS.map(table)))
    }

    /// The cell of a packed row; `None` when a part of it is not on its code list.
    #[must_use]
    #[inline]
    pub fn cell(&self, row: u64) -> Option<u64> {
        let add = |at: usize| self.0[at].get(take(row, &PARTS[at])).map_or(0, |it| u64::from(*it));
        // Every cell is below `NOWHERE`.
        Some((0..PARTS.len()).map(add).sum()).filter(|it| *it < NOWHERE.into())
    }

    /// Writes the position and the cell of each row that has one; returns how many have.
    pub fn find(&self, rows: &[u64], room: &mut [(usize, u64)]) -> usize {
        let parts = PARTS.iter().zip(&self.0).filter(|(_, table)| !table.is_empty());
        // A loop for each number of parts keeps their tables in registers.
        match parts.map(|(bits, table)| (bits.start, &table[..])).collect::<Vec<_>>()[..] {
            [only] => find_by([only], rows, room),
            [first, second] => find_by([first, second], rows, room),
            [first, second, third] => find_by([first, second, third], rows, room),
            _ => find(rows, room, |row| self.cell(row)),
        }
    }
}

/// [`DerivedLookups::find`] by the first bit and the table of each part. A table has an entry for every value of its bits.
fn find_by<const N: usize>(
    parts: [(u32, &[u32]); N],
    rows: &[u64],
    room: &mut [(usize, u64)],
) -> usize {
    find(rows, room, |row| {
        let add = |(first_bit, table): &(u32, &[u32])| {
            let value =
                usize::try_from(row >> first_bit & 0xFFFF).unwrap_or_default() & (table.len() - 1);
            u64::from(table[value])
        };
        Some(parts.iter().map(add).sum()).filter(|cell| *cell < NOWHERE.into())
    })
}

/// What every value of a part of a row adds to its cell.
fn table(terms: &[Term], bits: &Range<u32>, codes: &Codes) -> Vec<u32> {
    let value = |row: u64, dimension: Dimension| codes.of_row(dimension, part(row, dimension));
    let cell = |own: u64| Term::cell(terms, |it| value(own << bits.start, it));
    (0..=mask(bits))
        .map(|it| cell(it).and_then(|it| it.try_into().ok()).unwrap_or(NOWHERE))
        .collect()
}
