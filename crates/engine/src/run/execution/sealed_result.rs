//! Keeps a paid result safe from a full disk, from its draw until its folder is published.
//!
//! 1. Before anything is charged, [`Reservation::make`] sets space aside in the file `sealed/result`.
//! 2. After the draw, [`Reservation::seal`] puts all of the result there, compressed. That needs no further space.
//! 3. [`SealedResult::deliver`] writes the folder, has the ledger record it, and removes `sealed`. It draws nothing, so it can
//!    be repeated: if it fails, the ledger's next writer does it again before anything else (`recovery.rs`).
//!
//! Only the ledger's one writer makes a result, so there is one at most. It holds released figures alone.
//! Source: privacy model §8 (write-ahead).

use std::io::{BufRead, BufReader, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use ledger::disk::Disk;
use ledger::{Charge, Correction, History, Ledger, Record, State};
use planning::plan::PrivatePlan;
use publication::Manifest;
use serde::{Deserialize, Serialize};
use vault::books::ledger_error;
use vault::instance::SEALED;

use crate::governance::own_releases::versions;
use crate::publish::{Draft, Files, recover};

const FILE: &str = "result";

/// Zstandard's quickest level: the file is seldom read.
const COMPRESSION: i32 = 1;

/// 50,000: about the most cells that a table publishes.
const PUBLISHED_MOST: u64 = 50_000;

/// 500 MB: of large code lists, most cells are hidden and take almost no space.
const SPACE_MOST: u64 = 500_000_000;

/// The space for the result of a plan, in bytes. It follows from the plan alone, so a refusal tells nothing of records.
///
/// Compressed, one published row takes up to 250 bytes in all files of a product, and far less in the one file of an answer.
/// The rest is for the manifest, the code lists and, with a page, its 200 kB of script and the outlines of a country.
pub(crate) fn space_for(plan: &PrivatePlan, lists_hidden: bool, has_page: bool) -> u64 {
    let (fixed, of_row) = if has_page { (3_000_000, 300) } else { (256_000, 100) };
    let rows = plan.marginals().map(|(family, marginal)| {
        let is_sparse = !lists_hidden || plan.lists_only_published(family, marginal);
        plan.cells(family, marginal).min(if is_sparse { PUBLISHED_MOST } else { u64::MAX })
    });
    let rows = rows.fold(0, u64::saturating_add);
    rows.saturating_mul(of_row).saturating_add(fixed).min(SPACE_MOST)
}

/// Space for one result. Unless that is sealed, the space is given back when this is dropped.
pub(crate) struct Reservation<'disk> {
    disk: &'disk dyn Disk,
    folder: PathBuf,
    is_used: bool,
}

/// What the ledger is told once a result has its folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Recording {
    Publication,
    /// It waits for an officer.
    Hold,
    /// The store of a round: each member's part is recorded when it is cut.
    Nothing,
}

/// Where a result goes.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Destination {
    /// The name of its parent folder in the data folder, such as `releases`.
    pub folder: PathBuf,
    pub recording: Recording,
    /// Why a release is measured again; empty when it is not.
    pub reason: String,
}

/// All that a charge has bought.
pub(crate) struct SealedResult {
    pub destination: Destination,
    pub manifest: Manifest,
    pub files: Files,
}

/// The first line of the file before compression. The bytes of the files follow it, in the order of `lengths`.
#[derive(Serialize, Deserialize)]
struct Header {
    destination: Destination,
    manifest: Manifest,
    lengths: Vec<(String, usize)>,
}

impl<'disk> Reservation<'disk> {
    /// Sets `bytes` aside in the data folder `root`.
    ///
    /// # Errors
    /// A fault when the disk has no such space, or an earlier result still waits.
    pub fn make(disk: &'disk dyn Disk, root: &Path, bytes: u64) -> Result<Self> {
        let folder = root.join(SEALED);
        let refused = |cause: std::io::Error| {
            io_error(&format!("reserve {bytes} bytes"), &root.join(SEALED), &cause)
                .remedy("free some disk space, or let this user write there; nothing was charged")
        };
        disk.create_folder(&folder).map_err(refused)?;
        let reservation = Self { disk, folder, is_used: false };
        disk.reserve(&reservation.folder.join(FILE), bytes).map_err(refused)?;
        Ok(reservation)
    }

