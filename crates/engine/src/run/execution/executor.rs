//! The release executor: it charges, draws, writes and publishes a plan, in that order.
//!
//! (1) Finish what a killed command left. (2) A release of the same plan is returned as it is.
//! (3) Refuse what the series, the reserve or the caps do not allow, before any row is read. (4) Reserve disk space. (5) Count;
//! a question whose count stops is paid and recorded all the same, and says so.
//! (6) Charge. (7) Draw; a plan with coarse totals or a calibration draws them first and is counted again with their weights.
//! (8) Seal the result in the reserved space. (9) Write its folder, record the publication, and make it visible.
//! Where officers approve, (9) records a hold instead, and the folder of a product appears among the held ones.
//! A process that dies before (6) has cost nothing; before the end of (8) it leaves an abandoned charge and no
//! release; after that the next command repeats (9). A full disk stops it before (6) or in (9). Tested by run/crash.rs.
//! An instalment of a series records its days in (6), draws only these, and may repeat the earlier ones in (8).
//! Products and questions come the same way; a question belongs to no series, spends only the reserve and has no page.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use error::Code;
use ledger::disk::{Disk, durable_folder};
use ledger::{ChargeError, ChargeRequest, History, Ledger, Rules, Subject};
use pages::report::ScriptApart;
use privacy::{Accountant, Budget, Entropy, Overspent, Spending, Strata};
use publication::baselines::BaselineDays;
use publication::facts::{CORRECTIONS_VERSION, Fact};
use publication::grid::{Grid, LabelFilter};
use publication::legacy::FIRST_CORRECTIONS_WITH_ZONES;
use publication::uncertainty::ErrorModel;
use publication::{
    Manifest, Metrics, Missing, Period, PlaceErrors, Publication, Sheet, View, Weighted,
};

use super::look_back;
use super::sealed_result::{Destination, Recording, Reservation, SealedResult, space_for};
use crate::publish;
use crate::publish::{Files, Weigher, recover};
use crate::run::Outcome;
use crate::run::history::allocation_basis::unless_lost;
use crate::run::history::series;
use crate::run::instalments::Growth;
use crate::run::preparation::calibration::Calibrated;
use crate::run::preparation::outages;
use crate::run::preparation::weighers::Weighers;
use crate::run::preparation::weights::Lack;
use crate::run::preparation::zone_masts;
use crate::run::published::PublishedIndex;
use error::{Error, Result, io_error};
use measurement::count::{STOPPED, Sealed, Stage};
use measurement::release::{
    Released, release, release_after_learning, release_after_totals, unanswered,
};
use measurement::tabulate::published_sheet;
use planning::plan::{DRAWS, PrivatePlan};
use planning::policy::{Approval, MarketShares};
use vault::books::{ledger_error, minute};
use vault::clock::Clock;
use vault::instance::{HELD, RELEASES};
use vault::population::Census;

/// What a release is charged to, written on and drawn with.
pub(crate) struct Executor<'executor> {
    pub disk: Arc<dyn Disk>,
    pub ledger: Ledger,
    /// The parent folder of published products, or of answers.
    pub releases: PathBuf,
    /// What questions of a period may cost each person together.
    pub reserve: Budget,
    /// What of it questions for this partner may cost, where that is less.
    pub allowance: Option<Budget>,
    pub code_hash: &'executor str,
    /// What weights compare residents with, and the first period whose residents may be; none without a census.
    pub census: Option<(Census, Period)>,
    pub weighers: Arc<Weighers>,
    /// What of the code lists was never loaded.
    pub missing: Missing,
    /// How far people of places may be from those who were there.
    pub places: PlaceErrors,
    /// Where and when masts were out of service.
    pub outages: Option<outages::Lost<'executor>>,
    /// Where the values of the model of stays come from.
    pub calibrated: Calibrated,
    /// Whether hidden cells get a line in the files.
    pub lists_hidden: bool,
    /// How visits were found, if the plan counts any.
    pub web: Option<publication::WebMethod>,
    /// How often the sensitive places or sites were changed.
    pub markings: u32,
    /// What manifests say of the country, the calendar and the clock.
    pub locale: std::collections::BTreeMap<String, String>,
    /// From how many days a product took the homes of customers without an address.
    pub days_of_night_homes: Option<usize>,
    /// The masts of the places that the plan may count.
    pub masts: zone_masts::Masts,
    /// Whether the people were simulated.
    pub synthetic: bool,
    /// The version of the customer records.
    pub records: String,
    pub clock: &'executor dyn Clock,
    pub entropy: &'executor mut dyn Entropy,
    /// Who approves releases.
    pub approval: Approval,
    /// More files for the folder of a product, by name; the manifest covers them.
    pub attached: &'executor [(&'static str, Vec<u8>)],
    /// What turns figures of foreign SIMs into those of all networks.
    pub market_shares: Option<&'executor MarketShares>,
    /// Why a release is measured again; empty when it is not.
    pub reason: &'executor str,
    /// The policy that the ledger must have before a charge, if it has another.
    pub rules: &'executor dyn Fn(&History) -> Result<Option<Rules>>,
}

