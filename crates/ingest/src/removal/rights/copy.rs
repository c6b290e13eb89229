//! The copy that a person may ask for: the rows of one holder of a number, never those of another.
//!
//! Numbers are given out again. A copy starts from the holder on one day, and has only the days that are shown to be
//! that holder's: by the stored marks (`people/holders.rs`), or else by the operator, who names them. It takes in a
//! neighbouring month only if, besides, the contract runs from one into the other, and gender, age and home agree.
//! Source: UK GDPR article 15(4).

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use error::{Code, Error, Result};
use jiff::ToSpan;
use jiff::civil::Date;
use publication::Period;
use serde::Serialize;
use vault::instance::Instance;
use vault::{PersonCopy, Vault};

use super::{Month, read};
use crate::people::holders::{EVERY_DAY, Holders};
use crate::people::permissions::Permissions;
use crate::people::pseudonym::{Mark, token};
use crate::people::register::Status;
use crate::people::roster::tokens;
use crate::record::calendar::Calendar;
use crate::record::calendar::{ALWAYS, Tenure};
use crate::seal::held_rows::{self, WaitingRow};

/// Everything that is stored about a person.
#[derive(Clone, Debug, Serialize)]
pub struct SubjectCopy {
    /// Whether anything is held about this number.
    pub held: bool,
    /// Whether the person objected: by name here, or on the newest of the operator's lists and records that has this number.
    pub objected: bool,
    /// Period by period; none where nothing is stored or the key is destroyed.
    pub periods: Vec<(String, StoredCopy)>,
    /// What `periods` cannot have.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<&'static str>,
}

/// What becomes of the rows of somebody who was loaded and then left out.
const UNLINKED: &str = "this number is excluded in a month that is not listed here: any rows of that month are not counted, can \
                        no longer be linked to the person, and are deleted by an erasure or the next purge. `quorate subject status` \
                        shows each month";

/// What a copy says when rows under the number are left out.
const OTHERS: &str = "this number may have had several holders, and rows that are not surely this holder's are left \
                      out. If your own records show that the person has held the number for longer, ask with `--since` \
                      and the first day; for a month that is still missing, ask with `--on` and a day of that month";

/// What it says when the month that was asked for is left out.
const MIXED: &str = "this number may have had several holders in that month, whose rows are stored as one person's and \
                     cannot be told apart, so none is given. Ask with `--on` for the person's other months; \
                     `quorate subject erase` deletes the rows. Map `account_id` and `start_date` to keep holders apart";

/// What is stored about a person in one period.
#[derive(Clone, Debug, Serialize)]
pub struct StoredCopy {
    /// What scans read.
    #[serde(flatten)]
    pub sealed: PersonCopy,
    /// Rows that wait for the batch that brings their day.
    pub waiting: Vec<WaitingRow>,
}

/// Everything that is stored about the present holders of numbers, covering all SIMs of each person; `text` has one id
/// per line.
///
/// # Errors
/// `I54` when a line is not a valid id; a fault of the machine.
pub fn export(instance: &Instance, text: &str) -> Result<Vec<SubjectCopy>> {
    export_on(instance, text, None)
}

/// As [`export`], for those who held the numbers on `day`; without one, at the end of the newest month with people.
///
/// # Errors
/// As [`export`].
pub fn export_on(instance: &Instance, text: &str, day: Option<Date>) -> Result<Vec<SubjectCopy>> {
    export_since(instance, text, None, day)
}

