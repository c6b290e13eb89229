//! A partner's own release: the tables of `zone_visitors` for its zones, from its share of the reserve.
//!
//! It is counted and written as a product, and charged and kept as a question. So the reserve, the share and the caps
//! limit it, the public register shows only its cost, and it lies among the answers, where only [`own_releases`] finds it.

use access::{Agreements, Name, Use};
use error::Code;
use ledger::PlanHash;
use ledger::disk::Machine;
use privacy::{Budget, Delta, Rho};
use publication::{Period, about};
use reference::OwnZone;

use crate::governance::own_releases::{OWN_PRODUCT, is_own, own_releases};
use crate::governance::reason;
use crate::publish;
use crate::run::preparation::grounded;
use crate::run::published::PublishedIndex;
use crate::run::{Outcome, Run};
use error::{Error, Result};
use planning::partner::Partner;
use planning::party::{Party, of_access};
use planning::plan::PrivatePlan;
use planning::policy::{Approval, Policy};
use vault::{Snapshot, Vault};

impl Run<'_> {
    /// The partners who get a release for a month: each has a zone, a share, and the product in its agreement.
    #[must_use]
    pub fn partners_with_zones(&self, period: Period) -> Vec<Partner> {
        let mut names: Vec<&str> =
            self.policy.zones.iter().filter_map(|it| it.partner.as_deref()).collect();
        names.sort_unstable();
        names.dedup();
        let partner = |name| {
            Partner::of(self.instance, self.policy, Party::buyer(Name::new(name).ok()?)).ok()
        };
        let all = names.into_iter().filter_map(partner);
        all.filter(|it| self.own_budget(it, period).is_ok() && self.own_policy().is_ok()).collect()
    }

    /// Releases a partner's zones for a month; one of the same days is returned unchanged, unless there is a `correction`.
    ///
    /// # Errors
    /// `A07` when the agreement lacks the product, the month or a share; `I53` without a zone or stays; `L06` or `L07`
    /// when the reserve or the share has too little left; as [`Self::product`].
    pub fn for_partner(
        &self,
        partner: &Partner,
        period: Period,
        correction: Option<&str>,
    ) -> Result<Outcome> {
        let reason = correction.map(reason::checked).transpose()?;
        self.own_budget(partner, period)?;
        let interrupted = self.sealed_result();
        let ledger = self.open_for(partner)?;
        let (_reading, vault) = self.vault()?;
        let snapshot = vault.snapshot(period)?;
        let plan = self.own_plan(partner, &snapshot)?;
        let (answers, history) = (self.instance.answers_dir(), ledger.history());
        let mut earlier = own_releases(history, partner).into_iter();
        let same = earlier.rfind(|it| {
            it.0.period == period.to_string() && about(&it.0.snapshot) == plan.snapshot
        });
        // A correction that a full disk interrupted has just been published, and is not measured once more.
        let stands = |id: &String| reason.is_none() || interrupted.as_ref() == Some(id);
        if let Some((_, it)) = same.filter(|(_, entry)| stands(&entry.release)) {
            return publish::read(&Machine, &answers.join(it.release), &it.manifest_hash)
                .map(Outcome::stored);
        }
        self.check_own_grounds(&vault, &plan, &snapshot)?;
        let plan = PublishedIndex { disk: &Machine, releases: &answers, history }
            .current(&plan, reason.is_some())?;
        self.release_product(
            (&vault, &snapshot),
            (plan, None),
            ledger,
            (partner, reason.unwrap_or_default(), &crate::run::Batch::default()),
        )
    }

    /// Refuses a month of which too little was loaded.
    pub(crate) fn check_own_grounds(
        &self,
        vault: &Vault,
        plan: &PrivatePlan,
        snapshot: &Snapshot,
    ) -> Result<()> {
        let policy = self.own_policy()?;
        let product = policy.product(OWN_PRODUCT)?;
        grounded::check(self.instance, product, (plan, snapshot))?;
        if !self.partial {
            grounded::check_decided(vault, product.product.view, snapshot.period)?;
            grounded::check_days((product, policy.approval), snapshot, self.today())?;
        }
        Ok(())
    }

    /// Whether a partner's release of a month was ever charged, even if it was then interrupted, withdrawn or lost.
    ///
    /// # Errors
    /// As [`Self::for_partner`].
    pub fn has_charged(&self, partner: &Partner, period: Period) -> Result<bool> {
        let (history, month) = (self.history()?, period.to_string());
        let charges = history
            .charges_where(|it| it.charge.partner == partner.name && it.charge.period == month);
        let was_written = history.entries().iter().any(|it| match &it.record {
            ledger::Record::Publication(of) => charges
                .iter()
                .any(|it| it.charge.id == of.charge && is_own(&it.charge, &of.release)),
            _ => false,
        });
        if was_written || charges.is_empty() {
            return Ok(was_written);
        }
        // An interrupted round has the plan of all its members, but it charged exactly this partner's budget.
        let budget = self.own_budget(partner, period)?;
        if charges.iter().any(|charged| {
            history.is_open(&charged.charge.id) && charged.charge.cost() == Some(budget)
        }) {
            return Ok(true);
        }
        let (_reading, vault) = self.vault()?;
        let hash = PlanHash(self.own_plan(partner, &vault.snapshot(period)?)?.hash()?).to_string();
        Ok(charges.iter().any(|it| it.charge.plan_hash == hash))
    }

    /// The policy with the product. Where no officer approves policies, it need not list it.
    pub(crate) fn own_policy(&self) -> Result<Policy> {
        let policy = self.policy;
        let all = if policy.approval == Approval::None {
            policy.with_unlisted()?
        } else {
            policy.clone()
        };
        all.product(OWN_PRODUCT)?;
        Ok(all)
    }

    /// What the release costs: the partner's share, or half of it if the partner also asks questions.
    #[doc(hidden)]
    pub fn own_budget(&self, partner: &Partner, period: Period) -> Result<Budget> {
        self.allow(
            partner,
            &Use { products: &[OWN_PRODUCT], periods: &[&period.to_string()], ..Use::default() },
        )?;
        let share = partner.allowance.filter(|it| it.rho.nano() > 0 && partner.authority.is_none());
        let share = share.ok_or_else(|| {
            Error::policy(
                Code::A07,
                format!("{} has no share of the budget for a release of its zones", partner.name),
            )
            .allowed("a partner that is no public authority, with `share` in its agreement")
            .remedy("write it there, as in share = \"0.25\"; nothing was charged")
        })?;
        let asks =
            Agreements::of(&self.instance.root).get(&partner.name).map_err(of_access)?.questions;
        let parts = if asks { 2 } else { 1 };
        let (rho, delta) = (
            Rho::from_nano(share.rho.nano() / parts),
            Delta::from_atto(share.delta.atto() / parts),
        );
        Ok(Budget { rho: rho.unwrap_or_default(), delta: delta.unwrap_or_default() })
    }

    fn own_plan(&self, partner: &Partner, snapshot: &Snapshot) -> Result<PrivatePlan> {
        let zones = zones_of(partner, snapshot);
        if zones.is_empty() {
            return Err(Error::input(
                Code::I53,
                format!("{} has no zone of its own", partner.name),
            )
            .remedy("add one with `quorate zones add --partner`; nothing was charged"));
        }
        self.plan_of_zones(&zones, snapshot, self.own_budget(partner, snapshot.period)?)
    }

    pub(crate) fn plan_of_zones<'zones>(
        &self,
        zones: impl IntoIterator<Item = &'zones OwnZone>,
        snapshot: &Snapshot,
        budget: Budget,
    ) -> Result<PrivatePlan> {
        // A product counts the zones that belong to nobody.
        let zones = zones.into_iter().map(|zone| OwnZone { partner: None, ..zone.clone() });
        let snapshot = Snapshot { zones: zones.collect(), ..snapshot.clone() };
        self.own_policy()?.plan(OWN_PRODUCT, &snapshot, None)?.priced_at(budget)
    }
}

/// The zones that belong to a partner, and lie within its agreement.
pub(crate) fn zones_of(partner: &Partner, snapshot: &Snapshot) -> Vec<OwnZone> {
    let is_of_partner = |zone: &&OwnZone| {
        zone.partner.as_ref() == Some(&partner.name) && partner.sees(zone, &snapshot.geography)
    };
    snapshot.zones.iter().filter(is_of_partner).cloned().collect()
}
