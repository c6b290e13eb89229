//! One answer on a page: rows, and for each subject a series of numbers. Templates draw it, and it is saved as CSV.

use std::cmp::Ordering;
use std::sync::Arc;

use error::{Code, Error, Result};
use estimator::{Estimate, far_end_of, finding};
use publication::dimension::{self, Dimension};
use reference::for_sheet;
use serde::Serialize;
use serde_json::{Value, json};

use crate::cells::Cell;
use crate::gazetteer::Gazetteer;
use crate::map::Map;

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
    /// A table whose cells are shaded by their size.
    Matrix,
    Table,
}

/// A value of a key, as readers are told it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Label {
    pub key: &'static str,
    pub code: String,
    pub name: Option<String>,
    /// The address of its own page.
    pub link: Option<String>,
    /// The next label of its row, such as the other end of a flow.
    pub to: Option<Box<Self>>,
    /// Its kind and code, for links and lists, if it is a subject.
    pub typed: Option<String>,
}

impl Label {
    /// The key of several places or sites that are added up. Its code has theirs, with `+` between them.
    pub const TERRITORY: &str = "territory";

    /// The name of a key on pages. Tables by date give the day of the week too, and readers need not know which did.
    pub const fn name_of(key: Dimension) -> &'static str {
        if key.is_day_of_week() { "weekday" } else { key.name() }
    }

    pub fn plain(key: &'static str, code: &str) -> Self {
        Self { key, code: code.to_owned(), ..Self::default() }
    }

    /// Several labels as one, which leads to no page.
    pub fn chain(labels: impl DoubleEndedIterator<Item = Self>) -> Option<Self> {
        labels.rev().reduce(|rest, label| Self { to: Some(Box::new(rest)), link: None, ..label })
    }

    /// Itself, and the labels that follow it.
    pub fn links(&self) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), |label| label.to.as_deref())
    }

    /// The text that names it in the explorer.
    pub fn token(&self) -> &str {
        self.typed.as_deref().unwrap_or(&self.code)
    }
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
    /// What its cells were made from, for findings.
    #[serde(skip)]
    pub estimates: Vec<Estimate>,
    /// What stands out in it.
    pub peak: Value,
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
    /// The estimator's measure, whose definition it links to.
    pub defined_by: &'static str,
    /// The fields with which the explorer shows the same.
    pub explorer: Vec<(&'static str, String)>,
    /// The explorer has no fixed question, so its title names its form, its breakdowns, and the one that shares divide.
    pub expressed_as: &'static str,
    pub axes: Vec<&'static str>,
    pub divided_by: &'static str,
    pub period: Option<Label>,
    pub against: Option<Label>,
    /// The releases of its divisors and comparisons.
    pub also_from: Vec<Origin>,
    /// Whether further rows exist, which its files then say.
    pub is_shortened: bool,
    /// Its map, for files.
    #[serde(skip)]
    pub shown_map: Option<Arc<Map>>,
    /// What its form needs besides.
    pub more: Value,
}

impl Panel {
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

    pub fn has_figure(&self) -> bool {
        self.series.iter().flat_map(|series| &series.cells).any(|cell| cell.value.is_some())
    }

    /// For a grid: notes its highest cell, if that is clearly ahead of all others.
    pub fn note_highest_cell(&mut self) {
        let cells: Vec<Estimate> =
            self.series.iter().flat_map(|series| series.estimates.clone()).collect();
        if let Some(peak) = finding::peak(&cells).filter(|peak| peak.contenders.len() == 1) {
            let rows = self.rows.len();
            self.series[peak.top / rows].peak = json!({ "top": peak.top % rows, "is_clear": true });
        }
    }

    pub fn show_map(&mut self, map: Map, gazetteer: &Gazetteer) {
        self.more = map.shown(gazetteer);
        self.shown_map = Some(Arc::new(map));
    }

    /// Keeps the first rows.
    pub fn truncate(&mut self, rows: usize) {
        self.is_shortened |= rows < self.rows.len();
        self.arrange(&(0..rows.min(self.rows.len())).collect::<Vec<_>>());
    }

    /// Keeps the rows at these positions, in this order.
    pub fn arrange(&mut self, order: &[usize]) {
        fn pick<T: Clone>(all: &[T], order: &[usize]) -> Vec<T> {
            order.iter().filter_map(|row| all.get(*row).cloned()).collect()
        }
        self.rows = pick(&self.rows, order);
        for it in &mut self.series {
            it.cells = pick(&it.cells, order);
            it.estimates = pick(&it.estimates, order);
        }
    }

    pub fn origins(&self) -> impl Iterator<Item = &Origin> {
        self.series.iter().flat_map(|it| &it.origins).chain(&self.also_from)
    }

    pub fn file_name(&self) -> String {
        let about = self.series.first().and_then(|it| it.about.as_ref()).map(|it| it.code.as_str());
        let what = if self.expressed_as.is_empty() {
            vec![self.id]
        } else {
            [&[self.measure], &self.axes[..]].concat()
        };
        let month = self.origins().map(|it| it.month.as_str()).max();
        format!("{}.csv", about.into_iter().chain(what).chain(month).collect::<Vec<_>>().join("-"))
    }

