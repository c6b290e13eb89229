//! The turnover of a part of a feed, among the *regulars*: ids that are seen all through a day, unlike a crowd's.
//!
//! Of Wednesday's 1,000 regulars, 550 are absent on Thursday. Of those who are known to come back, a tenth usually skip
//! a day; so silence explains 100 absences, and (550 − 100) / 0.9 = 500 ids are gone, or a few less by chance.
//! Thursday has 520 regulars who were never seen before. About 50 % turn over, where other days have 2 %:
//! the feed is held.
//!
//! This is the reasoning of capture and recapture, and needs three days. A key may change at any hour, so the month is cut
//! into days in all 24 ways.

use std::ops::Range;

use super::trace::{DAY, Feed, Finding, MONTH};

/// 30 % may turn over every day: so do tourists who stay for three nights, where nobody else is.
const DAILY_MAX: f64 = 0.3;

/// 18 % more than usual may turn over on one day, so that a fifth is found.
const SUDDEN_MAX: f64 = 0.18;

/// Fewer than 10 ids show neither turnover nor silence.
const REGULARS_MIN: f64 = 10.0;

/// A turnover must be 8 % of all ids of its day: the few regulars of a sparse feed come and go with the week.
const SHARE_OF_ALL_MIN: f64 = 0.08;

/// Chance explains 3 standard deviations of each number.
const DEVIATIONS: f64 = 3.0;

/// Days are compared if they are at most 3 apart; after longer, most tourists are others.
const DAYS_APART_MAX: usize = 3;

/// A day is compared if 20 of its hours are loaded.
const HOURS_LOADED_MIN: usize = 20;

/// The first day on which too many regulars turn over.
pub fn find(feed: &Feed<'_>) -> Option<Finding> {
    (0..DAY).find_map(|clock| {
        let steps = steps(feed, clock);
        if steps.len() < 2 || feed.hours.end <= steps[0].later {
            return None;
        }
        // Where too few come back to measure silence, it is ruled out only if a quarter of all ids are regulars.
        let is_dense = |step: &Step| 4.0 * step.regulars >= step.seen;
        if steps.iter().all(|step| step.silence().is_none()) && !steps.iter().all(is_dense) {
            return None;
        }
        let silence = lower_median(steps.iter().filter_map(Step::silence));
        let daily = |step: &Step| step.turnover(step.absent, silence) / step.regulars / step.days;
        let usual = lower_median(steps.iter().map(daily));
        steps.iter().filter(|step| !feed.is_accepted(step.hour)).find_map(|step| {
            let share = step.unexplained_share(silence, usual)?;
            let vanished = format!("about {:.0} % of the ids that are seen all day", 100.0 * share);
            Some(Finding { day: (step.hour + 1) / DAY, vanished })
        })
    })
}

/// Two successive loaded days, in numbers of ids.
#[derive(Default)]
struct Step {
    /// The hour between them, just before the second.
    hour: usize,
    /// The first midnight after the second. Whoever is seen before it was hardly silent for the day.
    later: usize,
    /// How many days later the second is.
    days: f64,
    /// The ids of the first.
    seen: f64,
    /// Its regulars.
    regulars: f64,
    /// Those of them who are not seen on the second.
    absent: f64,
    /// The absent who were not new themselves, as yesterday's crowd was.
    absent_settled: f64,
    /// The regulars who are seen `later`.
    returning: f64,
    /// Those of them who are absent.
    skipping: f64,
    /// The regulars of the second who were never seen before.
    strangers: f64,
}

impl Step {
    /// The chance that a regular who is still there is not seen for a day, at most.
    fn silence(&self) -> Option<f64> {
        let share = (self.returning >= REGULARS_MIN).then(|| self.skipping / self.returning)?;
        Some((share + DEVIATIONS * (share * (1.0 - share) / self.returning).sqrt()).min(1.0))
    }

    /// How many of some `absent` regulars are surely gone, and were replaced.
    fn turnover(&self, absent: f64, silence: f64) -> f64 {
        let silent = silence * self.regulars;
        let beyond_chance = absent - silent - DEVIATIONS * (silent * (1.0 - silence)).sqrt();
        if beyond_chance > 0.0 {
            (beyond_chance / (1.0 - silence)).min(self.strangers)
        } else {
            0.0
        }
    }

    /// The share that turns over, if it is too high beside the `usual` one of a day.
    fn unexplained_share(&self, silence: f64, usual: f64) -> Option<f64> {
        let (absent, allowed) = if usual > DAILY_MAX {
            (self.absent, DAILY_MAX * self.regulars)
        } else {
            let expected = usual * self.days * self.regulars;
            let margin = (SUDDEN_MAX * self.regulars).max(DEVIATIONS * expected.sqrt());
            (self.absent_settled, expected + margin)
        };
        let turnover = self.turnover(absent, silence);
        let least = allowed.max(REGULARS_MIN).max(SHARE_OF_ALL_MIN * self.seen);
        (turnover >= least).then(|| turnover / self.regulars)
    }
}

/// The steps between the days that begin after the hour `clock`, which belongs to none.
fn steps(feed: &Feed<'_>, clock: usize) -> Vec<Step> {
    let is_loaded = |day: &Range<usize>| {
        day.clone().filter(|hour| feed.has_day_of(*hour)).count() >= HOURS_LOADED_MIN
    };
    let days = (clock..MONTH.end).step_by(DAY).map(|hour| hour + 1..hour + DAY);
    let days: Vec<Range<usize>> = days.filter(is_loaded).collect();
    let step = |[first, second]: &[Range<usize>; 2]| {
        let apart = (first.start..second.start).step_by(DAY).map(|_| 1.0).sum();
        let later = second.end.next_multiple_of(DAY);
        let mut step = Step { hour: second.start - 1, later, days: apart, ..Step::default() };
        let begun = feed.ids.iter().take_while(|id| id.first < second.end);
        for id in begun.filter(|id| id.last >= first.start) {
            let (on_first, on_second) = (id.during(first), id.during(second));
            step.seen += f64::from(on_first != 0);
            step.strangers += f64::from(id.first >= first.end && is_regular(on_second));
            if is_regular(on_first) {
                let (is_absent, returns) = (on_second == 0, id.last >= later);
                let is_settled = id.first + DAY / 2 < first.start || *first == days[0];
                step.regulars += 1.0;
                step.absent += f64::from(is_absent);
                step.absent_settled += f64::from(is_absent && is_settled);
                step.returning += f64::from(returns);
                step.skipping += f64::from(is_absent && returns);
            }
        }
        step
    };
    // Missing days are calendar days, so a change among them shows at midnight.
    let apart_max = if clock == DAY - 1 { DAYS_APART_MAX } else { 1 };
    let are_near =
        |[first, second]: &&[Range<usize>; 2]| second.start - first.start <= apart_max * DAY;
    days.array_windows().filter(are_near).map(step).filter(|step| step.regulars > 0.0).collect()
}

/// Whether an id was seen in 3 of a day's `hours`, of which two are 12 apart.
const fn is_regular(hours: u64) -> bool {
    hours.count_ones() >= 3 && hours.ilog2() - hours.trailing_zeros() >= 12
}

/// Of two values the lower, so that one changed key is never what is usual; 0 of none.
fn lower_median(values: impl Iterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.collect();
    values.sort_by(f64::total_cmp);
    values.get(values.len().saturating_sub(1) / 2).copied().unwrap_or_default()
}
