//! What a nightly run needs to know before it releases, and what it finishes after a kill.

use ledger::PlanHash;
use publication::Period;

use crate::governance::held::Waiting;
use crate::governance::life::{lives, needed};
use crate::governance::rules;
use crate::run::preparation::grounded;
use crate::run::{Run, check_series};
use error::Result;
use planning::policy::Approval;

/// How far a release is from being run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// Officers must approve it, and it is not proposed yet.
    Propose,
    /// Its proposal lacks approvals.
    Waits {
        /// The proposal.
        id: String,
        /// How many.
        missing: usize,
    },
    /// A held release has to be decided first.
    Blocked {
        /// That release.
        by: String,
    },
    /// It may be run.
    Run,
}

impl Run<'_> {
    /// Finishes what a killed release left: one that the ledger has recorded becomes visible and gets its proof, and other
    /// drafts go.
    ///
    /// # Errors
    /// As [`vault::books::ledger_error`]; a fault when a folder cannot be moved or removed.
    pub fn recover(&self) -> Result<()> {
        self.open_ledger().map(drop)?;
        crate::governance::register::remove_proof_drafts(self.instance)?;
        self.proven(())
    }

    /// How far the release of `product` for `period` is from being run; changes nothing.
    ///
    /// # Errors
    /// What policy or vault would refuse before a row is read.
    pub fn standing(&self, product: &str, period: Period) -> Result<Standing> {
        let history = self.history()?;
        let (_reading, vault) = self.vault()?;
        let snapshot = vault.snapshot(period)?;
        let plan = self.planned(&history, &snapshot, (product, false))?;
        check_series(self.instance, &history, &plan)?;
        vault.check_exclusions()?;
        self.check_evidence()?;
        rules::due(self, &history)?;
        let hash = PlanHash(plan.hash()?).to_string();
        let proposed = match self.policy.approval {
            Approval::None => None,
            Approval::Officers => {
                lives(&history).into_iter().find(|life| life.is_proposal() && life.plan == hash)
            }
        };
        let missing = match self.policy.approval {
            Approval::None => 0,
            Approval::Officers => {
                needed(&history, product).saturating_sub(history.decisions().approvals(&hash))
            }
        };
        if proposed.is_none() {
            // Days that the operator skips are not missing, so only a number in the policy counts here.
            grounded::check_days(
                (self.policy.product(product)?, Approval::None),
                &snapshot,
                self.today(),
            )?;
        }
        if missing > 0 {
            return Ok(
                proposed.map_or(Standing::Propose, |it| Standing::Waits { id: it.id, missing })
            );
        }
        Ok(match self.waiting_for(&history, &vault, &plan)? {
            Some(Waiting::Same(own)) => Standing::Blocked { by: own.release },
            Some(Waiting::Other(by)) => Standing::Blocked { by },
            None => Standing::Run,
        })
    }
}
