//! The brief of one event for a public authority: its file in `DIR/event-briefs/`, and how far the ledger says it has come.
//!
//! The file decides nothing. Officers sign digests of its request and of its figures, so an edited one is not released.
//! Proof: event_briefs.md.

use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;

use error::{Code, Error, Result, io_error};
use jiff::Timestamp;
use jiff::civil::Date;
use ledger::{BOTH, BriefAct, BriefName, Done, Entry, History, Record, Step};
use serde::{Deserialize, Serialize};
use support::replace_file;
use vault::instance::{Instance, listed, private_folder};

const FOLDER: &str = "event-briefs";

/// The ledger charges a brief's questions to this name, followed by the brief's id. No partner's name has a space.
pub(super) const PAYER: &str = "event brief ";

/// What officers approve, before anybody is counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct BriefRequest {
    /// The partner who would read it.
    pub authority: String,
    /// The name of a listed venue.
    pub venue: String,
    /// What took place, for the officers to check.
    pub occasion: String,
    /// Its day.
    pub day: Date,
    /// The local hours throughout which the crowd was there.
    pub hours: Range<u8>,
    /// The day that it is compared with.
    pub ordinary_day: Date,
    /// The districts around the venue.
    pub districts: BTreeSet<String>,
    /// The accuracy of the main counts, in customers.
    pub within: u32,
    /// When it was asked for; the same request after a withdrawal so needs new approvals.
    pub sent: Timestamp,
}

/// What was measured for a request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct BriefFigures {
    /// What the authority reads, as JSON. It stays text, so that its digest does not depend on how numbers are parsed.
    pub report: String,
    /// The ids of the stored answers behind it.
    pub answers: BTreeSet<String>,
}

/// A request, and what became of it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct EventBrief {
    /// What was asked for.
    pub request: BriefRequest,
    /// Why an officer declined or withdrew it.
    pub reason: Option<String>,
    pub(super) figures: Option<BriefFigures>,
}

/// How far a brief has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum BriefStage {
    /// It lacks approvals, or could not be measured yet.
    Waiting,
    /// An officer refused it.
    Declined,
    /// Its authority may read it.
    Released,
    /// An officer took it back, or one of its answers.
    Withdrawn,
}

/// What everybody may know of a released brief.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct PublicBrief {
    /// The venue.
    pub venue: String,
    /// The day of the event.
    pub day: String,
    /// The day of the release.
    pub released_on: String,
    /// Its entry in the register.
    pub entry: u64,
    /// Whether an officer has taken it back.
    pub is_withdrawn: bool,
}

impl EventBrief {
    /// The digest of its request.
    #[must_use]
    pub fn id(&self) -> String {
        digest(&self.request)
    }

    /// The name and the digest under which officers approve an act.
    pub(super) fn subject(&self, act: BriefAct) -> (String, String) {
        let hash = if act == BriefAct::Request {
            self.id()
        } else {
            digest(&(&self.request, &self.figures))
        };
        (act.name(self.request.day, &self.request.venue), hash)
    }

    /// How many officers approved its request.
    #[must_use]
    pub fn approvals(&self, history: &History) -> usize {
        officers(history, BriefAct::Request, &self.id())
    }

    /// How far it has come.
    #[must_use]
    pub fn stage(&self, history: &History) -> BriefStage {
        let (_, hash) = self.subject(BriefAct::Release);
        let is_released =
            self.approvals(history) >= BOTH && officers(history, BriefAct::Release, &hash) > 0;
        let Some(figures) = self.figures.as_ref().filter(|_| is_released) else {
            return if self.reason.is_some() { BriefStage::Declined } else { BriefStage::Waiting };
        };
        let takes_answer = |entry: &Entry| matches!(&entry.record, Record::Withdrawal(it) if figures.answers.contains(&it.release));
        let is_withdrawn = self.reason.is_some()
            || officers(history, BriefAct::Withdrawal, &hash) > 0
            || history.entries().iter().any(takes_answer);
        if is_withdrawn { BriefStage::Withdrawn } else { BriefStage::Released }
    }

    /// All briefs, the newest request first.
    pub(super) fn all(instance: &Instance) -> Result<Vec<Self>> {
        let mut all: Vec<Self> = Vec::new();
        for path in listed(&instance.root.join(FOLDER))? {
            if path.extension().is_some_and(|it| it == "json") {
                let read = fs::read(&path).and_then(|it| Ok(serde_json::from_slice(&it)?));
                all.push(read.map_err(|cause| io_error("read", &path, &cause))?);
            }
        }
        all.sort_by_key(|it| std::cmp::Reverse(it.request.sent));
        Ok(all)
    }

    /// Writes it whole, or not at all. The caller holds the ledger.
    pub(super) fn store(&self, instance: &Instance) -> Result<()> {
        let folder = instance.root.join(FOLDER);
        private_folder(&folder)?;
        let path = folder.join(format!("{}.json", self.id()));
        let text =
            serde_json::to_string(self).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        replace_file(&path, text).map_err(|cause| io_error("write", &path, &cause))
    }
}

/// Every brief that was ever released, the oldest first. It follows from public entries of the ledger alone.
#[must_use]
pub fn public_briefs(history: &History) -> Vec<PublicBrief> {
    let released = approvals(history, BriefAct::Release).map(|(entry, step, name)| PublicBrief {
        venue: name.venue.to_owned(),
        day: name.day.to_owned(),
        released_on: entry.at.split('T').next().unwrap_or_default().to_owned(),
        entry: entry.place,
        is_withdrawn: officers(history, BriefAct::Withdrawal, &step.hash) > 0,
    });
    released.collect()
}

/// Whether questions under this name are those of a request that two officers approved.
pub(super) fn is_approved_brief(history: &History, payer: &str) -> bool {
    payer.strip_prefix(PAYER).is_some_and(|id| officers(history, BriefAct::Request, id) >= BOTH)
}

/// How many different officers signed an act with this digest.
fn officers(history: &History, act: BriefAct, hash: &str) -> usize {
    let own = approvals(history, act).filter(|(_, step, _)| step.hash == hash);
    own.map(|(_, step, _)| &step.by).collect::<BTreeSet<_>>().len()
}

fn approvals(
    history: &History,
    act: BriefAct,
) -> impl Iterator<Item = (&Entry, &Step, BriefName<'_>)> {
    history.entries().iter().filter_map(move |entry| {
        let Record::Step(step) = &entry.record else { return None };
        // The ledger has verified the signature of each such step.
        let is_signed =
            step.done == Done::Approved && step.role == "officer" && step.signature.is_some();
        let name = BriefName::parse(&step.of).filter(|it| is_signed && it.act == act)?;
        Some((entry, step, name))
    })
}

fn digest(value: &impl Serialize) -> String {
    // Texts, numbers and lists can always be written.
    blake3::hash(&serde_json::to_vec(value).unwrap_or_default()).to_hex().to_string()
}
