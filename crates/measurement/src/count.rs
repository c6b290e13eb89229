//! Bounded, exact counting of people: a plan goes in, sealed aggregates come out.
//!
//! One pass over rows sorted by person serves any number of plans; nothing here draws noise, and nothing here can print
//! what it counted.

mod rows;

mod reading;

mod deriving;

mod bounding;

mod passes;

use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicU64, AtomicUsize};
use std::thread::ScopedJoinHandle;
use std::time::Duration;

use error::{Code, Error, Result};
use planning::plan::PrivatePlan;
use privacy::BoundingKey;
use vault::Snapshot;
use vault::shelf::Shelf;

pub(crate) use bounding::bounded::Bounded;
pub(crate) use bounding::counters::{Counters, Counts, QualityCounts};
pub(crate) use bounding::headcount;
pub(crate) use bounding::learning;
#[cfg(test)]
pub(crate) use bounding::tally::{Tally, TallySpec};
use passes::bound_and_count::{self, Whom, fitting};
pub use passes::homes::homes_for_next_month;
use passes::placements::PlacementTables;
pub use passes::ranges::{count_all_on, count_on, count_range};
use passes::recall::Use;
use passes::settings::Settings;
use passes::time_limit::TimeLimit;
#[doc(hidden)]
pub use reading::inputs::reads_night_homes;
#[doc(hidden)]
pub use reading::withheld::withheld_districts;
pub use rows::legacy::{Constants, Counting};
#[cfg(test)]
pub(crate) use rows::person::Person;
#[doc(hidden)]
pub use rows::stage::Stage;
pub(crate) use rows::weighting;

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

    /// The cells that have people in each table of a plan that clips nobody, with their people and sums; for benchmarks.
    #[cfg(feature = "made-up-counts")]
    #[must_use]
    pub fn exact(self, plan: &PrivatePlan) -> Vec<Vec<(u64, u64, Vec<u64>)>> {
        let tables = plan.marginals().zip(self.counters.tables).map(|((_, table), counts)| {
            let counts = counts.whole();
            let cells = (0_u64..).zip(0..counts.len()).filter(|it| counts.at(it.1).people() > 0);
            let cells = cells.map(|(cell, at)| {
                let sums = table.sums.iter().enumerate().map(|(which, sum)| match sum.cap {
                    Some(_) => counts.sum(which, at),
                    None => counts.by_class(which, at).sum::<u64>(),
                });
                (cell, counts.at(at).people(), sums.collect::<Vec<u64>>())
            });
            cells.collect::<Vec<_>>()
        });
        tables.collect()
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

/// How many people of consecutive ordinals one thread should at least count.
const PEOPLE_PER_THREAD_MIN: u32 = 8_192;

/// The error code of an aborted count.
pub const STOPPED: Code = Code::F04;

/// What a pass may use, and who hears of it.
#[derive(Clone, Copy)]
pub struct Effort<'effort> {
    /// Threads of this machine.
    pub threads: usize,
    /// It stops once a thread has tallied rows for so long. Reading them and inferring stays do not count.
    pub limit: Option<Duration>,
    /// The bytes of all counters together. The last plans are given up as far as needed, but never the first.
    pub memory: usize,
    /// Hears how many people were read, and how many there are.
    pub progress: &'effort (dyn Fn(u64, u64) + Sync),
}

impl Effort<'_> {
    /// So many threads and so much time, with any memory and in silence.
    #[must_use]
    pub fn of(threads: usize, limit: Option<Duration>) -> Self {
        Self { threads, limit, memory: usize::MAX, progress: &|_, _| () }
    }
}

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
    count_here((plan, Stage::default()), snapshot, key, (threads, limit))
}

