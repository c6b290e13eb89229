//! A generated town: masts on a lattice, a week of its people's lives, and their phones' events. Times are minutes.

#![expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    clippy::cast_sign_loss,
    reason = "small numbers"
)]
#![cfg(test)]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use fastrand::Rng;
use stays::learning::{self, NoisySum, Round};
use stays::{
    Calendar, CalendarDay, Home, Learned, Model, Month, Network, Phone, Position, Sighting, Site,
};

pub const DAY: usize = 1_440;
const DAYS: usize = 7;

/// The masts along a side of the town, and along a side of a district.
const SIDE: usize = 24;
const DISTRICT_SIDE: usize = 6;

/// The last mast stands alone at a resort, 200 km away.
const RESORT: usize = SIDE * SIDE;

/// How phones are seen.
#[derive(Clone, Copy)]
pub struct Radio {
    /// The mean over people; zero for an event in every minute.
    pub events_a_day: f32,
    /// The share of a resting phone's events at its nearest mast. Two others share the rest.
    pub at_nearest: f32,
    /// How many masts away those two are; it divides half of the town's side.
    pub reach: usize,
    /// A day on which phones are used half as much.
    pub quiet_day: Option<usize>,
    pub is_silent_at_night: bool,
}

impl Radio {
    pub const USUAL: Self = Self {
        events_a_day: 30.0,
        at_nearest: 0.75,
        reach: 1,
        quiet_day: None,
        is_silent_at_night: false,
    };
    pub const PERFECT: Self = Self { events_a_day: 0.0, at_nearest: 1.0, ..Self::USUAL };
}

#[derive(Clone, Copy)]
struct Stop {
    mast: usize,
    start: usize,
    end: usize,
}

pub struct Town {
    seed: u64,
    spacing_m: f32,
    network: Arc<Network>,
    calendar: Arc<Calendar>,
    lives: Vec<Vec<Stop>>,
    commuters: usize,
}

/// Visits to other districts, their hours, different visitors, trips and commuters.
#[derive(Default)]
pub struct Figures {
    pub totals: [f32; 5],
    pub visits_by_day: [f32; DAYS],
}

pub fn normal(random: &mut Rng) -> f32 {
    (-2.0 * (1.0 - random.f32()).ln()).sqrt() * (std::f32::consts::TAU * random.f32()).cos()
}

fn district(mast: usize) -> u16 {
    (mast / SIDE / DISTRICT_SIDE * SIDE + mast % SIDE / DISTRICT_SIDE) as u16
}

/// How many masts lie between two, in a straight line.
fn masts_apart(from: usize, to: usize) -> f32 {
    ((from % SIDE).abs_diff(to % SIDE) as f32).hypot((from / SIDE).abs_diff(to / SIDE) as f32)
}

/// A mast at least three masts away from some others.
fn away_from(others: &[usize], random: &mut Rng) -> usize {
    loop {
        let mast = random.usize(..RESORT);
        if others.iter().all(|other| masts_apart(*other, mast) >= 3.0) {
            return mast;
        }
    }
}

/// A week in which somebody may work on working days, and makes up to two outings a day.
fn life(works: bool, minutes_a_mast: f32, random: &mut Rng) -> Vec<Stop> {
    let home = random.usize(..RESORT);
    let work = away_from(&[home], random);
    let mut stops = vec![Stop { mast: home, start: 0, end: 0 }];
    for day in 0..DAYS {
        let mut tour = Vec::new();
        let mut leaves = day * DAY + random.usize(540..900);
        if works && day < 5 {
            leaves = day * DAY + random.usize(420..540);
            tour.push((work, random.usize(300..540)));
        }
        for _ in 0..random.usize(..=2 - tour.len()) {
            let last = tour.last().map_or(home, |(mast, _)| *mast);
            tour.push((away_from(&[home, work, last], random), random.usize(30..150)));
        }
        tour.extend((!tour.is_empty()).then_some((home, 0)));
        for (mast, minutes) in tour {
            let last = stops.last_mut().unwrap();
            last.end = leaves;
            let start = leaves + 2 + (minutes_a_mast * masts_apart(last.mast, mast)) as usize;
            stops.push(Stop { mast, start, end: 0 });
            leaves = start + minutes;
        }
    }
    stops.last_mut().unwrap().end = DAYS * DAY;
    stops
}

