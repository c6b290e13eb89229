//! Present population: where a person is at each full hour of a day.
//!
//! Guarantee: a person is in at most one place an hour, whichever days are read. Proof: ../../bounding/tally.md. Source: products §10.

use std::hint::select_unpredictable;
use std::ops::RangeInclusive;

use publication::dimension::Dimension;
use reference::coin;
use vault::stay::HOUR_STEPS;

use super::rows::{Habit, Life, row_of};
use crate::count::rows::derived_row::{DerivedRow, VISITOR, WORKER, time};
use crate::count::rows::layout::{AMOUNT, HOUR, mask, part};

/// The hours at which a silence says nothing about where somebody is. At night, a silent phone is mostly at home.
const ACTIVE_HOURS: RangeInclusive<usize> = 9..=22;

/// For each day of the month, a bit for each full hour near which the phone was seen.
pub type SeenHours = [u32; 32];

/// A bit for each hour of a day.
pub const EVERY_HOUR: u32 = (1 << 24) - 1;

/// One person's rows by hour and day, for an average day.
pub struct HourGrid {
    /// Where the row of each hour and day is.
    positions: [[u16; 32]; 32],
    /// For each hour and kind of day, a bit for each day with a row.
    days: [[u32; 2]; 32],
    /// For each active hour, a bit for each day on which the phone was seen near it.
    seen_days: [u32; 32],
}

/// The positions of the set bits, ascending.
fn ones(mut bits: u32) -> impl Iterator<Item = u16> + Clone {
    std::iter::from_fn(move || {
        let lowest = bits.trailing_zeros();
        bits &= bits.checked_sub(1)?;
        lowest.try_into().ok()
    })
}

impl HourGrid {
    pub fn of(rows: &[u64], seen_hours: &SeenHours) -> Self {
        let mut grid = Self { positions: [[0; 32]; 32], days: [[0; 2]; 32], seen_days: [0; 32] };
        for (position, &row) in (0..).zip(rows) {
            let (day, hour) = time(row);
            grid.positions[hour][day] = position;
            grid.days[hour][part(row, Dimension::DayType)] |= 1 << day;
        }
        for hour in ACTIVE_HOURS {
            grid.seen_days[hour] =
                seen_hours.iter().rfold(0, |later, seen| later << 1 | seen >> hour & 1);
        }
        grid
    }

    /// Each active hour with the days of one kind, and then of the other.
    fn groups(&self) -> impl Iterator<Item = (usize, u32)> {
        ACTIVE_HOURS.flat_map(|hour| self.days[hour].map(|days| (hour, days)))
    }

    /// The share of the active hours with a row near which the phone was seen.
    fn share_seen(&self) -> f64 {
        let hours: u32 = self.groups().map(|(_, days)| days.count_ones()).sum();
        let seen: u32 =
            self.groups().map(|(hour, days)| (days & self.seen_days[hour]).count_ones()).sum();
        f64::from(seen) / f64::from(hours)
    }

    /// For an average day, moves the row of each silent hour to where the person was seen at that hour on a day of the same kind.
    ///
    /// A silent phone would stay where it was last seen, mostly at home, and half of every crowd would be missing. Take somebody
    /// who is seen near 20:00 on 4 of 20 weekdays: three times at home and once at a stadium. The 16 silent days repeat these
    /// four in turn, which gives 15 evenings at home and 5 at the stadium. That makes up for the four of five such fans whose
    /// phones were silent at the match. Nobody is moved to a place and hour at which they had no row.
    ///
    /// Days at work are repeated too, or a third of all workers would stay at home. But a phone that is seen in most hours
    /// would hardly have missed a whole working day, so its silence is a day off.
    pub fn impute_silent_hours(&self, rows: &mut [u64], token: u32) {
        let misses_no_work = self.share_seen() > 0.5;
        // The turn begins at random, so that early days weigh no more than late ones.
        let first = usize::try_from(coin(token, 1 << 28) % (1 << 30)).unwrap_or_default();
        let mut donors = [0; 32];
        for (hour, days) in self.groups() {
            let position = |day: u16| usize::from(self.positions[hour][usize::from(day)]);
            let mut count = 0;
            for day in ones(days & self.seen_days[hour]) {
                donors[count] = rows[position(day)];
                count += 1;
            }
            let Some(mut turn) = first.checked_rem(count) else { continue };
            for day in ones(days & !self.seen_days[hour]) {
                let (donor, row) = (donors[turn], &mut rows[position(day)]);
                turn = select_unpredictable(turn + 1 == count, 0, turn + 1);
                let is_at_work = part(donor, Dimension::Segment) == usize::from(WORKER);
                let moved = DerivedRow::unpack(donor).with(Dimension::Day, day).pack();
                *row = select_unpredictable(is_at_work & misses_no_work, *row, moved);
            }
        }
    }

