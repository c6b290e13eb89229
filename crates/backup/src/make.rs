//! Copies a data folder as it was at one moment, while loads, releases and questions go on.
//!
//! (1) Begin to read the vault: no file that a manifest names is removed from now on. (2) Hold the ledger, so that
//! nothing is charged or published. (3) Read the manifest, copy everything that can change, and list the published
//! files. (4) Let the ledger go. (5) Copy the published files and the vault, which never change.
//! The attempt is repeated if a load commits during (3), or a release is withdrawn before (5).
//! Only (3) delays questions. The backup gets its name last, so a folder of that name is complete.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use engine::run::{hold_ledger, record_rights};
use error::{Code, Error, Result, io_error};
use jiff::Timestamp;
use publication::Period;
use rusqlite::{Connection, MAIN_DB, OpenFlags};
use serde::Serialize;
use vault::Vault;
use vault::clock::Clock;
use vault::instance::format::CURRENT;
use vault::instance::{Instance, private_folder};
use vault::keys::life;
use vault::lock::Reading;
use vault::manifest::{Stored, damaged};

use crate::age::Secret;
use crate::archive::Writer;
use crate::index::{self, INDEX, Index, MANIFEST};
use crate::{key, place};

/// 10 attempts: each fails only if another command commits within a short step.
const ATTEMPTS: u32 = 10;

/// A backup that was made.
#[derive(Clone, Debug, Serialize)]
pub struct Made {
    /// Its folder.
    pub folder: PathBuf,
    /// The moment that it shows.
    pub made: Timestamp,
    /// The entries of the ledger.
    pub entries: u64,
    /// The months of the vault.
    pub months: Vec<String>,
    /// The other parts of the data folder; destroying a month's key does not affect them.
    pub parts: Vec<String>,
    /// Its size.
    pub bytes: u64,
}

/// Writes a backup to the new folder `to`; calls `waiting` before it waits for a release or a question.
///
/// Guarantee: the backup holds every release and answer that its ledger names, every file that its manifest names, and
/// no file of the key folder. A month's rows and people are encrypted under that month's backup key alone.
///
/// # Errors
/// `B01` when `to` exists or is inside the instance; `B05` when the folder never stands still; the errors of a damaged
/// ledger or vault; a fault of the machine. There is no folder `to` then.
pub fn make(instance: &Instance, to: &Path, clock: &dyn Clock, waiting: &dyn Fn()) -> Result<Made> {
    let to = place::outside(instance, to)?;
    if to.exists() {
        return Err(Error::input(Code::B01, "the destination exists already")
            .at(to.display())
            .remedy("give each backup a new name, such as its date"));
    }
    // An earlier program may go on working in a folder of its format, and would leave the record behind.
    if instance.config.format == CURRENT {
        // The record begins once the ledger has an anchor.
        drop(hold_ledger(instance, waiting)?);
        record_rights(instance)?;
    }
    let partial = to.with_added_extension("partial");
    private_folder(&partial)?;
    let _claim = place::claim(&partial)?;
    let attempt = || clear(&partial).and_then(|()| copy(instance, &partial, clock, waiting));
    let mut made = attempt();
    for _ in 1..ATTEMPTS {
        if made.as_ref().is_err_and(|it| it.code() == Code::B05) {
            made = attempt();
        }
    }
    let made = made.inspect_err(|_| drop(clear(&partial).map(|()| fs::remove_dir(&partial))))?;
    place::sync(&partial)?;
    place::rename(&partial, &to)?;
    Ok(Made { folder: to, ..made })
}

/// Removes the archives of an earlier attempt.
fn clear(partial: &Path) -> Result<()> {
    let is_archive = |it: &&PathBuf| it.extension().is_some_and(|it| it == "age");
    place::list(partial)?.iter().filter(is_archive).try_for_each(|it| place::remove(it))
}

/// One attempt.
fn copy(instance: &Instance, to: &Path, clock: &dyn Clock, waiting: &dyn Fn()) -> Result<Made> {
    let (root, keys) = (&instance.root, place::resolved(&instance.keys_dir()?)?);
    let _reading = Reading::begin(instance)?;
    let ledger = hold_ledger(instance, waiting)?;
    let manifest = fs::read(root.join(MANIFEST)).ok();
    let vault = Vault::open(instance)?;
    let index = index(instance, &vault, ledger.history().entries().len(), clock.now())?;
    let identity = key::read_or_make(&key::main(&keys))?;
    let mut main = Writer::create(&to.join(index::MAIN), Secret::Identity(&identity))?;
    let json = serde_json::to_vec(&index).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    main.bytes(Path::new(INDEX), &json, index.made.as_second())?;
    let mut walk = Walk { instance, keys: &keys, archive: &mut main, published: Vec::new() };
    let parts = place::list(root)?;
    parts.iter().try_for_each(|it| walk.visit(it))?;
    let published = walk.published;
    if fs::read(root.join(MANIFEST)).ok() != manifest {
        return Err(changed(&root.join(MANIFEST)));
    }
    drop(ledger);

    for name in &published {
        let path = root.join(name);
        let file = open(&path)?.ok_or_else(|| changed(&path))?;
        main.file(name, &file)?.ok_or_else(|| changed(&path))?;
    }
    if let Some(manifest) = &manifest {
        main.bytes(Path::new(MANIFEST), manifest, index.made.as_second())?;
    }
    copy_vault(&vault, None, &mut main)?;
    let mut bytes = main.finish()?;
    for month in vault.periods()? {
        let identity = key::read_or_make(&life::backup_key(&keys, month))?;
        let path = to.join(index::archive_of(month));
        let mut archive = Writer::create(&path, Secret::Identity(&identity))?;
        copy_vault(&vault, Some(month), &mut archive)?;
        bytes += archive.finish()?;
    }
    let parts = parts.iter().filter(|it| **it != instance.vault_dir());
    let parts = parts.filter_map(|it| Some(it.file_name()?.display().to_string())).collect();
    let Index { made, entries, months, .. } = index;
    Ok(Made { folder: to.to_owned(), made, entries, months, parts, bytes })
}

