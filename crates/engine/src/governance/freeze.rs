//! A freeze stops all output, or one partner's and that of its sub-buyers, until two officers lift it.
//!
//! It must work when nothing else does, and must not wait for a release that holds the ledger. So (1) its step is written
//! to `DIR/freezing/`, which needs no settings, policy, key or ledger, and holds from then on; (2) whoever opens the ledger
//! next records it there, and removes the file. A file that cannot be read freezes everything. Source: governance §6.

use std::fs;
use std::path::{Path, PathBuf};

use access::{Agreements, Name, Officer};
use error::Code;
use ledger::{Done, History, Step};

use super::pending_freezes::{self, unreadable};
use super::reason::checked;
use super::rights;
use super::rules::operator;
use crate::run::Run;
use error::{Error, Result, io_error};
use planning::party::of_access;
use vault::books::{hold_ledger, minute, read_ledger};
use vault::clock::Clock;
use vault::instance::{FREEZING, Instance, private_folder, write_new};
use vault::keys::random_name;

/// The freezes that hold at one moment.
#[derive(Clone, Debug)]
pub struct Frozen {
    root: PathBuf,
    steps: Vec<Step>,
}

/// Stops all output of the data folder `root`, or what a partner reads and asks, as an officer or as the operator.
///
/// Guarantee: it holds when this returns. On a full disk it holds for everything, as the returned step says.
///
/// # Errors
/// `I80` for an invalid reason; `A07` for a partner without an agreement; a fault when no file can be created.
pub fn freeze(
    root: &Path,
    partner: Option<&str>,
    (officer, reason): (Option<&Officer>, &str),
) -> Result<Step> {
    let reason = checked(reason)?.to_owned();
    if let Some(partner) = partner {
        // A misspelt name would stop nobody.
        let name = Name::new(partner).map_err(of_access)?;
        Agreements::of(root).check_there(&name).map_err(of_access)?;
    }
    // Each freeze is thawed by itself.
    let hash = blake3::hash(random_name()?.as_bytes()).to_hex().to_string();
    let (by, role) =
        officer.map_or_else(|| (operator(), "operator"), |it| (it.id().to_owned(), "officer"));
    let (folder, of, role) = (root.join(FREEZING), Step::of_freeze(partner), role.to_owned());
    let (draft, path) = (folder.join(&hash), folder.join(format!("{hash}.json")));
    let step = Step { done: Done::Frozen, of, hash, by, role, reason, signature: None };
    private_folder(&folder)?;
    let text = serde_json::to_string(&step).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    let written = write_new(&draft, &text);
    let placed = fs::File::open(&draft)
        .and_then(|it| it.sync_all())
        .and_then(|()| fs::rename(&draft, &path))
        .and_then(|()| fs::File::open(&folder)?.sync_all());
    match (written, placed) {
        (Ok(()), Ok(())) => Ok(step),
        (Err(_), Ok(())) => Ok(unreadable(&path)),
        (written, Err(cause)) => written.and(Err(io_error("write", &path, &cause))),
    }
}

/// Records the freezes that wait in the ledger; calls `waiting` before it waits for another writer.
///
/// # Errors
/// As [`hold_ledger`]; the freezes hold all the same.
pub fn record_freezes(instance: &Instance, clock: &dyn Clock, waiting: &dyn Fn()) -> Result<()> {
    let mut ledger = hold_ledger(instance, waiting)?;
    crate::run::clock::check(instance, ledger.history(), clock)?;
    rights::follow(instance, &mut ledger, clock)?;
    pending_freezes::record(instance, &mut ledger, &minute(clock).to_string())
}

impl Run<'_> {
    /// [`freeze`] as the operator, and then [`record_freezes`].
    ///
    /// # Errors
    /// As these.
    pub fn freeze(&self, partner: Option<&str>, reason: &str) -> Result<Step> {
        let step = freeze(&self.instance.root, partner, (None, reason))?;
        record_freezes(self.instance, self.clock, self.waiting).map(|()| step)
    }

    /// The oldest freeze of a partner, or of all output, that holds.
    ///
    /// # Errors
    /// `I86` when there is none; as [`read_ledger`].
    pub fn freeze_of(&self, partner: Option<&str>) -> Result<Step> {
        let of = Step::of_freeze(partner);
        let found = self.frozen()?.steps.into_iter().find(|it| it.of == of);
        found.ok_or_else(|| Error::input(Code::I86, format!("{of} is not frozen")))
    }

    /// Refuses all output while it is frozen, for a partner or for everybody.
    ///
    /// # Errors
    /// `P14` in that case; as [`read_ledger`].
    pub fn check_open(&self, partner: &str) -> Result<()> {
        self.frozen()?.check(partner)
    }

    /// The freezes that hold, whether or not the ledger has them yet.
    pub(crate) fn frozen(&self) -> Result<Frozen> {
        // The files come first, as each is removed after its entry was written.
        Ok(Frozen::of_files(self.instance)?.and(&*self.history()?))
    }
}

/// [`Run::check_open`] by a ledger.
///
/// # Errors
/// `P14` while it is frozen; a fault when that cannot be read.
pub fn check_open(instance: &Instance, history: &History, partner: &str) -> Result<()> {
    Frozen::of_files(instance)?.and(history).check(partner)
}

impl Frozen {
    /// The freezes that hold now; needs no policy.
    ///
    /// # Errors
    /// As [`read_ledger`].
    pub fn read(instance: &Instance) -> Result<Self> {
        Ok(Self::of_files(instance)?.and(&*read_ledger(instance)?))
    }

    /// Whether a partner gets nothing, because it, one of its sellers or everything is frozen.
    #[must_use]
    pub fn stops(&self, partner: &str) -> bool {
        if self.steps.is_empty() {
            return false;
        }
        // The gate refuses a partner whose agreement cannot be read.
        let sellers = Agreements::of(&self.root).get(partner).map_or_default(|it| it.chain);
        let names = sellers.iter().map(|it| Some(it.partner.as_str())).chain([Some(partner), None]);
        names.map(Step::of_freeze).any(|name| self.steps.iter().any(|it| it.of == name))
    }

    pub(crate) fn into_steps(self) -> Vec<Step> {
        self.steps
    }

    fn of_files(instance: &Instance) -> Result<Self> {
        let steps = pending_freezes::read(&instance.root)?.into_iter().map(|it| it.1).collect();
        Ok(Self { root: instance.root.clone(), steps })
    }

    fn and(mut self, history: &History) -> Self {
        let recorded: Vec<Step> = history.decisions().frozen().cloned().collect();
        self.steps.retain(|it| !recorded.contains(it));
        self.steps.splice(0..0, recorded);
        self
    }

    fn check(&self, partner: &str) -> Result<()> {
        if !self.stops(partner) {
            return Ok(());
        }
        Err(Error::policy(Code::P14, "the operator has suspended answers and releases")
            .remedy("ask the operator; `quorate thaw` by two officers resumes them"))
    }
}
