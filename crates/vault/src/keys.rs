//! Secret keys, outside the instance's folder.
//!
//! A key is made once, readable by its owner alone, and durable before it is used. Destroying a
//! pseudonym key makes its period unlinkable ([`life`]). No key here can be printed, compared or serialised.

pub mod life;
mod marks;
mod tables;
mod today;

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;

use error::Code;
use ledger::CheckpointSigner;
use privacy::{Entropy, SystemEntropy};
use publication::Period;

use crate::instance::Instance;
use error::{Error, Result, io_error};
use marks::Mark;

pub use marks::check_folder;
pub use tables::{RetentionClass, RetentionClass as Kept, StayKey, TableKeys};
pub use today::Today;

/// The key of a period's pseudonyms.
pub struct PseudonymKey([u8; 32]);

/// The secret of a period from which the bounding key of each plan is derived.
pub struct BoundingSecret([u8; 32]);

impl PseudonymKey {
    /// The key of `period`, made when it is not there.
    ///
    /// # Errors
    /// `I48` when it was destroyed; a fault when it cannot be read, is damaged or cannot be made.
    pub fn of(instance: &Instance, period: Period) -> Result<Self> {
        life::check_not_destroyed(&instance.keys_dir()?, period)?;
        marked(instance, &format!("pseudonym-{period}.key")).map(Self)
    }

    /// The key of `period`, or, when it was not made yet, a temporary key that is never stored.
    ///
    /// # Errors
    /// As [`Self::of`].
    pub fn or_passing(instance: &Instance, period: Period) -> Result<Self> {
        life::check_not_destroyed(&instance.keys_dir()?, period)?;
        Self::made_or_passing(instance, &format!("pseudonym-{period}.key"))
    }

    /// The same of the key of the objectors.
    ///
    /// # Errors
    /// As [`Self::of_objectors`].
    #[doc(hidden)]
    pub fn of_objectors_or_passing(instance: &Instance) -> Result<Self> {
        Self::made_or_passing(instance, "objectors.key")
    }

    fn made_or_passing(instance: &Instance, name: &str) -> Result<Self> {
        let is_made =
            instance.keys_dir()?.join(name).exists() || Mark::of(instance, name)? == Mark::KeyLost;
        if is_made { marked(instance, name) } else { fresh() }.map(Self)
    }

    /// The key of the list of objectors, of all periods; made when it is not there.
    ///
    /// # Errors
    /// A fault when it cannot be read, is damaged or cannot be made.
    pub fn of_objectors(instance: &Instance) -> Result<Self> {
        marked(instance, "objectors.key").map(Self)
    }

    /// The bytes, for the one function that makes pseudonyms.
    #[must_use]
    pub const fn bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

impl BoundingSecret {
    /// The secret of `period`, made when it is not there.
    ///
    /// # Errors
    /// A fault when the secret cannot be read, is damaged or cannot be made.
    pub fn of(instance: &Instance, period: Period) -> Result<Self> {
        key(instance, &format!("bounding-{period}.key")).map(Self)
    }

