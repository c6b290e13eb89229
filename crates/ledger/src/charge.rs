//! Charging: write ahead, make durable, then hand out a receipt.
//!
//! (1) Add up what the period has paid, whatever the snapshot. (2) Refuse if a cap would be exceeded: the lowest that
//! the period ever had. (3) Append the charge and wait for the disk. (4) Move the anchor and sign the checkpoint.
//! (5) Only then hand out a receipt. A crash after (3) keeps the charge. After a failed write nothing more is written,
//! since nobody knows what the disk holds. Proof: charge.md.
//! Source: privacy model §8 (write-ahead, filter).

#[cfg(test)]
mod crash;

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::sync::Arc;

use privacy::{Budget, Strata};

use crate::checkpoint::CheckpointSigner;
use crate::disk::{Disk, Machine, Patience};
use crate::entry::{
    Appointment, Charge, ChargeId, Confined, Entry, Instalment, Loss, PlanHash, Publication,
    Record, Rules, Step, Withdrawal, digest, line,
};
use crate::error::{ChargeError, LedgerError};
use crate::history::History;
use crate::receipts::Receipts;
use crate::recipients::{Agreed, Download};
use crate::storage::{Image, Storage};
use crate::subject::Subject;
use crate::verify::{Verified, check};

/// The one writer of a ledger.
pub struct Ledger {
    storage: Storage,
    signer: CheckpointSigner,
    history: History,
    /// True from the first step of a write until its last has succeeded.
    unsure: bool,
    observer: Option<Observer>,
}

type Observer = Box<dyn Fn(&History) + Send + Sync>;

/// What is to be charged.
#[derive(Clone, Debug)]
pub struct ChargeRequest {
    /// The plan that the receipt will open.
    pub plan: PlanHash,
    /// What is paid for.
    pub subject: Subject,
    /// The period whose budget pays.
    pub period: String,
    /// The snapshot that is read.
    pub snapshot: String,
    /// For whom.
    pub partner: String,
    /// What every person pays.
    pub cost: Budget,
    /// What every person may pay in the period.
    pub caps: Budget,
    /// The people on whom the plan can depend, and who pay; everybody when absent.
    pub strata: Option<Strata>,
}

/// A durable charge for one plan. Not `Clone`; consumed by value.
///
/// ```
/// fn once(receipt: ledger::Receipt, plan: ledger::PlanHash) {
///     let _first = receipt.open(&plan);
/// }
/// ```
///
/// The same with a second use does not compile:
///
/// ```compile_fail,E0382
/// fn twice(receipt: ledger::Receipt, plan: ledger::PlanHash) {
///     let _first = receipt.open(&plan);
///     let _second = receipt.open(&plan);
/// }
/// ```
#[must_use = "a receipt that is dropped leaves an abandoned charge"]
#[derive(Debug)]
pub struct Receipt {
    plan: PlanHash,
    charge: ChargeId,
    /// The days that it opens of a series; the whole plan when absent.
    days: Option<BTreeSet<u8>>,
}

/// The charges of several partners for one plan, and the one receipt that opens it.
#[doc(hidden)]
#[derive(Debug)]
#[non_exhaustive]
pub struct JointCharge {
    /// It exists only once all the charges are durable.
    pub receipt: Receipt,
    /// In the order of the requests.
    pub charges: Vec<ChargeId>,
}

/// The receipt paid for another plan, or for some days of it.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the receipt of charge {charge} paid for {part}plan {paid}, not for {asked}")]
pub struct WrongPlan {
    charge: ChargeId,
    part: &'static str,
    paid: PlanHash,
    asked: PlanHash,
}

impl Receipt {
    /// Opens the plan that was paid for.
    ///
    /// # Errors
    /// [`WrongPlan`] for any other, and for the receipt of an instalment; the charge stays abandoned.
    pub fn open(self, plan: &PlanHash) -> Result<ChargeId, WrongPlan> {
        match self.open_days(plan)? {
            (charge, None) => Ok(charge),
            (charge, Some(_)) => {
                Err(WrongPlan { charge, part: "some days of ", paid: *plan, asked: *plan })
            }
        }
    }

    /// Opens the series that was paid for, and says which of its days may be drawn; `None` stands for all.
    ///
    /// # Errors
    /// [`WrongPlan`] for any other plan; the charge stays abandoned.
    pub fn open_days(self, plan: &PlanHash) -> Result<(ChargeId, Option<BTreeSet<u8>>), WrongPlan> {
        if self.plan == *plan {
            Ok((self.charge, self.days))
        } else {
            Err(WrongPlan { charge: self.charge, part: "", paid: self.plan, asked: *plan })
        }
    }
}

