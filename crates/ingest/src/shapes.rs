//! Reads polygons with their attributes from GeoJSON, GeoPackage, Shapefile, KML or well-known text.
//!
//! Coordinates are taken as degrees of WGS 84; nothing is projected. `geozero` and `kml` parse the formats (docs/design/statistics.md).

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error as Cause;
use std::fs;
use std::path::Path;

use error::{Code, Error, Result};
use geo::{Coord, LineString, Polygon};
use geozero::error::Result as Processed;
use geozero::{
    ColumnValue, FeatureProcessor, GeomProcessor, GeozeroDatasource, GeozeroGeometry,
    PropertyProcessor,
};
use kml::Kml;
use kml::types::{Element, Geometry};
use reference::{Shape, ShapeError};
use rusqlite::types::ValueRef;
use rusqlite::{Connection, OpenFlags};

/// What a parser returns.
type Parsed<T = ()> = std::result::Result<T, Box<dyn Cause>>;

/// The endings of files that can be read.
const ENDINGS: &str = ".geojson, .json, .gpkg, .shp (with its .dbf), .kml or .wkt";

/// A record of a file of shapes.
#[derive(Clone, Debug, Default)]
pub struct Feature {
    /// Its attributes as text.
    pub fields: BTreeMap<String, String>,
    /// The rings of each polygon, the outer one first.
    polygons: Vec<Vec<Vec<Coord>>>,
}

/// The features of a file that have polygons.
#[derive(Clone, Debug, Default)]
pub struct Features {
    /// In the order of the file.
    pub all: Vec<Feature>,
    /// How many others it has: points, lines, and features without a geometry.
    pub others: usize,
    /// Whether the corners that are being read belong to a polygon.
    is_in_polygon: bool,
}

impl Features {
    /// Reads a file, whose ending names its format; of a GeoPackage with several layers, `layer` names one.
    ///
    /// # Errors
    /// `I90` when it cannot be read, or has no polygon.
    pub fn read(path: &Path, layer: Option<&str>) -> Result<Self> {
        let mut own = Self::default();
        let ending = path.extension().and_then(|it| it.to_str()).unwrap_or_default();
        let text = || Ok::<_, Box<dyn Cause>>(fs::read_to_string(path)?.replace('\u{feff}', ""));
        let parsed = match ending.to_ascii_lowercase().as_str() {
            "geojson" | "json" => {
                text().and_then(|it| Ok(geozero::geojson::GeoJson(&it).process(&mut own)?))
            }
            "wkt" => text().and_then(|it| own.take_text(&it)),
            "kml" => text().and_then(|it| Ok(it.parse()?)).map(|it| own.take_kml(it)),
            "shp" => own.take_shapefile(path),
            "gpkg" => own.take_geopackage(path, layer),
            _ => Err("its format is not known; unpack a .zip or .kmz first".into()),
        };
        let wrong = |what: String| Error::input(Code::I90, what).at(path.display());
        parsed.map_err(|it| wrong(format!("the shapes cannot be read: {it}")).allowed(ENDINGS))?;
        own.others = own.all.extract_if(.., |it| it.polygons.is_empty()).count();
        if own.all.is_empty() {
            return Err(wrong("the file has no polygon".to_owned())
                .allowed("polygons and multipolygons")
                .remedy("for a point, give a circle with --circle; draw a strip around a line"));
        }
        Ok(own)
    }

    /// Keeps the features that have this value in a field.
    ///
    /// # Errors
    /// `I90` when none has.
    pub fn keep(&mut self, field: &str, value: &str) -> Result<()> {
        self.check_field(field)?;
        self.all.retain(|it| it.fields.get(field).is_some_and(|it| it == value));
        if self.all.is_empty() {
            return Err(Error::input(Code::I90, format!("no polygon has {field} = {value}")));
        }
        Ok(())
    }

    /// The features with each value of a field.
    ///
    /// # Errors
    /// `I90` when a feature has no value.
    pub fn by(&self, field: &str) -> Result<BTreeMap<&str, Vec<&Feature>>> {
        self.check_field(field)?;
        let mut groups = BTreeMap::<_, Vec<_>>::new();
        for (number, feature) in (1..).zip(&self.all) {
            let missing = || Error::input(Code::I90, format!("polygon {number} has no {field}"));
            groups.entry(feature.field(field).ok_or_else(missing)?).or_default().push(feature);
        }
        Ok(groups)
    }

