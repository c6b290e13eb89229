//! What other crates use, at its released path: a file can move without breaking a program.

pub use vault::manifest::Share;
pub use vault::visit::SITES_MAX;

pub use crate::load::batch::{ingest, ingest_months, replay};
pub use crate::load::corrected_days::{correct, rewritten_days};
pub use crate::mapping::folder::check_mappings;
pub use crate::places::{geography, own_zones};
pub use crate::readers::infer::{Proposal, infer, infer_in_country};
pub use crate::readers::shapes;
pub use crate::readers::tally::Examples;
pub use crate::readers::unlocated_cells::{MissedCell, MissedCells};
pub use crate::record::schema::accepted_values;
pub use crate::removal::{retention, rights};
pub use crate::reports::load_report::{
    FileReport, IngestReport, PeopleCount, ReplacedDay, RowCount, UnreadableValues,
};
pub use crate::reports::quality::{Day, Quality};
pub use crate::reports::quarantine::{Quarantine, WaitingFile};
pub use crate::seal::on_cluster::{read_part, seal_range};
pub use crate::sources::deliveries::{Contents, Delivery, Found, deliveries};
pub use crate::sources::load_options::{DayRange, IngestOptions, Progress, Purpose};

// For our own programs.
#[doc(hidden)]
pub use crate::load::batch::{ingest_on_terms, take_permissions};
#[doc(hidden)]
pub use crate::load::reread::{Reread, reread};
#[doc(hidden)]
pub use crate::load::site_updates as sites;
#[doc(hidden)]
pub use crate::mapping::folder::home_networks;
#[doc(hidden)]
pub use crate::readers::infer::adoption::{Adoption, adopt_mappings};
#[doc(hidden)]
pub use crate::removal::{exclusions, sensitive_places as sensitive};
#[doc(hidden)]
pub use crate::sources::deliveries::Brings;
#[doc(hidden)]
pub use crate::sources::load_options::Terms;
#[doc(hidden)]
pub use crate::web::site_draft::{SiteDraft, draft_sites};
#[doc(hidden)]
pub use crate::web::site_list::{Row as TableRow, Table};
