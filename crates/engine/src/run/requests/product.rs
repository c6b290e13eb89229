//! Releases a product: finds the release that stands, or plans the next one.

use error::Result;
use jiff::civil::Date;
use ledger::disk::Machine;
use ledger::{History, Ledger};
use pages::report;
use planning::plan::PrivatePlan;
use planning::policy::{Approval, Policy};
use publication::{Period, Publication};
use vault::instance::Instance;
use vault::population::Census;
use vault::{Snapshot, Vault};

use super::release::Asked;
use crate::governance::freeze::check_open;
use crate::governance::register::write_missing_proofs;
use crate::publish::{Account, page_of};
use crate::run::budget::allocation::priced;
use crate::run::execution::executor::Figures;
use crate::run::history::earlier::Earlier;
use crate::run::history::pool_basis::pool_basis;
use crate::run::history::series;
use crate::run::instalments;
use crate::run::instalments::{Growth, Next, Series};
use crate::run::passes::counting::Batch;
use crate::run::preparation::grounded;
use crate::run::published::PublishedIndex;
use crate::run::stored::reuse;
use crate::run::{Outcome, Run};
use planning::partner::Partner;

impl Run<'_> {
    /// Releases `product` for `period`, or holds it where officers approve; an existing release of the same days is
    /// returned unchanged. A series is charged once a month, and gets the loaded days that it lacks.
    ///
    /// # Errors
    /// `Error` `P09` code lists that are not those of the series, other `P…` what the policy does not allow, `L…` what the budget or the ledger does not,
    /// `I05` a period that the vault does not hold, a fault when the machine fails. After a full disk,
    /// running again is free. Another fault after the charge may leave it abandoned; running again is then a new charge.
    pub fn product(&self, product: &str, period: Period) -> Result<Outcome> {
        self.product_in(&Batch::default(), product, period)
    }

    /// The same for one of several products, which share their passes over the vault.
    ///
    /// # Errors
    /// As [`Self::product`].
    pub fn product_in(&self, batch: &Batch<'_>, product: &str, period: Period) -> Result<Outcome> {
        batch.begin(product, period);
        self.measure((product, period), None, batch).and_then(|it| self.proven(it))
    }

    /// Measures `product` again for `period`, as a new charge; the release supersedes the current one, for this reason.
    ///
    /// # Errors
    /// `I80` for an invalid reason; as [`Self::product`].
    pub fn correct(&self, product: &str, period: Period, reason: &str) -> Result<Outcome> {
        self.measure(
            (product, period),
            Some(crate::governance::reason::checked(reason)?),
            &Batch::default(),
        )
        .and_then(|it| self.proven(it))
    }

    /// Passes on the result of a publication once its folder has its proof.
    pub(crate) fn proven<T>(&self, published: T) -> Result<T> {
        write_missing_proofs(self.instance).map(|()| published)
    }

    pub(crate) fn measure(
        &self,
        (product, period): (&str, Period),
        correction: Option<&str>,
        batch: &Batch<'_>,
    ) -> Result<Outcome> {
        let interrupted = self.sealed_result();
        let (ledger, fresh) = (self.open_ledger()?, correction.is_some());
        check_open(self.instance, ledger.history(), "operator")?;
        // People who objected during the wait are not counted.
        let (_reading, vault) = self.vault()?;
        let snapshot = &vault.snapshot(period)?;
        let (releases, history) = (self.instance.releases_dir(), ledger.history());
        let index = PublishedIndex { disk: &Machine, releases: &releases, history };
        let own = self.policy.product(product)?.product;
        let sealed = if own.is_series() { self.drawable(&vault, snapshot)? } else { Vec::new() };
        // A release stands even if the policy has changed: a second measurement must be requested explicitly.
        // A correction that a full disk interrupted has just been published, and is not measured once more.
        if (!fresh || interrupted.is_some())
            && let Some(publication) =
                self.standing_release(history, (&vault, snapshot), product)?
            && (!fresh || interrupted.as_ref() == Some(&publication.manifest.id))
        {
            return Ok(Outcome::stored(publication));
        }
        let plan = self.planned(history, snapshot, (product, fresh))?;
        if let Some(waiting) = self.waiting_for(history, &vault, &plan)? {
            return waiting.outcome(self.instance);
        }
        let next = plan.is_series().then(|| instalments::next(&index, (&plan, fresh), &sealed));
        let growth = match next.transpose()? {
            Some(Next::Stands(publication)) => return Ok(Outcome::stored(*publication)),
            Some(Next::Grow(growth)) => {
                let mut baselines = instalments::baselines(
                    &index,
                    &vault,
                    (self.policy.product(product)?, period),
                )?;
                if !self.policy.lists_hidden_cells() {
                    baselines.months.extend(growth.earlier.clone());
                }
                Some(Box::new(Growth { baselines, ..*growth }))
            }
            None => None,
        };
        // Officers saw the days of a plan when it was proposed.
        if self.policy.approval == Approval::None {
            self.check_days(product, snapshot)?;
        }
        if growth.as_ref().is_none_or(|it| it.series.is_none()) {
            self.check_calendar(history, self.policy.product(product)?, period)?;
        }
        let public = Partner { name: "public".to_owned(), ..Partner::operator() };
        self.release_product(
            (&vault, snapshot),
            (plan, growth),
            ledger,
            (&public, correction.unwrap_or_default(), batch),
        )
    }

    /// Releases the plan of a product with its population figures and its page, for a partner and a reason.
    pub(crate) fn release_product(
        &self,
        (vault, snapshot): (&Vault, &Snapshot),
        (plan, growth): (PrivatePlan, Option<Box<Growth>>),
        ledger: Ledger,
        (partner, reason, batch): (&Partner, &str, &Batch<'_>),
    ) -> Result<Outcome> {
        let (census, page) =
            (self.census_for(vault, snapshot, &plan)?, self.page_of_product(vault, snapshot)?);
        let asked = Asked { partner, census, page: Some(&page), reason, growth, batch };
        self.release((vault, snapshot), plan, ledger, asked)
    }

    /// The census that weights a plan, and the first month whose residents may be held against it.
    pub(crate) fn census_for(
        &self,
        vault: &Vault,
        snapshot: &Snapshot,
        plan: &PrivatePlan,
    ) -> Result<Option<(Census, Period)>> {
        let period = plan.period;
        // The residents of a month are published after it, so its series takes the newest of the 13 months before.
        let since = if plan.is_series() {
            (0..13).try_fold(period, |month, _| month.before())?
        } else {
            self.residents_since(period)
        };
        Ok(vault.population()?.map(|it| (it.census(&snapshot.geography), since)))
    }

    /// What writes `report.html` of a month's releases.
    pub(crate) fn page_of_product(
        &self,
        vault: &Vault,
        snapshot: &Snapshot,
    ) -> Result<impl Fn(Figures<'_>, &History) -> String> {
        let (period, names) = (snapshot.period, vault.names()?);
        Ok(move |Figures { release, weighted, files }: Figures<'_>, history: &History| {
            let title = format!("{} {period}", release.manifest.product);
            let account = Account {
                instance: &self.instance.config.name,
                program: self.program,
                policy: self.policy,
                history,
                sites: &snapshot.sites,
                synthetic: self.instance.config.synthetic,
                grounds: vault.grounds(period),
                truth: None,
                names: &names,
            };
            let releases = std::slice::from_ref(release);
            report::render(&page_of(
                &|file| files.read(file),
                &title,
                releases,
                weighted.as_slice(),
                account,
            ))
        })
    }

    /// The release of a product that covers the loaded days already.
    pub(crate) fn standing_release(
        &self,
        history: &History,
        (vault, snapshot): (&Vault, &Snapshot),
        product: &str,
    ) -> Result<Option<Publication>> {
        let (releases, period) = (self.instance.releases_dir(), snapshot.period);
        let index = PublishedIndex { disk: &Machine, releases: &releases, history };
        let own = self.policy.product(product)?.product;
        if own.is_series() {
            return instalments::standing(
                &index,
                (product, period),
                &self.drawable(vault, snapshot)?,
            );
        }
        let (days, state) = (snapshot.about(own.view, None), vault.record(period).named_state);
        index.of_days((product, period, own.view), &days, state.as_ref())
    }

    /// Refuses a month with too few days or a doubtful one, unless that is accepted.
    pub(crate) fn check_days(&self, product: &str, snapshot: &Snapshot) -> Result<()> {
        if self.partial {
            return Ok(());
        }
        let own = self.policy.product(product)?;
        if !own.product.is_series() {
            grounded::check_decided(
                &Vault::open(self.instance)?,
                own.product.view,
                snapshot.period,
            )?;
        }
        grounded::check_days((own, self.policy.approval), snapshot, self.today())
    }

    /// The plan of a snapshot's current release, or of the next one.
    pub(crate) fn planned(
        &self,
        history: &History,
        snapshot: &Snapshot,
        (product, fresh): (&str, bool),
    ) -> Result<PrivatePlan> {
        let policy = priced(
            (self.instance, self.policy, history),
            snapshot.period,
            fresh.then_some(product),
        )?;
        self.planned_at(&policy, (history, snapshot), (product, fresh))
    }

    /// The same with the prices of the month's `policy`.
    pub(crate) fn planned_at(
        &self,
        policy: &Policy,
        (history, snapshot): (&History, &Snapshot),
        (product, fresh): (&str, bool),
    ) -> Result<PrivatePlan> {
        if planning::product::named(product)?.is_series() {
            let plan = policy.plan(product, snapshot, None)?;
            if fresh || Series::of(history, product, plan.period).is_none() {
                grounded::check(self.instance, self.policy.product(product)?, (&plan, snapshot))?;
            }
            return instalments::current(history, &plan, fresh);
        }
        let earlier = Earlier::of(self.instance, history, product);
        let about = snapshot.about(planning::product::named(product)?.view, None);
        let earlier = earlier.weighing(snapshot.period, &about, self.policy.weights_every)?;
        let pools = pool_basis(self.instance, policy, history, product, snapshot.period)?;
        let plan = policy.plan_with_pools(product, snapshot, earlier.as_ref(), pools.as_ref())?;
        let releases = self.instance.releases_dir();
        let index = PublishedIndex { disk: &Machine, releases: &releases, history };
        if fresh || index.newest(&plan)?.is_none() {
            grounded::check(self.instance, self.policy.product(product)?, (&plan, snapshot))?;
        }
        index.current(&plan, fresh)
    }
}

