//! One SIM, several rows: contracts of one number that hold on the same days.
//!
//! On its last day a number may be somebody else's already, so a contract holds to the day before, unless the same
//! account goes on with the SIM or that day is its only one. That follows from the account's own rows: a number that
//! changes hands joins nobody, and its previous holder has the same days with or without the next one.
//!
//! Contracts that still share a day are one SIM, used by one person. Where the holders of two accounts claim it, both
//! are that person: otherwise the row that comes first would decide whether the other person exists (privacy model §1,
//! row locality). A unit is then all accounts that are joined so, and without it nobody else's rows change.

use std::collections::BTreeMap;

use super::sim::{Doubt, Role, Sim};
use crate::people::pseudonym::Mark;
use crate::people::register::overlap;
use crate::record::calendar::Calendar;
use crate::record::calendar::{ALWAYS, Tenure};
use crate::record::sort_key::FIRST_DAY;

/// Accounts of one person: each that is joined leads to one with a greater pseudonym, at last to the greatest.
#[derive(Default)]
pub struct Joined(BTreeMap<u128, u128>);

impl Joined {
    /// The account that names the person of `account`.
    #[must_use]
    pub fn name(&self, account: u128) -> u128 {
        let mut name = account;
        while let Some(next) = self.0.get(&name) {
            name = *next;
        }
        name
    }

    /// The accounts of each person who has more than one, by the one that names the person; that one is left out.
    #[must_use]
    pub fn others(&self) -> BTreeMap<u128, Vec<u128>> {
        let mut others = BTreeMap::<u128, Vec<u128>>::new();
        for account in self.0.keys() {
            others.entry(self.name(*account)).or_default().push(*account);
        }
        others
    }

    fn join(&mut self, left: u128, right: u128) {
        let (left, right) = (self.name(left), self.name(right));
        if left != right {
            self.0.insert(left.min(right), left.max(right));
        }
    }
}

/// Rows that went into another row of their SIM.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Folded {
    /// Those of the same account.
    pub duplicates: u64,
    /// Those of the same account that say something else of the user.
    pub superseded: u64,
    /// Those of another account.
    pub two_accounts: u64,
}

/// Makes one row of all that one SIM has on the same days, and joins the accounts of its holders.
///
/// Rows stay apart, and are marked, where they cannot belong to one person: more than `accounts_max` accounts claim the
/// SIM, or its id is round and two do, as when a spreadsheet made one number of many.
pub fn fold(
    sims: Vec<Sim>,
    (accounts_max, days): (usize, &Calendar),
    joined: &mut Joined,
) -> (Vec<Sim>, Folded) {
    let (mut all, mut kept, mut folded) = (sims, Vec::new(), Folded::default());
    let adults = days.adults_until();
    all.sort_unstable_by_key(|it| (it.subscriber, it.account));
    for own in all.chunk_by_mut(|left, right| {
        (left.subscriber, left.account) == (right.subscriber, right.account)
    }) {
        end_before_last(own, days);
    }
    // Contracts that do not hold in the period come last, and overlap with none.
    let ended = |it: &Sim| it.tenure.0 > it.tenure.1;
    all.sort_unstable_by_key(|it| (it.subscriber, ended(it), it.tenure, it.row));
    kept.reserve(all.len());
    for own in all.chunk_by_mut(|left, right| left.subscriber == right.subscriber) {
        let mut rest = own;
        while !rest.is_empty() {
            let mut days = rest.first().map_or((1, 0), |it| it.tenure);
            let mut count = 1;
            while let Some(next) = rest.get(count).filter(|it| overlap(it.tenure, days)) {
                days.1 = days.1.max(next.tenure.1);
                count += 1;
            }
            let (together, later) = rest.split_at_mut(count);
            together.sort_unstable_by_key(|it| it.row);
            one(together, days, (accounts_max, adults), joined, &mut kept, &mut folded);
            rest = later;
        }
    }
    (kept, folded)
}

/// Lets the contracts that one account has for a SIM end the day before their last.
fn end_before_last(own: &mut [Sim], days: &Calendar) {
    let tenures: Vec<Tenure> = own.iter().map(|it| it.tenure).collect();
    for sim in own {
        let (from, to) = sim.tenure;
        let goes_on = |it: &Tenure| it.1 > to && it.0 <= days.after(to);
        if from < to && to != ALWAYS.1 && !tenures.iter().any(goes_on) {
            sim.tenure.1 = days.before(to);
            if sim.tenure.1 < FIRST_DAY && matches!(sim.role, Role::Phone | Role::Tablet) {
                sim.role = Role::Ended;
            }
        }
    }
}

