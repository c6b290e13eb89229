//! Reads the rights that a data folder has now. Proof: ../rights.md.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use access::Accounts;
use error::Result;
use ledger::{BOTH, Change, Charge, ChargeId, Done, History, Publication, Record};
use planning::party::of_access;
use vault::instance::{Instance, listed};

use super::right::{Correction, OfficerState, Right};
use super::withdrawals::{Circumstances, Moment, WithdrawnRelease};
use crate::governance::entry_numbers::{next_number, numbered};
use crate::governance::own_releases::is_version_of;
use crate::governance::pending_freezes;

/// The rights of some or all parts of a folder.
pub(super) struct Observed {
    /// The text of each partner's agreement, if the files were read.
    pub agreements: Option<BTreeMap<String, String>>,
    /// All other rights.
    pub rights: Vec<Right>,
    /// The number of the ledger's next entry.
    pub next_entry: u64,
    /// Whether the entries before that were read.
    pub has_ledger: bool,
}

impl Observed {
    pub fn of_all(instance: &Instance, history: &History, mask_key: &str) -> Result<Self> {
        let mut all = Self::of_ledger(history);
        let of_files = Self::of_files(instance, all.next_entry, mask_key)?;
        all.rights.extend(of_files.rights);
        Ok(Self { agreements: of_files.agreements, ..all })
    }

    /// Agreements, policy, accounts, and the freezes that the ledger does not have yet.
    pub fn of_files(instance: &Instance, next_entry: u64, mask_key: &str) -> Result<Self> {
        let pending = pending_freezes::read(&instance.root)?.into_iter();
        let mut rights: Vec<Right> =
            pending.map(|(_, step)| Right::Freeze { step, is_lifted: false }).collect();
        rights.push(Right::Policy(policy(instance)?));
        // Nobody logs in with a damaged store, and it must not keep a freeze out of the record.
        rights.extend(of_accounts(instance, mask_key).unwrap_or_default());
        Ok(Self { agreements: Some(agreements(instance)?), rights, next_entry, has_ledger: false })
    }

    /// Freezes, officers, withdrawals and corrections.
    pub fn of_ledger(history: &History) -> Self {
        let decisions = history.decisions();
        let mut charges = BTreeMap::<&ChargeId, &Charge>::new();
        let mut manifests = BTreeMap::<&ChargeId, &String>::new();
        let mut published = Vec::<(&Charge, &Publication)>::new();
        let mut removals = BTreeMap::<&String, Option<String>>::new();
        let mut rights = Vec::new();
        let mut publications = BTreeMap::<&ChargeId, Moment>::new();
        let mut downloads = BTreeMap::<&String, BTreeSet<&String>>::new();
        for (number, entry) in numbered(history) {
            let moment = || Moment { number, place: entry.place, at: entry.at.clone() };
            match &entry.record {
                Record::Charge(charge) => drop(charges.insert(&charge.id, charge)),
                Record::Hold(held) => drop(manifests.insert(&held.charge, &held.manifest_hash)),
                Record::Publication(release) => {
                    manifests.insert(&release.charge, &release.manifest_hash);
                    publications.insert(&release.charge, moment());
                    let Some(&charge) = charges.get(&release.charge) else { continue };
                    rights.extend(correction(charge, release, &published));
                    published.push((charge, release));
                }
                Record::Download(download) => {
                    downloads.entry(&download.release).or_default().insert(&download.partner);
                }
                Record::Withdrawal(withdrawal) => {
                    let Some(&hash) = manifests.get(&withdrawal.charge) else { continue };
                    let downloaded_by = downloads.remove(&withdrawal.release).unwrap_or_default();
                    let circumstances =
                        charges.get(&withdrawal.charge).map(|&charge| Circumstances {
                            charge: charge.clone(),
                            published: publications.remove(&withdrawal.charge),
                            withdrawn: moment(),
                            downloaded_by: downloaded_by.into_iter().cloned().collect(),
                        });
                    let (manifest_hash, withdrawal) = (hash.clone(), withdrawal.clone());
                    let withdrawn = WithdrawnRelease { manifest_hash, withdrawal, circumstances };
                    rights.push(Right::Withdrawal(Box::new(withdrawn)));
                }
                Record::Step(step) if step.done == Done::Frozen => {
                    let is_lifted = decisions.approvals_of(step) >= BOTH;
                    rights.push(Right::Freeze { step: step.clone(), is_lifted });
                }
                Record::Officer(change) => {
                    let removal = removals.entry(&change.officer).or_default();
                    match change.change {
                        Change::Removed => {
                            *removal = Some(format!("by {}: {}", change.by, change.reason));
                        }
                        Change::Appointed => *removal = None,
                        Change::Nominated | Change::Rejected => {}
                    }
                }
                _ => {}
            }
        }
        rights.extend(removals.into_iter().map(|(id, removal)| {
            let key = decisions.officers.key(id).map(str::to_owned);
            let nominated = decisions.officers.nomination(id).map(|waiting| waiting.key.clone());
            Right::Officer(OfficerState { id: id.clone(), key, nominated, removal })
        }));
        let next_entry = next_number(history);
        Self { agreements: None, rights, next_entry, has_ledger: true }
    }
}

