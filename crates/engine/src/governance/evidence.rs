//! Where the policy requires evidence, nothing is counted, charged or published without it; stored answers need none.

use error::Code;
use ledger::evidence::Subject;

use crate::evidence::{self, Current};
use crate::run::Run;
use error::{Error, Result};
use planning::policy::EvidenceRule;

impl Run<'_> {
    /// The state of the evidence for this run's policy and program, now.
    ///
    /// # Errors
    /// As [`evidence::current`].
    pub fn evidence(&self) -> Result<Current> {
        let subject = Subject { policy_hash: &self.policy.hash, code_hash: self.code_hash };
        evidence::current(self.instance, subject, self.clock.now())
    }

    /// Refuses a new charge if the policy requires evidence and none is valid.
    ///
    /// # Errors
    /// `P30` then.
    pub(crate) fn check_evidence(&self) -> Result<()> {
        if self.policy.evidence == EvidenceRule::Optional {
            return Ok(());
        }
        let Some(problem) = self.evidence()?.problem else { return Ok(()) };
        Err(Error::policy(
            Code::P30,
            format!("the policy requires evidence of attacks, but {problem}"),
        )
        .allowed("what was published or answered before")
        .remedy("the operator makes new evidence with `quorate lab evidence`; nothing was charged"))
    }
}
