//! What is left of a month's budget, which products are due, and the price of each.

pub(super) mod allocation;
pub(super) mod calendar;
pub(super) mod left;
pub(crate) mod owed;
