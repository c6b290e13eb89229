//! Coverage maps: shares, rasters or polygons become the sectors that each cell serves, and these replace its tile.

use std::collections::BTreeSet;
use std::sync::Arc;

use geo::Geometry;
use reference::{Footprint, Footprints};
use wkt::TryFromWkt;

use super::Load;
use crate::cells::Cells;
use crate::fields::coverage::{CELL_ID, GEOMETRY, LATITUDE, LONGITUDE, SHARE, ZONE};
use crate::reason::Reason;
use crate::rows::{Chunk, text_of, value_of, without_nought};
use crate::source::SourceFile;
use engine::vault::facts;
use engine::vault::topology::{StoredCoverage, read_maps};
use error::Result;

impl Load<'_> {
    /// Takes new maps, each of which replaces the earlier one of its cell; returns whether there are any.
    pub(super) fn coverage_maps<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
        cells: &Cells,
    ) -> Result<bool> {
        let files: Vec<&SourceFile> = files.collect();
        if files.is_empty() {
            return Ok(false);
        }
        let stored =
            self.manifest.reference.coverage.as_ref().map(|it| self.vault.whole(it)).transpose()?;
        let (mut all, geography) = (read_maps(stored.as_deref())?, Arc::clone(&self.geography));
        let (mut places, mut seen) = (Footprints::new(&geography), BTreeSet::new());
        for file in files {
            let tally = self.read("coverage", file, |_, chunk, tally| {
                for (row, number) in chunk.numbered() {
                    let Some((cell, part)) = tally.add(number, part(chunk, row, &mut places))
                    else {
                        continue;
                    };
                    let own = all.entry(cell.to_owned()).or_default();
                    // Rows that come back from quarantine belong to the map that is there.
                    if file.only.is_none() && seen.insert(cell.to_owned()) {
                        own.clear();
                    }
                    for (sector, weight) in part {
                        *own.entry(sector).or_default() += weight;
                    }
                }
                Ok(())
            })?;
            self.book.add(file, tally);
        }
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
}

/// The cell of a row, and what the row adds to its footprint.
fn part<'chunk>(
    chunk: &'chunk Chunk,
    row: usize,
    places: &mut Footprints<'_>,
) -> Result<(&'chunk str, Footprint), Reason> {
    let cell = text_of(chunk.text(CELL_ID), row).map(without_nought).ok_or(Reason::UnknownCell)?;
    let share =
        Some(value_of(chunk.real(SHARE), row).unwrap_or(1.0)).filter(|it| (0.0..1e15).contains(it));
    let share = share.ok_or(Reason::UnreadableValue)?;
    let point = value_of(chunk.real(LATITUDE), row).zip(value_of(chunk.real(LONGITUDE), row));
    let mut own = match (text_of(chunk.text(ZONE), row), text_of(chunk.text(GEOMETRY), row)) {
        (Some(code), _) => places.of_zone(code).ok_or(Reason::UnknownZone)?,
        (None, Some(text)) => places.of_polygons(&polygons(text).ok_or(Reason::BadPlace)?),
        (None, None) => places.of_point(point.ok_or(Reason::BadPlace)?),
    };
    if own.is_empty() {
        return Err(Reason::OutsideGeography);
    }
    for it in own.values_mut() {
        *it *= share;
    }
    own.retain(|_, it| *it > 0.0);
    Ok((cell, own))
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
