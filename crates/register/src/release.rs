//! Checks a release folder, or single files of it, with the register's public key and nothing else.
//!
//! (1) The proof shows an entry under a signed checkpoint. (2) That entry has the digest of the manifest. (3) The
//! manifest has the digest of each file. (4) It states the cost that the entry's charge paid, within the caps. (5) No
//! count of people is under the floor. (6) Its evidence of attacks, if it has any, was valid for it. (7) The witnesses that
//! the reader trusts cosigned the checkpoint. (8) A copy of the register extends that checkpoint and has no withdrawal of
//! the release. The last two run only with keys or a copy. The proof of a single file carries the manifest.
//! It cannot show that noise was added: the operator's word and the audit of its program stand for that.

mod evidence;
mod floor;
mod manifest;
mod report;

pub use report::{Check, Outcome, Report, Standing};

use self::manifest::Manifest;
use crate::files::Files;
use crate::key::Key;
use crate::leaf::{Cost, Fact};
use crate::log::Log;
use crate::proof::Inclusion;
use crate::{Invalid, PROOF, printable, proof_of};

/// The name of the manifest in a release folder.
pub const MANIFEST: &str = "manifest.json";

/// What the reader brings from somewhere other than the folder.
#[derive(Clone, Copy, Debug)]
pub struct Trust<'own> {
    /// The key of the register.
    pub key: &'own Key,
    /// Witnesses that must all have cosigned.
    pub witnesses: &'own [Key],
    /// The files of a copy of the register.
    pub register: Option<&'own Files>,
}

/// What a check found, or why it failed.
type Finding = Result<String, String>;

/// Files by the names that they have in their release.
type Named<'own> = [(&'own str, &'own [u8])];

/// Checks the files of a release folder; the report names every check that failed or could not run.
///
/// Without the proof of the whole folder, it checks the files that have their own proof beside them, whatever their names.
#[must_use]
pub fn check_release(folder: &Files, trust: Trust<'_>) -> Report {
    let has_own_proof = |it: &(&str, &[u8])| folder.get(&proof_of(it.0)).is_some();
    let singles: Vec<_> =
        folder.iter().filter(|it| folder.get(PROOF).is_none() && has_own_proof(it)).collect();
    let first = singles.first().map_or_else(|| PROOF.to_owned(), |it| proof_of(it.0));
    let proven = Proven::read(folder, &first, trust.key);
    let proof = proven.as_ref().ok();
    let manifest = match singles.as_slice() {
        [] => Some(Manifest::of_folder(folder)),
        _ => proof.map(|it| Manifest::carried(it, &first)),
    };
    let facts = manifest.as_ref().and_then(|it| it.as_ref().ok());
    let needs = |name, found: Option<Finding>| Check::new(name, found, "an earlier check failed");
    let registered = manifest.as_ref().and_then(|it| match it {
        Ok(it) => proof.map(|proof| it.is_registered(proof)),
        Err(cause) => Some(Err(cause.clone())),
    });
    // The name of each file here, its name in the release, and its bytes.
    let found = facts.map_or_default(|it| it.find(folder, &singles));
    let named: Vec<(&str, &[u8])> = found.iter().map(|it| (it.1, it.2)).collect();
    let files = facts.map(|it| {
        let unchanged = if singles.is_empty() { it.has_files(folder) } else { it.lists(&singles) }?;
        let mut proofs = found.iter().map(|it| proof_of(it.0));
        match proofs.find(|name| proof.is_some_and(|it| it.differs(folder, name, trust.key))) {
            Some(name) => Err(format!("{name} is not a proof of this release")),
            None => Ok(unchanged),
        }
    });
    let read = |name, check: fn(&Named<'_>, &Manifest) -> Option<Finding>, absent| match facts {
        Some(it) => Check::new(name, check(&named, it), absent),
        None => needs(name, None),
    };
    let mut checks = vec![
        needs("inclusion", Some(proven.as_ref().map(Proven::describe).map_err(String::clone))),
        needs("manifest", registered),
        needs("files", files),
        needs("charge", proof.zip(facts).map(|(proof, it)| it.is_paid_by(&proof.cost))),
        read("floor", floor::check, "only CSV files are read, and there is none"),
        read("evidence", evidence::check, evidence::absent(facts)),
    ];
    checks.push(match (proof, trust.witnesses) {
        (Some(proof), []) => Check::new("witnesses", None, &proof.claimed_witnesses()),
        _ => needs("witnesses", proof.map(|it| it.is_cosigned(trust.witnesses))),
    });
    let compared = proof.zip(trust.register).map(|(it, copy)| it.standing(copy, trust.key));
    let standing = compared.clone().and_then(Result::ok).map_or(Standing::Unknown, |it| it.0);
    checks.push(match trust.register {
        Some(_) => needs("standing", compared.map(|it| it.and_then(|it| it.1))),
        None => Check::new(
            "standing",
            None,
            "only a copy of the register shows a later withdrawal or correction",
        ),
    });
    let is_covered =
        |name: &str| name == PROOF || found.iter().any(|it| name == it.0 || name == proof_of(it.0));
    let others = folder.iter().map(|it| it.0).filter(|it| facts.is_some() && !is_covered(it));
    Report {
        release: proof.map(|it| it.release.clone()),
        only: singles.iter().map(|it| printable(it.0)).collect(),
        synthetic: facts.is_some_and(|it| it.json["synthetic"] == true),
        standing,
        checks,
        uncovered: others.map(printable).collect(),
    }
}

