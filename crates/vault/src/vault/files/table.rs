//! Tables of the vault as Parquet: plain integers, fixed row groups, bytes that depend on the rows
//! alone. A table whose name ends in `.enc` is that Parquet file, encrypted ([`cipher`]).

use std::fs::File;
use std::io::{self, BufWriter, ErrorKind, Write};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use arrow::array::{Array, RecordBatch, UInt32Array};
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use error::Code;
use parquet::arrow::ArrowWriter;
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;
use parquet::basic::{Compression, Encoding, ZstdLevel};
use parquet::file::properties::{EnabledStatistics, WriterProperties};
use parquet::schema::types::ColumnPath;

use super::batch::Batch;
use super::cipher::{self, Encrypting, Plain, SUFFIX};
use super::manifest::{Stored, damaged};
use crate::keys::{RetentionClass, TableKeys};
use error::{Error, Result, io_error};

/// 131,072 rows: what a scan by ranges of people skips or reads at once.
const ROW_GROUP_ROWS: usize = 1 << 17;

type Reader = ParquetRecordBatchReaderBuilder<Plain>;

type Out = Encrypting<Digested<BufWriter<File>>>;

/// A table to read: its path, and its key if it is encrypted.
#[derive(Clone, Copy, Debug)]
pub struct Source<'table> {
    /// Where it is.
    pub path: &'table Path,
    /// Unused for a table that is not encrypted.
    pub key: Option<&'table TableKeys>,
}

impl<'table, P: AsRef<Path> + ?Sized> From<&'table P> for Source<'table> {
    fn from(path: &'table P) -> Self {
        Self { path: path.as_ref(), key: None }
    }
}

/// The path of a table, together with the keys of its month.
#[derive(Clone, Debug)]
pub struct Table {
    path: PathBuf,
    keys: TableKeys,
}

impl Table {
    /// The table at `path`, such as a staged one; [`crate::vault::Vault::table`] gives a stored one.
    #[must_use]
    pub const fn new(path: PathBuf, keys: TableKeys) -> Self {
        Self { path, keys }
    }

    /// Its first column.
    ///
    /// # Errors
    /// `F10` when it is damaged.
    pub fn persons(&self) -> Result<Vec<u32>> {
        persons(self.into())
    }

    /// Whether its beginning can be read with its key.
    pub(crate) fn opens(&self) -> bool {
        Plain::open(&self.path, Some(&self.keys)).and_then(|it| it.range(0, 1)).is_ok()
    }
}

impl Deref for Table {
    type Target = Path;

    fn deref(&self) -> &Path {
        &self.path
    }
}

impl<'table> From<&'table Table> for Source<'table> {
    fn from(table: &'table Table) -> Self {
        Self { path: &table.path, key: Some(&table.keys) }
    }
}

impl Source<'_> {
    /// Calls `each` with its first `rows`, batch by batch.
    pub(crate) fn read_first(
        self,
        rows: usize,
        mut each: impl FnMut(&RecordBatch) -> Result<()>,
    ) -> Result<()> {
        batches_of(self.reader()?.with_limit(rows), self.path)?.try_for_each(|batch| each(&batch?))
    }

    /// Its bytes as Parquet.
    ///
    /// # Errors
    /// `F10` when it is encrypted and cannot be opened; a fault when it cannot be read.
    pub fn open(self) -> Result<Plain> {
        Plain::open(self.path, self.key).map_err(|cause| match cause.kind() {
            ErrorKind::InvalidData | ErrorKind::UnexpectedEof => {
                damaged(self.path, &cause.to_string())
            }
            _ => io_error("read", self.path, &cause),
        })
    }

    fn reader(self) -> Result<Reader> {
        Reader::try_new(self.open()?).map_err(|cause| damaged(self.path, &cause.to_string()))
    }
}

/// Writes one table and digests its bytes on the way.
pub struct TableWriter {
    file: String,
    path: PathBuf,
    schema: SchemaRef,
    writer: ArrowWriter<Out>,
}

impl TableWriter {
    /// Stages the encrypted table that will be `<stem>.parquet.enc` in the vault; no column can be null.
    ///
    /// # Errors
    /// A fault when the file cannot be made, or its key is missing.
    pub fn stage(
        batch: &Batch,
        stem: &str,
        columns: &[(&str, DataType)],
        keys: &TableKeys,
    ) -> Result<Self> {
        let file = format!("{stem}.parquet{SUFFIX}");
        Self::with_key(&file, batch.path(&file)?, columns, Some(keys))
    }

