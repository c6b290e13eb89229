//! The entries of a load, and its course from the sources to the report.
//!
//! (1) Lock the vault, and take the objections and withdrawals of the sources. (2) Remove what a killed batch left; find the
//! files and check each against its mapping. (3) Determine the period and its days; skip files that are already loaded.
//! (4) Load customers and places. (5) Pseudonymise, reduce and sort events and web records, and seal them by day.
//! (6) Commit. A batch that fails leaves nothing behind but the first step.

use std::path::{Path, PathBuf};

use error::{Code, Error, Kind, Result};
use jiff::Timestamp;
use publication::Period;
use vault::Vault;
use vault::batch::sweep;
use vault::clock::Clock;
use vault::instance::Instance;
use vault::lock::{VaultLock, WhileRead};
use vault::manifest::PeriodRecord;

use crate::checks::{iceberg, objection_age};
use crate::load::attempt::Attempt;
use crate::load::file_choice::{Scope, choose, of_month, take_loaded, with_rows};
use crate::load::list_versions::{Arrival, Lists};
use crate::load::permissions::{self, Outcome, Source, Taken};
use crate::mapping::folder::mappings;
use crate::record::schema::Class;
use crate::removal::exclusions;
use crate::reports::load_report::IngestReport;
use crate::reports::quality_page;
use crate::reports::quarantine::Quarantine;
use crate::sources::declaration::Declaration;
use crate::sources::delta::Due;
use crate::sources::discovery::{FileId, SourceFile};
use crate::sources::load_options::{IngestOptions, Progress, Purpose, Terms};
use crate::sources::side_files::SideFiles;
use crate::sources::{delta, discovery, months};
use crate::store::Stores;