impl Town {
    /// The seed also decides the spacing of masts, 400 m to 1.2 km, and the speed of travel, 20 to 45 km/h.
    pub fn new(seed: u64, people: usize) -> Self {
        let mut random = Rng::with_seed(seed);
        let spacing_m = 400.0 + 800.0 * random.f32();
        let minutes_a_mast = spacing_m / (330.0 + 420.0 * random.f32());
        let site = |mast| Site {
            mast: mast as u32,
            district: mast as u32 / 10,
            position: position(mast, spacing_m),
            azimuth: None,
            beam_width: None,
            is_small: false,
            is_used: true,
        };
        let hours: Vec<u8> = (0..288_u16).map(|step| (step / 12) as u8).collect();
        let days = (0..DAYS).map(|day| CalendarDay {
            number: u8::try_from(day).unwrap(),
            is_free: day >= 5,
            hours: hours.clone(),
        });
        let commuters = people * 3 / 5;
        Self {
            seed,
            spacing_m,
            network: Arc::new(Network::new(&(0..=RESORT).map(site).collect::<Vec<_>>())),
            calendar: Arc::new(Calendar::new(&days.collect::<Vec<_>>())),
            lives: (0..people)
                .map(|person| life(person < commuters, minutes_a_mast, &mut random))
                .collect(),
            commuters,
        }
    }

    /// The same people, who never leave home.
    pub fn at_rest(mut self) -> Self {
        for life in &mut self.lives {
            *life = vec![Stop { end: DAYS * DAY, ..life[0] }];
        }
        self
    }

    /// The same people, who stay at home until they leave for the resort.
    pub fn on_holiday(mut self, leaves: usize) -> Self {
        for life in &mut self.lives {
            let resort = Stop { mast: RESORT, start: leaves + 180, end: DAYS * DAY };
            *life = vec![Stop { end: leaves, ..life[0] }, resort];
        }
        self
    }

    pub fn masts(&self) -> usize {
        self.network.masts()
    }

    pub fn address(&self, person: usize) -> Position {
        position(self.lives[person][0].mast, self.spacing_m)
    }

    pub fn model(&self, learned: &Learned) -> Model {
        Model::new(Arc::clone(&self.network), Arc::clone(&self.calendar), learned)
    }

    pub fn phone<'all>(&self, person: usize, sightings: &'all [Sighting]) -> Phone<'all> {
        let token = (person as u32).wrapping_mul(2_654_435_761);
        let is_near = |antenna| {
            self.network
                .middle(antenna)
                .is_some_and(|middle| middle.distance_m(self.address(person)) < 3e3)
        };
        let home = Home::of(
            (sightings, token),
            (&self.network, &self.calendar),
            Some(self.address(person)),
            is_near,
        );
        Phone { sightings, home, token, placement: &[] }
    }

    /// Each person's sightings. People's use of their phones differs by a factor of two either way.
    pub fn sightings(&self, radio: Radio) -> Vec<Vec<Sighting>> {
        let mut random = Rng::with_seed(self.seed + 100);
        self.lives.iter().map(|life| sightings(life, radio, &mut random)).collect()
    }

    pub fn truth(&self) -> Figures {
        let mut figures = Figures::default();
        for life in &self.lives {
            let away = life.iter().filter(|stop| district(stop.mast) != district(life[0].mast));
            let visits = away.map(|stop| (district(stop.mast), stop.start, stop.end, 0.0));
            figures.add_visits(visits, [1.0; 3]);
            figures.totals[3] += (life.len() - 1) as f32;
        }
        figures.totals[4] = self.commuters as f32;
        figures
    }

    /// The figures after the model has learned from these sightings.
    pub fn estimate(&self, all: &[Vec<Sighting>]) -> Figures {
        self.figures(all, &self.learn(all))
    }

    /// What the model learns from these sightings, with the noise of a large operator.
    pub fn learn(&self, all: &[Vec<Sighting>]) -> Learned {
        let mut learned = Learned::default();
        for round in Round::ALL {
            let mut model = self.model(&learned);
            let zeros = round.aggregates().iter().map(|it| vec![0.0; it.coordinates(self.masts())]);
            let mut sums: Vec<Vec<f32>> = zeros.collect();
            for (person, sightings) in all.iter().enumerate() {
                let home = district(self.lives[person][0].mast);
                let visited = |place: &stays::Place| {
                    Some(district(place.antenna as usize)).filter(|it| *it != home)
                };
                let vectors =
                    learning::vectors(round, &mut model, self.phone(person, sightings), &visited);
                for (sum, vector) in sums.iter_mut().zip(vectors) {
                    let norm = vector.iter().map(|(_, value)| value * value).sum::<f32>().sqrt();
                    for (coordinate, value) in vector {
                        sum[coordinate] += value / norm.max(1.0);
                    }
                }
            }
            for (aggregate, values) in round.aggregates().iter().zip(sums) {
                learned.update(*aggregate, &NoisySum { values, sigma: 0.1 }, 50);
            }
        }
        learned
    }

    pub fn figures(&self, all: &[Vec<Sighting>], learned: &Learned) -> Figures {
        let (mut model, mut figures, scale) =
            (self.model(learned), Figures::default(), learned.unseen_scale);
        for (person, sightings) in all.iter().enumerate() {
            let month = model.infer(self.phone(person, sightings));
            let away = month.stays.iter().filter(|stay| stay.place != Month::HOME);
            let visits = away.map(|stay| {
                let place = district(month.places[stay.place].antenna as usize);
                (place, 5 * stay.start, 5 * stay.end, stay.unseen)
            });
            let home = district(self.lives[person][0].mast);
            figures.add_visits(
                visits.filter(|visit| visit.0 != home),
                [scale.visits, scale.hours, scale.visitors],
            );
            figures.totals[3] += month.trips.iter().map(|trip| trip.weight).sum::<f32>();
            let commute = month.workplace.filter(|workplace| workplace.is_commute);
            figures.totals[4] += commute.map_or(0.0, |work| 1.0 + scale.commuters * work.unseen);
        }
        figures
    }
}