/// What the page of a release is made from.
#[derive(Clone, Copy)]
pub(crate) struct Figures<'release> {
    pub release: &'release Publication,
    /// Its figures of the population.
    pub weighted: Option<&'release Weighted>,
    /// Its other files, which have no folder yet.
    pub files: &'release Files,
}

/// Makes the page of a product's release, and leaves the release as it was.
pub(crate) type Page<'page> = &'page dyn Fn(Figures<'_>, &History) -> String;

/// What the files of a product are made from, beside its sheet.
pub(crate) struct Product<'release> {
    pub plan: &'release PrivatePlan,
    pub grid: Option<Grid>,
    pub growth: Option<&'release Growth>,
    pub weigher: Option<Arc<Weigher>>,
    pub page: Page<'release>,
}

impl Executor<'_> {
    /// [`Self::release_days`] of a plan that is no series.
    #[cfg(test)]
    pub fn release(
        &mut self,
        plan: PrivatePlan,
        request: ChargeRequest,
        mut count: impl FnMut(&PrivatePlan) -> Result<Option<Sealed>>,
        page: Option<Page<'_>>,
    ) -> Result<Outcome> {
        self.release_days((plan, None), request, |plan, _| count(plan), page)
    }

    /// Releases `plan`, whose exact aggregates come from `count`, and its page, if it is a product's, from `page`;
    /// where `count` has none, what is released is that there is no answer. Of a series it releases the days of `growth`.
    ///
    /// # Errors
    /// `P09` when the code lists are not those of the series, `L06` when the reserve does not allow a question,
    /// `L07` when the partner's share of it does not, `L01` when the budget does not allow it, what `count` says, or
    /// a fault; a fault between the charge and the seal leaves the charge abandoned.
    pub fn release_days(
        &mut self,
        (plan, growth): (PrivatePlan, Option<&Growth>),
        mut request: ChargeRequest,
        mut count: impl FnMut(&PrivatePlan, Stage) -> Result<Option<Sealed>>,
        page: Option<Page<'_>>,
    ) -> Result<Outcome> {
        let disk = Arc::clone(&self.disk);
        recover(&*disk, &self.releases, self.ledger.history())?;
        let (releases, history) = (&self.releases, self.ledger.history());
        let index = PublishedIndex { disk: &*disk, releases, history };
        if growth.is_some() {
            if history.open_series(&request.plan.to_string()).is_some() {
                request.cost = Budget::ZERO;
            }
        } else if let Some(publication) = index.answer(&request.plan)? {
            return Ok(Outcome::stored(publication));
        }
        self.admit(&plan, &request, &index)?;
        let rules = (self.rules)(history)?;
        let yearly = rules
            .as_ref()
            .map_or(history.decisions().caps_of_year(), |it| it.limits.caps_of_year());
        let look_back = look_back::charges(history, &plan, &request)?;
        yearly.map_or(Ok(()), |it| afford_year(history, (&look_back, &request), it))?;
        look_back.iter().try_for_each(|it| self.afford_product(it))?;
        let is_private = request.subject.is_question();
        let corrected_by = self.corrections_of(&plan)?;
        let weigher = self.weigher(&plan, is_private)?;
        let repeats =
            self.lists_hidden || weigher.is_some() && growth.is_some_and(Growth::lacks_weights);
        if let Some(growth) = growth {
            request.snapshot = growth.about(plan.period, repeats);
        }
        let held = self.approval == Approval::Officers && !is_private;
        let folder = if held { self.releases.with_file_name(HELD) } else { self.releases.clone() };
        let attached = self.attached.iter().map(|(_, bytes)| bytes.len()).sum::<usize>();
        let space = space_for(&plan, self.lists_hidden, page.is_some())
            .saturating_add(attached.try_into().unwrap_or(u64::MAX));
        let reservation = reserve(&*disk, &folder, space)?;
        // To the minute, and before a row is read: how long a count takes depends on the rows.
        let now = minute(self.clock).to_string();
        let sealed =
            count(plan.coarse_totals().as_ref().unwrap_or(&plan), self.calibrated.stage())?;
        if let Some(rules) = rules {
            self.ledger.adopt(rules, &now).map_err(|cause| ledger_error(&cause))?;
        }
        let charged = Some(request.cost);
        let receipt = self.pay((look_back, request), growth, &now)?;
        let released = self.draw((plan, sealed), receipt, count)?;

        let id = format!("{}-{}-{}", released.plan.subject, released.plan.period, released.charge);
        let mut manifest = publish::manifest(&released, &id, self.code_hash, &now)?;
        self.record_methods(corrected_by, &mut manifest);
        let is_of_instants = released.plan.view == View::Present && growth.is_none();
        if is_of_instants && corrected_by == Some(CORRECTIONS_VERSION) {
            publication::first_days::record_month(&mut manifest);
        }
        let (sheet, grid) = self.tabulate(&released, growth, repeats, &mut manifest);
        let mut publication =
            Publication { path: folder.join(&id), manifest, sheet, metrics: Metrics::default() };
        let mut files = Files::default();
        let unweighted = if let Some(page) = page {
            let product = Product { plan: &released.plan, grid, growth, weigher, page };
            self.add_product(&mut files, &mut publication, product)?
        } else {
            add_answer(&mut files, &mut publication, grid.as_ref(), &released)?;
            None
        };
        let recording = if held { Recording::Hold } else { Recording::Publication };
        let result = self.result(&folder, recording, publication.manifest.clone(), files);
        reservation.seal(&result)?;
        result.deliver(&*disk, data_folder(&folder), &mut self.ledger, &now)?;
        Ok(Outcome { publication, charged, unweighted, held })
    }

    /// The files of a release, bound for a folder below `parent`.
    pub(crate) fn result(
        &self,
        parent: &Path,
        recording: Recording,
        manifest: Manifest,
        files: Files,
    ) -> SealedResult {
        let folder = parent.file_name().unwrap_or_default().into();
        let destination = Destination { folder, recording, reason: self.reason.to_owned() };
        SealedResult { destination, manifest, files }
    }

    /// What weights a plan's customers to the population; none without a census or a release of residents.
    pub(crate) fn weigher(
        &self,
        plan: &PrivatePlan,
        is_private: bool,
    ) -> Result<Option<Arc<Weigher>>> {
        let census = self.census.as_ref().filter(|_| !plan.properties().is_base_of_weights);
        let Some((census, since)) = census else { return Ok(None) };
        let public = self.releases.with_file_name(RELEASES);
        let releases = if is_private { &public } else { &self.releases };
        let index = PublishedIndex { disk: &*self.disk, releases, history: self.ledger.history() };
        let residents = index.residents(*since, plan.period);
        let weigher =
            residents.map(|folder| self.weighers.of((&*self.disk, folder), census, &plan.codes));
        // The loss of an earlier month's residents stops no series.
        if plan.is_series() {
            Ok(unless_lost(weigher.transpose())?.flatten())
        } else {
            weigher.transpose()
        }
    }

    /// Makes all files of a product but its manifest. Returns why it has no figures of the population, if it has none.
    pub(crate) fn add_product(
        &self,
        files: &mut Files,
        publication: &mut Publication,
        Product { plan, grid, growth, weigher, page }: Product<'_>,
    ) -> Result<Option<String>> {
        let Publication { manifest, sheet, metrics, .. } = &mut *publication;
        files.add_cells(sheet, grid.as_ref(), &plan.codes, manifest)?;
        for (name, bytes) in self.attached {
            files.add(name, bytes, manifest);
        }
        let basis = (self.census.as_ref().map(|(census, _)| census), weigher);
        let (weighted, unweighted) = add_weighted(files, (plan, sheet), basis, manifest)?;
        *metrics = match grid {
            Some(grid) => {
                publish::metrics(plan, &grid.with_hidden_neighbours(sheet, manifest), manifest)
            }
            None => publish::metrics(plan, sheet, manifest),
        };
        if let Some(growth) = growth {
            let days = growth.baselines.add_with_days(manifest, sheet, metrics);
            if *metrics != Metrics::default() {
                files.add(BaselineDays::FILE, &days.to_json()?, manifest);
            }
        }
        self.market_shares.inspect(|shares| publish::on_all_networks(shares, sheet, metrics));
        if *metrics != Metrics::default() {
            files.add(Metrics::FILE, &metrics.to_csv()?, manifest);
        }
        let figures = Figures { release: publication, weighted: weighted.as_ref(), files };
        let page = page(figures, self.ledger.history());
        add_page(files, &page, &mut publication.manifest);
        Ok(unweighted)
    }

    /// The version of the corrections for what a plan publishes. An answer that is extended or topped up keeps its
    /// own, so that its people keep their weighted figure.
    pub(crate) fn corrections_of(&self, plan: &PrivatePlan) -> Result<Option<u32>> {
        if let Some(earlier) = &plan.extends {
            return Ok(earlier.manifest.facts().corrections());
        }
        if let Some(top_up) = &plan.tops_up {
            let folder = self.releases.join(&top_up.answer);
            let earlier = Manifest::read(&|path| self.disk.read(path), &folder, None)?;
            return Ok(earlier.facts().corrections());
        }
        Ok(Some(CORRECTIONS_VERSION))
    }

    /// Records what decides the figures besides the code lists.
    pub(crate) fn record_methods(&self, corrected_by: Option<u32>, manifest: &mut Manifest) {
        self.web.as_ref().inspect(|method| method.record_in(manifest));
        manifest.record(Fact::Markings(self.markings));
        manifest.record(Fact::Locale(&self.locale));
        self.days_of_night_homes.inspect(|days| manifest.record(Fact::NightHomes(*days)));
        corrected_by.inspect(|version| manifest.record(Fact::Corrections(*version)));
        // An answer that extends one of an earlier program keeps the ranges that it had.
        if corrected_by == Some(CORRECTIONS_VERSION) {
            manifest.record(Fact::ErrorModel(&ErrorModel::BUILT_IN));
            manifest.record(Fact::MastsOfPlaces(&self.masts.places));
            manifest.record(Fact::MastsOfZones(&self.masts.zones));
        } else if corrected_by >= Some(FIRST_CORRECTIONS_WITH_ZONES) {
            manifest.record(Fact::MastsOfZones(&self.masts.zones_however_dense));
        }
    }

    /// Lays out what was drawn, and completes its manifest. A sheet that lacks its hidden cells comes with their grid.
    pub(crate) fn tabulate(
        &mut self,
        released: &Released,
        growth: Option<&Growth>,
        repeats: bool,
        manifest: &mut Manifest,
    ) -> (Sheet, Option<Grid>) {
        let (mut sheet, mut grid) = if self.lists_hidden {
            (publish::sheet(released), None)
        } else {
            let (sheet, grid) = published_sheet(released);
            (sheet, Some(grid))
        };
        sheet.missing = std::mem::take(&mut self.missing);
        sheet.places = std::mem::take(&mut self.places);
        self.calibrated.complete(&mut sheet, manifest);
        if let Some(earlier) = released.plan.extends.as_ref().filter(|_| !released.unanswered) {
            publish::repeat(earlier, &mut sheet, manifest);
        }
        if let Some(growth) = growth {
            growth.complete(released.plan.period, repeats, grid.as_ref(), &mut sheet, manifest);
        }
        if let Some(grid) = &mut grid {
            grid.describe(&sheet.missing, manifest);
        }
        if let Some(lost) = &self.outages {
            sheet.outages = lost.marks(&released.plan, &sheet, grid.as_ref());
        }
        if let Some(grid) = &mut grid {
            grid.note_outages(&sheet);
        }
        if released.plan.properties().is_base_of_weights {
            estimator::unknown_age::record(&released.plan.codes, &sheet, manifest);
        }
        manifest.note_missing(&sheet);
        manifest.synthetic = self.synthetic;
        if let Some(question) = &mut manifest.question {
            question.records.clone_from(&self.records);
        }
        (sheet, grid)
    }

    /// Draws what was counted; where that is the first of several steps, `count` has the others.
    pub(crate) fn draw(
        &mut self,
        (plan, sealed): (PrivatePlan, Option<Sealed>),
        receipt: ledger::Receipt,
        mut count: impl FnMut(&PrivatePlan, Stage) -> Result<Option<Sealed>>,
    ) -> Result<Released> {
        match (sealed, &self.calibrated) {
            (None, _) => unanswered(plan, receipt),
            (Some(sealed), Calibrated::Now(days)) => {
                let count = |stage| count(&plan, stage);
                let (released, stage) = release_after_learning(
                    plan.clone(),
                    (sealed, *days),
                    receipt,
                    count,
                    self.entropy,
                )?;
                self.calibrated = Calibrated::Measured(stage);
                Ok(released)
            }
            (Some(sealed), known) if plan.coarse_totals().is_some() => {
                let stopped = || Error::fault(STOPPED, "the count stopped");
                let count = |plan: &PrivatePlan| count(plan, known.stage())?.ok_or_else(stopped);
                release_after_totals(&plan, sealed, receipt, count, self.entropy)
            }
            (Some(sealed), _) => release(plan, sealed, receipt, self.entropy),
        }
    }

    /// Charges the earlier months that a plan reads, and then its own month, whose receipt opens it.
    fn pay(
        &mut self,
        (look_back, own): (Vec<ChargeRequest>, ChargeRequest),
        growth: Option<&Growth>,
        now: &str,
    ) -> Result<ledger::Receipt> {
        for earlier in look_back {
            let _opens_nothing = self.ledger.charge(earlier, now).map_err(charge_refused)?;
        }
        let receipt = match growth {
            Some(it) => self.ledger.charge_days(own, it.days.clone(), now),
            None => self.ledger.charge(own, now),
        };
        receipt.map_err(charge_refused)
    }

    /// Everything that may refuse a plan, from policy, lists and ledger alone: no row was read yet.
    fn admit(
        &self,
        plan: &PrivatePlan,
        request: &ChargeRequest,
        index: &PublishedIndex<'_>,
    ) -> Result<()> {
        let history = self.ledger.history();
        plan.check()?;
        if request.subject.is_question() {
            let purse = Purse { history, period: &request.period, strata: request.strata.as_ref() };
            purse.afford(
                &[(request.cost, purse.strata)],
                self.reserve,
                (&request.partner, self.allowance),
            )?;
            let mut accountant =
                history.accountant(&request.period, request.caps, request.strata.as_ref());
            return accountant.charge(request.cost).map_err(|cause| budget_spent(&cause));
        }
        series::check(plan, self.web.as_ref().map_or(1, |method| method.version), index)?;
        if self.approval == Approval::Officers {
            check_approved(history, request)?;
        }
        self.afford_product(request)
    }

    /// Refuses the charge of a product that its month cannot pay beside the reserve.
    fn afford_product(&self, request: &ChargeRequest) -> Result<()> {
        let (history, period) = (self.ledger.history(), &request.period);
        let caps = caps_of_products(history, period, (request.caps, self.reserve));
        let paid = history.accountant(period, caps, request.strata.as_ref()).charge(request.cost);
        paid.map_err(|cause| match request.subject {
            Subject::LookBack => budget_spent(&cause)
                .at(format!("the budget of {period}, which this release reads too")),
            _ => budget_spent(&cause),
        })
    }
}

