//! One person's month: from the sealed segments of each day to the rows of `stay`, `trip` and `routine`.
//!
//! (1) The masts at which the person was seen become places (`places`). (2) The night home and the workplace are found
//! (`anchors`). (3) Visits fill the silences (`visits`). (4) Each place gets a sector: the person's coin draws one from
//! its mast's shares, unless it is the home and lies near the address. (5) The rows of the view follow (`rows`).
//! Guarantee: the rows depend on this person's segments and attributes, the public network and the list of loaded days,
//! and on nothing else. Proof: tally.md. Source: products §10.

mod anchors;
mod clock;
mod commute;
mod journeys;
mod migration;
mod places;
mod present;
mod rows;
mod spells;
#[cfg(test)]
mod tests;
mod timeline;
mod traces;
mod trip_rate;
mod visits;
mod ways;
mod zones;

use std::ops::Range;
use std::sync::{Arc, OnceLock};

use jiff::civil::Date;
use publication::customers::Standing;
use publication::dimension::Dimension;
use publication::{Measure, View};
use reference::{Geography, Network, Point, Territory};
use serde::{Deserialize, Serialize};

use super::derived_row::DerivedRow;
use super::night_home_row;
use super::person::Person;
use super::silence::{Silence, Trace};
use anchors::Anchors;
use error::Result;
use planning::plan::{PrivatePlan, snapshot_hours_in};
use present::{EVERY_HOUR, HourGrid};
use rows::Habit;
pub(super) use timeline::Seen;
use timeline::Timeline;
use vault::homes::EarlierHome;
use vault::stay::{LocalDay, OUTSIDE, SegmentKind, StayRow};
use vault::{Snapshot, masts};
use zones::Zones;

/// The local hours that are not night, for stays by night.
const WAKING: Range<u8> = 8..20;

/// The public facts that stays are read with.
#[derive(Clone, Serialize, Deserialize)]
pub struct Ground {
    network: Arc<Network>,
    geography: Arc<Geography>,
    /// The loaded days, ascending.
    days: Vec<Day>,
    zones: Zones,
    /// Whether the month has no addresses at all.
    has_night_homes: bool,
    /// Whether the people at each mast are outside the geography; found when the first month is inferred.
    #[serde(skip)]
    is_outside: Arc<OnceLock<Vec<bool>>>,
}

/// A loaded day.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct Day {
    /// Its position in the period.
    number: u8,
    is_free: bool,
    local: LocalDay,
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
        Ok(Self {
            network: Arc::new(network),
            geography: Arc::clone(&snapshot.geography),
            days,
            zones: Zones::default(),
            has_night_homes: snapshot.has_night_homes(),
            is_outside: Arc::default(),
        })
    }

    /// The position of each loaded day in the period, whether it is free, and its hours.
    pub fn days(&self) -> impl Iterator<Item = (usize, bool, LocalDay)> {
        self.days.iter().map(|it| (it.number.into(), it.is_free, it.local))
    }

    fn district(&self, spot: Spot) -> Option<u16> {
        self.sector(spot).map(|it| it.district)
    }

    fn sector(&self, spot: Spot) -> Option<&reference::Sector> {
        self.geography.sectors.get(spot.position())
    }

    /// The sector at a position in the geography's list; [`Spot::NONE`] beyond it.
    fn spot(&self, position: usize) -> Spot {
        let own = u32::try_from(position).ok().zip(self.geography.short(position));
        let district = self.geography.sectors.get(position).map_or(u16::MAX, |it| it.district);
        own.map_or(Spot::NONE, |(position, short)| Spot { position, short, district })
    }

    /// The sector in which a person at a mast is counted: [`Spot::NONE`] outside the geography, and none at a shut mast.
    fn drawn(&self, mast: u32, token: u32) -> Option<Spot> {
        if mast == OUTSIDE {
            return Some(Spot::NONE);
        }
        let position = self.network.position(mast, token)?;
        let is_outside = self
            .is_outside
            .get_or_init(|| Territory::masts_outside(&self.geography, &self.network));
        Some(if *is_outside.get(usize::try_from(mast).ok()?)? {
            Spot::NONE
        } else {
            self.spot(position)
        })
    }
}