    /// Refuses a field that no feature has.
    pub(crate) fn check_field(&self, field: &str) -> Result<()> {
        let known = self.all.iter().flat_map(|it| it.fields.keys().map(String::as_str));
        let known: Vec<&str> = known.collect::<BTreeSet<_>>().into_iter().collect();
        if known.contains(&field) {
            return Ok(());
        }
        let known =
            if known.is_empty() { "the file has no fields".to_owned() } else { known.join(", ") };
        Err(Error::input(Code::I90, format!("the file has no field `{field}`")).allowed(known))
    }

    /// The feature that is being read; a bare geometry begins one.
    fn last(&mut self) -> &mut Feature {
        let last = self.all.len().max(1) - 1;
        self.all.resize_with(last + 1, Feature::default);
        &mut self.all[last]
    }

    fn take_text(&mut self, text: &str) -> Parsed {
        // Their depth would become the parser's recursion depth.
        if text.to_ascii_uppercase().contains("COLLECTION") {
            return Err("a collection is not a POLYGON or MULTIPOLYGON".into());
        }
        // The parser would stop at the end of the first.
        if text.to_ascii_uppercase().matches("POLYGON").count() > 1 {
            return Err("it has several geometries; write them as one MULTIPOLYGON".into());
        }
        Ok(geozero::wkt::Wkt(text).process_geom(self)?)
    }

    fn take_shapefile(&mut self, path: &Path) -> Parsed {
        let reader = geozero::shp::ShpReader::from_path(path)?;
        let records = reader.iter_features(self)?.map(|it| it.map(drop));
        Ok(records.collect::<std::result::Result<(), _>>()?)
    }

    fn take_geopackage(&mut self, path: &Path, layer: Option<&str>) -> Parsed {
        let file = Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
        let mut layers =
            file.prepare("SELECT table_name, column_name FROM gpkg_geometry_columns")?;
        let layers = layers.query_map([], |it| Ok((it.get(0)?, it.get(1)?)))?;
        let layers: Vec<(String, String)> = layers.collect::<rusqlite::Result<_>>()?;
        let mut wanted = layers.iter().filter(|it| layer.is_none_or(|layer| layer == it.0));
        let (Some((table, geometry)), None) = (wanted.next(), wanted.next()) else {
            let names: Vec<&str> = layers.iter().map(|it| it.0.as_str()).collect();
            return Err(
                format!("choose one of its layers with --layer: {}", names.join(", ")).into()
            );
        };
        let mut all = file.prepare(&format!("SELECT * FROM \"{}\"", table.replace('"', "\"\"")))?;
        let names: Vec<String> = all.column_names().map(str::to_owned).collect();
        let mut rows = all.query([])?;
        while let Some(row) = rows.next()? {
            self.all.push(Feature::default());
            for (at, name) in names.iter().enumerate() {
                let value = match row.get_ref(at)? {
                    ValueRef::Blob(bytes) if name.eq_ignore_ascii_case(geometry) => {
                        geozero::wkb::GpkgWkb(bytes).process_geom(self)?;
                        continue;
                    }
                    ValueRef::Blob(_) | ValueRef::Null => continue,
                    ValueRef::Integer(it) => it.to_string(),
                    ValueRef::Real(it) => it.to_string(),
                    ValueRef::Text(it) => String::from_utf8_lossy(it).into_owned(),
                };
                self.last().fields.insert(name.clone(), value);
            }
        }
        Ok(())
    }

    fn take_kml(&mut self, kml: Kml) {
        let elements = match kml {
            Kml::KmlDocument(it) => it.elements,
            Kml::Document { elements, .. } => elements,
            Kml::Folder(it) => it.elements,
            Kml::Placemark(it) => {
                let mut feature = Feature::default();
                feature.fields.extend(it.name.map(|name| ("name".to_owned(), name)));
                it.children.iter().for_each(|it| feature.take_data(it));
                it.geometry.into_iter().for_each(|it| feature.take_geometry(it));
                return self.all.push(feature);
            }
            _ => return,
        };
        for element in elements {
            self.take_kml(element);
        }
    }
}

