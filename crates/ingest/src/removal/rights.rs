//! Data subject rights: objection, erasure, access to stored data, and status.
//!
//! Objecting and being erased take effect at once: every later scan drops the person, no later load
//! brings the person in, in this period or another, and the rows go with the next purge, or at once for an
//! erasure. The raw id is read once; what stays is a keyed hash and, in each period, a pseudonym that leads to nobody.
//! The list of exclusions has both before there is a receipt. A receipt holds no identifier. Source: UK GDPR articles 15, 17, 21; governance §4.

use std::collections::BTreeSet;

use error::{Code, Error, Result};
use jiff::Timestamp;
use publication::Period;
use serde::Serialize;

use crate::people::names::Id;
use crate::people::permissions::Permissions;
use crate::people::pseudonym::Pseudonymiser;
use crate::people::register::{Register, Status};
use crate::people::roster::Excluded;
use crate::record::subscriber_id::{IdReader, SubscriberId};
use crate::removal::exclusions::{self, Joining};
use crate::removal::retention::remove_excluded;
use crate::sources::load_options::Purpose;
use vault::Vault;
use vault::batch::{Batch, sweep};
use vault::clock::Clock;
use vault::exclusions::Objector;
use vault::instance::Instance;
use vault::keys::{PseudonymKey, random_name};
use vault::lock::{VaultLock, WhileRead};
use vault::manifest::PeriodRecord;
use vault::requests::{self, Objections};
pub use vault::requests::{Request, SubjectReceipt};

mod copy;

pub use copy::{StoredCopy, SubjectCopy, export, export_on, export_since};

/// A person's state in one period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SubjectState {
    /// Nothing is stored.
    Unknown,
    /// Rows are stored and counted.
    Counted,
    /// Known, and not counted: a child, a machine, a firm, no contract; or found to be one of these later.
    Excluded,
    /// Objected: left out of every scan.
    LeftOut,
    /// The key is destroyed: the state is unknown.
    Unlinkable,
}

/// A person's status.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SubjectStatus {
    /// Whether anything is held about this number.
    pub held: bool,
    /// Whether the person objected: by name here, or on the newest of the operator's lists and records that has this number.
    pub objected: bool,
    /// Period by period.
    pub periods: Vec<(String, SubjectState)>,
}

/// Leaves subscribers out of everything from now on; `text` has one id per line, in any spelling that the door reads.
///
/// A person who is not known yet is still added to the list of objectors, so that no later load brings them in. A
/// snapshot from which nobody is removed keeps its name, and with it its releases. An erasure also deletes the rows,
/// and waits for counts that still read them.
///
/// # Errors
/// `I54` when a line is not a valid id, after which nothing changed; `I43` while an ingest runs; a fault of the
/// machine, after which there is no receipt, and the request can be repeated.
pub fn leave_out(
    instance: &Instance,
    text: &str,
    request: Request,
    clock: &dyn Clock,
) -> Result<Vec<SubjectReceipt>> {
    let _lock = VaultLock::take(instance)?;
    let (vault, mut list) = exclusions::open(instance)?;
    let (reader, ids) = read(instance, &vault, text)?;
    let record = std::mem::take(&mut list.entries.people);
    let mut permissions = Permissions::new(instance, &vault, record, Purpose::Load)?;
    for id in &ids {
        let names = permissions.namer.names(Id::Number(id));
        permissions.namer.file_objection(
            &mut permissions.record.settled,
            &names,
            Objector::REQUEST,
        );
    }
    let (mut periods, mut unlinkable) = (Vec::new(), Vec::new());
    let (mut found, mut is_identified) = (vec![Vec::new(); ids.len()], vec![false; ids.len()]);
    for period in vault.periods()?.into_iter().rev() {
        let Some(month) = Month::of(instance, &vault, period)? else {
            unlinkable.insert(0, period.to_string());
            continue;
        };
        let mut requesters = BTreeSet::new();
        for ((id, found), is_identified) in ids.iter().zip(&mut found).zip(&mut is_identified) {
            let (_, statuses) = month.find(id);
            if statuses.iter().any(|status| *status != Status::FORETOLD) {
                found.insert(0, period.to_string());
            }
            // Earlier holders of the number are left out of their months, but it is the newest who asks.
            let holder =
                statuses.last().and_then(|status| status.holder()).filter(|_| !*is_identified);
            *is_identified |= holder.is_some();
            requesters.extend(holder);
        }
        month.name_requesters(period, &requesters, &mut permissions);
        periods.insert(0, period.to_string());
    }
    let held: Vec<bool> = found.iter().map(|it| !it.is_empty()).collect();
    check_lines(&reader, &ids, &held)?;
    sweep(instance, vault.manifest(), WhileRead::Leave)?;
    let (name, mut manifest) = (random_name()?, vault.manifest().clone());
    let batch = Batch::begin(&instance.vault_dir(), &name)?;
    list.entries.people = permissions.record;
    let joining = Joining { instance, vault: &vault, batch: &batch, name };
    joining.months(&vault.periods()?, &mut list.entries.people, &mut manifest)?;
    list.entries.erasures += u64::from(request == Request::Erase);
    list.commit(instance, &vault, batch, &mut manifest)?;
    if request == Request::Erase {
        remove_excluded(instance)?;
    }
    let at = clock.now();
    let at = Timestamp::from_second(at.as_second()).unwrap_or(at).to_string();
    let receipts = found
        .into_iter()
        .map(|found| receipt(instance, (request, found), &at, (&periods, &unlinkable)));
    let receipts = receipts.collect::<Result<Vec<_>>>()?;
    requests::log(instance, &receipts).map(|()| receipts)
}

