//! One answer on a page: rows, and for each subject a series of numbers. Templates draw it, and it is saved as CSV.

use std::cmp::Ordering;

use error::{Code, Error, Result};
use estimator::Estimate;
use publication::HIDDEN;
use reference::for_sheet;
use serde::Serialize;
use serde_json::Value;

use crate::cells::Cell;

/// How a panel is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// A single number.
    #[default]
    Figure,
    Lines,
    Columns,
    /// Bars in the order of the code list.
    Bars,
    /// Bars of the published rows, the largest first.
    Ranked,
    Map,
    Matrix,
}

/// A value of a key, as readers are told it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Label {
    pub key: &'static str,
    pub code: String,
    pub name: Option<String>,
    /// The address of its own page.
    pub link: Option<String>,
    /// The other end of a flow.
    pub to: Option<Box<Self>>,
}

/// The release that numbers come from.
#[derive(Clone, Debug, Serialize)]
pub struct Origin {
    pub id: String,
    pub product: String,
    pub month: String,
    /// The text that says whom they count.
    pub whom: Option<&'static str>,
}

/// The numbers of one subject, or of one part of it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Series {
    /// The position of its subject on the page.
    pub subject: usize,
    /// What the numbers are about.
    pub about: Option<Label>,
    /// Whether that is something larger than the subject, which has no numbers of its own.
    pub is_wider: bool,
    pub part: Option<Label>,
    /// The values of the table's other keys.
    pub at: Vec<Label>,
    /// One, or one for each month that its cells are dated in.
    pub origins: Vec<Origin>,
    /// One for each row of the panel.
    pub cells: Vec<Cell>,
    /// What its cells were made from, in the order of the code list, for findings; none of a long list.
    #[serde(skip)]
    pub estimates: Vec<Estimate>,
    /// Its busiest hours, if they stand out.
    pub peak: Value,
}

impl Series {
    /// Findings are about days, hours and bands, of which there are never more.
    pub const ESTIMATES_MAX: usize = 31;
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Panel {
    /// Its name in texts, and in the address of its file.
    pub id: &'static str,
    pub form: Form,
    /// The key of its rows.
    pub by: &'static str,
    /// What that key's level is called, if its values are places.
    pub level: Value,
    pub measure: &'static str,
    /// The section of the texts that names the measure.
    pub words: &'static str,
    pub rows: Vec<Label>,
    pub series: Vec<Series>,
    /// What its form needs besides.
    pub more: Value,
}

impl Panel {
    /// Adds a series, whose cells may have any order and codes that no row has yet.
    pub fn add(&mut self, mut series: Series, label: impl Fn(&str) -> Label) {
        let known = self.rows.len();
        let mut cells: Vec<Cell> = self.rows.iter().map(|it| hidden(&it.code)).collect();
        for cell in series.cells {
            if let Some(at) = self.rows[..known].iter().position(|it| it.code == cell.code) {
                cells[at] = cell;
            } else {
                self.rows.push(label(&cell.code));
                self.series.iter_mut().for_each(|it| it.cells.push(hidden(&cell.code)));
                cells.push(cell);
            }
        }
        series.cells = cells;
        self.series.push(series);
    }

    /// Keeps the rows for whose cells `is_kept` holds in any series.
    pub fn retain(&mut self, is_kept: impl Fn(&Cell) -> bool) {
        let is_kept = |at: &usize| self.series.iter().any(|it| is_kept(&it.cells[*at]));
        self.arrange(&(0..self.rows.len()).filter(is_kept).collect::<Vec<_>>());
    }

    /// Puts the rows with the largest number of any series first.
    pub fn rank(&mut self) {
        let size =
            |at: usize| self.series.iter().filter_map(|it| it.cells[at].value).reduce(f64::max);
        let mut order: Vec<usize> = (0..self.rows.len()).collect();
        order
            .sort_by(|one, other| size(*other).partial_cmp(&size(*one)).unwrap_or(Ordering::Equal));
        self.arrange(&order);
    }

    /// Keeps the first rows.
    pub fn truncate(&mut self, rows: usize) {
        self.arrange(&(0..rows.min(self.rows.len())).collect::<Vec<_>>());
    }

    /// Keeps the rows at these positions, in this order.
    pub fn arrange(&mut self, order: &[usize]) {
        fn pick<T: Clone>(all: &[T], order: &[usize]) -> Vec<T> {
            order.iter().map(|it| all[*it].clone()).collect()
        }
        self.rows = pick(&self.rows, order);
        for it in &mut self.series {
            it.cells = pick(&it.cells, order);
        }
    }

    pub fn origins(&self) -> impl Iterator<Item = &Origin> {
        self.series.iter().flat_map(|it| &it.origins)
    }

    pub fn file_name(&self) -> String {
        let about = self.series.first().and_then(|it| it.about.as_ref()).map(|it| it.code.as_str());
        let month = self.origins().map(|it| it.month.as_str()).max();
        format!(
            "{}.csv",
            about.into_iter().chain([self.id]).chain(month).collect::<Vec<_>>().join("-")
        )
    }

