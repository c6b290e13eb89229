//! An objection in a month's files also reaches the earlier months, which may still be released or asked about.
//!
//! Each month has its own pseudonyms, so these are made while a load has the raw id.
//! Proof: ../../../../vault/src/vault/exclusions.md.

use error::{Code, Result};
use publication::Period;
use vault::Vault;
use vault::instance::Instance;
use vault::keys::PseudonymKey;

use crate::mapping::Mapping;
use crate::people::pseudonym::Pseudonymiser;
use crate::readers::rows::{Chunk, flag_of, text_of, value_of};
use crate::record::calendar::Calendar;
use crate::record::calendar::{ALWAYS, Tenure};
use crate::record::fields::customers::{
    ACCOUNT_ID, END_DATE, OPT_OUT, START_DATE, SUBSCRIBER_ID, USER_IS_HOLDER,
};
use crate::record::subscriber_id::{IdReader, SubscriberId};

/// The objectors of one batch, as the months before its own know them.
pub struct EarlierObjections {
    pub(super) months: Vec<EarlierMonth>,
}

pub(super) struct EarlierMonth {
    pub period: Period,
    pseudonymiser: Pseudonymiser,
    calendar: Calendar,
    /// Each pseudonym, with the days on which it was an objector's.
    pub names: Vec<(u128, Tenure)>,
}

impl EarlierObjections {
    /// For the months before `loaded` that have people and a key.
    pub fn before(instance: &Instance, vault: &Vault, loaded: Period) -> Result<Self> {
        let mut months = Vec::new();
        for period in vault.periods()? {
            if period >= loaded || vault.record(period).persons == 0 {
                continue;
            }
            let pseudonymiser = match PseudonymKey::of(instance, period) {
                // Without its key, nobody can be found in a month.
                Err(cause) if [Code::I48, Code::F19].contains(&cause.code()) => continue,
                key => Pseudonymiser::new(&key?),
            };
            let calendar = Calendar::new(period, &instance.zone())?;
            months.push(EarlierMonth { period, pseudonymiser, calendar, names: Vec::new() });
        }
        Ok(Self { months })
    }

    /// The pseudonyms of a number, one for each month.
    pub fn names_of(&self, id: &SubscriberId<'_>) -> Vec<u128> {
        self.months.iter().map(|month| month.pseudonymiser.subscriber(id)).collect()
    }

    /// Adds those of a number on an opt-out list, which does not say since when it is the objector's.
    pub fn note_listed(&mut self, names: Vec<u128>) {
        for (month, name) in self.months.iter_mut().zip(names) {
            month.names.push((name, ALWAYS));
        }
    }

    /// Adds the numbers that object in rows of a customer file, on the days of their contracts. Their holders' accounts
    /// are added too if `accounts_of` gives the file's mapping: those of a list that is not loaded may be wrong.
    pub fn note_customers(&mut self, chunk: &Chunk, ids: &IdReader, accounts_of: Option<&Mapping>) {
        let rows = chunk.numbered().map(|(row, _)| row).chain(chunk.refused());
        for row in rows.filter(|row| flag_of(chunk.flag(OPT_OUT), *row) == Some(true)) {
            let Ok(id) = ids.read(text_of(chunk.text(SUBSCRIBER_ID), row)) else { continue };
            let is_holder = flag_of(chunk.flag(USER_IS_HOLDER), row) != Some(false);
            let account = text_of(chunk.text(ACCOUNT_ID), row).filter(|account| {
                is_holder && accounts_of.is_some_and(|mapping| !mapping.accounts.is_none(account))
            });
            let account = ids.account(account).ok().flatten();
            let contract =
                (value_of(chunk.day(START_DATE), row), value_of(chunk.day(END_DATE), row));
            for EarlierMonth { pseudonymiser, calendar, names, .. } in &mut self.months {
                names.push((
                    pseudonymiser.subscriber(&id),
                    calendar.tenure(contract).unwrap_or(ALWAYS),
                ));
                names
                    .extend(account.iter().map(|account| (pseudonymiser.account(account), ALWAYS)));
            }
        }
    }
}
