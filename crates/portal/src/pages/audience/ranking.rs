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
use crate::brief::Shelf;
use crate::page::Answer;
use crate::pages::{shown, site};
use crate::visit::{Visit, Visiting};

/// The choice of `category` that lists the categories themselves.
const CATEGORIES: &str = "*";

const ORDERS: [&str; 3] = ["reach", "index", "minutes"];

/// How many sites of its category stand beside a site.
const RIVALS: usize = 5;

pub async fn show(Extension(visit): Visiting, method: Method) -> Answer<Response> {
    super::answer(&visit, &method, draft, finish).await
}

fn draft(shelf: &Shelf<'_>, target: &Target) -> Result<Draft> {
    let (visit, partner) = (shelf.visit, &shelf.source.partner);
    let sites = visit.portal.service.run().policy.sites.sites.iter().filter(|it| !it.sensitive);
    let categories: BTreeSet<&str> = sites.map(|it| it.category.as_str()).collect();
    let chosen = if partner.authority.is_some() { CATEGORIES } else { visit.field("category") };
    let (by, category) = (
        if chosen == CATEGORIES { Dimension::Category } else { Dimension::Site },
        categories.get(chosen),
    );
    let mut everybody = released::of_everybody(shelf, by)?;
    let mut rows =
        if target.is_everybody() { everybody.clone() } else { released::rows(shelf, by, target)? };
    for list in [&mut rows, &mut everybody] {
        list.retain(|it| category.is_none_or(|own| it.category == *own));
    }
    let asks = shown::chosen(&["", "people", "time"], visit.field("ask"), "");
    let statement = (rows.is_empty() || !asks.is_empty()).then(|| {
        let (mut statement, condition) =
            (Statement::new(shelf, target), category.map(|it| one_of("category", &[it])));
        let mut parts = vec![Part::People];
        if asks == "time" {
            parts.extend([Part::Minutes, Part::Visits]);
        }
        if everybody.is_empty() && !target.is_everybody() && partner.places.is_none() {
            statement.add(Part::AllBase, Rows::Total(""), None);
            parts.push(Part::AllPeople);
        }
        for part in parts {
            statement.add(part, Rows::By(by.name()), condition.as_ref());
        }
        statement
    });
    let order = shown::chosen(&ORDERS, visit.field("order"), "");
    Ok(Draft {
        template: "audience.html",
        path: "/audience",
        fields: [("category", chosen), ("order", order), ("ask", asks)]
            .map(|(name, value)| (name, value.to_owned()))
            .into(),
        values: json!({ "by": by.name(), "category": category, "categories": categories, "order": order, "orders": ORDERS, "asks": asks }),
        rows,
        everybody,
        statement,
    })
}

fn finish(visit: &Visit, draft: &mut Draft, counts: Option<&Counts>) {
    let has_own_time = counts.is_some() && visit.field("ask") == "time";
    if let Some(counts) = counts {
        draft.rows = counts.rows(visit, Part::People, Part::Base);
        draft.everybody.extend(counts.rows(visit, Part::AllPeople, Part::AllBase));
    }
    compare(&mut draft.rows, &draft.everybody, has_own_time);
    if draft.values["target"]["is_everybody"] == true {
        draft.rows.iter_mut().for_each(|it| it.index = None);
    }
    rank(&mut draft.rows, visit.field("order"));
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
    let size = |row: &Row| {
        let figure = match order {
            "index" => &row.index,
            "minutes" => &row.minutes,
            _ => &row.people,
        };
        [figure, &row.people].map(|it| it.as_ref().and_then(|it| it.value))
    };
    rows.sort_by(|one, other| {
        size(other).partial_cmp(&size(one)).unwrap_or(std::cmp::Ordering::Equal)
    });
}

/// Some sites among the largest of the first one's category, each with its change since the month before.
pub fn rivals(shelf: &Shelf<'_>, sites: &[&Site]) -> Result<Vec<Row>> {
    let (mut all, mut rows) = (released::of_everybody(shelf, Dimension::Site)?, Vec::new());
    rank(&mut all, "");
    for mut row in all {
        let is_rival =
            rows.len() < RIVALS && sites.first().is_some_and(|it| it.category == row.category);
        if is_rival || sites.iter().any(|it| it.domain == row.code) {
            if let Some(cut) =
                shelf.cut(&site::AUDIENCE, &site::subject(shelf, &row.code, &row.category))?
            {
                row.change = shelf.change(&cut)?;
            }
            rows.push(row);
        }
    }
    Ok(rows)
}
