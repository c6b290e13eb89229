//! `quorate policy check | explain | diff | approve | calendar | menu | fit | shares | add | remove`: does it hold together, what does it mean, what changed,
//! what does a year cost, and what would other prices buy.

use std::path::Path;

use clap::Subcommand;
use engine::run::Proposal;
use error::Result;
use planning::policy::{self, MONTHS};
use serde_json::json;
use vault::instance::Instance;

use crate::command::decide::{Deciding, difference, told};
use crate::command::fit::Fit;
use crate::command::plan::PlanArguments;
use crate::command::{calendar, current_period, shares};
use crate::output::Output;

/// What to do with the policy.
#[derive(Subcommand)]
pub enum Policy {
    /// Check that the policy is consistent and that every month stays within its caps.
    Check,
    /// Explain the policy in plain words and figures.
    Explain,
    /// Show the changes from the policy recorded in the ledger, and who has to approve them.
    Diff,
    /// Approve the current policy, as an officer; needed if it allows more than the previous one.
    Approve(Deciding),
    /// Show how accurate each table would be, and how much of it would be published, at a quarter to four times its price.
    Menu(PlanArguments),
    /// Show the products of each month, and what a month and up to ten years cost a person.
    Calendar,
    /// Find the prices that give tables the accuracy, or the share of published cells, that you want.
    Fit(Fit),
    /// Show how the products share the next month's budget, and how accurate each is expected to be.
    Shares,
    /// Add a product or change its importance, and show the effect on the others.
    Add(shares::Add),
    /// Remove a product, and show the effect on the others.
    Remove(shares::Named),
}

impl Policy {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = policy::Policy::read(&instance)?;
        policy.warnings().for_each(|it| Output::note(&it));
        let dearest =
            MONTHS.into_iter().rev().max_by_key(|it| policy.cost_of(*it).rho).unwrap_or(1);
        let (cost, caps) = (policy.cost_of(dearest), policy.caps);
        let now = current_period(&instance);
        let value = json!({
            "floor": policy.floor.people(),
            "hash": policy.hash,
            "caps": { "rho": caps.rho.to_string(), "delta": caps.delta.to_string() },
            "month": { "rho": cost.rho.to_string(), "delta": cost.delta.to_string() },
            "products": policy.products.iter().map(|it| it.product.name).collect::<Vec<_>>(),
        });
        match self {
            Self::Menu(of) => of.menu(&instance, &policy, output),
            Self::Shares => shares::show(&instance, &policy, output),
            Self::Add(of) => of.run(&instance, &policy, output),
            Self::Remove(of) => of.remove(&instance, &policy, output),
            Self::Calendar => calendar::show(&policy, output),
            Self::Fit(of) => of.run(&instance, &policy, output),
            Self::Check => output.result(&value, || {
                format!(
                    "the policy is valid: the most expensive month, with {} products, costs rho {} of {} and delta {} of {}; {} is \
                     reserved for questions",
                    policy.due(dearest).count(),
                    cost.rho,
                    caps.rho,
                    cost.delta,
                    caps.delta,
                    policy.reserve.rho
                )
            }),
            Self::Diff => diff(&instance, &policy, output),
            Self::Approve(deciding) => {
                deciding.approve((&instance, &policy), Proposal::Policy, output)
            }
            Self::Explain => {
                let history = engine::run::read_ledger(&instance)?;
                let priced = engine::run::priced((&instance, &policy, &history), now, None)?;
                let text = policy::explain(&priced, now)?;
                output.result(&json!({ "policy": value, "text": text }), || text.clone())
            }
        }
    }
}

/// What a policy changes.
fn diff(instance: &Instance, policy: &policy::Policy, output: &Output) -> Result<()> {
    let (found, effect) = difference(instance, policy)?;
    let mut value = json!(found);
    value["effect"] = json!(effect);
    let (changes, missing) = (&found.changes, found.approvals_missing);
    output.result(&value, || match (&found.before, changes.is_empty()) {
        (None, _) if missing > 0 => {
            format!("the first policy has caps above every preset; approvals missing: {missing}")
        }
        (None, _) => "no policy was recorded yet: the first charge records this one".to_owned(),
        (Some(_), true) => "the policy matches the one recorded in the ledger".to_owned(),
        (Some(_), false) => {
            let approvals = match missing {
                0 => "no approval is missing: the next charge records it",
                1 => "it allows more than before: an officer has to approve it",
                _ => "it allows more than before: two officers have to approve it",
            };
            format!("{}\n\n{approvals}", told(&found, effect.as_ref()))
        }
    })
}
