//! The formats: which columns a file has, and how its batches are read.

use std::io::Cursor;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, Field, Schema, TimeUnit};
use arrow::error::ArrowError;
use error::Code;
use parquet::arrow::ProjectionMask;
use parquet::arrow::arrow_reader::{
    ArrowReaderMetadata, ArrowReaderOptions, ParquetRecordBatchReaderBuilder,
};
use parquet::basic::{LogicalType, Type as PhysicalType};
use parquet::file::metadata::{ParquetMetaData, RowGroupMetaData};

use super::binary::{self, Bytes};
use super::column::can_hold;
use super::delimited::{self, Delimited};
use super::depth::{DEPTH_MOST, is_too_deep};
use super::json::{self, JsonLines};
use super::nested::{self, Way};
use super::text::plain;
use super::{Batch, Batches, ReadProgress, damaged, table};
use crate::mapping::{CsvOptions, Format, Mapping, Piece};
use crate::record::characters::is_same;
use crate::record::schema::{Class, Column};
use crate::sources::discovery::{Extent, Part, SourceFile};
use crate::sources::file_format::format_by_name;
use crate::sources::row_offsets::Mark;
use crate::store::Windows;
use error::choices;
use error::{Error, Result};

/// The columns of a file.
pub struct StoredColumns {
    schema: Arc<Schema>,
    stored: Stored,
}

/// What is known about a file in addition to the names of its columns.
enum Stored {
    /// Everything is text.
    Csv,
    /// Everything is text; a column is known when one of the first lines has it.
    Jsonl,
    /// Columns have types, and may be nested.
    Parquet(ArrowReaderMetadata, Vec<Way>),
}

/// How many lines of a JSON file are sampled to find its columns.
const SAMPLE_LINES: usize = 1 << 10;

/// 4 MB of a Parquet footer hold its schema, which comes first.
const SCHEMA_BYTES: u64 = 4_000_000;

/// 64 MB: the longest row of a list of zones, whose outlines are long.
const OUTLINE_ROW_MOST: usize = 64_000_000;

/// Reads the header or the schema of a file, and nothing more.
///
/// # Errors
/// `I24` when it is damaged or of no known format.
pub fn columns(file: &SourceFile) -> Result<StoredColumns> {
    let wrong = |cause: ArrowError| damaged(&file.path, &cause.to_string());
    match format_of(file)? {
        Format::Parquet => {
            check_depth(file)?;
            let open = Windows::new(file.object.clone());
            let metadata = ArrowReaderMetadata::load(&open, plain_types())
                .map_err(|cause| damaged(&file.path, &cause.to_string()))?;
            let options = ArrowReaderOptions::new();
            let noted = ArrowReaderMetadata::try_new(Arc::clone(metadata.metadata()), options).ok();
            let noted =
                noted.map_or_else(|| (Schema::empty(), Vec::new()), |it| nested::flat(it.schema()));
            let own = (metadata.schema().as_ref(), metadata.metadata().as_ref());
            let wide = Arc::new(wide_types(own, &noted, &file.mapping));
            let metadata = ArrowReaderMetadata::try_new(
                Arc::clone(metadata.metadata()),
                plain_types().with_schema(wide),
            )
            .map_err(|cause| damaged(&file.path, &cause.to_string()))?;
            let (schema, ways) = nested::flat(metadata.schema());
            Ok(StoredColumns { schema: Arc::new(schema), stored: Stored::Parquet(metadata, ways) })
        }
        Format::Csv
        | Format::Xlsx
        | Format::Squid
        | Format::Zeek
        | Format::Opencellid
        | Format::Shapes => {
            let csv = &table::options(file);
            let first =
                delimited::first_row(table::text(file, 0..file.bytes, &Arc::default())?, csv);
            let first = first.map_err(wrong)?;
            let names = if csv.header {
                first
            } else {
                (1..=first.len()).map(|it| it.to_string()).collect()
            };
            Ok(StoredColumns { schema: texts(names), stored: Stored::Csv })
        }
        Format::Jsonl => {
            let text = plain(file, 0..file.bytes, &Arc::default())?;
            let mut names = json::keys(text, SAMPLE_LINES, row_most(file)).map_err(wrong)?;
            // An empty value may have no key at all; what must be there is there in the first lines.
            let optional = file.mapping.class.columns().iter().filter(|it| !it.mandatory);
            let optional = optional.filter_map(|it| file.mapping.columns.get(it.name)).flatten();
            for name in optional.filter_map(|it| it.column()) {
                if !names.iter().any(|it| it == name) {
                    names.push(name.to_owned());
                }
            }
            Ok(StoredColumns { schema: texts(names), stored: Stored::Jsonl })
        }
    }
}

