//! What people decide about releases, agreements and the policy: proposed, approved, withdrawn.
//!
//! Each step is an entry of the ledger with role, reason and the digest of what was seen. A proposal names a plan: which
//! cells are measured, from which days, at which cost; nobody is counted for it. Source: governance §6.

use access::{Agreement, Officer};
use error::Code;
use ledger::disk::{Disk, Machine};
use ledger::{Charge, ChargeId, Done, History, PlanHash, Record, State, Step, Withdrawal};
use publication::Period;

use super::life::lives;
use super::officers::{approval, check_appointed, sign};
use super::own_releases::versions;
use super::reason::checked;
use super::rules::operator;
use crate::publish::read_manifest;
use crate::run::Run;
use error::{Error, Result, io_error};
use planning::plan::PrivatePlan;
use planning::policy::Approval;
use vault::books::ledger_error;
use vault::instance::Instance;

/// 8 digits of a plan's digest end the id of its proposal.
const SHORT: usize = 8;

/// What officers approve.
#[derive(Clone, Copy, Debug)]
pub enum Proposal<'a> {
    /// The policy of the run.
    Policy,
    /// An agreement as the officer saw it, whatever its file says by now.
    Agreement(&'a Agreement),
    /// A proposal, or what was released already, by its id.
    Release(&'a str),
    /// The end of the freeze that the officer saw ([`Run::freeze_of`]).
    Thaw(&'a Step),
}

/// An approval, and how many there are now.
#[derive(Clone, Debug)]
pub struct Approved {
    /// The step.
    pub step: Step,
    /// How many officers approved it.
    pub approvals: usize,
}

impl Run<'_> {
    /// Proposes to release a product for a period, or to measure it again: records its plan, once, and counts nobody.
    ///
    /// # Errors
    /// As [`Run::product`], up to its charge.
    pub fn propose(
        &self,
        product: &str,
        period: Period,
        fresh: bool,
    ) -> Result<(Step, PrivatePlan)> {
        let mut ledger = self.open_ledger()?;
        let (_reading, vault) = self.vault()?;
        let snapshot = vault.snapshot(period)?;
        let plan = self.planned(ledger.history(), &snapshot, (product, fresh))?;
        self.check_days(product, &snapshot)?;
        self.check_calendar(ledger.history(), self.policy.product(product)?, period)?;
        let hash = PlanHash(plan.hash()?).to_string();
        let short = hash.get(..SHORT).unwrap_or_default();
        let step = Step {
            done: Done::Proposed,
            of: format!("{product}-{period}-{short}"),
            hash,
            by: operator(),
            role: "operator".to_owned(),
            reason: String::new(),
            signature: None,
        };
        // From the first proposal on, an edit of the policy's file does not end approvals.
        if self.policy.approval == Approval::Officers {
            self.adopt(&mut ledger)?;
        }
        if !lives(ledger.history()).iter().any(|it| it.is_proposal() && it.plan == step.hash) {
            ledger.note(step.clone(), &self.now()).map_err(|cause| ledger_error(&cause))?;
        }
        Ok((step, plan))
    }

    /// Records that an officer approves something, and why.
    ///
    /// # Errors
    /// `I64` for an unknown release; `I86` when the same officer has approved it, or it needs no approval; `I80` for an invalid
    /// reason; `A08` for an officer who is not appointed; as [`ledger_error`].
    pub fn approve(
        &self,
        subject: Proposal<'_>,
        (officer, reason): (&Officer, &str),
    ) -> Result<Approved> {
        let reason = checked(reason)?;
        let mut ledger = self.open_ledger()?;
        let step = approval(self.named(subject, ledger.history())?, officer, reason);
        if ledger.history().decisions().repeats(&step) {
            let what = match subject {
                Proposal::Thaw(_) => "the end of this freeze",
                _ => step.of.as_str(),
            };
            return Err(Error::input(
                Code::I86,
                format!("this officer has already approved {what}"),
            )
            .remedy("where two are needed, another officer approves it too"));
        }
        sign(&mut ledger, step.clone(), officer, &self.now())?;
        let approvals = ledger.history().decisions().approvals_of(&step);
        match subject {
            Proposal::Policy => self.adopt(&mut ledger)?,
            Proposal::Agreement(it)
                if self.unrecorded(ledger.history(), it).is_some_and(|it| it.1 == 0) =>
            {
                self.record_agreement(&mut ledger, it)?;
            }
            _ => {}
        }
        Ok(Approved { step, approvals })
    }

    /// What is approved, by name and digest.
    fn named(&self, subject: Proposal<'_>, history: &History) -> Result<(String, String)> {
        match subject {
            // An approval that nothing uses up would let anybody bring this policy back later.
            Proposal::Policy if history.decisions().policy() == Some(&self.policy.hash) => {
                Err(Error::input(Code::I86, "this policy holds already"))
            }
            Proposal::Policy => Ok((Step::of_policy(), self.policy.hash.clone())),
            Proposal::Agreement(it) => {
                check_approvable(history, it, self.today())?;
                Ok((Step::of_agreement(it.partner.as_str()), it.digest()))
            }
            Proposal::Release(id) => {
                plan_of(history, id).map(|it| (id.to_owned(), it)).ok_or_else(|| {
                    Error::input(Code::I64, format!("there is no proposal or release `{id}`"))
                        .remedy("`quorate release propose PRODUCT --period PERIOD` makes one")
                })
            }
            Proposal::Thaw(own) if history.decisions().frozen().any(|it| it == own) => {
                Ok((own.of.clone(), own.hash.clone()))
            }
            Proposal::Thaw(_) => Err(Error::input(Code::I86, "this freeze has ended already")),
        }
    }

    /// Takes a published or held release back: its files are removed, its charge stays. Returns what was withdrawn.
    ///
    /// Guarantee: no superseded release becomes current again. The current release of a month takes those that it
    /// superseded with it, the oldest first, so that this also holds after a crash. An answer takes those that repeat
    /// its figures.
    ///
    /// # Errors
    /// `I64` when it is neither; `I80` for an invalid reason; `A08` for an officer who is not appointed; a fault when its
    /// files cannot be removed: the next command removes them then.
    pub fn withdraw(
        &self,
        release: &str,
        (officer, reason): (&Officer, &str),
    ) -> Result<Vec<String>> {
        let reason = checked(reason)?;
        let mut ledger = self.open_ledger()?;
        check_appointed(&ledger.history().decisions().officers, officer)?;
        let own = ledger.history().charges().into_iter().find(
            |it| matches!(&it.state, State::Published(own) | State::Held(own) if own.release == release),
        );
        let own = own.map(|it| it.charge).ok_or_else(|| {
            Error::input(Code::I64, format!("there is no published or held release `{release}`"))
                .remedy("`quorate ledger list` shows them")
        })?;
        crate::run::instalments::check_withdrawable(ledger.history(), &own)?;
        let mut all = superseded_by(ledger.history(), &own, release);
        all.extend(answers_built_on(self.instance, ledger.history(), &own, release));
        all.push((own.id, release.to_owned()));
        for (charge, release) in all.clone() {
            let [by, reason] = [officer.id(), reason].map(str::to_owned);
            let withdrawal = Withdrawal { charge, release, by, reason };
            ledger.withdraw(withdrawal, &self.now()).map_err(|cause| ledger_error(&cause))?;
        }
        remove_withdrawn(self.instance, ledger.history())?;
        Ok(all.into_iter().map(|it| it.1).collect())
    }
}

/// The published releases that would come back if the release of this charge went, with their charges; the oldest first.
///
/// There are none while its month has a later release, or its series an earlier instalment, whose figures it only repeats.
pub(crate) fn superseded_by(
    history: &History,
    own: &Charge,
    release: &str,
) -> Vec<(ChargeId, String)> {
    let mut earlier = versions(history, own, release);
    let is_current = earlier.pop().is_some_and(|(newest, _)| newest.id == own.id);
    let series = |it: &Charge| it.instalment.as_ref().map(|it| it.of.clone());
    let is_repeated =
        |it: &(Charge, String)| own.instalment.is_some() && series(&it.0) == series(own);
    if !is_current || earlier.iter().any(is_repeated) {
        return Vec::new();
    }
    earlier.into_iter().map(|it| (it.0.id, it.1)).collect()
}

/// The later answers that repeat or pool the figures of an answer, with their charges; the newest first, so that a crash
/// leaves none without the answer through which it is found.
fn answers_built_on(
    instance: &Instance,
    history: &History,
    own: &Charge,
    answer: &str,
) -> Vec<(ChargeId, String)> {
    let mut found: Vec<(ChargeId, String)> = Vec::new();
    if !own.subject.is_question() {
        return found;
    }
    let later = history.charges().into_iter().skip_while(|it| it.charge.id != own.id);
    for charged in
        later.filter(|it| it.charge.subject.is_question() && it.charge.period == own.period)
    {
        let State::Published(published) = charged.state else { continue };
        let folder = instance.answers_dir().join(&published.release);
        // An answer that is lost or damaged is served to nobody, and must not hold up a withdrawal.
        let Ok(manifest) = read_manifest(&Machine, &folder, &published.manifest_hash) else {
            continue;
        };
        let mut sources = manifest.extends.iter().chain(&manifest.tops_up);
        if sources.any(|source| source == answer || found.iter().any(|(_, id)| id == source)) {
            found.insert(0, (charged.charge.id, published.release));
        }
    }
    found
}

/// Refuses to approve an agreement that holds already, or one of a public authority that has not tried the twin.
fn check_approvable(history: &History, own: &Agreement, today: jiff::civil::Date) -> Result<()> {
    let partner = own.partner.as_str();
    if history.decisions().agreement(partner) == Some(own.digest().as_str()) {
        return Err(Error::input(Code::I86, format!("the agreement of {partner} holds already")));
    }
    if own.authority && own.terms.twin_evaluated.is_none_or(|it| it > today) {
        let what = format!("{partner}, a public authority, has not evaluated the synthetic twin");
        return Err(Error::policy(Code::A07, what)
            .allowed("`twin_evaluated = DAY` in its agreement, today or earlier")
            .remedy("let it judge the products on a twin first (docs/twin.md)"));
    }
    Ok(())
}

/// The digest of the plan of a proposal, or of a published or held release.
fn plan_of(history: &History, id: &str) -> Option<String> {
    let proposed = history.entries().iter().rev().find_map(|it| match &it.record {
        // Proposals are not signed, so one counts only under the id that its digest gives it.
        Record::Step(step)
            if step.done == Done::Proposed
                && step.of == id
                && step.hash.get(..SHORT).is_some_and(|it| id.ends_with(&format!("-{it}"))) =>
        {
            Some(step.hash.clone())
        }
        _ => None,
    });
    proposed.or_else(|| {
        history.charges().into_iter().find_map(|it| match it.state {
            State::Published(of) | State::Held(of) if of.release == id => Some(it.charge.plan_hash),
            _ => None,
        })
    })
}

/// Removes the files of what was withdrawn, also where a command was killed before it had.
///
/// # Errors
/// A fault when they cannot be removed.
pub(crate) fn remove_withdrawn(instance: &Instance, history: &History) -> Result<()> {
    for entry in history.entries() {
        let Record::Withdrawal(it) = &entry.record else { continue };
        for folder in [instance.releases_dir(), instance.answers_dir(), instance.held_dir()] {
            let path = folder.join(&it.release);
            if Machine.list(&path).is_ok() {
                Machine.remove_folder(&path).map_err(|cause| io_error("remove", &path, &cause))?;
            }
        }
    }
    Ok(())
}
