//! Opens the ledger for writing, and completes what a killed command or a full disk left.

use access::{Happened, Trail};
use error::{Code, Result};
use ledger::Ledger;
use ledger::disk::{Machine, Patience};

use super::sealed_result::SealedResult;
use crate::governance::{approval, freeze, held, pending_freezes, rights};
use crate::publish::recover;
use crate::run::{Run, clock, of_access};
use vault::Vault;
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
        self.deliver_sealed_result(&mut ledger)?;
        Ok(ledger)
    }

    fn deliver_sealed_result(&self, ledger: &mut Ledger) -> Result<()> {
        let root = &self.instance.root;
        let Some(result) = SealedResult::read(&Machine, root)? else {
            return SealedResult::discard(&Machine, root);
        };
        // A freeze of everything stops new releases, and also every charge that would need this one's place.
        if freeze::check_open(self.instance, ledger.history(), "operator").is_err() {
            return Ok(());
        }
        // A place that was listed as sensitive since the draw is still in its figures.
        if Vault::open(self.instance)?.outdates(&result.manifest) {
            return SealedResult::discard(&Machine, root);
        }
        result.deliver(&Machine, root, ledger, &self.now())?;
        // The command that paid for it ended before it could note that.
        let noted = Trail::of(root).note(Happened::Charged, None, None, Some(&result.manifest.id));
        noted.map_err(of_access)
    }

    /// The id of the paid release or answer that still lacks its folder, as after a full disk.
    #[doc(hidden)]
    #[must_use]
    pub fn sealed_result(&self) -> Option<String> {
        SealedResult::id_in(&Machine, &self.instance.root)
    }

    /// Publishes that result if it can, and returns its id. Whoever prices a question calls this first, since the answer may
    /// be that very result.
    #[doc(hidden)]
    #[must_use]
    pub fn publish_sealed_result(&self) -> Option<String> {
        let id = self.sealed_result()?;
        // Stored answers stay readable while the disk is full. The next charge reports why this failed.
        drop(self.recover_unless_busy());
        Some(id)
    }
}
