//! What follows from published figures: their ranges, their shares, and the sizes of crowds.

#[doc(hidden)]
pub mod crowd;
#[doc(hidden)]
pub mod first_days;
pub(super) mod range;
#[doc(hidden)]
pub mod share_guard;
pub(super) mod shares;
#[doc(hidden)]
pub mod uncertainty;