/// Refuses a Parquet file whose schema would overflow the stack of its reader.
fn check_depth(file: &SourceFile) -> Result<()> {
    let footer = || {
        let end = file.bytes.checked_sub(8)?;
        let tail = file.object.range(end..file.bytes).ok().filter(|it| it.ends_with(b"PAR1"))?;
        let start = end.checked_sub(u32::from_le_bytes(*tail.first_chunk()?).into())?;
        file.object.range(start..end.min(start + SCHEMA_BYTES)).ok()
    };
    if footer().is_some_and(|it| is_too_deep(&it)) {
        return Err(damaged(
            &file.path,
            &format!("its columns are nested more than {DEPTH_MOST} deep"),
        ));
    }
    Ok(())
}

/// What the bytes of a Parquet column are, if it has any.
fn bytes_of(way: &Way, metadata: &ArrowReaderMetadata, mapping: &Mapping) -> Bytes {
    let mut own = metadata.parquet_schema().columns().iter().filter(|it| it.path().parts() == way);
    let name = way.join(".");
    let mut mapped = mapping.columns.iter().filter(|it| !it.0.ends_with("_id")).flat_map(|it| it.1);
    if own.any(|it| it.logical_type_ref() == Some(&LogicalType::Uuid)) {
        Bytes::Uuid
    } else if mapped.any(|it| it.column().is_some_and(|it| is_same(it, &name))) {
        Bytes::Text
    } else {
        Bytes::Id
    }
}

/// The longest row, bytes.
fn row_most(file: &SourceFile) -> usize {
    let has_outlines = file.mapping.class.column("geometry").is_some();
    if has_outlines { OUTLINE_ROW_MOST } else { delimited::ROW_MOST }
}

/// Cuts a file into about `count` parts that can be read in parallel; one where it has no parts.
///
/// # Errors
/// `I24` when it is damaged.
pub fn parts(file: &SourceFile, count: usize) -> Result<Vec<SourceFile>> {
    let parts = match columns(file)?.stored {
        Stored::Parquet(metadata, _) => parts_of_groups(metadata.metadata().row_groups(), count),
        Stored::Csv => parts_of_lines(file, count),
        Stored::Jsonl => Vec::new(),
    };
    let own = |part| SourceFile { part: Some(part), ..file.clone() };
    let parts: Vec<SourceFile> = parts.into_iter().map(own).collect();
    Ok(if parts.is_empty() { vec![file.clone()] } else { parts })
}

fn parts_of_groups(groups: &[RowGroupMetaData], count: usize) -> Vec<Part> {
    let each = groups.len().div_ceil(count.max(1)).max(1);
    let mut first_row = 1;
    let starts = (0..groups.len()).step_by(each);
    let part = |from: usize| {
        let range = from..(from + each).min(groups.len());
        let own = groups.get(range.clone()).unwrap_or_default();
        let rows = own.iter().map(RowGroupMetaData::num_rows);
        let part = Part { extent: Extent::Groups(range), first_row };
        first_row += u64::try_from(rows.sum::<i64>()).unwrap_or_default();
        part
    };
    starts.map(part).collect()
}

/// Parts from mark to mark; the header is in the first.
fn parts_of_lines(file: &SourceFile, count: usize) -> Vec<Part> {
    let header = u64::from(file.mapping.csv.header);
    let each = file.marks.len().div_ceil(count.max(1)).max(1);
    let cuts = file.marks.iter().skip(each - 1).step_by(each);
    let mut starts = vec![Mark { offset: 0, rows_before: header }];
    starts.extend(cuts.take(count.saturating_sub(1)));
    let ends = starts.iter().skip(1).map(|it| it.offset).chain([file.bytes]);
    let part = |(start, end): (&Mark, u64)| Part {
        extent: Extent::Bytes(start.offset..end),
        first_row: start.rows_before + 1 - header,
    };
    starts.iter().zip(ends).map(part).collect()
}

/// Parquet's own types are enough; a writer's note about others may be damaged, and is not read.
fn plain_types() -> ArrowReaderOptions {
    ArrowReaderOptions::new().with_skip_arrow_metadata(true)
}

