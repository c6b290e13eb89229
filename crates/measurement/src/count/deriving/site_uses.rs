//! What each person of a block did at each site, added up once for all plans that read no single visits.
//!
//! People return to the same few sites, so these plans get a small part of the rows. Visits to the sites 7, 3, 7 and 7,
//! on the days 0, 0, 0 and 4, become two uses: three visits to site 7 on the days 0 and 4, and one to site 3 on day 0.
//! Guarantee: a person's uses are a function of that person's visits alone. Proof: ../bounding/tally.md.

use publication::dimension::Dimension;
use vault::visit::Records;

use crate::count::rows::row_map::{Detail, OTHER_DAY, part};

/// A person's rows with one number in the column `site`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SiteUse {
    pub site: u16,
    /// A bit for each day with such a row, [`OTHER_DAY`] among them.
    days: u32,
    /// The rows of all days, and those of them that are of [`OTHER_DAY`].
    rows: u32,
    late_rows: u32,
}

impl SiteUse {
    /// A bit for each day of the period with a visit.
    pub const fn days_of_period(self) -> u32 {
        self.days & !(1 << OTHER_DAY)
    }

    /// The visits on those days.
    pub fn visits_of_period(self) -> usize {
        usize::try_from(self.rows - self.late_rows).unwrap_or(usize::MAX)
    }

    /// A visit in detail that stands for all of them where only its site is read.
    pub fn visit(self) -> u64 {
        Detail { place: self.site, ..Detail::default() }.pack()
    }
}

/// The uses of one person after another.
pub struct SiteUses {
    all: Vec<SiteUse>,
    /// Where the uses of each person end.
    ends: Vec<usize>,
    /// By the number of a site, its use by the person at hand; empty between people.
    by_site: Vec<SiteUse>,
    /// The sites of that person, each once.
    sites: Vec<u16>,
}

impl SiteUses {
    pub fn new() -> Self {
        let by_site = vec![SiteUse::default(); 1 << u16::BITS];
        Self { all: Vec::new(), ends: Vec::new(), by_site, sites: Vec::new() }
    }

    /// The uses of the person at a position.
    #[inline]
    pub fn of(&self, at: usize) -> &[SiteUse] {
        &self.all[at.checked_sub(1).map_or(0, |before| self.ends[before])..self.ends[at]]
    }

    /// Replaces them by those of people with these visits in detail.
    pub fn add_up<'rows>(&mut self, people: impl Iterator<Item = &'rows [u64]>) {
        let Self { all, ends, by_site, sites } = self;
        all.clear();
        ends.clear();
        for visits in people {
            sites.resize(sites.len().max(visits.len()), 0);
            let mut distinct = 0;
            // Whether a site is new cannot be predicted, so every row takes the same steps.
            for &visit in visits {
                let site = u16::try_from(part(visit, Dimension::Site)).unwrap_or(u16::MAX);
                let (day, sum) = (part(visit, Dimension::Day), &mut by_site[usize::from(site)]);
                sites[distinct] = site;
                distinct += usize::from(sum.rows == 0);
                sum.days |= 1 << day;
                sum.rows += 1;
                sum.late_rows += u32::from(day == usize::from(OTHER_DAY));
            }
            let taken = |&site| SiteUse { site, ..std::mem::take(&mut by_site[usize::from(site)]) };
            all.extend(sites[..distinct].iter().map(taken));
            ends.push(all.len());
        }
    }
}

/// Replaces `numbers` by the number of each used site on a list of `listed` numbers, and then by numbers that count all
/// further records, as the vault's do. So the cells and the records are those of the person's stored rows.
pub fn site_numbers(uses: &[SiteUse], listed: usize, numbers: &mut Vec<u64>) {
    numbers.clear();
    let mut further = Records::default();
    for &SiteUse { site, rows, .. } in uses {
        let rows = u64::from(rows);
        further = further.and(if let Some(each) = Records::of_row(site.into(), listed) {
            Records { readable: rows * each.readable, unreadable: rows * each.unreadable }
        } else {
            numbers.push(site.into());
            Records { readable: rows - 1, unreadable: 0 }
        });
    }
    numbers.extend(further.numbers().map(u64::from));
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    const LISTED: usize = 40;

    /// Visits to listed sites, and rows that count other records, on days of the period and late ones.
    fn generated_rows(rng: &mut fastrand::Rng) -> Vec<Detail> {
        let row = |rng: &mut fastrand::Rng| Detail {
            place: if rng.bool() { rng.u16(..40) } else { rng.u16(0xF7FE..0xF803) },
            day: rng.u8(..=OTHER_DAY),
            hour: rng.u8(..24),
            minutes: rng.u16(..99),
            weekend: rng.bool(),
        };
        (0..rng.usize(..200)).map(|_| row(rng)).collect()
    }

    #[test]
    fn each_person_keeps_their_own_sites_days_visits_and_records() {
        let (mut rng, mut uses) = (fastrand::Rng::with_seed(1), SiteUses::new());
        for _block in 0..20 {
            let people: Vec<Vec<Detail>> = (0..9).map(|_| generated_rows(&mut rng)).collect();
            let packed: Vec<Vec<u64>> =
                people.iter().map(|rows| rows.iter().map(|row| row.pack()).collect()).collect();
            uses.add_up(packed.iter().map(Vec::as_slice));
            for (at, rows) in people.iter().enumerate() {
                let sites: BTreeSet<u16> = rows.iter().map(|row| row.place).collect();
                assert_eq!(uses.of(at).len(), sites.len());
                for used in uses.of(at) {
                    let visits = rows.iter().filter(|row| row.place == used.site);
                    let days = visits.map(|row| row.day).filter(|day| *day != OTHER_DAY);
                    assert_eq!(used.visits_of_period(), days.clone().count());
                    assert_eq!(used.days_of_period(), days.fold(0, |all, day| all | 1 << day));
                }
                let mut numbers = Vec::new();
                site_numbers(uses.of(at), LISTED, &mut numbers);
                let numbers = numbers.iter().map(|number| u32::try_from(*number).unwrap());
                let stored = rows.iter().map(|row| u32::from(row.place));
                let listed = |numbers: &mut dyn Iterator<Item = u32>| -> BTreeSet<u32> {
                    numbers.filter(|number| *number < 0xF000).collect()
                };
                assert_eq!(listed(&mut numbers.clone()), listed(&mut stored.clone()));
                assert_eq!(Records::of_rows(numbers, LISTED), Records::of_rows(stored, LISTED));
            }
        }
    }
}
