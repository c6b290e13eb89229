//! The places and zones that estimates are given for, with their points and outlines.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::Arc;

use estimator::tidy::{Row, kind_of_level};
use geo_types::MultiPolygon;
use publication::dimension::Dimension;
use reference::{Geography, Ground, Level, OwnZone, Ring, merged};
use wkb::Endianness;
use wkb::writer::{WriteOptions, write_multi_polygon};

use crate::schema::bins::Lists;
use crate::schema::dim_area::Placed;

/// WGS 84, in degrees.
const SRID: u32 = 4326;

/// The places within the coverage, and the zones that one reader may know of.
#[derive(Debug)]
pub struct PlaceList {
    geography: Arc<Geography>,
    places: Arc<[Placed]>,
    zones: Vec<OwnZone>,
}

pub struct ListedPlace<'all> {
    pub kind: &'all str,
    pub code: &'all str,
    pub name: &'all str,
    geography: &'all Geography,
    /// None for a zone.
    placed: Option<&'all Placed>,
    /// Empty if the geography has none for it.
    own_outline: Cow<'all, [Ring]>,
    sectors: Vec<usize>,
}

impl PlaceList {
    pub fn new(geography: &Arc<Geography>, lists: &Lists) -> Self {
        Self {
            geography: Arc::clone(geography),
            places: Arc::clone(&lists.places),
            zones: lists.codes.zones(Dimension::Zone).map(|(_, zone)| zone.clone()).collect(),
        }
    }

    pub fn version(&self) -> String {
        let codes: Vec<&str> = self.places.iter().map(|place| place.code.as_str()).collect();
        format!("{} {} {:?}", self.geography.hash(), codes.join(","), self.zones)
    }

    pub fn count(&self) -> usize {
        self.places.len() + self.zones.len()
    }

    /// No estimate is by the countries of the geography, so they are left out.
    pub fn all(&self) -> Vec<ListedPlace<'_>> {
        let (geography, mut members) = (&*self.geography, BTreeMap::new());
        let mut all = Vec::new();
        for place in self.places.iter().filter(|place| place.level != Level::Country) {
            let Some(position) = geography.position(place.level, &place.code) else { continue };
            let members =
                members.entry(place.level).or_insert_with(|| geography.members(place.level));
            all.push(ListedPlace {
                kind: kind_of_level(geography, place.level),
                code: &place.code,
                name: &place.name,
                geography,
                placed: Some(place),
                own_outline: geography.outline(place.level, position),
                sectors: std::mem::take(&mut members[position]),
            });
        }
        all.extend(self.zones.iter().map(|zone| ListedPlace {
            kind: Dimension::Zone.name(),
            code: &zone.name,
            name: &zone.name,
            geography,
            placed: None,
            own_outline: Cow::default(),
            sectors: zone.members().collect(),
        }));
        all
    }
}

impl ListedPlace<'_> {
    pub fn row(&self) -> Row {
        let mut row = [self.kind, self.code, self.name].map(|text| Some(text.to_owned())).to_vec();
        row.push(self.placed.and_then(|place| place.parent.clone()));
        row.push(self.placed.and_then(|place| place.region.clone()));
        row.extend(
            self.middle().map(|degrees| degrees.is_finite().then(|| format!("{degrees:.5}"))),
        );
        row
    }

    /// The mean latitude and longitude of its postcodes.
    fn middle(&self) -> [f64; 2] {
        let (mut latitudes, mut longitudes, mut postcodes) = (0.0, 0.0, 0.0);
        for sector in self.sectors.iter().filter_map(|at| self.geography.sectors.get(*at)) {
            let weight = f64::from(sector.postcodes.max(1));
            latitudes += weight * sector.lat;
            longitudes += weight * sector.lon;
            postcodes += weight;
        }
        [latitudes / postcodes, longitudes / postcodes]
    }

    /// Its own outline, or else the ground of the sectors that it counts.
    pub fn outline(&self, ground: &Ground<'_>) -> Option<MultiPolygon> {
        if self.own_outline.is_empty() {
            return merged(&ground.of(self.sectors.iter().copied()));
        }
        reference::polygons(&self.own_outline)
    }

    pub fn outline_row(&self, ground: &Ground<'_>) -> Option<Row> {
        let geometry = hexadecimal_ewkb(&self.outline(ground)?)?;
        Some([self.kind.to_owned(), self.code.to_owned(), geometry].map(Some).to_vec())
    }
}

/// The text in which PostGIS returns a geometry. Source: PostGIS 3.3, 4.2.1.
fn hexadecimal_ewkb(outline: &MultiPolygon) -> Option<String> {
    /// The flag of a spatial reference, in the last byte of the type, which that reference then follows.
    const HAS_SRID: u8 = 0x20;
    let mut bytes = Vec::new();
    write_multi_polygon(
        &mut bytes,
        outline,
        &WriteOptions { endianness: Endianness::LittleEndian },
    )
    .ok()?;
    let (head, rest) = bytes.split_first_chunk_mut::<5>()?;
    head[4] |= HAS_SRID;
    let mut text = String::new();
    for byte in head.iter().chain(&SRID.to_le_bytes()).chain(&*rest) {
        write!(text, "{byte:02X}").ok()?;
    }
    Some(text)
}
