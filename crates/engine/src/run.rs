//! Runs the release of a product, or the answer of a question: plan → check → count → charge → draw → write → publish.
//!
//! A release that exists already for the same plan is returned as it is, at no cost. Nothing is
//! charged before the folder can be written and the count is done; nothing is drawn before the
//! charge is durable. Only a plan with coarse totals or a calibration is counted a second time, after its charge.

mod acknowledged;
mod agreements;
mod allocation;
mod answers;
mod approval;
mod calendar;
mod calibration;
mod clock;
mod compare;
mod counting;
mod earlier;
mod effect;
mod evidence;
mod executor;
mod extension;
mod foreseen;
mod freeze;
mod gate;
mod grounded;
mod held;
mod inbox;
mod incident;
mod instalments;
mod life;
mod look_back;
mod loss;
mod officers;
mod outages;
mod owed;
mod own_release;
mod partner;
mod published;
mod ready;
mod receipts;
mod recipients;
mod register;
mod reuse;
mod rules;
mod series;
mod standing;
mod top_up;
pub mod upgrade;
mod weights;
mod zones;

#[cfg(test)]
mod concurrency_tests;
#[cfg(test)]
mod crash;
#[cfg(test)]
mod fixture;
#[cfg(test)]
mod weights_tests;

pub use access::Use;
pub use acknowledged::Acknowledged;
pub use agreements::{Checked, Recipient, agreements};
pub use allocation::{absence, priced};
pub use answers::Answers;
pub use approval::{Approved, Proposal};
pub use calendar::{DueProducts, due_products};
pub use clock::check_not_behind;
pub use compare::{Comparison, compare, compare_all};
pub use counting::Batch;
pub use earlier::Earlier;
pub use effect::{ChangedLimit, PolicyEffect};
use error::Code;
pub use executor::Cost;
pub use extension::Due;
pub use freeze::{Frozen, check_open, freeze, record_freezes};
pub use gate::{Party, Who, of_access};
pub use held::{Compared, Review};
pub use inbox::Inbox;
pub use instalments::Series;
pub use life::{Life, Stage, Taken, lives};
pub use loss::{give_up, go_on, lost};
pub use officers::{Nominee, Roster, Seat};
pub(crate) use owed::{charges_in_span, kept_until};
pub use own_release::{OWN_PRODUCT, own_releases, releases_of_partners};
pub use partner::{Months, Partner, Places};
pub use ready::Seen;
pub use recipients::{Notice, notices};
pub use register::{RegisterReader, keep_witnessed, write_proofs};
pub use rules::PolicyDifference;
pub use standing::Standing;
pub use zones::measurement_of;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Instant;

use jiff::civil::Date;
use ledger::disk::{Machine, Patience};
use ledger::{ChargeRequest, History, Ledger, LedgerError, PlanHash, Reader, Verified};
use privacy::{Budget, Strata, SystemEntropy};
use publication::dimension::Dimension;
use publication::{Days, Manifest, Period, Publication, Weighted};

use self::counting::Counter;
use self::executor::{Executor, Page, Purse};
use self::instalments::{Growth, Next};
use self::published::{Folder, PublishedIndex};
use crate::publish::{Account, overview_weighted, recover};
use error::{Error, Result};
use measurement::count::Counting;
use pages::report;
use planning::plan::PrivatePlan;
use planning::policy::{Approval, Expected, Policy, prior};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;
use vault::keys::{BoundingSecret, checkpoint_signer};
use vault::lock::Reading;
use vault::population::Census;
use vault::{Snapshot, Vault};

/// The program that runs a release.
#[derive(Clone, Copy, Debug)]
pub struct Program<'run> {
    /// Its name and version, for pages.
    pub name: &'run str,
    /// The digest of its code, for manifests and the ledger.
    pub digest: &'run str,
}

/// What to run a release with.
pub struct Run<'run> {
    /// The data folder.
    pub instance: &'run Instance,
    /// What is allowed.
    pub policy: &'run Policy,
    /// Digest of the program.
    pub code_hash: &'run str,
    /// Program and version, for pages.
    pub program: &'run str,
    /// Provides the time of the charge.
    pub clock: &'run dyn Clock,
    /// Called when another command holds the ledger and this one waits for it.
    pub waiting: &'run (dyn Fn() + Sync),
    /// Called with the start time after a step whose duration depends on the data; returns when its end may be
    /// observed.
    pub pace: &'run (dyn Fn(Instant) + Sync),
    /// Reads the ledger.
    pub books: Reader,
    /// What [`Self::ready`] has verified.
    pub seen: Seen,
    /// The facts of answers that were read.
    pub known: Answers,
    /// Whether a product may cover fewer days of its month than the policy asks for, and a series draw doubtful days.
    pub partial: bool,
}

