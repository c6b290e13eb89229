//! The terms in which everything is published: views, dimensions, measures, periods and selections.

pub(super) mod additions;
#[doc(hidden)]
pub mod amounts;
#[doc(hidden)]
pub mod customers;
pub mod dimension;
pub(super) mod estimate;
pub(super) mod marker;
pub mod model;
pub(super) mod period;
#[doc(hidden)]
pub mod pools;
#[doc(hidden)]
pub mod product;
pub(super) mod selection;
pub(super) mod view;
pub(super) mod word;