/// Refuses a release that too few officers approved: one is enough for a product that was released before.
///
/// # Errors
/// `P11` then.
fn check_approved(history: &History, request: &ChargeRequest) -> Result<()> {
    let needed = crate::governance::life::needed(history, request.subject.name());
    let found = history.decisions().approvals(&request.plan.to_string());
    if found >= needed {
        return Ok(());
    }
    let (product, period) = (&request.subject, &request.period);
    let what = format!("{found} of {needed} officers have approved this release of {product}");
    Err(Error::policy(Code::P11, what).allowed(
        "one for each plan, two for the first of a product; a plan changes with the policy, the loaded days, and the \
         release of an earlier month",
    ).remedy(format!(
        "`quorate release propose {product} --period {period}` shows its plan and id, `quorate release approve ID --by \
         NAME --reason TEXT` approves it; nothing was charged"
    )))
}

/// The data folder that has a folder of releases, answers or rounds.
pub(crate) fn data_folder(parent: &Path) -> &Path {
    parent.parent().unwrap_or(Path::new(""))
}

/// Makes sure, before a charge, that a result of `space` bytes can be kept, and that its `parent` folder can be made.
pub(crate) fn reserve<'disk>(
    disk: &'disk dyn Disk,
    parent: &Path,
    space: u64,
) -> Result<Reservation<'disk>> {
    durable_folder(disk, parent).map_err(|cause| io_error("create", parent, &cause))?;
    Reservation::make(disk, data_folder(parent), space)
}

