//! What the operator and the audit trail are told about rights.

use std::fmt;

use access::{Accounts, RightsEvent, Trail};
use error::Result;
use planning::party::of_access;
use serde::{Deserialize, Serialize};
use vault::instance::Instance;

use super::observe;
use super::right::{Correction, OfficerState, Right};

/// What may have been revoked without the record's knowledge, with the commands that show and repeat it.
const TO_CHECK: [&str; 7] = [
    "agreements that were ended or narrowed: `quorate agreement list`, and the files in agreements/",
    "users who were disabled or got a new password: `quorate user list`",
    "tokens that were revoked: `quorate token list`",
    "officers who were removed: `quorate officer list`",
    "releases and answers that were withdrawn or corrected: `quorate ledger list`",
    "limits of the policy that were lowered: the files in policy/",
    "freezes, also those of one partner: `quorate release inbox`",
];

/// What a restore did about rights.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RestoredRights {
    /// The changes since the backup that it repeated, in words.
    pub repeated: Vec<String>,
    /// Why there may have been others, for which it froze everything.
    pub frozen_because: Option<String>,
    /// What to check before that freeze is lifted.
    pub check: Vec<String>,
}

impl RestoredRights {
    pub(super) fn new(repeated: Vec<String>, doubt: Option<&str>) -> Self {
        let check = if doubt.is_some() { TO_CHECK.map(str::to_owned).into() } else { Vec::new() };
        Self { repeated, frozen_because: doubt.map(str::to_owned), check }
    }

    /// Notes the restore. Without a `reason` no command named it: the folder was copied back, or a command was killed.
    pub(super) fn note_in_trail(&self, instance: &Instance, reason: Option<&str>) -> Result<()> {
        if reason.is_none() && self.repeated.is_empty() && self.frozen_because.is_none() {
            return Ok(());
        }
        let mut what = reason.unwrap_or("the folder was found to be an older copy").to_owned();
        for outcome in self.repeated.iter().chain(&self.frozen_because) {
            what += &format!("; {outcome}");
        }
        Trail::of(&instance.root).note_right(RightsEvent::Restored, None, &what).map_err(of_access)
    }
}

impl fmt::Display for RestoredRights {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.repeated.is_empty() {
            writeln!(out, "these later changes of rights hold again:")?;
            self.repeated.iter().try_for_each(|change| writeln!(out, "  {change}"))?;
        }
        let Some(cause) = &self.frozen_because else {
            return write!(
                out,
                "no access is wider than when a command or the server last ran; repeat any later edit of agreements/ or policy/"
            );
        };
        writeln!(out, "everything is FROZEN, because {cause}. Check, and repeat what is missing:")?;
        self.check.iter().try_for_each(|item| writeln!(out, "  {item}"))?;
        write!(
            out,
            "then two officers each run `quorate thaw --by NAME --reason TEXT`. If you have none, add two with `quorate user add \
             NAME --role officer`. `quorate mirror ADDRESS` empties a copy in PostgreSQL until then"
        )
    }
}

/// Notes in the trail the new states of rights that no command notes by itself.
pub(super) fn note_changes(instance: &Instance, changed: &[Right]) -> Result<()> {
    let trail = Trail::of(&instance.root);
    for right in changed {
        let noted = match right {
            Right::Agreement { .. } | Right::Policy(_) => trail.look(),
            Right::Freeze { step, is_lifted } => {
                let event = if *is_lifted { RightsEvent::Thawed } else { RightsEvent::Frozen };
                trail.note_right(event, None, &format!("freeze of {}: {}", step.of, step.reason))
            }
            Right::Officer(OfficerState {
                id, removal: Some(removal), nominated: None, ..
            }) => {
                let name = user_of_officer(observe::accounts(instance).ok().flatten().as_ref(), id);
                trail.note_right(RightsEvent::OfficerRemoved, Some(&name), removal)
            }
            Right::Correction(Correction { release, supersedes, .. }) => {
                let what = format!("{} by {release}: {}", supersedes.release, supersedes.reason);
                trail.note_right(RightsEvent::Superseded, None, &what)
            }
            Right::Officer(_)
            | Right::Account(_)
            | Right::RevokedToken { .. }
            | Right::Withdrawal(_) => Ok(()),
        };
        noted.map_err(of_access)?;
    }
    Ok(())
}

/// The name of an officer's account, or else the id that the ledger has.
pub(super) fn user_of_officer(accounts: Option<&Accounts>, id: &str) -> String {
    let name = accounts.and_then(|accounts| {
        let mut names = accounts.users().ok()?.into_iter().map(|user| user.name.to_string());
        names.find(|name| accounts.officer_id(name) == id)
    });
    name.unwrap_or_else(|| id.to_owned())
}
