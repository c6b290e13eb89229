//! A series: the releases of one product and edition in one calendar year, whose code lists are the same.
//!
//! Takes a plan and the existing releases; refuses a plan whose sites, places or bands differ from theirs, before
//! anything is charged. A re-cut list would let cells of two months be compared that are not the same cells, and the
//! difference would disclose people. It depends on public lists and policy alone. Source: privacy model §7.

use std::collections::{BTreeMap, BTreeSet};

use error::Code;
use publication::dimension::{Dimension, Field};
use publication::grid::Grid;
use publication::{ALL, Manifest, OTHER, Publication, Word};

use super::published::PublishedIndex;
use crate::publish;
use error::{Error, Result};
use planning::plan::PrivatePlan;

/// Refuses a plan whose code lists are not those of its series.
///
/// # Errors
/// [`Error`] `P09` naming the lists, how many values of each went and came, and since which release; a fault when an
/// earlier release differs from what was published.
pub(crate) fn check(
    plan: &PrivatePlan,
    site_list_version: usize,
    index: &PublishedIndex<'_>,
) -> Result<()> {
    let lists = plan.codes_hash();
    for (path, digest) in index.of_year(plan).rev() {
        let manifest = publish::read_manifest(index.disk, &path, &digest)?;
        let mut now = lists.clone();
        // A new version of the site list starts a new series of sites, as a new edition would. Places and bands stay.
        // The paired sites are those of each month, and a pair's people do not depend on the others.
        let pairs_sites = plan.families.iter().any(planning::plan::Family::pairs_sites);
        if pairs_sites || manifest.site_list_version() != site_list_version {
            let is_of_sites = |list: &Dimension| list.is_of_sites() || list.is_of_lists();
            for list in Dimension::ALL.into_iter().filter(is_of_sites) {
                now.remove(list.name());
            }
        }
        if manifest.edition == plan.edition && !changed(&now, &manifest).is_empty() {
            let before = publish::read(index.disk, &path, &digest)?;
            let grid = Grid::read(&|it| index.disk.read(it), &path, &manifest)?.unwrap_or_default();
            return Err(refusal(plan, &changed(&now, &manifest), &before, &grid));
        }
    }
    Ok(())
}

/// Lists of both whose digests differ; a release from before there were digests has none.
fn changed(now: &BTreeMap<String, String>, earlier: &Manifest) -> Vec<Dimension> {
    let differs = |it: &Dimension| {
        let before = earlier.codes_hash.get(it.name());
        // Each month has days of its own; zones are added, and a measured one never changes.
        let before = before.filter(|_| it.field() != Field::Day && !it.is_zone());
        now.get(it.name()).zip(before).is_some_and(|(now, before)| now != before)
    };
    publication::dimension::ALL.into_iter().filter(differs).collect()
}

fn refusal(plan: &PrivatePlan, changed: &[Dimension], before: &Publication, grid: &Grid) -> Error {
    let lists: Vec<String> = changed.iter().map(|it| in_words(plan, *it, before, grid)).collect();
    let (product, id) = (&plan.subject, &before.manifest.id);
    let next = plan.edition.saturating_add(1);
    let what = format!(
        "the code lists of {product} changed since {id}, in the same year: {}",
        lists.join("; ")
    );
    Error::policy(Code::P09, what)
        .at(before.path.display())
        .allowed("the same sites, places and age bands for one product, edition and calendar year")
        .remedy(format!(
            "restore the list, or set edition = {next} in the product's policy file. That starts a new series, whose \
             cells are not comparable with the old one; nothing was charged"
        ))
}

/// What became of one list.
fn in_words(plan: &PrivatePlan, list: Dimension, before: &Publication, grid: &Grid) -> String {
    let sheet = &before.sheet;
    let at = sheet.keys.iter().position(|it| *it == list);
    let labels = sheet.rows.iter().filter_map(|row| row.labels.get(at?)).map(Word::as_str);
    let labels = labels.chain(grid.codes(list).iter().map(String::as_str));
    let before: BTreeSet<&str> = labels.filter(|it| ![ALL, OTHER].contains(it)).collect();
    let now: BTreeSet<&str> = plan.codes.list(list).labels().iter().map(String::as_str).collect();
    let (went, came) = (before.difference(&now).count(), now.difference(&before).count());
    match (went, came) {
        (0, 0) => format!("{list}: the same values, but with different contents"),
        _ => format!("{list}: {went} values removed, {came} added"),
    }
}
