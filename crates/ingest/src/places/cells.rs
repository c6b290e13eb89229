//! Reads a topology file into deployments: where each cell was on which days, in which district, and how it radiated.
//!
//! The vault keeps them per period in `vault/<period>/cells-<n>.csv`, so later batches need not include the topology.
//! A later file overrides an earlier one cell by cell, and has the whole month of each ([`timeline`]). A deployment keeps its number for the period.
//! This module holds no personal data.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use hashbrown::HashMap;
use reference::{Beam, Geography, MAST_M, MastAntennas, MastSites, Network, Point, RadioCell};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use crate::places::mast_stand_ins::StandIn;
use crate::readers::rows::{Chunk, text_of, value_of, without_nought};
use crate::readers::tally::Tally;
use crate::record::calendar::ALWAYS;
use crate::record::calendar::{Calendar, DaySet, days_of};
use crate::record::coordinates::Locator;
use crate::record::fields::cells;
use crate::record::rejection::Reason;
use crate::record::sort_key::FIRST_DAY;
use vault::Vault;
use vault::manifest::{PeriodRecord, Stored, damaged};
use vault::topology::StoredCell;

mod timeline;

pub use timeline::{CellChanges, MOVED_M};

/// 1 January 2100, in days since 1970: whatever ends later has no end.
const NO_END: i32 = 47_482;

/// A flag on the number of a deployment: the event's time was truncated, so no speed can be derived from it.
pub const COARSE: u32 = 1 << 31;

/// A deployment of a cell: its location during an inclusive range of day numbers.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd, Serialize, Deserialize)]
pub struct Deployment {
    first_day: u8,
    last_day: u8,
    /// Number of the district.
    pub district: u16,
    /// Where, degrees.
    pub lat: f64,
    /// Where, degrees.
    pub lon: f64,
    /// How it radiates.
    beam: Beam,
}

impl Deployment {
    /// Where on the sphere.
    #[must_use]
    pub fn point(&self) -> Point {
        Point::new(self.lat, self.lon)
    }

    /// Its days.
    fn days(&self) -> DaySet {
        days_of((self.first_day, self.last_day))
    }
}

/// Days on which a cell is at places too far apart to be one mast.
fn days_at_two_places(listed: &[Listed]) -> DaySet {
    let (mut doubtful, mut stands) = (0, [None::<Point>; 64]);
    for Listed { deployment, .. } in listed {
        let here = deployment.point();
        for (day, there) in
            (0_u8..).zip(&mut stands).filter(|it| deployment.days() >> it.0 & 1 == 1)
        {
            let there = there.get_or_insert(here);
            if there.distance_m(here) > MAST_M {
                doubtful |= 1 << day;
            }
        }
    }
    doubtful
}

/// Gives the rows of a cell that share a day the same beam. A cell that feeds several panels is listed once for each,
/// and its events do not say which one served.
fn join_beams(listed: &mut [Listed]) {
    let stated: Vec<Deployment> = listed.iter().map(|row| row.deployment).collect();
    for Listed { deployment, .. } in listed {
        let days = deployment.days();
        let together = stated.iter().filter(|other| other.days() & days != 0);
        deployment.beam = together.map(|other| other.beam).fold(deployment.beam, Beam::joined);
    }
}

/// The cells of a period.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Cells {
    deployments: Vec<Deployment>,
    /// For each deployment, the number of the first that its cell ever had: overruled ones are found by no name.
    origins: Vec<u32>,
    /// The numbers of a cell's deployments, and the days of the first: most events need no other memory than this entry.
    by_cell: HashMap<SmallVec<u8, 24>, (Range<u32>, DaySet)>,
    /// Cells that a topology lists without a valid location.
    nowhere: HashMap<Box<str>, Vec<Nowhere>>,
}

/// The first deployment of a cell.
#[derive(Clone, Copy, Default)]
pub struct FirstDeployment {
    number: u32,
    days: DaySet,
}

impl FirstDeployment {
    /// Its number, if it holds on that day.
    #[must_use]
    pub fn on(self, day: u8) -> Option<u32> {
        (self.days.unbounded_shr(day.into()) & 1 == 1).then_some(self.number)
    }
}

