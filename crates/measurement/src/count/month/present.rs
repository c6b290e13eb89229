//! Present population: where a person is at each full hour of a day.
//!
//! Guarantee: a person is in at most one place an hour, whichever days are read. Proof: ../tally.md. Source: products §10.

use std::ops::RangeInclusive;

use publication::dimension::Dimension;
use reference::coin;

use super::Piece;
use super::rows::{Habit, Life, row_of};
use crate::count::derived_row::{DerivedRow, VISITOR, WORKER, time};
use crate::count::layout::part;

/// The hours at which a silence says nothing about where somebody is. At night, a silent phone is mostly at home.
const ACTIVE_HOURS: RangeInclusive<usize> = 9..=22;

/// For each day of the month, a bit for each full hour near which the phone was seen.
pub type SeenHours = [u32; 32];

/// Hours times kinds of day.
const GROUPS: usize = 48;

/// The hour and kind of day of a row, if it is an active hour.
fn group(row: u64) -> Option<usize> {
    let hour = part(row, Dimension::Hour);
    ACTIVE_HOURS.contains(&hour).then(|| 2 * hour + part(row, Dimension::DayType))
}

fn is_seen(row: u64, seen_hours: &SeenHours) -> bool {
    let (day, hour) = time(row);
    seen_hours[day] >> hour & 1 == 1
}

/// For an average day, moves the row of each silent hour to where the person was seen at that hour on a day of the same kind.
///
/// A silent phone would stay where it was last seen, mostly at home, and half of every crowd would be missing. Take somebody
/// who is seen near 20:00 on 4 of 20 weekdays: three times at home and once at a stadium. The 16 silent days repeat these
/// four in turn, which gives 15 evenings at home and 5 at the stadium. That makes up for the four of five such fans whose
/// phones were silent at the match. Nobody is moved to a place and hour at which they had no row.
pub fn impute_silent_hours(rows: &mut [u64], seen_hours: &SeenHours, token: u32) {
    /// The rows of the days on which a person was seen at one hour, for one kind of day.
    #[derive(Clone, Copy, Default)]
    struct Donors {
        positions: [u16; 32],
        count: usize,
        given: usize,
    }
    let is_seen = |row| is_seen(row, seen_hours);
    let mut groups = [Donors::default(); GROUPS];
    for (position, &row) in (0..).zip(&*rows).filter(|(_, row)| is_seen(**row)) {
        let Some(donors) = group(row).map(|group| &mut groups[group]) else { continue };
        donors.positions[donors.count] = position;
        donors.count += 1;
    }
    // The turn begins at random, so that early days weigh no more than late ones.
    let first = usize::try_from(coin(token, 1 << 28) % (1 << 30)).unwrap_or_default();
    for position in 0..rows.len() {
        let row = rows[position];
        let donors = group(row).map(|group| &mut groups[group]);
        let Some(donors) = donors.filter(|donors| donors.count > 0 && !is_seen(row)) else {
            continue;
        };
        let donor = rows[usize::from(donors.positions[(first + donors.given) % donors.count])];
        donors.given += 1;
        // Long stays at work fill their own silences, so repeating them would count workers on their days off too.
        if part(donor, Dimension::Segment) == usize::from(WORKER) {
            continue;
        }
        let day = u16::try_from(part(row, Dimension::Day)).unwrap_or_default();
        rows[position] = DerivedRow::unpack(donor).with(Dimension::Day, day).pack();
    }
}

/// Repeats a visitor's rows for the visitors who were not seen at that hour on any day; they matter only in a few days.
///
/// A phone that is seen near 3 of 10 hours shows at 20:00 on one of 3 weekdays with the chance 1 − 0.7³ = 0.66, so such a row
/// counts 1.5 times. In 20 weekdays the chance is 0.999. The person's rows begin at `first`.
pub fn add_unseen_visitors(rows: &mut Vec<u64>, first: usize, seen_hours: &SeenHours, token: u32) {
    const WEIGHT_MAX: f64 = 3.0;
    let (mut days, mut seen_days) = ([0_u16; GROUPS], [0_u16; GROUPS]);
    for &row in &rows[first..] {
        let Some(group) = group(row) else { continue };
        days[group] += 1;
        seen_days[group] += u16::from(is_seen(row, seen_hours));
    }
    let [hours, seen] = [days, seen_days].map(|counts| f64::from(counts.iter().sum::<u16>()));
    // Fractions of rows add up, from a random start.
    let mut owed =
        f64::from(u16::try_from(coin(token, 1 << 28 | 1) % 1_000).unwrap_or_default()) / 1e3;
    for position in first..rows.len() {
        let row = rows[position];
        let is_visitor = part(row, Dimension::Segment) == usize::from(VISITOR);
        let Some(group) = group(row).filter(|group| is_visitor && seen_days[*group] > 0) else {
            continue;
        };
        let never_seen: f64 = (0..days[group]).map(|_| 1.0 - seen / hours).product();
        owed += (1.0 / (1.0 - never_seen)).min(WEIGHT_MAX) - 1.0;
        while owed >= 1.0 {
            rows.push(row);
            owed -= 1.0;
        }
    }
}

impl Life<'_> {
    /// Appends the packed rows of each day.
    pub fn snapshots(&self, habits: &[Habit], rows: &mut Vec<u64>) {
        let segment = |it: &Piece| self.habit(habits, it).map_or(0, |it| it.segment);
        let days = self.pieces.chunk_by(|one, other| one.day.number == other.day.number);
        for day in days {
            append(day, segment, rows);
        }
    }
}

/// Appends a packed row for each full hour, at the nearest stay of the day or the earlier of two; none while the person is
/// abroad.
fn append(day: &[Piece], segment: impl Fn(&Piece) -> u8, rows: &mut Vec<u64>) {
    let Some(local) = day.first().map(|it| &it.day.local) else { return };
    let mut starts = [0; 25];
    (0..).zip(&mut starts).for_each(|(hour, start)| *start = local.span(hour..hour).start);
    // For each hour, the steps to the nearest piece, and below them its position.
    let mut nearest = [u32::MAX; 24];
    for (at, piece) in (0..=u16::MAX).zip(day).filter(|it| !it.1.is_pass()) {
        for (nearest, &start) in nearest.iter_mut().zip(&starts) {
            let away = piece.start.saturating_sub(start).max(start.saturating_sub(piece.end));
            *nearest = (*nearest).min(u32::from(away) << 16 | u32::from(at));
        }
    }
    let mut last = None;
    for ((hour, nearest), span) in (0_u8..).zip(nearest).zip(starts.windows(2)) {
        let at = usize::try_from(nearest & 0xFFFF).unwrap_or(usize::MAX);
        // The clocks skip an hour in spring.
        let Some(piece) = day.get(at).filter(|it| it.is_stay() && span[0] < span[1]) else {
            continue;
        };
        last.take_if(|it: &mut (usize, _)| it.0 != at);
        let of_piece = || (at, row_of(piece, 0).with(Dimension::Segment, segment(piece)));
        rows.push(last.get_or_insert_with(of_piece).1.with(Dimension::Hour, hour).pack());
    }
}
