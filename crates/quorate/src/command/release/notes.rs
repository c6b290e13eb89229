//! What `quorate release run` remarks on its products: everything for one product, and each kind of remark once for several.

use std::collections::BTreeMap;

use engine::run::Outcome;
use planning::policy::ProductPolicy;
use publication::dimension::bands::JOURNEYS;
use publication::{Measure, Publication, Row};

use super::series_notes;
use super::summary::sparse_tables;

const UNPLANNED: &str =
    "some tables were neither measured nor charged; `quorate release plan PRODUCT` names them";
const SPARSE: &str = "a table is withheld, because too few of its groups had enough people";
const HIDDEN_SUMS: &str =
    "a sum is hidden in most cells; it needs more days, larger places or more importance";

/// The remarks of one run.
pub(super) struct Notes {
    is_brief: bool,
    /// Each remark, with the products that it is about.
    products: BTreeMap<String, Vec<&'static str>>,
}

impl Notes {
    pub fn for_products(count: usize) -> Self {
        Self { is_brief: count > 1, products: BTreeMap::new() }
    }

    /// Notes what the operator should know of an outcome that still has its rows.
    pub fn add(&mut self, outcome: &Outcome, policy: &ProductPolicy) {
        let manifest = &outcome.publication.manifest;
        let mut notes = Vec::new();
        if !outcome.existed() {
            let tables: Vec<&str> = manifest.marginals.iter().map(|it| it.name.as_str()).collect();
            let unplanned = policy.unplanned(&tables);
            notes.extend(series_notes(manifest));
            notes.extend(unplanned.map(|it| if self.is_brief { UNPLANNED.to_owned() } else { it }));
        }
        // What was measured of a held release is for its officers alone.
        if !outcome.held {
            notes.extend(outcome.unweighted.clone());
            if !outcome.existed() {
                notes.extend(self.on_figures(&outcome.publication));
            }
            notes.extend(manifest.caveat().filter(|_| !self.is_brief));
        }
        for note in notes {
            self.products.entry(note).or_default().push(policy.product.name);
        }
    }

    /// Brief notes leave the cautions for readers to the page of the release.
    fn on_figures(&self, publication: &Publication) -> Vec<String> {
        let mut sums = hidden_sums(publication);
        if !self.is_brief {
            return publication::omissions(&publication.manifest).into_iter().chain(sums).collect();
        }
        let sparse = sparse_tables(&publication.manifest).first().map(|_| SPARSE);
        sparse.into_iter().chain(sums.next().map(|_| HIDDEN_SUMS)).map(str::to_owned).collect()
    }

    pub fn lines(&self) -> impl Iterator<Item = String> {
        self.products.iter().map(|(note, products)| format!("{}: {note}", products.join(", ")))
    }
}

/// A note for each sum that is hidden in most published cells of its table.
fn hidden_sums(Publication { manifest, sheet, .. }: &Publication) -> impl Iterator<Item = String> {
    let sums = manifest
        .marginals
        .iter()
        .flat_map(|table| table.sums.iter().map(move |it| (&table.name, it.measure)));
    sums.filter_map(|(table, measure)| {
        let at = sheet.measures.iter().position(|it| *it == measure)?;
        let shown = sheet.rows.iter().filter(|it| it.level == **table && it.people.is_some());
        // An excursion has no nights to hide.
        let is_excursion = |it: &Row| it.labels.iter().any(|it| *it == *JOURNEYS[0]);
        let shown = shown.filter(|it| measure != Measure::Nights || !is_excursion(it));
        let (all, hidden) = (shown.clone().count(), shown.filter(|it| it.sums[at].is_none()).count());
        let name = measure.name();
        (2 * hidden > all).then(|| {
            format!(
                "`{name}` is hidden in {hidden} of the {all} published cells of `{table}`: a sum must be 50 times what \
                 one person can add, and far above its noise; use more days, larger places or more of the budget (`{name}_rho` or importance)"
            )
        })
    })
}
