//! Where a plan gets what the model of stays has learned: from a published calibration, or by measuring it itself.
//!
//! Reads published manifests and declared days alone. Source: products §10.

use std::sync::Arc;

use error::Code;
use ledger::{History, State};
use privacy::Rho;
use publication::{Allowance, Calibration, Inference, Manifest, Period, Sheet};

use crate::run::Run;
use error::Result;
use measurement::count::Stage;
use planning::plan::PrivatePlan;
use vault::Snapshot;

/// The calibration of a plan.
pub(crate) enum Calibrated {
    /// This published one with its values, or the prior.
    Before(Option<Calibration>, Stage),
    /// It is measured with the plan, on so many loaded days.
    Now(usize),
    /// It was measured with the plan, and gave these values.
    Measured(Stage),
}

impl Default for Calibrated {
    /// The prior.
    fn default() -> Self {
        Self::Before(None, Stage::default())
    }
}

impl Calibrated {
    /// That which a release was counted with, for a plan of a period.
    fn as_in(manifest: &Manifest, period: Period) -> Self {
        let calibration = manifest.inference.as_ref().and_then(|it| it.calibration.clone());
        Self::Before(calibration, Stage::of_release(manifest, &period.to_string()))
    }

    /// Names the calibration in the manifest of a new release, and gives its sheet the ranges that follow.
    pub fn complete(&self, sheet: &mut Sheet, manifest: &mut Manifest) {
        if let (Some(inference), Self::Before(known, _)) = (&mut manifest.inference, self) {
            inference.calibration.clone_from(known);
        }
        self.stage().record_in(manifest);
        sheet.allowance = Allowance::of_release(manifest);
    }

    /// What is counted next.
    pub fn stage(&self) -> Stage {
        match self {
            Self::Before(_, stage) | Self::Measured(stage) => stage.clone(),
            Self::Now(_) => Stage::first_round(),
        }
    }
}

/// Whether a calibration of this price is precise enough for a plan that would pay `price` for its own.
pub(crate) fn pays(paid: Rho, price: Rho) -> bool {
    2 * paid.nano() >= price.nano()
}

impl Run<'_> {
    /// A plan measures its calibration if it can, unless one of its month has half of its days and half of its price.
    /// A plan about some people measures none: it would describe a chosen group, and not the network.
    pub(crate) fn calibrated(
        &self,
        history: &History,
        (plan, snapshot): (&PrivatePlan, &Snapshot),
    ) -> Result<Calibrated> {
        if !Stage::matters_to(plan) {
            return Ok(Calibrated::default());
        }
        // Other values would give other stays, and so other people in the cells that have passed their gates.
        if let Some(answer) = &plan.extends {
            return Ok(Calibrated::as_in(&answer.manifest, plan.period));
        }
        if let Some(top_up) = &plan.tops_up {
            let folder = self.instance.published_dir(&plan.subject).join(&top_up.answer);
            let answer = Manifest::read(&|path| std::fs::read(path), &folder, None)?;
            return Ok(Calibrated::as_in(&answer, plan.period));
        }
        let (published, days) =
            (self.published_calibration(history, plan.period)?, snapshot.stays.days.len());
        let known = match &published {
            Calibrated::Before(known, _) => known.as_ref(),
            _ => None,
        };
        let is_of_some = plan.filters.iter().any(|it| it.dimension.partitions_people());
        let serves = |known: &Calibration, price: Rho| {
            known.period == plan.period.to_string()
                && 2 * known.days >= days
                && known.rho.parse::<Rho>().is_ok_and(|it| pays(it, price))
        };
        Ok(match plan.calibration_rho() {
            Some(price) if !is_of_some && known.is_none_or(|it| !serves(it, price)) => {
                Calibrated::Now(days)
            }
            _ => published,
        })
    }

    /// The newest published calibration of everybody by this method, in the latest month up to `period` that has one.
    pub(crate) fn published_calibration(
        &self,
        history: &History,
        period: Period,
    ) -> Result<Calibrated> {
        let newest = self.newest_calibrated(history, &period.to_string())?;
        Ok(newest.map_or_else(Calibrated::default, |manifest| Calibrated::as_in(&manifest, period)))
    }

    /// The release that measured it.
    fn newest_calibrated(&self, history: &History, period: &str) -> Result<Option<Arc<Manifest>>> {
        let mut charges = Vec::from_iter(history.charged());
        charges.retain(|it| {
            it.charge.period.as_str() <= period && it.charge.snapshot.starts_with("stays")
        });
        charges.sort_by(|one, other| one.charge.period.cmp(&other.charge.period));
        for charged in charges.into_iter().rev() {
            let State::Published(it) = &charged.state else { continue };
            let folder = self.instance.published_dir(&charged.charge.subject).join(&it.release);
            let manifest = match self.known.manifest(&(folder, it.manifest_hash.clone())) {
                // A lost or damaged folder blocks no other release.
                Err(cause) if [Code::F21, Code::F08].contains(&cause.code()) => continue,
                manifest => manifest?,
            };
            let measured = manifest.inference.as_ref().filter(|it| it.paid_for_calibration);
            let calibration = measured.and_then(|it| it.calibration.as_ref());
            if calibration.is_some_and(|it| it.of_everybody) && manifest.method == Inference::METHOD
            {
                return Ok(Some(manifest));
            }
        }
        Ok(None)
    }
}
