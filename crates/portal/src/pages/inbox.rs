//! What waits for an officer, and the values of a held release next to those of the release before it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use access::{Act, Clients};
use axum::Extension;
use axum::extract::Path;
use axum::response::Response;
use engine::run::{Compared, Life, Recipient, Review, Run, lives, of_access};
use error::Result;
use publication::{ALL, Manifest};
use serde::Serialize;
use serde_json::{Value, json};

use super::shown::paged;
use crate::page::{Answer, HTML, Page, Refusal, attachment};
use crate::page_request::{PageRequest, RequestExtension};

/// The cells of one table of a held release, and its change.
#[derive(Default, Serialize)]
struct Total {
    cells: usize,
    people: i64,
    /// The sums of the cells that both releases publish.
    now: i64,
    before: i64,
}

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    let inbox = page_request.acting(Act::Approve, |page_request, run| {
        let lives = lives(&*run.history()?);
        let published: Vec<&Life> = lives.iter().rev().filter(|it| it.is_readable()).collect();
        // Proposals are priced under the policy files as they are now, as the next run will do.
        let (inbox, evidence, cap, effect) = super::policy::with_written(run, |run| {
            Ok((run.inbox()?, evidence(run)?, run.policy.caps.rho.to_string(), run.policy_effect()?))
        })?;
        let told = |it: &Recipient| {
            let own = Clients::of(&run.instance.root).to_approve(&it.partner).map_err(of_access)?;
            Ok(json!({ "outlook": query::outlook(run, &own)?, "terms": super::terms::of(run, &own) }))
        };
        let agreements = inbox.agreements.iter().map(told).collect::<Result<Vec<_>>>()?;
        let mut briefs = super::event_briefs::for_officers(run)?;
        briefs.retain(|it| it["stage"] == "waiting");
        Ok(json!({
            "areas": super::area::approval::count(run.instance)?,
            "inbox": inbox, "evidence": evidence, "cap": cap, "effect": effect, "agreements": agreements, "briefs": briefs,
            "published": paged(page_request, &published),
            "done": super::decision::Step::named(page_request.field("done")),
        }))
    });
    Ok(Page::new("inbox.html", inbox.await?))
}

/// The summary of the newest evidence, or what is wrong with it.
fn evidence(run: &Run<'_>) -> Result<Value> {
    let current = run.evidence()?;
    let found = current
        .found
        .map(|it| json!({ "summary": it.evidence.summary, "expires": it.evidence.expires }));
    Ok(json!({ "found": found, "problem": current.problem.map(|it| it.to_string()) }))
}

pub async fn evidence_file(Extension(page_request): RequestExtension) -> Answer<Response> {
    let found = page_request.acting(Act::Approve, |_, run| {
        super::policy::with_written(run, |run| Ok(run.evidence()?.found))
    });
    Ok(attachment("evidence.html", HTML, found.await?.ok_or_else(Refusal::not_found)?.html))
}

pub async fn review(Extension(page_request): RequestExtension, Path(id): Path<String>) -> Answer {
    let user = page_request.login()?.user.clone();
    let review = page_request.acting(Act::Approve, move |page_request, run| {
        let officer = page_request.portal.service.accounts().signed_in(&user).map_err(of_access)?;
        let review = run.review(&id, &officer)?;
        let mut shown = reviewed(page_request, &review);
        let refusal = run.check_not_outdated(&review.publication.manifest).err();
        shown["is_outdated"] = json!(refusal.is_some_and(|refusal| refusal.reason().is_some()));
        shown["evidence"] = super::policy::with_written(run, evidence)?;
        Ok(shown)
    });
    Ok(Page::new("review.html", review.await?))
}

fn reviewed(page_request: &PageRequest, review: &Review) -> Value {
    let (manifest, keys) = (&review.publication.manifest, &review.publication.sheet.keys);
    let mut rows = review.rows();
    let mut tables = BTreeMap::<String, Total>::new();
    for row in &rows {
        let total = tables.entry(row.level.clone()).or_default();
        total.cells += 1;
        total.people += row.people;
        total.now += row.before.map_or(0, |_| row.people);
        total.before += row.before.unwrap_or_default();
    }
    rows.sort_by_key(|it| Reverse((it.before.map(|before| (it.people - before).abs()), it.people)));
    let shown = |row: &Compared| {
        let labels = keys.iter().zip(&row.labels).filter(|it| it.1 != ALL);
        let labels = labels.map(|(key, code)| {
            json!({ "key": key.name(), "code": code, "name": page_request.portal.gazetteer.name(*key, code) })
        });
        json!({ "labels": labels.collect::<Vec<_>>(), "value": row.people, "lo": row.lo, "hi": row.hi, "before": row.before })
    };
    let page = paged(page_request, &rows);
    let previous = review.previous.as_ref().map(|it| &it.manifest);
    let before = |it: &Manifest| json!({ "id": it.id, "methods": manifest.method_change(it), "is_comparable": have_equal_days(it, manifest) });
    json!({
        "life": review.life, "previous": previous.map(before), "tables": tables,
        "words": super::shown::words(&manifest.product),
        "epsilon": manifest.epsilon, "delta": manifest.epsilon_delta,
        "cells": [manifest.cells_released, manifest.cells_measured()],
        "least": rows.iter().map(|it| it.people).min(), "least_allowed": manifest.floor,
        "rows": page.rows.iter().map(shown).collect::<Vec<_>>(), "page": page.page, "pages": page.pages,
    })
}

/// Whether both releases are of whole months or of equally many days: more days include more people.
fn have_equal_days(first: &Manifest, second: &Manifest) -> bool {
    first.days().zip(second.days()).is_none_or(|(first, second)| {
        first.loaded == second.loaded || first.loaded == first.of && second.loaded == second.of
    })
}
