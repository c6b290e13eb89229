//! Measures a default question at rising prices, until its own answer shows that it is accurate enough.
//!
//! The forecast expects 30,000 people, and buys ± 2,800. Only 1,500 are there, so nothing is published. The next step, at
//! eight times the price, publishes nothing either; the third gives 1,450 ± 350; the last 1,510 ± 124. The first three together
//! cost a seventh of the last, and a plain count is topped up, so that they cost nothing. Proof: steps.md.

use engine::run::Due;
use error::Kind;
use privacy::{Budget, Strata};
use publication::{Estimate, Period, Publication, Row};
use support::float;

use super::accuracy::PEOPLE_WITHIN;
use super::{Anew, QuerySession};
use crate::answer::groups;
use crate::answer::suppression_notices::{Beside, beside};
use crate::error::Result;
use crate::price::priced_question::{Planned, Steps};
use crate::price::{Priced, Readings};

/// A step at least doubles the price, which an interval that is a tenth too wide is not worth.
const TOLERANCE: f64 = 1.1;

/// A hidden figure does not tell how small its group is. Steps of eight times the price waste a seventh at most.
const DOUBLINGS_IN_THE_DARK: u32 = 3;

/// What the questions of a statement cost at their first prices.
pub(super) type FirstDues<'plan> = [(Period, Budget, Option<&'plan Strata>)];

/// A question's answer, and what was charged for it now.
pub(super) struct Measured {
    pub publication: Publication,
    pub readings: Readings,
    pub charged: Budget,
    /// Whether a cheaper measurement came first.
    pub is_refined: bool,
}

impl Measured {
    fn free(publication: &Publication, readings: &Readings) -> Self {
        Self {
            publication: publication.clone(),
            readings: readings.clone(),
            charged: Budget::ZERO,
            is_refined: false,
        }
    }
}

