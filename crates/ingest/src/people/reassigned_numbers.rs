//! Numbers that a new record assigns to somebody else, or to nobody, on days that are already loaded.
//!
//! A loaded day keeps its rows with the person that the record named at the time. It stores people and not numbers, so
//! it is unknown which of a person's rows came from which number. It is only known who has rows on such days; reloading
//! these days corrects them.

use std::collections::BTreeMap;

use roaring::RoaringBitmap;

use crate::people::register::{Holding, Status, status_on};
use crate::record::calendar::{DaySet, days_of};
use crate::record::sort_key::FIRST_DAY;

/// How a batch contradicts earlier ones about days that are loaded.
#[derive(Default)]
pub struct Moved {
    /// The days that are loaded.
    loaded: DaySet,
    /// The days on which a person's number was another's, or nobody's.
    pub left: BTreeMap<u32, DaySet>,
    /// The days, loaded or not, on which a person's number is another's.
    pub passed_on: BTreeMap<u32, DaySet>,
    /// The days on which a number belongs to somebody who was excluded at the time.
    pub came: DaySet,
    /// How many such numbers there are.
    pub numbers: u64,
    /// Numbers whose rows go to another person than before, or to nobody, or no longer to nobody.
    pub reassigned: Affected,
    /// Numbers whose consent changes.
    pub other_consent: Affected,
    /// Numbers and accounts that no earlier list had.
    pub arrived: Affected,
    /// The persons who get a number or account for a day on which they did not have it, whoever else did.
    pub new_holders: RoaringBitmap,
    /// How many numbers of counted people lose some day of the month.
    pub contracts_cut: u64,
}

/// The extent of one kind of change.
#[derive(Clone, Copy, Default)]
pub struct Affected {
    /// The days that it concerns, loaded or not.
    pub days: DaySet,
    /// How many numbers it concerns on loaded days.
    pub numbers: u64,
}

impl Affected {
    fn add(&mut self, days: DaySet, loaded: DaySet) {
        self.days |= days;
        self.numbers += u64::from(days & loaded != 0);
    }
}

impl Moved {
    /// No changes yet to the days that are `loaded`.
    #[must_use]
    pub fn new(loaded: DaySet) -> Self {
        Self { loaded, ..Self::default() }
    }

    /// Records the entries of one pseudonym `now` and `before`.
    pub fn note(&mut self, before: &[Holding], now: &[Holding], is_excluded: impl Fn(u32) -> bool) {
        if before.is_empty() {
            self.new_holders.extend(
                now.iter()
                    .filter(|(tenure, _)| days_of(*tenure) >> FIRST_DAY != 0)
                    .filter_map(|(_, status)| status.holder()),
            );
            for &(tenure, _) in now.iter().filter(|(_, status)| status.ordinal().is_some()) {
                self.arrived.add(days_of(tenure), self.loaded);
            }
            return;
        }
        let (mut came, mut reassigned, mut other_consent) = (0, 0, 0);
        let mut is_cut = false;
        for number in FIRST_DAY..64 {
            let (was, is, day) = (status_on(before, number), status_on(now, number), 1 << number);
            self.new_holders.extend(is.holder().filter(|_| !has_day(was, is)));
            match (was.ordinal(), is.ordinal()) {
                (None, None) => {}
                (Some(person), Some(successor)) if person == successor => {
                    other_consent |= if was == is { 0 } else { day };
                }
                (Some(person), successor) => {
                    if day & self.loaded != 0 && (successor.is_some() || is == Status::BETWEEN) {
                        *self.left.entry(person).or_default() |= day;
                    }
                    if successor.is_some() {
                        *self.passed_on.entry(person).or_default() |= day;
                    }
                    // A person who is excluded entirely is counted on no day.
                    if successor.is_some() || !(is.objected() || is_excluded(person)) {
                        reassigned |= day;
                        is_cut = true;
                    }
                }
                (None, Some(_)) => {
                    reassigned |= day;
                    // Rows of numbers in oversized accounts are quarantined, and loaded by a replay.
                    came |= if was.crowd().is_none() { day & self.loaded } else { 0 };
                }
            }
        }
        self.reassigned.add(reassigned, self.loaded);
        self.other_consent.add(other_consent, self.loaded);
        self.contracts_cut += u64::from(is_cut);
        self.numbers += u64::from(came > 0);
        self.came |= came;
    }
}

/// Whether the holder that a day `is` given to had it already, and its rows too if these now count.
fn has_day(was: Status, is: Status) -> bool {
    was.holder() == is.holder() && (is.ordinal().is_none() || was.ordinal().is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::calendar::ALWAYS;

    /// A mark decides whether a person counts, so it must not depend on anybody else (privacy strata.md).
    #[test]
    fn a_new_holder_is_noted_with_or_without_an_earlier_one_and_also_on_returning() {
        let [ann, bob] = [1, 2].map(|person| Status::person(person, false));
        let new_holders = |before: &[Holding], now: &[Holding]| {
            let mut moved = Moved::new(0b1111 << 32);
            moved.note(before, now, |_| false);
            Vec::from_iter(moved.new_holders)
        };
        let handed_over = [((0, 40), ann), ((45, 62), bob)];
        assert_eq!(new_holders(&handed_over[..1], &handed_over), [2]);
        assert_eq!(new_holders(&[], &handed_over[1..]), [2]);
        assert_eq!(new_holders(&handed_over, &[((0, 33), ann), ((34, 62), bob)]), [2]);
        let merged = [(ALWAYS, ann), (crate::people::register::FORMERLY, Status::beside(2))];
        assert_eq!(new_holders(&merged, &[(ALWAYS, bob)]), [2]);
        assert_eq!(new_holders(&[(ALWAYS, ann)], &[((0, 40), Status::person(1, true))]), [0; 0]);
    }

    #[test]
    fn a_number_moves_on_the_days_on_which_it_is_of_somebody_else() {
        let [one, other] = [1, 2].map(|it| Status::person(it, false));
        let check = |before: &[Holding], now: &[Holding], expected| {
            // The days 32 to 35 are loaded.
            let mut moved = Moved::new(0b1111 << 32);
            moved.note(before, now, |_| false);
            let left: Vec<(u32, DaySet)> =
                moved.left.into_iter().map(|it| (it.0, it.1 >> 32)).collect();
            assert_eq!((left, moved.came >> 32, moved.numbers), expected);
        };
        check(&[(ALWAYS, one)], &[(ALWAYS, one)], (vec![], 0, 0));
        check(&[(ALWAYS, one)], &[((0, 33), one), ((34, 62), other)], (vec![(1, 0b1100)], 0, 0));
        check(&[(ALWAYS, one)], &[((0, 34), one)], (vec![(1, 0b1000)], 0, 0));
        check(&[(ALWAYS, one)], &[(ALWAYS, Status::OUT)], (vec![], 0, 0));
        check(&[(ALWAYS, Status::EXCLUDED)], &[((33, 62), one)], (vec![], 0b1110, 1));
        check(&[], &[(ALWAYS, one)], (vec![], 0, 0));
    }
}
