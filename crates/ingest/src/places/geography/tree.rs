//! Joins files into a tree of zones.
//!
//! A record names zones of one or more levels, each in the next. Its point or outline describes the finest of them;
//! several points of a zone are averaged. Coarser zones in which nothing lies are left out.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use error::{Code, Error, Result};
use reference::{Level, Ring, Zone};

use super::code_lengths::CodeLengths;
use super::records::{self, CORNERS_MAX, called, degrees};
use crate::readers::shapes::{Feature, shape};
use crate::record::characters::as_name;
use crate::record::crs::Crs;

/// The levels of zones, from the finest; a hierarchy with fewer repeats its last.
const DEPTHS: [Level; 4] = [Level::Sector, Level::District, Level::Area, Level::Region];

/// The column of a code, and how many of its characters count if not all.
pub type Found = Option<(usize, Option<usize>)>;

/// What the files say of a zone.
#[derive(Default)]
struct Node {
    name: String,
    parent: Option<String>,
    /// The sums of its longitudes and latitudes, and their number.
    points: [f64; 3],
    outline: Vec<Ring>,
    /// A point within the outline.
    middle: Option<(f64, f64)>,
    /// Its last coordinates as written, to be shown if no place has any of them.
    stray: Option<(f64, f64)>,
}

/// The zones of each level, the finest first.
pub struct Tree {
    /// What messages call the levels.
    labels: Vec<String>,
    nodes: Vec<BTreeMap<String, Node>>,
    corners: usize,
    lengths: CodeLengths,
}

impl Tree {
    pub fn new(labels: Vec<String>) -> Self {
        Self {
            nodes: labels.iter().map(|_| BTreeMap::new()).collect(),
            labels,
            corners: 0,
            lengths: CodeLengths::default(),
        }
    }

    /// Adds a file. From the names of its columns, `layout` makes what finds a level's code in a record. Eastings and
    /// northings are of the system `grid`.
    pub fn read<Find: Fn(usize, &[&str]) -> Found>(
        &mut self,
        path: &Path,
        grid: Option<&Crs>,
        layout: impl Fn(&[String]) -> Find,
    ) -> Result<()> {
        let (mut known, mut is_used, mut header) = (None, false, String::new());
        let read = records::each(path, |names, values, feature| {
            let (find, points, titles) = known.get_or_insert_with(|| {
                header = names.join(", ");
                let plane = called(names, &["x", "easting", "bng_e"])
                    .zip(called(names, &["y", "northing", "bng_n"]));
                let titles: Vec<_> = names.iter().map(|it| title(names, it)).collect();
                (
                    layout(names),
                    degrees(names).or(plane),
                    (titles, called(names, &["common_name", "name"])),
                )
            });
            for depth in 0..self.nodes.len() {
                if let Some((at, Some(_))) = find(depth, values) {
                    self.lengths.check(&names[at], values[at])?;
                }
            }
            let code = |depth| {
                let (at, length) = find(depth, values)?;
                let code = as_name(
                    &values[at].chars().take(length.unwrap_or(usize::MAX)).collect::<String>(),
                );
                (!code.is_empty()).then_some((code, length.is_none().then_some(at)))
            };
            let codes: Vec<_> = (0..self.nodes.len()).map(code).collect();
            let finest = codes.iter().position(|it| it.as_ref().is_some_and(|it| it.1.is_some()));
            for (depth, own) in codes.iter().enumerate() {
                let Some((code, column)) = own else { continue };
                let parent = codes.get(depth + 1).and_then(|it| Some(&it.as_ref()?.0));
                let node = self.nodes[depth].entry(code.clone()).or_default();
                if let Some((one, other)) =
                    node.parent.as_ref().zip(parent).filter(|it| it.0 != it.1)
                {
                    let what = format!(
                        "the {} `{code}` lies in `{one}` and in `{other}`",
                        self.labels[depth]
                    );
                    return Err(Error::input(Code::I58, what).remedy("use files of one year"));
                }
                node.parent = node.parent.take().or_else(|| parent.cloned());
                let is_finest = Some(depth) == finest;
                let title = column.and_then(|at| titles.0[at]).or(titles.1.filter(|_| is_finest));
                if let Some(at) = title.filter(|_| node.name.is_empty()) {
                    node.name = as_name(values[at]);
                }
                match feature {
                    // Authorities and regions are found through their sectors.
                    _ if !is_finest || depth > 1 => {}
                    Some(feature) if feature.point().is_some() => node.place(feature.point(), grid),
                    Some(feature) => self.corners += node.draw(code, feature, depth == 0)?,
                    None => node.place(points.and_then(|(x, y)| pair(values[x], values[y])), grid),
                }
                is_used = true;
            }
            if self.corners > CORNERS_MAX {
                return Err(Error::input(
                    Code::I58,
                    "the boundaries have more than 10,000,000 corners",
                )
                .remedy("use generalised ones, such as those that the ONS calls BGC or BSC"));
            }
            Ok(())
        });
        read.map_err(|it| it.at(path.display()))?;
        if is_used {
            return Ok(());
        }
        Err(Error::input(
            Code::I58,
            format!("the file has no code of any level: {}", self.labels.join(", ")),
        )
        .at(path.display())
        .remedy(format!("leave it out, or name one of its columns in --levels: {header:.300}")))
    }

