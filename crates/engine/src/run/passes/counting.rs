//! Counts for the executor; products that are released one after another share their passes over the vault.
//!
//! Whenever a count is needed, those of later products that can be foreseen are made with it, and wait in memory. A count
//! that depends on a calibration, on coarse totals or on the figures that choose its pools is foreseen only once these are drawn.
//! Guarantee: a count that waited is used once, and only for the same plan, key, stage and state of the vault. So each
//! product is admitted, charged and drawn as if it were alone. What is foreseen follows from policy, ledger and declared days.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use error::{Error, Result};
use ledger::History;
use measurement::count::{
    Effort, Sealed, Stage, count_all, count_all_on, count_all_with, reads_night_homes, tables_of,
};
use planning::plan::PrivatePlan;
use planning::policy::{Approval, Facts, Policy};
use privacy::{BoundingKey, Budget, Rho};
use publication::{Period, View};
use vault::instance::Instance;
use vault::keys::BoundingSecret;
use vault::manifest::Manifest;
use vault::shelf::Shelf;
use vault::workers::Workers;
use vault::{Snapshot, Vault};

use super::incident;
use crate::run::Run;
use crate::run::budget::allocation;
use crate::run::history::pool_basis;
use crate::run::preparation::calibration;
use crate::run::preparation::weighers::Weighers;

/// Hears how many people a pass has read, and how many there are.
pub type Progress<'own> = &'own (dyn Fn(u64, u64) + Sync);

/// Products that are about to be released in this order, with [`Run::product_in`].
pub struct Batch<'own> {
    state: RefCell<State>,
    progress: Progress<'own>,
    pub(crate) weighers: Arc<Weighers>,
}

#[derive(Default)]
struct State {
    /// The products that have not begun.
    later: Vec<(String, Period)>,
    /// The vault in which the waiting counts were made.
    vault: Option<Manifest>,
    waiting: Vec<(Name, Sealed)>,
    passes: usize,
}

/// Everything that decides a count, beside the vault.
#[derive(Clone, PartialEq)]
struct Name {
    product: (String, Period),
    /// The digest of the plan that is counted.
    plan: [u8; 32],
    /// The bounding key, which follows from the plan that is paid.
    key: [u8; 16],
    stage: Stage,
}

impl Name {
    fn of(plan: &PrivatePlan, key: [u8; 16], stage: &Stage) -> Result<Self> {
        let matters = stage.is_of_learning() || Stage::matters_to(plan);
        let stage = if matters { stage.clone() } else { Stage::default() };
        let product = (plan.subject.name().to_owned(), plan.period);
        Ok(Self { product, plan: plan.hash()?, key, stage })
    }
}

impl Default for Batch<'_> {
    fn default() -> Self {
        Self::of([], &|_, _| ())
    }
}

impl<'own> Batch<'own> {
    /// These products, each for a period.
    pub fn of<'name>(
        products: impl IntoIterator<Item = (&'name str, Period)>,
        progress: Progress<'own>,
    ) -> Self {
        let later = products.into_iter().map(|it| (it.0.to_owned(), it.1)).collect();
        let state = RefCell::new(State { later, ..State::default() });
        Self { state, progress, weighers: Arc::default() }
    }

    /// How often the vault was read for them so far.
    #[must_use]
    pub fn passes(&self) -> usize {
        self.state.borrow().passes
    }

    /// Forgets the products before this one, and what waits for them.
    pub(crate) fn begin(&self, product: &str, period: Period) {
        let (State { later, waiting, .. }, own) =
            (&mut *self.state.borrow_mut(), (product.to_owned(), period));
        later.drain(..later.iter().position(|it| *it == own).map_or(0, |it| it + 1));
        waiting.retain(|it| it.0.product == own || later.contains(&it.0.product));
    }
}

/// The counts of one release.
pub(crate) struct Counter<'own> {
    pub run: &'own Run<'own>,
    pub batch: &'own Batch<'own>,
    pub vault: &'own Vault,
    pub snapshot: &'own Snapshot,
    /// The bounding key of its plan.
    pub key: [u8; 16],
    /// What its plan costs; nothing once it has counted, since the charge follows the first count.
    pub due: Cell<Budget>,
    /// The price of its calibration, if it measures one.
    pub calibrates: Option<Rho>,
}

/// A plan to count.
type Job = (PrivatePlan, Name);

/// Which values of the model the plans that come next will be counted with.
#[derive(Clone, Copy)]
enum Outlook<'stage> {
    Published,
    /// Those that this release has just drawn.
    Drawn(&'stage Stage),
    Unknown,
}

