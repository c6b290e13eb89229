//! The joint reach of two to five sites: the people who used any of them, each counted once, and those who used several.

use std::collections::BTreeMap;

use axum::Extension;
use axum::http::Method;
use axum::response::Response;
use error::Result;
use estimator::measure::REACH;
use publication::dimension::Dimension;
use serde_json::json;

use super::question::{Counts, Part, Rows, Statement, one_of};
use super::target::Target;
use super::{Draft, Row, released};
use crate::brief::PageContext;
use crate::cells::Cell;
use crate::find;
use crate::page::Answer;
use crate::page_request::{PageRequest, RequestExtension};
use crate::pages::site::members;

const FIELDS: [&str; 5] = ["site1", "site2", "site3", "site4", "site5"];

// The codes of the rows that are about all chosen sites.
const AT_LEAST_ONE: &str = "at least one";
const AT_LEAST_TWO: &str = "at least two";

pub async fn show(Extension(page_request): RequestExtension, method: Method) -> Answer<Response> {
    super::answer(&page_request, &method, draft, finish).await
}

/// The sites that were ticked in a ranking or typed, each once, and the texts that name none.
fn chosen<'page>(context: &PageContext<'page>) -> (Vec<&'page str>, Vec<&'page str>) {
    let (page_request, mut unknown) = (context.page_request, Vec::new());
    let listed =
        page_request.portal.service.run().policy.sites.sites.iter().filter(|it| !it.sensitive);
    let mut sites: Vec<&str> = listed
        .map(|it| it.domain.as_str())
        .filter(|it| !page_request.field(&format!("with.{it}")).is_empty())
        .collect();
    for typed in
        FIELDS.map(|it| page_request.field(it).trim()).into_iter().filter(|it| !it.is_empty())
    {
        match find::sites(context, typed).first() {
            Some(site) if sites.contains(&site.domain.as_str()) => {}
            Some(site) => sites.push(&site.domain),
            None => unknown.push(typed),
        }
    }
    (sites, unknown)
}

fn draft(context: &PageContext<'_>, target: &Target) -> Result<Draft> {
    let (sites, unknown) = chosen(context);
    let is_complete = unknown.is_empty() && (2..=FIELDS.len()).contains(&sites.len());
    let (mut rows, mut statement) = (Vec::new(), None);
    if is_complete && target.is_everybody() {
        rows = of_overlap(context, &sites)?;
    }
    if is_complete && rows.is_empty() {
        rows = released::rows(context, Dimension::Site, target)?;
        rows.retain(|it| sites.contains(&it.code.as_str()));
        statement = Some(question(context, target, &sites));
    }
    Ok(Draft {
        template: "joint_reach.html",
        path: "/audience/joint",
        fields: FIELDS.into_iter().zip(sites.iter().map(|it| (*it).to_owned())).collect(),
        values: json!({ "by": "site", "sites": sites, "unknown": unknown, "is_complete": is_complete }),
        rows,
        everybody: Vec::new(),
        statement,
    })
}

fn question(context: &PageContext<'_>, target: &Target, sites: &[&str]) -> Statement {
    let (mut statement, any) = (Statement::new(context, target), one_of("site", sites));
    let days = statement.days.as_ref().map_or_default(|it| format!(" AND {it}"));
    let several = format!(
        "{any} AND subscriber_id IN (SELECT subscriber_id FROM visit WHERE {any}{days} GROUP BY subscriber_id HAVING COUNT(DISTINCT site) >= 2)"
    );
    statement.add(Part::People, Rows::Total(AT_LEAST_ONE), Some(&any));
    statement.add(Part::People, Rows::Total(AT_LEAST_TWO), Some(&several));
    statement.add(Part::People, Rows::By("site"), Some(&any));
    statement
}

