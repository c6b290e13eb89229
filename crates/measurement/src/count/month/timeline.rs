//! From one person's stored segments to pieces: the visits that fill each day, and the sightings on the way.
//!
//! A day is filled if the person was seen within three days of it, or more for a phone that is seldom used; on other days the person is nowhere. No visit or trip
//! reaches over a day that is not filled or not loaded. Proof: ../tally.md. Source: products §10.

use std::ops::Range;

use super::anchors::{Anchors, Hours};
use super::clock::{Clock, WORKING_HOURS};
use super::places::Places;
use super::present::SeenHours;
use super::traces::Regulars;
use super::visits::{Inference, Visit};
use super::ways::Ways;
use super::{Days, Ground, Piece, Sighting, Spot, spells};
use crate::count::person::Person;
use crate::count::silence::{Silence, Trace};
use vault::stay::{ABROAD, SegmentKind, StayRow};

/// Any phone may rest for three days.
const SILENT_DAYS: u8 = 3;

/// One that is seldom used may rest for as many days as it takes for so many spells.
const SILENT_SPELLS: f64 = 10.0;

/// Somebody whose home sends no events is here for about a third of a waking day.
const DAY_OVER_VISIT: f64 = 3.0;

/// How well a person was seen.
#[derive(Clone, Copy, Default)]
pub struct Seen {
    /// The days that are filled.
    pub days: u32,
    /// The spells of one of them, on average.
    pub spells: f64,
    /// Whether a day was stored without its spells, and so without its thinned half.
    pub lacks_spells: bool,
    pub silence: Silence,
}

/// Room for one person after another.
pub struct Timeline {
    clock: Clock,
    sightings: Vec<Sighting>,
    places: Places,
    hours: Vec<Hours>,
    visits: Vec<Visit>,
    regulars: Regulars,
    ways: Ways,
    /// The sector that the person's coin draws at each of their masts.
    spots: Vec<Spot>,
    /// Those of the last person, ascending by their start.
    pub(super) pieces: Vec<Piece>,
    /// What that person's silences may hide.
    pub(super) silence: Silence,
}

impl Timeline {
    pub fn new(ground: &Ground) -> Self {
        Self {
            clock: Clock::new(&ground.days),
            sightings: Vec::new(),
            places: Places::new(ground),
            hours: Vec::new(),
            visits: Vec::new(),
            regulars: Regulars::default(),
            ways: Ways::default(),
            spots: Vec::new(),
            pieces: Vec::new(),
            silence: Silence::NONE,
        }
    }

