//! The default accuracy under a policy with `within_percent`: a question pays what its expected groups need.
//!
//! (1) A stored answer at any default price is returned. (2) So is a release that has the same groups. (3) Otherwise the
//! policy's price is halved as often as nine tenths of the expected people stay in groups within that percentage: for
//! groups of 5,000 people, ± 62 may grow to ± 350, at a 32nd of the price. (4) If the answer shows that they are not,
//! `steps.rs` measures again. Reads only public and published figures, and each step is an ordinary plan.
//! Source: privacy model §15.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use std::sync::OnceLock;

use engine::run::Use;
use planning::forecast::{Forecast, PublicFigures, Sources, half_width, noise};
use planning::plan::PrivatePlan;
use privacy::Rho;
use publication::{Manifest, Period, Publication, View};
use support::float;
use vault::Vault;

use super::QuerySession;
use super::released_answers::release_with;
use crate::analyse::question::Output;
use crate::answer::suppression_notices::beside;
use crate::error::Result;
use crate::price::priced_question::{Planned, Steps};
use crate::session::planner::Decision;

/// A 4,096th of the usual price buys ± 4,000 people, and a month pays for more of these than anybody asks.
const HALVINGS_MAX: u32 = 12;

/// A part is shown only if it clearly differs from its total, whatever its own size; and without a good forecast a question
/// must begin somewhere. Both get this price, at which a month pays for a thousand counts.
const HALVINGS_IF_UNKNOWN: u32 = 7;

/// What is said of a part of a statement that is expected to be empty.
const TOO_SMALL: &str = "a part is expected to be too small for a figure, so next to nothing is spent on it unless an \
                         accuracy is stated (quorate.within)";

/// The share of a question's people whose groups are to be within the policy's percentage.
pub(super) const PEOPLE_WITHIN: f64 = 0.9;

/// Small groups must not spend the month: with this many customers, a default question takes this part of the reserve at most.
/// Fewer customers get as much more as gives them the same relative noise.
const MANY_CUSTOMERS: f64 = 800_000.0;
const PART_OF_RESERVE: f64 = 1.0 / 128.0;

/// That limit is doubled up to so many times where it would hide half of the people.
const DOUBLINGS_MAX: u32 = 1;

/// Beyond that, the price is doubled up to so many times until a figure is likely: an empty answer is worth no price at all.
const DOUBLINGS_FOR_A_FIGURE: u32 = 3;

/// Forecasts of small groups are often too high by half. So a figure is likely if its group is expected at twice the size that it needs.
pub(super) const LIKELY: f64 = 2.0;