    /// The code, longitude and latitude of each of the finest zones that has a point.
    pub fn points(&self) -> impl Iterator<Item = (&str, (f64, f64))> {
        self.nodes[0].iter().filter_map(|(code, node)| Some((code.as_str(), node.point()?)))
    }

    /// The zones up to regions, and an authority for each area. `region` may name the region of an area, from the
    /// longitudes and latitudes of its sectors.
    pub fn zones(mut self, region: impl Fn(&[(f64, f64)]) -> Option<Zone>) -> Result<Vec<Zone>> {
        let (mut all, mut wanted) =
            (Vec::new(), self.nodes[0].keys().cloned().collect::<BTreeSet<_>>());
        if wanted.is_empty() {
            return Err(Error::input(
                Code::I58,
                format!("no file has the code of any {}", self.labels[0]),
            )
            .remedy("add the file of the finest level"));
        }
        let mut points = BTreeMap::<String, Vec<(f64, f64)>>::new();
        let mut before = Vec::<Zone>::new();
        for (depth, level) in DEPTHS.into_iter().enumerate() {
            let mut own = if depth < self.nodes.len() {
                wanted.iter().map(|code| self.zone(depth, code)).collect::<Result<Vec<_>>>()?
            } else {
                let repeated = |it: &mut Zone| {
                    let found =
                        (level == Level::Region).then(|| region(points.get(&it.id)?)).flatten();
                    let own = found.unwrap_or_else(|| Zone {
                        name: it.name.clone(),
                        ..Zone::new(level, it.id.clone())
                    });
                    it.parent = Some(own.id.clone());
                    (own.id.clone(), own)
                };
                before.iter_mut().map(repeated).collect::<BTreeMap<_, _>>().into_values().collect()
            };
            let mut below = std::mem::take(&mut points);
            for zone in &before {
                let own = below.remove(&zone.id).unwrap_or_default();
                points.entry(zone.parent.clone().unwrap_or_default()).or_default().extend(own);
            }
            points.extend(own.iter().filter_map(|it| Some((it.id.clone(), vec![it.point?]))));
            wanted = own.iter().filter_map(|it| it.parent.clone()).collect();
            all.append(&mut before);
            before.append(&mut own);
        }
        all.append(&mut before);
        Ok(with_authorities(all))
    }

