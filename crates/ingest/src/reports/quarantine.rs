//! The quarantine: rejected rows that may still be loaded, recorded by file and row number, never by content.
//!
//! `quarantine/<batch>/index.json` names files by their digest and points at bitmaps of row numbers; `<reason>.csv` in
//! the same folder lists the first locations for human readers. The rows stay in the operator's files: a replay reads
//! them there again, once the customer record, the topology or the mapping was corrected. Rows that are still rejected
//! stay under the same batch, in `quarantine/<batch>.<n>/` of the n-th replay.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::BufReader;
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use roaring::RoaringTreemap;
use serde::{Deserialize, Serialize};

use crate::readers::tally::Tally;
use crate::record::rejection::Reason;
use crate::record::schema::Class;
use crate::sources::discovery::{FileId, SourceFile};
use support::replace_file;
use vault::Vault;
use vault::instance::Instance;

const INDEX: &str = "index.json";

/// The quarantined rows of one batch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Quarantine {
    /// The batch that they came with.
    pub batch: String,
    /// The period that it was for.
    pub period: String,
    /// The files that they are in.
    pub files: Vec<WaitingFile>,
}

/// The quarantined rows of one file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WaitingFile {
    /// What the file was called.
    pub file: String,
    /// The mapping that claimed it.
    pub mapping: String,
    /// BLAKE3 of its bytes, in hexadecimal.
    pub hash: String,
    /// How many rows are quarantined, by reason.
    pub rows: BTreeMap<String, u64>,
    /// How many rows the file has.
    pub read: u64,
    /// The bitmap of their numbers, from 1.
    bitmap: String,
    /// The folder that records them.
    #[serde(skip)]
    folder: String,
}

impl Quarantine {
    /// The quarantined rows of every batch that is in the vault, oldest first.
    ///
    /// # Errors
    /// A fault when the quarantine cannot be read.
    pub fn list(instance: &Instance) -> Result<Vec<Self>> {
        let vault = Vault::open(instance)?;
        let mut all: Vec<Self> = Vec::new();
        for name in vault.manifest().periods.values().flat_map(|it| &it.batches) {
            let Some(own) = Self::read_folder(instance, name)? else { continue };
            let Some(batch) = all.iter_mut().find(|it| it.batch == own.batch) else {
                all.push(own);
                continue;
            };
            // The last entry for a file wins: an earlier one is left when a replay was cut short.
            let same = |it: &WaitingFile| own.files.iter().any(|own| own.is(&it.mapping, &it.hash));
            batch.files.retain(|it| !same(it));
            batch.files.extend(own.files);
        }
        Ok(all)
    }

    /// The quarantined rows of one batch; `None` when there are none.
    ///
    /// # Errors
    /// A fault when it cannot be read.
    pub fn read(instance: &Instance, batch: &str) -> Result<Option<Self>> {
        Ok(Self::list(instance)?.into_iter().find(|it| it.batch == batch))
    }

    fn read_folder(instance: &Instance, name: &str) -> Result<Option<Self>> {
        let path = instance.quarantine_dir().join(name).join(INDEX);
        let text = match fs::read_to_string(&path) {
            Err(cause) if cause.kind() == std::io::ErrorKind::NotFound => return Ok(None),
            text => text.map_err(|cause| io_error("read", &path, &cause))?,
        };
        let mut whole: Self = serde_json::from_str(&text).map_err(|_| damaged(&path))?;
        whole.files.iter_mut().for_each(|it| name.clone_into(&mut it.folder));
        Ok(Some(whole))
    }

    /// Restricts each of `files` to its quarantined rows, and drops the files that have none. Opt-out lists stay,
    /// since rows are loaded only beside a fresh one.
    ///
    /// # Errors
    /// `I55` when none of them has quarantined rows; a fault when a bitmap is damaged.
    pub fn choose(&self, instance: &Instance, files: Vec<SourceFile>) -> Result<Vec<SourceFile>> {
        let folder = instance.quarantine_dir();
        let (mut chosen, mut lists) = (Vec::new(), Vec::new());
        for mut file in files {
            let own = self.files.iter().find(|it| it.is(&file.mapping.name, &file.hash));
            if let Some(waiting) = own {
                let path = folder.join(&waiting.folder).join(&waiting.bitmap);
                file.replay(read_bitmap(&path)?, waiting.read);
                chosen.push(file);
            } else if file.mapping.class == Class::OptOut {
                lists.push(file);
            }
        }
        if chosen.is_empty() {
            let names: Vec<&str> = self.files.iter().map(|it| it.file.as_str()).collect();
            let what = format!("batch {} has no quarantined rows of these files", self.batch);
            return Err(Error::input(Code::I55, what)
                .allowed(format!("the files as they were loaded: {}", names.join(", "))));
        }
        chosen.append(&mut lists);
        Ok(chosen)
    }

