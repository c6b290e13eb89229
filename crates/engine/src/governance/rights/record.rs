//! The two files: the record in the key folder, and the data folder's bookmark in it. Proof: ../rights.md.

use std::collections::BTreeMap;
use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use serde::{Deserialize, Serialize};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;
use vault::keys::random_name;

use super::observe::Observed;
use super::report::RestoredRights;
use super::right::{AGREEMENT, Right};
use super::withdrawals::WithdrawnRelease;

const RECORD: &str = "rights.json";
const BOOKMARK: &str = "rights-seen.json";

/// The newest state of every right.
#[derive(Serialize, Deserialize)]
pub(super) struct RightsRecord {
    /// The position of the last change; 0 before the first.
    pub position: u64,
    /// It has every change after this position. That is 0 unless it was once lost or in doubt.
    pub complete_since: u64,
    /// It has seen the ledger's entries below this number.
    pub next_entry: u64,
    rights: BTreeMap<String, Positioned>,
    pub versions: Vec<AgreementVersion>,
    /// The number of the ledger's entry from which `versions` is complete.
    pub versions_since: u64,
}

#[derive(Serialize, Deserialize)]
struct Positioned {
    position: u64,
    right: Right,
}

/// One text of an agreement, and the numbers of the ledger's entries during which the folder had it.
#[derive(Serialize, Deserialize)]
pub(crate) struct AgreementVersion {
    pub partner: String,
    pub text: String,
    pub from: u64,
    /// The first entry after its end.
    pub until: Option<u64>,
    /// Whether a restore brought it back, so that it is not the operator's last word.
    #[serde(default)]
    pub is_put_back: bool,
}

/// What a data folder knows of the record. Its backups hold it.
#[derive(Serialize, Deserialize)]
pub(super) struct Bookmark {
    /// The folder has every change up to this position.
    pub position: u64,
    /// Masks the secrets of passwords in the record.
    pub mask_key: String,
    /// A digest of each right as the folder last had it. So a right that a restore lost is not taken for one that was ended.
    seen: BTreeMap<String, String>,
    pub last_restore: RestoredRights,
}

impl RightsRecord {
    pub const fn new(next_entry: u64) -> Self {
        Self {
            position: 0,
            complete_since: 0,
            next_entry,
            rights: BTreeMap::new(),
            versions: Vec::new(),
            versions_since: next_entry,
        }
    }

    /// None if it is missing or damaged.
    pub fn read(instance: &Instance) -> Result<Option<Self>> {
        let path = instance.config.keys_dir.join(RECORD);
        match fs::read(&path) {
            Ok(bytes) => Ok(serde_json::from_slice(&bytes).ok()),
            Err(cause) if cause.kind() == ErrorKind::NotFound => Ok(None),
            Err(cause) => Err(io_error("read", &path, &cause)),
        }
    }

    pub fn write(&self, instance: &Instance) -> Result<()> {
        replace_file(&instance.keys_dir()?.join(RECORD), &json(self)?)
    }

    /// Moves to a position after its own and the folder's. Positions follow the clock, in microseconds, so that those of a
    /// record that was begun anew also come after those in all earlier backups.
    pub fn advance(&mut self, of_folder: u64) {
        let now = u64::try_from(SystemClock.now().as_microsecond()).unwrap_or_default();
        self.position = now.max(self.position.max(of_folder).saturating_add(1));
    }

    /// Enters rights at the present position, unless it has them in this state. A withdrawal that is repeated keeps its
    /// first circumstances.
    pub fn enter(&mut self, changed: &[Right]) {
        for right in changed {
            let is_known = self.rights.get(&right.name()).is_some_and(|known| match &known.right {
                Right::Withdrawal(first) if first.circumstances.is_some() => true,
                state => state == right,
            });
            if !is_known {
                let positioned = Positioned { position: self.position, right: right.clone() };
                self.rights.insert(right.name(), positioned);
            }
        }
    }

    /// The rights that changed after a position, and all that can only take away.
    pub fn newest_after(&self, position: u64) -> Vec<Right> {
        let all = self.rights.values();
        let wanted = all.filter(|known| known.position > position || known.right.only_takes_away());
        wanted.map(|known| known.right.clone()).collect()
    }

