//! `vault/manifest.json`: the one atomic pointer.
//!
//! It is replaced atomically: written to a temporary file, made durable, renamed, and the folder made durable. A crash
//! at any line leaves the old manifest or the new one.

mod applied;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use error::Code;
use jiff::Timestamp;
use jiff::civil::Date;
use publication::{LogLack, View, VisitRule};
use reference::{Calendar, SiteList};
use serde::{Deserialize, Serialize};

use crate::vault::list_history::ListHistory;
#[doc(hidden)]
pub use applied::AppliedExclusions;
pub(crate) use applied::{AreaMarkings, Edition};
use error::{Error, Result, io_error};
use support::replace_file;

/// The layout that this version reads and writes.
const FORMAT: u32 = 3;
const NAME: &str = "manifest.json";

/// Sealed days by ISO date.
pub type Days = BTreeMap<String, Stored>;

/// Everything that exists in the vault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    format: u32,
    /// The digest of the manifest's text with zeros in this field: a manual edit is detected, and nobody is counted
    /// from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    digest: Option<String>,
    /// Digest of the geography, frozen by the first batch.
    pub geography: Option<String>,
    /// The newest site list; the first batch with web records freezes one.
    pub sites: Option<Stored>,
    /// The lists and rules with which each month's web records are loaded.
    #[doc(hidden)]
    #[serde(default)]
    pub web: WebRecord,
    /// How ids are read, frozen by the first batch: the country's row of numbering, empty for none.
    #[serde(default)]
    pub numbering: Option<String>,
    /// The columns that the files of each mapping came with.
    #[serde(default)]
    pub contracts: BTreeMap<String, BTreeSet<String>>,
    /// Who objected for good.
    pub objectors: Option<Stored>,
    /// The places where nobody is counted, in any month.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) sensitive: Option<Stored>,
    /// The lists of customers and cells of each period, and the files of its days.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub lists: BTreeMap<String, ListHistory>,
    /// What each month was counted with. It outlasts the month's rows, as releases do.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) locales: BTreeMap<String, MonthLocale>,
    /// What holds here of the list of exclusions.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "AppliedExclusions::is_unused")]
    pub exclusions: AppliedExclusions,
    /// Public facts that the operator brought.
    #[serde(default)]
    pub reference: Reference,
    /// What each period holds.
    pub periods: BTreeMap<String, PeriodRecord>,
}

/// What the country decided for a month; `../lists/calendar.rs` reads it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct MonthLocale {
    pub country: Option<String>,
    /// The week and the built-in holidays, when its first day was loaded.
    pub built_in: Calendar,
    /// The same with the operator's own days, at its last load.
    pub calendar: Calendar,
    /// The home networks of its mappings of events.
    pub home_mcc: BTreeSet<i64>,
}

/// The lists and rules with which web records are loaded; `../lists/site_lists.rs` reads them.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WebRecord {
    /// How long the built-in list was when the vault was made, or last took it; formats up to 6 did not say.
    pub built_in_sites: Option<usize>,
    /// The sites that were sensitive then in the operator's country, beyond those that the pack marks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub marked_sites: Vec<String>,
    /// The country outside Britain for which the built-in list was cut then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub abroad: Option<String>,
    /// The versions of the lists, the oldest first; formats up to 6 had only [`Manifest::sites`].
    pub versions: Vec<ListVersion>,
    /// The kinds of logs that each month has.
    pub logs: BTreeMap<String, Vec<WebLog>>,
}

impl WebRecord {
    /// Takes this program's judgement of which built-in sites are sensitive in a country, and the list of one `abroad`.
    pub fn take_sites_for(&mut self, country: &str, abroad: Option<&str>) {
        self.abroad = abroad.map(str::to_owned);
        self.marked_sites = reference::revealing_sites(country).map(str::to_owned).collect();
    }
}

/// The lists of sites and hosts from one month on.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListVersion {
    /// Its first month; none for the first version.
    pub from: Option<String>,
    /// The sites.
    pub sites: Stored,
    /// The roles of hosts; without them, every record of a listed site counts.
    pub roles: Option<Stored>,
    /// The sites and hosts that the operator added, which later versions keep.
    pub additions: Option<Stored>,
}

