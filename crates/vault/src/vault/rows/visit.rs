//! What the column `site` of the table `visit` holds: the number of a site, or a count of a person's other records.
//!
//! The visibility rate needs all of a person's records, also those that are no visit. A visit stands for its first
//! record. The other records of a day are kept as two counts, without host or time, in rows whose numbers no list has;
//! so they are in no cell of any table, and a scan reads them without a further column. Layout: docs/vault.md.

use serde::Serialize;

/// 60,000: the most numbers that a site list may have.
pub const SITES_MAX: usize = 60_000;

/// The number under which earlier versions stored a session whose host was encrypted; their lists ended below it.
pub const OLD_MARK: u32 = (1 << 14) - 1;

/// The hour of a row that counts records: it is no hour of any day.
pub const NO_HOUR: u8 = 24;

/// 2,048: the most records that one row counts.
const RECORDS_MAX: u32 = 1 << 11;

/// The number of one record whose host is not readable; each next number counts one more.
const UNREADABLE: u32 = 0xF000;

/// The same for records with a readable host.
const READABLE: u32 = UNREADABLE + RECORDS_MAX;

const _: () = assert!(SITES_MAX <= 0xF000 && READABLE + RECORDS_MAX == 1 << u16::BITS);

/// Web records of one person, by whether their host could be read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Records {
    /// Records with a host, listed or not. Those of sensitive sites are never counted.
    pub readable: u64,
    /// Records without a host, or with an address, a placeholder or a relay in its place.
    pub unreadable: u64,
}

impl Records {
    /// The number of a single record that is no visit.
    #[must_use]
    pub const fn number_of_one(is_readable: bool) -> u32 {
        if is_readable { READABLE } else { UNREADABLE }
    }

    /// What a row counts, under a list of `listed` numbers; `None` for a visit.
    #[must_use]
    #[inline]
    pub fn of_row(number: u32, listed: usize) -> Option<Self> {
        if usize::try_from(number).is_ok_and(|it| it < listed) {
            return None;
        }
        let count = |first: u32| u64::from(number.saturating_sub(first).min(RECORDS_MAX - 1) + 1);
        Some(if number >= READABLE {
            Self { readable: count(READABLE), unreadable: 0 }
        } else {
            Self { readable: 0, unreadable: count(UNREADABLE) }
        })
    }

    /// All records that rows with these numbers stand for.
    #[must_use]
    pub fn of_rows(numbers: impl Iterator<Item = u32>, listed: usize) -> Self {
        let visit = Self { readable: 1, unreadable: 0 };
        numbers.map(|it| Self::of_row(it, listed).unwrap_or(visit)).fold(Self::default(), Self::and)
    }

    /// Both together.
    #[must_use]
    pub const fn and(self, other: Self) -> Self {
        Self {
            readable: self.readable.saturating_add(other.readable),
            unreadable: self.unreadable.saturating_add(other.unreadable),
        }
    }

    /// The numbers of the rows that hold these counts, ascending.
    pub fn numbers(self) -> impl Iterator<Item = u32> {
        let rows = |first: u32, count: u64| {
            let count = u32::try_from(count).unwrap_or(u32::MAX);
            let rest = (count % RECORDS_MAX).checked_sub(1).map(|it| first + it);
            rest.into_iter().chain((0..count / RECORDS_MAX).map(move |_| first + RECORDS_MAX - 1))
        };
        rows(UNREADABLE, self.unreadable).chain(rows(READABLE, self.readable))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_come_back_from_their_rows() {
        for (readable, unreadable) in [(0, 0), (1, 0), (0, 1), (2_048, 2_047), (2_049, 100_000)] {
            let records = Records { readable, unreadable };
            let numbers: Vec<u32> = records.numbers().collect();
            assert!(numbers.is_sorted() && numbers.iter().all(|it| u16::try_from(*it).is_ok()));
            assert_eq!(Records::of_rows(numbers.into_iter(), SITES_MAX), records);
        }
    }

    #[test]
    fn the_old_mark_is_one_unreadable_record_unless_the_list_reaches_it() {
        let of = |listed| Records::of_rows([7, OLD_MARK].into_iter(), listed);
        assert_eq!(of(16_383), Records { readable: 1, unreadable: 1 });
        assert_eq!(of(20_000), Records { readable: 2, unreadable: 0 });
    }
}