/// What somebody is told, whose number was `found` in some of the `periods`.
fn receipt(
    instance: &Instance,
    (request, found): (Request, Vec<String>),
    at: &str,
    (periods, unlinkable): (&[String], &[String]),
) -> Result<SubjectReceipt> {
    let held = !found.is_empty();
    let (rows, said) = match request {
        _ if !held => (
            "we hold nothing of this number; the objection is kept, and applies if the number is loaded later",
            "If this number becomes a customer's later, it will not be counted.",
        ),
        Request::Object => {
            ("rows are deleted by the next `quorate purge`", "Your stored records will be deleted.")
        }
        Request::Erase => (
            "the rows are deleted",
            "Your stored records are deleted; backups keep them until they expire.",
        ),
    };
    let mut effect = if held {
        vec![
            "From now on you are left out of everything that is counted, in every month.".to_owned(),
            said.to_owned(),
            "Statistics that were counted before stay as they are: they describe groups, and cannot be taken back.".to_owned(),
        ]
    } else {
        vec!["We hold nothing of this number.".to_owned(), said.to_owned()]
    };
    let without: Vec<&str> =
        periods.iter().filter(|it| !found.contains(it)).map(String::as_str).collect();
    if held && !without.is_empty() {
        effect.push(format!(
            "This number is not in the records of {}. If you had another number on another account then, make the same request for it.",
            without.join(", ")
        ));
    }
    if !unlinkable.is_empty() {
        effect.push(format!(
            "Records of {} can no longer be linked to anybody, so any of yours among them may be counted until they expire.",
            unlinkable.join(", ")
        ));
    }
    Ok(SubjectReceipt {
        held,
        receipt: held.then(random_name).transpose()?,
        request,
        at: at.to_owned(),
        periods: found,
        remaining: remaining(instance, rows, unlinkable)?,
        unlinkable: unlinkable.to_vec(),
        effect,
    })
}

/// The vault of an instance, for the desk of a server, which does not depend on this crate.
pub struct Door(pub Instance);

impl Objections for Door {
    fn normalise(&self, number: &str) -> Result<String> {
        let (reader, ids) = read(&self.0, &Vault::open(&self.0)?, number)?;
        match ids.as_slice() {
            [id] if !reader.is_of_abroad(id) => {
                Ok(String::from_utf8_lossy(id.as_bytes()).into_owned())
            }
            _ => Err(Error::input(Code::I54, "this is not one number of the operator's country")),
        }
    }

    fn is_reachable(&self, number: &str) -> Result<bool> {
        let (reader, ids) = read(&self.0, &Vault::open(&self.0)?, number)?;
        Ok(ids.iter().all(|it| reader.is_reachable(it)))
    }

    fn object(&self, number: &str, clock: &dyn Clock) -> Result<SubjectReceipt> {
        let receipt = leave_out(&self.0, number, Request::Object, clock)?.pop();
        receipt.ok_or_else(|| Error::fault(Code::F03, "an objection has no outcome"))
    }
}

