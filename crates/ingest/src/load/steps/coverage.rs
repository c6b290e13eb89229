//! Coverage maps: shares, rasters or polygons become the sectors that each cell serves, and these replace its tile.

mod cell_map;
mod level;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use geo::Geometry;
use reference::{Footprint, Footprints, Geography, Level};
use wkt::TryFromWkt;

use self::cell_map::CellMap;
use super::Load;
use crate::mapping::together;
use crate::places::cells::Cells;
use crate::places::census::level_named;
use crate::places::zone_codes::ZoneCodes;
use crate::readers::rows::{Chunk, text_of, value_of, without_nought};
use crate::record::fields::coverage::{CELL_ID, GEOMETRY, LATITUDE, LEVEL, LONGITUDE, SHARE, ZONE};
use crate::record::rejection::Reason;
use crate::sources::discovery::SourceFile;
use error::Result;
use vault::facts;
use vault::topology::{StoredCoverage, read_maps};

impl Load<'_> {
    /// Takes new maps, each of which replaces the earlier one of its cell; returns whether there are any.
    pub(super) fn coverage_maps(&mut self, files: &[&SourceFile], cells: &Cells) -> Result<bool> {
        if files.is_empty() {
            return Ok(false);
        }
        let stored =
            self.manifest.reference.coverage.as_ref().map(|it| self.vault.whole(it)).transpose()?;
        let (mut all, geography) = (read_maps(stored.as_deref())?, Arc::clone(&self.geography));
        let (mut places, mut seen) = (Footprints::new(&geography), BTreeSet::new());
        let codes = ZoneCodes::new(&geography, &Level::ALL);
        for file in files {
            let usual = self.level_of_map(file, &codes, cells)?;
            let mut maps = BTreeMap::<String, CellMap>::new();
            let tally = self.read("coverage", file, |_, chunk, tally| {
                for (row, number) in chunk.numbered() {
                    let cell = text_of(chunk.text(CELL_ID), row).map(without_nought);
                    let share = value_of(chunk.real(SHARE), row);
                    let Some(cell) =
                        cell.filter(|_| share.is_none_or(|it| (0.0..1e15).contains(&it)))
                    else {
                        tally.add::<()>(
                            number,
                            Err(cell.map_or(Reason::UnknownCell, |_| Reason::UnreadableValue)),
                        );
                        continue;
                    };
                    let map = maps.entry(cell.to_owned()).or_default();
                    let people = if let Some(field) = text_of(chunk.text(ZONE), row) {
                        let stated = text_of(chunk.text(LEVEL), row)
                            .map(|it| level_named(it, &geography))
                            .transpose()?;
                        map.is_by_zone = true;
                        let code = codes.code_in(field, &geography);
                        let is_elsewhere = || {
                            !geography.is_built_in()
                                && stated.or(usual).is_some()
                                && codes.resembles(&code)
                        };
                        let people = zone(&code, stated, usual, &geography)
                            .and_then(|(level, at)| places.of_zone_at(level, at));
                        people.ok_or_else(|| {
                            if is_elsewhere() { Reason::Elsewhere } else { Reason::UnknownZone }
                        })
                    } else {
                        drawn(chunk, row, &mut places)
                    };
                    map.add(tally.add(number, people), share);
                }
                Ok(())
            })?;
            for (cell, map) in maps {
                // Rows that come back from quarantine belong to the map that is there.
                if file.only.is_none() && seen.insert(cell.clone()) {
                    all.remove(&cell);
                }
                let own = all.entry(cell).or_default();
                for (sector, people) in map.footprint() {
                    *own.entry(sector).or_default() += people;
                }
            }
            self.book.add(file, tally);
        }
        all.retain(|_, own| !own.is_empty());
        let known: BTreeSet<&str> = cells.by_mast().into_values().flatten().collect();
        let (lacking, known) =
            (known.iter().filter(|it| !all.contains_key(**it)).count(), known.len());
        let note = format!(
            "coverage: {lacking} of {known} cells have no map, and keep the tile of their mast"
        );
        self.book.note((lacking > 0).then_some(note).into_iter().collect());
        let kept = all.iter().flat_map(|(cell, own)| {
            own.iter().map(|(&sector, &weight)| StoredCoverage {
                cell: cell.clone(),
                sector,
                weight,
            })
        });
        self.manifest.reference.coverage = Some(facts::write(self.batch, "coverage", kept)?);
        Ok(true)
    }

    /// The level of the zones that state none: the one that their column is named for, or else the one that fits.
    fn level_of_map(
        &mut self,
        file: &SourceFile,
        codes: &ZoneCodes,
        cells: &Cells,
    ) -> Result<Option<Level>> {
        let Some(column) = file.mapping.columns.get("zone") else { return Ok(None) };
        if let Ok(level) = level_named(&together(column), &self.geography) {
            return Ok(Some(level));
        }
        let mut served = BTreeMap::new();
        self.read("coverage", &SourceFile { only: None, ..file.clone() }, |load, chunk, _| {
            for (row, _) in
                chunk.numbered().filter(|(row, _)| text_of(chunk.text(LEVEL), *row).is_none())
            {
                let Some(field) = text_of(chunk.text(ZONE), row) else { continue };
                served.entry(codes.code_in(field, &load.geography)).or_insert_with(|| {
                    let number = cells.deployment_near(
                        without_nought(text_of(chunk.text(CELL_ID), row)?),
                        None,
                    )?;
                    Some(cells.deployments()[number].point())
                });
            }
            Ok(())
        })?;
        level::of(&served, &self.geography).map_err(|it| it.at(file.path.display()))
    }
}

/// The zone with a code: at the level that its row states, or else at the usual one of its file, or else at any.
fn zone(
    code: &str,
    stated: Option<Level>,
    usual: Option<Level>,
    land: &Geography,
) -> Option<(Level, usize)> {
    let at_level = stated.or(usual).and_then(|level| Some((level, land.position(level, code)?)));
    at_level.or_else(|| land.find(code).filter(|_| stated.is_none()))
}

/// The people in the polygons of a row, or at its pixel.
fn drawn(chunk: &Chunk, row: usize, places: &mut Footprints<'_>) -> Result<Footprint, Reason> {
    let point = value_of(chunk.real(LATITUDE), row).zip(value_of(chunk.real(LONGITUDE), row));
    let people = match text_of(chunk.text(GEOMETRY), row) {
        Some(text) => places.of_polygons(&polygons(text).ok_or(Reason::BadPlace)?),
        None => places.of_point(point.ok_or(Reason::BadPlace)?),
    };
    if people.is_empty() { Err(Reason::OutsideGeography) } else { Ok(people) }
}

/// The polygons of well-known text. Their rings may touch themselves, as those of traced rasters do.
fn polygons(text: &str) -> Option<Vec<geo::Polygon>> {
    // The depth of collections would become the parser's.
    let text = Some(text.to_ascii_uppercase()).filter(|it| !it.contains("COLLECTION"))?;
    match Geometry::try_from_wkt_str(&text).ok()? {
        Geometry::Polygon(it) => Some(vec![it]),
        Geometry::MultiPolygon(it) => Some(it.0),
        _ => None,
    }
}