impl QuerySession<'_> {
    /// Gives each question that states no accuracy its stored answer, or its price.
    pub(super) fn choose_accuracy(&self, decision: &mut Decision) -> Result<()> {
        if self.run.policy.questions.within_percent.is_none() {
            return Ok(());
        }
        let (mut months, mut to_price) = (BTreeMap::new(), BTreeMap::<Period, u64>::new());
        for planned in decision.paid_questions() {
            *to_price.entry(planned.priced.plan.period).or_default() += 1;
        }
        for planned in &mut decision.questions {
            if planned.asked.question.nothing
                || planned.priced.within.is_some()
                || !self.fresh && self.take_stored(planned)?
            {
                continue;
            }
            let period = planned.priced.plan.period;
            let figures = match months.entry(period) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => new.insert(self.figures(period)?),
            };
            let allowance = self.default_allowance() / to_price[&period];
            let Some(figures) = figures else {
                self.price_without_forecast(planned, allowance)?;
                continue;
            };
            let forecast = self.price_by_forecast(planned, figures, allowance)?;
            if !self.fresh
                && self.due(planned)?.is_some()
                && let Some((release, readings)) = release_with(
                    planned,
                    &figures.tables,
                    threshold(&forecast.bounded(&planned.priced.plan))?,
                    &Vault::open(self.run.instance)?,
                )?
                && !self.shows_withheld_site(&planned.priced.plan, &release, &readings)
            {
                planned.stands.get_or_init(|| (release, readings));
            }
        }
        for aggregate in decision.questions.chunk_by_mut(|one, other| one.slot == other.slot) {
            if self.price_together(aggregate)?
                && !decision.notes.iter().any(|note| note == TOO_SMALL)
            {
                decision.notes.push(TOO_SMALL.to_owned());
            }
        }
        decision.questions.iter_mut().try_for_each(|planned| self.pass_stored_steps(planned))
    }

    /// The relative error that the policy asks for.
    pub(super) fn default_error(&self) -> f64 {
        self.run
            .policy
            .questions
            .within_percent
            .map_or(0.0, |percent| f64::from(percent.get()) / 100.0)
    }

    /// The most ρ that the default questions of a statement take of a month, in billionths.
    pub(super) fn default_allowance(&self) -> u64 {
        let policy = self.run.policy;
        policy.questions.default_at_most(policy.reserve).map_or(u64::MAX, Rho::nano)
    }

    /// Lowers the policy's price to what a question's expected groups need.
    pub(super) fn price_by_forecast(
        &self,
        planned: &mut Planned,
        figures: &PublicFigures<'_>,
        allowance: u64,
    ) -> Result<Forecast> {
        let forecast = planned.forecast(figures);
        let steps = self.first_step(planned, &forecast, figures.customers(), allowance)?;
        for halvings in (steps.least_for_a_figure..=steps.halvings).rev() {
            self.begin_at(planned, Steps { halvings, expected: halvings, ..steps })?;
            if forecast.is_lower_bound || planned.headroom(&forecast)? >= LIKELY {
                break;
            }
        }
        planned.is_hopeless = planned.is_expected_empty(&forecast)?;
        let pilot = most_halvings(planned, HALVINGS_IF_UNKNOWN);
        if let Some(steps) =
            planned.steps.as_mut().filter(|it| forecast.doubt() > 1.0 && it.halvings < pilot)
        {
            steps.pilot = Some(pilot);
        }
        Ok(forecast)
    }

    fn price_without_forecast(&self, planned: &mut Planned, allowance: u64) -> Result<()> {
        let least = halvings_within(planned, allowance)?;
        let halvings = most_halvings(planned, HALVINGS_IF_UNKNOWN).max(least);
        let (least_for_accuracy, least_for_a_figure) = (least, least);
        // With nothing to expect, an answer suffices only if its hidden groups cannot matter.
        let steps = Steps {
            halvings,
            pilot: None,
            expected: least,
            least_for_accuracy,
            least_for_a_figure,
            stalls_at: f64::INFINITY,
            spent: 0,
            allowance,
        };
        self.begin_at(planned, steps)
    }

    /// Prices a question for its first step.
    fn begin_at(&self, planned: &mut Planned, steps: Steps) -> Result<()> {
        if let Some(priced) = self.planner.priced_at(planned, None, steps.halvings) {
            planned.priced = priced;
        }
        planned.steps = Some(Steps { spent: planned.priced.plan.cost()?.rho.nano(), ..steps });
        Ok(())
    }

    /// Adjusts the prices of one aggregate's questions to each other; whether next to nothing is spent on one of them.
    fn price_together(&self, aggregate: &mut [Planned]) -> Result<bool> {
        let hopeful =
            aggregate.iter().filter(|it| !it.is_hopeless && !it.asked.question.nothing).count();
        let mut gives_up = false;
        for planned in aggregate.iter_mut().filter(|it| hopeful > 0 && it.stands.get().is_none()) {
            let Some(steps) = planned.steps else { continue };
            let is_part = hopeful > 1 && planned.asked.outputs.contains(&Output::Absent);
            let halvings = if planned.is_hopeless {
                steps.halvings.max(most_halvings(planned, HALVINGS_MAX))
            } else if is_part || planned.priced.readings.len() > 1 {
                // Two doublings halve the error, so that more parts clearly differ from their total.
                let finer = steps.halvings.saturating_sub(if is_part { 2 } else { 0 });
                let finer = finer.max(steps.least_for_accuracy).min(steps.halvings);
                finer.min(most_halvings(planned, HALVINGS_IF_UNKNOWN)).max(steps.least_for_a_figure)
            } else {
                continue;
            };
            self.begin_at(planned, Steps { halvings, pilot: None, ..steps })?;
            planned.steps.take_if(|_| planned.is_hopeless);
            gives_up |= planned.is_hopeless;
        }
        Ok(gives_up)
    }

    /// Takes the steps that stored answers have taken already, so that a dry run names the price of the next one.
    fn pass_stored_steps(&self, planned: &mut Planned) -> Result<()> {
        while let Some(steps) = planned.steps
            && self.due(planned)?.is_none()
            && let Some((answer, readings)) =
                planned.stands.get().filter(|it| it.0.manifest.question.is_some())
            && let Some((next, priced)) = self.next_step(planned, steps, answer, readings)?
        {
            (planned.steps, planned.priced, planned.stands) = (Some(next), priced, OnceLock::new());
        }
        Ok(())
    }

    /// What the caller may know of a month; `None` if nothing says how many customers there are.
    pub(super) fn figures(&self, period: Period) -> Result<Option<PublicFigures<'_>>> {
        let Some(snapshot) = self.context.snapshots.get(&period) else { return Ok(None) };
        let (policy, tables) = (self.run.policy, self.planner.released.newest_tables(period));
        let needs_answers = policy.questions.within_percent.is_some()
            && policy.people.is_none()
            && tables.iter().all(|it| it.view != View::Subscriber);
        let mut answers =
            if needs_answers && self.partner.places.is_none() && self.may_ask_about(period) {
                self.run.answers_about_everybody(period)?
            } else {
                Vec::new()
            };
        // A forecast would tell of answers about kinds of data that the agreement leaves out.
        answers.retain(|Publication { manifest, .. }| {
            manifest.question.as_ref().is_some_and(|asked| {
                self.run.may_ask(&self.partner, &manifest.period, asked.view, &asked.selection)
            })
        });
        let (codes, census) =
            (&self.context.lists_of(period).codes, Vault::open(self.run.instance)?.population()?);
        Ok(PublicFigures::of(Sources {
            people: policy.people,
            coverage: &policy.coverage,
            snapshot,
            codes,
            census,
            tables,
            answers,
        }))
    }

    /// `EXPLAIN PRIVACY` is open to callers who may not read the answers of its month.
    pub(super) fn may_ask_about(&self, period: Period) -> bool {
        let wanted = Use { question: true, periods: &[&period.to_string()], ..Use::default() };
        self.run.allow(&self.partner, &wanted).is_ok()
    }

    /// Prices a question like the oldest default answer that contains it, so that no later release makes it a new question.
    fn take_stored(&self, planned: &mut Planned) -> Result<bool> {
        let (dearest, mut tried) = (planned.priced.clone(), BTreeSet::new());
        // Thousands of answers have a handful of prices.
        let (answers, mut prices) = (self.run.shared_answers(&dearest.plan)?, BTreeSet::new());
        for (answer, _) in answers.iter() {
            if !prices.insert(answer.marginals.first().map(|table| &table.rho)) {
                continue;
            }
            let Some(halvings) = halvings_of(answer, &dearest.plan).filter(|it| tried.insert(*it))
            else {
                continue;
            };
            let Some(priced) = self.planner.priced_at(planned, None, halvings) else { continue };
            planned.priced = priced;
            if self.due(planned)?.is_none()
                && let Some((found, readings)) = planned.stands.get()
            {
                // A table that was priced for a large district may hide the small one that is asked for now.
                let is_of_others = readings.values().any(|it| !it.only.is_empty())
                    && beside((&found.manifest, &found.sheet), readings, None).shown == 0;
                let is_replaced =
                    answers.iter().any(|(other, _)| refines(other, &found.manifest, &dearest.plan))
                        && !self.is_accurate(found, readings);
                if !is_of_others
                    && !is_replaced
                    && halvings_of(&found.manifest, &dearest.plan).is_some()
                {
                    return Ok(true);
                }
            }
            planned.stands = OnceLock::new();
        }
        planned.priced = dearest;
        Ok(false)
    }

    /// The usual price of a question whose numbers are wanted within a share of their size, and the limits of its steps.
    fn first_step(
        &self,
        planned: &Planned,
        forecast: &Forecast,
        customers: f64,
        allowance: u64,
    ) -> Result<Steps> {
        let (plan, asked) = (forecast.bounded(&planned.priced.plan), &planned.asked);
        let (most, within) = (most_halvings(planned, HALVINGS_MAX), self.default_error());
        let factor = |halvings: u32| f64::from(1_u32 << halvings);
        // Half the price has √2 times the noise.
        let keeping = |error: f64, limit: f64| {
            (0..=most).rfind(|it| error * factor(*it).sqrt() <= limit).unwrap_or(0)
        };
        let accurate = keeping(forecast.relative_error(&plan, PEOPLE_WITHIN, half_width)?, within);
        let allowed = nano(self.run.policy.reserve.rho)
            * PART_OF_RESERVE
            * (MANY_CUSTOMERS / customers).max(1.0).powi(2);
        let cost = nano(plan.cost()?.rho) * float(asked.shares);
        let limited = most_halvings(planned, HALVINGS_IF_UNKNOWN);
        let affordable = (0..=limited).find(|it| cost / factor(*it) <= allowed).unwrap_or(limited);
        // A saving that hides most people buys nothing: a number is published from four times its error.
        let showing_half = keeping(forecast.relative_error(&plan, 0.5, noise)?, 0.25);
        let usual =
            accurate.max(showing_half.clamp(affordable.saturating_sub(DOUBLINGS_MAX), affordable));
        let least = halvings_within(planned, allowance)?;
        Ok(Steps {
            halvings: usual.max(least),
            pilot: None,
            expected: usual.max(least),
            stalls_at: f64::INFINITY,
            spent: 0,
            least_for_accuracy: affordable.max(least),
            least_for_a_figure: affordable.saturating_sub(DOUBLINGS_FOR_A_FIGURE).max(least),
            allowance,
        })
    }
}