    fn zone(&mut self, depth: usize, code: &str) -> Result<Zone> {
        let node = self.nodes[depth].remove(code).unwrap_or_default();
        let point = node.point().filter(|_| depth == 0);
        let Node { name, parent, outline, stray, .. } = node;
        let gap = |what: String, remedy: &str| {
            let what = format!("no file says {what} the {} `{code}` lies", self.labels[depth]);
            Err(Error::input(Code::I58, what).remedy(remedy))
        };
        if let Some(label) = self.labels.get(depth + 1).filter(|_| parent.is_none()) {
            return gap(
                format!("in which {label}"),
                "add the lookup that has both levels, of the same year",
            );
        }
        if depth == 0 && point.is_none() && outline.is_empty() {
            if let Some((x, y)) = stray {
                let what = format!(
                    "the coordinates ({x}, {y}) of the {} `{code}` are not degrees",
                    self.labels[depth]
                );
                return Err(Error::input(Code::I58, what).remedy(
                    "give longitude and latitude, or a file of shapes that names its system",
                ));
            }
            return gap(
                "where".to_owned(),
                "add its boundaries, or a table with its latitude and longitude",
            );
        }
        Ok(Zone { name, parent, point, outline, ..Zone::new(DEPTHS[depth], code.to_owned()) })
    }
}

impl Node {
    /// The mean of its points, or else the middle of its outline.
    fn point(&self) -> Option<(f64, f64)> {
        let [lon, lat, count] = self.points;
        (count > 0.0).then(|| (lon / count, lat / count)).or(self.middle)
    }

    /// Adds an outline, which may touch itself as generalised ones do; returns the number of its corners.
    fn draw(&mut self, code: &str, feature: &Feature, is_sector: bool) -> Result<usize> {
        let mut rings = feature.outline();
        if rings.iter().flatten().any(|it| !is_on_globe(*it)) {
            return Err(Error::input(
                Code::I90,
                format!("the corners of `{code}` are not in degrees"),
            )
            .remedy("put the file's .prj beside it, or download it as GeoPackage"));
        }
        if is_sector && self.middle.is_none() {
            self.middle = shape(code, [feature]).ok().and_then(|it| it.middle());
        }
        // The same boundaries may come in two files.
        rings.retain(|it| !self.outline.contains(it));
        let corners = rings.iter().map(Vec::len).sum();
        self.outline.append(&mut rings);
        Ok(corners)
    }

    /// Adds a point, if it is one.
    fn place(&mut self, point: Option<(f64, f64)>, grid: Option<&Crs>) {
        let point = point.filter(|it| *it != (0.0, 0.0));
        self.stray = point.or(self.stray);
        let is_metres = |it: (f64, f64)| it.0.abs().max(it.1.abs()) > 360.0;
        let point = point.and_then(|it| if is_metres(it) { grid?.degrees(it) } else { Some(it) });
        if let Some((lon, lat)) = point.filter(|it| is_on_globe(*it)) {
            self.points = [self.points[0] + lon, self.points[1] + lat, self.points[2] + 1.0];
        }
    }
}

/// Two numbers, with a decimal point or comma.
fn pair(x: &str, y: &str) -> Option<(f64, f64)> {
    let number = |text: &str| text.replace(',', ".").parse::<f64>().ok();
    number(x).zip(number(y))
}

fn is_on_globe((lon, lat): (f64, f64)) -> bool {
    lon.abs() <= 180.0 && lat.abs() <= 90.0
}

/// The column with the names of the codes in a column: `LSOA21NM` for `LSOA21CD`.
fn title(names: &[String], codes: &str) -> Option<usize> {
    let codes = codes.to_lowercase();
    [("cd", "nm"), ("code", "name"), ("id", "name"), ("", "_name")]
        .into_iter()
        .find_map(|(code, name)| called(names, &[&[codes.strip_suffix(code)?, name].concat()]))
}

/// The zones with an authority for each area.
fn with_authorities(mut all: Vec<Zone>) -> Vec<Zone> {
    let of = |level: Level| all.iter().filter(move |it| it.level == level);
    let areas: BTreeMap<String, Option<String>> =
        of(Level::District).map(|it| (it.id.clone(), it.parent.clone())).collect();
    let authority =
        |it: &Zone| Zone { name: it.name.clone(), ..Zone::new(Level::Lad, it.id.clone()) };
    let mut authorities: Vec<Zone> = of(Level::Area).map(authority).collect();
    for sector in all.iter_mut().filter(|it| it.level == Level::Sector) {
        sector.lad = sector.parent.as_ref().and_then(|it| areas.get(it)?.clone());
    }
    all.append(&mut authorities);
    all
}
