//! What may be measured, and at which price: products, the operator's policy, and the plans that follow from both.
//!
//! Nothing here reads a person's rows.

#[doc(hidden)]
pub mod forecast;
#[doc(hidden)]
pub mod measured_zones;
#[doc(hidden)]
pub mod partner;
#[doc(hidden)]
pub mod party;
pub mod plan;
pub mod policy;
pub mod product;
