//! Lays out what was released as one table: a row for every cell of the public code lists, hidden ones included.
//! A policy may leave out the hidden cells of tables of pairs, or of all tables.

use std::collections::BTreeMap;

use privacy::Percent;
use privacy::consistency::Figure;
use publication::dimension::{self, Dimension};
use publication::grid::Grid;
use publication::{
    ALL, Estimate, Measure, Missing, OTHER, PERCENTS, PlaceErrors, Row, Shares, Sheet, View, Word,
    Words,
};

use super::shares::{self, estimate};
use crate::release::{Released, Table};
use planning::plan::{Family, Marginal, PrivatePlan, Remainder, Sum};

// Columns are named by the shares at which quantiles are drawn.
const _: () = {
    assert!(PERCENTS.len() == Percent::GRID.len());
    let mut at = 0;
    while at < PERCENTS.len() {
        assert!(PERCENTS[at] == Percent::GRID[at].get());
        at += 1;
    }
};

/// Lays out what was released.
#[must_use]
pub fn sheet(released: &Released) -> Sheet {
    laid_out(released, true)
}

/// Lays out only the published cells; the others follow from the grid.
#[doc(hidden)]
#[must_use]
pub fn published_sheet(released: &Released) -> (Sheet, Grid) {
    let (plan, mut grid) = (&released.plan, Grid::default());
    for (family, table) in plan.marginals() {
        if !family.is_twin(table) && !plan.lists_only_published(family, table) {
            grid.add(&table.name, PrivatePlan::dimensions(family, table), Vec::new(), &plan.codes);
        }
    }
    for (family, remainder) in plan.remainders() {
        let [whole, mut parts] = dimensions_of(family, remainder);
        parts.retain(|it| !whole.contains(it));
        grid.add(&remainder.name, whole, parts, &plan.codes);
    }
    (laid_out(released, false), grid)
}

fn laid_out(released: &Released, lists_hidden: bool) -> Sheet {
    let plan = &released.plan;
    let used = |wanted: &Dimension| {
        plan.marginals().any(|(family, it)| PrivatePlan::dimensions(family, it).contains(wanted))
    };
    let keys: Vec<Dimension> = dimension::ALL.into_iter().filter(used).collect();
    let summed = |wanted: &Measure| {
        plan.marginals().any(|(_, it)| it.sums.iter().any(|it| gives(it, *wanted)))
    };
    let measures: Vec<Measure> = Measure::ALL.into_iter().filter(summed).collect();
    let ranked = plan.marginals().find_map(|(_, it)| it.quantiles.as_ref());
    let ranked = ranked.map(|it| it.measure);
    let mut rows = Vec::new();
    let mut words = Words::default();
    let question = plan.is_question();
    for ((family, marginal), table) in plan.marginals().zip(&released.tables) {
        // If people are published unclipped, the clipped count is only the denominator of shares.
        if family.is_twin(marginal) {
            continue;
        }
        let level = words.of(&marginal.name);
        let dimensions = PrivatePlan::dimensions(family, marginal);
        let labels = Labels::new(plan, &keys, &dimensions, &mut words);
        let shares = shares::of(released, family, marginal);
        let mut shown = table.cells.iter().map(|it| it.0).peekable();
        let listed: Vec<u64> = if !lists_hidden || plan.lists_only_published(family, marginal) {
            shown.clone().collect()
        } else {
            (0..plan.cells(family, marginal)).collect()
        };
        for cell in listed {
            let shown = shown.next_if_eq(&cell);
            rows.push(Row {
                level: level.clone(),
                labels: match plan.pools_of(marginal) {
                    Some(pools) => {
                        let own = plan.pooled_labels(family, pools, cell);
                        let position = |key| dimensions.iter().position(|it| it == key);
                        keys.iter()
                            .map(|key| words.of(position(key).map_or(ALL, |at| &own[at])))
                            .collect()
                    }
                    None => labels.of(cell),
                },
                people: shown.and_then(|it| estimate(table, it)),
                sums: measures
                    .iter()
                    .map(|it| sum(plan, (family, marginal), table, *it, cell))
                    .collect(),
                quantiles: ranked.and_then(|it| quantiles(table, it, cell)).unwrap_or_default(),
                // Answers have no shares: the analyst computes them.
                shares: shown.filter(|_| !question).map_or_default(&shares),
                bias: shown.and_then(|it| table.figure(it)).map_or(0, bias),
            });
        }
    }
    for ((family, other), table) in plan.remainders().zip(&released.others) {
        let others = rest(plan, family, other, table, &keys, &mut words);
        let others = others.filter(|it| lists_hidden || it.people.is_some());
        rows.extend(others.map(|it| Row { sums: vec![None; measures.len()].into(), ..it }));
    }
    let has_base = |it: &Family| !it.rows.is_empty() && it.marginals.iter().any(|it| !it.rows);
    let is_of_sites = plan.view == View::Visit
        && !plan.families.iter().flat_map(|family| &family.rows).any(|key| key.is_of_lists());
    let shares = !question && (is_of_sites || plan.families.iter().any(has_base));
    let bias = plan.marginals().any(|(_, it)| it.weights.is_some());
    let mut sheet = Sheet {
        keys,
        measures,
        quantiles: ranked,
        shares,
        bias,
        rows,
        missing: Missing::default(),
        places: PlaceErrors::default(),
        outages: publication::Outages::default(),
        allowance: None,
    };
    if plan.view == View::Present || plan.properties().counts_non_residents() {
        super::curves::smooth(&mut sheet);
    }
    sheet
}