/// Makes the files of an answer, and gives its sheet the hidden cells with which it is read later.
fn add_answer(
    files: &mut Files,
    Publication { manifest, sheet, .. }: &mut Publication,
    grid: Option<&Grid>,
    released: &Released,
) -> Result<()> {
    files.add_answer(sheet, grid, manifest)?;
    if let Some(grid) = grid {
        *sheet = grid.with_hidden(sheet, manifest, LabelFilter::default());
    }
    if let Some(draws) = &released.draws {
        files.add(DRAWS, &draws.to_csv()?, manifest);
    }
    Ok(())
}

/// A month's page is one file, since people pass it on. The days of a series have its script apart, so that they can share it.
fn add_page(files: &mut Files, whole: &str, manifest: &mut Manifest) {
    match manifest.series.as_ref().and_then(|_| ScriptApart::of(whole)) {
        Some(apart) => {
            files.add(ScriptApart::FILE, apart.script.as_bytes(), manifest);
            files.add("report.html", apart.page.as_bytes(), manifest);
        }
        None => files.add("report.html", whole.as_bytes(), manifest),
    }
}

/// What a period's releases may cost each person together with all that is spent: the caps without what is left of the reserve
/// for questions.
pub(crate) fn caps_of_products(
    history: &History,
    period: &str,
    (caps, reserve): (Budget, Budget),
) -> Budget {
    let asked = history.spent_on_questions(period);
    let kept = reserve.checked_sub(asked).unwrap_or(Budget::ZERO);
    caps.checked_sub(kept).unwrap_or(Budget::ZERO)
}