/// Reconciles rows of one SIM that overlap, which hold on `days` together.
fn one(
    rows: &mut [Sim],
    days: (u8, u8),
    (accounts_max, adults): (usize, u16),
    joined: &mut Joined,
    kept: &mut Vec<Sim>,
    folded: &mut Folded,
) {
    let mut accounts: Vec<u128> = rows.iter().map(|it| it.account).collect();
    accounts.sort_unstable();
    accounts.dedup();
    let is_holder = |it: &&Sim| it.holder && it.exclusion().is_none();
    let Some(first) = rows.iter().find(is_holder).or(rows.first()).copied() else { return };
    for other in rows.iter().filter(is_holder) {
        joined.join(first.account, other.account);
    }
    let doubt = match accounts.len() {
        2.. if first.doubt == Doubt::Round => Doubt::Round,
        count if count > accounts_max => Doubt::Crowded,
        // A number that changed hands, whose first contract has no end: nobody knows whose the days are.
        2.. if have_other_births(rows.iter().filter(is_holder)) => Doubt::Holders,
        _ => Doubt::None,
    };
    if doubt != Doubt::None {
        kept.extend(rows.iter().map(|it| Sim { doubt, ..*it }));
        return;
    }
    // Whatever one row says against loading counts.
    let apart = |it: &&Sim| matches!(it.role, Role::Machine | Role::Business | Role::Unknown);
    // A child is never taken for an adult; otherwise the newest row that has an age wins, with all its values.
    let is_child = |it: &&Sim| it.birth_year > adults;
    let has_holder = is_holder(&&first);
    let users = || rows.iter().rev().filter(|it| !has_holder || is_holder(it));
    let newest = users().find(|it| it.birth_year > 0).or(users().next());
    let user = rows.iter().find(is_child).or(newest).copied().unwrap_or(first);
    kept.push(Sim {
        tenure: days,
        role: rows.iter().find(apart).map_or(user.role, |it| it.role),
        opt_out: rows.iter().any(|it| it.opt_out),
        is_unanswered: rows.iter().any(|it| it.is_unanswered),
        is_attested: rows.iter().all(|row| row.is_attested),
        consent: rows.iter().all(|it| it.consent),
        doubt,
        mark: if rows.iter().all(|it| it.mark == user.mark) { user.mark } else { Mark::MIXED },
        // The row that counts is the one that an error names.
        ..user
    });
    for other in rows.iter().filter(|it| it.row != user.row) {
        let says = |it: &Sim| (it.birth_year, it.attributes);
        if other.account != user.account {
            folded.two_accounts += 1;
        } else if says(other) == says(&user) {
            folded.duplicates += 1;
        } else {
            folded.superseded += 1;
        }
    }
}