/// How some days of a month were loaded. It follows from a mapping, and from no row.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WebLog {
    /// The days, one bit for each.
    pub days: u64,
    /// Which records made visits.
    pub rule: VisitRule,
    /// The digest of the mapping's rules for visits; formats up to 7 have none for the default ones.
    pub own_rules: String,
    /// What the log lacks.
    pub lacks: BTreeSet<LogLack>,
}

/// Public facts: the newest list of each kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Reference {
    /// Zones in place of the built-in geography.
    pub zones: Option<Stored>,
    /// What their levels are called, if the operator chose a system.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub levels: Option<Stored>,
    /// Sets of sectors that were added by name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_zones: Option<Stored>,
    /// The sector of each postcode.
    pub postcodes: Option<Stored>,
    /// Countries by network code.
    pub countries: Option<Stored>,
    /// Residents by zone.
    pub population: Option<Stored>,
    /// Names of roads and places.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub names: Option<Stored>,
    /// Times in which cells were out of service.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outages: Option<Stored>,
    /// The sectors that each cell serves, by the operator's maps.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coverage: Option<Stored>,
    /// Public holidays, ISO dates.
    pub holidays: BTreeSet<String>,
}

impl Reference {
    /// Every file of it.
    pub fn files(&self) -> impl Iterator<Item = &Stored> {
        [
            &self.zones,
            &self.levels,
            &self.own_zones,
            &self.postcodes,
            &self.countries,
            &self.population,
            &self.names,
            &self.outages,
            &self.coverage,
        ]
        .into_iter()
        .flatten()
    }
}

/// A part of a total.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Share {
    /// How many of them.
    pub part: u64,
    /// How many in all.
    pub of: u64,
}

impl Share {
    /// From 0 to 1; 1 if the total is zero.
    #[must_use]
    #[expect(clippy::cast_precision_loss, clippy::as_conversions, reason = "a share, not a count")]
    pub fn ratio(self) -> f64 {
        if self.of == 0 { 1.0 } else { self.part as f64 / self.of as f64 }
    }
}

/// A file in the vault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stored {
    /// Its path, relative to the vault, with `/`.
    pub file: String,
    /// BLAKE3 of its bytes, in hexadecimal.
    pub hash: String,
}

/// Rows of a day of the period before, which came after it was sealed: vaults of earlier versions have them, and nothing counts them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LateDay {
    /// ISO date.
    pub day: String,
    /// The rows.
    pub table: Stored,
}

/// What one period holds of a table of what people did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TableRecord {
    /// Sealed days.
    pub days: Days,
    /// Late rows of the period before, which earlier versions kept.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub late: Vec<LateDay>,
    /// Rows of days that no batch has declared yet.
    pub held: Option<Stored>,
    /// Days whose rows were replaced, each with the batch that last did.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub replaced: BTreeMap<String, String>,
    /// Files that came for days which were sealed, until their rows are added or the day is replaced.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub further: Vec<Further>,
}

/// A file whose name has a day that was sealed before it came: it corrects that day, or adds to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Further {
    /// The day.
    pub day: Date,
    /// The batch under which its rows are in quarantine.
    pub batch: String,
    /// Where it was read.
    pub source: String,
    /// BLAKE3 of its bytes, in hexadecimal.
    pub hash: String,
}

impl TableRecord {
    /// Whether it names no file.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.files().next().is_none()
    }

    /// Every file of it.
    pub fn files(&self) -> impl Iterator<Item = &Stored> {
        self.days.values().chain(self.late.iter().map(|it| &it.table)).chain(&self.held)
    }
}

/// The last state of a month under format 3, whose charges name a state instead of its days.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NamedState {
    /// Its name in those charges.
    pub name: String,
    /// Its sealed days of web visits.
    visit: Vec<Date>,
    /// Its sealed days of presence.
    presence: Vec<Date>,
}

