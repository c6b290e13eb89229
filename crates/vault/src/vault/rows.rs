//! The tables about people, and what their columns mean.

pub(super) mod consent;
pub mod guests;
pub mod homes;
#[doc(hidden)]
pub mod movers;
pub mod people;
pub mod sectors;
#[doc(hidden)]
pub mod sighting;
pub mod stay;
pub mod visit;
