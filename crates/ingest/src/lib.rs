//! The door: loads source files into the vault and removes their identifiers.
//!
//! (1) Lock the vault and remove what a killed batch left. (2) Find the files and check each against its mapping.
//! (3) Determine the period and its days; skip files that are already loaded. (4) Load objections, customers and places.
//! (5) Pseudonymise, reduce and sort events and web records, and seal them by day. (6) Commit. A batch that fails
//! leaves nothing behind. Mappings: docs/mapping.md.

mod attempt;
mod book;
mod calendar;
mod call;
mod cells;
mod census;
mod cleaning;
mod contract;
mod coordinate_pair;
mod corrections;
mod countries;
mod customers;
mod declare;
mod deliveries;
mod delta;
mod disk_space;
#[doc(hidden)]
pub mod exclusions;
mod fields;
mod formats;
pub mod geography;
mod header;
mod held;
mod holders;
mod id_check;
mod id_patterns;
mod infer;
mod intake;
mod key;
mod letters;
mod lines;
mod listed;
mod lists;
mod load;
mod location;
mod mapping;
mod missed;
mod mixed;
mod months;
mod moved;
mod name_dates;
mod network;
mod objections;
mod objectors;
mod options;
pub mod own_zones;
mod pack;
mod people;
mod postcodes;
mod pseudonym;
mod quality;
mod quality_page;
mod quarantine;
mod reason;
mod recent;
mod register;
mod replace;
mod report;
mod reread;
pub mod retention;
pub mod rights;
mod rows;
mod schema;
mod seal;
#[doc(hidden)]
pub mod sensitive;
pub mod shapes;
mod shuffle;
mod side_files;
mod site;
mod site_list;
#[doc(hidden)]
pub mod sites;
mod sort;
mod source;
mod spill;
mod stand_ins;
mod store;
mod subscriber_id;
mod tally;
mod told;
mod turnover;
mod unreadable;
mod versions;
mod wire;
mod zone_codes;
mod zones;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use error::{Code, Error, Result};
use jiff::Timestamp;
use publication::Period;

use attempt::Attempt;
use declare::Declaration;
use delta::Due;
use lists::{Arrival, Lists};
use months::Months;
use side_files::SideFiles;
use source::{Claimed, FileId, SourceFile};
use store::Stores;
use vault::Vault;
use vault::batch::sweep;
use vault::clock::Clock;
use vault::instance::Instance;
use vault::lock::{VaultLock, WhileRead};
use vault::manifest::PeriodRecord;

pub use corrections::{correct, rewritten_days};
pub use deliveries::{Contents, Delivery, Found, deliveries};
pub use infer::{Proposal, infer};
pub use missed::{MissedCell, MissedCells};
pub use options::{DayRange, IngestOptions, Progress, Purpose};
pub use quality::{Day, Quality};
pub use quarantine::{Quarantine, WaitingFile};
pub use report::{FileReport, IngestReport, PeopleCount, ReplacedDay, RowCount, UnreadableValues};
use schema::Class;
pub use schema::accepted_values;
pub use shuffle::{read_part, seal_range};
pub use tally::Examples;
pub use vault::manifest::Share;
pub use vault::visit::SITES_MAX;
#[doc(hidden)]
pub use {
    deliveries::Brings,
    options::Terms,
    reread::{Reread, reread},
};

/// Loads `sources` (folders with `_SUCCESS`, or single files) into the vault.
///
/// Guarantee: when this returns, either everything is loaded or nothing is, except for the objections of a batch that
/// waits for a decision; loading the same files again changes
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
    let (months, notes) =
        if is_said { Default::default() } else { months_of(instance, sources, clock)? };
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
    let files = source::discover(&Stores::new()?, sources, &mappings(instance)?)?;
    let Due { files, notes, .. } =
        delta::due(files, &IngestOptions::default(), (instance, &vault), clock.now())?;
    Ok((months::of_all(&files, |it| vault.record(it).persons > 0), notes))
}

/// What a load takes of its sources.
enum Scope {
    /// Everything that belongs to its month, whatever else is there.
    Whole,
    /// The files of one of several months, when any of them is new.
    Earlier,
    /// Those of the last month.
    Last,
    /// The quarantined rows of a batch.
    Waiting(Quarantine),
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
    let (started, options) = (clock.now(), &terms.options);
    let _lock = VaultLock::take(instance)?;
    let open = if options.purpose == Purpose::Load { exclusions::open } else { exclusions::read };
    let (vault, _) = open(instance)?;
    sweep(instance, vault.manifest(), WhileRead::Leave)?;
    let mappings = mappings(instance)?;
    let mut hear = |bytes_done, bytes_total| {
        progress(Progress { stage: "check", rows: 0, bytes_done, bytes_total });
    };
    let stores = Stores::new()?;
    let claimed = source::discover(&stores, sources, &mappings)?;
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
    let files = source::digested(claimed, instance.config.memory, &mut side_files, &mut hear)?;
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
    lists.objections_only = single_files(instance, &stores, terms.objections_from, &mappings)?;
    let as_of = objections::as_of(&lists.objections_only, record.objections_as_of);
    let as_of = objections::as_of(&files, as_of);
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
        warnings: notes,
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
        objections::check_fresh(new, as_of, now)?;
    }
    Ok(objections::named_of_old(new, now).collect())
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

