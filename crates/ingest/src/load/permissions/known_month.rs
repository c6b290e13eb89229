//! A loaded month, against which the files of a delivery are held to see what they change.

use std::collections::BTreeSet;

use error::Result;
use jiff::Timestamp;
use publication::Period;
use roaring::RoaringBitmap;
use vault::Vault;
use vault::exclusions::{Contract, Day};
use vault::list_history::{self, Effect, ListVersion};

use super::files::Dating;
use crate::people::customer_row::{CustomerRow, days_of_month};
use crate::people::names::Namer;
use crate::people::pseudonym::Pseudonymiser;
use crate::people::register::{Register, Status, status_on};
use crate::people::roster::Excluded;
use crate::record::sort_key::FIRST_DAY;

/// 2 months: the newest may have only some of the customers yet, and each takes 40 bytes of memory a customer.
const MONTHS: usize = 2;

/// The people of a month as its lists left them.
pub struct KnownMonth {
    pub period: Period,
    pub pseudonymiser: Pseudonymiser,
    pub register: Register,
    excluded: Excluded,
    /// How many customers are counted.
    pub counted: u64,
    /// Those who consent, with any SIM.
    pub consenting: RoaringBitmap,
    /// The last day that a list of its customers is of.
    pub newest_day: Day,
    /// The same of the lists that came with a date.
    newest_stated_day: Option<Day>,
    /// When its newest customer file was written.
    pub written: Option<Timestamp>,
    /// Whether it has a list of objections.
    pub has_list: bool,
    /// Whether format 8 began it, so that its objectors may have no lasting name.
    pub is_of_format_8: bool,
}

/// What a month knows of the person of a row.
#[derive(Clone, Copy, Default)]
pub struct Known {
    /// The person, unless they have objected for good.
    pub person: Option<u32>,
    /// Whether only the account leads to them.
    pub is_by_account: bool,
    /// Whether they consent, by the month's newest list.
    pub consents: bool,
    /// Whether they consented with this number on some day of the month.
    pub has_consented: bool,
    /// What the month has under the number or else the account.
    pub status: Option<Status>,
}

impl KnownMonth {
    /// The newest months that have customers and a key, the newest first.
    ///
    /// # Errors
    /// `F10` when a table is damaged.
    pub fn newest(vault: &Vault, namer: &Namer) -> Result<Vec<Self>> {
        let periods = vault.periods()?.into_iter().rev();
        let loaded = periods.filter(|period| vault.record(*period).customers() > 0);
        let keyed = loaded.filter_map(|period| namer.month(period));
        keyed
            .take(MONTHS)
            .map(|month| Self::read(vault, month.period, &month.pseudonymiser))
            .collect()
    }

    fn read(vault: &Vault, period: Period, pseudonymiser: &Pseudonymiser) -> Result<Self> {
        let (record, month) = (vault.record(period), period.to_string());
        let register = Register::read(&vault.tables(&record.pseudonyms)?)?;
        let excluded = Excluded::read(vault, &record)?;
        let consenting = register.entries().filter(|(_, _, status)| status.consents());
        let consenting: RoaringBitmap =
            consenting.filter_map(|(_, _, status)| status.ordinal()).collect();
        let lists = vault.manifest().lists.get(&month).map_or(&[][..], |lists| &lists.customers);
        let applied =
            lists.iter().filter(|list| matches!(list.effect, Effect::Whole | Effect::Part));
        let stated = applied.clone().filter(|list| list.dating != list_history::Dating::Onward);
        Ok(Self {
            period,
            pseudonymiser: pseudonymiser.clone(),
            counted: u64::from(record.customers()).saturating_sub(excluded.all().len()),
            consenting: consenting - excluded.all(),
            newest_day: last_day(period, applied).unwrap_or(days_of_month(period).first_day),
            newest_stated_day: last_day(period, stated),
            written: record.customers_as_of,
            has_list: record.lists > 0,
            is_of_format_8: vault.manifest().exclusions.months_of_format_8.contains(&month),
            register,
            excluded,
        })
    }

    /// Whether the month's newest list speaks of a later time than a file.
    pub fn is_newer_than(&self, file: Dating) -> bool {
        let month = days_of_month(self.period);
        let day = file.days.last_day;
        match self.newest_stated_day {
            _ if day < month.first_day || month.last_day < day => day < month.first_day,
            Some(newest) if file.is_stated => day < newest,
            _ => Some(file.written) < self.written,
        }
    }

    /// Looks up the person of a row.
    pub fn find(&self, row: &CustomerRow<'_>) -> Known {
        let holdings = self.register.with_notes(self.pseudonymiser.subscriber(&row.number));
        // A contract that began after the month's lists is that of a new holder.
        let listed = Contract { last_day: self.newest_day, ..days_of_month(self.period) };
        let day = self.day_number(row.contract.last_day);
        let status = status_on(&holdings, day);
        if let Some(person) = status.holder().filter(|_| row.contract.overlaps(listed)) {
            let has_note = holdings.iter().any(|(_, note)| *note == Status::OTHER_CONSENT);
            return Known {
                person: Some(person).filter(|person| !self.excluded.objected.contains(*person)),
                is_by_account: false,
                consents: status.consents(),
                has_consented: status.consents() || has_note,
                status: Some(status),
            };
        }
        let of_account = self.of_account(row);
        let person = of_account.and_then(Status::ordinal);
        let consents = person.is_some_and(|person| self.consenting.contains(person));
        Known {
            person: person.filter(|person| !self.excluded.objected.contains(*person)),
            is_by_account: true,
            consents,
            has_consented: consents,
            status: (!holdings.is_empty()).then_some(status).or(of_account),
        }
    }

    /// The status of a row's account.
    pub fn of_account(&self, row: &CustomerRow<'_>) -> Option<Status> {
        let account = self.pseudonymiser.account(row.account.as_ref()?);
        self.register.find(account).last().map(|(_, status)| *status)
    }

    /// How many of some persons are counted.
    pub fn counted_among(&self, persons: &RoaringBitmap) -> u64 {
        (persons - self.excluded.all()).len()
    }

    /// The pseudonyms that lead to some persons.
    pub fn names_of(&self, persons: &RoaringBitmap) -> Vec<u128> {
        if persons.is_empty() {
            return Vec::new();
        }
        self.register.leading_to(&persons.iter().collect::<BTreeSet<u32>>())
    }

    /// The register's number of a day, or of the nearest one in the month.
    fn day_number(&self, day: Day) -> u8 {
        let month = days_of_month(self.period);
        let position = day.clamp(month.first_day, month.last_day) - month.first_day;
        FIRST_DAY + u8::try_from(position).unwrap_or_default()
    }
}

/// The last day that any of some lists is of.
fn last_day<'all>(period: Period, lists: impl Iterator<Item = &'all ListVersion>) -> Option<Day> {
    let number = lists.filter_map(|list| list.days.checked_ilog2()).max()?;
    let (month, position) = (days_of_month(period), number.saturating_sub(FIRST_DAY.into()));
    Some(month.last_day.min(month.first_day + Day::try_from(position).ok()?))
}
