//! No new question is answered about a place or site that has become sensitive, from rows or from earlier figures.
//!
//! Proof: ../../../vault/src/vault/protection/exclusions.md.

use std::collections::BTreeSet;

use error::Code;
use planning::plan::PrivatePlan;
use publication::Publication;
use publication::dimension::Dimension;
use reference::SiteList;
use vault::markings::names_withheld_site;

use super::QuerySession;
use crate::answer::groups;
use crate::error::{Error, Result};
use crate::price::Readings;
use crate::price::priced_question::Planned;

impl QuerySession<'_> {
    /// The list of a plan's month, if some of its sites are withheld.
    fn list_with_withheld_sites(&self, plan: &PrivatePlan) -> Option<&SiteList> {
        let sites = &self.context.snapshots.get(&plan.period)?.sites;
        (!sites.withheld().is_empty()).then_some(sites)
    }

    /// Whether these cells of an earlier release or answer show a withheld site by name.
    pub(super) fn shows_withheld_site(
        &self,
        plan: &PrivatePlan,
        from: &Publication,
        readings: &Readings,
    ) -> bool {
        self.list_with_withheld_sites(plan).is_some_and(|sites| {
            let rows = readings.iter().flat_map(|(set, reading)| groups(&from.sheet, set, reading));
            names_withheld_site(sites, &from.sheet, rows.flatten())
        })
    }

    /// Refuses a new question with a condition that only withheld sites meet: it would pay to count nobody.
    pub(super) fn check_sites(&self, planned: &Planned) -> Result<()> {
        let plan = &planned.priced.plan;
        let Some(sites) = self.list_with_withheld_sites(plan) else { return Ok(()) };
        let withheld: BTreeSet<u32> = sites.withheld_numbers().collect();
        let is_withheld = |dimension: Dimension, name: &String| match dimension {
            Dimension::Site => sites.withheld().contains(name),
            _ if dimension.is_of_brands() => {
                let is_of_brand =
                    |number: &u32| dimension.name_of_site(sites, *number) == Some(name);
                let is_open =
                    |number: &u32| sites.site(*number).is_some_and(|site| !site.sensitive);
                let mut numbers =
                    (0..).take(sites.number_count()).filter(is_of_brand).filter(is_open);
                withheld.iter().any(is_of_brand) && numbers.all(|number| withheld.contains(&number))
            }
            _ => false,
        };
        let of_cohorts = plan.selection().cohorts.iter().flat_map(|cohort| &cohort.filters);
        let mut conditions =
            plan.filters.iter().chain(of_cohorts).filter(|filter| !filter.bins.is_empty());
        let barred = conditions
            .find(|filter| filter.bins.iter().all(|name| is_withheld(filter.dimension, name)));
        match barred {
            Some(filter) if self.due(planned)?.is_some() => {
                let what =
                    format!("`{}` is sensitive, and is not counted", filter.bins.join("`, `"));
                Err(Error::policy(Code::Q06, what)
                    .remedy("ask about other sites; nothing was charged"))
            }
            _ => Ok(()),
        }
    }
}
