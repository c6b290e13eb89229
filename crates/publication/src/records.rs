//! What a release records of itself: its manifest, its method, its quality and the data that it lacks.

#[doc(hidden)]
pub mod baselines;
#[doc(hidden)]
pub mod facts;
pub(super) mod inference;
pub(super) mod manifest;
pub(super) mod method;
pub(super) mod missing;
pub(super) mod outages;
pub(super) mod places;
pub(super) mod quality;
pub(super) mod web_method;
