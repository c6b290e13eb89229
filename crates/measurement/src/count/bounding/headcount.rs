//! Headcounts: a person who was seen in a cell also stands for those whose phones were silent there.
//!
//! A day weighs as its best seen stay. With a scale of 0.7, somebody whose stays on two days each stand for 3 unseen ones
//! adds 2 × (1 + 0.7 × 3) = 6.2 days of footfall, and one different visitor. Seen on one day only, the person adds more than
//! one different visitor, since many such people are missed altogether.
//!
//! Guarantee: a headcount is a sum beside `people`, and never decides whether a cell has a quorum.
//! Proof: tally.md. Source: products §10.

use planning::plan::{Family, PrivatePlan};
use publication::dimension::Dimension;
use publication::{Measure, View};
use serde::{Deserialize, Serialize};

use crate::count::rows::layout::part;
use crate::count::weighting::{WEIGHT_UNITS, Weighting};

/// A commuter stands for at most so many others.
pub const UNSEEN_COMMUTERS_MAX: u64 = 3;

/// What the sums of a family estimate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Headcount {
    /// Non-residents of the loaded days together.
    OfMonth,
    /// Non-residents of one date.
    OfDate,
    /// Non-residents at a full hour.
    AtHour,
    /// Non-residents at any full hour of a part of the day.
    InDaypart,
    /// People with a workplace.
    Commuters,
}

/// What one person's rows in one cell show. The unseen are in their units.
#[derive(Clone, Copy, Default)]
pub struct SeenInCell {
    /// A bit for each day with a row.
    days: u32,
    /// The sum over these days of the unseen ones of their best seen rows.
    unseen: u64,
    /// The day of the last row as a bit, and its part of that sum.
    last_day: u32,
    unseen_of_last_day: u64,
}

impl SeenInCell {
    /// Adds a packed row that stands for so many unseen ones. A day's rows follow each other.
    #[inline]
    pub fn add(&mut self, row: u64, unseen: u64) {
        let day = 1 << part(row, Dimension::Day);
        if self.days & day == 0 {
            (self.last_day, self.unseen_of_last_day) = (day, unseen);
            self.days |= day;
            self.unseen += unseen;
        } else if day == self.last_day && unseen < self.unseen_of_last_day {
            self.unseen -= self.unseen_of_last_day - unseen;
            self.unseen_of_last_day = unseen;
        }
    }
}

impl Headcount {
    /// That of a family, as if several days were loaded; none if its sums are not of people.
    pub fn of(plan: &PrivatePlan, family: &Family) -> Option<Self> {
        let is_by = |dimension| family.rows.contains(&dimension);
        if plan.view == View::Routine && !plan.is_question() {
            Some(Self::Commuters)
        } else if !plan.properties().counts_non_residents() {
            None
        } else if is_by(Dimension::Hour) {
            Some(Self::AtHour)
        } else if is_by(Dimension::Daypart) {
            Some(Self::InDaypart)
        } else if is_by(Dimension::Day) {
            Some(Self::OfDate)
        } else {
            Some(Self::OfMonth)
        }
    }

    /// What a person adds to a cell, in the units of a weight: person-days for an average day, else different people.
    pub fn amount(self, measure: Measure, seen: SeenInCell, weighting: &Weighting) -> u64 {
        let (days, counts_days) =
            (u64::from(seen.days.count_ones()), measure == Measure::AverageDay);
        let scale = match self {
            Self::Commuters => {
                let added = weighting.commuters * seen.unseen;
                return WEIGHT_UNITS + added.min(UNSEEN_COMMUTERS_MAX * WEIGHT_UNITS);
            }
            // Whoever was seen on several days would hardly have been missed on all.
            _ if !counts_days && days > 1 => return WEIGHT_UNITS,
            Self::OfMonth if !counts_days => weighting.visitors,
            Self::OfMonth | Self::OfDate => weighting.visits,
            Self::AtHour => weighting.hours,
            // It has all long stays and, of the brief ones, those that lie over a full hour.
            Self::InDaypart => weighting.visits.midpoint(weighting.hours),
        };
        days * WEIGHT_UNITS + scale * seen.unseen
    }
}

#[cfg(test)]
mod tests {
    use stays::UnseenScale;

    use super::*;
    use crate::count::rows::derived_row::DerivedRow;

    /// The tenths of a person that somebody adds with rows on these days, each for so many unseen ones.
    fn tenths(headcount: Headcount, measure: Measure, rows: &[(u8, u64)]) -> u64 {
        let scale =
            UnseenScale { visits: 0.7, hours: 1.1, visitors: 0.5, trips: 9.0, commuters: 2.0 };
        let mut seen = SeenInCell::default();
        for &(day, unseen) in rows {
            seen.add(DerivedRow::default().with(Dimension::Day, day).pack(), 12 * unseen);
        }
        10 * headcount.amount(measure, seen, &Weighting::of(View::Stay, scale).unwrap())
            / WEIGHT_UNITS
    }

    #[test]
    fn a_day_weighs_as_its_best_seen_stay_and_a_returning_visitor_as_one() {
        use Headcount::{AtHour, Commuters, InDaypart, OfDate, OfMonth};
        use Measure::{AverageDay, Rows};
        assert_eq!(tenths(OfMonth, AverageDay, &[(0, 3), (0, 5), (30, 3)]), 62);
        assert_eq!(tenths(OfMonth, AverageDay, &[(0, 3), (0, 0)]), 10);
        assert_eq!(tenths(OfMonth, Rows, &[(0, 3), (30, 3)]), 10);
        assert_eq!(tenths(OfMonth, Rows, &[(4, 3), (4, 2)]), 20);
        assert_eq!(tenths(OfDate, Rows, &[(4, 2)]), 24);
        assert_eq!(tenths(AtHour, AverageDay, &[(4, 2)]), 32);
        assert_eq!(tenths(InDaypart, AverageDay, &[(4, 2)]), 28);
        assert_eq!([0, 1, 5].map(|unseen| tenths(Commuters, Rows, &[(0, unseen)])), [10, 30, 40]);
    }
}
