//! Proposes a mapping from the first rows of a file, with the evidence for each guess; the operator confirms.
//!
//! Names of columns are known in thirty languages, values are tried as every kind that the class allows, and what no
//! guess covers is named. Guarantee: no proposal holds an id, and none is used until somebody puts it among the mappings.

mod draft;
mod profile;
mod words;
mod written;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use arrow::array::{Array, StringArray};
use error::Code;
use jiff::tz::TimeZone;

use crate::formats::Packing;
use crate::mapping::Mapping;
use crate::rows::sample;
use crate::source::SourceFile;
use crate::store::{Object, Stores};
use draft::{Common, Draft};
use error::{Error, Result};
use profile::Profile;
use written::Written;

/// 2,000 rows are sampled.
const ROWS: usize = 2_000;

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

/// Proposes mappings for `paths`, one for files that are alike, for an operator whose days begin in `home`.
///
/// # Errors
/// `I20` when a file is not there, `I24` when it cannot be read.
pub fn infer(paths: &[PathBuf], home: &TimeZone) -> Result<Vec<Proposal>> {
    let stores = Stores::new()?;
    let mut drafts = Vec::<Draft>::new();
    for path in paths {
        let object = stores.open(path)?.file()?.ok_or_else(|| {
            Error::input(Code::I20, "the path is not a file")
                .at(path.display())
                .allowed("individual files: FOLDER/*.csv")
        })?;
        let mut written = Written::of(&object, path)?;
        let columns = read(path, &object, &mut written, home)?;
        if let Some(known) = drafts.iter_mut().find(|it| it.is_like(path, &written, &columns)) {
            known.paths.push(path.clone());
        } else {
            drafts.push(Draft::new(path, written, columns));
        }
    }
    draft::doubts::agree_on_ids(&mut drafts);
    let parts = draft::common_cell_parts(&drafts);
    let common = Common { parts, has_day_first: draft::has_day_first(&drafts) };
    Ok(drafts.iter().map(|it| it.propose(&common, home)).collect())
}

/// The first rows of a file, column by column.
fn read(
    path: &Path,
    object: &Object,
    written: &mut Written,
    home: &TimeZone,
) -> Result<Vec<Profile>> {
    // Which class it is does not matter yet: all columns are read as texts.
    let text = format!(
        "class = \"opt_out\"\nfiles = [\"*\"]\nlawful_basis = \"public_data\"\ndocument = \"-\"\n{}columns = {{ subscriber_id = \"-\" }}",
        written.keys()
    );
    let file = SourceFile {
        path: path.to_owned(),
        label: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
        mapping: Arc::new(Mapping::parse(&text, path, home)?),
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
        part: None,
        object: object.clone(),
    };
    let columns = sample(&file, ROWS)?;
    let rows = columns.first().map_or(0, |it| it.1.len());
    let footer = usize::from(written.is_csv && rows < ROWS && has_footer(&columns, rows));
    if footer > 0 {
        written.add_footer();
    }
    let profile =
        |(name, values): (String, StringArray)| Profile::new(name, &values.slice(0, rows - footer));
    Ok(columns.into_iter().map(profile).collect())
}

/// Whether the last row is not data, such as a sum: half of what all others have is not there.
fn has_footer(columns: &[(String, StringArray)], rows: usize) -> bool {
    let Some(last) = rows.checked_sub(1).filter(|it| *it >= 2) else { return false };
    let full = columns.iter().filter(|it| it.1.slice(0, last).null_count() == 0);
    let (mut all, mut missing) = (0, 0);
    for (_, values) in full {
        all += 1;
        missing += usize::from(values.is_null(last));
    }
    missing > 0 && 2 * missing >= all
}