/// The labels of a table's cells, in the sheet's columns.
struct Labels {
    /// The labels of each column, and its stride in cells.
    columns: Vec<(Vec<Word>, usize)>,
}

impl Labels {
    fn new(
        plan: &PrivatePlan,
        keys: &[Dimension],
        dimensions: &[Dimension],
        words: &mut Words,
    ) -> Self {
        let length = |it: &Dimension| plan.codes.list(*it).labels().len();
        let column = |key: &Dimension| match dimensions.iter().position(|it| it == key) {
            None => (vec![words.of(ALL)], 1),
            Some(at) => {
                let own = plan.codes.list(*key).labels().iter().map(|it| words.of(it)).collect();
                (own, dimensions[at + 1..].iter().map(length).product())
            }
        };
        Self { columns: keys.iter().map(column).collect() }
    }

    fn of(&self, cell: u64) -> Box<[Word]> {
        let at = usize::try_from(cell).unwrap_or(usize::MAX);
        let label = |(words, every): &(Vec<Word>, usize)| {
            words.get(at / every.max(&1) % words.len().max(1)).cloned()
        };
        self.columns.iter().filter_map(label).collect()
    }
}

/// The dimensions of the coarser table of a remainder, and those of the finer one.
fn dimensions_of(family: &Family, remainder: &Remainder) -> [Vec<Dimension>; 2] {
    [remainder.refinement.whole, remainder.refinement.parts].map(|at| {
        family.marginals.get(at).map_or_else(Vec::new, |it| PrivatePlan::dimensions(family, it))
    })
}

/// The rows of a remainder: a cell of the coarser table each, whose parts are taken together.
fn rest<'plan>(
    plan: &'plan PrivatePlan,
    family: &'plan Family,
    other: &'plan Remainder,
    table: &'plan Table,
    keys: &'plan [Dimension],
    words: &'plan mut Words,
) -> impl Iterator<Item = Row> + 'plan {
    let [whole, parts] = dimensions_of(family, other);
    let cells = family.marginals.get(other.refinement.whole);
    let cells = cells.map_or(0, |it| plan.cells(family, it));
    let level = words.of(&other.name);
    (0..cells).map(move |cell| {
        let own: BTreeMap<Dimension, &str> =
            whole.iter().copied().zip(plan.labels(&whole, cell)).collect();
        let label = |key: &Dimension| {
            let together = if parts.contains(key) { OTHER } else { ALL };
            words.of(own.get(key).unwrap_or(&together))
        };
        Row {
            level: level.clone(),
            labels: keys.iter().map(label).collect(),
            people: estimate(table, cell),
            sums: Box::default(),
            quantiles: Box::default(),
            shares: Shares::default(),
            bias: table.figure(cell).map_or(0, bias),
        }
    })
}

