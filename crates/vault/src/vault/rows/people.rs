//! The table of people: the ordinal, the token and the attributes of each. Its columns follow from the model.

use std::path::Path;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, UInt8Array};
use arrow::datatypes::DataType;
use error::Result;
use publication::dimension::{ATTRIBUTES, Dimension, Field};
use reference::Gender;

use super::sectors;
use crate::vault::table::column;

/// The columns, in order.
#[must_use]
pub fn columns() -> Vec<(&'static str, DataType)> {
    columns_with(DataType::UInt16)
}

/// The same with sectors of a type ([`sectors::data_type`]).
#[must_use]
pub fn columns_with(sector: DataType) -> Vec<(&'static str, DataType)> {
    let keys = ["person", "token"].map(|it| (it, DataType::UInt32));
    let attributes = Dimension::attributes().map(|it| (it.name(), DataType::UInt8));
    keys.into_iter().chain(attributes).chain([("sector", sector)]).collect()
}

/// What is known of a person; 255 and [`sectors::NONE`] stand for unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attributes {
    /// The position of each attribute in its code list.
    pub bins: [u8; ATTRIBUTES],
    /// Number of the home sector.
    pub sector: u32,
}

impl Attributes {
    /// Nothing is known; the gender is X, as for a person who states none.
    pub const UNKNOWN: Self = Self { bins: [u8::MAX; ATTRIBUTES], sector: sectors::NONE }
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
        let homes = sectors::read(batch, path)?.into_iter();
        let mut all: Vec<Self> = homes.map(|sector| Self { sector, ..Self::UNKNOWN }).collect();
        for (at, attribute) in Dimension::attributes().enumerate() {
            let Some(number) = number(attribute.name()) else { continue };
            let bins: &UInt8Array = column(batch, number, path)?;
            all.iter_mut().zip(bins.values().iter()).for_each(|(own, bin)| own.bins[at] = *bin);
        }
        Ok(all)
    }

    /// The columns after the token, with sectors of a type.
    #[must_use]
    pub fn arrays(all: &[Self], kind: &DataType) -> Vec<ArrayRef> {
        let bins = |at: usize| -> ArrayRef {
            Arc::new(UInt8Array::from_iter_values(all.iter().map(|it| it.bins[at])))
        };
        (0..ATTRIBUTES)
            .map(bins)
            .chain([sectors::column(kind, all.iter().map(|it| it.sector))])
            .collect()
    }
}
