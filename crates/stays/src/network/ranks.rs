//! How near one antenna is to another, as its rank among the antennas around that one.
//!
//! A rank means about the same in a city and in the country, where a distance does not. Ranks are grouped in classes, and
//! each antenna keeps only where its classes end. Example: the third and fifth nearest antennas are 300 m and 450 m away.
//! One that is 400 m away then has the rank 3 or 4, which is the fourth class.

use super::{Antenna, Network};
use crate::numbers::{float, index};
use crate::parameters::{NEIGHBOUR_MAX_M, RANKS_BY_AREA};

/// The first rank beyond each class; rank 0 is the antenna itself. Each class is about half as large again as the last.
///
/// They reach about a hundred masts, because masts in a city's centre stand much closer than they reach. In Hangzhou, the
/// median phone was 235 m from its mast where masts were 80 m apart, and 270 m where they were 240 m apart.
pub const RANK_ENDS: [usize; RANK_CLASSES] = [1, 2, 3, 5, 8, 12, 18, 27, 41, 62, 93, 140, 210, 315];
pub const RANK_CLASSES: usize = 14;

/// The ranks in a class.
pub fn ranks_in(class: usize) -> std::ops::Range<usize> {
    class.checked_sub(1).map_or(0, |before| RANK_ENDS[before])..RANK_ENDS[class]
}

/// Orders antennas by their distance, and equally distant ones by their number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Nearness(u64);

impl Nearness {
    /// Floats that are not negative have the order of their bits.
    fn new(squared_m: f32, antenna: u32) -> Self {
        Self(u64::from(squared_m.to_bits()) << 32 | u64::from(antenna))
    }

    fn squared_m(self) -> f32 {
        f32::from_bits(u32::try_from(self.0 >> 32).unwrap_or_default())
    }
}

/// The classes of ranks around one antenna.
#[derive(Clone)]
pub struct Ranks {
    number: u32,
    spacing_m: f32,
    /// The nearest antenna beyond each class.
    ends: [Nearness; RANK_CLASSES],
}

impl Ranks {
    pub(super) fn around(number: u32, network: &Network) -> Self {
        let leading = network.antenna(number);
        let mut others = Vec::new();
        if leading.mast.is_some() {
            let nearest = network.middles.nearest_neighbor_iter(leading.middle.0);
            for other in nearest.map(|other| other.data).filter(|other| *other != number) {
                let squared_m = leading.squared_distance(network.antenna(other));
                if squared_m > NEIGHBOUR_MAX_M.powi(2)
                    || others.len() == RANK_ENDS[RANK_CLASSES - 1]
                {
                    break;
                }
                others.push(Nearness::new(squared_m, other));
            }
        }
        others.sort_unstable();
        let reach_m = if leading.mast.is_some() { NEIGHBOUR_MAX_M } else { 0.0 };
        let out_of_reach = Nearness::new(reach_m.powi(2), 0);
        let ends = RANK_ENDS.map(|rank| others.get(rank - 1).copied().unwrap_or(out_of_reach));
        Self { number, spacing_m: leading.spacing_m, ends }
    }

    /// The square of a distance within which lie all antennas up to a class.
    pub fn squared_reach_m(&self, class: usize) -> f32 {
        self.ends[class].squared_m()
    }

    /// The class of the antenna with a `number`, which is `squared_m` away; none if it cannot serve the same place.
    #[inline]
    pub fn class_of(&self, number: u32, other: &Antenna, squared_m: f32) -> Option<usize> {
        if number == self.number {
            return Some(0);
        }
        let nearness = Nearness::new(squared_m, number);
        let by_order = self.ends.iter().filter(|end| **end <= nearness).count();
        let rank_by_area = RANKS_BY_AREA * squared_m / self.spacing_m.max(other.spacing_m).powi(2);
        let by_area = RANK_ENDS.iter().filter(|end| float(**end) <= rank_by_area).count();
        let class = by_order.max(by_area).max(1);
        (other.is_used && class < RANK_CLASSES).then_some(class)
    }
}

impl Network {
    /// The classes of ranks around an antenna.
    pub(crate) fn ranks(&self, number: u32) -> &Ranks {
        self.ranks[index(number)].get_or_init(|| Ranks::around(number, self))
    }

    /// The class of the rank that one antenna has around a `leading` one; none if it cannot serve the same place.
    pub(crate) fn rank_class(&self, leading: u32, number: u32) -> Option<usize> {
        let other = self.antenna(number);
        self.ranks(leading).class_of(number, other, self.antenna(leading).squared_distance(other))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Position, Site};

    /// Masts along a parallel, each of which serves all around.
    fn network(metres_east: impl Iterator<Item = f32>) -> Network {
        let site = |(mast, east)| Site {
            mast,
            district: 0,
            position: Position::new(0.0, 0.0).moved(east, 0.0),
            azimuth: None,
            beam_width: None,
            is_small: false,
            is_used: mast != 2,
        };
        Network::new(&(0..).zip(metres_east).map(site).collect::<Vec<_>>())
    }

    #[test]
    fn antennas_are_ranked_by_distance_and_then_by_number() {
        let network = network([0.0, 10.0, 15.0, 10.0, 30.0, 40.0, 50.0].into_iter());
        let classes = [0, 1, 2, 3, 4, 5, 6].map(|other| network.rank_class(0, other));
        assert_eq!(classes, [Some(0), Some(1), None, Some(2), Some(3), Some(3), Some(4)]);
        assert_eq!(network.rank_class(0, network.outside()), None);
        assert_eq!(network.rank_class(network.outside(), network.outside()), Some(0));
    }

    #[test]
    fn the_classes_end_at_the_last_rank_or_at_the_greatest_distance() {
        let dense = network((0..400_u16).map(f32::from).map(|mast| 2.0 * mast));
        // The unused antenna has no rank, so the one with the number 315 has the rank 314.
        assert_eq!(
            [315, 316].map(|other| dense.rank_class(0, other)),
            [Some(RANK_CLASSES - 1), None]
        );
        let sparse = network([0.0, 14_000.0, 15_000.0, 16_000.0].into_iter());
        assert_eq!([1, 3].map(|other| sparse.rank_class(0, other).is_some()), [true, false]);
    }
}
