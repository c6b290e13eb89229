//! What people decide about releases, agreements and the policy: proposed, approved, withdrawn, frozen.
//!
//! Each step is an entry of the ledger with role, reason and the digest of what was seen. A proposal names a plan: which
//! cells are measured, from which days, at which cost; nobody is counted for it. Source: governance §6.

use access::{Agreements, Name, Officer};
use error::Code;
use ledger::disk::{Disk, Machine};
use ledger::{Done, History, PlanHash, Record, State, Step, Withdrawal};
use publication::Period;

use super::executor::minute;
use super::loss::checked;
use super::rules::operator;
use super::{Run, ledger_error, of_access};
use crate::error::{Error, Result, io_error};
use crate::instance::Instance;
use crate::plan::PrivatePlan;

/// The name that a freeze uses for all output.
const EVERYTHING: &str = "everything";

/// What officers approve.
#[derive(Clone, Copy, Debug)]
pub enum Proposal<'a> {
    /// The policy as it is written now.
    Policy,
    /// The agreement of a partner as it is written now.
    Agreement(&'a str),
    /// A proposal, or what was released already, by its id.
    Release(&'a str),
    /// That a partner, or everybody, is answered again.
    Thaw(Option<&'a str>),
}

/// An approval, and how many there are now.
#[derive(Clone, Debug)]
pub struct Approved {
    /// The step.
    pub step: Step,
    /// How many officers approved it.
    pub approvals: usize,
}

impl Run<'_> {
    /// Proposes to release a product for a period, or to measure it again: records its plan and counts nobody.
    ///
    /// # Errors
    /// As [`Run::product`], up to its charge.
    pub fn propose(
        &self,
        product: &str,
        period: Period,
        fresh: bool,
    ) -> Result<(Step, PrivatePlan)> {
        let mut ledger = self.open_ledger()?;
        let (_reading, vault) = self.vault()?;
        let plan = self.planned(ledger.history(), &vault.snapshot(period)?, (product, fresh))?;
        let hash = PlanHash(plan.hash()?).to_string();
        let short = hash.get(..8).unwrap_or_default();
        let step = Step {
            done: Done::Proposed,
            of: format!("{product}-{period}-{short}"),
            hash,
            by: operator(),
            role: "operator".to_owned(),
            reason: String::new(),
        };
        let noted = ledger.note(step.clone(), &minute(self.clock).to_string());
        noted.map_err(|cause| ledger_error(&cause))?;
        Ok((step, plan))
    }

    /// Records that an officer approves something, and why.
    ///
    /// # Errors
    /// `I64` for an unknown release; `I86` when the same officer has approved it, or nothing is frozen; `I80` for an invalid
    /// reason; `A…` for an agreement that cannot be read; as [`ledger_error`].
    pub fn approve(
        &self,
        subject: Proposal<'_>,
        (officer, reason): (&Officer, &str),
    ) -> Result<Approved> {
        let reason = checked(reason)?.to_owned();
        let mut ledger = self.open_ledger()?;
        let (of, hash) = self.named(subject, ledger.history())?;
        if ledger.history().decisions().is_approved_by(&hash, officer.id()) {
            return Err(Error::input(Code::I86, format!("this officer has already approved {of}"))
                .remedy("where two are needed, another officer approves it too"));
        }
        let (by, role) = (officer.id().to_owned(), "officer".to_owned());
        let step = Step { done: Done::Approved, of, hash, by, role, reason };
        let noted = ledger.note(step.clone(), &minute(self.clock).to_string());
        noted.map_err(|cause| ledger_error(&cause))?;
        let approvals = ledger.history().decisions().approvals(&step.hash);
        Ok(Approved { step, approvals })
    }

    /// What is approved, by name and digest.
    fn named(&self, subject: Proposal<'_>, history: &History) -> Result<(String, String)> {
        match subject {
            Proposal::Policy => Ok(("policy".to_owned(), self.policy.hash.clone())),
            Proposal::Agreement(partner) => {
                let partner = Name::new(partner).map_err(of_access)?;
                let agreements = Agreements::of(&self.instance.root);
                let hash = agreements.digest(&partner).map_err(of_access)?;
                Ok((format!("agreement {partner}"), hash))
            }
            Proposal::Release(id) => {
                plan_of(history, id).map(|it| (id.to_owned(), it)).ok_or_else(|| {
                    Error::input(Code::I64, format!("there is no proposal or release `{id}`"))
                        .remedy("`quorate release propose PRODUCT --period PERIOD` makes one")
                })
            }
            Proposal::Thaw(partner) => {
                let of = frozen_name(partner);
                let found = history.decisions().frozen().find(|it| it.of == of);
                let found = found.map(|it| (it.of.clone(), it.hash.clone()));
                found.ok_or_else(|| Error::input(Code::I86, format!("{of} is not frozen")))
            }
        }
    }

    /// Takes a published release back: its files are removed, its charge stays.
    ///
    /// # Errors
    /// `I64` when it is not published; `I80` for an invalid reason; a fault when its files cannot be removed: the next
    /// command removes them then.
    pub fn withdraw(&self, release: &str, (officer, reason): (&Officer, &str)) -> Result<()> {
        let reason = checked(reason)?.to_owned();
        let mut ledger = self.open_ledger()?;
        let charges = ledger.history().charges().into_iter();
        let mut own = charges.filter(
            |it| matches!(&it.state, State::Published(published) if published.release == release),
        );
        let charge = own.next().map(|it| it.charge.id).ok_or_else(|| {
            Error::input(Code::I64, format!("there is no published release `{release}`"))
                .remedy("`quorate ledger list` shows them")
        })?;
        let (release, by) = (release.to_owned(), officer.id().to_owned());
        let withdrawal = Withdrawal { charge, release, by, reason };
        let noted = ledger.withdraw(withdrawal, &minute(self.clock).to_string());
        noted.map_err(|cause| ledger_error(&cause))?;
        remove_withdrawn(self.instance, ledger.history())
    }

    /// Stops all output, or what a partner reads and asks, until two officers approve resuming.
    ///
    /// # Errors
    /// `I80` for an invalid reason; as [`ledger_error`].
    pub fn freeze(&self, partner: Option<&str>, reason: &str) -> Result<Step> {
        let reason = checked(reason)?.to_owned();
        let mut ledger = self.open_ledger()?;
        let of = frozen_name(partner);
        // Each freeze is thawed by itself.
        let place = ledger.history().entries().len();
        let hash = blake3::hash(format!("{of} {place}").as_bytes()).to_hex().to_string();
        let (by, role) = (operator(), "operator".to_owned());
        let step = Step { done: Done::Frozen, of, hash, by, role, reason };
        let noted = ledger.note(step.clone(), &minute(self.clock).to_string());
        noted.map_err(|cause| ledger_error(&cause))?;
        Ok(step)
    }

    /// Refuses all output while it is frozen, for a partner or for everybody.
    ///
    /// # Errors
    /// `P14` in that case; as [`ledger_error`].
    pub fn check_open(&self, partner: &str) -> Result<()> {
        let history = self.history()?;
        check_open(&history, partner)
    }
}

/// [`Run::check_open`] by a ledger.
///
/// # Errors
/// `P14` while it is frozen.
pub fn check_open(history: &History, partner: &str) -> Result<()> {
    let own = frozen_name(Some(partner));
    let mut frozen = history.decisions().frozen();
    if frozen.any(|it| it.of == EVERYTHING || it.of == own) {
        let what = "the operator has stopped answers and releases for now";
        let remedy = "ask the operator; `quorate thaw` by two officers resumes them";
        return Err(Error::policy(Code::P14, what).remedy(remedy));
    }
    Ok(())
}

fn frozen_name(partner: Option<&str>) -> String {
    partner.map_or_else(|| EVERYTHING.to_owned(), |it| format!("partner {it}"))
}

/// The digest of the plan of a proposal or a published release.
fn plan_of(history: &History, id: &str) -> Option<String> {
    let proposed = history.entries().iter().rev().find_map(|it| match &it.record {
        Record::Step(step) if step.done == Done::Proposed && step.of == id => {
            Some(step.hash.clone())
        }
        _ => None,
    });
    proposed.or_else(|| {
        history.charges().into_iter().find_map(|it| match it.state {
            State::Published(of) if of.release == id => Some(it.charge.plan_hash),
            _ => None,
        })
    })
}

/// Removes the files of what was withdrawn, also where a command was killed before it had.
///
/// # Errors
/// A fault when they cannot be removed.
pub(super) fn remove_withdrawn(instance: &Instance, history: &History) -> Result<()> {
    for entry in history.entries() {
        let Record::Withdrawal(it) = &entry.record else { continue };
        for folder in [instance.releases_dir(), instance.answers_dir()] {
            let path = folder.join(&it.release);
            if Machine.list(&path).is_ok() {
                Machine.remove_folder(&path).map_err(|cause| io_error("remove", &path, &cause))?;
            }
        }
    }
    Ok(())
}