impl QuerySession<'_> {
    /// The answer of a question, after the steps that it needs and that its limits and the budget allow.
    pub(super) fn measure_in_steps(
        &self,
        planned: &Planned,
        first_dues: &FirstDues<'_>,
        anew: &mut Anew,
    ) -> Result<Measured> {
        let (mut steps, mut measured) = if let Some((steps, priced)) = self.pilot_of(planned)? {
            (steps, self.measure(&priced, anew)?)
        } else {
            let measured = self.first_measurement(planned, anew)?;
            let Some(steps) = planned.steps else { return Ok(measured) };
            (steps, measured)
        };
        while let Some((next, priced)) =
            self.next_step(planned, steps, &measured.publication, &measured.readings)?
        {
            if !self.affords_step(&priced, first_dues)? {
                break;
            }
            let finer = match self.measure(&priced, anew) {
                // Somebody else has spent the budget meanwhile.
                Err(cause) if cause.kind() == Kind::Budget => break,
                finer => finer?,
            };
            let charged = measured.charged.checked_add(finer.charged).unwrap_or(Budget::MAX);
            (measured, steps) = (Measured { charged, is_refined: true, ..finer }, next);
        }
        Ok(measured)
    }

    /// The cheap step before a question's expected price, unless that price builds on a stored answer.
    fn pilot_of(&self, planned: &Planned) -> Result<Option<(Steps, Priced)>> {
        let Some((steps, halvings)) = planned.steps.and_then(|steps| Some((steps, steps.pilot?)))
        else {
            return Ok(None);
        };
        let is_new =
            self.due(planned)?.is_some_and(|plan| plan.extends.is_none() && plan.tops_up.is_none());
        let Some(priced) = self.planner.priced_at(planned, None, halvings).filter(|_| is_new)
        else {
            return Ok(None);
        };
        Ok(Some((Steps { halvings, spent: priced.plan.cost()?.rho.nano(), ..steps }, priced)))
    }

    fn first_measurement(&self, planned: &Planned, anew: &mut Anew) -> Result<Measured> {
        if let Some((publication, readings)) = self.standing(planned)? {
            return Ok(Measured::free(publication, readings));
        }
        self.measure(&planned.priced, anew)
    }

    /// Has the release executor answer a question, once in a statement.
    fn measure(&self, priced: &Priced, anew: &mut Anew) -> Result<Measured> {
        let (plan, hash) = (&priced.plan, priced.plan.hash()?);
        if let Some(publication) = anew.get(&hash) {
            return Ok(Measured::free(publication, &priced.readings));
        }
        let weighed = priced.within.is_none().then(|| self.run.weighed(plan, &self.partner));
        let asking = (&self.partner, self.fresh);
        let outcome = self.run.question(weighed.transpose()?.as_ref().unwrap_or(plan), asking)?;
        let charged = outcome.charged.unwrap_or(Budget::ZERO);
        Ok(Measured {
            charged,
            ..Measured::free(anew.entry(hash).or_insert(outcome.publication), &priced.readings)
        })
    }

    /// The step that follows an answer; `None` if that is accurate enough, or the limits allow no dearer one.
    pub(super) fn next_step(
        &self,
        planned: &Planned,
        steps: Steps,
        answer: &Publication,
        readings: &Readings,
    ) -> Result<Option<(Steps, Priced)>> {
        let errors = errors(answer, readings);
        let has_figure = errors.iter().any(|group| group.error.is_finite());
        let least = if has_figure { steps.least_for_accuracy } else { steps.least_for_a_figure };
        let shown: f64 = errors.iter().map(|group| group.people).sum();
        // Part of an interval allows for clipping, which no price removes.
        let error = error_of_most(errors);
        let has_stalled = error.is_some_and(|group| group.in_people() > steps.stalls_at);
        let doublings = if has_stalled { 0 } else { self.doublings(error) };
        let mut wanted = steps.halvings.saturating_sub(doublings).max(least);
        // Below the expected price, an answer suffices only if its hidden groups cannot have many of the people.
        if has_figure && shown < PEOPLE_WITHIN * (shown + hidden_at_most(answer, readings)) {
            wanted = wanted
                .min(steps.expected.max(steps.halvings.saturating_sub(DOUBLINGS_IN_THE_DARK)));
        }
        for halvings in (wanted..steps.halvings).filter(|_| !answer.manifest.unanswered) {
            let Some(priced) = self.planner.priced_at(planned, None, halvings) else { continue };
            let spent = steps.spent + priced.plan.cost()?.rho.nano();
            if spent <= steps.allowance {
                let stalls_at =
                    error.map_or(f64::INFINITY, |group| group.stalls_at(steps.halvings - halvings));
                return Ok(Some((
                    Steps { halvings, pilot: None, stalls_at, spent, ..steps },
                    priced,
                )));
            }
        }
        Ok(None)
    }

    /// The most that the further steps of a question may cost, in billionths of ρ.
    pub(super) fn further_at_most(&self, planned: &Planned) -> u64 {
        let Some(steps) = planned.steps else { return 0 };
        let dearest = self.planner.priced_at(planned, None, steps.least_for_a_figure);
        let dearest = dearest
            .filter(|_| steps.least_for_a_figure < steps.pilot.unwrap_or(steps.halvings))
            .and_then(|it| it.plan.cost().ok());
        // Each step costs at most half of the next.
        dearest
            .map_or(0, |cost| steps.allowance.min(2 * cost.rho.nano()).saturating_sub(steps.spent))
    }

    pub(super) fn is_accurate(&self, answer: &Publication, readings: &Readings) -> bool {
        self.doublings(error_of_most(errors(answer, readings))) == 0
    }

    /// How often the price must be doubled for the policy's accuracy. Each doubling divides an error by √2.
    fn doublings(&self, group: Option<GroupError>) -> u32 {
        let Some(group) = group else { return DOUBLINGS_IN_THE_DARK };
        let excess = group.error / self.default_error();
        if excess <= TOLERANCE {
            return 0;
        }
        (1..u32::BITS)
            .find(|doublings| f64::from(1_u32 << doublings) >= excess * excess)
            .unwrap_or(u32::BITS)
    }

    /// No step takes what the other questions of its statement need.
    fn affords_step(&self, priced: &Priced, first_dues: &FirstDues<'_>) -> Result<bool> {
        let period = priced.plan.period;
        let due = match self.run.due(&priced.plan, self.records(period))? {
            Due::Plan(plan) if !self.fresh => plan.cost()?,
            _ => priced.plan.cost()?,
        };
        let of_month = first_dues.iter().filter(|(month, ..)| *month == period);
        let mut dues: Vec<_> = of_month.map(|(_, due, strata)| (*due, *strata)).collect();
        dues.push((due, priced.strata.as_ref()));
        match self.run.affords(period, &dues, &self.partner) {
            Err(cause) if cause.kind() == Kind::Budget => Ok(false),
            outcome => outcome.map(|()| true),
        }
    }
}

