//! What a plan needs besides its counts: loaded data, zones, a calibration and population weights.

pub(super) mod calibration;
pub(super) mod grounded;
pub(super) mod outages;
pub(super) mod ready;
pub(super) mod weighers;
pub(super) mod weights;
pub(super) mod zone_masts;
pub(super) mod zones;
