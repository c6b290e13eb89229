//! Headcounts: a person who was seen in a cell also stands for those whose phones were silent there.
//!
//! A phone with 3 spells a day has u = 1/3 − 1/30 = 0.3. Seen as a visitor on two days, its owner adds
//! 2 × (1 + 6 × 0.3) = 5.6 days of footfall, and one different visitor. Seen on one day only, the owner adds
//! 1 + 5 × 0.3 = 2.5 different visitors, since many such people are missed altogether.
//!
//! The constants are the same in every month, so they add nothing to a change; docs/place-accuracy.md has their errors.
//! Guarantee: a headcount is a sum beside `people`, and never decides whether a cell has a quorum.
//! Proof: tally.md. Source: products §10.

use planning::plan::{Family, PrivatePlan};
use publication::dimension::Dimension;
use publication::{Measure, View};
use serde::{Deserialize, Serialize};

use super::derived_row::WORKER;
use super::layout::{AMOUNT, part, take};
use super::person::Person;
use super::weighting::{UNSEEN_UNITS, WEIGHT_UNITS};

/// The c of the weight 1 + c·u, in hundredths. A working day is long, and seldom missed.
const WORKER_DAY: u64 = 100;
const VISITOR_DAY: u64 = 600;
/// The stays that are found are the longer ones, and they fill the silences around them; so hours lack less than days.
const VISITOR_HOUR: u64 = 160;
const VISITOR_DAYPART: u64 = 300;
const VISITOR_OF_ONE_DAY: u64 = 500;
/// Near the home or workplace one sighting is taken for an echo, so such a visit is found only if it is seen twice.
/// This is added to the c of days, dayparts and different people.
const NEARBY: u64 = 1_500;

/// The c of a commuter's weight 1 + c·u², in hundredths. A workplace must be seen on two days, so c falls with the square of
/// the working days, and faster while hardly one may be missed. Of a single working day, one sighting is enough.
fn commuter_constant(working_days: u32) -> u64 {
    match working_days {
        0 | 1 => 175,
        2 => 12_000,
        3 => 800,
        4 => 340,
        more => 3_100 / u64::from(more).pow(2),
    }
}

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
    /// Non-residents with a stay of some length. A visitor weighs as much as that stay.
    ByLength,
    /// People with a workplace, found in so many working days.
    Commuters { working_days: u32 },
}

/// What one person's rows in one cell show.
#[derive(Clone, Copy, Default)]
pub struct SeenInCell {
    /// A bit for each day.
    days: u32,
    is_worker: bool,
    /// Whether a stay lies beyond the echoes of home and workplace.
    is_far: bool,
    stay_weight: u64,
}

impl SeenInCell {
    /// Adds a packed row, which weighs so much as a stay.
    #[inline]
    pub fn add(&mut self, row: u64, stay_weight: u64) {
        self.days |= 1 << part(row, Dimension::Day);
        self.is_worker |= part(row, Dimension::Segment) == usize::from(WORKER);
        self.is_far |= take(row, &AMOUNT) == 0;
        self.stay_weight = self.stay_weight.max(stay_weight);
    }
}

impl Headcount {
    /// That of a family, as if a whole month were loaded; none if its sums are not of people.
    pub fn of(plan: &PrivatePlan, family: &Family) -> Option<Self> {
        let is_by = |dimension| family.rows.contains(&dimension);
        if plan.view == View::Routine && !plan.is_question() {
            Some(Self::Commuters { working_days: 21 })
        } else if !plan.properties().counts_non_residents() {
            None
        } else if is_by(Dimension::Dwell) {
            Some(Self::ByLength)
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
    pub fn amount(self, measure: Measure, person: Person, seen: SeenInCell) -> u64 {
        let (unseen, days) = (u64::from(person.unseen), u64::from(seen.days.count_ones()));
        let counts_days = measure == Measure::AverageDay;
        let nearby = if seen.is_far { 0 } else { NEARBY };
        let added = match self {
            Self::Commuters { working_days } => {
                commuter_constant(working_days) * unseen.pow(2) / u64::from(UNSEEN_UNITS)
            }
            _ if !counts_days && days > 1 => 0,
            _ if seen.is_worker => WORKER_DAY * unseen,
            Self::ByLength => seen.stay_weight.saturating_sub(WEIGHT_UNITS),
            Self::AtHour => VISITOR_HOUR * unseen,
            Self::InDaypart => (VISITOR_DAYPART + nearby) * unseen,
            Self::OfMonth if !counts_days => (VISITOR_OF_ONE_DAY + nearby) * unseen,
            Self::OfMonth | Self::OfDate => (VISITOR_DAY + nearby) * unseen,
        };
        // Noise and the smallest published sum grow with the heaviest people. So weights end early, and the constants make up for it.
        let people_max = match self {
            Self::ByLength => 16,
            Self::OfMonth | Self::Commuters { .. } if !counts_days => 4,
            _ => 5,
        };
        (WEIGHT_UNITS + added).min(people_max * WEIGHT_UNITS) * if counts_days { days } else { 1 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::count::derived_row::{DerivedRow, VISITOR};
    use crate::count::weighting::unseen;

    /// The tenths of a person that somebody with so many spells a day adds, with rows on these days.
    fn tenths(
        headcount: Headcount,
        measure: Measure,
        spells: f64,
        segment: u8,
        days: &[u8],
    ) -> u64 {
        let person = Person { token: 7, unseen: unseen(spells), ..Person::FIRST };
        let mut seen = SeenInCell::default();
        for &day in days {
            seen.add(
                DerivedRow::default()
                    .with(Dimension::Day, day)
                    .with(Dimension::Segment, segment)
                    .pack(),
                0,
            );
        }
        (10 * headcount.amount(measure, person, seen) + WEIGHT_UNITS / 2) / WEIGHT_UNITS
    }

    #[test]
    fn a_seldom_seen_person_stands_for_more_and_a_well_seen_one_for_one() {
        use Headcount::{AtHour, Commuters, OfDate, OfMonth};
        use Measure::{AverageDay, Rows};
        assert_eq!(tenths(OfMonth, AverageDay, 3.0, VISITOR, &[0, 0, 30]), 56);
        assert_eq!(tenths(OfMonth, AverageDay, 3.0, WORKER, &[0, 30]), 26);
        assert_eq!(tenths(OfMonth, Rows, 3.0, VISITOR, &[0, 30]), 10);
        assert_eq!(tenths(OfMonth, Rows, 3.0, VISITOR, &[4, 4]), 25);
        assert_eq!(tenths(OfDate, Rows, 3.0, VISITOR, &[4]), 28);
        assert_eq!(tenths(OfDate, Rows, 30.0, VISITOR, &[4]), 10);
        assert_eq!(tenths(AtHour, AverageDay, 3.0, VISITOR, &[4]), 15);
        assert_eq!(tenths(Headcount::ByLength, AverageDay, 3.0, WORKER, &[0, 30]), 26);
        let commuter =
            |working_days, spells| tenths(Commuters { working_days }, Rows, spells, 0, &[0]);
        assert_eq!([commuter(5, 1.0), commuter(21, 1.0), commuter(2, 0.0)], [22, 11, 40]);
        // Three days of real diaries show 63 % of the commuters, who have about 3.3 spells a day.
        assert_eq!(commuter(3, 3.3), 16);
    }
}
