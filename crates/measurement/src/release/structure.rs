//! How the cells of a plan's tables contain and partition each other.

pub(super) mod cell_index;
pub(super) mod declared;
pub(super) mod heads;
