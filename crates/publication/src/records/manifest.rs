//! `manifest.json`: what a release is, what it cost, and how to check it.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::num::NonZeroU32;
use std::path::Path;

use error::Code;
use error::{Error, Result, io_error};
use serde::{Deserialize, Serialize};

use crate::dimension::{DAY_TYPES, Dimension};
use crate::files::sheet::Sheet;
use crate::language::selection::Selection;
use crate::language::view::{Filter, Measure, View};
use crate::pools::ReleasePools;
use crate::product::Properties;
use crate::records::inference::Inference;
use crate::records::missing::Days;
use crate::records::quality::QualityRecord;

const NAME: &str = "manifest.json";

/// A sentence names up to 12 places, and otherwise gives their number; the manifest lists all of them.
const NAMED: usize = 12;

/// How a file is read: of the machine's disk, or of another.
pub type Read<'disk> = &'disk dyn Fn(&Path) -> io::Result<Vec<u8>>;

/// The facts of one release; keys as interfaces.md names them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    /// The version of this file's layout; 1 where an older release does not say.
    #[serde(default = "first")]
    pub schema: NonZeroU32,
    /// The release.
    pub id: String,
    /// The product.
    pub product: String,
    /// The series: code lists are the same in a calendar year of one edition.
    #[serde(default = "first")]
    pub edition: NonZeroU32,
    /// The version of the method by which its figures were estimated; 1 where a release does not say.
    #[serde(default = "first", skip_serializing_if = "is_first")]
    pub method: NonZeroU32,
    /// Whether its people were simulated: nobody in it exists.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub synthetic: bool,
    /// The period.
    pub period: String,
    /// What was measured: people, or presence or web and the days that were loaded.
    pub snapshot: String,
    /// How many days of the period were loaded; none of people, who are of no day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub days_loaded: Option<usize>,
    /// The number of days in the period, if stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub days_in_period: Option<usize>,
    /// The postcode areas that its lists of places are cut to; all when empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub coverage: Vec<String>,
    /// Regions and local authorities that lie in them only in part: their people are of that part.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub partly_covered: Vec<String>,
    /// What its files call the levels of places, by role, where the geography has names of its own.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub levels: BTreeMap<String, String>,
    /// The privacy unit.
    pub unit: String,
    /// The smallest group that may be published.
    pub floor: u32,
    /// ρ of the release, exactly.
    pub rho: String,
    /// δ of the release, exactly.
    pub delta: String,
    /// The ε that follows at `epsilon_delta`, rounded up.
    pub epsilon: f64,
    /// The δ at which ε is stated.
    pub epsilon_delta: f64,
    /// The tables.
    pub marginals: Vec<MarginalRecord>,
    /// The quality figures of the tables' families.
    #[serde(default)]
    pub quality: Vec<QualityRecord>,
    /// Cells published.
    pub cells_released: u64,
    /// Cells that passed their gate and were suppressed to protect others: in all, never by table.
    #[serde(default)]
    pub cells_withdrawn: u64,
    /// The noise that any subtraction carries; none in older releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub least_standard_error: Option<LeastError>,
    /// Cells of the public code lists.
    pub cells_in_code_list: u64,
    /// Cells of the code lists that nothing was loaded of: missing, and not hidden.
    #[serde(default, skip_serializing_if = "is_none")]
    pub cells_missing: u64,
    /// Digests of the code lists, by dimension; none in releases from before there were any. Web figures also name their
    /// list of sites and their rule here (docs/web.md).
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub codes_hash: BTreeMap<String, String>,
    /// How its stays and trips were inferred; none of other views, and none where version 1 of the method did it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inference: Option<Inference>,
    /// The basis of `weighted.csv`; none without that file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weights: Option<WeightsRecord>,
    /// What was asked, where this answers a question.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question: Option<QuestionRecord>,
    /// The earlier answer whose numbers this one repeats; `rho` is then the cost of the sums and quantiles that it adds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extends: Option<String>,
    /// The earlier answer whose numbers are pooled with this one's; `rho` is then the difference that was paid, and the table's is the sum.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tops_up: Option<String>,
    /// The one charge of a series that grows day by day; `rho` is zero in each of its releases after the first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series: Option<SeriesRecord>,
    /// Whether counting stopped, so that there is no answer to this question.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unanswered: bool,
    /// Digest of the plan that was paid for.
    pub plan_hash: String,
    /// Digest of the policy.
    pub policy_hash: String,
    /// Digest of the program.
    pub code_hash: String,
    /// The charge in the ledger.
    pub ledger_entry: String,
    /// When it was made, RFC 3339.
    pub created: String,
    /// Digests of the other files.
    pub files: BTreeMap<String, String>,
}

