//! The loaded days as one line of five-minute steps, and when people set out. All of it is public. Proof: ../tally.md.

use std::ops::Range;

use super::Day;
use vault::stay::HOUR_STEPS;

pub(super) const WORKING_HOURS: Range<u8> = 9..17;
/// The hour at which the night ends.
const MORNING: u8 = 6;
/// From 21:00 to 08:00: the hours of a night shift, or of a night as a guest.
pub(super) const LATE: u8 = 21;
pub(super) const EARLY_UNTIL: u8 = 8;
const AWAKE: Range<u8> = 7..20;

/// What a trip leaves or goes to; the first that is true counts.
#[derive(Clone, Copy)]
pub enum Errand {
    ToWork,
    FromWork,
    FromHome,
    Other,
}

/// How often each errand begins in each local hour: the rounded shape that household travel surveys have in common.
const DEPARTURES: [[u32; 24]; 4] = [
    [1, 1, 1, 1, 10, 60, 140, 260, 200, 80, 40, 25, 30, 35, 30, 20, 15, 12, 10, 8, 8, 8, 4, 2],
    [6, 2, 2, 1, 1, 2, 4, 4, 4, 6, 10, 20, 45, 45, 70, 130, 190, 210, 110, 50, 30, 25, 25, 12],
    [1, 1, 1, 1, 2, 6, 20, 60, 85, 95, 100, 90, 75, 70, 70, 65, 65, 70, 60, 40, 20, 10, 4, 2],
    [4, 2, 1, 1, 1, 2, 4, 12, 25, 35, 55, 80, 90, 90, 90, 95, 95, 85, 70, 55, 50, 40, 25, 12],
];

/// How many of some hours lie in each part of the day that tells a home or a workplace.
#[derive(Clone, Copy, Default)]
pub struct HourCounts {
    pub before_waking: u32,
    pub working: u32,
    pub after_waking: u32,
    pub all: u32,
}

/// Steps since the first loaded day began; days that are not loaded have none.
pub struct Clock {
    /// The first step of each loaded day, and the step after the last.
    firsts: Vec<usize>,
    /// The position of the day of each step.
    days: Vec<u8>,
    /// The local hour of each step.
    hours: Vec<u8>,
    /// For each errand, the weight of all steps before each one.
    departures: [Vec<u32>; 4],
    /// For each hour since the first step, those before it.
    earlier_hours: Vec<HourCounts>,
}

impl Clock {
    pub(super) fn new(days: &[Day]) -> Self {
        let (mut firsts, mut hours) = (vec![0], Vec::new());
        let mut positions = Vec::new();
        for (at, day) in (0..).zip(days) {
            hours.extend((0..day.local.steps()).map(|it| day.local.hour(it)));
            firsts.push(hours.len());
            positions.resize(hours.len(), at);
        }
        // The night after the last day.
        hours.extend((0..5).flat_map(|it| std::iter::repeat_n(it, HOUR_STEPS.into())));
        let departures = DEPARTURES.map(|profile| {
            let sums = hours.iter().scan(0, |sum, hour| {
                *sum += profile[usize::from(*hour)];
                Some(*sum)
            });
            std::iter::once(0).chain(sums).collect()
        });
        let earlier_hours = hours
            .iter()
            .step_by(HOUR_STEPS.into())
            .scan(HourCounts::default(), |sums, hour| {
                let before = *sums;
                sums.before_waking += u32::from(*hour < AWAKE.start);
                sums.working += u32::from(WORKING_HOURS.contains(hour));
                sums.after_waking += u32::from(*hour >= AWAKE.end);
                sums.all += 1;
                Some(before)
            })
            .collect();
        Self { firsts, days: positions, hours, departures, earlier_hours }
    }

    /// Those of some hours since the first step.
    #[inline]
    pub fn hour_counts(&self, hours: Range<usize>) -> HourCounts {
        let (start, end) = (self.earlier_hours[hours.start], self.earlier_hours[hours.end]);
        HourCounts {
            before_waking: end.before_waking - start.before_waking,
            working: end.working - start.working,
            after_waking: end.after_waking - start.after_waking,
            all: end.all - start.all,
        }
    }

