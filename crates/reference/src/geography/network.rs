//! The masts of an operator: where each is, which are near each other, and which sectors each serves.
//!
//! Everything here follows from the topology and public places, never from anybody's rows. Source: products §10.

use serde::{Deserialize, Serialize};

use super::model::narrow;
use super::paged;
use super::point::Point;

/// 100 m: cells within this distance of each other belong to one mast.
pub const MAST_M: f64 = 100.0;

/// A mast and its Voronoi tile.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Mast {
    /// Latitude, degrees.
    pub lat: f64,
    /// Longitude, degrees.
    pub lon: f64,
    /// The numbers of the masts whose tiles touch its own, ascending.
    pub near: Vec<u32>,
    /// The sectors in its tile, ascending; none if nobody may be counted at it. The list is [`paged`]: read it with
    /// [`Self::sectors`].
    pub shares: Vec<SectorShare>,
}

/// The part of a mast's people who are in one sector.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SectorShare {
    /// The number of the sector.
    pub sector: u16,
    /// Its weight among the mast's sectors, about a thousand in all.
    pub weight: u16,
}

impl Mast {
    /// The position and weight of each of its sectors, ascending.
    #[inline]
    pub fn sectors(&self) -> impl Iterator<Item = (usize, u16)> {
        paged::read(self.shares.iter().map(|it| (it.sector, it.weight)))
    }
}

impl SectorShare {
    /// The shares of a mast from the ascending positions of sectors, each with its weight.
    pub fn list(all: impl IntoIterator<Item = (usize, u16)>) -> Vec<Self> {
        paged::write(all).into_iter().map(|(sector, weight)| Self { sector, weight }).collect()
    }
}

/// Masts by number.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Network {
    masts: Vec<Mast>,
    points: Vec<Point>,
}

impl Network {
    /// The network of these masts.
    #[must_use]
    pub fn new(masts: Vec<Mast>) -> Self {
        Self { points: masts.iter().map(|it| Point::new(it.lat, it.lon)).collect(), masts }
    }

    /// Every mast, by number.
    #[must_use]
    pub fn masts(&self) -> &[Mast] {
        &self.masts
    }

    /// The mast with this number.
    #[must_use]
    #[inline]
    pub fn mast(&self, number: u32) -> Option<&Mast> {
        self.masts.get(usize::try_from(number).ok()?)
    }

    /// Where the mast with this number is.
    #[must_use]
    #[inline]
    pub fn point(&self, number: u32) -> Option<Point> {
        self.points.get(usize::try_from(number).ok()?).copied()
    }

    /// Whether two masts are the same, or their tiles touch.
    #[must_use]
    #[inline]
    pub fn are_near(&self, one: u32, other: u32) -> bool {
        one == other || self.mast(one).is_some_and(|it| it.near.contains(&other))
    }

    /// The distance between two masts in metres; 0 if one is unknown.
    #[must_use]
    pub fn distance_m(&self, one: u32, other: u32) -> f64 {
        self.point(one).zip(self.point(other)).map_or(0.0, |it| it.0.distance_m(it.1))
    }

    /// The sector in which a person at a mast is counted; `None` if nobody may be counted there.
    ///
    /// Guarantee: it depends on the person's secret `token` and the mast alone, and over many tokens each sector is
    /// drawn in proportion to its share.
    #[must_use]
    pub fn sector(&self, mast: u32, token: u32) -> Option<u16> {
        narrow(self.position(mast, token)?)
    }

    /// The same as a position in the list of sectors.
    #[must_use]
    pub fn position(&self, mast: u32, token: u32) -> Option<usize> {
        let own = self.mast(mast)?;
        let all: u64 = own.shares.iter().map(|it| u64::from(it.weight)).sum();
        let mut coin = coin(token, mast).checked_rem(all)?;
        let is_drawn = |it: &(usize, u16)| {
            let is_within = coin < u64::from(it.1);
            coin = coin.saturating_sub(it.1.into());
            is_within
        };
        own.sectors().find(is_drawn).map(|it| it.0)
    }

    /// The same network without the shares that `is_shut` names by mast and sector.
    #[must_use]
    pub fn without(self, is_shut: impl Fn(usize, u16) -> bool) -> Self {
        self.without_positions(|mast, sector| narrow(sector).is_none_or(|it| is_shut(mast, it)))
    }

    /// The same by the positions of sectors.
    #[must_use]
    pub fn without_positions(mut self, is_shut: impl Fn(usize, usize) -> bool) -> Self {
        for (number, mast) in self.masts.iter_mut().enumerate() {
            mast.shares = SectorShare::list(mast.sectors().filter(|it| !is_shut(number, it.0)));
        }
        self
    }
}

/// Fair bits that follow from two numbers, such as a person's token and a mast: the finaliser of SplitMix64 (Steele,
/// Lea & Flood 2014).
#[must_use]
#[inline]
pub fn coin(token: u32, of: u32) -> u64 {
    let value = u64::from(token) << 32 | u64::from(of);
    let value = (value ^ (value >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    let value = (value ^ (value >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    value ^ (value >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_are_drawn_into_sectors_by_their_shares_and_never_into_a_shut_one() {
        let shares = [(4, 700), (5, 299), (9, 1)];
        let shares = shares.map(|(sector, weight)| SectorShare { sector, weight }).to_vec();
        let mast = Mast { lat: 53.0, lon: -2.0, near: Vec::new(), shares };
        let network = Network::new(vec![mast.clone(), mast]);
        let people = |network: &Network, sector| {
            (0..20_000).filter(|token| network.sector(0, *token) == Some(sector)).count()
        };
        // Three standard deviations are 195 and 13 people.
        assert!(
            people(&network, 4).abs_diff(14_000) < 195 && people(&network, 9).abs_diff(20) < 14
        );
        // Two masts draw independently: 0.7² + 0.299² of people are in the same sector at both.
        let same = (0..20_000).filter(|it| network.sector(0, *it) == network.sector(1, *it));
        assert!(same.count().abs_diff(11_588) < 210);
        let shut = network.without(|mast, sector| mast == 1 || sector == 4);
        assert_eq!((people(&shut, 4), shut.sector(1, 7), shut.sector(2, 7)), (0, None, None));
    }
}
