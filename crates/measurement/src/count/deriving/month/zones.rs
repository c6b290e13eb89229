//! The rows of own zones: who was seen in one, and which trips began or ended there.
//!
//! A row has the number of a zone in place of its sector, and is repeated for each zone that has the sector. Zones that
//! a plan only filters by count as one place, so that a row in two of them counts once.
//! Proof: ../../bounding/tally.md. Source: products §10.

use publication::dimension::{Dimension, Role};

use super::rows::{Life, VISIT_GAP_STEPS_MAX, row_of_time};
use super::{Piece, Spot};
use crate::count::rows::derived_row::{DerivedRow, PASSER, RESIDENT, VISITOR, WORKER};

impl Life<'_> {
    /// Gives `each` every time in a zone, with its row: its pieces of one day, with at most 30 minutes between them.
    pub(super) fn in_zones(
        &self,
        seen: &mut Vec<(u32, u32)>,
        mut each: impl FnMut(&Piece, DerivedRow),
    ) {
        let zones = self.zones;
        seen.clear();
        for (at, piece) in (0..).zip(self.pieces) {
            seen.extend(zones.at(0, &piece.sector).iter().map(|it| (u32::from(*it), at)));
        }
        seen.sort_unstable();
        for own in seen.chunk_by(|one, other| one.0 == other.0) {
            let Ok(zone) = u16::try_from(own[0].0) else { continue };
            let pieces = own.iter().filter_map(|it| self.pieces.get(usize::try_from(it.1).ok()?));
            let mut pieces = pieces.peekable();
            while let Some(mut time) = pieces.next().copied() {
                let mut segment = self.segment_in(zone, &time);
                while let Some(next) = pieces.next_if(|it| {
                    it.day.number == time.day.number
                        && it.start.saturating_sub(time.end) <= VISIT_GAP_STEPS_MAX
                }) {
                    time.join(next);
                    segment = segment.min(self.segment_in(zone, next));
                }
                let row = row_of_time(&time).at(Role::Present, zone);
                each(&time, row.with(Dimension::ZoneSegment, segment));
            }
        }
    }

    /// What a zone is to the person during a piece; a stay at the home or workplace counts as such in any zone.
    pub(super) fn segment_in(&self, zone: u16, piece: &Piece) -> u8 {
        let anchors = &self.anchors;
        let is_in = |sector: Spot| self.zones.at(0, &sector).contains(&zone);
        if is_in(anchors.home_sector()) || piece.is_stay() && piece.is_at_home() {
            RESIDENT
        } else if anchors.work.is_some_and(|it| is_in(it.sector))
            || piece.is_stay() && anchors.is_work(piece.place)
        {
            WORKER
        } else if piece.is_stay() {
            VISITOR
        } else {
            PASSER
        }
    }
}