/// A sector, and the number that stands for it in a row.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Spot {
    position: u32,
    short: u16,
    /// The number of its district, or one beyond all districts.
    district: u16,
}

impl Spot {
    const NONE: Self =
        Self { position: u32::MAX, short: super::derived_row::NO_SECTOR, district: u16::MAX };

    fn position(self) -> usize {
        vault::sectors::position(self.position)
    }
}

impl From<Spot> for u16 {
    fn from(spot: Spot) -> Self {
        spot.short
    }
}

/// A segment in steps of the clock.
#[derive(Clone, Copy)]
pub struct Sighting {
    /// The position of its day among the loaded ones.
    pub day: usize,
    pub start: usize,
    pub end: usize,
    pub mast: u32,
    pub kind: SegmentKind,
    pub is_in_working_hours: bool,
    /// None abroad.
    pub place: Option<usize>,
}

/// One day's part of a visit, or a brief sighting that is no part of one.
#[derive(Clone, Copy)]
struct Piece {
    day: Day,
    start: u16,
    end: u16,
    mast: u32,
    sector: Spot,
    kind: SegmentKind,
    /// Whether a trip from the stay before ends at its start.
    is_arrival: bool,
    /// How its visit was seen, and how the way to it was.
    trace: Trace,
    trace_of_arrival: Trace,
}

impl Piece {
    const fn steps(&self) -> u16 {
        self.end.saturating_sub(self.start)
    }

    /// Extends it over a later piece. Both together are missed no more often than the one that is better seen.
    fn join(&mut self, next: &Self) {
        self.end = self.end.max(next.end);
        if !next.is_pass() {
            self.trace = if self.is_pass() { next.trace } else { self.trace.min(next.trace) };
        }
    }

    fn is_stay(&self) -> bool {
        self.kind == SegmentKind::Stay
    }

    const fn is_pass(&self) -> bool {
        matches!(self.kind, SegmentKind::Move | SegmentKind::Undetermined)
    }

    /// How many of its steps lie in some local hours.
    fn within(&self, hours: Range<u8>) -> u16 {
        self.day.local.within(self.start..self.end, hours)
    }

    /// Whether most of it lies at night.
    fn is_at_night(&self) -> bool {
        2 * u32::from(self.within(WAKING)) < u32::from(self.steps())
    }

    /// The steps from its end to the start of a later piece; `None` if a whole day lies between them.
    fn gap_to(&self, next: &Self) -> Option<u16> {
        match next.day.number.checked_sub(self.day.number)? {
            0 => Some(next.start.saturating_sub(self.end)),
            1 => Some(self.day.local.steps().saturating_sub(self.end).saturating_add(next.start)),
            _ => None,
        }
    }
}

/// Whether the tile of a mast reaches a sector.
fn serves(mast: u32, sector: Spot, network: &Network) -> bool {
    network.mast(mast).is_some_and(|it| it.sectors().any(|it| it.0 == sector.position()))
}

/// Which rows a plan needs of its view.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum RowForm {
    Usual,
    /// The length of a trip is its kilometres, and not its minutes.
    Kilometres,
    /// The full hours of non-residents' stays.
    Footfall,
    /// Present people without dates, whose silent hours follow their other days. A row's amount is its days.
    AverageDay,
    /// Present people by date, with a bit for each hour that any table reads.
    AtHours(u32),
    /// No rows of a view, but the coordinates of the person's vectors in a calibration.
    Thinning,
    /// No rows of a view, but the person's home, if it is not simply the address.
    NightHome,
}

/// How the rows of a view follow from a month.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Derivation {
    view: View,
    form: RowForm,
    zones: Zones,
}

