//! Who and what is never counted, and how a person's rows are copied out or deleted.

#[doc(hidden)]
pub mod closures;
pub mod compact;
pub(super) mod copy;
#[doc(hidden)]
pub mod exclusions;
#[doc(hidden)]
pub mod markings;
#[doc(hidden)]
pub mod sensitive;
#[doc(hidden)]
pub mod uncounted;
