//! Where source files are: folders of this machine and S3-compatible stores, read by one code path.
//!
//! `s3://bucket/prefix` is reached with the keys, region and endpoint that the usual variables give
//! (`AWS_ACCESS_KEY_ID`, `AWS_SECRET_ACCESS_KEY`, `AWS_REGION`, `AWS_ENDPOINT_URL`). Reading is in whole ranges of a
//! few megabytes, and at most one per reader waits in memory.

pub(crate) mod logged;
pub(crate) mod name_dates;
pub(crate) mod name_marks;
pub(crate) mod name_parts;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt::Display;
use std::io::{self, Read};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use bytes::Bytes;
use error::{Code, Error, Result, io_error};
use futures::{StreamExt, TryStreamExt, stream};
use jiff::Timestamp;
use object_store::local::LocalFileSystem;
use object_store::path::Path as Key;
use object_store::prefix::PrefixStore;
use object_store::{ObjectMeta, ObjectStore, ObjectStoreExt};
use parquet::errors::ParquetError;
use parquet::file::reader::{ChunkReader, Length};
use percent_encoding::percent_decode_str;
use roaring::RoaringTreemap;
use serde::{Deserialize, Serialize};
use tokio::runtime::{Handle, Runtime};

use vault::storage;

use logged::Logged;

/// 4 MiB: what one request brings.
const RANGE_BYTES: u64 = 1 << 22;

/// How many small files are requested at once.
const REQUESTS: usize = 16;

const S3: &str = "s3://";

/// Opens places; lives as long as anything of them is read.
pub struct Stores {
    runtime: Runtime,
}

/// A folder or a file that a user named.
pub struct Place {
    store: Arc<dyn ObjectStore>,
    key: Key,
    /// What the user calls it.
    name: PathBuf,
    runtime: Handle,
}

/// A file.
#[derive(Clone, Serialize, Deserialize)]
#[serde(try_from = "Address", into = "Address")]
pub struct Object {
    /// Its bucket, unless it is a file of this machine.
    bucket: Option<Arc<str>>,
    store: Arc<dyn ObjectStore>,
    key: Key,
    runtime: Handle,
    /// Its size, bytes.
    pub bytes: u64,
    /// When it was last written.
    pub modified: Timestamp,
}

/// An [`Object`] as a worker finds it again: bucket, key, size and time.
type Address = (Option<Arc<str>>, String, u64, Timestamp);

impl From<Object> for Address {
    fn from(it: Object) -> Self {
        (it.bucket, it.key.into(), it.bytes, it.modified)
    }
}

impl TryFrom<Address> for Object {
    type Error = Error;

    fn try_from((bucket, key, bytes, modified): Address) -> Result<Self> {
        static STORES: LazyLock<Result<Stores>> = LazyLock::new(Stores::new);
        let root = bucket.as_ref().map_or_else(|| "/".to_owned(), |it| format!("{S3}{it}"));
        let Place { store, runtime, .. } =
            STORES.as_ref().map_err(Clone::clone)?.open(Path::new(&root))?;
        let key = Key::parse(key).map_err(|cause| wrong(Path::new(&root), &cause))?;
        Ok(Self { bucket, store, key, runtime, bytes, modified })
    }
}

/// A file below a place.
#[derive(Clone)]
pub struct Listed {
    /// Its path below the place, with `/`.
    pub label: String,
    /// What the user would call it.
    pub path: PathBuf,
    /// The file.
    pub object: Object,
    /// Its table's metadata about it.
    pub beside: Beside,
}

/// Metadata about a file that is stored outside it.
#[derive(Clone, Default)]
pub struct Beside {
    /// Values that all its rows have, by column of the file.
    pub constants: BTreeMap<String, String>,
    /// Columns that the file names differently from their table does, by the table's name.
    pub names: BTreeMap<String, String>,
    /// Columns that its table has, as its files name them: a file that lacks one has no value there.
    pub columns: BTreeSet<String>,
    /// Rows that were deleted, by number from 1.
    pub deleted: Option<Arc<RoaringTreemap>>,
    /// Its place in a Delta table.
    pub logged: Option<Logged>,
    /// The file next to it that has its checksum.
    pub checksum: Option<Object>,
}

/// What a folder is called whose rows have no value.
const NO_VALUE: &str = "__HIVE_DEFAULT_PARTITION__";