/// What questions of a period may still cost the people of some strata, or everybody.
pub(crate) struct Purse<'own> {
    pub history: &'own History,
    pub period: &'own str,
    pub strata: Option<&'own Strata>,
}

/// What a question costs, and whom: some strata, or everybody.
pub type Cost<'own> = (Budget, Option<&'own Strata>);

/// A partner, and what its questions may cost each person where that is limited.
type Share<'own> = (&'own str, Option<Budget>);

impl Purse<'_> {
    /// Refuses questions that together cost these people more than is left.
    ///
    /// # Errors
    /// `L06` for the reserve, `L07` for the partner's share of it.
    pub fn afford(
        &self,
        dues: &[Cost<'_>],
        reserve: Budget,
        (partner, allowance): Share<'_>,
    ) -> Result<()> {
        let charge = |caps: Budget, partner: Option<&str>| {
            let mut spending = self.spending(partner);
            let before = spending.most(self.strata);
            for (cost, strata) in dues {
                spending.add(*cost, *strata);
            }
            // A sum that overflows has lost its cost.
            let least = dues
                .iter()
                .filter(|it| it.1 == self.strata)
                .fold(Budget::ZERO, |most, it| most.greatest(it.0));
            Accountant::new(caps, before)
                .charge(spending.most(self.strata).saturating_sub(before).greatest(least))
        };
        charge(reserve, None).map_err(|cause| reserve_spent(self.period, &cause))?;
        let Some(allowance) = allowance else { return Ok(()) };
        charge(allowance, Some(partner)).map_err(|cause| share_spent(partner, self.period, &cause))
    }

    /// What is left of the reserve to a partner.
    pub fn left(&self, reserve: Budget, (partner, allowance): Share<'_>) -> Budget {
        let left =
            |caps: Budget, partner| caps.saturating_sub(self.spending(partner).most(self.strata));
        left(reserve, None).least(allowance.map_or(Budget::MAX, |it| left(it, Some(partner))))
    }

    /// What all questions have cost, or those of one partner.
    fn spending(&self, partner: Option<&str>) -> Spending {
        let is_wanted = |it: &ledger::Charge| {
            it.subject.is_question() && partner.is_none_or(|own| it.partner == own)
        };
        self.history.spending(self.period, is_wanted)
    }
}

