//! Months with planted journeys on a line of masts, 5 km apart, seen by phones that are used in bursts.

#![allow(clippy::unwrap_used, clippy::as_conversions, clippy::cast_possible_truncation)]
#![allow(clippy::cast_sign_loss, clippy::cast_precision_loss)]

use std::sync::Arc;

use fastrand::Rng;
use stays::{
    Calendar, CalendarDay, Journey, Learned, Model, Network, Position, Sighting, Site, Traveller,
};

const DAYS: usize = 30;
const DAY: usize = 288;
const HOUR: usize = 12;

/// How much phones are used in each hour.
const USE: [f64; 24] = [
    3., 2., 1.5, 1., 1., 2., 4., 7., 9., 10., 10., 10., 11., 11., 10., 10., 11., 12., 12., 11.,
    10., 9., 7., 5.,
];

fn position(mast: u32) -> Position {
    Position::new(0.0, f64::from(5 * mast) / 111.19)
}

fn model() -> Model {
    let site = |mast| Site {
        mast,
        district: mast,
        position: position(mast),
        azimuth: None,
        beam_width: None,
        is_small: false,
        is_used: true,
    };
    let hours: Vec<u8> = (0..DAY).map(|step| (step / HOUR) as u8).collect();
    let day = |number| CalendarDay { number, is_free: number % 7 >= 5, hours: hours.clone() };
    Model::new(
        Arc::new(Network::new(&(0..60).map(site).collect::<Vec<_>>())),
        Arc::new(Calendar::new(&(0..DAYS as u8).map(day).collect::<Vec<_>>())),
        &Learned::default(),
    )
}

/// The mast of each step. Everybody lives at mast 0.
struct Life(Vec<u32>);

impl Life {
    fn at_home() -> Self {
        Self(vec![0; DAYS * DAY])
    }

    /// Is at a mast from one step to another, and passes a mast in each step of the ways there and back.
    fn goes(&mut self, mast: u32, arrival: usize, departure: usize) {
        let way = mast as usize;
        for step in arrival.saturating_sub(way)..(departure + way).min(self.0.len()) {
            let short = arrival.saturating_sub(step).max((step + 1).saturating_sub(departure));
            self.0[step] = mast - short as u32;
        }
    }

    /// Its sightings by a phone with so many events on an average person's day, in bursts of two.
    fn seen(&self, events: f64, rng: &mut Rng) -> Vec<Sighting> {
        let normal = (0..12).map(|_| rng.f64()).sum::<f64>() - 6.0;
        let bursts = events / 2.0 * (0.8 * normal - 0.32).exp();
        let rate =
            |step: usize| bursts * USE[step % DAY / HOUR] / USE.iter().sum::<f64>() / HOUR as f64;
        let steps = (0..self.0.len()).filter(|step| rng.f64() > (-rate(*step)).exp());
        steps.map(|step| Sighting { first: step, last: step, antenna: self.0[step] }).collect()
    }

    fn journeys(&self, model: &Model, events: f64, rng: &mut Rng) -> Vec<Journey> {
        let sightings = self.seen(events, rng);
        // A zone has three masts.
        let zone_of = |number: usize| Some(sightings[number].antenna / 3).filter(|zone| *zone > 0);
        let (home, token) = (Some(position(0)), rng.u32(..));
        model.journeys(Traveller {
            sightings: &sightings,
            zone_of: &zone_of,
            home,
            is_home_in_sight: true,
            token,
        })
    }
}

/// Overnight trips, nights and same-day visits.
fn totals(journeys: &[Journey]) -> [f64; 3] {
    let of = |amount: fn(&Journey) -> usize| {
        journeys.iter().map(|journey| journey.count * amount(journey)).sum::<usize>() as f64
    };
    [
        of(|journey| usize::from(!journey.nights.is_empty())),
        of(|journey| journey.nights.len()),
        of(|journey| usize::from(journey.nights.is_empty())),
    ]
}