    /// Repeats a visitor's rows for the visitors who were not seen at that hour on any day; they matter only in a few days.
    ///
    /// A phone that is seen near 3 of 10 hours shows at 20:00 on one of 3 weekdays with the chance 1 − 0.7³ = 0.66, so such a row
    /// counts 1.5 times. In 20 weekdays the chance is 0.999.
    /// The person's rows begin at `first`.
    pub fn add_unseen_visitors(&self, rows: &mut Vec<u64>, first: usize, token: u32) {
        const WEIGHT_MAX: f64 = 3.0;
        let silent = 1.0 - self.share_seen();
        // Fractions of rows add up, from a random start.
        let mut owed =
            f64::from(u16::try_from(coin(token, 1 << 28 | 1) % 1_000).unwrap_or_default()) / 1e3;
        for position in first..rows.len() {
            let row = rows[position];
            if part(row, Dimension::Segment) != usize::from(VISITOR) {
                continue;
            }
            let hour = part(row, Dimension::Hour);
            let days = self.days[hour][part(row, Dimension::DayType)];
            if days & self.seen_days[hour] == 0 {
                continue;
            }
            let never_seen: f64 = ones(days).map(|_| silent).product();
            owed += (1.0 / (1.0 - never_seen)).min(WEIGHT_MAX) - 1.0;
            while owed >= 1.0 {
                rows.push(row);
                owed -= 1.0;
            }
        }
    }
}

/// Joins a person's rows from `first` on that differ only in their day; the amount of a row becomes its number of days.
///
/// Somebody at home at 03:00 on 20 weekdays has one row of 20. A month has some 700 rows and a tenth as many different ones, and
/// every table would read them all.
pub fn join_days(rows: &mut Vec<u64>, first: usize) {
    // Where the last row of each hash went. Two that collide stay apart, and their amounts still add up.
    let (mut positions, mut joined) = ([first; 256], first);
    for at in first..rows.len() {
        let row = DerivedRow::unpack(rows[at]).with(Dimension::Day, 0_u8).pack();
        let position =
            &mut positions[usize::from(row.wrapping_mul(0x9E37_79B9_7F4A_7C15).to_be_bytes()[0])];
        if *position < joined && rows[*position] & !mask(&AMOUNT) == row {
            rows[*position] += 1;
        } else {
            (*position, rows[joined]) = (joined, row + 1);
            joined += 1;
        }
    }
    rows.truncate(joined);
}

impl Life<'_> {
    /// Appends a packed row for each day and each of these `hours`, at the nearest stay of the day or the earlier of two; none
    /// while the person is abroad.
    pub fn snapshots(&self, habits: &[Habit], hours: u32, rows: &mut Vec<u64>) {
        for day in self.pieces.chunk_by(|one, other| one.day.number == other.day.number) {
            let local = day[0].day.local;
            // Each hour is taken from these once.
            let mut left = hours;
            if local.steps() < 24 * HOUR_STEPS {
                // The clocks skip an hour in spring.
                left &= !(0..24)
                    .filter(|hour| local.span(*hour..hour + 1).is_empty())
                    .fold(0, |all, hour| all | 1 << hour);
            }
            let mut pieces = day.iter().filter(|it| !it.is_pass()).peekable();
            while let Some(piece) = pieces.next() {
                let last =
                    pieces.peek().map_or(23, |next| local.hour(piece.end.midpoint(next.start)));
                let own = left & ((2 << last) - 1);
                left -= own;
                if own != 0 && piece.is_stay() {
                    let segment = Habit::at(habits, piece).map_or(0, |it| it.segment);
                    let row = row_of(piece, 0).with(Dimension::Segment, segment);
                    let (first, count) = (own.trailing_zeros(), own.count_ones());
                    let at = |hour: u32| row.pack() | u64::from(hour) << HOUR.start;
                    // Consecutive hours are written without a branch for each.
                    if own.ilog2() + 1 == first + count {
                        rows.extend((first..first + count).map(at));
                    } else {
                        rows.extend(ones(own).map(u32::from).map(at));
                    }
                }
            }
        }
    }
}