/// The one key that every layout of a manifest has.
#[derive(Deserialize)]
struct Versioned {
    #[serde(default = "first")]
    schema: NonZeroU32,
}

/// The least standard errors of what can be worked out from one release, in people and rounded down.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LeastError {
    /// Of any unbiased estimate of any group: it follows from ρ and δ.
    pub any_group: f64,
    /// Of the differences that suppression left alone for their noise: the floor or more. None if it left none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub left_alone: Option<f64>,
}

/// How to read a table that has rows only for its published cells.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Absent {
    /// The dimensions of the table.
    pub by: Vec<Dimension>,
    /// What a cell without a row is, in words.
    pub means: String,
    /// The labels that nothing was loaded of, by dimension.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub missing: BTreeMap<Dimension, BTreeSet<String>>,
}

impl Absent {
    /// Of a table by these dimensions.
    #[must_use]
    pub fn of(by: Vec<Dimension>) -> Self {
        let means = "A cell without a row is hidden, [c], and not zero; with a label under `missing` it was not loaded, [x].";
        Self { by, means: means.to_owned(), missing: BTreeMap::new() }
    }
}

/// What a release of a growing series shares with the others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeriesRecord {
    /// The charge that paid for all days of the month.
    pub charge: String,
    /// Its ρ, exactly.
    pub rho: String,
    /// Its δ, exactly.
    pub delta: String,
    /// The days of the month that this release adds.
    pub added: Vec<u8>,
    /// The days that were drawn and stay missing, because their run was interrupted or their release is gone.
    pub lost: Vec<u8>,
}

/// The basis of weighted totals.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WeightsRecord {
    /// The release of residents.
    pub residents_release: String,
    /// Digest of the census.
    pub population_hash: String,
    /// No weight is above it, or under one over it.
    pub w_max: u32,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "as serde calls it")]
const fn is_none(cells: &u64) -> bool {
    *cells == 0
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "as serde calls it")]
fn is_first(version: &NonZeroU32) -> bool {
    *version == first()
}

const fn first() -> NonZeroU32 {
    NonZeroU32::MIN
}

/// The facts of one table.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MarginalRecord {
    /// The table.
    pub name: String,
    /// The most cells one person changes.
    pub l0: u32,
    /// Its ρ.
    pub rho: String,
    /// Its δ.
    pub delta: String,
    /// Standard deviation of the noise, in people.
    pub sigma: f64,
    /// The smallest number that is ever published.
    pub threshold: u64,
    /// Cells published.
    pub cells_released: u64,
    /// Cells of the public code list.
    pub cells_in_code_list: u64,
    /// Cells of it that nothing was loaded of.
    #[serde(default, skip_serializing_if = "is_none")]
    pub cells_missing: u64,
    /// Whether the table is hidden whole: fewer than half of its cells had enough people, and sums of other tables cross in it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub left_out: bool,
    /// How a cell without a row is read; none where every cell has a row.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub absent: Option<Absent>,
    /// The measures that are summed in addition to people.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sums: Vec<SumRecord>,
    /// The measure whose quantiles are published in addition to people; none in releases of products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quantiles: Option<QuantilesRecord>,
}

/// The facts of the quantiles of a table.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuantilesRecord {
    /// Whose quantiles: how their columns in `data.csv` begin.
    pub measure: Measure,
    /// The greatest amount of each bin; the last bin has all that is more.
    pub edges: Vec<u64>,
    /// Their ρ, in addition to that of the table.
    pub rho: String,
    /// Standard deviation of the noise of each bin, in people; 0 for quantiles of `rows`, whose bins do not count people.
    pub sigma: f64,
}

