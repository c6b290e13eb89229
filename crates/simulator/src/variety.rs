//! People who live less alike, in a world that asks for it: heavy and light users, shift workers, students,
//! long commutes, silent days, prepaid and dormant SIMs, outsiders, journeys abroad, and visitors who come and go.
//!
//! Everything here has its own streams, so other worlds are the same byte for byte. The shares are plausible, and not
//! fitted to any survey.

use std::ops::Range;

use fastrand::Rng;

use crate::chance::{Purpose, stream};
use crate::customers::{Customer, Hours, Role, Tie};
use crate::day::{Day, FRIDAY, SATURDAY};
use crate::land::Land;
use crate::settings::World;

/// In the place of a cell's number: this bit and the code of a country.
pub(crate) const ABROAD: u32 = 1 << 30;

/// Where customers travel to: Spain three times as often as the United States; France, Italy and Greece between them.
const DESTINATIONS: [u32; 8] = [214, 214, 214, 208, 208, 222, 202, 310];

/// Where visitors come from: France, Germany, Ireland, the United States.
const ORIGINS: [u32; 4] = [208, 262, 272, 310];

/// Of those aged 18 to 24.
const STUDENTS: f64 = 0.45;
/// Of the others who travel to work, each.
const SHIFTS: f64 = 0.15;
const FAR_COMMUTES: f64 = 0.25;
const CENTRAL_JOBS: f64 = 0.2;
/// Of SIMs, each.
const DORMANT: f64 = 0.04;
const OUTSIDERS: f64 = 0.02;
/// A fifth of phones are silent on two days of five.
const OFTEN_SILENT: f64 = 0.2;
const SILENT_DAYS: f32 = 0.4;
/// Of people, in 45 days.
const TRAVELLERS: f64 = 0.15;
/// One sector in so many has a college.
const COLLEGE_EVERY: u32 = 24;

/// Gives a customer an activity, hours and a place of work of their own.
pub(crate) fn vary(world: &World, land: &Land, customer: &mut Customer) {
    let mut rng = stream(world.seed, Purpose::Variety, customer.index.into(), 0);
    // Log-normal with a mean of 1: the busiest tenth has 40 % of all events.
    customer.activity = (normal(&mut rng) - 0.5).exp();
    let year = u32::try_from(world.first_day.year()).unwrap_or_default();
    let is_young = customer.birth_year.is_some_and(|it| (19..=25).contains(&(year - it)));
    if is_young && rng.f64() < STUDENTS {
        (customer.hours, customer.work) =
            (Hours::Student, customer.home / COLLEGE_EVERY * COLLEGE_EVERY);
    } else if customer.work != customer.home {
        if rng.f64() < SHIFTS {
            customer.hours = Hours::Shifts;
        }
        if rng.f64() < FAR_COMMUTES {
            // Log-normal around 15 km, as far as the land reaches.
            let wanted_m = 15_000.0 * f64::from((0.7 * normal(&mut rng)).exp());
            customer.work = land.home_at_distance(customer.home, wanted_m, &mut rng);
        } else if rng.f64() < CENTRAL_JOBS {
            customer.work = land.in_town_centre(customer.home, &mut rng);
        }
    }
    if rng.f64() < OFTEN_SILENT {
        customer.silent_days = SILENT_DAYS;
        customer.activity /= 1.0 - SILENT_DAYS;
    }
    let prepaid = land.market.prepaid_share(
        stream(world.seed, Purpose::Variety, land.district_of(customer.home).into(), 3).f64(),
    );
    customer.tie = match rng.f64() {
        share if share < DORMANT => Tie::Dormant,
        share if share < DORMANT + OUTSIDERS => Tie::Outsider,
        share if share < DORMANT + OUTSIDERS + prepaid => Tie::Prepaid,
        _ => Tie::Resident,
    };
    if customer.tie == Tie::Outsider {
        (customer.hours, customer.night_shift) = (Hours::Regular, false);
        if customer.work != customer.home {
            customer.work = land.in_town_centre(customer.home, &mut rng);
        }
    }
}

/// The hours at which a commuter leaves and returns on every working day; none for the third whose hours vary.
pub(crate) fn regular_hours(world: &World, customer: &Customer) -> Option<(u8, u8)> {
    let mut rng = stream(world.seed, Purpose::Variety, customer.index.into(), 4);
    (world.is_varied && rng.u8(0..3) > 0).then(|| (rng.u8(7..10), rng.u8(15..19)))
}

/// The hours of a visit to the town centre on a day, if a customer makes one: to shop, or for a night out.
pub(crate) fn hours_in_town(day: &Day, rng: &mut Rng) -> Option<(u8, u8)> {
    let (by_day, at_night) = match day.weekday {
        FRIDAY => (0.06, 0.12),
        SATURDAY => (0.16, 0.1),
        _ => (0.06, 0.02),
    };
    match rng.f64() {
        share if share < by_day => {
            let leaves = rng.u8(9..15);
            Some((leaves, leaves + rng.u8(2..5)))
        }
        share if share < by_day + at_night => Some((rng.u8(19..22), 23)),
        _ => None,
    }
}

/// Nearly standard normal: the sum of twelve uniform numbers.
pub(crate) fn normal(rng: &mut Rng) -> f32 {
    (0..12).map(|_| rng.f32()).sum::<f32>() - 6.0
}

/// The country to which a customer takes a phone, and on which of the world's days: 2 to 14, some of them outside it.
pub(crate) fn journey(world: &World, customer: &Customer) -> Option<(u32, Range<u16>)> {
    if !world.is_varied || customer.role != Role::Phone || !customer.lives_here() {
        return None;
    }
    let mut rng = stream(world.seed, Purpose::Variety, customer.index.into(), 1);
    let (end, length) = (rng.u16(1..=45), rng.u16(2..=14));
    let days = end.saturating_sub(length)..end.min(world.days);
    (rng.f64() < TRAVELLERS).then(|| (DESTINATIONS[rng.usize(..DESTINATIONS.len())], days))
}

/// A visitor from abroad.
pub(crate) struct Visit {
    pub country: u32,
    /// Position among the land's homes.
    pub place: u32,
    /// The world's days on which the visitor is there: all, or in a varied world up to 8.
    pub days: Range<u16>,
}

impl Visit {
    pub fn of(world: &World, land: &Land, visitor: u32) -> Self {
        let homes = u64::try_from(land.homes.len()).unwrap_or(1);
        let place = u32::try_from(u64::from(visitor) * 7_919 % homes).unwrap_or_default();
        let mut rng = stream(world.seed, Purpose::Variety, visitor.into(), 2);
        let first = rng.u16(0..world.days);
        let days = if world.is_varied {
            first..world.days.min(first + rng.u16(1..=8))
        } else {
            0..world.days
        };
        Self { country: origin(visitor), place, days }
    }
}

/// The country of a visitor.
pub(crate) fn origin(visitor: u32) -> u32 {
    ORIGINS[usize::try_from(visitor % 4).unwrap_or_default()]
}
