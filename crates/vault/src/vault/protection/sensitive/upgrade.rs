//! From format 6, in which each month had lists of its own and a place shut only the cells within its radius.
//!
//! The reports of a month's loads tell which of its lists each day was sealed under. A day whose report is gone
//! counts as sealed under none, which withholds more and never less.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use error::Result;
use reference::{Network, Point, RadioCell, SensitivePlace};
use serde_json::Value;

use super::super::closures::MonthDays;
use super::Shutter;
use crate::instance::Instance;
use crate::vault::batch::{Batch, sweep};
use crate::vault::lock::WhileRead;
use crate::vault::manifest::PeriodRecord;
use crate::vault::{Vault, facts};

/// Joins the lists of all months, and applies them to each. The caller holds the vault's lock.
///
/// # Errors
/// A fault when the vault cannot be read or written; it is unchanged then.
pub fn join_monthly_lists(instance: &Instance) -> Result<()> {
    let vault = Vault::open(instance)?;
    let mut manifest = vault.manifest().clone();
    // A killed attempt may have left files, before or after its commit.
    sweep(instance, &manifest, WhileRead::Leave)?;
    let lists_of = |record: &PeriodRecord| -> Result<Vec<Vec<SensitivePlace>>> {
        record.sensitive.iter().map(|it| facts::read(&vault.whole(it)?)).collect()
    };
    let places =
        manifest.periods.values().map(lists_of).collect::<Result<Vec<_>>>()?.concat().concat();
    if places.is_empty() || manifest.sensitive.is_some() {
        return Ok(());
    }
    let batch = Batch::begin(&instance.vault_dir(), "sensitive")?;
    let shutter = Shutter::begin(&vault, &batch, vault.geography()?, places, &mut manifest)?;
    for (month, record) in manifest.periods.iter_mut().filter(|(_, it)| !it.cells.is_empty()) {
        let (period, lists) = (month.parse()?, lists_of(record)?);
        let (topology, mut masts) = (shutter.topology(period, record)?, vault.month_masts(period)?);
        // Format 6 kept no shares of a shut mast.
        let rebuilt = shutter.open_network(&topology, None);
        let stored = |number| masts.counted.mast(number).filter(|it| !it.shares.is_empty());
        let open =
            (0..).zip(rebuilt.masts()).map(|(number, mast)| stored(number).unwrap_or(mast).clone());
        masts.open = Network::new(open.collect());
        for (count, days) in days_by_lists(instance, record) {
            for mast in dropped_masts(&lists[..count].concat(), &topology.cells) {
                let closure = masts.closures.entry(mast).or_default();
                closure.days_dropped = closure.days_dropped.with(days);
            }
        }
        shutter.shut(&mut masts, period, record, &topology)?;
        record.masts = Some(masts.write(&batch, period)?);
    }
    batch.commit(&manifest)?;
    sweep(instance, &manifest, WhileRead::Leave)
}

/// The sealed days of a month, by the number of its lists that were certainly there at the time.
fn days_by_lists(instance: &Instance, record: &PeriodRecord) -> BTreeMap<usize, MonthDays> {
    let mut found = BTreeMap::<usize, MonthDays>::new();
    let (mut lists, mut earlier) =
        (record.sensitive.len(), MonthDays::of(record.presence.days.keys()));
    // From the last load backwards; what remains is the first one's.
    for batch in record.batches.iter().skip(1).rev() {
        let report = fs::read(instance.reports_dir().join(format!("ingest-{batch}.json")))
            .unwrap_or_default();
        let Ok(report) = serde_json::from_slice::<Value>(&report) else { return found };
        let items =
            |path: &str| report.pointer(path).and_then(Value::as_array).into_iter().flatten();
        let days = items("/days_sealed/presence")
            .chain(items("/days_replaced/presence").map(|it| &it["day"]));
        let days: Vec<String> = days.filter_map(Value::as_str).map(str::to_owned).collect();
        let (rest, own) = (earlier.without(MonthDays::of(&days)), found.entry(lists).or_default());
        (*own, earlier) = (own.with(earlier.without(rest)), rest);
        let brought = items("/files").filter(|it| it["class"] == "sensitive_places").count();
        let inherited = items("/warnings")
            .filter_map(Value::as_str)
            .filter(|it| it.contains("no list of sensitive places"));
        lists = lists.saturating_sub(brought + inherited.count());
    }
    let own = found.entry(lists).or_default();
    *own = own.with(earlier);
    found
}

/// The masts all of whose cells stand within the radius of a place.
fn dropped_masts(places: &[SensitivePlace], cells: &[RadioCell]) -> BTreeSet<u32> {
    let centres: Vec<Point> = places.iter().map(SensitivePlace::centre).collect();
    let (mut dropped, mut stored) = (BTreeSet::new(), BTreeSet::new());
    for cell in cells {
        let here = Point::new(cell.lat, cell.lon);
        let is_inside = places
            .iter()
            .zip(&centres)
            .any(|(place, centre)| here.distance_over(*centre, place.radius_m).is_none());
        if is_inside { dropped.extend(cell.mast) } else { stored.extend(cell.mast) }
    }
    &dropped - &stored
}
