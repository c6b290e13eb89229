//! The engine runs plans: it has them counted, charged and released, and publishes the result.
//!
//! It also offers the modules of the crates below it under its own name, for outside programs; our crates name those directly.

pub mod evidence;
mod governance;
pub mod law;
pub mod publish;
pub mod run;
pub mod status;
pub mod texts;

pub use error::{Error, Kind, Result};
#[doc(hidden)]
pub use governance::visibility;
pub use measurement::{count, count::Sealed, release, release::Released};
pub use pages::report;
pub use planning::{plan, policy, product};
pub use vault;
pub use vault::clock::{self, Clock, SystemClock};
pub use vault::instance::{self, Instance};
pub use vault::keys::{self, Today};
pub use vault::{requests, workers};
