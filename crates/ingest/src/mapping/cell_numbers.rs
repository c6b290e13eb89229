//! Cell ids that are numbers, which one system pads with zeros and another writes in hexadecimal.

use serde::Deserialize;

/// The base in which a source writes the numbers of cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CellNumbers {
    /// `00417` is 417.
    Decimal,
    /// `01A1` and `0x1a1` are 417.
    Hexadecimal,
}

impl CellNumbers {
    /// An id with each part between its hyphens in decimal, without leading zeros; `None` if a part is no number.
    pub fn in_decimal(self, id: &str) -> Option<String> {
        let number = |part: &str| {
            let (digits, base) = match self {
                Self::Decimal => (part, 10),
                Self::Hexadecimal => {
                    (part.strip_prefix("0x").or(part.strip_prefix("0X")).unwrap_or(part), 16)
                }
            };
            u128::from_str_radix(digits, base).ok().map(|number| number.to_string())
        };
        Some(id.split('-').map(number).collect::<Option<Vec<_>>>()?.join("-"))
    }
}
