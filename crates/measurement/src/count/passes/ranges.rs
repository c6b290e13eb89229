//! A count on a cluster: each worker runs the same pass over one range of people, and returns its counters.
//!
//! Guarantee: the sum of the ranges' counters is exactly what one machine counts, since a person lies in one range and all
//! ranges have the same bounding keys. A task gets the keys of its own range, and its own objectors. Proof: ../bounding/tally.md.

use std::ops::Range;
use std::path::Path;
use std::time::Duration;

use privacy::BoundingKey;
use serde::{Deserialize, Serialize};

use super::bound_and_count::{Whom, count};
use super::placements::Placements;
use super::settings::Settings;
use super::time_limit::TimeLimit;
use crate::count::reading::blocks::Files;
use crate::count::reading::scan::VaultFile;
use crate::count::{Effort, Sealed, Stage, add, only, sealed, stopped};
use error::Result;
use planning::plan::PrivatePlan;
use vault::instance::Instance;
use vault::ranges::Ranges;
use vault::storage::Item;
use vault::workers::{Task, Work, Workers};
use vault::{Snapshot, Vault};

/// What every range is counted with: the settings, each plan's bounding key, and the time and memory of one range.
type Common = (Settings, Vec<[u8; 16]>, Option<Duration>, usize);

/// What one range is counted from.
#[derive(Serialize, Deserialize)]
struct Own {
    range: Range<u32>,
    whom: Whom,
    /// The people, and then each table of rows.
    tables: Vec<Item>,
}

/// Counts as [`crate::count::count_here`] does, on the workers.
///
/// # Errors
/// As that, and as [`Workers::run`].
pub fn count_on(
    workers: &Workers<'_>,
    data: (&Instance, &Vault, &Snapshot),
    (plan, stage): (&PrivatePlan, impl Into<Stage>),
    (key, limit): ([u8; 16], Option<Duration>),
) -> Result<Sealed> {
    only(count_all_on(workers, data, &[(plan, stage.into(), key)], &Effort::of(1, limit))?)
}

/// Counts as [`crate::count::count_all`] does, on the workers.
///
/// # Errors
/// As that, and as [`Workers::run`].
pub fn count_all_on(
    workers: &Workers<'_>,
    (instance, vault, snapshot): (&Instance, &Vault, &Snapshot),
    plans: &[(&PrivatePlan, impl Into<Stage> + Clone, [u8; 16])],
    effort: &Effort<'_>,
) -> Result<Vec<Sealed>> {
    let settings = Settings::of(plans.iter().map(|it| (it.0, it.1.clone().into())), snapshot)?;
    let mut counters = settings.counters()?;
    let ranges = Ranges::of(instance, (vault, &workers.storage), snapshot.period)?;
    let rows = settings.sources.paths.iter().map(|it| ranges.of_table(it));
    let tables = std::iter::once(ranges.of_people()).chain(rows).collect::<Result<Vec<_>>>()?;
    let own = |(at, range): (usize, Range<u32>)| {
        let tables = tables.iter().filter_map(|it| it.get(at).cloned()).collect();
        Own { whom: Whom::of(&settings, snapshot, &range), range, tables }
    };
    let tasks: Vec<Own> = ranges.all().enumerate().map(own).collect();
    let keys = plans.iter().map(|it| it.2).collect();
    let common: Common = (settings, keys, effort.limit, effort.memory);
    let mut ends = ranges.all().map(|it| it.end);
    workers.run(Work::Count, &common, &tasks, |own| {
        (effort.progress)(ends.next().unwrap_or_default().into(), snapshot.persons.into());
        add(&mut counters, own, effort.memory)
    })?;
    Ok(sealed(counters))
}

/// Counts the range of a task, on its worker.
///
/// # Errors
/// `C03` when the storage fails or an object was changed; `F04` when the count stops.
pub fn count_range(task: &Task<'_>) -> Result<Vec<u8>> {
    task.run(|(settings, keys, limit, memory): &Common, Own { range, whom, tables }| {
        let opened = task.storage.get_all(&tables)?;
        let files = opened.iter().zip(&tables).map(|(plain, item)| {
            let file = VaultFile::of(Path::new("/range"), plain.clone());
            file.map_err(|it| task.storage.damaged(item, &it.what()))
        });
        let mut people = files.collect::<Result<Vec<_>>>()?;
        let files = Files { tables: people.split_off(people.len().min(1)), people };
        let keys: Vec<_> = keys.iter().copied().map(BoundingKey::from_bytes).collect();
        let memory = usize::try_from(task.memory).map_or(*memory, |it| it.min(*memory));
        let limit = TimeLimit::new(*limit);
        let go_on = (&limit, |_, fit| fit);
        let without_shelf = || (memory, None, Placements::default());
        let count = || count((settings, &keys), (&files, &range, &whom), without_shelf(), go_on);
        let counted = std::thread::scope(|it| it.spawn(count).join());
        // A changed object is the storage's fault and not the data's, so it must not cost a question its charge.
        counted.unwrap_or_else(|_| Err(stopped(&"a thread panicked"))).map_err(|stopped| {
            let changed =
                opened.iter().zip(&tables).find_map(|it| Some((it.0.check().err()?, it.1)));
            changed.map_or(stopped, |(cause, item)| task.storage.damaged(item, &cause))
        })
    })
}
