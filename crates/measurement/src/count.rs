//! Bounded, exact counting of people: a plan goes in, sealed aggregates come out.
//!
//! One pass over rows sorted by person, as a `DataFusion` physical plan; nothing here draws noise
//! and nothing here can print what it counted.

mod amounts;
mod bound_and_count;
mod bounded;
mod counters;
mod crossing;
mod derived_row;
mod homes;
mod inputs;
mod joint;
mod list_cells;
mod month;
mod person;
mod ranges;
mod row_map;
mod scan;
mod settings;
mod sieve;
mod sorted_rows;
mod tally;
mod terms;
pub(crate) mod thinning;
pub(crate) mod weighting;

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use datafusion::arrow::array::{Array, RecordBatch, UInt32Array, UInt64Array};
use datafusion::execution::TaskContext;
use datafusion::physical_plan::{ExecutionPlan, ExecutionPlanProperties};
use error::Code;
use futures::StreamExt;
use privacy::{BoundingKey, PartSums};
use tokio::runtime::Runtime;

use bound_and_count::{BoundAndCountExec, OF_REGIONS, QUALITY_PEOPLE, Row, Whom};
pub(crate) use bounded::Bounded;
pub(crate) use counters::{Counters, Counts, QualityCounts};
use error::{Error, Result};
pub use homes::homes_for_next_month;
use inputs::Input;
use planning::plan::PrivatePlan;
pub use ranges::count_on;
pub use ranges::count_range;
pub use settings::Counting;
use settings::Settings;
use vault::Snapshot;
pub use weighting::Constants;
#[cfg(test)]
pub(crate) use {person::Person, tally::Tally, tally::TallySpec};

/// Exact aggregates. No `Debug`, `Display` or `Serialize`: cannot be logged or sent.
///
/// ```compile_fail
/// fn leak(sealed: measurement::count::Sealed) -> String { format!("{sealed:?}") }
/// ```
pub struct Sealed {
    counters: Counters,
}

impl Sealed {
    /// Test aggregates of unclipped people.
    #[cfg(any(test, feature = "made-up-counts"))]
    #[must_use]
    pub fn of(counts: Vec<Vec<u32>>) -> Self {
        let tables = counts.into_iter().map(Counts::of).collect();
        Self { counters: Counters { tables, ..Counters::default() } }
    }

    /// Test aggregates of unclipped people, with their sums.
    #[cfg(test)]
    pub(crate) fn of_tables(tables: Vec<Counts>) -> Self {
        Self { counters: Counters { tables, ..Counters::default() } }
    }

    /// A single table for tests in this crate or a dependent one: its people, sums and bins.
    #[cfg(any(test, feature = "made-up-counts"))]
    #[must_use]
    pub fn of_table(people: Vec<u32>, sums: Vec<Vec<u64>>, bins: Vec<Vec<u32>>) -> Self {
        let table = Counts::with_sums(people, sums).and_bins(bins);
        Self { counters: Counters { tables: vec![table], ..Counters::default() } }
    }

    /// Aggregates that a test counted.
    #[cfg(test)]
    pub(crate) const fn of_counters(counters: Counters) -> Self {
        Self { counters }
    }

    /// The people of every table, for a test.
    #[cfg(test)]
    pub(crate) fn into_people(self) -> Vec<Vec<u32>> {
        self.counters.into_people()
    }

    /// Whether two counts gave the same aggregates.
    #[must_use]
    pub fn equals(&self, other: &Self) -> bool {
        self.counters == other.counters
    }

    /// Opens the aggregates for the one function that draws noise over them.
    pub(crate) fn into_counters(self) -> Counters {
        self.counters
    }
}

/// How many people of consecutive ordinals one partition should at least hold.
const PEOPLE_PER_PARTITION_MIN: u32 = 8_192;

/// The error code of an aborted count.
pub const STOPPED: Code = Code::F04;

/// Counts what `plan` asks for over `snapshot`, with the given number of threads and time limit.
///
/// # Errors
/// [`Error`] `P03` when the plan asks for what its view does not have, or a fault when the vault cannot be read or the
/// time limit is exceeded.
pub fn bound_and_count(
    plan: &PrivatePlan,
    snapshot: &Snapshot,
    key: BoundingKey,
    (threads, limit): (usize, Option<Duration>),
) -> Result<Sealed> {
    count_here((plan, Counting::Cells(Constants::PRIOR)), snapshot, key, (threads, limit))
}

/// The same with calibrated weights, or for the calibration itself.
///
/// # Errors
/// As [`bound_and_count`].
pub fn count_here(
    (plan, counting): (&PrivatePlan, Counting),
    snapshot: &Snapshot,
    key: BoundingKey,
    (threads, limit): (usize, Option<Duration>),
) -> Result<Sealed> {
    let settings = Settings::of(plan, snapshot, counting)?;
    let mut counters = settings.counters()?;
    if snapshot.persons > 0 {
        let (ranges, whom) = (ranges(snapshot.persons, threads), Whom::of(plan, snapshot));
        let mut all = Vec::new();
        for pass in plan.passes() {
            all.extend(scans(snapshot, &inputs::of(&pass, snapshot), &ranges)?);
        }
        let count = BoundAndCountExec::new(all, settings, (ranges, whom), key);
        add(&mut counters, run(Arc::new(count), (threads, limit))?)?;
    }
    Ok(Sealed { counters })
}

