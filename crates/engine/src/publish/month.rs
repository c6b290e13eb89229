//! A month of a series whose releases each hold only their own days, read as one release.
//!
//! Example: releases of the days 1–2, of the 4th and of the late 3rd stand side by side, and make the days 1–4. A
//! release that repeats earlier days replaces those before it, and so does the first one of another series.

use std::collections::BTreeSet;
use std::path::Path;

use error::Result;
use jiff::civil::Date;
use ledger::Charge;
use ledger::disk::Disk;
use publication::dimension::Dimension;
use publication::{Days, Manifest, Period, Publication, View, Weighted, first_days};

use super::folder::read;

/// Whether the release of `later` stands beside that of `earlier`, and does not replace it.
#[must_use]
pub fn adds_to(later: &Charge, earlier: &Charge) -> bool {
    later.instalment.as_ref().zip(earlier.instalment.as_ref()).is_some_and(|(own, before)| {
        let covered = Days::of(&later.snapshot, &later.period);
        own.of == before.of && covered.is_some_and(|it| it.loaded == own.days.len())
    })
}

/// Of the published releases of one product and month, the oldest first, those that make the month.
pub fn standing_parts<T>(releases: &[T], charge_of: impl Fn(&T) -> &Charge) -> &[T] {
    let mut versions =
        releases.chunk_by(|earlier, later| adds_to(charge_of(later), charge_of(earlier)));
    versions.next_back().unwrap_or_default()
}

/// The days of a month that any of these snapshots has.
pub fn days_of<'own>(snapshots: impl IntoIterator<Item = &'own str>, period: &str) -> Vec<Date> {
    let all: Vec<Days> = snapshots.into_iter().filter_map(|it| Days::of(it, period)).collect();
    let positions: BTreeSet<usize> = all.iter().flat_map(Days::positions).collect();
    let month = period.parse::<Period>().into_iter().flat_map(Period::days);
    month.enumerate().filter(|(at, _)| positions.contains(at)).map(|(_, day)| day).collect()
}

/// The snapshot of a month, from those of its parts.
#[must_use]
pub fn joined_snapshot(parts: &[&str], period: &str) -> String {
    match parts {
        [only] => (*only).to_owned(),
        _ => vault::about_days(View::Present, days_of(parts.iter().copied(), period).into_iter()),
    }
}

/// The facts of a month: those of its newest part, with the days and cells of all.
#[must_use]
pub fn joined_manifest(parts: &[&Manifest]) -> Option<Manifest> {
    let (newest, earlier) = parts.split_last()?;
    let mut month = Manifest::clone(newest);
    if earlier.is_empty() {
        return Some(month);
    }
    let snapshots: Vec<&str> = parts.iter().map(|it| it.snapshot.as_str()).collect();
    month.snapshot = joined_snapshot(&snapshots, &month.period);
    month.days_loaded = month.days().map(|it| it.loaded);
    for part in earlier {
        for (table, own) in month.marginals.iter_mut().zip(&part.marginals) {
            table.cells_released += own.cells_released;
            let measured = own.cells_in_code_list.saturating_sub(own.cells_missing);
            table.cells_missing = table.cells_missing.saturating_sub(measured);
        }
        first_days::take_over(&mut month, part);
        month.cells_released += part.cells_released;
        month.cells_withdrawn += part.cells_withdrawn;
        month.cells_missing = month.cells_missing.saturating_sub(part.cells_measured());
        if part.weights.is_none() {
            month.weights = None;
            month.files.remove(Weighted::PARQUET);
        }
    }
    Some(month)
}

/// The cells and facts of a month; `None` if it has no part. Its folder and metrics are those of the newest.
pub(crate) fn read_month<'own>(
    disk: &dyn Disk,
    releases: &Path,
    parts: impl IntoIterator<Item = &'own ledger::Publication>,
) -> Result<Option<Publication>> {
    let parts =
        parts.into_iter().map(|it| read(disk, &releases.join(&it.release), &it.manifest_hash));
    let mut parts = parts.collect::<Result<Vec<_>>>()?;
    let manifest = joined_manifest(&parts.iter().map(|it| &it.manifest).collect::<Vec<_>>());
    let Some((mut month, manifest)) = parts.pop().zip(manifest) else { return Ok(None) };
    if parts.is_empty() {
        return Ok(Some(month));
    }
    let sheet = &mut month.sheet;
    sheet.rows.extend(parts.into_iter().flat_map(|it| it.sheet.rows));
    sheet.rows.retain(|row| row.people.is_some());
    sheet
        .rows
        .sort_by_cached_key(|row| manifest.marginals.iter().position(|it| row.level == *it.name));
    let missing = sheet.missing.0.entry(Dimension::Day).or_default();
    for day in days_of([manifest.snapshot.as_str()], &manifest.period) {
        missing.remove(&day.to_string());
    }
    Ok(Some(Publication { manifest, ..month }))
}
