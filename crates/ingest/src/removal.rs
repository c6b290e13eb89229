//! Takes out rows that must not be counted or kept: objections, erasures, sensitive places and retention.

pub mod exclusions;
pub mod retention;
pub mod rights;
pub mod sensitive_places;
