//! Which files there are, and which mapping claims each.
//!
//! A folder is complete when it holds `_SUCCESS`; a file given by itself is complete. Names that
//! start with `_` or `.` are markers, not data. Every other file must be claimed by one mapping.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use error::Code;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use roaring::RoaringTreemap;
use serde::{Deserialize, Serialize};

use crate::mapping::{Mapping, Pattern};
use crate::record::schema::Class;
use crate::sources::companions::{self, Checksum};
use crate::sources::delta::{self, Tables};
use crate::sources::file_format::{Packing, is_plain_csv, is_wide};
use crate::sources::row_offsets::{LineMarks, Mark};
use crate::sources::side_files::SideFiles;
use crate::store::name_dates::dates;
use crate::store::name_marks::without_last_mark;
use crate::store::name_parts::PartName;
use crate::store::{Beside, Listed, Object, Stores, is_hidden};
use error::{Error, Result, io_error};
use vault::list_history::FileOrigin;

/// A file to load.
#[derive(Clone, Serialize, Deserialize)]
pub struct SourceFile {
    /// What the user calls it.
    pub path: PathBuf,
    /// Where its bytes are.
    pub object: Object,
    /// What to call it: its path relative to the source, with `/`.
    pub label: String,
    /// How it is read.
    pub mapping: Arc<Mapping>,
    /// Its size, bytes.
    pub bytes: u64,
    /// How it is compressed, where it is text.
    pub packing: Packing,
    /// What reading it may hold, bytes.
    pub memory: u64,
    /// BLAKE3 of its bytes, in hexadecimal.
    pub hash: String,
    /// When it was last written.
    pub modified: Timestamp,
    /// Whether the period before has loaded it: its rows of that period are not late then.
    pub in_period_before: bool,
    /// Whether its name has another month: files that are cut at midnight of another zone hold some hours of this one.
    pub is_of_other_month: bool,
    /// The rows to read when it is read again; all when absent.
    pub only: Option<Arc<RoaringTreemap>>,
    /// How many rows it had in all when it is read again.
    pub rows_before: Option<u64>,
    /// Rows that were deleted without it.
    pub deleted: Option<Arc<RoaringTreemap>>,
    /// New columns; rows with a value there are dropped.
    pub off_contract: Vec<String>,
    /// Whether its last line is terminated, where that can be seen.
    pub has_end: bool,
    /// Where rows of plain CSV begin, here and there.
    pub marks: Arc<[Mark]>,
    /// The sheet of a workbook as CSV, once it has been read.
    #[serde(skip)]
    pub sheet: Arc<OnceLock<Bytes>>,
    /// The part to read; all of it when absent.
    pub part: Option<Part>,
}

/// A part of a file that can be read in parallel with the others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// Where it is.
    pub extent: Extent,
    /// The number of its first row in the file, from 1.
    pub first_row: u64,
}

/// Where a part is in its file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Extent {
    /// Row groups of Parquet.
    Groups(Range<usize>),
    /// Bytes of plain CSV, from the first of a row on.
    Bytes(Range<u64>),
}

impl SourceFile {
    /// When it was written: the day in its name, where it has one; copying changes the time of a file.
    #[must_use]
    pub fn written(&self) -> Timestamp {
        let dates = dates(&self.label);
        let [date] = dates[..] else { return self.modified };
        let midnight = TimeZone::UTC.to_ambiguous_timestamp(date.into()).compatible();
        midnight.unwrap_or(self.modified)
    }

    /// Where it can be found again, from any working directory.
    #[must_use]
    pub fn address(&self) -> String {
        let is_local = !self.path.to_string_lossy().contains("://");
        let path = std::path::absolute(&self.path).ok().filter(|_| is_local);
        path.as_ref().unwrap_or(&self.path).display().to_string()
    }

    /// Whether it is a list of customers or cells, and not just some quarantined rows of one.
    #[must_use]
    pub fn is_list(&self) -> bool {
        matches!(self.mapping.class, Class::Customers | Class::Cells) && self.only.is_none()
    }

    /// What the vault records of it.
    #[must_use]
    pub fn origin(&self) -> FileOrigin {
        FileOrigin {
            mapping: self.mapping.name.clone(),
            hash: self.bytes_hash().to_owned(),
            label: self.label.clone(),
            path: self.address(),
        }
    }

