//! A load on a cluster: workers read the files, and then seal the rows range by range.
//!
//! (1) A task reads a part of a file, and writes its rows of each day and range of people as one object, under a new key.
//! (2) A task gets the keys of one day and range, and sorts and seals these rows. (3) The coordinator writes the sealed rows
//! in order. That is the one shuffle: it is encrypted, and holds no identifier.
//! Guarantee: the vault gets the same rows as from `table_pipeline.rs`, whichever tasks ran twice. Source: docs/cluster.md.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::people::recent_ids::RecentIds;
use crate::readers::tally::Tally;
use crate::record::sort_key::Row;
use crate::seal::intake::Intake;
use crate::seal::sort::{Buckets, Run, SortLimits, Sorter, Spilled, in_order};
use crate::seal::table_pipeline::{self, Hear, Table, Take};
use crate::seal::{SealedRows, Sealer};
use crate::sources::discovery::SourceFile;
use error::{Code, Error, Result, io_error};
use vault::storage::{Item, Storage};
use vault::workers::{Task, Work, Workers};

/// 128 ranges a day at most, since every part of a file makes an object for each.
const RANGES_MAX: u32 = 128;

/// A part is a 256th of the files, but no less than 32 MB and no more than 512 MB.
const PARTS: u64 = 256;
const PART_BYTES: Range<u64> = 32_000_000..512_000_000;

/// 64 groups of sealed rows, some million rows, are one object.
const GROUPS_TOGETHER: usize = 64;

/// Rows of one day and range.
#[derive(Serialize, Deserialize)]
struct Piece {
    bucket: u32,
    /// The bytes of one row.
    width: usize,
    item: Item,
}

/// A part of a file, with the number of persons and of those in a range.
type Reading = (SourceFile, u32, u32);

/// The people of a range, and their rows of one day.
type Sealing = (Range<u32>, Vec<Piece>);

impl Table<'_> {
    /// As [`Self::seal_here`], on the workers; `memory` is for the rows that were held back.
    ///
    /// # Errors
    /// As that, and as [`Workers::run`].
    pub fn seal_on(
        &self,
        (workers, memory): (&Workers<'_>, u64),
        hear: &mut Hear<'_>,
        take: &mut Take<'_>,
    ) -> Result<Vec<Tally>> {
        let size = (self.files.iter().map(|it| it.bytes).sum::<u64>() / PARTS)
            .clamp(PART_BYTES.start, PART_BYTES.end);
        let parts = self.parts(|it| usize::try_from(it.bytes.div_ceil(size)).unwrap_or(1))?;
        let people = workers.cluster.range.max(self.persons.div_ceil(RANGES_MAX));
        let buckets = Buckets::of(&(0..self.persons), people);
        let (files, tasks): (Vec<usize>, Vec<Reading>) =
            parts.into_iter().map(|(file, part)| (file, (part, self.persons, people))).unzip();
        let (mut pieces, mut tallies) = (Vec::new(), Vec::new());
        workers.run(
            Work::Read,
            self.intake,
            &tasks,
            |(tally, bytes, own): (Tally, u64, Vec<Piece>)| {
                hear(tally.read, bytes);
                tallies.push(tally);
                pieces.extend(own);
                Ok(())
            },
        )?;
        if let Some(path) = &self.waiting {
            let target = (&workers.storage, workers.folder.as_str());
            pieces.extend(
                scatter(target, (buckets, memory), |it| table_pipeline::take_waiting(path, it))?.1,
            );
        }
        let mut by_bucket = BTreeMap::<u32, Vec<Piece>>::new();
        for it in pieces {
            by_bucket.entry(it.bucket).or_default().push(it);
        }
        let tasks: Vec<Sealing> =
            by_bucket.into_iter().map(|(bucket, own)| (buckets.persons(bucket), own)).collect();
        workers.run(Work::Seal, self.sealer, &tasks, |items: Vec<Item>| {
            let mut each = items.iter().map(|it| workers.storage.receive::<Vec<SealedRows>>(it));
            each.try_for_each(|all| all?.into_iter().try_for_each(&mut *take))
        })?;
        Ok(self.by_file(files.into_iter().zip(tallies)))
    }
}

