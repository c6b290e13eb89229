//! Proposes a mapping from the first rows of a file, with the evidence for each guess; the operator confirms.
//!
//! Names of columns are known in thirty languages, values are tried as every kind that the class allows, and what no
//! guess covers is named. Guarantee: no proposal holds an id, and none is used until somebody puts it among the mappings.

pub mod adoption;
mod cut;
mod draft;
mod file_patterns;
pub mod headings;
mod profile;
mod words;
mod written;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use arrow::array::{Array, StringArray};
use error::Code;
use jiff::tz::TimeZone;

use crate::mapping::Mapping;
use crate::readers::rows::{SourceRows, sample};
use crate::sources::companions::is_about_delivery;
use crate::sources::discovery::{SourceFile, discover_leniently};
use crate::sources::file_format::Packing;
use crate::store::{Object, Stores};
use draft::{Common, Draft};
use error::{Error, Result};
use profile::Profile;
use written::Written;

/// 2,000 rows are sampled.
const ROWS: usize = 2_000;

/// 10 rows of sums and notes may follow a table.
const FOOTER_MOST: usize = 10;

/// A proposed mapping.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Proposal {
    /// The files that it was made from, by name.
    pub files: Vec<String>,
    /// The class that they seem to belong to; none when nothing fits.
    pub class: Option<&'static str>,
    /// The mapping file, with a reason behind each guess.
    pub text: String,
    /// What must be filled in by hand before it can be used.
    pub open: Vec<String>,
}

impl Proposal {
    /// Adds an open point, also below the first line of the text.
    fn ask(&mut self, question: String) {
        let line = format!("\n# TO DECIDE: {}\n", question.replace(char::is_control, " "));
        self.text = self.text.replacen('\n', &line, 1);
        self.open.push(question);
    }
}

/// Proposes mappings for the files and folders of `paths`, one for files that are alike, for an operator whose days
/// begin in `home`. A proposal that leaves nothing open has read the first rows of each of its files.
///
/// # Errors
/// `I20` when a file is not there, `I24` when it cannot be read.
pub fn infer(paths: &[PathBuf], home: &TimeZone) -> Result<Vec<Proposal>> {
    infer_in_country(paths, home, None)
}

/// The same for an operator whose country, if known, gives the codes of its own network.
///
/// # Errors
/// As [`infer`].
#[doc(hidden)]
pub fn infer_in_country(
    paths: &[PathBuf],
    home: &TimeZone,
    country: Option<&reference::Country>,
) -> Result<Vec<Proposal>> {
    Ok(with_files(paths, home, country)?.into_iter().map(|(proposal, _)| proposal).collect())
}

/// The proposals, each with the paths of its files.
fn with_files(
    paths: &[PathBuf],
    home: &TimeZone,
    country: Option<&reference::Country>,
) -> Result<Vec<(Proposal, Vec<PathBuf>)>> {
    let stores = Stores::new()?;
    let (mut drafts, mut empty) = (Vec::<Draft>::new(), Vec::new());
    let mut add = |draft: Draft| match drafts.iter_mut().find(|known| known.is_like(&draft)) {
        Some(known) => known.merge(draft),
        None => drafts.push(draft),
    };
    for path in files(&stores, paths, home)? {
        let object = object(&stores, &path)?;
        let mut written = Written::of(&object, &path)?;
        let columns = read(&path, &object, &mut written, home)?;
        let draft = Draft::new(&path, written, columns, home);
        if draft.rows() == 0 {
            empty.push(draft);
        } else {
            add(draft);
        }
    }
    // Files without rows come last, to join the files with whose names they go. One without a header tests nothing.
    let headless: Vec<PathBuf> = empty
        .iter()
        .filter(|draft| !draft.has_columns())
        .flat_map(|draft| draft.paths.clone())
        .collect();
    empty.into_iter().for_each(add);
    draft::doubts::agree_on_ids(&mut drafts);
    let common = Common::of(&drafts, country);
    let tested = |draft: Draft| {
        let mut proposal = draft.propose(&common, home);
        let mut to_test = draft.paths.clone();
        to_test.retain(|path| !headless.contains(path));
        if proposal.open.is_empty()
            && let Some(failure) = failure(&stores, &proposal.text, &to_test, home)
        {
            proposal.ask(failure);
        }
        (proposal, draft.paths)
    };
    Ok(drafts.into_iter().map(tested).collect())
}

/// The paths, with each folder replaced by the files that a load would take from it.
fn files(stores: &Stores, paths: &[PathBuf], home: &TimeZone) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        if stores.open(path)?.file()?.is_some() {
            files.push(path.clone());
            continue;
        }
        let mapping = of_any_file("", path, home)?;
        let found = discover_leniently(stores, std::slice::from_ref(path), &[mapping]);
        if found.is_empty() {
            return Err(Error::input(Code::I20, "the folder contains no data").at(path.display()));
        }
        let data = found.into_iter().filter(|(listed, _)| !is_about_delivery(&listed.label));
        files.extend(data.map(|(listed, _)| listed.path));
    }
    Ok(files)
}

/// Why a proposed mapping is invalid, or fails on one of its files.
fn failure(stores: &Stores, text: &str, paths: &[PathBuf], home: &TimeZone) -> Option<String> {
    let mapping = match Mapping::parse(text, Path::new("proposal"), home) {
        Ok(mapping) => Arc::new(mapping),
        Err(cause) => return Some(cause.to_string()),
    };
    // A few invalid rows are the fault of the file, and a load reports them.
    let reads_most = |path: &Path| -> Result<bool> {
        let texts = as_texts(path, &object(stores, path)?, &Written::default(), home)?;
        let file = SourceFile { mapping: Arc::clone(&mapping), ..texts };
        let chunk = SourceRows::open_with(&file, ROWS)?.next_chunk()?;
        Ok(chunk.is_none_or(|chunk| 2 * chunk.refused().count() <= chunk.rows))
    };
    paths.iter().find_map(|path| {
        let cause = match reads_most(path) {
            Ok(true) => return None,
            Ok(false) => "this mapping cannot read most of its first rows".to_owned(),
            Err(cause) => cause.to_string(),
        };
        Some(format!("how {} is written: {cause}", file_patterns::name(path)))
    })
}

