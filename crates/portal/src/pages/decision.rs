//! An officer's decision: one page says what it does, and takes a reason and the officer's password.
//!
//! The password is asked for again, as on the command line: whoever has an officer's browser, or edits the identity
//! provider's file, still approves nothing. A freeze asks for none, because it must be quick and only stops things.

use std::sync::Arc;

use access::{Act, Agreement, Clients, Happened, Officer};
use axum::Extension;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use engine::run::{Proposal, Run, freeze, of_access, record_freezes};
use error::Result;
use serde::Serialize;
use serde_json::{Value, json};
use server::mirror::recall;

use super::policy::with_written;
use crate::door::{self, Demo};
use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};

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
    DeclineClient,
    Brief,
    StopBrief,
}

impl Step {
    pub fn named(name: &str) -> Option<Self> {
        serde_json::from_value(name.into()).ok()
    }
}

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    form(&page_request).await
}

async fn form(page_request: &Arc<PageRequest>) -> Answer {
    let values = page_request.acting(Act::Approve, |page_request, run| {
        let Some(step) = Step::named(page_request.field("step")) else { return Ok(None) };
        let (seen, mut values) = under(run, step, |run| {
            let subject = Subject::read(run, step, page_request.field("id"))?;
            Ok((subject.digest(run), subject.shown(run, (step, page_request.field("id")))?))
        })?;
        values["step"] = json!(step);
        values["seen"] = json!(seen);
        for field in ["id", "reason"] {
            values[field] = page_request.field(field).into();
        }
        let is_guest = page_request
            .login
            .as_ref()
            .is_some_and(|it| Demo::USERS.contains(&it.user.name.as_str()));
        values["demo_password"] =
            json!(door::near(page_request).filter(|_| is_guest).map(|it| &it.password));
        Ok(Some(values))
    });
    Ok(Page::new("decision.html", values.await?.ok_or_else(Refusal::not_found)?))
}

/// What a decision is about, as it is now. It is read once for each request: what is compared with the page is signed.
enum Subject {
    Policy,
    Agreement(Box<Agreement>),
    Freeze(ledger::Step),
    /// Its id says all: a plan, a release, a brief, or a partner.
    Named,
}

impl Subject {
    fn read(run: &Run<'_>, step: Step, id: &str) -> Result<Self> {
        Ok(match step {
            Step::Policy => Self::Policy,
            Step::Agreement | Step::DeclineClient => Self::Agreement(Box::new(
                Clients::of(&run.instance.root).to_approve(id).map_err(of_access)?,
            )),
            Step::Thaw => Self::Freeze(run.freeze_of(partner(id))?),
            _ => Self::Named,
        })
    }

    /// The digest that the form carries.
    fn digest(&self, run: &Run<'_>) -> Option<String> {
        match self {
            Self::Policy => Some(run.policy.hash.clone()),
            Self::Agreement(it) => Some(it.digest()),
            Self::Freeze(it) => Some(it.hash.clone()),
            Self::Named => None,
        }
    }

    /// What the officer reads before deciding.
    fn shown(self, run: &Run<'_>, (step, id): (Step, &str)) -> Result<Value> {
        Ok(match self {
            Self::Policy => match run.policy_effect()? {
                Some(effect) => json!({ "effect": effect }),
                None => json!({ "text": run.policy_difference()?.changes.join("\n") }),
            },
            Self::Agreement(it) => json!({
                "outlook": query::outlook(run, &it)?, "agreement": super::terms::of(run, &it), "file": it.text,
                "before": run.agreement_before(&it)?.map(|it| super::terms::of(run, &it)),
            }),
            Self::Named if matches!(step, Step::Brief | Step::StopBrief) => {
                json!({ "asked": super::event_briefs::for_officers(run)?.into_iter().find(|it| it["id"] == id) })
            }
            Self::Freeze(it) => json!({ "text": it.reason }),
            Self::Named if step == Step::Approve => json!({ "text": run.explain_proposal(id)? }),
            Self::Named => json!({}),
        })
    }
}

fn partner(id: &str) -> Option<&str> {
    Some(id).filter(|it| !it.is_empty())
}

