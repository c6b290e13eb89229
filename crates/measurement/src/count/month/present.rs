//! Present population: where a person is at each full hour of a day.
//!
//! Guarantee: there is at most one row an hour, whichever days are read. Proof: ../tally.md. Source: products §10.

use publication::dimension::Dimension;

use super::Piece;
use super::rows::{Habit, Life, row_of};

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
