//! The table of people: the ordinal, the token and the attributes of each. Its columns follow from the model.

use std::path::Path;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, UInt8Array, UInt16Array};
use arrow::datatypes::DataType;
use error::Result;
use publication::dimension::{ATTRIBUTES, Dimension, Field};
use reference::Gender;

use super::table::column;

/// The columns, in order.
#[must_use]
pub fn columns() -> Vec<(&'static str, DataType)> {
    let keys = ["person", "token"].map(|it| (it, DataType::UInt32));
    let attributes = Dimension::attributes().map(|it| (it.name(), DataType::UInt8));
    keys.into_iter().chain(attributes).chain([("sector", DataType::UInt16)]).collect()
}

/// What is known of a person; 255 and 65,535 stand for unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attributes {
    /// The position of each attribute in its code list.
    pub bins: [u8; ATTRIBUTES],
    /// Number of the home sector.
    pub sector: u16,
}

impl Attributes {
    /// Nothing is known; the gender is X, as for a person who states none.
    pub const UNKNOWN: Self = Self { bins: [u8::MAX; ATTRIBUTES], sector: u16::MAX }
        .with(Dimension::Gender, Gender::X.index());

    /// The bin of an attribute.
    #[inline]
    #[must_use]
    pub const fn get(self, attribute: Dimension) -> u8 {
        if let Field::Attribute(at) = attribute.field() { self.bins[at] } else { u8::MAX }
    }

    /// The same with the bin of an attribute.
    #[must_use]
    pub const fn with(mut self, attribute: Dimension, bin: u8) -> Self {
        if let Field::Attribute(at) = attribute.field() {
            self.bins[at] = bin;
        }
        self
    }

    /// Those of each row. An attribute is unknown in a table that was written before it was declared.
    ///
    /// # Errors
    /// `F10` for columns of other types.
    pub fn of(batch: &RecordBatch, path: &Path) -> Result<Vec<Self>> {
        let number = |name: &str| batch.schema_ref().column_with_name(name).map(|it| it.0);
        let sectors: &UInt16Array = column(batch, number("sector").unwrap_or(usize::MAX), path)?;
        let mut all: Vec<Self> =
            sectors.values().iter().map(|&sector| Self { sector, ..Self::UNKNOWN }).collect();
        for (at, attribute) in Dimension::attributes().enumerate() {
            let Some(number) = number(attribute.name()) else { continue };
            let bins: &UInt8Array = column(batch, number, path)?;
            all.iter_mut().zip(bins.values().iter()).for_each(|(own, bin)| own.bins[at] = *bin);
        }
        Ok(all)
    }

    /// The columns after the token.
    #[must_use]
    pub fn arrays(all: &[Self]) -> Vec<ArrayRef> {
        let bins = |at: usize| -> ArrayRef {
            Arc::new(UInt8Array::from_iter_values(all.iter().map(|it| it.bins[at])))
        };
        let sectors: ArrayRef =
            Arc::new(UInt16Array::from_iter_values(all.iter().map(|it| it.sector)));
        (0..ATTRIBUTES).map(bins).chain([sectors]).collect()
    }
}
