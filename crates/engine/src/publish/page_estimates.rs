//! Asks the estimator for everything that a report page displays.

use std::sync::Arc;

use error::Result;
use estimator::report::{Reporter, Restated};
use estimator::{InMemory, Request, measure};
use pages::report::PyramidGroup;
use planning::plan::PrivatePlan;
use planning::policy::Policy;
use publication::dimension::Dimension;
use publication::{Publication, Read, Weighted};

#[derive(Default)]
pub(super) struct PageEstimates {
    pub releases: Vec<Restated>,
    /// Those of all areas together.
    pub all_residents: Vec<PyramidGroup>,
}

impl PageEstimates {
    /// `weighted` has the adults of each release, or of none.
    pub fn of(
        read: Read<'_>,
        releases: &[Publication],
        weighted: &[&Weighted],
        policy: &Policy,
    ) -> Result<Self> {
        let mut held = InMemory::new(Arc::clone(&policy.geography));
        for (position, release) in releases.iter().enumerate() {
            held.add_on(read, release, weighted.get(position).copied())?;
        }
        let is_measured = |product: &str, keys: &[Dimension]| {
            let families =
                policy.product(product).into_iter().flat_map(|product| &product.families);
            let mut tables = families.flat_map(|family| {
                family.marginals.iter().map(move |table| PrivatePlan::dimensions(family, table))
            });
            tables.any(|table| {
                table.len() == keys.len() && table.iter().all(|key| keys.contains(key))
            })
        };
        let reporter = Reporter::new(&held, &is_measured)?;
        let groups = reporter.rows(
            &Request::new(&measure::RESIDENTS).by(Dimension::GenderPlus).by(Dimension::AgeBand),
        )?;
        let all_residents = groups.into_iter().map(|(labels, people)| PyramidGroup {
            area: String::new(),
            area_name: String::new(),
            gender: labels[0].clone(),
            age_band: labels[1].clone(),
            people,
        });
        Ok(Self { releases: reporter.restate(releases)?, all_residents: all_residents.collect() })
    }
}
