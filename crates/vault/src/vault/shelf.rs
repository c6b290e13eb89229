//! Where counts keep rows that they derived from stays: `<period>/derived/stay/<state>-<name>.parquet.enc`.
//!
//! These tables are encrypted with the key of the stays, and so expire with them. The manifest does not name them, so no
//! backup has them and every sweep removes them, as that of an erasure does. A name is authenticated with its table, and
//! begins with a digest of the manifest and the program: a table is read only for the state that it was derived from.

use std::fs;
use std::path::PathBuf;

use arrow::datatypes::DataType;
use error::{Result, io_error};
use publication::Period;
use serde::Serialize;

use super::Vault;
use super::cipher::SUFFIX;
use super::storage::encode;
use super::table::{Table, TableWriter};
use crate::instance::free;
use crate::keys::TableKeys;

/// 100 MB stay free for the ledger and the answers.
const LEFT_LEAST: u64 = 100_000_000;

/// The derived tables of one month, in one state of the vault. Whoever writes them holds the ledger, and reads the vault.
pub struct Shelf {
    folder: PathBuf,
    state: String,
    keys: TableKeys,
}

fn digest(bytes: &[u8]) -> String {
    blake3::hash(bytes).to_hex()[..32].to_owned()
}

impl Shelf {
    /// That of a month, for the program with this digest; none if the month has no key of stays.
    ///
    /// # Errors
    /// As [`Vault::stay_key`].
    pub fn of(vault: &Vault, period: Period, program: &str) -> Result<Option<Self>> {
        let folder = vault.folder.join(format!("{period}/derived/stay"));
        let state = digest(format!("{program} {:?}", vault.manifest).as_bytes());
        Ok(vault.stay_key(period)?.map(|keys| Self { folder, state, keys }))
    }

    /// The table of what a value describes, whether or not it is there.
    ///
    /// # Errors
    /// A fault when the value cannot be encoded.
    pub fn table(&self, of: &impl Serialize) -> Result<Table> {
        let name = format!("{}-{}.parquet{SUFFIX}", self.state, digest(&encode(of)?));
        Ok(Table::new(self.folder.join(name), self.keys.clone()))
    }

    /// Removes the tables of other states, and tells whether the disk has room for so many more bytes.
    ///
    /// # Errors
    /// A fault when the folder cannot be made or cleared.
    pub fn make_room(&self, bytes: u64) -> Result<bool> {
        let clear = || {
            fs::create_dir_all(&self.folder)?;
            fs::read_dir(&self.folder)?.try_for_each(|entry| {
                let entry = entry?;
                let is_current = entry.file_name().to_string_lossy().starts_with(&self.state);
                if is_current { Ok(()) } else { fs::remove_file(entry.path()) }
            })
        };
        clear().map_err(|cause: std::io::Error| io_error("clear", &self.folder, &cause))?;
        Ok(free(&self.folder) > bytes.saturating_add(LEFT_LEAST))
    }

    /// Starts one of its tables anew; it cannot be opened until it is finished.
    ///
    /// # Errors
    /// A fault when the file cannot be made.
    pub fn write(&self, table: &Table, columns: &[(&str, DataType)]) -> Result<TableWriter> {
        TableWriter::with_key("", table.to_path_buf(), columns, Some(&self.keys))
    }
}
