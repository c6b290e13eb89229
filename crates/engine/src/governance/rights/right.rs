//! A right in one of its states. Proof: ../rights.md.

use std::collections::BTreeMap;

use access::AccountState;
use ledger::Step;
use serde::{Deserialize, Serialize};

use super::withdrawals::WithdrawnRelease;

/// Something that decides who may read or decide what.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Right {
    /// A partner's agreement; it has no text once it has ended.
    Agreement {
        partner: String,
        text: Option<String>,
    },
    /// The texts of the policy, by their paths in its folder.
    Policy(BTreeMap<String, String>),
    Account(AccountState),
    RevokedToken {
        id: String,
    },
    Officer(OfficerState),
    Freeze {
        step: Step,
        is_lifted: bool,
    },
    Withdrawal(Box<WithdrawnRelease>),
    Correction(Correction),
}

/// Where somebody stands whom the ledger names as an officer or a nominee.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct OfficerState {
    pub id: String,
    /// The key whose approvals count.
    pub key: Option<String>,
    /// The key of a nomination that waits.
    pub nominated: Option<String>,
    /// Who ended the last appointment and why, unless a new one followed.
    pub removal: Option<String>,
}

/// A release that replaced the earlier ones of its month.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Correction {
    pub release: String,
    pub manifest_hash: String,
    /// The release that was current until then, and why it was replaced.
    pub supersedes: ledger::Correction,
    /// The digests of all earlier ones, the oldest first.
    pub replaced: Vec<String>,
}

/// How the name of an agreement begins.
pub(super) const AGREEMENT: &str = "agreement ";

impl Right {
    /// What all states of this right have in common.
    pub fn name(&self) -> String {
        match self {
            Self::Agreement { partner, .. } => format!("{AGREEMENT}{partner}"),
            Self::Policy(_) => "policy".to_owned(),
            Self::Account(account) => format!("account {}", account.name()),
            Self::RevokedToken { id } => format!("token {id}"),
            Self::Officer(officer) => officer.id.clone(),
            Self::Freeze { step, .. } => format!("freeze {}", step.hash),
            Self::Withdrawal(withdrawn) => format!("withdrawal {}", withdrawn.manifest_hash),
            Self::Correction(correction) => format!("correction {}", correction.manifest_hash),
        }
    }

    /// Whether an outdated state of it is harmless: enforcing that can only take away, and puts back no older terms.
    pub const fn only_takes_away(&self) -> bool {
        matches!(
            self,
            Self::RevokedToken { .. }
                | Self::Freeze { .. }
                | Self::Withdrawal(_)
                | Self::Correction(_)
        )
    }
}
