//! What the operator learns of a load: its counts, its quality, and the rows that wait in quarantine.

pub(crate) mod batch_tallies;
pub(crate) mod load_report;
pub(crate) mod quality;
pub(crate) mod quality_page;
pub(crate) mod quarantine;
