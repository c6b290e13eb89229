//! The stays and the routine of one person, from the pieces of the month. Proof: ../../bounding/tally.md. Source: products §10.

use std::cell::LazyCell;

use publication::dimension::bands::{RINGS, ring};
use publication::dimension::{Dimension as D, Role};
use reference::Point;
use vault::stay::STEP_MINUTES;

use super::anchors::Anchors;
use super::zone_members::Zones;
use super::{Day, Ground, Piece, Spot};
use crate::count::rows::derived_row::{
    DerivedRow, NO_HOUR, NO_SECTOR, PASSER, RESIDENT, VISITOR, WORKER,
};
use crate::count::rows::layout::{UNSEEN_OF_ROUTINE, UNSEEN_OF_STAY, part};

/// 30 minutes: two stays in one district with no longer a gap are one visit.
pub(super) const VISIT_GAP_STEPS_MAX: u16 = 30 / STEP_MINUTES;

const HALF_HOUR_STEPS: u16 = 30 / STEP_MINUTES;

/// The ring of somebody without a known home, which is on no list.
const NO_RING: u8 = u8::MAX;
const _: () = assert!(!RINGS.edges().len().is_power_of_two(), "its bits need a spare value");

/// 128: the most places of one person that are paired, so that a person's rows fit in memory.
const PAIRED_MAX: usize = 128;

/// What a district is to a person, over the whole month.
#[derive(Clone, Copy, Default)]
pub struct Habit {
    district: u16,
    pub(super) segment: u8,
    /// The band of its distance from the home.
    ring: u8,
    /// The days with a stay, as bits.
    days: u32,
    /// The days that silences probably hid there.
    missed_days: f32,
}

impl Habit {
    /// The habit of the district of a piece; none without a stay there.
    pub(super) fn at(habits: &[Self], piece: &Piece) -> Option<Self> {
        let at = habits.binary_search_by_key(&piece.sector.district, |it| it.district);
        habits.get(at.ok()?).copied()
    }

    /// The row of a visit to its district.
    #[inline]
    fn row(self, visit: &Piece) -> DerivedRow {
        // One visit stands for those of other people, and several for further ones of this person.
        let missed_days = if self.days.is_power_of_two() { 0.0 } else { self.missed_days.round() };
        row_of_time(visit)
            .with(D::Segment, self.segment)
            .banded(D::VisitFrequency, f64::from(self.days.count_ones()) + f64::from(missed_days))
            .with(D::HomeDistance, self.ring)
    }
}

/// What is known of one person's month.
pub struct Life<'month> {
    /// What the model has inferred.
    pub(super) month: &'month stays::Month,
    /// The sector of each of its places.
    pub(super) sectors: &'month [Spot],
    pub(super) token: u32,
    /// Ascending in time.
    pub(super) pieces: &'month [Piece],
    /// Home and work.
    pub anchors: Anchors,
    /// The own zones that the plan names.
    pub(super) zones: &'month Zones,
    /// The public facts.
    pub ground: &'month Ground,
}