/// The same columns in types that hold what files hold: years up to 9999 in the old timestamps of Spark, Hive and Impala,
/// and texts as views, so that one that is repeated a million times is in memory once.
///
/// Those timestamps name no zone: they are local times in the mapping's zone. Without one, dates are in UTC, as Spark
/// and Hive write them; Impala writes the local time of its host.
///
/// Lengths of time are whole numbers to Parquet; their unit is only in the writer's metadata, which is `noted`.
fn wide_types(
    (schema, metadata): (&Schema, &ParquetMetaData),
    noted: &(Schema, Vec<Way>),
    mapping: &Mapping,
) -> Schema {
    let noted = |way: &[String]| {
        let at = noted.1.iter().position(|it| it == way)?;
        let field = noted.0.fields().get(at)?;
        matches!(field.data_type(), DataType::Duration(_)).then(|| field.data_type().clone())
    };
    let stored = metadata.file_metadata().schema_descr();
    let is_96 = |way: &[String]| {
        let mut own = stored.columns().iter().filter(|it| it.path().parts() == way);
        own.any(|it| it.physical_type() == PhysicalType::INT96)
    };
    let writer = metadata.file_metadata().created_by().unwrap_or_default();
    let is_of_a_clock = mapping.spelling.zone.is_some() || writer.starts_with("impala");
    let is_instant = |way: &[String]| {
        let own = mapping.columns.get("time").into_iter().flatten();
        own.filter_map(Piece::column).any(|it| it == way.join("."))
    };
    let wide = |way: &[String], kind: &DataType| match kind {
        DataType::Timestamp(TimeUnit::Nanosecond, None) if is_96(way) => {
            let zone = (!is_of_a_clock && !is_instant(way)).then(|| "UTC".into());
            DataType::Timestamp(TimeUnit::Microsecond, zone)
        }
        DataType::Int64 => noted(way).unwrap_or(DataType::Int64),
        DataType::Utf8 => DataType::Utf8View,
        // These are not declared as texts: each is validated.
        DataType::Binary => DataType::BinaryView,
        other => other.clone(),
    };
    Schema::new(nested::with_types(schema.fields(), &[], &wide))
}

fn texts(names: Vec<String>) -> Arc<Schema> {
    let fields = names.into_iter().map(|it| Field::new(it, DataType::Utf8, true));
    Arc::new(Schema::new(fields.collect::<Vec<_>>()))
}

impl StoredColumns {
    /// The names of the columns.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.schema.fields().iter().map(|it| it.name().as_str())
    }

    /// The number of the column `name`.
    pub fn position(&self, name: &str) -> Option<usize> {
        self.names().position(|it| is_same(it, name))
    }

    /// The number of the column `name`, when it can be read as `column`.
    ///
    /// # Errors
    /// `I32` when it is not there, or there twice; `I33` when it is of another type than a column, or a part of one, has.
    pub fn find(
        &self,
        name: &str,
        column: &Column,
        is_part: bool,
        file: &SourceFile,
    ) -> Result<usize> {
        let mapping = &file.mapping;
        let place = format!(
            "{}, [columns] {} = \"{name}\", file {}",
            mapping.path.display(),
            column.name,
            file.path.display()
        );
        let mut found =
            self.schema.fields().iter().enumerate().filter(|it| is_same(it.1.name(), name));
        let Some((at, field)) = found.next() else {
            return Err(self.missing(name, file).at(place));
        };
        if found.next().is_some() {
            return Err(Error::input(Code::I32, format!("the file has two columns `{name}`"))
                .at(place)
                .allowed("one column of that name")
                .remedy("deliver the file with each name once, or set [csv] header = false, skip = 1 and number the columns"));
        }
        if !can_hold(field.data_type(), column.kind, is_part) {
            let what = format!("the column `{name}` holds {}", field.data_type());
            return Err(Error::input(Code::I33, what).at(place).allowed(column.kind.accepts()));
        }
        Ok(at)
    }

    /// The error of a column that is not there.
    fn missing(&self, name: &str, file: &SourceFile) -> Error {
        let names: Vec<&str> = self.names().collect();
        let error = Error::input(Code::I32, format!("the file has no column `{name}`"));
        let csv = &file.mapping.csv;
        if names.first().is_some_and(|it| it.starts_with("sep=")) {
            return error
                .allowed("a first row that names the columns; this one declares the delimiter")
                .remedy(
                    "set [csv] skip = 1 in the mapping, and set `delimiter` to that character",
                );
        }
        if names.iter().any(|it| it.contains(char::REPLACEMENT_CHARACTER)) {
            return error.allowed("names in UTF-8, or in the encoding set in the mapping").remedy(
                "set the file's encoding in the mapping, e.g. encoding = \"windows-1252\"",
            );
        }
        if let (Stored::Csv, [only]) = (&self.stored, names.as_slice()) {
            let marks = [';', '\t', '|', ','].into_iter().filter(|it| *it != csv.delimiter);
            let mark =
                marks.max_by_key(|it| only.matches(*it).count()).filter(|it| only.contains(*it));
            if let Some(mark) = mark {
                let (mark, own) = (mark.escape_default(), csv.delimiter.escape_default());
                return error
                    .allowed(format!(
                        "fields separated by `{own}`; the first line has none, but contains `{mark}`"
                    ))
                    .remedy(format!("set [csv] delimiter = \"{mark}\" in the mapping"));
            }
        }
        // A file without a header has a person's row in its place, which no error may show.
        if look_like_names(&names) {
            error.allowed(choices(name, names.iter().copied()))
        } else if !matches!(self.stored, Stored::Csv) {
            let short = names.iter().copied().filter(|it| look_like_names(&[it]));
            error.allowed(choices(name, short)).remedy("write the name as it appears in the file")
        } else {
            error
                .allowed("a first row that names the columns; this one does not look like names")
                .remedy(
                    "if the file has no header, set [csv] header = false and number the columns",
                )
        }
    }

    /// How many fields a row may have: columns at the end without a name may be missing.
    fn width(&self) -> RangeInclusive<usize> {
        let names: Vec<&str> = self.names().collect();
        let unnamed = names.iter().rev().take_while(|it| it.trim().is_empty()).count();
        names.len() - unnamed..=names.len()
    }
}

