//! The greatest norm √Σv² that a sum of people allows one person, over all cells of a table.
//!
//! An interval allows for a few unseen people with that norm, so one that nobody can reach widens it for nothing. Somebody who
//! is at home for 30 days has 30 in each of five dayparts, and a norm of 67. Whoever has more is clipped, so the choice never affects privacy.

use publication::dimension::Dimension;
use publication::{Measure, View};

use crate::plan::{PrivatePlan, snapshot_hours_in};

/// A seldom seen commuter or visitor stands for up to about so many people; in the footfall of a month, for four times as many.
const HEAVY_WEIGHT: u64 = 4;

/// The plan with the norms that so many loaded weekdays and free days allow.
pub(super) fn limited(mut plan: PrivatePlan, days: [u32; 2]) -> PrivatePlan {
    let (of_non_residents, dayparts) =
        (plan.properties().counts_non_residents(), plan.codes.dayparts());
    let [weekdays, free_days] = days.map(u64::from);
    let (loaded, by_day_of_week) = (weekdays + free_days, plan.codes.days_by_day_of_week());
    for family in &mut plan.families {
        let is_by = |dimension| family.rows.contains(&dimension);
        let hours = u64::try_from(snapshot_hours_in(&family.rows, &dayparts).len()).unwrap_or(24);
        let squares = if is_by(Dimension::DayType) {
            weekdays.pow(2) + free_days.pow(2)
        } else if family.rows.iter().any(|key| key.is_day_of_week()) {
            by_day_of_week.iter().map(|days| u64::from(*days).pow(2)).sum()
        } else {
            loaded.pow(2)
        };
        let always_there = (hours * squares).isqrt() + 1;
        let sums = family.marginals.iter_mut().flat_map(|table| &mut table.sums);
        for sum in sums.filter(|sum| sum.most.is_some()) {
            sum.most = match (plan.view, sum.measure) {
                (View::Present, _) => Some(always_there),
                (View::Routine, _) => Some(HEAVY_WEIGHT),
                // Whoever goes to one place more often than this has a routine there, and makes no journey.
                (view, Measure::Rows) if view.has_domestic_journeys() && !is_by(Dimension::Day) => {
                    Some(HEAVY_WEIGHT)
                }
                _ if !of_non_residents => sum.most,
                _ if is_by(Dimension::Dwell) => Some(always_there + 4 * HEAVY_WEIGHT),
                // Few non-residents come on more days than a worker.
                (_, Measure::AverageDay) if family.rows.len() == 1 => {
                    Some(3 * always_there / 4 + 4 * HEAVY_WEIGHT)
                }
                (_, Measure::AverageDay) => Some(3 * always_there / 4 + 2 * HEAVY_WEIGHT),
                _ if is_by(Dimension::Day) => Some(HEAVY_WEIGHT + (2 * loaded).isqrt()),
                _ => Some(2 * HEAVY_WEIGHT),
            };
        }
    }
    plan
}
