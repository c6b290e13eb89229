//! From one person's visits to pairs of sites, or to the cells of named lists: combinations, days, months to date and numbers of visits.
//!
//! Guarantee: the cells depend on this person's visits, the public lists and the loaded days, and on nothing else.
//! Proof: ../bounding/tally.md. Source: products §12.

use std::collections::BTreeSet;

use jiff::civil::Date;
use publication::dimension::lists::{Lists, SPANS, VISITS_AT_LEAST};
use publication::dimension::{Dimension, NOWHERE};
use serde::{Deserialize, Serialize};

use super::site_uses::SiteUse;
use crate::count::rows::layout::{AMOUNT, mask};
use crate::count::rows::row_map::numbered;
use planning::plan::{Family, PrivatePlan};

/// Finds the cells of one person after another; its lists are only room, and are emptied for each.
#[derive(Clone, Serialize, Deserialize)]
pub struct ListCells {
    lists: Lists,
    /// The position of each site number on the site list.
    listed: Vec<u32>,
    /// How many sites that list has.
    sites: usize,
    /// The rows of each family.
    families: Vec<Vec<Dimension>>,
    /// The positions of the loaded days, and how many days the period has.
    days: (Vec<usize>, usize),
    /// The person's use of each list, and last of any listed site.
    uses: Vec<Use>,
    rows: Vec<u64>,
}

/// What one person did at the sites of a list.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
struct Use {
    /// A bit for each member.
    members: u64,
    /// A bit for each day.
    days: u32,
    visits: usize,
}

impl ListCells {
    /// Ready for a plan and its loaded days; `None` if the plan has no named list and pairs no sites.
    #[must_use]
    pub fn of(plan: &PrivatePlan, loaded: &BTreeSet<Date>) -> Option<Self> {
        let lists = plan.codes.named();
        let days = plan.period.days().enumerate().filter(|it| loaded.contains(&it.1));
        (!lists.all().is_empty() || plan.families.iter().any(Family::pairs_sites)).then(|| Self {
            lists: lists.clone(),
            listed: plan.codes.list(Dimension::Site).positions().to_vec(),
            sites: plan.codes.list(Dimension::Site).labels().len(),
            families: plan.families.iter().map(|it| it.rows.clone()).collect(),
            days: (days.map(|it| it.0).collect(), plan.period.days().count()),
            uses: vec![Use::default(); lists.all().len() + 1],
            rows: Vec::new(),
        })
    }

    /// The numbered rows of a person with these uses of sites.
    pub fn rows(&mut self, uses: &[SiteUse]) -> &[u64] {
        let first_sites = self.gather(uses);
        self.rows.clear();
        let (loaded, days) = &self.days;
        for (family, rows) in (0..).zip(&self.families) {
            let row = |cell: usize| numbered(family, u64::try_from(cell).unwrap_or_default(), 0);
            for (list, own) in self.uses.iter().enumerate().filter(|it| it.1.visits > 0) {
                match rows[..] {
                    [Dimension::Combination] => {
                        self.rows.push(row(combination(&self.lists, list, own.members)));
                    }
                    // Each pair once, the earlier site first: both orders would double a person's cells.
                    [_, key] if key.is_second_site() => {
                        for first in positions(first_sites) {
                            let later = positions(first_sites >> first << first);
                            self.rows.extend(later.map(|second| row(first * self.sites + second)));
                        }
                    }
                    [_, Dimension::VisitsAtLeast] => {
                        let reached =
                            VISITS_AT_LEAST.iter().filter(|it| own.visits >= **it).count();
                        let first = list * VISITS_AT_LEAST.len();
                        self.rows.extend((first..first + reached).map(row));
                    }
                    [_, Dimension::Span, _] => {
                        let on = loaded.iter().copied().filter(|day| own.days >> day & 1 == 1);
                        let until = loaded.iter().filter(|day| own.days << (31 - *day) != 0);
                        let cells = on.chain(until.map(|day| days + day));
                        self.rows.extend(cells.map(|it| row(list * SPANS.len() * days + it)));
                    }
                    // These rows carry the visits, so that visits can be summed.
                    _ => self.rows.extend(amounts(own.visits).map(|visits| row(list) | visits)),
                }
            }
        }
        &self.rows
    }

    /// Notes the visits to listed sites on days of the period. Returns a bit for each of the list's first sites that has any.
    fn gather(&mut self, uses: &[SiteUse]) -> u64 {
        self.uses.fill(Use::default());
        let mut first_sites = 0;
        for used in uses.iter().filter(|used| used.visits_of_period() > 0) {
            let site = usize::from(used.site);
            let Some(&position) = self.listed.get(site).filter(|it| **it != NOWHERE) else {
                continue;
            };
            first_sites |= 1_u64.unbounded_shl(position);
            let in_lists =
                self.lists.bits().iter().map(|list| list.get(site).copied().unwrap_or(0));
            for (of_list, members) in self.uses.iter_mut().zip(in_lists.chain([1])) {
                if members != 0 {
                    of_list.members |= members;
                    of_list.days |= used.days_of_period();
                    of_list.visits += used.visits_of_period();
                }
            }
        }
        first_sites
    }
}

/// A number of visits in parts that a row can carry.
fn amounts(visits: usize) -> impl Iterator<Item = u64> {
    let (visits, most) = (u64::try_from(visits).unwrap_or_default(), mask(&AMOUNT));
    (0..visits.div_ceil(most)).map(move |before| most.min(visits - before * most))
}

/// The positions of the set bits, ascending.
fn positions(bits: u64) -> impl Iterator<Item = usize> {
    let rests = std::iter::successors(Some(bits), |rest| Some(rest & rest.wrapping_sub(1)));
    rests.take_while(|rest| *rest != 0).filter_map(|rest| rest.trailing_zeros().try_into().ok())
}

/// The cell of some members of a list; the one after the last list's is that of any site.
fn combination(lists: &Lists, list: usize, members: u64) -> usize {
    let first: usize = lists.combinations().take(list).map(|it| it.len()).sum();
    first + usize::try_from(members).unwrap_or(1) - 1
}