    /// The bounding key of the plan with this hash: the same for every retry of one plan.
    #[must_use]
    pub fn for_plan(&self, plan: &[u8; 32]) -> [u8; 16] {
        let mut bounding = [0; 16];
        let digest = blake3::keyed_hash(&self.0, plan);
        for (to, from) in bounding.iter_mut().zip(digest.as_bytes()) {
            *to = *from;
        }
        bounding
    }
}

const CLUSTER: &str = "cluster.key";

/// The secret from which the certificates of a cluster's nodes are signed, made when it is not there.
///
/// # Errors
/// A fault when it cannot be read, is damaged or cannot be made.
pub fn cluster_authority(instance: &Instance) -> Result<[u8; 32]> {
    key(instance, CLUSTER)
}

/// Destroys that secret: no certificate that was signed so far is accepted by nodes that get new ones.
///
/// # Errors
/// A fault of the machine.
pub fn end_cluster_authority(instance: &Instance) -> Result<()> {
    let path = instance.keys_dir()?.join(CLUSTER);
    tables::wipe(&path).or_else(absent_is_fine).map_err(|cause| io_error("destroy", &path, &cause))
}

const CHECKPOINT: &str = "checkpoint.key";

/// Lets a new key sign the ledger where the old one is lost.
///
/// # Errors
/// A fault when that cannot be recorded.
pub fn give_up_checkpoint(instance: &Instance) -> Result<()> {
    if instance.keys_dir()?.join(CHECKPOINT).exists() {
        return Ok(());
    }
    give_up(instance, CHECKPOINT)?;
    // All keys may be lost, so this one is made even in a folder that the data do not recognise.
    marks::write(instance, CHECKPOINT, &read_or_make(instance, CHECKPOINT)?)
}

/// Lets a new key pseudonymise `period` where the old one is lost; the vault must hold nothing of that period.
///
/// # Errors
/// A fault when that cannot be recorded.
pub fn give_up_pseudonyms(instance: &Instance, period: Period) -> Result<()> {
    give_up(instance, &format!("pseudonym-{period}.key"))
}

fn give_up(instance: &Instance, name: &str) -> Result<()> {
    if instance.keys_dir()?.join(name).exists() {
        return Ok(());
    }
    marks::remove(&instance.key_marks_dir().join(name))
}

/// The key that signs the ledger's checkpoints, made when it is not there; the log is named after the instance.
///
/// # Errors
/// A fault when the key cannot be read, is damaged or cannot be made.
pub fn checkpoint_signer(instance: &Instance) -> Result<CheckpointSigner> {
    let seed = marked(instance, CHECKPOINT)?;
    CheckpointSigner::new(&instance.config.name, &seed)
        .map_err(|cause| Error::fault_from(Code::F19, cause))
}

/// The name of an instance with 12 digits that follow from its signing key, so that no other folder is called so by chance.
///
/// # Errors
/// As [`checkpoint_signer`].
pub fn unique_name(instance: &Instance) -> Result<String> {
    let digest = blake3::hash(checkpoint_signer(instance)?.verifier().to_string().as_bytes());
    Ok(format!("{}-{}", instance.config.name, &digest.to_hex()[..12]))
}

/// A key that identifies people or signs the ledger. It must never change, or one person would count as two.
fn marked(instance: &Instance, name: &str) -> Result<[u8; 32]> {
    match Mark::of(instance, name)? {
        Mark::Matches => read(&instance.keys_dir()?.join(name)),
        Mark::KeyLost => Err(marks::lost(instance, name)),
        Mark::Absent | Mark::Unused => {
            check_folder(instance)?;
            let bytes = read_or_make(instance, name)?;
            marks::write(instance, name, &bytes).map(|()| bytes)
        }
    }
}

/// Checks that the keys under which people are stored exist.
///
/// # Errors
/// `F19` for a key that is missing or different.
pub fn check(instance: &Instance) -> Result<()> {
    let lost = marks::all(instance)?.into_iter().find(|(_, mark)| *mark == Mark::KeyLost);
    lost.map_or(Ok(()), |(name, _)| Err(marks::lost(instance, &name)))
}

/// A key without a mark; it is made only beside the instance's other keys.
fn key(instance: &Instance, name: &str) -> Result<[u8; 32]> {
    if !instance.keys_dir()?.join(name).exists() {
        check_folder(instance)?;
    }
    read_or_make(instance, name)
}

/// Reads a key of 32 bytes, or makes it.
///
/// The file appears complete or not at all: it is written under another name, made durable and
/// linked, so that two processes that start at once end with the same key.
fn read_or_make(instance: &Instance, name: &str) -> Result<[u8; 32]> {
    let folder = instance.keys_dir()?;
    let path = folder.join(name);
    if !path.exists() {
        let draft = folder.join(format!("{name}.{}", std::process::id()));
        let made = make(&draft, &path, &folder);
        fs::remove_file(&draft)
            .or_else(absent_is_fine)
            .map_err(|it| io_error("remove", &draft, &it))?;
        made?;
    }
    read(&path)
}

/// Removes the drafts that killed commands left of keys that exist or were destroyed; a draft may be a copy of its key.
///
/// # Errors
/// A fault when the folder of keys cannot be listed, or a draft cannot be removed.
pub fn sweep(instance: &Instance) -> Result<()> {
    let folder = instance.keys_dir()?;
    let listed = fs::read_dir(&folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    for entry in listed.map_err(|cause| io_error("list", &folder, &cause))? {
        let path = entry.path();
        let key = path.with_extension("");
        let is_draft = key.extension().is_some_and(|it| it == "key")
            && path.extension().and_then(|it| it.to_str()?.parse::<u32>().ok()).is_some();
        if is_draft && (key.exists() || key.with_extension("destroyed").exists()) {
            fs::remove_file(&path)
                .or_else(absent_is_fine)
                .map_err(|it| io_error("remove", &path, &it))?;
        }
    }
    Ok(())
}

fn make(draft: &Path, path: &Path, folder: &Path) -> Result<()> {
    let bytes = fresh()?;
    let write = || {
        let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(draft)?;
        file.write_all(&bytes)?;
        file.sync_all()?;
        match fs::hard_link(draft, path) {
            // Another process made the key first, and may have swept this draft since.
            Err(_) if path.exists() => Ok(()),
            linked => linked,
        }?;
        File::open(folder)?.sync_all()
    };
    write().map_err(|cause| io_error("write a key", path, &cause))
}

/// A secret for one purpose of people's requests; it is derived from the key of the list of objectors.
///
/// # Errors
/// As [`PseudonymKey::of_objectors`].
pub fn secret_for(instance: &Instance, purpose: &'static str) -> Result<[u8; 32]> {
    Ok(blake3::derive_key(purpose, PseudonymKey::of_objectors(instance)?.bytes()))
}

/// 128 random bits in hexadecimal.
///
/// # Errors
/// A fault when the system's generator fails.
pub fn random_name() -> Result<String> {
    let bits = fresh()?;
    let word = bits.iter().take(16).fold(0_u128, |word, byte| word << 8 | u128::from(*byte));
    Ok(format!("{word:032x}"))
}

/// 256 bits from the operating system.
pub(crate) fn fresh() -> Result<[u8; 32]> {
    let mut entropy = SystemEntropy::new().map_err(|it| Error::fault(Code::F07, it.to_string()))?;
    let mut bytes = [0; 32];
    for word in bytes.as_chunks_mut::<8>().0 {
        let drawn = entropy.next_u64().map_err(|it| Error::fault(Code::F07, it.to_string()))?;
        word.copy_from_slice(&drawn.to_le_bytes());
    }
    Ok(bytes)
}

fn absent_is_fine(cause: io::Error) -> io::Result<()> {
    if cause.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(cause) }
}

fn read(path: &Path) -> Result<[u8; 32]> {
    let mut bytes = [0; 32];
    let mut file = File::open(path).map_err(|cause| io_error("read a key", path, &cause))?;
    let length = file.metadata().map_err(|cause| io_error("read a key", path, &cause))?.len();
    if length != 32 {
        return Err(Error::fault(Code::F19, "the key file is damaged")
            .at(path.display())
            .allowed("32 bytes")
            .remedy(
                "restore it from a backup; without it no further rows of the month can be loaded",
            ));
    }
    file.read_exact(&mut bytes).map_err(|cause| io_error("read a key", path, &cause))?;
    Ok(bytes)
}
