//! The list of all formats: every export of one release.

use crate::dcat::catalogue_entry;
use crate::error::{Result, Wrong};
use crate::file::{File, Kind};
use crate::frictionless::data_package;
use crate::geopackage::geopackage;
use crate::geoparquet::geoparquet;
use crate::json_stat::json_stat;
use crate::registry::registry_entry;
use crate::sdmx::{sdmx_csv, sdmx_structure};
use crate::tables::Tables;
use crate::xlsx::xlsx;

/// Every file of this crate for one release, by name; the catalogue entry last, naming the others.
///
/// `given` are the files that the release has already, `data.csv` among them: the data package
/// describes it, the catalogue entry lists them all.
///
/// # Errors
/// [`Wrong`] when a format cannot hold the release, or `data.csv` is not given.
pub fn every_file(tables: &Tables, given: &[File]) -> Result<Vec<File>> {
    let data = given.iter().find(|it| it.kind == Kind::Csv);
    let data =
        data.ok_or_else(|| Wrong::new("the release", "has no data.csv", "include that file"))?;
    let mut files = vec![xlsx(tables)?, geopackage(tables)?];
    files.extend(geoparquet(tables)?);
    files.push(sdmx_structure(tables)?);
    files.extend(sdmx_csv(tables)?);
    files.extend(json_stat(tables)?);
    files.push(data_package(tables, data)?);
    files.push(registry_entry(tables)?);
    let all: Vec<&File> = given.iter().chain(&files).collect();
    let entry = catalogue_entry(tables, &all)?;
    files.push(entry);
    Ok(files)
}
