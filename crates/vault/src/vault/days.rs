//! Which days are held, which are in doubt, and what the operator has decided about them.

#[doc(hidden)]
pub mod day_checks;
pub(super) mod day_decisions;
pub(super) mod doubts;
pub(super) mod holdings;
pub(super) mod today;