/// Runs the operator, and returns the cells of all its partitions.
fn run(
    count: Arc<dyn ExecutionPlan>,
    (threads, limit): (usize, Option<Duration>),
) -> Result<impl Iterator<Item = Row>> {
    let batches = runtime(threads)?.block_on(within(limit, collect(count)))?;
    let columns = batches.iter().map(rows).collect::<Option<Vec<_>>>().ok_or_else(outside)?;
    Ok(columns.into_iter().flatten())
}

fn runtime(threads: usize) -> Result<Runtime> {
    let built = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(threads.max(1))
        .enable_time()
        .build();
    built.map_err(|cause| {
        Error::fault(Code::F06, format!("cannot start the threads for counting: {cause}"))
            .caused_by(cause)
    })
}

/// Waits for a count until the time limit; unfinished work ends with its runtime.
async fn within<T>(limit: Option<Duration>, count: impl Future<Output = Result<T>>) -> Result<T> {
    let Some(limit) = limit else { return count.await };
    let late = |_| stopped(&format!("it took more than {} s", limit.as_secs()));
    tokio::time::timeout(limit, count).await.map_err(late)?
}

fn stopped(cause: &dyn std::fmt::Display) -> Error {
    Error::fault(STOPPED, format!("the count failed: {cause}"))
        .remedy("nothing was charged or released; check the vault and run again")
}

/// The scans of the vault's own files: people, and then each table of rows.
fn scans(
    snapshot: &Snapshot,
    inputs: &[Input<'_>],
    ranges: &[Range<u32>],
) -> Result<Vec<Arc<dyn ExecutionPlan>>> {
    let people: Vec<_> = snapshot.people.iter().map(|it| snapshot.table(it)).collect();
    let rows =
        inputs.iter().map(|it| scan::scan(&[snapshot.table(it.path)], &it.kind.columns(), ranges));
    std::iter::once(scan::scan(&people, &inputs::PEOPLE, ranges)).chain(rows).collect()
}

/// Cuts people into at most `threads` ranges of nearly equal length.
fn ranges(persons: u32, threads: usize) -> Vec<Range<u32>> {
    let most = persons.div_ceil(PEOPLE_PER_PARTITION_MIN);
    let parts = u32::try_from(threads).unwrap_or(u32::MAX).clamp(1, most.max(1));
    let edge = |part: u32| {
        let edge = u64::from(persons) * u64::from(part) / u64::from(parts);
        u32::try_from(edge).unwrap_or(persons)
    };
    (0..parts).map(|part| edge(part)..edge(part + 1)).collect()
}

/// Runs every partition at once and gathers their small tables of cells.
async fn collect(plan: Arc<dyn ExecutionPlan>) -> Result<Vec<RecordBatch>> {
    let context = Arc::new(TaskContext::default());
    let partitions = plan.output_partitioning().partition_count();
    let tasks: Vec<_> = (0..partitions)
        .map(|partition| {
            let stream = plan.execute(partition, Arc::clone(&context));
            tokio::spawn(async move {
                let mut batches = Vec::new();
                let mut stream = stream?;
                while let Some(batch) = stream.next().await {
                    batches.push(batch?);
                }
                Ok::<_, datafusion::common::DataFusionError>(batches)
            })
        })
        .collect();
    let mut all = Vec::new();
    for task in tasks {
        all.extend(task.await.map_err(|it| stopped(&it))?.map_err(|it| stopped(&it))?);
    }
    Ok(all)
}

/// The rows of a partition's batch; `None` for other columns.
fn rows(batch: &RecordBatch) -> Option<impl Iterator<Item = Row> + use<>> {
    let small = |at: usize| batch.column(at).as_any().downcast_ref::<UInt32Array>().cloned();
    let large = |at: usize| batch.column(at).as_any().downcast_ref::<UInt64Array>().cloned();
    let (tables, parts, cells, people, units) =
        (small(0)?, small(1)?, large(2)?, small(3)?, large(4)?);
    Some((0..batch.num_rows()).map(move |at| Row {
        table: tables.value(at),
        part: parts.value(at),
        cell: cells.value(at),
        people: people.value(at),
        units: units.value(at),
    }))
}

/// Adds the cells of partitions to those of the others.
fn add(counters: &mut Counters, rows: impl IntoIterator<Item = Row>) -> Result<()> {
    rows.into_iter().try_for_each(|it| add_row(counters, &it)).ok_or_else(outside)
}

fn outside() -> Error {
    Error::fault(Code::F03, "a counted cell lies outside its table")
}

/// Adds one row of a partition's batch; `None` for one that does not belong to the plan.
fn add_row(counters: &mut Counters, row: &Row) -> Option<()> {
    let table = usize::try_from(row.table).ok()?;
    if let Some(counts) = counters.tables.get_mut(table) {
        return match row.part.checked_sub(1) {
            None => counts.add(row.cell, row.people),
            Some(which) => counts.add_amount(which, row.cell, row.units),
        };
    }
    let quality = counters.quality.get_mut(table.checked_sub(counters.tables.len())?)?;
    if let Some(behind) = row.cell.checked_sub(QUALITY_PEOPLE).filter(|_| row.part != OF_REGIONS) {
        let own = match behind.checked_sub(1) {
            None => &mut quality.people,
            Some(class) => quality.classes.get_mut(usize::try_from(class).ok()?)?,
        };
        *own += row.people;
        return Some(());
    }
    let parts = if row.cell.is_multiple_of(2) { [row.units, 0] } else { [0, row.units] };
    let at = usize::try_from(row.cell / 2).ok()?;
    let pair = match row.part {
        OF_REGIONS => quality.visibility_by_region.get_mut(at),
        _ => quality.pairs().into_iter().nth(at),
    };
    pair?.merge(PartSums::of_parts(parts));
    Some(())
}

#[cfg(test)]
mod tests;
