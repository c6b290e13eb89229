//! The tables of a release or an answer that is held in memory.

use std::collections::BTreeSet;
use std::rc::Rc;

use error::Result;
use publication::dimension::Dimension;
use publication::{ALL, Estimate, Measure, Ratio, Sheet, Weighted};

use crate::model::is_place;
use crate::published::{Cell, Measured, Selection, Table};

/// One table of a [`Sheet`].
#[derive(Clone, Debug)]
pub struct SheetTable {
    sheet: Rc<Sheet>,
    weighted: Option<Rc<Weighted>>,
    name: String,
    keys: Vec<Dimension>,
    /// Where each key stands among the labels of a row.
    pub(crate) key_positions: Vec<usize>,
    /// The positions of its rows in the sheet.
    pub(crate) rows: Vec<usize>,
}

impl SheetTable {
    /// Each table that has a row: of adults with `weighted`, and else of customers.
    #[must_use]
    pub fn all(sheet: &Rc<Sheet>, weighted: Option<&Rc<Weighted>>) -> Vec<Self> {
        let mut tables: Vec<Self> = Vec::new();
        for (position, row) in sheet.rows.iter().enumerate() {
            if let Some(table) = tables.iter_mut().rfind(|table| row.level == *table.name) {
                table.rows.push(position);
                continue;
            }
            let key_positions: Vec<usize> =
                (0..sheet.keys.len()).filter(|key| row.labels[*key] != *ALL).collect();
            tables.push(Self {
                sheet: Rc::clone(sheet),
                weighted: weighted.cloned(),
                name: row.level.to_string(),
                keys: key_positions.iter().map(|key| sheet.keys[*key]).collect(),
                key_positions,
                rows: vec![position],
            });
        }
        tables
    }

    /// A column of the row at a position of the sheet. Its labels are those of the `key_positions`.
    #[must_use]
    pub fn cell_at(
        sheet: &Sheet,
        weighted: Option<&Weighted>,
        position: usize,
        key_positions: &[usize],
        measure: Option<Measure>,
    ) -> Cell {
        let row = &sheet.rows[position];
        let mut cell = Cell {
            labels: key_positions.iter().map(|key| row.labels[*key].to_string()).collect(),
            is_missing: sheet.is_missing(row),
            is_near_threshold: row.people.is_some_and(|people| people.near_threshold),
            outage: Some(sheet.outage(row)).filter(|share| *share > 0.0),
            place_error: sheet
                .has_places()
                .then(|| sheet.places.share(&sheet.keys, &row.labels))
                .flatten(),
            ..Cell::default()
        };
        // People come first, and the sums follow.
        let column = |measures: &[Measure]| {
            measure
                .map_or(Some(0), |sum| Some(1 + measures.iter().position(|other| *other == sum)?))
        };
        let measured = |figure: Option<Estimate>, range: [Option<i64>; 2]| {
            let [low, high] = range.map(|end| end.map(whole));
            figure.map(|figure| Measured::new(figure.into(), low, high))
        };
        let figure = |people: Option<Estimate>, sums: &[Option<Estimate>], column: usize| {
            column.checked_sub(1).map_or(people, |sum| sums.get(sum).copied().flatten())
        };
        let Some(weighted) = weighted else {
            let number =
                column(&sheet.measures).and_then(|column| figure(row.people, &row.sums, column));
            cell.measured = measured(number, sheet.range(row, measure));
            cell.people = row.people.map(Ratio::from);
            return cell;
        };
        cell.is_missing = weighted.is_missing(sheet, (position, row));
        if let Some((adults, column)) = weighted.rows.get(&position).zip(column(&weighted.measures))
        {
            let range = adults.ranges.get(column).copied().unwrap_or_default();
            cell.measured = measured(figure(adults.people, &adults.sums, column), range);
            cell.people = adults.people.map(Ratio::from);
            cell.weight = adults.weight.map(|[weight, _]| weight);
            cell.weight_error = adults.weight.map_or(0.0, |[_, error]| error);
        }
        cell
    }

    /// The label of the row at a position of the sheet.
    pub(crate) fn label(&self, row: usize, key: Dimension) -> Option<&str> {
        let position = self.keys.iter().position(|other| *other == key)?;
        Some(self.sheet.rows[row].labels[self.key_positions[position]].as_str())
    }
}

#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "exact below 2^53")]
const fn whole(number: i64) -> f64 {
    number as f64
}

impl Table for SheetTable {
    fn name(&self) -> &str {
        &self.name
    }

    fn keys(&self) -> &[Dimension] {
        &self.keys
    }

    fn publishes(&self, column: &str) -> Result<bool> {
        let (measure, weighted) = (Measure::named(column), self.weighted.as_deref());
        let cell = |row: &usize| Self::cell_at(&self.sheet, weighted, *row, &[], measure);
        let sum = self.sheet.measures.iter().position(|other| Some(*other) == measure);
        let has_number = |row: &&usize| {
            let row = &self.sheet.rows[**row];
            sum.map_or(measure.is_none() && row.people.is_some(), |sum| {
                row.sums.get(sum).is_some_and(Option::is_some)
            })
        };
        Ok(self.rows.iter().filter(has_number).any(|row| cell(row).measured.is_some()))
    }

    fn labels(&self, key: Dimension) -> Result<Vec<String>> {
        let mut known = BTreeSet::new();
        let labels = self.rows.iter().filter_map(|row| self.label(*row, key));
        Ok(labels.filter(|label| known.insert(*label)).map(str::to_owned).collect())
    }

    fn cells(&self, column: &str, selection: &Selection<'_>) -> Result<Vec<Cell>> {
        let (measure, weighted) = (Measure::named(column), self.weighted.as_deref());
        let is_of_pairs = self.keys.iter().filter(|key| is_place(**key)).count() > 1;
        let is_selected = |row: &&usize| {
            (!is_of_pairs || self.sheet.rows[**row].people.is_some())
                && selection.iter().all(|(key, labels)| {
                    self.label(**row, *key).is_none_or(|label| labels.contains(&label))
                })
        };
        let cell =
            |row: &usize| Self::cell_at(&self.sheet, weighted, *row, &self.key_positions, measure);
        Ok(self.rows.iter().filter(is_selected).map(cell).collect())
    }
}
