//! The entries of the ledger: one line each, `digest json`, the digest chaining it to all before.
//!
//! digest = BLAKE3(previous digest ‖ json), so verification fails exactly at a line that was modified.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use privacy::{Accountant, Budget, Spending, Strata};
use serde::{Deserialize, Serialize};

use crate::receipts::Receipts;
use crate::recipients::{Agreed, Correction, Download};
use crate::subject::Subject;

/// The digest of a canonical plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlanHash(pub [u8; 32]);

impl fmt::Display for PlanHash {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(out, "{byte:02x}"))
    }
}

/// The name of a charge: `c` and its number, which is its place in a ledger that lost nothing.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ChargeId(String);

impl ChargeId {
    pub(crate) fn numbered(number: u64) -> Self {
        Self(format!("c{number:06}"))
    }

    /// The name as text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for ChargeId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0)
    }
}

/// One line of the ledger.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// The version of its layout; older entries do not say, and have version 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub schema: Option<u32>,
    /// Its place, from 0.
    pub place: u64,
    /// When it was written, UTC in RFC 3339; never before the entry before it.
    pub at: String,
    /// What it records.
    pub record: Record,
}

impl Entry {
    /// The newest layout that this program writes and reads.
    pub const SCHEMA: u32 = 3;

    /// Reads the JSON of a line, or says why it is not an entry.
    pub(crate) fn read(json: &[u8]) -> Result<Self, String> {
        #[derive(Deserialize)]
        struct Versioned {
            schema: u32,
        }
        let entry = serde_json::from_slice::<Self>(json);
        let schema = match &entry {
            Ok(entry) => entry.schema,
            Err(_) => serde_json::from_slice(json).ok().map(|Versioned { schema }| schema),
        };
        match schema.filter(|it| *it > Self::SCHEMA) {
            Some(schema) => {
                Err(format!("a newer program wrote it (schema {schema}): upgrade this one"))
            }
            None => entry.map_err(|cause| format!("it is not an entry ({cause})")),
        }
    }
}

/// What an entry records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Record {
    /// People paid for a plan.
    Charge(Charge),
    /// The plan's release was published.
    Publication(Publication),
    /// The folder of a published release is lost for good.
    Loss(Loss),
    /// An older copy of the ledger was restored and gone on from.
    Restoration(Restoration),
    /// Another policy holds from here on.
    Rules(Rules),
    /// Somebody proposed, approved or froze something.
    Step(Step),
    /// A published or held release was taken back.
    Withdrawal(Withdrawal),
    /// The plan's release was made, and waits for an officer to publish it.
    Hold(Publication),
    /// Another agreement holds for a partner from here on.
    Agreement(Agreed),
    /// A recipient received a release.
    Download(Download),
    /// A day's root over the receipts of people's requests.
    Receipts(Receipts),
    /// The officers change.
    Officer(Appointment),
    /// The key of this month's pseudonyms has been destroyed.
    KeyDestroyed(String),
}

impl Record {
    /// The oldest layout that has this record, so that an older program asks for an upgrade only when it needs one.
    pub(crate) const fn schema(&self) -> u32 {
        match self {
            Self::Charge(Charge { instalment: Some(_), .. })
            | Self::Step(Step { signature: Some(_), .. })
            | Self::Officer(_)
            | Self::KeyDestroyed(_) => 3,
            Self::Publication(Publication { supersedes: None, .. })
            | Self::Charge(_)
            | Self::Loss(_)
            | Self::Restoration(_)
            | Self::Rules(_)
            | Self::Step(_)
            | Self::Withdrawal(_) => 1,
            _ => 2,
        }
    }
}

/// A charge: durable before any draw, never refunded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Charge {
    /// Its name.
    pub id: ChargeId,
    /// Digest of the canonical plan, in hexadecimal.
    pub plan_hash: String,
    /// What it paid for.
    #[serde(rename = "product")]
    pub subject: Subject,
    /// The period, which identifies the budget whatever the snapshot.
    pub period: String,
    /// The snapshot that was read.
    pub snapshot: String,
    /// For whom.
    pub partner: String,
    /// What every person paid in ρ, exactly.
    pub rho: String,
    /// What every person paid in δ, exactly.
    pub delta: String,
    /// What the period allowed every person in ρ when this was charged.
    pub cap_rho: String,
    /// What the period allowed every person in δ when this was charged.
    pub cap_delta: String,
    /// The people who paid, where the plan ignores all others; everybody when absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub strata: Option<Confined>,
    /// The days that it draws, if its plan is a series.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instalment: Option<Instalment>,
}