/// Refuses a charge that would take twelve consecutive months above their caps.
fn afford_year(
    history: &History,
    (look_back, request): (&[ChargeRequest], &ChargeRequest),
    yearly: Budget,
) -> Result<()> {
    let mut accountant =
        history.year(&request.period, [request.caps, yearly], request.strata.as_ref());
    let cost = look_back.iter().map(|it| it.cost).fold(request.cost, Budget::saturating_add);
    accountant.charge(cost).map_err(|cause| {
        Error::budget(Code::L01, format!("in twelve consecutive months {cause}")).remedy(
            "nothing was charged; see `quorate ledger budget`, and caps_year in policy.toml",
        )
    })
}

/// Makes the files of the population and returns its figures, or else why there are none.
fn add_weighted(
    files: &mut Files,
    (plan, sheet): (&PrivatePlan, &Sheet),
    (census, weigher): (Option<&Census>, Option<Arc<Weigher>>),
    manifest: &mut Manifest,
) -> Result<(Option<Weighted>, Option<String>)> {
    let weigher = match (census, weigher) {
        // A census says nothing of visitors from abroad.
        _ if plan.view == View::Inbound => return Ok((None, None)),
        (None, _) => return Ok((None, Some(Lack::Census.note()))),
        (Some(census), _) if plan.properties().is_base_of_weights => {
            Arc::new(Weigher::new(&plan.codes, sheet, manifest, census))
        }
        (_, None) => return Ok((None, Some(Lack::Residents(plan.period).note()))),
        (_, Some(weigher)) => weigher,
    };
    let weighted = weigher.weigh(plan, sheet);
    if weighted.rows.is_empty() && sheet.rows.iter().any(|it| it.people.is_some()) {
        return Ok((None, Some(Lack::CommonPlaces.note())));
    }
    weigher.record_in(&plan.codes, manifest);
    files.add_weighted(sheet, &weighted, manifest)?;
    Ok((Some(weighted), None))
}

