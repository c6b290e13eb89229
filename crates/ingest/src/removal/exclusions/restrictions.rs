//! Makes pending objections and withdrawals of consent hold among the people of one month.
//!
//! Unlike a settled objection, both can be taken back, so their persons are derived from the record anew each time.
//! Proof: ../../../../vault/src/vault/protection/exclusions.md.

use std::collections::BTreeMap;

use publication::Period;
use roaring::RoaringBitmap;
use vault::exclusions::{Day, MonthRestrictions, PeopleRecord};
use vault::list_history::ListHistory;
use vault::manifest::PeriodRecord;
use vault::uncounted::ByConsent;

use super::objections::reaches;
use crate::people::customer_row::days_of_month;
use crate::people::register::Register;
use crate::people::roster::{People, Withdrawal};
use crate::record::calendar::{DaySet, days_of, sealed_days};
use crate::record::sort_key::FIRST_DAY;

/// Gives the people of a month the restrictions that the record has for it.
///
/// The days of a withdrawal that was taken back become outdated, so that their rows are read again.
pub fn restrict(
    people: &mut People<'_>,
    period: Period,
    record: &PeopleRecord,
    stored: &PeriodRecord,
    history: &mut ListHistory,
) {
    let month = period.to_string();
    let pending: Vec<&MonthRestrictions> =
        record.pending.iter().filter_map(|change| change.restrictions.months.get(&month)).collect();
    people.excluded.pending = pending_objectors(&pending, &people.register);

    let mut withdrawals = BTreeMap::<u32, Withdrawal>::new();
    for (name, days) in record.settled.months.get(&month).iter().flat_map(|all| &all.withdrawals) {
        let void_days = days.keys().last().map_or(0, |day| days_through(period, *day));
        for person in holders(&people.register, *name).filter(|_| void_days != 0) {
            withdrawals.entry(person).or_default().void_days |= void_days;
        }
    }
    for name in pending.iter().flat_map(|all| all.withdrawals.keys()) {
        for person in holders(&people.register, *name) {
            withdrawals.entry(person).or_default().is_pending = true;
        }
    }
    withdrawals.retain(|person, _| !people.excluded.objected.contains(*person));

    let by_consent = ByConsent::of(stored, Some(&*history));
    for (person, withdrawal) in &mut withdrawals {
        let before = people.excluded.withdrawals.get(person).copied().unwrap_or_default();
        // A load stores no row of a day that is void already.
        let newly_void = if by_consent.any() { !before.void_days } else { 0 };
        withdrawal.days_to_delete = withdrawal.void_days & (before.days_to_delete | newly_void);
    }
    let mut restored: DaySet = 0;
    for (person, before) in &people.excluded.withdrawals {
        if !people.excluded.objected.contains(*person) {
            restored |= before.void_days & !withdrawals.get(person).map_or(0, |now| now.void_days);
        }
    }
    if by_consent.web {
        history.web.outdated |= restored & sealed_days(period, &stored.visit);
    }
    if by_consent.events {
        history.events.outdated |= restored & sealed_days(period, &stored.presence);
    }
    people.excluded.withdrawals = withdrawals;
}

fn pending_objectors(pending: &[&MonthRestrictions], register: &Register) -> RoaringBitmap {
    let mut persons = RoaringBitmap::new();
    for (name, objection) in pending.iter().flat_map(|all| &all.objections) {
        let holdings = register.find(*name).into_iter();
        let reached = holdings.filter(|(tenure, _)| reaches(*objection, *tenure));
        persons.extend(reached.filter_map(|(_, status)| status.holder()));
    }
    persons
}

/// The persons who may have rows that came under a pseudonym.
fn holders(register: &Register, name: u128) -> impl Iterator<Item = u32> {
    let present = register.find(name).into_iter().filter_map(|(_, status)| status.holder());
    present.chain(register.last_holders(name))
}

/// The days of a month up to and including `last`.
fn days_through(period: Period, last: Day) -> DaySet {
    let month = days_of_month(period);
    if last >= month.last_day {
        return DaySet::MAX;
    }
    u8::try_from(last - month.first_day).map_or(0, |position| days_of((0, FIRST_DAY + position)))
}
