//! True visits and minutes by site, and what the web records of counted people really are.

use std::collections::BTreeMap;
use std::path::Path;

use reference::{SiteList, VISIT_GAP_SECONDS};

use super::table::table;
use crate::day::{Day, HOUR_MS};
use crate::error::SimulateError;
use crate::life::Page;

/// Exact sums over all people who are counted and have consented.
#[derive(Default)]
pub(crate) struct Browsing {
    /// By site: visits, and their seconds of use.
    sites: BTreeMap<u16, [u64; 2]>,
    records: BTreeMap<&'static str, u64>,
}

impl Browsing {
    /// Counts a record of a kind.
    pub fn record(&mut self, kind: &'static str) {
        *self.records.entry(kind).or_default() += 1;
    }

    /// Adds the visits that the pages of one day make.
    pub fn day(&mut self, day: &Day, pages: &[Page]) {
        let read = pages.iter().filter(|it| !it.is_idle).filter_map(|it| {
            let start = (it.at - HOUR_MS) / 1_000;
            Some((it.person?, it.site, start, start + u32::from(it.duration_s)))
        });
        let mut read: Vec<_> = read.collect();
        read.sort_unstable();
        for &(_, site, start, end) in &read {
            self.add_site(site, [0, u64::from(end.min(day.last_hour() / 1_000) - start)]);
        }
        read.dedup_by(|next, visit| {
            let continues =
                (next.0, next.1) == (visit.0, visit.1) && next.2 <= visit.3 + VISIT_GAP_SECONDS;
            if continues {
                visit.3 = visit.3.max(next.3);
            }
            continues
        });
        for (_, site, ..) in read {
            self.add_site(site, [1, 0]);
        }
    }

    fn add_site(&mut self, site: u16, more: [u64; 2]) {
        for (sum, more) in self.sites.entry(site).or_default().iter_mut().zip(more) {
            *sum += more;
        }
    }

    /// Adds what another worker counted.
    pub fn add(&mut self, other: &Self) {
        for (site, more) in &other.sites {
            self.add_site(*site, *more);
        }
        for (kind, more) in &other.records {
            *self.records.entry(kind).or_default() += more;
        }
    }

    /// Writes `visits.csv`, without sensitive sites, and `records.csv`.
    pub(super) fn write(&self, list: &SiteList, dir: &Path) -> Result<(), SimulateError> {
        let sites = self.sites.iter().filter_map(|(site, [visits, seconds])| {
            let site = list.site((*site).into()).filter(|it| !it.sensitive)?;
            Some(format!("{},{visits},{},{seconds}", site.domain, (seconds + 30) / 60))
        });
        table(&dir.join("visits.csv"), "site,visits,minutes,seconds", sites)?;
        let records = self.records.iter().map(|(kind, count)| format!("{kind},{count}"));
        table(&dir.join("records.csv"), "kind,records", records)
    }
}