/// A question that shares the policy's price with others has been halved already.
fn most_halvings(planned: &Planned, of_one_alone: u32) -> u32 {
    of_one_alone.saturating_sub(planned.asked.shares.max(1).ilog2())
}

/// How often the policy's price of a question must be halved to fit an allowance.
fn halvings_within(planned: &Planned, allowance: u64) -> Result<u32> {
    let cost = planned.priced.plan.cost()?.rho.nano();
    Ok((0..u32::BITS)
        .find(|halvings| cost.div_ceil(1 << halvings) <= allowance)
        .unwrap_or_default())
}

/// Whether one answer measured the groups of another again, at a higher default price.
fn refines(finer: &Manifest, first: &Manifest, plan: &PrivatePlan) -> bool {
    let tables =
        |answer: &Manifest| answer.marginals.iter().map(|it| it.name.clone()).collect::<Vec<_>>();
    finer.question == first.question
        && tables(finer) == tables(first)
        && halvings_of(finer, plan)
            .is_some_and(|halvings| Some(halvings) < halvings_of(first, plan))
}

/// How often the price of a plan was halved for an answer, if that has a default price.
fn halvings_of(answer: &Manifest, plan: &PrivatePlan) -> Option<u32> {
    let paid = answer.marginals.first()?.rho.parse::<Rho>().ok()?.nano();
    let (_, own) = plan.marginals().next()?;
    // Each part of a price is rounded by itself.
    (0..=HALVINGS_MAX).find(|it| paid.abs_diff(own.rho.nano() >> it) <= 3)
}

/// The smallest number that any table of a plan publishes.
pub(super) fn threshold(plan: &PrivatePlan) -> Result<i64> {
    let mut least = u64::MAX;
    for (family, marginal) in plan.marginals() {
        least = least.min(plan.mechanism(family, marginal)?.ordinary().threshold);
    }
    Ok(least.try_into().unwrap_or(i64::MAX))
}

fn nano(rho: Rho) -> f64 {
    float(rho.nano())
}
