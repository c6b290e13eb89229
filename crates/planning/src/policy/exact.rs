//! Budgets in policy files are text.

use serde::{Deserialize, Deserializer};

/// Reads a budget from text, exactly: a floating-point number would be rounded.
pub(super) fn exact<'de, D, T>(from: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: std::str::FromStr<Err = privacy::OutOfRange>,
{
    String::deserialize(from)?.parse().map_err(serde::de::Error::custom)
}

pub(super) fn exact_if_any<'de, D, T>(from: D) -> Result<Option<T>, D::Error>
where
    D: Deserializer<'de>,
    T: std::str::FromStr<Err = privacy::OutOfRange>,
{
    exact(from).map(Some)
}
