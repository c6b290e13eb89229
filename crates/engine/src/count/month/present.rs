//! Present population: where a person is at each full hour of a day.
//!
//! Guarantee: there is at most one row an hour, and the rows of a day depend on no other day. So a day has the same
//! figures whenever it is counted. Proof: ../tally.md. Source: products §10; Eurostat multimno, present population.

use reference::Network;

use super::Piece;
use crate::count::derived_row::{DerivedRow, NO_SECTOR};
use crate::vault::stay::{DAYTIME, GAP_STEPS_MAX, SegmentKind};

/// Extends the first and the last piece of a day to midnight, if its mast serves the home and the silence has at most two
/// hours of daytime.
pub(super) fn rest_at_home(day: &mut [Piece], home: u16, network: &Network) {
    let rests = |it: &Piece, silence| {
        it.day.local.within(silence, DAYTIME) <= GAP_STEPS_MAX && it.serves(home, network)
    };
    if let Some(first) = day.first_mut().filter(|it| rests(it, 0..it.start)) {
        (first.start, first.kind) = (0, SegmentKind::Stay);
    }
    if let Some(last) = day.last_mut().filter(|it| rests(it, it.end..it.day.local.steps())) {
        (last.end, last.kind) = (last.day.local.steps(), SegmentKind::Stay);
    }
}

/// A packed row for each full hour, at the nearest piece of the day or the earlier of two; none where that has no sector.
pub(super) fn snapshots(day: &[Piece]) -> impl Iterator<Item = u64> {
    (0..24).filter_map(move |hour| {
        let span = day.first()?.day.local.span(hour..hour + 1);
        let away = |it: &&Piece| {
            it.start.saturating_sub(span.start).max(span.start.saturating_sub(it.end))
        };
        let piece = day.iter().min_by_key(away).filter(|it| it.sector != NO_SECTOR)?;
        let (weekend, day) = (piece.day.is_free, piece.day.number);
        let row = DerivedRow {
            sectors: [piece.sector, NO_SECTOR],
            weekend,
            day,
            hour,
            ..DerivedRow::default()
        };
        // The clocks skip an hour in spring.
        (!span.is_empty()).then(|| row.pack())
    })
}