    /// Stores a result durably.
    ///
    /// # Errors
    /// A fault when the disk fails.
    pub fn seal(mut self, result: &SealedResult) -> Result<()> {
        let (disk, file) = (self.disk, self.folder.join(FILE));
        disk.append(&file, &result.to_bytes()?)
            .map_err(|cause| io_error("write", &file, &cause))?;
        self.is_used = true;
        // What is left of the reservation is of more use to the folder that comes next.
        let root = self.folder.parent().unwrap_or(Path::new(""));
        disk.reserve(&file, 0)
            .and_then(|()| {
                [&*file, &*self.folder, root].into_iter().try_for_each(|it| disk.sync(it))
            })
            .map_err(|cause| io_error("make durable", &file, &cause))
    }
}

impl Drop for Reservation<'_> {
    fn drop(&mut self) {
        if !self.is_used {
            // If this fails, the ledger's next writer removes it.
            drop(self.disk.remove_folder(&self.folder));
        }
    }
}

impl SealedResult {
    /// The one in the data folder `root`; none if nothing is sealed there, or a killed command has written only a part.
    ///
    /// # Errors
    /// A fault when it cannot be read.
    pub fn read(disk: &dyn Disk, root: &Path) -> Result<Option<Self>> {
        let file = root.join(SEALED).join(FILE);
        match disk.read(&file) {
            Err(cause) if cause.kind() == ErrorKind::NotFound => Ok(None),
            bytes => Ok(Self::from_bytes(&bytes.map_err(|cause| io_error("read", &file, &cause))?)),
        }
    }

    /// The id of that result, without unpacking its files.
    pub fn id_in(disk: &dyn Disk, root: &Path) -> Option<String> {
        let bytes = disk.read(&root.join(SEALED).join(FILE)).ok()?;
        let (header, _) = Header::read(bytes.get(blake3::OUT_LEN..)?)?;
        Some(header.manifest.id)
    }

    /// Removes whatever is sealed in `root`.
    ///
    /// # Errors
    /// A fault when it cannot be removed.
    pub fn discard(disk: &dyn Disk, root: &Path) -> Result<()> {
        let folder = root.join(SEALED);
        if disk.list(&folder).is_err() {
            return Ok(());
        }
        disk.remove_folder(&folder).map_err(|cause| io_error("remove", &folder, &cause))
    }

    /// Publishes it, unless that was done before, and then removes it from `sealed`.
    ///
    /// # Errors
    /// A fault when its folder or the ledger cannot be written. It stays sealed then.
    pub fn deliver(
        &self,
        disk: &dyn Disk,
        root: &Path,
        ledger: &mut Ledger,
        now: &str,
    ) -> Result<()> {
        self.write_folder(disk, root, ledger, now).map_err(|cause| {
            cause.remedy(format!(
                "free some disk space, or correct what else is the cause, and try again: {} is paid for and kept in {}, so \
                 it is not charged again",
                self.manifest.id,
                root.join(SEALED).display()
            ))
        })?;
        Self::discard(disk, root)
    }

    /// Writes its folder and has the ledger record it, if its charge still lacks one.
    ///
    /// # Errors
    /// A fault when the folder or the ledger cannot be written.
    pub fn write_folder(
        &self,
        disk: &dyn Disk,
        root: &Path,
        ledger: &mut Ledger,
        now: &str,
    ) -> Result<()> {
        let (parent, id) = (root.join(&self.destination.folder), &self.manifest.id);
        recover(disk, &parent, ledger.history())?;
        let charge = self.unpublished_charge(ledger.history()).cloned();
        let is_stored =
            self.destination.recording == Recording::Nothing && disk.list(&parent.join(id)).is_ok();
        let Some(charge) = charge.filter(|_| !is_stored) else { return Ok(()) };
        let draft = Draft::start(disk, &parent, id, 0)?;
        let manifest_hash = draft
            .write_files(&self.files, earlier_instalment(ledger.history(), &charge))
            .and_then(|()| draft.seal(&self.manifest))
            .inspect_err(|_| draft.clear())?;
        let supersedes = self.correction(ledger.history(), &charge);
        let entry = ledger::Publication {
            charge: charge.id,
            release: id.clone(),
            manifest_hash,
            supersedes,
        };
        let recorded = match self.destination.recording {
            Recording::Publication => ledger.announce(entry, now),
            Recording::Hold => ledger.hold(entry, now),
            Recording::Nothing => Ok(()),
        };
        recorded.map_err(|cause| ledger_error(&cause))?;
        draft.publish(id).map(drop)
    }

