//! Objections and withdrawals of consent, each filed under keyed hashes of a number or an account.
//!
//! A *lasting name* is the hash under the key of the objectors, which is never destroyed. A month's tables know people by that
//! month's pseudonyms, so each restriction is also filed under these, in every month that has a key. Nothing here links the
//! two kinds of name. Proof: ../exclusions.md.

use std::collections::BTreeMap;

use jiff::civil::{Date, date};
use publication::Period;
use serde::{Deserialize, Serialize};

/// A date as its number of days since 1970. A month is named by its first day.
pub type Day = i32;

/// The number of a date.
#[must_use]
pub fn day_number(day: Date) -> Day {
    (day - date(1970, 1, 1)).get_days()
}

/// The number of a month's first day.
#[must_use]
pub fn month_number(month: Period) -> Day {
    day_number(month.first_day())
}

/// People whose rows, or some of them, are not counted.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Restrictions {
    /// Objections, by lasting name.
    pub objectors: BTreeMap<u128, Objector>,
    /// Withdrawals of consent, by lasting name.
    pub withdrawals: BTreeMap<u128, Withdrawals>,
    /// Both again, under the pseudonyms of each month.
    pub months: BTreeMap<String, MonthRestrictions>,
}

/// The restrictions of one month, by its pseudonyms.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MonthRestrictions {
    /// Objections.
    pub objections: BTreeMap<u128, Objection>,
    /// Withdrawals of consent.
    pub withdrawals: BTreeMap<u128, Withdrawals>,
}

/// The days of the customer lists that withdrew a consent, each with the time at which its file was written, in microseconds since
/// 1970. No row of the last of these days, or of an earlier one, is counted if it needs consent.
pub type Withdrawals = BTreeMap<Day, i64>;

/// The days on which a number was somebody's, inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contract {
    /// The first day.
    pub first_day: Day,
    /// The last day.
    pub last_day: Day,
}

impl Contract {
    /// That of an account, and of a number that is named without dates.
    pub const ALWAYS: Self = Self { first_day: Day::MIN, last_day: Day::MAX };

    /// Whether both have a day in common.
    #[must_use]
    pub fn overlaps(self, other: Self) -> bool {
        self.first_day.max(other.first_day) <= self.last_day.min(other.last_day)
    }

    /// Whether it has every day of the other.
    #[must_use]
    pub const fn covers(self, other: Self) -> bool {
        self.first_day <= other.first_day && other.last_day <= self.last_day
    }
}

/// Why a number or an account is not counted, and in which months.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Objector {
    /// Whether the name is an account's.
    pub is_account: bool,
    /// Whether the person objected, or was erased, by a request. No file ends such an objection.
    pub is_request: bool,
    /// The newest month whose customer file states the objection.
    pub in_column: Option<Day>,
    /// The newest month whose list of objections does.
    pub on_list: Option<Day>,
    /// The first month in which it no longer holds.
    pub ends: Option<Day>,
    /// When the number was the objector's.
    pub contract: Contract,
}

impl Objector {
    /// A number whose holder has made a request.
    pub const REQUEST: Self = Self {
        is_account: false,
        is_request: true,
        in_column: None,
        on_list: None,
        ends: None,
        contract: Contract::ALWAYS,
    };

    /// Whether the objection holds in a month.
    #[must_use]
    pub fn holds_in(&self, month: Day) -> bool {
        self.ends.is_none_or(|ends| month < ends)
    }

    /// The same objection of the person's account.
    #[must_use]
    pub const fn of_account(self) -> Self {
        Self { is_account: true, contract: Contract::ALWAYS, ..self }
    }

    /// The objection that holds wherever either of two does.
    #[must_use]
    pub fn joined(self, other: Self) -> Self {
        Self {
            is_account: self.is_account,
            is_request: self.is_request || other.is_request,
            in_column: self.in_column.max(other.in_column),
            on_list: self.on_list.max(other.on_list),
            ends: self.ends.zip(other.ends).map(|(one, other)| one.max(other)),
            contract: Contract {
                first_day: self.contract.first_day.min(other.contract.first_day),
                last_day: self.contract.last_day.max(other.contract.last_day),
            },
        }
    }
}

/// When a month's pseudonym was an objector's: numbers change hands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Objection {
    /// The first day, as the tables of pseudonyms number it.
    pub first_day: u8,
    /// The last day.
    pub last_day: u8,
    /// Whether any record of the month had the number.
    pub is_known: bool,
}

impl MonthRestrictions {
    /// Adds an objection. Two of one name become one that spans both.
    pub fn add_objection(&mut self, name: u128, objection: Objection) {
        // A contract outside the month has no day.
        if objection.first_day > objection.last_day {
            return;
        }
        let known = self.objections.entry(name).or_insert(objection);
        known.first_day = known.first_day.min(objection.first_day);
        known.last_day = known.last_day.max(objection.last_day);
        known.is_known |= objection.is_known;
    }
}

impl Restrictions {
    /// Those of a month, to be changed.
    pub fn month_mut(&mut self, month: Period) -> &mut MonthRestrictions {
        self.months.entry(month.to_string()).or_default()
    }

    /// Adds an objection under a lasting name.
    pub fn add_objector(&mut self, name: u128, objector: Objector) {
        let known = self.objectors.entry(name).or_insert(objector);
        *known = known.joined(objector);
    }

    /// Adds all that the others have.
    pub fn join(&mut self, others: Self) {
        for (name, objector) in others.objectors {
            self.add_objector(name, objector);
        }
        join_withdrawals(&mut self.withdrawals, others.withdrawals);
        for (month, others) in others.months {
            let month = self.months.entry(month).or_default();
            for (name, objection) in others.objections {
                month.add_objection(name, objection);
            }
            join_withdrawals(&mut month.withdrawals, others.withdrawals);
        }
    }

    /// Keeps only the names, lasting or of a month, that are wanted.
    pub fn retain(&mut self, is_wanted: impl Fn(&u128) -> bool) {
        self.objectors.retain(|name, _| is_wanted(name));
        self.withdrawals.retain(|name, _| is_wanted(name));
        for month in self.months.values_mut() {
            month.objections.retain(|name, _| is_wanted(name));
            month.withdrawals.retain(|name, _| is_wanted(name));
        }
    }
}

fn join_withdrawals(all: &mut BTreeMap<u128, Withdrawals>, others: BTreeMap<u128, Withdrawals>) {
    for (name, days) in others {
        all.entry(name).or_default().extend(days);
    }
}