/// The facts of one sum of a table.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SumRecord {
    /// What is summed: the column of `data.csv`.
    pub measure: Measure,
    /// The most that one person adds to one cell, where that was fixed before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cap: Option<u64>,
    /// The most that one person adds to one cell, and to all of them in squares, where that was measured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clipped_at: Option<u64>,
    /// The share of all amounts whose loss by clipping the intervals allow for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bounding_loss: Option<f64>,
    /// Its ρ, in addition to that of the table.
    pub rho: String,
    /// Standard deviation of the noise, in units of the measure.
    pub sigma: f64,
}

/// What a question asked of a view, in addition to its tables.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionRecord {
    /// The view.
    pub view: View,
    /// What people and rows were confined to.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub filters: Vec<Filter>,
    /// Its combinations of bins, groups of bins and cohorts.
    #[serde(default, skip_serializing_if = "Selection::is_empty")]
    pub selection: Selection,
    /// The version of the customer records that it counted: a random name, new with each record that is loaded.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub records: String,
}

impl Manifest {
    /// What its product declares.
    #[doc(hidden)]
    #[must_use]
    pub fn properties(&self) -> Properties {
        Properties::of(&self.product)
    }

    /// The layout that this program writes, and the newest that it reads.
    pub const SCHEMA: NonZeroU32 = NonZeroU32::MIN;

    /// The ρ and δ that its figures cost each person: those of its series or its round, if it has one.
    #[must_use]
    pub fn cost(&self) -> [&str; 2] {
        if let Some(cost) = self.facts().round_cost() {
            return cost;
        }
        self.series
            .as_ref()
            .map_or([&self.rho, &self.delta], |it| [&it.rho, &it.delta])
            .map(String::as_str)
    }

    /// The versions of the method in an earlier release and in this one, if they differ: their figures are then no trend.
    #[must_use]
    pub fn method_change(&self, earlier: &Self) -> Option<[NonZeroU32; 2]> {
        (earlier.method != self.method).then_some([earlier.method, self.method])
    }

    /// The day on which it was measured, in UTC, e.g. `2026-11-02`.
    #[must_use]
    pub fn measured_on(&self) -> &str {
        self.created.split('T').next().unwrap_or_default()
    }

    /// Reads the manifest of a release folder, and no other file; `recorded` is its digest where a ledger has it.
    ///
    /// # Errors
    /// `F08` when it is not what was published; a fault when it cannot be read.
    pub fn read(read: Read<'_>, folder: &Path, recorded: Option<&str>) -> Result<Self> {
        let path = folder.join(NAME);
        let bytes = read(&path).map_err(|cause| io_error("read the release", &path, &cause))?;
        if recorded.is_some_and(|it| it != blake3::hash(&bytes).to_hex().as_str()) {
            return Err(changed(folder, NAME));
        }
        let Versioned { schema } =
            serde_json::from_slice(&bytes).map_err(|_| changed(folder, NAME))?;
        if schema > Self::SCHEMA {
            let what =
                format!("a newer program wrote this release: its manifest has schema {schema}");
            let allowed = format!("schema {} or older", Self::SCHEMA);
            return Err(Error::fault(Code::F08, what)
                .at(path.display())
                .allowed(allowed)
                .remedy("upgrade the program"));
        }
        serde_json::from_slice(&bytes).map_err(|_| changed(folder, NAME))
    }

    /// Reads one of the files that it lists from the release's folder.
    ///
    /// # Errors
    /// `F08` when the file is not what was published; a fault when it cannot be read.
    pub fn file(&self, read: Read<'_>, folder: &Path, name: &str) -> Result<Vec<u8>> {
        let path = folder.join(name);
        let bytes = read(&path).map_err(|cause| io_error("read the release", &path, &cause))?;
        let digest = blake3::hash(&bytes).to_hex();
        let is_listed = self.files.get(name).is_some_and(|it| it == digest.as_str());
        if is_listed { Ok(bytes) } else { Err(changed(folder, name)) }
    }

    /// The names of the levels in its files.
    #[must_use]
    pub fn level_names(&self) -> reference::Levels {
        reference::Levels::of_roles(&self.levels)
    }

