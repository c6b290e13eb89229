//! The tables `[sites]` and `[visits]` of a web mapping: which sites there are, and which records are visits.

use std::path::PathBuf;

use error::{Result, io_error};
use publication::LogLack;
use serde::{Deserialize, Serialize};

use super::{Mapping, wrong};
use crate::record::rejection::Reason;

/// What the records of a log are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LogKind {
    /// Pages that somebody opened, and nothing that these loaded.
    PageViews,
    /// All connections of a phone.
    Flows,
    /// All names that a phone looked up. The size and duration of an answer say nothing about use.
    Dns,
}

/// Months whose visits were timed by another rule are no trend with these.
const TIMING_RULE: &str = "one site at a time";

/// A public list of sites stored next to the mapping.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SitesFrom {
    /// The file, relative to the mapping.
    pub list: PathBuf,
    /// The column with what the host column holds.
    pub key: String,
    /// The column with what a page calls it.
    pub label: String,
    /// How a host finds its site.
    #[serde(rename = "match", default)]
    pub matching: Match,
    /// The column with the brand of each site; a site is its own brand when absent.
    pub brand: Option<String>,
    /// The column with the owner of each brand; a brand is its own owner when absent.
    pub owner: Option<String>,
    /// The column with the category of each site; one category for all when absent.
    pub category: Option<String>,
    /// The tree that these categories belong to: `iab`, or a file next to the mapping.
    pub categories: Option<PathBuf>,
    /// The level of that tree at which sites are counted; 1, the top, when absent.
    pub tier: Option<u8>,
    /// The column that says whether a site is sensitive (health, religion, politics, sexuality …).
    pub sensitive: Option<String>,
    /// Who attests that no site of the list is sensitive.
    pub none_sensitive: Option<String>,
}

/// How a host finds its site.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Match {
    /// The longest key that the host is or lies under.
    #[default]
    Subdomains,
    /// The whole value, letter by letter.
    Exact,
}

/// Which records are visits, and of which brand. Files are relative to the mapping.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct VisitRules {
    /// Whether the built-in list of third-party, background and other hosts applies.
    pub built_in_hosts: bool,
    /// Files of further third-party hosts.
    pub third_party: Vec<PathBuf>,
    /// Files of further background hosts.
    pub background: Vec<PathBuf>,
    /// A table `host,site` of other names of listed sites.
    pub aliases: Option<PathBuf>,
    /// A table `site,brand,from` of brands by date.
    pub brands: Option<PathBuf>,
    /// A record qualifies if it lasted this many seconds.
    seconds_at_least: Option<u32>,
    /// Or if it moved this many bytes.
    bytes_at_least: Option<u32>,
    /// The local hours in which most traffic is that of idle devices.
    background_hours: Vec<u8>,
    /// In these hours a record must also have lasted this many seconds.
    background_seconds: Option<u32>,
}

impl Default for VisitRules {
    fn default() -> Self {
        Self {
            built_in_hosts: true,
            third_party: Vec::new(),
            background: Vec::new(),
            aliases: None,
            brands: None,
            seconds_at_least: None,
            bytes_at_least: None,
            background_hours: Vec::new(),
            background_seconds: None,
        }
    }
}

impl VisitRules {
    /// Whether a record of a listed site belongs to a visit. A value that is absent reaches no floor.
    ///
    /// # Errors
    /// The reason why it does not.
    pub fn qualify(
        &self,
        hour: u8,
        seconds: Option<i64>,
        bytes: Option<i64>,
    ) -> Result<(), Reason> {
        let reaches = |value: Option<i64>, floor: u32| value.is_some_and(|it| it >= floor.into());
        let floors = [
            self.seconds_at_least.map(|it| reaches(seconds, it)),
            self.bytes_at_least.map(|it| reaches(bytes, it)),
        ];
        if floors.contains(&Some(false)) && !floors.contains(&Some(true)) {
            return Err(Reason::ShortRecord);
        }
        let is_idle = self.background_seconds.is_some_and(|it| !reaches(seconds, it));
        if is_idle && self.background_hours.contains(&hour) {
            Err(Reason::BackgroundHour)
        } else {
            Ok(())
        }
    }

