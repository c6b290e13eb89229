//! The public facts that stays are read with: masts and antennas, the geography, and the loaded days. Proof: ../../bounding/tally.md.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use error::Result;
use jiff::civil::Date;
use reference::{Antenna, Antennas, Atlas, Geography, Mast, Network, Territory, coin};
use serde::{Deserialize, Serialize};
use stays::{Calendar, CalendarDay, Position, Site};
use vault::sighting::Sighting;
use vault::stay::{ABROAD, LocalDay, OUTSIDE};
use vault::{Snapshot, masts};

use crate::count::rows::derived_row::NO_SECTOR;

/// 3 km: in a city, a resting phone is now and then served from so far, over many nearer masts.
const ADDRESS_REACH_M: f32 = 3_000.0;

/// The public facts that stays are read with.
#[derive(Serialize, Deserialize)]
pub struct Ground {
    pub(super) network: Arc<Network>,
    antennas: Arc<Antennas>,
    pub(super) geography: Arc<Geography>,
    /// The loaded days, ascending.
    pub(super) days: Vec<Day>,
    /// Whether the month has no addresses at all.
    pub(super) has_night_homes: bool,
    /// Built when the first month is inferred, and shared by all threads.
    #[serde(skip)]
    layout: OnceLock<Layout>,
}

/// What follows from the public facts, in the forms in which it is looked up.
struct Layout {
    antennas: Arc<stays::Network>,
    calendar: Arc<Calendar>,
    atlas: Atlas,
    /// Whether the people at each mast are outside the geography.
    is_outside: Vec<bool>,
    /// The districts that any mast serves. A sensitive place may have shut the others.
    open_districts: BTreeSet<u16>,
}

/// A loaded day.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Day {
    /// Its position in the period.
    pub number: u8,
    pub is_free: bool,
    pub local: LocalDay,
}

/// A sector, and the number that stands for it in a row.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Spot {
    pub(super) position: u32,
    pub(super) short: u16,
    /// The number of its district, or one beyond all districts.
    pub(super) district: u16,
}

impl Spot {
    pub(super) const NONE: Self = Self { position: u32::MAX, short: NO_SECTOR, district: u16::MAX };

    pub(super) fn position(self) -> usize {
        vault::sectors::position(self.position)
    }
}

impl From<Spot> for u16 {
    fn from(spot: Spot) -> Self {
        spot.short
    }
}

impl Ground {
    /// The ground of a snapshot.
    ///
    /// # Errors
    /// `F10` when its masts cannot be read.
    pub fn of(snapshot: &Snapshot) -> Result<Self> {
        let stays = &snapshot.stays;
        let network = stays.masts.as_deref().map(masts::read).transpose()?.unwrap_or_default();
        let day = |date: Date| {
            let number = u8::try_from(date.day() - 1).unwrap_or_default();
            let local = LocalDay::new(date, &stays.zone)?;
            Ok(Day { number, is_free: snapshot.is_free(date), local })
        };
        let days = stays.days.iter().map(|it| day(it.0)).collect::<Result<_>>()?;
        let geography = Arc::clone(&snapshot.geography);
        let ground = Self::new((network, snapshot.antennas()?), geography, days);
        Ok(Self { has_night_homes: snapshot.has_night_homes(), ..ground })
    }

    pub(super) fn new(
        (network, antennas): (Network, Antennas),
        geography: Arc<Geography>,
        days: Vec<Day>,
    ) -> Self {
        Self {
            network: Arc::new(network),
            antennas: Arc::new(antennas),
            geography,
            days,
            has_night_homes: false,
            layout: OnceLock::new(),
        }
    }

    /// The position of each loaded day in the period, whether it is free, and its hours.
    pub fn days(&self) -> impl Iterator<Item = (usize, bool, LocalDay)> {
        self.days.iter().map(|it| (it.number.into(), it.is_free, it.local))
    }

    /// All masts have numbers below this.
    pub fn masts(&self) -> usize {
        self.network.masts().len()
    }

    fn layout(&self) -> &Layout {
        self.layout.get_or_init(|| {
            let atlas = Atlas::new(&self.geography);
            let sites = self.sites(&atlas);
            let days: Vec<CalendarDay> = self.days.iter().copied().map(calendar_day).collect();
            let served = self.network.masts().iter().flat_map(Mast::sectors);
            Layout {
                antennas: Arc::new(stays::Network::new(&sites)),
                calendar: Arc::new(Calendar::new(&days)),
                atlas,
                is_outside: Territory::masts_outside(&self.geography, &self.network),
                open_districts: served
                    .filter_map(|(sector, _)| self.district(self.spot(sector)))
                    .collect(),
            }
        })
    }

    /// Districts are numbered as their first masts come, so that masts which are added or shut later in a month change no number.
    fn sites(&self, atlas: &Atlas) -> Vec<Site> {
        let mut numbers: BTreeMap<Option<u16>, u32> = BTreeMap::new();
        let mut sites = Vec::new();
        for antennas in self.antennas.all().chunk_by(|one, next| one.mast == next.mast) {
            let sector = atlas.position(antennas[0].lat, antennas[0].lon);
            let district = sector.and_then(|sector| self.district(self.spot(sector)));
            let next = u32::try_from(numbers.len()).unwrap_or_default();
            let number = *numbers.entry(district).or_insert(next);
            sites.extend(antennas.iter().map(|antenna| site(antenna, number)));
        }
        sites
    }