impl Beside {
    /// What the folders of a file say of its rows: `day=2026-10-01/cell=17/part-0.parquet`.
    #[must_use]
    pub fn of_folders(label: &str) -> Self {
        let folders = label.rsplit_once('/').map_or("", |it| it.0).split('/');
        let (said, unsaid): (Vec<_>, Vec<_>) =
            folders.filter_map(|it| it.split_once('=')).partition(|it| it.1 != NO_VALUE);
        // Hive and Spark write c/1 as c%2F1.
        let plain = |it: &str| percent_decode_str(it).decode_utf8_lossy().into_owned();
        let constants = said.into_iter().map(|(name, value)| (plain(name), plain(value))).collect();
        let columns = unsaid.into_iter().map(|it| plain(it.0)).collect();
        Self { constants, columns, ..Self::default() }
    }
}

/// Whether a file is a marker or lies in a writer's own folder, as a leading `_` or dot says.
#[must_use]
pub fn is_hidden(label: &str) -> bool {
    label.split('/').any(|it| it.starts_with(['_', '.']))
}

impl Stores {
    /// Ready to open places.
    ///
    /// # Errors
    /// A fault when the system gives no threads.
    pub fn new() -> Result<Self> {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .enable_all()
            .build()
            .map_err(|cause| {
                Error::fault(Code::F06, format!("no threads to read with: {cause}"))
                    .caused_by(cause)
            })?;
        Ok(Self { runtime })
    }

    /// The place that a user named.
    ///
    /// # Errors
    /// `I20` when there is no such path, `I25` when an address is invalid.
    pub fn open(&self, name: &Path) -> Result<Place> {
        let (store, key): (Arc<dyn ObjectStore>, Key) =
            if let Some(S3Address { bucket, prefix }) = s3_address(name) {
                (
                    Arc::new(storage::bucket(bucket).map_err(|cause| wrong(name, &cause))?),
                    storage::key_of(prefix).map_err(|cause| wrong(name, &cause))?,
                )
            } else {
                let whole = std::fs::canonicalize(name).map_err(|cause| match cause.kind() {
                    io::ErrorKind::NotFound => {
                        Error::input(Code::I20, "there is no such source").at(name.display())
                    }
                    _ => io_error("find", name, &cause),
                })?;
                let key = Key::from_absolute_path(whole).map_err(|cause| wrong(name, &cause))?;
                (Arc::new(LocalFileSystem::new()), key)
            };
        Ok(Place { store, key, name: name.to_owned(), runtime: self.runtime.handle().clone() })
    }
}

impl Place {
    /// The file that the place is, `None` when it is a folder or not there.
    ///
    /// # Errors
    /// A fault when the store does not answer.
    pub fn file(&self) -> Result<Option<Object>> {
        match self.runtime.block_on(self.store.head(&self.key)) {
            Ok(meta) => Ok(Some(self.object(meta))),
            Err(object_store::Error::NotFound { .. }) => Ok(None),
            Err(cause) => Err(unreadable(&self.name, &cause)),
        }
    }

    /// Every file below the place, by label; objects that only stand for folders are none.
    ///
    /// # Errors
    /// A fault when the store does not answer.
    pub fn files(&self) -> Result<Vec<Listed>> {
        let listing = self.store.list(Some(&self.key)).try_collect::<Vec<ObjectMeta>>();
        let listed = self.runtime.block_on(listing);
        let listed = listed.map_err(|cause| unreadable(&self.name, &cause))?;
        let files = listed.into_iter().filter_map(|meta| {
            let parts: Vec<_> = meta.location.prefix_match(&self.key)?.collect();
            let parts: Vec<&str> = parts.iter().map(AsRef::as_ref).collect();
            let label = parts.join("/");
            let path = self.name.join(&label);
            // A store may list a file below itself.
            (!label.is_empty()).then(|| Listed {
                label,
                path,
                object: self.object(meta),
                beside: Beside::default(),
            })
        });
        let mut files: Vec<Listed> = files.collect();
        files.sort_by(|left, right| left.label.cmp(&right.label));
        if s3_address(&self.name).is_some() { self.without_folders(files) } else { Ok(files) }
    }

