//! What the ledger and the published releases say of the past. All of it is public.

pub(super) mod allocation_basis;
pub(crate) mod clock;
pub(super) mod earlier;
pub(super) mod folder_listing;
pub(crate) mod instalments;
pub(super) mod outlines;
pub(super) mod pool_basis;
pub(crate) mod published;
pub(super) mod series;
