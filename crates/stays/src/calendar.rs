//! The loaded days as one line of five-minute steps. Days that are not loaded have no steps. All of it is public.

use std::ops::Range;

use crate::numbers::{float, floor};
use crate::parameters::STEP_MINUTES;

/// The bands of three hours in a day.
pub const DAY_BANDS: usize = 8;

/// A loaded day.
#[derive(Clone, Debug)]
pub struct CalendarDay {
    /// Its position in the month.
    pub number: u8,
    /// Whether it is a weekend or a holiday.
    pub is_free: bool,
    /// The local hour of each of its steps; the day of a clock change has 23 or 25 hours.
    pub hours: Vec<u8>,
}

/// What is known of one step. Every sighting looks one up, so a month's must fit the processor's fastest cache.
#[derive(Clone, Copy)]
struct Step {
    day: u8,
    hour: u8,
    /// The first step of the next band of three hours.
    band_end: u16,
}

/// The steps since the first loaded day began.
pub struct Calendar {
    steps: Vec<Step>,
    /// The first step of each day, and the step after the last.
    firsts: Vec<usize>,
    is_free: Vec<bool>,
    /// The position of each day in the month.
    numbers: Vec<u8>,
    /// The step at 03:00 of each day, and of the day after the last.
    nights: Vec<usize>,
}

/// The minute in the middle of a step, at which its events are taken to lie.
#[inline]
pub fn minute_of(step: usize) -> f32 {
    (float(step) + 0.5) * f32::from(STEP_MINUTES)
}

/// The step that has a minute.
#[inline]
pub fn step_of(minute: f32) -> usize {
    floor(minute / f32::from(STEP_MINUTES))
}

impl Calendar {
    /// The calendar of these days, in their order.
    #[must_use]
    pub fn new(days: &[CalendarDay]) -> Self {
        let (mut steps, mut firsts, mut nights) = (Vec::new(), vec![0], Vec::new());
        for (day, CalendarDay { hours, .. }) in (0..).zip(days) {
            nights.push(steps.len() + hours.partition_point(|hour| *hour < 3));
            for band in hours.chunk_by(|hour, next| hour / 3 == next / 3) {
                let band_end = u16::try_from(steps.len() + band.len()).unwrap_or(u16::MAX);
                steps.extend(band.iter().map(|&hour| Step { day, hour, band_end }));
            }
            firsts.push(steps.len());
        }
        nights.push(steps.len() + step_of(180.0));
        let (is_free, numbers) = days.iter().map(|day| (day.is_free, day.number)).unzip();
        Self { steps, firsts, is_free, numbers, nights }
    }

    /// The number of loaded days.
    #[must_use]
    pub fn days(&self) -> usize {
        self.is_free.len()
    }

    /// The steps of the day at a position.
    #[must_use]
    pub fn steps_of(&self, day: usize) -> Range<usize> {
        self.firsts[day]..self.firsts[day + 1]
    }

    /// The position of the day of a step; that of the last day for a later step.
    #[must_use]
    #[inline]
    pub fn day(&self, step: usize) -> usize {
        self.steps.get(step).map_or(self.days().saturating_sub(1), |step| step.day.into())
    }

    /// The local hour of a step. The steps after the last day are those of a night.
    #[must_use]
    #[inline]
    pub fn hour(&self, step: usize) -> u8 {
        self.steps.get(step).map_or(3, |step| step.hour)
    }

    /// The steps from one to a later one, with those of the days between them that are not loaded.
    pub(crate) fn steps_between(&self, earlier: usize, later: usize) -> usize {
        let [from, to] = [earlier, later].map(|step| self.day(step));
        let dates = usize::from(self.numbers[to] - self.numbers[from]);
        later - earlier + DAY_STEPS * (dates - (to - from))
    }

    pub(crate) fn len(&self) -> usize {
        self.steps.len()
    }

    pub(crate) fn is_free(&self, day: usize) -> bool {
        self.is_free[day]
    }

    pub(crate) fn working_days(&self) -> usize {
        self.is_free.iter().filter(|is_free| !**is_free).count()
    }

    /// The step of 03:00 on each day.
    #[must_use]
    pub fn nights(&self) -> &[usize] {
        &self.nights
    }

    /// The band of the day that has a step; those of free days follow those of working days.
    #[inline]
    pub(crate) fn band(&self, step: usize) -> usize {
        usize::from(self.hour(step) / 3) + DAY_BANDS * usize::from(self.is_free(self.day(step)))
    }

    /// The first step of the band after that of a step. It also tells the bands of different dates apart.
    #[inline]
    pub(crate) fn band_end(&self, step: usize) -> usize {
        self.steps.get(step).map_or(usize::MAX, |step| step.band_end.into())
    }
}

/// A clock that runs as fast as something happens, such as outings or the use of phones, and so slows at night.
pub struct Clock {
    /// Its reading at the start of each step, from a day before the first to a day after the last.
    readings: Vec<f32>,
}

/// A position among the readings of a [`Clock`].
#[derive(Clone, Copy)]
pub struct Moment {
    step: usize,
    /// How far it lies into that step, from 0 to 1.
    within: f32,
}

/// The steps of a usual day.
pub const DAY_STEPS: usize = 288;

impl Clock {
    /// The clock that has this pace in each hour of the day.
    pub fn new(calendar: &Calendar, pace: &[f32; 24]) -> Self {
        let usual_day = || (0..DAY_STEPS).map(|step| step * 24 / DAY_STEPS);
        let loaded = calendar.steps.iter().map(|step| usize::from(step.hour));
        let mut readings = vec![0.0];
        let mut reading = 0.0_f64;
        for hour in usual_day().chain(loaded).chain(usual_day()) {
            reading += f64::from(pace[hour]);
            readings.push(crate::numbers::single(reading));
        }
        Self { readings }
    }

    /// Where a minute lies among the readings of any clock of the same calendar.
    #[inline]
    pub fn moment(&self, minute: f32) -> Moment {
        let steps = (minute / f32::from(STEP_MINUTES) + float(DAY_STEPS)).max(0.0);
        let step = floor(steps).min(self.readings.len() - 2);
        Moment { step, within: (steps - float(step)).min(1.0) }
    }

    #[inline]
    pub fn reading_at(&self, moment: Moment) -> f32 {
        self.readings[moment.step] + moment.within * self.pace_at(moment)
    }

    #[inline]
    pub fn pace_at(&self, moment: Moment) -> f32 {
        self.readings[moment.step + 1] - self.readings[moment.step]
    }

    #[inline]
    fn reading(&self, minute: f32) -> f32 {
        self.reading_at(self.moment(minute))
    }

    /// How far it advances between two minutes.
    #[inline]
    pub fn elapsed(&self, [from, to]: [f32; 2]) -> f32 {
        self.reading(to) - self.reading(from)
    }

    /// The minute at which a `share` of the activity between two minutes has passed.
    pub fn between(&self, from: f32, to: f32, share: f32) -> f32 {
        let wanted = self.reading(from) + share * (self.reading(to) - self.reading(from));
        let step = self.readings.partition_point(|reading| *reading <= wanted).saturating_sub(1);
        ((float(step) - float(DAY_STEPS) + 0.5) * f32::from(STEP_MINUTES)).max(from).min(to)
    }
}