    /// Whether it is a version of a file that was read before: one of the same mapping, name and dates.
    pub(crate) fn is_version_of(&self, mapping: &str, label: &str) -> bool {
        let days = crate::store::name_dates::dates(label);
        self.mapping.name == mapping
            && self.label.rsplit('/').next() == label.rsplit('/').next()
            && !days.is_empty()
            && days == crate::store::name_dates::dates(&self.label)
    }

    /// The digest of its mapping's settings, without comments. The limit on invalid rows and the rule for new columns
    /// change no row of a file that was loaded.
    #[must_use]
    pub fn mapping_digest(&self) -> String {
        self.digest_without(&["max_bad_share", "contract"])
    }

    /// Whether a recorded digest is that of its mapping. Those of data format 8 include the rule for new columns.
    pub(crate) fn has_mapping_digest(&self, recorded: &str) -> bool {
        recorded == self.mapping_digest() || recorded == self.digest_without(&["max_bad_share"])
    }

    fn digest_without(&self, ignored: &[&str]) -> String {
        let text = std::fs::read_to_string(&self.mapping.path).unwrap_or_default();
        let mut keys: toml::Table = text.parse().unwrap_or_default();
        keys.retain(|key, _| !ignored.contains(&key));
        blake3::hash(keys.to_string().as_bytes()).to_hex().chars().take(16).collect()
    }

    /// The same file under an edited mapping.
    ///
    /// # Errors
    /// As [`Mapping::edited`].
    pub fn with_keys(&self, edit: impl FnOnce(&mut toml::Table)) -> Result<Self> {
        let mapping = self.mapping.edited(edit)?;
        let marks = if is_plain_csv(&mapping, &self.label) {
            Arc::clone(&self.marks)
        } else {
            Arc::default()
        };
        let sheet = if mapping.sheet == self.mapping.sheet {
            Arc::clone(&self.sheet)
        } else {
            Arc::default()
        };
        Ok(Self { mapping, marks, sheet, ..self.clone() })
    }

    /// Reads only these rows, which were rejected before, out of the given total; they count as a separate file.
    pub fn replay(&mut self, rows: RoaringTreemap, rows_before: u64) {
        let mut bytes = Vec::with_capacity(rows.serialized_size());
        // Writing to memory cannot fail.
        drop(rows.serialize_into(&mut bytes));
        self.hash = format!("{} rows {}", self.hash, blake3::hash(&bytes).to_hex());
        self.only = Some(Arc::new(rows));
        self.rows_before = Some(rows_before);
    }

    /// BLAKE3 of the bytes of the file, whichever rows are read.
    #[must_use]
    pub fn bytes_hash(&self) -> &str {
        self.hash.split_once(' ').map_or(&self.hash, |it| it.0)
    }
}

/// Identifies a file by the mapping that claims it and by its content, never by its name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileId {
    /// The name of the mapping.
    pub mapping: String,
    /// The digest of the content.
    pub hash: String,
}

impl FileId {
    /// The id of the file with this digest under the mapping of this name.
    #[must_use]
    pub fn new(mapping: &str, hash: &str) -> Self {
        Self { mapping: mapping.to_owned(), hash: hash.to_owned() }
    }
}

/// A file and the mapping that claims it.
pub type Claimed = (Listed, Arc<Mapping>);

/// Finds every file of `sources`, in the order of their names.
///
/// # Errors
/// `I20` when a folder is not complete, `I21` when no mapping claims a file, `I22` when two do; a fault when
/// something cannot be read.
pub fn discover(
    stores: &Stores,
    sources: &[PathBuf],
    mappings: &[Arc<Mapping>],
) -> Result<Vec<Claimed>> {
    claim_all(stores, sources, mappings, Strictness::Strict)
}

/// Finds the files that one mapping claims, in folders that need no marker; whatever else is there is passed over.
pub fn discover_leniently(
    stores: &Stores,
    sources: &[PathBuf],
    mappings: &[Arc<Mapping>],
) -> Vec<Claimed> {
    let each =
        sources.chunks(1).map(|source| claim_all(stores, source, mappings, Strictness::Lenient));
    each.flatten().flatten().collect()
}

/// Whether a folder must be complete, and each of its files claimed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Strictness {
    Strict,
    Lenient,
}

