//! Which files of a table hold only rows that are loaded, found without reading them.
//!
//! A table never changes a file, so one with a unique name is known by it. A commit with `dataChange: false`, such as
//! OPTIMIZE, moves rows from the files that it removes into those that it adds: these are loaded if all of those are.
//! A file whose commit has left the log is loaded if loaded files of its day have left the table, and the day has no more
//! rows than were read.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::OnceLock;

use error::Result;
use jiff::civil::Date;
use percent_encoding::percent_decode_str;
use serde::Deserialize;
use vault::manifest::PeriodRecord;

use super::due::day_of;
use super::unreadable;
use crate::sources::discovery::Claimed;
use crate::store::logged::{FileAction, History, Logged, Partition, Step, name_of};
use crate::store::name_dates::{dates, has_id};
use crate::store::{Listed, Object};

/// The files of a day that were loaded, by name, with their rows.
type Recorded<'record> = BTreeMap<&'record str, Option<u64>>;

/// A line of a commit.
#[derive(Deserialize)]
struct Action {
    add: Option<FileAction>,
    remove: Option<FileAction>,
}

impl FileAction {
    fn name(&self) -> String {
        percent_decode_str(name_of(&self.path)).decode_utf8_lossy().into_owned()
    }

    fn take_partition(&mut self) -> Option<Partition> {
        let values = self.partition_values.take()?.into_iter();
        Some(values.filter_map(|it| Some((it.0, it.1.filter(|it| !it.is_empty())?))).collect())
    }
}

impl History {
    pub fn new(table: PathBuf, commits: impl Iterator<Item = Object>) -> Self {
        Self { table, commits: commits.collect(), steps: OnceLock::new() }
    }

    fn read(&self) -> Result<BTreeMap<Partition, Vec<Step>>> {
        let mut all = BTreeMap::<Partition, Vec<Step>>::new();
        let read = Object::read_all(&self.commits, |commit| {
            let (mut steps, mut removed) =
                (BTreeMap::<Partition, Step>::new(), Vec::<(Option<Partition>, String)>::new());
            for action in serde_json::Deserializer::from_slice(commit).into_iter() {
                let Action { add, remove } = action?;
                removed.extend(remove.map(|mut it| (it.take_partition(), it.name())));
                if let Some(mut add) = add {
                    steps
                        .entry(add.take_partition().unwrap_or_default())
                        .or_default()
                        .added
                        .push(add);
                }
            }
            for (partition, mut step) in steps {
                // A removal need not name its partition.
                let own =
                    removed.iter().filter(|it| it.0.as_ref().is_none_or(|it| *it == partition));
                step.removed = own.map(|it| it.1.clone()).collect();
                all.entry(partition).or_default().push(step);
            }
            Ok(())
        });
        read.map(|()| all).map_err(|cause| unreadable(&self.table, &cause))
    }

    /// For each file that a commit added to a partition, whether its rows are loaded; `forgotten` says so of older files.
    fn follow(
        &self,
        partition: &Partition,
        recorded: &Recorded<'_>,
        forgotten: bool,
    ) -> Result<BTreeMap<String, bool>> {
        let steps = self.steps.get_or_init(|| self.read()).as_ref().map_err(Clone::clone)?;
        let mut known = BTreeMap::<String, bool>::new();
        for Step { added, removed } in steps.get(partition).into_iter().flatten() {
            let is_loaded = |it: &String| {
                recorded.contains_key(it.as_str()) || known.get(it).copied().unwrap_or(forgotten)
            };
            let moves_loaded = removed.iter().all(is_loaded);
            for add in added {
                if add.data_change {
                    known.insert(add.name(), add.is_empty);
                } else if !removed.is_empty() {
                    known.entry(add.name()).or_insert(moves_loaded);
                }
            }
        }
        Ok(known)
    }
}

/// The paths of the tables' files of days whose rows a month has loaded.
///
/// # Errors
/// `I26` when a log cannot be read.
pub fn loaded(files: &[Claimed], record: &PeriodRecord) -> Result<BTreeSet<PathBuf>> {
    let mut days = BTreeMap::<(&str, Date), (Vec<(&Listed, &Logged)>, Recorded<'_>)>::new();
    for it in files {
        if let (Some(day), Some(logged)) = (day_of(it), &it.0.beside.logged) {
            days.entry((&it.1.name, day)).or_default().0.push((&it.0, logged));
        }
    }
    for it in &record.loaded {
        let day = dates(&it.file).into_iter().max();
        if let Some(own) = day.and_then(|day| days.get_mut(&(it.mapping.as_str(), day))) {
            own.1.insert(name_of(&it.file), it.rows);
        }
    }
    let mut paths = BTreeSet::new();
    for (files, recorded) in days.values().filter(|it| !it.1.is_empty()) {
        paths.extend(of_day(files, recorded)?.into_iter().map(|it| it.path.clone()));
    }
    Ok(paths)
}

/// Those of a day's files whose rows are loaded. A recorded name that is not unique is left to its digest.
fn of_day<'file>(
    files: &[(&'file Listed, &'file Logged)],
    recorded: &Recorded<'_>,
) -> Result<Vec<&'file Listed>> {
    let (known, unknown): (Vec<_>, Vec<_>) =
        files.iter().copied().partition(|it| recorded.contains_key(name_of(&it.1.path)));
    let moved = |forgotten: bool| {
        let (mut followed, mut moved) = (BTreeMap::new(), Vec::new());
        for (file, logged) in unknown.iter().copied() {
            let (history, partition) = (&logged.history, &file.beside.constants);
            let key = (&history.table, partition);
            if let Entry::Vacant(own) = followed.entry(key) {
                own.insert(history.follow(partition, recorded, forgotten)?);
            }
            let said = followed.get(&key).and_then(|it| it.get(name_of(&logged.path)));
            if said.copied().unwrap_or(forgotten) {
                moved.push((file, logged));
            }
        }
        Ok::<_, error::Error>(moved)
    };
    let mut all = moved(known.len() < recorded.len())?;
    let rows: Option<u64> = known.iter().chain(&all).map(|it| it.1.rows).sum();
    if rows
        .zip(recorded.values().copied().sum::<Option<u64>>())
        .is_some_and(|(now, read)| now > read)
    {
        all = moved(false)?;
    }
    all.extend(known.into_iter().filter(|it| has_id(name_of(&it.1.path))));
    Ok(all.into_iter().map(|it| it.0).collect())
}
