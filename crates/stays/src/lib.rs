//! One model from a person's radio events to their stays, which learns from the operator's own network.
//!
//! ```text
//! sightings ─▶ home ─▶ places ─▶ runs ─▶ stays ─▶ times, trips, workplace
//! ```
//!
//! 1. `home` finds the usual home, from the evenings and nights.
//! 2. `places` assigns each sighting to a place, with a hidden Markov model. Consecutive sightings at one place are a run.
//!    This step is the dearest, so a caller may keep its result (`placement`).
//! 3. `lengths` gives each run a posterior length, and `stays` draws it: a long run is a stay, and a short one a pass.
//!    A stay also gets a weight, for the like stays that fell into silences.
//! 4. `times` lays the stays out in time; `trips` and `workplace` follow from them.
//!
//! `journeys` finds the nights and days outside the usual environment, from the same sightings, home and clocks.
//!
//! What depends on the network is in [`Learned`], which `learning` estimates from noisy sums. All other numbers are in
//! `parameters`. Guarantee: a person's month is a function of their sightings, address and token, of the public network
//! and calendar, and of [`Learned`]. The method: docs/method.md.
//!
//! Only Quorate's own crates use this one, and its items may change in any version.

#![doc(hidden)]

mod calendar;
mod geometry;
mod journeys;
mod kind;
mod learned;
pub mod learning;
mod lengths;
mod model;
mod network;
mod numbers;
mod parameters;
mod unseen_scale;

pub use calendar::{Calendar, CalendarDay};
pub use geometry::Position;
pub use journeys::{Journey, Traveller};
pub use learned::Learned;
pub use model::home::Home;
pub use model::places::Place;
pub use model::runs::Pass;
pub use model::stays::Stay;
pub use model::trips::Trip;
pub use model::workplace::Workplace;
pub use model::{Model, Month, Phone, Sighting};
pub use network::{Network, Site};
pub use parameters::{STEP_MINUTES, TRIP_MIN_M, WEIGHT_MAX};
pub use unseen_scale::UnseenScale;
