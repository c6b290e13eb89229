//! The `contract` key of a mapping: how a load treats a column that earlier files did not have.

use serde::Deserialize;

/// What becomes of a column that was not there before.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ContractMode {
    /// The batch is refused.
    #[default]
    Freeze,
    /// It belongs to the contract from now on.
    Evolve,
    /// Rows with a value there are dropped and counted.
    DiscardRow,
    /// It is ignored.
    DiscardValue,
}
