//! Where customers live and masts stand: whole postcode areas from the origin outwards.

mod antennas;
mod spots;

use std::collections::BTreeMap;

use reference::{
    Atlas, Geography, MastSites, Pyramid, RadioCell, SensitivePlace, serving_masts,
    shut_whole_districts,
};

use crate::chance::{self, Purpose, stream, whole};
use crate::error::SimulateError;
use crate::settings::{Spread, World};
use antennas::Antennas;
pub(crate) use antennas::{ANTENNAS, BEAM_WIDTH};
pub(crate) use spots::{SPOTS, Serving};
use support::float;

/// The operator's share of residents.
pub(crate) const MARKET_SHARE: f64 = 0.4;

/// Half of all people: the largest operator that fits in all of Great Britain.
const MARKET_SHARE_MOST: f64 = 0.5;

/// The areas are enough when they would hold this share of the customers, and too many above it.
const FULL: (f64, f64) = (0.95, 1.08);

/// One mast for so many postcodes: denser where people are.
const POSTCODES_PER_MAST: u32 = 45;

/// 500 m: shorter than a district is wide.
const STEP_M: f64 = 500.0;

/// 7 km: a denser place that lies further away is another town.
const TOWN_M: f64 = 7_000.0;

/// A mast, whose antennas are radio cells.
#[derive(Clone, Debug)]
pub(crate) struct Mast {
    pub lat: f64,
    pub lon: f64,
    /// Number of the district in which its position lies.
    pub district: u16,
    /// Taken down before the first day.
    pub retired: bool,
    pub antennas: Antennas,
}

/// The operator's country.
#[derive(Clone, Debug)]
pub(crate) struct Land {
    /// Postcode areas, in the order in which they were filled.
    pub areas: Vec<String>,
    /// Sector number and customers who live there.
    pub homes: Vec<(u16, u32)>,
    pub masts: Vec<Mast>,
    /// For each of `homes`: its live masts.
    pub masts_of_home: Vec<std::ops::Range<u32>>,
    /// For each of `homes`: the usual masts of each of its spots.
    spots: Vec<spots::Spots>,
    /// The point of each home's sector: latitude, longitude.
    points: Vec<(f64, f64)>,
    /// Homes nearest to each, near ones first.
    near: Vec<Vec<u32>>,
    /// The home that locates the shopping centre, and the one that locates the stadium.
    pub centre: u32,
    pub stadium: u32,
    /// For each of `homes`: the middle of its town.
    town_centres: Vec<u32>,
    /// For each mast: whether nobody is to be counted there.
    pub shut: Vec<bool>,
    /// For each mast, the district in which people are counted there; none at a shut one.
    counted: Vec<Option<u16>>,
    /// A cell that was taken down before the first day; every land of more than a few masts has one.
    pub retired: Option<u32>,
    /// Sensitive places: latitude, longitude.
    pub sensitive: Vec<(f64, f64)>,
    /// Whether a postcode names the spot of a home, and not only its sector.
    pub has_addresses: bool,
    pub market: crate::market::Market,
}

/// How far a sensitive place reaches, metres.
pub(crate) const SENSITIVE_RADIUS_M: f64 = 100.0;

impl Land {
    /// Metres between two homes.
    pub fn distance_m(&self, from: u32, to: u32) -> f64 {
        let point = |at: u32| usize::try_from(at).ok().and_then(|at| self.points.get(at).copied());
        point(from).zip(point(to)).map_or(0.0, |(from, to)| distance_m(from, to))
    }

    /// A random home about so far from another, as far as the land reaches.
    pub fn home_at_distance(&self, from: u32, wanted_m: f64, rng: &mut fastrand::Rng) -> u32 {
        let off = |to: &u32| (self.distance_m(from, *to) - wanted_m).abs();
        let homes = u32::try_from(self.homes.len()).unwrap_or(1);
        (0..16)
            .map(|_| rng.u32(0..homes))
            .min_by(|one, other| off(one).total_cmp(&off(other)))
            .unwrap_or(from)
    }

    /// The steps of the straight way between two homes, of about 500 m each.
    pub fn steps(&self, from: u32, to: u32) -> u32 {
        whole(self.distance_m(from, to) / STEP_M) + 1
    }

