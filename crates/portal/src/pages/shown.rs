//! What several pages show: lists in pages, cells with the names of their places, and the facts of a release.

use engine::run::Partner;
use error::Result;
use publication::dimension::Dimension;
use publication::product::{People, Properties, Rows};
use publication::{Manifest, SHARE_COLUMNS, View, Weighted};
use query::{Current, Table};
use serde::Serialize;
use serde_json::{Value, json};

use crate::cells::Cell;
use crate::gazetteer::Gazetteer;
use crate::page_request::PageRequest;

/// The rows of one page of a list.
pub const ROWS: usize = 25;

/// One page of a list.
#[derive(Serialize)]
pub struct Paged<'all, T> {
    pub rows: &'all [T],
    /// Its number, from 1.
    pub page: usize,
    pub pages: usize,
}

/// The page of a list that a request names.
pub fn paged<'all, T>(page_request: &PageRequest, all: &'all [T]) -> Paged<'all, T> {
    let pages = all.len().div_ceil(ROWS).max(1);
    let page = page_request.field("page").parse().unwrap_or(1).clamp(1, pages);
    Paged { rows: all.chunks(ROWS).nth(page - 1).unwrap_or_default(), page, pages }
}

/// Whether pages show the population of a release, and not its customers.
pub fn is_weighted(release: &Manifest) -> bool {
    release.files.contains_key(Weighted::PARQUET)
}

/// The tables of a release that pages show: those of the population, or else those of customers.
///
/// # Errors
/// A fault when the file differs from what was published.
pub fn tables(product: &Current, release: &Manifest) -> Result<Vec<Table>> {
    let month = &release.period;
    if is_weighted(release) { product.weighted_tables(month) } else { product.tables(month) }
}

/// The text that says whom a measure counts. Shares are never weighted, and visitors from abroad are no customers.
pub fn whom(release: &Manifest, measure: &str) -> Option<&'static str> {
    let view = planning::product::named(&release.product).map(|it| it.view).ok();
    let is_weighted = is_weighted(release) && !SHARE_COLUMNS.contains(&measure);
    match view {
        Some(View::Inbound) => None,
        Some(view) if is_weighted && view.is_of_web() => Some("population_web"),
        _ => Some(if is_weighted { "population" } else { "customers" }),
    }
}

/// Whether a table has only what another leaves over: the small groups of each place or site together.
pub fn is_remainder(table: &Table) -> bool {
    table.name.contains("_other_in_")
}

/// Whether the cells along a key are listed by their size, and not in the order of its code list.
pub fn is_ranked(by: Dimension, cells: usize) -> bool {
    !is_series(by) && (cells > ROWS || by.level().is_some() || by == Dimension::Category)
}

/// Whether a product counts people at an instant, so that a part of the day stands for the hour in its middle.
pub fn is_instant(product: &str) -> bool {
    planning::product::named(product).is_ok_and(|it| it.view == View::Present)
}

/// The section of the texts that names a product's measures: `presence` counts active phones, and not who is there.
pub fn words(product: &str) -> &'static str {
    match Properties::of(product) {
        Properties { people: People::ActivePhones, .. } => "phones",
        Properties { rows: Rows::NonResidents, .. } => "non_residents",
        Properties { rows: Rows::Commuters, .. } => "commuters",
        _ => "measure",
    }
}

/// Whether the cells along a key are drawn as a chart over time.
pub fn is_series(by: Dimension) -> bool {
    [Dimension::Hour, Dimension::Daypart, Dimension::Day].contains(&by)
}

/// Cells along the key `by` as templates take them, each with the name of its place if it has one.
pub fn cut(
    gazetteer: &Gazetteer,
    product: &str,
    (by, measure): (Option<Dimension>, &str),
    cells: &[Cell],
) -> Value {
    let named = |it: &Cell| {
        let mut cell = json!(it);
        cell["name"] = json!(by.and_then(|by| gazetteer.name(by, &it.code)));
        cell
    };
    json!({
        "by": by.map_or("", Dimension::name), "measure": measure, "is_series": by.is_some_and(is_series),
        "words": words(product), "cells": cells.iter().map(named).collect::<Vec<_>>(),
        "axis": cells.iter().map(|it| it.hi).fold(1.0, f64::max),
    })
}

/// `wanted` if it is one of the values, or else `usual` if that is one, or else the first.
pub fn chosen<'value>(values: &'value [impl AsRef<str>], wanted: &str, usual: &str) -> &'value str {
    let all = || values.iter().map(AsRef::as_ref);
    let find = |own: &str| all().find(|it| *it == own);
    find(wanted).or_else(|| find(usual)).or_else(|| all().next()).unwrap_or_default()
}

/// The days that a release measured, as the macro `days` takes them.
pub fn days(release: &Manifest) -> Option<Value> {
    release.days().map(|days| json!({ "loaded": days.loaded, "of": days.of, "which": days.which }))
}

/// What citation, licence, downloads and the account of the protection need.
pub fn release(page_request: &PageRequest, partner: &Partner, of: &Manifest) -> Value {
    let service = page_request.portal.service;
    // Files, and the number of hidden cells, are about all places and all tables.
    let is_twin = of.files.is_empty();
    let is_whole = !is_twin && service.run().allow_files(partner).is_ok();
    let agreement = page_request.login.as_ref().and_then(|it| service.agreement(&it.user));
    json!({
        "id": of.id, "product": of.product, "period": of.period, "created": of.measured_on(),
        "days": days(of),
        "caveat": of.caveat(), "is_twin": is_twin,
        "synthetic": of.synthetic, "floor": of.floor, "rho": of.cost()[0], "epsilon": of.epsilon,
        "delta": of.epsilon_delta, "coverage": of.coverage,
        "cells": is_whole.then(|| [of.cells_released, of.cells_measured()]),
        "files": is_whole.then(|| service.files_for(partner, |id| id == of.id).ok()?.remove(&of.id)),
        "exports": super::downloads::licence(page_request).map(|_| super::downloads::exports(of)),
        "agreement": agreement.map(|it| json!({ "purposes": it.purposes, "expires": it.expires, "licence": it.terms.licence })),
        "has_twin": page_request.portal.options.twin.is_some(),
    })
}
