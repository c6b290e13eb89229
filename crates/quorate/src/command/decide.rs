//! The commands that record decisions: releases proposed, approved, published and withdrawn, agreements and policies approved.
//!
//! An officer enters the password; the ledger keeps who, when, why and the digest of what was approved.

use access::{Accounts, DISCLOSURE, Happened, Officer};
use clap::Args;
use engine::run::{
    PolicyDifference, PolicyEffect, Program, Proposal, Run, all_lives, all_notices, of_access,
    read_ledger,
};
use error::Result;
use planning::policy::{Policy, figures, lines};
use publication::{Days, Period};
use serde_json::json;
use server::mirror::recall;
use vault::instance::Instance;

use crate::command::user::{accounts, officer};
use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;

/// The officer who decides, and why.
#[derive(Args)]
pub struct Deciding {
    /// The officer; the password is prompted for, or read from the first line of standard input.
    #[arg(long, value_name = "NAME")]
    pub by: String,
    /// The reason; it is recorded in the ledger, where auditors read it. Do not name people.
    #[arg(long, value_name = "TEXT")]
    pub reason: String,
}

/// What to propose.
#[derive(Args)]
pub struct Propose {
    /// The product.
    product: String,
    /// The period, e.g. 2026-10.
    #[arg(long)]
    period: String,
    /// Measure again, even if a release for the same days exists.
    #[arg(long)]
    correct: bool,
    /// Accept a month with fewer days than the policy asks for.
    #[arg(long)]
    partial: bool,
}

/// A proposal or a release, and who decides.
#[derive(Args)]
pub struct Named {
    /// Its id, as `quorate release propose` or `quorate release list` shows it.
    id: String,
    #[command(flatten)]
    deciding: Deciding,
}

impl Propose {
    pub fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let period: Period = self.period.parse()?;
        let proposed = |run: Run<'_>| {
            Run { partial: self.partial, ..run }.propose(&self.product, period, self.correct)
        };
        let (step, plan) = with_run(instance, policy, proposed)?;
        let (cost, id) = (plan.cost()?, &step.of);
        let lines = lines(&plan, None, None)?;
        let days = Days::of(&plan.snapshot, &self.period).map(|it| it.to_string());
        let value = json!({
            "id": id, "plan": step.hash, "days": days, "rho": cost.rho.to_string(), "delta": cost.delta.to_string(),
        });
        output.result(&value, || {
            format!(
                "{id}: proposed{}; nobody was counted, nothing was charged\n{}  cost rho {}, delta {}\nnext: quorate \
                 release approve {id} --by OFFICER --reason TEXT",
                days.map_or_default(|it| format!(" for {it}")),
                figures(&lines),
                cost.rho,
                cost.delta
            )
        })
    }
}

impl Named {
    /// Approves it.
    pub fn approve(&self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        self.deciding.approve((instance, policy), Proposal::Release(&self.id), output)
    }

    /// Publishes a held release.
    pub fn publish(&self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let accounts = accounts(instance)?;
        let officer = officer(&accounts, &self.deciding.by)?;
        let decided = (&officer, self.deciding.reason.as_str());
        let life = with_run(instance, policy, |run| run.publish(&self.id, decided))?;
        note(&accounts, Happened::Published, &officer, &self.id)?;
        output.result(&life, || {
            format!(
                "{}: published\n  {}",
                self.id,
                instance.releases_dir().join(&self.id).display()
            )
        })?;
        owed(instance, policy, &self.id)
    }

    /// Takes a published or held release back.
    pub fn withdraw(&self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let accounts = accounts(instance)?;
        let officer = officer(&accounts, &self.deciding.by)?;
        let decided = (&officer, self.deciding.reason.as_str());
        let all = with_run(instance, policy, |run| run.withdraw(&self.id, decided))?;
        let recalled = recall(instance);
        note(&accounts, Happened::Withdrawn, &officer, &all.join(", "))?;
        let earlier: Vec<&String> = all.iter().filter(|it| **it != self.id).collect();
        let is_answer = all_lives(&*read_ledger(instance)?).iter().all(|it| it.id != self.id);
        output.result(&json!({ "withdrawn": self.id, "with": earlier }), || {
            let own = format!("{}: withdrawn; its files are removed, its charge stays", self.id);
            let why = if is_answer {
                "it repeats these figures"
            } else {
                "it was superseded and must not become current again"
            };
            earlier
                .iter()
                .fold(own, |text, it| format!("{text}\n{it}: withdrawn too, because {why}"))
        })?;
        all.iter().try_for_each(|it| owed(instance, policy, it))?;
        recalled.map(drop)
    }
}