/// Says whether a plan would be refused because its code lists are not those of its series.
///
/// # Errors
/// `P09` in that case; a fault when an earlier release differs from what was published.
pub fn check_series(instance: &Instance, history: &History, plan: &PrivatePlan) -> Result<()> {
    let releases = instance.releases_dir();
    let index = PublishedIndex { disk: &Machine, releases: &releases, history };
    series::check(plan, Vault::open(instance)?.list_version_of(plan.period), &index)
}

/// The current release for the days of a plan, or of its series: releasing it again charges nothing.
///
/// # Errors
/// A fault when it differs from what was published.
pub fn stands(
    instance: &Instance,
    history: &History,
    plan: &PrivatePlan,
) -> Result<Option<String>> {
    let releases = instance.releases_dir();
    let index = PublishedIndex { disk: &Machine, releases: &releases, history };
    if let Some(series) = Series::of(history, plan.subject.name(), plan.period) {
        return Ok(series.newest().filter(|_| series.is_open).map(|it| it.release.clone()));
    }
    let state = reuse::named_state(instance, history, plan)?;
    let own = (plan.subject.name(), plan.period, plan.view);
    Ok(index.of_days(own, &plan.snapshot, state.as_ref())?.map(|it| it.manifest.id))
}

/// Says whether a release of a product would be refused because too little of it was loaded.
///
/// # Errors
/// `I53` in that case; a fault when the vault cannot be read.
pub fn check_grounded(
    instance: &Instance,
    policy: &Policy,
    plan: &PrivatePlan,
    snapshot: &Snapshot,
    today: Date,
) -> Result<()> {
    let own = policy.product(plan.subject.name())?;
    grounded::check(instance, own, (plan, snapshot))?;
    grounded::check_days((own, policy.approval), snapshot, today)
}
