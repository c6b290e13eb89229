//! Remembers the ids that a reader met last, so that an id that comes again is neither hashed nor looked up again.
//!
//! Each id has one slot that it may be in, and pushes out whichever id was there. So the slots of many rows are known
//! before any is read, and the processor can wait for all of them at once.
//! Guarantee: a row gets what a lookup of its own id would give. The ids stay in this reader's memory, as the rows that
//! it reads do. Measured: docs/design/scale.md.

use std::hash::BuildHasher;
use std::hint::black_box;

use hashbrown::DefaultHashBuilder;

use crate::people::register::{Register, Status};
use crate::record::rejection::Reason;
use crate::record::short_key::is_same;

/// A small load gets a small table. The largest takes 34 MB, and more for ids longer than a head.
const SLOTS_MIN: usize = 1 << 10;
const SLOTS_MAX: usize = 1 << 19;

/// Longer ids are not kept. This is the length of SHA-256 in hexadecimal.
const ID_BYTES_MAX: usize = 64;

/// So much of an id fits into its slot: any IMSI, phone number, MD5 or UUID.
const HEAD_BYTES: usize = 39;

/// The slots of so many rows are fetched together, and stay in the nearest cache.
const TOGETHER: usize = 128;

/// What an id refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Identity {
    /// Its pseudonym, or why it has none.
    pub pseudonym: Result<u128, Reason>,
    /// Its entry in the register.
    pub status: Option<Status>,
}

/// One line of the processor's cache, so that a row waits for memory once.
#[derive(Clone, Copy)]
#[repr(align(64))]
struct Slot {
    pseudonym: u128,
    status: Option<Status>,
    /// Of its id; 0 while it is empty.
    length: u8,
    head: [u8; HEAD_BYTES],
}
const _: () = assert!(size_of::<Slot>() == 64);

impl Slot {
    const EMPTY: Self = Self { pseudonym: 0, status: None, length: 0, head: [0; HEAD_BYTES] };
}

/// The head of an id, and its tail.
#[inline]
fn parts(id: &str) -> (&[u8], &[u8]) {
    id.as_bytes().split_at(id.len().min(HEAD_BYTES))
}

/// The ids of the last rows of one reader, which keeps them from one file to the next.
#[derive(Default)]
pub struct RecentIds {
    hasher: DefaultHashBuilder,
    /// Their number is a power of two.
    slots: Vec<Slot>,
    slots_max: usize,
    /// What follows the head of each slot's id, in `tail_bytes` bytes.
    tails: Vec<u8>,
    tail_bytes: usize,
    misses: usize,
}

impl RecentIds {
    /// For a reader whose memory holds so many rows. It takes at most a tenth as much.
    pub fn beside(rows_max: usize) -> Self {
        Self {
            slots_max: (rows_max / 64).clamp(SLOTS_MIN, SLOTS_MAX).next_power_of_two(),
            ..Self::default()
        }
    }

    /// The identity of each id of a chunk; an empty id stands for a missing one.
    pub fn identify(
        &mut self,
        ids: &[&str],
        pseudonym_of: impl Fn(&str) -> Result<u128, Reason>,
        register: &Register,
    ) -> Vec<Identity> {
        self.make_room(ids);
        let mut identities = Vec::with_capacity(ids.len());
        let (mut missed, mut pseudonyms, mut statuses) = (Vec::new(), Vec::new(), Vec::new());
        for ids in ids.chunks(TOGETHER) {
            let mut numbers = [0; TOGETHER];
            for (number, id) in numbers.iter_mut().zip(ids) {
                *number = usize::try_from(self.hasher.hash_one(id) >> 32).unwrap_or_default()
                    & (self.slots.len() - 1);
            }
            black_box(numbers.iter().fold(0, |fetched, number| {
                let tail = self.tails.get(number * self.tail_bytes).copied().unwrap_or_default();
                fetched ^ self.slots[*number].length ^ tail
            }));
            let first = identities.len();
            for (row, (id, number)) in ids.iter().zip(numbers).enumerate() {
                let identity = self.held(number, id).unwrap_or_else(|| {
                    // A file in order of people repeats an id before it is kept.
                    let before = identities
                        .last()
                        .filter(|_| row > 0 && numbers[row - 1] == number && ids[row - 1] == *id);
                    let pseudonym = before
                        .map_or_else(|| pseudonym_of(id), |before: &Identity| before.pseudonym);
                    missed.push(row);
                    // A row without an id is refused before its status is used.
                    pseudonyms.push(pseudonym.unwrap_or_default());
                    Identity { pseudonym, status: None }
                });
                identities.push(identity);
            }
            register.find_all(&pseudonyms, &mut statuses);
            pseudonyms.clear();
            self.misses += missed.len();
            for (row, status) in missed.drain(..).zip(&statuses) {
                identities[first + row].status = *status;
                self.keep(numbers[row], ids[row], identities[first + row]);
            }
        }
        identities
    }