impl Counter<'_> {
    /// The exact aggregates of a plan; `None` for a question whose count stopped twice.
    pub fn count(&self, plan: &PrivatePlan, stage: &Stage) -> Result<Option<Sealed>> {
        let counted = self.count_or_take(plan, stage);
        self.due.set(Budget::ZERO);
        counted
    }

    /// Every population figure rests on the residents, so these also measure who consented.
    fn with_consent(&self, plan: &PrivatePlan, sealed: Sealed) -> Result<Sealed> {
        let has_consent = |columns: BTreeSet<String>| columns.contains("consent_vas");
        if plan.properties().is_base_of_weights
            && self.vault.attributes(plan.period).is_none_or(has_consent)
        {
            return sealed.with_consent(self.vault, self.snapshot);
        }
        Ok(sealed)
    }

    fn count_or_take(&self, plan: &PrivatePlan, stage: &Stage) -> Result<Option<Sealed>> {
        let (run, own) = (self.run, [(plan.clone(), Name::of(plan, self.key, stage)?)]);
        // The residents have more to count, and that too must end on a tick.
        if let Some(sealed) =
            self.waiting(&own[0].1).filter(|_| !plan.properties().is_base_of_weights)
        {
            return Ok(Some(sealed));
        }
        let workers = Workers::of(run.instance)?;
        let alone = |limit| Ok(self.pass(workers.as_ref(), &own, limit)?.swap_remove(0));
        let begun = Instant::now();
        let counted = if plan.is_question() {
            incident::patient(run, plan, || alone(Some(run.policy.questions.time_limit())))
        } else {
            // What is wrong with a later product is told when its turn comes.
            let shared = self.with_later(workers.as_ref(), (&own[0], stage));
            shared
                .map_or_else(|| alone(None), Ok)
                .and_then(|sealed| self.with_consent(plan, sealed))
                .map(Some)
        };
        drop(workers);
        // Its duration depends on the data, and the charge that follows is observable (privacy model §12).
        (run.pace)(begun);
        counted
    }

    /// Takes the count of this name, if it waits and the vault is still the same.
    fn waiting(&self, name: &Name) -> Option<Sealed> {
        let State { vault, waiting, .. } = &mut *self.batch.state.borrow_mut();
        if vault.as_ref() != Some(self.vault.manifest()) {
            waiting.clear();
        }
        Some(waiting.swap_remove(waiting.iter().position(|it| it.0 == *name)?).1)
    }

    /// Counts a plan together with later ones; `None` if there are none, or that fails.
    fn with_later(
        &self,
        workers: Option<&Workers<'_>>,
        (own, stage): (&Job, &Stage),
    ) -> Option<Sealed> {
        let mut jobs = vec![own.clone()];
        jobs.extend(self.foreseen(&own.0, stage).unwrap_or_default());
        let counted = (jobs.len() > 1).then(|| self.pass(workers, &jobs, None))?;
        let mut state = self.batch.state.borrow_mut();
        let mut counted = counted.inspect_err(|_| state.later.clear()).ok()?.into_iter();
        let first = counted.next();
        state.vault = Some(self.vault.manifest().clone());
        state.waiting.extend(jobs.into_iter().skip(1).map(|it| it.1).zip(counted));
        first
    }

    /// The counts that later products will ask for, as far as they are known and read the same tables as `own`.
    fn foreseen(&self, own: &PrivatePlan, stage: &Stage) -> Result<Vec<Job>> {
        let (run, state, period) = (self.run, &mut *self.batch.state.borrow_mut(), own.period);
        let shares = |it: &&(String, Period)| {
            let view = run.policy.product(&it.0).map(|it| it.product.view);
            it.1 == period && view.is_ok_and(|it| share_tables(it, own.view))
        };
        let later: Vec<_> = state.later.iter().filter(shares).collect();
        if later.is_empty() {
            return Ok(Vec::new());
        }
        let (history, secret) = (run.history()?, BoundingSecret::of(run.instance, period)?);
        // A release that is held calibrates no other.
        let drawn = self.calibrates.filter(|_| run.policy.approval == Approval::None);
        let mut outlook = match drawn {
            None => Outlook::Published,
            Some(_) if stage.is_of_learning() => Outlook::Unknown,
            Some(_) => Outlook::Drawn(stage),
        };
        let mut jobs = Vec::new();
        for paid in self.plans(&history, own, &state.later)? {
            if later.iter().all(|it| paid.subject != it.0.as_str()) {
                continue;
            }
            let (key, first) = (secret.for_plan(&paid.hash()?), self.first(&history, &paid)?);
            // A release in between may have changed its price or its pools.
            state.waiting.retain(|(name, _)| {
                name.key == key || name.product != (paid.subject.name().to_owned(), period)
            });
            let is_served =
                drawn.zip(paid.calibration_rho()).is_some_and(|it| calibration::pays(it.0, it.1));
            if first.is_of_learning() && !is_served && run.policy.approval == Approval::None {
                outlook = Outlook::Unknown;
            }
            let is_pending = |product: &str| {
                let mut before = later.iter().take_while(|(name, _)| paid.subject != name.as_str());
                own.subject == product || before.any(|(name, _)| name == product)
            };
            let will_change = pool_basis::awaited_by(run.policy, &paid).is_some_and(is_pending);
            let plan = paid.coarse_totals().unwrap_or(paid);
            let cells = match outlook {
                _ if will_change => None,
                _ if !Stage::matters_to(&plan) => Some(&first),
                Outlook::Drawn(drawn) => Some(drawn),
                Outlook::Published => Some(&first).filter(|first| !first.is_of_learning()),
                Outlook::Unknown => None,
            };
            let learning = Some(&first).filter(|first| first.is_of_learning() && !is_served);
            for stage in learning.into_iter().chain(cells) {
                let name = Name::of(&plan, key, stage)?;
                if state.waiting.iter().all(|it| it.0 != name) {
                    jobs.push((plan.clone(), name));
                }
            }
        }
        Ok(jobs)
    }

    /// The plans of the `later` products of a month. Prices follow from what is left, so each is planned as if `own` and
    /// those before it were paid.
    fn plans(
        &self,
        history: &History,
        own: &PrivatePlan,
        later: &[(String, Period)],
    ) -> Result<Vec<PrivatePlan>> {
        let (policy, period) = (self.run.policy, own.period);
        let mut facts = allocation::facts((self.run.instance, policy, history), period, None)?;
        let pay = |facts: &mut Facts, product: &str, cost: Budget| {
            if facts.paid.insert(policy.product(product)?.product.name) {
                facts.left = facts.left.map(|it| it.saturating_sub(cost));
            }
            Ok::<_, Error>(())
        };
        pay(&mut facts, own.subject.name(), self.due.get())?;
        let mut plans = Vec::new();
        for (product, _) in later.iter().filter(|it| it.1 == period) {
            let priced = policy.allocates().then(|| policy.allocated(period, &facts));
            let Some(plan) = self.plan_of(priced.as_ref().unwrap_or(policy), history, product)
            else {
                continue;
            };
            pay(&mut facts, product, plan.cost()?)?;
            plans.push(plan);
        }
        Ok(plans)
    }

    fn first(&self, history: &History, plan: &PrivatePlan) -> Result<Stage> {
        Ok(self.run.calibrated(history, (plan, self.snapshot))?.stage())
    }

    /// The plan by which a product would be measured now, unless it stands, waits or is refused.
    fn plan_of(&self, policy: &Policy, history: &History, product: &str) -> Option<PrivatePlan> {
        let (run, data) = (self.run, (self.vault, self.snapshot));
        run.standing_release(history, data, product).ok()?.is_none().then_some(())?;
        let plan = run.planned_at(policy, (history, self.snapshot), (product, false)).ok()?;
        let may = if run.policy.approval == Approval::None {
            run.check_days(product, self.snapshot).is_ok()
        } else {
            let hash = ledger::PlanHash(plan.hash().ok()?).to_string();
            history.decisions().approvals(&hash)
                >= crate::governance::life::needed(history, product)
        };
        (may && run.waiting_for(history, self.vault, &plan).ok()?.is_none()).then_some(plan)
    }

    /// One pass, here or on the workers; returns the aggregates of the first job, and of the next ones that fit.
    fn pass(
        &self,
        workers: Option<&Workers<'_>>,
        jobs: &[Job],
        limit: Option<Duration>,
    ) -> Result<Vec<Sealed>> {
        let (instance, snapshot) = (self.run.instance, self.snapshot);
        let (threads, progress) = (instance.config.threads, self.batch.progress);
        let effort = Effort { threads, limit, memory: memory(instance), progress };
        self.batch.state.borrow_mut().passes += 1;
        let plans = jobs.iter().map(|(plan, name)| (plan, name.stage.clone(), name.key));
        // Workers authenticate what they read, and it was verified when it was written for them.
        if let Some(workers) = workers {
            let data = (instance, self.vault, snapshot);
            return count_all_on(workers, data, &plans.collect::<Vec<_>>(), &effort);
        }
        let plans: Vec<_> = plans.map(|it| (it.0, it.1, BoundingKey::from_bytes(it.2))).collect();
        let check = |tables: &[&Path]| self.vault.check_whole(snapshot.period, tables);
        let uses_shelf = plans
            .iter()
            .any(|(plan, ..)| plan.view.is_of_stays() || reads_night_homes(plan, snapshot));
        if uses_shelf
            && let Some(shelf) = Shelf::of(self.vault, snapshot.period, self.run.code_hash)?
        {
            return count_all_with(&shelf, &plans, (snapshot, &effort), &check);
        }
        let tables = jobs.iter().map(|it| tables_of(&it.0, snapshot));
        let tables = tables.collect::<Result<Vec<_>>>()?.concat();
        // The digests are checked on one core while the others count. No count of a damaged table is returned.
        std::thread::scope(|scope| {
            let counting = scope.spawn(|| count_all(&plans, snapshot, &effort));
            check(&tables)?;
            counting.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
        })
    }
}

/// The memory for the counters of one pass: a quarter, since those of earlier passes may still wait, and a release needs room.
pub(crate) fn memory(instance: &Instance) -> usize {
    usize::try_from(instance.config.memory / 4).unwrap_or(usize::MAX)
}

/// Whether two views gain by one pass: both read presence, or both read stays or visits, which crossed views join.
fn share_tables(one: View, other: View) -> bool {
    let joined = |it: View| it.is_of_stays() || it.is_of_web();
    ![one, other].contains(&View::Subscriber) && joined(one) == joined(other)
}