impl Feature {
    /// The value of a field, unless it is empty.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<&str> {
        self.fields.get(name).map(|it| it.trim()).filter(|it| !it.is_empty())
    }

    /// Takes the extended data of a placemark.
    fn take_data(&mut self, element: &Element) {
        let value = element.children.iter().find(|it| it.name == "value").unwrap_or(element);
        match (element.name.as_str(), element.attrs.get("name"), &value.content) {
            ("Data" | "SimpleData", Some(name), Some(value)) => {
                self.fields.insert(name.clone(), value.clone());
            }
            _ => element.children.iter().for_each(|it| self.take_data(it)),
        }
    }

    fn take_geometry(&mut self, geometry: Geometry) {
        match geometry {
            Geometry::Polygon(it) => {
                let rings = std::iter::once(it.outer).chain(it.inner);
                self.polygons.push(rings.map(|it| LineString::from(it).0).collect());
            }
            Geometry::MultiGeometry(all) => {
                all.geometries.into_iter().for_each(|it| self.take_geometry(it));
            }
            _ => {}
        }
    }
}

/// The shape of some features together, which is called `name`.
///
/// # Errors
/// `I90` when it is not valid.
pub fn shape<'all>(name: &str, features: impl IntoIterator<Item = &'all Feature>) -> Result<Shape> {
    let polygon = |rings: &Vec<Vec<Coord>>| {
        let mut rings = rings.iter().cloned().map(LineString);
        Some(Polygon::new(rings.next()?, rings.collect()))
    };
    let polygons = features.into_iter().flat_map(|it| &it.polygons).filter_map(polygon);
    Shape::new(polygons.collect()).map_err(|cause| invalid(name, cause))
}

/// The error for the invalid shape of `name`.
#[must_use]
pub fn invalid(name: &str, cause: ShapeError) -> Error {
    Error::input(Code::I90, format!("the shape of `{name}` is not valid: {cause}")).remedy(match cause {
        ShapeError::Empty => "give at least three corners",
        ShapeError::NotDegrees(..) => {
            "give degrees of WGS 84; `ogr2ogr -t_srs EPSG:4326 new.gpkg FILE` converts a projected file"
        }
        ShapeError::Antimeridian => "split it at that meridian",
        ShapeError::Crossing(..) => {
            "list the corners in their order around the area; `ogr2ogr -makevalid new.gpkg FILE` repairs a file"
        }
        ShapeError::Radius(_) => "give the radius in metres",
    })
}

impl GeomProcessor for Features {
    fn polygon_begin(&mut self, _: bool, _: usize, _: usize) -> Processed<()> {
        self.is_in_polygon = true;
        self.last().polygons.push(Vec::new());
        Ok(())
    }

    fn polygon_end(&mut self, _: bool, _: usize) -> Processed<()> {
        self.is_in_polygon = false;
        Ok(())
    }

    fn linestring_begin(&mut self, _: bool, _: usize, _: usize) -> Processed<()> {
        let is_ring = self.is_in_polygon;
        if let Some(rings) = self.last().polygons.last_mut().filter(|_| is_ring) {
            rings.push(Vec::new());
        }
        Ok(())
    }

    fn xy(&mut self, x: f64, y: f64, _: usize) -> Processed<()> {
        let is_ring = self.is_in_polygon;
        let ring = self.last().polygons.last_mut().and_then(|it| it.last_mut());
        if let Some(ring) = ring.filter(|_| is_ring) {
            ring.push(Coord { x, y });
        }
        Ok(())
    }
}

impl PropertyProcessor for Features {
    fn property(&mut self, _: usize, name: &str, value: &ColumnValue<'_>) -> Processed<bool> {
        self.last().fields.insert(name.to_owned(), value.to_string());
        Ok(false)
    }
}

impl FeatureProcessor for Features {
    fn feature_begin(&mut self, _: u64) -> Processed<()> {
        self.all.push(Feature::default());
        Ok(())
    }
}
