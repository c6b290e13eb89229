//! The places of a simulated world, and the zones into which a geography puts them.

use std::collections::{BTreeMap, BTreeSet};

use reference::{Atlas, Geography, Point, Sector};

use crate::chance::whole;
use crate::day::Day;
use crate::diary::{self, Diary};
use crate::error::SimulateError;
use crate::land::{Land, SPOTS, distance_m, postcode_unit};
use crate::market::Market;
use crate::settings::World;
use crate::truth::Truth;
use crate::variety::Visit;
use crate::world::days_of;

/// A world whose people can be replayed.
pub struct Town {
    pub(super) world: World,
    pub(super) days: Vec<Day>,
    pub(super) land: Land,
    /// One for each spot.
    addresses: Vec<Address>,
}

/// Where a spot or a mast is.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Position {
    /// Latitude, in degrees.
    pub lat: f64,
    /// Longitude, in degrees.
    pub lon: f64,
    /// The postcode sector around it.
    pub sector: &'static Sector,
}

/// A spot at which people live, work and visit.
#[non_exhaustive]
pub struct Address {
    /// Its postcode in the files of `simulate_with_addresses`.
    pub postcode: String,
    /// Where it is.
    pub position: Position,
}

/// The codes of the zones around a position, by the roles of their levels.
#[derive(Clone)]
pub struct Zones {
    /// The finest level, which has the homes.
    pub sector: String,
    /// The level at which people are seen.
    pub district: String,
    /// The authority.
    pub lad: String,
    /// The area.
    pub area: String,
    /// The region.
    pub region: String,
    /// The middle of the sector, from which distances to places are taken.
    pub sector_middle: Point,
    /// The middle of the district.
    pub district_middle: Point,
}

/// The zones of every spot and mast of a town.
pub struct Zoning {
    pub(super) of_spots: Vec<Zones>,
    pub(super) of_masts: Vec<Zones>,
}

/// A row of a census.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct CensusGroup<'zoning> {
    /// The code of a zone of the finest level.
    pub sector: &'zoning str,
    /// F, M or X.
    pub gender: &'static str,
    /// Such as `18-24`.
    pub age_band: &'static str,
}

impl Position {
    /// Kilometres in a straight line.
    #[must_use]
    pub fn distance_km(&self, other: &Self) -> f64 {
        distance_m((self.lat, self.lon), (other.lat, other.lon)) / 1_000.0
    }
}

impl Zones {
    /// Those of Great Britain's postcodes.
    #[must_use]
    pub fn of_postcodes(position: &Position) -> Self {
        let (geography, own) = (Geography::built_in(), position.sector);
        let district = &geography.districts[usize::from(own.district)];
        Self {
            sector: own.code.clone(),
            district: district.code.clone(),
            lad: geography.lads[usize::from(own.lad)].code.clone(),
            area: geography.areas[usize::from(own.area)].code.clone(),
            region: geography.regions[usize::from(own.region)].code.clone(),
            sector_middle: Point::new(own.lat, own.lon),
            district_middle: Point::new(district.lat, district.lon),
        }
    }
}

impl Town {
    /// The town of a world.
    ///
    /// # Errors
    /// As `simulate`, for a world that cannot be made.
    pub fn new(world: &World) -> Result<Self, SimulateError> {
        Self::in_market(Market::Britain, world)
    }

    /// The same in any market.
    ///
    /// # Errors
    /// As [`Self::new`].
    pub fn in_market(market: Market, world: &World) -> Result<Self, SimulateError> {
        let geography = Geography::built_in();
        let mut land = Land::new(world, geography)?;
        land.market = market;
        let addresses = land.spot_positions().enumerate().map(|(spot, (lat, lon))| {
            let (sector, _) = land.homes[spot / SPOTS];
            let sector = &geography.sectors[usize::from(sector)];
            let postcode = sector.code.chars().chain(postcode_unit(spot).map(char::from)).collect();
            Address { postcode, position: Position { lat, lon, sector } }
        });
        let addresses = addresses.collect();
        Ok(Self { world: world.clone(), days: days_of(world, market)?, land, addresses })
    }

    /// All its spots, sector by sector.
    #[must_use]
    pub fn addresses(&self) -> &[Address] {
        &self.addresses
    }

    /// Asks a geography for the zones of each spot and mast; none if it has no place for one.
    pub fn zoning(&self, zones_at: &dyn Fn(&Position) -> Option<Zones>) -> Option<Zoning> {
        let geography = Geography::built_in();
        let atlas = Atlas::new(geography);
        let of_masts = self.land.masts.iter().map(|mast| {
            let sector = match atlas.sector(mast.lat, mast.lon) {
                Some(number) => geography.sectors.get(usize::from(number)),
                // A mast off the coast belongs to the district that it was built for.
                None => geography.sectors.iter().find(|sector| sector.district == mast.district),
            };
            zones_at(&Position { lat: mast.lat, lon: mast.lon, sector: sector? })
        });
        let of_spots = self.addresses.iter().map(|address| zones_at(&address.position));
        Some(Zoning {
            of_spots: of_spots.collect::<Option<_>>()?,
            of_masts: of_masts.collect::<Option<_>>()?,
        })
    }

    /// All adults, of whom the customers are a share.
    #[must_use]
    pub fn census<'zoning>(&self, zoning: &'zoning Zoning) -> BTreeMap<CensusGroup<'zoning>, f64> {
        let mut adults = BTreeMap::new();
        diary::replay(&self.world, &self.land, &[], |diary| {
            let group = CensusGroup {
                sector: &zoning.of_spots[diary.home].sector,
                gender: diary.gender.code(),
                age_band: diary.age_band.label(),
            };
            *adults.entry(group).or_default() += diary.adults;
        });
        adults
    }

    /// Says of each product whether a replay is the truth of the files beside which `noted` was written.
    ///
    /// Another version of the simulator may have drawn other lives from the same seed, which shows in the sum of the
    /// sites' audiences. Or it may have shut other masts for sensitive places, which shows in the sum of presence.
    pub fn knows_truth_of(&self, noted: &Truth) -> impl Fn(&str) -> bool {
        let (mut presence, mut audiences) = (0, 0);
        self.replay(|diary| {
            let cells = diary.sightings.iter().map(|seen| {
                let is_weekend = self.days[usize::from(seen.day)].weekend;
                (self.land.counted_in(seen.event.cell), seen.hour, is_weekend)
            });
            presence += cells.collect::<BTreeSet<_>>().len();
            if diary.consents {
                audiences += diary.site_visits.chunk_by(|one, next| one.site == next.site).count();
            }
        });
        let sites = noted
            .web
            .iter()
            .filter(|(labels, _)| labels.first().is_some_and(|level| level == "site"));
        let has_same_lives = u64::try_from(audiences) == Ok(sites.map(|(_, people)| people).sum());
        let has_same_masts = u64::try_from(presence) == Ok(noted.presence.values().sum());
        move |product: &str| {
            has_same_lives && (has_same_masts || !["presence", "activity"].contains(&product))
        }
    }

    pub(super) fn replay(&self, read: impl FnMut(&Diary)) {
        diary::replay(&self.world, &self.land, &self.days, read);
    }

    /// The number and the stay of each visitor from abroad.
    pub(super) fn foreign_visits(&self) -> impl Iterator<Item = (u32, Visit)> {
        let visitors = whole(f64::from(self.world.subscribers) * self.world.rates.visitor);
        (0..visitors).map(|number| (number, Visit::of(&self.world, &self.land, number)))
    }
}