/// The rows from a released list that has all these sites; none if a combination with any of them is withheld.
fn of_overlap(context: &PageContext<'_>, sites: &[&str]) -> Result<Vec<Row>> {
    let Some(request) = released::everybody(context)? else { return Ok(Vec::new()) };
    let Some(listed) = context.estimator.estimate(&request.clone().by(Dimension::Combination))?
    else {
        return Ok(Vec::new());
    };
    let combinations: Vec<&str> =
        listed.estimates.iter().map(|estimate| estimate.labels[0].as_str()).collect();
    let row = |code: &str, counted: &[&str], least: usize| -> Result<Option<Row>> {
        let request = request
            .clone()
            .only(Dimension::Combination, with_at_least(&combinations, sites, counted, least));
        let people = context
            .figure(&request)?
            .filter(|people| people.value().is_some() && !people.lacks_parts);
        let row =
            Row::of(context.page_request, code).with_reach(context.figure(&request.of(&REACH))?);
        Ok(people.map(|people| Row { people: Some(Cell::of(&people)), ..row }))
    };
    // A site has the same audience here as on its own page.
    let alone = released::rows(context, Dimension::Site, &Target::default())?;
    let of_site = |site: &&str| match alone.iter().find(|row| row.code == *site) {
        Some(row) => Ok(Some(row.clone())),
        None => row(site, &[site], 1),
    };
    let rows = [row(AT_LEAST_ONE, sites, 1), row(AT_LEAST_TWO, sites, 2)]
        .into_iter()
        .chain(sites.iter().map(of_site));
    Ok(rows.collect::<Result<Option<_>>>()?.unwrap_or_default())
}

/// The combinations with at least so many of the `counted` sites, in the list that has all `sites`.
fn with_at_least<'all>(
    combinations: &[&'all str],
    sites: &[&str],
    counted: &[&str],
    least: usize,
) -> Vec<&'all str> {
    let mut named = combinations.iter().map(|combination| members(combination));
    let list = named.find(|(_, has)| sites.iter().all(|it| has.contains(it))).map(|(list, _)| list);
    let is_wanted = |combination: &&str| {
        let (name, has) = members(combination);
        Some(name) == list && counted.iter().filter(|it| has.contains(it)).count() >= least
    };
    combinations.iter().copied().filter(is_wanted).collect()
}

fn finish(page_request: &PageRequest, draft: &mut Draft, counts: Option<&Counts>) {
    let rows = counts.map_or_else(
        || std::mem::take(&mut draft.rows),
        |it| it.rows(page_request, Part::People, Part::Base),
    );
    let mut rows: BTreeMap<String, Row> =
        rows.into_iter().map(|it| (it.code.clone(), it)).collect();
    // Noise can leave a small site's gain below zero, but no set of sites reaches fewer people than its largest.
    let people = |row: &Row| row.people.as_ref().and_then(|it| it.value).unwrap_or_default();
    let largest = rows.values().max_by(|one, other| people(one).total_cmp(&people(other))).cloned();
    if let Some((joint, largest)) = rows.get_mut(AT_LEAST_ONE).zip(largest) {
        (joint.people, joint.reach) = (largest.people, largest.reach);
    }
    let sites = draft
        .fields
        .iter()
        .filter(|(name, _)| FIELDS.contains(name))
        .map(|(_, site)| site.as_str());
    let codes = [AT_LEAST_ONE, AT_LEAST_TWO].into_iter().chain(sites);
    draft.rows = codes
        .map(|code| rows.remove(code).unwrap_or_else(|| Row::of(page_request, code)))
        .collect();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_of_a_list_counts_each_person_once_and_two_lists_say_nothing() {
        let all =
            ["n: a", "n: b", "n: a + b", "n: c", "n: a + c", "n: b + c", "n: a + b + c", "s: d"];
        let chosen = |sites: &[&str], least| with_at_least(&all, sites, sites, least);
        assert_eq!(
            chosen(&["a", "c"], 1),
            ["n: a", "n: a + b", "n: c", "n: a + c", "n: b + c", "n: a + b + c"]
        );
        assert_eq!(chosen(&["a", "c"], 2), ["n: a + c", "n: a + b + c"]);
        assert_eq!(chosen(&["a", "d"], 1), [""; 0]);
    }
}
