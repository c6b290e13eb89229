//! The copy that a person may ask for: the rows of one holder of a number, never those of another.
//!
//! Numbers are given out again, and each month has its own pseudonyms, so accounts cannot be compared across months. A
//! copy starts from the holder on one day. It takes in a neighbouring month only if the contract runs from one into the
//! other, and gender, age and home agree. Source: UK GDPR article 15(4).

use std::collections::BTreeMap;

use engine::instance::Instance;
use engine::vault::{PersonCopy, Vault};
use error::Result;
use jiff::civil::Date;
use publication::Period;
use serde::Serialize;

use super::{Month, read};
use crate::calendar::Calendar;
use crate::held::{self, WaitingRow};
use crate::objectors::Objectors;
use crate::register::{ALWAYS, Status, Tenure};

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
                        no longer be linked to the person, and will be deleted by the next purge. `quorate subject status` \
                        shows each month";

/// What a copy says when rows under the number are left out.
const OTHERS: &str = "this number may have had several holders, and rows that are not surely this holder's are left \
                      out. If your own records show that the person held the number on another day, ask with `--on` and that day";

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
    let vault = Vault::open(instance)?;
    let (_, ids) = read(instance, &vault, text)?;
    let objectors = Objectors::read(&vault, instance)?;
    let empty = |id| SubjectCopy {
        held: false,
        objected: objectors.hold(id),
        periods: Vec::new(),
        note: None,
    };
    let mut all: Vec<_> = ids.iter().map(|id| (empty(id), Vec::new())).collect();
    let mut newest = Date::MIN;
    for period in vault.periods()? {
        let Some(month) = Month::of(instance, &vault, period)? else { continue };
        let calendar = Calendar::new(period, &instance.zone())?;
        if month.record.persons > 0 {
            newest = period.first_day().last_of_month();
        }
        for (id, (copy, holders)) in ids.iter().zip(&mut all) {
            let (pseudonym, statuses) = month.find(id);
            if let Some(objected) = month.objected(id) {
                copy.objected = objected || objectors.hold(id);
            }
            copy.held |= statuses.iter().any(|it| *it != Status::FORETOLD);
            if statuses.contains(&Status::OUT) || statuses.contains(&Status::GONE) {
                copy.note = Some(UNLINKED);
            }
            for (person, contracts) in contracts(&month.register.find(pseudonym), &calendar) {
                let waiting = held::rows_of(&vault, &calendar, &month.record, &[person])?;
                let rows = StoredCopy { sealed: vault.copy_of(period, &[person])?, waiting };
                holders.push(Holder { period, contracts, rows });
            }
        }
    }
    let fill = |(mut copy, mut holders): (SubjectCopy, Vec<Holder>)| {
        let own = take_holder_on(&mut holders, day.unwrap_or(newest));
        copy.periods = own.into_iter().map(|it| (it.period.to_string(), it.rows)).collect();
        if !holders.is_empty() {
            copy.note = Some(OTHERS);
        }
        copy
    };
    Ok(all.into_iter().map(fill).collect())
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

/// Somebody who had the number in one month.
struct Holder {
    period: Period,
    contracts: Vec<Contract>,
    rows: StoredCopy,
}

impl Holder {
    fn contract_on(&self, day: Date) -> Option<&Contract> {
        self.contracts.iter().find(|it| (it.0..=it.1).contains(&day))
    }

    /// Whether the records show that the holder in a later month is the same person.
    fn goes_on_as(&self, later: &Self) -> bool {
        let (last, first) = (self.period.first_day().last_of_month(), later.period.first_day());
        let (Some(own), Some(next)) = (self.contract_on(last), later.contract_on(first)) else {
            return false;
        };
        let months = 12 * (first.year() - last.year()) + i16::from(first.month() - last.month());
        // A contract without a date began by the first day of the month before.
        let is_one_contract = if next.0 == Date::MIN { months <= 2 } else { next.0 == own.0 };
        months > 0
            && is_one_contract
            && self.rows.sealed.may_become(&later.rows.sealed, first.year() > last.year())
    }
}

/// Takes out all months of the person who had the number on `day`, oldest first; `holders` are in that order.
fn take_holder_on(holders: &mut Vec<Holder>, day: Date) -> Vec<Holder> {
    let holds = |it: &Holder| it.period.contains(day) && it.contract_on(day).is_some();
    let Some(at) = holders.iter().position(holds) else { return Vec::new() };
    let mut own = vec![holders.remove(at)];
    while let Some(at) = holders.iter().rposition(|it| it.goes_on_as(&own[0])) {
        own.insert(0, holders.remove(at));
    }
    while let Some(at) = holders.iter().position(|it| own[own.len() - 1].goes_on_as(it)) {
        own.push(holders.remove(at));
    }
    own
}
