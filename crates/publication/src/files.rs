//! The files of a release folder, and how they are read.

#[doc(hidden)]
pub mod combined;
pub(super) mod folder;
#[doc(hidden)]
pub mod grid;
pub(super) mod metrics;
#[doc(hidden)]
pub mod scan;
pub(super) mod sheet;
pub(super) mod weighted;
