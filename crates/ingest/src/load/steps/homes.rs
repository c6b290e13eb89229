//! Carries each person's night homes into the next month, where the policy declares `link_months`.
//!
//! (1) The customer record is read once more, and each id that names a person is pseudonymised for both months. (2) A new person
//! is linked if the same id names a person of the month before, and the contract is old enough to be the same. (3) That month's home, and the earlier ones that it holds, are
//! stored under the new ordinal. No key outlives its month for this.
//! Guarantee: a person is linked to at most one person of the month before, and to at most one of the month after, by that
//! person's own record. Source: privacy model §7; products §11.

use std::sync::Arc;

use arrow::array::{UInt8Array, UInt16Array, UInt32Array};
use error::{Code, Result};

use super::Load;
use crate::people::pseudonym::{Pseudonymiser, token};
use crate::people::register::Register;
use crate::people::roster;
use crate::readers::rows::{flag_of, text_of, value_of};
use crate::record::fields::customers;
use crate::record::sort_key::{Key, Row};
use crate::seal::sort::{Buckets, SortLimits, Sorted, Sorter, Spilled, in_order};
use crate::sources::discovery::SourceFile;
use measurement::count::homes_for_next_month;
use publication::Period;
use vault::homes::{COLUMNS, MONTHS};
use vault::keys::PseudonymKey;
use vault::manifest::PeriodRecord;
use vault::table::TableWriter;

/// The people of one month, by the pseudonyms that name them.
struct Named<'month> {
    register: &'month Register,
    /// The token of each person, which is the beginning of that pseudonym.
    tokens: Vec<u32>,
}

impl Named<'_> {
    fn find(&self, name: u128) -> Option<u32> {
        let is_named = |it: &u32| {
            usize::try_from(*it).is_ok_and(|it| self.tokens.get(it) == Some(&token(name)))
        };
        self.register.find(name).into_iter().filter_map(|it| it.1.ordinal()).find(is_named)
    }
}