    /// Begins again with more slots once a quarter of them may be taken, and with wider ones for longer ids.
    fn make_room(&mut self, ids: &[&str]) {
        let lengths =
            ids.iter().take(TOGETHER).map(|id| id.len()).filter(|length| *length <= ID_BYTES_MAX);
        let longest = lengths.max().unwrap_or_default();
        let tail_bytes = self.tail_bytes.max(longest.saturating_sub(HEAD_BYTES));
        let slots = (4 * self.misses).clamp(SLOTS_MIN, self.slots_max).next_power_of_two();
        if slots > self.slots.len() || tail_bytes > self.tail_bytes {
            self.slots = vec![Slot::EMPTY; slots];
            (self.tails, self.tail_bytes) = (vec![0; slots * tail_bytes], tail_bytes);
        }
    }

    fn held(&self, number: usize, id: &str) -> Option<Identity> {
        let (slot, (head, tail)) = (&self.slots[number], parts(id));
        let is_held = !id.is_empty()
            && usize::from(slot.length) == id.len()
            && is_same(&slot.head[..head.len()], head)
            && (tail.is_empty() || self.tails[number * self.tail_bytes..].starts_with(tail));
        is_held.then_some(Identity { pseudonym: Ok(slot.pseudonym), status: slot.status })
    }

    fn keep(&mut self, number: usize, id: &str, identity: Identity) {
        let (head, tail) = parts(id);
        if let (Ok(pseudonym), Ok(length)) = (identity.pseudonym, u8::try_from(id.len()))
            && tail.len() <= self.tail_bytes
        {
            let mut slot = Slot { pseudonym, status: identity.status, length, ..Slot::EMPTY };
            slot.head[..head.len()].copy_from_slice(head);
            self.slots[number] = slot;
            self.tails[number * self.tail_bytes..][..tail.len()].copy_from_slice(tail);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;
    use crate::record::calendar::ALWAYS;

    #[test]
    fn each_row_gets_the_identity_of_its_own_id_whatever_was_forgotten() {
        let pseudonym_of =
            |id: &str| id.parse::<u128>().map(|number| number << 112).map_err(|_| Reason::NullId);
        let mut register = Register::default().growing();
        let entry = |number: u32| (u128::from(number) << 112, ALWAYS, Status::person(number, true));
        register.add(&(1..40_000).map(entry).collect::<Vec<_>>());
        let (register, mut recent) = (register.finish(), RecentIds::beside(500_000));
        let (mut seeded, hashed) = (fastrand::Rng::with_seed(3), Cell::new(0));
        for drawn in [0..3, 0..103, 0..4_000, 0..50_000, 0..50_000, 0..10, 1..90, 1..90] {
            let numbers: Vec<u32> = (0..10_000).map(|_| seeded.u32(drawn.clone())).collect();
            let text = |number: &u32| match number {
                0 => String::new(),
                99 => format!("{number:070}"),
                // These differ only in their tails, or in the last byte of their heads.
                _ if number.is_multiple_of(3) => format!("{number:064}"),
                _ if number.is_multiple_of(5) => format!("{number:040}"),
                _ if number.is_multiple_of(7) => format!("{number:039}"),
                _ => number.to_string(),
            };
            let ids: Vec<String> = numbers.iter().map(text).collect();
            let expected = numbers.iter().zip(&ids).map(|(&number, id)| Identity {
                pseudonym: pseudonym_of(id),
                status: (1..40_000).contains(&number).then(|| Status::person(number, true)),
            });
            hashed.set(0);
            let counted = |id: &str| {
                hashed.set(hashed.get() + 1);
                pseudonym_of(id)
            };
            let found = recent.identify(
                &ids.iter().map(String::as_str).collect::<Vec<_>>(),
                counted,
                &register,
            );
            assert!(found.into_iter().eq(expected));
        }
        assert_eq!(recent.slots.len(), 8_192);
        assert!(hashed.get() < 9_000, "ids that come again are remembered");
    }
}
