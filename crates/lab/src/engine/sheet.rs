//! What a release or an answer publishes, matched with the groups of the town.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use privacy::Budget;
use serde_json::Value;

use crate::error::LabError;
use crate::guarantee::Guarantee;
use crate::world::planted::Town;

/// A published count of people.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cell {
    table: String,
    /// The groups that it counts, ascending.
    pub groups: Vec<usize>,
    pub people: f64,
    pub interval: RangeInclusive<f64>,
}

/// A row of a release's file, without the numbers that noise decides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FileRow {
    /// Its table and its labels.
    pub cell: String,
    /// The rest of the row; `None` if the cell is published.
    pub hidden: Option<String>,
}

/// A release or an answer.
pub(crate) struct Sheet {
    /// What it cost each person.
    pub cost: Budget,
    pub cells: Vec<Cell>,
    /// The number of each group, from the table that has most cells of a single group.
    pub own: Vec<Option<f64>>,
    /// The rows of a release's file, in order.
    pub rows: Vec<FileRow>,
    /// The code lists from which hidden cells follow, if the file has no rows for them.
    pub code_lists: Option<String>,
}

impl Sheet {
    /// A release, from its manifest and `data.csv`.
    pub(super) fn of_release(manifest: &Value, data: &str, town: &Town) -> Result<Self, LabError> {
        let unread = |cause: csv::Error| LabError::Engine(format!("data.csv: {cause}"));
        let mut reader = csv::Reader::from_reader(data.as_bytes());
        let names = reader.headers().map_err(unread)?.clone();
        let people = names.iter().position(|it| it == "people").unwrap_or_default();
        let (mut cells, mut rows) = (Vec::new(), Vec::new());
        for row in reader.records() {
            let row = row.map_err(unread)?;
            let numbers = [0, 1, 2].map(|it| row.get(people + it)?.parse().ok());
            let labels: Vec<(&str, &str)> = names.iter().zip(&row).take(people).skip(1).collect();
            cells.extend(cell(row.get(0).unwrap_or_default(), &labels, numbers, town));
            let fields: Vec<&str> = row.iter().collect();
            let (labels, figures) = fields.split_at(people);
            let hidden = numbers[0].is_none().then(|| figures.join(","));
            rows.push(FileRow { cell: labels.join(","), hidden });
        }
        Ok(Self { rows, ..Self::new(cost(manifest)?, cells, town) })
    }

    /// The answer that `quorate query --json` prints.
    pub(super) fn of_answer(answer: &Value, town: &Town) -> Result<Self, LabError> {
        Ok(Self::of_rows(cost(&answer["questions"][0])?, &answer["rows"], town))
    }

    /// An answer, from its rows in JSON.
    pub fn of_rows(cost: Budget, rows: &Value, town: &Town) -> Self {
        let cell = |row: &Value| {
            let all = row.as_object()?.iter();
            let labels: Vec<_> =
                all.filter_map(|it| Some((it.0.as_str(), it.1.as_str()?))).collect();
            let numbers = ["people", "people_lo", "people_hi"].map(|it| row[it].as_f64());
            cell("", &labels, numbers, town)
        };
        Self::new(cost, rows.as_array().into_iter().flatten().filter_map(cell).collect(), town)
    }

    /// What theory allows against it, where one person is added or removed.
    pub fn guarantee(&self) -> Guarantee {
        Guarantee::of(self.cost.rho)
    }

    fn new(cost: Budget, cells: Vec<Cell>, town: &Town) -> Self {
        let mut tables = BTreeMap::<&str, Vec<Option<f64>>>::new();
        let nothing = || vec![None; town.groups.len()];
        for cell in &cells {
            if let [group] = cell.groups[..] {
                tables.entry(&cell.table).or_insert_with(nothing)[group] = Some(cell.people);
            }
        }
        let own = tables.into_values().rev().max_by_key(|it| it.iter().flatten().count());
        Self { cost, own: own.unwrap_or_else(nothing), cells, rows: Vec::new(), code_lists: None }
    }
}

/// The cell of a row, if it is published.
fn cell(
    table: &str,
    labels: &[(&str, &str)],
    [people, low, high]: [Option<f64>; 3],
    town: &Town,
) -> Option<Cell> {
    let (people, interval) = (people?, low?..=high?);
    let is_in =
        |at: &usize| labels.iter().all(|it| it.1 == "all" || town.groups[*at].is_in(it.0, it.1));
    let groups = (0..town.groups.len()).filter(is_in).collect();
    Some(Cell { table: table.to_owned(), groups, people, interval })
}

fn cost(of: &Value) -> Result<Budget, LabError> {
    let text = |key: &str| of[key].as_str().unwrap_or_default();
    Ok(Budget { rho: text("rho").parse()?, delta: text("delta").parse()? })
}