/// What a release replaces among the `earlier` ones, if it replaces any.
fn correction(
    charge: &Charge,
    release: &Publication,
    earlier: &[(&Charge, &Publication)],
) -> Option<Right> {
    let supersedes = release.supersedes.clone()?;
    let versions = earlier.iter().filter(|(other_charge, other)| {
        is_version_of((other_charge, &other.release), (charge, &release.release))
    });
    Some(Right::Correction(Correction {
        release: release.release.clone(),
        manifest_hash: release.manifest_hash.clone(),
        supersedes,
        replaced: versions.map(|(_, other)| other.manifest_hash.clone()).collect(),
    }))
}

/// The account store, unless the folder has none.
pub(super) fn accounts(instance: &Instance) -> Result<Option<Accounts>> {
    Accounts::open_existing(&instance.root, &instance.config.keys_dir).map_err(of_access)
}

fn of_accounts(instance: &Instance, mask_key: &str) -> Result<Vec<Right>> {
    let Some(accounts) = accounts(instance)? else { return Ok(Vec::new()) };
    let users = accounts.states(mask_key).map_err(of_access)?.into_iter().map(Right::Account);
    let tokens = accounts.tokens().map_err(of_access)?.into_iter();
    let revoked = tokens.filter(|token| token.revoked.is_some());
    Ok(users.chain(revoked.map(|token| Right::RevokedToken { id: token.id })).collect())
}

/// The text of each partner's agreement, valid or not.
pub(super) fn agreements(instance: &Instance) -> Result<BTreeMap<String, String>> {
    let files = listed(&instance.root.join("agreements"))?;
    let texts = files
        .iter()
        .filter_map(|path| Some((path.file_stem()?.to_str()?.to_owned(), toml_text(path)?)));
    Ok(texts.collect())
}

/// The files of the policy, by their paths in its folder.
pub(super) fn policy(instance: &Instance) -> Result<BTreeMap<String, String>> {
    let top = instance.policy_dir();
    let (mut files, mut folders) = (BTreeMap::new(), vec![top.clone()]);
    while let Some(folder) = folders.pop() {
        for path in listed(&folder)? {
            if let Some(text) = toml_text(&path) {
                let name = path.strip_prefix(&top).unwrap_or(&path);
                files.insert(name.to_string_lossy().into_owned(), text);
            } else if path.extension().is_none() && path.is_dir() && !path.is_symlink() {
                folders.push(path);
            }
        }
    }
    Ok(files)
}

/// None for other files, and for one that cannot be read: that allows nothing.
fn toml_text(path: &Path) -> Option<String> {
    path.extension().filter(|extension| *extension == "toml")?;
    fs::read_to_string(path).ok()
}