/// Loads `sources` (folders with `_SUCCESS`, or single files) into the vault.
///
/// Guarantee: when this returns, either everything is loaded or nothing is, except for objections and withdrawals of
/// consent, which hold in any case; loading the same files again changes
/// nothing; a plan reads and checks everything and leaves the instance as it was. The raw ids of the files are nowhere
/// in the instance.
///
/// # Errors
/// An input error (`I…`) naming the file and the mapping, before anything is loaded; a fault
/// (`F…`) of the machine.
pub fn ingest(
    instance: &Instance,
    sources: &[PathBuf],
    options: &IngestOptions,
    clock: &dyn Clock,
    progress: &mut dyn FnMut(Progress<'_>),
) -> Result<IngestReport> {
    take_in(instance, sources, (*options).into(), Scope::Whole, clock, progress)
}

/// Loads `sources` as [`ingest`] does, month by month where the names of their files indicate several; `hear` gets the
/// report of each as soon as it is loaded.
///
/// A month whose daily files are all loaded, or whose key is destroyed, is skipped, unless it is the last: the other files of the sources belong to
/// that one.
///
/// # Errors
/// As [`ingest`], and any error of `hear`; the months before are loaded then.
pub fn ingest_months(
    instance: &Instance,
    sources: &[PathBuf],
    options: &IngestOptions,
    clock: &dyn Clock,
    progress: &mut dyn FnMut(Progress<'_>),
    hear: &mut dyn FnMut(IngestReport) -> Result<()>,
) -> Result<()> {
    ingest_on_terms(instance, sources, (*options).into(), clock, progress, hear)
}

/// [`ingest_months`] for the program.
///
/// # Errors
/// As that.
#[doc(hidden)]
pub fn ingest_on_terms(
    instance: &Instance,
    sources: &[PathBuf],
    terms: Terms<'_>,
    clock: &dyn Clock,
    progress: &mut dyn FnMut(Progress<'_>),
    hear: &mut dyn FnMut(IngestReport) -> Result<()>,
) -> Result<()> {
    let options = &terms.options;
    let is_said = options.period.is_some() || options.days.is_some() || options.replace.is_some();
    // Sources whose months cannot be told are refused by the load, after it has taken their objections.
    let (months, notes) =
        if is_said { None } else { months_of(instance, sources, clock).ok() }.unwrap_or_default();
    let Some(last) = months.last().filter(|_| months.len() > 1) else {
        return hear(take_in(instance, sources, terms, Scope::Whole, clock, progress)?);
    };
    for month in &months {
        if month != last && months::is_destroyed(instance, *month)? {
            continue;
        }
        let scope = if month == last { Scope::Last } else { Scope::Earlier };
        let options = IngestOptions { period: Some(*month), ..*options };
        let mut report =
            take_in(instance, sources, Terms { options, ..terms }, scope, clock, progress)?;
        report.warnings.retain(|it| !notes.contains(it));
        report.warnings.extend(notes.iter().filter(|_| month == last).cloned());
        if month == last || !report.nothing_changed() || !report.files.is_empty() {
            hear(report)?;
        }
    }
    Ok(())
}

/// The months that the names of files say, and what is left out of tables.
fn months_of(
    instance: &Instance,
    sources: &[PathBuf],
    clock: &dyn Clock,
) -> Result<(Vec<Period>, Vec<String>)> {
    let vault = Vault::open(instance)?;
    let files = discovery::discover(&Stores::new()?, sources, &mappings(instance)?)?;
    let Due { files, notes, .. } =
        delta::due(files, &IngestOptions::default(), (instance, &vault), clock.now())?;
    Ok((months::of_all(&files, |it| vault.record(it).persons > 0), notes))
}

/// Reads again the rows of `batch` that were not loaded, in the files as they were loaded.
///
/// Rows of a day that has since been sealed are added to it: the day is sealed again, existing publications remain
/// valid, and later measurements are charged as usual. With the next period in `options` they are late rows of that
/// period. No other day is sealed unless `options` say so. Guarantee: as [`ingest`]; rows that are still rejected stay
/// in quarantine, under the same batch.
///
/// # Errors
/// As [`ingest`]; `I55` when that batch has no quarantined rows, or none in these files.
pub fn replay(
    instance: &Instance,
    batch: &str,
    sources: &[PathBuf],
    options: &IngestOptions,
    clock: &dyn Clock,
    progress: &mut dyn FnMut(Progress<'_>),
) -> Result<IngestReport> {
    let waiting = Quarantine::read(instance, batch)?.ok_or_else(|| {
        Error::input(Code::I55, format!("the quarantine has no batch `{batch}`"))
            .remedy("`quorate quarantine list` shows the batches")
    })?;
    let period = options.period.map_or_else(|| waiting.period.parse(), Ok)?;
    let options = IngestOptions { period: Some(period), ..*options };
    take_in(instance, sources, options.into(), Scope::Waiting(waiting), clock, progress)
}

fn take_in(
    instance: &Instance,
    sources: &[PathBuf],
    terms: Terms<'_>,
    scope: Scope,
    clock: &dyn Clock,
    progress: &mut dyn FnMut(Progress<'_>),
) -> Result<IngestReport> {
    let _lock = VaultLock::take(instance)?;
    let (started, source) = (
        clock.now(),
        Source {
            paths: sources,
            options: terms.options,
            is_growing: false,
            is_unattended: terms.is_unattended,
        },
    );
    let taken = match scope {
        // The objections of these files were taken with their first load.
        Scope::Waiting(_) => Taken::default(),
        _ => permissions::take(instance, source, terms.objections_from, started)?,
    };
    let delivery = Delivery { instance, sources, terms, permissions: &taken, started };
    let loaded = load(&delivery, scope, clock, progress);
    let (outcome, names_list) = match &loaded {
        _ if terms.options.purpose == Purpose::Plan => return loaded,
        Ok(_) => (Outcome::Loaded, false),
        Err(cause) if cause.kind() == Kind::Fault => return loaded,
        Err(cause) => {
            let is_named =
                |list: &PathBuf| cause.to_string().contains(&format!("where: {}", list.display()));
            let outcome = if cause.code() == Code::I27 { Outcome::Held } else { Outcome::Refused };
            (outcome, taken.lists.iter().any(is_named))
        }
    };
    let is_list_refused =
        names_list || outcome != Outcome::Loaded && fails_alone(instance, &taken, clock);
    taken.conclude(instance, outcome, is_list_refused)?;
    loaded
}

/// Takes the objections and withdrawals of a folder that is not loaded, and returns warnings. In one that `is_growing`, only
/// files that have not been written to for an hour are read.
///
/// # Errors
/// `I43` while an ingest runs; a fault of the machine.
#[doc(hidden)]
pub fn take_permissions(
    instance: &Instance,
    folder: &Path,
    is_growing: bool,
    clock: &dyn Clock,
) -> Result<Vec<String>> {
    let _lock = VaultLock::take(instance)?;
    let source = Source {
        paths: &[folder.to_owned()],
        options: IngestOptions::default(),
        is_growing,
        is_unattended: true,
    };
    let mut taken = permissions::take(instance, source, &[], clock.now())?;
    let (warnings, is_list_refused) =
        (std::mem::take(&mut taken.warnings), fails_alone(instance, &taken, clock));
    taken.conclude(instance, Outcome::Refused, is_list_refused).map(|()| warnings)
}

/// Whether the lists of objections of a refused delivery fail their own checks, against the customers of the newest month.
fn fails_alone(instance: &Instance, taken: &Taken, clock: &dyn Clock) -> bool {
    if taken.lists.is_empty() || taken.newest_month.is_none() {
        return false;
    }
    let options = IngestOptions {
        period: taken.newest_month,
        purpose: Purpose::Plan,
        ..IngestOptions::default()
    };
    let lists = Delivery {
        instance,
        sources: &taken.lists,
        terms: options.into(),
        permissions: &Taken::default(),
        started: clock.now(),
    };
    !load(&lists, Scope::Whole, clock, &mut |_| ()).is_ok_and(|plan| plan.refused.is_none())
}

/// Sources whose permissions were taken.
struct Delivery<'caller> {
    instance: &'caller Instance,
    sources: &'caller [PathBuf],
    terms: Terms<'caller>,
    permissions: &'caller Taken,
    started: Timestamp,
}

/// Loads the rest of a delivery; the caller holds the lock of the vault.
fn load(
    delivery: &Delivery<'_>,
    scope: Scope,
    clock: &dyn Clock,
    progress: &mut dyn FnMut(Progress<'_>),
) -> Result<IngestReport> {
    let &Delivery { instance, sources, terms, permissions, started } = delivery;
    let options = &terms.options;
    let open = if options.purpose == Purpose::Load { exclusions::open } else { exclusions::read };
    let (vault, _) = open(instance)?;
    sweep(instance, vault.manifest(), WhileRead::Leave)?;
    let mappings = mappings(instance)?;
    let mut hear = |bytes_done, bytes_total| {
        progress(Progress { stage: "check", rows: 0, bytes_done, bytes_total });
    };
    let stores = Stores::new()?;
    let claimed = discovery::discover(&stores, sources, &mappings)?;
    iceberg::check_no_table(&stores, &claimed)?;
    let is_alone = claimed.iter().all(|(_, mapping)| !mapping.class.is_of_days());
    let Due { files: claimed, notes, period } = match scope {
        Scope::Waiting(_) => Due { files: claimed, notes: Vec::new(), period: None },
        _ => delta::due(claimed, options, (instance, &vault), started)?,
    };
    let mut side_files = SideFiles::among(claimed.iter().map(|(_, mapping)| mapping.class));
    let (mut claimed, of_others) = of_month(claimed, options, &scope);
    let options = &IngestOptions { period: options.period.or(period), ..*options };
    let (known_files, before) =
        take_loaded(&mut claimed, period.filter(|_| options.replace.is_none()), &vault)?;
    let files = discovery::digested(claimed, instance.config.memory, &mut side_files, &mut hear)?;
    let files = match &scope {
        Scope::Waiting(waiting) => waiting.choose(instance, files)?,
        _ => files,
    };
    let (files, empty) = with_rows(files, &known_files, &mut side_files)?;
    let known = |it: &SourceFile| FileId::new(&it.mapping.name, it.bytes_hash());
    let replayed: Vec<FileId> = files.iter().map(known).collect();
    let declaration = Declaration::of(&files, options)?;
    let period = declaration.period;
    let record = vault.record(period);
    let mut lists = Lists::of(&vault, period, &mappings);
    let as_of = objection_age::as_of(&files, vault.objections_as_of().max(permissions.as_of()));
    let (mut new, mut already) = choose(files, &declaration, &scope, (&vault, &mappings))?;
    let arrival = Arrival {
        declaration: &declaration,
        record: &record,
        files: &new,
        is_alone,
        is_unattended: terms.is_unattended,
        follows_cells: !vault.record(period.before()?).cells.is_empty(),
    };
    let in_force =
        [Class::Customers, Class::Cells].map(|class| lists.add(class, &arrival)).concat();
    already.extend(new.extract_if(.., |it| it.is_list() && in_force.contains(&it.path)));
    lists.relocate(&already);
    for file in &mut new {
        file.in_period_before |= before.contains(&file.path);
    }
    let already = already.into_iter().map(|it| it.label);
    let mut report = IngestReport {
        warnings: [permissions.warnings.clone(), notes].concat(),
        batch: batch_id(&declaration, &new, &record),
        period: period.to_string(),
        files_already_loaded: already.chain(known_files.into_iter().map(|it| it.0.label)).collect(),
        files_of_other_months: of_others,
        files_empty: empty,
        ..IngestReport::default()
    };
    let waiting = if let Scope::Waiting(waiting) = scope { Some(waiting) } else { None };
    if let Some(waiting) = &waiting {
        report.batch.clone_from(&waiting.batch);
        report.replay = 1 + replays(&vault, &waiting.batch);
    }
    report.people.total = record.customers();
    if new.is_empty() {
        report.warnings.append(&mut side_files.warnings);
        if options.purpose == Purpose::Load {
            note_lists(instance, &vault, period, lists)?;
        }
    } else {
        report.warnings.extend(check_objections(&new, &record, as_of, started)?);
        let (vault, waiting) = (&vault, waiting.as_ref());
        let attempt = Attempt {
            instance,
            vault,
            declaration,
            terms,
            permissions,
            as_of,
            waiting,
            files: new,
            lists,
            side_files,
            report,
        };
        report = attempt.run(progress)?;
    }
    if let (Some(waiting), Purpose::Load) = (waiting, options.purpose) {
        waiting.forget(instance, &replayed)?;
    }
    report.seconds = clock.now().duration_since(started).as_secs_f64();
    match options.purpose {
        Purpose::Load => report.write(&instance.reports_dir(), &quality_page::render(&report))?,
        Purpose::Plan => report.files_loaded.clear(),
    }
    Ok(report)
}

/// Refuses new files while the objections are not fresh; returns warnings.
fn check_objections(
    new: &[SourceFile],
    record: &PeriodRecord,
    as_of: Option<Timestamp>,
    now: Timestamp,
) -> Result<Vec<String>> {
    // If nobody is loaded, missing objections are not the first problem to report.
    let brings_people = new.iter().any(|it| it.mapping.class == Class::Customers);
    if as_of.is_some() || record.persons > 0 || brings_people {
        objection_age::check_fresh(new, as_of, now)?;
    }
    Ok(objection_age::named_of_old(new, now).collect())
}

/// Records lists that equal those in force, and where loaded files are now; no row changes.
fn note_lists(instance: &Instance, vault: &Vault, period: Period, lists: Lists) -> Result<()> {
    if lists.history == Lists::of(vault, period, &[]).history {
        return Ok(());
    }
    let mut manifest = vault.manifest().clone();
    manifest.lists.insert(period.to_string(), lists.history);
    manifest.replace(&instance.vault_dir())
}

/// How often rows of a batch were read again.
fn replays(vault: &Vault, batch: &str) -> usize {
    let names = vault.manifest().periods.values().flat_map(|it| &it.batches);
    names.filter(|it| it.split_once('.').is_some_and(|it| it.0 == batch)).count()
}

/// The id of a batch: a digest over its period and files, and over the batches before where it replaces rows of theirs
/// or reads a list again.
fn batch_id(declaration: &Declaration, files: &[SourceFile], record: &PeriodRecord) -> String {
    let mut hasher = blake3::Hasher::new();
    hasher.update(declaration.period.to_string().as_bytes());
    let is_known = |file: &SourceFile| record.loaded.iter().any(|loaded| loaded.hash == file.hash);
    if declaration.replaces || files.iter().any(|file| file.is_list() && is_known(file)) {
        for batch in &record.batches {
            hasher.update(batch.as_bytes());
        }
    }
    for file in files {
        hasher.update(format!("{}\0{}\n", file.mapping.name, file.hash).as_bytes());
    }
    hasher.finalize().to_hex().chars().take(16).collect()
}
