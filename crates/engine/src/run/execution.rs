//! Charges a plan, draws its noise and publishes it, so that no crash loses a charge or draws twice.

pub(super) mod executor;
pub(super) mod look_back;
pub(super) mod recovery;
pub(super) mod sealed_result;
