//! The engine: the only crate that plans and runs over subscriber data.
//!
//! The crate `ingest` fills the `vault`; `release` is the only way out of it.

pub mod clock;
pub mod count;
pub mod evidence;
pub mod instance;
pub mod keys;
pub mod law;
pub mod plan;
pub mod policy;
pub mod product;
pub mod publish;
pub mod release;
pub mod report;
pub mod requests;
pub mod run;
pub mod status;
pub mod texts;
pub mod vault;
pub mod workers;

// In every module, `crate::error` refers to the error crate.
use ::error;

pub use clock::{Clock, SystemClock};
pub use count::Sealed;
pub use error::{Error, Kind, Result};
pub use instance::Instance;
pub use keys::Today;
pub use release::Released;
