//! The backup of the keys: one file under a passphrase, kept apart from the backups of the data.
//!
//! It holds keys and tombstones, and never the anchor: an old anchor beside an old ledger would look intact, and return
//! what was spent since. The key folder remembers what the file holds, so that commands can say when it is out of date.

use std::collections::BTreeMap;
use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use access::Accounts;
use engine::run::of_access;
use error::{Code, Error, Result, io_error};
use serde::{Deserialize, Serialize};
use vault::Vault;
use vault::clock::Clock;
use vault::instance::{Instance, private_folder};
use vault::keys::{PseudonymKey, RetentionClass, checkpoint_signer, life};
use vault::lock::Reading;
use zeroize::Zeroizing;

use crate::age::Secret;
use crate::archive::{Reader, Writer, damaged};
use crate::{key, place};

/// 20 characters: about four random words. Whoever has the file can guess without a limit.
const PASSPHRASE_MIN: usize = 20;

/// What the last backup of the keys holds; in the key folder.
const RECORD: &str = "saved.json";

/// Files of a key folder, by name.
type Keys = BTreeMap<String, Zeroizing<Vec<u8>>>;

#[derive(Default, Serialize, Deserialize)]
struct Record {
    file: Option<String>,
    /// A keyed digest of each key, by name.
    marks: BTreeMap<String, String>,
}

/// How the last backup of the keys differs from the key folder.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Custody {
    /// Where it was written or read; none if there never was one.
    pub file: Option<String>,
    /// Keys that it lacks: they are lost with the machine.
    pub unsaved: Vec<String>,
    /// Keys that were destroyed, and that it still holds.
    pub outlived: Vec<String>,
}

/// Compares the key folder with its last backup.
///
/// # Errors
/// A fault when the key folder cannot be read.
pub fn of(instance: &Instance) -> Result<Custody> {
    let folder = instance.keys_dir()?;
    let record = fs::read(folder.join(RECORD)).unwrap_or_default();
    let Record { file, marks: saved } = serde_json::from_slice(&record).unwrap_or_default();
    let present = marks(&read_folder(&folder)?);
    let only_in = |these: &BTreeMap<String, String>, those: &BTreeMap<String, String>| {
        let own = these.iter().filter(|(name, mark)| those.get(*name) != Some(*mark));
        own.map(|it| it.0.clone()).collect()
    };
    Ok(Custody { file, unsaved: only_in(&present, &saved), outlived: only_in(&saved, &present) })
}

/// Writes all keys to the file `to`, and returns their names. An earlier backup of these keys under the same passphrase
/// is replaced atomically, so that it does not keep destroyed keys.
///
/// # Errors
/// `B06` when the passphrase is short or not that of the earlier file; `B01` when `to` is inside the instance or holds
/// other keys; `F19` when a key is lost; a fault of the machine.
pub fn save(
    instance: &Instance,
    to: &Path,
    passphrase: &str,
    clock: &dyn Clock,
) -> Result<Vec<String>> {
    if passphrase.chars().count() < PASSPHRASE_MIN {
        return Err(Error::input(Code::B06, "the passphrase is too short")
            .allowed(format!("{PASSPHRASE_MIN} characters or more, such as six random words")));
    }
    let (to, folder) = (place::outside(instance, to)?, instance.keys_dir()?);
    // A file with all keys must not be replaced by one that lacks some.
    vault::keys::check(instance)?;
    make_ahead(instance, &folder)?;
    let keys = read_folder(&folder)?;
    if to.exists() && read_file(&to, passphrase)?.get(key::MAIN) != keys.get(key::MAIN) {
        return Err(Error::input(Code::B01, "the file holds the keys of another instance")
            .at(to.display())
            .remedy("choose another name"));
    }
    let partial = to.with_added_extension("partial");
    let mut archive = Writer::create(&partial, Secret::Passphrase(passphrase))?;
    for (name, bytes) in &keys {
        archive.bytes(Path::new(name), bytes, clock.now().as_second())?;
    }
    archive.finish()?;
    place::rename(&partial, &to)?;
    remember(&folder, &to, &keys)?;
    Ok(keys.into_keys().collect())
}

