//! The antennas of masts: where each points, how far it reaches, and which sectors it serves.
//!
//! An antenna is all cells of a mast that serve the same ground, whatever their band or technology. Antenna 0 is the
//! whole mast. Everything here follows from the list of cells and their maps, never from anybody's rows.
//! Source: products §10.

use serde::{Deserialize, Serialize};

use super::network::{Mast, Network, SectorShare};
use super::paged;

/// The cells of a mast that serve the same ground.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Antenna {
    /// The number of its mast.
    pub mast: u32,
    /// The latitude at which its cells stand, degrees.
    pub lat: f64,
    /// The longitude at which its cells stand, degrees.
    pub lon: f64,
    /// Where it points, in degrees clockwise from north; none if it serves all around.
    pub azimuth: Option<f64>,
    /// The width of its beam in degrees, if it has a direction and the list states a width.
    pub beam_width: Option<f64>,
    /// Whether its cells are micro, pico or femto cells.
    pub is_small: bool,
    /// Its coverage map, within the sectors in which its mast may count people; empty if it has none, or is shut. The
    /// list is [`paged`]: read it with [`Self::sectors`].
    pub map: Vec<SectorShare>,
    /// Whether the newest lists give it a cell on some day of the month. Stored rows may also name an unused antenna.
    pub is_used: bool,
    is_shut: bool,
}

impl Antenna {
    /// An antenna in use that serves all around a position, and has no map.
    #[must_use]
    pub const fn new(mast: u32, lat: f64, lon: f64) -> Self {
        Self {
            mast,
            lat,
            lon,
            azimuth: None,
            beam_width: None,
            is_small: false,
            map: Vec::new(),
            is_used: true,
            is_shut: false,
        }
    }

    /// The same antenna, at which nobody may be counted.
    #[must_use]
    pub fn shut(self) -> Self {
        Self { map: Vec::new(), is_shut: true, ..self }
    }

    /// Whether nobody may be counted at it, because its mast or all of its map is shut for a sensitive place.
    #[must_use]
    #[inline]
    pub const fn is_shut(&self) -> bool {
        self.is_shut
    }

    /// The position and weight of each sector of its map, ascending.
    #[inline]
    pub fn sectors(&self) -> impl Iterator<Item = (usize, u16)> {
        paged::read(self.map.iter().map(|share| (share.sector, share.weight)))
    }

    /// The same antenna as it is counted, given its mast without sensitive places and with them.
    pub(super) fn counted(self, open: &Mast, counted: &Mast) -> Self {
        let map = self.map_within(counted);
        // A map that is too faint to show in its mast's shares is no map, and must not shut its antenna.
        let has_lost_its_map = map.is_empty() && !self.map_within(open).is_empty();
        if counted.shares.is_empty() || has_lost_its_map {
            self.shut()
        } else {
            Self { map, ..self }
        }
    }

    /// The part of its map that lies in the sectors of a mast.
    fn map_within(&self, mast: &Mast) -> Vec<SectorShare> {
        if self.map.is_empty() {
            return Vec::new();
        }
        let allowed: Vec<usize> = mast.sectors().map(|(sector, _)| sector).collect();
        SectorShare::list(
            self.sectors().filter(|(sector, _)| allowed.binary_search(sector).is_ok()),
        )
    }
}

/// The antennas of a month, by mast and then by their number at it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Antennas {
    all: Vec<Antenna>,
    /// The position of each mast's antenna 0 in `all`, and then the length of `all`.
    starts: Vec<u32>,
}

impl Antennas {
    /// These antennas. Those of one mast are numbered from 0 in the order of the list.
    #[must_use]
    pub fn new(mut all: Vec<Antenna>) -> Self {
        all.sort_by_key(|antenna| antenna.mast);
        let start_of = |mast: u32| {
            u32::try_from(all.partition_point(|antenna| antenna.mast < mast)).unwrap_or(u32::MAX)
        };
        let masts = all.last().map_or(0, |last| last.mast.saturating_add(1));
        Self { starts: (0..=masts).map(start_of).collect(), all }
    }

    /// Each mast of a network with its antenna 0 alone.
    #[must_use]
    pub fn of_masts(network: &Network) -> Self {
        let whole = |(number, mast): (u32, &Mast)| {
            Antenna::new(number, mast.lat, mast.lon).counted(mast, mast)
        };
        Self::new((0..).zip(network.masts()).map(whole).collect())
    }

    /// Every antenna.
    #[must_use]
    pub fn all(&self) -> &[Antenna] {
        &self.all
    }

    /// The position in [`Self::all`] of an antenna of a mast. Positions shift when a later list adds an antenna, whereas
    /// the mast and its antenna's number hold for the whole month.
    #[must_use]
    #[inline]
    pub fn number(&self, mast: u32, antenna: u8) -> Option<u32> {
        let &[start, end] = self.starts.get(usize::try_from(mast).ok()?..)?.first_chunk()?;
        Some(start + u32::from(antenna)).filter(|position| *position < end)
    }

    /// An antenna of a mast.
    #[must_use]
    pub fn get(&self, mast: u32, antenna: u8) -> Option<&Antenna> {
        self.all.get(usize::try_from(self.number(mast, antenna)?).ok()?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mast(sectors: &[usize]) -> Mast {
        let shares = SectorShare::list(sectors.iter().map(|sector| (*sector, 100)));
        Mast { lat: 53.0, lon: -2.0, near: Vec::new(), shares }
    }

    #[test]
    fn antennas_are_numbered_at_their_mast_in_the_order_of_the_list() {
        let list = [(2, 1.0), (0, 2.0), (2, 3.0)].map(|(mast, lat)| Antenna::new(mast, lat, 0.0));
        let antennas = Antennas::new(list.to_vec());
        let asked = [(0, 0), (0, 1), (1, 0), (2, 0), (2, 1), (2, 2), (3, 0), (u32::MAX, 0)];
        let found = asked.map(|(mast, antenna)| antennas.number(mast, antenna));
        assert_eq!(found, [Some(0), None, None, Some(1), Some(2), None, None, None]);
        assert_eq!(antennas.get(2, 1), Some(&list[2]));
        assert_eq!(Antennas::default().number(0, 0), None);
    }

    #[test]
    fn an_antenna_counts_nobody_in_a_shut_sector() {
        let counted = |map: &[usize], allowed: &[usize]| {
            let antenna = Antenna { map: mast(map).shares, ..Antenna::new(0, 53.0, -2.0) };
            let antenna = antenna.counted(&mast(&[1, 2, 70_000]), &mast(allowed));
            (antenna.sectors().map(|(sector, _)| sector).collect::<Vec<_>>(), antenna.is_shut())
        };
        assert_eq!(counted(&[2, 70_000], &[1, 70_000]), (vec![70_000], false));
        assert_eq!(counted(&[2], &[1, 70_000]), (vec![], true));
        assert_eq!(counted(&[], &[1]), (vec![], false));
        assert_eq!(counted(&[], &[]), (vec![], true));
        assert_eq!(counted(&[9], &[1, 2, 70_000]), (vec![], false));
    }
}
