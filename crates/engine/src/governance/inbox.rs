//! What waits for officers.

use ledger::{History, PlanHash, Step};
use publication::Days;
use serde::Serialize;

use super::agreements::Recipient;
use super::life::{Life, Stage, lives};
use super::officers::Nominee;
use super::rules::PolicyDifference;
use crate::run::{Run, stands};
use error::{Kind, Result};
use planning::plan::PrivatePlan;
use planning::policy::{figures, lines};
use vault::Vault;

/// What waits for a decision, or for a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Inbox {
    /// The proposals that are still the plan of their product and month, with their cost and days.
    pub proposals: Vec<Life>,
    /// The newest proposals that had approvals, but are no longer the plan of their product and month.
    pub outdated: Vec<Life>,
    /// The releases whose values wait for an officer.
    pub held: Vec<Life>,
    /// How the policy differs from the one in the ledger.
    pub policy: PolicyDifference,
    /// The agreements that lack approvals.
    pub agreements: Vec<Recipient>,
    /// The nominations of officers that wait.
    pub nominations: Vec<Nominee>,
    /// The freezes that hold.
    pub frozen: Vec<Step>,
}

impl Run<'_> {
    /// What waits for a decision, or for a run.
    ///
    /// # Errors
    /// A fault when ledger, vault or agreements cannot be read.
    pub fn inbox(&self) -> Result<Inbox> {
        let (history, vault) = (self.history()?, Vault::open(self.instance)?);
        let (mut proposals, mut outdated, mut held) = (Vec::new(), Vec::new(), Vec::new());
        let all = lives(&history);
        for life in all.iter().cloned() {
            if life.stage == Stage::Held {
                held.push(life);
            } else if life.is_proposal() {
                match self.plan_for(&history, &vault, &life)? {
                    Some(plan) => proposals.push(priced(life, &plan)?),
                    None if life.approvals > 0 && is_newest(&life, &all) => outdated.push(life),
                    None => {}
                }
            }
        }
        Ok(Inbox {
            proposals,
            outdated,
            held,
            policy: self.policy_difference()?,
            agreements: self.waiting_agreements()?,
            nominations: Nominee::all(&history),
            frozen: self.frozen()?.into_steps(),
        })
    }

    /// What a proposal would measure and cost, and which release it would replace; `None` unless it waits in the inbox.
    ///
    /// # Errors
    /// As [`Self::inbox`].
    pub fn explain_proposal(&self, id: &str) -> Result<Option<String>> {
        let history = self.history()?;
        let all = lives(&history);
        let Some(own) = all.iter().find(|it| it.id == id && it.is_proposal()) else {
            return Ok(None);
        };
        let Some(plan) = self.plan_for(&history, &Vault::open(self.instance)?, own)? else {
            return Ok(None);
        };
        let current = all.iter().find(|it| it.stage == Stage::Published && is_alike(it, own));
        let replaces =
            current.map(|it| format!("It replaces {}, and the month is charged again.\n", it.id));
        Ok(Some(format!(
            "{}\n{}{}{}Cost for each person: rho {}, of a monthly cap of {}.",
            self.policy.product(&own.product)?.purpose,
            days(&plan).map_or_default(|it| format!("It covers {it}.\n")),
            replaces.unwrap_or_default(),
            figures(&lines(&plan, None, None)?),
            plan.cost()?.rho,
            self.policy.caps.rho
        )))
    }

    /// The plan of a proposal; `None` when policy, days or the release that weighs its cells have changed since.
    fn plan_for(
        &self,
        history: &History,
        vault: &Vault,
        life: &Life,
    ) -> Result<Option<PrivatePlan>> {
        let period = life.period.parse()?;
        for fresh in [true, false] {
            let plan = vault
                .snapshot(period)
                .and_then(|it| self.planned(history, &it, (&life.product, fresh)));
            let plan = match plan {
                Err(cause) if cause.kind() != Kind::Fault => return Ok(None),
                plan => plan?,
            };
            // A proposal of what is published already waits for nothing.
            if digest(&plan)? == life.plan
                && (fresh || stands(self.instance, history, &plan)?.is_none())
            {
                return Ok(Some(plan));
            }
        }
        Ok(None)
    }
}

fn priced(life: Life, plan: &PrivatePlan) -> Result<Life> {
    let cost = plan.cost()?;
    let (rho, delta) = (Some(cost.rho.to_string()), Some(cost.delta.to_string()));
    Ok(Life { days: days(plan), rho, delta, ..life })
}

fn is_alike(one: &Life, other: &Life) -> bool {
    (&one.product, &one.period) == (&other.product, &other.period)
}

/// Whether nothing was proposed or run for its product and month after it.
fn is_newest(own: &Life, all: &[Life]) -> bool {
    let begun = |it: &Life| it.step("run").or(it.steps.first()).map(|it| it.entry);
    all.iter().filter(|it| is_alike(it, own)).all(|it| begun(it) <= begun(own))
}

fn digest(plan: &PrivatePlan) -> Result<String> {
    Ok(PlanHash(plan.hash()?).to_string())
}

fn days(plan: &PrivatePlan) -> Option<String> {
    Days::of(&plan.snapshot, &plan.period.to_string()).map(|it| it.to_string())
}