/// Days on which a cell has no valid location, although a topology lists it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
struct Nowhere {
    first_day: u8,
    last_day: u8,
    /// Whether it is at two places at once; otherwise its location is impossible.
    is_ambiguous: bool,
    /// Its latitude and longitude, if it merely stands beside a regional geography.
    elsewhere: Option<(f64, f64)>,
}

impl Cells {
    /// Those that the vault has for a month.
    ///
    /// # Errors
    /// `F10` when a file is damaged.
    pub fn stored(vault: &Vault, record: &PeriodRecord) -> Result<Self> {
        let mut cells = Self::default();
        record.cells.iter().try_for_each(|file| cells.read(&vault.present(file)?))?;
        Ok(cells)
    }

    /// Reads stored cells; what it holds overrules what is here.
    ///
    /// # Errors
    /// `F10` when the file is damaged.
    fn read(&mut self, path: &Path) -> Result<()> {
        let broken = |_| damaged(path, "the cells cannot be read");
        let mut reader = csv::Reader::from_path(path).map_err(broken)?;
        let kept = reader.deserialize().collect::<std::result::Result<Vec<StoredCell>, _>>();
        self.overrule(&kept.map_err(broken)?);
        Ok(())
    }

    /// Whether there is none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.deployments.is_empty()
    }

    /// Whether they stand in for masts that no list names.
    #[must_use]
    pub fn are_stand_ins(&self) -> bool {
        self.by_cell.keys().any(|it| it.starts_with(RadioCell::STAND_IN.as_bytes()))
    }

    /// Every deployment, by number.
    #[must_use]
    pub fn deployments(&self) -> &[Deployment] {
        &self.deployments
    }

    /// Masts, each once: latitude, longitude, the number of the district. Cells within about 100 m belong to one mast.
    pub fn masts(&self) -> impl Iterator<Item = (f64, f64, u16)> {
        let stands = self.by_cell.values().filter_map(|(it, _)| {
            let (first, last) = (usize::try_from(it.start).ok()?, usize::try_from(it.end).ok()?);
            self.deployments.get(first..last)
        });
        let thousandths = |degrees: f64| (1_000.0 * (degrees + 360.0)).round().to_bits();
        let masts: BTreeMap<(u64, u64), &Deployment> =
            stands.flatten().map(|it| ((thousandths(it.lat), thousandths(it.lon)), it)).collect();
        masts.into_values().map(|it| (it.lat, it.lon, it.district))
    }

    /// The masts of all deployments in the period, and the mast of each deployment; later files renumber none.
    #[must_use]
    pub fn mast_sites(&self) -> (MastSites, Vec<Option<u32>>) {
        let mut sites = MastSites::default();
        let mast =
            |it: &Deployment| (it.days() >> FIRST_DAY != 0).then(|| sites.add(it.lat, it.lon));
        let masts = self.deployments.iter().map(mast).collect();
        (sites, masts)
    }

    /// The antenna of each deployment at its mast. Rows that wait for their day may name an overruled deployment, which
    /// gets the antenna that its cell has now.
    #[must_use]
    pub fn antennas(&self, masts: &[Option<u32>], known: &BTreeMap<u32, MastAntennas>) -> Vec<u8> {
        let antenna = |((deployment, name), mast): ((&Deployment, &str), &Option<u32>)| {
            let days = u32::try_from(deployment.days() >> FIRST_DAY).ok()?;
            Some(known.get(mast.as_ref()?)?.number_of(name, days))
        };
        let all = self.deployments.iter().zip(self.names()).zip(masts);
        all.map(antenna).map(Option::unwrap_or_default).collect()
    }

    /// The name of the cell of each deployment.
    #[must_use]
    pub fn names(&self) -> Vec<&str> {
        let named = self.by_cell.iter().filter_map(|(name, (numbers, _))| {
            Some((self.origin(numbers.start)?, str::from_utf8(name).ok()?))
        });
        let by_origin: HashMap<u32, &str> = named.collect();
        self.origins
            .iter()
            .map(|origin| by_origin.get(origin).copied().unwrap_or_default())
            .collect()
    }

    fn origin(&self, deployment: u32) -> Option<u32> {
        self.origins.get(usize::try_from(deployment).ok()?).copied()
    }

    /// The network of these masts. One whose cells a correction has taken away keeps its number and a tile, since stored
    /// sightings may name it, but takes no ground from the others.
    #[must_use]
    pub fn network(&self, locator: &Locator<'_>) -> Network {
        let all = locator.network(&self.mast_sites().0);
        let standing: Vec<u32> = self.by_mast().into_keys().collect();
        if standing.len() == all.masts().len() {
            return all;
        }
        let (mut sites, mut masts) = (MastSites::default(), all.masts().to_vec());
        for mast in standing.iter().filter_map(|number| all.mast(*number)) {
            sites.add(mast.lat, mast.lon);
        }
        let index = |number: &u32| usize::try_from(*number).unwrap_or_default();
        for (number, mast) in standing.iter().zip(locator.network(&sites).masts()) {
            masts[index(number)].near =
                mast.near.iter().map(|near| standing[index(near)]).collect();
            masts[index(number)].shares.clone_from(&mast.shares);
        }
        Network::new(masts)
    }

    /// The names of the cells at each mast, by its number.
    #[must_use]
    pub fn by_mast(&self) -> BTreeMap<u32, BTreeSet<&str>> {
        let masts = self.mast_sites().1;
        let own = self.by_cell.iter().flat_map(|(cell, it)| it.0.clone().map(move |at| (cell, at)));
        let own = own.filter_map(|(cell, at)| {
            Some(((*masts.get(usize::try_from(at).ok()?)?)?, str::from_utf8(cell).ok()?))
        });
        own.fold(BTreeMap::<_, BTreeSet<_>>::new(), |mut all, (mast, cell)| {
            all.entry(mast).or_default().insert(cell);
            all
        })
    }

    /// The number of a cell's deployment on a day, or else of its last.
    #[must_use]
    pub fn deployment_near(&self, cell: &str, day: Option<u8>) -> Option<usize> {
        let last = || self.by_cell.get(cell.as_bytes())?.0.clone().next_back();
        usize::try_from(day.and_then(|it| self.deployment(cell, it).ok()).or_else(last)?).ok()
    }

    /// The first deployment of a cell, which most events refer to; it has no days where the cell is unknown.
    #[must_use]
    pub fn first_deployment(&self, cell: &str) -> FirstDeployment {
        let found = self.by_cell.get(&crate::record::short_key::ShortKey(cell.as_bytes()));
        found.map_or_default(|it| FirstDeployment { number: it.0.start, days: it.1 })
    }

    /// The number of the deployment of a cell on a day.
    ///
    /// # Errors
    /// The reason why there is none.
    pub fn deployment(&self, cell: &str, day: u8) -> Result<u32, Reason> {
        let (mut numbers, _) = self.by_cell.get(cell.as_bytes()).cloned().unwrap_or_default();
        let covers = |at: &u32| {
            let deployment = usize::try_from(*at).ok().and_then(|at| self.deployments.get(at));
            deployment.is_some_and(|it| (it.first_day..=it.last_day).contains(&day))
        };
        numbers.find(covers).ok_or_else(|| {
            let nowhere = self.nowhere.get(cell);
            let then = nowhere.into_iter().flatten();
            match then.clone().find(|it| (it.first_day..=it.last_day).contains(&day)) {
                Some(Nowhere { is_ambiguous: true, .. }) => Reason::AmbiguousCell,
                Some(Nowhere { elsewhere: Some(_), .. }) => Reason::Elsewhere,
                Some(_) => Reason::MisplacedCell,
                None if nowhere.is_some() || self.by_cell.contains_key(cell.as_bytes()) => {
                    Reason::CellNotValid
                }
                None => Reason::UnknownCell,
            }
        })
    }

    /// Takes what a topology says of its cells, in their order; it overrules all that was said of them.
    fn overrule(&mut self, kept: &[StoredCell]) {
        let number = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
        for own in kept.chunk_by(|left, right| left.cell == right.cell) {
            let Some(cell) = own.first().map(|it| &*it.cell) else { continue };
            let first = self.deployments.len();
            let nowhere = own.iter().filter_map(|it| {
                let (first_day, last_day) = (it.first_day, it.last_day);
                let elsewhere = Some((it.latitude, it.longitude)).filter(|it| *it != (0.0, 0.0));
                it.is_ambiguous.map(|is_ambiguous| Nowhere {
                    first_day,
                    last_day,
                    is_ambiguous,
                    elsewhere,
                })
            });
            let nowhere: Vec<Nowhere> = nowhere.collect();
            let deployments = own.iter().filter(|it| it.is_ambiguous.is_none());
            self.deployments.extend(deployments.map(|it| Deployment {
                first_day: it.first_day,
                last_day: it.last_day,
                district: it.district,
                lat: it.latitude,
                lon: it.longitude,
                beam: it.beam(),
            }));
            let deployments = number(first)..number(self.deployments.len());
            // An impossible location does not override an earlier valid one.
            if let Some(deployment) = self.deployments.get(first) {
                let earlier = self
                    .by_cell
                    .get(cell.as_bytes())
                    .and_then(|(numbers, _)| self.origin(numbers.start));
                self.origins.resize(self.deployments.len(), earlier.unwrap_or(deployments.start));
                self.by_cell.insert(cell.as_bytes().into(), (deployments, deployment.days()));
            }
            if nowhere.is_empty() {
                self.nowhere.remove(cell);
            } else {
                self.nowhere.insert(cell.into(), nowhere);
            }
        }
    }
}