    /// The home nearest to the middle of a step of that way, as far as going from neighbour to neighbour finds it.
    pub fn on_the_way(&self, from: u32, to: u32, step: u32) -> u32 {
        let point = |at: u32| usize::try_from(at).ok().and_then(|at| self.points.get(at).copied());
        let Some((one, other)) = point(from).zip(point(to)) else { return to };
        let share = (f64::from(step) + 0.5) / f64::from(self.steps(from, to));
        let here = (one.0 + share * (other.0 - one.0), one.1 + share * (other.1 - one.1));
        let narrow = here.0.to_radians().cos();
        let squared = |home: u32| {
            point(home)
                .map_or(f64::MAX, |it| (it.0 - here.0).powi(2) + ((it.1 - here.1) * narrow).powi(2))
        };
        let nearer = |home: &u32| {
            let others = self.near_to(*home).iter().map(|it| (squared(*it), *it));
            let nearest = others.min_by(|one, other| one.0.total_cmp(&other.0))?;
            (nearest.0 < squared(*home)).then_some(nearest.1)
        };
        std::iter::successors(Some(if share < 0.5 { from } else { to }), nearer)
            .last()
            .unwrap_or(to)
    }

    /// The number of the cell that is an antenna of a mast.
    pub fn cell(&self, mast: u32, antenna: u32) -> u32 {
        mast + antenna * u32::try_from(self.masts.len()).unwrap_or_default()
    }

    /// The position in `masts` of a cell's mast.
    pub fn mast_of(&self, cell: u32) -> usize {
        usize::try_from(cell).unwrap_or_default() % self.masts.len().max(1)
    }

    /// The district in which people at a cell are counted; none where nobody is.
    pub fn counted_in(&self, cell: u32) -> Option<u16> {
        self.counted.get(self.mast_of(cell)).copied()?
    }

    /// A usual cell of the spot that an account has at a place, all month.
    pub fn cell_at(&self, seed: u64, (account, place): (u32, u32), serving: Serving) -> u32 {
        let spot = spot_draw(seed, account, place);
        let spots = usize::try_from(place).ok().and_then(|at| self.spots.get(at));
        let (mast, antenna) = spots.map_or((0, 0), |it| serving.mast_and_antenna(it, spot));
        self.cell(mast, antenna)
    }

    /// The latitude and longitude of all spots, [`SPOTS`] for each home.
    pub fn spot_positions(&self) -> impl Iterator<Item = (f64, f64)> {
        self.spots.iter().flatten().map(|spot| spot.position)
    }

    /// A live cell over 10 km from all that serve the place of another; none when the land is too small, or nobody is counted there.
    pub fn far_from(&self, cell: u32, number: u32) -> Option<u32> {
        // Rows at a sensitive place are dropped: then nothing would show that the other is wrong.
        let at = Some(self.mast_of(cell)).filter(|at| self.shut.get(*at) == Some(&false))?;
        let here = self.masts.get(at)?;
        let count = u32::try_from(self.masts.len()).unwrap_or(u32::MAX).max(1);
        (0..64).map(|step| number.wrapping_add(step * 7_919) % count).find(|&at| {
            let there = usize::try_from(at).ok().and_then(|at| self.masts.get(at));
            let open = usize::try_from(at).ok().and_then(|at| self.shut.get(at)) == Some(&false);
            let far = there.is_some_and(|it| {
                let away_m = distance_m((here.lat, here.lon), (it.lat, it.lon));
                !it.retired && away_m > 10_000.0 + 2.0 * spots::REACH_M
            });
            far && open
        })
    }

    /// The homes near a home, near ones first.
    pub fn near_to(&self, home: u32) -> &[u32] {
        usize::try_from(home).ok().and_then(|at| self.near.get(at)).map_or(&[], Vec::as_slice)
    }

    /// One of the homes near a home, the nearest is 0.
    pub fn neighbour(&self, home: u32, rank: u32) -> u32 {
        let near = usize::try_from(home).ok().and_then(|at| self.near.get(at));
        let rank = usize::try_from(rank).unwrap_or_default();
        near.and_then(|it| it.get(rank).copied()).unwrap_or(home)
    }

