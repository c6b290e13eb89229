//! Changes the list of sensitive places outside a load, and keeps a copy of it for the restore of an older backup.

use error::Result;
use reference::SensitivePlace;

use super::Vault;
use super::batch::{Batch, sweep};
use super::lock::{VaultLock, WhileRead};
use super::sensitive::Shutter;
use crate::instance::Instance;
use crate::keys::random_name;

const COPY: &str = "sensitive-places.json";

/// Edits the list, and returns what changed in each month.
///
/// # Errors
/// Those of `edit`; `I43` while a load runs.
pub fn change(
    instance: &Instance,
    edit: impl FnOnce(&Vault, &mut Vec<SensitivePlace>) -> Result<()>,
) -> Result<Vec<String>> {
    let _lock = VaultLock::take(instance)?;
    let vault = Vault::open(instance)?;
    let (mut places, mut manifest) = (vault.sensitive_places()?, vault.manifest().clone());
    edit(&vault, &mut places)?;
    instance.write_beside_anchor(COPY, &places)?;
    let batch = Batch::begin(&instance.vault_dir(), &random_name()?)?;
    let shutter = Shutter::begin(&vault, &batch, vault.geography()?, places, &mut manifest)?;
    let changes = shutter.shut_months(&mut manifest, None)?;
    batch.commit(&manifest)?;
    sweep(instance, &manifest, WhileRead::Leave)?;
    Ok(changes)
}

/// Lists again, in a restored vault, the places that were added after its backup.
///
/// # Errors
/// As [`change`].
pub fn restore(instance: &Instance) -> Result<()> {
    let mut later: Vec<SensitivePlace> = instance.read_beside_anchor(COPY)?;
    if later.is_empty() {
        return Ok(());
    }
    let listed = Vault::open(instance)?.sensitive_places()?;
    later.retain(|place| !listed.contains(place));
    if !later.is_empty() {
        change(instance, |_, places| {
            places.extend(later);
            Ok(())
        })?;
    }
    Ok(())
}