/// Whether these can be the names of columns: short, and none with digits as ids and dates have.
///
/// One that cannot be a name means that none is.
pub fn look_like_names(names: &[&str]) -> bool {
    let plain = |name: &&str| {
        let digits = name.chars().filter(char::is_ascii_digit).count();
        let known = |it: char| it.is_alphanumeric() || "_-. ()/".contains(it);
        (1..=40).contains(&name.chars().count()) && digits <= 2 && name.chars().all(known)
    };
    names.iter().all(plain)
}

/// The batches of a file with the columns of these numbers, ascending.
///
/// # Errors
/// `I24` when the file is damaged or would not fit memory, a fault when it cannot be read.
pub fn batches(
    file: &SourceFile,
    stored: StoredColumns,
    columns: Vec<usize>,
    chunk_rows: usize,
) -> Result<(Batches, ReadProgress)> {
    let broken = |cause: String| damaged(&file.path, &cause);
    let done = Arc::new(AtomicU64::new(0));
    let extent = file.part.as_ref().map(|it| it.extent.clone());
    let range = match &extent {
        Some(Extent::Bytes(range)) => range.clone(),
        _ => 0..file.bytes,
    };
    let begins = range.start == 0;
    let width = stored.width();
    let names: Vec<String> = stored.names().map(str::to_owned).collect();
    match stored.stored {
        Stored::Parquet(metadata, ways) => {
            let is_flat = ways.iter().all(|it| it.len() == 1);
            let ways: Vec<Way> = columns.iter().filter_map(|it| ways.get(*it).cloned()).collect();
            let kinds: Vec<Bytes> =
                ways.iter().map(|it| bytes_of(it, &metadata, &file.mapping)).collect();
            let mask = nested::mask(metadata.parquet_schema(), &ways);
            check_size(file, metadata.metadata(), &mask)?;
            let open = Windows::new(file.object.clone());
            let rows = metadata.metadata().file_metadata().num_rows();
            let reader = ParquetRecordBatchReaderBuilder::new_with_metadata(open, metadata)
                .with_projection(mask)
                .with_batch_size(chunk_rows);
            let reader = match extent {
                Some(Extent::Groups(groups)) => reader.with_row_groups(groups.collect()),
                _ => reader,
            };
            let reader = reader.build().map_err(|cause| broken(cause.to_string()))?;
            let progress = ReadProgress::RowsOf(u64::try_from(rows).unwrap_or_default());
            let schema = stored.schema.project(&columns).map(Arc::new);
            let schema = schema.map_err(|cause| broken(cause.to_string()))?;
            let pick = move |it: RecordBatch| {
                let flat = if is_flat { it } else { nested::pick(&it, &ways, &schema)? };
                binary::as_texts(flat, &kinds).map(Batch::from)
            };
            Ok((Box::new(reader.map(move |it| it.and_then(&pick))), progress))
        }
        Stored::Csv => {
            let csv @ CsvOptions { header, skip, .. } = table::options(file);
            let schema =
                stored.schema.project(&columns).map_err(|cause| broken(cause.to_string()))?;
            let extent = delimited::Extent {
                wanted: columns,
                schema: Arc::new(schema),
                names: if header { names } else { Vec::new() },
                width,
                rows_most: chunk_rows,
                row_most: row_most(file),
            };
            let text = table::text(file, range, &done)?;
            let mut rows = Delimited::new(text, &csv, extent.clone());
            if !begins {
                return Ok((Box::new(rows), ReadProgress::Bytes(done)));
            }
            let passed = rows.skip_lines(skip).map_err(|cause| broken(cause.to_string()))?;
            if header {
                rows.skip_row().map_err(|cause| broken(cause.to_string()))?;
            }
            // To lose one of these rows would count somebody who must not be counted.
            if matches!(
                file.mapping.class,
                Class::OptOut | Class::Customers | Class::SensitivePlaces
            ) {
                rows.keep_marked_rows();
            }
            if header {
                return Ok((Box::new(rows), ReadProgress::Bytes(done)));
            }
            let options = CsvOptions { footer: 0, ..csv };
            // A title may be written in any way; a line that is not a row belongs to nobody.
            let passed =
                Delimited::new(Cursor::new(passed), &options, extent).map_while(Result::ok);
            let passed = passed.map(|it| Ok(Batch { passed: Some("skip"), ..it }));
            Ok((Box::new(passed.chain(rows)), ReadProgress::Bytes(done)))
        }
        Stored::Jsonl => {
            let wanted =
                stored.schema.project(&columns).map_err(|cause| broken(cause.to_string()))?;
            let text = plain(file, range, &done)?;
            let rows = JsonLines::new(text, Arc::new(wanted), chunk_rows, row_most(file));
            Ok((Box::new(rows), ReadProgress::Bytes(done)))
        }
    }
}

