//! The column of home sectors in a table of people: 16 bits, or 32 in a wide geography.

use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray, UInt16Array, UInt32Array};
use arrow::datatypes::{DataType, UInt16Type, UInt32Type};
use reference::{Geography, SECTORS_MAX};

/// The sector of somebody without a known home; a column of 16 bits has 65,535 for it.
pub const NONE: u32 = 500_000;

const _: () = assert!(SECTORS_MAX == 500_000);

/// The type of the column in a geography.
#[must_use]
pub fn data_type(geography: &Geography) -> DataType {
    if geography.is_wide() { DataType::UInt32 } else { DataType::UInt16 }
}

/// The type of the column in a batch of people.
#[must_use]
pub fn type_in(batch: &arrow::array::RecordBatch) -> DataType {
    batch.column_by_name("sector").map_or(DataType::UInt16, |it| it.data_type().clone())
}

/// A column of that type.
pub fn column(kind: &DataType, sectors: impl Iterator<Item = u32>) -> ArrayRef {
    if *kind == DataType::UInt32 {
        return Arc::new(UInt32Array::from_iter_values(sectors));
    }
    Arc::new(UInt16Array::from_iter_values(sectors.map(|it| it.try_into().unwrap_or(u16::MAX))))
}

/// The sectors of a column; `None` if it has another type.
#[must_use]
pub fn of_column(column: &dyn Array) -> Option<Vec<u32>> {
    if let Some(wide) = column.as_primitive_opt::<UInt32Type>() {
        return Some(wide.values().to_vec());
    }
    let narrow = column.as_primitive_opt::<UInt16Type>()?.values().iter();
    Some(narrow.map(|it| if *it == u16::MAX { NONE } else { u32::from(*it) }).collect())
}

/// The sectors of a batch of people.
///
/// # Errors
/// `F10` when it has no such column.
pub fn read(batch: &arrow::array::RecordBatch, path: &std::path::Path) -> error::Result<Vec<u32>> {
    let own = batch.column_by_name("sector").and_then(|it| of_column(it));
    own.ok_or_else(|| crate::vault::manifest::damaged(path, "the people have no column of sectors"))
}

/// A sector as a position in the geography's list.
#[must_use]
#[inline]
pub fn position(sector: u32) -> usize {
    usize::try_from(sector).unwrap_or(usize::MAX)
}
