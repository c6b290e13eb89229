//! Rows in canonical columns, and which of them are to be taken.

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::array::{
    Array, ArrayRef, ArrowPrimitiveType, AsArray, BooleanArray, Date32Array, Float64Array,
    Int64Array, PrimitiveArray, StringArray,
};
use arrow::datatypes::{Date32Type, Float64Type, Int64Type};
use roaring::RoaringTreemap;

use super::column::Unreadable;
use crate::mapping::Mapping;
use crate::readers::tally::Tally;
use crate::record::fields::{DayField, FlagField, IntegerField, RealField, TextField};
use crate::record::rejection::Reason;
use crate::record::schema::{Column, Kind};

/// Rows of one file in canonical columns.
pub struct Chunk {
    pub(super) columns: Vec<ArrayRef>,
    /// Columns off the contract: rows with a value there are not to be taken.
    pub(super) off: Vec<ArrayRef>,
    /// Rows that are malformed, or have a value that cannot be read.
    pub(super) refused: BTreeMap<usize, Reason>,
    /// Values that cannot be read, by column.
    pub(super) unreadable: Vec<(&'static Column, Vec<Unreadable>)>,
    /// Instants that name no zone, where nothing says which is meant.
    pub(super) without_zone: u64,
    /// Durations that are plain numbers, where nothing says of which unit.
    pub(super) without_unit: u64,
    /// The hours that clocks without a zone showed, bit by bit.
    pub(super) hours: u32,
    /// The number of rows.
    pub rows: usize,
    /// The number of the first row in its file, from 1.
    pub first_row: u64,
    /// The rows to take; all when absent.
    pub(super) only: Option<Arc<RoaringTreemap>>,
    /// The rows that were deleted.
    pub(super) deleted: Option<Arc<RoaringTreemap>>,
}

impl Chunk {
    /// A column of texts.
    pub fn text(&self, field: TextField) -> &StringArray {
        self.columns[field.position()].as_string()
    }

    /// A column of whole numbers or instants.
    pub fn integer(&self, field: IntegerField) -> &Int64Array {
        self.columns[field.position()].as_primitive::<Int64Type>()
    }

    /// A column of numbers.
    pub fn real(&self, field: RealField) -> &Float64Array {
        self.columns[field.position()].as_primitive::<Float64Type>()
    }

    /// A column of flags.
    pub fn flag(&self, field: FlagField) -> &BooleanArray {
        self.columns[field.position()].as_boolean()
    }

    /// A column of days since 1970.
    pub fn day(&self, field: DayField) -> &Date32Array {
        self.columns[field.position()].as_primitive::<Date32Type>()
    }

    /// Replaces a column of texts.
    pub fn set_text(&mut self, field: TextField, values: StringArray) {
        self.columns[field.position()] = Arc::new(values);
    }

    /// Leaves a row out; an earlier reason stays.
    pub fn refuse(&mut self, row: usize, reason: Reason) {
        self.refused.entry(row).or_insert(reason);
    }

    /// The rows to take, with their numbers in the file.
    pub fn numbered(&self) -> impl Iterator<Item = (usize, u64)> {
        self.chosen().filter(|it| self.refusal(it.0).is_none())
    }

    /// The rows that are malformed, off the contract, or have a value that cannot be read.
    pub fn refused(&self) -> impl Iterator<Item = usize> {
        let rows = if self.refused.is_empty() && self.off.is_empty() { 0 } else { self.rows };
        self.chosen().take(rows).map(|it| it.0).filter(|it| self.refusal(*it).is_some())
    }

    fn chosen(&self) -> impl Iterator<Item = (usize, u64)> {
        let chosen = |number: u64| {
            self.only.as_ref().is_none_or(|it| it.contains(number))
                && self.deleted.as_ref().is_none_or(|it| !it.contains(number))
        };
        (0..self.rows).zip(self.first_row..).filter(move |it| chosen(it.1))
    }

    /// Why a row is not to be taken, whatever its class asks for.
    fn refusal(&self, row: usize) -> Option<Reason> {
        if self.off.iter().any(|it| it.is_valid(row)) {
            return Some(Reason::OffContract);
        }
        if self.refused.is_empty() { None } else { self.refused.get(&row).copied() }
    }

    /// Counts what [`Self::numbered`] leaves out, values that are absent, and those that cannot be read.
    pub fn note(&self, mapping: &Mapping, tally: &mut Tally) {
        if !self.off.is_empty() || !self.refused.is_empty() {
            for (row, number) in self.chosen() {
                if let Some(reason) = self.refusal(row) {
                    tally.add::<()>(number, Err(reason));
                }
            }
        }
        for (column, values) in &self.unreadable {
            for Unreadable { row, value } in values {
                let number = self.first_row + u64::try_from(*row).unwrap_or_default();
                tally.add_unreadable(column, number, value);
            }
        }
        tally.without_zone += self.without_zone;
        tally.without_unit += self.without_unit;
        tally.hours |= self.hours;
        for (values, column) in self.columns.iter().zip(mapping.class.columns()) {
            if mapping.columns.contains_key(column.name) {
                let unreadable = self.unreadable.iter().find(|it| it.0.name == column.name);
                let absent =
                    values.null_count().saturating_sub(unreadable.map_or(0, |it| it.1.len()));
                tally.add_nulls(column.name, u64::try_from(absent).unwrap_or_default());
            }
        }
    }
}

/// Why a row with a value that cannot be read is not taken.
pub(super) fn reason_of(column: &Column) -> Reason {
    match column.kind {
        Kind::Time | Kind::Day => Reason::BadTime,
        Kind::Real if ["latitude", "longitude"].contains(&column.name) => Reason::BadPlace,
        Kind::Length => Reason::BadRadius,
        _ => Reason::UnreadableValue,
    }
}

/// A value when it is there.
#[inline]
pub fn value_of<T: ArrowPrimitiveType>(
    values: &PrimitiveArray<T>,
    row: usize,
) -> Option<T::Native> {
    values.is_valid(row).then(|| values.value(row))
}

/// A text when it is there; an empty one is not.
#[inline]
pub fn text_of(values: &StringArray, row: usize) -> Option<&str> {
    values.is_valid(row).then(|| values.value(row)).filter(|it| !it.is_empty())
}

/// A flag when it is there.
pub fn flag_of(values: &BooleanArray, row: usize) -> Option<bool> {
    values.is_valid(row).then(|| values.value(row))
}
