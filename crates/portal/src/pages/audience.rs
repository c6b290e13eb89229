//! A media planner's pages: the sites and apps of an audience, and the joint reach of a few of them.
//!
//! 1. The form's choices become a [`Target`].
//! 2. `released` looks for its figures in the reader's releases.
//! 3. What they lack becomes a statement, which `question` prices and asks as the console would.
//!
//! Everything here is calculated from published numbers, so it spends no budget of its own.

pub mod joint;
mod menu;
pub mod question;
pub mod ranking;
pub mod released;
mod sheet;
pub mod target;

use std::sync::Arc;

use axum::http::Method;
use axum::response::{IntoResponse, Redirect, Response};
use estimator::Estimate;
use estimator::measure::Unit;
use serde::Serialize;
use serde_json::{Value, json};

use self::question::{Counts, Outcome, Statement};
use self::target::Target;
use crate::brief::{Brief, PageContext};
use crate::cells::Cell;
use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, address};
use crate::source;

/// A site, a category or a set of sites, with those of its figures that are published.
#[derive(Clone, Default, Serialize)]
pub struct Row {
    pub code: String,
    /// A site's name and its category.
    name: String,
    pub category: String,
    people: Option<Cell>,
    /// The percentage of the audience's web users who used it.
    reach: Option<Cell>,
    /// 100 times that, over its reach among everybody.
    index: Option<Cell>,
    /// Of one user, on all loaded days together.
    minutes: Option<Cell>,
    visits: Option<Cell>,
    /// How its people differ from the month before.
    pub change: Value,
    /// What its reach was made from, for an index.
    #[serde(skip)]
    estimated_reach: Option<Estimate>,
}

impl Row {
    fn with_reach(self, reach: Option<Estimate>) -> Self {
        let reach = reach.filter(|reach| reach.value().is_some());
        Self { reach: reach.as_ref().map(Cell::of), estimated_reach: reach, ..self }
    }

    fn of(page_request: &PageRequest, code: &str) -> Self {
        let list = &page_request.portal.service.run().policy.sites;
        let site = list.site_of(code).and_then(|it| list.site(it)).filter(|it| it.domain == code);
        let (name, category) = site.map_or_default(|it| (it.label.clone(), it.category.clone()));
        Self { code: code.to_owned(), name, category, ..Self::default() }
    }
}

/// What the releases say for a page.
struct Draft {
    template: &'static str,
    path: &'static str,
    /// The choices besides the audience, as the page's address has them.
    fields: Vec<(&'static str, String)>,
    values: Value,
    rows: Vec<Row>,
    /// The rows of everybody, on which indices rest.
    everybody: Vec<Row>,
    /// The question for what is missing.
    statement: Option<Statement>,
}

/// Shows a page, saves its table, or pays for its question. `finish` completes the draft, with the answer if there is one.
async fn answer(
    page_request: &Arc<PageRequest>,
    method: &Method,
    draft: fn(&PageContext<'_>, &Target) -> error::Result<Draft>,
    finish: fn(&PageRequest, &mut Draft, Option<&Counts>),
) -> Answer<Response> {
    let drafted = source::reading(page_request, move |page_request, source| {
        let context = PageContext::new(page_request, source)?;
        let Some(target) = Target::of(&context) else { return Ok(None) };
        let (mut draft, figures) = (draft(&context, &target)?, released::sources(&context)?);
        let is_download = source.is_recorded && !page_request.field("csv").is_empty();
        for origin in figures.iter().flat_map(crate::brief::Panel::origins).filter(|_| is_download)
        {
            page_request.portal.service.run().download_rows(&source.partner, &origin.id)?;
        }
        draft.values["target"] = target.shown(&context);
        draft.fields.extend(target::FIELDS.map(|name| (name, page_request.field(name).to_owned())));
        draft.fields.retain(|(_, value)| !value.is_empty());
        draft.values =
            Brief { template: draft.template, values: draft.values, figures, panels: Vec::new() }
                .page(&context)
                .values;
        Ok(Some(draft))
    });
    let unknown = || Refusal::of(axum::http::StatusCode::BAD_REQUEST, "audience.unknown_choice");
    let mut draft = drafted.await?.ok_or_else(unknown)?;
    let own_address =
        address(draft.path, draft.fields.iter().map(|(name, value)| (*name, value.as_str())));
    let (mut refusal, mut outcome) = (None, Outcome::default());
    if let Some(statement) = &draft.statement {
        // Only a form of this server spends budget; a link never does.
        if method == Method::POST {
            match statement.pay(page_request).await {
                Ok(()) => return Ok(Redirect::to(&own_address).into_response()),
                Err(cause) => refusal = Some(cause),
            }
        }
        outcome = statement.look_up(page_request).await?;
    }
    finish(page_request, &mut draft, outcome.counts.as_ref());
    let Draft { template, path, fields, mut values, rows, .. } = draft;
    values["is_answered"] = json!(outcome.counts.is_some());
    if crate::brief::wants_document(page_request) {
        return crate::brief::answer(page_request, move |context| {
            let panels = sheet::panels(&released::sources(context)?, &rows);
            Ok(Some(Brief { template, values, figures: Vec::new(), panels }))
        })
        .await;
    }
    values["has_workbook"] = json!(path == "/audience" && !rows.is_empty());
    if !page_request.field("csv").is_empty() {
        return sheet::download(page_request, &values, &rows);
    }
    values["form"] = json!({ "path": path, "fields": fields, "address": own_address });
    (values["offer"], values["listed"]) =
        (outcome.offer, json!(crate::pages::shown::paged(page_request, &rows)));
    let page = Page::new(template, values);
    Ok(match refusal {
        Some(refusal) => page.refusing(refusal)?.into_response(),
        None => page.into_response(),
    })
}

fn floor(page_request: &PageRequest) -> f64 {
    page_request.portal.service.run().policy.floor.people().into()
}

/// Gives rows the index of their reach, and everybody's time spent unless the audience's own was measured.
fn compare(rows: &mut [Row], everybody: &[Row], has_own_time: bool) {
    let everybody: std::collections::BTreeMap<&str, &Row> =
        everybody.iter().map(|it| (it.code.as_str(), it)).collect();
    for row in rows {
        let Some(all) = everybody.get(row.code.as_str()) else { continue };
        let reaches = row.estimated_reach.as_ref().zip(all.estimated_reach.as_ref());
        row.index = row
            .index
            .take()
            .or_else(|| reaches.map(|(reach, usual)| Cell::of(&reach.over(usual, Unit::Index))));
        if !has_own_time {
            (row.minutes, row.visits) = (all.minutes.clone(), all.visits.clone());
        }
    }
}