/// A published group.
#[derive(Clone, Copy)]
struct GroupError {
    people: f64,
    /// Half of the widest interval of its numbers, over that number; infinite if a sum or a quantile is hidden.
    error: f64,
}

impl GroupError {
    /// Unlike the relative error, this does not grow when noise happens to lower the group's count.
    fn in_people(self) -> f64 {
        self.error * self.people
    }

    /// The error in people above which so many doublings of the price have gained less than half of what they should.
    fn stalls_at(self, doublings: u32) -> f64 {
        self.in_people() / 2.0_f64.powf(f64::from(doublings) / 4.0)
    }
}

fn errors(answer: &Publication, readings: &Readings) -> Vec<GroupError> {
    let sheet = &answer.sheet;
    // Near the threshold an interval reaches far down, which says nothing about the noise, and ends at the next step.
    let relative = |it: Estimate| {
        (float(it.hi - it.lo) / 2.0).min(float(it.hi - it.value)) / float(it.value.max(1))
    };
    let of_row = |row: &Row| {
        let lacks_quantiles = sheet.quantiles.is_some() && row.quantiles.is_empty();
        let sums = row.sums.iter().map(|sum| sum.map_or(f64::INFINITY, relative));
        let error = sums.chain(lacks_quantiles.then_some(f64::INFINITY));
        row.people.map(|people| GroupError {
            people: float(people.value),
            error: error.fold(relative(people), f64::max),
        })
    };
    let read = readings.iter().flat_map(|(set, reading)| groups(sheet, set, reading));
    read.flatten().filter_map(of_row).collect()
}

/// The people that the hidden groups of a question may have together.
fn hidden_at_most(answer: &Publication, readings: &Readings) -> f64 {
    let Beside { asked, shown, threshold, .. } =
        beside((&answer.manifest, &answer.sheet), readings, None);
    let hidden = u64::try_from(asked - shown).unwrap_or(u64::MAX);
    float(hidden.saturating_mul(threshold.unwrap_or_default()))
}

/// The group within whose error most of the published people are; `None` if that is not known.
fn error_of_most(mut groups: Vec<GroupError>) -> Option<GroupError> {
    groups.sort_by(|one, other| one.error.total_cmp(&other.error));
    let mut missing = PEOPLE_WITHIN * groups.iter().map(|group| group.people).sum::<f64>();
    let last = groups.iter().find(|group| {
        missing -= group.people;
        missing <= 0.0
    });
    last.copied().filter(|group| group.error.is_finite())
}

#[cfg(test)]
mod tests {
    use super::GroupError;

    #[test]
    fn a_step_stalls_by_the_width_of_its_interval_and_not_by_its_noisy_count() {
        let count =
            |people: f64, half_width: f64| GroupError { people, error: half_width / people };
        // Twice the price should give ± 405. The truth is 3,500, so both counts have the same relative error by chance.
        let stalls_at = count(4_100.0, 573.0).stalls_at(1);
        assert!(count(2_900.0, 405.0).in_people() < stalls_at);
        assert!(count(4_100.0, 540.0).in_people() > stalls_at);
    }
}
