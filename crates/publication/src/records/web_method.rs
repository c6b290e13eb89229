//! How the visits of a release were found: by which list and rule, and in what kind of log.
//!
//! All of it follows from public lists and mappings, and nothing from rows. It is one of the [facts](crate::facts) of a release.
//! Measurements: docs/audience-accuracy.md.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::accuracy::range::{Allowance, WebError};
use crate::records::manifest::Manifest;

/// Which records make visits; the least accurate rule comes last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum VisitRule {
    /// The log names what was used, and no hosts.
    Exact,
    /// Those of the site that owns their burst.
    Bursts,
    /// Every record of a listed site.
    EveryRecord,
}

impl VisitRule {
    pub(crate) const ALL: [Self; 3] = [Self::Exact, Self::Bursts, Self::EveryRecord];

    /// Its name in manifests.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Exact => "exact",
            Self::Bursts => "bursts",
            Self::EveryRecord => "every_record",
        }
    }
}

/// What a log does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LogLack {
    /// The size of each record.
    Bytes,
    /// Times to the second.
    Seconds,
    /// How long each record lasted.
    Durations,
    /// The records of customers who gave no consent.
    PeopleWithoutConsent,
}

impl LogLack {
    /// All of them.
    pub const ALL: [Self; 4] =
        [Self::Bytes, Self::Seconds, Self::Durations, Self::PeopleWithoutConsent];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Bytes => "bytes",
            Self::Seconds => "seconds",
            Self::Durations => "durations",
            Self::PeopleWithoutConsent => "people_without_consent",
        }
    }

    /// What it does to visits under a rule.
    const fn effect(self, rule: VisitRule) -> Option<&'static str> {
        match (self, rule) {
            (Self::Bytes, VisitRule::Bursts) => {
                Some("The log lacks bytes, so more background calls count as use.")
            }
            (Self::Seconds, VisitRule::Bursts) => Some(
                "The log's times lack seconds, so uses in the same minute can hide each other.",
            ),
            (Self::Durations, _) => {
                Some("The log lacks the seconds that records lasted, so minutes are a lower bound.")
            }
            _ => None,
        }
    }
}

/// How the visits of a month were found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WebMethod {
    /// The version of the operator's lists of sites and hosts, from 1.
    pub version: usize,
    /// The digest of these lists and of the mappings' own rules.
    pub digest: String,
    /// The rule.
    pub rule: VisitRule,
    /// What the log lacks on any loaded day.
    pub lacks: BTreeSet<LogLack>,
}

impl WebMethod {
    /// That of a release; none if it has no web figures, or an earlier program made it.
    #[must_use]
    pub fn of(manifest: &Manifest) -> Option<Self> {
        manifest.facts().web_method()
    }

    /// The method and what its log lacks, in a line.
    #[must_use]
    pub fn quality(&self) -> String {
        let rule = match self.rule {
            VisitRule::Exact => "Each record of the log names what was used.",
            VisitRule::Bursts => {
                "Use is inferred from the hosts that phones call: intervals cover noise, and ranges the method's error too."
            }
            VisitRule::EveryRecord => {
                "Every call to a listed site counts, also from other pages and apps, so platforms can be several times too high."
            }
        };
        let effects = self.lacks.iter().filter_map(|lack| lack.effect(self.rule));
        std::iter::once(rule).chain(effects).collect::<Vec<_>>().join(" ")
    }
}

impl WebError {
    /// Below lie the false visitors, 1 − precision. Above lie the missed ones, 1 / recall − 1.
    pub(crate) fn of(method: &WebMethod) -> Self {
        let lacks = |what| method.lacks.contains(&what);
        let (below, above) = match method.rule {
            VisitRule::Exact => (0.0, 0.0),
            VisitRule::EveryRecord => (0.9, 0.35),
            VisitRule::Bursts => (
                if lacks(LogLack::Bytes) { 0.45 } else { 0.25 },
                if lacks(LogLack::Seconds) { 0.35 } else { 0.15 },
            ),
        };
        let needs_consent = lacks(LogLack::PeopleWithoutConsent);
        Self { below, above, lacks_durations: lacks(LogLack::Durations), needs_consent }
    }
}

impl Allowance {
    /// That of a release, if it infers stays or visits.
    #[doc(hidden)]
    #[must_use]
    pub fn of_release(manifest: &Manifest) -> Option<Self> {
        let of_stays = Self::of_stays(manifest);
        let of_web = WebMethod::of(manifest)
            .map(|method| Self::of_web(WebError::of(&method), of_stays.as_ref()));
        let mut allowance = of_web.or(of_stays)?;
        allowance.has_night_homes = manifest.facts().days_of_night_homes().is_some();
        Some(allowance)
    }
}

impl Manifest {
    /// The version of its list of sites. Earlier programs had only one.
    #[doc(hidden)]
    #[must_use]
    pub fn site_list_version(&self) -> usize {
        WebMethod::of(self).map_or(1, |method| method.version)
    }

    /// Whether another release found visits with other lists or rules, or in another kind of log.
    #[doc(hidden)]
    #[must_use]
    pub fn counts_other_visits(&self, other: &Self) -> bool {
        match (WebMethod::of(self), WebMethod::of(other)) {
            (Some(own), Some(other)) => own != other,
            _ => self.site_list_version() != other.site_list_version(),
        }
    }
}
