//! The estimator on made-up releases, whose true figures are known.

mod changes;
mod counts;
mod daytime;
mod hidden;
mod identities;
mod modelled;
mod one_number;
mod operator;
mod questions;
mod requests;
mod sparse;
mod tidy_rows;
mod totals_and_rates;
mod unknown_age;
mod zones;
