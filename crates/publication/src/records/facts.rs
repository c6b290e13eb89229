//! The facts of a release beyond the fields of its manifest: how it was counted, and what its ranges follow from.
//!
//! [`Manifest`] is a released type that cannot gain a field, so its file has these facts as texts in `codes_hash`, beside the
//! digests of the code lists. Only this module knows their keys and forms. A fact that an earlier program did not record
//! reads as none.

mod locale;
mod masts;

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

use jiff::civil::Date;

pub use self::locale::{clock_note, locale_entries};
pub use self::masts::MastCounts;
use crate::records::manifest::Manifest;
use crate::records::web_method::{LogLack, VisitRule, WebMethod};
use crate::uncertainty::ErrorModel;

/// The version of the estimator's corrections that new releases and answers record.
pub const CORRECTIONS_VERSION: u32 = 3;

const BLUR: &str = "blur";
const CORRECTIONS: &str = "corrections";
const ERROR_MODEL: &str = "error_model";
const LEARNED: &str = "learned_of_network";
const LOG_LACKS: &str = "log_lacks";
const MARKINGS: &str = "markings";
const NIGHT_HOMES: &str = "days_of_night_homes";
const ROUND: &str = "round";
const SERVED: &str = "served_districts";
const SITE_LIST: &str = "site_list";
const SITE_LIST_VERSION: &str = "site_list_version";
const UNKNOWN_AGE: &str = "share_of_unknown_age";
const UNSERVED: &str = "unserved_districts";
const VISIT_RULE: &str = "visit_rule";

/// A date follows.
const DAYS_SEEN: &str = "days_seen_for_";

/// The facts of one release.
#[derive(Clone, Copy, Debug)]
pub struct ReleaseFacts<'release> {
    manifest: &'release Manifest,
}