/// As [`export_on`], where the operator's own records show that these people have held the numbers `since` a day.
///
/// # Errors
/// As [`export`]; `I01` when `since` is after `day`.
pub fn export_since(
    instance: &Instance,
    text: &str,
    since: Option<Date>,
    day: Option<Date>,
) -> Result<Vec<SubjectCopy>> {
    let vault = Vault::open(instance)?;
    let (_, ids) = read(instance, &vault, text)?;
    let permissions = Permissions::read(instance, &vault)?;
    let empty = |id| SubjectCopy {
        held: false,
        objected: permissions.objects(id),
        periods: Vec::new(),
        note: None,
    };
    let mut all: Vec<_> = ids.iter().map(|id| (empty(id), Vec::new())).collect();
    // The present: from the newest loaded day to the end of its month.
    let mut present = Date::MIN..=Date::MAX;
    for period in vault.periods()? {
        let Some(month) = Month::of(instance, &vault, period)? else { continue };
        let records = Records::of(instance, &vault, &month, period)?;
        if month.record.persons > 0 {
            present = records.newest..=period.first_day().last_of_month();
        }
        for (id, (copy, holders)) in ids.iter().zip(&mut all) {
            let (pseudonym, statuses) = month.find(id);
            if let Some(objected) = month.objected(id) {
                copy.objected = objected || permissions.objects(id);
            }
            copy.held |= statuses.iter().any(|it| *it != Status::FORETOLD);
            if statuses.contains(&Status::OUT) || statuses.contains(&Status::GONE) {
                copy.note = Some(UNLINKED);
            }
            holders.extend(records.holders_of(pseudonym)?);
        }
    }
    let (first, last) = day.map_or(present.into_inner(), |it| (it, it));
    if let Some(since) = since.filter(|it| *it > last) {
        return Err(Error::input(
            Code::I01,
            format!("--since {since} is after the day of the copy"),
        )
        .allowed(format!("a day up to {last}")));
    }
    let said = since.unwrap_or(first)..=last;
    let fill = |(mut copy, mut holders): (SubjectCopy, Vec<Holder>)| {
        let mut is_whole = true;
        for mut own in take_holder(&mut holders, &said) {
            is_whole &= own.keep_own(&said);
            copy.periods.push((own.period.to_string(), own.rows));
        }
        if holders.iter().any(|it| it.holds_on(last)) {
            copy.note = Some(MIXED);
        } else if !is_whole || !holders.is_empty() {
            copy.note = Some(OTHERS);
        }
        copy
    };
    Ok(all.into_iter().map(fill).collect())
}

/// What one month knows of the holders of numbers.
struct Records<'month> {
    vault: &'month Vault,
    month: &'month Month,
    period: Period,
    calendar: Calendar,
    holders: Holders,
    /// The token of each person, and how many pseudonyms lead to each.
    names: (Vec<u32>, Vec<u16>),
    /// The newest loaded day, or else the month's last.
    newest: Date,
}

impl<'month> Records<'month> {
    fn of(
        instance: &Instance,
        vault: &'month Vault,
        month: &'month Month,
        period: Period,
    ) -> Result<Self> {
        let Month { record, register, pseudonymiser, .. } = month;
        let newest = period.days().filter(|it| record.has_day(&it.to_string())).last();
        Ok(Self {
            vault,
            month,
            period,
            calendar: Calendar::new(period, &instance.zone())?,
            holders: Holders::read(&vault.tables(&record.holders)?, record.persons, pseudonymiser)?,
            names: (tokens(&vault.tables(&record.people)?)?, register.names_of(record.persons)),
            newest: newest.unwrap_or_else(|| period.first_day().last_of_month()),
        })
    }

    /// The persons who had the number with this pseudonym.
    fn holders_of(&self, number: u128) -> Result<Vec<Holder>> {
        let holder = |(person, contracts): (u32, Vec<Contract>)| {
            let waiting =
                held_rows::rows_of(self.vault, &self.calendar, &self.month.record, &[person])?;
            let (mark, doubt) = (self.holders.mark(person), self.holders.doubt(person));
            let doubted = self.calendar.days().filter(|it| doubt >> it.0 & 1 == 1);
            // A person without a mark may have been excluded because the number changed hands.
            let is_mixed =
                doubt == EVERY_DAY || mark.is_none() && self.month.excluded.contains(person);
            let is_one = mark.map_or_else(|| self.has_one_account(person, number), Mark::is_proof);
            Ok(Holder {
                period: self.period,
                newest: self.newest,
                contracts,
                mark,
                shown: if is_mixed {
                    Shown::Several
                } else if is_one {
                    Shown::One
                } else {
                    Shown::Nothing
                },
                doubted: doubted.map(|it| it.1).collect(),
                rows: StoredCopy { sealed: self.vault.copy_of(self.period, &[person])?, waiting },
            })
        };
        contracts(&self.month.register.find(number), &self.calendar)
            .into_iter()
            .map(holder)
            .collect()
    }

    /// Whether an account names a person, and only the number leads to them besides; a second account would too.
    fn has_one_account(&self, person: u32, number: u128) -> bool {
        let at = usize::try_from(person).unwrap_or(usize::MAX);
        self.names.0.get(at) != Some(&token(number)) && self.names.1.get(at) == Some(&2)
    }
}

/// The first and last day of a contract. A month knows only the dates in itself and in the month before; for others
/// these are the least and the greatest date.
type Contract = (Date, Date);

