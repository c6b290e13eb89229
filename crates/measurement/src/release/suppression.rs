//! Complementary suppression, and the guards that it asks.

pub(super) mod audit;
pub(super) mod bands;
pub(super) mod bases;
pub(super) mod containment;
pub(super) mod guard;
pub(super) mod left_alone;
pub(super) mod near_duplicate;
pub(super) mod non_nested;
pub(super) mod packing;
pub(super) mod pairs;
pub(super) mod person_days;
pub(super) mod sparse_table;
pub(super) mod structural_zeros;
pub(super) mod suppress;
