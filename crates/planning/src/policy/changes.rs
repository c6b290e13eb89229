//! Policy changes: the limits of each policy, and the differences, key by key.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use error::Code;
use ledger::Limits;
use serde::{Deserialize, Serialize};

use super::Policy;
use super::event_venue::EventVenue;
use error::{Error, Result};
use vault::instance::{Instance, private_folder, write_new};

/// Who approves releases.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Approval {
    /// Nobody has to: anybody who can run the program can release.
    #[default]
    None,
    /// One officer for each release, two for the first release of a product.
    Officers,
}

/// Whether a charge needs valid evidence of the laboratory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum EvidenceRule {
    /// Releases and questions need none.
    #[default]
    Optional,
    /// Nothing is charged without it.
    Required,
}

/// One file of a policy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicyText {
    /// Its path below the policy's folder.
    pub name: String,
    /// Its content.
    pub text: String,
}

/// A value that differs between two policies. It is for officers to read, and never recorded: texts may name people.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ChangedValue {
    /// Its file and key.
    pub key: String,
    /// What it was; none if it is new.
    pub before: Option<String>,
    /// What it is; none if it was removed.
    pub now: Option<String>,
}

/// The digest of a policy's files, in hexadecimal.
pub(super) fn digest(files: &[PolicyText]) -> String {
    let mut hasher = blake3::Hasher::new();
    for PolicyText { text, .. } in files {
        hasher.update(text.as_bytes()).update(b"\0");
    }
    hasher.finalize().to_hex().to_string()
}

impl Policy {
    /// What it allows at most, as the ledger has it.
    #[must_use]
    pub fn limits(&self) -> Limits {
        Limits {
            floor: self.floor.people(),
            cap_rho: self.caps.rho.to_string(),
            cap_delta: self.caps.delta.to_string(),
            reserve_rho: self.reserve.rho.to_string(),
            reserve_delta: self.reserve.delta.to_string(),
            approved: self.approval == Approval::Officers,
            caps_year: self.caps_year.map(|it| [it.rho.to_string(), it.delta.to_string()]),
            evidence: self.evidence == EvidenceRule::Required,
            links_months: self.links_months,
        }
    }

    /// The venues about whose events a public authority may be briefed; none by default.
    #[doc(hidden)]
    #[must_use]
    pub fn event_venues(&self) -> Vec<EventVenue> {
        event_venues(&self.files)
    }

    /// Those of the policy with the digest `before`; none if that was not kept.
    #[doc(hidden)]
    #[must_use]
    pub fn event_venues_of(instance: &Instance, before: &str) -> Vec<EventVenue> {
        let kept = kept(instance, before).filter(|it| digest(it) == before);
        event_venues(&kept.unwrap_or_default())
    }

    /// Keeps the files as they are, so that a later policy can be compared with this one.
    ///
    /// # Errors
    /// A fault when they cannot be written.
    pub fn keep(&self, instance: &Instance) -> Result<()> {
        keep(instance, &self.hash, &self.files)
    }

    /// The values that differ from the policy with the digest `before`, those of `policy.toml` first; none if that was not kept.
    #[must_use]
    pub fn changed_values(&self, instance: &Instance, before: &str) -> Vec<ChangedValue> {
        let kept = kept(instance, before).filter(|it| digest(it) == before);
        let mut all = kept.map_or_else(Vec::new, |it| changed(&it, &self.files));
        all.sort_by_key(|it| !it.key.starts_with("policy.toml "));
        all
    }

    /// What differs from the policy with the digest `before`, in words; says so when that was not kept.
    #[must_use]
    pub fn changes(&self, instance: &Instance, before: &str) -> Vec<String> {
        match kept(instance, before).filter(|it| digest(it) == before) {
            Some(files) => differences(&files, &self.files),
            None => vec![format!("the previous policy, {}, was not kept", short(before))],
        }
    }
}

fn event_venues(files: &[PolicyText]) -> Vec<EventVenue> {
    #[derive(Deserialize)]
    struct Listing {
        event_venues: Vec<EventVenue>,
    }
    let listing = files.first().and_then(|main| toml::from_str::<Listing>(&main.text).ok());
    listing.map_or_default(|it| it.event_venues)
}

/// The subfolder of the policy folder that keeps earlier policies and agreements.
const KEPT: &str = "adopted";

