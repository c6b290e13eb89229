//! Writes one table of true values.

use std::fs;
use std::path::Path;

use crate::error::SimulateError;

pub(super) fn table(
    path: &Path,
    header: &str,
    rows: impl Iterator<Item = String>,
) -> Result<(), SimulateError> {
    let mut text = format!("{header}\n");
    for row in rows {
        text.push_str(&row);
        text.push('\n');
    }
    fs::write(path, text).map_err(|cause| SimulateError::write(path, &cause))
}
