//! The night homes of a person's earlier months, which a policy with `link_months` carries from each month to the next.
//!
//! They belong to the month that holds them: under its ordinals, encrypted with the key of its stays, and deleted with these.
//! Source: products §11 (migration).

use arrow::array::{UInt8Array, UInt16Array, UInt32Array};
use arrow::datatypes::DataType;

use super::stay::Stays;
use crate::vault::table;
use crate::vault::table::column;
use error::Result;

/// 12: the months that migration compares, the present one among them.
pub const MONTHS: usize = 12;

/// 3: the most sectors of one home.
pub const TILE_SECTORS: usize = 3;

/// The columns of the table; `slot` is four times `months_ago`, plus `rank`.
pub const COLUMNS: [(&str, DataType); 3] =
    [("person", DataType::UInt32), ("sector", DataType::UInt16), ("slot", DataType::UInt8)];

/// One sector of the home of an earlier month. A month without a night home has one, of no sector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EarlierHome {
    /// 1 for the month before.
    pub months_ago: u8,
    /// 0 for the sector in which the person was counted.
    pub rank: u8,
    /// Its number in the geography.
    pub sector: u16,
}

impl EarlierHome {
    /// From the columns `sector` and `slot`.
    #[must_use]
    pub const fn of(sector: u16, slot: u8) -> Self {
        Self { months_ago: slot / 4, rank: slot % 4, sector }
    }

    /// Its column `slot`.
    #[must_use]
    pub const fn slot(self) -> u8 {
        4 * self.months_ago + self.rank
    }

    /// As a number below 2^24.
    #[must_use]
    pub fn pack(self) -> u64 {
        u64::from(self.slot()) << 16 | u64::from(self.sector)
    }

    /// From the low bits of a number.
    #[must_use]
    pub const fn unpack(packed: u64) -> Self {
        let [low, high, slot, ..] = packed.to_le_bytes();
        Self::of(u16::from_le_bytes([low, high]), slot)
    }
}

/// The earlier homes of some persons.
///
/// # Errors
/// `F10` when a table is damaged.
pub(crate) fn of_persons(stays: &Stays, ordinals: &[u32]) -> Result<Vec<EarlierHome>> {
    let mut found = Vec::new();
    for path in &stays.earlier_homes {
        table::read(stays.table(path), |batch| {
            let (persons, sectors): (&UInt32Array, &UInt16Array) =
                (column(batch, 0, path)?, column(batch, 1, path)?);
            let slots: &UInt8Array = column(batch, 2, path)?;
            let own = (0..persons.len()).filter(|it| ordinals.contains(&persons.value(*it)));
            found.extend(own.map(|it| EarlierHome::of(sectors.value(it), slots.value(it))));
            Ok(())
        })?;
    }
    Ok(found)
}
