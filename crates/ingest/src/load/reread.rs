//! Reads loaded days again from their files, after a list or one of these files was corrected, or many rows came late.
//!
//! Guarantee: a day is replaced only from every file that it was read from, with the same bytes and mapping, so it loses
//! no row that the lists allow. Every known objection applies. A day whose files are gone stays as it is.

use std::path::PathBuf;
use std::sync::Arc;

use error::{Code, Error, Kind, Result};
use jiff::civil::Date;
use publication::Period;
use vault::batch::sweep;
use vault::clock::{Clock, DayRange};
use vault::day_checks::Delivery;
use vault::instance::Instance;
use vault::keys::random_name;
use vault::list_history::{DayFile, DaySources, dates_in};
use vault::lock::{VaultLock, WhileRead};
use vault::{Vault, spans};

use crate::load::attempt::Attempt;
use crate::load::list_versions::Lists;
use crate::load::permissions::Taken;
use crate::mapping::Mapping;
use crate::record::calendar::{days_where, sealed_days};
use crate::record::schema::Class;
use crate::reports::load_report::{IngestReport, ReplacedDay};
use crate::sources::declaration::Declaration;
use crate::sources::discovery::SourceFile;
use crate::sources::load_options::Terms;
use crate::sources::months::Months;
use crate::sources::side_files::SideFiles;
use crate::store::Stores;
use crate::store::name_dates::dates;

/// 1 GB. Each list of a large operator corrects a few people, and to read the month again every night would take
/// thirty loads. Beyond this size, days that no release waits for are read once the month is over.
const AT_ONCE_BYTES: u64 = 1_000_000_000;

