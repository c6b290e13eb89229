//! The combinations of bins, groups of bins and cohorts of a question. Proof: ../../../measurement/src/count/bounding/tally.md.

use std::collections::BTreeSet;
use std::sync::Arc;

use privacy::CellLimit;
use publication::amounts::{self, PersonTotal};
use publication::dimension::{Codes, Dimension};
use publication::{Cohort, Filter, JointFilter, Partition, Selection};

use super::{Family, PrivatePlan};

/// A selection with the lists that its labels are on.
#[derive(Debug)]
pub struct Selected {
    /// What is selected.
    pub selection: Selection,
    /// The whole lists: those of a plan are confined and merged.
    pub codes: Codes,
}

impl PrivatePlan {
    /// What it selects beyond its filters.
    #[must_use]
    pub fn selection(&self) -> &Selection {
        static NONE: Selection = Selection { joint: None, merges: Vec::new(), cohorts: Vec::new() };
        self.selected.as_ref().map_or(&NONE, |it| &it.selection)
    }

    /// The dimensions that decide whether a row counts.
    pub fn filtered(&self) -> impl Iterator<Item = Dimension> {
        let joint = self.selection().joint.iter().flat_map(JointFilter::dimensions);
        self.filters.iter().map(|it| it.dimension).chain(joint)
    }

    /// The labels that a filter's bins have on the plan's own list, which was confined to them before any were merged.
    #[must_use]
    pub fn labels_of(&self, filter: &Filter) -> Vec<String> {
        let Some(merge) = self.selection().merge(filter.dimension) else {
            return filter.bins.clone();
        };
        let bins: BTreeSet<&String> = filter.bins.iter().collect();
        let groups = merge.groups.iter().filter(|it| it.iter().any(|bin| bins.contains(bin)));
        groups.map(|it| Partition::label(it)).collect()
    }

    /// One plan for each pass over the vault: those of the cohorts, which have no table, and then itself.
    #[must_use]
    pub fn passes(&self) -> Vec<Self> {
        let cohorts = self
            .selected
            .iter()
            .flat_map(|own| own.selection.cohorts.iter().map(|it| self.of_cohort(it, &own.codes)));
        cohorts.chain([self.clone()]).collect()
    }

    fn of_cohort(&self, cohort: &Cohort, codes: &Codes) -> Self {
        let (mut joint, mut rows) = (cohort.joint.clone(), Vec::new());
        match amounts::total_of(cohort) {
            // A condition that every length passes makes the pass read the minutes.
            Some((PersonTotal::Minutes, _)) => {
                joint = Some(amounts::with_lengths(joint, vec!["1-".to_owned()]));
            }
            Some((PersonTotal::Distinct(dimension), _)) => rows.push(dimension),
            Some((PersonTotal::FirstDay | PersonTotal::LastDay, _)) => rows.push(Dimension::Day),
            Some((PersonTotal::Rows, _)) | None => {}
        }
        let selection = Selection { joint, ..Selection::default() };
        Self {
            snapshot: cohort.snapshot.clone(),
            view: cohort.view,
            filters: amounts::filters_of_rows(cohort).cloned().collect(),
            selected: Some(Arc::new(Selected { selection, codes: codes.clone() })),
            families: vec![Family {
                rows,
                limit: CellLimit::ONE,
                quality: None,
                marginals: Vec::new(),
                remainders: Vec::new(),
            }],
            codes: codes.clone(),
            ..self.clone()
        }
    }
}