    /// The antennas as the model knows them.
    pub(super) fn radio(&self) -> &Arc<stays::Network> {
        &self.layout().antennas
    }

    pub(super) fn calendar(&self) -> &Arc<Calendar> {
        &self.layout().calendar
    }

    /// Whether any open mast serves a district.
    pub(super) fn serves(&self, district: u16) -> bool {
        self.layout().open_districts.contains(&district)
    }

    pub(super) fn district(&self, spot: Spot) -> Option<u16> {
        self.sector(spot).map(|it| it.district)
    }

    pub(super) fn sector(&self, spot: Spot) -> Option<&reference::Sector> {
        self.geography.sectors.get(spot.position())
    }

    /// The sector at a position in the geography's list; [`Spot::NONE`] beyond it.
    pub(super) fn spot(&self, position: usize) -> Spot {
        let own = u32::try_from(position).ok().zip(self.geography.short(position));
        let district = self.geography.sectors.get(position).map_or(u16::MAX, |it| it.district);
        own.map_or(Spot::NONE, |(position, short)| Spot { position, short, district })
    }

    /// The antenna with a number of the model; none outside the geography and abroad.
    pub(super) fn antenna(&self, number: u32) -> Option<&Antenna> {
        self.antennas.all().get(usize::try_from(number).ok()?)
    }

    /// The model's number of a sighting's antenna. At one that a sensitive place has shut, the phone was silent.
    #[inline]
    pub(super) fn antenna_of(&self, sighting: &Sighting) -> Option<u32> {
        match sighting.mast {
            OUTSIDE => Some(self.radio().outside()),
            mast if mast & ABROAD != 0 => Some(self.radio().abroad()),
            mast => {
                let number = self.antennas.number(mast, sighting.antenna)?;
                (!self.antenna(number)?.is_shut()).then_some(number)
            }
        }
    }

    /// Whether an antenna may serve a phone at an address, which lies at `position`.
    pub(super) fn may_serve(&self, number: u32, (address, position): (Spot, Position)) -> bool {
        let is_near = self
            .radio()
            .middle(number)
            .is_some_and(|middle| middle.distance_m(position) <= ADDRESS_REACH_M);
        is_near
            || self
                .antenna(number)
                .is_some_and(|antenna| self.has_share(antenna.mast, address.position()))
    }

    /// Whether people at a mast may be counted in a sector.
    fn has_share(&self, mast: u32, sector: usize) -> bool {
        self.network
            .mast(mast)
            .is_some_and(|mast| mast.sectors().any(|(served, _)| served == sector))
    }

    /// The sector of a person's place, which an antenna serves most and which was drawn at a `position`.
    ///
    /// The antenna's coverage map decides, if it has one. Otherwise it is the sector of the position, if that mast or one
    /// beside it may count people there. So no place lies in a sector that has no open mast.
    pub(super) fn sector_of(&self, number: u32, position: Option<Position>, token: u32) -> Spot {
        let mast = self.antenna(number).and_then(|antenna| self.network.mast(antenna.mast));
        self.sector_among((number, mast.map_or(&[], |mast| &mast.near)), position, token)
    }

    /// The same of a home, which lies in a sector of its own mast. Homes are kept for later months, and are withheld by
    /// their sectors if their mast is shut by then.
    pub(super) fn sector_of_home(&self, home: &stays::Home, token: u32) -> Spot {
        self.sector_among((home.antenna, &[]), home.position, token)
    }

    /// A sector of an antenna's mast, or of one of some other masts.
    fn sector_among(
        &self,
        (number, others): (u32, &[u32]),
        position: Option<Position>,
        token: u32,
    ) -> Spot {
        let Some(antenna) = self.antenna(number) else { return Spot::NONE };
        let mast = antenna.mast;
        if self.is_outside(mast) {
            return Spot::NONE;
        }
        let at_position = || {
            let (lat, lon) = position?.degrees();
            let sector = self.layout().atlas.position(lat, lon)?;
            let mut masts = std::iter::once(&mast).chain(others);
            masts.any(|mast| self.has_share(*mast, sector)).then_some(sector)
        };
        let sector = drawn_from_map(antenna, token).or_else(at_position);
        sector.or_else(|| self.network.position(mast, token)).map_or(Spot::NONE, |it| self.spot(it))
    }

    fn is_outside(&self, mast: u32) -> bool {
        usize::try_from(mast).is_ok_and(|mast| self.layout().is_outside.get(mast) == Some(&true))
    }
}

/// The sector that a person's coin draws from the map of an antenna; none if it has no map.
fn drawn_from_map(antenna: &Antenna, token: u32) -> Option<usize> {
    let all: u64 = antenna.sectors().map(|(_, weight)| u64::from(weight)).sum();
    let mut left = coin(token, antenna.mast).checked_rem(all)?;
    for (sector, weight) in antenna.sectors() {
        let Some(beyond) = left.checked_sub(weight.into()) else { return Some(sector) };
        left = beyond;
    }
    None
}

fn site(antenna: &Antenna, district: u32) -> Site {
    Site {
        mast: antenna.mast,
        district,
        position: Position::new(antenna.lat, antenna.lon),
        azimuth: antenna.azimuth,
        beam_width: antenna.beam_width,
        is_small: antenna.is_small,
        is_used: antenna.is_used && !antenna.is_shut(),
    }
}

fn calendar_day(day: Day) -> CalendarDay {
    let hours = (0..day.local.steps()).map(|step| day.local.hour(step)).collect();
    CalendarDay { number: day.number, is_free: day.is_free, hours }
}
