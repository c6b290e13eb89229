//! What the ledger is told each day: the root over the receipts of people's requests, and the keys that were destroyed.

use ledger::{Ledger, Receipts, Record};

use crate::run::Run;
use error::Result;
use vault::books::ledger_error;
use vault::keys::life::{self, KeyState};
use vault::requests;

impl Run<'_> {
    /// Closes today's batch of receipts and records its root; `None` when the ledger has it already. It also records
    /// the pseudonym keys that were destroyed since, because their destruction must not depend on the ledger.
    ///
    /// Guarantee: whether there is an entry, and what it looks like, does not depend on whether anybody made a request.
    ///
    /// # Errors
    /// A fault when a batch cannot be read or written; as [`ledger_error`].
    pub fn seal_receipts(&self) -> Result<Option<Receipts>> {
        let mut ledger = self.open_ledger()?;
        let mut newest = None;
        // An earlier batch lacks its entry after a crash, or in a restored ledger.
        for day in requests::close(self.instance, &self.today().to_string())? {
            let mut entries = ledger.history().entries().iter().rev();
            if !entries.any(|it| matches!(&it.record, Record::Receipts(it) if it.day == day)) {
                let receipts = Receipts { root: requests::root(self.instance, &day)?, day };
                ledger.seal(receipts.clone(), &self.now()).map_err(|cause| ledger_error(&cause))?;
                newest = Some(receipts);
            }
        }
        self.record_destroyed_keys(&mut ledger).map(|()| newest)
    }

    fn record_destroyed_keys(&self, ledger: &mut Ledger) -> Result<()> {
        for key in
            life::list(self.instance)?.into_iter().filter(|it| it.state == KeyState::Destroyed)
        {
            let mut entries = ledger.history().entries().iter().rev();
            if !entries
                .any(|it| matches!(&it.record, Record::KeyDestroyed(it) if *it == key.period))
            {
                ledger
                    .note_destroyed_key(key.period, &self.now())
                    .map_err(|cause| ledger_error(&cause))?;
            }
        }
        Ok(())
    }
}