fn claim_all(
    stores: &Stores,
    sources: &[PathBuf],
    mappings: &[Arc<Mapping>],
    strictness: Strictness,
) -> Result<Vec<Claimed>> {
    let (mut claimed, mut logs) = (Vec::new(), delta::Logs::default());
    for source in sources {
        let place = stores.open(source)?;
        let below = place.files()?;
        let file = if below.is_empty() { place.file()? } else { None };
        let (listed, single) = if let Some(object) = file {
            let whole = slashed(&std::path::absolute(source).unwrap_or_else(|_| source.clone()));
            // The values in its folder names go with it.
            let parts: Vec<&str> = whole.split('/').collect();
            let first = parts.iter().position(|it| it.contains('=')).unwrap_or(parts.len() - 1);
            let label = parts.get(first..).unwrap_or_default().join("/");
            let beside = logs.beside(stores, source)?.unwrap_or_else(|| Beside::of_folders(&label));
            (vec![Listed { label, path: source.clone(), object, beside }], true)
        } else {
            let Tables { mut files, others } = delta::tables(source, &place, below)?;
            if strictness == Strictness::Lenient {
                files.extend(data_files(others));
            } else if files.is_empty()
                || others.iter().any(|it| !is_hidden(&it.label) || is_hidden_data(&it.label))
            {
                // A table needs no marker, but may have one beside it.
                files.extend(complete(source, others)?);
            }
            (files, false)
        };
        let partitions = partitions_of(source);
        let paths: BTreeSet<PathBuf> = listed.iter().map(|it| it.path.clone()).collect();
        for mut listed in listed.into_iter().filter(|it| !is_beside_shapefile(&it.path, &paths)) {
            let mut mapping = claim(&listed.path, &listed.label, single, mappings);
            if let Some(logged) = &listed.beside.logged {
                // The folders inside a table are its writer's choice.
                if mapping.as_ref().is_err_and(|it| it.code() == Code::I21) {
                    let (path, label) = logged.without_folders(&listed.label);
                    mapping = claim(&path, &label, single, mappings).or(mapping);
                }
                listed.label = logged.dated(&listed.label);
            }
            // A file that is given by itself is complete, whatever its table does.
            listed.beside.logged.take_if(|_| single);
            let is_unclaimed = mapping.as_ref().is_err_and(|cause| cause.code() == Code::I21);
            if mapping.is_err() && strictness == Strictness::Lenient
                || is_unclaimed && !single && companions::is_about_delivery(&listed.label)
            {
                continue;
            }
            let mapping = mapping?.beside(&listed.beside);
            if single {
                keep_named_folders(&mut listed, &mapping);
            } else if dates(&listed.label).is_empty() && !dates(&partitions).is_empty() {
                listed.label.insert_str(0, &partitions);
            }
            claimed.push((listed, mapping));
        }
    }
    Ok(claimed)
}

/// The last folders of a source if they partition a table, such as `dt=2026-10-01/`. Unlike other folders, these name the
/// days of their rows.
fn partitions_of(source: &Path) -> String {
    let whole = slashed(&std::path::absolute(source).unwrap_or_else(|_| source.to_owned()));
    let mut folders: Vec<&str> = whole.rsplit('/').take_while(|name| name.contains('=')).collect();
    folders.reverse();
    folders.join("/") + "/"
}

/// Gives a file of days that is named by itself the folders that its pattern leaves open, which tell its probe.
fn keep_named_folders(file: &mut Listed, mapping: &Mapping) {
    let whole = slashed(&std::path::absolute(&file.path).unwrap_or_else(|_| file.path.clone()));
    let parts: Vec<&str> = whole.split('/').collect();
    for pattern in mapping.files.iter().filter(|_| mapping.class.is_of_days()) {
        let Some((folders, _)) = pattern.as_str().rsplit_once('/') else { continue };
        let label =
            parts[parts.len().saturating_sub(pattern.as_str().split('/').count())..].join("/");
        // A pattern that begins with a star would take in the folder of a night, whose date is that of the delivery.
        let has_other_dates = !dates(&file.label).is_empty() && dates(&label) != dates(&file.label);
        if folders.contains('*')
            && !folders.starts_with('*')
            && pattern.claims(&label)
            && !has_other_dates
            && label.len() > file.label.len()
        {
            file.label = label;
        }
    }
}