impl Derivation {
    /// That of a plan, with the own zones that it names.
    #[must_use]
    pub fn of(plan: &PrivatePlan) -> Self {
        let zones = Zones::of(plan);
        let view = match plan.view {
            View::StaySite if zones.are_named() => View::ZonePresence,
            View::StaySite => View::Stay,
            view => view,
        };
        let form = if plan.properties().counts_non_residents() {
            RowForm::Footfall
        } else if view == View::Present && !plan.names(Dimension::Day) {
            RowForm::AverageDay
        } else if view == View::Present {
            let dayparts = plan.codes.dayparts();
            let hours =
                plan.families.iter().flat_map(|it| snapshot_hours_in(&it.finest(), &dayparts));
            RowForm::AtHours(hours.fold(0, |all, hour| all | 1 << hour))
        } else if plan.sums(Measure::Kilometres) {
            RowForm::Kilometres
        } else {
            RowForm::Usual
        };
        Self { view, form, zones }
    }

    /// Those that most questions use.
    pub fn of_stays_and_trips() -> [Self; 2] {
        [View::Stay, View::Trip].map(|view| Self {
            view,
            form: RowForm::Usual,
            zones: Zones::default(),
        })
    }

    /// That of a calibration which is kept on the shelf.
    pub fn of_thinning() -> Self {
        Self { view: View::Stay, form: RowForm::Thinning, zones: Zones::default() }
    }

    /// That of the homes which [`Lived::housed`] finds.
    pub fn of_night_homes() -> Self {
        Self { view: View::Stay, form: RowForm::NightHome, zones: Zones::default() }
    }

    /// Whether its rows say something of the whole month. They are filed under the first loaded day.
    pub const fn is_of_whole_month(&self) -> bool {
        matches!(self.form, RowForm::Thinning | RowForm::NightHome)
    }

    /// Whether its rows are worth keeping: they are few, each has a day, and they are the same for everybody who asks.
    #[must_use]
    pub fn is_kept(&self) -> bool {
        matches!(self.view, View::Stay | View::Trip)
            && self.form != RowForm::Footfall
            && self.zones == Zones::default()
    }

    /// Ready to derive rows on some ground.
    #[must_use]
    pub fn on(&self, ground: &Ground) -> Deriver {
        let ground = Ground { zones: self.zones.clone(), ..ground.clone() };
        let Self { view, form, .. } = *self;
        Deriver { view, is_of_journeys: view.is_of_journeys(), form, ground }
    }
}

/// A derivation with its ground.
pub struct Deriver {
    pub view: View,
    is_of_journeys: bool,
    form: RowForm,
    ground: Ground,
}

impl Deriver {
    /// If it stands for a calibration, the day that its rows are filed under: the first loaded one.
    pub fn day_of_thinning(&self) -> Option<u8> {
        self.ground.days.first().filter(|_| self.form == RowForm::Thinning).map(|day| day.number)
    }
}

/// Infers the month of one person after another; its lists are only room, and are emptied for each.
pub struct Month {
    ground: Arc<Ground>,
    timeline: Timeline,
    /// Masts or districts, each with a number of steps.
    tally: Vec<(u32, u32)>,
    /// The habits, packed stays and packed trips that follow from the timeline; empty until they are needed.
    habits: Vec<Habit>,
    stays: Vec<u64>,
    trips: Vec<u64>,
    /// The middle of each district.
    middles: Vec<Point>,
}

impl Month {
    #[must_use]
    pub fn new(ground: Arc<Ground>) -> Self {
        Self {
            timeline: Timeline::new(&ground),
            tally: Vec::new(),
            habits: Vec::new(),
            stays: Vec::new(),
            trips: Vec::new(),
            middles: ground
                .geography
                .districts
                .iter()
                .map(|it| Point::new(it.lat, it.lon))
                .collect(),
            ground,
        }
    }

