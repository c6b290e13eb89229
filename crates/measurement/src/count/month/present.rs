//! Present population: where a person is at each full hour of a day.
//!
//! Guarantee: there is at most one row an hour, whichever days are read. Proof: ../tally.md. Source: products §10.

use publication::dimension::Dimension;

use super::Piece;
use super::rows::{Life, row_of};

impl Life<'_> {
    /// Appends the packed rows of each day; `districts` is room for the person's habits.
    pub fn snapshots(&self, districts: &mut Vec<(u32, u32)>, rows: &mut Vec<u64>) {
        districts.clear();
        if self.ground.has_segments {
            self.find_habits(districts);
        }
        let segment = |it: &Piece| self.habit(districts, it).map_or(0, |it| it.segment);
        let days = self.pieces.chunk_by(|one, other| one.day.number == other.day.number);
        rows.extend(days.flat_map(|day| snapshots(day, segment)));
    }
}

/// A packed row for each full hour, at the nearest stay of the day or the earlier of two; none while the person is abroad.
fn snapshots(day: &[Piece], segment: impl Fn(&Piece) -> u8) -> impl Iterator<Item = u64> {
    (0..24).filter_map(move |hour| {
        let span = day.first()?.day.local.span(hour..hour + 1);
        let away = |it: &&Piece| {
            it.start.saturating_sub(span.start).max(span.start.saturating_sub(it.end))
        };
        let piece = day.iter().filter(|it| !it.is_pass()).min_by_key(away)?;
        // The clocks skip an hour in spring.
        let row = || row_of(piece, hour).with(Dimension::Segment, segment(piece)).pack();
        (piece.is_stay() && !span.is_empty()).then(row)
    })
}
