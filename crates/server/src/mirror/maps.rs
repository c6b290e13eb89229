//! Places with their outlines, and views that join released tables with them, where the database has PostGIS: map programs open
//! these as layers.
//!
//! Each view numbers its rows, because these programs need a unique key. Source: PostGIS 3.3, 4.4 (`geometry_columns`).

use std::collections::HashMap;
use std::fmt::Write;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, StringArray};
use arrow::datatypes::{DataType, Field, Schema as Columns};
use arrow::error::ArrowError;
use error::Result;
use query::{Described, FIGURES, RELEASED, sql_type};
use reference::DrawnPlace;
use tokio_postgres::Transaction;

use super::locks::attempt;
use super::{MARK, Schema, Table, literal, quoted, refused, run};

/// The mark of a column that is a geometry: its type in PostGIS.
const GEOMETRY: &str = "geometry";

/// The table of places of a level, `sector` or `district`, which are drawn as `kind`, e.g. `Point`.
///
/// # Errors
/// An Arrow error for columns of different lengths.
pub fn places(
    level: &str,
    kind: &str,
    drawn: &[DrawnPlace],
) -> std::result::Result<Table, ArrowError> {
    let mark = HashMap::from([(GEOMETRY.to_owned(), format!("geometry({kind},4326)"))]);
    let text = |name| Field::new(name, DataType::Utf8, false);
    let columns = [text("code"), text("name"), text("geom").with_metadata(mark)];
    let columns = Arc::new(Columns::new(columns.to_vec()));
    let column = |of: &dyn Fn(&DrawnPlace) -> String| -> ArrayRef {
        Arc::new(drawn.iter().map(|it| Some(of(it))).collect::<StringArray>())
    };
    let hex = |it: &DrawnPlace| {
        let mut text = "SRID=4326;".to_owned();
        for byte in &it.wkb {
            // Writing to a string cannot fail.
            let _ = write!(text, "{byte:02X}");
        }
        text
    };
    let all = vec![column(&|it| it.code.clone()), column(&|it| it.name.clone()), column(&hex)];
    let rows = vec![RecordBatch::try_new(Arc::clone(&columns), all)?];
    let comments =
        ["as in released tables", "name of the place", "geometry of the place, in WGS 84"];
    let about = Described {
        schema: RELEASED,
        name: format!("places_{level}"),
        summary: format!("each {level} on the map; public, and the same whatever was released"),
        columns,
        comments: comments.map(str::to_owned).to_vec(),
    };
    Ok(Table { about, rows })
}

/// A table in which a list's `geom`, which is a text elsewhere, is a geometry.
pub(super) fn with_geometry(table: &Described) -> Described {
    let marked = |field: &Field| {
        let is_geometry = table.schema == FIGURES && field.name() == "geom";
        let mark =
            is_geometry.then(|| (GEOMETRY.to_owned(), "geometry(MultiPolygon,4326)".to_owned()));
        field.clone().with_metadata(field.metadata().clone().into_iter().chain(mark).collect())
    };
    let fields: Vec<Field> = table.columns.fields().iter().map(|field| marked(field)).collect();
    Described { columns: Arc::new(Columns::new(fields)), ..table.clone() }
}

/// The type of a column.
pub(super) fn kind(of: &Field) -> String {
    of.metadata().get(GEOMETRY).cloned().unwrap_or_else(|| sql_type(of.data_type()).to_owned())
}

/// Whether a column is a geometry.
pub(super) fn is_drawn(of: &Field) -> bool {
    of.metadata().contains_key(GEOMETRY)
}

/// Whether the database has PostGIS, whose types are found by their names from then on.
pub(super) async fn is_there(work: &Transaction<'_>) -> Result<bool> {
    let known = "SELECT quote_ident(nspname) FROM pg_extension JOIN pg_namespace n ON n.oid = extnamespace WHERE extname = 'postgis'";
    let known = work.query_opt(known, &[]).await.map_err(|it| refused(&it))?;
    let Some(schema) = known.map(|it| it.get::<_, String>(0)) else { return Ok(false) };
    run(work, &format!("SET LOCAL search_path = {schema}")).await.map(|()| true)
}

/// The qualified names of our views of a table.
pub(super) async fn views(
    work: &Transaction<'_>,
    schema: &str,
    table: &str,
) -> Result<Vec<String>> {
    let own = "SELECT relname::text FROM pg_class WHERE relnamespace = to_regnamespace($1) AND relkind = 'v' \
               AND starts_with(relname::text, $2) AND starts_with(obj_description(oid, 'pg_class'), $3)";
    let names = (quoted(schema), format!("{table}_map_"));
    let own = work.query(own, &[&names.0, &names.1, &MARK]).await.map_err(|it| refused(&it))?;
    Ok(own.iter().map(|it| format!("{}.{}", names.0, quoted(it.get(0)))).collect())
}

/// Creates the views that join a schema's tables with the places of another; their readers need no right to the places.
pub(super) async fn draw(
    work: &Transaction<'_>,
    (schema, tables): (&str, &[&Table]),
    land: &Schema,
) -> Result<()> {
    // Each column that names places, and the table of those; people are present in the ones that have outlines.
    let mut drawn = Vec::new();
    for Table { about, .. } in &land.tables {
        let Some(level) = about.name.strip_prefix("places_") else { continue };
        drawn.push((level, about.name.as_str()));
        let has_outlines = about.columns.fields().iter().any(|it| kind(it).contains("Polygon"));
        drawn.extend(has_outlines.then_some(("present_in", about.name.as_str())));
    }
    let (own, land) = (quoted(schema), quoted(&land.name));
    for table in tables.iter().filter(|it| !it.about.name.starts_with("places_")) {
        let columns = &table.about.columns;
        for &(column, places) in &drawn {
            if columns.field_with_name(column).is_err() {
                continue;
            }
            let name = format!("{own}.{}", quoted(&format!("{}_map_{column}", table.about.name)));
            let about =
                format!("{MARK}: {} on the map, each row in its {column}", table.about.name);
            // A view that a reader holds is there already.
            attempt(
                work,
                &format!(
                    "CREATE OR REPLACE VIEW {name} AS SELECT row_number() OVER () AS id, t.*, p.geom FROM {own}.{} t \
                     JOIN {land}.{places} p ON p.code = t.{column}; COMMENT ON VIEW {name} IS {}",
                    quoted(&table.about.name),
                    literal(&about)
                ),
            )
            .await?;
        }
    }
    Ok(())
}
