//! A map as shapes in a frame, for the files that no browser draws.

use std::collections::HashMap;

use reference::{Level, Ring};
use serde::Serialize;
use support::float;

use super::Map;
use crate::gazetteer::{Gazetteer, Point};

/// The frame, in points from its top left corner.
pub const FRAME: [f64; 2] = [500.0, 320.0];

/// Red, green and blue as hexadecimal digits; the shades are those of the page.
const SHADES: [&str; 6] = ["D9E8E8", "AED0D5", "7AB1BD", "478BA0", "22657F", "0B3A52"];
const LAND: &str = "F4F4F1";
pub const HIDDEN: &str = "CFCFCF";
const BORDER: &str = "A9B2BA";
const MARK: &str = "D55E00";

/// The outermost pool may have a whole country, which the frame leaves out.
const POOL_IN_VIEW_MAX: usize = 100;
const TOWNS_MAX: usize = 10;

#[derive(Clone, Serialize)]
pub struct Drawing {
    /// The lowest first.
    pub shapes: Vec<Shape>,
    pub towns: Vec<TownLabel>,
    /// The colour of each class of its legend.
    pub classes: Vec<&'static str>,
}

#[derive(Clone, Serialize)]
pub struct Shape {
    pub paths: Vec<Vec<[f64; 2]>>,
    pub fill: Option<&'static str>,
    pub stroke: &'static str,
    pub width: f64,
}

#[derive(Clone, Serialize)]
pub struct TownLabel {
    pub name: &'static str,
    pub position: [f64; 2],
}

/// One district on the map.
struct District {
    centre: Point,
    rings: Vec<Ring>,
    fill: &'static str,
    is_chosen: bool,
    has_figure: bool,
}

/// An equirectangular projection that fits some points into the frame.
struct Projection {
    middle: Point,
    /// Points for a degree of longitude, and of latitude.
    scales: [f64; 2],
}

impl Projection {
    fn around(points: &[Point]) -> Option<Self> {
        let span = |of: fn(&Point) -> f64| {
            let ends = [f64::min, f64::max].map(|end| points.iter().map(of).reduce(end));
            Some((f64::midpoint(ends[0]?, ends[1]?), (ends[1]? - ends[0]?).max(0.02)))
        };
        let ((lon, width), (lat, height)) = (span(|point| point.0)?, span(|point| point.1)?);
        let squeeze = lat.to_radians().cos();
        let scale = 0.9 * (FRAME[0] / (width * squeeze)).min(FRAME[1] / height);
        Some(Self { middle: (lon, lat), scales: [scale * squeeze, scale] })
    }

    fn position(&self, (lon, lat): Point) -> [f64; 2] {
        [
            FRAME[0] / 2.0 + (lon - self.middle.0) * self.scales[0],
            FRAME[1] / 2.0 - (lat - self.middle.1) * self.scales[1],
        ]
    }

    /// Slides cannot clip a shape, so what lies outside moves to the edge. Corners closer than a point are one.
    fn path(&self, points: &[Point]) -> Vec<[f64; 2]> {
        let clamped = |point: &Point| {
            let [left, top] = self.position(*point);
            [left.clamp(0.0, FRAME[0]), top.clamp(0.0, FRAME[1])]
        };
        let mut path: Vec<[f64; 2]> = points.iter().map(clamped).collect();
        path.dedup_by(|next, last| (next[0] - last[0]).hypot(next[1] - last[1]) < 1.0);
        path
    }

    /// A place without an outline is a dot; none if it is out of the frame.
    fn paths(&self, rings: &[Ring], centre: Point) -> Vec<Vec<[f64; 2]>> {
        let mut paths: Vec<_> = rings.iter().map(|ring| self.path(ring)).collect();
        paths.extend(rings.is_empty().then(|| dot(self.position(centre), 4.0)));
        paths.retain(|path| path.len() > 2 && path.iter().copied().any(is_inside));
        paths
    }
}

fn is_inside([left, top]: [f64; 2]) -> bool {
    left > 0.0 && left < FRAME[0] && top > 0.0 && top < FRAME[1]
}

fn dot([left, top]: [f64; 2], radius: f64) -> Vec<[f64; 2]> {
    let corner = |step: i32| {
        let (sine, cosine) = (f64::from(step) * 30.0).to_radians().sin_cos();
        [left + radius * cosine, top + radius * sine]
    };
    (0..=12).map(corner).collect()
}

