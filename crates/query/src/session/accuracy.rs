//! The default accuracy under a policy with `within_percent`: a question pays what its expected groups need.
//!
//! (1) A stored answer at any default price is returned. (2) So is a release that has the same groups. (3) Otherwise the
//! policy's price is halved as often as nine tenths of the expected people stay in groups within that percentage: for
//! groups of 5,000 people, ± 62 may grow to ± 350, at a 32nd of the price. Reads only public and published figures, and each
//! step is an ordinary plan. Source: privacy model §15.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::OnceLock;

use engine::run::Use;
use planning::forecast::{Forecast, PublicFigures, Sources, half_width, noise};
use planning::plan::PrivatePlan;
use privacy::Rho;
use publication::{Manifest, Period, Publication, View};
use vault::Vault;

use super::QuerySession;
use super::released_answers::release_with;
use crate::analyse::question::Output;
use crate::answer::float;
use crate::answer::suppression_notices::beside;
use crate::error::Result;
use crate::price::priced_question::Planned;
use crate::session::planner::Decision;

/// At a 128th of the usual price a month pays for a thousand counts, and nothing is gained by a lower one.
const HALVINGS_MAX: u32 = 7;

/// The share of a question's people whose groups are to be within the policy's percentage.
const PEOPLE_WITHIN: f64 = 0.9;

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
        let mut months = BTreeMap::new();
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
            let Some(figures) = figures else { continue };
            let forecast = self.price_by_forecast(planned, figures)?;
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
        Ok(())
    }

    /// Lowers the policy's price to what a question's expected groups need.
    pub(super) fn price_by_forecast(
        &self,
        planned: &mut Planned,
        figures: &PublicFigures<'_>,
    ) -> Result<Forecast> {
        let forecast = planned.forecast(figures);
        let percent = self
            .run
            .policy
            .questions
            .within_percent
            .map_or(0.0, |percent| f64::from(percent.get()));
        for halvings in
            self.halvings(planned, &forecast, figures.customers(), percent / 100.0)?.rev()
        {
            if let Some(priced) = self.planner.priced_at(planned, None, halvings) {
                planned.priced = priced;
            }
            if forecast.is_lower_bound || planned.headroom(&forecast)? >= LIKELY {
                break;
            }
        }
        planned.is_hopeless = planned.is_expected_empty(&forecast)?;
        Ok(forecast)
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
                if !is_of_others && halvings_of(&found.manifest, &dearest.plan).is_some() {
                    return Ok(true);
                }
            }
            planned.stands = OnceLock::new();
        }
        planned.priced = dearest;
        Ok(false)
    }

    /// How often the policy's price is halved for a question whose numbers are wanted within a share of their size: from
    /// the least that is allowed to the usual.
    fn halvings(
        &self,
        planned: &Planned,
        forecast: &Forecast,
        customers: f64,
        within: f64,
    ) -> Result<RangeInclusive<u32>> {
        let (plan, asked) = (forecast.bounded(&planned.priced.plan), &planned.asked);
        let most = HALVINGS_MAX.saturating_sub(asked.shares.max(1).ilog2());
        let factor = |halvings: u32| f64::from(1_u32 << halvings);
        // Half the price has √2 times the noise.
        let keeping = |error: f64, limit: f64| {
            (0..=most).rfind(|it| error * factor(*it).sqrt() <= limit).unwrap_or(0)
        };
        // A part is shown only if it clearly differs from its total.
        let within = if asked.outputs.contains(&Output::Absent) { within / 2.0 } else { within };
        let accurate = keeping(forecast.relative_error(&plan, PEOPLE_WITHIN, half_width)?, within);
        let allowed = nano(self.run.policy.reserve.rho)
            * PART_OF_RESERVE
            * (MANY_CUSTOMERS / customers).max(1.0).powi(2);
        let cost = nano(plan.cost()?.rho) * float(asked.shares.try_into().unwrap_or(1));
        let affordable = (0..=most).find(|it| cost / factor(*it) <= allowed).unwrap_or(most);
        // A saving that hides most people buys nothing: a number is published from four times its error.
        let showing_half = keeping(forecast.relative_error(&plan, 0.5, noise)?, 0.25);
        let usual =
            accurate.max(showing_half.clamp(affordable.saturating_sub(DOUBLINGS_MAX), affordable));
        Ok(affordable.saturating_sub(DOUBLINGS_FOR_A_FIGURE)..=usual)
    }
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
    float(rho.nano().try_into().unwrap_or(i64::MAX))
}
