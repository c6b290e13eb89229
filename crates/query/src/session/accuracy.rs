//! The default accuracy under a policy with `within_percent`: a question pays what its expected groups need.
//!
//! (1) A stored answer at any default price is returned. (2) So is a release that has the same groups. (3) Otherwise the
//! policy's price is halved as often as nine tenths of the expected people stay in groups within that percentage: for
//! groups of 5,000 people, ± 62 may grow to ± 350, at a 32nd of the price. Reads only public and published figures, and each
//! step is an ordinary plan. Source: privacy model §15.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use engine::run::Use;
use error::{Code, Reason};
use pages::report::thousands;
use planning::plan::PrivatePlan;
use privacy::Rho;
use publication::{Manifest, Period, Publication, View};
use vault::Vault;

use super::QuerySession;
use crate::analyse::question::Output;
use crate::answer::float;
use crate::answer::suppression_notices::beside;
use crate::error::{Error, Result};
use crate::price::forecast::{Forecast, PublicFigures, Sources, half_width, noise};
use crate::price::priced_question::Planned;
use crate::price::{Reading, Readings};
use crate::released::NewestTable;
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

/// A question is stopped only if its largest group would be hidden at this many times the expected size.
const FORECAST_ERROR: f64 = 3.0;

/// A release stands for a question only if it leaves out no more of the customers, who lack an age or a home.
const LEFT_OUT_MAX: f64 = 0.01;

impl QuerySession<'_> {
    /// Gives each question that states no accuracy its stored answer, or its price.
    pub(super) fn choose_accuracy(&self, decision: &mut Decision) -> Result<()> {
        let Some(percent) = self.run.policy.questions.within_percent else { return Ok(()) };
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
            let forecast = Forecast::of(&planned.priced, figures);

            let halvings = self.halvings(
                planned,
                &forecast,
                figures.customers(),
                f64::from(percent.get()) / 100.0,
            )?;
            if let Some(priced) = self.planner.priced_at(planned, None, halvings) {
                planned.priced = priced;
            }
            let threshold = threshold(&forecast.bounded(&planned.priced.plan))?;
            let is_too_small = FORECAST_ERROR * forecast.largest() < float(threshold);
            // The census has nobody of an unknown age, home or gender, and so says nothing of them.
            planned.is_hopeless =
                is_too_small && forecast.largest() >= 1.0 && !figures.is_lower_bound;
            if !self.fresh
                && self.due(planned)?.is_some()
                && let Some((release, readings)) = release_with(
                    planned,
                    &figures.tables,
                    threshold,
                    &Vault::open(self.run.instance)?,
                )?
                && !self.shows_withheld_site(&planned.priced.plan, &release, &readings)
            {
                planned.stands.get_or_init(|| (release, readings));
            }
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
        let answers =
            if needs_answers && self.partner.places.is_none() && self.may_ask_about(period) {
                self.run.answers_about_everybody(period)?
            } else {
                Vec::new()
            };
        let (codes, census) =
            (&self.context.lists_of(period).codes, Vault::open(self.run.instance)?.population()?);
        Ok(PublicFigures::of(Sources { policy, snapshot, codes, census, tables, answers }))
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

    /// How often the policy's price is halved for a question whose numbers are wanted within a share of their size.
    fn halvings(
        &self,
        planned: &Planned,
        forecast: &Forecast,
        customers: f64,
        within: f64,
    ) -> Result<u32> {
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
        Ok(accurate.max(showing_half.clamp(affordable.saturating_sub(DOUBLINGS_MAX), affordable)))
    }

    /// Refuses an aggregate that would be charged, and is expected to publish no group at its default price.
    pub(super) fn check_worth_paying(&self, decision: &Decision) -> Result<()> {
        let questions: Vec<&Planned> = decision.paid_questions().collect();
        for own in questions.chunk_by(|one, other| one.slot == other.slot) {
            if own.iter().all(|it| it.is_hopeless) && self.due(own[0])?.is_some() {
                let least = thousands(threshold(&own[0].priced.plan)?);
                return Err(Error::policy(Code::Q16, "no group of this question is expected to be published")
                    .with_reason(Reason::GroupsTooSmall)
                    .allowed(format!("groups of about {least} people or more"))
                    .remedy("ask about larger groups or more days, or state an accuracy (quorate.within) to ask anyway; nothing was charged"));
            }
        }
        Ok(())
    }
}

