//! Writes a release folder atomically, and recovers what a killed command left behind.

use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};
use vault::instance::DRAFT;

use error::Code;
use jiff::Timestamp;
use ledger::disk::{Disk, durable_folder};
use ledger::{History, State};
use publication::dimension::Codes;
use publication::{HIDDEN, MISSING, Manifest, Publication, Sheet, Weighted};

use super::Files;
use error::{Error, Result, io_error};
use vault::instance::HELD;

/// A folder that is being written and cannot be seen yet.
pub struct Draft<'disk> {
    disk: &'disk dyn Disk,
    releases: PathBuf,
    path: PathBuf,
}

impl<'disk> Draft<'disk> {
    /// Starts a folder below `releases`, and reserves the given number of bytes.
    ///
    /// # Errors
    /// A fault when the folder cannot be written, or the disk is full.
    pub fn start(
        disk: &'disk dyn Disk,
        releases: &Path,
        name: &str,
        disk_space: usize,
    ) -> Result<Self> {
        let path = releases.join(format!("{DRAFT}{name}"));
        durable_folder(disk, releases)
            .and_then(|()| disk.create_folder(&path))
            .map_err(|cause| io_error("create", &path, &cause))?;
        let draft = Self { disk, releases: releases.to_owned(), path };
        draft.put("manifest.json", &vec![0; disk_space]).inspect_err(|_| draft.clear())?;
        Ok(draft)
    }

    /// Gives the draft the name of its release, and frees the reserved space for the files that follow.
    ///
    /// # Errors
    /// A fault when it cannot be renamed.
    pub fn named(self, id: &str) -> Result<Self> {
        self.put("manifest.json", b"")?;
        let path = self.releases.join(format!("{DRAFT}{id}"));
        let renamed = self.disk.rename(&self.path, &path);
        renamed.map_err(|cause| io_error("rename", &self.path, &cause))?;
        Ok(Self { path, ..self })
    }

    /// Writes the data files and notes their digests in `manifest`.
    ///
    /// # Errors
    /// A fault when one cannot be written.
    pub fn write_data(&self, sheet: &Sheet, codes: &Codes, manifest: &mut Manifest) -> Result<()> {
        let mut files = Files::default();
        files.add_cells(sheet, None, codes, manifest)?;
        self.write_files(&files, None)
    }

    /// Writes the files of the population and notes their digests in `manifest`.
    ///
    /// # Errors
    /// A fault when one cannot be written.
    pub fn write_weighted(
        &self,
        sheet: &Sheet,
        weighted: &Weighted,
        manifest: &mut Manifest,
    ) -> Result<()> {
        let mut files = Files::default();
        files.add_weighted(sheet, weighted, manifest)?;
        self.write_files(&files, None)
    }

    /// Writes the one data file of an answer and notes its digest in `manifest`.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn write_answer(&self, sheet: &Sheet, manifest: &mut Manifest) -> Result<()> {
        self.write("data.csv", &sheet.to_csv()?, manifest)
    }

    /// Writes one file and notes its digest in `manifest`.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn write(&self, name: &str, bytes: &[u8], manifest: &mut Manifest) -> Result<()> {
        let mut files = Files::default();
        files.add(name, bytes, manifest);
        self.write_files(&files, None)
    }

    /// Writes files. If the release `earlier` has the same script for its page, the disk keeps one copy for both.
    pub(crate) fn write_files(&self, files: &Files, earlier: Option<&str>) -> Result<()> {
        for (name, bytes) in &files.0 {
            let equal = earlier
                .filter(|_| name == publication::REPORT_SCRIPT)
                .map(|id| self.releases.join(id).join(name))
                .filter(|file| self.disk.read(file).is_ok_and(|found| found == *bytes));
            if equal.is_none_or(|file| self.disk.link(&file, &self.path.join(name)).is_err()) {
                self.put(name, bytes)?;
            }
        }
        Ok(())
    }

    /// Writes the manifest, last, and makes the whole draft durable; returns the manifest's digest.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn seal(&self, manifest: &Manifest) -> Result<String> {
        let bytes = serde_json::to_vec_pretty(manifest)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        self.put("manifest.json", &bytes)?;
        self.date(&manifest.created)?;
        for folder in [&self.path, &self.releases] {
            sync(self.disk, folder)?;
        }
        Ok(blake3::hash(&bytes).to_hex().to_string())
    }

    /// All files get the minute of the release as their time: real write times would reveal how long the cells took.
    fn date(&self, created: &str) -> Result<()> {
        let wrong = |cause: jiff::Error| Error::fault_from(Code::F02, cause);
        let minute = created.parse::<Timestamp>().map_err(wrong)?.as_second();
        let minute = UNIX_EPOCH + Duration::from_secs(minute.unsigned_abs());
        let files = self.disk.list(&self.path).map_err(|it| io_error("read", &self.path, &it))?;
        for path in files.iter().chain([&self.path]) {
            let dated = self.disk.set_modified(path, minute);
            dated.map_err(|cause| io_error("date", path, &cause))?;
        }
        Ok(())
    }

    /// Makes the folder visible as release `id`.
    ///
    /// # Errors
    /// A fault when it cannot be renamed; the next command finishes it then.
    pub fn publish(self, id: &str) -> Result<PathBuf> {
        let path = self.releases.join(id);
        show(self.disk, &self.path, &path)?;
        sync(self.disk, &self.releases)?;
        Ok(path)
    }

    /// Leaves nothing behind, as far as the disk allows; the next command sweeps up the rest.
    pub fn clear(&self) {
        drop(self.disk.remove_folder(&self.path));
    }

    fn put(&self, name: &str, bytes: &[u8]) -> Result<()> {
        let path = self.path.join(name);
        let written = self.disk.write(&path, bytes).and_then(|()| self.disk.sync(&path));
        written.map_err(|cause| io_error("write", &path, &cause))
    }
}

