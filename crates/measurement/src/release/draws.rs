//! What is drawn besides the people of each cell: calibrations, totals, sums, quantiles and quality figures.

pub(super) mod calibration;
pub(super) mod coarse_totals;
pub(super) mod customer_kinds;
pub(super) mod quality;
pub(super) mod quantiles;
pub(super) mod rescale;
pub(super) mod row_quantiles;
pub(super) mod sums;
pub(super) mod top_up;
