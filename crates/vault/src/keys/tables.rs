//! The keys with which the tables of a month are encrypted: one for each entry of `[retention]`.
//!
//! A key is destroyed when its tables expire. After that no copy of the vault yields them, wherever it is kept.

use std::fs::{File, OpenOptions};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::{fmt, fs};

use error::Code;
use publication::Period;

use super::{absent_is_fine, fresh, key, read, secret_for};
use crate::instance::Instance;
use error::{Error, Result, io_error};

/// Tables that expire together, and so share a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetentionClass {
    /// People, their pseudonyms, and the lists about them.
    People,
    /// Presence and web visits, and the rows that wait for their day.
    Rows,
    /// Stays and earlier homes. Their key also goes with the month's pseudonym key.
    Stays,
}

impl RetentionClass {
    /// All, the longest kept first.
    pub const ALL: [Self; 3] = [Self::People, Self::Rows, Self::Stays];

    /// What the table at `path` is kept with.
    #[must_use]
    pub fn of(path: &Path) -> Self {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        match name.split_once('-').map_or(&*name, |it| it.0) {
            "people" | "pseudonyms" | "holders" | "guests" | "suppressed" | "objectors" => {
                Self::People
            }
            "earlier" => Self::Stays,
            _ if path.parent().is_some_and(|it| it.ends_with("stay")) => Self::Stays,
            _ => Self::Rows,
        }
    }

    /// Destroys this key of `period` in the key `folder`, if it is there.
    ///
    /// # Errors
    /// A fault of the machine.
    pub fn destroy(self, folder: &Path, period: Period) -> Result<()> {
        let path = self.path(folder, period);
        let wiped = wipe(&path).and_then(|()| File::open(folder)?.sync_all());
        wiped.or_else(absent_is_fine).map_err(|cause| io_error("destroy", &path, &cause))
    }

    /// The fault of a vault that has such tables of `period`, but not their key.
    pub(crate) fn lost(self, folder: &Path, period: Period) -> Error {
        let word = self.word();
        let otherwise = if self == Self::Stays {
            "set `[retention] stays = 0`, run `quorate purge` (it removes the stays of all months), set it back, and \
             load the events again with --replace"
                .to_owned()
        } else {
            format!("make a backup, restore it with --without {period}, and load the month again")
        };
        Error::fault(
            Code::F19,
            format!("the key of the {word} of {period} is missing or was replaced"),
        )
        .at(self.path(folder, period).display())
        .allowed(format!("the key with which the {word} were encrypted"))
        .remedy(format!(
            "restore the folder of keys. If the key is lost, so are these {word}: {otherwise}"
        ))
    }

    /// Its entry in `[retention]`, with which the name of its key begins.
    pub(super) const fn word(self) -> &'static str {
        match self {
            Self::People => "people",
            Self::Rows => "rows",
            Self::Stays => "stays",
        }
    }

    fn name(self, period: Period) -> String {
        format!("{}-{period}.key", self.word())
    }

    fn path(self, folder: &Path, period: Period) -> PathBuf {
        folder.join(self.name(period))
    }

    const fn position(self) -> usize {
        match self {
            Self::People => 0,
            Self::Rows => 1,
            Self::Stays => 2,
        }
    }
}

/// The keys that exist of one month. A table's name selects its key, so no caller can take the wrong one.
#[derive(Clone, Default)]
pub struct TableKeys {
    keys: [Option<[u8; 32]>; 3],
    /// The persons whose visits the holder must not count. They go with the keys, so that whatever can read a snapshot has them.
    withheld_visits: Vec<u32>,
}

/// The name of [`TableKeys`] from when only stays were encrypted.
pub type StayKey = TableKeys;

impl TableKeys {
    /// All keys of `period`, made when they are not there. The vault must hold no table under an earlier one.
    ///
    /// # Errors
    /// A fault when one cannot be read, is damaged or cannot be made.
    pub fn of(instance: &Instance, period: Period) -> Result<Self> {
        RetentionClass::ALL
            .into_iter()
            .try_fold(Self::default(), |all, it| all.with(instance, period, it))
    }

    /// Temporary keys that are never stored, for a load that is only tried.
    ///
    /// # Errors
    /// A fault when the system's generator fails.
    pub fn passing() -> Result<Self> {
        Self::default().or_passing()
    }

    /// The key of the list of objectors, which belongs to no month and never expires.
    ///
    /// # Errors
    /// `F19` when the key of the objectors is lost; a fault when it cannot be read or made.
    pub fn of_objectors(instance: &Instance) -> Result<Self> {
        let key = secret_for(instance, "Quorate 2026-12-29 table of objectors")?;
        Ok(Self { keys: [Some(key), None, None], ..Self::default() })
    }

    /// Destroys the key of the stays of `period` in the key `folder`, if it is there.
    ///
    /// # Errors
    /// A fault of the machine.
    pub fn destroy(folder: &Path, period: Period) -> Result<()> {
        RetentionClass::Stays.destroy(folder, period)
    }

    /// The keys of `period` that are in the key `folder`.
    pub(crate) fn read(folder: &Path, period: Period) -> Result<Self> {
        let mut keys = Self::default();
        for (key, kept) in keys.keys.iter_mut().zip(RetentionClass::ALL) {
            let path = kept.path(folder, period);
            *key = path.exists().then(|| read(&path)).transpose()?;
        }
        Ok(keys)
    }

    /// These and one more, which is made when it is not there.
    pub(crate) fn with(
        mut self,
        instance: &Instance,
        period: Period,
        kept: RetentionClass,
    ) -> Result<Self> {
        self.keys[kept.position()] = Some(key(instance, &kept.name(period))?);
        Ok(self)
    }

    /// These, and a temporary key for each that is missing.
    pub(crate) fn or_passing(mut self) -> Result<Self> {
        for key in self.keys.iter_mut().filter(|it| it.is_none()) {
            *key = Some(fresh()?);
        }
        Ok(self)
    }

    pub(crate) const fn bytes(&self, kept: RetentionClass) -> Option<&[u8; 32]> {
        self.keys[kept.position()].as_ref()
    }

    /// The same keys for a count that must skip the visits of these persons.
    pub(crate) fn withholding(self, withheld_visits: Vec<u32>) -> Self {
        Self { withheld_visits, ..self }
    }

    pub(crate) fn withheld_visits(&self) -> &[u32] {
        &self.withheld_visits
    }

    #[cfg(test)]
    pub(crate) const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self { keys: [Some(bytes); 3], withheld_visits: Vec::new() }
    }
}

impl fmt::Debug for TableKeys {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("TableKeys(..)")
    }
}

/// Removes a key: on most disks the old bytes are overwritten; on all of them the name is gone.
pub(super) fn wipe(key: &Path) -> std::io::Result<()> {
    let mut file = OpenOptions::new().write(true).open(key)?;
    let length = file.metadata()?.len();
    std::io::copy(&mut std::io::repeat(0).take(length), &mut file)?;
    file.sync_all()?;
    fs::remove_file(key)
}