pub(crate) fn charge_refused(cause: ChargeError) -> Error {
    match cause {
        ChargeError::Overspent(cause) => budget_spent(&cause),
        ChargeError::Ledger(cause) => ledger_error(&cause),
    }
}

fn budget_spent(cause: &Overspent) -> Error {
    Error::budget(Code::L01, cause.to_string())
        .remedy("nothing was charged; see `quorate ledger budget`, or wait for the next month")
}

fn share_spent(partner: &str, month: &str, cause: &Overspent) -> Error {
    let Overspent { currency, cap, spent, cost, left } = cause;
    let what = format!(
        "the budget share of {partner} does not allow it: {currency} {cost} requested, {spent} of {cap} spent, \
         {left} left"
    );
    Error::budget(Code::L07, what)
        .allowed(format!("{currency} up to {left} for questions about {month}"))
        .remedy("ask for fewer tables or sums; repeated questions are free; nothing was charged")
}

fn reserve_spent(month: &str, cause: &Overspent) -> Error {
    let Overspent { currency, cap, spent, cost, left } = cause;
    let what = format!(
        "the budget for questions does not allow it: {currency} {cost} requested, {spent} of {cap} spent, {left} \
         left"
    );
    Error::budget(Code::L06, what).allowed(format!("{currency} up to {left} for questions about {month}")).remedy(
        "ask for fewer tables or sums, or for lower accuracy; repeated questions are free; nothing was charged",
    )
}