/// In hundredths.
fn bias(figure: &Figure) -> u8 {
    (0..=100).take_while(|it| f64::from(*it) <= (100.0 * figure.bias).round()).last().unwrap_or(0)
}

/// Whether a sum is printed as a measure: trips may be those of all days and of an average day.
fn gives(sum: &Sum, measure: Measure) -> bool {
    sum.measure == measure || measure == Measure::AverageDay && sum.days.is_some()
}

/// A released sum of a cell with its 95 % interval, clamped at zero; none if one person may hold a fiftieth of it
/// (privacy model §4, dominance).
fn sum(
    plan: &PrivatePlan,
    (family, marginal): (&Family, &Marginal),
    table: &Table,
    measure: Measure,
    cell: u64,
) -> Option<Estimate> {
    let which = marginal.sums.iter().position(|it| gives(it, measure))?;
    let at = table.cells.binary_search_by_key(&cell, |it| it.0).ok()?;
    let drawn = table.sums.get(which)?;
    let value = i64::try_from(*drawn.values.get(at)?).ok()?;
    let (lo, hi) = (*drawn.edges.get(at)?)?;
    let (lo, hi) = (i64::try_from(lo).ok()?, i64::try_from(hi).ok()?);
    // An average day is taken over the days that were loaded.
    let own =
        marginal.sums.get(which).filter(|it| it.days.is_some() && measure == Measure::AverageDay);
    let days = own.map_or(1, |sum| plan.days_averaged(family, marginal, sum, cell));
    let days = i64::try_from(days).ok()?.max(1);
    let (value, lo, hi) = ((value + days / 2) / days, lo / days, (hi + days - 1) / days);
    // Each of the people has a stay, a trip or a journey, but may have made it in the other direction.
    let is_halved = plan.pools_of(marginal).is_some_and(|pools| pools.both_ways);
    let is_counted =
        measure == Measure::Rows && plan.view.is_of_stays() && !plan.is_question() && !is_halved;
    let (value, lo, hi) = match estimate(table, cell).filter(|_| is_counted) {
        Some(people) => (value.max(people.value), lo.max(people.lo), hi.max(people.value)),
        None => (value, lo, hi),
    };
    Some(Estimate { value, lo, hi, near_threshold: false }.of_sum())
}

/// The released quantiles of a cell, each the greatest amount of its bin, from the least amount that it may be.
fn quantiles(table: &Table, measure: Measure, cell: u64) -> Option<Box<[Estimate]>> {
    let drawn = table.quantiles.as_ref().filter(|it| it.quantiles.measure == measure)?;
    let at = table.cells.binary_search_by_key(&cell, |it| it.0).ok()?;
    let whole = |amount: u64| i64::try_from(amount).ok();
    let all = drawn.values.get(at)?.as_ref()?.iter().map(|bins| {
        if drawn.quantiles.are_of_rows() {
            let [value, lo, hi] =
                [bins.value, bins.low, bins.high].map(|minutes| minutes.try_into().ok());
            return Some(Estimate { value: value?, lo: lo?, hi: hi?, near_threshold: false });
        }
        Some(Estimate {
            value: whole(drawn.quantiles.greatest(bins.value))?,
            lo: whole(drawn.quantiles.least(bins.low))?,
            hi: whole(drawn.quantiles.greatest(bins.high))?,
            near_threshold: false,
        })
    });
    all.collect()
}
