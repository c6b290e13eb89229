//! A geography of an operator's own: zones in two trees, from a list.
//!
//! Sectors lie in districts, those in areas, regions and countries; a sector may lie in a local authority too. A list
//! that leaves a gap anywhere is refused entirely, since numbers of people would fall into it.

use super::atlas::Atlas;
use super::level::Level;
use super::model::{District, Geography, Place, Ring, Sector};

/// One zone of a list.
#[derive(Clone, Debug, PartialEq)]
pub struct Zone {
    /// Its code, unique within its level.
    pub id: String,
    /// Its name; the code when empty.
    pub name: String,
    /// How fine it is.
    pub level: Level,
    /// The code of the zone of the next level that it lies in.
    pub parent: Option<String>,
    /// Of a sector: the code of its local authority.
    pub lad: Option<String>,
    /// (longitude, latitude) in degrees, WGS 84: the middle of where people are.
    pub point: Option<(f64, f64)>,
    /// Its outline, by [`ring`].
    pub outline: Vec<Ring>,
}

/// Why a list of zones is not a valid geography.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum GeographyError {
    /// There is nothing that people could live in.
    #[error("the list has no {0}")]
    Empty(Level),
    /// A code twice in one level.
    #[error("the {level} `{id}` is listed twice")]
    Twice {
        /// Of what level.
        level: Level,
        /// Its code.
        id: String,
    },
    /// A zone that lies in nothing.
    #[error("the {level} `{id}` is not in any {parent} in the list")]
    NoParent {
        /// Of what level.
        level: Level,
        /// Its code.
        id: String,
        /// What is missing.
        parent: Level,
    },
    /// A sector that is nowhere.
    #[error("the sector `{0}` has no valid point or outline")]
    NoPlace(String),
    /// A coarser zone without sectors, which nobody could ever be in.
    #[error("no sector lies in the {level} `{id}`")]
    Childless {
        /// Of what level.
        level: Level,
        /// Its code.
        id: String,
    },
    /// Two zones of one level that cover the same place.
    #[error("the {level}s `{one}` and `{other}` overlap")]
    Overlap {
        /// Of what level.
        level: Level,
        /// The one whose sector has its point in both.
        one: String,
        /// The other.
        other: String,
    },
    /// More zones than numbers.
    #[error("the list has {count} zones of level {level}, but the limit is 65,535")]
    TooMany {
        /// Of what level.
        level: Level,
        /// How many.
        count: usize,
    },
}

/// A ring of (longitude, latitude) as outlines have it, however it was drawn: closed, counter-clockwise around land and
/// clockwise around a hole; `None` when it encloses no area.
#[must_use]
pub fn ring(mut corners: Ring, is_land: bool) -> Option<Ring> {
    if corners.first() != corners.last() {
        corners.extend(corners.first().copied());
    }
    let doubled_area: f64 = corners.array_windows().map(|[a, b]| a.0 * b.1 - b.0 * a.1).sum();
    if (doubled_area > 0.0) != is_land {
        corners.reverse();
    }
    (doubled_area != 0.0 && doubled_area.is_finite()).then_some(corners)
}

