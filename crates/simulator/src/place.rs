//! Where a customer is in an hour: at home, at work, on an errand, at the match; one place at a time.
//!
//! Nobody is in two places at once, and the way between them takes its time: what happens in an hour
//! begins when the way from the place before is over, at 40 m/s. A way of more than an hour is not taken.
//! In a varied world, people leave at any minute that lets them arrive within the hour, and phones are also used on the way, which is a straight line.

use crate::chance::{Purpose, stream, whole};
use crate::customers::{Customer, Hours, Role, Tie};
use crate::day::{Day, SATURDAY, WEDNESDAY};
use crate::land::Land;
use crate::settings::World;
use crate::tourism::{TimeAway, time_away};
use crate::variety::{hours_in_town, regular_hours};

/// 40 m/s, 144 km/h: faster than people travel, slower than what a door takes for a jump.
const METRES_PER_SECOND: f64 = 40.0;

/// 2 km: what every way is longer than the straight line, since cells stand around their places.
const PLACE_M: f64 = 2_000.0;

/// The longest way, seconds.
const WAY_MAX_S: f64 = 3_400.0;

/// Where a customer is in an hour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Stay {
    /// Position among the land's homes.
    pub place: u32,
    /// Milliseconds of the hour until the customer leaves the place before.
    leaves_ms: u32,
    /// Milliseconds of the hour until the customer is there.
    pub from_ms: u32,
    /// The place of the hour before.
    pub before: u32,
}

impl Stay {
    /// A whole hour at one place.
    pub const fn at(place: u32) -> Self {
        Self { place, leaves_ms: 0, from_ms: 0, before: place }
    }

    /// Where the customer is after some milliseconds of the hour.
    pub fn place_after(self, ms: u32, land: &Land) -> u32 {
        if ms >= self.from_ms {
            return self.place;
        }
        let Some(under_way) = ms.checked_sub(self.leaves_ms) else { return self.before };
        let steps = f64::from(land.steps(self.before, self.place));
        let step = whole(steps * f64::from(under_way) / f64::from(self.from_ms - self.leaves_ms));
        land.on_the_way(self.before, self.place, step)
    }
}

/// A way between the home and another place, by their positions among the land's homes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Trip {
    pub from: u32,
    pub to: u32,
    /// The position of its day among those of the world.
    pub day: u16,
    /// The local hour and the minute at which it begins.
    pub hour: u8,
    pub minute: u8,
    /// How long it takes.
    pub way_ms: u32,
    pub is_commute: bool,
}

impl Trip {
    /// Whether it leads to another place.
    pub const fn is_made(&self) -> bool {
        self.from != self.to
    }
}

/// What a customer does on a day.
pub(crate) struct Plan {
    home: u32,
    /// Where to, from which hour, until which; home when nowhere.
    outing: (u32, u8, u8),
    /// Whether the outing is in the hours outside of these.
    at_night: bool,
    /// Whether the outing is to work.
    is_commute: bool,
    /// How long the way there takes.
    way_ms: u32,
    /// The minute of their hours at which both ways begin.
    minute: u8,
}