    /// The first step of the loaded day at a position.
    pub fn first(&self, day: usize) -> usize {
        self.firsts[day]
    }

    /// The positions of the days that some steps touch.
    pub fn days(&self, steps: &Range<usize>) -> Range<usize> {
        let day =
            |step: usize| self.days.get(step).map_or(self.firsts.len() - 1, |it| (*it).into());
        let first = day(steps.start);
        first..if steps.is_empty() { first } else { day(steps.end - 1) + 1 }
    }

    /// The local hour of a step.
    pub fn hour(&self, step: usize) -> u8 {
        self.hours.get(step).copied().unwrap_or_default()
    }

    /// Whether a step lies in the hours in which few set out.
    pub fn is_night(&self, step: usize) -> bool {
        self.hour(step) < MORNING
    }

    /// Whether a step lies in the hours of a night shift.
    pub fn is_late_or_early(&self, step: usize) -> bool {
        !(EARLY_UNTIL..LATE).contains(&self.hour(step))
    }

    /// The steps since the midnight before a step.
    pub fn time_of_day(&self, step: usize) -> usize {
        step - self.firsts[self.days(&(step..step)).start]
    }

    /// A [`Self::departure`] before the first night of a silence, or else after that night; none if it lies within one.
    pub fn departure_by_day(
        &self,
        errand: Errand,
        [first, last]: [usize; 2],
        coin: u64,
    ) -> Option<usize> {
        let start = (first..=last).find(|step| !self.is_night(*step))?;
        let end = (start..=last).take_while(|step| !self.is_night(*step)).last()?;
        Some(self.departure(errand, [start, end], coin))
    }

    /// The step from `first` to `last` at which a coin lets an errand begin.
    pub fn departure(&self, errand: Errand, [first, last]: [usize; 2], coin: u64) -> usize {
        let before = self.weights_before(errand);
        let Some(own @ [least, .., most]) = before.get(first..=last + 1) else { return first };
        let drawn = u64::from(*least) + coin % u64::from(most - least);
        first + own.partition_point(|it| u64::from(*it) <= drawn) - 1
    }

    /// How often an errand begins from the step `first` to `last`.
    pub fn weight(&self, errand: Errand, [first, last]: [usize; 2]) -> u32 {
        let before = self.weights_before(errand);
        before.get(last + 1).map_or(0, |through_last| through_last - before[first])
    }

    fn weights_before(&self, errand: Errand) -> &[u32] {
        let [to_work, from_work, from_home, other] = &self.departures;
        match errand {
            Errand::ToWork => to_work,
            Errand::FromWork => from_work,
            Errand::FromHome => from_home,
            Errand::Other => other,
        }
    }

    /// A bit for each local hour that some steps touch.
    pub fn hours_of(&self, steps: [usize; 2]) -> u32 {
        by_hour(steps).fold(0, |hours, [first, _]| hours | 1 << self.hour(first))
    }

    /// Those of some steps that no night parts from one of them, which is by day.
    pub fn daytime_around(&self, step: usize, [first, last]: [usize; 2]) -> [usize; 2] {
        let day = self.days(&(step..step)).start;
        let of_day = [first.max(self.firsts[day]), step];
        let morning = by_hour(of_day).find(|[first, _]| !self.is_night(*first));
        [morning.map_or(step, |[first, _]| first), last.min(self.firsts[day + 1] - 1)]
    }
}

/// The first and the last of some steps within each hour. Every day has whole hours.
pub fn by_hour([first, last]: [usize; 2]) -> impl Iterator<Item = [usize; 2]> {
    let length = usize::from(HOUR_STEPS);
    (first / length..=last / length)
        .map(move |hour| [first.max(hour * length), last.min((hour + 1) * length - 1)])
}
