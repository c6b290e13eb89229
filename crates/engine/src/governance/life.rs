//! The life of each release of a product, as the ledger tells it: proposed → approved → run → held → published →
//! superseded or withdrawn.
//!
//! It follows from the ledger alone, so anybody may see it. Source: governance §6.

use std::collections::{BTreeMap, BTreeSet};

use ledger::{BOTH, Charge, ChargeId, Done, Entry, History, Record, State, Step};
use publication::Days;
use serde::Serialize;

use super::own_releases::{OWN_PRODUCT, ever_published};
use crate::publish::month::standing_parts;
use planning::partner::Partner;
use planning::party::{Party, Who};

/// How far a release has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// Its plan waits for officers.
    Proposed,
    /// Its plan may be run.
    Approved,
    /// Its values wait for an officer.
    Held,
    /// Recipients can read it.
    Published,
    /// A later release of its month replaces it; it can still be read.
    Superseded,
    /// An officer took it back; its charge stays.
    Withdrawn,
    /// It was charged, and has no folder: its run has not ended, or the folder is lost.
    Abandoned,
}

/// A release with all its steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Life {
    /// The id of its proposal, and once it has been run that of the release.
    pub id: String,
    /// Its product.
    pub product: String,
    /// Its month.
    pub period: String,
    /// How far it has come.
    pub stage: Stage,
    /// The digest of its plan.
    pub plan: String,
    /// The days that it covers, in words; none of people, who are of no day, or where the ledger does not say yet.
    pub days: Option<String>,
    /// What it costs each person in ρ; the ledger has it from the charge on.
    pub rho: Option<String>,
    /// The same in δ.
    pub delta: Option<String>,
    /// How many officers have approved its plan.
    pub approvals: usize,
    /// How many a proposal needs; 0 once it has been run.
    pub needed: usize,
    /// The current release of its month, where that is another.
    pub superseded_by: Option<String>,
    /// Its steps, the oldest first.
    pub steps: Vec<Taken>,
}

/// One step of a release.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Taken {
    /// The position of its entry in the ledger.
    pub entry: u64,
    /// When.
    pub at: String,
    /// `proposed`, `approved`, `run`, `held`, `checked`, `published`, `superseded`, `withdrawn` or `lost`.
    pub what: &'static str,
    /// Who took it, by an id that names nobody; empty for the program.
    pub by: String,
    /// In which role.
    pub role: String,
    /// Why; may be empty.
    pub reason: String,
    /// The digest of the plan or the manifest that it is about.
    pub hash: String,
}

impl Stage {
    /// Its word.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Proposed => "proposed",
            Self::Approved => "approved",
            Self::Held => "held",
            Self::Published => "published",
            Self::Superseded => "superseded",
            Self::Withdrawn => "withdrawn",
            Self::Abandoned => "abandoned",
        }
    }
}

impl Life {
    /// Whether it has not been run yet.
    #[must_use]
    pub const fn is_proposal(&self) -> bool {
        matches!(self.stage, Stage::Proposed | Stage::Approved)
    }

    /// Whether recipients can read it.
    #[must_use]
    pub const fn is_readable(&self) -> bool {
        matches!(self.stage, Stage::Published | Stage::Superseded)
    }

    /// Its first step of this kind.
    #[must_use]
    pub fn step(&self, what: &str) -> Option<&Taken> {
        self.steps.iter().find(|it| it.what == what)
    }

    fn new(id: String, (product, period): (&str, &str), plan: &str) -> Self {
        Self {
            id,
            product: product.to_owned(),
            period: period.to_owned(),
            stage: Stage::Proposed,
            plan: plan.to_owned(),
            days: None,
            rho: None,
            delta: None,
            approvals: 0,
            needed: 0,
            superseded_by: None,
            steps: Vec::new(),
        }
    }

    /// The digest of what it was last seen as.
    fn seen(&self) -> String {
        self.step("held")
            .or_else(|| self.step("published"))
            .map_or(&self.plan, |it| &it.hash)
            .clone()
    }
}

