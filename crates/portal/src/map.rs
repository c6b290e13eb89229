//! What assets/map.js draws: the public outlines and towns, from one address that browsers keep, and each map's numbers.
//!
//! A larger place is drawn as the districts that lie mostly in it.

pub mod base;
pub mod drawing;
pub mod size;

use std::collections::BTreeSet;

use axum::Extension;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use reference::{District, Level, OwnZone, Ring};
use serde::Serialize;
use serde_json::{Value, json};

use crate::cells::{Cell, PoolMembers};
use crate::gazetteer::{Entry, Gazetteer, Point, Town};
use crate::page::{Answer, compressed};
use crate::page_request::RequestExtension;

/// The districts of a map around one place.
const NEAREST: usize = 300;

/// Outlines are sent in steps of a 10,000th of a degree: about 10 m.
const STEPS: f64 = 10_000.0;

/// The ends of a range; a lower bound has no upper one.
type Range = (f64, Option<f64>);

/// The numbers of a map.
#[derive(Debug, Default, Serialize)]
pub struct Map {
    level: &'static str,
    /// Code, number and range of each place.
    cells: Vec<(String, Option<f64>, Range)>,
    /// The lower end of each class, with its shade from 0 to 5.
    classes: Vec<(f64, usize)>,
    decimals: u8,
    is_percent: bool,
    /// Where a map of the nearest districts has its middle.
    pub around: Option<Point>,
    /// The codes of the places that are ringed.
    pub chosen: Vec<String>,
    /// Where a click on a place leads, with its code at the end.
    link: Option<String>,
    pub lines: Vec<Line>,
    zones: Vec<Value>,
    /// The outlines of those zones, for a drawing.
    #[serde(skip)]
    zone_rings: Vec<Ring>,
    /// The districts of each pool among the cells, by its name.
    pools: PoolMembers,
    /// The outline that a reader drew.
    pub drawn: Vec<Ring>,
    /// Whether the first view has all places with a number, and the others are plain land.
    pub is_catchment: bool,
}

/// A flow.
#[derive(Debug, Serialize)]
pub struct Line {
    pub codes: [String; 2],
    pub ends: (Point, Point),
    pub value: f64,
    pub range: Range,
}

impl Map {
    /// The map of some cells. Its classes follow from `amounts`, so that maps of different hours can be compared.
    pub fn of(level: Level, cells: &[Cell], amounts: Vec<f64>) -> Self {
        let ends = classes(amounts);
        let shades = (0..).map(|it| it * 5 / ends.len().saturating_sub(1).max(1));
        Self {
            level: level.name(),
            classes: ends.iter().copied().zip(shades).collect(),
            decimals: cells.first().map_or(0, |it| it.decimals),
            is_percent: cells.iter().any(|cell| cell.is_percent),
            cells: cells
                .iter()
                .map(Cell::rounded)
                .map(|it| (it.code.clone(), it.value, it.ends()))
                .collect(),
            ..Self::default()
        }
    }

    /// The map of one place's partners. A pool is shaded by the mean of its districts, so that it compares with a single one.
    pub fn of_partners(cells: &[Cell], pools: PoolMembers) -> Self {
        let districts = |cell: &Cell| {
            pools.get(&cell.code).map_or(1, |it| u32::try_from(it.len()).unwrap_or(u32::MAX))
        };
        let means =
            cells.iter().filter_map(|cell| Some(cell.value? / f64::from(districts(cell).max(1))));
        let map = Self::of(Level::District, cells, means.collect());
        Self { pools, ..map }
    }

    /// The same map, on which a click leads to `link` with a place's code at the end.
    pub fn leading_to(self, link: Option<String>) -> Self {
        Self { link, ..self }
    }

    /// Adds a zone as the ground of its sectors.
    pub fn add_zone(&mut self, gazetteer: &Gazetteer, zone: &OwnZone, link: Option<&str>) {
        let ground = reference::ground_of(&gazetteer.geography, zone.members());
        let rings: Vec<String> = ground.iter().map(|ring| steps(ring)).collect();
        self.zone_rings.extend(ground);
        self.zones.push(json!({ "name": zone.name, "link": link, "rings": rings }));
    }

    /// What the macro `map` takes.
    pub fn shown(&self, gazetteer: &Gazetteer) -> Value {
        let geography = &gazetteer.geography;
        let towns = if geography.locale().towns.is_empty() && !gazetteer.towns.is_empty() {
            reference::TOWNS_ATTRIBUTION
        } else {
            ""
        };
        json!({
            "data": json!(self).to_string(), "edition": gazetteer.edition, "classes": self.classes, "decimals": self.decimals, "is_percent": self.is_percent,
            "is_joined": self.level != Level::District.name(), "has_hidden": self.cells.iter().any(|it| it.1.is_none()),
            "has_pools": !self.pools.is_empty(), "has_zones": !self.zones.is_empty(), "has_drawn": !self.drawn.is_empty(), "has_lines": !self.lines.is_empty(),
            "has_streets": gazetteer.base_map.is_some(), "attribution": format!("{} {towns}", geography.attribution().trim()),
        })
    }
}

