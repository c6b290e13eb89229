//! A round: the zones of many partners are measured in one plan, and each partner gets a folder with its own.
//!
//! 1. `members` chooses who takes part, from agreements, zones and the ledger.
//! 2. `store` charges them all, draws once, and keeps the result.
//! 3. `cut` makes each member's table from that store. After a crash, the next round goes on from here.
//!
//! Proof: round.md.

mod cut;
mod members;
mod store;

use std::collections::BTreeMap;
use std::time::Instant;

use access::Name;
use error::{Kind, Result};
use ledger::ChargeRequest;
use ledger::disk::Machine;
use planning::partner::Partner;
use planning::party::{Party, of_access};
use planning::plan::Family;
use privacy::Budget;
use publication::Period;
use reference::OwnZone;
use vault::{Snapshot, Vault};

pub(crate) use self::store::{Member, MemberZone, StoredRound};
use super::own_release::zones_of;
use super::release::Asked;
use crate::governance::own_releases::own_releases;
use crate::run::execution::executor::Purse;
use crate::run::{Batch, Outcome, Run};

/// A member's release.
#[doc(hidden)]
#[derive(Debug)]
#[non_exhaustive]
pub struct RoundRelease {
    /// The member.
    pub partner: String,
    /// Its folder, and what it paid.
    pub outcome: Outcome,
}

/// A partner whose own release is due, and which can pay for it.
struct Candidate<'partner> {
    partner: &'partner Partner,
    budget: Budget,
    zones: Vec<OwnZone>,
}

