//! A web record while it is sorted by time, before its burst decides whether it belongs to a visit.
//!
//! As a [`Row`]: the key is `day:6 person:27 millisecond:27 role:4`, the payload `size:15 lasted:17`, and the activity
//! `1 qualifies:1 log:2 party:28`. Rows that are decided have no activity. Only these are ever stored.

use crate::mapping::LogKind;
use crate::record::sort_key::{Key, Row, SECONDS_MAX};

const IS_CALL: u32 = 1 << 31;
const QUALIFIES: u32 = 1 << 30;
const LOG_UNIT: u32 = 1 << 28;
const LOGS: [Option<LogKind>; 4] =
    [None, Some(LogKind::PageViews), Some(LogKind::Flows), Some(LogKind::Dns)];

/// The numbers of listed sites lie below it.
const FIRST_UNLISTED: u32 = 1 << 16;

/// Sizes are kept in steps of 500 bytes, up to 16 MB.
const STEP_BYTES: u32 = 500;
const STEPS_MAX: u32 = (1 << 15) - 1;

/// What a call to a host says about use. Calls of one instant are sorted in this order, so the likeliest cause is first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// Any host of a sensitive site.
    Sensitive,
    /// People open it, and few sites embed it: `www.argos.co.uk`.
    Entry,
    /// People open it, and many sites embed it: `www.facebook.com`.
    Dual,
    /// The same of a platform, which phones call all day: `www.google.com`.
    PlatformDual,
    /// Only its own site or app calls it: `gql.reddit.com`.
    Own,
    /// Nobody opens it, and many sites embed it: `graph.facebook.com`.
    Support,
    /// Any other host of a platform.
    PlatformSupport,
    /// Advertising, measurement and shared delivery; it has no party.
    ThirdParty,
    /// What a device calls by itself.
    Background,
    /// The probe saw no name.
    Unreadable,
}

impl Role {
    const ALL: [Self; 10] = [
        Self::Sensitive,
        Self::Entry,
        Self::Dual,
        Self::PlatformDual,
        Self::Own,
        Self::Support,
        Self::PlatformSupport,
        Self::ThirdParty,
        Self::Background,
        Self::Unreadable,
    ];

    /// Whether people open such a host.
    pub const fn is_opened(self) -> bool {
        matches!(self, Self::Entry | Self::Dual | Self::PlatformDual)
    }

    /// Whether such a host has a party that can own a burst.
    pub fn has_party(self) -> bool {
        (Self::Entry..=Self::PlatformSupport).contains(&self)
    }
}

/// Whom a host belongs to: a listed site by its position, or a digest of an unlisted domain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Party(pub u32);

impl Party {
    /// Stands in where the role has no party. All sensitive sites have it, so that no row tells them apart.
    pub const NONE: Self = Self(FIRST_UNLISTED);

    /// The party of a registrable domain that is not listed.
    pub fn unlisted(domain: &str) -> Self {
        let [first, second, ..] = *blake3::hash(domain.as_bytes()).as_bytes();
        Self(FIRST_UNLISTED + 1 + u32::from(u16::from_le_bytes([first, second])))
    }

    pub const fn is_listed(self) -> bool {
        self.0 < FIRST_UNLISTED
    }
}

/// One record of a person's day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    /// Since the local day began.
    pub millisecond: u32,
    pub party: Party,
    pub role: Role,
    /// Zero if the log does not say.
    pub bytes: u32,
    /// In seconds.
    pub lasted: u32,
    /// Whether its site is listed, and it reaches the mapping's floors.
    pub qualifies: bool,
    /// What its mapping says that the log is.
    pub log: Option<LogKind>,
}

impl Call {
    /// As a row of a person's day.
    #[inline]
    pub fn pack(self, day: u8, person: u32) -> Row {
        #[expect(clippy::as_conversions, reason = "the position in `Role::ALL`")]
        let order = u64::from(self.millisecond) << 4 | self.role as u64;
        // Rounding down keeps each threshold exact; a known size never becomes an unknown one.
        let steps = (self.bytes / STEP_BYTES).clamp(u32::from(self.bytes > 0), STEPS_MAX);
        let log: u32 = LOGS.iter().take_while(|log| **log != self.log).map(|_| LOG_UNIT).sum();
        Row {
            key: Key { day, person, what: 0, second: 0 }.pack() | order,
            // Of two calls with the same instant and role, the larger comes first.
            beside: (STEPS_MAX - steps) * SECONDS_MAX + self.lasted.min(SECONDS_MAX - 1),
            activity: IS_CALL | if self.qualifies { QUALIFIES } else { 0 } | log | self.party.0,
        }
    }

    /// The call of a row; `None` if the row is decided already.
    #[inline]
    pub fn unpack(row: &Row) -> Option<Self> {
        if row.activity & IS_CALL == 0 {
            return None;
        }
        Some(Self {
            millisecond: u32::try_from((row.key % (1 << 31)) >> 4).ok()?,
            party: Party(row.activity % LOG_UNIT),
            log: *LOGS.get(usize::try_from(row.activity % QUALIFIES / LOG_UNIT).ok()?)?,
            role: *Role::ALL.get(usize::try_from(row.key % 16).ok()?)?,
            bytes: (STEPS_MAX - row.beside / SECONDS_MAX) * STEP_BYTES,
            lasted: row.beside % SECONDS_MAX,
            qualifies: row.activity & QUALIFIES != 0,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::sort_key::{day_of, person_of};

    #[test]
    fn a_call_at_the_end_of_the_longest_day_comes_back_from_its_row() {
        for (role, bytes) in Role::ALL.into_iter().zip([0, 500, 16_000_000].into_iter().cycle()) {
            let party = Party::unlisted("example.org");
            let call = Call {
                millisecond: 89_999_999,
                party,
                role,
                bytes,
                lasted: 90_000,
                qualifies: bytes == 0,
                log: (bytes > 0).then_some(LogKind::Dns),
            };
            let row = call.pack(62, 6);
            assert_eq!(
                (Call::unpack(&row), day_of(row.key), person_of(row.key)),
                (Some(call), 62, 6)
            );
        }
    }
}
