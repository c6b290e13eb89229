//! The three systems of zones: what an operator gives `quorate init`, and in which zones a position truly lies.

use std::fs;
use std::path::Path;

use h3o::{CellIndex, LatLng, Resolution};
use reference::Point;
use serde::{Deserialize, Serialize};
use simulator::score::{Position, Town, Zones, Zoning};

use crate::Result;

/// An MSOA is about as large as a postcode sector, and has about so many LSOAs.
const LSOAS_PER_MSOA: usize = 4;

/// The hexagons reach so far beyond the outermost homes, to take in their masts.
const MARGIN_DEGREES: f64 = 0.03;

/// A system of zones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Geography {
    /// The built-in postcodes of all Great Britain.
    Postcodes,
    /// Made-up LSOAs and MSOAs in the operator's real authorities.
    Census,
    /// Hexagons over the operator's area.
    H3,
}

/// A geography, laid over a town.
pub(crate) struct Map {
    pub init_flags: String,
    pub zoning: Zoning,
    /// The zones of the town's first address, whose pages the partner opens.
    pub example: Zones,
}

impl Geography {
    /// Its name in flags.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Postcodes => "postcodes",
            Self::Census => "census",
            Self::H3 => "h3",
        }
    }

    /// What its tables call the coarsest level.
    pub(crate) const fn region_level(self) -> &'static str {
        match self {
            Self::Postcodes | Self::Census => "region",
            Self::H3 => "h3_4",
        }
    }

    /// Writes to `dir` any file that the flags name.
    pub(crate) fn map(self, town: &Town, dir: &Path) -> Result<Map> {
        let map = |init_flags: String, zones_at: &dyn Fn(&Position) -> Option<Zones>| {
            let example = zones_at(&town.addresses().first()?.position)?;
            Some(Map { init_flags, zoning: town.zoning(zones_at)?, example })
        };
        let laid = match self {
            Self::Postcodes => map(String::new(), &|position| Some(Zones::of_postcodes(position))),
            Self::Census => {
                let lsoas = lsoas(town);
                fs::write(dir.join("lsoas.csv"), lookup(&lsoas))?;
                map("--geography census --zones lsoas.csv".to_owned(), &|position| {
                    let away = |lsoa: &Lsoa| lsoa.centre.distance_km(position);
                    Some(lsoas.iter().min_by(|a, b| away(a).total_cmp(&away(b)))?.zones.clone())
                })
            }
            Self::H3 => map(format!("--geography h3 --bounds {}", bounds(town)), &hexagons),
        };
        Ok(laid.ok_or("a simulated place lies in no zone")?)
    }
}

/// The land that is nearer to its centre than to any other.
struct Lsoa {
    centre: Position,
    zones: Zones,
}

/// Each postcode sector becomes an MSOA, and its first addresses become the centres of the LSOAs.
fn lsoas(town: &Town) -> Vec<Lsoa> {
    let mut lsoas: Vec<Lsoa> = Vec::new();
    let sectors =
        town.addresses().chunk_by(|a, b| a.position.sector.code == b.position.sector.code);
    for (msoa, addresses) in sectors.enumerate() {
        let mut centres: Vec<Position> = Vec::new();
        for address in addresses.iter().take(LSOAS_PER_MSOA) {
            // The addresses of a tiny sector may coincide.
            if centres.iter().all(|centre| centre.distance_km(&address.position) > 0.0) {
                centres.push(address.position);
            }
        }
        let sum = |part: fn(&Position) -> f64| centres.iter().map(part).sum::<f64>();
        let count = sum(|_| 1.0);
        let district_middle = Point::new(sum(|at| at.lat) / count, sum(|at| at.lon) / count);
        for centre in centres {
            let postal = Zones::of_postcodes(&centre);
            let zones = Zones {
                // No real code has a 9 in this place.
                sector: format!("E019{:05}", lsoas.len()),
                district: format!("E029{msoa:05}"),
                area: postal.lad.clone(),
                sector_middle: Point::new(centre.lat, centre.lon),
                district_middle,
                ..postal
            };
            lsoas.push(Lsoa { centre, zones });
        }
    }
    lsoas
}

fn lookup(lsoas: &[Lsoa]) -> String {
    let mut csv = "LSOA21CD,MSOA21CD,LAD22CD,lat,lon\n".to_owned();
    for Lsoa { centre, zones } in lsoas {
        csv += &format!(
            "{},{},{},{},{}\n",
            zones.sector, zones.district, zones.lad, centre.lat, centre.lon
        );
    }
    csv
}

/// South, west, north and east.
fn bounds(town: &Town) -> String {
    let extent = |degrees: fn(&Position) -> f64| {
        let all = || town.addresses().iter().map(|address| degrees(&address.position));
        [
            all().fold(f64::MAX, f64::min) - MARGIN_DEGREES,
            all().fold(f64::MIN, f64::max) + MARGIN_DEGREES,
        ]
    };
    let ([south, north], [west, east]) = (extent(|at| at.lat), extent(|at| at.lon));
    format!("{south},{west},{north},{east}")
}

/// The default resolutions, from docs/geography.md.
fn hexagons(position: &Position) -> Option<Zones> {
    let sector = LatLng::new(position.lat, position.lon).ok()?.to_cell(Resolution::Nine);
    let district = sector.parent(Resolution::Seven)?;
    let middle = |hexagon: CellIndex| {
        let centre = LatLng::from(hexagon);
        Point::new(centre.lat(), centre.lng())
    };
    Some(Zones {
        sector: sector.to_string(),
        district: district.to_string(),
        lad: sector.parent(Resolution::Six)?.to_string(),
        area: sector.parent(Resolution::Five)?.to_string(),
        region: sector.parent(Resolution::Four)?.to_string(),
        sector_middle: middle(sector),
        district_middle: middle(district),
    })
}