/// A table with a header and no mapping, in whichever way it is written; it can be read as long as `stores` lives.
///
/// # Errors
/// As [`infer`].
pub fn open(stores: &Stores, path: &Path) -> Result<SourceFile> {
    let object = object(stores, path)?;
    as_texts(path, &object, &Written::of(&object, path)?.with_names(), &TimeZone::UTC)
}

/// A public table in the encoding that its bytes suggest, unless its mapping names one. Only codes and numbers are kept of it,
/// so a wrong guess spoils nothing.
pub fn in_its_encoding(file: &SourceFile) -> Option<SourceFile> {
    let keys: toml::Table =
        toml::from_str(&Written::of(&file.object, &file.path).ok()?.keys()).ok()?;
    let encoding = keys.get("encoding").filter(|_| file.mapping.encoding.is_none())?;
    file.with_keys(|keys| drop(keys.insert("encoding".to_owned(), encoding.clone()))).ok()
}

fn object(stores: &Stores, path: &Path) -> Result<Object> {
    stores.open(path)?.file()?.ok_or_else(|| {
        Error::input(Code::I20, "the path is not a file")
            .at(path.display())
            .allowed("individual files: FOLDER/*.csv")
    })
}

/// A mapping with these keys that matches every file. Its class does not matter: all columns are read as texts.
fn of_any_file(keys: &str, path: &Path, home: &TimeZone) -> Result<Arc<Mapping>> {
    let text = format!(
        "class = \"opt_out\"\nfiles = [\"**/*\"]\nlawful_basis = \"public_data\"\ndocument = \"-\"\n{keys}columns = {{ subscriber_id = \"-\" }}"
    );
    Mapping::parse(&text, path, home).map(Arc::new)
}

fn as_texts(
    path: &Path,
    object: &Object,
    written: &Written,
    home: &TimeZone,
) -> Result<SourceFile> {
    Ok(SourceFile {
        path: path.to_owned(),
        label: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
        mapping: of_any_file(&written.keys(), path, home)?,
        bytes: object.bytes,
        packing: Packing::of(
            &object
                .range(0..object.bytes.min(4))
                .map_err(|it| error::io_error("read", path, &it))?,
        ),
        memory: 256_000_000,
        hash: String::new(),
        modified: object.modified,
        in_period_before: false,
        is_of_other_month: false,
        only: None,
        rows_before: None,
        deleted: None,
        off_contract: Vec::new(),
        has_end: true,
        marks: Arc::default(),
        sheet: Arc::default(),
        part: None,
        object: object.clone(),
    })
}

/// The first rows of a file, column by column.
fn read(
    path: &Path,
    object: &Object,
    written: &mut Written,
    home: &TimeZone,
) -> Result<Vec<Profile>> {
    let file = as_texts(path, object, written, home)?;
    let columns = sample(&file, ROWS)?;
    let rows = columns.first().map_or(0, |it| it.1.len());
    let footer = if written.is_csv && rows < ROWS { footer(&columns, rows) } else { 0 };
    if footer > 0 {
        written.add_footer(footer);
    }
    // Rows without any value say nothing about a column.
    let has_value = |row: usize| row < rows - footer && columns.iter().any(|it| it.1.is_valid(row));
    let kept: Vec<usize> = (0..rows).filter(|it| has_value(*it)).collect();
    let profile = |(name, values): (String, StringArray)| {
        let own = kept.iter().map(|it| values.is_valid(*it).then(|| values.value(*it)));
        Profile::new(name, &own.collect())
    };
    Ok(columns.into_iter().map(profile).collect())
}

/// How many rows at the end are not data, such as a sum or notes: they lack half of what all others have.
///
/// Rows without any value are left out by themselves, so that a later file may lack them.
fn footer(columns: &[(String, StringArray)], rows: usize) -> usize {
    let is_empty = |row: usize| columns.iter().all(|it| it.1.is_null(row));
    let fits = |count: &usize| {
        let first = rows - count;
        let is_full =
            |it: &&(String, StringArray)| (0..first).all(|row| it.1.is_valid(row) || is_empty(row));
        let full: Vec<_> = columns.iter().filter(is_full).collect();
        let lacks = |row: usize| {
            let missing = full.iter().filter(|it| it.1.is_null(row)).count();
            missing > 0 && 2 * missing >= full.len()
        };
        // After the first, which may be a sum, they have words and no more.
        let is_note = |row: usize| {
            let mut values =
                columns.iter().filter(|it| it.1.is_valid(row)).map(|it| it.1.value(row));
            values.all(|it| it.contains(' ') && it.contains(char::is_alphabetic))
        };
        let has_word = columns.iter().any(|it| it.1.value(first).contains(char::is_alphabetic));
        (first..rows).all(lacks)
            && (first + 1..rows).all(is_note)
            && (*count == 1 || has_word || is_empty(first))
    };
    let is_blank = |count: &usize| (rows - count..rows).all(is_empty);
    let most = rows.saturating_sub(2).min(FOOTER_MOST);
    // One line of another width is empty here too, and is a footer.
    (1..=most).rev().find(fits).filter(|it| *it == 1 || !is_blank(it)).unwrap_or(0)
}
