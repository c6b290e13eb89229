//! The mappings of a data folder.

use std::sync::Arc;

use error::Result;
use vault::instance::Instance;

use super::{Mapping, load, load_each};

/// Reads and checks the mappings of an instance, and returns their names.
///
/// # Errors
/// `I21` when there is none, `I30` when one is invalid, a fault when a file cannot be read.
pub fn check_mappings(instance: &Instance) -> Result<Vec<String>> {
    Ok(mappings(instance)?.iter().map(|it| it.name.clone()).collect())
}

/// The engineer's mappings of source files, by name.
///
/// # Errors
/// `I21` when there is none, `I30` when one is invalid, a fault when a file cannot be read.
pub fn mappings(instance: &Instance) -> Result<Vec<Arc<Mapping>>> {
    load(&instance.mapping_dir(), &instance.zone())
}

/// Those that are valid, so that a mistake in one holds up no objection in the files of another.
pub fn valid_mappings(instance: &Instance) -> Vec<Arc<Mapping>> {
    let each = load_each(&instance.mapping_dir(), &instance.zone());
    each.into_iter().flatten().flatten().collect()
}

/// The mobile country codes that its mappings take for the operator's own.
///
/// # Errors
/// As `mappings`.
pub fn home_networks(instance: &Instance) -> Result<std::collections::BTreeSet<i64>> {
    Ok(mappings(instance)?.iter().flat_map(|mapping| mapping.home_mcc.clone()).collect())
}
