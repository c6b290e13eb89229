//! Pictures of audiences on the page: bars, overlaps, heat maps of indices, curves and maps.

use minijinja::value::Serde;
use minijinja::{Value, context};
use publication::{Estimate, Ratio};
use serde::Serialize;

use super::shapes::MapShapes;

/// Units of a map for each degree of latitude.
const PER_DEGREE: f64 = 2_000.0;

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
#[derive(Clone, Debug, Serialize)]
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
#[derive(Clone, Debug, Serialize)]
pub struct Grid {
    /// What the rows are.
    pub corner: &'static str,
    /// The headings of the columns.
    pub columns: Vec<String>,
    /// The name of each row, and a number for each column.
    pub rows: Vec<(String, Vec<Option<Ratio>>)>,
}

/// One audience over the loaded days.
#[derive(Clone, Debug, Serialize)]
pub struct Curve {
    /// The list.
    pub name: String,
    /// Each day with its people, and with those of the month up to it.
    pub days: Vec<(String, [Option<Estimate>; 2])>,
}

/// A picture as `audience.html` reads it.
pub(super) fn drawn(picture: &Picture) -> Value {
    let (map, indices) = match &picture.drawing {
        Drawing::Maps(grid, shapes) => {
            (Some(outlines(shapes)), grid.rows.iter().map(|it| (&it.0, &it.1)).collect())
        }
        _ => (None, std::collections::BTreeMap::new()),
    };
    context! {
        title => picture.title.as_str(),
        note => picture.note.as_str(),
        drawing => Value::from(Serde(&picture.drawing)),
        map => Value::from(Serde(&map)),
        indices => Value::from(Serde(&indices)),
    }
}

/// The view box of a map, and the path of each district; one without an outline is a dot.
fn outlines(shapes: &MapShapes) -> (String, Vec<String>) {
    let points = || shapes.districts.iter().flat_map(|it| &it.rings).flatten();
    let extent = |of: fn(&(f64, f64)) -> f64| {
        points().map(of).fold((f64::MAX, f64::MIN), |all, it| (all.0.min(it), all.1.max(it)))
    };
    let ((west, east), (south, north)) = (extent(|it| it.0), extent(|it| it.1));
    let squeeze = f64::midpoint(south, north).to_radians().cos();
    let project =
        |it: &(f64, f64)| ((it.0 - west) * squeeze * PER_DEGREE, (north - it.1) * PER_DEGREE);
    let (width, height) = project(&(east, south));
    let dot = (width.max(height) / 60.0).max(1.0);
    let ring = |ring: &Vec<(f64, f64)>| {
        let corners: Vec<String> =
            ring.iter().map(project).map(|(x, y)| format!("{x:.0} {y:.0}")).collect();
        match &corners[..] {
            [only] => {
                format!("M{only}m-{dot:.0} 0a1 1 0 1 0 {0:.0} 0a1 1 0 1 0 -{0:.0} 0", 2.0 * dot)
            }
            all => format!("M{}Z", all.join("L")),
        }
    };
    let view = format!("-{dot:.0} -{dot:.0} {:.0} {:.0}", width + 2.0 * dot, height + 2.0 * dot);
    (view, shapes.districts.iter().map(|it| it.rings.iter().map(ring).collect()).collect())
}