/// Files that are named one by one, ready to be read while `stores` lives.
fn single_files(
    instance: &Instance,
    stores: &Stores,
    paths: &[PathBuf],
    mappings: &[Arc<mapping::Mapping>],
) -> Result<Vec<SourceFile>> {
    let (claimed, mut side_files) =
        (source::discover(stores, paths, mappings)?, SideFiles::default());
    let files = source::digested(claimed, instance.config.memory, &mut side_files, &mut |_, _| ())?;
    Ok(with_rows(files, &[], &mut side_files)?.0)
}

/// Takes out the files of tables whose rows `period` has; also returns the paths of those that the month before has.
fn take_loaded(
    files: &mut Vec<Claimed>,
    period: Option<Period>,
    vault: &Vault,
) -> Result<(Vec<Claimed>, BTreeSet<PathBuf>)> {
    let Some(period) = period else { return Ok(Default::default()) };
    let loaded = delta::loaded(files, &vault.record(period))?;
    let before = delta::loaded(files, &vault.record(period.before()?))?;
    Ok((files.extract_if(.., |it| loaded.contains(&it.0.path)).collect(), before))
}

/// Splits files into those that a load reads and those that are already loaded.
///
/// # Errors
/// `I27`, `I52` when some cannot be read together, or not for what is declared.
fn choose(
    files: Vec<SourceFile>,
    declaration: &Declaration,
    scope: &Scope,
    (vault, mappings): (&Vault, &[Arc<mapping::Mapping>]),
) -> Result<(Vec<SourceFile>, Vec<SourceFile>)> {
    let period = declaration.period;
    let record = vault.record(period);
    let mut seen = loaded_before(&record);
    if declaration.replaces {
        // Days are read again from whatever files they are in.
        let of_days = mappings.iter().filter(|it| it.class.is_of_days());
        let of_days: BTreeSet<&str> = of_days.map(|it| it.name.as_str()).collect();
        seen.retain(|it| !of_days.contains(it.mapping.as_str()));
    }
    // Rows that still wait are read as often as they are asked for.
    let mut lists = BTreeSet::new();
    let is_new = |file: &SourceFile| {
        // A list may be needed again after another has replaced it; `Lists::add` decides that.
        if file.is_list() {
            return lists.insert((
                FileId::new(&file.mapping.name, &file.hash),
                name_dates::dates(&file.label),
            ));
        }
        seen.insert(FileId::new(&file.mapping.name, &file.hash)) || file.only.is_some()
    };
    let (mut new, mut already): (Vec<_>, Vec<_>) = files.into_iter().partition(is_new);
    check_repeated(&already, &new, &record)?;
    versions::check(&new)?;
    replace::check(declaration, &new, &record)?;
    let before = loaded_before(&vault.record(period.before()?));
    // Quarantined rows have never been loaded.
    for file in new.iter_mut().filter(|it| it.only.is_none()) {
        file.in_period_before = before.contains(&FileId::new(&file.mapping.name, &file.hash));
        file.is_of_other_month = Months::of(&file.mapping, &file.label).is_beside(period);
    }
    let is_done = |it: &SourceFile| {
        it.in_period_before && !Months::of(&it.mapping, &it.label).may_hold(period, false)
    };
    already.extend(new.extract_if(.., |it| is_done(it)));
    if matches!(scope, Scope::Earlier) && !new.iter().any(|it| it.mapping.class.is_of_days()) {
        already.append(&mut new);
    }
    Ok((new, already))
}

/// The files that a load reads, and the names of those that belong only to other months: to later ones, or, where each
/// month is loaded by itself, to any.
fn of_month(
    all: Vec<Claimed>,
    options: &IngestOptions,
    scope: &Scope,
) -> (Vec<Claimed>, Vec<String>) {
    let days = options.replace.or(options.days).map(|it| Period::of(it.first));
    let Some(period) = options.period.or(days) else { return (all, Vec::new()) };
    let is_whole = matches!(scope, Scope::Whole);
    let is_own =
        |(file, mapping): &Claimed| Months::of(mapping, &file.label).may_hold(period, is_whole);
    let has_days = |it: &&Claimed| it.1.class.is_of_days();
    if matches!(scope, Scope::Waiting(_)) || !all.iter().filter(has_days).any(is_own) {
        return (all, Vec::new());
    }
    let (own, others): (Vec<_>, Vec<_>) = all.into_iter().partition(is_own);
    let others = others.into_iter().filter(|_| is_whole).map(|it| it.0.label);
    (own, others.collect())
}