    /// Starts a plain table, which has no rows of people, that will be `file` in the vault at `path`; no column can be null.
    ///
    /// # Errors
    /// A fault when the file cannot be made.
    pub fn create(file: &str, path: PathBuf, columns: &[(&str, DataType)]) -> Result<Self> {
        Self::with_key(file, path, columns, None)
    }

    /// As [`Self::create`]; a table whose name says so is encrypted with `key`.
    ///
    /// # Errors
    /// A fault when the file cannot be made, or is to be encrypted without a key.
    pub fn with_key(
        file: &str,
        path: PathBuf,
        columns: &[(&str, DataType)],
        key: Option<&TableKeys>,
    ) -> Result<Self> {
        let field = |(name, kind): &(&str, DataType)| Field::new(*name, kind.clone(), false);
        let schema = Arc::new(Schema::new(columns.iter().map(field).collect::<Vec<_>>()));
        let out = begin(&path, key)?;
        let writer = ArrowWriter::try_new(out, Arc::clone(&schema), Some(properties(&schema)?))
            .map_err(|cause| unwritable(&path, cause))?;
        Ok(Self { file: file.to_owned(), path, schema, writer })
    }

    /// Appends rows, column by column.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn write(&mut self, columns: Vec<Arc<dyn Array>>) -> Result<()> {
        RecordBatch::try_new(Arc::clone(&self.schema), columns)
            .map_err(parquet::errors::ParquetError::from)
            .and_then(|batch| self.writer.write(&batch))
            .map_err(|cause| unwritable(&self.path, cause))
    }

    /// Closes the table; its bytes are durable when this returns.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn finish(self) -> Result<Stored> {
        let out = self.writer.into_inner().map_err(|cause| unwritable(&self.path, cause))?;
        end(out, self.file, &self.path)
    }
}

/// Encrypts the bytes of the plain table `from` to `path`, which will be `file` in the vault.
pub(crate) fn encrypted_copy(
    from: &Path,
    file: &str,
    path: &Path,
    keys: &TableKeys,
) -> Result<Stored> {
    let mut plain = File::open(from).map_err(|cause| io_error("read", from, &cause))?;
    let mut out = begin(path, Some(keys))?;
    io::copy(&mut plain, &mut out).map_err(|cause| io_error("write", path, &cause))?;
    end(out, file.to_owned(), path)
}

/// Creates the file at `path`, encrypted if its name says so.
fn begin(path: &Path, keys: Option<&TableKeys>) -> Result<Out> {
    let missing = || Error::fault(Code::F11, "a table cannot be encrypted without a key");
    let key = keys.and_then(|it| it.bytes(RetentionClass::of(path)));
    let key = cipher::is_encrypted(path).then(|| key.ok_or_else(missing)).transpose()?;
    let out = File::create(path).map_err(|cause| io_error("create", path, &cause))?;
    let out = Digested { hasher: blake3::Hasher::new(), inner: BufWriter::new(out) };
    Encrypting::new(out, path, key).map_err(|cause| io_error("write", path, &cause))
}

/// Makes the file at `path` complete and durable.
fn end(out: Out, file: String, path: &Path) -> Result<Stored> {
    let out = out.finish().map_err(|cause| io_error("write", path, &cause))?;
    let hash = out.hasher.finalize().to_hex().to_string();
    let durable = out.inner.into_inner().map_err(io::Error::from).and_then(|it| it.sync_all());
    durable.map_err(|cause| io_error("write", path, &cause))?;
    Ok(Stored { file, hash })
}

/// Calls `each` with every batch of a table.
///
/// # Errors
/// `F10` when the table is damaged, and any error of `each`.
pub fn read<'table>(
    table: impl Into<Source<'table>>,
    mut each: impl FnMut(&RecordBatch) -> Result<()>,
) -> Result<()> {
    batches(table.into())?.try_for_each(|batch| each(&batch?))
}

/// The batches of a table, one after another.
///
/// # Errors
/// `F10` when the table is damaged.
pub fn batches(table: Source<'_>) -> Result<impl Iterator<Item = Result<RecordBatch>> + use<>> {
    batches_of(table.reader()?, table.path)
}