/// What a plan is released for, and what accompanies its cells.
struct Asked<'asked> {
    partner: &'asked Partner,
    census: Option<(Census, Period)>,
    /// None for a question.
    page: Option<Page<'asked>>,
    /// Why a product is measured again; empty when it is not.
    reason: &'asked str,
    /// The days that are drawn, if the plan is a series.
    growth: Option<Box<Growth>>,
    /// The products that follow it.
    batch: &'asked Batch<'asked>,
}

/// A release that can be read.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The release.
    pub publication: Publication,
    /// What was charged now; none when it existed before.
    pub charged: Option<Budget>,
    /// Why it has no population figures; reported only if the release is new.
    pub unweighted: Option<String>,
    /// Whether it waits for an officer: its values are then for those who approved it alone.
    pub held: bool,
}

impl Outcome {
    /// A release that existed before.
    const fn stored(publication: Publication) -> Self {
        Self { publication, charged: None, unweighted: None, held: false }
    }

    /// Whether it existed before: nothing was charged then.
    #[must_use]
    pub const fn existed(&self) -> bool {
        self.charged.is_none()
    }
}

impl<'run> Run<'run> {
    /// A run of `program` that waits for others silently and shows counts at once.
    ///
    /// # Errors
    /// A fault when the key that signs the ledger cannot be read.
    pub fn new(
        instance: &'run Instance,
        policy: &'run Policy,
        program: Program<'run>,
    ) -> Result<Self> {
        Ok(Self {
            instance,
            policy,
            code_hash: program.digest,
            program: program.name,
            clock: &SystemClock,
            waiting: &|| (),
            pace: &|_| (),
            books: books(instance)?,
            seen: Seen::default(),
            known: Answers::default(),
            partial: false,
        })
    }