/// Whether two accounts among these give different years of birth.
fn have_other_births<'sim>(mut holders: impl Iterator<Item = &'sim Sim> + Clone) -> bool {
    let rest = holders.clone();
    holders.any(|one| {
        let is_other = |it: &Sim| {
            it.account != one.account && it.birth_year > 0 && it.birth_year != one.birth_year
        };
        one.birth_year > 0 && rest.clone().any(is_other)
    })
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::*;

    fn october() -> Calendar {
        Calendar::new("2026-10".parse().unwrap(), &TimeZone::UTC).unwrap()
    }

    fn sim(subscriber: u128, account: u128, row: u32) -> Sim {
        Sim {
            account,
            subscriber,
            row,
            birth_year: 1980,
            is_attested: false,
            attributes: vault::people::Attributes::UNKNOWN,
            role: Role::Phone,
            tenure: ALWAYS,
            holder: true,
            opt_out: false,
            is_unanswered: false,
            consent: true,
            doubt: Doubt::None,
            mark: Mark(3),
        }
    }

    #[test]
    fn accounts_that_share_a_sim_are_one_whatever_row_comes_first() {
        // 7 and 3 share a SIM, 3 and 5 another; 9 is by itself.
        let rows = [sim(1, 7, 0), sim(1, 3, 1), sim(2, 3, 2), sim(2, 5, 3), sim(3, 9, 4)];
        let mut orders = [rows, rows];
        orders[1].reverse();
        for rows in orders {
            let mut joined = Joined::default();
            let (kept, folded) = fold(rows.to_vec(), (10, &october()), &mut joined);
            assert_eq!((kept.len(), folded), (3, Folded { two_accounts: 2, ..Folded::default() }));
            assert_eq!([7, 3, 5, 9].map(|it| joined.name(it)), [7, 7, 7, 9]);
            assert_eq!(joined.others(), BTreeMap::from([(7, vec![3, 5])]));
        }
    }

    #[test]
    fn what_any_row_says_against_loading_counts_and_days_add_up() {
        let rows = vec![
            Sim { tenure: (0, 40), ..sim(1, 7, 0) },
            Sim { tenure: (38, 50), opt_out: true, ..sim(1, 7, 1) },
            Sim { tenure: (50, 60), consent: false, ..sim(1, 7, 2) },
            Sim { tenure: (60, 62), ..sim(1, 8, 3) },
        ];
        let mut joined = Joined::default();
        let (kept, folded) = fold(rows, (10, &october()), &mut joined);
        assert_eq!(folded, Folded { duplicates: 2, ..Folded::default() });
        let [first, next] = &kept[..] else { panic!("{kept:?}") };
        assert_eq!((first.tenure, first.opt_out, first.consent), ((0, 59), true, false));
        assert_eq!((next.tenure, next.account, next.opt_out), ((60, 61), 8, false));
        assert!(joined.others().is_empty(), "the number changed hands");
    }

    #[test]
    fn a_day_of_handing_over_joins_nobody_and_two_days_do() {
        let check = |left: Tenure, right: Tenure, expected: &[Tenure]| {
            let rows =
                [Sim { tenure: left, ..sim(1, 7, 0) }, Sim { tenure: right, ..sim(1, 8, 1) }];
            let (kept, _) = fold(rows.to_vec(), (10, &october()), &mut Joined::default());
            let kept: Vec<Tenure> = kept.iter().map(|it| it.tenure).collect();
            assert_eq!(kept, expected, "{left:?} {right:?}");
            // The holder of a number has the same days without the other holder.
            for row in rows {
                let (alone, _) = fold(vec![row], (10, &october()), &mut Joined::default());
                assert!(kept.len() == 1 || kept.contains(&alone[0].tenure));
            }
        };
        check((0, 41), (41, u8::MAX), &[(0, 40), (41, u8::MAX)]);
        check((0, 41), (42, u8::MAX), &[(0, 40), (42, u8::MAX)]);
        check((0, 42), (41, u8::MAX), &[(0, u8::MAX)]);
        // The first of October follows the last of September.
        check((0, 32), (32, u8::MAX), &[(0, 29), (32, u8::MAX)]);
        check((41, 41), (42, u8::MAX), &[(41, 41), (42, u8::MAX)]);
        // A new contract of the same account keeps the number.
        let rows = [(0, 40), (41, u8::MAX)].map(|it| Sim { tenure: it, ..sim(1, 7, 0) });
        let (kept, _) = fold(rows.to_vec(), (10, &october()), &mut Joined::default());
        assert_eq!(kept[0].tenure, (0, 40));
    }

    #[test]
    fn a_number_of_two_who_were_born_in_different_years_is_of_neither() {
        let rows = [sim(1, 7, 0), Sim { birth_year: 1990, tenure: (33, 62), ..sim(1, 8, 1) }];
        for rows in [rows, [rows[1], rows[0]]] {
            let (kept, _) = fold(rows.to_vec(), (10, &october()), &mut Joined::default());
            assert!(kept.len() == 2 && kept.iter().all(|it| it.doubt == Doubt::Holders));
        }
        let ended = Sim { tenure: (0, 33), ..rows[0] };
        let (kept, _) = fold(vec![ended, rows[1]], (10, &october()), &mut Joined::default());
        assert!(kept.len() == 2 && kept.iter().all(|it| it.doubt == Doubt::None));
    }

    #[test]
    fn a_number_of_many_accounts_stays_many_rows_and_is_marked() {
        let rows: Vec<Sim> = (0..11).map(|it| sim(1, u128::from(it), it)).collect();
        let (kept, _) = fold(rows.clone(), (10, &october()), &mut Joined::default());
        assert!(kept.len() == 11 && kept.iter().all(|it| it.doubt == Doubt::Crowded));
        let (kept, _) = fold(rows, (11, &october()), &mut Joined::default());
        assert_eq!(kept.len(), 1);
        let round = [sim(1, 3, 0), sim(1, 4, 1)].map(|it| Sim { doubt: Doubt::Round, ..it });
        let (kept, _) = fold(round.to_vec(), (10, &october()), &mut Joined::default());
        assert!(kept.len() == 2 && kept.iter().all(|it| it.doubt == Doubt::Round));
        let (kept, _) = fold(vec![round[0]; 2], (10, &october()), &mut Joined::default());
        let doubts: Vec<Doubt> = kept.iter().map(|it| it.doubt).collect();
        assert_eq!(doubts, [Doubt::None], "one account may have a round number");
    }
}
