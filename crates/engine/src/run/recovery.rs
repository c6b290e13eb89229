//! Opens the ledger for writing, and completes what a killed command left.

use error::{Code, Result};
use ledger::Ledger;
use ledger::disk::{Machine, Patience};

use super::{Run, clock};
use crate::governance::{approval, held, pending_freezes, rights};
use crate::publish::recover;
use vault::books::{hold_ledger, hold_ledger_with};

impl Run<'_> {
    /// [`Self::recover`], unless another command holds the ledger now, or the clock may be wrong.
    ///
    /// # Errors
    /// As that.
    pub fn recover_unless_busy(&self) -> Result<()> {
        match self.open_with(Patience::None) {
            Err(cause) if [Code::L11, Code::I82].contains(&cause.code()) => Ok(()),
            opened => opened.map(drop).and_then(|()| self.recover()),
        }
    }

    /// Opens the ledger for writing and recovers what a killed command left; waits until no other command holds it.
    pub(crate) fn open_ledger(&self) -> Result<Ledger> {
        self.catch_up(hold_ledger(self.instance, self.waiting)?)
    }

    /// The same with this patience; `L11` when it is used up.
    pub(crate) fn open_with(&self, patience: Patience) -> Result<Ledger> {
        self.catch_up(hold_ledger_with(self.instance, patience)?)
    }

    /// Completes what other commands left for the ledger's next writer.
    pub(crate) fn catch_up(&self, mut ledger: Ledger) -> Result<Ledger> {
        clock::check(self.instance, ledger.history(), self.clock)?;
        rights::follow(self.instance, &mut ledger, self.clock)?;
        pending_freezes::record(self.instance, &mut ledger, &self.now())?;
        approval::remove_withdrawn(self.instance, ledger.history())?;
        for folder in [self.instance.releases_dir(), self.instance.answers_dir()] {
            recover(&Machine, &folder, ledger.history())?;
        }
        held::recover(self.instance, ledger.history())?;
        Ok(ledger)
    }
}
