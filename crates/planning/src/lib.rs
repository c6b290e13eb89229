//! What may be measured, and at which price: products, the operator's policy, and the plans that follow from both.
//!
//! Nothing here reads a person's rows.

pub mod plan;
pub mod policy;
pub mod product;
