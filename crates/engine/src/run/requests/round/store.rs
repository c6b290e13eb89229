//! Charges and draws a round, and keeps what it released in the folder `rounds` until each member has its part.
//!
//! Proof: ../round.md.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use error::{Code, Error, Result, io_error};
use ledger::disk::Disk;
use ledger::{Charge, ChargeId, ChargeRequest, History};
use measurement::count::{Sealed, Stage};
use planning::plan::PrivatePlan;
use privacy::Budget;
use publication::grid::Grid;
use publication::{Period, Publication};
use reference::OwnZone;
use serde::{Deserialize, Serialize};
use vault::books::{ledger_error, minute};
use vault::instance::DRAFT;

use crate::publish::{self, Files, recover};
use crate::run::execution::executor::{Executor, charge_refused, data_folder, reserve};
use crate::run::execution::sealed_result::{Recording, space_for};

const FOLDER: &str = "rounds";
const MEMBERS: &str = "members.json";

/// The space that a member's zone takes in that file at most, compressed.
const BYTES_OF_ZONE: u64 = 4_096;

/// A partner of a round that is about to be charged.
pub struct Member {
    pub request: ChargeRequest,
    pub zones: Vec<MemberZone>,
}

#[derive(Serialize, Deserialize)]
pub struct MemberZone {
    /// What its member calls it.
    pub name: String,
    /// Its name in the plan: that of the first zone with these sectors.
    pub measured_as: String,
    pub sectors: Vec<usize>,
}

/// A partner that has paid.
#[derive(Serialize, Deserialize)]
pub struct PaidMember {
    pub partner: String,
    pub charge: ChargeId,
    pub zones: Vec<MemberZone>,
}

/// A round that was drawn. It holds released cells alone.
pub struct StoredRound {
    pub(super) whole: Publication,
    pub(super) grid: Option<Grid>,
    members: Vec<PaidMember>,
}

impl PaidMember {
    /// Its zones among those of today; none if one was removed or replaced since the draw.
    pub fn unchanged_zones<'zones>(
        &self,
        zones: &'zones [OwnZone],
    ) -> Option<Vec<&'zones OwnZone>> {
        let today = |measured: &MemberZone| {
            zones.iter().find(|zone| {
                zone.name == measured.name
                    && zone.partner.as_ref() == Some(&self.partner)
                    && zone.members().eq(measured.sectors.iter().copied())
            })
        };
        self.zones.iter().map(today).collect()
    }
}

impl StoredRound {
    /// Those that lie beside the folder of `answers`.
    pub fn folders(disk: &dyn Disk, answers: &Path) -> Vec<PathBuf> {
        let mut folders = disk.list(&answers.with_file_name(FOLDER)).unwrap_or_default();
        folders.retain(|path| {
            path.file_name().is_some_and(|name| !name.to_string_lossy().starts_with('.'))
        });
        folders
    }

    pub fn read(disk: &dyn Disk, folder: &Path) -> Result<Self> {
        let read = |path: &Path| disk.read(path);
        let whole = Publication::read_on(&read, folder, None)?;
        let members = serde_json::from_slice(&whole.manifest.file(&read, folder, MEMBERS)?);
        Ok(Self {
            grid: Grid::read(&read, folder, &whole.manifest)?,
            members: members.map_err(|cause| Error::fault_from(Code::F08, cause))?,
            whole,
        })
    }

    pub fn period(&self) -> Result<Period> {
        self.whole.manifest.period.parse()
    }

    pub fn cost(&self) -> Budget {
        let [rho, delta] = self.whole.manifest.cost();
        Budget { rho: rho.parse().unwrap_or_default(), delta: delta.parse().unwrap_or_default() }
    }

    /// The members who have paid and have no folder yet. None if the ledger lacks any charge, as a restored one may,
    /// or if officers have withdrawn every folder that was written.
    pub fn owed(&self, history: &History) -> Vec<&PaidMember> {
        let is_paid = self.members.iter().all(|member| self.charge_of(member, history).is_some());
        let (owed, served): (Vec<_>, Vec<_>) =
            self.members.iter().partition(|member| history.is_open(&member.charge));
        let stands =
            served.is_empty() || served.iter().any(|member| history.is_published(&member.charge));
        if is_paid && stands { owed } else { Vec::new() }
    }

