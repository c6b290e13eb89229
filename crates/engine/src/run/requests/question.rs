//! Answers a question, and says beforehand what it would cost.

use std::collections::BTreeSet;
use std::sync::Arc;

use access::Use;
use error::{Code, Error, Reason, Result};
use ledger::disk::Machine;
use planning::plan::PrivatePlan;
use planning::policy::{Expected, prior};
use privacy::{Budget, Strata};
use publication::dimension::Dimension;
use publication::{Days, Manifest, Period, Publication};
use vault::Vault;

use super::release::Asked;
use crate::run::execution::executor::{Cost, Purse};
use crate::run::history::earlier::Earlier;
use crate::run::passes::counting::Batch;
use crate::run::preparation::zones;
use crate::run::published::{Folder, PublishedIndex};
use crate::run::stored::answers::Stored;
use crate::run::stored::extension;
use crate::run::stored::extension::Due;
use crate::run::{Outcome, Run};
use planning::partner::Partner;

impl Run<'_> {
    /// Derives the newest month's stays, trips and routines, so that its first question is as quick as the second. Nothing is counted.
    ///
    /// # Errors
    /// A fault when the vault or the ledger cannot be read.
    #[doc(hidden)]
    pub fn prepare_questions(&self) -> Result<()> {
        let newest = |vault: &Vault| {
            Ok::<_, Error>(
                vault
                    .periods()?
                    .into_iter()
                    .rfind(|month| !vault.record(*month).stay.days.is_empty()),
            )
        };
        // A cluster's workers read their own copies.
        let is_of_use =
            self.policy.reserve.rho != Budget::ZERO.rho && self.instance.config.cluster.is_none();
        if !is_of_use || newest(&Vault::open(self.instance)?)?.is_none() {
            return Ok(());
        }
        // Questions write the same tables under this lock.
        let ledger = vault::books::hold_ledger(self.instance, self.waiting)?;
        let (_reading, vault) = self.vault()?;
        let Some(period) = newest(&vault)? else { return Ok(()) };
        let Some(shelf) = vault::shelf::Shelf::of(&vault, period, self.code_hash)? else {
            return Ok(());
        };
        let check = |tables: &[&std::path::Path]| vault.check_whole(period, tables);
        let stage = self.published_calibration(ledger.history(), period)?.stage();
        measurement::count::prepare(
            &shelf,
            (&vault.snapshot(period)?, &stage),
            self.instance.config.threads,
            &check,
        )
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
        let wanted = Use { question: true, periods: &[&month], ..Use::default() };
        self.allow_plans(partner, &wanted, [plan])?;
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
                .with_reason(Reason::ChangedWhileWaiting)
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
            match extension::due((plan, &snapshot.homes), &answers, &index, self.instance)? {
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
    /// A fault when it differs from what was published, or as `ledger_error`.
    pub fn answered(&self, plan: &PrivatePlan) -> Result<Option<Publication>> {
        let history = self.history()?;
        let folder = self.instance.answers_dir();
        let index = PublishedIndex { disk: &Machine, releases: &folder, history: &history };
        index.newest(plan)
    }

    /// The days that the same question was last answered for, where other ones were loaded then.
    ///
    /// # Errors
    /// As `ledger_error`.
    pub fn answered_for(&self, plan: &PrivatePlan) -> Result<Option<Days>> {
        let (history, folder) = (self.history()?, self.instance.answers_dir());
        PublishedIndex { disk: &Machine, releases: &folder, history: &history }.of_other_days(plan)
    }

    /// The current answers about the view, the days and the selection of a plan, the oldest first: their manifests and locations. A lost folder is
    /// reported only to callers who ask for that answer, and blocks no other.
    ///
    /// # Errors
    /// A fault when one differs from what was published, or as `ledger_error`.
    pub fn answers(&self, plan: &PrivatePlan) -> Result<Vec<(Arc<Manifest>, Folder)>> {
        self.shared_answers(plan).map(Arc::unwrap_or_clone)
    }

    /// [`Self::answers`] without a copy of the list.
    ///
    /// # Errors
    /// As [`Self::answers`].
    #[doc(hidden)]
    pub fn shared_answers(&self, plan: &PrivatePlan) -> Result<Arc<Stored>> {
        let (history, folder) = (self.history()?, self.instance.answers_dir());
        self.answers_in(
            &PublishedIndex { disk: &Machine, releases: &folder, history: &history },
            plan,
        )
    }

    /// The first few small answers of a month that have no condition, and so tell how many customers there are at least.
    ///
    /// # Errors
    /// As [`ledger_error`].
    #[doc(hidden)]
    pub fn answers_about_everybody(&self, period: Period) -> Result<Vec<Publication>> {
        const ANSWERS_MAX: usize = 4;
        const CELLS_MAX: u64 = 5_000;
        let (history, month) = (self.history()?, period.to_string());
        let charges = history
            .charges()
            .into_iter()
            .filter(|it| it.charge.subject.is_question() && it.charge.period == month);
        // A lost or damaged answer is reported to whoever asks for it, and blocks no other.
        let answers = charges.filter_map(|it| {
            let ledger::State::Published(answer) = it.state else { return None };
            let folder = (self.instance.answers_dir().join(answer.release), answer.manifest_hash);
            let manifest = self.known.manifest(&folder).ok()?;
            let (asked, (path, digest)) = (manifest.question.as_ref()?, folder);
            let is_useful = asked.filters.is_empty()
                && asked.selection.is_empty()
                && manifest.cells_released > 0
                && manifest.cells_in_code_list <= CELLS_MAX;
            is_useful.then(|| crate::publish::read(&Machine, &path, &digest).ok())?
        });
        Ok(answers.take(ANSWERS_MAX).collect())
    }

    /// What remains to be paid for a question over this version of the customer records, given the stored answers; waits for nobody and charges nothing.
    ///
    /// # Errors
    /// As [`Self::answers`].
    pub fn due(&self, plan: &PrivatePlan, records: &str) -> Result<Due> {
        let (history, folder) = (self.history()?, self.instance.answers_dir());
        let index = PublishedIndex { disk: &Machine, releases: &folder, history: &history };
        extension::due((plan, records), &self.answers_in(&index, plan)?, &index, self.instance)
    }

    /// Refuses questions of a period that would together cost anybody more than its reserve or the partner has left.
    ///
    /// # Errors
    /// [`Error`] `L06` or `L07` then; as `ledger_error`.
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
        } else if charges
            .filter_map(|it| it.charge.strata)
            .any(|paid| Strata::assignment(&paid.homes) != Strata::assignment(&record.homes))
        {
            " Homes were corrected or restored, so earlier questions about one area now count for all."
        } else {
            ""
        }
    }

    /// What is left of the reserve of a period to a partner, for questions about the people of `strata` or about everybody.
    ///
    /// # Errors
    /// As `ledger_error`.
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
    /// A fault when that release differs from what was published, or as `ledger_error`.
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
}
