//! The appointment of officers, and their signed approvals.
//!
//! The ledger decides whose approvals count (`ledger::Officers`); this module writes the entries in the order that it
//! accepts, and says what is missing. It needs no policy. Source: governance §6.

use access::Officer;
use error::Code;
use ledger::{Appointment, BOTH, Change, Done, History, Ledger, Nomination, Officers, Step};
use serde::Serialize;

use super::reason::checked;
use super::rules::operator;
use error::{Error, Result};
use planning::party::of_access;
use vault::books::{hold_ledger, ledger_error, minute};
use vault::clock::Clock;
use vault::instance::Instance;

/// The officers of an instance, open for changes; nothing else is written to the ledger until it is dropped.
pub struct Roster {
    ledger: Ledger,
    now: String,
}

/// Where a candidate stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Seat {
    /// The candidate's approvals count.
    Appointed,
    /// The nomination waits.
    Nominated(Nominee),
}

/// A nomination that waits for officers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Nominee {
    /// The nominee, by the id in the ledger.
    pub officer: String,
    /// The nominee's public key.
    pub key: String,
    /// How many officers are still to approve it.
    pub missing: usize,
    /// From when it needs no approval, unless somebody rejects it.
    pub due: String,
}

impl Nominee {
    /// The nominations that wait.
    #[must_use]
    pub fn all(history: &History) -> Vec<Self> {
        history.decisions().officers.nominations().map(Self::of).collect()
    }

    fn of(own: &Nomination) -> Self {
        let Nomination { officer, key, due, approved_by, .. } = own.clone();
        Self { officer, key, missing: BOTH.saturating_sub(approved_by.len()), due }
    }
}

impl Roster {
    /// Opens the ledger; calls `waiting` before it waits for another writer.
    ///
    /// # Errors
    /// As [`hold_ledger`].
    pub fn open(instance: &Instance, clock: &dyn Clock, waiting: &dyn Fn()) -> Result<Self> {
        let mut ledger = hold_ledger(instance, waiting)?;
        crate::run::clock::check(instance, ledger.history(), clock)?;
        super::rights::follow(instance, &mut ledger, clock)?;
        Ok(Self { ledger, now: minute(clock).to_string() })
    }

    /// Nominates the holder of an officer's account with the key of their password, once, and appoints them if that is due.
    ///
    /// # Errors
    /// `I80` for an invalid reason; `A08` without the password; as [`ledger_error`].
    pub fn nominate(&mut self, candidate: &Officer, reason: &str) -> Result<Seat> {
        let (reason, key, id) = (checked(reason)?, key_of(candidate)?, candidate.id());
        if self.officers().key(id) == Some(&key) {
            return Ok(Seat::Appointed);
        }
        let is_new = self.officers().nomination(id).is_none_or(|it| it.key != key);
        if is_new && !self.officers().is_founding() {
            self.record(Change::Nominated, (id, &key), (operator(), reason))?;
        }
        self.settle((id, &key), (operator(), reason))
    }

    /// Records that an officer approves the nomination of `nominee`, an id, with the `key` that the officer saw; the second
    /// approval appoints.
    ///
    /// # Errors
    /// `I86` when no nomination with this key waits, or this officer has approved it; `A08` for somebody who is not appointed; `I80`
    /// for an invalid reason; as [`ledger_error`].
    pub fn approve(
        &mut self,
        (nominee, key): (&str, &str),
        (officer, reason): (&Officer, &str),
    ) -> Result<Seat> {
        let (reason, own) = (checked(reason)?, self.nomination(nominee)?);
        if own.key != key {
            let what = "the nomination has another key now; nothing was approved";
            return Err(Error::input(Code::I86, what).remedy(LIST));
        }
        if own.approved_by.contains(officer.id()) {
            return Err(Error::input(
                Code::I86,
                "this officer has already approved the nomination",
            )
            .remedy("another officer approves it too"));
        }
        let step = approval((Step::of_nomination(nominee), own.hash), officer, reason);
        sign(&mut self.ledger, step, officer, &self.now)?;
        self.settle((nominee, &own.key), (officer.id().to_owned(), reason))
    }

    /// Moves an appointment from the key of an old password to that of the new one; `None` when the old one had none.
    ///
    /// # Errors
    /// As [`ledger_error`].
    pub fn renew(&mut self, old: &Officer, new: &Officer) -> Result<Option<Seat>> {
        const REASON: &str = "a new password";
        if self.officers().key(old.id()) != Some(&key_of(old)?) {
            return Ok(None);
        }
        match self.nominate(new, REASON)? {
            Seat::Appointed => Ok(Some(Seat::Appointed)),
            Seat::Nominated(it) => self.approve((new.id(), &it.key), (old, REASON)).map(Some),
        }
    }

