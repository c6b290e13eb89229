//! The pages of a partner that sells the figures on: its clients, their reports and use, and its brand.

pub mod brand;
pub mod client_form;
pub mod clients;
pub mod reports;
pub mod usage;
