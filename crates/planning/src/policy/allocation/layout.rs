//! Which tables of a product are measured: one that would be nearly empty gives way, to a coarser one if there is one.

use std::path::Path;

use super::Claim;
use crate::plan::{Family, untied};
use crate::policy::ProductPolicy;

impl Claim {
    /// The families without the table `name`; `None` if it is a total of others, or the last one.
    pub(super) fn without(&self, own: &ProductPolicy, name: &str) -> Option<Vec<Family>> {
        let has = |it: &Family| it.marginals.iter().any(|it| it.name == name);
        let at = own.families.iter().position(has)?;
        let family = &own.families[at];
        let table = family.marginals.iter().find(|it| it.name == name)?;
        if !table.rows || family.marginals.iter().any(|it| family.contains(table, it)) {
            return None;
        }
        // Its base goes with it.
        let kept: Vec<bool> = family.marginals.iter().map(|it| it.by != table.by).collect();
        let mut families = own.families.clone();
        families[at] = family.only(&kept);
        families.retain(|it| it.marginals.iter().any(|it| it.rows));
        families.extend(self.coarser.iter().filter(|it| it.0 == name).map(|it| it.1.clone()));
        let own = ProductPolicy { families, ..own.clone() };
        let is_valid = untied(&own.families).is_none() && own.check_place(Path::new("")).is_ok();
        (is_valid && !own.families.is_empty()).then_some(own.families)
    }

    /// The families of which a release has these tables.
    pub(super) fn of_tables(&self, tables: &[String]) -> Vec<Family> {
        let all = self.usual.iter().chain(self.coarser.iter().map(|it| &it.1));
        all.filter(|it| it.marginals.iter().all(|it| tables.contains(&it.name))).cloned().collect()
    }
}
