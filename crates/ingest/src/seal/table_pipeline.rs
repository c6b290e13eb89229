//! The rows of a table's source files become sealed rows: read, sort, seal.
//!
//! On one machine, threads take the next file from one list. Which thread read a file changes nothing, since everything is
//! sorted afterwards. `on_cluster.rs` does the same steps on a cluster.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::channel;

use crate::people::recent_ids::RecentIds;
use crate::readers::rows::{SourceRows, parts as parts_of};
use crate::readers::tally::Tally;
use crate::record::sort_key::Row;
use crate::seal::held_rows;
use crate::seal::intake::Intake;
use crate::seal::sort::{Buckets, Run, SortLimits, Sorter, Spilled, in_order};
use crate::seal::{SealedRows, Sealer};
use crate::sources::discovery::SourceFile;
use crate::web::site_lookup::SiteFinder;
use error::{Error, Result};
use vault::table;

/// 16 MB: what one reader needs to hold a few chunks.
const READER_BYTES: u64 = 16_000_000;

/// The files of one table, and what is done with their rows.
pub struct Table<'load> {
    /// The files.
    pub files: &'load [SourceFile],
    /// The rows that an earlier batch held back.
    pub waiting: Option<table::Table>,
    /// What rows are checked against.
    pub intake: &'load Intake,
    /// What seals them.
    pub sealer: &'load Sealer,
    /// All persons are below it.
    pub persons: u32,
}

/// Hears of so many more rows and bytes that were read.
pub type Hear<'hear> = dyn FnMut(u64, u64) + 'hear;

/// Takes sealed rows, in order.
pub type Take<'take> = dyn FnMut(SealedRows) -> Result<()> + 'take;

impl Table<'_> {
    /// Hands all sealed rows to `take`; returns what became of the rows of each file.
    ///
    /// # Errors
    /// That of the first file that cannot be read; a fault when the disk is full; any error of `take`.
    pub fn seal_here(
        &self,
        limits: SortLimits<'_>,
        hear: &mut Hear<'_>,
        take: &mut Take<'_>,
    ) -> Result<Vec<Tally>> {
        let readers = usize::try_from(limits.memory / READER_BYTES).unwrap_or(usize::MAX);
        let readers = readers.min(limits.threads).max(1);
        // Fewer files than threads are read in parts.
        let parts = self.parts(|_| readers.div_ceil(self.files.len().max(1)))?;
        let (readers, buckets) =
            (readers.min(parts.len()).max(1), Buckets::to_sort(&(0..self.persons)));
        let memory = limits.memory / u64::try_from(readers).unwrap_or(1);
        let (next, has_failed, (news, heard)) =
            (AtomicUsize::new(0), AtomicBool::new(false), channel());
        let read_all = |number: usize, news: std::sync::mpsc::Sender<(u64, u64)>| {
            let (mut spilled, mut tallies) = (Spilled::new(limits.spill), Vec::new());
            let mut sorter = Sorter::new(buckets, memory, |it| spilled.take(it));
            let mut recent = RecentIds::beside(sorter.rows_max);
            if let Some(path) = self.waiting.as_ref().filter(|_| number == 0) {
                take_waiting(path, &mut sorter).map_err(|it| (0, it))?;
            }
            let turns = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
            for (at, (file, part)) in turns.map_while(|at| Some((at, parts.get(at)?))) {
                let goes_on = |rows, bytes| {
                    news.send((rows, bytes)).is_ok() && !has_failed.load(Ordering::Relaxed)
                };
                let tally = read(part, (self.intake, &mut recent), &mut sorter, goes_on);
                tallies.push((
                    at,
                    *file,
                    tally
                        .inspect_err(|_| has_failed.store(true, Ordering::Relaxed))
                        .map_err(|it| (at, it))?,
                ));
            }
            let last = sorter.finish();
            spilled.runs.push(last);
            Ok((spilled.runs, tallies))
        };
        let outcomes: Vec<Result<_, (usize, Error)>> = std::thread::scope(|scope| {
            let each = std::iter::repeat_n(news, readers).enumerate();
            let each: Vec<_> =
                each.map(|(number, news)| scope.spawn(move || read_all(number, news))).collect();
            for (rows, bytes) in &heard {
                hear(rows, bytes);
            }
            each.into_iter()
                .map(|it| it.join().unwrap_or_else(|it| std::panic::resume_unwind(it)))
                .collect()
        });
        if let Some((_, cause)) =
            outcomes.iter().filter_map(|it| it.as_ref().err()).min_by_key(|it| it.0)
        {
            return Err(cause.clone());
        }
        let (runs, tallies): (Vec<Vec<Run>>, Vec<_>) = outcomes.into_iter().flatten().unzip();
        let runs: Vec<Run> = runs.into_iter().flatten().collect();
        in_order((&runs, buckets), limits, |rows| self.sealer.seal(rows), take)?;
        let mut tallies: Vec<_> = tallies.into_iter().flatten().collect();
        tallies.sort_by_key(|it| it.0);
        Ok(self.by_file(tallies.into_iter().map(|it| (it.1, it.2))))
    }

    /// The files, each in up to `count` parts, with the position of the file.
    ///
    /// # Errors
    /// When a file cannot be read.
    pub fn parts(&self, count: impl Fn(&SourceFile) -> usize) -> Result<Vec<(usize, SourceFile)>> {
        let mut parts = Vec::new();
        for (at, file) in self.files.iter().enumerate() {
            let own =
                if count(file) > 1 { parts_of(file, count(file))? } else { vec![file.clone()] };
            parts.extend(own.into_iter().map(|it| (at, it)));
        }
        Ok(parts)
    }

    /// Joins the tallies of parts, each given with the position of its file.
    pub fn by_file(&self, parts: impl Iterator<Item = (usize, Tally)>) -> Vec<Tally> {
        let mut all = vec![Tally::default(); self.files.len()];
        parts.for_each(|(file, tally)| all[file].join(&tally));
        all
    }
}

/// Hands the rows that an earlier batch held back to a sorter.
///
/// # Errors
/// `F10` when their table is damaged; any error of the sorter.
pub fn take_waiting(path: &table::Table, sorter: &mut Sorter<'_>) -> Result<()> {
    held_rows::read(path, |rows| sorter.take(rows))
}

/// Reads one file to its end, or until `goes_on`, which hears of the rows and bytes, says no. The `recent` ids may be those of earlier
/// files of the same intake.
///
/// # Errors
/// When the file cannot be read; any error of the sorter.
pub fn read(
    file: &SourceFile,
    (intake, recent): (&Intake, &mut RecentIds),
    sorter: &mut Sorter<'_>,
    goes_on: impl Fn(u64, u64) -> bool,
) -> Result<Tally> {
    let mut finder = SiteFinder::new(&intake.sites, intake.hosts.get(&file.mapping.name));
    let (mut tally, mut rows) = (Tally::default(), SourceRows::open(file)?);
    let (mut bytes_done, mut packed) = (0, Vec::<Row>::new());
    while let Some(mut chunk) = rows.next_chunk()? {
        if let Some(points) = &intake.stand_ins {
            points.name_cells(&mut chunk, &file.mapping);
        }
        chunk.note(&file.mapping, &mut tally);
        packed.clear();
        intake.pack(&chunk, file, (recent, &mut finder), &mut tally, &mut packed);
        sorter.take(&packed)?;
        let before = std::mem::replace(&mut bytes_done, rows.bytes_done());
        if !goes_on(
            u64::try_from(chunk.rows).unwrap_or_default(),
            bytes_done.saturating_sub(before),
        ) {
            break;
        }
    }
    Ok(tally)
}
