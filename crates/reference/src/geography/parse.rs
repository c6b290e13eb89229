//! Reads the members of the pack that make up the geography.
//!
//! A line that cannot be read is left out: the tests of this crate rule that out for what is
//! built in.

use std::collections::BTreeMap;

use super::level::Level;
use super::levels::{LevelName, Levels, System};
use super::model::{Geography, List, Place, Ring};
use crate::pack;

/// One line of the sectors' table.
struct Row<'text> {
    code: &'text str,
    lat: f64,
    lon: f64,
    postcodes: u32,
    lad: &'text str,
    region: &'text str,
    country: &'text str,
}

impl<'text> Row<'text> {
    fn parse(line: &'text str) -> Option<Self> {
        let mut fields = line.split(',');
        Some(Self {
            code: fields.next()?,
            lat: fields.next()?.parse().ok()?,
            lon: fields.next()?.parse().ok()?,
            postcodes: fields.next()?.parse().ok()?,
            lad: fields.next()?,
            region: fields.next()?,
            country: fields.next()?,
        })
    }

    /// The code of its zone of a level.
    fn code(&self, level: Level) -> &'text str {
        level.built_in([self.code, self.lad, self.region, self.country])
    }
}

/// The geography of a table of sectors, one of names, and one of outlines.
pub(super) fn geography(sectors: &str, places: &str, outlines: &str) -> Geography {
    let names: BTreeMap<&str, &str> =
        places.lines().skip(1).filter_map(|line| line.split_once(',')).collect();
    let rows: Vec<Row<'_>> = sectors.lines().skip(1).filter_map(Row::parse).collect();
    let list = |level: Level| {
        let mut codes: Vec<&str> = rows.iter().map(|it| it.code(level)).collect();
        codes.sort_unstable();
        codes.dedup();
        let number = |it: &Row<'_>| codes.binary_search(&it.code(level)).unwrap_or_default();
        let place = |&code: &&str| Place {
            code: code.to_owned(),
            name: names.get(code).copied().unwrap_or(code).to_owned(),
        };
        List {
            places: codes.iter().map(place).collect(),
            of_sector: rows.iter().map(number).collect(),
        }
    };
    let named = [Level::Sector, Level::District, Level::Area].map(|level| {
        let [label, plural] = level.words().map(|it| format!("postcode {it}"));
        (level, LevelName { name: level.name().to_owned(), label, plural })
    });
    let middles: Vec<_> = rows.iter().map(|it| (it.lat, it.lon, it.postcodes)).collect();
    let hash = blake3::hash(&[pack::SECTORS, pack::OUTLINES].concat()).to_hex().to_string();
    let levels = Levels::new(System::Postcodes, named);
    let mut land = Geography::new(levels, Level::ALL.map(list).into(), &middles, hash);
    land.attribution = crate::ATTRIBUTION;
    for (code, rings) in outlines.lines().filter_map(|line| line.split_once(';')) {
        if let Some(at) = land.position(Level::District, code) {
            land.districts[at].outline = rings.split('|').map(ring).collect();
        }
    }
    land
}

/// Reads steps `lon lat lon lat …` in ten-thousandths of a degree, the first from (0, 0), and
/// closes the ring.
fn ring(text: &str) -> Ring {
    let numbers: Vec<i32> = text.split(' ').filter_map(|it| it.parse().ok()).collect();
    let (mut lon, mut lat) = (0, 0);
    let corners = numbers.as_chunks::<2>().0.iter().map(|step| {
        lon += step[0];
        lat += step[1];
        (f64::from(lon) / 1e4, f64::from(lat) / 1e4)
    });
    let mut ring: Ring = corners.collect();
    ring.extend(ring.first().copied());
    ring
}