impl Plan {
    pub fn of(world: &World, land: &Land, customer: &Customer, day: &Day) -> Self {
        let home = customer.home;
        let mut plan = Self {
            home,
            outing: (home, 0, 0),
            at_night: false,
            is_commute: false,
            way_ms: 0,
            minute: 0,
        };
        if customer.role == Role::Tablet || customer.tie == Tie::Dormant {
            return plan;
        }
        let (index, number) = (u64::from(customer.index), u64::from(day.position));
        let mut rng = stream(world.seed, Purpose::Place, index, number);
        let rates = &world.rates;
        let way_s = |to: u32| (land.distance_m(home, to) + PLACE_M) / METRES_PER_SECOND;
        let near = |to: u32| way_s(to) < WAY_MAX_S;
        let goes = |share: f64, to: u32, rng: &mut fastrand::Rng| rng.f64() < share && near(to);
        let has_cup_match = day.weekday == WEDNESDAY && rates.cup_match > 0.0;
        if day.weekday == SATURDAY && goes(rates.shopping, land.centre, &mut rng) {
            plan.outing = (land.centre, 10 + rng.u8(0..4), 15 + rng.u8(0..3));
        } else if has_cup_match && goes(rates.cup_match, land.stadium, &mut rng) {
            plan.outing = (land.stadium, 17, 23);
        } else if day.weekday == WEDNESDAY && goes(rates.stadium, land.stadium, &mut rng) {
            plan.outing = (land.stadium, 19, 22);
        } else if rng.f64() < if day.weekend { 0.35 } else { 0.15 } {
            let to = land.neighbour(home, rng.u32(0..6));
            if near(to) {
                let from = 10 + rng.u8(0..9);
                plan.outing = (to, from, from + 1 + rng.u8(0..3));
            }
        }
        let works = !day.weekend && customer.work != home && rng.f64() < 0.93;
        let has_work = customer.work != home && near(customer.work);
        let regular_hours =
            regular_hours(world, customer).filter(|_| customer.hours == Hours::Regular);
        // A regular commuter gives up a working day only for the match.
        let is_free_to_go = has_work
            && (plan.outing.0 == home || regular_hours.is_some() && plan.outing.0 != land.stadium);
        let own_hours = customer.hours.of_day(customer.index, day, &mut rng);
        let is_at_match = plan.outing.0 == land.stadium && plan.outing.0 != home;
        let away = time_away((world, land), customer, day, &near);
        // A day out gives way to a match, and a holiday to nothing.
        if let Some(TimeAway { place, from, until }) =
            away.filter(|away| !is_at_match || away.from == 0 || away.until == 24)
        {
            plan.at_night = from == 0 && until < 24;
            plan.outing = if plan.at_night { (place, until, 24) } else { (place, from, until) };
        } else if let Some([back, leave]) =
            customer.night_shifts(day).filter(|_| world.is_varied && has_work)
        {
            (plan.at_night, plan.is_commute) = (true, true);
            plan.outing = (customer.work, back, leave);
        } else if let Some((leave, back)) = own_hours.filter(|_| is_free_to_go) {
            plan.is_commute = true;
            plan.outing = (customer.work, leave, back);
        } else if works && is_free_to_go && customer.hours == Hours::Regular {
            (plan.at_night, plan.is_commute) = (customer.night_shift, true);
            let (leave, back) = if plan.at_night {
                (7, 21)
            } else {
                regular_hours.unwrap_or_else(|| (7 + rng.u8(0..3), 15 + rng.u8(0..4)))
            };
            plan.outing = (customer.work, leave, back);
        } else if world.is_varied
            && plan.outing.0 == home
            && let Some((leave, back)) = hours_in_town(day, &mut rng)
        {
            let centre = land.in_town_centre(home, &mut rng);
            plan.outing = (if near(centre) { centre } else { home }, leave, back);
        }
        if plan.outing.0 != home {
            plan.way_ms = whole(way_s(plan.outing.0) * 1_000.0);
            // A match begins at the same time for all.
            let is_match = [(land.stadium, 17, 23), (land.stadium, 19, 22)].contains(&plan.outing);
            if world.is_varied && !is_match {
                plan.minute =
                    rng.u8(..=u8::try_from(59 - plan.way_ms.div_ceil(60_000)).unwrap_or_default());
            }
        }
        plan
    }

    /// The trips of the day, if the customer goes anywhere. The first and the last day of a run of night shifts, or of a
    /// holiday, have one.
    pub fn trips(&self, day: u16) -> impl Iterator<Item = Trip> + use<> {
        let (away, first, second) = self.outing;
        let (from, to) = if self.at_night { (away, self.home) } else { (self.home, away) };
        let Self { minute, way_ms, is_commute, .. } = *self;
        [
            Trip { from, to, day, hour: first, minute, way_ms, is_commute },
            Trip { from: to, to: from, day, hour: second, minute, way_ms, is_commute },
        ]
        .into_iter()
        .filter(|trip| trip.from != trip.to && (1..24).contains(&trip.hour))
    }

    /// The same, or for a whole day away from home one that goes nowhere. They say where the customer is at each hour.
    pub fn whereabouts(&self, day: u16) -> impl Iterator<Item = Trip> + use<> {
        let (place, is_away) = (self.outing.0, self.outing.0 != self.home && !self.at_night);
        let rest =
            Trip { from: place, to: place, day, hour: 0, minute: 0, way_ms: 0, is_commute: false };
        self.trips(day).chain((is_away && matches!(self.outing, (_, 0, 24))).then_some(rest))
    }

    /// Where the customer is when the day begins.
    pub fn first_place(&self) -> u32 {
        self.place(0)
    }

    /// Whether the customer has arrived somewhere else than at home, after some milliseconds of a local hour.
    pub fn is_out(&self, hour: u8, ms: u32) -> bool {
        let stay = self.stay(hour);
        ms >= stay.from_ms && stay.place != self.home
            || ms < stay.leaves_ms && stay.before != self.home
    }

    /// Where the customer is in a local hour.
    pub fn stay(&self, hour: u8) -> Stay {
        let [before, place] = [hour.saturating_sub(1), hour].map(|it| self.place(it));
        if before == place {
            return Stay::at(place);
        }
        let leaves_ms = 60_000 * u32::from(self.minute);
        Stay { place, leaves_ms, from_ms: leaves_ms + self.way_ms, before }
    }

    fn place(&self, hour: u8) -> u32 {
        let (to, from, until) = self.outing;
        let inside = (from..until).contains(&hour);
        if to != self.home && inside != self.at_night { to } else { self.home }
    }
}
