//! Finds the level of a map's zones, where levels share codes: tracts and wards may both be numbered from 1.
//!
//! A level is ruled out if it lacks a tenth of the codes that another has, or if its zones lie far from their cells.

use std::collections::BTreeMap;

use error::{Code, Error, Result};
use reference::{Geography, Level, Point};

/// Zones lie far from their cells at twice the distance of another level's, and 2 km more.
const FARTHER_M: f64 = 2_000.0;

/// The level of some codes, each with the position of a cell that serves it, if that is known.
///
/// # Errors
/// `I33` when two levels remain, and mean other places by a code.
pub fn of(codes: &BTreeMap<String, Option<Point>>, land: &Geography) -> Result<Option<Level>> {
    let known = |level: Level| codes.keys().filter(|it| land.position(level, it).is_some()).count();
    let most = Level::ALL.into_iter().map(known).max().unwrap_or_default();
    let mut levels: Vec<Level> =
        Level::ALL.into_iter().filter(|it| most > 0 && 10 * known(*it) >= 9 * most).collect();
    let members: BTreeMap<Level, _> = levels.iter().map(|it| (*it, land.members(*it))).collect();
    let sectors = |level: Level, code: &str| Some(&members[&level][land.position(level, code)?]);
    let mean_distance_m = |level: &Level| {
        let distances = codes.iter().filter_map(|(code, cell)| {
            let (cell, sectors) =
                ((*cell)?, sectors(*level, code)?.iter().map(|it| &land.sectors[*it]));
            sectors.map(|it| Point::new(it.lat, it.lon).distance_m(cell)).reduce(f64::min)
        });
        let (sum, count) =
            distances.fold((0.0, 0.0_f64), |(sum, count), it| (sum + it, count + 1.0));
        sum / count.max(1.0)
    };
    let nearest_m = levels.iter().map(mean_distance_m).fold(f64::INFINITY, f64::min);
    levels.retain(|it| mean_distance_m(it) <= 2.0 * nearest_m + FARTHER_M);
    let Some((&level, others)) = levels.split_first() else { return Ok(None) };
    for &other in others {
        let differs = |code: &&String| {
            sectors(level, code)
                .zip(sectors(other, code))
                .is_some_and(|(own, others)| own != others)
        };
        if let Some(code) = codes.keys().find(differs) {
            let [one, other] = [level, other].map(|it| land.levels().name(it));
            let what = format!(
                "the codes of the map fit two levels: {code} is the code of one {one} and of another {other}"
            );
            return Err(Error::input(Code::I33, what).remedy(format!(
                "add level = \"{one}\" or level = \"{other}\" under [constants] of its mapping; nothing of this batch was loaded"
            )));
        }
    }
    Ok(Some(level))
}
