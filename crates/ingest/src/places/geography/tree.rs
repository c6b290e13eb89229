//! Joins files into a tree of zones.
//!
//! A record names zones of one or more levels, each in the next. Its point or outline describes the finest of them;
//! several points of a zone are averaged. Coarser zones in which nothing lies are left out.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use error::{Code, Error, Result};
use reference::{Level, Ring, Zone};

use super::code_lengths::CodeLengths;
use super::name_columns;
use super::records::{self, CORNERS_MAX, called, degrees};
use crate::readers::shapes::{Feature, shape};
use crate::record::characters::{as_name, is_same_word};
use crate::record::crs::Crs;
use crate::record::faults::Faults;

/// The levels of zones, from the finest; a hierarchy with fewer repeats its last.
const DEPTHS: [Level; 4] = [Level::Sector, Level::District, Level::Area, Level::Region];

/// Where a record has the code of a level.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CodeColumns {
    /// One, or several that are read as one.
    pub columns: Vec<usize>,
    /// How many of the code's characters count, if not all.
    pub length: Option<usize>,
    /// The column of its name, if the operator said.
    pub name: Option<usize>,
}

/// What the header of a file says besides its codes.
struct Header {
    point: Option<(usize, usize)>,
    /// For each column that was found to have codes, that of their names.
    names_beside: BTreeMap<usize, Option<usize>>,
    /// For each level, the column that is called as it is.
    names_of_levels: Vec<Option<usize>>,
    name_of_record: Option<usize>,
}

/// A zone that a record names.
struct Named {
    code: String,
    place: CodeColumns,
}

/// What the files say of a zone.
#[derive(Clone, Default)]
struct Node {
    /// Whether its shape has a fault, so that its lack of a place is no further one.
    is_reported: bool,
    name: String,
    parent: Option<String>,
    /// The sums of its longitudes and latitudes, and their number.
    points: [f64; 3],
    outline: Vec<Ring>,
    /// A point within the outline.
    middle: Option<(f64, f64)>,
    /// A corner of its shape, in case that encloses nothing.
    remnant: Option<(f64, f64)>,
    /// Its last coordinates as written, to be shown if no place has any of them.
    stray: Option<(f64, f64)>,
}

/// The name of the first outline of each level and code in one file; another file may be in another language.
#[derive(Default)]
struct OutlineNames(BTreeMap<(usize, String), String>);

impl OutlineNames {
    /// Refuses a second name for a code. The islands of one zone share its name.
    fn add(&mut self, (depth, label): (usize, &str), code: &str, name: Option<&str>) -> Result<()> {
        let Some(name) = name.map(as_name).filter(|name| !name.is_empty()) else { return Ok(()) };
        let first = self.0.entry((depth, code.to_owned())).or_insert_with(|| name.clone());
        if is_same_word(first, &name) {
            return Ok(());
        }
        let what = format!("the {label} `{code}` is both `{first}` and `{name}`");
        Err(Error::input(Code::I58, what).allowed("one code for each place").remedy(
            "give each place its own code, or join two fields in --levels, as in PROVINCE+TOWN. If they are parts \
             of one zone, name a field that they share after @, as in CODE@CODE",
        ))
    }
}