/// Strata as an entry names them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Confined {
    /// The version of people's homes.
    pub homes: String,
    /// The areas in which they live.
    pub codes: BTreeSet<String>,
}

impl Charge {
    /// The people who paid; `None` for everybody.
    #[must_use]
    pub fn payers(&self) -> Option<Strata> {
        self.strata.clone().map(|Confined { homes, codes }| Strata { homes, codes })
    }

    /// Who paid, in words.
    #[must_use]
    pub fn paid_by(&self) -> String {
        let codes = |it: &Confined| it.codes.iter().cloned().collect::<Vec<_>>().join(", ");
        self.strata
            .as_ref()
            .map_or_else(|| "everybody".to_owned(), |it| format!("residents of {}", codes(it)))
    }

    /// The earlier charge that paid for it, if it is a later instalment of a series.
    #[must_use]
    pub fn paid_under(&self) -> Option<&ChargeId> {
        self.instalment.as_ref().map(|it| &it.of).filter(|it| **it != self.id)
    }

    /// The cost, or `None` when a figure is not one that this ledger writes.
    #[must_use]
    pub fn cost(&self) -> Option<Budget> {
        budget(&self.rho, &self.delta)
    }

    /// The caps in force then, or `None` when a figure is not one that this ledger writes.
    #[must_use]
    pub fn caps(&self) -> Option<Budget> {
        budget(&self.cap_rho, &self.cap_delta)
    }
}

/// A publication: where the release of a charge can be read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Publication {
    /// The charge that paid.
    pub charge: ChargeId,
    /// The release.
    pub release: String,
    /// Digest of its manifest, in hexadecimal.
    pub manifest_hash: String,
    /// The release of the same product and month that it replaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub supersedes: Option<Correction>,
}

/// A loss: the release of a charge can be read no more; the charge stays.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Loss {
    /// The charge that paid.
    pub charge: ChargeId,
    /// Why, in the operator's words.
    pub reason: String,
}

/// A restored copy: what was paid after it was made stays paid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Restoration {
    /// Why, in the operator's words.
    pub reason: String,
    /// How many entries had been seen; none where the anchor was lost too.
    pub seen: Option<u64>,
    /// The root over them, in base 64: whoever kept a checkpoint of then finds it here.
    pub root: Option<String>,
    /// The number of the next charge: those of lost charges are not given again.
    pub next: u64,
    /// What every person had paid of each period after the copy was made.
    pub lost: BTreeMap<String, Paid>,
    /// Where that is not known: of every period up to this one everything counts as paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closed: Option<String>,
}

/// A policy that holds from here on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rules {
    /// Digest of its files, in hexadecimal.
    pub hash: String,
    /// What it allows at most.
    pub limits: Limits,
    /// What differs from the policy before, in words.
    pub changes: Vec<String>,
    /// Who brought it, by an id that names nobody.
    pub by: String,
}

/// What a policy allows at most.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Limits {
    /// The smallest group that may be published.
    pub floor: u32,
    /// What a month may cost every person in ρ.
    pub cap_rho: String,
    /// The same in δ.
    pub cap_delta: String,
    /// What questions may spend of it in ρ.
    pub reserve_rho: String,
    /// The same in δ.
    pub reserve_delta: String,
    /// Whether officers approve releases.
    pub approved: bool,
    /// What any twelve consecutive months may cost every person in ρ and δ, where the policy limits that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caps_year: Option<[String; 2]>,
    /// Whether a charge needs valid evidence of the laboratory.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub evidence: bool,
    /// Whether loads carry each person's homes from one month to the next.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub links_months: bool,
}

/// What was done about a release, an agreement, a policy or a partner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Done {
    /// It is to be released.
    Proposed,
    /// It may be.
    Approved,
    /// Nothing of it may be read or asked.
    Frozen,
}

