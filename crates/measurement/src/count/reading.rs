//! Reads the vault's tables side by side, a block of people at a time.

pub(super) mod blocks;
pub(super) mod inputs;
pub(super) mod scan;
pub(super) mod sorted_rows;
pub(super) mod withheld;
