//! A scoreboard for people, alone or beside an earlier one.

use std::collections::{BTreeMap, BTreeSet};

use simulator::score::Overall;

use crate::scoreboard::{Month, Scoreboard};
use crate::status::SERIES;

/// Stands where there is no figure.
const NONE: &str = "-";

/// Rows of equal length, each named by its first cell. The first row is the header, and names the table.
type Table = Vec<Vec<String>>;

/// The scoreboard as text; where `earlier` has another figure, that follows in brackets.
#[must_use]
pub fn render(board: &Scoreboard, earlier: Option<&Scoreboard>) -> String {
    let mut text =
        format!("# {} --geography {} {}\n", board.program, board.geography.name(), board.settings);
    if let Some(earlier) = earlier {
        text += &format!("In brackets: {}\n", earlier.program);
    }
    let earlier_tables = earlier.map_or_default(tables);
    for mut table in tables(board) {
        if let Some(earlier) = earlier_tables.iter().find(|earlier| earlier[0] == table[0]) {
            put_beside(&mut table, earlier);
        }
        text += &aligned(&table);
    }
    let interventions = board
        .interventions
        .iter()
        .map(|done| format!("{}  {}  <- {}", done.day, done.action, done.cause));
    let unpublished = board.months.iter().flat_map(|month| {
        month.unpublished.iter().map(|(product, why)| format!("{product} {}: {why}", month.period))
    });
    for (title, lines) in [
        ("Interventions", interventions.collect()),
        ("Failures", board.failures.clone()),
        ("Not published", unpublished.collect()),
        ("Published without a truth", without_truth(board)),
        ("Broken promises", board.broken_promises()),
    ] {
        let body = if lines.is_empty() { "none".to_owned() } else { lines.join("\n  ") };
        text += &format!("\n{title}\n  {body}\n");
    }
    text
}

fn tables(board: &Scoreboard) -> Vec<Table> {
    let months = board.months.iter().flat_map(|month| [accuracy(month), ranges(month)]);
    months.chain([attention(board), budget(board), sizes(board), timings(board)]).collect()
}

fn accuracy(month: &Month) -> Table {
    let header = [
        "cells",
        "found/true",
        "worst",
        "±10 %",
        "hold",
        "width",
        "population: found/true",
        "±10 %",
        "hold",
    ];
    let mut table = vec![row(&format!("{}, {} days", month.period, month.days), header)];
    for own in &month.products {
        table.push(row(&own.product, scores(&own.customers, own.population.as_ref())));
    }
    let blank = || std::iter::once("not published").chain([NONE; 8]);
    table.extend(month.unpublished.keys().map(|product| row(product, blank())));
    let figures = month.products.iter().flat_map(|product| &product.figures);
    let (of_adults, of_customers): (Vec<_>, Vec<_>) =
        figures.partition(|figure| figure.is_population);
    table.push(row(
        "all figures",
        scores(&Overall::of(&of_customers), Some(&Overall::of(&of_adults))),
    ));
    table
}

/// Hiding a hard cell would improve a score, so each stands beside its cells.
fn ranges(month: &Month) -> Table {
    let header = ["cells", "interval score: released", "estimated", "found/true", "hold", "width"];
    let mut table = vec![row(&format!("{}, estimates", month.period), header)];
    let mut products: Vec<_> = month.ranges.iter().collect();
    products.sort_by_key(|(name, _)| *name == ::accuracy::score::ALL_PRODUCTS);
    for (name, scores) in products {
        let estimated = scores.estimated;
        let cells = [
            estimated.cells.to_string(),
            decimal(Some(scores.released.score), 2),
            decimal(Some(estimated.score), 2),
            decimal(Some(estimated.found_over_true), 2),
            percent(Some(estimated.hold)),
            percent(Some(estimated.width)),
        ];
        table.push(row(name, cells));
    }
    table
}

fn scores(customers: &Overall, population: Option<&Overall>) -> [String; 9] {
    [
        customers.cells.to_string(),
        decimal(customers.found_over_true, 2),
        decimal(customers.worst_found_over_true, 2),
        percent(customers.within_tenth),
        percent(customers.ranges_hold),
        percent(customers.median_width),
        decimal(population.and_then(|all| all.found_over_true), 2),
        percent(population.and_then(|all| all.within_tenth)),
        percent(population.and_then(|all| all.ranges_hold)),
    ]
}