    /// One of its CSV files with the roles of levels in its header, as this crate reads it.
    #[must_use]
    pub fn plain(&self, csv: Vec<u8>) -> Vec<u8> {
        if self.levels.is_empty() {
            csv
        } else {
            self.level_names().plain_header(&csv).into_owned()
        }
    }

    /// The days of the period that it is about; `None` of people, who are of no day.
    #[must_use]
    pub fn days(&self) -> Option<Days> {
        Days::of(&self.snapshot, &self.period)
    }

    /// Of which part of the country it is, where that is not all of it, with the codes of places.
    #[must_use]
    pub fn covers(&self) -> Option<String> {
        self.covers_in(str::to_owned)
    }

    /// The same with places as `named` calls them by their codes.
    #[must_use]
    pub fn covers_in(&self, named: impl Fn(&str) -> String) -> Option<String> {
        let called =
            |codes: &[String]| -> Vec<String> { codes.iter().map(|it| named(it)).collect() };
        let listed = |codes: &[String]| match codes {
            [] => None,
            few if few.len() <= NAMED => Some(few.join(", ")),
            many => Some(format!("{} and {} more", many[..NAMED].join(", "), many.len() - NAMED)),
        };
        let part = listed(&called(&self.partly_covered)).map_or_else(String::new, |it| {
            format!(
                " These are only partly covered, and their figures refer to the covered part: {it}."
            )
        });
        Some(format!("Covers only these areas: {}.{part}", listed(&called(&self.coverage))?))
    }

    /// Cells that could have been published: those of the code lists that something was loaded of.
    #[must_use]
    pub const fn cells_measured(&self) -> u64 {
        self.cells_in_code_list.saturating_sub(self.cells_missing)
    }

    /// The cells of a table that were measured, if only its published ones have a row.
    #[must_use]
    pub fn measured_of_sparse(&self, table: &str) -> Option<usize> {
        let own = self.marginals.iter().find(|it| it.name == table && it.absent.is_some())?;
        usize::try_from(own.cells_in_code_list.saturating_sub(own.cells_missing)).ok()
    }

    /// Counts the cells of a sheet that are missing rather than hidden.
    pub fn note_missing(&mut self, sheet: &Sheet) {
        for row in sheet.rows.iter().filter(|it| sheet.is_missing(it)) {
            if let Some(own) = self.marginals.iter_mut().find(|it| row.level == *it.name) {
                own.cells_missing += 1;
            }
        }
        let days = self.days().map_or(0, |it| it.of);
        for table in &mut self.marginals {
            let Some(absent) = &mut table.absent else { continue };
            absent.missing = sheet.missing.0.clone();
            absent.missing.retain(|key, labels| absent.by.contains(key) && !labels.is_empty());
            let loaded =
                absent.missing.iter().fold(table.cells_in_code_list, |cells, (key, labels)| {
                    let all = if *key == Dimension::DayType { DAY_TYPES.len() } else { days };
                    let [all, missing] =
                        [all, labels.len()].map(|it| u64::try_from(it).unwrap_or(u64::MAX));
                    cells / all.max(1) * all.saturating_sub(missing)
                });
            table.cells_missing = table.cells_in_code_list - loaded;
        }
        self.cells_missing = self.marginals.iter().map(|it| it.cells_missing).sum();
    }
}

/// A file of a release folder that is another than its manifest or the ledger says.
pub(crate) fn changed(folder: &Path, name: &str) -> Error {
    Error::fault(Code::F08, format!("{name} differs from what was published"))
        .at(folder.join(name).display())
        .remedy("restore the release folder from a copy")
}

impl ReleasePools {
    /// Those of a release folder; no table has any if it lacks the file.
    ///
    /// # Errors
    /// `F08` when the file is not what was published.
    pub fn read(folder: &Path, manifest: &Manifest) -> Result<Self> {
        Self::read_on(&|path| std::fs::read(path), folder, manifest)
    }

    /// The same on another disk.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn read_on(read: Read<'_>, folder: &Path, manifest: &Manifest) -> Result<Self> {
        if !manifest.files.contains_key(Self::FILE) {
            return Ok(Self::default());
        }
        let bytes = manifest.file(read, folder, Self::FILE)?;
        serde_json::from_slice(&bytes).map_err(|_| changed(folder, Self::FILE))
    }
}