    /// The charge that paid for it, while that has no folder, and the ledger was not restored since.
    fn unpublished_charge<'ledger>(&self, history: &'ledger History) -> Option<&'ledger Charge> {
        let Manifest { ledger_entry, plan_hash, .. } = &self.manifest;
        // The entries that a restored copy lacks may have published it, and then withdrawn it.
        let is_own_or_restoration = |record: &&Record| match record {
            Record::Charge(charge) => charge.id.as_str() == ledger_entry,
            record => matches!(record, Record::Restoration(_)),
        };
        let newest =
            history.entries().iter().map(|entry| &entry.record).rfind(is_own_or_restoration);
        if !matches!(newest, Some(Record::Charge(_))) {
            return None;
        }
        let charged = history.charged().iter().rfind(|it| it.charge.id.as_str() == ledger_entry)?;
        let is_unpublished =
            charged.state == State::Abandoned && history.is_open(&charged.charge.id);
        (is_unpublished && charged.charge.plan_hash == *plan_hash).then_some(&charged.charge)
    }

    /// Unless it answers a question, it supersedes the current release of its month.
    fn correction(&self, history: &History, charge: &Charge) -> Option<Correction> {
        let manifest = &self.manifest;
        // A later instalment changes no figure, so nobody is owed a notice.
        if manifest.series.as_ref().is_some_and(|series| series.charge != manifest.ledger_entry) {
            return None;
        }
        let (_, release) = versions(history, charge, &manifest.id).pop()?;
        let reason = match (self.destination.reason.as_str(), manifest.days()) {
            ("", Some(days)) => format!("other days were loaded: it covers {days}"),
            ("", None) => "it was measured again".to_owned(),
            (reason, _) => reason.to_owned(),
        };
        Some(Correction { release, reason })
    }

    /// The digest of the compressed contents, and then these.
    fn to_bytes(&self) -> Result<Vec<u8>> {
        let files = &self.files.0;
        let lengths = files.iter().map(|(name, bytes)| (name.clone(), bytes.len())).collect();
        let header = Header {
            destination: self.destination.clone(),
            manifest: self.manifest.clone(),
            lengths,
        };
        let compress = || -> std::io::Result<Vec<u8>> {
            let mut encoder = zstd::Encoder::new(Vec::new(), COMPRESSION)?;
            serde_json::to_writer(&mut encoder, &header)?;
            encoder.write_all(b"\n")?;
            files.values().try_for_each(|bytes| encoder.write_all(bytes))?;
            encoder.finish()
        };
        let compressed = compress().map_err(|cause| Error::fault_from(Code::F20, cause))?;
        Ok([blake3::hash(&compressed).as_bytes().as_slice(), &compressed].concat())
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (digest, compressed) = bytes.split_first_chunk::<{ blake3::OUT_LEN }>()?;
        if blake3::hash(compressed) != *digest {
            return None;
        }
        let (Header { destination, manifest, lengths }, mut contents) = Header::read(compressed)?;
        let mut files = Files::default();
        for (name, length) in lengths {
            let mut file = vec![0; length];
            contents.read_exact(&mut file).ok()?;
            files.0.insert(name, file);
        }
        Some(Self { destination, manifest, files })
    }
}

impl Header {
    /// That of compressed contents, and a reader of the rest.
    fn read(compressed: &[u8]) -> Option<(Self, impl Read)> {
        let mut contents = BufReader::new(zstd::Decoder::with_buffer(compressed).ok()?);
        let mut line = String::new();
        contents.read_line(&mut line).ok()?;
        Some((serde_json::from_str(&line).ok()?, contents))
    }
}

/// The newest release of a series in the month of an instalment. Days share the script of their pages only within their
/// month, so that one damaged file spoils no more than that.
fn earlier_instalment<'ledger>(history: &'ledger History, own: &Charge) -> Option<&'ledger str> {
    own.instalment.as_ref()?;
    history.charged().iter().rev().find_map(|charged| match &charged.state {
        State::Published(day)
            if charged.charge.instalment.is_some() && charged.charge.period == own.period =>
        {
            Some(day.release.as_str())
        }
        _ => None,
    })
}
