//! Chooses the files that a load reads: those of its month that have rows and are not loaded yet.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use error::{Code, Error, Result};
use publication::Period;
use vault::Vault;
use vault::instance::Instance;
use vault::manifest::PeriodRecord;

use crate::checks::{file_versions, replacement};
use crate::mapping::Mapping;
use crate::places::{census, postcodes};
use crate::readers::by_header::has_plain_mapping;
use crate::readers::{header, rows};
use crate::record::schema::Class;
use crate::reports::quarantine::Quarantine;
use crate::sources::declaration::Declaration;
use crate::sources::discovery::{Claimed, FileId, SourceFile};
use crate::sources::load_options::IngestOptions;
use crate::sources::months::Months;
use crate::sources::side_files::SideFiles;
use crate::sources::{delta, discovery};
use crate::store::Stores;
use crate::store::name_dates;
use crate::store::name_parts::PartName;

/// What a load takes of its sources.
pub enum Scope {
    /// Everything that belongs to its month, whatever else is there.
    Whole,
    /// The files of one of several months, when any of them is new.
    Earlier,
    /// Those of the last month.
    Last,
    /// The quarantined rows of a batch.
    Waiting(Quarantine),
}

/// Files that are named one by one, ready to be read while `stores` lives.
pub fn single_files(
    instance: &Instance,
    stores: &Stores,
    paths: &[PathBuf],
    mappings: &[Arc<Mapping>],
) -> Result<Vec<SourceFile>> {
    let (claimed, mut side_files) =
        (discovery::discover(stores, paths, mappings)?, SideFiles::default());
    let files =
        discovery::digested(claimed, instance.config.memory, &mut side_files, &mut |_, _| ())?;
    Ok(with_rows(files, &[], &mut side_files)?.0)
}

/// Takes out the files of tables whose rows `period` has; also returns the paths of those that the month before has.
pub fn take_loaded(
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
pub fn choose(
    files: Vec<SourceFile>,
    declaration: &Declaration,
    scope: &Scope,
    (vault, mappings): (&Vault, &[Arc<Mapping>]),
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
    file_versions::check(&new)?;
    replacement::check(declaration, &new, &record)?;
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
pub fn of_month(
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

/// Inspects files; those without a row are skipped where another of their mapping has one, and are named.
///
/// # Errors
/// As [`rows::inspect`]; `I23` when no file of a mapping holds a row. An empty list of objections or outages is a list.
pub fn with_rows(
    files: Vec<SourceFile>,
    loaded: &[Claimed],
    side_files: &mut SideFiles,
) -> Result<(Vec<SourceFile>, Vec<String>)> {
    let (mut full, mut empty) = (Vec::new(), Vec::new());
    for file in files {
        let class = file.mapping.class;
        // An export without a row may lack its header too.
        if may_be_empty(&file)
            && (file.bytes == 0 || rows::column_names(&file).is_ok_and(|names| names.is_empty()))
        {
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
    for file in empty.iter().filter(|it| !may_be_empty(it) && (alone(it) || is_cut(it))) {
        let what = if file.bytes == 0 { "the file is empty" } else { "the file has no rows" };
        let cause = Error::input(Code::I23, what)
            .at(file.path.display())
            .remedy("deliver it again, or remove it from the source");
        side_files.set_aside(file.mapping.class, &file.label, cause)?;
    }
    Ok((full, empty.into_iter().map(|it| it.label).collect()))
}

/// A list of outages may have none, and a list of changes too. A probe may have seen nobody in an hour; a day that lacks
/// much is doubted.
fn may_be_empty(file: &SourceFile) -> bool {
    let class = file.mapping.class;
    let name = file.label.rsplit('/').next().unwrap_or_default().to_lowercase();
    let mut words = name.split(|character: char| !character.is_alphabetic());
    let is_of_changes = words.any(|word| ["delta", "changes", "incremental"].contains(&word));
    class == Class::Outages
        || class == Class::Customers && is_of_changes && file.bytes > 0
        || class.is_of_days() && PartName::has_interval(&file.label)
}

/// A file with its mapping fitted to the way in which it is written.
fn as_written(file: &SourceFile) -> Result<SourceFile> {
    let is_official = [Class::Population, Class::Postcodes].contains(&file.mapping.class);
    let decoded = is_official.then(|| crate::readers::infer::in_its_encoding(file)).flatten();
    let file = decoded.as_ref().unwrap_or(file);
    let fitted = match (header::fitted(file), file.mapping.class) {
        (None, Class::Population) if has_plain_mapping(file) => census::find_table(file)?,
        (None, Class::Postcodes) if has_plain_mapping(file) => postcodes::find_table(file),
        (fitted, _) => fitted,
    };
    Ok(fitted.unwrap_or_else(|| file.clone()))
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
    let of_days = |it: &&SourceFile| matches!(it.mapping.class, Class::Events | Class::Web);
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