    fn find_habits(&mut self, anchors: Anchors) {
        if self.habits.is_empty() {
            let life = rows::Life { pieces: &self.timeline.pieces, anchors, ground: &self.ground };
            life.find_habits(&self.middles, self.timeline.silence, &mut self.habits);
        }
    }

    fn find_stays(&mut self, anchors: Anchors) {
        self.find_habits(anchors);
        if self.stays.is_empty() {
            let life = rows::Life { pieces: &self.timeline.pieces, anchors, ground: &self.ground };
            life.stays(&self.habits, &self.middles, |row| self.stays.push(row.pack()));
        }
    }

    fn find_trips(&mut self, anchors: Anchors) {
        if self.trips.is_empty() {
            let life = rows::Life { pieces: &self.timeline.pieces, anchors, ground: &self.ground };
            self.trips.extend(life.trips().map(DerivedRow::pack));
        }
    }

    /// The month of a person with these stored rows of each loaded day.
    pub const fn of<'own>(&'own mut self, person: Person, days: Days<'own>) -> Lived<'own> {
        Lived { month: self, person, days, anchored: None, inferred: None, silence: Silence::NONE }
    }
}

/// A person's stored rows of each loaded day.
pub type Days<'day> = &'day [&'day [StayRow]];

/// The month of one person, which is inferred when it is first needed.
pub struct Lived<'own> {
    month: &'own mut Month,
    person: Person,
    days: Days<'own>,
    /// What was found in all spells, while the timeline holds their sightings and not yet their pieces.
    anchored: Option<(Anchors, Seen)>,
    /// What the timeline holds: whether it is of the thinned half, and what was found.
    inferred: Option<(bool, Anchors, Seen)>,
    silence: Silence,
}