/// A release that answers a count of people: it has the same groups, days and exclusions, and shows about as much as a measurement
/// with this threshold would.
fn release_with(
    planned: &Planned,
    tables: &[NewestTable],
    threshold: i64,
    vault: &Vault,
) -> Result<Option<(Publication, Readings)>> {
    let (plan, readings) = (&planned.priced.plan, &planned.priced.readings);
    let ([(family, own)], Some((set, reading))) =
        (&plan.marginals().collect::<Vec<_>>()[..], readings.first_key_value())
    else {
        return Ok(None);
    };
    let by = BTreeSet::from_iter(PrivatePlan::dimensions(family, own));
    // Other products count rows in ways of their own, and a part beside its total must be of the same people.
    let is_plain = matches!(plan.view, View::Subscriber | View::Visit | View::Stay)
        && !own.has_amounts()
        && plan.selection().is_empty()
        && plan.filters.iter().all(|it| by.contains(&it.dimension))
        && !planned.asked.outputs.contains(&Output::Absent);
    let mut left_out =
        tables.iter().flat_map(|it| &it.manifest().quality).filter_map(|it| it.outside);
    if !is_plain || left_out.any(|it| it.value > LEFT_OUT_MAX) {
        return Ok(None);
    }
    let is_same = |table: &&NewestTable| {
        let manifest = table.manifest();
        table.view == plan.view
            && manifest.period == plan.period.to_string()
            && publication::about(&manifest.snapshot) == plan.snapshot
            && !vault.outdates(manifest)
            && manifest.coverage == plan.codes.coverage()
            && table.by.iter().copied().collect::<BTreeSet<_>>() == by
            && table.record.threshold.try_into().is_ok_and(|it: i64| it <= 2 * threshold)
    };
    let Some(table) = tables.iter().filter(is_same).min_by_key(|it| it.record.threshold) else {
        return Ok(None);
    };
    let mut only = reading.only.clone();
    // The plan's lists are confined to its conditions.
    for dimension in by {
        only.entry(dimension)
            .or_insert_with(|| plan.codes.list(dimension).labels().iter().cloned().collect());
    }
    let readings = [(set.clone(), Reading { table: table.record.name.clone(), only })].into();
    let shows_some = |release: &Publication| {
        beside((&release.manifest, &release.sheet), &readings, None).shown > 0
    };
    Ok(table.publication()?.filter(shows_some).map(|release| (release, readings)))
}

/// How often the price of a plan was halved for an answer, if that has a default price.
fn halvings_of(answer: &Manifest, plan: &PrivatePlan) -> Option<u32> {
    let paid = answer.marginals.first()?.rho.parse::<Rho>().ok()?.nano();
    let (_, own) = plan.marginals().next()?;
    // Each part of a price is rounded by itself.
    (0..=HALVINGS_MAX).find(|it| paid.abs_diff(own.rho.nano() >> it) <= 3)
}

/// The smallest number that any table of a plan publishes.
fn threshold(plan: &PrivatePlan) -> Result<i64> {
    let mut least = u64::MAX;
    for (family, marginal) in plan.marginals() {
        least = least.min(plan.mechanism(family, marginal)?.ordinary().threshold);
    }
    Ok(least.try_into().unwrap_or(i64::MAX))
}

fn nano(rho: Rho) -> f64 {
    float(rho.nano().try_into().unwrap_or(i64::MAX))
}
