//! Groups the cells of a mast into antennas, and numbers these so that stored rows keep their meaning.
//!
//! (1) Cells with nearly the same direction, size and map are one antenna. (2) Cells that nothing distinguishes from
//! the whole mast have antenna 0. (3) An antenna keeps its number while its cells remain together, so a corrected
//! direction or a new map applies to its stored rows. (4) Other cells take the number of an earlier antenna that was
//! like them, or else a new one. No number is ever removed.
//!
//! Example: cells `a` and `b` point north, and are antenna 1. A later map shows that they serve different ground, so
//! they become antennas 2 and 3. Antenna 1 remains for the stored rows, with the sum of both maps.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::antenna::Antenna;
use super::beam::Beam;
use super::footprint::Footprint;
use super::network::{Mast, SectorShare};
use super::sensitive::RadioCell;
use super::tiles::{shares_of_map, turn};

/// Two maps are the same if they place 950 of their 1,000 shares alike.
const SAME_MAP_WEIGHT: u32 = 950;

/// A stored row has one byte for its antenna. Cells beyond that belong to the whole mast.
const ANTENNAS_MAX: usize = 256;

/// The antennas of one mast by number, as the vault keeps them. The default has antenna 0 alone.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MastAntennas(Vec<Numbered>);

/// An antenna before sensitive places are applied, with the cells that it had when it was last used.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Numbered {
    antenna: Antenna,
    cells: Vec<CellOnDays>,
}

/// A cell by name, on some days of the month; bit 0 is the first.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct CellOnDays {
    name: String,
    days: u32,
}

/// A cell that stands at the mast now.
struct Standing<'list> {
    cell: &'list RadioCell,
    footprint: Option<&'list Footprint>,
    /// The footprint as shares; empty without one.
    map: Vec<SectorShare>,
}

/// Cells that are one antenna.
type Group<'cells> = Vec<&'cells Standing<'cells>>;

impl MastAntennas {
    /// Whether the mast has antenna 0 alone, in use and without a map.
    #[must_use]
    pub const fn is_default(&self) -> bool {
        self.0.is_empty()
    }

    /// The number of the antenna of a cell on some days; bit 0 is the first of the month.
    #[must_use]
    pub fn number_of(&self, cell: &str, days: u32) -> u8 {
        let found = self.0.iter().position(|known| known.antenna.is_used && known.has(cell, days));
        found.and_then(|number| u8::try_from(number).ok()).unwrap_or_default()
    }

    /// The antennas as they would be without sensitive places; none if it is the default.
    pub fn open(&self) -> impl Iterator<Item = &Antenna> {
        self.0.iter().map(|known| &known.antenna)
    }

    /// The antennas as they are counted, given the mast without sensitive places and with them.
    #[must_use]
    pub fn counted(&self, number: u32, open: &Mast, counted: &Mast) -> Vec<Antenna> {
        let whole = self.is_default().then(|| Antenna::new(number, open.lat, open.lon));
        let all = self.open().cloned().chain(whole);
        all.map(|antenna| antenna.counted(open, counted)).collect()
    }

    /// Gives an antenna to each of the `cells` that stand at a mast now, whose shares already follow from these `maps`.
    pub fn update(
        &mut self,
        (number, mast): (u32, &Mast),
        cells: &[&RadioCell],
        maps: &BTreeMap<String, Footprint>,
    ) {
        let standing = Standing::in_order(cells, maps);
        let plain =
            Numbered { antenna: Antenna::new(number, mast.lat, mast.lon), cells: Vec::new() };
        if self.0.is_empty() {
            self.0.push(plain.clone());
        }
        let (whole, distinct): (Vec<Group<'_>>, Vec<Group<'_>>) =
            grouped(&standing).into_iter().partition(|group| is_whole_mast(group[0], &standing));
        let has_placed_all = self.place(number, distinct, &standing);

        self.0[0] = plain.clone();
        self.0[0].antenna.is_used = !whole.is_empty() || !has_placed_all;
        if standing.iter().any(|cell| cell.footprint.is_some()) {
            self.0[0].antenna.map.clone_from(&mast.shares);
        }
        if self.0 == [plain] {
            self.0.clear();
        }
    }

    /// Numbers the groups by rules (3) and (4); returns whether there were enough numbers.
    fn place(&mut self, mast: u32, mut groups: Vec<Group<'_>>, standing: &[Standing<'_>]) -> bool {
        let earlier = self.0.clone();
        for known in &mut self.0[1..] {
            known.retire(standing);
        }
        // Antennas that were in use choose first, since most stored rows name them.
        let mut order: Vec<usize> = (1..earlier.len()).collect();
        order.sort_by_key(|number| !earlier[*number].antenna.is_used);
        for &number in &order {
            let cells = earlier[number].cells_among(standing);
            let has_all =
                |group: &Group<'_>| !cells.is_empty() && cells.iter().all(|cell| cell.is_in(group));
            if let Some(found) = groups.iter().position(has_all) {
                self.0[number] = Numbered::of(mast, &groups.remove(found));
            }
        }
        for group in groups {
            let new = Numbered::of(mast, &group);
            let is_free_and_alike = |number: &&usize| {
                !self.0[**number].antenna.is_used && earlier[**number].is_like(&new)
            };
            match order.iter().find(is_free_and_alike) {
                Some(&number) => self.0[number] = new,
                None if self.0.len() < ANTENNAS_MAX => self.0.push(new),
                None => return false,
            }
        }
        true
    }
}

