//! Release folders: the only files that leave the system.
//!
//! A folder appears complete or not at all. It is written under a temporary name, made durable, recorded in the ledger
//! by the digest of its manifest, then renamed into place; a crash between the last two steps is finished by the next
//! command. The crate `publication` defines their contents.

mod audience;
mod csvw;
mod explorer;
mod extension;
mod files;
mod finest;
mod folder;
mod metrics;
#[doc(hidden)]
pub mod month;
mod movement;
mod page;
mod page_estimates;
mod parquet;
mod tables;
mod weights;

pub(crate) use extension::repeat;
pub(crate) use files::Files;
pub use folder::{Draft, read, read_manifest, recover};
pub(crate) use folder::{finish, read_shown};
pub use measurement::tabulate::{manifest, sheet};
pub use metrics::{Baselines, derived_from, metrics, on_all_networks};
pub(crate) use page::page_of;
pub use page::{Account, overview, overview_weighted};
pub use weights::Weigher;