    /// Ends the nomination of `nominee`, an id. Anybody may do so, even an officer who was locked out.
    ///
    /// # Errors
    /// `I86` when no nomination waits; `I80` for an invalid reason; as [`ledger_error`].
    pub fn reject(&mut self, nominee: &str, reason: &str) -> Result<()> {
        let (reason, own) = (checked(reason)?, self.nomination(nominee)?);
        self.record(Change::Rejected, (nominee, &own.key), (operator(), reason))
    }

    /// Ends the appointment of `leaving`, an id, as an officer; earlier approvals still count.
    ///
    /// # Errors
    /// `I86` when there is no such appointment; `A08` for somebody who is not appointed; `I80` for an invalid reason; as
    /// [`ledger_error`].
    pub fn remove(&mut self, leaving: &str, (officer, reason): (&Officer, &str)) -> Result<()> {
        let reason = checked(reason)?;
        check_appointed(self.officers(), officer)?;
        let key =
            self.officers().key(leaving).map(str::to_owned).ok_or_else(|| {
                Error::input(Code::I86, "this officer is not appointed").remedy(LIST)
            })?;
        self.record(Change::Removed, (leaving, &key), (officer.id().to_owned(), reason))
    }

    /// Appoints a candidate if the ledger allows it now.
    fn settle(&mut self, who: (&str, &str), by: (String, &str)) -> Result<Seat> {
        if self.officers().may_appoint(who, &self.now) {
            return self.record(Change::Appointed, who, by).map(|()| Seat::Appointed);
        }
        Ok(Seat::Nominated(Nominee::of(&self.nomination(who.0)?)))
    }

    fn nomination(&self, nominee: &str) -> Result<Nomination> {
        let none = || Error::input(Code::I86, "no such nomination waits").remedy(LIST);
        self.officers().nomination(nominee).cloned().ok_or_else(none)
    }

    fn record(&mut self, change: Change, who: (&str, &str), by: (String, &str)) -> Result<()> {
        record(&mut self.ledger, (change, who), by, &self.now)
    }

    const fn officers(&self) -> &Officers {
        &self.ledger.history().decisions().officers
    }
}

const LIST: &str = "`quorate officer list` shows who is appointed or nominated";

/// The step in which an officer approves something, given by name and digest; [`sign`] records it.
pub(crate) fn approval((of, hash): (String, String), officer: &Officer, reason: &str) -> Step {
    let (by, role, reason) = (officer.id().to_owned(), "officer".to_owned(), reason.to_owned());
    Step { done: Done::Approved, of, hash, by, role, reason, signature: None }
}

/// Signs an approval and records it. One of the first two officers is appointed on the way, as in an older ledger.
///
/// # Errors
/// `A08` for somebody who is not appointed with the key of this password; as [`ledger_error`].
pub(crate) fn sign(ledger: &mut Ledger, step: Step, officer: &Officer, now: &str) -> Result<()> {
    let (key, public) = (officer.key().map_err(of_access)?, key_of(officer)?);
    let officers = &ledger.history().decisions().officers;
    if officers.is_founding() && officers.key(officer.id()).is_none() {
        let appointed = (Change::Appointed, (officer.id(), public.as_str()));
        record(ledger, appointed, (operator(), "one of the first two officers"), now)?;
    }
    check_appointed(&ledger.history().decisions().officers, officer)?;
    let signed = step.signed(ledger.next_place(), |it| key.sign(it));
    ledger.note(signed, now).map_err(|cause| ledger_error(&cause))
}

/// Refuses an account of an officer who is not appointed, or who entered a password that the appointment is not for.
pub(crate) fn check_appointed(officers: &Officers, officer: &Officer) -> Result<()> {
    let (name, own) = (officer.name(), key_of(officer).ok());
    let what = match officers.key(officer.id()) {
        None if officers.is_founding() => return Ok(()),
        None => format!("{name} has an officer's account, but is not appointed"),
        Some(key) if own.is_none_or(|it| it == key) => return Ok(()),
        Some(_) => format!("{name} was appointed with another password"),
    };
    Err(Error::policy(Code::A08, what).remedy(format!(
        "{name} runs `quorate officer nominate {name}`, and two officers run `quorate officer approve {name}`"
    )))
}

fn key_of(officer: &Officer) -> Result<String> {
    Ok(Appointment::spelt(&officer.key().map_err(of_access)?.public()))
}

fn record(
    ledger: &mut Ledger,
    (change, (officer, key)): (Change, (&str, &str)),
    (by, reason): (String, &str),
    now: &str,
) -> Result<()> {
    let [officer, key, reason] = [officer, key, reason].map(str::to_owned);
    let appointment = Appointment { change, officer, key, by, reason };
    ledger.appoint(appointment, now).map_err(|cause| ledger_error(&cause))
}