    pub(super) fn charge_of<'ledger>(
        &self,
        member: &PaidMember,
        history: &'ledger History,
    ) -> Option<&'ledger Charge> {
        history.charged().iter().map(|charged| &charged.charge).rfind(|charge| {
            charge.id == member.charge
                && charge.partner == member.partner
                && charge.plan_hash == self.whole.manifest.plan_hash
        })
    }

    /// It becomes a draft first, so that a crash never leaves half of it to be read.
    pub fn remove(&self, disk: &dyn Disk) -> Result<()> {
        let path = &self.whole.path;
        let draft = path.with_file_name(format!("{DRAFT}{}", self.whole.manifest.id));
        disk.rename(path, &draft)
            .and_then(|()| path.parent().map_or(Ok(()), |rounds| disk.sync(rounds)))
            .and_then(|()| disk.remove_folder(&draft))
            .map_err(|cause| io_error("remove", path, &cause))
    }
}

impl Executor<'_> {
    /// Counts a plan, charges all its members, draws once, and stores what was released.
    pub(in crate::run) fn draw_round(
        &mut self,
        plan: PrivatePlan,
        members: Vec<Member>,
        mut count: impl FnMut(&PrivatePlan, Stage) -> Result<Option<Sealed>>,
    ) -> Result<()> {
        plan.check()?;
        let requests: Vec<ChargeRequest> =
            members.iter().map(|member| member.request.clone()).collect();
        let paid =
            requests.iter().map(|request| request.cost).fold(Budget::ZERO, Budget::saturating_add);
        if paid.checked_sub(plan.cost()?).is_none() {
            return Err(Error::fault(Code::F03, "a round costs more than its members pay"));
        }
        let (disk, rounds) = (Arc::clone(&self.disk), self.releases.with_file_name(FOLDER));
        recover(&*disk, &rounds, self.ledger.history())?;
        let rules = (self.rules)(self.ledger.history())?;
        let corrected_by = self.corrections_of(&plan)?;
        let zones = members.iter().flat_map(|member| &member.zones);
        let space =
            space_for(&plan, self.lists_hidden, false) + zones.map(|_| BYTES_OF_ZONE).sum::<u64>();
        let reservation = reserve(&*disk, &rounds, space)?;
        let now = minute(self.clock).to_string();
        let sealed =
            count(plan.coarse_totals().as_ref().unwrap_or(&plan), self.calibrated.stage())?;
        if let Some(rules) = rules {
            self.ledger.adopt(rules, &now).map_err(|cause| ledger_error(&cause))?;
        }
        let joint = self.ledger.charge_jointly(requests, &now).map_err(charge_refused)?;
        let joint = joint
            .ok_or_else(|| Error::fault(Code::F03, "a round's charges differ in their plan"))?;

        let released = self.draw((plan, sealed), joint.receipt, count)?;
        let id = format!("round-{}-{}", released.plan.period, released.charge);
        let mut manifest = publish::manifest(&released, &id, self.code_hash, &now)?;
        self.record_methods(corrected_by, &mut manifest);
        let (sheet, grid) = self.tabulate(&released, None, self.lists_hidden, &mut manifest);
        let mut files = Files::default();
        files.add_answer(&sheet, grid.as_ref(), &mut manifest)?;
        let paid_member = |(member, charge): (Member, ChargeId)| PaidMember {
            partner: member.request.partner,
            charge,
            zones: member.zones,
        };
        let members: Vec<PaidMember> =
            members.into_iter().zip(joint.charges).map(paid_member).collect();
        let members =
            serde_json::to_vec(&members).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        files.add(MEMBERS, &members, &mut manifest);
        let result = self.result(&rounds, Recording::Nothing, manifest, files);
        reservation.seal(&result)?;
        result.deliver(&*disk, data_folder(&rounds), &mut self.ledger, &now)
    }
}
