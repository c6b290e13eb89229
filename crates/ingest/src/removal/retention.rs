//! Retention: removes expired data, and the rows of people who objected or were erased.
//!
//! Each table is kept only as long as its purpose requires: rows of what people did (`rows`) for corrections and
//! charged questions, and stays (`stays`) no longer than these; people and their pseudonyms (`people`) for late rows and for data subject requests; reports,
//! locations of invalid rows and the trail (`reports`) for audits. After that a purge removes them; the ledger and the
//! releases stay. Days count from the end of the period.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use jiff::ToSpan;
use jiff::civil::Date;
use serde::Serialize;

use crate::people::roster::Excluded;
use crate::record::sort_key::person_of;
use vault::batch::{Batch, sweep};
use vault::compact::Compaction;
use vault::instance::{Instance, Retention};
use vault::keys::life::{self, Early};
use vault::keys::{RetentionClass, Today, random_name};
use vault::lock::{VaultLock, WhileRead};
use vault::manifest::{PeriodRecord, TableRecord};
use vault::{Vault, ranges};

/// What a purge removed, or would remove.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Purged {
    /// Expired tables, by period.
    pub tables: BTreeMap<String, Vec<&'static str>>,
    /// Periods of which nothing is left; their keys are destroyed.
    pub periods: Vec<String>,
    /// Rows of people who objected or were erased, by period.
    pub rows: BTreeMap<String, u64>,
    /// Expired reports, locations of invalid rows and months of the trail.
    pub files: Vec<String>,
    /// Periods whose bounding secrets were removed, as nothing of them is left.
    pub secrets: Vec<String>,
}

impl Purged {
    /// What it names, a line each.
    #[must_use]
    pub fn lines(&self) -> Vec<String> {
        let tables =
            self.tables.iter().map(|(period, tables)| format!("{period}: {}", tables.join(", ")));
        let periods = self.periods.iter().map(|it| format!("{it}: all data, and the key"));
        let rows = self.rows.iter().filter(|it| *it.1 > 0);
        let rows =
            rows.map(|(period, _)| format!("{period}: rows of people who objected or were erased, of children, or without consent"));
        let files = (!self.files.is_empty())
            .then(|| format!("{} reports and quarantine files", self.files.len()));
        tables.chain(periods).chain(rows).chain(files).collect()
    }
}

/// Whether a purge is a dry run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// It removes.
    Remove,
    /// It reports what it would remove.
    DryRun,
}

/// Removes expired data, and every row of people who objected or were erased.
///
/// Guarantee: when this returns, no file of the instance holds what it names; it waits for a count that still reads one.
///
/// # Errors
/// `I43` while an ingest runs; a fault of the machine, after which the vault is as it was.
pub fn purge(instance: &Instance, on: Today, mode: Mode) -> Result<Purged> {
    let today = on.day();
    let _lock = VaultLock::take(instance)?;
    let vault = Vault::open(instance)?;
    let name = random_name()?;
    // A policy that cannot be read neither stops a purge, nor ends homes that cannot be brought back.
    let are_linked = !instance.policy_dir().join("policy.toml").exists()
        || planning::policy::links_months(instance).unwrap_or(true);
    let mut purged = Purged::default();
    let batch = Batch::begin(&instance.vault_dir(), &name)?;
    let (mut manifest, mut ended) = (vault.manifest().clone(), Vec::new());
    for period in vault.periods()? {
        let is_over = |days: u16| Ok::<_, Error>(today > period.days_after(days)?);
        if is_over(instance.config.retention.people)? {
            manifest.periods.remove(&period.to_string());
            manifest.exclusions.sites_with_gaps.remove(&period.to_string());
            manifest.exclusions.months_of_format_8.remove(&period.to_string());
            purged.periods.push(period.to_string());
            continue;
        }
        let mut record = vault.record(period);
        let Retention { rows, stays, .. } = instance.config.retention;
        let are_stays_over = stays == 0 || is_over(stays.min(rows))?;
        ended.extend(are_stays_over.then_some((period, RetentionClass::Stays)));
        ended.extend(is_over(rows)?.then_some((period, RetentionClass::Rows)));
        for (name, table, is_expired) in [
            ("visit", &mut record.visit, is_over(rows)?),
            ("presence", &mut record.presence, is_over(rows)?),
            ("stay", &mut record.stay, are_stays_over),
            ("earlier homes", &mut record.earlier_homes, are_stays_over || !are_linked),
        ] {
            if is_expired && !table.is_empty() {
                *table = TableRecord::default();
                purged.tables.entry(period.to_string()).or_default().push(name);
            }
        }
        record.activity.retain(|it| record.presence.days.contains_key(it));
        record.months_linked.take_if(|_| are_stays_over || !are_linked);
        if let Some(rows) = compact((&vault, &batch), &name, period, &mut record)? {
            purged.rows.insert(period.to_string(), rows);
        }
        manifest.periods.insert(period.to_string(), record);
    }
    purged.files = old_files(instance, today)?;
    if mode == Mode::DryRun {
        return Ok(purged);
    }
    batch.commit(&manifest)?;
    sweep(instance, &manifest, WhileRead::Wait)?;
    for file in &purged.files {
        let path = instance.root.join(file);
        fs::remove_file(&path).map_err(|cause| io_error("remove", &path, &cause))?;
    }
    for period in purged.tables.keys() {
        life::end_backups(&instance.keys_dir()?, period.parse()?)?;
    }
    for (period, kept) in ended {
        kept.destroy(&instance.keys_dir()?, period)?;
    }
    for period in &purged.periods {
        life::destroy(instance, period.parse()?, on, Early::Allowed)?;
        let repeats = instance.repeats_dir(period);
        if repeats.exists() {
            fs::remove_dir_all(&repeats).map_err(|cause| io_error("remove", &repeats, &cause))?;
        }
    }
    purged.secrets = life::forget_bounding(instance, |period| {
        let is_left = manifest.periods.contains_key(&period.to_string());
        Ok(!is_left && today > period.days_after(instance.config.retention.people)?)
    })?;
    // Last, since a cluster's storage may be out of reach; the next purge then makes up for it.
    ranges::sweep(instance, Some(&manifest)).map(|()| purged)
}

