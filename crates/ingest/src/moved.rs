//! Numbers that a new record assigns to somebody else, or to nobody, on days that are already loaded.
//!
//! A loaded day keeps its rows with the person that the record named at the time. It stores people and not numbers, so
//! it is unknown which of a person's rows came from which number. It is only known who has rows on such days; reloading
//! these days corrects them.

use std::collections::BTreeMap;

use crate::calendar::DaySet;
use crate::register::{Entry, Status, Tenure};

/// How a batch contradicts earlier ones about days that are loaded.
#[derive(Default)]
pub struct Moved {
    /// The days that are loaded.
    loaded: DaySet,
    /// The days on which a person's number was another's, or nobody's.
    pub left: BTreeMap<u32, DaySet>,
    /// The days on which a number belongs to somebody who was excluded at the time.
    pub came: DaySet,
    /// How many such numbers there are.
    pub numbers: u64,
}

impl Moved {
    /// No changes yet to the days that are `loaded`.
    #[must_use]
    pub fn new(loaded: DaySet) -> Self {
        Self { loaded, ..Self::default() }
    }

    /// Records the status of one pseudonym `now` and `before`.
    pub fn note(&mut self, before: &[(Tenure, Status)], now: &[Entry]) {
        if before.is_empty() || self.loaded == 0 {
            return;
        }
        let (mut left, mut came) = (None, 0);
        for day in (0..64_u8).filter(|it| self.loaded >> it & 1 == 1) {
            let on = |it: Tenure| (it.0..=it.1).contains(&day);
            let was = before.iter().find(|it| on(it.0)).map_or(Status::BETWEEN, |it| it.1);
            let is = now.iter().find(|it| on(it.1)).map_or(Status::BETWEEN, |it| it.2);
            match (was.ordinal(), is.ordinal()) {
                (Some(was), Some(is)) if was == is => {}
                // A person who is excluded entirely is counted on no day.
                (Some(was), other) if other.is_some() || is == Status::BETWEEN => {
                    left.get_or_insert((was, 0)).1 |= 1 << day;
                }
                // Rows of numbers in oversized accounts are quarantined, and loaded by a replay.
                (None, Some(_)) if was.crowd().is_none() => came |= 1 << day,
                _ => {}
            }
        }
        if let Some((person, days)) = left {
            *self.left.entry(person).or_default() |= days;
        }
        self.numbers += u64::from(came > 0);
        self.came |= came;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::register::ALWAYS;

    #[test]
    fn a_number_moves_on_the_days_on_which_it_is_of_somebody_else() {
        let [one, other] = [1, 2].map(|it| Status::person(it, false));
        let check = |before: &[(Tenure, Status)], now: &[(Tenure, Status)], expected| {
            // The days 32 to 35 are loaded.
            let mut moved = Moved::new(0b1111 << 32);
            let now: Vec<Entry> = now.iter().map(|it| (7, it.0, it.1)).collect();
            moved.note(before, &now);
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
