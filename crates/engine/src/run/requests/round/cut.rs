//! One member's folder from a stored round. It reads released cells alone, and draws nothing.
//!
//! Proof: ../round.md.

use std::collections::BTreeMap;

use error::{Code, Error, Result};
use ledger::Charge;
use planning::plan::PrivatePlan;
use publication::dimension::Dimension;
use publication::facts::Fact;
use publication::{Manifest, Metrics, Publication, Sheet};
use vault::books::minute;

use super::store::{PaidMember, StoredRound};
use crate::publish::Files;
use crate::run::Outcome;
use crate::run::execution::executor::{Executor, Page, Product, data_folder};
use crate::run::execution::sealed_result::Recording;

/// What a member calls its zones, by their names in the round.
type Names<'member> = BTreeMap<&'member str, &'member str>;

impl Executor<'_> {
    /// Publishes a member's part of a round under its charge. `plan` has the member's zones alone.
    pub(in crate::run) fn publish_cut(
        &mut self,
        round: &StoredRound,
        member: &PaidMember,
        plan: &PrivatePlan,
        page: Page<'_>,
    ) -> Result<Outcome> {
        let unpaid = || Error::fault(Code::F03, "a member of a round has no charge");
        let charge = round.charge_of(member, self.ledger.history()).ok_or_else(unpaid)?.clone();
        let names: Names<'_> = member
            .zones
            .iter()
            .map(|zone| (zone.measured_as.as_str(), zone.name.as_str()))
            .collect();
        let sheet = sheet_of(&round.whole.sheet, &names);
        let grid = round.grid.as_ref().map(|grid| grid.renamed(Dimension::Zone, &names, &sheet));
        let mut manifest = manifest_of(&round.whole.manifest, &charge, plan, &sheet);
        keep_masts_of(&names, &mut manifest);

        let path = self.releases.join(&manifest.id);
        let mut publication = Publication { path, manifest, sheet, metrics: Metrics::default() };
        let weigher = self.weigher(plan, true)?;
        let product = Product { plan, grid, growth: None, weigher, page };
        let mut files = Files::default();
        let unweighted = self.add_product(&mut files, &mut publication, product)?;
        // The stored round keeps these figures safe, so they need no seal of their own.
        let result = self.result(
            &self.releases,
            Recording::Publication,
            publication.manifest.clone(),
            files,
        );
        let now = minute(self.clock).to_string();
        result.write_folder(&*self.disk, data_folder(&self.releases), &mut self.ledger, &now)?;
        Ok(Outcome { publication, charged: charge.cost(), unweighted, held: false })
    }
}

/// The rows of a member's zones. A total over all zones of the round belongs to nobody.
fn sheet_of(whole: &Sheet, names: &Names<'_>) -> Sheet {
    let zone = whole.keys.iter().position(|key| *key == Dimension::Zone);
    let renamed = |labels: &[publication::Word]| {
        let name = *names.get(labels[zone?].as_str())?;
        let mut labels: Box<[publication::Word]> = labels.into();
        labels[zone?] = name.into();
        Some(labels)
    };
    let rows = whole
        .rows
        .iter()
        .filter_map(|row| Some(publication::Row { labels: renamed(&row.labels)?, ..row.clone() }));
    let outages =
        whole.outages.0.iter().filter_map(|(labels, share)| Some((renamed(labels)?, *share)));
    // The order of the round's names would tell that another member has the same sectors. Each table is by zone first.
    let mut rows: Vec<publication::Row> = rows.collect();
    for table in rows.chunk_by_mut(|first, second| first.level == second.level) {
        table.sort_by_key(|row| zone.map(|zone| row.labels[zone].to_string()));
    }
    Sheet {
        rows,
        outages: publication::Outages(outages.collect()),
        keys: whole.keys.clone(),
        measures: whole.measures.clone(),
        missing: whole.missing.clone(),
        places: whole.places.clone(),
        ..*whole
    }
}

/// Leaves the masts of a member's zones alone in a manifest, under its names for them.
fn keep_masts_of(names: &Names<'_>, manifest: &mut Manifest) {
    let of_round = manifest.facts().masts_of_zones();
    let masts = names
        .iter()
        .filter_map(|(measured_as, name)| Some(((*name).to_owned(), *of_round.get(*measured_as)?)));
    manifest.record(Fact::MastsOfZones(&masts.collect()));
}

/// The round's manifest with a member's charge and cells. Its ε, its errors and its number of suppressed cells stay those of the round.
fn manifest_of(whole: &Manifest, charge: &Charge, plan: &PrivatePlan, sheet: &Sheet) -> Manifest {
    let mut manifest = whole.clone();
    manifest.record(Fact::RoundCost);
    manifest.id = format!("{}-{}-{}", whole.product, whole.period, charge.id);
    manifest.ledger_entry = charge.id.to_string();
    (manifest.rho, manifest.delta) = (charge.rho.clone(), charge.delta.clone());
    manifest.codes_hash.extend(plan.codes_hash().remove_entry(Dimension::Zone.name()));
    manifest.files.clear();
    for table in manifest.marginals.iter_mut().filter(|table| table.cells_in_code_list > 0) {
        let published =
            sheet.rows.iter().filter(|row| row.level == *table.name && row.people.is_some());
        table.cells_released = published.count().try_into().unwrap_or(u64::MAX);
        let planned = plan.marginals().find(|(_, marginal)| marginal.name == table.name);
        table.cells_in_code_list =
            planned.map_or(table.cells_released, |(family, marginal)| plan.cells(family, marginal));
        table.cells_missing = 0;
    }
    manifest.cells_released = manifest.marginals.iter().map(|table| table.cells_released).sum();
    manifest.cells_in_code_list =
        manifest.marginals.iter().map(|table| table.cells_in_code_list).sum();
    manifest.note_missing(sheet);
    // These describe the people of all members' zones.
    for family in &mut manifest.quality {
        family.coverage = None;
        family.cells_per_person.clear();
    }
    manifest
}
