//! Which sites are paired with each other: the largest, by published figures or else by the list's own weights.

use std::collections::{BTreeMap, BTreeSet};

use publication::dimension::{Codes, Dimension};
use publication::{ALL, Publication};
use reference::{Site, SiteList};

use super::ProductPolicy;
use crate::plan::Family;

/// A person's pairs, and so the noise of all, grow with the square of it. Counting has a bit for each of 64 at most.
pub const PAIRED_SITES: usize = 50;

impl ProductPolicy {
    /// The code lists with those sites alone, if it pairs any; `audiences` is a release with a total for each site.
    pub(super) fn paired(
        &self,
        codes: Codes,
        list: &SiteList,
        audiences: Option<&Publication>,
    ) -> Codes {
        if self.families.iter().any(Family::pairs_sites) {
            codes.with_paired_sites(&largest(list, audiences))
        } else {
            codes
        }
    }
}

fn largest(list: &SiteList, audiences: Option<&Publication>) -> BTreeSet<String> {
    let mut people = BTreeMap::new();
    for sheet in audiences.iter().map(|release| &release.sheet) {
        for row in &sheet.rows {
            let mut named =
                sheet.keys.iter().zip(&row.labels).filter(|(_, label)| label.as_str() != ALL);
            if let (Some((Dimension::Site, site)), None, Some(total)) =
                (named.next(), named.next(), row.people)
            {
                people.insert(site.as_str(), total.value);
            }
        }
    }
    let is_open = |site: &&Site| !site.sensitive && !list.withheld().contains(&site.domain);
    let mut sites: Vec<&Site> = list.sites.iter().filter(is_open).collect();
    let published = |site: &Site| people.get(site.domain.as_str());
    sites.sort_by(|first, second| {
        published(second).cmp(&published(first)).then(second.weight.total_cmp(&first.weight))
    });
    sites.into_iter().take(PAIRED_SITES).map(|site| site.domain.clone()).collect()
}
