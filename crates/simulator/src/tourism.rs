//! Holidays and days out within the land, in a varied world.
//!
//! The rates are published ones. Spain's statistics office counted 0.3 overnight trips a resident in May 2022, of 3.5 nights
//! on average (INE, tourism from mobile phones). The Great Britain Day Visits Survey counted 1.16 billion tourism day visits
//! in 2023, which is 1.8 an adult and month. Hours and distances are assumed, and a land is smaller than a country.

use fastrand::Rng;

use crate::chance::{Purpose, stream, whole};
use crate::customers::{Customer, Hours, Role};
use crate::day::Day;
use crate::land::Land;
use crate::settings::World;
use crate::variety::{journey, normal};

const HOLIDAYS_A_MONTH: f64 = 0.3;
const DAYS_OUT_A_MONTH: f64 = 1.8;

/// Four holidays of five are short breaks. The mean nights of these and of the others make 3.5 together.
const SHORT_BREAKS: f64 = 0.8;
const MEAN_NIGHTS: [f64; 2] = [2.0, 9.5];

/// The days in which a person takes one holiday at most. The first such span begins before the world does.
const SPAN_DAYS: u16 = 30;

/// The median distances of a holiday and of a day out.
const HOLIDAY_M: f64 = 80_000.0;
const DAY_OUT_M: f64 = 25_000.0;

/// A free day has so many times the days out of a working day.
const ON_FREE_DAYS: f64 = 4.0;

/// The part of a day that is spent at a destination, from one hour to before another.
pub(crate) struct TimeAway {
    pub place: u32,
    pub from: u8,
    pub until: u8,
}

/// That of a customer on a day, at a place that `is_in_reach`. Those who work in shifts or at night take no holidays.
pub(crate) fn time_away(
    (world, land): (&World, &Land),
    customer: &Customer,
    day: &Day,
    is_in_reach: &dyn Fn(u32) -> bool,
) -> Option<TimeAway> {
    let travels = world.is_varied && customer.role == Role::Phone && customer.lives_here();
    if !travels || customer.night_shift || customer.hours == Hours::Shifts {
        return None;
    }
    let destination = |median_m: f64, rng: &mut Rng| {
        let wanted_m = median_m * f64::from((0.7 * normal(rng)).exp());
        land.home_at_distance(customer.home, wanted_m, rng)
    };
    let away = on_holiday(world, customer, day, destination)
        .or_else(|| day_out(world, customer, day, destination))?;
    (away.place != customer.home && is_in_reach(away.place)).then_some(away)
}

fn on_holiday(
    world: &World,
    customer: &Customer,
    day: &Day,
    destination: impl Fn(f64, &mut Rng) -> u32,
) -> Option<TimeAway> {
    // Each person's spans begin on a day of their own, so that as many people are away on every day.
    let offset = stream(world.seed, Purpose::Holiday, customer.index.into(), 0).u16(..SPAN_DAYS);
    let (span, today) = ((day.position + offset) / SPAN_DAYS, (day.position + offset) % SPAN_DAYS);
    let mut rng = stream(world.seed, Purpose::Holiday, customer.index.into(), u64::from(span) + 1);
    if rng.f64() >= HOLIDAYS_A_MONTH {
        return None;
    }
    let mean = MEAN_NIGHTS[usize::from(rng.f64() >= SHORT_BREAKS)];
    let more_nights = whole((rng.f64().ln() / (1.0 - mean.recip()).ln()).floor().min(20.0));
    let nights = 1 + u16::try_from(more_nights).unwrap_or_default();
    let first = rng.u16(..SPAN_DAYS - nights);
    let (leaves, returns) = (rng.u8(9..20), rng.u8(9..18));
    // Whoever goes abroad in this world spends their holiday there.
    if !(first..=first + nights).contains(&today) || journey(world, customer).is_some() {
        return None;
    }
    Some(TimeAway {
        place: destination(HOLIDAY_M, &mut rng),
        from: if today == first { leaves } else { 0 },
        until: if today == first + nights { returns } else { 24 },
    })
}

fn day_out(
    world: &World,
    customer: &Customer,
    day: &Day,
    destination: impl Fn(f64, &mut Rng) -> u32,
) -> Option<TimeAway> {
    let mut rng = stream(world.seed, Purpose::DayOut, customer.index.into(), day.position.into());
    let on_working_day = DAYS_OUT_A_MONTH / f64::from(SPAN_DAYS) * 7.0 / (5.0 + 2.0 * ON_FREE_DAYS);
    (rng.f64() < on_working_day * if day.weekend { ON_FREE_DAYS } else { 1.0 }).then(|| {
        let from = rng.u8(8..14);
        TimeAway { from, until: from + rng.u8(3..10), place: destination(DAY_OUT_M, &mut rng) }
    })
}
