//! Makes the published figures agree with each other. It reads noisy numbers alone.

pub(super) mod copies;
pub(super) mod figures;
pub(super) mod mirrored;
pub(super) mod overlapping;
pub(super) mod projection;