/// Works under the policy files as they are now where a step depends on them; a freeze must work even if they are invalid.
fn under<T>(run: &Run<'_>, step: Step, work: impl FnOnce(&Run<'_>) -> Result<T>) -> Result<T> {
    let is_of_policy = matches!(step, Step::Policy | Step::Approve | Step::Publish);
    if is_of_policy { with_written(run, work) } else { work(run) }
}

pub async fn take(Extension(page_request): RequestExtension) -> Answer<Response> {
    let page = form(&page_request).await?;
    Ok(match confirmed(&page_request).await {
        Ok(()) => {
            Redirect::to(&format!("/inbox?done={}", page_request.field("step"))).into_response()
        }
        Err(refusal) => page.refusing(refusal)?.into_response(),
    })
}

async fn confirmed(page_request: &Arc<PageRequest>) -> Answer<()> {
    let step = Step::named(page_request.field("step")).ok_or_else(Refusal::not_found)?;
    let (service, user) = (page_request.portal.service, page_request.login()?.user.clone());
    if step != Step::Freeze {
        service
            .by_password(
                &page_request.from,
                user.name.to_string(),
                page_request.field("password").to_owned(),
            )
            .await?;
    }
    let is_taken = page_request.acting(Act::Approve, move |page_request, run| {
        let (accounts, id) = (service.accounts(), page_request.field("id"));
        let officer = match step {
            Step::Freeze => accounts.signed_in(&user),
            _ => accounts.confirmed(user.name.as_str(), page_request.field("password")),
        };
        let officer = officer.map_err(of_access)?;
        let deciding = (&officer, page_request.field("reason"));
        let done = under(run, step, |run| {
            let subject = Subject::read(run, step, id)?;
            let is_seen = subject.digest(run).is_none_or(|it| it == page_request.field("seen"));
            is_seen.then(|| decide(run, (step, id, &subject), deciding)).transpose()
        })?;
        if let Some(Some((happened, what))) = &done {
            let (name, from) = (Some(user.name.as_str()), Some(page_request.from.address()));
            accounts.trail().note(*happened, name, from, Some(what)).map_err(of_access)?;
        }
        if matches!(step, Step::Withdraw | Step::Agreement) {
            recall(run.instance)?;
        }
        Ok(done.is_some())
    });
    if is_taken.await? { Ok(()) } else { Err(Refusal::of(StatusCode::CONFLICT, "decide.changed")) }
}

/// Records a decision in the ledger; returns what the audit log is told, as by the command line.
fn decide(
    run: &Run<'_>,
    (step, id, subject): (Step, &str, &Subject),
    by: (&Officer, &str),
) -> Result<Option<(Happened, String)>> {
    let (officer, reason) = by;
    let proposal = match step {
        Step::Publish => return run.publish(id, by).map(|it| Some((Happened::Published, it.id))),
        Step::Withdraw => {
            return run.withdraw(id, by).map(|it| Some((Happened::Withdrawn, it.join(", "))));
        }
        Step::Freeze => {
            freeze(&run.instance.root, partner(id), (Some(officer), reason))?;
            // The copy comes first, because the ledger may have to wait for a release.
            let recalled = recall(run.instance);
            return record_freezes(run.instance, run.clock, run.waiting)
                .and(recalled)
                .map(|_| None);
        }
        Step::Brief => {
            query::event::approve_brief(run, id, officer, reason)?;
            return Ok(Some((Happened::Approved, format!("event brief {id}"))));
        }
        Step::StopBrief => {
            return run
                .stop_brief(id, by)
                .map(|()| Some((Happened::Withdrawn, format!("event brief {id}"))));
        }
        Step::Approve | Step::Agreement | Step::DeclineClient | Step::Policy | Step::Thaw => {
            match subject {
                Subject::Agreement(it) if step == Step::DeclineClient => {
                    run.decline_client(it, officer, reason)?;
                    return Ok(Some((Happened::Withdrawn, format!("proposal of {id}"))));
                }
                Subject::Policy => Proposal::Policy,
                Subject::Agreement(it) => Proposal::Agreement(it),
                Subject::Freeze(it) => Proposal::Thaw(it),
                Subject::Named => Proposal::Release(id),
            }
        }
    };
    run.approve(proposal, by).map(|it| Some((Happened::Approved, it.step.of)))
}