/// Keeps the files of a policy or an agreement under its digest.
///
/// # Errors
/// A fault when they cannot be written.
pub fn keep(instance: &Instance, hash: &str, files: &[PolicyText]) -> Result<()> {
    private_folder(&instance.policy_dir().join(KEPT))?;
    let pairs: Vec<_> = files.iter().map(|it| (&it.name, &it.text)).collect();
    let text = serde_json::to_string_pretty(&pairs);
    write_new(&path(instance, hash), &text.map_err(|cause| Error::fault_from(Code::F20, cause))?)
}

/// The files that were kept under a digest.
#[must_use]
pub fn kept(instance: &Instance, hash: &str) -> Option<Vec<PolicyText>> {
    let pairs: Vec<(String, String)> =
        serde_json::from_slice(&fs::read(path(instance, hash)).ok()?).ok()?;
    Some(pairs.into_iter().map(|(name, text)| PolicyText { name, text }).collect())
}

fn path(instance: &Instance, hash: &str) -> PathBuf {
    instance.policy_dir().join(KEPT).join(format!("{}.json", short(hash)))
}

/// The first digits of a digest.
fn short(hash: &str) -> &str {
    hash.get(..16).unwrap_or(hash)
}

/// What differs between two versions of some files, key by key.
#[must_use]
pub fn differences(before: &[PolicyText], now: &[PolicyText]) -> Vec<String> {
    let told = |it: &ChangedValue| {
        let (key, before, now) = (&it.key, it.before.as_deref(), it.now.as_deref());
        match (before.map(number), now.map(number)) {
            (Some(Some(before)), Some(Some(now))) => format!("{key} is {now}, was {before}"),
            (Some(_), Some(_)) => format!("{key} has changed"),
            (None, Some(Some(now))) => format!("{key} is new: {now}"),
            (None, Some(None)) => format!("{key} is new"),
            (_, None) => format!("{key} was removed"),
        }
    };
    changed(before, now).iter().map(told).collect()
}

fn changed(before: &[PolicyText], now: &[PolicyText]) -> Vec<ChangedValue> {
    let (before, now) = (values(before), values(now));
    let keys: BTreeSet<&String> = before.keys().chain(now.keys()).collect();
    let all = keys.into_iter().map(|key| ChangedValue {
        key: key.clone(),
        before: before.get(key).cloned(),
        now: now.get(key).cloned(),
    });
    all.filter(|it| it.before != it.now).collect()
}

/// A number; texts may name people, and are not repeated where they could never be erased.
fn number(value: &str) -> Option<&str> {
    let value = value.trim_matches('"');
    (value.parse::<f64>().is_ok() || ["true", "false"].contains(&value)).then_some(value)
}

/// Every value of the files, by file and key.
fn values(files: &[PolicyText]) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    for PolicyText { name, text } in files {
        let table = text.parse::<toml::Table>().unwrap_or_default();
        collect(&toml::Value::Table(table), name, &mut found);
    }
    found
}

fn collect(value: &toml::Value, key: &str, found: &mut BTreeMap<String, String>) {
    match value {
        toml::Value::Table(table) => {
            table.iter().for_each(|(name, it)| collect(it, &format!("{key} {name}"), found));
        }
        toml::Value::Array(all) if all.iter().any(toml::Value::is_table) => {
            for (at, it) in (1..).zip(all) {
                let name = it.get("name").and_then(toml::Value::as_str);
                let name = name.map_or_else(|| format!("{at}"), str::to_owned);
                collect(it, &format!("{key} {name}"), found);
            }
        }
        value => drop(found.insert(key.to_owned(), value.to_string())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_is_told_by_key_and_a_text_is_not_repeated() {
        let files =
            |text: &str| vec![PolicyText { name: "policy.toml".to_owned(), text: text.to_owned() }];
        let before = "dpia = \"by Jane\"\n[caps]\nrho = \"0.05\"\n[[family]]\n\
                      tables = [{ name = \"sector\", rho = \"0.1\" }, { name = \"lad\" }]";
        let now = "dpia = \"by John\"\napproval = \"none\"\nfloor = 60\n[caps]\nrho = \"0.06\" # more\n\
                   [[family]]\ntables = [{ name = \"sector\", rho = \"0.2\" }]";
        assert_eq!(
            differences(&files(before), &files(now)),
            [
                "policy.toml approval is new",
                "policy.toml caps rho is 0.06, was 0.05",
                "policy.toml dpia has changed",
                "policy.toml family 1 tables lad name was removed",
                "policy.toml family 1 tables sector rho is 0.2, was 0.1",
                "policy.toml floor is new: 60",
            ]
        );
        assert!(differences(&files(now), &files(now)).is_empty());
    }
}