impl Map {
    /// None if it has nothing to frame.
    pub fn drawing(&self, gazetteer: &Gazetteer) -> Option<Drawing> {
        let districts = self.districts(gazetteer);
        // A map of flows is framed by their ends, and by the whole of its chosen place.
        let is_framed = |it: &&District| it.is_chosen || it.has_figure && self.lines.is_empty();
        let corners = districts
            .iter()
            .filter(is_framed)
            .flat_map(|it| it.rings.iter().flatten().copied().chain([it.centre]));
        let ends = self.lines.iter().flat_map(|line| [line.ends.0, line.ends.1]);
        let framed: Vec<Point> =
            corners.chain(ends).chain(self.zone_rings.iter().flatten().copied()).collect();
        let projection = Projection::around(&framed)?;
        let (mut shapes, mut marks) = (Vec::new(), Vec::new());
        for District { centre, rings, fill, is_chosen, .. } in &districts {
            let paths = projection.paths(rings, *centre);
            let mark = || Shape { paths: paths.clone(), fill: None, stroke: MARK, width: 1.5 };
            marks.extend(is_chosen.then(mark));
            shapes.push(Shape { paths, fill: Some(fill), stroke: BORDER, width: 0.3 });
        }
        let paths = self.zone_rings.iter().map(|ring| projection.path(ring)).collect();
        marks.push(Shape { paths, fill: None, stroke: MARK, width: 1.5 });
        let largest = self.lines.iter().map(|line| line.value).fold(1.0, f64::max);
        for line in self.lines.iter().rev() {
            let width = 0.3 + 5.0 * line.value / largest;
            let [from, to] = [line.ends.0, line.ends.1].map(|end| projection.position(end));
            marks.push(Shape { paths: vec![vec![from, to]], fill: None, stroke: SHADES[4], width });
            let end = vec![dot(to, 0.5 + 0.7 * width)];
            marks.push(Shape { paths: end, fill: Some(SHADES[5]), stroke: SHADES[5], width: 0.3 });
        }
        shapes.append(&mut marks);
        shapes.retain(|shape| !shape.paths.is_empty());
        let classes = self.classes.iter().map(|(_, shade)| SHADES[*shade]).collect();
        Some(Drawing { shapes, towns: towns(gazetteer, &projection), classes })
    }

    fn districts(&self, gazetteer: &Gazetteer) -> Vec<District> {
        let level = Level::ALL.into_iter().find(|level| level.name() == self.level);
        let values: HashMap<&str, Option<f64>> =
            self.cells.iter().map(|(code, value, _)| (code.as_str(), *value)).collect();
        let mut pools = HashMap::new();
        for (pool, members) in &self.pools {
            pools.extend(
                members.iter().map(|member| (member.as_str(), (pool.as_str(), members.len()))),
            );
        }
        let mut all = Vec::new();
        for (number, (district, entry)) in gazetteer.districts().enumerate() {
            let code = level.and_then(|level| entry.within(level)).unwrap_or_default();
            let (row, members) = pools.get(code).copied().unwrap_or((code, 1));
            let is_chosen = self.chosen.iter().any(|chosen| chosen == code);
            let value = values.get(row).copied();
            let fill = match value {
                None => LAND,
                Some(None) => HIDDEN,
                Some(Some(value)) => self.shade(value / float(members)),
            };
            all.push(District {
                centre: (district.lon, district.lat),
                rings: gazetteer.geography.outline(Level::District, number).into_owned(),
                fill,
                is_chosen,
                has_figure: value.flatten().is_some() && members <= POOL_IN_VIEW_MAX,
            });
        }
        all
    }

    fn shade(&self, value: f64) -> &'static str {
        SHADES[self.classes.iter().rfind(|(least, _)| *least <= value).map_or(0, |class| class.1)]
    }
}

/// The largest towns in the frame whose names do not run into each other.
fn towns(gazetteer: &Gazetteer, projection: &Projection) -> Vec<TownLabel> {
    let mut labels: Vec<TownLabel> = Vec::new();
    for town in &gazetteer.towns {
        let Some(sector) = gazetteer.geography.sectors.get(town.sector) else { continue };
        let [left, top] = projection.position((sector.lon, sector.lat));
        let is_clear = |other: &TownLabel| {
            (other.position[0] - left).abs() > 80.0 || (other.position[1] - top).abs() > 16.0
        };
        let fits = is_inside([left - 40.0, top - 8.0]) && is_inside([left + 40.0, top + 8.0]);
        if fits && labels.len() < TOWNS_MAX && labels.iter().all(is_clear) {
            labels.push(TownLabel { name: town.name, position: [left, top] });
        }
    }
    labels
}