/// 20 locations are enough to judge their precision, and whether one of them has too many cells for a mast.
const POINTS: usize = 20;

/// 30 cells at one point are more than a mast has, where they are a tenth of all.
const AT_ONE_POINT: usize = 30;

/// Cells that a batch brings.
pub struct NewCells<'door> {
    calendar: &'door Calendar,
    locator: Locator<'door>,
    listed: BTreeMap<String, Vec<Listed>>,
    nowhere: BTreeMap<String, Vec<Nowhere>>,
}

/// A cell as a row of a topology has it.
struct Listed {
    file: usize,
    row: u64,
    /// Its first and last day, by days since 1970.
    dates: (Option<i32>, Option<i32>),
    deployment: Deployment,
}

impl<'door> NewCells<'door> {
    /// No cells yet.
    #[must_use]
    pub fn new(calendar: &'door Calendar, geography: &'door Geography) -> Self {
        let locator = Locator::new(geography);
        Self { calendar, locator, listed: BTreeMap::new(), nowhere: BTreeMap::new() }
    }

    /// Takes the rows of a topology file by its number; cells without a first day start on the file's date, if it has
    /// one.
    pub fn take(&mut self, chunk: &Chunk, tally: &mut Tally, (file, since): (usize, Option<i32>)) {
        let name = |row: usize| text_of(chunk.text(cells::CELL_ID), row).map(without_nought);
        let mut lose = |cell: &str, elsewhere| {
            let (first_day, last_day) = ALWAYS;
            let nowhere = Nowhere { first_day, last_day, is_ambiguous: false, elsewhere };
            self.nowhere.entry(cell.to_owned()).or_default().push(nowhere);
        };
        chunk.refused().filter_map(name).for_each(|cell| lose(cell, None));
        for (row, number) in chunk.numbered() {
            let cell = name(row).ok_or(Reason::UnknownCell);
            let listed = cell.and_then(|cell| {
                let listed = listed(chunk, row, since, (self.calendar, &self.locator));
                let listed = listed.map(|it| Listed { file, row: number, ..it });
                if let Err(reason) = listed {
                    lose(cell, place(chunk, row).filter(|_| reason == Reason::Elsewhere));
                }
                Ok((cell, listed?))
            });
            if let Some((cell, listed)) = tally.add(number, listed) {
                self.listed.entry(cell.to_owned()).or_default().push(listed);
            }
        }
    }

