//! Hands a plan to the executor, with all that its release needs.

use std::sync::Arc;
use std::time::Instant;

use error::{Code, Error, Result};
use ledger::disk::Machine;
use ledger::{ChargeRequest, History, Ledger, PlanHash};
use measurement::count::{Sealed, Stage};
use planning::plan::PrivatePlan;
use privacy::SystemEntropy;
use publication::Period;
use vault::keys::BoundingSecret;
use vault::population::Census;
use vault::{Snapshot, Vault};

use crate::governance::rules;
use crate::run::execution::executor::{Executor, Figures, Page};
use crate::run::instalments::Growth;
use crate::run::passes::counting::{Batch, Counter};
use crate::run::preparation::outages;
use crate::run::preparation::zone_masts;
use crate::run::{Outcome, Run};
use planning::partner::Partner;
use planning::party::Who;

/// Gives the exact aggregates of a plan; none if the count stopped.
type Count<'counter> = &'counter dyn Fn(&PrivatePlan, Stage) -> Result<Option<Sealed>>;

impl Run<'_> {
    /// Passes a plan to the release executor.
    pub(crate) fn release(
        &self,
        (vault, snapshot): (&Vault, &Snapshot),
        plan: PrivatePlan,
        ledger: Ledger,
        mut asked: Asked<'_>,
    ) -> Result<Outcome> {
        let (growth, asked_page) = (asked.growth.take(), asked.page);
        self.execute((vault, snapshot), &plan.clone(), ledger, asked, |executor, request, count| {
            // The page is made last, so that a release is published on a tick too, however long its noise took.
            let begun = Instant::now();
            let page = |release: Figures<'_>, history: &History| {
                let text = asked_page.map_or_default(|page| page(release, history));
                (self.pace)(begun);
                text
            };
            executor.release_days(
                (plan, growth.as_deref()),
                request,
                count,
                asked_page.and(Some(&page)),
            )
        })
    }

    /// Gives `work` the executor of a plan, the request for its charge, and what counts it.
    pub(crate) fn execute<T>(
        &self,
        (vault, snapshot): (&Vault, &Snapshot),
        plan: &PrivatePlan,
        ledger: Ledger,
        asked: Asked<'_>,
        work: impl FnOnce(&mut Executor<'_>, ChargeRequest, Count<'_>) -> Result<T>,
    ) -> Result<T> {
        let hash = plan.hash()?;
        let mut request = self.request((plan, snapshot), hash, &asked.partner.name)?;
        // Whatever is measured for a partner comes out of its share, and is kept from everybody else.
        if matches!(asked.partner.who, Who::Party(_)) {
            request.subject = ledger::Subject::Question;
        }
        let secret = BoundingSecret::of(self.instance, snapshot.period)?;
        let key = secret.for_plan(&hash);
        let mut entropy =
            SystemEntropy::new().map_err(|cause| Error::fault_from(Code::F07, cause))?;
        let attached = if plan.is_question() { Vec::new() } else { self.evidence()?.files() };
        let mut executor = Executor {
            calibrated: self.calibrated(ledger.history(), (plan, snapshot))?,
            attached: &attached,
            market_shares: self
                .policy
                .product(plan.subject.name())
                .ok()
                .map(|it| &it.market_shares),
            disk: Arc::new(Machine),
            ledger,
            releases: self.instance.published_dir(&request.subject),
            reserve: self.policy.reserve,
            allowance: asked.partner.allowance,
            code_hash: self.code_hash,
            census: asked.census,
            weighers: Arc::clone(&asked.batch.weighers),
            missing: snapshot.missing(plan.view),
            places: snapshot.places(plan.view),
            outages: outages::Lost::of(vault, snapshot, plan)?,
            // Later questions refer to the cells of an answer by their positions.
            lists_hidden: self.policy.lists_hidden_cells(),
            web: plan
                .passes()
                .iter()
                .any(|pass| pass.view.is_of_web())
                .then(|| vault.web_method(plan.period, &snapshot.sites)),
            markings: vault.manifest().exclusions.markings(),
            locale: vault.locale_entries(&snapshot.geography, plan.period),
            days_of_night_homes: (!plan.is_question()
                && measurement::count::reads_night_homes(plan, snapshot))
            .then_some(snapshot.stays.days.len()),
            masts: zone_masts::of(plan, snapshot)?,
            synthetic: self.instance.config.synthetic,
            records: snapshot.homes.clone(),
            clock: self.clock,
            entropy: &mut entropy,
            approval: self.policy.approval,
            reason: asked.reason,
            rules: &|history: &History| {
                vault.check_exclusions()?;
                self.check_evidence()?;
                rules::due(self, history)
            },
        };
        let calibrates =
            plan.calibration_rho().filter(|_| executor.calibrated.stage().is_of_learning());
        let (batch, due) = (asked.batch, request.cost.into());
        let counter = Counter { run: self, batch, vault, snapshot, key, due, calibrates };
        work(&mut executor, request, &|plan, stage| counter.count(plan, &stage))
    }

    pub(crate) fn request(
        &self,
        (plan, snapshot): (&PrivatePlan, &Snapshot),
        hash: [u8; 32],
        partner: &str,
    ) -> Result<ChargeRequest> {
        Ok(ChargeRequest {
            plan: PlanHash(hash),
            subject: plan.subject.clone(),
            period: plan.period.to_string(),
            snapshot: plan.snapshot.clone(),
            partner: partner.to_owned(),
            cost: plan.cost()?,
            caps: self.policy.caps,
            strata: plan.strata(snapshot),
        })
    }
}

/// What a plan is released for, and what accompanies its cells.
pub(crate) struct Asked<'asked> {
    pub(crate) partner: &'asked Partner,
    pub(crate) census: Option<(Census, Period)>,
    /// None for a question.
    pub(crate) page: Option<Page<'asked>>,
    /// Why a product is measured again; empty when it is not.
    pub(crate) reason: &'asked str,
    /// The days that are drawn, if the plan is a series.
    pub(crate) growth: Option<Box<Growth>>,
    /// The products that follow it.
    pub(crate) batch: &'asked Batch<'asked>,
}

impl<'asked> Asked<'asked> {
    pub(crate) const fn without_page(
        partner: &'asked Partner,
        batch: &'asked Batch<'asked>,
    ) -> Self {
        Self { partner, census: None, page: None, reason: "", growth: None, batch }
    }
}
