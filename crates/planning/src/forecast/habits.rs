//! Round figures for what people do, where no release says better. They set forecasts and prices, and never an answer.

use publication::View;
use publication::amounts::{PersonTotal, Ranges};
use publication::dimension::Dimension;
use support::float;

/// What people do on a day: stays in their own district, outings, hours in which their phone is seen, and visits of sites.
pub const STAYS_AT_HOME: f64 = 1.5;
pub const OUTINGS: f64 = 0.6;
pub const HOURS_SEEN: f64 = 4.0;
pub const VISITS_A_DAY: f64 = 4.0;

/// The share of people whose place of work or study shows.
pub const WORKING: f64 = 0.35;

/// People return to the same sites and places, so n days reach as many of them as n^0.75 unrelated days would.
pub const RETURNING: f64 = 0.75;

/// A person's outings go to so many places, however long the period.
pub const PLACES_EACH: f64 = 2.5;

/// Most jobs lie in this share of the places.
pub const PLACES_WITH_JOBS: f64 = 1.0 / 3.0;

/// The hours of a stay away from home.
pub const HOURS_AWAY: f64 = 3.0;

/// Days out, or nights away, for each person and day.
pub const JOURNEYS_A_DAY: f64 = 0.03;

/// Foreign SIMs for each customer.
pub const FOREIGN_SIMS: f64 = 0.05;

/// The percent of visits, trips and sightings that begin in each hour.
#[rustfmt::skip]
const HOURS: [f64; 24] = [
    1.2, 0.6, 0.4, 0.3, 0.4, 0.9, 2.4, 5.0, 6.6, 5.6, 5.2, 5.4,
    6.0, 5.8, 5.6, 6.0, 6.6, 7.2, 6.8, 6.0, 5.4, 4.6, 3.6, 2.4,
];

/// The percent of stays at home that begin in each hour. Most last from the night before, and so have no hour.
#[rustfmt::skip]
const RETURNS_HOME: [f64; 24] = [
    0.3, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1, 0.2, 0.2, 0.3, 0.3, 0.4,
    0.6, 0.6, 0.8, 1.5, 2.0, 2.5, 2.0, 1.2, 0.8, 0.6, 0.5, 0.4,
];

/// The share of rows that have some values.
#[derive(Clone, Copy, Default)]
pub struct Share {
    /// Among people's stays in their own district.
    pub at_home: f64,
    /// Among all other rows.
    pub elsewhere: f64,
}

impl Share {
    pub const fn all(share: f64) -> Self {
        Self { at_home: share, elsewhere: share }
    }

    pub fn plus(self, other: Self) -> Self {
        Self { at_home: self.at_home + other.at_home, elsewhere: self.elsewhere + other.elsewhere }
    }

    pub fn times(self, other: Self) -> Self {
        Self { at_home: self.at_home * other.at_home, elsewhere: self.elsewhere * other.elsewhere }
    }
}

/// The share of a label, which is at a position of its list; `None` where all labels are taken to be alike.
pub fn share(dimension: Dimension, position: usize, label: &str) -> Option<Share> {
    let listed = |at_home: &[f64], elsewhere: &[f64]| {
        Some(Share { at_home: *at_home.get(position)?, elsewhere: *elsewhere.get(position)? })
    };
    let alike = |shares: &[f64]| listed(shares, shares);
    match dimension {
        Dimension::Hour => Some(of_hour(position)),
        Dimension::Daypart => {
            let (first, end) = label.split_once('-')?;
            (first.parse().ok()?..end.parse().ok()?).map(of_hour).reduce(Share::plus)
        }
        Dimension::Segment | Dimension::ZoneSegment => {
            listed(&[1.0, 0.0, 0.0, 0.0], &[0.0, 0.15, 0.85, 0.5])
        }
        Dimension::Night => listed(&[0.5, 0.5], &[0.9, 0.1]),
        Dimension::Dwell => {
            listed(&[0.01, 0.02, 0.04, 0.1, 0.28, 0.55], &[0.1, 0.15, 0.25, 0.25, 0.15, 0.1])
        }
        Dimension::VisitFrequency => listed(&[0.0, 0.1, 0.9], &[0.6, 0.25, 0.15]),
        Dimension::Purpose => alike(&[0.25, 0.6, 0.15]),
        Dimension::DistanceBand => alike(&[0.1, 0.55, 0.33, 0.02]),
        Dimension::TripsADay => alike(&[0.4, 0.35, 0.2, 0.05]),
        Dimension::Radius => alike(&[0.4, 0.2, 0.25, 0.1, 0.045, 0.005]),
        _ => None,
    }
}

fn of_hour(hour: usize) -> Share {
    let hour = hour % HOURS.len();
    Share { at_home: RETURNS_HOME[hour] / 100.0, elsewhere: HOURS[hour] / 100.0 }
}

/// The mean minutes of a row away from home.
const fn minutes(view: View) -> f64 {
    match view {
        View::Visit | View::LocatedVisit => 5.0,
        View::Trip => 20.0,
        _ => 60.0 * HOURS_AWAY,
    }
}

/// The share of rows with these lengths.
pub fn of_lengths(view: View, lengths: &Ranges) -> Share {
    Share { at_home: within(lengths, 700.0), elsewhere: within(lengths, minutes(view)) }
}

/// Of people with so many `rows` on average on some `days` of a month, the share whose total is in some ranges.
pub fn of_totals(view: View, total: PersonTotal, ranges: &Ranges, rows: f64, days: &[u32]) -> f64 {
    let mean = match total {
        PersonTotal::Rows => rows,
        PersonTotal::Minutes => rows * minutes(view),
        PersonTotal::Distinct(_) => rows.powf(0.65),
        PersonTotal::FirstDay => return of_first_days(ranges, rows, days.iter()),
        PersonTotal::LastDay => return of_first_days(ranges, rows, days.iter().rev()),
    };
    within(ranges, mean)
}

/// The share of people whose first row, in this order of the days, is on a day of some ranges.
fn of_first_days<'all>(
    ranges: &Ranges,
    rows: f64,
    days: impl ExactSizeIterator<Item = &'all u32>,
) -> f64 {
    let count = float(days.len());
    let reached = |days: usize| reach(rows * float(days) / count) / reach(rows);
    let wanted = days.enumerate().filter(|(_, day)| ranges.contains(**day));
    wanted.map(|(before, _)| reached(before + 1) - reached(before)).sum()
}

/// The share of a geometric distribution from 1 on that lies in some ranges.
fn within(ranges: &Ranges, mean: f64) -> f64 {
    let above = |amount: u32| (1.0 - 1.0 / mean.max(1.1)).powf(amount.into());
    ranges.runs().map(|(first, last)| above(first.saturating_sub(1)) - above(last)).sum()
}

/// The share of people who have any row, if they have so many on average and some have far more than others.
pub fn reach(rows: f64) -> f64 {
    let base = 1.0 + rows / 2.0;
    1.0 - 1.0 / (base * base)
}

/// How much a place attracts people from so far away. It falls with the power 1.5 within a town, and much faster beyond 20 km.
pub fn nearness(km: f64) -> f64 {
    1.0 / ((1.0 + km) * (1.0 + km).sqrt() * (1.0 + (km / 20.0).powi(2)))
}