/// The contracts for one number in a month, by person.
fn contracts(tenures: &[(Tenure, Status)], calendar: &Calendar) -> BTreeMap<u32, Vec<Contract>> {
    let mut all = BTreeMap::<u32, Vec<Contract>>::new();
    for ((from, to), status) in tenures {
        if let Some(person) = status.ordinal().filter(|_| from <= to) {
            let from = calendar.date(*from).filter(|_| *from != ALWAYS.0).unwrap_or(Date::MIN);
            all.entry(person).or_default().push((from, calendar.date(*to).unwrap_or(Date::MAX)));
        }
    }
    all
}

/// How many holders the stored data show behind a person's rows of one month.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shown {
    One,
    Several,
    Nothing,
}

/// Somebody who had the number in one month.
struct Holder {
    period: Period,
    /// The month's newest loaded day.
    newest: Date,
    contracts: Vec<Contract>,
    mark: Option<Mark>,
    shown: Shown,
    /// Days that were loaded before a record gave one of the person's numbers to somebody else.
    doubted: Vec<Date>,
    rows: StoredCopy,
}

/// The days on which, by the operator's word, the person who asks held the number.
type Said = RangeInclusive<Date>;

impl Holder {
    fn contract_on(&self, day: Date) -> Option<&Contract> {
        self.contracts.iter().find(|it| (it.0..=it.1).contains(&day))
    }

    fn holds_on(&self, day: Date) -> bool {
        self.period.contains(day) && self.contract_on(day).is_some()
    }

    /// Whether the holder in a later month is shown to be the same person, and nothing stored says otherwise.
    fn goes_on_as(&self, later: &Self, said: &Said) -> bool {
        let (last, first) = (self.period.first_day().last_of_month(), later.period.first_day());
        let (Some(own), Some(next)) = (self.contract_on(last), later.contract_on(first)) else {
            return false;
        };
        let months = 12 * (first.year() - last.year()) + i16::from(first.month() - last.month());
        // A contract without a date began by the first day of the month before.
        let is_one_contract = if next.0 == Date::MIN { months <= 2 } else { next.0 == own.0 };
        let is_said = said.contains(&last) && said.contains(&first);
        let is_shown = match self.mark.zip(later.mark) {
            Some((own, next)) => own == next && (own.is_proof() || is_said),
            None => is_said,
        };
        months > 0
            && is_shown
            && is_one_contract
            && ![self.shown, later.shown].contains(&Shown::Several)
            && self.rows.sealed.may_become(&later.rows.sealed, first.year() > last.year())
    }

    /// Drops what may be another holder's; returns whether everything is left.
    fn keep_own(&mut self, said: &Said) -> bool {
        let (is_one, StoredCopy { sealed, waiting }) = (self.shown == Shown::One, &mut self.rows);
        let is_own = |day: &Date| !self.doubted.contains(day) && (is_one || said.contains(day));
        let lost_days = sealed.retain_days(|it| it.parse().is_ok_and(|it| is_own(&it)));
        let before = (waiting.len(), sealed.people.len(), sealed.earlier_homes.len());
        // A waiting row may be of a day that a later record gave to the next holder.
        let is_held = |day: &Date| self.contracts.iter().any(|it| (it.0..=it.1).contains(day));
        waiting.retain(|it| it.day.parse().is_ok_and(|it| is_own(&it) && is_held(&it)));
        if !is_one {
            // The attributes are those of the month's newest record.
            sealed.people.retain(|_| *said.end() >= self.newest);
            let began = |ago: u8| self.period.first_day().saturating_sub(i32::from(ago).months());
            sealed.earlier_homes.retain(|ago, _| said.contains(&began(*ago)));
        }
        !lost_days && before == (waiting.len(), sealed.people.len(), sealed.earlier_homes.len())
    }
}

/// Takes out all months of the person who had the number on the last day `said`, oldest first; `holders` are in that order.
fn take_holder(holders: &mut Vec<Holder>, said: &Said) -> Vec<Holder> {
    let holds = |it: &Holder| it.holds_on(*said.end()) && it.shown != Shown::Several;
    let Some(at) = holders.iter().position(holds) else { return Vec::new() };
    let mut own = vec![holders.remove(at)];
    while let Some(at) = holders.iter().rposition(|it| it.goes_on_as(&own[0], said)) {
        own.insert(0, holders.remove(at));
    }
    while let Some(at) = holders.iter().position(|it| own[own.len() - 1].goes_on_as(it, said)) {
        own.push(holders.remove(at));
    }
    own
}
