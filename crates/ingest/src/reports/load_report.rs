//! The report of a load. Only the operator sees it, who holds the raw files anyway.
//!
//! Its counts are exact and never leave the operator (interfaces §6).

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use serde::Serialize;

use crate::readers::tally::{Examples, Tally};
use crate::readers::unlocated_cells::MissedCells;
use crate::record::schema::Class;
use crate::reports::quality::Quality;
use pages::report::thousands;
use vault::manifest::{Basis, Share};

/// The outcome of one ingest.
#[derive(Clone, Debug, Default, Serialize)]
pub struct IngestReport {
    /// Id of the batch: the same files for the same period give the same one.
    pub batch: String,
    /// Which time rows of this batch were read again; 0 when it was loaded.
    pub replay: usize,
    /// The period, `2026-10`.
    pub period: String,
    /// What the operator must know first: values that cannot be read, guesses, days without rows.
    pub warnings: Vec<String>,
    /// Files that were loaded.
    pub files_loaded: Vec<String>,
    /// Files without a row, which were skipped.
    pub files_empty: Vec<String>,
    /// Files of other months alone, which were skipped.
    pub files_of_other_months: Vec<String>,
    /// Files that were already loaded; loading them again changed nothing.
    pub files_already_loaded: Vec<String>,
    /// People.
    pub people: PeopleCount,
    /// Rows by class of source.
    pub rows: BTreeMap<&'static str, RowCount>,
    /// How many of those on the lists of objections any record has; none without a list, or while nobody is loaded.
    pub objections_known: Option<Share>,
    /// Whether the customer record is older than the loaded one: it then corrects nobody.
    pub older_record: bool,
    /// SIMs of the customer record that are not loaded for anybody, by reason.
    pub sims_excluded: BTreeMap<&'static str, u64>,
    /// Days that were sealed, by table.
    pub days_sealed: BTreeMap<&'static str, Vec<String>>,
    /// Days that were sealed before and now also have replayed rows, by table.
    pub days_sealed_anew: BTreeMap<&'static str, Vec<String>>,
    /// Days that were sealed before and hold other rows now, by table.
    pub days_replaced: BTreeMap<&'static str, Vec<ReplacedDay>>,
    /// Rows that wait for a batch that declares their day, by table.
    pub rows_held: BTreeMap<&'static str, u64>,
    /// Districts in which nobody is counted, since most of their cells cover sensitive places.
    pub areas_left_out: Vec<String>,
    /// Cells that events name but that have no location for them.
    pub cells_missed: MissedCells,
    /// What became of each file that was not already loaded.
    pub files: Vec<FileReport>,
    /// How good the batch is.
    pub quality: Quality,
    /// Why the batch would be refused; only a plan ever says so, a load is refused with an error.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refused: Option<String>,
    /// Seconds that it took.
    pub seconds: f64,
}

/// What became of one file.
#[derive(Clone, Debug, Serialize)]
pub struct FileReport {
    /// The file, below its source.
    pub file: String,
    /// The mapping that claims it.
    pub mapping: String,
    /// What it holds.
    pub class: &'static str,
    /// Why its rows may be used.
    #[serde(flatten)]
    pub basis: Basis,
    /// Canonical name to column of the file, or to the value that all rows have.
    pub columns: BTreeMap<String, String>,
    /// Its rows.
    pub rows: RowCount,
    /// The first wrong rows by reason: numbers from 1, and the column that shows it. Never a value.
    pub examples: BTreeMap<&'static str, Examples>,
    /// Values that are there and cannot be read, by column.
    pub unreadable: BTreeMap<&'static str, UnreadableValues>,
}

/// Values of a column that are there and cannot be read.
#[derive(Clone, Debug, Serialize)]
pub struct UnreadableValues {
    /// How many.
    pub count: u64,
    /// The numbers of the first rows, from 1.
    pub rows: Vec<u64>,
    /// How the most frequent ones look: 9 for a digit, a for a letter; words of codes as they are.
    pub looks_like: Vec<String>,
}

/// A day whose rows took the place of others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReplacedDay {
    /// ISO date.
    pub day: String,
    /// Rows sealed before.
    pub rows_before: u64,
    /// Rows sealed now.
    pub rows: u64,
}