/// Refuses a column that is far longer than what holds it, and than the memory for it: it would be decompressed all at
/// once.
fn check_size(file: &SourceFile, metadata: &ParquetMetaData, read: &ProjectionMask) -> Result<()> {
    for group in metadata.row_groups() {
        for (leaf, chunk) in group.columns().iter().enumerate() {
            let size = |bytes: i64| u64::try_from(bytes).unwrap_or(u64::MAX);
            let (packed, plain) = (size(chunk.compressed_size()), size(chunk.uncompressed_size()));
            if read.leaf_included(leaf) && plain > file.memory / 8 && plain / packed.max(1) > 200 {
                let what = format!(
                    "a column of {packed} bytes unpacks to {plain}, which exceeds the memory for it"
                );
                return Err(Error::input(Code::I24, what)
                    .at(file.path.display())
                    .allowed(format!("an eighth of `memory`, {} bytes", file.memory / 8))
                    .remedy("deliver it again in smaller row groups, or raise --memory; nothing of this batch was \
                             loaded"));
            }
        }
    }
    Ok(())
}

/// The format of a file by its mapping, else by its extension.
fn format_of(file: &SourceFile) -> Result<Format> {
    format_by_name(&file.mapping, &file.label).ok_or_else(|| {
        Error::input(
            Code::I24,
            format!("the format of `{}` cannot be inferred from its name", file.label),
        )
        .at(file.path.display())
        .allowed(".parquet; .xlsx; .csv, .jsonl, .ndjson, plain or with .gz or .zst")
        .remedy("set format = \"csv\", \"jsonl\", \"parquet\", \"xlsx\", \"squid\" or \"zeek\" in the mapping")
    })
}

/// Whether a file has its columns in front of its rows, whether it has any row or none.
#[must_use]
pub fn begins_with_columns(file: &SourceFile) -> bool {
    match format_by_name(&file.mapping, &file.label) {
        Some(Format::Csv) => file.mapping.csv.header,
        Some(Format::Jsonl | Format::Squid | Format::Zeek | Format::Opencellid) => false,
        _ => true,
    }
}