impl Life<'_> {
    /// Gives `each` the row of each visit to a district, and of each pass through one in which the person never stays.
    pub(super) fn stays(
        &self,
        habits: &[Habit],
        middles: &[Point],
        mut each: impl FnMut(DerivedRow),
    ) {
        for visit in Self::visits(self.all_stays()) {
            Habit::at(habits, &visit).inspect(|habit| each(habit.row(&visit)));
        }
        let address = LazyCell::new(|| self.address());
        let passes = self.pieces.iter().filter(|it| {
            it.is_pass() && Habit::at(habits, it).is_none() && self.segment(it) == VISITOR
        });
        for pass in Self::visits(passes) {
            let district = pass.sector.district;
            let ring = ring_of(*address, middles.get(usize::from(district)));
            each(Habit { district, segment: PASSER, ring, ..Habit::default() }.row(&pass));
        }
    }

    /// Joins the pieces that follow each other closely within one district and day.
    fn visits<'own>(pieces: impl Iterator<Item = &'own Piece>) -> impl Iterator<Item = Piece> {
        let continues = |visit: &Piece, next: &Piece| {
            next.day.number == visit.day.number
                && next.sector.district == visit.sector.district
                && next.start.saturating_sub(visit.end) <= VISIT_GAP_STEPS_MAX
        };
        let mut pieces = pieces.peekable();
        std::iter::from_fn(move || {
            let mut visit = *pieces.next()?;
            while let Some(next) = pieces.next_if(|it| continues(&visit, it)) {
                visit.join(next);
            }
            Some(visit)
        })
    }

    /// Appends the rows of footfall in districts.
    pub(super) fn footfall(&self, habits: &[Habit], rows: &mut Vec<u64>) {
        for visit in Self::visits(self.all_stays()) {
            if let Some(habit) = Habit::at(habits, &visit).filter(|it| it.segment != RESIDENT) {
                Self::append_footfall(&visit, habit.row(&visit), rows);
            }
        }
    }

    /// Appends the rows of footfall for a time in one place: one for each full hour in it, or else one without an hour.
    /// Residents and passers have none.
    pub(super) fn append_footfall(time: &Piece, row: DerivedRow, rows: &mut Vec<u64>) {
        if ![WORKER, VISITOR].map(usize::from).contains(&part(row.pack(), D::Segment)) {
            return;
        }
        let (local, before) = (&time.day.local, rows.len());
        let hours = (local.hour(time.start)..=local.hour(time.end)).filter(|&hour| {
            // The hour that the clocks skip in spring has no step.
            local
                .span(hour..hour + 1)
                .next()
                .is_some_and(|step| (time.start..time.end).contains(&step))
        });
        rows.extend(hours.map(|hour| row.with(D::Hour, hour).pack()));
        if rows.len() == before {
            rows.push(row.with(D::Hour, NO_HOUR).pack());
        }
    }

    /// Replaces `habits` by that of each district with a stay, ascending; districts have these `middles`, and unseen stays
    /// count with this `scale`.
    pub(super) fn find_habits(&self, middles: &[Point], scale: f32, habits: &mut Vec<Habit>) {
        habits.clear();
        let address = self.address();
        for stay in self.all_stays() {
            let (district, segment) = (stay.sector.district, self.segment(stay));
            let position = habits.iter().position(|habit| habit.district == district);
            let position = position.unwrap_or_else(|| {
                let ring = ring_of(address, middles.get(usize::from(district)));
                habits.push(Habit { district, segment, ring, ..Habit::default() });
                habits.len() - 1
            });
            let (habit, day) = (&mut habits[position], 1 << stay.day.number);
            // Resident before worker before visitor.
            habit.segment = habit.segment.min(segment);
            if habit.days & day == 0 && segment != RESIDENT {
                habit.missed_days += scale * stay.unseen;
            }
            habit.days |= day;
        }
        // Silences hide no more days than were loaded.
        let loaded = f32::from(u8::try_from(self.ground.days.len()).unwrap_or(u8::MAX));
        for habit in habits.iter_mut() {
            let seen = f32::from(u8::try_from(habit.days.count_ones()).unwrap_or(u8::MAX));
            habit.missed_days = habit.missed_days.min((loaded - seen).max(0.0));
        }
        habits.sort_unstable_by_key(|it| it.district);
    }

    fn address(&self) -> Option<Point> {
        self.ground.sector(self.anchors.registered_home()).map(|it| Point::new(it.lat, it.lon))
    }

    /// Appends a packed row for each ordered pair of places with a stay; a place is a district's part in one authority.
    pub fn pairs(&self, places: &mut Vec<(u32, u32)>, rows: &mut Vec<u64>) {
        let place = |it: &Piece| {
            let own = self.ground.sector(it.sector)?;
            Some((u32::from(own.district) << 16 | u32::from(own.lad), u32::from(it.sector.short)))
        };
        places.clear();
        // Most stays repeat a recent sector, and need not be sorted.
        let mut recent = [Spot::NONE; 16];
        let is_new = |stay: &&Piece| {
            std::mem::replace(&mut recent[stay.sector.position() % 16], stay.sector) != stay.sector
        };
        places.extend(self.all_stays().filter(is_new).filter_map(place));
        places.sort_unstable();
        places.dedup_by_key(|it| it.0);
        let sectors = || places.iter().take(PAIRED_MAX).filter_map(|it| u16::try_from(it.1).ok());
        let pair = |one: u16, other: u16| {
            DerivedRow::default().at(Role::Present, one).at(Role::AlsoIn, other).pack()
        };
        rows.extend(sectors().flat_map(|one| sectors().map(move |other| pair(one, other))));
    }

    /// Appends a packed row for each local hour of which one stay covers half or more, in order of time. Where a plan
    /// names zones, there is one for each zone of the stay.
    pub fn hours_of_stays(&self, rows: &mut Vec<u64>) {
        let zones = self.zones;
        for stay in self.all_stays() {
            let hours =
                stay.day.local.hour(stay.start)..=stay.day.local.hour(stay.end.saturating_sub(1));
            for hour in hours.filter(|it| stay.within(*it..*it + 1) >= HALF_HOUR_STEPS) {
                let row = |&place: &u16| {
                    let segment = if zones.are_named() {
                        self.segment_in(place, stay)
                    } else {
                        self.segment(stay)
                    };
                    row_of(stay, hour).at(Role::Present, place).with(D::Segment, segment)
                };
                rows.extend(zones.at(0, &stay.sector).iter().map(row).map(DerivedRow::pack));
            }
        }
    }

    /// The row of the month's attributes; none for a person without a stay.
    pub fn routine(&self) -> Option<DerivedRow> {
        self.all_stays().next()?;
        let days = |pieces: &mut dyn Iterator<Item = &Piece>| {
            f64::from(pieces.fold(0_u32, |all, it| all | 1 << it.day.number).count_ones())
        };
        let away = days(&mut self.all_stays().filter(|it| !it.is_at_home()));
        let trips = f64::from(self.weighted_trips()) / days(&mut self.pieces.iter());
        let point = |place: &stays::Place| place.mean.map(stays::Position::degrees);
        let points: Vec<Option<Point>> = self
            .month
            .places
            .iter()
            .map(|place| point(place).map(|(lat, lon)| Point::new(lat, lon)))
            .collect();
        let weighted = |it: &Piece| Some((points[it.place]?, f64::from(it.steps())));
        let radius = Point::gyration_m(self.all_stays().filter_map(weighted));
        let (residence, commute) = (self.anchors.residence, self.anchors.commutes_to());
        let row = DerivedRow::default()
            .at(Role::NightHome, residence.sector.map_or(NO_SECTOR, |home| home.short))
            .at(Role::Workplace, commute.map_or(NO_SECTOR, |work| work.sector.short))
            .standing_for(commute.map_or(0.0, |work| work.workplace.unseen), &UNSEEN_OF_ROUTINE)
            .banded(D::DaysAway, away)
            .banded(D::TripsADay, trips.round())
            .banded(D::Radius, radius);
        Some(row.with(D::HomeAgreement, residence.agreement(self.ground)))
    }

    fn all_stays(&self) -> impl Iterator<Item = &Piece> {
        self.pieces.iter().filter(|it| it.is_stay())
    }

    /// What the district of a piece is to the person; a stay at the home or workplace counts as such in any district.
    fn segment(&self, piece: &Piece) -> u8 {
        let anchors = &self.anchors;
        let is_in = |sector: Spot| sector.district == piece.sector.district;
        if is_in(anchors.home_sector()) || piece.is_at_home() {
            RESIDENT
        } else if anchors.work.is_some_and(|it| is_in(it.sector)) || anchors.is_work(piece.place) {
            WORKER
        } else {
            VISITOR
        }
    }
}

/// The band of the distance from the address to the middle of a district.
fn ring_of(address: Option<Point>, middle: Option<&Point>) -> u8 {
    address.zip(middle).and_then(|it| ring(it.0, *it.1)).unwrap_or(NO_RING)
}

pub(super) fn row_on(day: Day, hour: u8) -> DerivedRow {
    DerivedRow::default().with(D::Day, day.number).with(D::DayType, day.is_free).with(D::Hour, hour)
}

/// A row in the sector of a piece, at an hour of its day.
pub(super) fn row_of(piece: &Piece, hour: u8) -> DerivedRow {
    row_on(piece.day, hour).at(Role::Present, piece.sector)
}

/// The row of a time in one place, which adds its minutes.
pub(super) fn row_of_time(time: &Piece) -> DerivedRow {
    let minutes = time.steps().saturating_mul(STEP_MINUTES);
    // Whoever was there when the day began did not arrive at midnight.
    let was_there = time.start == 0 && !time.is_arrival;
    let row = row_of(time, if was_there { NO_HOUR } else { time.day.local.hour(time.start) });
    row.standing_for(time.unseen, &UNSEEN_OF_STAY)
        .adding(minutes)
        .banded(D::Dwell, minutes)
        .with(D::Night, time.is_at_night())
}
