//! Remembers the ids that a reader met last, so that an id that comes again is neither hashed nor looked up again.
//!
//! Guarantee: a row gets what a lookup of its own id would give. The ids stay in this reader's memory, as the rows that
//! it reads do. Measured: docs/design/scale.md.

use hashbrown::HashMap;
use smallvec::SmallVec;

use crate::people::register::{Register, Status};
use crate::record::rejection::Reason;

/// 16,384 ids are kept from one chunk to the next: with their table they fit the processor's cache.
const IDS_MAX: usize = 1 << 14;

/// 32 chunks: where most ids were new, the table costs more than it saves, and is left alone for so long.
const PAUSE: u8 = 32;

/// 512 pseudonyms are looked up together: they take 8 KB and stay in the nearest cache.
const TOGETHER: usize = 512;

/// What an id refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Identity {
    /// Its pseudonym, or why it has none.
    pub pseudonym: Result<u128, Reason>,
    /// Its entry in the register.
    pub status: Option<Status>,
}

/// The ids of the last rows of one file.
#[derive(Default)]
pub struct RecentIds {
    /// The position of each id's identity.
    numbers: HashMap<SmallVec<[u8; 24]>, usize>,
    identities: Vec<Identity>,
    /// For so many more chunks, an id is compared with that of the row before alone.
    pause: u8,
}

impl RecentIds {
    /// The identity of each id of a chunk; an empty id stands for a missing one.
    pub fn identify<'text>(
        &mut self,
        ids: impl Iterator<Item = &'text str>,
        pseudonym_of: impl Fn(&str) -> Result<u128, Reason>,
        register: &Register,
    ) -> impl Iterator<Item = &Identity> {
        let remembers = self.pause == 0;
        // After a pause the table has none of the identities.
        if !remembers || self.identities.len() > IDS_MAX.min(self.numbers.len()) {
            self.numbers.clear();
            self.identities.clear();
        }
        let (known, mut new) = (self.identities.len(), Vec::new());
        let number = |id: &'text str| {
            let next = known + new.len();
            let found = if remembers {
                self.numbers.get(id.as_bytes()).copied()
            } else {
                (new.last() == Some(&id)).then(|| next - 1)
            };
            found.unwrap_or_else(|| {
                if remembers {
                    self.numbers.insert(SmallVec::from_slice(id.as_bytes()), next);
                }
                new.push(id);
                next
            })
        };
        let numbers: Vec<usize> = ids.map(number).collect();
        let is_useless = remembers && 2 * new.len() > numbers.len();
        self.pause = if is_useless { PAUSE } else { self.pause.saturating_sub(1) };
        let mut statuses = Vec::new();
        for some in new.chunks(TOGETHER) {
            let read: Vec<_> = some.iter().map(|it| pseudonym_of(it)).collect();
            // A row without an id is refused before its status is used.
            let pseudonyms: Vec<u128> = read.iter().map(|it| it.unwrap_or_default()).collect();
            register.find_all(&pseudonyms, &mut statuses);
            let both = read.into_iter().zip(&statuses);
            self.identities.extend(both.map(|it| Identity { pseudonym: it.0, status: *it.1 }));
        }
        let identities = &self.identities;
        numbers.into_iter().map(|it| &identities[it])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::calendar::ALWAYS;

    #[test]
    fn each_row_gets_the_identity_of_its_own_id_whatever_was_forgotten() {
        let pseudonym_of =
            |id: &str| id.parse::<u128>().map(|it| it << 112).map_err(|_| Reason::NullId);
        let mut register = Register::default().growing();
        let entry = |it: u32| (u128::from(it) << 112, ALWAYS, Status::person(it, true));
        register.add(&(1..40_000).map(entry).collect::<Vec<_>>());
        let (register, mut recent) = (register.finish(), RecentIds::default());
        let mut seeded = fastrand::Rng::with_seed(3);
        // Ids that drift fill the table; then it pauses, and is used again.
        let drifting = (0..12).map(|it| 3_000 * it..3_000 * it + 4_000);
        for some in drifting.chain([0..10, 0..50_000]).chain(std::iter::repeat_n(0..10, 40)) {
            let numbers: Vec<u32> = (0..10_000).map(|_| seeded.u32(some.clone())).collect();
            let text = |it: &u32| if *it == 0 { String::new() } else { it.to_string() };
            let ids: Vec<String> = numbers.iter().map(text).collect();
            let expected = numbers.iter().zip(&ids).map(|(&number, id)| Identity {
                pseudonym: pseudonym_of(id),
                status: (1..40_000).contains(&number).then(|| Status::person(number, true)),
            });
            let found = recent.identify(ids.iter().map(String::as_str), pseudonym_of, &register);
            assert!(found.copied().eq(expected));
            assert!(recent.identities.len() <= IDS_MAX + ids.len());
        }
        assert_eq!((recent.pause, recent.identities.len()), (0, 10));
    }
}