/// Digests files, to be read with `memory` bytes; reports the bytes done and the total to `hear`.
///
/// # Errors
/// `I24` when lines of text have zero bytes; a fault when something cannot be read.
pub fn digested(
    claimed: Vec<Claimed>,
    memory: u64,
    side_files: &mut SideFiles,
    hear: &mut dyn FnMut(u64, u64),
) -> Result<Vec<SourceFile>> {
    let bytes_total = claimed.iter().map(|it| it.0.object.bytes).sum();
    let mut bytes_done = 0;
    claimed
        .into_iter()
        .map(|(Listed { label, path, object, beside }, mapping)| {
            let lined = is_plain_csv(&mapping, &label);
            let digest = digest(&object, &path, lined, beside.checksum.as_ref());
            let Digest { hash, packing, marks, has_end } = match digest {
                Ok(digest) => digest,
                Err(cause) => {
                    return side_files.set_aside(mapping.class, &label, cause).map(|()| None);
                }
            };
            bytes_done += object.bytes;
            hear(bytes_done, bytes_total);
            let (bytes, modified) = (object.bytes, object.modified);
            let in_period_before = false;
            Ok(Some(SourceFile {
                path,
                object,
                label,
                mapping,
                bytes,
                packing,
                memory,
                hash,
                modified,
                in_period_before,
                is_of_other_month: false,
                only: None,
                rows_before: None,
                deleted: beside.deleted,
                off_contract: Vec::new(),
                has_end,
                marks: marks.into(),
                sheet: Arc::default(),
                part: None,
            }))
        })
        .filter_map(Result::transpose)
        .collect()
}

/// The data of a complete folder.
fn complete(source: &Path, files: Vec<Listed>) -> Result<Vec<Listed>> {
    if files.iter().all(|it| it.label != "_SUCCESS") {
        return Err(Error::input(Code::I20, "the source folder is incomplete: it has no _SUCCESS")
            .at(source.display())
            .allowed("a folder with an empty file _SUCCESS, or single files")
            .remedy("wait until the writer has finished; if it has, create the file `_SUCCESS`"));
    }
    let passed = files.iter().find(|it| is_hidden_data(&it.label));
    if let Some(passed) = passed {
        let what =
            format!("the file `{}` would be ignored, because of how its name begins", passed.label);
        return Err(Error::input(Code::I21, what)
            .at(passed.path.display())
            .allowed("data files whose names do not begin with _ or a dot; marker files such as _SUCCESS and \
                folders such as _temporary are allowed")
            .remedy("rename it, or remove it from the folder"));
    }
    let files = data_files(files);
    if files.is_empty() {
        return Err(
            Error::input(Code::I20, "the source folder contains no data").at(source.display())
        );
    }
    Ok(files)
}

/// The files of a folder that are data, each with what the names of its folders say.
fn data_files(mut files: Vec<Listed>) -> Vec<Listed> {
    files.retain(|it| !is_hidden(&it.label));
    for file in &mut files {
        file.beside = Beside::of_folders(&file.label);
    }
    companions::without_companions(files)
}

/// Whether the name of a skipped file suggests data: auxiliary files have no such name, or begin with `._` as on macOS.
fn is_hidden_data(label: &str) -> bool {
    const DATA: [&str; 9] =
        ["xlsx", "csv", "tsv", "txt", "json", "jsonl", "ndjson", "parquet", "dat"];
    let (folders, name) = label.rsplit_once('/').unwrap_or(("", label));
    let mut endings = name.rsplit('.').skip_while(|it| ["gz", "zst"].contains(it));
    let is_data = endings.next().is_some_and(|it| DATA.contains(&it.to_ascii_lowercase().as_str()));
    // Uploads hide a file by a dot until it is whole. If it is a part of a day, that day names it as absent.
    let is_upload = name.starts_with('.') && PartName::has_interval(label);
    is_hidden(name) && !name.starts_with("._") && !is_hidden(folders) && is_data && !is_upload
}