/// Writes the rows that `fill` gives to a sorter, as one object for each run and bucket.
fn scatter<T>(
    (storage, folder): (&Storage, &str),
    (buckets, memory): (Buckets, u64),
    fill: impl FnOnce(&mut Sorter<'_>) -> Result<T>,
) -> Result<(T, Vec<Piece>)> {
    let mut pieces = Vec::new();
    let mut write = |run: &mut Run| {
        run.buckets().try_for_each(|(bucket, bytes)| {
            let item = Item::new_in(folder)?;
            storage
                .put(&item, bytes)
                .map(|()| pieces.push(Piece { bucket, width: run.width, item }))
        })
    };
    let mut sorter = Sorter::new(buckets, memory, &mut write);
    let filled = fill(&mut sorter)?;
    let mut last = sorter.finish();
    write(&mut last)?;
    Ok((filled, pieces))
}

/// Reads the part of a file that a task names, on its worker.
///
/// # Errors
/// `C04` when this worker does not have that file; an error of the file; `C03` when the storage fails.
pub fn read_part(task: &Task<'_>) -> Result<Vec<u8>> {
    task.run(|intake: &Intake, (file, persons, people): Reading| {
        let check = || match file.object.is_unchanged() {
            Ok(true) => Ok(()),
            found => {
                let why = found.map_or_else(|it| it.to_string(), |_| "it has another size or time there".to_owned());
                Err(Error::fault(Code::C04, format!("a worker cannot read a source file: {why}"))
                    .at(file.path.display())
                    .allowed("files in S3, or in a folder that has the same path on every worker")
                    .remedy("share the files with the workers, or set `loads = false` under [cluster]; nothing was loaded"))
            }
        };
        check()?;
        let (buckets, bytes) = (Buckets::of(&(0..persons), people), std::cell::Cell::new(0));
        let goes_on = |_, more| {
            bytes.set(bytes.get() + more);
            true
        };
        let read = |sorter: &mut Sorter<'_>| {
 let mut recent = RecentIds::beside(sorter.rows_max);
 table_pipeline::read(&file, (intake, &mut recent), sorter, goes_on) };
        let (tally, pieces) = scatter((task.storage, task.folder), (buckets, task.memory), read)?;
        Ok((tally, bytes.get(), pieces))
    })
}

/// Sorts and seals the day and range that a task names, on its worker.
///
/// # Errors
/// `C03` when the storage fails; a fault when the worker's disk is full.
pub fn seal_range(task: &Task<'_>) -> Result<Vec<u8>> {
    task.run(|sealer: &Sealer, (persons, pieces): Sealing| {
        std::fs::create_dir_all(task.spill)
            .map_err(|cause| io_error("create", task.spill, &cause))?;
        let (buckets, mut spilled) = (Buckets::to_sort(&persons), Spilled::new(task.spill));
        let mut sorter = Sorter::new(buckets, task.memory, |it| spilled.take(it));
        for Piece { width, item, .. } in &pieces {
            let bytes = task.storage.get(item)?;
            let mut parts =
                bytes.chunks(width << 16).map(|it| Row::all_of(it, *width).collect::<Vec<_>>());
            parts.try_for_each(|it| sorter.take(&it))?;
        }
        let last = sorter.finish();
        spilled.runs.push(last);
        let (mut items, mut waiting) = (Vec::new(), Vec::new());
        let mut write = |groups: &mut Vec<SealedRows>| {
            let item = Item::new_in(task.folder)?;
            task.storage.send(&item, &std::mem::take(groups)).map(|()| items.push(item))
        };
        let limits = SortLimits { memory: task.memory, threads: 1, spill: task.spill };
        let take = |sealed| {
            waiting.push(sealed);
            if waiting.len() < GROUPS_TOGETHER { Ok(()) } else { write(&mut waiting) }
        };
        in_order((&spilled.runs, buckets), limits, |rows| sealer.seal(rows), take)?;
        write(&mut waiting)?;
        Ok(items)
    })
}