impl NamedState {
    /// The state of a month into which no later format has loaded: each of those names the version of homes.
    fn of(period: &str, record: &PeriodRecord) -> Option<Self> {
        let days = |table: &TableRecord| {
            let own = table.days.keys().filter(|it| it.starts_with(period));
            own.filter_map(|it| it.parse().ok()).collect()
        };
        (record.homes.is_empty() && !record.people.is_empty()).then(|| Self {
            name: record.snapshot.clone(),
            visit: days(&record.visit),
            presence: days(&record.presence),
        })
    }

    /// What a measurement of a view in this state was about.
    #[must_use]
    pub fn about(&self, view: View) -> String {
        let days = match view {
            View::Visit => &self.visit[..],
            View::Presence => &self.presence,
            _ => &[],
        };
        crate::vault::about_days(view, days.iter().copied())
    }
}

/// What one period holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PeriodRecord {
    /// What is sealed now, by name: drawn at random for every batch, so that it reveals nothing about the rows.
    pub snapshot: String,
    /// The version of people's homes, by name: drawn at random for every batch with a customer record.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub homes: String,
    /// The days that the month's charges of format 3 are about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub named_state: Option<NamedState>,
    /// All persons are below it.
    pub persons: u32,
    /// People, one file per batch that brought new ones.
    pub people: Vec<Stored>,
    /// The persons who are visitors from abroad, one file per batch that brought new ones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub guests: Vec<Stored>,
    /// Whether the mapping of some load kept visitors, whether or not there were any.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keeps_visitors: bool,
    /// How many of the persons these are.
    #[serde(default)]
    pub guest_count: u32,
    /// Pseudonyms and what they refer to; a later file overrules an earlier one.
    pub pseudonyms: Vec<Stored>,
    /// What tells the holders of a number apart; earlier versions kept nothing.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub holders: Vec<Stored>,
    /// People who were loaded, and whom no count includes.
    #[serde(rename = "suppressed")]
    pub excluded: Option<Stored>,
    /// The list of those whose rows are gone already.
    #[serde(default)]
    pub compacted: Option<Stored>,
    /// When the newest source that says who objects was written.
    #[serde(default)]
    pub objections_as_of: Option<Timestamp>,
    /// When the newest customer record was written: an older one corrects nobody.
    #[serde(default)]
    pub customers_as_of: Option<Timestamp>,
    /// The share of its newest list of objections that some customer has.
    #[serde(default)]
    pub objections_known: Option<Share>,
    /// How many ids its lists of objections had, each once.
    #[serde(default)]
    pub objected: u64,
    /// How many lists of objections came, empty ones too.
    #[serde(default)]
    pub lists: u64,
    /// Cells; a later file overrules an earlier one.
    pub cells: Vec<Stored>,
    /// The location error of each place, given these cells.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub places: Option<Stored>,
    /// The lists of sensitive places that formats up to 6 kept for each month; the upgrade joins them.
    pub sensitive: Vec<Stored>,
    /// Public holidays, ISO dates, as they were known when its last batch came.
    #[serde(default)]
    pub holidays: BTreeSet<String>,
    /// Web visits.
    pub visit: TableRecord,
    /// Presence.
    pub presence: TableRecord,
    /// Stays; earlier versions kept none.
    #[serde(default, skip_serializing_if = "TableRecord::is_empty")]
    pub stay: TableRecord,
    /// The days of presence that also have calls, texts and data.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub activity: BTreeSet<String>,
    /// The night homes of earlier months, with one table for each batch that brought people who have any.
    #[serde(default, skip_serializing_if = "TableRecord::is_empty")]
    pub earlier_homes: TableRecord,
    /// How many months directly before this one they cover.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub months_linked: Option<u8>,
    /// The network that the masts of stays point into.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub masts: Option<Stored>,
    /// Source files that were loaded.
    pub loaded: Vec<Loaded>,
    /// Batches that were loaded, by id.
    pub batches: Vec<String>,
}

impl PeriodRecord {
    /// Its tables of what people did.
    #[must_use]
    pub const fn tables(&self) -> [&TableRecord; 4] {
        [&self.visit, &self.presence, &self.stay, &self.earlier_homes]
    }