impl Taken {
    fn of(entry: &Entry, what: &'static str, hash: &str) -> Self {
        let (by, role, reason) = (String::new(), "program".to_owned(), String::new());
        Self {
            entry: entry.place,
            at: entry.at.clone(),
            what,
            by,
            role,
            reason,
            hash: hash.to_owned(),
        }
    }

    fn by(entry: &Entry, what: &'static str, step: &Step) -> Self {
        let (by, role, reason) = (step.by.clone(), step.role.clone(), step.reason.clone());
        Self { by, role, reason, ..Self::of(entry, what, &step.hash) }
    }
}

/// The releases of products in the order of their charges, and then the proposals that have not been run.
#[must_use]
pub fn lives(history: &History) -> Vec<Life> {
    lives_of(history, None)
}

/// [`lives`], and then the releases of every partner's own zones: for the operator alone.
#[doc(hidden)]
#[must_use]
pub fn all_lives(history: &History) -> Vec<Life> {
    let of_partners = own_charges(history).into_values().flat_map(|it| lives_of_zones(history, it));
    lives(history).into_iter().chain(of_partners).collect()
}

/// The releases of a partner's own zones that were ever published; none for anybody who is not of a partner.
#[doc(hidden)]
#[must_use]
pub fn own_lives(history: &History, partner: &Partner) -> Vec<Life> {
    let Who::Party(Party { partner: Some(name), .. }) = &partner.who else { return Vec::new() };
    let charges = own_charges(history).remove(name.as_str());
    charges.map_or_default(|it| lives_of_zones(history, it))
}

/// The charges of each partner's own releases.
fn own_charges(history: &History) -> BTreeMap<&str, BTreeSet<ChargeId>> {
    let mut all = BTreeMap::<_, BTreeSet<_>>::new();
    for (charge, _) in ever_published(history) {
        all.entry(charge.partner.as_str()).or_default().insert(charge.id.clone());
    }
    all
}

/// The lives of one partner's own releases, which the ledger has as questions.
fn lives_of_zones(history: &History, charges: BTreeSet<ChargeId>) -> Vec<Life> {
    let runs = lives_of(history, Some(charges)).into_iter().filter(|it| !it.is_proposal());
    runs.map(|it| Life { product: OWN_PRODUCT.to_owned(), ..it }).collect()
}

/// The lives of `only` some charges, or else of all products.
fn lives_of(history: &History, only: Option<BTreeSet<ChargeId>>) -> Vec<Life> {
    let mut all = Lives { only, ..Lives::default() };
    history.entries().iter().for_each(|it| all.enter(it));
    let Lives { mut runs, mut proposals, charges, .. } = all;
    let mut months = BTreeMap::<_, Vec<(&Charge, usize)>>::new();
    for entry in history.entries() {
        if let Record::Charge(charge) = &entry.record
            && let Some(&at) =
                charges.get(&charge.id).filter(|at| runs[**at].stage == Stage::Published)
        {
            months.entry((charge.subject.name(), &charge.period)).or_default().push((charge, at));
        }
    }
    for releases in months.values() {
        let standing = standing_parts(releases, |(charge, _)| charge);
        let successor = standing.first().map(|(_, at)| runs[*at].id.clone());
        for (_, at) in &releases[..releases.len() - standing.len()] {
            (runs[*at].stage, runs[*at].superseded_by) = (Stage::Superseded, successor.clone());
        }
    }
    for life in &mut runs {
        let officers = life.steps.iter().filter(|it| it.what == "approved").map(|it| &it.by);
        life.approvals = officers.collect::<BTreeSet<_>>().len();
    }
    for life in &mut proposals {
        (life.approvals, life.needed) =
            (history.decisions().approvals(&life.plan), needed(history, &life.product));
        if life.approvals >= life.needed {
            life.stage = Stage::Approved;
        }
    }
    runs.extend(proposals);
    runs
}

/// The lives after the entries so far.
#[derive(Default)]
struct Lives {
    only: Option<BTreeSet<ChargeId>>,
    proposals: Vec<Life>,
    runs: Vec<Life>,
    /// The position of each charge in `runs`.
    charges: BTreeMap<ChargeId, usize>,
}