/// Refuses unmatched lines that may be invalid or incomplete ids: the people they refer to would be counted.
fn check_lines(reader: &IdReader, ids: &[SubscriberId<'_>], held: &[bool]) -> Result<()> {
    let mut lines = (1..).zip(ids.iter().zip(held));
    let Some((number, _)) = lines.find(|(_, (id, held))| !**held && reader.is_doubtful(id)) else {
        return Ok(());
    };
    Err(Error::input(
        Code::I54,
        format!("id number {number} is unknown and looks incomplete, or has other text around it"),
    )
    .allowed("one complete id per line, and nothing else")
    .remedy("correct the line; no request was carried out"))
}

/// The status of subscribers; `text` has one id per line.
///
/// # Errors
/// `I54` when a line is not a valid id; a fault of the machine.
pub fn status(instance: &Instance, text: &str) -> Result<Vec<SubjectStatus>> {
    let vault = Vault::open(instance)?;
    let (_, ids) = read(instance, &vault, text)?;
    let permissions = Permissions::read(instance, &vault)?;
    let status =
        |id| SubjectStatus { held: false, objected: permissions.objects(id), periods: Vec::new() };
    let mut all: Vec<SubjectStatus> = ids.iter().map(status).collect();
    for period in vault.periods()? {
        let month = Month::of(instance, &vault, period)?;
        for (id, status) in ids.iter().zip(&mut all) {
            let state = month.as_ref().map_or(SubjectState::Unlinkable, |it| it.state(id));
            if let Some(objected) = month.as_ref().and_then(|it| it.objected(id)) {
                status.objected = objected || permissions.objects(id);
            }
            status.held |= !matches!(state, SubjectState::Unknown | SubjectState::Unlinkable);
            status.periods.push((period.to_string(), state));
        }
    }
    Ok(all)
}

/// What a request has not done yet, with what it cannot do in months whose key is destroyed.
fn remaining(instance: &Instance, rows: &str, unlinkable: &[String]) -> Result<String> {
    let Some(newest) = unlinkable.iter().max() else { return Ok(rows.to_owned()) };
    let last = newest.parse::<Period>()?.days_after(instance.config.retention.people)?;
    Ok(format!(
        "{rows}; rows of {}, if any, can no longer be linked to anybody, so they are neither excluded nor deleted \
         separately; a purge after {last} deletes the last of them",
        unlinkable.join(", ")
    ))
}

/// The ids in the lines of `text`; blank lines are ignored.
fn read<'text>(
    instance: &Instance,
    vault: &Vault,
    text: &'text str,
) -> Result<(IdReader, Vec<SubscriberId<'text>>)> {
    let reader = IdReader::of(instance, vault.manifest())?;
    let lines = (1..).zip(text.lines()).filter(|it| !it.1.trim().is_empty());
    let ids = lines.map(|(number, line)| {
        reader.read(Some(line)).map_err(|why| {
            Error::input(Code::I54, format!("line {number} is not a subscriber id: {}", why.name()))
                .allowed("one complete id per line")
                .remedy("correct the line; no request was carried out")
        })
    });
    let ids = ids.collect::<Result<Vec<_>>>()?;
    if ids.is_empty() {
        return Err(Error::input(Code::I54, "there is no subscriber id")
            .allowed("ids on standard input, one per line"));
    }
    Ok((reader, ids))
}

/// What is known of people in one period.
struct Month {
    pseudonymiser: Pseudonymiser,
    record: PeriodRecord,
    register: Register,
    excluded: Excluded,
}

impl Month {
    /// `None` when the key of the period is destroyed.
    fn of(instance: &Instance, vault: &Vault, period: Period) -> Result<Option<Self>> {
        let key = match PseudonymKey::of(instance, period) {
            Err(cause) if cause.code() == Code::I48 => return Ok(None),
            key => key?,
        };
        let record = vault.record(period);
        let register = Register::read(&vault.tables(&record.pseudonyms)?)?;
        let excluded = Excluded::read(vault, &record)?;
        let pseudonymiser = Pseudonymiser::of_month(&key, vault, period);
        Ok(Some(Self { pseudonymiser, record, register, excluded }))
    }

    /// The pseudonym of a subscriber, and whom it refers to.
    fn find(&self, id: &SubscriberId<'_>) -> (u128, Vec<Status>) {
        let pseudonym = self.pseudonymiser.subscriber(id);
        (pseudonym, self.register.find(pseudonym).into_iter().map(|it| it.1).collect())
    }

    /// Files the accounts and the other numbers of some persons, who have made a request with one number.
    fn name_requesters(
        &self,
        period: Period,
        persons: &BTreeSet<u32>,
        permissions: &mut Permissions,
    ) {
        if persons.is_empty() {
            return;
        }
        let Permissions { record, namer, .. } = permissions;
        for name in self.register.leading_to(persons) {
            if let Some(digest) = self.pseudonymiser.digest_of_account(name) {
                let names = namer.names(Id::Digest(digest));
                namer.file_objection(&mut record.settled, &names, Objector::REQUEST.of_account());
            } else {
                record.other_names.entry(period.to_string()).or_default().insert(name);
            }
        }
    }

    /// Whether the current holder of this number objected; nothing if the number is unknown.
    fn objected(&self, id: &SubscriberId<'_>) -> Option<bool> {
        self.find(id).1.last().map(|it| it.objected())
    }

    fn state(&self, id: &SubscriberId<'_>) -> SubjectState {
        let (_, statuses) = self.find(id);
        let counted = |it: &Status| it.ordinal().is_some_and(|it| !self.excluded.contains(it));
        let objects = |person| {
            self.excluded.objected.contains(person) || self.excluded.pending.contains(person)
        };
        let objected = |it: &Status| it.ordinal().is_some_and(objects);
        if statuses.iter().any(counted) {
            SubjectState::Counted
        } else if statuses.iter().any(|it| *it == Status::OUT || objected(it)) {
            SubjectState::LeftOut
        } else if statuses.iter().all(|it| *it == Status::FORETOLD) {
            SubjectState::Unknown
        } else {
            SubjectState::Excluded
        }
    }
}
