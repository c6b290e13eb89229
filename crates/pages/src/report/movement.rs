//! Tables of stays, trips and present people on the page: their largest cells, and the figures that its pictures are drawn from.

use std::cmp::Reverse;

use publication::Estimate;
use serde::Serialize;

use super::html::Html;
use super::number;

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

/// A published cell.
#[derive(Clone, Debug)]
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
    /// The column of `data.csv`, or the metric.
    pub measure: String,
    /// Whether it is a metric.
    pub is_derived: bool,
    /// Its keys; the first is the place that it is about.
    pub keys: Vec<Key>,
    /// For each published cell the position of its label in each key, then its value and interval.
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

/// The largest cells of each table.
pub(super) fn tables(all: &[Movement]) -> Html {
    Html::default().each(all, |page, table| {
        let mut cells: Vec<&MovementCell> = table.cells.iter().collect();
        cells.sort_by_key(|it| Reverse(it.people.value));
        largest(
            page.raw("<h3>").text(&table.title).raw("</h3>"),
            table,
            &cells[..cells.len().min(LISTED)],
        )
    })
}

fn largest(page: Html, table: &Movement, cells: &[&MovementCell]) -> Html {
    let whole = |count: usize| number::thousands(i64::try_from(count).unwrap_or(i64::MAX));
    let (published, measured) = (whole(table.cells.len()), whole(table.measured));
    let Some(most) = cells.first().map(|it| float(it.people.value)) else {
        return page
            .raw("<p class=note>")
            .text(&format!("None of its {measured} cells is published."))
            .raw("</p>");
    };
    let caption = format!(
        "{published} of {measured} cells are published. These {} have the most people; the release’s data file has all",
        cells.len()
    );
    let ranged = vec![(); cells.iter().any(|it| it.range[0].is_some()).into()];
    let counted: Vec<&str> = table.counted.into_iter().collect();
    page.raw("<div class=scroll role=region tabindex=0 aria-label=\"")
        .text(&table.title)
        .raw("\"><table><caption>")
        .text(&caption)
        .raw("</caption><thead><tr>")
        .each(&table.keys, |head, it| head.raw("<th scope=col>").text(it))
        .raw("<th scope=col class=n>People<th scope=col class=n>95% interval")
        .each(&counted, |head, it| {
            head.raw("<th scope=col class=n>").text(it).raw("<th scope=col class=n>95% interval")
        })
        .each(&ranged, |head, ()| head.raw("<th scope=col class=n>With the method’s error"))
        .raw("<tbody>")
        .each(cells, |body, it| {
            body.raw("<tr>")
                .each(&it.labels, |row, label| row.head(label))
                .raw("<td class=\"n reach\" style=\"--w:")
                .text(&format!("{:.3}", float(it.people.value) / most))
                .raw("\">")
                .text(&number::thousands(it.people.value))
                .raw(if it.people.near_threshold { "*" } else { "" })
                .figure(&number::interval(it.people))
                .each(&counted, |row, _| row.estimate(it.count))
                .each(&ranged, |row, ()| row.figure(&range(it.range)))
        })
        .raw("</table></div>")
}

fn range(ends: [Option<i64>; 2]) -> String {
    match ends.map(|it| it.map(number::thousands)) {
        [Some(lo), Some(hi)] => format!("{lo} to {hi}"),
        [Some(lo), None] => format!("at least {lo}"),
        _ => String::new(),
    }
}

fn float(people: i64) -> f64 {
    f64::from(i32::try_from(people).unwrap_or(i32::MAX))
}