impl Lives {
    fn enter(&mut self, entry: &Entry) {
        match &entry.record {
            Record::Step(step) if step.done == Done::Proposed => self.propose(entry, step),
            Record::Step(step) if step.done == Done::Approved => {
                let mut all = self.proposals.iter_mut().chain(self.runs.iter_mut().rev());
                if let Some(life) = all.find(|it| it.plan == step.hash || it.seen() == step.hash) {
                    let what = if life.plan == step.hash { "approved" } else { "checked" };
                    life.steps.push(Taken::by(entry, what, step));
                }
            }
            Record::Charge(charge) => {
                let is_product = matches!(charge.subject, ledger::Subject::Product(_));
                if self.only.as_ref().map_or(is_product, |it| it.contains(&charge.id)) {
                    self.run(entry, charge);
                }
            }
            Record::Hold(own) => self.release(entry, own, Stage::Held),
            Record::Publication(own) => {
                self.release(entry, own, Stage::Published);
                let Some(correction) = &own.supersedes else { return };
                if let Some(life) = self.runs.iter_mut().find(|it| it.id == correction.release) {
                    let taken = Taken::of(entry, "superseded", &own.manifest_hash);
                    life.steps.push(Taken { reason: correction.reason.clone(), ..taken });
                }
            }
            Record::Withdrawal(own) => {
                let Some(life) = self.of(&own.charge) else { return };
                let (by, role, reason) = (own.by.clone(), "officer".to_owned(), own.reason.clone());
                let taken =
                    Taken { by, role, reason, ..Taken::of(entry, "withdrawn", &life.seen()) };
                life.stage = Stage::Withdrawn;
                life.steps.push(taken);
            }
            Record::Loss(own) => {
                let Some(life) = self.of(&own.charge) else { return };
                let taken =
                    Taken { reason: own.reason.clone(), ..Taken::of(entry, "lost", &life.seen()) };
                life.stage = Stage::Abandoned;
                life.steps.push(taken);
            }
            _ => {}
        }
    }

    fn propose(&mut self, entry: &Entry, step: &Step) {
        // A proposal is named `product-2026-10-digits`.
        let named = step.of.rsplit_once('-').and_then(|it| it.0.split_once('-'));
        let Some(named) = named.filter(|_| self.proposals.iter().all(|it| it.plan != step.hash))
        else {
            return;
        };
        let steps = vec![Taken::by(entry, "proposed", step)];
        self.proposals.push(Life { steps, ..Life::new(step.of.clone(), named, &step.hash) });
    }

    fn run(&mut self, entry: &Entry, charge: &Charge) {
        let proposed = self.proposals.iter().position(|it| it.plan == charge.plan_hash);
        let mut steps = proposed.map_or_default(|at| self.proposals.remove(at).steps);
        steps.push(Taken::of(entry, "run", &charge.plan_hash));
        let (product, period) = (charge.subject.name(), charge.period.as_str());
        self.charges.insert(charge.id.clone(), self.runs.len());
        self.runs.push(Life {
            stage: Stage::Abandoned,
            days: Days::of(&charge.snapshot, period).map(|it| it.to_string()),
            rho: Some(charge.rho.clone()),
            delta: Some(charge.delta.clone()),
            steps,
            ..Life::new(
                format!("{product}-{period}-{}", charge.id),
                (product, period),
                &charge.plan_hash,
            )
        });
    }

    fn release(&mut self, entry: &Entry, own: &ledger::Publication, stage: Stage) {
        let Some(life) = self.of(&own.charge) else { return };
        (life.id, life.stage) = (own.release.clone(), stage);
        life.steps.push(Taken::of(entry, stage.word(), &own.manifest_hash));
    }

    fn of(&mut self, charge: &ChargeId) -> Option<&mut Life> {
        self.runs.get_mut(*self.charges.get(charge)?)
    }
}

/// How many officers approve a release of a product: one, and two while none of it is published.
pub(crate) fn needed(history: &History, product: &str) -> usize {
    let is_known = |it: &ledger::Charged| {
        it.charge.subject == product && matches!(it.state, State::Published(_))
    };
    if history.charged().iter().any(is_known) { 1 } else { BOTH }
}
