//! The options that a caller passes to a load, and the progress that the load reports back.

use std::path::PathBuf;

use publication::Period;
pub use vault::clock::DayRange;

/// What a caller decides about an ingest.
#[derive(Clone, Copy, Debug, Default)]
pub struct IngestOptions {
    /// The period; without it the month of the days, or of the dates in the names of files.
    pub period: Option<Period>,
    /// The days that events and web records cover; without it the dates in the names of their files, else the whole
    /// period.
    pub days: Option<DayRange>,
    /// Days that are loaded and whose files were wrong: only their rows are read, and replace the stored ones.
    pub replace: Option<DayRange>,
    /// Whether anything is to be stored.
    pub purpose: Purpose,
}

/// What the program decides about an ingest, beyond [`IngestOptions`].
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default)]
pub struct Terms<'caller> {
    /// The options.
    pub options: IngestOptions,
    /// Why the operator accepts changes that would wait for a decision.
    pub accepted: Option<&'caller str>,
    /// Whether the nightly run found the sources, and no operator named them.
    pub is_unattended: bool,
    /// Customer files of a newer delivery, of which only the objections are taken.
    pub objections_from: &'caller [PathBuf],
}

impl From<IngestOptions> for Terms<'_> {
    fn from(options: IngestOptions) -> Self {
        Self { options, ..Self::default() }
    }
}

/// What an ingest is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Purpose {
    /// To load: all of it or nothing.
    #[default]
    Load,
    /// To report what a load would do; nothing is stored, not even a key.
    Plan,
}

/// How far an ingest is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress<'stage> {
    /// What is being done.
    pub stage: &'stage str,
    /// Rows read in this stage.
    pub rows: u64,
    /// Bytes of source files read in this stage, about.
    pub bytes_done: u64,
    /// Bytes to read in this stage.
    pub bytes_total: u64,
}