/// The squared distance from a point, in degrees of latitude.
fn distance((lon, lat): Point) -> impl Fn(Point) -> f64 {
    let squeeze = lat.to_radians().cos();
    move |it| ((it.0 - lon) * squeeze).powi(2) + (it.1 - lat).powi(2)
}

/// The districts of a map around a point.
pub fn nearest(gazetteer: &Gazetteer, centre: Point) -> Vec<(&District, &Entry)> {
    let (mut all, away) = (gazetteer.districts().collect::<Vec<_>>(), distance(centre));
    all.sort_by(|one, other| {
        away((one.0.lon, one.0.lat)).total_cmp(&away((other.0.lon, other.0.lat)))
    });
    all.truncate(NEAREST);
    all
}

/// The outlines and towns of all districts, or of those around `lon` and `lat`.
pub async fn outlines(Extension(page_request): RequestExtension) -> Answer<Response> {
    let made = page_request.publicly(|page_request, _| {
        let gazetteer = &page_request.portal.gazetteer;
        let centre = page_request.field("lon").parse().ok().zip(page_request.field("lat").parse().ok());
        let districts = centre.map_or_else(|| gazetteer.districts().collect(), |it| nearest(gazetteer, it));
        let shown: BTreeSet<&str> = districts.iter().map(|it| it.1.code.as_str()).collect();
        let geography = &gazetteer.geography;
        let town = |it: &Town| {
            let sector = geography.sectors.get(it.sector)?;
            let district = geography.districts.get(usize::from(sector.district))?;
            shown.contains(district.code.as_str()).then_some((it.name, sector.lon, sector.lat))
        };
        let larger = [Level::Lad, Level::Area, Level::Region];
        let names = larger.map(|level| {
            let codes = districts.iter().filter_map(|it| it.1.within(level));
            let named = codes.map(|it| (it.to_owned(), json!(geography.label_of(level, it))));
            (level.name().to_owned(), Value::Object(named.collect()))
        });
        let district = |(it, entry): &(&District, &Entry)| {
            let number = geography.position(Level::District, &it.code).unwrap_or_default();
            let rings: Vec<_> = geography.outline(Level::District, number).iter().map(|it| steps(it)).collect();
            let larger = larger.map(|it| entry.within(it));
            json!([it.code, entry.called, larger, entry.is_covered, steps(&[(it.lon, it.lat)]), rings])
        };
        let all = json!({
            "districts": districts.iter().map(district).collect::<Vec<_>>(), "names": Value::Object(names.into_iter().collect()),
            "towns": gazetteer.towns.iter().filter_map(town).collect::<Vec<_>>(),
        });
        let headers = [(header::CONTENT_TYPE, "application/json"), (header::CACHE_CONTROL, "public, max-age=86400")];
        let accepted = page_request.header(header::ACCEPT_ENCODING.as_str());
        Ok(compressed(accepted, headers.into_response(), all.to_string().into_bytes()))
    });
    made.await
}

/// The longitude and latitude of what `q` names, or null: the map of a drawn area moves there.
pub async fn locate(Extension(page_request): RequestExtension) -> Answer<Response> {
    let point = page_request.acting(access::Act::Released, |page_request, _| {
        Ok(page_request.portal.gazetteer.locate(page_request.field("q")))
    });
    Ok(axum::Json(point.await?).into_response())
}

/// Points as the differences of their coordinates from those before, in whole steps and separated by blanks.
fn steps(points: &[Point]) -> String {
    let mut last = (0.0, 0.0);
    let pair = |it: &Point| {
        let now = ((it.0 * STEPS).round(), (it.1 * STEPS).round());
        let before = std::mem::replace(&mut last, now);
        format!("{} {}", now.0 - before.0, now.1 - before.1)
    };
    points.iter().map(pair).collect::<Vec<_>>().join(" ")
}

/// The lower ends of up to six classes with about equally many amounts, to two significant digits.
fn classes(mut amounts: Vec<f64>) -> Vec<f64> {
    amounts.sort_unstable_by(f64::total_cmp);
    let rounded = |amount: &f64| {
        let power = 10_f64.powf((amount.max(1.0).log10().floor() - 1.0).max(0.0));
        if *amount < 10.0 {
            (amount * 10.0).floor() / 10.0
        } else {
            (amount / power).floor() * power
        }
    };
    let sixths = (0..6).filter_map(|part| amounts.get(part * amounts.len() / 6));
    let mut ends: Vec<f64> = sixths.map(rounded).collect();
    ends.dedup();
    ends
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn classes_are_round_and_hold_everything() {
        let ends = classes(vec![0.37, 123.0, 129.0, 4_567.0, 4_599.0, 98_765.0]);
        assert_eq!(ends, vec![0.3, 120.0, 4_500.0, 98_000.0]);
        assert!(classes(Vec::new()).is_empty());
    }

    #[test]
    fn rounding_does_not_add_up_along_an_outline() {
        let points = [(-2.0, 53.0), (-1.999_96, 53.000_04), (-1.999_92, 53.000_08)];
        assert_eq!(steps(&points), "-20000 530000 0 0 1 1");
    }
}