    /// Where a person lives and works, from all spells or from the thinned half. The pieces are still the last person's.
    pub fn find_anchors(
        &mut self,
        person: Person,
        days: (Days<'_>, bool),
        ground: &Ground,
    ) -> (Anchors, Seen) {
        let seen = self.read(days, ground);
        self.places.find(&mut self.sightings, &ground.network);
        let Self { clock, sightings, places, hours, .. } = self;
        (Anchors::of(person, (sightings, places), (ground, clock), hours), seen)
    }

    /// Replaces the pieces by those of the person for whom [`Self::find_anchors`] has just returned these.
    pub fn find_pieces(
        &mut self,
        person: Person,
        (anchors, mut seen): (Anchors, Seen),
        ground: &Ground,
    ) -> (Anchors, Seen) {
        let Self { clock, sightings, places, hours, visits, regulars, ways, spots, pieces, .. } =
            self;
        let drawn = |it| ground.drawn(places.mast(it), person.token).unwrap_or(Spot::NONE);
        spots.clear();
        spots.extend((0..places.len()).map(drawn));
        let inference = Inference {
            ground,
            clock,
            places,
            anchors: &anchors,
            hours,
            ways,
            token: person.token,
        };
        pieces.clear();
        let days_seen = sightings
            .iter()
            .fold(0_u64, |all, sighting| all | 1 << ground.days[sighting.day].number);
        let spells_when_seen = seen.spells / f64::from(days_seen.count_ones().max(1));
        let silent_days = (SILENT_DAYS..31)
            .find(|days| f64::from(*days) * spells_when_seen >= SILENT_SPELLS)
            .unwrap_or(31);
        let runs = || filled(days_seen, silent_days, ground);
        let filled_days = runs().flatten().fold(0_u32, |all, day| all | 1 << day);
        seen.days = filled_days.count_ones();
        let (missed_days, days) =
            (regulars.find(sightings, filled_days, &inference), f64::from(seen.days.max(1)));
        seen.spells /= days;
        seen.silence = if anchors.is_home_unseen {
            // Their days elsewhere are silent too, so only chance says how many were missed.
            Silence::of(
                DAY_OVER_VISIT * spells_when_seen,
                1.0,
                missed_days.min(1.0 / spells_when_seen.max(1.0).exp_m1()),
            )
        } else {
            Silence::of(seen.spells, f64::from(days_seen.count_ones()) / days, missed_days)
        };
        for days in runs() {
            let [from, to] =
                [days.start, days.end].map(|day| sightings.partition_point(|it| it.day < day));
            inference.seen(&days, &sightings[from..to], visits);
            append_passes(&sightings[from..to], visits, (&inference, &spots[..]), pieces);
            regulars.trace(visits, &inference);
            inference.fill(&days, visits);
            append_stays((visits, days.end), (&inference, &spots[..]), pieces);
        }
        pieces.sort_by_key(|it| u32::from(it.day.number) << 16 | u32::from(it.start));
        self.silence = seen.silence;
        (anchors, seen)
    }

    /// Whether any open mast serves a district.
    pub fn serves(&self, district: u16) -> bool {
        self.places.open_districts.contains(&district)
    }

    /// The full hours within an hour of a sighting of the last person. By day no segment has a gap of over two hours, so
    /// these are the hours within an hour of an event, wherever the phone was.
    pub fn seen_hours(&self, ground: &Ground) -> SeenHours {
        let mut seen = SeenHours::default();
        // Phones are busier on the way, which would favour the days with a trip.
        for sighting in self.sightings.iter().filter(|it| it.kind != SegmentKind::Move) {
            let (first, last) =
                (self.clock.hour(sighting.start), self.clock.hour(sighting.end - 1) + 1);
            seen[usize::from(ground.days[sighting.day].number)] |= (2 << last) - (1 << first);
        }
        seen
    }

    /// Replaces the sightings; returns the spells of all days together.
    fn read(&mut self, (days, is_thinned): (Days<'_>, bool), ground: &Ground) -> Seen {
        let mut seen = Seen::default();
        self.sightings.clear();
        for (at, (day, rows)) in ground.days.iter().zip(days).enumerate() {
            let rows = rows.iter().filter(|it| it.is_thinned == is_thinned);
            seen.spells += spells::of_day(*day, rows.clone());
            // At a mast that a later list of sensitive places shut, the phone was silent.
            let is_open = |mast| ground.network.mast(mast).is_some_and(|it| !it.shares.is_empty());
            let mut free = 0;
            for &StayRow { segment, spells, .. } in rows {
                seen.lacks_spells |= spells.is_none();
                let (start, end) = (segment.start.max(free), segment.end().min(day.local.steps()));
                if start < end && (segment.kind == SegmentKind::Abroad || is_open(segment.mast)) {
                    free = end;
                    let [start, end] =
                        [start, end].map(|it| self.clock.first(at) + usize::from(it));
                    let (mast, kind) = (segment.mast, segment.kind);
                    let is_in_working_hours = !day.is_free
                        && WORKING_HOURS.contains(&self.clock.hour(start.midpoint(end)));
                    self.sightings.push(Sighting {
                        day: at,
                        start,
                        end,
                        mast,
                        kind,
                        is_in_working_hours,
                        place: None,
                    });
                }
            }
        }
        seen
    }
}

/// The runs of consecutive days that are filled, by their positions among the loaded ones. `seen` has a bit for each date with a sighting.
fn filled(seen: u64, silent_days: u8, ground: &Ground) -> impl Iterator<Item = Range<usize>> {
    let near = (0..=silent_days).fold(0, |all, it| all | seen << it | seen >> it);
    let is_filled = move |day: &super::Day| near >> day.number & 1 == 1;
    let runs = ground.days.chunk_by(move |one, next| {
        one.number + 1 == next.number && is_filled(one) == is_filled(next)
    });
    let runs = runs.scan(0, move |first, days| {
        *first += days.len();
        Some(is_filled(&days[0]).then(|| *first - days.len()..*first))
    });
    runs.flatten()
}

/// Appends a piece for each sighting that is no part of a visit to its place.
fn append_passes(
    sightings: &[Sighting],
    visits: &[Visit],
    (of, spots): (&Inference<'_>, &[Spot]),
    pieces: &mut Vec<Piece>,
) {
    let mut later = visits;
    let is_pass = |it: &&Sighting| {
        later = &later[later.iter().take_while(|visit| visit.end <= it.start).count()..];
        let visit = later.first();
        visit.is_none_or(|visit| visit.place != it.place || visit.start > it.start)
    };
    pieces.extend(sightings.iter().filter(is_pass).filter_map(|it| {
        let sector = of.places.position(it.mast).map_or(Spot::NONE, |it| spots[it]);
        (sector != Spot::NONE)
            .then(|| piece(of, it.day, &(it.start..it.end), (it.mast, sector, it.kind)))
    }));
}

/// Appends a piece for each day of each visit, before the day at position `until`.
fn append_stays(
    (visits, until): (&[Visit], usize),
    (of, spots): (&Inference<'_>, &[Spot]),
    pieces: &mut Vec<Piece>,
) {
    let (mut has_stayed, mut trace_before) = (false, Trace::Clear);
    for visit in visits {
        let inside = visit.place.and_then(|place| {
            let home = of.anchors.home.filter(|home| home.place == place);
            let sector = home.map_or(spots[place], |home| home.sector);
            (sector != Spot::NONE).then(|| (of.places.mast(place), sector, SegmentKind::Stay))
        });
        let at = inside.unwrap_or((ABROAD, Spot::NONE, SegmentKind::Abroad));
        let (steps, first) = (visit.start..visit.end, pieces.len());
        let days = of.clock.days(&steps).filter(|day| *day < until);
        pieces.extend(days.map(|day| piece(of, day, &steps, at)));
        if let Some(first) = pieces.get_mut(first) {
            first.is_arrival = has_stayed && inside.is_some();
            first.trace_of_arrival = visit.trace_of_way;
            // Each outing that is missed hides a return home too.
            first.trace =
                if visit.place == of.home() { trace_before.max(visit.trace) } else { visit.trace };
        }
        (has_stayed, trace_before) = (inside.is_some(), visit.trace);
    }
}

/// The part of some steps that lies on a day.
fn piece(
    of: &Inference<'_>,
    day: usize,
    steps: &Range<usize>,
    (mast, sector, kind): (u32, Spot, SegmentKind),
) -> Piece {
    let (first, day) = (of.clock.first(day), of.ground.days[day]);
    let [start, end] = [steps.start, steps.end].map(|it| {
        u16::try_from(it.saturating_sub(first)).unwrap_or(u16::MAX).min(day.local.steps())
    });
    Piece {
        day,
        start,
        end,
        mast,
        sector,
        kind,
        is_arrival: false,
        trace: Trace::Clear,
        trace_of_arrival: Trace::Clear,
    }
}
