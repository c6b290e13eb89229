//! Takes from a restored folder what the newest state of each right no longer gives. Proof: ../rights.md.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::Path;

use access::{AccountState, Accounts, Agreement, Happened, Trail};
use error::{Result, io_error};
use ledger::{Appointment, Change, Ledger, Record, State, Step, Withdrawal};
use planning::party::of_access;
use vault::books::ledger_error;
use vault::clock::{Clock, SystemClock};
use vault::instance::{Instance, private_folder};

use super::observe;
use super::record::replace_file;
use super::report::user_of_officer;
use super::right::{Correction, OfficerState, Right};
use crate::governance::rules::operator;

/// The reason of an entry about officers that is made again.
const REPEATED: &str = "repeated after a restore";

/// What was done to a restored folder.
pub(super) struct Enforced {
    /// Each change, in words.
    pub repeated: Vec<String>,
    /// False if the folder has an account store that could not be opened.
    pub has_accounts: bool,
}

/// Enforces the `newest` state of some rights. A second call changes nothing.
///
/// `lost` names the withdrawals that hold although the folder has nothing to withdraw.
pub(super) fn all(
    instance: &Instance,
    ledger: &mut Ledger,
    newest: &[Right],
    lost: Vec<String>,
    mask_key: &str,
    at: &str,
) -> Result<Enforced> {
    let opened = observe::accounts(instance);
    let has_accounts = opened.is_ok();
    let accounts = opened.ok().flatten();
    let users = accounts.as_ref().map(|store| store.states(mask_key)).transpose();
    let mut folder = RestoredFolder {
        instance,
        ledger,
        users: users.map_err(of_access)?.unwrap_or_default(),
        accounts,
        mask_key,
        at,
        repeated: lost,
    };
    // An officer's withdrawal comes before the corrections, so that it keeps its own reason.
    let (corrections, others): (Vec<_>, Vec<_>) =
        newest.iter().partition(|right| matches!(right, Right::Correction(_)));
    others.into_iter().chain(corrections).try_for_each(|right| folder.enforce(right))?;
    if has_accounts && !folder.repeated.is_empty() {
        folder.bring_back_officers(newest)?;
    }
    Ok(Enforced { repeated: folder.repeated, has_accounts })
}

struct RestoredFolder<'restore> {
    instance: &'restore Instance,
    ledger: &'restore mut Ledger,
    accounts: Option<Accounts>,
    /// The accounts as the copy has them.
    users: Vec<AccountState>,
    mask_key: &'restore str,
    at: &'restore str,
    repeated: Vec<String>,
}

