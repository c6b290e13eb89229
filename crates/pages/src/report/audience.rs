//! Pictures of audiences on the page: bars, overlaps, heat maps of indices, clocks, curves and maps.
//!
//! They need no script, and are drawn from published numbers alone. Bars, overlaps and heat maps are tables, so that
//! they wrap on a phone and can be read aloud.

mod charts;

use std::cmp::Reverse;

use publication::{Estimate, Ratio};

use super::figures::MapShapes;
use super::html::Html;
use super::number;

/// A picture with its heading.
#[derive(Clone, Debug)]
pub struct Picture {
    /// What it shows.
    pub title: String,
    /// How to read it, and what it can be compared with.
    pub note: String,
    /// Its numbers.
    pub drawing: Drawing,
}

/// The numbers of a picture, by how they are drawn.
#[derive(Clone, Debug)]
pub enum Drawing {
    /// Named audiences.
    Bars(Vec<(String, Estimate)>),
    /// The members of a list, and the people of each combination: that of the bits b is the bth, from 1.
    Overlap(Vec<String>, Vec<Option<Estimate>>),
    /// Any metrics.
    Table(Grid),
    /// Indices, where 100 is the base.
    Heat(Grid),
    /// For each row, the share of visits in each daypart; a column is named by its hours, e.g. `06-10`.
    Clocks(Grid),
    /// Audiences by day.
    Curves(Vec<Curve>),
    /// A map for each column, with the indices of the districts that the rows name by their codes.
    Maps(Grid, MapShapes),
}

/// Numbers by rows and columns; `None` is not published.
#[derive(Clone, Debug)]
pub struct Grid {
    /// What the rows are.
    pub corner: &'static str,
    /// The headings of the columns.
    pub columns: Vec<String>,
    /// The name of each row, and a number for each column.
    pub rows: Vec<(String, Vec<Option<Ratio>>)>,
}

/// One audience over the loaded days.
#[derive(Clone, Debug)]
pub struct Curve {
    /// The list.
    pub name: String,
    /// Each day with its people, and with those of the month up to it.
    pub days: Vec<(String, [Option<Estimate>; 2])>,
}

/// The letters that name the members of a list.
const LETTERS: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

/// The markup of all pictures.
pub(super) fn pictures(all: &[Picture]) -> Html {
    Html::default().each(all, |page, it| {
        let page =
            page.raw("<h3>").text(&it.title).raw("</h3><p class=note>").text(&it.note).raw("</p>");
        match &it.drawing {
            Drawing::Bars(bars) => audiences(page, &it.title, bars),
            Drawing::Overlap(members, people) => overlap(page, &it.title, members, people),
            Drawing::Table(grid) => table(page, &it.title, grid, |_| "<td class=n>"),
            Drawing::Heat(grid) => table(legend(page), &it.title, grid, heat),
            Drawing::Clocks(grid) => charts::clocks(page, grid),
            Drawing::Curves(curves) => charts::curves(page, curves),
            Drawing::Maps(grid, shapes) => charts::maps(legend(page), grid, shapes),
        }
    })
}

/// Begins a table that may be wider than the screen, up to its first heading.
fn begin(page: Html, title: &str) -> Html {
    page.raw("<div class=scroll role=region tabindex=0 aria-label=\"")
        .text(title)
        .raw("\"><table><thead><tr>")
}

fn audiences(page: Html, title: &str, bars: &[(String, Estimate)]) -> Html {
    let most = bars.iter().map(|it| it.1.hi).max().unwrap_or(1);
    begin(page, title)
        .raw("<th scope=col>Audience<th scope=col class=wide>95% interval<th scope=col class=n>People<tbody>")
        .each(bars, |body, (name, people)| bar(body.raw("<tr>").head(name), Some(*people), most))
        .raw("</table></div>")
}