/// A month of holidays and days out, with its true totals. Some outings are too short to count.
fn tourist(rng: &mut Rng) -> (Life, [f64; 3]) {
    let (mut life, mut truth, mut day) = (Life::at_home(), [0.0; 3], 0);
    while day < DAYS {
        let (mast, chance) = (rng.u32(6..36), rng.f64() * DAYS as f64);
        if chance < 0.3 {
            let mean = if rng.f64() < 0.8 { 2.0_f64 } else { 9.5 };
            let nights = 1 + (rng.f64().ln() / (1.0 - 1.0 / mean).ln()).min(19.0) as usize;
            let arrival = day * DAY + rng.usize(11 * HOUR..21 * HOUR);
            life.goes(mast, arrival, (day + nights) * DAY + rng.usize(9 * HOUR..18 * HOUR));
            truth = [truth[0] + 1.0, truth[1] + nights.min(DAYS - day) as f64, truth[2]];
            day += nights;
        } else if chance < 1.3 {
            let (arrival, length) =
                (day * DAY + rng.usize(9 * HOUR..14 * HOUR), rng.usize(HOUR..8 * HOUR));
            life.goes(mast.min(rng.u32(6..20)), arrival, arrival + length);
            truth[2] += f64::from(length >= 3 * HOUR);
        }
        day += 1;
    }
    (life, truth)
}

/// Found over true totals.
fn ratios(events: f64, people: usize) -> [f64; 3] {
    let (model, mut rng) = (model(), Rng::with_seed(1));
    let (mut journeys, mut truth) = (Vec::new(), [0.0; 3]);
    for _ in 0..people {
        let (life, planted) = tourist(&mut rng);
        journeys.extend(life.journeys(&model, events, &mut rng));
        truth = [0, 1, 2].map(|measure| truth[measure] + planted[measure]);
    }
    let found = totals(&journeys);
    [0, 1, 2].map(|measure| found[measure] / truth[measure])
}

#[test]
fn trips_nights_and_day_visits_are_found_from_twelve_events_a_day() {
    for events in [12.0, 200.0] {
        let [trips, nights, day_visits] = ratios(events, 1_500);
        assert!(
            (0.85..1.15).contains(&trips) && (0.85..1.15).contains(&nights),
            "{trips} {nights}"
        );
        assert!((0.75..1.3).contains(&day_visits), "{day_visits}");
    }
}

#[test]
fn routines_make_no_tourists() {
    let weekly = |mast, days: &[usize], [arrival, departure]: [usize; 2]| {
        let mut life = Life::at_home();
        for day in (0..DAYS).filter(|day| days.contains(&(day % 7))) {
            life.goes(mast, day * DAY + arrival * HOUR, day * DAY + departure * HOUR);
        }
        life
    };
    let mut forgetful = weekly(12, &[0, 1, 2, 3, 4], [9, 17]);
    forgetful.goes(12, 4 * DAY + 9 * HOUR, 7 * DAY + 17 * HOUR);
    let mut student = Life::at_home();
    student.goes(30, 4 * DAY + 15 * HOUR, DAYS * DAY);
    let routines = [
        ("a commuter", weekly(12, &[0, 1, 2, 3, 4], [9, 17])),
        ("night shifts", weekly(8, &[0, 1, 2], [22, 30])),
        ("a weekly stay with a partner", weekly(20, &[5], [18, 36])),
        ("a phone left at the office", forgetful),
        ("a student with the parents' address", student),
    ];
    let (model, mut rng) = (model(), Rng::with_seed(2));
    for (name, life) in routines {
        for (events, most) in [(12.0, 0.05), (200.0, 0.0)] {
            let journeys: Vec<Journey> =
                (0..100).flat_map(|_| life.journeys(&model, events, &mut rng)).collect();
            let [trips, _, day_visits] = totals(&journeys).map(|total| total / 100.0);
            // Each person has 4 to 22 such outings, and a quiet phone may show just one of them.
            assert!(
                trips <= most && day_visits <= 4.0 * most,
                "{name}: {trips} and {day_visits} each"
            );
        }
    }
}