fn index(instance: &Instance, vault: &Vault, entries: usize, now: Timestamp) -> Result<Index> {
    let destroyed = life::list(instance)?.into_iter().filter_map(|it| {
        // A crash may have left a tombstone without its date.
        Some((it.period, it.destroyed_on?.parse().unwrap_or_default()))
    });
    Ok(Index {
        format: instance.config.format,
        made: Timestamp::from_second(now.as_second()).unwrap_or(now),
        folder: instance.root.display().to_string(),
        entries: entries.try_into().unwrap_or(u64::MAX),
        months: vault.manifest().periods.keys().cloned().collect(),
        destroyed: destroyed.collect::<BTreeMap<_, _>>(),
    })
}

/// Copies the vault's files of one month, or of none, and holds each against its digest.
fn copy_vault(vault: &Vault, month: Option<Period>, archive: &mut Writer) -> Result<()> {
    let mut seen = BTreeSet::new();
    let is_wanted =
        |it: &&Stored| index::month_of(&it.file) == month && seen.insert(it.file.clone());
    for stored in vault.manifest().stored().filter(is_wanted) {
        let path = vault.present(stored)?;
        let file = File::open(&path).map_err(|cause| io_error("read", &path, &cause))?;
        let digest = archive.file(&Path::new("vault").join(&stored.file), &file)?;
        if digest.is_none_or(|it| it.to_hex().as_str() != stored.hash) {
            return Err(damaged(&path, "a file has changed since it was stored"));
        }
    }
    Ok(())
}

/// Goes through the data folder, whatever it holds, and follows links.
struct Walk<'walk> {
    instance: &'walk Instance,
    keys: &'walk Path,
    archive: &'walk mut Writer,
    /// The files of releases and answers, which are copied later.
    published: Vec<PathBuf>,
}

impl Walk<'_> {
    fn visit(&mut self, path: &Path) -> Result<()> {
        let instance = self.instance;
        let name = path.strip_prefix(&instance.root).unwrap_or(path);
        let (real, about) = match path.canonicalize().and_then(|it| Ok((it, path.metadata()?))) {
            // A temporary file of another command.
            Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(()),
            found => found.map_err(|cause| io_error("read", path, &cause))?,
        };
        if real.starts_with(self.keys) {
            return Err(Error::input(Code::B01, "a link in the data folder leads to the keys")
                .at(path.display())
                .remedy("remove the link: a backup must not hold keys"));
        }
        if about.is_dir() {
            self.archive.folder(name)?;
            let inside = if path == instance.vault_dir() { Vec::new() } else { place::list(path)? };
            return inside.iter().try_for_each(|it| self.visit(it));
        }
        let extension = path.extension().and_then(|it| it.to_str()).unwrap_or_default();
        if !about.is_file() || extension.starts_with("sqlite-") {
            return Ok(());
        }
        if path.starts_with(instance.releases_dir()) || path.starts_with(instance.answers_dir()) {
            self.published.push(name.to_owned());
        } else if extension == "sqlite" && about.len() > 0 {
            self.archive.bytes(name, &database(path)?, about.mtime())?;
        } else if let Some(file) = open(path)? {
            self.archive.file(name, &file)?.ok_or_else(|| changed(path))?;
        }
        Ok(())
    }
}

/// The file at `path`, unless it has gone.
fn open(path: &Path) -> Result<Option<File>> {
    match File::open(path) {
        Err(cause) if cause.kind() == ErrorKind::NotFound => Ok(None),
        opened => opened.map(Some).map_err(|cause| io_error("read", path, &cause)),
    }
}

/// An SQLite database between two of its transactions; its journal is not needed then.
fn database(path: &Path) -> Result<Vec<u8>> {
    let read = || -> rusqlite::Result<Vec<u8>> {
        // A reader needs the right to write, to undo the transaction of a command that was killed.
        let mut connection = Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_WRITE)?;
        connection.busy_timeout(Duration::from_secs(10))?;
        connection.execute_batch("BEGIN")?;
        connection.query_row("SELECT count(*) FROM sqlite_schema", [], |_| Ok(()))?;
        connection.serialize(MAIN_DB).map(|it| it.to_vec())
    };
    read().map_err(|cause| {
        Error::fault(Code::A04, format!("the database cannot be copied: {cause}"))
            .at(path.display())
    })
}

fn changed(path: &Path) -> Error {
    let what = format!("the data folder changed during each of {ATTEMPTS} attempts to copy it");
    Error::fault(Code::B05, what).at(path.display()).remedy("run the backup again")
}
