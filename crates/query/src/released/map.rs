//! The places of one kind as GeoJSON, with one measure's estimates of a month as their properties.
//!
//! Source: RFC 7946.

use std::collections::{BTreeSet, HashMap};

use arrow::array::RecordBatch;
use error::Code;
use estimator::tidy::{TABLES, TidyTable, kind_of_level};
use geo_types::{LineString, MultiPolygon, Polygon};
use reference::{Ground, Level};
use serde_json::{Map, Value, json};

use super::lists::places::PlaceList;
use super::{Released, Slice};
use crate::error::{Error, Result};
use crate::schema::bins::Lists;
use crate::schema::table_description::FIGURES;

/// Six decimals of a degree are 11 cm.
const PRECISION: f64 = 1e6;

type Properties = Map<String, Value>;

/// What a map shows.
#[derive(Default)]
pub struct MapRequest<'fields> {
    /// Districts, or what the geography has in their place, by default.
    kind: Option<&'fields str>,
    pub table: Option<&'static TidyTable>,
    /// The newest by default.
    month: Option<&'fields str>,
}

fn wrong(what: String, allowed: impl IntoIterator<Item = impl AsRef<str>>) -> Error {
    let allowed: BTreeSet<String> = allowed.into_iter().map(|it| it.as_ref().to_owned()).collect();
    Error::input(Code::I52, what).allowed(Vec::from_iter(allowed).join(", "))
}

impl<'fields> MapRequest<'fields> {
    pub fn of(fields: &'fields [(String, String)]) -> Result<Self> {
        let mut request = Self::default();
        for (name, value) in fields {
            match name.as_str() {
                "kind" => request.kind = Some(value),
                "measure" => request.table = Some(table_of(value)?),
                "month" | "period" => {
                    request.month = Some(value.get(.."2026-10".len()).unwrap_or(value));
                }
                _ => {
                    return Err(wrong(
                        format!("a map has no parameter `{name}`"),
                        ["kind", "measure", "month"],
                    ));
                }
            }
        }
        Ok(request)
    }
}

fn table_of(measure: &str) -> Result<&'static TidyTable> {
    let tables = || TABLES.iter().filter(|it| it.schema == FIGURES && it.is_by_place_and_month());
    tables().find(|table| table.name == measure).ok_or_else(|| {
        wrong(
            format!("`{measure}` has no figure for each place"),
            tables().map(|table| &table.name),
        )
    })
}

impl Released {
    pub(crate) fn map(&self, request: &MapRequest<'_>, lists: &Lists) -> Result<Value> {
        let (geography, list) =
            (&self.facts.geography, PlaceList::new(&self.facts.geography, lists));
        let kind = request.kind.unwrap_or(kind_of_level(geography, Level::District));
        let (places, ground) = (list.all(), Ground::new(geography));
        if places.iter().all(|place| place.kind != kind) {
            return Err(wrong(
                format!("no place has the kind `{kind}`"),
                places.iter().map(|it| it.kind),
            ));
        }
        let mut estimates = match request.table {
            Some(table) => self.estimates_by_place(table, request.month, kind)?,
            None => HashMap::new(),
        };
        let mut features = Vec::new();
        for place in places.iter().filter(|place| place.kind == kind) {
            let mut properties = estimates.remove(place.code).unwrap_or_default();
            let labels = [("kind", kind), ("place", place.code), ("place_name", place.name)];
            properties.extend(labels.map(|(name, text)| (name.to_owned(), text.into())));
            let geometry = place.outline(&ground).as_ref().map(geometry);
            features
                .push(json!({ "type": "Feature", "properties": properties, "geometry": geometry }));
        }
        Ok(
            json!({ "type": "FeatureCollection", "attribution": geography.attribution(), "features": features }),
        )
    }

    fn estimates_by_place(
        &self,
        table: &'static TidyTable,
        month: Option<&str>,
        kind: &str,
    ) -> Result<HashMap<String, Properties>> {
        let kinds = table.kinds(&self.geography);
        if kinds.iter().all(|known| known != kind) {
            return Err(wrong(format!("{} has no figures by `{kind}`", table.name), kinds));
        }
        let mut by_place = HashMap::new();
        for source in self.with_sources(&[table])? {
            let months: Vec<String> = source.months()?.into_keys().flatten().collect();
            let Some(found) =
                months.iter().rfind(|known| month.is_none_or(|month| month == *known))
            else {
                let what =
                    format!("{} is not published for {}", table.name, month.unwrap_or("any month"));
                return Err(wrong(what, months));
            };
            let slice = Slice { month: Some(found.clone()), ..Slice::default() };
            let rows = objects(&source.batch(&slice, &source.about.columns)?)?;
            for row in rows.into_iter().filter(|row| row["kind"] == kind) {
                by_place.insert(row["place"].as_str().unwrap_or_default().to_owned(), row);
            }
        }
        Ok(by_place)
    }
}

fn objects(rows: &RecordBatch) -> Result<Vec<Properties>> {
    let builder = arrow_json::WriterBuilder::new().with_explicit_nulls(true);
    let mut writer = builder.build::<_, arrow_json::writer::JsonArray>(Vec::new());
    writer
        .write(rows)
        .and_then(|()| writer.finish())
        .map_err(|cause| Error::fault_from(Code::F20, cause))?;
    serde_json::from_slice(&writer.into_inner())
        .map_err(|cause| Error::fault_from(Code::F20, cause))
}

fn geometry(outline: &MultiPolygon) -> Value {
    let rounded = |degrees: f64| (degrees * PRECISION).round() / PRECISION;
    let ring = |ring: &LineString| -> Value {
        ring.coords().map(|point| json!([rounded(point.x), rounded(point.y)])).collect()
    };
    let rings = |polygon: &Polygon| -> Value {
        std::iter::once(polygon.exterior()).chain(polygon.interiors()).map(ring).collect()
    };
    json!({ "type": "MultiPolygon", "coordinates": outline.iter().map(rings).collect::<Value>() })
}
