//! A release in the formats that other people's programs open.
//!
//! The input is already published: [`Tables`], checked once. The output is the bytes of files, each a function of that
//! input alone: it contains no clock time, no randomness, no name of a person or a machine, and no number other than
//! the given values. A hidden cell is hidden in every format.
//!
//! One format is one file of this crate; why each library was chosen is in
//! `docs/design/statistics.md`.

mod bundle;
mod dcat;
mod error;
mod estimates;
mod file;
mod flows;
mod frictionless;
mod geopackage;
mod geoparquet;
mod json_stat;
mod places;
mod registry;
mod release;
mod sdmx;
mod spain;
mod tables;
mod words;
mod xlsx;

pub use self::error::{Result, Wrong};
pub use bundle::every_file;
pub use dcat::catalogue_entry;
pub use file::{File, Kind};
pub use flows::has_matrices;
pub use frictionless::data_package;
pub use geopackage::geopackage;
pub use geoparquet::geoparquet;
pub use json_stat::json_stat;
pub use places::{drawn, geometry_type};
pub use registry::registry_entry;
#[doc(hidden)]
pub use release::Export;
pub use release::{About, files, matrices, written};
pub use sdmx::{sdmx_csv, sdmx_structure};
#[doc(hidden)]
pub use tables::MonthBudget;
pub use tables::{
    Cell, Code, Facts, Key, Level, Licence, Measure, Shape, Status, Table, Tables, Value,
};
pub use xlsx::xlsx;
#[doc(hidden)]
pub use xlsx::{Brand, BriefSheet, BriefWorkbook, branded_xlsx, chart_data_xlsx, logo_media_type};