    pub fn new(world: &World, geography: &Geography) -> Result<Self, SimulateError> {
        let postcodes: u32 = geography.sectors.iter().map(|it| it.postcodes).sum();
        let total = float(Pyramid::built_in().total());
        let per_postcode = MARKET_SHARE * total / f64::from(postcodes);
        let capacity = MARKET_SHARE_MOST * total;
        let wanted = f64::from(world.subscribers);
        if wanted > capacity {
            return Err(SimulateError::TooMany { asked: world.subscribers, most: whole(capacity) });
        }
        let mut areas = Vec::new();
        let mut homes: Vec<(u16, f64)> = Vec::new();
        let mut filled = 0.0;
        for area in area_order(world, geography)? {
            let members = (0_u16..).zip(&geography.sectors).filter(|it| it.1.area == area);
            let own: Vec<(u16, f64)> =
                members.map(|(at, it)| (at, f64::from(it.postcodes) * per_postcode)).collect();
            let people: f64 = own.iter().map(|it| it.1).sum();
            let fits = areas.is_empty() || filled + people <= wanted * FULL.1;
            if world.spread == Spread::Outwards && !fits {
                continue;
            }
            filled += people;
            homes.extend(own);
            areas.extend(geography.areas.get(usize::from(area)).map(|it| it.code.clone()));
            if world.spread == Spread::Outwards && filled >= wanted * FULL.0 {
                break;
            }
        }
        // Whole areas never hold exactly so many: all are made a little denser or thinner.
        let homes = apportion(&homes, wanted / filled, world.subscribers);
        let atlas = Atlas::new(geography);
        let (masts, masts_of_home) = masts(world, geography, &atlas, &homes);
        let point = |home: &(u16, u32)| {
            let sector = geography.sectors.get(usize::from(home.0));
            sector.map_or((0.0, 0.0), |it| (it.lat, it.lon))
        };
        let points: Vec<(f64, f64)> = homes.iter().map(point).collect();
        let near = near(&points);
        let largest = (0_u32..).zip(&homes).max_by_key(|it| it.1.1).map_or(0, |it| it.0);
        let neighbour = |home: u32, rank: usize| {
            let near = usize::try_from(home).ok().and_then(|at| near.get(at));
            near.and_then(|it| it.get(rank).copied()).unwrap_or(home)
        };
        let (centre, stadium) = (neighbour(largest, 1), neighbour(largest, 3));
        let (sensitive, shut) = sensitive(world, &masts, &atlas);
        let counted = masts.iter().zip(&shut).map(|(it, shut)| (!shut).then_some(it.district));
        let counted = counted.collect();
        let retired = (0..).zip(&masts).find(|it| it.1.retired).map(|it| it.0);
        let land = Self {
            areas,
            homes,
            masts,
            masts_of_home,
            spots: Vec::new(),
            town_centres: Vec::new(),
            points,
            near,
            centre,
            stadium,
            shut,
            counted,
            retired,
            sensitive,
            has_addresses: false,
            market: crate::market::Market::Britain,
        };
        Ok(Self {
            spots: spots::of(&land, world, &atlas),
            town_centres: land.town_centres(),
            ..land
        })
    }

    /// Sectors are smallest where the shops and offices are. So a town's middle is reached by going on to the
    /// nearby sector whose own neighbours are closest, until there is none closer.
    fn town_centres(&self) -> Vec<u32> {
        let homes = || (0..).take(self.homes.len());
        let spacings: Vec<f64> = homes()
            .map(|home| (0..4).map(|rank| self.distance_m(home, self.neighbour(home, rank))).sum())
            .collect();
        let spacing = |home: u32| spacings[usize::try_from(home).unwrap_or_default()];
        let denser = |home: &u32| {
            let nearby = self
                .near_to(*home)
                .iter()
                .copied()
                .filter(|other| self.distance_m(*home, *other) < TOWN_M);
            nearby
                .filter(|other| spacing(*other) < spacing(*home))
                .min_by(|one, other| spacing(*one).total_cmp(&spacing(*other)))
        };
        homes()
            .map(|home| std::iter::successors(Some(home), denser).last().unwrap_or(home))
            .collect()
    }

