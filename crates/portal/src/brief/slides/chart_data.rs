//! The numbers of a slide's chart, as the sheet that is embedded with it and as the references to that sheet.
//!
//! Column A has the labels. Each series then has three columns: its values, and how far their ranges reach up and down.

use serde::Serialize;
use serde_json::Value;

use crate::brief::document::{Row, Section};
use crate::cells::Cell;

#[derive(Serialize)]
pub struct ChartData {
    labels: Column,
    series: Vec<Series>,
}

#[derive(Serialize)]
struct Series {
    /// Its position in the section, which gives its colour.
    position: usize,
    val: Column,
    plus: Column,
    minus: Column,
}

#[derive(Serialize)]
struct Column {
    letters: String,
    head: String,
    /// Null where a figure is hidden.
    values: Vec<Value>,
}

/// The name of the column at a position from 0: `A`, `Z`, `AA`.
fn letters(position: usize) -> String {
    let before = if position < 26 { String::new() } else { letters(position / 26 - 1) };
    before.chars().chain(('A'..='Z').nth(position % 26)).collect()
}

impl ChartData {
    /// Of some rows and series of a section. A chart beside a table has room for whole names.
    pub fn of(section: &Section, rows: &[Row], series: &[usize], has_table: bool) -> Self {
        let label = |row: &Row| {
            let is_near = row.cells.iter().any(|cell| cell.status == "near_threshold");
            let has_outage = row.cells.iter().any(|cell| cell.outage.is_some());
            let marks =
                [(is_near, "*"), (has_outage, "†")].map(|(has, mark)| if has { mark } else { "" });
            Value::from(format!(
                "{}{}",
                if has_table { &row.name } else { &row.tick },
                marks.concat()
            ))
        };
        let labels = Column {
            letters: letters(0),
            head: section.heads[0].clone(),
            values: rows.iter().map(label).collect(),
        };
        let of_series = |(number, &position): (usize, &usize)| {
            let column = |offset: usize, suffix: &str, of: fn(&Cell) -> Option<f64>| Column {
                letters: letters(1 + 3 * number + offset),
                head: format!("{}{suffix}", section.heads[position + 1]),
                values: rows.iter().map(|row| of(&row.cells[position]).into()).collect(),
            };
            Series {
                position,
                val: column(0, "", |cell| cell.value),
                plus: column(1, " (+)", |cell| Some(cell.ends().1? - cell.value?)),
                minus: column(2, " (−)", |cell| Some(cell.value? - cell.ends().0)),
            }
        };
        Self { labels, series: series.iter().enumerate().map(of_series).collect() }
    }

    /// The rows of its sheet, the heads first.
    pub fn sheet(&self) -> Vec<Vec<Value>> {
        let numbers =
            self.series.iter().flat_map(|series| [&series.val, &series.plus, &series.minus]);
        let columns: Vec<&Column> = [&self.labels].into_iter().chain(numbers).collect();
        let heads = columns.iter().map(|column| column.head.as_str().into()).collect();
        let row = |row: usize| columns.iter().map(|column| column.values[row].clone()).collect();
        [heads].into_iter().chain((0..self.labels.values.len()).map(row)).collect()
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn columns_are_named_as_in_a_spreadsheet() {
        assert_eq!([0, 25, 26, 51, 52].map(super::letters), ["A", "Z", "AA", "AZ", "BA"]);
    }
}