impl Run<'_> {
    /// Measures the zones of those `partners` together who gain by it; the others are left to [`Self::for_partner`].
    ///
    /// # Errors
    /// As [`Self::for_partner`].
    #[doc(hidden)]
    pub fn round(&self, partners: &[Partner], period: Period) -> Result<Vec<RoundRelease>> {
        let private_zones = self.policy.zones.iter().filter(|zone| zone.partner.is_some());
        if members::may_form_round(private_zones.count()) {
            self.measure_round(partners, period)?;
        }
        self.finish_rounds()
    }

    fn measure_round(&self, partners: &[Partner], period: Period) -> Result<()> {
        let mut ledger = self.open_ledger()?;
        let (_reading, vault) = self.vault()?;
        let snapshot = vault.snapshot(period)?;
        let (month, mut candidates, mut due) = (period.to_string(), Vec::new(), Vec::new());
        for partner in partners {
            let budget = self.own_budget(partner, period).and_then(|budget| {
                self.admit_to(&mut ledger, partner)?;
                let purse = Purse { history: ledger.history(), period: &month, strata: None };
                let (cost, reserve) = ([(budget, None)], self.policy.reserve);
                purse.afford(&cost, reserve, (&partner.name, partner.allowance))?;
                purse.afford(&[&due[..], &cost].concat(), reserve, (&partner.name, None))?;
                Ok(budget)
            });
            let zones = zones_of(partner, &snapshot);
            match budget {
                Err(cause) if cause.kind() == Kind::Fault => return Err(cause),
                Ok(budget) if !zones.is_empty() && !self.has_charged(partner, period)? => {
                    due.push((budget, None));
                    candidates.push(Candidate { partner, budget, zones });
                }
                // Its own release says what is wrong.
                _ => {}
            }
        }
        members::retain(&mut candidates, |candidate| members::Stake {
            rho: candidate.budget.rho.nano(),
            zones: candidate.zones.len(),
        });
        let Some(first) = candidates.first() else { return Ok(()) };

        // Two members may have drawn the same sectors. These are measured once, so both get the same figure.
        let mut measured: BTreeMap<Vec<usize>, &OwnZone> = BTreeMap::new();
        for zone in candidates.iter().flat_map(|candidate| &candidate.zones) {
            measured.entry(zone.members().collect()).or_insert(zone);
        }
        let member_zone = |zone: &OwnZone| {
            let sectors: Vec<usize> = zone.members().collect();
            MemberZone {
                name: zone.name.clone(),
                measured_as: measured[&sectors].name.clone(),
                sectors,
            }
        };
        let budgets = candidates.iter().map(|candidate| candidate.budget);
        let total = budgets.fold(Budget::ZERO, Budget::saturating_add);
        let plan = self.plan_of_zones(measured.values().copied(), &snapshot, total)?;
        // A fixed bound was chosen for one partner's few zones, and would drop most people of many.
        let measures_bound = |family: &Family| {
            family.quality.as_ref().is_some_and(|quality| quality.cells_rho.is_some())
        };
        if !plan.families.iter().all(measures_bound) {
            return Ok(());
        }
        self.check_own_grounds(&vault, &plan, &snapshot)?;

        let batch = Batch::default();
        let asked = Asked::without_page(first.partner, &batch);
        self.execute((&vault, &snapshot), &plan, ledger, asked, |executor, request, count| {
            let member = |candidate: &Candidate<'_>| Member {
                request: ChargeRequest {
                    partner: candidate.partner.name.clone(),
                    cost: candidate.budget,
                    ..request.clone()
                },
                zones: candidate.zones.iter().map(member_zone).collect(),
            };
            let begun = Instant::now();
            executor.draw_round(plan.clone(), candidates.iter().map(member).collect(), count)?;
            (self.pace)(begun);
            Ok(())
        })
    }

    /// Writes the folders that the members of a drawn round still lack.
    ///
    /// # Errors
    /// A fault when the round or a folder cannot be read or written.
    #[doc(hidden)]
    pub fn finish_rounds(&self) -> Result<Vec<RoundRelease>> {
        let (answers, mut releases) = (self.instance.answers_dir(), Vec::new());
        for folder in StoredRound::folders(&Machine, &answers) {
            let ledger = self.open_ledger()?;
            // Another command may have finished it during the wait.
            if folder.exists() {
                let round = StoredRound::read(&Machine, &folder).map_err(|cause| {
                    cause.remedy(format!(
                        "remove {}; its members then get no release of that month",
                        folder.display()
                    ))
                })?;
                let (_reading, vault) = self.vault()?;
                // A place that was listed as sensitive since the draw is still in its figures.
                if !vault.periods()?.contains(&round.period()?)
                    || vault.outdates(&round.whole.manifest)
                {
                    round.remove(&Machine)?;
                    continue;
                }
                releases.extend(self.finish_round(
                    &round,
                    ledger,
                    &vault,
                    &vault.snapshot(round.period()?)?,
                )?);
            }
        }
        Ok(releases)
    }

    fn finish_round(
        &self,
        round: &StoredRound,
        mut ledger: ledger::Ledger,
        vault: &Vault,
        snapshot: &Snapshot,
    ) -> Result<Vec<RoundRelease>> {
        let (mut owed, mut is_anybody_waiting) = (Vec::new(), false);
        for member in round.owed(ledger.history()) {
            let layout = Name::new(&member.partner).map_err(of_access).and_then(|name| {
                let partner = Partner::of(self.instance, self.policy, Party::buyer(name))?;
                self.own_budget(&partner, snapshot.period)?;
                self.admit_to(&mut ledger, &partner)?;
                let month = snapshot.period.to_string();
                let has_newer = own_releases(ledger.history(), &partner)
                    .iter()
                    .any(|(charge, _)| charge.period == month);
                let zones = zones_of(&partner, snapshot);
                let Some(zones) = member.unchanged_zones(&zones).filter(|_| !has_newer) else {
                    return Ok(None);
                };
                // This plan only lays the folder out. It is neither counted nor charged.
                Ok(Some((member, partner, self.plan_of_zones(zones, snapshot, round.cost())?)))
            });
            match layout {
                Ok(layout) => owed.extend(layout),
                Err(cause) if cause.kind() == Kind::Fault => return Err(cause),
                // A freeze may end, and an agreement may be renewed.
                Err(_) => is_anybody_waiting = true,
            }
        }
        let Some((_, partner, plan)) = owed.first() else {
            if !is_anybody_waiting {
                round.remove(&Machine)?;
            }
            return Ok(Vec::new());
        };
        let (batch, page) = (Batch::default(), self.page_of_product(vault, snapshot)?);
        let asked = Asked {
            census: self.census_for(vault, snapshot, plan)?,
            ..Asked::without_page(partner, &batch)
        };
        self.execute((vault, snapshot), plan, ledger, asked, |executor, _, _| {
            let mut releases = Vec::new();
            for (member, partner, plan) in &owed {
                let outcome = executor.publish_cut(round, member, plan, &page)?;
                releases.push(RoundRelease { partner: partner.name.clone(), outcome });
            }
            if !is_anybody_waiting {
                round.remove(&Machine)?;
            }
            Ok(releases)
        })
    }
}