impl RestoredFolder<'_> {
    fn enforce(&mut self, right: &Right) -> Result<()> {
        match right {
            Right::Agreement { partner, text } => self.agreement(partner, text.as_deref()),
            Right::Policy(files) => self.policy(files),
            Right::Account(account) => self.account(account),
            Right::RevokedToken { id } => self.token(id),
            Right::Officer(officer) => self.officer(officer),
            Right::Freeze { step, is_lifted: false } => self.freeze(step),
            Right::Freeze { is_lifted: true, .. } => Ok(()),
            Right::Withdrawal(withdrawn) => {
                let Withdrawal { by, reason, .. } = &withdrawn.withdrawal;
                self.withdraw(&withdrawn.manifest_hash, by, reason)
            }
            Right::Correction(correction) => self.correction(correction),
        }
    }

    fn agreement(&mut self, partner: &str, newest: Option<&str>) -> Result<()> {
        let folder = self.instance.root.join("agreements");
        let name = format!("{partner}.toml");
        let path = folder.join(&name);
        let Ok(restored) = fs::read_to_string(&path) else { return Ok(()) };
        let Some(newest) = newest else {
            // A seller finds its ended clients there too.
            private_folder(&folder.join("ended"))?;
            replace_file(&folder.join("ended").join(name), &restored)?;
            let removed = fs::remove_file(&path).and_then(|()| File::open(&folder)?.sync_all());
            removed.map_err(|cause| io_error("remove", &path, &cause))?;
            self.repeated.push(format!("the agreement of {partner} has ended"));
            return Ok(());
        };
        let versions =
            Agreement::from_text(partner, &restored).zip(Agreement::from_text(partner, newest));
        if restored == newest || versions.is_some_and(|(old, new)| old.gives_no_more_than(&new)) {
            return Ok(());
        }
        replace_keeping_old(&path, newest)?;
        self.repeated.push(format!("the agreement of {partner} has its newer terms"));
        Ok(())
    }

    /// Policies cannot be compared in general, so the newest holds. If it allows more, it waits for officers as any other.
    fn policy(&mut self, newest: &BTreeMap<String, String>) -> Result<()> {
        let restored = observe::policy(self.instance)?;
        for (name, text) in newest.iter().filter(|(name, text)| restored.get(*name) != Some(*text))
        {
            replace_keeping_old(&self.instance.policy_dir().join(name), text)?;
            self.repeated.push(format!("policy/{name} has its newer text"));
        }
        Ok(())
    }

    fn account(&mut self, newest: &AccountState) -> Result<()> {
        let restored = self.users.iter().find(|user| user.name() == newest.name());
        if let Some((accounts, restored)) = self.accounts.as_ref().zip(restored) {
            let done = accounts.catch_up(restored, newest, self.mask_key);
            self.repeated.extend(done.map_err(of_access)?);
        }
        Ok(())
    }

    fn token(&mut self, id: &str) -> Result<()> {
        let Some(accounts) = &self.accounts else { return Ok(()) };
        let tokens = accounts.tokens().map_err(of_access)?;
        if let Some(token) = tokens.iter().find(|token| token.id == id && token.revoked.is_none()) {
            accounts.revoke(id, SystemClock.now()).map_err(of_access)?;
            self.repeated.push(format!("the token {id} of {} is revoked", token.user));
        }
        Ok(())
    }

    fn officer(&mut self, newest: &OfficerState) -> Result<()> {
        let officers = &self.ledger.history().decisions().officers;
        let removed = officers.key(&newest.id).filter(|_| newest.removal.is_some());
        let removed = removed.map(str::to_owned);
        let rejected = officers.nomination(&newest.id).map(|waiting| waiting.key.clone());
        let rejected = rejected.filter(|key| {
            newest.nominated.as_ref() != Some(key) && newest.key.as_ref() != Some(key)
        });
        let name = user_of_officer(self.accounts.as_ref(), &newest.id);
        if let Some(key) = rejected {
            self.appoint(Change::Rejected, &newest.id, &key)?;
            self.repeated.push(format!("the nomination of {name} has ended"));
        }
        if let Some(key) = removed {
            self.appoint(Change::Removed, &newest.id, &key)?;
            self.repeated.push(format!("the officer {name} is removed"));
        }
        Ok(())
    }

    /// Without the officers who came after the copy, anybody could make the first two anew, and undo what was just repeated.
    ///
    /// The approvals of a later appointment were signed for their places in the lost ledger, so it becomes a nomination.
    fn bring_back_officers(&mut self, newest: &[Right]) -> Result<()> {
        for right in newest {
            let Right::Officer(OfficerState { id, key: Some(key), nominated, .. }) = right else {
                continue;
            };
            let officers = &self.ledger.history().decisions().officers;
            let appointed = officers.key(id);
            let is_known = appointed == Some(key.as_str())
                || appointed.is_some() && appointed == nominated.as_deref()
                || officers.nomination(id).is_some_and(|waiting| waiting.key == *key);
            if is_known {
                continue;
            }
            let (change, state) = if officers.is_founding() {
                (Change::Appointed, "appointed")
            } else {
                (Change::Nominated, "nominated, because the newest appointment is lost")
            };
            let name = self.bring_back_account(id, newest)?;
            self.appoint(change, id, key)?;
            self.repeated.push(format!("the officer {name} is {state}"));
        }
        Ok(())
    }

    /// Adds the account of an officer if the copy lacks it, and returns its name.
    fn bring_back_account(&self, officer: &str, newest: &[Right]) -> Result<String> {
        let opened = Accounts::open(&self.instance.root, &self.instance.config.keys_dir);
        let accounts = opened.map_err(of_access)?;
        for right in newest {
            if let Right::Account(account) = right
                && accounts.officer_id(account.name()) == officer
            {
                if self.users.iter().all(|user| user.name() != account.name()) {
                    accounts.bring_back_officer(account, self.mask_key).map_err(of_access)?;
                }
                return Ok(account.name().to_owned());
            }
        }
        Ok(user_of_officer(Some(&accounts), officer))
    }

    fn appoint(&mut self, change: Change, officer: &str, key: &str) -> Result<()> {
        let [officer, key, reason] = [officer, key, REPEATED].map(str::to_owned);
        let appointment = Appointment { change, officer, key, by: operator(), reason };
        self.ledger.appoint(appointment, self.at).map_err(|cause| ledger_error(&cause))
    }

    fn freeze(&mut self, step: &Step) -> Result<()> {
        let mut entries = self.ledger.history().entries().iter();
        if entries.any(|entry| matches!(&entry.record, Record::Step(known) if known == step)) {
            return Ok(());
        }
        self.ledger.note(step.clone(), self.at).map_err(|cause| ledger_error(&cause))?;
        self.repeated.push(format!("{} is frozen: {}", step.of, step.reason));
        Ok(())
    }

    /// A correction that is lost cannot supersede anything, so what it replaced is withdrawn.
    fn correction(&mut self, correction: &Correction) -> Result<()> {
        let is_there = self.ledger.history().entries().iter().any(|entry| {
            matches!(&entry.record, Record::Publication(release) if release.manifest_hash == correction.manifest_hash)
        });
        if is_there {
            return Ok(());
        }
        let reason = format!("a restore lost {}, which had superseded it", correction.release);
        correction.replaced.iter().try_for_each(|hash| self.withdraw(hash, &operator(), &reason))
    }

    /// Withdraws the release with this manifest, if it is published or held.
    fn withdraw(&mut self, manifest_hash: &str, by: &str, reason: &str) -> Result<()> {
        let mut charges = self.ledger.history().charged().iter();
        let standing = charges.find_map(|charged| match &charged.state {
            State::Published(release) | State::Held(release) => {
                (release.manifest_hash == manifest_hash).then(|| release.clone())
            }
            State::Abandoned => None,
        });
        let Some(ledger::Publication { charge, release, .. }) = standing else { return Ok(()) };
        let what = format!("{release}, {REPEATED}");
        self.repeated.push(format!("{release} is withdrawn: {reason}"));
        let withdrawal =
            Withdrawal { charge, release, by: by.to_owned(), reason: reason.to_owned() };
        self.ledger.withdraw(withdrawal, self.at).map_err(|cause| ledger_error(&cause))?;
        Trail::of(&self.instance.root)
            .note(Happened::Withdrawn, None, None, Some(&what))
            .map_err(of_access)
    }
}

/// Writes a file that people edit; what it had stays beside it as `NAME.replaced`.
fn replace_keeping_old(path: &Path, text: &str) -> Result<()> {
    private_folder(&path.with_file_name(""))?;
    if let Ok(old) = fs::read_to_string(path) {
        replace_file(&path.with_added_extension("replaced"), &old)?;
    }
    replace_file(path, text)
}