impl Geography {
    /// The geography of a list of zones, in any order.
    ///
    /// # Errors
    /// [`GeographyError`] when a code is there twice, a zone lies in none of the next level, a sector has no
    /// place, a coarser zone has no sector, or two zones overlap.
    pub fn of_zones(zones: &[Zone]) -> Result<Self, GeographyError> {
        let mut sorted: Vec<&Zone> = zones.iter().collect();
        sorted.sort_by(|a, b| (a.level, &a.id).cmp(&(b.level, &b.id)));
        let twice = sorted.array_windows().find(|[a, b]| (a.level, &a.id) == (b.level, &b.id));
        if let Some([twice, _]) = twice {
            return Err(GeographyError::Twice { level: twice.level, id: twice.id.clone() });
        }
        let lists = Lists { sorted: &sorted };
        lists.check_sizes()?;
        let sectors = lists.sectors()?;
        lists.check_used(&sectors)?;
        let districts = lists.districts(&sectors)?;
        let mut hasher = blake3::Hasher::new();
        for zone in &sorted {
            hasher.update(format!("{zone:?}\n").as_bytes());
        }
        let geography = Self {
            areas: lists.places(Level::Area),
            regions: lists.places(Level::Region),
            countries: lists.places(Level::Country),
            lads: lists.places(Level::Lad),
            outlines: lists.outlines(),
            sectors,
            districts,
            attribution: "Zones: a list of the operator's own.",
            hash: hasher.finalize().to_hex().to_string(),
        };
        lists.check_overlap(&geography)?;
        Ok(geography)
    }
}

/// Zones by level and code.
struct Lists<'list> {
    sorted: &'list [&'list Zone],
}