/// Reads and checks the mappings of an instance, and returns their names.
///
/// # Errors
/// `I21` when there is none, `I30` when one is invalid, a fault when a file cannot be read.
pub fn check_mappings(instance: &Instance) -> Result<Vec<String>> {
    Ok(mappings(instance)?.iter().map(|it| it.name.clone()).collect())
}

/// The engineer's mappings of source files, by name.
///
/// # Errors
/// `I21` when there is none, `I30` when one is invalid, a fault when a file cannot be read.
fn mappings(instance: &Instance) -> Result<Vec<Arc<mapping::Mapping>>> {
    mapping::load(&instance.mapping_dir(), &instance.zone())
}

/// Inspects files; those without a row are skipped where another of their mapping has one, and are named.
///
/// # Errors
/// As [`rows::inspect`]; `I23` when no file of a mapping holds a row. An empty list of objections or outages is a list.
fn with_rows(
    files: Vec<SourceFile>,
    loaded: &[Claimed],
    side_files: &mut SideFiles,
) -> Result<(Vec<SourceFile>, Vec<String>)> {
    let (mut full, mut empty) = (Vec::new(), Vec::new());
    for file in files {
        let class = file.mapping.class;
        // An export without a row may lack its header too.
        if class == Class::Outages && rows::column_names(&file).is_ok_and(|it| it.is_empty()) {
            empty.push(file);
            continue;
        }
        match as_written(&file).and_then(|file| Ok((rows::inspect(&file)?, file))) {
            Ok((has_rows, file)) if has_rows || (class == Class::OptOut && file.bytes > 0) => {
                full.push(file);
            }
            Ok((_, file)) => empty.push(file),
            Err(cause) => side_files.set_aside(class, &file.label, cause)?,
        }
    }
    // A file that should begin with its columns and has no byte was cut off.
    let is_cut = |it: &&SourceFile| it.bytes == 0 && rows::begins_with_columns(it);
    let alone = |it: &&SourceFile| {
        let mut others = full.iter().map(|it| &it.mapping).chain(loaded.iter().map(|it| &it.1));
        others.all(|other| other.name != it.mapping.name)
    };
    for file in
        empty.iter().filter(|it| it.mapping.class != Class::Outages && (alone(it) || is_cut(it)))
    {
        let what = if file.bytes == 0 { "the file is empty" } else { "the file has no rows" };
        let cause = Error::input(Code::I23, what)
            .at(file.path.display())
            .remedy("deliver it again, or remove it from the source");
        side_files.set_aside(file.mapping.class, &file.label, cause)?;
    }
    Ok((full, empty.into_iter().map(|it| it.label).collect()))
}

/// A file with its mapping fitted to the way in which it is written.
fn as_written(file: &SourceFile) -> Result<SourceFile> {
    let fitted = match (header::fitted(file), file.mapping.class) {
        (None, Class::Population) if census::has_plain_mapping(file) => census::find_table(file)?,
        (None, Class::Postcodes) if census::has_plain_mapping(file) => postcodes::find_table(file),
        (fitted, _) => fitted,
    };
    Ok(fitted.unwrap_or_else(|| file.clone()))
}

/// How often rows of a batch were read again.
fn replays(vault: &Vault, batch: &str) -> usize {
    let names = vault.manifest().periods.values().flat_map(|it| &it.batches);
    names.filter(|it| it.split_once('.').is_some_and(|it| it.0 == batch)).count()
}

/// The files that a period has loaded.
fn loaded_before(record: &PeriodRecord) -> BTreeSet<FileId> {
    record.loaded.iter().map(|it| FileId::new(&it.mapping, &it.hash)).collect()
}

/// Refuses a file that names days, and has the bytes of a file of other days: its export stalled, and the rows of its
/// days are missing.
///
/// # Errors
/// `I52` naming both.
fn check_repeated(already: &[SourceFile], new: &[SourceFile], record: &PeriodRecord) -> Result<()> {
    let loaded = record.loaded.iter().map(|it| (&it.mapping, &it.hash, &it.file));
    let others: Vec<_> =
        loaded.chain(new.iter().map(|it| (&it.mapping.name, &it.hash, &it.label))).collect();
    let of_days =
        |it: &&SourceFile| matches!(it.mapping.class, schema::Class::Events | schema::Class::Web);
    for file in already.iter().filter(of_days) {
        let days = name_dates::dates(&file.label);
        let same = others.iter().filter(|it| (it.0, it.1) == (&file.mapping.name, &file.hash));
        let mut named = same.map(|it| (it.2, name_dates::dates(it.2)));
        let is_other = |it: &(&String, Vec<_>)| !it.1.is_empty() && it.1 != days;
        if !days.is_empty()
            && let Some((name, _)) = named.next().filter(is_other)
            && named.all(|it| is_other(&it))
        {
            let what =
                format!("`{}` is identical to `{name}`, the file of another day", file.label);
            return Err(Error::input(Code::I52, what)
                .at(file.path.display())
                .allowed("different rows for each day")
                .remedy("check whether the export repeats itself, and deliver the day again; nothing of this batch \
                         was loaded"));
        }
    }
    Ok(())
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
