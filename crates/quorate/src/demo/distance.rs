//! How far the releases are from the truth, which only a simulation knows. The rehearsal scores in the same way.

use std::fs;

use error::{Code, Error, Result, io_error};
use ingest::own_zones;
use pages::report::TruthRow;
use publication::Publication;
use simulator::Truth;
use simulator::score::{Choices, ProductScore, Town, Zones, score_and_keep_truth};
use vault::instance::Instance;

use super::operator::Month;
use crate::output::Output;

/// Whether the page shows a product's maps and tables. These infer nothing, so noise and bounding are their only error.
pub fn is_shown(product: &str) -> bool {
    ["residents", "presence", "web_audience"].contains(&product)
}

/// The scores of a month's releases; they are computed once, and kept beside its truth.
pub fn scores(
    instance: &Instance,
    month: &Month,
    publications: &[Publication],
) -> Result<Vec<ProductScore>> {
    let path = month.folder.join("scores.json");
    let ids = publications.iter().map(|publication| &publication.manifest.id);
    if let Ok(bytes) = fs::read(&path)
        && let Ok(stored) = serde_json::from_slice::<Vec<ProductScore>>(&bytes)
        && stored.iter().map(|product| &product.release).eq(ids)
    {
        return Ok(stored);
    }
    Output::note(&format!("{}: comparing the releases with the truth", month.period()));
    let scores = compute(instance, month, publications)?;
    let text = serde_json::to_vec(&scores).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    fs::write(&path, &text).map_err(|cause| io_error("write", &path, &cause))?;
    // Reading may change a last digit, and every run is to print the same.
    serde_json::from_slice(&text).map_err(|cause| Error::fault_from(Code::F20, cause))
}

fn compute(
    instance: &Instance,
    month: &Month,
    publications: &[Publication],
) -> Result<Vec<ProductScore>> {
    let town = Town::new(&month.world).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    let noted = Truth::read(&month.folder.join("truth"))
        .map_err(|cause| Error::fault_from(Code::F01, cause))?;
    let is_known = town.knows_truth_of(&noted);
    let mut folders = Vec::new();
    for Publication { manifest, path, .. } in publications {
        if is_known(&manifest.product) {
            folders.push(path.clone());
        } else {
            Output::note(&format!(
                "{} is not compared: another version simulated its files; a new --dir has its truth",
                manifest.product
            ));
        }
    }
    let zoning = town.zoning(&|position| Some(Zones::of_postcodes(position)));
    let choices = Choices {
        zoning: &zoning.ok_or_else(|| Error::fault(Code::F20, "a simulated mast has no sector"))?,
        own_zones: &own_zones::list(instance)?
            .into_iter()
            .map(|zone| (zone.name, zone.sectors))
            .collect(),
        policy_dir: &instance.policy_dir(),
    };
    score_and_keep_truth(&town, &choices, &folders, &month.folder.join("truth"))
        .map_err(|cause| Error::fault_from(Code::F01, cause))
}

/// One row for the people of each published table that the page shows.
pub fn of_shown_tables(scores: &[ProductScore]) -> Vec<TruthRow> {
    let figures = scores.iter().filter(|own| is_shown(&own.product)).flat_map(|own| &own.figures);
    let of_people = figures.filter(|figure| figure.measure == "people" && !figure.is_population);
    let rows = of_people.filter_map(|figure| {
        Some(TruthRow {
            marginal: figure.table.clone(),
            cells: figure.cells.into(),
            median_relative_error: figure.median_error?,
            covered: figure.ranges_held.into(),
            smallest_published_truth: figure.smallest_truth?.into(),
        })
    });
    rows.collect()
}