    /// Consoles and Hadoop write an empty object for a folder: `a/`, `a_$folder$`, or `a` beside `a/b`.
    fn without_folders(&self, files: Vec<Listed>) -> Result<Vec<Listed>> {
        let above =
            files.iter().flat_map(|it| it.label.match_indices('/').map(|at| &it.label[..at.0]));
        let folders: BTreeSet<String> = above.map(str::to_owned).collect();
        let mut kept = Vec::new();
        for file in files {
            let Listed { label, object, .. } = &file;
            // A listing drops the last slash, so only a request tells an empty folder from an empty file.
            let is_folder = object.bytes == 0
                && (folders.contains(label)
                    || label.ends_with("_$folder$")
                    || !is_hidden(label) && self.below(label)?.file()?.is_none());
            if !is_folder {
                kept.push(file);
            }
        }
        Ok(kept)
    }

    /// The place with this label below it.
    ///
    /// # Errors
    /// `I25` when the label is no path.
    pub fn below(&self, label: &str) -> Result<Self> {
        let name = self.name.join(label);
        let key = storage::key_of(&format!("{}/{label}", self.key));
        let key = key.map_err(|cause| wrong(&name, &cause))?;
        Ok(Self { store: Arc::clone(&self.store), key, name, runtime: self.runtime.clone() })
    }

    /// The label of a file by its absolute URL; `None` if it lies elsewhere.
    #[must_use]
    pub fn label_of(&self, url: &str) -> Option<String> {
        let path = url.split_once(':').map_or(url, |it| it.1);
        let path = match (s3_address(&self.name), path.strip_prefix("//")) {
            (Some(own), path) => path?.strip_prefix(own.bucket).filter(|it| it.starts_with('/'))?,
            (None, rest) => rest.unwrap_or(path),
        };
        Some(Key::from_url_path(path).ok()?.prefix_match(&self.key)?.collect::<Key>().into())
    }

    /// A store whose root it is.
    #[must_use]
    pub fn store(&self) -> Arc<dyn ObjectStore> {
        Arc::new(PrefixStore::new(Arc::clone(&self.store), self.key.clone()))
    }

    fn object(&self, meta: ObjectMeta) -> Object {
        // A time beyond the calendar is as old as can be.
        let modified = Timestamp::from_millisecond(meta.last_modified.timestamp_millis());
        Object {
            bucket: s3_address(&self.name).map(|it| it.bucket.into()),
            store: Arc::clone(&self.store),
            key: meta.location,
            runtime: self.runtime.clone(),
            bytes: meta.size,
            modified: modified.unwrap_or(Timestamp::MIN),
        }
    }
}

impl Object {
    /// The bytes of a range.
    ///
    /// # Errors
    /// An error of the store.
    pub fn range(&self, range: Range<u64>) -> io::Result<Bytes> {
        if range.is_empty() {
            return Ok(Bytes::new());
        }
        self.runtime.block_on(self.store.get_range(&self.key, range)).map_err(io::Error::other)
    }

    /// Hands small files to `take`, whole and in their order.
    ///
    /// # Errors
    /// An error of the store, or of `take`.
    pub fn read_all(all: &[Self], mut take: impl FnMut(&[u8]) -> io::Result<()>) -> io::Result<()> {
        let get = all.iter().map(|it| async move { it.store.get(&it.key).await?.bytes().await });
        let mut answers = stream::iter(get).buffered(REQUESTS);
        let Some(first) = all.first() else { return Ok(()) };
        while let Some(answer) = first.runtime.block_on(answers.next()) {
            match answer {
                // It was cleaned up since it was listed.
                Err(object_store::Error::NotFound { .. }) => {}
                answer => take(&answer.map_err(io::Error::other)?)?,
            }
        }
        Ok(())
    }

    /// Whether the file is as it was when it was found.
    ///
    /// # Errors
    /// An error of the store.
    pub fn is_unchanged(&self) -> io::Result<bool> {
        let meta = self.runtime.block_on(self.store.head(&self.key)).map_err(io::Error::other)?;
        // A store reports whole seconds for a single file, and milliseconds in a listing.
        Ok(meta.size == self.bytes && meta.last_modified.timestamp() == self.modified.as_second())
    }