impl<'list> Lists<'list> {
    fn of(&self, level: Level) -> &'list [&'list Zone] {
        let from = self.sorted.partition_point(|it| it.level < level);
        let to = self.sorted.partition_point(|it| it.level <= level);
        self.sorted.get(from..to).unwrap_or_default()
    }

    fn check_sizes(&self) -> Result<(), GeographyError> {
        for level in Level::ALL {
            match self.of(level).len() {
                0 if level != Level::Lad => return Err(GeographyError::Empty(level)),
                count if count > usize::from(u16::MAX) => {
                    return Err(GeographyError::TooMany { level, count });
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// The zone of `level` that a zone lies in, and its number.
    fn parent(&self, zone: &Zone, level: Level) -> Result<(u16, &'list Zone), GeographyError> {
        let code = if level == Level::Lad { &zone.lad } else { &zone.parent };
        let found = code.as_ref().and_then(|code| {
            let all = self.of(level);
            let at = all.binary_search_by(|it| it.id.cmp(code)).ok()?;
            Some((u16::try_from(at).ok()?, *all.get(at)?))
        });
        found.ok_or_else(|| GeographyError::NoParent {
            level: zone.level,
            id: zone.id.clone(),
            parent: level,
        })
    }

    fn outlines(&self) -> Vec<(Level, u16, Vec<Ring>)> {
        let of = |level| {
            let outlined = (0..).zip(self.of(level)).filter(|it| !it.1.outline.is_empty());
            outlined.map(move |(number, it)| (level, number, it.outline.clone()))
        };
        Level::ALL.into_iter().flat_map(of).collect()
    }

    /// People where two zones overlap would be in one of them by chance. Looked for at the centres of sectors: where
    /// outlines overlap elsewhere, the order of the atlas decides.
    fn check_overlap(&self, geography: &Geography) -> Result<(), GeographyError> {
        if geography.outlines.is_empty() {
            return Ok(());
        }
        let atlas = Atlas::new(geography);
        for level in [Level::Sector, Level::District] {
            let zone = |number: u16| self.of(level).get(usize::from(number));
            let two = atlas.overlap(level, geography);
            if let Some((one, other)) = two.and_then(|it| zone(it.0).zip(zone(it.1))) {
                let (one, other) = (one.id.clone(), other.id.clone());
                return Err(GeographyError::Overlap { level, one, other });
            }
        }
        Ok(())
    }

    fn places(&self, level: Level) -> Vec<Place> {
        let place = |it: &Zone| Place { code: it.id.clone(), name: name(it) };
        self.of(level).iter().map(|it| place(it)).collect()
    }

    fn sectors(&self) -> Result<Vec<Sector>, GeographyError> {
        let above = self.above()?;
        let has_lads = !self.of(Level::Lad).is_empty();
        let sector = |zone: &&Zone| {
            let (district, _) = self.parent(zone, Level::District)?;
            let (area, region, country) =
                above.get(usize::from(district)).copied().unwrap_or_default();
            let lad = if has_lads { self.parent(zone, Level::Lad)?.0 } else { 0 };
            let place = zone.point.or_else(|| centre(&zone.outline));
            let on_globe = |it: &(f64, f64)| it.0.abs() <= 180.0 && it.1.abs() <= 90.0;
            let (lon, lat) =
                place.filter(on_globe).ok_or_else(|| GeographyError::NoPlace(zone.id.clone()))?;
            let code = zone.id.clone();
            Ok(Sector { code, district, area, region, country, lad, lat, lon, postcodes: 1 })
        };
        self.of(Level::Sector).iter().map(sector).collect()
    }

    /// For each district: its area, region and country.
    fn above(&self) -> Result<Vec<(u16, u16, u16)>, GeographyError> {
        let chain = |district: &&Zone| {
            let (area, zone) = self.parent(district, Level::Area)?;
            let (region, zone) = self.parent(zone, Level::Region)?;
            Ok((area, region, self.parent(zone, Level::Country)?.0))
        };
        self.of(Level::District).iter().map(chain).collect()
    }

    /// A zone that nobody can be in would be an empty cell for ever.
    fn check_used(&self, sectors: &[Sector]) -> Result<(), GeographyError> {
        for level in Level::ALL.into_iter().filter(|it| *it != Level::Sector) {
            let mut used = vec![false; self.of(level).len()];
            for sector in sectors {
                let at = match level {
                    Level::Sector | Level::District => sector.district,
                    Level::Area => sector.area,
                    Level::Region => sector.region,
                    Level::Country => sector.country,
                    Level::Lad => sector.lad,
                };
                if let Some(flag) = used.get_mut(usize::from(at)) {
                    *flag = true;
                }
            }
            if let Some((zone, _)) = self.of(level).iter().zip(used).find(|it| !it.1) {
                return Err(GeographyError::Childless { level, id: zone.id.clone() });
            }
        }
        Ok(())
    }

    fn districts(&self, sectors: &[Sector]) -> Result<Vec<District>, GeographyError> {
        let above = self.above()?;
        let mut own: Vec<(Vec<&Sector>, Vec<Ring>)> = vec![Default::default(); above.len()];
        for (sector, zone) in sectors.iter().zip(self.of(Level::Sector)) {
            if let Some((members, rings)) = own.get_mut(usize::from(sector.district)) {
                members.push(sector);
                rings.extend(zone.outline.iter().cloned());
            }
        }
        let whole = self.of(Level::District).iter().zip(above).zip(own);
        let mut districts = Vec::new();
        for ((zone, (area, region, country)), (members, rings)) in whole {
            let count = u32::try_from(members.len()).unwrap_or(u32::MAX);
            let mean = |of: fn(&Sector) -> f64| {
                members.iter().map(|it| of(it)).sum::<f64>() / f64::from(count.max(1))
            };
            let outline = if zone.outline.is_empty() { rings } else { zone.outline.clone() };
            districts.push(District {
                code: zone.id.clone(),
                name: name(zone),
                area,
                region,
                country,
                lat: mean(|it| it.lat),
                lon: mean(|it| it.lon),
                postcodes: count,
                outline,
            });
        }
        Ok(districts)
    }
}

fn name(zone: &Zone) -> String {
    if zone.name.is_empty() { zone.id.clone() } else { zone.name.clone() }
}

/// The middle of the box around an outline; `None` for no outline.
fn centre(outline: &[Ring]) -> Option<(f64, f64)> {
    let mut corners = outline.iter().flatten().copied();
    let (x, y) = corners.next()?;
    let [west, south, east, north] =
        corners.fold([x, y, x, y], |[w, s, e, n], (x, y)| [w.min(x), s.min(y), e.max(x), n.max(y)]);
    Some((f64::midpoint(west, east), f64::midpoint(south, north)))
}

#[cfg(test)]
mod tests;
