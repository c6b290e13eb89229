//! The objections of one month on the list of exclusions, against the month's register of pseudonyms.
//!
//! Proof: ../../../../vault/src/vault/protection/exclusions.md.

use std::collections::BTreeSet;

use publication::Period;
use vault::exclusions::{MonthRestrictions, Objection, PeopleRecord};

use crate::people::register::{Register, Status, overlap};
use crate::people::roster::{Changes, Excluded, Target};
use crate::record::calendar::{ALWAYS, Tenure};

/// Whether an objection is that of the holder who has its pseudonym on these days. One without dates is every holder's.
pub fn reaches(objection: Objection, tenure: Tenure) -> bool {
    let days = (objection.first_day, objection.last_day);
    days == ALWAYS || overlap(days, tenure)
}

/// The pseudonyms of those whose objections are settled in a month.
pub struct MonthObjections<'list> {
    month: &'list mut MonthRestrictions,
}

impl<'list> MonthObjections<'list> {
    pub fn of(record: &'list mut PeopleRecord, period: Period) -> Self {
        Self { month: record.settled.month_mut(period) }
    }

    /// Adds a name as a register has it. That shows whose the name is, so the objection is not every holder's.
    fn note(&mut self, name: u128, (first_day, last_day): Tenure, status: Status) {
        let is_known = status != Status::FORETOLD;
        let is_dated =
            self.month.objections.get(&name).is_some_and(|known| known.last_day < ALWAYS.1);
        let last_day = if is_dated { last_day.min(ALWAYS.1 - 1) } else { last_day };
        self.month.add_objection(name, Objection { first_day, last_day, is_known });
    }

    /// Adds the names that a register has as objectors'.
    pub fn note_objected(&mut self, register: &Register) {
        for (name, tenure, status) in register.entries().filter(|(_, _, status)| status.objected())
        {
            self.note(name, tenure, status);
        }
    }

    /// Adds all numbers and accounts of these objectors: an older backup may not have the number that they named.
    pub fn note_names_of(&mut self, persons: &BTreeSet<u32>, register: &Register) {
        if persons.is_empty() {
            return;
        }
        for (name, tenure, status) in register.entries() {
            if status.holder().is_some_and(|person| persons.contains(&person)) {
                self.note(name, tenure, status);
            }
        }
    }

    /// What makes all these objections hold in a month with this register.
    pub fn lacking_in(&self, register: &Register, excluded: &Excluded) -> Changes {
        let mut changes = Changes::default();
        for (&name, objection) in &self.month.objections {
            let (holders, days) = (register.find(name), (objection.first_day, objection.last_day));
            if holders.is_empty() {
                let status = if objection.is_known { Status::OUT } else { Status::FORETOLD };
                changes.targets.push((name, days, Target::Known(status)));
                continue;
            }
            let is_lacking = |&(tenure, status): &(Tenure, Status)| {
                let is_out =
                    status.holder().is_some_and(|person| excluded.objected.contains(person));
                reaches(*objection, tenure) && !status.objected() && !is_out
            };
            if !holders.iter().any(is_lacking) {
                continue;
            }
            // New entries of a name replace all its old ones, so those of other holders are repeated.
            for holder @ (tenure, mut status) in holders {
                if is_lacking(&holder) {
                    changes.excluded.extend(status.holder());
                    status = Status::OUT;
                }
                changes.targets.push((name, tenure, Target::Known(status)));
            }
        }
        changes
    }
}