    /// The sealed days of `web`, or else of `events`.
    #[doc(hidden)]
    #[must_use]
    pub fn days_of_class(&self, class: &str) -> &Days {
        if class == "web" { &self.visit.days } else { &self.presence.days }
    }

    /// Every file that has rows of persons.
    pub(crate) fn of_people_mut(&mut self) -> impl Iterator<Item = &mut Stored> {
        let lists = [&mut self.people, &mut self.pseudonyms, &mut self.holders, &mut self.guests];
        let tables = [&mut self.visit, &mut self.presence, &mut self.stay, &mut self.earlier_homes];
        let rows = tables.into_iter().flat_map(|it| {
            let late = it.late.iter_mut().map(|it| &mut it.table);
            it.days.values_mut().chain(late).chain(&mut it.held)
        });
        lists.into_iter().flatten().chain(&mut self.excluded).chain(rows)
    }

    /// How many persons are not visitors from abroad.
    #[must_use]
    pub const fn customers(&self) -> u32 {
        self.persons.saturating_sub(self.guest_count)
    }

    /// Whether any class has a loaded day.
    #[must_use]
    pub fn has_day(&self, day: &str) -> bool {
        self.presence.days.contains_key(day) || self.visit.days.contains_key(day)
    }

    /// Whether the rows of `batch` came before those of `other`; so they did when they came with another period.
    #[must_use]
    pub fn came_before(&self, batch: &str, other: &str) -> bool {
        let place = |name: &str| self.batches.iter().position(|it| it == name);
        place(batch).is_none_or(|it| place(other).is_some_and(|other| it < other))
    }
}

/// A loaded source file: loading it again changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Loaded {
    /// The mapping that claimed it.
    pub mapping: String,
    /// BLAKE3 of its bytes, in hexadecimal.
    pub hash: String,
    /// What it was called.
    pub file: String,
    /// The columns of a customer record, or of activity, that its mapping fills. Earlier versions did not record
    /// them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attributes: Option<BTreeSet<String>>,
    /// How many rows it had, if it was a file of a table.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rows: Option<u64>,
    /// Why its rows may be used.
    #[serde(flatten)]
    pub basis: Basis,
}

/// Why rows may be used; goes with every batch. Source: governance §3; PECR regulation 14(2) and (3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Basis {
    /// The lawful basis.
    #[serde(rename = "lawful_basis")]
    pub lawful: String,
    /// The id of the document that establishes it.
    pub document: String,
    /// The version of the notice by which people were informed; needed where rows are of people.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notice: Option<String>,
}

impl Basis {
    /// Whether each person must have consented.
    #[must_use]
    pub fn is_consent(&self) -> bool {
        self.lawful == "consent"
    }
}

/// The text that was read last, and what it says.
static LAST_READ: std::sync::Mutex<Option<(String, Manifest)>> = std::sync::Mutex::new(None);

impl Manifest {
    /// The manifest of the vault in `folder`; an empty one when there is none.
    ///
    /// # Errors
    /// `F10` when it cannot be understood, a fault when it cannot be read.
    pub fn read(folder: &Path) -> Result<Self> {
        let path = folder.join(NAME);
        let text = match fs::read_to_string(&path) {
            Ok(text) => text,
            Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(Self::empty()),
            Err(cause) => return Err(io_error("read", &path, &cause)),
        };
        // A server reads it for every statement, and it seldom changes.
        let mut last = LAST_READ.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
        if let Some((_, manifest)) = last.as_ref().filter(|(known, _)| *known == text) {
            return Ok(manifest.clone());
        }
        let manifest = Self::parse(&text, &path)?;
        *last = Some((text, manifest.clone()));
        Ok(manifest)
    }