/// A step that somebody took.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// What was done.
    pub done: Done,
    /// About what, e.g. `policy`, `agreement uni` or `residents-2026-10`.
    pub of: String,
    /// Digest of what was seen, in hexadecimal.
    pub hash: String,
    /// Who did it, by an id that names nobody.
    pub by: String,
    /// In which role.
    pub role: String,
    /// Why.
    pub reason: String,
    /// The Ed25519 signature of the officer who approves, in base 64.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signature: Option<String>,
}

/// A release that was taken back: its files are removed, its charge stays.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Withdrawal {
    /// The charge that paid.
    pub charge: ChargeId,
    /// The release.
    pub release: String,
    /// Who took it back, by an id that names nobody.
    pub by: String,
    /// Why.
    pub reason: String,
}

/// What every person has paid of a period, and may pay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Paid {
    /// In ρ, exactly.
    pub rho: String,
    /// In δ, exactly.
    pub delta: String,
    /// What the period allows in ρ.
    pub cap_rho: String,
    /// What the period allows in δ.
    pub cap_delta: String,
    /// The newest charge that not everybody paid; the amounts are then the most that anybody paid. In a restoration they
    /// then take the place of all that single strata had paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub confined: Option<ChargeId>,
}

impl Paid {
    pub(crate) fn of(accountant: &Accountant, confined: Option<ChargeId>) -> Self {
        let (spent, caps) = (accountant.spent(), accountant.caps());
        Self {
            rho: spent.rho.to_string(),
            delta: spent.delta.to_string(),
            cap_rho: caps.rho.to_string(),
            cap_delta: caps.delta.to_string(),
            confined,
        }
    }

    /// Adds it to `spending` as the loss of a restoration, whose amounts are `cost`. Nobody's sum falls.
    pub(crate) fn add_as_loss(&self, cost: Budget, spending: &mut Spending) {
        let mut added = cost;
        if self.confined.is_some() {
            added = spending.by_everybody().saturating_add(cost).greatest(spending.most(None));
            *spending = Spending::default();
        }
        spending.add(added, None);
    }

    /// What was paid, or `None` when a figure is not one that this ledger writes.
    #[must_use]
    pub fn cost(&self) -> Option<Budget> {
        budget(&self.rho, &self.delta)
    }

    /// What may be, or `None` when a figure is not one that this ledger writes.
    #[must_use]
    pub fn caps(&self) -> Option<Budget> {
        budget(&self.cap_rho, &self.cap_delta)
    }
}

/// A budget as this ledger writes one.
pub(crate) fn budget(rho: &str, delta: &str) -> Option<Budget> {
    Some(Budget { rho: rho.parse().ok()?, delta: delta.parse().ok()? })
}

/// The digest of an entry's JSON after everything before it.
pub(crate) fn digest(previous: &str, json: &[u8]) -> String {
    let mut hasher = blake3::Hasher::new();
    hasher.update(previous.as_bytes());
    hasher.update(json);
    hasher.finalize().to_hex().to_string()
}

/// The digest before the first entry.
pub(crate) fn genesis() -> String {
    blake3::hash(b"").to_hex().to_string()
}

/// The line of an entry, its line end included.
pub(crate) fn line(digest: &str, json: &[u8]) -> Vec<u8> {
    [digest.as_bytes(), b" ", json, b"\n"].concat()
}

/// A change of the officers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Appointment {
    /// What changes.
    pub change: Change,
    /// For whom, by an id that names nobody.
    pub officer: String,
    /// The officer's Ed25519 public key, in base 64.
    pub key: String,
    /// Who recorded it, by an id that names nobody.
    pub by: String,
    /// Why.
    pub reason: String,
}

/// What happens to an officer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Change {
    /// Proposed, with a key.
    Nominated,
    /// The nomination ends without an appointment.
    Rejected,
    /// Approvals with that key count from here on.
    Appointed,
    /// Later approvals do not count.
    Removed,
}

impl Appointment {
    /// A public key as entries spell it.
    #[must_use]
    pub fn spelt(key: &[u8; 32]) -> String {
        BASE64_STANDARD.encode(key)
    }
}

/// The days that an entry draws of a series.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Instalment {
    /// The charge that paid for the series: the entry itself, or an earlier one.
    pub of: ChargeId,
    /// Days of the month, from 1.
    pub days: BTreeSet<u8>,
}