    /// A line for each number, with all the keys that it has in its release.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn csv(&self) -> Result<Vec<u8>> {
        let mut lines = Vec::new();
        for series in &self.series {
            for (row, cell) in self.rows.iter().zip(&series.cells) {
                let is_only = series.origins.len() == 1 && self.by != "month";
                let origins: Vec<&Origin> = series
                    .origins
                    .iter()
                    .filter(|origin| is_only || cell.releases.contains(&origin.id))
                    .collect();
                let labels = series
                    .about
                    .iter()
                    .chain([row])
                    .chain(&series.part)
                    .chain(&series.at)
                    .chain(&self.period);
                let labels = labels
                    .flat_map(Label::links)
                    .filter(|label| !["", "month"].contains(&label.key));
                lines.extend((!origins.is_empty()).then(|| self.line(&origins, labels, cell)));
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
            // A fall is a number, and no formula.
            let is_change = |name: &str| name.starts_with("change_") || name == "difference";
            let fields = columns.iter().map(|name| {
                if is_change(name) {
                    field(name).to_owned()
                } else {
                    for_sheet(field(name)).into_owned()
                }
            });
            writer.write_record(fields).map_err(broken)?;
        }
        drop(writer);
        Ok(file)
    }

    fn line<'all>(
        &self,
        origins: &[&Origin],
        labels: impl Iterator<Item = &'all Label>,
        cell: &Cell,
    ) -> Vec<(String, String)> {
        let ids: Vec<&str> = origins.iter().map(|origin| origin.id.as_str()).collect();
        let origin = origins[0];
        let mut line = vec![("month".to_owned(), origin.month.clone())];
        for it in labels {
            // The other end of a flow is its start in one direction, and its end in the other.
            let is_other_end =
                self.axes.contains(&"other_end") && Dimension::named(it.key).is_some_and(is_end);
            let key = if is_other_end { "other_end" } else { it.key };
            // A site's other sites are sites too, and need a column of their own.
            let is_second = line.iter().any(|(name, code)| name == key && *code != it.code);
            let key = if is_second { format!("also_{key}") } else { key.to_owned() };
            line.push((key.clone(), it.code.clone()));
            line.extend(it.name.clone().map(|name| (format!("{key}_name"), name)));
        }
        let decimals = usize::from(cell.decimals);
        let number = |it: Option<f64>| {
            it.filter(|_| cell.value.is_some()).map_or_default(|it| format!("{it:.decimals$}"))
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
            other if !["", "count"].contains(&self.expressed_as) => format!(
                "{other}_{}",
                self.expressed_as.replace("per_resident", "per_100_residents")
            ),
            other if cell.is_percent => format!("{other}_percent"),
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
            ("release", ids.join(" ")),
        ];
        line.extend(fields.map(|it| (it.0.to_owned(), it.1)));
        line.extend(cell.outage.map(|it| ("outage".to_owned(), it.to_string())));
        line.extend(cell.index.map(|it| ("index".to_owned(), it.to_string())));
        if let Some(against) = &self.against {
            let change = &cell.comparison["change"];
            let numbers = [
                ("change_percent", "percent"),
                ("change_low", "percent_low"),
                ("change_high", "percent_high"),
                ("difference", "value"),
            ];
            line.push(("against".to_owned(), against.code.clone()));
            line.extend(numbers.map(|(column, key)| {
                (
                    column.to_owned(),
                    change[key].as_f64().map_or_default(|number| number.to_string()),
                )
            }));
            let verdict =
                change["sign"].as_i64().map(|sign| if sign == 0 { "unclear" } else { "clear" });
            line.push((
                "change".to_owned(),
                verdict.or(cell.comparison["why"].as_str()).unwrap_or_default().to_owned(),
            ));
        }
        line.extend(self.is_shortened.then(|| ("rows".to_owned(), "shortened".to_owned())));
        line
    }
}

/// Whether a key is the start or the end of a flow.
pub fn is_end(key: Dimension) -> bool {
    far_end_of(key).is_some()
        || dimension::ALL.into_iter().any(|near| far_end_of(near) == Some(key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_subjects_share_rows_and_a_file_keeps_names_from_being_formulas() {
        let series = |zone: &str, cells: &[Option<f64>]| {
            let cell = |value: &Option<f64>| {
                let [lo, hi] = [-5.0, 5.0].map(|side| value.unwrap_or_default() + side);
                Cell {
                    value: *value,
                    lo,
                    hi,
                    status: value.map_or("[c]", |_| "A").to_owned(),
                    ..Cell::default()
                }
            };
            let (id, product, month) = ("r1".to_owned(), String::new(), "2026-10".to_owned());
            let origins = vec![Origin { id, product, month, whom: Some("population_web") }];
            let cells = cells.iter().map(cell).collect();
            Series { about: Some(Label::plain("zone", zone)), origins, cells, ..Series::default() }
        };
        let mut panel = Panel { by: "site", measure: "people", ..Panel::default() };
        panel.rows = ["a", "b", "c"].map(|code| Label::plain("site", code)).into();
        panel.series = vec![
            series("=1+1", &[Some(60.0), Some(70.0), None]),
            series("mall", &[Some(80.0), None, Some(90.0)]),
        ];
        panel.rank();
        panel.truncate(2);
        assert_eq!(
            String::from_utf8(panel.csv().unwrap()).unwrap(),
            "month,zone,site,people,range_low,range_high,interval_low,interval_high,status,counts,release,rows\n\
             2026-10,'=1+1,c,,,,,,[c],population,r1,shortened\n\
             2026-10,'=1+1,a,60,55,65,55,65,A,population,r1,shortened\n\
             2026-10,mall,c,90,85,95,85,95,A,population,r1,shortened\n\
             2026-10,mall,a,80,75,85,75,85,A,population,r1,shortened\n"
        );
    }
}