    fn parse(text: &str, path: &Path) -> Result<Self> {
        let mut manifest: Self =
            serde_json::from_str(text).map_err(|cause| damaged(path, &cause.to_string()))?;
        if let Some(own) = manifest.digest.take()
            && digest(&text.replacen(&own, UNSAID, 1)) != own
        {
            return Err(damaged(path, "the manifest has changed since it was written"));
        }
        // Noted before anything renames the state, and kept by the next write.
        for (period, record) in &mut manifest.periods {
            record.named_state =
                record.named_state.take().or_else(|| NamedState::of(period, record));
        }
        if manifest.format == FORMAT {
            return Ok(manifest);
        }
        Err(damaged(path, &format!("format {} is not known", manifest.format)))
    }

    fn empty() -> Self {
        Self {
            format: FORMAT,
            digest: None,
            geography: None,
            sites: None,
            web: WebRecord {
                built_in_sites: Some(SiteList::built_in().sites.len()),
                ..WebRecord::default()
            },
            numbering: None,
            contracts: BTreeMap::new(),
            objectors: None,
            sensitive: None,
            lists: BTreeMap::new(),
            locales: BTreeMap::new(),
            exclusions: AppliedExclusions::default(),
            reference: Reference::default(),
            periods: BTreeMap::new(),
        }
    }

    /// Replaces the manifest of the vault in `folder` by this one; durable when it returns.
    ///
    /// # Errors
    /// A fault when it cannot be written; the old one is still in place then.
    pub fn replace(&self, folder: &Path) -> Result<()> {
        let path = folder.join(NAME);
        let mut own = Self { digest: Some(UNSAID.to_owned()), ..self.clone() };
        own.lists.retain(|period, _| self.periods.contains_key(period));
        let text = serde_json::to_string_pretty(&own)
            .map_err(|cause| Error::fault_from(Code::F10, cause))?;
        let text = text.replacen(UNSAID, &digest(&text), 1);
        replace_file(&path, text).map_err(|cause| io_error("write", &path, &cause))
    }

    /// Every file that exists, relative to the vault.
    pub fn files(&self) -> impl Iterator<Item = &str> {
        self.stored().map(|it| it.file.as_str())
    }

    /// Every file that exists, with its digest.
    pub fn stored(&self) -> impl Iterator<Item = &Stored> {
        let periods = self.periods.values().flat_map(|record| {
            let lists = record.people.iter().chain(&record.pseudonyms).chain(&record.cells);
            let tables = record.tables().into_iter().flat_map(TableRecord::files);
            let lists = lists.chain(&record.sensitive).chain(&record.places).chain(&record.masts);
            lists.chain(tables).chain(&record.excluded).chain(&record.guests).chain(&record.holders)
        });
        periods
            .chain(self.web_files())
            .chain(&self.objectors)
            .chain(&self.sensitive)
            .chain(self.reference.files())
    }

    /// The files of all lists of sites and hosts, each once: versions share those that did not change.
    fn web_files(&self) -> impl Iterator<Item = &Stored> {
        let versions = self.web.versions.iter();
        let all =
            versions.flat_map(|own| own.roles.iter().chain(&own.additions).chain([&own.sites]));
        let by_name = all.chain(&self.sites).map(|stored| (&stored.file, stored));
        by_name.collect::<BTreeMap<_, _>>().into_values()
    }

    /// Checks that the geography is the one that the vault was loaded with.
    ///
    /// # Errors
    /// `I45` when `now` is another one.
    pub fn check_geography(&self, now: &str) -> Result<()> {
        match &self.geography {
            Some(frozen) if frozen != now => Err(Error::input(
                Code::I45,
                "the vault was loaded with another geography",
            )
            .allowed(format!("geography {frozen}, but this one is {now}"))
            .remedy(
                "use the list of zones, or the program version, with which it was loaded; or load into a new \
                 instance",
            )),
            _ => Ok(()),
        }
    }
}

/// The placeholder for a manifest's digest while that is computed.
const UNSAID: &str = "0000000000000000000000000000000000000000000000000000000000000000";

fn digest(text: &str) -> String {
    blake3::hash(text.as_bytes()).to_hex().to_string()
}

/// A vault that is not as it was left.
#[must_use]
pub fn damaged(path: &Path, why: &str) -> Error {
    Error::fault(Code::F10, format!("the vault is damaged: {why}"))
        .at(path.display())
        .remedy("restore the vault from a backup")
}
