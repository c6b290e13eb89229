//! The crowd at a venue in some hours, beyond the people of an ordinary day.
//!
//! Its one plan passes the gate and is charged like any question, and `estimator::crowd` computes the rest.

mod authority;
mod counts;
mod legacy;
mod like_counts;
mod purchase;
mod report;
mod request;
mod statements;
mod tables;

pub use authority::{approve_brief, request_brief};
pub use report::EventReport;
pub use request::{EventRequest, districts_around, like_day, loaded_days};
