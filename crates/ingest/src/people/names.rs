//! Gives a number or an account its lasting name and its pseudonym in every month, and files restrictions under them all.
//!
//! That is possible only while a command has the raw id, or the digest that an account's pseudonym gives back.
//! Proof: ../../../vault/src/vault/protection/exclusions.md.

use error::{Code, Result};
use publication::Period;
use vault::Vault;
use vault::exclusions::{Contract, Day, Objection, Objector, Restrictions, month_number};
use vault::instance::Instance;
use vault::keys::PseudonymKey;
use vault::keys::life::{self, KeyState};

use crate::people::pseudonym::{AccountDigest, Pseudonymiser};
use crate::record::calendar::{ALWAYS, Calendar};
use crate::record::subscriber_id::SubscriberId;

/// Something that stands for a person.
#[derive(Clone, Copy)]
pub enum Id<'raw> {
    Number(&'raw SubscriberId<'raw>),
    Account(&'raw SubscriberId<'raw>),
    /// An account of which only a pseudonym was at hand.
    Digest(AccountDigest),
}

impl Id<'_> {
    /// Its pseudonym; `None` for a digest in a month of format 8.
    pub fn name(self, by: &Pseudonymiser) -> Option<u128> {
        match self {
            Self::Number(number) => Some(by.subscriber(number)),
            Self::Account(account) => Some(by.account(account)),
            Self::Digest(digest) => by.account_of_digest(digest),
        }
    }
}

/// All names of one id.
pub struct Names {
    pub lasting: u128,
    /// One for each month of the [`Namer`].
    by_month: Vec<Option<u128>>,
}

impl Names {
    /// The lasting name, and those of the months.
    pub fn all(&self) -> impl Iterator<Item = u128> {
        self.by_month.iter().flatten().copied().chain([self.lasting])
    }
}

/// The keys of the objectors and of every month.
pub struct Namer {
    lasting: Pseudonymiser,
    months: Vec<MonthNamer>,
}

/// The key and the days of one month.
pub struct MonthNamer {
    pub period: Period,
    /// The month as the record of people names it.
    pub label: String,
    pub pseudonymiser: Pseudonymiser,
    calendar: Calendar,
}

impl MonthNamer {
    /// An objection as the month's register of pseudonyms numbers its days.
    pub fn objection(&self, objector: Objector) -> Objection {
        let Contract { first_day, last_day } = objector.contract;
        let is_dated = |day: &Day| ![Day::MIN, Day::MAX].contains(day);
        let dates = (Some(first_day).filter(is_dated), Some(last_day).filter(is_dated));
        let (first_day, mut last_day) = self.calendar.tenure(dates).unwrap_or(ALWAYS);
        if objector.contract != Contract::ALWAYS {
            // All days would also stand for a holder whose contract ended before this one began.
            last_day = last_day.min(ALWAYS.1 - 1);
        }
        Objection { first_day, last_day, is_known: objector.is_account }
    }
}

impl Namer {
    /// With every month that has a key, whether or not the vault has it: a backup may bring such a month back.
    ///
    /// # Errors
    /// A fault when a key cannot be read.
    pub fn new(instance: &Instance, vault: &Vault, lasting: &PseudonymKey) -> Result<Self> {
        let mut namer = Self { lasting: Pseudonymiser::new(lasting), months: Vec::new() };
        for key in life::list(instance)?.iter().filter(|key| key.state == KeyState::Live) {
            let period = key.period.parse()?;
            match PseudonymKey::of(instance, period) {
                // Under another key than that of its tables, nobody can be found in a month.
                Err(cause) if cause.code() == Code::F19 => {}
                key => namer.include(
                    instance,
                    period,
                    Pseudonymiser::of_month(&key?, vault, period),
                )?,
            }
        }
        Ok(namer)
    }

    /// Adds a month whose key is new.
    ///
    /// # Errors
    /// A fault when the time zone cannot place its days.
    pub fn include(
        &mut self,
        instance: &Instance,
        period: Period,
        pseudonymiser: Pseudonymiser,
    ) -> Result<()> {
        if self.month(period).is_none() {
            let (label, calendar) = (period.to_string(), Calendar::new(period, &instance.zone())?);
            self.months.push(MonthNamer { period, label, pseudonymiser, calendar });
        }
        Ok(())
    }

    pub fn months(&self) -> &[MonthNamer] {
        &self.months
    }

    pub fn month(&self, period: Period) -> Option<&MonthNamer> {
        self.months.iter().find(|month| month.period == period)
    }

    pub fn lasting(&self, id: Id<'_>) -> u128 {
        id.name(&self.lasting).unwrap_or_default()
    }

    pub fn names(&self, id: Id<'_>) -> Names {
        let by_month = self.months.iter().map(|month| id.name(&month.pseudonymiser)).collect();
        Names { lasting: self.lasting(id), by_month }
    }

    fn by_month<'all>(
        &'all self,
        names: &'all Names,
    ) -> impl Iterator<Item = (&'all MonthNamer, u128)> {
        self.months.iter().zip(&names.by_month).filter_map(|(month, name)| Some((month, (*name)?)))
    }

    /// Files an objection under the lasting name, and in each month in which it holds.
    pub fn file_objection(&self, into: &mut Restrictions, names: &Names, objector: Objector) {
        into.add_objector(names.lasting, objector);
        for (month, name) in self.by_month(names) {
            if objector.holds_in(month_number(month.period)) {
                into.month_mut(month.period).add_objection(name, month.objection(objector));
            }
        }
    }

    /// Files a withdrawal of consent by the list of `day`, which was `written` then.
    pub fn file_withdrawal(&self, into: &mut Restrictions, names: &Names, day: Day, written: i64) {
        into.withdrawals.entry(names.lasting).or_default().insert(day, written);
        for (month, name) in self.by_month(names) {
            into.month_mut(month.period).withdrawals.entry(name).or_default().insert(day, written);
        }
    }

    /// Takes back the withdrawals for which `is_wrong` holds of their day and their time of writing.
    pub fn cancel_withdrawals(
        &self,
        from: &mut Restrictions,
        names: &Names,
        is_wrong: impl Fn(Day, i64) -> bool,
    ) {
        let months = from.months.values_mut().map(|month| &mut month.withdrawals);
        let all = self.by_month(names).map(|(_, name)| name).chain([names.lasting]);
        let all: Vec<u128> = all.collect();
        for withdrawals in months.chain([&mut from.withdrawals]) {
            for name in &all {
                let Some(days) = withdrawals.get_mut(name) else { continue };
                days.retain(|day, written| !is_wrong(*day, *written));
                if days.is_empty() {
                    withdrawals.remove(name);
                }
            }
        }
    }
}
