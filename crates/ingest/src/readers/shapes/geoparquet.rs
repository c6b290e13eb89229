//! GeoParquet: a table whose metadata, under the key `geo`, names a column of well-known binary and its system.

use std::fs::File;
use std::os::unix::fs::FileExt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use arrow::array::{Array, AsArray};
use arrow::compute::cast;
use arrow::datatypes::DataType;
use geozero::{FeatureProcessor, GeozeroGeometry};
use parquet::arrow::ProjectionMask;
use parquet::arrow::arrow_reader::{
    ArrowReaderOptions, ParquetRecordBatchReader, ParquetRecordBatchReaderBuilder,
};
use serde_json::Value;

use super::Features;
use super::record::{BYTES_MOST, Layer, Parsed, TOO_LARGE, check_count};
use crate::readers::rows::depth::is_too_deep;

/// 4 MB of a footer hold its schema, which comes first.
const SCHEMA_BYTES: u32 = 4_000_000;

/// 64 MB are decoded at a time, unless one row has more.
const BATCH_BYTES: u64 = 64_000_000;

/// Whether a file is GeoParquet.
pub fn is_one(path: &Path) -> bool {
    guarded(|| open(path)).is_ok()
}

/// The features of a file.
pub fn read(path: &Path) -> Parsed<Layer> {
    guarded(|| {
        let (table, geo) = open(path)?;
        let name = geo["primary_column"].as_str().ok_or("it names no column of geometries")?;
        let column = &geo["columns"][name];
        if column["encoding"] != "WKB" {
            return Err(
                "its geometries are not well-known binary; write it with the encoding WKB".into()
            );
        }
        check_count(usize::try_from(table.metadata().file_metadata().num_rows())?)?;
        let bytes =
            table.metadata().row_groups().iter().map(|it| it.total_byte_size().unsigned_abs());
        if bytes.fold(0, u64::saturating_add) > BYTES_MOST {
            return Err(TOO_LARGE.into());
        }
        check_decoded_size(path)?;
        let mut read = Features::default();
        for batch in batches(table)? {
            let batch = batch?;
            let shapes = batch.column_by_name(name).and_then(|it| it.as_binary_opt::<i32>());
            let columns = batch.schema_ref().fields().iter().zip(batch.columns());
            let fields = columns.filter(|(field, _)| field.name() != name);
            let fields: Vec<_> = fields
                .filter_map(|(field, values)| {
                    Some((field.name(), cast(values, &DataType::Utf8).ok()?))
                })
                .collect();
            for (row, shape) in
                shapes.ok_or("it lacks its column of geometries")?.iter().enumerate()
            {
                read.feature_begin(0)?;
                if let Some(bytes) = shape {
                    geozero::wkb::Wkb(bytes).process_geom(&mut read)?;
                }
                for (field, values) in fields.iter().filter(|(_, values)| values.is_valid(row)) {
                    read.last()
                        .fields
                        .insert((*field).clone(), values.as_string::<i32>().value(row).to_owned());
                }
            }
        }
        Ok((read.all, system(&column["crs"])))
    })
}

/// Refuses a file that is too large once it is decoded, before any feature is kept: a dictionary stores a value once,
/// however many rows have it.
fn check_decoded_size(path: &Path) -> Parsed {
    let mut bytes = 0;
    for batch in batches(open(path)?.0)? {
        for values in batch?.columns() {
            bytes += u64::try_from(values.to_data().get_slice_memory_size()?)?;
        }
        if bytes > BYTES_MOST {
            return Err(TOO_LARGE.into());
        }
    }
    Ok(())
}

/// The columns that are not nested. No row of these is larger than its encoded row group, which bounds a batch.
fn batches(table: ParquetRecordBatchReaderBuilder<File>) -> Parsed<ParquetRecordBatchReader> {
    let groups = table.metadata().row_groups().iter();
    let largest = groups.map(|group| group.total_byte_size().unsigned_abs()).fold(1, u64::max);
    let rows = usize::try_from((BATCH_BYTES / largest).clamp(1, 1_024))?;
    let fields = table.schema().fields().iter().enumerate();
    let flat =
        fields.filter(|(_, field)| !field.data_type().is_nested()).map(|(position, _)| position);
    let flat = ProjectionMask::roots(table.parquet_schema(), flat);
    Ok(table.with_projection(flat).with_batch_size(rows).build()?)
}

/// The code of a system in PROJJSON, or the well-known text that early versions of the format have.
fn system(crs: &Value) -> Option<String> {
    let id = crs.get("id").unwrap_or(&crs["ids"][0]);
    match (crs, id["authority"].as_str()) {
        (Value::Null, _) => None,
        (Value::String(text), _) => Some(text.clone()),
        (_, Some(authority)) => {
            Some(format!("{authority}:{}", id["code"].to_string().trim_matches('"')))
        }
        _ => Some(crs["name"].as_str().unwrap_or("without a name").to_owned()),
    }
}

/// The table, and what its metadata says of its geometries.
fn open(path: &Path) -> Parsed<(ParquetRecordBatchReaderBuilder<File>, Value)> {
    let (file, mut length) = (File::open(path)?, [0; 4]);
    let end = file.metadata()?.len().saturating_sub(8);
    file.read_exact_at(&mut length, end)?;
    let length = u32::from_le_bytes(length);
    let mut footer = vec![0; usize::try_from(length.min(SCHEMA_BYTES))?];
    file.read_exact_at(&mut footer, end.checked_sub(length.into()).ok_or("it is not Parquet")?)?;
    if is_too_deep(&footer) {
        return Err("its columns are nested too deep".into());
    }
    let options = ArrowReaderOptions::new().with_skip_arrow_metadata(true);
    let table = ParquetRecordBatchReaderBuilder::try_new_with_options(file, options)?;
    let mut notes = table.metadata().file_metadata().key_value_metadata().into_iter().flatten();
    let geo = notes.find(|it| it.key == "geo").and_then(|it| it.value.as_deref());
    let geo = serde_json::from_str(geo.ok_or("it is Parquet without the metadata of GeoParquet")?)?;
    Ok((table, geo))
}

/// Lets the library read bytes that may be damaged.
fn guarded<T>(read: impl FnOnce() -> Parsed<T>) -> Parsed<T> {
    catch_unwind(AssertUnwindSafe(read)).unwrap_or_else(|_| Err("it is damaged".into()))
}
