//! Turns a release into the table and the manifest that the crate `publication` defines.

mod curves;
mod manifest;
mod quality;
mod shares;
mod sheet;

pub use manifest::manifest;
pub use sheet::{published_sheet, sheet};
