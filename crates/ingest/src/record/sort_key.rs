//! A row as one sortable number: day, person, then what the table needs.
//!
//! presence: `day:6 person:27 device:14 second:17`, with the cell's place as payload; visit:
//! `day:6 person:27 site:14 second:17`, with the two high bits of the site and the duration in seconds as payload. So a
//! sort touches one plain column.

use serde::{Deserialize, Serialize};

/// 2^27, 134 million: more people than most operators have subscribers in one country.
pub const PERSONS_MAX: u32 = 1 << 27;

/// 2^14: the tags that tell one person's devices apart, and the low bits of a site.
pub const TAGS_MAX: u32 = 1 << 14;

/// 30: the bits of a web record's payload that hold its duration.
const LASTED_BITS: u32 = 30;

/// 2^17 seconds hold the longest local day, 25 hours.
pub const SECONDS_MAX: u32 = 1 << 17;

pub use vault::topology::FIRST_DAY;

const _: () = assert!(
    SECONDS_MAX > 25 * 3_600
        && PERSONS_MAX.ilog2() + SECONDS_MAX.ilog2() + 6 + TAGS_MAX.ilog2() == 64
        && TAGS_MAX.ilog2() + u32::BITS - LASTED_BITS == u16::BITS
);

/// A row while it is sorted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Row {
    /// Its [`Key`].
    pub key: u64,
    /// The number of the cell's deployment, a country, or the payload of a web record.
    pub beside: u32,
    /// Whether an event is a call or a text, in the two highest bits, and its kilobytes.
    pub activity: u32,
}

const CALL: u32 = 1 << 31;
const TEXT: u32 = 1 << 30;

impl Row {
    /// The bytes of a row without its activity, and with it.
    pub const NARROW: usize = 12;
    pub const WIDE: usize = 16;

    /// The activity of an event of this type, with so many bytes; these are rounded to kilobytes.
    #[must_use]
    pub fn activity(kind: Option<&str>, bytes: Option<i64>) -> u32 {
        let kilobytes = bytes.unwrap_or_default().max(0).saturating_add(500) / 1_000;
        let kilobytes = u32::try_from(kilobytes).unwrap_or(u32::MAX).min(TEXT - 1);
        match kind {
            Some("call") => CALL | kilobytes,
            Some("text") => TEXT | kilobytes,
            _ => kilobytes,
        }
    }

    /// Its calls, texts and kilobytes.
    #[must_use]
    pub fn used(&self) -> [u32; 3] {
        [
            (self.activity & CALL != 0).into(),
            (self.activity & TEXT != 0).into(),
            self.activity % TEXT,
        ]
    }

    /// Fills [`Self::NARROW`] or [`Self::WIDE`] bytes.
    pub fn write(self, out: &mut [u8]) {
        out[..8].copy_from_slice(&self.key.to_le_bytes());
        out[8..Self::NARROW].copy_from_slice(&self.beside.to_le_bytes());
        if let Some(rest) = out.get_mut(Self::NARROW..Self::WIDE) {
            rest.copy_from_slice(&self.activity.to_le_bytes());
        }
    }

    /// The rows that were written with this width.
    pub fn all_of(bytes: &[u8], width: usize) -> impl Iterator<Item = Self> {
        bytes.chunks_exact(width.max(Self::NARROW)).map(|own| {
            let word = |at: usize| {
                own.get(at..).and_then(<[u8]>::first_chunk).map_or(0, |it| u32::from_le_bytes(*it))
            };
            let key = own.first_chunk().map_or(0, |it| u64::from_le_bytes(*it));
            Self { key, beside: word(8), activity: word(Self::NARROW) }
        })
    }
}

/// A person somewhere, or at a site, at a second of a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    /// Day, see [`FIRST_DAY`].
    pub day: u8,
    /// The person.
    pub person: u32,
    /// The tag of the device, below [`TAGS_MAX`]; or the site, for [`Self::pack_hit`].
    pub what: u32,
    /// Seconds since the local day began, below [`SECONDS_MAX`].
    pub second: u32,
}

impl Key {
    /// As a number.
    #[must_use]
    pub fn pack(self) -> u64 {
        u64::from(self.day) << 58
            | u64::from(self.person) << 31
            | u64::from(self.what) << 17
            | u64::from(self.second)
    }

    /// From its number.
    #[must_use]
    pub fn unpack(key: u64) -> Self {
        Self {
            day: day_of(key),
            person: bits(key, 31, 27),
            what: bits(key, 17, 14),
            second: bits(key, 0, 17),
        }
    }

    /// A web record that lasted so many seconds, as a key that can be packed and its payload.
    #[must_use]
    pub fn pack_hit(self, lasted: u32) -> (Self, u32) {
        let beside = (self.what / TAGS_MAX) << LASTED_BITS | lasted.min(SECONDS_MAX);
        (Self { what: self.what % TAGS_MAX, ..self }, beside)
    }

    /// The row of a web record that lasted so many seconds.
    #[must_use]
    #[inline]
    pub fn row_of_hit(self, lasted: u32) -> Row {
        let (key, beside) = self.pack_hit(lasted);
        Row { key: key.pack(), beside, activity: 0 }
    }

    /// A web record from its number and payload, with the seconds that it lasted.
    #[must_use]
    pub fn unpack_hit(key: u64, beside: u32) -> (Self, u32) {
        let key = Self::unpack(key);
        (Self { what: key.what + (beside >> LASTED_BITS) * TAGS_MAX, ..key }, lasted(beside))
    }
}

/// The day of a packed row.
#[must_use]
pub fn day_of(key: u64) -> u8 {
    u8::try_from(bits(key, 58, 6)).unwrap_or_default()
}

/// The seconds that a web record lasted, from its payload.
#[must_use]
pub const fn lasted(beside: u32) -> u32 {
    beside % (1 << LASTED_BITS)
}

/// The person of a packed row.
#[must_use]
pub fn person_of(key: u64) -> u32 {
    Key::unpack(key).person
}

/// `width` bits of `key` above the lowest `from`; at most 32.
fn bits(key: u64, from: u32, width: u32) -> u32 {
    u32::try_from(key >> from & ((1 << width) - 1)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_keep_their_parts_and_their_order() {
        let key = Key { day: 62, person: PERSONS_MAX - 1, what: 16_383, second: 89_999 };
        assert_eq!(Key::unpack(key.pack()), key);
        let hit = Key { what: 65_535, ..key };
        let (low, beside) = hit.pack_hit(86_400);
        assert_eq!(Key::unpack_hit(low.pack(), beside), (hit, 86_400));
        assert!(key.pack() > Key { what: 16_382, second: 131_071, ..key }.pack());
        assert!(key.pack() > Key { second: 89_998, ..key }.pack());
        assert!(
            Key { day: 62, person: 0, what: 0, second: 0 }.pack() > Key { day: 61, ..key }.pack()
        );
    }
}