impl Lived<'_> {
    fn infer(&mut self, is_thinned: bool) -> (Anchors, Seen) {
        if let Some((_, anchors, seen)) = self.inferred.filter(|it| it.0 == is_thinned) {
            return (anchors, seen);
        }
        let Month { ground, timeline, habits, stays, trips, .. } = &mut *self.month;
        habits.clear();
        trips.clear();
        stays.clear();
        let anchored = self.anchored.take().filter(|_| !is_thinned);
        let anchored = anchored
            .unwrap_or_else(|| timeline.find_anchors(self.person, (self.days, is_thinned), ground));
        let (anchors, seen) = timeline.find_pieces(self.person, anchored, ground);
        self.inferred = Some((is_thinned, anchors, seen));
        if !is_thinned {
            self.silence = seen.silence;
        }
        (anchors, seen)
    }

    /// The home and the workplace, from all spells. They need no visits, which are most of an inference.
    fn anchors(&mut self) -> Anchors {
        if let Some((false, anchors, _)) = self.inferred {
            return anchors;
        }
        self.inferred = None;
        let Month { ground, timeline, .. } = &mut *self.month;
        let find = || timeline.find_anchors(self.person, (self.days, false), ground);
        self.anchored.get_or_insert_with(find).0
    }

    /// What the silences may hide, without thinning; nothing if no rows were inferred.
    pub const fn silence(&self) -> Silence {
        self.silence
    }

    /// The person at the address, or else at the night home.
    pub fn housed(&mut self) -> Person {
        let Month { ground, timeline, .. } = &*self.month;
        let Some(district) =
            ground.district(ground.spot(vault::sectors::position(self.person.sector)))
        else {
            // Where nobody has an address, every table counts people at their night homes.
            let standing =
                if ground.has_night_homes { Standing::AtAddress } else { Standing::AtNightHome };
            return Person { sector: self.night_home(), standing, ..self.person };
        };
        // Where no mast is loaded, silence says nothing about a SIM.
        let is_dormant = self.days.iter().all(|rows| rows.is_empty()) && timeline.serves(district);
        Person {
            standing: if is_dormant { Standing::Dormant } else { Standing::AtAddress },
            ..self.person
        }
    }

    /// The position of the night home's sector, or one beyond all sectors.
    fn night_home(&mut self) -> u32 {
        self.anchors().home.map_or(vault::sectors::NONE, |it| it.sector.position)
    }

    /// The night home.
    pub fn home(&mut self) -> migration::Home {
        migration::home(&self.anchors(), &self.month.ground)
    }

    /// The packed trips and the packed stays, from all spells or from the thinned half.
    pub fn trips_and_stays(&mut self, is_thinned: bool) -> ([&[u64]; 2], Seen) {
        let (anchors, seen) = self.infer(is_thinned);
        self.month.find_stays(anchors);
        self.month.find_trips(anchors);
        ([&self.month.trips, &self.month.stays], seen)
    }

    /// Appends the packed rows of a view; that of migration needs the packed homes of `earlier` months.
    pub fn append(&mut self, of: &Deriver, earlier: &[u64], rows: &mut Vec<u64>) {
        let ground = &of.ground;
        if of.form == RowForm::NightHome {
            let day = ground.days.first().map_or(0, |day| day.number);
            return rows.extend(night_home_row::of(self.person, self.housed(), day));
        }
        if of.is_of_journeys {
            let is_abroad = |it: &StayRow| it.segment.country().is_some();
            if of.view == View::Outbound && !self.days.iter().any(|day| day.iter().any(is_abroad)) {
                return;
            }
            let segments = ground.days.iter().zip(self.days).flat_map(|(day, own)| {
                own.iter().filter(|it| !it.is_thinned).map(|it| (*day, it.segment))
            });
            let tally = &mut self.month.tally;
            return match of.view {
                View::Inbound => {
                    let spells = spells::of_days_seen(ground, self.days);
                    journeys::inbound(segments, spells, (ground, self.person.token), tally, rows);
                }
                _ => journeys::outbound(segments, tally, rows),
            };
        }
        let (anchors, seen) = self.infer(false);
        match of.view {
            View::Present => self.month.find_habits(anchors),
            View::Stay if of.form == RowForm::Footfall => self.month.find_habits(anchors),
            View::Stay => self.month.find_stays(anchors),
            View::Routine => self.month.find_trips(anchors),
            _ => {}
        }
        let Month { timeline, tally, habits, stays, trips, .. } = &mut *self.month;
        let life = rows::Life { pieces: &timeline.pieces, anchors, ground };
        match of.view {
            View::Present => {
                let first = rows.len();
                let hours = if let RowForm::AtHours(hours) = of.form { hours } else { EVERY_HOUR };
                life.snapshots(habits, hours, rows);
                if of.form == RowForm::AverageDay {
                    let grid = HourGrid::of(&rows[first..], &timeline.seen_hours(ground));
                    grid.impute_silent_hours(&mut rows[first..], self.person.token);
                    grid.add_unseen_visitors(rows, first, self.person.token);
                    present::join_days(rows, first);
                }
            }
            View::Migration => {
                let earlier = earlier.iter().copied().map(EarlierHome::unpack);
                rows.extend(migration::row(migration::home(&anchors, ground), earlier, ground));
            }
            View::Stay if of.form == RowForm::Footfall => {
                life.footfall(habits, rows);
            }
            View::ZonePresence if of.form == RowForm::Footfall => {
                life.in_zones(tally, |time, row| rows::Life::append_footfall(time, row, rows));
            }
            View::Stay => rows.extend_from_slice(stays),
            View::LocatedVisit => life.hours_of_stays(rows),
            View::Pair => life.pairs(tally, rows),
            View::Trip if of.form == RowForm::Kilometres => rows.extend(life.trips_in_kilometres()),
            View::Trip => life.append_trips(rows),
            View::ZonePresence => life.in_zones(tally, |_, row| rows.push(row.pack())),
            View::Routine => rows.extend(life.routine(trips, seen.silence).map(DerivedRow::pack)),
            // The other views are not made of this month's stays alone.
            _ => {}
        }
    }
}
