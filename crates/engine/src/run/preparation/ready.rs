//! The readiness check: everything that answers are made from exists and is intact.

use std::collections::HashMap;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use error::Code;
use ledger::State;
use ledger::disk::{Disk, Machine};
use publication::Publication;

use crate::publish;
use crate::run::Run;
use error::{Error, Result};
use vault::Vault;
use vault::books::verify_ledger;
use vault::instance::free;
use vault::table::row_count;

/// 10 MB: the least free disk space for the ledger and answers.
const LEFT_LEAST: u64 = 10_000_000;

/// The folders whose files were verified: they are read again when one of their files changes.
#[derive(Debug, Default)]
pub struct Seen(Mutex<HashMap<PathBuf, Vec<Stamp>>>);

/// Name, number, length and time of the last change of a file: different content has a different stamp.
type Stamp = (PathBuf, u64, u64, i64, i64);

impl Seen {
    /// Verifies `folder`, unless its files are unchanged since the last successful check.
    fn once(&self, folder: &Path, look: impl FnOnce() -> Result<()>) -> Result<()> {
        // The stamps are taken first, so that a file that changes meanwhile is checked again.
        let files = Machine.list(folder).unwrap_or_default().into_iter();
        let stamps = files.filter_map(|path| {
            let it = std::fs::metadata(&path).ok()?;
            Some((path, it.ino(), it.len(), it.ctime(), it.ctime_nsec()))
        });
        let stamps: Vec<Stamp> = stamps.collect();
        let held = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if !stamps.is_empty() && held().get(folder) == Some(&stamps) {
            return Ok(());
        }
        look()?;
        held().insert(folder.to_owned(), stamps);
        Ok(())
    }
}

impl Run<'_> {
    /// Whether the files of a published release, or answer, are as they were published.
    ///
    /// # Errors
    /// `F08` for one that is not; a fault when one cannot be read; `I64` when there is no such release.
    pub fn check_published(&self, release: &str) -> Result<()> {
        let (folder, digest) = self.folder_of(release)?;
        self.look_at(&folder, &digest)
    }

    /// A published release, or answer, with all its rows.
    ///
    /// # Errors
    /// As [`Self::check_published`].
    pub fn published(&self, release: &str) -> Result<Publication> {
        let (folder, digest) = self.folder_of(release)?;
        publish::read(&Machine, &folder, &digest)
    }

    /// Where a published release lies; a partner's own is among the answers.
    #[must_use]
    pub fn folder(&self, release: &str) -> PathBuf {
        let own = self.instance.answers_dir().join(release);
        let is_own = release.starts_with(crate::run::OWN_PRODUCT) && own.is_dir();
        if is_own { own } else { self.instance.releases_dir().join(release) }
    }

    /// The folder of a published release, and the digest of its manifest.
    fn folder_of(&self, release: &str) -> Result<(PathBuf, String)> {
        let history = self.history()?;
        let found = history.charged().iter().find_map(|it| match &it.state {
            State::Published(own) if own.release == release => {
                Some((it.charge.subject.clone(), own.clone()))
            }
            _ => None,
        });
        let (product, own) = found.ok_or_else(|| {
            Error::input(Code::I64, format!("there is no published release `{release}`"))
                .remedy("`quorate release list` shows them")
        })?;
        Ok((self.instance.published_dir(&product).join(release), own.manifest_hash))
    }

    /// Verifies a published folder, unless it is unchanged.
    fn look_at(&self, folder: &Path, digest: &str) -> Result<()> {
        self.seen.once(folder, || publish::read(&Machine, folder, digest).map(drop))
    }

    /// Whether everything is there that answers are made from: the ledger, every release and answer as they were
    /// written, what is sealed of every month, and free space on their disks.
    ///
    /// # Errors
    /// A fault that says what is missing or damaged.
    pub fn ready(&self) -> Result<()> {
        let instance = self.instance;
        let history = self.history()?;
        self.seen.once(&instance.ledger_dir(), || verify_ledger(instance).map(drop))?;
        for folder in [
            instance.ledger_dir(),
            instance.answers_dir(),
            instance.keys_dir()?,
            instance.root.clone(),
        ] {
            let left = free(&folder);
            if left < LEFT_LEAST {
                return Err(Error::fault(Code::F01, format!("the disk has {left} bytes left"))
                    .at(folder.display())
                    .allowed(format!("{LEFT_LEAST} or more, for ledger and answers"))
                    .remedy("free some disk space"));
            }
        }
        let vault = Vault::open(instance)?;
        for period in vault.periods()? {
            let sealed = vault.snapshot(period)?;
            // A truncated file has lost its footer, which describes its contents.
            let days = sealed
                .presence
                .iter()
                .chain(&sealed.visit)
                .chain(&sealed.stays.days)
                .map(|it| &it.1);
            days.chain(&sealed.people).try_for_each(|it| row_count(sealed.table(it)).map(drop))?;
        }
        history.charges().into_iter().try_for_each(|it| match it.state {
            State::Published(own) => {
                let folder = instance.published_dir(&it.charge.subject).join(own.release);
                self.look_at(&folder, &own.manifest_hash)
            }
            State::Held(_) | State::Abandoned => Ok(()),
        })
    }
}
