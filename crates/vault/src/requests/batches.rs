//! The receipts of requests, in daily batches: `DIR/requests/open.jsonl` becomes `DIR/requests/<day>.jsonl`.
//!
//! A closed batch never changes, and the ledger has its root. Whoever has a receipt gets the path to that root, and
//! learns nothing of other receipts (`ledger::ReceiptBatch`).

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use error::Code;
use ledger::{History, ReceiptBatch, ReceiptPath, Record};
use serde::{Deserialize, Serialize};

use super::{Request, SubjectReceipt};
use crate::instance::{Instance, listed, private_folder};
use crate::keys::secret_for;
use error::{Error, Result, io_error};

/// The batch that takes new receipts.
const OPEN: &str = "open";

/// A request that was carried out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Logged {
    /// Its receipt.
    pub receipt: String,
    /// What was asked for.
    pub request: Request,
    /// When it took effect.
    pub at: String,
    /// The day on which its batch was closed; none before that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
}

/// A receipt that somebody looked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Found {
    /// The receipt.
    pub receipt: String,
    /// What was asked for.
    pub request: Request,
    /// When it took effect.
    pub at: String,
    /// The proof that the ledger covers it; none until the next daily root.
    pub proof: Option<Proof>,
}

/// The proof that a receipt is under a root in the ledger (RFC 6962 §2.1.1).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Proof {
    /// The day of the root.
    pub day: String,
    /// The position of its entry in the ledger.
    pub entry: u64,
    /// The root, in base 64.
    pub root: String,
    /// The text that is hashed: receipt, request and time.
    pub leaf: String,
    /// The position of the leaf, from 0.
    pub index: u64,
    /// The number of leaves.
    pub size: u64,
    /// The sibling hashes from the leaf upwards, in base 64.
    pub path: Vec<String>,
}

impl Logged {
    fn leaf(&self) -> String {
        format!("{} {} {}", self.receipt, self.request.word(), self.at)
    }
}

/// Adds the receipts of requests to the open batch, durably.
///
/// # Errors
/// A fault when it cannot be written.
pub fn log(instance: &Instance, done: &[SubjectReceipt]) -> Result<()> {
    let mut lines = String::new();
    for it in done {
        let Some(receipt) = it.receipt.clone() else { continue };
        let logged = Logged { receipt, request: it.request, at: it.at.clone(), day: None };
        let line = serde_json::to_string(&logged).map_err(|it| Error::fault_from(Code::F20, it))?;
        // The line break comes first, so that a line which a power failure cut short spoils no other.
        lines += &format!("\n{line}");
    }
    let _lock = lock(instance)?;
    append(instance, &lines)
}

/// Closes the open batch as that of `day`, unless that day has one; returns the days of all closed batches.
///
/// # Errors
/// A fault when it cannot be renamed.
pub fn close(instance: &Instance, day: &str) -> Result<Vec<String>> {
    let _lock = lock(instance)?;
    let closed = path(instance, day);
    if !closed.exists() {
        append(instance, "")?;
        let renamed = fs::rename(path(instance, OPEN), &closed);
        let renamed = renamed.and_then(|()| File::open(folder(instance))?.sync_all());
        renamed.map_err(|cause| io_error("write", &closed, &cause))?;
    }
    Ok(names(instance)?.into_iter().filter(|it| it != OPEN).collect())
}

/// The root of the closed batch of `day`, in base 64.
///
/// # Errors
/// A fault when the batch cannot be read.
pub fn root(instance: &Instance, day: &str) -> Result<String> {
    Ok(batch(instance, day)?.root())
}

/// Every request that has a receipt, the oldest first; for the operator alone.
///
/// # Errors
/// A fault when a batch cannot be read.
pub fn list(instance: &Instance) -> Result<Vec<Logged>> {
    let _lock = lock(instance)?;
    let mut all = Vec::new();
    for name in names(instance)? {
        let day = Some(name.clone()).filter(|it| it != OPEN);
        all.extend(read(instance, &name)?.into_iter().map(|it| Logged { day: day.clone(), ..it }));
    }
    Ok(all)
}

