//! Headcounts: a person who was seen in a cell also stands for those whose phones were silent there.
//!
//! A phone with 3 spells a day has u = 1/3 − 1/30 = 0.3. Glimpsed in a place on two days, its owner adds
//! 2 × (1 + 7.5 × 0.3) = 6.5 days of footfall, and one different visitor. Glimpsed on one day only, the owner adds
//! 1 + 6 × 0.3 = 2.8 different visitors, since many such people are missed altogether.
//!
//! The constants are the same in every month, so they add nothing to a change; docs/place-accuracy.md has their errors.
//! Guarantee: a headcount is a sum beside `people`, and never decides whether a cell has a quorum.
//! Proof: tally.md. Source: products §10.

use planning::plan::{Family, PrivatePlan};
use publication::dimension::Dimension;
use publication::{Measure, View};
use serde::{Deserialize, Serialize};

use super::layout::part;
use super::person::Person;
use super::silence::Trace;
use super::weighting::{UNSEEN_UNITS, WEIGHT_UNITS};

/// The c of a glimpse's weight 1 + c·u, in hundredths.
const VISITOR_DAY: u64 = 750;
const VISITOR_OF_A_DATE: u64 = 1_050;
/// The stays that are found are the longer ones, and they fill the silences around them; so hours lack less than days.
const VISITOR_HOUR: u64 = 300;
const VISITOR_DAYPART: u64 = 390;
const VISITOR_OF_ONE_DAY: u64 = 600;
/// Near the home or workplace one sighting is taken for an echo, so such a visit is found only if it is seen twice.
/// Its c is so many times as large.
const NEARBY: u64 = 3;

/// A commuter stands for at most so many others.
pub const UNSEEN_COMMUTERS_MAX: u64 = 3;

/// However often phones are seen, some commuters work where the masts of the home reach too, and are not found:
/// one in 25 in a town with its countryside, and none among a city's close masts. This is the middle.
const COMMUTERS_FOR_A_HIDDEN_ONE: u64 = 50;

/// The c of a commuter's weight 1.02 + c·u², in hundredths. A workplace must be seen on two days, so c falls with the square of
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
    /// For each trace, a bit for each day that has it.
    days: [u32; Trace::ALL.len()],
    stay_weight: u64,
}

impl SeenInCell {
    /// Adds a packed row, which weighs so much as a stay.
    #[inline]
    pub fn add(&mut self, row: u64, stay_weight: u64) {
        self.days[usize::from(Trace::of(row, false).code())] |= 1 << part(row, Dimension::Day);
        self.stay_weight = self.stay_weight.max(stay_weight);
    }

    /// How many days have each trace as their best.
    fn days_by_trace(self) -> impl Iterator<Item = (Trace, u64)> {
        Trace::ALL.into_iter().zip(self.days).scan(0_u32, |better, (trace, days)| {
            let only = days & !*better;
            *better |= days;
            Some((trace, only.count_ones().into()))
        })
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
        let (silence, counts_days) = (person.silence, measure == Measure::AverageDay);
        // Noise and the smallest published sum grow with the heaviest people. So weights end early, and the constants make up for it.
        let (constant, people_max) = match self {
            Self::Commuters { working_days } => {
                let added = commuter_constant(working_days) * u64::from(silence.unseen).pow(2)
                    / u64::from(UNSEEN_UNITS)
                    + WEIGHT_UNITS / COMMUTERS_FOR_A_HIDDEN_ONE;
                return WEIGHT_UNITS + added.min(UNSEEN_COMMUTERS_MAX * WEIGHT_UNITS);
            }
            _ if !counts_days && seen.days_by_trace().map(|(_, days)| days).sum::<u64>() > 1 => {
                return WEIGHT_UNITS;
            }
            Self::ByLength => (0, 16),
            Self::AtHour => (VISITOR_HOUR, 5),
            Self::InDaypart => (VISITOR_DAYPART, 5),
            Self::OfMonth if !counts_days => (VISITOR_OF_ONE_DAY, 5),
            Self::OfDate => (VISITOR_OF_A_DATE, 6),
            // Over a month, a worker adds as much.
            Self::OfMonth => (VISITOR_DAY, 16),
        };
        let weight = |trace: Trace| match trace {
            Trace::Glimpse | Trace::Nearby if self == Self::ByLength => {
                seen.stay_weight.max(WEIGHT_UNITS)
            }
            Trace::Nearby if self != Self::AtHour => {
                WEIGHT_UNITS + silence.added(trace, NEARBY * constant)
            }
            _ => WEIGHT_UNITS + silence.added(trace, constant),
        };
        seen.days_by_trace()
            .map(|(trace, days)| days * weight(trace).min(people_max * WEIGHT_UNITS))
            .sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::count::derived_row::DerivedRow;
    use crate::count::layout::TRACE_OF_STAY;
    use crate::count::silence::Silence;

    /// The tenths of a person that somebody adds who has so many spells a day, and missed a fifth of the regular days.
    fn tenths(headcount: Headcount, measure: Measure, spells: f64, days: &[(u8, Trace)]) -> u64 {
        let person = Person { token: 7, silence: Silence::of(spells, 1.0, 0.25), ..Person::FIRST };
        let mut seen = SeenInCell::default();
        for &(day, trace) in days {
            seen.add(
                DerivedRow::default()
                    .with(Dimension::Day, day)
                    .traced(trace, &TRACE_OF_STAY)
                    .pack(),
                0,
            );
        }
        (10 * headcount.amount(measure, person, seen) + WEIGHT_UNITS / 2) / WEIGHT_UNITS
    }

    #[test]
    fn a_seldom_seen_person_stands_for_more_and_a_well_seen_one_for_one() {
        use Headcount::{AtHour, ByLength, Commuters, OfDate, OfMonth};
        use Measure::{AverageDay, Rows};
        use Trace::{Clear, Glimpse, Regular};
        assert_eq!(
            tenths(OfMonth, AverageDay, 3.0, &[(0, Glimpse), (0, Glimpse), (30, Glimpse)]),
            65
        );
        assert_eq!(tenths(OfMonth, AverageDay, 3.0, &[(0, Regular), (30, Regular)]), 25);
        assert_eq!(tenths(OfMonth, AverageDay, 3.0, &[(0, Glimpse), (0, Clear)]), 10);
        assert_eq!(tenths(OfMonth, Rows, 3.0, &[(0, Glimpse), (30, Glimpse)]), 10);
        assert_eq!(tenths(OfMonth, Rows, 3.0, &[(4, Glimpse), (4, Glimpse)]), 28);
        assert_eq!(tenths(OfDate, Rows, 3.0, &[(4, Glimpse)]), 42);
        assert_eq!(tenths(OfDate, Rows, 30.0, &[(4, Glimpse)]), 10);
        assert_eq!(tenths(AtHour, AverageDay, 3.0, &[(4, Glimpse)]), 19);
        assert_eq!(tenths(ByLength, AverageDay, 3.0, &[(0, Regular), (30, Regular)]), 25);
        let commuter =
            |working_days, spells| tenths(Commuters { working_days }, Rows, spells, &[(0, Clear)]);
        assert_eq!([commuter(5, 1.0), commuter(21, 1.0), commuter(2, 0.0)], [22, 11, 40]);
        // Three days of real diaries show 63 % of the commuters, who have about 3.3 spells a day.
        assert_eq!(commuter(3, 3.3), 16);
    }
}