/// Makes the key folder `into` from the file `from`, and returns the names of its files. It has no anchor.
///
/// # Errors
/// `B06` for a wrong passphrase; `B02` for a damaged file; `B01` when `into` holds other keys; a fault of the machine,
/// after which it may be run again.
pub fn load(from: &Path, into: &Path, passphrase: &str) -> Result<Vec<String>> {
    let keys = read_file(from, passphrase)?;
    if read_folder(into)?.iter().any(|(name, bytes)| keys.get(name) != Some(bytes)) {
        return Err(Error::input(Code::B01, "the folder holds other keys, or newer ones")
            .at(into.display())
            .allowed("a new or empty folder"));
    }
    private_folder(into)?;
    keys.iter().try_for_each(|(name, bytes)| key::put(&into.join(name), bytes))?;
    remember(into, &place::resolved(from)?, &keys)?;
    Ok(keys.into_keys().collect())
}

/// Makes the keys that would otherwise be made at their first use, so that only a new month outdates the file.
fn make_ahead(instance: &Instance, folder: &Path) -> Result<()> {
    checkpoint_signer(instance)?;
    PseudonymKey::of_objectors(instance)?;
    Accounts::open(&instance.root, folder).map_err(of_access)?;
    key::read_or_make(&key::main(folder))?;
    // A purge waits, and then destroys the keys of its months.
    let _reading = Reading::begin(instance)?;
    let vault = Vault::open(instance)?;
    vault.periods()?.into_iter().try_for_each(|month| {
        // The earlier file may have the only copy of a key that is lost.
        vault.keys(month, &RetentionClass::ALL)?;
        key::read_or_make(&life::backup_key(folder, month)).map(drop)
    })
}

/// The name of a key or a tombstone.
fn name(path: &Path) -> Option<String> {
    path.extension().filter(|it| *it == "key" || *it == "destroyed")?;
    Some(path.file_name()?.to_str()?.to_owned())
}

fn read_folder(folder: &Path) -> Result<Keys> {
    let mut keys = Keys::new();
    for path in place::list(folder)? {
        let Some(name) = name(&path) else { continue };
        match fs::read(&path) {
            Ok(bytes) => drop(keys.insert(name, Zeroizing::new(bytes))),
            // It was destroyed just now.
            Err(cause) if cause.kind() == ErrorKind::NotFound => {}
            Err(cause) => return Err(io_error("read a key", &path, &cause)),
        }
    }
    Ok(keys)
}

fn read_file(path: &Path, passphrase: &str) -> Result<Keys> {
    let archive = Reader::open(path, Secret::Passphrase(passphrase))?.ok_or_else(|| {
        Error::input(Code::B06, "the passphrase does not open this backup of the keys")
            .at(path.display())
            .remedy("give the passphrase of this file; a new passphrase needs a new file")
    })?;
    let mut keys = Keys::new();
    archive.each(|entry| match name(entry.name) {
        Some(name) => entry.bytes.read_to_end(keys.entry(name).or_default()).map(drop),
        None => Ok(()),
    })?;
    if keys.contains_key(key::MAIN) { Ok(keys) } else { Err(damaged(path, "it holds no keys")) }
}

/// A digest of each key whose loss or survival matters. A bounding secret is simply made again, and links nobody.
fn marks(keys: &Keys) -> BTreeMap<String, String> {
    let matters = |name: &str| {
        Path::new(name).extension().is_some_and(|it| it == "key") && !name.starts_with("bounding-")
    };
    let mark = |key: &[u8]| blake3::Hash::from(blake3::derive_key("quorate saved key", key));
    let keys = keys.iter().filter(|it| matters(it.0));
    keys.map(|(name, key)| (name.clone(), mark(key).to_string())).collect()
}

fn remember(folder: &Path, file: &Path, keys: &Keys) -> Result<()> {
    let record = Record { file: Some(file.display().to_string()), marks: marks(keys) };
    let json = serde_json::to_vec(&record).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    let path = folder.join(RECORD);
    // A torn record reads as none, which asks for a new backup.
    fs::write(&path, json).map_err(|cause| io_error("write", &path, &cause))
}