    /// Releases `product` for `period`, or holds it where officers approve; an existing release of the same days is
    /// returned unchanged. A series is charged once a month, and gets the loaded days that it lacks.
    ///
    /// # Errors
    /// [`Error`] `P09` code lists that are not those of the series, other `P…` what the policy does not allow, `L…` what the budget or the ledger does not,
    /// `I05` a period that the vault does not hold, a fault when the machine fails. A fault after
    /// the charge leaves it in the ledger as abandoned; running again is a new charge.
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
        self.measure((product, period), Some(loss::checked(reason)?), &Batch::default())
            .and_then(|it| self.proven(it))
    }

    /// Passes on the result of a publication once its folder has its proof.
    fn proven<T>(&self, published: T) -> Result<T> {
        write_proofs(self.instance).map(|_| published)
    }

    fn measure(
        &self,
        (product, period): (&str, Period),
        correction: Option<&str>,
        batch: &Batch<'_>,
    ) -> Result<Outcome> {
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
        if !fresh
            && let Some(publication) =
                self.standing_release(history, (&vault, snapshot), product)?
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
                let baselines = instalments::baselines(
                    &index,
                    &vault,
                    (self.policy.product(product)?, period),
                )?;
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
    fn release_product(
        &self,
        (vault, snapshot): (&Vault, &Snapshot),
        (plan, growth): (PrivatePlan, Option<Box<Growth>>),
        ledger: Ledger,
        (partner, reason, batch): (&Partner, &str, &Batch<'_>),
    ) -> Result<Outcome> {
        let (product, period) = (&plan.subject, plan.period);
        let since = self.residents_since(period);
        let census = vault.population()?.map(|it| (it.census(&snapshot.geography), since));
        let (title, names) = (format!("{product} {}", snapshot.period), vault.names()?);
        let page = |(release, weighted): (&Publication, Option<Weighted>), history: &History| {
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
            report::render(&overview_weighted(
                &title,
                std::slice::from_ref(release),
                &[weighted],
                account,
            ))
        };
        let asked = Asked { partner, census, page: Some(&page), reason, growth, batch };
        self.release((vault, snapshot), plan, ledger, asked)
    }

    /// The release of a product that covers the loaded days already.
    fn standing_release(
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

    /// Refuses a month with too few days, unless that is accepted.
    fn check_days(&self, product: &str, snapshot: &Snapshot) -> Result<()> {
        if self.partial {
            return Ok(());
        }
        let own = self.policy.product(product)?;
        grounded::check_days((own, self.policy.approval), snapshot, self.today())
    }

    /// The operator's local day.
    fn today(&self) -> Date {
        self.instance.zone().to_datetime(self.clock.now()).date()
    }

    /// The plan of a snapshot's current release, or of the next one.
    fn planned(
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
    fn planned_at(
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
        let plan = policy.plan(product, snapshot, earlier.as_ref())?;
        let releases = self.instance.releases_dir();
        let index = PublishedIndex { disk: &Machine, releases: &releases, history };
        if fresh || index.newest(&plan)?.is_none() {
            grounded::check(self.instance, self.policy.product(product)?, (&plan, snapshot))?;
        }
        index.current(&plan, fresh)
    }

    /// Answers a question of `partner` out of the reserve; what was asked before is returned as it is, at no cost. One
    /// whose count stopped twice is answered too: its manifest says `unanswered`.
    ///
    /// Guarantee: the same plan has one charge, one draw and the same bytes for everybody who asks.
    ///
    /// # Errors
    /// [`Error`] `A…` as [`Self::allow`], `L06` what the reserve does not allow, `L01` what the caps do not, `P…` what cannot be counted or
    /// drawn, `Q16` where other days are loaded than it was planned on, `I50` where its month is gone; a fault as in
    /// [`Self::product`].
    pub fn question(
        &self,
        plan: &PrivatePlan,
        (partner, fresh): (&Partner, bool),
    ) -> Result<Outcome> {
        if !plan.is_question() {
            return Err(Error::fault(Code::F03, "the plan is not a question"));
        }
        let month = plan.period.to_string();
        self.allow(partner, &Use { question: true, periods: &[&month], ..Use::default() })?;
        // Continue even if the ledger cannot be read now: the check under the writer's lock is definitive.
        if let (false, Ok(Some(publication))) = (fresh, self.answered(plan)) {
            return Ok(Outcome::stored(publication));
        }
        let ledger = self.open_for(partner)?;
        // People who objected during the wait are not counted; a day loaded meanwhile makes it another question.
        let (_reading, vault) = self.vault()?;
        let snapshot = vault.snapshot(plan.period)?;
        for pass in plan.passes() {
            let days = pass.filters.iter().find(|it| it.dimension == Dimension::Day);
            let days = days.map(|it| it.bins.iter().cloned().collect());
            if pass.snapshot != snapshot.about(pass.view, days.as_ref()) {
                return Err(Error::policy(
                    Code::Q16,
                    "days were loaded while the question waited, so it would cover other data",
                )
                .remedy("ask it again; nothing was charged"));
            }
            zones::check_current(&pass, &snapshot)?;
            pass.check_venues(&vault.venues()?)?;
        }
        let releases = self.instance.answers_dir();
        let index =
            PublishedIndex { disk: &Machine, releases: &releases, history: ledger.history() };
        let plan = if fresh {
            index.current(plan, fresh)?
        } else {
            // Under the writer's lock, so that two questions at once do not both measure the same sum.
            let answers = self.answers_in(&index, plan)?;
            match extension::due((plan, &snapshot.homes), &answers, &index)? {
                Due::Plan(plan) => *plan,
                Due::Nothing(publication) => {
                    return Ok(Outcome::stored(*publication));
                }
            }
        };
        let batch = &Batch::default();
        let asked = Asked { partner, census: None, page: None, reason: "", growth: None, batch };
        self.release((&vault, &snapshot), plan, ledger, asked)
    }

    /// The answer of a question that was asked before, if there is one; waits for nobody and charges nothing.
    ///
    /// # Errors
    /// A fault when it differs from what was published, or as [`ledger_error`].
    pub fn answered(&self, plan: &PrivatePlan) -> Result<Option<Publication>> {
        let history = self.history()?;
        let folder = self.instance.answers_dir();
        let index = PublishedIndex { disk: &Machine, releases: &folder, history: &history };
        index.newest(plan)
    }

    /// The days that the same question was last answered for, where other ones were loaded then.
    ///
    /// # Errors
    /// As [`ledger_error`].
    pub fn answered_for(&self, plan: &PrivatePlan) -> Result<Option<Days>> {
        let (history, folder) = (self.history()?, self.instance.answers_dir());
        PublishedIndex { disk: &Machine, releases: &folder, history: &history }.of_other_days(plan)
    }

    /// The current answers about the view, the days and the selection of a plan, the oldest first: their manifests and locations. A lost folder is
    /// reported only to callers who ask for that answer, and blocks no other.
    ///
    /// # Errors
    /// A fault when one differs from what was published, or as [`ledger_error`].
    pub fn answers(&self, plan: &PrivatePlan) -> Result<Vec<(Arc<Manifest>, Folder)>> {
        let (history, folder) = (self.history()?, self.instance.answers_dir());
        self.answers_in(
            &PublishedIndex { disk: &Machine, releases: &folder, history: &history },
            plan,
        )
    }

    /// What remains to be paid for a question over this version of the customer records, given the stored answers; waits for nobody and charges nothing.
    ///
    /// # Errors
    /// As [`Self::answers`].
    pub fn due(&self, plan: &PrivatePlan, records: &str) -> Result<Due> {
        let (history, folder) = (self.history()?, self.instance.answers_dir());
        let index = PublishedIndex { disk: &Machine, releases: &folder, history: &history };
        extension::due((plan, records), &self.answers_in(&index, plan)?, &index)
    }

    /// Refuses questions of a period that would together cost anybody more than its reserve or the partner has left.
    ///
    /// # Errors
    /// [`Error`] `L06` or `L07` then; as [`ledger_error`].
    pub fn affords(&self, period: Period, dues: &[Cost<'_>], partner: &Partner) -> Result<()> {
        let (history, month) = (self.history()?, period.to_string());
        let (reserve, share) = (self.policy.reserve, (partner.name.as_str(), partner.allowance));
        let mut purses =
            dues.iter().map(|it| Purse { history: &history, period: &month, strata: it.1 });
        let refused = purses.find_map(|it| Some((it.afford(dues, reserve, share).err()?, it)));
        let Some((refused, purse)) = refused else { return Ok(()) };
        let left = self.policy.questions.affordable(purse.left(reserve, share), reserve);
        let elsewhere = if history.has_strata(&month) { self.elsewhere(&purse, share) } else { "" };
        Err(refused.remedy(format!(
            "ask for fewer tables or sums, or for lower accuracy (quorate.within). The month still pays for: {left}.{elsewhere} \
             Repeated questions are free; nothing was charged"
        )))
    }

    /// What a refusal says of other areas, in a month in which some areas paid apart.
    fn elsewhere(&self, purse: &Purse<'_>, share: (&str, Option<Budget>)) -> &'static str {
        let vault = Vault::open(self.instance).ok();
        let Some(record) = vault.as_ref().and_then(|it| it.manifest().periods.get(purse.period))
        else {
            return "";
        };
        let unasked = Strata { homes: record.homes.clone(), codes: BTreeSet::new() };
        let (other, reserve) = (Purse { strata: Some(&unasked), ..*purse }, self.policy.reserve);
        let charges =
            purse.history.charges().into_iter().filter(|it| it.charge.period == purse.period);
        if other.left(reserve, share) != purse.left(reserve, share) {
            " A question about the residents of other areas may have more left."
        } else if charges.filter_map(|it| it.charge.strata).any(|it| it.homes != record.homes) {
            " People may have moved with a new customer record, so earlier questions about one area now count for all."
        } else {
            ""
        }
    }

    /// What is left of the reserve of a period to a partner, for questions about the people of `strata` or about everybody.
    ///
    /// # Errors
    /// As [`ledger_error`].
    pub fn left(
        &self,
        (period, strata): (Period, Option<&Strata>),
        partner: &Partner,
    ) -> Result<Budget> {
        let (history, month) = (self.history()?, period.to_string());
        let purse = Purse { history: &history, period: &month, strata };
        Ok(purse.left(self.policy.reserve, (&partner.name, partner.allowance)))
    }

    /// The question with its cells weighed by the newest release of its view, if the partner may read all of that; it costs the same.
    ///
    /// # Errors
    /// A fault when that release differs from what was published, or as [`ledger_error`].
    pub fn weighed(&self, plan: &PrivatePlan, partner: &Partner) -> Result<PrivatePlan> {
        let reads_all = partner.places.is_none() && partner.authority.is_none();
        let product = planning::product::ALL.into_iter().find(|it| it.view == plan.view);
        let Some(product) = product.filter(|_| reads_all && prior::table(plan).is_some()) else {
            return Ok(plan.clone());
        };
        let history = self.history()?;
        let newest = match Earlier::of(self.instance, &history, product.name).newest(plan.period) {
            // A lost release blocks no question.
            Err(cause) if cause.code() == Code::F21 => None,
            newest => newest?,
        };
        let is_open = |it: &Publication| {
            let wanted = Use {
                products: &[product.name],
                periods: &[&it.manifest.period],
                ..Use::default()
            };
            self.allow(partner, &wanted).is_ok()
        };
        let Some(release) = newest.filter(is_open) else { return Ok(plan.clone()) };
        let (census, policy) = (Vault::open(self.instance)?.population()?, self.policy);
        let population =
            Expected::new(prior::ANY_SIZE, &policy.geography, census.as_ref(), &policy.coverage);
        Ok(prior::weighed(plan, &release, &population).unwrap_or_else(|| plan.clone()))
    }

    /// The ledger as it is now.
    ///
    /// # Errors
    /// As [`ledger_error`].
    pub fn history(&self) -> Result<Arc<History>> {
        let history = self.books.read().map_err(|cause| ledger_error(&cause))?;
        loss::check_there(self.instance, &history)?;
        Ok(history)
    }

    /// The current vault; no file is removed from it until the first returned value is dropped.
    fn vault(&self) -> Result<(Reading, Vault)> {
        let reading = Reading::begin(self.instance)?;
        Ok((reading, Vault::open(self.instance)?))
    }

    /// Passes a plan to the release executor.
    fn release(
        &self,
        (vault, snapshot): (&Vault, &Snapshot),
        plan: PrivatePlan,
        ledger: Ledger,
        asked: Asked<'_>,
    ) -> Result<Outcome> {
        let hash = plan.hash()?;
        let mut request = self.request((&plan, snapshot), hash, &asked.partner.name)?;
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
            calibrated: self.calibrated(ledger.history(), (&plan, snapshot))?,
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
            missing: snapshot.missing(plan.view),
            places: snapshot.places(plan.view),
            outages: outages::Lost::of(vault, snapshot, &plan)?,
            synthetic: self.instance.config.synthetic,
            records: snapshot.homes.clone(),
            clock: self.clock,
            entropy: &mut entropy,
            approval: self.policy.approval,
            reason: asked.reason,
            rules: &|history: &History| {
                self.check_evidence()?;
                rules::due(self, history)
            },
        };
        let calibrates =
            plan.calibration_rho().filter(|_| executor.calibrated.first() == Counting::Thinning);
        let counter = Counter { run: self, batch: asked.batch, vault, snapshot, key, calibrates };
        let count = |plan: &PrivatePlan, counting| counter.count(plan, counting);
        // The page is made last, so that a release is published on a tick too, however long its noise took.
        let begun = Instant::now();
        let page = |release: (&Publication, Option<Weighted>), history: &History| {
            let text = asked.page.map(|it| it(release, history)).unwrap_or_default();
            (self.pace)(begun);
            text
        };
        executor.release_days(
            (plan, asked.growth.as_deref()),
            request,
            count,
            asked.page.and(Some(&page)),
        )
    }

    /// [`Self::recover`], unless another command holds the ledger now, or the clock may be wrong.
    ///
    /// # Errors
    /// As that.
    pub fn recover_unless_busy(&self) -> Result<()> {
        match self.open_with(Patience::None) {
            Err(cause) if [Code::L11, Code::I82].contains(&cause.code()) => Ok(()),
            opened => opened.map(drop).and_then(|()| self.recover()),
        }
    }

    /// Opens the ledger for writing and recovers what a killed command left; waits until no other command holds it.
    fn open_ledger(&self) -> Result<Ledger> {
        self.catch_up(hold_ledger(self.instance, self.waiting)?)
    }

    /// The same with this patience; `L11` when it is used up.
    fn open_with(&self, patience: Patience) -> Result<Ledger> {
        self.catch_up(hold_ledger_with(self.instance, patience)?)
    }

    /// Completes what other commands left for the ledger's next writer.
    fn catch_up(&self, mut ledger: Ledger) -> Result<Ledger> {
        clock::check(self.instance, ledger.history(), self.clock)?;
        freeze::record(self.instance, &mut ledger, self.clock)?;
        approval::remove_withdrawn(self.instance, ledger.history())?;
        for folder in [self.instance.releases_dir(), self.instance.answers_dir()] {
            recover(&Machine, &folder, ledger.history())?;
        }
        held::recover(self.instance, ledger.history())?;
        Ok(ledger)
    }

    /// The present minute, as the ledger records it.
    fn now(&self) -> String {
        executor::minute(self.clock).to_string()
    }

    fn request(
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

/// What is left of a period for releases: questions have a separate reserve.
#[must_use]
pub fn left_for_products(history: &History, period: Period, policy: &Policy) -> Budget {
    let period = period.to_string();
    let caps = executor::caps_of_products(history, &period, (policy.caps, policy.reserve));
    let year = policy.caps_year.map(|it| history.year(&period, [policy.caps, it], None).left());
    history.accountant(&period, caps, None).left().least(year.unwrap_or(Budget::MAX))
}

/// Says whether a plan would be refused because its code lists are not those of its series.
///
/// # Errors
/// `P09` in that case; a fault when an earlier release differs from what was published.
pub fn check_series(instance: &Instance, history: &History, plan: &PrivatePlan) -> Result<()> {
    let releases = instance.releases_dir();
    let index = PublishedIndex { disk: &Machine, releases: &releases, history };
    series::check(plan, &index)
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

/// The ledger of a data folder, for reading now.
///
/// # Errors
/// As [`ledger_error`].
pub fn read_ledger(instance: &Instance) -> Result<Arc<History>> {
    let history = books(instance)?.read().map_err(|cause| ledger_error(&cause))?;
    loss::check_there(instance, &history)?;
    Ok(history)
}

/// The ledger as its one writer: nothing else is charged or published until it is dropped. Calls `waiting` before it
/// waits for another writer.
///
/// # Errors
/// As [`read_ledger`].
pub fn hold_ledger(instance: &Instance, waiting: &dyn Fn()) -> Result<Ledger> {
    match hold_ledger_with(instance, Patience::None) {
        Err(cause) if cause.code() == Code::L11 => {
            waiting();
            hold_ledger_with(instance, Patience::Endless)
        }
        held => held,
    }
}

fn hold_ledger_with(instance: &Instance, patience: Patience) -> Result<Ledger> {
    let (dir, anchor) = (instance.ledger_dir(), instance.anchor_path()?);
    let signer = checkpoint_signer(instance)?;
    let opened = Ledger::open_on(Arc::new(Machine), &dir, &anchor, signer, patience);
    let ledger = opened.map_err(|cause| ledger_error(&cause))?;
    loss::check_there(instance, ledger.history())?;
    Ok(ledger)
}

/// The ledger of a data folder, for reading again and again.
///
/// # Errors
/// A fault when the key that signs it cannot be read.
pub fn books(instance: &Instance) -> Result<Reader> {
    let key = checkpoint_signer(instance)?.verifier();
    Ok(Reader::new(&instance.ledger_dir(), &instance.anchor_path()?, key))
}

/// Checks every byte of the ledger of a data folder.
///
/// # Errors
/// As [`ledger_error`].
pub fn verify_ledger(instance: &Instance) -> Result<Verified> {
    let key = checkpoint_signer(instance)?.verifier();
    ledger::verify(&instance.ledger_dir(), &instance.anchor_path()?, &key)
        .map_err(|cause| ledger_error(&cause))
}

/// What is wrong with the ledger, as an error of the product.
#[must_use]
pub fn ledger_error(cause: &LedgerError) -> Error {
    let (code, text) = (cause.code(), cause.to_string());
    match cause {
        LedgerError::Disk { .. } | LedgerError::Busy(_) => Error::fault(code, text),
        LedgerError::RolledBack { .. } => Error::check(code, text).remedy(
            "restore the newer ledger; if it is lost, `quorate ledger resume --reason TEXT` continues from this \
             copy, and later charges still count",
        ),
        LedgerError::AnchorMissing(_) | LedgerError::Unbounded(_) => {
            Error::check(code, text).remedy(
                "restore the newest folder of keys; if it is lost, `quorate ledger resume --count-all --reason TEXT` \
                 continues, and the budget of every month up to now counts as spent",
            )
        }
        LedgerError::Lie { .. } => Error::check(code, text).remedy(
            "restore the whole folder `ledger` from one backup, then run `quorate ledger resume --reason TEXT`",
        ),
        _ => Error::check(code, text),
    }
}