/// What became of outdated days, a sentence for each.
#[doc(hidden)]
#[derive(Debug, Default)]
pub struct Reread {
    /// The days that were read again.
    pub done: Vec<String>,
    /// Those that could not be, and why.
    pub left: Vec<String>,
    /// By how much each day's rows changed.
    pub changes: Vec<String>,
    /// The class and the date of each day that was read again.
    pub days: Vec<(&'static str, Date)>,
}

/// Reads the outdated days of a month again.
///
/// # Errors
/// `I43` while an ingest runs; a fault of the machine, after which the remaining days are still outdated.
#[doc(hidden)]
pub fn reread(instance: &Instance, period: Period, clock: &dyn Clock) -> Result<Reread> {
    let (vault, mut outcome) = (Vault::open(instance)?, Reread::default());
    let Some(history) = vault.manifest().lists.get(&period.to_string()) else { return Ok(outcome) };
    let record = vault.record(period);
    let is_over = Period::of(instance.zone().to_datetime(clock.now()).date()) > period;
    for (class, sources, table) in [
        (Class::Events, &history.events, &record.presence),
        (Class::Web, &history.web, &record.visit),
    ] {
        let mut due = sources.outdated & sealed_days(period, table);
        let bytes: u64 =
            sources.files.iter().filter(|file| file.days & due != 0).map(|file| file.bytes).sum();
        if !is_over && bytes > AT_ONCE_BYTES {
            due &= sources.held_back;
        }
        let (due, mut done) = (dates_in(period, due).collect::<Vec<_>>(), Vec::new());
        // Days with the same files are read in one pass.
        let go_together = |day: &Date, next: &Date| {
            day.day() + 1 == next.day() && files_of(sources, *day) == files_of(sources, *next)
        };
        for days in due.chunk_by(go_together) {
            match replace(instance, class, DayRange { first: days[0], last: days[days.len() - 1] })
            {
                Ok(report) => {
                    done.extend(days);
                    outcome.changes.extend(changes(class, &report));
                }
                Err(cause) if cause.kind() == Kind::Fault || cause.code() == Code::I43 => {
                    return Err(cause);
                }
                Err(cause) => {
                    let days = spans(days.iter().copied()).concat();
                    outcome.left.push(format!(
                        "{}: {days} could not be read again, since {}: quorate ingest --replace {days} SOURCE",
                        class.name(),
                        cause.what()
                    ));
                }
            }
        }
        if !done.is_empty() {
            let is_late = |day: &Date| {
                sources
                    .checks
                    .get(day)
                    .is_some_and(|check| check.delivery == Delivery::CompletedLate)
            };
            let has_new_parts =
                |day: &Date| sources.checks.get(day).is_some_and(|check| check.has_new_parts);
            outcome.days.extend(done.iter().map(|day| (class.name(), *day)));
            let how = if done.iter().all(has_new_parts) {
                "with the files that came late or were corrected"
            } else if done.iter().all(is_late) {
                "with the rows that came late"
            } else {
                "under the corrected lists"
            };
            let days = spans(done.into_iter()).join(", ");
            outcome.done.push(format!("{}: read {days} again {how}", class.name()));
        }
    }
    Ok(outcome)
}

fn changes(class: Class, report: &IngestReport) -> impl Iterator<Item = String> {
    let changed = report.days_replaced.values().flatten().filter(|day| day.rows != day.rows_before);
    changed.map(move |ReplacedDay { day, rows_before, rows }| {
        format!("{}: {day} had {rows_before} stored rows, and now has {rows}", class.name())
    })
}

/// All files that a day was read from; none if some are not recorded.
fn files_of(sources: &DaySources, day: Date) -> Vec<&DayFile> {
    let day = days_where(Period::of(day), |date| date == day) & sources.traced;
    sources.files.iter().filter(|file| file.days & day != 0).collect()
}

fn replace(instance: &Instance, class: Class, days: DayRange) -> Result<IngestReport> {
    let _lock = VaultLock::take(instance)?;
    let (vault, period) = (crate::removal::exclusions::open(instance)?.0, Period::of(days.first));
    sweep(instance, vault.manifest(), WhileRead::Leave)?;
    let mappings = crate::mapping::folder::mappings(instance)?;
    let mut lists = Lists { is_rereading: true, ..Lists::of(&vault, period, &mappings) };
    let sources = &*lists.sources(class);
    let recorded = files_of(sources, days.first);
    // Another load may have come between the choice of the days and the lock.
    if recorded.is_empty()
        || period.days().any(|day| days.contains(day) && files_of(sources, day) != recorded)
    {
        return Err(Error::input(Code::I20, "the files are not recorded"));
    }
    let stores = Stores::new()?;
    let files = recorded
        .into_iter()
        .map(|file| find(instance, &stores, file, period, &mappings))
        .collect::<Result<_>>()?;
    let attempt = Attempt {
        instance,
        vault: &vault,
        declaration: Declaration { period, days: Some(days), replaces: true },
        terms: Terms::default(),
        permissions: &Taken::default(),
        as_of: vault.record(period).objections_as_of,
        waiting: None,
        files,
        lists,
        side_files: SideFiles::default(),
        report: IngestReport {
            batch: random_name()?,
            period: period.to_string(),
            ..IngestReport::default()
        },
    };
    attempt.run(&mut |_| ())
}

/// A file as it was loaded.
fn find(
    instance: &Instance,
    stores: &Stores,
    recorded: &DayFile,
    period: Period,
    mappings: &[Arc<Mapping>],
) -> Result<SourceFile> {
    let origin = &recorded.origin;
    let lost = |why: &str| Error::input(Code::I20, format!("{} {why}", origin.path));
    let mapping: Vec<_> =
        mappings.iter().filter(|mapping| mapping.name == origin.mapping).cloned().collect();
    let found = crate::load::file_choice::single_files(
        instance,
        stores,
        &[PathBuf::from(&origin.path)],
        &mapping,
    );
    let mut file =
        found.ok().and_then(|mut files| files.pop()).ok_or_else(|| lost("cannot be read"))?;
    if file.hash != origin.hash || !file.has_mapping_digest(&recorded.mapping_digest) {
        return Err(lost("or its mapping has changed"));
    }
    file.label.clone_from(&origin.label);
    file.is_of_other_month = Months::of(&file.mapping, &file.label).is_beside(period)
        || dates(&file.label).iter().any(|named| Period::of(*named) > period);
    Ok(file)
}
