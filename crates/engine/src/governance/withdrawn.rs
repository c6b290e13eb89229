//! Keeps withdrawals beside the anchor, so that a restored backup does not bring their releases back.

use error::Result;
use ledger::{History, Ledger, State, Withdrawal};
use serde::{Deserialize, Serialize};
use vault::instance::Instance;

use vault::books::ledger_error;

const FILE: &str = "withdrawals.json";

#[derive(Serialize, Deserialize)]
struct NotedWithdrawal {
    /// After a restore, another release may get the same id.
    manifest_hash: String,
    withdrawal: Withdrawal,
}

/// Notes a withdrawal beside the anchor, and then in the ledger.
pub(super) fn record(
    instance: &Instance,
    ledger: &mut Ledger,
    withdrawal: Withdrawal,
    at: &str,
) -> Result<()> {
    if let Some(manifest_hash) = manifest_hash(ledger.history(), &withdrawal) {
        let mut noted: Vec<NotedWithdrawal> = instance.read_beside_anchor(FILE)?;
        noted.push(NotedWithdrawal { manifest_hash, withdrawal: withdrawal.clone() });
        instance.write_beside_anchor(FILE, &noted)?;
    }
    ledger.withdraw(withdrawal, at).map_err(|cause| ledger_error(&cause))
}

/// Repeats, in a restored ledger, the withdrawals that came after its backup.
pub(super) fn repeat(instance: &Instance, ledger: &mut Ledger, at: &str) -> Result<()> {
    for noted in instance.read_beside_anchor::<NotedWithdrawal>(FILE)? {
        if manifest_hash(ledger.history(), &noted.withdrawal) == Some(noted.manifest_hash) {
            ledger.withdraw(noted.withdrawal, at).map_err(|cause| ledger_error(&cause))?;
        }
    }
    Ok(())
}

/// The digest of a withdrawal's release, while that is published or held.
fn manifest_hash(history: &History, withdrawal: &Withdrawal) -> Option<String> {
    match history.charges().into_iter().find(|it| it.charge.id == withdrawal.charge)?.state {
        State::Published(release) | State::Held(release) => Some(release.manifest_hash),
        State::Abandoned => None,
    }
}
