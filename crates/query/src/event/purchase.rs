//! Prices an event and pays for it: one plan, or one for each month if its two days lie in two.

use std::collections::BTreeSet;

use access::{Happened, Trail};
use engine::run::{Partner, Run, of_access};
use error::Result;
use planning::plan::PrivatePlan;
use planning::plan::crowd::{Gathering, Terms};
use planning::policy::Within;
use privacy::{Budget, CellLimit};
use publication::{Period, Publication};

use super::counts::EventCounts;
use super::legacy;
use super::request::EventRequest;
use super::statements::{AGES, GENDERS, HOMES, anywhere, at_venue, decide};
use super::tables::{self, DayTables};
use crate::plan::catalog::Database;
use crate::plan::snapshot_cache::{QueryContext, SnapshotCache};
use crate::session::{QuerySession, unanswered};

/// An event that a partner may ask about; nothing is charged yet.
pub struct Purchase<'run> {
    event: &'run EventRequest,
    run: &'run Run<'run>,
    partner: &'run Partner,
    /// That of the ordinary day first.
    months: Vec<MonthPlan>,
    of_format_7: Option<EventCounts>,
    /// Which details the customer record does not allow, and why.
    pub left_out: Vec<String>,
    /// What [`Self::pay`] has charged.
    pub charged: Budget,
}

struct MonthPlan {
    plan: PrivatePlan,
    stored: Option<Publication>,
}

impl<'run> Purchase<'run> {
    pub fn open(
        event: &'run EventRequest,
        run: &'run Run<'run>,
        partner: &'run Partner,
    ) -> Result<Self> {
        event.check(run.instance)?;
        let cache = SnapshotCache::default();
        let (context, database) =
            (cache.context(run)?, (Database::Protected, Some(Period::of(event.ordinary_day))));
        let mut session = QuerySession::over(run, (&context, &cache), database, partner.clone())?;
        let hours = event.each_hour();
        let on_the_day = at_venue(event, event.day, &hours);
        decide(
            &mut session,
            None,
            &anywhere(run.policy, event.ordinary_day, &hours),
            event.within,
        )?;
        decide(&mut session, None, &on_the_day, event.within)?;
        let profile =
            [("ages", AGES), ("genders", GENDERS)].into_iter().filter(|_| event.has_profile);
        let left_out = [("origins", HOMES)].into_iter().chain(profile).filter_map(|(name, by)| {
            let cause = decide(&mut session, Some(by), &on_the_day, event.within).err()?;
            let why = if cause.is_for_clients() { cause.what() } else { cause.code().as_str() };
            Some(format!("{name} are left out: {why}"))
        });
        let left_out = left_out.collect();
        let mut periods = vec![Period::of(event.ordinary_day), Period::of(event.day)];
        periods.dedup();
        let months = periods
            .into_iter()
            .map(|period| MonthPlan::of(event, run, &context, period))
            .collect::<Result<Vec<_>>>()?;
        let of_format_7 = if months.iter().all(|month| month.stored.is_some()) {
            None
        } else {
            legacy::stored_counts(event, run.policy, &mut session)?
        };
        Ok(Self { event, run, partner, months, of_format_7, left_out, charged: Budget::ZERO })
    }

    fn unpaid(&self) -> impl Iterator<Item = &PrivatePlan> {
        let unpaid =
            self.months.iter().filter(|month| month.stored.is_none() && self.of_format_7.is_none());
        unpaid.map(|month| &month.plan)
    }

    /// What is still to pay.
    pub fn due(&self) -> Result<Budget> {
        self.unpaid().try_fold(Budget::ZERO, |sum, plan| Ok(sum.saturating_add(plan.cost()?)))
    }

    /// Measures what is not stored, if all of it can be paid. The trail names `user` for each charge.
    pub fn pay(&mut self, user: Option<&str>) -> Result<EventCounts> {
        if let Some(counts) = self.of_format_7.take() {
            return Ok(counts);
        }
        let (event, run, ordinary_plan) = (self.event, self.run, &self.months[0].plan);
        // A crowd of customers uses it only to tell how many of each home have an address, and can do without.
        let weigher = match run.weigher(Period::of(event.day), &ordinary_plan.codes) {
            Err(cause) if event.is_weighted => return Err(cause),
            weigher => weigher.ok(),
        };
        for plan in self.unpaid() {
            run.affords(plan.period, &[(plan.cost()?, None)], self.partner)?;
        }
        let mut answers = Vec::new();
        for MonthPlan { plan, stored } in &self.months {
            answers.push(if let Some(stored) = stored {
                stored.clone()
            } else {
                let outcome = run.question(plan, (self.partner, false))?;
                if let Some(charged) = outcome.charged {
                    self.charged = self.charged.saturating_add(charged);
                    let id = &outcome.publication.manifest.id;
                    Trail::of(&run.instance.root)
                        .note(Happened::Charged, user, None, Some(id))
                        .map_err(of_access)?;
                }
                outcome.publication
            });
        }
        if answers.iter().any(|answer| answer.manifest.unanswered) {
            return Err(unanswered(self.charged));
        }
        let ordinary = DayTables::new(&answers[0], event.ordinary_day);
        tables::counts(
            event,
            &DayTables::new(&answers[answers.len() - 1], event.day),
            &ordinary,
            ordinary_plan,
            weigher.as_ref(),
        )
    }
}

impl MonthPlan {
    /// An answer serves if it is as accurate or more, and has the tables that are wanted. The oldest does, so that a repeat gets its figures.
    fn of(
        event: &EventRequest,
        run: &Run<'_>,
        context: &QueryContext,
        period: Period,
    ) -> Result<Self> {
        let days: BTreeSet<_> = [event.day, event.ordinary_day]
            .into_iter()
            .filter(|day| period.contains(*day))
            .collect();
        let gathering = Gathering {
            districts: event.districts.clone(),
            hours: event.hours.clone(),
            days,
            ordinary_day: event.ordinary_day,
        };
        let (policy, snapshot) = (run.policy, &context.snapshots[&period]);
        let plan_at = |within: Within, has_profile: bool| {
            let count = policy.questions.price(Some(within), CellLimit::ONE, policy.reserve)?;
            let terms =
                Terms { count, floor: policy.floor, policy_hash: &policy.hash, has_profile };
            gathering.plan(snapshot, &context.lists_of(period).codes, &terms)
        };
        let plan = plan_at(event.within, event.has_profile)?;
        let mut serving = Vec::new();
        for within in Within::all().filter(|within| *within <= event.within) {
            for has_profile in BTreeSet::from([event.has_profile, true]) {
                // The policy may not allow the better accuracies.
                if let Ok(other) = plan_at(within, has_profile) {
                    serving.extend(run.answered(&other)?);
                }
            }
        }
        let oldest_first = run.shared_answers(&plan)?;
        let age = |answer: &Publication| {
            oldest_first.iter().position(|(manifest, _)| manifest.id == answer.manifest.id)
        };
        Ok(Self {
            plan,
            stored: serving
                .into_iter()
                .min_by_key(|answer| (answer.manifest.unanswered, age(answer))),
        })
    }
}