/// Removes the rows of excluded people, and nothing else; the caller holds the lock of the vault.
pub(crate) fn remove_excluded(instance: &Instance) -> Result<()> {
    let (vault, name) = (Vault::open(instance)?, random_name()?);
    let batch = Batch::begin(&instance.vault_dir(), &name)?;
    let mut manifest = vault.manifest().clone();
    for period in vault.periods()? {
        let mut record = vault.record(period);
        compact((&vault, &batch), &name, period, &mut record)?;
        manifest.periods.insert(period.to_string(), record);
    }
    batch.commit(&manifest)?;
    sweep(instance, &manifest, WhileRead::Wait)?;
    ranges::sweep(instance, Some(&manifest))
}

/// Writes the tables of a period without objectors, children and rows whose consent was withdrawn; returns how many rows went, or `None` if that was done before.
fn compact(
    (vault, batch): (&Vault, &Batch),
    name: &str,
    period: publication::Period,
    record: &mut PeriodRecord,
) -> Result<Option<u64>> {
    if record.excluded.is_none() || record.compacted == record.excluded {
        return Ok(None);
    }
    let mut excluded = Excluded::read(vault, record)?;
    let gone: Vec<u32> = excluded.to_delete().into_iter().collect();
    let (withdrawn, by_consent) = (excluded.days_to_delete(), vault.by_consent(period));
    let has_withdrawals = !withdrawn.is_empty();
    let mut compaction = Compaction::new(vault, batch, gone.clone(), name.to_owned(), None)
        .with_withdrawals(withdrawn, by_consent);
    compaction.run(record, person_of)?;
    // What was derived from stays cannot lose single days, and is derived anew.
    if !(has_withdrawals && by_consent.events) {
        vault::shelf::carry_over(vault, batch, period, record, &gone);
    }
    if has_withdrawals {
        // Counts may read what these people have consented to since.
        for withdrawal in excluded.withdrawals.values_mut() {
            withdrawal.days_to_delete = 0;
        }
        let keys = vault.keys(period, &[RetentionClass::People])?;
        record.excluded = excluded.write(batch, &format!("{period}/suppressed-{name}"), &keys)?;
        record.compacted.clone_from(&record.excluded);
    }
    Ok(Some(compaction.rows))
}

/// Reports and locations of invalid rows that were written too long ago, relative to the instance.
fn old_files(instance: &Instance, today: Date) -> Result<Vec<String>> {
    let days = i64::from(instance.config.retention.reports);
    let since = today.checked_sub(days.days());
    let since = since.map_err(|cause| Error::fault_from(Code::F02, cause))?;
    let mut old = Vec::new();
    let mut folders =
        vec![instance.reports_dir(), instance.quarantine_dir(), instance.root.join("trail")];
    while let Some(folder) = folders.pop() {
        let listed = match fs::read_dir(&folder) {
            Err(cause) if cause.kind() == std::io::ErrorKind::NotFound => continue,
            listed => listed.and_then(Iterator::collect::<std::io::Result<Vec<_>>>),
        };
        for entry in listed.map_err(|cause| io_error("list", &folder, &cause))? {
            let path = entry.path();
            if path.is_dir() {
                folders.push(path);
            } else if written(instance, &path)? < since {
                let name = path.strip_prefix(&instance.root).unwrap_or(&path);
                old.push(name.to_string_lossy().into_owned());
            }
        }
    }
    old.sort();
    Ok(old)
}

/// The day on which a file was last written.
fn written(instance: &Instance, path: &Path) -> Result<Date> {
    let written = fs::metadata(path).and_then(|it| it.modified());
    let written = written.map_err(|cause| io_error("read", path, &cause))?;
    let written = jiff::Timestamp::try_from(written).unwrap_or(jiff::Timestamp::MIN);
    Ok(instance.zone().to_datetime(written).date())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_purge_would_remove_is_beyond_its_time() {
        assert!(Purged::default().lines().is_empty());
        let rows = BTreeMap::from([("2026-10".to_owned(), 3)]);
        let old = Purged { periods: vec!["2026-01".to_owned()], rows, ..Purged::default() };
        assert_eq!(old.lines().len(), 2);
    }
}
