//! Present population: where a person is at each full hour of a day.
//!
//! Guarantee: there is at most one row an hour, whichever days are read. Proof: ../tally.md. Source: products §10.

use super::Piece;
use crate::count::derived_row::{DerivedRow, NO_SECTOR};

/// A packed row for each full hour, at the nearest stay of the day or the earlier of two; none while the person is abroad.
pub(super) fn snapshots(day: &[Piece]) -> impl Iterator<Item = u64> {
    (0..24).filter_map(move |hour| {
        let span = day.first()?.day.local.span(hour..hour + 1);
        let away = |it: &&Piece| {
            it.start.saturating_sub(span.start).max(span.start.saturating_sub(it.end))
        };
        let piece = day.iter().filter(|it| !it.is_pass()).min_by_key(away)?;
        let (weekend, day) = (piece.day.is_free, piece.day.number);
        let row = DerivedRow {
            sectors: [piece.sector, NO_SECTOR],
            weekend,
            day,
            hour,
            ..DerivedRow::default()
        };
        // The clocks skip an hour in spring.
        (piece.is_stay() && !span.is_empty()).then(|| row.pack())
    })
}