impl Load<'_> {
    /// Stores the earlier homes of the persons from `first` on, whom these files brought; returns a warning.
    ///
    /// The month's first customer record decides how many months are linked, whoever is in it or comes later.
    pub(super) fn earlier_homes<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
        (first, is_first_record): (u32, bool),
    ) -> Result<Option<String>> {
        let mut files = files.peekable();
        if files.peek().is_none()
            || !self.keeps_stays()
            || !planning::policy::links_months(self.instance)?
        {
            return Ok(None);
        }
        if !vault::books::read_ledger(self.instance)?.decisions().allows_linking() {
            return Ok(Some(
                "no homes were carried into this month: no officer has approved `link_months`"
                    .to_owned(),
            ));
        }
        let month = self.period.before()?;
        let before = self.vault.record(month);
        let key = if before.stay.days.is_empty() {
            None
        } else {
            Some(PseudonymKey::of(self.instance, month))
        };
        let key = match key {
            Some(Err(cause)) if cause.code() == Code::I48 => None,
            key => key.transpose()?,
        };
        let months = key.as_ref().map_or(0, |_| before.months_linked.unwrap_or_default() + 1);
        let months = months.min(u8::try_from(MONTHS - 1).unwrap_or_default());
        if is_first_record {
            self.record.months_linked = Some(months);
        }
        let Some(key) = key else {
            return Ok(is_first_record.then(|| {
                format!("no homes were carried over, since {month} has no stays or no key; `migration` needs 11 more months")
            }));
        };
        let earlier = Pseudonymiser::of_month(&key, self.vault, month);
        let links = self.links(files, (&before, &earlier), first)?;
        self.store_homes(month, &links, first).map(|()| None)
    }

    fn store_homes(&mut self, month: Period, links: &[(u32, u32)], first: u32) -> Result<()> {
        if links.is_empty() {
            return Ok(());
        }
        let (spill, memory) = (self.batch.spill_dir(), self.instance.config.memory / 4);
        let (buckets, mut spilled) =
            (Buckets::to_sort(&(first..self.record.persons)), Spilled::new(&spill));
        let (mut sorter, mut sorted) =
            (Sorter::new(buckets, memory, |it| spilled.take(it)), Ok(()));
        homes_for_next_month(&self.vault.snapshot(month)?, |ordinal, home| {
            if let (Ok(()), Ok(at)) = (&sorted, links.binary_search_by_key(&ordinal, |it| it.0)) {
                let key = Key {
                    day: 0,
                    person: links[at].1,
                    what: home.slot().into(),
                    second: home.sector.into(),
                };
                sorted = sorter.take(&[Row { key: key.pack(), ..Row::default() }]);
            }
        })?;
        sorted?;
        let last = sorter.finish();
        spilled.runs.push(last);
        let number = self.record.batches.len();
        let stem = format!("{}/earlier-homes-{number}", self.period);
        let mut writer = TableWriter::stage(self.batch, &stem, &COLUMNS, &self.keys)?;
        let unpacked = |sorted: Sorted<'_>| {
            sorted.rows.iter().map(|it| Key::unpack(it.key)).collect::<Vec<_>>()
        };
        in_order(
            (&spilled.runs, buckets),
            SortLimits { memory, threads: 1, spill: &spill },
            unpacked,
            |keys| {
                let sectors = keys.iter().map(|it| u16::try_from(it.second).unwrap_or(u16::MAX));
                let slots = keys.iter().map(|it| u8::try_from(it.what).unwrap_or(u8::MAX));
                writer.write(vec![
                    Arc::new(UInt32Array::from_iter_values(keys.iter().map(|it| it.person))),
                    Arc::new(UInt16Array::from_iter_values(sectors)),
                    Arc::new(UInt8Array::from_iter_values(slots)),
                ])
            },
        )?;
        self.record.earlier_homes.days.insert(number.to_string(), writer.finish()?);
        Ok(())
    }

    /// The ordinals that the new persons had in the month before, ascending, each with the new one.
    fn links<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
        (before, earlier): (&PeriodRecord, &Pseudonymiser),
        first: u32,
    ) -> Result<Vec<(u32, u32)>> {
        let register = Register::read(&self.vault.tables(&before.pseudonyms)?)?;
        let then = Named { register: &register, tokens: self.tokens(before)? };
        let (tokens, own) = (self.tokens(&self.record)?, std::mem::take(&mut self.people.register));
        let (now, mut links) = (Named { register: &own, tokens }, Vec::new());
        let number = |it: Period| (it.first_day() - jiff::civil::date(1970, 1, 1)).get_days();
        let (this_month, last_month) = (number(self.period), number(self.period.before()?));
        for file in files {
            self.read("homes", file, |load, chunk, _| {
                for (row, _) in chunk.numbered() {
                    let Ok(id) = load.ids.read(text_of(chunk.text(customers::SUBSCRIBER_ID), row))
                    else {
                        continue;
                    };
                    let account = text_of(chunk.text(customers::ACCOUNT_ID), row);
                    let account =
                        load.ids.account(account.filter(|it| !file.mapping.accounts.is_none(it)));
                    let Ok(account) = account else { continue };
                    // A new contract may have the number of somebody else, who in the month before had it first.
                    let begins = if account.is_some() { this_month } else { last_month + 1 };
                    if value_of(chunk.day(customers::START_DATE), row)
                        .is_some_and(|it| it >= begins)
                    {
                        continue;
                    }
                    let is_holder =
                        flag_of(chunk.flag(customers::USER_IS_HOLDER), row) != Some(false);
                    let name = |by: &Pseudonymiser| match &account {
                        None => by.subscriber(&id),
                        Some(account) if is_holder => by.account(account),
                        Some(account) => by.user(by.subscriber(&id), by.account(account)),
                    };
                    let new = now.find(name(&load.pseudonymiser)).filter(|it| *it >= first);
                    links.extend(new.and_then(|new| Some((then.find(name(earlier))?, new))));
                }
                Ok(())
            })?;
        }
        self.people.register = own;
        // Two ids of one person may begin alike by chance, and such a person is not linked.
        for side in [|it: &(u32, u32)| it.1, |it: &(u32, u32)| it.0] {
            links.sort_unstable_by_key(|it| (side(it), *it));
            links.dedup();
            let alone =
                links.chunk_by(|one, other| side(one) == side(other)).filter(|it| it.len() == 1);
            links = alone.flatten().copied().collect();
        }
        Ok(links)
    }

    fn tokens(&self, record: &PeriodRecord) -> Result<Vec<u32>> {
        let tables = record.people.iter().map(|it| self.staged_or_stored(it));
        roster::tokens(&tables.collect::<Result<Vec<_>>>()?)
    }
}
