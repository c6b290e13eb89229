//! The bases on which true values are counted.

use reference::{AgeBand, Geography, SiteList};

use crate::customers::Market;
use crate::land::Land;
use crate::settings::World;

/// What is needed to count: places of homes, sites that may be counted, categories.
pub(crate) struct Basis<'world> {
    pub geography: &'static Geography,
    pub list: &'static SiteList,
    pub(super) land: &'world Land,
    pub(super) market: Market,
    pub(super) days: u16,
    /// Whether phones are used on the way; otherwise nobody is counted as a passer.
    pub(super) has_passers: bool,
    /// Sites on the list that are not sensitive, as bits.
    pub(super) open: Vec<u64>,
    /// The sites of each category, as bits.
    pub(super) categories: Vec<Vec<u64>>,
}

impl<'world> Basis<'world> {
    pub fn new(
        world: &World,
        land: &'world Land,
        geography: &'static Geography,
        list: &'static SiteList,
    ) -> Self {
        let words = list.sites.len().div_ceil(64);
        let mut open = vec![0; words];
        let mut categories = vec![vec![0; words]; list.categories.len()];
        for ((at, site), number) in list.sites.iter().enumerate().zip(0..) {
            let bit = 1 << (at % 64);
            if !site.sensitive {
                open[at / 64] |= bit;
                if let Some(own) = categories.get_mut(usize::from(list.category_index(number))) {
                    own[at / 64] |= bit;
                }
            }
        }
        let (market, days) = (Market::new(world.seed, land, geography), world.days);
        Self { geography, list, land, market, days, has_passers: world.is_varied, open, categories }
    }

    /// Words that hold a bit for each site.
    pub fn words(&self) -> usize {
        self.open.len()
    }

    /// The sector of a home.
    pub fn sector(&self, home: u32) -> u16 {
        let home = usize::try_from(home).ok().and_then(|at| self.land.homes.get(at));
        home.map_or(0, |it| it.0)
    }

    /// Everything that a group can have looked at: any, each site, each category.
    pub(super) fn names(&self) -> usize {
        1 + self.list.sites.len() + self.categories.len()
    }

    pub(super) fn group(&self, (sector, gender, band): (u16, u8, u8)) -> usize {
        let sector = self.geography.sectors.get(usize::from(sector));
        let region = sector.map_or(0, |it| usize::from(it.region));
        let by_region = usize::from(gender) * AgeBand::ALL.len() + usize::from(band);
        by_region * self.geography.regions.len() + region
    }
}
