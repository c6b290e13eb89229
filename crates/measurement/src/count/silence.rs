//! What one person's silences may hide, and which of their visits stand for that.
//!
//! A phone has 4 spells on each of 7 days, and none on 7 others. Chance would leave hardly one of them silent, so it is
//! off on about half of all days, and each visit stands for one on such a day. On the other days u = 1/4 − 1/30 = 0.22,
//! so with c = 8 a glimpse weighs 2 × (1 + 8 × 0.22) = 5.5. Proof: tally.md. Source: products §10.

use vault::stay::SPELLS_MAX;

use super::layout::{TRACE_OF_STAY, TRACE_OF_TRIP, take};

/// The units of u in one.
pub const UNSEEN_UNITS: u16 = 4_096;

/// The units of c in one.
pub(super) const CONSTANT_UNITS: u16 = 100;

/// Weights grow no further for a phone that is used, or is on, less often than on one day in four.
const SPELLS_MIN: f64 = 0.25;
const SHARE_ON_MIN: f64 = 0.25;

/// The nearest integer.
#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "it saturates")]
pub(crate) fn whole(value: f64) -> i32 {
    value.round() as i32
}

/// How a visit was seen, which says what it may stand for. A trip has the later of the traces at its ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trace {
    /// In several spells. Visits so long, or with so busy a phone, are missed only with their whole day.
    #[default]
    Clear,
    /// At a place where the person is on most days. Only the days on which the phone was silent then can hide one.
    Regular,
    /// In a single spell. With a little less luck it would have been missed, and others were.
    Glimpse,
    /// Near the home, or near the workplace on a day at work, where a glimpse passes for an echo and is lost too.
    Nearby,
}

impl Trace {
    pub const ALL: [Self; 4] = [Self::Clear, Self::Regular, Self::Glimpse, Self::Nearby];

    pub const fn code(self) -> u16 {
        match self {
            Self::Clear => 0,
            Self::Regular => 1,
            Self::Glimpse => 2,
            Self::Nearby => 3,
        }
    }

    /// That of a packed trip or stay.
    #[inline]
    pub fn of(row: u64, is_trip: bool) -> Self {
        let code = take(row, if is_trip { &TRACE_OF_TRIP } else { &TRACE_OF_STAY });
        Self::ALL[code & 3]
    }
}

/// What one person's silences may hide, in the units of u.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Silence {
    /// u = 1/n − 1/30, with the n spells of a day on which the phone is on; times all days over such days.
    pub unseen: u16,
    /// The days on which the phone is off, for each on which it is on.
    pub days_off: u16,
    /// The days at regular places that silences hid, for each one that was seen.
    pub missed_days: u16,
}

impl Silence {
    pub const NONE: Self = Self { unseen: 0, days_off: 0, missed_days: 0 };

    /// That of somebody with so many `spells` on an average day, who is seen on this share of days.
    pub fn of(spells: f64, share_seen: f64, missed_days: f64) -> Self {
        // A phone that is on has a day without a spell by chance too: it is seen on 1 − e^−n of such days.
        let seen_if_on = |share_on: f64| -(-spells / share_on).exp_m1();
        let share_on = (0..4)
            .fold(1.0_f64, |share_on, _| (share_seen / seen_if_on(share_on)).min(1.0))
            .max(SHARE_ON_MIN);
        let unseen = 1.0 / spells.max(SPELLS_MIN) - 1.0 / (share_on * f64::from(SPELLS_MAX));
        let units = |value: f64| {
            u16::try_from(whole(value.max(0.0) * f64::from(UNSEEN_UNITS))).unwrap_or(u16::MAX)
        };
        Self {
            unseen: units(unseen),
            days_off: units(1.0 / share_on - 1.0),
            missed_days: units(missed_days),
        }
    }

    /// What a row with this trace stands for beside itself, in the units of a weight; its c is in hundredths.
    #[inline]
    pub fn added(self, trace: Trace, constant: u64) -> u64 {
        let days = if trace == Trace::Regular { self.missed_days } else { self.days_off };
        let within_days =
            if trace >= Trace::Glimpse { constant * u64::from(self.unseen) } else { 0 };
        u64::from(CONSTANT_UNITS) * u64::from(days) + within_days
    }

    /// The nearest number of days that were missed at a regular place where so many were seen.
    pub fn missed_beside(self, days_seen: u32) -> u32 {
        let units = u32::from(UNSEEN_UNITS);
        (days_seen * u32::from(self.missed_days) + units / 2) / units
    }

    pub fn pack(self) -> u64 {
        [self.missed_days, self.days_off, self.unseen]
            .into_iter()
            .fold(0, |packed, part| packed << 16 | u64::from(part))
    }

    pub fn unpack(packed: u64) -> Self {
        let [unseen, days_off, missed_days] =
            [0, 16, 32].map(|bit| u16::try_from(packed >> bit & 0xFFFF).unwrap_or_default());
        Self { unseen, days_off, missed_days }
    }
}