impl Figures {
    /// Adds one person's visits: district, start, end, and the unseen ones that it stands for.
    fn add_visits(
        &mut self,
        visits: impl Iterator<Item = (u16, usize, usize, f32)>,
        scales: [f32; 3],
    ) {
        let mut days = BTreeMap::<(u16, usize), f32>::new();
        for (district, start, end, unseen) in visits {
            self.totals[1] += (1.0 + scales[1] * unseen) * (end - start) as f32 / 60.0;
            let best_seen = days.entry((district, (start / DAY).min(DAYS - 1))).or_insert(unseen);
            *best_seen = best_seen.min(unseen);
        }
        for (&(_, day), unseen) in &days {
            self.totals[0] += 1.0 + scales[0] * unseen;
            self.visits_by_day[day] += 1.0 + scales[0] * unseen;
        }
        for district in days.keys().map(|(district, _)| *district).collect::<BTreeSet<_>>() {
            let unseen: Vec<f32> =
                days.range((district, 0)..(district, DAYS)).map(|day| *day.1).collect();
            self.totals[2] += 1.0 + if let [only] = unseen[..] { scales[2] * only } else { 0.0 };
        }
    }
}

fn position(mast: usize, spacing_m: f32) -> Position {
    let degrees = |masts: usize| masts as f64 * f64::from(spacing_m) / 111_195.0;
    if mast == RESORT {
        Position::new(1.9, 0.0)
    } else {
        Position::new(degrees(mast / SIDE), degrees(mast % SIDE))
    }
}

/// The mast that serves somebody at a minute; none on the way to the resort.
fn serving(life: &[Stop], minute: usize, radio: Radio, random: &mut Rng) -> Option<usize> {
    let next = life.partition_point(|stop| stop.start <= minute);
    let from = life[next - 1];
    if minute < from.end {
        let across = |line: usize| ((line / radio.reach) ^ 1) * radio.reach + line % radio.reach;
        let (row, column) = (from.mast / SIDE, from.mast % SIDE);
        let neighbour =
            if random.bool() { row * SIDE + across(column) } else { across(row) * SIDE + column };
        return Some(if from.mast == RESORT || random.f32() < radio.at_nearest {
            from.mast
        } else {
            neighbour
        });
    }
    let to = Some(life[next]).filter(|to| to.mast != RESORT)?;
    let done = (minute - from.end) as f32 / (to.start - from.end) as f32;
    let between =
        |from: usize, to: usize| (from as f32 + done * (to as f32 - from as f32)).round() as usize;
    Some(
        between(from.mast / SIDE, to.mast / SIDE) * SIDE
            + between(from.mast % SIDE, to.mast % SIDE),
    )
}

fn sightings(life: &[Stop], radio: Radio, random: &mut Rng) -> Vec<Sighting> {
    let rate = radio.events_a_day / 1_100.0 * (0.6 * normal(random) - 0.18).exp();
    let (mut sightings, mut last_minute) = (Vec::<Sighting>::new(), 0);
    for minute in 0..DAYS * DAY {
        let is_awake = (8 * 60..22 * 60).contains(&(minute % DAY));
        let by_hour = if is_awake {
            1.0
        } else if radio.is_silent_at_night {
            0.0
        } else {
            0.4
        };
        let by_day = if radio.quiet_day == Some(minute / DAY) { 0.5 } else { 1.0 };
        if rate > 0.0 && random.f32() >= rate * by_hour * by_day {
            continue;
        }
        let Some(mast) = serving(life, minute, radio, random) else { continue };
        let (step, antenna) = (minute / 5, mast as u32);
        match sightings.last_mut() {
            Some(last) if last.antenna == antenna && minute - last_minute < 10 => last.last = step,
            _ => sightings.push(Sighting { first: step, last: step, antenna }),
        }
        last_minute = minute;
    }
    sightings
}