/// The entry of a release, shown to be in the register.
struct Proven {
    inclusion: Inclusion,
    release: String,
    manifest: String,
    cost: Cost,
}

impl Proven {
    fn read(folder: &Files, name: &str, key: &Key) -> Result<Self, String> {
        let proof =
            folder.get(name).ok_or(format!("{name} is missing; ask the operator for it"))?;
        let inclusion = Inclusion::open(proof, key).map_err(|cause| format!("{name}: {cause}"))?;
        match inclusion.leaf.fact.clone() {
            Fact::Release { release, manifest, cost, .. } => {
                Ok(Self { inclusion, release, manifest, cost })
            }
            other => {
                Err(format!("{name} proves an entry of the kind `{}`, not a release", other.kind()))
            }
        }
    }

    /// Whether the folder has a file `name` that does not prove the same entry and its manifest.
    fn differs(&self, folder: &Files, name: &str, key: &Key) -> bool {
        let is_same = |it: Inclusion| {
            it.leaf == self.inclusion.leaf
                && it.manifest.is_some_and(|it| digest(&it) == self.manifest)
        };
        folder.get(name).is_some_and(|it| !Inclusion::open(it, key).is_ok_and(is_same))
    }

    fn describe(&self) -> String {
        let Inclusion { leaf, checkpoint, .. } = &self.inclusion;
        let (index, origin, size) = (leaf.index, checkpoint.origin(), checkpoint.size());
        format!(
            "{} is entry {index} of the register {origin}, signed at {size} entries",
            self.release
        )
    }

    fn claimed_witnesses(&self) -> String {
        match self.inclusion.checkpoint.cosigners().as_slice() {
            [] => "the proof has no cosignature".to_owned(),
            names => {
                format!("the proof names {}, but no key of a witness was given", names.join(", "))
            }
        }
    }

    fn is_cosigned(&self, witnesses: &[Key]) -> Finding {
        let is_missing = |it: &&Key| self.inclusion.checkpoint.cosigned_at(it).is_none();
        let missing: Vec<&str> = witnesses.iter().filter(is_missing).map(Key::name).collect();
        if missing.is_empty() {
            let names: Vec<&str> = witnesses.iter().map(Key::name).collect();
            return Ok(format!("{} cosigned the checkpoint", names.join(", ")));
        }
        Err(format!(
            "the proof has no valid cosignature by {}; the operator may have a newer proof",
            missing.join(", ")
        ))
    }

    /// What a copy of the register says of the release; an error when the copy is invalid or does not have it.
    fn standing(&self, copy: &Files, key: &Key) -> Result<(Standing, Finding), String> {
        let invalid = |cause: Invalid| format!("the copy of the register is invalid: {cause}");
        let log = Log::read(copy, key).map_err(invalid)?;
        log.spending().map_err(invalid)?;
        let (size, proven) = (log.checkpoint.size(), self.inclusion.checkpoint.size());
        if size < proven {
            return Err(format!(
                "the copy has {size} entries and the proof {proven}: fetch a newer copy"
            ));
        }
        if !log.extends(&self.inclusion.checkpoint) {
            return Err(
                "the operator signed two histories: the proof and the copy contradict each other"
                    .to_owned(),
            );
        }
        let mut found =
            (Standing::Current, Ok(format!("no withdrawal or correction in {size} entries")));
        for leaf in &log.leaves {
            let when =
                || format!("on {} (entry {})", leaf.day.as_deref().unwrap_or_default(), leaf.index);
            match &leaf.fact {
                Fact::Withdrawal { release } if *release == self.release => {
                    return Ok((
                        Standing::Withdrawn,
                        Err(format!("the operator withdrew it {}", when())),
                    ));
                }
                Fact::Release { release, supersedes: Some(earlier), .. }
                    if *earlier == self.release =>
                {
                    let finding = Ok(format!("{release} superseded it {}", when()));
                    found = (Standing::Superseded(release.clone()), finding);
                }
                _ => {}
            }
        }
        Ok(found)
    }
}

fn digest(bytes: &[u8]) -> String {
    blake3::hash(bytes).to_hex().to_string()
}
