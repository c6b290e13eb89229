//! The policy in the ledger: a change is an entry with who and when, and one that allows more waits for officers.
//!
//! (1) The policy that the ledger has may be charged under. (2) Another one is recorded at its last approval or before the next charge, if enough
//! officers approved what it allows beyond the one before. (3) A program that read its policy before the newest was recorded
//! goes on as long as that one allows as much. Source: governance §6.

use access::system_user;
use error::Code;
use ledger::{BOTH, Decisions, History, Ledger, Rules};
use privacy::Budget;
use serde::Serialize;

use crate::run::Run;
use error::{Error, Result};
use planning::policy::{Approval, Policy};
use planning::product::WIDE;
use vault::books::ledger_error;

/// How a policy differs from the one in the ledger.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PolicyDifference {
    /// The digest of the policy in the ledger; none before the first charge.
    pub before: Option<String>,
    /// The digest of this one.
    pub now: String,
    /// What differs, in words.
    pub changes: Vec<String>,
    /// How many officers are still to approve it.
    pub approvals_missing: usize,
}

impl Run<'_> {
    /// How the policy of this run differs from the one in the ledger.
    ///
    /// # Errors
    /// As [`Run::history`].
    pub fn policy_difference(&self) -> Result<PolicyDifference> {
        let (history, policy) = (self.history()?, self.policy);
        let before = history.decisions().policy();
        let other = before.filter(|it| *it != policy.hash);
        Ok(PolicyDifference {
            before: before.map(str::to_owned),
            now: policy.hash.clone(),
            changes: other.map_or_else(Vec::new, |it| policy.changes(self.instance, it)),
            approvals_missing: approvals_missing(history.decisions(), self),
        })
    }

    /// Records the policy of this run, if it is new and lacks no approval.
    pub(crate) fn adopt(&self, ledger: &mut Ledger) -> Result<()> {
        match due(self, ledger.history()) {
            Ok(Some(rules)) => {
                ledger.adopt(rules, &self.now()).map_err(|cause| ledger_error(&cause))
            }
            Err(cause) if ![Code::P12, Code::P13].contains(&cause.code()) => Err(cause),
            _ => Ok(()),
        }
    }
}

/// How many officers are still to approve a policy. Ending approvals takes two, or one could do alone what needs two.
/// So does a first policy with caps above every preset, where there are officers or it asks for them.
/// A new venue for event briefs takes one.
///
/// The ledger asks for less, so that older ledgers still verify.
fn approvals_missing(decisions: &Decisions, run: &Run<'_>) -> usize {
    let policy = run.policy;
    let by_officers = policy.approval == Approval::Officers;
    let starts_high = decisions.policy().is_none()
        && (by_officers || !decisions.officers.is_founding())
        && policy.caps.rho.nano() > Budget::USUAL.rho.nano().saturating_mul(WIDE.get());
    if starts_high || decisions.needs_officers() && !by_officers {
        return BOTH.saturating_sub(decisions.approvals_of_policy(&policy.hash));
    }
    let adds_venue = decisions.policy().filter(|it| *it != policy.hash).is_some_and(|before| {
        let listed = Policy::event_venues_of(run.instance, before);
        policy.event_venues().iter().any(|it| !listed.contains(it))
    });
    let is_unseen = adds_venue && decisions.approvals_of_policy(&policy.hash) == 0;
    decisions.missing(&policy.hash, &policy.limits()).max(usize::from(is_unseen))
}

/// Who runs this program, as the ledger has it.
pub(crate) fn operator() -> String {
    format!("system-user-{}", system_user())
}

/// What the ledger must have before anything is charged under the policy of a run; nothing where it has it.
///
/// # Errors
/// `P12` while officers are to approve the policy; `P13` when the newest one allows less; a fault when it cannot be kept.
pub(crate) fn due(run: &Run<'_>, history: &History) -> Result<Option<Rules>> {
    let (policy, decisions) = (run.policy, history.decisions());
    let before = decisions.policy();
    if before == Some(policy.hash.as_str()) {
        return Ok(None);
    }
    let limits = policy.limits();
    let missing = approvals_missing(decisions, run);
    let is_newest = Policy::read(run.instance).is_ok_and(|it| it.hash == policy.hash);
    match (is_newest, missing) {
        (false, 0) => Ok(None),
        (false, _) => {
            let what = "the policy was changed while this program ran, and allows less now";
            Err(Error::policy(Code::P13, what)
                .remedy("start the program again; nothing was charged"))
        }
        (true, 0) => {
            policy.keep(run.instance)?;
            let changes = before.map_or_else(Vec::new, |it| policy.changes(run.instance, it));
            Ok(Some(Rules { hash: policy.hash.clone(), limits, changes, by: operator() }))
        }
        (true, missing) => {
            let officers = if missing == 1 { "an officer has" } else { "two officers have" };
            let other = if before.is_some() { "the previous policy" } else { "the preset `wide`" };
            let what = format!("the policy allows more than {other}, and {officers} to approve it");
            Err(Error::policy(Code::P12, what).allowed(format!("the limits of {other}")).remedy(
                "`quorate policy diff` shows the difference, `quorate policy approve --by NAME --reason TEXT` \
                 approves it; nothing was charged",
            ))
        }
    }
}
