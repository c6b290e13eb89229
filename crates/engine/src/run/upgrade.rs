//! Moves a data folder forward to this program's format, in place.
//!
//! Each step replaces whole files atomically, may be repeated, and leaves a folder that the earlier program still reads
//! (except for encrypted tables and exclusions, which it refuses as damaged). The new number is written last. So a crash leaves the old format, and the next attempt starts again.
//! No step changes a charge, a released number, a stored answer or a policy: the ledger holds their digests.

use std::fs;

use error::Code;
use serde::{Deserialize, Serialize};

use crate::governance::register::remove_proof_drafts;
use crate::governance::register::write_proofs;
use error::{Error, Result};
use vault::books::{hold_ledger, read_ledger};
use vault::instance::Instance;
use vault::instance::format::{self, CURRENT, UNNUMBERED};
use vault::keys::{self, RetentionClass};
use vault::lock::VaultLock;
use vault::{Vault, encrypt_months, encrypt_objectors};

/// What an upgrade does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Upgrade {
    /// The folder's format before.
    pub from: u32,
    /// Its format afterwards.
    pub to: u32,
    /// The steps, in words; none when the formats are equal.
    pub steps: Vec<&'static str>,
}

/// One step towards a format.
struct Step {
    to: u32,
    what: &'static str,
    run: fn(&Instance) -> Result<()>,
}

/// The steps of all formats, in order. The caller holds the vault's lock.
const STEPS: [Step; 9] = [
    Step {
        to: 4,
        what: "write the ledger's anchor and checkpoint again, with the sums that a restore needs",
        run: |instance| hold_ledger(instance, &|| {}).map(drop),
    },
    Step {
        to: 4,
        what: "write the vault's manifest again, with its digest",
        run: |instance| Vault::open(instance)?.manifest().replace(&instance.vault_dir()),
    },
    Step {
        to: 4,
        what: "add to each release the proof that it is in the public register",
        run: |instance| {
            remove_proof_drafts(instance)?;
            write_proofs(instance).map(drop)
        },
    },
    Step {
        to: 5,
        what: "encrypt the stays of each month with a new key of that month; back up the keys afterwards",
        run: |instance| encrypt_months(instance, &[RetentionClass::Stays]),
    },
    Step {
        to: 6,
        what: "encrypt the people, presence, visits and waiting rows of each month with two new keys of that month; \
               back up the keys afterwards",
        run: |instance| encrypt_months(instance, &[RetentionClass::People, RetentionClass::Rows]),
    },
    Step { to: 6, what: "encrypt the list of objectors", run: encrypt_objectors },
    Step {
        to: 7,
        what: "join the months' lists of sensitive places, and shut every mast that serves one; `quorate sensitive list` \
               shows the result",
        run: vault::sensitive::join_monthly_lists,
    },
    Step {
        to: 8,
        what: "leave the sites that you marked as sensitive out of all months; `quorate exclusions show` shows the result",
        run: vault::markings::number_earlier_markings,
    },
    Step {
        to: 9,
        what: "note the months that are loaded; the next list of customers gives their objectors lasting names",
        run: vault::exclusions::note_months_of_format_8,
    },
];

/// What [`run`] would do; checks that this program reads the folder's ledger and manifest.
///
/// # Errors
/// `U03` for a format that cannot be upgraded; the errors of a damaged ledger or vault.
pub fn plan(instance: &Instance) -> Result<Upgrade> {
    let from = format_of(instance);
    if from < UNNUMBERED {
        return Err(Error::input(Code::U03, format!("this data folder has format {from}"))
            .at(instance.root.display())
            .allowed(format!("formats {UNNUMBERED} to {CURRENT}"))
            .remedy(
                "keep it for its ledger and releases, and load only later months into a new folder: the budget of \
                 a month must not be spent twice",
            ));
    }
    read_ledger(instance)?;
    Vault::open(instance)?;
    let steps = STEPS.iter().filter(|it| it.to > from).map(|it| it.what);
    Ok(Upgrade { from, to: CURRENT, steps: steps.collect() })
}

/// Upgrades the folder; it may be killed at any moment and run again.
///
/// # Errors
/// As [`plan`]; `I43` while a load runs; a fault of the machine, after which the folder has its old format.
pub fn run(instance: &Instance) -> Result<Upgrade> {
    let upgrade = plan(instance)?;
    if upgrade.from < upgrade.to {
        let _lock = VaultLock::take(instance)?;
        // New keys must not be made in another folder than the old ones.
        keys::check(instance)?;
        STEPS.iter().filter(|it| it.to > upgrade.from).try_for_each(|it| (it.run)(instance))?;
        format::state_current(instance)?;
    }
    Ok(upgrade)
}

/// The folder's format. Before `quorate.toml` stated one, only the vault's manifest had a number.
fn format_of(instance: &Instance) -> u32 {
    #[derive(Deserialize)]
    struct Numbered {
        format: u32,
    }
    let stated = instance.config.format;
    let manifest = fs::read(instance.vault_dir().join("manifest.json")).unwrap_or_default();
    match serde_json::from_slice(&manifest) {
        Ok(Numbered { format }) if stated == UNNUMBERED => stated.min(format),
        _ => stated,
    }
}
