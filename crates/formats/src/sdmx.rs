//! `sdmx/structure.xml` and `sdmx/<table>.csv`: for statistical offices (SDMX 3.0, SDMX-CSV 2.0).
//!
//! 1. Keys become dimensions, measures the codes of a dimension `INDICATOR`, so that every single
//!    value has a status of its own.
//! 2. A published value is `OBS_STATUS` E (estimated: it carries noise), near the threshold U (low
//!    reliability); both are `CONF_STATUS` F (free).
//! 3. A hidden value is `NaN`, `OBS_STATUS` Q (missing value, suppressed) and `CONF_STATUS` C (confidential). Not A
//!    (small counts) nor D (secondary): either would say why it is hidden, which is never revealed.
//!
//! Codes of both attributes are those of the cross-domain lists `SDMX:CL_OBS_STATUS` and
//! `SDMX:CL_CONF_STATUS`.

mod data;
mod id;
mod lists;
mod structure;

use crate::error::Result;
use crate::file::File;
use crate::tables::Tables;
use lists::Lists;

/// The structures of all tables: code lists, concepts, data structures, dataflows.
///
/// # Errors
/// [`crate::Wrong`] when it cannot be written.
pub fn sdmx_structure(tables: &Tables) -> Result<File> {
    structure::file(tables, &Lists::of(tables))
}

/// A data file for each table.
///
/// # Errors
/// [`crate::Wrong`] when one cannot be written.
pub fn sdmx_csv(tables: &Tables) -> Result<Vec<File>> {
    let lists = Lists::of(tables);
    tables.tables().iter().map(|it| data::file(tables, &lists, it)).collect()
}