fn claim(
    path: &Path,
    label: &str,
    single: bool,
    mappings: &[Arc<Mapping>],
) -> Result<Arc<Mapping>> {
    let whole = slashed(&std::path::absolute(path).unwrap_or_else(|_| path.to_owned()));
    let name = if single { &whole } else { label };
    // Folders such as `day=2026-10-01` partition a table, and may be named or not.
    let parts: Vec<&str> = name.split('/').filter(|it| !it.contains('=')).collect();
    let bare = parts.join("/");
    let claimed = |names: &[&str]| -> Vec<&Arc<Mapping>> {
        let claims = |it: &Pattern, name: &str| {
            if single { it.claims_end_of(name) } else { it.claims(name) }
        };
        let is_claimed = |it: &&Arc<Mapping>| {
            it.files.iter().any(|it| names.iter().any(|name| claims(it, name)))
        };
        mappings.iter().filter(is_claimed).collect()
    };
    let mut claimed_by = claimed(&[name, &bare]);
    if claimed_by.is_empty()
        && let Some(folder) = whole.strip_suffix(label).and_then(|it| it.rsplit('/').nth(1))
    {
        // The source may be the folder that a pattern names.
        claimed_by = claimed(&[&format!("{folder}/{bare}")]);
    }
    if claimed_by.is_empty()
        && let Some(original) = without_last_mark(name)
    {
        // A file that is sent again belongs to the mapping of the first.
        claimed_by = claimed(&[&original]);
    }
    let claimed = claimed_by;
    match claimed.as_slice() {
        [mapping] => Ok(Arc::clone(mapping)),
        [] => {
            let patterns = mappings.iter().map(|mapping| {
                let files: Vec<&str> = mapping.files.iter().map(Pattern::as_str).collect();
                format!("{}: {}", mapping.name, files.join(" "))
            });
            Err(Error::input(Code::I21, format!("no mapping matches the file `{label}`"))
                .at(path.display())
                .allowed(patterns.collect::<Vec<_>>().join("; "))
                .remedy("add the file to a mapping's `files`, or write a mapping: docs/mapping.md"))
        }
        [first, second, ..] => Err(Error::input(
            Code::I22,
            format!("two mappings match the file `{label}`: {} and {}", first.name, second.name),
        )
        .at(path.display())
        .remedy("narrow the `files` of one of them")),
    }
}

/// What is known of the bytes of a file before any is read as a row.
struct Digest {
    hash: String,
    packing: Packing,
    marks: Vec<Mark>,
    has_end: bool,
}

/// Digests a file, and records where its rows begin if it is line-based.
///
/// # Errors
/// `I24` when lines of text have zero bytes, or its checksum is another; a fault when it cannot be read.
fn digest(
    object: &Object,
    path: &Path,
    mut lined: bool,
    checksum: Option<&Object>,
) -> Result<Digest> {
    let mut checksum = checksum.map(|file| Checksum::read(file, path)).transpose()?.flatten();
    let (mut hasher, mut lines) = (blake3::Hasher::new(), LineMarks::default());
    let mut packing = Packing::Plain;
    for (at, piece) in object.ranges().enumerate() {
        let piece = piece.map_err(|cause| io_error("read", path, &cause))?;
        if at == 0 {
            packing = Packing::of(&piece);
            lined &= packing == Packing::Plain && !is_wide(&piece);
        }
        hasher.update(&piece);
        if let Some(checksum) = &mut checksum {
            checksum.update(&piece);
        }
        if lined {
            lines.take(&piece);
        }
    }
    checksum.map_or(Ok(()), |checksum| checksum.verify(path))?;
    if lines.has_empty() {
        let what = "the file contains zero bytes: it was not written completely";
        return Err(Error::input(Code::I24, what)
            .at(path.display())
            .allowed("a complete text file")
            .remedy("copy it again, and compare its size with the original"));
    }
    let has_end = lines.has_end();
    let marks = if lined { lines.finish() } else { Vec::new() };
    Ok(Digest { hash: hasher.finalize().to_hex().to_string(), packing, marks, has_end })
}

fn slashed(path: &Path) -> String {
    let parts = path.components().filter(|it| *it != std::path::Component::RootDir);
    parts.map(|it| it.as_os_str().to_string_lossy()).collect::<Vec<_>>().join("/")
}

/// Whether a file is one of those that go with a `.shp` among `others`.
fn is_beside_shapefile(path: &Path, others: &BTreeSet<PathBuf>) -> bool {
    let is_part = |it: &std::ffi::OsStr| {
        ["shx", "dbf", "prj", "cpg", "qix", "sbn", "sbx"]
            .iter()
            .any(|own| it.eq_ignore_ascii_case(own))
    };
    path.extension().is_some_and(is_part)
        && ["shp", "SHP"].iter().any(|it| others.contains(&path.with_extension(it)))
}
