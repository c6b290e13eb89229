//! Applies a correction that leaves no doubt: the folder that a day was loaded from has new versions of its files.
//!
//! Guarantee: no file that the day was loaded from is lost without a successor, and no day loses half its rows. Anything
//! else is left to the operator, since a further file may as well add to its day.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use error::{Kind, Result};
use jiff::civil::Date;
use publication::Period;
use vault::Vault;
use vault::clock::{Clock, DayRange};
use vault::instance::Instance;
use vault::lock::VaultLock;

use crate::record::schema::Class;
use crate::reports::load_report::IngestReport;
use crate::reports::quarantine::Quarantine;
use crate::sources::deliveries::Delivery;
use crate::sources::discovery::{self, FileId};
use crate::sources::load_options::{IngestOptions, Purpose};
use crate::sources::months::dates_of_files;
use crate::store::Stores;
use crate::store::name_dates::dates;

/// Replaces a day of a class (`events` or `web`) by the files that `folder` has for it now; `None` if that is in doubt.
///
/// The caller knows that this folder sealed the day. `lists` are the files of a fresh opt-out list.
///
/// # Errors
/// A fault of the machine; the day is as it was then.
pub fn correct(
    instance: &Instance,
    (folder, lists): (&Path, &[PathBuf]),
    (class, day): (&str, Date),
    clock: &dyn Clock,
) -> Result<Option<IngestReport>> {
    let before = Vault::open(instance)?;
    let replace = || {
        let Some(mut sources) = successors(instance, &before, folder, (class, day))? else {
            return Ok(None);
        };
        sources.extend_from_slice(lists);
        let load = |purpose| {
            let replace = Some(DayRange { first: day, last: day });
            let options = IngestOptions { replace, purpose, ..IngestOptions::default() };
            crate::load::batch::ingest(instance, &sources, &options, clock, &mut |_| ())
        };
        let plan = load(Purpose::Plan)?;
        let is_cut = plan.days_replaced.values().flatten().any(|it| 2 * it.rows < it.rows_before);
        (plan.refused.is_none() && !is_cut).then(|| load(Purpose::Load)).transpose()
    };
    match replace() {
        Ok(Some(report)) => forget_settled(instance, &before).map(|()| Some(report)),
        Err(cause) if cause.kind() == Kind::Fault => Err(cause),
        _ => Ok(None),
    }
}

/// The sealed days that are named by files of a delivery which are newer than its marker.
///
/// # Errors
/// As [`Delivery::contents`]; a fault when the vault cannot be read.
pub fn rewritten_days(instance: &Instance, delivery: &Delivery) -> Result<BTreeSet<Date>> {
    let (vault, folder) = (Vault::open(instance)?, std::slice::from_ref(&delivery.folder));
    let mut days = BTreeSet::new();
    for (file, mapping) in
        discovery::discover(&Stores::new()?, folder, &crate::mapping::folder::mappings(instance)?)?
    {
        let is_sealed = |day: &Date| {
            let record = vault.record(Period::of(*day));
            let table = if mapping.class == Class::Web { record.visit } else { record.presence };
            table.days.contains_key(&day.to_string())
        };
        if mapping.class.is_of_days() && file.object.modified > delivery.marked {
            days.extend(dates(&file.label).into_iter().filter(is_sealed));
        }
    }
    Ok(days)
}

/// The files of a day in a folder, if they take the place of all that came for it.
fn successors(
    instance: &Instance,
    vault: &Vault,
    folder: &Path,
    (class, day): (&str, Date),
) -> Result<Option<Vec<PathBuf>>> {
    let mappings = crate::mapping::folder::mappings(instance)?;
    let mut files = discovery::discover(&Stores::new()?, &[folder.to_owned()], &mappings)?;
    files.retain(|(file, mapping)| {
        let parts = dates_of_files(day, mapping);
        mapping.class.name() == class && dates(&file.label).iter().any(|it| parts.contains(it))
    });
    let is_of_class =
        |name: &str| mappings.iter().all(|it| it.name != name || it.class.name() == class);
    let loaded = vault.record(Period::of(day)).loaded;
    let mut earlier =
        loaded.iter().filter(|it| is_of_class(&it.mapping) && dates(&it.file).contains(&day));
    // A table's log says what the day is now, whichever files it has rewritten.
    let is_table = !files.is_empty() && files.iter().all(|it| it.0.beside.logged.is_some());
    let is_kept = |label: &str| is_table || files.iter().any(|it| it.0.label == label);
    // The digest of rows that were read again has a space: they may have come from another folder.
    let is_whole = earlier.all(|of| !of.hash.contains(' ') && is_kept(&of.file));
    let mut further = vault.further().filter(|it| (it.0, it.1.day) == (class, day));
    let is_alone = further.all(|it| Path::new(&it.1.source).starts_with(folder));
    Ok((is_whole && is_alone).then(|| files.into_iter().map(|it| it.0.path).collect()))
}

/// Takes the files out of the quarantine whose days have all been replaced since `before`.
fn forget_settled(instance: &Instance, before: &Vault) -> Result<()> {
    let _lock = VaultLock::take(instance)?;
    let now = Vault::open(instance)?;
    for batch in Quarantine::list(instance)? {
        let is_in = |vault: &Vault, hash: &str| {
            vault.further().any(|it| it.1.batch == batch.batch && it.1.hash == hash)
        };
        let settled =
            batch.files.iter().filter(|it| is_in(before, &it.hash) && !is_in(&now, &it.hash));
        let settled: Vec<FileId> = settled.map(|it| FileId::new(&it.mapping, &it.hash)).collect();
        if !settled.is_empty() {
            batch.forget(instance, &settled)?;
        }
    }
    Ok(())
}