    /// The whole file in ranges of a few megabytes.
    pub fn ranges(&self) -> impl Iterator<Item = io::Result<Bytes>> {
        let step = usize::try_from(RANGE_BYTES).unwrap_or(usize::MAX);
        let starts = (0..self.bytes).step_by(step);
        starts.map(|from| self.range(from..(from + RANGE_BYTES).min(self.bytes)))
    }

    /// Reads the bytes of `range`.
    #[must_use]
    pub fn reader(&self, range: Range<u64>) -> ObjectReader {
        let end = range.end.min(self.bytes);
        ObjectReader { object: self.clone(), next: range.start, end, held: Bytes::new() }
    }
}

/// Reads a range of a file from its start to its end.
pub struct ObjectReader {
    object: Object,
    next: u64,
    end: u64,
    held: Bytes,
}

impl Read for ObjectReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.held.is_empty() && self.next < self.end {
            let end = (self.next + RANGE_BYTES).min(self.end);
            self.held = self.object.range(self.next..end)?;
            self.next = end;
        }
        let taken = self.held.split_to(buffer.len().min(self.held.len()));
        buffer[..taken.len()].copy_from_slice(&taken);
        Ok(taken.len())
    }
}

/// A file for readers that jump: column by column, page by page.
///
/// The last few ranges stay in memory, so that a page and its header are one request.
#[derive(Clone)]
pub struct Windows {
    object: Object,
    held: Arc<Mutex<VecDeque<(u64, Bytes)>>>,
}

/// 1 MiB per range.
const WINDOW_BYTES: u64 = 1 << 20;

/// 12 ranges: more than a source has columns that are read.
const WINDOWS_HELD: usize = 12;

impl Windows {
    /// Nothing is held yet.
    #[must_use]
    pub fn new(object: Object) -> Self {
        Self { object, held: Arc::default() }
    }

    /// What is held from `start` on, `length` bytes at least as far as the file goes.
    fn from(&self, start: u64, length: u64) -> io::Result<Bytes> {
        let end = start.saturating_add(length).min(self.object.bytes);
        let mut held = self.held.lock().unwrap_or_else(PoisonError::into_inner);
        let size = |bytes: &Bytes| u64::try_from(bytes.len()).unwrap_or(u64::MAX);
        let covers = |it: &&(u64, Bytes)| it.0 <= start && end <= it.0 + size(&it.1);
        if let Some((from, bytes)) = held.iter().find(covers) {
            let skipped = usize::try_from(start - from).unwrap_or(usize::MAX);
            return Ok(bytes.slice(skipped.min(bytes.len())..));
        }
        let wanted = start.saturating_add(length.max(WINDOW_BYTES)).min(self.object.bytes);
        let bytes = self.object.range(start..wanted)?;
        held.push_front((start, bytes.clone()));
        held.truncate(WINDOWS_HELD);
        Ok(bytes)
    }
}

impl Length for Windows {
    fn len(&self) -> u64 {
        self.object.bytes
    }
}

impl ChunkReader for Windows {
    type T = ObjectReader;

    fn get_read(&self, start: u64) -> Result<ObjectReader, ParquetError> {
        let held = self.from(start, 1)?;
        let next = start + u64::try_from(held.len()).unwrap_or_default();
        Ok(ObjectReader { held, ..self.object.reader(next..self.object.bytes) })
    }

    fn get_bytes(&self, start: u64, length: usize) -> Result<Bytes, ParquetError> {
        let held = self.from(start, u64::try_from(length).unwrap_or(u64::MAX))?;
        Ok(held.slice(..length.min(held.len())))
    }
}

/// The parts of an `s3://` address.
struct S3Address<'name> {
    bucket: &'name str,
    prefix: &'name str,
}

fn s3_address(name: &Path) -> Option<S3Address<'_>> {
    let address = name.to_str()?.strip_prefix(S3)?;
    let (bucket, prefix) = address.split_once('/').unwrap_or((address, ""));
    Some(S3Address { bucket, prefix })
}

fn wrong(name: &Path, cause: &dyn Display) -> Error {
    Error::input(Code::I25, format!("the source cannot be reached: {cause}"))
        .at(name.display())
        .allowed("a folder, a file, or s3://bucket/prefix")
        .remedy("for an object store, set AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION, AWS_ENDPOINT_URL")
}

fn unreadable(name: &Path, cause: &dyn Display) -> Error {
    Error::fault(Code::F01, format!("cannot list: {cause}")).at(name.display())
}
