//! Tables of stays, trips and present people on the page: their largest cells, and the figures that its pictures are drawn from.

use std::cmp::Reverse;

use minijinja::value::Serde;
use minijinja::{Value, context};
use publication::Estimate;
use serde::Serialize;

/// 15 cells of a table are listed.
const LISTED: usize = 15;

/// One table of a release.
#[derive(Clone, Debug)]
pub struct Movement {
    /// The product and the table.
    pub title: String,
    /// The headings of its keys.
    pub keys: Vec<String>,
    /// What it counts in addition to people, such as `Trips`, if anything.
    pub counted: Option<&'static str>,
    /// Its published cells.
    pub cells: Vec<MovementCell>,
    /// How many cells of its code list have loaded data.
    pub measured: usize,
    /// What its release says of its own quality.
    pub quality: Option<String>,
}

impl Movement {
    /// How the title of a table ends whose people are those who were seen, and no estimate.
    #[doc(hidden)]
    pub const AS_SEEN: &str = ", with the people seen";
}

/// A published cell.
#[derive(Clone, Debug, Serialize)]
pub struct MovementCell {
    /// Its keys, places by name.
    pub labels: Vec<String>,
    /// Its people.
    pub people: Estimate,
    /// What its table counts in addition, if published.
    pub count: Option<Estimate>,
    /// The range of its last figure, with the method's error; a lower bound has no upper end.
    pub range: [Option<i64>; 2],
}

/// What the pictures of one place after another are drawn from.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Explorer {
    /// Every place that a figure is of or refers to.
    pub spots: Vec<Spot>,
    /// The name of each town, and the code of the district of its centre.
    pub towns: Vec<(&'static str, String)>,
    /// The names of roads and places that the operator brought, by the code of their district.
    pub roads: std::collections::BTreeMap<String, Vec<String>>,
    /// How many more there are, for which the page has no room.
    pub roads_left_out: usize,
    /// The published figures.
    pub figures: Vec<Figures>,
    /// The days without data, which are not hidden.
    pub missing: Vec<String>,
    /// How many places with the fewest people have no figures here, because the page would be too large.
    pub left_out: usize,
}

/// A place on the map.
#[derive(Clone, Debug, Serialize)]
pub struct Spot {
    /// `district`, `lad`, `area` or another level.
    pub level: &'static str,
    /// Its code.
    pub code: String,
    /// Its name.
    pub name: String,
    /// Longitude and latitude of its middle, degrees; none for an own zone.
    pub at: Option<(f64, f64)>,
    /// The authority in which most of a district lies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lad: Option<String>,
}

/// One measure or metric of one table.
#[derive(Clone, Debug, Serialize)]
pub struct Figures {
    /// The table.
    pub table: String,
    /// The column of `data.csv`, or the metric. After each column, a metric without cells says what it estimates: `rows means visitors`.
    pub measure: String,
    /// Whether it is a metric.
    pub is_derived: bool,
    /// Its keys; the first is the place that it is about.
    pub keys: Vec<Key>,
    /// For each published cell the position of its label in each key, then its value and range.
    pub cells: Vec<(Vec<usize>, publication::Ratio)>,
}

/// A key of some figures.
#[derive(Clone, Debug, Serialize)]
pub struct Key {
    /// Its name in `data.csv`.
    pub name: &'static str,
    /// The level of its places, if it has places.
    pub level: Option<&'static str>,
    /// Its labels, in the order of the code list.
    pub labels: Vec<String>,
}

/// A table with its largest cells.
pub(super) fn largest(table: &Movement) -> Value {
    let mut cells: Vec<&MovementCell> = table.cells.iter().collect();
    cells.sort_by_key(|it| Reverse(it.people.value));
    cells.truncate(LISTED);
    // The interval of an estimate is its range already.
    let has_wider_range = |cell: &&MovementCell| {
        cell.range[0].is_some_and(|low| low != cell.count.unwrap_or(cell.people).lo)
    };
    context! {
        title => table.title.as_str(),
        headings => Value::from(Serde(&table.keys)),
        seen => table.title.ends_with(Movement::AS_SEEN).then_some("People seen"),
        ranged => cells.iter().any(has_wider_range),
        counted => table.counted,
        quality => table.quality.as_deref(),
        published => table.cells.len(),
        measured => table.measured,
        cells => Value::from(Serde(&cells)),
    }
}