    /// The middle of a home's town, or one of the two sectors next to it.
    pub fn in_town_centre(&self, home: u32, rng: &mut fastrand::Rng) -> u32 {
        let middle = self.town_centres[usize::try_from(home).unwrap_or_default()];
        rng.u32(0..4).checked_sub(2).map_or(middle, |rank| self.neighbour(middle, rank))
    }

    /// The number of a home's district.
    pub fn district_of(&self, home: u32) -> u16 {
        let (sector, _) = self.homes[usize::try_from(home).unwrap_or_default()];
        Geography::built_in().sectors[usize::from(sector)].district
    }
}

fn spot_draw(seed: u64, account: u32, place: u32) -> u8 {
    chance::number(seed, Purpose::Spot, account.into(), place.into()).to_le_bytes()[0]
}

/// The spot that an account has at a place, by its position in [`Land::spot_positions`].
pub(crate) fn spot_of(seed: u64, account: u32, place: u32) -> usize {
    let first = usize::try_from(place).unwrap_or_default() * SPOTS;
    first + usize::from(spot_draw(seed, account, place)) % SPOTS
}

/// The last two letters of a spot's postcode, in a land that has addresses.
pub(crate) const fn postcode_unit(spot: usize) -> [u8; 2] {
    const LETTERS: &[u8; SPOTS] = b"ABDEFGHJLNPQRSTU";
    [b'A', LETTERS[spot % SPOTS]]
}

/// Areas by distance from the origin area's middle.
fn area_order(world: &World, geography: &Geography) -> Result<Vec<u16>, SimulateError> {
    let middle = |area: u16| {
        let members = geography.sectors.iter().filter(|it| it.area == area);
        let sum =
            members.fold((0.0, 0.0, 0.0), |sum, it| (sum.0 + it.lat, sum.1 + it.lon, sum.2 + 1.0));
        (sum.0 / sum.2, sum.1 / sum.2)
    };
    let origin = (0_u16..).zip(&geography.areas).find(|it| it.1.code == world.origin);
    let Some((origin, _)) = origin else {
        let known = geography.areas.iter().map(|it| it.code.as_str()).collect::<Vec<_>>();
        return Err(SimulateError::UnknownArea {
            asked: world.origin.clone(),
            known: known.join(" "),
        });
    };
    let from = middle(origin);
    let mut order: Vec<(f64, u16)> = (0_u16..)
        .zip(&geography.areas)
        .map(|(area, _)| {
            let at = middle(area);
            ((at.0 - from.0).hypot((at.1 - from.1) * 0.6), area)
        })
        .collect();
    order.sort_by(|a, b| a.0.total_cmp(&b.0));
    Ok(order.into_iter().map(|it| it.1).collect())
}

/// Whole customers for each sector, exactly `total` together, by largest remainder.
fn apportion(homes: &[(u16, f64)], scale: f64, total: u32) -> Vec<(u16, u32)> {
    let mut shares: Vec<(u16, u32, f64)> = homes
        .iter()
        .map(|&(sector, people)| {
            let share = people * scale;
            (sector, whole(share), share.fract())
        })
        .collect();
    let given: u32 = shares.iter().map(|it| it.1).sum();
    let mut by_rest: Vec<usize> = (0..shares.len()).collect();
    by_rest.sort_by(|&a, &b| shares[b].2.total_cmp(&shares[a].2).then(a.cmp(&b)));
    let missing = usize::try_from(total.saturating_sub(given)).unwrap_or_default();
    for &at in by_rest.iter().take(missing) {
        shares[at].1 += 1;
    }
    shares.into_iter().map(|it| (it.0, it.1)).collect()
}