impl Deciding {
    /// Notes that the officer approves something.
    pub fn approve(
        &self,
        (instance, policy): (&Instance, &Policy),
        subject: Proposal<'_>,
        output: &Output,
    ) -> Result<()> {
        // What is shown before the password is what is signed, whatever happens to the files meanwhile.
        match subject {
            Proposal::Policy => {
                let (found, effect) = difference(instance, policy)?;
                let caps = format!("caps of rho {} a month", policy.caps.rho);
                let changes =
                    if found.before.is_some() { told(&found, effect.as_ref()) } else { caps };
                Output::note(&format!("you approve this policy:\n{changes}"));
            }
            Proposal::Agreement(it) => {
                let outlook = with_run(instance, policy, |run| query::outlook(&run, it))?;
                let text = it.text.trim_end();
                Output::note(&format!("you approve this agreement:\n{text}\n\n{outlook}"));
                // An agreement that was written by hand may lack it.
                if !DISCLOSURE.lines().all(|line| text.contains(line)) {
                    Output::note(DISCLOSURE);
                }
            }
            Proposal::Thaw(it) => Output::note(&format!("you end this freeze: {}", it.reason)),
            Proposal::Release(id) => {
                if let Some(plan) = with_run(instance, policy, |run| run.explain_proposal(id))? {
                    Output::note(&format!("you approve this plan:\n{plan}"));
                }
            }
        }
        let accounts = accounts(instance)?;
        let officer = officer(&accounts, &self.by)?;
        let approve = |run: Run<'_>| run.approve(subject, (&officer, &self.reason));
        let approved = with_run(instance, policy, approve)?;
        let (of, approvals) = (&approved.step.of, approved.approvals);
        note(&accounts, Happened::Approved, &officer, of)?;
        let value = json!({ "approved": of, "hash": approved.step.hash, "approvals": approvals });
        output.result(&value, || match (subject, approvals) {
            (Proposal::Thaw(_), 1) => {
                format!("{of}: still frozen, until a second officer thaws it")
            }
            (Proposal::Thaw(_), _) => format!("{of}: this freeze has ended; `quorate mirror` or the next run fills a copy in PostgreSQL again"),
            (_, 1) => format!("{of}: approved by one officer"),
            (_, more) => format!("{of}: approved by {more} officers"),
        })
    }
}

/// Does something with a run that says when it waits.
pub fn with_run<T>(
    instance: &Instance,
    policy: &Policy,
    act: impl FnOnce(Run<'_>) -> Result<T>,
) -> Result<T> {
    let code_hash = code_hash()?;
    act(Run {
        waiting: &waiting,
        ..Run::new(instance, policy, Program { name: PROGRAM, digest: &code_hash })?
    })
}

/// Writes an officer's decision into the trail.
pub fn note(accounts: &Accounts, happened: Happened, officer: &Officer, what: &str) -> Result<()> {
    let name = Some(officer.name().as_str());
    accounts.trail().note(happened, name, None, Some(what)).map_err(of_access)
}

/// Says which notice the publication or withdrawal of a release has caused, if any.
pub fn owed(instance: &Instance, policy: &Policy, id: &str) -> Result<()> {
    let all = all_notices(&*read_ledger(instance)?);
    let Some(notice) =
        all.iter().rfind(|it| it.superseded_by.as_deref().unwrap_or(&it.release) == id)
    else {
        return Ok(());
    };
    let owed = with_run(instance, policy, |run| run.owed(notice))?;
    if !owed.is_empty() {
        Output::note(&format!(
            "notice to {}: {notice}; `quorate release notices` has their addresses",
            owed.join(", ")
        ));
    }
    Ok(())
}

/// How a policy differs from the one in the ledger, and what that means for people.
pub fn difference(
    instance: &Instance,
    policy: &Policy,
) -> Result<(PolicyDifference, Option<PolicyEffect>)> {
    with_run(instance, policy, |run| Ok((run.policy_difference()?, run.policy_effect()?)))
}

/// The same in words. Without values, the difference says why there are none.
pub fn told(found: &PolicyDifference, effect: Option<&PolicyEffect>) -> String {
    let Some(effect) = effect else { return found.changes.join("\n") };
    let rest = found.changes.iter().filter(|_| effect.values.is_empty());
    rest.fold(effect.to_string(), |text, it| format!("{text}\n{it}"))
}