/// A receipt with its proof, for whoever has it.
///
/// # Errors
/// `I88` for an unknown receipt; `F08` when its batch is not the one in the ledger; a fault when it cannot be read.
pub fn find(instance: &Instance, history: &History, receipt: &str) -> Result<Found> {
    let wanted = blake3::hash(receipt.trim().to_ascii_lowercase().as_bytes());
    // Digests are compared in constant time.
    let found =
        list(instance)?.into_iter().find(|it| blake3::hash(it.receipt.as_bytes()) == wanted);
    let found = found.ok_or_else(|| {
        Error::input(Code::I88, "there is no such receipt")
            .allowed("the 32 characters of a receipt, from 0-9 and a-f")
            .remedy("check it for typing errors")
    })?;
    let sealed = history.entries().iter().find_map(|entry| match &entry.record {
        Record::Receipts(it) if Some(&it.day) == found.day.as_ref() => Some((entry.place, it)),
        _ => None,
    });
    let proof = sealed.map(|(entry, sealed)| {
        let (batch, leaf) = (batch(instance, &sealed.day)?, found.leaf());
        let own = batch.path(&leaf).filter(|_| batch.root() == sealed.root);
        let changed = || {
            Error::fault(Code::F08, "a batch of receipts differs from its root in the ledger")
                .at(path(instance, &sealed.day).display())
                .remedy("restore the file from a backup")
        };
        let ReceiptPath { index, size, path } = own.ok_or_else(changed)?;
        let (day, root) = (sealed.day.clone(), sealed.root.clone());
        Ok::<_, Error>(Proof { day, entry, root, leaf, index, size, path })
    });
    let proof = proof.transpose()?;
    Ok(Found { receipt: found.receipt, request: found.request, at: found.at, proof })
}

fn batch(instance: &Instance, day: &str) -> Result<ReceiptBatch> {
    let secret = secret_for(instance, "quorate 2026 fillers of receipts")?;
    let leaves = read(instance, day)?.iter().map(Logged::leaf).collect();
    Ok(ReceiptBatch::new(leaves, blake3::keyed_hash(&secret, day.as_bytes()).as_bytes()))
}

fn read(instance: &Instance, name: &str) -> Result<Vec<Logged>> {
    let path = path(instance, name);
    let text = fs::read(&path).map_err(|cause| io_error("read", &path, &cause))?;
    // Nobody was given the receipt of a line that was cut short.
    Ok(text.split(|it| *it == b'\n').filter_map(|it| serde_json::from_slice(it).ok()).collect())
}

fn append(instance: &Instance, text: &str) -> Result<()> {
    let (folder, path) = (folder(instance), path(instance, OPEN));
    private_folder(&folder)?;
    let write = || {
        let mut file = appending(&path)?;
        file.write_all(text.as_bytes())?;
        file.sync_all()?;
        [&folder, &instance.root].into_iter().try_for_each(|it| File::open(it)?.sync_all())
    };
    write().map_err(|cause| io_error("write", &path, &cause))
}

/// The names of the batches, by day; the open one comes last.
fn names(instance: &Instance) -> Result<Vec<String>> {
    let name = |it: PathBuf| Some(it.file_name()?.to_str()?.strip_suffix(".jsonl")?.to_owned());
    Ok(listed(&folder(instance))?.into_iter().filter_map(name).collect())
}

/// The right to change the open batch, until dropped.
fn lock(instance: &Instance) -> Result<File> {
    let path = instance.keys_dir()?.join("requests.lock");
    let locked = appending(&path).and_then(|file| file.lock().map(|()| file));
    locked.map_err(|cause| io_error("lock", &path, &cause))
}

fn appending(path: &Path) -> io::Result<File> {
    OpenOptions::new().create(true).append(true).mode(0o600).open(path)
}

fn folder(instance: &Instance) -> PathBuf {
    instance.root.join("requests")
}

fn path(instance: &Instance, name: &str) -> PathBuf {
    folder(instance).join(format!("{name}.jsonl"))
}
