//! A count on a cluster: each worker runs the same operator over one range of people, and returns its cells.
//!
//! Guarantee: the sum of the ranges' cells is exactly what one machine counts, since a person lies in one range and all
//! ranges have the same bounding key. A task gets the keys of its own range, and its own objectors. Proof: tally.md.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use privacy::BoundingKey;
use serde::{Deserialize, Serialize};

use super::bound_and_count::{BoundAndCountExec, Row, Whom};
use super::settings::Settings;
use super::{Counting, Sealed, add, inputs, run, scan};
use error::Result;
use planning::plan::PrivatePlan;
use vault::instance::Instance;
use vault::ranges::Ranges;
use vault::storage::Item;
use vault::workers::{Task, Work, Workers};
use vault::{Snapshot, Vault};

/// What every range is counted with: the operator's settings, the plan's bounding key, and the time limit of one range.
type Common = (Settings, [u8; 16], Option<Duration>);

/// What one range is counted from.
#[derive(Serialize, Deserialize)]
struct Own {
    range: Range<u32>,
    whom: Whom,
    /// For each pass: the people, and then each table of rows.
    tables: Vec<Item>,
}

/// Counts as [`super::bound_and_count`] does, on the workers.
///
/// # Errors
/// As that, and as [`Workers::run`].
pub fn count_on(
    workers: &Workers<'_>,
    (instance, vault, snapshot): (&Instance, &Vault, &Snapshot),
    (plan, counting): (&PrivatePlan, Counting),
    (key, limit): ([u8; 16], Option<Duration>),
) -> Result<Sealed> {
    let settings = Settings::of(plan, snapshot, counting)?;
    let mut counters = settings.counters()?;
    let ranges = Ranges::of(instance, (vault, &workers.storage), snapshot.period)?;
    let mut tables = Vec::new();
    for pass in plan.passes() {
        tables.push(ranges.of_people()?);
        for input in inputs::of(&pass, snapshot) {
            tables.push(ranges.of_table(input.path)?);
        }
    }
    let whom = Whom::of(plan, snapshot);
    let own = |(at, range): (usize, Range<u32>)| {
        let tables = tables.iter().filter_map(|it| it.get(at).cloned()).collect();
        Own { whom: whom.within(&range), range, tables }
    };
    let tasks: Vec<Own> = ranges.all().enumerate().map(own).collect();
    let common: Common = (settings, key, limit);
    workers.run(Work::Count, &common, &tasks, |rows: Vec<Row>| add(&mut counters, rows))?;
    Ok(Sealed { counters })
}

/// Counts the range of a task, on its worker.
///
/// # Errors
/// `C03` when the storage fails or an object was changed; `F04` when the count stops.
pub fn count_range(task: &Task<'_>) -> Result<Vec<u8>> {
    task.run(|(settings, key, limit): &Common, Own { range, whom, tables }| {
        let ranges = vec![range];
        let columns = settings.columns();
        let opened = task.storage.get_all(&tables)?;
        let scans = opened.iter().zip(&tables).zip(columns).map(|((plain, item), columns)| {
            scan::of_bytes(plain.clone(), &columns, &ranges)
                .map_err(|it| task.storage.damaged(item, &it.what()))
        });
        let scans = scans.collect::<Result<Vec<_>>>()?;
        let key = BoundingKey::from_bytes(*key);
        let count = BoundAndCountExec::new(scans, settings.clone(), (ranges, whom), key);
        // A changed object is the storage's fault and not the data's, so it must not cost a question its charge.
        run(Arc::new(count), (1, *limit)).map(Vec::from_iter).map_err(|stopped| {
            let changed =
                opened.iter().zip(&tables).find_map(|it| Some((it.0.check().err()?, it.1)));
            changed.map_or(stopped, |(cause, item)| task.storage.damaged(item, &cause))
        })
    })
}