impl Numbered {
    /// The antenna of some cells that are alike.
    fn of(mast: u32, group: &Group<'_>) -> Self {
        let first = group[0].cell;
        let cells = || group.iter().map(|standing| standing.cell);
        let lat = mean(cells().map(|cell| cell.lat)).unwrap_or(first.lat);
        let lon = mean_angle(cells().map(|cell| cell.lon)).unwrap_or(first.lon);
        let mut antenna = Antenna::new(mast, rounded(lat), rounded(turn(lon)));
        let azimuth = mean_angle(cells().filter_map(|cell| cell.beam.azimuth));
        antenna.azimuth = azimuth.map(|degrees| rounded(degrees.rem_euclid(360.0)) % 360.0);
        antenna.beam_width = mean(cells().filter_map(|cell| cell.beam.width)).map(rounded);
        antenna.is_small = first.beam.is_small;
        antenna.map = map_of(group);
        let named = cells().map(|cell| CellOnDays { name: cell.name.clone(), days: cell.days });
        Self { antenna, cells: named.collect() }
    }

    fn has(&self, cell: &str, days: u32) -> bool {
        self.cells.iter().any(|known| known.days & days != 0 && known.name == cell)
    }

    /// Those of its cells that still stand at the mast, as the newest list has them.
    fn cells_among<'cells>(&self, standing: &'cells [Standing<'cells>]) -> Group<'cells> {
        standing.iter().filter(|other| self.has(&other.cell.name, other.cell.days)).collect()
    }

    /// Marks it as unused. Its stored rows still get what is now known of its cells.
    fn retire(&mut self, standing: &[Standing<'_>]) {
        let cells = self.cells_among(standing);
        if let Some(first) = cells.first() {
            let now = Self::of(self.antenna.mast, &cells).antenna;
            if cells.iter().all(|other| other.cell.beam.is_like(first.cell.beam)) {
                self.antenna = now;
            } else {
                self.antenna.map = now.map;
            }
        }
        self.antenna.is_used = false;
    }

    fn is_like(&self, other: &Self) -> bool {
        let beam = |antenna: &Antenna| Beam {
            azimuth: antenna.azimuth,
            width: antenna.beam_width,
            is_small: antenna.is_small,
        };
        beam(&self.antenna).is_like(beam(&other.antenna))
            && is_same_map(&self.antenna.map, &other.antenna.map)
    }
}

impl<'list> Standing<'list> {
    /// The cells with their maps, clockwise from north, so that the order of a list decides no number.
    fn in_order(cells: &[&'list RadioCell], maps: &'list BTreeMap<String, Footprint>) -> Vec<Self> {
        let with_map = |&cell: &&'list RadioCell| {
            let footprint = maps.get(&cell.name).filter(|footprint| !footprint.is_empty());
            Self { cell, footprint, map: footprint.map_or_default(shares_of_map) }
        };
        let mut all: Vec<Self> = cells.iter().map(with_map).collect();
        // The bits of a number that is not negative ascend with it.
        all.sort_by_key(|Self { cell, .. }| {
            (cell.beam.azimuth.map(f64::to_bits), &cell.name, cell.days)
        });
        all
    }

    fn is_in(&self, group: &Group<'_>) -> bool {
        group.iter().any(|other| std::ptr::eq(other.cell, self.cell))
    }
}

/// Rule (1): each cell joins the first group whose first cell is like it.
fn grouped<'cells>(standing: &'cells [Standing<'cells>]) -> Vec<Group<'cells>> {
    let mut groups: Vec<Group<'_>> = Vec::new();
    for next in standing {
        let is_alike = |first: &Standing<'_>| {
            first.cell.beam.is_like(next.cell.beam) && is_same_map(&first.map, &next.map)
        };
        match groups.iter_mut().find(|group| is_alike(group[0])) {
            Some(group) => group.push(next),
            None => groups.push(vec![next]),
        }
    }
    groups
}

/// Rule (2): whether a cell has no direction, is not small, and has no map that differs from another cell's.
fn is_whole_mast(one: &Standing<'_>, all: &[Standing<'_>]) -> bool {
    one.cell.beam == Beam::default()
        && (one.map.is_empty() || all.iter().all(|other| is_same_map(&one.map, &other.map)))
}

/// Whether two maps place nearly all people alike, or neither exists.
fn is_same_map(one: &[SectorShare], other: &[SectorShare]) -> bool {
    if one == other {
        return true;
    }
    let read = |map: &[SectorShare]| -> BTreeMap<usize, u16> {
        super::paged::read(map.iter().map(|share| (share.sector, share.weight))).collect()
    };
    let (one, other) = (read(one), read(other));
    let shared = one.iter().filter_map(|(sector, weight)| Some(*weight.min(other.get(sector)?)));
    shared.map(u32::from).sum::<u32>() >= SAME_MAP_WEIGHT
}

/// The sum of the maps of some cells; empty unless each has one.
fn map_of(cells: &Group<'_>) -> Vec<SectorShare> {
    let mut people = Footprint::new();
    for cell in cells {
        let Some(footprint) = cell.footprint else { return Vec::new() };
        for (sector, served) in footprint {
            *people.entry(*sector).or_default() += served;
        }
    }
    shares_of_map(&people)
}

fn mean(values: impl Iterator<Item = f64>) -> Option<f64> {
    let (sum, count) = values.fold((0.0, 0.0), |(sum, count), value| (sum + value, count + 1.0));
    (count > 0.0).then(|| sum / count)
}

/// The mean of angles in degrees that lie close together, also on both sides of 360.
fn mean_angle(mut angles: impl Iterator<Item = f64>) -> Option<f64> {
    let first = angles.next()?;
    Some(first + mean(angles.map(|angle| turn(angle - first)).chain([0.0]))?)
}

/// Seven decimals of a degree are a centimetre, and are read back from the vault's text exactly.
fn rounded(degrees: f64) -> f64 {
    (degrees * 1e7).round() / 1e7
}

#[cfg(test)]
mod tests;
