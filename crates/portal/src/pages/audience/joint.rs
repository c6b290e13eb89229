//! The joint reach of two to five sites: the people who used any of them, each counted once, and those who used several.

use std::collections::BTreeMap;

use axum::Extension;
use axum::http::Method;
use axum::response::Response;
use error::Result;
use publication::ANY;
use publication::dimension::Dimension;
use query::Table;
use serde_json::json;

use super::question::{Counts, Part, Rows, Statement, one_of};
use super::target::Target;
use super::{Draft, Row, floor, ratio, reach, released};
use crate::brief::Shelf;
use crate::cells::{self, Cell};
use crate::find;
use crate::page::Answer;
use crate::pages::site::members;
use crate::visit::{Visit, Visiting};

const FIELDS: [&str; 5] = ["site1", "site2", "site3", "site4", "site5"];

// The codes of the rows that are about all chosen sites.
const AT_LEAST_ONE: &str = "at least one";
const AT_LEAST_TWO: &str = "at least two";

pub async fn show(Extension(visit): Visiting, method: Method) -> Answer<Response> {
    super::answer(&visit, &method, draft, finish).await
}

/// The sites that were ticked in a ranking or typed, each once, and the texts that name none.
fn chosen<'page>(shelf: &Shelf<'page>) -> (Vec<&'page str>, Vec<&'page str>) {
    let (visit, mut unknown) = (shelf.visit, Vec::new());
    let listed = visit.portal.service.run().policy.sites.sites.iter().filter(|it| !it.sensitive);
    let mut sites: Vec<&str> = listed
        .map(|it| it.domain.as_str())
        .filter(|it| !visit.field(&format!("with.{it}")).is_empty())
        .collect();
    for typed in FIELDS.map(|it| visit.field(it).trim()).into_iter().filter(|it| !it.is_empty()) {
        match find::sites(shelf, typed).first() {
            Some(site) if sites.contains(&site.domain.as_str()) => {}
            Some(site) => sites.push(&site.domain),
            None => unknown.push(typed),
        }
    }
    (sites, unknown)
}

fn draft(shelf: &Shelf<'_>, target: &Target) -> Result<Draft> {
    let (sites, unknown) = chosen(shelf);
    let is_complete = unknown.is_empty() && (2..=FIELDS.len()).contains(&sites.len());
    let (mut rows, mut statement) = (Vec::new(), None);
    if is_complete && target.is_everybody() {
        rows = of_overlap(shelf, &sites)?;
    }
    if is_complete && rows.is_empty() {
        rows = released::rows(shelf, Dimension::Site, target)?;
        rows.retain(|it| sites.contains(&it.code.as_str()));
        statement = Some(question(shelf, target, &sites));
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

fn question(shelf: &Shelf<'_>, target: &Target, sites: &[&str]) -> Statement {
    let (mut statement, any) = (Statement::new(shelf, target), one_of("site", sites));
    let days = statement.days.as_ref().map(|it| format!(" AND {it}")).unwrap_or_default();
    let several = format!(
        "{any} AND subscriber_id IN (SELECT subscriber_id FROM visit WHERE {any}{days} GROUP BY subscriber_id HAVING COUNT(DISTINCT site) >= 2)"
    );
    statement.add(Part::People, Rows::Total(AT_LEAST_ONE), Some(&any));
    statement.add(Part::People, Rows::Total(AT_LEAST_TWO), Some(&several));
    statement.add(Part::People, Rows::By("site"), Some(&any));
    statement
}

/// The rows from a released list that has all these sites; none if a combination with any of them is hidden.
fn of_overlap(shelf: &Shelf<'_>, sites: &[&str]) -> Result<Vec<Row>> {
    let Some((product, release)) = released::beside(shelf, released::OVERLAP) else {
        return Ok(Vec::new());
    };
    let combinations = |tables: Vec<Table>| {
        let table = tables.iter().find(|it| it.keys == [Dimension::Combination]);
        table.map_or(Ok(Vec::new()), |it| {
            cells::cut(it, (Some(Dimension::Combination), "people"), &[])
        })
    };
    let (printed, customers) =
        (combinations(shelf.tables(release)?)?, combinations(product.tables(&release.period)?)?);
    let base = customers.iter().find(|it| it.code == ANY).and_then(ratio);
    let row = |code: &str, own: &[&str], least: usize| {
        let people = |all| released::sum(&with_at_least(all, sites, own, least));
        let reach = reach(ratio(&people(&customers)?)?, base?, floor(shelf.visit));
        Some(Row { people: Some(people(&printed)?), reach, ..Row::of(shelf.visit, code) })
    };
    let rows = [row(AT_LEAST_ONE, sites, 1), row(AT_LEAST_TWO, sites, 2)];
    Ok(rows
        .into_iter()
        .chain(sites.iter().map(|it| row(it, &[it], 1)))
        .collect::<Option<_>>()
        .unwrap_or_default())
}

/// The combinations with at least so many of `own`, in the list that has all `sites`.
fn with_at_least(combinations: &[Cell], sites: &[&str], own: &[&str], least: usize) -> Vec<Cell> {
    let mut named = combinations.iter().map(|it| members(&it.code));
    let list = named.find(|(_, has)| sites.iter().all(|it| has.contains(it))).map(|(list, _)| list);
    let is_wanted = |it: &&Cell| {
        let (name, has) = members(&it.code);
        Some(name) == list && own.iter().filter(|it| has.contains(it)).count() >= least
    };
    combinations.iter().filter(is_wanted).cloned().collect()
}

fn finish(visit: &Visit, draft: &mut Draft, counts: Option<&Counts>) {
    let rows = counts.map_or_else(
        || std::mem::take(&mut draft.rows),
        |it| it.rows(visit, Part::People, Part::Base),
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
    draft.rows =
        codes.map(|code| rows.remove(code).unwrap_or_else(|| Row::of(visit, code))).collect();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_of_a_list_counts_each_person_once_and_two_lists_say_nothing() {
        let all = [
            "n: a",
            "n: b",
            "n: a + b",
            "n: c",
            "n: a + c",
            "n: b + c",
            "n: a + b + c",
            "s: d",
            ANY,
        ];
        let cell = |(at, code): (i32, &str)| Cell {
            code: code.to_owned(),
            value: Some(2_f64.powi(at)),
            ..Cell::default()
        };
        let mut all: Vec<Cell> = (0..).zip(all).map(cell).collect();
        let people = |all: &[Cell], sites: &[&str], least| {
            released::sum(&with_at_least(all, sites, sites, least))?.value
        };
        assert_eq!(people(&all, &["a", "c"], 1), Some(125.0));
        assert_eq!(people(&all, &["a", "c"], 2), Some(80.0));
        assert_eq!(people(&all, &["a", "d"], 1), None);
        all[2].value = None;
        assert_eq!(people(&all, &["a", "c"], 1), None);
    }
}