    /// Adds a point as a cell that always stands there.
    pub fn add_stand_in(&mut self, point: &StandIn) {
        let (first_day, last_day) = ALWAYS;
        let deployment = Deployment {
            first_day,
            last_day,
            district: point.district,
            lat: point.lat,
            lon: point.lon,
            beam: Beam::default(),
        };
        self.listed.insert(
            point.name.to_string(),
            vec![Listed { file: 0, row: 0, dates: (None, None), deployment }],
        );
    }

    /// Reconciles cells that are listed more than once. An entry without an end, or whose last day is the first of a
    /// later entry, ends where that one begins. Cells at two places on one day are rejected, since nothing says which
    /// is right. Rows are counted in the tallies of their files.
    pub fn settle(&mut self, tallies: &mut [Tally]) {
        for (cell, listed) in self.listed.iter_mut().filter(|it| it.1.len() > 1) {
            listed.sort_by_key(|it| (it.dates, it.file, it.row));
            let begins: Vec<i32> = listed.iter().filter_map(|it| it.dates.0).collect();
            for open in listed.iter_mut() {
                let next = begins.iter().find(|it| open.dates.0.is_none_or(|from| from < **it));
                if open.dates.1.is_some() && open.dates.1.as_ref() != next {
                    continue;
                }
                let ends = next.map(|it| it.saturating_sub(1));
                if let Ok(days) = self.calendar.tenure((open.dates.0, ends)) {
                    (open.deployment.first_day, open.deployment.last_day) = days;
                }
            }
            let doubtful = days_at_two_places(listed);
            listed.retain(|it| {
                let is_sure = it.deployment.days() & doubtful == 0;
                if !is_sure {
                    if let Some(tally) = tallies.get_mut(it.file) {
                        tally.withdraw(it.row, Reason::AmbiguousCell);
                    }
                    let Deployment { first_day, last_day, .. } = it.deployment;
                    let nowhere =
                        Nowhere { first_day, last_day, is_ambiguous: true, elsewhere: None };
                    self.nowhere.entry(cell.clone()).or_default().push(nowhere);
                }
                is_sure
            });
            join_beams(listed);
        }
        self.listed.retain(|_, it| !it.is_empty());
    }

