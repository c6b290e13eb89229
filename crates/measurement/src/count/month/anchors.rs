//! A person's night home and place of work or study, from the clock hours in which they were seen at each place.
//!
//! An hour counts for the home 16 times from 20:00 to 07:00, else 4 times on a free day and once on a working day; and
//! twice that if the place's mast serves the address. The workplace is the other place with most hours from 09:00 to
//! 17:00 on working days, if it has two days and a third of all such hours. One day is enough for a phone that was hardly
//! seen anywhere else in those hours, though not for a commuter. A home is firm if it has half of the
//! hours by night, and 10 nights or half of the loaded ones. Whoever is hardly seen by night, or only on a few days, and has no
//! address nearby, lives outside the geography. Proof: ../tally.md. Source: products §10.

use std::cmp::Reverse;
use std::ops::Range;

use reference::Point;

use super::clock::{Clock, EARLY_UNTIL, HourCounts, LATE};
use super::commute::is_commute;
use super::places::{ECHO_M, Places, are_within};
use super::{Ground, Piece, Sighting, Spot, serves};
use crate::count::person::Person;
use vault::stay::HOUR_STEPS;

const NIGHTS_MIN: usize = 10;
const WORKING_DAYS_MIN: usize = 2;

/// Most who are away from home in working hours are at work. So one day shows a workplace, unless more than so many such
/// hours speak against it.
const WORKING_HOURS_ELSEWHERE_MAX: u32 = 1;

/// In fewer days, many residents are seen only once, or only by day.
const DAYS_TO_TELL_A_HOME: usize = 5;

/// A third of a home's hours are by night, so twelve without one happen to a resident in a hundred.
const HOURS_TO_TELL_A_HOME: u32 = 12;

/// A place that a person returns to.
#[derive(Clone, Copy)]
pub struct Anchor {
    pub(super) place: usize,
    pub(super) mast: u32,
    /// The person's sector at it.
    pub sector: Spot,
}

impl Anchor {
    /// A stay is at the mast that leads its place; a pass may be at any mast around it.
    fn has(self, piece: &Piece, ground: &Ground) -> bool {
        self.mast == piece.mast
            || !piece.is_stay() && ground.network.are_near(self.mast, piece.mast)
    }
}

/// Where a person lives and works, as far as sightings show it.
#[derive(Clone, Copy)]
pub struct Anchors {
    /// The night home, which may be outside the geography; none for somebody who was never seen in the country.
    pub home: Option<Anchor>,
    /// The place of work or study.
    pub work: Option<Anchor>,
    /// The home sector of the customer record.
    pub(super) address: Spot,
    is_firm: bool,
    is_commuter: bool,
    /// Whether the home lies where no event comes from, so that the phone is seen only while it visits.
    pub(super) is_home_unseen: bool,
}

/// The hours in which a person was seen at one place.
#[derive(Clone, Copy, Default)]
pub struct Hours {
    /// The first hour of the clock that is not counted yet.
    next: usize,
    all: u32,
    as_home: u32,
    by_night: u32,
    /// A bit for each night, by the day on which it ends.
    nights: u64,
    /// A bit for each local hour, of any day.
    of_clock: u32,
    at_work: u32,
    /// A bit for each day with such an hour.
    working_days: u64,
}

impl Hours {
    /// Whether the person is there through some nights, on a shift or as a guest: seen both late and early, or on
    /// several nights and never by day. An evening's shift would have begun by day.
    pub(super) fn is_kept_overnight(&self) -> bool {
        (self.has(LATE..24) || self.has(0..3)) && self.has(3..EARLY_UNTIL)
            || self.nights.count_ones() >= 2 && !self.is_kept_by_day()
    }

    /// Whether the person was ever seen there outside the hours of a night shift.
    pub(super) const fn is_kept_by_day(&self) -> bool {
        self.has(EARLY_UNTIL..LATE)
    }

    const fn has(&self, hours: Range<u8>) -> bool {
        self.of_clock & ((1 << hours.end) - (1 << hours.start)) != 0
    }

    /// Whether the likeliest home of somebody with these sightings is none: hardly a night shows it, or they soon left.
    fn is_only_visited(&self, sightings: &[Sighting], ground: &Ground) -> bool {
        let lacks_nights = 10 * self.by_night < self.all;
        if ground.days.len() < DAYS_TO_TELL_A_HOME {
            return lacks_nights && self.all >= HOURS_TO_TELL_A_HOME;
        }
        let days = sightings.chunk_by(|one, next| one.day == next.day).count();
        lacks_nights || days * DAYS_TO_TELL_A_HOME <= ground.days.len() && days <= 3
    }

    fn add(&mut self, sighting: &Sighting, ground: &Ground, clock: &Clock) {
        let (day, length) = (ground.days[sighting.day], usize::from(HOUR_STEPS));
        let first = self.next.max(sighting.start / length);
        self.next = first.max(sighting.end.div_ceil(length));
        let HourCounts { before_waking, working, after_waking, all } =
            clock.hour_counts(first..self.next);
        let (by_night, at_work) =
            (before_waking + after_waking, if day.is_free { 0 } else { working });
        self.as_home += 16 * by_night + (all - by_night) * if day.is_free { 4 } else { 1 };
        self.of_clock |= (2 << clock.hour(sighting.end - 1)) - (1 << clock.hour(sighting.start));
        self.all += all;
        self.by_night += by_night;
        self.nights |=
            (u64::from(before_waking > 0) | u64::from(after_waking > 0) << 1) << day.number;
        self.at_work += at_work;
        self.working_days |= u64::from(at_work > 0) << day.number;
    }
}

