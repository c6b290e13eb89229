//! The officer's other pages: the policy and its difference, the budget over time, people's requests, and freezes.

use access::{Act, Agreements};
use axum::Extension;
use engine::run::{Program, Run, of_access};
use error::Result;
use ledger::Record;
use planning::policy::{Policy, explain};
use publication::Period;
use serde_json::json;

use super::shown::paged;
use crate::page::{Answer, Page};
use crate::page_request::RequestExtension;

/// Does work under the policy files as they are written now, which may differ from those that the server read.
///
/// # Errors
/// `P…` for invalid files; any error of `work`.
pub fn with_written<T>(run: &Run<'_>, work: impl FnOnce(&Run<'_>) -> Result<T>) -> Result<T> {
    let policy = Policy::read(run.instance)?;
    if policy.hash == run.policy.hash {
        return work(run);
    }
    let program = Program { name: run.program, digest: run.code_hash };
    work(&Run { clock: run.clock, ..Run::new(run.instance, &policy, program)? })
}

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.acting(Act::Approve, |page_request, served| {
        with_written(served, |run| {
            let month = Period::of(run.instance.zone().to_datetime(page_request.now()).date());
            Ok(json!({
                "difference": run.policy_difference()?, "effect": run.policy_effect()?,
                "explained": explain(run.policy, month)?,
                "safes": run.policy.safeguards.five_safes(), "is_served": run.policy.hash == served.policy.hash,
            }))
        })
    });
    Ok(Page::new("policy.html", values.await?))
}

pub async fn budget(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.acting(Act::Approve, |page_request, run| {
        let history = run.history()?;
        let month = |period: &String| {
            let products = history.spending(period, |it| !it.subject.is_question()).most(None).rho;
            let spent = history.spent(period).rho;
            json!({
                "period": period, "spent": spent.to_string(), "products": products.to_string(),
                "questions": spent.checked_sub(products).unwrap_or_default().to_string(),
            })
        };
        let charges = history.entries().iter().rev().filter_map(|entry| match &entry.record {
            Record::Charge(it) => Some((&entry.at, it.subject.name(), &it.period, &it.partner, &it.rho)),
            _ => None,
        });
        Ok(json!({
            "cap": run.policy.caps.rho.to_string(), "charges": paged(page_request, &charges.collect::<Vec<_>>()),
            "months": history.periods().iter().rev().map(month).collect::<Vec<_>>(),
        }))
    });
    Ok(Page::new("budget.html", values.await?))
}

pub async fn requests(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.acting(Act::Approve, |page_request, run| {
        let mut all = vault::requests::list(run.instance)?;
        all.reverse();
        Ok(json!({ "requests": paged(page_request, &all) }))
    });
    Ok(Page::new("requests.html", values.await?))
}

pub async fn freeze(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.acting(Act::Approve, |_, run| {
        let history = run.history()?;
        let decisions = history.decisions();
        let frozen = decisions.frozen().map(|it| {
            let partner = it.of.strip_prefix("partner ");
            json!({ "partner": partner, "reason": it.reason, "approvals": decisions.approvals_of(it) })
        });
        // A partner whose agreement is invalid can be frozen too.
        let files = Agreements::of(&run.instance.root).all().map_err(of_access)?;
        let partners = files.iter().filter_map(|it| it.0.file_stem()?.to_str());
        Ok(json!({ "frozen": frozen.collect::<Vec<_>>(), "partners": partners.collect::<Vec<_>>() }))
    });
    Ok(Page::new("freeze.html", values.await?))
}