    /// A line for each number, with all the keys that it has in its release.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn csv(&self) -> Result<Vec<u8>> {
        let mut lines = Vec::new();
        for series in &self.series {
            let is_dated = |origin: &&Origin, cell: &Cell| {
                (series.origins.len() == 1 && self.by != "month")
                    || cell.code.starts_with(&origin.month)
            };
            for (row, cell) in self.rows.iter().zip(&series.cells) {
                let Some(origin) = series.origins.iter().find(|it| is_dated(it, cell)) else {
                    continue;
                };
                let own = Some(row).filter(|_| !["", "month"].contains(&self.by));
                let labels = series.about.iter().chain(own).chain(row.to.as_deref());
                lines.push(self.line(origin, labels.chain(&series.part).chain(&series.at), cell));
            }
        }
        // Two subjects may have different keys.
        let mut columns: Vec<&str> = Vec::new();
        for (name, _) in lines.iter().flatten() {
            if !columns.contains(&name.as_str()) {
                columns.push(name);
            }
        }
        let broken = |cause: csv::Error| Error::fault_from(Code::F20, cause);
        let mut file = Vec::new();
        let mut writer = csv::Writer::from_writer(&mut file);
        writer.write_record(&columns).map_err(broken)?;
        for line in &lines {
            let field =
                |name: &&str| line.iter().find(|it| it.0 == *name).map_or("", |it| it.1.as_str());
            let fields = columns.iter().map(|it| for_sheet(field(it)).into_owned());
            writer.write_record(fields).map_err(broken)?;
        }
        drop(writer);
        Ok(file)
    }

    fn line<'all>(
        &self,
        origin: &Origin,
        labels: impl Iterator<Item = &'all Label>,
        cell: &Cell,
    ) -> Vec<(String, String)> {
        let mut line = vec![("month".to_owned(), origin.month.clone())];
        for it in labels {
            line.push((it.key.to_owned(), it.code.clone()));
            line.extend(it.name.clone().map(|name| (format!("{}_name", it.key), name)));
        }
        let decimals = usize::from(cell.decimals);
        let number = |it: Option<f64>| {
            it.filter(|_| cell.value.is_some())
                .map(|it| format!("{it:.decimals$}"))
                .unwrap_or_default()
        };
        let (least, most) = cell.ends();
        let measure = match self.measure {
            "rows" => match self.words {
                "flow" => "trips",
                "measure" => "stays",
                _ => "people",
            }
            .to_owned(),
            "average_day" if self.words == "flow" => "trips_a_day".to_owned(),
            other if cell.decimals > 0 => format!("{other}_percent"),
            other => other.to_owned(),
        };
        let counts = origin.whom.map_or("", |it| it.trim_end_matches("_web"));
        let fields = [
            (measure.as_str(), number(cell.value)),
            ("range_low", number(Some(least))),
            ("range_high", number(most)),
            ("interval_low", number(Some(cell.lo))),
            ("interval_high", number(Some(cell.hi))),
            ("status", cell.status.clone()),
            ("counts", counts.to_owned()),
            ("release", origin.id.clone()),
        ];
        line.extend(fields.map(|it| (it.0.to_owned(), it.1)));
        line.extend(cell.outage.map(|it| ("outage".to_owned(), it.to_string())));
        line.extend(cell.index.map(|it| ("index".to_owned(), it.to_string())));
        line
    }
}

/// The cell of a row that a table does not list.
pub fn hidden(code: &str) -> Cell {
    Cell { code: code.to_owned(), status: HIDDEN.to_owned(), ..Cell::default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_subjects_share_rows_and_a_file_keeps_names_from_being_formulas() {
        let label = |key, code: &str| Label { key, code: code.to_owned(), ..Label::default() };
        let series = |zone: &str, cells: &[(&str, f64)]| {
            let cell = |&(code, value): &(&str, f64)| {
                let (lo, hi, status) = (value - 5.0, value + 5.0, "A".to_owned());
                Cell { value: Some(value), lo, hi, status, ..hidden(code) }
            };
            let (id, product, month) = ("r1".to_owned(), String::new(), "2026-10".to_owned());
            let origins = vec![Origin { id, product, month, whom: Some("population_web") }];
            let cells = cells.iter().map(cell).collect();
            Series { about: Some(label("zone", zone)), origins, cells, ..Series::default() }
        };
        let mut panel = Panel { by: "site", measure: "people", ..Panel::default() };
        panel.add(series("=1+1", &[("a", 60.0), ("b", 70.0)]), |it| label("site", it));
        panel.add(series("mall", &[("c", 90.0), ("a", 80.0)]), |it| label("site", it));
        panel.rank();
        panel.truncate(2);
        assert_eq!(
            String::from_utf8(panel.csv().unwrap()).unwrap(),
            "month,zone,site,people,range_low,range_high,interval_low,interval_high,status,counts,release\n\
             2026-10,'=1+1,c,,,,,,[c],population,r1\n\
             2026-10,'=1+1,a,60,55,65,55,65,A,population,r1\n\
             2026-10,mall,c,90,85,95,85,95,A,population,r1\n\
             2026-10,mall,a,80,75,85,75,85,A,population,r1\n"
        );
    }
}