    /// Forgets the rows of files that were read again, by mapping and digest; those that are still rejected stay in the
    /// folder of their replay.
    ///
    /// # Errors
    /// A fault when an index cannot be written.
    pub(crate) fn forget(self, instance: &Instance, replayed: &[FileId]) -> Result<()> {
        let mut folders: Vec<&str> = self.files.iter().map(|it| it.folder.as_str()).collect();
        folders.sort_unstable();
        folders.dedup();
        for name in folders {
            let folder = instance.quarantine_dir().join(name);
            let Some(mut own) = Self::read_folder(instance, name)? else { continue };
            own.files.retain(|it| !replayed.iter().any(|id| it.is(&id.mapping, &id.hash)));
            if own.files.is_empty() {
                fs::remove_dir_all(&folder).map_err(|cause| io_error("remove", &folder, &cause))?;
            } else {
                own.write_index(&folder)?;
            }
        }
        Ok(())
    }

    /// Forgets rows that waited for another month alone, of files that this month has read.
    ///
    /// # Errors
    /// A fault when an index cannot be read or written.
    pub(crate) fn forget_hours(instance: &Instance, read: &[FileId]) -> Result<()> {
        let waits = |it: &&WaitingFile| {
            it.rows.keys().all(|it| it == Reason::OutsidePeriod.name())
                && read.iter().any(|id| it.is(&id.mapping, &id.hash))
        };
        for batch in if read.is_empty() { Vec::new() } else { Self::list(instance)? } {
            let own = batch.files.iter().filter(waits);
            let own: Vec<_> = own.map(|it| FileId::new(&it.mapping, &it.hash)).collect();
            if !own.is_empty() {
                batch.forget(instance, &own)?;
            }
        }
        Ok(())
    }

    /// Forgets the rows of earlier versions of files that have replaced their days.
    ///
    /// # Errors
    /// A fault when an index cannot be read or written.
    pub(crate) fn forget_versions(instance: &Instance, files: &[SourceFile]) -> Result<()> {
        let is_superseded = |waiting: &&WaitingFile| {
            let mut versions =
                files.iter().filter(|file| file.is_version_of(&waiting.mapping, &waiting.file));
            versions.clone().next().is_some()
                && versions.all(|file| file.bytes_hash() != waiting.hash)
        };
        for batch in Self::list(instance)? {
            let superseded = batch.files.iter().filter(is_superseded);
            let superseded: Vec<_> =
                superseded.map(|file| FileId::new(&file.mapping, &file.hash)).collect();
            if !superseded.is_empty() {
                batch.forget(instance, &superseded)?;
            }
        }
        Ok(())
    }

    /// Writes the quarantine of a batch, unless it is empty.
    ///
    /// # Errors
    /// A fault when the folder cannot be written.
    pub fn write(
        folder: &Path,
        batch: &str,
        period: &str,
        files: &[(SourceFile, &Tally)],
    ) -> Result<()> {
        let mut quarantine =
            Self { batch: batch.to_owned(), period: period.to_owned(), files: Vec::new() };
        for (number, (file, tally)) in files.iter().enumerate() {
            let rows = tally.waiting();
            let all: RoaringTreemap = rows.values().flat_map(|it| it.iter()).collect();
            if all.is_empty() {
                continue;
            }
            fs::create_dir_all(folder).map_err(|cause| io_error("create", folder, &cause))?;
            let bitmap = format!("{number}.roaring");
            let path = folder.join(&bitmap);
            File::create(&path)
                .and_then(|out| {
                    all.serialize_into(&out)?;
                    out.sync_all()
                })
                .map_err(|cause| io_error("write", &path, &cause))?;
            quarantine.files.push(WaitingFile {
                file: file.label.clone(),
                mapping: file.mapping.name.clone(),
                hash: file.bytes_hash().to_owned(),
                rows: rows.iter().map(|(why, it)| (why.name().to_owned(), it.len())).collect(),
                read: file.rows_before.unwrap_or(tally.read),
                bitmap,
                folder: String::new(),
            });
        }
        if quarantine.files.is_empty() { Ok(()) } else { quarantine.write_index(folder) }
    }

    fn write_index(&self, folder: &Path) -> Result<()> {
        let path = folder.join(INDEX);
        let text =
            serde_json::to_vec_pretty(self).map_err(|cause| Error::fault_from(Code::F11, cause))?;
        replace_file(&path, text).map_err(|cause| io_error("write", &path, &cause))
    }
}

impl WaitingFile {
    fn is(&self, mapping: &str, hash: &str) -> bool {
        self.mapping == mapping && self.hash == hash
    }
}

fn read_bitmap(path: &PathBuf) -> Result<RoaringTreemap> {
    let file = File::open(path).map_err(|cause| io_error("read", path, &cause))?;
    RoaringTreemap::deserialize_from(BufReader::new(file)).map_err(|_| damaged(path))
}

fn damaged(path: &Path) -> Error {
    Error::fault(Code::F10, "the quarantine is damaged")
        .at(path.display())
        .remedy("deliver the rows again in a new file")
}