impl Ledger {
    /// Opens the ledger in `dir` for writing, its head anchored at `anchor`.
    ///
    /// A torn last line, which no receipt was ever given for, is cut away.
    ///
    /// # Errors
    /// [`LedgerError`] when it does not hold, was rolled back, or another process writes.
    pub fn open(dir: &Path, anchor: &Path, signer: CheckpointSigner) -> Result<Self, LedgerError> {
        Self::open_on(Arc::new(Machine), dir, anchor, signer, Patience::None)
    }

    /// The same on another disk, or with more patience for another writer.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn open_on(
        disk: Arc<dyn Disk>,
        dir: &Path,
        anchor: &Path,
        signer: CheckpointSigner,
        patience: Patience,
    ) -> Result<Self, LedgerError> {
        let storage = Storage::open(disk, dir, anchor, patience)?;
        let image = storage.read()?;
        let verified = check(&image, storage.place(), &signer.verifier())?;
        let mut ledger = Self::over(storage, signer, &image, verified)?;
        ledger.move_head()?;
        Ok(ledger)
    }

    /// The writer of what was read and verified.
    pub(crate) fn over(
        storage: Storage,
        signer: CheckpointSigner,
        image: &Image,
        verified: Verified,
    ) -> Result<Self, LedgerError> {
        // A torn line goes, and what stays is durable before it is anchored.
        let whole = usize::try_from(verified.length).unwrap_or(usize::MAX);
        storage.rewrite(image.entries.get(..whole).unwrap_or_default())?;
        Ok(Self {
            storage,
            signer,
            history: verified.into_history(),
            unsure: false,
            observer: None,
        })
    }

    /// Has `observer` called with all entries whenever a new one is durable and anchored.
    #[doc(hidden)]
    pub fn observe(&mut self, observer: impl Fn(&History) + Send + Sync + 'static) {
        self.observer = Some(Box::new(observer));
    }

    /// What the ledger holds.
    #[must_use]
    pub const fn history(&self) -> &History {
        &self.history
    }

    /// Charges the people of the request, and returns the receipt once that is durable.
    ///
    /// # Errors
    /// [`ChargeError`] when a cap does not allow it, or the disk failed; there is no receipt then.
    pub fn charge(&mut self, request: ChargeRequest, at: &str) -> Result<Receipt, ChargeError> {
        self.pay(request, None, at)
    }

    /// Charges several partners for one plan. Nothing is charged, and none returned, unless all requests name the same
    /// plan, month, caps and people.
    ///
    /// # Errors
    /// As [`Self::charge`]. Nobody is charged if a cap does not allow the sum.
    #[doc(hidden)]
    pub fn charge_jointly(
        &mut self,
        requests: Vec<ChargeRequest>,
        at: &str,
    ) -> Result<Option<JointCharge>, ChargeError> {
        let is_shared = |first: &&ChargeRequest| {
            requests.iter().all(|other| {
                (other.plan, &other.period, other.caps, &other.strata)
                    == (first.plan, &first.period, first.caps, &first.strata)
            })
        };
        let Some(first) = requests.first().filter(is_shared) else { return Ok(None) };
        let costs = requests.iter().map(|request| request.cost);
        let cost = costs.fold(Budget::ZERO, Budget::saturating_add);
        self.afford(&ChargeRequest { cost, ..first.clone() })?;
        self.reserve(requests.len())?;
        let (mut charges, mut last) = (Vec::new(), None);
        for request in requests {
            let receipt = self.pay(request, None, at)?;
            charges.push(receipt.charge.clone());
            last = Some(receipt);
        }
        Ok(last.map(|receipt| JointCharge { receipt, charges }))
    }

    /// The caps of the request's month, if they and those of the year allow it.
    fn afford(&self, request: &ChargeRequest) -> Result<Budget, ChargeError> {
        let strata = request.strata.as_ref().filter(|it| !it.codes.is_empty());
        let mut accountant = self.history.accountant(&request.period, request.caps, strata);
        accountant.charge(request.cost)?;
        if let Some(yearly) = self.history.decisions().caps_of_year() {
            let caps = [accountant.caps(), yearly];
            self.history.year(&request.period, caps, strata).charge(request.cost)?;
        }
        Ok(accountant.caps())
    }

    /// Records that some days of a series are drawn, and returns their receipt once that is durable.
    ///
    /// The first instalment of a plan is charged the cost of the request, and later ones nothing.
    ///
    /// # Errors
    /// As [`Self::charge`]; [`LedgerError::Instalment`] for a day that was drawn before.
    pub fn charge_days(
        &mut self,
        request: ChargeRequest,
        days: BTreeSet<u8>,
        at: &str,
    ) -> Result<Receipt, ChargeError> {
        let (of, cost) = match self.history.open_series(&request.plan.to_string()) {
            Some(first) => (first.clone(), Budget::ZERO),
            None => (self.history.next_charge(), request.cost),
        };
        self.pay(ChargeRequest { cost, ..request }, Some(Instalment { of, days }), at)
    }

    fn pay(
        &mut self,
        request: ChargeRequest,
        instalment: Option<Instalment>,
        at: &str,
    ) -> Result<Receipt, ChargeError> {
        let caps = self.afford(&request)?;
        let strata = request.strata.filter(|it| !it.codes.is_empty());
        let id = self.history.next_charge();
        let days = instalment.as_ref().map(|it| it.days.clone());
        let charge = Charge {
            id: id.clone(),
            plan_hash: request.plan.to_string(),
            subject: request.subject,
            period: request.period,
            snapshot: request.snapshot,
            partner: request.partner,
            rho: request.cost.rho.to_string(),
            delta: request.cost.delta.to_string(),
            cap_rho: caps.rho.to_string(),
            cap_delta: caps.delta.to_string(),
            strata: strata.map(|Strata { homes, codes }| Confined { homes, codes }),
            instalment,
        };
        self.history.books().series.check(&charge).map_err(LedgerError::Instalment)?;
        self.reserve(1)?;
        self.append(Record::Charge(charge), at)?;
        Ok(Receipt { plan: request.plan, charge: id, days })
    }

    /// Makes sure that a full disk cannot come between the next charges and their receipt.
    fn reserve(&mut self, charges: usize) -> Result<(), LedgerError> {
        // This is a write like any other: an unsure ledger makes none, and `append` says so.
        if !std::mem::replace(&mut self.unsure, true) {
            self.storage.reserve(charges, &self.history.anchor())?;
            self.unsure = false;
        }
        Ok(())
    }

    /// Records where the release of a charge can be read.
    ///
    /// # Errors
    /// [`LedgerError::NotOpen`] when the charge does not exist or was published before.
    pub fn publish(
        &mut self,
        charge: &ChargeId,
        release: &str,
        manifest_hash: &str,
        at: &str,
    ) -> Result<(), LedgerError> {
        let (release, manifest_hash) = (release.to_owned(), manifest_hash.to_owned());
        let charge = charge.clone();
        self.announce(Publication { charge, release, manifest_hash, supersedes: None }, at)
    }

    /// Records a publication that may supersede another release, or that was held.
    ///
    /// # Errors
    /// As [`Self::publish`]; also when it was held, and no officer approved its manifest.
    pub fn announce(&mut self, publication: Publication, at: &str) -> Result<(), LedgerError> {
        self.check_open(&publication.charge)?;
        self.append(Record::Publication(publication), at)
    }

    /// Records a release that waits for an officer to publish it.
    ///
    /// # Errors
    /// As [`Self::publish`].
    pub fn hold(&mut self, publication: Publication, at: &str) -> Result<(), LedgerError> {
        self.check_open(&publication.charge)?;
        self.append(Record::Hold(publication), at)
    }

    fn check_open(&self, charge: &ChargeId) -> Result<(), LedgerError> {
        if self.history.is_open(charge) {
            Ok(())
        } else {
            Err(LedgerError::NotOpen(charge.to_string()))
        }
    }

    /// Records that the release of a charge is lost for good; the same plan may be charged again then.
    ///
    /// # Errors
    /// [`LedgerError::NotPublished`] when there is no such release.
    pub fn lose(&mut self, charge: &ChargeId, reason: &str, at: &str) -> Result<(), LedgerError> {
        if !self.history.is_published(charge) {
            return Err(LedgerError::NotPublished(charge.to_string()));
        }
        self.append(Record::Loss(Loss { charge: charge.clone(), reason: reason.to_owned() }), at)
    }

    /// Records the policy that holds from here on; the caller has asked [`crate::Decisions::missing`].
    ///
    /// # Errors
    /// [`LedgerError`] when officers are still to approve it, or the disk failed.
    pub fn adopt(&mut self, rules: Rules, at: &str) -> Result<(), LedgerError> {
        self.append(Record::Rules(rules), at)
    }

    /// Records a step that somebody took.
    ///
    /// # Errors
    /// [`LedgerError`] when the disk failed.
    pub fn note(&mut self, step: Step, at: &str) -> Result<(), LedgerError> {
        self.append(Record::Step(step), at)
    }

    /// Records the agreement that holds for a partner from here on.
    ///
    /// # Errors
    /// [`LedgerError`] when officers are still to approve it, or the disk failed.
    pub fn agree(&mut self, agreed: Agreed, at: &str) -> Result<(), LedgerError> {
        self.append(Record::Agreement(agreed), at)
    }

    /// Records that a recipient receives a release.
    ///
    /// # Errors
    /// [`LedgerError`] when the disk failed.
    pub fn hand_over(&mut self, download: Download, at: &str) -> Result<(), LedgerError> {
        self.append(Record::Download(download), at)
    }

    /// Records the root of a day's receipts.
    ///
    /// # Errors
    /// [`LedgerError`] when the disk failed.
    pub fn seal(&mut self, receipts: Receipts, at: &str) -> Result<(), LedgerError> {
        self.append(Record::Receipts(receipts), at)
    }

    /// Records that the key of a month's pseudonyms has been destroyed.
    ///
    /// # Errors
    /// [`LedgerError`] when the disk failed.
    pub fn note_destroyed_key(&mut self, period: String, at: &str) -> Result<(), LedgerError> {
        self.append(Record::KeyDestroyed(period), at)
    }

    /// Records that a published or held release is taken back; the charge stays.
    ///
    /// # Errors
    /// [`LedgerError::NotPublished`] when there is no such release.
    pub fn withdraw(&mut self, withdrawal: Withdrawal, at: &str) -> Result<(), LedgerError> {
        let charge = &withdrawal.charge;
        if !self.history.is_published(charge) && !self.history.is_held(charge) {
            return Err(LedgerError::NotPublished(withdrawal.charge.to_string()));
        }
        self.append(Record::Withdrawal(withdrawal), at)
    }

    /// The position of the next entry.
    #[must_use]
    pub fn next_place(&self) -> u64 {
        u64::try_from(self.history.entries().len()).unwrap_or(u64::MAX)
    }

    pub(crate) fn append(&mut self, record: Record, at: &str) -> Result<(), LedgerError> {
        if self.unsure {
            return Err(LedgerError::Stopped(self.storage.place().entries.clone()));
        }
        // A clock that was set back does not turn the order of entries round.
        let last = self.history.entries().last().map_or("", |it| it.at.as_str());
        let entry = Entry {
            schema: Some(record.schema()),
            place: self.next_place(),
            at: at.max(last).to_owned(),
            record,
        };
        let json =
            serde_json::to_vec(&entry).map_err(|cause| self.unwritable(cause.to_string()))?;
        let head = digest(self.history.head(), &json);
        self.unsure = true;
        self.history.books().enter(&entry).map_err(|cause| self.unwritable(cause))?;
        self.storage.append(&line(&head, &json))?;
        self.storage.sync()?;
        self.history.push(entry, head, &json);
        self.move_head()?;
        self.unsure = false;
        if let Some(observer) = &self.observer {
            observer(&self.history);
        }
        Ok(())
    }

    /// Moves the anchor, then the checkpoint: nobody is shown a head that a rollback could undo.
    fn move_head(&mut self) -> Result<(), LedgerError> {
        let anchor = self.history.anchor();
        self.storage.move_anchor(&anchor)?;
        let signed = self.signer.sign(&anchor.head);
        let signed = signed.map_err(|cause| self.unwritable(cause.to_string()))?;
        self.storage.move_checkpoint(signed.note())
    }

    fn unwritable(&self, cause: String) -> LedgerError {
        let path = self.storage.place().entries.clone();
        LedgerError::Disk { act: "write an entry to", path, cause: io::Error::other(cause) }
    }
}

impl Ledger {
    /// Records a change of the officers.
    ///
    /// # Errors
    /// [`LedgerError`] for an appointment that lacks its approvals, or when the disk failed.
    pub fn appoint(&mut self, appointment: Appointment, at: &str) -> Result<(), LedgerError> {
        self.append(Record::Officer(appointment), at)
    }
}
