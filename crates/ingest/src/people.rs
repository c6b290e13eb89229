//! Who is counted: pseudonyms, the customers behind them, and those who objected.

pub(crate) mod customer_corrections;
pub(crate) mod customer_row;
pub(crate) mod customers;
pub(crate) mod holders;
pub(crate) mod names;
pub(crate) mod permissions;
pub(crate) mod pseudonym;
pub(crate) mod reassigned_numbers;
pub(crate) mod recent_ids;
pub(crate) mod register;
pub(crate) mod roster;
pub(crate) mod spill;