/// Two cells: a bar with its interval, on a scale that ends at `most`, and the same in figures.
fn bar(row: Html, people: Option<Estimate>, most: i64) -> Html {
    let Some(it) = people else { return row.raw("<td>").hidden() };
    let [value, lo, hi] = [it.value, it.lo, it.hi].map(|it| number::percent_of(it, most));
    row.raw("<td><span class=whiskered style=\"")
        .text(&format!("--v:{value}%;--lo:{lo}%;--hi:{hi}%"))
        .raw("\"></span>")
        .people(people)
        .raw("<small>")
        .text(&number::interval(it))
        .raw("</small>")
}

/// A Venn diagram of two or three members, and an UpSet plot of any number (Lex et al. 2014).
fn overlap(page: Html, title: &str, members: &[String], people: &[Option<Estimate>]) -> Html {
    let named: Vec<(usize, (&str, &String))> =
        LETTERS.into_iter().zip(members).enumerate().collect();
    let mut sets: Vec<(usize, Option<Estimate>)> = (1..).zip(people.iter().copied()).collect();
    sets.sort_by_key(|it| Reverse(it.1.map(|it| it.value)));
    let most = people.iter().flatten().map(|it| it.hi).max().unwrap_or(1);
    let page = page
        .raw("<ul class=keys>")
        .each(&named, |keys, (_, (letter, name))| {
            keys.raw("<li><b>").text(letter).raw("</b> ").text(name)
        })
        .raw("</ul><div class=overlap>");
    begin(charts::venn(page, people), title)
        .each(&named, |head, (_, (letter, _))| head.raw("<th scope=col class=dot>").text(letter))
        .raw("<th scope=col class=wide>Exactly these<th scope=col class=n>People<tbody>")
        .each(&sets, |body, (set, people)| {
            let dot = |row: Html, (bit, _): &(usize, _)| {
                row.raw(if set >> bit & 1 == 1 { "<td class=dot>●" } else { "<td class=dot>·" })
            };
            bar(body.raw("<tr>").each(&named, dot), *people, most)
        })
        .raw("</table></div></div>")
}

/// Numbers with their intervals; `cell` begins the cell of each.
fn table(page: Html, title: &str, grid: &Grid, cell: fn(Ratio) -> &'static str) -> Html {
    begin(page, title)
        .raw("<th scope=col>")
        .text(grid.corner)
        .each(&grid.columns, |head, it| head.raw("<th scope=col class=n>").text(it))
        .raw("<tbody>")
        .each(&grid.rows, |body, (name, numbers)| {
            body.raw("<tr>").head(name).each(numbers, |row, it| match it {
                None => row.hidden(),
                Some(it) => row
                    .raw(cell(*it))
                    .text(&short(it.value, *it))
                    .raw("<small>")
                    .text(&range(*it))
                    .raw("</small>"),
            })
        })
        .raw("</table></div>")
}

/// The class of an index, 0 to 4; the middle one if its interval includes 100.
fn shade(index: Ratio) -> usize {
    match (index.hi < 100.0, index.lo > 100.0) {
        (true, _) => usize::from(index.value > 80.0),
        (_, true) => 3 + usize::from(index.value >= 125.0),
        _ => 2,
    }
}

fn heat(index: Ratio) -> &'static str {
    [
        "<td class=\"n i0\">",
        "<td class=\"n i1\">",
        "<td class=\"n i2\">",
        "<td class=\"n i3\">",
        "<td class=\"n i4\">",
    ][shade(index)]
}

fn legend(page: Html) -> Html {
    page.raw(
        "<ul class=keys><li><i class=i0></i>80 or less<li><i class=i1></i>under 100<li><i class=i2></i>may be 100\
         <li><i class=i3></i>over 100<li><i class=i4></i>125 or more<li><i class=hatched></i>not published</ul>",
    )
}

/// A number with as many digits as suit the value that it belongs to.
fn short(number: f64, of: Ratio) -> String {
    match of.value {
        ..1.0 => format!("{number:.2}"),
        ..50.0 => format!("{number:.1}"),
        _ => format!("{number:.0}").parse().map_or_else(|_| "–".to_owned(), number::thousands),
    }
}

/// The ends of the 95% interval.
fn range(of: Ratio) -> String {
    format!("{}–{}", short(of.lo, of), short(of.hi, of))
}