    /// Warnings about all locations together, after they are reconciled.
    #[must_use]
    pub fn doubts(&self) -> Vec<String> {
        let mut points = BTreeMap::<(u64, u64), usize>::new();
        for deployment in self.listed.values().flatten().map(|it| &it.deployment) {
            *points.entry((deployment.lat.to_bits(), deployment.lon.to_bits())).or_default() += 1;
        }
        let all: usize = points.values().sum();
        let is_coarse = |degrees: f64| (degrees * 100.0 - (degrees * 100.0).round()).abs() < 1e-6;
        let is_rounded =
            |it: &(u64, u64)| is_coarse(f64::from_bits(it.0)) && is_coarse(f64::from_bits(it.1));
        let mut doubts = Vec::new();
        if all >= POINTS && points.len() > 1 && points.keys().all(is_rounded) {
            doubts.push(
                "cells: all coordinates have two decimals or fewer, a precision of about a kilometre: people near \
                 the border of a zone may be counted in the neighbouring zone"
                    .to_owned(),
            );
        }
        let most = points.values().max().copied().unwrap_or_default();
        if most >= AT_ONE_POINT && 10 * most >= all && points.len() >= POINTS {
            doubts.push(format!(
                "cells: {most} of {all} have the same coordinates: if these are a placeholder for an unknown \
                 location, remove these cells, otherwise their people are counted there"
            ));
        }
        doubts.extend(self.doubt_of_azimuths());
        doubts
    }

    /// The antennas of a network point all ways, so azimuths that are all equal or tiny are no degrees.
    fn doubt_of_azimuths(&self) -> Option<String> {
        let rows = self.listed.values().flatten();
        let azimuths: Vec<f64> = rows.filter_map(|row| row.deployment.beam.azimuth).collect();
        let least = azimuths.iter().copied().reduce(f64::min)?;
        let greatest = azimuths.iter().copied().reduce(f64::max)?;
        (azimuths.len() >= POINTS && greatest - least <= std::f64::consts::TAU).then(|| {
            format!(
                "cells: all azimuths lie from {least} to {greatest}, so people are placed on one side of their masts: \
                 if these are radians or a placeholder, export degrees or leave `azimuth_angle` empty"
            )
        })
    }