fn attention(board: &Scoreboard) -> Table {
    vec![
        row("Attention", ["count"]),
        row("interventions", [board.interventions.len()]),
        row("nights that called a person", [board.alerts.len()]),
        row("failures", [board.failures.len()]),
    ]
}

fn budget(board: &Scoreboard) -> Table {
    let header = [
        "monthly products: planned",
        "charged",
        "spent in all",
        "cap",
        "least threshold of the series",
    ];
    let mut table = vec![row("Budget, rho", header)];
    for month in &board.months {
        let amounts = [
            month.rho_planned,
            Some(month.rho_charged),
            Some(month.rho_spent),
            Some(month.rho_cap),
        ];
        let series = month.products.iter().filter(|own| own.product == SERIES);
        let threshold = series.flat_map(|own| &own.figures).map(|figure| figure.threshold).min();
        let cells = amounts
            .map(|rho| decimal(rho, 5))
            .into_iter()
            .chain([decimal(threshold.map(f64::from), 0)]);
        table.push(row(&month.period, cells));
    }
    table
}

fn sizes(board: &Scoreboard) -> Table {
    let rows = board.sizes_mb.iter().map(|(what, megabytes)| row(what, [megabytes]));
    std::iter::once(row("Sizes", ["MB"])).chain(rows).collect()
}

fn timings(board: &Scoreboard) -> Table {
    let mut table =
        vec![row("Steps", ["times", "slowest, s", "in all, s", "processor, s", "peak, MB"])];
    for (step, all) in &board.timings {
        let seconds = || all.iter().map(|timing| timing.seconds);
        let peak_mb = all.iter().filter_map(|timing| timing.peak_mb).max();
        let cells = [
            all.len().to_string(),
            decimal(seconds().reduce(f64::max), 1),
            decimal(Some(seconds().sum()), 1),
            decimal(all.iter().map(|timing| timing.processor_seconds).sum(), 1),
            peak_mb.map_or_else(|| NONE.to_owned(), |peak| peak.to_string()),
        ];
        table.push(row(step, cells));
    }
    table
}

fn without_truth(board: &Scoreboard) -> Vec<String> {
    let mut by_product = BTreeMap::<&str, BTreeSet<&str>>::new();
    for own in board.months.iter().flat_map(|month| &month.products) {
        for figure in &own.without_truth {
            by_product.entry(&own.product).or_default().insert(figure);
        }
    }
    let lines = by_product
        .into_iter()
        .map(|(product, figures)| format!("{product}: {}", Vec::from_iter(figures).join(", ")));
    lines.collect()
}

fn row(name: &str, cells: impl IntoIterator<Item: ToString>) -> Vec<String> {
    std::iter::once(name.to_owned()).chain(cells.into_iter().map(|cell| cell.to_string())).collect()
}

fn decimal(value: Option<f64>, places: usize) -> String {
    value.map_or_else(|| NONE.to_owned(), |value| format!("{value:.places$}"))
}

fn percent(share: Option<f64>) -> String {
    share.map_or_else(|| NONE.to_owned(), |share| format!("{:.0}%", 100.0 * share))
}

fn put_beside(table: &mut Table, earlier: &Table) {
    for old_row in earlier {
        // A row that is gone must not go unnoticed.
        let at = table.iter().position(|own| own[0] == old_row[0]).unwrap_or_else(|| {
            table.push(row(&old_row[0], vec![NONE; old_row.len() - 1]));
            table.len() - 1
        });
        for (cell, old) in table[at].iter_mut().zip(old_row).filter(|(cell, old)| cell != old) {
            *cell += &format!(" ({old})");
        }
    }
}

fn aligned(table: &Table) -> String {
    let Some((headings, rows)) = table.split_first() else { return "\n".to_owned() };
    let mut aligned = pages::terminal::Table::new(headings, 1..headings.len());
    for row in rows {
        aligned.row(row);
    }
    format!("\n{aligned}")
}
