//! The crowd at a venue in some hours, beyond the people of an ordinary day.
//!
//! It asks ordinary questions, which pass the gate and are charged like any others, and `estimator::crowd` computes the rest.

mod authority;
mod like_counts;
mod questions;
mod report;
mod request;

pub use authority::{approve_brief, request_brief};
pub use report::EventReport;
pub use request::{EventRequest, districts_around, like_day, loaded_days};