impl Anchors {
    /// The anchors of a person with these sightings; `hours` is room to work in.
    pub(super) fn of(
        person: Person,
        (sightings, places): (&[Sighting], &Places),
        (ground, clock): (&Ground, &Clock),
        hours: &mut Vec<Hours>,
    ) -> Self {
        hours.clear();
        hours.resize(places.len(), Hours::default());
        for sighting in sightings {
            sighting.place.inspect(|it| hours[*it].add(sighting, ground, clock));
        }
        let (address, network) =
            (ground.spot(vault::sectors::position(person.sector)), &ground.network);
        let anchor = |place: usize| {
            let mast = places.mast(place);
            Some(Anchor { place, mast, sector: ground.drawn(mast, person.token)? })
        };
        let seen = || (0..hours.len()).filter(|it| hours[*it].as_home > 0);
        let home = seen().min_by_key(|it| {
            Reverse(hours[*it].as_home << u32::from(serves(places.mast(*it), address, network)))
        });
        let is_near_address = |place: usize| {
            let ends = ground
                .sector(address)
                .map(|sector| Point::new(sector.lat, sector.lon))
                .zip(network.point(places.mast(place)));
            ends.is_some_and(|(address, mast)| address.distance_m(mast) <= ECHO_M)
        };
        let serves_address =
            |place: usize| places.masts(place).any(|mast| serves(mast, address, network));
        let is_home_unseen = home.is_some_and(|place| {
            place != places.outside()
                && hours[place].is_only_visited(sightings, ground)
                && !is_near_address(place)
                && !serves_address(place)
        });
        let home = if is_home_unseen { Some(places.outside()) } else { home };
        let all = |of: fn(&Hours) -> u32| hours.iter().map(of).sum::<u32>();
        let has = |days: u64, least: usize| {
            usize::try_from(days.count_ones()).is_ok_and(|it| it >= least)
        };
        let working_days = ground.days.iter().filter(|it| !it.is_free).count();
        let work =
            seen().filter(|it| Some(*it) != home).min_by_key(|it| Reverse(hours[*it].at_work));
        // A commuter spends 30 % of the time there. A brief sighting counts for a whole hour, so a little more is asked.
        let returns_to =
            |place: usize| has(hours[place].working_days, working_days.clamp(1, WORKING_DAYS_MIN));
        let work = work.filter(|&place| {
            let there = hours[place].at_work;
            let elsewhere = all(|it| it.at_work) - there;
            there > 0
                && 2 * there >= elsewhere
                && (returns_to(place) || elsewhere <= WORKING_HOURS_ELSEWHERE_MAX)
        });
        let is_firm = home.is_some_and(|it| {
            has(hours[it].nights, NIGHTS_MIN.min(ground.days.len().div_ceil(2)))
                && 2 * hours[it].by_night >= all(|it| it.by_night)
        });
        let home = home.and_then(anchor).map(|it| {
            // The nearest mast serves a real phone only one time in five, so a tile often misses a small zone.
            // Without a night there, a place nearby may as well be a shop.
            let is_open = places.open_districts.contains(&address.district);
            let is_address = hours[it.place].nights != 0 && is_open && is_near_address(it.place)
                || serves_address(it.place);
            Anchor { sector: if is_address { address } else { it.sector }, ..it }
        });
        let work = work.and_then(anchor);
        let is_commuter = home.zip(work).is_some_and(|(home, work)| {
            returns_to(work.place) && is_commute(home.mast, work.mast, sightings, network)
        });
        Self { home, work, address, is_firm, is_commuter, is_home_unseen }
    }

    /// The night home, if enough nights show it to tell a move or a wrong address from chance.
    pub(super) fn firm_home(&self) -> Option<Anchor> {
        self.home.filter(|home| self.is_firm && home.sector != Spot::NONE)
    }

    /// The workplace, if the way there is a commute.
    pub(super) fn commutes_to(&self) -> Option<Anchor> {
        self.work.filter(|_| self.is_commuter)
    }

    /// The sector of the night home, or else of the customer record.
    pub(super) fn home_sector(&self) -> Spot {
        self.home.map_or(self.address, |it| it.sector)
    }

    /// The position of the person in the code list of `home_agreement`.
    pub(super) fn agreement(&self, ground: &Ground) -> u8 {
        let sector = |spot: Spot| ground.sector(spot);
        match (self.firm_home().and_then(|it| sector(it.sector)), sector(self.address)) {
            (None, _) => 0,
            (_, None) => 1,
            (Some(night), Some(address)) if night.code == address.code => 2,
            (Some(night), Some(address)) if night.district == address.district => 3,
            (Some(night), Some(address)) if night.lad == address.lad => 4,
            _ => 5,
        }
    }

    /// Whether a mast may serve the phone at the home.
    pub(super) fn reaches_home(&self, mast: u32, ground: &Ground) -> bool {
        self.home.is_some_and(|home| are_within(home.mast, mast, ECHO_M, &ground.network))
    }

    /// Whether a mast may serve the phone at the workplace.
    pub(super) fn reaches_work(&self, mast: u32, ground: &Ground) -> bool {
        self.work.is_some_and(|work| are_within(work.mast, mast, ECHO_M, &ground.network))
    }

    /// Whether a piece is at the home.
    pub(super) fn is_home(&self, piece: &Piece, ground: &Ground) -> bool {
        self.home.is_some_and(|it| it.has(piece, ground))
    }

    /// Whether a piece is at the workplace.
    pub(super) fn is_work(&self, piece: &Piece, ground: &Ground) -> bool {
        self.work.is_some_and(|it| it.has(piece, ground))
    }
}