/// The zones of each level, the finest first.
#[derive(Clone)]
pub struct Tree {
    /// The names of the columns of each file.
    headers: Vec<String>,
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
            headers: Vec::new(),
            corners: 0,
            lengths: CodeLengths::default(),
        }
    }

    /// Adds a file. From the names of its columns, `layout` makes what finds a level's code in a record. Eastings and
    /// northings are of the system `grid`.
    pub fn read<Find: Fn(usize, &[&str]) -> Option<CodeColumns>>(
        &mut self,
        path: &Path,
        grid: Option<&Crs>,
        layout: impl Fn(&[String]) -> Find,
        faults: &mut Faults,
    ) -> Result<()> {
        let (mut known, mut is_used, mut header) = (None, false, String::new());
        let finest_length = self.nodes[0].keys().next().map(|code| code.chars().count());
        let mut outlines = OutlineNames::default();
        let read = records::each(path, |names, values, feature| {
            let (find, columns) = known.get_or_insert_with(|| {
                header = names.join(", ");
                (layout(names), Header::of(names, &self.labels))
            });
            let places = (0..self.nodes.len()).map(|depth| find(depth, values)).collect();
            let zones = self.zones_named(places, finest_length, names, values);
            let Some(zones) = faults.keep(zones.map_err(|fault| fault.at(path.display()))) else {
                is_used = true;
                return Ok(());
            };
            let is_whole = |zone: &Named| zone.place.length.is_none();
            let finest = zones.iter().position(|zone| zone.as_ref().is_some_and(is_whole));
            for (depth, zone) in zones.iter().enumerate() {
                let Some(Named { code, place }) = zone else { continue };
                let parent = zones.get(depth + 1).and_then(|parent| Some(&parent.as_ref()?.code));
                let node = self.nodes[depth].entry(code.clone()).or_default();
                if let Some((one, other)) =
                    node.parent.as_ref().zip(parent).filter(|(one, other)| one != other)
                {
                    let what = format!(
                        "the {} `{code}` lies in `{one}` and in `{other}`",
                        self.labels[depth]
                    );
                    let remedy = "use files of one year; if codes repeat in each larger place, join them in --levels, as in PROVINCE+TOWN";
                    faults.add(Error::input(Code::I58, what).at(path.display()).remedy(remedy));
                }
                node.parent = node.parent.take().or_else(|| parent.cloned());
                let is_record =
                    finest.and_then(|finest| zones[finest].as_ref()).is_some_and(|finest| {
                        finest.code == *code && finest.place.columns == place.columns
                    });
                let name = columns.name_of(names, depth, place, is_record).map(|at| values[at]);
                if let Some(name) = name.filter(|_| node.name.is_empty()) {
                    node.name = as_name(name);
                }
                match feature {
                    // Authorities and regions are found through their sectors.
                    _ if Some(depth) != finest || depth > 1 => {}
                    Some(feature) if feature.point().is_some() => node.place(feature.point(), grid),
                    Some(feature) => {
                        let named = outlines.add((depth, &self.labels[depth]), code, name);
                        faults.keep(named.map_err(|fault| fault.at(path.display())));
                        let drawn = node
                            .draw(code, feature, depth == 0)
                            .map_err(|fault| fault.at(path.display()));
                        node.is_reported |= drawn.is_err();
                        self.corners += faults.keep(drawn).unwrap_or_default();
                    }
                    None => node
                        .place(columns.point.and_then(|(x, y)| pair(values[x], values[y])), grid),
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
        self.headers.push(header.clone());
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

    /// The zone of each level that a record names. `finest_length` is that of the finest codes in earlier files.
    fn zones_named(
        &mut self,
        mut places: Vec<Option<CodeColumns>>,
        finest_length: Option<usize>,
        names: &[String],
        values: &[&str],
    ) -> Result<Vec<Option<Named>>> {
        let whole =
            |place: &CodeColumns| place.columns.iter().map(|at| values[*at]).collect::<String>();
        // With `town=id,province=id:2`, a further file whose ids have two characters is that of the provinces.
        let is_of_level = |place: &CodeColumns| {
            place.length == Some(whole(place).chars().count()) && place.length < finest_length
        };
        let level = places.iter().position(|place| place.as_ref().is_some_and(is_of_level));
        if let Some(level) = level {
            places[..level].fill(None);
            places[level] = places[level].take().map(|place| CodeColumns { length: None, ..place });
        }
        for place in places
            .iter()
            .flatten()
            .filter(|place| level.is_none() && (place.length.is_some() || place.columns.len() > 1))
        {
            place.columns.iter().try_for_each(|at| self.lengths.check(&names[*at], values[*at]))?;
        }
        let named = |place: CodeColumns| {
            let code = as_name(
                &whole(&place).chars().take(place.length.unwrap_or(usize::MAX)).collect::<String>(),
            );
            (!code.is_empty() && place.columns.iter().all(|at| !values[*at].is_empty()))
                .then_some(Named { code, place })
        };
        Ok(places.into_iter().map(|place| place.and_then(named)).collect())
    }

    /// The same with its finest level twice, for homes and for visits. Of four levels, the third then has no role.
    pub fn with_finest_twice(mut self) -> Self {
        let copy = |(code, node): (&String, &mut Node)| {
            (
                code.clone(),
                Node {
                    name: node.name.clone(),
                    parent: node.parent.replace(code.clone()),
                    ..Node::default()
                },
            )
        };
        let copies = self.nodes[0].iter_mut().map(copy).collect();
        self.nodes.insert(1, copies);
        self.labels.insert(1, self.labels[0].clone());
        if self.nodes.len() > DEPTHS.len() {
            let skipped = self.nodes.remove(3);
            self.labels.remove(3);
            for node in self.nodes[2].values_mut() {
                node.parent =
                    node.parent.take().and_then(|parent| skipped.get(&parent)?.parent.clone());
            }
        }
        self
    }

    /// The code, longitude and latitude of each of the finest zones that has a point.
    pub fn points(&self) -> impl Iterator<Item = (&str, (f64, f64))> {
        self.nodes[0].iter().filter_map(|(code, node)| Some((code.as_str(), node.point()?)))
    }

    /// The zones up to regions, and an authority for each area. `region` may name the region of an area, from the
    /// longitudes and latitudes of its sectors.
    pub fn zones(
        mut self,
        region: impl Fn(&[(f64, f64)]) -> Option<Zone>,
        mut faults: Faults,
    ) -> Result<Vec<Zone>> {
        let (mut all, mut wanted) =
            (Vec::new(), self.nodes[0].keys().cloned().collect::<BTreeSet<_>>());
        if wanted.is_empty() {
            faults.add(
                Error::input(Code::I58, format!("no file has the code of any {}", self.labels[0]))
                    .remedy(format!(
                        "add the file of the finest level; the files have: {:.400}",
                        self.headers.join("; ")
                    )),
            );
        }
        let mut points = BTreeMap::<String, Vec<(f64, f64)>>::new();
        let mut before = Vec::<Zone>::new();
        for (depth, level) in DEPTHS.into_iter().enumerate() {
            let mut own = if depth < self.nodes.len() {
                wanted
                    .iter()
                    .filter_map(|code| faults.keep(self.zone(depth, code)))
                    .collect::<Vec<_>>()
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
        faults.check().map(|()| with_authorities(all))
    }

    fn zone(&mut self, depth: usize, code: &str) -> Result<Zone> {
        let node = self.nodes[depth].remove(code).unwrap_or_default();
        let point = node.point().filter(|_| depth == 0);
        let Node { name, parent, outline, stray, is_reported, .. } = node;
        let gap = |what: String, remedy: &str| {
            let what = format!("no file says {what} the {} `{code}` lies", self.labels[depth]);
            Err(Error::input(Code::I58, what).remedy(remedy))
        };
        if let Some(label) = self.labels.get(depth + 1).filter(|_| parent.is_none()) {
            return gap(
                format!("in which {label}"),
                &format!(
                    "add the lookup that has both levels, of the same year; the files have: {:.400}",
                    self.headers.join("; ")
                ),
            );
        }
        if depth == 0 && point.is_none() && outline.is_empty() && !is_reported {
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
        (count > 0.0)
            .then(|| (lon / count, lat / count))
            .or(self.middle)
            .or(self.remnant.filter(|_| self.outline.is_empty()))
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
        // Generalising shrinks the smallest zones to a point or a line.
        self.remnant =
            self.remnant.or(feature.first_corner().filter(|corner| is_on_globe(*corner)));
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

impl Header {
    fn of(names: &[String], levels: &[String]) -> Self {
        let plane = called(names, &["x", "easting", "bng_e"])
            .zip(called(names, &["y", "northing", "bng_n"]));
        Self {
            point: degrees(names).or(plane),
            names_beside: BTreeMap::new(),
            names_of_levels: levels
                .iter()
                .map(|level| name_columns::of_level(names, level))
                .collect(),
            name_of_record: name_columns::of_record(names),
        }
    }

    /// The column with the name of a zone; `is_record` if the record describes that zone, and not a part of it.
    fn name_of(
        &mut self,
        names: &[String],
        depth: usize,
        place: &CodeColumns,
        is_record: bool,
    ) -> Option<usize> {
        let codes = *place.columns.last()?;
        let beside =
            *self.names_beside.entry(codes).or_insert_with(|| name_columns::beside(names, codes));
        place
            .name
            .or(beside.filter(|_| place.length.is_none()))
            .or(self.name_of_record.filter(|_| is_record))
            .or(self.names_of_levels[depth].filter(|at| *at != codes))
    }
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