fn masts(
    world: &World,
    geography: &Geography,
    atlas: &Atlas,
    homes: &[(u16, u32)],
) -> (Vec<Mast>, Vec<std::ops::Range<u32>>) {
    let mut masts: Vec<Mast> = Vec::new();
    let mut ranges = Vec::with_capacity(homes.len());
    for &(sector, _) in homes {
        let Some(home) = geography.sectors.get(usize::from(sector)) else { continue };
        let mut rng = stream(world.seed, Purpose::Mast, u64::from(sector), 0);
        let first = u32::try_from(masts.len()).unwrap_or_default();
        let count = 2 + home.postcodes / POSTCODES_PER_MAST;
        for _ in 0..count {
            let (lat, lon) = (home.lat + jitter(&mut rng), home.lon + jitter(&mut rng) * 1.7);
            let near = atlas.sector(lat, lon).unwrap_or(sector);
            let district = geography.sectors.get(usize::from(near)).map_or(0, |it| it.district);
            let antennas = Antennas::of(world.seed, masts.len());
            masts.push(Mast { lat, lon, district, retired: false, antennas });
        }
        ranges.push(first..first + count);
        if rng.f64() < 0.05 {
            masts.push(Mast {
                lat: home.lat,
                lon: home.lon,
                district: home.district,
                retired: true,
                antennas: Antennas::of(world.seed, masts.len()),
            });
        }
    }
    (masts, ranges)
}

/// The homes nearest to each, near ones first.
fn near(points: &[(f64, f64)]) -> Vec<Vec<u32>> {
    let of = |here: &(f64, f64)| {
        let mut others: Vec<(f64, u32)> = (0_u32..)
            .zip(points)
            .map(|(at, there)| {
                let (north, east) = (there.0 - here.0, (there.1 - here.1) * 0.6);
                // The squared distance is enough to find the nearer one.
                (north * north + east * east, at)
            })
            .filter(|it| it.0 > 0.0)
            .collect();
        let most = others.len().min(NEAR);
        if most < others.len() {
            others.select_nth_unstable_by(most, |a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
        }
        others.truncate(most);
        others.sort_by(|a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
        others.into_iter().map(|it| it.1).collect()
    };
    points.iter().map(of).collect()
}

/// 40 homes: where people work and go.
const NEAR: usize = 40;

/// Sensitive places, each at the position of a mast, and which masts are shut for them.
fn sensitive(world: &World, masts: &[Mast], atlas: &Atlas) -> (Vec<(f64, f64)>, Vec<bool>) {
    let chosen = (0_u64..).zip(masts).filter(|(at, _)| {
        let mut rng = stream(world.seed, Purpose::Mast, *at, 1);
        rng.f64() < world.rates.sensitive_place
    });
    let places: Vec<(f64, f64)> = chosen.map(|(_, it)| round(it.lat, it.lon)).collect();
    let (mut sites, geography) = (MastSites::default(), Geography::built_in());
    let as_loaded = |mast: &Mast| {
        let mut own = RadioCell::default();
        ((own.lat, own.lon), own.district, own.days) =
            (round(mast.lat, mast.lon), mast.district, u32::MAX);
        own.mast = (!mast.retired).then(|| sites.add(own.lat, own.lon));
        own
    };
    // All antennas of a mast stand at one position, so one cell stands for them.
    let cells: Vec<RadioCell> = masts.iter().map(as_loaded).collect();
    let listed: Vec<_> =
        places.iter().map(|it| SensitivePlace::new(*it, SENSITIVE_RADIUS_M)).collect();
    let mut shut = serving_masts(
        &listed,
        &cells,
        &sites.network(geography, atlas),
        &BTreeMap::new(),
        geography,
    );
    shut_whole_districts(&cells, &mut shut);
    (places, cells.iter().map(|it| it.mast.is_some_and(|mast| shut.contains(&mast))).collect())
}

/// A place as files write it: to a millionth of a degree.
pub(crate) fn round(lat: f64, lon: f64) -> (f64, f64) {
    let round = |it: f64| (it * 1e6).round() / 1e6;
    (round(lat), round(lon))
}

/// Metres between two places, on a sphere of 6,371,008.8 m (haversine).
pub(crate) fn distance_m(from: (f64, f64), to: (f64, f64)) -> f64 {
    let half = |a: f64, b: f64| ((b - a).to_radians() / 2.0).sin().powi(2);
    let way = half(from.0, to.0)
        + from.0.to_radians().cos() * to.0.to_radians().cos() * half(from.1, to.1);
    2.0 * 6_371_008.8 * way.sqrt().min(1.0).asin()
}

/// About half a kilometre, in degrees of latitude.
fn jitter(rng: &mut fastrand::Rng) -> f64 {
    (rng.f64() + rng.f64() - 1.0) * 0.006
}