    /// Writes the cells and lets them overrule `known`.
    ///
    /// # Errors
    /// A fault when the file cannot be written.
    pub fn seal(self, file: String, path: &Path, known: &mut Cells) -> Result<Stored> {
        let mut kept: Vec<StoredCell> = Vec::new();
        for (cell, listed) in self.listed {
            let mut deployments: Vec<Deployment> =
                listed.into_iter().map(|it| it.deployment).collect();
            deployments.sort_by(|left, right| left.partial_cmp(right).unwrap_or(Ordering::Equal));
            deployments.dedup();
            kept.extend(deployments.into_iter().map(|it| StoredCell {
                cell: cell.clone(),
                first_day: it.first_day,
                last_day: it.last_day,
                district: it.district,
                latitude: it.lat,
                longitude: it.lon,
                is_ambiguous: None,
                azimuth: it.beam.azimuth,
                beam_width: it.beam.width,
                is_small: it.beam.is_small,
            }));
        }
        for (cell, nowhere) in self.nowhere {
            kept.extend(nowhere.into_iter().map(|it| StoredCell {
                cell: cell.clone(),
                first_day: it.first_day,
                last_day: it.last_day,
                district: 0,
                latitude: it.elsewhere.map_or(0.0, |(lat, _)| lat),
                longitude: it.elsewhere.map_or(0.0, |(_, lon)| lon),
                is_ambiguous: Some(it.is_ambiguous),
                azimuth: None,
                beam_width: None,
                is_small: false,
            }));
        }
        kept.sort_by(|left, right| left.cell.cmp(&right.cell));
        let mut text = csv::Writer::from_writer(Vec::new());
        kept.iter().try_for_each(|it| text.serialize(it)).map_err(fault)?;
        let text = text.into_inner().map_err(fault)?;
        fs::write(path, &text)
            .and_then(|()| fs::File::open(path)?.sync_all())
            .map_err(|cause| io_error("write", path, &cause))?;
        known.overrule(&kept);
        Ok(Stored { file, hash: blake3::hash(&text).to_hex().to_string() })
    }
}

/// The deployment of a row; one without a day when it lies outside the period and the one before.
fn listed(
    chunk: &Chunk,
    row: usize,
    since: Option<i32>,
    (calendar, locator): (&Calendar, &Locator<'_>),
) -> Result<Listed, Reason> {
    let place = place(chunk, row);
    let district = locator.district(place)?;
    let (lat, lon) = place.ok_or(Reason::BadPlace)?;
    // The last day of the calendar means no end.
    let ends = value_of(chunk.day(cells::VALID_DATE_END), row).filter(|it| *it < NO_END);
    let dates = (value_of(chunk.day(cells::VALID_DATE_START), row).or(since), ends);
    let (first_day, last_day) = calendar.tenure(dates)?;
    // A cell that was not deployed in the period is known all the same.
    let deployment =
        Deployment { first_day, last_day, district, lat, lon, beam: beam(chunk, row)? };
    Ok(Listed { file: 0, row: 0, dates, deployment })
}

/// How the cell of a row radiates.
fn beam(chunk: &Chunk, row: usize) -> Result<Beam, Reason> {
    let degrees = |field| value_of(chunk.real(field), row);
    let is_small =
        text_of(chunk.text(cells::CELL_TYPE), row).is_some_and(|kind| kind != "macrocell");
    Beam::new(degrees(cells::AZIMUTH_ANGLE), degrees(cells::HORIZONTAL_BEAM_WIDTH), is_small)
        .ok_or(Reason::BadAngle)
}

/// The latitude and the longitude of a row.
fn place(chunk: &Chunk, row: usize) -> Option<(f64, f64)> {
    value_of(chunk.real(cells::LATITUDE), row).zip(value_of(chunk.real(cells::LONGITUDE), row))
}

fn fault(cause: impl std::fmt::Display) -> Error {
    Error::fault(Code::F11, cause.to_string())
}