    /// Refuses rules that cannot work with the columns that are `given`, or with the list of sites.
    pub(super) fn check(
        &self,
        given: impl Fn(&str) -> bool,
        sites: Option<&SitesFrom>,
    ) -> Result<()> {
        let floors = [
            ("seconds_at_least", self.seconds_at_least, "duration_s"),
            ("background_seconds", self.background_seconds, "duration_s"),
            ("bytes_at_least", self.bytes_at_least, "bytes"),
        ];
        if let Some((key, _, column)) = floors.iter().find(|it| it.1.is_some() && !given(it.2)) {
            return Err(wrong(format!("[visits] {key} needs the column {column}"))
                .allowed(format!("[columns] {column} = \"…\", or no {key}")));
        }
        let is_half = self.background_hours.is_empty() != self.background_seconds.is_none();
        if is_half || self.background_hours.iter().any(|it| *it > 23) {
            return Err(wrong("[visits] the rule for background hours cannot be used".to_owned()).allowed(
                "local hours from 0 to 23 together with a duration, such as background_hours = [1, 2, 3, 4] and \
                 background_seconds = 10",
            ));
        }
        let has_hosts =
            !self.third_party.is_empty() || !self.background.is_empty() || self.aliases.is_some();
        if has_hosts && sites.is_some_and(|it| it.matching == Match::Exact) {
            return Err(wrong(
                "[visits] lists hosts, but with match = \"exact\" values are not hosts".to_owned(),
            )
            .allowed("third_party, background and aliases with match = \"subdomains\""));
        }
        Ok(())
    }
}

impl Mapping {
    /// Whether its web records lack something.
    #[must_use]
    pub fn lacks(&self, what: LogLack) -> bool {
        match what {
            LogLack::Bytes | LogLack::Durations if self.log == Some(LogKind::Dns) => true,
            LogLack::Bytes => !self.columns.contains_key("bytes"),
            LogLack::Durations => !self.columns.contains_key("duration_s"),
            LogLack::Seconds => self.resolution.is_some_and(|step| step.as_secs() > 1),
            LogLack::PeopleWithoutConsent => self.basis.is_consent(),
        }
    }

    /// The digest of its kind of log, its floors and its files of hosts, and of the rule for minutes.
    ///
    /// # Errors
    /// A fault when a file cannot be read.
    pub fn digest_of_visit_rules(&self) -> Result<String> {
        let rules = &self.visits;
        let floors = [rules.seconds_at_least, rules.bytes_at_least, rules.background_seconds];
        let settings = serde_json::json!([
            TIMING_RULE,
            self.log,
            rules.built_in_hosts,
            floors,
            rules.background_hours
        ]);
        let mut all = settings.to_string().into_bytes();
        for file in self
            .visits
            .third_party
            .iter()
            .chain(&self.visits.background)
            .chain(&self.visits.aliases)
        {
            let path = self.file(file);
            all.extend(std::fs::read(&path).map_err(|cause| io_error("read", &path, &cause))?);
        }
        Ok(blake3::hash(&all).to_hex().to_string())
    }
}

impl SitesFrom {
    /// Everything that the types do not say already.
    pub(super) fn check(&self) -> Result<()> {
        let is_attested = self.none_sensitive.as_ref().is_some_and(|it| !it.trim().is_empty());
        if self.sensitive.is_some() == is_attested {
            return Err(wrong("[sites] does not say which sites are sensitive".to_owned()).allowed(
                "sensitive = \"<column with true or false>\", or none_sensitive = \"<who attests that>\"",
            ));
        }
        let has_tree = self.categories.is_some();
        if (has_tree && self.category.is_none()) || self.tier.is_some_and(|it| it == 0 || !has_tree)
        {
            return Err(wrong("[sites] categories or tier cannot be used".to_owned()).allowed(
                "category = \"<column>\" with categories = \"iab\" or \"<file>\", and then tier = 1 or more",
            ));
        }
        Ok(())
    }
}
