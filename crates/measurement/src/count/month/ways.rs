//! The length and the time of the way between two masts. Both are public, and people go the same ways again and again,
//! so the latest are remembered. Proof: ../tally.md.

use std::cell::Cell;

use reference::Network;
use vault::stay::{OUTSIDE, STEP_MINUTES};

use crate::count::weighting::whole;

/// 1,024 ways: more than one person goes in a month, and they fit the nearest cache.
const BITS: u32 = 10;

/// 15 km: where somebody was outside the geography is not stored, so the way there takes as long as a usual commute.
const ACROSS_BORDER_M: f64 = 15_000.0;

/// The way from one mast to another.
#[derive(Clone, Copy)]
pub struct Way {
    pub metres: f64,
    /// The minutes of a trip: 13 for 2 km, 26 for 10 km and 65 for 50 km.
    pub minutes: f64,
    /// The same in the nearest number of steps.
    pub steps: usize,
}

impl Way {
    pub fn of(metres: f64) -> Self {
        let kilometres = metres / 1e3;
        let minutes = 5.0 + 5.0 * kilometres.sqrt() + kilometres / 2.0;
        let steps = whole(minutes / f64::from(STEP_MINUTES)).try_into().unwrap_or_default();
        Self { metres, minutes, steps }
    }
}

/// The latest ways of one network, each with its two masts.
pub struct Ways(Vec<Cell<Option<(u64, Way)>>>);

impl Default for Ways {
    fn default() -> Self {
        Self(vec![Cell::new(None); 1 << BITS])
    }
}

impl Ways {
    #[inline]
    pub fn between(&self, from: u32, to: u32, network: &Network) -> Way {
        let masts = u64::from(from.min(to)) << 32 | u64::from(from.max(to));
        let slot = masts.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> (64 - BITS);
        let slot = &self.0[usize::try_from(slot).unwrap_or_default()];
        if let Some((_, way)) = slot.get().filter(|(known, _)| *known == masts) {
            return way;
        }
        let crosses_border = (from == OUTSIDE) != (to == OUTSIDE);
        let way =
            Way::of(if crosses_border { ACROSS_BORDER_M } else { network.distance_m(from, to) });
        slot.set(Some((masts, way)));
        way
    }
}