/// A fact to record.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Fact<'value> {
    /// See [`ReleaseFacts::blur`].
    Blur(f64),
    /// See [`ReleaseFacts::corrections`].
    Corrections(u32),
    /// See [`ReleaseFacts::days_seen`].
    DaysSeen(Date, DaysSeen),
    /// See [`ReleaseFacts::error_model`].
    ErrorModel(&'value ErrorModel),
    /// See [`ReleaseFacts::learned_of_network`].
    LearnedOfNetwork(&'value str),
    /// The result of [`locale_entries`].
    Locale(&'value BTreeMap<String, String>),
    /// See [`ReleaseFacts::markings`].
    Markings(u32),
    /// See [`ReleaseFacts::masts_of_places`].
    MastsOfPlaces(&'value MastCounts),
    /// See [`ReleaseFacts::masts_of_zones`]. They replace any that were recorded.
    MastsOfZones(&'value MastCounts),
    /// See [`ReleaseFacts::days_of_night_homes`].
    NightHomes(usize),
    /// The manifest's ρ and δ are those of a round, and are about to become one member's charge.
    RoundCost,
    /// The codes of the districts with customers for their adults, and of those without.
    Service {
        /// The first.
        served: &'value [&'value str],
        /// The second.
        unserved: &'value [&'value str],
    },
    /// See [`ReleaseFacts::share_of_unknown_age`].
    ShareOfUnknownAge(f64),
    /// See [`ReleaseFacts::web_method`].
    WebMethod(&'value WebMethod),
}

/// How many days were loaded when a date of the daily series was drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DaysSeen {
    /// For its people.
    pub people: usize,
    /// For its weights, when these told dormant SIMs from the others.
    pub weights: Option<usize>,
}

/// The districts that have adults for whom no customer stands.
#[derive(Clone, Debug)]
pub struct UnservedDistricts {
    listed: BTreeSet<String>,
    lists_unserved: bool,
}

impl UnservedDistricts {
    /// Whether the district of a code is one.
    #[must_use]
    pub fn contains(&self, code: &str) -> bool {
        self.listed.contains(code) == self.lists_unserved
    }
}

impl<'release> ReleaseFacts<'release> {
    fn text(self, key: &str) -> Option<&'release str> {
        self.manifest.codes_hash.get(key).map(String::as_str)
    }

    /// The entries whose keys begin with `prefix`, without it.
    fn with_prefix(
        self,
        prefix: &'static str,
    ) -> impl Iterator<Item = (&'release str, &'release str)> {
        let from_first = self.manifest.codes_hash.range(prefix.to_owned()..);
        from_first.map_while(move |(key, text)| Some((key.strip_prefix(prefix)?, text.as_str())))
    }

    /// The version of the estimator's corrections when it was measured. The weighted figures of an answer are computed when it
    /// is read, and keep that version, so that they stay what they were. Without one, they are only weighted.
    #[must_use]
    pub fn corrections(self) -> Option<u32> {
        self.text(CORRECTIONS)?.parse().ok()
    }

    /// The numbers that its ranges follow from; none if it has the allowances of an earlier program.
    #[must_use]
    pub fn error_model(self) -> Option<ErrorModel> {
        serde_json::from_str(self.text(ERROR_MODEL)?).ok()
    }

    /// What the model of stays had learned when it was counted, as JSON; none for the prior.
    #[must_use]
    pub fn learned_of_network(self) -> Option<&'release str> {
        self.text(LEARNED)
    }

    /// How far a resting phone's antennas were spread, where one is a phone that always keeps the same; none for the prior.
    #[must_use]
    pub fn blur(self) -> Option<f64> {
        self.text(BLUR)?.parse().ok()
    }

    /// How often the operator had changed the sensitive places or sites by then.
    #[must_use]
    pub fn markings(self) -> u32 {
        self.text(MARKINGS).and_then(|count| count.parse().ok()).unwrap_or(0)
    }

    /// From how many days night homes and dormant SIMs were told; none if all homes are addresses.
    #[must_use]
    pub fn days_of_night_homes(self) -> Option<usize> {
        self.text(NIGHT_HOMES)?.parse().ok()
    }

    /// The ρ and δ of the round that a partner's release is cut from.
    #[must_use]
    pub fn round_cost(self) -> Option<[&'release str; 2]> {
        self.text(ROUND)?.split_once(' ').map(Into::into)
    }

    /// Of a weighted release: the share of customers with a home whose age is unknown.
    #[must_use]
    pub fn share_of_unknown_age(self) -> Option<f64> {
        self.text(UNKNOWN_AGE)?.parse().ok()
    }

    /// Of a weighted release; none if all districts are served.
    #[must_use]
    pub fn unserved_districts(self) -> Option<UnservedDistricts> {
        let list = self.text(UNSERVED).or_else(|| self.text(SERVED))?;
        let lists_unserved = self.text(UNSERVED).is_some();
        Some(UnservedDistricts { listed: serde_json::from_str(list).ok()?, lists_unserved })
    }

    /// That of one date of the daily series.
    #[must_use]
    pub fn days_seen(self, date: Date) -> Option<DaysSeen> {
        let mut counts = self.text(&format!("{DAYS_SEEN}{date}"))?.split(' ');
        let people = counts.next()?.parse().ok()?;
        Some(DaysSeen { people, weights: counts.next().and_then(|days| days.parse().ok()) })
    }

    /// That of each date which has one.
    #[must_use]
    pub fn all_days_seen(self) -> Vec<(Date, DaysSeen)> {
        let dates = self.with_prefix(DAYS_SEEN).filter_map(|(date, _)| date.parse().ok());
        dates.filter_map(|date| Some((date, self.days_seen(date)?))).collect()
    }

    /// How its visits to sites were found; none if it has no web figures.
    #[must_use]
    pub fn web_method(self) -> Option<WebMethod> {
        let (rule, lacks) = (self.text(VISIT_RULE)?, self.text(LOG_LACKS).unwrap_or_default());
        let is_lacking = |lack: &LogLack| lacks.split(' ').any(|name| name == lack.name());
        Some(WebMethod {
            version: self.text(SITE_LIST_VERSION)?.parse().ok()?,
            digest: self.text(SITE_LIST)?.to_owned(),
            rule: VisitRule::ALL.into_iter().find(|known| known.name() == rule)?,
            lacks: LogLack::ALL.into_iter().filter(is_lacking).collect(),
        })
    }

    /// The digests of its code lists, which say whether it has the groups of a plan.
    #[must_use]
    pub fn code_lists(self) -> BTreeMap<String, String> {
        let lists = self.manifest.codes_hash.iter().filter(|(key, _)| !is_fact(key));
        lists.map(|(key, digest)| (key.clone(), digest.clone())).collect()
    }
}

/// A round's cost stays among the digests, so that a member's part of a round never passes for the answer to a plan.
fn is_fact(key: &str) -> bool {
    let keys = [
        BLUR,
        CORRECTIONS,
        ERROR_MODEL,
        LEARNED,
        LOG_LACKS,
        MARKINGS,
        NIGHT_HOMES,
        SERVED,
        SITE_LIST,
        SITE_LIST_VERSION,
        UNKNOWN_AGE,
        UNSERVED,
        VISIT_RULE,
        masts::PLACES,
    ];
    keys.contains(&key)
        || [DAYS_SEEN, locale::PREFIX, masts::ZONE].iter().any(|prefix| key.starts_with(prefix))
}

