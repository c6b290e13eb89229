//! An officer's decision: one page says what it does, and takes a reason and the officer's password.
//!
//! The password is asked for again, as on the command line: whoever has an officer's browser, or edits the identity
//! provider's file, still approves nothing. A freeze asks for none, because it must be quick and only stops things.

use std::sync::Arc;

use access::{Act, Agreement, Agreements, Happened, Officer};
use axum::Extension;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use engine::Result;
use engine::policy::Policy;
use engine::run::{Proposal, Run, freeze, of_access, record_freezes};
use serde::Serialize;
use serde_json::{Value, json};
use server::mirror::recall;

use super::policy::with_written;
use crate::page::{Answer, Page, Refusal};
use crate::visit::{Visit, Visiting};

/// What an officer decides.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    Approve,
    Publish,
    Withdraw,
    Agreement,
    Policy,
    Freeze,
    Thaw,
}

impl Step {
    pub fn named(name: &str) -> Option<Self> {
        serde_json::from_value(name.into()).ok()
    }
}

pub async fn show(Extension(visit): Visiting) -> Answer {
    form(&visit).await
}

async fn form(visit: &Arc<Visit>) -> Answer {
    let values = visit.acting(Act::Approve, |visit, run| {
        let Some(step) = Step::named(visit.field("step")) else { return Ok(None) };
        let (seen, text) = written(run, step, visit.field("id"))?.unzip();
        Ok(Some(json!({
            "step": step, "id": visit.field("id"), "reason": visit.field("reason"), "seen": seen, "text": text,
        })))
    });
    Ok(Page::new("decision.html", values.await?.ok_or_else(Refusal::not_found)?))
}

/// The digest and the content of a file that is approved as it is written now.
fn written(run: &Run<'_>, step: Step, id: &str) -> Result<Option<(String, Value)>> {
    Ok(match step {
        Step::Policy => {
            let policy = Policy::read(run.instance)?;
            let before = run.history()?.decisions().policy().map(str::to_owned);
            let changes = before.map(|it| policy.changes(run.instance, &it).join("\n"));
            Some((policy.hash, json!(changes)))
        }
        Step::Agreement => {
            let agreement = agreement(run, id)?;
            Some((agreement.digest(), json!(agreement.text)))
        }
        _ => None,
    })
}

fn agreement(run: &Run<'_>, partner: &str) -> Result<Agreement> {
    Agreements::of(&run.instance.root).get(partner).map_err(of_access)
}

pub async fn take(Extension(visit): Visiting) -> Answer<Response> {
    let page = form(&visit).await?;
    Ok(match confirmed(&visit).await {
        Ok(()) => Redirect::to(&format!("/inbox?done={}", visit.field("step"))).into_response(),
        Err(refusal) => page.refusing(refusal)?.into_response(),
    })
}

async fn confirmed(visit: &Arc<Visit>) -> Answer<()> {
    let step = Step::named(visit.field("step")).ok_or_else(Refusal::not_found)?;
    let (service, user) = (visit.portal.service, visit.login()?.user.clone());
    if step != Step::Freeze {
        service
            .by_password(&visit.from, user.name.to_string(), visit.field("password").to_owned())
            .await?;
    }
    let is_taken = visit.acting(Act::Approve, move |visit, run| {
        let (accounts, id) = (service.accounts(), visit.field("id"));
        let officer = match step {
            Step::Freeze => accounts.signed_in(&user),
            _ => accounts.confirmed(user.name.as_str(), visit.field("password")),
        };
        let officer = officer.map_err(of_access)?;
        let deciding = (&officer, visit.field("reason"));
        let decided = |run: &Run<'_>| {
            // The file is read once: what is compared with the page is what is signed.
            let agreement = (step == Step::Agreement).then(|| agreement(run, id)).transpose()?;
            let digest = agreement.as_ref().map(Agreement::digest);
            let digest = digest.or_else(|| (step == Step::Policy).then(|| run.policy.hash.clone()));
            let is_seen = digest.is_none_or(|it| it == visit.field("seen"));
            is_seen.then(|| decide(run, (step, id, agreement.as_ref()), deciding)).transpose()
        };
        // A freeze must work even if the policy files are invalid.
        let is_of_policy = matches!(step, Step::Policy | Step::Approve | Step::Publish);
        let done = if is_of_policy { with_written(run, decided) } else { decided(run) }?;
        if let Some(Some((happened, what))) = &done {
            let (name, from) = (Some(user.name.as_str()), Some(visit.from.address()));
            accounts.trail().note(*happened, name, from, Some(what)).map_err(of_access)?;
        }
        if step == Step::Withdraw {
            recall(run.instance)?;
        }
        Ok(done.is_some())
    });
    if is_taken.await? { Ok(()) } else { Err(Refusal::of(StatusCode::CONFLICT, "decide.changed")) }
}

/// Records a decision in the ledger; returns what the audit log is told, as by the command line.
fn decide(
    run: &Run<'_>,
    (step, id, agreement): (Step, &str, Option<&Agreement>),
    by: (&Officer, &str),
) -> Result<Option<(Happened, String)>> {
    let partner = Some(id).filter(|it| !it.is_empty());
    let proposal = match step {
        Step::Publish => return run.publish(id, by).map(|it| Some((Happened::Published, it.id))),
        Step::Withdraw => {
            return run.withdraw(id, by).map(|it| Some((Happened::Withdrawn, it.join(", "))));
        }
        Step::Freeze => {
            freeze(&run.instance.root, partner, (Some(by.0), by.1))?;
            // The copy comes first, because the ledger may have to wait for a release.
            let recalled = recall(run.instance);
            return record_freezes(run.instance, run.clock, run.waiting)
                .and(recalled)
                .map(|_| None);
        }
        Step::Approve | Step::Agreement => {
            agreement.map_or(Proposal::Release(id), Proposal::Agreement)
        }
        Step::Policy => Proposal::Policy,
        Step::Thaw => Proposal::Thaw(partner),
    };
    run.approve(proposal, by).map(|it| Some((Happened::Approved, it.step.of)))
}
