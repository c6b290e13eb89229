//! The objections of one month on the list of exclusions, against the month's register of pseudonyms.
//!
//! Proof: ../../../../vault/src/vault/exclusions.md.

use std::collections::{BTreeMap, BTreeSet};

use publication::Period;
use vault::exclusions::{Entries, Objection};

use crate::people::register::{Register, Status};
use crate::people::roster::{Changes, Excluded, Target};
use crate::record::calendar::{ALWAYS, Tenure};

/// The pseudonyms of those who objected in a month.
pub struct MonthObjections<'list> {
    by_name: &'list mut BTreeMap<u128, Objection>,
}

impl<'list> MonthObjections<'list> {
    pub fn of(entries: &'list mut Entries, period: Period) -> Self {
        Self { by_name: entries.objections.entry(period.to_string()).or_default() }
    }

    /// Adds a name that was an objector's on some days, and returns whether that is news. Two tenures become one that spans both.
    pub fn note(&mut self, name: u128, (first_day, last_day): Tenure, status: Status) -> bool {
        // A contract outside the month has no day.
        if first_day > last_day {
            return false;
        }
        let before = self.by_name.get(&name).copied();
        let is_known = status != Status::FORETOLD;
        let noted = self.by_name.entry(name).or_insert(Objection { first_day, last_day, is_known });
        noted.first_day = noted.first_day.min(first_day);
        noted.last_day = noted.last_day.max(last_day);
        noted.is_known |= is_known;
        before != Some(*noted)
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
        for (&name, objection) in &*self.by_name {
            let (holders, days) = (register.find(name), (objection.first_day, objection.last_day));
            if holders.is_empty() {
                let status = if objection.is_known { Status::OUT } else { Status::FORETOLD };
                changes.targets.push((name, days, Target::Known(status)));
                continue;
            }
            let is_lacking = |&((first_day, last_day), status): &(Tenure, Status)| {
                let is_objector = days == ALWAYS
                    || first_day.max(objection.first_day) <= last_day.min(objection.last_day);
                let is_out =
                    status.holder().is_some_and(|person| excluded.objected.contains(person));
                is_objector && !status.objected() && !is_out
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
