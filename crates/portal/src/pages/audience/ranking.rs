//! The sites and apps, or the categories, that an audience uses: by reach, by index or by time spent.

use std::collections::BTreeSet;

use axum::Extension;
use axum::http::Method;
use axum::response::Response;
use error::Result;
use publication::dimension::Dimension;
use reference::Site;
use serde_json::json;

use super::question::{Counts, Part, Rows, Statement, one_of};
use super::target::Target;
use super::{Draft, Row, compare, released};
use crate::brief::PageContext;
use crate::cells::Cell;
use crate::page::Answer;
use crate::page_request::{PageRequest, RequestExtension};
use crate::pages::shown;

/// The choice of `category` that lists the categories themselves.
const CATEGORIES: &str = "*";

const ORDERS: [&str; 3] = ["reach", "index", "minutes"];

/// How many of everybody's largest sites a question may be about. Each person counts in fewer cells of a short list,
/// so the same price publishes smaller groups.
const LENGTHS: [&str; 4] = ["10", "50", "200", "all"];

/// How many sites of its category stand beside a site.
const RIVALS: usize = 5;

pub async fn show(Extension(page_request): RequestExtension, method: Method) -> Answer<Response> {
    super::answer(&page_request, &method, draft, finish).await
}

fn draft(context: &PageContext<'_>, target: &Target) -> Result<Draft> {
    let (page_request, partner) = (context.page_request, &context.source.partner);
    let sites =
        page_request.portal.service.run().policy.sites.sites.iter().filter(|it| !it.sensitive);
    let categories: BTreeSet<&str> = sites.clone().map(|it| it.category.as_str()).collect();
    let chosen =
        if partner.authority.is_some() { CATEGORIES } else { page_request.field("category") };
    let (by, category) = (
        if chosen == CATEGORIES { Dimension::Category } else { Dimension::Site },
        categories.get(chosen),
    );
    let mut everybody = released::of_everybody(context, by)?;
    let mut rows = if target.is_everybody() {
        everybody.clone()
    } else {
        released::rows(context, by, target)?
    };
    for list in [&mut rows, &mut everybody] {
        list.retain(|it| category.is_none_or(|own| it.category == *own));
    }
    let asks = shown::chosen(&["", "people", "time"], page_request.field("ask"), "");
    rank(&mut everybody, "");
    let is_shorter = |it: &&str| it.parse().ok().is_none_or(|own: usize| own < everybody.len());
    let lengths: Vec<&str> = LENGTHS.into_iter().rev().filter(is_shorter).collect();
    let length = shown::chosen(&lengths, page_request.field("top"), "50");
    let statement = (rows.is_empty() || !asks.is_empty()).then(|| {
        let (groups, condition) = if let Ok(most) = length.parse() {
            let largest: Vec<&str> =
                everybody.iter().take(most).map(|it| it.code.as_str()).collect();
            (most, Some(one_of(by.name(), &largest)))
        } else if let Some(own) = category {
            (sites.filter(|it| it.category == *own).count(), Some(one_of("category", &[own])))
        } else {
            (if by == Dimension::Site { sites.count() } else { categories.len() }, None)
        };
        let mut statement = Statement::new(context, target);
        (statement.has_time, statement.groups) = (asks == "time", groups.try_into().ok());
        statement.add(Part::People, Rows::By(by.name()), condition.as_ref());
        if everybody.is_empty() && !target.is_everybody() && partner.places.is_none() {
            statement.add(Part::AllBase, Rows::Total(""), None);
            statement.add(Part::AllPeople, Rows::By(by.name()), condition.as_ref());
        }
        statement
    });
    let order = shown::chosen(&ORDERS, page_request.field("order"), "");
    let explorer = released::in_explorer(context, by, category.unwrap_or(&""), target);
    Ok(Draft {
        template: "audience.html",
        path: "/audience",
        fields: [
            ("category", chosen),
            ("order", order),
            ("ask", asks),
            ("top", page_request.field("top")),
        ]
        .map(|(name, value)| (name, value.to_owned()))
        .into(),
        values: json!({ "explorer": explorer, "by": by.name(), "category": category, "categories": categories, "order": order, "orders": ORDERS, "asks": asks, "length": length, "lengths": lengths }),
        rows,
        everybody,
        statement,
    })
}

fn finish(page_request: &PageRequest, draft: &mut Draft, counts: Option<&Counts>) {
    let has_own_time = counts.is_some() && page_request.field("ask") == "time";
    if let Some(counts) = counts {
        draft.rows = counts.rows(page_request, Part::People, Part::Base);
        draft.everybody.extend(counts.rows(page_request, Part::AllPeople, Part::AllBase));
    }
    compare(&mut draft.rows, &draft.everybody, has_own_time);
    if draft.values["target"]["is_everybody"] == true {
        draft.rows.iter_mut().for_each(|it| it.index = None);
    }
    rank(&mut draft.rows, shown::chosen(&ORDERS, page_request.field("order"), ""));
    // A large site can be hidden to protect a small group, and a ranking without it would mislead.
    let listed: BTreeSet<&str> = draft.rows.iter().map(|it| it.code.as_str()).collect();
    rank(&mut draft.everybody, "");
    let absent: Vec<&str> = draft
        .everybody
        .iter()
        .map(|it| it.code.as_str())
        .filter(|it| !listed.contains(it))
        .collect();
    (draft.values["absent"], draft.values["has_own_time"]) = (json!(absent), json!(has_own_time));
}

/// Puts the largest first, and those that lack the figure last, by their people.
fn rank(rows: &mut [Row], order: &str) {
    let value = |cell: &Option<Cell>| cell.as_ref().and_then(|it| it.value);
    let reach_per_person = rows.iter().find_map(|it| Some(value(&it.reach)? / value(&it.people)?));
    let size = |row: &Row| {
        let figure = match order {
            // The reach of the very largest may be withheld, and they still belong on top.
            "reach" => value(&row.reach).or_else(|| Some(value(&row.people)? * reach_per_person?)),
            "index" => value(&row.index),
            "minutes" => value(&row.minutes),
            _ => None,
        };
        [figure, value(&row.people)]
    };
    rows.sort_by(|one, other| {
        size(other).partial_cmp(&size(one)).unwrap_or(std::cmp::Ordering::Equal)
    });
}

/// Some sites among the largest of the first one's category.
pub fn rivals(context: &PageContext<'_>, sites: &[&Site]) -> Result<Vec<Row>> {
    let (mut all, mut rows) = (released::of_everybody(context, Dimension::Site)?, Vec::new());
    rank(&mut all, "");
    for row in all {
        let is_rival =
            rows.len() < RIVALS && sites.first().is_some_and(|it| it.category == row.category);
        if is_rival || sites.iter().any(|it| it.domain == row.code) {
            rows.push(row);
        }
    }
    Ok(rows)
}
