//! Walks through the cells of a table without holding them in memory.

use super::{Grid, GridTable, OutageRun};
use crate::dimension::Dimension;
use crate::language::marker::{ALL, HIDDEN, OTHER};
use crate::records::missing::MISSING;

/// A test of the label that a cell has in one dimension.
pub type LabelTest<'own> = &'own dyn Fn(Dimension, &str) -> bool;

/// Selects cells by their labels; the default selects all.
#[derive(Clone, Copy, Default)]
pub struct LabelFilter<'own> {
    /// What every label of a cell must pass.
    pub every: Option<LabelTest<'own>>,
    /// What at least one of its labels must pass.
    pub any: Option<LabelTest<'own>>,
}

impl<'own> LabelFilter<'own> {
    /// Selects the cells all of whose labels pass a test.
    #[must_use]
    pub fn every(test: LabelTest<'own>) -> Self {
        Self { every: Some(test), any: None }
    }

    pub(crate) fn admits(&self, keys: &[Dimension], labels: &[&str]) -> bool {
        let labelled = || keys.iter().zip(labels);
        self.every.is_none_or(|test| labelled().all(|(key, label)| test(*key, label)))
            && self.any.is_none_or(|test| labelled().any(|(key, label)| test(*key, label)))
    }
}

/// A cursor over cells. It stands before the first until [`Self::advance`] is called.
pub struct GridCells<'grid> {
    /// One for each key, the slowest first. A key that the table is not by has a single code.
    axes: Vec<Axis<'grid>>,
    labels: Vec<&'grid str>,
    outages: &'grid [OutageRun],
    needs_any: bool,
    position: Position,
}

#[derive(PartialEq, Eq)]
enum Position {
    Before,
    Within,
    After,
}

struct Axis<'grid> {
    key: Dimension,
    /// Its position among a cell's labels.
    column: usize,
    codes: Vec<AxisCode<'grid>>,
    current: usize,
}

struct AxisCode<'grid> {
    label: &'grid str,
    /// What it adds to the number of a cell.
    offset: usize,
    is_missing: bool,
    passes_any: bool,
}

impl<'grid> GridCells<'grid> {
    pub(super) fn new(
        grid: &'grid Grid,
        table: &'grid GridTable,
        keys: &[Dimension],
        filter: LabelFilter<'_>,
    ) -> Self {
        let rank = |key: Dimension| table.by.iter().position(|it| *it == key);
        let axis = |(column, &key): (usize, &Dimension)| {
            let (labels, stride): (Vec<&str>, usize) = match rank(key) {
                Some(rank) => (
                    grid.codes(key).iter().map(String::as_str).collect(),
                    table.by[rank + 1..].iter().map(|it| grid.codes(*it).len()).product(),
                ),
                None => (vec![if table.other.contains(&key) { OTHER } else { ALL }], 0),
            };
            let passing = labels
                .into_iter()
                .enumerate()
                .filter(|(_, label)| filter.every.is_none_or(|test| test(key, label)));
            let codes = passing.map(|(at, label)| AxisCode {
                label,
                offset: at * stride,
                is_missing: grid.is_missing(key, label),
                passes_any: filter.any.is_some_and(|test| test(key, label)),
            });
            Axis { key, column, codes: codes.collect(), current: 0 }
        };
        let mut axes: Vec<Axis<'_>> = keys.iter().enumerate().map(axis).collect();
        let labels = axes.iter().map(|it| it.codes.first().map_or(ALL, |it| it.label)).collect();
        axes.sort_by_key(|it| rank(it.key));
        let is_empty = axes.iter().any(|it| it.codes.is_empty());
        let position = if is_empty { Position::After } else { Position::Before };
        Self { axes, labels, outages: &table.outages, needs_any: filter.any.is_some(), position }
    }

    /// Moves to the next cell; false after the last.
    pub fn advance(&mut self) -> bool {
        while self.step() {
            if !self.needs_any || self.current().any(|it| it.passes_any) {
                return true;
            }
        }
        false
    }

    /// Counts on as an odometer does.
    fn step(&mut self) -> bool {
        match self.position {
            Position::After => {}
            Position::Before => self.position = Position::Within,
            Position::Within => {
                for axis in self.axes.iter_mut().rev() {
                    axis.current = (axis.current + 1) % axis.codes.len();
                    self.labels[axis.column] = axis.codes[axis.current].label;
                    if axis.current > 0 {
                        return true;
                    }
                }
                self.position = Position::After;
            }
        }
        self.position == Position::Within
    }

    /// The labels of the cell, one for each key.
    #[must_use]
    pub fn labels(&self) -> &[&'grid str] {
        &self.labels
    }

    /// The status of the cell, unless it is published.
    #[must_use]
    pub fn status(&self) -> &'static str {
        if self.current().any(|it| it.is_missing) { MISSING } else { HIDDEN }
    }

    /// The share of its radio cells' hours that the cell lost, 0 to 1.
    #[must_use]
    pub fn outage(&self) -> f64 {
        let cell = self.number();
        let run = self.outages.get(self.outages.partition_point(|run| run.last < cell));
        run.filter(|run| run.first <= cell).map_or(0.0, |run| f64::from(run.thousandths) / 1_000.0)
    }

    /// The labels that any of the cells has in one key.
    #[must_use]
    pub fn values(self, key: Dimension) -> Vec<&'grid str> {
        let mut others = self.axes.iter().filter(|it| it.key != key).flat_map(|it| &it.codes);
        let all_pass = !self.needs_any || others.any(|it| it.passes_any);
        let own = self.axes.iter().filter(|it| it.key == key && self.position != Position::After);
        own.flat_map(|it| &it.codes)
            .filter(|it| all_pass || it.passes_any)
            .map(|it| it.label)
            .collect()
    }

    pub(super) fn number(&self) -> usize {
        self.current().map(|it| it.offset).sum()
    }

    fn current(&self) -> impl Iterator<Item = &AxisCode<'grid>> {
        self.axes.iter().filter_map(|axis| axis.codes.get(axis.current))
    }
}