fn sync(disk: &dyn Disk, folder: &Path) -> Result<()> {
    disk.sync(folder).map_err(|cause| io_error("make durable", folder, &cause))
}

/// Gives a draft that the ledger has recorded its name; a reader may have done so at the same moment.
fn show(disk: &dyn Disk, draft: &Path, path: &Path) -> Result<()> {
    match disk.rename(draft, path) {
        Err(cause) if disk.list(path).is_err() => Err(io_error("publish", draft, &cause)),
        _ => Ok(()),
    }
}

/// Reads the release whose manifest has the digest that the ledger recorded; finishes its folder first where a killed
/// command left it as a draft.
///
/// # Errors
/// `F21` when it is not there; a fault when it differs from what was published.
pub fn read(disk: &dyn Disk, path: &Path, recorded: &str) -> Result<Publication> {
    finish(disk, path, recorded)?;
    Publication::read_on(&|it| disk.read(it), path, Some(recorded))
}

/// The same with only the published rows of its sheet, and without a check of its other files: most cells of a long
/// code list are hidden.
///
/// # Errors
/// As [`read`].
pub(crate) fn read_shown(disk: &dyn Disk, path: &Path, recorded: &str) -> Result<Publication> {
    let manifest = read_manifest(disk, path, recorded)?;
    let file = manifest.file(&|it| disk.read(it), path, "data.csv")?;
    let text = String::from_utf8(manifest.plain(file))
        .map_err(|cause| Error::fault_from(Code::F08, cause))?;
    // The status is the last field of a line.
    let is_shown = |line: &&str| ![HIDDEN, MISSING].iter().any(|it| line.trim_end().ends_with(it));
    let shown: String = text.split_inclusive('\n').filter(is_shown).collect();
    let (sheet, metrics) = (Sheet::from_csv(shown.as_bytes())?, publication::Metrics::default());
    Ok(Publication { path: path.to_owned(), manifest, sheet, metrics })
}

/// The same of the manifest alone.
///
/// # Errors
/// As [`read`].
pub fn read_manifest(disk: &dyn Disk, path: &Path, recorded: &str) -> Result<Manifest> {
    finish(disk, path, recorded)?;
    Manifest::read(&|it| disk.read(it), path, Some(recorded))
}

/// Makes sure that a release which the ledger has recorded can be read: finishes a draft that a killed command left, or
/// moves a folder that was held.
///
/// # Errors
/// `F21` when it exists neither as a release nor as a draft; a fault when it cannot be renamed.
pub(crate) fn finish(disk: &dyn Disk, path: &Path, recorded: &str) -> Result<()> {
    if disk.list(path).is_ok() {
        return Ok(());
    }
    let id = path.file_name().map_or_default(|it| it.to_string_lossy().into_owned());
    let draft = path.with_file_name(format!("{DRAFT}{id}"));
    if digest(disk, &draft).is_some_and(|it| it == recorded) {
        return show(disk, &draft, path);
    }
    if let Some(releases) = path.parent() {
        let held = releases.with_file_name(HELD).join(&id);
        if digest(disk, &held).is_some_and(|it| it == recorded) {
            durable_folder(disk, releases).map_err(|cause| io_error("create", releases, &cause))?;
            return show(disk, &held, path);
        }
    }
    // It may have been finished between the two checks.
    disk.list(path).map(drop).map_err(|_| {
        Error::fault(Code::F21, format!("{id} was published, but its folder is missing"))
            .at(path.display())
            .remedy(format!(
                "restore the folder from a backup; without one, `quorate ledger lost {id} --reason TEXT` allows a \
                 new release, for a new charge"
            ))
    })
}

