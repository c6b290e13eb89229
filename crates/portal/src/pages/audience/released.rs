//! An audience's figures from releases. Age bands have nobody in common, so their people add up; nothing else is combined.

use std::collections::BTreeMap;

use error::Result;
use publication::dimension::Dimension;
use publication::{ALL, ANY, Manifest, OTHER, Ratio};
use query::{Current, Table};

use super::target::Target;
use super::{Row, cell, floor, ratio, reach};
use crate::brief::{Panel, Question, Shelf, Subject};
use crate::cells::{self, Cell};
use crate::pages::shown;

const USAGE: &str = "web_usage";
pub const OVERLAP: &str = "web_overlap";

/// The products with people by site, the best first.
const AUDIENCES: [&str; 2] = ["web_audience", USAGE];

/// The release whose days a page is about.
pub fn leading<'page>(shelf: &Shelf<'page>) -> Option<&'page Manifest> {
    AUDIENCES.iter().flat_map(|it| shelf.newest(it)).min_by_key(|it| std::cmp::Reverse(&it.period))
}

/// A product's release of those days.
pub fn beside<'page>(
    shelf: &Shelf<'page>,
    product: &str,
) -> Option<(&'page Current, &'page Manifest)> {
    let leading = leading(shelf)?;
    let release = shelf
        .newest(product)
        .into_iter()
        .find(|it| it.period == leading.period && it.days() == leading.days())?;
    Some((shelf.source.products.iter().find(|it| it.product == product)?, release))
}

/// A figure of each release that a page draws on, from which it takes its caveats and its citation.
pub fn sources(shelf: &Shelf<'_>) -> Result<Vec<Panel>> {
    let (mut figures, everybody) = (Vec::new(), [Subject::everybody()]);
    for product in AUDIENCES.into_iter().chain([OVERLAP]).filter(|it| beside(shelf, it).is_some()) {
        let by = &[Dimension::Site, Dimension::Category, Dimension::Region, Dimension::Combination];
        figures.extend(
            shelf.ask(&Question { products: &[product], by, ..Question::PEOPLE }, &everybody)?,
        );
    }
    Ok(figures)
}

/// The published sites or categories of an audience.
pub fn rows(shelf: &Shelf<'_>, by: Dimension, target: &Target) -> Result<Vec<Row>> {
    let Some((product, release)) = leading(shelf).and_then(|it| beside(shelf, &it.product)) else {
        return Ok(Vec::new());
    };
    // Shares are of customers, even where people are of the population.
    let (printed, counted) = (shelf.tables(release)?, product.tables(&release.period)?);
    let base = parts(&counted, None, target, "people")?.get(ALL).and_then(|it| ratio(&sum(it)?));
    let [customers, reaches, compositions] =
        ["people", "reach", "composition"].map(|it| parts(&counted, Some(by), target, it));
    let (customers, reaches, compositions) = (customers?, reaches?, compositions?);
    let mut rows = Vec::new();
    for (code, people) in parts(&printed, Some(by), target, "people")? {
        let own_reach = reaches.get(&code).and_then(|all| match &all[..] {
            [only] => Some(only.clone()),
            _ => reach(ratio(&sum(customers.get(&code)?)?)?, base?, floor(shelf.visit)),
        });
        let index = compositions.get(&code).and_then(|all| match all[..] {
            [Cell { index, index_ends: (lo, hi), .. }] => {
                Some(cell(Ratio { value: index?, lo, hi }))
            }
            _ => None,
        });
        rows.push(Row {
            people: sum(&people),
            reach: own_reach,
            index,
            ..Row::of(shelf.visit, &code)
        });
    }
    Ok(rows)
}

/// The published sites or categories of everybody, with the time that their users spend.
pub fn of_everybody(shelf: &Shelf<'_>, by: Dimension) -> Result<Vec<Row>> {
    let rows = rows(shelf, by, &Target::default())?;
    let mut rows: BTreeMap<String, Row> =
        rows.into_iter().map(|it| (it.code.clone(), it)).collect();
    let metrics = beside(shelf, USAGE).map(|(product, release)| product.metrics(&release.period));
    for metric in metrics.transpose()?.unwrap_or_default() {
        let [(key, code)] = &metric.labels[..] else { continue };
        let Some(row) = rows.get_mut(code.as_str()).filter(|_| key.as_str() == by.name()) else {
            continue;
        };
        match metric.name.as_str() {
            "minutes_per_person" => row.minutes = metric.value.map(cell),
            "visits_per_person" => row.visits = metric.value.map(cell),
            _ => {}
        }
    }
    Ok(rows.into_values().collect())
}

/// The cells that make up an audience, for each code of `by` of which all are published.
fn parts(
    tables: &[Table],
    by: Option<Dimension>,
    target: &Target,
    measure: &str,
) -> Result<BTreeMap<String, Vec<Cell>>> {
    let fits = |table: &&Table| {
        let keys: Vec<Dimension> =
            target.conditions(&table.keys).iter().map(|(key, _)| *key).chain(by).collect();
        !shown::is_remainder(table)
            && keys.len() == table.keys.len()
            && keys.iter().all(|it| table.keys.contains(it))
    };
    let mut parts = BTreeMap::<String, Vec<Cell>>::new();
    let Some(table) = tables.iter().find(fits) else { return Ok(parts) };
    let conditions = target.conditions(&table.keys);
    let wanted: Vec<_> = conditions.iter().map(|(key, codes)| (*key, &codes[..])).collect();
    for own in
        cells::cut(table, (by, measure), &wanted)?.into_iter().filter(|it| it.value.is_some())
    {
        parts.entry(own.code.clone()).or_default().push(own);
    }
    parts.retain(|code, cells| {
        cells.len() == target.cells() && ![ANY, OTHER].contains(&code.as_str())
    });
    Ok(parts)
}

/// The people of groups that have nobody in common; `None` if one is hidden. Their noise is independent, but the method
/// errs alike in all, so the ends of their ranges add up.
pub fn sum(cells: &[Cell]) -> Option<Cell> {
    let largest = cells.iter().max_by(|one, other| one.hi.total_cmp(&other.hi))?;
    let parts = cells.iter().map(ratio).collect::<Option<Vec<_>>>()?;
    let value: f64 = parts.iter().map(|it| it.value).sum();
    let below = parts.iter().map(|it| it.value - it.lo).fold(0.0, f64::hypot);
    // Where the upper side of an interval is the longer, it also allows for clipping, which never cancels.
    let noise = |it: &Ratio| (it.value - it.lo).min(it.hi - it.value);
    let clipped: f64 = parts.iter().map(|it| it.hi - it.value - noise(it)).sum();
    let above = parts.iter().map(noise).fold(0.0, f64::hypot) + clipped;
    let total = Ratio { value, lo: value - below, hi: value + above };
    let ends = || cells.iter().map(Cell::ends);
    let range = largest
        .range
        .map(|_| (ends().map(|(least, _)| least).sum(), ends().map(|(_, most)| most).sum()));
    Some(Cell { range, status: largest.status.clone(), ..cell(total) })
}
