//! Where counts keep rows that they derived from stays: `<period>/derived/stay/<state>-<program>-<name>.parquet.enc`.
//!
//! These tables are encrypted with the key of the stays, and so expire with them. The manifest does not name them, so no
//! backup has them. A name is authenticated with its table, and begins with digests of the month's state and of the program:
//! a table is read only for the state that it was derived from, and a sweep removes those of every other state.

pub(crate) mod state;

use std::fs;
use std::path::PathBuf;

use arrow::array::{BooleanArray, UInt32Array};
use arrow::compute::filter_record_batch;
use arrow::datatypes::DataType;
use error::{Code, Error, Result, io_error};
use publication::{Inference, Period};
use serde::Serialize;

use self::state::{folder_of, state_of};
use super::batch::Batch;
use super::cipher::SUFFIX;
use super::manifest::PeriodRecord;
use super::storage::encode;
use super::table::{self, Table, TableWriter};
use crate::instance::free;
use crate::keys::TableKeys;
use crate::vault::Vault;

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

/// Stages a month's tables again without the people who are `gone` (ascending), for its record `after` their removal.
/// Everybody's rows follow from their own stays alone, so the others' stay right. A table that cannot be copied is derived again.
#[doc(hidden)]
pub fn carry_over(
    vault: &Vault,
    batch: &Batch,
    period: Period,
    after: &PeriodRecord,
    gone: &[u32],
) {
    let Some(keys) = vault.stay_key(period).ok().flatten().filter(|_| !after.stay.is_empty())
    else {
        return;
    };
    let folder = folder_of(&period);
    let [old_state, new_state] =
        [&vault.record(period), after].map(|record| state_of(&vault.manifest, record));
    for entry in fs::read_dir(vault.folder.join(&folder)).into_iter().flatten().flatten() {
        let name = entry.file_name();
        let Some(rest) = name.to_str().and_then(|name| name.strip_prefix(&old_state)) else {
            continue;
        };
        let Ok(staged) = batch.path(&format!("{folder}/{new_state}{rest}")) else { continue };
        let old = Table::new(entry.path(), keys.clone());
        let has_room =
            entry.metadata().is_ok_and(|file| free(&vault.folder) > file.len() + LEFT_LEAST);
        if has_room && copy_without(&old, staged.clone(), &keys, gone).is_err() {
            drop(fs::remove_file(staged));
        }
    }
}

fn copy_without(old: &Table, path: PathBuf, keys: &TableKeys, gone: &[u32]) -> Result<()> {
    let schema = table::schema(old)?;
    let columns: Vec<_> = schema
        .fields()
        .iter()
        .map(|field| (field.name().as_str(), field.data_type().clone()))
        .collect();
    let mut writer = TableWriter::with_key("", path, &columns, Some(keys))?;
    table::read(old, |rows| {
        let persons: &UInt32Array = table::column(rows, 0, old)?;
        let stays =
            BooleanArray::from_unary(persons, |person| gone.binary_search(&person).is_err());
        let left = filter_record_batch(rows, &stays)
            .map_err(|cause| Error::fault_from(Code::F03, cause))?;
        writer.write(left.columns().to_vec())
    })?;
    writer.finish().map(drop)
}

impl Shelf {
    /// That of a month, for the program with this digest; none if the month has no key of stays.
    ///
    /// # Errors
    /// As [`Vault::stay_key`].
    pub fn of(vault: &Vault, period: Period, program: &str) -> Result<Option<Self>> {
        let folder = vault.folder.join(folder_of(&period));
        let program = digest(format!("{program} {}", Inference::METHOD).as_bytes());
        let state = format!("{}-{program}", state_of(&vault.manifest, &vault.record(period)));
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