/// The same with what the model of stays has learned, or for a round of its learning.
///
/// # Errors
/// As [`bound_and_count`].
pub fn count_here(
    (plan, stage): (&PrivatePlan, impl Into<Stage>),
    snapshot: &Snapshot,
    key: BoundingKey,
    (threads, limit): (usize, Option<Duration>),
) -> Result<Sealed> {
    only(count_all(&[(plan, stage.into(), key)], snapshot, &Effort::of(threads, limit))?)
}

/// Counts several plans in one pass; returns the aggregates of as many of the first ones as the memory holds.
///
/// Guarantee: each is what [`count_here`] gives for its plan alone.
///
/// # Errors
/// As [`bound_and_count`].
pub fn count_all(
    plans: &[(&PrivatePlan, impl Into<Stage> + Clone, BoundingKey)],
    snapshot: &Snapshot,
    effort: &Effort<'_>,
) -> Result<Vec<Sealed>> {
    let settings = Settings::of(plans.iter().map(|it| (it.0, it.1.clone().into())), snapshot)?;
    let keys: Vec<_> = plans.iter().map(|it| it.2).collect();
    pass((&settings, &keys), snapshot, (effort, &TimeLimit::new(effort.limit)), (None, None))
}

/// Counts as [`count_here`] does. Stays, trips, routines and night homes are taken from the `shelf`, or else derived and put there.
///
/// `check` is given the files of rows before they are read.
///
/// # Errors
/// As [`bound_and_count`]; any error of `check`.
pub fn count_with(
    shelf: &Shelf,
    (plan, stage, key): (&PrivatePlan, impl Into<Stage>, BoundingKey),
    (snapshot, effort): (&Snapshot, &Effort<'_>),
    check: &dyn Fn(&[&Path]) -> Result<()>,
) -> Result<Sealed> {
    only(count_all_with(shelf, &[(plan, stage.into(), key)], (snapshot, effort), check)?)
}

/// Counts as [`count_all`] does, and uses the `shelf` as [`count_with`] does. Products of stays keep only their placements there,
/// except that a series which is counted alone also does what [`prepare`] does.
///
/// # Errors
/// As [`count_with`].
#[doc(hidden)]
pub fn count_all_with(
    shelf: &Shelf,
    plans: &[(&PrivatePlan, impl Into<Stage> + Clone, BoundingKey)],
    (snapshot, effort): (&Snapshot, &Effort<'_>),
    check: &dyn Fn(&[&Path]) -> Result<()>,
) -> Result<Vec<Sealed>> {
    let limit = TimeLimit::new(effort.limit);
    let keys: Vec<_> = plans.iter().map(|(.., key)| *key).collect();
    let counts = || plans.iter().map(|(plan, stage, _)| (*plan, stage.clone().into()));
    let is_question = plans.iter().any(|(plan, ..)| plan.is_question());
    let count = |settings: &Settings, using: Option<Use<'_>>| {
        check(&settings.sources.paths.iter().map(PathBuf::as_path).collect::<Vec<_>>())?;
        let is_recalled = matches!(using, Some(Use::Read(..)));
        let placements =
            (!is_recalled).then(|| PlacementTables::of(shelf, settings, snapshot)).flatten();
        pass_with_placements((settings, &keys), snapshot, (effort, &limit), (using, placements))
    };
    // Products of stays share one reading of the month, which gives them the night homes too.
    let may_recall = is_question || plans.iter().all(|(plan, ..)| !plan.view.is_of_stays());
    let recalling = may_recall
        .then(|| Settings::recalling(counts(), snapshot))
        .transpose()?
        .filter(Settings::is_kept);
    if let Some(recalling) = &recalling {
        // A cohort has days of its own, and so has each of several plans.
        let has_cohort_of_stays = |count: &passes::settings::Count| {
            count.cohorts.iter().any(|(cohort, _)| cohort.derived.is_some())
        };
        let asked = match plans {
            [(plan, ..)] if !recalling.counts.iter().any(has_cohort_of_stays) => {
                reading::inputs::days_asked(plan)?
            }
            _ => Vec::new(),
        };
        if let Ok(sealed) = count(recalling, Some(Use::Read(shelf, &asked))) {
            return Ok(sealed);
        }
    }
    let mut settings = Settings::of(counts(), snapshot)?;
    // The night's series infers the month anyway, and so does the first question after a load. Either prepares it for later ones.
    let keeps = recalling.is_some()
        || matches!(plans, [(plan, ..)] if plan.is_series() && plan.view.is_of_stays());
    if let Some((_, stage)) = counts().find(|(plan, _)| keeps && plan.view.is_of_stays()) {
        settings.derive_for_questions(snapshot, &stage);
    }
    let writes = keeps && make_room(shelf, snapshot, &settings);
    count(&settings, writes.then_some(Use::Write(shelf)))
}

/// Puts a month's stays, trips and routines on the `shelf` ahead of its first question, unless they are there or the disk is short.
///
/// # Errors
/// As [`count_with`].
#[doc(hidden)]
pub fn prepare(
    shelf: &Shelf,
    (snapshot, stage): (&Snapshot, &Stage),
    threads: usize,
    check: &dyn Fn(&[&Path]) -> Result<()>,
) -> Result<()> {
    let settings = Settings::deriving(snapshot, stage)?;
    let is_there = |range: &Range<u32>| passes::recall::is_complete(shelf, &settings, range);
    if ranges(snapshot.persons, threads).iter().all(is_there)
        || !make_room(shelf, snapshot, &settings)
    {
        return Ok(());
    }
    check(&settings.sources.paths.iter().map(PathBuf::as_path).collect::<Vec<_>>())?;
    let (effort, limit) = (Effort::of(threads, None), TimeLimit::new(None));
    let kept = (Some(Use::Write(shelf)), PlacementTables::of(shelf, &settings, snapshot));
    pass_with_placements((&settings, &[]), snapshot, (&effort, &limit), kept).map(drop)
}

/// Whether the disk holds the lists of a month that a pass would keep.
fn make_room(shelf: &Shelf, snapshot: &Snapshot, settings: &Settings) -> bool {
    let lists = settings.derived.iter().filter(|(derivation, _)| derivation.is_kept()).count();
    let tables = u64::try_from(lists * snapshot.stays.days.len()).unwrap_or_default();
    shelf
        .make_room(passes::recall::BYTES_MAX * tables * u64::from(snapshot.persons))
        .unwrap_or(false)
}

/// A pass that uses the kept placements. If it fails they may be damaged, so it is made once more without them.
fn pass_with_placements(
    plans: (&Settings, &[BoundingKey]),
    snapshot: &Snapshot,
    (effort, limit): (&Effort<'_>, &TimeLimit),
    (shelf, tables): (Option<Use<'_>>, Option<PlacementTables<'_>>),
) -> Result<Vec<Sealed>> {
    let count = || pass(plans, snapshot, (effort, limit), (shelf, tables.as_ref()));
    count().or_else(|cause| {
        limit.check()?;
        let ranges = ranges(snapshot.persons, effort.threads);
        let removed = ranges
            .iter()
            .filter(|range| tables.as_ref().is_some_and(|tables| tables.remove(range)));
        if removed.count() > 0 { count() } else { Err(cause) }
    })
}

/// Counts each range of people on a thread of its own, and adds them up.
fn pass(
    (settings, keys): (&Settings, &[BoundingKey]),
    snapshot: &Snapshot,
    (effort, limit): (&Effort<'_>, &TimeLimit),
    (shelf, tables): (Option<Use<'_>>, Option<&PlacementTables<'_>>),
) -> Result<Vec<Sealed>> {
    if snapshot.persons == 0 {
        return settings.counters().map(sealed);
    }
    let files = settings.sources.open(snapshot)?;
    let (read, wanted) = (AtomicU64::new(0), AtomicUsize::new(keys.len()));
    let go_on = |people: usize, fit: usize| {
        let people = u64::try_from(people).unwrap_or_default();
        (effort.progress)(read.fetch_add(people, Relaxed) + people, snapshot.persons.into());
        wanted.fetch_min(fit, Relaxed).min(fit)
    };
    let ranges = ranges(snapshot.persons, effort.threads);
    let count = |range: &Range<u32>| {
        let (whom, memory) = (Whom::of(settings, snapshot, range), effort.memory / ranges.len());
        let kept = shelf.map(|it| it.open(settings, range)).transpose()?.unwrap_or_default();
        let recall = shelf.map(|it| it.begin((settings, range), &kept)).transpose()?;
        let placed = tables.and_then(|tables| tables.open(range));
        let placements = tables.map(|tables| tables.begin(range, placed.as_ref())).transpose()?;
        bound_and_count::count(
            (settings, keys),
            (&files, range, &whom),
            (memory, recall, placements.unwrap_or_default()),
            (limit, go_on),
        )
    };
    let counted: Vec<_> = std::thread::scope(|scope| {
        let start = |it| std::thread::Builder::new().spawn_scoped(scope, move || count(it));
        let threads: Vec<_> = ranges.iter().map(start).collect();
        threads.into_iter().map(|it| it.map(ScopedJoinHandle::join)).collect()
    });
    let mut all: Option<Vec<Counters>> = None;
    for own in counted {
        let own = own.map_err(|cause| {
            Error::fault(Code::F06, format!("cannot start the threads for counting: {cause}"))
                .caused_by(cause)
        })?;
        let own = own.map_err(|_| stopped(&"a thread panicked"))??;
        match &mut all {
            Some(all) => add(all, own, effort.memory)?,
            None => all = Some(own),
        }
    }
    Ok(sealed(all.unwrap_or_default()))
}

/// The files of rows that a count of `plan` reads.
///
/// # Errors
/// `P03` for a day that is not on the list.
pub fn tables_of<'own>(plan: &PrivatePlan, snapshot: &'own Snapshot) -> Result<Vec<&'own Path>> {
    let inputs = plan.passes().into_iter().map(|it| reading::inputs::of(&it, snapshot));
    Ok(inputs.collect::<Result<Vec<_>>>()?.iter().flatten().map(|it| it.path).collect())
}

fn stopped(cause: &dyn std::fmt::Display) -> Error {
    Error::fault(STOPPED, format!("the count failed: {cause}"))
        .remedy("nothing was charged or released; check the vault and run again")
}

/// Cuts people into at most `threads` ranges of nearly equal length.
fn ranges(persons: u32, threads: usize) -> Vec<Range<u32>> {
    let most = persons.div_ceil(PEOPLE_PER_THREAD_MIN);
    let parts = u32::try_from(threads).unwrap_or(u32::MAX).clamp(1, most.max(1));
    let edge = |part: u32| {
        let edge = u64::from(persons) * u64::from(part) / u64::from(parts);
        u32::try_from(edge).unwrap_or(persons)
    };
    (0..parts).map(|part| edge(part)..edge(part + 1)).collect()
}

/// Adds the counters of a range to those of the others. A plan that the range gave up, or that no longer fits into
/// `memory`, is given up for all.
fn add(all: &mut Vec<Counters>, own: Vec<Counters>, memory: usize) -> Result<()> {
    all.truncate(own.len());
    all.iter_mut().zip(own).try_for_each(|it| it.0.merge(&it.1)).ok_or_else(outside)?;
    all.truncate(fitting(all.iter().map(Counters::bytes), memory));
    Ok(())
}

fn sealed(all: Vec<Counters>) -> Vec<Sealed> {
    all.into_iter().map(|counters| Sealed { counters }).collect()
}

fn only(all: Vec<Sealed>) -> Result<Sealed> {
    all.into_iter().next().ok_or_else(outside)
}

fn outside() -> Error {
    Error::fault(Code::F03, "the counters are not those of the plan")
}

#[cfg(test)]
mod tests;
