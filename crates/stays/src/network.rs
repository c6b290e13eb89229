//! The public geometry of a network: where the people of each antenna are, and which antennas lie around it.

pub mod ranks;

use std::collections::BTreeMap;
use std::sync::OnceLock;

use rstar::RTree;
use rstar::primitives::GeomWithData;

use self::ranks::Ranks;
use crate::geometry::Position;
use crate::numbers::{Decision, Dice, float, index, number, single};
use crate::parameters::{
    ABROAD_M, ANTENNA_OFFSET, OUTSIDE_M, PLACE_SCATTER, SMALL_CELL_REACH, SPACING_RANGE_M,
    USUAL_SECTOR_DEGREES,
};

/// An antenna as the list of cells describes it.
#[derive(Clone, Copy, Debug)]
pub struct Site {
    /// The number of its mast.
    pub mast: u32,
    /// The number of the district in which its mast stands, among those that have a mast.
    pub district: u32,
    /// Where it stands.
    pub position: Position,
    /// Degrees clockwise from north; none if it serves all around.
    pub azimuth: Option<f64>,
    /// The degrees within which its signal is at least half as strong as ahead.
    pub beam_width: Option<f64>,
    /// Whether it is a micro, pico or femto cell.
    pub is_small: bool,
    /// Whether any cell uses it now. Only such an antenna is a neighbour of others.
    pub is_used: bool,
}

/// What the model knows of an antenna.
#[derive(Clone, Copy)]
pub struct Antenna {
    /// The middle of the area that it serves.
    pub middle: Position,
    pub spacing_m: f32,
    /// Square metres, up to a factor that all antennas share.
    pub area: f32,
    /// None outside the geography and abroad.
    pub mast: Option<u32>,
    /// See [`Site::district`].
    pub district: u32,
    /// The way to it from anywhere if its position is unknown, and else zero.
    pub beyond_m: f32,
    /// See [`Site::is_used`].
    pub is_used: bool,
}

impl Antenna {
    fn beyond(metres: f32) -> Self {
        let spacing_m = SPACING_RANGE_M[1];
        let (middle, area) = (Position::default(), spacing_m * spacing_m);
        Self { middle, spacing_m, area, mast: None, district: 0, beyond_m: metres, is_used: false }
    }

    /// The square of the way to another antenna: that of the straight distance, unless one lies beyond the network.
    #[inline]
    pub fn squared_distance(&self, other: &Self) -> f32 {
        if self.beyond_m + other.beyond_m > 0.0 {
            (self.beyond_m - other.beyond_m).powi(2)
        } else {
            self.middle.squared_distance(other.middle)
        }
    }
}

type Tree = RTree<GeomWithData<[f32; 3], u32>>;

/// The antennas of a month. Two more follow them, which stand for all that lies outside the geography, and abroad.
pub struct Network {
    antennas: Vec<Antenna>,
    masts: usize,
    middles: Tree,
    /// Found when an antenna is first needed, since a question about one town uses few.
    ranks: Vec<OnceLock<Ranks>>,
}

impl Network {
    /// The network of these antennas, which keep their positions in the list as their numbers.
    #[must_use]
    pub fn new(sites: &[Site]) -> Self {
        let large = sites.iter().filter(|site| site.is_used && !site.is_small);
        let masts: BTreeMap<u32, Position> = large.map(|site| (site.mast, site.position)).collect();
        let masts = masts.into_iter().map(|(mast, position)| GeomWithData::new(position.0, mast));
        let masts = Tree::bulk_load(masts.collect());
        let mut antennas: Vec<Antenna> = sites.iter().map(|site| antenna(site, &masts)).collect();
        let used = (0..).zip(&antennas).zip(sites).filter(|(_, site)| site.is_used);
        let middles =
            used.map(|((number, antenna), _)| GeomWithData::new(antenna.middle.0, number));
        let middles = Tree::bulk_load(middles.collect());
        antennas.extend([OUTSIDE_M, ABROAD_M].map(Antenna::beyond));
        Self {
            ranks: vec![OnceLock::new(); antennas.len()],
            masts: sites.iter().map(|site| index(site.mast) + 1).max().unwrap_or_default(),
            antennas,
            middles,
        }
    }

    /// The number that stands for any place in the country but outside the geography.
    #[must_use]
    pub fn outside(&self) -> u32 {
        number(self.antennas.len() - 2)
    }

    /// The number that stands for any other country.
    #[must_use]
    pub fn abroad(&self) -> u32 {
        number(self.antennas.len() - 1)
    }

    /// The middle of the area that an antenna serves; none outside the geography and abroad.
    #[must_use]
    pub fn middle(&self, antenna: u32) -> Option<Position> {
        let antenna = self.antennas.get(index(antenna))?;
        antenna.mast.map(|_| antenna.middle)
    }

    /// All masts have numbers below this.
    #[must_use]
    pub const fn masts(&self) -> usize {
        self.masts
    }

    pub(crate) fn len(&self) -> usize {
        self.antennas.len()
    }

    #[inline]
    pub(crate) fn antenna(&self, number: u32) -> &Antenna {
        &self.antennas[index(number)]
    }

    /// The antenna in use whose middle is nearest to a position.
    pub(crate) fn nearest(&self, position: Position) -> Option<u32> {
        self.middles.nearest_neighbor(position.0).map(|antenna| antenna.data)
    }

    /// A point that is drawn around the `mean` of a place that so many `antennas` serve, and this one most.
    ///
    /// The mean alone would put everybody at one antenna into the same zone, however near its border.
    pub(crate) fn scattered(
        &self,
        mean: Position,
        (leading, antennas): (u32, usize),
        dice: Dice,
    ) -> Position {
        let deviation =
            PLACE_SCATTER * (self.antenna(leading).area / float(antennas.max(1))).sqrt();
        // Box and Muller's transform. A mast keeps its number all month, and an antenna does not.
        let [radius, turn, _] =
            dice.uniforms(Decision::Scatter, self.antenna(leading).mast.map_or(0, index));
        let radius = deviation * (-2.0 * radius.ln()).sqrt();
        let (east, north) = (std::f32::consts::TAU * turn).sin_cos();
        mean.moved(radius * east, radius * north)
    }
}

fn antenna(site: &Site, masts: &Tree) -> Antenna {
    const NEAREST: usize = 3;
    let [least, most] = SPACING_RANGE_M;
    let others = masts.nearest_neighbor_iter_with_distance_2(site.position.0);
    let others = others.filter(|(mast, _)| mast.data != site.mast);
    let distances = others.map(|(_, squared)| squared.sqrt().min(most)).chain([most; NEAREST]);
    let spacing_m = (distances.take(NEAREST).sum::<f32>() / float(NEAREST)).max(least);
    let reach_m = if site.is_small { SMALL_CELL_REACH * spacing_m } else { spacing_m };
    let (middle, degrees) = match site.azimuth {
        None => (site.position, 360.0),
        Some(azimuth) => {
            let (east, north) = single(azimuth).to_radians().sin_cos();
            let offset = ANTENNA_OFFSET * reach_m;
            // An antenna serves about twice the angle within which its signal is half as strong.
            let served = site.beam_width.map_or(USUAL_SECTOR_DEGREES, |width| 2.0 * single(width));
            (site.position.moved(offset * east, offset * north), served.clamp(30.0, 360.0))
        }
    };
    let area = reach_m * reach_m * degrees / 360.0;
    Antenna {
        middle,
        spacing_m,
        area,
        mast: Some(site.mast),
        district: site.district,
        beyond_m: 0.0,
        is_used: site.is_used,
    }
}