/// The digest of the manifest in a folder, if there is one.
fn digest(disk: &dyn Disk, folder: &Path) -> Option<String> {
    let bytes = disk.read(&folder.join("manifest.json")).ok()?;
    Some(blake3::hash(&bytes).to_hex().to_string())
}

/// Finishes or removes what a command that was killed left in `releases`.
///
/// A draft whose manifest the ledger has recorded gets its name; any other is removed.
///
/// # Errors
/// A fault when a folder cannot be renamed or removed.
pub fn recover(disk: &dyn Disk, releases: &Path, history: &History) -> Result<()> {
    let found = match disk.list(releases) {
        Err(cause) if cause.kind() == io::ErrorKind::NotFound => return Ok(()),
        found => found.map_err(|cause| io_error("read", releases, &cause))?,
    };
    for path in found {
        let name = path.file_name().and_then(|it| it.to_str()).unwrap_or_default();
        let Some(id) = name.strip_prefix(DRAFT) else { continue };
        let digest = digest(disk, &path);
        let recorded = history.charges().into_iter().any(|it| match it.state {
            State::Published(it) | State::Held(it) => {
                it.release == id && digest.as_ref() == Some(&it.manifest_hash)
            }
            State::Abandoned => false,
        });
        if recorded {
            show(disk, &path, &releases.join(id))?;
            sync(disk, releases)?;
        } else {
            disk.remove_folder(&path).map_err(|cause| io_error("finish", &path, &cause))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use ledger::disk::Machine;
    use ledger::{ChargeRequest, CheckpointSigner, Ledger, PlanHash};
    use tempfile::TempDir;

    use super::*;

    /// A ledger with one charge, published as release `r` with this manifest's digest if any.
    fn history(root: &Path, manifest: Option<&[u8]>) -> History {
        let (dir, anchor) = (root.join("ledger"), root.join("anchor"));
        let signer = CheckpointSigner::new("test", &[1; 32]).unwrap();
        let key = signer.verifier();
        let mut ledger = Ledger::open(&dir, &anchor, signer).unwrap();
        let cost = privacy::Budget { rho: "0.01".parse().unwrap(), ..privacy::Budget::ZERO };
        let request = ChargeRequest {
            strata: None,
            plan: PlanHash([1; 32]),
            subject: "residents".into(),
            period: "2026-10".to_owned(),
            snapshot: String::new(),
            partner: "public".to_owned(),
            cost,
            caps: cost,
        };
        let charge = ledger.charge(request, "now").unwrap().open(&PlanHash([1; 32])).unwrap();
        if let Some(manifest) = manifest {
            let digest = blake3::hash(manifest).to_hex().to_string();
            ledger.publish(&charge, "r", &digest, "now").unwrap();
        }
        drop(ledger);
        History::read(&dir, &anchor, &key).unwrap()
    }

    fn draft(root: &Path, manifest: &[u8]) -> PathBuf {
        let releases = root.join("releases");
        let draft = Draft::start(&Machine, &releases, "r", 100).unwrap();
        draft.put("manifest.json", manifest).unwrap();
        releases
    }

    fn listing(folder: &Path) -> Vec<String> {
        let names = fs::read_dir(folder).unwrap();
        names.map(|it| it.unwrap().file_name().into_string().unwrap()).collect()
    }

    #[test]
    fn a_release_that_the_ledger_recorded_is_published_by_the_next_command() {
        let root = TempDir::new().unwrap();
        let releases = draft(root.path(), b"{}");
        recover(&Machine, &releases, &history(root.path(), Some(b"{}"))).unwrap();
        assert_eq!(listing(&releases), ["r"]);
    }

    #[test]
    fn a_half_written_release_is_removed_and_its_charge_stays_abandoned() {
        let root = TempDir::new().unwrap();
        let releases = draft(root.path(), b"{");
        let history = history(root.path(), None);
        recover(&Machine, &releases, &history).unwrap();
        assert!(listing(&releases).is_empty());
        assert_eq!(history.charges()[0].state, State::Abandoned);
    }

    #[test]
    fn a_draft_that_is_not_what_was_recorded_is_never_shown() {
        let root = TempDir::new().unwrap();
        let releases = draft(root.path(), b"{\"other\":1}");
        recover(&Machine, &releases, &history(root.path(), Some(b"{}"))).unwrap();
        assert!(listing(&releases).is_empty());
    }
}