/// People in the period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PeopleCount {
    /// Loaded now.
    pub new: u32,
    /// Loaded so far.
    pub total: u32,
    /// Excluded so far, because they objected after they were loaded.
    #[serde(rename = "suppressed")]
    pub excluded: u32,
    /// Loaded before, with another gender, age or home now.
    pub corrected: u32,
}

impl PeopleCount {
    /// People who are counted: loaded so far, without those who objected since.
    #[must_use]
    pub const fn counted(&self) -> u32 {
        self.total.saturating_sub(self.excluded)
    }
}

/// What became of the rows of one class, or of one file.
///
/// Guarantee: read + waited = kept + the sum of dropped + the sum of quarantined. The files of a class kept as many
/// rows as the class, minus those that waited and those that were rejected only when all files were sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct RowCount {
    /// Rows read.
    pub read: u64,
    /// Rows that earlier batches held back for days that this one brings, or that are still waiting.
    pub waited: u64,
    /// Rows kept, with those that wait for their day.
    pub kept: u64,
    /// Of the dropped, by reason: rows that were rejected only when all files were sorted.
    pub sorted_out: BTreeMap<&'static str, u64>,
    /// Rows dropped by rule, by reason.
    pub dropped: BTreeMap<&'static str, u64>,
    /// Rows that are wrong, by reason.
    pub quarantined: BTreeMap<&'static str, u64>,
}

impl RowCount {
    /// The counts of a tally.
    pub(crate) fn of(tally: &Tally) -> Self {
        Self {
            read: tally.read,
            waited: tally.waited,
            kept: tally.kept,
            sorted_out: BTreeMap::new(),
            dropped: tally.counts(false),
            quarantined: tally.counts(true),
        }
    }

    /// Where the rows went, as one sum: `13 read = 2 kept + 11 unknown_cell`.
    #[must_use]
    pub fn sum(&self) -> String {
        let term = |count: u64, what: &str| {
            format!("{} {what}", thousands(i64::try_from(count).unwrap_or(i64::MAX)))
        };
        let waited = Some(self.waited).filter(|it| *it > 0).map(|it| term(it, "waited"));
        let came = [term(self.read, "read")].into_iter().chain(waited);
        let out = self.dropped.iter().chain(&self.quarantined).map(|(why, it)| term(*it, why));
        let went = [term(self.kept, "kept")].into_iter().chain(out);
        let sum = |terms: &mut dyn Iterator<Item = String>| terms.collect::<Vec<_>>().join(" + ");
        format!("{} = {}", sum(&mut came.into_iter()), sum(&mut went.into_iter()))
    }
}

impl IngestReport {
    /// Whether every file was already loaded.
    #[must_use]
    pub const fn nothing_changed(&self) -> bool {
        self.files_loaded.is_empty()
    }

    /// What the vault, the quarantine and the reports call this load: `batch`, or `batch.1` when rows of it were read
    /// again for the first time.
    #[must_use]
    pub fn name(&self) -> String {
        if self.replay == 0 {
            self.batch.clone()
        } else {
            format!("{}.{}", self.batch, self.replay)
        }
    }

    /// Records the rows of one class, and those that were rejected during sorting.
    pub(crate) fn add_rows(
        &mut self,
        class: Class,
        tally: &Tally,
        sorted_out: BTreeMap<&'static str, u64>,
    ) {
        self.rows.insert(class.name(), RowCount { sorted_out, ..RowCount::of(tally) });
    }

    /// Writes `ingest-<name>.json` and `page`, as `ingest-<name>.html`, into a folder.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub(crate) fn write(&self, folder: &Path, page: &str) -> Result<()> {
        let text = serde_json::to_string_pretty(self)
            .map_err(|cause| Error::fault_from(Code::F11, cause))?;
        for (kind, text) in [("json", text.as_str()), ("html", page)] {
            let path = folder.join(format!("ingest-{}.{kind}", self.name()));
            fs::create_dir_all(folder)
                .and_then(|()| fs::write(&path, text))
                .map_err(|cause| io_error("write", &path, &cause))?;
        }
        Ok(())
    }
}
