//! A generated mobile operator: raw files as a real one has them, and its true counts.
//!
//! Nobody in it exists. The same [`World`] gives the same bytes, on any number of threads. Only a
//! simulation knows the truth, so nothing but tests, the rehearsal and the demo may read it.

mod blocks;
mod chance;
mod customers;
mod day;
mod diary;
mod error;
mod land;
mod life;
mod market;
mod phone;
mod place;
mod rates;
#[doc(hidden)]
pub mod score;
mod settings;
mod sites;
mod table;
mod tourism;
pub mod truth;
mod variety;
mod world;

pub use error::SimulateError;
#[doc(hidden)]
pub use market::Market;
pub use rates::{RATES, Rate, Rates};
pub use settings::{Format, Spread, World};
pub use truth::Truth;
pub use world::{Progress, Summary, simulate, stadium};
#[doc(hidden)]
pub use world::{simulate_in, simulate_with_addresses};