impl Manifest {
    /// Its facts.
    #[doc(hidden)]
    #[must_use]
    pub const fn facts(&self) -> ReleaseFacts<'_> {
        ReleaseFacts { manifest: self }
    }

    /// Records a fact of a new release. One that says nothing, such as no markings, leaves no entry.
    #[doc(hidden)]
    pub fn record(&mut self, fact: Fact<'_>) {
        let entries = &mut self.codes_hash;
        match fact {
            Fact::Blur(blur) => put(entries, BLUR, &format!("{blur:.2}")),
            Fact::Corrections(version) => put(entries, CORRECTIONS, &version),
            Fact::DaysSeen(date, DaysSeen { people, weights }) => {
                let weights = weights.map_or_default(|days| format!(" {days}"));
                put(entries, &format!("{DAYS_SEEN}{date}"), &format!("{people}{weights}"));
            }
            Fact::ErrorModel(model) => put(entries, ERROR_MODEL, &serde_json::json!(model)),
            Fact::LearnedOfNetwork(json) => put(entries, LEARNED, &json),
            Fact::Locale(locale) => entries.extend(locale.clone()),
            Fact::Markings(0) | Fact::Service { unserved: [], .. } => {}
            Fact::Markings(count) => put(entries, MARKINGS, &count),
            Fact::MastsOfPlaces(places) => masts::record_places(entries, places),
            Fact::MastsOfZones(zones) => masts::record_zones(entries, zones),
            Fact::NightHomes(days) => put(entries, NIGHT_HOMES, &days),
            Fact::RoundCost => put(entries, ROUND, &format!("{} {}", self.rho, self.delta)),
            // A country has thousands of districts, so the shorter list is kept.
            Fact::Service { served, unserved } if served.len() < unserved.len() => {
                put(entries, SERVED, &serde_json::json!(served));
            }
            Fact::Service { unserved, .. } => put(entries, UNSERVED, &serde_json::json!(unserved)),
            Fact::ShareOfUnknownAge(share) => put(entries, UNKNOWN_AGE, &format!("{share:.4}")),
            Fact::WebMethod(method) => {
                let lacks: Vec<&str> = method.lacks.iter().map(|lack| lack.name()).collect();
                put(entries, SITE_LIST_VERSION, &method.version);
                put(entries, SITE_LIST, &method.digest);
                put(entries, VISIT_RULE, &method.rule.name());
                put(entries, LOG_LACKS, &lacks.join(" "));
            }
        }
    }
}

impl WebMethod {
    /// Names it in the manifest of a new release.
    pub fn record_in(&self, manifest: &mut Manifest) {
        manifest.record(Fact::WebMethod(self));
        // Place by web keeps the version of the method for stays.
        if self.rule == VisitRule::Bursts && manifest.inference.is_none() {
            manifest.method = NonZeroU32::MIN.saturating_add(1);
        }
    }
}

fn put(entries: &mut BTreeMap<String, String>, key: &str, value: &impl ToString) {
    entries.insert(key.to_owned(), value.to_string());
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Entries as the program of format 8 wrote them.
    const STORED: [(&str, &str); 9] = [
        ("corrections", "2"),
        ("days_seen_for_2026-10-01", "1 14"),
        ("days_seen_for_2026-10-02", "2"),
        ("markings", "3"),
        ("masts_of_zone_Harbour", "6.5"),
        ("present_in", "0a1b"),
        ("served_districts", r#"["LU1"]"#),
        ("share_of_unknown_age", "0.2000"),
        ("days_of_night_homes", "9"),
    ];

    fn manifest(entries: &[(&str, &str)]) -> Manifest {
        let entries: BTreeMap<_, _> = entries.iter().copied().collect();
        serde_json::from_value(serde_json::json!({
            "id": "", "product": "footfall", "period": "2026-10", "snapshot": "", "unit": "person", "floor": 50,
            "rho": "0", "delta": "0", "epsilon": 0.0, "epsilon_delta": 0.0, "marginals": [], "cells_released": 0,
            "cells_in_code_list": 0, "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "",
            "created": "", "files": {}, "codes_hash": entries,
        }))
        .unwrap()
    }

    #[test]
    fn stored_facts_are_read_and_are_written_in_the_same_form() {
        let stored = manifest(&STORED);
        let facts = stored.facts();
        assert_eq!((facts.corrections(), facts.markings()), (Some(2), 3));
        assert_eq!((facts.days_of_night_homes(), facts.error_model()), (Some(9), None));
        let unserved = facts.unserved_districts().unwrap();
        assert!(unserved.contains("LU2") && !unserved.contains("LU1"));
        assert_eq!(facts.code_lists().into_keys().collect::<Vec<_>>(), ["present_in"]);

        let mut written = manifest(&[("present_in", "0a1b")]);
        for (date, days) in facts.all_days_seen() {
            written.record(Fact::DaysSeen(date, days));
        }
        for fact in [
            Fact::Corrections(2),
            Fact::Markings(3),
            Fact::MastsOfZones(facts.masts_of_zones()),
            Fact::NightHomes(9),
            Fact::Service { served: &["LU1"], unserved: &["LU2", "LU3"] },
            Fact::ShareOfUnknownAge(facts.share_of_unknown_age().unwrap()),
        ] {
            written.record(fact);
        }
        assert_eq!(written.codes_hash, stored.codes_hash);
    }
}