    /// The withdrawals that it entered after a position.
    pub fn withdrawals_after(&self, position: u64) -> impl Iterator<Item = &WithdrawnRelease> {
        self.rights.values().filter_map(move |known| match &known.right {
            Right::Withdrawal(withdrawn) if known.position > position => Some(&**withdrawn),
            _ => None,
        })
    }

    /// For a copy that is older than the record: its agreements that had ended when the record began.
    pub fn ended_before_it_began(&self, agreements: &BTreeMap<String, String>) -> Vec<Right> {
        let partners = agreements.keys().cloned();
        let ended = partners.map(|partner| Right::Agreement { partner, text: None });
        ended.filter(|right| !self.rights.contains_key(&right.name())).collect()
    }

    /// Adds the agreements of a restored copy that it has never seen, as if they had held from the start until `number`.
    pub fn note_unseen_versions(&mut self, agreements: &BTreeMap<String, String>, number: u64) {
        for (partner, text) in agreements.clone() {
            if !self.versions.iter().any(|known| known.partner == partner && known.text == text) {
                let version = AgreementVersion {
                    partner,
                    text,
                    from: 0,
                    until: Some(number),
                    is_put_back: false,
                };
                self.versions.insert(0, version);
            }
        }
    }

    /// Closes the versions that are not among the present `agreements`, opens the new ones, and says whether there were any.
    pub fn note_versions(
        &mut self,
        agreements: &BTreeMap<String, String>,
        number: u64,
        is_put_back: bool,
    ) -> bool {
        let (mut new, mut has_closed) = (agreements.clone(), false);
        for version in self.versions.iter_mut().filter(|version| version.until.is_none()) {
            if new.get(&version.partner) == Some(&version.text) {
                new.remove(&version.partner);
            } else {
                (version.until, has_closed) = (Some(number), true);
            }
        }
        let has_opened = !new.is_empty();
        self.versions.extend(new.into_iter().map(|(partner, text)| AgreementVersion {
            partner,
            text,
            from: number,
            until: None,
            is_put_back,
        }));
        has_closed || has_opened
    }
}

impl Bookmark {
    pub fn new() -> Result<Self> {
        Ok(Self {
            position: 0,
            mask_key: random_name()?,
            seen: BTreeMap::new(),
            last_restore: RestoredRights::default(),
        })
    }

    /// None if it cannot be read: the folder then counts as older than all that the record has.
    pub fn read(instance: &Instance) -> Option<Self> {
        serde_json::from_slice(&fs::read(instance.root.join(BOOKMARK)).ok()?).ok()
    }

    pub fn write(&self, instance: &Instance) -> Result<()> {
        replace_file(&instance.root.join(BOOKMARK), &json(self)?)
    }

    /// The rights that differ from when they were last observed, which they now count as.
    pub fn changes(&mut self, observed: &Observed) -> Result<Vec<Right>> {
        let mut of_files = Vec::new();
        if let Some(agreements) = &observed.agreements {
            let earlier = self.seen.keys().filter_map(|name| name.strip_prefix(AGREEMENT));
            for partner in earlier.chain(agreements.keys().map(String::as_str)) {
                let text = agreements.get(partner).cloned();
                of_files.push(Right::Agreement { partner: partner.to_owned(), text });
            }
        }
        let mut changed = Vec::new();
        for right in of_files.iter().chain(&observed.rights) {
            let digest = blake3::hash(json(right)?.as_bytes()).to_hex().to_string();
            if self.seen.insert(right.name(), digest.clone()) != Some(digest) {
                changed.push(right.clone());
            }
        }
        Ok(changed)
    }
}

/// The withdrawals that format 8 and earlier kept in a list of their own.
pub(super) fn withdrawals_of_format_8(instance: &Instance) -> Result<Vec<Right>> {
    let listed = instance.read_beside_anchor("withdrawals.json")?;
    Ok(listed.into_iter().map(Right::Withdrawal).collect())
}

fn json(value: &impl Serialize) -> Result<String> {
    serde_json::to_string(value).map_err(|cause| Error::fault_from(Code::F20, cause))
}

/// Replaces a file durably: a reader finds the old text or the new one.
pub(super) fn replace_file(path: &Path, text: &str) -> Result<()> {
    support::replace_file(path, text).map_err(|cause| io_error("write", path, &cause))
}
