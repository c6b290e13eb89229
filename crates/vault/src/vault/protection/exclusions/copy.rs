//! The vault's copy of the record of people, from which a lost list of exclusions is made anew.

use std::sync::Arc;

use arrow::array::{BinaryArray, FixedSizeBinaryArray, RecordBatch, StringArray};
use arrow::datatypes::DataType;
use error::{Code, Error, Result};

use super::people::PeopleRecord;
use super::restrictions::Objector;
use crate::instance::Instance;
use crate::keys::TableKeys;
use crate::vault::Vault;
use crate::vault::batch::Batch;
use crate::vault::manifest::{Stored, damaged};
use crate::vault::table::{self, Table, TableWriter};

/// 1 MB: the table has the record in postcard, cut into rows of this size.
const ROW_BYTES: usize = 1 << 20;

/// Stages the copy that belongs to an edition of the list.
pub(super) fn write(
    instance: &Instance,
    batch: &Batch,
    record: &PeopleRecord,
    edition: u64,
) -> Result<Stored> {
    let bytes = postcard::to_vec(record).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    let (stem, keys) = (format!("objectors-{edition}"), TableKeys::of_objectors(instance)?);
    let mut writer = TableWriter::stage(batch, &stem, &[("record", DataType::Binary)], &keys)?;
    for row in bytes.chunks(ROW_BYTES) {
        writer.write(vec![Arc::new(BinaryArray::from_iter_values([row]))])?;
    }
    writer.finish()
}

/// Reads the copy; it is empty if the vault has none.
pub(super) fn read(instance: &Instance, vault: &Vault) -> Result<PeopleRecord> {
    let (mut record, mut bytes) = (PeopleRecord::default(), Vec::new());
    let Some(stored) = &vault.manifest.objectors else { return Ok(record) };
    let path = Table::new(vault.present(stored)?, TableKeys::of_objectors(instance)?);
    table::read(&path, |batch| match table::column::<BinaryArray>(batch, 0, &path) {
        Ok(rows) => {
            rows.iter().flatten().for_each(|row| bytes.extend_from_slice(row));
            Ok(())
        }
        Err(_) => read_requests(batch, &path, &mut record),
    })?;
    if bytes.is_empty() {
        return Ok(record);
    }
    postcard::from_bytes(&bytes).map_err(|cause| damaged(&path, &cause.to_string()))
}

/// Formats up to 8 kept only requests: a hash in each row, and beside it the month if the hash is that month's pseudonym.
fn read_requests(batch: &RecordBatch, path: &Table, record: &mut PeopleRecord) -> Result<()> {
    let hashes: &FixedSizeBinaryArray = table::column(batch, 0, path)?;
    let months: Option<&StringArray> =
        (batch.num_columns() > 1).then(|| table::column(batch, 1, path)).transpose()?;
    for (row, hash) in hashes.iter().flatten().enumerate() {
        let name = u128::from_be_bytes(hash.try_into().unwrap_or_default());
        match months.map_or("", |months| months.value(row)) {
            "" => record.settled.add_objector(name, Objector::REQUEST),
            month => drop(record.other_names.entry(month.to_owned()).or_default().insert(name)),
        }
    }
    Ok(())
}