fn batches_of(
    reader: Reader,
    path: &Path,
) -> Result<impl Iterator<Item = Result<RecordBatch>> + use<>> {
    let reader = reader.build().map_err(|cause| damaged(path, &cause.to_string()))?;
    let path = path.to_owned();
    Ok(reader.map(move |batch| batch.map_err(|cause| damaged(&path, &cause.to_string()))))
}

/// Calls `each` with the first `rows` of the plain table at `path`, batch by batch.
///
/// # Errors
/// `F10` when the table is damaged, and any error of `each`.
pub fn read_first(
    path: &Path,
    rows: usize,
    each: impl FnMut(&RecordBatch) -> Result<()>,
) -> Result<()> {
    Source::from(path).read_first(rows, each)
}

/// The number of rows of a table.
///
/// # Errors
/// `F10` when the table is damaged.
pub fn row_count<'table>(table: impl Into<Source<'table>>) -> Result<u64> {
    let table = table.into();
    u64::try_from(table.reader()?.metadata().file_metadata().num_rows())
        .map_err(|_| damaged(table.path, "a table has a negative row count"))
}

/// The columns of a table.
///
/// # Errors
/// `F10` when the table is damaged.
pub fn schema<'table>(table: impl Into<Source<'table>>) -> Result<SchemaRef> {
    Ok(Arc::clone(table.into().reader()?.schema()))
}

/// A column of a table by its number, as the type that the vault writes.
///
/// # Errors
/// `F10` when the column is not there or of another type.
pub fn column<'batch, T: 'static>(
    batch: &'batch RecordBatch,
    number: usize,
    path: &Path,
) -> Result<&'batch T> {
    let column = batch.columns().get(number).and_then(|it| it.as_any().downcast_ref::<T>());
    column.ok_or_else(|| damaged(path, "a table's columns differ from those it was written with"))
}

/// The persons of a plain table of one column.
///
/// # Errors
/// `F10` when the table is damaged.
pub fn read_persons(path: &Path) -> Result<Vec<u32>> {
    persons(path.into())
}

fn persons(table: Source<'_>) -> Result<Vec<u32>> {
    let mut persons = Vec::new();
    read(table, |batch| {
        persons.extend_from_slice(column::<UInt32Array>(batch, 0, table.path)?.values());
        Ok(())
    })?;
    Ok(persons)
}

/// Parquet widens every small number to four bytes. With each byte in a stream of its own, the zeros cost nothing to
/// decompress, so a table is smaller and decodes twice as fast.
pub(crate) fn properties(schema: &Schema) -> Result<WriterProperties> {
    let numbers = schema.fields().iter().filter(|field| field.data_type().is_integer());
    let split = numbers.fold(WriterProperties::builder(), |builder, field| {
        builder.set_column_encoding(field.name().as_str().into(), Encoding::BYTE_STREAM_SPLIT)
    });
    let zstd = |level| {
        ZstdLevel::try_new(level)
            .map(Compression::ZSTD)
            .map_err(|it| Error::fault(Code::F11, it.to_string()))
    };
    Ok(split
        .set_created_by("quorate".to_owned())
        .set_compression(zstd(1)?)
        // These two columns of sightings are most of a busy network's vault, and the higher level saves a twelfth of them.
        .set_column_compression(ColumnPath::from("start"), zstd(3)?)
        .set_column_compression(ColumnPath::from("mast"), zstd(3)?)
        .set_dictionary_enabled(false)
        .set_column_encoding(ColumnPath::from("person"), Encoding::DELTA_BINARY_PACKED)
        .set_max_row_group_row_count(Some(ROW_GROUP_ROWS))
        .set_statistics_enabled(EnabledStatistics::None)
        .set_column_statistics_enabled(ColumnPath::from("person"), EnabledStatistics::Chunk)
        .build())
}

fn unwritable(path: &Path, cause: parquet::errors::ParquetError) -> Error {
    match cause {
        parquet::errors::ParquetError::External(inner) => match inner.downcast::<io::Error>() {
            Ok(cause) => io_error("write", path, &cause),
            Err(other) => Error::fault(Code::F11, format!("a table cannot be written: {other}")),
        },
        other => Error::fault(Code::F11, format!("a table cannot be written: {other}")),
    }
    .at(path.display())
}

/// Passes bytes on and digests them.
struct Digested<W> {
    hasher: blake3::Hasher,
    inner: W,
}

impl<W: Write> Write for Digested<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.inner.write(bytes)?;
        self.hasher.update(bytes.get(..written).unwrap_or_default());
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.inner.flush()
    }
}
