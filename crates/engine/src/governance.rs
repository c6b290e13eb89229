//! Who decides and who may receive: officers and their approvals, freezes, agreements, and the life of a release.
//!
//! Nothing here counts or draws. The public names are offered by [`crate::run`].

pub(crate) mod acknowledged;
pub(crate) mod agreements;
pub(crate) mod approval;
mod client_places;
mod clients;
pub(crate) mod effect;
mod entry_numbers;
pub(crate) mod event_brief;
pub(crate) mod event_briefs;
pub(crate) mod evidence;
pub(crate) mod freeze;
pub(crate) mod gate;
pub(crate) mod held;
pub(crate) mod inbox;
pub(crate) mod life;
pub(crate) mod loss;
mod mass_changes;
pub(crate) mod officers;
pub(crate) mod own_releases;
pub(crate) mod pending_freezes;
mod readers;
pub(crate) mod reason;
pub(crate) mod receipts;
pub(crate) mod recipients;
pub(crate) mod register;
pub(crate) mod rights;
pub(crate) mod rules;
pub mod visibility;
